"""Write and read ``likely.json``, the file of means per parameter set that model version 7 introduced.

Current estimates come from the runs (`analysis.estimation.estimators`). This module serves the scripts that read the
file, and the folders of model version 7, which have no calibrated runs. It depends on the current estimators, and they
do not use it.

The estimate is the mean over all sets, and the 90% interval spans their 5th to 95th percentiles. A set has few runs
(nested simulation: Gordy and Juneja 2010, Management Science 56: 1833-1848), so their noise is measured from the
difference between two halves of the runs and removed.
"""

from __future__ import annotations

import json
import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
import pandas as pd

from analysis.effects.study_tables import likely_table
from analysis.estimation.arms import Arm, common_replications
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, SHARES, UKRAINE_ALONE, EstimateTable
from analysis.estimation.estimates import NOTHING, Estimate, Floats, Paired, shrunk_quantiles
from analysis.estimation.estimators import FEWEST_ATTACKS, PERCENTILES, has_quantity
from analysis.estimation.quantities import ATTACKS, COMMITMENTS_KEPT, HOLDS, QUANTITIES, SPARED, VIOLENCE, WAR
from analysis.estimation.residuals import adjusted_outcome
from analysis.formats.released_keys import LEVELS, LIKELY_ROWS
from experiments.uncertainty.parameter_sets import COLUMN

STORED_QUANTITIES = (*LEVELS, COMMITMENTS_KEPT, VIOLENCE)
"""The quantities whose means the file stores."""
UNBOUNDED = (-math.inf, math.inf)


def bounds_of(key: str) -> tuple[float, float]:
    """Return the least and the greatest possible value of a key of `LIKELY_ROWS`."""
    quantity, baseline, _ = LIKELY_ROWS.get(key, (key, "", OWN))
    if quantity in SHARES:
        return -math.inf, 1.0
    return (-1.0 if baseline else 0.0), (1.0 if quantity in (HOLDS, COMMITMENTS_KEPT) else math.inf)


def mean_over_sets(halves: Floats) -> Paired:
    """Return the mean over n parameter sets, given the (2, n) means of the halves of their runs."""
    return Paired.mean(halves.mean(0))


def mean_in_each_set(halves: Floats) -> Paired:
    """Return the mean in each parameter set. Half the difference between its halves takes the place of an influence."""
    return Paired(halves.mean(0), (halves[0] - halves[1]) / 2)


def noise_of(each_set: Paired) -> float:
    """Return the root mean square standard error of a single set's value, from `mean_in_each_set`."""
    known = each_set.influence[np.isfinite(each_set.value)]
    return float(np.sqrt(np.mean(known**2))) if len(known) else math.nan


def percentiles(values: Floats, error: float, shares: Sequence[float], bounds: tuple[float, float]) -> Floats:
    """Return percentiles of noisy values with the noise removed; NaN if noise explains all their variation."""
    known = values[np.isfinite(values)]
    if len(known) < 2 or 0 < known.var(ddof=1) <= error**2:
        return np.full(len(shares), math.nan)
    return np.clip(shrunk_quantiles(known[None], np.full((1, 1), error**2), shares)[:, 0], *bounds)


def interval_over_sets(
    values: Floats, error: float, best: float, bounds: tuple[float, float]
) -> tuple[float, float]:
    """Return the 90% interval of noisy values, widened if necessary to include their mean `best`."""
    low, high = percentiles(values, error, PERCENTILES, bounds)
    best = float(np.clip(best, *bounds))
    return (
        (float(low), float(high))
        if math.isnan(low + best)
        else (min(float(low), best), max(float(high), best))
    )


