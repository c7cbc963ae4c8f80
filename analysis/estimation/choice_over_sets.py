"""Estimate how a chosen option fares against its rivals and its limits, over sets of assumptions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np
import pandas as pd

from analysis.estimation.estimates import (
    FEWEST_CHANGED_RUNS,
    NOTHING,
    Estimate,
    Floats,
    Paired,
    mean_estimate,
)
from analysis.estimation.goal import BLOCK, OPTION, Goal, Limit
from analysis.estimation.over_assumptions import AtEnds, OverAssumptions, varies
from analysis.estimation.verdicts import SmallAmount
from analysis.estimation.vocabulary import Measure

MOST_EXTREME = 0.02
"""The share of the sets at either end that could decide a correlation alone."""


class ChoiceOverSets:
    """The `runs` of some options, with a block for each set and the columns of `Goal.contributions`.

    `sets` counts those in which all quantities are defined under all options. The `undefined_sets` are left out.
    """

    def __init__(self, goal: Goal, runs: Mapping[int, pd.DataFrame], assumptions: int) -> None:
        self._goal, self._assumptions = goal, assumptions
        undefined = {block for each in runs.values() for block in each.loc[each.isna().any(axis=1), BLOCK]}
        self._runs = {option: each[~each[BLOCK].isin(undefined)] for option, each in runs.items()}
        self.sets = int(next(iter(self._runs.values()))[BLOCK].nunique())
        self.undefined_sets = len(undefined)

    def _amounts(self, measure: Measure, option: int) -> Floats:
        """Return a quantity under an option, with a row for each set and a column for each run."""
        return np.asarray(self._runs[option][measure.name], np.float64).reshape(max(self.sets, 1), -1)

    def mean(self, measure: Measure, option: int) -> Estimate:
        """Estimate a quantity under an option, pooled over the sets."""
        return _mean(self._amounts(measure, option)).within(*measure.bounds)

    def difference(self, option: int, other: int) -> Estimate:
        """Estimate the quantity to improve under one option minus that under another, pooled over the sets."""
        measure = self._goal.measure
        return _difference(self._amounts(measure, option), self._amounts(measure, other), measure)

    def against(self, option: int, other: int) -> OverAssumptions:
        """Return how the `difference` between two options varies from set to set."""
        measure = self._goal.measure
        effects = self._amounts(measure, option) - self._amounts(measure, other)
        return OverAssumptions(
            self._assumptions, effects, end_effects={}, ranges={}, event=measure.quantity.most
        )

    def share_over(self, limit: Limit, option: int) -> Estimate:
        """Estimate the share of the sets in which an option breaks a limit."""
        if not self.sets:
            return NOTHING
        excess = np.asarray(limit.excess(self._amounts(limit.measure, option)))
        return OverAssumptions(self._assumptions, excess, end_effects={}, ranges={}).share(1)

    def regret(self) -> tuple[float, float]:
        """Return a lower and an upper bound on what the best option of each set would add to the first, on average."""
        gains = self._goal.sign * np.array(
            [self._amounts(self._goal.measure, option) for option in self._runs]
        )
        low, high = regret(gains)
        return max(0.0, mean_estimate(low).low), float(high.mean())


def by_effect_on_mean(sets: pd.DataFrame, amounts: Floats) -> list[str]:
    """Return assumptions in the order of their correlation with a quantity; none if that never varies.

    Both arguments have a row for each set. Ranks would miss what drives the few sets that carry most of a risk, so
    only the `MOST_EXTREME` sets are pulled in.
    """
    if not varies(amounts):
        return []
    means = pd.Series(amounts.mean(axis=1))
    tamed = means.clip(*means.quantile([MOST_EXTREME, 1 - MOST_EXTREME]).tolist())
    correlations = sets.corrwith(tamed if tamed.nunique() > 1 else means).abs()
    return list(correlations.dropna().sort_values(ascending=False, kind="stable").index)


def at_ends(runs: pd.DataFrame, measure: Measure, keys: Sequence[str], small: SmallAmount) -> list[AtEnds]:
    """Estimate a quantity at both ends of some assumptions, the largest difference first. Its interval is simultaneous.

    The options of the `runs` are the low and then the high end of each of the `keys`, all on the same sets.
    """
    amounts = runs[measure.name].to_numpy().reshape(runs[OPTION].nunique(), runs[BLOCK].nunique(), -1)
    tried = [
        AtEnds(
            key=key,
            at_low=_mean(low).within(*measure.bounds),
            at_high=_mean(high).within(*measure.bounds),
            difference=_difference(high, low, measure).corrected(len(keys)),
            small=small,
        )
        for key, low, high in zip(keys, amounts[::2], amounts[1::2], strict=True)
    ]
    return sorted(
        (ends for ends in tried if ends.difference.is_known), key=lambda ends: -abs(ends.difference.value)
    )


def _mean(amounts: Floats) -> Estimate:
    """Estimate the mean of amounts that have a row for each set."""
    if not amounts.size:
        return NOTHING
    return replace(Paired.mean(amounts.mean(axis=1)).to_estimate(few=0), runs=amounts.size)


def _difference(first: Floats, second: Floats, measure: Measure) -> Estimate:
    """Estimate a paired difference. The margin is at least three events, since a sample can miss a rare one."""
    if not first.size:
        return NOTHING
    estimate = Paired.mean((first - second).mean(axis=1)).as_difference().to_estimate(few=0)
    margin = FEWEST_CHANGED_RUNS * measure.quantity.most / first.size
    return replace(estimate.with_least_margin(margin), runs=first.size, counts_runs=measure.quantity.share)


class Regret(NamedTuple):
    """For each set of assumptions, a low and a high estimate of what the best rival would add to an option."""

    low: Floats
    high: Floats


def regret(gains: Floats) -> Regret:
    """Bracket the regret of the first option, as the folders of release 3.0 and earlier show it.

    `gains` is (options, sets, runs). The best of several noisy means is too high even if all options are equal. A rival
    that half of the runs pick and the other half score is never too good on average. The true mean lies in between.
    """
    leads = gains - gains[0]
    halves = np.stack([leads[..., ::2].mean(axis=2), leads[..., 1::2].mean(axis=2)])
    picked = halves.argmax(axis=1, keepdims=True)
    held_out = np.take_along_axis(halves[::-1], picked, axis=1)
    return Regret(low=held_out.mean(axis=(0, 1)), high=leads.mean(axis=2).max(axis=0))
