"""The answer of a what-if: the general answer about survival, with its own numbers and chart."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from analysis.answers.asking.change_estimates import AFTER, BEFORE, DIFFERENCE, ChangeEstimates
from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import NumberRow, effect_rows, level_rows, ukraine_alone_rows
from analysis.answers.other_outcomes import ATTACKS, LESSER_VIOLATIONS, VIOLENCE, WHOLE_RISK
from analysis.answers.scheduled_days import scheduled_days
from analysis.answers.study_facts import TableLine
from analysis.answers.tidy import MAIN
from analysis.answers.varied_assumptions import varied_rows, varied_table, with_varied_assumptions
from analysis.answers.without_effect import with_changes
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.results.quantity_results import QuantityResults

if TYPE_CHECKING:
    from matplotlib.axes import Axes

CURVE_NAMES = {BEFORE: "without the change", AFTER: "with the change"}
"""What curves call the two stages. On an axis of time, "before" and "after" would seem to refer to days."""
IN_OTHER_UNITS = "The runs under other assumptions are left out, because they give only that percentage."


class WhatIfAnswer:
    """The exhibit of ``about("survival")`` for a single change, with any runs under other assumptions."""

    def __init__(
        self, estimates: ChangeEstimates, experiment: Experiment, varied: OverAssumptions | None = None
    ) -> None:
        self._estimates = estimates
        self._experiment = experiment
        self._facts = estimates.facts
        self._tables = {BEFORE: estimates.facts, AFTER: replace(estimates.facts, table=estimates.after)}
        self._quantity = estimates.facts.study.declaration.default_quantity
        self.general = QuantityResults(experiment, self._quantity or "survival")
        # The place of each design point after the change. The last factor is the stage, whose level 0 is "before".
        self._places = {cell.point: place for place, cell in experiment.layout.cells.items() if place[-1] > 0}
        self._varied = varied

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self.general.finding()

    def basis_note(self, marks: str = "Brackets") -> str:
        """Return a note on the runs, and on what the `marks` of the intervals mean."""
        return self._facts.basis_note(marks)

    def answer(self) -> Exhibit:
        """Return the effect of the change on survival, or on the usual quantity of another kind of study."""
        exhibit = self.general.exhibit_of_cases()
        if self._varied:
            exhibit = with_varied_assumptions(self.general.comparison, self._varied)
        return replace(exhibit, numbers=self.general.numbers if self._quantity else self._numbers)

    def _numbers(self) -> Iterator[NumberRow]:
        """Yield the levels before and after the change, and their differences."""
        names = [*MAIN, ATTACKS, LESSER_VIOLATIONS, VIOLENCE]
        if self._facts.risk_period:
            names.append(WHOLE_RISK)
        stage_factor = len(self._experiment.layout.factors) - 1
        for name in names:
            factorial = self._experiment.factorial(name)
            yield from level_rows(factorial)
            changes = factorial.changes(stage_factor, level=0)
            for _, place in sorted(self._places.items()):
                change = changes[place]
                if name in MAIN or change.is_known:
                    case = {**factorial.layout.cells[place].columns, "case": DIFFERENCE}
                    row = NumberRow.change(case, factorial.measure, change, BEFORE, {"case": BEFORE})
                    yield row._replace(at=case | {"case": AFTER})
        survival = self.general.factorial
        between_frameworks = [
            effect for effect in survival.from_references() if effect.factor not in survival.compared_factors
        ]
        yield from effect_rows(survival, between_frameworks)
        if len(self._places) == 2:  # add how the change moves the difference between the two frameworks
            yield from self._estimates.numbers([self._experiment.condition])
        yield from ukraine_alone_rows(survival)
        if self._varied:
            [place] = self._places.values()
            case = {**survival.layout.cells[place].columns, "case": DIFFERENCE}
            yield from varied_rows(self._varied, case, survival.measure)
        yield from self.general.comparison.cases.numbers()

    def plot(self, ax: Axes | None) -> Axes:
        """Plot survival before and after the change, and the differences of the table."""
        return plot_what_if(ax, self.general, self._varied)

    def plot_survival(self, ax: Axes | None, plain: bool = False) -> Axes:
        """Plot survival over time under each framework, without and with the change."""
        from analysis.results.plots.survival_chart import LabelledCurve, plot_curves

        studies = {BEFORE: self._facts.study, AFTER: with_changes(self._facts.study, self._facts.changes[0])}
        curves = []
        for point in self._places:
            for stage, table in self._tables.items():
                label = CURVE_NAMES[stage]
                if len(self._places) > 1:
                    label = f"{self._facts.title(TableLine('', point))}, {label}"
                days = scheduled_days(studies[stage], point)
                curves.append(
                    LabelledCurve(table, TableLine(label, point), name=label, words=label, days=days)
                )
        notes = [self.basis_note(), *self._facts.risk_notes, *self._facts.framework_definitions]
        return plot_curves(ax, curves, "" if plain else self.finding(), notes)


def answer_over_assumptions(asked: QuantityResults, varied: OverAssumptions) -> Exhibit:
    """Return the exhibit of any quantity of a single change, with its runs under other assumptions."""
    factorial = asked.comparison.factorial
    if factorial.measure.selection != asked.factorial.measure.selection:
        return asked.answer().with_notes([IN_OTHER_UNITS])
    columns = next(iter(factorial.layout.cells.values())).columns
    further_rows = list(varied_rows(varied, {**columns, "case": DIFFERENCE}, factorial.measure))
    exhibit = with_varied_assumptions(asked.comparison, varied)
    return replace(exhibit, numbers=partial(_all_rows, asked, further_rows))


def plot_what_if(ax: Axes | None, asked: QuantityResults, varied: OverAssumptions | None) -> Axes:
    """Plot the table of any quantity of a single change, with any row and line on its runs under other assumptions."""
    comparison = asked.comparison
    table, remarks = comparison.table, list[str]()
    if varied and comparison.factorial.measure.selection == asked.factorial.measure.selection:
        table = varied_table(comparison, varied)
        remarks += with_varied_assumptions(comparison, varied).results[1:2]
    axes: Axes = asked.draw_table(ax, asked.finding(), table, remarks)
    return axes


def _all_rows(asked: QuantityResults, further_rows: Sequence[NumberRow]) -> list[NumberRow]:
    return [*asked.numbers(), *further_rows]
