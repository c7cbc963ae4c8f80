"""Scenario discovery evaluates a region on points that were not used to find it."""

from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest

from analysis.sensitivity.regions import region


@pytest.mark.parametrize(("limit", "outside"), [(0.1, 20), (0.3, 60)])
def test_held_out_cases_outside_a_region_lower_its_coverage(limit, outside):
    x = np.repeat(np.linspace(0, 1, 200), 2)  # each value once for the search and once held out
    rows = np.arange(len(x))
    cases = (x > 0.7) | ((rows % 2 == 1) & (x < limit))  # 60 held-out cases lie above 0.7
    outputs = SimpleNamespace(points=pd.DataFrame({"row": rows}), values=pd.DataFrame({"x": x}), at="")
    found = region("Where?", outputs, x, cases)
    assert [*found.limits] == ["x"]
    assert found.coverage == pytest.approx(60 / (60 + outside), abs=0.05)
