"""What long work has finished so far, on disk, so that it resumes after Ctrl-C or a kill.

Results are appended to a file in the user's cache, which is named after the code that made them and is removed when
the work is done. Sweeps have their results folders instead.
"""

from __future__ import annotations

import hashlib
import os
import pickle
from collections import UserDict
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import platformdirs

from environment.platforms import move
from environment.sources import ROOT, files_digest
from experiments.running.cluster import CODE

SOURCES = [path for folder in ("analysis", "page") for path in sorted((ROOT / folder).rglob("*.py"))]
DIGEST = hashlib.sha256((CODE + files_digest(SOURCES)).encode()).hexdigest()
"""Of the code as it was when this process began: what is in memory does not follow the disk."""


class Journal(UserDict[str, Any]):
    """A dictionary that writes every entry to a file, and begins with those that the file has."""

    def __init__(self, file: Path) -> None:
        self.data, self._file = read_entries(file), file

    def __setitem__(self, key: str, value: Any) -> None:
        self.data[key] = value
        append_entry(self._file, key, value)


@contextmanager
def journal(work: str) -> Iterator[Journal]:
    """The journal of some work; it is removed when the block ends without an error.

    Parameters
    ----------
    work
        Its name, with every argument that results depend on and that their keys do not hold.
    """
    file = unfinished() / file_name(work)
    yield Journal(file)
    with suppress(OSError):
        file.unlink()


def write_whole(path: Path, text: str) -> None:
    """Write what the work came to; a kill leaves the former file or the new one."""
    aside = path.with_name(f".{path.name}.part")
    aside.write_text(text, "utf-8", newline="\n")
    move(aside, path)


def unfinished() -> Path:
    """The folder of results of commands that were interrupted."""
    return Path(platformdirs.user_cache_dir("ceasefire")) / "unfinished"


def file_name(work: str) -> str:
    """The name of the file of some work; other code has another."""
    return f"{work}-{DIGEST[:16]}.pickle"


def read_entries(file: Path) -> dict[Any, Any]:
    """What a file holds. A torn end is cut off, since it would hide all that is appended later."""
    entries, whole = {}, 0
    with (
        suppress(OSError, EOFError, pickle.UnpicklingError, AttributeError, ImportError, ValueError),
        file.open("rb") as kept,
    ):
        while True:
            key, value = pickle.load(kept)
            entries[key], whole = value, kept.tell()
    with suppress(OSError):
        os.truncate(file, whole)
    return entries


def append_entry(file: Path, key: Any, value: Any) -> None:
    """Add an entry to a file; a cache that cannot be written costs only the resumption."""
    with suppress(OSError):
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("ab") as kept:
            kept.write(pickle.dumps((key, value)))
