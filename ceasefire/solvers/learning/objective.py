"""What a learning Russia maximises: its payoff, under two readings of the war that follows.

Under the first, the time after an ending pays as much as the built-in Russia gains against the same response, so war
pays less where enforcement is better. Under the second, it pays what that Russia gains with monitoring only.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.engine.compiled_scenario import RUSSIA
from environment.rules.draws import DAY
from experiments.direct_runs.payoffs import (
    Floats,
    built_in_rates,
    discounted_years,
    payoff_without_credit,
    years_left,
)
from experiments.settings.scenario import Scenario
from experiments.uncertainty.parameter_sets import BLOCK, replication_scenario, set_index

RATE_RUNS = 12
"""Runs from which a parameter set's rate is estimated. Few suffice, because the errors cancel over the sets."""


class Objective(NamedTuple):
    """A value of Russia's runs.

    Attributes
    ----------
    rates : float or mapping
        The credit for each year from an ending to the horizon, or that of each parameter set by its index.
    utility_only : bool
        Whether to count ``utility_russia`` without the other terms that Russia weighs.
    """

    rates: float | Mapping[int, float] = 0.0
    utility_only: bool = False

    def values(self, scenario: Scenario, runs: NDArray[Any], sets: list[int]) -> Floats:
        """Return the value of each run, given its raw totals and the index of its parameter set."""
        rates = [self.rates[index] for index in sets] if isinstance(self.rates, Mapping) else self.rates
        earned = runs["t_utility"] if self.utility_only else payoff_without_credit(runs)
        return np.asarray(earned[:, RUSSIA] + years_left(scenario, runs["now"] / DAY) * rates, np.float64)

    @property
    def mean_rate(self) -> float:
        """The credit a year, averaged over the parameter sets."""
        return float(np.mean([*self.rates.values()])) if isinstance(self.rates, Mapping) else self.rates


def rates_by_set(task: tuple[Scenario, Mapping[int, int]]) -> dict[int, float]:
    """Return the built-in Russia's payoff a year by parameter set, for a scenario and each seed's number of runs."""
    scenario, runs_by_seed = task
    used = {
        set_index(seed, replication, scenario.model_version): (seed, replication)
        for seed, runs in runs_by_seed.items()
        for replication in range(0, runs, BLOCK)
    }
    return {
        index: float(built_in_rates(replication_scenario(scenario, *run), RATE_RUNS)[RUSSIA])
        for index, run in used.items()
    }


def utility_per_year(scenario: Scenario, runs: NDArray[Any]) -> float:
    """Return the mean ``utility_russia`` of some runs per year in force, or 0 if that is negative."""
    years = discounted_years(scenario, runs["now"] / DAY).sum()
    return max(0.0, float(runs["t_utility"][:, RUSSIA].sum() / years))
