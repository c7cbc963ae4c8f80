"""Run each benchmark at a small size and check the JSON object on its last line."""

from __future__ import annotations

import json
import math
import pkgutil
import sys
from dataclasses import replace
from importlib import import_module
from typing import Any

import numpy as np
import pytest

import benchmarks
from benchmarks import (
    common,
    engines,
    events,
    exercise,
    own_agents,
    pairing,
    precision,
    set_order,
    verdicts,
)
from experiments.settings.scenario import resolve
from experiments.talks.one_package import calibrated_runs
from experiments.uncertainty import parameter_sets

DAYS = 20.0
ENGINES = {
    "runs_per_second_core",
    "runs_per_second_core_cpu",
    "draws_per_event_time",
    "draws_per_event_time_cpu",
    "draws_per_event_time_chained",
    "draws_per_event_time_vectorised",
    "ratio_mesa",
    "ratio_mesa_cpu",
    "speedup_two_cores",
    "speedup_two_cores_cpu",
    "cpu_two_over_one",
    "speedup_two_threads",
    "speedup_engine_threads",
}


def last_line(text: str) -> dict[str, Any]:
    """Check the layout of a benchmark's output and return the JSON object on its last line."""
    lines = text.rstrip("\n").split("\n")
    assert lines[0].startswith("machine: "), "the machine's load is said first"
    assert not any(line.startswith("{") for line in lines[:-1])
    found: dict[str, Any] = json.loads(lines[-1])
    assert {"load", "cores"} <= set(found)
    return found


def assert_positive(found: dict[str, Any], keys: set[str]) -> None:
    for key in keys:
        assert isinstance(found[key], float | int) and math.isfinite(found[key]) and found[key] > 0, key


@pytest.mark.parametrize("name", [module.name for module in pkgutil.iter_modules(benchmarks.__path__)])
def test_a_benchmark_can_be_imported(name):
    for library in ("psutil", "gymnasium", "playwright"):
        pytest.importorskip(library)
    assert import_module(f"benchmarks.{name}").__doc__


@pytest.mark.slow
def test_verdicts_meet_their_aims_in_a_small_benchmark(capsys):
    """With 150 studies in a cell, this detects false claims of 15% or a coverage of 84% in nine seeds of ten."""
    kind = replace(verdicts.FIXED, runs=200, quantities=("holds", "attacks-change"))
    verdicts.benchmark([kind], sizes=[80], resamples=150, rare_cases=())
    figures = last_line(capsys.readouterr().out)["fixed"]
    assert figures["least_found"] >= 0.99
    assert figures["most_false_claims"] <= 0.1
    assert figures["least_coverage"] >= 0.89
    assert figures["most_wrongly_small"] <= 0.05


@pytest.mark.slow
def test_a_rise_from_a_rare_level_is_seldom_both_wrong_and_unflagged(capsys, monkeypatch):
    """If the percentage keeps its interval and has no flag, over a third of its claims are wrong."""
    monkeypatch.setattr(verdicts, "RARE", replace(verdicts.RARE, runs=400))
    monkeypatch.setattr(verdicts, "RARE_SIZES", [40])
    verdicts.benchmark([], resamples=100, rare_cases=[verdicts.RARE_CASES[1]])
    assert last_line(capsys.readouterr().out)["rare"]["most_wrong_unflagged"] <= 0.1


@pytest.mark.slow
def test_set_order(capsys):
    set_order.benchmark(seeds=2, runs=40, days=DAYS)
    found = last_line(capsys.readouterr().out)
    assert set(set_order.NAMES) <= set(found)
    error, low, high = found["survival"]["error_balanced"]
    assert 0 < low <= error <= high


@pytest.mark.slow
def test_the_benchmark_of_orders_makes_the_runs_of_a_study():
    scenario = resolve(days=DAYS)
    own = set_order.arm_in_order(scenario, parameter_sets.set_order(), 3, 10).runs
    for name, column in calibrated_runs(scenario, 3, 10).items():
        np.testing.assert_array_equal(own[name], column, name)


@pytest.mark.long
def test_engines(capsys):
    engines.benchmark(runs=6, mesa_runs=1, blocks=2000, rounds=1, pairs=1, days=DAYS)
    found = last_line(capsys.readouterr().out)
    assert_positive(found, ENGINES)
    assert_positive(found["observe_only"], ENGINES)


