"""Metamorphic relations of bargaining: each says how two negotiations must compare, so it needs no known answer."""

import math
from functools import cache

import numpy as np
import pandas as pd
import pytest

from agents.talks.preferences import Preferences, pressure
from environment.talks.model import DEADLINE
from environment.talks.packages import (
    CONSISTENT,
    PARTIES,
    PRINCIPALS,
    Space,
    issues,
    number_of,
    package_words,
)
from environment.talks.parameters import FLEXIBLE
from experiments.talks.course import first_talks
from experiments.talks.engine import worth_of
from experiments.talks.setting import resolve_talks
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow

SEED, TALKS = 23, 30
SMALL = {"talks.on_the_table": "line army reconstruction sanctions sequence", CONSISTENT: 1}
UNPRESSED = {"talks.pressure": 0.0}
ALTERNATING = {"talks.protocol": "alternating"}
ON_KYIV = {"talks.pressure": 0.4, "talks.pressure_on_russia": 0.0, "talks.pressure_from": "start"}
CASES = {
    "firm, mediated": UNPRESSED,
    "firm, alternating": UNPRESSED | ALTERNATING,
    "flexible, mediated": UNPRESSED | FLEXIBLE,
    "flexible, alternating": UNPRESSED | FLEXIBLE | ALTERNATING,
}
every_case = pytest.mark.parametrize("case", long_except(CASES, "flexible, mediated"))
flexible_cases = pytest.mark.parametrize(
    "case", long_except(["flexible, mediated", "flexible, alternating"], "flexible, mediated")
)


def negotiate(worth, replication):
    opened = first_talks(worth.setting, worth, None, SEED, replication)
    opened.model.run()
    meeting = opened.meeting()
    threats = [pressure(opened.model.values, side) for side in PRINCIPALS]
    would_pass = (meeting.final[meeting.left, :2] + threats >= 0.0).all(axis=1).any()
    result = {"rounds": meeting.rounds, "missed": meeting.outcome == DEADLINE and would_pass}
    if meeting.agreed < 0:
        return result | {"code": -1, "russia": math.nan, "ukraine": math.nan}
    russia, ukraine = meeting.final[meeting.agreed, :2]
    return result | {
        "code": int(worth.setting.space.codes[meeting.agreed]),
        "russia": russia,
        "ukraine": ukraine,
    }


def talks(settings, count=TALKS):
    """Return the results of first negotiations over a small table."""
    worth = worth_of(resolve_talks(settings=SMALL | settings))
    return pd.DataFrame([negotiate(worth, replication) for replication in range(count)])


@cache
def usual(case):
    return talks(CASES[case])


def deals(results):
    return results[["code", "rounds"]].to_numpy().tolist()


@pytest.mark.parametrize(
    "case", long_except(["firm, alternating", "flexible, alternating"], "flexible, alternating")
)
def test_the_order_of_packages_changes_no_alternating_offers(case, monkeypatch):
    """It can change mediated talks, because the mediator's ties go to the lowest index."""
    before = usual(case)
    choices = resolve_talks(settings=SMALL).space.choices
    shuffled = Space(np.random.default_rng(SEED).permutation(choices))
    monkeypatch.setattr("experiments.talks.setting.space_of", lambda *_: shuffled)
    assert deals(talks(CASES[case])) == deals(before)


@every_case
def test_the_order_of_issues_changes_no_talks(case, monkeypatch):
    before = usual(case)
    space = Space(resolve_talks(settings=SMALL).space.choices)
    space.__dict__["choices_by_column"] = np.asfortranarray(space.choices[:, ::-1])
    monkeypatch.setattr("experiments.talks.setting.space_of", lambda *_: space)
    monkeypatch.setattr(
        "agents.talks.delegations.number_of", lambda name: len(issues()) - 1 - number_of(name)
    )
    assert deals(talks(CASES[case])) == deals(before)


@every_case
def test_the_unit_of_a_partys_utility_changes_no_talks(case, monkeypatch):
    before = usual(case)
    gains_of, factors = Preferences.gains_of, (4.0, 0.5, 2.0, 0.25)
    monkeypatch.setattr(
        Preferences, "gains_of", lambda self, party, km2: gains_of(self, party, km2) * factors[party]
    )
    assert deals(talks(CASES[case])) == deals(before)


@every_case
def test_no_pressure_is_the_same_under_both_rules(case):
    assert deals(talks(CASES[case] | {"talks.pressure_from": "start"})) == deals(usual(case))


@every_case
def test_without_pressure_no_side_signs_what_is_worse_than_war(case):
    assert np.nanmin(usual(case)[["russia", "ukraine"]]) >= 0.0


@pytest.mark.long
def test_pressure_on_kyiv_never_makes_russia_sign_what_is_worse_than_war():
    assert talks(ON_KYIV)["russia"].min() >= 0.0


@flexible_cases
def test_an_option_that_is_known_to_harm_everybody_is_never_agreed(case):
    harmful = {f"stakes.reconstruction.fund.{party.lower()}": -0.05 for party in PARTIES}
    codes = talks(CASES[case] | harmful)["code"]
    agreed = [package_words(code)["reconstruction"] for code in codes if code >= 0]
    assert agreed and "fund" not in agreed


@flexible_cases
@pytest.mark.parametrize(
    ("change", "side"),
    [
        ({"talks.ukraine": "conceder"}, "ukraine"),
        ({"talks.russia": "conceder"}, "russia"),
        (ON_KYIV, "ukraine"),
    ],
    ids=["Ukraine concedes early", "Russia concedes early", "Ukraine has a worse outside option"],
)
@pytest.mark.long
def test_a_weaker_position_lowers_a_sides_mean_gain(case, change, side):
    assert (talks(CASES[case] | change)[side] - usual(case)[side]).mean() < 0.0


def test_few_talks_fail_although_a_last_text_would_pass_under_the_mediators_threat():
    """A mediator that ignores its threat misses 8 of these 60. It can still misjudge the sides' hidden stakes."""
    assert talks({"talks.pressure": 0.5}, 60)["missed"].sum() <= 3


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("key", ["forecast.years", "forecast.tempo", "forecast.shift"])
def test_the_other_side_is_judged_by_the_most_likely_forecast_unless_it_is_set(key):
    """A sampled forecast is not common knowledge, so setting the same value can change the talks."""

    def views(settings):
        worth = worth_of(resolve_talks(settings=SMALL | FLEXIBLE | settings))
        model = first_talks(worth.setting, worth, None, SEED, 0).model
        russia, _ = model.table.principals
        russia.informed(model.front.donetsk)
        return model.values[key], russia.own, russia.other

    sampled, own, other = views({})
    _, own_if_set, other_if_set = views({key: sampled})
    _, _, other_if_likeliest = views({key: resolve_talks().values[key]})
    assert np.array_equal(own, own_if_set)
    assert np.array_equal(other, other_if_likeliest)
    assert not np.allclose(other, other_if_set)
