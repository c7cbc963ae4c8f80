"""Scenarios that describe the same guarantee in different ways give the same runs."""

import numpy as np
import pytest

from environment.forces import ON_THE_LINE
from environment.frameworks import framework as frameworks
from environment.parameters import schema
from experiments.compiled import simulate_many
from tests.relations.designs import (
    COALITION,
    FIXED_STANCE,
    NO_FORESIGHT,
    TIRELESS,
    absent,
    alone,
    design,
    scenario,
)
from tests.relations.pairs import (
    EMPTY,
    EXCUSES,
    GROWTH,
    MEAN_OVER_TIERS,
    PLANNED_DECISIONS,
    SOLIDARITY,
    STEPWISE_DEPLOYMENT,
    SUBSTANTIAL_FORCE,
    UNBOUND_US,
    WITHOUT_EFFECT,
    both,
    excused,
    with_measure,
    with_new_state,
)
from tests.support.command_line import ROOT

RUNS, SEED = 12, 11
OUTCOMES = ("days_survived", "violence", "violations_4", "violations_5", "violations_retaliation", "war_risk")
ALIKE = {  # states then differ only in strength, and act together
    **dict.fromkeys(("cohesion.will", "cohesion.exposure", "cohesion.solidarity"), 0),
    **dict.fromkeys(("response.preagreed_mean_hours", "response.adhoc_mean_hours"), 0),
    **dict.fromkeys(
        ("cohesion.in_step", "cohesion.in_step_adhoc", "response.fights", "response.fights_usa"), 1
    ),
}
NO_NEW_WAR = {"response.to_war": 0, "abrogation.war_value": 0}
OFF_LINE = {"framework.deployment.on_line": False}


def differing_runs(left, right):
    """Return the number of runs whose outcomes differ between two sets of settings."""
    first, second = (simulate_many(scenario(settings), SEED, range(RUNS)) for settings in (left, right))
    return int(np.any([~np.isclose(first[name], second[name], rtol=1e-6) for name in OUTCOMES], axis=0).sum())


def reversed_names(design):
    return design.asking(design.states), design.asking(design.states[::-1])


def renamed_state(design):
    common = ALIKE | {"state.AUS.strength": 26}
    return design.asking(["GBR"]) | common, design.asking(["AUS"]) | common


def split_state(design):
    common = ALIKE | {"war.per_exchange": 0}  # a substantial force exchanges fire with its first half
    halves = {"state.GBR.strength": 13, "state.FRA.strength": 13}
    return design.asking(["GBR"]) | common | absent(["FRA"]), design.asking(["GBR", "FRA"]) | common | halves


def absent_us(design):
    return tuple(design.asking(design.states, us) | absent(["USA"]) for us in (True, False))


def ukraine_among_partners(design):
    return design.asking(design.states), design.asking([*design.states, "UKR"])


def like_ukraine_alone(change):
    return lambda design: (design.settings | change, alone(design.settings | change))


def with_new_tier(hours, measures):
    def pair(design):
        clauses = frameworks.to_mapping(scenario(design.settings).framework)
        number = int(design.last[-2])
        tier = dict(clauses[f"tier_{number}"], name="Another tier")
        timing = {"opens_hours": hours, "expected_hours": hours + 24, "deadline_hours": hours + 48}
        tier |= {key: tier[key] | {"value": value} for key, value in timing.items()}
        tier["measures"] = {"Russia": tier["measures"]["Russia"] | {"value": measures}}
        common = alone(design.settings) | WITHOUT_EFFECT | TIRELESS | NO_NEW_WAR
        return common | {"framework": clauses}, common | {"framework": clauses | {f"tier_{number + 1}": tier}}

    return pair


def land_force(factor):
    fields = "denial", "punishment", "cost", "war_weight"
    keys = [*(f"measures.reassurance_force_land.{field}" for field in fields), *ON_THE_LINE]
    return {key: factor * float(schema()[key].value) for key in keys}


def without_land_force(design):
    tier = "framework.tier_2."
    others = [name for name in design.measures(tier) if name != "reassurance_force_land"]
    common = design.settings | OFF_LINE
    return common | {"troops": 0}, common | {tier + "measures.Russia": others}


def in_other_units(design):
    common = design.settings | {"abrogation.war_value": 45, "reply.harm": 0}
    values = scenario(common).values
    factors = {
        key: 0.5 if spec.unit == "per utility" else 2.0
        for key, spec in schema().items()
        if "utility" in spec.unit
    }
    return common, common | {key: factor * float(values[key]) for key, factor in factors.items()}


def tiny_quorum(design):
    settings = design.asking(design.states)
    return settings, settings | {design.last + "decision": "quorum", design.last + "quorum": 0.001}


def leading_only_itself(design):
    settings = design.asking(["GBR"], us=False)
    return settings, settings | {design.last + "decision": "lead", design.last + "lead": "GBR"}


