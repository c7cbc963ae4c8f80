"""The possible responses of a tier in a reduced scenario, and their probabilities."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from agents.reasoning.reliability import by_one_draw, decided
from agents.reasoning.versions_9_to_12.probabilities import foreseen_risk
from environment.engine.compiled_scenario import AUTOMATIC, LEAD, RUSSIA, World
from environment.parties import Call, Responder
from environment.rules.slow import backing
from environment.rules.tiers import is_delivered


class Outcome(NamedTuple):
    """One possible response of a tier: the states that take part and the strength that arrives."""

    states: tuple[int, ...]  # the states that take part, in order of arrival
    share: float  # share of the requested strength that arrives
    delivered: bool  # whether that is a substantial force, whatever strength was promised
    first: float  # share of the called weight present at the first exchange of fire
    by: int  # the state whose arrival begins that exchange; -1 if no substantial force comes


def shared_reliability(world: World, tier: int) -> float:
    """Return the reliability of a tier's states, which all have the same value in a reduced scenario."""
    return world.reliability[tier][world.tiers.called[RUSSIA][tier][0]]


def outcomes(world: World, tier: int) -> list[Outcome]:
    """Return the possible responses of a tier when all its states decide with one shared random number.

    Parameters
    ----------
    world
        A reduced scenario.
    tier
        Zero-based index of the tier.
    """
    r = shared_reliability(world, tier)
    if r <= 0.0 or r >= 1.0:  # circumstances cannot change a reliability of 0 or 1
        called = world.tiers.called[RUSSIA][tier] if r >= 1.0 else ()
        return [_outcome(world, tier, tuple(sorted(decided(world, tier, RUSSIA, set(called)))))]
    by_states: dict[tuple[int, ...], Outcome] = {(): _outcome(world, tier, ())}
    for going in _going(world, tier, _kinds(world, tier)):
        by_states[going] = _outcome(world, tier, going)
    return list(by_states.values())


def chances(world: World, tier: int, responders: tuple[Responder, ...], call: Call) -> NDArray[np.float64]:
    """Return the probability of each possible response of a tier, in the order of `outcomes`.

    Parameters
    ----------
    world, tier
        As `outcomes`.
    responders
        The responding states, which supply their probabilities of taking part.
    call
        The information they decide on.
    """
    called = world.tiers.called[RUSSIA][tier]
    odds = {i: responders[i].probability(call) for i in called}  # type: ignore[attr-defined]
    possible = [outcome.states for outcome in outcomes(world, tier)]
    result = np.zeros(len(possible))
    for chance, going in by_one_draw(world, tier, RUSSIA, lambda state, _: odds[state]):
        result[possible.index(tuple(sorted(going)))] += chance
    return result


def _kinds(world: World, tier: int) -> list[set[int]]:
    """Return the groups that may be willing to respond: all states, the United States alone, or all the others."""
    called = set(world.tiers.called[RUSSIA][tier])
    us = {world.usa} & called
    return [called, us, called - us]


def _going(world: World, tier: int, kinds: list[set[int]]) -> list[tuple[int, ...]]:
    return [tuple(sorted(decided(world, tier, RUSSIA, willing))) for willing in kinds if willing]


def _outcome(world: World, tier: int, going: tuple[int, ...]) -> Outcome:
    tiers = world.tiers
    called, lead = tiers.weight[RUSSIA][tier], tiers.lead[tier]
    waiting = tiers.decision[tier] == LEAD and lead in going  # followers hold fire until the lead has arrived
    arrived, first, delivered, by = 0.0, 0.0, False, -1
    for i in going:
        arrived += world.weight[i]
        waiting = waiting and i != lead
        if not delivered and not waiting and is_delivered(arrived, called, tiers.counts[tier]):
            delivered, first, by = True, min(1.0, arrived / called), i
    return Outcome(going, arrived / called, delivered, first, by)


def reference_call(world: World, tier: int, level: int, stance: int, fatigue: float) -> Call:
    """Return the request that states decide on in a reduced scenario: a certain breach with no prior history."""
    p = world.p
    us = backing(stance, 1.0, p.us_standing_needed, p.us_conditional_backing) if world.us_backs else 0.0
    return Call(
        hours=0.0,
        tier=tier,
        automatic=world.tiers.decision[tier] == AUTOMATIC,
        posterior=1.0,
        severity=world.level["severity"][level],
        record=0.0,
        share=0.0,
        expected_share=0.0,
        backing=us,
        stance=stance,
        fatigue=fatigue,
        u=0.0,
        risk=foreseen_risk(world, tier, RUSSIA, level, world.level["severity"][level]),
    )
