"""The main figure of a published study, whose stored estimates lack the differences between most of its cases."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from matplotlib.figure import Figure

from analysis.answers.asking.experiment import Experiment
from analysis.answers.main_table import MainTable
from analysis.answers.ranking import Ranking
from analysis.charts.axes import RESIZABLE, title_of
from analysis.charts.case_chart import plot_cases
from analysis.charts.factor_drawing import plot_with_gain
from analysis.charts.frame import house_style, rendered
from analysis.results.plots.chart_notes import chart_notes, notes_below_chart
from analysis.results.plots.quantity_chart import QuantityChart
from analysis.results.quantity_results import QuantityResults
from analysis.results.quantity_subject import QuantitySubject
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
        axes = _plot(table, figure.subplots(), finding)
        title = title_of(axes)
        return rendered(figure, NAME, title, title)


def _plot(table: MainTable, ax: Axes | None, finding: str) -> Axes:
    """Plot a ranking, a comparison, or a curve of survival beside the partners' contribution."""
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
    experiment = Experiment.of(table)
    subject = QuantitySubject(experiment, "survival", baseline="")
    charts = QuantityChart(subject)
    if not charts.is_survival_curve:
        axes: Axes = QuantityResults(experiment, "survival").draw(ax, finding)
        return axes
    levels = replace(charts.chart(paired=False), labels_marks=True)
    notes = notes_below_chart(subject, chart_notes(subject, levels, "auto"))
    return plot_with_gain(levels, charts.gain_chart(levels), ax, finding, notes)
