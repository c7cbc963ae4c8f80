"""Read the plan's precomputed curves over reliability, which `page.dashboard.precomputed` writes."""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from environment.parameters import Value

FILE = Path(__file__).with_name("curves.json")
ASSUMED_RELIABILITY, ASSUMED_STANCE = 0.41, "conditional"
"""The settings of the published result."""


class Level(NamedTuple):
    """An estimate and the ends of its interval."""

    value: float
    low: float
    high: float


def kept_stance_settings(stance: str | None) -> dict[str, Value]:
    """Return the settings with which the United States keeps a stance from day 0; none for None."""
    return {"schedule.stance.day": 0, "schedule.stance.us.stance": stance} if stance else {}


def stance_settings(stance: str) -> dict[str, Value]:
    """Return the settings of a stance's curves. The assumed stance changes at random, and any other is kept."""
    return kept_stance_settings(None if stance == ASSUMED_STANCE else stance)


@cache
def _stored() -> dict[str, Any]:
    content: dict[str, Any] = json.loads(FILE.read_text("utf-8"))
    return content


def picked_run() -> dict[str, int]:
    """Return the seed and the replication of the opening run."""
    return {"seed": _stored()["key"]["seed"], "replication": _stored()["replication"]}


def ukraine_alone(quantity: str, stance: str) -> Level:
    """Return the level of a quantity without partners, under a US stance."""
    return Level(*_stored()["ukraine_alone"][stance][quantity])


def curve(quantity: str, stance: str) -> dict[float, Level]:
    """Return the simulated levels of "survival", "attacks", "war_risk" or "differing" endings, by reliability."""
    points = _stored()["curves"][stance]
    return {float(reliability): Level(*point[quantity]) for reliability, point in points.items()}


def level_at(quantity: str, stance: str, reliability: float) -> Level:
    """Return a level of a `curve`, interpolated linearly between its points. A missing end of an interval is NaN."""
    levels = curve(quantity, stance)
    columns = np.array([*levels.values()], dtype=float).T
    return Level(*(float(np.interp(reliability, [*levels], column)) for column in columns))
