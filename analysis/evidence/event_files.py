"""Tables of events as people download and save them, as columns of text under known names."""

from __future__ import annotations

import csv
import gzip
import io
import itertools
import json
import math
import os
import re
import struct
import zipfile
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import IO, Any, cast
from unicodedata import normalize

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from pandas.api.types import union_categoricals
from pyarrow import ArrowException, parquet

from environment.errors import BadInput
from environment.toml_files import MARKS, user_path

type Decode = Callable[[list[str]], list[str]]

SAMPLE = 1 << 16
CHUNK = 20_000
"""Rows that are in memory with all their columns."""
SPARE = 8
"""Empty fields that a row may have beyond the last column."""
TOP = 40
"""Rows among which the column names are looked for: people put titles and notes above a table."""
MOST_ROWS = 5_000_000
"""Ten times what ACLED has of Ukraine since 2018."""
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
"""What a column is, and its names in the versions of ACLED and UCDP, in own tables, and as a shapefile cuts them."""
OTHER = "other: "
"""Stands before the heading of a column that `NAMES` lacks; it may hold the counts."""
EXPORTS = {"eventidcnty", "dataid", *NAMES["violence"]}
"""Columns that only lists of single events have."""
GED_WIDTH = 49
GED = {
    "id": 0, "violence": 5, "region": 27, "latitude": 29, "longitude": 30, "country": 33, "precision": 37, "date": 38,
    "end": 39,
}  # fmt: skip
"""Places of the same columns in a row of UCDP's events, for its releases without a row of names."""
ENDINGS = (".csv", ".tsv", ".txt", ".json", ".jsonl", ".parquet", ".dta", ".xlsx")
BYTES = "latin-1"
"""Keeps every byte, so that the encoding can be chosen when the whole file has been seen."""
CYRILLIC = "[\xa5\xa8\xaa\xaf\xb2-\xb4\xb8\xba\xbf-\xff]+"
"""Letters of Windows-1251, read as `BYTES`."""
STATA = re.compile(rb"<stata_dta>|[\x66-\x73][\x01\x02]\x01")
JSON = re.compile(r'\s*(\{\s*["}]|\[\s*[{\[\]])')
VISIBLE = re.compile(r"\S")
RECORDS = ("data", "Result", "features", "events", "results", "records", "items")
"""Keys under which JSON lists its records."""
DATES = "dates named event_date (ACLED), date_start (UCDP) or date"
PAGE = 5000
"""Events in an answer of ACLED's interface, unless more are requested."""
DATED = re.compile(r"\d{4}-\d\d-\d\d")


def read_events_file(path: str | os.PathLike[str]) -> pd.DataFrame:
    """The columns of a CSV, Excel, JSON, Parquet or Stata file, packed or not, as text under the names of `NAMES`.

    Errors
    ------
    BadInput
        For a file that cannot be read, is too large, or has no column of dates.
    """
    from python_calamine import CalamineError

    where, path = str(path), user_path(path)
    try:
        if path.exists() and not path.is_file():  # a pipe or device could be read for ever
            raise BadInput("file", path.name, "a file, not a folder or device", where=where)
        with path.open("rb") as file:
            return _read(file, where)
    except (
        OSError, EOFError, ValueError, RuntimeError, csv.Error, struct.error, zipfile.BadZipFile, zlib.error,
        ArrowException, CalamineError,
    ) as fault:  # fmt: skip
        reason = getattr(fault, "strerror", None) or str(fault).strip().partition("\n")[0]
        raise BadInput("file", path.name, f"a table that can be read ({reason})", where=where) from None


def frame_columns(frame: pd.DataFrame | pd.Series[Any]) -> pd.DataFrame:
    """The same of a data frame, or of a series of counts; an index of dates counts as a column."""
    return _read_frames([frame.to_frame("count") if isinstance(frame, pd.Series) else frame], "frame")


def plain_name(name: Any) -> str:
    """A name without capitals, blanks and signs."""
    return re.sub(r"[\W_]+", "", str(name).casefold())