@dataclass(frozen=True)
class ArmDraws:
    """The mean outcomes of one arm in each of n parameter sets.

    Parameters
    ----------
    means
        For each quantity's numerator and denominator, the (2, n) means over the two halves of each set's runs.
    """

    means: Mapping[str, Floats]

    def __len__(self) -> int:
        return int(self.means[HOLDS].shape[1])

    @classmethod
    def of(cls, arms: Sequence[Arm]) -> ArmDraws:
        """Build the means from one arm per parameter set, rounded to three significant digits as in stored files."""
        each = [_amounts(arm) for arm in arms]
        halves = {
            name: [[part.mean() for part in np.array_split(own[name], 2)] for own in each] for name in each[0]
        }
        return cls(
            {
                name: np.array([[float(f"{x:.3g}") for x in pair] for pair in own]).T
                for name, own in halves.items()
            }
        )

    def first(self, size: int) -> ArmDraws:
        """Return the means of only the first `size` parameter sets."""
        return ArmDraws({name: halves[:, :size] for name, halves in self.means.items()})

    def quantity(self, key: str, mean: Callable[[Floats], Paired]) -> Paired:
        """Return one of `STORED_QUANTITIES`, with `mean_over_sets` or `mean_in_each_set` as `mean`."""
        amount = mean(self.means[key])
        return amount / mean(self.means[f"{key}_over"]) if f"{key}_over" in self.means else amount

    def as_json(self) -> dict[str, Any]:
        """Return the means as JSON values that `read` accepts."""
        return {
            name: [
                [int(x) if x.is_integer() else float(f"{x:.9g}") for x in half] for half in halves.tolist()
            ]
            for name, halves in self.means.items()
        }

    @classmethod
    def read(cls, stored: Mapping[str, Any]) -> ArmDraws:
        """Rebuild the means from the output of `as_json`."""
        return cls({name: np.array(halves, float) for name, halves in stored.items()})


def _amounts(arm: Arm) -> dict[str, Floats]:
    amounts = {key: np.divide(*QUANTITIES[key].sums(arm)) for key in (HOLDS, WAR)}
    for key in (ATTACKS, COMMITMENTS_KEPT):
        amounts[key], amounts[f"{key}_over"] = QUANTITIES[key].sums(arm)
    return amounts | {VIOLENCE: adjusted_outcome(arm.runs, VIOLENCE)}


@dataclass(frozen=True)
class Gain:
    """Paired means under a framework (`full`), with Ukraine alone (`acts`) and with monitoring only (`alone`)."""

    full: ArmDraws
    acts: ArmDraws
    alone: ArmDraws

    def __len__(self) -> int:
        return len(self.full)

    @property
    def arms(self) -> dict[str, ArmDraws]:
        """The three arms by their names in the table of estimates, in the order in which the file lists them."""
        return {OWN: self.full, UKRAINE_ALONE: self.acts, MONITORING_ONLY: self.alone}

    def _paired(self, key: str, mean: Callable[[Floats], Paired]) -> Paired:
        quantity, baseline, arm = LIKELY_ROWS[key]
        measured = SHARES.get(quantity, quantity)
        own = self.arms[arm].quantity(measured, mean)
        if not baseline:
            return own
        before = self.arms[baseline].quantity(measured, mean)
        return (before - own) / before if quantity in SHARES else own - before

    def over_sets(self, key: str) -> Paired:
        """Return the mean over all parameter sets for a key of `LIKELY_ROWS`."""
        return self._paired(key, mean_over_sets)

    def in_each_set(self, key: str) -> Paired:
        """Return the value in each parameter set for a key of `LIKELY_ROWS`; NaN where it is undefined."""
        found = self._paired(key, mean_in_each_set)
        if key != SPARED:
            return found
        attacks = self.arms[MONITORING_ONLY].quantity(ATTACKS, mean_in_each_set).value
        return replace(found, value=np.where(attacks > FEWEST_ATTACKS, found.value, math.nan))

    def estimate(self, key: str) -> Estimate:
        """Return the posterior mean and its 90% interval for a key of `LIKELY_ROWS`."""
        each_set, bounds = self.in_each_set(key), bounds_of(key)
        value = float(np.clip(self.over_sets(key).value, *bounds))
        p05, p95 = interval_over_sets(each_set.value, noise_of(each_set), value, bounds)
        return Estimate(value, p05=p05, p95=p95)


def stored_difference(gains: Mapping[int, Gain], key: str, point: int, other: int) -> Estimate:
    """Estimate one of `LEVELS` at one design point minus that at another; unknown if either has no means."""
    if point not in gains or other not in gains:
        return NOTHING
    found = (gains[point].over_sets(key) - gains[other].over_sets(key)).to_estimate(few=0)
    each_set = gains[point].in_each_set(key) - gains[other].in_each_set(key)
    p05, p95 = interval_over_sets(each_set.value, noise_of(each_set), found.value, UNBOUNDED)
    return replace(found, p05=p05, p95=p95)


