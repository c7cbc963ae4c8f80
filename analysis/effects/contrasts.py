"""Comparisons of a study's effects: against observe-only, among its points, and under other assumptions.

A comparison is reported in three ways (difference of means, ratio of means, relative fall), each with its own
interval and with one that holds for all comparisons of the table at once. The p-values test that two
relative falls are the same; they are corrected by Holm (1979), which bounds the chance of any false
rejection, and by Benjamini and Hochberg (1995), which bounds the share of false ones among the rejected.

For calibrated runs, the units that are counted, resampled and permuted below are blocks of pairs (`Paired.by_block`).
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import combinations, pairwise
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from scipy import special

from analysis.effects.panel import SCALES, Panel, paired_estimates
from analysis.estimates import (
    CONFIDENCE,
    FEW,
    Floats,
    Paired,
    blank_unreliable,
    corrected_interval,
    hall_transform,
    skewness,
    t_quantile,
)
from experiments.running.progress import if_long

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from experiments.study import Study


CONTROL, PAIRS = "observe-only", "pairs"
KINDS = (CONTROL, PAIRS)
INFERENCES = (
    "difference_low", "difference_high", "ratio_low", "ratio_high", "effect_low", "effect_high", "all_low", "all_high",
    "p", "p_holm", "p_bh", "p_all",
)  # fmt: skip
"""Columns of `contrasts` that are guesses where few pairs decide."""
LEAST_RESAMPLES, MOST_RESAMPLES = 2000, 10_000
WORK = 20_000_000
"""Numbers drawn up to which resamples are many: the rarest of them decide about many comparisons."""
SEED = 1
MOST_POINTS = 60
"""Points of a study up to which all pairs of them are compared: beyond, a table is no answer."""
CHUNK = 4_000_000
"""Weights of resamples that are held in memory at once."""
HELD = 2_000_000
"""Statistics of resamples that are computed at once."""


@dataclass(frozen=True)
class SimultaneousIntervals:
    """Low and high of intervals that hold all at once, and p-values corrected likewise, each (k,)."""

    low: Floats
    high: Floats
    p: Floats


def contrasts(table: Panel, outcome: str, kind: str = CONTROL) -> pd.DataFrame:
    """One row a comparison.

    Parameters
    ----------
    table
        The runs.
    outcome
        Any of the panel's.
    kind
        ``observe-only``: every point against its own; ``pairs``: every two points, each first taken against its
        own observe-only.

    Returns
    -------
    DataFrame
        ``first, second, point, other, outcome, pairs, deciding`` (pairs or blocks that decide: below 10 pairs or
        2 blocks trust none of the intervals and p-values of the row); `difference` of means, `ratio` of means and
        `effect` (relative fall; of two points the difference of their relative falls), each with ``_low`` and
        ``_high``; ``error`` of the effect; ``all_low, all_high``: the interval of the effect that holds for all
        rows at once; ``p, p_holm, p_bh`` and ``p_all``, which goes with the interval for all rows and rests on no
        assumption about tails: with few endings trust it rather than Holm's. Where two arms are equal by
        construction there is nothing to test: p is nan, and the row is not counted among the comparisons.
    """
    points = range(len(table))
    first: Sequence[int] = points
    names: dict[str, Any] = {"second": CONTROL, "other": -1}
    scales = {name: paired_estimates(table, outcome, name) for name in SCALES}
    if kind == PAIRS:
        pairs = [*(pairwise(points) if len(points) > MOST_POINTS else combinations(points, 2))]
        first, second = [a for a, _ in pairs], [b for _, b in pairs]
        scales = {name: each.difference(first, second) for name, each in scales.items()}
        names = {"second": [table.labels[b] for b in second], "other": [table.points[b] for b in second]}
    effect = scales["effect"]
    joint = simultaneous_intervals(effect)
    return pd.DataFrame(
        {
            "first": [table.labels[a] for a in first], "second": names["second"],
            "point": [table.points[a] for a in first], "other": names["other"],
            "outcome": outcome, "pairs": table.size, "deciding": effect.deciding,
            **scales["difference"].columns("difference"),
            **{name: np.exp(ends) for name, ends in scales["log_ratio"].columns("ratio").items()},
            **effect.columns("effect"), "error": effect.error, "all_low": joint.low, "all_high": joint.high,
            **p_values(effect), "p_all": joint.p,
        }
    )  # fmt: skip


def p_values(each: Paired) -> dict[str, Floats]:
    """Two-sided p-values that each value is 0, plain, by Holm and by BH; they agree with the intervals."""
    from statsmodels.stats.multitest import multipletests  # loads much that a sweep does without

    plain = 2 * special.stdtr(max(1, len(each.influence) - 1), -np.abs(each.statistic))
    plain = np.where((each.error > 0) & (not each.too_few_blocks), plain, math.nan)
    tested = np.isfinite(plain)
    columns = {"p": plain, "p_holm": np.full(len(plain), math.nan), "p_bh": np.full(len(plain), math.nan)}
    for name, method in (("p_holm", "holm"), ("p_bh", "fdr_bh")):
        if tested.any():
            columns[name][tested] = multipletests(plain[tested], 1 - CONFIDENCE, method)[1]
    return columns


def simultaneous_intervals(each: Paired, seed: int = SEED) -> SimultaneousIntervals:
    """Intervals that hold the truth all at once, and the p-values that go with them.

    Pairs are drawn again with replacement, the same ones for every comparison, and statistics are straightened
    (`analysis.estimates`). Every comparison is measured by its own distribution over resamples, so that one of
    which a few runs decide does not widen all others (balanced intervals: Beran 1988, Journal of the American
    Statistical Association 83: 679-686; the p-values are the min-p of Westfall and Young 1993). Unlike
    Bonferroni's bound this uses that comparisons on common random numbers move together, and it does not take
    the far tails of a skewed statistic for those of a t.
    """
    error, size = each.error, len(each.influence)
    moving = np.flatnonzero(np.isfinite(error) & (error > 0))
    low, p = np.where(error == 0, each.value, math.nan), np.full(len(error), math.nan)
    high = low.copy()
    if each.too_few_blocks:
        return SimultaneousIntervals(p.copy(), p.copy(), p)
    if not len(moving):
        return SimultaneousIntervals(low, high, p)
    part = each[moving]
    resamples = min(MOST_RESAMPLES, max(LEAST_RESAMPLES, WORK // max(size, len(moving))))
    here = np.abs(part.statistic)
    blocks = np.array_split(np.arange(len(moving)), -(-len(moving) * resamples // HELD))
    drawn, rarest, observed = np.empty((resamples, len(moving))), np.ones(resamples), np.empty(len(moving))
    for block in if_long(blocks, "resampling comparisons", "block", many=4):
        each_drawn = _deviations(part.influence[:, block], resamples, seed)
        drawn[:, block] = in_order = np.sort(each_drawn, axis=0)
        rarest = np.minimum(rarest, _tails(in_order, each_drawn).min(axis=1))
        observed[block] = _tails(in_order, here[None, block])[0]
    rarest.sort()
    level = float(np.quantile(rarest, 1 - CONFIDENCE))
    reach = drawn[int(np.quantile(np.arange(resamples), 1 - level, method="higher"))]
    low[moving], high[moving] = corrected_interval(
        part.value, part.influence, np.maximum(reach, t_quantile(size))
    )
    p[moving] = (1 + np.searchsorted(rarest, observed, side="right")) / (1 + resamples)
    return SimultaneousIntervals(low, np.minimum(high, each.most), np.minimum(p, 1.0))


def _tails(drawn: Floats, statistics: Floats) -> Floats:
    """(m, k): share of resamples (sorted, by comparison) in which the statistic is at least so large."""
    columns = [
        len(drawn) - np.searchsorted(drawn[:, k], statistics[:, k], side="left")
        for k in range(drawn.shape[1])
    ]
    return (np.column_stack(columns) + 1) / (len(drawn) + 1)


def _deviations(influence: Floats, resamples: int, seed: int) -> Floats:
    """(resamples, k): straightened statistics of every resample, in absolute value."""
    size, skew = len(influence), skewness(influence)
    deviations = []
    for weights in _weights(size, resamples, seed):
        mean = weights @ influence
        variance = np.maximum(weights @ influence**2 - mean**2, 0.0) * (size / (size - 1))
        with np.errstate(divide="ignore", invalid="ignore"):
            deviation = np.abs(hall_transform(mean / np.sqrt(variance / size), skew, size))
        deviations.append(np.where(np.isnan(deviation), 0.0, deviation))
    return np.vstack(deviations)


def _weights(size: int, resamples: int, seed: int) -> Iterator[Floats]:
    """(at most `CHUNK` / size, size): the share of every pair in every resample, whatever is compared."""
    if resamples * size <= CHUNK:
        yield _kept_weights(size, resamples, seed)
        return
    random, step = np.random.default_rng(seed), max(1, CHUNK // size)
    for first in range(0, resamples, step):
        yield _drawn_weights(random, size, min(step, resamples - first))


@lru_cache(maxsize=1)  # the next table of as many pairs has the same
def _kept_weights(size: int, resamples: int, seed: int) -> Floats:
    weights = _drawn_weights(np.random.default_rng(seed), size, resamples)
    weights.flags.writeable = False
    return weights


def _drawn_weights(random: np.random.Generator, size: int, resamples: int) -> Floats:
    weights: Floats = random.multinomial(size, np.full(size, 1 / size), resamples) / size
    return weights


# -- Whether an effect is the same everywhere: at all points, along a parameter, in combination ------
#
# Points of a sweep share their random numbers, so their effects are correlated. Up to `MOST_PERMUTED` pairs, joint
# tests exchange the points within each pair, which is exact where the points are alike, however skewed the outcome.
# With more pairs they use the covariance of the pairs (a Wald test, of which Cochran's Q is the case without
# covariance): with `n` pairs and `k` restrictions, (n - k) / (k (n - 1)) W ~ F(k, n - k), Hotelling's distribution.

MOST_PERMUTED = 2000
"""Pairs up to which joint tests are permutation tests: with skewed outcomes a Wald test needs more."""
PERMUTATIONS = 2000
EXCHANGED_AT_ONCE = 2_000_000
"""Numbers that are exchanged at once."""
SAME = 1e-9
"""Share of the largest eigenvalue of a covariance below which a direction does not vary at all."""


@dataclass(frozen=True)
class HypothesisTest:
    """A hypothesis in words and what the runs say of it.

    Parameters
    ----------
    null
        What is tested.
    statistic, restrictions, p
        Wald's statistic, its number of independent restrictions, and the p-value of the test; nan (and no restriction)
        where nothing varies, or where there are too few pairs to determine in which directions.
    """

    null: str
    statistic: float
    restrictions: int
    p: float


def homogeneity_test(table: Panel, outcome: str) -> HypothesisTest:
    """The null that the effect is the same at all points of the panel."""
    effect = paired_estimates(table, outcome)
    null = f"the effect on {outcome} is the same at all {len(table)} points"
    return joint_test(null, effect, _orthogonal(np.ones((len(table), 1))), np.zeros(len(table), np.int64))


def joint_test(
    null: str, effect: Paired, weights: Floats, groups: NDArray[np.int64], line: Floats | None = None
) -> HypothesisTest:
    """The null that some combinations of the effects are 0, all at once.

    Parameters
    ----------
    weights
        (p, k): the combinations, orthonormal.
    groups
        (p,): points of one group are alike under the null, so that they can be exchanged.
    line
        (p,): what the null itself has the effects differ by; nothing by default.
    """
    test = wald_test(null, effect.combined(weights))
    size = len(effect.influence)
    if not test.restrictions or size > MOST_PERMUTED:
        return test
    values = effect.influence + (effect.value - (0.0 if line is None else line))
    return replace(test, p=_permuted(values, weights, groups))


def _permuted(values: Floats, weights: Floats, groups: NDArray[np.int64]) -> float:
    """Share of permutations within pairs whose combinations of means are at least as large as those seen."""
    random, inside = np.random.default_rng(SEED), [np.flatnonzero(groups == g) for g in np.unique(groups)]
    seen = float(np.sum((values.mean(axis=0) @ weights) ** 2))
    step, larger = max(1, EXCHANGED_AT_ONCE // values.size), 0
    for first in range(0, PERMUTATIONS, step):
        number = min(step, PERMUTATIONS - first)
        means = np.empty((number, values.shape[1]))
        for places in inside:
            part = np.broadcast_to(values[:, places], (number, len(values), len(places)))
            means[:, places] = random.permuted(part, axis=2).mean(axis=1)
        larger += int(np.count_nonzero(np.sum((means @ weights) ** 2, axis=1) >= seen * (1 - SAME)))
    return (1 + larger) / (1 + PERMUTATIONS)


def wald_test(null: str, each: Paired) -> HypothesisTest:
    """The null that all values are 0, on the directions in which the runs vary.

    So many pairs vary in one direction less than there are pairs. Where they do in all of these and there are more
    values still, the directions are those of the sample and not of the model, and the statistic has no known law.
    """
    if each.too_few_blocks or not len(each.value) or not np.isfinite(each.value).all():
        return HypothesisTest(null, math.nan, 0, math.nan)
    size = len(each.influence)
    scale, vectors = np.linalg.eigh(each.covariance)
    varying = scale > SAME * max(float(scale[-1]), 0.0)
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
    """How the effect changes with each numeric parameter, the others held where they are.

    Returns
    -------
    DataFrame
        One row a parameter that takes at least two numbers: ``parameter, values, slope, low, high`` (least squares
        over the points, with a term of its own for every setting of the other parameters; effect per unit of the
        parameter), ``p_same`` (null: along the parameter the effect does not change at all, at any setting of the
        others) and ``p_line`` (null: it changes as a straight line of one slope; nan with two values alone).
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
                "parameter": name, "values": len(np.unique(column)), "slope": slope.value[0], "low": low[0],
                "high": high[0], "p_same": within.p, "p_line": rest.p,
            }
        )  # fmt: skip
    return pd.DataFrame(rows, columns=["parameter", "values", "slope", "low", "high", "p_same", "p_line"])


