"""An answer says what a reader would otherwise get wrong."""

from __future__ import annotations

import pytest
from docx import Document

import ceasefire
from analysis.answers.study_notes import early_period_notes
from analysis.estimation.quantity_text import UNMEANT
from analysis.results.changes import open_answer
from analysis.results.study_runs import WHAT_IF
from tests.support.command_line import printed

pytestmark = pytest.mark.usefixtures("unrendered")
SMALL = {"runs": 4, "days": 10, "workers": 1, "progress": False}
[RULED_OUT] = early_period_notes(10, {"endings.review_days": 30})


@pytest.mark.slow
def test_every_route_to_a_reopened_what_if_shows_it_or_says_how_to_open_it(tmp_path, capsys):
    folder = tmp_path / "exit"
    changed = ceasefire.compare(changes={"state.USA.withdrawal_day": 3}, out=folder, **SMALL)
    assert str(open_answer(folder)) == str(ceasefire.load(folder)) == str(changed)
    assert "what-if" not in capsys.readouterr().err
    reopened = ceasefire.Results(folder)
    memo = Document(str(reopened.memo(tmp_path / "memo.docx")))
    for text in (
        capsys.readouterr().err,
        str(reopened),
        " ".join(memo.element.xpath("//w:t/text()")),
        printed("effects", str(folder), "--section", "survival"),
    ):
        assert WHAT_IF in " ".join(text.split()) and "ceasefire.load" in text
    assert all(RULED_OUT in " ".join(str(each).split()) for each in (changed, reopened))


@pytest.mark.slow
def test_variants_with_one_title_are_told_apart(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    plan = ceasefire.Framework.load("plan")
    variants = (
        plan.replace(name="no-tier-3", tier_3=None),
        plan.replace(name="fast", tier_3={"opens_hours": 48}),
    )
    results = ceasefire.compare(*variants, **SMALL)
    assert "(no-tier-3)" in results.finding() and "(fast)" in results.finding()


@pytest.mark.slow
def test_files_with_one_name_are_told_apart_in_the_table_and_the_memo(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    plan = ceasefire.Framework.load("plan")
    files = [
        plan.replace(name="draft", tier_2={"deadline_hours": hours}).save(tmp_path / f"{hours}.toml")
        for hours in (60, 55)
    ]
    results = ceasefire.compare(*files, **SMALL)
    memo = Document(str(results.memo()))
    first, second = (row[0] for row in results.answer().rows[:2])
    assert {first, second} <= set(memo.element.xpath("//w:t/text()"))
    assert first.endswith("(draft, no. 1)") and second.endswith("(draft, no. 2)")
    assert any("(draft-2.toml)" in each.text and "55 hours" in each.text for each in memo.paragraphs)


@pytest.mark.parametrize(
    ("last_day", "bad_faith", "is_noted"),
    [(30, 0.0, True), (31, 0.0, False), (30, 0.2, False), (30, "0.1..0.3", False)],
)
def test_a_period_without_renunciations_is_noted(last_day, bad_faith, is_noted):
    notes = early_period_notes(last_day, {"endings.review_days": 30.0, UNMEANT: bad_faith})
    assert (RULED_OUT in "".join(notes)) == is_noted


@pytest.mark.slow
def test_a_short_outlook_is_noted_and_selects_quantities():
    odds = ceasefire.outlook(day=2, days=3, runs=120, workers=1)
    assert RULED_OUT in " ".join(odds.answer().notes)
    assert odds.tidy("survival")["quantity"].tolist() == ["survival", "survival"]
    with pytest.raises(ceasefire.BadInput, match="survival, war_risk"):
        odds.tidy("cost")


@pytest.mark.long
def test_a_comparison_with_ranges_gives_its_ranking_once(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    ranges = ["--set", "reliability=0.3..0.4", "--set", "verification.delay_hours=5..7"]
    text = " ".join(
        printed(
            "compare", "plan", *ranges, "--runs", "400", "--days", "3", "--out", "out", "--workers", "1"
        ).split()
    )
    assert text.count(f"Result {ceasefire.Results('out').what_matters().finding()}") == 1
