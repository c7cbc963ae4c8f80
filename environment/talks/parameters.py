"""The parameters of the talks: their specifications, defaults and validation."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cache
from itertools import product
from typing import Any

from environment.errors import BadInput
from environment.parameters import Spec, Value, check, read_specs
from environment.talks.packages import (
    ALL,
    GIVEN_ISSUES,
    OPEN,
    PARTIES,
    READING,
    Issue,
    allowed,
    issues,
    issues_in,
    red_lines,
    refuse_added,
)

DRAWN = (
    "weight.",
    "stakes.",
    "red_line.",
    "forecast.years",
    "forecast.tempo",
    "forecast.shift",
    "forecast.optimism",
)
"""The parameters that each run samples from their ranges. An entry that ends with a dot is a key prefix."""
LARGEST_STAKE = 1000.0
"""A generous bound on the value of any option, in war-years."""
POSITION = "russia_position"
FLEXIBLE: Mapping[str, Value] = {"talks.red_lines": "cost", "weight.russia.aims": 0.0}
"""The settings for which ``russia_position=flexible`` stands. A firm Russia has their defaults."""
WHOLE_DEALS = "talks.whole_deals"
"""Key of the switch under which packages are valued by simulating whole deals."""
FINAL_SHARE = "forecast.final_share"
"""Key of the share of the wars that end without an agreement and never resume."""
GOOD_FAITH = "talks.good_faith"
"""Key of the switch under which Russia never counts the breakdown of a cease-fire as a gain."""


@cache
def schema() -> Mapping[str, Spec]:
    """Return the specifications of all parameters of the talks, including option values and red lines."""
    specs = read_specs("talks.toml")
    for issue in issues():
        key = f"table.{issue.name}"
        names = ", ".join(option.name for option in issue.options)
        meaning = f"options of '{issue.title}' that may be agreed: {ALL}, or any of {names}, separated by |"
        specs[key] = Spec(key, ALL, "options", "assumed", "judgement", meaning)
        for option in issue.options:
            for party in PARTIES:
                low, mode, high = option.worth.get(party, (0.0, 0.0, 0.0))
                key = f"stakes.{issue.name}.{option.name}.{party.lower()}"
                meaning = f"direct value to {_the(party)} of settling '{issue.title}' with '{option.label}'"
                specs[key] = _stake(key, (low, mode, high), meaning, "assumed", "judgement; swept")
    for line in red_lines():
        key = f"red_line.{line.name}"
        meaning = f"cost to {_the(line.party)} of giving up its red line '{line.said}'"
        specs[key] = _stake(key, line.cost, meaning, "assumed", f"range: judgement; red line: {line.source}")
    return specs


@cache
def added_keys(model_version: int) -> frozenset[str]:
    """Return the keys of the parameters that belong to issues and options which a model version lacks."""
    return frozenset(_named_by_keys(issues()).keys() - _named_by_keys(issues_in(model_version)).keys())


def refuse_added_keys(model_version: int, settings: Mapping[str, Any]) -> None:
    """Raise `BadInput` if the key of a setting belongs to an issue or option that a model version lacks."""
    for key in sorted(added_keys(model_version) & settings.keys()):
        refuse_added(model_version, key, *_named_by_keys(issues())[key])


def _named_by_keys(some_issues: Iterable[Issue]) -> dict[str, tuple[str, str | None]]:
    """Return the issue and any option that each of the parameters of some issues names, by key."""
    named: dict[str, tuple[str, str | None]] = {}
    for issue in some_issues:
        named[f"table.{issue.name}"] = issue.name, None
        for option, party in product(issue.options, PARTIES):
            named[f"stakes.{issue.name}.{option.name}.{party.lower()}"] = issue.name, option.name
    return named


def _the(party: str) -> str:
    return f"the {party}" if party == "US" else party


def _stake(key: str, worth: tuple[float, float, float], meaning: str, status: str, source: str) -> Spec:
    low, mode, high = worth
    return Spec(
        key,
        float(mode),
        "war-years",
        status,
        source,
        meaning,
        min=-LARGEST_STAKE,
        max=LARGEST_STAKE,
        low=float(low),
        high=float(high),
    )


@cache
def is_drawn(key: str) -> bool:
    """Return whether each run samples this parameter from its range, unless it is set explicitly."""
    spec = schema()[key]
    named = any(key.startswith(entry) if entry.endswith(".") else key == entry for entry in DRAWN)
    return named and spec.low is not None and spec.low != spec.high


def values(settings: Mapping[str, Any], where: str | None = None) -> dict[str, Value]:
    """Validate settings and return the values of all parameters of the talks, with defaults filled in.

    Raises
    ------
    BadInput
        If a key or value is invalid, or settings disagree on whether the guarantee is negotiated.
    """
    specs = schema()
    for key, value in settings.items():
        on_the_table = key == OPEN or (key.startswith("table.") and key in specs)
        if on_the_table and isinstance(value, str) and not value.strip():
            raise BadInput(key, value, allowed(key), where=where)
    given = {key: check(key, value, where, specs) for key, value in settings.items()}
    return {key: spec.value for key, spec in specs.items()} | with_implied(given, where)


def with_implied(settings: Mapping[str, Value], where: str | None = None) -> dict[str, Value]:
    """Return settings of the talks with those that they imply; raise `BadInput` if they contradict each other."""
    if POSITION in settings and (twice := sorted(FLEXIBLE.keys() & settings.keys())):
        allowed = f"either {POSITION} or {twice[0]}, because the first sets the second"
        raise BadInput(POSITION, settings[POSITION], allowed, where=where)
    position = FLEXIBLE if settings.get(POSITION) == "flexible" else {}
    return {**settings, **position, **implied_reading(settings, where)}


def implied_reading(settings: Mapping[str, Value], where: str | None = None) -> dict[str, Value]:
    """Return the setting ``talks.guarantee=negotiated`` if other settings imply it, otherwise an empty dict."""
    opening = [key for key in (f"table.{issue}" for issue in GIVEN_ISSUES) if key in settings]
    if GIVEN_ISSUES.keys() & str(settings.get(OPEN, "")).split():
        opening.append(OPEN)
    if settings.get("talks.conditionality", "none") != "none":
        opening.append("talks.conditionality")
    if settings.get(READING) == "negotiated":
        opening.append(READING)
    if not opening:
        return {}
    for key in (READING, *GIVEN_ISSUES.values()):
        if key in settings and key not in opening:
            cause = f"{opening[0]}={settings[opening[0]]}"
            raise BadInput(
                key,
                settings[key],
                f"no value for this key, since {cause} puts the guarantee on the table",
                where=where,
            )
    return {READING: "negotiated"}
