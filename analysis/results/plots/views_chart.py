"""Plot the options of a choice under each view."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import cycle
from typing import TYPE_CHECKING

import numpy as np
from matplotlib.lines import Line2D

from analysis.answers.choice_options import Standing
from analysis.answers.choice_under_views import ALONE, AnswerUnderViews
from analysis.charts.axes import axes_or_new
from analysis.charts.colours import BLACK, GREEN, GREY, Colour
from analysis.charts.frame import plain
from analysis.charts.heading import AXIS_HEIGHT, WIDTH, add_heading, heading_height
from environment.support.formatting import filled

if TYPE_CHECKING:
    from matplotlib.axes import Axes

MARKERS = "osD^vP*X<>ph"
LABEL_LETTERS, LEGEND_LETTERS = 30, 16
LEAST_ROW_HEIGHT, MARKER_HEIGHT = 0.6, 0.18
SPREAD = 0.5
"""The share of an option's row over which its views are spread."""


def plot_views(answer: AnswerUnderViews, finding: str, notes: Sequence[str], ax: Axes | None) -> Axes:
    """Plot the quantity to improve, with a row for each option and a marker for each view."""
    cases, views = answer.cases, [*answer.by_view]
    height = AXIS_HEIGHT + len(cases) * max(LEAST_ROW_HEIGHT, MARKER_HEIGHT * len(views))
    axes = axes_or_new(ax, (WIDTH, height + heading_height(finding, notes)))
    measure, choice = answer.options.gains.measure.for_chart, answer.options.choice
    offsets = np.linspace(-SPREAD / 2, SPREAD / 2, len(views))
    for row, case in enumerate(cases):
        colour = {choice: GREEN, ALONE: Colour.UKRAINE}.get(case, GREY)
        for view, offset, marker in zip(views, offsets, cycle(MARKERS)):
            level = answer.gain(view, case).times(measure.scale)
            axes.hlines(row + offset, level.low, level.high, color=colour, linewidth=1, alpha=0.6)
            axes.plot(level.value, row + offset, marker, color=colour, markersize=5)
    axes.set_yticks(range(len(cases)), [plain(filled(_label(answer, case), LABEL_LETTERS)) for case in cases])
    axes.set(xlabel=plain(measure.axis), ylim=(len(cases) - 0.5, -0.5))
    if measure.starts_at_zero:
        axes.set_xlim(left=min(0.0, axes.get_xlim()[0]))
    keys = [
        Line2D([], [], marker=marker, color=BLACK, linestyle="") for _, marker in zip(views, cycle(MARKERS))
    ]
    names = [plain(filled(view, LEGEND_LETTERS)) for view in views]
    axes.legend(keys, names, loc="upper left", bbox_to_anchor=(1, 1), frameon=False)
    if finding:
        add_heading(axes, finding, notes)
    return axes


def _label(answer: AnswerUnderViews, case: int) -> str:
    is_over = case != ALONE and answer.standing(case) is Standing.OVER
    return f"{answer.label(case)} ({Standing.OVER.value})" if is_over else answer.label(case)
