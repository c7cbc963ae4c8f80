"""Test who acts when under the tiered protocol, in scripted runs with exact times (P01 to P121; `-k p53` runs one)."""

from __future__ import annotations

from functools import partial
from typing import Any

import pytest

from environment.engine.compiled_scenario import RUSSIA, UKRAINE
from environment.frameworks import framework as frameworks
from environment.log import Event
from environment.model import CeasefireModel
from environment.rules.draws import HOUR
from environment.state import UNAUTHORISED
from tests.support.scripted_runs import (
    DENIAL,
    FRAMEWORKS,
    ONE_TIER,
    RECORD,
    SETTLES,
    Act,
    FinishedRun,
    begins,
    ceases,
    escalates,
    falsely_reported,
    hours,
    intervene,
    play,
    sees,
    simulate,
    state_of,
)

OPENED, DELIVERED, MISSED = Event.TIER_OPENED, Event.TIER_DELIVERED, Event.DEADLINE_MISSED
DECIDED, ARRIVED, CANCELLED = Event.RESPONSE_DECIDED, Event.RESPONSE_ARRIVED, Event.DEADLINE_CANCELLED
CALLED_AGAIN = Event.TIER_CALLED_AGAIN
INDEPENDENT = {
    "cohesion__will": 0.0,
    "cohesion__solidarity": 0.0,
    "cohesion__exposure": 0.0,
    "cohesion__fatigue": 0.0,
    "response__severity": 0.0,
    "response__backing": 0.0,
    "response__doubt": 0.0,
    "response__record": 0.0,
}
"""Settings under which a state's probability of responding equals its reliability in every case."""
NOBODY = {"reliability": 0.0, "reliability__ukraine": 0.0}
ALONE = {"reliability": 0.0}
UNHALTED = NOBODY | {"halting__protected_hours": 0.0, "halting__by_ukraine": 0.0}
SLOW_INQUIRY = {"verification__attack_evident": 0}
"""Settings under which a major attack is verified like an incursion, so that its attribution can be late."""
DISPUTED = {
    **SLOW_INQUIRY,
    "framework__attribution__by": "us",
    "attribution__us__dispute": 1,
    "attribution__us__dispute_hours": 30,
}
"""Every finding takes 30 hours."""


def tiers_opened(run: FinishedRun, case: int = 1) -> dict[int, int]:
    """Return the case clock, in milliseconds, at which each tier opened."""
    return {row.tier: row.clock for row in run.find(OPENED, case=case)}


def at(**tier_hours: float) -> dict[int, int]:
    """Convert hours such as ``tier_1=0, tier_2=24`` to the format that `tiers_opened` returns."""
    return {int(k[-1]): round(h * HOUR) for k, h in tier_hours.items()}


PLAN = at(tier_1=0, tier_2=24, tier_3=72)


def honoured(run: FinishedRun, tier: int, case: int = 1) -> list[bool]:
    """Return whether each state that was asked at a tier agreed to respond, in decision order."""
    return [bool(row.x) for row in run.find(DECIDED, tier=tier, case=case)]


def read_off(what: int, hour: float, *acts: Act, **settings: Any) -> float:
    """Return the denial rate or the record of breaches at a given hour of a scripted run."""
    found: list[float] = []
    play(*acts, sees(hour, lambda run: found.append(intervene(run, what))), **settings)
    return found[0]


def test_p01_an_immediately_confirmed_breach_gets_a_warning_at_hour_0():
    run = play(begins(31))
    assert run.times(Event.CASE_OPENED) == hours(31)
    assert run.clocks(OPENED, tier=1) == run.clocks(Event.WARNING_DELIVERED) == hours(0)
    assert run.find(OPENED, tier=1)[0].time == 31 * HOUR


def test_p02_tier_2_opens_at_exactly_24_h_if_hostilities_go_on():
    run = play(begins(31, level=4))
    assert tiers_opened(run)[2] == 24 * HOUR
    assert run.times(OPENED, tier=2) == hours(31 + 24)


def test_p03_a_violation_that_ceases_at_hour_23_never_calls_tier_2():
    run = play(begins(0), ceases(23))
    assert tiers_opened(run) == at(tier_1=0)
    assert not run.find(DECIDED, tier=2)


def test_p04_a_violation_that_ceases_one_ms_after_hour_24_has_called_tier_2():
    assert tiers_opened(play(begins(0), ceases(24 + 1 / HOUR))) == at(tier_1=0, tier_2=24)


def test_p05_a_violation_seen_to_cease_at_exactly_hour_24_does_not_call_tier_2():
    assert tiers_opened(play(begins(0), ceases(24))) == at(tier_1=0)


def test_p06_tier_3_opens_at_exactly_72_h_of_a_continuing_major_attack():
    assert tiers_opened(play(begins(0))) == PLAN


def test_p07_tier_3_opens_at_72_h_of_the_initial_breach_not_of_the_escalation():
    run = play(begins(0, level=4), escalates(50))
    assert tiers_opened(run)[2] == 24 * HOUR
    assert tiers_opened(run)[3] == 72 * HOUR


def test_p08_a_major_attack_that_begins_at_hour_80_calls_tier_3_at_hour_80():
    assert tiers_opened(play(begins(0, level=4), escalates(80)))[3] == 80 * HOUR


def test_p09_a_local_incursion_that_goes_on_for_ten_days_never_calls_tier_3():
    run = play(begins(0, level=4), scenario__days=10)
    assert set(tiers_opened(run)) == {1, 2}


def test_p10_a_major_attack_that_ceases_at_hour_71_never_calls_tier_3():
    assert set(tiers_opened(play(begins(0), ceases(71)))) == {1, 2}


def test_p11_the_clock_starts_at_the_breach_even_at_a_fractional_hour():
    run = play(begins(100.123456))
    assert run.times(OPENED) == [round(100.123456 * HOUR) + h for h in hours(0, 24, 72)]
    assert tiers_opened(run) == PLAN


