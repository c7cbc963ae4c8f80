"""Pool effects over the parameter draws of a sampled study, and estimate their spread between draws.

Runs of one draw share its parameters, so the pooled interval treats draws as clusters. The estimates of single draws
also differ by Monte Carlo error, which is removed from their spread.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.effects.deterrence import effect_rows
from analysis.estimation.arms import common_replications
from analysis.estimation.estimates import (
    CONFIDENCE,
    NOTHING,
    Estimate,
    Floats,
    Paired,
    mean_estimate,
    shrunk_quantiles,
    t_estimate,
)
from analysis.estimation.residuals import RESIDUALS, adjusted_outcome, war_risk
from analysis.formats.point_columns import place_columns
from analysis.sensitivity.outputs import DRAWS, EFFECT, Outputs
from experiments.designs.design import OBSERVE_ONLY

if TYPE_CHECKING:
    from numpy.typing import NDArray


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
    table = effect_rows(frame, parameters, outcomes)
    return pd.DataFrame([_clustered(row, frame, block) for row in table.to_dict("records")])


def _clustered(row: dict[Any, Any], frame: pd.DataFrame, block: int) -> dict[Any, Any]:
    """Return a row of effects with its intervals recomputed, treating parameter draws as clusters."""
    done = frame[(frame["status"] == "done") & (frame["baseline"] == row["point"])]
    full, base = common_replications([done[done["arm"] == arm] for arm in ("full", OBSERVE_ONLY)])
    rows = np.asarray(full["replication"]) // block
    treated, control = (adjusted_outcome(arm, row["outcome"]) for arm in (full, base))
    effect = clustered_fall(treated, control, rows, bounded=row["outcome"] in RESIDUALS)
    wars = [war_risk(arm) for arm in (full, base)]
    war = clustered_mean(wars[0], wars[1], rows)
    survived = [adjusted_outcome(arm, "days_survived") for arm in (full, base)]
    days = clustered_mean(survived[0], survived[1], rows)
    # With few wars the clustered interval is too narrow, so the wider of the two is used.
    return row | {
        "low": effect.low,
        "high": effect.high,
        "error": effect.error,
        "direct_war_low": min(row["direct_war_low"], war.low),
        "direct_war_high": max(row["direct_war_high"], war.high),
        "days_low": days.low,
        "days_high": days.high,
    }


def clustered_fall(
    treated: Floats, control: Floats, rows: NDArray[np.int64], bounded: bool = False
) -> Estimate:
    """Estimate 1 - mean(treated) / mean(control) with a cluster-robust interval."""
    fall = 1 - Paired.ratio(treated, control)
    if math.isnan(fall.value):
        return NOTHING
    most = 1.0 if bounded or float(treated.min()) >= 0 else math.inf
    return _from_clusters(fall, rows).within(-math.inf, most)


def clustered_mean(treated: Floats, control: Floats, rows: NDArray[np.int64]) -> Estimate:
    """Estimate the paired difference of means with a cluster-robust interval."""
    return _from_clusters(Paired.mean(treated - control), rows)


def _from_clusters(found: Paired, rows: NDArray[np.int64]) -> Estimate:
    """Return an estimate with its cluster-robust t interval (Cameron and Miller 2015, J. Human Resources 50)."""
    value, away = float(found.value), found.influence
    names, place = np.unique(rows, return_inverse=True)
    if len(names) < 2:
        return Estimate(value, math.nan, math.nan, math.nan)
    sums = np.bincount(place, away)
    error = math.sqrt(len(names) / (len(names) - 1) * float(np.sum(sums**2))) / len(away)
    return t_estimate(value, error, len(names) - 1)


def band_rows(outputs: Sequence[Outputs], table: pd.DataFrame, outcome: str) -> pd.DataFrame:
    """Return the rows of the table ``over-sample``: the effect and its spread over parameter draws at each grid value.

    `effect` is the fall of the outcome pooled over all runs, a ratio of two means, in which draws with much violence
    weigh more; `mean_of_draws` is the mean of the draws' own effects. The ends of the band are the outer ones.
    """
    rows = table.loc[table["outcome"] == outcome].reset_index(drop=True)
    bands = [spread(each.quantity(EFFECT)[each.draws]) for each in outputs]
    spreads = [
        {"band_low": band.outer_low, "band_median": band.median, "band_high": band.outer_high}
        | {
            "spread": band.deviation,
            "raw_low": band.raw_low,
            "raw_high": band.raw_high,
            "noise_share": band.noise,
        }
        | {"mean_of_draws": band.mean.value, "mean_low": band.mean.low, "mean_high": band.mean.high}
        | {"draws": band.draws}
        for band in bands
    ]
    names = [
        "framework",
        *(place_columns(rows) or ("parameter", "value")),
        "outcome",
        "effect",
        "low",
        "high",
    ]
    return pd.concat([rows[names], pd.DataFrame(spreads), rows["runs"]], axis=1)
