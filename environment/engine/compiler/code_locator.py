"""Locate compiled functions in the disk cache, at the same path for every checkout of the same sources."""

from __future__ import annotations

import hashlib
from functools import cache
from pathlib import Path

from numba.core.caching import UserProvidedCacheLocator

from environment.engine.sources import ROOT, source_text


class SharedCacheLocator(UserProvidedCacheLocator):
    """A Numba cache locator that ignores checkout paths and file times, so identical sources share compiled code."""

    @classmethod
    def get_suitable_cache_subpath(cls, py_file: str) -> str:
        """Return the cache subfolder for a source file, based on its path within the repository if it has one."""
        folder = Path(py_file).resolve().parent
        if folder.is_relative_to(ROOT):
            return ".".join(folder.relative_to(ROOT).parts) or "top"
        return hashlib.sha256(str(folder).encode()).hexdigest()[:24]

    def get_source_stamp(self) -> str:
        """Return a hash of the source file, which Numba uses instead of its modification time to detect changes."""
        return _digest(self._py_file, Path(self._py_file).stat().st_mtime_ns)


@cache
def _digest(file: str, changed: int) -> str:
    return hashlib.sha256(source_text(Path(file))).hexdigest()
