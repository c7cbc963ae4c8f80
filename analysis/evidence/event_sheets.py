"""Read events from the sheets of a workbook, and name the sheets that were read and left out."""

from __future__ import annotations

import itertools
import re
import zipfile
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import IO, Any

import numpy as np
import pandas as pd
from python_calamine import CalamineSheet, CalamineWorkbook, CellError, SheetTypeEnum, SheetVisibleEnum

from analysis.evidence.event_cells import parse_dates
from analysis.evidence.event_columns import CHUNK, OTHER, TOP, find_header, join_parts, no_dates_error
from analysis.evidence.event_doubts import tolerated
from environment.errors import BadInput
from environment.support.file_limits import MOST_CELLS
from environment.support.formatting import listed

FILLED_COLUMNS = re.compile(rb' r="([A-Z]{2,3})\d+"[^>]{0,99}+(?<!/)>')
"""Finds the columns from AA onwards of an Excel sheet's cells, except those that have only a format."""
FILLED_ROWS = re.compile(rb' r="[A-Z]+(\d+)"[^>]{0,99}+(?<!/)>')
EXCEL_ROWS = 1 << 20
FORMULA = re.compile(
    rb'<c r="(?P<cell>[A-Z]+\d+)"(?P<attributes>[^>]*)><f[^>]*?(?:/>|>[^<]*</f>)'
    rb"(?:<v ?/>|<v>(?P<result>[^<]*)</v>)?</c>"
)
"""Finds the cells of an Excel sheet that have a formula. With the attribute ``t="str"``, the result may be empty."""
NO_DATES = "no readable dates"
WORKBOOK = "xl/workbook.xml"
CALCULATE_ON_LOAD = re.compile(rb'fullCalcOnLoad="(1|true)"')

type Row = list[Any]
type MergedCells = dict[int, dict[int, int]]
"""For each row at which merged cells begin, the last row that they cover, by their column."""


def check_sheets(book: zipfile.ZipFile, where: str) -> None:
    """Raise `BadInput` if a sheet is too large, or has formulas that were never calculated."""
    names = book.namelist()
    awaits_calculation = WORKBOOK in names and bool(CALCULATE_ON_LOAD.search(book.read(WORKBOOK)))
    for name in names:
        if "worksheets/" in name and name.endswith(".xml"):
            sheet = book.read(name)
            _check_size(sheet, where)
            _check_formulas(sheet, awaits_calculation, where)


def _check_size(sheet: bytes, where: str) -> None:
    """Raise `BadInput` if a sheet spans too many cells. Calamine would end the process for lack of memory."""
    letters = max(set(FILLED_COLUMNS.findall(sheet)), key=lambda each: (len(each), each), default=b"Z")
    width = sum((letter - ord("@")) * 26**place for place, letter in enumerate(reversed(letters)))
    if width * EXCEL_ROWS <= MOST_CELLS:
        return
    height = max(int(row[1]) for row in FILLED_ROWS.finditer(sheet))
    if width * height > MOST_CELLS:
        allowed = f"at most {MOST_CELLS:,} cells, including empty ones; delete any stray cells"
        raise BadInput("sheet", f"cells up to {letters.decode()}{height}", allowed, where=where)


def _check_formulas(sheet: bytes, awaits_calculation: bool, where: str) -> None:
    """Raise `BadInput` for a formula without a stored result, which would be read as an empty cell or as 0.

    Some programs store 0 for every formula, and ask the spreadsheet to calculate the workbook when it opens it.
    """
    formulas = [*FORMULA.finditer(sheet)] if b"</f>" in sheet else []
    uncalculated = [each for each in formulas if not each["result"] and b't="str"' not in each["attributes"]]
    if awaits_calculation and all(each["result"] == b"0" for each in formulas):
        uncalculated = formulas
    if uncalculated:
        allowed = "a stored value; open the workbook, recalculate it and save it"
        raise BadInput(
            "formula", "no result", allowed, where=f"{where}, cell {uncalculated[0]['cell'].decode()}"
        )


def read_workbook(file: IO[bytes], where: str, has_merged_cells: bool) -> pd.DataFrame:
    """Read the first visible sheet with dates, together with the visible sheets that continue it.

    A sheet continues the table if it has the same columns and repeats no event ID or, without IDs, no day.
    If the workbook has several sheets with content, ``attrs["notes"]`` says what happened to each.
    Calamine can tell merged cells only in Excel's formats.
    """
    tables: dict[str, pd.DataFrame] = {}
    left_out: dict[str, str] = {}
    file.seek(0)
    with CalamineWorkbook.from_object(file) as book:
        for about in book.sheets_metadata:
            if about.typ != SheetTypeEnum.WorkSheet:
                continue
            if about.visible != SheetVisibleEnum.Visible:
                left_out[about.name] = "hidden"
            elif (sheet := book.get_sheet_by_name(about.name, load_merged_cells=has_merged_cells)).height:
                merged = _merged_cells(sheet) if has_merged_cells else {}
                table = _read_sheet(iter(sheet.iter_rows(preserve_errors=True)), merged, where)
                if table is None:
                    left_out[about.name] = "no rows with dates"
                else:
                    tables[about.name] = table
    if not tables:
        raise no_dates_error(f"sheets {_with_reasons(left_out)}" if left_out else "empty sheets", where)
    chosen, rejected = _choose(tables)
    whole = join_parts((tables[name] for name in chosen), where) if chosen[1:] else tables[chosen[0]]
    for name in rejected:
        _check_not_needed(name, rejected[name], tables[name], whole, where)
    left_out |= rejected
    if left_out or chosen[1:]:
        note = f"read the {'sheets' if chosen[1:] else 'sheet'} {listed([repr(name) for name in chosen])}"
        whole.attrs["notes"] = [note, *([f"left out {_with_reasons(left_out)}"] if left_out else [])]
    return whole


