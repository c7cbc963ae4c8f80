"""Test that killed sweeps resume to identical results, and that only one process can write to a folder."""

from __future__ import annotations

import json
import os
import random
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

import pyarrow.dataset as ds
import pyarrow.parquet as pq
import pytest

from experiments.running.plan import _git
from experiments.storage.checksums import read_ledger
from experiments.storage.integrity import inspect_folder
from tests.support.command_line import ceasefire
from tests.support.processes import ROOT, await_that, finish, group_members, kill_group, small_sweep, start
from tests.support.small_sweep import sweep
from tests.support.stored_sweeps import (
    CALIBRATED_STUDY,
    assert_same_calibrated_results,
    count_shards,
    shards_in,
    stored,
)

pytestmark = pytest.mark.skipif(os.name != "posix", reason="signals to a process group")
SECONDS = 1.5  # about how long the small sweep runs once it has begun


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    """The small sweep, never interrupted."""
    return stored(sweep(tmp_path_factory.mktemp("whole") / "out"))


def kill_and_resume(
    tmp_path: Path, env: dict[str, str], whole: dict[str, str], kills: int, seed: int
) -> None:
    """Kill and resume sweeps at random times, and compare each finished folder with an uninterrupted one."""
    draw, number, partly, done = random.Random(seed), 0, 0, 0
    while done < kills:
        folder = tmp_path / f"out{number}"
        number += 1
        while len(shards_in(folder)) < count_shards(whole) and done < kills:
            before = shards_in(folder)
            process = start(small_sweep(folder, "resume", "bare", *draw.choice([[], ["many"]])), env)
            if draw.random() < 0.8:  # the others are killed while they start
                await_that(lambda here=folder: (here / ".tmp").is_dir(), "the sweep did not begin")
            if (
                draw.random() < 0.5
            ):  # by the work that is done, so that a slow machine is killed half done as well
                enough = min(len(before) + draw.randint(1, 4), count_shards(whole) - 1)
                await_that(
                    lambda here=folder, least=enough: len(shards_in(here)) >= least, "nothing was stored"
                )
            time.sleep(draw.uniform(0, SECONDS) * draw.random())
            kill_group(process)
            done += 1
            assert before <= shards_in(folder)
            partly += 0 < len(shards_in(folder)) < count_shards(whole)
            if shards_in(folder):
                assert {f.what for f in inspect_folder(folder).faults} <= {
                    "has no recorded checksum", "its last line is cut short",
                }  # fmt: skip
        assert stored(sweep(folder, resume=True)) == whole
        report = inspect_folder(folder)
        assert report.complete and report.faults == []
        assert list((folder / ".tmp").iterdir()) == [] and not (folder / "lease").exists()
    assert partly >= kills // 8, "too few kills hit a sweep half done to say anything"


@pytest.mark.long
def test_a_sweep_killed_at_random_times_resumes_to_the_same_bytes(tmp_path, env, whole):
    kill_and_resume(tmp_path, env, whole, kills=12, seed=1)


@pytest.mark.long
def test_a_sweep_killed_200_times_resumes_to_the_same_bytes(tmp_path, env, whole):
    kill_and_resume(tmp_path, env, whole, kills=200, seed=2)


@pytest.mark.parametrize("kills", [2, pytest.param(20, marks=pytest.mark.long)])
def test_the_command_killed_and_resumed_leaves_the_same_bytes(tmp_path, env, kills):
    (tmp_path / "study.toml").write_text(CALIBRATED_STUDY, "utf-8")

    def words(folder: Path, *more: str) -> list[str]:
        return ["sweep", str(tmp_path / "study.toml"), "--workers", "2", "--out", str(folder), *more]

    program = [sys.executable, "-m", "ceasefire"]
    assert ceasefire(*words(tmp_path / "whole")).exit_code == 0
    draw, folder = random.Random(3), tmp_path / "out"
    for _ in range(kills):
        process = start([*program, *words(folder, "--resume")], env)
        await_that(lambda: (folder / "study.toml").is_file(), "the sweep did not begin")
        count = len(shards_in(folder))
        if draw.random() < 0.7 and count < 8:
            await_that(lambda least=count: len(shards_in(folder)) > least, "nothing was stored")
        time.sleep(draw.uniform(0, 0.5))
        kill_group(process)
    last = finish([*program, *words(folder, "--resume")], env)
    assert last.returncode == 0, last.stderr
    assert_same_calibrated_results(folder, tmp_path / "whole")
    checked = ceasefire("verify", str(folder), "--format", "json")
    assert (checked.exit_code, json.loads(checked.stdout)["verdict"]) == (0, "whole")


@pytest.mark.long
def test_workers_end_when_their_coordinator_is_killed_alone(tmp_path, env):
    process = start(small_sweep(tmp_path / "out", "bare"), env)
    await_that(lambda: shards_in(tmp_path / "out"), "nothing was stored")
    os.kill(process.pid, signal.SIGKILL)
    process.wait(timeout=10)
    await_that(lambda: not group_members(process.pid), "workers outlive their coordinator")
    process.communicate()


