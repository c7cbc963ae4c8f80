"""Describe the curves of the studies ``reliability`` and ``deterrence``, from the findings' committed estimates."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

from analysis.estimation.reported import Estimate
from ceasefire.page.article.findings import ALONE, SURVIVAL, CommittedTable
from environment.parameters import defaults

LATE_HOURS = 72
"""The slower arrival that the article quotes beside the assumed one."""
INTERVAL_COLUMNS = ("p05", "p95", "monte_carlo_low", "monte_carlo_high")


def assumptions() -> dict[str, float]:
    """Return the default values on which the curves and the headline rest."""
    usual = defaults()
    return {
        "reliability": float(usual["reliability.coalition"]),
        "hours": float(usual["response.preagreed_minimum_hours"])
        + float(usual["response.preagreed_mean_hours"]),
        "wait": float(usual["beliefs.waits_hours"]),
    }


def reliability_curve(folder: Path) -> dict[str, Any]:
    """Return survival and the risk of direct war by the partners' reliability, and the rows of their download."""
    table = CommittedTable(folder / "reliability.csv")
    levels = table.levels("reliability")
    survival, war = (
        {float(level): table.estimate(key, reliability=level) for level in levels}
        for key in (SURVIVAL, "war")
    )
    columns = [*INTERVAL_COLUMNS, "direct_war", *(f"direct_war_{name}" for name in INTERVAL_COLUMNS)]
    return {
        "survival": survival,
        "war": war,
        "alone": table.estimate(SURVIVAL, reliability=levels[0], under=ALONE),
        "ticks": range(10 * math.floor(10 * min(each.low for each in survival.values())), 101, 10),
        "rows": [
            ["reliability", "survival", *columns],
            *([level, *_cells(survival[level]), *_cells(war[level])] for level in survival),
        ],
    }


def deterrence_curves(folder: Path) -> dict[str, Any]:
    """Return the fall in major attacks against Ukraine alone, by reliability and arrival time, with its download."""
    table = CommittedTable(folder / "deterrence.csv")
    falls: dict[float, dict[float, Estimate]] = {}
    columns = ["fall_in_major_attacks", "fall_monte_carlo_low", "fall_monte_carlo_high"]
    rows: list[list[Any]] = [
        ["mean_hours_to_arrive", "reliability", "partners_contribution", *INTERVAL_COLUMNS, *columns]
    ]
    for hours in table.levels("arrival_hours"):
        for level in table.levels("reliability"):
            change, contribution = (
                table.estimate(key, baseline=ALONE, arrival_hours=hours, reliability=level)
                for key in ("attacks-change", SURVIVAL)
            )
            fall = Estimate(-change.value, -change.high, -change.low)
            falls.setdefault(float(level), {})[float(hours)] = fall
            rows.append([float(hours), float(level), *_cells(contribution), fall.value, fall.low, fall.high])
    highest = max(each.high for curve in falls.values() for each in curve.values())
    return {
        "falls": falls,
        "late": LATE_HOURS,
        "ticks": range(0, math.ceil(100 * highest) + 10, 10),
        "rows": rows,
    }


def _cells(estimate: Estimate) -> list[float | None]:
    """Return an estimate's value and its `INTERVAL_COLUMNS`. A withheld interval is left empty."""
    cells = estimate.value, estimate.p05, estimate.p95, estimate.low, estimate.high
    return [None if math.isnan(cell) else cell for cell in cells]
