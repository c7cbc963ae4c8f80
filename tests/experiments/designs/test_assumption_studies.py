"""The studies that repeat a what-if under other assumptions."""

import subprocess
import sys

import pytest

from ceasefire.api.changes import changed_study
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison
from experiments.designs.assumption_studies import Stages, end_studies, set_studies, tried_ranges
from experiments.designs.study import load_study
from experiments.storage.checksums import read_ledger
from experiments.storage.layout import CHANGED, SET_FOLDERS, VARIED_FOLDERS, is_shard
from experiments.sweep import scenario_at
from tests.support.processes import await_that, kill_group, start


def what_if(changes, settings=None, scenario="baseline", **options):
    study = configured(comparison((), settings or {}, scenario), runs=200, **options)
    return Stages(study, changed_study(study, changes, assumptions=True)[0])


def differing_keys(stages, point):
    before, after = (scenario_at(study, point).values for study in stages)
    return {key for key in before.keys() | after.keys() if before.get(key) != after.get(key)}


@pytest.mark.slow
def test_the_sets_draw_what_all_assumptions_does_and_the_weight_of_the_army():
    stages = what_if({"army": "600k"})
    sets = set_studies(stages).before
    published = load_study("all-assumptions").sample.keys
    assert "army_exponent" not in published
    assert sets.sample.keys == published | {"army_exponent": (0, 1)}
    assert sets.seed != end_studies(stages, sets.sample.keys).before.seed


@pytest.mark.slow_cases(3)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "options"),
    [
        ({"reliability": 0.6}, {"settings": {"arrival_hours": 40}}),
        ({"incentive": "high"}, {}),
        ({"ladder.deep_strike.gain": 0.3}, {}),
        ({"troops": "60k"}, {"scenario": "minsk"}),
        ({"army": "600k"}, {"settings": {"model_version": 11}}),
        ({"army": "600k"}, {"settings": {"war_denial": 0.2}, "fixed_parameters": True}),
        ({"days": 730}, {"days": 100}),
    ],
)
def test_in_every_set_the_given_values_stay_and_only_the_change_differs(changes, options):
    stages = what_if(changes, **options)
    sets = set_studies(stages)
    for point in (0, 17):
        assert differing_keys(sets, point) == differing_keys(stages, 0)
        for study, varied in zip(stages, sets, strict=True):
            given, drawn = scenario_at(study, 0), scenario_at(varied, point)
            assert all(drawn.values[key] == given.values[key] for key in given.file_keys)
            assert given.settings.items() <= drawn.settings.items()


def test_an_assumption_whose_end_cannot_be_run_gives_way_to_the_next():
    ranges = {
        "army_exponent": (0.0, 1.0),
        "verification.success": (0.5, 2.0),
        "response.war_fear": (0.0, 12.0),
    }
    ends = end_studies(what_if({"army": "600k"}), ranges)
    assert list(tried_ranges(ends.after)) == ["army_exponent", "response.war_fear"]
    assert end_studies(what_if({"army": "600k"}), {}) is None


@pytest.mark.long
@pytest.mark.skipif(sys.platform == "win32", reason="kills a process group")
def test_the_runs_are_the_same_after_a_kill_on_two_workers_and_on_a_cluster(tmp_path, env):
    pytest.importorskip("distributed")
    from tests.support.dask_processes import cluster

    def command(name, *options):
        words = [
            "compare",
            "plan",
            "--change",
            "reliability=0.9",
            "--assumptions",
            "--runs",
            "200",
            "--days",
            "60",
        ]
        return [sys.executable, "-m", "ceasefire", *words, "--out", str(tmp_path / name), *options]

    def shards(name):
        ledgers = {step: read_ledger(tmp_path / name / CHANGED / step) for step in VARIED_FOLDERS}
        return {
            (step, file): entry["sha256"]
            for step, entries in ledgers.items()
            for file, entry in entries.items()
            if is_shard(file)
        }

    def finish(words, env):
        """Run a command, which takes minutes on a busy machine."""
        return subprocess.run(
            words, env=env, capture_output=True, encoding="utf-8", timeout=1200, check=False
        )

    process = start(command("killed", "--workers", "2"), env)
    runs = tmp_path / "killed" / CHANGED / SET_FOLDERS[1] / "runs"
    await_that(lambda: len(list(runs.glob("*.parquet"))) > 5, "the sets were not begun")
    kill_group(process)
    resumed = finish(command("killed", "--workers", "2", "--resume"), env)
    assert resumed.returncode == 0 and "more runs, or about" in resumed.stderr, resumed.stderr
    with cluster(tmp_path, env, workers=1) as dask:
        remote = finish(command("remote", "--cluster", dask.address), env)
    assert remote.returncode == 0, remote.stderr
    assert shards("killed") == shards("remote")
    assert (tmp_path / "killed/answer.csv").read_bytes() == (tmp_path / "remote/answer.csv").read_bytes()
