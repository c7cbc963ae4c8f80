"""Compiled inner loops of value iteration for the violator's decision process.

At most one of the two units (sectors) has a violation, so there are three value tables: one for a violation in each
unit, and one for none. M is the number of opportunity values, and Z that of slow states (US stance, fatigue,
readiness). A review is a point at which the violator decides to stop, continue or escalate.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import numba
import numpy as np

from environment.engine.compiler.code_cache import CodeStore
from environment.engine.compiler.kernel import PLAIN, compile_cached

STORE = CodeStore("solver", [Path(__file__)])
# These loops are too slow as plain Python. Where the model is not compiled, they are compiled without the cache.
serial: Callable[..., Any] = (
    partial(numba.njit, error_model="numpy") if PLAIN else partial(compile_cached, store=STORE)
)
parallel: Callable[..., Any] = serial if PLAIN else partial(compile_cached, store=STORE, parallel=True)

TINY = 1e-12
"""Smallest advantage for which a later action replaces an earlier one, so that rounding error does not break ties."""


@parallel
def review(
    rows: Any,
    pointer: Any,
    to: Any,
    calls: Any,
    survives: Any,
    reward: Any,
    combos: Any,
    collapse: Any,
    where: Any,
    active: Any,
    other: Any,
    place: Any,
    neither: Any,
    out: Any,
    answers: Any,
    follow: bool,
) -> None:
    """Compute the value of each stop-continue-escalate decision, under the best action or a given policy.

    Parameters
    ----------
    rows : (n, 2)
        The decision point, and the state of the unit without a violation.
    pointer, to, calls, survives, reward
        Transitions for each of the three actions.
    combos : (calls, Z)
        Probability of each combination of responses.
    collapse : (sectors, M)
        Payoff of a collapse. A transition to ``-1 - sector`` is a collapse through an attack in that sector.
    where : (states,)
        Whether a state of the unit is a violation.
    active, other : (states, states of the other)
        Row indices into `place` and `neither`.
    place : (rows, M, Z)
        Values of the states with a violation.
    neither : (rows, Z)
        Values of the states without a violation, before opportunities arise.
    out, answers : (n, M, Z)
        Output values and actions. If `follow` is true, the actions are read instead.
    """
    points, size = out.shape[1], out.shape[2]
    for r in numba.prange(len(rows)):
        node, still = rows[r, 0], rows[r, 1]
        worth = np.empty((points, size))
        for answer in range(3):
            first, last = pointer[node * 3 + answer], pointer[node * 3 + answer + 1]
            if first == last:
                continue
            worth[:] = 0.0
            for b in range(first, last):
                chance, target = combos[calls[b]], to[b]
                gain, alive = reward[b], survives[b]
                if target < 0:
                    for m in range(points):
                        for z in range(size):
                            worth[m, z] += chance[z] * (gain + alive * collapse[-1 - target, m])
                elif where[target]:
                    values = place[active[target, still]]
                    for m in range(points):
                        for z in range(size):
                            worth[m, z] += chance[z] * (gain + alive * values[m, z])
                else:
                    flat = neither[other[target, still]]
                    for m in range(points):
                        for z in range(size):
                            worth[m, z] += chance[z] * (gain + alive * flat[z])
            for m in range(points):
                for z in range(size):
                    if follow:
                        if answers[r, m, z] == answer:
                            out[r, m, z] = worth[m, z]
                    elif answer == 0 or worth[m, z] > out[r, m, z] + TINY:
                        out[r, m, z] = worth[m, z]
                        answers[r, m, z] = answer


@serial
def _times(factor: Any, combos: Any, one: int, two: int) -> None:
    """Multiply `factor` in place by the probabilities of two combinations of responses; index 0 means none."""
    if one > 0:
        for z in range(len(factor)):
            factor[z] *= combos[one, z]
    if two > 0:
        for z in range(len(factor)):
            factor[z] *= combos[two, z]


@parallel
def tick_active(
    rows: Any,
    mine: Any,
    theirs: Any,
    combos: Any,
    wears: Any,
    day_to: Any,
    day_chance: Any,
    levels: Any,
    flows: Any,
    gamma: float,
    seen: Any,
    reviews: Any,
    other: Any,
    neither: Any,
    out: Any,
) -> None:
    """Compute the one-day Bellman update for the states in which one sector has a violation.

    Parameters
    ----------
    rows : (n, 2)
        The states of the units with and without the violation.
    mine, theirs : tuple
        Branches of both units: pointer (by state and halted), chance, before, wears, after, reward, survives, to.
    combos : (calls, Z)
        Probability of each combination of responses.
    wears : (deliveries, Z, Z)
        Transitions of the slow state caused by fatigue from responses.
    day_to, day_chance : (level, Z, K)
        A day's transitions of the slow state.
    levels, flows
        Each state's violation level, and its (state, M) reward for one day.
    seen : (reviews, states)
        Rows of the table of reviews.
    reviews, neither : (rows, M, Z), (rows, Z)
        Values of the decision points, and of the states without a violation before opportunities arise.
    """
    points, size = out.shape[1], out.shape[2]
    pointer, chance, before, wearing, after, reward, survives, to = mine
    pointer2, chance2, before2, wearing2, after2, reward2, _, to2 = theirs
    for r in numba.prange(len(rows)):
        state, still = rows[r, 0], rows[r, 1]
        for m in range(points):
            for z in range(size):
                out[r, m, z] = flows[state, m]
        acc, factor, late = np.empty((points, size)), np.empty(size), np.empty(size)
        for halted in range(2):
            first, last = pointer[state * 2 + halted], pointer[state * 2 + halted + 1]
            if first == last:
                continue
            acc[:] = 0.0
            for b in range(first, last):
                for c in range(pointer2[still * 2], pointer2[still * 2 + 1]):
                    n, gain, alive = wearing[b] + wearing2[c], reward[b] + reward2[c], survives[b]
                    both, resting = chance[b] * chance2[c], -1 - to2[c]
                    flat = to[b] < 0
                    row = other[-1 - to[b], resting] if flat else seen[to[b], resting]
                    if n == 0:
                        factor[:] = both
                        _times(factor, combos, before[b], before2[c])
                        _times(factor, combos, after[b], after2[c])
                        for m in range(points):
                            for z in range(size):
                                value = neither[row, z] if flat else reviews[row, m, z]
                                acc[m, z] += factor[z] * (gain + alive * value)
                        continue
                    factor[:] = both
                    late[:] = 1.0
                    _times(factor, combos, before[b], before2[c])
                    _times(late, combos, after[b], after2[c])
                    for m in range(points):
                        for z in range(size):
                            total = 0.0
                            for z2 in range(size):
                                if wears[n, z, z2] > 0.0:
                                    value = neither[row, z2] if flat else reviews[row, m, z2]
                                    total += wears[n, z, z2] * late[z2] * (gain + alive * value)
                            acc[m, z] += factor[z] * total
            level = 0 if halted else levels[state]
            for m in range(points):
                for z in range(size):
                    total = 0.0
                    for k in range(day_to.shape[2]):
                        total += day_chance[level, z, k] * acc[m, day_to[level, z, k]]
                    out[r, m, z] += gamma * total


@parallel
def tick_quiet(
    rows: Any,
    mine: Any,
    theirs: Any,
    combos: Any,
    wears: Any,
    day_to: Any,
    day_chance: Any,
    gamma: float,
    other: Any,
    neither: Any,
    out: Any,
) -> None:
    """Compute the one-day Bellman update for the states without a violation; see `tick_active` for the arguments."""
    size = out.shape[1]
    pointer, chance, before, wearing, after, reward, _, to = mine
    pointer2, chance2, before2, wearing2, after2, reward2, _, to2 = theirs
    for r in numba.prange(len(rows)):
        a, b = rows[r, 0], rows[r, 1]
        acc, factor, late = np.zeros(size), np.empty(size), np.empty(size)
        for i in range(pointer[a * 2], pointer[a * 2 + 1]):
            for j in range(pointer2[b * 2], pointer2[b * 2 + 1]):
                n, gain = wearing[i] + wearing2[j], reward[i] + reward2[j]
                row = other[-1 - to[i], -1 - to2[j]]
                factor[:] = chance[i] * chance2[j]
                late[:] = 1.0
                _times(factor, combos, before[i], before2[j])
                _times(late, combos, after[i], after2[j])
                for z in range(size):
                    if n == 0:
                        acc[z] += factor[z] * late[z] * (gain + neither[row, z])
                        continue
                    for z2 in range(size):
                        if wears[n, z, z2] > 0.0:
                            acc[z] += factor[z] * wears[n, z, z2] * late[z2] * (gain + neither[row, z2])
        for z in range(size):
            total = 0.0
            for k in range(day_to.shape[2]):
                total += day_chance[0, z, k] * acc[day_to[0, z, k]]
            out[r, z] = gamma * total


@parallel
def opportunities(
    rows: Any,
    sides: Any,
    sectors: Any,
    odds: Any,
    begin_a: Any,
    begin_b: Any,
    active_a: Any,
    active_b: Any,
    place_a: Any,
    place_b: Any,
    after: Any,
    out: Any,
    orders: Any,
    follow: bool,
) -> None:
    """Compute the value of each quiet state before the day's opportunities, and the level to order at each.

    Parameters
    ----------
    rows : (n, 2)
        States of the two units.
    sides, sectors : (k,)
        Unit, and sector of it, of each opportunity.
    odds : (k, Z)
        Probability of each opportunity.
    begin_a, begin_b : tuple
        By state and sector and level: reward, survival, state begun (-1 where it cannot).
    active_a, active_b
        Rows of the tables of the units in violation.
    after : (rows, Z)
        Values if no opportunity is taken.
    out, orders
        Output values (rows, Z) and levels ordered (rows, k, M, Z).
    """
    size, points = out.shape[1], orders.shape[2]
    for r in numba.prange(len(rows)):
        a, b = rows[r, 0], rows[r, 1]
        worth = np.empty(size)
        for z in range(size):
            worth[z] = after[r, z]
        for k in range(len(sides) - 1, -1, -1):
            second = sides[k] == 1
            state = b if second else a
            reward, survives, begun = begin_b if second else begin_a
            for z in range(size):
                p = odds[k, z]
                taken = 0.0
                for m in range(points):
                    best, order = worth[z], 0
                    if follow:
                        order = orders[r, k, m, z]
                    for level in range(1, 6):
                        if follow and level != order:
                            continue
                        start = begun[state, sectors[k], level - 1]
                        if start < 0:
                            continue
                        if second:  # noqa: SIM108 - Numba needs one type per variable
                            value = place_b[active_b[start, a], m, z]
                        else:
                            value = place_a[active_a[start, b], m, z]
                        value = (
                            reward[state, sectors[k], level - 1]
                            + survives[state, sectors[k], level - 1] * value
                        )
                        if follow or value > best + TINY:
                            best, order = value, level
                    orders[r, k, m, z] = order
                    taken += best
                worth[z] = (1.0 - p) * worth[z] + p * taken / points
        for z in range(size):
            out[r, z] = worth[z]


@serial
def spread(new: Any, old: Any) -> tuple[float, float]:
    """Return the minimum and maximum of ``new - old``."""
    low, high = np.inf, -np.inf
    a, b = new.ravel(), old.ravel()
    for i in range(a.size):
        d = a[i] - b[i]
        low = min(low, d)
        high = max(high, d)
    return low, high


@serial
def reachable(next_a: Any, next_b: Any, starts_a: Any, starts_b: Any, is_a: Any, is_b: Any) -> Any:
    """Return a Boolean matrix of the pairs of sector states that are reachable from the initial quiet state.

    Parameters
    ----------
    next_a, next_b : tuple
        Each state's successors after one day, in compressed sparse row form.
    starts_a, starts_b : tuple
        Each state's successors when a violation starts, in the same form.
    is_a, is_b
        Whether a state is a violation.
    """
    found = np.zeros((len(is_a), len(is_b)), np.bool_)
    todo = np.empty((found.size, 2), np.int32)
    todo[0] = 0
    found[0, 0] = True
    count = 1
    while count > 0:
        count -= 1
        a, b = todo[count, 0], todo[count, 1]
        if not is_a[a] and not is_b[b]:
            for i in range(starts_a[0][a], starts_a[0][a + 1]):
                x = starts_a[1][i]
                if not found[x, b]:
                    found[x, b] = True
                    todo[count] = x, b
                    count += 1
            for i in range(starts_b[0][b], starts_b[0][b + 1]):
                y = starts_b[1][i]
                if not found[a, y]:
                    found[a, y] = True
                    todo[count] = a, y
                    count += 1
        for i in range(next_a[0][a], next_a[0][a + 1]):
            for j in range(next_b[0][b], next_b[0][b + 1]):
                x, y = next_a[1][i], next_b[1][j]
                if not found[x, y]:
                    found[x, y] = True
                    todo[count] = x, y
                    count += 1
    return found
