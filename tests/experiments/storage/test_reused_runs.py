"""A what-if copies the runs that its change cannot affect, and answers before its files are written."""

from __future__ import annotations

from collections import Counter
from contextlib import nullcontext
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from ceasefire import load, sweep
from ceasefire.api.run_study import run_study
from ceasefire.api.running import Execution, configured
from ceasefire.commands.stopping import guarded
from environment.errors import RunFailed
from experiments.compiled import simulate_many
from experiments.designs.design import with_merged_baselines
from experiments.designs.study import override, parse_study, with_other_incentives
from experiments.running.shards import run_shard
from experiments.settings.scenario import (
    OF_RESPONSES,
    OF_TIERS,
    with_unused_defaults,
    without_partners,
    without_response,
)
from experiments.storage.checksums import read_ledger
from experiments.storage.integrity import inspect_folder, inspect_with_changes
from experiments.sweep import compare_study, design_of, run_sweep
from tests.support.configurations import MEMBERS, WITH_REPUTATION, configuration, scenario_of

RUNS = 8
STUDY = configured(with_other_incentives(compare_study(["multi-tier"])), runs=RUNS, days=20)
SLOWER = {"response.preagreed_mean_hours": 36}


class CountingPool:
    """An in-process pool that counts the simulated runs by folder and arm, and can fail at one shard."""

    def __init__(self):
        self.runs, self.fails_at, self.error = Counter(), None, KeyboardInterrupt

    def room(self):
        return 1

    def simulated(self, task, show):
        place = "changed" if task.folder.endswith("changed") else "main", task.name[7:-9]
        if place == self.fails_at:
            raise self.error

        def count(news):
            if news[0] == "on" and news[1][1]:
                self.runs[place] += news[1][1]

        return run_shard(task, report=count)

    def arms(self, folder):
        return {arm: runs for (own, arm), runs in self.runs.items() if own == folder}


@pytest.fixture
def pool(monkeypatch):
    pool = CountingPool()
    monkeypatch.setattr("experiments.running.runner.Workers", lambda *_, size: nullcontext(pool))
    monkeypatch.setattr("experiments.running.workers.load_ahead", lambda engine: False)
    return pool


def checksums(folder):
    return {name: entry for name, entry in read_ledger(folder).items() if name != "provenance.json"}


def what_if(folder, on_answer=lambda answer: None, resume=False):
    execution = Execution(folder, resume=resume, progress=False)
    with run_study(configured(STUDY, changes=SLOWER), execution) as result:
        on_answer(result)
    return result


@pytest.mark.slow_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "simulated"),
    [
        ({"settings": SLOWER}, {"full": RUNS}),
        (
            {"settings": {"reliability": 0.9}, "runs": RUNS + 3},
            {"full": RUNS + 3, "observe-only": 3, "ukraine-acts": 3},
        ),
        ({"settings": {"response.local_mean_hours": 30}}, {"full": RUNS, "ukraine-acts": RUNS}),
        (
            {"settings": {"verification.delay_hours": 3}},
            {"full": RUNS, "observe-only": RUNS, "ukraine-acts": RUNS},
        ),
        ({"settings": {"believed_reliability": 0.9}}, {"full": RUNS}),
        ({"settings": {"beliefs.strength": 2}}, {"full": RUNS, "ukraine-acts": RUNS}),
        ({"seed": 2}, {"full": RUNS, "observe-only": RUNS, "ukraine-acts": RUNS}),
    ],
)
def test_only_affected_runs_are_simulated_and_the_files_are_the_same(pool, tmp_path, changes, simulated):
    before = override(STUDY, "test", violators=())
    after, source = (
        override(before, "test", **changes),
        run_sweep(before, tmp_path / "before", progress=False),
    )
    reused = run_sweep(after, tmp_path / "changed", progress=False, reuse=source)
    assert pool.arms("changed") == simulated
    assert checksums(reused) == checksums(run_sweep(after, tmp_path / "afresh", progress=False))


