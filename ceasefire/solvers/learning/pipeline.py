"""Train a Russia against each arm, simulate it on fresh random numbers, and estimate what changes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from analysis.estimation.arms import Arm
from analysis.estimation.differences import plain_difference
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate, Paired
from analysis.estimation.estimators import level, linear_combination
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, QUIET_SURVIVAL
from ceasefire.solvers.learning.objective import Objective, rates_by_set, utility_per_year
from ceasefire.solvers.learning.policy import Policy, with_policy
from ceasefire.solvers.learning.search import (
    RUNS_PER_GENERATION,
    Search,
    optimise,
    training_replications,
    training_seed,
)
from experiments.compiled import columns_of, packed, results_of
from experiments.direct_runs.payoffs import pays_utility_only
from experiments.running.progress import stage
from experiments.settings.scenario import Scenario, partner_tiers, without_partners, without_response
from experiments.uncertainty.parameter_sets import COLUMN, blocks, replication_scenario, set_index

type Map = Callable[[Callable[[Any], Any], Sequence[Any]], Iterable[Any]]
type Case = tuple[str, str]
"""The key of one simulated case: Russia's policy (built-in or learned) and the arm that it faces."""

FRAMEWORK = "framework"
ARMS = (MONITORING_ONLY, UKRAINE_ALONE, FRAMEWORK)
BUILT_IN, LEARNED, WAR_PAYS = "built-in", "learned", "war-pays"
UTILITY, WITH_WAR = "utility", "utility-with-war"
PAYOFF, PAYOFF_WITH_WAR = "payoff", "payoff-with-war"
OBJECTIVES = {LEARNED: PAYOFF, WAR_PAYS: PAYOFF_WITH_WAR}
"""The quantity that each learned Russia maximises (`solvers.learning.objective`)."""
UTILITIES = {LEARNED: UTILITY, WAR_PAYS: WITH_WAR}
"""What they maximise under model version 9."""
PROFILE = {
    "collapse-minus-400": -400.0,
    "collapse-minus-200": -200.0,
    "collapse-0": 0.0,
    "collapse-plus-200": 200.0,
    "collapse-plus-400": 400.0,
}
"""Variants of the learned policy, by their weight on a collapse (`Policy.collapse`).

Russia's payoff is nearly flat in that weight, but survival is not. The survival of one learned policy therefore owes
much to where the search happened to stop.
"""
BEST, SHORTFALL = "best-weight", "shortfall"
"""The variant with the highest mean payoff in each arm, and the share of that payoff which another variant loses."""
OUTCOMES = (
    ONE_YEAR_SURVIVAL,
    QUIET_SURVIVAL,
    "attacks",
    "incursions",
    "strikes",
    "called-off",
    "intensity",
    "war",
)
"""Keys of `analysis.estimation.quantities.QUANTITIES` that are estimated beside Russia's utilities and payoffs."""
BOTH = f"{UKRAINE_ALONE} and {BUILT_IN}"
"""Baseline label of the difference in the partners' contribution between a learned and the built-in Russia."""


class Evaluation(NamedTuple):
    """The first `runs` replications of a scenario under a policy, or under the built-in agent if that is None."""

    scenario: Scenario
    policy: Policy | None
    runs: int
    seed: int


def evaluate(task: Evaluation) -> NDArray[Any]:
    """Return the raw totals of an evaluation's runs, each with the calibrated parameter set that it has in a sweep."""
    parts = []
    for block in blocks(range(task.runs)):
        records = packed(replication_scenario(task.scenario, task.seed, block.start))
        if task.policy is not None:
            records = with_policy(records, task.policy)
        parts.append(results_of(records, task.seed, block))
    return np.concatenate(parts)


