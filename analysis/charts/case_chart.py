"""The chart of labelled cases: one row each, with a point and its interval or an arrow, and numbers beside it."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Literal

from analysis.charts.axes import axes_or_new
from analysis.charts.case_rows import COLOURS, Case, End
from analysis.charts.colours import GREY
from analysis.charts.frame import in_percent, plain
from analysis.charts.heading import WIDTH, add_heading, heading_height
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.wording.phrases import CANNOT_TELL, capital
from environment.support.formatting import format_percent, significant

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.axis import Axis

type Scale = Literal["share", "change", "amount"]

MARKERS = {UKRAINE_ALONE: "|", MONITORING_ONLY: "x"}
GRID = "#E8E8E8"
LABEL_LETTERS = 38
"""The letters of a label that fit on a line."""
MANY_CASES = 8
"""The number of rows above which labels are smaller and longer, so that the chart fits on a screen."""
LONG_LABEL_LETTERS = 54
ROW_HEIGHTS = {"share": 0.42, "change": 0.22, "amount": 0.42}
"""The height of a row in inches. A change has no number above its point."""
ARROW_HEIGHT = 0.62
LETTER_POINTS = 5.2
"""The width of a letter in the columns beside the plot."""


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
    """
    is_crowded = len(cases) > MANY_CASES
    letters = LONG_LABEL_LETTERS if is_crowded else LABEL_LETTERS
    labels = [textwrap.fill(plain(capital(case.label)), letters) for case in cases]
    has_arrows = any(case.arrow for case in cases)
    spacing = ARROW_HEIGHT if has_arrows else ROW_HEIGHTS[scale]
    if is_crowded and not has_arrows:
        spacing = min(spacing, 0.3)
    axes = axes_or_new(ax, (WIDTH, height_for(labels, spacing) + heading_height(finding, notes)))
    for y, case in enumerate(cases):
        if case.arrow and case.hollow:
            _plot_undecided(axes, y, *case.arrow)
        elif case.arrow:
            _plot_arrow(axes, y, *case.arrow, case.colour)
        else:
            _plot_point(axes, y, case, scale)
    _mark_baselines(axes, cases)
    _write_columns(axes, heads, cases)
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
    return add_heading(axes, finding, notes)


def height_for(labels: Sequence[str], spacing: float = 0.42) -> float:
    """Return the height in inches of a plot with a line for each wrapped label, at least `spacing` apart."""
    tallest = max((label.count("\n") + 1 for label in labels), default=1)
    return 1.1 + len(labels) * max(spacing, 0.04 + 0.15 * tallest)


def label_axis(axes: Axes, axis: Axis, name: str, scale: Scale = "share") -> None:
    """Label an axis in the unit of its scale, give it grid lines, and remove the frame of the plot."""
    if scale != "amount":
        in_percent(axis, symbol="%" if scale == "share" else "")
    axis.set_label_text(plain(capital(name)))
    axis.grid(True, color=GRID, linewidth=0.7)
    axes.set_axisbelow(True)
    axes.spines[["top", "right", "left"]].set_visible(False)
    axes.tick_params(axis="y", length=0)


def _plot_point(axes: Axes, y: int, case: Case, scale: Scale) -> None:
    estimate, colour = case.estimate, case.colour
    if not estimate.is_known:
        return
    usual = (estimate.low, estimate.high) if math.isnan(estimate.p05) else (estimate.p05, estimate.p95)
    axes.hlines(y, *(case.interval or usual), color=colour, lw=5, alpha=0.3)
    face = "white" if case.hollow else colour
    axes.plot(estimate.value, y, "o", color=colour, mfc=face, ms=7, clip_on=False, label=plain(case.label))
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


def _write_columns(axes: Axes, heads: Sequence[str], cases: Sequence[Case]) -> None:
    style: dict[str, Any] = {
        "xycoords": axes.get_yaxis_transform(),
        "textcoords": "offset points",
        "fontsize": 8.5,
    }
    offset = 18.0
    for column, head in enumerate(heads):
        cells = [case.beside[column] if case.beside else "" for case in cases]
        axes.annotate(head, (1, 0), (offset, 9), color=GREY, **style)
        for y, (case, cell) in enumerate(zip(cases, cells, strict=True)):
            axes.annotate(plain(cell), (1, y), (offset, 0), color=case.colour, va="center", **style)
        offset += LETTER_POINTS * max(map(len, [*head.split("\n"), *cells])) + 6