def test_p12_the_certain_scenario_calls_the_tiers_at_0_24_and_72_h_for_any_seed():
    for seed in range(1, 6):
        run = simulate("multi-tier", scenario="certain", seed=seed)
        assert tiers_opened(run) == PLAN
        assert run.clocks(Event.WARNING_DELIVERED) == hours(0)


def test_p13_tiers_agreed_to_open_at_12_30_and_60_h_open_at_exactly_those_hours():
    agreed = {f"framework.tier_{k}.opens_hours": hour for k, hour in enumerate((12, 30, 60), 1)}
    assert tiers_opened(play(begins(5), **agreed)) == at(tier_1=12, tier_2=30, tier_3=60)


def test_p14_the_case_closes_exactly_48_quiet_hours_after_hostilities_were_seen_to_cease():
    run = play(begins(0), ceases(23))
    assert run.times(Event.CASE_CLOSED) == hours(23 + 48)


def test_p15_quiet_hours_of_another_length_close_the_case_after_that_length():
    run = play(begins(0), ceases(10), framework__case__quiet_hours=24)
    assert run.clocks(Event.CASE_CLOSED) == hours(34)


def test_p16_a_case_in_which_hostilities_go_on_never_closes():
    assert not play(begins(0)).find(Event.CASE_CLOSED)


def test_p17_a_breach_after_the_quiet_hours_gets_a_new_case_and_a_new_clock():
    run = play(begins(0), ceases(23), begins(80))
    assert run.times(Event.CASE_OPENED) == hours(0, 80)
    assert tiers_opened(run, 2) == PLAN
    assert run.times(OPENED, case=2) == hours(80, 104, 152)


def test_p18_resuming_within_the_quiet_hours_keeps_the_clock_and_calls_tier_2_at_once():
    run = play(begins(0), ceases(23), begins(30))
    assert run.times(Event.CASE_OPENED) == hours(0)
    assert run.clocks(Event.CASE_JOINED) == hours(30)
    assert tiers_opened(run) == at(tier_1=0, tier_2=30, tier_3=72)


def test_p19_resuming_one_ms_before_the_quiet_hours_end_still_keeps_the_clock():
    run = play(begins(0), ceases(23), begins(71 - 1 / HOUR))
    assert len(run.find(Event.CASE_OPENED)) == 1
    assert tiers_opened(run)[2] == 71 * HOUR - 1


def test_p20_resuming_at_the_very_end_of_the_quiet_hours_is_a_new_breach():
    run = play(begins(0), ceases(23), begins(71))
    assert run.times(Event.CASE_OPENED) == hours(0, 71)


def test_p21_stopping_at_hour_23_and_starting_again_after_the_quiet_hours_calls_tier_1_alone_each_time():
    acts = [act for k in range(4) for act in (begins(k * 72), ceases(k * 72 + 23))]
    run = play(*acts)
    assert len(run.find(Event.CASE_OPENED)) == 4
    assert {row.tier for row in run.find(OPENED)} == {1}


def test_p22_a_tier_delivered_before_a_lull_is_not_called_again_in_the_same_case():
    run = play(begins(0), ceases(30), begins(40), ceases(50), begins(60))
    assert run.clocks(OPENED, tier=2) == hours(24)
    assert len(run.find(OPENED)) == 2 + len(run.find(OPENED, tier=3))


def test_p23_closing_a_case_cancels_its_pending_responses():
    run = play(begins(0), ceases(30), framework__case__quiet_hours=12, response__preagreed_minimum_hours=40)
    assert run.clocks(OPENED, tier=2) == hours(24)
    assert run.clocks(CANCELLED, tier=2) == run.clocks(Event.CASE_CLOSED) == hours(42)
    assert not run.find(DELIVERED, tier=2) and not run.find(MISSED)
    assert not run.find(ARRIVED, tier=2)


def test_p24_fire_below_materiality_does_not_put_off_the_closing_of_a_case():
    run = play(begins(0), ceases(23), begins(40, level=1), ceases(41))
    assert run.find(Event.RECORDED)
    assert run.times(Event.CASE_CLOSED) == hours(23 + 48)


def test_p25_fire_below_materiality_that_goes_on_does_not_keep_a_case_open_for_ever():
    run = play(begins(0), ceases(23), begins(40, level=1))
    assert len(run.find(Event.CASE_CLOSED)) == 1


def test_p26_fire_below_materiality_is_recorded_and_opens_no_case():
    run = play(begins(0, level=1), scenario__days=5)
    assert run.find(Event.RECORDED) and not run.find(Event.VERIFICATION_BEGINS)
    assert not run.find(Event.CASE_OPENED) and not run.find(OPENED)


def test_p27_r10_severity_at_the_materiality_threshold_is_a_breach_and_just_below_it_is_not():
    reached = play(begins(0, level=2), framework__breach__materiality=0.2, scenario__days=3)
    below = play(begins(0, level=2), framework__breach__materiality=0.2001, scenario__days=3)
    assert reached.find(Event.CASE_OPENED) and not below.find(Event.CASE_OPENED)


def test_p28_a_dismissed_incident_opens_nothing():
    run = play(falsely_reported(5), framework__breach__materiality=0.01, scenario__days=5)
    assert run.times(Event.DISMISSED) == hours(5)
    assert not run.find(Event.CASE_OPENED) and not run.find(OPENED) and not run.find(DECIDED)


def test_p29_where_only_repeated_incidents_count_the_first_two_open_nothing_and_the_third_does():
    acts = [begins(0, 3), ceases(1), begins(30, 3), ceases(31), begins(60, 3), ceases(61)]
    run = play(*acts, framework__breach__counts="repeated")
    assert run.times(Event.CASE_OPENED) == hours(60)
    assert run.times(Event.RECORDED)[:2] == hours(0, 30)


def test_p30_where_only_repeated_incidents_count_three_spread_over_more_than_the_window_open_nothing():
    acts = [begins(0, 3), ceases(1), begins(80, 3), ceases(81), begins(169, 3), ceases(170)]
    run = play(*acts, framework__breach__counts="repeated")
    assert not run.find(Event.CASE_OPENED)


