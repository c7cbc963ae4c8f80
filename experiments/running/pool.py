"""A process pool that can be started from a notebook, or from a script without a ``__main__`` guard."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from functools import partial
from multiprocessing import get_context
from typing import Any

from environment.support.plain_values import whole_number
from environment.support.platforms import interrupts_blocked, pool_size, processors
from experiments.running.workers import end_with_parent, without_script

type Map = Callable[[Callable[[Any], Any], Sequence[Any]], Iterable[Any]]
"""Applies a function to tasks and yields the results in order, as the built-in `map` does."""
type Workers = int | Map | None
"""A number of processes (None for one per core), or a map-like callable."""


@contextmanager
def process_pool(workers: int | None) -> Iterator[ProcessPoolExecutor | None]:
    """Yield a pool of `workers` processes, or None if one process is enough.

    An error or Ctrl-C ends the pool's processes at once, and no others.
    """
    size = pool_size(processors() if workers is None else whole_number("workers", workers, least=1))
    if size == 1:
        yield None
        return
    pool = ProcessPoolExecutor(size, mp_context=get_context("spawn"), initializer=end_with_parent)
    try:
        yield pool
    except BaseException:
        for process in list(pool._processes.values()):  # `kill_workers` needs Python 3.14
            process.kill()
        pool.shutdown(wait=False, cancel_futures=True)
        raise
    pool.shutdown()


def map_on(
    pool: ProcessPoolExecutor | None, function: Callable[[Any], Any], tasks: Sequence[Any], chunksize: int = 1
) -> Iterator[Any]:
    """Apply a function to tasks on a pool, or in this process, and return the results in order."""
    if pool is None or not tasks:
        return map(function, tasks)
    # Workers start here. They ignore Ctrl-C, which reaches the whole process group, and do not rerun the script.
    with interrupts_blocked(), without_script(function.__module__ != "__main__"):
        return pool.map(function, tasks, chunksize=chunksize)


@contextmanager
def worker_map(workers: Workers, chunksize: int = 1) -> Iterator[Map]:
    """Yield the map function that a `workers` argument stands for."""
    if callable(workers):
        yield workers
        return
    with process_pool(workers) as pool:
        yield partial(map_on, pool, chunksize=chunksize)
