"""Real sweeps that are stopped: parts of a job array, wall time, and a source that is edited meanwhile."""

from __future__ import annotations

import json
import os
import re
import shutil
import signal
import sys

import pytest

from packaging_support.names import OUTER, PACKAGE
from tests.support.command_line import printed
from tests.support.processes import ROOT, await_that, finish, kill_group, start
from tests.support.stored_sweeps import shards_in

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


def sweep(folder, out, *words):
    study, program = str(folder / "study.toml"), [sys.executable, "-P", "-m", "ceasefire"]
    return [*program, "sweep", study, "--out", str(folder / out), "--workers", "1", *words]


def stored(folder):
    patterns = ("runs/*", "baselines/*", "*.csv", "*.parquet", "likely.json")
    return {path.name: path.read_bytes() for pattern in patterns for path in folder.glob(pattern)}


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_four_parts_of_which_two_are_stopped_join_to_the_whole(tmp_path, env):
    values = [step / 15 for step in range(16)]
    (tmp_path / "study.toml").write_text(STUDY.format(days=365, runs=120, values=values), "utf-8")
    whole = printed(*sweep(tmp_path, "whole")[4:])
    for number in (1, 2):
        printed(*sweep(tmp_path, "array", "--part", f"{number}/4")[4:])

    killed = start(sweep(tmp_path, "array", "--part", "3/4"), env)
    await_that(lambda: shards_in(tmp_path / "array/parts/3-of-4"), "no shard was stored")
    kill_group(killed)

    out_of_time = start(sweep(tmp_path, "array", "--part", "4/4"), env)
    await_that(lambda: shards_in(tmp_path / "array/parts/4-of-4"), "no shard was stored")
    os.killpg(out_of_time.pid, signal.SIGTERM)  # a scheduler signals every process of a job
    last = out_of_time.communicate(timeout=60)[1].splitlines()[-1]
    assert out_of_time.returncode == 143
    assert re.match(r"ceasefire: interrupted. [\d,]+ runs are kept", last) and "--part 4/4" in last

    assert printed(*sweep(tmp_path, "array", "--resume")[4:]).replace("array", "whole") == whole
    assert stored(tmp_path / "array") == stored(tmp_path / "whole")


@pytest.mark.long
def test_an_edited_comment_resumes_to_the_same_bytes_and_an_edited_decision_is_refused(tmp_path, env):
    source, plain = tmp_path / "source", env | {"CEASEFIRE_PLAIN": "1"}  # compiling each edit takes a minute
    plain["PYTHONPATH"] = str(source)
    for name in (*OUTER, PACKAGE):
        shutil.copytree(ROOT / name, source / name, ignore=shutil.ignore_patterns("__pycache__"))
    (tmp_path / "study.toml").write_text(STUDY.format(days=20, runs=3, values=[0.0, 1.0]), "utf-8")
    out, edited = tmp_path / "out", source / "agents" / "leadership.py"
    resume = sweep(tmp_path, "out", "--resume")
    assert finish(resume, plain).returncode == 0
    whole = stored(out)

    max(out.glob("runs/*")).unlink()
    edited.write_text(edited.read_text("utf-8") + "\n# a comment\n", "utf-8")
    done = finish(resume, plain)
    assert done.returncode == 0 and "simulated again and are identical" in done.stderr, done.stderr
    assert stored(out) == whole
    first, second = json.loads((out / "provenance.json").read_text("utf-8"))["sources"]
    assert first["loop"] != second["loop"]

    code, decision = edited.read_text("utf-8"), "choose(self, ATTACK + 1, seen.u)"
    assert decision in code
    edited.write_text(code.replace(decision, "1"), "utf-8")
    for engine in ("compiled", "mesa"):
        refused = finish([*resume, "--engine", engine], plain)
        assert refused.returncode == 2 and "digest of the compiled loop" in refused.stderr, refused.stderr
    assert stored(out) == whole
