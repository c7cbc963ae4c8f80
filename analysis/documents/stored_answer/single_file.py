"""Render an answer as a single file, in the format that the file's suffix names."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path

from analysis.documents.stored_answer.answer_files import sheet_lines
from analysis.documents.stored_answer.answer_markdown import answer_markdown
from analysis.documents.stored_answer.answer_table import answer_table, case_table
from analysis.results.result import Result
from analysis.wording.table_files import signed_csv, workbook
from environment.errors import BadInput
from environment.support.formatting import listed
from environment.support.user_files import user_path


def _chart(kind: str, result: Result) -> bytes:
    [chart] = result.figure_files([kind]).values()
    return chart


def _workbook(result: Result) -> bytes:
    """Return a sheet with the result, a row for each case and the notes, and a second with every number."""
    answer = result.displayed()
    above, below = sheet_lines(answer)
    return workbook({"answer": case_table(answer), "numbers": answer_table(answer)}, above, below)


RENDERERS: Mapping[str, Callable[[Result], str | bytes]] = {
    **{f".{kind}": partial(_chart, kind) for kind in ("png", "svg", "pdf")},
    ".xlsx": _workbook,
    ".csv": lambda result: signed_csv(answer_table(result.displayed())),
    ".json": lambda result: json.dumps(result.to_dict(), indent=2) + "\n",
    ".docx": lambda result: result.memo_content(),
    ".md": lambda result: "\n\n".join(answer_markdown([result.displayed()])) + "\n",
    ".txt": lambda result: result.displayed().text(everything=True) + "\n",
    ".tex": lambda result: result.to_latex(),
}


def check_format(given: object, argument: str) -> Path:
    """Return the path of a file for an answer; raise `BadInput` if its suffix names no format."""
    path = user_path(given, argument)
    if path.suffix.lower() not in RENDERERS:
        raise BadInput(argument, str(path), f"a file name that ends in {listed([*RENDERERS], 'or')}")
    return path


def answer_file(result: Result, suffix: str) -> str | bytes:
    """Return the content of a file with a result's answer."""
    return RENDERERS[suffix.lower()](result)
