"""Write data frames as reproducible CSV, Excel and Stata files in which text is never read as a formula."""

from __future__ import annotations

import io
import re
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from analysis.estimation.point_columns import DIGITS, JOIN, plain_text
from environment.support.file_limits import limited

MADE = datetime(2000, 1, 1)  # a fixed creation date makes files reproducible
LONGEST_SHEET = 31  # Excel's limit on sheet names
LONGEST_NAME, LONGEST_LABEL = 32, 80  # Stata's limits on variable names and labels
COLUMN_LETTERS = 18
FORMULA = re.compile(r"(?:[\t\r]|[\s\u200b\ufeff]*[=+\-@\uff1d\uff0b\uff0d\uff20]).", re.DOTALL)
"""Matches the start of text that a spreadsheet would read as a formula, including full-width signs."""
TABLE_SUFFIXES = (".csv", ".xlsx", ".dta")
NAME_COLUMNS = ("name", "digest", "framework", "arm", "violator")
"""The columns of our tables that hold names."""


def csv_text(frame: pd.DataFrame) -> str:
    """Return a data frame as CSV text, with `DIGITS` significant digits, empty cells for NaN and formulas escaped."""
    headings = [spreadsheet_text(str(name)) for name in frame.columns]
    cells = frame.apply(_csv_column)
    return cells.to_csv(header=headings, index=False, float_format=f"%.{DIGITS}g", lineterminator="\n")


def _csv_column(column: pd.Series) -> pd.Series:
    if column.dtype.kind in "iuf":
        return column + 0  # no -0
    return column.map(lambda value: spreadsheet_text(value) if isinstance(value, str) else plain_text(value))


def signed_csv(frame: pd.DataFrame) -> bytes:
    """Return a CSV file that, unless it is all ASCII, begins with the signature by which Excel recognises UTF-8."""
    text = csv_text(frame)
    return text.encode("ascii" if text.isascii() else "utf-8-sig")


def spreadsheet_text(value: Any) -> Any:
    """Put an apostrophe before text that a spreadsheet would evaluate as a formula. Numbers are unchanged."""
    if not isinstance(value, str) or not FORMULA.match(value):
        return value
    try:
        float(value.partition(JOIN)[0])
    except ValueError:
        return f"'{value}"
    return value


def read_table(source: Path | bytes, text_columns: Collection[str] = NAME_COLUMNS) -> pd.DataFrame:
    """Read one of our own CSV files. The `text_columns` have the text that was written.

    A name such as ``1.10``, ``NA`` or ``-5%`` thus comes back as it was. Elsewhere, only an empty cell is missing.
    """
    content = source if isinstance(source, bytes) else limited(source).read_bytes()
    columns = pd.read_csv(io.BytesIO(content), nrows=0).columns
    texts = [name for name in columns if name in text_columns]
    return pd.read_csv(
        io.BytesIO(content),
        converters=dict.fromkeys(texts, _written_text),
        keep_default_na=False,
        na_values={name: [""] for name in columns if name not in texts},
    )


def _written_text(text: str) -> str:
    """Undo `spreadsheet_text`."""
    original = text.removeprefix("'")
    return original if spreadsheet_text(original) == text else text


def exported(frame: pd.DataFrame) -> dict[str, bytes]:
    """Return the contents of a table's CSV, Excel and Stata files, by file extension."""
    return {suffix: table_file(frame, suffix) for suffix in TABLE_SUFFIXES}


def table_file(frame: pd.DataFrame, suffix: str) -> bytes:
    """Return a table as an Excel or a Stata file if the suffix names one, and otherwise as CSV."""
    if suffix.lower() == ".xlsx":
        return workbook({"Sheet1": frame})
    return _stata(frame) if suffix.lower() == ".dta" else csv_text(frame).encode()


