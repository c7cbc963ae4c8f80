"""The 90% interval over parameter sets, and the released simulator of posterior means."""

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.quantities import HOLDS
from analysis.storage import likely
from analysis.storage.likely import (
    ADDED,
    ALONE,
    GAINED,
    PREVENTED,
    PosteriorDraws,
    PosteriorEstimate,
    Simulator,
    conditional_draws,
    ordered_draws,
    simulate_draws,
)
from experiments.compiled import delivery_probabilities
from experiments.settings.scenario import resolve
from experiments.settings.violators import LOSS
from experiments.uncertainty.posterior import draws


def test_the_interval_is_the_plain_percentiles_without_noise():
    draws = PosteriorDraws({HOLDS: np.linspace(0, 1, 101)}, {HOLDS: 0.0})
    assert draws.range(HOLDS) == pytest.approx((0.05, 0.95))


def test_sampling_error_of_single_draws_does_not_widen_a_range():
    rng = np.random.default_rng(1)
    truth = rng.normal(0.5, 0.05, 2000)
    seen = truth + rng.normal(0, 0.1, 2000)
    low, high = PosteriorDraws({HOLDS: seen}, {HOLDS: 0.1}).range(HOLDS)
    assert high - low == pytest.approx(2 * 1.645 * 0.05, rel=0.15)
    assert np.subtract(*np.quantile(seen, (0.95, 0.05))) > 2 * (high - low)


def test_monitoring_only_has_no_gain_over_itself():
    found = simulate_draws(resolve("observe-only", days=60), size=3, runs=4)
    assert len(found) == 3 and np.array_equal(found.values[HOLDS], found.values[HOLDS + ALONE])
    assert found.range(GAINED) == found.range(PREVENTED) == (0, 0)


def test_the_interval_is_nan_if_noise_explains_all_variation():
    seen = np.random.default_rng(1).normal(0.5, 0.1, 50)
    assert np.isnan(PosteriorDraws({HOLDS: seen}, {HOLDS: 0.2}).range(HOLDS)).all()


def test_shared_noise_cancels_in_differences_and_ratios():
    """Two arms have the same large luck; the truth of their difference is 0.2 with a spread of 0.05."""
    rng = np.random.default_rng(2)
    level, gap, luck = rng.normal(5, 0.5, 4000), rng.normal(0.2, 0.05, 4000), rng.normal(0, 0.5, (2, 4000))
    after, before = (
        PosteriorEstimate.mean(level + gap + luck + rng.normal(0, 0.1, (2, 4000))),
        PosteriorEstimate.mean(level + luck),
    )
    assert (after - before).range() == pytest.approx((0.2 - 1.645 * 0.05, 0.2 + 1.645 * 0.05), abs=0.01)
    assert (after - before).interval.error == pytest.approx(
        np.sqrt(0.05**2 + 0.1**2 / 2) / np.sqrt(4000), rel=0.1
    )
    assert (after / before).range() == pytest.approx(np.quantile(1 + gap / level, (0.05, 0.95)), abs=0.003)
    assert (after / before).interval.low < 1.04 < (after / before).interval.high


@pytest.mark.slow
def test_arms_that_scenarios_share_are_simulated_once():
    heard = []
    simulator = Simulator(2, 2, progress=lambda done, of: heard.append((done, of)))
    simulator.gain(resolve(days=20))
    assert heard == [(done, 6) for done in range(1, 7)]
    simulator.gain(resolve(settings={"reliability": 0.9, "cohesion.fatigue": 1}, days=20))
    assert heard[6:] == [(1, 2), (2, 2)]
    absent = simulator.gain(resolve(settings={"reliability": 0}, days=20)).draws()
    assert len(heard) == 8 and absent.best(ADDED) == 0 and absent.range(ADDED) == (0, 0)


@pytest.mark.slow
def test_the_released_simulator_gives_the_estimates_of_compare():
    from ceasefire.api.in_memory import results_in_memory
    from ceasefire.api.studies import as_study

    table = results_in_memory(as_study({"frameworks": ["multi-tier"], "runs": 12, "days": 90})).table
    found = Simulator(3).gain(resolve(days=90)).draws()
    assert found.best(HOLDS + ALONE) == pytest.approx(
        table.row(HOLDS, 0, arm="monitoring only").value, abs=1e-3
    )
    assert found.best(ADDED) == pytest.approx(table.row(HOLDS, 0, "Ukraine alone").value, abs=1e-3)
    assert found.best(ADDED) > 0.005 and likely.stale() == []


@pytest.mark.slow
def test_the_released_summary_and_guesser_still_print_an_answer():
    from analysis.documents.printed_answer import Summary

    from ceasefire.commands.options import Options
    from ceasefire.commands.sweep_likely import Guesser
    from experiments.sweep import compare_study

    study = compare_study(["multi-tier"], {"scenario.days": 10}).model_copy(update={"runs": 20})
    guesser = Guesser(study, Options(), ("compare", "multi-tier"))
    guesser.guess_all()
    assert "last 10 days" in " ".join(Summary(study, gains=guesser.gains).answer())


def test_the_first_draws_span_the_incentive_to_attack_of_the_whole_posterior():
    assert sorted(map(repr, ordered_draws())) == sorted(map(repr, draws()))
    every, few = ([each[LOSS] for each in some] for some in (draws(), ordered_draws()[:32]))
    assert np.quantile(few, (0.25, 0.5, 0.75)) == pytest.approx(
        np.quantile(every, (0.25, 0.5, 0.75)), rel=0.1
    )


@pytest.mark.slow
def test_no_fitted_parameter_changes_the_delivery_of_tiers():
    usual = resolve()
    for draw in ordered_draws()[:3]:
        assert repr(delivery_probabilities(replace(usual, values={**usual.values, **draw}))) == repr(
            delivery_probabilities(usual)
        )


def test_in_version_10_setting_a_calibrated_parameter_shifts_the_correlated_ones():
    table = pd.DataFrame(ordered_draws())
    tied = table.corr("spearman")[LOSS].drop(LOSS)
    key = tied.abs().idxmax()
    low, high = (
        pd.DataFrame(conditional_draws(resolve(settings={LOSS: end, "model_version": 10})))
        for end in table[LOSS].quantile([0.1, 0.9])
    )
    assert LOSS not in low
    assert np.sign(high[key].mean() - low[key].mean()) == np.sign(tied[key])


def test_a_default_that_is_set_is_not_varied():
    usual = resolve(settings={"violator": "marginally"})
    assert LOSS not in conditional_draws(usual)[0]
