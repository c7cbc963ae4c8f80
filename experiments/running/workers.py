"""Worker processes: each simulates a shard at a time, and may raise, hang, eat memory or die without harm to others.

A worker reports each run before it begins. If it dies or stops reporting, its shard is repeated run by
run, so that the run to blame is known: if it hangs once more, or costs a second worker its life, it is a failed row.
(Python's own pool gives up all work when a worker is killed, and can stop no run that hangs.)
"""

from __future__ import annotations

import multiprocessing
import os
import signal
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from importlib import import_module
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from queue import LifoQueue
from types import ModuleType
from typing import Any, Self

from environment.errors import CeasefireError, RunFailed
from environment.platforms import interrupts_blocked, limit_memory, start_fork_server
from environment.platforms import processors as processors
from experiments.engines import DEFAULT_ENGINE, ENGINES, RunResult, error_line, load_engine
from experiments.running.shards import Receipt, Task, run_shard

ATTEMPTS = 2  # of a run whose worker dies
LOST_SHARDS = 4  # deaths of workers on one shard that no run is to blame for
FAILED_STARTS = 3  # workers in a row that die before they are ready
START_SECONDS = 300.0  # how long a worker may take until it is ready
STOP_SECONDS = 5.0  # how long a stopped process may take to be gone
IDLE_SECONDS = 60.0  # after which a worker without work ends by itself
PATIENCE = 0.25  # seconds between checks whether the work is still needed
LONGEST_TICK = 2 * PATIENCE  # seconds counted between two checks at most; a longer gap is a pause of the job
PRELOADED = ["pyarrow.parquet", __name__]  # where workers are forked
READY = f"{__package__}.preload"  # loads the compiled engine with its machine code

type Show = Callable[[int], None]
"""Called with the number of runs of a shard that have begun."""
type Wanted = Callable[[], bool]
"""Asked now and then whether to go on."""

_one_at_a_time = threading.RLock()
"""Held to start a process or to check how it ended: `multiprocessing` checks all of them each time."""
_start_method: str | None = None
"""How workers are started; decided when the first one is needed."""


class Stopped(Exception):
    """The work is no longer needed."""


class Lost(Exception):
    """A worker has died, or (`silent`) no longer reports."""

    def __init__(self, why: str, silent: bool = False) -> None:
        super().__init__(why)
        self.silent = silent


