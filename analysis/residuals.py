"""Module."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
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
"""What outcomes owe to luck, by outcome. None of these outcomes is negative, so neither are their means."""
RESIDUAL_COLUMNS = (*dict.fromkeys(RESIDUALS.values()), HELD, WAR_RISK)
"""Columns of the runs that estimates need beside the outcomes themselves."""
YEAR_RESIDUAL = "year_residual"
"""The part of `HELD` that falls in the first year. Runs of model version 7 or earlier lack it."""
MOST_PER_EXCHANGE = 0.09
"""Highest chance of direct war an exchange of fire in the evidence: bounds the risk where few were seen."""
NO_RESIDUALS = (
    "These runs lack the residuals of random endings: estimates use the endings as drawn, with wider "
    "intervals."
)
"""What a reader of an earlier version's results must know."""


def has_residuals(runs: Runs) -> bool:
    """Whether runs have the residuals."""
    return all(name in runs for name in RESIDUAL_COLUMNS)


def adjusted_outcome(runs: Runs, name: str) -> Floats:
    """(n,): an outcome of every run as estimates use it; in a single run it can be negative."""
    values: Floats = np.asarray(runs[name], np.float64)
    if name in RESIDUALS and has_residuals(runs):
        return values - np.asarray(runs[RESIDUALS[name]], np.float64)
    return values


@dataclass(frozen=True)
class WarRisk:
    """The risk of direct war of every run: the sum of the chances at its exchanges of fire, or the wars as drawn.

    Parameters
    ----------
    values
        (n,).
    chances
        Whether they are chances; else 1 where a run ended in direct war.
    """

    values: Floats
    chances: bool


def war_risk(runs: Runs) -> WarRisk:
    """The risk of direct war of every run."""
    if has_residuals(runs):
        return WarRisk(np.asarray(runs[WAR_RISK], np.float64), True)
    return WarRisk(np.asarray(np.asarray(runs[ENDING]) == "direct_war", np.float64), False)


def adjusted_survival(runs: Runs) -> Floats:
    """(n,): whether the cease-fire held to the horizon, less what that owes to luck; can lie outside 0 and 1."""
    held: Floats = np.asarray(np.asarray(runs[ENDING]) == "survived", np.float64)
    return held - np.asarray(runs[HELD], np.float64) if has_residuals(runs) else held
