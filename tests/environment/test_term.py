"""Test frameworks with a limited term (R36): when they lapse and what changes afterwards."""

from __future__ import annotations

from typing import Any

import pytest

from environment.engine.compiled_scenario import CLAUSES
from environment.log import Event, Row
from environment.model import CeasefireModel
from environment.parties import Situation
from environment.rules.slow import lapsed
from experiments import compiled as engine
from experiments.compose import compose
from experiments.settings.scenario import resolve, without_partners, without_response
from tests.environment.test_golden import SETTINGS
from tests.support.scripted_runs import ONE_TIER, begins, ceases, hours, play, sees

LAPSES, ENTERS = Event.FRAMEWORK_LAPSES, Event.FRAMEWORK_IN_FORCE
OPENED, DELIVERED, ARRIVED = Event.TIER_OPENED, Event.TIER_DELIVERED, Event.RESPONSE_ARRIVED
MISSED, CANCELLED = Event.DEADLINE_MISSED, Event.DEADLINE_CANCELLED
UKRAINE_TOO = {"entry.partners_only": 0}
"""The earlier rule, under which the term also ends Ukraine's own action."""


def test_r36_a_term_has_run_out_when_its_days_have_passed():
    assert [lapsed(days, 5.0) for days in (0.0, 4.999, 5.0, 6.0)] == [False, False, True, True]
    assert lapsed(0.0, 0.0)


def test_a_tier_that_would_open_after_the_lapse_does_not():
    unlimited, short = play(begins(0)), play(begins(0), entry__term_days=2)
    assert unlimited.times(OPENED) == hours(0, 24, 72) and not unlimited.find(LAPSES)
    assert short.times(OPENED) == hours(0, 24)
    (row,) = short.find(LAPSES)
    assert row.time == 48 * 3_600_000 and CLAUSES[row.clause] == "entry"


@pytest.mark.parametrize(("term", "day", "opens"), [(3, 3, False), (3.001, 4, True), (2.999, 3, False)])
def test_a_framework_lapses_before_a_tier_that_opens_in_the_same_hour(term, day, opens):
    run = play(begins(0), entry__term_days=term)
    assert run.times(LAPSES) == hours(24 * day)
    assert (hours(72)[0] in run.times(OPENED)) == opens


def test_the_term_counts_once_from_the_entry_into_force():
    signed = {"framework__entry__condition": "signature", "entry__signature_day": 2}
    run = play(entry__term_days=3, **signed)
    assert run.times(ENTERS) == hours(48) and run.times(LAPSES) == hours(120)
    quiet = {"framework__entry__condition": "quiet-days", "framework__entry__days": 2}
    run = play(entry__term_days=1, **quiet)
    assert run.times(ENTERS) == hours(48) and run.times(LAPSES) == hours(72)


@pytest.mark.parametrize("condition", ["cease-fire", "signature"])
def test_a_framework_with_a_term_of_zero_days_never_enters_into_force(condition):
    run = play(begins(0), entry__term_days=0, framework__entry__condition=condition)
    assert not run.find(ENTERS) and not run.find(LAPSES)
    assert [row.tier for row in run.find(OPENED)] == [1]
    assert run.find(Event.CASE_OPENED) and not run.model.state.lapsed


def test_responses_called_before_the_lapse_arrive_without_a_deadline():
    """A pending deadline is cancelled: it is neither met nor missed, and no party updates its beliefs."""
    slow = {"response__preagreed_minimum_hours": 40}
    unlimited, short = play(begins(0), **slow), play(begins(0), entry__term_days=2, **slow)
    assert unlimited.find(MISSED, tier=2) or unlimited.find(DELIVERED, tier=2)
    assert short.times(CANCELLED) == hours(48) and short.find(CANCELLED)[0].tier == 2
    assert min(short.times(ARRIVED, tier=2)) >= hours(64)[0]
    assert short.find(DELIVERED, tier=2) and not short.find(MISSED) and not short.find(Event.RESPONSE_FAILED)
    met = len(short.find(DELIVERED, tier=1))
    assert short.outcomes["deadlines_met"] == met and short.outcomes["remembered_kept_2"] == 0.0
    assert not short.find(CANCELLED, tier=1) and float(short.outcomes["remembered_kept_1"]) > 0.0


