"""Observations and actions as arrays, shared by the PettingZoo and Gymnasium environments (docs/game.md)."""

from __future__ import annotations

from numbers import Integral
from typing import Any

import numpy as np
from gymnasium import spaces
from numpy.typing import NDArray

from environment.compiled_scenario import MAX_TIERS
from environment.errors import BadInput
from game.decision import Decision
from game.seats import OPTIONS

ACTIONS = max(map(len, OPTIONS.values()))
FEATURES = (
    *(f"is_{kind}" for kind in OPTIONS),
    "hours", "sector", "level", "stance", "ramp", "in_force", "left",
    "value", "age", "attack", "clock", "confirmed", *(f"tier_{k + 1}" for k in range(MAX_TIERS)), "readiness",
    "attention", "watched", "at_stake", "counts",
    "assessed_level", "own_level", "severity", "standing", "unanswered",
    "tier", "accused", "automatic", "posterior", "record", "share", "expected_share", "backing", "fatigue", "at_war",
    "risk", "force", "leads", "again",
)  # fmt: skip
"""Names of the entries of an observation. Those that a kind of decision lacks are 0."""
LOWEST, HIGHEST = -1.0, 1e6
PLACES = {name: place for place, name in enumerate(FEATURES)}

type Observation = dict[str, NDArray[Any]]


def observation_space() -> spaces.Dict:
    """Return the space of an ``observation`` vector with its ``action_mask``."""
    vector = spaces.Box(LOWEST, HIGHEST, (len(FEATURES),), np.float32)
    return spaces.Dict(observation=vector, action_mask=spaces.Box(0, 1, (ACTIONS,), np.int8))


def observe(decision: Decision | None) -> Observation:
    """Return a decision as arrays; without a decision, both are zero."""
    values, mask = [0.0] * len(FEATURES), np.zeros(ACTIONS, np.int8)
    if decision is not None:
        values[PLACES[f"is_{decision.kind}"]] = 1.0
        for name, value in decision.situation.items():
            if name == "tiers":
                values[PLACES["tier_1"] : PLACES["tier_1"] + len(value)] = value
            elif name in PLACES:
                values[PLACES[name]] = LOWEST if value is None else value
        mask[[OPTIONS[decision.kind].index(option) for option in decision.options]] = 1
    vector = np.minimum(np.maximum(values, LOWEST), HIGHEST).astype(np.float32)
    return {"observation": vector, "action_mask": mask}


def option_of(decision: Decision, action: object) -> str | None:
    """Return the option that an action stands for, or None if it is masked.

    Raises
    ------
    BadInput
        If the action is outside the action space.
    """
    number = action.item() if isinstance(action, np.ndarray) and action.size == 1 else action
    if not isinstance(number, Integral) or not 0 <= int(number) < ACTIONS:
        raise BadInput("action", action, f"a whole number from 0 to {ACTIONS - 1}")
    option = dict(enumerate(OPTIONS[decision.kind])).get(int(number))
    return option if option in decision.options else None
