"""Test the reduced scenario of the exact solver: discretisation, discounting, state keys and solved policies."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import cache
from typing import Any

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy.integrate import quad

from agents.reasoning.policy import SUFFIX, case_key, load, mixed, save, sector_key, tier_key
from agents.russia import Solved
from ceasefire.solvers.exact import iteration, joint
from ceasefire.solvers.exact.solution import as_arrays
from environment.engine.compiled_scenario import RUSSIA
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.log import ENDINGS, FIRST_STATE, Event, Row, lines
from environment.parameters import level_names
from environment.rules.draws import DAY, HOUR, in_grains, in_points, lasting, milliseconds
from environment.rules.slow import discounted, discounted_hours
from environment.state import CONFIRMED, FREE, VERIFYING, WAITING
from experiments import compiled as engine
from experiments.compose import compose
from experiments.settings.reduced import HOURS_IN_TICK, reduced
from experiments.settings.scenario import Scenario, resolve
from tests.support.scripted_runs import ONE_TIER
from tests.support.tiers import long_except

YEAR = 365.0 * 24.0
SEED, REPLICATIONS = 3, range(3)
BUSY: dict[str, Any] = {"opportunities.russia_per_day": 0.1, "choice.precision_russia": 0.03}
"""Nearly random choices and frequent opportunities, so that tiers are called."""
SHIPPED = frameworks.shipped()
FEW: dict[str, Any] = {
    "verification.attempts": 1,
    "opportunities.value_points": 1,
    "readiness.initial": 1.0,
    "readiness.grain": 1.0,
    "cohesion.fatigue_highest": 0.0,
}
"""Settings that shrink the state space, so that a three-tier framework is solved in seconds."""
TOLERANCE = 2.0  # units of utility; these tests need a policy, not a good one


@pytest.fixture(scope="module")
def solved_scenario(tmp_path_factory):
    """Return a function that builds a framework's reduced scenario, with Russia following the solved policy."""

    @cache
    def solved(framework: str) -> Scenario:
        small, path = reduced(framework, FEW), tmp_path_factory.mktemp("policy") / f"{framework}.npz"
        states = joint.build(small.world, compose(small, keep_log=False).parties.responders)
        save(as_arrays(states, iteration.iterate(states, TOLERANCE).policy), path)
        return resolve(framework, "reduced", {**small.settings, "rules.russia": str(path)}, 730.0)

    return solved


TICKS = st.sampled_from([2, 1000, HOUR, 5 * HOUR, DAY]) | st.integers(2, DAY)


@pytest.mark.slow
@settings(deadline=None)
@given(st.floats(0.0, 1e5), TICKS)
def test_a_duration_is_rounded_up_once_to_whole_ticks_and_lasts_at_least_one(hours, tick):
    found, exact = int(lasting(hours, tick)), int(milliseconds(hours))
    assert found % tick == 0
    assert exact <= found < exact + tick
    assert lasting(hours, 1) == exact


def test_a_duration_of_whole_ticks_stays_as_it_is():
    assert [int(lasting(24.0 * n, DAY)) for n in (1, 2, 30)] == [DAY, 2 * DAY, 30 * DAY]
    assert int(lasting(24.0 + 1e-6, DAY)) == 2 * DAY
    assert int(lasting(0.0, DAY)) == DAY


@pytest.mark.slow
@settings(deadline=None)
@given(st.floats(0.0, 5.0), st.floats(0.01, 2.0))
def test_stochastic_rounding_preserves_the_mean(value, grain):
    low, high = in_grains(value, grain, 1.0 - 1e-12), in_grains(value, grain, 0.0)
    for found in (low, high):
        assert math.isclose(found / grain, round(found / grain), abs_tol=1e-9)
    assert low <= value + 1e-8 * grain and high >= value - 1e-8 * grain and high - low <= grain * (1 + 1e-9)
    chance = _jump(lambda u: in_grains(value, grain, u) == high) if high > low else 0.0
    assert low + (high - low) * chance == pytest.approx(value, abs=1e-8 * grain)
    assert in_grains(value, 0.0, 0.3) == value


