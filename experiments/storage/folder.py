"""Choose and validate a results folder, and write its files atomically."""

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
    "{} is on a file system without locks ({}), which are needed to prevent simultaneous writes: choose a folder on "
    "another file system (--out), or have this one mounted with locks (Lustre: the option flock; NFS: its lock service)"
)


class Lease:
    """An exclusive write lock on a results folder, as a context manager. The folder is created if necessary.

    Raises
    ------
    FolderInUse
        If another process holds the lock. The message names that process.
    BadInput
        If an unrelated file has the lock file's name. That file is left unchanged.
    CeasefireError
        If the file system does not support locks.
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
            self._path.unlink(missing_ok=True)  # unlink before releasing; a waiting process notices
        self._lock.release()


def _sign(lease: int) -> None:
    """Write this process's identity into the lock file, after the first byte, which Windows makes unreadable."""
    since = datetime.now(UTC).isoformat(timespec="seconds")
    holder = {"what": MARK.decode(), "pid": os.getpid(), "host": socket.gethostname(), "since": since}
    os.write(lease, b" " + json.dumps(holder).encode() + b"\n")


def _text(path: Path) -> bytes:
    with path.open("rb") as file:
        file.seek(1)
        return file.read(1000)


def lease_is_ours(folder: Path) -> bool:
    """Return whether the folder's lock file is absent or genuine, rather than a link or an unrelated file."""
    path = folder / LEASE
    try:
        status = path.lstat()
        return stat.S_ISREG(status.st_mode) and (not status.st_size or MARK in _text(path))
    except FileNotFoundError:
        return True
    except OSError:
        return False


def foreign_lease_error(folder: Path) -> BadInput:
    """Return the error for a folder in which an unrelated file has the lock file's name."""
    allowed = f"a folder without an unrelated file named {LEASE!r} (nothing was written)"
    return BadInput("--out", str(folder), allowed)


def is_locked(folder: Path) -> bool:
    """Return whether a running process holds the folder's write lock."""
    if (folder / LEASE).is_symlink():
        return False
    try:
        with (folder / LEASE).open("r+b") as file:
            return not lock_descriptor(file.fileno(), blocking=False)
    except OSError:
        return False


def describe_holder(folder: Path) -> str:
    """Return an error message that names the process holding a folder's write lock."""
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
"""Base names of the CSV files that a sweep may write."""
ASSESSMENT = "assessment.json"
"""File with the parts of a briefing that are not computed from its stored runs."""
LIKELY, UKRAINE_ACTS_RUNS = "likely.json", "ukraine-acts.parquet"
"""Files with a sweep's posterior estimates and with its Ukraine-alone runs."""
BESIDE = (ASSESSMENT, LIKELY, UKRAINE_ACTS_RUNS)
NAME = re.compile(
    rf"study\.toml|provenance\.json|{'|'.join(map(re.escape, BESIDE))}|({'|'.join(TABLES)})\.csv"
    r"|(runs|baselines)/\w[\w.-]*\.parquet|failures/\w[\w.-]*\.txt|figures/\w[\w.-]*"
)
"""Matches the relative paths that a sweep may record. None of them can point outside the folder."""
DIGEST = re.compile("[0-9a-f]{64}")

type LedgerEntry = dict[str, Any]


@dataclass
class Scan:
    """A parsed checksum file: the latest entry per file, damaged line numbers, and whether the end is truncated."""

    entries: dict[str, LedgerEntry] = field(default_factory=dict)
    damaged: list[int] = field(default_factory=list)
    torn: bool = False


def ledger_line(name: str, rows: int, sha256: str) -> bytes:
    """Encode one line of the checksum file, including a checksum of the line itself."""
    entry: LedgerEntry = {"name": name, "rows": rows, "sha256": sha256}
    return (json.dumps({**entry, "check": _check(entry)}) + "\n").encode()


def append_entry(folder: Path, name: str, rows: int, sha256: str) -> None:
    """Record a completely written file in the folder's checksum file, and flush the record to disk."""
    with (folder / LEDGER).open("ab") as file:
        file.write(ledger_line(name, rows, sha256))
        file.flush()
        os.fsync(file.fileno())


