"""Find the values that a refused text may stand for, such as 60000 for ``60,000`` or 0.41 for ``41%``.

Every suggested number comes from `readings`, which offers only what the field accepts.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from itertools import product
from typing import NamedTuple

LONGEST_TEXT = 100
TO = ".."
"""Separates the ends of a range."""
SWITCHES = {"true": True, "yes": True, "on": True, "false": False, "no": False, "off": False}
MULTIPLES = {"k": 1000, "thousand": 1000, "m": 1_000_000, "mn": 1_000_000, "million": 1_000_000}
PEOPLE = ("troops", "soldiers")
"""The units with which ``m`` stands for millions. Elsewhere it may be minutes, months or metres."""
UNIT_WORDS = (
    ("h", "hr", "hrs", "hour", "hours"),
    ("d", "day", "days"),
    ("y", "yr", "yrs", "year", "years"),
    PEOPLE,
)
"""The words for each unit that has several."""
AMOUNT = re.compile(r"(?P<sign>[+-]?)(?P<digits>[\d.,'’\s]*[\d.])\s*(?P<suffix>%|[^\W\d_]*)")
DECIMAL = re.compile(r"\d*[.,]\d+|\d+\.?")
GROUPED = re.compile(
    r"(?P<whole>[1-9]\d{0,2}(?P<mark>[.,'’\s])\d{3}(?:(?P=mark)\d{3})*)(?:(?!(?P=mark))[.,](?P<fraction>\d+))?"
)
EXPONENTIAL = re.compile(r"[+-]?\d+(?:[.,]\d+)?[eE][+-]?\d{1,3}")


class Domain(NamedTuple):
    """The values that a field takes. The defaults describe a field about which nothing is known."""

    kind: type = object
    unit: str = ""
    accepts: Callable[[str], bool] = lambda text: True
    """Tells whether a number in plain digits, a range of two, or a text is valid."""


UNKNOWN = Domain()


def readings(text: str, domain: Domain = UNKNOWN) -> list[str]:
    """Return, in plain digits, each number or range that a text may stand for and that the domain accepts.

    >>> readings("1,500"), readings("1,500", Domain(int)), readings("10k..1.200.000"), readings("2 d", Domain(unit="h"))
    (['1500', '1.5'], ['1500'], ['10000..1200000'], [])
    """
    ends = text.split(TO)
    if len(text) > LONGEST_TEXT or len(ends) > 2 or domain.kind not in (object, int, float):
        return []
    if "%" in text:  # one sign serves both ends
        ends = [end.rstrip().removesuffix("%") + "%" for end in ends]
    candidates = product(*(_numbers(end, domain) for end in ends))
    return [*filter(domain.accepts, dict.fromkeys(map(TO.join, candidates)))]


def only_reading(value: object, domain: Domain) -> str | None:
    """Return the number to suggest for a refused value; None unless it is a text with exactly one reading."""
    found = readings(value, domain) if isinstance(value, str) else []
    return found[0] if len(found) == 1 else None


def _numbers(text: str, domain: Domain) -> list[str]:
    """Return the numbers that a text may stand for, whatever their size."""
    text = text.strip().lower().replace("\N{MINUS SIGN}", "-")
    if text in SWITCHES and domain.kind is int and not domain.accepts("2"):  # a switch that takes 0 or 1
        return [str(int(SWITCHES[text]))]
    if EXPONENTIAL.fullmatch(text):
        return [text.replace(",", ".")]
    amount = AMOUNT.fullmatch(text)
    factor = _factor(amount["suffix"], domain.unit) if amount else None
    if amount is None or factor is None:
        return []
    sizes = _sizes(amount["digits"].strip(), is_count=domain.kind is int and factor == 1)
    numbers = [Decimal(amount["sign"] + size) * factor for size in sizes]
    return [f"{number.normalize():f}" for number in numbers]


def _sizes(digits: str, is_count: bool) -> list[str]:
    """Return the readings of digits with marks: first with marks for thousands, then with a decimal mark."""
    sizes = []
    if grouped := GROUPED.fullmatch(digits):
        whole = re.sub(r"\D", "", grouped["whole"])
        sizes.append(f"{whole}.{grouped['fraction'] or 0}")
    if DECIMAL.fullmatch(digits) and not (grouped and is_count):
        decimal = digits.replace(",", ".")
        if decimal == digits:  # a single point is a decimal one
            return [decimal]
        sizes.append(decimal)
    return sizes


def _factor(suffix: str, unit: str) -> Decimal | None:
    """Return the factor for which the suffix of a number stands; None for another unit, as 2 days are not 2 hours."""
    if suffix == "%":
        return Decimal("0.01")
    if suffix in MULTIPLES and (suffix != "m" or unit in PEOPLE):
        return Decimal(MULTIPLES[suffix])
    is_same_unit = any(suffix in words and unit in (*words, "") for words in UNIT_WORDS)
    return Decimal(1) if is_same_unit or suffix in ("", unit) else None
