"""Save the results of a command's tasks, so that the same command resumes after an interruption."""

from __future__ import annotations

import hashlib
import pickle
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

from ceasefire.commands.stopping import stoppable
from experiments.running.pool import Map, worker_map
from experiments.storage.journal import Journal, journal


@contextmanager
def resumable_map(command: str, workers: int | None, chunksize: int = 1) -> Iterator[Map]:
    """Yield a parallel map that skips tasks which the command has finished before. Success deletes their results."""
    with (
        journal(command) as kept,
        stoppable(partial(_describe, kept)),
        worker_map(workers, chunksize) as parallel_map,
    ):
        yield partial(_map_missing, parallel_map, kept)


def _map_missing(
    parallel_map: Map, kept: Journal, function: Callable[[Any], Any], tasks: Sequence[Any]
) -> Iterator[Any]:
    calls = (pickle.dumps((function.__module__, function.__qualname__, task)) for task in tasks)
    keys = [hashlib.sha256(call).hexdigest() for call in calls]
    missing = {key: task for key, task in zip(keys, tasks, strict=True) if key not in kept}
    results = iter(parallel_map(function, list(missing.values())))
    for key in keys:
        if key not in kept:
            kept[key] = next(results)
        yield kept[key]


def _describe(kept: Journal) -> str:
    if not kept:
        return "Nothing was finished yet; the same command starts again"
    return f"{len(kept)} results are kept; the same command resumes"
