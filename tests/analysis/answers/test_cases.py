"""One rule decides whether a difference is clear, and every answer words it in the same way."""

from __future__ import annotations

import math
from types import SimpleNamespace

import pytest
from matplotlib.figure import Figure

from analysis.answers import phrases
from analysis.answers.answer import title_of
from analysis.answers.call import records_call
from analysis.answers.cases import Case, Cases
from analysis.estimation.estimates import Estimate
from analysis.figures.case_chart import plot_cases
from environment.frameworks import Framework
from tests.support.invented_results import invented

FRAMEWORKS = ("multi-tier", "collective-defence", "ad-hoc")


@pytest.mark.parametrize(
    ("difference", "clear", "substantial", "level"),
    [
        (Estimate(0.05, 0.03, 0.07, runs=400), True, True, False),
        (Estimate(-0.01, -0.018, -0.002, runs=400), True, True, False),
        (Estimate(0.005, 0.002, 0.008, runs=4000), True, False, True),
        (Estimate(0.0075, 0.002, 0.013, runs=400), False, False, False),  # exactly three runs
        (Estimate(0.001, -0.002, 0.004, runs=4000), False, False, True),
        (Estimate(0.001, -0.002, 0.011, runs=4000), False, False, False),
        (Estimate(0.3, math.nan, math.nan, 0.01, runs=8), False, False, False),
    ],
)
def test_the_rule_for_a_difference(difference, clear, substantial, level):
    assert (difference.is_clear, difference.is_substantial, difference.is_level) == (
        clear,
        substantial,
        level,
    )


def test_a_lead_that_is_clear_between_two_cases_is_not_among_twenty():
    cases = {"a": Case("a", Estimate(0.74)), "b": Case("b", Estimate(0.70))}
    lead = Estimate(0.04, 0.005, 0.075, runs=400)
    assert Cases(cases, lambda *_: lead).best == "a"
    assert Cases(cases, lambda *_: lead, count=20).best is None
    assert lead.corrected(19).high == pytest.approx(0.04 + 0.035 * 3.008 / 1.960, abs=1e-4)


def test_an_amount_needs_no_lead_of_a_whole_point_and_is_never_level():
    cases = {"a": Case("a", Estimate(0.009)), "b": Case("b", Estimate(0.004))}
    assert Cases(cases, lambda *_: Estimate(0.005, 0.002, 0.008, runs=400), are_shares=False).best == "a"
    tied = Cases(cases, lambda *_: Estimate(0.005, -0.002, 0.008, runs=400), are_shares=False)
    assert tied.tie("a", "b") == f"these runs show {phrases.NO_CLEAR_DIFFERENCE} between a and b"
    axes = plot_cases(Figure().subplots(), [Case("a", Estimate(34.92))], "costs", "cost", scale="amount")
    assert axes.texts[0].get_text() == "34.9" and axes.get_xlim()[1] > 34.92


def test_a_large_difference_in_too_few_runs_is_explained():
    assert phrases.qualifier(Estimate(0.24, runs=12)).endswith("in so few runs")
    assert phrases.qualifier(Estimate(0.001, runs=400)).endswith(phrases.NO_CLEAR_DIFFERENCE)


def test_a_recorded_call_keeps_any_number_of_frameworks():
    @records_call
    def costs(*frameworks, runs=400):
        return SimpleNamespace()

    again = costs("ad-hoc", Framework.load("plan").replace(name="mine"), runs=80)._call.reproduction()
    assert "costs('ad-hoc', 'mine.toml', runs=80)" in again.command and [*again.files] == ["mine.toml"]


@pytest.mark.parametrize("count", [2, 3])
@pytest.mark.parametrize(
    ("saved", "lost", "words"),
    [
        (20, 0, "only +0.5 percentage points"),
        (22, 20, phrases.LEVEL),
        (320, 300, phrases.NO_CLEAR_DIFFERENCE),
    ],
)
def test_a_framework_without_a_substantial_lead_is_not_the_best(count, saved, lost, words):
    cases = [(0, 0, 0.004), (saved, lost, 0.012), (0, 400, 0.004)][:count]
    results = invented({"frameworks": FRAMEWORKS[:count]}, *cases)
    paragraph, title = results.answer().paragraph, title_of(results.plot(Figure().subplots()))
    assert words in paragraph and words in title and "best" not in paragraph + title
    assert "risk of direct war is clearly higher under collective defence" in paragraph
    assert "risks of direct war are 1.2% and 0.4%" in title


def test_the_best_framework_must_also_lead_the_third():
    results = invented({"frameworks": FRAMEWORKS}, (0, 0, 0.004), (48, 0, 0.004), (600, 601, 0.004))
    paragraph = results.answer().paragraph
    assert "best" not in paragraph and "between collective defence and ad hoc responses" in paragraph
    assert results.wording.finding().endswith("under ad hoc responses, with no clear difference")


def test_a_framework_with_a_substantial_lead_is_the_best():
    results = invented({"frameworks": FRAMEWORKS}, (0, 0, 0.004), (48, 0, 0.012), (0, 400, 0.004))
    assert "the best of 3 frameworks" in results.wording.finding()
    assert "clearly higher" not in results.answer().paragraph


@pytest.mark.parametrize(
    ("saved", "lost", "words"),
    [
        (400, 0, "rises from 50% to 60%"),
        (20, 0, "changes by only +0.5 percentage points"),
        (22, 20, phrases.LEVEL),
        (320, 300, phrases.NO_CLEAR_DIFFERENCE),
    ],
)
def test_a_sweep_rises_only_by_a_substantial_difference(saved, lost, words):
    results = invented({"parameters": {"reliability": [0.2, 0.8]}}, (0, 0, 0.004), (saved, lost, 0.004))
    assert words in results.wording.finding()


def test_tied_cases_of_a_ranking_are_compared_by_their_risk():
    design = {"parameters": {"reliability": [0.2, 0.5, 0.8]}, "figure": {"ranking": "losses"}}
    results = invented(design, (0, 0, 0.004), (0, 400, 0.004), (0, 402, 0.012))
    assert "most" not in results.wording.finding()
    assert "clearly higher at 80% reliability" in results.answer().paragraph


def test_a_ranking_whose_first_case_failed_has_a_tidy_table_without_changes():
    design = {"parameters": {"reliability": [0.2, 0.5, 0.8]}, "figure": {"ranking": "gains"}}
    results = invented(design, (0, 0, 0.004), (400, 0, 0.004), (200, 0, 0.004), failed=[0])
    assert results.tidy("survival")["estimate"].tolist() == [0.6, 0.55]
    assert results.tidy("survival_change")["estimate"].isna().tolist() == [True, True]
