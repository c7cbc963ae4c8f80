"""Subgame-perfect equilibria of games with perfect information, by backward induction (Zermelo; Selten 1965)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from ceasefire.solvers.games.tree import Chance, End, Game, Move, Node, post_order
from environment.errors import BadInput

TIE = 1e-12
"""Relative tolerance within which two payoffs count as tied."""


class SubgamePerfectEquilibrium(NamedTuple):
    """A subgame-perfect equilibrium: its payoffs, its actions and the information sets with tied actions."""

    payoffs: tuple[float, ...]  # of each player
    choices: Mapping[str, str]  # information set -> action
    tied: tuple[str, ...]  # information sets with more than one best action


def subgame_perfect(game: Game | Node, favour: int | None = None) -> SubgamePerfectEquilibrium:
    """Return a subgame-perfect equilibrium of a game with perfect information.

    Among equally good actions the one that player `favour` likes best is taken, then the first one listed.

    Parameters
    ----------
    game
        A game, or a bare tree; parts of a bare tree may be shared, so that long games stay small.
    favour
        The player in whose favour ties are broken; None takes the first action listed.

    Raises
    ------
    BadInput
        If the game has imperfect information.
    """
    root = _perfect(game)
    worth: dict[int, tuple[float, ...]] = {}
    choices: dict[str, str] = {}
    tied: list[str] = []
    for node in post_order(root):
        if isinstance(node, End):
            worth[id(node)] = tuple(float(x) for x in node.payoffs)
        elif isinstance(node, Chance):
            worth[id(node)] = _mean(
                [float(p) for _, p, _ in node.branches], [worth[id(c)] for _, _, c in node.branches]
            )
        else:
            options = [worth[id(child)] for _, child in node.branches]
            best = _best(options, node.player)
            if len(best) > 1:
                tied.append(node.known)
            i = best[0] if favour is None else _best(options, favour, best)[0]
            choices[node.known], worth[id(node)] = node.actions[i], options[i]
    return SubgamePerfectEquilibrium(worth[id(root)], choices, tuple(tied))


def _perfect(game: Game | Node) -> Node:
    root = game.root if isinstance(game, Game) else game
    seen: set[str] = set()
    for node in post_order(root):
        if isinstance(node, Move):
            if node.known in seen:
                raise BadInput(
                    f"information set {node.known}",
                    "more than one move",
                    "perfect information; use the logit equilibrium or the sequence form otherwise",
                )
            seen.add(node.known)
    return root


def _mean(
    odds: list[float], payoffs: tuple[tuple[float, ...], ...] | list[tuple[float, ...]]
) -> tuple[float, ...]:
    return tuple(
        sum(p * x for p, x in zip(odds, column, strict=True)) for column in zip(*payoffs, strict=True)
    )


def _best(
    options: tuple[tuple[float, ...], ...] | list[tuple[float, ...]],
    player: int,
    among: list[int] | None = None,
) -> list[int]:
    """Return the indices of the options with the highest payoff for a player."""
    looked = range(len(options)) if among is None else among
    top = max(options[i][player] for i in looked)
    slack = TIE * max(1.0, abs(top))
    return [i for i in looked if options[i][player] >= top - slack]
