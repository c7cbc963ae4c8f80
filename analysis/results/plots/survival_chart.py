"""Plot the cases of a study's main table as survival curves, which end at the table's numbers."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from itertools import cycle, product
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
from matplotlib.ticker import MaxNLocator
from matplotlib.transforms import ScaledTranslation

from analysis.answers.main_table import MainTable
from analysis.answers.scheduled_days import ScheduledDay, scheduled_days
from analysis.answers.study_facts import TableLine
from analysis.charts.axes import axes_or_new
from analysis.charts.case_chart import label_axis
from analysis.charts.colours import BLACK, GREEN, GREY, PURPLE, Colour
from analysis.charts.frame import BASELINE_LINES, FRAMEWORK_LINES, label_ends, plain
from analysis.charts.heading import COLUMN_WIDTH, NARROW, WIDTH, add_heading, heading_height
from analysis.estimation.arms import YEAR
from analysis.estimation.estimates import Estimate
from analysis.estimation.survival.adjusted import ALIVE, adjusted_curves
from analysis.results.plots.day_marks import mark_days
from analysis.wording.phrases import MONTE_CARLO, OVER_SETS, capital
from environment.frameworks.names import PLAN
from environment.support.formatting import format_percent

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.lines import Line2D

STEPS = 120
LABEL_LETTERS = 36
LINE_HEIGHT = 0.16
"""The height of a line of a label, in inches."""
LEAST_HEIGHT = 3.2
"""The least height of the axes, in inches."""
X_AXIS_HEIGHT = 0.55
"""The room for the ticks and the label below the axes, in inches."""
COLUMN_HEIGHT = 2.5
"""The height of a plain figure without its legend, in inches."""
LEGEND_DROP = 0.48
"""The distance from the axes to the legend below them, in inches."""
SMALL_FONT, LEGEND_FONT = 8, 7
LEGEND_LETTERS = 42
HANDLE_LETTERS = 6
"""The number of letters that fit beside a legend's sample of a line."""
CURVE_LINES = (
    *FRAMEWORK_LINES,
    *product((Colour.PLAN, GREEN, PURPLE, BLACK), ("--", (0, (5, 1, 1, 1, 1, 1)))),
)
"""The usual colours and line styles, and enough further ones for a legend to tell all lines of a table apart."""


class LabelledCurve(NamedTuple):
    """A line of a study's table, with its name in a legend and the words that begin its label, and its schedule."""

    answer: MainTable
    line: TableLine
    name: str
    words: str
    days: Sequence[ScheduledDay] = ()


def plot_over_time(answer: MainTable, finding: str, ax: Axes | None) -> Axes:
    """Plot the share of cease-fires that are still in force, with a labelled curve for each case; return the axes.

    Without a `finding`, the figure is plain.
    """
    points = answer.table.points
    lines = sorted(answer.lines, key=lambda line: points[line.point].framework != PLAN)  # the plan is blue
    varies_settings = any(
        key != "framework" and key not in answer.study.named for key in answer.table.parameters
    )
    curves = []
    for line in lines:
        title = answer.title(line)
        words = answer.at(line.point) if varies_settings and not line.arm else title
        days = [] if line.arm else scheduled_days(answer.study, line.point)
        curves.append(LabelledCurve(answer, line, name=title, words=words, days=days))
    notes = [*answer.framework_definitions, answer.basis_note(), *answer.risk_notes]
    return plot_curves(ax, curves, finding, notes)


def plot_curves(ax: Axes | None, curves: Sequence[LabelledCurve], finding: str, notes: Sequence[str]) -> Axes:
    """Plot survival curves, which may belong to different studies, and return the axes.

    Without a `finding`, the figure is plain and one column wide. Narrow axes have a legend instead of labels.
    """
    if finding:
        size = (WIDTH, _labelled_height(curves) + X_AXIS_HEIGHT + heading_height(finding, notes))
    else:
        size = (COLUMN_WIDTH, COLUMN_HEIGHT + _legend_height(curves))
    axes = axes_or_new(ax, size)
    frame = axes.figure.bbox if len(axes.figure.axes) == 1 else axes.bbox
    width = frame.width / axes.figure.dpi
    has_legend = not finding or width < NARROW

    horizon = max(curve.answer.last_day for curve in curves)
    in_years = horizon >= 2 * YEAR
    unit = "Years" if in_years else "Days"
    days_per_unit = YEAR if in_years else 1.0
    lines = _draw_curves(axes, curves, days_per_unit)
    axes.set(xlim=(0, horizon / days_per_unit), xlabel=f"{unit} since the cease-fire took effect")
    axes.xaxis.set_major_locator(MaxNLocator(6, integer=True))
    if has_legend:
        _add_legend(axes, curves, lines, with_risks=bool(finding))
    else:
        _label_ends(axes, curves, lines)
    axes.set_ylim(0, 1)
    label_axis(axes, axes.yaxis, "cease-fires still in force")
    mark_days(axes, lines, _day_colours(curves, lines), days_per_unit)
    if has_legend:
        axes.tick_params(labelsize=SMALL_FONT)
        axes.xaxis.label.set_fontsize(SMALL_FONT)
        axes.yaxis.label.set_fontsize(SMALL_FONT)
    return add_heading(axes, finding, notes) if finding else axes


def _draw_curves(axes: Axes, curves: Sequence[LabelledCurve], days_per_unit: float) -> list[Line2D]:
    styles = cycle(CURVE_LINES)
    lines = []
    for curve in curves:
        arm_name = curve.line.arm
        arm = curve.answer.table.points[curve.line.point].arms[arm_name]
        regular_days = np.linspace(0, arm.days, STEPS + 1)
        end_of_first_year = min(YEAR, arm.days)
        days = np.union1d(regular_days, [end_of_first_year])
        share, _, _ = adjusted_curves(arm, days)[ALIVE]
        colour, dashes = BASELINE_LINES[arm_name.lower()] if arm_name else next(styles)
        lines += axes.plot(
            days / days_per_unit, share, color=colour, linestyle=dashes, label=plain(curve.name)
        )
    return lines


