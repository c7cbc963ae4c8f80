"""Agent quantal response (logit) equilibrium of any tree: McKelvey and Palfrey 1998, traced as in Turocy 2005.

At every information set, the log-odds of two actions equal lambda times the difference in their expected payoffs. The
principal branch starts from uniform play at lambda = 0 and is traced by arc-length continuation, so it may turn back.
The first point that reaches the requested lambda is returned. As lambda grows, it approaches a sequential equilibrium.
"""

from __future__ import annotations

import math
from typing import Any, NamedTuple

import numpy as np
from scipy import sparse
from scipy.sparse.linalg import splu

from ceasefire.solvers.games.flat import Flat, Floats
from ceasefire.solvers.games.profiles import action_values
from environment.errors import BadInput

TINY = 1e-30
"""Step of the complex-step derivative: exact to rounding, since nothing is subtracted."""
CONVERGED = 1e-10
MOST_STEPS = 2000
FIRST_STEP, LEAST_STEP, GROWTH = 0.05, 1e-7, 1.6
NEWTON_STEPS = 8
DENSE = 60
"""Largest number of unknowns for which the dense linear solver is used."""
LEAST_COSINE = 0.8
"""Minimum cosine between successive continuation steps; a sharper turn halves the step size."""


class Logit(NamedTuple):
    """A logit equilibrium at one lambda."""

    precision: float  # lambda, per unit of payoff
    behaviour: Floats  # (S,)


class _System:
    """The logit equilibrium equations, in log-odds relative to each information set's first action."""

    def __init__(self, flat: Flat) -> None:
        self.flat = flat
        self.choices = np.flatnonzero(flat.of_set >= 0)
        self.starts = np.array([s.first for s in flat.sets], np.int64)
        self.first = np.array([flat.sets[i].first if i >= 0 else 0 for i in flat.of_set])
        self.free = np.array([c for c in self.choices if c != self.first[c]], np.int64)
        self.cuts = self.starts - flat.players

    def behaviour(self, odds: Any) -> Any:
        """Convert log-odds to action probabilities by a softmax within each information set."""
        full = np.zeros((self.flat.size, *odds.shape[1:]), odds.dtype)
        full[self.free] = odds
        mine = full[self.flat.players :]
        owner = self.flat.of_set[self.flat.players :]
        top = np.maximum.reduceat(mine.real, self.cuts, axis=0)
        odds_of = np.exp(mine - top[owner])
        total = np.add.reduceat(odds_of, self.cuts, axis=0)
        full[: self.flat.players] = 1.0
        full[self.flat.players :] = odds_of / total[owner]
        return full

    def gains(self, odds: Any) -> Any:
        """Return each action's expected payoff minus that of the first action in its information set."""
        with np.errstate(all="ignore"):  # callers check for the NaNs that underflow causes
            worth = action_values(self.flat, self.behaviour(odds))
            return worth[self.free] - worth[self.first[self.free]]

    def jacobian(self, odds: Floats, precision: float) -> Floats:
        """Return the Jacobian of the equilibrium equations with respect to the log-odds."""
        size = len(odds)
        moved = odds[:, None] + 1j * TINY * np.eye(size)
        jacobian: Floats = np.eye(size) - precision * self.gains(moved).imag / TINY
        return jacobian


def logit_limit(flat: Flat, most: float) -> Logit:
    """Return the logit equilibrium at precision `most`, or at the highest precision that can be reached numerically.

    Parameters
    ----------
    flat
        The game.
    most
        The target precision (lambda), per unit of payoff.

    Returns
    -------
    Logit
        Its `precision` is below `most` if probabilities underflow first.

    Raises
    ------
    BadInput
        If the precision is negative or infinite.
    """
    if not 0.0 <= most < math.inf:
        raise BadInput("lambda", most, "a number from 0 up")
    system = _System(flat)
    if not len(system.free) or most == 0.0:
        return Logit(most, flat.uniform())
    point = _follow(system, most)
    odds, reached = point[:-1], float(point[-1])
    return Logit(reached, system.behaviour(odds))


