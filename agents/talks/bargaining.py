"""Bargaining theory over arrays of gains: what all accept, axiomatic solutions, and mediation by a single text."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

# -- What all of bargaining is written in: arrays of gains over reservation values, and a yardstick for them.

type Floats = NDArray[np.float64]
type Bools = NDArray[np.bool_]
type Ints = NDArray[np.int64]

NONE = -1
"""The number that stands for no package, or for no issue."""


def yardstick(gains: Floats) -> Floats:
    """Measure each party's gains are divided by: its best gain where that is above 0, else their spread.

    Parameters
    ----------
    gains : (P, n) array
        Utility of each package less the party's reservation value, units of utility, finite.

    Returns
    -------
    (n,) array
        Above 0; 1 for a party to which all packages are worth the same and none more than no agreement.
    """
    best, spread = gains.max(axis=0), np.ptp(gains, axis=0)
    return np.asarray(np.where(best > 0.0, best, np.where(spread > 0.0, spread, 1.0)), np.float64)


# -- Which packages all parties accept, and which no other dominates ---------------------------


def acceptable(gains: Floats) -> Bools:
    """Whether each party would have each package rather than no agreement.

    Parameters
    ----------
    gains : (P, n) array
        Utility of each package less the party's reservation value, units of utility, finite.

    Returns
    -------
    (P, n) array of bool
        True from a gain of 0 on.
    """
    return np.asarray(gains >= 0.0)


def zone(gains: Floats) -> Bools:
    """Zone of possible agreement (Raiffa 1982): (P,) array of bool, True where all parties accept."""
    return np.asarray(acceptable(gains).all(axis=1))


def pareto_front(gains: Floats) -> Ints:
    """Packages that no other dominates: none is as good for all and better for one.

    Parameters
    ----------
    gains : (P, n) array
        As in `acceptable`.

    Returns
    -------
    array of int
        Package numbers, ascending; of packages that are worth the same to all, every one is kept.
    """
    return np.flatnonzero(_undominated_pairs(gains) if gains.shape[1] == 2 else _undominated(gains))


def _undominated_pairs(gains: Floats) -> Bools:
    """Two parties: one sort, then a running maximum; (P,) array of bool."""
    order = np.lexsort((-gains[:, 1], -gains[:, 0]))
    first, second = gains[order, 0], gains[order, 1]
    begins = np.searchsorted(-first, -first)  # where the packages that are worth as much to the first begin
    highest = np.concatenate(([-np.inf], np.maximum.accumulate(second)))
    kept = np.zeros(len(gains), np.bool_)
    kept[order] = (second == second[begins]) & (second > highest[begins])
    return kept


def _undominated(gains: Floats) -> Bools:
    """Any number of parties: take the greatest sum that is left, strike what it dominates, go on: O(P x front)."""
    points, place = np.unique(gains + 0.0, axis=0, return_inverse=True)  # -0.0 is 0.0
    # Of equal sums (a small advantage may be lost in rounding) the lexicographically greater goes first.
    left = np.lexsort((-np.arange(len(points)), -points.sum(axis=1)))
    kept = np.zeros(len(points), np.bool_)
    while left.size:
        top, left = left[0], left[1:]
        kept[top] = True
        left = left[(points[left] > points[top]).any(axis=1)]
    return np.asarray(kept[place.ravel()])


# -- Axiomatic solutions of a bargaining problem over a finite set of packages, and how far a package is from them.
#
# The solutions are taken over *candidates*: packages that all accept and that no package dominates. On those, the
# rules of convex problems keep their meaning; where they tie, the package of lowest number is taken.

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
    """Nash's (1950) solution: the greatest product of gains.

    Where no package gives all parties a gain above 0, it serves as many parties as it can (Caragiannis et al. 2019)
    and takes the greatest product of their gains, each as a share of its ideal, so that units do not matter.

    Parameters
    ----------
    gains : (P, n) array
        As in `acceptable`.

    Returns
    -------
    int
        Number of the package; -1 where the zone is empty.
    """
    return _solution(gains, "nash")


def kalai_smorodinsky(gains: Floats) -> int:
    """Kalai and Smorodinsky's (1975) solution: the greatest least share of a party's ideal gain in the zone.

    Ties go to the next-to-least share and so on (Imai 1983), then to the lowest number. A party whose ideal gain is
    0 has no share and is left out. Parameters and result as in `nash`.
    """
    return _solution(gains, "kalai_smorodinsky")


def egalitarian(gains: Floats) -> int:
    """Kalai's (1977) egalitarian solution, lexicographic: the greatest least gain, then the next, as in `nash`."""
    return _solution(gains, "egalitarian")


def welfare(gains: Floats) -> int:
    """Utilitarian solution: the greatest sum of gains, on one scale of utility, as in `nash`."""
    return _solution(gains, "welfare")


