"""Arrange a sweep's runs as a panel of replications by design points.

With the influences of all points side by side (`analysis.estimation.estimates.Paired`), any difference, sum or test of
several effects accounts for the covariance from common random numbers.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.effects.deterrence import DIRECT_WAR
from analysis.estimation.arms import BLOCK_COLUMN, blocks_of, common_replications
from analysis.estimation.estimates import (
    Blocks,
    Floats,
    Paired,
)
from analysis.estimation.paired_runs import arms_by_point
from analysis.estimation.residuals import RESIDUALS, adjusted_outcome, has_residuals, war_risk
from analysis.formats.distinct_labels import distinct_labels
from analysis.formats.table_files import cell
from environment.errors import BadInput, nearest
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.arms import Runs

DAYS = "days_survived"
SCALES = ("difference", "log_ratio", "effect")
"""The scales of comparison: difference of means, logarithm of their ratio, and 1 minus their ratio."""
IDENTITY_COLUMNS = (
    "framework", "scenario", "arm", "point", "baseline", "replication", "seed", "status", "error", "command",
    PARAMETER_SET, BLOCK_COLUMN,
)  # fmt: skip
"""The columns that identify a run or record its status, and so are not outcomes."""


@dataclass(frozen=True)
class Panel:
    """The outcomes of n replications that are complete at all p design points.

    Parameters
    ----------
    points, labels
        The number of each design point, and its varied values joined by commas.
    values
        The varied values, with one row per design point and one column per parameter.
    replications
        The n replication numbers.
    treated, control
        For each outcome, its (n, p) values under the framework and with monitoring only, adjusted for variance
        reduction (`analysis.estimation.residuals`). The key ``direct_war`` has the risk of direct war.
    compensated
        Whether the runs had residuals for that adjustment.
    blocks
        The block of each replication, which is then the independent unit; None at fixed parameters.
    """

    points: tuple[int, ...]
    labels: tuple[str, ...]
    values: pd.DataFrame
    replications: NDArray[np.int64]
    treated: Mapping[str, Floats]
    control: Mapping[str, Floats]
    compensated: bool = False
    blocks: Blocks = None

    def __len__(self) -> int:
        return len(self.points)

    @property
    def size(self) -> int:
        """The number of paired replications at each design point."""
        return len(self.replications)


def outcomes_in(runs: pd.DataFrame, parameters: Sequence[str]) -> list[str]:
    """Return the names of the runs' numeric outcome columns."""
    numbers = runs.select_dtypes(["number", "bool"]).columns
    return [str(name) for name in numbers if name not in IDENTITY_COLUMNS and name not in parameters]


def build_panel(runs: pd.DataFrame, parameters: Sequence[str], outcomes: Sequence[str]) -> Panel:
    """Arrange the runs of a results folder as a `Panel`.

    Parameters
    ----------
    runs
        The runs, as `experiments.storage.store.load` returns them.
    parameters
        The parameters varied.
    outcomes
        Columns of the runs; days survived and direct war are always included.

    Raises
    ------
    BadInput
        If one of `outcomes` is not a numeric outcome of the runs.
    """
    allowed = outcomes_in(runs, parameters)
    for outcome in outcomes:
        if outcome not in allowed:
            raise BadInput("outcome", outcome, ", ".join(allowed), nearest=nearest(outcome, allowed))
    design = runs[runs["arm"] == FULL].drop_duplicates("point").sort_values("point")
    values = design[list(parameters)].reset_index(drop=True)
    point_arms = arms_by_point(runs).values()
    treated = [arms[FULL] for arms in point_arms]
    control = [arms[OBSERVE_ONLY] for arms in point_arms]
    paired_runs = common_replications(treated + control)
    names = tuple(dict.fromkeys((*outcomes, DAYS)))  # without duplicates
    labels = (", ".join(map(cell, row)) for row in values.itertuples(index=False))
    return Panel(
        points=tuple(int(point) for point in design["point"]),
        labels=tuple(distinct_labels(labels)),
        values=values,
        replications=np.asarray(paired_runs[0]["replication"], np.int64),
        treated=_columns(paired_runs[: len(treated)], names),
        control=_columns(paired_runs[len(treated) :], names),
        compensated=has_residuals(runs),
        blocks=blocks_of(paired_runs[0]),
    )


def _columns(arms: Sequence[Runs], names: Sequence[str]) -> dict[str, Floats]:
    """Return, for each outcome, an array with one row per replication and one column per arm."""
    columns = {}
    for name in names:
        columns[name] = np.column_stack([adjusted_outcome(rows, name) for rows in arms])
    columns[DIRECT_WAR] = np.column_stack([war_risk(rows).values for rows in arms])
    return columns


def numeric_values(values: pd.Series) -> pd.Series:
    """Return a parameter's values as numbers, with NaN for text. A case's name is text, even if it has only digits."""
    objects = values.astype(object)
    is_text = np.array([isinstance(value, str) for value in objects], bool)
    return pd.to_numeric(objects.mask(is_text), errors="coerce")


def paired_estimates(table: Panel, outcome: str, scale: str = "effect") -> Paired:
    """Compare an outcome at every design point with monitoring only, on one of the `SCALES`.

    Identical arms give exactly 0. A ratio is NaN if the baseline mean is not positive, and its logarithm if either mean
    is not. If the outcome is 0 in every run under the framework, the effect is 1 and its error is NaN. Calibrated runs
    have one influence per block.
    """
    treated = table.treated[outcome]
    control = table.control[outcome]
    upper_bounds = np.full(len(table), math.inf)
    if scale == "difference":
        comparison = Paired.mean(treated) - Paired.mean(control)
    elif scale == "log_ratio":
        treated_mean = treated.mean(axis=0)
        control_mean = control.mean(axis=0)
        with np.errstate(divide="ignore", invalid="ignore"):
            both_positive = (treated_mean > 0) & (control_mean > 0)
            log_ratio = np.where(both_positive, np.log(treated_mean / control_mean), math.nan)
            comparison = Paired(log_ratio, treated / treated_mean - control / control_mean)
    else:
        fall = 1 - Paired.ratio(treated, control)
        comparison = Paired(fall.value, np.where(treated.any(axis=0), fall.influence, math.nan))
        never_negative = (treated >= 0).all(axis=0) | (table.compensated and outcome in RESIDUALS)
        upper_bounds[never_negative] = 1.0  # a non-negative outcome can fall by at most 100%
    is_identical = np.all(treated == control, axis=0)
    values = np.where(is_identical, 0.0, comparison.value)
    influence = np.where(is_identical, 0.0, comparison.influence)
    return Paired(values, influence, upper_bounds).by_block(table.blocks)