def _read(file: IO[bytes], where: str) -> pd.DataFrame:
    """A file by what it begins with, whatever it is called."""
    head = file.read(SAMPLE)
    file.seek(0)
    if head.startswith(b"\x1f\x8b"):
        with gzip.open(file) as unpacked:
            return _read(cast("IO[bytes]", unpacked), where)
    if head.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(file) as packed:
            if not {"[Content_Types].xml", "mimetype"} & set(packed.namelist()):
                with packed.open(_packed_table(packed.namelist(), where)) as part:
                    return _read(part, where)
    if head.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
        return _read_workbook(file, where)
    if head.startswith(b"PAR1"):
        return _read_frames(
            (part.to_pandas() for part in parquet.ParquetFile(file).iter_batches(CHUNK)), where
        )
    if STATA.match(head):
        unicode = re.search(rb"<release>1(1[89]|2)", head[:40])  # pandas reads earlier ones as `BYTES`
        return _read_frames([pd.read_stata(file)], where, list if unicode else _decoded)
    mark, encoding = next((pair for pair in MARKS if head.startswith(pair[0])), (b"", BYTES))
    sample = head[len(mark) :].decode(encoding, "replace")
    if sample[:200].count("\0") > 1 or sample.startswith("%PDF"):
        allowed = "CSV, Excel, JSON, Parquet or Stata; save it as CSV in UTF-8, or pass a data frame"
        raise BadInput("file", "another format", allowed, where=where)
    file.seek(len(mark))
    decode = list if mark else _decoded
    with io.TextIOWrapper(file, encoding, errors="replace", newline="") as text:
        if JSON.match(sample):
            return _read_json(decode([text.read()])[0], where)
        return _read_csv(text, sample, decode, where)


def _packed_table(names: Sequence[str], where: str) -> str:
    """The one table of a zip file, beside notes and what macOS adds."""
    visible = [name for name in names if not Path(name).name.startswith(".")]
    by_ending = ([name for name in visible if name.lower().endswith(ending)] for ending in ENDINGS)
    tables = next(filter(None, by_ending), [])
    if len(tables) != 1:
        raise BadInput("file", f"{len(tables)} tables", "a zip file with one table", where=where)
    return tables[0]


def _read_csv(text: IO[str], sample: str, decode: Decode, where: str) -> pd.DataFrame:
    def top(separator: str) -> list[list[str]]:
        rows = csv.reader(io.StringIO(sample, newline=""), delimiter=separator, skipinitialspace=True)
        return [decode(row) for row in itertools.islice(rows, TOP)]

    separator = max(",;\t|", key=lambda separator: len(_header(top(separator))[0]))
    rows = top(separator)
    columns, first = _header(rows)
    if not columns:
        raise _no_dates(decode([sample.strip().partition("\n")[0]])[0], where)
    width = len(rows[max(first - 1, 0)])
    following = next((row for row in rows[first:] if any(row)), [])
    if (
        len(following) == width + 1 and following[-1] and following[0].isalnum()
    ):  # R gives row names no heading
        columns, width = {name: place + 1 for name, place in columns.items()}, width + 1
    places = list(range(max(width, len(following)) + SPARE))
    kinds: dict[Any, Any] = dict.fromkeys(places, "S1")  # the cheapest way to see whether a field is empty
    kinds |= dict.fromkeys(columns.values(), object)
    list(itertools.islice(csv.reader(text, delimiter=separator, skipinitialspace=True), first))

    def checked(part: pd.DataFrame) -> pd.DataFrame:
        beyond = (part.iloc[:, width:].to_numpy("S1") != b"").sum(axis=1)
        if beyond.any():
            cells = decode(part.iloc[beyond.argmax(), sorted(columns.values())].tolist())
            allowed = f"{width}, as above it; text with separators belongs between quotes"
            raise BadInput(
                "row", f"{width + beyond.max()} fields: {', '.join(cells)}, ...", allowed, where=where
            )
        return _chosen(part, columns)

    with pd.read_csv(
        text, sep=separator, names=places, dtype=kinds, na_filter=False, skipinitialspace=True, chunksize=CHUNK,
        low_memory=False,
    ) as parts:  # fmt: skip
        return _joined(map(checked, parts), where, decode)


