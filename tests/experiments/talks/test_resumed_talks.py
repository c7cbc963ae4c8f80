"""A folder of talks resumes if its package values differ from the precomputed ones only by rounding errors."""

import pytest

import ceasefire
from experiments.talks import engine
from experiments.talks.whole_deals.values import WholeDeals
from tests.support.small_sweep import run_here

pytestmark = pytest.mark.slow


@pytest.fixture
def sweep_with_error(monkeypatch):
    """A function that sweeps talks in this process, with a relative error in every package value."""
    estimate = WholeDeals._estimate
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)

    def sweep(folder, error, resume=False):
        monkeypatch.setattr(WholeDeals, "_estimate", lambda *how: estimate(*how) * (1 + error))
        monkeypatch.setattr(engine, "_WORTHS", {})
        monkeypatch.setattr("experiments.sweep.engine_rules_digest", lambda engine: f"error {error}")
        grid = {"talks.pressure": [1]}
        settings = {"talks.meetings": 1, "talks.truces": 1}
        return ceasefire.sweep(
            grid, folder, settings=settings, runs=4, workers=1, resume=resume, figures=False
        )

    return sweep


def test_rounding_errors_in_package_values_do_not_prevent_resuming(sweep_with_error, tmp_path):
    stored = sweep_with_error(tmp_path / "stored", 1e-14).runs
    exact = sweep_with_error(tmp_path / "exact", 0).runs
    assert not stored["gain_ukraine"].equals(exact["gain_ukraine"])
    assert sweep_with_error(tmp_path / "stored", 0, resume=True).runs.equals(stored)


def test_other_package_values_are_refused(sweep_with_error, tmp_path):
    sweep_with_error(tmp_path, 1e-6)
    with pytest.raises(ceasefire.BadInput, match="rules"):
        sweep_with_error(tmp_path, 0, resume=True)
