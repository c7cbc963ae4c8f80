"""Share the shards of a small study among all workers.

A shard is normally simulated by one worker, so a what-if with one new case would use one core. Its pieces are joined
before anything is written, and give the bytes of the undivided shard.
"""

from __future__ import annotations

import math
import pickle
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from itertools import chain, islice

from experiments.running.shards import Receipt, Task, missing_runs, run_shard
from experiments.running.workers import Show
from experiments.uncertainty.parameter_sets import range_draw

SMALL_ROUND = 64
"""Most shards of a round that is shared. They are all held in memory."""
SMALLEST_PIECE = 100
"""Fewest runs of a piece, whose set-up costs about as much as 30 compiled runs."""

type Piece = tuple[int, ...]
"""Replications in ascending order."""
type Simulate = Callable[[Task, Show], tuple[Receipt, bytes]]


def with_pieces(tasks: Iterable[Task], workers: int) -> Iterator[Task]:
    """Yield the tasks of a round, and divide those that exceed half of one worker's share of the missing runs."""
    remaining = iter(tasks)
    first = list(islice(remaining, SMALL_ROUND + 1))
    if len(first) > SMALL_ROUND:
        yield from chain(first, remaining)
        return
    missing = [missing_runs(task) for task in first]
    largest = max(1.0, sum(map(len, missing)) / (2 * workers))
    for task, runs in zip(first, missing, strict=True):
        count = min(workers, math.ceil(len(runs) / largest), len(runs) // SMALLEST_PIECE)
        yield replace(task, pieces=_divided(task, runs, count)) if count > 1 else task


def _divided(task: Task, runs: Sequence[int], count: int) -> tuple[Piece, ...]:
    """Divide runs evenly. Those with the same draw of the user's ranges stay together, since each draw is costly."""
    if task.calibrated and (scenario := pickle.loads(task.scenario)).ranged:
        runs = sorted(runs, key=lambda replication: range_draw(replication, scenario.model_version))
    return tuple(
        tuple(sorted(runs[len(runs) * k // count : len(runs) * (k + 1) // count])) for k in range(count)
    )


def simulate_in_pieces(simulate: Simulate, task: Task, show: Show) -> tuple[Receipt, bytes]:
    """Simulate the pieces of a task at the same time, and return the receipt and the bytes of the whole shard."""
    if not task.pieces:
        return simulate(task, show)
    begun = [0] * len(task.pieces)

    def simulate_piece(number: int, piece: Piece) -> tuple[Receipt, bytes]:
        def count(offset: int) -> None:
            begun[number] = bisect_left(piece, task.first + offset)
            show(sum(begun))

        return simulate(replace(task, earlier=(), pieces=(), only=piece), count)

    with ThreadPoolExecutor(len(task.pieces)) as threads:
        done = list(threads.map(simulate_piece, range(len(task.pieces)), task.pieces))
    # Nothing is left to simulate, so this process joins them instead of waiting for a worker.
    whole = replace(task, earlier=(*task.earlier, *(data for _, data in done)))
    return run_shard(whole, known=[run for receipt, _ in done for run in receipt.failed_runs])
