"""Value iteration over two units at once, compiled: what reviews are worth, a tick, and the opportunities after it.

At most one unit is in violation, so values are kept in three tables: one for each unit in violation, by value of
the opportunity and slow state, and one for neither. `who` is 0 where the first unit is in violation, 1 the second.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import numba
import numpy as np

from environment.compiler.code_cache import CodeStore
from environment.compiler.kernel import PLAIN, kept

STORE = CodeStore("solver", [Path(__file__)])
# These loops are too slow as plain Python. Where the model is not compiled, they are compiled without the cache.
serial: Callable[..., Any] = partial(numba.njit, error_model="numpy") if PLAIN else partial(kept, store=STORE)
parallel: Callable[..., Any] = serial if PLAIN else partial(kept, store=STORE, parallel=True)

TINY = 1e-12
"""Advantage that an answer must have over one before it in the order: equal answers are not told apart by rounding."""


@parallel
def review(
    rows: Any, pointer: Any, to: Any, calls: Any, survives: Any, reward: Any, combos: Any, collapse: Any,
    where: Any, active: Any, other: Any, place: Any, neither: Any, out: Any, answers: Any, follow: bool,
) -> None:  # fmt: skip
    """What each review is worth: of the best answer, or of the answer that is given.

    Parameters
    ----------
    rows : (n, 2)
        Review and state of the unit without violation.
    pointer, to, calls, survives, reward
        Branches of each review's three answers.
    combos : (calls, Z)
        Chance of each combination of answered calls.
    collapse : (sectors, M)
        What the collapse pays; a branch leads there with minus one less its sector.
    where : (states,)
        Whether a state of the unit is a violation.
    active, other : (states, states of the other)
        Rows of the tables of the unit in violation, and of neither.
    place : (rows, M, Z)
        Worth of the unit in violation.
    neither : (rows, Z)
        Worth of neither, before opportunities.
    out, answers : (n, M, Z)
        Filled: worth and answer; answers are read where `follow`.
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
    """Multiply by the chances, by slow state, of how two sets of calls are answered (0: no calls)."""
    if one > 0:
        for z in range(len(factor)):
            factor[z] *= combos[one, z]
    if two > 0:
        for z in range(len(factor)):
            factor[z] *= combos[two, z]


@parallel
def tick_active(
    rows: Any, mine: Any, theirs: Any, combos: Any, wears: Any, day_to: Any, day_chance: Any, levels: Any, flows: Any,
    gamma: float, seen: Any, reviews: Any, other: Any, neither: Any, out: Any,
) -> None:  # fmt: skip
    """A tick of a unit in violation beside one without.

    Parameters
    ----------
    rows : (n, 2)
        State in violation, and state without.
    mine, theirs : tuple
        Branches of both units: pointer (by state and halted), chance, before, wears, after, reward, survives, to.
    combos : (calls, Z)
        Chance of each combination of answered calls.
    wears : (deliveries, Z, Z)
        What deliveries do to the slow state.
    day_to, day_chance : (level, Z, K)
        A day's transitions of the slow state.
    levels, flows
        By state: its level; and (state, M) what the tick's flow is worth.
    seen : (reviews, states)
        Rows of the table of reviews.
    reviews, neither : (rows, M, Z), (rows, Z)
        What reviews are worth, and two units without violation before the opportunities of an instant.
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
    rows: Any, mine: Any, theirs: Any, combos: Any, wears: Any, day_to: Any, day_chance: Any, gamma: float, other: Any,
    neither: Any, out: Any,
) -> None:  # fmt: skip
    """A tick of two units without violation; parameters as `tick_active`."""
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
    rows: Any, sides: Any, sectors: Any, odds: Any, begin_a: Any, begin_b: Any, active_a: Any, active_b: Any,
    place_a: Any, place_b: Any, after: Any, out: Any, orders: Any, follow: bool,
) -> None:  # fmt: skip
    """What two quiet units are worth before the opportunities of an instant, taken in order of sector.

    Parameters
    ----------
    rows : (n, 2)
        States of the two units.
    sides, sectors : (k,)
        Unit, and sector of it, of each opportunity.
    odds : (k, Z)
        Chance of each.
    begin_a, begin_b : tuple
        By state and sector and level: reward, survival, state begun (-1 where it cannot).
    active_a, active_b
        Rows of the tables of the units in violation.
    after : (rows, Z)
        Worth where no opportunity is taken.
    out, orders
        (rows, Z) and (rows, k, M, Z), filled: worth and level ordered.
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
                        if second:  # noqa: SIM108 - Numba wants one type a name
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
    """Least and greatest difference of two tables."""
    low, high = np.inf, -np.inf
    a, b = new.ravel(), old.ravel()
    for i in range(a.size):
        d = a[i] - b[i]
        low = min(low, d)
        high = max(high, d)
    return low, high


@serial
def reachable(next_a: Any, next_b: Any, starts_a: Any, starts_b: Any, is_a: Any, is_b: Any) -> Any:
    """Pairs of states that can be reached from quiet: (states of the first, states of the second).

    Parameters
    ----------
    next_a, next_b : tuple
        By state, pointer and the states that may be there an instant later.
    starts_a, starts_b : tuple
        By state, pointer and the states that an opportunity may begin.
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
