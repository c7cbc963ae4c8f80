"""Promising less does not deter more, and deadlines still matter (R15, R16, R21)."""

import math

import numpy as np
import pytest

from agents.reasoning.choice import delay_after, promptness
from agents.reasoning.reliability import tier_probabilities
from environment.log import Event
from experiments import compiled
from experiments.settings.scenario import resolve
from tests.support.scripted_runs import begins, ceases, play

LAX = {"framework.tier_2.deadline_hours": 168.0, "framework.tier_3.deadline_hours": 216.0}
SHORT = {"framework.tier_2.deadline_hours": 48.0, "framework.tier_3.deadline_hours": 96.0}
TOKEN = {"framework.tier_2.required_strength": 0.05, "framework.tier_3.required_strength": 0.05}
EFFECTS = ("days_survived", "violations_5", "attacks_grown", "war_risk", "utility_russia")


def outcomes(settings, runs=40):
    return compiled.simulate_many(resolve(settings={"violator": "strongly", **settings}), 3, range(runs))


def belief_after(deadline, arrives):
    """Return Russia's belief in tier 2, which is called at hour 24, after a force that takes `arrives` hours."""
    settings = {
        "framework__tier_2__deadline_hours": float(deadline),
        "framework__tier_3__deadline_hours": 216.0,
        "beliefs__waits_hours": 120.0,
        "response__preagreed_minimum_hours": float(arrives),
        "beliefs__credibility": 0.7,  # a certain belief would never move
    }
    run = play(begins(0, level=4), ceases(240), **settings)
    (delivery,) = run.find(Event.TIER_DELIVERED, tier=2)
    assert bool(delivery.y) == (24 + arrives > deadline)
    return run.model.parties.leaderships[0].belief(1, 720.0)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("deadline", "kept", "missed"), [(48, 20, 40), (72, 40, 60), (120, 60, 110)])
def test_a_missed_deadline_leaves_a_lower_belief_than_a_kept_one(deadline, kept, missed):
    assert belief_after(deadline, missed) < belief_after(deadline, kept)


@pytest.mark.slow
@pytest.mark.parametrize("arrives", [10, 40, 60, 110])
def test_with_the_same_arrivals_a_laxer_deadline_never_leaves_a_higher_belief(arrives):
    beliefs = [belief_after(deadline, arrives) for deadline in (48, 72, 120, 168)]
    assert beliefs == sorted(beliefs, reverse=True) and beliefs[0] > beliefs[-1]


def test_an_expected_delay_never_falls_when_the_promise_gets_laxer():
    generator = np.random.default_rng(0)
    for _ in range(200):
        short, lax = np.sort(generator.uniform(0.0, 200.0, 2))
        for seen in generator.choice([*generator.uniform(0.0, 150.0, 3), math.inf], 6):
            short, lax = (delay_after(each, seen, 48.0, 8.0) for each in (short, lax))
            assert short <= lax


def test_each_day_of_delay_discounts_a_tier_by_the_stated_share():
    assert promptness(48.0, 0.1) == pytest.approx(0.81) and promptness(-5.0, 0.1) == 1.0


def test_russia_first_expects_a_tier_at_its_deadline_but_no_sooner_than_states_can_move():
    for deadline, delay in ((72.0, 48.0), (48.0, 30.0)):
        run = play(framework__tier_2__deadline_hours=deadline, response__preagreed_mean_hours=30.0)
        assert run.model.parties.leaderships[0].expected_delay(1, 0.0) == delay


def test_a_delay_is_remembered_and_can_be_carried_into_the_next_truce():
    faster = play(begins(0, level=4), ceases(240), carried__delay__tier_2=30.0)
    assert 0.0 < faster.outcomes["remembered_delay_2"] < 30.0
    assert play(carried__delay__tier_2=30.0).model.parties.leaderships[0].expected_delay(1, 0.0) == 78.0


@pytest.mark.slow
def test_a_lower_required_strength_changes_only_the_record():
    plan, token = outcomes({}), outcomes(TOKEN)
    for name in EFFECTS:
        np.testing.assert_allclose(plan[name], token[name], err_msg=name)
    assert token["deadlines_met"].sum() > plan["deadlines_met"].sum()


@pytest.mark.slow
def test_without_a_discount_deadlines_change_only_the_record():
    plan, lax = (outcomes({"beliefs.delay_discount": 0.0, **each}) for each in ({}, LAX))
    for name in EFFECTS:
        np.testing.assert_allclose(plan[name], lax[name], err_msg=name)
    assert lax["deadlines_missed"].sum() < plan["deadlines_missed"].sum()


@pytest.mark.slow
def test_shorter_deadlines_deter_more_attacks():
    """Each step is about 0.1 to 0.3 attacks a year, and 800 pairs have a standard error of about 0.03."""
    days, attacks = [], []
    for settings in (SHORT, {}, LAX):
        found = outcomes(settings, 800)
        attacks.append(found["violations_5"].sum())
        days.append(found["days_survived"].sum())
    short, plan, lax = np.array(attacks) / days
    assert short < plan < lax


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("reliability", [0.1, 0.41, 0.9])
@pytest.mark.parametrize("stance", ["disengaged", "conditional", "committed"])
def test_an_automatic_tier_is_at_least_as_likely_to_come_as_one_that_each_state_decides(reliability, stance):
    settings = {"reliability": reliability, "us.initial_stance": stance}
    each, automatic = (
        tier_probabilities(resolve(settings={**settings, "framework.tier_2.decision": rule}).world)
        for rule in ("each", "automatic")
    )
    for table in ("by_ramp", "by_level"):
        assert (np.array(getattr(automatic, table)[1]) >= np.array(getattr(each, table)[1]) - 1e-12).all()
    assert automatic.full[1] > 0.0


@pytest.mark.slow
def test_an_automatic_tier_is_delivered_more_often_in_simulated_cease_fires():
    each, automatic = (outcomes({"framework.tier_2.decision": rule}, 60) for rule in ("each", "automatic"))
    shares = [found["tier_2_delivered"].sum() / found["tier_2_called"].sum() for found in (each, automatic)]
    assert shares[0] < shares[1]
