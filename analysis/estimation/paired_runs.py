"""Pair each design point's runs with those of its baseline, and estimate the relative fall in an outcome."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.estimation.arms import blocks_of, select_runs
from analysis.estimation.estimates import (
    CONFIDENCE,
    FEW,
    Blocks,
    Estimate,
    Floats,
    Paired,
    clustered_estimate,
)
from analysis.estimation.residuals import RESIDUALS, adjusted_outcome
from experiments.designs.design import FULL, OBSERVE_ONLY

if TYPE_CHECKING:
    from analysis.estimation.arms import Runs


def relative_fall(
    treated: Floats,
    control: Floats,
    bounded: bool | None = None,
    few: int = 0,
    confidence: float = CONFIDENCE,
    blocks: Blocks = None,
) -> Estimate:
    """Estimate the effect 1 - mean(treated) / mean(control) from paired runs, with its interval.

    Parameters
    ----------
    treated, control
        Outcomes of the same replications under the framework and with monitoring only.
    bounded
        Whether the effect is at most 1 because the mean cannot be negative. By default, true if no run is negative.
    few
        The minimum effective number of pairs for an interval.
    blocks
        The block of each replication (`analysis.estimation.arms.blocks_of`), here and in the functions below.

    Returns
    -------
    Estimate
        Exactly 0 with the interval [0, 0] if all pairs are equal, and NaN if the control mean is not positive. There is
        no interval from a single pair, or if the outcome is 0 in every treated run.
    """
    size = len(control)
    if size and bool(np.array_equal(treated, control)):
        return Estimate(0.0, 0.0, 0.0, 0.0)
    fall = 1 - Paired.ratio(treated, control).as_difference().by_block(blocks)
    if size < 2 or not treated.any():
        return clustered_estimate(Estimate(float(fall.value), math.nan, math.nan, math.nan), fall)
    most = 1.0 if (float(np.min(treated)) >= 0 if bounded is None else bounded) else math.inf
    return replace(fall, most=most).to_estimate(confidence, few)


def arms_by_point(
    runs: pd.DataFrame, names: Sequence[str] = (FULL,), control: str = OBSERVE_ONLY
) -> dict[int, dict[str, Runs]]:
    """Group completed runs by design point and arm. Each point's baseline has the key `OBSERVE_ONLY`.

    The runs are returned as arrays by column, because building a data frame for thousands of points takes minutes.
    """
    done = runs[(runs["status"] == "done") & runs["arm"].isin([control, *names])]
    columns = {str(name): done[name].to_numpy() for name in done.columns}

    def split(arm: str, by: str) -> dict[Any, Runs]:
        places = np.flatnonzero(columns["arm"] == arm)
        groups = pd.Series(places).groupby(columns[by][places]).indices
        return {key: select_runs(columns, places[some]) for key, some in groups.items()}

    none, controls = select_runs(columns, slice(0)), split(control, "baseline")
    treated = {name: split(name, "point") for name in names}
    points = runs.loc[runs["arm"] == names[-1], ["point", "baseline"]].drop_duplicates().astype(int)
    return {
        point: {name: arm.get(point, none) for name, arm in treated.items()}
        | {OBSERVE_ONLY: controls.get(baseline, none)}
        for point, baseline in points.sort_values("point").itertuples(index=False)
    }


def effect_on(outcome: str, full: Runs, control: Runs) -> Estimate:
    """Estimate the relative fall in an outcome from paired runs under a framework and under its baseline."""
    treated, before = (adjusted_outcome(rows, outcome) for rows in (full, control))
    bounded = True if outcome in RESIDUALS else None
    return relative_fall(treated, before, bounded, FEW, blocks=blocks_of(full))
