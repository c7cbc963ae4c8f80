"""Calibration: its components against closed forms, its diagnostics, and the built-in posterior."""

import importlib.util
from collections.abc import Iterable, Sequence
from typing import Any

import numpy as np
import pytest
from scipy import special, stats

from analysis.evidence.patterns import targets
from ceasefire.publishing.calibration.answer import calibration_answer
from ceasefire.publishing.calibration.figures import report_figures
from ceasefire.publishing.calibration.fit import Fit, Sizes, calibrate, posterior_median
from ceasefire.publishing.calibration.ranks import Ranks, by_engine, by_surrogate, prior_cloud
from ceasefire.publishing.calibration.report import parameters, report_tables, report_text
from ceasefire.publishing.calibration.sampler import Sampled, sample_posterior
from ceasefire.publishing.calibration.space import (
    fitted_targets,
    hypercube,
    priors,
    settings,
    summaries,
    unscaled,
)
from ceasefire.publishing.calibration.surrogate import check_surrogate, fit_surrogate
from environment.parameters import schema
from experiments.uncertainty.posterior import draws
from experiments.uncertainty.priors import keys, places, values
from tests.support.command_line import ceasefire

GOAL, SPREAD = np.array([1.0, -0.5]), np.array([0.5, 1.0])


class Exact:
    """A fake surrogate whose two statistics are the first two parameters on the probit scale."""

    noise = np.zeros(2)

    def at(self, cube: Any) -> tuple[Any, Any]:
        return special.ndtri(cube[:, :2]), np.zeros((len(cube), 2))


@pytest.fixture(scope="module")
def sampled() -> Sampled:
    sizes = {"burn": 300, "steps": 1500, "draws": 4000}
    start = np.random.default_rng(1).random((24, 3))
    return sample_posterior(Exact(), GOAL, SPREAD, start, sizes, 1, lambda count: None)  # type: ignore[arg-type]


def test_the_sampler_draws_the_normal_posterior_of_a_normal_prior(sampled):
    normal = stats.norm.ppf(sampled.draws)
    assert normal[:, :2].mean(axis=0) == pytest.approx(GOAL / (1 + SPREAD**2), abs=0.06)
    assert normal[:, :2].var(axis=0) == pytest.approx(SPREAD**2 / (1 + SPREAD**2), rel=0.12)
    untouched = sampled.draws[:: int(sampled.time), 2]  # by any summary
    assert stats.kstest(untouched, "uniform").pvalue > 0.001
    assert sampled.between < 1.05 and sampled.independent > 500


def test_weighting_the_prior_gives_the_same_posterior_as_the_sampler(sampled):
    points = prior_cloud(Exact(), 40_000, 3, 1)  # type: ignore[arg-type]
    weights = points.weights(GOAL, SPREAD)
    assert weights @ points.cube == pytest.approx(sampled.draws.mean(axis=0), abs=0.015)


def ranked(true_spread: Any, size: int) -> Ranks:
    """Return ranks for data with the error `true_spread`, fitted under the assumed error `SPREAD`."""
    points = prior_cloud(Exact(), 20_000, 2, 3)  # type: ignore[arg-type]
    rng = np.random.default_rng(5)
    truth = rng.random((size, 2))
    goals = Exact().at(truth)[0] + true_spread * rng.standard_normal((size, 2))
    return by_engine(points, Exact(), 1e-9 + SPREAD, truth, goals - _errors(goals), 7)  # type: ignore[arg-type]


def _errors(goals: Any) -> Any:
    """Return the errors that `by_engine` will add, so that the test can cancel them."""
    return (1e-9 + SPREAD) * np.random.default_rng([7, 3]).standard_normal(goals.shape)


@pytest.mark.long
def test_ranks_are_uniform_only_if_the_error_is_correctly_specified():
    assert ranked(SPREAD, 400).verdict(0.01)
    assert not ranked(2.0 * SPREAD, 400).verdict(0.01)
    assert not ranked(0.4 * SPREAD, 400).verdict(0.01)


