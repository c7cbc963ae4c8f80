"""Main effects, interactions and peaks on a toy engine whose effects are known."""

from __future__ import annotations

import math

import numpy as np
import pytest
from scipy import stats

from tests.support.toy_designs import toy_results

SQUARE = {"parameters": {"reliability": [0.0, 1.0], "bad_faith": [0.0, 1.0]}}


def additive(values):
    return 20 + 2 * values["reliability"] - 5 * values["bad_faith"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("baseline", ["", "Ukraine alone"])
def test_main_effects_have_the_true_size_and_the_paired_error(baseline):
    about = toy_results(SQUARE, additive, runs=1600).about("incursions", baseline)
    effects, error = (
        about.main_effects(),
        0.5 / math.sqrt(1600),
    )  # unpaired runs would give four times as much
    assert effects["factor"].tolist() == ["bad_faith", "reliability"] and effects["clear"].all()
    assert effects["change"].tolist() == pytest.approx([-5, 2], abs=3 * error)
    assert effects["mc_error"].tolist() == pytest.approx([error] * 2, rel=0.06)
    margins = (effects["high"] - effects["low"]) / 2 / effects["mc_error"]
    assert margins.tolist() == pytest.approx([stats.norm.isf(0.025 / 2)] * 2, rel=0.01)


@pytest.mark.long
def test_the_intervals_of_all_effects_hold_at_once():
    """With 120 samples, a true coverage of 85% would fail nine times in ten."""
    covered, interactions = [], []
    for seed in range(120):
        found = toy_results(SQUARE, additive, runs=80, seed=seed).about("incursions").factorial
        covered.append(all(x.change.low < (2, -5)[x.factor] < x.change.high for x in found.effects))
        interactions.append(bool(found.interactions))
    assert 0.9 <= np.mean(covered) < 1 and np.mean(interactions) <= 0.1


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("corner", [60, 80, 32])
def test_an_interaction_is_the_difference_in_differences(corner):
    means = {(0, 0): 10, (1, 0): 30, (0, 1): 20, (1, 1): corner}
    results = toy_results(SQUARE, lambda values: means[*values.values()], runs=100)
    [found] = results.about("incursions").factorial.interactions
    assert found.difference.value == pytest.approx(corner - 40, abs=0.4)


def test_an_interaction_allows_for_every_pair_of_factors():
    cube = {"parameters": SQUARE["parameters"] | {"verification.delay_hours": [6, 24]}}
    results = toy_results(cube, lambda values: 10 + 40 * values["reliability"] * values["bad_faith"], runs=40)
    assert results.about("incursions").factorial.interactions[0].difference.comparisons == 3


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("middle", "turn"), [(25, 1), (15, 1), (21, None), (22.02, None)])
def test_a_turn_must_be_clearly_beyond_both_ends(middle, turn):
    means = {1.0: 22, 0.0: 20, 0.5: middle}
    results = toy_results(
        {"parameters": {"reliability": [*means]}}, lambda x: means[x["reliability"]], runs=100
    )
    [effect] = results.about("cost").factorial.effects
    assert effect.turn == turn and effect.change.value == pytest.approx(2, abs=0.3)


def test_an_undefined_level_blocks_no_effect():
    design = {"parameters": {"reliability": [0.0, 0.5, 1.0], "bad_faith": [0.0, 1.0]}}
    about = toy_results(design, lambda values: 40 * values["reliability"]).about("confirmed")
    assert about.main_effects().set_index("factor")["start"].to_dict() == {"reliability": 0.5, "bad_faith": 0}
    assert about.tidy()["estimate"].isna().sum() == 2 and "2 of 6" in about.caption()


def test_a_failed_point_does_not_bias_the_effects():
    results = toy_results(SQUARE, lambda values: None if all(values.values()) else additive(values), runs=100)
    assert results.about("cost").main_effects()["change"].tolist() == pytest.approx([-5, 2], abs=0.3)
    assert "1 design point" in results.caption()


def test_two_cases_are_compared_in_the_given_order():
    design = {"parameters": {"us.initial_stance": ["conditional", "committed"]}}
    results = toy_results(design, lambda values: 10 if values["us.initial_stance"] == "committed" else 20)
    [effect] = results.about("cost").main_effects().itertuples()
    assert (effect.start, effect.end) == ("conditional", "committed")
    assert effect.change == pytest.approx(-10, abs=0.5)


def test_the_changes_of_a_table_are_as_wide_as_the_stated_effect():
    grid = {"parameters": {"reliability": [0.0, 0.5, 1.0], "bad_faith": [0.0, 1.0]}}
    factorial = toy_results(grid, additive, runs=40).about("incursions").factorial
    (stated,) = (cases[0] for cases in factorial.stated if cases[0].factor == 0)
    assert stated.comparisons > 1
    changes = [change for place, change in factorial.changes(0, 0).items() if place[0] != 0]
    assert [change.comparisons for change in changes] == [stated.comparisons] * 4
