"""Estimate how many runs would decide a difference that the present runs cannot tell.

The true difference is not known, so the chance of a verdict is averaged over the values that the present runs allow
(predictive power with a flat prior). Treating the estimate as the truth would promise too much.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from statistics import NormalDist

from analysis.estimation.reported import NORMAL_95, Estimate

PROBABLY = 0.85
"""The chance of a verdict at which a number of runs is said to be probably enough."""
POSSIBLY = 0.5
"""The chance of a verdict below which a number of runs is said not to be enough."""
WITHOUT_INTERVAL = 10
"""The least multiple of the runs that is advised if they give no interval, since their error is then unreliable."""
ASSUMED_MARGIN = 15
"""The least margin that such runs are taken to have, in small amounts. A few runs can agree by chance."""


def chance_of_verdict(difference: Estimate, small: float, multiple: float) -> float:
    """Return the chance that a multiple of the runs, which includes the present ones, decides a difference.

    It is decided if its interval then excludes zero, or lies within `small` of zero. The margin of that interval is
    taken to shrink with the square root of the runs.
    """
    margin = (difference.high - difference.low) / 2
    new_margin = margin / math.sqrt(multiple)
    largest_small_estimate = max(small - new_margin, 0)
    if largest_small_estimate >= new_margin:
        return 1.0
    error = difference.error if difference.error > 0 else margin / NORMAL_95
    new_estimate = NormalDist(difference.value, error * math.sqrt(1 - 1 / multiple))
    undecided_rise = new_estimate.cdf(new_margin) - new_estimate.cdf(largest_small_estimate)
    undecided_fall = new_estimate.cdf(-largest_small_estimate) - new_estimate.cdf(-new_margin)
    return 1 - undecided_rise - undecided_fall


def deciding_multiple(
    difference: Estimate, small: float, multiples: Iterable[float], chance: float = PROBABLY
) -> float:
    """Return the first of some ascending multiples of the runs that has a `chance` to decide a difference, or infinity.

    Examples
    --------
    >>> deciding_multiple(Estimate(0.0, -0.015, 0.015, 0.0077), 0.01, [2, 4, 10, 20])
    10
    """
    if math.isnan(difference.low):
        multiples = [multiple for multiple in multiples if multiple >= WITHOUT_INTERVAL]
        margin = max(ASSUMED_MARGIN * small, NORMAL_95 * difference.error)  # the first, if the error is NaN
        difference = Estimate.around(difference.value, margin)
    for multiple in multiples:
        if chance_of_verdict(difference, small, multiple) >= chance:
            return multiple
    return math.inf
