"""Test the export of tables to spreadsheets, Markdown and LaTeX, including escaping and page width."""

from __future__ import annotations

import csv
import io
import math
import re
import shutil
import subprocess
import unicodedata
import zipfile
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

from analysis.documents.report.page_tables import blocks, latex
from analysis.documents.report.report_data import report_context
from analysis.documents.report.report_tables import csv_table
from analysis.formats.table_files import exported
from analysis.formats.tables import latex_text, markdown_table, text_table
from analysis.storage.results_folder import open_unchecked
from analysis.wording.named_numbers import Selector, macros, number, numbers_tex
from tests.conftest import IN_CI

FRAME = pd.DataFrame(
    {
        "framework": ["=1+1", "-plan", " \uff1d1+1", "Łódź", None],
        "reliability.tier_1": [0.5, np.inf, np.nan, -1.0, 0.0],
        "value": ["-0.5", "+x", "-", "", "a,b"],
        "runs": [1, 2, 3, 4, 5],
        "a name that is much longer than what Stata allows": [True, False, True, False, True],
        "a name that is much longer than what Stata takes": list("abcde"),
    }
)


def test_a_table_opens_in_spreadsheets_and_statistics_packages_and_text_stays_text():
    found = exported(FRAME)
    assert found == exported(FRAME)
    rows = pd.read_csv(io.BytesIO(found[".csv"]), dtype=str, keep_default_na=False)
    assert list(rows["framework"]) == ["'=1+1", "'-plan", "' \uff1d1+1", "Łódź", ""]
    assert list(rows["value"]) == ["-0.5", "'+x", "-", "", "a,b"]
    with zipfile.ZipFile(io.BytesIO(found[".xlsx"])) as book:
        sheet, texts = (
            book.read(f"xl/{name}.xml").decode() for name in ("worksheets/sheet1", "sharedStrings")
        )
    assert "<f>" not in sheet and "<t>=1+1</t>" in texts and "<v>0.5</v>" in sheet
    stata = pd.read_stata(io.BytesIO(found[".dta"]))
    assert list(stata["framework"]) == ["=1+1", "-plan", " \uff1d1+1", "Łódź", ""]
    assert list(stata["reliability_tier_1"].isna()) == [False, True, True, False, False]
    assert len(set(stata.columns)) == 6 and max(map(len, stata.columns)) <= 32


def test_options_and_quotes_of_a_command_can_be_copied_from_a_table_of_latex():
    assert latex_text("run --set 'a b=1'") == r"run -{}-set \textquotesingle{}a b=1\textquotesingle{}"
    assert latex_text("Wilson's [-0.5, 1]") == r"Wilson's [\ensuremath{-}0.5, 1]"


def test_markdown_syntax_in_cells_is_escaped():
    hostile = ("a|b", "*x* _y_ `z`", "--set 'a=1' ...", "$1$ <b> [95%] @key #1 ^2 ~3", "two\nlines\\")
    _, rules, row = markdown_table(["head"] * 5, [hostile], "lrlrl").splitlines()
    cells = [cell.strip() for cell in re.split(r"(?<!\\)\|", row)[1:-1]]
    assert [re.sub(r"\\(.)", r"\1", cell) for cell in cells] == [" ".join(text.split()) for text in hostile]
    bare = re.sub(r"\\.", "", " ".join(cells))
    assert not re.search(r"[|*_`$<>\[\]@#^~'\\]|--|\.\.", bare)
    assert [rule[-1] for rule in rules.strip("|").split("|")] == ["-", ":", "-", ":", "-"]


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


def test_monitoring_only_is_a_row_only_where_all_points_share_it():
    heads = ("r", "held, monitoring only", "held, framework", "war")
    (shared,) = blocks(text_table(heads, "lrrr", [("0", "68", "83", "0"), ("1", "68", "92", "2")]))
    assert shared.rows == [["monitoring only", "68", ""], ["0", "83", "0"], ["1", "92", "2"]]
    (own,) = blocks(text_table(heads, "lrrr", [("0", "68", "83", "0"), ("1", "28", "92", "2")]))
    assert [row[1] for row in own.rows] == ["68", "28"]


def test_percent_macros_do_not_collide_with_other_macros():
    first, second = macros(["a.b.x", "a.b.x-percent"]).values()
    assert second != f"{first}Percent"