def with_copies(files: Mapping[str, str | bytes]) -> dict[str, str | bytes]:
    """Return files by name, with an Excel and a Stata copy of each CSV file among them."""
    copies: dict[str, str | bytes] = {}
    for name, content in files.items():
        if name.endswith(".csv"):
            forms = exported(read_table(content.encode() if isinstance(content, str) else content))
            copies |= {name.removesuffix(".csv") + ending: forms[ending] for ending in (".xlsx", ".dta")}
    return {**files, **copies}


def workbook(
    sheets: Mapping[str, pd.DataFrame], above: Sequence[str] = (), below: Sequence[str] = ()
) -> bytes:
    """Return an Excel workbook with one named sheet per table. The first may have lines of text `above` and `below`."""
    options = {"strings_to_formulas": False, "strings_to_urls": False, "in_memory": True}
    file = io.BytesIO()
    with pd.ExcelWriter(file, engine="xlsxwriter", engine_kwargs={"options": options}) as writer:
        writer.book.set_properties({"created": MADE})
        for number, (name, frame) in enumerate(sheets.items()):
            writer.book.add_worksheet(name[:LONGEST_SHEET]).add_write_handler(str, _write_text)
            if above and not number:
                _write_among_text(writer, name, frame, above, below)
            else:
                frame.to_excel(writer, sheet_name=name[:LONGEST_SHEET], index=False, freeze_panes=(1, 0))
    return file.getvalue()


def _write_text(sheet: Any, row: int, column: int, text: str, style: Any = None) -> Any:
    """Write text as text. Despite their options, some versions of XlsxWriter take ``{=3+3}`` for a formula."""
    write = sheet.write_string if text else sheet.write_blank
    return write(row, column, text, style)


def _write_among_text(
    writer: pd.ExcelWriter, name: str, frame: pd.DataFrame, above: Sequence[str], below: Sequence[str]
) -> None:
    """Write a sheet for readers: a bold first line, wrapped headings, and rounded numbers that keep their digits."""
    top = len(above) + 1
    frame.to_excel(writer, sheet_name=name, index=False, header=False, startrow=top + 1)
    sheet, style = writer.sheets[name], writer.book.add_format
    for column, kind in enumerate(frame.dtypes):
        sheet.set_column(
            column, column, COLUMN_LETTERS, style({"num_format": "0.0#"} if kind.kind == "f" else {})
        )
    sheet.write_row(
        top, 0, [*frame.columns], style({"bold": True, "text_wrap": True, "valign": "top", "bottom": 1})
    )
    sheet.write_string(0, 0, above[0], style({"bold": True}))
    sheet.write_column(1, 0, above[1:])
    sheet.write_column(top + len(frame) + 2, 0, below)


def _stata(frame: pd.DataFrame) -> bytes:
    names = _variables([str(name) for name in frame.columns])
    columns = {}
    for name, column in zip(names, (frame[key] for key in frame.columns), strict=True):
        if pd.api.types.is_numeric_dtype(column):
            columns[name] = column.replace([np.inf, -np.inf], np.nan) if column.dtype.kind == "f" else column
        else:  # text, possibly with missing values
            columns[name] = column.astype(object).where(column.notna(), "").astype(str).astype(object)
    labels = {name: str(key)[:LONGEST_LABEL] for name, key in zip(names, frame.columns, strict=True)}
    file = io.BytesIO()
    pd.DataFrame(columns).to_stata(
        file, write_index=False, version=118, time_stamp=MADE, variable_labels=labels
    )
    return file.getvalue()


def _variables(names: list[str]) -> list[str]:
    """Convert column names to valid, unique Stata variable names."""
    variables: list[str] = []
    for name in names:
        plain = re.sub(r"\W", "_", name, flags=re.ASCII)
        plain = plain if plain[:1].isalpha() else f"v_{plain}"
        plain = unique = ("_case" if plain == "case" else plain)[:LONGEST_NAME]  # Stata reserves this word
        number = 2
        while unique in variables:
            unique = f"{plain[: LONGEST_NAME - 4]}_{number}"
            number += 1
        variables.append(unique)
    return variables
