"""How the search evaluates a framework: exactly, against the optimal violator, or by simulation."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import numpy as np

from analysis.effects.deterrence import DIRECT_WAR
from analysis.solvers.design.objectives import Objectives
from environment import frameworks
from environment.errors import BadInput
from environment.frameworks import Framework

NONE: Mapping[str, Any] = {}
COARSE: Mapping[str, Any] = {
    "opportunities.value_points": 1,
    "readiness.initial": 1.0,
    "readiness.grain": 1.0,
    "readiness.wear": 0.0,
    "cohesion.fatigue_highest": 0.0,
    "us.changes_per_year": 0.0,
}
"""The reduced scenario made coarser, so that a framework takes a second: one value of m, and no slow state."""
COLLAPSE, DELAY = "endings.collapse_hours", "verification.delay_hours"
TICK_HOURS = 24.0


def by_the_day(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Settings with the hours of collapse at the nearest whole day, and verification within a day."""
    daily = dict(settings)
    if COLLAPSE in daily:
        daily[COLLAPSE] = max(1, round(float(daily[COLLAPSE]) / TICK_HOURS)) * TICK_HOURS
    if DELAY in daily:
        daily[DELAY] = min(float(daily[DELAY]), TICK_HOURS)
    return daily


def within_a_year(chance: float, rate: float) -> float:
    """The chance of an event within a year, its hazard taken as constant.

    Parameters
    ----------
    chance
        That it comes before a time drawn from the exponential of the rate of discount.
    rate
        Of discount, per year.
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
        """The objectives of a framework, with parameters changed by `settings`."""
        from analysis.solvers.exact.iteration import one_thread
        from analysis.solvers.exact.solution import policy_outcomes, solve
        from experiments.compose import compose
        from experiments.reduced import free, reduced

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
        """Check that the exact evaluation can use a scenario and parameters of the user's.

        Raises
        ------
        BadInput
            Another scenario than the baseline, a parameter that the evaluation sets itself or that the reduced
            scenario freezes, or one with which nothing can be solved.
        """
        if scenario != "baseline":
            allowed = "baseline: the exact evaluation has its own reduced scenario (or add --simulated)"
            raise BadInput("--scenario", scenario, allowed)
        for key in self.fixed:
            if key in COARSE:
                allowed = f"nothing: the exact evaluation sets it to {COARSE[key]:g} (or add --simulated)"
                raise BadInput(key, self.fixed[key], allowed, where="--set")
        self(frameworks.load("observe-only"))

    def options(self) -> tuple[str, ...]:
        """The options of the command that choose this evaluation."""
        return ()

    def describe(self) -> str:
        """What the objectives are and how well they are known, in sentences."""
        from analysis.solvers.exact.solution import OUTCOME_TOLERANCES

        widths = {name: 2.0 * half for name, half in OUTCOME_TOLERANCES.items()}
        return (
            "Evaluated exactly: against the violator who does best, in the reduced scenario of two sectors at one "
            "value of an opportunity, full readiness, no fatigue, the US as at the start, the case of a sector without "
            "violation taken as closed; amounts discounted, a year. Every state that responds uses force, inquiries "
            "can fail, and incursions gain no value. This violator knows when forces really arrive, so deadlines "
            "have no effect here; use --simulated to compare them. The solution's bounds are "
            f"{widths['violence']:g} line-days, {widths['war']:g} of a chance of direct war and {widths['cost']:g} "
            "units of effort wide: smaller differences say nothing."
        )


YEAR_DAYS = 365.0


@dataclass(frozen=True)
class SimulatedEvaluation:
    """Evaluates frameworks by simulation; the same random numbers for each of them.

    Parameters
    ----------
    runs
        Cease-fires that are simulated for a framework.
    seed
        0 to 2**64 - 1.
    scenario
        A shipped scenario's name, or the path of a scenario file.
    fixed
        Parameters that were set by the user.
    """

    runs: int
    seed: int
    scenario: str = "baseline"
    fixed: Mapping[str, Any] = field(default_factory=dict)

    def __call__(self, framework: Framework, settings: Mapping[str, Any] = NONE) -> Objectives:
        """The objectives of a framework, with parameters changed by `settings`."""
        from experiments.compiled import simulate_many
        from experiments.scenario import resolve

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
        """Run one cease-fire, so that what cannot be run is refused before the search.

        Raises
        ------
        BadInput
            A parameter that the compiled engine cannot take.
        """
        from experiments.compiled import simulate_many
        from experiments.scenario import resolve

        simulate_many(resolve("multi-tier", self.scenario, self.fixed), self.seed, range(1))

    def options(self) -> tuple[str, ...]:
        """The options of the command that choose this evaluation."""
        return ("--simulated", "--runs", str(self.runs), "--scenario", self.scenario)

    def describe(self) -> str:
        """What the objectives are, in a sentence."""
        return (
            f"Evaluated by simulation: means of {self.runs} cease-fires (seed {self.seed}) against the scenario's own "
            "violator, whose utility stands in for that of the best one."
        )
