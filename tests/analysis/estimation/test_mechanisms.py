"""The switches are valid, and a mechanism is named only on evidence."""

import math

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.mechanisms import DETERRENCE, NONE, attribute, mechanisms
from analysis.estimation.quantities import QUANTITIES
from analysis.estimation.vocabulary import Measure
from ceasefire import CeasefireModel
from environment.parameters import schema
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import fixed_keys

MEASURE = Measure.named("own", own_outcomes=["own"])
AUTOMATIC = {"framework.tier_2.decision": "automatic"}


def values(settings):
    scenario = resolve(settings=dict(settings))
    return {**scenario.values} | {
        f"framework.{key}": x for key, x in scenario.canonical()["framework"].items()
    }


@pytest.mark.parametrize("key", mechanisms())
def test_each_switch_changes_the_defaults_and_no_parameter_set(key):
    mechanism = mechanisms()[key]
    on, off = values({}), values(mechanism.off)
    assert fixed_keys(resolve(settings=dict(mechanism.off))) == []
    assert {*mechanism.counts} <= {*QUANTITIES}
    assert not mechanism.obstacle("holds", [on, on]) and not mechanism.obstacle("holds", [on, off])
    assert "already switched off" in mechanism.obstacle("holds", [off, off])


def test_the_switch_for_halting_covers_every_measure_of_the_partners():
    halting = {
        key for key, x in schema().items() if key.count(".") == 2 and key.endswith(".denial") and x.value
    }
    assert halting - {*mechanisms()["halting"].off} == {"measures.local_action.denial"}


@pytest.mark.parametrize(
    "settings",
    [{"reliability": 1.0}, {"reliability.tier_3": 0.99}, AUTOMATIC | {"model_version": 13}],
)
def test_certain_partners_cannot_be_kept_out_of_an_open_war(settings):
    assert "does not work" in mechanisms()["open_war"].obstacle("holds", [values({}), values(settings)])


def test_an_automatic_tier_can_be_kept_out_of_an_open_war():
    assert not mechanisms()["open_war"].obstacle("holds", [values({}), values(AUTOMATIC)])


@pytest.mark.parametrize("version", [9, 12, 13, 14])
def test_every_switch_can_be_set_in_every_model_version(version):
    for mechanism in mechanisms().values():
        off = values({**mechanism.off, "model_version": version})
        assert "already switched off" in mechanism.obstacle("holds", [off])


@pytest.mark.slow
def test_without_learning_refusals_leave_the_belief_in_the_last_tier_alone():
    def final_belief(settings):
        empty_promise = {
            "believed_reliability": 0.6,
            "reliability": 0.0,
            "framework.deployment.half_life_days": 0,
        }
        model = CeasefireModel(seed=4, days=90, **empty_promise, **{"us.changes_per_year": 0}, **settings)
        first = model.datacollector.model_vars["belief_3"][0]
        model.run()
        return model.datacollector.model_vars["belief_3"][-1] / first

    assert final_belief({}) < 0.8
    assert final_belief(mechanisms()["learning"].off) == pytest.approx(1.0, abs=0.01)


def attributed(shares, noise, seed, runs=400, effect=-1.0):
    """Attribute an invented effect, of which each switch removes a known share."""
    random = np.random.default_rng(seed)

    def arm(mean):
        own = mean + noise * random.standard_normal(runs)
        return Arm({"replication": np.arange(runs), "own": own, "days_survived": np.full(runs, 365.0)})

    switched = {key: [[arm(5)], [arm(5 + effect * (1 - x))]] for key, x in ({NONE: 0} | shares).items()}
    return attribute(MEASURE, switched, is_relative=False)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("effect", [-1, 1])
@pytest.mark.parametrize(
    ("shares", "named"),
    [
        ({"specific": 0.0, "broad": 0.9}, "broad"),
        ({"specific": 0.85, "broad": 1.0}, "specific"),
        ({"specific": 0.45, "broad": 0.85}, "broad"),
        ({"specific": 0.5, "broad": 0.1}, "specific"),
        ({"specific": 0.2, "broad": -1.0}, ""),
        ({DETERRENCE: 1.0, "broad": 0.5}, "broad"),
        ({DETERRENCE: 1.0}, ""),
    ],
)
def test_the_most_specific_mechanism_that_the_effect_rests_on_is_named(shares, named, effect):
    found = attributed(shares, noise=0.3, seed=1, effect=effect)
    assert (found.named, found.needed) == (named, 1)
    assert {key: found.changes[key].share.value for key in shares} == pytest.approx(shares, abs=0.12)


@pytest.mark.slow
def test_weak_evidence_names_nothing_and_the_stated_runs_usually_decide():
    shares = {"other": 0.0, "cause": 0.6}
    weak = [x for seed in range(20) if (x := attributed(shares, 3.5, seed)).needed in (2, 4, 8, 16)]
    assert len(weak) >= 8 and not any(each.named for each in weak)
    again = [attributed(shares, 3.5, 100 + k, runs=400 * x.needed).named for k, x in enumerate(weak)]
    assert again.count("cause") > len(again) / 2 and "other" not in again


def test_an_effect_that_the_further_runs_do_not_show_is_not_attributed():
    found = attributed({DETERRENCE: 1.0, "cause": 1.0}, noise=30, seed=3)
    assert found.named == "" and found.needed > 1 and math.isnan(found.changes[DETERRENCE].share.value)


@pytest.mark.slow
def test_idle_switches_are_rarely_named_and_the_intervals_of_shares_cover():
    """With 100 samples, this detects a rate of false names of 15%, or a coverage of 85%."""
    idle = dict.fromkeys("abcdefghijkl", 0.0) | {DETERRENCE: 0.5}
    found = [attributed(idle, 1.8, seed) for seed in range(100)]
    assert sum(bool(each.named) for each in found) <= 7
    shares = [each.changes[DETERRENCE].share for each in found]
    assert sum(each.low < 0.5 < each.high for each in shares) >= 90
