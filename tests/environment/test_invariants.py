"""Test invariants of every run: a consistent log, outcomes that match it, and common random numbers."""

from __future__ import annotations

import math
import random
from collections import Counter, defaultdict
from functools import cache
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from environment.engine.agenda import EventKind
from environment.engine.compiled_scenario import CLAUSES, FIRST_TIER_CLAUSE, RUSSIA, UKRAINE
from environment.log import ENDINGS, FIRST_STATE, OPTIONS, Event, Row
from environment.model import CeasefireModel
from environment.parameters import schema
from environment.parties import DECLINE, FORCE
from environment.rules.draws import DAY, HOUR
from environment.state import CONFIRMED, RETALIATION, UNAUTHORISED
from environment.talks.sentences import TALKS_DESCRIPTIONS
from experiments.compose import compose
from experiments.settings.scenario import resolve, without_response
from tests.support.scripted_runs import (
    FRAMEWORKS,
    LEVELS,
    NO_BACKGROUND,
    FinishedRun,
    begins,
    build_model,
    ceases,
    escalates,
    play,
    run_to_end,
    sees,
    simulate,
    state_of,
)

DAYS = 60
BUSY: dict[str, Any] = {
    "scenario.days": DAYS,
    "opportunities.russia_per_day": 0.15,
    "opportunities.ukraine_per_day": 0.06,
    "choice.precision_russia": 0.03,
    "choice.precision_ukraine": 0.03,
    "halting.by_ukraine": 0.02,
    "endings.collapse_hours": 240.0,
    "war.per_exchange": 0.002,
    "false_alarm.per_year": 5.0,
    "us.changes_per_year": 20.0,
}
"""Settings for eventful runs: frequent opportunities, nearly random choices and few halts."""
SWITCHES: dict[str, tuple[Any, ...]] = {
    "framework.attribution.by": ("commission", "parties", "us"),
    "framework.attribution.posterior_threshold": (0.5, 0.7, 0.9),
    "framework.breach.materiality": (0.0, 0.05, 0.1, 0.3),
    "framework.breach.counts": ("any", "repeated"),
    "framework.clock.starts": ("breach", "verification"),
    "framework.case.scope": ("sector", "line"),
    "framework.case.quiet_hours": (6, 24, 48, 168),
    "framework.case.record_survives": (True, False),
    "framework.deployment.half_life_days": (0, 30, 90),
    "framework.deployment.on_line": (True, False),
    "framework.ukraine.action": ("as-of-right", "if-needed"),
    "framework.us.participates": (True, False),
    "framework.monitoring.coverage_multiplier": (0.0, 0.5, 1.0, 1.5),
}
FIXED = {
    "scenario.days",
    "script.level",
    "script.window_hours",
    "halting.protected_hours",
    "planning.last_review_hours",
    "sets.keep_others",
    "sets.runs_per_pass",
}
RULES = ("rational", "quantal", "prospect", "cautious", "hawkish", "types", "persist")
RESPONSES = {
    Event.TIER_OPENED,
    Event.TIER_CALLED_AGAIN,
    Event.RESPONSE_DECIDED,
    Event.OPTION_CHOSEN,
    Event.RESPONSE_ARRIVED,
    Event.WARNING_DELIVERED,
    Event.TIER_DELIVERED,
    Event.DEADLINE_MISSED,
    Event.RESPONSE_FAILED,
    Event.DEADLINE_CANCELLED,
}
CALLS = {Event.TIER_OPENED, Event.TIER_CALLED_AGAIN}
BOOKKEEPING = RESPONSES | {
    Event.CASE_OPENED,
    Event.CASE_JOINED,
    Event.CASE_CLOSED,
    Event.FRAMEWORK_IN_FORCE,
    Event.FRAMEWORK_LAPSES,
    Event.SELF_DEFENCE,
}


def in_cases(rows: list[Row]) -> list[Row]:
    """Leave out the partners' choices about an open war, which belong to no case."""
    return [row for row in rows if row.event != Event.OPTION_CHOSEN or row.case > 0]


def _value(key: str, share: float) -> Any:
    """Return the value at a fraction `share` of a parameter's bounds, or of its evidence range if they are wide."""
    spec = schema()[key]
    if spec.choices:
        choices = RULES if key.startswith("rules.") else spec.choices
        return choices[int(share * len(choices)) % len(choices)]
    wide = spec.max - spec.min <= 500.0
    low, high = (
        (spec.min, spec.max) if wide or spec.low is None or spec.high is None else (spec.low, spec.high)
    )
    value = low + share * (high - low)
    return round(value) if isinstance(spec.value, int) else value


