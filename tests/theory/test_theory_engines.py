"""Check both engines against analytical results, in scenarios simplified until those results apply.

The ``theory_*.py`` modules define the checks. Each must pass with the correct value and fail if an error is planted in
either direction. Deterministic thresholds detect a 2% error. Frequencies must agree within four standard errors, and
`Oracle.sees` is the error that equals eight (missed with p < 1e-4); in the tests marked ``verification`` it is 2%.

Two results are only partly covered. T16's cascade cannot occur, because Ukraine's retaliation triggers no further
violations. T13 assumes equal weights, so it is checked on the twelve equal states, and on all 35 by convolution.
"""

from __future__ import annotations

import numpy as np
import pytest

from environment.frameworks.framework import load_measures
from environment.log import Event, lines
from experiments import compiled as engine
from experiments.compose import compose
from tests.support.scripted_runs import ONE_TIER
from tests.support.tiers import long_except
from tests.theory.theory_cohesion import COHESION
from tests.theory.theory_loopholes import LOOPHOLES, seen_unalike, two_deniable, two_levels
from tests.theory.theory_measures import first_choice, many
from tests.theory.theory_races import RACES
from tests.theory.theory_rates import RATES
from tests.theory.theory_reports import ALARMS, REPORTS, SUCCESS, VAGUE, reported
from tests.theory.theory_thresholds import CALCULATING, SANCTIONS, THRESHOLDS
from tests.theory.theory_worlds import BAND, ERROR, POWER, SEED, Found, Oracle, World, ladder, tier

EXACT = (*THRESHOLDS, *LOOPHOLES)
COUNTED = (*COHESION, *RACES, *RATES, *REPORTS)
ORACLES = (*EXACT, *COUNTED)
CHEAP = [
    o for o in COUNTED if o.name in ("T13-quorum-0.33", "T9-slices-3", "background", "logit", "T16-reply")
]
BOTH_WAYS = (1, -1)
MESA_DAYS = 60
"""Longest run of the Mesa engine here."""
BY_STRENGTH = {"response.by_strength": 1, "measures.punishment": 232 / 26, "measures.denial": 232 / 26}
"""The rule of version 12, with measures that make up for Britain's having 26 of the coalition's 232 points."""
BY_MEASURE = {
    "response.by_measure": 1,
    "beliefs.force_that_counts": 0.05,
    "measures.punishment": 332 / 26,
    "measures.denial": 332 / 26,
    **{
        f"measures.{name}.{effect}": getattr(measure, effect).value * 232 / 332
        for name, measure in load_measures().items()
        for effect in ("punishment", "denial")
        if not measure.sized_with_us.value
    },
}
"""The default rule, with measures that make up for Britain's share of the 332 or 232 points of their size."""
OF_BETA_BELIEF = "T12-run"
"""The one threshold that is about the earlier rule's learning, which trust in a forecast replaces."""
THRESHOLDS = [
    pytest.param(oracle, rule, id=f"{oracle.name}-{name}")
    for name, rule in {"full effect": {}, "by strength": BY_STRENGTH, "by measure": BY_MEASURE}.items()
    for oracle in EXACT
    if len(oracle.worlds) == 2 and (oracle.name, rule) != (OF_BETA_BELIEF, BY_MEASURE)
]


def names(oracle: Oracle) -> str:
    return oracle.name


def holds(found: Found, theory: float) -> bool:
    """Whether a measurement agrees with a closed form, within its band."""
    return bool(abs(found.value / theory - 1) <= BAND * found.error)


def check(oracle: Oracle, size: int, sees: float) -> None:
    """Assert that the simulation agrees with theory, and has the power to reject a relative error of `sees`."""
    found = oracle.measure(size, 0.0)
    assert POWER * found.error <= sees * 1.0001, f"{oracle.name} sees {POWER * found.error:.3f} only"
    assert holds(found, oracle.theory), (oracle.name, found, oracle.theory)
    for sign in BOTH_WAYS:
        assert not holds(found, oracle.theory * (1 + sign * sees)), f"an error of {sign * sees} is not seen"


def check_planted(oracle: Oracle, size: int, sees: float) -> None:
    """Assert that the check fails when the settings shift the simulated quantity by `sees` in either direction."""
    for sign in BOTH_WAYS:
        found = oracle.measure(size, sign * sees)
        assert not holds(found, oracle.theory), f"an error of {sign * sees} in the engine is not seen"
        assert found.value / oracle.theory - 1 == pytest.approx(sign * sees, abs=BAND * found.error + 1e-3)


def test_every_check_has_a_unique_name_and_a_description():
    assert len({oracle.name for oracle in ORACLES}) == len(ORACLES) >= 30
    for oracle in ORACLES:
        assert oracle.says.endswith("."), oracle.name
        assert oracle.sees >= ERROR, oracle.name
        assert oracle.worlds, oracle.name


@pytest.mark.slow_cases(9)
@pytest.mark.slow
@pytest.mark.parametrize("oracle", long_except(ORACLES, *EXACT, *CHEAP), ids=names)
def test_the_engine_matches_the_closed_form_with_enough_power(oracle):
    check(oracle, oracle.quick, oracle.sees)


