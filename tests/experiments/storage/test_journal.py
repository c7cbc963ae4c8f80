"""Test that the long steps that regenerate published results resume after interruption and leave no processes."""

from __future__ import annotations

import os
import pickle
import signal
import sys
from contextlib import nullcontext, suppress

import numpy as np
import platformdirs
import pytest

from ceasefire.api import precomputed_briefings
from ceasefire.commands import paper
from ceasefire.documents.briefing import shipped
from ceasefire.page.article import answers, grid
from ceasefire.publishing.paper.plan import PaperResults, load_plan
from environment.errors import RunFailed
from experiments.running import in_memory
from experiments.running import shards as many
from experiments.running.warmup import warm
from experiments.settings.scenario import resolve
from experiments.storage import journal
from experiments.storage.finishing import mark_finished
from experiments.talks import run_cache
from tests.support.processes import ROOT, await_that, group_members, start

posix = pytest.mark.skipif(sys.platform != "linux", reason="signals, and /proc")


@pytest.fixture(autouse=True)
def kept(tmp_path, monkeypatch):
    monkeypatch.setattr(journal, "unfinished", lambda: tmp_path / "unfinished")
    return tmp_path / "unfinished"


def calls_of(monkeypatch, module, name, stop_at=None):
    """Record the first argument of each call to a function, and raise KeyboardInterrupt at call `stop_at`."""
    real, calls = getattr(module, name), []

    def noted(first, *rest, **named):
        calls.append(first)
        if len(calls) == stop_at:
            raise KeyboardInterrupt
        return real(first, *rest, **named)

    monkeypatch.setattr(module, name, noted)
    return calls


def test_journal_entries_survive_truncation_and_are_deleted_on_success(kept):
    for number in range(2):
        with suppress(KeyboardInterrupt), journal.journal("work") as known:
            known[f"entry {number}"] = number
            raise KeyboardInterrupt
        with (kept / journal.file_name("work")).open("ab") as file:
            file.write(pickle.dumps(("torn", "x" * 50))[:-30])
    with journal.journal("work") as known:
        assert known == {"entry 0": 0, "entry 1": 1}
    assert not [*kept.iterdir()]


@pytest.mark.slow
def test_a_stopped_briefing_resumes_and_gives_the_same_file(tmp_path, monkeypatch):
    monkeypatch.setattr(shipped, "RUNS", 3)
    monkeypatch.setattr(shipped, "FOLDER", tmp_path)
    monkeypatch.setattr("ceasefire.api.precomputed_briefings.loopholes", lambda _: [])
    monkeypatch.setattr(in_memory, "processors", lambda: 1)
    tasks = calls_of(monkeypatch, in_memory, "run_shard", stop_at=4)
    with pytest.raises(KeyboardInterrupt):
        precomputed_briefings.main("none")
    stopped = len(tasks)
    precomputed_briefings.main("none")
    resumed, text = len(tasks), (tmp_path / "none.json").read_text("utf-8")
    precomputed_briefings.main("none")
    after_stop, anew = (
        sum(not task.earlier for task in part) for part in (tasks[stopped:resumed], tasks[resumed:])
    )
    assert after_stop <= anew - 3 and (tmp_path / "none.json").read_text("utf-8") == text


@pytest.mark.long
def test_stopped_answers_of_the_page_resume_and_are_the_same(tmp_path, monkeypatch):
    questions, usual = answers.questions(), {grid.USUAL: grid.positions()[grid.USUAL]}
    monkeypatch.setattr(answers, "questions", lambda: {key: questions[key] for key in ("plan", "minsk")})
    monkeypatch.setattr(grid, "positions", lambda: usual)
    monkeypatch.setattr(answers, "with_texts", dict)
    monkeypatch.setattr(answers, "stored_crisis", lambda runs: {})
    calls_of(monkeypatch, answers, "write_stories", stop_at=1)
    written = []
    monkeypatch.setattr(answers, "write_json", lambda path, content: written.append(repr(content)))
    with pytest.raises(KeyboardInterrupt):
        answers.renew(tmp_path / "data", 4)
    long = [(many, "engine_function"), (grid, "simulate_versions"), (answers, "count_saved")]
    again = [calls_of(monkeypatch, *each) for each in long]
    monkeypatch.setattr(answers, "write_stories", lambda folder, *_, **__: (folder / "runs.json").touch())
    answers.renew(tmp_path / "data", 4)
    assert again == [[], [], []] and written[0] == written[1]


@pytest.mark.slow
def test_ceasefires_without_a_response_are_simulated_once_for_all_reliabilities(tmp_path, monkeypatch):
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path)
    monkeypatch.setattr(run_cache, "_MEMORY", {})
    real = run_cache.simulate_runs
    done = calls_of(monkeypatch, run_cache, "simulate_runs")
    for framework, times in (("observe-only", 1), ("multi-tier", 1 + 2)):
        for reliability in (0.1, 0.9):
            scenario = resolve(framework, settings={"reliability": reliability})
            assert np.array_equal(run_cache.simulated(1, 5, 1)(scenario), real(scenario, 1, range(5)))
        assert len(done) == times


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("name", "file", "code", "again"),
    [("reliability", "", 0, False), ("reliability", "", -9, True), ("reliability", "", 1, True),
     ("signs", "signs.csv", 1, False), ("signs", "signs.csv", 143, True)],
)  # fmt: skip
def test_a_step_that_was_stopped_between_its_files_is_done_again(
    name, file, code, again, tmp_path, monkeypatch
):
    results = PaperResults(load_plan(), tmp_path)
    (tmp_path / name).mkdir()

    def run_part(*_):
        (tmp_path / name / (file or "ledger")).touch()
        if not file:
            mark_finished(tmp_path / name)
        return code

    monkeypatch.setattr(paper, "run_part", run_part)
    with nullcontext() if code in (0, 1) else pytest.raises(RunFailed):
        paper.make_results(results, name, None)
    assert results.is_stored(name) and (name in paper.unmade(results)) == again


RENEWAL = """
import sys
from ceasefire.commands.paper import run_part
from ceasefire.commands.stopping import guarded, stoppable
@guarded
def renewal():
    with stoppable(lambda: "kept"):
        run_part(["validate", "--signs"], 1)
renewal()
"""


@posix
@pytest.mark.long
@pytest.mark.parametrize("number", ["SIGTERM", "SIGKILL"])
def test_a_signal_to_the_parent_command_ends_its_running_step(number, env, tmp_path):
    compiled = os.environ.get("CEASEFIRE_CACHE") or platformdirs.user_cache_dir("ceasefire")
    own = {"XDG_CACHE_HOME": str(tmp_path), "CEASEFIRE_CACHE": compiled}
    warm()
    renewal = start([sys.executable, "-c", RENEWAL], env | own, cwd=ROOT)
    try:
        await_that(lambda: [*tmp_path.glob("ceasefire/unfinished/signs-*")], "no result was kept")
        renewal.send_signal(signal.Signals[number])
        renewal.communicate(timeout=20)  # the step holds the same pipes
        await_that(lambda: not group_members(renewal.pid), "the step goes on")
    finally:
        with suppress(ProcessLookupError):
            os.killpg(renewal.pid, signal.SIGKILL)
    assert journal.read_entries(*tmp_path.glob("ceasefire/unfinished/signs-*"))