def _keys() -> list[str]:
    return [k for k in sorted(schema()) if k not in FIXED]


def random_scenario(seed: int, background: bool = True) -> tuple[str, dict[str, Any]]:
    """Sample a framework and settings from the whole schema, eventful enough for tiers to be called."""
    dice = random.Random(seed)
    framework = FRAMEWORKS[seed % len(FRAMEWORKS)]
    chosen: dict[str, Any] = dict(BUSY)
    for key in dice.sample(_keys(), 14):
        chosen[key] = _value(key, dice.random())
    for key in dice.sample(sorted(SWITCHES), 5):
        chosen[key] = dice.choice(SWITCHES[key])
    if dice.random() < 0.25:
        chosen |= {"framework.entry.condition": "signature", "entry.signature_day": dice.choice((3, 10, 20))}
    if dice.random() < 0.25:
        chosen["entry.term_days"] = dice.choice((3, 10, 20))
    if not background:
        chosen |= NO_BACKGROUND
    return framework, chosen


@cache
def random_run(seed: int, background: bool = True) -> FinishedRun:
    """Return a cached run of a random scenario. Tests must not modify it."""
    framework, chosen = random_scenario(seed, background)
    return simulate(framework, chosen, seed=seed)


SEEDS = range(1, 33)


class EvidenceRecord:
    """The evidence record, reconstructed from the event log alone."""

    def __init__(self) -> None:
        self.active: dict[int, bool] = {}
        self.level: dict[int, int] = {}
        self.joined: dict[int, set[int]] = defaultdict(set)

    def read(self, row: Row) -> None:
        if row.event in (Event.DETECTED, Event.FALSE_ALARM, Event.ACCUSATION):
            self.active[row.evidence], self.level[row.evidence] = True, row.level
        elif row.event == Event.OBSERVED:
            self.active[row.evidence], self.level[row.evidence] = bool(row.x), row.level
        elif row.event in (Event.CASE_OPENED, Event.CASE_JOINED):
            self.joined[row.case].add(row.evidence)

    def holds(self, trigger: str, case: int) -> bool:
        """Return whether a trigger's condition is met in a case."""
        going = [self.level[i] for i in self.joined[case] if self.active[i]]
        return {"breach": bool(self.joined[case]), "persist": bool(going), "expanded": 5 in going}[trigger]


class Waits:
    """Checker of tier calls and state responses. A call fails when the wait ends, regardless of its deadline."""

    def __init__(self, hours: float) -> None:
        self.wait = hours * HOUR
        self.called: dict[tuple[int, int], int] = {}
        self.failed: set[tuple[int, int]] = set()
        self.answers: dict[tuple[int, int, int], bool] = {}
        self.options: dict[tuple[int, int, int], int] = {}
        self.arrived: set[tuple[int, int, int]] = set()

    def read(self, row: Row, lapsed: bool) -> None:
        key, state = (row.case, row.tier), (row.case, row.tier, row.actor)
        if row.event in CALLS:
            assert (key in self.failed) == (row.event == Event.TIER_CALLED_AGAIN)
            self.failed.discard(key)
            self.called[key] = row.time
        elif row.event == Event.RESPONSE_FAILED:
            assert key not in self.failed and not lapsed
            assert row.time - self.called[key] == pytest.approx(self.wait, abs=1)
            self.failed.add(key)
        elif row.event == Event.RESPONSE_DECIDED:
            assert row.time == self.called[key] and state not in self.arrived
            self.answers[state] = bool(row.x)
        elif row.event == Event.OPTION_CHOSEN:
            assert (row.x != DECLINE) == self.answers[state]
            self.options[state] = int(row.x)
        elif row.event == Event.RESPONSE_ARRIVED:
            assert self.answers[state] and state not in self.arrived
            assert state not in self.options or bool(row.z) == (self.options[state] == FORCE)
            self.arrived.add(state)


