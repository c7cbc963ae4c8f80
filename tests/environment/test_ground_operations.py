"""Test how incursions grow, how major attacks are confirmed, and how Ukraine and its partners respond to them."""

import numpy as np
import pytest

from environment.engine.compiled_scenario import UKRAINE
from environment.log import FIRST_STATE, Event
from environment.rules.draws import HOUR
from experiments import compiled
from experiments.settings.scenario import resolve, without_response
from tests.support.scripted_runs import (
    DENIAL,
    begins,
    ceases,
    escalates,
    hours,
    intervene,
    play,
    sees,
    state_of,
)


def test_r03_an_incursion_gains_value_after_a_day_and_loses_it_when_partners_arrive():
    run = play(begins(0, level=4), ceases(100), response__preagreed_minimum_hours=10.0)
    changes = run.find(Event.REVALUED)
    assert [row.time for row in changes] == hours(24, 34) and [row.x for row in changes] == [1.5, 1.0]


@pytest.mark.slow
def test_the_value_of_an_attack_changes_once_and_keeps_its_mean():
    """The standard error of the mean of 300 factors is 0.027."""
    scenario = resolve("multi-tier", "certain", {"scenario.days": 14})
    factors = []
    for replication in range(300):
        rows, _ = compiled.run_to_array(scenario, 1, replication)
        (change,) = rows[rows["event"] == Event.REVALUED]
        factors.append(change["x"] / change["y"])
    assert np.mean(factors) == pytest.approx(1.0, abs=0.08) and np.std(np.log(factors)) == pytest.approx(
        0.45, abs=0.06
    )


def grown_share(scenario, runs=500):
    found = compiled.simulate_many(scenario, 2, range(runs))
    grown = found["attacks_grown"].sum()
    return grown / (grown + found["violations_4"].sum())


@pytest.mark.slow
def test_more_incursions_grow_into_attacks_if_partners_do_not_respond():
    """Each share has a standard error of about 0.015."""
    alone, reliable = (resolve(settings={"reliability": each}) for each in (0.0, 1.0))
    unanswered = grown_share(without_response(alone))
    assert grown_share(reliable) + 0.04 < min(grown_share(alone), unanswered)
    assert grown_share(
        resolve(settings={"reliability": 0.0, "opportunities.opening": 0.0})
    ) < 0.5 * grown_share(alone)


@pytest.mark.parametrize(("level", "counts"), [(3, False), (4, True), (5, True)])
def test_incursions_and_attacks_count_at_once_where_only_repeated_incidents_count(level, counts):
    run = play(begins(0, level=level), ceases(30), framework__breach__counts="repeated")
    assert bool(run.find(Event.CASE_OPENED)) == counts


@pytest.mark.slow
def test_russia_knows_when_its_fire_would_not_count_yet():
    """A deep strike that cannot be confirmed is worth more."""
    seen = []

    def watch(model):
        russia = model.parties.leaderships[0]
        russia.at_review = lambda situation: seen.append((russia, situation)) or 1

    acts = [act for day in range(3) for act in (begins(48 * day + 1, level=3), ceases(48 * day + 30))]
    play(sees(0, watch), *acts, framework__breach__counts="repeated", verification__delay_hours=200.0)
    assert [situation.counts for _, situation in seen] == [False, False, True]
    situation = seen[0][1]._replace(level=0, age=0.0, clock=0.0, value=2.0)
    russia = play().model.parties.leaderships[0]
    ignored, counted = (russia.prospects(situation._replace(counts=each)) for each in (False, True))
    assert ignored[3] > counted[3]


@pytest.mark.slow
@pytest.mark.parametrize("evident", [0, 1])
def test_russia_expects_the_simulated_wait_for_an_attack_to_be_confirmed(evident):
    """The standard error of the mean of 400 waits is under one hour."""
    quiet = {
        "script.level": 5,
        "scenario.days": 25,
        "verification.attack_evident": evident,
        "rules.russia": "persist",
        "halting.protected_hours": 400,
    }
    scenario = resolve(settings=quiet | {"endings.collapse_hours": 400, "opportunities.ukraine_per_day": 0})
    waits = []
    for replication in range(400):
        rows, _ = compiled.run_to_array(scenario, 1, replication)
        attack = rows[rows["level"] == 5]
        began, found = (
            attack["time"][attack["event"] == each] for each in (Event.VIOLATION_BEGINS, Event.VERIFIED)
        )
        waits += [(found[0] - began[0]) / HOUR] if len(found) else []
    world = scenario.world
    first_attempt = (
        world.p.verification_delay_hours + world.dispute * world.dispute_hours - world.attack_sooner
    )
    assert len(waits) > 380
    assert np.mean(waits) == pytest.approx(first_attempt + 1.0 / world.confirm_rate[0, 5], abs=3.0)


@pytest.mark.parametrize("switch", [0, 1])
def test_local_action_meets_an_attack_before_the_inquiry_ends_and_counts_once(switch):
    found = []
    looks = [sees(hour, lambda model: found.append(intervene(model, DENIAL))) for hour in (1, 70)]
    settings = {"verification__delay_hours": 30.0, "reliability": 0.0, "halting__self_defence": switch}
    play(begins(0), *looks, ceases(71), **settings)
    assert found == pytest.approx([0.015 * switch, 0.015])


def test_ukraine_does_not_decline_local_action_while_it_is_already_defending_itself():
    def become_unreliable(model):
        state_of(model)["members"]["reliability"][model.world.ukraine_state] = 1e-6

    run = play(begins(0), sees(1, become_unreliable), ceases(71), verification__delay_hours=30.0)
    actor = FIRST_STATE + run.model.world.ukraine_state
    assert [row.x for row in run.find(Event.SELF_DEFENCE)] == [1.0]
    assert [row.x for row in run.find(Event.RESPONSE_DECIDED, tier=1, actor=actor)] == [1.0]


def test_forces_that_waited_for_the_lead_state_in_an_earlier_case_do_not_join_a_new_one():
    def leave_forces_waiting(model):
        state_of(model)["c_held"][:] = 1000.0

    def fighting(*earlier):
        found = []
        look = sees(150, lambda model: found.append(np.array(state_of(model)["c_force"])))
        play(*earlier, begins(1), look, ceases(151), endings__collapse_hours=300.0)
        return found[0]

    usual = fighting()
    assert usual.any() and np.array_equal(fighting(sees(0, leave_forces_waiting)), usual)


def test_partners_who_declined_are_asked_again_when_shelling_becomes_an_attack():
    climb = [escalates(100 + step) for step in range(3)]
    run = play(begins(0, level=2), *climb, ceases(300), reliability=0.0)
    assert run.times(Event.TIER_CALLED_AGAIN) == hours(102)
    assert len(run.find(Event.OPTION_CHOSEN, tier=2)) == 70 and run.outcomes["tier_2_called"] == 1


def test_ukraine_loses_standing_in_proportion_to_the_severity_of_its_breach():
    losses = []
    for level in (2, 3):
        look = sees(1, lambda model: losses.append(1.0 - model.standing))
        play(begins(0, level=level, side=UKRAINE), look, ceases(2, side=UKRAINE))
    assert losses == pytest.approx([0.25 * 0.2, 0.25 * 0.35], rel=1e-3)
