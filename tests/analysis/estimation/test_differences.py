"""Test the intervals of paired differences against values that are worked out by hand."""

import math

import numpy as np
import pytest
from scipy import stats

from analysis.estimation.arms import Arm
from analysis.estimation.differences import absolute_difference
from analysis.estimation.estimators import (
    difference,
    level,
    relative_change,
    relative_contrast,
    simultaneous_difference,
)
from analysis.estimation.mechanisms import estimate_effect
from analysis.estimation.quantities import QUANTITIES
from analysis.estimation.quantity_estimates import estimate_change
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from analysis.estimation.vocabulary import Measure

GAIN = TALKS_QUANTITIES["gain_ukraine"]


def arm(size, partners=None, **columns):
    columns |= {"replication": np.arange(size), "days_survived": 365.0}
    return Arm({name: np.broadcast_to(each, size) for name, each in columns.items()}, partners=partners)


def lasting(count, size, **columns):
    return arm(size, ending=np.where(np.arange(size) < count, "survived", "collapse"), **columns)


def agreeing(gains):
    return arm(80, gain_ukraine=[*gains, *[math.nan] * (80 - len(gains))])


def ends(estimate):
    return pytest.approx((estimate.low, estimate.high))


def test_a_fall_in_nearly_every_pair_keeps_its_interval_on_every_route():
    after = lasting(0, 80)
    before = lasting(72, 80)
    fall = difference("held", after, before)
    assert fall.low == pytest.approx(-0.9 - 1.9905 * math.sqrt(0.9 * 0.1 / 79), abs=1e-4)
    assert -0.83 < fall.high < -0.81
    assert estimate_effect(Measure.named("held"), [[before], [after]], is_relative=False).effect == fall
    assert fall.high < simultaneous_difference("held", after, before, 10).high < -0.7
    assert math.isnan(estimate_change(QUANTITIES["held"], after, before).low), "as the stopping rules have it"


def test_a_fall_in_every_pair_is_uncertain_by_three_runs():
    assert ends(difference("held", lasting(0, 40), lasting(40, 40))) == (-1, -37 / 40)


def test_a_correction_for_several_comparisons_stops_at_100_points():
    fall = difference("held", lasting(0, 40), lasting(39, 40))
    assert fall.corrected(20).low == -1
    assert fall.times(-100).corrected(20).high == 100
    assert fall.corrected(20).high > fall.high


def test_pairs_that_happen_to_be_equal_leave_room_for_three_runs():
    after = lasting(30, 40, scenario="a")
    before = lasting(30, 40, scenario="b")
    change = difference("held", after, before)
    assert change.value == change.error == 0
    assert ends(change) == (-3 / 40, 3 / 40)
    assert absolute_difference(QUANTITIES["held"], [after] * 2, [before] * 2, cases=2).high == pytest.approx(
        6 / 40
    )
    assert simultaneous_difference("held", after, before, 10).high == pytest.approx(
        -math.log(0.005) / 40, rel=1e-3
    )


def test_runs_of_one_scenario_differ_by_exactly_zero():
    assert ends(difference("held", lasting(30, 40, scenario="a"), lasting(30, 40, scenario="a"))) == (0, 0)


@pytest.mark.parametrize(("partners", "margin"), [((), 0), ((2,), 3 * 0.09 / 40)])
def test_an_unseen_risk_of_war_is_ruled_out_only_without_partners(partners, margin):
    assert ends(difference("war", arm(40, partners, war_risk=0), arm(40, (), war_risk=0))) == (
        -margin,
        margin,
    )


@pytest.mark.parametrize("size", [10, 30, 70, 400])
def test_three_changed_runs_never_exclude_zero(size):
    assert difference("held", lasting(7, size), lasting(4, size)).low <= 0


@pytest.mark.parametrize("unit", [1e-6, 1e6])
def test_the_margin_of_an_amount_is_in_its_own_unit(unit):
    change = difference("cost", arm(60, responder_cost=4 * unit), arm(60, responder_cost=5 * unit))
    assert ends(change.times(1 / unit)) == (-1 - 3 * 5 / 60, -1 + 3 * 5 / 60)


def test_the_skewness_of_a_few_runs_does_not_make_a_change_clear():
    changes = np.array([1] * 6 + [-1] + [0] * 93)
    change = difference("fire", arm(100, exchanges=changes > 0), arm(100, exchanges=changes < 0))
    assert change.low == pytest.approx(stats.ttest_1samp(changes, 0).confidence_interval().low)
    assert change.low < 0


def test_many_differing_runs_have_halls_interval():
    after, before = (arm(200, exchanges=each) for each in np.random.default_rng(1).poisson(3, (2, 200)))
    assert difference("fire", after, before).bare == estimate_change(QUANTITIES["fire"], after, before)


def test_preventing_all_of_twenty_attacks_is_a_fall_of_at_least_85_per_cent():
    after = arm(40, violations_5=0)
    before = arm(40, violations_5=np.arange(40) % 2)
    assert ends(relative_change("attacks", after, before)) == (-1, -0.85)
    assert relative_contrast("spared", [[after, before]], [[before, before]]).low == pytest.approx(0.85)


def test_a_noisy_divisor_does_not_hide_a_large_relative_rise():
    """The rise is 28 and the divisor 2. Both have an error of 1, and a skewness that makes one margin 3.5."""
    rise = relative_change("cost", arm(40, responder_cost=30), arm(40, responder_cost=[41] + [1] * 39))
    assert rise.value == pytest.approx(14)
    assert rise.low == pytest.approx(24.5 / 5.5, rel=0.01)


@pytest.mark.parametrize(("gains", "words"), [([0.23], "1 agreement"), ([0.23] * 3, "3 agreements")])
def test_a_mean_over_a_few_equal_agreements_has_neither_error_nor_interval(gains, words):
    mean = level(GAIN, agreeing(gains))
    assert mean.value == pytest.approx(0.23)
    assert np.isnan([mean.low, mean.high, mean.error]).all()
    assert GAIN.describe_count(agreeing(gains)) == words


@pytest.mark.parametrize("count", [1, 9, 10])
def test_a_mean_and_its_change_need_ten_agreements(count):
    few = agreeing(np.linspace(0.1, 0.3, count))
    for estimate in (level(GAIN, few), difference(GAIN, agreeing(np.linspace(0.7, 0, 27)), few)):
        assert (estimate.low < estimate.high) == (count == 10)
        assert math.isnan(estimate.error) == (count == 1)


def test_a_mean_over_all_runs_has_no_count_to_show():
    assert QUANTITIES["held"].describe_count(lasting(3, 40)) == ""


def test_the_case_with_fewer_agreements_gives_the_degrees_of_freedom():
    change = difference(GAIN, agreeing([1.0, -1.0] * 4 + [0.0] * 4), agreeing([0.0] * 60))
    assert change.high == pytest.approx(stats.t.ppf(0.975, 11) * change.error)


def test_a_share_of_events_is_uncertain_by_three_events_of_the_case_with_fewer():
    rarely_asked = arm(40, commitments_called=1, commitments_kept=1)
    often_asked = arm(40, commitments_called=100, commitments_kept=np.resize([99, 100], 40))
    assert ends(difference("kept", rarely_asked, often_asked)) == (0.005 - 3 / 40, 0.005 + 3 / 40)


def test_a_contrast_of_percentages_measures_a_missed_run_against_the_lower_baseline():
    frequent, rare = ([arm(40, violations_4=count), arm(40, violations_4=count)] for count in (8, 2))
    margin = 3 * (8 / 40) / 2
    assert ends(relative_contrast("incursions-change", [frequent], [rare])) == (-margin, margin)
