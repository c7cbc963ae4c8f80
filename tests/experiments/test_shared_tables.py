"""Equal Mesa models share their prepared tables, and still do not affect each other."""

from __future__ import annotations

import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from environment.model import CeasefireModel
from experiments.compose import setup
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import replication_scenario


def records(model):
    return model.live.world.tobytes(), model.live.states.tobytes()


def unshared(seed, settings):
    return CeasefireModel(replication_scenario(resolve(settings=settings), seed, 0), seed=seed)


def test_only_equal_scenarios_share_tables():
    CeasefireModel(reliability=0.37)
    equal, other = (setup("plan", "baseline", {"reliability": x}).scenario for x in (0.37, 0.371))
    assert len(equal.cached_results["memo"]) > len(other.cached_results["memo"]) == 1


@pytest.mark.slow
def test_changing_a_model_does_not_change_the_next():
    expected = records(CeasefireModel(resolve()))
    first = CeasefireModel(fixed_parameters=True)
    first.parties.responders[0].reliability = 0.01
    first.world.values["verification.delay_hours"] = 1.0
    first.world.ladder["exposure"][:] = 0
    first.run_until(48)
    assert records(CeasefireModel(fixed_parameters=True)) == expected


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("settings", [{"reliability": 0.43}, {"state.USA.withdrawal_day": 5}])
def test_models_that_threads_build_at_once_equal_unshared_ones(settings):
    seeds, interval = range(12), sys.getswitchinterval()
    expected = [unshared(seed, settings) for seed in seeds]
    sys.setswitchinterval(1e-5)
    try:
        with ThreadPoolExecutor(4) as threads:
            models = list(threads.map(lambda seed: CeasefireModel(seed=seed, **settings), seeds))
    finally:
        sys.setswitchinterval(interval)
    for model in (*models, *expected):
        model.run_until(240)
    assert [*map(records, models)] == [*map(records, expected)]
