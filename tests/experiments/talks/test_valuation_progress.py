"""Test that every valuation of packages sends the heartbeats that keep its run from timing out."""

import pytest

from experiments.running.activity import listening
from experiments.talks import run_cache
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.setting import resolve_talks
from tests.support.package_values import ADDED_EFFECTS

TWO_PACKAGES = {"talks.on_the_table": "guarantee", "table.guarantee": "observe-only|multi-tier"}


@pytest.mark.slow
@pytest.mark.parametrize("calibrated", [True, False])
def test_a_valuation_after_a_failed_cease_fire_reports_every_batch_of_runs(calibrated, tmp_path, monkeypatch):
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path)
    monkeypatch.setattr(run_cache, "_MEMORY", {})
    monkeypatch.setattr(run_cache, "SETS_IN_MEMORY", 2)
    monkeypatch.setattr(run_cache, "FIXED_RUNS", 2)
    simulate = run_cache.simulated(seed=1, runs=3, threads=1, calibrated=calibrated)
    worth = AddedEffects(resolve_talks(settings=ADDED_EFFECTS | TWO_PACKAGES), simulate)
    activities = []
    with listening(activities.append):
        worth.table(trust=0.5)
    # Two packages, and the guaranteed one again for the years after its term.
    assert activities == [("simulating package values", number, 3) for number in (1, 1, 2, 2, 3, 3)]
    assert simulate(worth.scenario(worth.codes[1], 0.5)).shape == (6, 3)
