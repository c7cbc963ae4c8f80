"""The family of Russian policies that is searched: ten adjustments to the built-in agent's decisions."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

from agents.reasoning.ladder import ATTACK, INCURSION, STRIKE
from environment.engine.compiled_scenario import RUSSIA, Packed
from environment.parties import ESCALATE, PERSIST

DIGITS = 3
"""Significant digits of a policy's numbers, so that a stored policy is exactly the one that was simulated."""


class Policy(NamedTuple):
    """Adjustments to the decisions of the built-in Russia. The defaults leave them unchanged.

    A policy sees only what the built-in agent sees, and does not know when the simulation ends. It changes Russia's
    choices, not its payoffs. Renouncing the cease-fire is left to the built-in rule.

    Attributes
    ----------
    precision : float
        Factor on the precision of its choices.
    response_odds : float
        Factor on the odds that it gives to each tier's response.
    value : float
        Factor on the value of an opportunity.
    collapse : float
        Utility added to a major attack that ends the cease-fire.
    fire, strike, incursion, attack : float
        Utility added to ordering fire or shelling, deep strikes, an incursion and a major attack. Escalating gets the
        difference between the two levels.
    persist_fire, persist_ground : float
        Utility added to continuing or escalating fire and deep strikes, and fighting on the ground.
    """

    precision: float = 1.0
    response_odds: float = 1.0
    value: float = 1.0
    collapse: float = 0.0
    fire: float = 0.0
    strike: float = 0.0
    incursion: float = 0.0
    attack: float = 0.0
    persist_fire: float = 0.0
    persist_ground: float = 0.0


FACTORS = ("precision", "response_odds", "value")
STEPS = Policy(4.0, 4.0, 1.15, 200.0, 2.0, 5.0, 10.0, 25.0, 2.0, 10.0)
"""The size of one optimiser step in each policy parameter: a multiplier for `FACTORS`, otherwise utility."""


def policy_at(point: Sequence[float]) -> Policy:
    """Return the policy at a point of the search space, whose origin is the built-in agent."""
    numbers = (
        step**x if name in FACTORS else step * x
        for name, step, x in zip(Policy._fields, STEPS, point, strict=True)
    )
    return Policy(*(float(f"{number:.{DIGITS}g}") + 0.0 for number in numbers))


def adopt(record: Any, policy: Policy) -> None:
    """Write a policy into the record of a leadership that follows the built-in rule, before its run begins."""
    order = np.array([0.0, policy.fire, policy.fire, policy.strike, policy.incursion, policy.attack])
    bias = np.zeros((ATTACK + 1, ATTACK + 1))
    bias[0] = order
    bias[1 : STRIKE + 1, PERSIST], bias[INCURSION:, PERSIST] = policy.persist_fire, policy.persist_ground
    bias[1:ATTACK, ESCALATE] = bias[1:ATTACK, PERSIST] + np.diff(order)[1:]
    record["adjusted"], record["option_bias"] = True, bias
    record["response_odds"], record["value_factor"] = policy.response_odds, policy.value
    record["collapse_bias"] = policy.collapse
    record["kinds"]["precision"] *= policy.precision


def with_policy(records: Packed, policy: Policy) -> Packed:
    """Return a copy of a packed scenario in which Russia follows a policy."""
    leaders = records.leaders.view(np.uint8).copy().view(records.leaders.dtype)  # bytes are copied faster
    adopt(leaders[RUSSIA], policy)
    return records._replace(parties={**records.parties, "leaders": leaders})
