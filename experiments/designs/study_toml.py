"""Read a study's TOML file and explain common mistakes in it.

This module imports no large library, so that syntax errors are reported immediately.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from environment.errors import BadInput, notice
from environment.support.file_limits import DOCUMENT
from environment.support.formatting import listed
from environment.support.readings import Domain
from environment.support.spellings import NAME, as_kind
from environment.support.toml_advice import NUMBERS
from environment.support.toml_files import decimal_commas, read_text, read_toml

MOST_RUNS = 10_000_000

ALLOWED = {
    "name": f"a text in quotes: {NAME}, at most 64",
    "title": "a text in quotes, up to 4,000 characters",
    "question": "a text in quotes, up to 4,000 characters",
    "days": "a number above 0 and up to 36,525 (d)",
    "runs": f"a whole number from 1 to {MOST_RUNS:,}",
    "incentive_runs": f"a whole number from 1 to {MOST_RUNS:,}",
    "seed": "a whole number from 0 to 2**64 - 1",
    "precision": "a number above 0 and up to 10",
}
"""Descriptions of the allowed values of a study's fields."""


def _numbers(kind: type, unit: str, least: float, most: float) -> Domain:
    """Return the domain of a field whose numbers lie above `least` and up to `most`."""

    def accepts(text: str) -> bool:
        number = as_kind(kind, text)
        return not isinstance(number, str) and least < number <= most

    return Domain(kind, unit, accepts)


DOMAINS = {
    "days": _numbers(float, "d", 0, 36_525),
    "runs": _numbers(int, "runs", 0, MOST_RUNS),
    "incentive_runs": _numbers(int, "runs", 0, MOST_RUNS),
    "seed": _numbers(int, "seed", -1, 2**64 - 1),
    "precision": _numbers(float, "number", 0, 10),
    "sample.size": _numbers(int, "points", 0, MOST_RUNS),
}
"""The numeric fields of a study, for advice on a refused value."""


def read_study_toml(path: Path, where: str) -> dict[str, Any]:
    """Parse a study's TOML file into nested dictionaries.

    Raises
    ------
    BadInput
        If the file cannot be read. For an overlong number, the message gives the field's allowed range.
    """
    try:
        return read_toml(path, where, DOCUMENT)
    except BadInput as fault:
        if fault.field not in ALLOWED:
            raise
        raise BadInput(fault.field, fault.received, ALLOWED[fault.field], where=fault.where) from None


def warn_of_commas(path: Path, where: str) -> None:
    """Say how the lists of a study are read if they seem to have commas within their numbers."""
    for each in decimal_commas(read_text(path, where, DOCUMENT)):
        reading = f"{each.key or 'a list'} = {each.written} is read as {listed(each.read)}"
        notice(f"{where}: {reading}; if that is wrong, {NUMBERS}")
