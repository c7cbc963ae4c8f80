"""Test each state's probability of responding (r), the strength that arrives, and a tier's delivery probability (R_k).

`test_expected_tiers.py` and `theory_cohesion.py` check that simulated tiers are delivered with probability R_k.
"""

from __future__ import annotations

import itertools
import math
from functools import cache, partial
from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy import special, stats

from agents.circumstances import solidarity_effect
from agents.reasoning.ladder import ATTACK
from agents.reasoning.reliability import by_one_draw, tier_probabilities
from agents.reasoning.strength import reaches, strength_distribution, strength_in_step
from agents.reasoning.versions_9_to_12.probabilities import roster
from environment.data import tables
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.compiler.kernel import uncompiled
from environment.log import FIRST_STATE, Event
from environment.parties import AT_START
from environment.rules.slow import backing, decayed, next_stance, will_after_step
from environment.rules.tiers import (
    BREACH,
    EXPANDED,
    PERSIST,
    commitment_probability,
    commitment_shift,
    contribution,
    deployed_share,
    is_delivered,
    response_delay,
    tier_time,
    trigger_holds,
)
from experiments.settings.scenario import resolve
from tests.theory import theory_cohesion
from tests.theory.theory_measures import logs

HOUR = 3_600_000
EVIDENCE = (0.22, 0.41, 0.50, 0.745)
COALITION = tuple(s for s in tables.states() if s.group == "coalition")


@pytest.mark.slow
@settings(deadline=None)
@given(st.floats(0.001, 0.999), st.floats(-40, 40))
def test_commitment_is_logit_in_the_shift_and_exact_at_0_at_1_and_at_the_reference_state(r, shift):
    assert commitment_probability(r, shift) == pytest.approx(
        special.expit(special.logit(r) + shift), rel=1e-12
    )
    assert (commitment_probability(0.0, shift), commitment_probability(1.0, shift)) == (0.0, 1.0)
    assert commitment_probability(r, 0.0) == r


def test_r13_each_term_shifts_the_log_odds_in_its_own_direction():
    signs = dict.fromkeys(("will", "solidarity", "backing", "stakes", "record"), 1)
    signs |= dict.fromkeys(("exposure", "fatigue", "doubt"), -1)
    none = dict.fromkeys(signs, 0.0)
    assert commitment_shift(**none) == 0.0
    for term, sign in signs.items():
        assert commitment_shift(**none | {term: 0.7}) == pytest.approx(0.7 * sign)
    others = SimpleNamespace(share=0.5, expected_share=0.2)
    assert uncompiled(solidarity_effect)(SimpleNamespace(cohesion_solidarity=2.0), others) == pytest.approx(
        0.6
    )


def by_enumeration(r, weights, shifts, in_time, solidarity, lead, quorum):
    """Return the distribution of arriving strength by enumerating who commits and who arrives."""
    total, out = sum(weights), np.zeros(sum(weights) + 1)
    for commits in itertools.product((0, 1), repeat=len(weights)):
        mass, committed, before = 1.0, 0, 0
        for i, yes in enumerate(commits):
            expected = r * before
            if lead and i:
                expected = weights[0] + r * (before - weights[0])
            odds = math.log(r / (1 - r)) + shifts[i] + solidarity * (committed - expected) / total
            p = 1 / (1 + math.exp(-odds))
            if lead and i and not commits[0]:
                p = 0.0
            mass *= p if yes else 1 - p
            committed += weights[i] * yes
            before += weights[i]
        if mass == 0.0:
            continue
        if committed < quorum * total - 1e-9:
            out[0] += mass
            continue
        who = [i for i, yes in enumerate(commits) if yes]
        for arrives in itertools.product((0, 1), repeat=len(who)):
            chance = mass
            for i, here in zip(who, arrives, strict=True):
                chance *= in_time[i] if here else 1 - in_time[i]
            out[sum(weights[i] for i, here in zip(who, arrives, strict=True) if here)] += chance
    return out


STATES = st.lists(st.tuples(st.integers(1, 9), st.floats(-2, 2), st.floats(0, 1)), min_size=1, max_size=6)
RULES = st.tuples(st.sampled_from([0.0, 2.0, 6.0]), st.booleans(), st.sampled_from([0.0, 0.4, 0.7, 1.0]))
"""Solidarity, whether there is a lead, and the quorum."""


@pytest.mark.slow
@given(STATES, st.floats(0.02, 0.98), RULES)
@settings(max_examples=60, deadline=None)
def test_strength_equals_brute_force(states, r, rule):
    columns = [np.array(column) for column in zip(*states, strict=True)]
    found = strength_distribution(np.full(len(states), r), *columns, *rule)
    np.testing.assert_allclose(found, by_enumeration(r, *columns, *rule), atol=1e-12)


