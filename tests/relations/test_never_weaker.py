"""A stronger guarantee never makes a major attack or a new war more attractive to Russia."""

import numpy as np
import pytest

from tests.relations.designs import alone, design
from tests.relations.pairs import SOLIDARITY, both, excused, with_measure, with_new_state
from tests.relations.valuations import temptations

TOLERANCE = 0.1
"""Utility by which a stronger guarantee may seem weaker, since a forecast keeps only the mean and the spread of a
response. The plan's whole response to a war costs Russia about 7."""
FIRST, SECOND = "framework.tier_1.", "framework.tier_2."


def largest_gain(weaker, stronger):
    return float(np.max(temptations(stronger) - temptations(weaker)))


def asking_the_us(design):
    return design.asking(design.states, us=False), design.asking(design.states)


def more_troops_from_britain(design):
    return design.asking(["GBR"]), design.asking(["GBR"]) | {"troops": 100_000}


def partners_in_the_first_tier(design):
    """Return a pair in which partners add support to Ukraine's tier, without its warning and record."""
    own_action = design.settings | {FIRST + "measures.Russia": ["local_action"], "beliefs.gravity": 0}
    joined = {
        FIRST + "called": ["UKR", *design.states],
        FIRST + "measures.Russia": ["local_action", "military_support"],
    }
    return own_action, own_action | joined


def stances(weaker, stronger):
    return both({"us.initial_stance": weaker}, {"us.initial_stance": stronger})


def half_lives(slower, faster):
    key = "framework.deployment.half_life_days"
    return both({key: slower}, {key: faster})


STRONGER = {
    "more reliable partners": both({"reliability": 0.5}, {"reliability": 0.6}),
    "a more reliable Britain": both({"state.GBR.reliability": 0.3}, {"state.GBR.reliability": 0.9}),
    "a more reliable US": both({"reliability.usa": 0.3}, {"reliability.usa": 0.9}),
    "a stronger Britain": both({}, {"state.GBR.strength": 40}),
    "one more state": with_new_state({}),
    "asking the US too": excused(asking_the_us, SOLIDARITY),
    "a committed US": stances("conditional", "committed"),
    "a conditional US": stances("disengaged", "conditional"),
    "adding air defence": with_measure("air_defence_deployment"),
    "adding an air force": with_measure("reassurance_force_air"),
    "adding sanctions to the second tier": with_measure("sanctions", SECOND),
    "adding air defence to Ukraine's tier": with_measure("air_defence_deployment", FIRST),
    "adding partners to Ukraine's tier": partners_in_the_first_tier,
    "more troops": both({}, {"troops": 60_000}),
    "more troops from few states": more_troops_from_britain,
    "a faster deployment": half_lives(180, 30),
    "an earlier signature": both({"signature_day": 30}, {"signature_day": 10}),
    "a longer term after a late signature": both(
        {}, {"guarantee_years": 5}, {"signature_day": 30, "guarantee_years": 0.25}
    ),
    "a larger army": both({}, {"army": 1_000_000}, {"army_exponent": 0.5, "war_denial": 0.2}),
    "more war_denial": both({}, {"war_denial": 0.3}, {"army_exponent": 1, "army": 600_000}),
    "a promise of force": both({}, {"doctrine.major": "force", "doctrine.lesser": "force"}),
    "partners instead of Ukraine alone": lambda design: (alone(design.settings), design.settings),
}


@pytest.mark.parametrize("change", STRONGER)
def test_the_change_deters_no_less(change, designs):
    gains = {each.number: largest_gain(*STRONGER[change](each)) for each in designs}
    assert {number: round(gain, 2) for number, gain in gains.items() if gain > TOLERANCE} == {}


@pytest.mark.slow
def test_the_comparison_detects_the_earlier_rules():
    pair = with_measure("air_defence_deployment", FIRST)(design(0))
    assert largest_gain(*(settings | {"response.by_measure": 0} for settings in pair)) > TOLERANCE
    assert largest_gain(*pair) <= TOLERANCE
