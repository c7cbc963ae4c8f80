"""A Word memo has a page for each result, and once their limits, citation and commands."""

from __future__ import annotations

import random
from dataclasses import replace
from functools import partial

import pytest
from matplotlib.figure import Figure

import ceasefire as library
from analysis.answers.exhibit import Exhibit
from analysis.answers.reproduction import Reproduction
from analysis.charts.axes import axes_or_new
from analysis.charts.case_chart import plot_cases
from analysis.charts.case_rows import Case
from analysis.charts.heading import WIDTH, add_heading
from analysis.estimation.estimates import Estimate
from analysis.formats.memo import ANNEX, AUTHORS, SOFTWARE, MemoEntry, memo_content
from analysis.formats.word_document import TEXT_WIDTH
from analysis.results.result import Result
from analysis.results.study_results import Results
from environment.engine.compiler.kernel import ROOT
from tests.support.command_line import ceasefire, printed
from tests.support.fixed_runs import fixed_sweep
from tests.support.outputs import box_texts, boxed_text, read_memo

EXHIBIT = Exhibit(question="Question?", results=["Answer."])


def entry(answer=EXHIBIT, plot=None, limits="Own limits.", version=None, **reproduction):
    return MemoEntry(answer, plot, replace(Reproduction.of_new_runs(version), **reproduction), limits)


def paragraphs(*entries):
    return [each.text for each in read_memo(memo_content(entries)).paragraphs if each.text]


@pytest.mark.slow
def test_a_memo_has_the_answer_in_a_bordered_table_its_chart_and_the_citation(stored_sweep, tmp_path):
    results = Results(stored_sweep)
    memo = read_memo(results.memo(tmp_path / "memo.docx"))
    assert box_texts(memo) == [boxed_text(results.displayed())] and len(memo.inline_shapes) == 1
    assert len(memo.tables[0]._tbl.xpath("w:tblPr/w:tblBorders/*[@w:val='single']")) == 4
    statements = dict(
        each.text.partition(": ")[::2] for each in memo.paragraphs if each.runs and each.runs[0].bold
    )
    assert [label for label in statements if label != "study.toml"][-3:] == [
        "Limits",
        "Cite as",
        "To reproduce",
    ]
    for words in (AUTHORS, SOFTWARE):
        assert words in statements["Cite as"] and words in (ROOT / "CITATION.cff").read_text("utf-8")


@pytest.mark.slow
def test_the_command_and_python_give_each_result_a_page_in_the_given_order(stored_sweep, tmp_path):
    options = {"runs": 8, "days": 30, "workers": 1, "figures": False, "progress": False}
    results = [library.compare(out=tmp_path / "plan", question="First?", **options), Results(stored_sweep)]
    printed("report", "plan", str(stored_sweep), "--memo", "typed.docx", "--question", "Both", cwd=tmp_path)
    library.memo([results[0], stored_sweep], tmp_path / "called.docx", question="Both")
    typed, called = (read_memo(tmp_path / name) for name in ("typed.docx", "called.docx"))
    assert box_texts(typed) == box_texts(called) == [boxed_text(each.displayed()) for each in results]
    texts = [each.text for each in typed.paragraphs]
    assert texts == [each.text for each in called.paragraphs] and texts[:2] == ["Both", "Exhibit 1"]
    assert (
        next(each.text for each in typed.paragraphs if each.paragraph_format.page_break_before) == "Exhibit 2"
    )
    assert len(typed.inline_shapes) == 2
    assert [sum(text.startswith(label) for text in texts) for label in ("Limits", "Cite as")] == [1, 1]


def test_each_statement_stands_once_and_names_its_exhibits_unless_it_concerns_all():
    first = entry(command="ceasefire a", assumed="All.", frameworks=["Mine."])
    other = entry(limits="Others.", version=13, command="ceasefire b", assumed="All.")
    *_, framework, assumed, limits, citation, both, second = paragraphs(first, other, first)
    assert (framework, assumed) == ("Framework (exhibits 1 and 3): Mine.", "Assumed: All.")
    assert "In exhibits 1 and 3: Own limits. In exhibit 2: Others." in limits
    assert citation.count(SOFTWARE) == 1 and "model version 13 (exhibit 2)" in citation
    assert (both, second) == (
        "To reproduce exhibits 1 and 3: ceasefire a",
        "To reproduce exhibit 2: ceasefire b",
    )


