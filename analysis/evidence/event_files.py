"""Detect the format of an event file and read it as columns of text under standard names."""

from __future__ import annotations

import csv
import gzip
import io
import itertools
import os
import re
import struct
import zipfile
import zlib
from pathlib import Path
from typing import IO, Any, cast

import pandas as pd
from pyarrow import ArrowException, parquet
from python_calamine import CalamineError

from analysis.evidence.event_cells import encoding_of, parse_dates
from analysis.evidence.event_columns import (
    CHUNK,
    TOP,
    find_header,
    join_parts,
    no_dates_error,
    read_frames,
    select_columns,
)
from analysis.evidence.event_doubts import tolerated
from analysis.evidence.event_json import read_json
from analysis.evidence.event_sheets import check_sheets, read_workbook
from analysis.evidence.event_stata import read_stata
from environment.errors import BadInput
from environment.support.file_limits import MOST_PACKINGS, check_archive, check_unpacked, limited
from environment.support.formatting import listed
from environment.support.toml_files import MARKS
from environment.support.user_files import note_input, user_path

SAMPLE = 1 << 16
SPARE = 8
"""Number of empty fields that a CSV row may have after the last column."""
ENDINGS = (".csv", ".tsv", ".txt", ".json", ".jsonl", ".parquet", ".dta", ".xlsx")
GZIP, ZIP = b"\x1f\x8b", b"PK\x03\x04"
STATA = re.compile(rb"<stata_dta>|[\x66-\x73][\x01\x02]\x01")
JSON = re.compile(r'\s*(\{\s*["}]|\[\s*[{\[\]])')
UNREADABLE = (
    OSError,
    EOFError,
    ValueError,
    RuntimeError,
    csv.Error,
    struct.error,
    zipfile.BadZipFile,
    zlib.error,
    ArrowException,
    CalamineError,
)
"""The errors with which the libraries refuse a file."""


def read_events_file(path: str | os.PathLike[str]) -> pd.DataFrame:
    """Read a CSV, Excel, JSON, Parquet or Stata file of events, which may be compressed.

    Returns
    -------
    pandas.DataFrame
        Columns of text under the names of `event_columns.NAMES`. ``attrs["notes"]`` names what was left out
        or is missing, such as a sheet or a page of an API reply.

    Raises
    ------
    BadInput
        If the file cannot be read, is too large, has no column of dates, or contains an API's error reply.
    """
    where, path = str(path), user_path(path, "file")
    note_input(path)
    try:
        with limited(path, where=where).open("rb") as file:
            return _read(file, where, path.stat().st_size)
    except BadInput:
        raise
    except UnicodeDecodeError:
        allowed = (
            "text in one encoding (this file mixes encodings, or has an unknown one); save it as CSV in UTF-8"
        )
        raise BadInput("file", path.name, allowed, where=where) from None
    except UNREADABLE as fault:
        reason = getattr(fault, "strerror", None) or str(fault).strip().partition("\n")[0]
        raise BadInput("file", path.name, f"a table that can be read ({reason})", where=where) from None


def frame_columns(frame: pd.DataFrame | pd.Series[Any]) -> pd.DataFrame:
    """Convert a data frame or a series of counts to the columns that `read_events_file` returns."""
    return read_frames([frame.to_frame("count") if isinstance(frame, pd.Series) else frame], "frame")


