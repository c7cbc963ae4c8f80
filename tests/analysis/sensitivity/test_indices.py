"""Indices of a noisy model: like SALib's without noise, unbiased by noise, their intervals of nominal coverage."""

from __future__ import annotations

import numpy as np
import pandas as pd
import pytest
from SALib.analyze import morris
from SALib.analyze import sobol as salib
from SALib.sample import sobol as design

from analysis.sensitivity.indices import SobolIndices, reportable, sobol_indices
from analysis.sensitivity.morris import elementary, screening
from experiments.designs.sampling import Sample, draw, unit_points

FIRST, TOTAL = (0.3139, 0.4424, 0.0), (0.5576, 0.4424, 0.2437)
VARIANCE = 13.8446
"""Closed forms of Ishigami's function with a = 7, b = 0.1 (Ishigami and Homma 1990)."""
KEYS = ("x1", "x2", "x3")
PROBLEM = {"num_vars": 3, "names": list(KEYS), "bounds": [[-np.pi, np.pi]] * 3}


def ishigami(x: np.ndarray) -> np.ndarray:
    return np.sin(x[:, 0]) + 7 * np.sin(x[:, 1]) ** 2 + 0.1 * x[:, 2] ** 4 * np.sin(x[:, 0])


def random_rows(rows: int, rng: np.random.Generator) -> np.ndarray:
    """A, AB of each key, B, with A and B drawn independently: rows are then independent exactly."""
    a, b = rng.uniform(-np.pi, np.pi, (2, rows, 3))
    return np.stack([a, *(np.where(np.arange(3) == k, b, a) for k in range(3)), b], 1).reshape(-1, 3)


def noisy(y: np.ndarray, r: int, rng: np.random.Generator, shared: float = 0.5) -> np.ndarray:
    """N(0, 9) on every replication, a part of it common to the points of a row, as where draws are shared."""
    rows = len(y) // 5
    common = np.repeat(rng.normal(0, 3 * np.sqrt(shared), (rows, r)), 5, axis=0)
    return y[:, None] + common + rng.normal(0, 3 * np.sqrt(1 - shared), (len(y), r))


def column(found: SobolIndices, name: str) -> np.ndarray:
    """A column of the table in the order of `KEYS`."""
    return found.table.loc[list(KEYS), name].to_numpy(float)


@pytest.mark.parametrize("second", [False, True])
def test_indices_without_noise_agree_with_those_of_salib(second):
    """The total indices have the same numerators. SALib estimates the variance and the other orders otherwise."""
    x = design.sample(PROBLEM, 2048, calc_second_order=second, seed=4)
    y = ishigami(x)
    theirs = salib.analyze(PROBLEM, y, calc_second_order=second, num_resamples=2, seed=1)
    for form in (y[:, None], np.repeat(y[:, None], 4, axis=1)):
        ours = sobol_indices(form, KEYS, second, resamples=10)
        ratios = column(ours, "total") / theirs["ST"]
        np.testing.assert_allclose(ratios, ratios[0], rtol=1e-12)
        assert ratios[0] == pytest.approx(1, abs=0.01)
        np.testing.assert_allclose(column(ours, "first"), theirs["S1"], rtol=0, atol=0.015)
        if second:
            pairs = [theirs["S2"][0, 1], theirs["S2"][0, 2], theirs["S2"][1, 2]]
            np.testing.assert_allclose(ours.pairs["share"], pairs, rtol=0, atol=0.025)
            assert (ours.pairs["first"] + ours.pairs["second"]).tolist() == ["x1x2", "x1x3", "x2x3"]


@pytest.mark.slow
def test_no_reported_index_leaves_its_range_however_noisy_or_rare_the_output_is():
    rng = np.random.default_rng(10)
    largest_estimates, reported = [], []
    for rows in rng.choice([4, 16, 64], 60):
        signal = ishigami(random_rows(rows, rng))[:, None]
        rare_noise = rng.standard_cauchy((len(signal), 4)) * (rng.random((len(signal), 4)) < 0.1)
        found = sobol_indices(signal + 10 ** rng.uniform(-1, 1.5) * rare_noise, KEYS, resamples=100)
        largest_estimates.append(found.table["total"].max())
        reported.append(reportable(found).table.filter(regex="^(first|total|interaction)"))
    table = pd.concat(reported)
    assert np.nanmax(largest_estimates) > 3
    assert table.min(axis=None) >= 0 and table.max(axis=None) <= 1
    assert 0.3 < table["total"].notna().mean() < 0.9
    assert not (table["total_low"] == table["total_high"]).any()


@pytest.mark.slow
def test_noise_dilutes_plain_indices_but_not_corrected_ones():
    """With N(0, 9) on single runs the plain first order shrinks to .190; ours holds .3139 (16 points of its error)."""
    rng = np.random.default_rng(5)
    y = noisy(ishigami(random_rows(2**15, rng)), 2, rng, shared=0.0)
    plain = salib.analyze(PROBLEM, y[:, 0], calc_second_order=False, seed=1)
    assert plain["S1"][0] == pytest.approx(0.190, abs=0.01)
    ours = sobol_indices(y, KEYS, resamples=200)
    assert column(ours, "first_naive")[0] < 0.25  # the mean of two runs is diluted too
    np.testing.assert_allclose(column(ours, "first"), FIRST, rtol=0, atol=0.02)
    np.testing.assert_allclose(column(ours, "total"), TOTAL, rtol=0, atol=0.02)
    assert column(ours, "total_naive")[2] > 0.35  # and takes noise for interactions
    assert column(ours, "noise")[0] == pytest.approx(9, rel=0.02)
    assert column(ours, "variance")[0] == pytest.approx(VARIANCE, rel=0.03)