def _jump(up: Callable[[float], bool]) -> float:
    """Return the point in [0, 1] at which `up` turns false, found by bisection."""
    low, high = 0.0, 1.0
    for _ in range(50):
        middle = (low + high) / 2.0
        low, high = (middle, high) if up(middle) else (low, middle)
    return low


def test_stochastic_rounding_keeps_grid_values_despite_floating_point_error():
    for count in range(40):
        for u in (0.0, 1e-12, 0.5, 1.0 - 1e-12):
            assert in_grains(0.1 * count, 0.1, u) == pytest.approx(0.1 * count, abs=1e-12)


@pytest.mark.slow
@settings(deadline=None)
@given(st.floats(0.0, 1.0, exclude_max=True), st.integers(1, 99))
def test_discretised_uniforms_are_midpoints_of_equal_intervals(u, points):
    found = in_points(u, points)
    part = found * points - 0.5
    assert math.isclose(part, round(part), abs_tol=1e-9) and 0 <= round(part) < points
    assert abs(found - u) <= 0.5 / points + 1e-12
    assert in_points(u, 0) == u


RATES = st.floats(1e-3, 10.0)


@settings(deadline=None)
@given(st.floats(-100, 100), st.floats(0.0, 50.0), RATES, st.floats(0.0, 50.0))
def test_r31_discounting_compounds_over_time(amount, years, rate, more):
    assert discounted(amount, 0.0, years) == amount
    assert discounted(amount, rate, 0.0) == amount
    later = discounted(discounted(amount, rate, years), rate, more)
    assert later == pytest.approx(discounted(amount, rate, years + more), rel=1e-9, abs=1e-300)


@settings(deadline=None, max_examples=50)
@given(st.floats(0.0, 5000.0), RATES, st.floats(0.0, 10.0))
def test_a_flow_is_discounted_by_its_integral(hours, rate, began):
    years = began + hours / YEAR  # at its end
    exact, _ = quad(lambda t: math.exp(-rate * (began + t / YEAR)), 0.0, hours, epsabs=0.0)
    assert discounted_hours(hours, rate, years) == pytest.approx(exact, rel=1e-8)
    assert discounted_hours(hours, 0.0, years) == hours
    assert discounted_hours(1000.0, 1e-9, 5.0) == pytest.approx(1000.0, rel=1e-7), "a rate that vanishes"


@cache
def scenario(framework: str, **others: Any) -> Scenario:
    changes = BUSY | {k.replace("__", "."): v for k, v in others.items()}
    return resolve(framework, "reduced", changes, 365.0)


def run(given: Scenario, replication: int) -> tuple[list[Row], dict[str, Any]]:
    return engine.run(given, SEED, replication)


@pytest.mark.slow
@pytest.mark.parametrize("framework", long_except(SHIPPED, "multi-tier", "two-sided"))
def test_engines_agree_on_the_reduced_scenario(framework):
    events: set[int] = set()
    for replication in REPLICATIONS:
        model = compose(scenario(framework), SEED, replication)
        rows, outcomes = run(scenario(framework), replication)
        assert model.run() == outcomes and model.log == rows
        events |= {row.event for row in rows}
    wanted = {Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES, Event.REVIEW, Event.HALTED}
    if framework in ("multi-tier", "two-sided"):
        wanted |= {Event.TIER_DELIVERED, Event.RESPONSE_FAILED}
    assert wanted <= events


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", ["multi-tier", "article-5", "observe-only"])
def test_all_events_fall_on_whole_days(framework):
    for replication in (0, 2, 5):  # long runs; the last collapses under monitoring only
        rows = run(scenario(framework), replication)[0]
        assert len(rows) > 400
        assert [row for row in rows if row.time % DAY] == []
    assert any(row.time % DAY for row in run(scenario(framework, time__tick_hours=0.0), 0)[0])