@pytest.mark.slow
@pytest.mark.slow_cases(3)
@pytest.mark.parametrize("oracle", EXACT, ids=names)
def test_a_planted_two_percent_error_in_a_threshold_is_detected(oracle):
    check_planted(oracle, oracle.quick, ERROR)


@pytest.mark.verification
@pytest.mark.parametrize("oracle", COUNTED, ids=names)
def test_the_engine_matches_the_closed_form_within_two_percent_at_full_size(oracle):
    check(oracle, oracle.full, ERROR)


@pytest.mark.verification
@pytest.mark.parametrize("oracle", [o for o in COUNTED if o.planted], ids=names)
def test_a_planted_two_percent_error_is_detected_at_full_size(oracle):
    check_planted(oracle, oracle.full, ERROR)


@pytest.mark.slow_cases(12)
@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("oracle", ORACLES, ids=names)
def test_both_engines_give_identical_logs_in_the_simplified_scenarios(oracle):
    for world in oracle.worlds:
        days = float(world.settings.get("scenario.days", 365))
        for replication in (0, 1):
            scenario = world.scenario(scenario__days=min(days, MESA_DAYS))
            model = compose(scenario, SEED, replication)
            outcomes = model.run()
            rows, found = engine.run(scenario, SEED, replication)
            assert list(lines(rows)) == list(lines(model.log))
            assert found == outcomes
            assert len(rows) > 2, "something must happen"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("oracle", "rule"), THRESHOLDS)
def test_the_mesa_engine_changes_its_choice_within_two_percent_of_a_threshold(oracle, rule):
    choices = []
    for world in oracle.worlds:
        model = compose(world.but(rule).scenario(), SEED, 0)
        model.run()
        choices.append(first_choice(model.log))
    assert choices[0] != choices[1], "the choice is the same 2% below and 2% above the threshold"


def test_better_detection_of_minor_fire_raises_violence():
    """Russia switches to more severe violations (Baliga, Bueno de Mesquita and Wolitzky 2020)."""
    world = two_deniable(0.5)
    blind, keen = (
        many(world.but({"ladder.harassing_fire.detectability": d}), 200)["violence"] for d in (0.3, 0.7)
    )
    assert (keen >= blind).all()
    assert keen.mean() > 1.5 * blind.mean()


def test_better_detection_of_severe_violations_lowers_violence():
    """Russia switches to the less severe level."""
    world = seen_unalike(0.5, 0.8).but({"ladder.harassing_fire.detectability": 0.2})
    blind, keen = (
        many(world.but({"ladder.sustained_shelling.detectability": d}), 200)["violence"] for d in (0.3, 0.7)
    )
    assert (keen <= blind).all()
    assert keen.mean() < 0.75 * blind.mean()


@pytest.mark.slow
def test_fewer_false_alarms_bring_fewer_false_responses():
    many_alarms, few = (
        many(reported(SUCCESS, VAGUE, rate, 0.0), 20)["false_responses"] for rate in (ALARMS, ALARMS / 5)
    )
    assert (few < many_alarms).all()
    assert few.sum() / many_alarms.sum() == pytest.approx(0.2, rel=0.1)


@pytest.mark.slow
def test_a_deterred_violator_always_stays_below_the_tiers_trigger():
    """T9 (salami tactics): a tier for major attacks is never triggered."""
    held, free = (
        many(two_levels(0.6).but({"reliability.tier_1": b, "scenario.days": 60}), 200) for b in (0.62, 0.1)
    )
    assert held["violations_4"].sum() == held["violations_ordered"].sum() > 1500
    assert held["tier_1_called"].sum() == 0
    assert free["violations_4"].sum() == 0
    assert free["tier_1_called"].sum() > 0


def test_a_violator_can_stop_just_before_a_certain_response():
    """Russia plans to stop just before the tier is due (R19), so the engine must allow it."""
    gains = ladder("gain", 0, 0.01, 0, 0, 0)
    rung = tier(1, "persist", 24, SANCTIONS, deadline_hours=48)
    world = World(ONE_TIER, CALCULATING | rung | gains | {"reliability.tier_1": 1, "scenario.days": 30})
    columns = many(world, 50)
    assert columns["violations_2"].sum() > 1000
    assert np.mean(columns["utility_russia"]) >= 0
    assert columns["tier_1_called"].sum() == 0


@pytest.mark.slow
def test_war_in_a_race_starts_when_the_response_arrives():
    """T17: the event log must show an arrival after 72 hours, during the attack."""
    world = next(o for o in RACES if o.name == "T17-72h").worlds[0]
    wars = 0
    for replication in range(60):
        rows, outcomes = engine.run(world.scenario(), SEED, replication)
        fire = [r for r in rows if r.event == Event.EXCHANGE]
        assert (outcomes["ending"] == "direct_war") == bool(fire)
        for row in fire:
            wars += 1
            assert row.time > 72 * 3_600_000
            assert [r.tier for r in rows if r.event == Event.TIER_DELIVERED and r.time == row.time] == [2]
            assert not any(r.event == Event.HALTED for r in rows)
    assert wars > 2
