"""Find the Pareto front of deterrence and the risk of direct war among a study's design points.

One point *dominates* another if it improves the outcome no less, adds no more risk, and is better in one of the two.
Monte Carlo error can put a point on the front, so each point also gets a bootstrap probability of being there.
"""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.effects.contrasts import CHUNK, SEED
from analysis.effects.deterrence import DIRECT_WAR, added_war_risk
from analysis.effects.panel import Panel, paired_estimates
from analysis.estimation.estimates import CONFIDENCE, Floats, block_sums
from analysis.estimation.residuals import WarRisk
from analysis.wording.labels import improvement_sign

if TYPE_CHECKING:
    from numpy.typing import NDArray


RESAMPLES = 2000


def pareto_front(table: Panel, outcome: str, seed: int = SEED) -> pd.DataFrame:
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
    effect = paired_estimates(table, outcome)
    low, high = effect.interval()
    wars, wars_before = (
        [WarRisk(column, table.compensated) for column in each[DIRECT_WAR].T]
        for each in (table.treated, table.control)
    )
    risks = [
        added_war_risk(above, below, blocks=table.blocks)
        for above, below in zip(wars, wars_before, strict=True)
    ]
    risk = np.array([each.value for each in risks])
    often, dominated = _bootstrap_front(table, outcome, seed)
    if effect.too_few_blocks:
        often, dominated = often * math.nan, dominated * math.nan
    known = np.isfinite(effect.value)
    beaten = [
        "; ".join(table.labels[j] for j in np.flatnonzero(dominated[:, k] >= CONFIDENCE))
        for k in range(len(table))
    ]
    return pd.DataFrame(
        {
            "point": table.points,
            "label": table.labels,
            "effect": effect.value,
            "low": low,
            "high": high,
            "risk": risk,
            "risk_low": [each.low for each in risks],
            "risk_high": [each.high for each in risks],
            "on_front": known
            & ~dominates(improvement_sign(outcome) * effect.value[None], risk[None])[0].any(axis=0),
            "chance": np.where(known, often, np.nan),
            "beaten_by": beaten,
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
    more, less = effect[:, :, None] - effect[:, None, :], risk[:, None, :] - risk[:, :, None]
    with np.errstate(invalid="ignore"):
        dominated: NDArray[np.bool_] = (more >= 0) & (less >= 0) & ((more > 0) | (less > 0))
    return dominated


def _bootstrap_front(table: Panel, outcome: str, seed: int) -> tuple[Floats, Floats]:
    """Return bootstrap probabilities that each point is on the front, and that each point dominates each other one."""
    points, random = len(table), np.random.default_rng(seed)
    on_front, dominance = np.zeros(points), np.zeros((points, points))
    columns = [
        table.treated[outcome],
        table.control[outcome],
        table.treated[DIRECT_WAR],
        table.control[DIRECT_WAR],
    ]
    stacked = block_sums(np.hstack(columns), table.blocks)
    size = len(stacked)
    step = max(1, min(CHUNK // max(1, size), CHUNK // points**2))
    for first in range(0, RESAMPLES, step):
        number = min(step, RESAMPLES - first)
        weights = random.multinomial(size, np.full(size, 1 / size), number) / size
        above, below, war, war_before = np.split(weights @ stacked, 4, axis=1)
        with np.errstate(divide="ignore", invalid="ignore"):
            beats = dominates(improvement_sign(outcome) * (1 - above / below), war - war_before)
        on_front += np.count_nonzero(~beats.any(axis=1), axis=0)
        dominance += beats.sum(axis=0)
    return on_front / RESAMPLES, dominance / RESAMPLES
