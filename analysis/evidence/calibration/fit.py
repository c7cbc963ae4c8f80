"""One calibration from sets of parameters to a checked posterior."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

import emcee
import numpy as np
from numpy.typing import NDArray
from scipy import stats
from sklearn.exceptions import ConvergenceWarning
from sklearn.gaussian_process import GaussianProcessRegressor
from sklearn.gaussian_process.kernels import ConstantKernel, Matern, WhiteKernel

from analysis.evidence.calibration.space import fitted_targets, hypercube, settings
from experiments.priors import priors, values

type Floats = NDArray[np.float64]

SPACING = 1 << 20
"""Between the seeds of sets, so that no two sets of one calibration share their random numbers."""
UNSEEN, AGAIN = 1, 2
"""Added to the seed for sets that the surrogate is compared with, and for draws simulated again."""


class FitProgress(Protocol):
    """Reports how far the work is."""

    def __call__(self, what: str, total: int) -> Callable[[int], Any]:
        """Begin a stage; returns a function to call with the steps done since the last call."""


@dataclass(frozen=True)
class Sizes:
    """How much is done: sets simulated, sets unseen, draws kept; the rest stands in ``calibration.toml``."""

    sets: int
    unseen: int
    draws: int


@dataclass(frozen=True)
class Fit:
    """A calibration."""

    sizes: Sizes
    seed: int
    cube: Floats  # sets simulated, unit cube
    summaries: Floats  # what the engine made of them
    surrogate: Surrogate
    check: SurrogateCheck
    sampled: Sampled
    ranks: tuple[Ranks, Ranks]  # by surrogate, by engine
    weighted: Floats  # (d,) means of the posterior by weighting the prior's cloud, a second way
    predictive: Floats  # (n, k) draws simulated again by the engine
    point: Floats  # (d,) medians: what stands for the posterior, the calibrated default

    @property
    def contraction(self) -> Floats:
        """By parameter: 1 - variance of the posterior over that of its prior, on the scale of the prior."""
        return np.asarray(1.0 - 12.0 * self.sampled.variance)

    @property
    def shift(self) -> Floats:
        """By parameter: how far the mean moved, in standard deviations of the prior."""
        return np.asarray(np.abs(self.sampled.mean - 0.5) * np.sqrt(12.0))

    @property
    def identified(self) -> list[str]:
        """By parameter: ``well``, ``weakly`` or ``no``: how far the evidence pins it."""
        bounds = settings()["identified"]
        well = self.contraction >= bounds["well"]
        weakly = (self.contraction >= bounds["weakly"]) | (self.shift >= bounds["moved"])
        words: list[str] = np.select([well, weakly], ["well", "weakly"], "no").tolist()
        return words


def calibrate(
    sizes: Sizes, seed: int, simulate: Callable[[Sequence[Any]], Iterable[Floats]], progress: FitProgress
) -> Fit:
    """Simulate, fit, sample, check.

    Parameters
    ----------
    simulate
        Maps `space.summaries` over tasks in order, on one core or many.
    progress
        Reports how far the work is.
    """
    table = settings()

    def simulated(cube: Floats, what: str, kind: int) -> Floats:
        seeds = ((seed + SPACING * (i + 1) + kind) % 2**64 for i in range(len(cube)))
        step, rows = progress(what, len(cube)), []
        for row in simulate([*zip(values(cube), seeds, strict=True)]):
            rows.append(row)
            step(1)
        return np.array(rows)

    cube = hypercube(sizes.sets, seed)
    # drawn one by one: even spacing, as in the hypercube, would make their ranks too even
    unseen = np.random.default_rng([seed % 2**32, UNSEEN]).random((sizes.unseen, len(priors())))
    fitted, fresh = simulated(cube, "sets", 0), simulated(unseen, "unseen sets", UNSEEN)
    stand_in = fit_surrogate(cube, fitted, table["surrogate"]["learn"])
    goal = np.array([t.goal for t in fitted_targets()])
    spread = np.array([t.spread for t in fitted_targets()])
    points = prior_cloud(stand_in, table["ranks"]["cloud"], len(priors()), seed)
    weights = points.weights(goal, spread)
    rng = np.random.default_rng([seed % 2**32, 4])
    start = points.cube[rng.choice(len(weights), table["sampler"]["walkers"], replace=False, p=weights)]
    steps = table["sampler"]["burn"] + table["sampler"]["steps"]
    sampling = table["sampler"] | {"draws": sizes.draws}
    sampled = sample_posterior(stand_in, goal, spread, start, sampling, seed, progress("steps", steps))
    again = sampled.draws[:: max(1, sizes.draws // table["predictive"]["draws"])]
    return Fit(
        sizes, seed, cube, fitted, stand_in, check_surrogate(stand_in, unseen, fresh), sampled,
        (
            by_surrogate(points, stand_in, spread, table["ranks"]["replicates"], seed),
            by_engine(points, stand_in, spread, unseen, fresh, seed),
        ),
        weights @ points.cube,
        simulated(again, "draws again", AGAIN),
        posterior_median(sampled.draws),
    )  # fmt: skip


# -- Gaussian processes that stand in for the engine between the sets that were simulated ------------


LENGTHS = (0.3, 30.0)
"""Bounds of a length scale in units of a parameter's range: above some tens it does not matter."""
CHUNK = 2000
"""Points that are predicted at once, so that memory stays small."""


