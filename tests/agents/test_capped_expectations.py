"""A broken promise never raises the response that Russia expects (R38)."""

from __future__ import annotations

from itertools import product
from random import Random

import numpy as np
import pytest

from agents.reasoning.belief_view import expected_answer
from environment.parties import Outlook, Situation
from experiments.compose import compose
from experiments.settings.scenario import resolve

OPPORTUNITY = Situation(0.0, 3, 0, 4.0, 0.0, 0.0, False, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, 0.5)
PROMISES = list(product(["none", "decline", "support", "force"], ["decline", "support", "force"]))
UNCAPPED = {"doctrine.caps_force": 0}


def russia_under(settings):
    return compose(resolve(settings=settings)).parties.leaderships[0]


@pytest.mark.slow
def test_a_discredited_promise_of_support_does_not_raise_the_share_expected_to_fight():
    def shares(switches):
        record = russia_under(switches | {"doctrine.major": "support"}).record
        before = expected_answer(record, 1, True, 0.0)[1]
        record["discredit"] = 1.0
        return before, expected_answer(record, 1, True, 0.0)[1]

    before, after = shares(UNCAPPED)
    assert after > 3 * before
    assert shares({}) == (before, before)


@pytest.mark.slow
def test_a_discredited_promise_of_force_loses_as_much_as_without_the_cap():
    def expectation(switches):
        record = russia_under(switches | {"doctrine.major": "force"}).record
        record["discredit"] = 0.5
        return expected_answer(record, 2, True, 0.0)

    assert expectation({}) == expectation(UNCAPPED)


def expectations(russia, discredit):
    """Return all that Russia's plan and its review expect of the partners."""
    record = russia.record
    record["discredit"] = discredit
    russia.weighs_war(Outlook(0.0, 1.0, 0.0, 1.0, True, 0.5))
    deterrence = -record["options"][1]
    russia.prospects(OPPORTUNITY)
    plan = record["kinds"][record["variant"]]["plan"]
    parts = [plan["belief"], plan["risk"], plan["cost"], record["denial"], [deterrence]]
    return np.concatenate([np.ravel(part) for part in parts])


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("lesser", "major"), PROMISES)
def test_no_expectation_rises_with_the_loss_of_credibility(lesser, major):
    random = Random(lesser + major)
    settings = {
        "doctrine.lesser": lesser,
        "doctrine.major": major,
        "doctrine.credibility": random.uniform(0.2, 1.0),
        "reliability": random.uniform(0.05, 0.8),
        "payoff.peace_ends": 0,
    }
    russia = russia_under(settings)
    trusting = expectations(russia, 0.0)
    for discredit in (0.05, random.random(), 1.0):
        assert np.all(expectations(russia, discredit) <= trusting + 1e-12)


def test_without_the_cap_a_lost_promise_to_decline_raises_the_expected_response():
    russia = russia_under(UNCAPPED | {"doctrine.lesser": "decline", "doctrine.major": "force"})
    assert np.any(expectations(russia, 1.0) > expectations(russia, 0.0) + 0.05)
