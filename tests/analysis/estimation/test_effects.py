"""Deterrence effects agree with hand calculations, and their intervals have nominal coverage."""

from __future__ import annotations

import csv
import io
import math

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.deterrence import COLUMNS
from analysis.estimation.estimates import Paired
from analysis.estimation.paired_runs import relative_fall
from environment.errors import BadInput
from tests.support.effect_tables import effect_csv, estimate_effects

ARMS = ("observe-only", "opportunities", "reviews", "full")


def runs_frame(means: dict[float, tuple[float, float, float]], war: float = 0.1) -> pd.DataFrame:
    """Return 40 synthetic runs per arm, given the share of violence left in each nested arm by reliability."""
    random = np.random.default_rng(7)
    noise, luck = random.gamma(2.0, 1.0, 40), random.random(40)

    def runs(arm: str, point: float, value: float, left: float) -> pd.DataFrame:
        lost = (arm == "full") & (luck < war * (left < 1))
        return pd.DataFrame(
            {"replication": range(40), "arm": arm, "point": point, "reliability": value}
        ).assign(
            violence=left * noise * (1 + 0.2 * random.standard_normal(40) * (left < 1)),
            ending=np.where(lost, "direct_war", "survived"),
            days_survived=365.0 - 100 * lost,
            war_risk=1.0 * lost,
        )

    parts = [runs("observe-only", math.nan, math.nan, 1.0)]
    for point, (value, left) in enumerate(means.items()):
        parts += [runs(arm, point, value, share) for arm, share in zip(ARMS[1:], left, strict=True)]
    return pd.concat(parts, ignore_index=True).assign(framework="f", baseline=0, status="done")


def effects_of(runs: pd.DataFrame) -> pd.DataFrame:
    return estimate_effects(runs, ["reliability"], ["violence"])


SWEEP = {0.0: (1.0, 1.0, 1.0), 0.5: (0.8, 0.6, 0.5), 1.0: (0.4, 0.3, 0.2)}


def test_equal_pairs_have_an_effect_of_exactly_zero():
    outcome = np.random.default_rng(1).gamma(2, 1, 30)
    found = relative_fall(outcome, outcome.copy())
    assert (found.value, found.low, found.high) == (0.0, 0.0, 0.0)
    nothing = relative_fall(np.zeros(5), np.zeros(5))
    assert (nothing.value, nothing.low, nothing.high) == (0.0, 0.0, 0.0)


def test_the_effect_of_a_fixed_share_is_known_without_error():
    control = np.array([1.0, 2.0, 3.0, 10.0])
    found = relative_fall(0.25 * control, control)
    assert found.value == pytest.approx(0.75)
    assert found.high - found.low == pytest.approx(0, abs=1e-12)


def test_the_interval_agrees_with_a_hand_calculation():
    # mean(Y3) = 2, mean(Y0) = 4, effect 0.5; e = (Y3 - Y0 / 2) / 4 = (0, -.25, .25), sd .25
    found = relative_fall(np.array([1.0, 1.0, 4.0]), np.array([2.0, 4.0, 6.0]))
    reach = 4.302652730 * 0.25 / math.sqrt(3)  # t(2 df), 97.5%; above 1 the interval is cut
    assert found.value == pytest.approx(0.5)
    assert (found.low, found.high) == pytest.approx((0.5 - reach, 1.0))
    assert found.error == pytest.approx(0.25 / math.sqrt(3))
    wide = relative_fall(np.array([3.0, 5.0, 4.0]), np.array([4.0, 4.0, 4.0]))  # e = (-.25, .25, 0)
    assert (wide.low, wide.high) == pytest.approx((-reach, reach))


def test_the_effect_is_nan_without_a_positive_baseline():
    assert math.isnan(relative_fall(np.array([1.0, 0.0]), np.zeros(2)).value)
    assert math.isnan(relative_fall(np.array([-1.0, 0.0]), np.array([-2.0, -3.0])).value)
    assert math.isnan(relative_fall(np.array([]), np.array([])).value)
    single = relative_fall(np.array([1.0]), np.array([2.0]))
    assert single.value == 0.5 and math.isnan(single.low)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("trials", "size", "seed", "least", "most"),
    [
        (1500, 100, 11, 0.93, 0.97),
        # With 60 pairs, Hall's interval covers 93.6% (200,000 trials); 20,000 trials have an error of 0.2 points.
        pytest.param(20_000, 60, 12, 0.93, 0.96, marks=pytest.mark.long),
        *(pytest.param(20_000, size, 12, 0.94, 0.96, marks=pytest.mark.long) for size in (100, 400)),
    ],
)
def test_intervals_have_nominal_coverage(trials, size, seed, least, most):
    random, inside = np.random.default_rng(seed), 0
    for _ in range(trials):
        common = random.gamma(2.0, 1.0, size)
        control = common + random.gamma(1.0, 1.0, size)  # mean 3
        found = relative_fall(0.5 * common + random.gamma(0.5, 1.0, size), control)  # mean 1.5
        inside += found.low <= 0.5 <= found.high
    assert least <= inside / trials <= most


