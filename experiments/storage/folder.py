"""Choose and validate a results folder, and write its files atomically."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
from codecs import BOM_UTF8
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any

from environment.errors import BadInput, FolderInUse
from environment.support.file_limits import read_json
from environment.support.platforms import flush_folder
from environment.support.user_files import numbered, output_folder, replacing
from experiments.storage.checksums import (
    LedgerEntry,
    Scan,
    append_entry,
    describe_damage,
    ledger_text,
    scan_ledger,
)
from experiments.storage.copied_files import contents, is_system_file
from experiments.storage.layout import (
    ANSWER_NUMBERS,
    GOAL,
    LEDGER,
    LEFTOVER,
    PART,
    PARTS,
    SEARCH,
    SHARD_FOLDERS,
    SUBFOLDERS,
    TEMPORARY,
)
from experiments.storage.lock import (
    LEASE,
    check_lease,
    describe_holder,
    is_locked,
    lease_is_ours,
)
from experiments.storage.quarantine import rescue

if TYPE_CHECKING:
    from experiments.designs.study import Study

RESULTS = Path("results")
"""The folder that contains the default results folders."""
MOST_DELETED = 100
"""The number of default folders that may have been deleted without hiding the later ones."""
BEGINNING = {LEASE, LEDGER, TEMPORARY, *SHARD_FOLDERS, "study.toml", "provenance.json", "points.csv"}


def free_folder(study: Study, seed: int, root: Path = RESULTS) -> Path:
    """Return the first unused default folder name for a study and seed."""
    return next(path for path in _names(study, seed, root) if not os.path.lexists(path))


@contextmanager
def new_folder(study: Study, seed: int, root: Path = RESULTS) -> Iterator[Path]:
    """Create the first unused default folder and yield it. Simultaneous calls get different folders.

    A folder that is still empty at the end is removed, and so is a `root` that was created for it.
    """
    had_root = output_folder(root, "--out").exists()
    for folder in _names(study, seed, root):
        with suppress(FileExistsError):
            folder.mkdir(parents=True)
            break
    try:
        yield folder
    finally:
        with suppress(OSError):
            folder.rmdir()
            if not had_root:
                root.rmdir()


def last_folder(
    study: Study, seed: int, root: Path = RESULTS, distance: Callable[[Path], Any] = lambda folder: 0
) -> Path:
    """Return the latest of the default folders with the least `distance`, or the first name if none exists."""
    names = [*islice(_names(study, seed, root), len([*root.glob("*")]) + MOST_DELETED)]
    return min(filter(os.path.lexists, reversed(names)), key=distance, default=names[0])


def _names(study: Study, seed: int, root: Path) -> Iterator[Path]:
    return numbered(f"{study.name}-seed{seed}", folder=root)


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
    check_lease(folder)
    if not ours and is_locked(folder):
        raise FolderInUse(describe_holder(folder))
    if {path.name for path in contents(folder)} <= {LEASE}:
        return
    _check_subfolders(folder)
    if not is_ours(folder):
        raise BadInput("--out", str(folder), allowed + " (this one holds other files; nothing was written)")
    if not resume:
        from experiments.storage.old_formats import origin_of  # slow, and the web app starts without it

        provenance = read_provenance(folder)
        advice = (
            "; --resume continues it" if provenance is None or origin_of(provenance).is_repeatable else ""
        )
        hint = f" (this one holds files of a sweep; nothing was written{advice})"
        raise BadInput("--out", str(folder), allowed + hint)


def is_ours(folder: Path) -> bool:
    """Return whether a folder was created by a sweep.

    It must have a valid checksum entry, a valid provenance.json of its own or in a part of a job array, the search
    of a design, or only the files that a sweep creates when it starts.
    """
    if has_search(folder) or ((folder / LEDGER).is_file() and scan_ledger(folder).entries):
        return True
    if read_provenance(folder) or any(map(read_provenance, filter(_is_part, contents(folder / PARTS)))):
        return True
    names = {path.name for path in contents(folder)}
    if (folder / PARTS).is_dir() and all(map(_is_part, contents(folder / PARTS))):
        return names - {PARTS} <= (BEGINNING if TEMPORARY in names else {LEASE}) and lease_is_ours(folder)
    return names <= BEGINNING and bool(names & {LEASE, LEDGER, TEMPORARY}) and lease_is_ours(folder)


def is_design(folder: Path) -> bool:
    """Return whether a folder is that of a design, even if it has lost its search: its answer is about options."""
    if has_search(folder):
        return True
    answer = folder / ANSWER_NUMBERS
    if not answer.is_file():
        return False
    with answer.open("rb") as file:
        return file.read(32).removeprefix(BOM_UTF8).startswith(b"option,chosen,")


def has_search(folder: Path) -> bool:
    """Return whether ``design`` has begun to write into a folder."""
    search = folder / SEARCH
    return not search.is_symlink() and (search / LEDGER).is_file() and GOAL in scan_ledger(search).further


def part_folders(folder: Path) -> list[Path]:
    """Return the folders of job-array parts that have not been merged yet."""
    parts = filter(_is_part, contents(folder / PARTS))
    return [part for part in parts if not contents(part) or is_ours(part)]


def remove_if_empty(folder: Path) -> None:
    """Remove a folder if it holds nothing but system files."""
    with suppress(OSError):  # another process may be adding to it
        paths = list(folder.iterdir())
        if all(map(is_system_file, paths)):
            for path in paths:
                path.unlink()
            folder.rmdir()


def _is_part(path: Path) -> bool:
    return bool(re.fullmatch(PART, path.name)) and path.is_dir() and not path.is_symlink()


def read_provenance(folder: Path) -> dict[str, Any] | None:
    """Return the content of a folder's provenance.json, or None if it is missing or invalid."""
    try:
        provenance = read_json(folder / "provenance.json")
        groups = provenance["scenarios"]
        sound = {"semantics", "rules", "seed"} <= provenance.keys() and all(
            isinstance(g["group"], int) and isinstance(g["arm"], str) and isinstance(g["digest"], str)
            for g in groups
        )
    except (OSError, ValueError, KeyError, TypeError, AttributeError):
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
    for path in contents(folder / TEMPORARY):
        if path.is_symlink() or not LEFTOVER.fullmatch(path.name):
            rescue(folder, path)
        elif path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)
    flush_folder(folder)


