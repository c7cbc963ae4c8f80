"""What a leadership expects the tiers to deliver now: their forecasts, times its trust (R16, R19, R21, R29, R38).

A forecast (`agents.reasoning.forecast`) gives the chance and the size of a response under each US stance. The effects
of that response follow from the rules that the simulation applies (`environment.events.effects`). Ukraine's own action
needs no forecast, since neither its size nor the stance matters. If it shares a tier with the partners, their
reputation and their delay scale only their part of the response.

`level` is a level of violation, `REFERENCE`, `OPEN_WAR` or `WAR_ONCE_SIGNED`. `ramp` is the force's deployed share.
"""

from __future__ import annotations

import math
from typing import Any

import numpy as np

from agents.reasoning.beliefs import (
    OWN,
    OWN_DISCREDITED,
    ROWS,
    after_discredit,
    belief_row,
    belief_rows,
    credit_lost,
    decay_belief,
    discredited_row,
    trust,
)
from agents.reasoning.choice import belief_mean, by_gravity, deliverable, promptness
from agents.reasoning.delivery import OPEN_WAR, REFERENCE, WAR_ONCE_SIGNED, Forecast, Promised
from agents.reasoning.doctrine import learned_force
from agents.reasoning.expected_response import idle_denial
from agents.reasoning.ladder import ATTACK, INCURSION, LANES, due_on_clock, fill_danger
from environment.engine.array_types import Array4
from environment.engine.compiled_scenario import MAX_TIERS, RUSSIA, World
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import LeaderRecord
from environment.engine.reuse import reused
from environment.parties import AT_START, CALLED, CAME, LESSER, MAJOR, Outlook, Situation
from environment.rules.tiers import (
    answered_share,
    days_of_exchanges,
    deployed_war_weight,
    measures_effect,
    risk_of_joining,
    war_probability,
)

type Size = tuple[float, float, float]
"""The shares of a tier's full strength that arrive and that fight, and the share of Ukraine's local action."""


@reused
def forecast_fields(world: World, side: int, promised: Promised) -> dict[str, Any]:
    """Return the fields of a leadership's record that hold the forecasts and the sizes of the measures."""
    tiers = world.tiers
    table = np.zeros((ROWS, AT_START + 1, MAX_TIERS, WAR_ONCE_SIGNED + 1, len(Forecast._fields)))
    for about, _, known in belief_rows(side, promised):
        for k, by_stance in enumerate(known.forecasts):
            if by_stance:
                table[about, :, k, :WAR_ONCE_SIGNED] = by_stance
    against_russia, against_ukraine = (known.once_signed or known for known in promised)
    for about, _, known in belief_rows(side, (against_russia, against_ukraine)):
        for k, by_stance in enumerate(known.forecasts):
            if by_stance:
                table[about, :, k, WAR_ONCE_SIGNED] = [by_level[OPEN_WAR] for by_level in by_stance]
    forecast_tiers = [k for k, by_stance in enumerate(promised[side].forecasts) if by_stance]
    return {
        "us_signs_day": promised[side].us_signs_day,
        "is_announced": promised[side].is_announced,
        "by_measure": world.p.response_by_measure,
        "forecast_tiers": sum(1 << k for k in forecast_tiers),  # as a set of `agents.reasoning.ladder`
        # by row of beliefs, US stance, tier and level; the rows for major attacks are not used
        **{f"forecast_{name}": table[..., place].copy() for place, name in enumerate(Forecast._fields)},
        # by tier, as in `environment.engine.compiled_scenario.TierTable`
        "denial_sizes": tiers.denial_sizes[side],
        "punishment_sizes": tiers.punishment_sizes[side],
        "apart_denial": tiers.apart_denial[side],
        "apart_punishment": tiers.apart_punishment[side],
        "not_in_attack": idle_denial(world, side),
        "war_weight_sizes": tiers.war_weight_sizes[side] * float(side == RUSSIA),
        "per_exchange": world.p.war_per_exchange,
        # the force on the contact line
        "faces_line": world.on_line and side == RUSSIA,
        "hits_line_in_war": bool(world.p.tripwire_in_war) and world.binds[side],
        "line_punishment": world.p.tripwire_cost,
        "line_war_weight": world.p.tripwire_war_weight,
        "chances": np.zeros(ATTACK + 1),  # working space: the probability that a tier responds to each level
    }


# The chance of a response


@compiled
def has_forecast(leader: LeaderRecord, k: int) -> bool:
    """Return whether a leadership plans with a forecast of tier `k`."""
    return leader.forecast_tiers & (1 << k) != 0


