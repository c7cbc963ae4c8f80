"""Test whether an effect varies between design points, and estimate its slopes and interactions.

Design points share their random numbers, so their effects are correlated. Up to `MOST_PERMUTED` pairs, joint tests
permute the points within each replication. This is exact if the points are exchangeable, however skewed the outcome.
With more pairs, a Wald test uses the estimated covariance (Cochran's Q is the special case without covariance). For n
pairs and k restrictions, (n - k) / (k (n - 1)) W follows F(k, n - k), Hotelling's distribution.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from itertools import combinations, pairwise
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from scipy import special

from analysis.effects.contrasts import SEED, p_values
from analysis.effects.panel import Panel, paired_estimates
from analysis.estimation.estimates import (
    FEW,
    Floats,
    Paired,
    blank_unreliable,
)

if TYPE_CHECKING:
    from numpy.typing import NDArray


MOST_PERMUTED = 2000
"""Maximum number of pairs for a permutation test. With skewed outcomes, the Wald test is reliable only above it."""
PERMUTATIONS = 2000
EXCHANGED_AT_ONCE = 2_000_000
"""Maximum number of permuted values in memory at once."""
ZERO_TOLERANCE = 1e-9
"""Relative tolerance below which an eigenvalue or a difference counts as zero."""


@dataclass(frozen=True)
class HypothesisTest:
    """The result of a joint hypothesis test.

    Parameters
    ----------
    null
        The null hypothesis in words.
    statistic, restrictions, p
        The Wald statistic, its number of independent restrictions, and the p-value. They are NaN, 0 and NaN if nothing
        varies or there are too few pairs to estimate the covariance.
    """

    null: str
    statistic: float
    restrictions: int
    p: float


def homogeneity_test(table: Panel, outcome: str) -> HypothesisTest:
    """Test whether the effect on an outcome is equal at all design points of a panel."""
    effect = paired_estimates(table, outcome)
    null = f"the effect on {outcome} is the same at all {len(table)} points"
    return joint_test(null, effect, _orthogonal(np.ones((len(table), 1))), np.zeros(len(table), np.int64))


def joint_test(
    null: str, effect: Paired, weights: Floats, groups: NDArray[np.int64], line: Floats | None = None
) -> HypothesisTest:
    """Test whether several linear combinations of p effects are all 0.

    Parameters
    ----------
    weights
        Orthonormal weights of shape (p, k), one column per combination.
    groups
        The group of each design point. Points in one group are exchangeable under the null hypothesis.
    line
        The fitted effects under the null hypothesis, which are subtracted before permuting. The default is 0.
    """
    test = wald_test(null, effect.combined(weights))
    size = len(effect.influence)
    if not test.restrictions or size > MOST_PERMUTED:
        return test
    values = effect.influence + (effect.value - (0.0 if line is None else line))
    return replace(test, p=_permuted(values, weights, groups))


def _permuted(values: Floats, weights: Floats, groups: NDArray[np.int64]) -> float:
    """Return the permutation p-value: the share of within-pair permutations with a statistic at least as large."""
    random, inside = np.random.default_rng(SEED), [np.flatnonzero(groups == g) for g in np.unique(groups)]
    seen = float(np.sum((values.mean(axis=0) @ weights) ** 2))
    step, larger = max(1, EXCHANGED_AT_ONCE // values.size), 0
    for first in range(0, PERMUTATIONS, step):
        number = min(step, PERMUTATIONS - first)
        means = np.empty((number, values.shape[1]))
        for places in inside:
            part = np.broadcast_to(values[:, places], (number, len(values), len(places)))
            means[:, places] = random.permuted(part, axis=2).mean(axis=1)
        larger += int(np.count_nonzero(np.sum((means @ weights) ** 2, axis=1) >= seen * (1 - ZERO_TOLERANCE)))
    return (1 + larger) / (1 + PERMUTATIONS)


def wald_test(null: str, each: Paired) -> HypothesisTest:
    """Test whether all estimates are 0 by a Wald test, ignoring directions without variance.

    The sample covariance of n pairs has rank at most n - 1. If it reaches that rank and there are more estimates still,
    the statistic has no known distribution and the result is NaN.
    """
    if each.too_few_blocks or not len(each.value) or not np.isfinite(each.value).all():
        return HypothesisTest(null, math.nan, 0, math.nan)
    size = len(each.influence)
    scale, vectors = np.linalg.eigh(each.covariance)
    varying = scale > ZERO_TOLERANCE * max(float(scale[-1]), 0.0)
    restrictions = int(np.count_nonzero(varying)) if scale[-1] > 0 else 0
    if not restrictions or restrictions == size - 1 < len(each.value):
        return HypothesisTest(null, math.nan, 0, math.nan)
    along = each.value @ vectors[:, varying]
    statistic = float(np.sum(along**2 / scale[varying]))
    share = (size - restrictions) / (restrictions * (size - 1))
    return HypothesisTest(
        null,
        statistic,
        restrictions,
        float(special.fdtrc(restrictions, size - restrictions, share * statistic)),
    )


def effect_slopes(table: Panel, outcome: str) -> pd.DataFrame:
    """Regress the effect on each swept numeric parameter, holding the others fixed.

    Returns
    -------
    DataFrame
        One row per parameter with at least two numeric values: ``parameter, values, slope, low, high``. The slope is
        fitted by least squares, with an intercept for each setting of the other parameters. ``p_same`` tests that the
        effect does not depend on the parameter. ``p_line`` tests that it is linear with one common slope, and is NaN
        with only two values.
    """
    effect = paired_estimates(table, outcome)
    rows = []
    for name in table.values.columns:
        column = pd.to_numeric(table.values[name], errors="coerce").to_numpy(float)
        if np.isnan(column).any() or len(np.unique(column)) < 2:
            continue
        groups = _settings(table.values.drop(columns=name))
        design = np.column_stack([column, *(groups == g for g in np.unique(groups))]).astype(float)
        solve = np.linalg.pinv(design)
        slope = effect.combined(solve[:1].T)
        low, high = slope.interval(few=FEW)
        within = joint_test("", effect, _orthogonal(design[:, 1:]), groups)
        rest = joint_test("", effect, _orthogonal(design), groups, design @ (solve @ effect.value))
        rows.append(
            {
                "parameter": name,
                "values": len(np.unique(column)),
                "slope": slope.value[0],
                "low": low[0],
                "high": high[0],
                "p_same": within.p,
                "p_line": rest.p,
            }
        )
    return pd.DataFrame(rows, columns=["parameter", "values", "slope", "low", "high", "p_same", "p_line"])


def _settings(values: pd.DataFrame) -> NDArray[np.int64]:
    """Return an integer code for each design point's combination of parameter values."""
    if values.empty or not len(values.columns):
        return np.zeros(len(values), np.int64)
    return values.astype(str).agg("\0".join, axis=1).factorize()[0].astype(np.int64)


