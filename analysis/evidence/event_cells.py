"""Parse the text, dates, counts and names that people and programs write in table cells."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any, Literal
from unicodedata import normalize

import numpy as np
import pandas as pd
from charset_normalizer import from_bytes
from numpy.typing import NDArray

from environment.errors import BadInput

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
"""Pattern for a time of day and its zone, which are removed so that the date stays as written."""
SERIALS: dict[str, tuple[str, Literal["D", "ms"]]] = {
    r"[34]\d{4}(?:\.\d+)?": ("1899-12-30", "D"),
    r"1\d{12}": ("1970-01-01", "ms"),
}
"""Patterns for numeric dates (Excel, pandas JSON), each with its epoch and unit."""
DAY_AND_MONTH = r"^\D*(?P<first>\d\d?)(?P<mark>[-/.])\s*(?P<second>\d\d?)[-/.]\s*\d\d"
"""Pattern for a date that starts with its day and month as numbers, in either order."""
SHORT_YEAR_FIRST = r"^\D*(?P<year>\d\d)[-/.]\s*(?:0?[1-9]|1[0-2])[-/.]\s*(?P<day>0[1-9]|[12]\d|3[01])\D*$"
"""Pattern for a date that may be a year of two digits, a month and a day."""
ENCODINGS = ["cp1251", "cp1252"]
"""The encodings that Windows uses for Cyrillic and Western text. With more candidates, short files are misread."""
SAMPLED_LINES = 1000
GROUPED = re.compile(r"([1-9]\d{0,2}([ '.,])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](\d+))?")
PLAIN = re.compile(r"[+-]?\d+(?:([.,])\d*)?(?:[eE][+-]?\d+)?")
AMBIGUOUS = re.compile(r"[1-9]\d{0,2}([.,])\d{3}")
"""A number such as 3.000, whose mark may separate either decimals or thousands."""


def encoding_of(lines: Iterable[bytes]) -> str:
    """Return the encoding of a table's lines: one of `ENCODINGS` if that fits and they are not valid UTF-8."""
    telling = (line for number, line in enumerate(lines) if number == 0 or not line.isascii())
    sample = b"".join(islice(telling, SAMPLED_LINES))
    if sample.decode(errors="ignore").encode() == sample:
        return "utf-8"
    match = from_bytes(sample, cp_isolation=ENCODINGS).best()
    return match.encoding if match else "utf-8"


