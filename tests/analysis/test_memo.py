"""The Word memo has the printed answer, a chart and a citation."""

from __future__ import annotations

from dataclasses import replace

import pytest
from docx import Document
from matplotlib.figure import Figure

from analysis.figures.estimates import WIDTH, Bar, add_heading, plot_bars
from analysis.memo import AUTHORS, TITLE, write_memo
from analysis.results import Results
from environment.compiler.kernel import ROOT
from tests.support.command_line import ceasefire


def test_a_memo_has_the_printed_answer_and_the_citation(stored_sweep, tmp_path):
    results = Results(stored_sweep)
    answer, memo = results.answer(), Document(str(results.memo(tmp_path / "memo.docx")))
    texts = [each.text.replace("\N{MINUS SIGN}", "-") for each in memo.paragraphs]
    assert texts[:3] == [answer.question, answer.paragraph, " ".join(answer.notes)]
    assert [text.partition(":")[0] for text in texts[-3:]] == ["Limits", "Cite as", "To reproduce"]
    cells = [
        [cell.text.replace("\N{MINUS SIGN}", "-") for cell in row.cells[1:]]
        for row in memo.tables[0].rows[1:]
    ]
    assert cells == [row[1:] for row in answer.rows] and len(memo.inline_shapes) == 1
    for words in (AUTHORS, TITLE):
        assert words in texts[-2] and words in (ROOT / "CITATION.cff").read_text("utf-8")


def test_a_users_text_stays_text(stored_sweep, tmp_path):
    results = Results(stored_sweep)
    answer = replace(results.answer(), question="<w:p> & $5\x07 Київ?", rows=())
    path = write_memo(tmp_path / "memo.docx", answer, results.plot, results.source, "")
    assert Document(str(path)).paragraphs[0].text == "<w:p> & $5 Київ?"


def test_long_labels_leave_room_for_the_plot():
    figure, text = Figure((WIDTH, 4.4), layout="constrained"), "a long label that costs $5 or $6 " * 4
    plot_bars(
        axes := figure.subplots(), [Bar(text, 0.5, (0.2, 0.9), "1.0% (0.1 to 2.0)", "k", {})] * 2, "survival"
    )
    add_heading(axes, text, [text * 2])
    figure.draw_without_rendering()
    box = axes.get_tightbbox(bbox_extra_artists=axes.texts)
    assert axes.get_position().width > 0.4
    assert figure.bbox.contains(*box.min) and figure.bbox.contains(*box.max)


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
