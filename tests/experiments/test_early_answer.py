"""Test that a sweep reports its main result while the arms for other incentives are still running."""

from __future__ import annotations

import subprocess
import sys
import threading
from contextlib import nullcontext
from functools import partial

import pytest

from analysis.conclusions.grid import Draft, write_outputs
from ceasefire.api.running import USUAL_OUTCOMES
from experiments.designs.design import build_design
from experiments.running.shards import run_shard
from experiments.running.warmup import warm
from experiments.single import outcome_names
from experiments.storage.checksums import read_ledger
from experiments.storage.integrity import inspect_folder
from experiments.sweep import run_sweep
from tests.support.command_line import ROOT
from tests.support.small_sweep import STUDY
from tests.support.toy_engines import resolve, simulate_at_once

TYPED = STUDY.model_copy(update={"arms": ("full",), "violators": ("strongly",)})
sweep = partial(run_sweep, TYPED, progress=False, simulate=simulate_at_once, resolve=resolve)


class BlockingPool:
    """An in-process pool that blocks the high-incentive runs until they are released."""

    def __init__(self):
        self.released = threading.Event()

    def room(self):
        return 2

    def simulated(self, task, show):
        assert "strongly" not in task.name or self.released.wait(30)
        return run_shard(task)


@pytest.fixture
def pool(monkeypatch):
    pool = BlockingPool()
    monkeypatch.setattr("experiments.running.runner.Workers", lambda *_, size: nullcontext(pool))
    monkeypatch.setattr(
        "analysis.figures.sweep.draw", lambda table, *_, **__: {"effect.svg": table.to_csv().encode()}
    )
    monkeypatch.setattr(
        "analysis.answers.charts.estimates_chart.draw_estimates",
        lambda table, words: {"estimates.svg": f"{words}{table.tabulated(table.columns)}".encode()},
    )
    return pool


@pytest.mark.slow
def test_early_outputs_equal_those_written_at_the_end(pool, tmp_path):
    own = []

    def first(folder, shards):
        own.append(Draft(folder, shards))
        pool.released.set()

    early = read_ledger(
        sweep(tmp_path / "early", first=first, finish=lambda folder: write_outputs(folder, early=own[0]))
    )
    late = read_ledger(sweep(tmp_path / "late", finish=write_outputs))
    assert set(own[0].results.runs["arm"]) == {"observe-only", "full"}
    assert {name for name in late if late[name] != early[name]} <= {"provenance.json"}


@pytest.mark.slow
def test_an_answer_that_cannot_be_printed_is_reported_and_loses_nothing(pool, tmp_path, capsys):
    def full(*_):
        pool.released.set()
        raise OSError("no space left")

    with pytest.raises(OSError, match="no space left"):
        sweep(tmp_path, first=full, finish=partial(write_outputs, report=full))
    assert "the early answer failed (OSError: no space left)" in capsys.readouterr().err
    assert inspect_folder(tmp_path).complete and "figures/estimates.svg" in read_ledger(tmp_path)


def test_points_prepared_as_needed_give_the_same_runs(pool, tmp_path, monkeypatch):
    pool.released.set()
    kept = read_ledger(sweep(tmp_path / "kept"))
    monkeypatch.setattr("experiments.designs.design.MOST_KEPT", 0)
    point = build_design(TYPED, resolve).points[0]
    assert point.scenario is not point.scenario
    lean = read_ledger(sweep(tmp_path / "lean"))
    assert {name for name in kept if kept[name] != lean[name]} <= {"provenance.json"}


def test_outcomes_that_a_sweep_does_not_check_exist():
    assert USUAL_OUTCOMES.issubset(outcome_names())


READY = """
import sys
import experiments.running.preload, pyarrow
from environment import loop
table = pyarrow.table({"number": [1]})
print(bool(loop.run_task.signatures), "pandas" in sys.modules, len(table.to_pandas()))
"""


@pytest.mark.long
def test_workers_start_with_the_machine_code_and_load_pandas_only_when_they_need_it():
    warm()
    done = subprocess.run(
        [sys.executable, "-c", READY], cwd=ROOT, capture_output=True, text=True, check=True, encoding="utf-8"
    )
    assert done.stdout.split() == ["True", "False", "1"]