def _day_colours(curves: Sequence[LabelledCurve], lines: Sequence[Line2D]) -> dict[ScheduledDay, str]:
    """Return the scheduled days, each with the colour of its curve, or grey if several curves share it."""
    colours: dict[ScheduledDay, str] = {}
    for curve, line in zip(curves, lines, strict=True):
        for day in curve.days:
            colours[day] = GREY if day in colours else str(line.get_color())
    return colours


def _label_height(curves: Sequence[LabelledCurve]) -> float:
    """Return the height in inches of the tallest label at the end of a curve."""
    return LINE_HEIGHT * max(len(_label(curve).splitlines()) for curve in curves)


def _labelled_height(curves: Sequence[LabelledCurve]) -> float:
    """Return the height in inches of axes that have room for a label at the end of each curve."""
    return max(LEAST_HEIGHT, _label_height(curves) * len(curves))


def _label_ends(axes: Axes, curves: Sequence[LabelledCurve], lines: Sequence[Line2D]) -> None:
    _, right_edge = axes.get_xlim()
    ends = []
    for curve, line in zip(curves, lines, strict=True):
        last_share = np.asarray(line.get_ydata())[-1]
        ends.append((right_edge, last_share, _label(curve), str(line.get_color())))
    gap = _label_height(curves) / _labelled_height(curves)
    # Place the labels on a shortened axis, so that the highest one stays below the title.
    highest_centre = 1 - gap / 2
    axes.set_ylim(0, highest_centre)
    label_ends(axes, ends, gap / highest_centre, leaders=True)


def _legend_height(curves: Sequence[LabelledCurve]) -> float:
    """Return the height in inches of the legend of a plain figure."""
    texts = [_legend_title(curves), *(_legend_entry(curve, with_risk=False) for curve in curves)]
    return LINE_HEIGHT * sum(len(text.splitlines()) for text in texts)


def _add_legend(
    axes: Axes, curves: Sequence[LabelledCurve], lines: Sequence[Line2D], with_risks: bool
) -> None:
    """List the curves below the axes, each with its survival, in the order in which they end."""
    pairs = sorted(zip(curves, lines, strict=True), key=lambda pair: _survival(pair[0]).value, reverse=True)
    below_axis = axes.transAxes + ScaledTranslation(0, -LEGEND_DROP, axes.figure.dpi_scale_trans)
    axes.legend(
        [line for _, line in pairs],
        [plain(_legend_entry(curve, with_risks)) for curve, _ in pairs],
        title=_legend_title(curves),
        loc="upper left",
        bbox_to_anchor=(0, 0),
        bbox_transform=below_axis,
        alignment="left",
        fontsize=LEGEND_FONT,
        title_fontsize=LEGEND_FONT,
        frameon=False,
        borderpad=0,
        borderaxespad=0,
    )


def _legend_title(curves: Sequence[LabelledCurve]) -> str:
    """Return what the numbers of a legend are, with the names of their intervals."""
    interval_names = []
    for curve in curves:
        survival = _survival(curve)
        if curve.answer.brackets(survival):
            interval_names.append(curve.answer.name_of_interval(survival))
    title = f"Simulated {curves[0].answer.survival_name}"
    if {OVER_SETS, MONTE_CARLO}.issubset(interval_names):
        title += f" ({OVER_SETS}) [{MONTE_CARLO}]"
    elif interval_names:
        title += f" ({interval_names[0]})"
    return textwrap.fill(title, LEGEND_LETTERS + HANDLE_LETTERS)


def _legend_entry(curve: LabelledCurve, with_risk: bool) -> str:
    survival = _survival(curve)
    level = format_percent(survival.value) + curve.answer.brackets(survival)
    text_lines = textwrap.wrap(f"{capital(curve.words)}:", LEGEND_LETTERS)
    if len(text_lines[-1] + level) < LEGEND_LETTERS:
        text_lines[-1] += f" {level}"
    else:
        text_lines.append(level)
    if with_risk:
        text_lines += _risk_lines(curve)
    return "\n".join(text_lines)


def _survival(curve: LabelledCurve) -> Estimate:
    return curve.answer.row(curve.line, curve.answer.table.survival)


def _label(curve: LabelledCurve) -> str:
    """Return the text at the end of a curve: its case, its survival and any risk of direct war."""
    survival = _survival(curve)
    text_lines = textwrap.wrap(f"{capital(curve.words)}:", LABEL_LETTERS)
    level = f"{format_percent(survival.value)} last{curve.answer.brackets(survival)}"
    has_room = len(text_lines[-1] + level) < LABEL_LETTERS
    has_number = any(character.isdigit() for character in text_lines[-1])
    if has_room and not has_number:  # two numbers on one line would be confused
        text_lines[-1] += f" {level}"
    else:
        text_lines.append(level)
    return "\n".join(text_lines + _risk_lines(curve))


def _risk_lines(curve: LabelledCurve) -> list[str]:
    """Return a line on the risk of direct war, in a list that is empty for a baseline."""
    war = curve.answer.row(curve.line, curve.answer.risk_key)
    if curve.line.arm or not war.is_known:
        return []
    period = curve.answer.risk_period or " per year"
    return [f"Direct war: {format_percent(war.value, 1)}{period}{curve.answer.brackets(war, 1)}"]
