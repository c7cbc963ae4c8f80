"""The main figure of a sweep or a comparison, in the form that suits its answer."""

from __future__ import annotations

from typing import TYPE_CHECKING

from matplotlib.figure import Figure

from analysis.answers.asking.experiment import Experiment
from analysis.answers.main_table import MainTable
from analysis.answers.ranking import Ranking
from analysis.answers.threshold_search import ThresholdSearch
from analysis.charts.axes import RESIZABLE, title_of
from analysis.charts.case_chart import plot_cases
from analysis.charts.frame import house_style, rendered
from analysis.results.plots.threshold_chart import plot_threshold
from analysis.results.usual_answer import UsualAnswer
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.notes import COST_NOTE, ONLY_ERROR
from analysis.wording.phrases import capital

if TYPE_CHECKING:
    from matplotlib.axes import Axes

NAME = "estimates"
BRIEF_NOTES: dict[str, str] = {
    COST_NOTE: "Cost: all responses, in deliveries of military support.",
    ONLY_ERROR: "",
}
"""What a ranking's chart says in place of some notes of its table."""


def draw_estimates(table: MainTable, finding: str) -> dict[str, bytes]:
    """Render the main figure and return its files by name. Its title, the `finding`, is also its alternative text."""
    with house_style():
        figure = Figure(layout="constrained")
        figure.set_label(RESIZABLE)
        axes = plot_estimates(table, figure.subplots(), finding)
        title = title_of(axes)
        return rendered(figure, NAME, title, title)


def plot_estimates(table: MainTable, ax: Axes | None, finding: str) -> Axes:
    """Plot survival with its interval, under the title `finding`."""
    if isinstance(table, ThresholdSearch):
        return plot_threshold(table, ax)
    if isinstance(table, Ranking):
        label = f"change in {table.survival_axis}, points"
        notes = [BRIEF_NOTES.get(note, note) for note in table.ranking_notes("Bars")]
        notes += [*table.limit_notes, *table.caveats, *table.assumptions]
        notes += assuming_briefly(table.settings)
        return plot_cases(
            ax,
            [table.case(line) for line in table.lines],
            finding=finding,
            axis_label=label,
            notes=notes,
            heads=("Change,\npoints", capital(table.war_head), "Cost\nper year"),
            scale="change",
        )
    return UsualAnswer(Experiment.of(table), table).plot(ax, finding)
