"""Russia's and Ukraine's values are consistent with each other (E7), which no comparison with a simulated mean shows.

The sides review a quiet cease-fire, in which they learn nothing, so these tests have no Monte Carlo error.
"""

from __future__ import annotations

import math
from typing import NamedTuple

import numpy as np
import pytest

from agents.reasoning.ladder import ATTACK
from agents.russia import Russia
from agents.ukraine import Ukraine
from environment.engine.compiled_scenario import RUSSIA, SIDES, UKRAINE
from environment.forces import LAND_FORCE
from environment.frameworks import framework as frameworks
from environment.log import STANCES
from environment.parties import Outlook
from environment.rules.tiers import logit
from experiments import compiled
from experiments.compose import Composition, compose
from tests.relations.designs import FIXED_STANCE, NO_BREACH, NO_FORESIGHT, Design, Settings, design, scenario
from tests.relations.pairs import FEAR_OF_THE_PROMISED_FORCE
from tests.relations.valuations import gain_from_war, opportunity
from tests.support.dice import Dice

PURPOSE = 180
MOMENT = 1e-4
"""Days between a review and the event that it just precedes or follows."""
PRECISION = 1e-3
"""So low that no probability of renouncing is near 0 or 1, and each reveals the advantage behind it."""
SETTLED = {"payoff.peace_at_start": 1, "readiness.initial": 1, "endings.review_phase": 0}
AT_ONCE = {"framework.deployment.half_life_days": 0}
for_both_sides = pytest.mark.parametrize("side", [RUSSIA, UKRAINE], ids=SIDES)


def peace_worth(value: float) -> Settings:
    return {"abrogation.peace_russia": value, "abrogation.peace_ukraine": value}


PRECIOUS = peace_worth(500)
"""A peace that is worth more than any response, so that its floor of 0 hides nothing."""


def binding_both(each: Design) -> Settings:
    """Return the settings with which a design answers Ukraine's breaches with the measures against Russia's."""
    tiers = range(1, int(each.last[-2]) + 1)
    measures = {f"framework.tier_{k}.measures.Ukraine": each.measures(f"tier_{k}.") for k in tiers}
    return measures | {"framework.binds": ["Russia", "Ukraine"]}


def varied(each: Design) -> Settings:
    """Return a design's settings with both sides bound, and a random leadership, outlook and force."""
    dice = Dice(PURPOSE, each.number)
    return (
        each.settings
        | binding_both(each)
        | {
            "rules.russia": dice.pick(["quantal", "prospect", "cautious", "hawkish", "types"]),
            "payoff.peace_ends": dice.pick([0.45, 0.73, 1.17]),
            "payoff.discount_per_year": dice.pick([0.0, 0.1, 0.5]),
            "abrogation.war_value": dice.pick([5, 45, 90]),
            "framework.deployment.on_line": dice.chance(0.5),
            "troops": dice.pick([5000, 22_500, 100_000]),
            "us.initial_stance": dice.pick(
                STANCES[1:]
            ),  # a disengaged lead state would leave nothing to test
        }
    )


def weight_of(each: Design) -> Settings:
    return {"payoff.later_war": Dice(PURPOSE, each.number, 1).pick([0.2, 0.5, 1.0])}


def timetable(each: Design) -> Settings:
    """Return random days of the partners' signature, the US signature and the expiry. All are multiples of ten."""
    dice = Dice(PURPOSE, each.number, 2)
    return {
        "signature_day": 10 * dice.whole(1, 12),
        "us_signature_day": 10 * dice.whole(1, 24),
        "entry.term_days": 10 * dice.whole(25, 60),
    }


def advantages(settings: Settings, side: int, every: float, count: int) -> np.ndarray:
    """Return a side's advantage from renouncing a quiet cease-fire at each of its first reviews, which it lets pass."""
    found = []

    class Reviewer((Russia, Ukraine)[side]):
        def gives_up(self, outlook):
            found.append(log_odds_of_renouncing(super().gives_up, outlook) / PRECISION)
            return False

    calendar = {
        "abrogation.precision": PRECISION,
        "endings.review_days": every,
        "scenario.days": math.ceil(every * count) + 1,
    }
    quiet = NO_BREACH | FIXED_STANCE | SETTLED | calendar
    other_side = {f"rules.{('ukraine', 'russia')[side]}": "persist"}
    case = scenario(quiet | settings | other_side)
    compose(Composition(case, {side: Reviewer}), keep_log=False).run()
    return np.array(found[:count])


def log_odds_of_renouncing(gives_up, outlook: Outlook) -> float:
    """Find by bisection the random number at which a decision turns, which is its probability."""
    low, high = 0.0, 1.0
    is_yes_at_low = gives_up(outlook._replace(u=low))
    for _ in range(45):
        middle = (low + high) / 2
        low, high = (middle, high) if gives_up(outlook._replace(u=middle)) == is_yes_at_low else (low, middle)
    return logit(low) if is_yes_at_low else -logit(low)


