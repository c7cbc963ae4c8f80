"""Fit a Weibull distribution to survival times, to see whether the hazard of ending falls over time.

A shape below 1 means that the longer a cease-fire has lasted, the less likely it is to end the next day. SciPy fits the
censored data. The interval is computed on the logarithm of the shape, from the observed information. See Lawless
(2003), Statistical Models and Methods for Lifetime Data, 2nd ed., 5.2.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from scipy import special

from analysis.estimation.estimates import (
    CONFIDENCE,
    NOTHING,
    Blocks,
    Estimate,
    Floats,
    block_sums,
    t_quantile,
    too_few_blocks,
)
from analysis.estimation.survival.adjusted import CAUSES

if TYPE_CHECKING:
    from numpy.typing import NDArray


FEWEST_ENDING_TIMES = 3
"""Minimum number of distinct ending times needed to estimate the shape."""
EARLIEST_ENDING = 1e-3
"""Time in days assigned to an ending at time 0, because Weibull times must be positive."""


def weibull_shape(ending: Sequence[str] | NDArray[np.str_], days: Floats, blocks: Blocks = None) -> Estimate:
    """Estimate the Weibull shape of the time to any ending, treating surviving runs as censored.

    Parameters
    ----------
    ending
        How each run ended. Any value not in `CAUSES` means that it was censored.
    days
        (n,): days to the ending, or followed.
    blocks
        (n,): the block of each run, for a cluster-robust (sandwich) error.

    Returns
    -------
    Estimate
        nan where fewer than `FEWEST_ENDING_TIMES` different times of endings are known, or the fit fails.
    """
    how, when = np.asarray(ending, dtype=object), np.maximum(np.asarray(days, float), EARLIEST_ENDING)
    ended = np.isin(how, CAUSES)
    if len(np.unique(when[ended])) < FEWEST_ENDING_TIMES:
        return NOTHING
    shape, scale = fit_weibull(when[ended], when[~ended])
    if math.isnan(shape):
        return NOTHING
    error = _error_of_log_shape(when, ended, shape, scale, blocks)
    reach = float(special.ndtri(0.5 + CONFIDENCE / 2)) * error
    if blocks is not None:
        reach = math.nan if too_few_blocks(blocks) else t_quantile(len(np.unique(blocks))) * error
    return Estimate(shape, shape * math.exp(-reach), shape * math.exp(reach), shape * error).from_sample()


def fit_weibull(ended: Floats, alive: Floats) -> tuple[float, float]:
    """Return the maximum-likelihood shape and scale of a Weibull distribution, identical to SciPy's fit.

    SciPy copies and checks the data at every evaluation of the likelihood, which takes ten times as long as the sum
    itself. This function supplies a bit-identical likelihood without that overhead, and falls back on SciPy's where it
    is not finite. Both results are NaN if the search does not converge.

    Parameters
    ----------
    ended, alive
        Days to the endings, above 0, and days for which those still alive were followed.
    """
    from scipy import optimize, stats  # slow to import

    def minimised(scipy_objective: Any, start: Any, args: Any, disp: int) -> Any:
        def negative_log_likelihood(parameters: Floats) -> Any:
            shape, scale = parameters
            if shape > 0.0 and scale > 0.0:
                times = ended / scale
                density = np.log(shape) + special.xlogy(shape - 1, times) - times**shape
                total = density.sum() + (-((alive / scale) ** shape)).sum()
                if math.isfinite(total):
                    return -total + len(ended) * np.log(scale)
            return scipy_objective(parameters, *args)

        with np.errstate(over="ignore"):
            best, *_, has_failed = optimize.fmin(negative_log_likelihood, start, disp=disp, full_output=True)
        if has_failed:
            raise stats.FitError("the search for the maximum did not converge")
        return best

    data = stats.CensoredData(uncensored=ended, right=alive)
    try:
        shape, _, scale = stats.weibull_min.fit(data, floc=0.0, optimizer=minimised)
    except stats.FitError:
        return math.nan, math.nan
    return float(shape), float(scale)


def _error_of_log_shape(
    when: Floats, over: NDArray[np.bool_], shape: float, scale: float, blocks: Blocks
) -> float:
    """Return the standard error of the logarithm of the Weibull shape, from the observed information.

    With u = shape log(t / scale), the log-likelihood is sum over endings of (log shape + u - log t) less the sum
    over all of exp(u); its second derivatives by log shape and log scale follow.
    """
    u = shape * np.log(when / scale)
    hazard = np.exp(u)
    ended = float(np.count_nonzero(over))
    by_shape = float(np.sum(u[over]) - np.sum((u + u * u) * hazard))
    by_both = float(-shape * ended + shape * np.sum((1 + u) * hazard))
    by_scale = float(-shape * shape * np.sum(hazard))
    information = -np.array([[by_shape, by_both], [by_both, by_scale]])
    if not np.all(np.linalg.eigvalsh(information) > 0):
        return math.nan
    inverse = np.linalg.inv(information)
    if blocks is None:
        return math.sqrt(inverse[0, 0])
    scores = np.column_stack([over * (1 + u) - u * hazard, shape * (hazard - over)])
    influence = block_sums(scores @ inverse[0], blocks)
    return math.sqrt(len(influence) * float(np.var(influence, ddof=1))) if len(influence) > 1 else math.nan
