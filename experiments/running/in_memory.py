"""Run a small design in the threads of this process, without a results folder.

The runs are identical to those of a sweep. However, nothing protects this process from a run that hangs, and nothing
can be resumed. The web app uses this module for a visitor's own settings.
"""

from __future__ import annotations

import io
import math
import threading
import time
from collections import UserDict
from collections.abc import Callable, Collection, Iterable, Mapping, MutableMapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime
from itertools import starmap
from pathlib import Path
from typing import TYPE_CHECKING, Any

from environment.errors import RunFailed
from experiments.designs.design import Design, Group, Shard
from experiments.designs.study import DEFAULT_SEED
from experiments.engines import DEFAULT_ENGINE
from experiments.running.plan import SweepPlan
from experiments.running.shards import read_shard, run_shard
from experiments.running.warmup import warm_at_first_use
from experiments.running.workers import processors
from experiments.versioning.identity import version_provenance
from packaging_support.names import VERSION

if TYPE_CHECKING:
    import pandas as pd
    import pyarrow as pa

    from experiments.settings.scenario import Scenario

PIECE_SECONDS = 0.7
"""The time after which a piece of work starts no further step."""
STEP_RUNS, STEP_RUNS_WITH_RANGES = 250, 100
"""The runs of one year in one step. Each draw of a range takes as long to prepare as dozens of runs."""


class RecentShards(UserDict[str, bytes]):
    """A cache that keeps the most recently used shards, each of about half a megabyte. Threads may share it."""

    def __init__(self, size: int = 400) -> None:
        self.data, self._size, self._lock = {}, size, threading.Lock()

    def get(self, name: str, default: Any = None) -> Any:
        """Return a shard and mark it as used, or return the default."""
        with self._lock:
            if name in self.data:
                self.data[name] = self.data.pop(name)
            return self.data.get(name, default)

    def __setitem__(self, name: str, shard: bytes) -> None:
        with self._lock:
            self.data[name] = shard
            if len(self.data) > self._size:
                del self.data[next(iter(self.data))]


def simulate_groups(
    design: Design, groups: Collection[Group], known: MutableMapping[str, bytes] | None = None
) -> pd.DataFrame:
    """Return the runs of some groups of a design, one row per run, as a results folder would hold them.

    Parameters
    ----------
    known
        Shards that were simulated before, for any design. They are not simulated again, and new ones are added.

    Raises
    ------
    RunFailed
        If a run fails.
    """
    runs: pd.DataFrame = runs_of_groups(design, groups, known).to_pandas(use_threads=False)
    return runs


def runs_of_groups(
    design: Design, groups: Collection[Group], known: MutableMapping[str, bytes] | None = None
) -> pa.Table:
    """Return the runs of `simulate_groups` as an Arrow table."""
    import pyarrow as pa

    plan, kept = _plan(design), {} if known is None else known

    def simulated(shard: Shard) -> pa.Table:
        return read_shard(_remembered(plan, shard, kept), drop_unused=True).replace_schema_metadata(None)

    warm_at_first_use()
    pool = ThreadPoolExecutor(processors() if design.study.declaration.runs_in_threads else 1, "shard")
    try:
        tables = [*pool.map(simulated, (shard for shard in design.shards() if shard.group in groups))]
    finally:
        pool.shutdown(cancel_futures=True)
    return pa.concat_tables(tables, promote_options="permissive")


def simulate_piece(designs: Iterable[Design], known: MutableMapping[str, bytes]) -> tuple[int, int]:
    """Add about a second of the designs' missing runs to `known`, where `simulate_groups` finds them.

    Returns
    -------
    tuple of int
        The number of runs that are done, and the number of all runs.
    """
    shards = {
        _name(plan, shard): (plan, shard) for plan in map(_plan, designs) for shard in plan.design.shards()
    }
    done = {name: _runs_in(known.get(name)) for name in shards}
    warm_at_first_use()
    deadline = time.monotonic() + PIECE_SECONDS
    # One shard after another, because only the set-up of the latest scenario is reused.
    while name := next((name for name, (_, shard) in shards.items() if done[name] < shard.count), ""):
        plan, shard = shards[name]
        step = plan.design.study.declaration.step_runs or _step_runs(shard.group.scenario)
        done[name] = min(shard.count, done[name] + step)
        known[name] = _completed(plan, replace(shard, count=done[name]), known.get(name))
        if time.monotonic() >= deadline:
            break
    return sum(done.values()), sum(shard.count for _, shard in shards.values())