@pytest.mark.parametrize(("r", "odds"), [(1 / 3, 0.5683), (0.5, 0.9786), (0.22, 0.1039)])
def test_r16_quorum_probabilities_match_the_binomial_distribution(r, odds):
    """T13: ten of thirty equal states."""
    ones, zeros = np.ones(30, np.int64), np.zeros(30)
    found = strength_distribution(np.full(30, r), ones, zeros, np.ones(30), 0.0, False, 0.0)
    assert reaches(found, 1.0, 10.0) == pytest.approx(odds, abs=1e-4)
    assert reaches(found, 1.0, 10.0) == pytest.approx(stats.binom.sf(9, 30, r), abs=1e-12)
    decided = strength_distribution(np.full(30, r), ones, zeros, np.ones(30), 0.0, False, 10 / 30)
    assert reaches(decided, 1.0, 1.0) == pytest.approx(odds, abs=1e-4), "as a quorum, nobody acts below it"


def test_the_probability_of_sufficient_strength_rises_with_deployment():
    even = np.full(11, 1 / 11)
    assert reaches(even, 1.0, 4.0) == pytest.approx(7 / 11)
    assert reaches(even, 0.5, 4.0) == pytest.approx(3 / 11)
    assert reaches(even, 0.0, 4.0) == 0.0
    assert reaches(even, 0.0, 0.0) == pytest.approx(1.0)


@cache
def spread(r: float, solidarity: float) -> tuple[float, float]:
    """Return the mean and variance of the coalition's committed share of weight in the reference case."""
    weights = np.array([s.weight for s in COALITION])
    found = strength_distribution(np.full(35, r), weights, np.zeros(35), np.ones(35), solidarity, False, 0.0)
    share = np.arange(len(found)) / weights.sum()
    mean = float(found @ share)
    return mean, float(found @ (share - mean) ** 2)


@pytest.mark.parametrize("r", EVIDENCE)
def test_a_cascade_changes_the_spread_and_not_the_mean(r):
    means, variances = zip(*(spread(r, s) for s in (0.0, 1.0, 2.0, 4.0)), strict=True)
    assert means[0] == pytest.approx(r, abs=1e-12)
    for mean, solidarity in zip(means, (0.0, 1.0, 2.0, 4.0), strict=True):
        assert mean == pytest.approx(r, abs=0.02 if solidarity <= 2.0 else 0.05)
    assert all(a < b for a, b in itertools.pairwise(variances))
    assert variances[2] > 1.1 * variances[0]


def test_a_cascade_preserves_the_mean_exactly_at_even_odds():
    for solidarity in (1.0, 4.0, 10.0):
        assert spread(0.5, solidarity)[0] == pytest.approx(0.5, abs=1e-12)


def test_the_coalition_has_35_states_whose_leaders_decide_first():
    assert len(COALITION) == 35
    called = resolve("multi-tier").world.tiers.called[0][1]
    assert [tables.states()[i].iso3 for i in called[:2]] == ["GBR", "FRA"]


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "ad-hoc", "article-5", "multi-tier-europe"])
def test_delivery_probability_starts_at_zero_and_rises_with_reliability(framework):
    asked = [{"reliability": r, "reliability.ukraine": r} for r in (0.0, 0.1, *EVIDENCE, 0.9, 1.0)]
    odds = [tier_probabilities(resolve(framework, settings=each).world).full for each in asked]
    assert set(odds[0]) == {0.0}
    for tier in zip(*odds, strict=True):
        assert all(a <= b + 1e-12 for a, b in itertools.pairwise(tier))


@pytest.mark.parametrize("r", EVIDENCE)
def test_delivery_probability_of_independent_states_matches_a_convolution(r):
    judged = {
        "beliefs__waits_hours": theory_cohesion.DUE,
        "beliefs__force_that_counts": theory_cohesion.NEEDED,
    }
    odds = tier_probabilities(theory_cohesion.coalition(r).scenario(**judged).world).full[0]
    assert odds == pytest.approx(theory_cohesion.convolved(r), abs=1e-12)


@pytest.mark.slow
def test_simulated_states_respond_with_their_own_probabilities():
    """Will and exposure give each of the 35 states its own probability of responding."""
    cases, p, yes = 1500, theory_cohesion.chances(0.41), np.zeros(35)
    for row in itertools.chain(*logs(theory_cohesion.coalition(0.41), cases)):
        if row.event == Event.RESPONSE_DECIDED:
            yes[row.actor - FIRST_STATE] += row.x
    assert stats.chi2.sf(np.sum((yes - cases * p) ** 2 / (cases * p * (1 - p))), 35) > 1e-4


def test_r12_triggers_depend_on_observed_activity_and_level():
    for active, level in itertools.product((False, True), range(6)):
        assert trigger_holds(BREACH, active, level)
        assert trigger_holds(PERSIST, active, level) == active
        assert trigger_holds(EXPANDED, active, level) == (active and level == 5)
    assert tier_time(7 * HOUR + 1, 24 * HOUR) == 31 * HOUR + 1


