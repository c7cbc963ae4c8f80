"""Russia's valuations move in the right direction, have no jumps, and match the simulated response to a war."""

import numpy as np
import pytest

from agents.russia import Russia
from environment.log import STANCES
from environment.parties import COMING, Outlook, Situation
from experiments import compiled
from experiments.compose import compose
from tests.relations.varied_scenarios import PURPOSE, over_cases, varied
from tests.support.drawn_frameworks import HOURS

ONLY_COSTS = {"measures.denial": 0.0, "tripwire.denial": 0.0, "reply.harm": 0.0, "payoff.peace_ends": 0.0}
"""Settings under which a response only costs: it neither ends a losing violation early, nor restrains Ukraine, nor
makes an early war cheaper than a later one.
"""
TINY = 1e-9


def russia_of(case):
    model = compose(case.scenario, PURPOSE)
    return model.agents.select(agent_type=Russia)[0]


def war_advantage(russia, ramp, stance):
    """Return Russia's gain from a war that is worth nothing in itself."""
    russia.weighs_war(Outlook(0.0, 0.0, 0.0, ramp, True, 0.5, stance))
    return float(russia.record["options"][1])


def valuations(case, ramp=0.5, stances=(0, 1, 2)):
    """Return Russia's values of each level at several opportunities, and of war, under some US stances."""
    russia = russia_of(case)
    values = []
    for stance in stances:
        for value in (1.0, 3.0, 8.0):
            seen = Situation(
                0.0, 3, 0, value, 0.0, 0.0, False, (COMING,) * 4, ramp, True, 1.0, 1.0, 0.5, stance=stance
            )
            values += russia.prospects(seen)
        values.append(war_advantage(russia, ramp, stance))
    return np.array(values)


def assert_never_higher(values, bound):
    assert np.max(values - bound) <= 1e-9


@over_cases
def test_a_harsher_punishment_never_raises_a_value(number):
    case = varied(number).without("state.").with_settings(ONLY_COSTS)
    assert_never_higher(valuations(case.with_settings({"measures.punishment": 1.2})), valuations(case))


@over_cases
def test_more_reliable_partners_never_raise_a_value(number):
    case = varied(number).without("state.").with_settings(ONLY_COSTS)
    # Solidarity refers to the expected share, so higher expectations alone discourage the later states (R13).
    case = case.with_settings({"cohesion.solidarity": 0.0})
    key = ("reliability.coalition", "reliability.usa")[number // 2 % 2]
    assert_never_higher(valuations(case.with_settings({key: case.settings[key] + 0.1})), valuations(case))


@over_cases
def test_more_deployment_never_raises_a_value(number):
    case = varied(number).without("state.").with_settings(ONLY_COSTS)
    assert_never_higher(valuations(case, ramp=0.6), valuations(case, ramp=0.4))


@over_cases
def test_a_firmer_us_stance_never_raises_a_value(number):
    case = varied(number).without("state.").with_settings(ONLY_COSTS)
    disengaged, conditional, committed = (valuations(case, stances=[stance]) for stance in range(3))
    assert_never_higher(conditional, disengaged)
    assert_never_higher(committed, conditional)


@over_cases
def test_values_are_continuous_where_a_mechanism_is_switched_off(number):
    keys = (
        "cohesion.in_step",
        "cohesion.solidarity",
        "halting.by_ukraine",
        "response.fights_usa",
        "response.war_fear",
    )
    # A doctrine of force binds every state that would ever fight, however rarely.
    case = varied(number).without("state.", "doctrine.", "conduct.")
    at_limit, nearby = (case.with_settings(dict.fromkeys(keys, value)) for value in (0.0, TINY))
    assert valuations(nearby) == pytest.approx(valuations(at_limit), abs=1e-3)


@over_cases
def test_values_are_continuous_as_the_partners_reliability_vanishes(number):
    keys = ("reliability.coalition", "reliability.usa")
    case = varied(number).without("state.", "doctrine.", "conduct.")
    # Each due tier adds a decision to the plan, unless it alone falls on a review (E1).
    for day, tier in enumerate(case.tiers, start=1):
        case = case.with_clauses({f"{tier}.{field}": 24.0 * day for field in HOURS})
    at_limit, nearby = (case.with_settings(dict.fromkeys(keys, value)) for value in (0.0, TINY**2))
    assert valuations(nearby) == pytest.approx(valuations(at_limit), abs=1e-3)


@over_cases
def test_a_doctrine_that_nobody_believes_leaves_the_first_values_unchanged(number):
    case = varied(number).without("state.", "doctrine.", "conduct.")
    other = case.with_settings(
        {"doctrine.lesser": "decline", "doctrine.major": "force", "doctrine.credibility": 0.0}
    )
    assert valuations(other) == pytest.approx(valuations(case))


@over_cases
def test_the_expected_cost_of_a_renunciation_is_the_simulated_mean(number):
    """With 4,000 runs, four standard errors are about a tenth of the cost."""
    first_review = {
        "endings.review_days": 1.0,
        "endings.review_phase": 0,
        "abrogation.war_value": 1e5,
        "scenario.days": 2.0,
    }
    calm = {
        "opportunities.russia_per_day": 0.0,
        "opportunities.ukraine_per_day": 0.0,
        "false_alarm.per_year": 0.0,
    }
    calm |= {"background.russia_per_day": 0.0, "background.ukraine_per_day": 0.0}
    steady = {"us.changes_per_year": 0.0, "us.returns_per_year": 0.0, "entry.signature_day": 0.0}
    plain = {
        "rules.russia": "quantal",
        "response.to_war": 1,
        "abrogation.peace_russia": 0.0,
        "payoff.peace_ends": 0.0,
    }
    # E6 adds the risks of the tiers, which is exact only for small risks.
    case = varied(number).without("doctrine.", "conduct.")
    case = case.with_settings(first_review | calm | steady | plain | {"war.per_exchange": 0.005})
    case = case.with_clauses(
        {"deployment.half_life_days": 1.0, "entry.condition": "cease-fire", "entry.days": 0.0}
    )
    stance = STANCES.index(case.settings["us.initial_stance"])
    expected = war_advantage(russia_of(case), 0.5, stance)
    runs = compiled.simulate_many(case.scenario, PURPOSE, range(4000))
    # The summed probability of war has the mean of its indicator, with less noise.
    utility = runs["utility_russia"] + case.scenario.values["payoff.direct_war"] * (
        runs["war_risk"] - runs["war_after"]
    )
    assert utility.mean() == pytest.approx(
        expected, abs=4.0 * utility.std() / np.sqrt(len(utility)) + 1e-9, rel=0.02
    )
