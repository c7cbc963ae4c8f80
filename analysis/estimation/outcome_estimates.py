"""Select from a table of estimates the comparisons of one outcome, which is a column of the runs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, EstimateTable
from analysis.estimation.estimates import NOTHING, Estimate
from analysis.estimation.estimators import effect_contrast, outcome_effect, ratio_contrast
from analysis.estimation.quantities import VIOLENCE, WAR_BY, mean_per_run

MEANS_PER_RUN = {VIOLENCE: VIOLENCE, "days_survived": "days_in_force", "war_risk": WAR_BY}
"""The outcomes whose mean per run is a declared quantity, each with the key of that quantity."""


class OutcomeEstimates:
    """The estimates of one outcome's mean per run, with Monte Carlo intervals only.

    An *effect* is a relative reduction: 1 minus the ratio of two means. Design points are given by their numbers.
    An estimate is unknown if an arm that it needs has no completed runs.

    Parameters
    ----------
    table
        A table whose runs have the column `outcome`.
    """

    def __init__(self, table: EstimateTable, outcome: str) -> None:
        self.outcome = outcome
        self._key = MEANS_PER_RUN.get(outcome, outcome)
        arms = {case: replace(arm, set_intervals=False) for case, arm in table.distinct_arms().items()}
        undeclared = [] if outcome in MEANS_PER_RUN else [mean_per_run(outcome)]
        self._table = table.with_arms(arms, undeclared)
        self._quantity = self._table.measured(self._key)

    def level(self, point: int, arm: str = OWN) -> Estimate:
        """Return the mean at a design point, or in one of its baselines."""
        return self._table.get(self._key, point, arm=arm)

    def difference(self, point: int) -> Estimate:
        """Return the mean at a design point minus the mean with monitoring only."""
        return self._table.get(self._key, point, MONITORING_ONLY)

    def effect(self, point: int, baseline: str = MONITORING_ONLY, arm: str = OWN) -> Estimate:
        """Return the effect of a design point, or of another arm, compared with a baseline."""
        arms = self._arms(point, baseline, arm)
        return outcome_effect(self._quantity, self.outcome, *arms) if arms else NOTHING

    def added_war_risk(self, point: int) -> Estimate:
        """Return the risk of direct war within the horizon minus that with monitoring only."""
        return self._table.get(WAR_BY, point, MONITORING_ONLY)

    def war_risk(self, point: int, arm: str = OWN) -> Estimate:
        """Return the risk of direct war within the horizon."""
        return self._table.get(WAR_BY, point, arm=arm)

    def difference_between(self, point: int, other: int) -> Estimate:
        """Return the `difference` at one design point minus that at another."""
        if not (self._arms(point) and self._arms(other)):
            return NOTHING
        return self._table.between(self._key, point, other, MONITORING_ONLY)

    def ratio_between(self, point: int, other: int) -> Estimate:
        """Return the ratio of the mean to that with monitoring only, divided by the same ratio at another point."""
        first, second = self._arms(point), self._arms(other)
        return ratio_contrast(self._quantity, first, second) if first and second else NOTHING

    def effect_between(self, added: Sequence[int], subtracted: Sequence[int]) -> Estimate:
        """Return the sum of the effects at some design points minus their sum at as many others."""
        plus = [self._arms(point) for point in added]
        minus = [self._arms(point) for point in subtracted]
        return effect_contrast(self._quantity, plus, minus) if all(plus) and all(minus) else NOTHING

    def _arms(self, point: int, baseline: str = MONITORING_ONLY, arm: str = OWN) -> list[Arm]:
        """Return an arm and its baseline; an empty list unless both have completed runs."""
        arms = self._table.points[point].arms if point in self._table.points else {}
        return [arms[arm], arms[baseline]] if arm in arms and baseline in arms else []
