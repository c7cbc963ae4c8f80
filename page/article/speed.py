"""Describe the chart of the partners' speed and reliability, from the committed estimates of the findings."""

from __future__ import annotations

import csv
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from analysis.estimation.reported import Estimate
from analysis.wording import phrases
from environment.parameters import defaults
from environment.support.formatting import format_points, typeset

DELAY, COLLAPSE = "response.preagreed_mean_hours", "endings.collapse_hours"
COLUMNS = {
    "estimate": "partners_contribution",
    "p05": "p05",
    "p95": "p95",
    "low": "monte_carlo_low",
    "high": "monte_carlo_high",
}
"""Names in the chart's data file, by the column of the findings' table."""
WEEK = 168
"""Hours in a week."""

type Contributions = Mapping[tuple[float, float], Mapping[str, float]]
"""The `COLUMNS` of the partners' contribution to one-year survival, by their mean hours to arrive and reliability."""


def contributions(table: Path) -> Contributions:
    """Read the partners' contribution from the findings' table, at the default time until a collapse."""
    usual = defaults()
    with table.open(encoding="utf-8", newline="") as file:
        return {
            (
                float(usual["response.preagreed_minimum_hours"]) + float(row[DELAY]),
                float(row["reliability"]),
            ): {column: float(row[column]) for column in COLUMNS}
            for row in csv.DictReader(file)
            if (row["quantity_key"], row["baseline"], row["minus_point"]) == ("holds", "Ukraine alone", "")
            and float(row[COLLAPSE]) == usual[COLLAPSE]
        }


def speed_chart(estimates: Contributions) -> dict[str, Any]:
    """Return the chart's title, bars and data. The table has no paired differences, so they are bounded."""
    usual = defaults()
    reliability = float(usual["reliability.coalition"])
    (fastest, _), (slowest, most) = min(estimates), max(estimates)
    assumed, slow, reliable = (
        estimates[key] for key in ((fastest, reliability), (slowest, reliability), (slowest, most))
    )
    delayed, compensated = (_estimate(each).minus(_estimate(assumed)) for each in (slow, reliable))
    change = phrases.trend(delayed)
    if delayed.is_substantial:
        before, after = (format_points(each["estimate"], 0) for each in (assumed, slow))
        change += f" from {before} percentage points to {after}"
    left, right = (
        min(0, *(each["p05"] for each in estimates.values())),
        max(each["p95"] for each in estimates.values()),
    )
    groups: dict[str, list[dict[str, Any]]] = {}
    for (hours, chance), each in sorted(estimates.items()):
        groups.setdefault(_duration(hours), []).append(
            {
                "reliability": f"{chance:.0%}",
                "usual": chance == reliability,
                "points": {column: typeset(100 * value, 0) for column, value in each.items()},
                "x": {
                    column: round(100 * (value - left) / (right - left), 2) for column, value in each.items()
                },
            }
        )
    return {
        "title": f"If the partners take {_duration(slowest)} to arrive, their contribution {change}",
        "fastest": _duration(fastest),
        "slowest": _duration(slowest),
        "outweighed": compensated.is_substantial and compensated.value < 0,
        "collapse": f"{usual[COLLAPSE]:g}",
        "wait": f"{float(usual['beliefs.waits_in_war_hours']) / 24:g}",
        "zero": round(-100 * left / (right - left), 2),
        "groups": groups,
        "rows": [
            ["mean_hours_to_arrive", "reliability", *COLUMNS.values()],
            *([*key, *each.values()] for key, each in sorted(estimates.items())),
        ],
    }


def _estimate(row: Mapping[str, float]) -> Estimate:
    return Estimate(row["estimate"], row["low"], row["high"])


def _duration(hours: float) -> str:
    return "a week" if abs(hours - WEEK) < 12 else f"{hours:g} hours"
