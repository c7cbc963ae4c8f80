"""The main figure of a sweep or a comparison. It plots the survival column of the main table."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING, Any

import numpy as np
from matplotlib.figure import Figure

from analysis.colours import GREY, Colour
from analysis.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE, WAR
from analysis.figures.frame import house_style, in_percent, label_ends, plain, rendered
from analysis.figures.ranking import plot_ranking, ranking_size
from analysis.labels import is_reliability
from analysis.ranking import Ranking
from analysis.study_answer import Line, StudyAnswer, capital
from environment.formatting import format_percent
from environment.framework_names import PLAN

if TYPE_CHECKING:
    from matplotlib.axes import Axes

NAME = "estimates"
COLOURS = {OWN: Colour.PLAN, UKRAINE_ALONE: Colour.UKRAINE, MONITORING_ONLY: Colour.MONITORING}
STYLES = {OWN: "-o", UKRAINE_ALONE: "--", MONITORING_ONLY: ":"}
GRID = "#E8E8E8"


def figure_size(answer: StudyAnswer) -> tuple[float, float]:
    """Return the width and height in inches that suit the figure."""
    if isinstance(answer, Ranking):
        return ranking_size(answer)
    return 7.4, 4.6 if answer.axis else 2.0 + 0.46 * len(answer.lines)


def draw_estimates(answer: StudyAnswer) -> dict[str, bytes]:
    """Render the main figure and return its SVG, PNG and PDF files by name."""
    with house_style():
        figure = Figure(figure_size(answer), layout="constrained")
        plot_estimates(answer, figure.subplots())
        return rendered(figure, NAME, capital(answer.finding()), " ".join(answer.sentences()))


def plot_estimates(answer: StudyAnswer, axes: Axes) -> Axes:
    """Plot survival with its interval: against the swept parameter if it is a number, otherwise line by line."""
    if isinstance(answer, Ranking):
        return plot_ranking(answer, axes)
    (_plot_curves if answer.axis else _plot_lines)(answer, axes)
    survival = axes.yaxis if answer.axis else axes.xaxis
    in_percent(survival)
    survival.set_label_text(capital(answer.survival_name))
    survival.grid(True, color=GRID, linewidth=0.7)
    axes.set_axisbelow(True)
    axes.spines[["top", "right", "left"]].set_visible(False)
    axes.tick_params(axis="y", length=0)
    basis = answer.basis_note().replace("Brackets", "Band" if answer.axis else "Bars")
    note = textwrap.wrap(basis, 92)
    if answer.interval(answer.table.row(answer.table.survival, answer.named))[0] >= 0:
        note.append("All arms use the same random numbers, so intervals can overlap despite a clear gain.")
    note += [line for caveat in answer.study.caveats() for line in textwrap.wrap(caveat, 72)]
    axes.annotate("\n".join(note), (0, 1), (0, 8), "axes fraction", "offset points", fontsize=8, color=GREY)
    title = textwrap.fill(plain(capital(answer.finding())), 64)
    axes.set_title(title, loc="left", fontweight="bold", fontsize=11, pad=14 + 10 * len(note))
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
    axes.set_xlabel(plain(capital(answer.study.figure.x_label or answer.parameter_name(key))))
    if is_reliability(key):
        in_percent(axes.xaxis)


def _plot_lines(answer: StudyAnswer, axes: Axes) -> None:
    key = answer.table.survival
    beside: dict[str, Any] = {"transform": axes.get_yaxis_transform(), "va": "center", "fontsize": 8.5}
    for y, line in enumerate(answer.lines):
        row, colour = answer.row(line, key), COLOURS[line.arm]
        axes.hlines(y, *answer.interval(row), color=colour, lw=5, alpha=0.3)
        axes.plot(row.value, y, "o", color=colour, markersize=7, clip_on=False, label=plain(line.label))
        axes.text(row.value, y - 0.2, format_percent(row.value), ha="center", color=colour, weight="bold")
        if not line.arm and (war := answer.row(line, WAR)).is_known:
            axes.text(1.05, y, format_percent(war.value, 1) + answer.brackets(war, 1), color=colour, **beside)
        for arm in () if line.arm else {MONITORING_ONLY, UKRAINE_ALONE} - {*answer.shared_baselines}:
            _mark_baseline(answer, axes, line._replace(arm=arm), y)
    axes.text(1.05, -0.6, "Risk of direct war\nper year", color=GREY, **beside)
    labels = [f"the plan ({PLAN})" if line.label == PLAN else line.label for line in answer.lines]
    axes.set_yticks(range(len(labels)), [textwrap.fill(plain(label), 30) for label in labels])
    if answer.table.parameters != ("framework",):
        axes.set_ylabel(plain(capital(answer.first_heading.replace("\n", " "))))
    axes.set(xlim=(0, 1), ylim=(len(answer.lines) - 0.5, -0.9))


def _mark_baseline(answer: StudyAnswer, axes: Axes, line: Line, y: int) -> None:
    """Mark a baseline that differs between design points, and name it on the first line."""
    row = answer.row(line, answer.table.survival)
    if not row.is_known:
        return
    axes.plot(row.value, y, "|", color=COLOURS[line.arm], markersize=11, markeredgewidth=1.6)
    if line.point == next(each.point for each in answer.lines if not each.arm):
        side = "right" if line.arm == MONITORING_ONLY else "left"
        axes.text(row.value, y + 0.42, line.arm, ha=side, color=COLOURS[line.arm], fontsize=7.5)


def _short(name: str) -> str:
    return textwrap.shorten(name, 24, placeholder="…”")