def ledger_text(entries: Iterable[LedgerEntry]) -> bytes:
    """Encode entries as the content of a checksum file."""
    return b"".join(ledger_line(entry["name"], entry["rows"], entry["sha256"]) for entry in entries)


def scan_ledger(folder: Path) -> Scan:
    """Parse a folder's checksum file, and return its valid entries and damaged lines.

    A line is also damaged if it names a file that no sweep writes, even with a valid checksum.
    A last line without a newline comes from an interrupted write. It is reported as truncated, not as damaged.

    Raises
    ------
    BadInput
        If the folder has no checksum file.
    """
    path = folder / LEDGER
    if not path.is_file():
        raise BadInput("folder", str(folder), "a results folder (this one has no checksum file 'ledger')")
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
    """Return the latest entry for each file in a folder's checksum file.

    Raises
    ------
    BadInput
        If the folder has no checksum file.
    CeasefireError
        If a line is damaged. A truncated last line is ignored.
    """
    scan = scan_ledger(folder)
    if scan.damaged:
        raise CeasefireError(f"{folder / LEDGER}: line {scan.damaged[0]} is damaged")
    return scan.entries


def is_derived(name: str) -> bool:
    """Return whether a file is a derived output, such as a table or figure, that is not needed to read the runs."""
    needed = name in ("study.toml", "provenance.json", UKRAINE_ACTS_RUNS) or is_shard(name)
    return not needed and NAME.fullmatch(name) is not None


def describe_damage(folder: Path, entry: Mapping[str, Any]) -> str | None:
    """Compare a file with its checksum entry and describe the problem; return None if it is intact."""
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
    return f"is damaged: its {len(data)} bytes do not match the recorded checksum"


def _is_entry(entry: LedgerEntry) -> bool:
    """Return whether a parsed line has a valid file name, row count and SHA-256 digest."""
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
"""Subfolder that keeps existing shards while a sweep is extended with more runs or points."""
PARTS = "parts"
"""Subfolder for the results of a job array's parts, until they are merged."""
BASELINES, UKRAINE_ALONE = "baselines", "ukraine-acts"
"""The folder and the arm of the runs in which Ukraine acts alone.

They are kept out of ``runs/`` because scripts assume that every arm there, except observe-only, is the framework.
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
    """Return the first unused default folder name for a study and seed."""
    return next(path for path in _names(study, seed, root) if not os.path.lexists(path))


def last_folder(study: Study, seed: int, root: Path = Path("results")) -> Path:
    """Return the latest existing default folder for a study and seed, or the first name if none exists."""
    last = None
    for path in _names(study, seed, root):
        if not os.path.lexists(path):
            return last or path
        last = path
    raise AssertionError("no folder name is left")


def _names(study: Study, seed: int, root: Path) -> Iterator[Path]:
    base = f"{study.name}-seed{seed}"
    yield root / base
    for number in range(2, 1_000_000):
        yield root / f"{base}-{number}"


def check_folder(folder: Path, resume: bool = False, ours: bool = False) -> None:
    """Check that a sweep may write into a folder, without changing it.

    Parameters
    ----------
    resume
        Whether to resume a sweep in the folder.
    ours
        Whether this process holds the folder's lock.

    Raises
    ------
    BadInput
        If the path is not a folder, contains unrelated files, or contains a sweep although `resume` is false.
    FolderInUse
        If another process is writing into it.
    """
    allowed = "a new, an empty or a results folder" if resume else "a new or an empty folder"
    if folder.is_symlink() and not folder.exists():
        raise BadInput("--out", str(folder), allowed + " (this is a broken link)")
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
    """Return whether a folder was created by a sweep.

    It must have a valid checksum entry, a valid provenance.json, or only the files that a sweep creates when it starts.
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
    """Return the folders of job-array parts that have not been merged yet."""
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
    """Return the content of a folder's provenance.json, or None if it is missing or invalid."""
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
    """Write a file in a results folder atomically, and return its SHA-256 digest.

    The data is written to a temporary file, flushed and renamed. If several processes write one file, the last wins.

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
    """Write a file in a results folder atomically, and record its checksum.

    Nothing is written if an identical file is already recorded.
    """
    store_files(folder, {name: data})


def store_files(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write several files atomically and record their checksums, skipping those that are unchanged."""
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
