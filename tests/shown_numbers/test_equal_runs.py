"""No kind of answer has an interval of zero width if nothing differs between its runs or its cases."""

import re
from functools import partial

import numpy as np
import pytest

import ceasefire
from analysis.documents.stored_answer.answer_table import answer_table
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.estimation.reported import Estimate
from tests.shown_numbers import invented_runs
from tests.shown_numbers.kinds import KINDS, sweep
from tests.support.tiers import long_except

OPTIONS = {"workers": 1, "figures": False, "progress": False}
CALLS = {name: partial(kind.make, runs=min(kind.runs, 80)) for name, kind in KINDS.items()}
CALLS["varied what-if"] = partial(ceasefire.compare, changes={"army": "600k"}, assumptions=True, runs=200)
EQUAL_ENDS = re.compile(r"(?:[(\[]|interval )([+-]?[\d.]+)%? to \1(?![\d.])")
EXACT = {"survival_monitoring_only", "survival_ukraine_alone"}
"""The differences in these levels compare a baseline with itself."""


def without_width(table):
    """Return the names of a table's columns that begin an interval of zero width."""
    columns = []
    for name in table:
        other = name.replace("low", "high").replace("p05", "p95")
        if other != name and other in table:
            lows, highs = (table[each].to_numpy(float) for each in (name, other))
            if np.isclose(lows, highs, rtol=1e-9, atol=0).any():
                columns.append(name)
    return columns


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize(
    "kind", long_except(CALLS, "sweep", "what-if", "ranking", "morris", "assumptions", "talks")
)
def test_no_interval_has_zero_width_if_all_runs_are_equal(kind, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(invented_runs, "_strength_of", lambda scenario: 3.0)
    monkeypatch.setattr(invented_runs, "strength", lambda *settings: 3.0)
    monkeypatch.setattr(invented_runs, "_luck", lambda replications: np.zeros(len(replications)))
    monkeypatch.setattr(invented_runs, "BLOCK", 1)
    with invented_runs.invented_model():
        result = CALLS[kind](out="runs", **OPTIONS)
    answer, tidy, summary = result.displayed(), result.tidy(), result.summary()
    if "case" in tidy:
        tidy = tidy[~(tidy["quantity"].isin(EXACT) & (tidy["case"] == "difference"))]
    if kind == "ranking":
        summary = summary.iloc[1:]  # the first case is compared with itself
    assert [without_width(table) for table in (answer_table(answer), tidy, summary)] == [[], [], []]
    assert EQUAL_ENDS.findall(" ".join(answer.text(everything=True).split())) == []


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_parameter_without_any_effect_has_no_interval_of_its_index(tmp_path):
    keys = {
        "reliability": [0.2, 0.9],
        "response.preagreed_mean_hours": [6, 60],
        "verification.success": [0.5, 0.9],
    }
    call = sweep(sample={"method": "sobol", "size": 4, "keys": keys}, quantity="cost")
    with invented_runs.invented_model():
        result = call(out=tmp_path / "runs", runs=8, **OPTIONS)
    tidy = result.tidy()
    assert without_width(tidy) == without_width(result.summary()) == []
    assert tidy["low"].notna().tolist() == (tidy["parameter"] != "verification.success").tolist()
    assert "nan" not in str(result)


def test_equal_runs_under_other_assumptions_have_a_margin_of_three_runs():
    varied = OverAssumptions(1, np.zeros((50, 20)), {"key": np.zeros((2, 25))}, {"key": (0, 1)})
    numbers = varied.to_dict()
    assert (numbers["change_low"], numbers["change_high"]) == pytest.approx((-3 / 1000, 3 / 1000))
    assert numbers["p05"] is numbers["p95"] is None
    assert [estimate.high for estimate in varied.tried[0][1:]] == pytest.approx([3 / 100] * 3)


def test_only_an_interval_without_width_is_changed():
    wide = Estimate(0.5, 0.4, 0.6, p05=0.49, p95=0.51)
    assert wide.from_sample(event=1.0) == wide.exported == wide
    exact = Estimate(0.0, 0.0, 0.0, p05=0.0, p95=0.0)
    assert exact.exported == exact and exact.from_sample() == Estimate(0.0)
