"""Writing a results folder: one process at a time, each file whole or not at all, and entered in the ledger."""

from __future__ import annotations

import errno
import hashlib
import json
import os
import re
import shutil
import socket
import stat
import time
import uuid
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

from filelock import FileLock, Timeout, lock_descriptor

from environment.errors import BadInput, CeasefireError, FolderInUse
from environment.platforms import can_remove_open_files, flush_folder, move
from experiments.identity import is_reproducible
from experiments.storage.copied_files import contents, is_system_file, original_bytes
from experiments.study import Study
from packaging_support.names import former_names

# -- Who may write into a results folder: one process at a time --------------------------------
#
# The lock is the operating system's, which releases it when the holder dies; the text in the file identifies the
# holder.

LEASE = "lease"
MARK = b"ceasefire lease"
PATIENCE = 0.5  # seconds: checking whether a folder is locked takes the lock for an instant
WITHOUT_LOCKS = {errno.ENOSYS, errno.ENOLCK, errno.ENOTSUP, errno.EOPNOTSUPP}
NO_LOCKS = (
    "{} is on a file system without locks ({}), by which a results folder is kept from two writers: choose a folder on "
    "another file system (--out), or have this one mounted with locks (Lustre: the option flock; NFS: its lock service)"
)


class Lease:
    """The right to write into a folder, which is made if need be; a context manager.

    Raises
    ------
    FolderInUse
        On entering, if another process holds it; names that process.
    BadInput
        On entering, if what bears the lease's name is not a lease; it is left as it is.
    CeasefireError
        On entering, if the folder's file system has no locks.
    """

    def __init__(self, folder: Path) -> None:
        self._folder, self._path = folder, folder / LEASE
        self._lock = FileLock(self._path, timeout=PATIENCE, fallback_to_soft=False, on_acquired=_sign)

    def __enter__(self) -> Self:
        self._folder.mkdir(parents=True, exist_ok=True)
        if not lease_is_ours(self._folder):
            raise foreign_lease_error(self._folder)
        try:
            self._lock.acquire()
        except Timeout:
            raise FolderInUse(describe_holder(self._folder)) from None
        except PermissionError:
            raise
        except OSError as error:
            with suppress(OSError):
                if not self._path.stat().st_size:
                    self._path.unlink()
            if error.errno in WITHOUT_LOCKS:
                raise CeasefireError(NO_LOCKS.format(self._folder, error.strerror)) from None
            raise
        return self

    def __exit__(self, *_: object) -> None:
        if can_remove_open_files():
            self._path.unlink(missing_ok=True)  # while it is ours; a waiting process notices
        self._lock.release()


def _sign(lease: int) -> None:
    """Write the holder into a lease from its second byte on: on Windows the locked first byte cannot be read."""
    since = datetime.now(UTC).isoformat(timespec="seconds")
    holder = {"what": MARK.decode(), "pid": os.getpid(), "host": socket.gethostname(), "since": since}
    os.write(lease, b" " + json.dumps(holder).encode() + b"\n")


def _text(path: Path) -> bytes:
    with path.open("rb") as file:
        file.seek(1)
        return file.read(1000)


def lease_is_ours(folder: Path) -> bool:
    """Whether the file that bears the lease's name, if there is one, is a lease: neither a link nor another's file."""
    path = folder / LEASE
    try:
        status = path.lstat()
        return stat.S_ISREG(status.st_mode) and (not status.st_size or MARK in _text(path))
    except FileNotFoundError:
        return True
    except OSError:
        return False


def foreign_lease_error(folder: Path) -> BadInput:
    """The error for a folder where something else has the lease's name."""
    allowed = f"a folder without a file {LEASE!r} of another kind (nothing was written)"
    return BadInput("--out", str(folder), allowed)


def is_locked(folder: Path) -> bool:
    """Whether a living process holds the folder's lease."""
    if (folder / LEASE).is_symlink():
        return False
    try:
        with (folder / LEASE).open("r+b") as file:
            return not lock_descriptor(file.fileno(), blocking=False)
    except OSError:
        return False


def describe_holder(folder: Path) -> str:
    """Describe the process that holds a folder."""
    holder = "another process"
    for _ in range(20):  # the holder locks first, then writes its identity
        try:
            content = json.loads(_text(folder / LEASE))
            holder = f"process {content['pid']} on {content['host']} since {content['since']}"
            break
        except (OSError, ValueError, KeyError, TypeError):
            time.sleep(0.05)
    return f"{folder} is being written by {holder}: wait for it, stop it, or choose another folder (--out)"


