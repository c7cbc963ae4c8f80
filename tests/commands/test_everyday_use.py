"""Ceasefire used from scripts and threads, on unusual machines, and with loosely typed input."""

from __future__ import annotations

import errno
import os
import shlex
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from environment.engine.compiler.code_cache import VARIABLE, CodeStore
from environment.engine.sources import ROOT
from environment.errors import BadInput, CeasefireError
from environment.frameworks import framework as frameworks
from environment.support import extras, platforms
from experiments.designs.study_files import _resolve_rule_path
from experiments.running import plan, progress
from experiments.running.workers import processors
from experiments.storage.folder import make_subfolders, write_atomically
from experiments.storage.lock import FolderLock
from tests.support.command_line import ceasefire, python

GRID = """
name = "tiny"
title = "Tiny"
question = "Does it run?"
runs = 6
days = 20.0
[parameters]
reliability = [0.0, 1.0]
"""


def script(folder, text, *options, **variables):
    (folder / "script.py").write_text(text, "utf-8")
    return python(*options, "script.py", cwd=folder, check=False, PYTHONPATH=str(ROOT), **variables)


THREADS = """
import gc, sys, time, ceasefire
from concurrent.futures import ThreadPoolExecutor
with ThreadPoolExecutor() as pool:
    studies = [pool.submit(ceasefire.sweep, "tiny.toml", out, workers=1) for out in "ab"]
    while not all(study.done() for study in studies):
        assert sys.stdout is sys.__stdout__
        time.sleep(0.05)
assert all(len(study.result().effects()) for study in studies)
ceasefire.run(days=5).text
gc.collect()
print("mine")
"""


@pytest.mark.long
def test_the_library_prints_nothing_and_warns_of_nothing_in_any_thread(tmp_path):
    """The script has no main guard, and runs once."""
    (tmp_path / "tiny.toml").write_text(GRID, "utf-8")
    done = script(tmp_path, THREADS, "-W", "error")
    assert done.stdout == "mine\n", done.stderr
    assert "Warning" not in done.stderr


@pytest.mark.slow
def test_processes_of_commands_start_from_a_script_without_a_main_guard(tmp_path):
    text = (
        "from ceasefire.commands.resuming import resumable_map\n"
        "with resumable_map('script', 2) as parallel_map: print(*parallel_map(abs, [-1, -2]))"
    )
    done = script(tmp_path, text)
    assert (done.stdout, done.stderr) == ("1 2\n", "")


@pytest.mark.long
def test_a_numpy_too_new_for_numba_gives_one_sentence_with_both_ways_out(tmp_path):
    text = "import numpy, ceasefire; numpy.__version__ = '2.99.0'; ceasefire.main(['run', '--days', '2'])"
    done = script(tmp_path, text, CEASEFIRE_PLAIN="0")
    (line,) = done.stderr.splitlines()
    assert done.returncode == 1 and "older NumPy" in line and "CEASEFIRE_PLAIN=1" in line
    assert script(tmp_path, text, CEASEFIRE_PLAIN="1").returncode == 0


@pytest.mark.parametrize("typed", ['["USA", "GBR"]', "['USA','GBR']", '"USA,GBR"'])
def test_items_of_a_list_may_be_quoted(typed):
    assert frameworks.schema()["tier_2.called"].read(typed) == ["USA", "GBR"]


def test_too_many_tiers_are_refused_once_with_the_limit():
    raw = frameworks.to_mapping(frameworks.load("multi-tier"))
    with pytest.raises(BadInput, match="at most 4 tiers") as refused:
        frameworks.from_mapping(raw | {f"tier_{n}": raw["tier_3"] for n in range(4, 501)})
    assert "500" in str(refused.value) and "\n" not in str(refused.value)


