"""The choice among noisy options, on invented problems with a known truth and noise like the model's."""

import numpy as np
import pytest

from analysis.estimation.choice import FINALISTS, Risk, Stage, most_search_runs, search
from analysis.estimation.choice_over_sets import regret
from analysis.estimation.estimates import Paired, mean_estimate

LIMIT, COUNT, RUNS = 0.01, 400, 2000


def problem(kind, rng):
    """Return the true gain and risk of each option."""
    risk = LIMIT * np.exp(0.7 * rng.standard_normal(COUNT))
    if kind == "trade-off":
        return 0.75 + 0.05 * np.log(risk / LIMIT) + 0.02 * rng.standard_normal(COUNT), risk
    if kind == "unrelated":
        return 0.75 + 0.03 * rng.standard_normal(COUNT), risk
    if kind == "all tied":
        return np.full(COUNT, 0.75), risk
    is_tempting = np.arange(COUNT) % 4 > 0  # better, but just over the limit
    return 0.70 + 0.1 * is_tempting + 0.02 * rng.standard_normal(COUNT), np.where(is_tempting, 0.0102, 0.005)


def simulator(gain, risks, rng, spent=None):
    """In one run, a paired difference has a deviation of 0.17, and a risk one of 2.5 times its mean."""

    def simulate(name, options, runs):
        shared, own = (runs // 4, 1), (runs // 4, len(options))
        gains = gain[options] + 0.14 * rng.standard_normal(shared) + 0.06 * rng.standard_normal(own)
        drawn = [
            risk[options] * rng.gamma(1.6, 1 / 1.6, shared) * rng.gamma(1.7, 1 / 1.7, own) for risk in risks
        ]
        if spent is not None:
            spent.append(runs * len(options))
        return Stage(options, Paired.mean(gains), [Risk(Paired.mean(each), LIMIT) for each in drawn])

    return simulate


def shares(trials, draw_problem):
    """Return how often the choice breaks a limit, and how often it is within a point of the best safe option."""
    breaches = good = 0
    for trial in range(trials):
        rng = np.random.default_rng(trial)
        gain, *risks = draw_problem(rng)
        choice = search(np.arange(COUNT), simulator(gain, risks, rng), RUNS).choice
        if choice is not None:
            worst = np.max(risks, axis=0)
            breaches += worst[choice] > LIMIT
            good += worst[choice] <= LIMIT and gain[choice] >= gain[worst <= 0.8 * LIMIT].max() - 0.01
    return breaches / trials, good / trials


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "least_good"), [("trade-off", 0.9), ("unrelated", 0.9), ("all tied", 0.9), ("trap", 0.7)]
)
def test_the_choice_rarely_breaks_the_limit_and_is_usually_near_the_best(kind, least_good):
    """200 trials detect a rate of breaches of 10% with a chance of 99%."""
    breaches, good = shares(200, lambda rng: problem(kind, rng))
    assert breaches <= 0.05
    assert good >= least_good


@pytest.mark.slow
def test_the_choice_keeps_two_limits():
    def with_second_risk(rng):
        return *problem("trade-off", rng), problem("unrelated", rng)[1]

    breaches, good = shares(200, with_second_risk)
    assert breaches <= 0.05
    assert good >= 0.9


def test_an_impossible_limit_gives_no_choice():
    rng = np.random.default_rng(1)
    gain, risk = problem("trade-off", rng)
    selection = search(np.arange(COUNT), simulator(gain, [risk + 1.1 * LIMIT], rng), RUNS)
    assert selection.choice is None
    assert len(selection.finalists.options) == FINALISTS


@pytest.mark.parametrize("count", [1, 2, 16, 17, 200, 400])
def test_the_search_stays_within_its_announced_runs(count):
    rng, spent = np.random.default_rng(count), []
    gain, risk = problem("trap", rng)
    search(np.arange(count), simulator(gain, [risk], rng, spent), RUNS)
    assert RUNS * min(count, FINALISTS) <= sum(spent) <= most_search_runs(count, RUNS)


def test_an_option_without_a_value_is_neither_chosen_nor_a_step():
    gains = np.tile([np.nan, 0.9, 0.5, 0.4], (20, 1))
    risks = np.tile([0.0, np.nan, 0.005, 0.0], (20, 1))
    stage = Stage(np.arange(4), Paired.mean(gains), [Risk(Paired.mean(risks), LIMIT)])
    assert stage.best() == 2
    assert stage.steps(small=0.01) == [2, 3]
    assert stage.promising(2).tolist() == [2, 3]


def test_equal_options_rarely_show_regret():
    """The plain estimate is far above zero in every trial, so it must not be reported alone."""
    rng = np.random.default_rng(1)
    bounds = [regret(0.75 + 0.12 * rng.standard_normal((8, 100, 20))) for _ in range(400)]
    assert np.mean([mean_estimate(each.low).low > 0 for each in bounds]) <= 0.05
    assert min(each.high.mean() for each in bounds) > 0.02


def test_true_regret_lies_between_its_bounds():
    rng = np.random.default_rng(2)
    truth = 0.04 * rng.standard_normal((8, 2000, 1))
    low, high = regret(truth + 0.12 * rng.standard_normal((8, 2000, 20)))
    assert 0 < low.mean() < (truth - truth[0]).max(axis=0).mean() < high.mean()
