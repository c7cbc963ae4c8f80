"""Test the choice rules: limiting cases, published values, and the behaviour of each built-in decision rule.

Types are sampled 1,000 times, or 60,000 times at full size, which detects an error of one percentage point in the
prior. `theory_rates.py` checks the frequencies of choices in simulated runs.
"""

from __future__ import annotations

import itertools
import math
from collections.abc import Callable
from functools import cache

import numpy as np
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from scipy import special, stats

from agents.leadership import Leadership
from agents.reasoning.choice import (
    abrogation_advantage_russia,
    abrogation_advantage_ukraine,
    quantal_choice,
    quantal_yes,
    reply_advantage,
    subjective,
    weighted,
)
from agents.reasoning.decision_rules import TYPES, classify, decision_rules
from environment.frameworks.framework import load_measures
from environment.parameters import schema
from environment.parties import PERSIST, STOP
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.theory.theory_worlds import ONE_CHOICE, situation, sizes

TINY = 1e-4


finite = st.floats(-100, 100)


@pytest.mark.slow
@settings(deadline=None)
@given(st.lists(finite, min_size=1, max_size=6), st.floats(0, 1, exclude_max=True))
def test_infinite_precision_takes_the_first_of_the_best(values, u):
    chosen = quantal_choice(np.array(values), len(values), math.inf, u)
    assert chosen == values.index(max(values))


@pytest.mark.slow
@settings(deadline=None)
@given(st.floats(0.01, 50), st.floats(0, 1, exclude_max=True))
def test_high_precision_approaches_the_best(gap, u):
    assert quantal_choice(np.array([0.0, gap]), 2, 1e6, u) == 1
    assert quantal_yes(gap, 1e6, u)


@pytest.mark.slow
@settings(deadline=None)
@given(st.lists(finite, min_size=2, max_size=6), st.floats(0, 3), st.floats(0, 1, exclude_max=True))
@example([0.0, -math.inf, 2.5], 0.8, 0.12)  # what is forbidden is never chosen
@example([0.0, 50.0, -50.0, 3.0], 0.0, 0.6)  # precision zero is blind chance
@example([-300.0, -301.0, -299.5], 3.0, 0.185)
def test_a_choice_is_the_inverse_of_the_cumulative_logit_shares(values, precision, u):
    cumulative = np.cumsum(special.softmax(precision * np.array(values)))
    chosen = quantal_choice(np.array(values), len(values), precision, u)
    assert u < cumulative[chosen] + 1e-12
    assert chosen == 0 or u >= cumulative[chosen - 1] - 1e-12


def chance(says_yes: Callable[[float], bool]) -> float:
    """Return the probability that a step function of a uniform number is true, found by bisection."""
    first = says_yes(0.0)
    low, high = 0.0, 1.0
    for _ in range(60):
        middle = 0.5 * (low + high)
        low, high = (middle, high) if says_yes(middle) == first else (low, middle)
    return high if first else 1.0 - high


def attack_and_response(precision: float) -> tuple[float, float]:
    """Signorino's crisis: A attacks or not; B, attacked, resists (0) or gives in (-1)."""
    resists = chance(lambda u: quantal_yes(0.0 - -1.0, precision, u))
    war, capitulation, quiet = -1.0, 1.0, 0.0
    expected = resists * war + (1 - resists) * capitulation
    return resists, chance(lambda u: quantal_choice(np.array([quiet, expected]), 2, precision, u) == 1)


def test_r20_quantal_choice_matches_signorinos_crisis_game():
    resists, attacks = attack_and_response(2.0)
    assert resists == pytest.approx(0.880797, abs=1e-6)
    assert attacks == pytest.approx(0.178993, abs=1e-6)
    assert attack_and_response(0.0) == pytest.approx((0.5, 0.5))
    assert attack_and_response(math.inf) == pytest.approx((1.0, 0.0)), "subgame perfect"


def test_subjective_value_by_hand():
    """Tversky and Kahneman 1992: exponent .88, losses 2.25 times as heavy."""
    assert subjective(100.0, 0.88, 2.25) == pytest.approx(57.5440, abs=1e-4)
    assert subjective(-100.0, 0.88, 2.25) == pytest.approx(-129.4740, abs=1e-4)
    assert [subjective(x, 0.88, 2.25) for x in (1.0, -1.0, 0.0, -math.inf)] == [1.0, -2.25, 0.0, -math.inf]
    assert subjective(-7.5, 1.0, 1.0) == -7.5


def test_decision_weights_by_hand():
    gains, losses = (
        [weighted(p, 0.61) for p in (0.01, 0.1, 0.5, 0.9)],
        [weighted(p, 0.69) for p in (0.1, 0.5)],
    )
    assert gains == pytest.approx([0.0553, 0.1863, 0.4206, 0.7117], abs=1e-4)
    assert losses == pytest.approx([0.1701, 0.4540], abs=1e-4)


@settings(deadline=None)
@given(st.floats(0, 1))
def test_decision_weights_keep_certainty_and_order(p):
    assert weighted(0.0, 0.65) == 0.0
    assert weighted(1.0, 0.65) == 1.0
    assert weighted(p, 1.0) == p
    assert 0.0 <= weighted(p, 0.65) <= 1.0
    assert weighted(p, 0.65) <= weighted(min(1.0, p + 0.05), 0.65) + 1e-12


def test_r29_r32_advantages_of_renouncing_and_retaliating_match_hand_calculations():
    assert abrogation_advantage_russia(20.0, 0.8, 5.0, 4.0) == pytest.approx(7.0)
    assert abrogation_advantage_ukraine(4.0, 3.0, 0.25, 6.0) == pytest.approx(3.0)
    assert reply_advantage(4.0, 0.5, 1.0, 0.6, 2.0) == pytest.approx(-0.2)


