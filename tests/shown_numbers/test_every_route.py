"""Every kind of result shows what was run, on every route, fresh and reopened.

Values must be right to their last digit. Margins must be within 13% of the normal ones, which tells the two kinds of
interval apart, and equal on all routes.
"""

import base64
import io
import re
from dataclasses import replace
from itertools import chain, combinations
from typing import get_args

import pandas as pd
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.charts.axes import title_of
from analysis.results.exports.single_file import answer_file
from experiments.designs.sampling import Method
from tests.shown_numbers import reading
from tests.shown_numbers.checking import faults, result_faults, unstated
from tests.shown_numbers.invented_runs import invented_model
from tests.shown_numbers.kinds import KINDS, WHY_REOPENED
from tests.support.chart_words import lost_notes, words_in
from tests.support.command_line import ROOT, printed
from tests.support.tiers import long_except

FIRST_KINDS = {kind.writer: name for name, kind in reversed(KINDS.items())}
"""For each class that writes answers, the first kind of result that it serves."""


def csv_numbers(content):
    return [*reading.in_numbers(pd.read_csv(io.BytesIO(content)))]


def table_numbers(tables, notes):
    return [number for table in tables for number in reading.in_table(table, reading.flat(notes))]


def is_printed(cells, lines):
    """Return whether one line begins each cell of a row, and the next lines have exactly the remaining words."""
    words = sorted(" ".join(cells).split())
    return any(
        sorted(" ".join(chain(*lines[start:end])).split()) == words
        for start, end in combinations(range(len(lines) + 1), 2)
        if len(lines[start]) == len(cells) and all(map(str.startswith, cells, lines[start]))
    )


def shown_by(result):
    """Return the numbers of a result on the routes that need no folder, and the title of its chart."""
    answer = result.displayed()
    text = str(result)
    for table, lines in zip(answer.tables, reading.printed_tables(text), strict=True):
        for row in table[1:]:
            assert is_printed([cell.split("\n")[0] for cell in row if cell], lines), row
    workbook = pd.ExcelFile(io.BytesIO(answer_file(result, ".xlsx")), engine="calamine")
    axes = result.plot(Figure(layout="constrained").subplots())
    assert not lost_notes(answer, words_in(axes.figure))
    return {
        "print": table_numbers(answer.tables, text),
        "notebook": table_numbers(reading.html_tables(result._repr_html_()), text),
        "tidy": reading.in_tidy(result.tidy()),
        "sheet of cases": reading.in_sheet_of_cases(pd.read_excel(workbook, "answer", header=None)),
        "sheet of numbers": reading.in_numbers(pd.read_excel(workbook, "numbers")),
        "chart": reading.in_chart(axes.figure),
    }, title_of(axes)


def first_line(result):
    return result.displayed().above()[0].lines[0]


def in_memo(content, result):
    tables, text = reading.memo_parts(content)
    assert reading.flat(first_line(result)) in text
    return table_numbers(tables, text)


def in_folder(result):
    words = (result.folder / "answer.md").read_text("utf-8")
    assert reading.flat(first_line(result)) in reading.flat(words)
    return {
        "answer.md": table_numbers(reading.markdown_tables(words), words),
        "answer.csv": csv_numbers((result.folder / "answer.csv").read_bytes()),
        "memo": in_memo(result.memo().read_bytes(), result),
    }


def in_browser(folder, result, about=""):
    from ceasefire.page.server.routes import load_endpoints

    route = load_endpoints(folder.resolve().parent, print)["stored"].answer
    request = {"folder": folder.name, "about": about}
    screen = route(request)
    assert screen["above"][0]["lines"][0] == first_line(result)
    notes = " ".join(line for part in screen["below"] for line in part["lines"])
    return {
        "screen": table_numbers(screen["tables"], notes),
        "downloaded numbers": csv_numbers(screen["numbers"].encode()),
        "downloaded tidy table": reading.in_tidy(pd.read_csv(io.StringIO(screen["csv"]))),
        "downloaded memo": in_memo(base64.b64decode(route(request | {"memo": True})["memo"]), result),
    }


