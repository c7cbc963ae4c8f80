"""`Estimate`, the one type of reported number, and the released types that it replaces."""

from analysis.estimation.estimates import NOTHING, Estimate
from analysis.wording.named_numbers import number, registry

GAIN = Estimate(0.2, 0.1, 0.3, 0.05, p05=-0.1, p95=0.6, runs=400)
ROW = {"estimate": 0.2, "p05": -0.1, "p95": 0.6, "mc_error": 0.05, "low": 0.1, "high": 0.3, "runs": 400}


def test_scaling_and_clipping_apply_to_both_intervals():
    assert GAIN.times(-2) == Estimate(-0.4, -0.6, -0.2, 0.1, p05=-1.2, p95=0.2, runs=400)
    assert GAIN.within(0.0, 0.25) == Estimate(0.2, 0.1, 0.25, 0.05, p05=0.0, p95=0.25, runs=400)


def test_an_estimate_is_read_back_from_its_row():
    assert [*GAIN.as_row().items()] == [*ROW.items()]
    assert Estimate.from_row(ROW | {"quantity": "holds"}) == GAIN
    assert Estimate.from_row({"estimate": 0.2, "low": None}) == Estimate(0.2)


def test_unknown_parts_compare_as_equal():
    assert {Estimate(float("nan"), float("nan"))} == {NOTHING} and GAIN.monte_carlo != GAIN
    assert len(registry([number("a.b", 1.0), number("a.b", 1.0)])) == 1
    assert number("a.b", 1.0) != number("a.c", 1.0)
