"""The parameters of a scenario: their specifications, defaults and validation."""

from __future__ import annotations

import math
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from environment.errors import BadInput, nearest
from environment.frameworks.measures import MEASURE_FIELDS, load_measures, measure_bounds
from environment.support.spellings import class_name

DATA = Path(__file__).parent / "data"
type Value = int | float | str | bool
PARTNERS = ("reliability.coalition", "reliability.usa")
"""Keys of the two parameters that the shorthand setting ``reliability`` sets."""
ATTACK_LOSS = "ladder.expanded_attack.loss"
VIOLATORS = {"hardly": 6.2, "marginally": 3.38, "strongly": 2.4}
"""Russia's hourly loss in a major attack whose hourly gain is 1, for a low, medium and high incentive to attack."""
BESIDE = "payoff.beside_attack"
APART = {"hardly": 4.46, "marginally": 2.37, "strongly": 1.62}
"""Russia's hourly loss in a major attack for each level of incentive, if no other fire continues during the attack."""
SCALE = "scale."
"""Key prefix of the factors that multiply another parameter, whatever value a parameter set gives it."""
NO_TIER = -1.0
"""Marks a tier's reliability as not set, so that each responding state uses its own."""
DEVICES = (
    "script.", "time.", "ladder.arm", "opportunities.first_sector", "opportunities.sectors", "opportunities.at_once",
    "opportunities.value_points", "readiness.grain", "cohesion.fatigue_grain", "cohesion.fatigue_highest",
)  # fmt: skip
"""Key prefixes of the parameters that only tests and solvers use."""
COMBINED = {
    "reliability": "probability that a partner responds; sets reliability.coalition and reliability.usa, "
    "but not Ukraine's own reliability",
    "violator": "Russia's incentive to attack: hardly (low), marginally (medium) or strongly (high); sets "
    f"{ATTACK_LOSS} to {', '.join(f'{loss:g}' for loss in VIOLATORS.values())} at gain 1, if {BESIDE} is 1",
}
"""Descriptions of the shorthand settings, each of which sets several parameters."""
SOLVABLE = "rules.russia"
"""Key of the only decision rule that can be set to a file with a solved policy."""
RULES_OF_14, RULES_OF_15 = "rules_of_14", "rules_of_15"
SWITCHES = {RULES_OF_14: 1, RULES_OF_15: 1}
"""Whether the rules that a model version mended are the default. They follow from the version, so have no `Spec`."""
LATER_WAR = "payoff.later_war"
"""Key of the weight that only the rules of model version 15 read."""
DECLARED: dict[str, Spec] = {}
"""Parameters that agent classes have added to the schema through `declare`."""


@dataclass(frozen=True)
class Spec:
    """The specification of a parameter: default value, unit, bounds, range supported by evidence, status and source."""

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
    """A special value outside the bounds that means "not set", so that other parameters apply or runs draw one."""

    @property
    def allowed(self) -> str:
        """A description of the parameter's allowed values, for messages."""
        if self.choices:
            extra = ", or FILE.py:CLASS" if self.key.startswith("rules.") else ""
            extra += ", or POLICY.npz" if self.key == SOLVABLE else ""
            return ", ".join(self.choices) + extra
        if isinstance(self.value, str):
            return f"a text: {self.unit}"
        kind = "whole number" if isinstance(self.value, int) else "number"
        extra = "" if self.unset is None else f", or {self.unset:g}: not set"
        return f"a {kind} from {self.min:.10g} to {self.max:.10g} ({self.unit}){extra}"

    @property
    def plausible_range(self) -> str:
        """The range of the evidence, as in "0.2 to 0.8"; empty if there is none or it is a single value."""
        if self.low is None or self.high is None or self.low >= self.high:
            return ""
        return f"{self.low:.10g} to {self.high:.10g}"

    def sentence(self) -> str:
        """Return a multi-line description of the parameter: its value, unit, meaning, range, status and source."""
        lines = [
            f"{self.key} = {self.value} ({self.unit})",
            f"  {self.meaning}",
            f"  allowed: {self.allowed}",
        ]
        if self.plausible_range:
            lines.append(f"  range of the evidence: {self.plausible_range}")
        return "\n".join([*lines, f"  {self.status}; source: {self.source}"])


