"""Export files into a folder that may also hold other exports and a user's files, without losing any of those.

The folder's hidden `RECORD` has the checksum of every file that was exported to it. Only a file that still matches is
replaced, and no other is deleted, so a lost or outdated record loses nothing.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from environment.errors import notice
from environment.support.file_limits import limited
from environment.support.formatting import listed
from environment.support.platforms import is_writable, move
from environment.support.user_files import check_files, numbered, write_files
from experiments.storage.export_record import (
    NO_KIND,
    RECORD,
    Entry,
    entries_of,
    is_unchanged,
    read_record,
    record_text,
)
from experiments.storage.layout import QUARANTINE

MOST_NAMES = 4
"""The number of files that a message names."""


class ExportKind(NamedTuple):
    """A kind of export. A new one outdates the earlier ones of its kind, unless they describe the same runs."""

    name: str
    runs: str = ""
    """A digest of the stored runs that the export describes, if it has any."""
    answer_files: Collection[str] = ()
    """The names of files that answer one question. Any later export outdates them, even if it has the same runs."""


LOOSE_FILES = ExportKind(NO_KIND)
"""For files that stand alone, and that no later export outdates."""


class _Move(NamedTuple):
    """A file's folder, its name in an export, and its new path."""

    folder: Path
    name: str
    destination: Path


@dataclass
class _Changes:
    """What exports did with existing files."""

    moves: list[_Move] = field(default_factory=list)
    outdated: list[_Move] = field(default_factory=list)
    kept: list[Path] = field(default_factory=list)
    replaced: list[Path] = field(default_factory=list)
    """The files of an earlier analysis of stored runs whose content has changed."""


_CHANGES: ContextVar[_Changes] = ContextVar("changes")


def export_to(
    given: object, files: Mapping[str, str | bytes], argument: str = "folder", kind: ExportKind = LOOSE_FILES
) -> Path:
    """Write files, given by relative path, into a folder and return its path. The folder is created if necessary.

    Unchanged files of an earlier export are replaced, and other files of the same names move to quarantine. So do
    the remaining files of the exports that this one outdates, unless they have been edited.

    Raises
    ------
    BadInput
        As for `write_files`, naming `argument`. Nothing has then been moved or written.
    """
    contents = {name: text.encode() if isinstance(text, str) else text for name, text in files.items()}
    folder = check_files(given, contents, argument)
    if not contents:
        return folder
    with one_message() as changes:
        remaining = retire_export(folder, kind, except_names=contents)
        set_aside(folder, contents)
        written = entries_of(contents, kind.name, kind.runs)
        if kind.runs:
            checksums = {entry.name: entry.checksum for entry in written}
            differing = {
                entry.name
                for entry in remaining
                if checksums.get(entry.name, entry.checksum) != entry.checksum
            }
            changes.replaced += [folder / name for name in sorted(differing) if (folder / name).exists()]
        others = {entry for entry in remaining if entry.name not in contents}
        write_files(
            folder, {RECORD: record_text(remaining | written)}, argument
        )  # in case of an interruption
        return write_files(folder, contents | {RECORD: record_text(others | written)}, argument)


def retire_export(folder: Path, kind: ExportKind, except_names: Collection[str] = ()) -> set[Entry]:
    """Quarantine the unchanged files that an export of one kind outdates, and return the other files' entries."""
    entries = read_record(folder)
    outdated = {entry for entry in _outdated_entries(entries, kind) if entry.name not in except_names}
    with one_message() as changes:
        for name in sorted({entry.name for entry in outdated}):
            if _is_own_file(folder, name) and is_unchanged(folder, name, outdated):
                changes.outdated.append(_Move(folder, name, _move_to_quarantine(folder, name)))
                _remove_empty_subfolders(folder, name)
            elif os.path.lexists(folder / name):
                changes.kept.append(folder / name)
    return entries - outdated


def _outdated_entries(entries: set[Entry], kind: ExportKind) -> set[Entry]:
    """Return the entries that an export of one kind outdates."""
    if kind == LOOSE_FILES:
        return set()
    own = {entry for entry in entries if entry.kind == kind.name}
    if kind.runs:
        own = {entry for entry in own if entry.runs != kind.runs or entry.name in kind.answer_files}
    return own


