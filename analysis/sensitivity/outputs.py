"""What is to be explained, as numbers per sampled point and replication, from the stored runs.

Every quantity is given replication by replication, so that the mean over replications is its estimate at a
point and their covariance says how much of that is the model's own randomness.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.effects.deterrence import DIRECT_WAR
from analysis.labels import describe_key
from analysis.residuals import adjusted_outcome
from environment.errors import RunFailed
from experiments.design import OBSERVE_ONLY
from experiments.sampling import DRAW, START

if TYPE_CHECKING:
    from numpy.typing import NDArray

    type Floats = NDArray[np.float64]

FALL, EFFECT, WAR = "fall", "effect", "added_war_risk"
QUANTITIES = {FALL: "fall of the outcome per run", EFFECT: "deterrence effect", WAR: "added war risk"}
"""What is explained: control minus framework; 1 - framework / control; the summed chances of direct war, framework
minus control (less noisy than wars that happened)."""
WAR_RISK = "war_risk"
DRAWS = (DRAW, START, "A")
"""What a point of the sample is that counts as a draw: of several that belong together, the first."""


@dataclass(frozen=True)
class Outputs:
    """The runs of one grid value of a sampled study.

    Parameters
    ----------
    at
        The grid's values; empty where only a sample was taken.
    points
        By its number, the `row` of the sample in which each point is, and what it is there (`moved`).
    values
        A row a point: what was drawn.
    treated, control
        (n, r): the primary outcome under the framework and under observe-only, the same replications.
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
        """(n,): which points are draws of the sample."""
        return self.points["moved"].isin(DRAWS).to_numpy()

    def select(self, chosen: NDArray[np.bool_]) -> Outputs:
        """The same of some of the points."""
        names = ("points", "values", "treated", "control", "risk", "war")
        return replace(self, **{name: getattr(self, name)[chosen] for name in names})

    def quantity(self, name: str) -> Floats:
        """(n, r): a quantity of `QUANTITIES`; nan where it cannot be had."""
        if name == FALL:
            return self.control - self.treated
        return self.risk if name == WAR else relative(self.treated, self.control)


def relative(treated: Floats, control: Floats) -> Floats:
    """(n, r): jackknife pseudo-values of 1 - mean(treated) / mean(control) of each point.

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
    """The grid's values as a cell of a table has them."""
    return ";".join(f"{key}={value}" for key, value in at.items())


def grid_words(at: Mapping[str, Any], before: str = "") -> str:
    """The grid's values in brackets, to follow a name; empty where there is no grid."""
    return (
        f" ({before}{', '.join(f'{describe_key(key)} {value}' for key, value in at.items())})" if at else ""
    )


def outputs(
    runs: pd.DataFrame,
    points: pd.DataFrame,
    grid: Sequence[Mapping[str, Any]],
    keys: Sequence[str],
    outcome: str,
) -> list[Outputs]:
    """The runs of a sampled study as arrays, one for each combination of the grid.

    Rows of the sample in which a run failed are left out.

    Parameters
    ----------
    runs
        As `experiments.storage.store.load` gives them.
    points
        `row` and `moved` of the sampled points (`experiments.plan.read_points`).
    grid
        The combinations (`Study.grid`).
    keys
        What was drawn.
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
        """(points, replications): a column of an arm, nan where a run failed."""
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
            raise RunFailed("in every row of the sample a run failed, so there is nothing to explain")
        results.append(complete)
    return results
