"""Two descriptions of the same cease-fire give the same runs, and nothing acts before it happens."""

from itertools import product

import numpy as np
import pytest

from environment.data import tables
from environment.frameworks.framework import load_measures
from environment.log import UKRAINE, Event
from environment.outcome_names import without_derived
from environment.parameters import schema
from environment.rules.draws import DAY
from experiments import compiled
from experiments.settings.scenario import resolve, without_partners
from tests.relations.varied_scenarios import (
    ANNOUNCEMENTS,
    PURPOSE,
    RUNS,
    assert_same_log,
    assert_same_runs,
    over_cases,
    varied,
    without_events,
)
from tests.support.absent_partners import is_left_to_ukraine

DEADLINES = (Event.TIER_DELIVERED, Event.WARNING_DELIVERED, Event.DEADLINE_MISSED, Event.DEADLINE_CANCELLED)
WITHOUT_TRUST = {"reply.restraint": 0.0, "us.worth_to_ukraine": 0.0, "abrogation.grievance": 0.0}
"""Settings under which Ukraine's trust in its partners enters no decision."""


def scaled(case, keys, factor):
    return case.with_settings({key: case.scenario.values[key] * factor for key in keys})


def sizes(effect):
    return [f"measures.{name}.{effect}" for name in load_measures()]


def with_measures(case, change, tiers=None):
    """Return a cease-fire with a function applied to the lists of measures against each bound side."""
    keys = [
        f"{tier}.measures.{side}"
        for tier in (case.tiers if tiers is None else tiers)
        for side in case.clauses["binds"]
    ]
    return case.with_clauses({key: change(case.clauses[key]) for key in keys})


def first_time(log, is_wanted):
    return min(log["time"][is_wanted], default=np.inf)


def assert_same_before(time, log, other):
    assert_same_log(log[log["time"] < time], other[other["time"] < time])


@over_cases
def test_the_unit_of_utility_changes_no_decision(number):
    # Prospect theory's curvature has a unit of its own.
    case = varied(number).with_settings({"rules.russia": "types"})
    utilities = [
        key
        for key, spec in schema().items()
        if spec.unit.startswith("utility") and not key.startswith(("measures.", "ladder."))
    ]
    ladder = [
        key for key in schema() if key.startswith("ladder.") and key.endswith((".gain", ".loss", ".exposure"))
    ]
    precisions = [key for key, spec in schema().items() if spec.unit == "per utility"]
    other = scaled(scaled(case, [*utilities, *ladder, "measures.punishment"], 0.5), precisions, 2.0)
    assert_same_runs(case, other, outcomes=("utility_",))
    for (_, totals), (_, halved) in zip(case.runs(), other.runs(), strict=True):
        assert 2.0 * halved["utility_russia"] == pytest.approx(totals["utility_russia"])
        assert 2.0 * halved["utility_ukraine"] == pytest.approx(totals["utility_ukraine"])


@over_cases
def test_the_order_and_the_names_of_measures_and_states_change_nothing(number):
    case = varied(number)
    twins = {"intelligence_sharing": "military_support", "reassurance_force_air": "reassurance_force_land"}
    twins |= {second: first for first, second in twins.items()}
    other = with_measures(case, lambda names: [twins.get(name, name) for name in reversed(names)])
    other = other.with_clauses({f"{tier}.called": case.asked(tier)[::-1] for tier in case.tiers})
    effects = ("denial", "punishment", "cost", "war_weight")
    values = case.scenario.values
    swapped = {
        f"measures.{a}.{effect}": values[f"measures.{b}.{effect}"]
        for a, b in twins.items()
        for effect in effects
    }
    assert_same_runs(case, other.with_settings(swapped))


@over_cases
def test_a_partners_measure_without_effects_changes_nothing(number):
    idle = "air_defence_deployment"
    case = varied(number).with_settings(
        {f"measures.{idle}.{effect}": 0.0 for effect in ("denial", "punishment", "cost")}
    )
    other = with_measures(case, lambda names: sorted({*names, idle}), case.partner_tiers)
    assert_same_runs(case, other)


@over_cases
def test_a_common_factor_equals_the_same_factor_on_each_measure(number):
    case = varied(number)
    effects = ("denial", "punishment", "war_weight")
    other = scaled(case, [key for effect in effects for key in sizes(effect)], 0.5)
    assert_same_runs(case, other.with_settings({f"measures.{effect}": 2.0 for effect in effects}))


