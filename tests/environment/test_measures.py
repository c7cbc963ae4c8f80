"""With ``response.by_measure``, a measure's effect is its size times the strength that delivers it (R15, R18)."""

import numpy as np
import pytest

from environment.data import tables
from environment.log import Event
from environment.rules.tiers import answered_share, days_of_exchanges, deployed_war_weight, measures_effect
from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve
from tests.support.scripted_runs import DENIAL, begins, intervene, play, sees

SWITCHES = {"response.by_measure": 1, "verification.updates_cases": 1}
COALITION, ALLIANCE, BRITAIN = 232, 332, 26
NO_LAST_TIER = {"reliability.tier_3": 0}
STRIKE = 3


def first_effects(settings):
    """Return the denial in a deep strike's case after 30 hours, and what the responses have cost Russia by then."""
    denials, utilities = [], []

    def look(model):
        denials.append(intervene(model, DENIAL))
        utilities.append(float(model.live.state["t_utility"][0]))

    free = {"ladder.deep_strike.gain": 0, "ladder.deep_strike.loss": 0, "reply.harm": 0, "scenario.days": 2}
    play(begins(0, STRIKE), sees(30, look), **SWITCHES | free | settings)
    play(begins(0, STRIKE), sees(30, look), **SWITCHES | free | {"reliability": 0, "reliability.ukraine": 0})
    return denials[0] - denials[1], utilities[1] - utilities[0]


def second_tier(called, measures, **others):
    return {
        "framework.tier_2.called": called,
        "framework.tier_2.measures.Russia": measures,
        "reliability.tier_1": 0,
    } | others


def test_r15_an_effect_is_size_times_strength_times_deployment():
    sizes = np.array(
        [10.0, 4.0, 6.0, 1.0]
    )  # 6 of the 10 that are ready are combat, and 1 of the 4 that are awaited
    assert measures_effect(sizes, 0.5, 0.5, 1.0) == 7.0
    assert measures_effect(sizes, 0.5, 0.5, 0.0) == 5.0
    assert measures_effect(sizes, 0.5, 0.25, 0.5) == (4.0 + 3.0 * 0.5) * 0.5 + (6.0 + 1.0 * 0.5) * 0.25
    assert (answered_share(0.1, 0.4), answered_share(0.5, 0.4)) == (0.25, 1.0)


def test_r18_the_riskiest_measure_that_is_there_sets_the_risk():
    assert [deployed_war_weight(np.array([1.0, 2.0]), share) for share in (0.25, 0.75)] == [1.0, 1.5]
    assert days_of_exchanges(71.0) == 2


def test_each_measure_is_a_share_of_those_for_whom_it_was_sized():
    denial, punishment = first_effects(second_tier(["GBR"], ["military_support", "sanctions"]))
    assert denial == pytest.approx(0.012 * BRITAIN / COALITION)
    assert punishment == pytest.approx(2.0 * BRITAIN / COALITION + 6.0 * BRITAIN / ALLIANCE)


def test_only_the_measures_that_need_forces_wait_for_them():
    slow = {"framework.deployment.half_life_days": 1}
    _, punishment = first_effects(
        second_tier(["coalition"], ["military_support", "reassurance_force_land"], **slow)
    )
    assert punishment == pytest.approx(2.0 + 4.0 * 0.5, rel=1e-6)  # the tier arrives after one half-life


def test_ukraine_among_partners_delivers_its_whole_local_action_and_nothing_else():
    denial, punishment = first_effects(second_tier(["UKR", "GBR"], ["local_action", "military_support"]))
    assert denial == pytest.approx(0.03 + 0.012 * BRITAIN / COALITION)
    assert punishment == pytest.approx(2.0 + 2.0 * BRITAIN / COALITION)


@pytest.mark.parametrize(("by_measure", "fires"), [(1, True), (0, False)])
def test_a_small_force_that_fights_exchanges_fire(by_measure, fires):
    only_britain = {"reliability": 0, "state.GBR.reliability": 1, "response.by_measure": by_measure}
    run = play(begins(0), **only_britain | {"scenario.days": 3})
    assert bool(run.find(Event.EXCHANGE, tier=2)) == fires


def line_shares(settings):
    """Return the share of the force on the line that an attack on day 5 meets."""
    on_line = {"war.per_exchange": 1e-6, "reliability": 0, "scenario.days": 6}
    run = play(begins(5 * 24), framework="forward-tripwire", **SWITCHES | on_line | settings)
    return [row.y / 1e-6 for row in run.find(Event.EXCHANGE)]


def test_the_force_on_the_line_shrinks_with_the_partners():
    (whole,) = line_shares({})
    assert line_shares({"coalition_members": "UK"}) == [pytest.approx(whole * BRITAIN / COALITION)]
    assert line_shares({"state.GBR.withdrawal_day": 2}) == [pytest.approx(whole * (1 - BRITAIN / COALITION))]


def test_without_partners_no_force_stands_on_the_line():
    nobody = {f"state.{state.iso3}.takes_part": 0 for state in tables.states() if state.group != "ukraine"}
    tempted = {"ladder.expanded_attack.loss": 2.8, "tripwire.in_war": 1}
    runs = simulate_many(resolve("forward-tripwire", settings=SWITCHES | nobody | tempted), 1, range(20))
    assert runs["violations_5"].sum() > 0
    assert (runs["exchanges"].sum(), runs["war_risk"].sum()) == (0, 0.0)