def audit(run: FinishedRun, background: bool) -> None:
    """Assert that the cases, clocks and responses in a run's log follow the protocol."""
    tiers = run.model.world.framework.tiers
    ledger = EvidenceRecord()
    armed: dict[tuple[int, int], str] = {}
    waits = Waits(run.model.world.p.beliefs_waits_hours)
    open_cases: set[int] = set()
    began: dict[int, int] = {}
    before = 0
    accused: dict[int, int] = {}
    lapse: Row | None = None
    for row in in_cases(run.rows):
        assert row.time >= before, "the log runs backwards"
        has_lapsed = (
            lapse is not None and row.event in RESPONSES and _expires(run, row.tier, accused[row.case])
        )
        if has_lapsed:
            assert row.event not in CALLS, "a framework that has lapsed calls a tier"
            assert row.event != Event.DEADLINE_CANCELLED or row.time == lapse.time, (
                "still armed after the lapse"
            )
        lapse = row if row.event == Event.FRAMEWORK_LAPSES else lapse
        before = row.time
        assert row.clock >= -1
        ledger.read(row)
        if row.event == Event.CASE_OPENED:
            assert row.case not in began
            open_cases.add(row.case)
            began[row.case] = row.time - row.clock
            accused[row.case] = row.actor
        if row.case >= 0 and row.event in BOOKKEEPING - {Event.CASE_OPENED}:
            assert row.case in open_cases, f"{Event(row.event).name} in a case that is not open"
            assert row.clock == row.time - began[row.case], "a clock that is not the case's"
        if row.event == Event.CASE_CLOSED:
            open_cases.remove(row.case)
            assert not [key for key, state in armed.items() if key[0] == row.case and state == "armed"]
        if row.event in RESPONSES:
            _audit_response(row, tiers, armed, ledger, background, has_lapsed)
            waits.read(row, has_lapsed)
    for (case, _), state in armed.items():
        assert state in ("delivered", "missed", "cancelled") or case in open_cases


def _expires(run, tier, accused):
    """Return whether the term applies to a tier. By default, Ukraine's own tier against Russia outlasts it."""
    world = run.model.world
    is_ukraines_own = accused == RUSSIA and world.framework.tiers[tier - 1].called.value == ("ukraine",)
    return not (is_ukraines_own and world.p.entry_partners_only)


def _audit_response(row, tiers, armed, ledger, background, lapsed):
    tier, key = tiers[row.tier - 1], (row.case, row.tier)
    assert row.clause == FIRST_TIER_CLAUSE + row.tier - 1 and CLAUSES[row.clause] == f"tier_{row.tier}"
    assert row.clock >= round(tier.opens_hours.value * HOUR), "before its hour"
    assert row.case > 0 and row.sector >= 0
    if row.event == Event.TIER_OPENED:
        assert key not in armed, "called twice in one case"
        armed[key] = "armed"
        if not background:  # the end of a day's background fire is no event of the log
            assert ledger.holds(tier.trigger.value, row.case), f"{tier.trigger.value} does not hold"
        return
    assert key in armed, "acts before it opened"
    deadline = round(tier.deadline_hours.value * HOUR)
    if row.event == Event.RESPONSE_DECIDED:
        assert row.actor >= FIRST_STATE and row.x in (0, 1)
    elif row.event == Event.TIER_CALLED_AGAIN:
        assert row.level == 5 and (background or ledger.holds("expanded", row.case))
    elif row.event == Event.TIER_DELIVERED and armed[key] == "cancelled":
        assert lapsed, "delivered in a case that has closed"
        armed[key] = "delivered"
    elif row.event == Event.TIER_DELIVERED:
        assert armed[key] in ("armed", "missed")
        assert (row.y == 1) == (armed[key] != "armed")
        assert row.clock <= deadline or row.y == 1
        armed[key] = "delivered"
    elif row.event == Event.DEADLINE_MISSED:
        assert armed[key] == "armed" and row.clock >= deadline
        armed[key] = "missed"
    elif row.event == Event.DEADLINE_CANCELLED:
        assert armed[key] == "armed"
        armed[key] = "cancelled"


@pytest.mark.slow_cases(12)
@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", SEEDS)
def test_the_log_follows_the_protocol_and_matches_the_outcomes(seed):
    run = random_run(seed)
    audit(run, background=True)
    check_outcomes(run)
    assert all(row.evidence > 0 for row in in_cases(run.rows) if row.event in RESPONSES), (
        "a response names no evidence"
    )


@pytest.mark.slow
def test_the_random_scenarios_reach_every_part_of_the_protocol():
    seen: set[int] = set()
    for seed in (*SEEDS, 94):  # the last one ends in a war that partners answer
        seen |= {row.event for row in random_run(seed).rows}
    rare = {Event.RELAPSE}  # needs a recommitment first
    talks = {
        event for event in Event if event.name.lower() in TALKS_DESCRIPTIONS
    }  # before a cease-fire, not in it
    scheduled = {Event.STATE_WITHDRAWS, Event.STANCE_FIXED, Event.RELIABILITY_CHANGES}  # test_what_ifs.py
    optional = {Event.TRIPWIRE_HIT}  # test_force_on_line.py
    assert seen >= set(Event) - rare - talks - scheduled - optional


