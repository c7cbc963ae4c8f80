"""Run pymoo's NSGA-II genetic algorithm over the space of frameworks.

Numeric variables are encoded by their index on a grid. pymoo's default mutation rates would change each categorical
variable in half of the offspring, so all variables are given the same, lower rate.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from pymoo.algorithms.moo.nsga2 import NSGA2, binary_tournament
from pymoo.core.evaluator import Evaluator
from pymoo.core.mixed import MixedVariableDuplicateElimination, MixedVariableMating
from pymoo.core.population import Population
from pymoo.core.problem import Problem
from pymoo.core.repair import Repair
from pymoo.core.termination import NoTermination
from pymoo.core.variable import Binary, Choice, Integer
from pymoo.operators.crossover.ux import UX
from pymoo.operators.mutation.bitflip import BFM
from pymoo.operators.mutation.pm import PM
from pymoo.operators.mutation.rm import ChoiceRandomMutation
from pymoo.operators.repair.rounding import RoundingRepair
from pymoo.operators.selection.tournament import TournamentSelection
from pymoo.problems.static import StaticProblem

from ceasefire.solvers.design.objectives import settings
from ceasefire.solvers.design.space import DesignSpace
from ceasefire.solvers.design.variables import Point, Variable

if TYPE_CHECKING:
    from numpy.typing import NDArray


class Genetic:
    """An NSGA-II search that is advanced one generation at a time with `ask` and `tell`.

    Parameters
    ----------
    space
        The space of frameworks to search.
    first
        The first generation.
    objectives
        Number of objectives.
    seed
        Seed of the algorithm.
    """

    def __init__(self, space: DesignSpace, first: Sequence[Point], objectives: int, seed: int) -> None:
        self._space = space
        self._problem = Problem(vars=_vars(space.variables), n_obj=objectives)
        chosen = settings()["search"]
        rate = min(0.5, float(chosen["mutations"]) / len(space.variables))
        mating = MixedVariableMating(
            selection=TournamentSelection(func_comp=binary_tournament),
            crossover={kind: UX(prob=chosen["crossover"]) for kind in (Integer, Binary, Choice)},
            mutation={
                Integer: PM(prob_var=rate, eta=chosen["number_eta"], vtype=float, repair=RoundingRepair()),
                Binary: BFM(prob_var=rate),
                Choice: ChoiceRandomMutation(prob_var=rate),
            },
            repair=_Repaired(space),
            eliminate_duplicates=MixedVariableDuplicateElimination(),
        )
        self._search = NSGA2(
            pop_size=len(first),
            sampling=Population.new(X=[_encode(space.variables, point) for point in first]),
            mating=mating,
            eliminate_duplicates=MixedVariableDuplicateElimination(),
        )
        self._search.setup(self._problem, termination=NoTermination(), seed=seed, verbose=False)
        self._asked: Any = None

    def ask(self) -> list[Point]:
        """Return the candidate points of the next generation."""
        self._asked = self._search.ask()
        return [_decode(self._space, each.X) for each in self._asked]

    def tell(self, objectives: NDArray[np.float64]) -> None:
        """Report the objective values of the points from the last `ask`, with shape (points, objectives)."""
        Evaluator().eval(StaticProblem(self._problem, F=objectives), self._asked)
        self._search.tell(infills=self._asked)


class _Repaired(Repair):  # type: ignore[misc]
    """Repairs every child, so that equivalent frameworks are recognised as duplicates."""

    def __init__(self, space: DesignSpace) -> None:
        super().__init__()
        self._space = space

    def _do(self, problem: Any, X: Any, **kwargs: Any) -> Any:  # noqa: N803
        for k, each in enumerate(X):
            X[k] = _encode(self._space.variables, _decode(self._space, each))
        return X


def _vars(variables: Sequence[Variable]) -> dict[str, Any]:
    kinds = {
        "number": lambda v: Integer(bounds=(0, len(v.options) - 1)),
        "choice": lambda v: Choice(options=list(v.options)),
        "flag": lambda v: Binary(),
    }
    return {v.name: kinds[v.kind](v) for v in variables}


def _encode(variables: Sequence[Variable], point: Mapping[str, Any]) -> dict[str, Any]:
    """Encode a point for pymoo, replacing each numeric value with its index on the grid."""
    return {
        v.name: v.options.index(point[v.name]) if v.kind == "number" else point[v.name] for v in variables
    }


def _decode(space: DesignSpace, placed: Mapping[str, Any]) -> Point:
    """Decode pymoo's representation of a candidate into a valid point of the search space."""
    point: Point = {}
    for v in space.variables:
        value = placed[v.name]
        if v.kind == "number":
            point[v.name] = v.options[int(value)]
        else:
            point[v.name] = bool(value) if v.kind == "flag" else str(value)
    return space.repaired(point)
