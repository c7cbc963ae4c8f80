"""The parameters of a scenario: their schema (a data file) and the check of a value against it."""

from __future__ import annotations

import functools
import math
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from types import MappingProxyType
from typing import Annotated, Any

from pydantic import ValidationError

from environment.errors import BadInput, nearest
from environment.sourced import YES_NO, Leaf, Line, Ranged, RangedLevel, Sourced, Table, bad_input, leaf_of
from environment.toml_files import read_toml

# -- The spectrum of measures that tiers can name, as data -------------------------------------

FILE = Path(__file__).parent / "data" / "measures.toml"
MEASURE_FIELDS = {
    "denial": "hazard of halting that it adds at full strength, at resistance 1",
    "punishment": "cost to the violator when it is delivered",
    "cost": "cost to whoever takes it, a delivery",
    "war_weight": "weight in the chance that an exchange of fire becomes direct war; 0 exchanges no fire",
    "engages": "lowest level of violation with whose forces it exchanges fire",
}
"""What of a measure can be set (``measures.NAME.FIELD``), and what it means."""


class Measure(Table):
    """One measure of the spectrum; units and meaning are in the head of data/measures.toml."""

    words: Line
    denial: Annotated[Ranged, Leaf("1/h")]
    punishment: Annotated[Ranged, Leaf("utility", high=10_000.0)]
    cost: Annotated[Ranged, Leaf("effort", high=10_000.0)]
    kinetic: Annotated[Sourced[bool], YES_NO]
    war_weight: Annotated[Ranged, Leaf("ratio", high=10.0)]
    engages: Annotated[RangedLevel, Leaf("level", int, 1, 5)]
    deployed: Annotated[Sourced[bool], YES_NO]


@functools.cache
def load_measures() -> Mapping[str, Measure]:
    """The spectrum of measures by name, read once from data/measures.toml; BadInput where it is faulty."""
    found = {}
    for name, table in read_toml(FILE, FILE.name).items():
        try:
            found[name] = Measure.model_validate(table)
        except ValidationError as fault:
            raise bad_input(fault, Measure, f"{FILE.name}, {name}") from None
    return MappingProxyType(found)


def measure_bounds(field: str) -> tuple[float, float]:
    """Least and greatest value that a field of a measure may have."""
    leaf = leaf_of(Measure.model_fields[field])
    assert leaf is not None  # every field but the words has one
    return leaf.low, leaf.high


# -- The parameters of a scenario: their schema (a data file) and the check of a value against it

DATA = Path(__file__).parent / "data"
type Value = int | float | str | bool
PARTNERS = ("reliability.coalition", "reliability.usa")
"""Reliability of Ukraine's partners: what the setting ``reliability`` alone sets."""
ATTACK_LOSS = "ladder.expanded_attack.loss"
VIOLATORS = {"hardly": 6.2, "marginally": 3.36, "strongly": 2.4}
"""Types of violator, by how strongly an attack tempts them: what an hour of it costs one whose gain from it is 1."""
BESIDE = "payoff.beside_attack"
APART = {"hardly": 4.46, "marginally": 2.36, "strongly": 1.62}
"""The same types where an attack forgoes the fire that was possible instead."""
NO_TIER = -1.0
"""Reliability of a tier for which none was set: each responder keeps its own."""
DEVICES = (
    "script.", "time.", "ladder.arm", "opportunities.first_sector", "opportunities.sectors", "opportunities.at_once",
    "opportunities.value_points", "readiness.grain", "cohesion.fatigue_grain", "cohesion.fatigue_highest",
)  # fmt: skip
"""How the keys begin that serve only tests and solvers."""
COMBINED = {
    "reliability": "reliability of the partners: sets reliability.coalition and .usa; Ukraine keeps its own",
    "violator": "how strongly an attack tempts Russia: hardly, marginally or strongly; sets "
    f"{ATTACK_LOSS} to {', '.join(f'{loss:g}' for loss in VIOLATORS.values())} at gain 1, if {BESIDE} is 1",
}
"""Settings that stand for several parameters, and what each does."""
SOLVABLE = "rules.russia"
"""The rule of choice that may be a solved policy, read from a file."""
DECLARED: dict[str, Spec] = {}
"""Parameters that classes of parties bring (`declare`)."""


