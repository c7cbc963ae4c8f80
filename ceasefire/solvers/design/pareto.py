"""Pareto dominance, the Pareto front and the hypervolume of evaluated frameworks."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np

from ceasefire.solvers.design.objectives import Evaluation, matrix

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]


@dataclass(frozen=True)
class ObjectiveRange:
    """The best and worst value of each objective, used to normalise the objectives.

    Parameters
    ----------
    names
        The objectives.
    ideal
        (k,): the best value of each objective among all evaluated frameworks.
    worst
        (k,): the worst value among the built-in frameworks, which does not depend on the search.
    """

    names: tuple[str, ...]
    ideal: Floats
    worst: Floats

    @property
    def width(self) -> Floats:
        """The difference between each objective's worst and best value, or 1 if they are equal."""
        wide = self.worst - self.ideal
        width: Floats = np.where(wide > 0, wide, 1.0)
        return width

    def scaled(self, entries: Sequence[Evaluation]) -> Floats:
        """Return normalised objectives, for which 0 is the best value found and 1 the worst built-in one."""
        scaled: Floats = (matrix([each.objectives for each in entries], self.names) - self.ideal) / self.width
        return scaled


@dataclass(frozen=True)
class Position:
    """Position of a framework relative to the Pareto front.

    Parameters
    ----------
    entry
        The framework.
    on_front
        Whether no framework that was evaluated dominates it.
    dominated_by
        Names of the frameworks on the front that dominate it.
    distance
        Distance to the nearest of them in normalised objectives; 0 on the front.
    """

    entry: Evaluation
    on_front: bool
    dominated_by: tuple[str, ...]
    distance: float


def objective_range(
    names: tuple[str, ...], everyone: Sequence[Evaluation], shipped: Sequence[Evaluation]
) -> ObjectiveRange:
    """Return each objective's range, from the best evaluated framework to the worst built-in one."""
    every = matrix([each.objectives for each in everyone], names)
    known = matrix([each.objectives for each in shipped], names)
    return ObjectiveRange(names, every.min(axis=0), known.max(axis=0))


def dominates(one: Floats, other: Floats) -> bool:
    """Return whether `one` Pareto-dominates `other`: no worse in any objective, and better in at least one."""
    return bool(np.all(one <= other) and np.any(one < other))


def beats(one: Floats, other: Floats, measured: ObjectiveRange, worthwhile: float) -> bool:
    """Return whether `one` dominates `other` and improves a normalised objective by at least `worthwhile`."""
    gained = float(np.max((other - one) / measured.width))
    return dominates(one, other) and gained >= worthwhile


def nondominated(table: Floats) -> NDArray[np.bool_]:
    """Return a mask of the rows of objective values that no other row Pareto-dominates."""
    no_worse = np.all(table[:, None, :] <= table[None, :, :], axis=2)
    better = np.any(table[:, None, :] < table[None, :, :], axis=2)
    undominated: NDArray[np.bool_] = ~np.any(no_worse & better, axis=0)
    return undominated


def front(entries: Sequence[Evaluation], names: Sequence[str]) -> list[Evaluation]:
    """Return the frameworks on the Pareto front, sorted by the first objective."""
    table = matrix([each.objectives for each in entries], names)
    places = np.flatnonzero(nondominated(table)).tolist()
    return [entries[k] for k in sorted(places, key=lambda k: (*table[k], entries[k].digest))]


def position(entry: Evaluation, best: Sequence[Evaluation], measured: ObjectiveRange) -> Position:
    """Return which frameworks on the Pareto front `best` dominate a framework, and its distance from them."""
    own = matrix([entry.objectives], measured.names)[0]
    others = matrix([each.objectives for each in best], measured.names)
    above = [k for k in range(len(best)) if dominates(others[k], own)]
    apart = [float(np.linalg.norm((others[k] - own) / measured.width)) for k in above]
    names = tuple(best[k].framework.name for k in above)
    return Position(entry, not above, names, min(apart, default=0.0))


def hypervolume(entries: Sequence[Evaluation], measured: ObjectiveRange) -> float:
    """Return the fraction of the normalised objective space that the frameworks dominate, from 0 to 1.

    Objectives that do not vary are ignored.
    """
    from pymoo.indicators.hv import HV

    wide = measured.worst > measured.ideal
    if not entries or not wide.any():
        return 0.0
    points = measured.scaled(entries)[:, wide]
    inside = points[np.all(points < 1.0, axis=1)]
    return float(HV(ref_point=np.ones(int(wide.sum())))(inside)) if len(inside) else 0.0
