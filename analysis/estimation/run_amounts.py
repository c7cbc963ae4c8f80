"""The numerators and denominators of the quantities. Each function returns one number for each run of an arm.

An *adjusted* amount has its residual subtracted (`analysis.estimation.residuals`).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.residuals import (
    YEAR_RESIDUAL,
    adjusted_outcome,
    adjusted_survival,
    has_residuals,
    war_risk,
)

if TYPE_CHECKING:
    from analysis.estimation.arms import Floats

QUIET_BELOW = 0.05
"""Mean violence, as a share of open war, below which a cease-fire is quiet.

This is the default severity of harassing fire, the mildest violation: a cease-fire at the threshold is as violent as
harassing fire along the whole line on every day. It is a constant, so that all results folders use the same one.
"""


def column_total(names: Sequence[str], arm: Arm) -> Floats:
    """Return the sum of some columns."""
    columns = [arm.column(name) for name in names]
    total: Floats = np.sum(columns, axis=0)
    return total


def adjusted_total(column: str, arm: Arm) -> Floats:
    """Return a column minus its residual, if it has one, with 0 for missing values."""
    total: Floats = np.nan_to_num(adjusted_outcome(arm.runs, column))
    return total


def is_recorded(column: str, arm: Arm) -> Floats:
    """Return 1 for each run that has a value in a column, and 0 for the others."""
    values = np.asarray(arm.runs[column], np.float64)
    return np.isfinite(values).astype(np.float64)


def years_in_force(arm: Arm) -> Floats:
    """Return the number of years for which the cease-fire lasted."""
    return arm.years


def adjusted_years_in_force(arm: Arm) -> Floats:
    """Return the adjusted number of years for which the cease-fire lasted."""
    return adjusted_outcome(arm.runs, "days_survived") / YEAR


def one_year_survival(arm: Arm) -> Floats:
    """Return the adjusted indicator of surviving one year; unadjusted for longer runs without `YEAR_RESIDUAL`."""
    if YEAR_RESIDUAL in arm.runs:
        return arm.lasted_a_year - arm.column(YEAR_RESIDUAL)
    if arm.days <= YEAR and has_residuals(arm.runs):
        return adjusted_survival(arm.runs)
    return arm.lasted_a_year


def survival_without_attack(arm: Arm) -> Floats:
    """Return 1 where the cease-fire lasted to the horizon without a major attack by Russia."""
    has_no_attack = arm.column("violations_5") == 0
    survival: Floats = arm.ended("survived") * has_no_attack
    return survival


def quiet_survival(arm: Arm) -> Floats:
    """Return 1 where the cease-fire lasted to the horizon with mean violence below `QUIET_BELOW`."""
    violence_limit = QUIET_BELOW * arm.column("days_survived")
    is_quiet = arm.column("violence_before") < violence_limit
    return arm.ended("survived") * is_quiet


def adjusted_quiet_survival(arm: Arm) -> Floats:
    """Return `quiet_survival` with the adjustment of survival, so that the two stay consistent."""
    adjustment = adjusted_survival(arm.runs) - arm.ended("survived")
    return adjustment + quiet_survival(arm)


def adjusted_collapse(arm: Arm) -> Floats:
    """Return 1 for a collapse, plus the residual that survival subtracts, so that the two stay consistent."""
    return arm.ended("collapse", "survived") - adjusted_survival(arm.runs)


def direct_war_risk(arm: Arm) -> Floats:
    """Return the summed probabilities of direct war or, if these were not stored, a 0/1 indicator of war."""
    return war_risk(arm.runs)


def initial_preference(option: str, arm: Arm) -> Floats:
    """Return 1 where Russia starts with a preference for an `option`, "peace" or "war"."""
    stored_value = 1 if option == "war" else 0
    return np.asarray(arm.column("prefers_war") == stored_value, np.float64)


def survival_with_preference(option: str, arm: Arm) -> Floats:
    """Return `one_year_survival` where Russia starts with a preference for an `option`, and 0 elsewhere."""
    return initial_preference(option, arm) * one_year_survival(arm)
