"""Estimate how the effect of a change on a quantity depends on the assumptions.

Sets of all assumptions give the range of the effect and the share of its sign. A few sets have huge effects, so the
assumptions are ordered by rank correlation. Among over 200, some lead by chance. An assumption therefore counts as
deciding only if other runs, at both ends of its range, confirm it.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.estimation.between_sets import DRAWS, SEED, intraclass_correlation, posterior_means
from analysis.estimation.estimates import Estimate, Floats, mean_estimate
from analysis.estimation.estimators import PERCENTILES
from analysis.estimation.reported import FEWEST_CHANGED_RUNS, NORMAL_95
from analysis.estimation.verdicts import SMALL_SHARE, SmallAmount, is_change
from experiments.uncertainty.parameter_sets import BLOCK

MOST_NAMED = 2
DECIDING_FRACTION = 0.25
"""The part of the effect's 90% range that one assumption must span to stand out, unless it reverses the sign."""
RESAMPLES = 100
"""The bootstrap samples of the sets that give the error of the share of gains."""


class AtEnds(NamedTuple):
    """The effect of a change at both ends of one assumption's range, and the high end's minus the low end's."""

    key: str
    at_low: Estimate
    at_high: Estimate
    difference: Estimate
    small: SmallAmount = SMALL_SHARE

    @property
    def reverses(self) -> bool:
        """Whether the change is a rise at one end and a fall at the other."""
        are_changes = is_change(self.at_low, self.small) and is_change(self.at_high, self.small)
        return are_changes and self.at_low.value * self.at_high.value < 0


def by_influence(points: pd.DataFrame, set_effects: Floats) -> list[str]:
    """Return the assumptions in the order of their rank correlation with the effect; none if that never varies.

    `points` has a column for each assumption, and `set_effects` the effect in each pair of runs. Both have a row for
    each set. Sets without a defined effect are left out.
    """
    if not varies(set_effects):
        return []
    is_defined = np.isfinite(set_effects).all(axis=1)
    effect_ranks = pd.Series(set_effects[is_defined].mean(axis=1)).rank()
    correlations = np.corrcoef(points[is_defined].rank().T, effect_ranks)[-1, :-1]
    return list(points.columns[np.argsort(-np.abs(correlations), kind="stable")])


def varies(set_effects: Floats) -> bool:
    """Return whether the mean effect differs between any two sets."""
    means = set_effects.mean(axis=1)
    return len(np.unique(means[np.isfinite(means)])) > 1


@dataclass(frozen=True, eq=False)
class OverAssumptions:
    """The effect of a change on a quantity under other assumptions, as a difference. The defaults suit survival.

    Attributes
    ----------
    assumptions : int
        The number of assumptions that each set draws.
    set_effects : ndarray
        (sets, pairs): the effect in each pair of runs.
    end_effects : mapping
        For each assumption that was tried, (2, blocks): the mean effect in each block of runs, at its low and its high
        end. All have the same random numbers, and none has those of the sets.
    ranges : mapping
        The two ends of each of these assumptions.
    small : SmallAmount
        The size below which an effect does not matter.
    event : float
        What one rare event adds to a run.
    gain_sign : int
        -1 if a fall of the quantity is a gain, and otherwise 1.
    undefined_sets : int
        The number of further sets, in which the quantity has no value before or after the change.
    """

    assumptions: int
    set_effects: Floats = field(repr=False)
    end_effects: Mapping[str, Floats] = field(repr=False)
    ranges: Mapping[str, tuple[float, ...]]
    small: SmallAmount = SMALL_SHARE
    event: float = 1.0
    gain_sign: int = 1
    undefined_sets: int = 0

    @property
    def sets(self) -> int:
        """The number of sets of assumptions."""
        return len(self.set_effects)

    @cached_property
    def _draws(self) -> Floats:
        return _true_effects(self.set_effects)

    @cached_property
    def effect(self) -> Estimate:
        """The mean effect over the sets, with its 90% range in ``p05`` and ``p95``."""
        p05, p95 = np.quantile(self._draws, PERCENTILES)
        mean = self._mean_effect(self.set_effects.mean(axis=1), runs=self.set_effects.size)
        return replace(mean, p05=float(p05), p95=float(p95), runs=self.set_effects.size)

    def share(self, sign: int) -> Estimate:
        """Estimate the share of the sets in which the change is a rise (`sign` is 1) or a fall (-1)."""
        value = float(np.mean(sign * self._draws > 0))
        error = float(np.std([np.mean(sign * draws > 0) for draws in self._resampled_draws], ddof=1))
        margin = max(NORMAL_95 * error, 3 / self.sets)  # the rule of three, where all sets agree
        return Estimate(value, value - margin, value + margin, error).within(0, 1)

    @cached_property
    def _resampled_draws(self) -> list[Floats]:
        choices = np.random.default_rng(SEED).integers(self.sets, size=(RESAMPLES, self.sets))
        return [_true_effects(self.set_effects[chosen], least=DRAWS // 4) for chosen in choices]

    @cached_property
    def tried(self) -> list[AtEnds]:
        """The assumptions that were run at their ends, the largest difference first. Its interval is simultaneous."""
        tried = []
        for key, (low, high) in self.end_effects.items():
            mean = partial(self._mean_effect, runs=BLOCK * len(low))
            difference = mean(high - low).corrected(len(self.end_effects))
            tried.append(AtEnds(key, mean(low), mean(high), difference, self.small))
        return sorted(tried, key=lambda ends: -abs(ends.difference.value))

    @property
    def deciding(self) -> list[AtEnds]:
        """At most two assumptions whose ends clearly differ, by much of the effect's range or in their sign."""
        least_difference = DECIDING_FRACTION * (self.effect.p95 - self.effect.p05)
        confirmed = [ends for ends in self.tried if is_change(ends.difference, self.small)]
        deciding = [
            ends for ends in confirmed if ends.reverses or abs(ends.difference.value) >= least_difference
        ]
        return deciding[:MOST_NAMED]

    def to_dict(self) -> dict[str, Any]:
        """Return the findings as data for JSON. Estimates have their 95% Monte Carlo limits."""
        tried = [
            {
                "key": ends.key,
                "range": list(self.ranges[ends.key]),
                "deciding": ends in self.deciding,
                **ends.at_low.columns("at_low"),
                **ends.at_high.columns("at_high"),
                **ends.difference.columns("difference"),
            }
            for ends in self.tried
        ]
        has_range = not math.isnan(self.effect.exported.p05)
        return {
            "assumptions": self.assumptions,
            "sets": self.sets,
            **self.effect.columns("change"),
            "p05": self.effect.p05 if has_range else None,
            "p95": self.effect.p95 if has_range else None,
            **self.share(self.gain_sign).columns("share_of_gains"),
            **self.share(-self.gain_sign).columns("share_of_losses"),
            "tried": tried,
        }

    def _mean_effect(self, means: Floats, runs: int) -> Estimate:
        """Estimate an effect from its means in independent groups, which have some `runs` in all.

        The margin is at least three events, since a sample can miss a rare difference.
        """
        return mean_estimate(means).with_least_margin(FEWEST_CHANGED_RUNS * self.event / runs)


def _true_effects(set_effects: Floats, least: int = DRAWS) -> Floats:
    """Draw the sets' true effects, which vary less than the means of their few runs."""
    set_count, pairs = set_effects.shape
    sets = np.repeat(np.arange(set_count), pairs)
    effects = set_effects.ravel()
    correlation = intraclass_correlation(sets, effects)
    return posterior_means(sets, effects[None], correlation, least).ravel()
