"""Compare alternating offers with the closed-form solutions of Rubinstein and Ståhl."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.talks.negotiators import BestResponse, View
from environment.talks.model import AGREED
from tests.support.talks_tables import table_of, talks_keys

GRID = 1_000


def rubinstein(first, second):
    """Return the first proposer's share in an infinite game with these discount factors (Rubinstein 1982)."""
    return (1.0 - second) / (1.0 - first * second)


def stahl(first, second, rounds):
    """Return the first proposer's share in a game with a known number of rounds (Ståhl 1972)."""
    pairs, ratio = rounds // 2, first * second
    return rubinstein(first, second) * (1.0 - ratio**pairs) + (ratio**pairs if rounds % 2 else 0.0)


def cake(crumbs, delta_own, delta_other, turns):
    """Return a view in which package i gives the proposer i of `crumbs` equal units, and the other side the rest."""
    own = np.linspace(0.0, 1.0, crumbs + 1)
    return View(own, 1.0 - own, np.ones(crumbs + 1, np.bool_), 0.0, turns, delta_own, delta_other)


@pytest.mark.parametrize(("own", "other"), [(0.9, 0.9), (0.8, 0.95), (0.95, 0.8), (0.5, 0.7)])
def test_the_best_response_offers_rubinstein_s_share(own, other):
    """Rounding to whole crumbs adds up over the turns, discounted."""
    offered = BestResponse().propose(cake(5_000, own, other, 200)) / 5_000
    assert abs(offered - rubinstein(own, other)) <= 2 / 5_000 / (1 - own * other)


@pytest.mark.parametrize(("own", "other"), [(0.5, 0.5), (0.25, 0.5), (1.0, 0.5)])
def test_best_response_matches_stahl_exactly(own, other):
    for turns in range(1, 9):
        offered = BestResponse().propose(cake(2**14, own, other, turns))
        assert offered == round(2**14 * stahl(own, other, turns))


@pytest.mark.parametrize("turns", [2, 3, 6])
def test_best_response_accepts_exactly_its_continuation_value(turns):
    view, me = cake(2**14, 0.5, 0.25, turns), BestResponse()
    least = round(2**14 * 0.5 * stahl(0.5, 0.25, turns - 1))
    assert me.accepts(view, least) and not me.accepts(view, least - 1)


def divided(gap_days, rates, rounds, breakdown=0.0, **options):
    """Run talks between two best-response negotiators, and return the first proposer and its share."""
    share = np.arange(GRID + 1) / GRID
    settings = talks_keys(protocol="alternating", russia="best-response", ukraine="best-response", rounds=1)
    settings |= talks_keys(
        session_days=gap_days, deadline_days=gap_days * rounds, breakdown_per_year=breakdown
    )
    model = table_of(np.column_stack([share, 1.0 - share]), settings, rates=rates, **options)
    first = model.progress.speaker
    agreed = model.run()
    assert model.outcome == AGREED and model.progress.rounds == 1 and model.now == 0
    return first, (agreed / GRID, 1.0 - agreed / GRID)[first]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("gap", "rates", "rounds"),
    [(6.0, (2.0, 2.0), 600), (365.0, (2.0, 2.0), 10), (30.0, (2.0, 0.5), 120), (90.0, (0.8, 1.5), 40)],
)
def test_two_best_responses_reach_the_rubinstein_division(gap, rates, rounds):
    shares = dict(divided(gap, rates, rounds, replication=replication) for replication in range(4))
    assert set(shares) == {0, 1}
    for first, share in shares.items():
        own, other = (math.exp(-rates[side] * gap / 365.0) for side in (first, 1 - first))
        slack = 2.0 / GRID / (1.0 - own * other)
        assert share == pytest.approx(rubinstein(own, other), abs=slack + (own * other) ** (rounds // 2))
        assert share == pytest.approx(stahl(own, other, rounds), abs=slack) and slack < 0.06


@pytest.mark.parametrize("rounds", [1, 2, 3, 4, 7])
def test_short_talks_reach_the_stahl_division(rounds):
    """With a deadline that is near, who has the last word counts; the clock and the rounds agree about it."""
    delta = math.exp(-1.2 * 100.0 / 365.0)
    _, share = divided(100.0, (1.2, 1.2), rounds)
    assert share == pytest.approx(stahl(delta, delta, rounds), abs=(rounds + 1) / GRID)


def test_risk_of_breakdown_acts_like_a_higher_discount_rate():
    """Breakdown at a rate is discounting at that rate more, where what is lost is the agreement (R46)."""
    risky, hasty = divided(30.0, (0.5, 0.1), 120, breakdown=1.5), divided(30.0, (2.0, 1.6), 120)
    assert abs(round(GRID * (risky[1] - hasty[1]))) <= 1


def test_the_possible_end_of_the_war_acts_like_a_higher_discount_rate():
    """The end of the war is discounting at its rate more, since there is then nothing left to gain (R44)."""
    ending = divided(60.0, (0.5, 0.1), 60, war_years=1.0 / 1.5)
    assert ending == divided(60.0, (2.0, 1.6), 60) != divided(60.0, (0.5, 0.1), 60)
