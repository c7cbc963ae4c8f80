"""Test the list of deals, the discounting of runs and the regression, without simulating a cease-fire."""

import math

import numpy as np
import pytest

from agents.talks.preferences import DIRECT_WAR, GUARDED, PEACE, RETURN, SHIFTED
from environment.talks.packages import code_of, issues, space
from experiments.talks.whole_deals import deals
from experiments.talks.whole_deals.outcomes import discounted, possible
from experiments.talks.whole_deals.regression import Sample, fitted, predicted, shared_noise
from experiments.talks.whole_deals.values import Variant
from experiments.talks.worth import Times

TIMES = Times(discount=0.08, years=25.0, half_life=0.5)


def test_the_list_has_every_option_that_no_variant_has_and_begins_with_each_first_option():
    expected = {issue.name: [option.name for option in issue.options] for issue in issues()}
    listed = {issue: list(options) for issue, options in deals.shares().items()}
    assert listed == {issue: names for issue, names in expected.items() if issue not in Variant("").options}
    assert [sum(options.values()) for options in deals.shares().values()] == pytest.approx(
        [1.0] * len(listed)
    )
    assert len(listed) <= len(deals.PRIMES)


def test_options_occur_with_their_shares_and_independently():
    terms = deals.terms_of_runs(2000)
    shares = [deals.shares()[issue][option] for issue, option in deals.terms()]
    assert terms.mean(axis=0) == pytest.approx(shares, abs=0.002)
    names = np.array([issue for issue, _ in deals.terms()])
    assert np.abs(np.corrcoef(terms.T)[names != names[:, None]]).max() < 0.04


def test_a_run_has_the_terms_of_its_package_in_a_list_of_any_length():
    whole = space()
    of_packages, of_runs = deals.terms_of_packages(whole), deals.terms_of_runs(16_000)
    assert np.array_equal(deals.terms_of_runs(50), of_runs[:50])
    for run in np.random.default_rng(1).integers(16_000, size=20).tolist():
        code = code_of(deals.under(Variant("multi-tier").options, deals.deal(run)))
        assert np.array_equal(of_packages[whole.place(code)], of_runs[run])


def test_an_option_that_needs_another_guarantee_is_left_out():
    options = {"binding": "two-sided", "monitoring": "joint", "army": "600"}
    assert deals.under({"guarantee": "none"}, options) == {"guarantee": "none", "army": "600"}


def test_batches_are_equal_and_have_no_parameter_set_twice():
    batches = deals.batch_numbers(2000, 8)
    for batch in range(8):
        sets = np.flatnonzero(batches == batch) % 500
        assert len(set(sets)) == len(sets) == pytest.approx(2000 / 8, abs=1)
    assert np.ptp(np.bincount(batches[:500])) <= 1


@pytest.mark.parametrize(("years", "term"), [(25.0, 15.0), (25.0, 50.0), (25.0, math.inf), (3.0, 5.0)])
def test_r43_constant_rates_give_the_closed_forms_for_any_simulated_period(years, term):
    """The lifetimes are evenly spaced quantiles, so this detects an error of 0.2%."""
    hazard, violence, ground, effort, risk = 0.07, 0.03, 0.02, 15.0, 1e-3
    lifetimes = -np.log((np.arange(20_000) + 0.5) / 20_000) / hazard
    lived = np.minimum(lifetimes, years)
    flows = [violence * lived, ground * lived, effort * lived, risk * np.minimum(lived, term)]
    found = discounted(np.array([lived, lifetimes < years, *flows]), Times(0.08, years, 0.5), term).mean(
        axis=0
    )
    at_peace = 1.0 / (0.08 + hazard)
    guarded = -math.expm1(-term / at_peace) * at_peace
    shifted = hazard * (at_peace - 1.0 / (0.08 + hazard + math.log(2.0) / 0.5))
    expected = [violence * at_peace, ground * at_peace, hazard * at_peace, risk * guarded, effort * at_peace]
    assert found == pytest.approx([*expected, shifted, 0.08 * at_peace, 0.08 * guarded], rel=0.002)


def test_cease_fires_that_all_end_early_or_never_have_finite_outcomes():
    early, never = (
        np.array([[lived], [ending], [0], [0], [0], [0]]) for lived, ending in ((0.1, 1), (25.0, 0))
    )
    assert discounted(early, TIMES, 15.0)[0, RETURN] == pytest.approx(math.exp(-0.008))
    assert discounted(never, TIMES, 15.0)[0, [RETURN, PEACE]] == pytest.approx([0.0, 1.0])


def test_noisy_estimates_become_possible_and_zeros_stay():
    rng = np.random.default_rng(2)
    estimates = rng.normal(0.4, 0.3, (2000, 8)) * (rng.random((2000, 8)) < 0.8)
    estimates = estimates[estimates[:, [PEACE, RETURN]].max(axis=1) > 0]
    found = possible(estimates, TIMES, 15.0)
    assert found.min() >= 0 and not found[estimates == 0].any()
    assert found[:, [PEACE, RETURN, DIRECT_WAR]].sum(axis=1) == pytest.approx(1.0)
    assert (found[:, GUARDED] <= found[:, PEACE]).all() and (found[:, SHIFTED] <= found[:, RETURN]).all()
    assert possible(found, TIMES, 15.0) == pytest.approx(found)


def test_the_fit_finds_the_effects_of_terms_or_else_the_mean():
    terms = deals.terms_of_runs(200)
    effects = np.random.default_rng(3).normal(size=(terms.shape[1] + 1, 8))
    sample = Sample(terms, predicted(terms, effects))
    assert fitted(sample) == pytest.approx(effects)
    assert predicted(terms[:1], fitted(sample, by_term=False))[0] == pytest.approx(
        sample.outcomes.mean(axis=0)
    )


def test_only_the_noise_that_two_lists_share_is_corrected():
    rng, terms = np.random.default_rng(4), deals.terms_of_runs(4000)
    paired, other = rng.normal(size=(2, 4000, 1))
    same_effects = 5.0 * terms[:, :1]
    own = np.hstack([paired, 0.5 * paired + other, other + same_effects, 0.0 * paired])
    found = shared_noise(Sample(terms, own), Sample(terms, np.tile(paired + same_effects, 4)), by_term=True)
    assert found == pytest.approx([1.0, 0.5, 0.0, 0.0], abs=0.05)
