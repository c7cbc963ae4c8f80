"""Who earns the gain: every design point beside the same cease-fires in which Ukraine acts and no partner is bound.

Their runs have a file of their own in a results folder, so that the table of runs keeps its arms. They have the
seed, the replications and the violator of the study; ``points`` lists the design points that a run is paired with.
"""

from __future__ import annotations

import io
import math
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import batched
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.effects.deterrence import arms_by_point, as_improvements, effect_on
from analysis.effects.headline import rows_of_own_violator
from analysis.estimates import NOTHING
from analysis.quantities import (
    HOLDS,
    QUANTITIES,
    Arm,
    complete_in_all,
    estimate,
    estimate_change,
    improvement_sign,
)
from experiments.design import FULL, OBSERVE_ONLY
from experiments.engines import CHUNK_RUNS, custom_parties
from experiments.folder import UKRAINE_ACTS_RUNS
from experiments.many import read_shard
from experiments.progress import if_long
from experiments.scenario import Scenario, is_left_to_ukraine, without_partners
from experiments.sweep import scenario_at
from experiments.workers import processors

if TYPE_CHECKING:
    from analysis.quantities import Runs
    from experiments.study import Study

MOST_POINTS, MOST_RUNS = 400, 20_000
"""Design points of a study that has this comparison at most, and cease-fires that are simulated for it in all."""
ACTS, ADDED = "_ukraine_acts", "_added"
"""End the columns of a measure where Ukraine acts alone, and of what a design point adds to that."""
PAIRS = "runs_ukraine_acts"
"""The column with the number of cease-fires behind these."""
COMPARED = (HOLDS, "attacks")
NOT_OUTCOMES = ("framework", "arm", "point", "baseline", "status")


def has_own_clauses(study: Study, scenarios: Sequence[Scenario]) -> bool:
    """Whether Ukraine acts alone by each framework's clauses; whole frameworks that differ there share the plan's."""
    if study.comparison != OBSERVE_ONLY:
        return True
    laws = [without_partners(each).canonical()["framework"] for each in scenarios if each.framework.tiers]
    return bool(laws) and len(laws) == len(scenarios) and all(law == laws[0] for law in laws)


