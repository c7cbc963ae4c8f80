"""Observations and actions as arrays, shared by the PettingZoo and Gymnasium environments.

An observation has these entries, in the order of `FEATURES`:

``is_opportunity``, ``is_review``, ``is_reply``, ``is_strategic_review``, ``is_call``
    1 for the kind of decision
``hours``, ``sector``
    time since the start; number of the sector from 0, or -1 in open war
``level``
    1 to 5: the level of the side's own violation or, in a call, the level that monitors see; 0 if none
``stance``
    of the United States: 0 disengaged, 1 conditional, 2 committed, 3 not considered
``ramp``, ``in_force``, ``left``
    share of the force that is deployed; whether the framework is in force; days until it lapses (-1: never)
``value``, ``age``, ``attack``
    value of the opportunity; hours since the violation began; hours since it became a major attack
``clock``, ``confirmed``
    hours on the clock of the case; whether a case is open
``tier_1``, ``tier_2``, ``tier_3``, ``tier_4``
    0 not called, 1 arrived, 2 did not arrive, 3 called
``readiness``, ``attention``, ``watched``
    the side's readiness; factor on the cost of being seen; share of the monitoring that is in place
``at_stake``, ``counts``
    share of US backing that a severe breach would cost Ukraine; whether fire alone would count as a breach
``assessed_level``, ``own_level``, ``severity``
    in a reply, the level of Russia's violation and of Ukraine's own; assessed severity, 0 to 1
``standing``, ``unanswered``
    Ukraine's standing with its partners; Russian violence that no partner has responded to, in line-days
``tier``, ``accused``, ``automatic``
    tier of the call from 0; 0 Russia, 1 Ukraine; whether the response is automatic
``posterior``, ``record``
    probability that the accused leadership ordered the breach; its earlier breaches, discounted
``share``, ``expected_share``
    share of the tier's strength committed so far, and the share to be expected by now
``backing``, ``fatigue``, ``at_war``
    US backing, 0 to 1; the coalition's common fatigue; whether the war has resumed
``risk``, ``force``
    risk of direct war if all called states fought; whether the tier and its lead allow combat forces
``leads``, ``again``
    whether the seat leads the tier; whether the tier is called a second time
"""

from __future__ import annotations

from functools import cache
from numbers import Integral
from typing import Any

import numpy as np
from gymnasium import spaces
from numpy.typing import NDArray

from ceasefire.game.decision import Decision
from ceasefire.game.seats import OPTIONS
from environment.data import tables
from environment.engine.compiled_scenario import MAX_TIERS
from environment.errors import BadInput
from environment.frameworks.parts import ENTRY_DAYS
from environment.parameters import schema
from environment.parties import AT_START, CALLED
from environment.state import ATTACK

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
NEVER = -1.0
"""The entry ``left`` of a framework that does not lapse."""
CAPS = {"value": 50.0, "record": 50.0, "at_stake": 10.0}
"""Values at which the entries that have no upper limit in the model are capped."""
YEAR = 365.0
PLACES = {name: place for place, name in enumerate(FEATURES)}

type Observation = dict[str, NDArray[Any]]


@cache
def bounds(days: float | None = None) -> tuple[NDArray[np.float32], NDArray[np.float32]]:
    """Return the lowest and the highest value of each of `FEATURES` in cease-fires of some length, by default any.

    They hold for every seat, framework and setting, and are equal for all horizons up to a year. An agent that was
    trained in one environment can therefore be evaluated in another.
    """

    def most(key: str) -> float:
        return float(schema()[key].max or 0.0)

    days = most("scenario.days") if days is None else max(days, YEAR)
    highest = {
        **dict.fromkeys(("hours", "age", "attack", "clock"), 24 * days),
        **dict.fromkeys(("level", "assessed_level", "own_level"), ATTACK),
        **{f"tier_{k + 1}": CALLED for k in range(MAX_TIERS)},
        "sector": len(tables.sectors()) - 1,
        "stance": AT_START,
        "left": most("entry.signature_day") + ENTRY_DAYS.high + most("entry.term_days"),
        "attention": 1 + most("truce.attention"),
        "unanswered": days,
        "tier": MAX_TIERS - 1,
        "fatigue": most("cohesion.fatigue_highest"),
        **CAPS,
    }
    lowest = {"sector": -1, "left": NEVER}
    return (  # all other entries are switches, shares and probabilities
        np.array([lowest.get(name, 0) for name in FEATURES], np.float32),
        np.array([highest.get(name, 1) for name in FEATURES], np.float32),
    )


def observation_space(days: float | None = None) -> spaces.Dict:
    """Return the space of an ``observation`` vector with its ``action_mask``, for a horizon in days."""
    vector = spaces.Box(*bounds(days), dtype=np.float32)
    return spaces.Dict(observation=vector, action_mask=spaces.Box(0, 1, (ACTIONS,), np.int8))


def observe(decision: Decision | None, days: float | None = None) -> Observation:
    """Return a decision as arrays within ``observation_space(days)``; without a decision, both are zero."""
    values, mask = [0.0] * len(FEATURES), np.zeros(ACTIONS, np.int8)
    if decision is not None:
        values[PLACES[f"is_{decision.kind}"]] = 1.0
        for name, value in decision.situation.items():
            if name == "tiers":
                values[PLACES["tier_1"] : PLACES["tier_1"] + len(value)] = value
            elif name in PLACES:
                values[PLACES[name]] = NEVER if value is None else value
        mask[[OPTIONS[decision.kind].index(option) for option in decision.options]] = 1
    lowest, highest = bounds(days)
    vector = np.minimum(np.maximum(values, lowest), highest).astype(np.float32)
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
