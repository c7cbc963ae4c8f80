"""The search space of frameworks, and the conversion between its points and `Framework` objects.

Every point is repaired before it is converted, so that each framework is valid and equivalent points are equal.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ceasefire.solvers.design.variables import (
    Point,
    Value,
    Variable,
    called_options,
    data,
    measures,
    repaired,
    variables,
)
from environment.errors import BadInput, nearest
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import TIER_KEYS, Framework
from environment.support.formatting import counted

if TYPE_CHECKING:
    import numpy as np


FOUND_BY = "found by ceasefire design"
UNORDERED = (".called", ".measures.Russia", ".measures.Ukraine", "binds")
"""Suffixes of the framework keys whose values are unordered lists."""
TITLE = "Found by the search"


def plan() -> Framework:
    """Return the plan (``multi-tier``), the framework with which all candidates are compared."""
    return frameworks.load(data()["plan"]["framework"])


def plain_values(framework: Framework) -> dict[str, Any]:
    """Return a framework's values by dotted key, with unordered lists sorted."""
    values = {}
    for key, leaf in frameworks.leaves(framework).items():
        value = leaf.value
        if isinstance(value, tuple):
            value = sorted(value) if key.endswith(UNORDERED) else list(value)
        values[key] = value
    return values


def digest(framework: Framework) -> str:
    """Return the SHA-256 checksum of a framework's clauses, ignoring names and titles."""
    text = json.dumps(plain_values(framework), sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(text.encode()).hexdigest()


@dataclass(frozen=True)
class DesignSpace:
    """The set of frameworks that the search may propose.

    Parameters
    ----------
    counts
        Allowed numbers of tiers; if empty, those in ``space.toml``.
    tick
        Grid spacing of all durations, in hours.
    without
        Response measures that no tier may use.
    """

    counts: tuple[int, ...] = ()
    tick: float = float(data()["tick"]["hours"])
    without: tuple[str, ...] = ()

    @cached_property
    def variables(self) -> tuple[Variable, ...]:
        """The clauses that the search may change, with their allowed values."""
        return variables(self.tick, self.counts, self.without)

    @cached_property
    def by_name(self) -> Mapping[str, Variable]:
        """The search variables, keyed by name."""
        return {variable.name: variable for variable in self.variables}

    @cached_property
    def base(self) -> Mapping[str, Any]:
        """The plan as a mapping, which supplies the clauses that the search does not change."""
        return frameworks.to_mapping(plan())

    def repaired(self, point: Mapping[str, Value]) -> Point:
        """Return a copy of a point with inconsistent values corrected."""
        return repaired(point, self.by_name)

    def sample(self, rng: np.random.Generator) -> Point:
        """Return a random valid point; options are uniform, and each measure is included with a fixed probability."""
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
        """Convert a point of the search space to a framework.

        Parameters
        ----------
        point
            A value for every variable; it is repaired first.
        source
            Text to record as the source of the searched clauses.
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
        """Return the point nearest to a framework, and the keys of the clauses that the point cannot represent.

        Raises
        ------
        BadInput
            If the framework has no tiers.
        """
        if not framework.tiers:
            raise BadInput("framework", framework.name, "a framework with at least one tier")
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
        """Return the names of the variables in which two repaired points differ."""
        return [v.name for v in self.variables if one[v.name] != other[v.name]]


def _near(variable: Variable, value: Any) -> Value:
    """Return a variable's allowed value that is nearest to `value`, or its default if none is comparable."""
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
    """Return the framework table of one tier of a point."""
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
    """Give a generated tier the plan's order of measures and its name, as far as it matches the plan's tier."""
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
    return f"A framework found by search, with {counted(len(parts), 'tier')}: {'; '.join(parts)}."


def parse_excluded(text: str | None) -> tuple[str, ...]:
    """Parse a comma-separated list of response measures to exclude from the search.

    Raises
    ------
    BadInput
        If a name is unknown or is the mildest measure, which every tier needs as a fallback.
    """
    names = [part.strip() for part in (text or "").split(",") if part.strip()]
    allowed = measures()[1:]
    for name in names:
        if name not in allowed:
            raise BadInput("--without", name, f"any of {', '.join(allowed)}", nearest=nearest(name, allowed))
    return tuple(name for name in allowed if name in names)
