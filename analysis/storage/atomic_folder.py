"""Replace an output folder atomically, without overwriting unrelated files."""

from __future__ import annotations

import shutil
import uuid
from collections.abc import Collection, Mapping
from pathlib import Path

from environment.errors import BadInput
from environment.support.platforms import flush_folder, move
from environment.support.user_files import replacing
from experiments.storage.copied_files import is_system_file
from experiments.storage.layout import QUARANTINE


def refuse_others(out: Path, names: Collection[str] | None, allowed: str, option: str = "--out") -> None:
    """Check that `out` is missing, empty, or contains only earlier output of the same kind.

    System files such as .DS_Store are ignored, and so is the quarantine of the earlier output.

    Parameters
    ----------
    names
        The files of the earlier output; None if the folder is not recognised as such output.
    allowed
        A description of acceptable folders, for the error message.
    option
        The option that named the folder.

    Raises
    ------
    BadInput
        If `out` is a file or a link, or contains a link or a file that is not in `names`.
    """
    if out.is_symlink() or (out.exists() and not out.is_dir()):
        raise BadInput(option, str(out), f"{allowed} (this is a file or a link; nothing was written)")
    if not out.is_dir() or all(map(is_system_file, out.iterdir())):
        return
    if names is None:
        raise BadInput(option, str(out), f"{allowed} (this folder has other contents; nothing was written)")
    for path in sorted(out.rglob("*")):
        name = path.relative_to(out).as_posix()
        if name.startswith(f"{QUARANTINE}/"):
            continue
        if path.is_symlink() or not (path.is_dir() or name in names or is_system_file(path)):
            what = "a link" if path.is_symlink() else "an unrelated file"
            raise BadInput(
                option, str(out), f"{allowed} and nothing else ({name} is {what}; nothing was written)"
            )


def place_whole(target: Path, files: Mapping[str, bytes], beside: Path, prefix: str) -> None:
    """Write files into a temporary folder and rename it to `target`, so that no partial output is visible.

    Parameters
    ----------
    target
        The folder to replace. Only its quarantine is kept, so call `rescue_others` first.
    files
        The contents of each file, by relative path.
    beside
        The parent of the temporary folder, on the same file system. It is created if necessary.
    prefix
        The start of the temporary folder's name.
    """
    beside.mkdir(parents=True, exist_ok=True)
    staging = beside / f"{prefix}{uuid.uuid4().hex[:8]}"
    staging.mkdir()  # not mkdtemp: on Windows the files would inherit its access for the owner only
    try:
        new, old = staging / "new", staging / "old"
        for name, data in files.items():
            path = new / name
            path.parent.mkdir(parents=True, exist_ok=True)
            with replacing(path) as file:
                file.write(data)
        if (target / QUARANTINE).is_dir():  # a copy, so that an interruption cannot lose it
            shutil.copytree(target / QUARANTINE, new / QUARANTINE, symlinks=True)
        try:
            if target.exists():
                move(target, old)
            move(new, target)
        except BaseException:
            if old.exists():
                move(old, target)
            raise
        flush_folder(target.absolute().parent)
    finally:
        shutil.rmtree(staging, ignore_errors=True)
