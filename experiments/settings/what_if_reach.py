"""Decide which what-if settings can affect a baseline without partners."""

from __future__ import annotations

from collections.abc import Mapping

from environment.engine.what_ifs import SCHEDULE, STANCE
from environment.support.spellings import OWN_KEY
from experiments.settings.what_if_keys import field_of, label_in, parse_key, schedule_key, spec_of
from experiments.settings.what_ifs import PARTNER_RULES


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
