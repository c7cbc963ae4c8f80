"""Find small improvements to the plan: change one clause at a time, and simplify frameworks that dominate it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from ceasefire.solvers.design.objectives import Evaluation, Evaluations, matrix, settings
from ceasefire.solvers.design.pareto import ObjectiveRange, beats
from ceasefire.solvers.design.space import DesignSpace
from ceasefire.solvers.design.variables import Point, Value, Variable
from ceasefire.solvers.design.wording import FrameworkChange, changes, describe_changes, reverted
from environment.frameworks.framework import TIER_KEYS

ALONE, STEP = "change", "step"
"""Labels for evaluations made to test a single change, and to simplify an improvement."""


@dataclass(frozen=True)
class SingleChange:
    """A change to one clause of the plan, with the evaluation of the resulting framework."""

    change: str
    clause: str
    entry: Evaluation


@dataclass(frozen=True)
class Improvement:
    """A framework that dominates the plan, with the changes that turn the plan into it."""

    entry: Evaluation
    changes: tuple[FrameworkChange, ...]


def alternatives(
    space: DesignSpace, plan: Mapping[str, Value], without: Sequence[str] = ()
) -> list[tuple[str, Point]]:
    """Return the points that differ from the plan in one variable, each with that variable's name.

    Numbers move to adjacent grid values, and choices take every other option. Duplicates are skipped, as are points
    that add a response measure listed in `without`.
    """
    points: list[tuple[str, Point]] = []
    for variable in space.variables:
        tier = variable.name.partition(".")[0]
        if tier in TIER_KEYS and TIER_KEYS.index(tier) >= int(plan["tiers"]):
            continue
        if _measure(variable.name) in without and not plan[variable.name]:
            continue
        for option in _others(variable, plan[variable.name]):
            point = space.repaired({**plan, variable.name: option})
            if point != plan and all(point != other for _, other in points):
                points.append((variable.name, point))
    return points


def _measure(name: str) -> str:
    """Return the response measure that a search variable switches on or off, or an empty string."""
    return name.partition(".measure.")[2]


def _others(variable: Variable, now: Value) -> list[Value]:
    """Return the values to try for one variable. No tier is added, since its clauses would be undefined."""
    place = variable.options.index(now)
    if variable.name == "tiers":
        return list(variable.options[max(0, place - 1) : place])
    if variable.kind == "number":
        return [variable.options[k] for k in (place - 1, place + 1) if 0 <= k < len(variable.options)]
    return [option for option in variable.options if option != now]


def single_changes(
    space: DesignSpace,
    plan: Mapping[str, Value],
    book: Evaluations,
    ear: Callable[[str, int], Callable[[int], Any]],
    without: Sequence[str] = (),
) -> list[SingleChange]:
    """Evaluate and return every one-variable change to the plan that adds no measure listed in `without`."""
    tried = alternatives(space, plan, without)
    step = ear("changes of one clause", len(tried))
    result = []
    entries = book.evaluate_all([space.decode(point) for _, point in tried], ALONE, step)
    for (_, point), entry in zip(tried, entries, strict=True):
        differences = changes(space, plan, point)
        result.append(SingleChange(describe_changes(differences), differences[0].clause, entry))
    return result


def nearest_improvements(
    space: DesignSpace,
    plan: Mapping[str, Value],
    own: Evaluation,
    everyone: Sequence[Evaluation],
    measured: ObjectiveRange,
    without: Sequence[str] = (),
) -> list[Improvement]:
    """Return the frameworks that dominate the plan, sorted by fewest changes and then by largest gain.

    Those that add one of the measures `without` are left out.
    """
    mine = matrix([own.objectives], measured.names)[0]
    improvements: list[tuple[int, float, str, Improvement]] = []
    for entry in everyone:
        objectives = matrix([entry.objectives], measured.names)[0]
        if not entry.framework.tiers or not _beats(objectives, mine, measured):
            continue
        point, other = space.encode(entry.framework)
        added = any(point[name] and not plan[name] for name in point if _measure(name) in without)
        if not other and not added:
            differences = tuple(changes(space, plan, point))
            gain = float(np.sum((mine - objectives) / measured.width))
            improvements.append((len(differences), -gain, entry.digest, Improvement(entry, differences)))
    return [each[-1] for each in sorted(improvements, key=lambda each: each[:3])]


def shortened(
    space: DesignSpace,
    plan: Mapping[str, Value],
    own: Evaluation,
    improvement: Improvement,
    book: Evaluations,
    measured: ObjectiveRange,
    most: int,
) -> Improvement:
    """Return an improvement without the changes that it does not need to beat the plan, in at most `most` trials."""
    mine = matrix([own.objectives], measured.names)[0]
    point, _ = space.encode(improvement.entry.framework)
    tried, again = 0, True
    while again:
        again = False
        for change in improvement.changes:
            if len(improvement.changes) == 1 or tried >= most:
                return improvement
            trial = reverted(space, point, plan, change)
            if trial in (point, plan):  # already reverted together with another change
                continue
            tried += 1
            entry = book.evaluate_all([space.decode(trial)], STEP)[0]
            if _beats(matrix([entry.objectives], measured.names)[0], mine, measured):
                point, again = trial, True
                improvement = Improvement(entry, tuple(changes(space, plan, point)))
    return improvement


def _beats(objectives: Any, reference: Any, measured: ObjectiveRange) -> bool:
    return beats(objectives, reference, measured, float(settings()["limits"]["worthwhile"]))


def proposal(
    own: Evaluation, everyone: Sequence[Evaluation], measured: ObjectiveRange, space: DesignSpace
) -> tuple[Evaluation, str]:
    """Return the framework to propose and a description of how it was chosen.

    Among the frameworks in `space` that dominate the plan, this is the best in the first objective. If there are none,
    it is the one with the lowest sum of normalised objectives.
    """
    mine = matrix([own.objectives], measured.names)[0]
    table = measured.scaled(everyone)
    raw = matrix([each.objectives for each in everyone], measured.names)
    others = [k for k, each in enumerate(everyone) if each.digest != own.digest and each.framework.tiers]
    inside = [k for k in others if not space.encode(everyone[k].framework)[1]]
    # After an immediate interruption nothing in the space has been evaluated, so use a built-in framework.
    known = inside or [k for k in others if not DesignSpace(tick=space.tick).encode(everyone[k].framework)[1]]
    above = [k for k in known if _beats(raw[k], mine, measured)]
    if above:
        chosen = min(above, key=lambda k: (*raw[k], everyone[k].digest))
        first = settings()["objectives"][measured.names[0]]["short"]
        return everyone[chosen], f"the lowest {first} of those that beat the plan"
    chosen = min(known, key=lambda k: (float(table[k].sum()), everyone[k].digest))
    return everyone[chosen], (
        "the lowest sum of normalised objectives, since no eligible framework beats the plan"
    )
