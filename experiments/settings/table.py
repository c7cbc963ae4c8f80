"""Describe every setting of a cease-fire: its key, other names, allowed values, parameters, label and unit.

The rows are derived from the schemas of the parameters, the framework clauses and the what-ifs.

Two names of one setting are refused where users enter them and not in `resolve`, so that stored results and games still
open.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import NamedTuple

from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.frameworks.text import describe_key
from environment.parameters import ATTACK_LOSS, COMBINED, PARTNERS, VIOLATORS, Spec, devices_last, schema
from experiments.settings import what_if_keys, what_ifs
from experiments.settings.labels import label_of
from experiments.settings.plain_names import DAYS, UNDERLYING, VIOLATOR, plain_specs, stored_key
from experiments.settings.violators import violator_at
from experiments.versioning import earlier_versions

CLAUSE = "framework."
"""Key prefix of the settings that change a clause of the framework."""
SETS: dict[str, tuple[str, ...]] = {VIOLATOR: (ATTACK_LOSS,), "reliability": PARTNERS, **UNDERLYING}
"""The parameters that take their value from each shorthand setting."""
RESETS = {
    VIOLATOR: ("ladder.expanded_attack.gain",),
    "reliability": tuple(f"reliability.{tier}" for tier in frameworks.TIER_KEYS),
}
"""The parameters that a shorthand setting resets, whatever its value."""
WIDEST = 1e9
"""Takes the place of a bound that a setting lacks."""


class Bounds(NamedTuple):
    """The least and the greatest value of a numeric setting, and whether it is a whole number."""

    least: float
    most: float
    whole: bool


@dataclass(frozen=True)
class Setting:
    """One row of the table of settings.

    Parameters
    ----------
    spec
        The unit, meaning, source and allowed values. Its ``value`` is the default only if `has_default`.
    kind
        The type of the values; ``tuple`` for a list of names.
    """

    key: str
    spec: Spec
    kind: type
    has_default: bool = True

    @property
    def label(self) -> str:
        """The short name for readers."""
        return label_of(self.key).text

    @property
    def bounds(self) -> Bounds | None:
        """The bounds of a number; None for a switch, a choice or a list."""
        least, most = max(self.spec.min, -WIDEST), min(self.spec.max, WIDEST)
        is_numeric = self.kind is float or (self.kind is int and most - least > 1)
        return Bounds(least, most, self.kind is int) if is_numeric and not self.choices else None

    @property
    def choices(self) -> tuple[str | bool, ...]:
        """The allowed values, or the allowed items of a list, if they can be enumerated."""
        return (True, False) if self.kind is bool else self.spec.choices


def key_of(name: str, horizon: str = DAYS) -> str:
    """Return the one key to which all names of a setting lead. `horizon` is the setting that ``days`` stands for.

    >>> key_of("state.UK.strength"), key_of("russia"), key_of("days")
    ('state.GBR.strength', 'rules.russia', 'scenario.days')
    """
    return what_if_keys.with_code(stored_key(name, horizon))


def parameters_of(name: str) -> frozenset[str]:
    """Return the parameters that a name sets or resets. A name that is not in the table sets only itself."""
    key = key_of(name)
    return frozenset((*SETS.get(key, (key,)), *RESETS.get(key, ())))


def setting(name: str) -> Setting | None:
    """Return the row of a setting under any of its names; None if there is no such setting.

    >>> setting("framework.tier_2.quorum").bounds
    Bounds(least=0.0, most=1.0, whole=False)
    """
    key = key_of(name)
    clause = key.removeprefix(CLAUSE)
    if key.startswith(CLAUSE) and (leaf := frameworks.settable().get(clause)):
        described = Spec(key, leaf.kind(), leaf.unit, "assumed", "the framework", describe_key(clause))
        allowed = replace(described, choices=leaf.choices, min=leaf.low, max=leaf.high)
        return Setting(key, allowed, leaf.kind, has_default=False)
    if key == VIOLATOR:
        loss, meaning = schema()[ATTACK_LOSS], COMBINED[key].partition(":")[0]
        usual = violator_at(float(loss.value))
        return Setting(key, Spec(key, usual, "type", "assumed", loss.source, meaning, tuple(VIOLATORS)), str)
    if key == earlier_versions.KEY:
        versions = earlier_versions.included()
        meaning, choices = "version of the model", tuple(map(str, versions))
        return Setting(
            key, Spec(key, versions[-1], "choice", "stated", "this release", meaning, choices), int
        )
    spec = spec_of(key)
    if spec is None:
        return None
    kind = tuple if key == what_ifs.MEMBERS else type(spec.value)
    return Setting(key, spec, kind, not what_ifs.is_what_if(key))


def all_settings() -> list[Setting]:
    """Return the whole table, with what-ifs for every partner and for one scheduled change, called ``later``."""
    partners = sorted((state.name, state.iso3) for state in tables.states() if state.group != "ukraine")
    optional = dict.fromkeys(
        pattern.replace("STATE", code).replace("NAME", "later")
        for pattern in what_ifs.PATTERNS
        for _, code in partners
    )
    clauses = (CLAUSE + key for key in frameworks.settable())
    keys = (*SETS, *devices_last(schema()), *optional, *clauses, earlier_versions.KEY)
    return [row for row in map(setting, dict.fromkeys(keys)) if row]


def spec_of(key: str) -> Spec | None:
    """Return the specification of a parameter, a numeric shorthand or a what-if; None for any other key."""
    if key == "reliability":
        return replace(schema()[PARTNERS[0]], key=key, meaning=COMBINED[key])
    return schema().get(key) or plain_specs().get(key) or what_if_keys.spec_of(key)


def is_unset(name: str, value: object) -> bool:
    """Return whether a value is the one that a setting declares to mean "not set", which is no amount.

    >>> is_unset("believed_reliability", -1), is_unset("believed_reliability", 0.5)
    (True, False)
    """
    spec = spec_of(key_of(name))
    return spec is not None and spec.unset is not None and value == spec.unset


def bounds_of(name: str) -> Bounds | None:
    """Return the bounds of a numeric setting, or None for a switch and for any other name."""
    row = setting(name)
    return row.bounds if row else None
