"""The zone of agreement, the Pareto front and axiomatic bargaining solutions for a finite set of packages.

Functions take the gains over no agreement, as an array of P packages by n parties. Solutions are chosen among the
Pareto-efficient packages that all parties accept. Ties go to the lowest index.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

type Floats = NDArray[np.float64]
type Bools = NDArray[np.bool_]
type Ints = NDArray[np.int64]

NONE = -1
"""The index that means no package or no issue."""


def yardstick(gains: Floats) -> Floats:
    """Return a scale for normalising each party's gains: its best gain if positive, otherwise their range.

    Parameters
    ----------
    gains : (P, n) array
        Utility of each package less the party's reservation value, units of utility, finite.

    Returns
    -------
    (n,) array
        Positive scales. The scale is 1 if a party's gains are all equal and not positive.
    """
    best, spread = gains.max(axis=0), np.ptp(gains, axis=0)
    return np.asarray(np.where(best > 0.0, best, np.where(spread > 0.0, spread, 1.0)), np.float64)


def acceptable(gains: Floats) -> Bools:
    """Return whether each package is at least as good as no agreement for each party.

    Parameters
    ----------
    gains : (P, n) array
        Utility of each package less the party's reservation value, units of utility, finite.

    Returns
    -------
    (P, n) array of bool
        True where the gain is 0 or more.
    """
    return np.asarray(gains >= 0.0)


def zone(gains: Floats) -> Bools:
    """Return a mask of the zone of possible agreement: the packages that all parties accept (Raiffa 1982)."""
    return np.asarray(acceptable(gains).all(axis=1))


def pareto_front(gains: Floats) -> Ints:
    """Return the indices of the Pareto-efficient packages.

    Parameters
    ----------
    gains : (P, n) array
        As in `acceptable`.

    Returns
    -------
    array of int
        Indices in ascending order. Packages with identical gains are all included.
    """
    return np.flatnonzero(_undominated_pairs(gains) if gains.shape[1] == 2 else _undominated(gains))


def _undominated_pairs(gains: Floats) -> Bools:
    """Return a mask of the Pareto front for two parties, using one sort and a running maximum."""
    order = np.lexsort((-gains[:, 1], -gains[:, 0]))
    first, second = gains[order, 0], gains[order, 1]
    begins = np.searchsorted(-first, -first)  # start of each group with equal gains for the first party
    highest = np.concatenate(([-np.inf], np.maximum.accumulate(second)))
    kept = np.zeros(len(gains), np.bool_)
    kept[order] = (second == second[begins]) & (second > highest[begins])
    return kept


def _undominated(gains: Floats) -> Bools:
    """Return a mask of the Pareto front, by repeatedly keeping the largest sum and removing what it dominates."""
    points, place = np.unique(gains + 0.0, axis=0, return_inverse=True)  # -0.0 is 0.0
    # Rounding can hide a small advantage in the sum, so ties are broken lexicographically.
    left = np.lexsort((-np.arange(len(points)), -points.sum(axis=1)))
    kept = np.zeros(len(points), np.bool_)
    while left.size:
        top, left = left[0], left[1:]
        kept[top] = True
        left = left[(points[left] > points[top]).any(axis=1)]
    return np.asarray(kept[place.ravel()])


__all__ = [
    "RULES",
    "Solutions",
    "acceptable",
    "distances",
    "egalitarian",
    "kalai_smorodinsky",
    "nash",
    "pareto_front",
    "solve",
    "welfare",
    "zone",
]


@dataclass(frozen=True)
class Solutions:
    """The Pareto front and the package of each solution; -1 where no package is acceptable to all."""

    front: Ints
    nash: int
    kalai_smorodinsky: int
    egalitarian: int
    welfare: int


def nash(gains: Floats) -> int:
    """Return the Nash (1950) bargaining solution, which maximises the product of the gains.

    If no package gives every party a positive gain, it first maximises the number of parties that gain (Caragiannis et
    al. 2019), and then the product of their gains as shares of their ideal gains.

    Parameters
    ----------
    gains : (P, n) array
        As in `acceptable`.

    Returns
    -------
    int
        Index of the package, or -1 if no package is acceptable to all.
    """
    return _solution(gains, "nash")


def kalai_smorodinsky(gains: Floats) -> int:
    """Return the Kalai-Smorodinsky (1975) solution, which maximises the smallest share of a party's ideal gain.

    Ties are broken by the next smallest share (Imai 1983), then by index. Parties whose ideal gain is 0 are ignored.
    The argument and result are as for `nash`.
    """
    return _solution(gains, "kalai_smorodinsky")


def egalitarian(gains: Floats) -> int:
    """Return the index of the egalitarian solution (Kalai 1977), which maximises the smallest gain; -1 if none."""
    return _solution(gains, "egalitarian")


def welfare(gains: Floats) -> int:
    """Return the index of the utilitarian solution, which maximises the sum of gains; -1 if none is acceptable."""
    return _solution(gains, "welfare")


def solve(gains: Floats) -> Solutions:
    """Compute the Pareto front and the Nash, Kalai-Smorodinsky, egalitarian and utilitarian solutions.

    Parameters
    ----------
    gains : (P, n) array
        As in `acceptable`.

    Returns
    -------
    Solutions
        The front holds all undominated packages, those outside the zone included.
    """
    front = pareto_front(gains)
    among = front[zone(gains[front])]
    return Solutions(front, **{name: _best(gains, among, key) for name, key in RULES.items()})


def _solution(gains: Floats, name: str) -> int:
    return _best(gains, _candidates(gains), RULES[name])


def _candidates(gains: Floats) -> Ints:
    """Return the acceptable part of the Pareto front. Only an acceptable package can dominate another one."""
    places = np.flatnonzero(zone(gains))
    return places[pareto_front(gains[places])] if places.size else places


def _best(gains: Floats, among: Ints, key: Callable[[Floats], Floats]) -> int:
    """Return the candidate with the lexicographically largest sort key, or -1 if there are no candidates."""
    if not among.size:
        return NONE
    columns = key(gains[among]).T
    return int(among[np.lexsort([-column for column in columns[::-1]])[0]])


def _nash_key(gains: Floats) -> Floats:
    """Return sort keys for the Nash solution: the number of parties that gain, and the scaled product of gains."""
    _, exponent = np.frexp(gains.max(axis=0))
    scaled = np.ldexp(gains, -exponent)  # scaling by powers of two is exact and prevents overflow
    ideal = scaled.max(axis=0)
    # A party without a gain contributes its ideal. This ranks packages as shares would, without an inexact division.
    instead = np.where(ideal > 0.0, ideal, 1.0)
    served = scaled > 0.0
    return np.column_stack([served.sum(axis=1), np.where(served, scaled, instead).prod(axis=1)])


def _shares(gains: Floats) -> Floats:
    """Return each package's gains as shares of the parties' ideal gains, sorted in ascending order."""
    ideal = gains.max(axis=0)
    if not (ideal > 0.0).any():
        return np.zeros((len(gains), 1))
    return np.sort(gains[:, ideal > 0.0] / ideal[ideal > 0.0], axis=1)


RULES: dict[str, Callable[[Floats], Floats]] = {
    "nash": _nash_key,
    "kalai_smorodinsky": _shares,
    "egalitarian": lambda gains: np.sort(gains, axis=1),
    "welfare": lambda gains: gains.sum(axis=1, keepdims=True),
}
"""Maps each bargaining solution to the sort key that it maximises lexicographically."""


def distances(gains: Floats, chosen: int) -> dict[str, float]:
    """Return a package's distance from each bargaining solution and from the acceptable part of the Pareto front.

    Parameters
    ----------
    gains : (P, n) array
        As in `acceptable`.
    chosen : int
        Number of the package; -1 for no agreement.

    Returns
    -------
    dict of float
        By ``pareto``, ``nash``, ``kalai_smorodinsky``, ``egalitarian`` and ``welfare``: Euclidean distance of gains,
        each party's as a share of its ideal gain in the zone (a party whose ideal is 0 is left out); NaN without
        an agreement, or where the zone is empty.
    """
    among = _candidates(gains)
    if chosen == NONE or not among.size:
        return dict.fromkeys(("pareto", *RULES), math.nan)
    ideal = gains[among].max(axis=0)
    served = ideal > 0.0
    offsets = gains[among][:, served] / ideal[served] - gains[chosen, served] / ideal[served]
    away = np.linalg.norm(offsets, axis=1)
    rows = np.arange(len(among))
    apart = {name: _length(offsets[_best(gains[among], rows, key)]) for name, key in RULES.items()}
    return {"pareto": float(away.min()), **apart}


def _length(vector: Floats) -> float:
    """Return a vector's Euclidean length, with the same last digit on every processor.

    Each square is added with a single rounding. Whether a linear algebra library does that depends on the processor.
    """
    sum_of_squares = 0.0
    for entry in vector.tolist():
        (a, b), (c, d) = entry.as_integer_ratio(), sum_of_squares.as_integer_ratio()
        sum_of_squares = (a * a * d + c * b * b) / (b * b * d)  # (a/b)^2 + c/d, exact until the division
    return math.sqrt(sum_of_squares)