@dataclass(frozen=True)
class SummarySurrogate:
    """One summary: a linear trend, a Gaussian process on what it leaves, the noise of the simulation."""

    trend: Floats
    process: Any
    unit: float
    noise: float

    def at(self, cube: Floats) -> tuple[Floats, Floats]:
        """Mean and variance of the summary without its simulation noise, at rows of the unit cube."""
        left, deviation = self.process.predict(cube, return_std=True)
        latent = np.maximum(deviation**2 - self.process.kernel_.k2.noise_level, 0.0) * self.unit**2
        return _columns(cube) @ self.trend + self.unit * left, latent


@dataclass(frozen=True)
class Surrogate:
    """All summaries, each by its own process."""

    ones: tuple[SummarySurrogate, ...]

    @property
    def noise(self) -> Floats:
        """Variance of each summary from one simulation to the next, (k,)."""
        return np.array([one.noise for one in self.ones])

    def at(self, cube: Floats) -> tuple[Floats, Floats]:
        """Means and variances at rows of the unit cube, (n, k) each."""
        parts = [cube[i : i + CHUNK] for i in range(0, len(cube), CHUNK)]
        predicted = [np.stack([one.at(part) for one in self.ones], axis=-1) for part in parts]
        means, variances = np.concatenate(predicted, axis=1)
        return means, variances


