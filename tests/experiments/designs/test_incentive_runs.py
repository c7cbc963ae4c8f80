"""A study can limit the runs for Russia's other incentives to attack."""

from __future__ import annotations

from collections import Counter
from functools import partial

import pytest

from ceasefire.api.running import configured
from ceasefire.api.studies import Study
from ceasefire.api.sweeps import sweep
from environment.errors import BadInput
from experiments.designs import study_commands
from experiments.designs.design import build_design
from experiments.designs.study import load_study, override
from experiments.designs.study_commands import FROM_FILE, compare_again, sweep_again
from experiments.designs.toml_text import study_toml
from experiments.storage.checksums import read_ledger
from experiments.storage.integrity import inspect_folder
from experiments.sweep import compare_study
from tests.support.command_line import printed
from tests.support.effect_tables import headline_of
from tests.support.toy_engines import resolve

LIMITED = Study(parameters={"reliability": [0.5]}, violators=["high"], runs=4100, incentive_runs=250)


def runs_by_arm(study):
    design, runs = build_design(study, resolve), Counter()
    for shard in design.shards():
        runs[shard.group.arm] += shard.count
    assert design.size() == runs.total()
    return runs


@pytest.mark.parametrize("precision", [None, 0.1])
def test_only_the_other_incentives_are_limited(precision):
    runs = runs_by_arm(LIMITED.replace(precision=precision))
    assert runs == {"observe-only": 4100, "full": 4100, "observe-only-strongly": 250, "full-strongly": 250}
    assert set(runs_by_arm(LIMITED.replace(runs=100, incentive_runs=250)).values()) == {100}


def test_an_explicit_number_of_runs_applies_to_every_arm():
    for study in (configured(LIMITED, runs=600), LIMITED.replace(runs=600)):
        assert set(runs_by_arm(study).values()) == {600}
        assert "incentive_runs" not in study_toml(study)
    assert "incentive_runs = 250" in study_toml(configured(LIMITED, seed=3))
    with pytest.raises(BadInput, match=r"incentive_runs.*a whole number from 1"):
        LIMITED.replace(incentive_runs=0)


def test_the_command_that_repeats_a_built_in_study_keeps_its_limit(monkeypatch):
    def limited(study):
        return override(study, "test", runs=2000, incentive_runs=400)

    monkeypatch.setattr(study_commands, "load_study", lambda name: limited(load_study(name)))
    monkeypatch.setattr(study_commands, "compare_study", lambda *given: limited(compare_study(*given)))
    for again, study in ((sweep_again, load_study("reliability")), (compare_again, compare_study(["plan"]))):
        usual = configured(limited(study))
        assert again(usual) != FROM_FILE and "--runs" not in again(usual)
        assert "--runs 2000" in again(configured(usual, runs=2000))
        assert again(override(usual, "test", incentive_runs=8)) == FROM_FILE


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_a_limited_folder_is_complete_and_reported_and_can_only_grow(tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.designs.design.SHARD_RUNS", 8)
    study, folder = LIMITED.replace(runs=12, incentive_runs=4, days=20), tmp_path / "out"
    run = partial(sweep, workers=1, progress=False, resume=True)
    levels = headline_of(run(study, folder))
    assert dict(zip(levels["violator"], levels["runs"], strict=True)) == {"marginally": 12, "strongly": 4}
    assert inspect_folder(folder).complete
    printed("report", "out", cwd=tmp_path)
    run(study, tmp_path / "grown")
    run(study, tmp_path / "grown", runs=12)
    run(study, tmp_path / "whole", runs=12)
    grown, whole = (read_ledger(tmp_path / name) for name in ("grown", "whole"))
    assert {name for name in whole if whole[name] != grown[name]} <= {"provenance.json"}
    with pytest.raises(BadInput, match="incentive_runs: got 4; allowed: 12"):
        run(study, tmp_path / "whole")
