"""Keep the sets of assumptions whose baseline survival lies in a given range."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import numpy as np
import pandas as pd

from analysis.estimation.arms import YEAR, Arm, common_replications, select_runs
from analysis.estimation.estimate_table import MONITORING_ONLY
from experiments.uncertainty.parameter_sets import COLUMN


def screened_arms(arms: Mapping[str, Arm], low: float, high: float) -> dict[str, Arm]:
    """Return the runs of the parameter sets whose one-year survival with monitoring only is between `low` and `high`.

    The runs that select a set would bias its estimates. So each half of a set's runs is kept only if the other half
    lies in the range.
    """
    paired = dict(zip(arms, common_replications([arm.runs for arm in arms.values()]), strict=True))
    baseline = paired[MONITORING_ONLY]
    sets = np.asarray(baseline[COLUMN])
    has_lasted = pd.Series(np.asarray(baseline["days_survived"]) >= YEAR)
    is_odd = np.asarray(baseline["replication"]) % 2 == 1
    is_kept = np.zeros(len(sets), bool)
    for half in (is_odd, ~is_odd):
        survival = has_lasted[half].groupby(sets[half]).mean()
        is_kept |= ~half & np.isin(sets, survival.index[survival.between(low, high)])
    return {name: replace(arms[name], runs=select_runs(runs, is_kept)) for name, runs in paired.items()}
