"""Test thresholds: the solver on known curves, the stored study, its answer, and the coverage of its interval."""

from __future__ import annotations

import json
import math

import numpy as np
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.estimation.reach import find_threshold
from analysis.estimation.reported import Estimate
from analysis.results.study_results import Results
from ceasefire.api.in_memory import results_in_memory
from environment.errors import BadInput
from experiments.designs.targets import values_to_try
from experiments.settings.scenario import resolve
from experiments.sweep import scenario_at
from tests.support.command_line import printed
from tests.support.exhibits import number_in
from tests.support.invented_results import invented, simulated, with_target
from tests.support.stated_numbers import percentages


def solved(*surpluses):
    return find_threshold(range(0, 10 * len(surpluses), 10), [Estimate.around(each, 1) for each in surpluses])


@pytest.mark.parametrize(
    ("surpluses", "expected", "rising"),
    [
        ((-9, -4, 6), (14, 13, 15), True),
        ((6, -4, -9), (6, 5, 7), False),
        ((-0.5, 4.5, 9), (1, -math.inf, 3), True),
        ((9, 4.5, -0.5), (19, 17, math.inf), False),
        ((-4.5, 0.5, -0.5, 4.5), (15, 7, 23), True),
    ],
)
def test_the_interval_is_where_the_band_covers_the_target(surpluses, expected, rising):
    status, found, direction = solved(*surpluses)
    assert (status, direction) == ("reached", rising)
    assert (found.value, found.low, found.high) == pytest.approx(expected)


@pytest.mark.parametrize(
    ("surpluses", "status"),
    [
        ((2, 3, 9), "always met"),
        ((-9, -3, -2), "never met"),
        ((-5, 5, -5), "crossed twice"),
        ((-5, 5, -5, 5), "crossed twice"),
        ((-5, 0.5, -5), "unclear"),
        ((-0.5, 0.1, 0.5), "unclear"),
        ((-5, math.nan, 5), "too few runs"),
    ],
)
def test_a_curve_without_one_crossing_has_no_estimate(surpluses, status):
    assert solved(*surpluses)[:2] == (status, Estimate())


def test_a_second_crossing_must_be_clear_for_all_tested_values_at_once():
    """A margin of 1 widens to 1.27 for four values."""
    assert solved(-9, 1.2, -9, 9).status == "reached"
    assert solved(-9, 1.3, -9, 9).status == "crossed twice"


@pytest.mark.parametrize("sign", [1, -1])
def test_a_threshold_that_may_lie_near_one_end_is_bounded_on_the_other_side(sign):
    late, early = solved(sign * 5.5, sign * 0.5).estimate, solved(sign * 0.5, sign * 5.5).estimate
    assert (late.low, late.high, early.low, early.high) == pytest.approx((9, math.inf, -math.inf, 1))
    assert not late.is_known


