"""The distribution of the strength that arrives at a tier, given each state's chance of responding (R16).

States decide either separately or in step, so the distribution is a mixture. Each component keeps the United States
apart, because only the other states lose strength without its logistics. `agents.reasoning.strength` does the sums.
"""

from __future__ import annotations

from functools import lru_cache
from typing import NamedTuple

import numpy as np

from agents.reasoning.strength import (
    APART_RESPONDS,
    OTHERS,
    WIDTH,
    Floats,
    Ints,
    each_reaches,
    moments_in_step,
    strength_distribution,
    strength_in_step,
    strength_moments,
    strength_that_comes,
)
from environment.rules.tiers import commitment_probability

CERTAIN = 1e9
"""A log-odds shift large enough to force a state's decision, unless its reliability is exactly 0 or 1."""
NOT_ASKED = -1
"""The place of the United States in a tier that does not ask it."""

type Row = tuple[float, ...]


class Roster(NamedTuple):
    """The states of a tier and their decision rule. The first four fields have one entry for each state."""

    reliabilities: Row
    weights: tuple[int, ...]
    shifts: Row
    """The log-odds added to each state's decision."""
    arrivals: Row
    """The probability that each state's response arrives in time."""
    solidarity: float
    lead: bool
    quorum: float


class Responders(NamedTuple):
    """A tier's states in one situation."""

    roster: Roster
    us_place: int
    logistics: float
    """The multiplier on the strength of every state but the United States."""
    in_step: float
    """The probability that all states decide by one random number."""


class Component(NamedTuple):
    """One component of a mixture distribution of the strength that arrives."""

    probability: float
    us_strength: float
    others: Floats
    """The distribution of the other states' strength."""


type Mixture = list[Component]


def strength_mixture(responders: Responders, us_place: int) -> Mixture:
    """Return the distribution of the strength that arrives in time.

    To separate the United States from the others, the decision of the state at `us_place` is fixed. Only a lead state
    may precede it.
    """
    mixture = []
    if responders.in_step < 1.0:
        mixture += weighted(1.0 - responders.in_step, _deciding_separately(responders, us_place))
    if responders.in_step > 0.0:
        mixture += _deciding_in_step(responders.roster, responders.us_place, responders.in_step)
    return mixture


@lru_cache(maxsize=128)
def arrival_moments(responders: Responders) -> Floats:
    """Return the mean and the mean square of the strength that arrives in time, in points. Do not modify the array."""
    states, us_place, logistics, in_step = responders
    arrays = _arrays(states)
    rules = states.solidarity, states.lead, states.quorum
    moments = np.zeros(2)
    if in_step < 1.0:
        factors = np.where(np.arange(len(states.weights)) == us_place, 1.0, logistics)
        moments += (1.0 - in_step) * np.array(strength_moments(*arrays, *rules, factors))
    if in_step > 0.0:
        intervals = strength_in_step(*arrays, *rules, us_place)
        us_weight = float(states.weights[us_place])
        moments += in_step * np.array(
            moments_in_step(intervals, us_weight, states.arrivals[us_place], logistics)
        )
    return moments


def reaching_chances(mixture: Mixture, logistics: float, required: float, shares: Row = (1.0,)) -> Row:
    """Return the probability of reaching a required strength, for each share of the strength that is available."""
    probabilities, us_strengths, others = (np.array(column) for column in zip(*mixture, strict=True))
    chances = []
    for share in shares:
        by_component = each_reaches(others, us_strengths, logistics, required, share)
        chances.append(sum((probabilities * by_component).tolist()))
    return tuple(chances)


def mean_share_if_reached(mixture: Mixture, logistics: float, required: float, full_weight: float) -> float:
    """Return the expected share of the full weight that arrives, given that it reaches a required strength.

    If that never happens, return the share that is required.
    """
    chance = 0.0
    weighted_share = 0.0
    for probability, us_strength, others in mixture:
        chance, weighted_share = strength_that_comes(
            others, probability, us_strength, logistics, required, full_weight, chance, weighted_share
        )
    return float(weighted_share / chance) if chance > 0.0 else required / full_weight


def weighted(weight: float, mixture: Mixture) -> Mixture:
    """Multiply the probabilities of a mixture's components by `weight`. Do not modify the result."""
    if weight == 1.0:
        return mixture
    return [
        Component(weight * probability, us_strength, others) for probability, us_strength, others in mixture
    ]