@over_cases
def test_the_responders_costs_and_the_earlier_rules_enter_no_decision(number):
    case = varied(number)
    other = scaled(case, sizes("cost"), 0.5).with_settings(
        {"response.by_strength": 0, "beliefs.enough_of_few": 0.05}
    )
    assert_same_runs(case, other, outcomes=("responder_cost",))


@over_cases
def test_the_required_strength_changes_only_the_record_of_deadlines(number):
    case = varied(number)
    other = case.with_clauses({f"{tier}.required_strength": 0.05 for tier in case.tiers})
    assert_same_runs(case, other, events=DEADLINES, outcomes=("deadlines_", "tier_"))


@over_cases
def test_twice_the_strength_with_measures_of_half_the_size_changes_nothing(number):
    few = ("GBR", "FRA", "POL", "EST", "USA")
    strengths = {f"state.{state}.strength": 30 if state == "USA" else 14 for state in few}
    absent = [state.iso3 for state in tables.states() if state.iso3 not in (*few, "UKR")]
    case = varied(number).without("state.")
    case = case.with_settings({f"state.{state}.takes_part": 0 for state in absent} | strengths)
    # States fear the listed risk of a measure, and Ukraine's strength and the force on the line are not scaled.
    case = case.with_settings({"response.war_fear": 0.0, "beliefs.force_that_counts": 0.05})
    case = case.with_clauses({"deployment.on_line": False, "binds": ["Russia"]})
    for tier in case.tiers:
        case = case.with_clauses({f"{tier}.measures.Ukraine": []})
        if "UKR" in case.asked(tier):
            case = case.with_clauses({f"{tier}.called": ["UKR"], f"{tier}.measures.Russia": ["local_action"]})
            case = case.with_clauses({f"{tier}.lead": "UKR"} if f"{tier}.lead" in case.clauses else {})
    halved = [key for effect in ("denial", "punishment", "cost", "war_weight") for key in sizes(effect)]
    other = scaled(case, [key for key in halved if ".local_action." not in key], 0.5)
    other = scaled(other, [*strengths, "beliefs.force_that_counts"], 2)
    assert_same_runs(case, other, outcomes=("response_strength",), numbers="")


@over_cases
def test_deployment_does_not_matter_if_no_measure_needs_forces(number):
    def ready(names):
        return [name for name in names if not load_measures()[name].deployed.value] or ["sanctions"]

    case = with_measures(varied(number), ready).with_clauses({"deployment.on_line": False})
    # The window before an entry into force closes at the pace of deployment (E7).
    case = case.with_settings({"entry.signature_day": 0.0})
    slow, instant = (case.with_clauses({"deployment.half_life_days": days}) for days in (200.0, 0.0))
    assert_same_runs(slow, instant)


@over_cases
def test_a_last_tier_that_nobody_answers_changes_nothing_but_trust_and_fatigue(number):
    case = varied(number).with_settings(WITHOUT_TRUST | {"cohesion.fatigue_per_month": 0.0})
    case = case._replace(
        clauses={key: value for key, value in case.clauses.items() if not key.startswith("tier_4")}
    )
    last, added = case.tiers[-1], f"tier_{len(case.tiers) + 1}"
    tier = {key.replace(last, added): value for key, value in case.clauses.items() if key.startswith(last)}
    tier = {key: value for key, value in tier.items() if not key.endswith((".lead", ".quorum"))}
    tier |= {f"{added}.called": ["usa", "coalition"], f"{added}.decision": "each"}
    other = case.with_clauses(tier).with_settings({f"reliability.{added}": 0.0})
    for (log, totals), (other_log, other_totals) in zip(case.runs(), other.runs(), strict=True):
        assert_same_log(log, other_log[other_log["tier"] != len(other.tiers)])
        assert other_totals["utility_russia"] == pytest.approx(totals["utility_russia"])