class Experiment:
    """Russian policies against a framework and its two baselines, on common random numbers."""

    def __init__(self, scenario: Scenario, runs: int, seed: int, mapped: Map) -> None:
        self.runs, self.seed, self.mapped = runs, seed, mapped
        self.scenarios = dict(
            zip(ARMS, (without_response(scenario), without_partners(scenario), scenario), strict=True)
        )
        self.sets = [set_index(seed, replication, scenario.model_version) for replication in range(runs)]
        self.totals: dict[Case, NDArray[Any]] = {}
        self.arms: dict[Case, Arm] = {}
        self.objectives: dict[str, dict[str, Objective]] = {}  # by quantity and arm

    def simulate(self, what: str, policies: Mapping[Case, Policy | None]) -> None:
        """Simulate some cases, showing `what` as the progress."""
        tasks = {
            case: Evaluation(self.scenarios[case[1]], policy, self.runs, self.seed)
            for case, policy in policies.items()
        }
        for case, totals in _run(what, evaluate, tasks, self.mapped).items():
            scenario = tasks[case].scenario
            columns = columns_of(scenario, totals)
            columns |= {"replication": np.arange(self.runs), COLUMN: np.array(self.sets)}
            self.totals[case] = totals
            self.arms[case] = Arm(
                columns, float(scenario.values["scenario.days"]), partner_tiers(scenario.framework)
            )

    def set_objectives(self, generations: int) -> None:
        """Fix the credits after an ending from runs of the built-in Russia, before any policy is tried."""
        watched = self.scenarios[MONITORING_ONLY]
        war_value = utility_per_year(watched, self.totals[BUILT_IN, MONITORING_ONLY])
        for quantity, rate in {UTILITY: 0.0, WITH_WAR: war_value}.items():
            self.objectives[quantity] = dict.fromkeys(ARMS, Objective(rate, utility_only=True))
        if pays_utility_only(watched):
            return
        used = {self.seed: self.runs, training_seed(self.seed): training_replications(generations)}
        tasks = {(BUILT_IN, arm): (self.scenarios[arm], used) for arm in ARMS}
        rates = _run("built-in Russia's rates, arms", rates_by_set, tasks, self.mapped)
        self.objectives[PAYOFF] = {arm: Objective(rates[BUILT_IN, arm]) for arm in ARMS}
        self.objectives[PAYOFF_WITH_WAR] = dict.fromkeys(ARMS, self.objectives[PAYOFF][MONITORING_ONLY])

    def mean(self, quantity: str, added: Sequence[Case], subtracted: Sequence[Case] = ()) -> Paired:
        """Return the mean of a utility or payoff in some cases minus that in others, paired by replication."""
        values = np.zeros(self.runs)
        for sign, cases in ((1.0, added), (-1.0, subtracted)):
            for russia, arm in cases:
                objective = self.objectives[quantity][arm]
                values += sign * objective.values(self.scenarios[arm], self.totals[russia, arm], self.sets)
        mean = Paired.mean(values).by_block(self.arms[added[0]].blocks)
        return mean.as_difference() if subtracted else mean

    def estimate(self, quantity: str, added: Sequence[Case], subtracted: Sequence[Case]) -> Estimate:
        """Estimate any quantity in some cases minus that in others."""
        if quantity in self.objectives:
            return replace(self.mean(quantity, added, subtracted).to_estimate(), runs=self.runs)
        plus, minus = [self.arms[case] for case in added], [self.arms[case] for case in subtracted]
        return (
            linear_combination(quantity, plus, minus, plain_difference) if minus else level(quantity, plus[0])
        )

    def rows(self, russias: Iterable[str], quantities: Sequence[str]) -> list[dict[str, Any]]:
        """Return the rows of `LearningResult.estimates` with all levels and differences of some quantities."""
        return [
            _row((russia, arm), quantity, baseline, self.estimate(quantity, added, subtracted))
            for russia in russias
            for arm in ARMS
            for baseline, added, subtracted in _contrasts(russia, arm)
            for quantity in quantities
        ]


