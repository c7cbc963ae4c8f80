"""A tier with the trigger ``repeated`` opens after enough breaches or a major attack, and Russia expects that (R12)."""

import math
from types import SimpleNamespace
from typing import Any

import pytest

from analysis.answers.without_effect import scenario_notes
from analysis.wording.setting_words import describe_settings
from ceasefire.page.dashboard.breach import idle, uncalled_card
from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from environment.engine.compiled_scenario import RUSSIA, UKRAINE
from environment.engine.compiler.kernel import entry_point
from environment.engine.questions import _fill_situation
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.text import clauses
from environment.log import Event
from environment.parties import Situation
from environment.rules.tiers import awaits_repetition
from experiments import compiled
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve
from tests.support.dice import Dice
from tests.support.scripted_runs import begins, ceases, escalates, hours, play, sees

REPEATED = {"framework.tier_2.trigger": "repeated"}
PURPOSE = 181


def breaches(*starts, level=2, side=0):
    """Script violations of two hours, each in another sector."""
    return [
        act
        for sector, hour in enumerate(starts)
        for act in (begins(hour, level, sector, side), ceases(hour + 2, sector, side))
    ]


def openings(*acts, tier=2, **settings):
    return play(*acts, **REPEATED | settings).times(Event.TIER_OPENED, tier=tier)


def test_r12_only_repetition_or_a_major_attack_ends_the_wait():
    assert awaits_repetition(True, False, 4)
    assert not any(
        awaits_repetition(*case) for case in [(False, False, 1), (True, True, 1), (True, False, 5)]
    )


def test_the_third_breach_in_a_week_calls_the_coalition_and_ukraine_answers_each():
    acts = breaches(0, 60, 120)
    assert openings(*acts) == hours(144)
    assert len(openings(*acts, tier=1)) == 3


def test_breaches_that_are_too_few_or_too_far_apart_call_nobody():
    assert openings(*breaches(0, 60)) == openings(*breaches(0, 60, 169)) == []
    assert openings(*breaches(0, 60, 169), framework__breach__repeated_days=8) == hours(193)
    assert openings(*breaches(0, 60), framework__breach__repeated_count=2) == hours(84)


def test_a_long_violation_is_one_breach_until_it_becomes_a_major_attack():
    acts = begins(0, 2), escalates(30), escalates(60)
    assert openings(*acts, ceases(200)) == []
    assert openings(*acts, escalates(90), ceases(100)) == pytest.approx(hours(90), abs=2)


def test_each_side_has_its_own_count():
    theirs = begins(60, 2, 5, UKRAINE), ceases(62, 5, UKRAINE)
    assert openings(*breaches(0, 120), *theirs, framework="two-sided") == []


def test_a_new_case_does_not_inherit_the_repetition_of_the_last():
    assert openings(*breaches(0, 10, 20), begins(400, 2, 2), ceases(402, 2)) == hours(44)


@entry_point
def _observe_opportunity(world: Any, states: Any, sector: int) -> None:
    _fill_situation(world[0], states[0], RUSSIA, sector, 0, 1.0, 0.5)


def random_history(number):
    """Return random terms, the hours of some earlier breaches, and the level and sector of one more at hour 200."""
    dice = Dice(PURPOSE, number)
    settings = REPEATED | {
        "framework.breach.repeated_count": dice.pick([2, 3]),
        "framework.breach.repeated_days": dice.pick([2, 7]),
        "framework.case.scope": dice.pick(["sector", "line"]),
        "verification.delay_hours": 0,
        "reliability.tier_1": 0,
        "reliability.tier_3": 0,
        "beliefs.strength": 1000,
    }
    if dice.chance(0.3):
        settings["framework.tier_2.lowest_level"] = dice.pick([3, 4])
    starts = sorted(dice.some(range(10, 200, 15), dice.whole(0, 2)))
    return settings, starts, dice.whole(1, 5), dice.pick([0, 1, 5])


@pytest.mark.slow_cases(30)
@pytest.mark.slow
@pytest.mark.parametrize("number", range(200))
def test_russia_expects_the_tier_exactly_where_its_next_violation_opens_it(number):
    settings, starts, level, sector = random_history(number)
    without = play(*breaches(*starts), **settings).times(Event.TIER_OPENED, tier=2)
    acts = *breaches(*starts), begins(200, level, sector), ceases(230, sector)
    beliefs = []

    def offer(model):
        russia = model.parties.leaderships[RUSSIA]
        _observe_opportunity(model.live.world, model.live.states, sector)
        russia.prospects(Situation._make(model.live.state["situation"][0].tolist()))
        beliefs.extend(russia.record["kinds"][0]["plan"]["belief"][1])

    run = play(sees(199.9, offer), *acts, **settings)
    is_expected = beliefs[level] > 0.0 and beliefs[0] == 0.0
    if not any(hour > hours(199)[0] for hour in without):
        assert is_expected == (len(run.times(Event.TIER_OPENED, tier=2)) > len(without))


@pytest.mark.slow
def test_the_tier_is_called_less_often_than_at_every_breach_and_more_often_than_at_major_attacks():
    def calls(tier):
        settings = {f"framework.tier_2.{key}": value for key, value in tier.items()}
        return compiled.simulate_many(resolve(settings=settings), 1, range(100))["tier_2_called"].sum()

    only_attacks = {"trigger": "breach", "lowest_level": 5}
    assert calls({"trigger": "breach"}) > calls({"trigger": "repeated"}) > calls(only_attacks) > 0


@pytest.mark.slow
def test_a_count_that_is_never_reached_gives_the_runs_of_a_tier_for_major_attacks():
    rare = {"framework.breach.repeated_count": 8, "framework.breach.repeated_days": 1}
    only_attacks = {"framework.tier_2.trigger": "breach", "framework.tier_2.lowest_level": 5}
    for replication in range(8):
        one, other = (
            compiled.run(resolve(settings=s), 1, replication) for s in (REPEATED | rare, only_attacks)
        )
        assert repr(one) == repr(other)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("solver", [reduced, lambda settings: case_parameters(resolve(settings=settings))])
def test_the_solvers_refuse_the_trigger(solver):
    with pytest.raises(BadInput, match=r"tier_2.trigger.*keeps no count of breaches"):
        solver(settings=REPEATED)


def test_the_dashboard_says_what_the_tier_waits_for():
    tier = resolve(settings=REPEATED).framework.tiers[1]
    shelling = SimpleNamespace(start=0.0, end=math.inf, level=2, case=True)
    assert "Only for repeated breaches or a major attack." in uncalled_card(shelling, tier, 30.0)
    assert "repeated breaches or a major attack" in idle(tier)


def test_the_treaty_and_the_answers_state_the_rule():
    text = dict(clauses(frameworks.load("plan", {"tier_2.trigger": "repeated"})))
    assert text["tier_2"].startswith("Once repeated breaches or a major attack are confirmed, tier 2")
    assert text["breach"].endswith("repeated once 3 are confirmed within 7 days, in any sectors.")
    assert describe_settings(REPEATED).startswith("only repeated breaches or a major attack activate")
    assert scenario_notes(resolve(settings=REPEATED | {"framework.breach.repeated_count": 2})) == []
