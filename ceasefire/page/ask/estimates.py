"""Precompute the estimates of the screen *Ask*, for every combination of its controls and for its presets.

They are those of ``ceasefire compare`` with its default runs and seed. ``python -m ceasefire.page.ask.estimates``
regenerates them, as does ``ceasefire findings --all``.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from analysis.estimation.estimate_table import UKRAINE_ALONE, WAR, EstimateTable
from analysis.estimation.estimators import difference
from analysis.estimation.quantities import ATTACKS, ONE_YEAR_SURVIVAL
from analysis.estimation.vocabulary import Selection
from ceasefire.page.article.answers import questions
from ceasefire.page.ask.bad_faith import derive_runs
from ceasefire.page.ask.controls import CONTROLS, FURTHER_QUESTIONS, asked_by, combinations
from ceasefire.page.ask.screen import ESTIMATES
from ceasefire.page.estimates import ARMS, RUNS, Known, arms_of, as_json, compared
from ceasefire.page.request import CeasefireRequest
from environment.support.user_files import write_file
from experiments.designs.kinds import CEASEFIRES
from experiments.running.in_memory import RecentShards
from experiments.storage.journal import journal
from experiments.versioning.outdated import Key, current_key, describe, read_precomputed

RATES = {"attacks": ATTACKS, "lesser": "lesser"}
OVER_SETS = {
    **{case: Selection(ONE_YEAR_SURVIVAL, arm=arm) for case, arm in ARMS.items()},
    "added": Selection(ONE_YEAR_SURVIVAL, UKRAINE_ALONE),
    "war": Selection(WAR),
    **{
        f"{name}_{case}": Selection(key, arm=arm) for name, key in RATES.items() for case, arm in ARMS.items()
    },
}
"""The columns that are shown with their 90% intervals over the parameter sets."""
EFFECTS = {f"{name}_effect": key for name, key in {"survival": ONE_YEAR_SURVIVAL, **RATES}.items()}
"""The paired differences from Ukraine alone. Their 95% Monte Carlo intervals decide their verdicts."""
CHANGES = {
    f"{name}_change": key for name, key in {"survival": ONE_YEAR_SURVIVAL, "war": WAR, **RATES}.items()
}
"""The paired differences from the defaults, with the same intervals as `EFFECTS`."""


def estimates_of(table: EstimateTable, default: EstimateTable) -> dict[str, list[float | None]]:
    """Return the columns of one comparison. Each holds an estimate and the ends of its interval."""
    columns = {}
    for name, (key, baseline, arm) in OVER_SETS.items():
        row = table.row(key, 0, baseline, arm)
        columns[name] = as_json(row.value, row.p05, row.p95)
    arms = arms_of(table)["plan"], arms_of(default)["plan"]
    paired = {name: table.row(key, 0, UKRAINE_ALONE) for name, key in EFFECTS.items()}
    paired |= {name: difference(key, *arms) for name, key in CHANGES.items()}
    return columns | {name: as_json(row.value, row.low, row.high) for name, row in paired.items()}


def all_questions() -> dict[str, Mapping[str, Any]]:
    """Return the request of every preset and every combination of the controls, by key."""
    return {**questions(), **FURTHER_QUESTIONS, **combinations()}


def _key(runs: int) -> Key:
    """Return the current key. It resolves each option under each framework, since all combinations would take long."""
    first = {name: control.options[0] for name, control in CONTROLS.items()}
    singles = [
        asked_by(first | {name: option, "response": framework})
        for framework in CONTROLS["response"].options
        for name, control in CONTROLS.items()
        for option in control.options
    ]
    scenarios = [describe(CeasefireRequest.parse(each).undrawn) for each in (*questions().values(), *singles)]
    return current_key(CEASEFIRES, [all_questions(), scenarios, OVER_SETS, EFFECTS, CHANGES], runs)


def why_outdated(path: Path = ESTIMATES) -> str:
    """Return why the precomputed estimates are outdated; an empty string if they are current."""
    stored = read_precomputed(path)
    return _key(RUNS).why_outdated(stored.get("key"))


def renew(path: Path = ESTIMATES, runs: int = RUNS, known: Known | None = None) -> None:
    """Regenerate the estimates and replace their file. An interrupted call resumes.

    Parameters
    ----------
    known
        Runs that were simulated before. By default only the recent ones are kept, which include the shared baselines.
    """
    known = RecentShards() if known is None else known
    default, asked = compared(CeasefireRequest.parse({}), runs, known), all_questions()
    with journal(f"ask-{runs}") as finished:
        for number, (key, question) in enumerate(asked.items(), 1):
            if key not in finished:
                print(f"ceasefire: estimates of Ask: {number} of {len(asked)}", file=sys.stderr, flush=True)
                derive_runs(question, runs, known)
                table = compared(CeasefireRequest.parse(question), runs, known)
                finished[key] = estimates_of(table, default)
        content = {"key": _key(runs)._asdict(), "estimates": {key: finished[key] for key in asked}}
        write_file(path, json.dumps(content, separators=(",", ":")) + "\n")


if __name__ == "__main__":
    renew()
