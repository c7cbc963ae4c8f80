"""A doctrine binds the partners, and Russia anticipates it and learns whether it is kept (R38)."""

import numpy as np
import pytest

from agents.reasoning.belief_view import expected_answer
from agents.reasoning.choice import share_after
from agents.reasoning.reliability import tier_probabilities
from ceasefire.game.core import Game
from environment.data import tables
from environment.log import Event, record
from environment.parties import CALLED, CAME, COMING, Situation
from experiments import compiled
from experiments.compose import compose
from experiments.settings.scenario import resolve, settings_without_partners, without_partners
from tests.support.corrections import EARLIER_STRENGTH
from tests.support.scripted_runs import begins, ceases, play, sees

NO_TROOPS = {state.name for state in tables.states() if state.rules_out_troops}
AS_USUAL = {
    "reliability.tier_2": 0.41, "reliability.tier_3": 0.41, "response.fights_usa": 0.6,
    "response.fights_no_troops": 0.0,
}  # fmt: skip
BLUFF = {"doctrine.major": "force", "conduct.major": "support"}
LESSER, MAJOR = False, True


def scripted(settings, level=5, hours=110):
    """Return a run with one violation, and Russia's record before and after it."""
    seen = []

    def look(model):
        seen.append(model.parties.leaderships[0].record.copy())

    given = {key.replace(".", "__"): value for key, value in (AS_USUAL | settings).items()}
    run = play(sees(0, look), begins(1, level), ceases(hours), sees(hours + 30, look), **given)
    return run, *seen


def options(run, tier):
    return {e["actor"]: e["option"] for e in map(record, run.find(Event.OPTION_CHOSEN, tier=tier))}


def russia(**settings):
    given = {key.replace("__", "."): value for key, value in settings.items()}
    return compose(resolve(settings=given)).parties.leaderships[0]


def attack(**changes):
    seen = Situation(24.0 * 200, 4, 0, 3.0, 0.0, 0.0, False, (COMING,) * 4, 1.0, True, 1.0, 1.0, 0.5)
    return seen._replace(**changes)


def test_r38_the_expected_share_moves_from_the_prior_to_what_was_seen():
    assert share_after(0.7, 8.0, 0.0, 0.0) == 0.7
    assert share_after(1.0, 8.0, 0.0, 2.0) == 0.8  # even a certain prior gives way
    assert share_after(0.0, 8.0, 500.0, 1000.0) == pytest.approx(0.5, abs=0.005)


@pytest.mark.slow_cases(2)
@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("option", ["decline", "support", "force"])
@pytest.mark.parametrize(("kind", "level"), [("lesser", 3), ("major", 5)])
def test_partners_do_what_they_promised_within_their_pledges(kind, level, option):
    run, *_ = scripted({f"doctrine.{kind}": option}, level)
    chosen = options(run, 2)
    assert len(chosen) == 35 and chosen["France"] == option
    assert {chosen[name] for name in NO_TROOPS} == {"support" if option == "force" else option}
    assert len(run.find(Event.TIER_DELIVERED, tier=1)) == 1  # Ukraine acts under any doctrine


def test_a_doctrine_binds_neither_a_disengaged_united_states_nor_a_state_that_never_responds():
    settings = {"doctrine.major": "force", "state.FRA.reliability": 0.0, "us.stance_effect": 10.0}
    run, *_ = scripted(settings | {"us.initial_stance": "disengaged"})
    assert options(run, 3) == {"United States": "decline"}
    assert (options(run, 2)["France"], options(run, 2)["United Kingdom"]) == ("decline", "force")


@pytest.mark.slow
def test_russia_s_first_belief_mixes_the_promise_with_what_partners_usually_do():
    usual = tier_probabilities(resolve(settings=EARLIER_STRENGTH).world).full[2]
    certain = tier_probabilities(resolve(settings=EARLIER_STRENGTH | {"reliability": 1.0}).world).full[2]
    for option, if_kept in (("decline", 0.0), ("force", certain)):
        record = russia(doctrine__major=option, doctrine__credibility=0.6, **EARLIER_STRENGTH).record
        assert expected_answer(record, 2, MAJOR, 0.0)[0] == pytest.approx(0.6 * if_kept + 0.4 * usual)


@pytest.mark.slow
@pytest.mark.parametrize("option", ["decline", "force"])
def test_the_forecast_mixes_the_promise_with_what_partners_usually_do(option):
    def mean_strength(credibility):
        scenario = resolve(settings={"doctrine.major": option, "doctrine.credibility": credibility})
        forecast = tier_probabilities(scenario.world).forecasts[2][-1][5]
        return forecast.chance * forecast.strength

    doubted, believed = mean_strength(0.2), mean_strength(0.8)
    assert doubted != pytest.approx(believed)
    assert mean_strength(0.5) == pytest.approx((doubted + believed) / 2)


@pytest.mark.slow
def test_russia_anticipates_the_promise_and_not_the_conduct():
    def value(**settings):
        return russia(**settings).prospects(attack(value=10.0))[5]

    decline, support, force = (value(doctrine__major=each) for each in ("decline", "support", "force"))
    assert decline > support > force == value(doctrine__major="force", conduct__major="decline")