@over_cases
def test_binding_ukraine_changes_nothing_before_a_case_against_it(number):
    case = varied(number).with_settings({"rules.ukraine": "persist"})
    free = case.with_clauses({"binds": ["Russia"]} | {f"{tier}.measures.Ukraine": [] for tier in case.tiers})
    # With a measure that needs forces, a forecast would replace the Beta belief about Ukraine's own tier.
    measures = ["local_action", "coordinated_strikes", "support_suspension"]
    bound = case.with_clauses(
        {"binds": ["Russia", "Ukraine"]} | {f"{tier}.measures.Ukraine": measures for tier in case.tiers}
    )
    for (log, _), (other, _) in zip(free.runs(), bound.runs(), strict=True):
        accused = first_time(other, (other["event"] == Event.CASE_OPENED) & (other["actor"] == UKRAINE))
        assert_same_before(accused, log, other)


@over_cases
def test_a_scheduled_change_to_the_present_value_changes_nothing(number):
    case = varied(number)
    change = {
        "day": 30,
        "public": 1 - number % 3 // 2,
        "reliability.coalition": case.settings["reliability.coalition"],
    }
    other = case.with_settings({f"schedule.a.{key}": value for key, value in change.items()})
    assert_same_runs(case, other, events=ANNOUNCEMENTS)


@over_cases
def test_a_change_on_the_first_day_equals_a_setting(number):
    case = (
        varied(number)
        .without("state.")
        .with_settings({"us.changes_per_year": 0.0, "us.returns_per_year": 0.0})
    )
    leaver = ("GBR", "USA", "FRA")[number % 3]
    settings = {f"state.{leaver}.takes_part": 0, "reliability.coalition": 0.6}
    changes = {
        f"state.{leaver}.withdrawal_day": 0,
        "schedule.a.day": 0,
        "schedule.a.reliability.coalition": 0.6,
    }
    if leaver != "USA":
        settings["us.initial_stance"] = changes["schedule.a.us.stance"] = "committed"
    assert_same_runs(
        case.with_settings(settings),
        case.with_settings(changes),
        events=(*ANNOUNCEMENTS, Event.STANCE_CHANGES, Event.CEASEFIRE_BEGINS),
    )


@over_cases
def test_a_hidden_change_has_no_effect_before_a_partner_is_asked(number):
    case = varied(number)
    other = case.with_settings({"schedule.a.day": 15, "schedule.a.public": 0, "schedule.a.reliability": 0.02})
    for (log, _), (other_log, _) in zip(case.runs(), other.runs(), strict=True):
        asked = first_time(log, (log["event"] == Event.OPTION_CHOSEN) & (log["time"] >= 15 * DAY))
        assert_same_before(
            asked, without_events(log, ANNOUNCEMENTS), without_events(other_log, ANNOUNCEMENTS)
        )


@over_cases
def test_a_shorter_horizon_gives_the_beginning_of_the_log(number):
    case = varied(number)
    shorter = case.with_settings({"scenario.days": 37.5})
    for (log, _), (other, _) in zip(case.runs(), shorter.runs(), strict=True):
        assert_same_before(37.5 * DAY, log[1:], other[1:])


@over_cases
def test_a_run_in_a_batch_equals_the_same_run_alone(number):
    case = varied(number)
    batch = compiled.simulate_many(case.scenario, PURPOSE, range(RUNS))
    for replication, (_, totals) in enumerate(case.runs()):
        stored = without_derived(totals)
        assert {name: batch[name][replication] for name in stored} == stored


@over_cases
def test_a_scenario_that_counts_as_ukraine_alone_has_the_runs_of_its_baseline(number):
    # The baseline resets cohesion, which selects Ukraine's random number but leaves its probability unchanged.
    settings = varied(number).without("reliability.", "doctrine.", "conduct.", "cohesion.").settings
    settings |= {"opportunities.ukraine_per_day": 0.08}
    both_sides = {
        "framework.binds": "Russia,Ukraine",
        "framework.tier_1.measures.Ukraine": "support_suspension",
    }
    plans = [("ukraine-acts", {}), ("ukraine-acts", both_sides), ("multi-tier", {}), ("two-sided", {})]
    scenarios = [
        resolve(framework, settings=settings | clauses | {"reliability": reliability})
        for (framework, clauses), reliability in product(plans, [0, 0.9])
    ]
    alone = [*filter(is_left_to_ukraine, scenarios)]
    assert alone
    for scenario in alone:
        own = compiled.simulate_many(scenario, PURPOSE, range(RUNS))
        baseline = compiled.simulate_many(without_partners(scenario), PURPOSE, range(RUNS))
        for outcome in ("days_survived", "violence", "violations_5"):
            assert np.array_equal(own[outcome], baseline[outcome]), outcome
