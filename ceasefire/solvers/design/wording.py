"""Differences between two frameworks of the search in plain English, one change at a time."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ceasefire.solvers.design.objectives import format_objective
from ceasefire.solvers.design.space import DesignSpace, plain_values
from ceasefire.solvers.design.variables import Point, Value, called_options, data
from environment.frameworks.framework import TIER_KEYS, Framework, load_measures
from environment.frameworks.text import clauses
from environment.support.formatting import exact, listed

ADDS, LEAVES = " adds ", " leaves out "


@dataclass(frozen=True)
class FrameworkChange:
    """One difference between two frameworks: the variables involved, their clause and a description."""

    names: tuple[str, ...]
    clause: str
    description: str


def changes(
    space: DesignSpace, before: Mapping[str, Value], after: Mapping[str, Value]
) -> list[FrameworkChange]:
    """Return the differences between two points; added or removed tiers count as a single change."""
    differing = space.differing(before, after)
    first, second = int(before["tiers"]), int(after["tiers"])
    common = TIER_KEYS[: min(first, second)]
    result, count = [], []
    for name in differing:
        tier = name.partition(".")[0]
        if name == "tiers" or (tier in TIER_KEYS and tier not in common):
            count.append(name)
        elif tier not in TIER_KEYS:
            result.append(_general(space, name, before, after))
    for tier in common:
        result += _tier(space, tier, before, after)
    if count:
        result.append(_tier_count(count, before, after))
    return result


def describe_changes(differences: Sequence[FrameworkChange]) -> str:
    """Join the descriptions of changes into one text, grouping the measures of each tier."""
    parts: dict[str, list[str]] = {}
    for change in differences:
        verb = next((v for v in (ADDS, LEAVES) if v in change.description), "")
        head, _, item = change.description.partition(verb) if verb else (change.description, "", "")
        parts.setdefault(head + verb, []).append(item)
    return "; ".join(head + listed([item for item in items if item]) for head, items in parts.items())


def reverted(
    space: DesignSpace, point: Mapping[str, Value], plan: Mapping[str, Value], change: FrameworkChange
) -> Point:
    """Return a point with one change undone, by restoring the plan's values."""
    return space.repaired({**point, **{name: plan[name] for name in change.names}})


def changed_clauses(plan: Framework, other: Framework) -> list[tuple[str, str, str]]:
    """Return the ID of each clause that differs between two frameworks, with its text in both.

    A missing clause has an empty text. Renaming a tier does not count as a change.
    """
    ours, others = dict(clauses(plan)), dict(clauses(other))
    one, two = plain_values(plan), plain_values(other)
    moved = {key.partition(".")[0] for key in {*one, *two} if one.get(key) != two.get(key)}
    ids = [*ours, *(each for each in others if each not in ours)]
    return [(each, ours.get(each, ""), others.get(each, "")) for each in ids if each in moved]


def gains(names: Sequence[str], before: object, after: object, short: Mapping[str, str]) -> str:
    """Return a text that gives each objective's value before and after a change."""
    parts = []
    for name in names:
        old, new = getattr(before, name), getattr(after, name)
        first, second = format_objective(name, old), format_objective(name, new)
        change = f"hardly at all ({first})" if first == second else f"from {first} to {second}"
        parts.append(f"{short[name]} {change}")
    return ", ".join(parts)


def _general(
    space: DesignSpace, name: str, before: Mapping[str, Value], after: Mapping[str, Value]
) -> FrameworkChange:
    variable = space.by_name[name]
    values = [_format_value(point[name], variable.unit) for point in (after, before)]
    clause = str(data()["general"][name]["key"]).partition(".")[0]
    return FrameworkChange((name,), clause, f"{variable.words}: {values[0]} rather than {values[1]}")


def _tier(
    space: DesignSpace, tier: str, before: Mapping[str, Value], after: Mapping[str, Value]
) -> list[FrameworkChange]:
    """Return the changes within a tier that both points have; its opening time and deadline count as one."""
    where, result = tier.replace("_", " "), []
    hours = tuple(f"{tier}.{name}" for name in ("opens", "length"))
    moved = [name for name in hours if before[name] != after[name]]
    if moved:
        result.append(FrameworkChange(tuple(moved), tier, f"{where} {_hours(before, after, tier)}"))
    for name in space.differing(before, after):
        if not name.startswith(f"{tier}.") or name in hours:
            continue
        rest, variable = name.removeprefix(f"{tier}."), space.by_name[name]
        if rest.startswith("measure."):
            measure = load_measures()[rest.removeprefix("measure.")].words
            result.append(
                FrameworkChange((name,), tier, f"{where}{ADDS if after[name] else LEAVES}{measure}")
            )
            continue
        values = [
            called_options()[str(point[name])].words
            if rest == "called"
            else _format_value(point[name], variable.unit)
            for point in (after, before)
        ]
        result.append(
            FrameworkChange((name,), tier, f"{where}, {variable.words}: {values[0]} rather than {values[1]}")
        )
    return result


def _hours(before: Mapping[str, Value], after: Mapping[str, Value], tier: str) -> str:
    new, old = (_ends(point, tier) for point in (after, before))
    verbs = ("opens at", "falls due at")
    moved = [(verb, f"{n:g} h", f"{o:g}") for verb, n, o in zip(verbs, new, old, strict=True) if n != o]
    return listed([f"{verb} {n} rather than {o}" for verb, n, o in moved])


def _ends(point: Mapping[str, Value], tier: str) -> tuple[float, float]:
    opens = float(point[f"{tier}.opens"])
    return opens, opens + float(point[f"{tier}.length"])


def _tier_count(
    names: Sequence[str], before: Mapping[str, Value], after: Mapping[str, Value]
) -> FrameworkChange:
    """Return the change that describes the tiers added or removed between two points."""
    first, second = int(before["tiers"]), int(after["tiers"])
    tiers = TIER_KEYS[min(first, second) : max(first, second)]
    named = listed([tier.replace("_", " ") for tier in tiers])
    verb = "are" if len(tiers) > 1 else "is"
    status = "left out" if second < first else f"added ({_added(after, tiers)})"
    return FrameworkChange(tuple(names), tiers[0], f"{named} {verb} {status}")


def _added(after: Mapping[str, Value], tiers: Sequence[str]) -> str:
    return "; ".join(
        f"{called_options()[str(after[f'{tier}.called'])].words}, {after[f'{tier}.trigger']}, from "
        f"{float(after[f'{tier}.opens']):g} h"
        for tier in tiers
    )


def _format_value(value: Value, unit: str) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, str):
        return value
    return f"{exact(value)} {unit}" if unit in ("h", "d") else exact(value)
