"""Compile the model once, with progress, before anything is timed or many processes start; or in the background.

Parallel cold starts have crashed on a shared cache: one process compiles, under a file lock, and the others
read. What is compiled lies in folders named after a digest of its sources, so nothing stale is ever read.
"""

from __future__ import annotations

import importlib.util
import os
import shutil
import subprocess
import sys
import time
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path
from types import ModuleType
from typing import Any

from filelock import FileLock, Timeout
from tqdm import tqdm

from environment.errors import CeasefireError
from environment.platforms import detached
from environment.sources import LOCK, MARK, VARIABLE, CodeStore, loop_sources
from packaging_support.names import PREFIX, load_module

KEPT = 6
"""Number of cache folders of earlier sources to keep; those of the last week stay too, as they may be in use."""
KEPT_SECONDS = 7 * 24 * 3600.0
SWITCH = "CEASEFIRE_PLAIN"
"""Environment variable: 1 runs the model as ordinary Python, 0 compiles it first; unset, a first run decides."""
WORD = "compiling the model (once after installation or a change of its source, about half a minute)"
WORD_ALONE = "compiling the model for this command alone, about half a minute"
OFF = "NUMBA_DISABLE_JIT"
"""Numba's own variable: 1 compiles nothing in any program."""
EACH = "CEASEFIRE_COMPILE_EACH"
"""Environment variable: 1 where another program reads the progress, so that each function gets a line."""
LINES = 4
"""Lines of progress where standard error is no terminal."""
_begun: list[bool] = []
"""Not empty once this process has made sure that the model is compiled, or is about to."""
# On a file system without locks, a file that exists is the lock, which does here.
warnings.filterwarnings("ignore", "flock not supported")


def is_compiled() -> bool:
    """Whether the model is compiled; asking does not load Numba."""
    return (CodeStore("loop", loop_sources()).place / MARK).exists()


def plain_until_compiled() -> None:
    """Have the first run answered by plain Python while the model is compiled in the background.

    To be called before the model is loaded; where it is loaded or compiled, or the user has decided, nothing happens.
    """
    if os.environ.get(OFF, "0") not in ("", "0"):
        return
    if SWITCH in os.environ or PREFIX + "environment.compiler.kernel" in sys.modules or is_compiled():
        return
    obstacle = CodeStore("loop", loop_sources()).obstacle()
    if obstacle:
        message = (
            f"{obstacle}, so this run is plain Python: same results, slower. Set {VARIABLE} to another folder"
        )
    else:
        message = f"{WORD} in the background; until then runs are plain Python: same results, slower"
    print(f"ceasefire: {message}", file=sys.stderr, flush=True)
    compile_in_background()
    os.environ[SWITCH] = "1"
    try:
        load_module("environment.compiler.kernel")
    finally:
        del os.environ[SWITCH]


def compile_in_background(reports: bool = False) -> subprocess.Popen[str] | None:
    """Start a process that compiles and outlives this one.

    Parameters
    ----------
    reports
        Whether the process reports each function on its standard error, which is then to be read.

    Returns
    -------
    Popen or None
        The process; None where this package cannot be found again, no process can be started, or nothing that it
        compiles could be kept.
    """
    spec = importlib.util.find_spec("ceasefire")
    if spec is None or spec.origin is None or CodeStore("loop", loop_sources()).obstacle():
        return None
    origin = Path(spec.origin)
    where = origin.parents[1] if origin.name == "__init__.py" else origin.parent
    with suppress(OSError):
        return subprocess.Popen(
            [sys.executable, "-c", "from ceasefire import main; main(['compile'])"],
            cwd=where,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE if reports else subprocess.DEVNULL,
            encoding="utf-8",
            errors="replace",
            env={**os.environ, EACH: "1"} if reports else None,
            **detached(),
        )
    return None


def warm_at_first_use() -> None:
    """As `warm`, once in a process, so that users of the library see why the first run takes long."""
    if not _begun:
        warm()