class Reviews(NamedTuple):
    """What a side weighs at each of its reviews."""

    net_war: np.ndarray  # the war's worth minus its response
    peace: np.ndarray


def reviews(settings: Settings, side: int, every: float, count: int) -> Reviews:
    """Return the two terms of a side's choice. The first is its advantage without peace or foresight."""
    net_war = advantages(settings | NO_FORESIGHT | peace_worth(0), side, every, count)
    return Reviews(net_war, net_war - advantages(settings, side, every, count))


def peace_on(day: float, settings: Settings, side: int) -> float:
    return float(reviews(settings, side, every=day, count=1).peace[0])


# 1. Two histories with the same future


def event_day(event: str, days: Settings) -> int:
    return days["signature_day"] + days["entry.term_days"] if event == "expiry" else days[event]


@for_both_sides
@pytest.mark.parametrize("event", ["signature_day", "us_signature_day", "expiry"])
def test_r37_the_peace_is_worth_the_same_just_before_and_just_after(event, side, designs):
    for each in designs:
        days = timetable(each) | {"entry.term_days": 240}  # a review must fall within a year
        settings = varied(each) | weight_of(each) | days | PRECIOUS
        before, after = (
            peace_on(event_day(event, days) + step, settings, side) for step in (-MOMENT, MOMENT)
        )
        assert before == pytest.approx(after, abs=1e-3), each.number


@pytest.mark.slow
def test_the_comparison_detects_the_earlier_rule():
    settings = varied(design(0)) | PRECIOUS | AT_ONCE | {"signature_day": 60, "model_version": 14}
    before, after = (peace_on(60 + step, settings, RUSSIA) for step in (-MOMENT, MOMENT))
    assert after - before > 1.0


@for_both_sides
def test_r37_the_peace_is_worth_the_same_with_the_same_force_however_it_was_built_up(side, designs):
    for each in designs:
        settings = varied(each) | weight_of(each) | PRECIOUS | {"entry.term_days": 400}
        built_up = peace_on(200, settings | {"framework.deployment.half_life_days": 5}, side)
        assert built_up == pytest.approx(peace_on(200, settings | AT_ONCE, side), abs=1e-6), each.number
        begun_later = peace_on(110, settings | {"signature_day": 70}, side)
        assert begun_later == pytest.approx(peace_on(40, settings, side), abs=1e-6), each.number


@for_both_sides
def test_r37_the_peace_loses_a_share_of_the_responses_that_later_reviews_expect(side, designs):
    """Add up the response at all later reviews, each weighted by the discounted chance that a war starts then."""
    for each in designs:
        linear = {"payoff.direct_war": 0, "abrogation.war_value": 1000}  # no response exceeds the war's worth
        settings = varied(each) | weight_of(each) | timetable(each) | PRECIOUS | linear
        net_war, peace = reviews(settings, side, every=5.0 + 1e-6, count=150)  # beyond the expiry
        responses = net_war[-1] - net_war[::2]  # in the middle of each ten days
        assert responses.max() > 0.0
        rate, discount = settings["payoff.peace_ends"], settings["payoff.discount_per_year"]
        weights = -np.diff(np.exp(-(rate + discount) * np.arange(76) * 10 / 365)) * rate / (rate + discount)
        for step in (1, 4, 12, 20):  # the reviews on days 10, 40, 120 and 200
            expected_loss = settings["payoff.later_war"] * weights[: 75 - step] @ responses[step:]
            assert peace[-1] - peace[2 * step - 1] == pytest.approx(expected_loss, rel=2e-3), each.number


# 2. No war is worth more than itself


@for_both_sides
@pytest.mark.parametrize("faith", [{}, peace_worth(1), {"bad_faith": 1}], ids=["usual", "cheap", "bad faith"])
def test_r29_the_advantage_of_a_war_never_exceeds_its_worth_minus_its_response(faith, side, designs):
    for each in designs:
        settings = varied(each) | weight_of(each) | timetable(each) | faith
        peace = reviews(settings, side, every=30.0, count=25).peace
        assert len(peace) == 25 and peace.min() > -1e-6, each.number
        if side == RUSSIA and "bad_faith" in faith:
            assert peace.max() < 1e-6, each.number


@pytest.mark.slow
def test_the_bound_detects_the_earlier_rule():
    settings = varied(design(0)) | {"signature_day": 60, "bad_faith": 1, "model_version": 14}
    assert reviews(settings, RUSSIA, every=15.0, count=3).peace.min() < -1.0


# 3. What a violation forfeits


