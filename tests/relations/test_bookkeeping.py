"""The event log obeys the rules of ODD.md, and the outcomes can be computed again from it."""

from collections import Counter, defaultdict
from dataclasses import dataclass

import numpy as np
import pytest

from environment.data import tables
from environment.frameworks.framework import load_measures
from environment.log import FIRST_STATE, RUSSIA, UKRAINE, Event, Row
from environment.rules.draws import DAY, HOUR
from tests.relations.varied_scenarios import over_cases, varied

SIDES = ("Russia", "Ukraine")
COALITION, ALLIANCE = (
    sum(tables.states()[i].weight for i in tables.members(groups))
    for groups in (("coalition",), ("coalition", "usa"))
)
REPORTS = (Event.DETECTED, Event.FALSE_ALARM, Event.ACCUSATION)
TRIGGER_LEVELS = {"persist": 1, "expanded": 5}


def rows_of(log):
    return [Row(*row) for row in log.tolist()]


@dataclass
class Incident:
    sector: int
    level: int = 0
    is_active: bool = True
    is_pending: bool = False
    case: int = -1


class Record:
    """The evidence record, the open cases and the state of the guarantee, as the log has told them so far."""

    def __init__(self, case):
        self.world = case.scenario.world
        self.incidents = {}
        self.cases = {}
        self.entered = 0 if self.world.entry_day <= 0.0 else None
        self.levels = Counter()

    def read(self, row):
        if row.event in REPORTS:
            incident = self.incidents.setdefault(row.evidence, Incident(row.sector))
            incident.is_active, incident.level = True, row.level
        elif row.event == Event.OBSERVED:
            self.incidents[row.evidence].is_active = bool(row.x)
            self.incidents[row.evidence].level = row.level
        elif row.event in (Event.VERIFICATION_BEGINS, Event.RECORDED):
            self.incidents[row.evidence].is_pending = row.event == Event.VERIFICATION_BEGINS
            self.incidents[row.evidence].case = -1
        elif row.event in (Event.VERIFIED, Event.DISMISSED):
            self.incidents[row.evidence].is_pending = False
        elif row.event in (Event.CASE_OPENED, Event.CASE_JOINED):
            self.cases.setdefault(row.case, row)
            self.incidents[row.evidence].case = row.case
        elif row.event == Event.CASE_CLOSED:
            del self.cases[row.case]
        elif row.event in (Event.FRAMEWORK_IN_FORCE, Event.FRAMEWORK_LAPSES):
            self.entered = row.time if row.event == Event.FRAMEWORK_IN_FORCE else None
        elif row.event in (Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES):
            self.levels[row.actor, row.sector] = row.level
        elif row.event in (Event.VIOLATION_ENDS, Event.HALTED):
            self.levels[row.actor, row.sector] = 0

    def level(self, serial):
        """Return the highest assessed level of a case's ongoing incidents, or 0."""
        return max(
            (each.level for each in self.incidents.values() if each.case == serial and each.is_active),
            default=0,
        )

    def is_quiet(self, serial):
        sector = self.cases[serial].sector
        covered = (each for each in self.incidents.values() if self.world.line_scope or each.sector == sector)
        return self.level(serial) == 0 and not any(each.is_pending for each in covered)

    def deployed(self, time):
        if self.entered is None:
            return 0.0
        half_life = self.world.half_life
        return 1.0 - 0.5 ** ((time - self.entered) / DAY / half_life) if half_life else 1.0


def size(case, name, effect, deployed):
    """Return the effect of a partners' measure for each point of strength."""
    measure = load_measures()[name]
    full_strength = ALLIANCE if measure.sized_with_us.value else COALITION
    share = deployed if measure.deployed.value else 1.0
    return case.scenario.values[f"measures.{name}.{effect}"] * share / full_strength


def quiet_periods(case):
    """Yield each row with the time since which each open case has been quiet."""
    for log, _ in case.runs():
        record, since = Record(case), {}
        for row in rows_of(log):
            yield row, since
            record.read(row)
            since = {
                serial: since.get(serial, row.time) for serial in record.cases if record.is_quiet(serial)
            }


@over_cases
def test_no_case_outlasts_its_quiet_hours(number):
    case = varied(number)
    quiet = case.scenario.world.quiet
    for row, since in quiet_periods(case):
        assert all(row.time <= start + quiet for start in since.values()), row


