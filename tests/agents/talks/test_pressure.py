"""The two rules of pressure, and the record of each side's demands, on gains that are worked out by hand."""

import math
from functools import partial

import numpy as np
import pytest

from agents.talks.delegations import USMediator
from agents.talks.negotiators import Negotiator, View
from agents.talks.preference_beliefs import Prior
from environment.talks.model import AGREED
from experiments.talks.own_negotiator import CheckedNegotiator
from tests.support.talks_tables import Asked, Fixed, table_of, talks_keys

GAINS = np.array([[1.0, -0.1], [0.5, 0.6], [0.1, 1.0]])
SHORT = {"deadline_days": 4, "session_days": 1, "rounds": 1, "russia": "linear", "ukraine": "linear"}
"""Four rounds, in which a side asks for 3/4, 2/4 and 1/4 of its best gain before the final proposal."""


def talks(text, **settings):
    keys = talks_keys(**SHORT, **{"pressure": 0.4, "pressure_on_russia": 0.0, **settings})
    model = table_of(GAINS, keys, partial(Asked, texts=[text]))
    model.run()
    return model


def test_pressure_on_the_final_proposal_lowers_only_the_last_demand():
    model = talks(0)
    replies = model.table.principals[1].replies
    assert [reply.demand for reply in replies] == pytest.approx([0.75, 0.5, 0.25, -0.4])
    assert [reply.accepts for reply in replies] == [False, False, False, True] and replies[-1].is_final


def test_pressure_from_the_start_lowers_every_demand_of_the_pressed_side():
    """Ukraine's best gain over no agreement is 1.4, so it asks for 1.05, 0.7 and 0.35, which is 0.4 less over war."""
    russia, ukraine = talks(0, pressure_from="start").table.principals
    assert [reply.demand for reply in ukraine.replies] == pytest.approx([0.65, 0.3, -0.05, -0.4])
    assert [reply.gain for reply in ukraine.replies] == pytest.approx([-0.1] * 4)
    assert [reply.demand for reply in russia.replies] == pytest.approx([0.75, 0.5, 0.25, 0.0])


def test_a_pressed_side_accepts_terms_worse_than_war_before_the_final_proposal():
    model = talks(0, pressure_from="start", pressure=0.8)  # it asks for 0.55, 0.1 and then -0.35
    assert (model.outcome, model.progress.rounds) == (AGREED, 3)
    assert talks(0, pressure=0.8).progress.rounds == 4


@pytest.mark.parametrize(("rule", "own", "other"), [("final", 0.0, 0.0), ("start", 0.4, 0.2)])
def test_a_view_includes_the_pressure_on_both_sides_only_if_it_acts_from_the_start(rule, own, other):
    model = talks(1, pressure_from=rule, pressure_on_russia=0.5)
    ukraine = model.table.principals[1]
    assert ukraine.own == pytest.approx(GAINS[:, 1] + own)
    assert ukraine.other == pytest.approx(GAINS[:, 0] + other)


def test_the_mediator_expects_the_pressure_in_both_sides_gains():
    russia, ukraine = Prior([Fixed(GAINS)], pressures=(0.1, 0.4)).gains(0.0)
    assert np.ravel(russia) == pytest.approx(GAINS[:, 0] + 0.1)
    assert np.ravel(ukraine) == pytest.approx(GAINS[:, 1] + 0.4)


@pytest.mark.parametrize("rule", ["final", "start"])
@pytest.mark.parametrize("case", range(5))
def test_a_mediator_that_knows_the_stakes_ends_with_a_text_that_passes_if_there_is_one(rule, case):
    rng = np.random.default_rng(case)
    threats = rng.uniform(0.2, 0.6, 2)
    gains = rng.uniform(0.1, 1.0, (20, 2))
    gains[np.arange(20), np.arange(20) % 2] = -1.0  # no threat makes both sides accept these
    passing = rng.integers(2, 20)
    gains[passing] = -0.5 * threats
    keys = talks_keys(
        deadline_days=1,
        rounds=1,
        consistent_expectations=1,
        pressure=threats[1],
        pressure_on_russia=threats[0] / threats[1],
        pressure_from=rule,
    )
    prior = Prior([Fixed(gains)], pressures=threats if rule == "start" else (0.0, 0.0))
    model = table_of(gains, keys, lambda talks: USMediator(talks, Fixed(gains), prior))
    assert model.run() == passing


def test_an_own_offer_has_no_demand_and_talks_without_a_log_keep_no_replies():
    keys = talks_keys(**SHORT, protocol="alternating")
    model, silent = table_of(GAINS, keys), table_of(GAINS, keys, keep_log=False)
    assert model.run() == silent.run() and not silent.table.principals[0].replies
    for replies in zip(*(side.replies for side in model.table.principals), strict=True):
        [offer] = [reply for reply in replies if reply.is_own_offer]
        [answer] = [reply for reply in replies if not reply.is_own_offer]
        assert math.isnan(offer.demand) and answer.accepts == (answer.gain >= answer.demand)


def test_playing_round_by_round_gives_the_log_of_one_run():
    keys = talks_keys(**SHORT)
    whole, stepped = (table_of(GAINS, keys, partial(Asked, texts=[0])) for _ in range(2))
    whole.run()
    for played in range(1, 5):
        stepped.play_round()
        assert stepped.progress.rounds == played
    stepped.play_round()
    assert stepped.over and stepped.log == whole.log


class Counting(Negotiator):
    calls = 0

    def insists(self, view):
        self.calls += 1
        return self.calls


class Silent(Counting):
    def accepts(self, view, offer):
        return False


@pytest.mark.parametrize(("own", "demands"), [(Counting, [1, 2]), (Silent, [math.nan, math.nan])])
def test_recording_a_users_demand_never_asks_for_it_again(own, demands):
    view = View(np.array([1.5]), np.zeros(1), np.array([True]), 0.0, 5, 1.0, 1.0)
    checked = CheckedNegotiator(own, "talks.russia", "")
    recorded = []
    for _ in range(2):
        checked.accepts(view, 0)
        recorded.append(checked._latest_demand(view))
    assert recorded == pytest.approx(demands, nan_ok=True)
