"""A fit or a quantile that fails gives no number."""

import math
import warnings

import numpy as np
import pandas as pd
import pytest
from scipy import optimize
from statsmodels.duration.hazard_regression import PHReg
from statsmodels.tools.sm_exceptions import ConvergenceWarning

from analysis.estimation.survival.curves import half_alive
from analysis.estimation.survival.hazards import ANY, RiskSets, hazard_ratio, survival_records
from analysis.estimation.survival.weibull import weibull_shape

HORIZON = 365.0


def endings(days):
    return np.where(days < HORIZON, "collapse", "survived")


def two_arms(reference_days, other_days):
    days = np.minimum([*reference_days, *other_days], HORIZON)
    size = len(reference_days)
    return pd.DataFrame(
        {
            "arm": np.repeat(["reference", "other"], size),
            "replication": [*range(size)] * 2,
            "ending": endings(days),
            "days_survived": days,
        }
    )


def few_days(random, size):
    """Return the days of a few cease-fires, which may all end early, all last, or end on the same day."""
    scale = 10 ** random.uniform(0.5, 3.5)
    days = scale * random.weibull(10 ** random.uniform(-0.3, 1.5), size)
    return np.minimum(np.ceil(days), HORIZON)


@pytest.mark.slow
@pytest.mark.parametrize("arms", [["reference", "other"], ["other", "reference"]])
def test_there_is_no_hazard_ratio_if_one_arm_has_ended_before_the_other_begins_to(arms):
    runs = two_arms(range(10, 110, 10), [200, 300, *[HORIZON] * 8])
    row = pd.Series(hazard_ratio(runs, arms))
    assert row[["ratio", "low", "high", "p", "p_proportional"]].isna().all()


@pytest.mark.slow
@pytest.mark.filterwarnings("error")
def test_a_hazard_ratio_from_a_few_runs_is_missing_or_one_that_they_can_support():
    random = np.random.default_rng(1)
    rows = []
    for size in random.integers(2, 12, 120):
        runs = two_arms(few_days(random, size), few_days(random, size))
        rows.append(hazard_ratio(runs, ["reference", "other"]))
    table = pd.DataFrame(rows)
    fitted = table[table["ratio"].notna() & (table["ended"] > 0)]
    assert 20 < len(fitted) < len(table) - 20
    assert fitted["ratio"].between(1e-3, 1e3).all()
    assert not (table["high"] < 1.01 * table["low"]).any()
    has_few_endings = fitted[["ended", "ended_reference"]].min(axis=1) < 5
    assert fitted["low"][has_few_endings].isna().all() and fitted["low"][~has_few_endings].notna().any()
    assert not np.isinf(table["high"]).any()


def ratio_of_statsmodels(data):
    """Return the hazard ratio of two arms, or None if the fit does not converge."""
    model = PHReg(data.days, data.arm[:, None], status=data.ended.astype(int), ties="breslow")
    try:
        with np.errstate(all="ignore"), warnings.catch_warnings(action="error", category=ConvergenceWarning):
            [log] = model.fit().params
    except (ConvergenceWarning, np.linalg.LinAlgError):
        return None
    return math.exp(log) if math.isfinite(log) else None


@pytest.mark.slow
def test_the_cox_fit_of_a_few_tied_runs_converges_where_that_of_statsmodels_does():
    random = np.random.default_rng(4)
    arms, converged = ["reference", "other"], []
    for size in random.integers(2, 12, 60):
        runs = two_arms(few_days(random, size), few_days(random, size))
        data = survival_records(runs, arms, ANY, "cause-specific", HORIZON)
        if not data.ended.any():  # statsmodels refuses these
            continue
        theirs = ratio_of_statsmodels(data)
        converged.append(theirs is not None)
        assert (RiskSets(data).fit() is not None) == converged[-1]
        row = hazard_ratio(runs, arms)
        if theirs is None:
            assert not row["ratio"] > 0
        else:
            assert row["ratio"] == pytest.approx(theirs, rel=1e-9)
    assert 10 < sum(converged) < len(converged) - 10


@pytest.mark.slow
def test_the_interval_of_a_median_contains_it_and_has_a_width():
    random = np.random.default_rng(2)
    with_interval = 0
    for size in random.integers(1, 40, 200):
        days = few_days(random, size)
        median = half_alive(endings(days), days)
        if not math.isnan(median.low):
            with_interval += 1
            assert 0 <= median.low <= min(median.value, HORIZON)
            assert median.low < median.high >= median.value
    assert with_interval > 150


@pytest.mark.slow
def test_a_weibull_fit_that_does_not_converge_has_no_shape(monkeypatch):
    days = np.minimum(200 * np.random.default_rng(3).weibull(0.7, 50), HORIZON)
    assert weibull_shape(endings(days), days).is_known
    search = optimize.fmin
    monkeypatch.setattr(optimize, "fmin", lambda *given, **options: search(*given, **options, maxiter=3))
    assert not weibull_shape(endings(days), days).is_known