@cache
def schema() -> Mapping[str, Spec]:
    """Return the specification of every scenario parameter by dotted key."""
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
    """Reorder parameters for display, so that those used only by tests and solvers come last."""
    return dict(sorted(by_key.items(), key=lambda each: each[0].startswith(DEVICES)))


def _measures() -> dict[str, Spec]:
    """Return the specifications of the parameters ``measures.NAME.FIELD`` for all response measures."""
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
    """Read the parameter specifications in a built-in data file, and return them by dotted key."""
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
    """Return the names of the violation levels, from the least to the most severe."""
    with (DATA / "ladder.toml").open("rb") as file:
        return tuple(tomllib.load(file)["levels"])


def check(key: str, given: Any, where: str | None = None, specs: Mapping[str, Spec] | None = None) -> Value:
    """Validate a parameter's value and return it converted to the parameter's type.

    Parameters
    ----------
    key
        Dotted key of the parameter.
    given
        The value; text (from a command line) is read as the parameter's type.
    where
        File or option that it came from, for the message.
    specs
        The specifications to check against. The default is `schema`.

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
    custom = spec.key.startswith("rules.") and class_name(given) is not None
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
    """Return a copy of the parameter values with validated changes applied.

    A specific key overrides the shorthand settings ``reliability`` and ``violator``. If only `BESIDE` changes, the
    loss in a major attack is adjusted so that Russia keeps its level of incentive.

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
        except BadInput as fault:  # report the key that the user typed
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
            values[ATTACK_LOSS] = _attack_loss(kind, values[BESIDE], where)
    return values


def expanded(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings with ``reliability`` and ``violator`` replaced by the parameters that they set."""
    explicit = {key: given for key, given in settings.items() if key not in COMBINED}
    if "reliability" in settings:
        explicit = dict.fromkeys(PARTNERS, settings["reliability"]) | explicit
    if "violator" in settings:
        loss = _attack_loss(settings["violator"], settings.get(BESIDE, schema()[BESIDE].value), None)
        explicit = {"ladder.expanded_attack.gain": 1.0, ATTACK_LOSS: loss} | explicit
    return explicit


def attack_losses(beside: float) -> dict[str, float]:
    """Return Russia's hourly loss in a major attack for each level of incentive.

    `beside` is the share of the gain from other fire that continues during an attack. The loss rises with it, so that
    an attack stays about as attractive. The offset is rough: at a share of 0, fewer cease-fires last.
    """
    return {name: (1.0 - beside) * APART[name] + beside * loss for name, loss in VIOLATORS.items()}


def _type_of(values: Mapping[str, Value]) -> str | None:
    """Return the name of Russia's level of incentive that matches the parameter values, or None if none does."""
    losses = attack_losses(float(values[BESIDE]))
    return next((name for name, loss in losses.items() if loss == values[ATTACK_LOSS]), None)


def _attack_loss(given: Any, beside: Any, where: str | None) -> float:
    """Return Russia's hourly loss in a major attack for a named level of incentive."""
    if not isinstance(given, str) or given not in VIOLATORS:
        allowed = ", ".join(VIOLATORS)
        raise BadInput("violator", given, allowed, where=where, nearest=nearest(str(given), VIOLATORS))
    return attack_losses(float(beside))[given]


def scaled(key: str, value: float, factor: float) -> float:
    """Return a parameter's value multiplied by a factor, within the parameter's bounds."""
    spec = schema()[key]
    return min(spec.max, max(spec.min, value * factor))


def defaults() -> dict[str, Value]:
    """Return the default value of every parameter by dotted key, and that of the `SWITCHES`."""
    return {key: spec.value for key, spec in schema().items()} | SWITCHES
