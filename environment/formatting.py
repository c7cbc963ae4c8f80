"""Format numbers, intervals and lists for text and tables."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from typing import Any
from unicodedata import normalize


def listed(items: Sequence[str], word: str = "and") -> str:
    """Join items into an English list.

    >>> listed(["a warning", "sanctions", "strikes"])
    'a warning, sanctions and strikes'
    """
    return f"{', '.join(items[:-1])} {word} {items[-1]}" if len(items) > 1 else "".join(items)


def fixed(value: float, digits: int) -> str:
    """Format a number with fixed decimals. Zero has no sign, and a non-finite value becomes a dash.

    >>> fixed(-0.0004, 3), fixed(math.nan, 2)
    ('0.000', '-')
    """
    return f"{round(value, digits) + 0.0:.{digits}f}" if math.isfinite(value) else "-"


def short(value: float) -> str:
    """Format a number with three significant digits, or as a whole number from 100 upwards.

    >>> short(0.70312), short(1450.2)
    ('0.703', '1,450')
    """
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def between(low: float, high: float, digits: int) -> str:
    """Format an interval as ``[low, high]``, or return an empty string if either end is NaN."""
    return "" if math.isnan(low) or math.isnan(high) else f"[{fixed(low, digits)}, {fixed(high, digits)}]"


def estimated(value: float, low: float, high: float, digits: int) -> str:
    """Format an estimate followed by its interval.

    >>> estimated(0.618, 0.535, 0.686, 2)
    '0.62 [0.54, 0.69]'
    """
    return f"{fixed(value, digits)} {between(low, high, digits)}".rstrip()


# -- What spreadsheets, command lines and people write for a number, yes or no, or a name: ``"0.5"``, ``"yes"``.

SWITCHES = {"true": True, "yes": True, "on": True, "false": False, "no": False, "off": False}
SHARE = re.compile(r"([+-]?\d+(?:[.,]\d+)?)\s*%")
COMMA = re.compile(r"([+-]?\d+),(\d+)")
NAME = "lower-case letters a to z, digits and hyphens"
"""Description of the characters that are allowed in the name of a framework or study."""
UNIT = re.compile(r"([+-]?\d+(?:\.\d+)?)\s*([^\W\d_]+)")


def as_kind(kind: type, value: Any) -> Any:
    """Convert a value to int, float or bool if possible; otherwise return it unchanged for validation to reject.

    >>> as_kind(float, "0.5"), as_kind(int, 3.0), as_kind(bool, "Yes"), as_kind(int, "2.5")
    (0.5, 3, True, '2.5')
    """
    if kind is bool and isinstance(value, str):
        return SWITCHES.get(value.strip().lower(), value)
    if kind not in (int, float) or not isinstance(value, str | float):
        return value
    try:
        if kind is float:
            return float(value)
        if isinstance(value, str) and re.fullmatch(r"\s*[+-]?\d+\s*", value):
            return int(value)  # a float would lose digits of a long seed
        return int(float(value)) if float(value).is_integer() else value
    except (ValueError, OverflowError):
        return value


def meant(value: Any, unit: str = "") -> str | None:
    """Suggest the number intended by text such as "22%", "0,22" or "24 h"; return None if it is ambiguous.

    If `unit` is given, text with a different unit gets no suggestion, because 2 days are not 2 hours.
    """
    text = value.strip() if isinstance(value, str) else ""
    if share := SHARE.fullmatch(text):
        return f"{float(share[1].replace(',', '.')) / 100:.10g}"
    if (comma := COMMA.fullmatch(text)) and len(comma[2]) != 3:  # 1,234 may be a thousand or one
        return f"{comma[1]}.{comma[2]}"
    number = UNIT.fullmatch(text)
    return number[1] if number and number[2][0].lower() == (unit or number[2])[0].lower() else None


def as_name(text: str) -> str | None:
    """Convert text into a valid framework or study name; return None if it has no Latin letters or digits.

    >>> as_name("Größe 2"), as_name("План")
    ('grosse-2', None)
    """
    plain = normalize("NFKD", text[:200].casefold()).encode("ascii", "ignore").decode()
    return re.sub("[^a-z0-9]+", "-", plain).strip("-")[:60].strip("-") or None