@pytest.mark.long
def test_a_response_that_arrives_while_a_resumed_breach_is_verified_names_its_evidence():
    run = play(
        begins(0),
        ceases(26),
        begins(28),
        response__preagreed_minimum_hours=6,
        framework__attribution__by="us",
        attribution__us__dispute=1.0,
        attribution__us__dispute_hours=6.0,
    )
    arrived = run.find(Event.RESPONSE_ARRIVED, tier=2, clock=30 * HOUR)
    assert arrived and all(row.evidence > 0 for row in arrived)


def check_outcomes(run: FinishedRun) -> None:
    """Assert that a run's outcomes equal those recomputed from its log."""
    found = run.outcomes
    count = Counter(row.event for row in run.rows)
    (ending,) = run.find(Event.ENDING)
    assert run.rows[-1] is ending
    assert found["ending"] == ENDINGS[int(ending.x)]
    assert found["days_survived"] == ending.time / DAY
    assert found["cases"] == count[Event.CASE_OPENED]
    assert found["tiers_called"] == count[Event.TIER_OPENED]
    assert found["deadlines_missed"] == count[Event.DEADLINE_MISSED]
    assert found["verified"] == count[Event.VERIFIED]
    assert found["dismissed"] == count[Event.DISMISSED]
    assert found["exchanges"] == count[Event.EXCHANGE]
    assert found["recommitments"] == count[Event.RECOMMITMENT]
    assert found["relapses"] == count[Event.RELAPSE]
    assert found["opportunities"] == count[Event.OPPORTUNITY]
    cancelled = {(r.case, r.tier) for r in run.find(Event.DEADLINE_CANCELLED)}
    in_time = [(r.case, r.tier) for r in run.find(Event.TIER_DELIVERED) if not r.y]
    assert found["deadlines_met"] == len([key for key in in_time if key not in cancelled])
    assert found["deadlines_late"] == len([r for r in run.find(Event.TIER_OPENED) if r.x])
    assert found["outage_hours"] == pytest.approx(sum(r.y for r in run.find(Event.STRIKE)), abs=1e-6)
    for k in range(run.model.world.tiers.size):
        assert found[f"tier_{k + 1}_called"] == len(run.find(Event.TIER_OPENED, tier=k + 1))
        assert found[f"tier_{k + 1}_delivered"] == len(run.find(Event.TIER_DELIVERED, tier=k + 1))
    days = run.find(Event.BACKGROUND)
    if days:
        assert found["recorded_per_day"] == pytest.approx(sum(r.x for r in days) / len(days))
    _violations(run)
    _choices_and_attacks(run)
    called = count[Event.TIER_OPENED]
    weight = {r.case: run.model.world.tiers.weight[r.actor] for r in run.find(Event.CASE_OPENED)}
    strength = sum(r.x / weight[r.case][r.tier - 1] for r in run.find(Event.RESPONSE_ARRIVED))
    assert found["response_strength"] == pytest.approx(strength / called if called else 0.0, abs=1e-9)


def _choices_and_attacks(run: FinishedRun) -> None:
    """Check the counts of partners' choices and of Russian attacks that grew or were called off."""
    against_russia = {row.case for row in run.find(Event.CASE_OPENED, actor=RUSSIA)}
    choices = [row for row in run.find(Event.OPTION_CHOSEN) if row.case in against_russia]
    for number, option in enumerate(OPTIONS):
        actors = [row.actor - FIRST_STATE for row in choices if row.x == number]
        assert run.outcomes[f"choices_{option}"] == len(actors)
        assert run.outcomes[f"us_{option}"] == actors.count(run.model.world.usa)
    assert run.outcomes["attacks_grown"] == len(run.find(Event.VIOLATION_ESCALATES, actor=RUSSIA, level=5))
    assert run.outcomes["attacks_called_off"] == len(run.find(Event.VIOLATION_ENDS, actor=RUSSIA, level=5))


def _violations(run: FinishedRun) -> None:
    """Check the counts of violations by highest level, side and source against the log."""
    level: dict[tuple[int, int], int] = {}
    source: dict[tuple[int, int], int] = {}
    levels: dict[tuple[int, int], int] = defaultdict(int)
    sources: dict[int, int] = defaultdict(int)

    def over(place: tuple[int, int]) -> None:
        levels[place[0], level.pop(place)] += 1
        sources[source[place]] += 1

    for row in run.rows:
        place = (row.actor, row.sector)
        if row.event == Event.VIOLATION_BEGINS:
            assert place not in level, "begins while it goes on"
            level[place], source[place] = row.level, int(row.x)
        elif row.event == Event.VIOLATION_ESCALATES:
            assert row.level == level[place] + 1
            level[place] = row.level
        elif row.event in (Event.VIOLATION_ENDS, Event.HALTED):
            assert row.level == level[place]
            over(place)
    for place in list(level):
        over(place)
    for step in range(1, 6):
        assert run.outcomes[f"violations_{step}"] == levels[RUSSIA, step]
        assert run.outcomes[f"violations_{step}_ukraine"] == levels[UKRAINE, step]
    assert run.outcomes["violations_ordered"] == sources[0]
    assert run.outcomes["violations_unauthorised"] == sources[UNAUTHORISED]
    assert run.outcomes["violations_retaliation"] == sources[RETALIATION]


