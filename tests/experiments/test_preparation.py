"""What a sweep prepares ahead or on demand does not change its runs."""

from __future__ import annotations

import subprocess
import sys
from functools import partial

import pytest

from ceasefire.api.running import USUAL_OUTCOMES
from experiments.designs.design import build_design
from experiments.running.warmup import warm
from experiments.single import outcome_names
from experiments.storage.checksums import read_ledger
from experiments.sweep import run_sweep
from tests.support.command_line import ROOT
from tests.support.small_sweep import STUDY, run_here
from tests.support.toy_engines import resolve, simulate_at_once

TYPED = STUDY.model_copy(update={"arms": ("full",), "violators": ("strongly",)})
sweep = partial(run_sweep, TYPED, progress=False, simulate=simulate_at_once, resolve=resolve)


def test_points_prepared_as_needed_give_the_same_runs(tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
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