# -- The ledger of a results folder: one checked line a file, written last, read first ---------
#
# A line holds name, number of runs, SHA-256 of the file and a checksum of itself. It is appended when the file is
# whole and on disk; what the ledger does not name was never stored.

LEDGER = "ledger"
TABLES = (
    "points", "headline", "effect", "talks", "sensitivity", "interactions", "regions", "reversals", "over-sample",
    "alternatives", "thresholds", "uncertainty", "harm-endings", "harm-parameters",
)  # fmt: skip
"""Tables that a sweep may leave beside its runs, each a file of comma-separated values."""
ASSESSMENT = "assessment.json"
"""The assessment of a briefing, which is not computed from its runs."""
LIKELY, UKRAINE_ACTS_RUNS = "likely.json", "ukraine-acts.parquet"
"""What draws of the posterior say of a sweep, and the runs of its cease-fires without partners."""
BESIDE = (ASSESSMENT, LIKELY, UKRAINE_ACTS_RUNS)
NAME = re.compile(
    rf"study\.toml|provenance\.json|{'|'.join(map(re.escape, BESIDE))}|({'|'.join(TABLES)})\.csv"
    r"|(runs|baselines)/\w[\w.-]*\.parquet|failures/\w[\w.-]*\.txt|figures/\w[\w.-]*"
)
"""Names of the files that a sweep enters: relative, and none leads out of the folder."""
DIGEST = re.compile("[0-9a-f]{64}")

type LedgerEntry = dict[str, Any]


@dataclass
class Scan:
    """A ledger as it is found: entries by name (the last counts), numbers of damaged lines, a torn end."""

    entries: dict[str, LedgerEntry] = field(default_factory=dict)
    damaged: list[int] = field(default_factory=list)
    torn: bool = False


def ledger_line(name: str, rows: int, sha256: str) -> bytes:
    """One line of the ledger, with a checksum of its own."""
    entry: LedgerEntry = {"name": name, "rows": rows, "sha256": sha256}
    return (json.dumps({**entry, "check": _check(entry)}) + "\n").encode()


def append_entry(folder: Path, name: str, rows: int, sha256: str) -> None:
    """Append a line for a file that is whole and on disk."""
    with (folder / LEDGER).open("ab") as file:
        file.write(ledger_line(name, rows, sha256))
        file.flush()
        os.fsync(file.fileno())


def ledger_text(entries: Iterable[LedgerEntry]) -> bytes:
    """A whole ledger of some entries."""
    return b"".join(ledger_line(entry["name"], entry["rows"], entry["sha256"]) for entry in entries)


def scan_ledger(folder: Path) -> Scan:
    """Read a ledger and find its damaged lines.

    A line is also damaged if it names a file that no sweep writes, even with a valid checksum.
    A last line without its end was being written when the writer was stopped: it is torn, not damaged.

    Raises
    ------
    BadInput
        If the folder has no ledger, that is, is not ours.
    """
    path = folder / LEDGER
    if not path.is_file():
        raise BadInput("folder", str(folder), "a results folder (this one has no ledger)")
    lines = path.read_bytes().split(b"\n")
    scan = Scan(torn=lines[-1] != b"")
    for number, line in enumerate(lines[:-1], start=1):
        try:
            entry = json.loads(line)
            check = entry.pop("check")
            if check != _check(entry) or not _is_entry(entry):
                raise ValueError
            scan.entries[entry["name"]] = entry
        except (ValueError, KeyError, AttributeError, TypeError, RecursionError):
            scan.damaged.append(number)
    return scan


def read_ledger(folder: Path) -> dict[str, LedgerEntry]:
    """Entries of the ledger by file name; of several for one file the last one counts.

    Raises
    ------
    BadInput
        If the folder has no ledger, that is, is not ours.
    CeasefireError
        If a line is damaged. (A last line cut short is left out: that file was never entered.)
    """
    scan = scan_ledger(folder)
    if scan.damaged:
        raise CeasefireError(f"{folder / LEDGER}: line {scan.damaged[0]} is damaged")
    return scan.entries


def is_derived(name: str) -> bool:
    """Return whether a file is a product of a sweep, such as a table or a figure, that its runs can be read without."""
    needed = name in ("study.toml", "provenance.json", UKRAINE_ACTS_RUNS) or is_shard(name)
    return not needed and NAME.fullmatch(name) is not None


def describe_damage(folder: Path, entry: Mapping[str, Any]) -> str | None:
    """Describe the damage of the file that an entry names; None if it is intact, apart from line ends."""
    try:
        data = (folder / entry["name"]).read_bytes()
    except FileNotFoundError:
        return "is missing"
    except OSError as error:
        return f"cannot be read ({error.strerror})"
    if original_bytes(entry["name"], data, entry["sha256"]) is not None:
        return None
    if is_derived(entry["name"]):
        return "has changed since it was written"
    return f"is damaged: its {len(data)} bytes are not those in the ledger"


