"""Recognise a count of events that is zero by assumption, so that it does not pass for a rare event."""

from __future__ import annotations

from collections.abc import Iterable

from agents.records.coalition import base_leaning
from analysis.estimation.event_counts import Count
from analysis.estimation.event_kinds import PARTNERS
from environment.data import tables
from environment.engine.compiled_scenario import World
from environment.log import Event
from environment.support.formatting import listed, who
from experiments.settings.scenario import Scenario

OF_STATES = (Event.OPTION_CHOSEN, Event.RESPONSE_DECIDED, Event.RESPONSE_ARRIVED)
"""The events whose actor is a state that a tier asks."""
MOST_REASONS = 3


def why_zero(count: Count, scenarios: Iterable[Scenario]) -> list[str]:
    """Return the clauses that say why the built-in agents can have no such event; none if a scenario allows one.

    Examples
    --------
    >>> from analysis.estimation.event_counts import count
    >>> from experiments.settings.scenario import resolve
    >>> why_zero(count("option_chosen", actor="Germany", option="force"), [resolve()])
    ['Germany never sends combat forces']
    """
    reasons: list[str] = []
    for scenario in scenarios:
        own_reasons = _reasons(count, scenario.world)
        if not own_reasons:
            return []
        reasons += own_reasons
    return list(dict.fromkeys(reasons))


def zero_note(reasons: Iterable[str], is_everywhere: bool) -> str:
    """Return the sentence on a count that is zero by assumption in all cases, or in some."""
    distinct = list(dict.fromkeys(reasons))
    because = listed(distinct) if len(distinct) <= MOST_REASONS else "none of these states can respond so"
    if is_everywhere:
        return f"This count is zero by assumption, because {because}."
    return f"This count is zero by assumption where {because}."


def _reasons(count: Count, world: World) -> list[str]:
    """Return why a count is zero in one scenario; nothing if it need not be."""
    tiers = list(range(world.tiers.size))
    if chosen_tiers := dict(count.conditions).get("tier"):
        tiers = [number - 1 for number in chosen_tiers if number <= world.tiers.size]
        if not tiers:
            return [f"there is no tier {listed([str(number) for number in chosen_tiers], 'or')}"]
    if count.kind.logged not in OF_STATES:
        return []
    reasons = [_state_reason(count, world, name, tiers) for name in count.values("actor")]
    return reasons if all(reasons) else []


def _state_reason(count: Count, world: World, name: str, tiers: list[int]) -> str:
    """Return why one state has none of some events at some tiers; an empty text if it may have any."""
    index = [state.name for state in tables.states()].index(name)
    sides = [side for side, is_bound in enumerate(world.binds) if is_bound]
    calls = [(side, tier) for side in sides for tier in tiers if index in world.tiers.called[side][tier]]
    if not calls:
        return f"{who(name)} is not asked"
    if _counts_only_responses(count) and not world.weight[index]:
        return f"{who(name)} stays out"
    may_become_reliable = world.has_doctrine or world.what_ifs.changes
    is_reliable = any(world.reliability[tier][index] for _, tier in calls)
    if _counts_only_responses(count) and not (is_reliable or may_become_reliable):
        return f"{who(name)} has a reliability of 0"
    if not _counts_only_combat(count) or name not in PARTNERS:
        return ""
    if not base_leaning(world, index):
        return f"{who(name)} never sends combat forces"
    if not any(world.tiers.kinetic[side, tier] for side, tier in calls):
        return "no combat forces are asked for"
    return ""


def _counts_only_responses(count: Count) -> bool:
    """Return whether a count leaves out every refusal."""
    if count.kind.logged == Event.OPTION_CHOSEN:
        return "decline" not in count.values("option")
    if count.kind.logged == Event.RESPONSE_DECIDED:
        return "no" not in count.values("honoured")
    return True


def _counts_only_combat(count: Count) -> bool:
    conditions = dict(count.conditions)
    return conditions.get("option") == ("force",) or conditions.get("fights") == ("yes",)
