"""Turn precomputed results into the numbers, geometry and data tables of the explainer's charts.

``charts.html.j2`` draws what these functions return. A test checks what their headings claim.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

from ceasefire.page.article import labels
from ceasefire.page.article.first_section import ARM_LABELS, DAYS, YEAR, Stored
from ceasefire.page.article.texts import in_hundred, risk
from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.support.formatting import PARENTHESES, between, fixed, format_points

COLOURS = {"monitors": "mo", "acts": "ua", "plan": "pa"}
"""CSS class of each arm."""
MAIN_FRAMEWORKS = {PLAN: "plan", "ukraine-acts": "acts", "observe-only": "monitors"}
SHORT_TITLES = {
    **{name: ARM_LABELS[arm] for name, arm in MAIN_FRAMEWORKS.items()},
    "none": "No monitors or response",
    "ad-hoc": "Partners decide case by case",
    "multi-tier-europe": "Europe replaces the US",
    "collective-defence": "Collective defence",
    "snapback": "Snapback",
    "two-sided": "Plan binds both sides",
    "forward-tripwire": "Troops on the line",
    "delegated-command": "Commander may act at once",
}
TOP, BOTTOM, LEFT = 36, 400, 34
"""Edges of the plotting area of the survival curves and the scatter plot, in pixels."""


def survival_chart(position: Stored) -> dict[str, Any]:
    """Describe the survival curves over five years, for one set of assumptions."""
    shares, year = position["shares"], DAYS.index(YEAR)
    last = {arm: shares[arm][-1] for arm in ARM_LABELS}
    heights = {arm: [round(BOTTOM - (BOTTOM - TOP) * each, 1) for each in (1, *shares[arm])] for arm in last}
    return {
        "x": [round(100 * day / DAYS[-1], 2) for day in (0, *DAYS)],
        "y": heights,
        "marks": [
            {
                "index": k + 1,
                "counts": {arm: fixed(100 * shares[arm][k], 0) for arm in last},
                "y": dict(zip(last, labels.spread([heights[arm][k + 1] for arm in last]), strict=True)),
            }
            for k in (year, len(DAYS) - 1)
        ],
        "likely": position["likely"],
        "margin": max(position["chance"]),
        "rows": [
            ["framework", "day", "share_in_force", "monte_carlo_margin_95", "interval_90_percent"],
            *(
                [name, day, share, margin / 100, position["likely"][arm] if day == YEAR else ""]
                for arm, name in ARM_LABELS.items()
                for day, share, margin in zip(DAYS, shares[arm], position["chance"], strict=True)
            ),
        ],
    }


def frameworks_chart(estimates: Stored) -> dict[str, Any]:
    """Describe the scatter plot of survival and risk, given the result of `page.estimates.framework_estimates`."""
    dots = [_dot(name, each) for name, each in estimates.items()]
    plan = dots[[*estimates].index(PLAN)]
    riskiest = max(dots, key=lambda dot: dot["war"][0])
    ends = ("", "_p05", "_p95", "_monte_carlo_low", "_monte_carlo_high")
    return {
        "plan": plan,
        "riskiest": riskiest,
        "dots": sorted(dots, key=lambda dot: -dot["holds"][0]),
        "layouts": {"wide": scatter_layout(dots, 680), "narrow": scatter_layout(dots, 380)},
        "rows": [
            ["framework", "label", *(name + end for name in ("survival", "direct_war") for end in ends)],
            *([dot["name"], dot["label"], *dot["holds"], *dot["war"]] for dot in dots),
        ],
    }


def _dot(name: str, estimates: Stored) -> dict[str, Any]:
    framework = frameworks.load(name)
    return {
        **estimates,
        "name": name,
        "label": SHORT_TITLES.get(name, framework.title),
        "summary": framework.summary,
        "main": name in MAIN_FRAMEWORKS,
        "colour": COLOURS[MAIN_FRAMEWORKS.get(name, "plan" if framework.tiers else "monitors")],
        "survival": survival_text(estimates["holds"]),
        "risk": risk(estimates["war"][:3]),
    }


def survival_text(estimate: Sequence[Any]) -> str:
    """Format survival, given with the ends of its 90% interval, as ``89% (64 to 100)``."""
    value, low, high = estimate[:3]
    interval = "" if low == high else f" {between(low, high, 0, PARENTHESES, format_points)}"
    return f"{in_hundred(value)}%{interval}"


def scatter_layout(dots: Sequence[Stored], width: int) -> dict[str, Any]:
    """Return the pixel positions of the scatter plot's ticks, dots and labels at a given width."""
    floor: int = max(0, 5 * math.floor(20 * min(dot["holds"][0] for dot in dots) - 0.2))
    most: int = max(1, math.ceil(100 * max(dot["war"][0] for dot in dots)))

    def x(percent: float) -> float:
        return round(LEFT + 14 + (width - LEFT - 28) * percent / most, 1)

    def y(percent: float) -> float:
        return round(BOTTOM - (BOTTOM - TOP) * (percent - floor) / (100 - floor), 1)

    # Labels are placed from the bottom up, so that crowded ones move into the free space at the top.
    ordered = sorted(dots, key=lambda dot: dot["holds"][0])
    points = [(x(100 * dot["war"][0]), y(100 * dot["holds"][0])) for dot in ordered]
    placed = labels.place(points, [dot["label"] for dot in ordered], (LEFT, TOP), (width, BOTTOM))
    return {
        "width": width,
        "x_ticks": {tick: x(tick) for tick in range(0, most + 1, math.ceil(most / 6))},
        "y_ticks": {tick: y(tick) for tick in range(100, floor - 1, -10)},
        "points": list(zip(ordered, points, placed, strict=True)),
    }
