"""The space of frameworks that is searched: variables, points that are put right, and the frameworks that they are.

Every point is repaired before it becomes a framework (`repaired`), so that each is valid and no two points of one
form say the same thing.
"""

from __future__ import annotations

import hashlib
import json
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from environment import frameworks
from environment.errors import BadInput, nearest
from environment.frameworks import TIER_KEYS, Framework
from environment.parameters import load_measures

if TYPE_CHECKING:
    import numpy as np


# -- Variables as data (``space.toml``): the options of each clause, with their source --

type Value = float | str | bool
type Point = dict[str, Value]
"""A framework as the search knows it: a value by name of variable."""

DIGITS = 10  # places after which a grid's numbers are rounded: steps of .1 add up to .30000000000000004


@dataclass(frozen=True)
class Variable:
    """One thing that the search may change.

    Parameters
    ----------
    name
        In a point: ``scope``, ``tier_2.opens``, ``tier_2.measure.sanctions``.
    kind
        ``number`` (its options are in order), ``choice`` or ``flag``.
    options
        Every value it can have.
    default
        What it is where it has no effect.
    unit, status, source, meaning
        Where it comes from, and what it is.
    words
        How a sentence about a change names it.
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
    """Who is called by one option of `called`: states, who leads, its measures, what it is without the US."""

    states: tuple[str, ...]
    lead: str
    measures: tuple[str, ...]
    alone: bool
    without_us: str
    words: str
    strength: float = 1.0  # the tier's `required_strength`; it affects only the record, so it is not searched


@cache
def data() -> Mapping[str, Any]:
    """The file ``space.toml``."""
    with (Path(__file__).parent / "space.toml").open("rb") as file:
        return tomllib.load(file)


@cache
def called_options() -> Mapping[str, CalledStates]:
    """Who can be called, by option."""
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
    """Every measure that some tier could name, in the order of the spectrum."""
    taken = {measure for each in called_options().values() for measure in each.measures}
    return tuple(measure for measure in load_measures() if measure in taken)


def variables(tick: float, counts: Sequence[int] = (), without: Sequence[str] = ()) -> tuple[Variable, ...]:
    """The variables of a search, the general ones first.

    Parameters
    ----------
    tick
        Hours of which all hours are whole multiples.
    counts
        Numbers of tiers that a framework may have; those of the file by default.
    without
        Measures that no tier may name.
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