def test_a_report_into_a_full_disk_names_the_folder(tmp_path, monkeypatch):
    def full(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("ceasefire.documents.report.report_files.write_report", full)
    assert f"No space left on device: {tmp_path / 'report'}" in ceasefire("report", str(tmp_path)).stderr


def test_only_new_files_in_source_folders_mark_a_checkout_as_dirty(tmp_path, monkeypatch):
    subprocess.run(["git", "init", "-q", str(tmp_path)], check=True)
    monkeypatch.setattr(plan, "ROOT", tmp_path.resolve())
    (tmp_path / "mine.toml").touch()
    assert plan._git()["dirty"] is False
    (tmp_path / "agents").mkdir()
    (tmp_path / "agents" / "mine.py").touch()
    assert plan._git()["dirty"] is True


@pytest.mark.slow
@pytest.mark.parametrize(
    ("word", "key"),
    [
        ("patient", "payoff.discount_per_year"),
        ("motive", "payoff.collapse"),
        ("wait", "payoff.peace_ends"),
        ("mediator", "talks.mediator_interest"),
    ],
)
def test_parameters_are_found_by_everyday_words(word, key):
    assert key in ceasefire("run", "--explain", word).stdout.split()


@pytest.mark.slow
def test_searching_for_motive_finds_attack_gains_but_not_tension_gain():
    keys = ceasefire("run", "--explain", "motive").stdout.split()
    assert "ladder.deep_strike.gain" in keys and "tension.gain" not in keys


@pytest.mark.slow
@pytest.mark.skipif(not hasattr(os, "sched_setaffinity"), reason="processes are bound to processors on Linux")
def test_a_process_bound_to_one_processor_has_one_worker():
    one = str(min(os.sched_getaffinity(0)))
    asked = "import os; os.sched_setaffinity(0, {int(os.environ['ONE'])}); "
    asked += "from experiments.sweep import checked_workers; "
    assert python("-c", asked + "print(checked_workers(None, None))", ONE=one).stdout == "1\n"


@pytest.mark.parametrize(
    ("own", "files", "allowed"),
    [
        ("0::/\n", {"cpu.max": "150000 100000"}, 2),
        ("0::/job/step\n", {"job/cpu.max": "300000 100000", "job/step/cpu.max": "max 100000"}, 3),
        ("0::/\n", {"cpu.max": "max 100000"}, 64),
        ("3:cpuset:/\n1:cpu,cpuacct:/docker/1\n0::/\n",
         {"cpu/cpu.cfs_quota_us": "50000", "cpu/cpu.cfs_period_us": "100000"}, 1),
        ("1:cpu:/\n", {"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, 64),
        ("1:memory:/\n", {}, 64),
    ],
)  # fmt: skip
def test_the_cpu_limit_of_a_container_is_respected(own, files, allowed, tmp_path, monkeypatch):
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, "utf-8")
    (tmp_path / "own").write_text(own, "utf-8")
    monkeypatch.setattr(platforms, "OWN_GROUPS", tmp_path / "own")
    monkeypatch.setattr(platforms, "GROUPS", tmp_path)
    for name in ("sched_getaffinity", "process_cpu_count"):
        monkeypatch.setattr(os, name, lambda *_: range(64) if _ else 64, raising=False)
    assert processors() == allowed


def refusing(times: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Refuse some renames, as Windows does while a virus scanner reads a new file."""
    left, replace = [times], os.replace

    def refuse(source: Any, target: Any) -> None:
        left[0] -= 1
        if left[0] >= 0:
            raise PermissionError(errno.EACCES, "Access is denied", str(source))
        replace(source, target)

    monkeypatch.setattr(os, "replace", refuse)


def test_a_refused_rename_is_tried_again_and_given_up_after_some_seconds(tmp_path, monkeypatch):
    make_subfolders(tmp_path)
    refusing(2, monkeypatch)
    write_atomically(tmp_path, "runs/a", b"text")
    assert (tmp_path / "runs" / "a").read_bytes() == b"text"
    monkeypatch.setattr("environment.support.platforms.RETRY_SECONDS", 0.1)
    refusing(10**6, monkeypatch)
    with pytest.raises(PermissionError):
        write_atomically(tmp_path, "runs/b", b"text")
    assert [path.name for path in tmp_path.rglob("*") if path.is_file()] == ["a"]


@pytest.mark.skipif(os.name != "posix", reason="locks of Linux and macOS")
@pytest.mark.parametrize("code", [errno.ENOSYS, errno.ENOLCK, errno.EOPNOTSUPP])
def test_a_file_system_without_locks_is_named_and_nothing_is_left(code, tmp_path, monkeypatch):
    def refuse(file: int, operation: int) -> None:
        raise OSError(code, os.strerror(code))

    monkeypatch.setattr("fcntl.flock", refuse)
    with pytest.raises(CeasefireError) as caught, FolderLock(tmp_path / "out"):
        pass
    said = str(caught.value)
    assert str(tmp_path / "out") in said and os.strerror(code) in said and "--out" in said
    assert list((tmp_path / "out").iterdir()) == []


def test_compiled_code_is_cached_per_processor(tmp_path, monkeypatch):
    monkeypatch.setenv(VARIABLE, str(tmp_path))
    ours = CodeStore("rules", []).place
    assert CodeStore("rules", []).place == ours
    monkeypatch.setattr("llvmlite.binding.get_host_cpu_name", lambda: "another")
    assert CodeStore("rules", []).place != ours
    monkeypatch.setenv("NUMBA_CPU_NAME", "generic")  # as clusters of several kinds of processors set it
    shared = CodeStore("rules", []).place
    monkeypatch.setattr("llvmlite.binding.get_host_cpu_name", lambda: "a third")
    assert CodeStore("rules", []).place == shared


def test_a_party_on_another_drive_of_windows_is_found(tmp_path, monkeypatch):
    def refuse(path: Path) -> str:
        raise ValueError("path is on mount 'D:', start on mount 'C:'")

    (tmp_path / "own.py").touch()
    monkeypatch.setattr("os.path.relpath", refuse)
    assert _resolve_rule_path("own.py:Mine", tmp_path) == f"{tmp_path / 'own.py'}:Mine"


@pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot run the script")
def test_a_checkout_names_its_own_extra(tmp_path, monkeypatch):
    monkeypatch.chdir(extras.ROOT)
    assert extras.how_to_install("cluster") == "./run --extra cluster ceasefire --version"
    monkeypatch.chdir(tmp_path)
    words = shlex.split(extras.how_to_install("app", "ceasefire app"))
    assert words == [str(extras.ROOT / "run"), "--extra", "app", "ceasefire", "app"]


def test_an_installed_package_names_the_missing_libraries(monkeypatch):
    monkeypatch.setattr(extras, "PREFIX", "ceasefire.")
    said = extras.how_to_install("cluster", "ceasefire sweep")
    assert " install " in said and "dask" in said and "distributed" in said
    assert "ceasefire" not in said.rpartition(" install ")[2].replace(extras.sys.executable, "")


def test_progress_in_a_log_is_a_few_lines(capsys, monkeypatch):
    clock = [0.0]
    monkeypatch.setattr(progress.time, "monotonic", lambda: clock[0])
    with progress.bar(1000, unit="run") as shown:
        for _ in range(1000):
            clock[0] += 0.1
            shown.update(1)
    lines = capsys.readouterr().err.splitlines()
    assert len(lines) == 4 and "1000/1000" in lines[-1] and not any("\r" in line for line in lines)
