"""Translate the plain names ``plan`` and ``incentive`` into the names that the model and stored results use."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from environment.errors import BadInput, nearest
from environment.framework_names import PLAN

INCENTIVE, VIOLATOR = INCENTIVE_KEYS = ("incentive", "violator")
"""The plain and the stored name of the setting for Russia's incentive to attack."""
CALIBRATED = "calibrated"
"""The incentive that is left to the parameter set, as if the setting were omitted."""
LEVELS = {"low": "hardly", "medium": "marginally", "high": "strongly"}
PLAIN_LEVELS = {stored: plain for plain, stored in LEVELS.items()}


def stored_value(key: str, value: Any) -> Any:
    """Return the stored name of a framework or of a level of incentive; any other value is unchanged.

    >>> stored_value("framework", "plan"), stored_value("incentive", "high"), stored_value("label", "high")
    ('multi-tier', 'strongly', 'high')
    """
    names = {"plan": PLAN} if key == "framework" else LEVELS if key in INCENTIVE_KEYS else {}
    return names.get(value, value) if isinstance(value, str) else value


def stored_framework(framework: Any) -> Any:
    """Return the plan's stored name for ``"plan"``, and any other framework unchanged."""
    return stored_value("framework", framework)


def stored_settings(settings: Mapping[str, Any], where: str | None = None) -> dict[str, Any]:
    """Return settings with the incentive under its stored names, or without it if it is calibrated.

    Raises
    ------
    BadInput
        If the level is unknown, or the two names of the setting have different levels.
    """
    levels = {key: stored_value(key, settings[key]) for key in INCENTIVE_KEYS if key in settings}
    known = (*LEVELS, CALIBRATED, *PLAIN_LEVELS)
    for key, level in levels.items():
        if not isinstance(level, str) or level not in known:
            allowed = ", ".join(known if key == VIOLATOR else (*LEVELS, CALIBRATED))
            raise BadInput(key, level, allowed, where=where, nearest=nearest(str(level), known))
    if len({*levels.values()}) > 1:
        allowed = f"one value, because {INCENTIVE} and {VIOLATOR} are two names of one setting"
        raise BadInput(INCENTIVE, [settings[key] for key in levels], allowed, where=where)
    return {
        VIOLATOR if key in levels else key: levels.get(key, value)
        for key, value in settings.items()
        if levels.get(key) != CALIBRATED
    }


def stored_fields(fields: Mapping[str, Any], where: str) -> dict[str, Any]:
    """Return the unchecked fields of a study with stored names. A swept incentive keeps the user's words."""
    stored = {key: value if key == "files" else _with_frameworks(key, value) for key, value in fields.items()}
    if isinstance(fields.get("settings"), Mapping):
        stored["settings"] = stored_settings(fields["settings"], where)
    if isinstance(levels := fields.get("violators"), list | tuple):
        stored["violators"] = [stored_value(VIOLATOR, level) for level in levels]
    return stored


def _with_frameworks(key: str, value: Any) -> Any:
    if isinstance(value, Mapping):
        return {name: _with_frameworks(name, item) for name, item in value.items()}
    if isinstance(value, list | tuple):
        return type(value)(_with_frameworks(key, item) for item in value)
    return stored_framework(value) if key == "framework" else value
