"""The answer of a study that names no quantity: the general answer about survival, with further numbers."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit import Exhibit
from analysis.answers.main_table import MainTable
from analysis.answers.number_rows import NumberRow, level_rows
from analysis.answers.other_outcomes import ATTACKS, KINDS, LESSER_VIOLATIONS, VIOLENCE
from analysis.answers.ranking import COST, FIRST_POINT, WORTHWHILE, Ranking
from analysis.estimation.quantities import QUANTITIES
from analysis.estimation.verdicts import is_change
from analysis.results.quantity_results import QuantityResults
from analysis.results.range_results import main_ranking
from environment.support.formatting import format_points

if TYPE_CHECKING:
    from matplotlib.axes import Axes


class UsualAnswer:
    """The exhibit of ``about("survival")``. Its numbers also have the columns of the main table."""

    def __init__(self, experiment: Experiment, table: MainTable, quantity: str = "survival") -> None:
        self._experiment = experiment
        self._table = table
        self.general = QuantityResults(experiment, quantity)
        self._factors = experiment.layout.factors

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self.general.finding()

    def answer(self) -> Exhibit:
        """Return the exhibit."""
        return replace(self.general.exhibit_of_cases(), numbers=self._numbers)

    def _numbers(self) -> Iterator[NumberRow]:
        yield from self.general.numbers()
        if len(self._factors) <= 1:
            yield from table_numbers(self._table, self._experiment)

    def plot(self, ax: Axes | None) -> Axes:
        """Plot survival in each case, and the differences of the table."""
        axes: Axes = self.general.draw(ax, self.finding())
        return axes


class RankingAnswer(UsualAnswer):
    """The usual answer with its cases in the order of their change in survival."""

    def __init__(self, experiment: Experiment, ranking: Ranking) -> None:
        super().__init__(experiment.ranked_by("survival"), ranking)
        self._ranking = ranking

    def answer(self) -> Exhibit:
        """Return the exhibit, with a note on the cheapest of the worthwhile gains."""
        return super().answer().with_notes([self._cheapest_note()])

    def _cheapest_note(self) -> str:
        ranking = self._ranking
        if ranking.of_losses or not ranking.worthwhile:
            return ""
        cheapest, *dearer = ranking.worthwhile
        names = [ranking.label(cheapest)]
        small = QUANTITIES[COST].small_amount(ranking.table.get(COST, cheapest).value)
        if dearer and not is_change(ranking.table.between(COST, dearer[0], cheapest), small):
            names.append(ranking.label(dearer[0]))
        cases = " or, at a cost that is not clearly higher, ".join(f"“{name}”" for name in names)
        return f"Cheapest clear gain of at least {format_points(WORTHWHILE)} points: {cases}."

    def _numbers(self) -> Iterator[NumberRow]:
        ranking = self._ranking
        experiment = Experiment.of(ranking)
        survival = experiment.factorial("survival")
        yield from level_rows(survival)
        first, *others = survival.layout.cells
        for place in others:
            cell = survival.layout.cells[place]
            change = survival.simultaneous([place], [first], len(others))
            start, versus = ranking.label(FIRST_POINT), survival.layout.cells[first].columns
            yield NumberRow.change(cell.columns, survival.measure, change, start, versus)
        yield from table_numbers(ranking, experiment)
        for name in (ATTACKS, LESSER_VIOLATIONS, VIOLENCE, *KINDS):
            yield from level_rows(experiment.factorial(name))
        yield from self.general.comparison.cases.numbers()


def table_numbers(table: MainTable, experiment: Experiment) -> Iterator[NumberRow]:
    """Yield the levels of a main table's quantities, and the numbers of any ranges."""
    for key, baseline, _ in table.listed_quantities:
        yield from level_rows(experiment.factorial(key, baseline))
    if ranking := main_ranking(table):
        yield from ranking.numbers()
