"""Find a box in parameter space where cases of interest are dense, by the patient rule induction method (PRIM).

Friedman and Fisher (1999), Bump hunting in high-dimensional data, Statistics and Computing 9: 123-143; for scenario
discovery Bryant and Lempert (2010), Technological Forecasting and Social Change 77: 34-49. The criterion is the lenient
one (gain of the mean over cases given up), and details of peeling, pasting and quantiles are those of the EMA Workbench
(Kwakkel 2017), so that boxes on the same table are equal.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd
from scipy import stats

if TYPE_CHECKING:
    from numpy.typing import NDArray

type Limits = dict[str, Any]
"""For each parameter, the lower and upper limit of a box, or the set of its categories."""


@dataclass(frozen=True)
class Box:
    """A box on PRIM's trajectory.

    Parameters
    ----------
    limits
        The limits of the restricted parameters.
    points, cases
        Points in it, and those of them that are of interest.
    coverage, density, mass
        Share of all cases of interest that are in it; share of its points that are cases; share of all points.
    quasi_p
        For each parameter's lower and upper limit, the probability of at least as many cases in the box without that
        restriction; NaN for an unrestricted side.
    """

    limits: Limits
    points: int
    cases: int
    coverage: float
    density: float
    mass: float
    quasi_p: Mapping[str, tuple[float, float]]

    @property
    def balance(self) -> float:
        """Harmonic mean of coverage and density."""
        total = self.coverage + self.density
        return 2 * self.coverage * self.density / total if total > 0 else 0.0


def inside(table: pd.DataFrame, limits: Mapping[str, Any]) -> NDArray[np.bool_]:
    """Return a mask of the points inside a box, including its boundary."""
    within = np.ones(len(table), bool)
    for key, limit in limits.items():
        if isinstance(limit, frozenset):
            within &= table[key].astype(str).isin(limit).to_numpy()
        else:
            x = table[key].to_numpy(float)
            within &= (x >= limit[0]) & (x <= limit[1])
    return within


PEEL = PASTE = 0.05
"""Share of points that one peeling step removes, and that one pasting step adds."""
LEAST_MASS = 0.05
"""Minimum share of all points that a box must contain."""
SIGNIFICANT = 0.05
"""Significance level for the quasi-p-value of a box's restriction."""


def find_box(table: pd.DataFrame, interest: NDArray[np.bool_]) -> list[Box]:
    """Run PRIM's peeling and then its pasting, and return every box on the way, starting with the whole space.

    Parameters
    ----------
    table
        One row per point and one numeric or categorical column per parameter.
    interest
        (n,): which points are of interest.
    """
    search = _Search(table, np.asarray(interest, float))
    boxes = [search.full]
    search.climb(boxes, search.peeled, grows=False)
    search.climb(boxes, search.pasted, grows=True)
    return [search.box(limits) for limits in boxes]


def quantile(values: NDArray[np.float64], share: float) -> float:
    """Return a quantile midway between two distinct values, as sdtoolkit does, so that ties are peeled together."""
    data = np.sort(values)
    place = (len(data) - 1) * share
    low, high = math.floor(place), math.ceil(place)
    if share > 0.5:
        while data[low] == data[high] and low > 0:
            low -= 1
    else:
        while data[low] == data[high] and high < len(data) - 1:
            high += 1
    return float((data[low] + data[high]) / 2)


