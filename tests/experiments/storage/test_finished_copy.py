"""A finished folder keeps its answer while runs are added, wherever that is interrupted."""

import shutil
from itertools import islice
from pathlib import Path

import pytest

import ceasefire
from ceasefire.documents.report.report_files import write_report
from ceasefire.page.tools.folders import stored_answer, stored_question
from environment.errors import notice
from experiments.storage import resume
from experiments.storage.integrity import inspect_with_changes
from tests.support.command_line import ceasefire as command
from tests.support.small_sweep import run_here

pytestmark = pytest.mark.slow
OUT = Path("results/mine")
SMALL = {"days": 20, "workers": 1, "figures": False, "progress": False, "out": OUT}
STUDIES = {
    "sweep": lambda **options: ceasefire.sweep({"reliability": [0.2, 0.8]}, **SMALL, **options),
    "what-if": lambda **options: ceasefire.compare(changes={"reliability": 0.9}, **SMALL, **options),
}


@pytest.fixture(autouse=True)
def in_this_process(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)


def interrupt(kind, shards, runs=12):
    """Add runs to the folder, and stop after some shards."""
    allowed = iter(range(shards))

    def run_some(engine, rounds, deliver, **_):
        for task in (task for tasks in rounds for task in tasks):
            if not [*islice(allowed, 1)]:
                raise KeyboardInterrupt
            run_here(engine, [[task]], deliver)

    with pytest.MonkeyPatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr("experiments.sweep.run_rounds", run_some)
        STUDIES[kind](runs=runs, resume=True)


@pytest.mark.parametrize(("kind", "shards"), [("sweep", 0), ("sweep", 2), ("what-if", 1), ("what-if", 4)])
def test_the_earlier_answer_opens_until_the_folder_is_finished_again(kind, shards, capsys):
    before = STUDIES[kind](runs=8).tidy()
    interrupt(kind, shards)
    interrupt(kind, 0, runs=16)
    notice.cache_clear()
    assert ceasefire.load(OUT).tidy().equals(before)
    assert "these are its earlier results" in capsys.readouterr().err

    after = STUDIES[kind](runs=16, resume=True).tidy()
    assert ceasefire.load(OUT).tidy().equals(after) and not after.equals(before)
    assert not [*OUT.rglob("earlier"), *OUT.rglob("quarantine"), *OUT.rglob("*.part")]
    assert inspect_with_changes(OUT).complete


def test_every_route_opens_the_earlier_answer(monkeypatch):
    monkeypatch.setattr("ceasefire.documents.report.sections.Section.chart", None)
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    monkeypatch.setattr("ceasefire.documents.report.sections.Section.boxed_chart", None)
    monkeypatch.setattr("ceasefire.page.tools.folders.answer_chart", lambda _: {})
    question = STUDIES["sweep"](runs=8).displayed().question
    interrupt("sweep", 1)
    monkeypatch.setattr("experiments.sweep.run_rounds", None)
    assert "8 runs" in command("effects", str(OUT), "--section", "contrasts", "--quantity", "cost").stdout
    assert stored_question(OUT.parent, {"folder": OUT.name}) == {"question": question}
    assert "8 runs" in str(stored_answer(OUT.parent, {"folder": OUT.name}))
    assert write_report(OUT).folder == OUT / "report"
    assert command("trace", "study.survival.0.2", "--report", str(OUT / "report")).exit_code == 0
    report = inspect_with_changes(OUT)
    assert not (report.faults or report.finished)


def test_an_interruption_while_the_runs_are_set_aside_loses_nothing(monkeypatch):
    monkeypatch.setattr("os.link", lambda *_: shutil.copyfile("missing", "nowhere"))  # no hard links
    before = STUDIES["sweep"](runs=8).tidy()
    set_aside = resume.set_aside

    def set_one_aside(*arguments):
        set_aside(*arguments)
        raise KeyboardInterrupt

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(resume, "set_aside", set_one_aside)
        interrupt("sweep", 0)
    (OUT / "earlier" / "finished" / "notes.txt").write_text("mine", "utf-8")
    assert ceasefire.load(OUT).tidy().equals(before)
    STUDIES["sweep"](runs=12, resume=True)
    assert [path.read_text("utf-8") for path in (OUT / "quarantine").iterdir()] == ["mine"]
