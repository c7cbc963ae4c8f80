"""Add the paired difference of a what-if beside its levels."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from typing import TYPE_CHECKING

from matplotlib.figure import Figure

from analysis.charts.case_chart import ROW_HEIGHTS
from analysis.charts.change_rows import ChangeRow, Forest
from analysis.charts.frame import in_percent, plain
from analysis.estimation.reported import ONE_POINT
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes

FONT = 8.5
PANEL_WIDTH = 2.4
"""The width of the panel in inches."""
LETTERS_PER_INCH = 12.5
KEY_LETTERS = 38
LINE = 0.14
"""The height of a line of text in inches."""


def add_difference(levels: Axes, rows: Sequence[ChangeRow], key: Sequence[str] = ()) -> None:
    """Give part of a figure to the changes in survival, each below its value and interval.

    `key` explains the lines, unless all are Monte Carlo intervals.
    """
    figure = levels.figure
    grid = figure.add_gridspec(1, 2, width_ratios=(6, 5), wspace=0.06)
    levels.set_subplotspec(grid[0])
    axes = figure.add_subplot(grid[1])
    changes = {}
    for row in rows:
        unlabelled = row._replace(case="")
        changes[f"{row.case}:\n{unlabelled.line('points')}"] = [unlabelled]
    forest = Forest(changes, _wrapped, PANEL_WIDTH)
    axes.update_datalim([(-ONE_POINT, 0), (ONE_POINT, 0)])  # so that a tiny change looks tiny
    forest.draw(axes, FONT, indent=0, room=0)
    in_percent(axes.xaxis, symbol="")
    lines = [textwrap.fill(line, KEY_LETTERS) for line in key or forest.key]
    axes.set_xlabel("\n".join(["Change in survival, percentage points", *lines]), size=FONT - 1, loc="right")
    text_lines = forest.height + axes.get_xlabel().count("\n")
    missing = LINE * text_lines - ROW_HEIGHTS["share"] * len(levels.get_yticks())
    if isinstance(figure, Figure):
        figure.set_figheight(figure.get_figheight() + max(missing, 0))
    levels.locator_params(axis="x", nbins=4 if len(rows) == 1 else 2)
    figure.sca(levels)


def _wrapped(text: str, width: float) -> str:
    letters = int(width * LETTERS_PER_INCH)
    return plain("\n".join(textwrap.fill(line, letters) for line in capital(text).splitlines()))