# -- Points put right: what does not go together is changed, what has no effect is set to its default --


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
        The point with its tiers in order of opening, deadlines that do not run backwards, measures that those
        called can take, no call to the United States where it takes no part, and defaults where a value has no
        effect. Repairing twice changes nothing.
    """
    fit: Point = dict(point)
    count = int(fit["tiers"])
    tiers = [_alone(_part(fit, tier), bool(fit["us"]), by_name) for tier in TIER_KEYS[:count]]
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
    """The variables of one tier without its number."""
    return {name.partition(".")[2]: value for name, value in point.items() if name.startswith(f"{tier}.")}


def _alone(part: Point, us: bool, by_name: Mapping[str, Variable]) -> Point:
    """One tier put right by itself."""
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
        fit[f"measure.{who.measures[0]}"] = True  # a tier names a measure; the mildest
    return fit


# -- Points as frameworks, and the way back --------------------------------------------------------

FOUND_BY = "found by ceasefire design"
UNORDERED = (".called", ".measures.Russia", ".measures.Ukraine", "binds")
"""Lists whose order has no meaning."""
TITLE = "Found by the search"


def plan() -> Framework:
    """The agreed plan, with which all frameworks are compared."""
    return frameworks.load(data()["plan"]["framework"])


def plain_values(framework: Framework) -> dict[str, Any]:
    """Values of a framework by dotted key; lists whose order has no meaning are sorted."""
    values = {}
    for key, leaf in frameworks.leaves(framework).items():
        value = leaf.value
        if isinstance(value, tuple):
            value = sorted(value) if key.endswith(UNORDERED) else list(value)
        values[key] = value
    return values


def digest(framework: Framework) -> str:
    """SHA-256 of the values of a framework, its names left out."""
    text = json.dumps(plain_values(framework), sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(text.encode()).hexdigest()


@dataclass(frozen=True)
class DesignSpace:
    """What may be searched.

    Parameters
    ----------
    counts
        Numbers of tiers that a framework may have; those of the file where empty.
    tick
        Hours of which all hours are whole multiples; those of the file by default.
    without
        Measures that no tier may name.
    """

    counts: tuple[int, ...] = ()
    tick: float = float(data()["tick"]["hours"])
    without: tuple[str, ...] = ()

    @cached_property
    def variables(self) -> tuple[Variable, ...]:
        """What may be changed."""
        return variables(self.tick, self.counts, self.without)

    @cached_property
    def by_name(self) -> Mapping[str, Variable]:
        """The variables by name."""
        return {variable.name: variable for variable in self.variables}

    @cached_property
    def base(self) -> Mapping[str, Any]:
        """The plan's file, of which the clauses that are not searched are taken."""
        return frameworks.to_mapping(plan())

    def repaired(self, point: Mapping[str, Value]) -> Point:
        """The point with inconsistent values repaired."""
        return repaired(point, self.by_name)

    def sample(self, rng: np.random.Generator) -> Point:
        """A point drawn at random, repaired: every option as likely, a measure with the chance of the file."""
        chance = float(data()["measure"]["chance"])
        point: Point = {}
        for variable in self.variables:
            u = float(rng.random())
            if ".measure." in variable.name:
                point[variable.name] = u < chance
            else:
                point[variable.name] = variable.options[int(u * len(variable.options))]
        return self.repaired(point)

    def decode(self, point: Mapping[str, Value], source: str = FOUND_BY) -> Framework:
        """The framework that a point is.

        Parameters
        ----------
        point
            A value for every variable; it is repaired first.
        source
            Where the values of searched clauses come from, as written into the file.
        """
        fit = self.repaired(point)
        table = {key: part for key, part in self.base.items() if key not in TIER_KEYS}
        table |= {"name": "found", "title": TITLE, "summary": _summary(fit)}
        for variable in (v for v in self.variables if v.name in data()["general"] and v.name != "tiers"):
            part, _, key = data()["general"][variable.name]["key"].partition(".")
            leaf = _sourced(f"{part}.{key}", fit[variable.name], source)
            table[part] = table[part] | {key: leaf}
        for tier in TIER_KEYS[: int(fit["tiers"])]:
            table[tier] = _named(_tier(tier, fit, self.tick, source), self.base.get(tier))
        framework = frameworks.from_mapping(table, "a framework of the search")
        return framework.model_copy(update={"name": f"found-{digest(framework)[:8]}"})

    def encode(self, framework: Framework) -> tuple[Point, list[str]]:
        """The point nearest to a framework, and the clauses (dotted keys) in which the two differ.

        A framework can be expressed where there is no such clause. One without tiers has no point.

        Raises
        ------
        BadInput
            No tiers.
        """
        if not framework.tiers:
            raise BadInput("framework", framework.name, "a framework with tiers: only such are searched")
        values = {key: leaf.value for key, leaf in frameworks.leaves(framework).items()}
        point: Point = {variable.name: variable.default for variable in self.variables}
        point["tiers"] = _near(self.by_name["tiers"], len(framework.tiers))
        for name, table in data()["general"].items():
            if name != "tiers":
                point[name] = _near(self.by_name[name], values[table["key"]])
        for tier in TIER_KEYS[: min(int(point["tiers"]), len(framework.tiers))]:
            point |= _tier_point(self.by_name, tier, values)
        point = self.repaired(point)
        decoded, original = plain_values(self.decode(point)), plain_values(framework)
        return point, [key for key in frameworks.schema() if decoded.get(key) != original.get(key)]

    def differing(self, one: Mapping[str, Value], other: Mapping[str, Value]) -> list[str]:
        """Names of the variables in which two repaired points differ."""
        return [v.name for v in self.variables if one[v.name] != other[v.name]]


def _near(variable: Variable, value: Any) -> Value:
    """The option that is the value, or the nearest one; the default where nothing is near."""
    if value in variable.options:
        return variable.options[variable.options.index(value)]
    if variable.kind == "number" and isinstance(value, int | float):
        return min(variable.options, key=lambda option: abs(float(option) - value))
    return variable.default


