"""Give a paired difference the Monte Carlo interval from which an answer takes its verdict.

The interval contains both Student's t interval and Hall's, which corrects for skewness
(`analysis.estimation.estimates`). It needs ten independent runs or blocks. Where fewer than ten of them dominate the
error, it is widened in two ways:

- The t interval counts only the runs or blocks in which the quantity is defined.
- Each margin is at least three events, because one sample in twenty contains none of an event that is expected three
  times (the rule of three). For a percentage this always applies.

Pairs that happen to be equal therefore have a value and an error of 0, but an interval around it. Only runs of the same
scenario differ by exactly 0. ``python -m benchmarks.verdicts`` measures the resulting verdicts.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Hashable, Sequence
from dataclasses import replace

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.estimates import FEW, Paired, block_sums, t_quantile
from analysis.estimation.even_spread import error_factor
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.rare_events import few_runs
from analysis.estimation.reported import (
    FEWEST_CHANGED_RUNS,
    NOTHING,
    ROUNDING_ERROR,
    Estimate,
    is_same,
)
from analysis.estimation.valuation_error import with_valuation_error

NOISY_DIVISOR = 0.1
"""The relative error of a divisor above which the delta method is not trusted alone."""


def absolute_difference(
    quantity: Quantity,
    added: Sequence[Arm],
    subtracted: Sequence[Arm],
    *,
    cases: int = 1,
) -> Estimate:
    """Estimate the sum of a quantity in some arms minus its sum in as many others, which have the same replications.

    If the sum is over several `cases`, an event that the sample missed can occur in each of them.
    """

    def change(arms: Sequence[Arm]) -> Paired:
        return _linearised(quantity, arms[: len(added)], arms[len(added) :])

    arms = [*added, *subtracted]
    estimate = with_interval(change(arms), quantity, added, subtracted, scale=cases)
    estimate = with_valuation_error(estimate, change, arms)
    most = len(added) * quantity.bounds[1]
    rarest = few_runs(quantity, _without_shared(added, subtracted))
    return replace(estimate.limited(-most, most), few_runs=rarest)


def _without_shared(added: Sequence[Arm], subtracted: Sequence[Arm]) -> list[Arm]:
    """Return the arms of a difference, except those that are on both sides, as a shared baseline is."""
    shared = {id(arm.runs) for arm in added} & {id(arm.runs) for arm in subtracted}
    return [arm for arm in (*added, *subtracted) if id(arm.runs) not in shared]


def relative_difference(quantity: Quantity, after: Arm, before: Arm) -> Estimate:
    """Estimate a quantity in one arm divided by the same quantity in another with the same replications, minus 1.

    A noisy divisor makes the delta method's interval so wide that it can hide a tenfold rise. A clear rise is then at
    least the lower limit of the absolute difference divided by the upper limit of the divisor.

    A divisor that rests on few runs can be several times too small, however small its error is. The estimate then has
    a value, but neither an error nor an interval.
    """
    divisor = Paired.ratio(*quantity.sums(before))
    if not divisor.value > 0:
        return NOTHING
    fall = 1 - Paired.ratio(*quantity.sums(after)) / divisor
    estimate = with_interval(0 - fall, quantity, [after], [before], scale=1 / float(divisor.value))
    estimate = replace(estimate, few_runs=few_runs(quantity, [after, before]))
    if few_runs(quantity, [before]):
        return without_interval(estimate)
    is_noisy = divisor.by_block(before.blocks).error > NOISY_DIVISOR * divisor.value
    if (
        is_noisy
        and estimate.value > 0
        and (least_rise := absolute_difference(quantity, [after], [before]).low) > 0
    ):
        largest_divisor = with_interval(divisor, quantity, [before], []).high
        estimate = replace(estimate, low=max(estimate.low, least_rise / largest_divisor))
    return estimate if quantity.signed else estimate.limited(-1.0, math.inf)


def without_interval(estimate: Estimate) -> Estimate:
    """Return an estimate without its error and its interval, unless it is exact because the cases are the same."""
    if estimate.low == estimate.high:
        return estimate
    return replace(estimate, low=math.nan, high=math.nan, error=math.nan)


def plain_difference(quantity: Quantity, added: Sequence[Arm], subtracted: Sequence[Arm]) -> Estimate:
    """Estimate an `absolute_difference` as the solvers do: without any interval if a few runs dominate."""
    return added[0].to_estimate(_linearised(quantity, added, subtracted))


def _linearised(quantity: Quantity, added: Sequence[Arm], subtracted: Sequence[Arm]) -> Paired:
    """Return the sum of a quantity in some arms minus its sum in as many others, with each replication's influence."""
    return sum_of_differences(
        [Paired.ratio(*quantity.sums(arm)) for arm in added],
        [Paired.ratio(*quantity.sums(arm)) for arm in subtracted],
    )


