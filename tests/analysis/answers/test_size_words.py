"""Test the words for the size of an effect on both sides of their thresholds."""

from __future__ import annotations

import pytest

from tests.support.toy_designs import toy_results

pytestmark = pytest.mark.slow
SCALE = {"reliability": [0.0, 1.0]}


def about_cost(parameters, cost):
    return toy_results({"parameters": parameters}, cost, runs=200, noise=0.05).about("cost")


def paragraph(parameters, cost):
    return about_cost(parameters, cost).answer().paragraph


@pytest.mark.parametrize(("fall", "is_slight"), [(4.5, True), (5.5, False)])
def test_a_change_below_a_twentieth_of_the_level_is_called_small(fall, is_slight):
    text = paragraph(SCALE, lambda point: 100 - fall * point["reliability"])
    assert ("barely changes" in text) == is_slight
    assert ("falls" in text.partition(":")[0]) != is_slight


def test_a_title_gives_the_range_of_an_effect_over_the_frameworks():
    falls = {"multi-tier": 40, "snapback": 48}
    about = about_cost(
        SCALE | {"framework": [*falls]}, lambda x: 100 - falls[x["framework"]] * x["reliability"]
    )
    assert "falls by 40 to 48%" in about.finding()


@pytest.mark.parametrize(
    ("leading", "other", "is_little"), [(40, 3.5, True), (40, 4.5, False), (10, 4.5, True), (10, 5.0, False)]
)
def test_a_second_factor_is_small_by_the_same_twentieth_of_its_mean_level(leading, other, is_little):
    parameters = SCALE | {"bad_faith": [0, 1]}
    text = paragraph(parameters, lambda x: 100 - leading * x["reliability"] - other * x["bad_faith"])
    assert ("almost no difference" in text) == is_little
