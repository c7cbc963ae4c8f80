"""Expected payoffs, best responses and exploitability of strategy profiles in sequence form.

An extra last axis evaluates several profiles at once. Complex values are allowed, for complex-step derivatives.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import numpy as np

from ceasefire.solvers.games.flat import Flat, Floats


class BestResponse(NamedTuple):
    """A player's best response: its expected payoff and its action at each information set."""

    value: float
    choices: dict[str, str]


def realised(flat: Flat, behaviour: Any) -> Any:
    """Return the realisation plan: for each sequence, the product of its player's own action probabilities."""
    plan = np.ones_like(behaviour)
    for layer in flat.layers:
        plan[layer] = plan[flat.before[layer]] * behaviour[layer]
    return plan


def expected(flat: Flat, behaviour: Floats) -> Floats:
    """Return each player's expected payoff under a strategy profile."""
    plan = realised(flat, behaviour)
    reach = flat.chance * plan[flat.last].prod(axis=1)
    payoffs: Floats = reach @ flat.payoffs
    return payoffs


def _others(last: Any, plan: Any, player: int) -> Any:
    """Return the product of the other players' realisation probabilities at each node."""
    product = 1.0
    for j in range(last.shape[1]):
        if j != player:
            product = product * plan[last[:, j]]
    return product


def _column(values: Floats, like: Any) -> Any:
    return values.reshape(-1, *([1] * (like.ndim - 1)))


def leaf_worth(flat: Flat, plan: Any, player: int) -> Any:
    """Return a player's leaf payoffs summed by its last sequence, weighted by chance and the others' strategies."""
    weight = _column(flat.chance * flat.payoffs[:, player], plan) * _others(flat.last, plan, player)
    return flat.gather[player] @ np.broadcast_to(weight, (len(flat.chance), *plan.shape[1:]))


def action_values(flat: Flat, behaviour: Any) -> Any:
    """Return the expected payoff of each action, given that its information set is reached.

    All later play follows `behaviour`. The value is NaN where chance or the other players make the set unreachable.
    """
    plan = realised(flat, behaviour)
    worth = sum(leaf_worth(flat, plan, i) for i in range(flat.players))
    for layer in reversed(flat.layers):
        np.add.at(worth, flat.before[layer], behaviour[layer] * worth[layer])
    weight = np.zeros((len(flat.move_chance), *plan.shape[1:]), plan.dtype)
    for i in range(flat.players):
        mine = flat.move_player == i
        weight[mine] = _column(flat.move_chance[mine], plan) * _others(flat.move_last[mine], plan, i)
    reached = flat.by_set @ weight
    choices = flat.of_set >= 0
    with np.errstate(invalid="ignore", divide="ignore"):
        worth[choices] = worth[choices] / reached[flat.of_set[choices]]
    return worth


def best_response(flat: Flat, behaviour: Floats, player: int, favour: int | None = None) -> BestResponse:
    """Return a player's pure best response to the other players' strategies.

    Parameters
    ----------
    flat
        The game.
    behaviour
        Everybody's strategy, shape (S,); the player's own is not read.
    player
        Zero-based index of the player.
    favour
        The player in whose favour ties are broken; None takes the first best action.

    Returns
    -------
    BestResponse
        Unreachable information sets get their first action.
    """
    others = behaviour.copy()
    for each in flat.sets:
        if each.player == player:
            others[each.span] = 1.0
    plan = realised(flat, others)
    worth = leaf_worth(flat, plan, player)
    liked = np.zeros(flat.size)
    if favour is not None:
        weight = flat.chance * flat.payoffs[:, favour] * _others(flat.last, plan, player)
        liked = flat.gather[player] @ weight
    choices: dict[str, str] = {}
    for each in reversed(flat.sets):
        if each.player == player:
            options = worth[each.span]
            slack = 1e-12 * max(1.0, float(np.abs(options).max()))
            best = np.flatnonzero(options >= options.max() - slack)
            i = int(best[np.argmax(liked[each.span][best])])
            choices[each.name] = each.actions[i]
            worth[each.before] += options[i]
            liked[each.before] += liked[each.first + i]
    return BestResponse(float(worth[player]), dict(reversed(choices.items())))


def responding(flat: Flat, behaviour: Floats, choices: dict[str, str]) -> Floats:
    """Return a copy of a strategy profile with the given pure actions at some information sets."""
    changed = behaviour.copy()
    for each in flat.sets:
        if each.name in choices:
            changed[each.span] = 0.0
            changed[each.first + each.actions.index(choices[each.name])] = 1.0
    return changed


def incentives(flat: Flat, behaviour: Floats) -> Floats:
    """Return each player's gain from switching to a best response; all gains are 0 at a Nash equilibrium."""
    now = expected(flat, behaviour)
    best = np.array([best_response(flat, behaviour, i).value for i in range(flat.players)])
    gains: Floats = best - now
    return gains


def nash_conv(flat: Flat, behaviour: Floats) -> float:
    """Return NashConv, the sum of the players' gains from best responses, which is 0 only at an equilibrium."""
    return float(incentives(flat, behaviour).sum())