def _orthogonal(design: Floats) -> Floats:
    """Return an orthonormal basis of the orthogonal complement of a design matrix's columns."""
    left, scale, _ = np.linalg.svd(design, full_matrices=True)
    rank = int(np.count_nonzero(scale > ZERO_TOLERANCE * scale[0]))
    rest: Floats = left[:, rank:]
    return rest


def interactions(table: Panel, outcome: str) -> pd.DataFrame:
    """Estimate interactions between swept parameters as differences in differences of the effect.

    Returns
    -------
    DataFrame
        One row for every two parameters, every step between two neighbouring values of each, and every setting of
        the others: ``first, first_from, first_to, second, second_from, second_to, others``, ``interaction`` (how
        much more the effect changes along the first parameter at the second's later value than at its earlier
        one; null: 0) with ``low, high``, and ``p, p_holm, p_bh`` over all rows.
    """
    effect, names = paired_estimates(table, outcome), list(table.values.columns)
    rows: list[dict[str, Any]] = []
    weights: list[Floats] = []
    for first, second in combinations(names, 2):
        others = table.values.drop(columns=[first, second])
        groups = _settings(others)
        for group in np.unique(groups):
            inside = np.flatnonzero(groups == group)
            setting = ", ".join(str(value) for value in others.iloc[inside[0]])
            for row, weight in _squares(table.values, inside, first, second):
                rows.append(row | {"others": setting})
                weights.append(weight)
    if not rows:
        return pd.DataFrame()
    estimates = effect.combined(np.column_stack(weights))
    low, high = estimates.interval()
    numbers = {"interaction": estimates.value, "low": low, "high": high, **p_values(estimates)}
    tested = pd.DataFrame(rows).assign(**numbers)
    return blank_unreliable(tested, estimates.deciding, numbers.keys() - {"interaction"}, table.blocks)


def _squares(
    values: pd.DataFrame, inside: NDArray[np.int64], first: str, second: str
) -> list[tuple[dict[str, Any], Floats]]:
    """Return each cell of a two-parameter grid, with the weights that give its difference in differences."""
    place = {(values[first].iloc[k], values[second].iloc[k]): int(k) for k in inside}
    one, two = (list(dict.fromkeys(values[name].iloc[inside])) for name in (first, second))
    squares = []
    for a, b in pairwise(one):
        for c, d in pairwise(two):
            corners = [place.get(corner) for corner in ((a, c), (b, c), (a, d), (b, d))]
            known = [corner for corner in corners if corner is not None]
            if len(known) < len(corners):
                continue
            weight = np.zeros(len(values))
            weight[known] = (1.0, -1.0, -1.0, 1.0)
            row = {
                "first": first,
                "first_from": a,
                "first_to": b,
                "second": second,
                "second_from": c,
                "second_to": d,
            }
            squares.append((row, weight))
    return squares