def test_p31_incidents_below_materiality_count_towards_repetition():
    acts = [begins(0, level=1), ceases(1), begins(30, level=1), ceases(31), begins(60, 3), ceases(61)]
    assert play(*acts, framework__breach__counts="repeated").times(Event.CASE_OPENED) == hours(60)


def test_p32_cumulatively_material_background_fire_opens_a_case_but_brings_no_force():
    run = play(
        background__russia_per_day=60,
        background__severity_per_event=0.03,
        background__flare_up_events=400,
        truce__restraint=0.0,
        tension__gain=0.0,
        scenario__days=6,
        ladder__harassing_fire__attributability=1.0,
    )
    opened = run.find(Event.CASE_OPENED)
    assert opened and all(row.clock == 24 * HOUR for row in opened)  # the day that was counted
    assert not run.find(Event.VIOLATION_BEGINS)
    assert {row.tier for row in run.find(ARRIVED)} <= {1}


def test_p33_harassing_fire_that_becomes_an_attack_at_hour_50_is_a_breach_from_hour_50_on():
    run = play(begins(0, level=1), escalates(50), escalates(50), escalates(50), escalates(50))
    assert run.times(OPENED) == hours(50, 74, 122)


def test_p34_simultaneous_breaches_in_two_sectors_are_two_cases_with_two_clocks():
    run = play(begins(0, sector=3), begins(10, sector=7), framework__case__scope="sector")
    assert [(r.time, r.sector) for r in run.find(Event.CASE_OPENED)] == [(0, 3), (10 * HOUR, 7)]
    assert run.times(OPENED, case=1) == hours(0, 24, 72)
    assert run.times(OPENED, case=2) == hours(10, 34, 82)


def test_p35_with_line_scope_a_breach_in_another_sector_joins_the_open_case():
    run = play(begins(0, sector=3), begins(10, sector=7), framework__case__scope="line")
    assert run.times(Event.CASE_OPENED) == hours(0)
    assert [(r.clock, r.sector) for r in run.find(Event.CASE_JOINED)] == [(10 * HOUR, 7)]
    assert run.times(OPENED) == hours(0, 24, 72)


def test_p36_hopping_to_another_sector_escapes_tier_2_where_cases_are_per_sector():
    acts = [begins(0, sector=0), ceases(23, sector=0), begins(23.5, sector=1), ceases(46, sector=1)]
    assert {r.tier for r in play(*acts).find(OPENED)} == {1}


def test_p37_with_line_scope_switching_sectors_does_not_avoid_tier_2():
    acts = [begins(0, sector=0), ceases(23, sector=0), begins(23.5, sector=1), ceases(46, sector=1)]
    run = play(*acts, framework__case__scope="line")
    assert tiers_opened(run) == at(tier_1=0, tier_2=24)


def test_p38_breaches_that_begin_at_the_same_instant_are_taken_in_the_order_of_their_sectors():
    run = play(begins(6, sector=8), begins(6, sector=2))
    assert [r.sector for r in run.find(Event.CASE_OPENED)] == [2, 8]


def test_p39_two_breaches_in_two_sectors_ask_the_same_states_twice_each_for_its_own_case():
    run = play(begins(0, sector=0), begins(0, sector=1))
    first, second = run.find(DECIDED, tier=2, case=1), run.find(DECIDED, tier=2, case=2)
    assert [r.actor for r in first] == [r.actor for r in second] and len(first) == len(set(first)) > 20


def test_p40_a_tier_verified_after_its_deadline_is_not_skipped_but_counted_late_and_acts():
    run = play(begins(0), verification__delay_hours=100, **SLOW_INQUIRY)  # at least 40 h
    verified = run.clocks(Event.CASE_OPENED)[0]
    assert 40 * HOUR <= verified <= 160 * HOUR
    assert tiers_opened(run)[1] == tiers_opened(run)[2] == verified
    assert run.find(OPENED, tier=1)[0].x == 1  # late
    assert run.clocks(MISSED, tier=1) == [verified]
    assert run.clocks(DELIVERED, tier=1) == [verified]
    assert run.find(DELIVERED, tier=1)[0].y == 1  # late
    assert run.outcomes["deadlines_late"] == sum(r.x == 1 for r in run.find(OPENED)) >= 1


def test_p41_verification_after_hour_72_opens_all_three_tiers_at_once_in_order():
    run = play(begins(0), verification__delay_hours=200, **SLOW_INQUIRY)  # at least 80 h
    opened = run.find(OPENED)
    assert [r.tier for r in opened] == [1, 2, 3] and len({r.time for r in opened}) == 1


def test_p42_a_breach_verified_after_it_ceased_is_warned_about_and_calls_no_force():
    run = play(begins(0), ceases(39), verification__delay_hours=100, **SLOW_INQUIRY)
    assert run.find(Event.CASE_OPENED) and set(tiers_opened(run)) == {1}


def test_p43_r11_where_the_clock_starts_at_verification_tiers_open_0_24_and_72_h_after_it():
    run = play(
        begins(0), framework__clock__starts="verification", verification__delay_hours=20, **SLOW_INQUIRY
    )
    verified = run.times(Event.VERIFIED)[0]
    assert 8 * HOUR <= verified <= 32 * HOUR
    assert run.clocks(Event.CASE_OPENED) == [0]
    assert run.times(OPENED) == [verified + h for h in hours(0, 24, 72)]
    assert run.clocks(OPENED) == hours(0, 24, 72)


def test_p44_the_delay_of_a_disputed_finding_depends_on_who_attributes_it():
    for by, delay in (("commission", 12), ("parties", 48), ("us", 6)):
        disputed = {f"attribution.{by}.dispute": 1.0, f"attribution.{by}.dispute_hours": delay}
        run = play(begins(0), framework__attribution__by=by, **disputed, **SLOW_INQUIRY)
        assert run.times(Event.VERIFIED) == run.times(OPENED, tier=1) == hours(delay)


