"""Sobol' indices of a noisy model: which share of the variance each parameter makes, its own noise taken out.

At a point x the mean of r replications is f(x) + e(x). A product of two such means holds f(x) f(y) and the
covariance of the two errors, which is not zero where the points share their random numbers, and is the
variance of the error where they are the same point. That covariance is estimated from the replications and
taken out of every product:

    P(x, y) = mean(x) mean(y) - cov(x, y) / r        E P(x, y) = f(x) f(y)

(the U-statistic over pairs of different replications). All estimators are sums of such products, so their
numerators and denominators are free of bias by noise however the points are paired: first order of Saltelli
et al. (2010, Computer Physics Communications 181: 259-270, table 2 b), total order of Jansen (1999) there (f),
second order of Saltelli (2002). With r = 1, or without noise, they are those of SALib. What is left out
is Mazo's (2021, SIAM/ASA J. Uncertainty Quantification 9: 1-31) trade-off of points against replications,
and the indices of the noise's own variance (Zhu and Sudret 2021); Hart, Alexanderian and Gremaud (2017) average the
indices of the model with its random numbers held, another question.
"""

from __future__ import annotations

import math
import warnings
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.estimates import CONFIDENCE, Estimate
from packaging_support.names import former_names

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]

RESAMPLES = 2000
LEAST_ROWS = 2
TAILS = (1 - CONFIDENCE) / 2, (1 + CONFIDENCE) / 2


@dataclass(frozen=True)
class SobolIndices:
    """Sobol' indices of one quantity.

    Parameters
    ----------
    table
        A row a parameter, the largest total order first. `first`, `total`: the share of the variance that it makes by
        itself, and with all its interactions; `interaction`: the second less the first; `rank`: by total order. Each
        has its interval in `_low` and `_high`. `first_naive`, `total_naive`: the indices if noise were signal.
        `variance`, `noise`: of the expectation over the points, and of a single replication. `rows`: of the sample.
    pairs
        A row a pair of parameters, `first` and `second`, with the `share` that they make only together; empty where
        second orders were not sampled.
    additive
        Sum of the first orders: the share that needs no interaction.
    mean
        Of the quantity over the points.
    """

    table: pd.DataFrame
    pairs: pd.DataFrame
    additive: Estimate
    mean: float


class _Products:
    """Every product that the estimators need, row by row of the sample.

    Parameters
    ----------
    y
        (rows, points of a row, replications).
    size
        d, the number of parameters.
    second
        Whether a row has BA points.
    """

    def __init__(self, y: Floats, size: int, second: bool) -> None:
        r = y.shape[2]
        scale = float(y.mean(2).std())
        y = (y - y.mean()) / (scale if scale > 0 else 1.0)  # as SALib: estimators differ by where zero is
        means = y.mean(2)
        away = y - means[:, :, None]
        a, b, ab = 0, y.shape[1] - 1, range(1, size + 1)

        def product(i: int, j: int) -> Floats:
            plain = means[:, i] * means[:, j]
            if r < 2:
                return plain
            without_noise: Floats = plain - (away[:, i] * away[:, j]).sum(1) / (r * (r - 1))
            return without_noise

        aa, bb, self.ab = product(a, a), product(b, b), product(a, b)
        self.squares = aa + bb
        self.sums = means[:, a] + means[:, b]
        self.excess = self.sums**2 - (self.squares + 2 * self.ab)  # noise in the square of the mean
        self.first = np.stack([product(b, k) - self.ab for k in ab], 1)
        self.total = np.stack([(aa - 2 * product(a, k) + product(k, k)) / 2 for k in ab], 1)
        pairs = combinations(range(size), 2) if second else ()
        orders = [product(1 + size + j, 1 + k) - self.ab for j, k in pairs]
        self.second = np.stack(orders, 1) if orders else np.empty((len(y), 0))

    def indices(self, weights: Floats) -> tuple[Floats, Floats, Floats]:
        """First, total and second orders with rows counted by weights (s, rows) that add up to 1."""
        rows = weights.shape[1]
        mean = weights @ self.sums / 2
        bias = weights @ self.excess / (4 * rows)
        variance = weights @ self.squares / 2 - mean**2 + bias
        v = np.where(variance > np.finfo(float).eps, variance, np.nan)[:, None]
        first, total = weights @ self.first / v, weights @ self.total / v
        j, k = np.array([*combinations(range(first.shape[1]), 2)], int).reshape(-1, 2).T
        second = (
            weights @ self.second / v - first[:, j] - first[:, k]
            if self.second.shape[1]
            else weights @ self.second
        )
        return first, total, second


