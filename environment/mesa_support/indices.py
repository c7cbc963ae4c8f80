"""Check the arguments of agents' methods that compiled code uses as indices, since it does not check them itself."""

from __future__ import annotations

from functools import cache
from typing import Any

import numpy as np

from environment.engine.compiled_scenario import MAX_TIERS
from environment.errors import BadInput
from environment.parties import AT_START
from environment.state import LEVELS

NUMBERS = (int, float, np.integer, np.floating)
RANGES = {
    "tier": range(MAX_TIERS),
    "level": range(LEVELS),
    "assessed_level": range(LEVELS),
    "stance": range(AT_START + 1),
}
"""The valid indices, by the name of an argument or of a field of an observation."""
SECTOR, RAMP = "sector", "ramp"
"""The index whose range depends on the scenario, and the share that selects a step of deployment."""


def check_indices(**arguments: object) -> None:
    """Raise `BadInput` if an argument would select an entry outside a table. Other arguments are ignored."""
    for name, value in arguments.items():
        check_argument(name, value)


def check_argument(name: str, value: Any) -> None:
    """Check one argument; see `check_indices`."""
    if name in RANGES:
        check_index(name, value, RANGES[name])
    elif name == RAMP and not (isinstance(value, NUMBERS) and 0 <= value <= 1):
        raise BadInput(name, value, "a share from 0 to 1")


def check_index(name: str, value: object, valid: range) -> None:
    """Raise `BadInput` unless a value is a whole number in a range."""
    if not (isinstance(value, NUMBERS) and value in valid):
        raise BadInput(name, value, f"a whole number from {valid[0]} to {valid[-1]}")


def check_observation(observation: Any, sectors: int) -> None:
    """Raise `BadInput` if a field of an observation, such as a `Situation`, would select an entry outside a table."""
    for name in _index_fields(getattr(observation, "_fields", ())):
        value = getattr(observation, name)
        if name == SECTOR:
            check_index(name, value, range(sectors))
        else:
            check_argument(name, value)


@cache
def _index_fields(fields: tuple[str, ...]) -> list[str]:
    return [name for name in fields if name in (*RANGES, SECTOR, RAMP)]
