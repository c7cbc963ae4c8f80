"""Rows, sentences and marks of small invented results, each against a value that is worked out by hand."""

from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

from analysis.answers.assumption_ranking import AssumptionRanking
from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import effect_rows, level_rows
from analysis.answers.why_exhibit import SwitchedEffects
from analysis.estimation.estimates import Estimate, Paired
from analysis.estimation.mechanisms import MeasuredEffect
from analysis.estimation.vocabulary import Measure
from analysis.formats.answer_table import answer_table
from analysis.results.outlook_results import News, OutlookResults
from analysis.results.why_results import WhyResults
from analysis.talks.agreement import MEANS, SHARES, talks_table
from experiments.settings.scenario import resolve
from tests.support.invented_results import invented
from tests.support.toy_designs import toy_results


@pytest.fixture(scope="module")
def attacks():
    """Attacks fall from 40 to 30. Ukraine alone has 15 and monitoring only 20, all with an error of 0.1."""
    means = {0.2: 40, 0.9: 30}
    design = {"parameters": {"reliability": [*means]}}
    return (
        toy_results(design, lambda case: means[case["reliability"]], runs=400)
        .about("major_attacks")
        .factorial
    )


def test_an_exported_relative_change_is_a_share_of_the_first_level(attacks):
    (row,) = effect_rows(attacks, attacks.stated[0])
    assert row.relative_change == pytest.approx(-10 / 40, abs=0.01)


def test_exported_levels_include_both_baselines(attacks):
    levels = {row.case["framework"]: row.estimate.value for row in level_rows(attacks)}
    assert levels["Ukraine alone"] == pytest.approx(15, abs=0.5)
    assert levels["monitoring only"] == pytest.approx(20, abs=0.5)


def test_the_band_of_a_threshold_is_the_95_per_cent_interval():
    """Shares of 50% and 80% in 4,000 runs have margins of 1.96 sqrt(p (1 - p) / 4000), or 1.55 and 1.24 points."""
    design = {"parameters": {"reliability": [0.2, 0.9]}, "target": {"survival": 0.65}}
    axes = invented(design, (0, 0, 0.01), (1200, 0, 0.01)).plot(Figure().subplots())
    (band,) = axes.collections[0].get_paths()
    assert np.unique(band.vertices[:, 1]) == pytest.approx([0.4845, 0.5155, 0.7876, 0.8124], abs=0.001)


def explanation_of(effect, is_relative):
    effects = SwitchedEffects(Measure.named("attacks"), is_relative, effect)
    return WhyResults(effects, Exhibit(question="", results=[]), reproduction=None)


def test_an_explanation_exports_a_relative_effect_in_per_cent():
    explanation = explanation_of(
        MeasuredEffect(Estimate(5.0), Estimate(4.0), Estimate(-0.2, -0.3, -0.1)), True
    )
    table = answer_table(explanation.answer())
    assert table["estimate"].tolist() == pytest.approx([5, 4, -20])
    assert table["unit"].tolist() == ["per year", "per year", "%"]


def test_an_explanation_from_a_rare_level_keeps_its_relative_change_without_an_interval():
    effect = MeasuredEffect(Estimate(5.0, 1.0, 9.0), Estimate(4.0), Estimate(-1.0, -1.5, -0.5))
    explanation = explanation_of(effect, is_relative=False)
    rows = {row.quantity: row.estimate for row in explanation.estimate_rows()}
    assert (rows["change"], rows["relative_change"]) == (effect.effect, Estimate(-0.2))
    assert answer_table(explanation.answer())["estimate"].tolist() == pytest.approx([5, 4, -1, -20])


@pytest.mark.parametrize("count", [2, 4, 9, 10, 12])
def test_a_gain_in_agreements_has_no_interval_below_ten_talks_and_none_beyond_what_is_possible(count):
    shared = dict.fromkeys([*MEANS, *SHARES, "point", "baseline"], 0) | {
        "framework": "talks",
        "ending": "no_truce",
    }
    runs = pd.DataFrame(shared | {"replication": range(count), "status": "done", "agreed_deployment": ""})
    all_but_one = runs["replication"] > 0
    guaranteed = runs.assign(arm="full", agreed=all_but_one, accepts_russia_with_response=all_but_one)
    row = talks_table(pd.concat([guaranteed, runs.assign(arm="observe-only")]), []).iloc[0]
    assert np.isnan(row["agreed_more_high"]) if count < 10 else row["agreed_more_high"] <= 1
    assert row["accepts_russia_with_response_high"] <= 1


def test_thirty_agreements_instead_of_ten_in_forty_talks_are_a_gain_of_one_half():
    shared = dict.fromkeys([*MEANS, *SHARES, "point", "baseline"], 0) | {
        "framework": "talks",
        "ending": "no_truce",
    }
    runs = pd.DataFrame(shared | {"replication": range(40), "status": "done", "agreed_deployment": ""})
    guaranteed = runs.assign(arm="full", agreed=runs["replication"] < 30)
    unguaranteed = runs.assign(arm="observe-only", agreed=runs["replication"] < 10)
    assert talks_table(pd.concat([guaranteed, unguaranteed]), [])["agreed_more"].tolist() == [0.5]


def test_each_cell_of_a_heat_map_has_the_colour_of_its_case():
    design = {"parameters": {"reliability": [0.2, 0.8], "arrival_hours": [10, 30]}}
    results = toy_results(design, lambda case: 100 * case["reliability"] + case["arrival_hours"])
    axes = results.about("cost").plot(Figure().subplots(), kind="heatmap", plain=True)
    assert [label.get_text() for label in axes.get_yticklabels()] == ["10", "30"]
    assert np.allclose(axes.collections[0].get_array(), [[30, 90], [50, 110]], atol=1)


def test_an_outlook_gives_each_group_of_cease_fires_its_own_odds():
    def futures(survivors, war_risk):
        lasts = np.arange(20) < survivors
        runs = pd.DataFrame({"replication": range(20), "parameter_set": range(20), "war_risk": war_risk})
        return runs.assign(
            ending=np.where(lasts, "survived", "collapse"), days_survived=np.where(lasts, 365, 9)
        )

    outlook = OutlookResults(
        news=News(day=30, major_attacks=1),
        days=365,
        scenario=resolve("multi-tier"),
        settings={},
        seed=1,
        histories=20,
        futures={
            "at the start": futures(12, 0.01),
            "in force": futures(16, 0.02),
            "matching": futures(8, 0.03),
        },
    )
    finding, comparison, risk = outlook.answer().results
    assert "one major attack, 40% of cease-fires" in finding
    assert "80% of all cease-fires that reach day 30" in comparison
    assert "60% of new cease-fires" in comparison
    assert "is 3.0%" in risk
    assert "2.0% for all that reach day 30" in risk


def test_the_bars_of_five_ranked_assumptions_hold_simultaneously():
    """The error is 0.4 / sqrt(1600), or one point, and Bonferroni's margin is 2.58 errors instead of 1.96."""
    move = Paired.ratio(np.resize([-0.3, 0.5], 1600), np.ones(1600)).to_estimate()
    estimates = SimpleNamespace(facts=None, changes=[{"reliability": 0.8}] * 5, moves=[move] * 5)
    bar = AssumptionRanking(estimates, conditions=[])._difference(0).estimate
    assert (bar.low, bar.high) == pytest.approx((0.0742, 0.1258), abs=0.0005)
