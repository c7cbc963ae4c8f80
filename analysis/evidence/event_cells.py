"""Parse the dates, counts and names that people and programs write in table cells."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from datetime import date
from typing import Any
from unicodedata import normalize

import numpy as np
import pandas as pd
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
SERIALS = {r"[34]\d{4}(?:\.\d+)?": ("1899-12-30", 86400.0), r"1\d{12}": ("1970-01-01", 0.001)}
"""Patterns for numeric dates (Excel, pandas JSON), each with its epoch and the seconds per unit."""
GROUPED = re.compile(r"([1-9]\d{0,2}([ '.,])(?:\d{2,3}\2)*\d{3})(?:(?!\2)[.,](\d+))?")
PLAIN = re.compile(r"[+-]?\d+(?:([.,])\d*)?(?:[eE][+-]?\d+)?")
AMBIGUOUS = re.compile(r"[1-9]\d{0,2}([.,])\d{3}")
"""A number such as 3.000, whose mark may separate either decimals or thousands."""


def parse_dates(texts: Sequence[str], start: date) -> NDArray[Any]:
    """Parse texts as dates; a text that is not a date gives NaT.

    Raises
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
        allowed = "dates like 2021-07-05, because the order of day and month is ambiguous in this file"
        raise BadInput("date", plain[numbers.index[0]], allowed)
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
    for years in (-1, 1):  # a date without a year gets the year that puts it nearest to the start
        other = days.where(yearless) + pd.DateOffset(years=years)
        days = days.mask(
            yearless & ((other - pd.Timestamp(start)).abs() < (days - pd.Timestamp(start)).abs()), other
        )
    return days.to_numpy()[codes]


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
    keys = [normalize("NFKC", name).replace(" ", "").rstrip(".\0").casefold() for name in names]
    usual = dict.fromkeys(MISSING, "")
    for place in np.argsort(-np.bincount(codes), kind="stable"):
        usual.setdefault(keys[place], names[place])
    return np.array([usual[key] for key in keys], object)[codes]
