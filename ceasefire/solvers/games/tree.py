"""Immutable trees for finite extensive-form games with chance moves and imperfect information.

A tree is built from the leaves up::

    inspected = nature("detected", {"yes": (0.8, end(-1, 3)), "no": (0.2, end(-2, 2))})
    look = lambda: move(0, "inspector", {"inspect": inspected, "wait": end(-2, 2)})

Players are numbered from 0. Decision nodes with the same `known` label form one information set. `Game` validates the
probabilities and actions, and checks for perfect recall.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from fractions import Fraction

from environment.errors import BadInput

type Number = int | float | Fraction
type Node = End | Chance | Move

SUM_TOLERANCE = 1e-9
"""Rounding error allowed in the sum of a chance node's probabilities."""


@dataclass(frozen=True, slots=True, eq=False)
class End:
    """A terminal node of a game tree, with one payoff per player."""

    payoffs: tuple[Number, ...]
    label: str = ""


@dataclass(frozen=True, slots=True, eq=False)
class Chance:
    """A chance node of a game tree, with the name, probability and child of each branch."""

    label: str
    branches: tuple[tuple[str, Number, Node], ...]


@dataclass(frozen=True, slots=True, eq=False)
class Move:
    """A decision node: the player, its information set (`known`), and the (action, child) pairs."""

    player: int
    known: str
    branches: tuple[tuple[str, Node], ...]

    @property
    def actions(self) -> tuple[str, ...]:
        """Names of the actions, in order."""
        return tuple(name for name, _ in self.branches)


def end(*payoffs: Number, label: str = "") -> End:
    """Return a terminal node with one payoff per player."""
    return End(payoffs, label)


def move(player: int, known: str, branches: Mapping[str, Node]) -> Move:
    """Return a decision node for a player at an information set.

    Parameters
    ----------
    player
        Zero-based index of the player.
    known
        Name of the information set; the player cannot distinguish moves with the same name.
    branches
        The child node for each action.
    """
    return Move(player, known, tuple(branches.items()))


def nature(label: str, branches: Mapping[str, tuple[Number, Node]]) -> Node:
    """Return a chance node without its impossible branches, or the child itself if only one is possible.

    Parameters
    ----------
    label
        Name of the random event.
    branches
        The probability and child node of each named outcome.

    Raises
    ------
    BadInput
        If the probabilities are negative or do not sum to 1.
    """
    _check_odds(label, [p for p, _ in branches.values()])
    possible = tuple((name, p, node) for name, (p, node) in branches.items() if p > 0)
    return possible[0][2] if len(possible) == 1 else Chance(label, possible)


def children(node: Node) -> tuple[Node, ...]:
    """Return a node's children in order."""
    if isinstance(node, Chance):
        return tuple(branch[2] for branch in node.branches)
    return tuple(branch[1] for branch in node.branches) if isinstance(node, Move) else ()


def post_order(root: Node) -> Iterator[Node]:
    """Yield each distinct node once, children before parents, even if subtrees are shared."""
    done: set[int] = set()
    todo: list[tuple[Node, bool]] = [(root, False)]
    while todo:
        node, seen = todo.pop()
        if id(node) in done:
            continue
        if seen:
            done.add(id(node))
            yield node
        else:
            todo.append((node, True))
            todo.extend((child, False) for child in reversed(children(node)))


@dataclass(frozen=True, slots=True, eq=False)
class Game:
    """An extensive-form game with its title and players' names, validated on construction.

    Raises
    ------
    BadInput
        If payoffs or probabilities are invalid, an information set mixes players or actions, or recall is imperfect.
    """

    title: str
    players: tuple[str, ...]
    root: Node

    def __post_init__(self) -> None:
        _check(self)


def _check(game: Game) -> None:
    seen: dict[str, tuple[int, tuple[str, ...], tuple[tuple[str, str], ...]]] = {}
    nobody: tuple[tuple[tuple[str, str], ...], ...] = ((),) * len(game.players)
    todo: list[tuple[Node, tuple[tuple[tuple[str, str], ...], ...]]] = [(game.root, nobody)]
    while todo:
        node, own = todo.pop()
        if isinstance(node, End):
            _check_payoffs(game, node)
        elif isinstance(node, Chance):
            _check_odds(node.label, [p for _, p, _ in node.branches])
            todo.extend((child, own) for child in children(node))
        else:
            _check_move(game, node)
            mine = own[node.player]
            _check_set(node, mine, seen)
            for action, child in node.branches:
                after = (*mine, (node.known, action))
                todo.append((child, (*own[: node.player], after, *own[node.player + 1 :])))


def _check_payoffs(game: Game, node: End) -> None:
    if len(node.payoffs) != len(game.players) or not all(math.isfinite(x) for x in node.payoffs):
        allowed = f"{len(game.players)} finite numbers, one for each of {', '.join(game.players)}"
        raise BadInput(f"payoffs of {node.label or 'an ending'}", node.payoffs, allowed, where=game.title)


def _check_odds(label: str, odds: list[Number]) -> None:
    total = float(sum(odds))
    if not odds or any(not 0 <= float(p) <= 1 for p in odds) or abs(total - 1) > SUM_TOLERANCE:
        values = [float(p) for p in odds]
        raise BadInput(f"probabilities of {label}", values, "numbers from 0 to 1 that sum to 1")


def _check_move(game: Game, node: Move) -> None:
    if not 0 <= node.player < len(game.players):
        raise BadInput(
            f"player of {node.known}", node.player, f"0 to {len(game.players) - 1}", where=game.title
        )
    if not node.branches or len(set(node.actions)) < len(node.actions):
        raise BadInput(f"actions of {node.known}", node.actions, "one or more different names")


def _check_set(
    node: Move,
    mine: tuple[tuple[str, str], ...],
    seen: dict[str, tuple[int, tuple[str, ...], tuple[tuple[str, str], ...]]],
) -> None:
    """Check that all nodes of an information set have the same player, actions and history of own moves."""
    player, actions, memory = seen.setdefault(node.known, (node.player, node.actions, mine))
    if player != node.player:
        raise BadInput(f"information set {node.known}", f"players {player} and {node.player}", "one player")
    if actions != node.actions:
        raise BadInput(
            f"actions of {node.known}", node.actions, f"the same at every move of the set: {actions}"
        )
    if memory != mine:
        memories = f"reached after {_describe_memory(memory)} and after {_describe_memory(mine)}"
        raise BadInput(
            f"information set {node.known}",
            memories,
            "perfect recall: the same earlier moves by its player at every node (or use separate names)",
        )


def _describe_memory(memory: tuple[tuple[str, str], ...]) -> str:
    return " > ".join(f"{known}: {action}" for known, action in memory) or "no move of its own"
