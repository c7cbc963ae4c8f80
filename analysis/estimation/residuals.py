"""Reduce the variance of outcomes by subtracting residuals whose mean is known to be zero.

A run records how much its outcomes deviate from expectation at three random draws whose probabilities it knows
(`environment.outcomes`): the value of an opportunity, the success of a major attack, and direct war. These residuals
have mean zero under every framework, so an outcome minus its residual has the same mean and a smaller variance (a
control variate with a known coefficient). Stored outcomes are not adjusted. Runs of early model versions lack the
residuals, and estimates then use their raw outcomes.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

import numpy as np

if TYPE_CHECKING:
    import pandas as pd
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]
    type Runs = Mapping[str, Any] | pd.DataFrame


HELD, WAR_RISK, ENDING = "held_residual", "war_risk", "ending"
RESIDUALS = {
    "violence": "violence_residual",
    "violence_after": "violence_residual",
    "days_survived": "days_residual",
    "violations_5": "attacks_residual",
}
"""The residual column of each outcome that has one. These outcomes, and hence their means, are never negative."""
RESIDUAL_COLUMNS = (*dict.fromkeys(RESIDUALS.values()), HELD, WAR_RISK)
"""The columns of the runs that variance reduction needs."""
YEAR_RESIDUAL = "year_residual"
"""Column with the survival residual of the first year. Runs of model version 7 or earlier lack it."""
MOST_PER_EXCHANGE = 0.09
"""Highest probability of direct war per exchange of fire in the evidence; bounds the risk if few were observed."""
NO_RESIDUALS = (
    "These runs come from a model version without variance reduction, so their intervals are wider."
)
"""Note printed with results of model versions that stored no residuals."""


def has_residuals(runs: Runs) -> bool:
    """Return whether the runs have all the residual columns used for variance reduction."""
    return all(name in runs for name in RESIDUAL_COLUMNS)


def adjusted_outcome(runs: Runs, name: str) -> Floats:
    """Return each run's outcome minus its residual, if it has one. Single values can be negative."""
    values: Floats = np.asarray(runs[name], np.float64)
    if name in RESIDUALS and has_residuals(runs):
        return values - np.asarray(runs[RESIDUALS[name]], np.float64)
    return values


def war_risk(runs: Runs) -> Floats:
    """Return each run's risk of direct war: summed probabilities if stored, otherwise a 0/1 indicator."""
    if WAR_RISK in runs:
        return np.nan_to_num(np.asarray(runs[WAR_RISK], np.float64))
    return np.asarray(np.asarray(runs[ENDING]) == "direct_war", np.float64)


def adjusted_survival(runs: Runs) -> Floats:
    """Return each run's 0/1 indicator of survival to the horizon minus its residual, which may leave that range."""
    held: Floats = np.asarray(np.asarray(runs[ENDING]) == "survived", np.float64)
    return held - np.asarray(runs[HELD], np.float64) if has_residuals(runs) else held
