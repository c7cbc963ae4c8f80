"""Lay out an exhibit as the sheets of a workbook."""

from __future__ import annotations

from collections.abc import Iterable
from textwrap import wrap

import pandas as pd

from analysis.answers.exhibit import Exhibit, Part
from analysis.formats.answer_table import answer_table, case_table
from analysis.formats.table_files import workbook

SHEET_LETTERS = 110


def answer_workbook(answer: Exhibit) -> bytes:
    """Return a sheet with the result, a row for each case and the notes, and a second with every number."""
    return workbook({"answer": case_table(answer), "numbers": answer_table(answer)}, *_sheet_lines(answer))


def answer_sheets(answer: Exhibit) -> dict[str, pd.DataFrame]:
    """Return the words and the numbers of an answer as the sheets of a workbook."""
    above, below = _sheet_lines(answer)
    return {"answer": pd.DataFrame({"answer": [*above, "", *below]}), "numbers": answer_table(answer)}


def _sheet_lines(answer: Exhibit) -> tuple[list[str], list[str]]:
    """Return the words that stand above an answer's table in a workbook, and those below it, in short lines."""
    above = [answer.question, *_labelled(answer.above())]
    below = [*_labelled(answer.below()), *answer.method]
    return _short_lines(above), _short_lines(below)


def _labelled(parts: Iterable[Part]) -> list[str]:
    return [f"{part.label}: {line}" for part in parts for line in part.lines]


def _short_lines(texts: Iterable[str]) -> list[str]:
    return [line for text in texts for line in wrap(text, SHEET_LETTERS)]
