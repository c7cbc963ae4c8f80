"""Real sweeps that are stopped: parts of a job array, wall time, and a source that is edited meanwhile."""

from __future__ import annotations

import json
import os
import shutil
import signal
import sys

import pytest
from processes import ROOT, await_that, env, finish, kill_group, start

from environment.package_names import FOLDERS
from experiments.folder import scan_ledger

__all__ = ["env"]
pytestmark = [pytest.mark.slow, pytest.mark.skipif(os.name != "posix", reason="signals to a process group")]
STUDY = """
name = "jobs"
title = "Jobs"
question = "Does it last?"
days = {days}
runs = {runs}
[parameters]
reliability = {values}
"""


def sweep(folder, out, *words, source=ROOT):
    study, program = str(folder / "study.toml"), str(source / "ceasefire.py")
    return [sys.executable, program, "sweep", study, "--out", str(folder / out), "--workers", "1", *words]


def stored(folder):
    return {path.name: path.read_bytes() for path in (*folder.glob("runs/*"), *folder.glob("*.csv"))}


def await_a_shard(folder):
    def has_one():
        return (folder / "ledger").is_file() and any("runs/" in name for name in scan_ledger(folder).entries)

    await_that(has_one, "no shard was stored")


def test_four_parts_of_which_two_are_stopped_join_to_the_whole(tmp_path, env):
    values = [step / 15 for step in range(16)]
    (tmp_path / "study.toml").write_text(STUDY.format(days=365, runs=120, values=values))
    whole = start(sweep(tmp_path, "whole"), env)
    for number in (1, 2):
        assert finish(sweep(tmp_path, "array", "--part", f"{number}/4"), env).returncode == 0

    killed = start(sweep(tmp_path, "array", "--part", "3/4"), env)
    await_a_shard(tmp_path / "array/parts/3-of-4")
    kill_group(killed)

    out_of_time = start(sweep(tmp_path, "array", "--part", "4/4"), env)
    await_a_shard(tmp_path / "array/parts/4-of-4")
    os.killpg(out_of_time.pid, signal.SIGTERM)  # a scheduler signals every process of a job
    last = out_of_time.communicate(timeout=60)[1].splitlines()[-1]
    assert out_of_time.returncode == 143
    assert last.startswith("ceasefire: interrupted. What was finished is kept") and "--part 4/4" in last

    joined = finish(sweep(tmp_path, "array", "--resume"), env)
    assert joined.stdout.replace("array", "whole") == whole.communicate(timeout=120)[0], joined.stderr
    assert stored(tmp_path / "array") == stored(tmp_path / "whole")


def test_an_edited_comment_resumes_to_the_same_bytes_and_an_edited_decision_is_refused(tmp_path, env):
    source, plain = tmp_path / "source", env | {"CEASEFIRE_PLAIN": "1"}  # compiling each edit takes a minute
    for name in FOLDERS:
        shutil.copytree(ROOT / name, source / name, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(ROOT / "ceasefire.py", source)
    (tmp_path / "study.toml").write_text(STUDY.format(days=20, runs=3, values=[0.0, 1.0]))
    out, edited = tmp_path / "out", source / "agents" / "leadership.py"
    resume = sweep(tmp_path, "out", "--resume", source=source)
    assert finish(resume, plain).returncode == 0
    whole = stored(out)

    max(out.glob("runs/*")).unlink()
    edited.write_text(edited.read_text("utf-8") + "\n# a comment\n", "utf-8")
    done = finish(resume, plain)
    assert done.returncode == 0 and "simulated again and are identical" in done.stderr, done.stderr
    assert stored(out) == whole
    first, second = json.loads((out / "provenance.json").read_text())["sources"]
    assert first["loop"] != second["loop"]

    edited.write_text(edited.read_text("utf-8").replace("choose(self, 6, seen.u)", "1"), "utf-8")
    for engine in ("compiled", "mesa"):
        refused = finish([*resume, "--engine", engine], plain)
        assert refused.returncode == 2 and "digest of the compiled loop" in refused.stderr, refused.stderr
    assert stored(out) == whole
