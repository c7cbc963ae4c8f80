"""Ctrl-C prints one line on what was saved, and the same command reuses the saved results."""

from __future__ import annotations

import os
import pickle
import signal
import subprocess
import sys
import time

import pytest

from ceasefire.commands.resuming import resumable_map
from ceasefire.commands.stopping import guarded, interruption_noticed, resumable
from experiments.storage.checksums import append_entry
from tests.support.command_line import ROOT, ceasefire
from tests.support.processes import await_that, start
from tests.support.stored_sweeps import rendering_nothing


def test_interrupted_command_reuses_its_results(tmp_path, monkeypatch):
    def size(number):
        calls.append(number)
        return abs(number)

    calls = []
    monkeypatch.setattr("experiments.storage.journal.unfinished", lambda: tmp_path)
    with pytest.raises(KeyboardInterrupt, match="2 results are kept"), resumable_map("sizes", 1) as mapped:
        assert list(mapped(size, [-1, -2])) == [1, 2]
        raise KeyboardInterrupt
    with next(tmp_path.iterdir()).open("ab") as file:
        file.write(pickle.dumps("torn")[:-3])
    with resumable_map("sizes", 1) as mapped:
        assert list(mapped(size, [-3, -1, -3, -2, -4])) == [3, 1, 3, 2, 4]
    assert calls == [-1, -2, -3, -4] and not list(tmp_path.iterdir())


def test_an_interrupted_sweep_counts_its_stored_runs(tmp_path):
    (tmp_path / "changed").mkdir()
    append_entry(tmp_path, "runs/000000-full-00000000.parquet", 400, "0" * 64)
    append_entry(tmp_path, "baselines/000001-ukraine-acts-00000000.parquet", 400, "0" * 64)
    append_entry(tmp_path, "answer.csv", 7, "0" * 64)
    append_entry(tmp_path / "changed", "runs/000000-full-00000000.parquet", 300, "0" * 64)
    with pytest.raises(KeyboardInterrupt, match=r"^1,100 runs are kept in .*--resume$"), resumable(tmp_path):
        raise KeyboardInterrupt
    earlier = tmp_path / "earlier" / ("0" * 64)
    earlier.mkdir(parents=True)
    (earlier / f"0-100-{'0' * 64}").touch()
    with pytest.raises(KeyboardInterrupt, match="as are all runs from before"), resumable(tmp_path):
        raise KeyboardInterrupt


def test_ctrl_c_before_any_result_prints_one_line(capsys):
    @guarded
    def struck() -> None:
        raise KeyboardInterrupt

    with pytest.raises(SystemExit, match="130"):
        struck()
    line = "ceasefire: interrupted. Nothing was finished; the same command starts again\n"
    assert capsys.readouterr().err == line


def test_ctrl_c_is_noticed_when_a_library_raises_its_own_error():
    with pytest.raises(KeyboardInterrupt), interruption_noticed():
        try:
            signal.raise_signal(signal.SIGINT)
        finally:
            raise RuntimeError("no compiled object yet")
    with pytest.raises(RuntimeError, match="own"), interruption_noticed():
        raise RuntimeError("own")


@pytest.mark.slow
def test_ctrl_c_is_noticed_where_python_ignores_errors(capfd):
    class Callback:
        def __del__(self) -> None:
            signal.raise_signal(signal.SIGINT)

    with pytest.raises(KeyboardInterrupt), interruption_noticed():
        del (callback := [Callback()])[0]
        time.sleep(5)
        raise AssertionError(f"went on with {callback}")
    assert capfd.readouterr().err == ""


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="sends the signal of Ctrl-C")
@pytest.mark.parametrize(
    ("kind", "said"),
    [("workers", "5 results are kept"), ("compiled", "Nothing is kept"), ("sweep", "Nothing was stored")],
)
def test_ctrl_c_ends_a_long_command_with_one_line(kind, said, tmp_path):
    words = [sys.executable, str(ROOT / "tests" / "support" / "long_command.py"), str(tmp_path), kind]
    with subprocess.Popen(
        words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, process_group=0, encoding="utf-8"
    ) as run:
        assert run.stdout and run.stderr
        while run.stdout.readline() not in ("ready\n", ""):
            pass
        begun = time.monotonic()
        run.send_signal(signal.SIGINT)
        errors = run.stderr.read().strip()
        took = time.monotonic() - begun
        assert run.wait() == 130
    assert errors.startswith("ceasefire: interrupted. ") and said in errors and "\n" not in errors
    assert took < 20, "2 s on a free machine"


@pytest.mark.slow
@pytest.mark.skipif(os.name == "nt", reason="signals differ")
def test_an_interrupted_sweep_stops_cleanly(tmp_path, env):
    out = tmp_path / "out"
    words = [
        sys.executable,
        "-m",
        "ceasefire",
        "sweep",
        "reliability",
        "--out",
        str(out),
        "--runs",
        "400",
    ]
    running = start(words, env)
    await_that((out / "ledger").is_file, "the sweep did not begin")
    running.send_signal(signal.SIGINT)
    _, errors = running.communicate(timeout=60)
    assert running.returncode == 130
    assert "Traceback" not in errors and "interrupted" in errors
    assert f"ceasefire sweep reliability --out {out} --runs 400 --resume" in errors
    ledger = (out / "ledger").read_text("utf-8")
    assert all(path.name in ledger for path in (*out.glob("runs/*"), *out.glob("baselines/*")))


@pytest.mark.slow
def test_a_program_that_calls_main_is_told_to_resume_with_those_arguments(tmp_path, monkeypatch):
    def stop(*_, **__):
        raise KeyboardInterrupt

    monkeypatch.setattr(sys, "argv", ["my_script.py", "--verbose"])
    command = "compare plan --runs 4 --days 10 --workers 1 --out runs"
    with monkeypatch.context() as patch:
        patch.setattr("experiments.sweep.run_rounds", stop)
        stopped = ceasefire(*command.split(), cwd=tmp_path)
    advice = stopped.stderr.partition("resume with: ceasefire ")[2].strip()
    assert (stopped.exit_code, advice) == (130, f"{command} --resume")
    with rendering_nothing():
        assert ceasefire(*advice.split(), cwd=tmp_path).exit_code == 0