def sets_as_json(values: Floats, noise: float, mean: float) -> dict[str, Any]:
    """Return a quantity's value in each parameter set, their noise and their mean, as ``assessment.json`` has them."""
    return {"values": [*map(_short, values)], "error": _short(noise), "best": _short(mean)}


def estimates_by_set(table: EstimateTable, point: int) -> dict[str, Any]:
    """Return `sets_as_json` for every key of `LIKELY_ROWS` at a design point of calibrated runs."""
    gain, found = gains_view(table)[point], {}
    for key, (quantity, baseline, arm) in LIKELY_ROWS.items():
        each_set, mean = gain.in_each_set(key), table.row(quantity, point, baseline, arm).value
        found[key] = sets_as_json(each_set.value, noise_of(each_set), mean)
    return found


def arm_draws(arm: Arm) -> ArmDraws:
    """Return the means of each parameter set of an arm, in the form that ``likely.json`` stores."""
    means = {}
    for key in STORED_QUANTITIES:
        amount, over = QUANTITIES[key].sums(arm)
        if key in (HOLDS, WAR, VIOLENCE):
            means[key] = _halves(arm, amount / over)
        else:
            means[key], means[f"{key}_over"] = _halves(arm, amount), _halves(arm, over)
    return ArmDraws(means)


def _halves(arm: Arm, values: Floats) -> Floats:
    """Return the means of each set's odd and even runs, of shape (2, sets). Sets with a single run are left out."""
    _, sets, sizes = np.unique(np.asarray(arm.runs[COLUMN]), return_inverse=True, return_counts=True)
    ranks = np.empty(len(sets), np.int64)
    ranks[np.argsort(sets, kind="stable")] = np.arange(len(sets)) - np.repeat(np.cumsum(sizes) - sizes, sizes)
    cells = 2 * sets + ranks % 2
    sums, counts = (
        np.bincount(cells, each, 2 * len(sizes)).reshape(-1, 2)[sizes > 1] for each in (values, None)
    )
    means: Floats = (sums / counts).T
    return means


def gains_view(table: EstimateTable) -> dict[int, Gain]:
    """Return the means of each calibrated parameter set in the three arms of every design point."""
    gains = {}
    for point, at in table.points.items():
        if UKRAINE_ALONE in at.arms and all(has_quantity(key, at.arms[OWN]) for key in STORED_QUANTITIES):
            common = common_replications([at.arms[arm].runs for arm in (OWN, UKRAINE_ALONE, MONITORING_ONLY)])
            gain = Gain(*(arm_draws(Arm(runs, at.days)) for runs in common))
            if len(gain):
                gains[point] = gain
    return gains


def gains_json(gains: Mapping[int, Gain]) -> bytes:
    """Return the contents of likely.json: the means per parameter set, with shared arms stored once."""
    arms: dict[str, int] = {}
    points = {
        point: [arms.setdefault(_text(arm.as_json()), len(arms)) for arm in gain.arms.values()]
        for point, gain in sorted(gains.items())
    }
    return (_text({"points": points, "arms": [*map(json.loads, arms)]}) + "\n").encode()


def _text(values: object) -> str:
    return json.dumps(values, separators=(",", ":"))


def gains_in(content: bytes) -> dict[int, Gain]:
    """Parse the content of likely.json, by design point."""
    data = json.loads(content)
    arms = [*map(ArmDraws.read, data["arms"])]
    return {int(point): Gain(*(arms[k] for k in own)) for point, own in data["points"].items()}


def posterior_table(gains: Mapping[int, Gain]) -> pd.DataFrame:
    """Return one row per design point and key: posterior mean, 90% interval and number of parameter sets."""
    return likely_table(
        (point, key, gain.estimate(key), len(gain))
        for point, gain in sorted(gains.items())
        for key in LIKELY_ROWS
    )


def _short(number: float) -> float | None:
    return float(f"{number:.6g}") if math.isfinite(number) else None
