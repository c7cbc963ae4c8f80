"""Train a Russia against each arm, simulate it on fresh random numbers, and estimate what changes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimates import Estimate, Paired
from analysis.estimators import level, linear_combination
from analysis.quantities import HOLDS, QUIET, Arm
from analysis.solvers.learning.objective import utility_per_year, utility_with_war
from analysis.solvers.learning.policy import Policy, with_policy
from analysis.solvers.learning.search import RUNS_PER_GENERATION, Search, optimise
from environment.outcomes import Column
from experiments.compiled import packed, simulate_packed
from experiments.parameter_sets import COLUMN, over_sets, set_index
from experiments.running.progress import stage
from experiments.scenario import Scenario, partner_tiers, without_partners, without_response

type Map = Callable[[Callable[[Any], Any], Sequence[Any]], Iterable[Any]]
type Case = tuple[str, str]
"""The key of one simulated case: Russia's policy (built-in or learned) and the arm that it faces."""

FRAMEWORK = "framework"
ARMS = (MONITORING_ONLY, UKRAINE_ALONE, FRAMEWORK)
BUILT_IN, LEARNED, WAR_PAYS = "built-in", "learned", "war-pays"
UTILITY, WITH_WAR = "utility", "utility-with-war"
OBJECTIVES = {LEARNED: UTILITY, WAR_PAYS: WITH_WAR}
"""The quantity that each learned Russia maximises (`analysis.solvers.learning.objective`)."""
OUTCOMES = (HOLDS, QUIET, "attacks", "incursions", "strikes", "called-off", "intensity", "war")
"""Keys of `analysis.quantities.QUANTITIES` that are estimated beside the two utilities."""
BOTH = f"{UKRAINE_ALONE} and {BUILT_IN}"
"""Baseline label of the difference in the partners' contribution between a learned and the built-in Russia."""


class Evaluation(NamedTuple):
    """The first `runs` replications of a scenario under a policy, or under the built-in agent if that is None."""

    scenario: Scenario
    policy: Policy | None
    runs: int
    seed: int


def evaluate(task: Evaluation) -> Arm:
    """Simulate the runs of an evaluation, each with the calibrated parameter set that it has in a sweep."""
    runs = over_sets(partial(_simulate, task.policy), task.scenario, task.seed, range(task.runs))
    runs["replication"] = np.arange(task.runs)
    runs[COLUMN] = np.array(
        [set_index(task.seed, replication, task.scenario.model_version) for replication in range(task.runs)]
    )
    return Arm(runs, float(task.scenario.values["scenario.days"]), partner_tiers(task.scenario.framework))


def _simulate(policy: Policy | None, scenario: Scenario, seed: int, block: range) -> dict[str, Column]:
    records = packed(scenario)
    return simulate_packed(scenario, records if policy is None else with_policy(records, policy), seed, block)


def train_and_evaluate(
    scenario: Scenario, generations: int, runs: int, seed: int, mapped: Map
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the tables `LearningResult.estimates` and `LearningResult.policies` for a framework's scenario."""
    scenarios = dict(
        zip(ARMS, (without_response(scenario), without_partners(scenario), scenario), strict=True)
    )
    built_in = {(BUILT_IN, arm): Evaluation(scenarios[arm], None, runs, seed) for arm in ARMS}
    arms: dict[Case, Arm] = _run("built-in Russia, arms", evaluate, built_in, mapped)
    watched = arms[BUILT_IN, MONITORING_ONLY]
    war_value = utility_per_year(scenario, watched.column("utility_russia"), watched.column("days_survived"))
    values = {LEARNED: 0.0, WAR_PAYS: war_value}
    searches = {
        (russia, arm): Search(scenarios[arm], value, generations, seed)
        for russia, value in values.items()
        for arm in ARMS
    }
    policies: dict[Case, Policy] = _run("learning, arms", optimise, searches, mapped)
    learned = {case: Evaluation(scenarios[case[1]], policy, runs, seed) for case, policy in policies.items()}
    arms |= _run("learned Russia, arms", evaluate, learned, mapped)

    def estimate(quantity: str, added: Sequence[Case], subtracted: Sequence[Case]) -> Estimate:
        plus, minus = [arms[case] for case in added], [arms[case] for case in subtracted]
        if quantity in OUTCOMES:
            return linear_combination(quantity, plus, minus) if minus else level(quantity, plus[0])
        return _utility(scenario, war_value if quantity == WITH_WAR else 0.0, plus, minus)

    estimates = pd.DataFrame(
        {"russia": russia, "arm": arm, "quantity": quantity, "baseline": baseline}
        | estimate(quantity, added, subtracted).as_row()
        for russia, arm in arms
        for baseline, added, subtracted in _contrasts(russia, arm)
        for quantity in (*OUTCOMES, UTILITY, WITH_WAR)
    )
    gains = {case: estimate(OBJECTIVES[case[0]], [case], [(BUILT_IN, case[1])]) for case in policies}
    found = pd.DataFrame(
        {"russia": russia, "arm": arm, "succeeded": has_succeeded(gain)}
        | {"gain": gain.value, "gain_low": gain.low, "gain_high": gain.high, "war_value": values[russia]}
        | policies[russia, arm]._asdict()
        | {"search_runs": generations * RUNS_PER_GENERATION, "seed": seed}
        for (russia, arm), gain in gains.items()
    )
    return estimates, found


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


def _utility(
    scenario: Scenario, war_value: float, added: Sequence[Arm], subtracted: Sequence[Arm]
) -> Estimate:
    """Estimate Russia's mean utility in some arms minus that in others, paired by replication."""
    values = np.zeros(len(added[0]))
    for sign, arms in ((1.0, added), (-1.0, subtracted)):
        for arm in arms:
            utility, days = arm.column("utility_russia"), arm.column("days_survived")
            values += sign * utility_with_war(scenario, utility, days, war_value)
    mean = Paired.mean(values).by_block(added[0].blocks).to_estimate()
    return replace(mean, runs=len(values))