def all_faults(stage, kind, result, further_routes):
    stored = csv_numbers(answer_file(result, ".csv"))
    routes, title = shown_by(result)
    for route, numbers in {"saved CSV": stored, **routes, **further_routes}.items():
        yield from (f"{stage}, {route}: {fault}" for fault in faults(kind, numbers, stored))
    exhibit = result.answer()
    yield from (f"{stage}: {fault}" for fault in result_faults(kind, exhibit.results))
    if exhibit.results and reading.flat(title).rstrip(".") != exhibit.results[0].rstrip("."):
        yield f"{stage}: the chart has the title {title}"
    if missing := unstated(kind, [*exhibit.results, *exhibit.also]):
        yield f"{stage}: {missing} not in {exhibit.paragraph}"


def writer_of(result):
    numbers = result.answer().numbers
    return getattr(numbers, "func", numbers).__qualname__.partition(".")[0]


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("name", long_except(KINDS, *FIRST_KINDS.values()))
def test_each_number_stands_under_its_case_its_unit_and_its_interval(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    # Charts are read from their figures, so no picture is rendered.
    monkeypatch.setattr("ceasefire.page.tools.folders.answer_chart", lambda result: {})
    monkeypatch.setattr("analysis.formats.word_document.WordDocument.add_chart", lambda *_, **__: None)
    # Invented runs ignore the evenly spread draws, so their errors need no allowance for those.
    monkeypatch.setattr("analysis.estimation.arms.Arm.even_sets", None)
    kind = KINDS[name]
    with invented_model():
        fresh = kind.make(runs=kind.runs, out="runs", workers=1, figures=False, progress=False)
    assert writer_of(fresh) == kind.writer
    kind = replace(kind, folder=fresh.folder)
    problems = [*all_faults("fresh", kind, fresh, in_folder(fresh))]

    reopened = ceasefire.load(fresh.folder)
    assert printed("effects", str(fresh.folder)).startswith(str(reopened if name == "why" else fresh))
    kind = WHY_REOPENED if name == "why" else kind
    problems += all_faults("reopened", kind, reopened, in_browser(fresh.folder, reopened))
    if kind.about:
        asked = reopened.about(kind.about)
        is_issue = name == "terms of talks"  # it stands for the same options as before
        kind = kind if is_issue else replace(kind, quantities=(kind.about,), stated=())
        browser = in_browser(fresh.folder, asked, kind.about) if name == "sweep" or is_issue else {}
        problems += all_faults("about", kind, asked, browser)
        if name != "why":
            assert answer_file(fresh.about(kind.about), ".csv") == answer_file(asked, ".csv")
    assert not problems, "\n".join(problems)


@pytest.mark.slow
def test_no_kind_of_result_is_left_out():
    """A class that gives an answer its numbers, or that `load` can return, needs an entry in `KINDS`."""
    writers = set()
    for path in (ROOT / "analysis").rglob("*.py"):
        text = path.read_text("utf-8")
        for name, body in re.findall(r"^class (\w+)(.*?)(?=^class |\Z)", text, re.MULTILINE | re.DOTALL):
            if re.search(r"^\([^)]*ExperimentResults|numbers=(partial\()?self\.", body):
                writers.add(name)
    delegating = {"StudyRuns", "ChangeResults"}
    parts = {
        "RangeResults",
        "RangeExhibit",
        "TermsResults",
        "TermsExhibit",
    }  # of "ranges" and "terms of talks"
    unstored = {"Breakdown", "BreakdownExhibit", "Comparison"}  # no folder opens as one of these
    own_tests = {
        "ChoiceAnswer",
        "AnswerUnderViews",
    }  # the runs choose their cases: see tests/api/test_design*.py
    assert writers - {kind.writer for kind in KINDS.values()} <= delegating | parts | unstored | own_tests
    assert {*get_args(Method.__value__)} < {*KINDS}