@dataclass(frozen=True)
class Spec:
    """What is known of one parameter: its value, unit, bounds, evidence range, status and source."""

    key: str
    value: Value
    unit: str
    status: str
    source: str
    meaning: str
    choices: tuple[str, ...] = ()
    min: float = -math.inf
    max: float = math.inf
    low: float | None = None
    high: float | None = None
    unset: float | None = None
    """A number outside the bounds that leaves the matter to other parameters."""

    @property
    def allowed(self) -> str:
        """The values allowed, in words."""
        if self.choices:
            extra = ", or FILE.py:CLASS" if self.key.startswith("rules.") else ""
            extra += ", or POLICY.npz" if self.key == SOLVABLE else ""
            return ", ".join(self.choices) + extra
        if isinstance(self.value, str):
            return f"a text: {self.unit}"
        kind = "whole number" if isinstance(self.value, int) else "number"
        extra = "" if self.unset is None else f", or {self.unset:g}: not set"
        return f"a {kind} from {self.min:g} to {self.max:g} ({self.unit}){extra}"

    def sentence(self) -> str:
        """The parameter explained: meaning, value, unit, range, source and status."""
        lines = [
            f"{self.key} = {self.value} ({self.unit})",
            f"  {self.meaning}",
            f"  allowed: {self.allowed}",
        ]
        if self.low is not None and self.high is not None:
            lines.append(f"  range of the evidence: {self.low:g} to {self.high:g}")
        return "\n".join([*lines, f"  {self.status}; source: {self.source}"])


@cache
def schema() -> Mapping[str, Spec]:
    """All parameters by dotted key, those of the violation ladder and of the measures included."""
    specs = read_specs("parameters.toml") | _measures() | DECLARED
    with (DATA / "ladder.toml").open("rb") as file:
        ladder = tomllib.load(file)
    for field, table in ladder["fields"].items():
        shared = {k: table[k] for k in ("unit", "min", "max", "status", "source", "meaning")}
        for level in ladder["levels"]:
            key = f"ladder.{level}.{field}"
            specs[key] = Spec(key=key, **(shared | table[level]))
    return specs


def declare(specs: Iterable[Spec]) -> None:
    """Add a party's own parameters to the schema."""
    if new := {spec.key: spec for spec in specs}:
        DECLARED.update(new)
        schema.cache_clear()


def devices_last[T](by_key: Mapping[str, T]) -> dict[str, T]:
    """In the order of lists that people read: keys that serve only tests and solvers last."""
    return dict(sorted(by_key.items(), key=lambda each: each[0].startswith(DEVICES)))


def _measures() -> dict[str, Spec]:
    """``measures.NAME.FIELD``: what each measure denies, costs and risks."""
    specs = {}
    for name, measure in load_measures().items():
        for field, meaning in MEASURE_FIELDS.items():
            given = getattr(measure, field)
            lowest, highest = measure_bounds(field)
            specs[f"measures.{name}.{field}"] = Spec(
                key=f"measures.{name}.{field}",
                value=given.value,
                unit=given.unit,
                status=given.status,
                source=given.source,
                meaning=f"{measure.words}: {meaning}",
                min=lowest,
                max=highest,
                low=given.low,
                high=given.high,
            )
    return specs


def read_specs(file: str) -> dict[str, Spec]:
    """The parameters of a data file by dotted key."""
    specs: dict[str, Spec] = {}
    with (DATA / file).open("rb") as handle:
        _collect(tomllib.load(handle), "", specs)
    return specs


def _collect(table: Mapping[str, Any], prefix: str, specs: dict[str, Spec]) -> None:
    if "value" in table:
        given = dict(table)
        given["choices"] = tuple(given.get("choices", ()))
        specs[prefix] = Spec(key=prefix, **given)
        return
    for name, inner in table.items():
        _collect(inner, f"{prefix}.{name}" if prefix else name, specs)


@cache
def level_names() -> tuple[str, ...]:
    """Names of the levels of the violation ladder, from level 1 up."""
    with (DATA / "ladder.toml").open("rb") as file:
        return tuple(tomllib.load(file)["levels"])


