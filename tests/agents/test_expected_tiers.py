"""Check that each tier is delivered in simulations as often as Russia expects (R16).

These are the probabilities of the earlier rule. ``tests/relations/test_foresight.py`` checks the forecasts.
`agents.reasoning.reliability` computes the probabilities, and `environment.events` simulates the responses
independently. Each run has one scripted violation, which calls each tier once. Fatigue and doubt are switched off,
because Russia cannot observe them directly.
"""

from __future__ import annotations

import numpy as np
import pytest
from scipy import stats

from agents.reasoning.ladder import ATTACK, EXPANDED
from agents.reasoning.versions_9_to_12.probabilities import lacks_lead
from environment.engine.compiled_scenario import RUSSIA
from environment.frameworks import framework as frameworks
from environment.parameters import level_names
from environment.parties import CAME, COMING, WILL_NOT, Situation
from experiments.compiled import delivery_probabilities, simulate_many
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.support.corrections import EARLIER_STRENGTH

RUNS, LEVEL = 4000, 1e-5
"""The sample size and significance level, which detect a difference of four percentage points."""
RESPONDING = [name for name in frameworks.shipped() if frameworks.load(name).tiers]
NOT_SHOWN = {"cohesion.fatigue": 0, "response.doubt": 0, "us.returns_per_year": 0}


def drawn(number, **changes):
    random = np.random.default_rng(number)
    settings = {
        "reliability": random.uniform(0.2, 0.9),
        "reliability.ukraine": random.uniform(0.5, 1.0),
        "cohesion.in_step": random.choice([0.0, 1.0, random.random()]).item(),
        "cohesion.solidarity": random.uniform(0.0, 4.0),
        "us.initial_stance": random.choice(["disengaged", "conditional", "committed"]).item(),
        **{
            f"response.{kind}_mean_hours": random.uniform(2.0, 24.0)
            for kind in ("local", "preagreed", "adhoc")
        },
        "response.severity": random.uniform(0.0, 3.0),
        "response.war_fear": random.uniform(0.0, 12.0),
        "response.unpromised": random.uniform(0.0, 2.0),
        "war.per_exchange": random.uniform(0.02, 0.09),
        "ladder.arm": "reviews",  # no exchange of fire ends a run early
        "framework.entry.condition": "cease-fire",
        "script.window_hours": 1,
        "halting.protected_hours": 240,
        "endings.collapse_hours": 240,
    }
    return resolve(
        RESPONDING[number % len(RESPONDING)],
        "certain",
        settings | NOT_SHOWN | EARLIER_STRENGTH | changes,
        days=7,
    )


def expected_by_level(scenario):
    """Return the delivery probabilities by tier and level, which are 0 at a tier that lacks its lead."""
    if_led = delivery_probabilities(scenario)[RUSSIA].by_level
    return [np.multiply(row, not lacks_lead(scenario.world, k)) for k, row in enumerate(if_led)]


def agreement(simulated, expected):
    """Return each tier's p-value for its deliveries in `simulated`, given the probabilities in `expected`."""
    runs, found = simulate_many(simulated, 5, range(RUNS)), []
    for tier, by_level in enumerate(expected_by_level(expected), 1):
        came, failed = (int((runs[f"remembered_{kind}_{tier}"] > 0).sum()) for kind in ("kept", "failed"))
        level = simulated.values["script.level"]
        if level < ATTACK and simulated.world.tiers.trigger[tier - 1] == EXPANDED:
            assert came + failed == 0
            continue
        assert came + failed >= (RUNS if level == ATTACK else 0.8 * RUNS)  # lesser ones may go unseen
        found.append(stats.binomtest(came, came + failed, min(by_level[level], 1.0)).pvalue)
    return found


@pytest.mark.slow_cases(5)
@pytest.mark.slow
@pytest.mark.parametrize("number", range(3 * len(RESPONDING)))
def test_each_tier_is_delivered_as_often_as_russia_expects(number):
    scenario = drawn(number)
    assert min(agreement(scenario, scenario)) > LEVEL


@pytest.mark.slow
@pytest.mark.parametrize("level", [2, 3, 4])
@pytest.mark.parametrize("framework", ["multi-tier", "ad-hoc"])
def test_expected_deliveries_match_the_simulation_for_lesser_violations(framework, level):
    seen_at_once = {f"ladder.{name}.attributability": 1.0 for name in level_names()}
    scenario = drawn(
        RESPONDING.index(framework), **{"script.level": level, "response.severity": 3.0}, **seen_at_once
    )
    assert min(agreement(scenario, scenario)) > LEVEL


@pytest.mark.slow
def test_ukraine_acts_ad_hoc_as_often_as_russia_expects_whoever_backs_it():
    scenario = drawn(RESPONDING.index("ad-hoc"), **{"us.initial_stance": "disengaged"})
    assert min(agreement(scenario, scenario)) > LEVEL


def test_russia_uses_a_separate_delivery_probability_for_each_level():
    given = {"rules.russia": "rational", "beliefs.delay_discount": 0, "response.severity": 3.0}
    scenario = drawn(RESPONDING.index("multi-tier"), **given)
    russia = compose(scenario).parties.leaderships[RUSSIA]
    russia.prospects(Situation(0.0, 3, 0, 1.0, 0.0, 0.0, False, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, 0.5))
    believed = russia.record["kinds"][0]["plan"]["belief"][:3, : ATTACK + 1]
    np.testing.assert_allclose(believed, expected_by_level(scenario))
    assert np.ptp(believed[1]) > 0.05


def test_russia_plans_for_exactly_the_tiers_that_can_still_be_delivered():
    russia = compose(resolve("multi-tier", settings={"rules.russia": "rational"})).parties.leaderships[RUSSIA]
    tiers = (CAME, COMING, WILL_NOT, WILL_NOT)
    russia.prospects(Situation(0.0, 3, ATTACK, 1.0, 0.0, 0.0, False, tiers, 1.0, True, 1.0, 1.0, 0.5))
    assert russia.record["kinds"][0]["plan"]["status"][:3].tolist() == [CAME, COMING, WILL_NOT]


@pytest.mark.slow
def test_the_comparison_detects_a_wrong_reliability():
    plan = RESPONDING.index("multi-tier")
    assert min(agreement(drawn(plan, reliability=0.4), drawn(plan, reliability=0.5))) < LEVEL
