"""Turn precomputed results into the titles, sentences, geometry and data tables of the explainer's charts.

``charts.html.j2`` draws what these functions return. Every claim in a title depends on the numbers.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

from environment import frameworks
from environment.formatting import PARENTHESES, between, fixed, format_percent, format_points, told_apart
from environment.framework_names import PLAN
from page import labels
from page.first_section import ARM_LABELS, DAYS, YEAR, Stored
from page.texts import in_hundred, more, risk

Z = 1.96
"""Half-width of a 95% interval, in standard errors."""
FEW = 30
"""Number of opportunities below which the bars get a warning in place of margins of error."""
OPTIONS = (
    "Comply",
    "Harassing fire",
    "Sustained shelling",
    "Deep strikes",
    "Local incursion",
    "Major attack",
)
COLOURS = {"monitors": "mo", "acts": "ua", "plan": "pa"}
"""CSS class of each arm."""
MAIN_FRAMEWORKS = {PLAN: "plan", "ukraine-acts": "acts", "observe-only": "monitors"}
SHORT_TITLES = {
    **{name: ARM_LABELS[arm] for name, arm in MAIN_FRAMEWORKS.items()},
    "none": "No monitors",
    "ad-hoc": "Partners decide case by case",
    "multi-tier-europe": "Plan without the US",
    "collective-defence": "Article 5-style pledge",
    "two-sided": "Plan binds both sides",
    "forward-tripwire": "Troops on the line",
    "delegated-command": "Commander may act at once",
}
TOP, BOTTOM, LEFT = 36, 400, 34
"""Edges of the plotting area of the survival curves and the scatter plot, in pixels."""


def options_chart(values: Stored) -> dict[str, Any]:
    """Describe the bars of Russia's options, given the result of `page.deterrence.summarise`."""
    if not values["tempting"]:
        return {**values, "title": "In these runs, a major attack never pays best, even with monitoring only"}
    means = {arm: [mean for mean, _ in values[arm]] for arm in ("monitors", "plan")}
    removed, error = values["removed"][-1]
    share = removed / means["monitors"][-1]
    few = values["tempting"] < FEW
    if few:
        title = "With these assumptions, there is rarely a major attack to deter"
    elif error is None or abs(removed) <= Z * error:
        title = "In the model, the plan does not clearly change what a major attack is worth"
    elif share < 0:
        title = f"In the model, the plan makes a major attack worth {format_percent(-share)} more"
    else:
        worth = "cost more than it gains" if share > 1 else f"worth {format_percent(share)} less"
        title = f"In the model, the plan deters by making a major attack {worth}"
    low, high = (end([*means["monitors"], *means["plan"]]) for end in (min, max))
    comply, *smaller, attack = values["best"]
    columns = {
        "monitors": "value_monitoring_only",
        "plan": "value_plan",
        "removed": "value_removed",
        "best": "share_best_under_plan",
    }
    return {
        **values,
        "title": title,
        "few": few,
        "options": OPTIONS,
        "means": means,
        "ends": {arm: [round(100 * (each - low) / (high - low), 2) for each in means[arm]] for arm in means},
        "verdict": _deterrence_verdict(comply[0], attack[0]),
        "attack": f"{attack[0]:.0%}{_margin(attack[1], 100)}",
        "smaller": f"{sum(each[0] for each in smaller):.0%}",
        "comply": f"{comply[0]:.0%}",
        "cut": f"{fixed(removed, 0)}{_margin(error)}",
        "rows": [
            ["option", *(name + end for name in columns.values() for end in ("", "_standard_error"))],
            *([name, *(x for key in columns for x in values[key][k])] for k, name in enumerate(OPTIONS)),
        ],
    }


def _deterrence_verdict(complies: float, attacks: float) -> str:
    return "complete" if complies == 1 else "absent" if attacks == 1 else "partial"


def _margin(error: float | None, scale: float = 1) -> str:
    return f" (±{math.ceil(Z * error * scale)})" if error else ""


def survival_chart(position: Stored) -> dict[str, Any]:
    """Describe the survival curves over five years, for one set of assumptions."""
    shares, year = position["shares"], DAYS.index(YEAR)
    last = {arm: shares[arm][-1] for arm in ARM_LABELS}
    lead = 100 * (last["plan"] - max(last["acts"], last["monitors"]))
    ended = f"{100 - round(100 * last['plan'])} of 100 cease-fires end within five years"
    heights = {arm: [round(BOTTOM - (BOTTOM - TOP) * each, 1) for each in (1, *shares[arm])] for arm in last}
    return {
        "title": f"The plan keeps its lead, but {ended}"
        if lead > position["chance_added"][-1]
        else f"The plan has no clear lead in the long run: {ended}",
        "ukraine": more([last["acts"] - last["monitors"], None, None]),
        "partners": more([last["plan"] - last["acts"], None, None]),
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
    better = sum((dot["more"][3] or 0) > 0 for dot in dots)
    title = {0: "No alternative clearly outlasts", 1: "One alternative outlasts"}.get(
        better, f"{better} alternatives outlast"
    ) + " the plan"
    if plan["war"][0] and (riskiest["war"][3] or 0) > (plan["war"][4] or 1):
        ratio = riskiest["war"][0] / plan["war"][0]
        times, _ = told_apart(ratio, 1, int(ratio < 3), fixed)
        title += f", and the riskiest has {times} times its risk of direct war"
    ends = ("", "_p05", "_p95", "_monte_carlo_low", "_monte_carlo_high")
    return {
        "title": title,
        "plan": plan,
        "riskiest": riskiest,
        "dots": sorted(dots, key=lambda dot: -dot["holds"][0]),
        "omitted": frameworks.caveats(name for name in frameworks.shipped() if name not in estimates),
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
    ordered = sorted(dots, key=lambda dot: (round(20 * dot["holds"][0]), not dot["main"], -dot["war"][0]))
    points = [(x(100 * dot["war"][0]), y(100 * dot["holds"][0])) for dot in ordered]
    placed = labels.place(points, [dot["label"] for dot in ordered], (LEFT, TOP), (width, BOTTOM))
    return {
        "width": width,
        "x_ticks": {tick: x(tick) for tick in range(0, most + 1, math.ceil(most / 6))},
        "y_ticks": {tick: y(tick) for tick in range(100, floor - 1, -10)},
        "points": list(zip(ordered, points, placed, strict=True)),
    }
