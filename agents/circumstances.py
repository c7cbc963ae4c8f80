"""The circumstances that shift a state's log-odds of responding to a call (R13, R25).

Each effect is 0 in the reference case. `agents.coalition` adds them up to decide, and compares them to explain.
"""

from __future__ import annotations

from agents.us_backing import backing_effect
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import MemberRecord
from environment.parties import Call
from environment.rules.slow import DAYS_IN_MONTH, decayed, fatigue_of_time
from environment.rules.tiers import commitment_probability, fear_of_honouring


@compiled
def will_effect(member: MemberRecord) -> float:
    """Return how much a state's political will raises its log-odds."""
    return float(member.cohesion_will * (member.base_will + member.mood))


@compiled
def solidarity_effect(member: MemberRecord, call: Call) -> float:
    """Return how much the log-odds rise because other states have committed more than was expected of them."""
    return float(member.cohesion_solidarity * (call.share - call.expected_share))


@compiled
def severity_effect(member: MemberRecord, call: Call) -> float:
    """Return how much a breach's severity raises the log-odds."""
    return float(member.response_severity * (call.severity - member.response_severity_reference))


@compiled
def stakes_effect(member: MemberRecord, call: Call) -> float:
    """Return the effect of what the call is about: a breach of some severity, or an open war."""
    return float(-member.response_open_war) if call.at_war else severity_effect(member, call)


@compiled
def record_effect(member: MemberRecord, call: Call) -> float:
    """Return how much the accused side's earlier breaches raise the log-odds."""
    return float(member.response_record * call.record)


@compiled
def exposure_effect(member: MemberRecord) -> float:
    """Return how much a state's exposure to Russia lowers its log-odds."""
    return float(member.cohesion_exposure * member.base_exposure)


@compiled
def doubt_effect(member: MemberRecord, call: Call) -> float:
    """Return how much doubt about the perpetrator lowers the log-odds."""
    return float(member.response_doubt * (1.0 - call.posterior))


@compiled
def fear_effect(member: MemberRecord, call: Call) -> float:
    """Return how much the risk of direct war lowers the log-odds. Ukraine's own forces are at war already."""
    if call.risk <= 0.0 or member.is_ukraine:
        return 0.0
    return fear_of_honouring(leaning(member, call), fear_of_fighting(member, call))


@compiled
def fear_of_fighting(member: MemberRecord, call: Call) -> float:
    """Return how much the risk of direct war lowers the log-odds of sending combat forces."""
    return float(member.response_war_fear * call.risk)


@compiled
def leaning(member: MemberRecord, call: Call) -> float:
    """Return the probability of sending combat forces without fear of war, given pledge, severity and US backing."""
    shift = severity_effect(member, call) + backing_effect(member, call)
    return commitment_probability(member.base_leaning, shift)


@compiled
def fatigue_effect(member: MemberRecord, call: Call) -> float:
    """Return how much a state's own fatigue, and that of all partners, lower its log-odds."""
    if member.never_tires:
        return 0.0
    return float(member.cohesion_fatigue * (fatigue_now(member, call.hours) + call.fatigue))


@compiled
def fatigue_left(member: MemberRecord, hours: float) -> float:
    """Return a state's fatigue from past responses, decayed to the given hour (R25)."""
    return decayed(member.fatigue, member.cohesion_fatigue_half_life_days, (hours - member.tired_at) / 24.0)


@compiled
def fatigue_now(member: MemberRecord, hours: float) -> float:
    """Return a state's total fatigue at a given hour, from past responses and from time in crisis (R25)."""
    if member.never_tires:
        return 0.0
    quiet = member.cohesion_fatigue_in_quiet
    months = quiet * hours / (24.0 * DAYS_IN_MONTH) + (1.0 - quiet) * member.crisis
    by_time = fatigue_of_time(member.cohesion_fatigue_per_month, member.cohesion_fatigue_ceiling, months)
    return fatigue_left(member, hours) + by_time
