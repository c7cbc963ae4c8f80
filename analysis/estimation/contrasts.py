"""Compare a study's design points with monitoring only and with each other, correcting for multiple testing.

Each comparison is reported as a difference of means, a ratio of means and a relative fall, from the table of estimates.
The relative fall also gets a simultaneous interval. The p-values test whether two relative falls are equal. They are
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

import numpy as np
import pandas as pd
from scipy import special

from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.estimation.estimates import (
    CONFIDENCE,
    Floats,
    Paired,
    blank_unreliable,
    hall_transform,
    skewness,
    t_quantile,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.panel import Panel, estimate_columns, matched
from experiments.running.progress import if_long

CONTROL, PAIRS = "observe-only", "pairs"
KINDS = (CONTROL, PAIRS)
LEAST_RESAMPLES, MOST_RESAMPLES = 2000, 10_000
DRAW_BUDGET = 20_000_000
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


def contrasts(table: Panel, estimates: OutcomeEstimates, kind: str = CONTROL) -> pd.DataFrame:
    """Return a table of comparisons with their intervals and corrected p-values.

    Parameters
    ----------
    table
        The runs.
    estimates
        The estimates of an outcome in the panel.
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

        ``deciding`` is the effective sample size. Below 10 pairs or 2 blocks, the row has no simultaneous interval
        and no p-values. Identical arms have none either, and do not count as a comparison.
    """
    influences = table.effects
    first: Sequence[int] = range(len(table))
    if kind == PAIRS:
        places = list(pairwise(first) if len(first) > MOST_POINTS else combinations(first, 2))
        first = [index for index, _ in places]
        second = [index for _, index in places]
        influences = influences.difference(first, second)
        pairs = [(table.points[one], table.points[other]) for one, other in places]
        differences = [estimates.difference_between(*pair) for pair in pairs]
        ratios = [estimates.ratio_between(*pair) for pair in pairs]
        effects = [estimates.effect_between([point], [other]) for point, other in pairs]
        second_labels = [table.labels[index] for index in second]
        second_points = [other for _, other in pairs]
    else:
        differences = [estimates.difference(point) for point in table.points]
        effects = [estimates.effect(point) for point in table.points]
        ratios = [estimates.ratio(point) for point in table.points]
        second_labels = [CONTROL if estimates.baseline == MONITORING_ONLY else estimates.baseline] * len(
            table
        )
        second_points = [-1] * len(table)  # the baseline is not a design point
    tested = matched(influences, effects)
    joint = simultaneous_intervals(tested)
    tests = {
        "all_low": np.minimum(joint.low, [effect.low for effect in effects]),
        "all_high": np.maximum(joint.high, [effect.high for effect in effects]),
        **p_values(tested),
        "p_all": joint.p,
    }
    rows = pd.DataFrame(
        {
            "first": [table.labels[index] for index in first],
            "second": second_labels,
            "point": [table.points[index] for index in first],
            "other": second_points,
            "outcome": estimates.outcome,
            "pairs": table.size,
            "deciding": influences.deciding,
            **estimate_columns("difference", differences),
            **estimate_columns("ratio", ratios),
            **estimate_columns("effect", effects),
            "error": [effect.error for effect in effects],
            **tests,
        }
    )
    return blank_unreliable(rows, influences.deciding, tests, table.blocks)


def p_values(each: Paired) -> dict[str, Floats]:
    """Return two-sided p-values for true values of 0: uncorrected, and by Holm and Benjamini-Hochberg."""
    from statsmodels.stats.multitest import multipletests  # slow to import, and a sweep does not need it

    degrees_of_freedom = max(1, len(each.influence) - 1)
    uncorrected = 2 * special.stdtr(degrees_of_freedom, -np.abs(each.statistic))
    is_testable = (each.error > 0) & (not each.too_few_blocks)
    uncorrected = np.where(is_testable, uncorrected, math.nan)
    tested = np.isfinite(uncorrected)
    columns = {
        "p": uncorrected,
        "p_holm": np.full(len(uncorrected), math.nan),
        "p_bh": np.full(len(uncorrected), math.nan),
    }
    for name, method in (("p_holm", "holm"), ("p_bh", "fdr_bh")):
        if tested.any():
            _, corrected, *_ = multipletests(uncorrected[tested], 1 - CONFIDENCE, method)
            columns[name][tested] = corrected
    return columns


def simultaneous_intervals(each: Paired, seed: int = SEED) -> SimultaneousIntervals:
    """Compute simultaneous bootstrap confidence intervals and the matching p-values.

    All comparisons use the same resampled pairs, and their t statistics are corrected for skewness. Each is judged
    against its own bootstrap distribution, so that a comparison dominated by a few runs does not widen the others
    (balanced intervals: Beran 1988, Journal of the American Statistical Association 83: 679-686; the p-values are the
    min-p of Westfall and Young 1993). Unlike Bonferroni's bound, this uses the correlation from common random numbers
    and does not assume t-distributed tails.
    """
    error = each.error
    size = len(each.influence)
    varying = np.flatnonzero(np.isfinite(error) & (error > 0))
    low = np.where(error == 0, each.value, math.nan)
    high = low.copy()
    p = np.full(len(error), math.nan)
    if each.too_few_blocks:
        return SimultaneousIntervals(low=np.full_like(p, math.nan), high=np.full_like(p, math.nan), p=p)
    if not len(varying):
        return SimultaneousIntervals(low, high, p)
    tested = each[varying]
    affordable_resamples = DRAW_BUDGET // max(size, len(varying))
    resamples = min(MOST_RESAMPLES, max(LEAST_RESAMPLES, affordable_resamples))
    critical_values, p_corrected = _min_p_bootstrap(tested, resamples, seed)
    critical_values = np.maximum(critical_values, t_quantile(size))
    low[varying], high[varying] = tested.limits(critical_values)
    p[varying] = p_corrected
    return SimultaneousIntervals(low, np.minimum(high, each.most), np.minimum(p, 1.0))


def _min_p_bootstrap(estimates: Paired, resamples: int, seed: int) -> tuple[Floats, Floats]:
    """Return each comparison's critical t statistic and its p-value, both corrected for multiple testing."""
    count = len(estimates.value)
    observed_statistics = np.abs(estimates.statistic)
    batch_count = math.ceil(count * resamples / BOOTSTRAP_BATCH)
    batches = np.array_split(np.arange(count), batch_count)
    distributions = np.empty((resamples, count))
    smallest_p = np.ones(resamples)  # over all comparisons, in each resample
    observed_p = np.empty(count)
    for batch in if_long(batches, "resampling comparisons", "block", many=4):
        statistics = _deviations(estimates.influence[:, batch], resamples, seed)
        sorted_statistics = np.sort(statistics, axis=0)
        distributions[:, batch] = sorted_statistics
        smallest_p = np.minimum(smallest_p, _tail_shares(sorted_statistics, statistics).min(axis=1))
        observed_p[batch] = _tail_shares(sorted_statistics, observed_statistics[None, batch])[0]
    smallest_p.sort()
    significance_level = float(np.quantile(smallest_p, 1 - CONFIDENCE))
    critical_rank = int(np.quantile(np.arange(resamples), 1 - significance_level, method="higher"))
    extreme_counts = np.searchsorted(smallest_p, observed_p, side="right")
    return distributions[critical_rank], (1 + extreme_counts) / (1 + resamples)