def _check_not_needed(name: str, reason: str, table: pd.DataFrame, whole: pd.DataFrame, where: str) -> None:
    """Raise `BadInput` if a visible sheet that is left out has more than a few rows that the `whole` table lacks."""
    if reason == NO_DATES:
        return
    new_rows = len(table)
    if set(table.columns) == set(whole.columns):
        known_rows = pd.MultiIndex.from_frame(whole[table.columns])
        new_rows -= int(pd.MultiIndex.from_frame(table).isin(known_rows).sum())
    if new_rows > tolerated(len(whole)):
        allowed = "one table of events; join the sheets, or hide those that are not to be read"
        raise BadInput("sheet", f"{name} ({reason})", allowed, where=where)


def _merged_cells(sheet: CalamineSheet) -> MergedCells:
    """Return a sheet's merged cells. Its rows are counted from the top, and its columns from the first with content."""
    _, first_column = sheet.start or (0, 0)
    merged: MergedCells = defaultdict(dict)
    for (top, left), (bottom, _) in sheet.merged_cell_ranges:
        merged[top][left - first_column] = bottom
    return merged


def _as_shown(
    rows: Iterable[Row], first: int, columns: Mapping[str, int], merged: MergedCells
) -> Iterator[Row]:
    """Yield the rows from number `first` on, with a merged value in each row that it covers.

    A count that is merged over the rows of one day is counted once.
    """
    date = columns["date" if "date" in columns else "week"]
    counts = {place for name, place in columns.items() if name == "number" or name.startswith(OTHER)}
    covering: dict[int, tuple[Row, int]] = {}  # the first row and the last row's number, by column
    for number, row in enumerate(rows, first):
        covering = {place: (top, last) for place, (top, last) in covering.items() if number <= last}
        if covering and any(cell != "" for cell in row):  # an empty row only makes the one above it taller
            for place in covering.keys() - counts:
                row[place] = covering[place][0][place]
            for place in covering.keys() & counts:
                top, _ = covering[place]
                if isinstance(top[place], int | float) and top[date] == row[date]:
                    row[place] = 0
        if number in merged:
            covering |= {
                place: (row, last) for place, last in merged[number].items() if place in columns.values()
            }
        yield row


def _read_sheet(rows: Iterator[Row], merged: MergedCells, where: str) -> pd.DataFrame | None:
    """Return a sheet's table, if it has one. This reads by rows, as `read_excel` would keep every column."""
    top = [*itertools.islice(rows, TOP)]
    columns, first = find_header(top)
    if not columns:
        return None
    cells = (
        [_cell(row[place], name) for name, place in columns.items()]
        for row in _as_shown(itertools.chain(top[first:], rows), first, columns, merged)
    )
    if (first_row := next(cells, None)) is None:
        return None
    parts = itertools.batched(itertools.chain([first_row], cells), CHUNK)
    return join_parts((pd.DataFrame(part, columns=[*columns], dtype=object) for part in parts), where)


def _cell(value: Any, column: str) -> Any:
    """Return a cell's value. An error such as #N/A is an unreadable date or count, and is empty in other columns."""
    if not isinstance(value, CellError):
        return value
    if column in ("date", "week", "number") or column.startswith(OTHER):
        return f"the error {value.value}"
    return ""


def _choose(tables: Mapping[str, pd.DataFrame]) -> tuple[list[str], dict[str, str]]:
    """Return the sheets that form one table, and the reason why each other sheet does not belong to it."""
    if len(tables) == 1:
        return [*tables], {}
    days = _days(tables)
    main = next((name for name in tables if days[name]), next(iter(tables)))  # a codebook has no dates
    by_id = "id" in tables[main] and bool((tables[main]["id"] != "").any())

    def keys(name: str) -> set[Any]:
        return set(tables[name]["id"]) - {""} if by_id else days[name]

    chosen, rejected, seen = [main], {}, set(keys(main))
    for name, table in tables.items():
        if name == main:
            continue
        if not days[name]:
            rejected[name] = NO_DATES
        elif set(table.columns) != set(tables[main].columns):
            rejected[name] = "different columns"
        elif seen & (own := keys(name)):
            rejected[name] = f"repeats {'IDs' if by_id else 'days'} of an earlier sheet"
        else:
            chosen.append(name)
            seen |= own
    return chosen, rejected


def _days(tables: Mapping[str, pd.DataFrame]) -> dict[str, set[Any]]:
    """Return the days in each sheet. Sheets with the same columns settle the order of day and month together."""
    days: dict[str, set[Any]] = {}
    texts = {name: [*table["date" if "date" in table else "week"].unique()] for name, table in tables.items()}
    for name, table in tables.items():
        alike = [other for other in tables if set(tables[other].columns) == set(table.columns)]
        if name not in days:
            cells = [text for other in alike for text in texts[other]]
            try:
                parsed = parse_dates(cells).astype("datetime64[D]")
                known = {text: day for text, day in zip(cells, parsed, strict=True) if not np.isnat(day)}
            except BadInput:  # ambiguous dates are reported later, if the sheet is chosen
                known = {text: text for text in cells}
            days |= {other: {known[text] for text in texts[other] if text in known} for other in alike}
    return days


def _with_reasons(sheets: Mapping[str, str]) -> str:
    return listed([f"{name!r} ({reason})" for name, reason in sheets.items()])
