"""The policies of a Russia that learns, and what it maximises. The search itself is in test_learning_search.py."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.reasoning.ladder import ATTACK, INCURSION
from analysis.estimation.estimates import Estimate
from ceasefire.solvers.learning.objective import Objective, utility_per_year
from ceasefire.solvers.learning.pipeline import Experiment, has_succeeded
from ceasefire.solvers.learning.policy import Policy, adopt, policy_at, with_policy
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.layout import result_dtype
from environment.parties import ESCALATE, PERSIST, STOP, Situation
from environment.rules.draws import DAY
from experiments.compiled import columns_of, packed, results_of, simulate_many
from experiments.compose import compose
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import over_sets

PLAN = resolve(days=90)
RUNS = range(12)
SEEN = Situation(2000.0, 3, 0, 6.0, 0.0, 0.0, False, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, 0.5)


def outcomes(policy: Policy) -> dict:
    return columns_of(PLAN, results_of(with_policy(packed(PLAN), policy), 1, RUNS))


def russia(policy: Policy):
    agent = compose(PLAN).parties.leaderships[RUSSIA]
    adopt(agent.record, policy)
    return agent


def test_the_search_starts_at_the_built_in_agent():
    assert policy_at([0.0] * len(Policy._fields)) == Policy()
    built_in, neutral = simulate_many(PLAN, 1, RUNS), outcomes(Policy())
    differing = [name for name in built_in if not np.array_equal(built_in[name], neutral[name])]
    assert [name for name in differing if not name.endswith("_residual")] == []


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", Policy._fields)
def test_every_number_of_a_policy_changes_decisions_and_leaves_the_scenario_unchanged(name):
    before = packed(PLAN).leaders.tobytes()
    changed = [policy_at([step * (field == name) for field in Policy._fields]) for step in (-4.0, 4.0)]
    low, high = (outcomes(policy)["utility_russia"] for policy in changed)
    assert not np.array_equal(low, high)
    assert packed(PLAN).leaders.tobytes() == before


def test_biases_apply_to_the_options_that_they_name():
    assert russia(Policy(incursion=1e6)).at_opportunity(SEEN) == INCURSION
    incursion = SEEN._replace(level=INCURSION, age=24.0, clock=24.0)
    assert russia(Policy(attack=1e6)).at_review(incursion) == ESCALATE
    assert russia(Policy(attack=-1e6, persist_ground=1e5)).at_review(incursion) == PERSIST
    assert russia(Policy(persist_fire=1e6, persist_ground=-1e6)).at_review(incursion) == STOP


def test_a_russia_that_doubts_the_response_values_an_attack_more():
    values = [russia(Policy(response_odds=odds)).prospects(SEEN)[ATTACK] for odds in (0.1, 1.0, 10.0)]
    assert values[0] > values[1] > values[2]


def test_optimism_does_not_raise_the_payment_for_fire_beside_an_attack():
    sober, optimist = russia(Policy(attack=1e6)), russia(Policy(attack=1e6, value=2.0, response_odds=0.01))
    assert sober.at_opportunity(SEEN) == optimist.at_opportunity(SEEN) == ATTACK
    assert optimist.beside == sober.beside > 0
    assert optimist.adjusted


def test_the_built_in_russia_is_evaluated_on_the_runs_of_a_sweep():
    experiment, case = Experiment(PLAN, 8, 3, map), ("built-in", "framework")
    experiment.simulate("arms", {case: None})
    arm = experiment.arms[case]
    swept = over_sets(simulate_many, PLAN, 3, range(8))
    np.testing.assert_equal({name: arm.runs[name] for name in swept}, swept)
    assert list(arm.blocks) == [0] * 4 + [1] * 4


def test_war_pays_for_the_days_that_are_left():
    scenario, runs = resolve(days=365), np.zeros(2, result_dtype())
    runs["now"], runs["t_utility"][:, RUSSIA], runs["t_omitted"] = [365 * DAY, 73 * DAY], [90.0, 30.0], 1.0
    assert Objective(100.0, utility_only=True).values(scenario, runs, [3, 7]) == pytest.approx([90.0, 110.0])
    assert Objective({3: 100.0, 7: 10.0}).values(scenario, runs, [3, 7]) == pytest.approx([91.0, 39.0])
    assert utility_per_year(scenario, runs) == pytest.approx(100.0)
    runs["t_utility"] = -1.0
    assert utility_per_year(scenario, runs) == 0.0
    discounted = resolve(settings={"payoff.discount_per_year": 1.0}, days=365)
    left = math.exp(-0.2) - math.exp(-1)
    assert Objective(100.0).values(discounted, runs, [3, 7]) == pytest.approx([0.0, 100 * left])


@pytest.mark.parametrize(
    ("gain", "low", "succeeded"),
    [(9.0, 1.0, True), (9.0, -1.0, False), (0.0, 0.0, False), (9.0, math.nan, False), (-9.0, -20.0, False)],
)
def test_only_a_significant_gain_is_a_success(gain, low, succeeded):
    assert has_succeeded(Estimate(gain, low=low)) is succeeded