def test_the_annex_has_a_shared_file_once_and_tells_files_of_one_name_apart():
    entries = [
        entry(command="ceasefire sweep study.toml", files={"study.toml": runs, "mine.toml": "shared"})
        for runs in ("runs = 1", "runs = 2")
    ]
    texts = paragraphs(*entries)
    advice, *annex = texts[texts.index(ANNEX) + 1 :]
    assert (
        "separate folder" in advice and sum(text.startswith("To reproduce exhibit ") for text in texts) == 2
    )
    assert annex == [
        *("study.toml (exhibit 1)", "runs = 1"),
        *("mine.toml", "shared"),
        *("study.toml (exhibit 2)", "runs = 2"),
    ]


@pytest.mark.slow
def test_a_chart_shrinks_to_stay_beside_its_exhibit_unless_it_would_become_illegible():
    def chart_width(rows):
        answer = replace(EXHIBIT, heads=["case", "value"], rows=[["a case", "1"]] * rows)
        content = memo_content([entry(answer, lambda axes: axes_or_new(axes, (7.4, 6)))])
        return read_memo(content).inline_shapes[0].width.pt / TEXT_WIDTH

    few, many, too_many = map(chart_width, (3, 30, 50))
    assert few == pytest.approx(1, abs=0.01) == too_many and 0.6 < many < 0.9


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_tables_of_any_widths_share_a_box(seed):
    draw = random.Random(seed)
    columns = draw.sample(range(1, 8), 3)
    first, *further = [[["x" * draw.randint(1, 40) for _ in range(n)] for _ in range(3)] for n in columns]
    answer = replace(EXHIBIT, heads=first[0], rows=first[1:], further_tables=further)
    [box] = read_memo(memo_content([entry(answer, lambda axes: None)])).tables
    rows = [row._tr.tc_lst for row in box.rows]
    assert [len(cells) for cells in rows[2:]] == [n for n in columns for _ in range(3)]
    for cells in rows:
        assert sum(cell.grid_span for cell in cells) == len(box.columns)
        assert sum(cell.width.pt for cell in cells) == pytest.approx(TEXT_WIDTH, abs=0.5)


def test_characters_that_word_refuses_are_left_out():
    answer = replace(EXHIBIT, question="<w:p> & $5\x07 Київ?")
    assert box_texts(read_memo(memo_content([entry(answer)]))) == ["<w:p> & $5 Київ? Result Answer."]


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
        (("{folder}",), "only --memo FILE takes several"),
        (("{folder}", "--memo", "--tidy"), "only --memo FILE takes several"),
        (("missing", "--memo"), "a results folder"),
        (("--question", "Mine?"), "a title for --memo"),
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

    answer = Exhibit(
        question="Question?", results=["Answer."], heads=["case", "value"], rows=[["eFP model", "1"]]
    )
    memo = read_memo(memo_content([entry(answer, plot)]))
    assert memo.settings.element.xpath(".//*[@w:name='compatibilityMode']/@w:val") == ["15"]
    assert {*memo.styles.element.xpath(".//w:lang/@w:val")} == {"en-GB"}
    assert memo.inline_shapes[0]._inline.docPr.get("descr") == "Aid of $5bn"
    assert box_texts(memo) == ["Question? Result Answer. case value eFP model 1"]


class WithoutTable(Result):
    estimate_rows = plot = print

    def answer(self):
        return EXHIBIT


def test_a_memo_without_a_name_replaces_no_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "memo.docx").write_bytes(b"edited")
    path = WithoutTable().memo()
    assert path.name == "memo-2.docx" and (tmp_path / "memo.docx").read_bytes() == b"edited"


@pytest.mark.parametrize("results", [[], [3], None])
def test_a_memo_needs_results(results, tmp_path):
    with pytest.raises(library.BadInput, match="a list of results"):
        library.memo(results, tmp_path / "memo.docx")


@pytest.mark.slow
def test_the_chart_of_a_memo_does_not_repeat_the_result():
    drawn = []

    def plot(axes):
        drawn.append(add_heading(axes, "answer", []))

    answer = Exhibit(question="Question?", results=["Answer."], heads=["case"], rows=[["a"]])
    memo = read_memo(memo_content([entry(answer, plot)]))
    assert not drawn[0].get_title("left") and memo.inline_shapes[0]._inline.docPr.get("descr") == "Answer"


def test_a_memo_asks_for_a_users_function_by_a_name_that_python_accepts():
    share = library.quantity("the ratio", lambda runs: runs["violations_4"], per=partial(days_of))
    remark = fixed_sweep(12).about(share)._python_remark("")
    assert remark.startswith("Ask the author for the function “amount” and the function “denominator”.")
    assert "quantity('the ratio', amount, per=denominator," in remark


def days_of(runs):
    return runs["days_survived"]