def fit_surrogate(cube: Floats, summaries: Floats, learn: int) -> Surrogate:
    """Fit every summary.

    Parameters
    ----------
    cube
        (n, d) sets of parameters in the unit cube.
    summaries
        (n, k); a set is left out of a summary that its runs do not give (nan).
    learn
        Sets from which length scales are learned; all of them then shape the surface.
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
    with warnings.catch_warnings():  # a length at its bound: the summary is flat there
        warnings.simplefilter("ignore", ConvergenceWarning)
        first = GaussianProcessRegressor(kernel).fit(cube[:learn], left[:learn] / unit)
    process = GaussianProcessRegressor(first.kernel_, optimizer=None).fit(cube, left / unit)
    return SummarySurrogate(trend, process, unit, float(process.kernel_.k2.noise_level) * unit**2)


def _columns(cube: Floats) -> Floats:
    return np.column_stack([np.ones(len(cube)), cube - 0.5])


@dataclass(frozen=True)
class SurrogateCheck:
    """How a surrogate does on sets that it has not seen: share of variance explained, and coverage at 90%."""

    explained: Floats
    coverage: Floats


def check_surrogate(surrogate: Surrogate, cube: Floats, summaries: Floats) -> SurrogateCheck:
    """Compare a surrogate with simulations that it was not fitted to.

    Parameters
    ----------
    cube, summaries
        (n, d) and (n, k) of new sets.

    Returns
    -------
    SurrogateCheck
        By summary: 1 - mean squared error over variance (the simulations' own noise is in both), and the
        share of simulations within the 90% interval of prediction, noise included.
    """
    means, variances = surrogate.at(cube)
    misses = summaries - means
    inside = np.abs(misses) <= 1.645 * np.sqrt(variances + surrogate.noise)
    known = np.isfinite(summaries)
    explained = 1.0 - np.nanmean(misses**2, axis=0) / np.nanvar(summaries, axis=0)
    return SurrogateCheck(explained, (inside & known).sum(axis=0) / known.sum(axis=0))


# -- The posterior over the unit cube: a Gaussian likelihood on the summaries, an ensemble sampler ---


CHAINS = 4
"""Groups of walkers that are compared as if they were chains."""


@dataclass(frozen=True)
class Sampled:
    """Draws of the posterior and how well the sampler had converged."""

    draws: Floats  # (n, d) in the unit cube, of the chain below
    mean: Floats  # (d,) of the whole chain
    variance: Floats  # (d,) of the whole chain
    correlation: Floats  # (d, d) of the whole chain
    time: float  # longest autocorrelation time, steps
    independent: float  # draws of the whole chain over that time
    between: float  # largest ratio of spread between groups of walkers to that within (as R-hat), 1 at best
    accepted: float  # share of proposals


def log_likelihood(means: Floats, variances: Floats, goal: Floats, spread: Floats) -> Floats:
    """Gaussian log likelihood of the evidence at points whose summaries are known with an error.

    Parameters
    ----------
    means, variances
        (n, k) summaries at the points and the variance with which they are known.
    goal, spread
        (k,) evidence and the standard deviation of its error; a goal of nan says nothing.

    Returns
    -------
    array
        (n,).
    """
    known = np.isfinite(goal)
    total = variances[:, known] + spread[known] ** 2
    terms = (means[:, known] - goal[known]) ** 2 / total + np.log(total)
    return np.asarray(-0.5 * terms.sum(axis=1))


def sample_posterior(
    surrogate: Surrogate, goal: Floats, spread: Floats, start: Floats, sizes: dict[str, int], seed: int,
    progress: Callable[[int], Any],
) -> Sampled:  # fmt: skip
    """Draw the posterior by an affine-invariant ensemble (Goodman and Weare 2010).

    Walkers move where the prior is standard normal in every direction, so that the edges of the cube stop none.

    Parameters
    ----------
    start
        (walkers, d) first places, within the unit cube.
    sizes
        `burn` and `steps` of every walker, `draws` to keep.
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
        between=_between(chain),
        accepted=float(sampler.acceptance_fraction.mean()),
    )


def _between(chain: Floats) -> float:
    """The largest R-hat over parameters, groups of walkers and halves of the chain taken as chains."""
    steps, walkers, dimensions = chain.shape
    half, group = steps // 2, walkers // CHAINS
    parts = chain[: 2 * half, : CHAINS * group].reshape(2, half, CHAINS, group, dimensions)
    within = parts.var(axis=(1, 3)).mean(axis=(0, 1))
    between = parts.mean(axis=(1, 3)).var(axis=(0, 1))
    return float(np.max(np.sqrt((within + between) / within)))


# -- Simulation-based calibration: where the truth ranks in posteriors of data simulated from it -----
#
# If the fit is right, the rank of the true value among draws of its posterior is uniform (Talts et al. 2018). Each
# posterior here is the prior's cloud weighted by the same likelihood that the sampler uses, so hundreds of fits cost
# seconds.


RANK_BINS = 10


