"""Test the words for the size of an effect on both sides of their thresholds."""

from __future__ import annotations

import re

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
    assert ("falls slightly" in text) != is_slight


def test_no_punctuation_is_doubled_after_the_name_of_the_cost():
    for parameters in (SCALE, SCALE | {"troops": [10_000, 60_000]}):
        about = about_cost(parameters, lambda _: 100)
        assert not re.search(",[,:.]", f"{about.finding()}. {about.answer().paragraph}")


def test_a_title_names_the_framework_whose_levels_it_gives():
    falls = {"multi-tier": 40, "snapback": 48}
    about = about_cost(
        SCALE | {"framework": [*falls]}, lambda x: 100 - falls[x["framework"]] * x["reliability"]
    )
    assert re.match(r"under the plan, .* falls .* \(from 100 to 60 shipments", about.finding())
    assert re.search("snapback.* lowers the figure from 100 to 52 shipments", about.answer().paragraph)


@pytest.mark.parametrize(
    ("leading", "other", "is_little"), [(40, 3.5, True), (40, 4.5, False), (10, 4.5, True), (10, 5.0, False)]
)
def test_a_second_factor_is_small_by_the_same_twentieth_of_its_mean_level(leading, other, is_little):
    parameters = SCALE | {"reliability.ukraine": [0, 1]}
    text = paragraph(
        parameters, lambda x: 100 - leading * x["reliability"] - other * x["reliability.ukraine"]
    )
    assert ("almost no difference" in text) == is_little
