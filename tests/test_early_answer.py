"""The answer of a sweep comes while the other types of violator are still simulated."""

from __future__ import annotations

import threading
from contextlib import nullcontext
from functools import partial

import pytest
from small_sweep import STUDY

from commands.sweep_results import Conclusion
from experiments.integrity import inspect_folder
from experiments.ledger import read_ledger
from experiments.many import run_shard
from experiments.sweep import run_sweep

TYPED = STUDY.model_copy(update={"arms": ("full",), "violators": ("strongly",), "days": 10.0, "runs": 4})
sweep = partial(run_sweep, TYPED, progress=False)


class Crew:
    """Simulates in this process; the further violator's runs wait until they are released."""

    def __init__(self):
        self.released = threading.Event()

    def room(self):
        return 2

    def simulated(self, task, show):
        assert "strongly" not in task.name or self.released.wait(30)
        return run_shard(task)


@pytest.fixture
def crew(monkeypatch):
    crew = Crew()
    monkeypatch.setattr("experiments.runner.Workers", lambda *_, size: nullcontext(crew))
    monkeypatch.setattr(
        "analysis.figures.sweep.draw", lambda table, *_, **__: {"effect.svg": table.to_csv().encode()}
    )
    return crew


def test_the_early_answer_and_its_files_are_those_of_the_whole_sweep(crew, tmp_path, capsys):
    conclusion, printed = Conclusion(lambda: None, {}, prints=True), []

    def first(folder, shards):
        conclusion.begin(folder, shards)
        printed.append(capsys.readouterr().out)
        crew.released.set()

    early = read_ledger(sweep(tmp_path / "early", first=first, finish=conclusion.finish))
    assert capsys.readouterr().out == ""
    late = read_ledger(sweep(tmp_path / "late", finish=Conclusion(lambda: None, {}, prints=True).finish))
    assert printed == [capsys.readouterr().out] and "cease-fires" in printed[0]
    assert {name for name in late if late[name] != early[name]} <= {"provenance.json"}


def test_an_answer_that_cannot_be_printed_is_reported_and_loses_nothing(crew, tmp_path, capsys, monkeypatch):
    def full(*_, **__):
        crew.released.set()
        raise OSError("no space left")

    monkeypatch.setattr("commands.sweep_results.print", full, raising=False)
    conclusion = Conclusion(lambda: None, {}, prints=True)
    with pytest.raises(OSError, match="no space left"):
        sweep(tmp_path, first=conclusion.begin, finish=conclusion.finish)
    assert "the early answer failed (OSError: no space left)" in capsys.readouterr().err
    assert inspect_folder(tmp_path).complete and "figures/effect.svg" in read_ledger(tmp_path)
