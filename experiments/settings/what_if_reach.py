"""Decide what the what-if settings can affect: a baseline without partners, or whether any partner responds."""

from __future__ import annotations

from collections.abc import Mapping

from environment.engine.what_ifs import GROUPS, SCHEDULE, STANCE
from environment.parameters import Value
from environment.support.spellings import OWN_KEY
from experiments.settings.what_if_keys import field_of, label_in, parse_key, schedule_key, spec_of
from experiments.settings.what_ifs import BUILT_IN, PARTNER_RULES, is_what_if


def for_baseline[T](settings: Mapping[str, T]) -> dict[str, T]:
    """Return settings without the what-ifs that cannot affect an arm in which no partner is bound.

    A withdrawal or a change of stance by the United States stays, because it changes monitoring in every arm alike.
    Invalid keys stay too, so that they are reported.
    """
    dropped_keys = {key for key in settings if _concerns_only_responses(key)}
    labels = {label_in(key) for key in dropped_keys if key.startswith(SCHEDULE)}
    for label in labels:
        has_stance = schedule_key(label, STANCE) in settings
        if not has_stance:  # nothing is left to happen on that day
            dropped_keys.add(schedule_key(label, "day"))
    return {key: value for key, value in settings.items() if key not in dropped_keys}


def _concerns_only_responses(key: str) -> bool:
    """Return whether a key is a parameter of a user's class for partners, or a what-if that leaves monitoring alone."""
    own_key = OWN_KEY.fullmatch(key)
    if own_key and own_key[1] in PARTNER_RULES:
        return True
    is_valid_what_if = spec_of(key) is not None
    return is_valid_what_if and not _reaches_monitors(key)


def _reaches_monitors(key: str) -> bool:
    """Return whether a what-if setting can disengage the United States, which then withholds its monitoring."""
    if key.startswith(SCHEDULE):
        return field_of(key) in (STANCE, "day")
    return parse_key(key).key in ("state.USA.takes_part", "state.USA.withdrawal_day")


def sets_reliability(values: Mapping[str, Value]) -> bool:
    """Return whether a what-if gives any partner a reliability above 0, or a class that may ignore it."""
    rules = [values.get(key, BUILT_IN) for key in PARTNER_RULES.values()]
    if any(rule != BUILT_IN for rule in rules):
        return True
    reliabilities = (value for key, value in values.items() if _is_reliability(key))
    return any(float(reliability) > 0 for reliability in reliabilities)


def _is_reliability(key: str) -> bool:
    """Return whether a key is a what-if for the reliability of one state or of a group."""
    if not is_what_if(key):
        return False
    return key.endswith(".reliability") or field_of(key) in GROUPS