class Workers:
    """Processes of this machine that simulate shards, each for the calling thread; a context manager.

    Parameters
    ----------
    engine
        Where the function is: ``module:name``.
    run_timeout
        Seconds that one run (or one chunk of runs) may take.
    memory
        Bytes that a worker may take beyond what it has when it is ready.
    size
        Processes at most; each is started when there is work for it.
    """

    def __init__(self, engine: str, run_timeout: float, memory: int, size: int) -> None:
        self._engine, self._timeout, self._memory, self._size = engine, run_timeout, memory, size
        self._free: LifoQueue[Worker | None] = LifoQueue()  # None is room for one
        for _ in range(size):
            self._free.put(None)
        self._stopped = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped = True
        for worker in [self._free.get() for _ in range(self._size)]:
            if worker:
                worker.end()
        self._free.put(None)  # for a thread that still waits, which then sees that it is over

    def room(self) -> int:
        """Shards that may be given at once: one more than there are workers, which begin it while another is stored."""
        return self._size + 1

    def simulated(
        self,
        task: Task,
        show: Show = lambda runs: None,
        known: Sequence[RunResult] = (),
        is_needed: Wanted = lambda: True,
    ) -> tuple[Receipt, bytes]:
        """A shard as `run_shard` gives it.

        Parameters
        ----------
        known
            What became of some of its runs earlier.

        Raises
        ------
        RunFailed
            If no worker can be started, or workers keep dying with no run to blame.
        CeasefireError
            If the runs cannot be stored as they are.
        Stopped
            If it is no longer needed.
        """
        results = {result.replication: result for result in known}
        deaths: Counter[int | None] = Counter()
        worker = self._free.get()
        try:
            while True:
                if self._stopped:
                    raise Stopped
                if worker and worker.has_ended():
                    worker.end()
                    worker = None
                worker = worker or self._hired()
                worker.give(task, results, careful=bool(deaths))
                try:
                    return self._receive(worker, task, results, show, is_needed)
                except Lost as lost:
                    alone, worker = worker.alone, None
                    self._blame(alone, task, lost, results, deaths)
        except BaseException:
            if worker:
                worker.end()
            worker = None
            raise
        finally:
            self._free.put(worker)

    def _hired(self) -> Worker:
        """A new worker that is ready."""
        why = ""
        for _ in range(FAILED_STARTS):
            worker = Worker(self._engine, self._memory)
            try:
                problem = worker.receive(START_SECONDS, lambda: not self._stopped)
            except Lost as lost:
                why = str(lost)
                continue
            if problem:
                worker.end()
                raise RunFailed(f"a worker could not load the simulation: {problem}")
            return worker
        raise RunFailed(f"{FAILED_STARTS} workers in a row could not start: {why}")

    def _receive(
        self, worker: Worker, task: Task, results: dict[int, RunResult], show: Show, is_needed: Wanted
    ) -> tuple[Receipt, bytes]:
        """Follow a worker until it has a shard; results of single runs go into `results`."""
        while True:
            kind, message = worker.receive(self._timeout, lambda: is_needed() and not self._stopped)
            if kind == "on":
                first, count = message
                worker.alone = first if count == 1 else None
                show(first - task.first)
            elif kind == "run":
                results[message.replication] = message
            elif kind == "shard":
                shard: tuple[Receipt, bytes] = message
                return shard
            else:
                raise CeasefireError(f"{task.name}: {message}")

    def _blame(
        self,
        alone: int | None,
        task: Task,
        lost: Lost,
        results: dict[int, RunResult],
        deaths: Counter[int | None],
    ) -> None:
        """Enter a death: against the run that was alone on the worker, or against the shard."""
        deaths[alone] += 1
        if alone is not None and (lost.silent or deaths[alone] >= ATTEMPTS):
            results[alone] = RunResult(alone, None, str(lost), str(lost))
        elif alone is None and deaths[alone] >= LOST_SHARDS:
            raise RunFailed(f"workers keep failing on shard {task.name}, with no run to blame: {lost}")


class Worker:
    """One process and its pipe."""

    def __init__(self, engine: str, memory: int) -> None:
        self.alone: int | None = None  # the run that it is on, if it is on one alone
        self._pipe, child = multiprocessing.Pipe()
        # Never fork this process: it has threads.
        context: Any = multiprocessing.get_context("forkserver" if load_ahead(engine) else "spawn")
        self._process: BaseProcess = context.Process(target=serve, args=(child, engine, memory), daemon=True)
        with _one_at_a_time, interrupts_blocked(), without_script(engine.startswith("experiments.")):
            self._process.start()
        child.close()

    def give(self, task: Task, results: dict[int, RunResult], careful: bool) -> None:
        """Hand over a shard, to be done run by run if `careful`."""
        self.alone = None
        with suppress(OSError):  # the next call of `receive` notices that it has ended
            self._pipe.send((task, careful, tuple(results[number] for number in sorted(results))))

    def receive(self, seconds: float, is_needed: Wanted) -> Any:
        """The next message of the process.

        Raises
        ------
        Lost
            If it dies, or sends nothing for so many seconds; it is then ended. Time in which the job was suspended or
            the machine slept does not count.
        Stopped
            If the work is no longer needed.
        """
        waited, last = 0.0, time.monotonic()
        with suppress(EOFError, OSError):
            while not (ready := wait([self._pipe, self._process.sentinel], PATIENCE)):
                if not is_needed():
                    self.end()
                    raise Stopped
                now = time.monotonic()
                waited, last = waited + min(now - last, LONGEST_TICK), now
                if waited > seconds:
                    self.end()
                    raise Lost(f"no result within {seconds:g} seconds", silent=True)
            if self._pipe in ready:  # what it sent last is read although it may be gone
                return self._pipe.recv()
        raise Lost(self.end(0.2))  # a process that has closed its pipe is about to be gone

    def has_ended(self) -> bool:
        """Whether the process has ended."""
        return bool(wait([self._process.sentinel], 0))

    def end(self, patience: float = 0.0) -> str:
        """End the process, and describe how it ended."""
        with _one_at_a_time:
            self._process.join(patience)
            self._process.kill()
            self._process.join(STOP_SECONDS)
            code = self._process.exitcode
        self._pipe.close()
        if code is not None and code < 0:
            with suppress(ValueError):
                return f"the worker process was ended by {signal.Signals(-code).name}"
        return f"the worker process ended with exit code {code}"