@pytest.mark.verification
def test_many_replicates_detect_an_error_misspecified_by_a_fifth():
    assert ranked(SPREAD, 5000).verdict(0.01)
    assert not ranked(1.2 * SPREAD, 5000).verdict(0.01)


@pytest.mark.long
def test_ranks_of_the_surrogates_own_data_are_uniform():
    points = prior_cloud(Exact(), 20_000, 3, 3)  # type: ignore[arg-type]
    found = by_surrogate(points, Exact(), SPREAD, 400, 1)  # type: ignore[arg-type]
    assert found.ranks.shape == (400, 3) and found.verdict(0.01)
    assert found.effective.min() > 100


def test_a_surrogate_learns_a_smooth_summary_and_how_noisy_it_is():
    rng = np.random.default_rng(2)
    cube = rng.random((200, 3))
    clean = np.sin(3 * cube[:, 0]) + 2 * cube[:, 1]
    noisy = np.column_stack([clean + 0.1 * rng.standard_normal(200)])
    noisy[:7] = np.nan  # sets whose runs said nothing
    found = fit_surrogate(cube, noisy, 150)
    fresh = rng.random((300, 3))
    truth = np.sin(3 * fresh[:, :1]) + 2 * fresh[:, 1:2]
    means, variances = found.at(fresh)
    assert np.sqrt(np.mean((means - truth) ** 2)) < 0.05
    assert found.noise[0] == pytest.approx(0.01, rel=0.4)
    assert np.mean(np.abs(means - truth) < 3 * np.sqrt(variances)) > 0.95
    check = check_surrogate(found, fresh, truth + 0.1 * rng.standard_normal((300, 1)))
    assert check.explained[0] > 0.97 and check.coverage[0] == pytest.approx(0.9, abs=0.05)


def test_the_unit_cube_and_settings_are_each_others_inverse():
    cube = hypercube(7, 3)
    drawn = values(cube)
    assert places(drawn) == pytest.approx(cube)
    for prior in priors():
        spec = schema()[prior.key]
        assert (prior.low, prior.high) == (spec.low, spec.high) and prior.scale in ("plain", "log")
        assert all(prior.low <= row[prior.key] <= prior.high for row in drawn)


@pytest.mark.long
def test_summary_statistics_respond_to_the_calibrated_parameters():
    names = [t.name for t in fitted_targets()]
    loud = dict(zip(names, summaries(({"background.records_per_event": 60.0}, 3)), strict=True))
    soft = dict(zip(names, summaries(({"background.records_per_event": 15.0}, 3)), strict=True))
    assert loud["recorded"] - soft["recorded"] == pytest.approx(np.log(4.0), abs=0.15)
    assert loud["alive"] == soft["alive"]  # nobody counts records where nobody monitors


def made_up(tasks: Sequence[Any]) -> Iterable[Any]:
    """Simulate a fake linear model that meets every target at the middle of the parameters' ranges."""
    names = fitted_targets()
    for given, seed in tasks:
        place = places([given])[0]
        noise = 0.05 * np.random.default_rng(seed).standard_normal(len(names))
        yield np.array([t.goal + 8.0 * t.spread * (place[k] - 0.5) for k, t in enumerate(names)]) + noise


@pytest.fixture(scope="module")
def fit():
    return whole()


def whole(burn: int = 100, steps: int = 300) -> Fit:
    with pytest.MonkeyPatch.context() as patch:
        for table, name, value in (
            ("sampler", "burn", burn), ("sampler", "steps", steps), ("ranks", "replicates", 60),
            ("ranks", "cloud", 2000), ("surrogate", "learn", 40), ("predictive", "draws", 10),
        ):  # fmt: skip
            patch.setitem(settings()[table], name, value)
        return calibrate(Sizes(60, 30, 100), 1, made_up, lambda what, total: lambda count: None)


