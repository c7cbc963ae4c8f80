"""The talks value and simulate cease-fires in the same world as a comparison."""

import numpy as np
import pytest

from environment.talks.parameters import FLEXIBLE
from experiments.settings.scenario import resolve
from experiments.talks.engine import course, worth_of
from experiments.talks.one_package import calibrated_runs
from experiments.talks.run_cache import simulate_runs, with_own_set
from experiments.talks.setting import resolve_talks
from experiments.uncertainty.parameter_sets import ordered_draws


def test_the_runs_that_value_a_package_use_every_parameter_set_once():
    values, plan = resolve_talks().values, resolve()
    sets = [
        with_own_set(plan, values["worth.seed"], run).parameter_set for run in range(values["worth.runs"])
    ]
    assert sorted(sets) == [*range(len(ordered_draws()))]


@pytest.mark.slow
def test_threads_do_not_change_the_runs():
    one, two = (simulate_runs(resolve(days=60), 1, range(30), threads, calibrated=True) for threads in (1, 2))
    assert np.array_equal(one, two)


@pytest.mark.long
def test_cease_fires_last_as_often_in_the_talks_as_in_a_comparison():
    """The difference has a standard error of 2 points. At fixed parameters it is 15 points."""
    years = worth_of(resolve_talks()).simulate(resolve())[0]
    compared = calibrated_runs(resolve(), 1, 1000)["ending"] == "survived"
    assert np.mean(years >= 1) == pytest.approx(compared.mean(), abs=0.05)


@pytest.mark.slow
def test_an_agreed_cease_fire_has_a_parameter_set():
    setting = resolve_talks(settings=FLEXIBLE | {"talks.truces": 1})
    truces = [
        truce for run in range(6) for truce in course(setting, 1, run, "compiled", keep_log=False).truces
    ]
    assert len({truce.scenario.parameter_set for truce in truces}) == len(truces) > 1


@pytest.mark.parametrize("settings", [{"talks.parameter_sets": 0}, {"violator": "marginally"}])
def test_precomputed_values_are_not_used_for_other_parameter_sets(settings):
    usual, other = (worth_of(resolve_talks(settings=each)) for each in ({}, settings))
    assert next(usual.run_lists()).key != next(other.run_lists()).key
