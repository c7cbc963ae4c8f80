"""Pool effects over the parameter draws of a sampled study, and estimate their spread between draws.

Runs of one draw share its parameters, so the pooled interval treats draws as clusters. The estimates of single draws
also differ by Monte Carlo error, which is removed from their spread.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.estimation.arms import BLOCK_COLUMN
from analysis.estimation.deterrence import effect_rows
from analysis.estimation.estimates import (
    CONFIDENCE,
    NOTHING,
    Estimate,
    Floats,
    mean_estimate,
    shrunk_quantiles,
)
from analysis.estimation.point_columns import place_columns
from analysis.sensitivity.outputs import DRAWS, EFFECT, Outputs
from experiments.designs.design import OBSERVE_ONLY

if TYPE_CHECKING:
    pass


MOSTLY_NOISE = 0.95
"""Share of variance due to Monte Carlo noise above which the spread between draws is reported as unknown."""
OUTER = 0.005
"""Bootstrap tail probability for the band's outer limits. It is below 2.5% because 50 draws give undercoverage."""
RESAMPLES = 1000
SEED = 20_260
"""Seed of the bootstrap for the outer limits of the band."""
CHUNK = 100


@dataclass(frozen=True)
class Spread:
    """The distribution of an effect over parameter draws.

    Parameters
    ----------
    low, median, high
        The 2.5th, 50th and 97.5th percentiles of the effects after shrinkage: the credible band.
    outer_low, outer_high
        Conservative bootstrap limits of that band, which itself can have zero width if noise dominates.
    deviation
        Standard deviation of the true effects over the draws; 0 where noise explains all differences.
    raw_low, raw_high
        The band without shrinkage.
    noise
        Share of the variance of the estimates that is Monte Carlo error.
    mean
        Mean over draws of their effects, with its t interval.
    draws
        The number of draws with a defined effect, which needs some violence in the baseline.
    """

    low: float
    median: float
    high: float
    outer_low: float
    outer_high: float
    deviation: float
    raw_low: float
    raw_high: float
    noise: float
    mean: Estimate
    draws: int


def spread(pseudo: Floats) -> Spread:
    """Estimate the distribution of true effects from one noisy estimate per parameter draw.

    Estimates are shrunk towards their mean by the factor sqrt(T / (T + V)), where V is their mean sampling variance and
    T is their variance minus V. They then have variance T, whereas raw estimates vary too much and posterior means too
    little (Louis 1984, JASA 79: 393-398; Ghosh 1992, JASA 87: 533-540).

    Parameters
    ----------
    pseudo
        (draws, r): values whose mean over r is the draw's estimate (`outputs.relative`); with r = 1 the noise
        is unknown, and everything is nan.
    """
    known = pseudo[np.isfinite(pseudo).all(1)]
    tails = (1 - CONFIDENCE) / 2, 0.5, (1 + CONFIDENCE) / 2
    if len(known) < 2 or known.shape[1] < 2:
        return Spread(*(math.nan,) * 9, mean=NOTHING, draws=len(known))
    means, errors = known.mean(1), known.var(axis=1, ddof=1) / known.shape[1]
    total, error = float(means.var(ddof=1)), float(errors.mean())
    low, median, high = (float(q) for q in shrunk_quantiles(means[None], errors[None], tails)[:, 0])
    outer = _outer_ends(means, errors, tails)
    raw = np.quantile(means, [tails[0], tails[2]])
    noise = min(1.0, error / total) if total > 0 else math.nan
    return Spread(
        low,
        median,
        high,
        min(low, outer[0]),
        max(high, outer[1]),
        math.sqrt(max(0.0, total - error)),
        float(raw[0]),
        float(raw[1]),
        noise,
        mean_estimate(means),
        len(known),
    )


def _outer_ends(means: Floats, errors: Floats, tails: Sequence[float]) -> tuple[float, float]:
    """Return conservative limits of the band of effects, from a bootstrap over parameter draws.

    Each draw is resampled with its error, so uncertainty about the noise is included (Efron and Tibshirani 1993, ch.
    13). The seed is fixed.
    """
    random = np.random.default_rng(SEED)
    ends: list[Floats] = []
    for _ in range(RESAMPLES // CHUNK):
        picked = random.integers(0, len(means), (CHUNK, len(means)))
        ends.append(shrunk_quantiles(means[picked], errors[picked], (tails[0], tails[2])))
    lows, highs = np.concatenate(ends, axis=1)
    return float(np.quantile(lows, OUTER)), float(np.quantile(highs, 1 - OUTER))


def pooled_runs(runs: pd.DataFrame, points: pd.DataFrame, size: int) -> pd.DataFrame:
    """Relabel the runs of all parameter draws so that each of `size` grid values is a single design point."""
    draws = np.flatnonzero(points["moved"].isin(DRAWS))
    ladder, control = runs[runs["arm"] != OBSERVE_ONLY], runs[runs["arm"] == OBSERVE_ONLY]
    parts = []
    for g in range(size):
        treated = ladder[ladder["point"].isin(draws * size + g)]
        base = control[control["baseline"].isin(treated["baseline"].unique())]
        parts += [base.assign(baseline=g), treated.assign(point=g, baseline=g)]
    return pd.concat(parts, ignore_index=True)


def pooled_rows(
    runs: pd.DataFrame,
    points: pd.DataFrame,
    size: int,
    parameters: Sequence[str],
    outcomes: Sequence[str],
    block: int,
) -> pd.DataFrame:
    """Estimate the effect at each grid value over all parameter draws, with intervals clustered by draw.

    Parameters
    ----------
    points
        `row` and `moved` of the sampled points.
    size
        Number of grid values.
    parameters, outcomes
        The grid's parameters, and the outcomes with the primary one first.
    block
        The number of consecutive replications that belong to one row of the sample.
    """
    frame = pooled_runs(runs, points, size)
    draws = frame["replication"] // block
    return effect_rows(frame.assign(**{BLOCK_COLUMN: draws}), parameters, outcomes)


def band_rows(outputs: Sequence[Outputs], table: pd.DataFrame, outcome: str) -> pd.DataFrame:
    """Return the rows of the table ``over-sample``: the effect and its spread over parameter draws at each grid value.

    `effect` is the fall of the outcome pooled over all runs, a ratio of two means, in which draws with much violence
    weigh more; `mean_of_draws` is the mean of the draws' own effects. The ends of the band are the outer ones.
    """
    rows = table.loc[table["outcome"] == outcome].reset_index(drop=True)
    bands = [spread(each.quantity(EFFECT)[each.draws]) for each in outputs]
    spreads = [*map(_spread_cells, bands)]
    names = [
        "framework",
        *(place_columns(rows) or ("parameter", "value")),
        "outcome",
        "effect",
        "low",
        "high",
    ]
    return pd.concat([rows[names], pd.DataFrame(spreads), rows["runs"]], axis=1)


def _spread_cells(band: Spread) -> dict[str, float]:
    """Return the columns of `band_rows` that describe the draws. If these are all alike, they have no intervals."""
    outer = Estimate(band.median, band.outer_low, band.outer_high).from_sample()
    raw = Estimate(low=band.raw_low, high=band.raw_high).from_sample()
    mean = band.mean.from_sample()
    return {
        "band_low": outer.low,
        "band_median": outer.value,
        "band_high": outer.high,
        "spread": band.deviation,
        "raw_low": raw.low,
        "raw_high": raw.high,
        "noise_share": band.noise,
        "mean_of_draws": mean.value,
        "mean_low": mean.low,
        "mean_high": mean.high,
        "draws": band.draws,
    }
