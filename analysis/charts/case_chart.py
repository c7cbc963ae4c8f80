"""The chart of labelled cases: one row each, with a point and its interval or an arrow, and numbers beside it."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

import numpy as np
from matplotlib.ticker import Formatter

from analysis.charts.axes import axes_or_new, is_divisible
from analysis.charts.case_rows import COLOURS, Case, Differences, End, Scale
from analysis.charts.colours import GREY
from analysis.charts.frame import in_percent, plain
from analysis.charts.heading import WIDTH, add_heading, heading_height
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.wording.phrases import CANNOT_TELL, capital
from environment.support.formatting import format_percent, significant

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.axis import Axis

MARKERS = {UKRAINE_ALONE: "|", MONITORING_ONLY: "x"}
GRID = "#E8E8E8"
LABEL_LETTERS = 38
"""The letters of a label that fit on a line."""
MANY_CASES = 8
"""The number of rows above which labels are smaller and longer, so that the chart fits on a screen."""
LONG_LABEL_LETTERS = 50
SHORT_LABEL_LETTERS = 30
ROW_HEIGHTS = {"share": 0.42, "change": 0.22, "amount": 0.42}
"""The height of a row in inches. A change has no number above its point."""
ARROW_HEIGHT = 0.62
LETTER_POINTS = 4.6
"""The width of a letter in the columns beside the plot."""
DIGIT_WIDTH = 0.54
"""The mean width of a character of a difference, as a share of the font size."""
MOST_ROWS_HEIGHT = 3.6
"""The height in inches into which many rows are squeezed, as far as their labels allow."""
MOST_WRITTEN_ABOVE = 13
"""The most differences that have room for their numbers above them. Those of more stand in a column."""


def plot_cases(
    ax: Axes | None,
    cases: Sequence[Case],
    finding: str,
    axis_label: str,
    notes: Sequence[str] = (),
    heads: Sequence[str] = (),
    scale: Scale = "share",
    *,
    bounds: tuple[float, float] | None = None,
    includes_zero: bool = False,
    differences: Differences = Differences(),  # noqa: B008 - it is immutable
) -> Axes:
    """Plot one row for each case, the first at the top, and return the axes.

    Parameters
    ----------
    ax
        The axes to plot on, or None for a new figure of a suitable size.
    finding, notes
        The title, as a clause, and the sentences below the plot.
    axis_label
        The quantity that is plotted.
    heads
        The headings of the columns that hold each case's ``beside``.
    scale
        Whether the estimates are shares from 0 to 100%, changes in percentage points, or amounts such as costs.
    bounds
        The possible values at the ends of arrows, if they are not those of a share or its change.
    includes_zero
        Whether the scale of arrows reaches zero, as that of a count or a rate should.
    differences
        One for each case. They get a panel of their own or, if `ax` cannot be divided, a column.
    """
    has_panel = bool(differences.cases) and (ax is None or is_divisible(ax))
    notes = [*differences.notes, *notes]
    if differences.cases and not has_panel:
        heads = [capital(differences.head.replace(" (", "\n(")), *heads]
        pairs = zip(cases, differences.cases, strict=True)
        cases = [replace(case, beside=[other.text or "", *case.beside]) for case, other in pairs]
    is_crowded = len(cases) > MANY_CASES
    letters = SHORT_LABEL_LETTERS if has_panel else LONG_LABEL_LETTERS if is_crowded else LABEL_LETTERS
    labels = [textwrap.fill(plain(capital(case.label)), letters) for case in cases]
    has_arrows = any(case.arrow for case in cases)
    spacing = ARROW_HEIGHT if has_arrows else ROW_HEIGHTS[scale]
    if is_crowded and not has_arrows:
        spacing = min(spacing, 0.33, MOST_ROWS_HEIGHT / len(cases))
    if has_panel:
        spacing = max(spacing, 0.33)
    # Each row is as high as its own label, so that one long label does not spread all.
    heights = [max(spacing, 0.02 + 0.13 * (label.count("\n") + 1)) for label in labels]
    gap = 10 * max((head.count("\n") - 1 for head in heads if "\n" in head), default=0)
    axes = axes_or_new(ax, (WIDTH, 0.8 + gap / 72 + sum(heights) + heading_height(finding, notes)))
    _scale_rows(axes, heights)
    for y, case in enumerate(cases):
        if case.arrow and case.hollow:
            _plot_undecided(axes, y, *case.arrow)
        elif case.arrow:
            _plot_arrow(axes, y, *case.arrow, case.colour)
        else:
            _plot_point(axes, y, case, scale)
    _mark_baselines(axes, cases)
    axes.set_yticks(range(len(cases)), labels, fontsize=8 if is_crowded else 9)
    axes.set_ylim(len(cases) - 0.5, -0.5 - 0.17 / spacing)
    if has_arrows:
        if includes_zero:
            axes.axvline(0, color=GREY, lw=0.8, zorder=1)
        _fit_arrows(axes, *(bounds or (0 if scale == "share" else -1, 1)))
    elif scale == "share":
        axes.set_xlim(0, 1)
    else:
        axes.axvline(0, color=GREY, lw=0.8, zorder=1)
    label_axis(axes, axes.xaxis, axis_label, scale)
    axes.xaxis.label.set_wrap(True)  # long labels of rows leave it little room
    add_heading(axes, finding, notes, gap)
    rightmost = axes
    if has_panel:
        rightmost = divide(axes, (5, 3) if has_arrows else (1, 1), sharey=axes)
        _draw_differences(rightmost, differences, 9)
        rightmost.tick_params(labelleft=False)
        axes.set_xlabel(
            textwrap.fill(axes.get_xlabel(), SHORT_LABEL_LETTERS, break_on_hyphens=False), wrap=False
        )
    offset = 12 if has_panel else 18  # the label of a level of 100% reaches beyond the axis
    _write_columns(rightmost, heads, cases, offset=offset)
    return axes


def _scale_rows(axes: Axes, heights: Sequence[float]) -> None:
    """Give the rows at 0, 1, 2 and so on their own heights."""
    if len(set(heights)) > 1:
        padded = np.array([heights[0]] * 4 + [*heights] + [heights[-1]] * 4)
        rows, centres = np.arange(len(padded)) - 4, np.cumsum(padded) - padded / 2
        forward, back = partial(np.interp, xp=rows, fp=centres), partial(np.interp, xp=centres, fp=rows)
        axes.set_yscale("function", functions=(forward, back))


def divide(axes: Axes, ratios: tuple[float, float], **options: Any) -> Axes:
    """Move the only plot of a figure to the left, and return new axes at its right."""
    figure = axes.figure
    grid = figure.add_gridspec(1, 2, width_ratios=ratios, wspace=0.06)
    axes.set_subplotspec(grid[0])
    panel: Axes = figure.add_subplot(grid[1], **options)
    figure.sca(axes)
    return panel


class DifferencePanel:
    """Differences with their own labels, which wrap at some `letters`. Its `height` and `margins` are in inches."""

    def __init__(self, differences: Differences, font: float, letters: int) -> None:
        self._differences = differences
        self._is_crowded = len(differences.cases) > MOST_WRITTEN_ABOVE
        self._font = min(font, 7 if self._is_crowded else 8)
        self.labels = [textwrap.fill(plain(capital(case.label)), letters) for case in differences.cases]
        least_lines = 1.3 if self._is_crowded else 2.6
        lines = [max(least_lines, 1.2 * label.count("\n") + 1.3) for label in self.labels]
        self._heights = [count * self._font / 72 for count in lines]
        self.height = sum(self._heights)
        numbers = [case.text or "" for case in differences.cases if self._is_crowded]
        columns = ("\n".join(self.labels).split("\n"), numbers)
        self.margins = 0.3 + sum(max(map(len, texts), default=0) for texts in columns) * self._font / 135

    def draw(self, axes: Axes, room: float = 0) -> None:
        """Draw the rows into axes that are `room` inches high. A few rows stay together at the top."""
        differences, font, count = self._differences, self._font, len(self.labels)
        _scale_rows(axes, self._heights)
        if self._is_crowded:
            cases = [replace(case, text="", beside=[case.text or ""]) for case in differences.cases]
            differences = differences._replace(cases=cases)
            _write_columns(axes, [""], cases, font, offset=4)
        _draw_differences(axes, differences, font)
        axes.set_yticks(range(count), self.labels, fontsize=font)
        axes.set_ylim(max(count - 0.5, min(room / 0.6, count + 2)), -0.8)
        letters = max(20, int(110 * max(room, self.height) / font))
        axes.set_ylabel(textwrap.fill(plain(capital(differences.case_head)), letters), size=font)


def _draw_differences(axes: Axes, differences: Differences, font: float) -> None:
    """Draw a row for each difference on a scale that includes zero, below its number."""
    axes.axvline(0, color=GREY, lw=0.8, zorder=1)
    for y, case in enumerate(differences.cases):
        _plot_point(axes, y, replace(case, text=""), differences.scale, size=0.7 * font)
    axes.margins(x=0.08)
    left, right = axes.get_xlim()
    for y, case in enumerate(differences.cases):
        x, lift = (case.estimate.value, 0.7) if case.estimate.is_known else (0, -0.3)
        number = Formatter.fix_minus(case.text or "")
        # The text slides with its point, so that it stays between the edges of the panel.
        shift = len(number) * DIGIT_WIDTH * font * (x - left) / (right - left)
        text = axes.annotate(
            number,
            (x, y),
            (-shift, lift * font),
            textcoords="offset points",
            size=font - 0.5,
            color=case.colour,
        )
        text.set_bbox({"facecolor": "white", "pad": 0.5, "linewidth": 0})  # hides the line at zero
    axes.locator_params(axis="x", nbins=4, steps=(1, 2, 5, 10))
    label_axis(axes, axes.xaxis, differences.head.replace(" (", "\n("), differences.scale)
    axes.xaxis.label.set_fontsize(font)
    axes.tick_params(axis="x", labelsize=font)


def label_axis(axes: Axes, axis: Axis, name: str, scale: Scale = "share") -> None:
    """Label an axis in the unit of its scale, give it grid lines, and remove the frame of the plot."""
    if scale != "amount":
        in_percent(axis, symbol="%" if scale == "share" else "")
    axis.set_label_text(plain(capital(name)))
    axis.grid(True, color=GRID, linewidth=0.7)
    axes.set_axisbelow(True)
    axes.spines[["top", "right", "left"]].set_visible(False)
    axes.tick_params(axis="y", length=0)


def _plot_point(axes: Axes, y: int, case: Case, scale: Scale, size: float = 7) -> None:
    estimate, colour = case.estimate, case.colour
    if not estimate.is_known:
        return
    usual = (estimate.low, estimate.high) if math.isnan(estimate.p05) else (estimate.p05, estimate.p95)
    axes.hlines(y, *(case.interval or usual), color=colour, lw=size * 5 / 7, alpha=0.3)
    face = "white" if case.hollow else colour
    axes.plot(estimate.value, y, "o", color=colour, mfc=face, ms=size, clip_on=False, label=plain(case.label))
    usual_texts = {"share": format_percent(estimate.value), "amount": significant(estimate.value, 3)}
    text = usual_texts.get(scale) if case.text is None else case.text
    if text:
        style: dict[str, Any] = {"ha": "center", "color": colour, "weight": "bold", "fontsize": 9}
        axes.annotate(plain(text), (estimate.value, y), (0, 6), textcoords="offset points", **style)


def _plot_arrow(axes: Axes, y: int, start: End, end: End, colour: str) -> None:
    rises = end.value >= start.value
    axes.plot([start.value, end.value], [y, y], color=colour, lw=3, solid_capstyle="butt")
    axes.plot(end.value, y, ">" if rises else "<", color=colour, markersize=8)
    for each, is_left in ((start, rises), (end, not rises)):
        style: dict[str, Any] = {"ha": "right" if is_left else "left", "textcoords": "offset points"}
        shift, caption = -7 if is_left else 7, textwrap.fill(plain(each.caption), 14)
        axes.annotate(each.text, (each.value, y), (shift, 1), color=colour, weight="bold", **style)
        axes.annotate(caption, (each.value, y), (shift, -2), va="top", fontsize=8, **style)


def _plot_undecided(axes: Axes, y: int, start: End, end: End) -> None:
    """Mark both ends of a change without an arrow, because their order may be noise."""
    axes.plot([start.value, end.value], [y, y], "o", color=GREY, mfc="white", markersize=6)
    middle = (start.value + end.value) / 2
    style: dict[str, Any] = {"textcoords": "offset points", "ha": "center", "color": GREY, "fontsize": 9}
    axes.annotate(capital(CANNOT_TELL), (middle, y), (0, 8), **style)


def _fit_arrows(axes: Axes, least: float, most: float) -> None:
    """Leave room for the words at the ends of arrows, without ticks below `least` or above `most`."""
    axes.margins(x=0.6)
    axes.locator_params(axis="x", nbins=6, steps=[1, 2, 5, 10])
    left, right = axes.get_xlim()
    axes.set_xticks([x for x in axes.get_xticks() if max(left, least - 1e-9) <= x <= min(right, most + 1e-9)])


def _mark_baselines(axes: Axes, cases: Sequence[Case]) -> None:
    marks = {}
    for y, case in enumerate(cases):
        for arm, value in case.baselines.items():
            if not math.isnan(value):
                [marks[capital(arm)]] = axes.plot(value, y, MARKERS[arm], color=COLOURS[arm], ms=7, mew=1.6)
    if marks:
        axes.legend(
            marks.values(),
            marks,
            loc="upper right",
            bbox_to_anchor=(-0.06, 0),
            frameon=False,
            fontsize=8,
            borderaxespad=0,
            handletextpad=0,
        )


def _write_columns(
    axes: Axes, heads: Sequence[str], cases: Sequence[Case], font: float = 8, offset: float = 12
) -> None:
    style: dict[str, Any] = {
        "xycoords": axes.get_yaxis_transform(),
        "textcoords": "offset points",
        "fontsize": font,
    }
    for column, head in enumerate(heads):
        cells = [case.beside[column] if case.beside else "" for case in cases]
        axes.annotate(plain(head), (1, 0), (offset, 9), color=GREY, **style)
        for y, (case, cell) in enumerate(zip(cases, cells, strict=True)):
            axes.annotate(plain(cell), (1, y), (offset, 0), color=case.colour, va="center", **style)
        offset += LETTER_POINTS * max(map(len, [*head.split("\n"), *cells])) + 6