def violence_of(run: FinishedRun) -> float:
    """Return the violence before the ending, in line-days, recomputed from the log."""
    world = run.model.world
    severity, share = world.level["severity"], world.share
    level = [[0] * world.sectors for _ in range(2)]
    since = [0] * world.sectors
    total: list[float] = []

    def settle(sector: int, now: int) -> None:
        rate = share[sector] * min(1.0, severity[level[0][sector]] + severity[level[1][sector]])
        total.append(rate * (now - since[sector]) / DAY)
        since[sector] = now

    for row in run.rows:
        if row.event in (Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES):
            settle(row.sector, row.time)
            level[row.actor][row.sector] = row.level
        elif row.event in (Event.VIOLATION_ENDS, Event.HALTED):
            settle(row.sector, row.time)
            level[row.actor][row.sector] = 0
    for sector in range(world.sectors):
        settle(sector, run.rows[-1].time)
    return math.fsum(total)


@pytest.mark.slow_cases(12)
@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", SEEDS)
def test_tiers_need_their_triggers_and_violence_matches_the_log(seed):
    run = random_run(seed, background=False)
    audit(run, background=False)
    p = run.model.world.p
    assert run.outcomes["violence_before"] == pytest.approx(violence_of(run), rel=1e-9, abs=1e-9)
    intensity = {
        "survived": 0.0,
        "collapse": p.endings_collapse_intensity,
        "abrogation": p.endings_abrogation_intensity,
        "direct_war": p.war_intensity,
    }[str(run.outcomes["ending"])]
    after = intensity * (DAYS - float(run.outcomes["days_survived"]))
    assert run.outcomes["violence_after"] == pytest.approx(after, rel=1e-9, abs=1e-9)
    assert run.outcomes["violence"] == pytest.approx(violence_of(run) + after, rel=1e-9, abs=1e-9)


def test_violence_of_a_scripted_run_matches_a_hand_calculation():
    run = play(begins(0, level=2, sector=3), escalates(24, sector=3), ceases(72, sector=3), scenario__days=10)
    share, severity = run.model.world.share[3], run.model.world.level["severity"]
    assert run.outcomes["violence"] == pytest.approx(share * (severity[2] + 2 * severity[3]), abs=1e-12)


@st.composite
def any_setting(draw: st.DrawFn) -> tuple[str, dict[str, Any], int]:
    """Generate a framework, up to ten parameter values, up to four framework settings, and a seed."""
    chosen = dict(BUSY) | {"scenario.days": 40}
    for key in draw(st.lists(st.sampled_from(_keys()), max_size=10, unique=True)):
        share = draw(st.sampled_from((0.0, 1.0)) | st.floats(0.0, 1.0))
        chosen[key] = _value(key, share)
    for key in draw(st.lists(st.sampled_from(sorted(SWITCHES)), max_size=4, unique=True)):
        chosen[key] = draw(st.sampled_from(SWITCHES[key]))
    return draw(st.sampled_from(FRAMEWORKS)), chosen, draw(st.integers(0, 2**64 - 1))


def _check_invariants(framework: str, chosen: dict[str, Any], seed: int) -> None:
    run = simulate(framework, chosen, seed=seed)
    audit(run, background=True)
    check_outcomes(run)
    for name, value in run.outcomes.items():
        assert not isinstance(value, float) or math.isfinite(value), name
    assert float(run.outcomes["violence_before"]) <= float(run.outcomes["days_survived"]) + 1e-9


ANYWHERE = settings(
    deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow], database=None
)


@pytest.mark.slow
@settings(ANYWHERE, max_examples=40)
@given(any_setting())
def test_invariants_hold_for_arbitrary_settings(setting):
    _check_invariants(*setting)


@pytest.mark.long
@settings(ANYWHERE, max_examples=1000)
@given(any_setting())
def test_invariants_hold_for_a_thousand_arbitrary_settings(setting):
    _check_invariants(*setting)


DOUBTFUL: dict[str, Any] = {
    "reliability": 0.6,
    "reliability.ukraine": 0.6,
    "response.severity": 5.0,
    "response.doubt": 20.0,
}
"""Settings under which the states' decisions are sensitive to their beliefs about a breach."""