def test_p45_parties_who_never_agree_on_a_finding_dismiss_it_after_the_last_attempt_and_nobody_acts():
    never = {"framework.attribution.by": "parties", "attribution.parties.success": 0.0}
    run = play(begins(0), verification__attempts=3, verification__relook_hours=24, **never)
    assert run.times(Event.INCONCLUSIVE) == hours(0, 24) and run.times(Event.DISMISSED) == hours(48)
    assert not run.find(OPENED)


def test_p46_the_clock_keeps_running_while_an_inconclusive_verification_is_repeated():
    for seed in range(1, 30):
        given = {"verification.success": 0.5, "verification.relook_hours": 30, "verification.continues": 0}
        run = play(begins(0), seed=seed, **given)
        if run.times(Event.INCONCLUSIVE) == hours(0):
            assert tiers_opened(run) == at(tier_1=30, tier_2=30, tier_3=72)
            return
    raise AssertionError("no seed with a first attempt that fails and a second that does not")


def test_p47_a_posterior_threshold_above_what_evidence_can_give_confirms_nothing():
    run = play(begins(0, level=2), ladder__sustained_shelling__attributability=0.0, scenario__days=8)
    assert not run.find(Event.VERIFIED) and not run.find(OPENED)


def test_p48_a_violation_by_an_undisciplined_unit_is_warned_about_and_no_state_sends_force_over_it():
    run = play(begins(0, level=4, source=UNAUTHORISED))
    assert run.clocks(DELIVERED, tier=1) == hours(0)
    assert set(honoured(run, 2)) == {False} and not run.find(ARRIVED, tier=2)
    attack = play(begins(0, source=UNAUTHORISED))  # nobody takes a major attack for unauthorised fire
    assert set(honoured(attack, 2)) == set(honoured(attack, 3)) == {True}


def test_p49_an_end_that_nobody_has_seen_yet_still_calls_tier_2():
    calls = set()
    for seed in range(1, 9):
        run = play(begins(0), ceases(20), seed=seed, monitoring__watch_delay_hours=6)
        seen = run.times(Event.OBSERVED)[0]
        assert (2 in tiers_opened(run)) == (seen > 24 * HOUR)
        assert run.times(Event.CASE_CLOSED) == [seen + 48 * HOUR]
        calls.add(2 in tiers_opened(run))
    assert calls == {True, False}


def test_p50_tier_1_calls_ukraine_and_tier_2_the_uk_and_france_first_and_tier_3_the_us_first():
    run = play(begins(0))
    called = {
        k: [e["actor"] for e in run.log if e["event"] == "response_decided" and e["tier"] == k]
        for k in (1, 2, 3)
    }
    assert called[1] == ["Ukraine"]
    assert called[2][:2] == ["United Kingdom", "France"] and "United States" not in called[2]
    assert called[3][0] == "United States" and called[3][1:] == called[2]


def test_p51_promises_of_reliability_1_are_all_honoured_and_their_tiers_delivered_in_full():
    run = play(begins(0))
    assert all(honoured(run, 1) + honoured(run, 2) + honoured(run, 3))
    assert [r.x >= 0.3 for r in run.find(DELIVERED)] == [True] * 3
    assert (run.outcomes["deadlines_met"], run.outcomes["deadlines_missed"]) == (3, 0)


def test_p52_at_reliability_0_tiers_open_and_nothing_arrives_and_deadlines_are_missed():
    run = play(begins(0), **NOBODY)
    assert set(tiers_opened(run)) == {1, 2, 3} and not run.find(ARRIVED) and not run.find(DELIVERED)
    assert not any(row.x for row in run.find(DECIDED))
    assert run.clocks(MISSED) == hours(24, 72, 120)
    assert run.clocks(Event.RESPONSE_FAILED) == hours(0 + 48, 24 + 48, 72 + 48)  # the wait after each call


def test_p53_a_response_at_the_very_deadline_meets_it_and_one_a_second_later_is_late():
    meets = play(begins(0), response__local_minimum_hours=24.0)
    assert meets.clocks(DELIVERED, tier=1) == hours(24) and not meets.find(MISSED)
    late = play(begins(0), response__local_minimum_hours=24.0 + 1 / 3600)
    assert late.clocks(MISSED, tier=1) == hours(24)
    assert late.clocks(DELIVERED, tier=1) == [24 * HOUR + 1000] and late.find(DELIVERED, tier=1)[0].y == 1


def test_p54_pre_agreed_and_ad_hoc_responses_take_their_own_times_from_decision_to_arrival():
    delays = {"response__preagreed_minimum_hours": 5, "response__adhoc_minimum_hours": 40}
    assert set(play(begins(0), **delays).clocks(ARRIVED, tier=2)) == set(hours(29))
    assert set(play(begins(0), framework="ad-hoc", **delays).clocks(ARRIVED, tier=2)) == set(hours(64))


def test_p55_a_quorum_sends_all_who_are_willing_or_nobody():
    quorum = {
        "framework.tier_2.decision": "quorum",
        "framework.tier_2.quorum": 0.5,
        "reliability.tier_2": 0.5,
    }
    outcomes = set()
    for seed in range(1, 13):
        run = play(begins(0), seed=seed, **INDEPENDENT | quorum)
        willing = run.find(DECIDED, tier=2, x=1)
        world = run.model.world
        requested = sum(world.weight[state] for state in world.tiers.called[RUSSIA][1])
        reached = sum(r.y for r in willing) >= 0.5 * requested
        assert {r.actor for r in run.find(ARRIVED, tier=2)} == {r.actor for r in willing if reached}
        outcomes.add(reached)
    assert outcomes == {True, False}


def test_p56_under_unanimity_one_refusal_stops_everyone():
    outcomes = set()
    for seed in range(1, 13):
        run = play(
            begins(0),
            seed=seed,
            framework__tier_2__decision="unanimity",
            reliability__tier_2=0.98,
            **INDEPENDENT,
        )
        decisions = honoured(run, 2)
        assert len(run.find(ARRIVED, tier=2)) == (len(decisions) if all(decisions) else 0)
        outcomes.add(all(decisions))
    assert outcomes == {True, False}


