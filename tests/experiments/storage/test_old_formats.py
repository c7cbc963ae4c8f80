"""The means that model version 7 stored without their runs become one fixed table."""

import json

import numpy as np
import pytest

from experiments.storage.old_formats import stored_means

SETS = 20_000


def means_of(survival_by_arm, noise):
    """Return the table of a file in which each half of a set's runs adds normal noise to its true survival."""
    generator = np.random.default_rng(1)
    arms = [
        {
            "holds": (survival + generator.normal(0, noise, (2, SETS))).tolist(),
            "war": np.zeros((2, SETS)).tolist(),
        }
        for survival in survival_by_arm
    ]
    content = json.dumps({"points": {"3": [0, 1, 2]}, "arms": arms}).encode()
    return {(row.quantity, row.baseline, row.arm): row for row in stored_means(content)}


def test_the_interval_is_that_of_the_true_means_without_the_noise_of_their_runs():
    """With the noise, the margin of the level would be 0.116 instead of 0.082."""
    true = np.random.default_rng(2).normal(0.6, 0.05, SETS)
    means = means_of([true, np.full(SETS, 0.4), true - 0.3], noise=0.07)
    level, contribution = means["holds", "", ""], means["holds", "Ukraine alone", ""]
    assert (level.point, level.sets) == (3, SETS)
    assert (level.p05, level.value, level.p95) == pytest.approx((0.518, 0.6, 0.682), abs=0.005)
    assert (contribution.p05, contribution.p95) == pytest.approx((0.118, 0.282), abs=0.005)
    assert means["holds", "monitoring only", ""].value == pytest.approx(0.3, abs=0.005)


def test_there_is_no_interval_if_noise_explains_all_variation():
    halves = [[0.4, 0.6, 0.5], [0.6, 0.4, 0.52]]
    content = json.dumps({"points": {"0": [0, 0, 0]}, "arms": [{"holds": halves, "war": halves}]}).encode()
    survival = stored_means(content)[0]
    assert survival.value == pytest.approx(0.5033, abs=1e-4) and np.isnan([survival.p05, survival.p95]).all()
