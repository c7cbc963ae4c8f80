"""The result of the general answer agrees with its tables, its chart and its exported effects."""

from __future__ import annotations

import re

import pandas as pd
import pytest
from matplotlib.collections import PolyCollection
from matplotlib.figure import Figure

import ceasefire
from analysis.answers.exhibit_notes import SURVIVORS
from analysis.wording.notes import WHY_WITHHELD
from tests.support.toy_designs import toy_results

GRID = {"parameters": {"reliability": [0.0, 1.0], "arrival_hours": [18, 72]}}


def interacting(point):
    return 100 - point["reliability"] * (44 if point["arrival_hours"] == 18 else 22)


@pytest.mark.slow
def test_the_title_and_the_tables_cover_the_exported_cases():
    about = toy_results(GRID, interacting, runs=200).about("cost")
    effects = about.main_effects(by_case=True)
    assert "reliability from 0% to 100%" in about.finding() and "from 100 to 56 " in about.finding()
    assert effects["change"].tolist() == pytest.approx([-44, -22, 0, 22], abs=0.2)
    assert [int(row[1]) for row in about.answer().rows[:4]] == [100, 100, 56, 78]


def test_no_effect_is_averaged_across_either_of_two_interactions():
    design = {"parameters": GRID["parameters"] | {"bad_faith": [0, 1]}}
    about = toy_results(design, lambda x: interacting(x) + 5 * x["bad_faith"] * x["reliability"]).about(
        "cost"
    )
    changes = about.main_effects(by_case=True).query("factor == 'reliability'")["change"]
    assert changes.tolist() == pytest.approx([-44, -39, -22, -17], abs=0.4)


@pytest.mark.slow
def test_a_relative_change_has_monte_carlo_bands_and_says_why():
    about = toy_results(GRID, interacting, runs=80, calibrated=True).about("attacks-change", "Ukraine alone")
    axes = about.plot(Figure().subplots())
    ends = {y for band in axes.findobj(PolyCollection) for _, y in band.get_paths()[0].vertices}
    assert sorted(ends) == pytest.approx(sorted(about.tidy()[["low", "high"]].to_numpy().flat))
    assert WHY_WITHHELD in about.caption()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("name", "ended", "warns"), [("cost", 40, True), ("cost", 0, False), ("missed", 40, False)]
)
def test_only_a_rate_between_cases_of_different_survival_has_a_warning(name, ended, warns):
    toy = toy_results({"parameters": {"reliability": [0.2, 0.8]}}, lambda _: 20, runs=80)
    runs = pd.DataFrame(toy.runs, copy=True)
    runs.loc[(runs["point"] == 0) & (runs["replication"] < ended), ["ending", "days_survived"]] = (
        "collapse",
        100,
    )
    notes = ceasefire.Results.from_runs(toy.study, runs, toy.without_partners).about(name).answer().notes
    assert (SURVIVORS in " ".join(notes)) == warns


def test_a_title_does_not_deny_a_clear_change_within_the_scale():
    results = toy_results({"parameters": {"reliability": [0, 0.5, 1]}}, lambda x: 20, runs=80)
    runs = pd.DataFrame(results.runs, copy=True)
    runs["responder_cost"] = 20.0 + (runs["point"] == 1) * (1 + runs["replication"] % 2)
    runs["responder_cost"] += (runs["point"] == 2) * (runs["replication"] % 2 * 30 - 14)
    about = ceasefire.Results.from_runs(results.study, runs, results.without_partners).about("cost")
    assert about.main_effects(by_case=True)["clear"].tolist() == [False, True]
    assert re.search(r"from 0% to 50% raises .* from 20 to 22 ", about.finding())
    assert "from 0% to 100% makes no clear difference" in about.answer().results[1]


def test_nearly_equal_values_have_distinct_labels():
    about = toy_results({"parameters": {"reliability": [0.99999, 1]}}, lambda _: 20).about("cost")
    ticks = [each.get_text() for each in about.plot(Figure().subplots()).get_xticklabels()]
    assert [row[0] for row in about.answer().rows[:2]] == ticks == ["99.999%", "100%"]
    assert "from 99.999% to 100%" in about.finding()
