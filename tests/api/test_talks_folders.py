"""A study of talks refuses a folder before it spends minutes on valuing packages."""

import shutil
from pathlib import Path

import pytest

import ceasefire
from environment.errors import BadInput, FolderInUse
from experiments import sweep
from experiments.storage.checksums import scan_ledger
from experiments.storage.lock import FolderLock, is_locked
from tests.shown_numbers.invented_runs import invented_model

FOLDER = Path("talks")
SMALL = {"talks.on_the_table": "sanctions"}


def write_guarantee(hours):
    ours = ceasefire.Framework.load("snapback").replace(name="ours", tier_2={"expected_hours": hours})
    ours.save("ours.toml", overwrite=True)


def run(settings=None, **options):
    options = {"framework": "ours.toml", "runs": 2, "resume": True, "progress": False} | options
    settings = SMALL | (settings or {})
    return ceasefire.sweep({"talks.pressure": [0.2]}, FOLDER, settings, figures=False, **options)


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    """Return a directory with a guarantee's file and a folder of invented talks."""
    with invented_model(), pytest.MonkeyPatch.context() as patch:
        patch.chdir(tmp_path_factory.mktemp("original"))
        patch.setattr("ceasefire.api.running.Sweep.store", lambda *_: None)  # the answer takes seconds
        write_guarantee(50)
        run()
        yield Path.cwd()


@pytest.fixture
def steps(original, tmp_path, monkeypatch):
    """Work in a copy of the `original`, and return a list that records each valuation and each batch of runs."""
    shutil.copytree(original, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)
    taken = []
    run_rounds = sweep.run_rounds

    def value(*_):
        taken.append("valuation" if is_locked(FOLDER) else "valuation without the lock")

    def simulate(*arguments, **options):
        taken.append("runs")
        return run_rounds(*arguments, **options)

    monkeypatch.setattr("experiments.talks.valuations.value_packages", value)
    monkeypatch.setattr(sweep, "run_rounds", simulate)
    return taken


def test_an_edited_guarantee_is_refused_before_any_valuation(steps):
    write_guarantee(60)
    with pytest.raises(BadInput, match="a file that has changed"):
        run()
    assert not steps


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"settings": {"reliability": 0.33}}, "reliability"),
        ({"settings": {"model_version": 14}}, "runs of one version"),
        ({"seed": 2}, "seed"),
        ({"runs": 1}, "runs"),
        ({"resume": False}, "resume continues it"),
    ],
)
def test_another_study_is_refused_before_any_valuation(steps, change, message):
    with pytest.raises(BadInput, match=message):
        run(**change)
    assert not steps


def test_a_locked_folder_is_refused_before_any_valuation(steps):
    with FolderLock(FOLDER), pytest.raises(FolderInUse):
        run()
    assert not steps


@pytest.mark.slow
def test_packages_are_valued_once_under_the_lock_before_stored_runs_are_repeated(steps, monkeypatch):
    monkeypatch.setattr(sweep, "engine_rules_digest", lambda engine: "of an edited source")
    run(runs=3)
    assert steps == ["valuation", "runs", "runs"]


@pytest.mark.slow
def test_an_interrupted_valuation_leaves_the_folder_as_it_was(steps, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    before = scan_ledger(FOLDER)
    monkeypatch.setattr("experiments.talks.valuations.value_packages", interrupt)
    with pytest.raises(KeyboardInterrupt):
        run(runs=3)
    assert scan_ledger(FOLDER) == before and not is_locked(FOLDER)
