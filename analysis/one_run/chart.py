"""Plot the violations of one cease-fire over time."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING

from analysis.charts.colours import GREY, Colour
from analysis.charts.heading import add_heading
from analysis.one_run.history import CeasefireHistory
from analysis.one_run.summary import identify_run
from analysis.wording.labels import VIOLATION_NAMES
from analysis.wording.limits import scenario_caveats
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes

SIDES = {"Russia": (Colour.RUSSIA, "s", 0.13), "Ukraine": (Colour.UKRAINE, "o", -0.13)}
"""Colour, marker and vertical offset of each side."""


def plot_violations(
    ax: Axes, ceasefire: CeasefireHistory, title: str, last_day: float = math.inf, remarks: Sequence[str] = ()
) -> Axes:
    """Plot each violation at its start and its highest level, and the responses, up to `last_day`; return `ax`."""
    horizon = min(last_day, float(ceasefire.scenario.values["scenario.days"]))
    for side, (colour, marker, offset) in SIDES.items():
        own = [violation for violation in ceasefire.violations if violation.side == side]
        starts = [violation.start / 24 for violation in own]
        levels = [violation.level + offset for violation in own]
        ax.hlines(levels, starts, [min(violation.end, ceasefire.end) / 24 for violation in own], colour)
        ax.plot(starts, levels, marker, color=colour, markersize=3.5, label=side, clip_on=False)
        ax.annotate(
            f"{side} ({len(own):,})",
            (1, 1),
            (6, 0),
            xycoords=("axes fraction", "data"),
            textcoords="offset points",
            color=colour,
            va="bottom" if offset > 0 else "top",
        )
    if ceasefire.ending != "survived":
        ax.axvspan(ceasefire.days, horizon, color=GREY, alpha=0.12, linewidth=0)
        ax.annotate(
            "Cease-fire over",
            (ceasefire.days, 0.98),
            (4, 0),
            ax.get_xaxis_transform(),
            "offset points",
            rotation=90,
            va="top",
            color=GREY,
            fontsize=9,
        )
    rows = dict(enumerate(VIOLATION_NAMES, 1))
    notes = [
        *remarks,
        "Lines: each violation's duration, at its highest level.",
    ]
    if ceasefire.scenario.framework.tiers:
        rows |= _plot_responses(ax, ceasefire)
        notes.append("Filled triangles: the required strength arrived.")
    ax.set_yticks([*rows], [*map(capital, rows.values())])
    ax.set(xlim=(0, horizon), ylim=(min(rows) - 0.5, max(rows) + 0.5))
    ax.set_xlabel("Days since the cease-fire took effect")
    ax.spines[["top", "right"]].set_visible(False)
    notes += [identify_run(ceasefire), *scenario_caveats(ceasefire.scenario)]
    return add_heading(ax, title.removesuffix("."), notes)


def _plot_responses(ax: Axes, ceasefire: CeasefireHistory) -> dict[int, str]:
    """Plot the calls on Ukraine and on the partners below the violations, and return the labels of the two rows."""
    calls = [call for case in ceasefire.cases for call in case.tiers.values() if call.answers]
    local = [call for call in calls if call.latest.is_local]
    joint = [call for call in calls if not call.latest.is_local]
    for row, own, colour in ((0, local, Colour.UKRAINE), (-1, joint, Colour.PLAN)):
        faces = [colour if call.delivered < math.inf else "white" for call in own]
        ax.scatter(
            [call.opened / 24 for call in own], [row] * len(own), 24, faces, marker="^", edgecolors=colour
        )
    ax.axhline(0.5, color=GREY, lw=0.5)
    return {0: f"calls on Ukraine ({len(local):,})", -1: f"calls on partners ({len(joint):,})"}
