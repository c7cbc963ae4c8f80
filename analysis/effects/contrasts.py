"""Compare a study's design points with monitoring only and with each other, correcting for multiple testing.

Each comparison is reported as a difference of means, a ratio of means and a relative fall, with its own interval. The
relative fall also gets a simultaneous interval. The p-values test whether two relative falls are equal. They are
corrected by Holm (1979), which controls the family-wise error rate, and by Benjamini and Hochberg (1995), which
controls the false discovery rate.

For calibrated runs, the units that are counted and resampled are blocks of pairs (`Paired.by_block`).

Simultaneous intervals are too narrow for comparisons that rest on fewer than ten effective pairs; the column
``deciding`` reports that count.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import combinations, pairwise
from typing import Any

import numpy as np
import pandas as pd
from scipy import special

from analysis.effects.panel import SCALES, Panel, paired_estimates
from analysis.estimation.estimates import (
    CONFIDENCE,
    Floats,
    Paired,
    corrected_interval,
    hall_transform,
    skewness,
    t_quantile,
)
from experiments.running.progress import if_long

CONTROL, PAIRS = "observe-only", "pairs"
KINDS = (CONTROL, PAIRS)
INFERENCES = (
    "difference_low", "difference_high", "ratio_low", "ratio_high", "effect_low", "effect_high", "all_low", "all_high",
    "p", "p_holm", "p_bh", "p_all",
)  # fmt: skip
"""The interval and p-value columns of `contrasts`, which are unreliable with few effective pairs."""
LEAST_RESAMPLES, MOST_RESAMPLES = 2000, 10_000
WORK = 20_000_000
"""Budget of random draws that sets the number of bootstrap resamples. Simultaneous intervals need many."""
SEED = 1
MOST_POINTS = 60
"""Maximum number of design points for which all pairs are compared. Above it, only consecutive points are."""
CHUNK = 4_000_000
"""Maximum number of bootstrap weights in memory at once."""
BOOTSTRAP_BATCH = 2_000_000
"""Maximum number of bootstrap statistics computed at once."""


@dataclass(frozen=True)
class SimultaneousIntervals:
    """Simultaneous confidence limits for k comparisons, and the matching corrected p-values."""

    low: Floats
    high: Floats
    p: Floats


def contrasts(table: Panel, outcome: str, kind: str = CONTROL) -> pd.DataFrame:
    """Return a table of comparisons with their intervals and corrected p-values.

    Parameters
    ----------
    table
        The runs.
    outcome
        The name of an outcome in the panel.
    kind
        ``observe-only`` compares each design point with its monitoring-only baseline. ``pairs`` compares these results
        between every two design points.

    Returns
    -------
    DataFrame
        One row per comparison, identified by ``first, second, point, other, outcome, pairs``. ``difference`` and
        ``ratio`` of means and ``effect`` (the relative fall, or the difference between two) each have ``_low`` and
        ``_high``. ``error`` is the effect's standard error, and ``all_low, all_high`` are its simultaneous interval.
        The p-values are ``p, p_holm, p_bh`` and ``p_all``. The last matches the simultaneous interval and assumes
        nothing about tails, so prefer it to Holm's if endings are few.

        ``deciding`` is the effective sample size. Below 10 pairs or 2 blocks, the row's intervals and p-values are
        unreliable. Arms that are identical by construction have NaN p-values and do not count as a comparison.
    """
    points = range(len(table))
    first: Sequence[int] = points
    names: dict[str, Any] = {"second": CONTROL, "other": -1}
    scales = {name: paired_estimates(table, outcome, name) for name in SCALES}
    if kind == PAIRS:
        pairs = [*(pairwise(points) if len(points) > MOST_POINTS else combinations(points, 2))]
        first, second = [a for a, _ in pairs], [b for _, b in pairs]
        scales = {name: each.difference(first, second) for name, each in scales.items()}
        names = {"second": [table.labels[b] for b in second], "other": [table.points[b] for b in second]}
    effect = scales["effect"]
    joint = simultaneous_intervals(effect)
    return pd.DataFrame(
        {
            "first": [table.labels[a] for a in first],
            "second": names["second"],
            "point": [table.points[a] for a in first],
            "other": names["other"],
            "outcome": outcome,
            "pairs": table.size,
            "deciding": effect.deciding,
            **scales["difference"].columns("difference"),
            **{name: np.exp(ends) for name, ends in scales["log_ratio"].columns("ratio").items()},
            **effect.columns("effect"),
            "error": effect.error,
            "all_low": joint.low,
            "all_high": joint.high,
            **p_values(effect),
            "p_all": joint.p,
        }
    )


def p_values(each: Paired) -> dict[str, Floats]:
    """Return two-sided p-values for true values of 0: uncorrected, and by Holm and Benjamini-Hochberg."""
    from statsmodels.stats.multitest import multipletests  # slow to import, and a sweep does not need it

    plain = 2 * special.stdtr(max(1, len(each.influence) - 1), -np.abs(each.statistic))
    plain = np.where((each.error > 0) & (not each.too_few_blocks), plain, math.nan)
    tested = np.isfinite(plain)
    columns = {"p": plain, "p_holm": np.full(len(plain), math.nan), "p_bh": np.full(len(plain), math.nan)}
    for name, method in (("p_holm", "holm"), ("p_bh", "fdr_bh")):
        if tested.any():
            columns[name][tested] = multipletests(plain[tested], 1 - CONFIDENCE, method)[1]
    return columns


def simultaneous_intervals(each: Paired, seed: int = SEED) -> SimultaneousIntervals:
    """Compute simultaneous bootstrap confidence intervals and the matching p-values.

    All comparisons use the same resampled pairs, and their t statistics are corrected for skewness. Each is judged
    against its own bootstrap distribution, so that a comparison dominated by a few runs does not widen the others
    (balanced intervals: Beran 1988, Journal of the American Statistical Association 83: 679-686; the p-values are the
    min-p of Westfall and Young 1993). Unlike Bonferroni's bound, this uses the correlation from common random numbers
    and does not assume t-distributed tails.
    """
    error, size = each.error, len(each.influence)
    moving = np.flatnonzero(np.isfinite(error) & (error > 0))
    low, p = np.where(error == 0, each.value, math.nan), np.full(len(error), math.nan)
    high = low.copy()
    if each.too_few_blocks:
        return SimultaneousIntervals(p.copy(), p.copy(), p)
    if not len(moving):
        return SimultaneousIntervals(low, high, p)
    part = each[moving]
    resamples = min(MOST_RESAMPLES, max(LEAST_RESAMPLES, WORK // max(size, len(moving))))
    here = np.abs(part.statistic)
    blocks = np.array_split(np.arange(len(moving)), -(-len(moving) * resamples // BOOTSTRAP_BATCH))
    drawn, rarest, observed = np.empty((resamples, len(moving))), np.ones(resamples), np.empty(len(moving))
    for block in if_long(blocks, "resampling comparisons", "block", many=4):
        each_drawn = _deviations(part.influence[:, block], resamples, seed)
        drawn[:, block] = in_order = np.sort(each_drawn, axis=0)
        rarest = np.minimum(rarest, _tails(in_order, each_drawn).min(axis=1))
        observed[block] = _tails(in_order, here[None, block])[0]
    rarest.sort()
    level = float(np.quantile(rarest, 1 - CONFIDENCE))
    reach = drawn[int(np.quantile(np.arange(resamples), 1 - level, method="higher"))]
    low[moving], high[moving] = corrected_interval(
        part.value, part.influence, np.maximum(reach, t_quantile(size))
    )
    p[moving] = (1 + np.searchsorted(rarest, observed, side="right")) / (1 + resamples)
    return SimultaneousIntervals(low, np.minimum(high, each.most), np.minimum(p, 1.0))


def _tails(drawn: Floats, statistics: Floats) -> Floats:
    """Return the share of bootstrap statistics (`drawn`, sorted per column) at or above each of `statistics`."""
    columns = [
        len(drawn) - np.searchsorted(drawn[:, k], statistics[:, k], side="left")
        for k in range(drawn.shape[1])
    ]
    return (np.column_stack(columns) + 1) / (len(drawn) + 1)


def _deviations(influence: Floats, resamples: int, seed: int) -> Floats:
    """Return the absolute skewness-corrected t statistics of bootstrap resamples, of shape (resamples, k)."""
    size, skew = len(influence), skewness(influence)
    deviations = []
    for weights in _weights(size, resamples, seed):
        mean = weights @ influence
        variance = np.maximum(weights @ influence**2 - mean**2, 0.0) * (size / (size - 1))
        with np.errstate(divide="ignore", invalid="ignore"):
            deviation = np.abs(hall_transform(mean / np.sqrt(variance / size), skew, size))
        deviations.append(np.where(np.isnan(deviation), 0.0, deviation))
    return np.vstack(deviations)


def _weights(size: int, resamples: int, seed: int) -> Iterator[Floats]:
    """Yield bootstrap weights in chunks, with one row per resample and one column per pair."""
    if resamples * size <= CHUNK:
        yield _kept_weights(size, resamples, seed)
        return
    random, step = np.random.default_rng(seed), max(1, CHUNK // size)
    for first in range(0, resamples, step):
        yield _drawn_weights(random, size, min(step, resamples - first))


@lru_cache(maxsize=1)  # tables with equal numbers of pairs share their weights
def _kept_weights(size: int, resamples: int, seed: int) -> Floats:
    weights = _drawn_weights(np.random.default_rng(seed), size, resamples)
    weights.flags.writeable = False
    return weights


def _drawn_weights(random: np.random.Generator, size: int, resamples: int) -> Floats:
    weights: Floats = random.multinomial(size, np.full(size, 1 / size), resamples) / size
    return weights
