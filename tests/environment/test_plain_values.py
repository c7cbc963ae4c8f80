"""NumPy, pandas and pathlib values are accepted wherever the built-in value is."""

import doctest
import math
from datetime import date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from mesa.experimental.scenarios import Scenario as MesaScenario

import ceasefire
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.support import plain_values
from environment.support.plain_values import plain, plain_settings, whole_number
from experiments.designs.study import override, parse_study
from experiments.settings.scenario import SHIPPED, resolve
from experiments.talks.setting import resolve_talks
from tests.support.talks_tables import table_of

FRAMEWORK = frameworks.DATA / "frameworks" / "snapback.toml"
SETTINGS = {"reliability": 0.1, "verification.delay_hours": 6, "framework.tier_1.deadline_hours": 300}
ROW = pd.DataFrame([SETTINGS]).astype("float32").iloc[0]


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        (np.uint64(2**64 - 1), 2**64 - 1),
        (np.float32(0.1), 0.1),
        (np.float16(0.41), 0.41),
        (np.float64(1 / 3), 1 / 3),
        (np.longdouble(0.5), 0.5),
        (np.True_, True),
        (np.str_("none"), "none"),
        (np.array(0.1, "float32"), 0.1),
        (np.array([[1, 2]]), [[1, 2]]),
        (np.array([(1, 0.1)], [("a", "i4"), ("b", "f4")])[0], {"a": 1, "b": 0.1}),
        (np.ma.array([1, 2], mask=[0, 1]), [1, math.nan]),
        (np.datetime64("2021-07-05"), date(2021, 7, 5)),
        (np.datetime64("2021-07-05T06", "ns"), datetime(2021, 7, 5, 6)),
        (np.timedelta64(10**9, "ns"), timedelta(seconds=1)),
        (pd.Index(["a", "b"]), ["a", "b"]),
        (pd.Series([0.1, 0.2], dtype="float32"), [0.1, 0.2]),
        (pd.Series([0.1], dtype="Float32"), [0.1]),
        (pd.Series([0.1], dtype="float32[pyarrow]"), [0.1]),
        (pd.Series(["a", "b", "a"]).unique(), ["a", "b"]),
        (pd.Series({"a": np.int64(1), "b": "x"}), {"a": 1, "b": "x"}),
        (pd.DataFrame({"a": [2**60 + 1], "b": np.float32([0.1])}), [{"a": 2**60 + 1, "b": 0.1}]),
        ([pd.NA, pd.NaT, np.datetime64("NaT", "s")], [math.nan] * 3),
        ({np.str_("a"): (Path("own.toml"), range(2))}, {"a": ("own.toml", [0, 1])}),
    ],
    ids=lambda value: type(value).__name__,
)
def test_values_become_built_in_ones(given, expected):
    assert repr(plain(given)) == repr(expected)


def test_the_docstring_examples_are_right():
    result = doctest.testmod(plain_values)
    assert result.attempted and not result.failed


@pytest.mark.parametrize(
    "settings", [pd.DataFrame([{"a": 1, "b": 2}]), pd.Series([0.5]), np.float64(0.5), "reliability=1", {1: 2}]
)
def test_settings_without_keys_are_refused(settings):
    with pytest.raises(BadInput, match=r"settings: got .* one row of a DataFrame"):
        plain_settings(settings)


def test_a_repeated_label_is_refused():
    with pytest.raises(BadInput, match=r"reliability: got .* one value for each label"):
        resolve(settings=pd.Series([0.1, 0.2], ["reliability"] * 2))


@pytest.mark.parametrize("seed", [np.float64(1.5), np.True_, pd.NA, np.arange(2), float(2**60 + 1), math.inf])
def test_a_seed_that_is_not_an_exact_integer_is_refused(seed):
    with pytest.raises(BadInput, match=r"seed: got .* a whole number"):
        whole_number("seed", seed, 64)


@pytest.mark.parametrize("days", [pd.NA, np.timedelta64(5, "ns"), np.arange(2)])
def test_a_horizon_that_is_not_a_number_is_refused(days):
    with pytest.raises(BadInput, match="days: got"):
        resolve(days=days)


def test_a_row_and_paths_resolve_to_the_same_scenario():
    scenario = resolve(FRAMEWORK, SHIPPED / "minsk.toml", ROW, np.int64(5))
    assert scenario.digest() == resolve("snapback", "minsk", SETTINGS, 5).digest()
    assert {type(value) for value in scenario.settings.values()} <= {int, float}


