"""An interval says what it is, and has no zero width by chance. No wording denies an undecided effect."""

import numpy as np
import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

from analysis.answers.exhibit_notes import WIDENED
from analysis.estimation.estimators import level
from analysis.estimation.mechanisms import NONE, attribute
from analysis.estimation.quantities import mean_per_run
from analysis.estimation.vocabulary import Measure
from analysis.formats.answer_table import answer_table
from tests.analysis.estimation.test_differences import arm, ends
from tests.support.invented_results import invented
from tests.support.toy_designs import toy_results

SIMULTANEOUS = "simultaneous 95% Monte Carlo interval"
GRID = {"parameters": {"reliability": [0.2, 0.8], "arrival_hours": [10, 30]}}
FRAMEWORKS = ["multi-tier", "snapback", "ad-hoc"]


def additive(case):
    return 100 * case["reliability"] + case.get("arrival_hours", 0)


def flat(texts):
    return " ".join(" ".join(texts).split())


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("design", "count"), [({"parameters": {"reliability": [0.2, 0.8]}}, 1), (GRID, 2)])
def test_a_widened_interval_is_named_in_tables_and_files(design, count):
    about = toy_results(design, additive).about("cost")
    answer = about.answer()
    assert (WIDENED in answer.method) == (count > 1)
    assert set(about.main_effects()["comparisons"]) == {count}
    rows = answer_table(answer)
    is_change = rows["quantity"].str.startswith("change")
    assert set(rows["comparisons"][is_change]) == {count, count**2}  # on average, and by case
    assert set(rows["comparisons"][rows["compared_with"] == ""]) == {1}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("count", "pairs"), [(2, 1), (3, 3)])
def test_changes_between_frameworks_allow_for_every_pair(count, pairs):
    cases = [(0, 0, 0.004), (200, 0, 0.004), (0, 400, 0.004)]
    answer = invented({"frameworks": FRAMEWORKS[:count]}, *cases[:count]).answer()
    changes = answer_table(answer).query("quantity == 'change in one-year survival'")
    assert (
        changes["comparisons"].tolist() == [pairs] * (count - 1) ** 2
    )  # from the plan, and between the others


@pytest.mark.slow
@pytest.mark.parametrize("paired", [False, True])
def test_a_chart_names_its_widened_intervals(paired):
    about = toy_results(GRID, additive, runs=80).about("cost")
    figure = about.plot(Figure(layout="constrained").subplots(), paired=paired).figure
    assert SIMULTANEOUS in flat(text.get_text() for text in figure.findobj(Text))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("calibrated", "name", "columns"),
    [(True, "90% intervals", ["p05", "p95"]), (False, "95% Monte Carlo intervals", ["low", "high"])],
)
def test_a_heat_map_prints_the_kind_of_interval_that_its_key_names(calibrated, name, columns):
    about = toy_results(GRID, additive, runs=80, calibrated=calibrated).about("cost")
    axes = about.plot(Figure().subplots(), kind="heatmap", plain=True)
    cells = [text.get_text().split(" to ") for text in axes.texts if " to " in text.get_text()]
    assert f"Small numbers: {name}" in about.caption(kind="heatmap")
    assert np.allclose(np.array(cells, float), about.tidy()[columns], rtol=0, atol=0.051)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("baseline", ["", "Ukraine alone"])
def test_an_undecided_factor_is_not_said_to_have_no_effect(baseline):
    design = {
        "parameters": {"framework": FRAMEWORKS[:2]}
        if baseline
        else {"troops": [10_000, 60_000], "reliability": [0.2, 0.8]}
    }
    results = toy_results(design, lambda case: 10 + 10 * case.get("reliability", 0), noise=2)
    answer = results.about("cost", baseline).answer()
    [line] = [
        line for line in answer.results if line.startswith(("Changing the size", "Changing the framework"))
    ]
    assert "makes no clear difference" in line


def test_a_share_that_is_complete_in_every_run_leaves_room_for_three_other_runs():
    assert ends(level("kept", arm(40, commitments_kept=2, commitments_called=2))) == (1 - 3 / 40, 1)


@pytest.mark.parametrize(("value", "margin"), [(0, 3 / 40), (5, 3 * 5 / 40)])
def test_a_mean_that_is_equal_in_every_run_leaves_room_for_three_events(value, margin):
    assert ends(level(mean_per_run("probes"), arm(40, probes=value))) == (value - margin, value + margin)


def test_a_switch_that_changes_no_run_may_still_remove_three_events():
    before, after = (arm(60, violations_4=count) for count in (0, 2 + (-1) ** np.arange(60)))
    unchanged = [[arm(60, **case.runs)] for case in (before, after)]
    switched = {NONE: [[before], [after]], "idle": unchanged}
    effect = attribute(Measure.named("incursions"), switched, is_relative=False).changes["idle"]
    assert ends(effect.share) == (-3 / 60, 3 / 60)
    assert ends(effect.before) == (0, 3 / 60)


@pytest.mark.slow
def test_files_have_no_90_per_cent_interval_where_no_run_had_an_event():
    results = toy_results(GRID, lambda case: 0 if case["reliability"] < 0.5 else 10, runs=80, calibrated=True)
    about = results.about("incursions")
    rows = answer_table(about.answer()).query("quantity.str.contains('incursions')")
    for frame, low, high in ((about.tidy(), "p05", "p95"), (rows, "low_90", "high_90")):
        assert frame[low].notna().any()
        assert not (frame[low] == frame[high]).any()


def test_changes_by_case_that_no_verdict_calls_for_can_still_be_estimated():
    results = toy_results(GRID, additive)
    assert results.about("cost").main_effects(by_case=True)["where"].tolist() == ["", ""]
    assert len(results.tidy("cost")) == 4
    assert results.estimate("cost", 2, versus=0).value == pytest.approx(60, abs=0.5)
