"""Load the measures that response tiers can take, from a formal warning to military strikes."""

from __future__ import annotations

import functools
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType
from typing import Annotated

from pydantic import ValidationError

from environment.frameworks.sourced import (
    YES_NO,
    Leaf,
    Line,
    Ranged,
    RangedLevel,
    Sourced,
    Table,
    bad_input,
    leaf_of,
)
from environment.support.toml_files import read_toml

FILE = Path(__file__).parents[1] / "data" / "measures.toml"
MEASURE_FIELDS = {
    "denial": "hourly hazard of halting a violation that this measure adds, at full strength and resistance 1",
    "punishment": "cost to the violator when this measure is taken",
    "cost": "cost to the responding states each time they take this measure",
    "war_weight": "multiplier on the risk of direct war per exchange of fire; 0 if the measure involves no combat",
    "engages": "lowest level of violation at which this measure leads to exchanges of fire",
}
"""Descriptions of the fields of a response measure that can be set as ``measures.NAME.FIELD``."""


class Measure(Table):
    """A response measure, such as a warning or a strike. ``data/measures.toml`` describes its fields and units."""

    words: Line
    denial: Annotated[Ranged, Leaf("1/h")]
    punishment: Annotated[Ranged, Leaf("utility", high=10_000.0)]
    cost: Annotated[Ranged, Leaf("effort", high=10_000.0)]
    kinetic: Annotated[Sourced[bool], YES_NO]
    war_weight: Annotated[Ranged, Leaf("ratio", high=10.0)]
    engages: Annotated[RangedLevel, Leaf("level", int, 1, 5)]
    deployed: Annotated[Sourced[bool], YES_NO]
    sized_with_us: Annotated[Sourced[bool], YES_NO] = YES_NO.default(False)


@functools.cache
def load_measures() -> Mapping[str, Measure]:
    """Return the response measures in ``data/measures.toml`` by name. An invalid file raises BadInput."""
    measures = {}
    for name, table in read_toml(FILE, FILE.name).items():
        try:
            measures[name] = Measure.model_validate(table)
        except ValidationError as fault:
            raise bad_input(fault, Measure, f"{FILE.name}, {name}") from None
    return MappingProxyType(measures)


def measure_bounds(field: str) -> tuple[float, float]:
    """Return the minimum and maximum allowed for a numeric field of a response measure."""
    leaf = leaf_of(Measure.model_fields[field])
    assert leaf is not None  # every field except `words` has bounds
    return leaf.low, leaf.high
