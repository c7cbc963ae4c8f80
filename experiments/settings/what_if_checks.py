"""Check the values of what-if settings, one by one and together."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from environment.data import tables
from environment.engine.what_ifs import (
    PREFIXES,
    SCHEDULE,
    STANCE,
    WITHDRAWAL,
    Change,
    WhatIfs,
    has_optional_settings,
    read_what_ifs,
)
from environment.errors import BadInput
from environment.parameters import Value, check
from experiments.settings.coalition_members import absent_states
from experiments.settings.what_if_keys import field_of, label_in, parse_key, schedule_key
from experiments.settings.what_ifs import LAST_DAY, MEMBERS, SIGNING, US_SIGNATURE, is_what_if

MOST_DAYS = 24
"""Largest number of days with scheduled changes in a scenario. Agents' expectations are recomputed for each."""
WORDS = {"true": 1, "yes": 1, "false": 0, "no": 0}
"""The words that may stand for the value of a yes/no setting."""


def checked(settings: Mapping[str, Any], where: str | None = None) -> dict[str, Value]:
    """Return what-if settings with checked values, and with states named by their codes.

    Raises
    ------
    BadInput
        If a key, state or value is not allowed. The message suggests the nearest valid name.

    Examples
    --------
    >>> checked({"state.Germany.takes_part": "no"})
    {'state.DEU.takes_part': 0}
    """
    values: dict[str, Value] = {}
    for key, given in settings.items():
        if key == MEMBERS:
            values |= absent_states(given, where)
            continue
        coded_key, spec = parse_key(key, given, where)
        value = given
        if spec.unit == "yes/no":
            value = WORDS.get(str(given).lower(), given)
        specs = {key: replace(spec, key=key)}
        values[coded_key] = check(key, value, where, specs)
    return values


def check_together(values: Mapping[str, Value]) -> None:
    """Raise `BadInput` if the what-if settings among a scenario's values are incomplete or contradict each other."""
    if not has_optional_settings(values):
        return
    for key in values:
        if is_what_if(key) and key.startswith(SCHEDULE):
            _check_scheduled_setting(key, values)
    user_values = {key: value for key, value in values.items() if not key.startswith(SIGNING)}
    what_ifs = read_what_ifs(user_values)
    withdrawal_day = _us_withdrawal_day(what_ifs)
    for position, change in enumerate(what_ifs.changes):
        _check_stance(change, withdrawal_day)
        _check_single_value(change, earlier_changes=what_ifs.changes[:position])
    _check_day_count(what_ifs.changes)


def _check_scheduled_setting(key: str, values: Mapping[str, Value]) -> None:
    """Raise `BadInput` if a scheduled setting has no day, or is a hidden change of stance."""
    label = label_in(key)
    day_key = schedule_key(label, "day")
    if day_key not in values:
        raise BadInput(key, values[key], f"a change with a day: also set {day_key}=180, for example")
    public_key = schedule_key(label, "public")
    is_public = values.get(public_key, 1)
    if field_of(key) == STANCE and not is_public:
        allowed = "1 for a change of stance, which is always public; give hidden changes another label"
        raise BadInput(public_key, 0, allowed)


def _us_withdrawal_day(what_ifs: WhatIfs) -> float:
    """Return the day from which the United States is absent: 0 if it takes no part, and after `LAST_DAY` if never."""
    (usa,) = tables.members(("usa",))
    if not what_ifs.weights[usa]:
        return 0
    for change in what_ifs.changes:
        if change.kind == WITHDRAWAL and change.states == (usa,):
            return change.day
    return LAST_DAY + 1


def _check_stance(change: Change, withdrawal_day: float) -> None:
    """Raise `BadInput` if a change engages the United States after it has withdrawn."""
    is_engagement = change.kind == STANCE and change.value != "disengaged"
    if is_engagement and change.day >= withdrawal_day:
        allowed = f"a stance before day {withdrawal_day}, on which the United States withdraws for good"
        raise BadInput(f"schedule (day {change.day})", change.value, allowed)


def _check_single_value(change: Change, earlier_changes: Sequence[Change]) -> None:
    """Raise `BadInput` if an earlier change of the same kind gives the same states another value on the same day."""
    for other in earlier_changes:
        has_same_subject = (other.day, other.kind, other.states) == (change.day, change.kind, change.states)
        if has_same_subject and other.value != change.value:
            allowed = f"one value of {change.kind} for a day"
            raise BadInput(f"schedule (day {change.day})", [other.value, change.value], allowed)


def _check_day_count(changes: Sequence[Change]) -> None:
    day_count = len({change.day for change in changes})
    if day_count > MOST_DAYS:
        raise BadInput("schedule", f"changes on {day_count} days", f"changes on at most {MOST_DAYS} days")


def refuse_what_ifs(values: Mapping[str, Any], by: str, where: str | None = None) -> None:
    """Raise `BadInput` if there is a what-if among some settings or values.

    Parameters
    ----------
    by : str
        What cannot use them, and why, such as "the exact solver treats all partners alike".
    """
    for key, value in values.items():
        is_usual_signature = key == US_SIGNATURE and value == 0
        if is_what_if(key) and not is_usual_signature:
            allowed = f"no {_kind_of(key)}, because {by}; run, compare and sweep accept them"
            raise BadInput(key, value, allowed, where=where)


def _kind_of(key: str) -> str:
    """Return what a message calls the what-ifs of a key's kind."""
    if key == MEMBERS:
        return "choice of members"
    if key == US_SIGNATURE:
        return "late signatures"
    if key.startswith(PREFIXES):
        return "state.* or schedule.* settings"
    return "classes for partners"
