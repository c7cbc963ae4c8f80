"""Test the share of parameter sets in which a change keeps its sign."""

from __future__ import annotations

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from ceasefire.publishing.paper.directions import direction_estimates
from experiments.uncertainty.parameter_sets import COLUMN

RUNS_PER_SET = 60


def arm_with(chances: np.ndarray, seed: int) -> Arm:
    """Return an arm whose parameter sets last a year with the given probabilities."""
    sets = np.repeat(np.arange(len(chances)), RUNS_PER_SET)
    has_lasted = np.random.default_rng(seed).random(len(sets)) < chances[sets]
    runs = {
        COLUMN: sets,
        "replication": np.arange(len(sets)),
        "days_survived": np.where(has_lasted, 365.0, 40.0),
        "ending": np.where(has_lasted, "survived", "collapse"),
    }
    return Arm(runs, 365.0)


@pytest.mark.parametrize("sign", [1, -1])
def test_the_share_that_agrees_is_that_of_the_true_changes(sign):
    changes = sign * np.linspace(-0.1, 0.4, 200)
    baseline = np.full(len(changes), 0.5)
    estimates = direction_estimates("holds", arm_with(baseline + changes, 1), arm_with(baseline, 2))
    assert estimates["agree"].value == pytest.approx(0.8, abs=0.05)
    ends = estimates["range"].low, estimates["range"].high
    assert ends == pytest.approx(np.quantile(changes, [0.05, 0.95]), abs=0.04)