def forfeited(settings: Settings, side: int, ramp: float = 1.0) -> np.ndarray:
    """Return the value of the peace that a side expects to forfeit by each level of violation, on day 45."""
    leader = compose(scenario(settings | {"framework.deployment.on_line": False})).parties.leaderships[side]
    leader.prospects(opportunity(45, 4.0, ramp, True, STANCES.index(settings["us.initial_stance"])))
    return leader.record["kinds"][leader.variant]["plan"]["forgone"][: ATTACK + 1].copy()


@for_both_sides
def test_r37_a_constant_response_to_war_does_not_change_what_a_violation_forfeits(side, designs):
    for each in designs:
        settings = varied(each) | weight_of(each)
        unanswered = forfeited(settings | {"response.to_war": 0}, side)
        assert unanswered[ATTACK] > 0.0
        for response in ({}, {"reliability": 1}, {"measures.punishment": 3}):
            assert forfeited(settings | AT_ONCE | response, side) == pytest.approx(unanswered), each.number


@for_both_sides
def test_r37_a_growing_response_lowers_what_a_violation_forfeits_but_not_below_nothing(side, designs):
    for each in designs:
        settings = varied(each) | {"reliability": 0.9, "abrogation.war_value": 1000}
        ignored, heeded = (forfeited(settings | {"payoff.later_war": w}, side, ramp=0.1) for w in (0, 1))
        assert (heeded <= ignored).all() and heeded.min() >= 0.0, each.number
        worthless = {"payoff.peace_russia": 0, "payoff.peace_ukraine": 0}
        assert not forfeited(settings | worthless, side, ramp=0.1).any(), each.number


# 4. The same soldiers


def only_land_force_deploys(each: Design) -> Settings:
    """Return the settings without the air and sea forces, which build up too but do not depend on ``troops``."""
    measures = frameworks.load_measures()
    changed = {}
    for k in range(2, int(each.last[-2]) + 1):
        ready = [name for name in each.measures(f"tier_{k}.") if not measures[name].deployed.value]
        changed |= {f"framework.tier_{k}.measures.{side}": [*ready, LAND_FORCE] for side in SIDES}
    return changed


def with_soldiers(each: Design) -> Settings:
    dice = Dice(PURPOSE, each.number, 3)
    line = {
        "framework.deployment.on_line": True,
        "tripwire.war_weight": dice.pick([0.5, 2.0, 10.0]),
        "war.per_exchange": dice.pick([0.02, 0.09]),
    }
    return varied(each) | only_land_force_deploys(each) | line | NO_FORESIGHT | FEAR_OF_THE_PROMISED_FORCE.off


def values_facing(settings: Settings, troops: int, ramp: float) -> list[float]:
    """Return Russia's values of each violation and of a war, and Ukraine's of each violation that is open to it."""
    russia, ukraine = compose(scenario(settings | {"troops": troops})).parties.leaderships
    stance = STANCES.index(settings["us.initial_stance"])
    seen = opportunity(45, 4.0, ramp, True, stance)
    of_ukraine = filter(math.isfinite, ukraine.prospects(seen))
    return [*russia.prospects(seen), gain_from_war(russia, 45, ramp, True, stance), *of_ukraine]


@pytest.mark.parametrize("soldiers", [3000, 150_000])
def test_r15_the_sides_expect_the_same_of_the_same_soldiers(soldiers, designs):
    for each in designs:
        settings = with_soldiers(each)
        part_of_many = values_facing(settings, 300_000, soldiers / 300_000)
        assert part_of_many == pytest.approx(values_facing(settings, soldiers, 1.0), rel=1e-9), each.number


@pytest.mark.slow
def test_the_comparison_of_soldiers_detects_the_earlier_rule():
    settings = with_soldiers(design(0)) | {"model_version": 14}
    assert values_facing(settings, 300_000, 0.01) != pytest.approx(
        values_facing(settings, 3000, 1.0), rel=0.01
    )


def test_r18_the_same_soldiers_have_the_same_effects_in_a_war(designs):
    """Russia renounces on day 30, when half of the larger force has deployed."""
    for each in designs:
        war = {"endings.review_days": 30, "abrogation.war_value": 1e6, "scenario.days": 31}
        settings = with_soldiers(each) | NO_BREACH | SETTLED | war
        half_of_many = scenario(settings | {"troops": 300_000, "framework.deployment.half_life_days": 30})
        all_of_few = scenario(settings | {"troops": 150_000} | AT_ONCE)
        one, other = (compiled.simulate_many(case, PURPOSE, range(40)) for case in (half_of_many, all_of_few))
        assert one["war_risk"].min() > 0.0
        for name in ("utility_russia", "war_risk", "responder_cost"):
            assert one[name] == pytest.approx(other[name], rel=1e-9), (each.number, name)
