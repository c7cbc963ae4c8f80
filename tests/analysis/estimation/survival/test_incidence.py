"""Cumulative incidence and restricted mean: against brute force, closed forms and other code."""

from __future__ import annotations

import math
from typing import Any

import numpy as np
import pytest
from scipy import stats

from analysis.charts.survival import draw_incidence
from analysis.estimation.estimates import wilson_interval
from analysis.estimation.survival.curves import CAUSES, MOST_STEPS, incidence, incidence_table

ENDINGS = ("survived", *CAUSES)
HORIZON = 100.0


def ended(size: int, seed: int) -> tuple[Any, Any]:
    """Endings and days, some of them at the same time."""
    draws = np.random.default_rng(seed)
    how = draws.choice(ENDINGS, size, p=(0.4, 0.3, 0.1, 0.2))
    when = np.minimum(np.ceil(draws.exponential(60, size)), HORIZON - 1)
    return how, np.where(how == "survived", HORIZON, when)


@pytest.mark.parametrize("size", [60, 500])
def test_incidence_is_the_share_of_runs_with_each_ending(size):
    """The Aalen-Johansen estimator, since no run is censored before the horizon."""
    how, when = ended(size, 9)
    found = incidence(how, when, HORIZON)
    days = found["collapse"].days
    assert days[0] == 0 and days[-1] == HORIZON
    for cause in CAUSES:
        assert (found[cause].days == days).all()
        assert found[cause].share == pytest.approx(
            [np.mean((when <= at) & (how == cause)) for at in days], abs=1e-12
        )


def test_a_curve_with_many_endings_is_thinned():
    days = np.linspace(0.01, 99.99, 5 * MOST_STEPS)
    found = incidence(np.full(len(days), "collapse"), days, HORIZON)
    assert len(found["collapse"].days) == MOST_STEPS
    assert found["collapse"].share == pytest.approx(found["collapse"].days / HORIZON, abs=1e-3)


@pytest.mark.parametrize("size", [1, 7, 30])
def test_wilson_is_that_of_scipy(size):
    share, low, high = wilson_interval(np.arange(size + 1), size)
    for count in range(size + 1):
        other = stats.binomtest(count, size).proportion_ci(0.95, method="wilson")
        assert share[count] == count / size
        assert (low[count], high[count]) == pytest.approx((other.low, other.high), abs=1e-12)


def test_the_wilson_interval_of_an_empty_sample_is_nan():
    assert all(np.isnan(each).all() for each in wilson_interval(np.zeros(3, np.int64), 0))


@pytest.mark.slow
def test_pointwise_intervals_have_nominal_coverage():
    """Exponential time to one ending with rate 1/60: at day 50 the share is 1 - exp(-50/60)."""
    draws, truth, held, trials = np.random.default_rng(4), 1 - math.exp(-50 / 60), 0, 400
    for _ in range(trials):
        when = draws.exponential(60, 200)
        how = np.where(when < HORIZON, "collapse", "survived")
        curve = incidence(how, np.minimum(when, HORIZON), HORIZON)["collapse"]
        place = int(np.searchsorted(curve.days, 50.0, side="right")) - 1
        held += curve.low[place] <= truth <= curve.high[place]
    assert 0.92 <= held / trials <= 0.98


def test_the_table_has_every_point_of_every_curve():
    how, when = ended(40, 1)
    found = incidence(how, when, HORIZON)
    table = incidence_table({"a": found, "b": found})
    assert len(table) == 6 * len(found["collapse"].days)
    last = table[(table["arm"] == "b") & (table["ending"] == "direct_war")].iloc[-1]
    assert last["share"] == pytest.approx(np.mean(how == "direct_war"))


@pytest.mark.slow
def test_the_figure_is_reproducible_and_escapes_labels():
    how, when = ended(50, 6)
    curves = {"a": incidence(how, when, HORIZON), r"$\nonsense{$": incidence(how[:25], when[:25], HORIZON)}
    drawn = draw_incidence(curves, r"costs $\x$ $")
    assert drawn == draw_incidence(curves, r"costs $\x$ $")
    assert set(drawn) == {"incidence.svg", "incidence.png", "incidence.pdf"}
