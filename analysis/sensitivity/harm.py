"""Find the parameter sets in which the partners lower survival, and describe their endings and parameters."""

from __future__ import annotations

import math
from dataclasses import replace
from statistics import NormalDist

import numpy as np
import pandas as pd

from analysis.estimation.arms import YEAR, Arm, select_runs
from analysis.estimation.estimates import CONFIDENCE, Floats, Paired
from analysis.estimation.estimators import set_draws
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from experiments.uncertainty.parameter_sets import COLUMN

MARGIN = 0.05
"""Change in one-year survival beyond which the partners do harm or help. A few dozen runs cannot resolve less."""
DRAWS_PER_SET = 100
"""Posterior draws from which a set's probability of harm is counted."""
RENOUNCED = "renounced_by_russia"
ENDINGS = {
    "survived": "lasting",
    "collapse": "collapse after a major attack",
    RENOUNCED: "renunciation by Russia",
    "renounced_by_ukraine": "renunciation by Ukraine",
    "direct_war": "direct war",
}
"""A readable label for each ending that `harm_endings` reports."""


def contribution_draws(plan: Arm, ukraine_alone: Arm) -> pd.DataFrame:
    """Return posterior draws of the partners' true contribution, with a column for each set that has enough runs."""
    sets = np.unique(np.asarray(plan.runs[COLUMN]))
    draws = set_draws(ONE_YEAR_SURVIVAL, [plan], [ukraine_alone], DRAWS_PER_SET * len(sets))
    return pd.DataFrame(draws, columns=sets).dropna(axis=1) if draws.size else pd.DataFrame()


def harm_endings(plan: Arm, ukraine_alone: Arm) -> pd.DataFrame:
    """Return how cease-fires end in the harmful parameter sets, under the plan and with Ukraine alone.

    The runs that mark a set as harmful would exaggerate its harm. So each half of a set's runs is counted only if the
    other half makes harm more likely than not.

    Returns
    -------
    pandas.DataFrame
        A row for each of `ENDINGS` in the first year: its share in both arms, their difference with its 95% Monte Carlo
        interval, and the median day of that ending under the plan. Empty if no set is harmful.
    """
    sets, odd = np.asarray(plan.runs[COLUMN]), np.asarray(plan.runs["replication"]) % 2 == 1
    chosen = np.zeros(len(plan), bool)
    for half in (odd, ~odd):
        draws = contribution_draws(
            *(replace(arm, runs=select_runs(arm.runs, half)) for arm in (plan, ukraine_alone))
        )
        chosen |= ~half & np.isin(sets, draws.columns[(draws < -MARGIN).mean() > 0.5])
    own, other, days = (
        _endings(plan)[chosen],
        _endings(ukraine_alone)[chosen],
        plan.column("days_survived")[chosen],
    )
    rows = []
    for ending in ENDINGS if chosen.any() else ():
        first, second = (np.asarray(each == ending, np.float64) for each in (own, other))
        difference = Paired.mean(first - second).as_difference().by_block(sets[chosen])
        change = difference.to_estimate(few=0).within(-1.0, 1.0)
        day = float(np.median(days[own == ending])) if first.any() and ending != "survived" else math.nan
        rows.append((ending, first.mean(), second.mean(), change.value, change.low, change.high, day))
    columns = ["ending", "plan", "ukraine_alone", "difference", "low", "high", "median_day"]
    return pd.DataFrame(rows, columns=columns)


def _endings(arm: Arm) -> np.ndarray:
    """Return each run's key of `ENDINGS`. A cease-fire that ends after the first year counts as lasting."""
    ending = np.asarray(arm.runs["ending"], object)
    by_russia = np.asarray(arm.runs["abrogated_by"], object) == "Russia"
    named = np.where(ending == "abrogation", np.where(by_russia, RENOUNCED, "renounced_by_ukraine"), ending)
    return np.where(arm.column("days_survived") > YEAR, "survived", named)


def harm_markers(harm: Floats, parameters: pd.DataFrame) -> pd.DataFrame:
    """Rank the parameters by how far their values in the harmful sets differ from those in all sets.

    Parameters
    ----------
    harm
        (sets,): each set's probability of harm, which is its weight.
    parameters
        The values of each set, one row a set.

    Returns
    -------
    pandas.DataFrame
        ``parameter``; ``mean_in_harm`` and ``mean``; ``percentile``, the harmful sets' mean rank from 0 to 1; ``z``,
        the statistic of the permutation test of that rank; and ``clear``, whether it is significant at 5% with
        Bonferroni's correction for all parameters. Empty if the sets do not differ in their probability of harm.
    """
    columns = ["parameter", "mean_in_harm", "mean", "percentile", "z", "clear"]
    values = parameters.select_dtypes("number")
    values = values.loc[:, values.nunique() > 1]
    if values.empty or not np.std(harm) > 0:
        return pd.DataFrame(columns=columns)
    ranks, weights = ((values.rank() - 0.5) / len(values)).to_numpy(), harm / harm.sum()
    z = (harm - harm.mean()) @ ranks / (harm.std() * ranks.std(0, ddof=1) * math.sqrt(len(harm)))
    clear = np.abs(z) > NormalDist().inv_cdf(1 - (1 - CONFIDENCE) / 2 / len(z))
    found = (
        values.columns,
        weights @ values.to_numpy(),
        values.to_numpy().mean(0),
        weights @ ranks,
        z,
        clear,
    )
    table = pd.DataFrame(dict(zip(columns, found, strict=True)))
    return table.sort_values("z", key=np.abs, ascending=False, kind="stable", ignore_index=True)
