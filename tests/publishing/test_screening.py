"""Test the selection of parameter sets by their baseline survival."""

from __future__ import annotations

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN
from ceasefire.publishing.paper.screening import screened_arms
from experiments.uncertainty.parameter_sets import COLUMN

RUNS_PER_SET = 20


def arms_with(chances: np.ndarray) -> dict[str, Arm]:
    """Return two arms whose parameter sets last a year with the given probabilities."""
    sets = np.repeat(np.arange(len(chances)), RUNS_PER_SET)
    has_lasted = np.random.default_rng(1).random(len(sets)) < chances[sets]
    runs = {
        COLUMN: sets,
        "replication": np.arange(len(sets)),
        "days_survived": np.where(has_lasted, 365.0, 40.0),
    }
    return {MONITORING_ONLY: Arm(runs, 365.0), OWN: Arm(dict(runs), 365.0)}


def test_only_the_sets_in_the_range_are_kept_in_every_arm():
    kept = screened_arms(arms_with(np.array([0.0, 1.0, 0.0, 1.0])), 0.7, 1.0)
    for arm in kept.values():
        assert list(arm.runs[COLUMN]) == [1] * RUNS_PER_SET + [3] * RUNS_PER_SET


def test_sets_that_are_in_the_range_by_chance_keep_their_true_survival():
    """Detect selection on the runs that are kept, which would raise their survival from 50% to over 70%."""
    kept = screened_arms(arms_with(np.full(500, 0.5)), 0.7, 1.0)[MONITORING_ONLY]
    assert abs(np.mean(kept.runs["days_survived"] == 365.0) - 0.5) < 0.05
