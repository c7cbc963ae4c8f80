"""What a leadership expects of the tiers during a run, in model versions 9 to 12 (R16, R21, R29, R38).

Its belief in each tier is a Beta distribution, which it rescales by ``leader.promised``, the computed probability of a
substantial force. Only under a doctrine does it value a response afresh. `agents.reasoning.expectations` says what the
functions with the same names are for.
"""

from __future__ import annotations

import math
from typing import Any

from agents.reasoning.beliefs import (
    ATTACKS,
    ATTACKS_DISCREDITED,
    OWN,
    OWN_DISCREDITED,
    PARTNERS,
    Observation,
    after_discredit,
    belief_row,
    credit_lost,
    decay_belief,
    discounted,
    discredited_row,
)
from agents.reasoning.choice import belief_mean, by_gravity, deliverable, forget, share_after
from agents.reasoning.delivery import RAMP_STEPS
from agents.reasoning.doctrine import learned_force
from agents.reasoning.ladder import ATTACK, LANES, fill_danger
from agents.reasoning.versions_9_to_12.fields import CREDITED, DISCREDITED, IN_WAR
from environment.engine.array_types import Array1, Array3
from environment.engine.compiler.kernel import compiled, rule
from environment.engine.record_types import LeaderRecord
from environment.parties import CALLED, CAME, LESSER, MAJOR, Outlook, Situation
from environment.rules.tiers import risk_of_joining, war_probability


@compiled
def fill_chances(leader: LeaderRecord, seen: Situation, k: int, mildest_level: int) -> bool:
    """Write the probability that tier `k` responds to each level to ``leader.chances``, and return whether it may."""
    usual_chance = 0.0
    attack_chance = 0.0
    if mildest_level <= ATTACK:
        usual_chance = expects(leader, OWN, k, seen)
        attack_chance = expects_against_attack(leader, k, seen, usual_chance)
    may_respond = max(usual_chance, attack_chance) > 0.0
    leader.chances[ATTACK] = attack_chance
    if seen.tiers[k] == CALLED and seen.level == ATTACK:  # no lesser level is read
        return may_respond
    if mildest_level > 0:
        usual_chance = 0.0
    lost = credit_lost(leader, seen.hours)
    for level in range(ATTACK):
        leader.chances[level] = expects_at_level(leader, k, seen, level, usual_chance, lost)
    return may_respond


@compiled
def renunciation_cost(leader: LeaderRecord, seen: Outlook) -> float:
    """Return the expected cost of the response if a leadership renounces the cease-fire now (R29)."""
    if leader.has_doctrine:
        value_war_responses(leader, seen.hours)
    if not leader.answered_in_war:
        return breach_response_cost(leader, seen)
    return war_response_cost(leader, seen, seen.ramp) if seen.in_force else 0.0


@compiled
def war_response_cost(leader: LeaderRecord, seen: Situation | Outlook, ramp: float) -> float:
    """Return the expected cost of the partners' response to open war, with the share `ramp` deployed (R29).

    This anticipates the events that `environment.events.aftermath` simulates.
    """
    tier_costs = leader.kinds[leader.variant].in_war
    expected_cost = leader.tripwire_in_war * ramp
    for tier in range(leader.tiers):
        if tier_costs[tier] > 0.0:
            expected_cost += tier_costs[tier] * expects_in_war(leader, tier, seen, ramp)
    return expected_cost


@compiled
def breach_response_cost(leader: LeaderRecord, seen: Outlook) -> float:
    """Return the expected cost of the response to open war, if partners treat it as an ordinary major attack."""
    traits = leader.kinds[leader.variant]
    expected_cost = leader.tripwire_in_war * seen.ramp
    for tier in range(leader.tiers):
        cost = leader.punishment[tier] - traits.plan.risk[tier, ATTACK] * traits.war
        usual_chance = expects(leader, OWN, tier, seen)
        expected_cost += cost * expects_against_attack(leader, tier, seen, usual_chance)
    return expected_cost


