"""The stated Monte Carlo error is how far another seed moves an estimate, and more runs steady the 90% interval."""

import numpy as np
import pytest

from analysis.estimation.arms import Arm, select_runs
from analysis.estimation.estimates import Paired, hall_transform, inverse_hall_transform
from analysis.estimation.estimators import difference, level
from analysis.estimation.even_spread import error_factor
from analysis.estimation.quantities import ATTACKS, ONE_YEAR_SURVIVAL, WAR
from environment.rules.draws import WAR_VALUE, evenly_spread
from experiments.settings.scenario import resolve, without_partners, without_response
from experiments.settings.violators import LOSS
from experiments.talks.one_package import calibrated_runs
from experiments.uncertainty.parameter_sets import COLUMN, ordered_draws, set_index


def made_up(seed, runs):
    """Return an arm and outcomes that depend on the value of war, on the parameter set and on noise."""
    numbers = np.arange(runs)
    sets = np.array([set_index(seed, number) for number in range(runs)])
    war = np.array([evenly_spread(seed, 0, number, WAR_VALUE, 2000) for number in range(runs)])
    of_set = np.log([draw[LOSS] for draw in ordered_draws()]) + np.random.default_rng(0).normal(0, 0.1, 500)
    values = 2 * war + of_set[sets] + np.random.default_rng(seed).normal(0, 0.5, runs)
    return Arm({"replication": numbers, COLUMN: sets, "days_survived": values}), Paired.mean(values)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("runs", [402, 2000, 2600])
def test_the_stated_error_is_the_spread_over_seeds(runs):
    """A hundred seeds measure the spread to 7%."""
    studies = [made_up(seed, runs) for seed in range(1, 101)]
    observed = np.std([mean.value for _, mean in studies], ddof=1)
    assert np.mean([arm.to_estimate(mean).error for arm, mean in studies]) == pytest.approx(observed, rel=0.2)
    assert np.mean([mean.by_block(arm.blocks).error for arm, mean in studies]) > 1.5 * observed


def test_few_runs_rare_events_and_runs_with_gaps_keep_the_cluster_robust_error():
    arm, mean = made_up(1, 400)
    assert error_factor(mean.influence, arm.even_sets) < 0.8
    assert error_factor(mean.influence[:100], arm.even_sets[:100]) == 1
    assert error_factor(Paired.mean(1.0 * (np.arange(400) < 4)).influence, arm.even_sets) == 1
    assert Arm(select_runs(arm.runs, np.arange(400) != 7)).even_sets is None


@pytest.mark.parametrize("skew", [-6.0, -0.5, 0.0, 0.5, 6.0])
def test_the_long_side_of_an_interval_is_limited_and_tests_agree_with_it(skew):
    quantiles = np.linspace(-4, 4, 161)
    reach = inverse_hall_transform(quantiles, np.float64(skew), 100)
    assert np.all(np.diff(reach) > 0)
    assert np.abs(reach).max() <= 4 + abs(skew) * 33 / 60 + 1e-9
    assert hall_transform(reach, np.float64(skew), 100) == pytest.approx(quantiles, abs=1e-9)


@pytest.mark.long
def test_errors_and_the_ends_of_intervals_hold_over_40_seeds_of_2000_runs():
    """Forty seeds measure a spread to 11%. With ``-s``, the test prints its measurements."""
    scenarios = without_response(resolve()), without_partners(resolve()), resolve()
    studies = [[calibrated_runs(each, seed, 2000) for each in scenarios] for seed in range(1, 41)]
    pooled = [
        {name: np.concatenate([runs[name] for runs in arm]) for name in arm[0]}
        | {"replication": np.arange(80_000)}
        for arm in zip(*studies, strict=True)
    ]

    def estimates(key, study):
        arms = [*map(Arm, study)]
        return [*(level(key, arm) for arm in arms), difference(key, arms[2], arms[1])]

    for key in (ONE_YEAR_SURVIVAL, ATTACKS, WAR):
        for whole, *found in zip(*(estimates(key, study) for study in (pooled, *studies)), strict=True):
            if whole.value == 0:  # the baselines have no risk of direct war
                continue
            ratio = np.mean([each.error for each in found]) / np.std([each.value for each in found], ddof=1)
            misses = np.array([(each.p05 - whole.p05, each.p95 - whole.p95) for each in found])
            typical = np.sqrt(np.mean(misses**2, axis=0))
            print(
                f"{key}: {whole.p05:.3f} to {whole.p95:.3f}; ends off by {typical.round(3)}; ratio {ratio:.2f}"
            )
            assert 0.7 < ratio < 1.3
            assert key != ONE_YEAR_SURVIVAL or typical.max() < 0.045
