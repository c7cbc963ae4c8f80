"""The objectives of the framework search, and a cache of evaluated frameworks."""

from __future__ import annotations

import math
import tomllib
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

import numpy as np

from ceasefire.solvers.design.space import digest
from environment.errors import BadInput, nearest
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.support.formatting import fixed

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]


LEAST = 2
"""Minimum number of objectives in a search."""


@dataclass(frozen=True)
class Objectives:
    """Outcomes of a framework under the optimal violator; each is to be minimised.

    Parameters
    ----------
    exploitability
        Value to the optimal violator, units of utility a year.
    violence
        Expected violence, in line-days per year.
    war
        Probability of direct war within a year.
    cost
        Cost to responders, units of effort a year.
    """

    exploitability: float
    violence: float
    war: float
    cost: float

    def __post_init__(self) -> None:
        wrong = [name for name in NAMES if not math.isfinite(getattr(self, name))]
        if wrong:
            raise ValueError(f"{wrong[0]} is not a finite number")


NAMES: tuple[str, ...] = tuple(field.name for field in fields(Objectives))


class Evaluate(Protocol):
    """Evaluates a framework; deterministic, and picklable for use in several processes."""

    def __call__(self, framework: Framework, settings: Mapping[str, Any] = ..., /) -> Objectives:
        """Return a framework's objective values, with the parameter values in `settings`."""


@cache
def settings() -> Mapping[str, Any]:
    """Return the settings of the framework search from ``design.toml``."""
    with (Path(__file__).parent / "design.toml").open("rb") as file:
        return tomllib.load(file)


def parse_objectives(text: str | None) -> tuple[str, ...]:
    """Parse a comma-separated list of objectives; None selects all of them.

    Raises
    ------
    BadInput
        If a name is unknown or repeated, or if there are fewer than two.
    """
    if text is None:
        return NAMES
    names = [part.strip() for part in text.split(",") if part.strip()]
    for name in names:
        if name not in NAMES or names.count(name) > 1:
            allowed = f"each of {', '.join(NAMES)} at most once, with commas between them"
            raise BadInput("--objectives", name, allowed, nearest=nearest(name, NAMES))
    if len(names) < LEAST:
        raise BadInput("--objectives", text, f"at least {LEAST} of {', '.join(NAMES)}")
    return tuple(name for name in NAMES if name in names)


def matrix(objectives: Sequence[Objectives], names: Sequence[str] = NAMES) -> Floats:
    """Return objective values as an array with one row per framework and one column per name."""
    rows = [[float(getattr(each, name)) for name in names] for each in objectives]
    return np.array(rows, dtype=np.float64).reshape(len(objectives), len(names))


def format_objective(name: str, value: float) -> str:
    """Format an objective for printing."""
    return fixed(float(value), settings()["objectives"][name]["digits"])


type Task = tuple[Evaluate, Mapping[str, Any], Mapping[str, Any]]
type Mapped = Callable[[Callable[[Task], Objectives], Sequence[Task]], Iterable[Objectives]]
"""A map-like function that runs evaluations in order, in this process or in a pool."""
NO_SETTINGS: Mapping[str, Any] = {}


@dataclass(frozen=True)
class Evaluation:
    """A framework together with its objective values.

    Parameters
    ----------
    framework, objectives
        The framework and its outcomes.
    digest
        Checksum of its clauses, ignoring names and titles.
    origin
        Stage that first requested it: ``shipped``, ``start``, ``search``, ``random``, ``change`` or ``step``.
    """

    framework: Framework
    objectives: Objectives
    digest: str
    origin: str


@dataclass
class Evaluations:
    """A cache that evaluates each distinct framework only once.

    Parameters
    ----------
    evaluate
        Evaluates a framework.
    mapped
        Maps the evaluation over tasks, here or in several processes.
    entries
        Evaluations by digest, in the order of the requests.
    elsewhere
        Objectives under other settings, by digest and settings.
    """

    evaluate: Evaluate
    mapped: Mapped
    entries: dict[str, Evaluation] = field(default_factory=dict)
    elsewhere: dict[tuple[str, str], Objectives] = field(default_factory=dict)

    def evaluate_all(
        self, requested: Sequence[Framework], origin: str, step: Callable[[int], Any] = lambda count: None
    ) -> list[Evaluation]:
        """Return the evaluations of the given frameworks in order, computing those that are not cached.

        After a KeyboardInterrupt, the completed evaluations remain in `entries`.

        Parameters
        ----------
        requested
            The frameworks.
        origin
            The stage that requests them.
        step
            Called after each evaluation.
        """
        names = [digest(framework) for framework in requested]
        fresh = {name: f for name, f in zip(names, requested, strict=True) if name not in self.entries}
        tasks = [(self.evaluate, frameworks.to_mapping(f), NO_SETTINGS) for f in fresh.values()]
        for (name, framework), objectives in zip(
            fresh.items(), self.mapped(evaluate_task, tasks), strict=True
        ):
            self.entries[name] = Evaluation(framework, objectives, name, origin)
            step(1)
        return [self.entries[name] for name in names]

    def under_settings(
        self,
        framework: Framework,
        draws: Sequence[Mapping[str, Any]],
        step: Callable[[int], Any] = lambda count: None,
    ) -> list[Objectives]:
        """Return a framework's objective values for each of several parameter sets."""
        table, name = frameworks.to_mapping(framework), digest(framework)
        keys = [(name, repr(sorted(settings.items()))) for settings in draws]
        fresh = {k: s for k, s in zip(keys, draws, strict=True) if k not in self.elsewhere}
        step(len(draws) - len(fresh))
        tasks = [(self.evaluate, table, settings) for settings in fresh.values()]
        for key, objectives in zip(fresh, self.mapped(evaluate_task, tasks), strict=True):
            self.elsewhere[key] = objectives
            step(1)
        return [self.elsewhere[key] for key in keys]


def evaluate_task(task: Task) -> Objectives:
    """Evaluate one framework in a worker, which receives it as a plain mapping."""
    evaluate, table, settings = task
    framework = frameworks.from_mapping(table, "a framework of the search")
    return evaluate(framework, settings) if settings else evaluate(framework)