def _settings(values: pd.DataFrame) -> NDArray[np.int64]:
    """(p,): number of the combination of values at each point."""
    if values.empty or not len(values.columns):
        return np.zeros(len(values), np.int64)
    return values.astype(str).agg("\0".join, axis=1).factorize()[0].astype(np.int64)


def _orthogonal(design: Floats) -> Floats:
    """(p, k): an orthonormal basis of what the columns of a design (p, m) leave over."""
    left, scale, _ = np.linalg.svd(design, full_matrices=True)
    rank = int(np.count_nonzero(scale > SAME * scale[0]))
    rest: Floats = left[:, rank:]
    return rest


def interactions(table: Panel, outcome: str) -> pd.DataFrame:
    """Differences in differences of the effect, in a study of two or more parameters.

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
    """Every four points that are corners of a cell of the grid, with the weights of their effects."""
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


# -- Do the findings stand when an assumption is replaced? -------------------------------------------
#
# A study varies two named parameters: an assumption, and a case. The first name of each is the reference. What a case
# changes is its effect minus that of the reference case *under the same assumption*; a finding stands under an
# assumption where that change has the sign that it has under the reference assumption.

STANDS, REVERSED, OPEN, NOTHING = "stands", "reversed", "cannot be told", ""
"""Same sign as under the reference assumption; the other sign; the interval holds 0; no finding to begin with."""


def named_pair(study: Study) -> tuple[str, str] | None:
    """The two named parameters of a study of alternatives, or None where it is no such study."""
    names = study.varied()
    return (names[0], names[1]) if len(names) == 2 and all(name in study.named for name in names) else None


def compare_alternatives(table: Panel, outcome: str) -> pd.DataFrame:
    """The effect of every case under every assumption, and what becomes of each finding.

    Parameters
    ----------
    table
        The runs of a study of two named parameters, complete in every combination, in the order of the design.
    outcome
        Any of the panel's.

    Returns
    -------
    DataFrame
        One row a combination: the two names; `effect` with `low` and `high`; `change` against the reference
        case under the same assumption, with ``change_low`` and ``change_high``; `moved`, the effect's difference
        from that under the reference assumption, with its interval, and `p_holm` of it over all rows;
        `finding`: one of the words above.
    """
    first, second = (str(name) for name in table.values.columns)
    rows, columns = (list(dict.fromkeys(table.values[name].astype(str))) for name in (first, second))
    place = {(str(a), str(b)): k for k, (a, b) in enumerate(table.values.itertuples(index=False, name=None))}
    order = np.array([[place[row, column] for column in columns] for row in rows])
    effect = paired_estimates(table, outcome)
    low, high = effect.interval()
    places = order.ravel()
    change = effect.difference(places, np.repeat(order[:, 0], len(columns)))
    moved = effect.difference(places, np.tile(order[0], len(rows)))
    data = {
        first: np.repeat(rows, len(columns)),
        second: np.tile(columns, len(rows)),
        "pairs": table.size,
        "effect": effect.value[places],
        "low": low[places],
        "high": high[places],
        **change.columns("change"),
        **moved.columns("moved"),
        "p_holm": p_values(moved)["p_holm"],
    }
    table_of = pd.DataFrame(data)
    table_of["finding"] = _words(table_of, order.shape)
    return table_of


def _words(table: pd.DataFrame, shape: tuple[int, ...]) -> NDArray[np.str_]:
    """What becomes of the sign of each change under each assumption."""
    low, high = (table[name].to_numpy(float).reshape(shape) for name in ("change_low", "change_high"))
    sign = np.where(low > 0, 1, np.where(high < 0, -1, 0))
    here = np.broadcast_to(sign[:1], shape)
    words = np.where(sign == 0, OPEN, np.where(sign == here, STANDS, REVERSED))
    return np.where(here == 0, NOTHING, words).ravel()


def describe_findings(table: pd.DataFrame, outcome: str = "violence") -> list[str]:
    """One sentence a case: under how many assumptions its finding stands, and where it does not."""
    first, second = (str(name) for name in table.columns[:2])
    reference, plain = table[first].iloc[0], table[second].iloc[0]
    lines = []
    for case, rows in table[table[second] != plain].groupby(second, sort=False):
        here, others = rows[rows[first] == reference].iloc[0], rows[rows[first] != reference]
        if pd.isna(here["change_low"]):
            lines.append(f"{case}: too few runs for an interval of the effect on {outcome}.")
            continue
        interval = f"[{here['change_low']:+.2f}, {here['change_high']:+.2f}]"
        finding = f"{case}: effect on {outcome} {here['change']:+.2f} {interval}"
        if here["finding"] == NOTHING:
            clear = others[(others["change_low"] > 0) | (others["change_high"] < 0)]
            more = (
                "; the same under every other assumption"
                if clear.empty
                else "; distinguishable from 0 under "
                + ", ".join(f"{row[first]} ({row['change']:+.2f})" for _, row in clear.iterrows())
            )
            lines.append(f"{finding} against {plain!r}, not distinguishable from 0{more}.")
            continue
        stands = int((others["finding"] == STANDS).sum())
        doubt = [
            f"{word} under " + ", ".join(f"{row[first]} ({row['change']:+.2f})" for _, row in part.iterrows())
            for word in (REVERSED, OPEN)
            if not (part := others[others["finding"] == word]).empty
        ]
        end = "; " + "; ".join(doubt) if doubt else ""
        lines.append(f"{finding} against {plain!r}; stands under {stands} of {len(others)} others{end}.")
    return lines
