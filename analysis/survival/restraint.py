"""Half-life of restraint: how fast the daily count comes back after a truce.

A truce suppresses a share s of the fire, and that share fades with a half-life h, so the mean count d days on is
level (1 - s 2^(-d / h)). The curve is fitted to daily means over truces by least squares, each day weighted by
the number of truces still watched; counts of one truce are correlated and vary more than Poisson counts do, so
the interval comes from resampling truces. Where the same truces are known without restraint, on the
same random numbers, they take the place of the level, and what else moves the count cancels.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
from scipy.optimize import curve_fit

from analysis.estimates import CONFIDENCE, NOTHING, Blocks, Estimate, Floats, too_few_blocks
from environment.log import Event, Row
from packaging_support.names import former_names

RESAMPLES = 300
SEED = 1
LONGEST = 1e4
"""Days: a half-life beyond this is one that the truces watched cannot distinguish from no fading."""
SHORTEST = 0.05
FEWEST_DAYS = 5
"""Fewest days watched from which level, share and half-life can be estimated."""


@dataclass(frozen=True)
class Restraint:
    """What a truce suppresses, and for how long.

    Parameters
    ----------
    half_life
        Days.
    share
        Share suppressed at the truce, 0 to 1.
    level
        Daily count without restraint (1 relative to counts without it).
    truces, days
        Number of truces, and of days each was watched for at most.
    """

    half_life: Estimate
    share: Estimate
    level: Estimate
    truces: int
    days: int


def daily_counts(log: Iterable[Row]) -> Floats:
    """(m,): recorded violations on each day of one cease-fire, from its event log, up to the first recommitment."""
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
    """Level, share and half-life from daily counts after truces.

    Parameters
    ----------
    counts
        One array a truce: the counts on its first, second ... day; they may differ in length.
    without
        The same truces on the same random numbers with no restraint.
    blocks
        The block of each truce, where truces share parameter sets. The bootstrap then resamples whole blocks.

    Returns
    -------
    Restraint
        With nan where fewer than `FEWEST_DAYS` days or two truces are there; intervals are percentiles of the
        bootstrap over truces. A half-life of `LONGEST` stands for no fading within the days watched.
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

    `experiments.restraint_runs.restraint_logs` returns the three arguments.
    """
    return estimate_restraint([*map(daily_counts, logs)], [*map(daily_counts, without)], blocks)


def _table(counts: Sequence[Floats]) -> Floats:
    """(truces, days): nan where a truce is no longer watched."""
    longest = max((len(each) for each in counts), default=0)
    table = np.full((len(counts), longest), math.nan)
    for row, each in zip(table, counts, strict=True):
        row[: len(each)] = each
    return table


def _means(table: Floats, other: Floats | None, weights: Floats) -> tuple[Floats, Floats]:
    """(m,): mean count a day over truces (relative to that without restraint), and how many truces are in it."""
    seen = np.isfinite(table) if other is None else np.isfinite(table) & np.isfinite(other)
    number = weights @ seen
    total = weights @ np.where(seen, table, 0.0)
    below = number if other is None else weights @ np.where(seen, other, 0.0)
    with np.errstate(divide="ignore", invalid="ignore"):
        mean: Floats = np.where(below > 0, total / below, math.nan)
    return mean, number


def expected_count(day: Floats, level: float, share: float, half_life: float) -> Floats:
    """The mean count of a day that begins `day` days after the truce; restraint is set as the day begins (R24)."""
    held: Floats = share * np.exp(-math.log(2) / half_life * day)
    return level * (1 - held)


def _fit(mean: Floats, number: Floats, start: Floats | None) -> Floats:
    """(3,): level, share, half-life; relative counts have a level of 1, which is what they start from."""
    watched = np.isfinite(mean) & (number > 0)
    days, counts, errors = np.flatnonzero(watched).astype(float), mean[watched], 1 / np.sqrt(number[watched])
    if start is None:
        top = max(float(np.max(counts)), 1e-9)
        start = np.array([top, min(0.95, max(0.05, 1 - float(counts[0]) / top)), len(mean) / 4])

    def logs(days: Floats, level: float, share: float, log_half: float) -> Floats:
        return expected_count(days, level, share, math.exp(log_half))

    first = np.array(
        [start[0], min(max(start[1], 0.01), 0.99), math.log(min(max(start[2], 2 * SHORTEST), LONGEST / 2))]
    )
    bounds = ([0.0, 0.0, math.log(SHORTEST)], [math.inf, 1.0, math.log(LONGEST)])
    fitted, _ = curve_fit(logs, days, counts, p0=first, sigma=errors, bounds=bounds, max_nfev=2000)
    return np.array([fitted[0], fitted[1], math.exp(fitted[2])])


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
