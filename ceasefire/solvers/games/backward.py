"""Subgame-perfect equilibria of games with perfect information, by backward induction (Zermelo; Selten 1965)."""

from __future__ import annotations

import itertools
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