@pytest.mark.slow
def test_a_promise_that_nobody_believes_leaves_russia_s_values_as_they_were():
    """With tier 2 made as strong against every level, the two ways of valuing a response must agree exactly."""
    same = {"response__severity": 0.0, "response__war_fear": 0.0}
    promised = russia(doctrine__lesser="force", doctrine__major="support", doctrine__credibility=0.0, **same)
    assert promised.prospects(attack(value=10.0)) == pytest.approx(
        russia(**same).prospects(attack(value=10.0))
    )


@pytest.mark.slow
def test_the_cost_that_russia_expects_follows_the_promise_for_that_kind_of_violation():
    mild, firm = (russia(doctrine__lesser=each, doctrine__major="force") for each in ("support", "force"))
    called = attack(age=30.0, clock=30.0, confirmed=True, tiers=(CAME, CALLED, COMING, COMING))
    lesser, major = called._replace(level=3), called._replace(level=5, attack=30.0)
    assert mild.review_values(lesser)[0] > firm.review_values(lesser)[0]
    assert mild.review_values(major)[0] == pytest.approx(firm.review_values(major)[0])


@pytest.mark.slow
def test_russia_learns_from_a_bluff_and_from_a_promise_kept():
    _, before, bluffed = scripted(BLUFF | {"doctrine.broken_penalty": 0})  # see test_broken_promises.py
    _, _, kept = scripted({"doctrine.major": "force"})
    first = expected_answer(before, 2, MAJOR, 0.0)
    after_bluff, after_force = (expected_answer(each, 2, MAJOR, 140.0) for each in (bluffed, kept))
    assert after_bluff[1] == pytest.approx(first[1] * 8 / 9, rel=0.01) and after_force[1] > first[1]
    assert expected_answer(bluffed, 2, MAJOR, 24.0 * 5000)[1] == pytest.approx(first[1])  # it forgets


def test_declining_a_lesser_violation_as_promised_costs_no_credit_for_major_attacks():
    _, before, after = scripted({"doctrine.lesser": "decline", "doctrine.major": "force"}, level=3)
    assert expected_answer(after, 1, LESSER, 140.0)[0] < expected_answer(before, 1, LESSER, 0.0)[0]
    assert expected_answer(after, 1, MAJOR, 140.0) == expected_answer(before, 1, MAJOR, 0.0)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("rule", "least_rise"), [({}, 0.01), (EARLIER_STRENGTH, 0.05)], ids=["trust", "Beta"]
)
def test_a_promise_to_decline_does_not_freeze_russia_s_belief(rule, least_rise):
    """Trust multiplies the small forecast, so one response moves it less than it moves a Beta belief."""
    _, before, after = scripted({"doctrine.major": "decline", "conduct.major": "force"} | rule)
    assert expected_answer(after, 2, MAJOR, 140.0)[0] > expected_answer(before, 2, MAJOR, 0.0)[0] + least_rise


def test_during_an_attack_russia_values_the_response_that_has_arrived():
    leader, going = russia(doctrine__major="force"), []
    seen = attack(
        level=5, age=96.0, clock=96.0, attack=96.0, confirmed=True, tiers=(CAME, CAME, CAME, COMING)
    )
    for share in (0.0, 1.0):
        leader.record["facing"] = share
        going.append(leader.review_values(seen)[1])
    assert going[0] > going[1]


def test_runs_of_a_batch_do_not_inherit_what_russia_learned():
    scenario = resolve(settings=BLUFF | {"doctrine.lesser": "force", "violator": "strongly"}, days=200)
    batch = compiled.simulate_many(scenario, 1, range(8))["utility_russia"]
    alone = [compiled.simulate_many(scenario, 1, range(k, k + 1))["utility_russia"][0] for k in range(8)]
    np.testing.assert_array_equal(batch, alone)


def test_the_baselines_have_no_doctrine():
    scenario = resolve(settings=BLUFF)
    assert without_partners(scenario).digest() == without_partners(resolve()).digest()
    assert settings_without_partners(scenario, BLUFF) == {}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("promise", "choice"), [("decline", "force"), ("force", "support")])
def test_a_player_can_break_the_promise_and_russia_learns_from_it(promise, choice):
    settings = {
        "doctrine.major": promise, "script.level": 5, "script.window_hours": 1.0, "rules.russia": "persist",
        "halting.protected_hours": 300.0, "us.changes_per_year": 0.0, "scenario.days": 12.0,
        "response.preagreed_mean_hours": 1.0, "framework.deployment.half_life_days": 0.0,
        "doctrine.broken_penalty": 0.0,
    }  # fmt: skip
    game = Game("usa", settings=settings, fixed_parameters=True)
    assert game.decision.options == ("decline", "support", "force")
    before = game._run.leaders[0].copy()
    game.choose(choice)
    first, then = (expected_answer(each, 2, MAJOR, 0.0) for each in (before, game._run.leaders[0]))
    assert then[0] > first[0] and (then[1] > first[1]) == (choice == "force")
