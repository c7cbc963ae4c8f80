"""Test that a run that raises, hangs or crashes becomes one failed row and affects no other run."""

from __future__ import annotations

import hashlib
import io
import itertools
import os
import pickle
import signal
import subprocess
import sys
import tempfile
import textwrap
import threading
import time
from contextlib import nullcontext
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import numpy as np
import pyarrow.parquet as pq
import pytest

from environment.errors import BadInput, RunFailed
from experiments.engines import Engine, engine_path, error_line
from experiments.running.runner import run_rounds
from experiments.running.shards import RUN_MEMORY, Receipt, Task, run_shard
from experiments.storage.folder import make_subfolders

KILL = getattr(signal, "SIGKILL", signal.SIGTERM)  # on Windows, SIGTERM kills at once
BAD = 3  # the replication that misbehaves


@dataclass(frozen=True)
class Scenario:
    """Selects how the faulty replication fails."""

    how: str = "well"
    folder: str = ""


def behave(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Simulate a toy run that fails at replication `BAD` in the way that the scenario selects."""
    if replication == BAD:
        _misbehave(scenario)
    return {"violence": seed + replication / 8, "ending": "survived"}


def _misbehave(scenario: Scenario) -> None:
    if scenario.how == "raise":
        raise ValueError(
            f"bad <object at 0x7f00deadbeef> in /some/where/file.py\nsecond line of {os.getpid()}"
        )
    if scenario.how == "exit":
        sys.exit(4)
    if scenario.how == "leave":
        os._exit(3)
    if scenario.how == "leave quietly":
        os._exit(0)
    if scenario.how == "killed":
        os.kill(os.getpid(), KILL)
    if scenario.how == "hang":
        time.sleep(600)
    if scenario.how == "eat":
        bytes(2**40)
    if scenario.how == "killed once":
        mark = Path(scenario.folder) / "mark"
        if not mark.exists():
            mark.touch()
            os.kill(os.getpid(), KILL)


def return_rubbish(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """A run whose outcome cannot be stored."""
    return {"violence": [replication]}


def behave_together(scenario: Scenario, seed: int, replications: range) -> dict[str, Any]:
    """Simulate the runs of `behave` as a batch engine."""
    if BAD in replications:
        _misbehave(scenario)
    violence = np.array([seed + replication / 8 for replication in replications])
    return {"ending": ["survived"] * len(replications), "violence": violence}


def tasks_of(
    folder: Path, scenario: Any, simulate: Any = behave, shards: int = 3, count: int = 6
) -> list[Task]:
    engine, pickled = engine_path(simulate), pickle.dumps(scenario)
    fixed = (("arm", "string", "full"), ("point", "int64", None))
    return [
        Task(str(folder), f"s{n}", engine, 5, n * count, count, pickled, "abc", None, fixed, "replay")
        for n in range(shards)
    ]


def run(scenario: Scenario, simulate: Any = behave, order: Any = list, **options: Any) -> dict[str, bytes]:
    """Run three shards, and return their bytes and failure logs by name."""
    found: dict[str, Receipt] = {}

    def deliver(receipt: Receipt) -> None:
        assert receipt.name not in found
        found[receipt.name] = receipt

    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        make_subfolders(folder)
        tasks = order(tasks_of(folder, scenario, simulate))
        settings = {"workers": 2, "progress": False, "run_timeout": 60.0, **options}
        failed = run_rounds(engine_path(simulate), [tasks], deliver, **settings)
        stored = {path.stem: path.read_bytes() for path in sorted((folder / "runs").iterdir())}
        assert list((folder / ".tmp").iterdir()) == []
    assert sorted(found) == list(stored) == ["s0", "s1", "s2"]
    assert all(found[name].sha256 == hashlib.sha256(data).hexdigest() for name, data in stored.items())
    assert failed == sum(row["status"] == "failed" for row in flat(stored))
    traces = {f"failures of {name}": receipt.failures.encode() for name, receipt in found.items()}
    return stored | {name: text for name, text in traces.items() if text}


def flat(stored: dict[str, bytes]) -> list[dict[str, Any]]:
    """All rows in order."""
    tables = [pq.read_table(io.BytesIO(data)) for name, data in stored.items() if name.startswith("s")]
    return [row for table in tables for row in table.to_pylist()]


def one_bad(stored: dict[str, bytes]) -> dict[str, Any]:
    """Check that only replication `BAD` failed, and return its row."""
    rows = flat(stored)
    assert [row["replication"] for row in rows] == list(range(18))
    for row in rows:
        if row["replication"] != BAD:
            assert (row["violence"], row["ending"]) == (5 + row["replication"] / 8, "survived")
            assert (row["status"], row["error"], row["command"]) == ("done", None, None)
    assert (rows[BAD]["status"], rows[BAD]["violence"]) == ("failed", None)
    assert rows[BAD]["command"] == f"replay --replication {BAD}"
    return rows[BAD] | {"trace": stored["failures of s0"].decode()}


ENGINES = pytest.mark.parametrize("engine", [behave, behave_together])


@pytest.fixture(scope="module")
def alone():
    return run(Scenario(), workers=1)


@pytest.mark.slow
@pytest.mark.parametrize("workers", [2, 3, 7])
def test_bytes_depend_neither_on_workers_nor_on_order_nor_on_the_engine(alone, workers):
    for order, engine in (
        (lambda tasks: tasks[::-1], behave),
        (lambda tasks: tasks[1:] + tasks[:1], behave_together),
    ):
        assert run(Scenario(), engine, order, workers=workers) == alone


@ENGINES
def test_run_shard_is_repeatable_and_writes_no_files(tmp_path, alone, engine):
    first, second = ([run_shard(task) for task in tasks_of(tmp_path, Scenario(), engine)] for _ in range(2))
    assert first == second
    assert [(row["replication"], row["error"]) for row in flat(alone)] == [(k, None) for k in range(18)]
    assert {receipt.name: data for receipt, data in first} == alone
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("how", "said"),
    [
        ("raise", "ValueError: bad <object at 0x...> in file.py"),
        ("exit", "SystemExit: 4"),
        ("leave", "exit code 3"),
        ("leave quietly", "exit code 0"),
        ("killed", "SIGKILL" if KILL != signal.SIGTERM else "exit code 15"),
    ],
)
def test_a_run_that_raises_or_crashes_fails_alone_with_any_engine(how, said):
    runs = [run(Scenario(how), engine, workers=n) for engine in (behave, behave_together) for n in (1, 3)]
    for stored in runs:
        bad = one_bad(stored)
        assert said in bad["error"] and all(stored[name] == runs[0][name] for name in ("s0", "s1", "s2"))
        if how == "raise":
            assert bad["error"] == said and "Traceback" in bad["trace"] and "_misbehave" in bad["trace"]


@pytest.mark.slow
@ENGINES
def test_a_run_that_hangs_times_out_alone(engine):
    began = time.monotonic()
    bad = one_bad(run(Scenario("hang"), engine, run_timeout=2.0))
    assert bad["error"] == "no result within 2 seconds"
    assert time.monotonic() - began < 40


@pytest.mark.quick_cases(1)
@pytest.mark.skipif(sys.platform != "linux", reason="memory is limited where the system can")
@ENGINES
def test_a_run_that_exceeds_the_memory_limit_fails_alone(engine):
    bad = one_bad(run(Scenario("eat"), engine, memory=2**29))
    assert bad["error"] == f"MemoryError: the run needs more memory than {RUN_MEMORY // 2**20} MiB"


@pytest.mark.slow
def test_several_crashing_runs_in_one_shard_fail_individually():
    rows = flat(run(Scenario(), behave_badly))
    assert [row["replication"] for row in rows if row["status"] == "failed"] == [1, 4, 7, 10, 13, 16]
    assert {row["error"] for row in rows} == {None, "the worker process ended with exit code 9"}


def behave_badly(scenario: Scenario, seed: int, replications: range) -> dict[str, Any]:
    """Every third run ends its worker."""
    if any(replication % 3 == 1 for replication in replications):
        os._exit(9)
    return {"violence": [seed] * len(replications)}


@pytest.mark.slow
@ENGINES
def test_a_worker_killed_from_outside_loses_no_runs(tmp_path, alone, engine):
    assert run(Scenario("killed once", str(tmp_path)), engine) == alone
    assert (tmp_path / "mark").exists()


@pytest.mark.slow
def test_an_outcome_that_cannot_be_stored_fails_its_run():
    rows = flat(run(Scenario(), return_rubbish))
    assert {row["error"] for row in rows} == {
        "TypeError: outcome 'violence' is a list, not a number or a text"
    }


@pytest.mark.slow
def test_a_text_that_cannot_be_stored_fails_its_run():
    rows = flat(run(Scenario(), return_half_a_character))
    assert [row["status"] for row in rows].count("failed") == 9
    assert "surrogates not allowed" in rows[1]["error"] and rows[3]["error"] == "ValueError: half \\ud800"


def return_half_a_character(scenario: Scenario, seed: int, replication: int) -> dict[str, Any]:
    """Simulate runs whose outcome or error contains a lone surrogate."""
    if replication == BAD:
        raise ValueError("half \ud800")
    return {"ending": "half \ud800" if replication % 2 else "whole"}


@pytest.mark.parametrize(
    ("column", "said"),
    [
        ([1.0], "ValueError: outcome 'violence' has the shape (1,), not one value for each of 6 runs"),
        ([None] * 6, "TypeError: outcome 'violence' is a column of object, not of numbers or texts"),
    ],
)
def test_a_column_that_cannot_be_stored_is_refused(column, said):
    engine = Engine(lambda scenario, seed, replications: {"violence": column}, many=True)
    with pytest.raises((TypeError, ValueError)) as caught:
        engine.run(None, 1, range(6))
    assert error_line(caught.value) == said


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "said"),
    [("raise OSError('no such library')", "no such library"), ("os._exit(7)", "exit code 7")],
)
def test_workers_that_cannot_start_end_the_sweep(tmp_path, monkeypatch, line, said):
    name = "absent_in_workers_" + str(abs(hash(line)))
    (tmp_path / f"{name}.py").write_text(
        textwrap.dedent(f"""
        import multiprocessing, os
        if multiprocessing.parent_process() is not None:
            {line}
        def simulate(scenario, seed, replication):
            return {{}}
        """),
        "utf-8",
    )
    monkeypatch.syspath_prepend(tmp_path)
    with pytest.raises(RunFailed, match=said):
        run(Scenario(), f"{name}:simulate")


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="signals to a process group")
def test_an_interrupt_stops_all_workers_and_is_reraised(tmp_path):
    (tmp_path / "slow.py").write_text(
        textwrap.dedent("""
        import os, pathlib, time
        def simulate(scenario, seed, replication):
            pathlib.Path(scenario.folder, f"worker-{os.getpid()}").touch()
            time.sleep(600)
        """),
        "utf-8",
    )
    here, root = Path(__file__).parent, Path(__file__).parents[3]
    script = textwrap.dedent(f"""
        import sys
        sys.path[:0] = [{str(tmp_path)!r}, {str(here)!r}, {str(root)!r}]
        from pathlib import Path
        from tests.experiments.running.test_runner import Scenario, tasks_of
        from experiments.running.runner import run_rounds
        if __name__ == "__main__":
            folder = Path({str(tmp_path)!r})
            tasks = tasks_of(folder, Scenario(folder=str(folder)), "slow:simulate")
            try:
                run_rounds("slow:simulate", [tasks], print, workers=2)
            except KeyboardInterrupt:
                sys.exit(130)
        """)
    (tmp_path / "main.py").write_text(script, "utf-8")
    words = [sys.executable, str(tmp_path / "main.py")]
    with subprocess.Popen(
        words, start_new_session=True, stderr=subprocess.PIPE, text=True, encoding="utf-8"
    ) as process:
        deadline = time.monotonic() + 60
        while len(list(tmp_path.glob("worker-*"))) < 2 and time.monotonic() < deadline:
            time.sleep(0.05)
        os.killpg(process.pid, signal.SIGINT)
        _, errors = process.communicate(timeout=30)
    assert process.returncode == 130
    assert "Traceback" not in errors
    for worker in tmp_path.glob("worker-*"):
        with pytest.raises(ProcessLookupError):
            os.kill(int(worker.name.removeprefix("worker-")), 0)
    assert len(list(tmp_path.glob("worker-*"))) == 2


def ends_after_interrupt(folder: Path, steps: int) -> bool:
    """Return whether a sweep stops if Ctrl-C arrives `steps` function returns after its first shard."""
    delivered, counted, struck = [], itertools.count(), []

    class FakePool:
        def room(self):
            return 2

        def simulated(self, task, show):
            time.sleep(0.002 if task.name == "s0" else 0.02)
            return SimpleNamespace(failed=0), b""

    def strike(frame, event, _):
        if event == "return" and delivered and next(counted) == steps:
            raise KeyboardInterrupt
        return strike

    def sweep():
        sys.settrace(strike)
        tasks = tasks_of(folder, Scenario())
        try:
            run_rounds(
                engine_path(behave),
                [tasks],
                delivered.append,
                progress=False,
                hire=lambda *_: nullcontext(FakePool()),
            )
        except KeyboardInterrupt:
            struck.append(True)

    caller = threading.Thread(target=sweep, daemon=True)
    caller.start()
    caller.join(30)
    assert struck or steps, "nothing was interrupted"
    return not caller.is_alive()


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning")
def test_a_sweep_ends_wherever_an_interrupt_strikes(tmp_path):
    make_subfolders(tmp_path)
    for steps in range(60):
        assert ends_after_interrupt(tmp_path, steps), steps


def test_bad_input_survives_pickling():
    said = BadInput("tier_2.deadline_hours", "soon", "a number", where="my.toml", nearest="tier_1")
    back = pickle.loads(pickle.dumps(said))
    assert str(back) == str(said) and vars(back) == vars(said)
