"""Estimate a quantity in one arm, or its change between two, with only a Monte Carlo interval.

`analysis.estimation.estimators` adds the interval over parameter sets, and the rules for answers from few runs.
"""

from __future__ import annotations

import math
from dataclasses import replace

import numpy as np

from analysis.estimation.arms import Arm, common_replications
from analysis.estimation.estimates import (
    CONFIDENCE,
    NOTHING,
    Blocks,
    Estimate,
    Floats,
    Paired,
    compensated_rate,
    rate,
    share_estimate,
    survival_share,
)
from analysis.estimation.even_spread import error_factor
from analysis.estimation.quantities import BY_PREFERENCE
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.valuation_error import with_valuation_error


def estimate(quantity: Quantity, arm: Arm) -> Estimate:
    """Estimate a quantity in one arm with its 95% Monte Carlo interval; NaN if its denominator is 0."""
    if not len(arm):
        return NOTHING
    numerators, denominators = quantity.sums(arm)
    clustered_level = _clustered_level(quantity, arm, numerators, denominators)
    ratio = Paired.ratio(numerators, denominators)
    factor = error_factor(ratio.influence, arm.even_sets)
    level = clustered_level.with_error_times(factor)
    return with_valuation_error(
        level, lambda arms: Paired.ratio(*quantity.sums(arms[0])), [arm], quantity.bounds
    )


def _clustered_level(quantity: Quantity, arm: Arm, numerators: Floats, denominators: Floats) -> Estimate:
    """Estimate a quantity by the method for its kind, as if the blocks of runs were a random sample."""
    blocks = arm.blocks
    if quantity.signed:
        ratio = Paired.ratio(numerators, denominators)
        return ratio.by_block(blocks).to_estimate(few=0)
    if quantity.is_ruled_out(arm):
        return Estimate(value=0.0, low=0.0, high=0.0, error=0.0)
    is_adjusted = quantity.drawn is not None and not np.array_equal(numerators, quantity.drawn(arm))
    if is_adjusted and quantity.share:
        return _adjusted_share(numerators, denominators, blocks)
    if is_adjusted:
        return compensated_rate(numerators, denominators, blocks).within(0.0, math.inf)
    if quantity.share:
        return _counted_share(quantity, numerators, denominators, blocks)
    return _bounded_rate(quantity, numerators, denominators, blocks)


def _adjusted_share(numerators: Floats, denominators: Floats, blocks: Blocks) -> Estimate:
    """Estimate a share of the runs from indicators minus their residuals. The rarer outcome counts as the event."""
    is_majority = numerators.mean() > 0.5
    if is_majority:
        rest = compensated_rate(1.0 - numerators, denominators, blocks)
        share = Estimate(value=1.0 - rest.value, low=1.0 - rest.high, high=1.0 - rest.low, error=rest.error)
    else:
        share = compensated_rate(numerators, denominators, blocks)
    return share.within(0.0, 1.0)


def _counted_share(quantity: Quantity, numerators: Floats, denominators: Floats, blocks: Blocks) -> Estimate:
    """Estimate a share of the runs that enter the denominator, from indicators of 0 or 1."""
    is_counted = denominators > 0
    if not is_counted.any():
        return NOTHING
    indicators = numerators[is_counted] > 0
    counted_blocks = None if blocks is None else blocks[is_counted]
    if quantity.drawn:
        return survival_share(indicators, counted_blocks)
    return share_estimate(indicators, counted_blocks)


def _bounded_rate(quantity: Quantity, numerators: Floats, denominators: Floats, blocks: Blocks) -> Estimate:
    """Estimate a ratio of two sums that are not negative. The interval of a percentage ends at 100%."""
    level = rate(numerators, denominators, quantity.most, blocks)
    if quantity.key in BY_PREFERENCE:  # residuals can push the mean of a few runs above 1
        return level.within(0.0, 1.0)
    if quantity.percent:
        return replace(level, high=min(level.high, 1.0))
    return level


def estimate_change(quantity: Quantity, after: Arm, before: Arm, comparisons: int = 1) -> Estimate:
    """Estimate the paired difference in a quantity between two arms, `after` minus `before`.

    The interval uses the delta method, corrected for skewness, with Bonferroni's correction for `comparisons`. It is
    NaN if there are too few effective replications or blocks (`analysis.estimation.estimates.Paired.unreliable`).
    Stopping rules and games use this interval. Answers use that of `analysis.estimation.differences`.
    """
    runs_after, runs_before = common_replications([after.runs, before.runs])
    paired_after = replace(after, runs=runs_after)
    paired_before = replace(before, runs=runs_before)
    if len(paired_after) < 2:
        return NOTHING
    level_after = Paired.ratio(*quantity.sums(paired_after))
    level_before = Paired.ratio(*quantity.sums(paired_before))
    confidence = 1 - (1 - CONFIDENCE) / comparisons
    return paired_after.to_estimate(level_after - level_before, confidence)
