"""Test where the runs that value packages are cached, and which guarantees share them."""

import random

import numpy as np
import pytest

from environment.engine.compiler.code_cache import READ_ONLY, VARIABLE
from environment.frameworks.framework import Framework
from experiments.settings.scenario import resolve
from experiments.talks import run_cache
from experiments.talks.engine import worth_of
from experiments.talks.setting import resolve_talks
from tests.support.package_values import ADDED_EFFECTS

RUNS = np.ones((6, 2))


@pytest.fixture
def caches(monkeypatch, tmp_path):
    """The shared cache and the user's own, both empty."""
    shared, own = tmp_path / "shared", tmp_path / "own"
    monkeypatch.setattr(run_cache.platformdirs, "user_cache_path", lambda name: own)
    monkeypatch.setattr(run_cache, "_MEMORY", {})
    monkeypatch.setenv(VARIABLE, str(shared))
    monkeypatch.delenv(READ_ONLY, raising=False)
    return shared, own


def names_in(folder):
    return [path.stem for path in folder.rglob("*.npy")]


def test_the_shared_cache_holds_the_runs(caches):
    run_cache.cached("ours", RUNS.copy)
    assert [*map(names_in, caches)] == [["ours"], []]


def test_a_read_only_cache_is_read_and_new_runs_go_to_the_users_own(caches, monkeypatch, tmp_path):
    run_cache.cached("theirs", RUNS.copy)
    run_cache._MEMORY.clear()
    monkeypatch.setenv(READ_ONLY, str(caches[0]))
    monkeypatch.setenv(VARIABLE, str(tmp_path / "temporary"))
    assert np.array_equal(run_cache.load_cached("theirs"), RUNS)
    run_cache.cached("ours", RUNS.copy)
    assert [*map(names_in, caches)] == [["theirs"], ["ours"]]


def shuffled(framework, seed, states=True):
    """Return a framework whose tiers list their measures, and perhaps their states, in a random order."""
    rng, changes = random.Random(seed), {}
    for number, tier in enumerate(framework.tiers, 1):
        measures, called = tier.measures.Russia.value, tier.called.value
        changes[f"tier_{number}"] = {
            "measures": rng.sample(measures, len(measures)),
            "called": rng.sample(called, len(called)) if states else list(called),
        }
    return framework.replace(name="ours", **changes)


def own_guarantee():
    measures = ["sanctions", "military_support", "coordinated_strikes"]
    return Framework.load("snapback").replace(
        tier_2={"measures": measures, "called": ["GBR", "FRA", "POL", "usa"]}
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_the_order_of_measures_and_states_changes_no_run(seed):
    framework = (own_guarantee(), Framework.load("multi-tier"), Framework.load("collective-defence"))[seed]
    busy = {"opportunities.russia_per_day": 0.02, "reliability": 0.7, "scenario.days": 200}
    scenarios = (resolve(each, settings=busy) for each in (framework, shuffled(framework, seed)))
    assert np.array_equal(
        *(run_cache.simulate_runs(each, seed, range(20), calibrated=True) for each in scenarios)
    )


@pytest.mark.slow
@pytest.mark.parametrize("whole_deals", [0, 1])
def test_another_order_uses_the_cached_and_the_precomputed_values(whole_deals):
    settings = {} if whole_deals else ADDED_EFFECTS
    frameworks = (own_guarantee(), shuffled(own_guarantee(), 1))
    first, second = (worth_of(resolve_talks(each, settings=settings)).unvalued() for each in frameworks)
    assert first.keys() == second.keys() and first
    for name in ("multi-tier", "snapback"):
        other = shuffled(Framework.load(name), 5, states=bool(whole_deals))
        assert worth_of(resolve_talks(other, settings=settings)).origin == "precomputed"