DECLINING = {"conduct.lesser": "decline", "conduct.major": "decline"}
UNBELIEVED = {"doctrine.major": "force", "doctrine.credibility": 0, "conduct.major": "each"}
SAME = {
    "the order of names does not matter": reversed_names,
    "renaming a state changes nothing": renamed_state,
    "splitting a state into halves that act together changes nothing": split_state,
    "asking an absent state changes nothing": with_new_state({"takes_part": 0}),
    "asking a state that never responds changes nothing": excused(
        with_new_state({"reliability": 0}), SOLIDARITY
    ),
    "an absent US that is asked equals one that is not": absent_us,
    "Ukraine delivers no measure of its partners": excused(
        ukraine_among_partners, SOLIDARITY, STEPWISE_DEPLOYMENT
    ),
    "partners do not deliver local action": with_measure("local_action"),
    "a tier that never opens equals no tier": excused(
        with_new_tier(600, ["coordinated_strikes"]), MEAN_OVER_TIERS
    ),
    "a tier whose measures do nothing equals no tier": excused(  # it is due at the review after 120 hours
        with_new_tier(96, [EMPTY]),
        MEAN_OVER_TIERS,
        SUBSTANTIAL_FORCE,
        GROWTH,
        STEPWISE_DEPLOYMENT,
        PLANNED_DECISIONS,
    ),
    "a measure that does nothing changes nothing": with_measure(EMPTY),
    "troops scales the land force": both({"troops": 45_000}, land_force(2)),
    "no troops equals no land force": without_land_force,
    "guarantee_years sets the term": both({"guarantee_years": 0.5}, {"entry.term_days": 365.2425 / 2}),
    "signature_day equals days after a signature": both(
        {"signature_day": 90}, {"framework.entry.condition": "signature", "framework.entry.days": 90}
    ),
    "army scales the rate of halting": both(
        {"army": 600_000}, {"scale.halting.by_ukraine": 0.86}, {"army_exponent": 0}
    ),
    "army_exponent equals war_denial": both(
        {"army_exponent": 1}, {"army_exponent": 0, "war_denial": 1 - 0.882353}, {"army": 1_000_000}
    ),
    "reliability 0 equals Ukraine alone": like_ukraine_alone({"reliability": 0} | OFF_LINE),
    "always declining equals reliability 0": excused(
        both(DECLINING, {"reliability": 0}, FIXED_STANCE | {"beliefs.credibility": 0}), UNBOUND_US
    ),
    "a punishment that nobody expects changes nothing": both(
        {"measures.punishment": 5}, {}, {"beliefs.credibility": 0}
    ),
    "a promise that nobody believes or follows changes nothing": excused(
        both(UNBELIEVED, {}), SUBSTANTIAL_FORCE
    ),
    "no partner taking part equals Ukraine alone": like_ukraine_alone(absent([*COALITION, "USA"])),
    "a term of 0 equals Ukraine alone": like_ukraine_alone({"guarantee_years": 0, "signature_day": 90}),
    "an unforeseen signature after the run equals Ukraine alone": like_ukraine_alone(
        {"signature_day": 400} | NO_FORESIGHT
    ),
    "an unforeseen expiry after the run changes nothing": both({"guarantee_years": 2}, {}, NO_FORESIGHT),
    "the unit of utility does not matter": in_other_units,
    "a withdrawal on day 0 equals absence": both({"state.GBR.withdrawal_day": 0}, absent(["GBR"])),
    "a US withdrawal on day 0 equals absence": both({"state.USA.withdrawal_day": 0}, absent(["USA"])),
    "a reliability from day 0 equals one from the start": both(
        {"schedule.a.day": 0, "schedule.a.reliability": 0.6}, {"reliability": 0.6}
    ),
    "a stance from day 0 equals one from the start": both(
        {"schedule.a.day": 0, "schedule.a.us.stance": "committed"},
        {"us.initial_stance": "committed"},
        FIXED_STANCE,
    ),
    "a scheduled change to the same value changes nothing": both(
        {"schedule.a.day": 60, "schedule.a.reliability": 0.6}, {}, {"reliability": 0.6}
    ),
    "a tiny quorum equals each for itself": tiny_quorum,
    "a state that leads only itself decides for itself": leading_only_itself,
    "the settings of earlier rules change nothing": both(
        {"response.by_strength": 0, "beliefs.enough_of_few": 0.1}, {}
    ),
}


@pytest.mark.parametrize("relation", SAME)
def test_the_runs_are_the_same(relation, designs):
    differences = {each.number: differing_runs(*SAME[relation](each)) for each in designs}
    assert {number: count for number, count in differences.items() if count} == {}


@pytest.mark.slow
def test_the_comparison_detects_the_earlier_rules():
    asked, not_asked = (settings | {"response.by_measure": 0} for settings in absent_us(design(0)))
    assert differing_runs(asked, not_asked) > 0
    assert differing_runs(*absent_us(design(0))) == 0


@pytest.mark.parametrize("excuse", EXCUSES, ids=lambda excuse: next(iter(excuse.off)))
def test_the_model_description_states_every_excuse(excuse):
    assert excuse.statement in " ".join((ROOT / "docs/explanation/ODD.md").read_text("utf-8").split())
