"""Compare how often and how soon the partners fire with the record of past guarantors.

The record is model-labelled; ``enforcer_record/README.txt`` gives its rule, method and limits. It is too uncertain to
test the model, so the comparison has no verdicts.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from scipy import stats

from analysis.evidence.partner_record import PROMPT_HOURS, median_fire_hours, prompt_fire_share
from analysis.evidence.pattern_runs import Floats, Results
from analysis.evidence.patterns import bootstrap_interval

FOLDER = Path(__file__).with_name("enforcer_record")
TAILS = (0.025, 0.975)
RESAMPLES = 10_000
SEED = 1
"""The seed of the record's intervals, which do not change with that of the simulation."""


class Observed(NamedTuple):
    """A figure of the record, its 95% interval or its range, and the breaches and clusters behind it."""

    observed: float
    observed_low: float
    observed_high: float
    breaches: int
    clusters: int


class Comparison(NamedTuple):
    """A row of the comparison. `measure` names the model's side: a pattern, or one of the `ESTIMATORS`."""

    label: str
    what: str
    unit: str
    measure: str


COMPARISONS = {
    "fired": Comparison("Fire on a major attack", "major attacks that drew fire", "share", "fire_major"),
    "prompt": Comparison(
        "Fire within 72 hours", "major attacks that drew fire within 72 hours", "share", "fire_prompt"
    ),
    "hours": Comparison(
        "Median hours to fire", "median time from the start of a major attack to fire", "h", "fire_hours"
    ),
    "hours_political": Comparison(
        "Median hours, with approval",
        "median time from the start of a major attack to fire that needed political approval",
        "h",
        "fire_hours",
    ),
    "lesser": Comparison(
        "Fire on a lesser breach",
        "lesser breaches that drew fire; for past enforcers, the range over clusters",
        "share",
        "fire_lesser",
    ),
}
ESTIMATORS = {"fire_prompt": prompt_fire_share, "fire_hours": median_fire_hours}
"""The measures of the partners that are no patterns."""


def major_attacks() -> pd.DataFrame:
    """Return the coded major attacks, indexed by cluster."""
    return pd.read_csv(FOLDER / "major-attacks.csv", index_col="cluster")


def lesser_breaches() -> pd.DataFrame:
    """Return the published counts of lesser breaches, indexed by cluster."""
    return pd.read_csv(FOLDER / "lesser-breaches.csv", index_col="cluster")


def coded_values() -> list[str]:
    """Return the columns of the record on which its figures depend, as one CSV text for each table."""
    tables = (
        major_attacks()[["fired", "hours", "authority"]],
        lesser_breaches()[["breaches", "uses_of_force"]],
    )
    return [table.to_csv(lineterminator="\n") for table in tables]


@cache
def record() -> Mapping[str, Observed]:
    """Return the historical side of each of the `COMPARISONS`."""
    attacks = major_attacks()
    fired = attacks["fired"] == "yes"
    hours = attacks["hours"]
    is_undated = fired & hours.isna()
    is_prompt = hours <= PROMPT_HOURS
    needed_approval = attacks["authority"] == "political"
    return {
        "fired": clustered_share(fired),
        "prompt": clustered_share(is_prompt[~is_undated]),
        "hours": clustered(hours.dropna(), np.median),
        "hours_political": clustered(hours[needed_approval].dropna(), np.median),
        "lesser": _range_over_clusters(lesser_breaches()),
    }


def clustered(values: pd.Series[Any], statistic: Callable[[Floats], Any]) -> Observed:
    """Estimate a statistic of values that are indexed by cluster, with a percentile bootstrap over whole clusters."""
    clusters = [cluster.to_numpy(float) for _, cluster in values.groupby(level=0)]

    def of_clusters(chosen: Any) -> float:
        return float(statistic(np.concatenate([clusters[place] for place in chosen])))

    places = np.arange(len(clusters))
    rng = np.random.default_rng(SEED)
    resampled = stats.bootstrap(
        (places,), of_clusters, n_resamples=RESAMPLES, vectorized=False, method="percentile", rng=rng
    )
    low, high = map(float, resampled.confidence_interval)
    return Observed(of_clusters(places), low, high, len(values), len(clusters))


def clustered_share(flags: pd.Series[bool]) -> Observed:
    """Estimate a share as `clustered` does, widened to the Clopper-Pearson interval with one trial per cluster."""
    share = clustered(flags, np.mean)
    successes = share.observed * share.clusters
    failures = share.clusters - successes
    exact_low = stats.beta.ppf(TAILS[0], successes, failures + 1) if successes else 0.0
    exact_high = stats.beta.ppf(TAILS[1], successes + 1, failures) if failures else 1.0
    return share._replace(
        observed_low=min(share.observed_low, float(exact_low)),
        observed_high=max(share.observed_high, float(exact_high)),
    )


def _range_over_clusters(counts: pd.DataFrame) -> Observed:
    """Return the lowest and highest share of breaches that drew fire. The clusters are too unlike for a mean."""
    totals = counts.groupby(level=0)[["uses_of_force", "breaches"]].sum()
    shares = totals["uses_of_force"] / totals["breaches"]
    return Observed(math.nan, shares.min(), shares.max(), int(totals["breaches"].sum()), len(totals))


def enforcers_table(results: Results, patterns: pd.DataFrame, seed: int) -> pd.DataFrame:
    """Return the table of ``enforcers.csv``: each figure of the record beside the model's, with 95% intervals.

    Parameters
    ----------
    results
        The records of each group of runs.
    patterns
        The table of ``patterns.csv``, whose estimates are repeated where it has the same measure.
    seed
        Seed of the model's bootstrap.
    """
    columns = ["ours", "low", "high"]
    estimates = dict(zip(patterns["name"], patterns[columns].to_numpy().tolist(), strict=True))
    runs = results["responses"]
    rng = np.random.default_rng(seed % 2**32)
    for measure, estimator in ESTIMATORS.items():
        estimates[measure] = [estimator(runs), *bootstrap_interval(estimator, [runs], rng)]
    rows = []
    for name, comparison in COMPARISONS.items():
        description = {"name": name, "what": comparison.what, "unit": comparison.unit}
        simulated = dict(zip(columns, estimates[comparison.measure], strict=True))
        rows.append(description | record()[name]._asdict() | simulated)
    return pd.DataFrame(rows)
