"""Strong Stackelberg equilibria of extensive-form games, by mixed-integer programming (Bosansky and Cermak 2015).

The leader commits to a behavioural strategy, and the follower best-responds, breaking ties in the leader's favour.
The variables are both realisation plans and the probability of each leaf. The follower's plan is pure, and
complementary slackness makes it a best response.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import numpy as np
from scipy import sparse
from scipy.optimize import Bounds, LinearConstraint, milp

from ceasefire.solvers.games.flat import Flat, Floats
from ceasefire.solvers.games.profiles import best_response, expected, responding
from environment.errors import BadInput, RunFailed

GAP = 1e-9
"""Relative optimality gap at which the mixed-integer solver stops."""


class Announced(NamedTuple):
    """A leader's committed strategy and the follower's best response, with both players' payoffs."""

    payoffs: tuple[float, ...]  # of each player
    behaviour: Floats  # (S,) the leader's announced strategy and the follower's answer


def answered(flat: Flat, behaviour: Floats, leader: int) -> Announced:
    """Return the outcome when the follower best-responds to a committed strategy, with ties in the leader's favour.

    Parameters
    ----------
    flat
        A game of two players.
    behaviour
        The leader's strategy, shape (S,); the other's part is not read.
    leader
        Index of the player who commits, 0 or 1.
    """
    reply = best_response(flat, behaviour, 1 - leader, favour=leader)
    both = responding(flat, behaviour, reply.choices)
    return Announced(tuple(map(float, expected(flat, both))), both)


def best_announced(flat: Flat, leader: int) -> Announced:
    """Return the strong Stackelberg equilibrium: the leader's optimal commitment and the follower's response.

    Parameters
    ----------
    flat
        A game of two players.
    leader
        Index of the player who commits, 0 or 1.

    Raises
    ------
    BadInput
        If the game does not have two players, or `leader` is invalid.
    RunFailed
        The programme was not solved.
    """
    if flat.players != 2 or leader not in (0, 1):
        raise BadInput("game", flat.game.title, "two players, of whom one announces (0 or 1)")
    layout = _Layout(flat, leader)
    parts = [*_plans(layout), _values(layout), _slacks(layout), *_leaves(layout)]
    cost = np.zeros(layout.size)
    cost[layout.leaf :] = -flat.chance * flat.payoffs[:, leader]
    optimum = milp(
        cost,
        constraints=parts,
        integrality=layout.integrality(),
        bounds=layout.bounds(),
        options={"mip_rel_gap": GAP},
    )
    if optimum.x is None:
        raise RunFailed(f"the optimal commitment could not be computed: {optimum.message}")
    behaviour = flat.uniform()
    for each in flat.sets:
        plan = np.maximum(optimum.x[layout.plan + each.first :][: len(each.actions)], 0.0)
        if each.player == leader and plan.sum() > 1e-9:
            behaviour[each.span] = plan / plan.sum()
        elif each.player != leader:
            behaviour[each.span] = 0.0
            behaviour[each.first + int(np.argmax(plan))] = 1.0
    return Announced(tuple(map(float, expected(flat, behaviour))), behaviour)


class _Layout:
    """The positions of the programme's variables: realisation plans, slacks, information-set values and leaves."""

    def __init__(self, flat: Flat, leader: int) -> None:
        self.flat, self.leader, self.follower = flat, leader, 1 - leader
        self.plan, self.slack = 0, flat.size
        self.value = 2 * flat.size
        self.mine = [i for i, s in enumerate(flat.sets) if s.player == self.follower]
        self.where = {i: self.value + 1 + k for k, i in enumerate(self.mine)}  # the first is the whole game
        self.leaf = self.value + 1 + len(self.mine)
        self.size = self.leaf + len(flat.chance)
        self.range = float(np.ptp(flat.payoffs[:, self.follower])) + 1.0

    def integrality(self) -> Any:
        """Return flags that mark the follower's realisation plan as the integer variables."""
        flags = np.zeros(self.size)
        for i in self.mine:
            flags[self.flat.sets[i].span] = 1.0
        return flags

    def bounds(self) -> Bounds:
        """Return the variables' bounds: probabilities from 0 to 1, non-negative slacks and unbounded values."""
        low, high = np.zeros(self.size), np.ones(self.size)
        high[self.slack : self.value] = np.inf
        low[self.value : self.leaf], high[self.value : self.leaf] = -np.inf, np.inf
        return Bounds(low, high)

    def rows(
        self, entries: list[tuple[int, int, float]], low: Any, high: Any, count: int
    ) -> LinearConstraint:
        """Return sparse linear constraints built from (row, variable, coefficient) entries."""
        i, j, x = zip(*entries, strict=True)
        return LinearConstraint(sparse.csr_array((x, (i, j)), shape=(count, self.size)), low, high)


def _plans(layout: _Layout) -> list[LinearConstraint]:
    """Return the flow constraints that make both players' variables valid realisation plans."""
    flat, entries = layout.flat, [(i, i, 1.0) for i in range(2)]
    for row, each in enumerate(flat.sets, 2):
        entries.append((row, each.before, -1.0))
        entries.extend((row, each.first + k, 1.0) for k in range(len(each.actions)))
    right = np.append(np.ones(2), np.zeros(len(flat.sets)))
    return [layout.rows(entries, right, right, len(right))]


def _values(layout: _Layout) -> LinearConstraint:
    """Return constraints that equate the value of a follower's information set with each action's value plus slack."""
    flat, me = layout.flat, layout.follower
    sequences = [me, *(s for i in layout.mine for s in range(flat.size)[flat.sets[i].span])]
    row_of = {s: row for row, s in enumerate(sequences)}
    entries = []
    for s, row in row_of.items():
        entries.append((row, layout.where[flat.of_set[s]] if s != me else layout.value, 1.0))
        entries.append((row, layout.slack + s, -1.0))
    for i in layout.mine:
        entries.append((row_of[flat.sets[i].before], layout.where[i], -1.0))
    for leaf, worth in enumerate(flat.chance * flat.payoffs[:, me]):
        entries.append((row_of[int(flat.last[leaf, me])], int(flat.last[leaf, layout.leader]), -float(worth)))
    zero = np.zeros(len(sequences))
    return layout.rows(entries, zero, zero, len(sequences))


def _slacks(layout: _Layout) -> LinearConstraint:
    """Return constraints that force zero slack on every sequence that the follower plays."""
    flat, me = layout.flat, layout.follower
    used = [me, *(s for i in layout.mine for s in range(flat.size)[flat.sets[i].span])]
    entries = []
    for row, s in enumerate(used):
        entries += [(row, layout.slack + s, 1.0), (row, s, layout.range)]
    return layout.rows(entries, -np.inf, layout.range, len(used))


def _leaves(layout: _Layout) -> list[LinearConstraint]:
    """Return constraints that bound each leaf's probability by both players' plans and make the total 1."""
    flat, count = layout.flat, len(layout.flat.chance)
    constraints = []
    for player in (0, 1):
        entries = []
        for leaf in range(count):
            entries += [(leaf, layout.leaf + leaf, 1.0), (leaf, int(flat.last[leaf, player]), -1.0)]
        constraints.append(layout.rows(entries, -np.inf, 0.0, count))
    total = [(0, layout.leaf + leaf, float(p)) for leaf, p in enumerate(flat.chance)]
    return [*constraints, layout.rows(total, 1.0, 1.0, 1)]
