"""Combine settings from several sources by one rule.

The order is defaults, scenario file, study, keywords or ``--set``, and changes. A later source wins for every parameter
that it sets. Within one source, the narrower name wins, and two names of one setting must agree. Swept values belong to
the same source as the settings of their study and call.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from environment.support.plain_values import plain_settings
from environment.support.spellings import one_value_each, same_value
from experiments.settings.plain_names import (
    DAYS,
    INCENTIVE,
    UNDERLYING,
    VIOLATOR,
    main_key,
    stored_value,
    with_underlying,
)
from experiments.settings.table import key_of, parameters_of


def merged(first: Mapping[str, Any], *later: Mapping[str, Any]) -> dict[str, Any]:
    """Return one source of settings that has the effect of several, applied in order.

    Examples
    --------
    >>> merged({"reliability.usa": 0.9}, {"reliability": 0.1})
    {'reliability': 0.1}
    >>> merged({"reliability": 0.1}, {"reliability.usa": 0.9})
    {'reliability': 0.1, 'reliability.usa': 0.9}
    """
    settings = dict(first)
    for source in filter(None, later):
        covered = frozenset[str]().union(*map(parameters_of, source))
        kept: dict[str, Any] = {}
        for name, value in settings.items():
            kept |= {name: value} if name in source else _remainder(name, value, covered)
        settings = kept | dict(source)
    return settings


def _remainder(name: str, value: Any, covered: frozenset[str]) -> dict[str, Any]:
    """Return what is left of a setting after a later source has set some parameters."""
    own = parameters_of(name)
    if own <= covered:
        return {}
    if name not in UNDERLYING or own.isdisjoint(covered):
        return {name: value}
    # A total is no longer true if one of its parts changes, so only the other parts stay. A range has no parts.
    if ".." in str(value):
        return {} if main_key(name) in covered else {name: value}
    return {key: part for key, part in with_underlying({name: value}).items() if key not in covered}


def changes_between(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return the changes that `merged` needs to turn some settings into others.

    >>> changes_between({"bad_faith": 0.3, "reliability.usa": 0.9}, {"bad_faith": 0.3, "reliability": 0.1})
    {'reliability': 0.1}
    """
    changes = dict(after)
    for name in after:
        others = {key: value for key, value in changes.items() if key != name}
        if merged(before, others) == merged(before, changes):
            changes = others
    return changes


def call_settings(settings: object, keywords: Mapping[str, Any]) -> dict[str, Any]:
    """Return the argument `settings` and the keywords of a call as one source. ``russia`` replaces ``rules.russia``."""
    replaced = {f"rules.{key}" for key in keywords}
    return {key: x for key, x in plain_settings(settings).items() if key not in replaced} | dict(keywords)


def refuse_two_names(
    settings: Mapping[str, Any], days: object = None, horizon: str = DAYS, where: str | None = None
) -> None:
    """Raise `BadInput` if settings, together with the argument `days`, give one setting two values by two names.

    It is applied to what users enter, not to stored results and games, which must open as they were made.
    """
    pairs = [(key, value) for key, value in (*settings.items(), ("--days", days)) if value is not None]
    if same_value(*(stored_value(key, settings.get(key)) for key in (INCENTIVE, VIOLATOR))):
        pairs = [pair for pair in pairs if pair[0] != INCENTIVE]
    one_value_each(pairs, lambda name: key_of(name.removeprefix("--"), horizon), where)
