"""Value iteration with error bounds, for the optimal policy or for a given one."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import numba
import numpy as np
from numpy.typing import NDArray

from ceasefire.solvers.exact import kernels
from ceasefire.solvers.exact.joint import NOTHING, UTILITY, Joint, core
from environment.errors import CeasefireError

type Floats = NDArray[np.float64]
type Choices = NDArray[np.int8]

CYCLE = 15  # iterations between extrapolation steps
PATIENCE = 2000  # maximum number of iterations


class NotSolved(CeasefireError):
    """Raised when value iteration does not converge to the requested tolerance."""


@dataclass
class Policy:
    """The violator's decision tables: whether to start a violation, and whether to stop, continue or escalate it."""

    answers: tuple[Choices, Choices]  # (review pairs, M, Z): stop, persist, escalate
    orders: Choices  # (quiet pairs, opportunity, M, Z): level

    @classmethod
    def blank(cls, joint: Joint) -> Policy:
        """Return the policy that never violates."""
        size, points = joint.slow.size, joint.points
        answers = tuple(np.zeros((len(rows), points, size), np.int8) for rows in joint.reviews)
        shape = (len(joint.rows[2]), len(joint.opportunity_sides), points, size)
        return cls((answers[0], answers[1]), np.zeros(shape, np.int8))


@dataclass
class Values:
    """The value function, in separate tables for states with a violation, quiet states and decision points."""

    places: tuple[Floats, Floats]  # (pairs, M, Z): a unit in violation
    neither: Floats  # (pairs, Z)
    reviews: tuple[Floats, Floats]
    before: Floats  # (pairs, Z): neither, before the opportunities


@dataclass(frozen=True)
class IterationResult:
    """The result of value iteration: the initial state's value with bounds, the value function and the policy."""

    value: float
    low: float
    high: float
    ticks: int
    values: Values
    policy: Policy


def _blank(joint: Joint) -> Values:
    size, points = joint.slow.size, joint.points
    places = tuple(np.zeros((len(rows), points, size)) for rows in joint.rows[:2])
    reviews = tuple(np.zeros((len(rows), points, size)) for rows in joint.reviews)
    neither = np.zeros((len(joint.rows[2]), size))
    return Values((places[0], places[1]), neither, (reviews[0], reviews[1]), np.zeros_like(neither))


def step(joint: Joint, old: Values, new: Values, policy: Policy, component: int, follow: bool) -> None:
    """Apply one Bellman update, covering one day, and write the result into `new`.

    Parameters
    ----------
    joint
        The problem.
    old, new
        Values after the tick, and those to be filled.
    policy
        Followed if `follow`, else filled with the optimal decisions.
    component
        The reward to accumulate: `UTILITY` or `NOTHING`.
    """
    sides, slow = joint.sides, joint.slow
    flipped = joint.index.T
    begins = [(side.begins[0][component], side.begins[1], side.begins[2]) for side in sides]
    taken: Any = kernels.opportunities  # Numba's stubs do not know how it is called
    taken(
        joint.rows[2],
        joint.opportunity_sides,
        joint.opportunity_sectors,
        joint.odds,
        *begins,
        joint.index,
        flipped,
        *old.places,
        old.neither,
        old.before,
        policy.orders,
        follow,
    )
    for i in (0, 1):
        own, other = sides[i], sides[1 - i]
        index = joint.index if i == 0 else flipped
        if len(joint.rows[i]) == 0:
            continue
        b = own.answers
        kernels.review(
            joint.reviews[i],
            b.pointer,
            b.to,
            b.after,
            b.survives,
            b.reward[component],
            joint.combos,
            own.collapse[component],
            own.violates,
            index,
            index,
            old.places[i],
            old.before,
            old.reviews[i],
            policy.answers[i],
            follow,
        )
        kernels.tick_active(
            joint.rows[i],
            own.ticks.of(component),
            other.ticks.of(component),
            joint.combos,
            slow.wear,
            slow.day_to,
            slow.day_chance,
            own.levels,
            own.flows[component],
            joint.gamma,
            joint.seen[i],
            old.reviews[i],
            index,
            old.before,
            new.places[i],
        )
    kernels.tick_quiet(
        joint.rows[2],
        sides[0].ticks.of(component),
        sides[1].ticks.of(component),
        joint.combos,
        slow.wear,
        slow.day_to,
        slow.day_chance,
        joint.gamma,
        joint.index,
        old.before,
        new.neither,
    )