def _decoded(texts: list[str]) -> list[str]:
    """Texts read as `BYTES`: UTF-8 where valid, else Windows-1251 if whole words lie beyond ASCII, else 1252."""
    decoded, legacy = list(texts), []
    for place, text in enumerate(texts):
        try:
            decoded[place] = text if text.isascii() else text.encode(BYTES).decode()
        except UnicodeDecodeError:
            legacy.append(place)
    words = [len(word) for place in legacy for word in re.findall(CYRILLIC, texts[place])]
    page = "cp1251" if 2 * sum(letters for letters in words if letters > 2) > sum(words) else "cp1252"
    for place in legacy:
        decoded[place] = texts[place].encode(BYTES).decode(page, "replace")
    return decoded


def _read_workbook(file: IO[bytes], where: str) -> pd.DataFrame:
    """The first sheet with a column of dates; by rows, since `read_excel` keeps every cell of every column."""
    from python_calamine import CalamineWorkbook

    file.seek(0)
    with CalamineWorkbook.from_object(file) as book:
        for sheet in map(book.get_sheet_by_name, book.sheet_names):
            rows = iter(sheet.iter_rows() if sheet.height else ())
            top = [*itertools.islice(rows, TOP)]
            columns, first = _header(top)
            if columns:
                cells = (
                    [row[place] for place in columns.values()] for row in itertools.chain(top[first:], rows)
                )
                parts = itertools.batched(cells, CHUNK)
                return _joined(
                    (pd.DataFrame(part, columns=[*columns], dtype=object) for part in parts), where
                )
        raise _no_dates(f"sheets {', '.join(book.sheet_names)}", where)


def _read_json(text: str, where: str) -> pd.DataFrame:
    """Answers of ACLED's and UCDP's interfaces, records, or a table of pandas; several in a list or in a row."""
    pages = [page for page in _json_values(text) if isinstance(page, dict)]
    frame = pd.DataFrame([record for page in pages for record in _records(page)], dtype=object)
    if (len(frame) or not pages) and not _known(list(frame.columns)):
        allowed = f"records with {DATES}; else save the table as CSV, or pass a data frame"
        raise BadInput(
            "file", f"JSON with {', '.join(map(str, frame.columns)) or 'no records'}", allowed, where=where
        )
    table = _read_frames([frame] if len(frame) else [], where)
    total = str(pages[0].get("TotalCount", pages[0].get("total_count")))
    if total.isdecimal() and int(total) > len(table):
        table.attrs["notes"] = [
            f"the file has only {len(table):,} of {int(total):,} events: fetch the other pages"
        ]
    elif not total.isdecimal() and len(table) == PAGE:
        table.attrs["notes"] = [f"{PAGE:,} events are one page of ACLED's interface: more may follow"]
    return table


def _json_values(text: str) -> Iterator[Any]:
    """The values that follow each other in a text; of a list, its items."""
    decoder, end = json.JSONDecoder(), 0
    while found := VISIBLE.search(text, end):
        value, end = decoder.raw_decode(text, found.start())
        yield from value if isinstance(value, list) else [value]


def _records(page: Mapping[str, Any]) -> Iterator[Mapping[Any, Any]]:
    rows = next((page[key] for key in RECORDS if isinstance(page.get(key), list)), None)
    if rows is not None and all(isinstance(row, list | dict) for row in rows[:1]):
        for row in rows:
            if isinstance(row, dict):
                yield row.get("properties") or row  # GeoJSON
            elif isinstance(row, list):
                yield dict(zip(page.get("columns", ()), row, strict=False))
    elif all(isinstance(column, list | dict) for column in page.values()):
        yield from pd.DataFrame(dict(page)).to_dict("records")
    else:
        yield page


def _read_frames(parts: Iterable[pd.DataFrame], where: str, decode: Decode = list) -> pd.DataFrame:
    def known(part: pd.DataFrame) -> pd.DataFrame:
        if not _known(list(part.columns)):
            dated = part.index.inferred_type in ("datetime64", "datetime", "date", "period")
            if dated and not _known(part.index.names):
                part = part.rename_axis("date")
            part = part.reset_index(drop=not any(part.index.names), allow_duplicates=True)
        if columns := _known(list(part.columns)):
            return _chosen(part, columns)
        raise _no_dates(", ".join(map(str, part.columns)), where)

    return _joined(map(known, parts), where, decode)


