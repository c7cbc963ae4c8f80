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
from analysis.estimation.estimates import (
    Blocks,
    Floats,
    Paired,
)
from analysis.estimation.paired_runs import arms_by_point
from analysis.estimation.quantities import BLOCK_COLUMN, blocks_of, common_replications
from analysis.estimation.residuals import RESIDUALS, adjusted_outcome, has_residuals, war_risk
from analysis.formats.distinct_labels import distinct_labels
from analysis.formats.table_files import cell
from environment.errors import BadInput, nearest
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.quantities import Runs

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
        (p,): numbers of the design points, and the values varied there, joined by a comma.
    values
        (p rows): the parameters varied, one column each.
    replications
        The n replication numbers.
    treated, control
        For each outcome, its (n, p) values under the framework and with monitoring only, adjusted for variance
        reduction (`analysis.estimation.residuals`). The key ``direct_war`` has the risk of direct war.
    compensated
        Whether the runs had residuals for that adjustment.
    blocks
        (n,): the block of each replication, which is then the independent unit; None at fixed parameters.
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
    known = outcomes_in(runs, parameters)
    for outcome in outcomes:
        if outcome not in known:
            raise BadInput("outcome", outcome, ", ".join(known), nearest=nearest(outcome, known))
    design = runs[runs["arm"] == FULL].drop_duplicates("point").sort_values("point")
    values = design[list(parameters)].reset_index(drop=True)
    pairs = arms_by_point(runs).values()
    arms = common_replications([arm[name] for name in (FULL, OBSERVE_ONLY) for arm in pairs])
    names = tuple(dict.fromkeys((*outcomes, DAYS)))
    return Panel(
        tuple(int(point) for point in design["point"]),
        tuple(distinct_labels(", ".join(map(cell, row)) for row in values.itertuples(index=False))),
        values,
        np.asarray(arms[0]["replication"], np.int64),
        _columns(arms[: len(pairs)], names),
        _columns(arms[len(pairs) :], names),
        has_residuals(runs),
        blocks_of(arms[0]),
    )


def _columns(arms: Sequence[Runs], names: Sequence[str]) -> dict[str, Floats]:
    """Return, for each outcome, an array with one row per replication and one column per arm."""
    columns = {name: np.column_stack([adjusted_outcome(rows, name) for rows in arms]) for name in names}
    columns[DIRECT_WAR] = np.column_stack([war_risk(rows).values for rows in arms])
    return columns


def paired_estimates(table: Panel, outcome: str, scale: str = "effect") -> Paired:
    """Compare an outcome at every design point with monitoring only, on one of the `SCALES`.

    Identical arms give exactly 0. A ratio is NaN if the baseline mean is not positive, and its logarithm if either mean
    is not. If the outcome is 0 in every run under the framework, the effect is 1 and its error is NaN. Calibrated runs
    have one influence per block.
    """
    treated, control, most = table.treated[outcome], table.control[outcome], np.full(len(table), math.inf)
    if scale == "difference":
        found = Paired.mean(treated) - Paired.mean(control)
    elif scale == "log_ratio":
        above, below = treated.mean(axis=0), control.mean(axis=0)
        with np.errstate(divide="ignore", invalid="ignore"):
            value = np.where((above > 0) & (below > 0), np.log(above / below), math.nan)
            found = Paired(value, treated / above - control / below)
    else:
        fall = 1 - Paired.ratio(treated, control)
        found = Paired(fall.value, np.where(treated.any(axis=0), fall.influence, math.nan))
        never_negative = (treated >= 0).all(axis=0) | (table.compensated and outcome in RESIDUALS)
        most[never_negative] = 1.0  # a non-negative outcome can fall by at most 100%
    same = np.all(treated == control, axis=0)
    return Paired(np.where(same, 0.0, found.value), np.where(same, 0.0, found.influence), most).by_block(
        table.blocks
    )
