"""Test how the bargaining strategies concede and learn, and how the mediator revises its proposals."""

from __future__ import annotations

from itertools import product

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from agents.talks.bargaining import Bools, Floats, Ints
from agents.talks.mediation import SingleText, objection
from agents.talks.negotiators import (
    STRATEGIES,
    Bayesian,
    BestResponse,
    Negotiator,
    TimeDependent,
    TitForTat,
    View,
)
from environment.talks.packages import Space

TURNS = 20


def view(own: Floats, other: Floats, turn: int = 0, turns: int = TURNS, free: Bools | None = None) -> View:
    """Return a negotiator's view at a given turn, counted from 0."""
    opened = np.ones(len(own), np.bool_) if free is None else free
    return View(own, other, opened, turn / turns, turns - turn, 0.95, 0.9)


def line(options: int = 101) -> tuple[Floats, Floats]:
    """Return the gains of two sides that divide 1 in equal steps."""
    own = np.linspace(0.0, 1.0, options)
    return own, own[::-1].copy()


def domain(seed: int, issues: int = 4, options: int = 4) -> tuple[Ints, list[Floats], list[Floats]]:
    """Return the packages and both sides' option values for a random additive problem with opposed interests."""
    rng = np.random.default_rng(seed)
    choices = np.array(list(product(range(options), repeat=issues)), np.int64)
    one = [np.sort(rng.uniform(0, 1, options)) for _ in range(issues)]
    two = [np.sort(rng.uniform(0, 1, options))[::-1].copy() for _ in range(issues)]
    return choices, one, two


def additive(choices: Ints, values: list[Floats], weights: Floats) -> Floats:
    worth = np.column_stack([of[choices[:, i]] for i, of in enumerate(values)])
    return np.asarray(worth @ weights)


