"""Read a study's TOML file and explain common mistakes in it.

This module imports no large library, so that syntax errors are reported immediately.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from environment.errors import BadInput, notice
from environment.support.formatting import listed
from environment.support.spellings import NAME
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


def read_study_toml(path: Path, where: str) -> dict[str, Any]:
    """Parse a study's TOML file into nested dictionaries.

    Raises
    ------
    BadInput
        If the file cannot be read. For an overlong number, the message gives the field's allowed range.
    """
    try:
        return read_toml(path, where)
    except BadInput as fault:
        if fault.field not in ALLOWED:
            raise
        raise BadInput(fault.field, fault.received, ALLOWED[fault.field], where=fault.where) from None


@contextmanager
def commas_noticed(path: Path, where: str) -> Iterator[None]:
    """While a study is checked, explain how lists with decimal commas are read, or why they are rejected."""
    lists = decimal_commas(read_text(path, where))
    try:
        yield
    except BadInput as fault:
        for each in lists:
            key = each.key.removeprefix("parameters.").removeprefix("sample.keys.")
            if key and key in fault.field:
                allowed = f"numbers with a decimal point: write [{', '.join(each.meant)}]"
                raise BadInput(each.key, each.written, allowed, where=where) from None
        raise
    for each in lists:
        notice(
            f"{where}: {each.key or 'a list'} = {each.written} is read as {listed(each.read)}; "
            f"for {listed(each.meant)} write a decimal point: [{', '.join(each.meant)}]"
        )
