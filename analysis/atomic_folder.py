"""A folder of files put in place whole: written aside, then renamed; what is another's is not replaced."""

from __future__ import annotations

import os
import shutil
import uuid
from collections.abc import Collection, Mapping
from pathlib import Path

from environment.errors import BadInput
from environment.platforms import flush_folder, move
from experiments.storage.copied_files import is_system_file


def refuse_others(out: Path, names: Collection[str] | None, allowed: str) -> None:
    """Refuse to replace anything but an earlier folder of the same kind; system files such as .DS_Store do not count.

    Parameters
    ----------
    names
        Files that are known to be of it; None where it does not say.
    allowed
        In words, what may be replaced.

    Raises
    ------
    BadInput
        If it is a file or a link, or holds a link or a file that is not named.
    """
    if out.is_symlink() or (out.exists() and not out.is_dir()):
        raise BadInput("--out", str(out), f"{allowed} (this is a file or a link; nothing was written)")
    if not out.is_dir() or all(map(is_system_file, out.iterdir())):
        return
    if names is None:
        raise BadInput("--out", str(out), f"{allowed} (this one is of something else; nothing was written)")
    for path in sorted(out.rglob("*")):
        name = path.relative_to(out).as_posix()
        if path.is_symlink() or not (path.is_dir() or name in names or is_system_file(path)):
            what = "a link" if path.is_symlink() else "none of its files"
            raise BadInput(
                "--out", str(out), f"{allowed} and nothing else ({name} is {what}; nothing was written)"
            )


def place_whole(target: Path, files: Mapping[str, bytes], beside: Path, prefix: str) -> None:
    """Write a folder aside and put it in place of the last one, so that it is there whole or not at all.

    Parameters
    ----------
    target
        What is there is replaced, all of it: whether it may be is for the caller to say.
    files
        Bytes by relative name.
    beside
        Folder in which to write aside, on the same file system; made if it is not there.
    prefix
        Of the name of the folder aside.
    """
    beside.mkdir(parents=True, exist_ok=True)
    aside = beside / f"{prefix}{uuid.uuid4().hex[:8]}"
    aside.mkdir()  # not mkdtemp: on Windows the files would inherit its access for the owner only
    try:
        new, old = aside / "new", aside / "old"
        for name, data in files.items():
            path = new / name
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("xb") as file:
                file.write(data)
                file.flush()
                os.fsync(file.fileno())
        if target.exists():
            move(target, old)
        try:
            move(new, target)
        except BaseException:
            if old.exists():
                move(old, target)
            raise
        flush_folder(target.absolute().parent)
    finally:
        shutil.rmtree(aside, ignore_errors=True)
