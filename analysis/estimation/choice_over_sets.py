"""Estimate how a chosen option fares against its rivals and its limits, over sets of assumptions."""

from __future__ import annotations

from collections.abc import Mapping

import numpy as np
import pandas as pd

from analysis.estimation.choice import regret
from analysis.estimation.estimates import Estimate, Floats, mean_estimate
from analysis.estimation.goal import BLOCK, Goal, Limit
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.estimation.vocabulary import Measure


class ChoiceOverSets:
    """The `runs` of some options, the choice first, with a block for each set and the columns of `Goal.contributions`.

    `sets` counts those in which all quantities are defined under all options. The others are left out.
    """

    def __init__(self, goal: Goal, runs: Mapping[int, pd.DataFrame], assumptions: int) -> None:
        self._goal, self._assumptions = goal, assumptions
        undefined = {block for each in runs.values() for block in each.loc[each.isna().any(axis=1), BLOCK]}
        self._runs = {option: each[~each[BLOCK].isin(undefined)] for option, each in runs.items()}
        self._choice = next(iter(runs))
        self.sets = int(self._runs[self._choice][BLOCK].nunique())

    def _amounts(self, measure: Measure, option: int) -> Floats:
        """Return a quantity under an option, with a row for each set and a column for each run."""
        return np.asarray(self._runs[option][measure.name], np.float64).reshape(self.sets, -1)

    def against(self, option: int) -> OverAssumptions:
        """Return the quantity to improve under the choice minus that under another option."""
        measure = self._goal.measure
        effects = self._amounts(measure, self._choice) - self._amounts(measure, option)
        return OverAssumptions(
            self._assumptions, effects, end_effects={}, ranges={}, event=measure.quantity.most
        )

    def share_over(self, limit: Limit, option: int) -> Estimate:
        """Estimate the share of the sets in which an option breaks a limit."""
        excess = np.asarray(limit.excess(self._amounts(limit.measure, option)))
        return OverAssumptions(self._assumptions, excess, end_effects={}, ranges={}).share(1)

    def regret(self) -> tuple[float, float]:
        """Return a lower and an upper bound on what the best option of each set would add, on average."""
        gains = self._goal.sign * np.array(
            [self._amounts(self._goal.measure, option) for option in self._runs]
        )
        low, high = regret(gains)
        return max(0.0, mean_estimate(low).low), float(high.mean())
