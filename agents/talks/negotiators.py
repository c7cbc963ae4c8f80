"""Negotiators who concede, answer best or learn; like `bargaining`, they know only arrays of gains."""

from __future__ import annotations

import bisect
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from dataclasses import dataclass

import numpy as np

from agents.talks.bargaining import NONE, Bools, Floats, Ints, yardstick

# -- What a negotiator sees, and what every negotiator is: it proposes, it answers, it listens -


@dataclass(frozen=True)
class View:
    """What a negotiator sees in a turn, be it its own (it proposes) or the other's (it hears and answers).

    Parameters
    ----------
    own : (P,) array
        Its gain over no agreement from each package, were it agreed now, units of utility.
    other : (P,) array
        Its prior estimate of the other's gains.
    open : (P,) array of bool
        Packages on which no third party has laid a veto.
    progress : float
        Share of the time to the deadline that has passed, 0 to 1.
    turns_left : int
        Offers that can still be made, that of this turn included; 1 or more.
    delta_own, delta_other : float
        What a gain one turn later is worth now, to itself and to the other, 0 to 1.
    """

    own: Floats
    other: Floats
    open: Bools
    progress: float
    turns_left: int
    delta_own: float
    delta_other: float

    @property
    def admissible(self) -> Bools:
        """(P,) array of bool: open, and to itself at least as good as no agreement."""
        return self.open & (self.own >= 0.0)

    @property
    def next_progress(self) -> float:
        """Progress in the turn after this one, turns being equally long; 1 after the last."""
        return self.progress + (1.0 - self.progress) / max(1, self.turns_left)


class Negotiator(ABC):
    """A strategy for alternating offers.

    In a turn one side proposes; the other first hears the offer, then accepts it or not; who refuses proposes next.
    No strategy offers or accepts what is not open or worth less to it than no agreement, and none refuses in the
    last turn what is worth as much: after it, there is no agreement.
    """

    @abstractmethod
    def propose(self, view: View) -> int:
        """Package that it offers; -1 where nothing open is worth at least 0 to it."""

    @abstractmethod
    def insists(self, view: View) -> float:
        """Least own gain for which it ends the other's turn, of which more than one is left, with a yes."""

    def accepts(self, view: View, offer: int) -> bool:
        """Whether it takes the package that the other has offered in this turn."""
        if offer == NONE or not (view.open[offer] and view.own[offer] >= 0.0):
            return False
        return view.turns_left <= 1 or bool(view.own[offer] >= self.insists(view))

    def hears(self, view: View, offer: int) -> None:  # noqa: B027  # most strategies do not listen
        """Take note of the other's offer; called once an offer, before `accepts`."""


def best_gain(view: View) -> float:
    """Its greatest gain from an admissible package, units of utility; 0 where there is none."""
    return float(np.max(view.own, where=view.admissible, initial=0.0))


def most_welcome(view: View, other: Floats, target: float) -> int:
    """Of the packages that reach a target, the one that gives the other most: a trade-off on an iso-curve.

    Parameters
    ----------
    view
        What it sees.
    other : (P,) array
        Its estimate of the other's gains.
    target : float
        Own gain to be reached, at most the best there is; below 0 it counts as 0.

    Returns
    -------
    int
        Ties go to the greater own gain, then to the lowest number; -1 where nothing is admissible.
    """
    among: Ints = np.flatnonzero(view.admissible & (view.own >= target))
    if not among.size:
        return NONE
    among = among[other[among] == other[among].max()]
    return int(among[np.argmax(view.own[among])])


# -- Heuristic strategies: concession by the clock, and concession in kind ---------------------


class TimeDependent(Negotiator):
    """Concedes by the clock, from its best to its reservation value (Faratin, Sierra and Jennings 1998).

    Its target at progress t is best x (1 - t^(1/exponent)); it accepts what reaches the target of its next turn
    (AC_next of Baarslag, Hindriks and Jonker 2014, with the target in the place of the next offer).

    Parameters
    ----------
    exponent : float
        Above 0: below 1 a boulware, who concedes late; 1 linear; above 1 a conceder.
    """

    def __init__(self, exponent: float) -> None:
        if not exponent > 0.0:
            raise ValueError(f"exponent is {exponent}; it must be above 0")
        self.exponent = exponent

    def target(self, view: View, progress: float) -> float:
        """Own gain that it aims at, units of utility, at a progress from 0 to 1."""
        return float(best_gain(view) * (1.0 - progress ** (1.0 / self.exponent)))

    def estimate(self, view: View) -> Floats:
        """(P,) array: what it takes the other's gains to be."""
        return view.other

    def propose(self, view: View) -> int:
        """Of what reaches its target now, the package that by its estimate gives the other most."""
        return most_welcome(view, self.estimate(view), self.target(view, view.progress))

    def insists(self, view: View) -> float:
        """The target of its next turn."""
        return self.target(view, view.next_progress)


