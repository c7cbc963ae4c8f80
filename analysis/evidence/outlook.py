"""Estimate how long a cease-fire will last from simulated cease-fires with similar violence so far."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray
from scipy import optimize, stats

from analysis.evidence.measures import WEEK, Floats, Ints

HORIZONS = {90: "90 days", 365: "a year"}
FEWEST_SIMILAR = 20
"""Minimum number of similar simulated cease-fires needed to report a survival probability."""
SIMILAR_WITHIN = 0.1
"""Largest difference between square roots of violence levels that counts as similar; roots stabilise the variance."""


@dataclass(frozen=True)
class Held:
    """The estimated probability that a cease-fire lasts at least `days` days.

    Parameters
    ----------
    chance
        The probability among the simulated cease-fires that resemble the observed one.
    low, high
        Its 5th and 95th percentiles over posterior draws.
    anyhow
        The probability among all simulated cease-fires still in force on the last observed day.
    """

    days: int
    chance: float
    low: float
    high: float
    anyhow: float


@dataclass(frozen=True)
class Standing:
    """The survival outlook of an observed cease-fire, estimated from similar simulated ones.

    Parameters
    ----------
    day
        Number of days observed.
    alike, of
        Number of similar simulated cease-fires, and of all those still in force on that day.
    held
        Survival probabilities for future horizons; empty if fewer than `FEWEST_SIMILAR` cease-fires are similar.
    """

    day: int
    alike: int
    of: int
    held: Sequence[Held]


def standing(observed: Floats, simulated: Floats, lasted: Floats, draws: Ints) -> Standing:
    """Estimate a cease-fire's survival from the simulated cease-fires with similar violence so far.

    Parameters
    ----------
    observed, simulated
        (days,) and (n, days): levels of violence by day (`measures.levels`).
    lasted, draws
        (n,): the duration in days and the posterior draw of each simulated cease-fire.
    """
    day = len(observed)
    if day < WEEK or not len(simulated):
        return Standing(day, 0, len(lasted), [])
    alike = (np.abs(_halves(simulated) - _halves(observed)) <= SIMILAR_WITHIN).all(axis=-1)
    count, held = int(alike.sum()), []
    for days in HORIZONS:
        if days > day and count >= FEWEST_SIMILAR:
            lasting = lasted >= days
            chance = (float(lasting[alike].sum()) + 0.5) / (count + 1.0)
            held.append(Held(days, chance, *_range(chance, lasting, draws), float(lasting.mean())))
    return Standing(day, count, len(lasted), held)


def _halves(levels: Floats) -> Floats:
    """Return the square roots of the mean violence level in the first and second halves of the period."""
    middle = levels.shape[-1] // 2
    halves = levels[..., :middle].mean(axis=-1), levels[..., middle:].mean(axis=-1)
    return np.sqrt(np.stack(halves, axis=-1))


def _range(chance: float, lasting: NDArray[np.bool_], draws: Ints) -> tuple[float, float]:
    """Return the 5th and 95th percentiles of a survival probability over posterior draws.

    Each draw has too few runs for an estimate of its own, so the spread comes from a beta-binomial fit to all draws.
    """
    _, draw = np.unique(draws, return_inverse=True)
    size, successes = np.bincount(draw), np.bincount(draw, lasting)
    mean = (successes.sum() + 0.5) / (len(lasting) + 1.0)

    def misfit(strength: float) -> float:
        a, b = mean * np.exp(strength), (1.0 - mean) * np.exp(strength)
        return -float(stats.betabinom.logpmf(successes, size, a, b).sum())

    strength = np.exp(optimize.minimize_scalar(misfit, bounds=(-2.0, 8.0), method="bounded").x)
    low, high = stats.beta.ppf([0.05, 0.95], chance * strength, (1.0 - chance) * strength)
    return float(low), float(high)
