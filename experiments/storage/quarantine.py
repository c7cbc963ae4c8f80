"""Move files into a folder's ``quarantine/``, where they would otherwise be deleted or overwritten."""

from __future__ import annotations

import os
from collections.abc import Collection, Mapping
from pathlib import Path

from environment.support.platforms import flush_folder, move
from experiments.running.progress import say
from experiments.storage.checksums import describe_damage
from experiments.storage.copied_files import is_system_file
from experiments.storage.layout import QUARANTINE, is_safe

LONGEST_NAME = 240
"""The most bytes of a path that enter a name in quarantine. File systems allow 255, and a number may be appended."""


def quarantine(folder: Path, name: str) -> str | None:
    """Move a file to the quarantine folder and return its new path, or None if it does not exist."""
    if not os.path.lexists(folder / name):
        return None
    target = _free_name(folder, name)
    move(folder / name, folder / target)
    flush_folder(folder / QUARANTINE)
    return target


def quarantine_contents(folder: Path, tree: Path, name: str) -> Path:
    """Move the contents of a folder, or of a tree within it, to a subfolder of its quarantine, and return that."""
    target = folder / _free_name(folder, name)
    if tree != folder:
        move(tree, target)
    else:
        target.mkdir()
        for path in sorted({*tree.iterdir()} - {folder / QUARANTINE}):
            move(path, target / path.name)
    flush_folder(folder / QUARANTINE)
    return target


def _free_name(folder: Path, name: str) -> str:
    """Return an unused path in a folder's quarantine, which is created if necessary."""
    (folder / QUARANTINE).mkdir(exist_ok=True)
    flat_name = name.replace("/", "-")
    while len(os.fsencode(flat_name)) > LONGEST_NAME:
        flat_name = flat_name[1:]
    target = f"{QUARANTINE}/{flat_name}"
    number = 1
    while os.path.lexists(folder / target):
        number += 1
        target = f"{QUARANTINE}/{flat_name}-{number}"
    return target


def rescue(folder: Path, path: Path) -> None:
    """Move a path within a folder to its quarantine, if it exists, and tell the user."""
    if target := quarantine(folder, path.relative_to(folder).as_posix()):
        say(f"{path} was added or changed; moved to {folder / target}")


def rescue_others(folder: Path, tree: Path, written: Collection[Path]) -> None:
    """Move everything that Ceasefire did not write out of a tree that is about to be deleted.

    A user's subfolder is moved whole, and links are not followed.

    Parameters
    ----------
    folder
        The folder whose quarantine receives the files.
    tree
        That folder itself, or a path within it.
    written
        The files that Ceasefire wrote in the tree, and that are unchanged.
    """
    exempt = {*written, folder / QUARANTINE}
    parents = {tree, *(parent for path in written for parent in path.parents)}
    pending = [tree]
    while pending:
        path = pending.pop()
        if path in exempt or is_system_file(path):
            continue
        is_folder = path.is_dir() and not path.is_symlink()
        if is_folder and (path in parents or not _has_files(path)):
            pending += sorted(path.iterdir(), reverse=True)
        else:
            rescue(folder, path)


def unchanged_files(folder: Path, checksums: Mapping[str, str]) -> set[Path]:
    """Return the files of a folder that match their SHA-256 checksums, which are given by relative path."""
    return {
        folder / name
        for name, checksum in checksums.items()
        if is_safe(folder, name) and describe_damage(folder, {"name": name, "sha256": checksum}) is None
    }


def _has_files(folder: Path) -> bool:
    return any(path.is_symlink() or not (path.is_dir() or is_system_file(path)) for path in folder.rglob("*"))