def iterate(
    joint: Joint,
    tolerance: float,
    policy: Policy | None = None,
    report: Callable[[int, float], None] | None = None,
) -> IterationResult:
    """Run value iteration until the initial state's value is within `tolerance`, and return the result.

    The bounds are MacQueen's (1966): if an update changes every value by between a and b, the solution differs from
    the current value by between g/(1-g) min(a, 0) and g/(1-g) max(b, 0), where g is the daily discount factor.
    Extrapolation speeds up convergence, but the bounds always come from an ordinary update.

    Parameters
    ----------
    joint
        The problem.
    tolerance
        Half the width of the bound at the start, in units of utility.
    policy
        Policy to evaluate; by default the optimal one is computed.

    Raises
    ------
    NotSolved
        If the tolerance is not reached within `PATIENCE` iterations.
    """
    follow = policy is not None
    chosen = policy or Policy.blank(joint)
    old, new = _blank(joint), _blank(joint)
    start, slow = joint.index[0, 0], _Extrapolator(joint)
    factor = joint.gamma / (1.0 - joint.gamma)
    begun = old.neither[start].copy()
    for tick in range(1, PATIENCE + 1):
        step(joint, old, new, chosen, UTILITY, follow)
        tables = zip((*new.places, new.neither), (*old.places, old.neither), strict=True)
        edges = [kernels.spread(a, b) for a, b in tables if a.size]
        low, high = min(e[0] for e in edges), max(e[1] for e in edges)
        value = float(new.neither[start, joint.slow.first])
        width = factor * (max(high, 0.0) - min(low, 0.0)) / 2.0
        if report:
            report(tick, width)
        if width <= tolerance:
            return IterationResult(
                value, value + factor * min(low, 0.0), value + factor * max(high, 0.0), tick, new, chosen
            )
        if tick % CYCLE == 0:
            shift = slow.shift(chosen, new.neither[start] - begun)
            for table in (*new.places, new.neither):
                table += shift
            begun = new.neither[start].copy()
        old, new = new, old
        new.reviews, new.before = old.reviews, old.before
    raise NotSolved(f"value iteration did not converge in {PATIENCE} iterations: use a larger tolerance")


@contextmanager
def one_thread() -> Iterator[None]:
    """Run Numba on one thread, which is faster for small tables."""
    before = numba.get_num_threads()
    numba.set_num_threads(1)
    try:
        yield
    finally:
        numba.set_num_threads(before)


class _Extrapolator:
    """Accelerates value iteration by extrapolating over the slow variables (US stance, fatigue, readiness).

    A cycle of updates acts linearly on an offset that depends only on these variables. That linear map is measured on
    the smaller core problem, and the values are moved to its fixed point.
    """

    def __init__(self, joint: Joint) -> None:
        self.joint, self.core = joint, core(joint)
        self.shapes = np.eye(joint.slow.size)
        self.before, self.after = _blank(self.core), _blank(self.core)

    def shift(self, policy: Policy, moved: Floats) -> Floats:
        """Return the offset to add to the values in each slow state, given their change over the last cycle."""
        beside = self._policy(policy)
        reached = np.array([self._passed(beside, shape) for shape in self.shapes.T]).T
        weights, *_ = np.linalg.lstsq(self.shapes - reached, moved, rcond=None)
        change: Floats = reached @ weights
        return change

    def _policy(self, policy: Policy) -> Policy:
        """Restrict a policy to the states in which the other sector is quiet and has no open case."""
        seen, index = self.joint.seen, self.joint.index
        answers = tuple(policy.answers[i][np.maximum(seen[i][:, 0], 0)] for i in (0, 1))
        quiet = self.core.rows[2]
        return Policy((answers[0], answers[1]), policy.orders[np.maximum(index[quiet[:, 0], quiet[:, 1]], 0)])

    def _passed(self, policy: Policy, shape: Floats) -> Floats:
        old, new = self.before, self.after
        for table in (*old.places, old.neither):
            table[:] = shape
        with one_thread():
            for _ in range(CYCLE):
                step(self.core, old, new, policy, NOTHING, True)
                old, new = new, old
                new.reviews, new.before = old.reviews, old.before
        reached: Floats = old.neither[self.core.index[0, 0]].copy()
        return reached