@compiled
def expects(leader: LeaderRecord, about: int, k: int, seen: Observation) -> float:
    """Return a leadership's probability that tier `k` would respond now; 0 if it is not in force (R16)."""
    needs_guarantee = leader.by_partners[k] or not leader.always_faces_ukraine
    if needs_guarantee and not seen.in_force:
        return 0.0
    chance = believes(leader, about, k, seen.hours, leader.promised[about, seen.stance, k], seen.ramp)
    if leader.discredit == 0.0 or about == PARTNERS:
        return chance
    row = discredited_row(about)
    discredited = believes(leader, row, k, seen.hours, leader.promised[row, seen.stance, k], seen.ramp)
    return after_discredit(leader, chance, discredited, credit_lost(leader, seen.hours))


@compiled
def expects_at_level(
    leader: LeaderRecord, k: int, seen: Situation, level: int, usual: float, lost: float
) -> float:
    """Return a leadership's probability that tier `k` responds to a level of violation, given its `usual` one (R16).

    ``leader.graver`` has the odds ratio of a response at each level, and `lost` is the result of `credit_lost`.
    """
    odds_ratio = discounted(leader.graver[k, level], leader.graver_unpromised[k, level], lost)
    chance = by_gravity(usual, odds_ratio)
    if lost == 0.0 or not leader.caps_force:
        return chance
    credited = believes(leader, OWN, k, seen.hours, leader.promised[OWN, seen.stance, k], seen.ramp)
    return min(chance, by_gravity(credited, leader.graver[k, level]))


@compiled
def expects_against_attack(leader: LeaderRecord, k: int, seen: Observation, usual: float) -> float:
    """Return a leadership's probability that tier `k` responds to a major attack, given its `usual` one (R16, R38)."""
    if leader.attacks_apart[k]:
        return expects(leader, ATTACKS, k, seen)
    return by_gravity(usual, leader.graver[k, ATTACK])


@compiled
def trust_in_partners(leader: LeaderRecord, about: int, seen: Observation, stance: int) -> float:
    """Return a leadership's probability that Ukraine's partners respond, averaged over their tiers; 0 without any."""
    total = 0.0
    count = 0
    for tier in range(leader.tiers):
        if leader.by_partners[tier] and seen.in_force:
            promised = leader.promised[about, stance, tier]
            total += believes(leader, about, tier, seen.hours, promised, seen.ramp)
            count += 1
    return total / count if count else 0.0


@compiled
def expects_in_war(leader: LeaderRecord, k: int, seen: Observation, ramp: float) -> float:
    """Return a leadership's probability that tier `k` responds if it ends the cease-fire by war (R16)."""
    about = belief_row(leader, k, MAJOR)
    chance = _believes_in_war(leader, about, CREDITED, k, seen, ramp)
    if leader.discredit == 0.0:
        return chance
    discredited = _believes_in_war(leader, discredited_row(about), DISCREDITED, k, seen, ramp)
    return after_discredit(leader, chance, discredited, credit_lost(leader, seen.hours))


@compiled
def _believes_in_war(
    leader: LeaderRecord, about: int, view: int, k: int, seen: Observation, ramp: float
) -> float:
    """Return the probability that tier `k` responds to war, by one row of beliefs and its view of the promise."""
    promised = leader.promised_in_war[view, seen.stance, k]
    if not leader.late_help_counts:
        return believes(leader, about, k, seen.hours, promised, ramp)

    # In a war, forces also count that would be too late during the cease-fire.
    chance_with_late = leader.full_with_late[about, k]
    if chance_with_late <= 0.0:
        return 0.0
    decay_belief(leader, about, k, seen.hours)
    responses_seen = leader.kept[about, k] - leader.prior_kept[about, k]
    calls_seen = responses_seen + leader.failed[about, k] - leader.prior_failed[about, k]
    prior_belief = min(1.0, leader.credibility * chance_with_late)
    timely_share = leader.promised_full[about, k] / chance_with_late
    belief = belief_if_waited(prior_belief, leader.prior_strength, timely_share, responses_seen, calls_seen)
    return deliverable(belief, at_deployment(promised, ramp), chance_with_late)


