"""Render an answer as a single file, in the format that the file's suffix names."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path

from analysis.formats.answer_markdown import answer_markdown
from analysis.formats.answer_sheets import answer_workbook
from analysis.formats.answer_table import answer_table
from analysis.formats.table_files import signed_csv
from analysis.results.result import Result
from environment.errors import BadInput
from environment.support.formatting import listed
from environment.support.user_files import user_path


def _chart(kind: str, result: Result) -> bytes:
    [chart] = result.figure_files([kind]).values()
    return chart


RENDERERS: Mapping[str, Callable[[Result], str | bytes]] = {
    **{f".{kind}": partial(_chart, kind) for kind in ("png", "svg", "pdf")},
    ".xlsx": lambda result: answer_workbook(result.displayed()),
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
