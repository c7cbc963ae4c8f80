"""Narrow a Monte Carlo error by the part that the design of calibrated runs removes.

The cluster-robust error treats blocks of runs as a random sample. A study is more even than that in three ways.
Russia's value of war covers its range evenly, and so does its incentive to attack; both are treated as stratification.
And the parameter sets are used in turn, so that 2,000 runs use each set once, which calls for the finite population
correction of two-stage sampling (Cochran, Sampling Techniques, 3rd ed., chapters 5, 8 and 10).
The order of the sets is read from the runs. Its balance on outcomes is ignored, which overstates the errors of rates.

This applies to levels and differences, from 200 runs. The effect on violence, the contrasts, the hazard ratios and the
effects of ranges keep the cluster-robust error, which is conservative. Over 40 seeds of 2,000 runs, the stated error
was 1.01 to 1.13 times the spread for survival, and 0.84 times for the risk of direct war, each to about 11%.
"""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

import numpy as np

from analysis.estimation.estimates import FEW, Floats, effective_units
from environment.rules.draws import INTERLEAVED, STEPS
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import BLOCK, ordered_draws

if TYPE_CHECKING:
    from numpy.typing import NDArray

STRATUM = 10
"""Number of runs with neighbouring values of war that form a stratum."""
FEWEST_RUNS = 200
"""Number of runs below which the strata are too coarse, so that the error is left as it is."""


def error_factor(influence: Floats, sets: NDArray[np.int64] | None) -> float:
    """Return the error of an estimate from evenly spread runs, divided by its cluster-robust error.

    The factor is at most 1. It is 1 for an estimate that rests on few runs or on rare events.

    Parameters
    ----------
    influence
        (n,): each run's influence on the estimate.
    sets
        (n,): the parameter set of each replication from 0, or None if the runs are not evenly spread.
    """
    if sets is None or len(influence) < FEWEST_RUNS or not effective_units(influence) >= FEW:
        return 1.0
    blocks = len(influence) // BLOCK
    influence, sets = influence[: blocks * BLOCK], sets[::BLOCK][:blocks]
    if_random = BLOCK * influence.reshape(blocks, BLOCK).mean(axis=1).var(ddof=1)
    residuals = _within_strata(influence).reshape(blocks, BLOCK)
    between = BLOCK * _variance_at_equal_incentive(residuals.mean(axis=1), sets)
    within = residuals.var(axis=1, ddof=1).mean()
    share = _sampled_share(blocks)
    variance = share * between + (1 - share) * within
    return math.sqrt(variance / if_random) if variance < if_random else 1.0


def _variance_at_equal_incentive(means: Floats, sets: NDArray[np.int64]) -> float:
    """Estimate the variance of the blocks' means from the differences between sets with neighbouring incentives."""
    losses = np.array([draw[LOSS] for draw in ordered_draws()])
    passes = np.arange(len(sets)) // len(losses)
    ordered = means[np.lexsort((losses.take(sets, mode="wrap"), passes))]
    return float(np.mean(np.diff(ordered) ** 2) / 2)


def _within_strata(values: Floats) -> Floats:
    """Return each value minus the mean of its stratum, scaled up for the degrees of freedom that the means use.

    The seed only rotates each sequence of `environment.rules.draws.evenly_spread`, so replication numbers alone tell
    which runs have neighbouring values of war.
    """
    replications = np.arange(len(values))
    steps, sequences = np.divmod(replications, INTERLEAVED)
    positions = steps * np.take(STEPS, sequences) % 1
    passes = replications // (BLOCK * len(ordered_draws()))
    strata = np.argsort(np.lexsort((positions, sequences, passes))) // STRATUM
    means = np.bincount(strata, values) / np.bincount(strata)
    residuals: Floats = (values - means[strata]) * math.sqrt(len(values) / (len(values) - len(means)))
    return residuals


def _sampled_share(blocks: int) -> float:
    """Return the share of the variance between parameter sets that remains. Only an incomplete pass leaves any."""
    sets = len(ordered_draws())
    remainder = blocks % sets
    return remainder / blocks * (1 - remainder / sets)