def write_atomically(folder: Path, name: str, data: bytes) -> str:
    """Write a file in a results folder atomically, and return its SHA-256 digest.

    Parameters
    ----------
    name
        Path inside the folder, with forward slashes.
    """
    with replacing(folder / name, staging=folder / TEMPORARY) as file:
        file.write(data)
    return hashlib.sha256(data).hexdigest()


def rewrite_ledger(folder: Path, entries: Iterable[LedgerEntry]) -> None:
    """Replace the entries of a folder's checksum file, but keep those of further files. It is then unfinished."""
    write_atomically(folder, LEDGER, ledger_text([*entries, *scan_ledger(folder).further.values()]))


def store_file(folder: Path, name: str, data: bytes) -> None:
    """Write a file in a results folder atomically, and record its checksum.

    Nothing is written if an identical file is already recorded.
    """
    store_files(folder, {name: data})


def store_files(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write several files atomically and record their checksums, skipping those that are unchanged.

    A user's own or edited file of the same name goes to quarantine.
    """
    scan = scan_ledger(folder) if (folder / LEDGER).is_file() else Scan()
    entries = scan.entries | scan.further
    for name, data in files.items():
        target = folder / name
        entry = entries.get(name)
        is_identical = target.is_file() and target.stat().st_size == len(data) and target.read_bytes() == data
        if is_identical and entry and entry["sha256"] == hashlib.sha256(data).hexdigest():
            continue
        if not is_identical and (entry is None or describe_damage(folder, entry)):
            rescue(folder, target)
        target.parent.mkdir(parents=True, exist_ok=True)
        (folder / TEMPORARY).mkdir(exist_ok=True)  # Git drops empty folders
        append_entry(folder, name, 0, write_atomically(folder, name, data))


def discard_file(folder: Path, name: str) -> None:
    """Remove a recorded file and its checksum. If it was edited, it goes to quarantine. Any other file stays."""
    entries = scan_ledger(folder).entries
    entry = entries.pop(name, None)
    if entry is None:
        return
    if describe_damage(folder, entry):
        rescue(folder, folder / name)
    else:
        (folder / name).unlink()
    rewrite_ledger(folder, entries.values())
