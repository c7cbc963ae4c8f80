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
from environment.support.readings import UNKNOWN, Domain
from environment.support.spellings import NAME, as_kind
from environment.support.toml_advice import Correction, corrections
from environment.support.toml_files import DecimalCommas, decimal_commas, read_text, read_toml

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
LISTS = ("parameters.", "together.")
"""The tables of a study in which every setting has a list of values."""


def study_domain(key: str) -> Domain | None:
    """Return the values that a dotted key of a study file takes; None if they are not known."""
    if key in DOMAINS:
        return DOMAINS[key]
    from experiments.settings.keys import ceasefire_domain, domain_in_file
    from experiments.talks.domains import talks_domain

    domain = domain_in_file(key, lambda name: talks_domain(name) or ceasefire_domain(name))
    return (domain or UNKNOWN)._replace(is_list=True) if key.startswith(LISTS) else domain


def read_study_toml(path: Path, where: str) -> dict[str, Any]:
    """Parse a study's TOML file into nested dictionaries.

    Raises
    ------
    BadInput
        If the file cannot be read. For an overlong number, the message gives the field's allowed range.
    """
    try:
        return read_toml(path, where, study_domain)
    except BadInput as fault:
        if fault.field not in ALLOWED:
            raise
        raise BadInput(fault.field, fault.received, ALLOWED[fault.field], where=fault.where) from None


@contextmanager
def commas_noticed(path: Path, where: str) -> Iterator[None]:
    """While a study is checked, explain how lists with commas in their numbers are read, or why they are rejected."""
    lists = decimal_commas(read_text(path, where))
    try:
        yield
    except BadInput as fault:
        for each in lists:
            key = each.key.removeprefix("parameters.").removeprefix("sample.keys.")
            if key and key in fault.field and (found := _corrections(each)):
                advice = ", or ".join(correction.advice(each.written) for correction in found)
                raise BadInput(
                    each.key, each.written, f"numbers without commas; {advice}", where=where
                ) from None
        raise
    for each in lists:
        options = [f"for {listed(one.items)} {one.advice(each.written)}" for one in _corrections(each)]
        if options:
            reading = f"{each.key or 'a list'} = {each.written} is read as {listed(each.read)}"
            notice(f"{where}: {'; '.join([reading, *options])}")


def _corrections(found: DecimalCommas) -> list[Correction]:
    """Return the valid readings of a list, other than that of TOML."""
    readings = corrections(found.written, study_domain(found.key) or UNKNOWN)
    return [reading for reading in readings if len(reading.items) != len(found.read)]