def _flip(run: CeasefireModel) -> None:
    """Alter the true state of violations without changing the evidence record."""
    hidden = state_of(run)
    confirmed = hidden["i_status"] == CONFIRMED
    hidden["i_truth"][confirmed] = (hidden["i_truth"][confirmed] + 1) % 4
    hidden["v_value"] *= 10.0
    hidden["v_ground"] += 1.0
    hidden["v_peak"] = 5
    hidden["v_source"][confirmed[: len(hidden["v_source"])]] = UNAUTHORISED


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("framework", [f for f in FRAMEWORKS if f not in ("none", "observe-only")])
def test_responses_depend_on_the_evidence_and_not_on_the_true_state(framework):
    acts = [begins(0, 4), begins(5, 3, 2), escalates(30), ceases(90), begins(100, 5), begins(110, 2, 4)]
    meddling = [sees(hour, _flip) for hour in (1, 7, 29, 60, 101, 130)]
    plain, meddled = (play(*acts, *more, framework=framework, **DOUBTFUL) for more in ((), meddling))
    responses = [[r for r in run.rows if r.event in BOOKKEEPING] for run in (plain, meddled)]
    assert len(responses[0]) > 5
    assert responses[0] == responses[1]


@pytest.mark.slow_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize(
    "seed", [1, 2, 3, 4, 6, 8, 9, 10, 12, 13, 15]
)  # in 5, 7, 11 and 14 nothing is ever confirmed
def test_changing_the_true_perpetrator_after_confirmation_has_no_effect(seed):
    plain = random_run(seed)
    framework, chosen = random_scenario(seed)
    model = build_model(framework, chosen, seed=seed)
    flipped = set[int]()
    while (due := model.agenda.next_time()) is not None and not model.over:
        model.run_before(due + 1)
        hidden = state_of(model)
        for slot in (hidden["i_status"] == CONFIRMED).nonzero()[0]:
            serial = int(hidden["i_serial"][slot])
            if (
                hidden["i_case"][slot] >= 0 and serial not in flipped
            ):  # what is set aside may be looked into again
                hidden["i_truth"][slot] = (hidden["i_truth"][slot] + 2) % 4
                flipped.add(serial)
    assert flipped
    assert plain.rows == model.log and plain.outcomes == model.outcomes()


def test_an_unobserved_end_of_a_violation_changes_no_response():
    def ends_unseen(run: CeasefireModel) -> None:
        state_of(run)["v_level"][0] = 0
        state_of(run)["v_mark"][0] += 1

    answers = [
        [r for r in run.rows if r.event in RESPONSES]
        for run in (play(begins(0), **DOUBTFUL), play(begins(0), sees(20, ends_unseen), **DOUBTFUL))
    ]
    assert answers[0] == answers[1] and {r.tier for r in answers[0]} == {1, 2, 3}


NOBODY = {"reliability": 0.0, "reliability.ukraine": 0.0}
COUNTED_BY_THE_PROTOCOL = (
    "tier",
    "commitments_",
    "choices_decline",
    "us_decline",
    "deadlines_",
    "cases",
    "false_responses",
    "response_strength",
)
"""Prefixes of the outcomes that count protocol steps, which need a framework with tiers."""


def _physical(run: FinishedRun) -> list[Row]:
    """Return a run's physical events, without their case numbers and clocks."""
    return [row._replace(case=-1, clock=-1) for row in run.rows if row.event not in BOOKKEEPING]


ZERO_RELIABILITY = (
    BUSY | NOBODY | {"scenario.days": 120, "choice.precision_russia": 0.1, "choice.precision_ukraine": 0.1}
)


VARIANTS: list[tuple[str, dict[str, Any]]] = [
    *((name, {}) for name in ("ad-hoc", "article-5", "multi-tier", "multi-tier-europe", "two-sided")),
    ("multi-tier", {"framework.case.scope": "line"}),
    ("multi-tier", {"framework.clock.starts": "verification"}),
    ("multi-tier", {"framework.breach.counts": "repeated", "framework.breach.repeated_count": 2}),
    ("multi-tier", {"framework.attribution.by": "parties"}),
    ("multi-tier", {"framework.ukraine.action": "if-needed", "framework.case.record_survives": False}),
]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", [1, 2])
@pytest.mark.parametrize(("framework", "changes"), VARIANTS, ids=str)
def test_zero_reliability_equals_monitoring_only_except_that_tiers_are_called(framework, changes, seed):
    scenario = resolve(framework, "baseline", ZERO_RELIABILITY | changes)
    run, other = (run_to_end(compose(s, seed)) for s in (scenario, without_response(scenario)))
    assert _physical(run) == _physical(other) and run.outcomes["tiers_called"] > 0
    for name, value in other.outcomes.items():
        assert name.startswith(COUNTED_BY_THE_PROTOCOL) or run.outcomes[name] == value, name


