"""Arrange a sweep's runs as a panel of replications by design points.

With the influences of all points side by side (`analysis.estimation.estimates.Paired`), any difference, sum or test of
several effects accounts for the covariance from common random numbers. A panel serves only tests and bootstraps; the
estimates beside them come from the table of estimates (`analysis.estimation.outcome_estimates`).
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import batched

import numpy as np
import pandas as pd

from analysis.estimation.arms import BLOCK_COLUMN, common_arms
from analysis.estimation.distinct_labels import distinct_labels
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, EstimateTable
from analysis.estimation.estimates import (
    Blocks,
    Estimate,
    Floats,
    Paired,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.point_columns import cell
from analysis.estimation.residuals import RESIDUALS, war_risk
from environment.errors import BadInput
from environment.support.formatting import listed
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET

IDENTITY_COLUMNS = (
    "framework", "scenario", "arm", "point", "baseline", "replication", "seed", "status", "error", "command",
    PARAMETER_SET, BLOCK_COLUMN,
)  # fmt: skip
"""The columns that identify a run or record its status, and so are not outcomes."""
MOST_JOINT = 500
"""Maximum number of design points for an analysis that relates each of them to every other."""


class DifferentPeriods(BadInput):
    """Raised for an analysis that would compare levels over different periods."""

    @classmethod
    def of(cls, periods: Iterable[float | None], analysis: str) -> DifferentPeriods:
        """Return the error for some periods in days."""
        days = listed([f"{each:g}" for each in sorted({*filter(None, periods)})])
        allowed = f"one period for {analysis}, because levels over different periods are not compared"
        return cls("periods", f"{days} days", allowed)


@dataclass(frozen=True)
class Panel:
    """One outcome of n replications that are complete at all p design points.

    Parameters
    ----------
    points, labels
        The number of each design point, and its varied values joined by commas.
    values
        The varied values, with one row per design point and one column per parameter.
    treated, control
        The (n, p) terms of the effect, which is 1 minus the ratio of their means (`OutcomeEstimates.terms`).
    added_risk
        The (n, p) risks of direct war minus those with monitoring only.
    most
        The largest possible effect.
    blocks
        The block of each replication, which is then the independent unit; None at fixed parameters.
    periods
        The days that the outcome covers at each design point; empty if it does not grow or shrink with them.
    """

    points: tuple[int, ...]
    labels: tuple[str, ...]
    values: pd.DataFrame
    treated: Floats
    control: Floats
    added_risk: Floats
    most: float = 1.0
    blocks: Blocks = None
    periods: tuple[float, ...] = ()

    def __len__(self) -> int:
        return len(self.points)

    @property
    def size(self) -> int:
        """The number of paired replications at each design point."""
        return len(self.treated)

    @property
    def effects(self) -> Paired:
        """The effect at every design point, with the influences that joint tests need.

        Identical arms give exactly 0, and a baseline mean that is not positive gives NaN. If the outcome is 0 in every
        run under the framework, the effect is 1 and its error is NaN. Calibrated runs have one influence per block.
        """
        fall = 1 - Paired.ratio(self.treated, self.control)
        is_identical = np.all(self.treated == self.control, axis=0)
        values = np.where(is_identical, 0.0, fall.value)
        influence = np.where(self.treated.any(axis=0), fall.influence, math.nan)
        effects = Paired(values, np.where(is_identical, 0.0, influence), self.most)
        return effects.as_difference().by_block(self.blocks)

    def share_period(self, places: Iterable[int]) -> bool:
        """Return whether the outcome covers one period at some positions in the panel, so that they can be compared."""
        return not self.periods or len({self.periods[place] for place in places}) == 1

    def check_joint(self, analysis: str) -> None:
        """Raise `BadInput` if there are too many design points for an analysis of all their pairs."""
        if len(self) > MOST_JOINT:
            raise BadInput("design points", len(self), f"at most {MOST_JOINT} for {analysis}")


def outcomes_in(runs: pd.DataFrame, parameters: Sequence[str]) -> list[str]:
    """Return the names of the runs' numeric outcome columns."""
    numbers = runs.select_dtypes(["number", "bool"]).columns
    return [str(name) for name in numbers if name not in IDENTITY_COLUMNS and name not in parameters]


def design_values(table: EstimateTable) -> pd.DataFrame:
    """Return the varied values, with a row for each design point of a table and a column for each parameter."""
    rows = [point.values for point in table.points.values()]
    return pd.DataFrame(rows, columns=[*table.parameters], dtype=object)


def build_panel(estimates: OutcomeEstimates) -> Panel:
    """Arrange the runs behind some estimates as a `Panel`. A design point without an effect has NaN."""
    table = estimates.table
    own = {point: [each.arms[OWN], each.arms[MONITORING_ONLY]] for point, each in table.points.items()}
    compared = {point: estimates.arms(point) for point in table.points}
    paired = common_arms([arm for point in own for arm in (*own[point], *(compared[point] or own[point]))])
    columns = []
    for point, (framework, monitoring, arm, baseline) in zip(own, batched(paired, 4), strict=True):
        unknown = np.full(len(arm), math.nan)
        terms = estimates.terms(arm, baseline) if compared[point] else (unknown, unknown)
        columns.append([*terms, war_risk(framework.runs) - war_risk(monitoring.runs)])
    treated, control, added_risk = np.transpose(columns, (1, 2, 0))
    is_never_negative = not estimates.quantity.signed or estimates.column in RESIDUALS or (treated >= 0).all()
    values = design_values(table)
    labels = (", ".join(map(cell, point.values.values())) for point in table.points.values())
    return Panel(
        points=tuple(table.points),
        labels=tuple(distinct_labels(labels)),
        values=values,
        treated=treated,
        control=control,
        added_risk=added_risk,
        most=1.0 if is_never_negative and not estimates.is_comparison else math.inf,
        blocks=paired[0].blocks,
        periods=tuple(
            filter(None, (estimates.measure.period(point.days) for point in table.points.values()))
        ),
    )


def numeric_values(values: pd.Series) -> pd.Series:
    """Return a parameter's values as numbers, with NaN for text. A case's name is text, even if it has only digits."""
    objects = values.astype(object)
    is_text = np.array([isinstance(value, str) for value in objects], bool)
    return pd.to_numeric(objects.mask(is_text), errors="coerce")


def matched(influences: Paired, estimates: Sequence[Estimate]) -> Paired:
    """Return some estimates of the table with the `influences` of the same comparisons in a panel.

    Each comparison's influences are scaled so that its interval ends where the estimate's does on the side of zero.
    A test of no effect then agrees with the printed interval. An estimate without an interval cannot be tested.
    """
    values, low, high = np.array([(each.value, each.low, each.high) for each in estimates]).reshape(-1, 3).T
    below, above = replace(influences, value=np.zeros(len(values)), most=math.inf).interval()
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
