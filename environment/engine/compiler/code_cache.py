"""Locate the cache folders for compiled code.

Numba checks only the file of the function that it loads, so it would miss a change in a function that is called from
there. Each version of the sources therefore has its own folder, shared by all checkouts with those sources.
"""

from __future__ import annotations

import atexit
import hashlib
import os
import platform
import shutil
import sys
import tempfile
from collections.abc import Iterable
from contextlib import suppress
from functools import cache, cached_property
from importlib.metadata import version
from pathlib import Path

import platformdirs

from environment.engine.sources import files_digest, loop_sources, rule_sources
from environment.support.platforms import check_writable
from packaging_support.names import PREFIX

VARIABLE = "CEASEFIRE_CACHE"
"""Environment variable that names another folder for compiled code and package values."""
READ_ONLY = "CEASEFIRE_READ_ONLY_CACHE"
"""Environment variable that tells the processes of one command which cache a temporary folder stands in for."""
MARK, LOCK = "warm", "lock"
"""File names in the loop's cache folder: the marker of a finished compilation, and the compilation lock."""


def cache_root() -> Path:
    """Return the folder of the caches that users can share."""
    return Path(os.environ.get(VARIABLE) or platformdirs.user_cache_dir("ceasefire"))


def read_only_root() -> Path | None:
    """Return the cache for which `cache_root` is a temporary substitute, if it is one."""
    return Path(os.environ[READ_ONLY]) if READ_ONLY in os.environ else None


class CodeStore:
    """A cache folder for compiled code, named after a digest of its sources, the toolchain and the processor.

    Parameters
    ----------
    kind
        What is compiled: ``rules`` or ``loop``.
    sources
        All source files that the compiled code depends on.
    """

    def __init__(self, kind: str, sources: Iterable[Path]) -> None:
        self._stamps = {path: _stamp(path) for path in sources}  # before they are read
        checked = os.environ.get("NUMBA_BOUNDSCHECK", "")  # the tests' mode in which bounds are checked
        key = (
            files_digest(self._stamps),
            PREFIX,  # compiled code names the modules that it came from
            version("numba"),
            sys.version,
            platform.machine(),
            *_processor(),
            checked,
        )
        self.place = cache_root() / kind / hashlib.sha256("|".join(key).encode()).hexdigest()[:24]
        """The preferred cache folder, which may not be writable."""

    @cached_property
    def folder(self) -> Path:
        """The cache folder in use: `place`, or a temporary copy if that is not writable."""
        return writable(self.place)

    def obstacle(self) -> str | None:
        """Return why compiled code cannot be cached between commands, or None if it can."""
        try:
            _try(self.place)
        except OSError as error:
            return f"cannot write compiled code to {self.place} ({error.strerror})"
        return None

    def changed(self) -> Path | None:
        """Return the first source file that has changed since this object was created, or None."""
        return next((path for path, stamp in self._stamps.items() if _stamp(path) != stamp), None)


def _processor() -> tuple[str, str]:
    """Return the name and features of Numba's target processor. Cached code is valid only for that target."""
    from llvmlite import binding

    name = os.environ.get("NUMBA_CPU_NAME") or binding.get_host_cpu_name()
    features = os.environ.get("NUMBA_CPU_FEATURES")
    if features is None:
        features = "" if name == "generic" else binding.get_host_cpu_features().flatten()
    return name, features


def _stamp(path: Path) -> tuple[int, int] | None:
    try:
        status = path.stat()
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size


def writable(folder: Path) -> Path:
    """Return a cache folder, ready to be written; if that is impossible, a temporary copy of it."""
    try:
        _try(folder)
    except OSError as error:
        kind = folder.parent
        substitute = _substitute_folder(kind.parent, error.strerror) / kind.name / folder.name
        if not substitute.exists():
            _copy_files(folder, substitute)
        _try(substitute)
        return substitute
    return folder


@cache
def _substitute_folder(root: Path, why: str) -> Path:
    """Return a temporary copy of the current code in a cache that cannot be written, since Numba needs to write.

    A notice is printed unless the cache holds the compiled model. Processes started by this one use the same copy,
    which is removed when this one ends.
    """
    folder = Path(tempfile.mkdtemp(prefix="ceasefire-"))
    atexit.register(_remove, folder, os.getpid())
    rules, loop = (
        store.place.relative_to(store.place.parents[1])
        for store in (CodeStore("rules", rule_sources()), CodeStore("loop", loop_sources()))
    )
    for name in (rules, loop):
        _copy_files(root / name, folder / name)
    os.environ.update({VARIABLE: str(folder), READ_ONLY: str(root)})
    if not os.access(platformdirs.user_config_dir("matplotlib"), os.R_OK):  # else it has the user's settings
        os.environ.setdefault("MPLCONFIGDIR", str(folder))  # else Matplotlib prints a similar warning
    if not (folder / loop / MARK).exists():
        print(
            f"ceasefire: cannot write compiled code to {root} ({why}); it is kept for this command only. "
            f"Set {VARIABLE} to a writable folder to avoid compiling every time.",
            file=sys.stderr,
        )
    return folder


def _copy_files(source: Path, target: Path) -> None:
    """Copy the files of a folder as far as they can be read, without their permissions, which may forbid writing."""
    with suppress(OSError):
        # The mark comes last, so that an incomplete copy lacks it.
        for path in sorted(source.rglob("*"), key=lambda path: path.name == MARK):
            if path.is_file() and path.name != LOCK:
                copy = target / path.relative_to(source)
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(path, copy)


def _try(folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    check_writable(folder)


def _remove(root: Path, owner: int) -> None:
    """Remove a temporary folder at the end of the process that made it, not of one forked from it."""
    if os.getpid() == owner:
        shutil.rmtree(root, ignore_errors=True)