# -- in the process itself ---------------------------------------------------------------------------


def serve(pipe: Connection, engine: str, memory: int) -> None:
    """What a worker process does: simulate shards from the pipe, and report progress, until the pipe closes."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the whole group; the parent decides
    end_with_parent()
    try:
        if engine == ENGINES[DEFAULT_ENGINE]:
            import_module(READY)  # a forked worker has it already
        load_engine(engine)
        limit_memory(memory)
    except BaseException as error:  # noqa: BLE001 - the parent reports any error of the import
        pipe.send(f"{engine}: {error_line(error)}")
        return
    with suppress(EOFError, OSError):  # the parent is gone
        pipe.send(None)
        while pipe.poll(IDLE_SECONDS):
            task, careful, known = pipe.recv()
            pipe.send(_answer(task, careful, known, pipe))


def _answer(task: Task, careful: bool, known: Sequence[RunResult], pipe: Connection) -> tuple[str, Any]:
    """The result of a shard, or the error that prevents it."""
    try:
        return "shard", run_shard(task, careful=careful, known=known, report=pipe.send)
    except CeasefireError as error:
        return "fault", str(error)
    except Exception as error:  # noqa: BLE001 - not a run's fault: the sweep cannot go on
        return "fault", error_line(error)


def end_with_parent() -> None:
    """End this worker when its parent process ends for any reason."""
    parent = multiprocessing.parent_process()
    if parent is None:
        return

    def watch(sentinel: int = parent.sentinel) -> None:
        wait([sentinel])
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()


# -- how they are started ------------------------------------------------------------------------------


def load_ahead(engine: str) -> bool:
    """Begin to load what workers need, in the process that they are forked from, while this one goes on.

    Parameters
    ----------
    engine
        Where the function is: ``module:name``.

    Returns
    -------
    bool
        Whether workers are forked on this system.
    """
    global _start_method
    first = READY if engine == ENGINES[DEFAULT_ENGINE] else "pandas"  # which Arrow loads
    with _one_at_a_time:
        if _start_method is None:
            with _own_path():
                _start_method = start_fork_server([first, *PRELOADED])
    return _start_method == "forkserver"


@contextmanager
def _own_path() -> Iterator[None]:
    """Have a new Python import what this one does: before 3.12.8, the server of workers may load another checkout."""
    ours = {
        "PYTHONPATH": os.pathsep.join(entry or os.curdir for entry in map(str, sys.path)),
        "PYTHONSAFEPATH": "1",
    }
    before = {name: os.environ[name] for name in ours if name in os.environ}
    os.environ.update(ours)
    try:
        yield
    finally:
        for name in ours:
            del os.environ[name]
        os.environ.update(before)


@contextmanager
def without_script(shipped: bool = True) -> Iterator[None]:
    """Keep a worker from running the user's script again, which would start the sweep again in every worker.

    `multiprocessing` has a child import the main module, since what it is sent may be defined there. Nothing that a
    shipped engine needs is.
    """
    if not shipped:
        yield
        return
    with _one_at_a_time:
        script = sys.modules["__main__"]
        sys.modules["__main__"] = ModuleType("__main__")
        try:
            yield
        finally:
            sys.modules["__main__"] = script
