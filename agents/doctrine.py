"""What Russia expects under a doctrine: whether the partners will answer it with support or with force (R38).

A doctrine promises one answer to lesser violations and one to major attacks. Russia keeps its beliefs about the two
apart, so that partners who decline a lesser violation as promised lose no credit for major attacks. `agents.beliefs`
holds its belief that a response arrives, and this module its belief about the share of that response which fights.
The compiled functions run only in scenarios with a doctrine.
"""

from __future__ import annotations

import math
from typing import Any

import numpy as np

from agents.beliefs import ATTACKS, OWN
from agents.choice import belief_mean, forget, share_after
from agents.expected_response import expected_defence, fighting_shares
from agents.ladder import ATTACK, LANES, fill_danger
from agents.reliability import TierProbabilities
from environment.compiled_scenario import MAX_TIERS, World
from environment.compiler.kernel import compiled
from environment.parties import CAME, LESSER, MAJOR, Situation
from environment.record_types import LeaderRecord
from environment.reuse import reused
from environment.rules.tiers import EXPANDED, risk_of_joining, war_probability


@reused
def doctrine_fields(world: World, side: int, promised: TierProbabilities) -> dict[str, Any]:
    """Return the fields of a leadership's record with which it values a response by the share that fights."""
    tiers, size = world.tiers, world.tiers.size
    prior, strength = np.zeros((2, MAX_TIERS)), np.zeros((2, MAX_TIERS))
    if promised.attacks:
        usual = fighting_shares(world, side)[:size]
        for kind, known in ((LESSER, promised), (MAJOR, promised.attacks)):
            as_promised = fighting_shares(world, side, world.promise[kind])[:size]
            prior[kind, :size] = usual + np.array(known.by_promise) * (as_promised - usual)
            strength[kind, :size] = known.strength
    # A tier that only major attacks trigger needs no second belief.
    apart = np.array(tiers.partners) & (tiers.trigger != EXPANDED) & (promised.attacks is not None)
    idle = np.array(tiers.not_in_attack[side])
    if tiers.defence >= 0:
        idle[tiers.defence] += expected_defence(world, side)
    return {
        "has_doctrine": promised.attacks is not None,
        "attacks_apart": apart,  # by tier: whether the belief in a response to major attacks has a row of its own
        # by kind of violation and tier
        "force_prior": prior,
        "response_strength": strength,
        **{name: np.zeros((2, MAX_TIERS)) for name in ("force_seen", "responses_seen", "responses_since")},
        # by tier, at full strength
        "support_denial": tiers.denial[side] - tiers.force_denial[side],
        "force_denial": tiers.force_denial[side],
        "support_cost": tiers.punishment[side] - tiers.force_punishment[side],
        "force_cost": tiers.force_punishment[side],
        "war_weight": tiers.war_weight[side],
        "not_in_attack": idle,
        "per_exchange": world.p.war_per_exchange,
        # Written by the event loop: the kind of violation whose response is being reported, and the share of each
        # tier that fights in the case at hand.
        "answered": LESSER,
        "facing": np.zeros(MAX_TIERS),
    }


@compiled
def forget_responses(leader: LeaderRecord) -> None:
    """Clear what a leadership has seen of the use of force, for a new run."""
    for kind in (LESSER, MAJOR):
        for k in range(MAX_TIERS):
            leader.force_seen[kind, k], leader.responses_seen[kind, k] = 0.0, 0.0
            leader.responses_since[kind, k] = 0.0


@compiled
def _remembered(leader: LeaderRecord, kind: int, k: int, hours: float) -> float:
    """Return the weight that earlier observations of a tier's use of force still have (R21)."""
    return forget(1.0, 0.0, leader.forgets_days, max(0.0, hours - leader.responses_since[kind, k]) / 24.0)


@compiled
def learn_force(leader: LeaderRecord, kind: int, k: int, share: float, hours: float) -> None:
    """Record the share of a tier's response to a kind of violation that came to fight (R38)."""
    left = _remembered(leader, kind, k, hours)
    leader.force_seen[kind, k] = leader.force_seen[kind, k] * left + share
    leader.responses_seen[kind, k] = leader.responses_seen[kind, k] * left + 1.0
    leader.responses_since[kind, k] = hours


@compiled
def expected_force(leader: LeaderRecord, kind: int, k: int, hours: float) -> float:
    """Return the share of a tier's response to a kind of violation that a leadership expects to fight (R38)."""
    left = _remembered(leader, kind, k, hours)
    seen, count = leader.force_seen[kind, k] * left, leader.responses_seen[kind, k] * left
    return share_after(leader.force_prior[kind, k], leader.prior_strength, seen, count)