def _tail_shares(distributions: Floats, statistics: Floats) -> Floats:
    """Return the share of each sorted column of `distributions` that is at or above each of its `statistics`."""
    resamples = len(distributions)
    counts = [
        resamples - np.searchsorted(distributions[:, column], statistics[:, column], side="left")
        for column in range(distributions.shape[1])
    ]
    return (np.column_stack(counts) + 1) / (resamples + 1)


def _deviations(influence: Floats, resamples: int, seed: int) -> Floats:
    """Return the absolute skewness-corrected t statistics of bootstrap resamples, of shape (resamples, k)."""
    size = len(influence)
    skew = skewness(influence)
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
        yield _cached_weights(size, resamples, seed)
        return
    random = np.random.default_rng(seed)
    step = max(1, CHUNK // size)
    for first in range(0, resamples, step):
        yield _drawn_weights(random, size, min(step, resamples - first))


@lru_cache(maxsize=1)  # tables with equal numbers of pairs share their weights
def _cached_weights(size: int, resamples: int, seed: int) -> Floats:
    weights = _drawn_weights(np.random.default_rng(seed), size, resamples)
    weights.flags.writeable = False
    return weights


def _drawn_weights(random: np.random.Generator, size: int, resamples: int) -> Floats:
    weights: Floats = random.multinomial(size, np.full(size, 1 / size), resamples) / size
    return weights