def _step_runs(scenario: Scenario) -> int:
    years = max(1, float(scenario.values["scenario.days"]) / 365)
    return math.ceil((STEP_RUNS_WITH_RANGES if scenario.ranges else STEP_RUNS) / years)


def missing_runs(design: Design, known: Mapping[str, bytes]) -> int:
    """Return the number of a design's runs that `known` lacks."""
    plan = _plan(design)
    counts = {_name(plan, shard): shard.count for shard in design.shards()}  # equal groups share their runs
    return sum(count - _runs_in(known.get(name)) for name, count in counts.items())


def adopt_runs(
    design: Design, group: Group, read: Callable[[], pa.Table], known: MutableMapping[str, bytes]
) -> None:
    """Add the runs of one of a design's groups to `known` if it lacks them. `read` returns their stored table."""
    plan = _plan(design)
    for shard in design.shards():
        if shard.group is group and _runs_in(known.get(_name(plan, shard))) < shard.count:
            known[_name(plan, shard)] = _completed(plan, shard, _as_file(read()))


def copy_runs(
    design: Design, sources: Sequence[Design], source_of_run: Sequence[int], known: MutableMapping[str, bytes]
) -> None:
    """Add a design's runs to `known` by copying them from other designs, which are simulated if necessary.

    Parameters
    ----------
    sources
        Designs with the same groups, seed and number of runs.
    source_of_run
        For each replication, the index of a source in which that run is known to be identical.
    """
    plan, source_plans = _plan(design), [*map(_plan, sources)]

    def selected(source: int, shard: Shard) -> bytes:
        table = read_shard(_remembered(source_plans[source], shard, known))
        is_selected = [source_of_run[number] == source for number in table["replication"].to_pylist()]
        return _as_file(table.filter(is_selected))

    warm_at_first_use()
    for shard, *originals in zip(design.shards(), *(source.shards() for source in sources), strict=True):
        if _runs_in(known.get(_name(plan, shard))) < shard.count:
            known[_name(plan, shard)] = _completed(plan, shard, *starmap(selected, enumerate(originals)))


def _as_file(runs: pa.Table) -> bytes:
    import pyarrow.parquet as pq

    file = io.BytesIO()
    pq.write_table(runs, file, compression="none", use_dictionary=False)
    return file.getvalue()


def _remembered(plan: SweepPlan, shard: Shard, known: MutableMapping[str, bytes]) -> bytes:
    """Return a complete shard, and add it to `known` if any of its runs had to be simulated."""
    earlier = known.get(_name(plan, shard))
    data = _completed(plan, shard, earlier)
    if _runs_in(earlier) < shard.count:
        known[_name(plan, shard)] = data
    return data


def _name(plan: SweepPlan, shard: Shard) -> str:
    return f"shard {shard.group.recipe.digest} {plan.seed} {shard.first} {shard.count}"


def _runs_in(shard: bytes | None) -> int:
    import pyarrow as pa
    import pyarrow.parquet as pq

    return int(pq.read_metadata(pa.BufferReader(shard)).num_rows) if shard else 0


def _completed(plan: SweepPlan, shard: Shard, *earlier: bytes | None) -> bytes:
    """Return a shard, simulating the runs that its earlier versions lack."""
    receipt, data = run_shard(replace(plan.task(Path(), shard), earlier=tuple(filter(None, earlier))))
    if receipt.failed:
        raise RunFailed(f"{receipt.failed} runs failed. The first: {receipt.failures.splitlines()[0]}")
    return data


def provenance_of(design: Design) -> dict[str, Any]:
    """Return the parts of a folder's provenance that answers and memos read."""
    return {
        **version_provenance(design.study.model_version()),
        "created": datetime.now(UTC).isoformat(timespec="seconds"),
        "versions": {"ceasefire": VERSION},
        "first_scenario": design.points[0].scenario.canonical(),
    }


def group_records(design: Design) -> list[dict[str, Any]]:
    """Return the scenarios of a design as a folder's provenance lists them."""
    records: list[dict[str, Any]] = _plan(design).identity()["scenarios"]
    return records


def _plan(design: Design) -> SweepPlan:
    seed = DEFAULT_SEED if design.study.seed is None else design.study.seed
    return SweepPlan(design, seed, design.study.declaration.engines[DEFAULT_ENGINE], None)