def test_the_values_span_the_range_and_are_whole_if_the_setting_is():
    assert values_to_try("reliability") == [0, 0.17, 0.33, 0.5, 0.67, 0.83, 1]
    assert values_to_try("arrival_hours", ceasefire.between(12, 48)) == [12, 18, 24, 30, 36, 42, 48]
    assert values_to_try("state.France.strength", (26, 29)) == [26, 27, 28, 29]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("setting", "arguments", "field", "words"),
    [
        ("reliability", {}, "target", "exactly one of"),
        ("reliability", {"survival": 0.7, "matches": "plan"}, "target", "exactly one of"),
        ("reliability", {"contribution": 15}, "contribution", "0.15"),
        ("reliability", {"survival": math.nan}, "survival", "number"),
        ("reliability", {"matches": "snapbak"}, "matches", "snapback"),
        ("reliability", {"contribution": 0.1, "framework": "none"}, "framework", "with a response"),
        ("reliability", {"survival": 0.7, "within": (0.8, 0.2)}, "within", "smaller one first"),
        ("reliability", {"survival": 0.7, "within": (20, 80)}, "within", "from 0 to 1"),
        ("reliability", {"survival": 0.7, "reliability": 0.5}, "reliability", "varie"),
        ("reliability", {"contributon": 0.1}, "target", "contribution"),
        ("reliability", {"quantity": "cost"}, "target", "at_least or at_most"),
        ("reliability", {"quantity": "cost", "at_least": 1, "at_most": 2}, "target", "exactly one of"),
        ("reliability", {"quantity": "cost", "survival": 0.7}, "survival", "at_least or at_most"),
        ("reliability", {"at_most": 2}, "quantity", "at_most"),
        ("reliability", {"quantity": "cost", "at_most": "low"}, "at_most", "a number"),
        ("reliability", {"quantity": "costs", "at_most": 2}, "quantity", "'cost'"),
        ("reliability", {"quantity": "kept", "at_least": 60}, "at_least", "0.6"),
        ("arival_hours", {"survival": 0.7}, "setting", "arrival_hours"),
        ("us.initial_stance", {"survival": 0.7}, "setting", "numeric"),
        ("state.France.strength", {"survival": 0.7}, "within", "no usual range"),
        ("state.France.strength", {"survival": 0.7, "within": (26.1, 26.4)}, "within", "whole numbers"),
    ],
)
def test_bad_input_is_refused_before_any_run(setting, arguments, field, words, tmp_path):
    with pytest.raises(BadInput, match=words) as refusal:
        ceasefire.threshold(setting, out=tmp_path / "out", **arguments)
    assert refusal.value.field.removeprefix("settings.") == field and not (tmp_path / "out").exists()


def test_a_target_needs_one_numeric_setting():
    with pytest.raises(BadInput, match="varies one setting"):
        ceasefire.Study(parameters={"reliability": [0, 1], "bad_faith": [0, 1]}, target={"survival": 0.5})


def test_the_rival_shares_every_setting_but_the_varied_one():
    study = ceasefire.Study(
        framework="snapback",
        parameters={"reliability": [0.1, 0.9]},
        settings={"bad_faith": 0.2},
        target={"matches": "plan"},
    )
    assert study.replace(runs=8).size() == 3
    assert scenario_at(study, 2).digest() == resolve("plan", settings={"bad_faith": 0.2}).digest()


@pytest.fixture(scope="module")
def swept():
    return simulated(parameters={"bad_faith": [1, 0, 0.5]}, runs=80, days=30)


@pytest.mark.slow
def test_the_sentence_the_tables_and_the_chart_have_the_same_crossing(swept):
    results = with_target(swept, survival=0.75)
    row, levels = results.summary().iloc[0], swept.summary()["survival"]
    assert row["estimate"] == pytest.approx(0.5 * (levels[0] - 0.75) / (levels[0] - levels[0.5]))
    assert row["low"] < row["estimate"] < row["high"] and row["met"] == "below"
    stated = percentages(results.answer().results[0])
    assert all(round(100 * row[column]) in stated for column in ("estimate", "low", "high"))
    assert results.tidy("threshold")["high"].item() == pytest.approx(row["high"])
    [mark, bar], _ = results.plot(Figure().subplots()).get_legend_handles_labels()
    assert mark.get_xydata().tolist() == [[row["estimate"], 0.75]]
    assert bar.get_xdata().tolist() == [row["low"], row["high"]]


@pytest.mark.parametrize(
    ("target", "status"),
    [({"war_risk": 0.9}, "always met"), ({"contribution": 0.9}, "never met")],
)
def test_a_risk_is_a_ceiling_and_a_contribution_is_a_floor(swept, target, status):
    assert with_target(swept, **target).summary()["status"].item() == status


def test_two_crossings_are_stated_with_the_values_that_meet_the_target(swept):
    relabelled = swept.study.model_copy(update={"parameters": {"bad_faith": (1, 0.5, 0)}})
    results = with_target(Results.from_runs(relabelled, swept.runs), survival=0.75)
    assert results.summary()["status"].item() == "crossed twice"
    exhibit = results.answer()
    assert (
        exhibit.results[0].startswith("At 1 of the 3 tested values")
        and "more than once" in exhibit.warnings[0]
    )
    assert next(row[0] for row in exhibit.rows if row[2].startswith("+")) == "50%"


