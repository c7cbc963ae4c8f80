"""Select from a table of estimates the effects on one outcome, which is a quantity or else a column of the runs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cache

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, EstimateTable
from analysis.estimation.estimates import NOTHING, Estimate, Floats, Paired
from analysis.estimation.estimators import (
    effect_contrast,
    linearised,
    outcome_effect,
    quantity_effect,
    ratio_contrast,
)
from analysis.estimation.quantities import RELATIVE_QUANTITIES, VIOLENCE, WAR_RISK_TO_HORIZON, mean_per_run
from analysis.estimation.quantity_names import name_of
from analysis.estimation.quantity_types import MORE_IS_BETTER
from analysis.estimation.vocabulary import Measure, Selection, vocabulary

MEANS_PER_RUN = {VIOLENCE: VIOLENCE, "days_survived": "days_in_force", "war_risk": WAR_RISK_TO_HORIZON}
"""The columns whose mean per run is a declared quantity, each with the key of that quantity."""


def outcome_of_column(column: str) -> str:
    """Return the name that means a column's mean per run. The name of a column can be that of another quantity.

    >>> outcome_of_column("violations_4"), outcome_of_column("war_risk")
    ('violations_4', 'war_risk_to_horizon')
    """
    return name_of(MEANS_PER_RUN[column]) if column in vocabulary() else column


@cache
def improvement_sign(outcome: str) -> int:
    """Return the factor that turns an effect on an outcome into an improvement; 1 if neither direction is better."""
    if outcome not in vocabulary():
        return -1 if outcome in MORE_IS_BETTER else 1
    measure = Measure.named(outcome)
    reversed_if = "lower" if measure.selection.baseline else "higher"
    return -1 if measure.better == reversed_if else 1


class OutcomeEstimates:
    """The estimates of one outcome. Design points are given by their numbers.

    An *effect* is a relative reduction compared with monitoring only: 1 minus the ratio of two levels. A quantity that
    is already a comparison with a baseline, such as the partners' contribution, is its own effect.
    An estimate is unknown if an arm that it needs has no completed runs.

    Parameters
    ----------
    outcome
        The name of a quantity, or else a column of the table's runs, which stands for its mean per run.
    set_intervals
        Whether estimates also get their 90% interval over parameter sets, which is slow.

    Attributes
    ----------
    column
        The column of which the outcome is the mean per run; empty if there is none.
    """

    def __init__(self, table: EstimateTable, outcome: str, set_intervals: bool = False) -> None:
        self.outcome = outcome
        defined = [*table.defined.values()]
        if outcome in vocabulary() or outcome in table.defined:
            selection = vocabulary(table.survival).get(outcome, Selection(outcome))
            self.column = next((name for name, key in MEANS_PER_RUN.items() if key == selection.key), "")
        else:
            selection = Selection(MEANS_PER_RUN.get(outcome, outcome))
            self.column = outcome
            defined += [] if outcome in MEANS_PER_RUN else [mean_per_run(outcome)]
        self.is_replayed = outcome in table.defined
        arms = table.distinct_arms()
        if not self.column:
            key = table.measured(selection.key).key
            arms = {(point, name): table.arms_for(key, point, "", name)[name] for point, name in arms}
        self.table = table.with_arms(
            {case: replace(arm, set_intervals=set_intervals) for case, arm in arms.items()}, defined
        )
        self.quantity = self.table.measured(selection.key)
        horizons = frozenset(point.days for point in table.points.values())
        self.measure = Measure(outcome, selection, self.quantity, horizons)
        self.is_comparison = bool(selection.baseline)
        self.baseline = selection.baseline or MONITORING_ONLY

    def level(self, point: int, arm: str = OWN) -> Estimate:
        """Return the quantity at a design point, or in one of its baselines."""
        return self.table.get(self.quantity.key, point, arm=arm)

    def difference(self, point: int) -> Estimate:
        """Return the quantity at a design point minus that in its baseline."""
        return self.table.get(self.quantity.key, point, self.baseline, self.measure.selection.arm)

    def effect(self, point: int) -> Estimate:
        """Return the effect of a design point."""
        if self.is_comparison:
            return self.measure.estimate(self.table, point) if self.arms(point) else NOTHING
        return self.reduction(point, MONITORING_ONLY, self.measure.selection.arm)

    def reduction(self, point: int, baseline: str, arm: str = OWN) -> Estimate:
        """Return the relative reduction of the quantity from a baseline to a design point, or to another arm."""
        arms = self._arms(point, baseline, arm)
        if not arms:
            return NOTHING
        if self.column:
            return outcome_effect(self.quantity, self.column, *arms)
        return quantity_effect(self.quantity, *arms)

    def added_war_risk(self, point: int) -> Estimate:
        """Return the risk of direct war within the horizon minus that with monitoring only."""
        return self.table.get(WAR_RISK_TO_HORIZON, point, MONITORING_ONLY)

    def war_risk(self, point: int, arm: str = OWN) -> Estimate:
        """Return the risk of direct war within the horizon."""
        return self.table.get(WAR_RISK_TO_HORIZON, point, arm=arm)

    def difference_between(self, point: int, other: int) -> Estimate:
        """Return the `difference` at one design point minus that at another."""
        if not (self.arms(point) and self.arms(other)):
            return NOTHING
        return self.table.between(self.quantity.key, point, other, self.baseline, self.measure.selection.arm)

    def ratio(self, point: int) -> Estimate:
        """Return the quantity at a design point divided by that in its baseline."""
        fall = self.reduction(point, self.baseline, self.measure.selection.arm)
        return Estimate(1 - fall.value, 1 - fall.high, 1 - fall.low)

    def ratio_between(self, point: int, other: int) -> Estimate:
        """Return the `ratio` at one design point divided by that at another."""
        first, second = self.arms(point), self.arms(other)
        return ratio_contrast(self.quantity, first, second) if first and second else NOTHING

    def effect_between(self, added: Sequence[int], subtracted: Sequence[int]) -> Estimate:
        """Return the sum of the effects at some design points minus their sum at as many others."""
        plus, minus = [*map(self.arms, added)], [*map(self.arms, subtracted)]
        if not (all(plus) and all(minus)):
            return NOTHING
        if not self.is_comparison:
            return effect_contrast(self.quantity, plus, minus)
        first, second = ([(self.table, point) for point in points] for points in (added, subtracted))
        return self.measure.contrast(first, second).times(len(added))

    def by_run(self, arm: Arm) -> Floats:
        """Return a number for each run, whose mean is the quantity and whose deviations are the runs' influences."""
        amount, over = self.quantity.sums(arm)
        if (over == 1).all():
            return amount
        ratio = Paired.ratio(amount, over)
        values: Floats = ratio.value + ratio.influence
        return values

    def terms(self, arm: Arm, baseline: Arm) -> tuple[Floats, Floats]:
        """Return two numbers for each paired run, such that the effect is 1 minus the ratio of their means."""
        if not self.is_comparison:
            return self.by_run(arm), self.by_run(baseline)
        key = self.measure.selection.key
        if key in RELATIVE_QUANTITIES:
            relative = linearised(key, arm, baseline)
            effects = relative.value + relative.influence
        else:
            effects = self.by_run(arm) - self.by_run(baseline)
        return 1 - effects, np.ones(len(arm))

    def arms(self, point: int) -> list[Arm]:
        """Return the two arms that the effect of a design point compares; an empty list unless it has both."""
        if point not in self.table.points or not self.measure.selection.applies(self.table, point):
            return []
        return self._arms(point, self.baseline, self.measure.selection.arm)

    def _arms(self, point: int, baseline: str, arm: str) -> list[Arm]:
        arms = self.table.points[point].arms if point in self.table.points else {}
        pair = [arms[name] for name in (arm, baseline) if name in arms]
        return pair if len(pair) == 2 and not any(map(self.quantity.lacking, pair)) else []
