"""Relations of the rules of model version 14: foresight, a new war, automatic tiers and what is due."""

import numpy as np
import pytest

from agents.reasoning.delivery import OPEN_WAR
from agents.reasoning.ladder import ATTACK
from agents.reasoning.reliability import tier_probabilities
from environment.log import STANCES
from experiments import compiled
from experiments.designs.sampling import read_sample
from tests.relations.designs import FIXED_STANCE, alone, scenario
from tests.relations.pairs import both
from tests.relations.valuations import gain_from_war, russia_in, temptations

RUNS, SEED = 16, 7
OUTCOMES = ("days_survived", "violence", "violations_4", "violations_5", "war_risk")
LATE_US = {"us_signature_day": 120}
ALL_SIGN = {"signature_day": 90}
DISENGAGED = {"schedule.out.day": 0, "schedule.out.us.stance": "disengaged"}
OFF_LINE = {"framework.deployment.on_line": False}
ON_LINE = {"framework.deployment.on_line": True}
TOLERANCE = 0.1
"""Utility by which a stronger guarantee may seem weaker, as in ``test_never_weaker.py``."""


def runs(settings, count=RUNS):
    return compiled.simulate_many(scenario(settings), SEED, range(count))


def differing_runs(left, right):
    first, second = runs(left), runs(right)
    return int(np.any([~np.isclose(first[name], second[name], rtol=1e-6) for name in OUTCOMES], axis=0).sum())


def events_before(day, settings, replication):
    log, _ = compiled.run_to_array(scenario(settings), SEED, replication)
    return log[log["time"] < day * 86_400_000].tolist()


def signed_twice(others):
    return both({}, {"us_signature_day": 90}, ALL_SIGN | others)


def never_coming(design):
    return design.settings | OFF_LINE | {"reliability": 0}, alone(design.settings)


SAME = {
    "the US signs with the others": signed_twice({}),
    "the US signs with the others, who are believed": signed_twice({"believed_reliability": 0.745}),
    "the US signs with the others, who promise force": signed_twice({"doctrine.major": "force"}),
    "the US signs with the others, after Britain has left": signed_twice({"state.GBR.withdrawal_day": 30}),
    "the US signs with the others, and is committed": signed_twice(
        {"schedule.c.day": 0, "schedule.c.us.stance": "committed"}
    ),
    "the US signs before the others": both({}, {"us_signature_day": 45}, ALL_SIGN),
    "all sign after the horizon": both({}, {"us_signature_day": 400}, {"signature_day": 400}),
    "an unreliable US signs": both({}, LATE_US, {"reliability.usa": 0}),
    "a withdrawn US signs": both({}, LATE_US, {"state.USA.withdrawal_day": 0}),
    "partners who never come leave Ukraine alone": never_coming,
    "the exponent does nothing to the default army": both({"army_exponent": 0}, {"army_exponent": 1}),
    "Ukraine alone is that of version 13": lambda design: (
        alone(design.settings),
        alone(design.settings) | {"model_version": 13},
    ),
}


@pytest.mark.parametrize("relation", SAME)
def test_the_runs_are_the_same(relation, designs):
    differing = {each.number: differing_runs(*SAME[relation](each)) for each in designs}
    assert {number: count for number, count in differing.items() if count} == {}


def test_the_first_year_does_not_depend_on_the_horizon_if_the_us_signs_after_it(designs):
    for each in designs:
        settings = each.settings | {"us_signature_day": 400}
        for replication in range(4):
            longer = events_before(364, settings | {"scenario.days": 730}, replication)
            assert events_before(364, settings, replication)[1:] == longer[1:], each.number


@pytest.mark.parametrize(
    "change",
    [
        {"state.GBR.withdrawal_day": 120},
        {"schedule.a.day": 120, "schedule.a.reliability": 1},
        {"schedule.a.day": 180, "schedule.a.reliability.usa": 0.1},
        {"schedule.a.day": 120, "schedule.a.us.stance": "committed"},
    ],
)
def test_no_change_before_the_us_signature_is_foreseen(change, designs):
    for each in designs:
        settings = each.settings | {"us_signature_day": 180}
        unchanged, changing = (russia_in(scenario(given)).record for given in (settings, settings | change))
        assert unchanged.tobytes() == changing.tobytes(), each.number
        assert events_before(120, settings, 0) == events_before(120, settings | change, 0), each.number


def gain_on_day_45(settings):
    """Return Russia's gain from a new war on day 45, with its foresight."""
    case = scenario({"abrogation.war_value": 45} | settings)
    in_force = case.world.entry_day <= 45
    stance = STANCES.index(case.world.p.us_initial_stance)
    return gain_from_war(russia_in(case), 45, 0.5 * in_force, in_force, stance)


