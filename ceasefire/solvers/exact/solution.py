"""Compute the optimal violation policy under a framework, with its value and its outcomes."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from agents.reasoning.policy import SolvedPolicy
from ceasefire.solvers.exact.iteration import IterationResult, Policy, iterate
from ceasefire.solvers.exact.joint import Joint, Side, build
from environment.engine.compiled_scenario import World
from environment.errors import BadInput
from environment.parties import Responder

TOLERANCE = 0.0002
"""Default error tolerance of the solver, as a fraction of the value of shelling that meets no response."""
LEAST = 0.2  # units of utility
COARSER = 5.0


@dataclass(frozen=True)
class Solution:
    """The optimal violator's value under a framework, and its policy."""

    joint: Joint
    result: IterationResult
    rate: float  # discount rate per year

    @property
    def exploitability(self) -> float:
        """The optimal violator's gain, expressed as a constant utility per year with the same present value."""
        return self.result.value * self.rate

    @property
    def bound(self) -> tuple[float, float]:
        """The solver's lower and upper bounds on the optimal violator's yearly gain."""
        return self.result.low * self.rate, self.result.high * self.rate


def solve(
    world: World,
    responders: tuple[Responder, ...],
    tolerance: float | None = None,
    report: Callable[[int, float], None] | None = None,
    coarse: bool = False,
    alone: bool = False,
) -> Solution:
    """Solve the violator's decision problem by value iteration (Puterman 1994, chapters 6 and 11).

    Parameters
    ----------
    world
        A reduced scenario, compiled (`experiments.settings.reduced`).
    responders
        The responding states.
    tolerance
        Half the width of the bound on the value, units of utility; by default a small share of the attainable value.
    coarse
        Whether to use five times the default tolerance.
    alone
        Whether the case of a sector without violation counts as closed (`joint.build`).
    report
        Called after each tick with its number and the width of the bound.

    Raises
    ------
    BadInput
        If the discount rate is not positive.
    NotSolved
        If value iteration does not converge.
    """
    rate = float(world.p.payoff_discount_per_year)
    if rate <= 0.0:
        raise BadInput(
            "payoff.discount_per_year", rate, "a rate above 0, because the undiscounted value is infinite"
        )
    joint = build(world, responders, alone)
    width = tolerance or _tolerance(joint) * (COARSER if coarse else 1.0)
    return Solution(joint, iterate(joint, width, report=report), rate)


def _tolerance(joint: Joint) -> float:
    """Return the default error tolerance, scaled to the value of shelling that meets no response."""
    level = joint.world.level
    best = max(float(side.values.max()) for side in joint.sides)
    flow = max(0.0, best * level["gain"][2] - level["loss"][2]) * 24.0 * 365.0
    return max(LEAST, float(TOLERANCE * flow / joint.world.p.payoff_discount_per_year))


type Ints = NDArray[np.int64]


def as_arrays(joint: Joint, policy: Policy) -> SolvedPolicy:
    """Convert a policy to the look-up tables that Russia's agent reads during a simulation.

    Parameters
    ----------
    joint
        The problem that it solves.
    policy
        Decisions at each review and opportunity.
    """
    states = [_state_keys(side) for side in joint.sides]
    nodes = [_sorted(side.space.node_of) for side in joint.sides]
    sides, sectors = joint.opportunity_sides.tolist(), joint.opportunity_sectors.tolist()
    values = np.array([joint.sides[s].values[i] for s, i in zip(sides, sectors, strict=True)])
    return SolvedPolicy(
        units=np.array(sides, np.int64),
        state_keys=(states[0][0], states[1][0]),
        state_ids=(states[0][1], states[1][1]),
        node_keys=(nodes[0][0], nodes[1][0]),
        node_ids=(nodes[0][1], nodes[1][1]),
        seen=(joint.seen[0].astype(np.int64), joint.seen[1].astype(np.int64)),
        pairs=joint.index.astype(np.int64),
        answers=(_by_slow_state(joint, policy.answers[0]), _by_slow_state(joint, policy.answers[1])),
        orders=_by_slow_state(joint, policy.orders),
        values=values,
        first=joint.world.p.opportunities_first_sector - 1,
        fatigues=len(joint.slow.fatigues),
        readinesses=len(joint.slow.readinesses),
    )


def _by_slow_state(joint: Joint, choices: NDArray[np.int8]) -> NDArray[np.int8]:
    """Expand a decision table to all slow states, filling the unreachable ones with "comply" or "stop"."""
    slow = joint.slow
    size = len(slow.stances) * len(slow.fatigues) * len(slow.readinesses)
    table = np.zeros((*choices.shape[:-1], size), np.int8)
    table[..., slow.numbers] = choices
    return table


def _state_keys(side: Side) -> tuple[Ints, Ints]:
    return _sorted({key: i for key, i in side.space.state_of.items() if not side.violates[i]})


def _sorted(known: dict[int, int]) -> tuple[Ints, Ints]:
    keys = np.array(sorted(known), np.int64)
    return keys, np.array([known[key] for key in keys.tolist()], np.int64)
