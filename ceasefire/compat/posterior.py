"""Adapters for the released types of posterior estimate, which `Paired` and `Estimate` replace."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np

from analysis.estimation.estimates import Estimate, Floats, Paired
from analysis.estimation.quantities import HOLDS
from analysis.estimation.quantities import PREVENTED as PREVENTED
from analysis.formats.released_keys import (
    CONTRIBUTION_KEY,
    GAIN_KEY,
    LIKELY_ROWS,
    MONITORING_ONLY_SUFFIX,
    UKRAINE_ALONE_SUFFIX,
)
from analysis.storage.likely import (
    UNBOUNDED,
    ArmDraws,
    Gain,
    bounds_of,
    interval_over_sets,
    mean_in_each_set,
    mean_over_sets,
    noise_of,
    percentiles,
    sets_as_json,
)

ALONE, ACTS, GAINED, ADDED = MONITORING_ONLY_SUFFIX, UKRAINE_ALONE_SUFFIX, GAIN_KEY, CONTRIBUTION_KEY


@dataclass(frozen=True)
class PosteriorEstimate:
    """Posterior mean and 90% interval of a quantity over n parameter sets, corrected for Monte Carlo noise.

    Parameters
    ----------
    best
        The posterior mean: the estimate from all runs of all sets.
    influence
        Each set's influence on the error of `best`.
    values
        The estimate in each set; NaN where it is undefined.
    noise
        For each set, half the difference between the two halves of its runs, which measures the error of its value.
    """

    best: float
    influence: Floats
    values: Floats
    noise: Floats

    @classmethod
    def mean(cls, halves: Floats) -> PosteriorEstimate:
        """Build the estimate from the (2, n) means of the two halves of each parameter set's runs."""
        return cls.of(mean_over_sets(halves), mean_in_each_set(halves))

    @classmethod
    def of(cls, pooled: Paired, each_set: Paired) -> PosteriorEstimate:
        """Build the estimate from its mean over all parameter sets and its value in each."""
        return cls(float(pooled.value), pooled.influence, each_set.value, each_set.influence)

    @property
    def _each_set(self) -> Paired:
        return Paired(self.values, self.noise)

    @property
    def pooled(self) -> Paired:
        """The posterior mean with its Monte Carlo error, treating parameter sets as clusters."""
        return Paired(self.best, self.influence)

    def __sub__(self, other: PosteriorEstimate) -> PosteriorEstimate:
        return self.of(self.pooled - other.pooled, self._each_set - other._each_set)

    def __truediv__(self, other: PosteriorEstimate) -> PosteriorEstimate:
        """Divide by another estimate, propagating errors by the delta method; NaN where the divisor is not positive."""
        return self.of(self.pooled / other.pooled, self._each_set / other._each_set)

    def where(self, known: Any) -> PosteriorEstimate:
        """Return a copy whose 90% interval uses only the parameter sets selected by a mask."""
        return PosteriorEstimate(
            self.best, self.influence, np.where(known, self.values, math.nan), self.noise
        )

    @property
    def error(self) -> float:
        """The root mean square standard error of a single parameter set's value."""
        return noise_of(self._each_set)

    @property
    def interval(self) -> Estimate:
        """The posterior mean with its 95% Monte Carlo interval."""
        return self.pooled.to_estimate(few=0)

    def range(self, bounds: tuple[float, float] = UNBOUNDED) -> tuple[float, float]:
        """Return the 90% interval over parameter sets, clipped to `bounds`."""
        return interval_over_sets(self.values, self.error, self.best, bounds)


@dataclass(frozen=True)
class PosteriorDraws:
    """The value of each quantity in each parameter set of one scenario, by the keys of `Gain.posteriors`.

    Parameters
    ----------
    values
        The estimate in each set; NaN where it is undefined.
    errors
        The root mean square standard error of a single set's estimate.
    pooled
        The estimate from all runs. Files of earlier releases lack it, and also lack the keys for Ukraine alone.
    """

    values: Mapping[str, Floats]
    errors: Mapping[str, float]
    pooled: Mapping[str, float] | None = None

    def __len__(self) -> int:
        return len(self.values[HOLDS])

    def as_json(self) -> dict[str, Any]:
        """Return the estimates as JSON values that `read` accepts."""
        return {
            key: sets_as_json(each, self.errors[key], self.best(key)) for key, each in self.values.items()
        }

    @classmethod
    def read(cls, stored: Mapping[str, Any]) -> PosteriorDraws:
        """Rebuild the estimates from the output of `as_json`."""
        return cls(
            {key: np.array(own["values"], float) for key, own in stored.items()},
            {key: math.nan if own["error"] is None else own["error"] for key, own in stored.items()},
            {key: own["best"] for key, own in stored.items() if own.get("best") is not None},
        )

    def best(self, key: str) -> float:
        """Return the posterior mean of a quantity."""
        if self.pooled and key in self.pooled:
            return self.pooled[key]
        known = self.values[key][np.isfinite(self.values[key])]
        return float(known.mean()) if len(known) else math.nan

    def at(self, key: str, share: float) -> float:
        """Return a quantile of a quantity over parameter sets, with Monte Carlo noise removed."""
        return float(percentiles(self.values[key], self.errors[key], (share,), bounds_of(key))[0])

    def range(self, key: str) -> tuple[float, float]:
        """Return the 90% interval of a quantity over parameter sets."""
        return interval_over_sets(self.values[key], self.errors[key], self.best(key), bounds_of(key))

    @property
    def gained(self) -> str:
        """The 90% interval of the survival gain over monitoring only, worded as the end of a sentence."""
        few, many = (round(100 * end) for end in self.range(GAINED))
        if few >= 0:
            return f"keeps {few} to {many} more of 100 cease-fires than monitoring only"
        if many <= 0:
            return f"keeps {-many} to {-few} fewer of 100 cease-fires than monitoring only"
        return f"keeps between {-few} fewer and {many} more of 100 cease-fires than monitoring only"


def posterior(arm: ArmDraws, key: str) -> PosteriorEstimate:
    """Return the estimate of a quantity in one arm."""
    return PosteriorEstimate.of(arm.quantity(key, mean_over_sets), arm.quantity(key, mean_in_each_set))


def posteriors(gain: Gain) -> dict[str, PosteriorEstimate]:
    """Return the estimates of all levels, survival gains and shares prevented, by key."""
    return {key: PosteriorEstimate.of(gain.over_sets(key), gain.in_each_set(key)) for key in LIKELY_ROWS}


def draws(gain: Gain) -> PosteriorDraws:
    """Return all estimates in the form in which earlier releases printed and stored them."""
    found = posteriors(gain)
    return PosteriorDraws(
        {key: each.values for key, each in found.items()},
        {key: each.error for key, each in found.items()},
        {key: gain.estimate(key).value for key in found},
    )
