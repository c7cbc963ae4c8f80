"""The main figure of a sweep or a comparison. It plots the survival column of the main table."""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING

from matplotlib.figure import Figure

from analysis.answers.ranking import Ranking
from analysis.answers.study_answer import StudyAnswer
from analysis.answers.sweep_answer import SweepAnswer
from analysis.answers.threshold_answer import ThresholdAnswer
from analysis.answers.threshold_chart import plot_threshold
from analysis.figures.axes import RESIZABLE
from analysis.figures.case_chart import (
    plot_cases,
)
from analysis.figures.frame import house_style, plain, rendered
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.limits import limit_notes
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes

NAME = "estimates"
RANKING_HEADS = ("Change,\npoints", "Direct war\nper year", "Cost\nper year")


def draw_estimates(answer: StudyAnswer) -> dict[str, bytes]:
    """Render the main figure and return its SVG, PNG and PDF files by name."""
    with house_style():
        figure = Figure(layout="constrained")
        figure.set_label(RESIZABLE)
        plot_estimates(answer, figure.subplots())
        return rendered(figure, NAME, capital(answer.finding()), " ".join(answer.sentences()))


def plot_estimates(answer: StudyAnswer, ax: Axes | None) -> Axes:
    """Plot survival with its interval, in the form that suits the kind of answer."""
    if isinstance(answer, ThresholdAnswer):
        return plot_threshold(answer, ax)
    if isinstance(answer, SweepAnswer):
        return answer.general.plot(ax)
    finding, settings = answer.finding(), assuming_briefly(answer.settings)
    if isinstance(answer, Ranking):
        cases = [*map(answer.case, answer.lines)]
        label = f"change in {answer.survival_name}, percentage points"
        notes = [note for note in answer.notes("Bars") if note not in answer.interval_limits] + settings
        return plot_cases(ax, cases, finding, label, notes, RANKING_HEADS, "change")
    notes = [*settings, answer.definitions, answer.basis_note("Bars"), *answer.interval_limits]
    if answer.interval(answer.table.row(answer.table.survival, answer.named))[0] >= 0:
        notes.append("All cases use the same random numbers, so intervals can overlap despite a clear gain.")
    notes += [*limit_notes(answer.table.parameters), *answer.framework_notes, *answer.caveats]
    cases = [*map(answer.case, answer.lines)]
    axes = plot_cases(ax, cases, finding, answer.survival_name, notes, [capital(answer.war_head)])
    if answer.table.parameters != ("framework",):
        axes.set_ylabel(textwrap.fill(plain(capital(answer.first_heading)), 20 + 4 * len(answer.lines)))
    return axes
