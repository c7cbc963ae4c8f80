"""The runs of a sweep as a panel: the same replications under every design point, and what each pair says.

With the influences of all points side by side (`analysis.estimates.Paired`), any function of several effects
(differences, sums, tests) has the covariance that common random numbers give.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.effects.deterrence import DIRECT_WAR, arms_by_point
from analysis.estimates import (
    Blocks,
    Floats,
    Paired,
)
from analysis.quantities import BLOCK_COLUMN, blocks_of, common_replications
from analysis.residuals import RESIDUALS, adjusted_outcome, has_residuals, war_risk
from analysis.table_files import cell
from environment.errors import BadInput, nearest
from experiments.design import FULL, OBSERVE_ONLY
from experiments.parameter_sets import COLUMN as PARAMETER_SET
from packaging_support.names import former_names

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.quantities import Runs

DAYS = "days_survived"
SCALES = ("difference", "log_ratio", "effect")
"""Difference of means, logarithm of their ratio, and 1 - ratio."""
FIXED = (
    "framework", "scenario", "arm", "point", "baseline", "replication", "seed", "status", "error", "command",
    PARAMETER_SET, BLOCK_COLUMN,
)  # fmt: skip
"""Columns of every run that say which run it is and whether it was done."""


@dataclass(frozen=True)
class Panel:
    """Outcomes of n replications that are complete under all of p design points.

    Parameters
    ----------
    points, labels
        (p,): numbers of the design points, and the values varied there, joined by a comma.
    values
        (p rows): the parameters varied, one column each.
    replications
        (n,).
    treated, control
        By outcome, (n, p): under the framework in full, and under its observe-only, as estimates use them
        (`analysis.quantities`). `direct_war` is the risk of direct war.
    compensated
        Whether they leave out the luck of random endings.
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
        """Number of pairs at each point."""
        return len(self.replications)


def outcomes_in(runs: pd.DataFrame, parameters: Sequence[str]) -> list[str]:
    """The outcomes that runs have: columns of numbers that say what came of a run, not which one it is."""
    numbers = runs.select_dtypes(["number", "bool"]).columns
    return [str(name) for name in numbers if name not in FIXED and name not in parameters]


def build_panel(runs: pd.DataFrame, parameters: Sequence[str], outcomes: Sequence[str]) -> Panel:
    """Runs of a results folder as a panel.

    Parameters
    ----------
    runs
        As `experiments.storage.store.load` gives them.
    parameters
        The parameters varied.
    outcomes
        Columns of the runs; days survived and direct war are always included.

    Raises
    ------
    BadInput
        For an outcome that no run has, and for a column that is none (`outcomes_in`).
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
        tuple(", ".join(cell(value) for value in row) for row in values.itertuples(index=False)),
        values,
        np.asarray(arms[0]["replication"], np.int64),
        _columns(arms[: len(pairs)], names),
        _columns(arms[len(pairs) :], names),
        has_residuals(runs),
        blocks_of(arms[0]),
    )


def _columns(arms: Sequence[Runs], names: Sequence[str]) -> dict[str, Floats]:
    """By outcome, one column an arm."""
    columns = {name: np.column_stack([adjusted_outcome(rows, name) for rows in arms]) for name in names}
    columns[DIRECT_WAR] = np.column_stack([war_risk(rows).values for rows in arms])
    return columns


def paired_estimates(table: Panel, outcome: str, scale: str = "effect") -> Paired:
    """An outcome of every point against its observe-only, on one of the `SCALES`.

    Equal pairs are 0 on every scale, to the last bit; where the mean under observe-only (or, for the
    logarithm, either mean) is not above 0, everything is nan. Where nothing is left in any run under the
    framework the effect is 1 and its influences are nan: how rare it is such runs cannot say. Calibrated runs have one
    influence for each block.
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
        most[never_negative] = 1.0  # what cannot be negative falls by all at most
    same = np.all(treated == control, axis=0)
    return Paired(np.where(same, 0.0, found.value), np.where(same, 0.0, found.influence), most).by_block(
        table.blocks
    )


__getattr__ = former_names(__name__)
