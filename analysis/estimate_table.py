"""The table of a study's estimates, from which every text, figure and document selects its numbers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.effects.deterrence import arms_by_point
from analysis.estimates import Estimate
from analysis.estimators import (
    difference,
    level,
    linear_combination,
    relative_change,
    share_prevented,
    split_gain,
)
from analysis.likely import PREVENTED, SPARED, VIOLENCE
from analysis.quantities import CHOICES, COURSES, HOLDS, KEPT, LASTS, QUIET, YEAR, Arm
from experiments.design import FULL, OBSERVE_ONLY, typed_arm
from experiments.parameter_sets import COLUMN
from experiments.running.progress import if_long

if TYPE_CHECKING:
    from analysis.quantities import Runs

OWN, MONITORING_ONLY, UKRAINE_ALONE = "", "monitoring only", "Ukraine alone"
"""The three arms of a design point: its own framework, and the two baselines as the table names them."""
CALIBRATED, FIXED = "calibrated", "fixed"
"""Values of the column ``basis``: runs over the calibrated parameter sets, or at fixed parameters."""
ATTACKS, WAR = "attacks", "war"
COMPARED = (HOLDS, LASTS, QUIET, ATTACKS, WAR, VIOLENCE)
"""The quantities that are listed both as levels and as differences from the baselines."""
SHARES = {PREVENTED: VIOLENCE, SPARED: ATTACKS}
"""Maps each "share prevented" quantity to the quantity of which it is a share."""
CHANGES = {f"{key}-change": key for key in (ATTACKS, "shelling", "strikes", "incursions", "lesser")}
"""Maps each relative change from a baseline to its yearly rate. `EstimateTable.frame` omits these changes."""
SPLIT = ("deterred", "halted", "deterred-share")
"""The parts of a gain in survival to the horizon, in the order of `analysis.estimators.split_gain`."""
WITHOUT_RESPONSE = ("none", OBSERVE_ONLY)
"""Frameworks that bind nobody to respond."""
COLUMNS = (
    "quantity",
    "baseline",
    "estimate",
    "p05",
    "p95",
    "mc_error",
    "basis",
    "low",
    "high",
    "runs",
    "days",
    "point",
)


@dataclass(frozen=True)
class PointArms:
    """The completed runs of one design point and of its baselines.

    Attributes
    ----------
    framework, values
        The name of the point's framework, and its value of each swept parameter.
    baseline
        The number of its monitoring-only scenario, which points may share.
    arms
        By `OWN`, `MONITORING_ONLY` and, if it was run, `UKRAINE_ALONE`.
    """

    framework: str
    values: dict[str, Any]
    baseline: int
    arms: dict[str, Arm]

    @property
    def days(self) -> float:
        """The number of days for which the runs were simulated."""
        return self.arms[OWN].days


class EstimateTable:
    """The estimates of a study at one level of Russia's incentive to attack. Rows are computed on first use.

    Parameters
    ----------
    runs : pandas.DataFrame
        The runs, as `experiments.storage.store.load` returns them.
    parameters : sequence of str
        The swept parameters.
    without_partners : pandas.DataFrame, optional
        The runs of Ukraine alone. Their column ``points`` lists the design points that each is paired with.
    horizon : float, optional
        The days simulated. It is needed only where no cease-fire of a point reached the horizon.
    violator : str, optional
        The key of another incentive that the study ran, such as "strongly". The default is the main one.
    """

    def __init__(
        self,
        runs: pd.DataFrame,
        parameters: Sequence[str],
        without_partners: pd.DataFrame | None = None,
        horizon: float | None = None,
        violator: str = "",
    ) -> None:
        self.parameters = tuple(parameters)
        self.basis = CALIBRATED if COLUMN in runs else FIXED
        self.points = dict(
            _points(runs, self.parameters, None if violator else without_partners, horizon, violator)
        )
        self._rows: dict[tuple[object, ...], Estimate] = {}

    def row(self, quantity: str, point: int, baseline: str = "", arm: str = OWN) -> Estimate:
        """Select one estimate.

        Parameters
        ----------
        quantity : str
            A key of `analysis.quantities.QUANTITIES`, or one of `SHARES`, `CHANGES` or `SPLIT`, which need a
            baseline.
        point : int
            The design point, counted from 0.
        baseline : str, optional
            `MONITORING_ONLY` or `UKRAINE_ALONE` selects the paired difference from that baseline. By default, the
            level.
        arm : str, optional
            One of the baselines in place of the point's own framework.

        Returns
        -------
        Estimate
            All NaN if the runs lack the arm or the outcomes that the quantity needs.
        """
        arms = self.points[point].arms if point in self.points else {}
        if arm not in arms or (baseline and baseline not in arms):
            return Estimate()
        key = quantity, arms[arm].days, id(arms[arm].runs), id(arms[baseline].runs) if baseline else None
        if key not in self._rows:  # points that share a baseline share its runs, and so its rows
            if quantity in SHARES:
                self._rows[key] = share_prevented(SHARES[quantity], arms[arm], arms[baseline])
            elif quantity in CHANGES:
                self._rows[key] = relative_change(CHANGES[quantity], arms[arm], arms[baseline])
            elif quantity in SPLIT:
                self._rows[key] = split_gain(arms[arm], arms[baseline])[SPLIT.index(quantity)]
            elif baseline:
                self._rows[key] = difference(quantity, arms[arm], arms[baseline])
            else:
                self._rows[key] = level(quantity, arms[arm])
        return self._rows[key]

    def between(self, quantity: str, point: int, other: int, baseline: str = "", arm: str = OWN) -> Estimate:
        """Estimate a quantity at one design point minus the same quantity at another.

        With a baseline, this is the difference between the two points' differences from it.
        """
        first, second = (self.points[each].arms for each in (point, other))
        if baseline and first[baseline].runs is not second[baseline].runs:
            return linear_combination(
                quantity, [first[arm], second[baseline]], [first[baseline], second[arm]]
            )
        return difference(quantity, first[arm], second[arm])

    @cached_property
    def survival(self) -> str:
        """The key of survival to the horizon: `LASTS` if any run is longer than a year, otherwise `HOLDS`."""
        return LASTS if any(point.days > YEAR for point in self.points.values()) else HOLDS

    @cached_property
    def frame(self) -> pd.DataFrame:
        """All estimates as a long data frame; see `analysis.results.Results.estimates`."""
        swept = {
            key: f"{key}_value" if key in COLUMNS else key for key in self.parameters if key != "framework"
        }
        rows = []
        for number, point in if_long(self.points.items(), "estimating", "point"):
            place = {column: point.values[key] for key, column in swept.items()}
            for arm, quantity, baseline in self._listed():
                if (row := self.row(quantity, number, baseline, arm)).is_known:
                    days = min(point.days, YEAR) if quantity == HOLDS else point.days
                    rows.append(
                        {
                            "framework": arm or point.framework,
                            **place,
                            "quantity": quantity,
                            "baseline": baseline,
                        }
                        | row.as_row()
                        | {"basis": self.basis, "days": days, "point": number}
                    )
        frame = pd.DataFrame(rows, columns=["framework", *swept.values(), *COLUMNS])
        repeated = frame["framework"].isin([MONITORING_ONLY, UKRAINE_ALONE]) & frame.duplicated(
            frame.columns[:-1]
        )
        return frame[~repeated].reset_index(drop=True)

    def _listed(self) -> Iterator[tuple[str, str, str]]:
        """Yield the arm, quantity and baseline of each row that `frame` lists for a design point."""
        compared = [key for key in COMPARED if key != LASTS or self.survival == LASTS]
        arms = (MONITORING_ONLY, UKRAINE_ALONE, OWN)
        for place, arm in enumerate(arms):
            yield from ((arm, key, "") for key in (*compared, "intensity", KEPT, *CHOICES, *COURSES))
            yield from ((arm, key, baseline) for baseline in arms[:place] for key in (*compared, *SHARES))
        yield from ((OWN, key, UKRAINE_ALONE) for key in SPLIT)


def _points(
    runs: pd.DataFrame,
    parameters: Sequence[str],
    ukraine_alone: pd.DataFrame | None,
    horizon: float | None,
    violator: str,
) -> Iterator[tuple[int, PointArms]]:
    full, control = (typed_arm(arm, violator) if violator else arm for arm in (FULL, OBSERVE_ONLY))
    alone = dict(ukraine_alone_by_point(ukraine_alone))
    for point, own in arms_by_point(runs, (full,), control).items():
        treated = own[full]
        if not len(Arm(treated)):
            continue
        framework, values = str(treated["framework"][0]), {key: treated[key][0] for key in parameters}
        days = _horizon([treated, own[OBSERVE_ONLY]], values.get("scenario.days", horizon))
        arms = {
            OWN: Arm(treated, days, () if framework in WITHOUT_RESPONSE else None),
            MONITORING_ONLY: Arm(own[OBSERVE_ONLY], days, ()),
        }
        if point in alone:
            arms[UKRAINE_ALONE] = Arm(alone[point], days, ())
        yield point, PointArms(framework, values, int(treated["baseline"][0]), arms)


def ukraine_alone_by_point(ukraine_alone: pd.DataFrame | None) -> Iterator[tuple[int, Runs]]:
    """Yield each design point with the runs of Ukraine alone that it is paired with."""
    for points, rows in (
        () if ukraine_alone is None else ukraine_alone.groupby("points", sort=False, observed=True)
    ):
        columns = {str(name): rows[name].to_numpy() for name in rows}
        yield from ((int(point), columns) for point in str(points).split())


def _horizon(arms: Sequence[Runs], default: float | None) -> float:
    """Return the days that runs were followed, which is how long the surviving ones lasted."""
    lasted = np.concatenate([part["days_survived"][part["ending"] == "survived"] for part in arms])
    return float(lasted.max()) if len(lasted) else float(default or YEAR)
