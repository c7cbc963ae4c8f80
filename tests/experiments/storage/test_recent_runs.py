"""A call without a folder copies identical runs from recent default folders, and simulates whenever in doubt."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

import ceasefire
from environment.engine.sources import ROOT
from experiments.designs.study import override
from experiments.storage.folder import read_provenance, store_file
from experiments.storage.integrity import inspect_folder
from experiments.storage.reuse import ReusableRuns
from experiments.sweep import run_sweep
from tests.experiments.storage.test_reused_runs import RUNS, SLOWER, STUDY, checksums
from tests.experiments.storage.test_reused_runs import pool as pool

SMALL = override(STUDY, "test", violators=())
EVERY_RUN = 3 * RUNS


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def sweep(study=SMALL, out=None, **options):
    return run_sweep(study, out, progress=False, **options)


def simulated(pool, *arguments, **options):
    pool.runs.clear()
    sweep(*arguments, **options)
    return pool.runs.total()


@pytest.mark.slow
def test_a_default_folder_copies_identical_runs_and_is_complete_by_itself(pool, capsys):
    first, changed = sweep(), override(SMALL, "test", settings=SLOWER, runs=RUNS + 1)
    pool.runs.clear()
    capsys.readouterr()
    second = sweep(changed)
    assert pool.arms("main") == {"full": RUNS + 1, "observe-only": 1, "ukraine-acts": 1}
    (line,) = capsys.readouterr().err.splitlines()
    assert {str(2 * RUNS), str(first)} <= set(line.split())
    shutil.rmtree(first)
    assert checksums(second) == checksums(sweep(changed, Path("afresh")))


@pytest.mark.slow
def test_a_named_folder_neither_offers_nor_copies_runs_even_with_a_default_name(pool):
    sweep(out=Path("results/compare-seed1"))
    assert simulated(pool) == EVERY_RUN
    assert simulated(pool, out=Path("results/compare-seed1-3")) == EVERY_RUN


@pytest.mark.slow
@pytest.mark.parametrize(
    "change", [{"seed": 2}, {"days": 21}, {"fixed_parameters": True}, {"settings": {"model_version": 10}}]
)
def test_other_runs_are_not_copied(pool, change):
    sweep()
    assert simulated(pool, override(SMALL, "test", **change)) == EVERY_RUN


@pytest.mark.slow
@pytest.mark.parametrize(
    "source",
    [
        "platform.node",
        "experiments.storage.recent.package_versions",
        "experiments.running.versions.code_digest",
    ],
)
def test_nothing_is_copied_on_another_machine_or_after_an_upgrade_or_an_edit(pool, monkeypatch, source):
    sweep()
    monkeypatch.setattr(source, lambda: "another")
    assert simulated(pool) == EVERY_RUN


@pytest.mark.slow
@pytest.mark.parametrize("runs", [RUNS, RUNS + 1])
def test_a_folder_offers_no_runs_once_other_code_has_resumed_it(pool, monkeypatch, runs):
    folder = sweep(runs=4)
    assert "reuse_key" in read_provenance(sweep(resume=True))
    monkeypatch.setattr("experiments.running.versions.CODE", "another")
    monkeypatch.setattr("experiments.running.versions.code_digest", lambda: "another")
    sweep(runs=runs, resume=True)
    assert "reuse_key" not in read_provenance(folder)
    assert simulated(pool) == EVERY_RUN


@pytest.mark.slow
def test_runs_of_a_users_class_are_never_copied(pool):
    shutil.copy(ROOT / "examples" / "cautious_neighbour.py", "own.py")
    study = override(SMALL, "test", settings={"rules.russia": "own.py:CautiousNeighbour"}, runs=2)
    assert [simulated(pool, study, simulate="mesa") for _ in range(2)] == [6, 6]


def swap_scenarios(folder):
    provenance = read_provenance(folder)
    one, other, _ = provenance["scenarios"]
    one["digest"], other["digest"] = other["digest"], one["digest"]
    store_file(folder, "provenance.json", json.dumps(provenance).encode())


def truncate(path):
    path.write_bytes(path.read_bytes()[:-20])


@pytest.mark.slow_cases(3)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("damage", "arms"),
    [
        (lambda folder: truncate(next(folder.glob("baselines/*"))), 1),
        (lambda folder: truncate(folder / "ledger"), 1),
        (lambda folder: truncate(folder / "provenance.json"), 3),
        (lambda folder: (folder / "ledger").write_bytes(b"\xff\n"), 3),
        (lambda folder: (folder / "ledger").unlink(), 3),
        (lambda folder: shutil.rmtree(folder / "runs"), 2),
        (lambda folder: shutil.rmtree(folder) or folder.touch(), 3),
        (swap_scenarios, 2),
    ],
)
def test_whatever_is_damaged_in_an_earlier_folder_is_simulated(pool, damage, arms):
    first = sweep()
    expected = checksums(first)
    damage(first)
    pool.runs.clear()
    assert checksums(sweep()) == expected and pool.runs.total() == arms * RUNS


@pytest.mark.slow
def test_an_earlier_folder_may_be_deleted_during_a_call(pool, monkeypatch):
    first, attach = sweep(), ReusableRuns.attach

    def attach_and_delete(*arguments):
        task = attach(*arguments)
        shutil.rmtree(first, ignore_errors=True)
        return task

    monkeypatch.setattr(ReusableRuns, "attach", attach_and_delete)
    assert simulated(pool) == 2 * RUNS


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_what_if_simulates_only_a_new_case_and_reports_its_copies_once(pool, capsys):
    for reliability, new_runs, lines in [(0.9, 4 * RUNS, 0), (0.8, RUNS, 1), (0.9, 0, 1)]:
        pool.runs.clear()
        ceasefire.compare(changes={"reliability": reliability}, runs=RUNS, days=20, progress=False)
        assert (pool.runs.total(), capsys.readouterr().err.count("copied")) == (new_runs, lines)


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_runs_and_tables_are_the_same_with_and_without_copying_for_any_number_of_workers(monkeypatch, capsys):
    monkeypatch.setattr("experiments.running.pieces.SMALLEST_PIECE", 2)

    def folder(runs=24, **options):
        return ceasefire.sweep({"reliability": [0.9]}, runs=runs, days=20, progress=False, **options).folder

    expected = checksums(folder(out="afresh", workers=1))
    assert "answer.csv" in expected and checksums(folder(out="shared", workers=3)) == expected
    folder(runs=10, workers=1)
    for workers in (1, 2, 3):
        copy = folder(workers=workers)
        assert checksums(copy) == expected and inspect_folder(copy).complete
        assert "copied" in capsys.readouterr().err
        shutil.rmtree(copy)


INTERRUPTED = """
import os, sys
from pathlib import Path
from experiments import sweep
from experiments.designs.study import stored_study