@compiled
def _has_local_part(leader: LeaderRecord, k: int, level: int) -> bool:
    """Return whether Ukraine's local action at a tier of its partners is expected apart from their response."""
    return bool(leader.local_delay[k] < math.inf and level < OPEN_WAR)


@compiled
def forecast_chance(leader: LeaderRecord, k: int, level: int, hours: float, stance: int) -> float:
    """Return a leadership's probability that the response which is forecast against it comes."""
    chance = _trusted_chance(leader, k, level, hours, stance)
    if _has_local_part(leader, k, level):
        return max(chance, _first_chance(leader, k, level, hours, stance))
    return chance


@compiled
def _first_chance(leader: LeaderRecord, k: int, level: int, hours: float, stance: int) -> float:
    """Return the chance of a forecast response without the trust that the partners have gained or lost."""
    chance = _entry(leader, leader.forecast_chance, k, level, stance, credit_lost(leader, hours))
    return float(min(1.0, chance * leader.credibility))


@compiled
def _trusted_chance(leader: LeaderRecord, k: int, level: int, hours: float, stance: int) -> float:
    """Return the chance of a forecast response, times the leadership's trust in the tier."""
    about = belief_row(leader, k, MAJOR if level >= ATTACK else LESSER)
    credited_chance = leader.forecast_chance[OWN, stance, k, level]
    credited = min(1.0, credited_chance * trust(leader, about, k, hours))
    if leader.discredit == 0.0:
        return credited
    discredited_chance = leader.forecast_chance[OWN_DISCREDITED, stance, k, level]
    discredited = min(1.0, discredited_chance * trust(leader, discredited_row(about), k, hours))
    return after_discredit(leader, credited, discredited, credit_lost(leader, hours))


@compiled
def partners_chance(leader: LeaderRecord, about: int, k: int, level: int, hours: float, stance: int) -> float:
    """Return the chance of a forecast response by one row of beliefs, as Ukraine sees it, whom no promise concerns."""
    return min(1.0, leader.forecast_chance[about, stance, k, level] * trust(leader, about, k, hours))


@compiled
def _fill_chances(
    leader: LeaderRecord, k: int, mildest_level: int, hours: float, stance: int, in_force: bool
) -> bool:
    """Write the probability that tier `k` responds to each level to ``leader.chances``, and return whether it may."""
    for level in range(ATTACK + 1):
        leader.chances[level] = 0.0
    needs_guarantee = leader.by_partners[k] or not leader.always_faces_ukraine
    if mildest_level > ATTACK or (needs_guarantee and not in_force):
        return False

    decay_belief(leader, OWN, k, hours)
    belief = belief_mean(leader.kept[OWN, k], leader.failed[OWN, k])
    own_chance = deliverable(belief, leader.substantial_chance[OWN, stance, k], leader.promised_full[OWN, k])
    may_respond = False
    for level in range(mildest_level, ATTACK + 1):
        if has_forecast(leader, k):
            leader.chances[level] = forecast_chance(leader, k, level, hours, stance)
        else:
            leader.chances[level] = by_gravity(own_chance, leader.graver[k, level])
        may_respond = may_respond or leader.chances[level] > 0.0
    return may_respond


@compiled
def fill_chances(leader: LeaderRecord, seen: Situation, k: int, mildest_level: int) -> bool:
    """Write the probability that tier `k` responds to each level to ``leader.chances``, and return whether it may."""
    return _fill_chances(leader, k, mildest_level, seen.hours, seen.stance, seen.in_force)


@compiled
def _promptness_after(leader: LeaderRecord, seen: Situation, k: int, delay: float) -> float:
    """Return the factor on a response that takes `delay` hours. Only the time beyond its hour in the plan counts."""
    is_called = seen.tiers[k] == CALLED
    _, planned_hour = due_on_clock(is_called, leader.trigger[k], leader.opens[k], leader.expected[k])
    return promptness(leader.opens[k] + delay - planned_hour, leader.delay_discount)


@compiled
def tier_promptness(leader: LeaderRecord, seen: Situation, k: int) -> float:
    """Return the factor by which the expected delay of its first part lowers the belief in tier `k` (R21)."""
    return _promptness_after(leader, seen, k, min(leader.delay[k], leader.local_delay[k]))


