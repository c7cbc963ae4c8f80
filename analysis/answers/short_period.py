"""Warn if a study compares terms of the guarantee that all outlast its simulated period, and say what to run."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from analysis.wording.conditions import PARTNERS_ONLY, lasting_terms
from analysis.wording.notes import SHORT_PERIOD, Note, Rank
from environment.parameters import schema
from environment.support.formatting import counted
from experiments.designs.study import Study
from experiments.designs.study_commands import command_with_runs
from experiments.settings.plain_names import CALENDAR_YEAR, DAYS
from experiments.settings.scenario import Scenario
from experiments.settings.table import key_of

YEARS_AFTER_EXPIRY = 5
"""The time for which the advised period follows a cease-fire after the term has ended."""


def short_period_notes(
    study: Study, changes: Sequence[Mapping[str, Any]], scenarios: Sequence[Scenario]
) -> list[Note]:
    """Return a note if two of the scenarios' terms both outlast their longest period; otherwise an empty list."""
    last_day = max(float(scenario.values[DAYS]) for scenario in scenarios)
    terms = sorted({term for scenario in scenarios for term in lasting_terms(scenario, last_day)})
    if len(terms) < 2:
        return []
    shorter, longer = map(_term_words, terms[-2:])
    brief = f"The simulated period is too short to tell a term of {shorter} from one of {longer}."
    warning = partial(Note, rank=Rank.WARNING, brief=brief, topic=SHORT_PERIOD)
    longest_years = int(float(schema()[DAYS].max) // 365)
    years = min(math.ceil(round(terms[-2] / CALENDAR_YEAR, 2)) + YEARS_AFTER_EXPIRY, longest_years)
    if 365 * years <= terms[-2]:
        return [warning(f"{brief} No period can be longer than {longest_years} years.")]
    settings: dict[str, Any] = {DAYS: 365 * years}
    advice = f"To see the shorter term end, follow the cease-fires for {years} years"
    if not any(scenario.values[PARTNERS_ONLY] for scenario in scenarios):
        settings[PARTNERS_ONLY] = 1
        advice = f"{advice}, and let only the partners' commitment expire"
    if command := _command(study, changes, settings):
        return [warning(f"{advice}. Run: {command}", command=command)]
    options = " ".join(f"--set {key}={value}" for key, value in settings.items())
    return [warning(f"{advice}. Repeat the study with {options}.")]


def _term_words(days: float) -> str:
    if days < 365:
        return counted(round(days), "day")
    return counted(round(days / CALENDAR_YEAR, 1), "year", spec="g")


def _command(study: Study, changes: Sequence[Mapping[str, Any]], settings: Mapping[str, Any]) -> str:
    """Return the command that repeats a study with further settings; an empty text if options cannot describe it."""
    varied_keys = {key_of(key) for source in (study.varied(), *changes) for key in source}
    if len(changes) > 1 or varied_keys & settings.keys():
        return ""
    others = {key: value for key, value in {**study.settings, **settings}.items() if key != DAYS}
    longer_study = study.model_copy(update={"settings": others, "days": float(settings[DAYS])})
    change = changes[0] if changes else None
    return command_with_runs(longer_study, study.runs, study.quantity or "", study.baseline, change)
