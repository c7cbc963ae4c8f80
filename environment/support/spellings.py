"""Interpret numbers, booleans and names as people write them in files, spreadsheets and commands."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import Any
from unicodedata import normalize

from environment.errors import BadInput
from environment.support.readings import SWITCHES as SWITCHES
from environment.support.readings import Domain, only_reading

NAME = "lower-case letters a to z, digits and hyphens"
"""Description of the characters that are allowed in the name of a framework or study."""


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


def same_value(first: Any, second: Any) -> bool:
    """Return whether two values are equal, counting a number in text as that number."""
    return bool(as_kind(float, first) == as_kind(float, second))


def one_value_each(
    pairs: Iterable[tuple[str, Any]], meaning: Callable[[str], str] = str, where: str | None = None
) -> dict[str, Any]:
    """Return pairs of keys and values as a dictionary; raise `BadInput` if a setting has two different values.

    `meaning` converts every name of a setting to the same text.
    """
    values: dict[str, Any] = {}
    names: dict[str, str] = {}
    for key, value in pairs:
        other = names.setdefault(meaning(key), key)
        if other in values and not same_value(values[other], value):
            again = "it is also" if other == key else f"{other} is the same setting and is"
            raise BadInput(key, value, f"one value, but {again} given as {values[other]!r}", where=where)
        values[key] = value
    return values


def meant(value: Any, unit: str = "") -> str | None:
    """Suggest the number intended by text such as "22%", "0,22" or "24 h"; return None if it is ambiguous.

    If `unit` is given, text with a different unit gets no suggestion, because 2 days are not 2 hours.
    """
    return only_reading(value, Domain(unit=unit))


def as_name(text: str) -> str | None:
    """Convert text into a valid framework or study name; return None if it has no Latin letters or digits.

    >>> as_name("Größe 2"), as_name("План")
    ('grosse-2', None)
    """
    plain = normalize("NFKD", text[:200].casefold()).encode("ascii", "ignore").decode()
    return re.sub("[^a-z0-9]+", "-", plain).strip("-")[:60].strip("-") or None


CLASS_REFERENCE = re.compile(r"(\w+)@[0-9a-f]{16}")
"""Matches the text that stands for a class object in a study: the class's name and its digest."""
OWN_KEY = re.compile(r"(russia|ukraine|coalition|usa)\.([^\W\d_]\w*)")
"""Matches the setting for an attribute of a user's class, such as ``russia.patience``."""


def class_name(rule: object) -> str | None:
    """Return the name of the user's class that a value of ``rules.*`` stands for; None for any other value.

    >>> class_name("mine.py:Dove"), class_name("Dove@0123456789abcdef"), class_name("quantal")
    ('Dove', 'Dove', None)
    """
    if not isinstance(rule, str):
        return None
    if ".py:" in rule:
        return rule.rpartition(":")[2] or rule
    reference = CLASS_REFERENCE.fullmatch(rule)
    return reference[1] if reference else None
