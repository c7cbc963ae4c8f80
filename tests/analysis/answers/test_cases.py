"""One rule decides whether a difference is clear, and every answer follows it."""

from __future__ import annotations

import math
import re
from types import SimpleNamespace

import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

from analysis.answers.cases import Cases
from analysis.charts.axes import title_of
from analysis.charts.case_chart import plot_cases
from analysis.charts.case_rows import Case
from analysis.estimation.estimates import Estimate
from analysis.results.exports.call import records_call
from analysis.wording import phrases
from environment.frameworks.framework import Framework
from tests.support.invented_results import invented, ranking_of
from tests.support.stated_numbers import percentages

FRAMEWORKS = ("multi-tier", "collective-defence", "ad-hoc")


@pytest.mark.parametrize(
    ("difference", "clear"),
    [
        (Estimate(0.05, 0.03, 0.07, runs=400), True),
        (Estimate(-0.01, -0.018, -0.002, runs=400), True),
        (Estimate(0.005, 0.002, 0.008, runs=4000), True),
        (Estimate(0.0075, 0.002, 0.013, runs=400), False),  # exactly three runs
        (Estimate(0.001, -0.002, 0.004, runs=4000), False),
        (Estimate(0.001, -0.002, 0.011, runs=4000), False),
        (Estimate(0.3, math.nan, math.nan, 0.01, runs=8), False),
    ],
)
def test_the_rule_for_a_difference(difference, clear):
    assert difference.is_clear == clear


def test_tied_cases_that_differ_in_risk_get_a_clause_with_both_risks():
    cases = {
        "rival": Case("rival", Estimate(0.74), Estimate(0.009), phrase="under its rival"),
        "plan": Case("plan", Estimate(0.73), Estimate(0.004), phrase="under the plan"),
    }
    tied = Cases(cases, lambda *_: Estimate(0.01, -0.01, 0.03), lambda *_: Estimate(0.005, 0.004, 0.006))
    assert tied.war_clause() == (
        "the risk of direct war is clearly higher under its rival (0.9% a year) than under the plan (0.4%)"
    )


def far_behind(count):
    return {f"other {number}": Case("other", Estimate(0.10, error=0.01)) for number in range(count)}


def test_a_lead_that_is_clear_between_two_cases_is_not_among_twenty():
    cases = {"a": Case("a", Estimate(0.74)), "b": Case("b", Estimate(0.70))}
    lead = Estimate(0.04, 0.005, 0.075, runs=400)
    assert Cases(cases, lambda *_: lead).best == "a"
    assert Cases(cases | far_behind(18), lambda *_: lead).best is None
    assert lead.corrected(19).high == pytest.approx(0.04 + 0.035 * 3.008 / 1.960, abs=1e-4)


def test_a_case_beyond_the_runner_up_is_dismissed_only_after_allowing_for_all_cases():
    levels = {"a": 0.75, "b": 0.74, "c": 0.70}
    cases = {name: Case(name, Estimate(level, error=0.009)) for name, level in levels.items()}

    def difference(first, second):
        return Estimate.around(levels[first] - levels[second], 0.035)

    assert Cases(cases, difference).rivals == ["b"]
    assert Cases(cases | far_behind(17), difference).rivals == ["b", "c"]


def test_an_amount_needs_no_lead_of_a_whole_point_and_is_never_level():
    cases = {"a": Case("a", Estimate(0.009)), "b": Case("b", Estimate(0.004))}
    assert Cases(cases, lambda *_: Estimate(0.005, 0.002, 0.008, runs=400), are_shares=False).best == "a"
    tied = Cases(cases, lambda *_: Estimate(0.005, -0.002, 0.008, runs=400), are_shares=False)
    assert tied.best is None and phrases.CANNOT_TELL in tied.tie("a", "b")
    axes = plot_cases(Figure().subplots(), [Case("a", Estimate(34.92))], "costs", "cost", scale="amount")
    assert axes.texts[0].get_text() == "34.9" and axes.get_xlim()[1] > 34.92


def test_a_recorded_call_keeps_any_number_of_frameworks():
    @records_call
    def costs(*frameworks, runs=400):
        return SimpleNamespace()

    again = costs("ad-hoc", Framework.load("plan").replace(name="mine"), runs=80)._call.reproduction()
    assert "costs('ad-hoc', 'mine.toml', runs=80)" in again.command and [*again.files] == ["mine.toml"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("count", [2, 3])
@pytest.mark.parametrize(
    ("saved", "lost", "clear", "level"),
    [(20, 0, True, True), (22, 20, False, True), (320, 300, False, False)],
)
def test_a_framework_without_a_substantial_lead_is_not_the_best(count, saved, lost, clear, level):
    outcomes = [(0, 0, 0.004), (saved, lost, 0.012), (0, 400, 0.004)][:count]
    cases = ranking_of(invented({"frameworks": FRAMEWORKS[:count]}, *outcomes))
    lead = cases.lead(1, 0)
    assert lead.value == pytest.approx((saved - lost) / lead.runs)
    assert (lead.is_clear, max(-lead.low, lead.high) <= 0.01) == (clear, level)
    assert (cases.best, cases.rivals, cases.riskiest_and_safest) == (None, [0], (1, 0))


def test_the_chart_of_a_tie_states_the_tie_and_both_risks():
    results = invented({"frameworks": FRAMEWORKS[:2]}, (0, 0, 0.004), (320, 300, 0.012))
    axes = results.plot(Figure().subplots())
    title = title_of(axes)
    assert re.search(r"collective defence makes no clear difference .*\(50% and 50%\)", title), title
    assert {1.2, 0.4} <= {*percentages(" ".join(text.get_text() for text in axes.figure.findobj(Text)))}
    assert {1.2, 0.4} <= {*percentages(results.answer().paragraph)}


def test_the_best_framework_must_also_lead_the_third():
    results = invented({"frameworks": FRAMEWORKS}, (0, 0, 0.004), (48, 0, 0.004), (600, 601, 0.004))
    cases = ranking_of(results)
    assert cases.leads(1, 0) and (cases.best, cases.rivals) == (None, [2])


def test_a_framework_with_a_substantial_lead_is_the_best():
    results = invented({"frameworks": FRAMEWORKS}, (0, 0, 0.004), (48, 0, 0.012), (0, 400, 0.004))
    assert ranking_of(results).best == 1
    assert not ranking_of(results).riskiest_and_safest


def test_tied_cases_of_a_ranking_are_compared_by_their_risk():
    design = {"parameters": {"reliability": [0.2, 0.5, 0.8]}, "figure": {"ranking": "losses"}}
    results = invented(design, (0, 0, 0.004), (0, 400, 0.004), (0, 402, 0.012))
    assert results.facts.cases.best is None
    assert results.facts.cases.riskiest_and_safest == (2, 1)


def test_a_ranking_whose_first_case_failed_has_a_tidy_table_without_changes():
    design = {"parameters": {"reliability": [0.2, 0.5, 0.8]}, "figure": {"ranking": "gains"}}
    results = invented(design, (0, 0, 0.004), (400, 0, 0.004), (200, 0, 0.004), failed=[0])
    assert results.tidy("survival")["estimate"].tolist() == [0.6, 0.55]
    assert results.tidy("survival_change")["estimate"].isna().tolist() == [True, True]
