"""Convert a small two-player game tree to a bimatrix game."""

from __future__ import annotations

import itertools
import math
from typing import NamedTuple

import numpy as np

from ceasefire.solvers.games.flat import Flat, Floats
from ceasefire.solvers.games.profiles import realised
from environment.errors import BadInput

MOST_PLANS = 5_000


class NormalForm(NamedTuple):
    """Both players' payoff matrices (`a`, `b`) and the pure strategies that index them."""

    a: Floats
    b: Floats
    plans: tuple[tuple[dict[str, str], ...], tuple[dict[str, str], ...]]


def normal_form(flat: Flat) -> NormalForm:
    """Return the reduced normal form of a two-player game.

    Parameters
    ----------
    flat
        The game.

    Raises
    ------
    BadInput
        Not two players, or too many plans.
    """
    if flat.players != 2:
        raise BadInput("players", flat.players, "2 for a normal form")
    first, second = (_plans(flat, player) for player in (0, 1))
    x, y = (np.array([vector for _, vector in each]) for each in (first, second))
    reach = [x[:, flat.last[:, 0]], y[:, flat.last[:, 1]]]
    a, b = ((reach[0] * (flat.chance * flat.payoffs[:, i])) @ reach[1].T for i in (0, 1))
    return NormalForm(a, b, (tuple(p for p, _ in first), tuple(p for p, _ in second)))


def _plans(flat: Flat, player: int) -> list[tuple[dict[str, str], Floats]]:
    """Return a player's distinct pure strategies, each with its realisation plan."""
    mine = [s for s in flat.sets if s.player == player]
    count = math.prod(len(s.actions) for s in mine)
    if count > MOST_PLANS:
        raise BadInput(f"plans of {flat.game.players[player]}", count, f"at most {MOST_PLANS}")
    found: dict[bytes, tuple[dict[str, str], Floats]] = {}
    for actions in itertools.product(*(range(len(s.actions)) for s in mine)):
        behaviour = np.ones(flat.size)
        for each, action in zip(mine, actions, strict=True):
            behaviour[each.span] = 0.0
            behaviour[each.first + action] = 1.0
        plan = realised(flat, behaviour)
        named = {s.name: s.actions[i] for s, i in zip(mine, actions, strict=True)}
        found.setdefault(plan.tobytes(), (named, plan))
    return list(found.values())
