"""Comparisons of a study's effects: against observe-only, among its points, and under other assumptions.

A comparison is reported in three ways (difference of means, ratio of means, relative fall), each with its own
interval and with one that holds for all comparisons of the table at once. The p-values test that two
relative falls are the same; they are corrected by Holm (1979), which bounds the chance of any false
rejection, and by Benjamini and Hochberg (1995), which bounds the share of false ones among the rejected.

For calibrated runs, the units that are counted, resampled and permuted below are blocks of pairs (`Paired.by_block`).
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import combinations, pairwise
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from scipy import special

from analysis.effects.panel import SCALES, Panel, paired_estimates
from analysis.estimates import (
    CONFIDENCE,
    Floats,
    Paired,
    corrected_interval,
    hall_transform,
    skewness,
    t_quantile,
)
from experiments.running.progress import if_long
from packaging_support.names import former_names

CONTROL, PAIRS = "observe-only", "pairs"
KINDS = (CONTROL, PAIRS)
INFERENCES = (
    "difference_low", "difference_high", "ratio_low", "ratio_high", "effect_low", "effect_high", "all_low", "all_high",
    "p", "p_holm", "p_bh", "p_all",
)  # fmt: skip
"""Columns of `contrasts` that are guesses where few pairs decide."""
LEAST_RESAMPLES, MOST_RESAMPLES = 2000, 10_000
WORK = 20_000_000
"""Numbers drawn up to which resamples are many: the rarest of them decide about many comparisons."""
SEED = 1
MOST_POINTS = 60
"""Points of a study up to which all pairs of them are compared: beyond, a table is no answer."""
CHUNK = 4_000_000
"""Weights of resamples that are held in memory at once."""
HELD = 2_000_000
"""Statistics of resamples that are computed at once."""


@dataclass(frozen=True)
class SimultaneousIntervals:
    """Low and high of intervals that hold all at once, and p-values corrected likewise, each (k,)."""

    low: Floats
    high: Floats
    p: Floats


def contrasts(table: Panel, outcome: str, kind: str = CONTROL) -> pd.DataFrame:
    """One row a comparison.

    Parameters
    ----------
    table
        The runs.
    outcome
        Any of the panel's.
    kind
        ``observe-only``: every point against its own; ``pairs``: every two points, each first taken against its
        own observe-only.

    Returns
    -------
    DataFrame
        ``first, second, point, other, outcome, pairs, deciding`` (pairs or blocks that decide: below 10 pairs or
        2 blocks trust none of the intervals and p-values of the row); `difference` of means, `ratio` of means and
        `effect` (relative fall; of two points the difference of their relative falls), each with ``_low`` and
        ``_high``; ``error`` of the effect; ``all_low, all_high``: the interval of the effect that holds for all
        rows at once; ``p, p_holm, p_bh`` and ``p_all``, which goes with the interval for all rows and rests on no
        assumption about tails: with few endings trust it rather than Holm's. Where two arms are equal by
        construction there is nothing to test: p is nan, and the row is not counted among the comparisons.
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
            "first": [table.labels[a] for a in first], "second": names["second"],
            "point": [table.points[a] for a in first], "other": names["other"],
            "outcome": outcome, "pairs": table.size, "deciding": effect.deciding,
            **scales["difference"].columns("difference"),
            **{name: np.exp(ends) for name, ends in scales["log_ratio"].columns("ratio").items()},
            **effect.columns("effect"), "error": effect.error, "all_low": joint.low, "all_high": joint.high,
            **p_values(effect), "p_all": joint.p,
        }
    )  # fmt: skip


def p_values(each: Paired) -> dict[str, Floats]:
    """Two-sided p-values that each value is 0, plain, by Holm and by BH; they agree with the intervals."""
    from statsmodels.stats.multitest import multipletests  # loads much that a sweep does without

    plain = 2 * special.stdtr(max(1, len(each.influence) - 1), -np.abs(each.statistic))
    plain = np.where((each.error > 0) & (not each.too_few_blocks), plain, math.nan)
    tested = np.isfinite(plain)
    columns = {"p": plain, "p_holm": np.full(len(plain), math.nan), "p_bh": np.full(len(plain), math.nan)}
    for name, method in (("p_holm", "holm"), ("p_bh", "fdr_bh")):
        if tested.any():
            columns[name][tested] = multipletests(plain[tested], 1 - CONFIDENCE, method)[1]
    return columns


def simultaneous_intervals(each: Paired, seed: int = SEED) -> SimultaneousIntervals:
    """Intervals that hold the truth all at once, and the p-values that go with them.

    Pairs are drawn again with replacement, the same ones for every comparison, and statistics are straightened
    (`analysis.estimates`). Every comparison is measured by its own distribution over resamples, so that one of
    which a few runs decide does not widen all others (balanced intervals: Beran 1988, Journal of the American
    Statistical Association 83: 679-686; the p-values are the min-p of Westfall and Young 1993). Unlike
    Bonferroni's bound this uses that comparisons on common random numbers move together, and it does not take
    the far tails of a skewed statistic for those of a t.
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
    blocks = np.array_split(np.arange(len(moving)), -(-len(moving) * resamples // HELD))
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
    """(m, k): share of resamples (sorted, by comparison) in which the statistic is at least so large."""
    columns = [
        len(drawn) - np.searchsorted(drawn[:, k], statistics[:, k], side="left")
        for k in range(drawn.shape[1])
    ]
    return (np.column_stack(columns) + 1) / (len(drawn) + 1)


def _deviations(influence: Floats, resamples: int, seed: int) -> Floats:
    """(resamples, k): straightened statistics of every resample, in absolute value."""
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
    """(at most `CHUNK` / size, size): the share of every pair in every resample, whatever is compared."""
    if resamples * size <= CHUNK:
        yield _kept_weights(size, resamples, seed)
        return
    random, step = np.random.default_rng(seed), max(1, CHUNK // size)
    for first in range(0, resamples, step):
        yield _drawn_weights(random, size, min(step, resamples - first))


@lru_cache(maxsize=1)  # the next table of as many pairs has the same
def _kept_weights(size: int, resamples: int, seed: int) -> Floats:
    weights = _drawn_weights(np.random.default_rng(seed), size, resamples)
    weights.flags.writeable = False
    return weights


def _drawn_weights(random: np.random.Generator, size: int, resamples: int) -> Floats:
    weights: Floats = random.multinomial(size, np.full(size, 1 / size), resamples) / size
    return weights


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
