"""Run a command's tasks on a process pool, save their results for resuming, and forecast the duration."""

from __future__ import annotations

import hashlib
import pickle
import sys
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from ceasefire.api.timing import expected_seconds
from ceasefire.api.timing import slowness as slowness
from ceasefire.commands.stopping import stoppable
from environment.support.formatting import counted
from environment.support.formatting import format_duration as format_duration
from environment.support.platforms import processors
from experiments.designs.design import Design
from experiments.running.pool import map_on, process_pool
from experiments.storage.journal import append_entry, file_name, read_entries, unfinished
from experiments.storage.layout import run_file


class ResumableWorkers:
    """A parallel map that saves each result, so that finished tasks are skipped after an interruption.

    Parameters
    ----------
    file
        Where results are kept until the command has ended.
    pool
        The process pool; None to work in this process.
    """

    def __init__(self, file: Path, pool: ProcessPoolExecutor | None) -> None:
        self._file, self._pool = file, pool
        self._known = read_entries(file)
        self.done = 0

    def map(self, function: Callable[[Any], Any], tasks: Sequence[Any], chunksize: int = 1) -> Iterator[Any]:
        """Yield the function's result for each task in order, reusing saved results."""
        keys = [_key(function, task) for task in tasks]
        left = [task for key, task in zip(keys, tasks, strict=True) if key not in self._known]
        results = self._started(function, left, chunksize)
        for key in keys:
            if key not in self._known:
                result = next(results)
                append_entry(self._file, key, result)
            else:
                result = self._known[key]
            self.done += 1
            yield result

    def describe_kept(self) -> str:
        """Return a message on how many results are saved and how to resume."""
        if not self.done:
            return "Nothing was finished yet; the same command starts again"
        return f"{self.done} results are kept; the same command resumes"

    def _started(self, function: Callable[[Any], Any], tasks: list[Any], chunksize: int) -> Iterator[Any]:
        return map_on(self._pool, function, tasks, chunksize)


@contextmanager
def shared(command: str, workers: int | None) -> Iterator[ResumableWorkers]:
    """Yield the `ResumableWorkers` of a command. Ctrl-C stops them, and success deletes their saved results.

    Parameters
    ----------
    command
        The command's name, which identifies the file of saved results.
    workers
        The number of processes. With 1, tasks run in this process.
    """
    file = unfinished() / file_name(command)
    with ExitStack() as processes:
        resumable = ResumableWorkers(file, processes.enter_context(process_pool(workers)))
        with stoppable(resumable.describe_kept), processes.pop_all():  # Ctrl-C also ends the pool's shutdown
            yield resumable
    file.unlink(missing_ok=True)


def _key(function: Callable[[Any], Any], task: Any) -> bytes:
    return hashlib.sha256(pickle.dumps((function.__module__, function.__qualname__, task))).digest()


def announce(todo: Sequence[tuple[Design, Path]], seed: int, workers: int | None) -> None:
    """Print how many cease-fires are to be simulated, and how long that takes."""
    left = [
        shard
        for design, folder in todo
        for shard in design.shards()
        if not (folder / run_file(shard.name)).is_file()
    ]
    size, workers = sum(shard.count for shard in left), workers or processors()
    if size:
        words = format_duration(expected_seconds(left, size, seed) / workers)
        print(f"Simulating {size:,} cease-fires on {format_cores(workers)}: about {words}.", file=sys.stderr)


def format_cores(workers: int) -> str:
    """Format a number of processor cores: ``1 core`` or ``2 cores``."""
    return counted(workers, "core", spec="d")
