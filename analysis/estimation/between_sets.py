"""Estimate how a mean differs between parameter sets, from a few noisy runs of each.

This is nested simulation (Gordy and Juneja 2010, Management Science 56: 1833-1848): the means of the sets' runs are
more widely spread than the sets' true means. Shrinking them all by one factor gives the right variance but the wrong
shape, because a rare event leaves most sets with the same mean. A hierarchical model of the runs keeps the shape.

The variance between sets is a posterior mean and never zero, so an interval has a least width, which more runs reduce.
Regression on the calibrated parameters would tie a results folder to one posterior.
"""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

import numpy as np

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.estimates import Floats

DRAWS = 4000
"""Total number of posterior draws, enough to locate a 5th percentile within 3% of a standard deviation."""
MOST_ATOMS = 48
"""Maximum number of pooled runs in one draw from the Dirichlet process (the stick-breaking truncation)."""
SEED = 20_261
"""Seed of the posterior draws, so that the same runs always give the same interval."""
CORRELATIONS = np.linspace(0, 1, 1001)[1:-1] ** 2
"""Grid of intraclass correlations, finest near 0."""


def intraclass_correlation(sets: NDArray[np.int64], values: Floats) -> float:
    """Estimate the share of the variance of single runs that lies between parameter sets.

    Products of two runs of one set estimate the variance between sets without bias, but often come out negative where
    it is small. The result is therefore the posterior mean under a uniform prior on 0 to 1. It is never 0, and it is
    larger where the runs are less informative.

    Parameters
    ----------
    sets
        (n,): the set of each run, numbered from 0. Every set has at least two runs.
    values
        (n,): the outcome of each run.
    """
    centred, sizes = values - values.mean(), np.bincount(sets)
    variance, count = float(np.mean(centred**2)), len(sizes)
    if not variance > 0:
        return 0.5  # any value gives the same draws
    sums, squares = (
        np.bincount(sets, each) for each in (centred / math.sqrt(variance), centred**2 / variance)
    )
    products = (sums**2 - squares) / (sizes * (sizes - 1))
    found = min(products.mean() + np.mean((sums / sizes) ** 2) / count, 1.0)  # centring lowers the products
    if_normal = (1 - found) * math.sqrt(2 * np.mean(1 / (sizes * (sizes - 1))))
    error = max(float(np.std(products - found * squares / sizes)), if_normal, 1e-3) / math.sqrt(count)
    log_likelihood = -0.5 * ((CORRELATIONS - found) / error) ** 2
    weights = np.exp(log_likelihood - log_likelihood.max()) * np.sqrt(CORRELATIONS)  # the grid's spacing
    return float(weights @ CORRELATIONS / weights.sum())


def posterior_means(
    sets: NDArray[np.int64], columns: Floats, correlation: float, least: int = DRAWS
) -> Floats:
    """Draw the true means of all parameter sets from their posterior.

    Each set's distribution of runs has a Dirichlet process prior (Ferguson 1973, Annals of Statistics 1: 209-230),
    centred on the runs of all sets. A draw is thus a weighted mean of real runs, and inherits their bounds and
    skewness: for an outcome of 0 or 1 this is the beta-binomial model. Percentiles of the pooled draws estimate those
    of the true means (Shen and Louis 1998, JRSS B 60: 455-471).

    Parameters
    ----------
    sets
        (n,): the set of each run, numbered from 0.
    columns
        (k, n): outcomes of the runs. All get the same weights, so ratios and differences of the draws are valid.
    correlation
        The result of `intraclass_correlation`, which sets how far a set's own runs count.
    least
        The smallest number of draws over all sets.

    Returns
    -------
    ndarray
        (k, draws for each set, sets).
    """
    random, count = np.random.default_rng(SEED), int(sets.max()) + 1
    repeats, concentration = -(-least // count), (1 - correlation) / correlation
    cells, draws = (np.arange(repeats)[:, None] * count + sets).ravel(), repeats * count
    own = random.standard_exponential((repeats, len(sets)))
    pooled = random.standard_gamma(concentration, draws)
    # Stick-breaking weights. Those that are cut off are made up for by scaling the others to the full variance.
    atoms = min(MOST_ATOMS, 4 + math.ceil(3 * concentration))
    left = np.exp(-random.standard_exponential((atoms, draws)).cumsum(0) / concentration)
    weights = -np.diff(left, axis=0, prepend=1.0)
    weights /= math.sqrt(1 - (concentration / (concentration + 2)) ** atoms)
    picked, total = random.integers(len(sets), size=(atoms, draws)), np.bincount(cells, own.ravel()) + pooled
    means = []
    for column in columns:
        centred = column - column.mean()
        shift = np.bincount(cells, (own * centred).ravel()) + pooled * (weights * centred[picked]).sum(0)
        means.append(np.clip(column.mean() + shift / total, column.min(), column.max()))
    return np.reshape(means, (len(columns), repeats, count))
