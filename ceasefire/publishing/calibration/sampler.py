"""Sample the posterior by MCMC, with a Gaussian likelihood on the surrogate's summary statistics."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import emcee
import numpy as np
from scipy import stats

from ceasefire.publishing.calibration.surrogate import Floats, Surrogate

CHAINS = 4
"""Number of groups into which the walkers are divided to compute R-hat."""


@dataclass(frozen=True)
class Sampled:
    """A posterior sample with its moments and convergence diagnostics."""

    draws: Floats  # (n, d) subsample of the chain, in the unit cube
    mean: Floats  # (d,) of the whole chain
    variance: Floats  # (d,) of the whole chain
    correlation: Floats  # (d, d) of the whole chain
    time: float  # longest autocorrelation time, steps
    independent: float  # effective sample size
    between: float  # largest R-hat over the parameters; 1 is ideal
    accepted: float  # acceptance rate


def log_likelihood(means: Floats, variances: Floats, goal: Floats, spread: Floats) -> Floats:
    """Return the Gaussian log likelihood of the targets at each point, allowing for the surrogate's uncertainty.

    Parameters
    ----------
    means, variances
        (n, k) predicted summary statistics and their variances.
    goal, spread
        (k,) target values and their standard deviations. NaN targets are ignored.

    Returns
    -------
    array
        (n,) log likelihoods, up to a constant.
    """
    known = np.isfinite(goal)
    total = variances[:, known] + spread[known] ** 2
    terms = (means[:, known] - goal[known]) ** 2 / total + np.log(total)
    return np.asarray(-0.5 * terms.sum(axis=1))


def sample_posterior(
    surrogate: Surrogate,
    goal: Floats,
    spread: Floats,
    start: Floats,
    sizes: dict[str, int],
    seed: int,
    progress: Callable[[int], Any],
) -> Sampled:
    """Sample the posterior with an affine-invariant ensemble sampler (Goodman and Weare 2010).

    The walkers move on the probit scale, where the prior is standard normal and has no boundaries.

    Parameters
    ----------
    start
        (walkers, d) starting points in the unit cube.
    sizes
        The numbers of burn-in steps (`burn`), sampling steps (`steps`) and draws to return (`draws`).
    progress
        Called with the number of steps taken since the last call.
    """
    walkers, dimensions = start.shape

    def density(normal: Floats) -> Floats:
        prior = -0.5 * (normal**2).sum(axis=1)
        return np.asarray(prior + log_likelihood(*surrogate.at(stats.norm.cdf(normal)), goal, spread))

    moves = [
        (emcee.moves.DEMove(), 0.6),
        (emcee.moves.StretchMove(), 0.3),
        (emcee.moves.DESnookerMove(), 0.1),
    ]
    sampler = emcee.EnsembleSampler(walkers, dimensions, density, moves=moves, vectorize=True)
    state = emcee.State(stats.norm.ppf(start), random_state=np.random.RandomState(seed % 2**32).get_state())
    for _ in sampler.sample(state, iterations=sizes["burn"] + sizes["steps"]):
        progress(1)
    chain = stats.norm.cdf(sampler.get_chain(discard=sizes["burn"]))
    time = float(np.max(emcee.autocorr.integrated_time(chain, tol=0)))
    flat = chain.reshape(-1, dimensions)
    chosen = np.random.default_rng(seed % 2**32).choice(len(flat), sizes["draws"], replace=False)
    return Sampled(
        draws=flat[np.sort(chosen)],
        mean=flat.mean(axis=0),
        variance=flat.var(axis=0),
        correlation=np.atleast_2d(np.corrcoef(flat.T)),
        time=time,
        independent=len(flat) / time,
        between=_largest_r_hat(chain),
        accepted=float(sampler.acceptance_fraction.mean()),
    )


def _largest_r_hat(chain: Floats) -> float:
    """Return the largest split R-hat over the parameters, treating groups of walkers as chains."""
    steps, walkers, dimensions = chain.shape
    half, group = steps // 2, walkers // CHAINS
    parts = chain[: 2 * half, : CHAINS * group].reshape(2, half, CHAINS, group, dimensions)
    within = parts.var(axis=(1, 3)).mean(axis=(0, 1))
    between = parts.mean(axis=(1, 3)).var(axis=(0, 1))
    return float(np.max(np.sqrt((within + between) / within)))
