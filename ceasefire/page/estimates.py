"""Ask the library for the estimates that ``ceasefire compare`` prints, and put them into the web app's JSON form."""

from __future__ import annotations

import math
from collections.abc import MutableMapping
from typing import Any

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import (
    ATTACKS,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    WAR,
    EstimateTable,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import difference
from analysis.estimation.quantities import COMMITMENTS_KEPT, ONE_YEAR_SURVIVAL
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.sweeps import comparison
from ceasefire.page.request import CeasefireRequest
from environment.frameworks.names import PLAN
from environment.support.formatting import format_points
from experiments.designs.study import DEFAULT_SEED, override
from experiments.running.in_memory import RecentShards
from experiments.settings.scenario import listed_frameworks
from experiments.sweep import COMPARE_RUNS
from experiments.uncertainty.parameter_sets import COLUMN

RUNS = COMPARE_RUNS
"""Runs per arm behind every estimate, as in ``ceasefire compare``."""
SHARDS = RecentShards()
"""The runs of recent questions and plans. All visitors share them, and the server runs their requests one at a time."""
ARMS = {"plan": OWN, "acts": UKRAINE_ALONE, "monitors": MONITORING_ONLY}
"""The arms of the table of estimates, by their keys in the JSON data."""
GAINS = {"added": UKRAINE_ALONE, "gained": MONITORING_ONLY}
"""The baseline of each gain in one-year survival, by its key in the JSON data."""
KINDS = {"small": (1, 2), "strikes": (3,)}
"""Levels of the violations that the web app counts."""

type Known = MutableMapping[str, Any]
"""Finished simulations by name. Functions that receive it reuse its entries and add new ones."""


def compared(
    request: CeasefireRequest,
    runs: int = RUNS,
    known: Known | None = None,
    days: float | None = None,
    seed: int = DEFAULT_SEED,
) -> EstimateTable:
    """Return the estimates of ``ceasefire compare`` for the framework, scenario and settings of a request.

    The table has one design point. Its runs are always calibrated, whatever kind of single run the request describes.
    """
    return results_in_memory(
        override(request.study(), "the web app", runs=runs, seed=seed, days=days), known
    ).table


def framework_estimates(runs: int = RUNS, known: Known | None = None) -> dict[str, dict[str, Any]]:
    """Compare the built-in frameworks at the default settings.

    Returns
    -------
    dict
        By framework: one-year survival (``holds``), the risk of direct war (``war``) and the paired difference in
        survival from the plan (``more``), each as returned by `row_as_json`.
    """
    names = [PLAN, *(name for name in listed_frameworks() if name != PLAN)]
    study = override(comparison(tuple(names), {}), "the web app", runs=runs)
    table = results_in_memory(study, known).table
    return {
        name: {
            **{key: row_as_json(table.row(key, point)) for key in (ONE_YEAR_SURVIVAL, WAR)},
            "more": row_as_json(table.between(ONE_YEAR_SURVIVAL, point, 0)),
        }
        for point, name in enumerate(names)
    }


def row_as_json(row: Estimate) -> list[float | None]:
    """Return an estimate, the ends of its 90% interval, and the ends of its 95% Monte Carlo interval."""
    return as_json(row.value, row.p05, row.p95, row.low, row.high)


def arms_of(table: EstimateTable) -> dict[str, Arm]:
    """Return the runs of a comparison by the keys of `ARMS`."""
    return {name: table.points[0].arms[arm] for name, arm in ARMS.items()}


def arm_estimates(table: EstimateTable, usual: EstimateTable) -> dict[str, dict[str, Any]]:
    """Return the estimates of each arm, with 95% Monte Carlo intervals.

    ``more`` is the paired difference in survival from the same arm of `usual`.
    """
    found, before = {}, arms_of(usual)
    for name, runs in arms_of(table).items():
        holds, attacks, kept = (
            table.row(key, 0, arm=ARMS[name]) for key in (ONE_YEAR_SURVIVAL, ATTACKS, COMMITMENTS_KEPT)
        )
        more = difference(ONE_YEAR_SURVIVAL, runs, before[name])
        endings = np.asarray(runs.runs["ending"])
        found[name] = {
            "holds": as_json(holds.value, holds.low, holds.high),
            "more": as_json(more.value, more.low, more.high),
            "attacks": as_json(attacks.value)[0],
            "kept": as_json(kept.value)[0],
            "endings": {str(ending): int(np.sum(endings == ending)) for ending in np.unique(endings)},
            **yearly_violations(runs),
        }
    return found


def main_estimates(table: EstimateTable, usual: EstimateTable) -> dict[str, Any]:
    """Return `arm_estimates`, and the gains and the risk of direct war with their 90% intervals."""
    own = arms_of(table)["plan"]
    rows = {key: table.row(ONE_YEAR_SURVIVAL, 0, baseline) for key, baseline in GAINS.items()} | {
        WAR: table.row(WAR, 0)
    }
    return {
        "draws": len(np.unique(own.runs[COLUMN])),
        "runs": len(own),
        **arm_estimates(table, usual),
        **{key: as_json(row.value, row.p05, row.p95) for key, row in rows.items()},
    }


def intervals(table: EstimateTable) -> dict[str, str]:
    """Return the 90% intervals of survival in each arm and of the gains, in points; empty where there is none."""

    def text(row: Estimate) -> str:
        return "" if math.isnan(row.p05) else f"{format_points(row.p05)} to {format_points(row.p95)}"

    levels = {name: text(table.row(ONE_YEAR_SURVIVAL, 0, arm=arm)) for name, arm in ARMS.items()}
    return levels | {key: text(table.row(ONE_YEAR_SURVIVAL, 0, baseline)) for key, baseline in GAINS.items()}


def yearly_violations(arm: Arm, suffix: str = "") -> dict[str, float]:
    """Return Russia's violations of each of `KINDS` per year in force; with the suffix ``_ukraine``, Ukraine's."""
    years = float(arm.years.sum())
    return {
        kind: round(sum(float(arm.column(f"violations_{k}{suffix}").sum()) for k in levels) / years, 1)
        for kind, levels in KINDS.items()
    }


def as_json(*numbers: float) -> list[float | None]:
    """Round numbers for JSON, which has null in place of NaN."""
    return [round(float(each), 6) if math.isfinite(each) else None for each in numbers]
