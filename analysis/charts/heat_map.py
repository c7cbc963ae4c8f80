"""Plot one quantity over two factors as a heat map."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING

import numpy as np

from analysis.charts.axes import axes_or_new
from analysis.charts.factor_chart import FactorChart
from analysis.charts.factor_drawing import tick_label
from analysis.charts.frame import in_percent, plain
from analysis.charts.heading import COLUMN_WIDTH, WIDTH, add_heading, heading_height
from analysis.estimation.factorial import evenly_chosen
from analysis.estimation.reported import NOTHING
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes

MOST_NUMBERED, MOST_TICKS = 7, 11
"""The number of cells along a side that have room for their numbers, and the number that are labelled."""


def has_numbers(chart: FactorChart) -> bool:
    """Return whether the cells have room for their estimates and intervals."""
    return all(len(each.levels) <= MOST_NUMBERED for each in chart.factors)


def plot_heat_map(chart: FactorChart, ax: Axes | None, finding: str = "", notes: Sequence[str] = ()) -> Axes:
    """Draw a cell for each design point. Colours start at zero, so that noise does not look like a pattern."""
    size = (WIDTH, 3.8 + heading_height(finding, notes)) if finding else (COLUMN_WIDTH, 2.8)
    axes, font = axes_or_new(ax, size), 10 if finding else 7
    if finding:
        add_heading(axes, finding, notes, 1.5 * font)
    across, up = chart.factors  # in the order of the design, so that all its heat maps have the same axes
    cells = chart.estimates
    values = np.array([[cells.get((x, y), NOTHING).value for x in across.levels] for y in up.levels])
    most = np.nanmax(abs(values)) or 1
    if has_numbers(chart):
        most *= 1.6  # black text stays legible
    colours, least = ("PRGn", -most) if np.nanmin(values) < 0 else ("Blues", 0)
    mesh = axes.pcolormesh(across.levels, up.levels, values, cmap=colours, vmin=least, vmax=most, ec="white")
    for factor, axis in ((across, axes.xaxis), (up, axes.yaxis)):
        levels = evenly_chosen(factor.levels, MOST_TICKS)
        if factor.axis:
            axis.set_ticks(levels, [tick_label(factor.values[k], factor.is_share) for k in levels])
        else:
            axis.set_ticks(levels, [_wrapped(factor.labels[k], 14) for k in levels])
        axis.set_label_text(_wrapped(factor.axis or factor.head, 40), size=font)
    if has_numbers(chart):
        write = partial(axes.text, ha="center", clip_on=True)
        for (x, y), each in cells.items():
            low, high = each.bounds(chart.over_sets)
            ends = [chart.describe(end).removesuffix("%").removesuffix(" points") for end in (low, high)]
            write(x, y, chart.describe(each.value) if each.is_known else "", va="bottom", size=font)
            write(x, y, " to ".join(ends) if low < high else "", va="top", size=0.7 * font)
    else:
        bar = axes.figure.colorbar(mesh, ax=axes).ax
        bar.tick_params(labelsize=font)
        if chart.unit is not None:
            in_percent(bar.yaxis, symbol=chart.unit)
    axes.text(0, 1.02, _wrapped(chart.label, 85 if finding else 50), transform=axes.transAxes, size=font)
    axes.tick_params(labelsize=font, length=0)
    axes.set_frame_on(False)
    return axes


def _wrapped(text: str, letters: int) -> str:
    return plain(textwrap.fill(capital(text), letters, break_long_words=False))
