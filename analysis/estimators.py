"""Estimate levels and differences from the runs of arms, with both kinds of uncertainty.

The *Monte Carlo error* says how far an estimate would move with another seed. The *90% interval* says how much the
quantity differs between calibrated parameter sets. A set has only a few runs, so their noise is measured and removed
from that interval (`analysis.likely.Guess`). Runs at fixed parameters have no such interval.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np

from analysis.effects.deterrence import effect_on
from analysis.estimates import NOTHING, Estimate, Floats, Paired
from analysis.likely import LEVELS, SOME, VIOLENCE, ArmDraws, Guess
from analysis.quantities import HOLDS, KEPT, QUANTITIES, Arm, complete_in_all, estimate, estimate_change
from experiments.parameter_sets import BLOCK, COLUMN

FEWEST_SETS = 20
"""Number of parameter sets below which their 5th and 95th percentiles are not estimated."""
FEWEST_RUNS = FEWEST_SETS * BLOCK


class Row(NamedTuple):
    """One estimate with its uncertainty. What the runs cannot tell is NaN.

    Attributes
    ----------
    estimate : float
        The mean over all runs: the posterior mean, or the mean at fixed parameters.
    p05, p95 : float
        The 90% interval over parameter sets.
    mc_error : float
        The Monte Carlo standard error.
    low, high : float
        The 95% Monte Carlo interval.
    runs : int
        The number of replications behind the estimate.
    """

    estimate: float = math.nan
    p05: float = math.nan
    p95: float = math.nan
    mc_error: float = math.nan
    low: float = math.nan
    high: float = math.nan
    runs: int = 0

    @property
    def is_known(self) -> bool:
        """Whether there is an estimate."""
        return not math.isnan(self.estimate)

    @property
    def monte_carlo(self) -> Estimate:
        """The estimate with its Monte Carlo interval and error."""
        return Estimate(self.estimate, self.low, self.high, self.mc_error)


def has_quantity(key: str, arm: Arm) -> bool:
    """Return whether an arm has runs, and all the columns that a quantity needs."""
    return len(arm) > 0 and all(name in arm.runs for name in QUANTITIES[key].columns)


def level(key: str, arm: Arm) -> Row:
    """Estimate a quantity of the catalogue in one arm."""
    if not has_quantity(key, arm):
        return Row()
    return _row(estimate(QUANTITIES[key], arm), _by_set(key, arm), (0.0, _largest(key)), len(arm))


def difference(key: str, arm: Arm, baseline: Arm) -> Row:
    """Estimate a quantity in one arm minus the same quantity in another, from the replications that both have."""
    return linear_combination(key, [arm], [baseline])


def linear_combination(key: str, added: Sequence[Arm], subtracted: Sequence[Arm]) -> Row:
    """Estimate the sum of a quantity in some arms minus its sum in as many others.

    With two arms on each side this is a difference in differences.
    """
    arms = _paired(key, [*added, *subtracted])
    if not arms:
        return Row()
    pairs = [*zip(arms[: len(added)], arms[len(added) :], strict=True)]
    if len(pairs) == 1:
        found = estimate_change(QUANTITIES[key], *pairs[0])
    else:
        found = (
            _alternating([(_mean(key, a), _mean(key, b)) for a, b in pairs])
            .by_block(arms[0].blocks)
            .to_estimate()
        )
    sets = [(a, b) for one, other in pairs if (a := _by_set(key, one)) and (b := _by_set(key, other))]
    most = len(pairs) * _largest(key)
    return _row(found, _alternating(sets) if sets else None, (-most, most), len(arms[0]))


def share_prevented(key: str, arm: Arm, baseline: Arm) -> Row:
    """Estimate the share of the baseline's violence or major attacks that an arm prevents."""
    arms = _paired(key, [arm, baseline])
    if not arms:
        return Row()
    arm, baseline = arms
    if key == VIOLENCE:
        found = effect_on(key, arm.runs, baseline.runs)
    else:
        fall = (1 - _mean(key, arm) / _mean(key, baseline)).by_block(arm.blocks)
        found = replace(fall, most=1.0).to_estimate() if len(arm) > 1 else NOTHING
    after, before = _by_set(key, arm), _by_set(key, baseline)
    sets = (before - after) / before if after and before else None
    if sets and before and key != VIOLENCE:
        sets = sets.where(before.values > SOME)
    return _row(found, sets, (-math.inf, 1.0), len(arm))


def relative_change(key: str, arm: Arm, baseline: Arm) -> Row:
    """Estimate a yearly rate in one arm divided by the same rate in a baseline, minus 1. It is at least -1."""
    fall = share_prevented(key, arm, baseline)
    return Row(-fall.estimate, -fall.p95, -fall.p05, fall.mc_error, -fall.high, -fall.low, fall.runs)


def arm_draws(arm: Arm) -> ArmDraws:
    """Return the means of each parameter set of an arm, in the form that ``likely.json`` stores."""
    means = {}
    for key in (*LEVELS, KEPT, VIOLENCE):
        amount, over = QUANTITIES[key].sums(arm)
        if key in (HOLDS, "war", VIOLENCE):
            means[key] = _halves(arm, amount / over)
        else:
            means[key], means[f"{key}_over"] = _halves(arm, amount), _halves(arm, over)
    return ArmDraws(means)


def _paired(key: str, arms: Sequence[Arm]) -> list[Arm]:
    """Return the arms reduced to their common replications; empty if the quantity cannot be estimated from them."""
    common = complete_in_all([arm.runs for arm in arms])
    paired = [replace(arm, runs=runs) for arm, runs in zip(arms, common, strict=True)]
    return paired if all(has_quantity(key, arm) for arm in paired) else []


def _mean(key: str, arm: Arm) -> Paired:
    return Paired.ratio(*QUANTITIES[key].sums(arm))


def _alternating[T: (Paired, Guess)](pairs: Sequence[tuple[T, T]]) -> T:
    """Return the sum of the first members of some pairs minus the sum of the second members."""
    total = pairs[0][0] - pairs[0][1]
    for first, second in pairs[1:]:
        total = total - (second - first)
    return total


def _largest(key: str) -> float:
    return 1.0 if QUANTITIES[key].percent else math.inf


def _by_set(key: str, arm: Arm) -> Guess | None:
    """Return a quantity in each parameter set; None at fixed parameters and with too few sets."""
    if COLUMN not in arm.runs:
        return None
    amount, over = (_halves(arm, values) for values in QUANTITIES[key].sums(arm))
    return Guess.mean(amount) / Guess.mean(over) if amount.shape[1] >= FEWEST_SETS else None


def _halves(arm: Arm, values: Floats) -> Floats:
    """Return the means of each set's odd and even runs, of shape (2, sets). Sets with a single run are left out."""
    _, sets, sizes = np.unique(np.asarray(arm.runs[COLUMN]), return_inverse=True, return_counts=True)
    ranks = np.empty(len(sets), np.int64)
    ranks[np.argsort(sets, kind="stable")] = np.arange(len(sets)) - np.repeat(np.cumsum(sizes) - sizes, sizes)
    cells = 2 * sets + ranks % 2
    sums, counts = (
        np.bincount(cells, each, 2 * len(sizes)).reshape(-1, 2)[sizes > 1] for each in (values, None)
    )
    means: Floats = (sums / counts).T
    return means


def _row(found: Estimate, sets: Guess | None, bounds: tuple[float, float], runs: int) -> Row:
    ends = replace(sets, best=found.value).range(bounds) if sets else (math.nan, math.nan)
    return Row(found.value, *ends, found.error, found.low, found.high, runs)
