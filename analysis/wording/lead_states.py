"""Name the state without which a tier does not respond, if an answer changes that state's conduct."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from typing import TYPE_CHECKING

from analysis.wording.notes import Note, basis
from environment.data import tables
from environment.frameworks.framework import TIER_KEYS
from environment.support.formatting import listed, who
from experiments.settings.what_if_keys import unscheduled, with_code
from experiments.settings.what_ifs import US_SIGNATURE

if TYPE_CHECKING:
    from environment.frameworks.framework import Framework

STAGES = dict(zip(TIER_KEYS, ("first", "second", "strongest"), strict=False))
STATE_CONDUCT = ("state.{code}.reliability", "state.{code}.takes_part", "state.{code}.withdrawal_day")
"""The settings on whether one state responds."""
US_CONDUCT = (
    "framework.us.participates",
    "reliability.usa",
    "response.fights_usa",
    "rules.usa",
    "us.changes_per_year",
    "us.initial_stance",
    "us.leads_disengaged",
    "us.lean",
    "us.returns_per_year",
    "us.stance",
    "us.stance_effect",
    US_SIGNATURE,
)
"""The further settings on whether the United States responds or fights."""


def lead_notes(keys: Iterable[str], frameworks: Sequence[Framework]) -> list[Note]:
    """Return a note for each tier for which the settings `keys` choose the lead state or change its conduct.

    >>> from environment.frameworks.framework import load
    >>> [note] = lead_notes(["response.fights_usa"], [load("multi-tier")])
    >>> print(note.brief)
    The partners' strongest response requires the United States.
    """
    settings = {unscheduled(with_code(key)) for key in keys}
    notes = []
    for tier in TIER_KEYS:
        leads = _leads(tier, frameworks)
        chooses_lead = bool(leads) and f"framework.{tier}.lead" in settings
        if chooses_lead or any(_changes_conduct(settings, lead) for lead in leads):
            notes.append(_lead_note(tier, leads))
    return notes


def _leads(tier_key: str, frameworks: Sequence[Framework]) -> list[str]:
    """Return the codes of the states that lead a tier in any of some frameworks."""
    leads = []
    for framework in frameworks:
        tier = dict(zip(TIER_KEYS, framework.tiers, strict=False)).get(tier_key)
        if tier and tier.decision.value == "lead" and tier.lead:
            leads.append(tier.lead.value)
    return list(dict.fromkeys(leads))


def _changes_conduct(settings: Collection[str], code: str) -> bool:
    keys = [key.format(code=code) for key in STATE_CONDUCT]
    if code == "USA":
        keys += US_CONDUCT
    return any(key in settings for key in keys)


def _lead_note(tier_key: str, leads: Sequence[str]) -> Note:
    prefix = f"framework.{tier_key}"
    names = listed([who(state.name) for state in tables.states() if state.iso3 in leads], "or")
    rule = f"The partners' {STAGES[tier_key]} response requires {names}."
    return basis(rule, f"To change that, set {prefix}.lead or {prefix}.decision=each.")
