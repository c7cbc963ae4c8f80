"""A tier's effect depends on the strength of those who come (R15).

`tiers_of` and `scripted` have the rule of model version 12. ``test_measures.py`` tests the default rule likewise.
"""

from __future__ import annotations

from itertools import pairwise
from random import Random

import pytest

from environment.data import tables
from environment.engine.compiled_scenario import RUSSIA
from environment.log import Event
from experiments import compiled
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve
from tests.support.corrections import EARLIER_STRENGTH, UNCORRECTED, change, survival_by_block
from tests.support.scripted_runs import DENIAL, begins, intervene, play, sees
from tests.support.tiers import long_except

COALITION = [state.iso3 for state in tables.states() if state.group == "coalition"]
COALITION_WEIGHT, US_WEIGHT, BRITAIN_AND_FRANCE = 232, 100, 52
EVENTFUL = {"scenario.days": 120, "opportunities.russia_per_day": 0.1, "choice.precision_russia": 0.1}
WITH_THREE_TIERS = ["multi-tier", "ad-hoc", "delegated-command", "forward-tripwire"]


def called(states):
    return {"framework.tier_2.called": [*states], "framework.tier_3.called": ["usa", *states]}


def members(states):
    return {"coalition_members": ",".join(states)}


def tiers_of(settings, framework="multi-tier"):
    return resolve(framework, settings=EARLIER_STRENGTH | settings).world.tiers


def test_a_tier_is_measured_against_the_coalition_and_the_united_states_if_it_asks_it():
    alliance = COALITION_WEIGHT + US_WEIGHT
    assert tiers_of(called(["EST"])).weight[RUSSIA][1:3] == (COALITION_WEIGHT, alliance)
    assert tiers_of({"framework.tier_3.called": ["usa"]}).weight[RUSSIA][2] == alliance
    assert tiers_of({}, "multi-tier-europe").weight[RUSSIA][2] == COALITION_WEIGHT
    assert tiers_of(called(["GBR", "FRA"]) | UNCORRECTED).weight[RUSSIA][1] == BRITAIN_AND_FRANCE


@pytest.mark.parametrize("naming", [called, members])
def test_half_of_a_small_coalition_is_a_substantial_force(naming):
    tiers = tiers_of(naming(["GBR", "FRA"]))
    points = [tiers.counts[k] * tiers.weight[RUSSIA][k] for k in (1, 2)]
    assert points == pytest.approx([26, 76])


@pytest.mark.parametrize("usual", [0.3, 0.8])
def test_the_absence_of_one_small_state_hardly_moves_the_substantial_force(usual):
    settings = {"beliefs.force_that_counts": usual}
    assert tiers_of(settings).counts[1] == usual
    assert tiers_of(settings | {"state.EST.takes_part": 0}).counts[1] == pytest.approx(usual, rel=0.01)


def scripted(settings, *acts):
    keywords = {key.replace(".", "__"): value for key, value in (EARLIER_STRENGTH | settings).items()}
    return play(begins(0, level=2), *acts, **keywords)


def test_britain_and_france_add_their_share_of_the_coalitions_denial():
    def added_denial(settings):
        rates = []
        looks = [sees(hour, lambda run: rates.append(intervene(run, DENIAL))) for hour in (23, 70)]
        scripted(settings, *looks)
        return rates[1] - rates[0]

    whole = added_denial({})
    assert whole > 0
    assert added_denial(called(["GBR", "FRA"])) == pytest.approx(
        whole * BRITAIN_AND_FRANCE / COALITION_WEIGHT
    )
    assert added_denial(called(["GBR", "FRA"]) | UNCORRECTED) == pytest.approx(whole)


@pytest.mark.parametrize("naming", [called, members])
def test_a_small_coalition_that_comes_in_full_keeps_its_promise(naming):
    run = scripted(naming(["GBR", "FRA"]) | {"framework.tier_2.required_strength": 1})
    (delivery,) = run.find(Event.TIER_DELIVERED, tier=2)
    assert delivery.x == pytest.approx(1.0)
    assert not run.find(Event.DEADLINE_MISSED, tier=2) and not run.find(Event.RESPONSE_FAILED, tier=2)


