"""The zone of agreement, the Pareto front and axiomatic bargaining solutions for a finite set of packages.

Functions take the gains over no agreement, as an array of P packages by n parties. Solutions are chosen among the
Pareto-efficient packages that all parties accept. Ties go to the lowest index.
"""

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


# -- Which packages all parties accept, and which no other dominates ---------------------------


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
    front = pareto_front(gains)
    return np.asarray(front[zone(gains[front])])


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


# -- distances ---------------------------------------------------------------------------------------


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
"""Number of issues that one revision may change: the disputed issue and one concession in return."""


class SingleText:
    """A mediator who drafts one text, hears objections and redrafts (Raiffa 1982; Klein et al. 2003).

    It maximises the smallest normalised estimate among the parties, plus a weight times its own normalised gain.

    Parameters
    ----------
    estimates : (P, n) array
        The mediator's estimates of each party's gain from each package, or of its probability of accepting.
    own : (P,) array
        The mediator's own gains.
    choices : (P, k) array of int
        Option of each of the k issues in each package.
    open : (P,) array of bool
        Mask of the packages without a veto, which determine the normalisation; all by default.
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
        """Return the best package without a veto as the first draft, and set the objective for later revisions.

        Parameters
        ----------
        open : (P,) array of bool
            Packages on which no third party has laid a veto.
        own_weight : float
            Weight of the mediator's own gain relative to that of the worst-off party; 0 for a neutral mediator.

        Returns
        -------
        int
            Index of the package, or -1 if all are vetoed. Ties go to the lowest index.
        """
        self._open = open.copy()
        self._merit = self._least + own_weight * self._own
        return self._best(self._open)

    def revise(self, text: int, objections: Mapping[int, int], refused: Collection[int]) -> int:
        """Return the best package that is close to the current draft and addresses an objection.

        Parameters
        ----------
        text : int
            Package on the table.
        objections : mapping
            The issue to which each declining party objects most, or -1 if it names none.
        refused : collection of int
            Packages that have been refused before.

        Returns
        -------
        int
            Index of a package that is neither vetoed nor refused and differs in one or two issues, including a disputed
            one if any was named; -1 if there is no such package.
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
    """Return the single issue in a proposal whose change would increase a party's gain most.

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
        Index of the issue (the lowest in a tie), or -1 if no single change would help.
    """
    differs, changes = _differences(choices, text)
    better = np.flatnonzero((changes == 1) & (own_gains > own_gains[text]))
    if not better.size:
        return NONE
    changed = differs[better].argmax(axis=1)
    gains = own_gains[better]
    return int(changed[gains == gains.max()].min())


def _differences(choices: Ints, text: int) -> tuple[Bools, Ints]:
    """Return a mask of the issues in which each package differs from package `text`, and their count."""
    differs = np.asfortranarray(choices) != choices[text]  # NumPy is slow along short rows
    return differs, differs.sum(axis=1, dtype=np.int16)