def runs_without_partners(study: Study, runs: pd.DataFrame) -> pd.DataFrame | None:
    """The runs in which Ukraine acts alone; None for a study that is too large, or has a party in plain Python.

    A design point that is such a scenario, as reliability 0 is, gives its runs. Others are simulated here.
    """
    if study.size() > MOST_POINTS:
        return None
    full = {point: arms[FULL] for point, arms in arms_by_point(runs).items()}
    scenarios = {point: scenario_at(study, point) for point in full}
    own = has_own_clauses(study, [*scenarios.values()])
    served: dict[str, tuple[Scenario, list[int]]] = {}
    for point, scenario in scenarios.items():
        acts = without_partners(scenario, own)
        served.setdefault(acts.digest(), (acts, []))[1].append(point)
    known = {
        without_partners(each).digest(): full[point]
        for point, each in scenarios.items()
        if is_left_to_ukraine(each)
    }
    columns = [name for name in runs.columns if name not in (*NOT_OUTCOMES, *study.varied())]
    parts = []
    for digest, (acts, points) in if_long(served.items(), "simulating without partners", "scenario"):
        wanted = max(int(np.max(full[point]["replication"], initial=-1)) + 1 for point in points)
        made = known.get(digest)
        if made is None or len(made["replication"]) < wanted:
            if custom_parties(acts.values) or not wanted:
                continue
            made = _simulated(acts, study.seed or 0, min(wanted, MOST_RUNS // len(served)))
        part = pd.DataFrame({name: np.asarray(made[name]) for name in columns if name in made})
        parts.append(part.assign(scenario=digest, points=" ".join(map(str, points))))
    return pd.concat(parts, ignore_index=True) if parts else None


def _simulated(scenario: Scenario, seed: int, runs: int) -> dict[str, Any]:
    from experiments.compiled import packed, simulate_many

    packed(scenario)
    with ThreadPoolExecutor(processors()) as crew:
        chunks = (range(each[0], each[-1] + 1) for each in batched(range(runs), CHUNK_RUNS // 5))
        parts = [*crew.map(lambda numbers: simulate_many(scenario, seed, numbers), chunks)]
    return {name: np.concatenate([part[name] for part in parts]) for name in parts[0]} | {
        "replication": np.arange(runs)
    }


def as_parquet(acts: pd.DataFrame) -> bytes:
    """The bytes of their file."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    file = io.BytesIO()
    table = pa.Table.from_pandas(acts, preserve_index=False, nthreads=1).replace_schema_metadata(None)
    pq.write_table(table, file, compression="zstd", write_page_checksum=True)
    return file.getvalue()


def stored_without_partners(folder: Path) -> pd.DataFrame | None:
    """Those of a results folder that was checked; None where it has none."""
    file = folder / UKRAINE_ACTS_RUNS
    return read_shard(file).to_pandas(use_threads=False) if file.is_file() else None


def _paired(runs: pd.DataFrame, acts: pd.DataFrame | None) -> Iterator[tuple[int, list[Runs]]]:
    """Design points with their runs in full, with Ukraine acting alone and with monitors alone."""
    if acts is None:
        return
    arms = arms_by_point(runs)
    for points, rows in acts.groupby("points", sort=False):
        own = {str(name): rows[name].to_numpy() for name in rows}
        for point in map(int, str(points).split()):
            yield point, complete_in_all([arms[point][FULL], own, arms[point][OBSERVE_ONLY]])


def effect_columns(effects: pd.DataFrame, runs: pd.DataFrame, acts: pd.DataFrame | None) -> pd.DataFrame:
    """Further columns for the rows of `analysis.effects.deterrence.estimate_effects`; in each, above 0 is better.

    ``improvement`` is the effect, ``partners`` the effect against Ukraine acting alone, and ``ukraine_acts`` that of
    Ukraine acting alone against monitors alone; each has ``_low`` and ``_high``.
    """
    paired, rows = dict(_paired(runs, acts)), []
    for point, outcome in zip(effects["point"], effects["outcome"], strict=True):
        found = dict.fromkeys(("partners", "ukraine_acts"), NOTHING)
        if point in paired and all(outcome in arm for arm in paired[point]):
            full, own, alone = paired[point]
            found = {
                "partners": effect_on(outcome, full, own),
                "ukraine_acts": effect_on(outcome, own, alone),
            }
        sign = improvement_sign(outcome)
        rows.append(
            {
                column: x
                for name, each in found.items()
                for column, x in each.times(sign).columns(name).items()
            }
        )
    names = {"effect": "improvement", "low": "improvement_low", "high": "improvement_high"}
    better = as_improvements(effects)[[*names]].rename(columns=names)
    return better.join(pd.DataFrame(rows, index=effects.index)) + 0.0  # no negative zero


def headline_columns(
    headline: pd.DataFrame, study: Study, runs: pd.DataFrame, acts: pd.DataFrame | None
) -> pd.DataFrame:
    """Further columns for `analysis.effects.headline.study_headline`: `COMPARED` with `ACTS` and `ADDED`."""
    names = [column for key in COMPARED for end in (ACTS, ADDED) for column in NOTHING.columns(key + end)]
    names.append(PAIRS)
    paired, rows = dict(_paired(runs, acts)), {}
    own = headline if headline.empty else rows_of_own_violator(headline, study)
    for place, row in own.to_dict("index").items():
        if row["arm"] == FULL and row["point"] in paired:
            full, before = (Arm(each, row["days"]) for each in paired[row["point"]][:2])
            rows[place] = {
                column: value
                for key in COMPARED
                for column, value in (
                    estimate(QUANTITIES[key], before).columns(key + ACTS)
                    | estimate_change(QUANTITIES[key], full, before).columns(key + ADDED)
                ).items()
            } | {PAIRS: len(full)}
    empty = dict.fromkeys(names, math.nan)
    return pd.DataFrame([rows.get(place, empty) for place in headline.index], headline.index, names)


def beside(table: pd.DataFrame, more: pd.DataFrame) -> pd.DataFrame:
    """A table with further columns after all of its own; a parameter of the same name keeps its column."""
    return pd.concat(
        [table, more[more.columns.difference(table.columns, sort=False)].set_axis(table.index)], axis=1
    )