def test_r14_r15_response_delay_and_strength_match_hand_calculations():
    assert response_delay(6.0, 12.0, 0.0) == 6.0
    assert response_delay(6.0, 12.0, 1 - math.exp(-1)) == pytest.approx(18.0)
    assert deployed_share(-1.0, 90.0) == 0.0
    assert deployed_share(90.0, 90.0) == pytest.approx(0.5)
    assert deployed_share(5.0, 0.0) == 1.0
    assert contribution(20.0, 0.5, 0.6, 0.9) == pytest.approx(5.4)
    assert is_delivered(30.0, 100.0, 0.3)
    assert not is_delivered(29.999, 100.0, 0.3)


def test_r25_fatigue_decays_with_its_half_life():
    assert decayed(0.6, 90.0, 90.0) == pytest.approx(0.3)
    assert decayed(0.6, 90.0, 0.0) == 0.6


def test_r26_political_will_is_mean_reverting_with_a_common_shock():
    """Check the stationary standard deviation, the autocorrelation and the correlation between states."""
    rng = np.random.default_rng(9)
    steps, persistence, spread_, common = 60_000, 0.9, 0.15, 0.4
    one = two = 0.0
    path = np.empty((steps, 2))
    for t, (z, x, y) in enumerate(rng.normal(size=(steps, 3))):
        one = will_after_step(one, persistence, spread_, common, z, x)
        two = will_after_step(two, persistence, spread_, common, z, y)
        path[t] = one, two
    assert path.std(axis=0) == pytest.approx([spread_, spread_], rel=0.05)
    assert np.corrcoef(path.T)[0, 1] == pytest.approx(common, abs=0.06)
    assert np.corrcoef(path[:-1, 0], path[1:, 0])[0, 1] == pytest.approx(persistence, abs=0.01)


def test_r27_us_backing_follows_stance_and_standing():
    assert [backing(s, 1.0, 0.5, 0.6) for s in (0, 1, 2)] == [0.0, 0.6, 1.0]
    assert [backing(s, 0.4, 0.5, 0.6) for s in (0, 1, 2)] == [0.0, 0.0, 1.0]
    assert [next_stance(1, 0.4, u) for u in (0.0, 0.39, 0.41)] == [2, 2, 0]
    assert [next_stance(s, 0.4, 0.9) for s in (0, 2)] == [1, 1]


@pytest.mark.parametrize("framework", ["multi-tier", "article-5", "ad-hoc"])
@pytest.mark.parametrize("stance", ["disengaged", "committed"])
def test_tables_and_solver_agree_on_perfectly_correlated_responses(framework, stance):
    """The tables and the solver split the shared uniform number into the same intervals, with the same strengths."""
    world = resolve(framework, settings={"us.initial_stance": stance, "cohesion.solidarity": 3.0}).world
    for tier in range(world.tiers.size):
        r, weights, shifts, _, *rule = roster(world, tier, RUSSIA)
        given = (np.array(r), np.array(weights), np.array(shifts), np.ones(len(r)))
        odds = partial(_odds, world.tiers.called[RUSSIA][tier], r, shifts, rule[0])
        expected = by_one_draw(world, tier, RUSSIA, odds)
        found = strength_in_step(*given, *rule, -1)
        assert found[:, 0] == pytest.approx([width for width, _ in expected])
        arrived = [sum(world.weight[i] for i in going) for _, going in expected]
        assert found[:, 2:].argmax(axis=1).tolist() == arrived


def _odds(called: Any, r: Any, shifts: Any, solidarity: float, state: int, beyond: float) -> float:
    place = called.index(state)
    return float(commitment_probability(r[place], shifts[place] + solidarity * beyond))


def test_europeans_are_likelier_to_respond_with_us_backing():
    worlds = (
        resolve("multi-tier", settings={"us.initial_stance": each}).world
        for each in ("disengaged", "committed")
    )
    alone, backed = (roster(world, 1, RUSSIA)[2] for world in worlds)
    assert all(with_it > without for with_it, without in zip(backed, alone, strict=True))


@pytest.mark.slow
def test_the_risk_of_war_lowers_the_delivery_probability_of_partner_tiers():
    """Against a major attack, the risk of war lowers tier 3 most and leaves Ukraine's tier unchanged (R13)."""

    def promised(**settings: float) -> tuple[float, ...]:
        given = {key.replace("__", "."): value for key, value in settings.items()}
        expected = tier_probabilities(resolve("multi-tier", settings=given).world)
        of_partners = (by_stance[AT_START][ATTACK] for by_stance in expected.forecasts[1:])
        return expected.by_level[0][ATTACK], *(each.chance * each.strength for each in of_partners)

    likely, unlikely = promised(war__per_exchange=0.09), promised(war__per_exchange=0.02)
    assert likely[0] == unlikely[0]
    assert unlikely[2] - likely[2] > unlikely[1] - likely[1] > 0.0
    fearless = {"response__war_fear": 0.0}
    assert promised(war__per_exchange=0.09, **fearless) == promised(war__per_exchange=0.02, **fearless)
