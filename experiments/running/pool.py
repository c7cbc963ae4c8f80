"""A process pool that can be started from a notebook, or from a script without a ``__main__`` guard."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from functools import partial
from multiprocessing import get_context
from typing import Any

from environment.support.plain_values import whole_number
from environment.support.platforms import pool_size, processors
from experiments.running.workers import end_with_parent, starting_children

type Map = Callable[[Callable[[Any], Any], Sequence[Any]], Iterable[Any]]
"""Applies a function to tasks and yields the results in order, as the built-in `map` does."""
type Workers = int | Map | None
"""A number of processes (None for one per core), or a map-like callable."""


@contextmanager
def worker_map(workers: Workers, chunksize: int = 1) -> Iterator[Map]:
    """Yield the map function that a `workers` argument stands for.

    An error or Ctrl-C ends the pool's processes at once, and no others.
    """
    if callable(workers):
        yield workers
        return
    size = pool_size(processors() if workers is None else whole_number("workers", workers, least=1))
    if size == 1:
        yield map
        return
    pool = ProcessPoolExecutor(size, mp_context=get_context("spawn"), initializer=end_with_parent)
    try:
        yield partial(_map_on, pool, chunksize)
    except BaseException:
        for process in list(pool._processes.values()):  # `kill_workers` needs Python 3.14
            process.kill()
        pool.shutdown(wait=False, cancel_futures=True)
        raise
    pool.shutdown()


def _map_on(
    pool: ProcessPoolExecutor, chunksize: int, function: Callable[[Any], Any], tasks: Sequence[Any]
) -> Iterator[Any]:
    # Workers start here. They ignore Ctrl-C, which reaches the whole process group, and do not rerun the script.
    with starting_children(needs_script=function.__module__ == "__main__"):
        return pool.map(function, tasks, chunksize=chunksize)
