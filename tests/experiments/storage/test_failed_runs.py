"""Test that failed runs are stated, that resuming repeats them, and which folders with a class may be resumed."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

import ceasefire
from agents.coalition import State
from agents.russia import Russia
from ceasefire.commands.effects import effects_command
from environment.errors import BadInput, RunFailed, notice
from experiments.storage.integrity import inspect_folder
from tests.support.assumptions import assumption
from tests.support.small_sweep import run_here
from tests.support.stored_sweeps import stored

pytestmark = pytest.mark.slow
NOTE = "leave out 3 failed runs"


class Client(Russia):
    """Asks a service for its level of violation. During an outage, one replication gets no reply."""

    def __init__(self, *arguments):
        super().__init__(*arguments)
        if self.model.live.replication == 1 and Path("outage").exists():
            raise ConnectionError("service unavailable")
        self.order = int(Path("reply").read_text("utf-8"))

    def at_opportunity(self, situation):
        return self.order


def sweep(out="out", study=None, **options):
    small = {"runs": 4, "days": 10, "workers": 1, "progress": False, "figures": False}
    return ceasefire.sweep(
        study or {"reliability": [0.5]}, out, russia=Client, resume=True, **small, **options
    )


@pytest.fixture(autouse=True)
def _after_an_outage(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    Path("reply").write_text("1", "utf-8")
    Path("outage").touch()
    with pytest.raises(RunFailed, match=r"3 runs failed.*Resuming repeats"):
        sweep()


def test_every_answer_counts_the_failures_until_resuming_has_repeated_them():
    with pytest.raises(RunFailed, match="3 runs failed") as caught:
        sweep()
    assert caught.value.exit_code == 1
    results = ceasefire.load("out")
    for each in (results, results.about("cost"), results.about(["cost", "violations"])):
        for form in (each, each._repr_html_(), each.to_dict()["notes"], each._memo_answer(), each.caption()):
            assert " ".join(str(form).split()).count(NOTE) == 1
    assert NOTE in Path("out/answer.md").read_text("utf-8")
    Path("outage").unlink()
    assert "failed" not in str(sweep()) + Path("out/answer.md").read_text("utf-8")
    assert stored(Path("out")) == stored(sweep("whole").folder) and inspect_folder(Path("out")).complete


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    "route",
    [
        lambda: ceasefire.load("out").tidy(),
        lambda: ceasefire.Results("out").to_latex(),
        lambda: effects_command("out", quantity="cost", named=["contrasts"]),
    ],
    ids=["tidy", "latex", "command"],
)
def test_opening_a_folder_warns_once_while_failed_runs_remain(route, capsys):
    def warnings():
        notice.cache_clear()
        capsys.readouterr()
        route()
        return capsys.readouterr().err

    assert warnings().count(NOTE) == 1
    Path("outage").unlink()
    sweep()
    assert not warnings()


def test_a_sampled_study_counts_its_failures_and_says_what_russia_knows_of_own_partners():
    sample = {"sample": {"method": "morris", "size": 3, "keys": {"reliability": [0.2, 0.8]}}}
    with pytest.raises(RunFailed):
        sweep("sample", sample, coalition=type("Never", (State,), {"honours": lambda *_: False}))
    results = ceasefire.load("sample")
    for each in (results, results.about("cost")):
        notes = " ".join(each.answer().notes)
        assert (
            f"leave out {results.failed} failed runs" in notes and assumption("own_partners").brief in notes
        )


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("is_interrupted", [False, True])
def test_successful_runs_stay_as_they_are_even_if_they_cannot_be_repeated(is_interrupted, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    before = ceasefire.load("out").runs.query("status == 'done'")["violence"]
    Path("outage").unlink()
    if is_interrupted:  # between writing a shard and recording it
        with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
            patch.setattr("experiments.sweep.enter_shard", interrupt)
            sweep()
    Path("reply").write_text("3", "utf-8")
    with pytest.warns(UserWarning, match="different results"):
        after = sweep().runs["violence"]
    assert after[before.index].equals(before) and after.notna().all()


def test_after_an_upgrade_the_successful_runs_must_be_repeatable(monkeypatch):
    monkeypatch.setattr("environment.engine.compiler.kernel.loop_digest", lambda: "of a later release")
    Path("outage").unlink()
    before = stored(Path(shutil.copytree("out", "copy")))
    assert sweep().failed == 0
    Path("reply").write_text("3", "utf-8")
    with pytest.raises(BadInput, match="cannot be pooled"):
        sweep("copy")
    assert stored(Path("copy")) == before
