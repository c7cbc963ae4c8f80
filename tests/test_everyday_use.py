"""Ceasefire inside other people's programs, and input as people type it."""

from __future__ import annotations

import errno
import subprocess

import numpy as np
import pytest

from analysis.effects import estimates
from environment import frameworks
from environment.errors import BadInput
from environment.sources import ROOT
from experiments import plan
from tests.command_line import ceasefire, python
from tests.released.inventory import GRID


def script(folder, text, *options, **variables):
    (folder / "script.py").write_text(text)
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


@pytest.mark.slow
def test_the_library_prints_nothing_and_warns_of_nothing_in_any_thread(tmp_path) -> None:
    (tmp_path / "tiny.toml").write_text(GRID)
    done = script(tmp_path, THREADS, "-W", "error")
    assert done.stdout == "mine\n", done.stderr
    assert "Warning" not in done.stderr


@pytest.mark.slow
def test_processes_of_commands_start_from_a_script_without_a_main_guard(tmp_path) -> None:
    text = "from commands.workers import shared\nwith shared('script', 2) as crew: print(*crew.map(abs, [-1, -2]))"
    done = script(tmp_path, text)
    assert (done.stdout, done.stderr) == ("1 2\n", "")


@pytest.mark.slow
def test_a_numpy_too_new_for_numba_gives_one_sentence_with_both_ways_out(tmp_path) -> None:
    text = "import numpy, ceasefire; numpy.__version__ = '2.99.0'; ceasefire.main(['run', '--days', '2'])"
    done = script(tmp_path, text, CEASEFIRE_PLAIN="0")
    (line,) = done.stderr.splitlines()
    assert done.returncode == 1 and "older NumPy" in line and "CEASEFIRE_PLAIN=1" in line
    assert script(tmp_path, text, CEASEFIRE_PLAIN="1").returncode == 0


@pytest.mark.parametrize("typed", ['["USA", "GBR"]', "['USA','GBR']", '"USA,GBR"'])
def test_items_of_a_list_may_be_quoted(typed) -> None:
    assert frameworks.schema()["tier_2.called"].read(typed) == ["USA", "GBR"]


def test_too_many_tiers_are_refused_once_with_the_limit() -> None:
    raw = frameworks.to_mapping(frameworks.load("multi-tier"))
    with pytest.raises(BadInput, match="at most 4 tiers") as refused:
        frameworks.from_mapping(raw | {f"tier_{n}": raw["tier_3"] for n in range(4, 501)})
    assert "500" in str(refused.value) and "\n" not in str(refused.value)


def test_a_report_into_a_full_disk_names_the_folder(tmp_path, monkeypatch) -> None:
    def full(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("analysis.documents.report.report_files.write_report", full)
    assert f"No space left on device: {tmp_path / 'report'}" in ceasefire("report", str(tmp_path)).stderr


def test_a_new_file_in_a_clone_changes_the_code_only_inside_its_folders(tmp_path, monkeypatch) -> None:
    subprocess.run(["git", "init", "-q", str(tmp_path)], check=True)
    monkeypatch.setattr(plan, "ROOT", tmp_path.resolve())
    (tmp_path / "mine.toml").touch()
    assert plan._git()["dirty"] is False
    (tmp_path / "agents").mkdir()
    (tmp_path / "agents" / "mine.py").touch()
    assert plan._git()["dirty"] is True


@pytest.mark.parametrize(
    ("word", "key"),
    [
        ("patient", "payoff.discount_per_year"),
        ("motive", "payoff.collapse"),
        ("wait", "payoff.peace_ends"),
        ("mediator", "talks.mediator_interest"),
    ],
)
def test_parameters_are_found_by_everyday_words(word, key) -> None:
    assert key in ceasefire("run", "--explain", word).stdout.split()


def test_motives_are_gains_of_the_violator_and_not_of_tension() -> None:
    keys = ceasefire("run", "--explain", "motive").stdout.split()
    assert "ladder.deep_strike.gain" in keys and "tension.gain" not in keys


def test_estimates_under_their_earlier_names_take_the_confidence_third() -> None:
    treated, control = np.random.default_rng(1).random((2, 50))
    for estimate in (estimates.relative_fall, estimates.mean_difference):
        assert estimate(treated, control).low < estimate(treated, control, 0.5).low
