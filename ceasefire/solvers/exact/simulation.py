"""Check an optimal policy by simulation, and compare it with the built-in decision rules."""

from __future__ import annotations

import math
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from agents.reasoning.decision_rules import decision_rules
from agents.reasoning.policy import load
from analysis.estimation.deterrence import DIRECT_WAR
from analysis.estimation.estimates import Estimate
from ceasefire.solvers.exact.solution import Solution
from ceasefire.solvers.exact.solution_text import SimulationCheck
from ceasefire.solvers.games.ceasefire_parameters import shipped_stakes
from environment.parameters import defaults
from experiments.compiled import results, simulate_many
from experiments.settings.reduced import ALL_FIGHT
from experiments.settings.scenario import Scenario, resolve

NORMAL = 1.959963984540054  # two-sided 95%
type Floats = NDArray[np.float64]

YEAR = 365.0
CHECKS = 4
"""Number of runs of the optimal policy for each run of a built-in rule; checking its value needs more precision."""
ELSEWHERE: dict[str, tuple[str, ...]] = {
    "time goes by the millisecond": ("time.tick_hours",),
    "monitors watch by night as they do": ("monitoring.night",),
    "a change is seen after a delay": ("monitoring.watch_delay_hours",),
    "opportunities of any value": ("opportunities.value_points",),
    "partners may support without combat": tuple(ALL_FIGHT),
    "partners are asked again in an attack": ("response.asks_again",),
    "inquiries into ground attacks continue": ("verification.continues",),
    "Russia violates in both sectors at once": ("opportunities.at_once",),
    "unauthorised fire goes on": ("background.russia_per_day", "background.ukraine_per_day"),
}
"""Simplifications of the reduced scenario, which are removed one at a time."""


def simulate_policy(
    solution: Solution, scenario: Scenario, runs: int, seed: int, policy: Path, threads: int, elsewhere: bool
) -> SimulationCheck:
    """Simulate the optimal policy and every built-in decision rule in the reduced scenario, and return the estimates.

    Parameters
    ----------
    solution, scenario
        The solved decision problem and its reduced scenario.
    runs, seed
        Number of runs per rule, and the seed that all rules share.
    policy
        File of the policy, for the engines to read.
    threads
        Number of threads for the compiled engine.
    elsewhere
        Whether the policy is also run with each simplification of the reduced scenario removed.
    """
    load.cache_clear()
    own = {"rules.russia": str(policy)}
    rate = solution.rate

    def run(changes: Mapping[str, Any], count: int = runs) -> NDArray[Any]:
        return results(_changed(scenario, changes), seed, range(count), threads)

    solved = run(own, CHECKS * runs)["t_utility"][:, 0] * rate
    horizon = float(scenario.values["scenario.days"]) / YEAR
    regret = {
        name: _estimate(solved[:runs] - run({"rules.russia": name})["t_utility"][:, 0] * rate)
        for name in decision_rules()
    }
    year = simulate_many(_changed(scenario, {**own, "scenario.days": YEAR}), seed, range(runs))
    return SimulationCheck(
        runs=runs,
        checked=len(solved),
        seed=seed,
        solved=_estimate(solved),
        cut=_greatest(solution) * rate * math.exp(-rate * horizon),
        regret=regret,
        responders=_responders(solution, scenario, own, year, seed),
        elsewhere={
            n: _estimate(run({**own, **c})["t_utility"][:, 0] * rate)
            for n, c in (_removed() if elsewhere else ())
        },
        violence=_estimate(np.asarray(year["violence"])),
        war=_estimate(np.array([ending == DIRECT_WAR for ending in year["ending"]], float)),
        cost=_estimate(np.asarray(year["responder_cost"])),
    )


def _greatest(solution: Solution) -> float:
    """Return the maximum of the value function over all states."""
    values = solution.result.values
    return max(float(table.max(initial=0.0)) for table in (*values.places, values.neither))


def _removed() -> list[tuple[str, dict[str, Any]]]:
    """Return the name of each simplification of the reduced scenario, with the settings that remove it."""
    usual = defaults()
    return [(name, {key: usual[key] for key in keys}) for name, keys in ELSEWHERE.items()]


def _changed(scenario: Scenario, changes: Mapping[str, Any]) -> Scenario:
    return resolve(scenario.framework, scenario.name, {**_parameters(scenario), **changes})


def _parameters(scenario: Scenario) -> dict[str, Any]:
    """Return a scenario's settings, except those that change its framework."""
    return {key: value for key, value in scenario.settings.items() if not key.startswith("framework.")}


def _estimate(sample: Floats) -> Estimate:
    mean, spread = float(sample.mean()), float(sample.std(ddof=1)) if len(sample) > 1 else 0.0
    half = NORMAL * spread / math.sqrt(len(sample))
    return Estimate(mean, mean - half, mean + half, half / NORMAL)


def _responders(
    solution: Solution, scenario: Scenario, own: Mapping[str, Any], year: Mapping[str, Any], seed: int
) -> dict[str, Estimate]:
    """Estimate the partners' yearly gain from always or never responding, with the violator's policy unchanged."""
    world = solution.joint.world
    first = world.p.opportunities_first_sector - 1
    sector = float(np.mean(world.share[first : first + world.p.opportunities_sectors]))
    partners = [k for k in range(world.tiers.size) if world.tiers.partners[k]]

    def worth(changes: Mapping[str, Any]) -> Floats:
        runs = simulate_many(
            _changed(scenario, {**own, **changes, "scenario.days": YEAR}), seed, range(len(year["violence"]))
        )
        return _worth(runs, sector)

    if not partners:
        return {}
    now = _worth(year, sector)
    others: dict[str, dict[str, Any]] = {}
    for frequency, chance in (("never", 0.0), ("always", 1.0)):
        for k in partners:
            others[f"{frequency} honour tier {k + 1}"] = {f"reliability.tier_{k + 1}": chance}
        if len(partners) > 1:
            others[f"{frequency} honour any tier"] = {f"reliability.tier_{k + 1}": chance for k in partners}
    return {name: _estimate(worth(changes) - now) for name, changes in others.items()}


def _worth(runs: Mapping[str, Any], sector: float) -> Floats:
    """Return the responders' payoff in each run: minus the costs of violence, responses and direct war.

    Harm is valued per hour of violence in one sector; `sector` is that sector's share of the line.
    """
    stakes = shipped_stakes()
    hours = np.asarray(runs["violence"]) / sector * 24.0
    wars = np.array([ending == DIRECT_WAR for ending in runs["ending"]], float)
    worth: Floats = -(stakes.harm.value * hours + runs["responder_cost"] + stakes.direct_war.value * wars)
    return worth
