"""The endless list of deals that every guarantee shares: each run's terms, and its batch in the jackknife."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from environment.support.toml_files import read_toml
from environment.talks.packages import Space, issue_of
from experiments.uncertainty.parameter_sets import ordered_draws

type Bools = NDArray[np.bool_]
type Ints = NDArray[np.intp]

PRIMES = (2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47, 53)
"""One for each issue. Multiples of their square roots spread all combinations of options evenly over the list."""


@cache
def shares() -> Mapping[str, Mapping[str, float]]:
    """Return how often each option is listed, by issue."""
    return read_toml(Path(__file__).with_name("shares.toml"))


def described() -> list[object]:
    """Return what determines the list, as JSON-compatible data that keep their order."""
    return [[issue, list(options.items())] for issue, options in shares().items()]


def terms() -> list[tuple[str, str]]:
    """Return the listed issues and options that have an effect to estimate, which are all but each issue's first."""
    return [(issue, option) for issue, options in shares().items() for option in list(options)[1:]]


def _choices(runs: Ints) -> dict[str, Ints]:
    """Return the place of each run's option among an issue's `shares`, by issue (a Kronecker sequence)."""
    choices = {}
    for (issue, options), prime in zip(shares().items(), PRIMES, strict=False):
        bounds = np.cumsum(list(options.values()))[:-1]
        choices[issue] = np.searchsorted(bounds, (runs + 1) * np.sqrt(prime) % 1.0)
    return choices


def deal(run: int) -> dict[str, str]:
    """Return the options of one run, by issue."""
    return {issue: list(shares()[issue])[place] for issue, (place,) in _choices(np.array([run])).items()}


def under(guarantee: Mapping[str, str], options: Mapping[str, str]) -> dict[str, str]:
    """Return the package of a guarantee with those of some options that fit it."""
    package = dict(guarantee)
    for issue, option in options.items():
        needs = issue_of(issue).option(option).needs
        if all(guarantee[other] in allowed for other, allowed in needs.items()):
            package[issue] = option
    return package


def terms_of_runs(count: int) -> Bools:
    """Return which `terms` the first runs have, with shape (runs, terms)."""
    choices = _choices(np.arange(count))
    return np.column_stack(
        [choices[issue] == list(shares()[issue]).index(option) for issue, option in terms()]
    )


def terms_of_packages(space: Space) -> Bools:
    """Return which `terms` the packages have, with shape (packages, terms)."""
    return np.column_stack([space.has({issue: (option,)}) for issue, option in terms()])


def batch_numbers(count: int, batches: int) -> Ints:
    """Return the batch of each of the first runs. The runs of one parameter set fall into different batches."""
    runs = np.arange(count)
    return np.asarray((runs + runs // len(ordered_draws())) % batches)