def warm(quiet: bool = False, wait: bool = True, meanwhile: Callable[[], object] | None = None) -> None:
    """Make sure that the model is compiled.

    Parameters
    ----------
    quiet
        Whether to leave out the progress on standard error.
    wait
        Whether to wait for another process that is compiling it.
    meanwhile
        Called before this process begins to compile: starts what another processor can do until it is done.
    """
    from environment.compiler.kernel import PLAIN, loop_store, rules_store

    _begun.append(True)
    if PLAIN:
        return
    store = loop_store()
    mark = store.folder / MARK
    if mark.exists():
        return
    lock = FileLock(store.folder / LOCK)
    try:
        lock.acquire(timeout=0)
    except Timeout:
        if not wait:
            return
        if not quiet:
            print("ceasefire: waiting for another process that is compiling the model", file=sys.stderr)
        lock.acquire()
    try:
        if not mark.exists():
            if meanwhile:
                meanwhile()
            with nullcontext() if quiet else _progress(WORD if store.folder == store.place else WORD_ALONE):
                _run_the_loop()
            if store.changed() is None:  # else what was loaded may be of two states of the sources
                mark.touch()
    finally:
        lock.release()
    _prune(store.folder)
    _prune(rules_store().folder)


def compile_decisions() -> None:
    """Compile the shipped decisions as Python calls them: a party of one's own may, and the browser page does."""
    from environment.compiler.kernel import PLAIN, decision
    from environment.model import CeasefireModel

    if PLAIN:
        return
    parties = CeasefireModel(days=1).parties
    for party in (*parties.leaderships, parties.responders[0]):
        for method in (getattr(type(party), name) for name in dir(type(party))):
            if isinstance(method, decision):
                method.compile_for(party)


def wait_until_compiled() -> None:
    """Wait for the process that compiles the model, if there is one.

    Raises
    ------
    CeasefireError
        If it ended without compiling it.
    """
    from environment.compiler.kernel import PLAIN, loop_store

    _begun.append(True)
    if PLAIN:
        return
    store = loop_store()
    with FileLock(store.folder / LOCK):
        if not (store.folder / MARK).exists() and store.changed() is None:
            raise CeasefireError("the model is not compiled")


def _run_the_loop() -> None:
    from agents.reliability import tier_probabilities
    from environment.layout import pack
    from environment.loop import LiveRun
    from experiments.scenario import resolve

    world = resolve(days=2).world
    promised = tier_probabilities(world, 0), tier_probabilities(world, 1)
    LiveRun(pack(world, promised), 1, 0, keep_log=True).go(world.horizon + 1)


@contextmanager
def _progress(verb: str) -> Iterator[None]:
    """Show how many of the model's functions are compiled: a bar, or some lines where there is no terminal."""
    from numba.core import event

    start, total, seen = time.monotonic(), _functions(), set[Any]()
    lines = total if os.environ.get(EACH) == "1" else LINES
    print(f"ceasefire: {verb}", file=sys.stderr, flush=True)
    bar = tqdm(
        total=total, unit="function", file=sys.stderr, disable=not sys.stderr.isatty(), leave=False,
        dynamic_ncols=True,
    )  # fmt: skip

    class Listener(event.Listener):
        """Hears of each function that is compiled; some are for several types of arguments."""

        def on_start(self, event: Any) -> None:
            """Nothing yet."""

        def on_end(self, event: Any) -> None:
            """One more."""
            before = len(seen)
            seen.add(event.data["dispatcher"].py_func)
            if before < len(seen) <= total:
                bar.update()
                if bar.disable and len(seen) * lines // total > before * lines // total:
                    print(
                        f"ceasefire: compiled {len(seen)} of {total} functions", file=sys.stderr, flush=True
                    )

    with bar, event.install_listener("numba:compile", Listener()):
        yield
    print(f"ceasefire: compiled the model in {time.monotonic() - start:.0f} s", file=sys.stderr, flush=True)


def _functions() -> int:
    """Number of functions that the loop and the decision rules call, directly or not."""
    from numba.extending import is_jitted

    from agents import cast  # noqa: F401 - the loop calls the parties
    from environment import loop

    todo: list[Any] = [loop.work]
    seen = {id(function) for function in todo}
    for function in todo:
        code = function.py_func
        named = [code.__globals__.get(name) for name in code.__code__.co_names]
        roles = [vars(each) for each in named if isinstance(each, ModuleType)]
        named += [role.get(name) for role in roles for name in code.__code__.co_names]
        for other in (*named, *(cell.cell_contents for cell in code.__closure__ or ())):
            if is_jitted(other) and id(other) not in seen:
                seen.add(id(other))
                todo.append(other)
    return len(todo)


def _prune(folder: Path) -> None:
    """Remove what was compiled from sources of long ago (another process may be at the same)."""
    ages = {}
    for other in folder.parent.iterdir():
        with suppress(OSError):
            ages[other] = time.time() - other.stat().st_mtime
    for old in sorted(set(ages) - {folder}, key=ages.__getitem__)[KEPT:]:
        if ages[old] > KEPT_SECONDS:
            shutil.rmtree(old, ignore_errors=True)