def _read(file: IO[bytes], where: str, size: int, packings: int = 0) -> pd.DataFrame:
    """Detect a file's format from its first bytes, regardless of its name, and return its table.

    The file lies inside a number of `packings`, of which the outermost has `size` bytes.
    """
    head = file.read(SAMPLE)
    file.seek(0)
    if head.startswith((GZIP, ZIP)) and packings == MOST_PACKINGS:
        allowed = f"at most {MOST_PACKINGS} compressed files inside one another"
        raise BadInput("file", "too many levels of compression", allowed, where=where)
    if head.startswith(GZIP):
        with gzip.open(file) as unpacked:
            while unpacked.read(SAMPLE):  # only reading reveals its size
                check_unpacked(unpacked.tell(), size, where)
            unpacked.seek(0)
            return _read(cast("IO[bytes]", unpacked), where, size, packings + 1)
    if head.startswith(ZIP):
        with zipfile.ZipFile(file) as packed:
            check_archive(packed, size, where)
            if not {"[Content_Types].xml", "mimetype"} & set(packed.namelist()):
                return _read_zip(packed, where, size, packings + 1)
            check_sheets(packed, where)
            is_excel = "mimetype" not in packed.namelist()
        return read_workbook(file, where, has_merged_cells=is_excel)
    if head.startswith(b"\xd0\xcf\x11\xe0"):
        return read_workbook(file, where, has_merged_cells=True)
    if head.startswith(b"PAR1"):
        table = parquet.ParquetFile(file)
        groups = map(table.metadata.row_group, range(table.num_row_groups))
        check_unpacked(sum(group.total_byte_size for group in groups), size, where)
        return read_frames((part.to_pandas() for part in table.iter_batches(CHUNK)), where)
    if STATA.match(head):
        return read_stata(file, where)
    mark, encoding = next((pair for pair in MARKS if head.startswith(pair[0])), (b"", "ascii"))
    sample = head[len(mark) :].decode(encoding, "replace")
    if sample[:200].count("\0") > 1 or sample.startswith("%PDF"):
        allowed = "CSV, Excel, JSON, Parquet or Stata; save it as CSV in UTF-8, or pass a data frame"
        raise BadInput("file", "an unsupported format", allowed, where=where)
    encoding = encoding if mark else encoding_of(file)
    file.seek(len(mark))
    with io.TextIOWrapper(file, encoding, newline="") as text:
        if JSON.match(sample):
            return read_json(text.read(), where)
        return _read_csv(text, head[len(mark) :].decode(encoding, "replace"), where)


def _read_zip(packed: zipfile.ZipFile, where: str, size: int, packings: int) -> pd.DataFrame:
    """Read the one table in a zip file, and name the other files in a note."""
    names = [entry.filename for entry in packed.infolist() if not entry.is_dir()]
    visible = [name for name in names if not Path(name).name.startswith(".")]
    by_ending = ([name for name in visible if name.lower().endswith(ending)] for ending in ENDINGS)
    tables = next(filter(None, by_ending), [])
    if len(tables) != 1:
        raise BadInput("file", f"{len(tables)} tables", "a zip file with one table", where=where)
    with packed.open(tables[0]) as part:
        table = _read(part, where, size, packings)
    for name in visible:
        is_other_format = Path(name).with_suffix("") == Path(tables[0]).with_suffix("")
        may_be_table = name.lower().endswith(ENDINGS) and not is_other_format
        if may_be_table and _count_rows(packed, name, size, packings) > tolerated(len(table)):
            raise BadInput("file", f"{tables[0]} and {name}", "a zip file with one table", where=where)
    if others := [repr(name) for name in visible if name != tables[0]]:
        note = f"read {tables[0]!r} from the zip file and left out {listed(others)}"
        table.attrs["notes"] = [note, *table.attrs.get("notes", ())]
    return table


def _count_rows(packed: zipfile.ZipFile, name: str, size: int, packings: int) -> int:
    """Return the number of rows in a packed file of events; 0 for any other file, such as a codebook."""
    try:
        with packed.open(name) as part:
            table = _read(part, name, size, packings)
        return int(pd.notna(parse_dates([*table["date" if "date" in table else "week"]])).sum())
    except (BadInput, *UNREADABLE):
        return 0


def _read_csv(text: IO[str], sample: str, where: str) -> pd.DataFrame:
    def top(separator: str) -> list[list[str]]:
        rows = csv.reader(io.StringIO(sample, newline=""), delimiter=separator, skipinitialspace=True)
        return list(itertools.islice(rows, TOP))

    separator = max(",;\t|", key=lambda separator: len(find_header(top(separator))[0]))
    rows = top(separator)
    columns, first = find_header(rows)
    if not columns:
        raise no_dates_error(sample.strip().partition("\n")[0], where)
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
            cells = part.iloc[beyond.argmax(), sorted(columns.values())].tolist()
            allowed = f"{width} fields, as in the header; put quotes around text that contains the separator"
            raise BadInput(
                "row", f"{width + beyond.max()} fields: {', '.join(cells)}, ...", allowed, where=where
            )
        return select_columns(part, columns)

    with pd.read_csv(
        text,
        sep=separator,
        names=places,
        dtype=kinds,
        na_filter=False,
        skipinitialspace=True,
        chunksize=CHUNK,
        low_memory=False,
    ) as parts:
        return join_parts(map(checked, parts), where)
