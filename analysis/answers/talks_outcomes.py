"""The outcomes that accompany the quantity of talks: whether a deal is signed and lasts, and at what price."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property

from analysis.answers.asking.experiment import Experiment
from analysis.answers.case_table import TableCase
from analysis.answers.exhibit_table import Column, ExhibitTable
from analysis.answers.other_outcomes import CasePair, HasLevel, Movement, OtherOutcomes
from analysis.estimation.talks_quantities import (
    AGREED,
    CEDED,
    EXPECTED_GAIN,
    LASTING,
    LEAVES_DONETSK,
    TALKS_WAR_RISK,
)

HEADS = {
    AGREED: "signed",
    LASTING: "signed and lasting",
    CEDED: "Donetsk ceded outright",
    TALKS_WAR_RISK: "risk of direct war",
}
"""The columns of a table of talks, in their order. All describe the first attempt, and are shares of all talks."""
LABELS = HEADS | {LASTING: "deals that are signed and last", LEAVES_DONETSK: "Donetsk ceded or left"}
"""The names of the outcomes under "Also"."""
MOST_COLUMNS = 3
NO_RISK = "none, assumed"


class TalksOutcomes(OtherOutcomes):
    """The main outcomes of talks, apart from the asked ones, between some pairs of cases."""

    def _names(self) -> Sequence[str]:
        """Return the outcomes that can be better or worse. Land that nearly every deal gives up repeats "signed"."""
        repeats_signed = self._experiment.facts.closing_sentence(self._experiment.layout)
        land = [CEDED] if repeats_signed else [CEDED, LEAVES_DONETSK]
        return _stored(self._experiment, [LASTING, TALKS_WAR_RISK, *land])

    @classmethod
    def exported(cls, experiment: Experiment) -> Sequence[str]:
        """Return the columns of the table, any loss of the land, and Ukraine's expected gain."""
        names = _stored(experiment, [*HEADS, LEAVES_DONETSK, EXPECTED_GAIN])
        return [name for name in names if experiment.factorial(name).known]

    def _label(self, name: str) -> str:
        return LABELS[name]

    def _adds_something(self, name: str, movement: Movement) -> bool:
        """Return whether a movement is more than a further gain that a column shows."""
        if name in self._compared_keys:  # the result has its difference from a baseline
            return False
        is_plain_gain = movement.is_better and not self._is_asked_worse(movement.pair)
        return not (is_plain_gain and name in self.column_names)

    def _is_asked_worse(self, pair: CasePair) -> bool:
        """Return whether an asked level clearly worsens. Agreement itself is neither better nor worse."""
        return any(each.better for each in self._asked_levels) and super()._is_asked_worse(pair)

    @cached_property
    def column_names(self) -> list[str]:
        """The first three of `HEADS` that are not asked for, and that the runs have."""
        names = [name for name in HEADS if name not in self._asked_keys] if self._has_columns else []
        known = [name for name in _stored(self._experiment, names) if self._experiment.factorial(name).known]
        return known[:MOST_COLUMNS]

    def columns(self, cases: Sequence[HasLevel]) -> list[Column]:
        """Return the levels of the `column_names` in some cases."""
        return [self._column(name, cases) for name in self.column_names]

    def _column(self, name: str, cases: Sequence[HasLevel]) -> Column:
        factorial = self._experiment.factorial(name)
        levels = [case.level(factorial).value for case in cases]
        column = Column.of_levels(HEADS[name], factorial.measure.unit, levels)
        if name != TALKS_WAR_RISK:
            return column
        rows = zip(cases, levels, column.cells, strict=True)
        cells = [
            NO_RISK if level == 0 and self._excludes_combat(case) else cell for case, level, cell in rows
        ]
        return column._replace(cells=cells)

    def _excludes_combat(self, case: HasLevel) -> bool:
        """Return whether no partner is asked to fight in a row of the table."""
        if not isinstance(case, TableCase):
            return False
        facts, cell = self._experiment.facts, self._experiment.layout.cells[case.place]
        return bool(case.arm) or (cell.table is facts.table and facts.excludes_combat(cell.point))

    def added_to(self, table: ExhibitTable, cases: Sequence[HasLevel]) -> ExhibitTable:
        """Return a table with the `columns`. An asked quantity that is one of `HEADS` keeps its place among them."""
        order = list(HEADS)
        asked = next((key for key in order if key in self._asked_keys), None)
        if asked is None:
            return super().added_to(table, cases)
        position = sum(order.index(name) < order.index(asked) for name in self.column_names)
        columns = self.columns(cases)
        return replace(table, level_head=HEADS[asked], leading=columns[:position], further=columns[position:])


def _stored(experiment: Experiment, names: Sequence[str]) -> list[str]:
    """Return the quantities whose columns the runs have. Those of earlier releases lack the risk of war."""
    points = [cell.table.points[cell.point] for cell in experiment.layout.cells.values()]
    arms = [arm for point in points for arm in point.arms.values()]
    return [name for name in names if not any(map(experiment.factorial(name).measure.quantity.lacking, arms))]