def test_a_paired_mean_agrees_with_a_hand_calculation():
    found = Paired.mean(np.array([1.0, 3.0, 2.0])).to_estimate(few=0)
    assert found.value == pytest.approx(2.0)
    assert found.high - 2.0 == pytest.approx(4.302652730 / math.sqrt(3))


def test_days_are_lost_and_risk_is_added_where_wars_end_the_cease_fire():
    frame = runs_frame({0.5: (0.8, 0.6, 0.5)}, war=0.5)
    wars = (frame.query("arm == 'full'")["ending"] == "direct_war").mean()
    [row] = effects_of(frame).to_dict("records")
    assert row["days_low"] < row["days_gained"] == pytest.approx(-100 * wars) and row["days_high"] < 0
    assert 0 < row["direct_war_low"] < row["direct_war_risk"] == pytest.approx(wars)


def test_the_split_adds_up_to_the_effect_and_is_exactly_zero_at_reliability_zero():
    table, parts = effects_of(runs_frame(SWEEP)).set_index("value"), ["general", "immediate", "denial"]
    assert np.allclose(table[parts].sum(axis=1), table["effect"], atol=1e-12)
    assert table.loc["0.5", parts].tolist() == pytest.approx([0.2, 0.2, 0.1], abs=0.05)
    assert (table.loc["0", ["effect", *parts, "direct_war_risk"]] == 0).all()


def test_a_failed_run_of_a_nested_arm_affects_only_the_parts():
    frame, parts = runs_frame({0.5: (0.8, 0.6, 0.5)}), ["general", "immediate", "denial"]
    whole, third = effects_of(frame), frame["replication"] == 3
    frame.loc[third & (frame["arm"] == "reviews"), ["status", "violence"]] = "failed", np.nan
    assert effects_of(frame)[parts].equals(effects_of(frame[~third])[parts])
    assert effects_of(frame)[["effect", "low", "high", "runs"]].equals(
        whole[["effect", "low", "high", "runs"]]
    )


def test_the_order_of_rows_makes_no_difference():
    frame = runs_frame(SWEEP)
    mixed = frame.sample(frac=1, random_state=3)
    names = (["reliability"], ["violence", "days_survived"])
    assert effect_csv(estimate_effects(mixed, *names)) == effect_csv(estimate_effects(frame, *names))


def test_effect_csv_has_the_promised_columns_with_the_primary_outcome_first():
    text = effect_csv(estimate_effects(runs_frame(SWEEP), ["reliability"], ["violence", "days_survived"]))
    rows = list(csv.DictReader(io.StringIO(text)))
    assert text.splitlines()[0] == (
        "framework,parameter,value,outcome,effect,low,high,runs,general,immediate,denial,"
        "direct_war_risk,direct_war_low,direct_war_high"
    )
    assert tuple(rows[0]) == COLUMNS
    assert [row["outcome"] for row in rows] == ["violence"] * 3 + ["days_survived"] * 3
    assert [row["value"] for row in rows[:3]] == ["0", "0.5", "1"]
    assert rows[0]["effect"] == "0" and rows[0]["runs"] == "40"


def test_without_the_nested_arms_the_split_is_empty():
    frame = runs_frame({0.5: (0.8, 0.6, 0.5)}).query("arm in ('observe-only', 'full')")
    (row,) = csv.DictReader(io.StringIO(effect_csv(effects_of(frame))))
    assert row["general"] == row["immediate"] == row["denial"] == "" != row["effect"]


def test_an_unknown_outcome_is_refused_with_a_suggestion():
    with pytest.raises(BadInput) as caught:
        estimate_effects(runs_frame(SWEEP), ["reliability"], ["violense"])
    assert caught.value.nearest == "violence"


def test_an_interval_that_is_cut_at_a_bound_keeps_its_ends_in_order():
    rng = np.random.default_rng(1)
    control, treated = rng.random(40), rng.normal(size=40) - 0.3
    found = relative_fall(treated, control, True)
    assert found.low <= found.high <= 1.0
