"""Say how strong a chosen coalition is in the model, which the names of its members do not tell."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from analysis.wording.conditions import keeps_united_states
from analysis.wording.notes import Note, Rank
from environment.data import tables
from environment.support.formatting import format_percent, listed, who
from experiments.settings.combining import merged
from experiments.settings.what_ifs import MEMBERS

if TYPE_CHECKING:
    from experiments.settings.scenario import Scenario

MOST_NAMES = 4
"""The number of states that the brief note names. More are counted."""


def strength_notes(scenarios: Sequence[Scenario]) -> list[Note]:
    """Return a note on the chosen members' strength and on who sends no combat forces, in a list of one or none."""
    coalition = [state for state in tables.states() if state.group == "coalition"]
    shares = []
    passive_names: set[str] = set()
    for scenario in scenarios:
        if MEMBERS not in merged(scenario.file_settings, scenario.settings):
            continue
        members = [state for state in coalition if scenario.values.get(f"state.{state.iso3}.takes_part", 1)]
        whole_strength = _strength(coalition, scenario)
        if members != coalition and whole_strength:
            shares.append(_strength(members, scenario) / whole_strength)
            passive_names.update(state.name for state in members if _never_fights(state, scenario))
    if not shares:
        return []

    span = " to ".join(dict.fromkeys(map(format_percent, (min(shares), max(shares)))))
    ally = " and acts alongside the United States" if any(map(keeps_united_states, scenarios)) else ""
    strength = f"This smaller coalition has {span} of the full one's strength{ally}"
    if not passive_names:
        return [Note(f"{strength}.", Rank.BASIS)]
    names = listed([who(name) for name in sorted(passive_names)])
    verb = "is" if len(passive_names) == 1 else "are"
    text = f"{strength}, and {names} {verb} assumed never to send combat forces."
    brief = f"{strength}, and {len(passive_names)} of its members are assumed never to send combat forces."
    return [Note(text, Rank.BASIS, brief=brief if len(passive_names) > MOST_NAMES else "")]


def _strength(states: Iterable[tables.State], scenario: Scenario) -> float:
    return sum(float(scenario.values.get(f"state.{state.iso3}.strength", state.weight)) for state in states)


def _never_fights(state: tables.State, scenario: Scenario) -> bool:
    """Return whether a pledge or neutrality keeps a state from sending combat forces (R13)."""
    stays_neutral = state.neutral and not scenario.values["response.neutrals_fight"]
    return (state.rules_out_troops or stays_neutral) and not scenario.values["response.fights_no_troops"]