def test_a_delivery_at_the_instant_of_a_daily_review_is_reviewed_with_it():
    together = 0
    for replication in REPLICATIONS:
        rows = run(scenario("multi-tier"), replication)[0]
        reviews = [(row.time, row.actor, row.sector) for row in rows if row.event == Event.REVIEW]
        assert len(reviews) == len(set(reviews))
        delivered = {row.time for row in rows if row.event == Event.TIER_DELIVERED}
        together += sum(time in delivered for time, *_ in reviews)
    assert together > 3


def test_russia_has_opportunities_in_two_sectors_but_violates_in_one_at_a_time():
    places = set()
    for replication in REPLICATIONS:
        rows = run(scenario("observe-only"), replication)[0]
        places |= {row.sector for row in rows if row.event == Event.OPPORTUNITY}
        assert max(_at_once(rows)) == 1
    world = scenario("observe-only").world
    first = world.p.opportunities_first_sector - 1
    assert places == {first, first + 1}
    free = scenario("observe-only", opportunities__at_once=10)
    assert max(max(_at_once(run(free, r)[0])) for r in REPLICATIONS) == 2


def _at_once(rows: list[Row]) -> Iterator[int]:
    """Yield the number of sectors with a Russian violation after each event."""
    going: set[int] = set()
    for row in rows:
        if row.actor == RUSSIA and row.event == Event.VIOLATION_BEGINS:
            going.add(row.sector)
        if row.actor == RUSSIA and row.event in (Event.VIOLATION_ENDS, Event.HALTED):
            going.discard(row.sector)
        yield len(going)


def _answers(given: Scenario) -> list[set[float]]:
    """Return the set of decisions made by coalition states at each call of a tier."""
    calls: dict[tuple[int, ...], set[float]] = defaultdict(set)
    others = (given.world.usa, given.world.ukraine_state)
    for replication in REPLICATIONS:
        for row in run(given, replication)[0]:
            if row.event == Event.RESPONSE_DECIDED and row.actor - FIRST_STATE not in others:
                calls[(replication, row.time, row.case, row.tier)].add(row.x)
    return list(calls.values())


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "article-5"])
def test_perfectly_correlated_states_make_the_same_decision(framework):
    found = _answers(scenario(framework))
    assert all(len(answers) == 1 for answers in found)
    assert {0.0, 1.0} == set().union(*found)
    assert any(len(answers) == 2 for answers in _answers(scenario(framework, cohesion__in_step=0)))


def _slow_states(given: Scenario) -> tuple[set[float], set[float]]:
    """Return all values that Russian readiness and shared fatigue take in several runs."""
    readiness, fatigue = set(), set()
    for replication in REPLICATIONS:
        model = compose(given, SEED, replication)
        while not model.over:
            model.run_for(HOURS_IN_TICK)
            readiness.add(model.state.readiness[RUSSIA])
            fatigue.add(model.state.fatigue)
    return readiness, fatigue


@pytest.mark.slow
def test_readiness_and_fatigue_stay_on_their_grids():
    grains = {"readiness__grain": 0.25, "cohesion__fatigue_grain": 0.25, "cohesion__fatigue_highest": 0.5}
    grains["cohesion__fatigue_per_delivery"] = 0.25  # so that deliveries reach the ceiling
    readiness, fatigue = _slow_states(scenario("multi-tier", **grains))
    assert readiness <= {0.0, 0.25, 0.5, 0.75, 1.0} and len(readiness) >= 3
    assert fatigue == {0.0, 0.25, 0.5}


@pytest.mark.slow
def test_without_grids_readiness_is_continuous_and_shared_fatigue_is_zero():
    readiness, fatigue = _slow_states(
        scenario("multi-tier", readiness__grain=0.0, cohesion__fatigue_grain=0.0)
    )
    assert len(readiness) > 50
    assert fatigue == {0.0}


