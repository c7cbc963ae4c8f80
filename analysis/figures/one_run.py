"""Plot the violations of one cease-fire over time."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING

from analysis.answers.labels import VIOLATION_NAMES
from analysis.figures.colours import GREY, Colour
from analysis.figures.frame import plain
from analysis.one_run.history import CeasefireHistory
from environment.frameworks import caveats

if TYPE_CHECKING:
    from matplotlib.axes import Axes

SIDES = {"Russia": (Colour.RUSSIA, "s", 0.13), "Ukraine": (Colour.UKRAINE, "o", -0.13)}
"""Colour, marker and vertical offset of each side."""


def plot_violations(ax: Axes, ceasefire: CeasefireHistory, title: str) -> Axes:
    """Plot each violation at its start and its highest level, with a line for its duration, and return `ax`."""
    horizon = float(ceasefire.scenario.values["scenario.days"])
    for side, (colour, marker, offset) in SIDES.items():
        own = [violation for violation in ceasefire.violations if violation.side == side]
        starts = [violation.start / 24 for violation in own]
        levels = [violation.level + offset for violation in own]
        ax.hlines(levels, starts, [min(violation.end, ceasefire.end) / 24 for violation in own], colour)
        ax.plot(starts, levels, marker, color=colour, markersize=3.5, label=side, clip_on=False)
        ax.annotate(
            f"{side} ({len(own):,})",
            (1, 1 + offset),
            (6, 0),
            xycoords=("axes fraction", "data"),
            textcoords="offset points",
            color=colour,
            va="center",
        )
    if ceasefire.ending != "survived":
        ax.axvspan(ceasefire.days, horizon, color=GREY, alpha=0.12, linewidth=0)
    ax.set_yticks(range(1, len(VIOLATION_NAMES) + 1), VIOLATION_NAMES)
    ax.set(xlim=(0, horizon), ylim=(0.5, len(VIOLATION_NAMES) + 0.5))
    notes = (textwrap.fill(caveat, 72) for caveat in caveats([ceasefire.scenario.framework.name]))
    ax.set_xlabel("\n".join(["Days since the cease-fire took effect", *notes]))
    ax.set_title(textwrap.fill(plain(title), 64), loc="left", fontsize=10, fontweight="bold")
    ax.spines[["top", "right"]].set_visible(False)
    return ax