@over_cases
def test_no_case_closes_before_its_quiet_hours_have_passed(number):
    case = varied(number)
    quiet = case.scenario.world.quiet
    for row, since in quiet_periods(case):
        if row.event == Event.CASE_CLOSED:
            assert since.get(row.case) == row.time - quiet, row


@over_cases
def test_a_tier_opens_exactly_when_its_hour_its_trigger_and_the_guarantee_allow(number):
    case = varied(number)
    partner_tiers = case.partner_tiers

    def is_due(record, serial, tier, time):
        opening = record.cases[serial]
        hour = opening.time - opening.clock + round(case.clauses[f"{tier}.opens_hours"] * HOUR)
        applies = record.entered is not None or (tier not in partner_tiers and opening.actor == RUSSIA)
        return (
            applies
            and time >= hour
            and record.level(serial) >= TRIGGER_LEVELS.get(case.clauses[f"{tier}.trigger"], 0)
        )

    for log, _ in case.runs():
        record, opened, now = Record(case), set(), 0
        for row in rows_of(log):
            if row.time > now:
                waiting = {(serial, tier) for serial in record.cases for tier in case.tiers} - opened
                assert not any(is_due(record, serial, tier, row.time - 1) for serial, tier in waiting), row
            now = row.time
            record.read(row)
            if row.event == Event.TIER_OPENED:
                call = row.case, f"tier_{row.tier}"
                assert call not in opened and is_due(record, *call, now), row
                opened.add(call)


@over_cases
def test_each_arrival_was_promised_and_each_deadline_is_settled_once(number):
    case = varied(number)
    for log, totals in case.runs():
        promised, withdrawn, pending, met = {}, set(), set(), 0
        for row in rows_of(log):
            call = row.case, row.tier
            if row.event == Event.RESPONSE_DECIDED and row.x:
                promised[call, row.actor] = row
            elif row.event == Event.STATE_WITHDRAWS:
                withdrawn.add(row.actor)
            elif row.event == Event.RESPONSE_ARRIVED:
                decision = promised.pop((call, row.actor))
                least, _ = case.scenario.world.delay(row.tier - 1, row.actor - FIRST_STATE)
                assert row.time >= decision.time + least * HOUR
                assert 0.0 < row.x <= decision.y
                assert row.actor not in withdrawn
            elif row.event == Event.TIER_OPENED:
                pending.add(call)
            elif row.event in (Event.DEADLINE_MISSED, Event.DEADLINE_CANCELLED):
                pending.remove(call)
            elif row.event == Event.TIER_DELIVERED and call in pending:
                pending.remove(call)
                met += 1
            elif row.event == Event.CASE_CLOSED:
                assert all(serial != row.case for serial, _ in pending)
        assert totals["deadlines_met"] == met


@over_cases
def test_the_outcomes_count_the_events_of_the_log(number):
    counted = {
        "cases": Event.CASE_OPENED,
        "tiers_called": Event.TIER_OPENED,
        "deadlines_missed": Event.DEADLINE_MISSED,
        "verified": Event.VERIFIED,
        "dismissed": Event.DISMISSED,
        "opportunities": Event.OPPORTUNITY,
        "exchanges": Event.EXCHANGE,
    }
    for log, totals in varied(number).runs():
        events = Counter(log["event"].tolist())
        assert {name: totals[name] for name in counted} == {name: events[e] for name, e in counted.items()}
        by_source = (totals[f"violations_{source}"] for source in ("ordered", "unauthorised", "retaliation"))
        assert sum(by_source) == events[Event.VIOLATION_BEGINS]
        against_russia = log["case"][(log["event"] == Event.CASE_OPENED) & (log["actor"] == RUSSIA)]
        choices = log["x"][(log["event"] == Event.OPTION_CHOSEN) & np.isin(log["case"], against_russia)]
        for code, option in enumerate(("decline", "support", "force")):
            assert totals[f"choices_{option}"] == np.sum(choices == code)
        assert (
            totals["commitments_kept"] <= np.sum(choices > 0) <= len(choices) <= totals["commitments_called"]
        )


@over_cases
def test_violence_is_the_integral_of_the_logged_violations(number):
    case = varied(number).with_settings({"background.severity_per_event": 0.0})
    world = case.scenario.world
    severity = world.level["severity"]
    for log, totals in case.runs():
        record, violence, now = Record(case), 0.0, 0
        for row in rows_of(log):
            for sector, share in enumerate(world.share if row.time > now else ()):
                intensity = sum(severity[record.levels[side, sector]] for side in (RUSSIA, UKRAINE))
                violence += share * min(1.0, intensity) * (row.time - now) / DAY
            now = row.time
            record.read(row)
        assert totals["violence_before"] == pytest.approx(violence)