RATE = 2.0
SCRIPTED: dict[str, Any] = {
    "rules__russia": "persist",
    "opportunities__russia_per_day": 0.0,
    "script__level": 5,
    "script__window_hours": 2000.0,
    "halting__by_ukraine": 0.0,
    "endings__collapse_hours": 1440.0,
    **{f"ladder__{level}__exposure": 0.0 for level in level_names()},
    "ladder__expanded_attack__forgone": 0.5,
    "payoff__peace_russia": 7.0,
    "payoff__collapse": 11.0,
    "payoff__discount_per_year": RATE,
    "war__per_exchange": 0.0,
}
"""Settings for one major attack that lasts until partners halt it or 60 days have passed."""


def worth(amount: float, time: int) -> float:
    return amount * math.exp(-RATE * time / HOUR / YEAR)


@pytest.mark.parametrize("framework", ["multi-tier", "observe-only"])
def test_utility_equals_the_discounted_payoffs_in_the_log(framework):
    given = scenario(framework, **SCRIPTED)
    ladder, punishment, paid = given.world.level, given.world.tiers.punishment[RUSSIA], 0
    for replication in REPLICATIONS:
        rows, outcomes = run(given, replication)
        (start,) = [row for row in rows if row.event == Event.VIOLATION_BEGINS]
        (end,) = [row for row in rows if row.event == Event.HALTED] or rows[-1:]
        collapse = ENDINGS[int(rows[-1].x)] == "collapse"
        assert collapse == (end.event == Event.ENDING) and end.time > start.time > 0
        assert collapse or framework == "multi-tier"
        flow = start.y * ladder["gain"][5] - ladder["loss"][5]
        total = flow * YEAR / RATE * (worth(1.0, start.time) - worth(1.0, end.time))
        total -= worth(0.5 * 7.0, start.time)
        total += worth(11.0 * start.y, end.time) if collapse else 0.0
        delivered = {
            (r.time, r.tier) for r in rows if r.event in (Event.TIER_DELIVERED, Event.WARNING_DELIVERED)
        }
        total -= sum(worth(float(punishment[tier - 1]), time) for time, tier in delivered)
        paid += len(delivered)
        assert outcomes["utility_russia"] == pytest.approx(total, rel=1e-9)
    assert (paid > 0) == (framework == "multi-tier")


def test_the_payoff_of_direct_war_is_discounted_from_its_outbreak():
    settings = SCRIPTED | {"war__per_exchange": 1, "response__war_fear": 0, "endings__collapse_hours": 8760}
    wars = 0
    for replication in REPLICATIONS:
        (rows, paid), (same, free) = (
            run(scenario(ONE_TIER, **settings, payoff__direct_war=w), replication) for w in (-60.0, 0.0)
        )
        assert rows == same
        gap = paid["utility_russia"] - free["utility_russia"]
        war = paid["ending"] == "direct_war"
        assert gap == pytest.approx(worth(-60.0, rows[-1].time) if war else 0.0, rel=1e-9, abs=1e-9)
        wars += war
    assert wars > 0


def test_r33_distinct_small_states_have_distinct_keys():
    states = [(a, b, c, d) for a in range(6) for b in range(12) for c in range(12) for d in range(3)]
    keys = set()
    for parts in states:
        key = 0
        for part in parts:
            key = mixed(key, part)
        keys.add(int(key))
    assert len(keys) == len(states)


QUIET = {"level": 0, "attack": 0, "breach": 0, "status": FREE, "active": False, "left": 0, "known": 0,
         "material": False, "from_breach": True, "in_case": False, "cap": 3}  # fmt: skip


def sector(**others: Any) -> int:
    return int(sector_key(0, *(QUIET | others).values()))


