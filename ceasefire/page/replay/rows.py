"""Build the replay's rows for one breach: the violation, its verification, and each party's response."""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from analysis.one_run.account import UNITED_STATES, choice_of, strength, turnout
from analysis.one_run.history import (
    FALSE_REPORT,
    LEVEL_PHRASES,
    OPPONENT,
    WRONG_PARTY,
    CaseHistory,
    History,
    Violation,
)
from ceasefire.game.news import whole_minutes
from environment.narration.responses import STATUSES, UKRAINE, Call, Event, TierResponse

SOURCES = {"ordered": "", "unauthorised": " without orders", "retaliation": " in retaliation"}
MISTAKES = {FALSE_REPORT: "The report was false.", WRONG_PARTY: "In fact the other side fired."}


def rounded_hour(hour: float) -> float:
    """Round an hour to two decimals without leaving its minute, so that every screen shows it as the same time.

    >>> rounded_hour(9.764), rounded_hour(9.766), rounded_hour(9.767)
    (9.76, 9.76, 9.77)
    """
    minute = whole_minutes(hour)
    first, next_first = (math.ceil(100 * each / 60) for each in (minute, minute + 1))
    return min(max(round(hour, 2), first / 100), (next_first - 1) / 100)


class Bar(NamedTuple):
    """The hours of an action, which is either in effect or being prepared. An open bar has no end."""

    start: float
    end: float | None
    in_effect: bool


class Note(NamedTuple):
    """A sentence on what happens at an hour, with any lines of detail. A call stays in view when others follow."""

    hour: float
    text: str
    details: list[str]
    is_call: bool


@dataclass
class Row:
    """One party's part in a breach, as ``lanes.js`` draws it.

    Attributes
    ----------
    name, colour, idle : str
        The row's label, its CSS colour variable, and its text before the first note.
    """

    name: str
    colour: str
    idle: str = ""
    bars: list[Bar] = field(default_factory=list)
    notes: list[Note] = field(default_factory=list)

    def bar(self, start: float, end: float, in_effect: bool = True) -> None:
        """Add a bar between two hours, unless the period is empty."""
        if start < end:
            self.bars.append(
                Bar(rounded_hour(start), rounded_hour(end) if end < math.inf else None, in_effect)
            )

    def note(self, hour: float, text: str, details: Iterable[str] = (), is_call: bool = False) -> None:
        """Add a sentence in order of time, unless its hour is infinite because the event never happened."""
        if hour < math.inf:
            self.notes.append(Note(rounded_hour(hour), text, list(details), is_call))
            self.notes.sort(key=lambda note: note.hour)


def breach_rows(
    history: History, subject: Violation | CaseHistory, start: float, end: float
) -> list[dict[str, Any]]:
    """Return the rows for the accused side, verification, the other side, the coalition and the United States.

    Parameters
    ----------
    history : History
        The whole cease-fire.
    subject : Violation or CaseHistory
        The violation, or a case that no violation by the accused has caused.
    start, end : float
        The hours that the rows cover.
    """
    side = subject.side if isinstance(subject, Violation) else subject.accused
    cases = history.numbered_cases
    first = bisect_left(history.events, start, key=lambda event: event["t"])
    period = history.events[first : bisect_right(history.events, end, key=lambda event: event["t"])]
    local = [event for event in period if event["sector"] == subject.sector]
    joined = {event["case"] for event in local}
    related = [
        case
        for number, case in cases.items()
        if case.accused == side
        and (number in joined or (case.sector == subject.sector and case.opened <= start < case.closed))
    ]
    sides = {
        "Russia": Row("Russia", "ru", "No action here."),
        "Ukraine": Row("Ukraine", "ua", "No action here."),
    }
    coalition, usa = Row("Coalition", "pa", "Not asked."), Row(UNITED_STATES, "pa", "Not asked.")
    for violation in history.violations:
        if violation.sector == subject.sector and violation.start < end and violation.end > start:
            _add_violation(sides[violation.side], violation, is_accused=violation.side == side)
            _add_self_defence(sides["Ukraine"], violation)
    for case in related:
        for number, tier in case.tiers.items():
            _add_local_action(sides["Ukraine"], tier, number, case.closed)
            _add_united_states(usa, tier, number, case.closed)
            _add_coalition(coalition, tier, number, case.closed)
    return [
        vars(row) for row in (sides[side], _verification(local, cases), sides[OPPONENT[side]], coalition, usa)
    ]


def _add_violation(row: Row, violation: Violation, is_accused: bool) -> None:
    """Add a violation to a row. The other side's violations get no bar, because its bars show its response."""
    (began, level), *escalations = violation.steps
    row.note(began, f"Begins {LEVEL_PHRASES[level]}{SOURCES[violation.source]}.")
    for hour, level in escalations:
        row.note(hour, f"Escalates to {LEVEL_PHRASES[level]}.")
    if is_accused:
        row.bar(began, violation.end)
        row.note(violation.end, "Its violation is halted." if violation.halted else "Ends its violation.")


