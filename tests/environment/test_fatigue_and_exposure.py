"""Compare the rules for fatigue, exposure, quiet hours and false reports with their closed forms."""

import math

import pytest

from environment.log import Event
from environment.rules.incidents import BY_RUSSIA, BY_UKRAINE, SENSOR, exposure, false_report
from environment.rules.slow import crisis_after_day, fatigue_of_time, quiet_ends
from experiments.compiled import simulate_many
from experiments.compose import compose
from experiments.settings.scenario import resolve


def test_r25_fatigue_of_time_starts_at_its_rate_and_tends_to_its_ceiling():
    assert fatigue_of_time(0.04, 0.5, 0.0) == 0.0
    assert fatigue_of_time(0.04, 0.5, 1e-6) / 1e-6 == pytest.approx(0.04, rel=1e-5)
    assert fatigue_of_time(0.04, 0.5, 12.0) == pytest.approx(0.5 * (1 - math.exp(-0.96)))
    assert fatigue_of_time(0.04, 0.5, 600.0) == pytest.approx(0.5)


def test_fatigue_is_at_its_ceiling_after_fifty_years():
    run = compose(resolve("multi-tier", settings={"cohesion.fatigue_in_quiet": 1.0}), keep_log=False)
    state = run.parties.responders[0]
    assert state.fatigue_at(50 * 365 * 24.0) == pytest.approx(resolve().world.p.cohesion_fatigue_ceiling)


def test_r25_crisis_fatigue_accumulates_daily_and_decays_in_quiet_periods():
    months = 0.0
    for _ in range(60):
        months = crisis_after_day(months, 90.0, True)
    assert months == pytest.approx(60 / 30.4375)
    for _ in range(90):
        months = crisis_after_day(months, 90.0, False)
    assert months == pytest.approx(30 / 30.4375)


def test_r30_exposure_is_the_product_of_its_parts():
    assert exposure(9.7, 0.5, 3.0) == pytest.approx(14.55)
    assert exposure(9.7, 0.0, 3.0) == 0.0


def test_r34_quiet_hours_are_whole_milliseconds():
    assert quiet_ends(1, 48 * 3_600_000) == 172_800_001


def test_r35_accusations_come_from_both_parties_alike():
    sources = [false_report((i + 0.5) / 1000, 0.6) for i in range(1000)]
    assert [sources.count(s) for s in (SENSOR, BY_RUSSIA, BY_UKRAINE)] == [400, 300, 300]


@pytest.mark.slow
def test_an_escalation_does_not_trigger_immediate_detection():
    """Detections within a minute of an escalation below level 5 are as rare as an exponential wait makes them."""
    soon = escalations = 0
    scenario = resolve("observe-only", settings={"opportunities.russia_per_day": 0.2}, days=200)
    for replication in range(6):
        run = compose(scenario, 3, replication)
        run.run()
        last: dict[int, int] = {}
        for row in run.log:
            if row.event == Event.VIOLATION_ESCALATES and row.actor == 0 and row.level < 5:
                last[row.sector] = row.time
                escalations += 1
            elif row.event == Event.DETECTED and row.time - last.get(row.sector, -(10**12)) < 60_000:
                soon += 1
    assert escalations > 40
    assert soon <= 3


def test_a_bad_faith_cease_fire_ends_within_a_month_under_monitoring_only():
    """A party that signs in bad faith does not value peace (R24), so only a response to war could deter it."""
    unmeant = resolve("observe-only", settings={"truce.unmeant": 1.0, "scenario.days": 40.0})
    meant = resolve("observe-only", settings={"truce.unmeant": 0.0, "scenario.days": 40.0})
    assert max(simulate_many(unmeant, 1, range(5))["days_survived"]) < 30.0
    assert "abrogation" not in simulate_many(meant, 1, range(5))["ending"]