def train_and_evaluate(
    scenario: Scenario, generations: int, runs: int, seed: int, mapped: Map
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the tables `LearningResult.estimates` and `LearningResult.policies` for a framework's scenario."""
    experiment = Experiment(scenario, runs, seed, mapped)
    experiment.simulate("built-in Russia, arms", {(BUILT_IN, arm): None for arm in ARMS})
    experiment.set_objectives(generations)
    maximised = UTILITIES if pays_utility_only(scenario) else OBJECTIVES
    searches = {
        (russia, arm): Search(
            experiment.scenarios[arm], experiment.objectives[quantity][arm], generations, seed
        )
        for russia, quantity in maximised.items()
        for arm in ARMS
    }
    policies: dict[Case, Policy] = _run("learning, arms", optimise, searches, mapped)
    experiment.simulate("learned Russia, arms", policies)
    rows = experiment.rows((BUILT_IN, *maximised), (*OUTCOMES, *experiment.objectives))
    if not pays_utility_only(scenario):
        rows += _profile(experiment, policies)
    gains = {
        case: experiment.estimate(maximised[case[0]], [case], [(BUILT_IN, case[1])]) for case in policies
    }
    found = pd.DataFrame(
        {"russia": russia, "arm": arm, "succeeded": has_succeeded(gain)}
        | {"gain": gain.value, "gain_low": gain.low, "gain_high": gain.high}
        | {"war_value": searches[russia, arm].objective.mean_rate}
        | policies[russia, arm]._asdict()
        | {"search_runs": generations * RUNS_PER_GENERATION, "seed": seed}
        for (russia, arm), gain in gains.items()
    )
    return pd.DataFrame(rows), found


def _profile(experiment: Experiment, policies: Mapping[Case, Policy]) -> list[dict[str, Any]]:
    """Simulate the variants of each arm's learned policy, and return their rows of `LearningResult.estimates`."""
    variants = {
        (name, arm): policies[LEARNED, arm]._replace(collapse=weight)
        for name, weight in PROFILE.items()
        for arm in ARMS
    }
    experiment.simulate("weights on a collapse, arms", variants)
    means, shortfalls = {case: experiment.mean(PAYOFF, [case]) for case in variants}, []
    for arm in ARMS:
        cases = [(name, arm) for name in PROFILE]
        best = max(cases, key=lambda case: (means[case].value, -abs(PROFILE[case[0]])))
        experiment.totals[BEST, arm], experiment.arms[BEST, arm] = (
            experiment.totals[best],
            experiment.arms[best],
        )
        for case in cases:
            lost = means[best] - means[case]
            share = (lost / means[best]).to_estimate() if means[best].value > 0 else Estimate()
            shortfalls.append(_row(case, SHORTFALL, "", replace(share, runs=experiment.runs)))
    return experiment.rows((*PROFILE, BEST), (ONE_YEAR_SURVIVAL, "attacks", PAYOFF)) + shortfalls


def _row(case: Case, quantity: str, baseline: str, estimate: Estimate) -> dict[str, Any]:
    return {
        "russia": case[0],
        "arm": case[1],
        "quantity": quantity,
        "baseline": baseline,
        **estimate.as_row(),
    }


def has_succeeded(gain: Estimate) -> bool:
    """Return whether a learned policy's gain over the built-in agent has a 95% interval above zero.

    A tie is a failure, because a search that never leaves its starting point ties.
    """
    return bool(gain.low > 0)


def _run(
    what: str, function: Callable[[Any], Any], tasks: Mapping[Case, Any], mapped: Map
) -> dict[Case, Any]:
    step, results = stage(what, len(tasks)), {}
    for case, result in zip(tasks, mapped(function, [*tasks.values()]), strict=True):
        results[case] = result
        step(1)
    return results


def _contrasts(russia: str, arm: str) -> Iterator[tuple[str, list[Case], list[Case]]]:
    """Yield each baseline of a case, with the cases that are added and those that are subtracted."""
    own = russia, arm
    yield "", [own], []
    if russia != BUILT_IN:
        yield BUILT_IN, [own], [(BUILT_IN, arm)]
    if russia == WAR_PAYS:
        yield LEARNED, [own], [(LEARNED, arm)]
    for baseline in ARMS[: ARMS.index(arm)]:
        yield baseline, [own], [(russia, baseline)]
    if russia != BUILT_IN and arm == FRAMEWORK:
        yield BOTH, [own, (BUILT_IN, UKRAINE_ALONE)], [(russia, UKRAINE_ALONE), (BUILT_IN, arm)]
