"""A doctrine loses credibility once Russia has seen partners do less than they promised (R38)."""

import numpy as np
import pytest

from agents.reasoning.belief_view import expected_answer
from agents.reasoning.choice import lost_after
from ceasefire.game.core import Game
from environment.parties import Outlook
from experiments import compiled
from experiments.settings.scenario import resolve
from tests.agents.test_doctrine import AS_USUAL, BLUFF, MAJOR, attack, russia, scripted
from tests.support.scripted_runs import begins, ceases, play, sees

PENALTY = {"doctrine.broken_penalty": 1.0}
FORCE = {"doctrine.major": "force"}


def lost(settings, **options):
    """Return the share of the doctrine's credibility that one scripted violation has cost."""
    return float(scripted(PENALTY | settings, **options)[2]["discredit"])


def test_r38_each_broken_promise_costs_a_share_of_the_remaining_credibility():
    assert (lost_after(0.0, 1.0, 1.0), lost_after(0.0, 0.5, 0.5), lost_after(0.5, 0.5, 1.0)) == (
        1.0,
        0.25,
        0.75,
    )
    assert lost_after(0.25, 0.0, 1.0) == lost_after(0.25, 1.0, 0.0) == 0.25


@pytest.mark.parametrize(
    ("promise", "conduct"), [("force", "support"), ("force", "decline"), ("support", "decline")]
)
def test_doing_less_than_promised_costs_all_credibility(promise, conduct):
    assert lost({"doctrine.major": promise, "conduct.major": conduct}) == 1.0


def test_a_promise_that_some_states_keep_costs_part_of_its_credibility():
    some = {"conduct.major": "each", "cohesion.in_step": 0.0, "framework.tier_3.opens_hours": 120.0}
    assert 0.0 < lost({"doctrine.major": "support", "framework.tier_3.expected_hours": 120.0} | some) < 1.0


@pytest.mark.slow_cases(2)
@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "settings",
    [
        pytest.param(FORCE, id="kept"),
        pytest.param({"doctrine.major": "support", "conduct.major": "force"}, id="exceeded"),
        pytest.param({"conduct.major": "decline"}, id="nothing promised"),
        pytest.param(FORCE | {"response.preagreed_minimum_hours": 200.0}, id="late"),
        pytest.param(FORCE | {"us.initial_stance": "disengaged"}, id="disengaged United States"),
        pytest.param(FORCE | {"state.FRA.reliability": 0.0}, id="state that is not bound"),
        pytest.param(FORCE | {"response.fights_usa": 0.0}, id="lead that never fights"),
        pytest.param(
            FORCE | {"doctrine.lesser": "force", "conduct.lesser": "decline"}, id="bluff never tested"
        ),
        pytest.param(BLUFF | {"doctrine.broken_penalty": 0.0}, id="switched off"),
    ],
)
def test_no_credibility_is_lost_unless_a_promise_is_seen_broken(settings):
    assert lost(settings) == 0.0


def test_russia_sees_a_refusal_only_when_its_wait_is_over():
    seen = []

    def look(model):
        seen.append(float(model.parties.leaderships[0].record["discredit"]))

    settings = AS_USUAL | PENALTY | FORCE | {"conduct.major": "decline"}
    play(begins(0), sees(71, look), sees(73, look), ceases(100), **settings)  # the call is at 24 hours
    assert seen == [0.0, 1.0]


@pytest.mark.slow
def test_a_secret_loss_of_will_is_seen_as_a_broken_promise_and_a_public_one_is_not():
    change = FORCE | {"schedule.a.day": 0, "schedule.a.reliability": 0.0}
    assert (lost(change | {"schedule.a.public": 0}), lost(change)) == (1.0, 0.0)


@pytest.mark.slow
@pytest.mark.parametrize("wait", [0.0, 720.0])
@pytest.mark.parametrize("is_capped", [True, False])
def test_a_discredited_promise_deters_at_most_as_one_that_was_never_believed(wait, is_capped):
    settings = PENALTY | FORCE | {"doctrine.lesser": "support", "beliefs.waits_in_war_hours": wait}
    settings |= {} if is_capped else {"doctrine.caps_force": 0}
    settings |= {"reply.harm": 0.0}  # Ukraine's trust, and so its retaliation, still rests on the promise

    def values(credibility, discredit):
        leader = russia(**settings | {"doctrine.credibility": credibility})
        leader.record["discredit"] = discredit
        leader.learns(1, True, 0.0)  # experience is kept
        leader.weighs_war(Outlook(0.0, 1.0, 0.0, 0.5, True, 0.5))
        war = float(leader.record["options"][1])
        return [
            war,
            leader.prospects(attack(hours=0.0, value=10.0))[5],
            *expected_answer(leader.record, 2, MAJOR, 0.0),
        ]

    believed, discredited, ignored = values(0.7, 0.0), values(0.7, 1.0), values(0.0, 0.0)
    if is_capped:  # where Russia would expect more without a promise, it does not
        assert discredited[0] > ignored[0] and discredited[1] > ignored[1]
        assert discredited[2:] == pytest.approx(ignored[2:])
    else:
        assert discredited == pytest.approx(ignored)
    assert discredited[0] > believed[0] and discredited[1] > believed[1]


def test_credibility_returns_with_time():
    _, before, after = scripted(PENALTY | BLUFF | {"beliefs.spillover": 0.0})  # a reputation would not fade
    first, soon, later = (
        expected_answer(record, 2, MAJOR, 24.0 * days)
        for record, days in ((before, 0), (after, 6), (after, 5000))
    )
    assert soon[0] < first[0] and soon[1] < first[1] and later == pytest.approx(first)


@pytest.mark.slow
def test_the_penalty_shortens_cease_fires_after_a_bluff_and_leaves_honest_partners_alone():
    def days(settings):
        scenario = resolve(
            settings={"doctrine.broken_penalty": 0, "violator": "strongly"} | settings, days=730
        )
        return compiled.simulate_many(scenario, 1, range(100))["days_survived"]

    assert days(BLUFF | PENALTY).sum() < days(BLUFF).sum()
    honest = FORCE | {"doctrine.lesser": "support"}
    np.testing.assert_array_equal(days(honest | PENALTY), days(honest))


def test_runs_of_a_batch_do_not_inherit_lost_credibility():
    scenario = resolve(settings=BLUFF | PENALTY | {"violator": "strongly"}, days=200)
    batch = compiled.simulate_many(scenario, 1, range(8))["utility_russia"]
    alone = [compiled.simulate_many(scenario, 1, range(k, k + 1))["utility_russia"][0] for k in range(8)]
    np.testing.assert_array_equal(batch, alone)


@pytest.mark.slow
@pytest.mark.parametrize(("choice", "is_broken"), [("force", False), ("support", True)])
def test_a_player_who_breaks_the_promise_is_seen_to_and_the_saved_game_replays(choice, is_broken):
    settings = {
        "script.level": 5,
        "script.window_hours": 1.0,
        "rules.russia": "persist",
        "halting.protected_hours": 300.0,
        "us.changes_per_year": 0.0,
        "scenario.days": 12.0,
        "beliefs.waits_in_war_hours": 720.0,
        "framework.tier_2.lowest_level": 3,
    }
    game = Game("usa", settings=settings | PENALTY | FORCE, fixed_parameters=True)
    game.choose(choice)
    assert game.decision is None
    assert (game._run.leaders[0]["discredit"] > 0.0) == is_broken
    assert Game.load(game.record()).rows == game.rows
    assert game.debrief(runs=4).decisions