class TitForTat(Negotiator):
    """Concedes as much as the other did between its last two offers, both counted in its own gains.

    Absolute tit for tat (Faratin, Sierra and Jennings 1998), which takes back what the other takes back. It never
    concedes past its own gain at the Nash solution as it estimates it, the bound of the nice tit for tat of
    Baarslag, Hindriks and Jonker (2013); so two of them that both wait for the other do not agree before the last turn.
    """

    def __init__(self) -> None:
        self._conceded = 0.0
        self._heard: float | None = None

    def hears(self, view: View, offer: int) -> None:
        """Count the other's concession since its last offer."""
        if offer == NONE:
            return
        gain = float(view.own[offer])
        if self._heard is not None:
            room = best_gain(view) - self._floor(view)
            self._conceded = min(max(0.0, self._conceded + gain - self._heard), room)
        self._heard = gain

    def target(self, view: View) -> float:
        """Own gain that it aims at: its best less what it has conceded, not below its bound, units of utility."""
        return max(best_gain(view) - self._conceded, self._floor(view))

    def propose(self, view: View) -> int:
        """Of what reaches its target, the package that by its estimate gives the other most."""
        return most_welcome(view, view.other, self.target(view))

    def insists(self, view: View) -> float:
        """Its target, the offer on the table taken into account."""
        return self.target(view)

    @staticmethod
    def _floor(view: View) -> float:
        """Its own gain at the greatest product of gains; 0 where it sees nothing acceptable to both."""
        both = view.admissible & (view.other >= 0.0)
        if not both.any():
            return 0.0
        product = np.where(both, view.own * view.other, -np.inf)
        return float(np.max(view.own, where=product == product.max(), initial=0.0))


# -- Subgame-perfect play of the finite game of alternating offers -----------------------------

OWN, OTHER = 0, 1
"""Who proposes."""


@dataclass(frozen=True)
class _Offers:
    """What one side can offer, by what it gives the other: a staircase, looked up by bisection."""

    received: list[float]  # gain of who answers, ascending
    package: list[int]  # best for who proposes among those that give as much or more

    @classmethod
    def of(cls, proposer: Floats, answerer: Floats, zone: Bools) -> _Offers:
        """Sort once: ties go to the other's greater gain, then to the lowest number."""
        places = np.flatnonzero(zone)
        order = places[np.lexsort((places, -answerer[places], -proposer[places]))]
        given = answerer[order]
        rises = given > np.concatenate(([-np.inf], np.maximum.accumulate(given)[:-1]))
        steps = order[rises]  # the best for the proposer first, each next giving the other more
        return cls(answerer[steps].tolist(), steps.tolist())

    def best(self, least: float) -> int:
        """The proposer's best package that gives the other at least so much."""
        return self.package[bisect.bisect_left(self.received, least)]


class BestResponse(Negotiator):
    """Subgame-perfect play if the other's gains are as estimated (Ståhl 1972; Rubinstein 1982).

    Backward induction from the last turn: who proposes takes the best package that gives the other at least its
    discounted gain from proposing next (nothing, after the last). Since gains are stationary, waiting only
    discounts: what would be agreed next turn can be agreed now, so it is never better to delay.
    """

    def __init__(self) -> None:
        self._known: tuple[Floats, Floats, Bools, float, float] | None = None
        self._offers: tuple[_Offers, _Offers] | None = None
        self._path: tuple[list[int], list[int]] = ([], [])

    def propose(self, view: View) -> int:
        """The equilibrium offer; where it sees nothing acceptable to both, what it would itself like best."""
        planned = self._plan(view, OWN, view.turns_left)
        return planned if planned != NONE else most_welcome(view, view.other, best_gain(view))

    def insists(self, view: View) -> float:
        """Its discounted gain from proposing next turn; 0 where it expects no agreement."""
        planned = self._plan(view, OWN, view.turns_left - 1)
        return view.delta_own * float(view.own[planned]) if planned != NONE else 0.0

    def _plan(self, view: View, proposer: int, turns: int) -> int:
        """Equilibrium offer of a side with so many turns left, the induction being carried on from where it is."""
        self._look(view)
        if self._offers is None or turns < 1:
            return NONE
        gains, delta = (view.own, view.other), (view.delta_own, view.delta_other)
        while len(self._path[OWN]) < turns:
            next_offer = [path[-1] if path else NONE for path in self._path]
            for side in (OWN, OTHER):
                answerer = OTHER - side
                later = next_offer[answerer]
                least = delta[answerer] * float(gains[answerer][later]) if later != NONE else 0.0
                self._path[side].append(self._offers[side].best(least))
        return self._path[proposer][turns - 1]

    def _look(self, view: View) -> None:
        """Sort anew where gains, vetoes or discounts are not those that it knows."""
        if self._known is not None and _same(self._known, view):
            return
        deltas = (view.delta_own, view.delta_other)
        self._known = (view.own.copy(), view.other.copy(), view.open.copy(), *deltas)
        zone = view.admissible & (view.other >= 0.0)
        self._path = ([], [])
        self._offers = None
        if zone.any():
            self._offers = (
                _Offers.of(view.own, view.other, zone),
                _Offers.of(view.other, view.own, zone),
            )


