"""Translate a late signature by the United States into scheduled changes of its reliability.

Its reliability is 0 until that day. Its stance stays, and with it its monitoring and its backing of the coalition.
From model version 14, the sides foresee the signature, unlike any other scheduled change (R37).
"""

from __future__ import annotations

from collections.abc import Mapping

from environment.data import tables
from environment.engine.what_ifs import (
    BELIEVED,
    NOT_SET,
    PLEDGE,
    RELIABILITY,
    SCHEDULE,
    Change,
    read_what_ifs,
)
from environment.errors import BadInput
from environment.frameworks.framework import TIER_KEYS
from environment.parameters import NO_TIER, RULES_OF_14, Value
from experiments.settings.what_ifs import BUILT_IN, PARTNER_RULES, SIGNING, US_SIGNATURE

US_RELIABILITY = "state.USA.reliability"
GROUP = "reliability.usa"
UNANNOUNCED = f"{SIGNING}_unannounced"
"""The schedule for a reliability that the sides do not know of. Its name sorts after `SIGNING`, so it acts later."""
UNSIGNED = f"{SIGNING}_later"
"""The schedule that tells sides with a believed reliability, on the first day, that the signature is missing."""


def with_us_signature(values: Mapping[str, Value]) -> dict[str, Value]:
    """Return a scenario's values with any `US_SIGNATURE` replaced by the settings that it stands for.

    Raises
    ------
    BadInput
        If scheduled changes cannot express how the United States would otherwise respond.
    """
    others = {key: value for key, value in values.items() if key != US_SIGNATURE}
    day = int(values.get(US_SIGNATURE, 0))
    if day == 0:
        return others
    _refuse_conflicts(others, day)
    announced, actual = _reliabilities_on(others, day)
    signature: dict[str, Value] = {
        US_RELIABILITY: 0.0,
        f"{SIGNING}.day": day,
        f"{SIGNING}.{US_RELIABILITY}": announced,
    }
    if actual != announced:
        signature |= {
            f"{UNANNOUNCED}.day": day,
            f"{UNANNOUNCED}.public": 0,
            f"{UNANNOUNCED}.{US_RELIABILITY}": actual,
        }
    if values[BELIEVED] != NOT_SET:
        signature |= {f"{UNSIGNED}.day": 0, f"{UNSIGNED}.{US_RELIABILITY}": 0.0}
    if values[RULES_OF_14]:
        signature |= _pledges(others, day)
    return others | _held_back(others, day) | signature


def _pledges(values: Mapping[str, Value], day: int) -> dict[str, Value]:
    """Return the schedules that keep the sides from foreseeing announcements that come before the signature."""
    announcements = (change for change in _changes_of_us(values) if change.public and change.day < day)
    earlier_days = {0, *(int(change.day) for change in announcements)}
    announced = {each: _reliabilities_on(values, each)[0] for each in sorted(earlier_days)}
    if set(announced.values()) == {_reliabilities_on(values, day)[0]}:
        return {}
    pledges: dict[str, Value] = {}
    for each, reliability in announced.items():
        pledges |= {f"{PLEDGE}_{each}.day": each, f"{PLEDGE}_{each}.{US_RELIABILITY}": reliability}
    return pledges


def _refuse_conflicts(values: Mapping[str, Value], day: int) -> None:
    tier_keys = [f"reliability.{tier}" for tier in TIER_KEYS]
    for key in tier_keys:
        if values[key] != NO_TIER and US_RELIABILITY not in values:
            allowed = (
                f"only 0 beside {key}, because the signature gives the United States one reliability in all tiers; "
                f"state that one with {US_RELIABILITY}, or set reliability.coalition and {GROUP} instead"
            )
            raise BadInput(US_SIGNATURE, day, allowed)
    if values.get(PARTNER_RULES["usa"], BUILT_IN) != BUILT_IN:
        allowed = (
            "only 0 beside your own class for the United States, which decides for itself when to respond"
        )
        raise BadInput(US_SIGNATURE, day, allowed)
    if f"{SIGNING}.day" in values:
        raise BadInput(US_SIGNATURE, day, f"only 0 beside {SIGNING}, a label that this setting needs")


def _changes_of_us(values: Mapping[str, Value]) -> list[Change]:
    """Return the scheduled changes of the United States' reliability."""
    (usa,) = tables.members(("usa",))
    return [each for each in read_what_ifs(values).changes if each.kind == RELIABILITY and usa in each.states]


def _reliabilities_on(values: Mapping[str, Value], day: int) -> tuple[Value, Value]:
    """Return the announced and the actual reliability that the United States would have on a day without any delay."""
    announced = actual = values.get(US_RELIABILITY, values[GROUP])
    if values[BELIEVED] != NOT_SET:
        announced = values[BELIEVED]
    for change in _changes_of_us(values):
        if change.day <= day:
            actual = change.value
            if change.public:
                announced = change.value
    return announced, actual


def _held_back(values: Mapping[str, Value], day: int) -> dict[str, Value]:
    """Return the settings that keep the schedules before a day from giving the United States any reliability."""
    held_back: dict[str, Value] = {}
    for key in values:
        if not key.startswith(SCHEDULE):
            continue
        _, name, field = key.split(".", 2)
        is_earlier = int(values[f"{SCHEDULE}{name}.day"]) < day
        if is_earlier and field in (US_RELIABILITY, GROUP):
            held_back[key] = 0.0
        elif is_earlier and field == RELIABILITY:
            # The narrower setting wins, and the coalition keeps its change.
            held_back[f"{SCHEDULE}{name}.{US_RELIABILITY}"] = 0.0
    return held_back
