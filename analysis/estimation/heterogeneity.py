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

from analysis.estimation.contrasts import SEED, p_values
from analysis.estimation.estimates import (
    FEW,
    Floats,
    Paired,
    blank_unreliable,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.panel import DifferentPeriods, Panel, matched, numeric_values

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
    table.check_joint("the test of equal effects")
    if not table.share_period(range(len(table))):
        raise DifferentPeriods.of(table.periods, "the test of equal effects")
    effect = table.effects
    null = f"the effect on {outcome} is the same at all {len(table)} points"
    weights = _orthogonal(np.ones((len(table), 1)))
    single_group = np.zeros(len(table), np.int64)
    return joint_test(null, effect, weights, single_group)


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
    residuals = effect.value if line is None else effect.value - line
    values = effect.influence + residuals
    return replace(test, p=_permutation_p_value(values, weights, groups))


def _permutation_p_value(values: Floats, weights: Floats, groups: NDArray[np.int64]) -> float:
    """Return the permutation p-value: the share of within-pair permutations with a statistic at least as large."""
    random = np.random.default_rng(SEED)
    points_by_group = [np.flatnonzero(groups == group) for group in np.unique(groups)]
    observed_statistic = float(np.sum((values.mean(axis=0) @ weights) ** 2))
    chunk_size = max(1, EXCHANGED_AT_ONCE // values.size)
    extreme_count = 0
    for first in range(0, PERMUTATIONS, chunk_size):
        permutations = min(chunk_size, PERMUTATIONS - first)
        means = np.empty((permutations, values.shape[1]))
        for points in points_by_group:
            copies = np.broadcast_to(values[:, points], (permutations, len(values), len(points)))
            means[:, points] = random.permuted(copies, axis=2).mean(axis=1)
        statistics = np.sum((means @ weights) ** 2, axis=1)
        extreme_count += int(np.count_nonzero(statistics >= observed_statistic * (1 - ZERO_TOLERANCE)))
    return (1 + extreme_count) / (1 + PERMUTATIONS)


def wald_test(null: str, each: Paired) -> HypothesisTest:
    """Test whether all estimates are 0 by a Wald test, ignoring directions without variance.

    The sample covariance of n pairs has rank at most n - 1. If it reaches that rank and there are more estimates still,
    the statistic has no known distribution and the result is NaN.
    """
    untestable = HypothesisTest(null, statistic=math.nan, restrictions=0, p=math.nan)
    if each.too_few_blocks or not len(each.value) or not np.isfinite(each.value).all():
        return untestable
    size = len(each.influence)
    eigenvalues, eigenvectors = np.linalg.eigh(each.covariance)
    largest = float(eigenvalues[-1])
    varying = eigenvalues > ZERO_TOLERANCE * max(largest, 0.0)
    restrictions = int(np.count_nonzero(varying)) if largest > 0 else 0
    has_too_few_pairs = restrictions == size - 1 and restrictions < len(each.value)
    if not restrictions or has_too_few_pairs:
        return untestable
    projections = each.value @ eigenvectors[:, varying]
    statistic = float(np.sum(projections**2 / eigenvalues[varying]))
    hotelling_factor = (size - restrictions) / (restrictions * (size - 1))
    p = float(special.fdtrc(restrictions, size - restrictions, hotelling_factor * statistic))
    return HypothesisTest(null, statistic, restrictions, p)


def effect_slopes(table: Panel) -> pd.DataFrame:
    """Regress the effect on each swept numeric parameter, holding the others fixed.

    Returns
    -------
    DataFrame
        One row per parameter with at least two numeric values: ``parameter, values, slope, low, high``. The slope is
        fitted by least squares, with an intercept for each setting of the other parameters. ``p_same`` tests that the
        effect does not depend on the parameter. ``p_line`` tests that it is linear with one common slope, and is NaN
        with only two values. A parameter that changes the outcome's period has no row.
    """
    table.check_joint("slopes")
    effect = table.effects
    rows = []
    for name in table.values.columns:
        column = numeric_values(table.values[name]).to_numpy(float)
        if np.isnan(column).any() or len(np.unique(column)) < 2:
            continue
        groups = _setting_codes(table.values.drop(columns=name))
        intercepts = [groups == group for group in np.unique(groups)]
        if not all(table.share_period(np.flatnonzero(is_in_group)) for is_in_group in intercepts):
            continue
        design = np.column_stack([column, *intercepts]).astype(float)
        pseudoinverse = np.linalg.pinv(design)
        slope_weights = pseudoinverse[:1].T
        slope = effect.combined(slope_weights)
        estimate = slope[0].to_estimate(few=FEW).from_sample()
        constancy_test = joint_test("", effect, _orthogonal(design[:, 1:]), groups)
        fitted_effects = design @ (pseudoinverse @ effect.value)
        linearity_test = joint_test("", effect, _orthogonal(design), groups, line=fitted_effects)
        rows.append(
            {
                "parameter": name,
                "values": len(np.unique(column)),
                "slope": estimate.value,
                "low": estimate.low,
                "high": estimate.high,
                "p_same": constancy_test.p,
                "p_line": linearity_test.p,
            }
        )
    return pd.DataFrame(rows, columns=["parameter", "values", "slope", "low", "high", "p_same", "p_line"])


def _setting_codes(values: pd.DataFrame) -> NDArray[np.int64]:
    """Return an integer code for each design point's combination of parameter values."""
    if values.empty or not len(values.columns):
        return np.zeros(len(values), np.int64)
    settings = values.astype(str).agg("\0".join, axis=1)
    codes, _ = settings.factorize()
    return codes.astype(np.int64)


def _orthogonal(design: Floats) -> Floats:
    """Return an orthonormal basis of the orthogonal complement of a design matrix's columns."""
    left_vectors, singular_values, _ = np.linalg.svd(design, full_matrices=True)
    rank = int(np.count_nonzero(singular_values > ZERO_TOLERANCE * singular_values[0]))
    basis: Floats = left_vectors[:, rank:]
    return basis


def interactions(table: Panel, estimates: OutcomeEstimates) -> pd.DataFrame:
    """Estimate interactions between swept parameters as differences in differences of the effect.

    Returns
    -------
    DataFrame
        One row for every two parameters, every step between two neighbouring values of each, and every setting of
        the others: ``first, first_from, first_to, second, second_from, second_to, others``, ``interaction`` (how
        much more the effect changes along the first parameter at the second's later value than at its earlier
        one; null: 0) with ``low, high``, and ``p, p_holm, p_bh`` over all rows.
    """
    names = list(table.values.columns)
    rows: list[dict[str, Any]] = []
    squares: list[list[int]] = []
    for first, second in combinations(names, 2):
        others = table.values.drop(columns=[first, second])
        groups = _setting_codes(others)
        for points in pd.Series(groups).groupby(groups).indices.values():
            setting = ", ".join(str(value) for value in others.iloc[points[0]])
            for row, corners in _grid_cells(table.values, np.asarray(points), first, second):
                if table.share_period(corners):
                    rows.append(row | {"others": setting})
                    squares.append(corners)
    if not rows:
        return pd.DataFrame()
    numbers = np.array(table.points)
    added, subtracted = np.sort(np.reshape(squares, (-1, 2, 2))).transpose(1, 0, 2)
    found = [*map(estimates.effect_between, numbers[added].tolist(), numbers[subtracted].tolist())]
    effect = table.effects
    influences = effect.difference(added[:, 0], subtracted[:, 0]) - effect.difference(
        subtracted[:, 1], added[:, 1]
    )
    tests = p_values(matched(influences, found))
    tested = pd.DataFrame(rows).assign(
        interaction=[each.value for each in found],
        low=[each.low for each in found],
        high=[each.high for each in found],
        **tests,
    )
    return blank_unreliable(tested, influences.deciding, tests, table.blocks)


def _grid_cells(
    values: pd.DataFrame, points: NDArray[np.int64], first: str, second: str
) -> list[tuple[dict[str, Any], list[int]]]:
    """Return each cell of a two-parameter grid, with the two points that it adds and the two that it subtracts."""
    point_by_values = {
        (values[first].iloc[point], values[second].iloc[point]): int(point) for point in points
    }
    first_values = list(dict.fromkeys(values[first].iloc[points]))
    second_values = list(dict.fromkeys(values[second].iloc[points]))
    squares = []
    for first_from, first_to in pairwise(first_values):
        for second_from, second_to in pairwise(second_values):
            corners = [
                (first_from, second_from),
                (first_to, second_to),
                (first_to, second_from),
                (first_from, second_to),
            ]
            if not all(corner in point_by_values for corner in corners):
                continue
            row = {
                "first": first,
                "first_from": first_from,
                "first_to": first_to,
                "second": second,
                "second_from": second_from,
                "second_to": second_to,
            }
            squares.append((row, [point_by_values[corner] for corner in corners]))
    return squares
