"""Derive a run's outcomes under the names that answers print. Results folders do not store them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NoReturn

import numpy as np
from numpy.typing import NDArray

from environment.errors import BadInput, nearest

LASTED, MAJOR_ATTACKS, LESSER_VIOLATIONS = DERIVED_NAMES = ("lasted", "major_attacks", "lesser_violations")
LESSER_COLUMNS = ("violations_1", "violations_2", "violations_3", "violations_4")
MAJOR_COLUMN = "violations_5"
SOURCE_COLUMNS = ("ending", *LESSER_COLUMNS, MAJOR_COLUMN)
"""The stored outcomes from which the others are derived."""


class UnknownOutcome(BadInput, KeyError):
    """Raised for a name that is not among a run's outcomes."""

    __str__ = Exception.__str__  # a `KeyError` would put its message in quotes


class Outcomes(dict[str, Any]):
    """A run's outcomes by name: a dictionary that suggests the nearest name for an unknown one."""

    def __missing__(self, name: str) -> NoReturn:
        raise UnknownOutcome("outcome", name, "a name in list(outcomes)", nearest=nearest(name, self))


def derived_columns(columns: Mapping[str, Any]) -> dict[str, NDArray[Any]]:
    """Return whether each run reached its horizon, and its numbers of Russia's major attacks and lesser violations."""
    return {
        LASTED: np.asarray(columns["ending"], object) == "survived",
        MAJOR_ATTACKS: np.asarray(columns[MAJOR_COLUMN]),
        LESSER_VIOLATIONS: np.sum([columns[name] for name in LESSER_COLUMNS], axis=0),
    }


def first_run(columns: Mapping[str, Any]) -> Outcomes:
    """Return the derived and the stored outcomes of the first run in some columns."""
    return Outcomes(first_row({**derived_columns(columns), **columns}))


def first_row(columns: Mapping[str, Any]) -> dict[str, Any]:
    """Return the first entry of each column as a plain Python value."""
    return {name: each[0] if isinstance(each, list) else each[0].item() for name, each in columns.items()}


def without_derived(outcomes: Mapping[str, Any]) -> dict[str, Any]:
    """Return the outcomes that a results folder stores."""
    return {name: value for name, value in outcomes.items() if name not in DERIVED_NAMES}
