"""How numbers, lists and names are written: by us in text and tables, by people in files and commands."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from typing import Any
from unicodedata import normalize


def listed(items: Sequence[str], word: str = "and") -> str:
    """Items as an enumeration.

    >>> listed(["a warning", "sanctions", "strikes"])
    'a warning, sanctions and strikes'
    """
    return f"{', '.join(items[:-1])} {word} {items[-1]}" if len(items) > 1 else "".join(items)


def fixed(value: float, digits: int) -> str:
    """A number with a fixed count of decimals; what rounds to zero has no sign, what is not finite is a dash.

    >>> fixed(-0.0004, 3), fixed(math.nan, 2)
    ('0.000', '-')
    """
    return f"{round(value, digits) + 0.0:.{digits}f}" if math.isfinite(value) else "-"


def short(value: float) -> str:
    """A number with three digits, or with all before the point.

    >>> short(0.70312), short(1450.2)
    ('0.703', '1,450')
    """
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def between(low: float, high: float, digits: int) -> str:
    """An interval, ``[low, high]``; empty where an end is not a number."""
    return "" if math.isnan(low) or math.isnan(high) else f"[{fixed(low, digits)}, {fixed(high, digits)}]"


def estimated(value: float, low: float, high: float, digits: int) -> str:
    """An estimate with its interval.

    >>> estimated(0.618, 0.535, 0.686, 2)
    '0.62 [0.54, 0.69]'
    """
    return f"{fixed(value, digits)} {between(low, high, digits)}".rstrip()


# -- What spreadsheets, command lines and people write for a number, yes or no, or a name: ``"0.5"``, ``"yes"``.

SWITCHES = {"true": True, "yes": True, "on": True, "false": False, "no": False, "off": False}
SHARE = re.compile(r"([+-]?\d+(?:[.,]\d+)?)\s*%")
COMMA = re.compile(r"([+-]?\d+),(\d+)")
NAME = "lower-case letters a to z, digits and hyphens"
"""What the name of a framework or study may have, in words."""
UNIT = re.compile(r"([+-]?\d+(?:\.\d+)?)\s*([^\W\d_]+)")


def as_kind(kind: type, value: Any) -> Any:
    """A value as the int, float or bool that its text says; as it came where it says none, for the check to refuse.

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
    """The number that a text most likely stands for (22%, 0,22 or 24 h); None where two readings are possible.

    Where the unit of the value is given, another one is no guess: 2 days are not 2 h.
    """
    text = value.strip() if isinstance(value, str) else ""
    if share := SHARE.fullmatch(text):
        return f"{float(share[1].replace(',', '.')) / 100:.10g}"
    if (comma := COMMA.fullmatch(text)) and len(comma[2]) != 3:  # 1,234 may be a thousand or one
        return f"{comma[1]}.{comma[2]}"
    number = UNIT.fullmatch(text)
    return number[1] if number and number[2][0].lower() == (unit or number[2])[0].lower() else None


def as_name(text: str) -> str | None:
    """The text as the name of a framework or study; None where no letter of it is near one from a to z.

    >>> as_name("Größe 2"), as_name("План")
    ('grosse-2', None)
    """
    plain = normalize("NFKD", text[:200].casefold()).encode("ascii", "ignore").decode()
    return re.sub("[^a-z0-9]+", "-", plain).strip("-")[:60].strip("-") or None