def _same(known: tuple[Floats, Floats, Bools, float, float], view: View) -> bool:
    """Whether a view shows the game that is known, its values compared one by one: arrays may be filled anew."""
    own, other, free, *deltas = known
    return (
        deltas == [view.delta_own, view.delta_other]
        and np.array_equal(free, view.open)
        and np.array_equal(own, view.own)
        and np.array_equal(other, view.other)
    )


# -- Learning what the other side cares about from what it offers ------------------------------


class Bayesian(TimeDependent):
    """Learns the other's issue weights by Bayes' rule (Hindriks and Tykhonov 2008, scalable form).

    Under hypothesis h the other's utility is additive, each issue's prior value times a factor. An offer is as
    likely as the normal density of its gain under h, as a share of the other's best, about the share that a linear
    concession from that best to 0 would have reached. Hypotheses are equally likely at first. The estimate is the
    posterior mean, less the reservation value implied by the prior estimate in the view: the mean over packages of
    additive prior utility less prior gain, which war and not the weights determine. Concession is `TimeDependent`.

    Parameters
    ----------
    exponent : float
        Of its own concession.
    choices : (P, k) array of int
        Option of each of the k issues in each package.
    values : k arrays
        Prior mode of the other's utility from each option of each issue, units of utility.
    hypotheses : (H, k) array
        Factors on the issues, 0 or more; 1 is the prior mode.
    sigma : float
        Standard deviation of the other's offers about its concession, as a share of its best gain, above 0.
    """

    def __init__(
        self, exponent: float, choices: Ints, values: Sequence[Floats], hypotheses: Floats, sigma: float
    ) -> None:
        super().__init__(exponent)
        if not sigma > 0.0 or (hypotheses < 0.0).any() or hypotheses.shape[1:] != (len(values),):
            raise ValueError("sigma must be above 0, and hypotheses factors of 0 or more, one an issue")
        self._worth = np.column_stack([of[choices[:, issue]] for issue, of in enumerate(values)])
        self._hypotheses, self.sigma = hypotheses, sigma
        self._log_posterior = np.zeros(len(hypotheses))
        self._open: Bools | None = None
        self._best = np.zeros(len(hypotheses))

    @property
    def posterior(self) -> Floats:
        """(H,) array: probability of each hypothesis, given the offers heard."""
        relative = np.exp(self._log_posterior - self._log_posterior.max())
        return np.asarray(relative / relative.sum())

    @property
    def factors(self) -> Floats:
        """(k,) array: posterior mean of the factor on each issue."""
        return np.asarray(self.posterior @ self._hypotheses)

    def estimate(self, view: View) -> Floats:
        """(P,) array: posterior mean of the other's gains, units of utility."""
        return np.asarray(self._worth @ self.factors - self._reservation(view))

    def hears(self, view: View, offer: int) -> None:
        """Weigh each hypothesis by how well the offer fits a linear concession under it."""
        if offer == NONE:
            return
        gain = self._hypotheses @ self._worth[offer] - self._reservation(view)
        surprise = (gain / self._scale(view) - (1.0 - view.progress)) / self.sigma
        self._log_posterior -= 0.5 * surprise**2  # the log of a normal density, its constant left out

    def _reservation(self, view: View) -> float:
        return float(np.mean(self._worth.sum(axis=1) - view.other))

    def _scale(self, view: View) -> Floats:
        """(H,) array: the other's best open gain under each hypothesis; computed anew when vetoes change."""
        if self._open is None or not np.array_equal(self._open, view.open):
            self._open, reservation = view.open.copy(), self._reservation(view)
            rows = self._worth[self._open] if self._open.any() else self._worth
            # One hypothesis at a time: all at once would be a matrix of P x H.
            scales = [yardstick((rows @ h - reservation)[:, None])[0] for h in self._hypotheses]
            self._best = np.array(scales)
        return self._best


# -- The strategies by the names of the literature, as a data file names them ------------------

__all__ = ["STRATEGIES", "Bayesian", "BestResponse", "Negotiator", "TimeDependent", "TitForTat", "View"]

LINEAR = 1.0
"""Exponent at which the target falls in proportion to time; what is below is a boulware, what is above a conceder."""


def boulware(*, exponent: float) -> TimeDependent:
    """A negotiator who concedes late: exponent above 0 and at most 1."""
    if not exponent <= LINEAR:
        raise ValueError(f"exponent is {exponent}; that of a boulware is at most {LINEAR:g}")
    return TimeDependent(exponent)


def linear() -> TimeDependent:
    """A negotiator whose target falls in proportion to time."""
    return TimeDependent(LINEAR)


def conceder(*, exponent: float) -> TimeDependent:
    """A negotiator who concedes early: exponent of at least 1."""
    if not exponent >= LINEAR:
        raise ValueError(f"exponent is {exponent}; that of a conceder is at least {LINEAR:g}")
    return TimeDependent(exponent)


STRATEGIES: dict[str, Callable[..., Negotiator]] = {
    "boulware": boulware,
    "linear": linear,
    "conceder": conceder,
    "tit-for-tat": TitForTat,
    "bayesian": Bayesian,
    "best-response": BestResponse,
}
"""Name -> what makes a new negotiator of that strategy, one a negotiation, from its parameters by name."""
