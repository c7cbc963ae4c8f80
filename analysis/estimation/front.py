"""Find the Pareto front of deterrence and the risk of direct war among a study's design points.

One point *dominates* another if it improves the outcome no less, adds no more risk, and is better in one of the two.
Monte Carlo error can put a point on the front, so each point also gets a bootstrap probability of being there.
"""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.estimation.contrasts import CHUNK, SEED
from analysis.estimation.estimates import CONFIDENCE, Floats, block_sums, too_few_blocks
from analysis.estimation.outcome_estimates import OutcomeEstimates, improvement_sign
from analysis.estimation.panel import DifferentPeriods, Panel, estimate_columns

if TYPE_CHECKING:
    from numpy.typing import NDArray


RESAMPLES = 2000


def pareto_front(table: Panel, estimates: OutcomeEstimates, seed: int = SEED) -> pd.DataFrame:
    """Return each design point's effect and added risk of direct war, and whether it is on the Pareto front.

    Returns
    -------
    DataFrame
        One row per point: ``point, label, effect, low, high, risk, risk_low, risk_high``, ``on_front`` in these
        runs, ``chance`` of being on it (share of bootstrap resamples of the replications, the same ones at every
        point), and ``beaten_by``: the labels of the points that dominate it in at least `CONFIDENCE` of them. A
        point without an effect is on no front, and its chance is nan. Calibrated runs are resampled in whole blocks;
        with too few blocks there are no chances.
    """
    table.check_joint("the Pareto front")
    horizons = {point.days for point in estimates.table.points.values()}
    if len(horizons) > 1:  # the risk of direct war is that within the horizon
        raise DifferentPeriods.of(horizons, "the Pareto front")
    outcome = estimates.outcome
    effects = [estimates.effect(point) for point in table.points]
    risks = [estimates.added_war_risk(point) for point in table.points]
    effect = np.array([estimate.value for estimate in effects])
    risk = np.array([estimate.value for estimate in risks])
    front_chance, dominance_chance = _bootstrap_front(table, outcome, seed)
    if too_few_blocks(table.blocks):
        front_chance = np.full_like(front_chance, math.nan)
        dominance_chance = np.full_like(dominance_chance, math.nan)
    has_effect = np.isfinite(effect)
    beaten_by = []
    for point in range(len(table)):
        better_points = np.flatnonzero(dominance_chance[:, point] >= CONFIDENCE)
        beaten_by.append("; ".join(table.labels[better] for better in better_points))
    improvement = improvement_sign(outcome) * effect
    dominance = dominates(improvement[None], risk[None])[0]  # the runs are a single sample
    is_dominated = dominance.any(axis=0)
    return pd.DataFrame(
        {
            "point": table.points,
            "label": table.labels,
            "effect": effect,
            "low": [estimate.low for estimate in effects],
            "high": [estimate.high for estimate in effects],
            **estimate_columns("risk", risks),
            "on_front": has_effect & ~is_dominated,
            "chance": np.where(has_effect, front_chance, np.nan),
            "beaten_by": beaten_by,
        }
    )


def dominates(effect: Floats, risk: Floats) -> NDArray[np.bool_]:
    """Return which design points Pareto-dominate which others.

    Parameters
    ----------
    effect, risk
        The values of p points in b samples, of shape (b, p). A point with NaN neither dominates nor is dominated.

    Returns
    -------
    ndarray
        (b, p, p): whether the first point dominates the second.
    """
    effect_gained = effect[:, :, None] - effect[:, None, :]
    risk_avoided = risk[:, None, :] - risk[:, :, None]
    with np.errstate(invalid="ignore"):
        no_worse = (effect_gained >= 0) & (risk_avoided >= 0)
        better_in_one = (effect_gained > 0) | (risk_avoided > 0)
    dominance: NDArray[np.bool_] = no_worse & better_in_one
    return dominance


def _bootstrap_front(panel: Panel, outcome: str, seed: int) -> tuple[Floats, Floats]:
    """Return bootstrap probabilities that each point is on the front, and that each point dominates each other one."""
    point_count = len(panel)
    random = np.random.default_rng(seed)
    on_front = np.zeros(point_count)
    dominance = np.zeros((point_count, point_count))
    columns = [panel.treated, panel.control, panel.added_risk]
    stacked = block_sums(np.hstack(columns), panel.blocks)
    size = len(stacked)
    chunk_size = max(1, min(CHUNK // max(1, size), CHUNK // point_count**2))
    for first in range(0, RESAMPLES, chunk_size):
        resamples = min(chunk_size, RESAMPLES - first)
        weights = random.multinomial(size, np.full(size, 1 / size), resamples) / size
        treated, control, added_risk = np.split(weights @ stacked, len(columns), axis=1)
        with np.errstate(divide="ignore", invalid="ignore"):
            improvement = improvement_sign(outcome) * (1 - treated / control)
            beats = dominates(improvement, added_risk)
        on_front += np.count_nonzero(~beats.any(axis=1), axis=0)
        dominance += beats.sum(axis=0)
    return on_front / RESAMPLES, dominance / RESAMPLES