def test_sector_keys_ignore_irrelevant_fields():
    assert sector(status=CONFIRMED) == sector()  # over, and no case goes on
    assert sector(active=True) == sector()
    assert sector(left=2, known=3) == sector()
    attack = {"level": 2, "material": True}
    assert sector(**attack, breach=3) == sector(**attack, breach=9)  # past the last hour of a tier
    assert sector(**attack, attack=1) == sector(**attack, attack=2)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ({"level": 1}, {"level": 2}),
        ({"level": 5, "attack": 1}, {"level": 5, "attack": 2}),
        ({"level": 2, "material": True, "breach": 1}, {"level": 2, "material": True, "breach": 2}),
        ({"status": CONFIRMED, "in_case": True}, {"in_case": True}),
        ({"status": VERIFYING, "left": 1}, {"status": VERIFYING, "left": 2}),
        ({"status": VERIFYING, "known": 1}, {"status": VERIFYING, "known": 2}),
        ({"status": VERIFYING, "active": True}, {"status": VERIFYING}),
    ],
)
def test_sector_keys_depend_on_relevant_fields(one, other):
    assert sector(**one) != sector(**other)


@pytest.mark.slow
def test_tier_and_case_keys_depend_only_on_relevant_fields():
    assert tier_key(0, WAITING, 4, 7, False) == tier_key(0, WAITING, 5, 8, False)
    assert tier_key(0, 1, 4, 7, False) != tier_key(0, 1, 5, 7, False)
    assert tier_key(0, 2, 4, 7, False) == tier_key(0, 2, 5, 7, False)
    assert tier_key(0, 2, 0, 7, False) != tier_key(0, 2, 0, 8, False)
    assert tier_key(0, 2, 0, 7, False) != tier_key(0, 2, 0, 7, True)
    assert case_key(0, 3, 3, -1) == case_key(0, 9, 3, -1) != case_key(0, 2, 3, -1)
    assert case_key(0, 3, 3, 1) != case_key(0, 3, 3, 2)


@pytest.mark.slow
@pytest.mark.parametrize("framework", long_except(["observe-only", "multi-tier"], "observe-only"))
def test_engines_agree_under_a_solved_policy_that_covers_every_visited_state(framework, solved_scenario):
    given, begun = solved_scenario(framework), 0
    for replication in REPLICATIONS:
        model = compose(given, SEED, replication)
        outcomes = model.run()
        russia = model.parties.leaderships[RUSSIA]
        assert isinstance(russia, Solved) and russia.unknown == 0
        rows, theirs = run(given, replication)
        assert list(lines(model.log)) == list(lines(rows))
        assert outcomes == theirs
        begun += sum(row.event == Event.VIOLATION_BEGINS for row in rows)
    assert begun > 0


@pytest.mark.slow
def test_a_solved_policy_complies_in_unknown_states(solved_scenario):
    policy = dict(solved_scenario("observe-only").settings)["rules.russia"]
    given = resolve("observe-only", settings={"rules.russia": policy}, days=200.0)
    model = compose(given, SEED, 0)
    model.run()
    russia = model.parties.leaderships[RUSSIA]
    assert isinstance(russia, Solved) and russia.unknown > 0
    begun = [r for r in model.log if r.event == Event.VIOLATION_BEGINS and r.actor == RUSSIA and r.x == 0.0]
    assert {row.sector for row in begun} == {3, 4}  # the policy covers only these sectors
    assert list(lines(model.log)) == list(lines(run(given, 0)[0]))


def test_a_file_without_a_policy_is_rejected(tmp_path):
    (tmp_path / f"text{SUFFIX}").write_text("no policy", "utf-8")
    np.savez(tmp_path / f"other{SUFFIX}", a=np.zeros(3))
    for name in ("missing", "text", "other"):
        with pytest.raises(BadInput, match=r"rules\.russia"):
            load(str(tmp_path / f"{name}{SUFFIX}"))


def test_only_russia_follows_a_policy():
    with pytest.raises(BadInput):
        resolve("observe-only", "reduced", {"rules.ukraine": "policy.npz"})
