"""The objective functions that a learning Russia maximises.

``utility_russia`` stops counting when the cease-fire ends. A Russia that maximises it therefore protects the
cease-fire, because its gains from violations end with it. The second objective removes that motive: every day after
the end is worth as much as a day of the built-in Russia's violations with monitoring only.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import ArrayLike, NDArray

from analysis.quantities import YEAR
from experiments.scenario import Scenario

type Floats = NDArray[np.float64]


def utility_with_war(scenario: Scenario, utility: ArrayLike, days: ArrayLike, war_value: float) -> Floats:
    """Return the utility of each run plus `war_value` a year from the end of its cease-fire to the horizon."""
    left = _years(scenario, scenario.values["scenario.days"]) - _years(scenario, days)
    return np.asarray(utility, np.float64) + war_value * left


def utility_per_year(scenario: Scenario, utility: ArrayLike, days: ArrayLike) -> float:
    """Return the mean utility of some runs per year in force, or 0 if that is negative."""
    return max(0.0, float(np.asarray(utility, float).sum() / _years(scenario, days).sum()))


def _years(scenario: Scenario, days: ArrayLike) -> Floats:
    """Return the years up to a day, discounted as the scenario discounts utility."""
    years, rate = np.asarray(days, np.float64) / YEAR, float(scenario.values["payoff.discount_per_year"])
    return -np.expm1(-rate * years) / rate if rate > 0 else years
