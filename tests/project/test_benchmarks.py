"""Run each benchmark at a small size and check the JSON object on its last line."""

from __future__ import annotations

import json
import math
import pkgutil
import sys
from dataclasses import replace
from importlib import import_module
from itertools import chain, product
from typing import Any

import numpy as np
import pytest

import benchmarks
import ceasefire
from benchmarks import (
    common,
    events,
    exercise,
    features,
    negotiations,
    own_agents,
    pairing,
    peers,
    points,
    set_order,
    verdicts,
)
from benchmarks.processes import measured
from ceasefire.commands.cli import COMMANDS
from experiments.settings.scenario import resolve
from experiments.talks.one_package import calibrated_runs
from experiments.uncertainty import parameter_sets

DAYS = 20.0
on_linux = pytest.mark.skipif(sys.platform != "linux", reason="workers are adopted with prctl")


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
def test_exercise(capsys):
    exercise.benchmark(seeds=3, runs=8)
    assert_positive(last_line(capsys.readouterr().out), {"deal_exists", "treaties", "undominated_treaties"})


@on_linux
@pytest.mark.long
def test_whole_deals(capsys):
    from benchmarks import whole_deals

    whole_deals.spread(seeds=2, runs=24, worth_runs=4)
    assert_positive(last_line(capsys.readouterr().out), {"error", "error_of_values"})
    whole_deals.cost(whole_deals.ROOT, rounds=1, runs=4, settings={"worth.runs": 2})
    assert_positive(last_line(capsys.readouterr().out), {"now", "before", "ratio"})


@pytest.mark.long
def test_own_agents(capsys):
    own_agents.benchmark(runs=2, rounds=1, days=DAYS)
    assert_positive(
        last_line(capsys.readouterr().out), {"ratio_built_in", "ratio_russia", "ratio_partner_fixed"}
    )


@pytest.mark.long
def test_negotiations(capsys, monkeypatch):
    monkeypatch.setattr(negotiations, "POSITIONS", ("flexible",))
    negotiations.benchmark(negotiations.ROOT, runs=1, rounds=2)
    found = last_line(capsys.readouterr().out)
    for protocol, part in product(negotiations.PROTOCOLS, negotiations.PARTS):
        figures = found[f"flexible_{protocol}_{part}"]
        assert_positive(figures, {"ms_cpu", "other_ms_cpu", "speed_up"})
        assert figures["same"]


@pytest.mark.long
def test_reputation(capsys):
    from benchmarks import reputation

    reputation.benchmark(runs=1)
    assert_positive(
        last_line(capsys.readouterr().out), {"margin_against_reliability", "margin_against_delivery"}
    )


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


ORPHAN = """
import os, time
if not os.fork():
    held = b"x" * 200_000_000
    while time.process_time() < 0.3:
        pass
"""


@pytest.mark.slow
@on_linux
def test_a_worker_that_outlives_its_command_is_counted(tmp_path):
    used = measured(["-c", ORPHAN], tmp_path)
    assert used.seconds >= 0.3 and used.megabytes >= 200
    with pytest.raises(SystemExit, match="ZeroDivisionError"):
        measured(["-c", "1 / 0"], tmp_path)


def test_every_command_has_a_case_that_it_can_parse():
    commands = set()
    for name, size in product(features.COMMANDS, features.SIZES):
        if getattr(features.COMMANDS[name], size) is not None:
            _, _, command, *words = features.arguments_of(name, size, model_version=13)
            ceasefire.main.commands[command].make_context(command, words)
            commands.add(command)
    assert commands == {*chain(*COMMANDS.values())}


@pytest.mark.long
@on_linux
def test_every_feature_runs_on_its_small_input(capsys):
    pytest.importorskip("gymnasium")
    features.main(["--size", "small"])
    found = last_line(capsys.readouterr().out)
    for name in features.FEATURES:
        assert_positive(found[f"{name}_small"], {"seconds_cpu", "mb"})


@pytest.mark.long
@on_linux
def test_another_checkout_is_measured_on_its_own_code(tmp_path, capsys):
    (tmp_path / "ceasefire").mkdir()
    (tmp_path / "ceasefire" / "__init__.py").touch()
    (tmp_path / "ceasefire" / "__main__.py").write_text(
        "import time\nwhile time.process_time() < 3: pass", "utf-8"
    )
    features.main(["list", "--against", str(tmp_path), "--rounds", "2"])
    found = last_line(capsys.readouterr().out)["list_small"]
    assert found["least"] <= found["ratio"] <= found["most"]
    assert found["seconds_cpu"] / found["ratio"] == pytest.approx(3, rel=0.2)


@pytest.mark.long
@on_linux
def test_points(capsys):
    points.benchmark([6])
    found = last_line(capsys.readouterr().out)
    for step in ("sweep", "print", "export"):
        assert_positive(found[f"{step}_6"], {"seconds_cpu", "mb"})


@pytest.mark.long
@on_linux
@pytest.mark.parametrize("route", ["empty-batch_run", "plan-batch_run"])
def test_peers(route, capsys):
    peers.benchmark([route], rounds=1)
    found = last_line(capsys.readouterr().out)
    assert_positive(found[route], {"fixed_seconds_cpu", "ratio_fixed_seconds_cpu"})
    assert found[peers.ROUTES[route].ours]["ratio_run_ms_cpu"] == 1
