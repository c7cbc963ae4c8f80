"""Time a few runs, to forecast how long a simulation will take on this machine."""

from __future__ import annotations

import pickle
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from environment.frameworks.names import PLAN
from environment.support.formatting import counted, format_duration
from environment.support.platforms import processors
from experiments.designs.design import Design, Shard
from experiments.storage.layout import run_file

PROBED, PROBE_RUNS = 6, 20
"""Number of scenarios, and of runs per scenario, that are timed to forecast a sweep's duration."""
USUAL_RUNS = 100
"""Number of runs under the plan that are timed to measure this machine's speed."""


def expected_seconds(shards: list[Shard], size: int, seed: int) -> float:
    """Return the seconds that shards with `size` runs in total take on one core, estimated from a few runs."""
    from experiments.compiled import simulate_many

    probed = [shard.group.scenario for shard in shards[:: max(1, len(shards) // PROBED)]]
    simulate_many(probed[0], seed, range(1))  # loads the compiled code
    first, later = 0.0, 0.0
    for scenario in probed:
        own = pickle.loads(pickle.dumps(scenario))  # a fresh copy, which a worker would have to set up
        begun = time.perf_counter()
        simulate_many(own, seed, range(1))
        between = time.perf_counter()
        simulate_many(own, seed, range(PROBE_RUNS))
        first, later = first + between - begun, later + time.perf_counter() - between
    each = later / PROBE_RUNS / len(probed)
    return max(0.0, first / len(probed) - each) * len(shards) + each * size


def slowness(usual: float) -> float:
    """Return the time of one run on this machine, relative to the `usual` milliseconds on the reference machine."""
    from experiments.compiled import simulate_many
    from experiments.settings.scenario import resolve

    scenario = resolve(PLAN)
    simulate_many(scenario, 1, range(USUAL_RUNS))  # loads the compiled code
    begun = time.perf_counter()
    simulate_many(scenario, 1, range(USUAL_RUNS))
    return 1000 * (time.perf_counter() - begun) / USUAL_RUNS / usual


def announce_duration(todo: Sequence[tuple[Design, Path]], seed: int, workers: int | None) -> None:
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
