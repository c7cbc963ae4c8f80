"""Plot the cases of a study's main table as survival curves, which end at the table's numbers."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from itertools import cycle
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
from matplotlib.ticker import MaxNLocator

from analysis.answers.study_facts import TableLine
from analysis.answers.words.main_table import MainTable
from analysis.estimation.quantities import WAR, YEAR
from analysis.figures.axes import axes_or_new
from analysis.figures.case_chart import label_axis
from analysis.figures.frame import BASELINE_LINES, FRAMEWORK_LINES, label_ends, plain
from analysis.figures.heading import WIDTH, add_heading, heading_height
from analysis.survival.adjusted import ALIVE, adjusted_curves
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.phrases import capital
from environment.frameworks.names import PLAN
from environment.support.formatting import format_percent

if TYPE_CHECKING:
    from matplotlib.axes import Axes

STEPS = 120
LABEL_LETTERS = 36
MEAN_RISK = "Risks are means per year in force."
LINE_HEIGHT = 0.16
"""The height of a line of a label, in inches."""
LEAST_HEIGHT = 3.2
"""The least height of the axes, in inches."""
X_AXIS_HEIGHT = 0.55
"""The room for the ticks and the label below the axes, in inches."""


class LabelledCurve(NamedTuple):
    """A line of a study's table, with its name in a legend and the words that begin its label."""

    answer: MainTable
    line: TableLine
    name: str
    words: str


def plot_over_time(answer: MainTable, finding: str, ax: Axes | None) -> Axes:
    """Plot the share of cease-fires that are still in force, with a labelled curve for each case; return the axes."""
    points = answer.table.points
    lines = sorted(answer.lines, key=lambda line: points[line.point].framework != PLAN)  # the plan is blue
    varies_settings = any(
        key != "framework" and key not in answer.study.named for key in answer.table.parameters
    )
    curves = []
    for line in lines:
        title = answer.title(line)
        words = answer.at(line.point) if varies_settings and not line.arm else title
        curves.append(LabelledCurve(answer, line, name=title, words=words))
    notes = [
        *assuming_briefly(answer.settings),
        *answer.framework_definitions,
        answer.basis_note(),
        MEAN_RISK,
        *answer.interval_limits,
        *answer.limit_notes,
        *answer.caveats,
        *answer.assumptions,
    ]
    return plot_curves(ax, curves, finding, notes)


def plot_curves(ax: Axes | None, curves: Sequence[LabelledCurve], finding: str, notes: Sequence[str]) -> Axes:
    """Plot survival curves, which may belong to different studies, and return the axes."""
    labels = [_label(curve) for curve in curves]
    label_height = LINE_HEIGHT * max(label.count("\n") + 1 for label in labels)
    height = max(LEAST_HEIGHT, label_height * len(curves))
    axes = axes_or_new(ax, (WIDTH, height + X_AXIS_HEIGHT + heading_height(finding, notes)))
    horizon = max(_last_day(curve.answer) for curve in curves)
    in_years = horizon >= 2 * YEAR
    unit = "Years" if in_years else "Days"
    days_per_unit = YEAR if in_years else 1.0
    styles = cycle(FRAMEWORK_LINES)
    ends = []
    for curve, label in zip(curves, labels, strict=True):
        line = curve.line
        arm = curve.answer.table.points[line.point].arms[line.arm]
        regular_days = np.linspace(0, arm.days, STEPS + 1)
        end_of_first_year = min(YEAR, arm.days)
        days = np.union1d(regular_days, [end_of_first_year])
        share, _, _ = adjusted_curves(arm, days)[ALIVE]
        colour, dashes = BASELINE_LINES[line.arm.lower()] if line.arm else next(styles)
        axes.plot(days / days_per_unit, share, color=colour, linestyle=dashes, label=plain(curve.name))
        ends.append((horizon / days_per_unit, share[-1], label, colour))
    axes.set(xlim=(0, horizon / days_per_unit), xlabel=f"{unit} since the cease-fire took effect")
    axes.xaxis.set_major_locator(MaxNLocator(6, integer=True))
    gap = label_height / height
    # Place the labels on a shortened axis, so that the highest one stays below the title.
    highest_centre = 1 - gap / 2
    axes.set_ylim(0, highest_centre)
    label_ends(axes, ends, gap / highest_centre, leaders=True)
    axes.set_ylim(0, 1)
    label_axis(axes, axes.yaxis, "cease-fires still in force")
    return add_heading(axes, finding, notes)


def _last_day(answer: MainTable) -> float:
    return max(point.days for point in answer.table.points.values())


def _label(curve: LabelledCurve) -> str:
    """Return the text at the end of a curve: its case, its survival and any risk of direct war."""
    answer = curve.answer
    line = curve.line
    survival = answer.row(line, answer.table.survival)
    war = answer.row(line, WAR)
    text_lines = textwrap.wrap(f"{capital(curve.words)}:", LABEL_LETTERS)
    level = f"{format_percent(survival.value)} last{answer.brackets(survival)}"
    has_room = len(text_lines[-1] + level) < LABEL_LETTERS
    has_number = any(character.isdigit() for character in text_lines[-1])
    if has_room and not has_number:  # two numbers on one line would be confused
        text_lines[-1] += f" {level}"
    else:
        text_lines.append(level)
    label = "\n".join(text_lines)
    if not line.arm and war.is_known:
        label += f"\nDirect war: {format_percent(war.value, 1)} per year{answer.brackets(war, 1)}"
    return label