def make(name: str, packages: int) -> Negotiator:
    """Create a negotiator by strategy name. The Bayesian one sees two issues."""
    if name in ("boulware", "conceder"):
        return STRATEGIES[name](exponent=0.2 if name == "boulware" else 5.0)
    if name == "bayesian":
        numbers = np.arange(packages)
        choices = np.column_stack([numbers % 2, numbers // 2])
        values = [np.array([0.0, 1.0]), np.linspace(0.0, 2.0, packages)]
        hypotheses = np.array([[1.0, 1.0], [2.0, 0.5], [0.0, 1.5]])
        return Bayesian(0.8, choices, values, hypotheses, 0.2)
    return STRATEGIES[name]()


whole = st.integers(-3, 6).map(float)


@pytest.mark.slow_cases(3)
@pytest.mark.slow
@pytest.mark.parametrize("name", sorted(STRATEGIES))
@given(st.data())
def test_no_negotiator_offers_or_accepts_a_vetoed_or_losing_package(name, data):
    size = data.draw(st.integers(2, 10))
    own, other = (np.array(data.draw(st.lists(whole, min_size=size, max_size=size))) for _ in range(2))
    free = np.array(data.draw(st.lists(st.booleans(), min_size=size, max_size=size)))
    offers = data.draw(st.lists(st.integers(-1, size - 1), min_size=1, max_size=6))
    me, fine = make(name, size), free & (own >= 0.0)
    for turn, offer in enumerate(offers):
        now = view(own, other, 2 * turn, 2 * len(offers), free)
        offered = me.propose(now)
        assert (offered == -1) == (not fine.any())
        assert offered == -1 or fine[offered]
        then = view(own, other, 2 * turn + 1, 2 * len(offers), free)
        me.hears(then, offer)
        taken = me.accepts(then, offer)
        assert not taken or fine[offer]
        if then.turns_left == 1:
            assert taken == (offer >= 0 and bool(fine[offer]))


@pytest.mark.parametrize("name", sorted(STRATEGIES))
def test_every_negotiator_accepts_its_best_package_immediately(name):
    own, other = line(11)
    me = make(name, 11)
    me.hears(view(own, other), 10)
    assert me.accepts(view(own, other), 10)


@pytest.mark.parametrize(("name", "exponent"), [("boulware", 1.01), ("conceder", 0.99), ("boulware", 0.0)])
def test_an_exponent_outside_the_range_of_the_strategy_is_rejected(name, exponent):
    with pytest.raises(ValueError, match="exponent"):
        STRATEGIES[name](exponent=exponent)


@pytest.mark.parametrize("exponent", [0.2, 1.0, 5.0])
@pytest.mark.parametrize("turn", [0, 5, 19])
def test_time_dependent_targets_follow_faratin(exponent, turn):
    own, other = line(1001)
    me, now = TimeDependent(exponent), view(2.0 * own, other, turn)
    target = 2.0 * (1.0 - (turn / TURNS) ** (1.0 / exponent))
    assert 2.0 * own[me.propose(now)] == pytest.approx(target, abs=0.0021)
    assert 2.0 * own[me.propose(now)] >= target - 1e-12
    following = 2.0 * (1.0 - ((turn + 1) / TURNS) ** (1.0 / exponent))
    for package in range(1001):
        if abs(2.0 * own[package] - following) > 1e-9:
            assert me.accepts(now, package) == (2.0 * own[package] >= following)


def test_offers_favour_the_other_side_then_own_gain_then_the_lowest_index():
    own = np.array([4.0, 3.0, 3.0, 3.5, 3.5, 1.0])
    other = np.array([0.0, 2.0, 5.0, 5.0, 5.0, 9.0])
    assert TimeDependent(1.0).propose(view(own, other, 5)) == 3  # target 3
    assert TimeDependent(1.0).propose(view(own, other, 0)) == 0


def test_vetoes_lower_the_target_to_the_best_remaining_package():
    own, other = line(11)
    free = np.arange(11) < 6
    assert TimeDependent(1.0).propose(view(own, other, 0, free=free)) == 5


def having_heard(*offers):
    me = TitForTat()
    for offer in offers:
        me.hears(view(*line()), offer)
    return me


def test_tit_for_tat_mirrors_concessions_and_retractions():
    offers = (10, 20, 22, 17, 17)  # in its own gains: +.10, +.02, -.05, 0
    assert [having_heard(*offers[:k]).propose(view(*line())) for k in range(1, 6)] == [100, 90, 88, 93, 93]


def test_tit_for_tat_never_concedes_beyond_the_nash_solution():
    me, now = having_heard(0, 49, 90), view(*line())
    assert me.propose(now) == 50 and me.accepts(now, 50) and not me.accepts(now, 49)
    assert having_heard(0, 49, 90, 80).propose(now) == 60  # what went beyond the bound is not owed
    assert having_heard(0, 50).propose(view(*line(), free=now.own < 0.805)) == 50  # a veto: not .80 - .50


def subgame(own: Floats, other: Floats, deltas: tuple[float, float], turns: int, mine: bool) -> int:
    """The equilibrium offer, by plain recursion over the tree of offers."""
    gains = (own, other) if mine else (other, own)
    least = 0.0
    if turns > 1:
        later = subgame(own, other, deltas, turns - 1, not mine)
        least = deltas[1 if mine else 0] * gains[1][later] if later >= 0 else 0.0
    agreed = [i for i in range(len(own)) if min(own[i], other[i]) >= 0 and gains[1][i] >= least]
    return min(agreed, key=lambda i: (-gains[0][i], -gains[1][i], i), default=-1)


@pytest.mark.slow
@given(st.data(), st.integers(1, 7))
def test_best_response_matches_a_recursive_solution(data, turns):
    size = data.draw(st.integers(2, 9))
    own, other = (np.array(data.draw(st.lists(whole, min_size=size, max_size=size))) for _ in range(2))
    now, me = view(own, other, 0, turns), BestResponse()
    expected = subgame(own, other, (0.95, 0.9), turns, True)
    if expected >= 0:
        assert me.propose(now) == expected
    least = 0.0
    if expected >= 0 and turns > 1:
        least = 0.95 * own[subgame(own, other, (0.95, 0.9), turns - 1, True)]
    for offer in range(size):
        assert me.accepts(now, offer) == bool(own[offer] >= max(0.0, least))


def test_best_response_breaks_ties_in_favour_of_the_other_side():
    own, other = np.array([5.0, 6.0, 6.0, 6.0, 2.0]), np.array([7.0, 1.0, 3.0, 3.0, 9.0])
    assert BestResponse().propose(view(own, other, 0, 1)) == 2


def test_best_response_notices_gains_modified_in_place():
    own, other = line(101)
    me = BestResponse()
    assert me.propose(view(own, other, 0, 1)) == 100
    own[100] = -1.0
    assert me.propose(view(own, other, 0, 1)) == 99


def test_bayesian_negotiator_learns_the_weights_and_makes_better_offers():
    weights, more = np.array([2.2, 0.4, 1.2, 0.2]), []
    for seed in range(5):
        choices, mine, theirs = domain(seed, options=8)  # fine enough to follow a target closely
        true = additive(choices, theirs, weights) - 1.0
        own, prior = (additive(choices, values, np.ones(4)) - 1.0 for values in (mine, theirs))
        others = 4.0 * np.random.default_rng(seed + 100).dirichlet(np.ones(4), 60)
        hypotheses = np.vstack([weights, np.ones(4), others])
        me, now = Bayesian(1.0, choices, theirs, hypotheses, 0.1), view(own, prior, TURNS // 2)
        for turn in range(TURNS):
            me.hears(view(own, prior, turn), TimeDependent(1.0).propose(view(true, own, turn)))
        distances = np.linalg.norm(hypotheses - weights, axis=1)
        assert me.posterior[0] > 10 / len(hypotheses) and me.posterior @ distances < 0.5 * distances.mean()
        assert np.linalg.norm(me.estimate(now) - true) < 0.5 * np.linalg.norm(prior - true)
        informed, blind = me.propose(now), TimeDependent(1.0).propose(now)
        assert min(own[informed], own[blind]) >= me.target(now, now.progress)
        more.append(true[informed] - true[blind])
    assert min(more) >= 0.0 and np.mean(more) > 0.3


def test_before_any_offer_the_estimate_is_the_prior_mean_over_the_reservation_value():
    choices, _, theirs = domain(1)
    hypotheses = np.array([[0.5, 1.0, 1.0, 1.0], [1.5, 1.0, 1.0, 1.0]])
    me = Bayesian(1.0, choices, theirs, hypotheses, 0.1)
    prior = additive(choices, theirs, np.ones(4)) - 0.7
    assert me.factors == pytest.approx(np.ones(4))
    assert me.estimate(view(prior, prior)) == pytest.approx(prior)


def test_the_likelihood_is_the_normal_density_about_a_linear_concession():
    choices, values = np.array([[0, 0], [0, 1], [1, 0], [1, 1]]), [np.array([0.0, 1.0])] * 2
    hypotheses, sigma = np.array([[3.0, 1.0], [1.0, 3.0]]), 0.3
    me = Bayesian(1.0, choices, values, hypotheses, sigma)
    prior = np.array([-0.5, 0.5, 0.5, 1.5])  # a reservation value of 0.5
    me.hears(view(prior, prior, 5), 2)  # gains 2.5 and 0.5 of a best of 3.5, where 0.75 of it was due
    likely = np.exp(-0.5 * ((np.array([2.5, 0.5]) / 3.5 - 0.75) / sigma) ** 2)
    assert me.posterior == pytest.approx(likely / likely.sum())
    free = np.array([True, True, True, False])
    me.hears(view(prior, prior, 10, free=free), 2)  # now the best that is open is 2.5
    likely *= np.exp(-0.5 * ((np.array([2.5, 0.5]) / 2.5 - 0.5) / sigma) ** 2)
    assert me.posterior == pytest.approx(likely / likely.sum())


def test_first_draft_favours_the_worst_off_party_then_the_mediator():
    estimates = np.array([[4.0, 1.0], [2.0, 2.0], [3.0, 2.0], [1.0, 8.0]])  # least shares .125, .25, .25, .25
    own = np.array([0.0, 0.0, 1.0, 2.0])
    choices = np.arange(4)[:, None]
    mediator = SingleText(estimates, own, Space(choices))
    assert mediator.first(np.ones(4, np.bool_), 0.0) == 1
    assert mediator.first(np.ones(4, np.bool_), 0.1) == 3
    assert mediator.first(np.array([True, True, True, False]), 0.1) == 2
    assert mediator.first(np.zeros(4, np.bool_), 0.1) == -1


def test_a_party_objects_to_the_issue_whose_change_would_help_it_most():
    choices, mine, _ = domain(2)
    weights = np.array([0.1, 3.0, 0.1, 0.1])
    gains = additive(choices, mine, weights)
    assert objection(gains, 0, Space(choices)) == 1
    assert objection(gains, int(gains.argmax()), Space(choices)) == -1


@pytest.mark.slow
@given(
    st.integers(0, 255), st.sets(st.integers(0, 255), max_size=40), st.sets(st.integers(-1, 3), max_size=3)
)
def test_a_revision_is_the_best_nearby_package_that_addresses_an_objection(text, refused, issues):
    choices, mine, theirs = domain(3)
    estimates = np.column_stack([additive(choices, v, np.ones(4)) - 1.0 for v in (mine, theirs)])
    free = np.arange(256) % 5 != 0
    mediator = SingleText(estimates, np.zeros(256), Space(choices))
    mediator.first(free, 0.5)
    named, best = issues - {-1}, -1
    least = (estimates / estimates.max(axis=0)).min(axis=1)
    for other in range(256):
        changed = {i for i in range(4) if choices[other, i] != choices[text, i]}
        fits = 1 <= len(changed) <= 2 and (not named or changed & named)
        if fits and free[other] and other not in refused and (best < 0 or least[other] > least[best]):
            best = other
    assert mediator.revise(text, dict(enumerate(issues)), refused) == best


def test_a_revision_is_never_the_text_itself():
    estimates, choices = np.array([[2.0, 2.0], [1.0, 1.0]]), np.array([[0], [1]])
    mediator = SingleText(estimates, np.zeros(2), Space(choices))
    assert mediator.revise(0, {0: -1}, ()) == 1
    assert mediator.revise(0, {0: -1}, (1,)) == -1
