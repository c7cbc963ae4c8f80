"""How the stance and the backing of the United States enter the states' decisions (R13, R27, R38)."""

from __future__ import annotations

from functools import cache

from environment import parameters
from environment.engine.compiled_scenario import World
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import MemberRecord
from environment.parties import Call

DISENGAGED, CONDITIONAL, COMMITTED = 0, 1, 2
"""Stances of the United States."""


def needs_engaged_us(world: World, tier: int) -> bool:
    """Return whether the United States leads a tier and declines there while it is disengaged (R27)."""
    return world.tiers.lead[tier] == world.usa and not world.p.us_leads_disengaged


@compiled
def backing_effect(member: MemberRecord, call: Call) -> float:
    """Return the effect of US backing on a state's log-odds of responding; for the US itself, that of its stance."""
    if member.is_ukraine:  # Ukraine's own forces defend their own ground, whoever backs them
        return 0.0
    if not member.is_us:
        return float(member.response_backing * (call.backing - member.reference_backing))
    if call.stance == COMMITTED:
        return float(member.us_stance_effect)
    if call.stance == DISENGAGED or call.backing <= 0.0:
        return float(-member.us_stance_effect)
    return 0.0


@compiled
def stays_out(member: MemberRecord, call: Call) -> bool:
    """Return whether the state is a United States that gives no backing, and so declines a call outright (R13, R27).

    It then neither leads a tier nor, from model version 14, takes part in an automatic response.
    """
    needs_engagement = member.leads_if_engaged[call.tier] or (member.automatic_if_engaged and call.automatic)
    return bool(needs_engagement and call.stance != COMMITTED and call.backing <= 0.0)


@compiled
def is_disengaged_us(member: MemberRecord, call: Call) -> bool:
    """Return whether the state is the United States and is disengaged, so that no doctrine binds it (R38)."""
    return bool(member.is_us and call.stance == DISENGAGED)


@cache
def reference_backing() -> float:
    """Return the level of US backing that has no effect on states' decisions: the default for a conditional stance."""
    return float(parameters.schema()["us.conditional_backing"].value)