def _follow(system: _System, target: float) -> Floats:
    """Trace the equilibrium branch towards the target precision, and return the point reached."""
    point = np.zeros(len(system.free) + 1)
    upwards = np.append(np.zeros(len(system.free)), 1.0)
    ahead = _tangent(system, point, upwards)
    assert ahead is not None, "at lambda 0 the system is the identity"
    step = FIRST_STEP * min(1.0, target)
    for _ in range(MOST_STEPS):
        corrected = _correct(system, point + step * ahead, ahead)
        after = None if corrected is None else _tangent(system, corrected, ahead)
        settled = None
        if corrected is not None and corrected[-1] >= target:
            share = (target - point[-1]) / (corrected[-1] - point[-1])
            settled = _settle(system, point + share * (corrected - point), target)
        if settled is not None:
            return settled
        if (
            corrected is None
            or after is None
            or corrected[-1] >= target
            or float(after @ ahead) < LEAST_COSINE
        ):
            step *= 0.5
            if step < LEAST_STEP:
                break
        else:
            point, ahead, step = corrected, after, step * GROWTH
    return point


def _tangent(system: _System, point: Floats, before: Floats) -> Floats | None:
    """Return the unit tangent of the equilibrium branch, oriented like `before`, or None if it is singular."""
    odds, precision = point[:-1], float(point[-1])
    matrix = np.vstack([_rows(system, odds, precision), before])
    direction = _solved(matrix, np.append(np.zeros(len(odds)), 1.0))
    return None if direction is None else direction / np.linalg.norm(direction)


def _solved(matrix: Floats, right: Floats) -> Floats | None:
    """Solve a linear system, returning None if it is numerically singular.

    Large systems use a sparse solver, which also avoids the thread contention of dense solvers on a busy machine.
    """
    try:
        solution: Floats = (
            splu(sparse.csc_array(matrix)).solve(right)
            if len(right) > DENSE
            else np.linalg.solve(matrix, right)
        )
    except (np.linalg.LinAlgError, RuntimeError):  # the latter: exactly singular
        return None
    return solution if np.isfinite(solution).all() else None


def _rows(system: _System, odds: Floats, precision: float) -> Floats:
    """Return the Jacobian of the equilibrium equations with respect to the log-odds and the precision."""
    derivatives: Floats = np.hstack([system.jacobian(odds, precision), -system.gains(odds)[:, None]])
    return derivatives


def _correct(system: _System, guess: Floats, ahead: Floats) -> Floats | None:
    """Project a predicted point onto the equilibrium branch by Newton's method; return None if that fails."""
    point = guess.copy()
    for _ in range(NEWTON_STEPS):
        odds, precision = point[:-1], float(point[-1])
        off = np.append(odds - precision * system.gains(odds), ahead @ (point - guess))
        if not np.isfinite(off).all():
            return None
        scale = 1.0 + float(np.abs(odds).max())
        if float(np.abs(off).max()) <= CONVERGED * scale:
            return point
        change = _solved(np.vstack([_rows(system, odds, precision), ahead]), off)
        if change is None:
            return None
        point = point - change
    return None


def _settle(system: _System, guess: Floats, target: float) -> Floats | None:
    """Solve for the equilibrium at a fixed precision by Newton's method; return None if that fails."""
    odds = guess[:-1].copy()
    for _ in range(4 * NEWTON_STEPS):
        off = odds - target * system.gains(odds)
        if not np.isfinite(off).all():
            return None
        if float(np.abs(off).max()) <= CONVERGED * (1.0 + float(np.abs(odds).max())):
            return np.append(odds, target)
        change = _solved(system.jacobian(odds, target), off)
        if change is None:
            return None
        odds = odds - change
    return None