@pytest.mark.long
@pytest.mark.skipif(not (IN_CI or shutil.which("pdflatex")), reason="needs pdflatex with booktabs")
def test_three_reports_compile_in_one_document_without_overflow(reported, tmp_path):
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
        r"\typeout{values \CfLittleSimulated, \CfOtherEffectAtOne, \AgainLittleEffectAtOnePercent.}",
        *(rf"\input{{little/tables/{name}}}" for name in names),
        r"\clearpage{\def\CfPrefix{Again}\input{little/tables/effect}}",
        *(text + r"\clearpage" for text in others),
        r"\end{document}",
    ]
    (tmp_path / "main.tex").write_text("\n".join(lines), "utf-8")
    for _ in range(2):
        words = ["pdflatex", "-interaction=nonstopmode", "-draftmode", "main.tex"]
        done = subprocess.run(
            words, cwd=tmp_path, capture_output=True, text=True, check=False, encoding="utf-8"
        )
    assert done.returncode == 0, done.stdout
    assert not re.findall(r"Overfull.*|too large.*|multiply.*", done.stdout)
    assert "values 440, 0.25, 25." in done.stdout
    found = dict(
        re.findall(r"\\newlabel\{tab:(.*?)\}\{\{(\d+)\}", (tmp_path / "main.aux").read_text("utf-8"))
    )
    assert found["effect"] == found["little:effect"]
    later = [found[key] for key in ("Again:effect", *(f"other:effect{'s' * k}" for k in range(len(hard))))]
    assert later == [str(len(names) + k) for k in range(1, 6)], "a continued table keeps its number"


@pytest.mark.slow
@pytest.mark.skipif(not (IN_CI or shutil.which("pdflatex")), reason="needs pdflatex with Cyrillic fonts")
def test_ukrainian_and_russian_tables_compile_with_the_documented_preamble(tmp_path):
    if not IN_CI and subprocess.run(["kpsewhich", "lhcodes.mf"], capture_output=True, check=False).returncode:
        pytest.skip("needs the Cyrillic fonts of TeX Live")
    guide = (Path(__file__).parents[3] / "docs/how-to/reports.md").read_text("utf-8")
    preamble = re.findall(r"^\\usepackage.*", guide, re.MULTILINE)
    titles = [
        "Припинення вогню: Ґрунт, їхній об\u02bcєкт, п\u2019ять, «Європа» № 5 — 1\u202f000 ₴",
        unicodedata.normalize("NFD", "Прекращение огня: объём, Новый съезд, э\u0301то 50% и 3 ₽"),
    ]
    label = "Багаторівневий механізм реагування на порушення припинення вогню"
    tables = [
        replace(table(1, 5, rows, label, name), title=title)
        for title, rows, name in zip(titles, (3, 41), ("float", "long"), strict=True)
    ]
    lines = [r"\documentclass{article}", *preamble, r"\tracinglostchars=3", r"\begin{document}"]
    lines += [*(latex(each, "припинення") for each in tables), r"\end{document}"]
    (tmp_path / "main.tex").write_text("\n".join(lines), "utf-8")
    for _ in range(2):  # the second run reads the captions and labels back
        words = ["pdflatex", "-interaction=nonstopmode", "-draftmode", "main.tex"]
        done = subprocess.run(words, cwd=tmp_path, capture_output=True, errors="replace", check=False)
        assert done.returncode == 0, done.stdout
    assert "Overfull" not in done.stdout
    captions = (tmp_path / "main.aux").read_text("utf-8")
    assert "Припинення вогню: Ґрунт, їхній" in captions and "Новый" in captions


def test_any_table_of_a_folder_is_reported(stored_sweep):
    text = "outcome,parameter,total,total_low,total_high,rank\nviolence,reliability,0.5,0.4,0.6,1\nviolence,x,,,,2\n"
    table = csv_table(report_context(open_unchecked(stored_sweep)), "sensitivity.csv", text)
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


def test_markdown_keeps_apostrophes_and_escapes_quotes():
    table = markdown_table(["partners' reliability"], [["Russia's 'forces'"]], "l")
    assert "partners' reliability" in table and r"Russia's \'forces\'" in table
