"""The sizes of the Western land force and of Ukraine's army."""

import doctest

import numpy as np
import pytest

from ceasefire.documents.briefing.annexes import ANNEXES
from environment import forces
from environment.engine.compiled_scenario import RUSSIA
from environment.frameworks import framework as frameworks
from environment.talks.packages import code_of, issue_of
from experiments.compiled import live_run, run, simulate_many
from experiments.compose import compose
from experiments.designs.sampling import uncertain
from experiments.settings.scenario import resolve, without_partners, without_response
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire
from experiments.uncertainty.parameter_sets import fixed_keys, replication_scenario
from tests.support.agreement import as_bytes

LAND = "measures.reassurance_force_land"
TIER_2, MAJOR_ATTACK = 1, 5
TEMPTED = {"abrogation.peace_russia": 40.0, "readiness.initial": 1.0}
PLAN = {"guarantee": "multi-tier", "term": "15", "deployment": "rear"}


def logs(scenario, replications=3):
    return [as_bytes(run(scenario, 1, replication)) for replication in range(replications)]


def war_value(scenario):
    live = live_run(scenario, 1, 0, keep_log=False)
    live.go(1)
    return float(live.state["leaders"][RUSSIA]["war_value"])


def test_docstring_examples_run():
    failed, attempted = doctest.testmod(forces)
    assert attempted and not failed


@pytest.mark.parametrize("version", [9, 10, 11])
def test_the_defaults_change_no_scenario_and_are_not_sampled(version):
    terms = {"troops": 22_500, "army": 800_000, "army_exponent": 0, "guarantee_years": 50, "signature_day": 0}
    usual = resolve(settings={"model_version": version})
    assert resolve(settings={"model_version": version} | terms).digest() == usual.digest()
    assert terms.keys().isdisjoint([*uncertain(), *usual.canonical()["parameters"]])


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["plan", "forward-tripwire"])
@pytest.mark.parametrize(
    ("version", "on_the_line"),
    [({"model_version": 13}, {}), ({}, {"tripwire.cost": 6, "tripwire.war_weight": 2})],
    ids=["earlier", "from 15"],
)
def test_twice_the_troops_double_the_land_force_and_nothing_else(framework, version, on_the_line):
    doubled = {"denial": 0.03, "punishment": 8, "cost": 4, "war_weight": 0.4}
    by_hand = {f"{LAND}.{field}": value for field, value in doubled.items()} | {"tripwire.denial": 0.008}
    usual, larger, expected = (
        logs(resolve(framework, settings=version | each, days=120))
        for each in ({}, {"troops": 45_000}, by_hand | on_the_line)
    )
    assert larger == expected != usual


def test_a_size_multiplies_the_value_that_the_user_gives():
    given = resolve(settings={"troops": 45_000, f"{LAND}.punishment": 5}).world.tiers
    assert np.array_equal(
        given.punishment,
        resolve(settings={f"{LAND}.punishment": 10, f"{LAND}.denial": 0}).world.tiers.punishment,
    )


def test_without_troops_no_force_stands_on_the_line():
    assert resolve("forward-tripwire").world.on_line
    assert not resolve("forward-tripwire", settings={"troops": 0}).world.on_line


def test_ukraine_alone_does_not_depend_on_the_troops():
    assert (
        without_partners(resolve(settings={"troops": 60_000})).digest()
        == without_partners(resolve()).digest()
    )


def test_the_briefings_larger_force_carries_more_risk_of_war():
    cases = ANNEXES["variants"][0](frameworks.load("plan"))
    weights = [
        resolve(settings=cases[f"{size} 000 troops on land"]).world.tiers.war_weight[
            RUSSIA, TIER_2, MAJOR_ATTACK
        ]
        for size in (30, 50)
    ]
    assert weights == pytest.approx([0.2 * 30 / 22.5, 0.2 * 50 / 22.5])


def test_the_briefing_gives_terms_in_years():
    cases = ANNEXES["term"][0](frameworks.load("plan"))
    assert resolve(settings=cases["15 years: as assumed"]).values["entry.term_days"] == 5479


@pytest.mark.parametrize(("army", "factor"), [(600_000, 0.86), (450_000, 0.86**2), (1_066_667, 1 / 0.86)])
def test_the_army_scales_the_calibrated_rate_of_halting(army, factor):
    resized = resolve(settings={"army": army})
    assert not fixed_keys(resized)
    usual, scaled = (replication_scenario(each, 1, 8).world.p for each in (resolve(), resized))
    assert scaled.halting_by_ukraine == pytest.approx(factor * usual.halting_by_ukraine, rel=1e-5)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"army": 600_000}, 40 * (7**0.5 + 8**0.5) / (7**0.5 + 6**0.5)),
        ({"army": 600_000, "army_exponent": 0}, 40),
        ({"army_exponent": 1}, 40),
        ({"army": 600_000, "army_exponent": 1}, 40 * 1500 / 1300),
        ({"army": 1_400_000, "army_exponent": 1}, 40 * 1500 / 2100),
        ({"army": 1_400_000, "army_exponent": 2}, 40 * (49 + 64) / (49 + 196)),
        ({"army": 600_000, "army_exponent": 1, "war_denial": 0.5}, 20 * 1500 / 1300),
    ],
)
def test_the_exponent_scales_the_value_of_war_by_the_chance_of_winning(settings, expected):
    plan = resolve(settings={"abrogation.war_value": 40.0} | settings)
    for case in (plan, without_partners(plan), without_response(plan)):
        assert war_value(case) == pytest.approx(expected, rel=1e-5)


@pytest.mark.slow
def test_russia_renounces_more_often_against_a_smaller_army_that_deters():
    """The step must exceed 15 points, which is about four standard errors of 100 paired runs."""

    def renounced(army):
        scenario = resolve("ukraine-acts", settings=TEMPTED | {"army": army, "army_exponent": 1}, days=65)
        return np.mean(np.array(simulate_many(scenario, 1, range(100))["abrogated_by"]) == "Russia")

    assert renounced(400_000) > renounced(1_600_000) + 0.15


@pytest.mark.slow
def test_both_engines_agree():
    scenario = resolve(settings=TEMPTED | {"troops": 60_000, "army": 500_000, "army_exponent": 1}, days=65)
    for replication in range(3):
        model = compose(scenario, 1, replication)
        outcomes = model.run()
        assert as_bytes((model.log, outcomes)) == as_bytes(run(scenario, 1, replication))


@pytest.mark.slow
@pytest.mark.parametrize("army", ["600", "800"])
def test_the_army_is_that_of_the_talks(army):
    agreed = ceasefire(resolve_talks(), code_of(PLAN | {"army": army}))
    asked = resolve(settings={"army": f"{army}k", "guarantee_years": 15})
    assert asked.world.p.halting_by_ukraine == agreed.world.p.halting_by_ukraine
    assert logs(asked, 1) == logs(agreed, 1)


@pytest.mark.parametrize("term", [option.name for option in issue_of("term").options[1:]])
def test_each_term_is_that_of_the_talks(term):
    agreed = ceasefire(resolve_talks(), code_of(PLAN | {"term": term}))
    assert resolve(settings={"guarantee_years": int(term)}).digest() == agreed.digest()