def test_identified_parameters_are_found_and_the_others_listed(fit):
    spoken = len(fitted_targets())
    assert fit.contraction[:spoken].min() > 0.6 and np.abs(fit.contraction[spoken:]).max() < 0.45
    table = parameters(fit)
    assert list(table.columns) == [
        "key", "prior_low", "prior_high", "mean", "low", "high", "contraction", "identified", "point",
    ]  # fmt: skip
    assert fit.sampled.draws[:, :spoken].mean(axis=0) == pytest.approx(0.5, abs=0.1)
    answer = calibration_answer(fit)
    assert [(row[0], row[-1]) for row in answer.rows] == list(zip(keys(), fit.identified, strict=True))
    assert (
        f"identifies {list(fit.identified).count('well')} of {len(keys())} parameters well"
        in answer.results[0]
    )
    text = report_text(fit)
    unpinned = [key for key, found in zip(keys(), fit.identified, strict=True) if found == "no"]
    assert unpinned and "Parameters that the evidence does not identify" in text
    assert all(key in text for key in unpinned)
    assert [source.ranks.shape[1] for source in fit.ranks] == [len(keys())] * 2


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_the_same_seed_gives_the_same_files():
    fit, again = whole(10, 40), whole(10, 40)
    assert report_tables(fit) == report_tables(again)
    assert report_figures(fit) == report_figures(again)


def test_the_built_in_posterior_is_in_range_and_the_defaults_are_central():
    drawn = draws()
    assert len(drawn) == 500 and tuple(drawn[0]) == keys()
    cube = places(drawn)
    assert ((cube >= 0.0) & (cube <= 1.0)).all()
    default = places([{key: float(schema()[key].value) for key in keys()}])[0]
    low, high = np.quantile(cube, [0.05, 0.95], axis=0)
    assert ((low <= default) & (default <= high)).all(), np.array(keys())[(default < low) | (default > high)]
    # The defaults are also jointly central: nearer to the mean than the outermost tenth of the draws.
    inverse = np.linalg.inv(np.cov(cube.T))
    away = np.einsum("ij,jk,ik->i", cube - cube.mean(axis=0), inverse, cube - cube.mean(axis=0))
    mine = (default - cube.mean(axis=0)) @ inverse @ (default - cube.mean(axis=0))
    assert mine <= np.quantile(away, 0.9)


def test_the_default_is_the_median_of_the_posterior():
    drawn = draws()
    middle = values(posterior_median(places(drawn))[None])[0]
    for key in keys():
        assert float(schema()[key].value) == pytest.approx(middle[key], rel=0.006), key
        below = np.mean([draw[key] <= schema()[key].value for draw in drawn])
        assert 0.45 < below < 0.55, key


def test_fitted_parameters_have_that_status():
    fitted = {key for key, spec in schema().items() if spec.status == "fitted"}
    assert fitted == set(keys())
    assert all("ceasefire calibrate" in schema()[key].source for key in fitted)


def test_calibrate_without_its_libraries_says_how_to_install_them(monkeypatch):
    real = importlib.util.find_spec
    monkeypatch.setattr(importlib.util, "find_spec", lambda name: None if name == "emcee" else real(name))
    said = ceasefire("calibrate")
    assert said.exit_code == 2 and "--extra calibration" in said.output and "Traceback" not in said.output


@pytest.mark.verification
def test_ranks_are_uniform_in_data_simulated_by_the_engine():
    """Run the default calibration on the real model. With half as many sets, the surrogate is overconfident."""
    found = calibrate(
        Sizes(500, 120, 200), 1, lambda tasks: map(summaries, tasks), lambda what, total: lambda count: None
    )
    assert all(source.verdict(0.01) for source in found.ranks)
    print("Coverage of the surrogate's 90% intervals:", found.check.coverage.round(2))
    assert found.check.coverage.min() > 0.75


def test_target_ranges_match_the_errors_used_in_the_fit():
    """The target's printed interval is about the 90% interval of the error that the fit uses."""
    for t in fitted_targets():
        row = targets()[t.name]
        ends = unscaled(t.scale, t.goal + 1.645 * t.error * np.array([-1.0, 1.0]))
        width = row["high"] - row["low"]
        assert abs(ends[1] - row["high"]) < 0.35 * width, t.name
