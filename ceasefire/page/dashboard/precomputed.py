"""Precompute the Mesa dashboard's curves, and choose its opening run.

Each point has the estimates of ``ceasefire compare`` with its default runs and seed.
``python -m ceasefire.page.dashboard.precomputed`` regenerates them, as does ``ceasefire findings --all``.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable, Mapping
from itertools import product
from pathlib import Path
from typing import Any

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import OWN, UKRAINE_ALONE, EstimateTable
from analysis.estimation.estimates import share_estimate
from analysis.estimation.quantities import ATTACKS, ONE_YEAR_SURVIVAL, WAR
from ceasefire.page.dashboard.curves import ASSUMED_RELIABILITY, ASSUMED_STANCE, FILE, stance_settings
from ceasefire.page.estimates import RUNS, arms_of, as_json, compared
from ceasefire.page.replay.opening import opening_replication
from ceasefire.page.request import CeasefireRequest
from environment.log import STANCES
from environment.support.user_files import write_file
from experiments.designs.kinds import CEASEFIRES
from experiments.running.in_memory import RecentShards
from experiments.storage.journal import journal
from experiments.versioning.outdated import Key, current_key, describe, read_precomputed

RELIABILITIES = (0.0, 0.1, 0.2, 0.3, ASSUMED_RELIABILITY, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99, 1.0)
"""The simulated points. They are closer near 100%, where the curve for a disengaged United States is steep."""
QUANTITIES = {"survival": ONE_YEAR_SURVIVAL, "attacks": ATTACKS, "war_risk": WAR}
CANDIDATES = 1000
"""The replications from which the opening run is picked."""


def request_of(stance: str, reliability: float) -> CeasefireRequest:
    """Return the plan at one point of a curve."""
    return CeasefireRequest.parse({"settings": {"reliability": reliability, **stance_settings(stance)}})


def point_of(table: EstimateTable, assumed: Arm) -> dict[str, list[float | None]]:
    """Return the `QUANTITIES` with their 90% intervals, and the share of endings unlike those of the assumed case.

    That share has a 95% Monte Carlo interval. Two endings differ if only one of the cease-fires lasts a year.
    """
    differing = share_estimate(arms_of(table)["plan"].lasted_a_year != assumed.lasted_a_year, assumed.blocks)
    return _levels(table, OWN) | {"differing": as_json(differing.value, differing.low, differing.high)}


def _levels(table: EstimateTable, arm: str) -> dict[str, list[float | None]]:
    rows = {name: table.row(key, 0, arm=arm) for name, key in QUANTITIES.items()}
    return {name: as_json(row.value, row.p05, row.p95) for name, row in rows.items()}


def _key(runs: int, points: Mapping[str, Iterable[Any]] | None = None) -> Key:
    """Return the current key of the curves, or of other `points`, which are reliabilities by stance."""
    points = points or dict.fromkeys(STANCES, RELIABILITIES)
    scenarios = [
        describe(request_of(stance, float(reliability)).undrawn)
        for stance, reliabilities in points.items()
        for reliability in reliabilities
    ]
    return current_key(CEASEFIRES, [scenarios, QUANTITIES, CANDIDATES], runs)


def why_outdated(path: Path = FILE) -> str:
    """Return why the precomputed curves are outdated; an empty string if they are current."""
    return _key(RUNS).why_outdated(read_precomputed(path).get("key"))


def _name(stance: str, reliability: float) -> str:
    return f"US {stance}, reliability {reliability}"


def _current_points(path: Path, runs: int) -> dict[str, Any]:
    """Return a file's points by `_name`, unless simulating them again would give other numbers."""
    stored = read_precomputed(path)
    if _key(runs, stored.get("curves")).why_outdated(stored.get("key")):
        return {}
    return {
        _name(stance, float(reliability)): point
        for stance, points in stored["curves"].items()
        for reliability, point in points.items()
    }


def renew(path: Path = FILE, runs: int = RUNS) -> None:
    """Simulate the outdated points, choose the opening run, and replace their file. An interrupted call resumes."""
    known = RecentShards()
    tables = {stance: compared(request_of(stance, ASSUMED_RELIABILITY), runs, known) for stance in STANCES}
    assumed = arms_of(tables[ASSUMED_STANCE])["plan"]
    content: dict[str, Any] = {
        "key": _key(runs)._asdict(),
        "replication": opening_replication(min(runs, CANDIDATES)),
        "ukraine_alone": {stance: _levels(table, UKRAINE_ALONE) for stance, table in tables.items()},
        "curves": {stance: {} for stance in STANCES},
    }
    with journal(f"dashboard-{runs}") as finished:
        finished.update(_current_points(path, runs))
        for stance, reliability in product(STANCES, RELIABILITIES):
            name = _name(stance, reliability)
            if name not in finished:
                print(f"ceasefire: curves of the dashboard: {name}", file=sys.stderr, flush=True)
                table = compared(request_of(stance, reliability), runs, known)
                finished[name] = point_of(table, assumed)
            content["curves"][stance][reliability] = finished[name]
        write_file(path, json.dumps(content, separators=(",", ":")) + "\n")


if __name__ == "__main__":
    renew()
