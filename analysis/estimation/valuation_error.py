"""Add the Monte Carlo error of the package values to an estimate from talks.

Each run is repeated under one of a few plausible errors of those values (`experiments.talks.revaluation`). The mean
square of their effects on an estimate is its added variance. Runs without such a repetition get nothing added.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.estimates import Estimate, Floats, Paired, t_quantile
from experiments.talks.revaluation import BATCH, REVALUED

if TYPE_CHECKING:
    from numpy.typing import NDArray


def with_valuation_error(
    estimate: Estimate,
    statistic: Callable[[Sequence[Arm]], Paired],
    arms: Sequence[Arm],
    bounds: tuple[float, float] = (-math.inf, math.inf),
) -> Estimate:
    """Return an estimate whose error and interval include the error of the package values.

    Parameters
    ----------
    estimate
        The estimate with only the error of its runs.
    statistic
        The function that gives its value, with the influence of each replication, from the paired `arms`.
    bounds
        The smallest and the largest possible value.
    """
    if not all(BATCH in arm.runs for arm in arms):
        return estimate
    first, repeated = statistic(arms), statistic([_repeated(arm) for arm in arms])
    change = repeated - first
    batches = arms[0].column(BATCH).astype(np.int64)
    found = widened(estimate, change.value + change.influence, batches)
    return found.limited(*bounds)


def widened(estimate: Estimate, changes: Floats, batches: NDArray[np.int64]) -> Estimate:
    """Return a mean with the error of the package values, given by how much each run changed in its repetition."""
    error = _valuation_error(changes, batches)
    if error == 0:
        return estimate
    # The effects have a known mean of 0, so each batch is a degree of freedom.
    margin = t_quantile(len(np.unique(batches)) + 1) * error
    return replace(
        estimate,
        low=estimate.value - math.hypot(estimate.value - estimate.low, margin),
        high=estimate.value + math.hypot(estimate.high - estimate.value, margin),
        error=math.hypot(estimate.error, error),
    )


def _valuation_error(changes: Floats, batches: NDArray[np.int64]) -> float:
    """Return the root mean square of the batches' effects on a mean, given its change in each run.

    Only products of two different runs of a batch enter, so the noise of single runs does not inflate it. The mean
    square is at least its own standard error, because these runs could not have detected a smaller one.
    """
    sizes = np.bincount(batches)
    pairs = max(np.sum(sizes * (sizes - 1)) / 2, 1)
    products = (np.sum(np.bincount(batches, changes) ** 2) - np.sum(changes**2)) / 2
    detectable = np.mean(changes**2) / math.sqrt(pairs)
    return float(np.sqrt(np.maximum(products / pairs, detectable)))


def _repeated(arm: Arm) -> Arm:
    """Return an arm with the outcomes of its repeated runs in place of its own."""
    columns = {str(name): column for name, column in arm.runs.items()}
    repeated = {name: columns.get(REVALUED + name, column) for name, column in columns.items()}
    return replace(arm, runs=repeated)
