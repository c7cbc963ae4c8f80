"""What a violator expects a tier to do if its force arrives: denial, punishment and delay (R17, R19, R21).

`agents.reasoning.reliability` gives the probability that the force arrives. Both are computed once, before a run.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from agents.reasoning.ladder import ATTACK
from agents.reasoning.reliability import TierProbabilities, foreseen_risk, initial_leaning, log_odds_shift
from agents.records.coalition import base_leaning, may_be_told_to_fight
from environment.engine.compiled_scenario import AUTOMATIC, LEAD, MAX_TIERS, RUSSIA, UNBOUND, World
from environment.parties import DECLINE, FORCE
from environment.rules.tiers import commitment_probability, fighting_probability


def fighting_shares(world: World, side: int, option: int = UNBOUND) -> NDArray[np.float64]:
    """Return, by tier, the approximate share of the arriving force that fights a major attack.

    `option` is the one taken by the states that a doctrine binds (R38); by default each state decides for itself.
    """
    tiers, severity, shares = world.tiers, world.level["severity"][ATTACK], np.ones(MAX_TIERS)
    for k, called in enumerate(tiers.called[side]):
        if not tiers.kinetic[side][k]:
            continue
        automatic = tiers.decision[k] == AUTOMATIC
        fear = world.p.response_war_fear * foreseen_risk(world, k, side, ATTACK, severity)
        fights = [
            fighting_probability(base_leaning(world, i), initial_leaning(world, i, severity), fear, automatic)
            for i in called
        ]
        goes = [
            commitment_probability(world.reliability[k][i], log_odds_shift(world, k, i, side, ATTACK))
            for i in called
        ]
        for place, i in enumerate(called if option != UNBOUND else ()):
            if world.is_bound(k, i):
                goes[place] = float(option != DECLINE)
                if option != FORCE or may_be_told_to_fight(world, i):
                    fights[place] = float(option == FORCE)
        if tiers.decision[k] == LEAD:  # nobody responds or fights unless the lead does
            shares[k], fights[0], goes[0] = fights[0], 1.0, 1.0
        comes = [world.weight[i] * chance for i, chance in zip(called, goes, strict=True)]
        if sum(comes) > 0.0:
            shares[k] *= sum(c * f for c, f in zip(comes, fights, strict=True)) / sum(comes)
    return shares


def expected_measures(world: World, side: int, promised: TierProbabilities) -> NDArray[np.float64]:
    """Return the denial, local denial and punishment expected of each tier if its force comes.

    All measures scale with the share of the called weight that arrives. Kinetic measures also scale with
    the share of that force which fights.

    Returns
    -------
    array (3, MAX_TIERS)
        Denial (1/h), the part of it that adds nothing against a major attack, and punishment (utility).
    """
    tiers, not_fighting = world.tiers, 1.0 - fighting_shares(world, side)
    arrives = np.zeros(MAX_TIERS)
    arrives[: tiers.size] = promised.strength
    denial = tiers.denial[side] - tiers.force_denial[side] * not_fighting
    punishment = tiers.punishment[side] - tiers.force_punishment[side] * not_fighting
    local = np.array(tiers.not_in_attack[side])
    if tiers.defence >= 0:  # what Ukraine does in self-defence is there before the tier is called
        local[tiers.defence] += expected_defence(world, side)
    return np.asarray(arrives * np.array([denial, local, punishment]))


def expected_defence(world: World, side: int) -> float:
    """Return the hazard of halting (1/h) that Ukraine's self-defence is expected to add against a major attack."""
    tiers, k = world.tiers, world.tiers.defence
    if side != RUSSIA or k < 0 or not world.binds[RUSSIA]:
        return 0.0
    return float(world.reliability[k][world.ukraine_state] * tiers.defence_denial)


def promised_delays(world: World, side: int) -> NDArray[np.float64]:
    """Return, by tier, the hours from the call to the deadline, but no less than the states' mean delay (R21)."""
    tiers, delays = world.tiers, np.zeros(MAX_TIERS)
    for k, called in enumerate(tiers.called[side]):
        feasible = max(sum(world.delay(k, i)) for i in called)
        delays[k] = max((tiers.deadline[k] - tiers.opens[k]) / 3_600_000, feasible)
    return delays
