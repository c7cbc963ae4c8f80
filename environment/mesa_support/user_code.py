"""Tell a user's code from that of Ceasefire and of libraries, so that messages can point to the user's line."""

from __future__ import annotations

import csv
import sysconfig
import traceback
from contextlib import suppress
from functools import cache
from pathlib import Path

from environment.engine.sources import ROOT
from packaging_support.names import OUTER, PACKAGE, PREFIX


@cache
def is_ours(file: str) -> bool:
    """Return whether a file belongs to Ceasefire. Users may keep their own files beside its folders."""
    path = Path(file).resolve()
    folders = [ROOT] if PREFIX else [ROOT / name for name in (PACKAGE, *OUTER)]
    return any(map(path.is_relative_to, folders))


@cache
def is_users(file: str) -> bool:
    """Return whether a file belongs neither to Ceasefire, nor to Python, nor to an installed library."""
    path = Path(file)
    is_installed = not {"site-packages", "dist-packages"}.isdisjoint(path.parts)
    is_of_python = file.startswith("<frozen") or path.is_relative_to(sysconfig.get_path("stdlib"))
    return not (is_installed or is_of_python or is_ours(file) or _is_recorded(path))


def _is_recorded(path: Path) -> bool:
    """Return whether an installer lists a file as its own, as after ``pip install --target``."""
    return any(path.relative_to(folder).as_posix() in _installed_in(folder) for folder in path.parents)


@cache
def _installed_in(folder: Path) -> set[str]:
    files: set[str] = set()
    for record in folder.glob("*.dist-info/RECORD"):
        with suppress(OSError, ValueError, csv.Error):
            files.update(row[0] for row in csv.reader(record.read_text("utf-8").splitlines()) if row)
    return files


def describe_error(error: BaseException) -> str:
    """Return the type and the message of an error, with the last line of the user's code that led to it."""
    place = ""
    for frame, line in traceback.walk_tb(error.__traceback__):
        path = Path(frame.f_code.co_filename)
        if path.suffix != ".pyx" and is_users(frame.f_code.co_filename):
            file = "its cell" if path.parent.name.startswith("ipykernel") else path.name
            place = f" at line {line} of {file}, in {frame.f_code.co_name}"
    return f"{type(error).__name__}{place}: {error}"
