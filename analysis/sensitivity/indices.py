"""Estimate Sobol' indices of a stochastic model without bias from its Monte Carlo noise.

At a point x, the mean of r replications is f(x) + e(x). The expected product of two such means is f(x) f(y) plus the
covariance of their errors, which is not zero if the points coincide or share random numbers. That covariance is
estimated from the replications and subtracted from every product:

``P(x, y) = mean(x) mean(y) - cov(x, y) / r``, so that ``E P(x, y) = f(x) f(y)``.

This is the U-statistic over pairs of different replications. All estimators are sums of such products, so noise biases
neither their numerators nor their denominators.

Noise that the points of a row share does not bias these products, but it can swamp them. The variance and all indices
are therefore sums of squared differences between points of one row, in which shared noise cancels (Jansen 1999,
Computer Physics Communications 117: 35-43). Second-order indices use the design of Saltelli (2002).

This module does not optimise the trade-off between points and replications (Mazo 2021, SIAM/ASA J. Uncertainty
Quantification 9: 1-31), compute indices of the noise variance (Zhu and Sudret 2021), or average indices over fixed
random seeds (Hart, Alexanderian and Gremaud 2017).
"""

from __future__ import annotations

import math
import warnings
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import combinations

import numpy as np
import pandas as pd

from analysis.estimation.estimates import CONFIDENCE, Estimate, Floats
from analysis.estimation.reported import ENDS

RESAMPLES = 2000
LEAST_ROWS = 2
TAILS = (1 - CONFIDENCE) / 2, (1 + CONFIDENCE) / 2


@dataclass(frozen=True)
class SobolIndices:
    """Sobol' indices of one quantity.

    Parameters
    ----------
    table
        One row per parameter, by descending total order. `first` and `total` are the indices, `interaction` is their
        difference, and `rank` is by total order; each has `_low` and `_high`. `first_naive` and `total_naive` lack the
        noise correction. `variance` is the variance of the true means, `noise` is that of a single replication, and
        `rows` is the base sample size.
    pairs
        One row per pair of parameters (`first`, `second`) with its second-order index, `share`. Empty if the design has
        no second orders.
    additive
        Sum of the first orders: the share that needs no interaction.
    mean
        The quantity's mean over the sampled points.
    exceeds_noise
        Whether the variance of the true means is clearly positive. Otherwise the indices may be ratios of noise.
    """

    table: pd.DataFrame
    pairs: pd.DataFrame
    additive: Estimate
    mean: float
    exceeds_noise: bool = True