@pytest.mark.slow
def test_damaged_runs_and_those_of_other_source_code_are_not_reused(pool, tmp_path, monkeypatch):
    study = override(STUDY, "test", violators=())
    source = run_sweep(study, tmp_path / "before", progress=False)
    next((source / "baselines").iterdir()).write_bytes(b"damaged")
    run_sweep(study, tmp_path / "changed", progress=False, reuse=source)
    assert pool.arms("changed") == {"ukraine-acts": RUNS}
    monkeypatch.setattr("environment.engine.compiler.kernel.loop_digest", lambda: "another")
    run_sweep(study, tmp_path / "code" / "changed", progress=False, reuse=source)
    assert pool.arms("changed")["full"] == RUNS


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("group", [0, 1, 2, 11, 45])  # in the last two, the framework also binds Ukraine
def test_ukraine_alone_has_the_same_runs_with_the_usual_responses_of_partners(group):
    usual = without_partners(scenario_of(configuration(MEMBERS * group)))
    other = {key: value / 2 + 0.1 for key, value in usual.values.items() if key.startswith(OF_RESPONSES)}
    changed = replace(usual, values={**usual.values, **other})
    np.testing.assert_equal(
        *(simulate_many(each, 1, range(4)) for each in (changed, with_unused_defaults(changed)))
    )


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("number", [*WITH_REPUTATION[:6], *range(MEMBERS * 230, MEMBERS * 500, MEMBERS * 31)])
def test_monitoring_only_has_the_same_runs_whatever_is_assumed_of_the_tiers(number):
    drawn = without_response(scenario_of(configuration(number)))
    numbers = {key: value for key, value in drawn.values.items() if isinstance(value, float)}
    other = {key: abs(value) / 2 + 0.1 for key, value in numbers.items() if key.startswith(OF_TIERS)}
    changed = replace(drawn, values={**drawn.values, **other, "doctrine.major": "force"})
    usual = with_unused_defaults(changed)
    assert usual.digest() == with_unused_defaults(drawn).digest()
    np.testing.assert_equal(*(simulate_many(each, 1, range(4)) for each in (changed, usual)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "of_ukraine_alone"),
    [("believed_reliability", 1), ("beliefs.credibility", 2), ("response.fights", 1)],
)
def test_a_baseline_that_a_factor_cannot_change_runs_once_unless_its_folder_has_more(
    pool, tmp_path, key, of_ukraine_alone
):
    options = {"runs": RUNS, "days": 60, "figures": False, "progress": False}
    merged = sweep({key: [0.2, 0.8]}, out=tmp_path / "changed", **options)
    assert pool.arms("changed") == {
        "full": 2 * RUNS,
        "observe-only": RUNS,
        "ukraine-acts": of_ukraine_alone * RUNS,
    }

    fields = merged.study.model_dump(exclude={"merge_baselines"}, exclude_none=True, mode="json")
    earlier = run_sweep(parse_study(fields, "test"), tmp_path / "earlier", progress=False)
    simulated = pool.runs.total()
    assert sum(pool.arms("main").values()) > sum(pool.arms("changed").values())
    resumed = sweep({key: [0.2, 0.8]}, out=earlier, resume=True, **options)
    assert pool.runs.total() == simulated
    pd.testing.assert_frame_equal(merged.estimates, resumed.estimates)


@pytest.mark.slow
def test_a_users_russia_may_read_any_setting_so_its_baselines_stay_apart(tmp_path):
    (tmp_path / "own.py").write_text("import ceasefire\nclass Own(ceasefire.Russia): pass\n", "utf-8")
    fields = {"title": "t", "question": "q", "parameters": {"believed_reliability": [0.2, 0.8]}}
    for settings, baselines in (({}, 1), ({"rules.russia": f"{tmp_path / 'own.py'}:Own"}, 2)):
        study = with_merged_baselines(parse_study(fields | {"settings": settings}, "test"))
        assert [group.arm for group in design_of(study).groups].count("observe-only") == baselines


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_answer_comes_before_its_files(pool, tmp_path):
    seen = []
    final = what_if(tmp_path, lambda answer: seen.append((str(answer), "answer.md" in read_ledger(tmp_path))))
    assert seen == [(str(final), False)] and "answer.md" in read_ledger(tmp_path)
    assert pool.runs.total() == 8 * RUNS and inspect_with_changes(tmp_path).complete
    assert str(load(tmp_path)) == str(final)


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("place", [("main", "full"), ("changed", "ukraine-acts"), ("main", "full-strongly")])
def test_an_interrupted_what_if_resumes(pool, tmp_path, place):
    pool.fails_at = place
    with pytest.raises(KeyboardInterrupt):
        what_if(tmp_path / "interrupted")
    pool.fails_at, answers = None, []
    what_if(tmp_path / "interrupted", answers.append, resume=True)
    assert pool.runs.total() == 8 * RUNS
    assert [*map(str, answers)] == [str(what_if(tmp_path / "whole"))]
    for name in ("", "changed"):
        assert checksums(tmp_path / "interrupted" / name) == checksums(tmp_path / "whole" / name)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_comparison_is_finished_even_if_the_changed_runs_fail(pool, tmp_path):
    pool.fails_at, pool.error = ("changed", "full"), RunFailed("no worker")
    with pytest.raises(RunFailed, match="no worker"):
        what_if(tmp_path)
    assert inspect_folder(tmp_path).complete


@pytest.mark.slow
def test_a_command_without_a_folder_of_its_own_counts_the_kept_runs_and_reuses_them(
    pool, tmp_path, monkeypatch, capsys
):
    """As ``effects --why`` does."""
    monkeypatch.chdir(tmp_path)
    command = guarded(lambda: run_sweep(STUDY, workers=1, progress=False))
    pool.fails_at = ("main", "full-strongly")
    with pytest.raises(SystemExit, match="130"):
        command()
    message = capsys.readouterr().err
    assert message.startswith(f"ceasefire: interrupted. {pool.runs.total()} runs are kept in results")
    assert message.endswith("; asking again reuses them\n")
    pool.fails_at = None
    command()
    assert set(pool.runs.values()) == {RUNS}