def _is_entry(entry: LedgerEntry) -> bool:
    """Whether a line has the fields of an entry: a file of a sweep, its rows and its digest."""
    name, rows, digest = entry["name"], entry["rows"], entry["sha256"]
    return (
        (isinstance(name, str) and NAME.fullmatch(name) is not None)
        and (isinstance(rows, int) and not isinstance(rows, bool) and rows >= 0)
        and (isinstance(digest, str) and DIGEST.fullmatch(digest) is not None)
    )


def _check(entry: Mapping[str, Any]) -> str:
    return hashlib.sha256(json.dumps(entry, sort_keys=True).encode()).hexdigest()[:16]


# -- The files of a results folder: which folder a sweep may use, and how files are written atomically.

TEMPORARY, RUNS, FAILURES, QUARANTINE = ".tmp", "runs", "failures", "quarantine"
EARLIER = "earlier"
"""Runs of a sweep that is being given more runs or points, until they are stored in their new place."""
PARTS = "parts"
"""Results folders of the parts of a job array, until they are joined."""
BASELINES, UKRAINE_ALONE = "baselines", "ukraine-acts"
"""The folder and the arm of the runs in which Ukraine acts alone.

They stay out of ``runs/`` because scripts take every arm there that is not observe-only for the framework.
"""
SHARD_FOLDERS = (RUNS, BASELINES)
SUBFOLDERS = (TEMPORARY, *SHARD_FOLDERS, FAILURES, QUARANTINE, EARLIER, PARTS, "figures")
BEGINNING = {LEASE, LEDGER, TEMPORARY, *SHARD_FOLDERS, "study.toml", "provenance.json", "points.csv"}


def run_file(shard: str) -> str:
    """Return the path of a shard's file within a results folder."""
    return f"{BASELINES if f'-{UKRAINE_ALONE}-' in shard else RUNS}/{shard}.parquet"


def is_shard(name: str) -> bool:
    """Return whether a path within a results folder is that of a shard."""
    return name.partition("/")[0] in SHARD_FOLDERS


def free_folder(study: Study, seed: int, root: Path = Path("results")) -> Path:
    """The default results folder of a study: the first of its names that is not taken."""
    return next(path for path in _names(study, seed, root) if not os.path.lexists(path))


def last_folder(study: Study, seed: int, root: Path = Path("results")) -> Path:
    """The default folder to resume: the last of its names that exists, else the first."""
    last = None
    for path in _names(study, seed, root):
        if not os.path.lexists(path):
            return last or path
        last = path
    raise AssertionError("names do not end")


def _names(study: Study, seed: int, root: Path) -> Iterator[Path]:
    base = f"{study.name}-seed{seed}"
    yield root / base
    for number in range(2, 1_000_000):
        yield root / f"{base}-{number}"


def check_folder(folder: Path, resume: bool = False, ours: bool = False) -> None:
    """Reject a folder that a sweep must not write into; writes nothing itself.

    Parameters
    ----------
    resume
        Whether to resume a sweep in the folder.
    ours
        Whether this process holds the lease.

    Raises
    ------
    BadInput
        If it is not a folder, or holds what is not ours, or holds a sweep that is not to be resumed.
    FolderInUse
        If another process is writing into it.
    """
    allowed = "a new, an empty or a results folder" if resume else "a new or an empty folder"
    if folder.is_symlink() and not folder.exists():
        raise BadInput("--out", str(folder), allowed + " (this is a link to nothing)")
    if not folder.exists():
        parent = next(path for path in folder.absolute().parents if path.exists())
        if not parent.is_dir():
            raise BadInput("--out", str(folder), f"a folder that can be made ({parent} is a file)")
        return
    if not folder.is_dir():
        raise BadInput("--out", str(folder), allowed + " (this is a file)")
    if not lease_is_ours(folder):
        raise foreign_lease_error(folder)
    if not ours and is_locked(folder):
        raise FolderInUse(describe_holder(folder))
    if {path.name for path in contents(folder)} <= {LEASE}:
        return
    _check_subfolders(folder)
    if not is_ours(folder):
        raise BadInput("--out", str(folder), allowed + " (this one holds other files; nothing was written)")
    if not resume:
        provenance = read_provenance(folder)
        advice = "; --resume continues it" if provenance is None or is_reproducible(provenance) else ""
        hint = f" (this one holds files of a sweep; nothing was written{advice})"
        raise BadInput("--out", str(folder), allowed + hint)


