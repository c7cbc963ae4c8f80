"""Generate random valid frameworks, by changing built-in ones or from scratch with 0 to 4 tiers.

A framework is a dictionary of dotted keys. `repaired` removes inconsistencies, so that no draw is rejected.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from functools import cache
from typing import Any

from environment.data import tables
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import PARTIES, TIER_KEYS, Leaf, load_measures
from tests.support.dice import TINY, Dice

type Clauses = dict[str, Any]

LATEST = 720.0
"""The latest opening and expected hour that a scenario admits (violators plan day by day up to 30 days)."""
HOURS = ("opens_hours", "deadline_hours", "expected_hours")
GRID = (0.0, 0.0, 1.0, 6.0, 12.0, 24.0, 24.0, 48.0, 72.0, 96.0)
SOON = (0.5, 1.0, 2.0, 3.0, 5.0)
STATES = tuple(s.iso3 for s in tables.states())
COALITION = tuple(s.iso3 for s in tables.states() if s.group == "coalition")
GROUPED = (
    ["ukraine"], ["ukraine"], ["coalition"], ["europe"], ["usa"], ["usa", "coalition"], ["europe", "USA"],
    ["coalition", "ukraine"], ["ukraine", "usa", "europe"], ["UKR"], ["USA", "UKR"],
)  # fmt: skip


@cache
def shipped_values(name: str) -> Mapping[str, Any]:
    """Return the values of a built-in framework by dotted key."""
    found = frameworks.leaves(frameworks.load(name))
    return {k: list(v.value) if isinstance(v.value, tuple) else v.value for k, v in found.items()}


def bounds(key: str, leaf: Leaf) -> tuple[float, float]:
    """The least and the greatest value of a field that any valid framework can have."""
    high = LATEST if key.endswith((".opens_hours", ".expected_hours")) else leaf.high
    return (TINY if leaf.above else leaf.low), high


def changed(dice: Dice, name: str, share: float) -> Clauses:
    """Return the values of a built-in framework, each changed with probability `share`."""
    clauses = dict(shipped_values(name))
    for key in list(clauses):
        if dice.chance(share):
            clauses[key] = _value(dice, key, clauses)
    if "tier_1.trigger" in clauses:
        clauses["binds"] = dice.pick([["Russia"], ["Russia", "Ukraine"], clauses["binds"], clauses["binds"]])
    return repaired(dice, clauses)


def generated(dice: Dice, share: float) -> Clauses:
    """Return a new framework with 0 to 4 tiers; its other values differ from the plan with probability `share`."""
    clauses = {k: v for k, v in shipped_values("multi-tier").items() if not k.startswith("tier_")}
    for key in list(clauses):
        if dice.chance(share):
            clauses[key] = _value(dice, key, clauses)
    size = dice.pick([0, 1, 1, 2, 2, 3, 3, 4, 4, 4])
    clauses["binds"] = dice.pick([["Russia"], ["Russia", "Ukraine"], ["Ukraine", "Russia"]])
    for tier in TIER_KEYS[:size]:
        for key in frameworks.schema():
            if key.startswith(tier + ".") and not key.endswith(".lowest_level"):  # `configurations` adds some
                clauses[key] = _value(dice, key, clauses)
    _spread_hours(dice, clauses, TIER_KEYS[:size])
    return repaired(dice, clauses)


def _value(dice: Dice, key: str, clauses: Clauses) -> Any:
    leaf, field = frameworks.schema()[key], key.rpartition(".")[2]
    if key == "binds":
        return clauses[key]
    if field == "called":
        return _called(dice)
    if field == "lead":
        return "USA"  # repaired
    if leaf.kind is tuple:
        return _measures(dice)
    if leaf.kind is bool:
        return dice.chance(0.5)
    if field == "decision":
        return dice.pick((*leaf.choices, "quorum"))
    if field == "trigger":  # `configurations` adds the other, so that earlier draws stay
        return dice.pick([name for name in leaf.choices if name != "repeated"])
    if leaf.choices:
        return dice.pick(leaf.choices)
    if key == "entry.days" and dice.chance(0.5):
        return dice.pick(SOON)
    low, high = bounds(key, leaf)
    usual = clauses.get(key, shipped_values("multi-tier").get(key, 0.5))
    return dice.number(low, high, usual, leaf.kind)


def _called(dice: Dice) -> list[str]:
    if dice.chance(0.65):
        return list(dice.pick(GROUPED))
    named = dice.some(STATES, dice.whole(1, 7))
    return [*named, "coalition"] if dice.chance(0.1) and not set(named) & set(COALITION) else named


def _measures(dice: Dice) -> list[str]:
    named = dice.some(tuple(load_measures()), dice.whole(1, 6))
    for name, chance in (("local_action", 0.3), ("formal_warning", 0.2), ("coordinated_strikes", 0.3)):
        if name not in named and dice.chance(chance):
            named.insert(dice.whole(0, len(named)), name)
    return named


def _spread_hours(dice: Dice, clauses: Clauses, tiers: tuple[str, ...]) -> None:
    """Draw the hours of all tiers: on a grid where they often coincide, anywhere, or all at one bound."""
    manner, at = dice.pick(["grid", "grid", "grid", "grid", "any", "any", "lower", "upper"]), 0.0
    pace = dice.pick([0.25, 0.5, 1.0])
    for tier in tiers:
        if manner == "grid":
            at += dice.pick(GRID) * pace
            hours = (at, at + dice.pick(GRID), at + dice.pick(GRID) * pace)
        elif manner == "any":
            at += dice.log(0.01, 200.0)
            hours = (at, at + dice.log(0.01, 200.0), at + dice.log(0.01, 100.0))
        else:
            hours = (0.0, TINY, 0.0) if manner == "lower" else (LATEST, 8760.0, LATEST)
        for field, value in zip(HOURS, hours, strict=True):
            clauses[f"{tier}.{field}"] = value


def repaired(dice: Dice, clauses: Clauses) -> Clauses:
    """Correct the values of a framework that contradict each other."""
    tiers = [tier for tier in TIER_KEYS if f"{tier}.trigger" in clauses]
    if not tiers:
        clauses["binds"] = []
    if clauses["entry.condition"] == "cease-fire":
        clauses["entry.days"] = 0.0
    elif clauses["entry.condition"] == "quiet-days" and clauses["entry.days"] == 0.0:
        clauses["entry.days"] = dice.pick([0.01, 0.5, 1.0, 2.0, 7.0])
    _order_hours(clauses, tiers)
    for tier in tiers:
        _repair_decision(dice, clauses, tier)
        for party in PARTIES:
            key = f"{tier}.measures.{party}"
            if party not in clauses["binds"]:
                clauses[key] = []
            elif not clauses.get(key):
                clauses[key] = _measures(dice)
    return clauses


def _order_hours(clauses: Clauses, tiers: list[str]) -> None:
    opens = due = expected = 0.0
    for tier in tiers:
        opens = min(LATEST, max(opens, float(clauses[f"{tier}.opens_hours"])))
        due = min(8760.0, max(due, opens, TINY, float(clauses[f"{tier}.deadline_hours"])))
        expected = min(LATEST, due, max(expected, opens, float(clauses[f"{tier}.expected_hours"])))
        for field, value in zip(HOURS, (opens, due, expected), strict=True):
            clauses[f"{tier}.{field}"] = value


def _repair_decision(dice: Dice, clauses: Clauses, tier: str) -> None:
    decision, called = clauses[f"{tier}.decision"], tuple(clauses[f"{tier}.called"])
    if decision != "quorum":
        clauses.pop(f"{tier}.quorum", None)
    elif f"{tier}.quorum" not in clauses:
        clauses[f"{tier}.quorum"] = dice.number(0.0, 1.0, 0.5, float)
    members = [STATES[i] for i in tables.members(called)]
    if decision != "lead":
        clauses.pop(f"{tier}.lead", None)
    elif clauses.get(f"{tier}.lead") not in members or dice.chance(0.5):
        clauses[f"{tier}.lead"] = dice.pick(members)


def patches(clauses: Clauses, name: str) -> dict[str, Any]:
    """Return the settings that give a built-in framework these values."""
    base = shipped_values(name)
    return {f"framework.{k}": v for k, v in clauses.items() if k not in base or base[k] != v}


def text(clauses: Clauses, name: str) -> str:
    """Return the TOML text of a framework with these values."""
    head = {"name": name, "title": "Drawn", "summary": "A drawn framework."}
    tiers = [key for key in TIER_KEYS if f"{key}.trigger" in clauses]
    named = head | {f"{tier}.name": f"Rung {tier[-1]}" for tier in tiers} | clauses
    assert all(re.fullmatch(r"[A-Za-z0-9_.]+", key) for key in named)
    return "".join(f"{key} = {json.dumps(value)}\n" for key, value in named.items())