def test_p57_if_the_lead_refuses_nobody_else_is_asked_and_nobody_acts():
    outcomes = set()
    for seed in range(1, 9):
        run = play(begins(0), seed=seed, reliability__tier_3=0.5, **INDEPENDENT)
        decisions = honoured(run, 3)
        assert (len(decisions) == 1) == (not decisions[0])
        assert len(run.find(ARRIVED, tier=3)) == sum(decisions)
        outcomes.add(decisions[0])
    assert outcomes == {True, False}


def test_p58_where_each_decides_a_refusal_stops_nobody_else():
    run = play(begins(0), reliability__tier_2=0.5, **INDEPENDENT)
    decisions = honoured(run, 2)
    assert 0 < sum(decisions) < len(decisions)
    assert len(run.find(ARRIVED, tier=2)) == sum(decisions)


def test_p59_with_too_little_strength_the_deadline_is_missed_although_some_arrived():
    run = play(begins(0), framework__tier_2__required_strength=1.0, reliability__tier_2=0.7, **INDEPENDENT)
    assert run.find(ARRIVED, tier=2) and not run.find(DELIVERED, tier=2)
    assert run.clocks(MISSED, tier=2) == hours(72)


def test_p60_local_action_continues_after_a_stop_only_if_it_is_as_of_right():
    late = {"framework.case.quiet_hours": 720, "verification.delay_hours": 100, **SLOW_INQUIRY}
    denial = partial(read_off, DENIAL, 160, begins(0), ceases(20), **late)
    assert denial(framework__ukraine__action="as-of-right") > 0.0
    assert denial(framework__ukraine__action="if-needed") == 0.0


def test_p61_if_needed_local_action_applies_during_hostilities():
    assert read_off(DENIAL, 12, begins(0, 4), framework__ukraine__action="if-needed") > 0.0


def test_p62_if_needed_local_action_applies_when_hostilities_resume():
    acts = (begins(0, 4), ceases(20), begins(200, 4))
    denial = partial(read_off, DENIAL, 235, *acts, framework__case__quiet_hours=720, **DISPUTED)
    assert denial(framework__ukraine__action="if-needed") == denial(framework__ukraine__action="as-of-right")


def test_p63_a_delivered_tier_makes_halting_likelier_at_once_and_a_review_follows():
    # Half of Ukraine's local action counts against a major attack, and partners add to it.
    assert 0.0 < read_off(DENIAL, 23, begins(0)) < read_off(DENIAL, 25, begins(0))
    run, late = play(begins(0)), play(begins(0), response__preagreed_minimum_hours=1)
    assert set(run.clocks(Event.REVIEW)) >= {24 * HOUR, 72 * HOUR}
    # The daily review precedes the opening of tier 2, and each delivery triggers another review.
    assert len(run.find(Event.REVIEW, clock=24 * HOUR)) == 2
    assert len(late.find(Event.REVIEW, clock=25 * HOUR)) == 1


def test_p64_an_earlier_breach_affects_responses_only_if_its_record_survives():
    sure = {"response.record": 20.0, "reliability.tier_2": 0.5}
    acts = (begins(0), ceases(30), begins(100))
    kept = play(*acts, framework__case__record_survives=True, **INDEPENDENT | sure)
    lost = play(*acts, framework__case__record_survives=False, **INDEPENDENT | sure)
    assert len(kept.find(Event.CASE_OPENED)) == len(lost.find(Event.CASE_OPENED)) == 2
    assert honoured(kept, 2, 1) == honoured(lost, 2, 1) and not all(honoured(kept, 2, 1))
    assert all(honoured(kept, 2, 2))
    assert not all(honoured(lost, 2, 2))


def test_p65_a_tier_that_needs_deployed_forces_is_weaker_before_deployment():
    """The earlier rule lowers the strength that arrives. ``test_measures.py`` checks each measure's own deployment."""
    early = play(begins(0), framework__deployment__half_life_days=90, response__by_measure=0)
    ready = play(begins(0), framework__deployment__half_life_days=0, response__by_measure=0)
    assert sum(r.x for r in early.find(ARRIVED, tier=2)) < sum(r.x for r in ready.find(ARRIVED, tier=2))
    assert [r.x for r in early.find(ARRIVED, tier=1)] == [r.x for r in ready.find(ARRIVED, tier=1)]


def test_p66_a_tier_due_within_72_h_that_opens_at_0_is_called_at_once_and_delivered_in_time():
    run = play(
        begins(0),
        framework=ONE_TIER,
        framework__tier_1__opens_hours=0,
        framework__tier_1__expected_hours=24,
        framework__tier_1__deadline_hours=72,
        framework__tier_1__trigger="expanded",
        response__preagreed_minimum_hours=6,
    )
    assert run.clocks(OPENED) == hours(0) and run.clocks(DELIVERED) == hours(6) and not run.find(MISSED)


def test_p67_tier_3_due_within_72_h_that_opens_at_24_is_called_beside_tier_2():
    run = play(
        begins(0),
        framework__tier_3__opens_hours=24,
        framework__tier_3__expected_hours=60,
        framework__tier_3__deadline_hours=72,
        reliability__tier_3=0.0,
        **INDEPENDENT,
    )
    assert tiers_opened(run) == at(tier_1=0, tier_2=24, tier_3=24)
    assert run.clocks(MISSED, tier=3) == hours(72)


def test_p68_before_signature_no_partner_is_called_and_on_entry_open_cases_keep_the_clock_of_the_breach():
    late = {"framework__entry__condition": "signature", "entry__signature_day": 3}
    run = play(begins(30), **late)
    assert run.times(Event.FRAMEWORK_IN_FORCE) == hours(72)
    assert run.times(Event.CASE_OPENED) == hours(30)
    assert run.times(OPENED) == hours(30, 72, 102)
    assert run.clocks(OPENED) == hours(0, 42, 72)
    assert not run.find(MISSED, tier=1) and run.find(DELIVERED, tier=1)

    ukraine_waits = play(begins(30), entry__partners_only=0, **late)
    assert ukraine_waits.times(OPENED) == hours(72, 72, 102)
    assert ukraine_waits.clocks(OPENED) == hours(42, 42, 72)
    assert ukraine_waits.clocks(MISSED, tier=1) == hours(42) and ukraine_waits.find(DELIVERED, tier=1)