def sobol_indices(
    y: Floats, keys: Sequence[str], second_order: bool = False, *, resamples: int = RESAMPLES, seed: int = 1
) -> SobolIndices:
    """The indices with intervals from resampling whole rows, which are independent of each other.

    Parameters
    ----------
    y
        (points, replications) in SALib's order: A, AB of each key, (BA of each key,) B, row after row. One row's points
        may share random numbers; two rows' may not.

    Returns
    -------
    SobolIndices
        Estimates are not cut off at 0 and 1. nan where the quantity does not vary.
    """
    size, replications = len(keys), y.shape[1]
    length = 2 * size + 2 if second_order else size + 2
    blocks = np.asarray(y, float).reshape(-1, length, replications)
    rows = len(blocks)
    if rows < LEAST_ROWS:
        raise ValueError(f"{rows} rows of the sample: at least {LEAST_ROWS}")
    products = _Products(blocks, size, second_order)
    even = np.full((1, rows), 1 / rows)
    weights = np.random.default_rng(seed).multinomial(rows, even[0], resamples) / rows
    first, total, second = products.indices(even)
    firsts, totals, seconds = products.indices(weights)
    naive = _Products(blocks.mean(2, keepdims=True), size, second_order).indices(even)
    ends = blocks[:, [0, -1]]
    noise = float(ends.var(axis=2, ddof=1).mean()) if replications > 1 else math.nan
    variance = float(ends.mean(2).var()) - (noise / replications if replications > 1 else 0.0)
    columns = (
        interval_columns("first", first, firsts)
        | interval_columns("total", total, totals)
        | interval_columns("interaction", total - first, totals - firsts)
        | interval_columns("rank", np.where(np.isnan(total), np.nan, ranks(total)), ranks(totals))
        | {"first_naive": naive[0][0], "total_naive": naive[1][0]}
        | {"variance": variance, "noise": noise, "rows": rows}
    )
    pairs = pd.DataFrame([*combinations(keys, 2)] if second_order else [], columns=["first", "second"])
    additive, low, high = interval_columns(
        "", first.sum(1, keepdims=True), firsts.sum(1, keepdims=True)
    ).values()
    return SobolIndices(
        ranked_table(columns, keys),
        pairs.assign(**interval_columns("share", second, seconds)),
        Estimate(float(additive[0]), float(low[0]), float(high[0]), math.nan),
        float(ends.mean()),
    )


def interval_columns(name: str, value: Floats, resampled: Floats) -> dict[str, Floats]:
    """Columns of estimates (1, d) with the percentiles of what the resamples (s, d) gave; nan where not known."""
    with warnings.catch_warnings():  # a quantity that never varies has no percentiles
        warnings.simplefilter("ignore", RuntimeWarning)
        ends = np.nanquantile(resampled, TAILS, axis=0) if resampled.size else (value[0], value[0])
    low, high = (np.where(np.isnan(value[0]), np.nan, end) for end in ends)
    return {name: value[0], f"{name}_low": low, f"{name}_high": high}


def ranked_table(columns: dict[str, Floats], keys: Sequence[str]) -> pd.DataFrame:
    """A row a parameter, in the order of `rank`."""
    return pd.DataFrame(columns, pd.Index(keys, name="parameter")).sort_values("rank", kind="stable")


def ranks(total: Floats) -> Floats:
    """(s, d): ranks of each line, 1 for the largest."""
    ordered: Floats = (np.argsort(np.argsort(-total, axis=1, kind="stable"), axis=1) + 1).astype(float)
    return ordered


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)
