"""The value of a two-player zero-sum game by the sequence-form linear programme (Koller, Megiddo, von Stengel 1996)."""

from __future__ import annotations

from typing import Any, NamedTuple

import numpy as np
from scipy import sparse
from scipy.optimize import linprog

from ceasefire.solvers.games.flat import Flat, Floats
from environment.errors import BadInput, RunFailed

SUM_TOLERANCE = 1e-9


class ZeroSum(NamedTuple):
    """Value to the first player, and a strategy of each that secures it."""

    value: float
    behaviour: Floats  # (S,)


def zero_sum(flat: Flat) -> ZeroSum:
    """Solve a two-player game whose payoffs sum to one constant.

    Parameters
    ----------
    flat
        The game.

    Raises
    ------
    BadInput
        Not two players, or payoffs that do not sum to a constant.
    RunFailed
        The linear programme could not be solved.
    """
    totals = flat.payoffs.sum(axis=1)
    if flat.players != 2 or np.ptp(totals) > SUM_TOLERANCE * max(1.0, float(np.abs(totals).max())):
        raise BadInput("game", flat.game.title, "two players whose payoffs sum to one constant at every leaf")
    first, second = _own(flat, 0), _own(flat, 1)
    where = {int(s): i for own in (first, second) for i, s in enumerate(own)}
    rows, columns = ([where[int(s)] for s in flat.last[:, i]] for i in (0, 1))
    worth = sparse.csr_array(
        (flat.chance * flat.payoffs[:, 0], (rows, columns)), shape=(len(first), len(second))
    )
    value, x = _secured(worth, _flow(flat, 0, first), _flow(flat, 1, second))
    _, y = _secured(-worth.T, _flow(flat, 1, second), _flow(flat, 0, first))
    plan = np.ones(flat.size)
    plan[first], plan[second] = x, y
    return ZeroSum(value, _behaviour(flat, plan))


def _own(flat: Flat, player: int) -> Any:
    """Return the indices of a player's sequences, starting with the empty one."""
    mine = [s for s in range(flat.size) if flat.of_set[s] >= 0 and flat.sets[flat.of_set[s]].player == player]
    return np.array([player, *mine], np.int64)


def _flow(flat: Flat, player: int, own: Any) -> Any:
    """Return the matrix of flow constraints that a player's realisation plan must satisfy."""
    where = {int(s): i for i, s in enumerate(own)}
    entries = [(0, 0, 1.0)]
    row = 0
    for each in flat.sets:
        if each.player == player:
            row += 1
            entries.append((row, where[each.before], -1.0))
            entries.extend((row, where[each.first + i], 1.0) for i in range(len(each.actions)))
    i, j, x = zip(*entries, strict=True)
    return sparse.csr_array((x, (i, j)), shape=(row + 1, len(own)))


def _secured(worth: Any, mine: Any, theirs: Any) -> tuple[float, Floats]:
    """Return the maximin value and realisation plan, by dualising the opponent's minimisation."""
    sequences, rows = mine.shape[1], theirs.shape[0]
    cost = np.zeros(sequences + rows)
    cost[sequences] = -1.0
    found = linprog(
        cost,
        A_ub=sparse.hstack([-worth.T, theirs.T]).tocsr(),
        b_ub=np.zeros(theirs.shape[1]),
        A_eq=sparse.hstack([mine, sparse.csr_array((mine.shape[0], rows))]).tocsr(),
        b_eq=np.append(1.0, np.zeros(mine.shape[0] - 1)),
        bounds=[(0.0, None)] * sequences + [(None, None)] * rows,
        method="highs",
    )
    if not found.success:
        raise RunFailed(f"the linear programme of a zero-sum game was not solved: {found.message}")
    return -float(found.fun), np.maximum(found.x[:sequences], 0.0)


def _behaviour(flat: Flat, plan: Floats) -> Floats:
    """Convert a realisation plan to action probabilities, uniform at unreachable information sets."""
    found = flat.uniform()
    for each in flat.sets:
        total = plan[each.span].sum()
        if total > 1e-12:
            found[each.span] = plan[each.span] / total
    return found
