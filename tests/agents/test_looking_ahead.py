"""Test how the violator anticipates future deployment, retaliation and the response to renewed war."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.reasoning.choice import patience, window
from agents.reasoning.reliability import tier_probabilities
from environment.log import STANCES
from experiments.compiled import simulate_many
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.theory.theory_worlds import situation

RENOUNCES = {
    "endings.review_phase": 0,
    "abrogation.war_value": 60.0,
    "abrogation.peace_russia": 10.0,
    "abrogation.precision": 1000.0,
    "payoff.direct_war": -100.0,
    "measures.punishment": 0.3,
    "us.changes_per_year": 0.0,
    "us.returns_per_year": 0.0,
    "cohesion.fatigue": 0.0,
    "response.effort_fatigue": 0.0,
    "scenario.days": 31.0,
}
"""Settings under which Russia renounces the cease-fire at its first review and the US stance is fixed."""


def test_without_discounting_the_peace_has_its_full_value():
    assert patience(0.73, 0.0) == patience(0.0, 5.0) == 1.0
    assert patience(0.73, 0.73) == pytest.approx(0.5)


def test_r37_window_equals_the_discounted_rise_in_the_cost_of_war():
    ends, discount, days, half_life = 0.73, 0.4, 61.0, 90.0
    years = np.linspace(0.0, 60.0, 600_001)
    gap = np.maximum(0.0, years - days / 365.0)
    dearer = 1.0 - 2.0 ** (-365.0 * gap / half_life)
    worth = np.trapezoid(ends * np.exp(-(ends + discount) * years) * dearer, years)
    assert window(ends, discount, days, half_life) == pytest.approx(worth, rel=1e-4)
    assert window(ends, 0.0, 0.0, 0.0) == 1.0
    assert window(ends, 0.0, math.inf, half_life) == 0.0


@pytest.mark.slow
@pytest.mark.parametrize("stance", STANCES)
def test_expected_responses_to_war_match_the_simulation(stance):
    """These are the probabilities of the earlier rule. ``tests/relations/test_foresight.py`` checks the forecasts."""
    settings = {**RENOUNCES, "us.initial_stance": stance, "response.by_measure": 0}
    scenario = resolve("multi-tier", settings=settings)
    runs = simulate_many(scenario, 5, range(2000))
    came = np.asarray(runs["answers"], float)[np.array(runs["ending"]) == "abrogation"]
    at_war = tier_probabilities(scenario.world).at_war[STANCES.index(stance)]
    deployed = 20.0 * (1.0 - 2.0 ** (-30.0 / 90.0))
    feared = sum(float(np.interp(deployed, range(21), at_war[k])) for k in (1, 2))
    assert len(came) > 1500
    assert came.mean() == pytest.approx(feared, abs=0.05)


@pytest.mark.slow
def test_allowing_opportunities_during_unauthorised_fire_raises_their_rate():
    flaring = {"background.flare_up_events": 5.0, "scenario.days": 365.0}

    def met(taken: int) -> float:
        scenario = resolve("observe-only", settings=flaring | {"opportunities.under_fire": taken})
        runs = simulate_many(scenario, 5, range(60))
        return runs["opportunities"].sum() / runs["days_survived"].sum()

    assert met(1) > 1.05 * met(0)


def test_fewer_violations_are_recorded_if_the_united_states_disengages():
    away = {"us.initial_stance": "disengaged", "us.returns_per_year": 0.0, "us.changes_per_year": 0.0}
    scenarios = (resolve(settings=away | {"monitoring.us_share": share}, days=60) for share in (0.0, 0.9))
    full, less = (simulate_many(each, 5, range(30))["recorded_per_day"].mean() for each in scenarios)
    assert less < 0.3 * full


def test_retaliation_and_lost_backing_lower_the_value_of_a_violation():
    """Russia anticipates Ukrainian retaliation (R32), and Ukraine anticipates losing US backing (R27)."""

    def shelling(side: int, framework: str = "observe-only", **shown: float) -> float:
        given = {"reply.relief": 8.0, "reply.standing": 1.0} if shown.pop("answers", 0.0) else {}
        leadership = compose(resolve(framework, settings=given)).parties.leaderships[side]
        return leadership.prospects(situation(1.0, hours=24.0, **shown))[2]

    assert shelling(0, answers=1.0) < shelling(0)
    assert shelling(1, "multi-tier", at_stake=1.0) < shelling(1, "multi-tier", at_stake=0.0)
    assert shelling(1, at_stake=1.0) == shelling(1, at_stake=0.0), (
        "where nobody comes, backing is worth nothing"
    )


def test_an_attack_is_worth_less_shortly_before_the_guarantee_lapses():
    """By waiting until the guarantee lapses, Russia can avoid any response (R37)."""
    russia = compose(resolve("multi-tier")).parties.leaderships[0]
    seen = (situation(4.0, hours=4800.0, ramp=0.8, left=left) for left in (10.0, 200.0, math.inf))
    soon, later, never = (russia.prospects(each)[5] for each in seen)
    assert soon < later < never
