"""Read ``likely.json``, in which folders of model version 7 store means per parameter set of runs that they lack.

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

from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, SHARES, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate, Floats, Paired, shrunk_quantiles
from analysis.estimation.estimators import FEWEST_ATTACKS, PERCENTILES
from analysis.estimation.quantities import ATTACKS, COMMITMENTS_KEPT, HOLDS, SPARED
from analysis.estimation.vocabulary import Selection


def bounds_of(key: Selection) -> tuple[float, float]:
    """Return the least and the greatest possible value of a quantity, baseline and arm."""
    quantity, baseline, _ = key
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

    def quantity(self, key: str, mean: Callable[[Floats], Paired]) -> Paired:
        """Return a quantity, with `mean_over_sets` or `mean_in_each_set` as `mean`."""
        amount = mean(self.means[key])
        return amount / mean(self.means[f"{key}_over"]) if f"{key}_over" in self.means else amount

    @classmethod
    def read(cls, stored: Mapping[str, Any]) -> ArmDraws:
        """Rebuild the means from their stored form."""
        return cls({name: np.array(halves, float) for name, halves in stored.items()})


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

    def _paired(self, key: Selection, mean: Callable[[Floats], Paired]) -> Paired:
        quantity, baseline, arm = key
        measured = SHARES.get(quantity, quantity)
        own = self.arms[arm].quantity(measured, mean)
        if not baseline:
            return own
        before = self.arms[baseline].quantity(measured, mean)
        return (before - own) / before if quantity in SHARES else own - before

    def over_sets(self, key: Selection) -> Paired:
        """Return the mean over all parameter sets for a quantity, baseline and arm."""
        return self._paired(key, mean_over_sets)

    def in_each_set(self, key: Selection) -> Paired:
        """Return the value in each parameter set for a quantity, baseline and arm; NaN where it is undefined."""
        found = self._paired(key, mean_in_each_set)
        if key.key != SPARED:
            return found
        attacks = self.arms[MONITORING_ONLY].quantity(ATTACKS, mean_in_each_set).value
        return replace(found, value=np.where(attacks > FEWEST_ATTACKS, found.value, math.nan))

    def estimate(self, key: Selection) -> Estimate:
        """Return the posterior mean and its 90% interval for a quantity, baseline and arm."""
        each_set, bounds = self.in_each_set(key), bounds_of(key)
        value = float(np.clip(self.over_sets(key).value, *bounds))
        p05, p95 = interval_over_sets(each_set.value, noise_of(each_set), value, bounds)
        return Estimate(value, p05=p05, p95=p95)


def gains_in(content: bytes) -> dict[int, Gain]:
    """Parse the content of likely.json, by design point."""
    data = json.loads(content)
    arms = [*map(ArmDraws.read, data["arms"])]
    return {int(point): Gain(*(arms[k] for k in own)) for point, own in data["points"].items()}
