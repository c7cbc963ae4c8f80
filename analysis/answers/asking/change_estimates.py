"""Estimate how changes of assumptions move the results of a comparison."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from analysis.answers.main_table import MainTable
from analysis.answers.number_rows import POINTS, NumberRow
from analysis.answers.tidy import Selection
from analysis.estimation.arms import Arm
from analysis.estimation.chosen_quantity import chosen_quantity
from analysis.estimation.estimate_table import (
    CONTRIBUTION,
    OWN,
    UKRAINE_ALONE,
    EstimateTable,
    measured_quantity,
)
from analysis.estimation.estimates import NOTHING, Estimate
from analysis.estimation.estimators import have_same_periods, linear_combination
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, QUANTITIES, SURVIVAL_TO_HORIZON
from analysis.estimation.quantity_types import Quantity

BEFORE = "before"
AFTER = "after"
DIFFERENCE = "difference"
CASES = (BEFORE, AFTER, DIFFERENCE)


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
        return (
            SURVIVAL_TO_HORIZON
            if SURVIVAL_TO_HORIZON in (self.facts.table.survival, self.after.survival)
            else ONE_YEAR_SURVIVAL
        )

    @property
    def _main(self) -> Quantity:
        """The quantity of the main result: survival or, in talks, that of the study."""
        study = self.facts.study
        name = study.declaration.default_quantity and chosen_quantity(study)
        return self.facts.table.measured(name or self.survival)

    @property
    def own_outcomes(self) -> tuple[str, ...]:
        """The outcomes that the user's agents report before the change, after it, or in both cases."""
        return (*self.facts.table.own_outcomes, *self.after.own_outcomes)

    def changed(self, point: int, change: int) -> int:
        """Return the design point of a framework after one of the changes."""
        return point * len(self.changes) + change

    def move(self, key: str | Quantity, change: int, arms: Sequence[tuple[int, str]]) -> Estimate:
        """Estimate how a change moves the level of one arm, or the difference between two."""
        before = [self.facts.table.points[point].arms[arm] for point, arm in arms]
        after = [self.after.points[self.changed(point, change)].arms[arm] for point, arm in arms]
        return _change(key, before, after)

    def lead_after(self, change: int, arms: Sequence[tuple[int, str]]) -> Estimate:
        """Estimate survival in one arm minus that in another after a change, as one of all the changes."""
        first, second = (self.after.points[self.changed(point, change)].arms[arm] for point, arm in arms)
        return linear_combination(self.survival, [first], [second]).corrected(len(self.changes))

    @cached_property
    def answer_arms(self) -> list[tuple[int, str]]:
        """The (design point, arm) pairs whose difference in survival is the main result."""
        points = list(self.facts.table.points)
        main_point = self.facts.described_point
        if len(points) == 2:
            first, second = points
            return [(second, OWN), (first, OWN)]
        return [(main_point, OWN), (main_point, UKRAINE_ALONE)]

    @property
    def name(self) -> str:
        """The main result in words."""
        first_point, _ = self.answer_arms[0]
        second_point, baseline = self.answer_arms[1]
        if baseline:
            return f"the {CONTRIBUTION}"
        return f"survival under {self.facts.subject(first_point)} minus {self.facts.subject(second_point)}"

    @cached_property
    def before(self) -> Estimate:
        """The main result without any change."""
        first, second = (self.facts.table.points[point].arms[arm] for point, arm in self.answer_arms)
        return linear_combination(self._main, [first], [second])

    @cached_property
    def moves(self) -> list[Estimate]:
        """How far each change moves the main result."""
        return [self.move(self._main, change, self.answer_arms) for change in range(len(self.changes))]

    @cached_property
    def ranked(self) -> list[int]:
        """The changes, from the one that moves the main result most."""
        return sorted(range(len(self.changes)), key=lambda change: -abs(self.moves[change].value))

    def stages(
        self, selection: Selection, point: int, change: int = 0
    ) -> tuple[Estimate, Estimate, Estimate]:
        """Return a quantity before and after a change, and the paired difference."""
        key = selection.key
        changed_point = self.changed(point, change)
        is_user_outcome = key in self.own_outcomes

        def estimate(table: EstimateTable, design_point: int) -> Estimate:
            if is_user_outcome and key not in table.own_outcomes:
                return NOTHING
            return selection.estimate(table, design_point)

        before = estimate(self.facts.table, point)
        after = estimate(self.after, changed_point)
        can_be_paired = is_user_outcome or key in QUANTITIES
        if not (before.is_known and after.is_known and can_be_paired):
            return before, after, NOTHING
        old_arms = self.facts.table.recorded(key, point, selection.baseline, selection.arm)
        new_arms = self.after.recorded(key, changed_point, selection.baseline, selection.arm)
        quantity = measured_quantity(key, self.own_outcomes)
        return before, after, _change(quantity, [*old_arms.values()], [*new_arms.values()])

    def numbers(self, conditions: Sequence[str]) -> Iterator[NumberRow]:
        """Yield the main result, and how far each change moves it. `conditions` are the changes in words."""
        (point, _), (other_point, baseline) = self.answer_arms
        points = self.facts.table.points
        framework = {"framework": points[point].framework}
        yield NumberRow(
            case={"case": BEFORE},
            quantity=self.name.removeprefix("the "),
            unit=POINTS,
            estimate=self.before,
            key="contribution" if baseline else "survival",
            at=framework | {"case": BEFORE},
            versus=None if baseline else {"framework": points[other_point].framework},
        )
        for condition, settings, move in zip(conditions, self.changes, self.moves, strict=True):
            change = " ".join(f"{key} {value}" for key, value in settings.items())
            yield NumberRow(
                case={"case": condition},
                quantity=f"change in {self.name}",
                unit=POINTS,
                estimate=move.corrected(len(conditions)).monte_carlo,
                compared_with=BEFORE,
                key="contribution" if baseline else "survival_difference",
                at=framework | {"case": change if self.changes[1:] else AFTER},
                versus={"case": BEFORE},
            )


def _change(key: str | Quantity, before: Sequence[Arm], after: Sequence[Arm]) -> Estimate:
    """Estimate (new arm - new baseline) - (old arm - old baseline); unknown if the change moves the quantity's period.

    `before` and `after` each list an arm, and then its baseline if it has one.
    """
    if not have_same_periods(key, before, after):
        return NOTHING
    return linear_combination(key, [after[0], *before[1:]], [before[0], *after[1:]])