def engagements(case, log):
    """Yield each row, the record, and the strength that fights by case and tier. Followers wait for their lead."""
    record, fighting, held = Record(case), defaultdict(float), defaultdict(float)
    for row in rows_of(log):
        record.read(row)
        call, force = (row.case, row.tier), 0.0
        if row.event == Event.RESPONSE_ARRIVED and row.z and state_of(row) != "UKR":
            held[call] += row.x
            lead = case.clauses.get(f"tier_{row.tier}.lead", "UKR")
            if lead in ("UKR", state_of(row)) or fighting[call] > 0.0:
                force = held.pop(call)
                fighting[call] += force
        yield row, record, fighting, force


def state_of(row):
    return tables.states()[row.actor - FIRST_STATE].iso3


@over_cases
def test_the_responders_cost_is_size_times_strength_times_deployment(number):
    case = varied(number).with_settings({"response.to_war": 0})
    partner_tiers = case.partner_tiers
    for log, totals in case.runs():
        cost = 0.0
        for row, record, _, force in engagements(case, log):
            if row.event != Event.RESPONSE_ARRIVED:
                continue
            tier, deployed = f"tier_{row.tier}", record.deployed(row.time)
            for name in case.clauses[f"{tier}.measures.{SIDES[record.cases[row.case].actor]}"]:
                measure = load_measures()[name]
                whole_cost = case.scenario.values[f"measures.{name}.cost"]
                if tier not in partner_tiers:
                    share = row.x / tables.states()[row.actor - FIRST_STATE].weight
                    is_delivered = row.z or not measure.kinetic.value
                    cost += whole_cost * share * is_delivered * (deployed if measure.deployed.value else 1.0)
                elif state_of(row) == "UKR":
                    cost += whole_cost if name == "local_action" else 0.0
                elif name != "local_action":
                    cost += size(case, name, "cost", deployed) * (force if measure.kinetic.value else row.x)
        assert totals["responder_cost"] == pytest.approx(cost)


@over_cases
def test_each_force_that_fights_exchanges_fire_daily_at_the_risk_of_its_strength(number):
    case = varied(number)
    values, severity = case.scenario.values, case.scenario.world.level["severity"]
    partner_tiers = [int(tier[-1]) for tier in case.partner_tiers]

    def risk(record, tier, strength, level, time):
        names = [
            name
            for name in case.clauses[f"tier_{tier}.measures.Russia"]
            if values[f"measures.{name}.engages"] <= level
        ]
        weight = max((size(case, name, "war_weight", record.deployed(time)) for name in names), default=0.0)
        return values["war.per_exchange"] * weight * strength * severity[level]

    for log, _ in case.runs():
        began, owed = {}, set()
        for row, record, fighting, _ in engagements(case, log):
            if row.event == Event.VIOLATION_BEGINS and row.actor == RUSSIA:
                began[row.sector] = row.time
            elif (
                row.event == Event.REVIEW
                and row.actor == RUSSIA
                and row.x
                and (row.time - began[row.sector]) % DAY == 0
            ):
                level = min(5, row.level + (row.x == 2))
                risky = [
                    tier
                    for tier in partner_tiers
                    if risk(record, tier, fighting[row.case, tier], level, row.time)
                ]
                owed |= {(row.time, row.sector, tier) for tier in risky}
            elif row.event == Event.EXCHANGE and row.tier in partner_tiers:
                assert row.y == pytest.approx(
                    risk(record, row.tier, fighting[row.case, row.tier], row.level, row.time)
                )
                owed.discard((row.time, row.sector, row.tier))
        assert all(time == log["time"][-1] for time, _, _ in owed)


@over_cases
def test_nobody_learns_about_a_coalition_that_is_too_small_for_a_substantial_force(number):
    case = varied(number).without("state.")
    case = case.with_settings({"state.USA.takes_part": 0, "beliefs.force_that_counts": 0.9})
    # A wait in vain removes the credit for a deadline that is shorter than the wait (R21).
    case = case.with_clauses({f"{tier}.deadline_hours": 720.0 for tier in case.tiers})
    for _, totals in case.runs():
        for tier in case.partner_tiers:
            assert totals[f"remembered_delay_{tier[-1]}"] == pytest.approx(0.0, abs=1e-9)