def _add_self_defence(row: Row, attack: Violation) -> None:
    began, _ = attack.steps[-1]
    if attack.defended:
        row.bar(began, attack.end)
        row.note(began, "Counters the attack in self-defence.")
    elif attack.defended is not None:
        row.note(began, "Is not ready to counter the attack.")


def _verification(events: Sequence[Event], cases: dict[int, CaseHistory]) -> Row:
    """Return the row of the inquiries that begin among a sector's events, with their findings."""
    row, pending = Row("Verification", "mo", "No inquiry has begun."), dict[int, float]()
    for event in events:
        hour, incident, level = (
            event["t"],
            event["evidence"],
            LEVEL_PHRASES[event["level"] or 0] or "a breach",
        )
        match event["event"]:
            case "verification_begins" if incident not in pending:
                pending[incident] = hour
                row.note(hour, f"Examines a report of {level}.")
            case "inconclusive" if incident in pending:
                row.note(hour, "Cannot yet name the perpetrator.")
            case "dismissed" if incident in pending:
                row.bar(pending.pop(incident), hour, in_effect=False)
                row.note(hour, f"Reaches no finding on {level}.")
            case "verified":
                row.bar(pending.pop(incident, hour), hour, in_effect=False)
                row.note(hour, f"Attributes {level} to {event['actor']}.")
            case "case_opened" if mistake := MISTAKES.get(cases[event["case"]].basis):
                row.note(hour, mistake)
    for began in pending.values():
        row.bar(began, math.inf, in_effect=False)
    return row


def _add_build_up(row: Row, decided: float, arrived: float, closed: float, text: str) -> None:
    """Add a pale bar from a decision until its response arrives, and a solid bar until the case closes."""
    row.bar(decided, min(arrived, closed), in_effect=False)
    row.bar(arrived, closed)
    row.note(arrived, text)


def _arrival(tier: TierResponse, state: str) -> float:
    return tier.arrivals[state].t if state in tier.arrivals else math.inf


def _asked(call: Call, number: int) -> str:
    return f"Tier {number} is called again" if call.repeated else f"Tier {number} is called"


def _add_local_action(row: Row, tier: TierResponse, number: int, closed: float) -> None:
    if UKRAINE not in tier.terms.weights:
        return
    if tier.latest.is_blocked(UKRAINE):
        row.note(tier.opened, f"Tier {number} is called: it is blocked.", is_call=True)
    elif tier.answers.get(UKRAINE):
        row.note(tier.opened, f"Tier {number} is called: it prepares its agreed response.", is_call=True)
        _add_build_up(row, tier.opened, _arrival(tier, UKRAINE), closed, "Its agreed response is in place.")
    else:
        row.note(tier.opened, f"Tier {number} is called: it does not take the agreed action.", is_call=True)


def _add_united_states(row: Row, tier: TierResponse, number: int, closed: float) -> None:
    calls = [call for call in tier.calls if UNITED_STATES in call.statuses and UNITED_STATES not in call.sent]
    for call in calls:
        row.note(call.t, f"{_asked(call, number)}: it {choice_of(call, UNITED_STATES)}.", is_call=True)
    if agreed := [call.t for call in calls if UNITED_STATES in call.responding]:
        arrived = _arrival(tier, UNITED_STATES)
        _add_build_up(row, agreed[0], arrived, closed, f"Its response at tier {number} is in place.")


def _add_coalition(row: Row, tier: TierResponse, number: int, closed: float) -> None:
    agreed = []
    for call in tier.calls:
        others = call.without(UNITED_STATES)
        if others.statuses:
            result = turnout(others if call.responding else call)
            row.note(call.t, f"{_asked(call, number)}: {result}.", _groups(others), is_call=True)
        if others.responding:
            agreed.append(call.t)
    if agreed:
        missed, delivered = (
            strength(tier.share(t), tier.terms.required) for t in (tier.missed, tier.delivered)
        )
        row.note(tier.missed, f"Tier {number} misses its deadline: {missed}.")
        _add_build_up(row, agreed[0], tier.delivered, closed, f"At tier {number}, {delivered}.")


def _groups(call: Call) -> list[str]:
    """Return a sentence for each group of states with the same status and reasons, the strongest status first."""
    groups: dict[str, list[str]] = {}
    for state in (state for status in STATUSES for state in call.having(status)):
        groups.setdefault(choice_of(call, state), []).append(state)
    return [f"{', '.join(states)}: {choice}." for choice, states in groups.items()]