@rule("R21")
def belief_if_waited(prior: float, strength: float, timely: float, kept: float, calls: float) -> float:
    """Return the belief that a tier responds within the longer wait of an open war.

    A leadership has only seen whether forces came within the short wait of the cease-fire. A call therefore counts as
    evidence only as far as a response could have been in time. At `timely` = 1 this is the mean of the Beta belief.

    Parameters
    ----------
    prior, strength : float
        The initial belief for the longer wait, and its weight in observations.
    timely : float
        The probability that a response within the longer wait also comes within the short one.
    kept, calls : float
        The responses seen within the short wait, and all calls seen.
    """
    return min(1.0, (strength * prior + kept) / (strength + timely * calls))


@compiled
def at_deployment(promised: Array1[float], ramp: float) -> float:
    """Return a tier's computed delivery probability when the share `ramp` of the force is deployed."""
    position = ramp * RAMP_STEPS
    step = min(int(position), RAMP_STEPS - 1)
    below, above = promised[step], promised[step + 1]
    return float(below + (above - below) * (position - step))


@compiled
def believes(
    leader: LeaderRecord, about: int, k: int, hours: float, promised: Array1[float], ramp: float
) -> float:
    """Return a leadership's probability that tier `k` responds when the share `ramp` of the force is deployed.

    `promised` holds the tier's computed delivery probability at each step of deployment.
    """
    decay_belief(leader, about, k, hours)
    belief_at_full_deployment = belief_mean(leader.kept[about, k], leader.failed[about, k])
    promised_now = at_deployment(promised, ramp)
    return deliverable(belief_at_full_deployment, promised_now, leader.promised_full[about, k])


@compiled
def _expected(leader: LeaderRecord, table: Array3[float], kind: int, k: int, lost: float) -> float:
    """Return an entry of a table by view of the promise, once the share `lost` of its credibility is gone."""
    return after_discredit(leader, table[CREDITED, kind, k], table[DISCREDITED, kind, k], lost)


@compiled
def expected_force(leader: LeaderRecord, kind: int, k: int, hours: float) -> float:
    """Return the share of a tier's response to a kind of violation that a leadership expects to fight (R38).

    For `IN_WAR` it relies on what it has seen of responses to major attacks.
    """
    prior = _expected(leader, leader.force_prior, kind, k, credit_lost(leader, hours))
    return learned_force(leader, min(kind, MAJOR), k, prior, hours)


@compiled
def value_war_responses(leader: LeaderRecord, hours: float) -> None:
    """Value the partners' responses to open war by the force that a leadership now expects (R29, R38)."""
    traits = leader.kinds[leader.variant]
    lost = credit_lost(leader, hours)
    days = traits.plan.tail / 24.0
    for k in range(leader.tiers):
        if not leader.by_partners[k]:
            continue
        # If partners treat a war as an ordinary major attack.
        force_against_attack = expected_force(leader, MAJOR, k, hours)
        _value_tier(leader, k, force_against_attack, force_against_attack, lost)

        # If they decide whether to join an open war.
        force_in_war = expected_force(leader, IN_WAR, k, hours)
        strength = _expected(leader, leader.response_strength, IN_WAR, k, lost)
        war_weight = leader.war_weight[k, ATTACK] * strength * force_in_war
        risk = risk_of_joining(leader.per_exchange, war_weight, leader.severity[ATTACK], days)
        traits.in_war[k] = _cost(leader, k, strength, force_in_war) - risk * traits.war


@compiled
def value_responses(leader: LeaderRecord, seen: Situation, considers: bool) -> None:
    """Value each partner tier in a leadership's plan by the force that it expects, or that has arrived (R19, R38)."""
    value_war_responses(leader, seen.hours)
    traits = leader.kinds[leader.variant]
    plan = traits.plan
    lost = credit_lost(leader, seen.hours)
    for k in range(leader.tiers):
        if not leader.by_partners[k]:
            continue
        if seen.tiers[k] == CAME:
            lesser_force = major_force = leader.facing[k]
        else:
            lesser_force = expected_force(leader, LESSER, k, seen.hours)
            major_force = expected_force(leader, MAJOR, k, seen.hours)
        _value_tier(leader, k, lesser_force, major_force, lost)
        if seen.level > 0:  # index 0 stands for stopping now, which owes the response to the current level
            plan.extra_cost[k, 0] = plan.extra_cost[k, seen.level]
    plan.war = traits.war if considers else 0.0
    fill_danger(plan)


