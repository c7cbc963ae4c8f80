"""Save the intermediate results of long commands, so that they can resume after an interruption.

Results are appended to a file in the user's cache, which is specific to the version of the code and is deleted on
completion. Sweeps use their results folders instead.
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

from environment.engine.sources import files_digest
from experiments.running.versions import CODE
from packaging_support.names import folder_path

FOLDERS = ("analysis", "solvers", "documents", "publishing", "page")
SOURCES = [path for folder in FOLDERS for path in sorted(folder_path(folder).rglob("*.py"))]
DIGEST = hashlib.sha256((CODE + files_digest(SOURCES)).encode()).hexdigest()
"""Digest of the code at import time. The files on disk may change while the process runs."""


class Journal(UserDict[str, Any]):
    """A dictionary that appends every assignment to a file, and is initialised from that file."""

    def __init__(self, file: Path) -> None:
        self.data, self._file = read_entries(file), file

    def __setitem__(self, key: str, value: Any) -> None:
        self.data[key] = value
        append_entry(self._file, key, value)


@contextmanager
def journal(work: str) -> Iterator[Journal]:
    """Yield a persistent dictionary for a task's intermediate results, and delete its file on success.

    Parameters
    ----------
    work
        The task's name. It must include every argument that affects the results and is not part of their keys.
    """
    file = unfinished() / file_name(work)
    yield Journal(file)
    with suppress(OSError):
        file.unlink()


def unfinished() -> Path:
    """Return the cache folder for the intermediate results of interrupted commands."""
    return Path(platformdirs.user_cache_dir("ceasefire")) / "unfinished"


def file_name(work: str) -> str:
    """Return the name of a task's journal file, which includes a digest of the code."""
    return f"{work}-{DIGEST[:16]}.pickle"


def read_entries(file: Path) -> dict[Any, Any]:
    """Return the entries of a journal file, and cut off an incomplete last entry, which would hide later ones."""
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
    """Append an entry to a journal file. Write errors are ignored, because they only prevent resuming."""
    with suppress(OSError):
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("ab") as kept:
            kept.write(pickle.dumps((key, value)))
