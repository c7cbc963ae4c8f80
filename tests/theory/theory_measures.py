"""Measure thresholds, frequencies and means in the compiled engine, for comparison with analytical results."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy import optimize

from environment.engine.compiled_scenario import RUSSIA
from environment.log import Event, Row
from experiments import compiled as engine
from experiments.settings.scenario import Scenario
from tests.theory.theory_worlds import BUSY, ERROR, SEED, Columns, Found, Oracle, World


@lru_cache(maxsize=8)
def _many(scenario_of: tuple[str, str], size: int) -> Columns:
    return engine.simulate_many(_KNOWN[scenario_of], SEED, range(size))


_KNOWN: dict[tuple[str, str], Scenario] = {}


def many(world: World, size: int) -> Columns:
    """Outcomes of many runs of the compiled engine, by column."""
    scenario = world.scenario()
    key = (world.framework, scenario.digest())
    _KNOWN[key] = scenario
    return _many(key, size)


def logs(world: World, size: int) -> list[list[Row]]:
    """Logs of some runs of the compiled engine."""
    scenario = world.scenario()
    return [engine.run(scenario, SEED, n)[0] for n in range(size)]


def first_choice(rows: list[Row], sector: int = BUSY) -> int:
    """What Russia orders at the first opportunity in a sector."""
    return next(
        r.level for r in rows if r.event == Event.OPPORTUNITY and (r.actor, r.sector) == (RUSSIA, sector)
    )


def indifference(
    world: World, key: str, low: float, high: float, chooses: Callable[[int], bool], steps: int = 14
) -> Found:
    """Find by bisection the value of a setting at which a rational violator's first choice changes."""

    def turned(value: float) -> bool:
        return chooses(first_choice(logs(world.but({key: value}), 1)[0]))

    before = turned(low)
    assert turned(high) != before, f"no turn between {low} and {high}"
    for _ in range(steps):
        middle = 0.5 * (low + high)
        low, high = (middle, high) if turned(middle) == before else (low, middle)
    return Found(0.5 * (low + high), 0.5 * (high - low) / high)


def share(hits: float, trials: float, expected: float) -> Found:
    """A frequency, with the standard error that its expected value implies."""
    return Found(hits / trials, math.sqrt((1 - expected) / expected / trials))


def bracket(ratios: NDArray[np.float64], yes: NDArray[np.bool_]) -> Found:
    """Return the ratio that separates yes from no decisions, asserting that the separation is perfect."""
    if ratios[yes].mean() > ratios[~yes].mean():
        low, high = ratios[~yes].max(), ratios[yes].min()
    else:
        low, high = ratios[yes].max(), ratios[~yes].min()
    assert low <= high, f"answers overlap: {low} and {high}"
    return Found(0.5 * (low + high), 0.5 * (high - low) / high)


def solved(closed_form: Callable[[float], float], value: float, low: float, high: float) -> float:
    """Return the argument between `low` and `high` at which a formula equals `value`."""
    return float(optimize.brentq(lambda x: closed_form(x) - value, low, high, xtol=1e-13))


def logistic(x: Any) -> Any:
    """The inverse of the log-odds."""
    return 1 / (1 + np.exp(-x))


def violates(level: int) -> bool:
    """Return whether the chosen level is a violation."""
    return level > 0


def threshold(
    name: str,
    says: str,
    theory: float,
    key: str,
    world_at: Callable[[float], World],
    chooses: Callable[[int], bool] = violates,
    low: float = 0.0,
    high: float = 1.0,
) -> Oracle:
    """Return a check of a decision threshold; ``world_at(x)`` is a scenario whose theoretical threshold is x."""

    def measure(size: int, off: float) -> Found:
        return indifference(world_at(theory * (1 + off)), key, low, high, chooses)

    sides = tuple(world_at(theory).but({key: theory * (1 + off)}) for off in (-ERROR, ERROR))
    return Oracle(name, says, theory, measure, sides)


def frequency(
    name: str,
    says: str,
    closed_form: Callable[[float], float],
    at: float,
    span: tuple[float, float],
    world_at: Callable[[float], World],
    hits: Callable[[Mapping[str, Any]], Any],
    full: int,
    quick: int = 0,
    sees: float = ERROR,
) -> Oracle:
    """Return a check of an event's frequency over runs against a formula of one setting."""
    theory = closed_form(at)

    def measure(size: int, off: float) -> Found:
        setting = solved(closed_form, theory * (1 + off), *span) if off else at
        columns = many(world_at(setting), size)
        return share(float(np.count_nonzero(hits(columns))), size, theory)

    return Oracle(name, says, theory, measure, (world_at(at),), quick or full, full, sees)


def moment(
    name: str,
    says: str,
    theory: float,
    world_at: Callable[[float], World],
    value: Callable[[Mapping[str, Any]], float],
    error: Callable[[int], float],
    full: int,
    quick: int = 0,
    sees: float = ERROR,
) -> Oracle:
    """Return a check of a mean or rate; ``error(runs)`` is its relative standard error."""

    def measure(size: int, off: float) -> Found:
        return Found(value(many(world_at(off), size)), error(size))

    return Oracle(name, says, theory, measure, (world_at(0.0),), quick or full, full, sees)
