"""Check whether a framework still beats the plan at other parameter values.

Both are evaluated on the same parameter sets, sampled from the prior ranges and from the calibrated posterior.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np

from analysis.estimation.estimates import proportion
from ceasefire.solvers.design.objectives import NAMES, Evaluations, matrix
from environment.frameworks.framework import Framework
from experiments.designs.sampling import prior_draws
from experiments.settings.plain_names import expanded
from experiments.uncertainty.posterior import spaced_draws

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]


SCRIPTED = "script."
"""Prefix of the settings for scripted events, which are not uncertain and so are not sampled."""
RANGES, POSTERIOR = "draws from the ranges of the evidence", "draws of the posterior"
ALL = "no worse in any"


@dataclass(frozen=True)
class ShareOfDraws:
    """The number of sampled parameter sets in which a framework is better than the plan.

    Parameters
    ----------
    source
        Whether the sets come from the prior ranges or from the posterior.
    name
        An objective, or `ALL` for Pareto dominance in the chosen objectives.
    better, equal, draws
        Numbers of sets in which the framework is better, in which it ties exactly, and in total.
    low, high
        Wilson's interval of better / draws.
    """

    source: str
    name: str
    better: int
    equal: int
    draws: int
    low: float
    high: float

    @property
    def share(self) -> float:
        """The fraction of the parameter sets in which the framework is better than the plan."""
        return self.better / self.draws


def parameter_draws(count: int, seed: int, fixed: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Return parameter sets for the robustness check, from the prior ranges and from the posterior.

    Parameters
    ----------
    count
        Number of sets from each source, limited for the posterior by the number of its draws.
    seed
        Seed of the sample from the prior ranges.
    fixed
        The user's settings, whose parameters are not sampled.
    """
    draws_by_source = {
        RANGES: prior_draws(count, seed),
        POSTERIOR: spaced_draws(count),
    }
    fixed_keys = set(expanded(fixed))
    return {name: [_without(draw, fixed_keys) for draw in draws] for name, draws in draws_by_source.items()}


def _without(draw: Mapping[str, Any], keys: set[str]) -> dict[str, Any]:
    return {key: value for key, value in draw.items() if key not in keys and not key.startswith(SCRIPTED)}


def shares_of_draws(
    framework: Framework,
    plan: Framework,
    draws: Mapping[str, Sequence[Mapping[str, Any]]],
    book: Evaluations,
    names: Sequence[str],
    step: Callable[[int], Any] = lambda count: None,
) -> list[ShareOfDraws]:
    """Count the parameter sets in which a framework is better than the plan, for each source and objective."""
    result = []
    for source, drawn_settings in draws.items():
        if not drawn_settings:
            continue
        candidate = matrix(book.under_settings(framework, drawn_settings, step))
        reference = matrix(book.under_settings(plan, drawn_settings, step))
        result += [_share(source, name, candidate[:, k], reference[:, k]) for k, name in enumerate(NAMES)]
        chosen = [NAMES.index(name) for name in names]
        result.append(_all(source, candidate[:, chosen], reference[:, chosen]))
    return result


def _share(source: str, name: str, candidate: Floats, reference: Floats) -> ShareOfDraws:
    better, equal = int(np.sum(candidate < reference)), int(np.sum(candidate == reference))
    return _counted(source, name, better, equal, len(candidate))


def _all(source: str, candidate: Floats, reference: Floats) -> ShareOfDraws:
    same = np.all(candidate == reference, axis=1)
    no_worse = np.all(candidate <= reference, axis=1)
    return _counted(source, ALL, int(np.sum(no_worse & ~same)), int(np.sum(same)), len(candidate))


def _counted(source: str, name: str, better: int, equal: int, draws: int) -> ShareOfDraws:
    interval = proportion(better, draws)
    return ShareOfDraws(source, name, better, equal, draws, interval.low, interval.high)
