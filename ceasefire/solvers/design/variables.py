"""The variables of the framework search, read from ``space.toml``, and the repair of inconsistent values."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Any

from environment.frameworks.framework import TIER_KEYS
from environment.frameworks.measures import load_measures

type Value = float | str | bool
type Point = dict[str, Value]
"""A candidate framework, encoded as a value for each search variable."""

DIGITS = 10  # decimals kept in grid values, to remove floating-point error


@dataclass(frozen=True)
class Variable:
    """A clause of a framework that the search may change, with its allowed values.

    Parameters
    ----------
    name
        Its key in a point, such as ``scope`` or ``tier_2.measure.sanctions``.
    kind
        ``number`` (its options are in order), ``choice`` or ``flag``.
    options
        Every value it can have.
    default
        The value that it takes when it has no effect.
    unit, status, source, meaning
        Its documentation.
    words
        Its label in descriptions of changes.
    """

    name: str
    kind: str
    options: tuple[Value, ...]
    default: Value
    unit: str
    status: str
    source: str
    meaning: str
    words: str


@dataclass(frozen=True)
class CalledStates:
    """A group of states that a tier can ask to respond, with its leader and the measures available to it."""

    states: tuple[str, ...]
    lead: str
    measures: tuple[str, ...]
    alone: bool
    without_us: str
    words: str
    strength: float = 1.0  # the tier's `required_strength`; it affects only the record, so it is not searched


@cache
def data() -> Mapping[str, Any]:
    """Return the definition of the search space from ``space.toml``."""
    with (Path(__file__).parent / "space.toml").open("rb") as file:
        return tomllib.load(file)


@cache
def called_options() -> Mapping[str, CalledStates]:
    """Return the groups of states that a tier can ask to respond, keyed by name."""
    own = data()["measures"]
    spectrum = tuple(load_measures())
    options = {}
    for name, table in data()["called"].items():
        takes = {measure for group in table["takes"] for measure in own[group]}
        options[name] = CalledStates(
            states=tuple(table["states"]),
            lead=table["lead"],
            measures=tuple(measure for measure in spectrum if measure in takes),
            alone=table.get("alone", False),
            without_us=table.get("without_us", name),
            words=table["words"],
            strength=table["strength"],
        )
    return options


@cache
def measures() -> tuple[str, ...]:
    """Return all response measures that the search can assign to a tier, from mildest to harshest."""
    taken = {measure for each in called_options().values() for measure in each.measures}
    return tuple(measure for measure in load_measures() if measure in taken)


def variables(tick: float, counts: Sequence[int] = (), without: Sequence[str] = ()) -> tuple[Variable, ...]:
    """Return the search variables: those of the whole framework first, then those of each tier.

    Parameters
    ----------
    tick
        Grid spacing of all durations, in hours.
    counts
        Allowed numbers of tiers; by default those in ``space.toml``.
    without
        Response measures that no tier may use.
    """
    general = [_variable(name, table, tick) for name, table in data()["general"].items()]
    if counts:
        default = general[0].default if general[0].default in counts else counts[-1]
        general[0] = replace(general[0], options=tuple(counts), default=default)
    most = max(int(n) for n in general[0].options)
    rungs = [variable for tier in TIER_KEYS[:most] for variable in _tier_variables(tier, tick, without)]
    return (*general, *rungs)


def _tier_variables(tier: str, tick: float, without: Sequence[str]) -> list[Variable]:
    own = [_variable(f"{tier}.{name}", table, tick) for name, table in data()["tier"].items()]
    return own + [
        _variable(f"{tier}.measure.{name}", data()["measure"], tick)
        for name in measures()
        if name not in without
    ]


def _variable(name: str, table: Mapping[str, Any], tick: float) -> Variable:
    fields = {key: table[key] for key in ("kind", "default", "unit", "status", "source", "meaning", "words")}
    return Variable(name=name, options=_options(table, tick), **fields)


def _options(table: Mapping[str, Any], tick: float) -> tuple[Value, ...]:
    if table["kind"] == "flag":
        return (False, True)
    if table["kind"] == "choice":
        return tuple(table["options"])
    hours = table["step"] == "tick"
    step = tick if hours else table["step"]
    low, high = table["low"], table["high"]
    first = -(-low // step) if hours else 0  # hours from the first multiple of the tick on
    start = first * step if hours else low
    count = int((high - start) / step + 1e-9)
    return tuple(round(start + k * step, DIGITS) for k in range(count + 1))


def repaired(point: Mapping[str, Value], by_name: Mapping[str, Variable]) -> Point:
    """Repair a point so that its framework is valid; equivalent points become equal.

    Parameters
    ----------
    point
        A value for every variable.
    by_name
        The variables of the space.

    Returns
    -------
    dict
        A point whose tiers and deadlines are in chronological order, whose measures are available to the states
        asked, and which asks the United States only if it takes part. Irrelevant variables have their defaults.
        Repairing it again changes nothing.
    """
    fit: Point = dict(point)
    count = int(fit["tiers"])
    tiers = [_repair_tier(_part(fit, tier), bool(fit["us"]), by_name) for tier in TIER_KEYS[:count]]
    tiers.sort(key=lambda part: (float(part["opens"]), float(part["opens"]) + float(part["length"])))
    due = 0.0
    for tier, part in zip(TIER_KEYS, tiers, strict=False):
        due = max(due, float(part["opens"]) + float(part["length"]))
        part["length"] = due - float(part["opens"])
        fit |= {f"{tier}.{name}": value for name, value in part.items()}
    for name, variable in by_name.items():
        tier = name.partition(".")[0]
        if tier in TIER_KEYS and TIER_KEYS.index(tier) >= count:
            fit[name] = variable.default
    return fit


def _part(point: Mapping[str, Value], tier: str) -> Point:
    """Return one tier's variables from a point, without the tier's prefix in their names."""
    return {name.partition(".")[2]: value for name, value in point.items() if name.startswith(f"{tier}.")}


def _repair_tier(part: Point, us: bool, by_name: Mapping[str, Variable]) -> Point:
    """Return one tier's variables, made consistent with the states that the tier asks to respond."""
    fit = dict(part)
    if not us:
        fit["called"] = called_options()[str(fit["called"])].without_us
    who = called_options()[str(fit["called"])]
    if who.alone and fit["decision"] in ("quorum", "lead"):  # one state can neither outvote nor lead itself
        fit["decision"] = "each"
    if fit["decision"] != "quorum":
        fit["quorum"] = by_name["tier_1.quorum"].default
    known = [name for name in measures() if f"measure.{name}" in fit]
    for name in known:
        fit[f"measure.{name}"] = bool(fit[f"measure.{name}"]) and name in who.measures
    if not any(fit[f"measure.{name}"] for name in known):
        fit[f"measure.{who.measures[0]}"] = True  # every tier needs a measure, so use the mildest
    return fit
