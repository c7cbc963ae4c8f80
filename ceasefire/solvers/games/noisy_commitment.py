"""The value of a commitment that the follower observes with noise (Bagwell 1995).

Any noise destroys the value of a pure commitment, because the follower dismisses an unexpected signal as an error.
Mixed equilibria near the commitment outcome remain (van Damme and Hurkens 1997).
"""

from __future__ import annotations

import itertools
from typing import NamedTuple

import numpy as np

from ceasefire.solvers.games.bimatrix import Equilibrium, equilibria
from ceasefire.solvers.games.flat import Floats
from environment.errors import BadInput


class ObservedCommitment(NamedTuple):
    """The normal form of a game in which the follower sees the leader's commitment through a noisy signal."""

    leader: Floats  # (m, n^m) payoffs of the leader
    follower: Floats
    answers: tuple[tuple[int, ...], ...]  # of each column: the follower's action by signal


def confusion(size: int, noise: float) -> Floats:
    """Return the probability of each signal (columns) given each of the leader's plans (rows).

    Parameters
    ----------
    size
        Number of plans, 2 or more.
    noise
        Probability of a wrong signal, spread evenly over the other plans. At its maximum, (size - 1)/size, the signal
        is uninformative.
    """
    if size < 2 or not 0.0 <= noise <= (size - 1) / size:
        raise BadInput("noise", noise, f"from 0 to {(size - 1) / max(size, 1):g} for {size} plans")
    probabilities: Floats = np.full((size, size), noise / (size - 1))
    np.fill_diagonal(probabilities, 1.0 - noise)
    return probabilities


def observed(a: Floats, b: Floats, noise: float) -> ObservedCommitment:
    """Return the normal form of the game in which the follower observes the leader's plan with noise.

    Parameters
    ----------
    a, b
        Payoffs of leader and follower by plan (rows) and action (columns), shape (m, n).
    noise
        As for `confusion`.
    """
    m, n = np.shape(a)
    signals = confusion(m, noise)
    answers = tuple(itertools.product(range(n), repeat=m))
    # row i, column f: sum over signals j of P(j | i) payoff[i, f(j)]
    taken = np.array(answers)
    worth = [np.einsum("ij,ifj->if", signals, np.asarray(x, float)[:, taken]) for x in (a, b)]
    return ObservedCommitment(worth[0], worth[1], answers)


def equilibria_observed(a: Floats, b: Floats, noise: float) -> tuple[Equilibrium, ...]:
    """Return all extreme equilibria when the follower's signal of the leader's plan is noisy but informative."""
    seen = observed(a, b, noise)
    return equilibria(seen.leader, seen.follower)