def _chosen(part: pd.DataFrame, columns: Mapping[str, int]) -> pd.DataFrame:
    return pd.DataFrame({name: part.iloc[:, place].array for name, place in columns.items()})


def _joined(parts: Iterable[pd.DataFrame], where: str, decode: Decode = list) -> pd.DataFrame:
    """Parts of a table as one, in text; equal cells are kept once, and of unknown columns those with numbers."""
    pieces: dict[str, list[Any]] = {}
    rows = 0
    for part in parts:
        if not rows:
            pieces = {name: [] for name in part.columns if name in NAMES or not _is_prose(part[name])}
        rows += len(part)
        if rows > MOST_ROWS:
            raise BadInput(
                "file", "more rows", f"at most {MOST_ROWS:,}; choose a shorter period", where=where
            )
        for name, column in pieces.items():
            column.append(part[name].astype("str").fillna("") if name == "id" else _texts(part[name]))
    if not rows:
        raise BadInput("file", "no rows", "a table with a row for each event or day", where=where)
    table: dict[str, Any] = {"id": pd.concat(pieces.pop("id"), ignore_index=True)} if "id" in pieces else {}
    for name in list(pieces):
        whole = union_categoricals(pieces.pop(name))
        table[name] = _categories(decode(whole.categories.tolist()), whole.codes)
    return pd.DataFrame(table, copy=False)


def _is_prose(column: pd.Series[Any]) -> bool:
    """Whether most cells are longer than any count."""
    return bool((column.head(TOP).astype("str").str.len() > 24).mean() > 0.5)


def _texts(column: pd.Series[Any]) -> Any:
    """Cells of any type as categories of text; a missing one is empty."""
    if column.dtype.kind == "M":
        column = column.dt.tz_localize(None).dt.normalize()
    try:
        codes, values = pd.factorize(column)
    except TypeError:  # lists within cells
        codes, values = pd.factorize(column.astype("str"))
    return _categories([*map(_text, values.tolist()), ""], codes)


def _text(cell: Any) -> str:
    """A fraction gets more than three decimals, which could be taken for thousands."""
    return f"{cell:.6f}".removesuffix(".000000") if isinstance(cell, float) else str(cell)


def _categories(texts: list[str], codes: Any) -> Any:
    numbers, different = pd.Index(texts, dtype="str").factorize()
    return pd.Categorical.from_codes(numbers[codes], pd.Index(different))


def _header(rows: Sequence[Sequence[Any]]) -> tuple[dict[str, int], int]:
    """Place of each known column, and the number of rows above the data."""
    for place, row in enumerate(rows):
        if (columns := _known(row)) and not any(
            DATED.match(str(cell)) for cell in row
        ):  # "Date:, 2025-07-12" is a note
            return columns, place + 1
        if len(row) == GED_WIDTH and DATED.match(str(row[GED["date"]])):
            return GED, place
    return {}, 0


def _known(names: Sequence[Any]) -> dict[str, int]:
    """Which column is which of `NAMES`, the more exact name first; nothing where none has dates."""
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


def _no_dates(received: str, where: str) -> BadInput:
    return BadInput("file", received, f"a table with a column of {DATES}", where=where)


# -- Dates, counts and names as people and programs write them into the cells of a table -------

MISSING = {
    "",
    "na",
    "n/a",
    "#n/a",
    "nan",
    "nat",
    "none",
    "null",
    "<na>",
    ".",
    "-",
    "\N{EN DASH}",
    "\N{EM DASH}",
}
TIME = (
    r"(?:T\d[\d:.]*|(?:^|,?\s+)\d\d?[:h]\d\d[\d:.,]*|\s\d{6}\b)(?:\s*[AaPp][Mm])?"
    r"(?:\s*(?:Z|UTC|GMT|MSK|[A-Z]{1,2}[ESD]T|[A-Z][a-z]+/\w+))?(?:\s*[+-]\d\d?(?::?\d\d)?)?(?:\s*[(\[].*)?"
    r"|[+-]\d\d:\d\d$|(?:\+|\s-)[01]\d[034][05]$"
)
"""A time of day with its zone. It is cut off, so that the day stays as it is written."""
SERIALS = {r"[34]\d{4}(?:\.\d+)?": ("1899-12-30", 86400.0), r"1\d{12}": ("1970-01-01", 0.001)}
"""Dates that are numbers, as in Excel and in the JSON of pandas: their origin, and the seconds of a unit."""
GROUPED = re.compile(r"([1-9]\d{0,2}([ '.,])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](\d+))?")
PLAIN = re.compile(r"[+-]?\d+(?:([.,])\d*)?(?:[eE][+-]?\d+)?")


