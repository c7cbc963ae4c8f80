"""Find the opportunity value above which Russia would launch a major attack, and the attack's chance of success.

No decision depends on these numbers. They serve only the control variates in `environment.engine.residuals`.
"""

from __future__ import annotations

import math

from agents.reasoning.ladder import ATTACK
from agents.reasoning.weighing import fill_options, value_levels
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import LeaderRecord
from environment.parties import COMING, Situation
from environment.rules.incidents import opportunity_value

FIRST = 4.0
"""Starting point of a run's first search for Russia's attack threshold. Later searches start at the last result."""
STEP, CLOSE, STEPS = 0.05, 0.05, 8
"""Settings of the secant search: relative size of the first step, relative tolerance, and maximum number of steps."""
HARDLY, FAR = 0.7, 3.7
"""The search for the attack threshold is skipped if an opportunity FAR standard deviations above the sector's mean
would still be worth less than the share HARDLY of the last threshold.
"""


@compiled
def store_attack_threshold(leader: LeaderRecord, seen: Situation) -> None:
    """Store the opportunity value above which Russia would launch a major attack, and its probability of success."""
    if leader.side == RUSSIA and leader.value_points == 0:
        leader.tempted_from = attack_threshold(leader, seen) if leader.value_sigma > 0.0 else math.inf
        if leader.tempted_from < math.inf:  # otherwise no control variate needs it
            leader.succeeds = attack_success_chance(leader)


@compiled
def _advantage(leader: LeaderRecord, seen: Situation, value: float) -> float:
    """Return the expected utility of a major attack minus that of the best alternative, for an opportunity's value."""
    value_levels(leader, seen, value)
    fill_options(leader)
    best = leader.options[0]
    for level in range(1, ATTACK):
        best = max(best, leader.options[level])
    return float(leader.options[ATTACK] - best)


@compiled
def attack_threshold(leader: LeaderRecord, seen: Situation) -> float:
    """Return the opportunity value above which a major attack is the best option; infinite if none is found.

    The search uses the secant method on the plan that `weigh_levels` has just filled.
    """
    sigma = leader.value_sigma
    greatest = opportunity_value(leader.salience[seen.sector], leader.force[seen.sector], sigma, FAR)
    if greatest < HARDLY * leader.tempting:
        return math.inf
    before = leader.tempting if leader.tempting > 0.0 else FIRST
    low = _advantage(leader, seen, before)
    value = before * (1.0 - STEP if low > 0.0 else 1.0 + STEP)
    for _ in range(STEPS):
        high = _advantage(leader, seen, value)
        slope = (high - low) / (value - before)
        if not slope > 0.0:
            return math.inf
        following = min(2.0 * value, max(0.5 * value, value - high / slope))
        if abs(following - value) <= CLOSE * value:
            leader.tempting = following
            return following
        before, low, value = value, high, following
    return math.inf


@compiled
def attack_success_chance(leader: LeaderRecord) -> float:
    """Return the probability that a major attack started now ends the cease-fire, according to the latest plan."""
    plan, hours = leader.kinds[leader.variant].plan, leader.collapse_hours
    chance = math.exp(-(plan.base_rate + plan.defence) / plan.resistance[ATTACK] * hours)
    for k in range(leader.tiers):
        if plan.status[k] == COMING:
            force = (plan.denial[k] - plan.local[k]) / plan.resistance[ATTACK]
            after = math.exp(-force * max(0.0, hours - plan.hours[k]))
            chance *= 1.0 - plan.belief[k, ATTACK] * (1.0 - after)
    return chance