@compiled
def trust_in_partners(leader: LeaderRecord, about: int, hours: float, stance: int) -> float:
    """Return how fully a leadership expects Ukraine's partners to answer a breach, averaged over their tiers (R32)."""
    total = 0.0
    count = 0
    for k in range(leader.tiers):
        if leader.by_partners[k]:
            strength = leader.forecast_strength[about, stance, k, REFERENCE]
            chance = partners_chance(leader, about, k, REFERENCE, hours, stance)
            total += chance * answered_share(strength, leader.substantial[k])
            count += 1
    return total / count if count else 0.0


# Its size and effects


@compiled
def _entry(leader: LeaderRecord, table: Array4[float], k: int, level: int, stance: int, lost: float) -> float:
    """Return an entry of a forecast, once the share `lost` of a doctrine's credibility is gone."""
    credited = table[OWN, stance, k, level]
    if lost == 0.0:
        return credited
    return after_discredit(leader, credited, table[OWN_DISCREDITED, stance, k, level], lost)


@compiled
def expected_size(leader: LeaderRecord, k: int, level: int, hours: float, stance: int) -> Size:
    """Return the strength of the response that is forecast, the part of it that fights, and its local action."""
    lost = credit_lost(leader, hours)
    strength = _entry(leader, leader.forecast_strength, k, level, stance, lost)
    fighting_share = _entry(leader, leader.forecast_fighting, k, level, stance, lost)
    local = _entry(leader, leader.forecast_local, k, level, stance, lost)
    if leader.has_doctrine and leader.by_partners[k]:
        fighting_share = learned_force(leader, MAJOR if level >= ATTACK else LESSER, k, fighting_share, hours)
    size = strength, strength * fighting_share, local
    if not _has_local_part(leader, k, level):
        return size
    trusted_chance = _trusted_chance(leader, k, level, hours, stance)
    return _in_proportion(size, trusted_chance, _first_chance(leader, k, level, hours, stance))


@compiled
def _in_proportion(size: Size, partners_weight: float, local_weight: float) -> Size:
    """Return a size whose parts have their own weights, once the whole is multiplied by the larger of the two."""
    larger_weight = max(partners_weight, local_weight)
    if larger_weight == 0.0:
        return size
    strength, force, local = size
    partners_share = partners_weight / larger_weight
    return strength * partners_share, force * partners_share, local * local_weight / larger_weight


@compiled
def _size_in_case(leader: LeaderRecord, seen: Situation, k: int, level: int) -> Size:
    """Return `expected_size` with less of a part that is late. Of a force that has come, the leadership knows more."""
    size = expected_size(leader, k, level, seen.hours, seen.stance)
    if seen.tiers[k] == CAME:
        return _size_that_came(leader, k, size)
    if not _has_local_part(leader, k, level):
        return size
    decay_belief(leader, OWN, k, seen.hours)
    partners_promptness = _promptness_after(leader, seen, k, leader.delay[k])
    local_promptness = _promptness_after(leader, seen, k, leader.local_delay[k])
    return _in_proportion(size, partners_promptness, local_promptness)


@compiled
def _size_that_came(leader: LeaderRecord, k: int, expected: Size) -> Size:
    """Return the size of a response once a substantial force has come."""
    strength, force, local = expected
    fighting_share = force / strength if strength > 0.0 else 0.0
    if leader.has_doctrine:
        fighting_share = leader.facing[k]
    strength = max(strength, leader.substantial[k])
    return strength, strength * fighting_share, local


@compiled
def perceived_cost(leader: LeaderRecord, k: int, size: Size, ramp: float) -> float:
    """Return the punishment that a response of some size inflicts, as the leadership's decision rule weighs it."""
    strength, force, local = size
    punishment = measures_effect(leader.punishment_sizes[k], strength, force, ramp)
    return leader.cost_scale * (punishment + leader.apart_punishment[k] * local)


@compiled
def _denial(leader: LeaderRecord, k: int, size: Size, ramp: float) -> float:
    """Return the hazard of halting that a response of some size adds. It stops growing at the full strength."""
    strength, force, local = size
    denial = measures_effect(leader.denial_sizes[k], strength, force, ramp) / max(1.0, strength)
    return denial + leader.apart_denial[k] * local


