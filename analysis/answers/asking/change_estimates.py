"""Estimate how changes of assumptions move the results of a comparison."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from analysis.answers.exports.number_rows import POINTS, NumberRow
from analysis.answers.exports.tidy import Selection
from analysis.answers.words.main_table import MainTable
from analysis.estimation.estimate_table import (
    CONTRIBUTION,
    OWN,
    UKRAINE_ALONE,
    EstimateTable,
    measured_quantity,
)
from analysis.estimation.estimates import NOTHING, Estimate
from analysis.estimation.estimators import linear_combination
from analysis.estimation.quantities import HOLDS, LASTS, QUANTITIES, Arm

if TYPE_CHECKING:
    pass

CHANGE = "change"
"""Name of the chart, and of the swept parameter that numbers several changes. It varies fastest."""
BEFORE, AFTER, DIFFERENCE = CASES = ("before", "after", "difference")


@dataclass(frozen=True)
class ChangeEstimates:
    """A comparison, and the estimates `after` each of its ``changes``.

    The *main result* is the partners' contribution or, for two frameworks, the difference in their survival.
    """

    facts: MainTable
    after: EstimateTable

    @property
    def changes(self) -> Sequence[Mapping[str, Any]]:
        """The settings of each change."""
        return self.facts.changes

    @property
    def survival(self) -> str:
        """The key of survival to the longer horizon."""
        return LASTS if LASTS in (self.facts.table.survival, self.after.survival) else HOLDS

    @property
    def own_outcomes(self) -> tuple[str, ...]:
        """The outcomes that the user's agents report before the change, after it, or in both cases."""
        return (*self.facts.table.own_outcomes, *self.after.own_outcomes)

    def changed(self, point: int, change: int) -> int:
        """Return the design point of a framework after one of the changes."""
        return point * len(self.changes) + change

    def move(self, key: str, change: int, arms: Sequence[tuple[int, str]]) -> Estimate:
        """Estimate how a change moves the level of one arm, or the difference between two."""
        return linear_combination(key, *self.terms(change, arms))

    def terms(self, change: int, arms: Sequence[tuple[int, str]]) -> tuple[list[Arm], list[Arm]]:
        """Return the runs that `move` adds, and those that it subtracts."""
        before = [self.facts.table.points[point].arms[arm] for point, arm in arms]
        after = [self.after.points[self.changed(point, change)].arms[arm] for point, arm in arms]
        return [after[0], *before[1:]], [before[0], *after[1:]]

    @cached_property
    def answer_arms(self) -> list[tuple[int, str]]:
        """The (design point, arm) pairs whose difference in survival is the main result."""
        points, named = [*self.facts.table.points], self.facts.named
        return (
            [(points[1], OWN), (points[0], OWN)]
            if len(points) == 2
            else [(named, OWN), (named, UKRAINE_ALONE)]
        )

    @property
    def name(self) -> str:
        """The main result in words."""
        (first, _), (second, baseline) = self.answer_arms
        subject = self.facts.subject
        return (
            f"the {CONTRIBUTION}" if baseline else f"survival under {subject(first)} minus {subject(second)}"
        )

    @cached_property
    def before(self) -> Estimate:
        """The main result without any change."""
        first, second = (self.facts.table.points[point].arms[arm] for point, arm in self.answer_arms)
        return linear_combination(self.survival, [first], [second])

    @cached_property
    def moves(self) -> list[Estimate]:
        """How far each change moves the main result."""
        return [self.move(self.survival, k, self.answer_arms) for k in range(len(self.changes))]

    @cached_property
    def ranked(self) -> list[int]:
        """The changes, from the one that moves the main result most."""
        return sorted(range(len(self.changes)), key=lambda change: -abs(self.moves[change].value))

    def stages(
        self, selection: Selection, point: int, change: int = 0
    ) -> tuple[Estimate, Estimate, Estimate]:
        """Return a quantity before and after a change, and the paired difference."""
        tables = (self.facts.table, point), (self.after, self.changed(point, change))
        is_own = selection.key in self.own_outcomes
        before, after = (
            NOTHING if is_own and selection.key not in table.own_outcomes else selection.estimate(table, at)
            for table, at in tables
        )
        if not (before.is_known and after.is_known and (is_own or selection.key in QUANTITIES)):
            return before, after, NOTHING
        old, new = (
            [*table.recorded(selection.key, at, selection.baseline, selection.arm).values()]
            for table, at in tables
        )
        quantity = measured_quantity(selection.key, self.own_outcomes)
        return before, after, linear_combination(quantity, [new[0], *old[1:]], [old[0], *new[1:]])

    def numbers(self, conditions: Sequence[str]) -> Iterator[NumberRow]:
        """Yield the main result, and how far each change moves it. `conditions` are the changes in words."""
        yield NumberRow({"case": BEFORE}, self.name.removeprefix("the "), POINTS, self.before)
        for number in self.ranked:
            move = self.moves[number].corrected(len(conditions)).monte_carlo
            yield NumberRow({"case": conditions[number]}, f"change in {self.name}", POINTS, move, BEFORE)
