"""Module."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from scipy import optimize, special

from analysis.estimates import (
    CONFIDENCE,
    NOTHING,
    Blocks,
    Estimate,
    Floats,
    block_sums,
    t_quantile,
    too_few_blocks,
)
from analysis.survival.adjusted import CAUSES

if TYPE_CHECKING:
    from numpy.typing import NDArray


FEWEST = 3
"""Fewest different times of endings from which a shape can be had."""
EARLIEST = 1e-3
"""Days at which an ending at the very beginning is taken to be: a Weibull time is above 0."""


def weibull_shape(ending: Sequence[str] | NDArray[np.str_], days: Floats, blocks: Blocks = None) -> Estimate:
    """The shape of a Weibull distribution of the days to any ending; runs alive when last seen are censored.

    Parameters
    ----------
    ending
        (n,): what is none of `CAUSES` was alive.
    days
        (n,): days to the ending, or followed.
    blocks
        (n,): the block of each run, for a cluster-robust (sandwich) error.

    Returns
    -------
    Estimate
        nan where fewer than `FEWEST` different times of endings are known.
    """
    how, when = np.asarray(ending, dtype=object), np.maximum(np.asarray(days, float), EARLIEST)
    ended = np.isin(how, CAUSES)
    if len(np.unique(when[ended])) < FEWEST:
        return NOTHING
    shape, scale = fit_weibull(when[ended], when[~ended])
    error = _error_of_log_shape(when, ended, shape, scale, blocks)
    reach = float(special.ndtri(0.5 + CONFIDENCE / 2)) * error
    if blocks is not None:
        reach = math.nan if too_few_blocks(blocks) else t_quantile(len(np.unique(blocks))) * error
    return Estimate(shape, shape * math.exp(-reach), shape * math.exp(reach), shape * error)


def fit_weibull(ended: Floats, alive: Floats) -> tuple[float, float]:
    """Shape and scale of greatest likelihood, as SciPy finds them.

    SciPy copies and checks the data again for every value of the likelihood, which takes ten times as long as the sum
    itself. Here it gets the same sum, to the last bit, without that; where the sum is not finite, its own.

    Parameters
    ----------
    ended, alive
        Days to the endings, above 0, and days for which those still alive were followed.
    """

    def minimised(theirs: Any, start: Any, args: Any, disp: int) -> Any:
        def unlikely(parameters: Floats) -> Any:
            shape, scale = parameters
            if shape > 0.0 and scale > 0.0:
                times = ended / scale
                density = np.log(shape) + special.xlogy(shape - 1, times) - times**shape
                total = density.sum() + (-((alive / scale) ** shape)).sum()
                if math.isfinite(total):
                    return -total + len(ended) * np.log(scale)
            return theirs(parameters, *args)

        with np.errstate(over="ignore"):
            return optimize.fmin(unlikely, start, disp=disp)

    from scipy import stats  # takes long to import

    data = stats.CensoredData(uncensored=ended, right=alive)
    shape, _, scale = stats.weibull_min.fit(data, floc=0.0, optimizer=minimised)
    return float(shape), float(scale)


def _error_of_log_shape(
    when: Floats, over: NDArray[np.bool_], shape: float, scale: float, blocks: Blocks
) -> float:
    """Standard error of the logarithm of the shape from the observed information.

    With u = shape log(t / scale), the log-likelihood is sum over endings of (log shape + u - log t) less the sum
    over all of exp(u); its second derivatives by log shape and log scale follow.
    """
    u = shape * np.log(when / scale)
    hazard = np.exp(u)
    ended = float(np.count_nonzero(over))
    by_shape = float(np.sum(u[over]) - np.sum((u + u * u) * hazard))
    by_both = float(-shape * ended + shape * np.sum((1 + u) * hazard))
    by_scale = float(-shape * shape * np.sum(hazard))
    inverse = np.linalg.inv(-np.array([[by_shape, by_both], [by_both, by_scale]]))
    if blocks is None:
        return math.sqrt(inverse[0, 0])
    scores = np.column_stack([over * (1 + u) - u * hazard, shape * (hazard - over)])
    influence = block_sums(scores @ inverse[0], blocks)
    return math.sqrt(len(influence) * float(np.var(influence, ddof=1))) if len(influence) > 1 else math.nan
