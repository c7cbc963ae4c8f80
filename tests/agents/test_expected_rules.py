"""Check that what a party expects of a rule is the mean of what the rule gives.

The means are taken over an even grid of uniform numbers, so an error of one part in a thousand is detected.
"""

import math

import numpy as np
import pytest

from agents.reasoning.choice import window
from agents.reasoning.ladder import ATTACK, PLAN, STAGE, fill_stage
from environment.engine.compiled_scenario import RUSSIA
from environment.rules.monitoring import detection_wait, mean_visibility, verification_delay
from environment.rules.tiers import (
    arrival_chance,
    deployed_share,
    halting_rate,
    halting_wait,
    mean_response_delay,
    response_delay,
)
from experiments.compiled import packed
from experiments.settings.scenario import resolve

UNIFORMS = ((np.arange(4000) + 0.5) / 4000).tolist()


def close_to(value):
    return pytest.approx(value, rel=1e-3, abs=3e-4)


@pytest.mark.slow
def test_russia_plans_with_the_mean_delay_of_verification():
    settings = {
        "verification.delay_hours": 20.0,
        "verification.delay_spread": 0.5,
        "verification.attack_hours": 6.0,
        "attribution.commission.dispute": 0.25,
        "attribution.commission.dispute_hours": 48.0,
    }
    plan = packed(resolve(settings=settings)).leaders[RUSSIA]["kinds"][0]["plan"]
    undisputed, disputed = (
        np.mean([verification_delay(20.0, 0.5, u, is_disputed, 48.0) for u in UNIFORMS])
        for is_disputed in (False, True)
    )
    assert plan["confirm_delay"] == close_to(0.75 * undisputed + 0.25 * disputed)
    assert plan["confirm_delay"] - plan["attack_sooner"] == close_to(6.0)


@pytest.mark.slow
@pytest.mark.parametrize("night", [0.0, 0.3, 1.0])
def test_the_expected_visibility_is_that_of_a_whole_day(night):
    hazard_of_a_day = -1.0 - detection_wait(0.5, night, 9.0, 24.0, math.inf)
    assert 0.5 * 24.0 * mean_visibility(night) == close_to(hazard_of_a_day)


@pytest.mark.parametrize(("minimum", "mean"), [(12.0, 24.0), (0.0, 3.0), (30.0, 0.0)])
def test_a_response_arrives_as_soon_as_the_parties_expect(minimum, mean):
    delays = np.array([response_delay(minimum, mean, u) for u in UNIFORMS])
    assert mean_response_delay(minimum, mean) == close_to(delays.mean())
    for hours in (6.0, 30.0, 72.0):
        assert arrival_chance(minimum, mean, hours) == close_to(np.mean(delays <= hours))


@pytest.mark.slow
@pytest.mark.parametrize(("level", "denial"), [(2, 0.03), (ATTACK, 0.03 - 0.01 + 0.004)])
def test_a_violation_is_halted_as_soon_as_the_violator_expects(level, denial):
    plan, stage = np.zeros(1, PLAN)[0], np.zeros(1, STAGE)[0]
    plan["tiers"], plan["base_rate"], plan["defence"] = 1, 0.02 * 1.5, 0.004
    plan["denial"][0], plan["local"][0], plan["resistance"] = 0.03, 0.01, 2.0
    fill_stage(plan, stage, 24.0, 1)
    rate = halting_rate(0.02, 1.5, denial, 2.0)
    waits = np.array([halting_wait(-math.log1p(-u), 0.0, rate) for u in UNIFORMS])
    assert stage["goes"][1, level] == close_to(np.mean(waits > 24.0))
    assert stage["hours"][1, level] == close_to(np.minimum(waits, 24.0).mean())


@pytest.mark.parametrize("half_life", [0.0, 90.0])
def test_a_future_war_meets_the_deployed_force_that_russia_expects(half_life):
    war_rate, discount, entry_day = 0.4, 0.1, 60.0
    years = [-math.log1p(-u) / war_rate for u in UNIFORMS]
    shares = [
        math.exp(-discount * year) * deployed_share(365.0 * year - entry_day, half_life) for year in years
    ]
    assert window(war_rate, discount, entry_day, half_life) == close_to(np.mean(shares))