def parse_dates(texts: Sequence[str], start: date) -> NDArray[Any]:
    """The day that each text names; NaT where it names none.

    Errors
    ------
    BadInput
        If every date can be read with the day or the month first.
    """
    codes, different = pd.factorize(pd.Series(texts, dtype="str").str.replace(TIME, "", regex=True))
    plain = pd.Series(different).str.normalize("NFKC").str.replace(TIME, "", regex=True).str.strip()
    yearless = plain.str.fullmatch(r"\d\d?\.\d\d?\.?(?:[^\d.].*)?") & ~plain.str.contains(r"\d{4}")
    plain = plain.mask(yearless, plain.str.replace(r"^(\d+\.\d+).*", rf"\1.{start.year}", regex=True))
    numbers = plain.str.extract(r"^(\d\d?)([-/.])(\d\d?)[-/.]\d\d").dropna()
    first, second = (numbers[place].astype(int) > 12 for place in (0, 2))
    if len(numbers) and first.any() == second.any() and not (numbers[1] == ".").all():
        raise BadInput("date", plain[numbers.index[0]], "dates like 2021-07-05: these can be read both ways")
    year_first, days = plain.str.match(r"\d{4}"), pd.Series(pd.NaT, plain.index, dtype="datetime64[s]")
    for rows, day_first in ((year_first, False), (~year_first, not second.any())):
        dated = plain[rows & plain.str.contains(r"\d.*[^\d:].*\d|^\d{8}$")]  # not a lone number
        parsed = pd.to_datetime(dated, format="mixed", dayfirst=day_first, errors="coerce", utc=True)
        days.update(parsed.dt.tz_localize(None).dt.as_unit("s"))
    days[plain.str.fullmatch(r"\w+\W+\w+\W+0\d{3}")] = np.datetime64(
        "0001-01-01"
    )  # pandas reads 0025 as 2025
    for form, (origin, unit) in SERIALS.items():
        serial = plain.str.fullmatch(form)
        days[serial] = np.datetime64(origin) + (plain[serial].to_numpy(float) * unit).astype("timedelta64[s]")
    for years in (-1, 1):  # of dates without a year, the nearest
        other = days.where(yearless) + pd.DateOffset(years=years)
        days = days.mask(
            yearless & ((other - pd.Timestamp(start)).abs() < (days - pd.Timestamp(start)).abs()), other
        )
    return days.to_numpy()[codes]


def parse_counts(texts: Sequence[str]) -> list[float]:
    """The numbers of one column; nan where a text is none.

    A point or comma before three digits separates thousands, unless another cell has it as its decimal mark.
    """
    plain = [
        normalize("NFKC", text).replace("\N{RIGHT SINGLE QUOTATION MARK}", "'").strip() for text in texts
    ]
    decimal = {found[1] for text in plain if (found := PLAIN.fullmatch(text)) and not GROUPED.fullmatch(text)}

    def number(text: str) -> float:
        if (found := GROUPED.fullmatch(text)) and found[2] not in decimal:
            return float(f"{found[1].replace(found[2], '')}.{found[3] or 0}")
        return float(text.replace(",", ".")) if PLAIN.fullmatch(text) else math.nan

    return [number(text) for text in plain]


def unified_names(column: pd.Series[Any]) -> NDArray[Any]:
    """Names that differ only in capitals or spaces, in their most frequent spelling; empty where one is missing."""
    codes, texts = pd.factorize(column, use_na_sentinel=False)
    names = [" ".join(normalize("NFC", str(text)).split()) for text in texts]
    keys = [name.replace(" ", "").casefold() for name in names]
    usual = dict.fromkeys(MISSING, "")
    for place in np.argsort(-np.bincount(codes), kind="stable"):
        usual.setdefault(keys[place], names[place])
    return np.array([usual[key] for key in keys], object)[codes]
