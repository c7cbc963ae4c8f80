"""PRIM against the EMA Workbench on the same tables: limits, coverage, density and quasi-p of every box."""

from __future__ import annotations

import math
from typing import Any

import numpy as np
import pandas as pd
import pytest

from analysis.sensitivity.prim import find_box

pytestmark = pytest.mark.oracle


def table_of(seed: int, categories: bool, points: int = 400) -> tuple[pd.DataFrame, np.ndarray[Any, Any]]:
    """A table with a dense corner, noise, and perhaps a category that matters."""
    rng = np.random.default_rng(seed)
    x = pd.DataFrame(rng.random((points, 4)), columns=["a", "b", "c", "d"])
    chance = np.where((x["a"] > 0.6) & (x["b"] < 0.5), 0.85, 0.1)
    if categories:
        x["kind"] = rng.choice(["one", "two", "three"], points)
        chance = np.where(x["kind"] == "two", chance * 0.3, chance)
    if seed % 2:  # values that tie
        x["c"] = x["c"].round(1)
    return x, (rng.random(points) < chance).astype(int)


@pytest.mark.parametrize("categories", [False, True])
@pytest.mark.parametrize("seed", range(12))
def test_every_box_of_the_trajectory_equals_that_of_the_workbench(seed, categories):
    prim = pytest.importorskip("ema_workbench.analysis.prim")
    x, y = table_of(seed, categories)
    theirs = prim.Prim(x.copy(), y)
    box = theirs.find_box()
    trajectory, steps = find_box(x, y.astype(bool)), box.peeling_trajectory
    assert len(trajectory) == len(steps) > 2
    for number, mine in enumerate(trajectory):
        row = steps.loc[number]
        assert (mine.points, mine.cases) == (row["n"], row["k"])
        assert mine.coverage == pytest.approx(row["coverage"], rel=1e-12)
        assert mine.density == pytest.approx(row["density"], rel=1e-12)
        assert mine.mass == pytest.approx(row["mass"], rel=1e-12)
        limits = box.box_lims[number]
        for key in x.columns:
            held = limits[key].tolist()
            if key == "kind":
                assert mine.limits.get(key, frozenset(x[key])) == frozenset(held[0])
            else:
                assert mine.limits.get(key, (x[key].min(), x[key].max())) == pytest.approx(
                    tuple(held), rel=1e-12
                )
        theirs_p = box.p_values[number] if number else {}
        assert set(mine.quasi_p) == set(theirs_p)
        for key, pair in mine.quasi_p.items():
            said = [math.nan if p == -1 else p for p in theirs_p[key]]
            assert pair == pytest.approx(said, rel=1e-9, nan_ok=True)