def distribution(given: Roster, first: tuple[float, float] | None = None, place: int = 0) -> Floats:
    """Return the distribution of the strength that arrives in time at a tier, if its states decide separately.

    Parameters
    ----------
    given
        The tier's states and decision rule.
    first
        Log-odds added to one state's decision, and probability that its response arrives in time, to condition on
        what it does; None leaves both as they are.
    place
        The place of that state, by default the first.

    Returns
    -------
    array
        Probability of each weight, 0 to the called weight (points).
    """
    states = Roster(*given)  # callers may pass a plain tuple
    if first:
        shifts = list(states.shifts)
        arrivals = list(states.arrivals)
        shifts[place], arrivals[place] = first
        states = states._replace(shifts=tuple(shifts), arrivals=tuple(arrivals))
    return _cached_distribution(states)


@lru_cache(maxsize=512)
def _cached_distribution(states: Roster) -> Floats:
    """Return the cached distribution of a tier's arriving strength. Callers must not modify the array."""
    probabilities: Floats = strength_distribution(
        *_arrays(states), states.solidarity, states.lead, states.quorum
    )
    return probabilities


def _arrays(states: Roster) -> tuple[Floats, Ints, Floats, Floats]:
    """Return the fields that have an entry for each state, as arrays."""
    weights = np.array(states.weights, np.int64)
    return np.array(states.reliabilities), weights, np.array(states.shifts), np.array(states.arrivals)


def _deciding_separately(responders: Responders, place: int) -> Mixture:
    """Return the distribution of the arriving strength if each state decides with its own random number."""
    states, us_place = responders.roster, responders.us_place
    if us_place == NOT_ASKED or responders.logistics == 1.0:
        return [Component(1.0, 0.0, distribution(states))]

    us_weight = float(states.weights[us_place])
    commit_chance = float(commitment_probability(states.reliabilities[us_place], states.shifts[us_place]))
    timely_chance = states.arrivals[us_place]

    # For the others, fix the decision of the United States, and let it never arrive.
    others_if_committed = distribution(states, (CERTAIN, 0.0), place)
    others_if_declined = distribution(states, (-CERTAIN, 0.0), place)
    us_in_time = Component(commit_chance * timely_chance, us_weight, others_if_committed)
    us_late = Component(commit_chance * (1.0 - timely_chance), 0.0, others_if_committed)
    us_declines = Component(1.0 - commit_chance, 0.0, others_if_declined)
    if states.quorum == 0.0 and place == 0:
        return [us_in_time, us_late, us_declines]

    # The United States sends nothing if the quorum fails or the lead state declines, although it would agree.
    failure_chance = float(distribution(states, (CERTAIN, 1.0), place)[0])
    nothing = np.zeros_like(others_if_committed)
    nothing[0] = 1.0
    others_if_sent = nothing
    if failure_chance < 1.0:
        without_failures = np.maximum(others_if_committed - failure_chance * nothing, 0.0)
        others_if_sent = without_failures / (1.0 - failure_chance)
    us_sends = Component(us_in_time.probability * (1.0 - failure_chance), us_weight, others_if_sent)
    us_is_overruled = Component(us_in_time.probability * failure_chance, 0.0, nothing)
    return [us_sends, us_is_overruled, us_late, us_declines]


@lru_cache(maxsize=128)
def _deciding_in_step(states: Roster, us_place: int, in_step: float) -> Mixture:
    """Return the components in which all states decide with one random number, which has probability `in_step`."""
    intervals = strength_in_step(*_arrays(states), states.solidarity, states.lead, states.quorum, us_place)
    us_weight = float(states.weights[us_place])
    mixture = []
    summaries = intervals[:, [WIDTH, APART_RESPONDS]].tolist()
    for (width, us_responds), others in zip(summaries, intervals[:, OTHERS:], strict=True):
        us_chance = states.arrivals[us_place] if us_responds else 0.0
        for chance, us_strength in ((us_chance, us_weight), (1.0 - us_chance, 0.0)):
            if width * chance > 0.0:
                mixture.append(Component(in_step * (width * chance), us_strength, others))
    return mixture
