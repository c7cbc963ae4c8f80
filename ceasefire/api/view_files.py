"""Read the views of ``design`` from a spreadsheet, a CSV file, a data frame or a mapping, with their places."""

from __future__ import annotations

import csv
import io
import math
import os
import zipfile
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pandas as pd
from python_calamine import CalamineError, CalamineWorkbook, CellError, SheetTypeEnum, SheetVisibleEnum

from analysis.evidence.event_cells import encoding_of
from analysis.evidence.event_files import ZIP
from analysis.evidence.event_sheets import check_sheets
from environment.errors import BadInput, notice
from environment.support.file_limits import SETTINGS, check_archive, limited
from environment.support.formatting import listed
from environment.support.plain_values import plain
from environment.support.toml_files import MARKS
from environment.support.user_files import note_input, user_path
from experiments.designs.study import flatten
from experiments.designs.views import OPTION, Belief, GivenView, unambiguous
from experiments.settings.table import setting
from experiments.talks.domains import talks_domain

type Cells = list[list[Any]]

OLD_EXCEL = b"\xd0\xcf\x11\xe0"
SEPARATORS = ",;\t|"
REMARKS = {
    "note",
    "notes",
    "comment",
    "comments",
    "source",
    "sources",
    "unit",
    "units",
    "meaning",
    "description",
    "#",
}
"""The headings of columns that hold no view."""
LAYOUT = "a row for each setting and a column for each view, with the names of the views above them"


def read_views(source: object) -> list[GivenView]:
    """Return the views of a file, a data frame or a mapping, unchecked; raise `BadInput` if there are none to read."""
    if isinstance(source, pd.DataFrame):
        return [_of_mapping(name, column.dropna().items()) for name, column in _by_setting(source).items()]
    if isinstance(source, Mapping) and all(isinstance(each, Mapping | pd.Series) for each in source.values()):
        return [_of_mapping(name, flatten(dict(settings)).items()) for name, settings in source.items()]
    if not isinstance(source, str | os.PathLike):
        raise BadInput(
            OPTION, source, "a spreadsheet or CSV file, a data frame, or the settings of each view by name"
        )
    path, where = user_path(source, OPTION), os.fspath(source)
    note_input(path)
    try:
        content = limited(path, SETTINGS, where).read_bytes()
        cells = _sheet(content, where) if content.startswith((ZIP, OLD_EXCEL)) else _text_table(content)
    except BadInput:
        raise
    except (OSError, ValueError, csv.Error, zipfile.BadZipFile, CalamineError) as fault:
        reason = getattr(fault, "strerror", None) or str(fault).strip().partition("\n")[0]
        raise BadInput(OPTION, where, f"a spreadsheet or CSV file that can be read ({reason})") from None
    return [*_of_cells(cells, where)]


