"""The published break-even value is the one that `ceasefire.threshold` finds."""

import pytest

from ceasefire.publishing.paper import committed
from ceasefire.publishing.paper.paper_numbers import ARMING, study_numbers
from ceasefire.publishing.paper.plan import load_plan
from experiments.designs.targets import values_to_try


@pytest.mark.slow
def test_the_break_even_value_lies_where_the_published_study_has_the_values_of_threshold():
    published = committed.CommittedEstimates(load_plan(), committed.FOLDER)
    arming = published.open(ARMING)
    numbers = {each.name: each for each in study_numbers(arming, published)}
    found, values = numbers["arming.break-even"], arming.study.parameters["war_denial"][1:]
    assert values[0] < found.low < found.value < found.high < values[-1]
    assert [*values] == [x for x in values_to_try("war_denial", (0, 0.6)) if values[0] <= x <= values[-1]]
    plan = numbers["arming.holds.marginally.multi-tier.0"].value
    for value in values:
        alone = numbers[f"arming.holds.marginally.ukraine-acts.{value}"].value
        assert (alone > plan) == (value > found.value)
