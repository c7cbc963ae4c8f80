"""The main figure of a published study, whose stored estimates lack the differences between most of its cases."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from matplotlib.figure import Figure

from analysis.answers.asking.experiment import Experiment
from analysis.answers.comparison import Comparison
from analysis.answers.exhibit_notes import boxed_notes
from analysis.answers.exhibit_table import Column, ExhibitTable, Row
from analysis.answers.main_table import MainTable
from analysis.answers.ranking import Ranking
from analysis.charts.axes import RESIZABLE, title_of
from analysis.charts.case_chart import plot_cases
from analysis.charts.factor_drawing import plot_with_gain
from analysis.charts.frame import house_style, rendered
from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.estimation.quantities import WAR
from analysis.estimation.reported import NOTHING
from analysis.estimation.verdicts import Difference
from analysis.results.plots.chart_notes import chart_notes, notes_below_chart
from analysis.results.plots.quantity_chart import QuantityChart
from analysis.results.quantity_results import QuantityResults
from analysis.results.quantity_subject import QuantitySubject
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.figure_notes import illustrating
from analysis.wording.notes import COST_NOTE, NO_FORECAST, ONLY_ERROR, in_brief
from analysis.wording.number_format import PERCENT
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
        with illustrating(partial(_notes_in_place_of_exhibit, table)):
            axes = _plot(table, figure.subplots(), finding)
        title = title_of(axes)
        return rendered(figure, NAME, title, title)


def _notes_in_place_of_exhibit(table: MainTable) -> list[str]:
    """Return the settings, warnings and assumptions of a study, whose stored estimates allow no exhibit."""
    if isinstance(table, Ranking):
        notes = [*table.limit_notes, *table.caveats, *table.assumptions]
    else:
        experiment = Experiment.of(table)
        notes = boxed_notes(experiment, experiment.factorial("survival"))
    return in_brief([*assuming_briefly(table.settings), *(note for note in notes if note != NO_FORECAST)])


def _plot(table: MainTable, ax: Axes | None, finding: str) -> Axes:
    """Plot a ranking, the plan with its baselines, or a curve of survival beside the partners' contribution."""
    if isinstance(table, Ranking):
        label = f"change in {table.survival_axis}, points"
        notes = [BRIEF_NOTES.get(note, note) for note in table.ranking_notes("Bars")]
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
        results = QuantityResults(experiment, "survival")
        axes: Axes = results.draw_table(ax, finding, _table_of_plan(results.comparison))
        return axes
    levels = replace(charts.chart(paired=False), labels_marks=True)
    notes = notes_below_chart(subject, chart_notes(subject, levels, "auto"))
    return plot_with_gain(levels, charts.gain_chart(levels), ax, finding, notes)


def _table_of_plan(comparison: Comparison) -> ExhibitTable:
    """Return the table of one framework, without the difference between its baselines."""
    cases, factorial = comparison.cases, comparison.factorial
    shown = [*cases.points, *cases.baselines]
    rows = []
    for case in shown:
        difference = Difference(NOTHING) if case.arm == MONITORING_ONLY else cases.difference(case)
        rows.append(Row(cases.label(case), case.level(factorial).value, difference, bool(case.arm), case))
    risks = [case.level(factorial.selecting(key=WAR)).value for case in shown]
    further = [Column.of_levels("yearly risk of direct war", PERCENT, risks)]
    return ExhibitTable(case_head="", level_head="", numbers=comparison.numbers, cases=rows, further=further)