def parse_dates(texts: Sequence[str]) -> NDArray[Any]:
    """Parse texts as dates; a text that is not a date with a year gives NaT.

    Raises
    ------
    BadInput
        If the dates leave the order of day, month and year in doubt, or a spreadsheet has converted only some.
    """
    cells = pd.Series(texts, dtype="str").str.normalize("NFKC")
    codes, different = pd.factorize(cells.str.replace(TIME, "", regex=True).str.strip())
    plain = pd.Series(different)
    year_first = plain.str.match(r"\d{4}")
    _check_year_is_last(plain[plain.str.contains(r"\d\d?[-/.]\s*\d\d?[-/.]") & ~year_first])
    days = _dates(plain, day_first=False)
    if _is_day_first(plain[~year_first & days.notna()]):
        days = days.where(year_first, _dates(plain, day_first=True))
    days[plain.str.fullmatch(r"\w+\W+\w+\W+0\d{3}")] = np.datetime64("0001")  # pandas reads 0025 as 2025
    for form, (origin, unit) in SERIALS.items():
        serials = plain[plain.str.fullmatch(form)].astype(float)
        days[serials.index] = pd.to_datetime(serials // 1, unit=unit, origin=origin).dt.floor("D")
    _check_converted_alike(plain[days.notna()], days.dropna())
    return days.to_numpy()[codes]


def _check_year_is_last(dates: pd.Series[str]) -> None:
    """Raise `BadInput` if dates such as 25-06-12 may start with the year, since their last number varies more."""
    parts = dates.str.extract(SHORT_YEAR_FIRST).dropna()
    if len(parts) > 0.9 * len(dates) and parts["day"].nunique() > parts["year"].nunique():
        allowed = (
            "dates like 2021-07-05, because it is ambiguous whether a year of two digits comes first or last"
        )
        raise BadInput("date", dates[parts.index[0]], allowed)


def _check_converted_alike(texts: pd.Series[str], days: pd.Series[Any]) -> None:
    """Raise `BadInput` if the days up to the 12th are written in one form, and the later ones in another.

    A spreadsheet that expects the other order of day and month leaves the later days as text, and swaps the rest.
    """
    is_left, is_early = texts.str.match(DAY_AND_MONTH), days.dt.day <= 12
    is_swapped = ~is_left & (days.dt.day != days.dt.month)
    late_texts = texts[is_left & ~is_early]
    if len(late_texts) and is_early[~is_left].all() and is_swapped.sum() > (is_left & is_early).sum():
        allowed = (
            f"dates in one form, but this file also has {late_texts.iloc[0]!r}. A spreadsheet seems to have converted "
            "only the days up to the 12th, which swaps day and month. Use the original file, or import dates as text"
        )
        raise BadInput("date", texts[is_swapped].iloc[0], allowed)


def _dates(texts: pd.Series[str], day_first: bool) -> pd.Series[Any]:
    """Parse dates with a preferred order of day and month. A date that only the other order fits is read in that."""
    dated = texts.where(texts.str.contains(r"\d.*[^\d:].*\d|^\d{8}$"))  # not a lone number
    days = pd.to_datetime(dated, format="mixed", dayfirst=day_first, errors="coerce", utc=True)
    return days.dt.tz_localize(None).dt.as_unit("s").where(days.dt.year > 1)  # year 1 stands for none


def _is_day_first(dates: pd.Series[str]) -> bool:
    """Return whether valid dates have the day before the month, which is the custom if they have points."""
    parts = dates.str.extract(DAY_AND_MONTH).dropna().astype({"first": int, "second": int})
    day_first, month_first = (dates[parts.index[parts[place] > 12]] for place in ("first", "second"))
    allowed = "dates like 2021-07-05, because the order of day and month is ambiguous in this file"
    if len(day_first) and len(month_first):
        rare, usual = sorted((day_first, month_first), key=len)
        raise BadInput("date", rare.iloc[0], f"{allowed}, which also has {usual.iloc[0]!r}")
    deciding = month_first if len(month_first) else day_first
    if deciding.empty:
        if (parts["mark"] != ".").any():
            raise BadInput("date", dates[parts.index[0]], allowed)
        return True
    # A mistyped date must not turn days of one month, such as 01/06 to 12/06, into the 6th of every month.
    day = parts["second" if len(month_first) else "first"].drop(deciding.index)
    if len(day) > len(deciding) + 1 and day.nunique() == 1:
        raise BadInput("date", deciding.iloc[0], f"{allowed}; is this one mistyped?")
    return month_first.empty


def parse_counts(texts: Sequence[str], notes: list[str] | None = None) -> list[float]:
    """Parse the cells of one column as numbers; a cell that is not a number gives NaN.

    A point or comma before three digits is a decimal mark if another cell uses it as one, or if most
    non-zero numbers end in that mark and ``000``. Otherwise it separates thousands.

    Parameters
    ----------
    texts
        The cells of the column.
    notes
        Receives a note on the reading that was chosen, unless another cell rules out the other reading.

    Examples
    --------
    >>> parse_counts(["3.000", "12.000"])
    [3.0, 12.0]
    >>> parse_counts(["950", "1.200"])
    [950.0, 1200.0]
    """
    plain = [
        normalize("NFKC", text).replace("\N{RIGHT SINGLE QUOTATION MARK}", "'").strip() for text in texts
    ]
    decimal = set()
    for mark in ".,":
        ambiguous = [text for text in plain if mark in text and AMBIGUOUS.fullmatch(text)]
        if not ambiguous:
            continue
        is_decimal, certain = _is_decimal_mark(mark, plain)
        if is_decimal:
            decimal.add(mark)
        if not certain and notes is not None:
            example = ambiguous[0]
            readings = [example.replace(mark, ""), f"{float(example.replace(mark, '.')):g}"]
            chosen, other = reversed(readings) if is_decimal else readings
            notes.append(
                f"read counts such as {example!r} as {chosen}, not {other} "
                "(if that is wrong, save the counts as plain whole numbers)"
            )

    def number(text: str) -> float:
        if (found := GROUPED.fullmatch(text)) and not (found[2] in decimal and AMBIGUOUS.fullmatch(text)):
            return float(f"{found[1].replace(found[2], '')}.{found[3] or 0}")
        return float(text.replace(",", ".")) if PLAIN.fullmatch(text) else math.nan

    return [number(text) for text in plain]


def _is_decimal_mark(mark: str, texts: Sequence[str]) -> tuple[bool, bool]:
    """Return whether a point or comma marks decimals in a column, and whether the cells leave no doubt."""
    groups_thousands, decimal_places = False, set()
    for text in texts:
        if mark not in text or AMBIGUOUS.fullmatch(text):
            continue
        grouped = GROUPED.fullmatch(text)
        if grouped and grouped[2] == mark:
            groups_thousands = True
        elif grouped or PLAIN.fullmatch(text):
            decimal_places.add(len(text.partition(mark)[2]))
    if groups_thousands:
        return False, not decimal_places
    if decimal_places:
        return True, 3 in decimal_places
    nonzero = {text for text in texts if PLAIN.fullmatch(text) and text.strip("0.,")}
    return 2 * sum(text.endswith(f"{mark}000") for text in nonzero) > len(nonzero), False


def unified_names(column: pd.Series[Any]) -> NDArray[Any]:
    """Return each name in its most frequent spelling, ignoring case, spaces and a final period; empty if missing."""
    codes, texts = pd.factorize(column, use_na_sentinel=False)
    names = [" ".join(normalize("NFC", str(text)).split()) for text in texts]
    keys = [normalize("NFKC", name).replace(" ", "").rstrip(".").casefold() for name in names]
    usual = dict.fromkeys(MISSING, "")
    for place in np.argsort(-np.bincount(codes), kind="stable"):
        usual.setdefault(keys[place], names[place])
    return np.array([usual[key] for key in keys], object)[codes]
