"""Run each benchmark at a small size and check the JSON object on its last line."""

from __future__ import annotations

import json
import math
import pkgutil
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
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
    game,
    horizon,
    own_agents,
    pairing,
    peer,
    precision,
    profile,
    size,
)
from environment.data import tables
from experiments.designs.study import load_study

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


def test_engines(capsys):
    engines.benchmark(runs=6, mesa_runs=1, blocks=2000, rounds=1, pairs=1, days=DAYS)
    found = last_line(capsys.readouterr().out)
    assert_positive(found, ENGINES)
    assert_positive(found["observe_only"], ENGINES)


def test_precision(capsys):
    precision.benchmark(pairs=60, timed=4, count=2000, rounds=1, days=120.0)
    found = last_line(capsys.readouterr().out)
    assert_positive(found, {"runs_per_second_core", "share_of_bound", "time_ratio_effect"})
    assert "time_ratio_war" in found  # null where no run of so few ended in war


@pytest.mark.long
def test_exercise(capsys):
    exercise.benchmark(seeds=3, runs=8)
    assert_positive(last_line(capsys.readouterr().out), {"deal_exists", "treaties", "undominated_treaties"})


def test_game(capsys):
    pytest.importorskip("gymnasium")
    game.benchmark(years=2, rounds=1, games=2, days=DAYS)
    found = last_line(capsys.readouterr().out)
    assert_positive(found, {"ratio_run", "ratio_sweep", "decisions_per_second", "year_ms"})
    assert set(found["decisions"]) == set(game.SEATS)


def test_own_agents(capsys):
    own_agents.benchmark(runs=2, rounds=1, days=DAYS)
    assert_positive(
        last_line(capsys.readouterr().out), {"ratio_built_in", "ratio_russia", "ratio_partner_fixed"}
    )


@pytest.mark.long
def test_seats(capsys):
    from benchmarks import seats

    seats.benchmark(str(seats.ROOT), rounds=1, runs=2, seats=["ukraine"])
    found = last_line(capsys.readouterr().out)
    assert all(found[name]["ratio"] > 0 for name in ("decision_ms", "first_estimates_ms", "all_estimates_ms"))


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


@pytest.mark.long
def test_console(capsys):
    from benchmarks import console

    # Use a new thread: Playwright allows one event loop per thread, and other tests may have a browser open.
    with ThreadPoolExecutor(1) as aside:
        aside.submit(console.benchmark, rounds=1).result()
    found = last_line(capsys.readouterr().out)
    keys = {"start_seconds", "first_seconds", "cold_seconds", "warm_seconds", "answer_seconds", "memory_mb"}
    assert_positive(found, keys)


def test_horizon(capsys):
    horizon.benchmark(years=(0.05, 0.1), runs=4, rounds=1, blocks=2000)
    found = last_line(capsys.readouterr().out)
    assert [row["years"] for row in found["horizons"]] == [0.05, 0.1]
    assert_positive(found, {"time_per_event_last_over_first"})
    for row in found["horizons"]:
        assert_positive(row, {"runs_per_second_core", "years_per_second", "events_per_run"})


@pytest.mark.long
def test_size(capsys):
    """Use only the built-in size, which is already compiled; `test_other_sizes` covers the rest."""
    size.benchmark(states=(len(tables.states()),), sectors=(), runs=3, rounds=1, blocks=2000)
    (row,) = last_line(capsys.readouterr().out)["sizes"]
    assert (row["what"], row["count"]) == ("states", 37)
    assert_positive(row, {"runs_per_second_core", "compile_seconds", "setup_seconds", "draws_per_event_time"})


@pytest.mark.long
@pytest.mark.parametrize(("states", "sectors"), [((12,), ()), ((111,), ()), ((), (5,)), ((), (40,))])
def test_other_sizes(states, sectors, capsys):
    size.benchmark(states, sectors, runs=3, rounds=1, blocks=2000)
    (row,) = last_line(capsys.readouterr().out)["sizes"]
    assert_positive(row, {"runs_per_second_core", "events_per_run"})


@pytest.mark.parametrize("count", [4, 12, 37, 74, 111])
def test_states_are_left_out_or_copied(count):
    found, shipped = size.resized_states(count), tables.states()
    assert len(found) == count
    assert [s.group for s in found[-2:]] == ["usa", "ukraine"]
    assert len({s.iso3 for s in found}) == count
    assert found[0] == shipped[0]
    if count == len(shipped):
        assert found == shipped


@pytest.mark.parametrize("count", [5, 7, 10, 20, 40])
def test_sectors_are_merged_or_split(count):
    found, shipped = size.resized_sectors(count), tables.sectors()
    assert len(found) == count
    assert sum(s.length_km for s in found) == pytest.approx(sum(s.length_km for s in shipped))
    assert sum(s.background_share for s in found) == pytest.approx(sum(s.background_share for s in shipped))
    if count == len(shipped):
        assert found == shipped


def test_peer(capsys):
    peer.benchmark(runs=2, rounds=1, days=DAYS, times=2)
    found = last_line(capsys.readouterr().out)
    assert found["same_outcomes"] is True
    assert_positive(found, {"ratio_peer", "ratio_peer_hourly", "peer_runs_per_second", "runs_per_second"})


@pytest.mark.long
def test_profile(capsys):
    profile.benchmark(count=200, rounds=1, perf=False)
    found = last_line(capsys.readouterr().out)
    assert found["perf"] is False
    assert set(found["part_ns"]) == {
        "philox", "two uniforms", "normal", "background count", "agenda", "ladder",
    }  # fmt: skip
    assert_positive(found["part_blocks"], set(found["part_blocks"]))


