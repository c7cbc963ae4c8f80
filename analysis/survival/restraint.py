"""Estimate the half-life of restraint: how fast daily violations return after a cease-fire begins.

A cease-fire suppresses a share s of the fire, which fades with half-life h. The mean count after d days is therefore
level * (1 - s * 2^(-d / h)). This curve is fitted to daily means by least squares, weighting each day by the number of
cease-fires still observed. Counts within a cease-fire are correlated and overdispersed, so intervals come from
resampling whole cease-fires. If paired runs without restraint are given, counts are taken relative to them, which
cancels other influences.

Recorded violations rebound faster than restraint fades, since orders increase as attention wanes.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

import numpy as np

from analysis.estimation.estimates import CONFIDENCE, NOTHING, Blocks, Estimate, Floats, too_few_blocks
from environment.log import Event, Row

RESAMPLES = 300
SEED = 1
LONGEST_HALF_LIFE = 1e4
"""Upper bound on the fitted half-life in days. It stands for no detectable fading."""
SHORTEST = 0.05
FEWEST_DAYS = 5
"""Minimum number of observed days for estimating restraint."""


@dataclass(frozen=True)
class Restraint:
    """Estimates of how much fire a cease-fire suppresses, and for how long.

    Parameters
    ----------
    half_life
        The days until half of the suppression has faded.
    share
        The share of fire suppressed at the start, from 0 to 1.
    level
        Daily count without restraint (1 relative to counts without it).
    truces, days
        The number of cease-fires, and the longest observation in days.
    """

    half_life: Estimate
    share: Estimate
    level: Estimate
    truces: int
    days: int


def daily_counts(log: Iterable[Row]) -> Floats:
    """Return the daily counts of recorded violations in an event log, up to the first recommitment."""
    counts: list[float] = []
    for row in log:
        if row.event == Event.RECOMMITMENT:
            break
        if row.event == Event.BACKGROUND:
            counts.append(row.x)
    return np.array(counts)


def estimate_restraint(
    counts: Sequence[Floats], without: Sequence[Floats] | None = None, blocks: Blocks = None
) -> Restraint:
    """Estimate the level, suppressed share and half-life from daily violation counts of several cease-fires.

    Parameters
    ----------
    counts
        One array of daily counts per cease-fire. They may differ in length.
    without
        The counts of the same cease-fires, on the same random numbers, without restraint.
    blocks
        The block of each cease-fire, if they share parameter sets. The bootstrap then resamples whole blocks.

    Returns
    -------
    Restraint
        Estimates with percentile bootstrap intervals; NaN with fewer than `FEWEST_DAYS` days or two cease-fires. A
        half-life of `LONGEST_HALF_LIFE` means that no fading was detected.
    """
    table = _table(counts)
    other = None if without is None else _table(without)[:, : table.shape[1]]
    if other is not None:
        table = table[:, : other.shape[1]]
    truces, days = table.shape
    if truces < 2 or days < FEWEST_DAYS:
        return Restraint(NOTHING, NOTHING, NOTHING, truces, days)
    estimates = _fit(*_means(table, other, np.ones(truces)), None)
    random = np.random.default_rng(SEED)
    unit = np.arange(truces) if blocks is None else np.unique(blocks, return_inverse=True)[1]
    units = int(unit.max()) + 1
    resamples = random.multinomial(units, np.full(units, 1 / units), RESAMPLES).astype(float)[:, unit].copy()
    drawn = [_fit(*_means(table, other, weights), estimates) for weights in resamples]
    tail = (1 - CONFIDENCE) / 2
    low, high = np.quantile(drawn, (tail, 1 - tail), axis=0)
    spread = np.std(drawn, axis=0, ddof=1) if units > 1 else np.full(3, math.nan)
    if too_few_blocks(blocks):
        low = high = np.full(3, math.nan)
    level, share, half = (
        Estimate(float(estimates[k]), float(low[k]), float(high[k]), float(spread[k])) for k in range(3)
    )
    return Restraint(half, share, level, truces, days)


def restraint_from_logs(
    logs: Iterable[Iterable[Row]], without: Iterable[Iterable[Row]], blocks: Blocks = None
) -> Restraint:
    """Estimate restraint from event logs, and from those of the same replications without restraint.

    `experiments.direct_runs.restraint_runs.restraint_logs` returns the three arguments.
    """
    return estimate_restraint([*map(daily_counts, logs)], [*map(daily_counts, without)], blocks)


def _table(counts: Sequence[Floats]) -> Floats:
    """Stack daily counts into an array of cease-fires by days, padded with NaN."""
    longest = max((len(each) for each in counts), default=0)
    table = np.full((len(counts), longest), math.nan)
    for row, each in zip(table, counts, strict=True):
        row[: len(each)] = each
    return table


def _means(table: Floats, other: Floats | None, weights: Floats) -> tuple[Floats, Floats]:
    """Return the weighted mean count per day, relative to `other` if given, and the number of cease-fires in it."""
    seen = np.isfinite(table) if other is None else np.isfinite(table) & np.isfinite(other)
    number = weights @ seen
    total = weights @ np.where(seen, table, 0.0)
    below = number if other is None else weights @ np.where(seen, other, 0.0)
    with np.errstate(divide="ignore", invalid="ignore"):
        mean: Floats = np.where(below > 0, total / below, math.nan)
    return mean, number


def expected_count(day: Floats, level: float, share: float, half_life: float) -> Floats:
    """Return the expected count `day` days into a cease-fire. Restraint is set at the start of each day (R24)."""
    held: Floats = share * np.exp(-math.log(2) / half_life * day)
    return level * (1 - held)


def _fit(mean: Floats, number: Floats, start: Floats | None) -> Floats:
    """Fit the restraint curve to daily mean counts, and return its level, suppressed share and half-life."""
    from scipy.optimize import curve_fit  # slow to import

    watched = np.isfinite(mean) & (number > 0)
    days, counts, errors = np.flatnonzero(watched).astype(float), mean[watched], 1 / np.sqrt(number[watched])
    if start is None:
        top = max(float(np.max(counts)), 1e-9)
        start = np.array([top, min(0.95, max(0.05, 1 - float(counts[0]) / top)), len(mean) / 4])

    def logs(days: Floats, level: float, share: float, log_half: float) -> Floats:
        return expected_count(days, level, share, math.exp(log_half))

    first = np.array(
        [
            start[0],
            min(max(start[1], 0.01), 0.99),
            math.log(min(max(start[2], 2 * SHORTEST), LONGEST_HALF_LIFE / 2)),
        ]
    )
    bounds = ([0.0, 0.0, math.log(SHORTEST)], [math.inf, 1.0, math.log(LONGEST_HALF_LIFE)])
    fitted, _ = curve_fit(logs, days, counts, p0=first, sigma=errors, bounds=bounds, max_nfev=2000)
    return np.array([fitted[0], fitted[1], math.exp(fitted[2])])