def enter_and_stop(*arguments, enter=sweep.enter_shard):
    enter(*arguments)
    sweep.enter_shard = enter
    os.kill(os.getpid(), int(sys.argv[1]))

sweep.enter_shard = enter_and_stop
sweep.run_sweep(stored_study(Path("afresh")), workers=2, progress=False)
"""


@pytest.mark.long
@pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals")
@pytest.mark.parametrize("name", ["SIGKILL", "SIGINT"])
def test_a_sweep_that_is_stopped_while_it_copies_and_shares_runs_resumes_with_the_same_bytes(name):
    expected, number = checksums(sweep(out=Path("afresh"), runs=220, workers=1)), signal.Signals[name].value
    first = sweep(workers=1)
    program = f"import signal; signal.signal(signal.SIGINT, signal.default_int_handler){INTERRUPTED}"
    variables = os.environ | {"PYTHONPATH": str(ROOT)}
    stopped = subprocess.run([sys.executable, "-c", program, str(number)], env=variables, timeout=300)
    assert stopped.returncode == -number
    shutil.rmtree(first)
    assert checksums(sweep(runs=220, workers=3)) == expected  # copies from the half-written folder
    assert checksums(sweep(out=Path("results/compare-seed1-2"), runs=220, workers=2, resume=True)) == expected