class _Products:
    """The noise-corrected products that the Sobol' estimators sum, for each row of the base sample.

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
        self.scale = float(y.mean(2).std()) or 1.0
        y = (y - y.mean()) / self.scale  # for numerical precision
        means = y.mean(2)
        away = y - means[:, :, None]
        a, b, ab = 0, y.shape[1] - 1, range(1, size + 1)

        def product(i: int, j: int) -> Floats:
            plain = means[:, i] * means[:, j]
            if r < 2:
                return plain
            without_noise: Floats = plain - (away[:, i] * away[:, j]).sum(1) / (r * (r - 1))
            return without_noise

        def half_squared_difference(i: int, j: int) -> Floats:
            return (product(i, i) - 2 * product(i, j) + product(j, j)) / 2

        def covariance(i: int, j: int) -> Floats:
            return self.spread - half_squared_difference(i, j)

        self.spread = half_squared_difference(a, b)
        self.first = np.stack([covariance(b, k) for k in ab], 1)
        self.total = np.stack([half_squared_difference(a, k) for k in ab], 1)
        pairs = combinations(range(size), 2) if second else ()
        orders = [covariance(1 + size + j, 1 + k) for j, k in pairs]
        self.second = np.stack(orders, 1) if orders else np.empty((len(y), 0))

    def variance(self, weights: Floats) -> Floats:
        """Return the variance of the true means, in units of `scale` squared, for each resample."""
        return weights @ self.spread

    def indices(self, weights: Floats) -> tuple[Floats, Floats, Floats]:
        """Return first-, total- and second-order indices for (resamples, rows) weights whose rows sum to 1."""
        variance = self.variance(weights)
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
    y: Floats,
    keys: Sequence[str],
    second_order: bool = False,
    *,
    resamples: int = RESAMPLES,
    seed: int = 1,
) -> SobolIndices:
    """Estimate Sobol' indices, with bootstrap intervals over the independent rows of the base sample.

    Parameters
    ----------
    y
        (points, replications) in SALib's order: A, AB of each key, (BA of each key,) B, row after row. One row's points
        may share random numbers; two rows' may not.

    Returns
    -------
    SobolIndices
        Unbounded estimates, which `reportable` restricts; nan where the quantity does not vary.
    """
    size, replications = len(keys), y.shape[1]
    length = 2 * size + 2 if second_order else size + 2
    blocks = np.asarray(y, float).reshape(-1, length, replications)
    rows = len(blocks)
    if rows < LEAST_ROWS:
        raise ValueError(f"the sample has {rows} rows, but Sobol' indices need at least {LEAST_ROWS}")
    products = _Products(blocks, size, second_order)
    even = np.full((1, rows), 1 / rows)
    weights = np.random.default_rng(seed).multinomial(rows, even[0], resamples) / rows
    first, total, second = products.indices(even)
    firsts, totals, seconds = products.indices(weights)
    naive = _Products(blocks.mean(2, keepdims=True), size, second_order).indices(even)
    ends = blocks[:, [0, -1]]
    noise = float(ends.var(axis=2, ddof=1).mean()) if replications > 1 else math.nan
    variance = float(products.variance(even)[0]) * products.scale**2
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
        bool(np.quantile(products.variance(weights), TAILS[0]) > np.finfo(float).eps),
    )


def reportable(indices: SobolIndices) -> SobolIndices:
    """Return only the indices that can be shares of the variance.

    An index is a ratio, whose divisor may be mostly noise. There are no indices or ranks unless the variance clearly
    exceeds the noise. Otherwise `_possible_share` decides on each.
    """
    table, pairs, additive = indices.table.copy(), indices.pairs.copy(), indices.additive
    for frame, names in ((table, ("first", "total", "interaction")), (pairs, ("share",))):
        for name in names:
            columns = [name + end for end in ENDS]
            shares = [_possible_share(Estimate(*row), indices) for row in frame[columns].to_numpy(float)]
            for column in columns:
                frame[column] = np.array([share.columns(name)[column] for share in shares], float)
    for name in ("first", "total"):
        table[f"{name}_naive"] = table[f"{name}_naive"].clip(0.0, 1.0).where(table[name].notna())
    if not indices.exceeds_noise:
        table[["rank" + end for end in ENDS]] = math.nan
    return replace(indices, table=table, pairs=pairs, additive=_possible_share(additive, indices))


def _possible_share(index: Estimate, among: SobolIndices) -> Estimate:
    """Return an index cut to the range from 0 to 1.

    One outside that range is dropped unless its interval reaches the range and is at most as wide.
    """
    is_possible = 0 <= index.value <= 1
    may_be_at_an_end = index.low <= 1 and index.high >= 0 and index.high - index.low <= 1
    if not (among.exceeds_noise and (is_possible or may_be_at_an_end)):
        return Estimate()
    return index.within(0.0, 1.0).from_sample()


def interval_columns(name: str, value: Floats, resampled: Floats) -> dict[str, Floats]:
    """Return (1, d) estimates and their bootstrap percentile limits as ``name``, ``name_low`` and ``name_high``."""
    with warnings.catch_warnings():  # a quantity that never varies has no percentiles
        warnings.simplefilter("ignore", RuntimeWarning)
        ends = np.nanquantile(resampled, TAILS, axis=0) if resampled.size else (value[0], value[0])
    low, high = (np.where(np.isnan(value[0]), np.nan, end) for end in ends)
    return {name: value[0], f"{name}_low": low, f"{name}_high": high}


def ranked_table(columns: dict[str, Floats], keys: Sequence[str]) -> pd.DataFrame:
    """Build a table with one row per parameter, sorted by its column ``rank``."""
    return pd.DataFrame(columns, pd.Index(keys, name="parameter")).sort_values("rank", kind="stable")


def ranks(total: Floats) -> Floats:
    """Rank the values within each row, with 1 for the largest."""
    ordered: Floats = (np.argsort(np.argsort(-total, axis=1, kind="stable"), axis=1) + 1).astype(float)
    return ordered
