"""The main figure of a sweep or a comparison. It plots the survival column of the main table."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from matplotlib.figure import Figure
from matplotlib.transforms import ScaledTranslation, blended_transform_factory

from analysis.answer import assuming_briefly, long_list
from analysis.colours import GREY, Colour
from analysis.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE, WAR
from analysis.figures.frame import house_style, in_percent, label_ends, plain, rendered
from analysis.figures.ranking import plot_ranking, ranking_size
from analysis.labels import is_reliability
from analysis.ranking import Ranking
from analysis.study_answer import Line, StudyAnswer, capital
from environment.formatting import format_percent

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.axis import Axis

NAME = "estimates"
COLOURS = {OWN: Colour.PLAN, UKRAINE_ALONE: Colour.UKRAINE, MONITORING_ONLY: Colour.MONITORING}
STYLES = {OWN: "-o", UKRAINE_ALONE: "--", MONITORING_ONLY: ":"}
MARKERS = {UKRAINE_ALONE: "|", MONITORING_ONLY: "x"}
GRID = "#E8E8E8"
NOTES = "notes"
"""The id of the text above a plot."""
WIDTH, TITLE_LETTERS, NOTE_LETTERS = 7.4, 74, 118
"""The width of the figure in inches, and the letters of its title and of a note that fit on a line."""


class Bar(NamedTuple):
    """A line of the figure: survival with its interval, the risk of direct war as text, and baselines to mark."""

    label: str
    survival: float
    interval: tuple[float, float]
    war: str
    colour: str
    baselines: Mapping[str, float]
    hollow: bool = False


def figure_size(answer: StudyAnswer) -> tuple[float, float]:
    """Return the width and height in inches that suit the figure."""
    if isinstance(answer, Ranking):
        return ranking_size(answer)
    height = 4.6 if answer.axis else height_for([wrapped_label(answer.title(line)) for line in answer.lines])
    settings = "" if long_list(answer.settings) else answer.settings
    return WIDTH, height + 0.14 * (len(settings) // NOTE_LETTERS)


def height_for(labels: Sequence[str], spacing: float = 0.42) -> float:
    """Return the height in inches of a figure with a line for each wrapped label, at least `spacing` apart."""
    tallest = max((label.count("\n") + 1 for label in labels), default=1)
    return 2.2 + len(labels) * max(spacing, 0.04 + 0.15 * tallest)


def wrapped_label(label: str) -> str:
    """Return the label of a line, escaped and wrapped so that it leaves room for the plot."""
    return textwrap.fill(plain(capital(label)), 38)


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
    if answer.axis:
        _plot_curves(answer, axes)
        _label_survival(axes, axes.yaxis, answer.survival_name)
    else:
        plot_bars(axes, [_bar(answer, line) for line in answer.lines], answer.survival_name)
        if answer.table.parameters != ("framework",):
            axes.set_ylabel(textwrap.fill(plain(capital(answer.first_heading)), 20 + 4 * len(answer.lines)))
    notes = [
        *assuming_briefly(answer.settings),
        answer.basis_note().replace("Brackets", "Band" if answer.axis else "Bars"),
    ]
    if answer.interval(answer.table.row(answer.table.survival, answer.named))[0] >= 0:
        notes.append("All cases use the same random numbers, so intervals can overlap despite a clear gain.")
    return add_heading(axes, answer.finding(), [*notes, *answer.study.caveats()])


def add_heading(axes: Axes, finding: str, notes: Sequence[str]) -> Axes:
    """Put a finding and notes above a plot. They span the whole figure if it has no other plot."""
    is_alone = len(axes.figure.axes) == 1
    across = axes.figure.transSubfigure if is_alone else axes.transAxes
    share = (axes.figure.bbox if is_alone else axes.bbox).width / axes.figure.dpi / WIDTH
    above = blended_transform_factory(across, axes.transAxes)
    lines = [
        line for note in notes for line in textwrap.wrap(plain(note), max(30, int(NOTE_LETTERS * share)))
    ]
    axes.annotate(
        "\n".join(lines),
        (0.01, 1),
        (0, 8),
        above,
        "offset points",
        fontsize=8,
        color=GREY,
        in_layout=False,
        gid=NOTES,
    )
    pad = 14 + 10 * len(lines)
    text = textwrap.fill(plain(capital(finding)), max(20, int(TITLE_LETTERS * share)))
    title = axes.set_title(text, loc="left", x=0.01, y=1, fontweight="bold", fontsize=11)
    title.set_transform(above + ScaledTranslation(0, pad / 72, axes.figure.dpi_scale_trans))
    return axes


def _label_survival(axes: Axes, axis: Axis, name: str) -> None:
    in_percent(axis)
    axis.set_label_text(capital(name))
    axis.grid(True, color=GRID, linewidth=0.7)
    axes.set_axisbelow(True)
    axes.spines[["top", "right", "left"]].set_visible(False)
    axes.tick_params(axis="y", length=0)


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


def _bar(answer: StudyAnswer, line: Line) -> Bar:
    key = answer.table.survival
    row, war = answer.row(line, key), answer.row(line, WAR)
    risk = format_percent(war.value, 1) + answer.brackets(war, 1) if war.is_known and not line.arm else ""
    own = [
        arm for arm in (MONITORING_ONLY, UKRAINE_ALONE) if not line.arm and arm not in answer.shared_baselines
    ]
    baselines = {arm: answer.row(line._replace(arm=arm), key).value for arm in own}
    return Bar(answer.title(line), row.value, answer.interval(row), risk, COLOURS[line.arm], baselines)


def plot_bars(axes: Axes, bars: Sequence[Bar], survival_name: str) -> None:
    """Plot survival line by line, with the risk of direct war beside it. A legend names the marked baselines."""
    beside: dict[str, Any] = {
        "xycoords": axes.get_yaxis_transform(),
        "textcoords": "offset points",
        "fontsize": 8.5,
    }
    marks = {}
    for y, bar in enumerate(bars):
        colour, face = bar.colour, "white" if bar.hollow else bar.colour
        axes.hlines(y, *bar.interval, color=colour, lw=5, alpha=0.3)
        axes.plot(
            bar.survival, y, "o", color=colour, mfc=face, markersize=7, clip_on=False, label=plain(bar.label)
        )
        axes.annotate(
            format_percent(bar.survival), (bar.survival, y), (0, 6), textcoords="offset points", ha="center",
            color=colour, weight="bold", fontsize=9,
        )  # fmt: skip
        axes.annotate(bar.war, (1, y), (18, 0), color=colour, va="center", **beside)
        for arm, value in bar.baselines.items():
            if not np.isnan(value):
                [marks[capital(arm)]] = axes.plot(value, y, MARKERS[arm], color=COLOURS[arm], ms=7, mew=1.6)
    axes.annotate("Risk of direct war\nper year", (1, 0), (18, 9), color=GREY, **beside)
    if marks:
        axes.legend(
            marks.values(), marks, loc="upper right", bbox_to_anchor=(-0.03, 0), frameon=False, fontsize=8,
            borderaxespad=0, handletextpad=0,
        )  # fmt: skip
    axes.set_yticks(range(len(bars)), [wrapped_label(bar.label) for bar in bars], fontsize=9)
    axes.set(xlim=(0, 1), ylim=(len(bars) - 0.5, -0.9))
    _label_survival(axes, axes.xaxis, survival_name)


def _short(name: str) -> str:
    return textwrap.shorten(name, 24, placeholder="…”")
