"""Compare each rule of the talks (R40-R47) with an independent calculation."""

from __future__ import annotations

import math

import numpy as np
import pytest
from scipy import integrate, stats

from environment.rules.talks import (
    annuity,
    believed_delivery,
    breakdown_chance,
    ground_in_donetsk,
    later_share,
    later_weight,
    rate_per_year,
    regrouped,
    triangular,
    waiting,
    war_value,
)

LONG = 400.0
"""Years after which nothing that is discounted matters."""


@pytest.mark.parametrize(("low", "mode", "high"), [(-0.3, -0.15, -0.05), (0.0, 0.0, 1.0), (2.0, 5.0, 5.0)])
def test_r40_a_draw_from_a_range_is_the_quantile_of_the_triangular_distribution(low, mode, high):
    shape = stats.triang((mode - low) / (high - low), low, high - low)
    shares = np.linspace(0.0, 0.999999, 101)
    assert [triangular(low, mode, high, u) for u in shares] == pytest.approx(shape.ppf(shares), abs=1e-9)


def test_r41_annuity_equals_the_discounted_integral():
    def flow(years: float) -> float:
        return math.exp(-0.08 * years) * math.exp(-0.5 * years)

    assert annuity(0.08, 0.5) == pytest.approx(integrate.quad(flow, 0.0, LONG)[0], rel=1e-6)


@pytest.mark.parametrize(("cost", "ground"), [(1.0, 0.25), (1.25, -0.08)])
def test_war_value_is_its_annual_flow_times_the_annuity(cost, ground):
    flow = -cost + ground * 7.0 * 365.0 / 1000.0
    assert war_value(cost, ground, 7.0, 2.0, 0.08) == pytest.approx(flow * annuity(0.08, 0.5))


def test_r42_ground_is_lost_in_the_disputed_area_only_while_any_is_left():
    assert ground_in_donetsk(10.0, 0.6, 100.0) == pytest.approx(6.0)
    assert ground_in_donetsk(10.0, 0.6, 2.0) == 2.0


def test_r43_later_years_are_weighted_by_discounted_survival():
    def left(years: float) -> float:
        return later_share(0.08, 0.2, 0.01, years)

    assert left(3.0) == pytest.approx(math.exp(-0.29 * 3.0))
    assert later_weight(0.08, 0.2, 0.01, 13.0) == pytest.approx(integrate.quad(left, 0.0, 13.0)[0], abs=1e-12)
    assert later_weight(0.02, 2.0, 0.5, 0.0) == 0.0


def test_estimated_rates_are_positive_and_converge_to_the_observed_rate():
    assert rate_per_year(0.0, 256.0) == pytest.approx(0.5 / 256.0)
    assert rate_per_year(2000.0, 10_000.0) == pytest.approx(0.2, rel=1e-3)
    assert rate_per_year(0.0, 0.0) == 0.5


@pytest.mark.parametrize("years", [0.0, 0.25, 3.0])
def test_r44_a_gain_that_comes_later_is_discounted_and_lost_if_the_war_is_over_by_then(years):
    still = float(stats.expon(scale=2.0).sf(years))
    assert waiting(0.08, years, 2.0) == pytest.approx(math.exp(-0.08 * years) * still)


def test_r45_believed_delivery_is_the_beta_posterior_mean():
    after = stats.beta(8.0 * 0.4 + 2.0, 8.0 * 0.6 + 5.0)
    assert believed_delivery(8.0, 0.4, 2.0, 5.0) == pytest.approx(float(after.mean()))
    assert believed_delivery(8.0, 0.4, 0.0, 0.0) == pytest.approx(0.4)
    assert believed_delivery(8.0, 0.4, 0.0, 1.0) < 0.4 < believed_delivery(8.0, 0.4, 1.0, 0.0)


@pytest.mark.parametrize(("days", "share"), [(0.0, 0.0), (90.0, 1.0 - 0.5**0.5), (180.0, 0.5), (1e6, 1.0)])
def test_r47_power_shifts_with_the_length_of_a_pause(days, share):
    assert regrouped(days, 180.0) == pytest.approx(share)


def test_r46_time_to_breakdown_is_exponential():
    assert breakdown_chance(0.4, 0.5) == pytest.approx(float(stats.expon(scale=2.5).cdf(0.5)))
    assert breakdown_chance(0.0, 3.0) == 0.0
