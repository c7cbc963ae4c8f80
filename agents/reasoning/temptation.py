"""Find the opportunity value above which Russia would launch a major attack, and the attack's chance of success.

No decision depends on these numbers. They serve only the control variates in `environment.engine.residuals`.
"""

from __future__ import annotations

import math

from agents.reasoning.ladder import ATTACK, OPEN
from agents.reasoning.weighing import fill_options, value_levels
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import LeaderRecord
from environment.parties import Situation
from environment.rules.incidents import opportunity_value

FIRST_GUESS = 4.0
"""Starting point of a run's first search for Russia's attack threshold. Later searches start at the last result."""
FIRST_STEP = 0.05
"""Relative size of the first step of the secant search."""
RELATIVE_TOLERANCE = 0.05
MAX_STEPS = 8
RARE_DEVIATIONS = 3.7
HOPELESS_SHARE = 0.7
"""The search is skipped if an opportunity `RARE_DEVIATIONS` standard deviations above the sector's mean would still be
worth less than this share of the last threshold.
"""


@compiled
def store_attack_threshold(leader: LeaderRecord, seen: Situation) -> None:
    """Store the opportunity value above which Russia would launch a major attack, and its probability of success."""
    if leader.seeks_threshold:
        leader.tempted_from = attack_threshold(leader, seen)
        if leader.tempted_from < math.inf:  # otherwise no control variate needs it
            leader.succeeds = attack_success_chance(leader)


@compiled
def _advantage(leader: LeaderRecord, seen: Situation, value: float) -> float:
    """Return the expected utility of a major attack minus that of the best alternative, for an opportunity's value."""
    value_levels(leader, seen, value)
    fill_options(leader)
    best_alternative = leader.options[0]
    for level in range(1, ATTACK):
        best_alternative = max(best_alternative, leader.options[level])
    return float(leader.options[ATTACK] - best_alternative)


@compiled
def attack_threshold(leader: LeaderRecord, seen: Situation) -> float:
    """Return the opportunity value above which a major attack is the best option; infinite if none is found.

    The search uses the secant method on the plan that `weigh_levels` has just filled.
    """
    salience = leader.salience[seen.sector]
    rare_value = opportunity_value(salience, leader.force[seen.sector], leader.value_sigma, RARE_DEVIATIONS)
    last_threshold = leader.tempting
    if rare_value < HOPELESS_SHARE * last_threshold:
        return math.inf

    previous_value = last_threshold if last_threshold > 0.0 else FIRST_GUESS
    previous_advantage = _advantage(leader, seen, previous_value)
    value = previous_value * (1.0 - FIRST_STEP if previous_advantage > 0.0 else 1.0 + FIRST_STEP)
    for _ in range(MAX_STEPS):
        advantage = _advantage(leader, seen, value)
        slope = (advantage - previous_advantage) / (value - previous_value)
        if not slope > 0.0:
            return math.inf
        root = value - advantage / slope
        next_value = min(2.0 * value, max(0.5 * value, root))
        if abs(next_value - value) <= RELATIVE_TOLERANCE * value:
            leader.tempting = next_value
            return next_value
        previous_value = value
        previous_advantage = advantage
        value = next_value
    return math.inf


@compiled
def attack_success_chance(leader: LeaderRecord) -> float:
    """Return the probability that a major attack started now ends the cease-fire, according to the latest plan."""
    plan = leader.kinds[leader.variant].plan
    hours_needed = leader.collapse_hours
    hazard_without_tiers = (plan.base_rate + plan.defence) / plan.resistance[ATTACK]
    success_chance = math.exp(-hazard_without_tiers * hours_needed)
    for tier in range(leader.tiers):
        if plan.status[tier] == OPEN:
            added_hazard = (plan.denial[tier] - plan.local[tier]) / plan.resistance[ATTACK]
            hours_opposed = max(0.0, hours_needed - plan.hours[tier])
            halt_chance = 1.0 - math.exp(-added_hazard * hours_opposed)
            success_chance *= 1.0 - plan.belief[tier, ATTACK] * halt_chance
    return success_chance
