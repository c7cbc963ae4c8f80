"""Test the export of tables to spreadsheets, Markdown and LaTeX, including escaping and page width."""

from __future__ import annotations

import io
import re
import zipfile

import numpy as np
import pandas as pd

from analysis.formats.table_files import exported
from analysis.formats.tables import latex_text, markdown_table
from analysis.wording.named_numbers import macros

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


def test_percent_macros_do_not_collide_with_other_macros():
    first, second = macros(["a.b.x", "a.b.x-percent"]).values()
    assert second != f"{first}Percent"


def test_markdown_keeps_apostrophes_and_escapes_quotes():
    table = markdown_table(["partners' reliability"], [["Russia's 'forces'"]], "l")
    assert "partners' reliability" in table and r"Russia's \'forces\'" in table
