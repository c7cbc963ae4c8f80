"""The effects of the strength that has arrived at a tier: punishment, cost, denial and the risk of war (R15, R17, R18).

A leadership expects these effects by the same rules (`agents.reasoning.expected_effects`).
"""

from __future__ import annotations

from environment.engine.compiled_scenario import RUSSIA
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import StateRecord, WorldRecord
from environment.events.commitments import logistics
from environment.events.versions_9_to_12 import ramp_factor
from environment.outcomes import present_value
from environment.rules.tiers import contribution, deployed_war_weight, measures_effect
from environment.state import (
    ATTACK,
    all_arrived,
    case_slot,
    deployed,
    deployed_on_line,
    is_substantial,
    ukraine_may_act,
)


@compiled
def arriving_strength(world: WorldRecord, state: StateRecord, k: int, i: int, effort: float) -> float:
    """Return the strength, in points, with which state `i` arrives at tier `k`."""
    return contribution(world.weight[i], ramp_factor(world, state, k), logistics(world, state, i), effort)


@compiled
def _deployed_for(world: WorldRecord, state: StateRecord, k: int) -> float:
    """Return the deployed share of the force, which need not be computed if no measure of tier `k` depends on it."""
    return deployed(world, state) if world.k_needs_deployment[k] else 1.0


@compiled
def charge_response(
    world: WorldRecord, state: StateRecord, side: int, k: int, arrived: float, force: float
) -> None:
    """Add the violator's punishment and the responders' cost for forces that have just arrived or begun to fight."""
    full_weight = world.k_weight[side, k]
    ramp = _deployed_for(world, state, k)
    punishment = measures_effect(world.k_punishment_sizes[side, k], arrived, force, ramp) / full_weight
    cost = measures_effect(world.k_cost_sizes[side, k], arrived, force, ramp) / full_weight
    state.t_utility[side] -= present_value(world, state, punishment)
    state.t_responder_cost += cost


@compiled
def charge_local_action(world: WorldRecord, state: StateRecord, side: int, k: int, arrived: float) -> None:
    """Add the violator's punishment and the cost for Ukraine's local action in a tier of its partners."""
    share = arrived / world.weight[world.ukraine_state]
    state.t_utility[side] -= present_value(world, state, world.k_apart_punishment[side, k] * share)
    state.t_responder_cost += world.k_apart_cost[side, k] * share


@compiled
def denial(world: WorldRecord, state: StateRecord, side: int, sector: int) -> float:
    """Return the hourly hazard of halting a violation that the active responses add in a sector, at resistance 1."""
    if not world.physical:
        return 0.0
    total = 0.0
    if side == RUSSIA:
        total += world.tripwire_denial * deployed_on_line(world, state)
    slot = side * world.sectors + sector
    attack = state.v_level[slot] >= ATTACK
    defended = bool(attack and state.v_defended[slot] and ukraine_may_act(world, state))
    if defended:
        total += world.k_defence_denial
    case = case_slot(world, side, sector)
    if state.c_serial[case] == 0:
        return total
    for k in range(world.tiers):
        if all_arrived(state, case, k) <= 0.0:
            continue
        # Part of Ukraine's local action adds nothing against a major attack, which it would resist in any case.
        idle_denial = 0.0
        if state.c_withheld[case, k] or (defended and k == world.k_defence):
            idle_denial = world.k_local_denial[side, k]
        elif attack:
            idle_denial = world.k_not_in_attack[side, k]
        total += _tier_denial(world, state, side, case, k, idle_denial)
    return total


@compiled
def _tier_denial(
    world: WorldRecord, state: StateRecord, side: int, case: int, k: int, idle_denial: float
) -> float:
    """Return the hazard of halting that a tier adds, without the part `idle_denial` of its local action."""
    local_denial = 0.0
    if world.k_is_ukraine_apart[k]:
        local_share = state.c_apart[case, k] / world.weight[world.ukraine_state]
        local_denial = (world.k_apart_denial[side, k] - idle_denial) * local_share
        idle_denial = 0.0
    arrived = state.c_arrived[case, k]
    if arrived <= 0.0:
        return local_denial
    fighting_share = state.c_force[case, k] / arrived
    ramp = _deployed_for(world, state, k)
    full_denial = measures_effect(world.k_denial_sizes[side, k], 1.0, fighting_share, ramp) - idle_denial
    return local_denial + full_denial * min(1.0, arrived / world.k_weight[side, k])


@compiled
def war_weight(world: WorldRecord, state: StateRecord, side: int, k: int, level: int) -> float:
    """Return the relative risk of direct war from the measures that a tier can take now against a level."""
    return deployed_war_weight(world.k_war_weight_sizes[side, k, level], _deployed_for(world, state, k))


@compiled
def can_fight(world: WorldRecord, state: StateRecord, side: int, k: int, strength: float) -> bool:
    """Return whether some strength, in points, is enough to exchange fire at tier `k`."""
    if world.k_is_forecast[k]:
        return strength > 0.0
    return is_substantial(world, state, side, k, strength)


@compiled
def fighting(world: WorldRecord, state: StateRecord, case: int, side: int, k: int) -> float:
    """Return the share of a tier's full weight that has arrived as combat forces."""
    return float(min(1.0, state.c_force[case, k] / world.k_weight[side, k]))
