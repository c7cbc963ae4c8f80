"""Test that the tables and macros of a report compile in an author's LaTeX document."""

import re
import shutil
import subprocess
import unicodedata
from pathlib import Path

import pytest

from analysis.answers.exhibit import Exhibit
from analysis.wording.named_numbers import number, numbers_tex
from ceasefire.documents.report.table_files import latex_floats
from tests.conftest import IN_CI

TITLE = "The 24 h / 72 h plan with a commander who may act at once"


def exhibit(rows, label="41% (assumed)", title="A title"):
    heads = ["case", "one-year survival", "difference, points\n(90% range)", "major attacks a year", "risk"]
    cells = [label, "72%", "-16 (-39 to +3), unclear", "1.6", "0.3%"]
    return Exhibit(question=title, results=[], heads=heads, rows=[cells] * rows, source="A source.")


def test_a_table_with_cyrillic_letters_names_the_font_encoding_that_it_needs():
    for label, needed in (("Київ", True), ("Kyiv", False)):
        first_line = latex_floats(exhibit(1, label), "places", "study").splitlines()[0]
        assert (r"\usepackage[T2A]{fontenc}" in first_line) == needed


def test_a_long_table_has_one_caption_and_so_one_entry_in_the_list_of_tables():
    source = latex_floats(exhibit(40), "places", "study")
    assert (source.count(r"\begin{table}"), source.count(r"\caption"), source.count("Continued")) == (3, 1, 2)


@pytest.mark.long
@pytest.mark.skipif(not (IN_CI or shutil.which("pdflatex")), reason="needs pdflatex with booktabs")
def test_three_reports_compile_in_one_document_without_overflow(reported, tmp_path):
    shutil.copytree(reported / "report", tmp_path / "little")
    names = sorted(
        path.name for path in (tmp_path / "little" / "tables").glob("*.tex") if "tabular" not in path.name
    )
    hard = [exhibit(10, TITLE), exhibit(40), exhibit(40, "*strongly"), exhibit(30, TITLE)]
    others = [latex_floats(each, "effect" + "s" * k, "other") for k, each in enumerate(hard)]
    share = number("other.effect.1", 0.25, in_percent=True)
    (tmp_path / "again.tex").write_text(numbers_tex({"little.effect.1": share}, scoped=True), "utf-8")
    (tmp_path / "other.tex").write_text(numbers_tex({share.name: share}, scoped=True), "utf-8")
    lines = [
        r"\documentclass{article}\usepackage{booktabs}",
        r"\input{little/numbers}\input{other}{\def\CfPrefix{Again}\input{again}}\begin{document}",
        r"\typeout{values \CfLittleWarRiskAtUkraineAlone, \CfOtherEffectAtOne, \AgainLittleEffectAtOnePercent.}",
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
    assert re.search(r"values 0[.0]*, 0.25, 25.", done.stdout)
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
    guide = (Path(__file__).parents[2] / "docs/how-to/reports.md").read_text("utf-8")
    preamble = re.findall(r"^\\usepackage.*", guide, re.MULTILINE)
    titles = [
        "Припинення вогню: Ґрунт, їхній об\u02bcєкт, п\u2019ять, «Європа» № 5 — 1\u202f000 ₴",
        unicodedata.normalize("NFD", "Прекращение огня: объём, Новый съезд, э\u0301то 50% и 3 ₽"),
    ]
    label = "Багаторівневий механізм реагування на порушення припинення вогню"
    tables = [exhibit(rows, label, title) for title, rows in zip(titles, (3, 41), strict=True)]
    lines = [r"\documentclass{article}", *preamble, r"\tracinglostchars=3", r"\begin{document}"]
    lines += [*(latex_floats(each, str(len(each.rows)), "припинення") for each in tables), r"\end{document}"]
    (tmp_path / "main.tex").write_text("\n".join(lines), "utf-8")
    for _ in range(2):  # the second run reads the captions and labels back
        words = ["pdflatex", "-interaction=nonstopmode", "-draftmode", "main.tex"]
        done = subprocess.run(words, cwd=tmp_path, capture_output=True, errors="replace", check=False)
        assert done.returncode == 0, done.stdout
    assert "Overfull" not in done.stdout
    captions = (tmp_path / "main.aux").read_text("utf-8")
    assert "Припинення вогню: Ґрунт, їхній" in captions and "Новый" in captions
