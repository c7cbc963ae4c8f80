"""The choice over sets of assumptions, on invented problems whose risks have heavy tails."""

import numpy as np
import pytest

from analysis.estimation.choice import Risk, Stage
from analysis.estimation.estimates import Paired
from analysis.estimation.search_over_sets import most_search_sets, pooled, promising, search_over_sets
from experiments.designs.option_studies import USUAL_DRAWS
from tests.analysis.estimation.test_choice_within_limits import COUNT, LIMIT, problem

LIKE_THE_MODEL, HEAVIER = 1.0, 1.6
"""Deviations of a set's log risk. With each option's own noise, 5% of the sets carry 37% and 56% of the risk."""


def simulator(gain, risk, rng, spread=LIKE_THE_MODEL, spent=None):
    def simulate(name, options, runs):
        shared, own = (runs // 4, 1), (runs // 4, len(options))
        gains = gain[options] + 0.2 * rng.standard_normal(shared) + 0.08 * rng.standard_normal(own)
        factors = rng.lognormal(-(spread**2) / 2, spread, shared) * rng.lognormal(-0.36, 0.72**0.5, own)
        if spent is not None:
            spent.append(gains.size)
        return Stage(options, Paired.mean(gains), [Risk(Paired.mean(risk[options] * factors), LIMIT)])

    return simulate


def shares(kind, spread, trials, sets=USUAL_DRAWS):
    """Return how often the choice breaks the limit, and how often it is within 1.5 points of the best safe option."""
    breaches = good = 0
    for trial in range(trials):
        rng = np.random.default_rng(trial)
        gain, risk = problem(kind, rng)
        choice = search_over_sets(np.arange(COUNT), simulator(gain, risk, rng, spread), sets).choice
        if choice is not None:
            breaches += risk[choice] > LIMIT
            good += risk[choice] <= LIMIT and gain[choice] >= gain[risk <= 0.75 * LIMIT].max() - 0.015
    return breaches / trials, good / trials


@pytest.mark.slow
def test_tempting_options_just_over_the_limit_are_rarely_chosen():
    """100 trials detect a rate of breaches of 10% with a chance of 94%."""
    assert shares("trap", LIKE_THE_MODEL, 100)[0] <= 0.05


@pytest.mark.long
@pytest.mark.parametrize("spread", [LIKE_THE_MODEL, HEAVIER])
@pytest.mark.parametrize("kind", ["trade-off", "unrelated", "all tied", "trap"])
def test_the_choice_rarely_breaks_the_limit_and_is_usually_near_the_best(kind, spread):
    """500 trials detect a rate of breaches of 8% with a chance of 99%."""
    breaches, good = shares(kind, spread, 500)
    assert breaches <= 0.05
    assert kind == "trap" or good >= (0.6 if spread == LIKE_THE_MODEL else 0.3)


@pytest.mark.parametrize("count", [1, 2, 12, 13, 200, 400])
def test_the_search_stays_within_its_announced_size(count):
    rng, spent = np.random.default_rng(count), []
    search_over_sets(np.arange(count), simulator(*problem("trap", rng), rng, spent=spent), 50)
    assert 50 * min(count, 6) <= sum(spent) <= most_search_sets(count, 50)


def stage_of(options, gains):
    return Stage(np.array(options), Paired.mean(gains), [Risk(Paired.mean(0 * gains), LIMIT)])


def test_a_round_without_luck_does_not_drop_an_option_that_led_before():
    first = stage_of([0, 1, 2], np.tile([0.5, 0.7, 0.9], (12, 1)))
    second = stage_of([2, 1], np.tile([0.68, 0.7], (24, 1)))
    assert pooled([first, second]).gain.value == pytest.approx([(0.9 + 2 * 0.68) / 3, 0.7])
    assert promising(pooled([first, second]), 1).tolist() == [2]


def test_options_with_identical_runs_take_one_place():
    assert promising(stage_of(range(4), np.tile([0.9, 0.9, 0.9, 0.5], (12, 1))), 2).tolist() == [0, 3]
