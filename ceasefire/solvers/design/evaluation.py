"""Evaluate a framework for the search, either exactly against the optimal violator or by simulation."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import numpy as np

from analysis.estimation.effects.deterrence import DIRECT_WAR
from ceasefire.solvers.design.objectives import Objectives
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.frameworks.names import PLAN

NONE: Mapping[str, Any] = {}
COARSE: Mapping[str, Any] = {
    "opportunities.value_points": 1,
    "readiness.initial": 1.0,
    "readiness.grain": 1.0,
    "readiness.wear": 0.0,
    "cohesion.fatigue_highest": 0.0,
    "us.changes_per_year": 0.0,
}
"""Settings that fix opportunity value, readiness, fatigue and US stance, so that solving takes about a second."""
COLLAPSE, DELAY = "endings.collapse_hours", "verification.delay_hours"
TICK_HOURS = 24.0


def by_the_day(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return settings that fit the solver's daily steps: collapse time rounded to days, verification within a day."""
    daily = dict(settings)
    if COLLAPSE in daily:
        daily[COLLAPSE] = max(1, round(float(daily[COLLAPSE]) / TICK_HOURS)) * TICK_HOURS
    if DELAY in daily:
        daily[DELAY] = min(float(daily[DELAY]), TICK_HOURS)
    return daily


def within_a_year(chance: float, rate: float) -> float:
    """Convert the discounted probability of an event to a one-year probability, assuming a constant hazard.

    Parameters
    ----------
    chance
        Probability that the event occurs before a random time that is exponential with the discount rate.
    rate
        Discount rate per year.
    """
    return 1.0 if chance >= 1.0 else -math.expm1(-rate * chance / (1.0 - chance))


@dataclass(frozen=True)
class ExactEvaluation:
    """Evaluates frameworks by solving for the optimal violator.

    Parameters
    ----------
    fixed
        Parameters that were set by the user.
    """

    fixed: Mapping[str, Any] = field(default_factory=dict)

    def __call__(self, framework: Framework, settings: Mapping[str, Any] = NONE) -> Objectives:
        """Return a framework's objective values against the optimal violator, with the given parameter settings."""
        from ceasefire.solvers.exact.iteration import one_thread
        from ceasefire.solvers.exact.solution import policy_outcomes, solve
        from experiments.compose import compose
        from experiments.settings.reduced import free, reduced

        scenario = reduced(framework, {**by_the_day(free(settings)), **self.fixed, **COARSE})
        responders = compose(scenario, keep_log=False).parties.responders
        with one_thread():
            solution = solve(scenario.world, responders, coarse=True, alone=True)
            outcomes = policy_outcomes(solution)
        war = within_a_year(outcomes["war"][0], solution.rate)
        return Objectives(
            solution.exploitability, outcomes["violence"][0], war, max(0.0, outcomes["cost"][0])
        )

    def check(self, scenario: str) -> None:
        """Check that the exact solver supports the user's scenario and settings.

        Raises
        ------
        BadInput
            If the scenario is not the baseline, or a setting conflicts with the reduced scenario or cannot be solved.
        """
        if scenario != "baseline":
            allowed = "baseline: the exact evaluation has its own reduced scenario (or add --simulated)"
            raise BadInput("--scenario", scenario, allowed)
        for key in self.fixed:
            if key in COARSE:
                allowed = (
                    f"no value, because the exact evaluation sets it to {COARSE[key]:g} (or add --simulated)"
                )
                raise BadInput(key, self.fixed[key], allowed, where="--set")
        self(frameworks.load("observe-only"))

    def options(self) -> tuple[str, ...]:
        """Return the command-line options that select exact evaluation: none, since it is the default."""
        return ()

    def describe(self) -> str:
        """Return a paragraph on the assumptions and numerical precision of the exact evaluation."""
        from ceasefire.solvers.exact.solution import OUTCOME_TOLERANCES

        widths = {name: 2.0 * half for name, half in OUTCOME_TOLERANCES.items()}
        return (
            "Frameworks are evaluated exactly, against the optimal violator; values are discounted and annualised. "
            "The reduced scenario has two sectors, one opportunity value, full readiness, no fatigue and a constant "
            "US stance, and ignores an open case in a sector without a violation. Every state that responds sends "
            "combat forces, inquiries can fail, and incursions gain no value. The violator knows when forces really "
            "arrive, so deadlines have no effect; use --simulated to compare them. Differences below the solver's "
            f"precision are not meaningful: {widths['violence']:g} line-days of violence, {widths['war']:g} in the "
            f"risk of direct war and {widths['cost']:g} units of effort."
        )


YEAR_DAYS = 365.0


@dataclass(frozen=True)
class SimulatedEvaluation:
    """Evaluates frameworks by simulating each of them on the same random numbers.

    Parameters
    ----------
    runs
        Cease-fires that are simulated for a framework.
    seed
        Seed of the simulations.
    scenario
        A built-in scenario's name, or the path of a scenario file.
    fixed
        Parameters that were set by the user.
    """

    runs: int
    seed: int
    scenario: str = "baseline"
    fixed: Mapping[str, Any] = field(default_factory=dict)

    def __call__(self, framework: Framework, settings: Mapping[str, Any] = NONE) -> Objectives:
        """Return a framework's objective values as means over simulated runs, with the given parameter settings."""
        from experiments.compiled import simulate_many
        from experiments.settings.scenario import resolve

        scenario = resolve(framework, self.scenario, {**settings, **self.fixed})
        runs = simulate_many(scenario, self.seed, range(self.runs))
        years = float(scenario.values["scenario.days"]) / YEAR_DAYS
        wars = np.mean([ending == DIRECT_WAR for ending in runs["ending"]])
        mean = {
            name: float(np.mean(np.asarray(runs[name]))) / years
            for name in ("utility_russia", "violence", "responder_cost")
        }
        war = float(1.0 - (1.0 - wars) ** (1.0 / years))
        return Objectives(mean["utility_russia"], mean["violence"], war, mean["responder_cost"])

    def check(self) -> None:
        """Simulate one cease-fire, so that unsupported settings are rejected before the search starts.

        Raises
        ------
        BadInput
            If the compiled engine does not support a setting.
        """
        from experiments.compiled import simulate_many
        from experiments.settings.scenario import resolve

        simulate_many(resolve(PLAN, self.scenario, self.fixed), self.seed, range(1))

    def options(self) -> tuple[str, ...]:
        """Return the command-line options that select this simulated evaluation."""
        return ("--simulated", "--runs", str(self.runs), "--scenario", self.scenario)

    def describe(self) -> str:
        """Return a description of how the objectives were simulated."""
        return (
            f"Frameworks are evaluated by simulation, as means over {self.runs} cease-fires (seed {self.seed}). "
            "Exploitability is the utility of the scenario's own Russia, not of the optimal violator."
        )