def _tier_point(by_name: Mapping[str, Variable], tier: str, values: Mapping[str, Any]) -> Point:
    point: Point = {}
    for name in ("trigger", "opens", "decision", "quorum", "preparation"):
        key = f"{tier}.{data()['tier'][name]['key']}"
        if key in values:
            point[f"{tier}.{name}"] = _near(by_name[f"{tier}.{name}"], values[key])
    length = values[f"{tier}.deadline_hours"] - values[f"{tier}.opens_hours"]
    point[f"{tier}.length"] = _near(by_name[f"{tier}.length"], length)
    states = set(values[f"{tier}.called"])
    same = [name for name, each in called_options().items() if set(each.states) == states]
    point[f"{tier}.called"] = _near(by_name[f"{tier}.called"], same[0] if same else "")
    taken = values[f"{tier}.measures.Russia"]
    listed = {f"{tier}.measure.{name}": name in taken for name in measures()}
    return point | {name: value for name, value in listed.items() if name in by_name}


def _tier(tier: str, fit: Point, tick: float, source: str) -> dict[str, Any]:
    """The table of one tier."""
    who = called_options()[str(fit[f"{tier}.called"])]
    opens, length = float(fit[f"{tier}.opens"]), float(fit[f"{tier}.length"])
    due = opens + length
    decision = fit[f"{tier}.decision"]
    values: dict[str, Any] = {
        "trigger": fit[f"{tier}.trigger"],
        "opens_hours": opens,
        "deadline_hours": due,
        "expected_hours": -(-(opens + due) / 2 // tick) * tick,
        "called": list(who.states),
        "decision": decision,
        "preparation": fit[f"{tier}.preparation"],
        "required_strength": who.strength,
    }
    if decision == "quorum":
        values["quorum"] = fit[f"{tier}.quorum"]
    if decision == "lead":
        values["lead"] = who.lead
    taken = [name for name in measures() if fit.get(f"{tier}.measure.{name}")]
    table: dict[str, Any] = {"name": f"Response by {who.words}"}
    table |= {key: _sourced(f"{tier}.{key}", value, source) for key, value in values.items()}
    table["measures"] = {"Russia": _sourced(f"{tier}.measures.Russia", taken, source)}
    return table


def _named(tier: dict[str, Any], own: Mapping[str, Any] | None) -> dict[str, Any]:
    """The tier with the plan's order of measures where these are the same, and its name where everything is."""
    if own is None:
        return tier
    planned, searched = (each["measures"]["Russia"]["value"] for each in (own, tier))
    if sorted(planned) == sorted(searched):
        tier["measures"]["Russia"]["value"] = list(planned)
    plain = ("name", "measures")
    same = {k: v["value"] for k, v in own.items() if k not in plain} == {
        k: v["value"] for k, v in tier.items() if k not in plain
    }
    return tier | {"name": own["name"]} if same and sorted(planned) == sorted(searched) else tier


def _sourced(key: str, value: Any, source: str) -> dict[str, Any]:
    return frameworks.schema()[key].assumed(value, source)


def _summary(fit: Mapping[str, Value]) -> str:
    parts = []
    for tier in TIER_KEYS[: int(fit["tiers"])]:
        due = float(fit[f"{tier}.opens"]) + float(fit[f"{tier}.length"])
        parts.append(f"{called_options()[str(fit[f'{tier}.called'])].words} by {due:g} h")
    return f"A framework that was searched for, of {len(parts)} tier{'s' * (len(parts) > 1)}: {'; '.join(parts)}."


def parse_excluded(text: str | None) -> tuple[str, ...]:
    """Names of measures out of a list with commas.

    Raises
    ------
    BadInput
        What is no measure, or the mildest, which a tier falls back on.
    """
    names = [part.strip() for part in (text or "").split(",") if part.strip()]
    allowed = measures()[1:]
    for name in names:
        if name not in allowed:
            raise BadInput("--without", name, f"any of {', '.join(allowed)}", nearest=nearest(name, allowed))
    return tuple(name for name in allowed if name in names)
