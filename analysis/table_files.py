"""Module."""

from __future__ import annotations

import io
import math
import re
from collections.abc import Iterable, Mapping
from datetime import datetime
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

MADE = datetime(2000, 1, 1)  # in every file, so that equal tables are equal bytes
LONGEST_SHEET = 31  # characters of the name of a sheet of Excel
LONGEST_NAME, LONGEST_LABEL = 32, 80  # characters of a variable of Stata, and of its label
FORMULA = re.compile(r"(?:[\t\r]|[\s\u200b\ufeff]*[=+\-@\uff1d\uff0b\uff0d\uff20]).", re.DOTALL)
"""How a text begins that a spreadsheet takes for a formula, also in full-width signs; a dash alone is none."""
DIGITS = 10
"""Significant digits in files of comma-separated values: all that a mean carries, and the same every time."""
JOIN = ";"
"""Stands between several parameters, and between their values, in the columns ``parameter`` and ``value``."""


def csv_text(frame: pd.DataFrame) -> str:
    """A frame as comma-separated values: fixed digits, empty where undefined, text that stays text in a spreadsheet."""
    lines = [",".join(cell(spreadsheet_text(str(name))) for name in frame.columns)]
    lines += [
        ",".join(cell(spreadsheet_text(value)) for value in row) for row in frame.itertuples(index=False)
    ]
    return "\n".join(lines) + "\n"


def cell(value: object) -> str:
    """A value as it stands in a file of comma-separated values: fixed digits, empty where undefined."""
    if isinstance(value, bool | np.bool_):
        return "true" if value else "false"
    if isinstance(value, float | np.floating):
        number = float(value)
        return "" if math.isnan(number) else format(number + 0.0, f".{DIGITS}g")  # + 0.0: no -0
    text = str(value)
    return '"' + text.replace('"', '""') + '"' if any(mark in text for mark in ',"\n') else text


def spreadsheet_text(value: Any) -> Any:
    """An apostrophe before text that a spreadsheet would calculate; numbers, also joined ones, stay as they are."""
    if not isinstance(value, str) or not FORMULA.match(value):
        return value
    try:
        float(value.partition(JOIN)[0])
    except ValueError:
        return f"'{value}"
    return value


def exported(frame: pd.DataFrame) -> dict[str, bytes]:
    """The bytes of a table by the ending of its file; text stays text in each."""
    return {".csv": csv_text(frame).encode(), ".xlsx": workbook({"Sheet1": frame}), ".dta": _stata(frame)}


def write_copies(tables: Iterable[Path]) -> None:
    """Write an Excel and a Stata file beside each of these CSV files."""
    for table in tables:
        files = exported(pd.read_csv(table, keep_default_na=False, na_values=[""]))
        for ending in (".xlsx", ".dta"):
            table.with_suffix(ending).write_bytes(files[ending])


def workbook(sheets: Mapping[str, pd.DataFrame]) -> bytes:
    """Tables as the sheets of one workbook, by name; text stays text."""
    options = {"strings_to_formulas": False, "strings_to_urls": False, "in_memory": True}
    file = io.BytesIO()
    with pd.ExcelWriter(file, engine="xlsxwriter", engine_kwargs={"options": options}) as writer:
        writer.book.set_properties({"created": MADE})
        for name, frame in sheets.items():
            frame.to_excel(writer, sheet_name=name[:LONGEST_SHEET], index=False, freeze_panes=(1, 0))
    return file.getvalue()


def _stata(frame: pd.DataFrame) -> bytes:
    names = _variables([str(name) for name in frame.columns])
    columns = {}
    for name, column in zip(names, (frame[key] for key in frame.columns), strict=True):
        if pd.api.types.is_numeric_dtype(column):
            columns[name] = column.replace([np.inf, -np.inf], np.nan) if column.dtype.kind == "f" else column
        else:  # of texts, perhaps with gaps
            columns[name] = column.astype(object).where(column.notna(), "").astype(str).astype(object)
    labels = {name: str(key)[:LONGEST_LABEL] for name, key in zip(names, frame.columns, strict=True)}
    file = io.BytesIO()
    pd.DataFrame(columns).to_stata(
        file, write_index=False, version=118, time_stamp=MADE, variable_labels=labels
    )
    return file.getvalue()


def _variables(names: list[str]) -> list[str]:
    """Names that Stata allows, each once."""
    variables: list[str] = []
    for name in names:
        plain = re.sub(r"\W", "_", name, flags=re.ASCII)
        plain = unique = (plain if plain[:1].isalpha() else f"v_{plain}")[:LONGEST_NAME]
        number = 2
        while unique in variables:
            unique = f"{plain[: LONGEST_NAME - 4]}_{number}"
            number += 1
        variables.append(unique)
    return variables
