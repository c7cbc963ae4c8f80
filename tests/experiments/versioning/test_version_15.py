"""The rules of model version 15: what their switch changes, and what it leaves alone."""

import numpy as np
import pytest

from agents.reasoning.choice import peace_deduction
from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from environment.errors import BadInput
from environment.log import Event
from environment.parameters import LATER_WAR, RULES_OF_15
from experiments import compiled
from experiments.designs.assumption_studies import assumption_ranges
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve, without_partners, without_response
from experiments.settings.table import all_settings
from experiments.uncertainty.parameter_sets import over_sets
from tests.relations.designs import FIXED_STANCE, NO_BREACH
from tests.support.scripted_runs import begins, play

OF_14 = {"model_version": 14}


def runs(scenario, count):
    return over_sets(compiled.simulate_many, scenario, 1, range(count))


def survival(scenario, count=200):
    return np.mean(np.asarray(runs(scenario, count)["ending"]) == "survived")


def are_identical(one, other):
    return one.keys() == other.keys() and all(
        repr(list(one[name])) == repr(list(other[name])) for name in one
    )


# The switch


def test_the_switch_is_no_setting_and_changes_the_digest():
    assert RULES_OF_15 not in {setting.key for setting in all_settings()}
    with pytest.raises(BadInput, match="a parameter of a scenario"):
        resolve(settings={RULES_OF_15: 1})
    assert resolve().digest() != resolve(settings=OF_14).digest()


@pytest.mark.parametrize("version", range(9, 15))
def test_earlier_versions_have_the_weight_in_no_digest_or_range_and_refuse_another(version):
    scenario = resolve(settings={"model_version": version})
    assert not scenario.values[RULES_OF_15] and LATER_WAR not in scenario.canonical()["parameters"]
    assert LATER_WAR not in assumption_ranges(scenario.model_version)
    with pytest.raises(BadInput, match=r"later_war.*only 0.5 under the rules of model version 14 or earlier"):
        resolve(settings={"model_version": version, LATER_WAR: 1})


def test_the_weight_is_sampled_with_the_other_assumptions():
    assert LATER_WAR in assumption_ranges()


@pytest.mark.parametrize("weight", [-1, 1.1])
def test_no_value_of_the_weight_selects_the_earlier_rule(weight):
    with pytest.raises(BadInput, match="a number from 0 to 1"):
        resolve(settings={LATER_WAR: weight})


@pytest.mark.slow
@pytest.mark.parametrize("baseline", [without_partners, without_response])
@pytest.mark.parametrize(
    ("framework", "settings"),
    [
        ("plan", {}),
        ("forward-tripwire", {"troops": 60_000, "signature_day": 60, "payoff.discount_per_year": 0.2}),
        ("two-sided", {"bad_faith": 0.5, "abrogation.peace_ukraine": 2}),
    ],
)
def test_the_baselines_have_the_runs_of_version_14(framework, settings, baseline):
    then, now = (
        resolve(framework, settings=settings | OF_14),
        resolve(framework, settings=settings | {LATER_WAR: 1}),
    )
    assert are_identical(runs(baseline(then), 24), runs(baseline(now), 24))


# The response to a war counts once


def test_r37_the_peace_loses_a_share_of_a_later_response_and_no_more_than_it_is_worth():
    assert [peace_deduction(10.0, 0.5, response) for response in (-4.0, 8.0, 30.0)] == [-2.0, 4.0, 10.0]


def threshold(settings):
    """Return the lowest value of a new war at which Russia renounces a quiet cease-fire on day 60."""
    review = {"endings.review_phase": 0, "endings.review_days": 60, "abrogation.precision": 1000}
    steady = {"readiness.initial": 1, "framework.deployment.half_life_days": 0, "payoff.peace_at_start": 1}
    settings = NO_BREACH | FIXED_STANCE | review | steady | {"abrogation.peace_russia": 60} | settings
    low, high = 30.0, 94.0
    for _ in range(9):
        value = (low + high) / 2
        _, outcomes = compiled.run(
            resolve(settings=settings | {"abrogation.war_value": value}, days=62), 1, 0
        )
        low, high = (low, value) if outcomes["ending"] == "abrogation" else (value, high)
    return (low + high) / 2


@pytest.mark.slow
def test_a_signature_just_before_a_review_moves_the_threshold_for_war_by_the_cost_of_the_response():
    def gap(settings):
        return threshold(settings | {"signature_day": 59}) - threshold(settings | {"signature_day": 61})

    cost = gap({LATER_WAR: 0})
    assert cost > 5.0
    assert gap({}) == pytest.approx(cost, abs=0.3) and gap({LATER_WAR: 1}) == pytest.approx(cost, abs=0.3)


@pytest.mark.slow
def test_a_weight_of_0_removes_only_foresight_whereas_no_later_war_also_removes_discounting():
    def alone(settings):
        return runs(resolve("ukraine-acts", settings={"payoff.discount_per_year": 0.5} | settings), 16)

    assert are_identical(alone({}), alone({LATER_WAR: 0}))
    assert not are_identical(alone({}), alone({"payoff.peace_ends": 0}))


# The force on the line, and opening hours


@pytest.mark.slow
def test_more_soldiers_on_the_line_deter_more_even_if_they_must_build_up():
    few = resolve("forward-tripwire", settings={"troops": 1000, "framework.deployment.half_life_days": 0})
    assert survival(resolve("forward-tripwire", settings={"troops": 300_000})) > survival(few) + 0.1


def responses_to_war(opens_hours, *acts, **settings):
    """Return the shares of the third tier that join a war. Every state responds, after exactly 100 hours."""
    timing = {f"framework.tier_3.{name}_hours": opens_hours for name in ("opens", "expected")}
    delay = {"response.preagreed_minimum_hours": 100, "response.preagreed_mean_hours": 0}
    run = play(*acts, **timing | delay | {"framework.tier_3.deadline_hours": 800} | settings)
    return [row.x for row in run.find(Event.WAR_ANSWERED, tier=3)]


def test_a_tier_joins_a_new_war_only_if_it_opens_and_arrives_within_the_wait():
    war = {"rules.russia": "rational", "abrogation.war_value": 1e6, "endings.review_days": 1}
    assert responses_to_war(620, **war) == [1.0]
    assert responses_to_war(621, **war) == [0.0]


def test_forces_that_are_on_their_way_at_a_collapse_keep_the_whole_wait():
    """They are called at hour 72, the cease-fire collapses at 120, and they arrive at 172."""
    unhalted = {"halting.protected_hours": 0, "halting.by_ukraine": 0, "measures.denial": 0}
    assert responses_to_war(72, begins(0), **unhalted | {"beliefs.waits_in_war_hours": 60}) == [1.0]


# The solvers


def test_the_exact_solver_refuses_a_resized_force_on_the_line_and_the_game_tree_follows_it():
    larger = {"troops": 45_000}
    with pytest.raises(BadInput, match=r"troops.*only 22500 on the contact line"):
        reduced("forward-tripwire", larger)
    usual, resized = (case_parameters(resolve("forward-tripwire", settings=s)) for s in ({}, larger))
    assert resized.forgone[4] > usual.forgone[4]


@pytest.mark.parametrize("solver", [reduced, lambda settings: case_parameters(resolve(settings=settings))])
def test_the_solvers_refuse_another_weight_of_a_later_war(solver):
    solver(settings={})
    with pytest.raises(BadInput, match=r"later_war.*only 0.5"):
        solver(settings={LATER_WAR: 1})