@pytest.mark.long
def test_precision(capsys):
    precision.benchmark(pairs=60, timed=4, count=2000, rounds=1, days=120.0)
    found = last_line(capsys.readouterr().out)
    assert_positive(found, {"runs_per_second_core", "share_of_bound", "time_ratio_effect"})
    assert "time_ratio_war" in found  # null where no run of so few ended in war


@pytest.mark.long
def test_dashboard(capsys):
    for library in ("solara", "playwright"):
        pytest.importorskip(library)
    import_module("benchmarks.dashboard").benchmark(repetitions=1)
    assert_positive(last_line(capsys.readouterr().out), {"reliability_over_step", "stance_over_step"})


@pytest.mark.long
def test_exercise(capsys):
    exercise.benchmark(seeds=3, runs=8)
    assert_positive(last_line(capsys.readouterr().out), {"deal_exists", "treaties", "undominated_treaties"})


@pytest.mark.long
def test_own_agents(capsys):
    own_agents.benchmark(runs=2, rounds=1, days=DAYS)
    assert_positive(
        last_line(capsys.readouterr().out), {"ratio_built_in", "ratio_russia", "ratio_partner_fixed"}
    )


@pytest.mark.long
def test_reputation(capsys):
    from benchmarks import reputation

    reputation.benchmark(runs=1)
    assert_positive(
        last_line(capsys.readouterr().out), {"margin_against_reliability", "margin_against_delivery"}
    )


@pytest.mark.long
def test_replay(capsys):
    from benchmarks import replay

    replay.benchmark(runs=4, rounds=1, days=DAYS)
    assert_positive(
        last_line(capsys.readouterr().out),
        {"ratio_month_cpu", "ratio_actor_cpu", "ratio_tenfold_weeks_cpu", "peak_mb"},
    )


@pytest.mark.long
def test_terms(capsys):
    from benchmarks import terms

    terms.benchmark(runs=4, rounds=1)
    names = {"ratio_troops_cpu", "ratio_army_cpu", "ratio_signature_day_cpu"}
    assert_positive(last_line(capsys.readouterr().out), names)


@pytest.mark.long
def test_why(capsys):
    from benchmarks import why

    why.benchmark(runs=8, rounds=1)
    assert_positive(last_line(capsys.readouterr().out), {"ratio_cpu"})


@pytest.mark.long
@pytest.mark.skipif(sys.platform != "linux", reason="the benchmark moves the cache with XDG_CACHE_HOME")
def test_talks(capsys):
    pytest.importorskip("psutil")
    from benchmarks import talks

    talks.benchmark(str(talks.ROOT), sweeps=["pressure"], runs=2)
    figures = last_line(capsys.readouterr().out)["pressure"]
    assert_positive(figures, {"ratio_cpu", "ratio_memory"})
    assert figures["identical"] and figures["largest_difference"] == "0"


@pytest.mark.long
def test_store(capsys):
    from benchmarks import store

    store.benchmark(small=2, large=8, rounds=1, sizes=(8,), workers=1, days=DAYS)
    found = last_line(capsys.readouterr().out)
    assert_positive(found, {"share_of_kernel", "sweep_runs_per_second"})
    assert {"startup_seconds", "startup_seconds_cpu", "share_of_kernel_cpu"} <= set(found)
    (row,) = found["memory"]
    assert row["runs"] == 8
    assert found["peak_mb"] is None or found["peak_mb"] == max(row["coordinator_mb"], row["worker_mb"]) > 0


@pytest.mark.long
def test_events(capsys):
    events.benchmark(None, cases=4, runs=60, after=20, events=1000)
    found = last_line(capsys.readouterr().out)
    assert {"start", "back", "quiet", "places"} <= set(found["inside"])
    assert all(0 <= row["stated"] <= 1 for row in found["held"])
    for row in found["sizes"]:
        assert_positive(row, {"events", "file_mb", "seconds_cpu", "mb"})


def test_pairing(capsys):
    pairing.benchmark(runs=12, logs=1, days=DAYS)
    found = last_line(capsys.readouterr().out)
    assert {row["kind"] for row in found["comparisons"]} == set(pairing.KINDS)
    for row in found["comparisons"]:
        for outcome in pairing.OUTCOMES:
            assert {"ratio", "low", "high", "correlation", "equal", "ceiling"} == set(row[outcome])
        assert 0 <= row["end_apart"] <= 1
    assert {"least_ratio", "least_ratio_steps", "divergence"} <= set(found)
    assert all(one["pairs"] == 1 for one in found["divergence"])