@pytest.mark.long
def test_workers_of_a_calibration_end_when_it_is_killed_alone(env):
    process = start([sys.executable, "-m", "ceasefire", "calibrate", "--workers", "2"], env)
    await_that(lambda: len(group_members(process.pid)) >= 4, "no workers")  # and a tracker of resources
    os.kill(process.pid, signal.SIGKILL)
    process.wait(timeout=10)
    await_that(lambda: not group_members(process.pid), "workers outlive the command")
    process.communicate()


@pytest.mark.skipif(shutil.which("git") is None, reason="needs git")
def test_asking_git_takes_no_lock(tmp_path, monkeypatch):
    def git(*words: str) -> None:
        subprocess.run(["git", "-c", "user.name=x", "-c", "user.email=x", *words], cwd=tmp_path, check=True)

    git("init", "-q")
    (tmp_path / "file").write_text("one", "utf-8")
    git("add", "file")
    git("commit", "-qm", "one")
    os.utime(tmp_path / "file", (1, 1))  # now `git status` would like to refresh the index, under a lock
    before = (tmp_path / ".git" / "index").read_bytes()
    monkeypatch.setattr("experiments.running.plan.ROOT", tmp_path)
    assert _git()["dirty"] is False
    assert (tmp_path / ".git" / "index").read_bytes() == before
    subprocess.run(["git", "status", "--porcelain"], cwd=tmp_path, check=True)
    assert (tmp_path / ".git" / "index").read_bytes() != before, "the test would not have seen a lock taken"


HOLDER = """
import sys
from pathlib import Path
from environment.errors import FolderInUse
from experiments.storage.lock import FolderLock
print("ready", flush=True)
sys.stdin.readline()
try:
    with FolderLock(Path(sys.argv[1])):
        print("held", flush=True)
        sys.stdin.read()
except FolderInUse as error:
    sys.exit(str(error))
"""


def race(folder: Path, env: dict[str, str], count: int) -> list[tuple[subprocess.Popen[str], str]]:
    """Start processes that lock a folder at once, and return each with its reply. The winner waits for input."""
    words = [sys.executable, "-c", HOLDER, str(folder)]
    racers = [start(words, env, cwd=ROOT, stdin=subprocess.PIPE) for _ in range(count)]
    assert {racer.stdout.readline() for racer in racers} == {"ready\n"}
    for racer in racers:
        print(file=racer.stdin, flush=True)
    return [(racer, racer.stdout.readline()) for racer in racers]


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("trial", range(3))
def test_exactly_one_of_eight_racing_processes_gets_the_lock(tmp_path, env, trial):
    racers = race(tmp_path, env, 8)
    errors = [racer.communicate(timeout=60)[1] for racer, _ in racers]
    (winner,) = [racer for racer, answer in racers if answer == "held\n"]
    assert winner.returncode == 0 and sum(f"process {winner.pid} on " in text for text in errors) == 7
    assert not (tmp_path / "lease").exists()


def test_the_lock_of_a_dead_process_is_taken_over(tmp_path, env):
    ((first, _),) = race(tmp_path, env, 1)
    kill_group(first)
    assert f"process {first.pid} on " in (tmp_path / "lease").read_text("utf-8")
    ((second, answer),) = race(tmp_path, env, 1)
    second.communicate(timeout=60)
    assert (second.returncode, answer) == (0, "held\n")


@pytest.mark.long
def test_of_two_sweeps_on_one_folder_the_second_exits_3_and_names_the_first(tmp_path, env, whole):
    first = start(small_sweep(tmp_path / "out"), env)
    await_that(lambda: (tmp_path / "out" / "ledger").is_file(), "the sweep did not begin")
    for words in ((), ("resume",)):
        second = finish(small_sweep(tmp_path / "out", *words), env)
        assert second.returncode == 3
        assert f"process {first.pid} on " in second.stderr
    _, errors = first.communicate(timeout=60)
    assert first.returncode == 0, errors
    assert stored(tmp_path / "out") == whole


@pytest.mark.long
def test_readers_see_only_whole_shards_while_a_sweep_runs(tmp_path, env):
    folder = tmp_path / "out"
    process = start(small_sweep(folder, "bare"), env)
    await_that(lambda: list(folder.glob("runs/*.parquet")), "nothing was stored")
    looks = set()
    while process.poll() is None:
        assert {path.suffix for path in folder.glob("runs/*")} == {
            ".parquet"
        }  # one look: files come meanwhile
        files = [str(path) for path in folder.glob("runs/*.parquet")]
        assert all(pq.read_table(name).num_rows == 40 for name in files)
        assert ds.dataset(files).count_rows() == 40 * len(files)
        looks.add(len(files))
    process.communicate()
    assert len(looks) >= 2, "the sweep was over before anybody looked twice"
    assert sum(entry["rows"] for entry in read_ledger(folder).values()) == 400


def test_other_libraries_read_the_shards(tmp_path):
    import duckdb
    import pandas as pd

    folder = sweep(tmp_path / "out", bare=True)
    assert len(pd.read_parquet(folder / "runs")) == 400
    assert duckdb.sql(f"select count(*) from '{folder}/runs/*.parquet'").fetchall() == [(400,)]
