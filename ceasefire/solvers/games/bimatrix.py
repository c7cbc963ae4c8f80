"""Nash equilibria of two-player games in normal form.

A Nash equilibrium is a completely labelled pair of vertices of the two best-response polytopes (Vorob'ev, Kuhn,
Mangasarian). All pairs are examined, so the extreme equilibria of degenerate games are found too.
"""

from __future__ import annotations

import itertools
import math
from typing import NamedTuple

import numpy as np

from ceasefire.solvers.games.flat import Floats
from environment.errors import BadInput

TOLERANCE = 1e-9
MOST_BASES = 50_000
"""Maximum number of bases in the vertex enumeration of one polytope; a 9 by 9 game has 48,620."""


class Equilibrium(NamedTuple):
    """A Nash equilibrium of a bimatrix game: both players' mixed strategies and payoffs."""

    row: Floats
    column: Floats
    payoffs: tuple[float, float]


def equilibria(a: Floats, b: Floats) -> tuple[Equilibrium, ...]:
    """Return all extreme Nash equilibria of a bimatrix game, by vertex enumeration.

    Parameters
    ----------
    a, b
        Payoffs of the row and of the column player, shape (m, n).

    Raises
    ------
    BadInput
        If the shapes differ, or the game is too large to enumerate.
    """
    a, b = np.atleast_2d(np.asarray(a, float)), np.atleast_2d(np.asarray(b, float))
    m, n = a.shape
    if b.shape != a.shape or math.comb(m + n, m) > MOST_BASES:
        raise BadInput("bimatrix game", f"{a.shape} and {b.shape}", "equal shapes, 9 by 9 or smaller")
    # Label i < m means that row i is unplayed or a best response; labels from m on refer to columns.
    rows = _vertices(_positive(b).T)  # x >= 0, B'x <= 1: its labels stand in that order
    columns = _vertices(_positive(a))  # y >= 0, A y <= 1: own labels first
    turned = [(y, frozenset((k + m) % (m + n) for k in labels)) for y, labels in columns]
    everything = frozenset(range(m + n))
    result = []
    for x, mine in rows:
        for y, theirs in turned:
            if x.sum() > TOLERANCE and y.sum() > TOLERANCE and mine | theirs == everything:
                p, q = x / x.sum(), y / y.sum()
                result.append(Equilibrium(p, q, (float(p @ a @ q), float(p @ b @ q))))
    return tuple(sorted(result, key=lambda e: tuple(-e.row) + tuple(-e.column)))


def _positive(matrix: Floats) -> Floats:
    """Rescale payoffs to the range 1 to 2, which keeps the best responses and bounds the polytope."""
    spread = float(np.ptp(matrix)) or 1.0
    scaled: Floats = 1.0 + (matrix - matrix.min()) / spread
    return scaled


def _vertices(matrix: Floats) -> list[tuple[Floats, frozenset[int]]]:
    """Return the vertices of ``{z >= 0, matrix z <= 1}``, each with the indices of its binding constraints."""
    d = matrix.shape[1]
    left = np.vstack([-np.eye(d), matrix])
    right = np.append(np.zeros(d), np.ones(matrix.shape[0]))
    bases = np.array(list(itertools.combinations(range(len(right)), d)))
    square = left[bases]
    sound = np.abs(np.linalg.det(square)) > TOLERANCE**1.5
    points = np.linalg.solve(square[sound], right[bases[sound]][..., None])[..., 0]
    slack = right - points @ left.T
    vertices: dict[tuple[float, ...], tuple[Floats, frozenset[int]]] = {}
    for z, gaps in zip(points, slack, strict=True):
        if gaps.min() >= -TOLERANCE:
            key = tuple(np.round(z, 9) + 0.0)
            vertices[key] = (np.maximum(z, 0.0), frozenset(np.flatnonzero(gaps <= TOLERANCE).tolist()))
    return list(vertices.values())
