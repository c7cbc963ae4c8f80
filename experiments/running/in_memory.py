"""Run a small design in the threads of this process, without a results folder.

The runs are identical to those of a sweep. However, nothing protects this process from a run that hangs, and nothing
can be resumed. The web app uses this module for a visitor's own settings.
"""

from __future__ import annotations

from collections.abc import Collection, MutableMapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from environment.errors import RunFailed
from experiments.designs.design import Design, Group, Shard
from experiments.designs.study import DEFAULT_SEED
from experiments.engines import DEFAULT_ENGINE, engine_path
from experiments.running.plan import SweepPlan
from experiments.running.shards import read_shard, run_shard
from experiments.running.warmup import warm_at_first_use
from experiments.running.workers import processors

if TYPE_CHECKING:
    import pandas as pd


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
    import pyarrow as pa

    plan, kept = _plan(design), {} if known is None else known

    def simulated(shard: Shard) -> pa.Table:
        name = f"shard {shard.group.recipe.digest} {plan.seed} {shard.first} {shard.count}"
        earlier = kept.get(name)
        receipt, data = run_shard(replace(plan.task(Path(), shard), earlier=(earlier,) if earlier else ()))
        if receipt.failed:
            raise RunFailed(f"{receipt.failed} runs failed. The first: {receipt.failures.splitlines()[0]}")
        if not earlier:
            kept[name] = data
        return read_shard(data, drop_unused=True).replace_schema_metadata(None)

    warm_at_first_use()
    pool = ThreadPoolExecutor(processors(), "shard")  # the compiled engine releases the interpreter's lock
    try:
        tables = [*pool.map(simulated, (shard for shard in design.shards() if shard.group in groups))]
    finally:
        pool.shutdown(cancel_futures=True)
    runs: pd.DataFrame = pa.concat_tables(tables, promote_options="permissive").to_pandas(use_threads=False)
    return runs


def group_records(design: Design) -> list[dict[str, Any]]:
    """Return the scenarios of a design as a folder's provenance lists them."""
    records: list[dict[str, Any]] = _plan(design).identity()["scenarios"]
    return records


def _plan(design: Design) -> SweepPlan:
    seed = DEFAULT_SEED if design.study.seed is None else design.study.seed
    return SweepPlan(design, seed, engine_path(DEFAULT_ENGINE), None)
