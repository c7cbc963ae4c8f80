"""Arrange a sweep's runs as a panel of replications by design points.

With the influences of all points side by side (`analysis.estimation.estimates.Paired`), any difference, sum or test of
several effects accounts for the covariance from common random numbers. A panel serves only tests and bootstraps; the
estimates beside them come from the table of estimates (`analysis.estimation.outcome_estimates`).
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.estimation.arms import BLOCK_COLUMN, blocks_of, common_replications
from analysis.estimation.deterrence import DIRECT_WAR
from analysis.estimation.distinct_labels import distinct_labels
from analysis.estimation.estimates import (
    Blocks,
    Estimate,
    Floats,
    Paired,
    corrected_interval,
)
from analysis.estimation.paired_runs import arms_by_point
from analysis.estimation.point_columns import cell
from analysis.estimation.residuals import RESIDUALS, adjusted_outcome, has_residuals, war_risk
from environment.errors import BadInput, nearest
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.arms import Runs

DAYS = "days_survived"
IDENTITY_COLUMNS = (
    "framework", "scenario", "arm", "point", "baseline", "replication", "seed", "status", "error", "command",
    PARAMETER_SET, BLOCK_COLUMN,
)  # fmt: skip
"""The columns that identify a run or record its status, and so are not outcomes."""
MOST_JOINT = 500
"""Maximum number of design points for an analysis that relates each of them to every other."""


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

    def check_joint(self, analysis: str) -> None:
        """Raise `BadInput` if there are too many design points for an analysis of all their pairs."""
        if len(self) > MOST_JOINT:
            raise BadInput("design points", len(self), f"at most {MOST_JOINT} for {analysis}")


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
    columns[DIRECT_WAR] = np.column_stack([war_risk(rows) for rows in arms])
    return columns


def numeric_values(values: pd.Series) -> pd.Series:
    """Return a parameter's values as numbers, with NaN for text. A case's name is text, even if it has only digits."""
    objects = values.astype(object)
    is_text = np.array([isinstance(value, str) for value in objects], bool)
    return pd.to_numeric(objects.mask(is_text), errors="coerce")


def paired_estimates(table: Panel, outcome: str) -> Paired:
    """Return the effect on an outcome at every design point, with the influences that joint tests need.

    Identical arms give exactly 0, and a baseline mean that is not positive gives NaN. If the outcome is 0 in every run
    under the framework, the effect is 1 and its error is NaN. Calibrated runs have one influence per block.
    """
    treated = table.treated[outcome]
    control = table.control[outcome]
    fall = 1 - Paired.ratio(treated, control)
    never_negative = (treated >= 0).all(axis=0) | (table.compensated and outcome in RESIDUALS)
    upper_bounds = np.where(never_negative, 1.0, math.inf)  # such an outcome can fall by at most 100%
    is_identical = np.all(treated == control, axis=0)
    values = np.where(is_identical, 0.0, fall.value)
    influence = np.where(treated.any(axis=0), fall.influence, math.nan)
    return Paired(values, np.where(is_identical, 0.0, influence), upper_bounds).by_block(table.blocks)


def matched(influences: Paired, estimates: Sequence[Estimate]) -> Paired:
    """Return some estimates of the table with the `influences` of the same comparisons in a panel.

    Each comparison's influences are scaled so that its interval ends where the estimate's does on the side of zero.
    A test of no effect then agrees with the printed interval. An estimate without an interval cannot be tested.
    """
    values, low, high = np.array([(each.value, each.low, each.high) for each in estimates]).reshape(-1, 3).T
    below, above = corrected_interval(np.zeros(len(values)), influences.influence)
    with np.errstate(divide="ignore", invalid="ignore"):
        factors = np.where(values > 0, (low - values) / below, (high - values) / above)
    factors = np.where(influences.error == 0, 1.0, factors)
    return replace(influences, value=values, influence=factors * influences.influence)


def estimate_columns(name: str, estimates: Sequence[Estimate]) -> dict[str, list[float]]:
    """Return the values and intervals of some estimates under the keys ``name``, ``name_low`` and ``name_high``."""
    return {
        name: [each.value for each in estimates],
        f"{name}_low": [each.low for each in estimates],
        f"{name}_high": [each.high for each in estimates],
    }