def solve(gains: Floats) -> Solutions:
    """All of the above at once, from one Pareto front.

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
    front = pareto_front(gains)
    return np.asarray(front[zone(gains[front])])


def _best(gains: Floats, among: Ints, key: Callable[[Floats], Floats]) -> int:
    """The candidate whose row of keys is lexicographically greatest, the lowest number among equals."""
    if not among.size:
        return NONE
    columns = key(gains[among]).T
    return int(among[np.lexsort([-column for column in columns[::-1]])[0]])


def _nash_key(gains: Floats) -> Floats:
    """Number of parties with a gain, and the product of these gains as shares of the ideal, but for a constant."""
    _, exponent = np.frexp(gains.max(axis=0))
    scaled = np.ldexp(gains, -exponent)  # powers of two round nothing, and keep the product within range
    ideal = scaled.max(axis=0)
    # A party that is not served counts with its ideal: the same order as that of shares, and no division to round.
    instead = np.where(ideal > 0.0, ideal, 1.0)
    served = scaled > 0.0
    return np.column_stack([served.sum(axis=1), np.where(served, scaled, instead).prod(axis=1)])


def _shares(gains: Floats) -> Floats:
    """Shares of the ideal gain, the least first; a candidate's ideal is the zone's, which the front attains."""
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
"""Solution -> the row of keys of each candidate, whose lexicographically greatest it takes."""


# -- distances ---------------------------------------------------------------------------------------


def distances(gains: Floats, chosen: int) -> dict[str, float]:
    """How far a package is from each solution, and from the nearest undominated package that all accept.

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
    solved = solve(gains)
    points = {name: getattr(solved, name) for name in RULES}
    among = solved.front[zone(gains[solved.front])]
    if chosen == NONE or not among.size:
        return dict.fromkeys(("pareto", *points), math.nan)
    ideal = gains[among].max(axis=0)
    shares = gains[:, ideal > 0.0] / ideal[ideal > 0.0]
    away = np.linalg.norm(shares[among] - shares[chosen], axis=1)
    apart = {name: float(np.linalg.norm(shares[i] - shares[chosen])) for name, i in points.items()}
    return {"pareto": float(away.min()), **apart}


# -- Mediation by a single text, and the objections that it is revised by ----------------------

MOST_CHANGES = 2
"""Issues that one revision may change: the one objected to, and one that is given in return."""


class SingleText:
    """A mediator who drafts one text, hears objections and redrafts (Raiffa 1982; Klein et al. 2003).

    Its criterion is the least estimate of any party, each divided by its yardstick, plus a weight times its own gain.

    Parameters
    ----------
    estimates : (P, n) array
        What it takes the parties' gains over no agreement to be, or their chances of accepting; of each party in one
        unit.
    own : (P,) array
        Its own gains, units of utility.
    choices : (P, k) array of int
        Option of each of the k issues in each package.
    open : (P,) array of bool
        Packages that can be agreed, from which the yardsticks are taken; all of them by default.
    """

    def __init__(self, estimates: Floats, own: Floats, choices: Ints, open: Bools | None = None) -> None:
        on_offer = slice(None) if open is None or not open.any() else open

        def scaled(gains: Floats) -> Floats:
            return np.asarray(gains / yardstick(gains[on_offer][:, None]))

        self._least = np.minimum.reduce([scaled(party) for party in estimates.T])
        self._own = scaled(own)
        self._choices = choices
        self._open = np.ones(len(own), np.bool_)
        self._merit = self._least

    def first(self, open: Bools, own_weight: float) -> int:
        """The open package that is best by its criterion, which holds for the revisions too.

        Parameters
        ----------
        open : (P,) array of bool
            Packages on which no third party has laid a veto.
        own_weight : float
            What its own gain counts beside that of the party worst off; 0 is disinterested.

        Returns
        -------
        int
            Ties go to the lowest number; -1 where nothing is open.
        """
        self._open = open.copy()
        self._merit = self._least + own_weight * self._own
        return self._best(self._open)

    def revise(self, text: int, objections: Mapping[int, int], refused: Collection[int]) -> int:
        """The best neighbour of the text that answers an objection.

        Parameters
        ----------
        text : int
            Package on the table.
        objections : mapping
            Party -> the issue it objects to most, for each that said no; -1 names none.
        refused : collection of int
            Packages that have been refused before.

        Returns
        -------
        int
            An open package, not refused, that differs from the text in one or two issues, one of those objected to
            among them (any issue, where none is named); -1 where there is none.
        """
        differs, changes = _differences(self._choices, text)
        near = self._open & (changes >= 1) & (changes <= MOST_CHANGES)
        issues = sorted({issue for issue in objections.values() if issue != NONE})
        if issues:
            near &= differs[:, issues].any(axis=1)
        near[list(refused)] = False
        return self._best(near)

    def _best(self, among: Bools) -> int:
        return int(np.argmax(np.where(among, self._merit, -np.inf))) if among.any() else NONE


def objection(own_gains: Floats, text: int, choices: Ints) -> int:
    """The issue of a text whose best change, all else as it is, would raise a party's gain most.

    Parameters
    ----------
    own_gains : (P,) array
        The party's gains over no agreement, units of utility.
    text : int
        Package on the table.
    choices : (P, k) array of int
        Option of each of the k issues in each package.

    Returns
    -------
    int
        Number of the issue, the lowest of equals; -1 where no change of one issue would raise its gain.
    """
    differs, changes = _differences(choices, text)
    better = np.flatnonzero((changes == 1) & (own_gains > own_gains[text]))
    if not better.size:
        return NONE
    changed = differs[better].argmax(axis=1)
    gains = own_gains[better]
    return int(changed[gains == gains.max()].min())


def _differences(choices: Ints, text: int) -> tuple[Bools, Ints]:
    """(P, k): in which issues each package differs from a text, and (P,) in how many."""
    differs = np.asfortranarray(choices) != choices[text]  # NumPy is slow along short rows
    return differs, differs.sum(axis=1, dtype=np.int16)