def check(key: str, given: Any, where: str | None = None, specs: Mapping[str, Spec] | None = None) -> Value:
    """A value of the right type and within bounds, or an error that says what is allowed.

    Parameters
    ----------
    key
        Dotted key of the parameter.
    given
        The value; text (from a command line) is read as the parameter's type.
    where
        File or option that it came from, for the message.
    specs
        The schema that the key is of; that of a cease-fire by default.

    Raises
    ------
    BadInput
        Unknown key, wrong type, not finite, or out of bounds.
    """
    specs = schema() if specs is None else specs
    if key not in specs:
        raise BadInput(
            key,
            given,
            "a parameter of a scenario",
            where=where,
            nearest=nearest(key, [*COMBINED, *specs]),
        )
    spec = specs[key]
    if spec.choices:
        return _choice(spec, given, where)
    if isinstance(spec.value, str):
        return _text(spec, given, where)
    number = _number(spec, given, where)
    if spec.unset is not None and number == spec.unset:
        return number
    if not math.isfinite(number) or not spec.min <= number <= spec.max:
        raise BadInput(key, given, spec.allowed, where=where)
    if isinstance(spec.value, int):
        if number != int(number):
            raise BadInput(key, given, spec.allowed, where=where)
        return int(number)
    return number


def _choice(spec: Spec, given: Any, where: str | None) -> str:
    custom = spec.key.startswith("rules.") and isinstance(given, str) and ".py:" in given
    custom = custom or (spec.key == SOLVABLE and isinstance(given, str) and given.endswith(".npz"))
    if not isinstance(given, str) or (given not in spec.choices and not custom):
        raise BadInput(spec.key, given, spec.allowed, where=where, nearest=nearest(str(given), spec.choices))
    return given


def _text(spec: Spec, given: Any, where: str | None) -> str:
    if not isinstance(given, str) or not given.strip():
        raise BadInput(spec.key, given, spec.allowed, where=where)
    return given.strip()


def _number(spec: Spec, given: Any, where: str | None) -> float:
    if isinstance(given, bool) or not isinstance(given, int | float | str):
        raise BadInput(spec.key, given, spec.allowed, where=where)
    try:
        return float(given)
    except (ValueError, OverflowError):
        raise BadInput(spec.key, given, spec.allowed, where=where) from None


def patched(
    base: Mapping[str, Value], changes: Mapping[str, Any], where: str | None = None
) -> dict[str, Value]:
    """Values with changes applied; ``reliability`` and ``violator`` set what no narrower change names.

    A violator stays of its type where only `BESIDE` changes.

    Parameters
    ----------
    base
        Values by dotted key.
    changes
        New values by dotted key.
    where
        File or option that they came from.
    """
    values = dict(base)
    if "reliability" in changes:
        try:
            values |= {key: check(key, changes["reliability"], where) for key in PARTNERS}
        except BadInput as fault:  # of the key that was typed, not of those that it stands for
            raise BadInput("reliability", fault.received, fault.allowed, where=where) from None
        for tier in (k for k in schema() if k.startswith("reliability.tier_")):
            values[tier] = NO_TIER
    if "violator" in changes:
        values["ladder.expanded_attack.gain"] = 1.0
    for key, given in changes.items():
        if key not in COMBINED:
            values[key] = check(key, given, where)
    if ATTACK_LOSS not in changes and ("violator" in changes or BESIDE in changes):
        kind = changes.get("violator") or _type_of(base)
        if kind is not None:
            values[ATTACK_LOSS] = _temptation(kind, values[BESIDE], where)
    return values


def expanded(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Settings with those that stand for several parameters written out."""
    found = {key: given for key, given in settings.items() if key not in COMBINED}
    if "reliability" in settings:
        found = dict.fromkeys(PARTNERS, settings["reliability"]) | found
    if "violator" in settings:
        loss = _temptation(settings["violator"], settings.get(BESIDE, schema()[BESIDE].value), None)
        found = {"ladder.expanded_attack.gain": 1.0, ATTACK_LOSS: loss} | found
    return found


def attack_losses(beside: float) -> dict[str, float]:
    """What an hour of attack costs each type, by the share of other fire's worth that an attack keeps.

    With these losses observers alone keep as many cease-fires at any share.
    """
    return {name: (1.0 - beside) * APART[name] + beside * loss for name, loss in VIOLATORS.items()}


def _type_of(values: Mapping[str, Value]) -> str | None:
    """The type whose loss some values have; None for a loss of its own."""
    losses = attack_losses(float(values[BESIDE]))
    return next((name for name, loss in losses.items() if loss == values[ATTACK_LOSS]), None)


def _temptation(given: Any, beside: Any, where: str | None) -> float:
    """What an hour of attack costs a type of violator."""
    if not isinstance(given, str) or given not in VIOLATORS:
        allowed = ", ".join(VIOLATORS)
        raise BadInput("violator", given, allowed, where=where, nearest=nearest(str(given), VIOLATORS))
    return attack_losses(float(beside))[given]


def defaults() -> dict[str, Value]:
    """Every parameter's default."""
    return {key: spec.value for key, spec in schema().items()}
