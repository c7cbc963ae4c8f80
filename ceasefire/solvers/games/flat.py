"""The sequence form of an extensive-form game, as arrays for the numerical solvers (von Stengel 1996).

A *sequence* is the list of one player's own actions so far. With perfect recall, a leaf's probability is the product of
its chance probability and the realisation probability of each player's last sequence. All sequences share one
numbering: first each player's empty sequence, then the actions of each information set.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy import sparse

from ceasefire.solvers.games.tree import Chance, End, Game, Move, Node

type Floats = NDArray[np.float64]
type Ints = NDArray[np.int64]


@dataclass(frozen=True)
class InfoSet:
    """An information set: its player, name and actions, and the indices of its sequences."""

    player: int
    name: str
    actions: tuple[str, ...]
    before: int  # sequence of its player that leads to it
    first: int  # sequence of its first action; the others follow

    @property
    def span(self) -> slice:
        """The slice of a strategy vector that covers this information set's actions."""
        return slice(self.first, self.first + len(self.actions))


@dataclass(frozen=True)
class Flat:
    """A game in sequence form: S sequences, T leaves, M moves, I information sets, n players."""

    game: Game
    sets: tuple[InfoSet, ...]  # a player's earlier ones first
    size: int  # S
    before: Ints  # (S,) the sequence before each; itself for an empty one
    of_set: Ints  # (S,) information set of each sequence, -1 for an empty one
    layers: tuple[Ints, ...]  # sequences grouped by length, starting at 1
    last: Ints  # (T, n) each player's last sequence at a leaf
    chance: Floats  # (T,) nature's probability
    payoffs: Floats  # (T, n)
    gather: tuple[Any, ...]  # per player (S, T): sums leaves by the player's last sequence
    move_last: Ints  # (M, n) each player's last sequence at a move
    move_chance: Floats  # (M,)
    move_player: Ints  # (M,)
    by_set: Any  # (I, M): sums moves by information set

    @property
    def players(self) -> int:
        """The number of players."""
        return len(self.game.players)

    def named(self, behaviour: Floats) -> dict[str, dict[str, float]]:
        """Convert a strategy vector to action probabilities keyed by information set and action."""
        return {s.name: dict(zip(s.actions, map(float, behaviour[s.span]), strict=True)) for s in self.sets}

    def uniform(self) -> Floats:
        """Return the strategy profile in which all actions at an information set are equally likely."""
        vector = np.ones(self.size)
        for each in self.sets:
            vector[each.span] = 1.0 / len(each.actions)
        return vector


def flatten(game: Game) -> Flat:
    """Convert a game tree to its sequence form."""
    n = len(game.players)
    sets: dict[str, InfoSet] = {}
    leaves: list[tuple[tuple[int, ...], float, tuple[float, ...]]] = []
    moves: list[tuple[tuple[int, ...], float, int, int]] = []
    number: dict[str, int] = {}
    size = n
    todo: list[tuple[Node, tuple[int, ...], float]] = [(game.root, tuple(range(n)), 1.0)]
    while todo:
        node, last, p = todo.pop()
        if isinstance(node, End):
            leaves.append((last, p, tuple(float(x) for x in node.payoffs)))
        elif isinstance(node, Chance):
            todo.extend((child, last, p * float(q)) for _, q, child in reversed(node.branches))
        else:
            size = _enter(node, last, sets, number, size)
            moves.append((last, p, node.player, number[node.known]))
            first, who = sets[node.known].first, node.player
            for i, (_, child) in reversed(list(enumerate(node.branches))):
                todo.append((child, (*last[:who], first + i, *last[who + 1 :]), p))
    return _laid_out(game, tuple(sets.values()), size, leaves, moves)


def _enter(
    node: Move, last: tuple[int, ...], sets: dict[str, InfoSet], number: dict[str, int], size: int
) -> int:
    """Register a node's information set if it is new, and return the updated number of sequences."""
    if node.known in sets:
        return size
    number[node.known] = len(sets)
    sets[node.known] = InfoSet(node.player, node.known, node.actions, last[node.player], size)
    return size + len(node.actions)


def _laid_out(game: Game, sets: tuple[InfoSet, ...], size: int, leaves: Any, moves: Any) -> Flat:
    n = len(game.players)
    before, of_set, depth = np.arange(size), np.full(size, -1), np.zeros(size, np.int64)
    for i, each in enumerate(sets):
        before[each.span], of_set[each.span], depth[each.span] = each.before, i, depth[each.before] + 1
    last = np.array([leaf[0] for leaf in leaves], np.int64).reshape(-1, n)
    rows = np.arange(len(leaves))
    gather = tuple(
        sparse.csr_array((np.ones(len(leaves)), (last[:, i], rows)), shape=(size, len(leaves)))
        for i in range(n)
    )
    owner = np.array([m[3] for m in moves], np.int64)
    shape = (len(sets), len(moves))
    by_set = sparse.csr_array((np.ones(len(moves)), (owner, np.arange(len(moves)))), shape=shape)
    return Flat(
        game=game,
        sets=sets,
        size=size,
        before=before,
        of_set=of_set,
        layers=tuple(np.flatnonzero(depth == d) for d in range(1, int(depth.max(initial=0)) + 1)),
        last=last,
        chance=np.array([leaf[1] for leaf in leaves]),
        payoffs=np.array([leaf[2] for leaf in leaves]),
        gather=gather,
        move_last=np.array([m[0] for m in moves], np.int64).reshape(-1, n),
        move_chance=np.array([m[1] for m in moves]),
        move_player=np.array([m[2] for m in moves], np.int64),
        by_set=by_set,
    )
