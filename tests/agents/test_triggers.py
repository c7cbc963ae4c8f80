"""Russia plans with the rule by which the engine opens a tier, for every trigger and lowest level (R12, R19)."""

import pytest

from analysis.wording.setting_words import describe_settings
from ceasefire.page.dashboard.breach import idle
from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.text import clauses
from environment.frameworks.triggers import TRIGGER_TYPES
from environment.log import Event
from environment.parties import COMING, Situation
from environment.rules.tiers import BREACH, PERSIST, is_severe_enough
from experiments import compiled
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve
from tests.support.scripted_runs import (
    CERTAIN,
    begins,
    build_model,
    ceases,
    escalates,
    hours,
    play,
    sees,
)

LEVELS = range(1, 6)
AT_FIRST_BREACH = [name for name, each in TRIGGER_TYPES.items() if not each.needs_repetition]
"""The triggers that are tested here. ``test_repeated_trigger.py`` has the other."""
EVERY_RULE = [(trigger, lowest) for trigger in AT_FIRST_BREACH for lowest in (None, *LEVELS)]


def second_tier(trigger, lowest, **others):
    """Return settings under which the plan's second tier, which opens at 24 hours, is the only one that costs much."""
    settings = {
        "framework.tier_2.trigger": trigger,
        "framework.breach.materiality": 0.04,  # harassing fire counts too
        "rules.russia": "rational",
        "reliability.tier_3": 0.0,
    }
    return settings | ({"framework.tier_2.lowest_level": lowest} if lowest else {}) | others


def played(settings, *acts):
    return play(*acts, **settings | {"rules.russia": "persist"})


def is_called(settings, *acts):
    return bool(played(settings, *acts).find(Event.TIER_OPENED, tier=2))


def russias(settings):
    """Return two Russias, of which only the first expects the second tier ever to respond."""
    models = (
        build_model(settings=CERTAIN | settings | {"reliability.tier_2": r}, scenario="certain")
        for r in (1, 0)
    )
    return [model.parties.leaderships[0] for model in models]


def review(level, age=24.0):
    attack = age if level == 5 else 0.0
    return Situation(age, 0, level, 5.0, age, age, True, (COMING,) * 4, 1.0, True, 1.0, 1.0, 0.5, attack)


def test_r12_an_ended_violation_counts_only_for_a_tier_that_a_breach_triggers():
    assert is_severe_enough(BREACH, 3, 0, 3) and not is_severe_enough(BREACH, 3, 2, 2)
    assert is_severe_enough(PERSIST, 3, 3, 3) and not is_severe_enough(PERSIST, 3, 2, 4)


@pytest.mark.slow_cases(6)
@pytest.mark.slow
@pytest.mark.parametrize(("trigger", "lowest"), EVERY_RULE)
def test_russia_expects_a_tier_exactly_where_the_engine_calls_it(trigger, lowest):
    settings = second_tier(trigger, lowest)
    deterred, free = russias(settings)
    declared = TRIGGER_TYPES[trigger]
    for level in LEVELS:
        if_stopped = is_called(settings, begins(0, level), ceases(12))
        if_continued = is_called(settings, begins(0, level), ceases(30))
        assert if_continued == (level >= max(declared.lowest_level, lowest or 1))
        assert if_stopped == (if_continued and not declared.ongoing)
        for russia in (deterred, free):
            russia.record["kinds"]["plan"]["top"] = level  # so that it plans no escalation
        (stop, go_on, _), (free_stop, free_go_on, _) = (
            each.review_values(review(level)) for each in (deterred, free)
        )
        assert (stop < free_stop - 1e-6, go_on < free_go_on - 1e-6) == (if_stopped, if_continued), level


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("trigger", ["breach", "persist"])
def test_waiting_until_the_hour_has_passed_does_not_avoid_a_tier(trigger):
    """Deep strikes pay only if the tier does not respond. Russia must not plan to shell first and strike for free."""
    settings = second_tier(trigger, 3, **{"measures.punishment": 10.0, "ladder.deep_strike.gain": 0.8})
    settings |= {"framework.tier_2.expected_hours": 24.0}
    run = played(settings, begins(0, 2), escalates(60), ceases(70))
    assert run.times(Event.TIER_OPENED, tier=2) == pytest.approx(hours(60), abs=2)

    def shelling(russia, top):
        russia.record["kinds"]["plan"]["top"] = top
        return russia.review_values(review(2)._replace(value=1.5))[1]

    deterred, free = russias(settings)
    assert shelling(free, 3) > shelling(free, 2)
    assert shelling(deterred, 3) == pytest.approx(shelling(deterred, 2))


