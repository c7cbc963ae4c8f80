"""The 90% interval over 100 parameter sets with four runs each, on synthetic runs whose truth is known."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.between_sets import intraclass_correlation, posterior_means
from analysis.estimation.estimators import difference, level, share_prevented

SETS = np.repeat(np.arange(100), 4)
STUDIES = 30
type Random = np.random.Generator


def interval(estimate):
    return estimate.p05, estimate.p95


def arm(sets: np.ndarray = SETS, **columns: np.ndarray) -> Arm:
    """Return runs that last a year unless `columns` say otherwise."""
    usual = {"ending": np.full(len(sets), "survived"), "days_survived": np.full(len(sets), 365.0)}
    return Arm({"replication": np.arange(len(sets)), "parameter_set": sets} | usual | columns)


def survival(random: Random) -> tuple[np.ndarray, tuple[float, float]]:
    """Most sets are near the upper bound."""
    truth = random.beta(3, 0.5, 100)
    lasts = random.random(400) < truth[SETS]
    runs = arm(ending=np.where(lasts, "survived", "collapse"), days_survived=np.where(lasts, 365.0, 100.0))
    return truth, interval(level("holds", runs))


def rare_risk(random: Random) -> tuple[np.ndarray, tuple[float, float]]:
    """Two sets in three have no exchange of fire in their four runs."""
    truth = random.exponential(0.005, 100)
    return truth, interval(level("war", arm(war_risk=0.04 * random.poisson(truth[SETS] / 0.04))))


def small_effect(random: Random) -> tuple[np.ndarray, tuple[float, float]]:
    """The noise of a run is four times the spread between sets."""
    truth = random.normal(-0.035, 0.04, 100)
    first, second = (
        arm(year_residual=0.5 - random.normal(truth[SETS], 0.16)),
        arm(year_residual=np.full(400, 0.5)),
    )
    return truth, interval(difference("holds", first, second))


def prevented(random: Random) -> tuple[np.ndarray, tuple[float, float]]:
    truth, before = random.uniform(0.4, 0.8, 100), random.gamma(4, 20, 100)[SETS] * random.gamma(4, 0.25, 400)
    after = before * (1 - truth[SETS]) * random.gamma(4, 0.25, 400)
    return truth, interval(share_prevented("violence", arm(violence=after), arm(violence=before)))


@pytest.mark.slow
@pytest.mark.parametrize("study", [survival, rare_risk, small_effect, prevented])
def test_the_interval_always_exists_and_covers_about_90_percent_of_sets(
    study: Callable[[Random], tuple[np.ndarray, tuple[float, float]]],
) -> None:
    random = np.random.default_rng(1)
    found = [study(random) for _ in range(STUDIES)]
    assert all(low < high for _, (low, high) in found)
    covered = np.mean([(low <= truth) & (truth <= high) for truth, (low, high) in found])
    assert 0.82 <= covered <= 0.96  # 30 studies measure it to about 0.02


def test_sets_that_do_not_differ_have_a_small_positive_correlation_which_falls_with_more_runs() -> None:
    random = np.random.default_rng(1)
    few, many = (
        intraclass_correlation(np.repeat(np.arange(100), runs), random.normal(size=100 * runs))
        for runs in (4, 100)
    )
    assert 0 < many < 0.005 < few < 0.1


def test_exact_runs_keep_the_spread_of_their_sets() -> None:
    row = level("war", arm(war_risk=np.linspace(0, 0.1, 100)[SETS]))
    assert (row.p05, row.p95) == pytest.approx((0.005, 0.095), abs=0.001)


def test_draws_of_a_yes_or_no_outcome_are_those_of_the_beta_binomial_model() -> None:
    values = np.tile([1.0, 1, 1, 0, 1, 0, 0, 0], 50)
    draws = posterior_means(SETS, values[None], 0.2, least=40_000)[0][:, ::2]  # Beta(2 + 3, 2 + 1)
    assert (draws.mean(), draws.var()) == pytest.approx((5 / 8, 15 / (64 * 9)), rel=0.03)


def test_a_set_with_one_run_is_left_out_and_equal_arms_have_no_spread() -> None:
    risk, sets = np.random.default_rng(1).exponential(0.01, 401), np.append(SETS, 100)
    assert interval(level("war", arm(sets, war_risk=risk))) == interval(
        level("war", arm(war_risk=risk[:400]))
    )
    same = difference("war", arm(sets, war_risk=risk), arm(sets, war_risk=risk))
    assert (same.value, *interval(same)) == (0, 0, 0)
