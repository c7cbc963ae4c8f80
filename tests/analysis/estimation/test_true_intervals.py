"""The 90% intervals that are shown agree with nested simulation as well as the manual says."""

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.arms import Arm, select_runs
from analysis.estimation.estimators import difference, level, relative_change
from analysis.estimation.quantities import QUANTITIES
from tests.support.nested_simulation import TRUTH, simulate

ESTIMATORS = {"level": level, "difference": difference, "relative": relative_change}
DOCUMENTED = {
    "level of a mean": {400: 0.12, 2000: 0.08},
    "level of a ratio": {400: 0.10, 2000: 0.04},
    "difference of a mean": {400: 0.23, 2000: 0.15},
    "difference of a ratio": {400: 0.21, 2000: 0.15},
    "relative of a mean": {400: 0.18, 2000: 0.23},
}
"""The median error of the worse end as a share of the true width, from docs/explanation/ODD.md."""


def errors_of(arms, first, runs):
    """Yield the kind, the number of runs and the error of every interval that a part of the runs shows."""
    numbers = {"replication": np.arange(runs)}
    part = {
        name: Arm(select_runs(arm.runs, slice(first, first + runs)) | numbers, partners=arm.partners)
        for name, arm in arms.items()
    }
    for true in pd.read_csv(TRUTH).itertuples():
        found = ESTIMATORS[true.form](true.quantity, *(part[name] for name in true.arms.split(" vs ")))
        if np.isfinite(found.p05):
            kind = f"{true.form} of a {'ratio' if QUANTITIES[true.quantity].is_ratio else 'mean'}"
            error = max(abs(found.p05 - true.true_p05), abs(found.p95 - true.true_p95))
            yield kind, runs, error / (true.true_p95 - true.true_p05)


@pytest.mark.long
def test_every_kind_of_interval_that_is_shown_is_near_the_truth():
    """Detects a kind whose typical error grows by half, and a noisy kind that is no longer withheld."""
    rows = []
    for seed in (1, 2, 3):
        arms = dict(simulate(4, seed))
        rows += errors_of(arms, 0, 2000)
        for first in range(0, 2000, 400):
            rows += errors_of(arms, first, 400)
    errors = pd.DataFrame(rows, columns=["kind", "runs", "error"])
    typical = errors.groupby(["kind", "runs"])["error"].median()
    far_off = (errors.query("runs == 2000")["error"] > 0.5).mean()
    print(typical, far_off)
    assert {*errors["kind"]} == {*DOCUMENTED}
    for (kind, runs), error in typical.items():
        assert error < 1.5 * DOCUMENTED[kind][runs], (kind, runs)
    assert far_off < 0.06