@pytest.mark.slow
def test_common_random_numbers_do_not_bias_the_indices():
    """Errors of a row correlated by .8: the plain numerators take their covariance for signal."""
    rng = np.random.default_rng(6)
    y = noisy(ishigami(random_rows(2**14, rng)), 3, rng, shared=0.8)
    ours = sobol_indices(y, KEYS, resamples=200)
    np.testing.assert_allclose(column(ours, "first"), FIRST, rtol=0, atol=0.03)
    np.testing.assert_allclose(column(ours, "total"), TOTAL, rtol=0, atol=0.03)


def coverage(repetitions: int, rows: int, seed: int) -> np.ndarray:
    """Return the coverage of the first- and total-order intervals of the three parameters."""
    held = np.zeros((2, 3))
    for number in range(repetitions):
        rng = np.random.default_rng([seed, number])
        found = sobol_indices(
            noisy(ishigami(random_rows(rows, rng)), 4, rng), KEYS, resamples=400, seed=number
        )
        for line, (name, truth) in enumerate((("first", FIRST), ("total", TOTAL))):
            held[line] += (column(found, f"{name}_low") <= truth) & (truth <= column(found, f"{name}_high"))
    return held / repetitions


@pytest.mark.slow
def test_intervals_have_about_nominal_coverage():
    """Reduced: 200 repetitions of 256 rows; a share of 95% is seen to within 4 points, all six together to 2."""
    found = coverage(200, 256, 7)
    assert found.min() >= 0.90
    assert 0.93 <= found.mean() <= 0.97


@pytest.mark.verification
def test_intervals_have_nominal_coverage():
    """2,000 repetitions of 512 rows: each share within 93 to 97% (its own error is 0.5 points)."""
    found = coverage(2000, 512, 8)
    assert (found >= 0.93).all() and (found <= 0.97).all(), found


@pytest.mark.slow
def test_ranks_and_interactions_have_intervals():
    rng = np.random.default_rng(9)
    found = sobol_indices(noisy(ishigami(random_rows(4096, rng)), 4, rng), KEYS, resamples=500)
    for name in ("rank", "rank_low", "rank_high"):
        assert column(found, name).tolist() == [1, 2, 3]
    np.testing.assert_allclose(column(found, "interaction"), np.subtract(TOTAL, FIRST), atol=0.05)
    low, high = column(found, "interaction_low"), column(found, "interaction_high")
    assert low[1] < 0 < high[1] and low[2] > 0.1
    assert found.additive.low < sum(FIRST) < found.additive.high


def test_a_quantity_that_does_not_vary_has_no_indices():
    found = sobol_indices(np.ones((40, 2)), KEYS, resamples=5)
    assert np.isnan(column(found, "first")).all() and column(found, "variance")[0] == 0


SCREENED = ("verification.success", "verification.quality", "cohesion.solidarity", "cohesion.fatigue")
SAMPLE = Sample(method="morris", size=60, keys=dict.fromkeys(SCREENED, (0.0, 1.0)), seed=3, levels=6)


def output(unit: np.ndarray) -> np.ndarray:
    """Linear in the first, with an interaction of the second and third; the fourth does nothing."""
    return 3 * unit[:, 0] + 2 * unit[:, 1] * unit[:, 2]


def test_screening_without_noise_equals_that_of_salib():
    unit, drawn = unit_points(SAMPLE), draw(SAMPLE)
    y = output(unit)
    problem = {"num_vars": 4, "names": list(SCREENED), "bounds": [[0.0, 1.0]] * 4}
    theirs = morris.analyze(problem, unit, y, num_levels=6, seed=1)
    found = screening(elementary(y[:, None], drawn.moved, SCREENED, 6), SCREENED).loc[[*SCREENED]]
    np.testing.assert_allclose(found["mu"], np.array(theirs["mu"], float), atol=1e-12)
    np.testing.assert_allclose(found["mu_star"], np.array(theirs["mu_star"], float), atol=1e-12)
    np.testing.assert_allclose(found["sigma"], np.array(theirs["sigma"], float), atol=1e-12)
    assert found["rank"].iloc[0] == 1 and found["rank"].iloc[3] == 4
    assert found["strength"].iloc[0] == pytest.approx(3)


@pytest.mark.slow
def test_screening_distinguishes_noise_from_effects():
    """N(0, 4) on each of 5 replications: mu* of what does nothing is near its noise floor, its strength near 0."""
    rng = np.random.default_rng(2)
    sample = SAMPLE.model_copy(update={"size": 400})
    unit, drawn = unit_points(sample), draw(sample)
    y = output(unit)[:, None] + rng.normal(0, 2, (len(unit), 5))
    found = screening(elementary(y, drawn.moved, SCREENED, 6), SCREENED).loc[[*SCREENED]]
    assert found["mu_star"].iloc[3] > 1.5  # taken for what it says, it would matter
    assert found["mu_star"].iloc[3] == pytest.approx(found["mu_star_noise"].iloc[3], rel=0.15)
    assert found["strength"].iloc[3] < 0.9 and found["strength_low"].iloc[3] == 0
    assert found["strength"].iloc[0] == pytest.approx(3, rel=0.12)
    # The first is linear: all spread of its effects is noise.
    assert found["sigma"].iloc[0] == pytest.approx(found["sigma_noise"].iloc[0], rel=0.1)
    assert found["strength_low"].iloc[0] > 0