def test_whether_a_party_is_bound_does_not_change_how_its_breach_is_verified():
    acts = (begins(0, level=2, side=UKRAINE), escalates(10, side=UKRAINE))
    one, two = (
        play(*acts, framework=f, reliability=0.0, reliability__ukraine=0.0)
        for f in ("multi-tier", "two-sided")
    )
    assert one.times(Event.VERIFIED) == two.times(Event.VERIFIED)


def test_a_force_on_the_line_has_an_effect_even_at_zero_reliability():
    scenario = resolve("forward-tripwire", "baseline", ZERO_RELIABILITY)
    runs = [run_to_end(compose(s, 1)) for s in (scenario, without_response(scenario))]
    assert _physical(runs[0]) != _physical(runs[1])


def first_difference(a: list[Row], b: list[Row]) -> tuple[Row, Row]:
    """Return the first pair of rows in which two logs differ."""
    return next((one, other) for one, other in zip(a, b, strict=False) if one != other)


ANSWERS = {Event.RESPONSE_DECIDED, Event.OPTION_CHOSEN, Event.SELF_DEFENCE}
DECISIONS = {Event.OPPORTUNITY, Event.REVIEW, Event.REPLY, Event.STRATEGIC_REVIEW}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(1, 9))
@pytest.mark.parametrize(("key", "side"), [("rules.ukraine", UKRAINE), ("rules.russia", RUSSIA)])
def test_logs_under_two_decision_rules_first_differ_at_a_decision_of_that_party(key, side, seed):
    plain, other = (
        simulate("multi-tier", BUSY | {key: rule}, seed=seed).rows for rule in ("quantal", "rational")
    )
    difference = first_difference(plain, other)
    assert all(row.event in DECISIONS and row.actor == side for row in difference)
    assert difference[0]._replace(x=0, level=0) == difference[1]._replace(x=0, level=0)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(1, 6))
def test_logs_at_two_reliabilities_first_differ_at_a_decision(seed):
    plain, other = (
        simulate("multi-tier", BUSY | {"reliability": r, "reliability.ukraine": r}, seed=seed).rows
        for r in (0.9, 0.3)
    )
    difference = first_difference(plain, other)
    assert all(row.event in DECISIONS | ANSWERS for row in difference)


@pytest.mark.slow
@pytest.mark.parametrize("changed", [{"framework.tier_3.called": ["usa"]}, {"reliability.tier_3": 0.0}])
def test_a_tier_that_is_never_reached_changes_nothing(changed):
    given = BUSY | {
        "rules.russia": "persist",
        "script.level": 4,
        "halting.protected_hours": 90.0,  # long enough for tier 2, below the level that calls tier 3
        "verification.delay_hours": 2.0,
        "verification.success": 1.0,
        "verification.quality": 1.0,
        "rules.ukraine": "persist",
    }
    for seed in range(1, 5):
        plain, other = (simulate("multi-tier", given | extra, seed=seed) for extra in ({}, changed))
        assert not plain.find(Event.TIER_OPENED, tier=3) and plain.find(Event.TIER_OPENED, tier=2)
        assert plain.rows == other.rows


def test_a_case_in_another_sector_does_not_change_who_responds_or_when():
    chance = {"reliability": 0.5, "response.preagreed_mean_hours": 10.0, "verification.delay_hours": 8.0}
    still = {f"cohesion.{what}": 0.0 for what in ("solidarity", "fatigue")} | {"response.record": 0.0}
    still |= {"monitoring.watch_delay_hours": 3.0, "base_rate.strength": 10_000.0, "response.doubt": 0.0}
    still |= {"cohesion.in_step": 0.0}  # some come and some do not
    story = (begins(50, 4, sector=2), ceases(200, sector=2))
    alone, beside = (play(*story, *more, **chance | still) for more in ((), (begins(0, 5, sector=1),)))

    def sector_rows(run: FinishedRun) -> list[Row]:
        here = [row for row in run.rows if row.sector == 2]
        return [row._replace(case=-1, evidence=-1, x=0.0, y=0.0, z=0.0) if row.event not in kept else
                row._replace(case=-1, evidence=-1, y=0.0, z=0.0) for row in here]  # fmt: skip

    kept = {Event.RESPONSE_DECIDED, Event.REVIEW, Event.OBSERVED}
    assert len(beside.find(Event.CASE_OPENED)) == 2
    assert sector_rows(alone) == sector_rows(beside)
    assert 5 < sum(row.x for row in alone.find(Event.RESPONSE_DECIDED, tier=2)) < 30