@compiled
def _cost(leader: LeaderRecord, k: int, strength: float, share: float) -> float:
    """Return the perceived cost of a tier's measures if `strength` arrives and `share` of that fights."""
    return float(leader.cost_scale * strength * (leader.support_cost[k] + leader.force_cost[k] * share))


@compiled
def _value_tier(leader: LeaderRecord, k: int, lesser_force: float, major_force: float, lost: float) -> None:
    """Set a tier's denial, cost and risk, given the shares that fight a lesser violation and a major attack."""
    plan = leader.kinds[leader.variant].plan
    lesser_strength = _expected(leader, leader.response_strength, LESSER, k, lost)
    major_strength = _expected(leader, leader.response_strength, MAJOR, k, lost)

    # The plan holds the denial against a lesser violation, and by how much that against a major attack is lower.
    lesser_denial = leader.support_denial[k] + leader.force_denial[k] * lesser_force
    major_denial = leader.support_denial[k] + leader.force_denial[k] * major_force - leader.not_in_attack[k]
    leader.denial[k] = lesser_strength * lesser_denial
    leader.local[k] = leader.denial[k] - major_strength * major_denial

    # It holds the cost of a response to a major attack, and by how much that to a lesser violation is higher.
    lesser_cost = _cost(leader, k, lesser_strength, lesser_force)
    major_cost = _cost(leader, k, major_strength, major_force)
    leader.punishment[k] = plan.cost[k] = major_cost
    for lane in range(LANES):
        plan.extra_cost[k, lane] = lesser_cost - major_cost if lane < ATTACK else 0.0

    for level in range(1, ATTACK + 1):
        engaged_share = major_strength * major_force if level == ATTACK else lesser_strength * lesser_force
        weight = leader.war_weight[k, level]
        plan.risk[k, level] = war_probability(
            leader.per_exchange, weight, engaged_share, leader.severity[level]
        )


def expected_answer(russia: Any, tier: int, major: bool, hours: float) -> tuple[float, float]:
    """Return Russia's probability that a tier responds at full deployment, and the share that it expects to fight.

    The share is NaN in a scenario without a doctrine, where Russia does not track it.
    """

    def faded(count: float, prior: float, since: float) -> float:
        return forget(count, prior, russia["forgets_days"], max(0.0, hours - since) / 24.0)

    def belief(about: int) -> float:
        since = russia["since"][about, tier]
        kept = faded(russia["kept"][about, tier], russia["prior_kept"][about, tier], since)
        failed = faded(russia["failed"][about, tier], russia["prior_failed"][about, tier], since)
        return belief_mean(kept, failed)

    def after_breach(credited: float, discredited: float) -> float:
        lost = faded(russia["discredit"], 0.0, russia["discredited_at"])
        expectation = credited + lost * (discredited - credited)
        return min(expectation, credited) if russia["caps_force"] else expectation

    if major and russia["attacks_apart"][tier]:
        response_chance = after_breach(belief(ATTACKS), belief(ATTACKS_DISCREDITED))
    else:
        response_chance = after_breach(belief(OWN), belief(OWN_DISCREDITED))
    if not russia["has_doctrine"]:
        return float(response_chance), math.nan

    kind = MAJOR if major else LESSER
    memory = faded(1.0, 0.0, russia["responses_since"][kind, tier])
    force_seen = russia["force_seen"][kind, tier] * memory
    responses_seen = russia["responses_seen"][kind, tier] * memory
    force_prior = after_breach(*russia["force_prior"][:, kind, tier])
    force_share = share_after(force_prior, russia["prior_strength"], force_seen, responses_seen)
    return float(response_chance), float(force_share)
