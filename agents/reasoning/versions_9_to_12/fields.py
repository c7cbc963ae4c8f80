"""The fields of a leadership's record that only model versions 9 to 12 read."""

from __future__ import annotations

from typing import Any

import numpy as np

from agents.reasoning.beliefs import ROWS, belief_rows
from agents.reasoning.decision_rules import DecisionRule
from agents.reasoning.decision_tables import expected_responses
from agents.reasoning.delivery import RAMP_STEPS, Promised, TierProbabilities
from agents.reasoning.ladder import ATTACK
from agents.reasoning.strength import Floats
from agents.reasoning.versions_9_to_12.probabilities import fighting_shares
from environment.engine.compiled_scenario import MAX_TIERS, World
from environment.engine.reuse import reused
from environment.parties import AT_START, LESSER, MAJOR

CREDITED, DISCREDITED = 0, 1
"""Indices of what a leadership expects if a doctrine has its initial credibility, and if it has none (R38)."""
IN_WAR = 2
"""Index of an open war in a table by kind of violation, after `LESSER` and `MAJOR`."""


@reused
def earlier_fields(world: World, side: int, promised: Promised) -> dict[str, Any]:
    """Return the tables by deployment and for an open war, and those that value a response under a doctrine."""
    tiers, size = world.tiers, world.tiers.size
    shape = AT_START + 1, size, RAMP_STEPS + 1
    by_stance = np.zeros((ROWS, AT_START + 1, MAX_TIERS, RAMP_STEPS + 1))
    full_with_late = np.zeros((ROWS, MAX_TIERS))
    for about, _, known in belief_rows(side, promised):
        by_stance[about, :, :size] = np.reshape(known.by_stance, shape)
        full_with_late[about, :size] = (known.with_late or known).anchor

    views = promised[side], promised[side].discredited or promised[side]
    in_war = np.zeros((len(views), *by_stance.shape[1:]))
    for view, known in enumerate(views):
        if known.at_war:
            in_war[view, :, :size] = np.reshape(known.at_war, shape)
    graver_unpromised = np.ones((MAX_TIERS, ATTACK + 1))
    for k in range(size):
        graver_unpromised[k] = views[DISCREDITED].odds(k)

    force_prior, response_strength = _expected_responses(world, side, promised[side])
    return {
        "promised": by_stance,
        "promised_in_war": in_war,
        "full_with_late": full_with_late,
        "late_help_counts": world.late_help_counts,
        "graver_unpromised": graver_unpromised,
        # by view of the promise, kind of violation and tier
        "force_prior": force_prior,
        "response_strength": response_strength,
        # by tier, at full strength
        "support_denial": tiers.denial[side] - tiers.force_denial[side],
        "force_denial": tiers.force_denial[side],
        "support_cost": tiers.punishment[side] - tiers.force_punishment[side],
        "force_cost": tiers.force_punishment[side],
        "war_weight": tiers.war_weight[side],
    }


def _expected_responses(world: World, side: int, promised: TierProbabilities) -> tuple[Floats, Floats]:
    """Return a response's fighting share and its strength, by view of the promise, kind of violation and tier."""
    size = world.tiers.size
    fighting = np.zeros((2, IN_WAR + 1, MAX_TIERS))
    strength = np.zeros((2, IN_WAR + 1, MAX_TIERS))
    for view, against_lesser in ((CREDITED, promised), (DISCREDITED, promised.discredited)):
        if not (against_lesser and against_lesser.attacks and against_lesser.by_doctrine):
            continue
        against_major = against_lesser.attacks
        in_war = against_major.with_late or against_major
        by_own_choice = fighting_shares(world, side)[:size]
        for kind, probabilities in ((LESSER, against_lesser), (MAJOR, against_major), (IN_WAR, in_war)):
            credited = fighting_shares(world, side, world.promise[min(kind, MAJOR)])[:size]
            doctrine_weight = np.array(probabilities.by_doctrine)
            fighting[view, kind, :size] = by_own_choice + doctrine_weight * (credited - by_own_choice)
            strength[view, kind, :size] = probabilities.strength
    return fighting, strength


def costs_in_war(
    world: World, side: int, rule: DecisionRule, promised: TierProbabilities, war_payoff: float
) -> Floats:
    """Return each tier's perceived cost in an open war: its measures, and some days of exchanges of fire."""
    responses = expected_responses(world, side, rule, promised.with_late or promised)
    costs = np.zeros(MAX_TIERS)
    for k in range(world.tiers.size):
        if world.binds[side] and world.tiers.partners[k]:
            peace_chance = (1.0 - responses.risk[k, ATTACK]) ** (world.p.planning_tail_hours / 24.0)
            costs[k] = responses.cost[k] - (1.0 - peace_chance) * war_payoff
    return costs