def test_after_the_lapse_the_framework_is_not_in_force_and_nothing_is_deployed():
    seen: list[tuple[bool, float]] = []

    def look(run: CeasefireModel) -> None:
        seen.append((run.in_force, run.deployed))

    fast = {"framework__deployment__half_life_days": 0}
    play(sees(47.9, look), sees(48, look), entry__term_days=2, **fast)
    assert seen == [(True, 1.0), (False, 0.0)]


def test_the_force_on_the_line_halts_nobody_after_the_lapse():
    rates: list[float] = []

    def look(run: CeasefireModel) -> None:
        rates.append(run.state.violations.rate[0])

    # Fire below materiality opens no case, so only the force on the line adds to the halting rate.
    acts = [begins(1, level=1), sees(47.9, look), sees(48, look), ceases(60)]
    run = play(
        *acts, framework="forward-tripwire", entry__term_days=2, framework__deployment__half_life_days=0,
        framework__breach__materiality=0.5,
    )  # fmt: skip
    assert run.times(LAPSES) == hours(48)
    p, resistance = run.model.world.p, run.model.world.level["resistance"][1]
    assert rates[0] - rates[1] == pytest.approx(p.tripwire_denial / resistance) and rates[0] > rates[1]


def run_of(settings: dict[str, Any], replication: int, framework: str = "multi-tier") -> list[Row]:
    """Return the log of an eventful run."""
    model = compose(resolve(framework, settings=SETTINGS | settings), 7, replication)
    model.run()
    return model.log


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", ["multi-tier", "forward-tripwire"])
def test_a_term_of_zero_days_has_the_violence_and_the_ending_of_ukraine_alone(framework):
    scenario = resolve(framework, settings=SETTINGS | {"entry.term_days": 0})
    limited, alone = (
        engine.simulate_many(each, 7, range(5)) for each in (scenario, without_partners(scenario))
    )
    for name in ("violence", "days_survived", "ending", "tier_1_called", "tiers_called"):
        assert list(limited[name]) == list(alone[name]), name
    assert limited["tier_1_called"].all()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("framework", "rule"),
    [(ONE_TIER, {}), ("multi-tier", UKRAINE_TOO), ("forward-tripwire", UKRAINE_TOO)],
    ids=["one-tier", "multi-tier", "forward-tripwire"],
)
def test_a_term_of_zero_days_that_leaves_no_tier_equals_observe_only_draw_for_draw(framework, rule):
    scenario = resolve(framework, settings=SETTINGS | rule | {"entry.term_days": 0})
    for replication in range(5):
        rows, outcomes = engine.run(scenario, 7, replication)
        others, expected = engine.run(without_response(scenario), 7, replication)
        assert rows == others and len(rows) > 100
        of_tiers = [name for name in outcomes if name.startswith(("tier_", "remembered_"))]
        assert {k: v for k, v in outcomes.items() if k not in of_tiers} == expected
        assert not any(outcomes[name] for name in of_tiers)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("rule", "baseline"), [({}, without_partners), (UKRAINE_TOO, without_response)])
def test_a_zero_day_term_with_late_entry_does_not_change_russian_expectations(rule, baseline):
    late = {"entry.term_days": 0, "framework.entry.condition": "signature", "entry.signature_day": 30}
    scenario = resolve("multi-tier", settings=late | rule)
    seen = Situation(24.0, 3, 0, 4.0, 0.0, 0.0, False, (0, 0, 0, 0), 0.0, False, 1.0, 1.0, 0.5, left=29.0)
    with_it, without = (compose(each).parties.leaderships[0] for each in (scenario, baseline(scenario)))
    assert with_it.prospects(seen) == pytest.approx(without.prospects(seen))


BLIND = {"payoff.peace_ends": 0.0}
"""A violator who does not look ahead to the end of the guarantee."""


@pytest.mark.slow
def test_a_term_beyond_the_horizon_does_not_affect_a_myopic_violator():
    assert (
        run_of(BLIND, 0)
        == run_of(BLIND | {"entry.term_days": 45}, 0)
        == run_of(BLIND | {"entry.term_days": 36_525}, 0)
    )


@pytest.mark.slow
def test_a_term_does_not_affect_a_myopic_violator_before_it_ends():
    lapses = 0
    for replication in range(5):
        unlimited, short = run_of(BLIND, replication), run_of(BLIND | {"entry.term_days": 20}, replication)
        at = next((i for i, row in enumerate(short) if row.event == LAPSES), len(short) - 1)
        assert unlimited[:at] == short[:at]
        lapses += short[at].event == LAPSES
        assert not any(row.event == OPENED and row.tier > 1 for row in short[at:])
    assert lapses >= 3
