"""The files of a results folder: which folder a sweep may use, and how files are written atomically."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import time
import uuid
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from environment.errors import BadInput, FolderInUse
from experiments.folder_lock import LEASE, describe_holder, foreign_lease_error, is_locked, lease_is_ours
from experiments.ledger import LEDGER, append_entry, scan_ledger
from experiments.study import Study

TEMPORARY, RUNS, FAILURES, QUARANTINE = ".tmp", "runs", "failures", "quarantine"
EARLIER = "earlier"
"""Runs of a sweep that is being given more runs or points, until they are stored in their new place."""
PARTS = "parts"
"""Results folders of the parts of a job array, until they are joined."""
SUBFOLDERS = (TEMPORARY, RUNS, FAILURES, QUARANTINE, EARLIER, PARTS, "figures")
BEGINNING = {LEASE, LEDGER, TEMPORARY, RUNS, "study.toml", "provenance.json", "points.csv"}


RETRY_SECONDS = 5.0  # that a refused rename is tried again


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

    Errors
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
    if {path.name for path in folder.iterdir()} <= {LEASE}:
        return
    _check_subfolders(folder)
    if not is_ours(folder):
        raise BadInput("--out", str(folder), allowed + " (this one holds other files; nothing was written)")
    if not resume:
        hint = " (this one holds files of a sweep; nothing was written; --resume continues it)"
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
    names = {path.name for path in folder.iterdir()}
    if (folder / PARTS).is_dir() and all(map(_is_part, (folder / PARTS).iterdir())):
        return names - {PARTS} <= (BEGINNING if TEMPORARY in names else {LEASE}) and lease_is_ours(folder)
    return names <= BEGINNING and bool(names & {LEASE, LEDGER, TEMPORARY}) and lease_is_ours(folder)


def part_folders(folder: Path) -> list[Path]:
    """The folders of the parts that wait to be joined."""
    parts = filter(_is_part, sorted((folder / PARTS).glob("*")))
    return [part for part in parts if not any(part.iterdir()) or is_ours(part)]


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
    for name in (TEMPORARY, RUNS):
        (folder / name).mkdir(exist_ok=True)
    for path in (folder / TEMPORARY).iterdir():
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)
    sync(folder)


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
    sync(target.parent)
    return hashlib.sha256(data).hexdigest()


def move(source: Path, target: Path) -> None:
    """Rename a file (replacing another) or a folder; retries for some seconds if this is denied.

    Windows refuses it while another program has the file open: one that looks for viruses or synchronises folders.
    """
    last = time.monotonic() + RETRY_SECONDS
    while True:
        try:
            os.replace(source, target)
            return
        except PermissionError:
            if time.monotonic() > last:
                raise
            time.sleep(0.05)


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
        append_entry(folder, name, 0, write_atomically(folder, name, data))


def sync(folder: Path) -> None:
    """Make a rename durable: on POSIX the folder itself must be flushed."""
    if os.name == "posix":
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)