@pytest.mark.long
def test_common_random_numbers_reduce_variance(capsys):
    """Outcomes at neighbouring reliabilities are correlated over 300 pairs of one-year runs."""
    pairing.benchmark(runs=300, logs=0, kinds=("steps",))
    found = last_line(capsys.readouterr().out)
    assert found["least_ratio_steps"] >= 0.95
    for row in found["comparisons"]:
        assert row["violence"]["correlation"][0] > 0.5
        assert row["both_survive"]["ratio"] > 5


def test_pairs_with_different_endings_are_counted():
    violence = {"a": [1.0, 2.0, 300.0, 4.0], "b": [1.0, 2.5, 3.0, 350.0]}
    ending = {"a": ["survived", "survived", "collapse", "survived"],
              "b": ["survived", "survived", "survived", "direct_war"]}  # fmt: skip
    arms = [{"violence": np.array(violence[k]), "ending": ending[k]} for k in "ab"]
    found = pairing.endings(*arms)
    assert found["end_apart"] == 0.5
    assert found["survived_first_only"] == found["survived_second_only"] == 0.25
    assert found["end_apart_pairs"] == {"collapse > survived": 1, "survived > direct_war": 1}
    assert found["variance_from_endings_apart"] > 0.99
    assert found["both_survive"]["pairs"] == 2


def test_the_last_line_is_json_whatever_was_measured(capsys):
    given = {"a": math.inf, "b": math.nan, "c": [np.float64(1.23456789), {"d": np.int64(3)}], "e": True}
    found = common.finish(given)
    assert json.loads(capsys.readouterr().out) == found
    assert found["a"] is None and found["b"] is None and found["e"] is True
    assert found["c"] == [1.2346, {"d": 3.0}]


@pytest.mark.slow
def test_another_checkout_is_measured_in_turn(tmp_path, monkeypatch, capsys):
    pytest.importorskip("psutil")
    from benchmarks import against

    both_layouts = {"this/ceasefire/__main__.py": 1, "other/ceasefire.py": 100}
    for program, megabytes in both_layouts.items():
        (tmp_path / program).parent.mkdir(parents=True)
        script = f"import time; held = b'x' * {megabytes} * 10**6; print('answer'); time.sleep(0.6)"
        (tmp_path / program).write_text(script, "utf-8")
    (tmp_path / "this" / "ceasefire" / "__init__.py").touch()
    assert against.checked_out(str(tmp_path / "this"), tmp_path) == (tmp_path / "this").resolve()
    monkeypatch.setattr(against, "ROOT", tmp_path / "this")
    against.main([str(tmp_path / "other"), "--only", "first-line", "command", "--rounds", "2"])
    found = last_line(capsys.readouterr().out)
    assert set(found) == {"first_line_seconds", "command_seconds", "peak_mb", "cores", "load"}
    assert found["first_line_seconds"]["this"] < found["command_seconds"]["this"]
    assert found["peak_mb"]["most"] < 0.5
    with pytest.raises(SystemExit, match="neither a folder"):
        against.main(["nowhere"])


@pytest.mark.long
def test_the_runs_of_two_checkouts_take_turns(capsys):
    pytest.importorskip("psutil")
    from benchmarks import against

    against.main([str(against.ROOT), "--only", "run", "--rounds", "1", "--runs", "2"])
    took = last_line(capsys.readouterr().out)["run_ms"]
    assert 0 < took["least"] <= took["ratio"] <= took["most"]


FAKE_LIBRARY = """
import time
def compare(*_, changes, seen=[], **__):
    assert changes not in seen
    seen.append(changes)
    time.sleep(0.05)
def CeasefireModel(seed):
    time.sleep(0.002)
"""


@pytest.mark.slow
def test_later_what_ifs_are_timed_with_new_values(tmp_path, monkeypatch, capsys):
    pytest.importorskip("psutil")
    from benchmarks import against

    (tmp_path / "ceasefire.py").write_text(FAKE_LIBRARY, "utf-8")
    monkeypatch.setattr(against, "ROOT", tmp_path)
    against.main([str(tmp_path), "--only", "second", "--rounds", "2"])
    found = last_line(capsys.readouterr().out)
    assert found["second_what_if_seconds"]["this"] > 0.04 and found["second_model_ms"]["other"] > 1
