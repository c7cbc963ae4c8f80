"""Job arrays, and resuming after the source of the model has changed."""

from __future__ import annotations

import signal
from functools import partial

import pytest

from ceasefire.commands.stopping import guarded
from environment.errors import BadInput, FolderInUse
from experiments.storage.folder import read_provenance
from experiments.storage.integrity import inspect_folder
from experiments.storage.lock import FolderLock
from tests.support import small_sweep
from tests.support.small_sweep import run_here
from tests.support.toy_engines import simulate_at_once

simulated, changed = [], set()


def simulate(scenario, seed, replication):
    row = simulate_at_once(scenario, seed, replication)
    simulated.append(replication)
    return row | {"violence": 99.0} if replication in changed else row


sweep = partial(small_sweep.sweep, simulate=simulate, bare=True)


@pytest.fixture(autouse=True)
def source(monkeypatch):
    digests = ["first"]
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    monkeypatch.setattr("experiments.sweep.engine_rules_digest", lambda engine: digests[-1])
    changed.clear()
    return digests


def files(folder, pattern="runs/*"):
    return {path.relative_to(folder): path.read_bytes() for path in folder.glob(pattern) if path.is_file()}


def sources(folder):
    return [each["rules"] for each in read_provenance(folder)["sources"]]


@pytest.mark.slow
@pytest.mark.parametrize("runs", [40, 50])
def test_an_edit_that_changes_no_run_resumes_to_the_same_bytes(tmp_path, source, runs):
    whole, folder = sweep(tmp_path / "whole", runs=runs), sweep(tmp_path / "cut")
    max(folder.glob("runs/*")).unlink()
    source.append("second")
    assert files(sweep(folder, resume=True, runs=runs)) == files(whole)
    assert sources(folder) == ["first", "second"] and not inspect_folder(folder).faults


def test_a_changed_rule_is_refused_and_changes_nothing(tmp_path, source):
    before = files(sweep(tmp_path), "**/*")
    source.append("second")
    changed.add(17)
    with pytest.raises(BadInput, match=r"rules.*second.*first"):
        sweep(tmp_path, resume=True)
    assert files(tmp_path, "**/*") == before


@pytest.mark.slow
def test_recheck_compares_every_run(tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.storage.changed_source.RUNS_COMPARED", 1)
    simulated.clear()
    sweep(tmp_path)
    once = len(simulated)
    sweep(tmp_path, resume=True, recheck=True)
    assert len(simulated) == 2 * once
    changed.add(17)
    with pytest.raises(BadInput, match="different results when simulated again"):
        sweep(tmp_path, resume=True, recheck=True)


@pytest.mark.slow
def test_merging_parts_simulates_only_the_missing_runs(tmp_path):
    whole, folder = sweep(tmp_path / "whole"), tmp_path / "array"
    parts = [sweep(folder, part=(number, 4)) for number in (1, 2, 3, 4)]
    min(parts[0].glob("runs/*")).write_bytes(b"damaged")
    simulated.clear()
    assert files(sweep(folder, resume=True)) == files(whole)
    assert len(simulated) == 40 and not (folder / "parts").exists() and not inspect_folder(folder).faults


@pytest.mark.slow
def test_parts_from_two_code_versions_are_merged(tmp_path, source):
    sweep(tmp_path / "array", part=(1, 2))
    source.append("second")
    sweep(tmp_path / "array", part=(2, 2))
    assert files(sweep(tmp_path / "array", resume=True)) == files(sweep(tmp_path / "whole"))
    assert sorted(sources(tmp_path / "array")) == ["first", "second"]


def test_a_running_or_foreign_part_is_not_joined(tmp_path):
    part = sweep(tmp_path, part=(1, 2))
    before = files(tmp_path, "**/*")
    with FolderLock(part), pytest.raises(FolderInUse):
        sweep(tmp_path, resume=True)
    with pytest.raises(BadInput, match="seed"):
        sweep(tmp_path, resume=True, seed=4)
    assert files(tmp_path, "**/*") == before


def test_sigterm_prints_what_ctrl_c_prints(capsys):
    with pytest.raises(SystemExit, match="143"):
        guarded(lambda: signal.getsignal(signal.SIGTERM)(signal.SIGTERM, None))()
    assert "ceasefire: interrupted." in capsys.readouterr().err
    assert signal.getsignal(signal.SIGTERM) == signal.SIG_DFL