@pytest.mark.slow
def test_every_entry_point_gives_the_run_of_the_built_in_values():
    expected = ceasefire.run("snapback", settings=SETTINGS, days=5, seed=3, replication=2)
    numbers = {"days": np.array(5), "seed": np.float64(3), "replication": np.int8(2)}
    assert ceasefire.run(FRAMEWORK, settings=ROW, **numbers).log.equals(expected.log)
    for model in (
        ceasefire.build(FRAMEWORK, settings=ROW, **numbers),
        ceasefire.CeasefireModel(FRAMEWORK, hours_per_step=np.float32(0.1), **ROW, **numbers),
    ):
        model.run_for(np.float32(0.1))
        assert repr(model.time) == "0.1"
        assert model.run() == expected.outcomes


@pytest.mark.slow
def test_a_mesa_scenario_is_read_as_keywords_or_refused_with_advice():
    scenario = MesaScenario(rng=7, reliability=0.9, days=1)
    with pytest.raises(BadInput, match=r"CeasefireModel\(scenario=scenario\)"):
        ceasefire.CeasefireModel(scenario)
    with pytest.raises(BadInput, match="reliability"):
        ceasefire.CeasefireModel(scenario=scenario, reliability=0.2)
    unseeded = ceasefire.CeasefireModel(scenario=MesaScenario(hours_per_step=6, framework="none"), seed=1)
    assert (unseeded.live.seed, unseeded.hours_per_step, unseeded.world.framework.name) == (1, 6, "none")
    with pytest.raises(BadInput, match="pass parameter values as settings"):
        ceasefire.run(scenario=scenario)
    with pytest.raises(BadInput, match="framework: got"):
        ceasefire.run(scenario)
    model = ceasefire.CeasefireModel(scenario=scenario)
    assert model.live.seed == ceasefire.CeasefireModel(**dict(scenario)).live.seed == 7
    assert model.reliability == 0.9
    assert model.run() == ceasefire.CeasefireModel(seed=7, reliability=0.9, days=1).run()


def test_a_study_takes_arrays_frames_and_paths():
    grid = {
        "framework": FRAMEWORK,
        "runs": np.float64(4),
        "parameters": {"reliability": np.float32([0.1, 0.9])},
    }
    expected = {"framework": str(FRAMEWORK), "runs": 4, "parameters": {"reliability": [0.1, 0.9]}}
    study = parse_study(grid, "test")
    assert repr(study) == repr(parse_study(expected, "test"))
    changed = override(study, "test", seed=np.int64(3), settings=ROW.iloc[1:2])
    assert (changed.seed, changed.settings) == (3, {"verification.delay_hours": 6})
    points = [{"reliability": 0.1, "verification.delay_hours": 6}]
    assert parse_study({"points": pd.DataFrame(points)}, "test") == parse_study({"points": points}, "test")


def test_talks_take_a_row_and_numpy_seeds():
    settings = {"talks.rounds": 2, "reliability": 0.1}
    setting = resolve_talks(settings=pd.Series(settings, dtype="float32"), days=np.int64(400))
    assert setting.digest() == resolve_talks(settings=settings, days=400).digest()
    gains = [[1.0, 2.0], [2.0, 1.0]]
    model = table_of(gains, seed=np.float64(3), replication=np.uint8(2))
    assert model.draw(0, 0, 0) == table_of(gains, seed=3, replication=2).draw(0, 0, 0)


def test_a_sweep_takes_its_arguments_from_a_row(monkeypatch, tmp_path):
    def received(study, execution, runs, precision, margin):
        return SimpleNamespace(study=study, workers=execution.workers)

    monkeypatch.setattr("ceasefire.api.sweeps._results", received)
    counts = pd.Series({"runs": 2.0, "seed": 3.0, "workers": 1.0})
    results = ceasefire.sweep("reliability", tmp_path, ROW.iloc[1:2], **counts)
    assert repr((results.study.runs, results.study.seed, results.workers)) == "(2, 3, 1)"
    assert results.study.settings["verification.delay_hours"] == 6


@pytest.mark.slow
def test_compare_events_takes_timestamps_rows_and_numpy_counts():
    days = pd.date_range("2021-01-01", periods=120)
    events = pd.DataFrame({"date": days, "count": [20] * 90 + [3] * 30})
    counts = pd.Series({"runs": 2.0, "draws": 0.0, "seed": 3.0})
    given = ceasefire.compare_events(events, days[90], days.to_numpy()[-1], FRAMEWORK, settings=ROW, **counts)
    expected = ceasefire.compare_events(
        events, "2021-04-01", "2021-04-30", str(FRAMEWORK), settings=SETTINGS, runs=2, draws=0, seed=3
    )
    assert given.to_dict() == expected.to_dict()
    with pytest.raises(BadInput, match="runs: got 0"):
        ceasefire.compare_events(events, days[90], runs=0)


def test_methods_of_results_take_numpy_values():
    results = object.__new__(ceasefire.Results)
    with pytest.raises(BadInput, match=r"target: got 1\.1;"):
        results.reach(np.float32(1.1))
