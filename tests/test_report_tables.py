"""Tables of a report fit on a page, and several reports go into one document of LaTeX."""

from __future__ import annotations

import csv
import math
import re
import shutil
import subprocess
from dataclasses import replace

import pytest

from analysis.documents.numbers import Selector, macros, number, numbers_tex
from analysis.documents.report.page_tables import blocks, latex, two_lines
from analysis.documents.report.report_data import report_data
from analysis.documents.report.report_tables import csv_table
from analysis.documents.tables import text_table
from analysis.results_folder import open_unchecked
from tests.conftest import IN_CI

TITLE = "The 24 h / 72 h plan with a commander who may act at once"


def table(labels, measured, rows=3, label="0.41", name="effect"):
    heads = [*(f"setting {k}" for k in range(labels)), *(f"measure number {k} (%)" for k in range(measured))]
    body = [
        [*[label] * labels, *(f"{row}.{k} [1.25, 10.75]" for k in range(measured))] for row in range(rows)
    ]
    return text_table(heads, "l" * labels + "r" * measured, body, name, "A title", "A caption.")


@pytest.mark.parametrize(("labels", "measured"), [(1, 1), (1, 9), (2, 7), (4, 3), (7, 0)])
def test_blocks_have_five_columns_at_most_and_every_number_once(labels, measured):
    whole = table(labels, measured)
    parts = blocks(whole)
    assert max(len(part.heads) for part in parts) <= 5
    assert all(part.rows[0][0].startswith("0.41") for part in parts)
    shown = [cell for part in parts for cell in part.rows[-1][part.align.count("l") :]]
    assert shown == whole.body[-1][labels:]


def test_a_heading_breaks_at_its_comma_or_in_the_middle():
    assert two_lines("holds a year (%), framework") == ("holds a year (%),", "framework")
    assert two_lines("added risk of direct war (%)") == ("added risk of", "direct war (%)")
    assert two_lines("effect (%)") == ("", "effect (%)")


def test_monitors_alone_are_a_row_only_where_all_points_share_them():
    heads = ("r", "held, monitors alone", "held, framework", "war")
    (shared,) = blocks(text_table(heads, "lrrr", [("0", "68", "83", "0"), ("1", "68", "92", "2")]))
    assert shared.rows == [["monitors alone", "68", ""], ["0", "83", "0"], ["1", "92", "2"]]
    (own,) = blocks(text_table(heads, "lrrr", [("0", "68", "83", "0"), ("1", "28", "92", "2")]))
    assert [row[1] for row in own.rows] == ["68", "28"]


def test_no_macro_in_per_cent_is_that_of_another_number():
    first, second = macros(["a.b.x", "a.b.x-percent"]).values()
    assert second != f"{first}Percent"


@pytest.mark.slow
@pytest.mark.skipif(not (IN_CI or shutil.which("pdflatex")), reason="needs pdflatex with booktabs")
def test_three_reports_compile_in_one_document_and_nothing_leaves_the_page(reported, tmp_path):
    shutil.copytree(reported / "report", tmp_path / "little")
    names = sorted(
        path.name for path in (tmp_path / "little" / "tables").glob("*.tex") if "tabular" not in path.name
    )
    hard = [table(1, 9, 10, TITLE), table(2, 7, 40), table(4, 3, 120, "*strongly"), table(1, 3, 30, TITLE)]
    others = [latex(replace(each, name=each.name + "s" * k), "other") for k, each in enumerate(hard)]
    share = number("other.effect.1", 0.25, in_percent=True)
    (tmp_path / "again.tex").write_text(numbers_tex({"little.effect.1": share}, scoped=True), "utf-8")
    (tmp_path / "other.tex").write_text(numbers_tex({share.name: share}, scoped=True), "utf-8")
    lines = [
        r"\documentclass{article}\usepackage{booktabs, longtable}",
        r"\input{little/numbers}\input{other}{\def\CfPrefix{Again}\input{again}}\begin{document}",
        r"\typeout{values \CfLittleRuns, \CfOtherEffectAtOne, \AgainLittleEffectAtOnePercent.}",
        *(rf"\input{{little/tables/{name}}}" for name in names),
        r"\clearpage{\def\CfPrefix{Again}\input{little/tables/effect}}",
        *(text + r"\clearpage" for text in others),
        r"\end{document}",
    ]
    (tmp_path / "main.tex").write_text("\n".join(lines), "utf-8")
    for _ in range(2):
        words = ["pdflatex", "-interaction=nonstopmode", "-draftmode", "main.tex"]
        done = subprocess.run(words, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout
    assert not re.findall(r"Overfull.*|too large.*|multiply.*", done.stdout)
    assert "values 400, 0.25, 25." in done.stdout
    found = dict(
        re.findall(r"\\newlabel\{tab:(.*?)\}\{\{(\d+)\}", (tmp_path / "main.aux").read_text("utf-8"))
    )
    assert found["effect"] == found["little:effect"]
    later = [found[key] for key in ("Again:effect", *(f"other:effect{'s' * k}" for k in range(len(hard))))]
    assert later == [str(len(names) + k) for k in range(1, 6)], "a continued table keeps its number"


def test_any_table_of_a_folder_is_reported(stored_sweep) -> None:
    text = "outcome,parameter,total,total_low,total_high,rank\nviolence,reliability,0.5,0.4,0.6,1\nviolence,x,,,,2\n"
    table = csv_table(report_data(open_unchecked(stored_sweep)), "sensitivity.csv", text)
    assert table.heads == ("outcome", "parameter", "total", "rank")
    assert [number.name for number in table.numbers] == [
        "little.sensitivity-total.violence.reliability",
        "little.sensitivity-rank.violence.reliability",
        "little.sensitivity-rank.violence.x",
    ]
    first = table.numbers[0]
    assert (first.value, first.low, first.high, first.interval) == (0.5, 0.4, 0.6, "[0.400, 0.600]")
    assert math.isnan(table.numbers[1].low)
    found = Selector.parse(first.source).find(csv.DictReader(text.splitlines()))
    assert found == "0.5" and table.csv() == text
    assert "0.500 [0.400, 0.600]" in latex(table, "little")
