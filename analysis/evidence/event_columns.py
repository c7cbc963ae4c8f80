"""Recognise the columns of an event table and convert them to text under standard names."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Any

import numpy as np
import pandas as pd
from pandas.api.types import union_categoricals

from environment.errors import BadInput, spell_out_controls
from environment.support.file_limits import MOST_ROWS

CHUNK = 20_000
"""Number of rows read at a time, before unused columns are dropped."""
TOP = 40
"""Number of rows searched for the header, since titles and notes may precede a table."""
NAMES = {
    "date": ("eventdate", "datestart", "date", "day", "datetime", "datum", "дата"),
    "week": ("week",),
    "end": ("dateend",),
    "type": ("eventtype", "type"),
    "subtype": ("subeventtype", "subtype"),
    "violence": ("typeofviolence", "typeofvi"),
    "number": ("count", "events", "counts", "violations", "incidents", "total", "кількість", "количество"),
    "id": ("eventidcnty", "dataid", "eventid", "id"),
    "stamp": ("timestamp",),
    "precision": ("timeprecision", "dateprec", "timeprecis"),
    "country": ("country", "країна", "страна"),
    "region": ("admin1", "adm1", "location", "place", "oblast", "область", "місце", "место", "region"),
    "latitude": ("latitude", "centroidlatitude", "lat"),
    "longitude": ("longitude", "centroidlongitude", "lon", "long", "lng"),
    "remark": ("description",),
    "accused": ("accused", "attributedto"),
}
"""Accepted headings for each standard column, from ACLED, UCDP, shapefiles and users' own tables."""
OTHER = "other: "
"""Prefix that marks an unrecognised column, which may turn out to contain the counts."""
EXPORTS = {"eventidcnty", "dataid", *NAMES["violence"]}
"""Headings that identify a table as an ACLED or UCDP export with one row per event."""
GED_WIDTH = 49
GED = {
    "id": 0, "violence": 5, "region": 27, "latitude": 29, "longitude": 30, "country": 33, "precision": 37, "date": 38,
    "end": 39,
}  # fmt: skip
"""Column positions in UCDP's event files, for releases that have no header row."""
DATES = "dates named event_date (ACLED), date_start (UCDP) or date"
DATED = re.compile(r"\d{4}-\d\d-\d\d")
PAGE = 5000
"""The default number of events in one page of ACLED's API."""


def plain_name(name: Any) -> str:
    """Return a name in lower case, without spaces or punctuation."""
    return re.sub(r"[\W_]+", "", str(name).casefold())


def read_frames(parts: Iterable[pd.DataFrame], where: str) -> pd.DataFrame:
    """Join data frames into one table of known columns; an index of dates counts as a column."""

    def with_known_columns(part: pd.DataFrame) -> pd.DataFrame:
        if not known_columns(list(part.columns)):
            dated = part.index.inferred_type in ("datetime64", "datetime", "date", "period")
            if dated and not known_columns(part.index.names):
                part = part.rename_axis("date")
            part = part.reset_index(drop=not any(part.index.names), allow_duplicates=True)
        if columns := known_columns(list(part.columns)):
            return select_columns(part, columns)
        raise no_dates_error(", ".join(map(str, part.columns)), where)

    return join_parts(map(with_known_columns, parts), where)


def select_columns(part: pd.DataFrame, columns: Mapping[str, int]) -> pd.DataFrame:
    """Return the columns at the given positions under their standard names."""
    return pd.DataFrame({name: part.iloc[:, place].array for name, place in columns.items()})


def join_parts(parts: Iterable[pd.DataFrame], where: str) -> pd.DataFrame:
    """Join the parts of a table as categorical text, dropping unknown columns that contain prose."""
    pieces: dict[str, list[Any]] = {}
    rows = 0
    for part in parts:
        if not rows:
            pieces = {name: [] for name in part.columns if name in NAMES or not _is_prose(part[name])}
        rows += len(part)
        if rows > MOST_ROWS:
            raise BadInput(
                "file", "too many rows", f"at most {MOST_ROWS:,}; choose a shorter period", where=where
            )
        for name, column in pieces.items():
            column.append(part[name].astype("str").fillna("") if name == "id" else _texts(part[name]))
    if not rows:
        raise BadInput("file", "no rows", "a table with a row for each event or day", where=where)
    table: dict[str, Any] = {"id": pd.concat(pieces.pop("id"), ignore_index=True)} if "id" in pieces else {}
    for name in list(pieces):
        table[name] = union_categoricals(pieces.pop(name))
    return pd.DataFrame(table, copy=False)


def _is_prose(column: pd.Series[Any]) -> bool:
    """Return whether most of a column's first cells are too long to be counts."""
    return bool((column.head(TOP).astype("str").str.len() > 24).mean() > 0.5)


def _texts(column: pd.Series[Any]) -> Any:
    """Convert a column of any type to categorical text, with missing cells as empty strings."""
    if column.dtype.kind == "M":
        column = column.dt.tz_localize(None).dt.normalize()
    try:
        codes, values = pd.factorize(column)
    except TypeError:  # lists within cells
        codes, values = pd.factorize(column.astype("str"))
    return _categories([*map(cell_text, values.tolist()), ""], codes)


def cell_text(cell: Any) -> str:
    """Return a cell as text. Fractions get six decimals, because three could be mistaken for thousands."""
    if isinstance(cell, float | Decimal | np.floating):
        return f"{cell:.6f}".removesuffix(".000000")
    return without_controls(str(cell))


def without_controls(text: str) -> str:
    """Return a text on one line, with its control codes spelled out."""
    if text.isprintable():
        return text
    return spell_out_controls(" ".join(text.rstrip("\0").split()))


def _categories(texts: list[str], codes: Any) -> Any:
    numbers, different = pd.Index(texts, dtype="str").factorize()
    return pd.Categorical.from_codes(numbers[codes], pd.Index(different))


def find_header(rows: Sequence[Sequence[Any]]) -> tuple[dict[str, int], int]:
    """Return the position of each known column and the number of rows above the data."""
    for place, row in enumerate(rows):
        if (columns := known_columns(row)) and not any(
            DATED.match(str(cell)) for cell in row
        ):  # "Date:, 2025-07-12" is a note
            return columns, place + 1
        if len(row) == GED_WIDTH and DATED.match(str(row[GED["date"]])):
            return GED, place
    return {}, 0


def known_columns(names: Sequence[Any]) -> dict[str, int]:
    """Return column positions by their keys in `NAMES`, or nothing if no column has dates."""
    plain = [plain_name(name) for name in names]
    columns = {
        column: plain.index(name)
        for column, accepted in NAMES.items()
        if (name := next((name for name in accepted if name in plain), None))
    }
    if not columns.keys() & {"date", "week"}:
        return {}
    if "count" not in plain and not EXPORTS & set(plain):
        for place, name in enumerate(names):
            rival = plain[place] in NAMES["number"] if "number" in columns else plain[place] or place
            if rival and place not in columns.values():
                heading = f"{OTHER}{str(name).strip() or f'column {place + 1}'}"
                columns[f"{heading} (column {place + 1})" if heading in columns else heading] = place
    return columns


def no_dates_error(received: str, where: str) -> BadInput:
    """Return the error for a table without a column of dates."""
    return BadInput("file", received, f"a table with a column of {DATES}", where=where)
