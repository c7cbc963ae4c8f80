"""Estimators that compute each empirical pattern from simulated runs."""

from __future__ import annotations

from collections.abc import Callable, Mapping

import numpy as np
from scipy import stats

from analysis.estimation.survival.weibull import fit_weibull
from analysis.evidence.partner_record import force_share, lesser_fire_share, major_fire_share, prompt_share
from analysis.evidence.pattern_runs import EARLY_DAYS, Results, Runs

STRONG_DAYS = 60
"""Number of days over which the initial effect of a strict truce is measured."""
LATE_DAYS = (300, 365)
"""First and last day of the period in which the late effect of a strict truce is measured."""
SETTLED_DAY = 180.0
"""Day from which deep strikes are taken to be at their ordinary rate."""


def records_per_day(runs: Runs) -> float:
    """Return the mean number of recorded violations per day over runs."""
    return float(np.mean([r["recorded_per_day"] for r in runs]))


def median_truce(runs: Runs) -> float:
    """Return the Kaplan-Meier median of the days from a renewed truce to the relapse into violence."""
    truces = [truce for r in runs for truce in r["truces"]]
    ended = [days for days, relapsed in truces if relapsed]
    if not ended:
        return float("nan")
    data = stats.CensoredData(uncensored=ended, right=[days for days, relapsed in truces if not relapsed])
    survival = stats.ecdf(data).sf
    below = survival.quantiles[survival.probabilities <= 0.5]
    return float(below[0]) if len(below) else float("nan")


def mean_records(runs: Runs, first: int, last: int) -> float:
    """Return the mean daily number of recorded violations from day `first` to day `last`, pooled over runs."""
    days = [r["recorded"][first:last] for r in runs]
    count = sum(len(d) for d in days)
    return float(sum(d.sum() for d in days)) / count if count else float("nan")


def relative_change(terms: Runs, none: Runs, first: int = 0, last: int = STRONG_DAYS) -> float:
    """Return the relative change in recorded violations with a truce's terms versus without; -0.9 is a 90% fall."""
    return ratio(mean_records(terms, first, last), mean_records(none, first, last)) - 1.0


def early_fire(terms: Runs, none: Runs) -> float:
    """Return recorded violations in the first three days of a truce, relative to runs without restraint."""
    return ratio(mean_records(terms, 0, EARLY_DAYS), mean_records(none, 0, EARLY_DAYS))


def early_strikes(early: Runs, late: Runs) -> float:
    """Return the rate of deep strikes in the first three days, relative to the rate after day 180."""
    first = sum(1 for r in early for t in r["strikes"] if t < EARLY_DAYS) / (EARLY_DAYS * len(early))
    days = sum(max(0.0, r["days_survived"] - SETTLED_DAY) for r in late)
    return ratio(first, ratio(sum(1 for r in late for t in r["strikes"] if t >= SETTLED_DAY), days))


def share_alive(runs: Runs, day: float) -> float:
    """Return the share of cease-fires still in force on `day`, which must be within the simulated period."""
    return float(np.mean([r["ending"] == "survived" or r["days_survived"] > day for r in runs]))


def ending_rate(runs: Runs) -> float:
    """Return the number of failed cease-fires per day at risk."""
    return float(sum(r["ending"] != "survived" for r in runs) / sum(r["days_survived"] for r in runs))


def ending_rate_ratio(above: Runs, below: Runs) -> float:
    """Return the failure rate of the cease-fires in `above` divided by that of the cease-fires in `below`."""
    return ratio(ending_rate(above), ending_rate(below))


def weibull_shape(runs: Runs) -> float:
    """Return the Weibull shape parameter of cease-fire durations, treating survivors as censored."""
    ended = [max(r["days_survived"], 1e-3) for r in runs if r["ending"] != "survived"]
    if len(set(ended)) < 3:
        return float("nan")
    left = [r["days_survived"] for r in runs if r["ending"] == "survived"]
    return fit_weibull(np.array(ended, float), np.array(left, float))[0]


def median_lifetime(runs: Runs) -> float:
    """Return the median duration in days of the cease-fires that failed."""
    ended = [r["days_survived"] for r in runs if r["ending"] != "survived"]
    return float(np.median(ended)) if ended else float("nan")


def ground_taken(runs: Runs, quantile: float) -> float:
    """Return a quantile of the territory taken, in km2, among the cease-fires that collapsed."""
    taken = [r["ground_km2"] for r in runs if r["ending"] == "collapse"]
    return float(np.quantile(taken, quantile)) if taken else float("nan")


def ratio(above: float, below: float) -> float:
    """Return ``above / below``, or NaN unless the denominator is positive."""
    return above / below if below > 0.0 else float("nan")


type Estimator = Callable[..., float]

MEASURES: Mapping[str, tuple[Estimator, tuple[str, ...]]] = {
    "recorded": (records_per_day, ("observed",)),
    "relapse": (median_truce, ("observed",)),
    "strong": (relative_change, ("strong", "loose")),
    "strong_late": (lambda terms, none: relative_change(terms, none, *LATE_DAYS), ("strong", "loose")),
    "attributable": (early_strikes, ("early", "observed")),
    "deniable": (early_fire, ("observed", "loose")),
    "observers": (ending_rate_ratio, ("prior observe-only", "prior none")),
    "forces": (ending_rate_ratio, ("prior multi-tier", "prior none")),
    "shape_year": (weibull_shape, ("prior none",)),
    "shape": (weibull_shape, ("prior none for ten years",)),
    "alive_1826": (lambda runs: share_alive(runs, 1826.0), ("prior none for ten years",)),
    "alive_91": (lambda runs: share_alive(runs, 91.0), ("prior none",)),
    "alive_182": (lambda runs: share_alive(runs, 182.0), ("prior none",)),
    "alive": (lambda runs: share_alive(runs, 365.0), ("prior none",)),
    "lifetime": (median_lifetime, ("prior none",)),
    "ground_median": (lambda runs: ground_taken(runs, 0.5), ("ground",)),
    "ground_high": (lambda runs: ground_taken(runs, 0.95), ("ground",)),
    "prompt_response": (prompt_share, ("responses",)),
    "force_lesser": (lambda runs: force_share(runs, is_major=False), ("responses",)),
    "force_major": (lambda runs: force_share(runs, is_major=True), ("responses",)),
    "fire_lesser": (lesser_fire_share, ("responses",)),
    "fire_major": (major_fire_share, ("responses",)),
}
"""For each pattern, its estimator and the names of the groups of runs that are passed to it."""


def estimate_patterns(results: Results) -> dict[str, float]:
    """Return an estimate of every pattern for which `results` has the necessary runs."""
    return {
        name: estimator(*(results[s] for s in sets))
        for name, (estimator, sets) in MEASURES.items()
        if all(s in results for s in sets)
    }