def is_ours(folder: Path) -> bool:
    """Whether a folder was created by a sweep.

    Its ledger has a valid line, or its provenance.json identifies the sweep (a ledger may be lost), or
    it holds a bare beginning.
    """
    if (folder / LEDGER).is_file() and scan_ledger(folder).entries:
        return True
    if read_provenance(folder):
        return True
    names = {path.name for path in contents(folder)}
    if (folder / PARTS).is_dir() and all(map(_is_part, contents(folder / PARTS))):
        return names - {PARTS} <= (BEGINNING if TEMPORARY in names else {LEASE}) and lease_is_ours(folder)
    return names <= BEGINNING and bool(names & {LEASE, LEDGER, TEMPORARY}) and lease_is_ours(folder)


def part_folders(folder: Path) -> list[Path]:
    """The folders of the parts that wait to be joined."""
    parts = filter(_is_part, contents(folder / PARTS))
    return [part for part in parts if not contents(part) or is_ours(part)]


def remove_if_empty(folder: Path) -> None:
    """Remove a folder if it holds nothing but system files."""
    with suppress(OSError):  # another process may be adding to it
        for path in filter(is_system_file, list(folder.iterdir())):
            path.unlink()
        folder.rmdir()


def _is_part(path: Path) -> bool:
    return bool(re.fullmatch(r"\d+-of-\d+", path.name)) and path.is_dir() and not path.is_symlink()


def read_provenance(folder: Path) -> dict[str, Any] | None:
    """The content of provenance.json, if it identifies the sweep; else None."""
    try:
        provenance = json.loads((folder / "provenance.json").read_bytes())
        groups = provenance["scenarios"]
        sound = {"semantics", "rules", "seed"} <= provenance.keys() and all(
            isinstance(g["group"], int) and isinstance(g["arm"], str) and isinstance(g["digest"], str)
            for g in groups
        )
    except (OSError, ValueError, KeyError, TypeError, AttributeError, RecursionError):
        return None
    return provenance if sound and isinstance(groups, list) and groups else None


def _check_subfolders(folder: Path) -> None:
    """Reject a results folder that contains links, or a file in place of a folder."""
    for name in (*SUBFOLDERS, LEDGER):
        path = folder / name
        if path.is_symlink():
            raise BadInput(
                "--out", str(folder), f"a folder without links ({name} is a link; nothing was written)"
            )
        if path.exists() and path.is_dir() != (name in SUBFOLDERS):
            kind = "not a folder" if name in SUBFOLDERS else "not a file"
            raise BadInput("--out", str(folder), f"a results folder ({name} is {kind}; nothing was written)")


def make_subfolders(folder: Path) -> None:
    """Create the folders inside a results folder, and remove partly written files."""
    _check_subfolders(folder)
    for name in (TEMPORARY, *SHARD_FOLDERS):
        (folder / name).mkdir(exist_ok=True)
    for path in (folder / TEMPORARY).iterdir():
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)
    flush_folder(folder)


def write_atomically(folder: Path, name: str, data: bytes) -> str:
    """Write a file of a results folder atomically; returns its SHA-256.

    It is written under a temporary name, flushed, renamed into place, and the rename flushed.
    Any number of processes may write the same file: one of them is the last.

    Parameters
    ----------
    name
        Path inside the folder, with forward slashes.
    """
    target = folder / name
    aside = folder / TEMPORARY / f"{name.replace('/', '-')}.{uuid.uuid4().hex}.part"
    try:
        with aside.open("xb") as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
        move(aside, target)
    except OSError:
        with suppress(OSError):
            aside.unlink(missing_ok=True)
        raise
    flush_folder(target.parent)
    return hashlib.sha256(data).hexdigest()


def store_file(folder: Path, name: str, data: bytes) -> None:
    """Write a file of a results folder atomically, and enter it in the ledger.

    Nothing is written if the file exists with the same bytes and is in the ledger.
    """
    store_files(folder, {name: data})


def store_files(folder: Path, files: Mapping[str, bytes]) -> None:
    """The same for several files, by name; the ledger, which may be long, is read once."""
    entries = scan_ledger(folder).entries if (folder / LEDGER).is_file() else {}
    for name, data in files.items():
        target, known = folder / name, entries.get(name, {}).get("sha256")
        if known == hashlib.sha256(data).hexdigest() and target.is_file() and target.read_bytes() == data:
            continue
        target.parent.mkdir(parents=True, exist_ok=True)
        (folder / TEMPORARY).mkdir(exist_ok=True)  # Git drops empty folders
        append_entry(folder, name, 0, write_atomically(folder, name, data))


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
