"""Runs the shards of a sweep, round by round, and stores each; a run that fails is a row, not an end.

Who simulates them is a `Crew`: processes of this machine (`experiments.running.workers`) or the workers of a cluster
(`experiments.running.cluster`). For each shard that is being done a thread here waits, stores it and has it delivered.
"""

from __future__ import annotations

import threading
import time
from collections import Counter
from collections.abc import Callable, Collection, Iterable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Any, Protocol

from tqdm import tqdm

from experiments.engines import load_engine
from experiments.running.progress import Forecast, bar
from experiments.running.shards import RUN_MEMORY, Receipt, Task
from experiments.running.workers import Show, Stopped, Workers
from experiments.storage.folder import run_file, write_atomically

RUN_TIMEOUT = 300.0  # seconds for one run, the compilation before the first one included
MOST_SHARDS = 4096  # that are being done at once
PATIENCE = 0.5  # seconds between two looks at how much room there is
GLANCE = 0.02  # seconds between two looks at whether the awaited shards are stored

type Deliver = Callable[[Receipt], None]
type Simulated = Callable[[], tuple[Receipt, bytes]]


class Crew(Protocol):
    """Whoever simulates shards; stops when it is left as a context."""

    def room(self) -> int:
        """Number of shards that may be given at once."""

    def simulated(self, task: Task, show: Show) -> tuple[Receipt, bytes]:
        """A shard as `experiments.running.shards.run_shard` gives it; raises `Later` for one that has to wait."""


type Hire = Callable[[str, float, int], AbstractContextManager[Crew]]
"""Gives a crew for an engine, the seconds that a run may take, and the bytes."""


class Later(Exception):
    """A shard has to be done by itself after all others, by the function that is given."""

    def __init__(self, simulated: Simulated) -> None:
        super().__init__(simulated)
        self.simulated = simulated


def bar_of(total: int | None, done: int, progress: bool) -> Any:
    """The progress of a sweep, on standard error."""
    return bar(total, initial=done) if progress else tqdm(disable=True)


def run_rounds(
    engine: str,
    rounds: Iterable[Iterable[Task]],
    deliver: Deliver,
    *,
    workers: int = 1,
    total: int | None = None,
    done: int = 0,
    progress: bool = True,
    run_timeout: float = RUN_TIMEOUT,
    memory: int = RUN_MEMORY,
    reached: Callable[[], str] = str,
    hire: Hire | None = None,
    awaited: Collection[str] = (),
    meanwhile: Callable[[], None] | None = None,
) -> int:
    """Run every task of a round, then ask for the next round.

    Parameters
    ----------
    engine
        Where the simulation is: ``module:function``.
    deliver
        Called with the receipt of each shard that is stored, one at a time.
    workers
        Number of processes.
    total, done
        Number of runs in all (None where it is not known), and of those that were there before, for
        the progress bar on standard error.
    run_timeout
        Seconds that one run, or one chunk of runs, may take.
    memory
        Bytes that a worker may take beyond what it has when it is ready.
    reached
        Asked before every round what the progress bar shows beside the runs.
    hire
        Who simulates; by default processes of this machine.
    awaited, meanwhile
        Names of shards, and what the calling thread does once they are stored, while the others are simulated.

    Returns
    -------
    int
        Number of failed runs.

    Raises
    ------
    RunFailed
        If no worker can be started, or workers keep dying with no run to blame.
    OSError
        If a shard cannot be stored. KeyboardInterrupt passes once the workers have stopped.
    """
    load_engine(engine)
    hire = hire or partial(Workers, size=workers)
    with (
        bar_of(total, done, progress) as bar,
        ThreadPoolExecutor(MOST_SHARDS) as threads,
        hire(engine, run_timeout, memory) as crew,
    ):
        state = Progress(
            bar, deliver, awaited=set(awaited), forecast=Forecast(total - done if progress and total else 0)
        )

        def complete_all() -> None:
            for tasks in rounds:
                bar.set_postfix_str(reached())
                state.complete(tasks, crew, threads)

        state.beside(threads, complete_all, meanwhile)
    return state.failed


@dataclass
class Progress:
    """How far a sweep is: the bar, and the runs that have failed."""

    bar: Any
    deliver: Deliver
    failed: int = 0
    awaited: set[str] = field(default_factory=set)
    forecast: Forecast = field(default_factory=lambda: Forecast(0))
    _stopped: bool = False
    _begun: Counter[str] = field(default_factory=Counter)  # runs of a shard, on the bar
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def beside(
        self, threads: ThreadPoolExecutor, work: Callable[[], None], meanwhile: Callable[[], None] | None
    ) -> None:
        """Have a thread do the work, call `meanwhile` once the awaited shards are stored, and wait; Ctrl-C ends both.

        Ctrl-C strikes this thread between any two instructions, also while a future or a pool has it hold one of
        their locks, for which the other threads would then wait for ever. So it waits by a queue that has none.
        """
        ended = SimpleQueue[BaseException | None]()

        def do() -> None:
            try:
                work()
            except BaseException as error:  # noqa: BLE001 - raised by the thread that waits
                ended.put(error)
            else:
                ended.put(None)

        try:
            threads.submit(do)
            while meanwhile and self.awaited and ended.empty():
                time.sleep(GLANCE)
            if meanwhile and not self.awaited:
                meanwhile()
            while True:
                with suppress(Empty):  # on Windows, Ctrl-C cannot end a wait without a limit
                    error = ended.get(timeout=PATIENCE)
                    break
            if error:
                raise error
        finally:
            self._stopped = True

    def complete(self, tasks: Iterable[Task], crew: Crew, threads: ThreadPoolExecutor) -> None:
        """Do some tasks to their end; errors as for `run_rounds`."""
        todo = iter(tasks)
        left, doing, later = next(todo, None), dict[Future[None], Task](), list[tuple[Task, Later]]()
        while left or doing:
            if self._stopped:
                raise Stopped
            while left and len(doing) < crew.room():
                simulated = partial(crew.simulated, left, partial(self._show, left.name))
                doing[threads.submit(self._finish, left, simulated)] = left
                left = next(todo, None)
            for each in wait(doing, PATIENCE, FIRST_COMPLETED).done:
                task = doing.pop(each)
                try:
                    each.result()
                except Later as asked:
                    later.append((task, asked))
        for task, alone in later:
            if self._stopped:
                raise Stopped
            self._finish(task, alone.simulated)

    def _finish(self, task: Task, simulated: Simulated) -> None:
        """Have a shard simulated, store it and deliver it."""
        receipt, data = simulated()
        write_atomically(Path(task.folder), run_file(task.name), data)
        self._show(task.name, task.count)
        with self._lock:
            del self._begun[task.name]
            self.failed += receipt.failed
            self.deliver(receipt)
            self.awaited.discard(task.name)

    def _show(self, name: str, runs: int) -> None:
        """Move the bar to that many runs of a shard; back, where it is done again."""
        with self._lock:
            self.bar.update(runs - self._begun[name])
            self.forecast.count(runs - self._begun[name])
            self._begun[name] = runs
