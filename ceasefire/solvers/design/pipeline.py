"""The search for better frameworks, stage by stage; an interruption keeps the results so far."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ceasefire.solvers.design.improve import (
    Improvement,
    SingleChange,
    nearest_improvements,
    proposal,
    shortened,
    single_changes,
)
from ceasefire.solvers.design.objectives import Evaluation, Evaluations, settings
from ceasefire.solvers.design.pareto import (
    ObjectiveRange,
    Position,
    front,
    hypervolume,
    objective_range,
    position,
)
from ceasefire.solvers.design.robustness import ShareOfDraws, parameter_draws, shares_of_draws
from ceasefire.solvers.design.search import SearchRun, StartProgress, evolve, random_search, seeds
from ceasefire.solvers.design.space import FOUND_BY, DesignSpace, digest, plan
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from experiments.settings.scenario import listed_frameworks

SHIPPED = "shipped"


@dataclass(frozen=True)
class Question:
    """The options of a search for better frameworks.

    Parameters
    ----------
    names
        The objectives to minimise.
    counts
        Allowed numbers of tiers; if empty, those in ``space.toml``.
    budget
        Number of frameworks that the genetic search and the random search each evaluate.
    draws
        Number of parameter sets for the robustness check; 0 skips it.
    seed
        Seed of the search.
    fixed
        The user's settings, which the robustness check does not vary.
    without
        Response measures that no tier may use.
    """

    names: tuple[str, ...]
    counts: tuple[int, ...]
    budget: int
    draws: int
    seed: int
    fixed: Mapping[str, Any]
    without: tuple[str, ...] = ()


@dataclass
class SearchResult:
    """Results of a search; stages that were not reached are empty."""

    question: Question
    book: Evaluations
    space: DesignSpace
    search: SearchRun = field(default_factory=lambda: SearchRun("search"))
    random: SearchRun = field(default_factory=lambda: SearchRun("random"))
    singles: list[SingleChange] = field(default_factory=list)
    improvement: Improvement | None = None
    robustness: dict[str, list[ShareOfDraws]] = field(default_factory=dict)
    interrupted: str = ""

    @cached_property
    def own(self) -> Evaluation:
        """The evaluation of the plan, with which other frameworks are compared."""
        return self.book.entries[digest(plan())]

    @property
    def everyone(self) -> list[Evaluation]:
        """The evaluations of all frameworks tried so far."""
        return list(self.book.entries.values())

    @property
    def shipped(self) -> list[Evaluation]:
        """The evaluations of the built-in frameworks."""
        return [each for each in self.everyone if each.origin == SHIPPED]

    @property
    def objective_range(self) -> ObjectiveRange:
        """The best and worst value of each objective, used to normalise the objectives."""
        return objective_range(self.question.names, self.everyone, self.shipped)

    @property
    def front(self) -> list[Evaluation]:
        """The evaluated frameworks on the Pareto front."""
        return front(self.everyone, self.question.names)

    @property
    def positions(self) -> list[Position]:
        """The position of each built-in framework relative to the Pareto front."""
        best_of_all, measured = self.front, self.objective_range
        return [position(each, best_of_all, measured) for each in self.shipped]

    @property
    def volumes(self) -> dict[str, float]:
        """The normalised hypervolumes reached by the genetic search and by the random search."""
        runs = {"search": self.search, "random": self.random}
        return {name: hypervolume(run.entries(self.book), self.objective_range) for name, run in runs.items()}

    @cached_property
    def best(self) -> tuple[Evaluation, str]:
        """The framework to propose, and how it was chosen; available once the search has ended."""
        return proposal(self.own, self.everyone, self.objective_range, self.space)

    @property
    def proposed(self) -> Framework:
        """The proposed framework, with this search cited as the source of its clauses."""
        full, q = DesignSpace(tick=self.space.tick), self.question
        point, _ = full.encode(self.best[0].framework)
        return full.decode(point, f"{FOUND_BY}, seed {q.seed}, budget {q.budget}")

    @property
    def left_out(self) -> dict[str, str]:
        """The built-in frameworks that the search space cannot represent, each with the reason."""
        return seeds(DesignSpace(tick=self.space.tick))[1]


def search_frameworks(question: Question, book: Evaluations, ear: StartProgress) -> SearchResult:
    """Search for frameworks that improve on the plan, and return the result, which is partial if interrupted.

    Parameters
    ----------
    question
        Settings of the search.
    book
        Stores the evaluations.
    ear
        Reports progress.

    Raises
    ------
    KeyboardInterrupt
        If interrupted before the built-in frameworks are evaluated: there are no results yet.
    """
    known = [frameworks.load(name) for name in listed_frameworks()]
    book.evaluate_all(known, SHIPPED, ear("built-in frameworks", len(known)))
    result = SearchResult(question, book, DesignSpace(question.counts, without=question.without))
    stages = {"search": _search, "changes of the plan": _changes, "robustness": _robustness}
    for name, stage in stages.items():
        try:
            stage(result, ear)
        except KeyboardInterrupt:
            result.interrupted = name
            break
    return result


def _search(result: SearchResult, ear: StartProgress) -> None:
    q = result.question
    step = ear("search of frameworks", q.budget)
    evolve(result.search, result.space, q.budget, q.seed, result.book, step, q.names)
    step = ear("random search of frameworks", q.budget)
    random_search(result.random, result.space, q.budget, q.seed, result.book, step)


def _changes(result: SearchResult, ear: StartProgress) -> None:
    full = DesignSpace(tick=result.space.tick)
    point, _ = full.encode(result.own.framework)  # the plan is on the grid, as a test checks
    result.singles = single_changes(full, point, result.book, ear, result.question.without)
    limits, measured = settings()["limits"], result.objective_range
    near = nearest_improvements(full, point, result.own, result.everyone, measured, result.question.without)[
        : int(limits["candidates"])
    ]
    for each in near:
        result.improvement = result.improvement or each  # kept in case of an interruption
        less = shortened(full, point, result.own, each, result.book, measured, int(limits["steps"]))
        if len(less.changes) < len(result.improvement.changes):
            result.improvement = less


def _robustness(result: SearchResult, ear: StartProgress) -> None:
    q = result.question
    if not q.draws:
        return
    entries = {"best": result.best[0]}
    if result.improvement is not None and result.improvement.entry.digest != result.best[0].digest:
        entries["improvement"] = result.improvement.entry
    draws = parameter_draws(q.draws, q.seed, q.fixed)
    step = ear("draws", 2 * len(entries) * sum(map(len, draws.values())))
    for name, entry in entries.items():
        result.robustness[name] = shares_of_draws(
            entry.framework, result.own.framework, draws, result.book, q.names, step
        )
