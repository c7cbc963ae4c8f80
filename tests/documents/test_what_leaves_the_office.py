"""A memo and a report say who chose the assumptions, and their charts do not repeat the exhibit."""

import pytest

import ceasefire
from analysis.charts.heading import Heading
from ceasefire.documents.report.content import TEXTS
from ceasefire.documents.report.sections import Section
from tests.shown_numbers.invented_runs import invented_model
from tests.support.outputs import read_memo

pytestmark = pytest.mark.slow
ASSUMED, GIVEN = "Russia signs in good faith", "50,000"


@pytest.fixture
def results(tmp_path):
    with invented_model():
        return ceasefire.sweep(
            {"reliability": [0.2, 0.8]},
            tmp_path / "out",
            troops=50_000,
            runs=40,
            progress=False,
            figures=False,
        )


@pytest.fixture
def drawn_notes(monkeypatch):
    """Collect the small print of every chart that is drawn."""
    notes, wrap = [], Heading.of

    def recording(*arguments):
        notes.append(" ".join(wrap(*arguments).notes))
        return wrap(*arguments)

    monkeypatch.setattr(Heading, "of", recording)
    return notes


def test_a_memo_has_each_condition_once_and_says_who_chose_the_assumptions(results, drawn_notes, tmp_path):
    memo = read_memo(results.memo(tmp_path / "memo.docx"))
    assert ASSUMED in str(results) and GIVEN in str(results)
    assert drawn_notes and not any(ASSUMED in notes or GIVEN in notes for notes in drawn_notes)
    for paragraphs in ([each.text for each in memo.paragraphs], TEXTS["assumed"]):
        assert any("language model" in text and "without expert review" in text for text in paragraphs)


def test_only_the_chart_that_stands_alone_in_a_report_has_the_conditions(results, drawn_notes):
    section = Section("estimates", results)
    assert section.boxed_chart and ASSUMED not in drawn_notes[-1]
    assert section.chart and ASSUMED in drawn_notes[-1] and GIVEN in drawn_notes[-1]