def test_the_row_of_a_threshold_has_the_risk_there_and_a_rise_in_risk_is_stated():
    design = {"parameters": {"reliability": [0.2, 0.8]}, "target": {"survival": 0.65}}
    exhibit = invented(design, (0, 0, 0.01), (1200, 0, 0.03)).answer()
    low, between, high = (number_in(row[-1]) for row in exhibit.rows[:3])
    assert exhibit.rows[1][0] == "50% (threshold)" and between == pytest.approx((low + high) / 2, abs=0.1)
    assert exhibit.also[0].startswith("Worse: yearly risk of direct war")


def test_a_rival_is_the_reference_and_is_named_with_its_level():
    design = {
        "framework": "snapback",
        "parameters": {"reliability": [0.2, 0.8]},
        "target": {"matches": "plan"},
    }
    results = invented(design, (0, 0, 0.01), (1200, 0, 0.01), (400, 0, 0.01))
    exhibit = results.displayed()
    assert exhibit.results[0].endswith("survival under snapback is at least that of the plan (60%).")
    assert [row[0] for row in exhibit.rows if "reference" in row] == ["the plan, 41%"]
    assert "40% or more" in exhibit.results[0] and exhibit.question.endswith("reliability")


@pytest.mark.long
def test_the_folder_and_its_study_file_give_the_same_answer(tmp_path, unrendered):
    small = {"runs": 40, "days": 30, "workers": 1, "out": tmp_path / "first"}
    found = ceasefire.threshold("bad_faith", framework="snapback", matches="plan", within=(0.5, 1), **small)
    file = found.folder / "study.toml"
    assert '[target]\nmatches = "multi-tier"' in file.read_text("utf-8")
    assert set(found.runs["arm"]) == {"full", "observe-only"}
    assert repr(Results(found.folder)) == repr(found)
    again = printed(
        "sweep", str(file), "--out", str(tmp_path / "second"), "--workers", "1", "--format", "json"
    )
    assert json.loads(again) == found.to_dict() | {"folder": str(tmp_path / "second")}
    assert found.summary()["status"].item() == "never met"


@pytest.mark.long
@pytest.mark.parametrize(
    ("setting", "framework", "target"),
    [("arrival_hours", "plan", {"contribution": 0.1}), ("reliability", "snapback", {"matches": "plan"})],
)
def test_intervals_cover_the_threshold_and_fresh_runs_meet_the_target(setting, framework, target, tmp_path):
    """Subsamples are consecutive runs of one pass through the parameter sets, so they are as even as a study."""
    options = {"framework": framework, "workers": 1, "out": tmp_path / "large"}
    large = ceasefire.threshold(setting, runs=12_000, seed=2, **options, **target)
    value, random, size, covered = large.summary()["estimate"].item(), np.random.default_rng(1), 800, 0
    for _ in range(200):
        first = 2000 * random.integers(6) + 4 * random.integers((2000 - size) // 4 + 1)
        parts = (
            runs.assign(replication=runs["replication"].astype(int) - first).query(
                f"0 <= replication < {size}"
            )
            for runs in (large.core_runs, large.without_partners)
        )
        found = Results.from_runs(large.study, *parts).facts.threshold.estimate
        covered += found.low <= value <= found.high
    cases = {"own": {"framework": framework, setting: value}, "plan": {}}
    fresh = results_in_memory(ceasefire.Study(named={"case": cases}, runs=2000, seed=3)).table
    gap = fresh.between("holds", 0, 1) if "matches" in target else fresh.row("holds", 0, "Ukraine alone")
    print(f"{setting} {value:.3f}: {covered} of 200 intervals cover it; fresh runs give {gap}")
    assert covered >= 180
    error = gap.error * np.sqrt(1 + 2000 / 12_000)  # the threshold has simulation noise too
    assert abs(gap.value - target.get("contribution", 0)) <= 3 * error
