"""The Word memo has the printed answer, a chart and a citation."""

from __future__ import annotations

import io
from dataclasses import replace

import pytest
from docx import Document
from matplotlib.figure import Figure

from analysis.answers.answer import Answer
from analysis.answers.exports.memo import ANNEX, AUTHORS, TITLE, memo_content
from analysis.answers.reproduction import Reproduction
from analysis.answers.result import Result
from analysis.estimation.estimates import Estimate
from analysis.figures.case_chart import plot_cases
from analysis.figures.case_rows import Case
from analysis.figures.heading import WIDTH, add_heading
from analysis.results import Results
from environment.data.tables import states
from environment.engine.compiler.kernel import ROOT
from tests.support.command_line import ceasefire


@pytest.mark.slow
def test_a_memo_has_the_printed_answer_and_the_citation(stored_sweep, tmp_path):
    results = Results(stored_sweep)
    answer, memo = results.answer(), Document(str(results.memo(tmp_path / "memo.docx")))
    texts = [each.text.replace("\N{MINUS SIGN}", "-") for each in memo.paragraphs]
    assert texts[:3] == [answer.question, answer.paragraph, " ".join(answer.footnotes(everything=True))]
    texts = texts[: texts.index(ANNEX)]
    assert [text.partition(":")[0] for text in texts[-3:]] == ["Limits", "Cite as", "To reproduce"]
    cells = [
        [cell.text.replace("\N{MINUS SIGN}", "-") for cell in row.cells[1:]]
        for row in memo.tables[0].rows[1:]
    ]
    assert cells == [row[1:] for row in answer.rows] and len(memo.inline_shapes) == 1
    for words in (AUTHORS, TITLE):
        assert words in texts[-2] and words in (ROOT / "CITATION.cff").read_text("utf-8")


@pytest.mark.slow
def test_a_users_text_stays_text(stored_sweep):
    results = Results(stored_sweep)
    answer = replace(results.answer(), question="<w:p> & $5\x07 Київ?", rows=())
    content = memo_content(answer, results.plot, Reproduction.of_folder(results.source), results.limits)
    assert Document(io.BytesIO(content)).paragraphs[0].text == "<w:p> & $5 Київ?"


@pytest.mark.slow
def test_long_labels_leave_room_for_the_plot():
    figure, text = Figure((WIDTH, 4.4), layout="constrained"), "a long label that costs $5 or $6 " * 4
    case = Case(text, Estimate(0.5, 0.2, 0.9), beside=["1.0% (0.1 to 2.0)"])
    axes = plot_cases(figure.subplots(), [case, case], text, "survival", [text * 2], ["Risk"])
    figure.draw_without_rendering()
    box = axes.get_tightbbox(bbox_extra_artists=axes.texts)
    assert axes.get_position().width > 0.4
    assert figure.bbox.contains(*box.min) and figure.bbox.contains(*box.max)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("--memo", "memo.pdf"), "ends in .docx"),
        (("--memo", "--tidy", "missing/table.csv"), "a folder that exists"),
        (("--memo", "--out", "elsewhere"), "a full report"),
        (("--tidy", "{folder}/mine.csv"), "outside the results folder"),
    ],
)
def test_a_bad_path_is_refused_before_anything_is_written(words, message, stored_sweep, tmp_path):
    done = ceasefire(
        "report", str(stored_sweep), *(word.format(folder=stored_sweep) for word in words), cwd=tmp_path
    )
    assert done.exit_code == 2 and message in " ".join(done.output.split())
    assert not [*tmp_path.iterdir()]


@pytest.mark.slow
def test_a_memo_is_a_current_document_in_british_english():
    def plot(axes):
        add_heading(axes, "aid of $5bn", [])

    answer = Answer("Question?", ["Answer."], ["case", "value"], [["eFP model", "1"]])
    memo = Document(io.BytesIO(memo_content(answer, plot, Reproduction.of_new_runs(), limits="")))
    assert memo.settings.element.xpath(".//*[@w:name='compatibilityMode']/@w:val") == ["15"]
    assert {*memo.styles.element.xpath(".//w:lang/@w:val")} == {"en-GB"}
    assert memo.inline_shapes[0]._inline.docPr.get("descr") == "Aid of $5bn"
    assert memo.tables[0].cell(1, 0).text == "eFP model"


class WithoutTable(Result):
    estimate_rows = plot = print

    def answer(self):
        return Answer("Question?", ["Answer."])


def test_a_memo_without_a_name_replaces_no_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "memo.docx").write_bytes(b"edited")
    path = WithoutTable().memo()
    assert path.name == "memo-2.docx" and (tmp_path / "memo.docx").read_bytes() == b"edited"


@pytest.mark.slow
@pytest.mark.filterwarnings("error")
def test_many_settings_form_a_list_and_leave_the_chart_its_title(stored_sweep, tmp_path):
    results = Results(stored_sweep)
    settings = {f"state.{state.iso3}.reliability": "0.2..0.6" for state in states()[:20]}
    results.study = results.study.model_copy(update={"settings": settings})
    memo = Document(str(results.memo(tmp_path / "memo.docx")))
    items = [each.text for each in memo.paragraphs if each.style.name == "List Bullet"]
    lead = memo.paragraphs[1].text.replace("\N{MINUS SIGN}", "-")
    assert len(items) == 20 and lead == results.answer().lead != results.answer().paragraph
    assert all(f"\n- {item[:40]}" in str(results) for item in items)
    assert results._repr_html_().count("<li>") == 20