def _by_setting(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a data frame with the settings as its index. Otherwise they are its first column."""
    has_index = not pd.api.types.is_integer_dtype(frame.index) or frame.empty
    indexed = frame if has_index else frame.set_index(frame.columns[0])
    return indexed.loc[:, [str(name).strip().lower() not in REMARKS for name in indexed.columns]]


def _of_mapping(name: object, settings: Any) -> GivenView:
    place = f"view {name!r}"
    values = ((str(key).strip(), _value(plain(value))) for key, value in settings)
    return GivenView(
        str(name), place, [Belief(key, value, place, place) for key, value in values if value != ""]
    )


def _value(cell: Any) -> Any:
    """Return a cell as text, a number, a switch or a list. An empty cell is an empty text."""
    if isinstance(cell, CellError):
        return f"the error {cell.value}"
    if cell is None or (isinstance(cell, float) and math.isnan(cell)):
        return ""
    if isinstance(cell, float) and cell.is_integer():  # a spreadsheet has no whole numbers
        return int(cell)
    return cell if isinstance(cell, bool | int | float | list) else " ".join(str(cell).split())


def _is_setting(cell: Any) -> bool:
    return isinstance(cell, str) and bool(setting(cell) or talks_domain(cell))


def _settings_in(cells: Cells) -> int:
    return sum(any(map(_is_setting, row)) for row in cells)


def _text_table(content: bytes) -> Cells:
    """Return the cells of a CSV file, with the separator that finds most settings and then fills most columns."""
    mark, encoding = next((pair for pair in MARKS if content.startswith(pair[0])), (b"", ""))
    text = content[len(mark) :].decode(encoding or encoding_of(content.splitlines()))

    def split_at(separator: str) -> Cells:
        rows = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True)
        return [[*map(_value, row)] for row in rows]

    tables = [*map(split_at, SEPARATORS)]
    return max(tables, key=lambda cells: (_settings_in(cells), sum(len(row) > 1 for row in cells)))


def _sheet(content: bytes, where: str) -> Cells:
    """Return the cells of the first visible sheet that names a setting, or else those of the first."""
    has_merges = True
    if content.startswith(ZIP):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            check_archive(archive, len(content), where)
            check_sheets(archive, where)
            has_merges = "mimetype" not in archive.namelist()  # Calamine reads none from OpenDocument
    with CalamineWorkbook.from_object(io.BytesIO(content)) as book:
        sheets = {
            about.name: _cells_of(book.get_sheet_by_name(about.name, load_merged_cells=has_merges))
            for about in book.sheets_metadata
            if about.typ == SheetTypeEnum.WorkSheet and about.visible == SheetVisibleEnum.Visible
        }
    with_settings = [name for name, cells in sheets.items() if _settings_in(cells)]
    if with_settings[1:]:
        notice(
            f"{where}: read the sheet {with_settings[0]!r}, and left out {listed([*map(repr, with_settings[1:])])}"
        )
    return sheets[with_settings[0]] if with_settings else next(iter(sheets.values()), [])


def _cells_of(sheet: Any) -> Cells:
    """Return a sheet's cells from A1. A value that is merged across several views belongs to each."""
    cells = [[*map(_value, row)] for row in sheet.to_python(skip_empty_area=False, preserve_errors=True)]
    for (row, left), (_, right) in sheet.merged_cell_ranges or ():
        if row < len(cells) and any(map(_is_setting, cells[row][:left])):
            cells[row][left : right + 1] = cells[row][left : left + 1] * len(cells[row][left : right + 1])
    return cells


def _of_cells(cells: Cells, where: str) -> Iterator[GivenView]:
    """Yield the views of a table, which may have a title above it and empty rows and columns."""
    width = max(map(len, cells), default=0)
    cells = [[*row, *[""] * (width - len(row))] for row in cells]
    if not any(cell != "" for row in cells for cell in row):
        raise BadInput(OPTION, where, f"a table with {LAYOUT}; this file is empty")
    keys = _column_of_keys(cells)
    head = _row_of_names(cells, keys)

    def place(row: int, column: int) -> str:
        return f"{where}, cell {_letters(column)}{row + 1}"

    if any(map(_is_setting, cells[head][keys:])):
        column = next(column for column in range(keys, width) if _is_setting(cells[head][column]))
        raise BadInput("heading", cells[head][column], LAYOUT, where=place(head, column))
    for column in range(width):
        name = str(cells[head][column])
        if column == keys or (column < keys and not name):  # such as the numbers of the rows
            continue
        rows = [row for row in range(head + 1, len(cells)) if cells[row][column] != ""]
        beliefs = [
            Belief(str(cells[row][keys]), cells[row][column], place(row, keys), place(row, column))
            for row in rows
        ]
        if (name or beliefs) and name.lower() not in REMARKS:
            for belief in beliefs:
                _refuse_ambiguous(belief)
            yield GivenView(name, place(head, column), beliefs)


def _refuse_ambiguous(belief: Belief) -> None:
    """Raise `BadInput` for a value without a setting, and for a text such as 1.500, which may be two numbers."""
    if not belief.key:
        raise BadInput("setting", "", "a setting in every row that has values", where=belief.key_place)
    if isinstance(belief.value, str) and belief.value != unambiguous(belief.value):
        allowed = f"a number with one reading: {belief.value.replace('.', '')} or {unambiguous(belief.value)}"
        raise BadInput(belief.key, belief.value, allowed, where=belief.value_place)


def _column_of_keys(cells: Cells) -> int:
    """Return the first column that names a setting, or else the first that is filled."""
    columns = [*enumerate(zip(*cells, strict=True))]
    filled = next(number for number, column in columns if any(cell != "" for cell in column))
    with_settings = [(sum(map(_is_setting, column)), -number) for number, column in columns]
    count, negated = max(with_settings)
    return -negated if count else filled


def _row_of_names(cells: Sequence[Sequence[Any]], keys: int) -> int:
    """Return the fullest row above the first setting. A wrong key below it has no more values than it has names."""
    first = next((number for number, row in enumerate(cells) if _is_setting(row[keys])), len(cells))
    return max(
        range(first),
        key=lambda row: sum(cell != "" for cell in (*cells[row][:keys], *cells[row][keys + 1 :])),
        default=0,
    )


def _letters(column: int) -> str:
    """Return the name of a column in a spreadsheet.

    >>> _letters(0), _letters(25), _letters(26)
    ('A', 'Z', 'AA')
    """
    higher, last = divmod(column, 26)
    return (_letters(higher - 1) if higher else "") + chr(ord("A") + last)
