"""The main figure of a sweep or a comparison. It plots the survival column of the main table."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING

import numpy as np
from matplotlib.figure import Figure

from analysis.answers.answer import RESIZABLE, assuming_briefly, axes_or_new
from analysis.answers.cases import COLOURS
from analysis.answers.cross_table import CrossTable
from analysis.answers.limits import monitoring_notes
from analysis.answers.phrases import capital
from analysis.answers.ranking import Ranking
from analysis.answers.setting_words import axis_label, is_share
from analysis.answers.study_answer import StudyAnswer
from analysis.answers.threshold_answer import ThresholdAnswer
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE
from analysis.figures.case_chart import (
    WIDTH,
    add_heading,
    heading_height,
    heading_lines,
    label_axis,
    plot_cases,
)
from analysis.figures.frame import house_style, in_percent, label_ends, plain, rendered
from analysis.figures.threshold import plot_threshold
from environment.formatting import format_percent

if TYPE_CHECKING:
    from matplotlib.axes import Axes

NAME = "estimates"
STYLES = {OWN: "-o", UKRAINE_ALONE: "--", MONITORING_ONLY: ":"}
RANKING_HEADS = ("Change,\npoints", "Direct war\nper year", "Cost\nper year")


def draw_estimates(answer: StudyAnswer) -> dict[str, bytes]:
    """Render the main figure and return its SVG, PNG and PDF files by name."""
    with house_style():
        figure = Figure(layout="constrained")
        figure.set_label(RESIZABLE)
        plot_estimates(answer, figure.subplots())
        return rendered(figure, NAME, capital(answer.finding()), " ".join(answer.sentences()))


def plot_estimates(answer: StudyAnswer, ax: Axes | None) -> Axes:
    """Plot survival with its interval: against the swept parameter if it is a number, otherwise line by line."""
    if isinstance(answer, ThresholdAnswer):
        return plot_threshold(answer, ax)
    finding, settings = answer.finding(), assuming_briefly(answer.settings)
    if isinstance(answer, Ranking):
        cases = [*map(answer.case, answer.lines)]
        label = f"change in {answer.survival_name}, percentage points"
        notes = [*answer.notes("Bars"), *settings]
        return plot_cases(ax, cases, finding, label, notes, RANKING_HEADS, "change")
    notes = [*settings, answer.definitions, answer.basis_note("Band" if answer.axis else "Bars")]
    if isinstance(answer, CrossTable):
        notes.append(answer.reference_note)
    if answer.interval(answer.table.row(answer.table.survival, answer.named))[0] >= 0:
        notes.append("All cases use the same random numbers, so intervals can overlap despite a clear gain.")
    notes += [*monitoring_notes(answer.table.parameters), *answer.framework_notes, *answer.study.caveats()]
    if answer.axis:
        axes = axes_or_new(ax, (WIDTH, 4.6 + heading_height(heading_lines(finding, notes))))
        _plot_curves(answer, axes)
        label_axis(axes, axes.yaxis, answer.survival_name)
        return add_heading(axes, finding, notes)
    cases = answer.grouped_cases() if isinstance(answer, CrossTable) else [*map(answer.case, answer.lines)]
    axes = plot_cases(ax, cases, finding, answer.survival_name, notes, [capital(answer.war_head)])
    if isinstance(answer, CrossTable):
        for case, tick in zip(cases, axes.get_yticklabels(), strict=True):
            tick.set_fontweight("normal" if case.estimate.is_known else "bold")
    elif answer.table.parameters != ("framework",):
        axes.set_ylabel(textwrap.fill(plain(capital(answer.first_heading)), 20 + 4 * len(answer.lines)))
    return axes


def _plot_curves(answer: StudyAnswer, axes: Axes) -> None:
    table, key = answer.table, str(answer.axis)
    points = sorted(table.points, key=lambda point: table.points[point].values[key])
    x = [float(table.points[point].values[key]) for point in points]
    ends, lowest = [], 1.0
    for arm, colour in COLOURS.items():
        rows = [table.row(table.survival, point, arm=arm) for point in points]
        if not all(row.is_known for row in rows):
            continue
        y = [row.value for row in rows]
        axes.plot(
            x, y, STYLES[arm], color=colour, lw=2, markersize=4.5, clip_on=False, label=arm or "framework"
        )
        ends.append(
            (
                x[-1],
                y[-1],
                f"{capital(arm or _short(answer.subject(points[-1])))} {format_percent(y[-1])}",
                colour,
            )
        )
        lowest = min(lowest, *y)
        if arm == OWN:
            low, high = np.array([*map(answer.interval, rows)]).T
            axes.fill_between(x, low, high, color=colour, alpha=0.15, lw=0)
            lowest = float(np.nanmin([lowest, *low]))
    axes.set(xlim=(x[0], x[-1]), ylim=(max(0.0, np.floor(10 * lowest - 0.2) / 10), 1))
    label_ends(axes, ends, gap=0.05)
    axes.set_xlabel(plain(capital(answer.study.figure.x_label or axis_label(key))))
    if is_share(key):
        in_percent(axes.xaxis)


def _short(name: str) -> str:
    return textwrap.shorten(name, 24, placeholder="…”")