def test_p69_a_breach_that_ended_before_the_peace_deal_calls_no_force_after_it():
    run = play(begins(0), ceases(60), framework__entry__condition="peace-deal", entry__signature_day=3)
    assert {r.tier for r in run.find(OPENED)} <= {1} and not run.find(ARRIVED, tier=2)


def test_p70_a_framework_that_never_enters_into_force_calls_no_partner():
    never = {"framework__entry__condition": "signature", "entry__signature_day": 100}
    for rule, tiers in (({}, [1]), ({"entry__partners_only": 0}, [])):
        run = play(begins(0), **never | rule)
        assert not run.find(Event.FRAMEWORK_IN_FORCE)
        assert [row.tier for row in run.find(OPENED)] == [row.tier for row in run.find(DECIDED)] == tiers


def test_p71_an_entry_after_n_quiet_days_waits_for_n_days_without_an_open_case():
    quiet = {"framework__entry__condition": "quiet-days", "framework__entry__days": 5}
    assert play(**quiet).times(Event.FRAMEWORK_IN_FORCE) == hours(5 * 24)
    broken = play(begins(24), ceases(30), **quiet)  # the case closes at hour 78
    assert broken.times(Event.CASE_CLOSED) == hours(78)
    assert broken.times(Event.FRAMEWORK_IN_FORCE) == hours(9 * 24)
    assert [row.tier for row in broken.find(OPENED)] == [1]


def test_p72_days_after_the_signature_are_added_to_its_day():
    run = play(framework__entry__condition="signature", framework__entry__days=2, entry__signature_day=3)
    assert run.times(Event.FRAMEWORK_IN_FORCE) == hours(5 * 24)


def test_p73_under_a_two_sided_framework_a_ukrainian_breach_opens_a_case_against_ukraine():
    run = play(begins(0, side=UKRAINE), framework="two-sided")
    assert [(r.actor, r.clock) for r in run.find(Event.CASE_OPENED)] == [(UKRAINE, 0)]
    assert tiers_opened(run) == PLAN


def test_p74_ukraine_is_not_called_against_itself():
    run = play(begins(0, side=UKRAINE), framework="two-sided")
    decided = [e["actor"] for e in run.log if e["event"] == "response_decided"]
    assert decided and "Ukraine" not in decided


def test_p75_promises_against_ukraine_of_reliability_1_are_honoured_at_every_tier():
    run = play(begins(0, side=UKRAINE), framework="two-sided")
    assert all(row.x for row in run.find(DECIDED))
    assert {row.tier for row in run.find(DELIVERED)} == {1, 2, 3}


def test_p76_under_a_one_sided_framework_a_ukrainian_breach_is_verified_and_opens_no_case():
    run = play(begins(0, side=UKRAINE))
    assert [r.actor for r in run.find(Event.VERIFIED)] == [UKRAINE]
    assert not run.find(Event.CASE_OPENED) and not run.find(OPENED)


def test_p77_breaches_by_both_sides_in_one_sector_are_two_cases_each_against_its_own_party():
    run = play(begins(0), begins(5, level=4, side=UKRAINE), framework="two-sided")
    assert [r.actor for r in run.find(Event.CASE_OPENED)] == [RUSSIA, UKRAINE]
    assert run.times(OPENED, case=1) == hours(0, 24, 72)
    assert [r.tier for r in run.find(OPENED, case=2)] == [1, 2]


FIRST_HOURS = {
    "none": ("P78", {}),
    "observe-only": ("P79", {}),
    "ad-hoc": ("P80", PLAN),
    "multi-tier": ("P81", PLAN),
    "multi-tier-europe": ("P82", PLAN),
    "article-5": ("P83", at(tier_1=0)),
    "two-sided": ("P84", PLAN),
    "forward-tripwire": ("P85", PLAN),
    "delegated-command": ("P103", at(tier_1=0, tier_2=0, tier_3=72)),
    "ukraine-acts": ("P107", at(tier_1=0)),
    "collective-defence": ("P108", at(tier_1=0, tier_2=0)),
    "snapback": ("P120", at(tier_1=0, tier_2=0)),
}


@pytest.mark.parametrize("framework", FRAMEWORKS, ids=lambda name: f"{FIRST_HOURS[name][0]} {name}")
def test_a_major_attack_opens_the_tiers_of_each_built_in_framework_on_time(framework):
    file = str(
        frameworks.DATA / "frameworks" / f"{framework}.toml"
    )  # the name article-5 stands for another one
    run, (_, expected) = play(begins(7, sector=4), framework=file), FIRST_HOURS[framework]
    assert tiers_opened(run) == expected and len(run.find(Event.CASE_OPENED)) == 1
    assert {row.tier for row in run.find(DELIVERED)} == set(expected)


def test_p86_multi_tier_europe_never_asks_the_united_states():
    run = play(begins(0), framework="multi-tier-europe")
    assert "United States" not in {e["actor"] for e in run.log}


def test_p87_shelling_opens_a_case_under_the_plan_but_not_under_article_5():
    assert not play(begins(0, level=2), framework=ONE_TIER, scenario__days=5).find(Event.CASE_OPENED)
    assert play(begins(0, level=2), scenario__days=5).find(Event.CASE_OPENED)


def test_p88_an_attack_hits_a_force_on_the_line_in_the_hour_it_begins_and_shelling_does_not():
    attack, shelling = (play(begins(9, level=k), framework="forward-tripwire") for k in (4, 2))
    assert attack.times(Event.EXCHANGE)[0] == 9 * HOUR and attack.find(Event.EXCHANGE)[0].tier == -1
    assert not [r for r in shelling.find(Event.EXCHANGE) if r.tier == -1]
    assert not [r for r in play(begins(9)).find(Event.EXCHANGE) if r.tier == -1]


