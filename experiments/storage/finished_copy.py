"""Keep a finished folder's state while runs are added, so that its answer still opens if that is interrupted.

The copy is a results folder of its own. Its files are hard links where the file system has them, so it takes no room.
"""

from __future__ import annotations

import os
import shutil
import uuid
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from environment.errors import notice
from environment.support.platforms import flush_folder, move
from experiments.storage.checksums import scan_ledger
from experiments.storage.folder import remove_if_empty
from experiments.storage.integrity import folder_advice, is_finished
from experiments.storage.layout import CHANGED, FINISHED_COPY, LEDGER, SEARCH, TEMPORARY, VARIED_FOLDERS
from experiments.storage.lock import is_locked
from experiments.storage.quarantine import rescue_others, unchanged_files

INNER_FOLDERS = (CHANGED, *(f"{CHANGED}/{step}" for step in VARIED_FOLDERS), SEARCH)
"""The subfolders that an answer may need. Each has a checksum file of its own."""


def keep_finished_copy(folder: Path) -> None:
    """Copy a locked folder if it is finished. The copy that an interrupted extension has left stays as it is."""
    if scan_ledger(folder).is_marked_finished:
        remove_finished_copy(folder)
    copy = folder / FINISHED_COPY
    if copy.exists() or not is_finished(folder):
        return
    draft = folder / TEMPORARY / f"{copy.name}.{uuid.uuid4().hex}.part"
    for file in _recorded_files(folder):
        target = draft / file.relative_to(folder)
        target.parent.mkdir(parents=True, exist_ok=True)
        _link_or_copy(file, target)
    copy.parent.mkdir(exist_ok=True)
    move(draft, copy)
    flush_folder(copy.parent)


def remove_finished_copy(folder: Path) -> None:
    """Delete the copy in a locked folder, if there is one. A user's files in it go to quarantine."""
    copy = folder / FINISHED_COPY
    if not os.path.lexists(copy):
        return
    rescue_others(folder, copy, set() if copy.is_symlink() else {*_recorded_files(copy)})
    if copy.exists():
        discarded = folder / TEMPORARY / f"{copy.name}.{uuid.uuid4().hex}.part"
        move(copy, discarded)  # so that an interruption leaves no part of it in place
        shutil.rmtree(discarded)
    remove_if_empty(copy.parent)


def finished_state(folder: Path) -> Path:
    """Return a results folder or, if extending it was interrupted, the copy of its last finished state."""
    copy = folder / FINISHED_COPY
    if not ((copy / LEDGER).is_file() and (folder / LEDGER).is_file()):
        return folder
    return folder if scan_ledger(folder).is_marked_finished or is_locked(folder) else copy


def announced_state(folder: Path) -> Path:
    """Return the `finished_state` of a folder, and say so on standard error if it is an earlier one."""
    state = finished_state(folder)
    if state != folder:
        advice = folder_advice(folder).finish()
        notice(
            f"{folder}: extending it was interrupted, so these are its earlier results. To go on, {advice}"
        )
    return state


def _recorded_files(folder: Path) -> Iterator[Path]:
    """Yield the checksum files of a folder and its `INNER_FOLDERS`, and the unchanged files that they list."""
    for place in (folder, *(folder / name for name in INNER_FOLDERS)):
        if (place / LEDGER).is_file() and not place.is_symlink():
            scan = scan_ledger(place)
            entries = scan.entries | scan.further
            yield place / LEDGER
            yield from unchanged_files(place, {name: entry["sha256"] for name, entry in entries.items()})


def _link_or_copy(file: Path, target: Path) -> None:
    """Link a file, since it will only ever be replaced as a whole. A checksum file grows, and so is copied."""
    if file.name != LEDGER:
        with suppress(OSError):
            os.link(file, target)
            return
    shutil.copyfile(file, target)