@compiled
def value_war_responses(leader: LeaderRecord, hours: float) -> None:
    """Value the partners' responses to open war by the force that a leadership now expects (R29, R38)."""
    traits = leader.kinds[leader.variant]
    for k in range(leader.tiers):
        if leader.by_partners[k]:
            share = expected_force(leader, MAJOR, k, hours)
            _value_tier(leader, k, share, share)
            engaged, days = (
                leader.war_weight[k, ATTACK] * leader.response_strength[MAJOR, k],
                traits.plan.tail / 24.0,
            )
            risk = risk_of_joining(leader.per_exchange, engaged * share, leader.severity[ATTACK], days)
            traits.in_war[k] = leader.punishment[k] - risk * traits.war


@compiled
def value_responses(leader: LeaderRecord, seen: Situation, considers: bool) -> None:
    """Value each partner tier in a leadership's plan by the force that it expects, or that has arrived (R19, R38)."""
    value_war_responses(leader, seen.hours)
    traits = leader.kinds[leader.variant]
    plan = traits.plan
    for k in range(leader.tiers):
        if not leader.by_partners[k]:
            continue
        if seen.tiers[k] == CAME:
            _value_tier(leader, k, leader.facing[k], leader.facing[k])
        else:
            lesser, major = (
                expected_force(leader, LESSER, k, seen.hours),
                expected_force(leader, MAJOR, k, seen.hours),
            )
            _value_tier(leader, k, lesser, major)
        if seen.level > 0:  # index 0 stands for stopping now, which owes the response to the current level
            plan.extra_cost[k, 0] = plan.extra_cost[k, seen.level]
    plan.war = traits.war if considers else 0.0
    fill_danger(plan)


@compiled
def _value_tier(leader: LeaderRecord, k: int, lesser: float, major: float) -> None:
    """Set a tier's denial, cost and risk, given the shares that fight a lesser violation and a major attack."""
    plan = leader.kinds[leader.variant].plan
    small, large = leader.response_strength[LESSER, k], leader.response_strength[MAJOR, k]
    leader.denial[k] = small * (leader.support_denial[k] + leader.force_denial[k] * lesser)
    against_attack = large * (
        leader.support_denial[k] + leader.force_denial[k] * major - leader.not_in_attack[k]
    )
    leader.local[k] = leader.denial[k] - against_attack
    cost = leader.cost_scale * large * (leader.support_cost[k] + leader.force_cost[k] * major)
    extra = leader.cost_scale * small * (leader.support_cost[k] + leader.force_cost[k] * lesser) - cost
    leader.punishment[k], plan.cost[k] = cost, cost
    for lane in range(LANES):
        plan.extra_cost[k, lane] = extra if lane < ATTACK else 0.0
    for level in range(1, ATTACK + 1):
        fighting = large * major if level == ATTACK else small * lesser
        weight = leader.war_weight[k, level]
        plan.risk[k, level] = war_probability(leader.per_exchange, weight, fighting, leader.severity[level])


def expected_answer(russia: Any, tier: int, major: bool, hours: float) -> tuple[float, float]:
    """Return Russia's probability that a tier responds at full deployment, and the share that it expects to fight.

    The record is not changed. The share is NaN in a scenario without a doctrine, where Russia does not track it.

    Parameters
    ----------
    russia
        Russia's record: ``model.parties.leaderships[0].record``.
    tier
        0 for the first.
    major
        Whether the response is to a major attack, instead of a lesser violation.
    hours
        The current time.
    """
    kind, half_life = MAJOR if major else LESSER, russia["forgets_days"]
    about = ATTACKS if major and russia["attacks_apart"][tier] else OWN
    days = max(0.0, hours - russia["since"][about, tier]) / 24.0
    kept, failed = (
        forget(russia[count][about, tier], russia[f"prior_{count}"][about, tier], half_life, days)
        for count in ("kept", "failed")
    )
    left = forget(1.0, 0.0, half_life, max(0.0, hours - russia["responses_since"][kind, tier]) / 24.0)
    seen, count = (russia[name][kind, tier] * left for name in ("force_seen", "responses_seen"))
    share = share_after(russia["force_prior"][kind, tier], russia["prior_strength"], seen, count)
    return float(belief_mean(kept, failed)), float(share) if russia["has_doctrine"] else math.nan