def test_p89_an_incursion_that_grows_into_an_attack_hits_a_force_on_the_line_once():
    run = play(begins(9, level=4), escalates(12), framework="forward-tripwire")
    assert len([r for r in run.find(Event.EXCHANGE) if r.tier == -1]) == 1


def test_p90_an_unhalted_major_attack_causes_collapse_after_exactly_120_h():
    run = play(begins(10), **UNHALTED)
    assert run.times(Event.ENDING) == hours(10 + 120) and run.outcomes["ending"] == "collapse"


def test_p91_stopping_an_attack_resets_the_collapse_clock():
    run = play(begins(10), ceases(129), begins(131), ceases(250), **UNHALTED)
    assert run.outcomes["ending"] == "survived"


def test_p92_an_exchange_of_fire_comes_in_the_hour_a_kinetic_tier_is_delivered_and_not_before():
    run = play(begins(0), war__per_exchange=1.0, framework__tier_2__required_strength=0.5)
    first = run.find(Event.EXCHANGE)[0]
    assert first.clock == 24 * HOUR and first.tier == 2  # a reassurance force is kinetic


def test_p93_a_case_still_open_at_the_horizon_leaves_no_deadline_unaccounted_for():
    run = play(begins(0), scenario__days=2, **NOBODY)
    assert run.clocks(OPENED) == hours(0, 24) and run.clocks(MISSED) == hours(24)
    assert run.outcomes["ending"] == "survived"


def test_p94_a_second_attack_while_a_case_is_open_in_its_sector_joins_the_case_and_adds_to_the_record():
    record = read_off(RECORD, 21, begins(0), ceases(10), begins(20), response__record_half_life_days=1e6)
    assert record == pytest.approx(2.0, abs=1e-4)


def test_p95_changing_the_true_state_after_verification_changes_no_response():
    def meddle(run: CeasefireModel) -> None:
        hidden = state_of(run)
        hidden["i_truth"][0] = 0
        hidden["v_source"][0] = UNAUTHORISED
        hidden["v_value"][0] = 99.0
        hidden["v_level"][0] = 1

    answers = {OPENED, DELIVERED, DECIDED, ARRIVED, MISSED, CANCELLED, Event.WARNING_DELIVERED}
    plain, meddled = (
        [r for r in play(begins(0), *acts).rows if r.event in answers] for acts in ((), (sees(1, meddle),))
    )
    assert plain == meddled and len(plain) > 60


def test_p96_the_daily_review_at_hour_24_precedes_the_opening_of_tier_2():
    run = play(begins(0))
    order = [r.event for r in run.rows if r.clock == 24 * HOUR and r.event in (OPENED, Event.REVIEW)]
    assert order[0] == Event.REVIEW and OPENED in order[1:]


def test_p97_fatigue_does_not_prevent_a_single_state_from_delivering_a_warning():
    run = play(begins(60 * 24), scenario__days=70, response__effort_fatigue=0.5)
    assert run.clocks(Event.WARNING_DELIVERED) == hours(0)


def test_p98_an_immediate_response_meets_a_deadline_equal_to_the_opening_hour():
    run = play(begins(0), framework__tier_1__deadline_hours=0.5, framework__tier_1__expected_hours=0.5)
    assert run.clocks(DELIVERED, tier=1) == hours(0)
    due = {"framework__tier_2__deadline_hours": 24, "framework__tier_2__expected_hours": 24}
    run = play(begins(0), **due)
    assert run.find(OPENED, tier=2)[0].x == 0 and run.clocks(DELIVERED, tier=2) == hours(24)
    assert not run.find(MISSED)


def test_p99_entry_into_force_does_not_start_the_quiet_hours_of_a_case_anew():
    run = play(begins(0), ceases(10), framework__entry__condition="signature", entry__signature_day=1)
    assert run.times(Event.FRAMEWORK_IN_FORCE) == hours(24)
    assert run.times(Event.CASE_CLOSED) == hours(58)


def test_p100_ukraines_grievance_stops_growing_once_tier_2_is_delivered():
    assert _grievance("multi-tier", 25) == _grievance("multi-tier", 60)


def test_p101_ukraines_grievance_stops_growing_once_a_collective_tier_is_delivered():
    assert _grievance(ONE_TIER, 25) == _grievance(ONE_TIER, 60)


def _grievance(framework: str, hour: float) -> float:
    """Return the violence, in line-days, that Ukraine counts as lacking a response at an hour of a major attack."""
    found: list[float] = []

    def look(run: CeasefireModel) -> None:
        intervene(run, SETTLES)
        found.append(run.state.unanswered)

    play(begins(0), sees(hour, look), framework=framework)
    return found[0]


def test_p102_a_case_does_not_close_while_a_resumption_in_its_quiet_hours_is_still_being_verified():
    run = play(begins(0), ceases(20), begins(50), framework__case__quiet_hours=24, **DISPUTED)
    assert run.times(Event.CASE_OPENED) == hours(30)  # it would close at hour 54
    assert run.clocks(Event.CASE_JOINED) == hours(80) and tiers_opened(run)[2] == 80 * HOUR
    assert not run.find(Event.CASE_CLOSED)


def test_p104_heavy_background_fire_starts_an_unauthorised_violation():
    run = play(
        background__russia_per_day=60,
        background__flare_up_events=1,
        background__flare_up_level=2,
        truce__restraint=0.0,
        tension__gain=0.0,
        scenario__days=2,
    )
    began = run.find(Event.VIOLATION_BEGINS)
    assert began and {row.actor for row in began} == {RUSSIA}
    assert {(row.time, row.level, row.x) for row in began} == {(0, 2, UNAUTHORISED)}


RENOUNCED = {
    "endings__review_phase": 0,
    "rules__russia": "rational",
    "endings__review_days": 10,
    "abrogation__precision": 1000,
    "abrogation__war_value": 100_000,
}
"""Settings under which Russia renounces the cease-fire on day 10, regardless of the response."""