def test_a_report_of_perf_is_read():
    text = (
        "# Overhead\n 50.00%  |python3.12  |[.] _PyEval\n"
        " 30.00%  |[JIT] tid 12  |[.] draws.philox\n 10.00%  |libm.so.6  |[.] __exp_fma\n\n"
    )
    assert profile.shares(text) == {"draws.philox": 0.75, "__exp_fma": 0.25}
    assert profile.shares("") == {}
    name = "_ZN11environment5rules5draws6philoxB3v12B38c8tJTIe"
    assert profile.plain_name(name) == "draws.philox"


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

    for name, megabytes in (("this", 1), ("other", 100)):
        (tmp_path / name).mkdir()
        script = f"import time; held = b'x' * {megabytes} * 10**6; print('answer'); time.sleep(0.6)"
        (tmp_path / name / "ceasefire.py").write_text(script, "utf-8")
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


FAKE_SWEEP = """
import json, pathlib, subprocess, sys
out = pathlib.Path(sys.argv[-1])
out.mkdir()
(out / "provenance.json").write_text(json.dumps({"runs": %d}))
subprocess.Popen([sys.executable, "-c", "import time\\nwhile time.process_time() < 0.2: pass"])
"""
"""A mock sweep that reports some runs and leaves behind a process that uses 0.2 s of processor time."""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux lets a process adopt its descendants")
def test_time_per_stored_run_includes_processes_that_outlive_the_command(tmp_path):
    pytest.importorskip("psutil")
    from benchmarks import library

    (tmp_path / "ceasefire.py").write_text(FAKE_SWEEP % 100, "utf-8")
    with ExitStack() as ending:
        assert library.sweep(library.Checkout(tmp_path, tmp_path, None, ending))["stored_run_ms"] >= 1.8


ANSWERS_HALF_WAY = """
import subprocess, sys
BUSY = [sys.executable, "-c", "import time\\nwhile time.process_time() < 0.4: pass"]
subprocess.run(BUSY)
print("answer")
subprocess.run(BUSY)
"""
"""A mock command whose children use as much processor time before its answer as after it."""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux reports the time of children that have ended")
def test_the_time_until_an_answer_is_compared_with_the_whole_command(tmp_path, monkeypatch, capsys):
    pytest.importorskip("psutil")
    from benchmarks import answers

    (tmp_path / "ceasefire.py").write_text(ANSWERS_HALF_WAY, "utf-8")
    monkeypatch.setattr(answers, "ROOT", tmp_path)
    answers.main([str(tmp_path), "--only", "what-if", "--rounds", "1"])
    assert 0.4 < last_line(capsys.readouterr().out)["what_if_seconds"]["ratio"] < 0.8


@pytest.mark.long
def test_the_set_up_of_parameter_sets_is_measured_in_runs(capsys):
    pytest.importorskip("psutil")
    from benchmarks import library

    library.main([str(library.ROOT), "--only", "set-up", "--rounds", "1", "--runs", "2"])
    assert_positive(last_line(capsys.readouterr().out)["set_up_runs"], {"ratio", "this", "other"})


def test_the_start_of_python_and_of_the_talks_is_measured(tmp_path):
    pytest.importorskip("psutil")
    from benchmarks import library

    script = "def compare(name, runs, **settings):\n    assert (runs, len(settings)) == (None, 1)\n"
    (tmp_path / "ceasefire.py").write_text(script, "utf-8")
    with ExitStack() as ending:
        checkout = library.Checkout(tmp_path, tmp_path, None, ending)
        found = library.in_python(checkout) | library.default_talks(checkout)
    assert_positive(found, {"python_seconds", "default_talks_seconds"})


def test_studies_of_many_points_are_measured_command_by_command(monkeypatch, capsys):
    pytest.importorskip("psutil")
    from benchmarks import against, points

    def watch(words, *_):
        size = load_study(words[2]).size() if words[1] == "sweep" else 1
        return against.Watched("", first=0.0, first_cpu=0.0, whole=float(size), peak_mb=1.0)

    monkeypatch.setattr(points, "watch", watch)
    points.main([])
    found = last_line(capsys.readouterr().out)
    assert [row["sweep_seconds"] for row in found["sizes"]] == [1000, 10_000]
    assert found["time_last_over_first"] == {"sweep": 10, "effects": 1, "report": 1}


def test_regeneration_time_is_the_sum_of_its_steps(monkeypatch, capsys):
    pytest.importorskip("psutil")
    from benchmarks import renewal

    script = "import sys\nfor step in sys.stdin: print([{} if step.strip() in {} else 2, 0])"
    seconds = iter((1, 2))
    start = renewal.python
    monkeypatch.setattr(
        renewal,
        "python",
        lambda _, *places, **pipes: start(
            ["-c", script.format(next(seconds), renewal.RESULTS)], *places, **pipes
        ),
    )
    renewal.main([str(renewal.ROOT)])
    found = last_line(capsys.readouterr().out)
    assert (found["results"]["ratio"], found["everything"]["ratio"]) == (0.5, 14 / 20)


@pytest.mark.slow
def test_regeneration_runs_are_counted_from_the_study_designs(monkeypatch):
    from benchmarks import renewal_steps

    monkeypatch.setattr(renewal_steps, "SAMPLE", 1)
    plan = renewal_steps.PLAN.model_copy(
        update={"studies": {"frameworks": renewal_steps.PLAN.studies["frameworks"]}}
    )
    monkeypatch.setattr(renewal_steps, "PLAN", plan)
    seconds, years = renewal_steps.studies()
    assert seconds > 0 and years == 2000 * (3 * 11 + 1), (
        "ten frameworks and a baseline by type, and Ukraine alone"
    )
    assert renewal_steps.draws() == (0, 0)
