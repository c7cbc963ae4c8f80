"""A folder counts as finished only while it has all of its runs and one whole answer."""

from __future__ import annotations

import os
import random
import shutil
from itertools import count

import pytest

from experiments.storage.checksums import append_entry, read_ledger
from experiments.storage.finishing import replace_answer
from experiments.storage.folder import store_files
from experiments.storage.integrity import inspect_folder, is_finished
from experiments.storage.layout import ANSWER_FILES, CHART, PRESENTED, RUNS_TABLE
from tests.support.small_sweep import STUDY, run_here, sweep
from tests.support.stored_sweeps import digests
from tests.support.toy_engines import simulate_at_once

RELEASE_1 = ("effect.csv", "headline.csv", "likely.json", "figures/effect.png", "figures/estimates.pdf")


class Killed(BaseException):
    pass


@pytest.fixture
def runs(tmp_path, monkeypatch):
    """A folder with all of its runs and no answer."""
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    return sweep(tmp_path / "runs", simulate=simulate_at_once, bare=True)


def presented(folder):
    return {name: (folder / name).read_bytes() for name in PRESENTED if (folder / name).is_file()}


def random_answer(rng):
    names = [*ANSWER_FILES, *rng.sample([CHART, RUNS_TABLE], rng.randrange(3))]
    return {name: rng.choice([b"one", b"other"]) for name in names}


def is_killed_at(flush, folder, answer):
    """Store an answer, but stop at one flush to disk. Each write ends with one."""
    flushes = count()

    def fsync(_):
        if next(flushes) == flush:
            raise Killed

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "fsync", fsync)
        try:
            replace_answer(folder, answer)
        except Killed:
            return True
    return False


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_a_kill_between_two_writes_never_leaves_a_finished_folder_with_part_of_an_answer(runs, seed):
    rng = random.Random(seed)
    old, new = random_answer(rng), random_answer(rng) | {ANSWER_FILES[0]: b"new"}
    if seed:
        replace_answer(runs, old)
    for flush in count():
        folder = shutil.copytree(runs, runs.with_name(f"copy-{flush}"))
        if not is_killed_at(flush, folder, new):
            break
        assert not is_finished(folder) or presented(folder) in (old, new)
        replace_answer(folder, new)
        report = inspect_folder(folder)
        assert report.complete and not report.faults and presented(folder) == new
    assert flush > len(ANSWER_FILES)


def test_the_mark_holds_only_for_the_runs_that_it_was_given_for(runs):
    assert not inspect_folder(runs).finished
    replace_answer(runs, dict.fromkeys(ANSWER_FILES, b"answer"))
    finished = digests(runs)
    replace_answer(runs, dict.fromkeys(ANSWER_FILES, b"answer"))
    assert inspect_folder(runs).complete and digests(runs) == finished
    shard = next(name for name in read_ledger(runs) if name.startswith("runs/"))
    append_entry(runs, shard, STUDY.runs, "0" * 64)  # as when its failed runs are repeated
    assert not is_finished(runs)


@pytest.mark.slow
@pytest.mark.parametrize("more_runs", [0, 8])
def test_resuming_a_folder_of_release_1_moves_its_tables_aside_and_leaves_the_users_files(runs, more_runs):
    store_files(runs, dict.fromkeys(RELEASE_1, b"of release 1"))
    assert inspect_folder(runs).complete
    (runs / "headline.csv").write_bytes(b"edited")
    own = ("ranges.csv", "figures/estimates.svg")
    for name in own:
        (runs / name).write_bytes(b"mine")
    sweep(runs, simulate=simulate_at_once, resume=True, runs=STUDY.runs + more_runs)
    report = inspect_folder(runs)
    assert report.complete and not report.faults and sorted(report.unchecked) == sorted(own)
    assert all((runs / name).read_bytes() == b"mine" for name in own)
    kept = {path.name: path.read_bytes() for path in (runs / "quarantine").iterdir()}
    assert kept == {name.replace("/", "-"): b"of release 1" for name in RELEASE_1} | {
        "headline.csv": b"edited"
    }
