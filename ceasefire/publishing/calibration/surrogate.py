"""Gaussian-process emulators that predict the model's summary statistics between simulated parameter sets."""

from __future__ import annotations

import warnings
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray
from sklearn.exceptions import ConvergenceWarning
from sklearn.gaussian_process import GaussianProcessRegressor
from sklearn.gaussian_process.kernels import ConstantKernel, Matern, WhiteKernel

type Floats = NDArray[np.float64]


LENGTHS = (0.3, 30.0)
"""Bounds on the kernel's length scales, as multiples of a parameter's range."""
CHUNK = 2000
"""Number of points predicted at once, to limit memory use."""


@dataclass(frozen=True)
class SummarySurrogate:
    """An emulator of one summary statistic: a linear trend, a Gaussian process for the residuals, and noise."""

    trend: Floats
    process: Any
    unit: float
    noise: float

    def at(self, cube: Floats) -> tuple[Floats, Floats]:
        """Return the predicted mean and variance, without simulation noise, at each point of the unit cube."""
        left, deviation = self.process.predict(cube, return_std=True)
        latent = np.maximum(deviation**2 - self.process.kernel_.k2.noise_level, 0.0) * self.unit**2
        return _columns(cube) @ self.trend + self.unit * left, latent


@dataclass(frozen=True)
class Surrogate:
    """An emulator of the model, with an independent Gaussian process for each summary statistic."""

    ones: tuple[SummarySurrogate, ...]

    @property
    def noise(self) -> Floats:
        """The Monte Carlo variance of each summary statistic, with shape (k,)."""
        return np.array([one.noise for one in self.ones])

    def at(self, cube: Floats) -> tuple[Floats, Floats]:
        """Return the predicted means and variances of k statistics at n points of the unit cube, each (n, k)."""
        parts = [cube[i : i + CHUNK] for i in range(0, len(cube), CHUNK)]
        predicted = [np.stack([one.at(part) for one in self.ones], axis=-1) for part in parts]
        means, variances = np.concatenate(predicted, axis=1)
        return means, variances


def fit_surrogate(cube: Floats, summaries: Floats, learn: int) -> Surrogate:
    """Fit a Gaussian process to each summary statistic and return the surrogate.

    Parameters
    ----------
    cube
        (n, d) sets of parameters in the unit cube.
    summaries
        (n, k) simulated statistics. NaN values are left out.
    learn
        Number of parameter sets used to learn the length scales. Predictions use all sets.
    """
    known = np.isfinite(summaries.T)
    columns = zip(summaries.T, known, strict=True)
    return Surrogate(tuple(_fit_one(cube[has], column[has], learn) for column, has in columns))


def _fit_one(cube: Floats, column: Floats, learn: int) -> SummarySurrogate:
    trend, *_ = np.linalg.lstsq(_columns(cube), column, rcond=None)
    left = column - _columns(cube) @ trend
    unit = float(left.std())
    kernel = ConstantKernel(0.5, (1e-3, 1e2)) * Matern(np.full(cube.shape[1], 2.0), LENGTHS, nu=2.5)
    kernel = kernel + WhiteKernel(0.5, (1e-3, 1.5))
    with warnings.catch_warnings():  # a length scale at its bound only means that the parameter has no effect
        warnings.simplefilter("ignore", ConvergenceWarning)
        first = GaussianProcessRegressor(kernel).fit(cube[:learn], left[:learn] / unit)
    process = GaussianProcessRegressor(first.kernel_, optimizer=None).fit(cube, left / unit)
    return SummarySurrogate(trend, process, unit, float(process.kernel_.k2.noise_level) * unit**2)


def _columns(cube: Floats) -> Floats:
    return np.column_stack([np.ones(len(cube)), cube - 0.5])


@dataclass(frozen=True)
class SurrogateCheck:
    """A surrogate's accuracy on test data: the variance explained and the coverage of its 90% intervals."""

    explained: Floats
    coverage: Floats


def check_surrogate(surrogate: Surrogate, cube: Floats, summaries: Floats) -> SurrogateCheck:
    """Compare a surrogate with simulations that it was not fitted to.

    Parameters
    ----------
    cube, summaries
        (n, d) test parameter sets and their (n, k) simulated statistics.

    Returns
    -------
    SurrogateCheck
        For each statistic, R-squared and the share of simulations within the 90% prediction interval. Both include
        simulation noise.
    """
    means, variances = surrogate.at(cube)
    misses = summaries - means
    inside = np.abs(misses) <= 1.645 * np.sqrt(variances + surrogate.noise)
    known = np.isfinite(summaries)
    explained = 1.0 - np.nanmean(misses**2, axis=0) / np.nanvar(summaries, axis=0)
    return SurrogateCheck(explained, (inside & known).sum(axis=0) / known.sum(axis=0))