@dataclass(frozen=True)
class Cloud:
    """Many points of the prior with the summaries that the surrogate gives them."""

    cube: Floats
    means: Floats
    variances: Floats

    def weights(self, goal: Floats, spread: Floats, noise: Floats | float = 0.0) -> Floats:
        """Posterior weights of the points, summing to 1."""
        logs = log_likelihood(self.means, self.variances + noise, goal, spread)
        weights = np.exp(logs - logs.max())
        return np.asarray(weights / weights.sum())


def prior_cloud(surrogate: Surrogate, size: int, dimensions: int, seed: int) -> Cloud:
    """Points drawn uniformly from the unit cube and their summaries."""
    cube = np.random.default_rng([seed % 2**32, 1]).random((size, dimensions))
    return Cloud(cube, *surrogate.at(cube))


@dataclass(frozen=True)
class Ranks:
    """Ranks of true values in their posteriors."""

    source: str
    ranks: Floats  # (replicates, d), 0 to 1
    effective: Floats  # (replicates,) effective number of points behind each posterior

    def uniform(self) -> Floats:
        """P values of a chi-square test of uniform ranks, by parameter."""
        counts = np.array([np.histogram(column, RANK_BINS, (0.0, 1.0))[0] for column in self.ranks.T])
        return np.asarray(stats.chisquare(counts, axis=1).pvalue)

    def verdict(self, level: float) -> bool:
        """Whether no parameter departs from uniform ranks, all of them tested together (Holm's first step)."""
        p = self.uniform()
        return bool(p.min() * len(p) >= level)


def by_surrogate(points: Cloud, surrogate: Surrogate, spread: Floats, size: int, seed: int) -> Ranks:
    """Ranks where the data are simulated by the surrogate itself: they test the fit.

    Parameters
    ----------
    points
        Cloud of the prior that posteriors are made of.
    spread
        (k,) standard deviation of the error of the evidence.
    size
        Replicates.
    """
    rng = np.random.default_rng([seed % 2**32, 2])
    truth = rng.random((size, points.cube.shape[1]))
    means, variances = surrogate.at(truth)
    goals = means + np.sqrt(variances + spread**2) * rng.standard_normal(means.shape)
    return _ranks("surrogate", points, truth, goals, spread, 0.0)


def by_engine(
    points: Cloud, surrogate: Surrogate, spread: Floats, truth: Floats, summaries: Floats, seed: int
) -> Ranks:
    """Ranks where the data are simulated by the engine: they test the surrogate as well.

    Parameters
    ----------
    truth, summaries
        (n, d), (n, k) sets drawn from the prior that the surrogate was not fitted to, and what the engine made
        of them.
    """
    errors = spread * np.random.default_rng([seed % 2**32, 3]).standard_normal(summaries.shape)
    return _ranks("engine", points, truth, summaries + errors, spread, surrogate.noise)


def _ranks(
    source: str, points: Cloud, truth: Floats, goals: Floats, spread: Floats, noise: Floats | float
) -> Ranks:
    ranks, effective = [], []
    for true, goal in zip(truth, goals, strict=True):
        weights = points.weights(goal, spread, noise)
        ranks.append(weights @ (points.cube < true))
        effective.append(1.0 / float(weights @ weights))
    return Ranks(source, np.clip(np.array(ranks), 0.0, 1.0), np.array(effective))


# -- The one point that stands for a posterior where a single set of parameters is needed ------------
#
# It is the median of each parameter. It looks at no pattern, so it cannot be chosen for what it shows; it lies in
# the middle, where a single draw may lie far off; and a median is the same on any scale of a parameter. What it
# shows is not what the posterior shows on average: endings are convex in the parameters, so cease-fires at it
# last longer than over the draws. Results are therefore reported over the posterior as well.


def posterior_median(draws: Floats) -> Floats:
    """The median of every parameter, (d,), of draws in the unit cube, (n, d)."""
    return np.asarray(np.median(draws, axis=0))
