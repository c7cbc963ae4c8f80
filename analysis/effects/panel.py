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
from scipy import special

from analysis.effects.deterrence import DIRECT_WAR, arms_by_point
from analysis.estimates import (
    CONFIDENCE,
    FEWEST_BLOCKS,
    NOTHING,
    Blocks,
    Estimate,
    Floats,
    Paired,
    t_quantile,
)
from analysis.quantities import (
    BLOCK_COLUMN,
    RESIDUALS,
    blocks_of,
    compensated,
    complete_in_all,
    has_residuals,
    war_risk,
)
from analysis.tables import cell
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
    arms = complete_in_all([arm[name] for name in (FULL, OBSERVE_ONLY) for arm in pairs])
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
    columns = {name: np.column_stack([compensated(rows, name) for rows in arms]) for name in names}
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


# -- Runs needed for an interval of some width, and the differences that runs can detect -----------
#
# The error of an effect is s / sqrt(n), with s the standard deviation of the influences of the pairs
# (`analysis.effects.panel`), so n = (2 z s / W)^2 for an interval that is W wide. From a pilot s is itself an
# estimate; its interval, and with it that of n, comes from a jackknife of log s, which assumes no normality.

POWER = 0.8
"""Chance of detecting a true difference, by convention (Cohen 1988)."""
FEWEST = 4
"""Fewest pairs of a pilot for an estimate."""


def runs_needed(influence: Floats, width: float, block: float = 1) -> Estimate:
    """Pairs for an interval of full width `width`.

    Parameters
    ----------
    influence
        (n,): of the pairs of a pilot (`analysis.estimates.Paired`).
    width
        Width of the interval, above 0.
    block
        Mean number of pairs behind each influence, where influences are those of blocks.

    Returns
    -------
    Estimate
        Whole numbers of pairs, with the interval that the pilot leaves; nan from too small a pilot. They are at least
        2, or enough for `FEWEST_BLOCKS` blocks, which is also the answer where no pair varies.
    """
    size = len(influence)
    deviation = float(np.std(influence, ddof=1)) if size >= FEWEST else math.nan
    if math.isnan(deviation):
        return NOTHING

    def pairs(units: float) -> float:
        return float(np.ceil(block * max(np.ceil(units), 2 if block == 1 else FEWEST_BLOCKS)))

    if deviation == 0:
        return Estimate(pairs(0), pairs(0), pairs(0), 0.0)
    reach = t_quantile(size) * _error_of_log(influence)
    z = float(special.ndtri(0.5 + CONFIDENCE / 2))
    value, low, high = (pairs((2 * z * s / width) ** 2) for s in deviation * np.exp([0.0, -reach, reach]))
    return Estimate(value, low, high, math.nan)


def _error_of_log(influence: Floats) -> float:
    """Standard error of log s by the jackknife."""
    size = len(influence)
    squares = (influence - np.mean(influence)) ** 2
    left_out = (np.sum(squares) - size / (size - 1) * squares) / (size - 2)
    if not float(np.min(left_out)) > 0:  # one pair makes all the difference
        return math.inf
    logs = 0.5 * np.log(left_out)
    return math.sqrt((size - 1) / size * float(np.sum((logs - np.mean(logs)) ** 2)))


def detectable_difference(influence: Floats, runs: int | None = None, block: float = 1) -> float:
    """Smallest true value that so many pairs show to be other than 0, with a power of `POWER`.

    Parameters
    ----------
    influence
        (n,): of the pairs of a pilot, e.g. of the difference of two effects.
    runs
        Number of pairs; those of the pilot by default.
    block
        As for `runs_needed`.

    Returns
    -------
    float
        (z of the confidence + z of the power) s / sqrt(runs).
    """
    size = len(influence) if runs is None else runs / block
    if len(influence) < 2:
        return math.nan
    both = float(special.ndtri(0.5 + CONFIDENCE / 2) + special.ndtri(POWER))
    return both * float(np.std(influence, ddof=1)) / math.sqrt(size)


def precision_table(table: Panel, outcome: str, width: float) -> pd.DataFrame:
    """Runs needed at each point, and the smallest difference to the next point that these runs can show.

    Returns
    -------
    DataFrame
        ``point, label, pairs, effect, width`` (of the interval now), ``wanted, needed, needed_low, needed_high``,
        and, of the difference to the next point of the study (nan at the last): ``step`` (the difference now),
        ``step_needed`` (pairs for an interval of it that is `wanted` wide), ``detectable`` (at these pairs, with
        a power of `POWER`).
    """
    effect = paired_estimates(table, outcome)
    low, high = effect.interval()
    steps = np.diff(effect.influence).T
    undefined, block = [math.nan], table.size / max(1, len(effect.influence))
    columns = {
        "point": table.points, "label": table.labels, "pairs": table.size, "effect": effect.value,
        "width": high - low, "wanted": width,
    }  # fmt: skip
    needed = pd.DataFrame([runs_needed(each, width, block).columns("needed") for each in effect.influence.T])
    return (
        pd.DataFrame(columns)
        .join(needed)
        .assign(
            step=[*np.diff(effect.value), *undefined],
            step_needed=[*(runs_needed(step, width, block).value for step in steps), *undefined],
            detectable=[*map(detectable_difference, steps), *undefined],
        )
    )


__getattr__ = former_names(__name__)