def sum_of_differences(added: Sequence[Paired], subtracted: Sequence[Paired]) -> Paired:
    """Return the sum of some terms minus the sum of as many others. Equal terms in the same place cancel exactly."""
    total = added[0] - subtracted[0]
    for first, second in zip(added[1:], subtracted[1:], strict=True):
        total = total - (second - first)
    return total


def with_interval(
    change: Paired,
    quantity: Quantity,
    added: Sequence[Arm],
    subtracted: Sequence[Arm],
    *,
    scale: float = 1.0,
) -> Estimate:
    """Return any comparison of a quantity between paired arms with its 95% Monte Carlo interval.

    Parameters
    ----------
    change
        The comparison, with the influence of each replication.
    added, subtracted
        The arms on its two sides.
    scale
        How far the comparison moves if the quantity moves by 1.
    """
    arms = [*added, *subtracted]
    if len(change.influence) < 2 or math.isnan(change.value):
        return NOTHING
    units = change.as_difference().by_block(arms[0].blocks)
    estimate = units.to_estimate(few=0)
    is_unchanged = estimate.value == estimate.error == 0
    if is_unchanged and _scenarios(quantity, added) == _scenarios(quantity, subtracted):
        return replace(estimate, low=0.0, high=0.0)  # however few the runs are
    if units.too_few_blocks or min(map(quantity.count, arms)) < FEW:
        has_error = is_unchanged or (estimate.error > 0 and min(map(quantity.count, arms)) > 1)
        return Estimate(estimate.value, error=estimate.error if has_error else math.nan)

    exposure = min(float(quantity.over(arm).sum()) for arm in arms)
    event = scale * quantity.most / exposure if quantity.percent else 0.0
    is_constant = estimate.error <= ROUNDING_ERROR * abs(estimate.value)
    if is_constant or units.deciding < FEW:
        size = min(int(np.count_nonzero(block_sums(quantity.over(arm), arm.blocks))) for arm in arms)
        estimate = estimate.with_least_margin(t_quantile(size) * estimate.error)
        largest_influence = float(np.abs(units.influence).max()) / len(units.influence)
        event = max(event, largest_influence, scale * _typical_event(quantity, arms))
    estimate = estimate.with_error_times(error_factor(change.influence, arms[0].even_sets))
    return replace(estimate.with_least_margin(FEWEST_CHANGED_RUNS * event), event=event)


def with_width(
    estimate: Estimate,
    paired: Paired,
    quantity: Quantity,
    added: Sequence[Arm],
    subtracted: Sequence[Arm] = (),
    *,
    scale: float = 1.0,
) -> Estimate:
    """Return an estimate as it is or, if its interval has no width because all the runs agree, `with_interval`."""
    if not is_same(estimate.low, estimate.high):
        return estimate
    return with_interval(paired, quantity, added, subtracted, scale=scale)


def _typical_event(quantity: Quantity, arms: Sequence[Arm]) -> float:
    """Return how much a run adds to the quantity, on average over the runs that add anything, in the arm with most.

    An arm without such a run borrows their amount from the others, or else from the quantity's declaration.
    """
    amounts = [np.abs((quantity.drawn or quantity.amount)(arm)) for arm in arms]
    means = [float(each.sum() / max(np.count_nonzero(each), 1)) for each in amounts]
    borrowed = max(means) or quantity.most
    exposures = [float(quantity.over(arm).sum()) for arm in arms]
    return max((mean or borrowed) / exposure for mean, exposure in zip(means, exposures, strict=True))


def _scenarios(quantity: Quantity, arms: Sequence[Arm]) -> Counter[Hashable]:
    """Count the arms by the digest of their scenario, leaving out those in which the quantity must be 0."""
    return Counter(arm.scenario for arm in arms if not quantity.is_ruled_out(arm))
