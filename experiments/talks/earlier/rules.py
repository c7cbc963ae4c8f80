"""The earlier rules for the settings of talks, their parties, and the terms of a package."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from environment.errors import BadInput
from environment.parameters import RULES_OF_14, RULES_OF_15, SCALE, Value
from environment.talks.packages import CONSISTENT, Option
from environment.talks.parameters import FINAL_SHARE, GOOD_FAITH, WHOLE_DEALS

LONGEST_WORTH = 5.0  # years; the shortest guarantee, so that none expires within a simulated run


def check_added_effects(values: Mapping[str, Value]) -> None:
    """Raise `BadInput` if the parameters of some talks need more than the added effects of single terms can give."""
    if float(values["worth.years"]) > LONGEST_WORTH:
        allowed = f"at most {LONGEST_WORTH:g} (y), unless {WHOLE_DEALS} is 1"
        raise BadInput("worth.years", values["worth.years"], allowed, where="--set")
    for key, only in ((FINAL_SHARE, 1), (GOOD_FAITH, 0)):
        if values[key] != only:
            raise BadInput(key, values[key], f"only {only}, unless {WHOLE_DEALS} is 1", where="--set")


def has_earlier_preferences(values: Mapping[str, Value]) -> bool:
    """Return whether the parameters of some talks select `experiments.talks.earlier.preferences.EarlierPreferences`."""
    return not (values[CONSISTENT] and values.get(RULES_OF_15))


def option_in_version(option: Option, parameters: Mapping[str, Value]) -> Option:
    """Return an option with one effect of the army: its size, or up to model version 13 a factor in its place."""
    if not option.army:
        return option
    return replace(option, scale={}) if parameters[RULES_OF_14] else replace(option, army=0)


def scaled_key(parameter: str, values: Mapping[str, Value]) -> str:
    """Return the setting to which a term applies its factor. In model version 9, it replaces the calibrated value."""
    return SCALE + parameter if values["talks.terms"] == "scale" else parameter
