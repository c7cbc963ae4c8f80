"""The six questions that a leadership asks about the tiers during a run (R16, R19, R29, R32).

`agents.reasoning.expected_effects` answers them, or else the rules of model versions 9 to 12. No other compiled
function of an agent chooses between the two.
"""

from __future__ import annotations

from agents.reasoning import expected_effects
from agents.reasoning.beliefs import Observation
from agents.reasoning.delivery import OPEN_WAR, WAR_ONCE_SIGNED
from agents.reasoning.versions_9_to_12 import expectations as earlier
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import LeaderRecord
from environment.parties import Outlook, Situation


@compiled
def value_responses(leader: LeaderRecord, seen: Situation, considers: bool) -> None:
    """Write into a leadership's plan what each tier would do if it responded: its denial, cost and risk of war."""
    if leader.forecast_tiers:
        expected_effects.value_responses(leader, seen)
    elif leader.has_doctrine and not leader.by_measure:
        earlier.value_responses(leader, seen, considers)


@compiled
def fill_chances(leader: LeaderRecord, seen: Situation, k: int, mildest_level: int) -> bool:
    """Write the probability that tier `k` responds to each level to ``leader.chances``, and return whether it may.

    No level below `mildest_level` can call the tier.
    """
    if leader.by_measure:
        return expected_effects.fill_chances(leader, seen, k, mildest_level)
    return earlier.fill_chances(leader, seen, k, mildest_level)


@compiled
def trust_in_partners(leader: LeaderRecord, about: int, seen: Observation, stance: int) -> float:
    """Return how fully a leadership expects Ukraine's partners to answer a breach, from 0 to 1."""
    if not seen.in_force:
        return 0.0
    if leader.by_measure:
        return expected_effects.trust_in_partners(leader, about, seen.hours, stance)
    return earlier.trust_in_partners(leader, about, seen, stance)


@compiled
def war_response_cost(leader: LeaderRecord, seen: Situation | Outlook, ramp: float) -> float:
    """Return the expected cost of the partners' response to open war, with the share `ramp` deployed."""
    if leader.by_measure:
        return expected_effects.war_response_cost(leader, OPEN_WAR, seen.hours, seen.stance, ramp)
    return earlier.war_response_cost(leader, seen, ramp)


@compiled
def cost_once_signed(leader: LeaderRecord, seen: Situation | Outlook, ramp: float) -> float:
    """Return `war_response_cost` as it will be after a late US signature, which no earlier model version foresees."""
    return expected_effects.war_response_cost(leader, WAR_ONCE_SIGNED, seen.hours, seen.stance, ramp)


@compiled
def renunciation_cost(leader: LeaderRecord, seen: Outlook) -> float:
    """Return the expected cost of the response if a leadership renounces the cease-fire now."""
    if leader.by_measure:
        return expected_effects.renunciation_cost(leader, seen)
    return earlier.renunciation_cost(leader, seen)