@compiled
def _value_tier(leader: LeaderRecord, k: int, lesser: Size, major: Size, ramp: float) -> None:
    """Set a tier's denial, cost and risk, given the size of its response to a lesser violation and a major attack."""
    plan = leader.kinds[leader.variant].plan
    _, lesser_force, _ = lesser
    _, major_force, major_local = major

    # The plan holds the denial against a lesser violation, and by how much that against a major attack is lower.
    major_denial = _denial(leader, k, major, ramp) - leader.not_in_attack[k] * major_local
    leader.denial[k] = _denial(leader, k, lesser, ramp)
    leader.local[k] = leader.denial[k] - major_denial

    # It holds the cost of a response to a major attack, and by how much that to a lesser violation is higher.
    major_cost = perceived_cost(leader, k, major, ramp)
    extra_cost = perceived_cost(leader, k, lesser, ramp) - major_cost
    leader.punishment[k] = plan.cost[k] = major_cost
    for lane in range(LANES):
        plan.extra_cost[k, lane] = extra_cost if lane < ATTACK else 0.0

    for level in range(1, ATTACK + 1):
        force = min(1.0, major_force if level == ATTACK else lesser_force)
        weight = deployed_war_weight(leader.war_weight_sizes[k, level], ramp)
        plan.risk[k, level] = war_probability(leader.per_exchange, weight, force, leader.severity[level])


@compiled
def value_responses(leader: LeaderRecord, seen: Situation) -> None:
    """Write the effects of each response that is forecast into a leadership's plan (R19)."""
    traits = leader.kinds[leader.variant]
    plan = traits.plan
    for k in range(leader.tiers):
        if not has_forecast(leader, k):
            continue
        lesser = _size_in_case(leader, seen, k, REFERENCE)
        major = _size_in_case(leader, seen, k, ATTACK)
        _value_tier(leader, k, lesser, major, seen.ramp)
        if seen.level > 0:  # index 0 stands for stopping now, which owes the response to the current level
            plan.extra_cost[k, 0] = plan.extra_cost[k, seen.level]
    plan.war = traits.war
    fill_danger(plan)


@compiled
def line_cost(leader: LeaderRecord, level: int, ramp: float) -> float:
    """Return the expected cost of hitting a force on the contact line with a violation, with the risk of war (R18)."""
    if not (leader.line_scales_with_troops and leader.faces_line and level >= INCURSION):
        return leader.tripwire_cost[level] * ramp
    share = ramp * leader.line_share
    risk = war_probability(leader.per_exchange, leader.line_war_weight, share, leader.severity[level])
    return leader.line_punishment * share - risk * leader.kinds[leader.variant].war


# The response to open war


@compiled
def war_response_cost(leader: LeaderRecord, level: int, hours: float, stance: int, ramp: float) -> float:
    """Return the expected cost of the response to open war that `environment.events.aftermath` simulates (R29)."""
    traits = leader.kinds[leader.variant]
    days = float(days_of_exchanges(traits.plan.tail))
    expected_cost = leader.tripwire_in_war * ramp
    if leader.line_scales_with_troops and leader.hits_line_in_war:
        expected_cost = line_cost(leader, ATTACK, ramp)
    for k in range(leader.tiers):
        if not has_forecast(leader, k):
            continue
        size = expected_size(leader, k, level, hours, stance)
        _, force, _ = size
        weight = deployed_war_weight(leader.war_weight_sizes[k, ATTACK], ramp) * min(1.0, force)
        war_risk = risk_of_joining(leader.per_exchange, weight, 1.0, days)
        cost = perceived_cost(leader, k, size, ramp) - war_risk * traits.war
        expected_cost += cost * forecast_chance(leader, k, level, hours, stance)
    return expected_cost


@compiled
def renunciation_cost(leader: LeaderRecord, seen: Outlook) -> float:
    """Return the expected cost of the response if a leadership renounces the cease-fire now (R29).

    If the partners do not respond to a war, it is 0. Model version 13 expects the response to a major attack instead.
    """
    if leader.answered_in_war and seen.in_force:
        return war_response_cost(leader, OPEN_WAR, seen.hours, seen.stance, seen.ramp)
    if leader.answered_in_war or leader.fears_only_response_to_war:
        return 0.0
    traits = leader.kinds[leader.variant]
    expected_cost = leader.tripwire_in_war * seen.ramp
    for k in range(leader.tiers):
        if has_forecast(leader, k):
            size = expected_size(leader, k, ATTACK, seen.hours, seen.stance)
            _value_tier(leader, k, size, size, seen.ramp)
        _fill_chances(leader, k, ATTACK, seen.hours, seen.stance, seen.in_force)
        cost = leader.punishment[k] - traits.plan.risk[k, ATTACK] * traits.war
        expected_cost += cost * leader.chances[ATTACK]
    return expected_cost