@pytest.mark.slow
def test_a_case_in_another_sector_does_not_change_the_violators_reviews():
    answers: set[int] = set()
    chance = {"rules.russia": "quantal", "choice.precision_russia": 0.0, "scenario.days": 10}
    for seed in range(1, 7):
        alone, beside = (
            play(begins(50, 2, sector=2), *more, framework="observe-only", seed=seed, **chance)
            for more in ((), (begins(0, 5, sector=1),))
        )
        sector_rows = [
            [row._replace(case=-1) for row in run.rows if row.sector == 2 and row.event == Event.REVIEW]
            for run in (alone, beside)
        ]
        assert sector_rows[0] == sector_rows[1] != []
        answers |= {int(row.x) for row in sector_rows[0]}
    assert answers == {0, 1, 2}


type Arrivals = dict[EventKind, set[tuple[int, int, int, int]]]


@cache
def recorded(seed: int, **change: Any) -> tuple[FinishedRun, Arrivals, list[list[int]]]:
    """Return a run, its scheduled events by kind, and the jammed sectors of each week."""
    alone = BUSY | {"tension.gain": 0.0, "endings.review_days": 400, "war.per_exchange": 0.0}
    alone |= {"endings.collapse_hours": 8760, "scenario.days": 120}
    alone |= {f"ladder.{level}.counts": 0.0 for level in LEVELS}
    model = build_model("multi-tier", alone | change, seed=seed)
    arrivals: Arrivals = defaultdict(set)
    jammed: list[list[int]] = []
    while coming := model.live.coming():
        for e in coming:
            arrivals[EventKind(e.kind)].add((e.time, e.actor, e.sector, e.detail))
        due = coming[0].time
        if due % (7 * DAY) == DAY:
            jammed.append(state_of(model)["jammed"].tolist())
        model.run_before(due + 1)
        if model.over:
            break
    return run_to_end(model), arrivals, jammed


CHANGES: list[dict[str, Any]] = [
    {"rules.ukraine": "rational"},
    {"rules.russia": "rational"},
    {"reliability": 0.0, "reliability.ukraine": 0.0},
    {"framework.tier_2.opens_hours": 12},
    {"halting.by_ukraine": 0.5},
    {"verification.delay_hours": 2.0},
]


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("change", CHANGES, ids=str)
def test_exogenous_events_do_not_depend_on_the_parties_decisions(change):
    came: set[EventKind] = set()
    for seed in (1, 2):
        (plain, one, jam), (other, two, jammed) = recorded(seed), recorded(seed, **change)
        assert plain.rows != other.rows
        for kind in (EventKind.OPPORTUNITY, EventKind.FALSE_ALARM, EventKind.RECOMMIT, EventKind.STANCE):
            came |= {kind} if one[kind] else set()
            assert one[kind] == two[kind], kind
        assert jam == jammed
        for event in (Event.STANCE_CHANGES, Event.RECOMMITMENT, Event.BACKGROUND):
            assert plain.find(event) == other.find(event), event.name
        values = [
            {(r.time, r.actor, r.sector): r.x for r in run.find(Event.OPPORTUNITY)} for run in (plain, other)
        ]
        both = values[0].keys() & values[1].keys()
        assert len(both) > 20 and all(values[0][k] == values[1][k] for k in both)
        for side in ("russia", "ukraine"):
            assert plain.outcomes[f"unauthorised_{side}"] == other.outcomes[f"unauthorised_{side}"]
    assert came == {EventKind.OPPORTUNITY, EventKind.FALSE_ALARM, EventKind.RECOMMIT, EventKind.STANCE}


def test_opportunities_at_a_lower_rate_are_a_subset_of_those_at_a_higher_rate():
    still = BUSY | NO_BACKGROUND | {"rules.russia": "persist", "rules.ukraine": "persist"}
    runs = (simulate("none", still | {"opportunities.russia_per_day": rate}) for rate in (0.02, 0.1))
    few, many = ({(r.time, r.sector) for r in run.find(Event.OPPORTUNITY, actor=RUSSIA)} for run in runs)
    assert few < many


@pytest.mark.slow
def test_runs_are_reproducible_and_replications_differ():
    first, again, other = (simulate("two-sided", BUSY, seed=9, replication=k) for k in (0, 0, 1))
    assert first.text == again.text and first.outcomes == again.outcomes
    assert first.text != other.text


def test_keeping_a_log_changes_nothing():
    scenario = resolve("multi-tier", "baseline", BUSY)
    assert compose(scenario, 3, 0, keep_log=True).run() == compose(scenario, 3, 0, keep_log=False).run()