def test_p105_partners_respond_to_a_renunciation_immediately_with_at_most_one_direct_war():
    run = play(**RENOUNCED, war__per_exchange=1.0)
    assert run.outcomes["ending"] == "abrogation" and run.times(Event.ENDING) == hours(240)
    answers = [(row.time, row.actor, row.tier, row.x, row.y, row.z) for row in run.find(Event.WAR_ANSWERED)]
    assert answers == [(240 * HOUR, RUSSIA, 2, 1.0, 1.0, 1.0), (240 * HOUR, RUSSIA, 3, 1.0, 1.0, 0.0)]
    assert (run.outcomes["answers"], run.outcomes["war_after"]) == (2, 1)


def test_p106_nobody_responds_to_a_renunciation_if_the_guarantee_excludes_open_war():
    run = play(**RENOUNCED, response__to_war=0)
    assert run.outcomes["ending"] == "abrogation" and run.times(Event.ENDING) == hours(240)
    assert not run.find(Event.WAR_ANSWERED) and run.outcomes["answers"] == 0


def test_p109_partners_are_asked_after_a_collapse_for_which_no_case_was_open():
    run = play(begins(1), verification__success=0, **UNHALTED | {"reliability": 1.0})
    assert run.outcomes["ending"] == "collapse" and not run.find(Event.CASE_OPENED)
    assert [row.tier for row in run.find(Event.WAR_ANSWERED)] == [2, 3]


def test_p110_an_inquiry_with_uninformative_signals_ends_with_the_attack():
    run = play(begins(1), ceases(5), verification__quality=0, verification__delay_hours=10)
    assert len(run.find(Event.DISMISSED)) == 1 and not run.find(Event.INCONCLUSIVE)


@pytest.mark.parametrize("level", [4, 5])
def test_p111_an_incursion_or_attack_counts_at_once_where_only_repeated_incidents_count(level):
    run = play(begins(0, level), framework__breach__counts="repeated")
    assert tiers_opened(run)[2] == 24 * HOUR and not run.find(Event.RECORDED)


def test_p112_an_inquiry_into_a_major_attack_looks_again_every_hour_until_it_finds_the_attacker():
    run = play(begins(0), ceases(0.5), verification__success=0.01, verification__attempts=1, **SLOW_INQUIRY)
    attempts = len(run.find(Event.INCONCLUSIVE))
    assert attempts > 1 and run.times(Event.INCONCLUSIVE) == hours(*range(attempts))
    assert [(row.time, row.actor) for row in run.find(Event.VERIFIED)] == [(attempts * HOUR, RUSSIA)]


def test_p113_ukraine_meets_a_major_attack_before_the_inquiry_ends_and_its_local_action_counts_once():
    defended, waiting = (
        partial(read_off, DENIAL, halting__self_defence=on, **ALONE | DISPUTED) for on in (1, 0)
    )
    assert waiting(29, begins(0)) == 0.0 < defended(29, begins(0))
    assert defended(29, begins(0)) == defended(31, begins(0)) == pytest.approx(waiting(31, begins(0)))
    assert defended(29, begins(0, level=4)) == 0.0


def test_p114_a_tier_that_failed_is_called_again_when_the_breach_becomes_a_major_attack():
    run = play(begins(0, level=4), escalates(80), reliability=0.0)
    assert run.clocks(CALLED_AGAIN) == hours(80) and run.clocks(DECIDED, tier=2)[-1] == 80 * HOUR
    assert run.clocks(Event.RESPONSE_FAILED, tier=2) == hours(72, 128)
    assert run.clocks(MISSED, tier=2) == hours(72) and run.outcomes["tier_2_called"] == 1


def test_p115_a_tier_that_is_still_awaited_is_called_again_when_the_wait_is_over():
    assert play(begins(0, level=4), escalates(30), reliability=0.0).clocks(CALLED_AGAIN) == hours(72)


def test_p116_a_tier_is_not_called_again_if_delivered_or_already_asked_about_the_attack():
    assert not play(begins(0, level=4), escalates(80)).find(CALLED_AGAIN)
    assert not play(begins(0), reliability=0.0).find(CALLED_AGAIN)


def test_p117_a_second_call_asks_only_the_states_that_declined_and_nobody_sends_twice():
    few = {"reliability.tier_2": 0.3, "beliefs.force_that_counts": 1.0}
    run = play(begins(0, level=4), escalates(80), **INDEPENDENT | few)
    first, second = (run.find(DECIDED, tier=2, clock=clock) for clock in hours(24, 80))
    assert [row.actor for row in second] == [row.actor for row in first if not row.x]
    assert any(row.x for row in first) and any(row.x for row in second)
    assert sorted(row.actor for row in run.find(ARRIVED, tier=2)) == sorted(
        r.actor for r in first + second if r.x
    )


def test_p118_a_missed_deadline_is_no_failure_if_the_force_comes_while_the_parties_wait():
    run = play(begins(0), response__local_minimum_hours=48)
    assert run.clocks(MISSED) == hours(24) and not run.find(Event.RESPONSE_FAILED)
    assert play(begins(0), response__local_minimum_hours=49).clocks(Event.RESPONSE_FAILED) == hours(48)


def test_p119_an_incursion_gains_value_after_a_day_and_loses_the_gain_when_partners_have_come():
    run = play(begins(0, level=4), opportunities__opening=0.5, response__preagreed_minimum_hours=6)
    changes = [(row.time, row.x) for row in run.find(Event.REVALUED)]
    assert changes == [(24 * HOUR, 1.5), (30 * HOUR, 1.0)]


@pytest.mark.parametrize("called", ["ukraine", "ukraine,coalition"])
def test_p121_ukraines_local_action_is_charged_in_full_whoever_shares_its_tier(called):
    def totals(punishment, cost):
        sizes = {"measures.local_action.punishment": punishment, "measures.local_action.cost": cost}
        run = play(begins(0, level=4), ceases(20), framework__tier_1__called=called, **ALONE | sizes)
        state = state_of(run.model)
        return state["t_utility"][RUSSIA], state["t_responder_cost"]

    utility, cost = totals(2.0, 0.5)
    assert totals(5.0, 1.5) == pytest.approx((utility - 3.0, cost + 1.0))
