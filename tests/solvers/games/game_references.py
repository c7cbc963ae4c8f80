"""Simple solvers and variants of games, against which the product's solvers are tested."""

from __future__ import annotations

import itertools
from typing import Any, NamedTuple

import numpy as np
from scipy.optimize import linprog

from ceasefire.solvers.games.backward import _best, _mean, _perfect
from ceasefire.solvers.games.bimatrix import TOLERANCE
from ceasefire.solvers.games.ceasefire_parameters import Stakes, _checked, shipped_stakes
from ceasefire.solvers.games.flat import Floats
from ceasefire.solvers.games.noisy_commitment import confusion
from ceasefire.solvers.games.tree import Chance, End, Game, Node, end, move, nature, post_order
from environment.errors import BadInput, RunFailed


def all_payoffs(game: Game | Node, limit: int = 10_000) -> tuple[tuple[float, ...], ...]:
    """Return the distinct payoffs of all pure subgame-perfect equilibria, sorted.

    Parameters
    ----------
    game
        As for `subgame_perfect`.
    limit
        Maximum number of combinations of subgame equilibria to examine at one node.

    Raises
    ------
    BadInput
        If the game has imperfect information or exceeds the limit.
    """
    root = _perfect(game)
    payoffs: dict[int, tuple[tuple[float, ...], ...]] = {}
    for node in post_order(root):
        if isinstance(node, End):
            payoffs[id(node)] = (tuple(float(x) for x in node.payoffs),)
            continue
        below = [payoffs[id(branch[-1])] for branch in node.branches]
        here: set[tuple[float, ...]] = set()
        for number, options in enumerate(itertools.product(*below)):
            if number >= limit:
                raise BadInput(
                    "equilibria", f"more than {limit} combinations", "a smaller game, or a higher limit"
                )
            if isinstance(node, Chance):
                here.add(_mean([float(p) for _, p, _ in node.branches], options))
            else:
                here.update(options[i] for i in _best(options, node.player))
        payoffs[id(node)] = tuple(sorted(here))
    return payoffs[id(root)]


class Commitment(NamedTuple):
    """A Stackelberg equilibrium: the leader's mixed strategy, the follower's best response and their payoffs."""

    row: Floats
    answer: int
    payoffs: tuple[float, float]


def stackelberg(a: Floats, b: Floats) -> Commitment:
    """Return the strong Stackelberg equilibrium, by multiple linear programmes (Conitzer and Sandholm 2006).

    The row player commits to a mixed strategy. The column player best-responds, breaking ties in the leader's favour.

    Parameters
    ----------
    a, b
        Payoffs of the leader (rows) and the follower (columns), shape (m, n).

    Raises
    ------
    RunFailed
        No linear programme could be solved.
    """
    a, b = np.atleast_2d(np.asarray(a, float)), np.atleast_2d(np.asarray(b, float))
    m, n = a.shape
    best: Commitment | None = None
    for j in range(n):
        answer = linprog(
            -a[:, j],
            A_ub=(b - b[:, [j]]).T,
            b_ub=np.zeros(n),
            A_eq=np.ones((1, m)),
            b_eq=[1.0],
            method="highs",
        )
        if answer.success and (best is None or -answer.fun > best.payoffs[0] + TOLERANCE):
            best = Commitment(answer.x, j, (-float(answer.fun), float(answer.x @ b[:, j])))
    if best is None:
        raise RunFailed("no Stackelberg equilibrium was found: all linear programmes failed")
    return best


def observed_tree(a: Floats, b: Floats, noise: float, title: str = "A plan seen through noise") -> Game:
    """Return the extensive form of the noisy-commitment game: the leader's plan, the signal, then the response."""
    m, n = np.shape(a)
    signals = confusion(m, noise)

    def answer(plan: int, signal: int) -> Node:
        leaves = {f"action {k + 1}": end(float(a[plan][k]), float(b[plan][k])) for k in range(n)}
        return move(1, f"signal {signal + 1}", leaves)

    plans: dict[str, Node] = {}
    for i in range(m):
        seen = {f"signal {j + 1}": (float(signals[i, j]), answer(i, j)) for j in range(m)}
        plans[f"plan {i + 1}"] = nature(f"signal of plan {i + 1}", seen)
    return Game(title, ("Leader", "Follower"), move(0, "plan", plans))


def stakes_with(**values: float) -> Stakes:
    """Return the game's default parameters with some replaced, as in ``stakes_with(direct_war=0)``."""
    table: dict[str, Any] = shipped_stakes().model_dump(exclude_none=True)
    for name, value in values.items():
        if name not in table:
            raise BadInput("stakes", name, f"one of {', '.join(table)}")
        row = table[name]
        row |= {"value": value, "low": min(row["low"], value), "high": max(row["high"], value)}
    return _checked(table, "stakes")
