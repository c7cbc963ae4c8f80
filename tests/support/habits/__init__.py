"""A user's folder of agents, and the ways to pass them to the model."""

from __future__ import annotations

import re
import sys
from functools import cache
from importlib import import_module
from pathlib import Path
from unittest.mock import patch

import numpy as np

import ceasefire
from environment.outcome_names import derived_columns
from experiments.storage.store import load
from experiments.sweep import run_sweep

FOLDER = Path(__file__).parent
HABITS = re.findall(r"^class (\w+)\(Habit\)", (FOLDER / "habit_leaders.py").read_text("utf-8"), re.MULTILINE)
SAMPLE = ["ReadsClock", "Steps", "SchedulesInDecision", "ReadsLog", "FindsPartners", "UsesHelper"]
LAST_RUN = {"days": 15, "replication": 1}


def as_objects(habits):
    """Return newly imported classes for Russia, and the coalition's class."""
    with patch("sys.path", [*sys.path, str(FOLDER)]):
        leaders = import_module("habit_leaders")
    for file in FOLDER.glob("habit_*.py"):
        del sys.modules[file.stem]
    return [getattr(leaders, habit) for habit in habits], leaders.Partner


def as_files(habits):
    """Return the same classes as ``FILE.py:CLASS``."""
    leaders, partner = FOLDER / "habit_leaders.py", FOLDER / "habit_partner.py"
    return [f"{leaders}:{habit}" for habit in habits], f"{partner}:Partner"


def arguments(habit, form=as_objects):
    """Return the keywords for a single run of a habit."""
    (russia,), coalition = form([habit])
    return LAST_RUN | {"russia": russia, "coalition": coalition}


@cache
def _single_run(habit):
    return ceasefire.run(**arguments(habit)).outcomes


def assert_as_in_single_run(habit, outcomes):
    """Check that a habit has an effect, and that all outcomes equal those of `ceasefire.run`."""
    expected = _single_run(habit)
    assert expected["russia_noted"] > 0, habit
    np.testing.assert_equal({name: outcomes[name] for name in expected}, dict(expected), err_msg=habit)


def assert_sweep_agrees(out, form, habits, **options):
    """Sweep some habits, and compare the second run of each, which follows another in its worker, with a single run."""
    leaders, partner = form(habits)
    study = ceasefire.Study(
        parameters={"russia": leaders}, settings={"coalition": partner}, days=LAST_RUN["days"], runs=2
    )
    runs = load(run_sweep(study, out, simulate="mesa", progress=False, **options))
    assert runs["error"].isna().all(), set(runs["error"])
    last = runs.query("arm == 'full' and replication == 1")
    last = last.assign(**derived_columns(last))
    for habit, outcomes in zip(habits, last.to_dict("records"), strict=True):
        assert_as_in_single_run(habit, outcomes)
