"""Estimate the runs needed for a given interval width, and the smallest detectable differences.

An effect's standard error is s / sqrt(n), where s is the standard deviation of the pairs' influences. An interval of
width W therefore needs n = (2 z s / W)^2 pairs. A pilot only estimates s, so n gets an interval from a jackknife of log
s, which does not assume normality.
"""

from __future__ import annotations

import math
from itertools import pairwise

import numpy as np
import pandas as pd
from scipy import special

from analysis.estimation.estimates import (
    CONFIDENCE,
    FEWEST_BLOCKS,
    NOTHING,
    Estimate,
    Floats,
    t_quantile,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.panel import Panel

POWER = 0.8
"""The conventional statistical power (Cohen 1988)."""
FEWEST_PILOT_PAIRS = 4
"""Minimum number of pairs in a pilot sample."""


def runs_needed(influence: Floats, width: float, block: float = 1) -> Estimate:
    """Estimate the number of paired runs needed for an interval of full width `width`.

    Parameters
    ----------
    influence
        The influence of each pair of a pilot sample (`analysis.estimation.estimates.Paired`).
    width
        Width of the interval, above 0.
    block
        Mean number of pairs behind each influence, where influences are those of blocks.

    Returns
    -------
    Estimate
        Whole numbers of pairs, with an interval for the pilot's uncertainty; NaN if the pilot is too small. The
        minimum is 2 pairs, or enough for `FEWEST_BLOCKS` blocks, which is also the answer if no pair varies.
    """
    size = len(influence)
    deviation = float(np.std(influence, ddof=1)) if size >= FEWEST_PILOT_PAIRS else math.nan
    if math.isnan(deviation):
        return NOTHING

    def pairs(units: float) -> float:
        fewest_units = 2 if block == 1 else FEWEST_BLOCKS
        whole_units = max(np.ceil(units), fewest_units)
        return float(np.ceil(block * whole_units))

    if deviation == 0:
        return Estimate(pairs(0))
    log_margin = t_quantile(size) * _error_of_log(influence)
    z = float(special.ndtri(0.5 + CONFIDENCE / 2))

    def pairs_needed(standard_deviation: float) -> float:
        return pairs((2 * z * standard_deviation / width) ** 2)

    deviation_and_limits = deviation * np.exp([0.0, -log_margin, log_margin])
    value, low, high = map(pairs_needed, deviation_and_limits)
    return Estimate(value, low, high).from_sample()


def _error_of_log(influence: Floats) -> float:
    """Return the jackknife standard error of the logarithm of the standard deviation."""
    size = len(influence)
    squares = (influence - np.mean(influence)) ** 2
    jackknife_variances = (np.sum(squares) - size / (size - 1) * squares) / (size - 2)
    if not float(np.min(jackknife_variances)) > 0:  # a single pair accounts for all the variance
        return math.inf
    logs = 0.5 * np.log(jackknife_variances)
    return math.sqrt((size - 1) / size * float(np.sum((logs - np.mean(logs)) ** 2)))


def detectable_difference(influence: Floats) -> float:
    """Return the smallest true difference that a sample detects with power `POWER`, given each pair's influence."""
    if len(influence) < 2:
        return math.nan
    z_sum = float(special.ndtri(0.5 + CONFIDENCE / 2) + special.ndtri(POWER))
    return z_sum * float(np.std(influence, ddof=1)) / math.sqrt(len(influence))


def precision_table(table: Panel, estimates: OutcomeEstimates, width: float) -> pd.DataFrame:
    """Return the runs needed at each design point, and the smallest detectable difference from the next point.

    Returns
    -------
    DataFrame
        ``point, label, pairs, effect, width`` (of the interval now), ``wanted, needed, needed_low, needed_high``,
        and, of the difference to the next point of the study (nan at the last): ``step`` (the difference now),
        ``step_needed`` (pairs for an interval of it that is `wanted` wide), ``detectable`` (at these pairs, with
        a power of `POWER`).
    """
    effects = [estimates.effect(point) for point in table.points]
    steps = [estimates.effect_between([later], [point]).value for point, later in pairwise(table.points)]
    effect = table.effects
    step_influences = np.diff(effect.influence).T
    step_influences[[not table.share_period(pair) for pair in pairwise(range(len(table)))]] = math.nan
    pairs_per_block = table.size / max(1, len(effect.influence))
    columns = {
        "point": table.points,
        "label": table.labels,
        "pairs": table.size,
        "effect": [each.value for each in effects],
        "width": [each.high - each.low for each in effects],
        "wanted": width,
    }
    needed = [
        runs_needed(influence, width, pairs_per_block).columns("needed") for influence in effect.influence.T
    ]
    rows = pd.DataFrame(columns).join(pd.DataFrame(needed))
    step_needed = [runs_needed(influence, width, pairs_per_block).value for influence in step_influences]
    detectable = [detectable_difference(influence) for influence in step_influences]
    # The last design point has no next one to be compared with.
    return rows.assign(
        step=[*steps, math.nan],
        step_needed=[*step_needed, math.nan],
        detectable=[*detectable, math.nan],
    )