def test_a_strike_that_has_ended_still_opens_the_tier_and_russia_knows_it():
    settings, seen = second_tier("breach", 3), []

    def look(model):
        seen.append(model.parties.leaderships[0].record["worst_level"].item())

    acts = begins(0, 3), ceases(2), begins(3, 2)
    assert played(settings, *acts, sees(28, look), ceases(30)).times(Event.TIER_OPENED, tier=2) == hours(24)
    assert seen == [3]
    russia, _ = russias(settings)
    unprovoked = russia.review_values(review(2))[0]
    russia.record["worst_level"] = 3
    assert russia.review_values(review(2))[0] < unprovoked


def test_a_closed_case_does_not_raise_the_level_of_the_next():
    run = played(second_tier("breach", 3), begins(0, 3), ceases(2), begins(200, 2), ceases(300))
    assert len(run.find(Event.CASE_OPENED)) == 2 and run.times(Event.TIER_OPENED, tier=2) == hours(24)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("one", "other"),
    [({"lowest_level": 1}, {}), ({"lowest_level": 5}, {"trigger": "expanded"})],
)
def test_two_ways_to_state_one_trigger_give_the_same_log(one, other):
    def log(tier):
        settings = {f"framework.tier_2.{key}": value for key, value in tier.items()}
        return compiled.run(resolve(settings=settings | {"violator": "strongly"}), 1, 0)[0]

    assert repr(log(one)) == repr(log(other))


@pytest.mark.slow
def test_a_higher_lowest_level_means_fewer_calls():
    def calls(lowest):
        runs = compiled.simulate_many(
            resolve(settings={"framework.tier_2.lowest_level": lowest}), 1, range(100)
        )
        return runs["tier_2_called"].sum()

    assert calls(1) > calls(4) > calls(5) > 0


def test_the_level_is_stated_only_where_it_is_given():
    plan, selective = frameworks.load("plan"), frameworks.load("plan", {"tier_2.lowest_level": "3"})
    assert "lowest_level" not in frameworks.to_mapping(plan)["tier_2"]
    assert dict(clauses(selective))["tier_2"].startswith(
        "If hostilities persist and the violation is a deep strike or worse, tier 2"
    )
    assert "trigger persist from level 3;" in repr(selective) and "from level" not in repr(plan)


@pytest.mark.parametrize("level", [0, 6, 2.5, "strike"])
def test_a_lowest_level_that_does_not_exist_is_refused(level):
    with pytest.raises(BadInput, match=r"tier_2.lowest_level.*a whole number from 1 to 5"):
        frameworks.load("plan", {"tier_2.lowest_level": level})


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("solver", [reduced, lambda settings: case_parameters(resolve(settings=settings))])
def test_the_solvers_refuse_a_lowest_level_unless_a_plain_trigger_says_the_same(solver):
    with pytest.raises(BadInput, match=r"tier_2.lowest_level.*no lowest level, because"):
        solver(settings={"framework.tier_2.lowest_level": 3})
    solver(settings={"framework.tier_2.lowest_level": 5})


def test_questions_and_the_web_app_name_the_level():
    setting = {"framework.tier_2.lowest_level": 3}
    assert describe_settings(setting) == "the second-tier response applies only to a deep strike or worse"
    assert idle(resolve(settings=setting).framework.tiers[1]).endswith(
        "24 hours. Only for a deep strike or worse."
    )
