"""Toy objective functions with known optima, in a small module that worker processes can import quickly."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ceasefire.solvers.design.objectives import Objectives
from ceasefire.solvers.design.space import plain_values, plan
from environment.frameworks.framework import Framework

NOTHING: Mapping[str, Any] = {}


def plain(framework: Framework, settings: Mapping[str, Any] = NOTHING) -> Objectives:
    """Return a smooth trade-off in which every measure deters and costs, and harsh measures risk war."""
    tiers = framework.tiers
    taken = [name for tier in tiers for name in tier.measures.Russia.value]
    harsh = sum(name in ("coordinated_strikes", "direct_intervention") for name in taken)
    late = sum(tier.deadline_hours.value for tier in tiers) / 24
    return Objectives(
        exploitability=100.0 / (1 + len(taken) + 3 * harsh) + late,
        violence=framework.case.quiet_hours.value / 24 + 10 * framework.breach.materiality.value,
        war=min(1.0, 0.01 * harsh + 0.02 * framework.deployment.on_line.value),
        cost=float(len(taken) + 4 * harsh),
    )


WANTED = 72.0


def planted(framework: Framework, settings: Mapping[str, Any] = NOTHING) -> Objectives:
    """Return objectives for which the only improvement on the plan is a quiet period of 72 hours."""
    ours, theirs = plain_values(plan()), plain_values(framework)
    keys = {*ours, *theirs} - {"case.quiet_hours"}
    other = sum(ours.get(key) != theirs.get(key) for key in keys)
    off = abs(framework.case.quiet_hours.value - WANTED) / 24
    return Objectives(10.0 + 10.0 * off + other, 5.0 + other, 0.1 + 0.001 * other, 7.0 + other)


FRONT = [k / 6 for k in range(7)]
"""The positions on the known Pareto front of the seven possible quiet periods."""


def known(framework: Framework, settings: Mapping[str, Any] = NOTHING) -> Objectives:
    """Return objectives whose Pareto front is exploitability + violence = 1, reached with one minimal tier."""
    x = (framework.case.quiet_hours.value - 24) / 144
    tiers = framework.tiers
    behind = 0.2 * (len(tiers) - 1) + 0.1 * sum(tier.deadline_hours.value / 24 - 1 for tier in tiers)
    behind += 0.1 * sum(len(tier.measures.Russia.value) - 1 for tier in tiers)
    behind += 0.2 * framework.deployment.on_line.value + abs(framework.breach.materiality.value - 0.2)
    return Objectives(x + behind, 1 - x + behind, 0.0, 0.0)
