"""A result that supplies only its rows, its answer and its plot has every export."""

import json

import pytest
from docx import Document

import ceasefire
from examples.new_answer import NoAttackResults


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_example_of_a_new_answer_has_every_export(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    results = ceasefire.compare("plan", "ad-hoc", runs=8, workers=1, progress=False)
    new = NoAttackResults(results)
    assert new.cases.best is None and new.cases.tie(*new.cases.ranked) in new.answer().paragraph
    assert new.summary().loc["ad-hoc", "no_attack"] == results.estimate("no-attack", 1).value
    assert new.tidy("war_risk")["framework"].tolist() == ["multi-tier", "ad-hoc"]
    assert len(json.loads(json.dumps(new.to_dict(), allow_nan=False))["tidy"]) == 4
    assert {*new.export_files()} == {f"no-attack.{suffix}" for suffix in ("csv", "svg", "png", "pdf")}
    assert "ceasefire compare plan ad-hoc --runs 8" in Document(str(new.memo())).paragraphs[-1].text
