"""Arrange the outputs of a sampled study as arrays of sampled points by replications.

The mean over replications estimates a quantity at a point, and their covariance measures its Monte Carlo noise.

Sobol indices of the relative effect are noisy where baseline violence is rare. If half of the total-order intervals are
wider than 0.5, the report shows the absolute reduction.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.estimation.deterrence import DIRECT_WAR
from analysis.estimation.residuals import adjusted_outcome
from analysis.wording.labels import labelled_value
from environment.errors import RunFailed
from experiments.designs.design import OBSERVE_ONLY
from experiments.designs.sampling import DRAW, START

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]

FALL, EFFECT, WAR = "fall", "effect", "added_war_risk"
QUANTITIES = {FALL: "fall of the outcome per run", EFFECT: "deterrence effect", WAR: "added war risk"}
"""Labels of the outputs whose sensitivity is analysed.

The fall is baseline minus framework, and the effect is 1 - framework / baseline. The added war risk uses summed
probabilities of direct war, which are less noisy than counts of wars.
"""
WAR_RISK = "war_risk"
DRAWS = (DRAW, START, "A")
"""The values of ``moved`` that mark independent draws: the first point of each Sobol' row or Morris trajectory."""


@dataclass(frozen=True)
class Outputs:
    """The runs of one grid value of a sampled study.

    Parameters
    ----------
    at
        The grid's values; empty where only a sample was taken.
    points
        For each point, its `row` of the base sample and its role in that row (`moved`).
    values
        The sampled parameter values, one row per point.
    treated, control
        (n, r): the primary outcome under the framework and with monitoring only, paired by replication.
    risk
        (n, r): added war risk.
    war
        (n, r): whether the run under the framework ended in direct war.
    """

    at: Mapping[str, Any]
    points: pd.DataFrame
    values: pd.DataFrame
    treated: Floats
    control: Floats
    risk: Floats
    war: NDArray[np.bool_]

    @property
    def draws(self) -> NDArray[np.bool_]:
        """A mask of the points that are independent draws."""
        return self.points["moved"].isin(DRAWS).to_numpy()

    def select(self, chosen: NDArray[np.bool_]) -> Outputs:
        """Return the outputs of the points selected by a Boolean mask."""
        names = ("points", "values", "treated", "control", "risk", "war")
        return replace(self, **{name: getattr(self, name)[chosen] for name in names})

    def quantity(self, name: str) -> Floats:
        """Return one of `QUANTITIES` for each point and replication; NaN where it is undefined."""
        if name == FALL:
            return self.control - self.treated
        return self.risk if name == WAR else relative(self.treated, self.control)


def relative(treated: Floats, control: Floats) -> Floats:
    """Return jackknife pseudo-values of 1 - mean(treated) / mean(control), by point and replication.

    Their mean is the ratio with its bias of order 1/r taken out, and their covariance between points,
    over r, estimates that of the ratios (Quenouille 1956; Tukey 1958; Efron and Tibshirani 1993, ch. 11).
    """
    count = treated.shape[1]
    above, below = treated.sum(1, keepdims=True), control.sum(1, keepdims=True)
    with np.errstate(divide="ignore", invalid="ignore"):
        together = 1 - above / below
        without = 1 - (above - treated) / (below - control)
        values = together if count == 1 else count * together - (count - 1) * without
    return np.where(np.isfinite(values), values, np.nan)


def grid_text(at: Mapping[str, Any]) -> str:
    """Format grid values for a table cell, as ``key=value`` pairs separated by semicolons."""
    return ";".join(f"{key}={value}" for key, value in at.items())


def grid_words(at: Mapping[str, Any], before: str = "") -> str:
    """Format grid values in brackets after a space; empty if there is no grid."""
    return f" ({before}{', '.join(labelled_value(key, value) for key, value in at.items())})" if at else ""


def outputs(
    runs: pd.DataFrame,
    points: pd.DataFrame,
    grid: Sequence[Mapping[str, Any]],
    keys: Sequence[str],
    outcome: str,
) -> list[Outputs]:
    """Arrange the runs of a sampled study as one `Outputs` per combination of grid values.

    Rows of the sample in which a run failed are left out.

    Parameters
    ----------
    runs
        The runs, as `experiments.storage.store.load` returns them.
    points
        `row` and `moved` of the sampled points (`ResultsFolder.points`).
    grid
        The combinations (`Study.grid`).
    keys
        The keys of the sampled parameters.
    outcome
        The primary outcome.

    Raises
    ------
    RunFailed
        If in every row of the sample a run failed.
    """
    full = runs[runs["arm"] == "full"].sort_values(["point", "replication"])
    control = runs[runs["arm"] == OBSERVE_ONLY].sort_values(["baseline", "replication"])
    size, width = len(points) * len(grid), len(full) // (len(points) * len(grid))
    first = full.iloc[::width]
    assert len(full) == size * width and (first["point"].to_numpy(int) == np.arange(size)).all()
    baseline = first["baseline"].to_numpy(int)

    def by_point(rows: pd.DataFrame, name: str) -> Floats:
        """Return an outcome as an array of points by replications, with NaN for failed runs."""
        return np.where(rows["status"] == "done", adjusted_outcome(rows, name), np.nan).reshape(-1, width)

    treated, base = by_point(full, outcome), by_point(control, outcome)[baseline]
    risk = np.full_like(treated, np.nan)
    if WAR_RISK in runs:
        risk = by_point(full, WAR_RISK) - by_point(control, WAR_RISK)[baseline]
    war = (full["ending"] == DIRECT_WAR).to_numpy(bool).reshape(-1, width)
    results = []
    for number, at in enumerate(grid):
        mine = slice(number, None, len(grid))
        values = first.iloc[mine][list(keys)].set_axis(points.index)
        every = Outputs(at, points, values, treated[mine], base[mine], risk[mine], war[mine])
        failed = ~np.isfinite(every.treated + every.control).all(1)
        complete = every.select(~points["row"].isin(points["row"][failed]).to_numpy())
        if not len(complete.points):
            raise RunFailed("a run failed in every row of the sample, so sensitivity cannot be estimated")
        results.append(complete)
    return results
