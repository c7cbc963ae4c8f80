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

STEPS, LABEL_LETTERS = 120, 36
MEAN_RISK = "Risks are means per year in force."
LINE_HEIGHT = 0.16
"""The height of a line of a label, in inches."""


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
    has_values = any(key != "framework" and key not in answer.study.named for key in answer.table.parameters)
    curves = []
    for line in lines:
        title = answer.title(line)
        curves.append(
            LabelledCurve(
                answer, line, title, answer.at(line.point) if has_values and not line.arm else title
            )
        )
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
    labels = [*map(_label, curves)]
    label_height = LINE_HEIGHT * max(label.count("\n") + 1 for label in labels)
    height = max(3.2, label_height * len(curves))
    axes = axes_or_new(ax, (WIDTH, height + 0.55 + heading_height(finding, notes)))
    horizon = max(point.days for each in curves for point in each.answer.table.points.values())
    unit, days_per_unit = ("Years", YEAR) if horizon >= 2 * YEAR else ("Days", 1.0)
    styles, ends = cycle(FRAMEWORK_LINES), []
    for (answer, line, name, _), label in zip(curves, labels, strict=True):
        arm = answer.table.points[line.point].arms[line.arm]
        days = np.union1d(np.linspace(0, arm.days, STEPS + 1), [min(YEAR, arm.days)])
        share, _, _ = adjusted_curves(arm, days)[ALIVE]
        colour, dashes = BASELINE_LINES[line.arm.lower()] if line.arm else next(styles)
        axes.plot(days / days_per_unit, share, color=colour, linestyle=dashes, label=plain(name))
        ends.append((horizon / days_per_unit, share[-1], label, colour))
    axes.set(xlim=(0, horizon / days_per_unit), xlabel=f"{unit} since the cease-fire took effect")
    axes.xaxis.set_major_locator(MaxNLocator(6, integer=True))
    gap = label_height / height
    top = 1 - gap / 2  # of the highest label's centre, so that it stays below the title
    axes.set_ylim(0, top)
    label_ends(axes, ends, gap / top, leaders=True)
    axes.set_ylim(0, 1)
    label_axis(axes, axes.yaxis, "cease-fires still in force")
    return add_heading(axes, finding, notes)


def _label(curve: LabelledCurve) -> str:
    answer, line, _, words = curve
    survival, war = answer.row(line, answer.table.survival), answer.row(line, WAR)
    *lines, last = textwrap.wrap(f"{capital(words)}:", LABEL_LETTERS)
    level = f"{format_percent(survival.value)} last{answer.brackets(survival)}"
    fits = len(last + level) < LABEL_LETTERS and not any(map(str.isdigit, last))  # numbers stay apart
    lines += [f"{last} {level}"] if fits else [last, level]
    label = "\n".join(lines)
    if not line.arm and war.is_known:
        label += f"\nDirect war: {format_percent(war.value, 1)} per year{answer.brackets(war, 1)}"
    return label
