"""The payoffs of Russia and Ukraine: what their decisions weigh, including what follows an ending (R31).

The outcomes ``utility_russia`` and ``utility_ukraine`` are unfit as rewards, for two reasons. They omit terms that the
agents weigh, such as the peace that a side gives up when it renounces; the engine adds those up in ``Totals.omitted``.
And they stop at an ending, whereas an agent weighs each decision alone, as if its other gains and losses went on. A
payoff therefore adds a *credit* for the time left, at the mean rate of the built-in agent.

That rate comes from other runs. A run's own would be extreme after an early ending, and a player could raise it.
"""

from __future__ import annotations

from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from environment.rules.draws import DAY
from experiments.compiled import results
from experiments.settings.scenario import Scenario

type Floats = NDArray[np.float64]

RATE_SEED = 0x9E3779B97F4A7C15
"""The seed of the runs from which rates are estimated, whatever the seed of the run that is credited."""
CACHE_SIZE = 4096
_RATES: dict[tuple[str, int | None, int], Floats] = {}


def pays_utility_only(scenario: Scenario) -> bool:
    """Return whether the scenario is of model version 9, whose games and searches reward the utilities alone."""
    return scenario.model_version == 9


def payoff_without_credit(runs: Any) -> Floats:
    """Return each side's payoff without the credit, from states or results of runs. The last axis is the side."""
    return np.asarray(runs["t_utility"] + runs["t_omitted"], np.float64)


def built_in_rates(scenario: Scenario, runs: int) -> Floats:
    """Return the built-in Russia's and Ukraine's mean payoff per year in force, from `runs` simulated runs (cached).

    Give the scenario with its parameter set, because the rates differ widely between sets. Each set has its own random
    numbers, so that the Monte Carlo errors of the rates cancel in a mean over sets.
    """
    key = scenario.digest(), scenario.parameter_set, runs
    if key not in _RATES:
        if len(_RATES) >= CACHE_SIZE:
            _RATES.clear()
        first = (scenario.parameter_set or 0) * runs
        simulated = results(scenario, RATE_SEED, range(first, first + runs))
        _RATES[key] = (
            payoff_without_credit(simulated).sum(axis=0)
            / discounted_years(scenario, simulated["now"] / DAY).sum()
        )
    return _RATES[key]


def years_left(scenario: Scenario, days: ArrayLike) -> Floats:
    """Return the discounted years from an ending after so many days to the horizon, for which a side is credited."""
    return discounted_years(scenario, scenario.world.horizon / DAY) - discounted_years(scenario, days)


def payoffs(scenario: Scenario, runs: Any, rates: Floats) -> Floats:
    """Return each side's payoff in finished runs, with the credit at `rates` a year. The last axis is the side."""
    return payoff_without_credit(runs) + np.multiply.outer(years_left(scenario, runs["now"] / DAY), rates)


def discounted_years(scenario: Scenario, days: ArrayLike) -> Floats:
    """Return the years up to a day, discounted as the scenario discounts utility."""
    years, rate = np.asarray(days, np.float64) / 365.0, float(scenario.values["payoff.discount_per_year"])
    return -np.expm1(-rate * years) / rate if rate > 0 else years
