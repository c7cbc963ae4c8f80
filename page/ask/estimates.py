"""Precompute the estimates of the screen *Ask*, for every combination of its controls and for its presets.

They are those of ``ceasefire compare`` with its default runs and seed. ``python -m page.ask.estimates`` regenerates
them, as does ``ceasefire findings --all``.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from analysis.estimation.estimate_table import UKRAINE_ALONE, WAR, EstimateTable
from analysis.estimation.estimators import difference
from analysis.estimation.quantities import HOLDS
from experiments.running.in_memory import RecentShards
from experiments.storage.journal import journal, write_whole
from experiments.versioning.outdated import Key, current_key, describe
from page.article.answers import questions
from page.ask.controls import CONTROLS, asked_by, combinations
from page.ask.screen import ESTIMATES
from page.estimates import ARMS, RUNS, Known, arms_of, as_json, compared
from page.request import CeasefireRequest


def estimates_of(table: EstimateTable, default: EstimateTable) -> dict[str, list[float | None]]:
    """Return the numbers that *Ask* shows for one comparison, each followed by the ends of its interval.

    The paired changes from the `default` comparison have 95% Monte Carlo intervals, and the others have 90% intervals.
    """
    levels = {name: table.row(HOLDS, 0, arm=arm) for name, arm in ARMS.items()}
    levels |= {"added": table.row(HOLDS, 0, UKRAINE_ALONE), "war": table.row(WAR, 0)}
    arms = arms_of(table)["plan"], arms_of(default)["plan"]
    changes = {"survival_change": difference(HOLDS, *arms), "war_change": difference(WAR, *arms)}
    return {
        **{name: as_json(row.value, row.p05, row.p95) for name, row in levels.items()},
        **{name: as_json(row.value, row.low, row.high) for name, row in changes.items()},
    }


def all_questions() -> dict[str, Mapping[str, Any]]:
    """Return the request of every preset and every combination of the controls, by key."""
    return {**questions(), **combinations()}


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
    return current_key([all_questions(), scenarios], runs)


def why_outdated(path: Path = ESTIMATES) -> str:
    """Return why the precomputed estimates are outdated; an empty string if they are current."""
    stored = json.loads(path.read_text("utf-8")) if path.is_file() else {}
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
                finished[key] = estimates_of(compared(CeasefireRequest.parse(question), runs, known), default)
        content = {"key": _key(runs)._asdict(), "estimates": {key: finished[key] for key in asked}}
        write_whole(path, json.dumps(content, separators=(",", ":")) + "\n")


if __name__ == "__main__":
    renew()