def test_russia_takes_those_who_remain_after_a_withdrawal_seriously():
    leaving = {f"state.{code}.withdrawal_day": 0 for code in COALITION if code not in ("GBR", "FRA")}
    assert not scripted(leaving).find(Event.RESPONSE_FAILED, tier=2)
    assert scripted(leaving | UNCORRECTED).find(Event.RESPONSE_FAILED, tier=2)


def random_case(number):
    """Return a framework, some states and further settings."""
    random = Random(number)
    states = random.sample(COALITION, random.choice([1, 2, 3, 8, 20, 34]))
    settings = {
        "reliability": random.choice([0.2, 0.41, 0.9]),
        "us.initial_stance": random.choice(["disengaged", "conditional", "committed"]),
        "cohesion.in_step": random.choice([0.0, 0.5, 1.0]),
        "doctrine.major": random.choice(["none", "none", "support", "force"]),
        f"state.{states[0]}.{random.choice(['strength', 'withdrawal_day'])}": random.randint(1, 60),
    }
    if random.random() < 0.4:
        settings |= {"framework.tier_2.decision": "quorum", "framework.tier_2.quorum": random.uniform(0.2, 1)}
    return random.choice(WITH_THREE_TIERS), states, EVENTFUL | settings


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("number", long_except(range(60), *range(8)))
def test_both_ways_of_naming_a_coalition_give_the_same_runs(number):
    framework, states, settings = random_case(number)
    if framework == "forward-tripwire":  # by default, its force on the line shrinks with the members
        settings |= EARLIER_STRENGTH
    asked, present = (resolve(framework, settings=settings | naming(states)) for naming in (called, members))
    responses = 0
    for replication in range(4):
        rows, outcomes = compiled.run(asked, number, replication)
        assert (rows, outcomes) == compiled.run(present, number, replication)
        responses += sum(row.event == Event.OPTION_CHOSEN for row in rows)
    assert responses


def test_the_exact_solver_sees_a_small_coalition_at_its_strength():
    from ceasefire.solvers.exact.responses import outcomes

    world = reduced(settings=called(["GBR", "FRA"])).world
    _, both = outcomes(world, 1)
    assert both.delivered and both.share == pytest.approx(BRITAIN_AND_FRANCE / COALITION_WEIGHT)


def survival(settings, runs, framework="multi-tier"):
    return survival_by_block(resolve(framework, settings=settings), runs)


@pytest.mark.slow
def test_estonia_alone_gives_about_the_survival_of_ukraine_alone():
    """The old rule gives 30 points more. The bound is about five standard errors."""
    estonia = {f"framework.tier_{k}.called": ["EST"] for k in (2, 3)} | {"framework.tier_3.decision": "each"}
    gain, _ = change(survival(estonia, 200), survival({}, 200, "ukraine-acts"))
    assert abs(gain) < 3


@pytest.mark.slow
def test_the_united_states_and_estonia_do_better_than_no_partner():
    gain, error = change(survival(members(["EST"]), 400), survival({}, 400, "ukraine-acts"))
    assert gain > 3 * error


@pytest.mark.long
@pytest.mark.parametrize("number", range(6))
def test_adding_states_never_clearly_lowers_survival(number):
    """A fall is clear beyond three standard errors, about one to two points. Every second coalition lacks the US."""
    order = Random(number).sample(COALITION, len(COALITION))
    without_us = {"framework.tier_3.decision": "each"}

    def coalition(size):
        if number % 2:
            return without_us | {f"framework.tier_{k}.called": order[:size] for k in (2, 3)}
        return members(order[:size])

    alone = survival({}, 800, "ukraine-acts")
    growing = [survival(coalition(size), 800) for size in (1, 3, 8, 16, 24, 30, 35)]
    for before, after in [*pairwise(growing), *((alone, each) for each in growing)]:
        gain, error = change(after, before)
        assert gain > -3 * error