def _is_own_file(folder: Path, name: str) -> bool:
    """Return whether a name is that of a regular file within a folder, with no link on the way to it."""
    home = folder.resolve()
    path = home / name
    return path.is_file() and path.resolve() == path and path.is_relative_to(home)


def _remove_empty_subfolders(folder: Path, name: str) -> None:
    """Remove the subfolders that a moved file has left empty."""
    with suppress(OSError):
        for subfolder in Path(name).parents[:-1]:
            (folder / subfolder).rmdir()


def set_aside(folder: Path, replacements: Mapping[str, bytes | None]) -> None:
    """Move to quarantine the files that would be lost by being replaced, or deleted if their replacement is None."""
    entries = read_record(folder)
    names = [
        name
        for name, replacement in replacements.items()
        if name != RECORD and _would_be_lost(folder, name, replacement, entries)
    ]
    if os.path.lexists(folder / RECORD) and not entries:  # something else has its name
        names.append(RECORD)
    with one_message() as changes:
        for name in names:
            changes.moves.append(_Move(folder, name, _move_to_quarantine(folder, name)))


def _would_be_lost(folder: Path, name: str, replacement: bytes | None, entries: set[Entry]) -> bool:
    """Return whether a name has a link, or content that is neither exported nor about to be written again."""
    path = folder / name
    if path.is_symlink():
        return True
    if not path.is_file() or is_unchanged(folder, name, entries):
        return False
    try:
        return limited(path).read_bytes() != replacement
    except OSError:
        return True


def _move_to_quarantine(folder: Path, name: str) -> Path:
    """Move a file under an unused name that keeps its suffix, and return its new path."""
    place = next(filter(_can_receive, numbered(QUARANTINE, folder=folder)))
    place.mkdir(exist_ok=True)
    flat_name = PurePosixPath(name.replace("/", "-"))
    candidates = numbered(flat_name.stem, flat_name.suffix, place)
    destination = next(path for path in candidates if not os.path.lexists(path))
    try:
        move(folder / name, destination)
    except OSError:  # its subfolder may be read-only, or on another file system
        shutil.copy2(folder / name, destination)
    return destination


def _can_receive(place: Path) -> bool:
    return not os.path.lexists(place) or (place.is_dir() and is_writable(place))


@contextmanager
def one_message() -> Iterator[_Changes]:
    """Report together, at the end of the block, the files that all its exports have moved or left."""
    outer_changes = _CHANGES.get(None)
    if outer_changes is not None:
        yield outer_changes
        return
    changes = _Changes()
    token = _CHANGES.set(changes)
    try:
        yield changes
    finally:
        _CHANGES.reset(token)
        for message in _messages(changes):
            notice(message)


def _messages(changes: _Changes) -> Iterator[str]:
    if changes.replaced:
        names = _some_names([path.name for path in changes.replaced])
        yield f"replaced an earlier export in {changes.replaced[0].parent}: {names}"
    if changes.moves:
        yield _moves_message(changes.moves)
    if changes.outdated:
        names = _some_names([each.name for each in changes.outdated])
        yield f"moved what was left of an earlier export to {_places(changes.outdated)}: {names}"
    moved = {each.folder / each.name for each in changes.moves}
    if kept := [str(path) for path in dict.fromkeys(changes.kept) if path not in moved]:
        yield f"kept what you may have changed in an earlier export, although it is outdated: {_some_names(kept)}"


def _moves_message(moves: list[_Move]) -> str:
    if len(moves) == 1:
        ((_, name, destination),) = moves
        return f"the existing {name} may be your own or edited, so it was moved to {destination}"
    return (
        f"{len(moves)} existing files may be your own or edited, so they were moved to {_places(moves)}: "
        f"{_some_names([each.name for each in moves])}"
    )


def _places(moves: list[_Move]) -> str:
    return listed(list(dict.fromkeys(str(each.destination.parent) for each in moves)))


def _some_names(names: list[str]) -> str:
    if len(names) > MOST_NAMES + 1:
        names = [*names[:MOST_NAMES], f"{len(names) - MOST_NAMES} more"]
    return listed(names)