@cache
def party(rule: str, belief: float = 1.0) -> Leadership:
    changes = {"rules.russia": rule, "choice.precision_russia": 1.0, "reliability": belief}
    return compose(resolve("article-5", settings=ONE_CHOICE | changes), 3, 0).parties.leaderships[0]


COST = load_measures()["sanctions"].punishment.value
NAMES = tuple(decision_rules())


def violates(rule: str, value: float, u: float, belief: float = 1.0) -> bool:
    return party(rule, belief).at_opportunity(situation(value, u)) > 0


def indifference(rule: str, belief: float = 1.0) -> float:
    """Return the opportunity value at which a rule is as likely to violate as to comply."""
    low, high = 0.0, 10 * COST
    for _ in range(80):
        middle = 0.5 * (low + high)
        low, high = (low, middle) if violates(rule, middle, 0.5, belief) else (middle, high)
    return high


def observed(rule: str) -> dict[str, bool | str]:
    """Classify a decision rule from its choices alone."""
    even, neutral = indifference(rule), indifference("rational")
    near = [violates(rule, even * f, u) for f in (0.9, 1.1) for u in (0.02, 0.98)]
    stochastic = near != [False, False, True, True]

    def log_odds(net: float) -> float:
        value = (net + COST * decision_rules()[rule].cost_scale) / 24 / decision_rules()[rule].gain_scale
        p = chance(lambda u: violates(rule, value, u))
        return math.log(p / (1 - p)) if 0 < p < 1 else math.copysign(math.inf, p - 0.5)

    gain, loss = log_odds(1.0), log_odds(-1.0)
    reference_dependent = stochastic and -loss > 1.02 * gain
    small = indifference(rule, 0.05) / even
    large = indifference(rule, 0.9) / even
    ratio = even / neutral
    return {
        "stochastic": stochastic,
        "reference_dependent": reference_dependent,
        "weighs_probabilities": small > 0.05 * 1.02 and large < 0.9 / 1.02,
        "leaning": "cautious" if ratio > 1.02 else "hawkish" if ratio < 1 / 1.02 else "neutral",
    }


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", NAMES)
def test_every_decision_rule_behaves_as_classified(name):
    assert observed(name) == classify(decision_rules()[name])


def test_built_in_rules_have_their_textbook_properties():
    kinds = {name: classify(rule) for name, rule in decision_rules().items()}
    assert not kinds["rational"]["stochastic"]
    assert kinds["quantal"] == kinds["rational"] | {"stochastic": True}
    assert kinds["prospect"]["reference_dependent"]
    assert kinds["prospect"]["weighs_probabilities"]
    assert (kinds["cautious"]["leaning"], kinds["hawkish"]["leaning"]) == TYPES == ("cautious", "hawkish")
    offered = set(schema()["rules.russia"].choices)
    assert offered == set(NAMES) | {"types", "persist"} == set(schema()["rules.ukraine"].choices)


def test_a_rational_leadership_violates_exactly_above_its_threshold():
    assert indifference("rational") == pytest.approx(COST / 24)
    assert indifference("rational", 0.3) == pytest.approx(0.3 * COST / 24)


def test_the_probability_of_violating_is_logistic_in_the_net_gain():
    for net in (-1.5, -0.2, 0.4, 2.0):
        value = (net + COST) / 24
        p = chance(lambda u, value=value: violates("quantal", value, u))
        assert p == pytest.approx(1 / (1 + math.exp(-net)), abs=1e-9)


def test_the_prospect_rule_overweights_losses_and_small_probabilities():
    rule = decision_rules()["prospect"]
    net = -1.5
    p = chance(lambda u: violates("prospect", (net + COST) / 24, u))
    felt = -rule.loss_aversion * 1.5**rule.curvature
    assert p == pytest.approx(1 / (1 + math.exp(-felt)), abs=1e-9)
    assert indifference("prospect", 0.05) == pytest.approx(weighted(0.05, rule.weighting) * COST / 24)


def test_a_leadership_weighs_a_review_like_an_opportunity():
    going = situation(1.0, 0.5, level=1, age=24.0, clock=24.0, confirmed=True, tiers=(2, 0, 0, 0))
    rational = party("rational")
    assert rational.at_review(going) == STOP, "nothing is gained by going on where nothing is planned for"
    early = going._replace(age=1.0, clock=1.0)
    assert rational.at_review(early) == PERSIST
    pressed = early._replace(confirmed=False, tiers=(0, 0, 0, 0), value=0.01)
    assert rational.at_review(pressed) == STOP


def draw_types(share: float, size: int) -> int:
    scenario = resolve("none", settings={"rules.russia": "types", "choice.cautious_share": share}, days=1)
    cautious = decision_rules()["cautious"]
    found = [compose(scenario, 17, n, keep_log=False).parties.leaderships[0].rule for n in range(size)]
    assert set(found) <= {cautious, decision_rules()["hawkish"]}
    return sum(rule == cautious for rule in found)


@sizes(1000, 60_000)
def test_types_are_drawn_with_their_prior(size):
    assert stats.binomtest(draw_types(0.35, size), size, 0.35).pvalue > TINY
    assert draw_types(0.0, 50) == 0
    assert draw_types(1.0, 50) == 50


@pytest.mark.slow
def test_the_types_of_the_two_sides_are_sampled_separately():
    scenario = resolve("none", settings={"rules.russia": "types", "rules.ukraine": "types"}, days=1)
    pairs = {
        tuple(p.rule for p in compose(scenario, 17, n, keep_log=False).parties.leaderships) for n in range(60)
    }
    kinds = [decision_rules()[t] for t in TYPES]
    assert pairs == set(itertools.product(kinds, kinds))
