"""Search the space of frameworks with NSGA-II, and with a random search of the same budget as a benchmark.

NSGA-II is described by Deb, Pratap, Agarwal and Meyarivan (2002), IEEE Transactions on Evolutionary Computation 6:
182-197. Both searches start from the same first generation, and revisiting a framework does not use up budget. The
result depends on the seed but not on the number of processes.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol

import numpy as np

from ceasefire.solvers.design.objectives import NAMES, Evaluation, Evaluations, matrix, settings
from ceasefire.solvers.design.space import DesignSpace, digest
from ceasefire.solvers.design.variables import Point
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from experiments.settings.scenario import listed_frameworks

SEARCH, RANDOM = 0, 1
"""Stream identifiers that give the genetic and the random search independent random numbers."""


class StartProgress(Protocol):
    """Starts reporting the progress of a stage."""

    def __call__(self, what: str, total: int) -> Callable[[int], Any]:
        """Start a stage of `total` steps and return a function that advances it by a number of steps."""


@dataclass
class SearchRun:
    """The digests of the distinct frameworks that one search has tried, in order."""

    name: str
    digests: list[str] = field(default_factory=list)

    def entries(self, book: Evaluations) -> list[Evaluation]:
        """Return this search's completed evaluations."""
        return [book.entries[name] for name in self.digests if name in book.entries]


def seeds(space: DesignSpace) -> tuple[list[Point], dict[str, str]]:
    """Encode the built-in frameworks as starting points for the search.

    Returns
    -------
    tuple
        The points, and the reason why each remaining built-in framework cannot be represented.
    """
    points, left_out = [], {}
    for name in listed_frameworks():
        try:
            point, other = space.encode(frameworks.load(name))
        except BadInput:
            left_out[name] = "it has no tiers"
            continue
        if other:
            left_out[name] = ", ".join(other)
        else:
            points.append(point)
    return points, left_out


def first_generation(space: DesignSpace, budget: int, seed: int) -> list[Point]:
    """Return the initial population: the built-in frameworks, filled up with distinct random points."""
    size = min(int(settings()["search"]["population"]), budget)
    rng = np.random.default_rng([seed, SEARCH])
    points: list[Point] = []
    for point in seeds(space)[0][:size]:
        if point not in points:
            points.append(point)
    for _ in range(size * int(settings()["search"]["idle"])):
        if len(points) == size:
            break
        point = space.sample(rng)
        if point not in points:
            points.append(point)
    return points


def evaluate_points(
    run: SearchRun,
    space: DesignSpace,
    points: Sequence[Point],
    budget: int,
    book: Evaluations,
    step: Callable[[int], Any],
) -> list[Evaluation]:
    """Evaluate points until the search's budget is spent, and return their evaluations."""
    affordable = []
    for framework in map(space.decode, points):
        name = digest(framework)
        if name not in run.digests:
            if len(run.digests) >= budget:
                break
            run.digests.append(name)
            if name in book.entries:
                step(1)  # already evaluated: costs nothing, but counts
        affordable.append(framework)
    return book.evaluate_all(affordable, run.name, step)


def random_search(
    run: SearchRun, space: DesignSpace, budget: int, seed: int, book: Evaluations, step: Callable[[int], Any]
) -> None:
    """Evaluate the initial population and then random points until the budget is spent.

    Parameters
    ----------
    run
        Receives the digests of the frameworks that are tried.
    space, budget, seed
        The search space, the number of frameworks to evaluate, and the seed.
    book
        Stores the evaluations.
    step
        Called after each framework.
    """
    evaluate_points(run, space, first_generation(space, budget, seed), budget, book, step)
    rng, idle, size = np.random.default_rng([seed, RANDOM]), 0, int(settings()["search"]["population"])
    while len(run.digests) < budget and idle < settings()["search"]["idle"]:
        before = len(run.digests)
        evaluate_points(run, space, [space.sample(rng) for _ in range(size)], budget, book, step)
        idle = 0 if len(run.digests) > before else idle + 1


def evolve(
    run: SearchRun,
    space: DesignSpace,
    budget: int,
    seed: int,
    book: Evaluations,
    step: Callable[[int], Any],
    names: Sequence[str] = NAMES,
) -> None:
    """Run NSGA-II until the budget is spent or it stops producing new frameworks.

    Parameters
    ----------
    run, space, budget, seed, book, step
        As `random_search`.
    names
        The objectives to minimise.
    """
    from ceasefire.solvers.design.genetic import Genetic

    genetic = Genetic(space, first_generation(space, budget, seed), len(names), seed)
    idle = 0
    while len(run.digests) < budget and idle < settings()["search"]["idle"]:
        before, points = len(run.digests), genetic.ask()
        evaluated = evaluate_points(run, space, points, budget, book, step)
        if len(evaluated) < len(points):  # the budget ended within a generation
            break
        genetic.tell(matrix([entry.objectives for entry in evaluated], names))
        idle = 0 if len(run.digests) > before else idle + 1