class _Search:
    """The state of a PRIM search: the points, and which of them are cases of interest."""

    def __init__(self, table: pd.DataFrame, y: NDArray[np.float64]) -> None:
        self.table, self.y = table, y
        numeric = [str(key) for key in table if pd.api.types.is_numeric_dtype(table[key])]
        kinds = [str(key) for key in table if key not in numeric and table[key].nunique() > 1]
        self.full: Limits = {key: (float(table[key].min()), float(table[key].max())) for key in numeric}
        self.full |= {key: frozenset(table[key].astype(str)) for key in kinds}

    def box(self, limits: Limits) -> Box:
        """Return the `Box` with the given limits, including its coverage, density and quasi-p-values."""
        bound = {key: limits[key] for key in self._restricted(limits)}
        within = self._within(limits)
        points, cases = int(within.sum()), int(self.y[within].sum())

        def chance(key: str, limit: Any) -> float:
            """Return the binomial p-value of the box against a version relaxed to `limit` (Bryant and Lempert 2010)."""
            density = float(self.y[self._within(limits | {key: limit})].mean())
            return float(stats.binomtest(cases, points, density, alternative="greater").pvalue)

        quasi_p = {}
        for key, limit in bound.items():
            if isinstance(limit, frozenset):
                quasi_p[key] = chance(key, self.full[key]), math.nan
                continue
            (low, high), (first, last) = limit, self.full[key]
            below = math.nan if low == first else chance(key, (first, high))
            quasi_p[key] = below, math.nan if high == last else chance(key, (low, last))
        density = cases / points if points else math.nan
        coverage = cases / max(float(self.y.sum()), 1.0)
        return Box(bound, points, cases, coverage, density, points / len(self.y), quasi_p)

    def climb(self, boxes: list[Limits], ways: Callable[[Limits], Iterator[Limits]], grows: bool) -> None:
        """Append the best candidate box to `boxes`, repeatedly, while this raises the density of cases."""
        while steps := [*ways(boxes[-1])]:
            before = self.y[self._within(boxes[-1])]
            after = [self.y[self._within(step)] for step in steps]
            gains = [_gain(before, each) for each in after]
            best = max(range(len(steps)), key=lambda k: (gains[k], -len(self._restricted(steps[k])), -k))
            size = len(after[best])
            larger = size > len(before) if grows else size < len(before)
            if not (larger and size / len(self.y) >= LEAST_MASS and gains[best] > 0):
                return
            boxes.append(steps[best])

    def peeled(self, limits: Limits) -> Iterator[Limits]:
        """Yield the candidate boxes that drop one end of a range, or one category."""
        within = self._within(limits)
        for key, limit in limits.items():
            if isinstance(limit, frozenset):
                yield from (limits | {key: limit - {entry}} for entry in sorted(limit) if len(limit) > 1)
            else:
                x = self.table[key].to_numpy(float)[within]
                yield limits | {key: (limit[0], quantile(x, 1 - PEEL))}
                yield limits | {key: (quantile(x, PEEL), limit[1])}

    def pasted(self, limits: Limits) -> Iterator[Limits]:
        """Yield the candidate boxes that extend one end of a range, or add one category."""
        bound = self._restricted(limits)
        if all(isinstance(limits[key], frozenset) for key in bound):  # the EMA Workbench does not paste here
            return
        for key in bound:
            limit, full = limits[key], self.full[key]
            if isinstance(limit, frozenset):
                yield from (limits | {key: limit | {entry}} for entry in sorted(full - limit))
                continue
            (low, high), (first, last), x = limit, full, self.table[key].to_numpy(float)
            below = x[self._within(limits | {key: (first, low)})]
            yield limits | {key: (quantile(below, 1 - PASTE) if len(below) else first, high)}
            above = x[self._within(limits | {key: (high, last)})]
            yield limits | {key: (low, quantile(above, PASTE) if len(above) else last)}

    def _restricted(self, limits: Limits) -> list[str]:
        """Return the parameters that a box restricts."""
        return [key for key in self.full if limits[key] != self.full[key]]

    def _within(self, limits: Limits) -> NDArray[np.bool_]:
        return inside(self.table, {key: limits[key] for key in self._restricted(limits)})


def _gain(before: NDArray[np.float64], after: NDArray[np.float64]) -> float:
    """Return PRIM's lenient criterion: the rise in the mean per point removed or added."""
    rise = (float(np.mean(after)) if len(after) else 0.0) - float(np.mean(before))
    return rise / abs(len(before) - len(after)) if rise else 0.0


def best_box(trajectory: list[Box]) -> Box:
    """Return the box with the highest harmonic mean of coverage and density.

    Some of its restrictions may not be significant; see `significant_limits`.
    """
    bound = [box for box in trajectory if box.limits] or trajectory
    return max(bound, key=lambda box: (box.balance, -len(box.limits)))


def significant_limits(box: Box) -> Limits:
    """Return only the statistically significant limits of a box, leaving the other sides open."""
    limits: Limits = {}
    for key, limit in box.limits.items():
        sure = [p <= SIGNIFICANT for p in box.quasi_p[key]]  # false for the NaN of an unrestricted side
        if isinstance(limit, frozenset):
            limits |= {key: limit} if sure[0] else {}
        elif any(sure):
            limits[key] = (limit[0] if sure[0] else -math.inf, limit[1] if sure[1] else math.inf)
    return limits