def test_r37_a_coming_us_signature_tempts_russia_more_than_none_and_most_if_it_is_near(designs):
    """The war is worth so much that the other partners alone cannot make it worthless."""
    for each in designs:
        settings = each.asking(each.states) | {"us.initial_stance": "committed", "abrogation.war_value": 150}
        near, far = (gain_on_day_45(settings | {"us_signature_day": day}) for day in (60, 300))
        assert near > far > gain_on_day_45(settings | {"reliability.usa": 0}), each.number


@pytest.mark.parametrize("coming", [ALL_SIGN, LATE_US, ON_LINE])
def test_r37_no_coming_protection_makes_a_worthless_war_more_attractive(coming, designs):
    worthless = {"war_denial": 1, "reliability": 1}
    for each in designs:
        without = gain_on_day_45(alone(each.settings) | worthless)
        assert gain_on_day_45(each.settings | worthless | coming) <= without + 1e-9, each.number


def test_r29_without_a_response_to_war_russia_values_a_war_as_against_ukraine_alone(designs):
    for each in designs:
        without = gain_on_day_45(each.settings | {"response.to_war": 0})
        assert without == pytest.approx(gain_on_day_45(alone(each.settings))), each.number


def test_r18_every_war_that_russia_starts_hits_a_force_on_the_line(designs):
    eager = ON_LINE | {"framework.deployment.half_life_days": 0, "abrogation.war_value": 150}
    for each in designs:
        columns = runs(each.settings | eager)
        by_russia = np.array(columns["abrogated_by"]) == "Russia"
        assert by_russia.any() and (columns["war_risk"][by_russia] > 0).all(), each.number


def test_r18_no_measure_without_fire_risks_a_war_at_the_top_of_every_range(designs):
    ranges = read_sample({"method": "assumptions"}, "a test")["keys"]
    top = {key: high for key, (_, high) in ranges.items() if key.endswith("war_weight")}
    without_fire = ["air_defence_deployment", "military_support", "reassurance_force_sea", "sanctions"]
    for each in designs:
        peaceful = {
            key.replace("called", "measures.Russia"): without_fire for key in each.settings if "called" in key
        }
        for settings in (alone(each.settings), each.settings | OFF_LINE | peaceful):
            columns = runs(settings | top)
            assert columns["tiers_called"].any() and not columns["war_risk"].any(), each.number


def test_more_reliable_partners_never_tempt_russia_more(designs):
    for each in designs:
        steps = [temptations(each.settings | {"reliability": r}) for r in (0, 0.22, 0.41, 0.745, 1)]
        assert np.diff(steps, axis=0).max() <= TOLERANCE, each.number


def deciding(design, rule):
    return design.asking(design.states) | {design.last + "decision": rule}


def test_r13_in_an_open_war_an_automatic_tier_leaves_each_state_to_decide(designs):
    for each in designs:
        automatic, own = (
            tier_probabilities(scenario(deciding(each, rule)).world).forecasts[-1]
            for rule in ("automatic", "each")
        )
        assert [levels[OPEN_WAR] for levels in automatic] == [levels[OPEN_WAR] for levels in own], each.number
        committed = STANCES.index("committed")
        strengths = [np.prod(forecasts[committed][ATTACK][:2]) for forecasts in (automatic, own)]
        assert strengths[0] >= strengths[1], each.number


def test_r13_an_automatic_tier_draws_in_neither_a_disengaged_us_nor_a_withdrawn_state(designs):
    for each in designs:
        settings = deciding(each, "automatic") | {"reliability": 0.95}
        if len(scenario(settings).framework.tiers) > 1:
            settings |= {each.last + "trigger": "breach", each.last + "opens_hours": 24}
        for absence in (DISENGAGED, {"state.USA.withdrawal_day": 0}):
            columns = runs(settings | absence)
            assert columns["choices_force"].any(), each.number
            assert not (columns["us_force"].any() or columns["us_support"].any()), each.number
        assert runs(settings | FIXED_STANCE | {"us.initial_stance": "conditional"})["us_force"].any()


def test_r13_an_automatic_tier_overrides_neither_a_pledge_nor_neutrality(designs):
    pledged = {"response.fights": 0, "response.fights_usa": 0, "response.fights_no_troops": 0}
    for each in designs:
        columns = runs(deciding(each, "automatic") | pledged)
        assert columns["choices_support"].any() and not columns["choices_force"].any(), each.number
