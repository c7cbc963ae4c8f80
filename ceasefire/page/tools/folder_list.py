"""List the results folders that visitors may open. This needs no model, so the menu can use it."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

from environment.errors import BadInput, CeasefireError
from experiments.storage.folder import is_ours, read_provenance

MOST_FOLDERS = 200


def dated_folders(root: Path) -> dict[str, datetime]:
    """Return the date of each results folder in `root` by its name, newest first, leaving out symbolic links."""
    try:
        dates = {path.name: _created(path) for path in sorted(root.iterdir()) if _is_results_folder(path)}
    except OSError:
        return {}
    return dict(sorted(dates.items(), key=lambda item: item[1], reverse=True)[:MOST_FOLDERS])


def has_folders(root: Path) -> bool:
    """Return whether `root` contains a results folder."""
    try:
        return any(map(_is_results_folder, root.iterdir()))
    except OSError:
        return False


def _is_results_folder(path: Path) -> bool:
    try:
        return not path.is_symlink() and path.is_dir() and is_ours(path)
    except (OSError, CeasefireError):
        return False


def _created(folder: Path) -> datetime:
    """Return when a folder's sweep began or, if that is not recorded, when the folder last changed."""
    try:
        return datetime.fromisoformat((read_provenance(folder) or {})["created"]).astimezone(UTC)
    except (KeyError, TypeError, ValueError, OverflowError):
        return datetime.fromtimestamp(folder.stat().st_mtime, UTC)


def folder_of(root: Path, name: object) -> Path:
    """Return the path of the results folder with this name in `root`.

    Raises
    ------
    CeasefireError
        If `root` has no such results folder, or it contains a symbolic link, which could point anywhere.
    """
    children = root.iterdir() if root.is_dir() else ()
    folder = next((path for path in children if path.name == name and _is_results_folder(path)), None)
    if folder is None:
        raise CeasefireError(
            f"There is no results folder “{name}”. If it was moved or renamed, put it back or choose it from the list."
        )
    if linked := next((path.name for path in folder.rglob("*") if path.is_symlink()), None):
        raise BadInput("results folder", name, f"a folder without links ({linked} is a link)")
    return folder
