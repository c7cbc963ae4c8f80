"""The steps of `ceasefire findings --all`: which remain, and the time that is printed for them."""

from __future__ import annotations

from pathlib import Path

import pytest

from analysis import likely
from analysis.documents.briefing import shipped
from analysis.documents.paper.plan import PaperResults, load_plan
from commands import findings, paper
from commands.findings import Step, basis, remaining_steps, run_steps
from environment import sources
from environment.errors import RunFailed
from experiments.talks import shipped as worth
from page import answers


def left(results: PaperResults) -> list[str]:
    return [step.command for step in remaining_steps(results, None)]


def test_stored_results_are_not_simulated_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for stored in (likely, shipped, answers, worth):
        monkeypatch.setattr(stored, "stale", list)
    results = PaperResults(load_plan(), tmp_path)
    every = left(results)
    assert len(every) == len(set(every)) == len({*results.plan.studies, *results.plan.other_results}) - 2
    for name, file in (("signs", "signs.csv"), ("term", "effect.csv")):
        (tmp_path / name).mkdir()
        (tmp_path / name / file).touch()
    assert sorted({*every} - {*left(results)}) == sorted([results.command("signs"), results.command("term")])
    monkeypatch.setattr(shipped, "stale", lambda: ["none", "ad-hoc"])
    assert left(results)[:2] == [
        f"python -m analysis.documents.briefing.shipped {name}" for name in ("none", "ad-hoc")
    ]


def test_stale_worth_of_packages_is_renewed_before_the_studies_that_use_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for stored in (likely, shipped, answers):
        monkeypatch.setattr(stored, "stale", list)
    renewed: list[int] = []
    monkeypatch.setattr(worth, "stale", lambda: True)
    monkeypatch.setattr(worth, "renew", renewed.append)
    first = next(remaining_steps(PaperResults(load_plan(), tmp_path), 3))
    first.do()
    assert first.command == "python -m experiments.talks.shipped" and renewed == [3]


def test_another_model_has_a_folder_of_its_own(monkeypatch: pytest.MonkeyPatch) -> None:
    before = basis(load_plan())
    assert basis(load_plan()) == before and len(before) == 8
    monkeypatch.setattr(findings, "SEMANTICS", 0)
    assert basis(load_plan()) != before
    monkeypatch.undo()
    monkeypatch.setattr(findings, "rules_digest", lambda: sources.files_digest([]))
    assert basis(load_plan()) != before


def test_each_step_prints_how_long_the_rest_takes(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    done: list[str] = []
    clock = iter([0.0, 1800.0, 1800.0, 1900.0])
    monkeypatch.setattr(findings, "slowness", lambda usual: 2.0)
    monkeypatch.setattr(findings.time, "monotonic", lambda: next(clock))
    run_steps(
        [Step("one", 540, lambda: done.append("one")), Step("two", 600, lambda: done.append("two"))], 1.0, 2
    )
    assert done == ["one", "two"]
    first, second = (line for line in capsys.readouterr().err.splitlines() if line)
    assert first == "1 of 2, about 19 minutes left: one"
    assert second == "2 of 2, about 31 minutes left: two", "the first took three times as long as planned"


def test_a_step_without_results_ends_the_renewal_and_is_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(paper, "run_part", lambda words, workers: 1)
    results = PaperResults(load_plan(), tmp_path)
    with pytest.raises(RunFailed, match=r"ceasefire sweep paper/term.toml .* ended with exit code 1"):
        paper.make_results(results, "term", None)
