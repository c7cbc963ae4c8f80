"""Build the replay's rows for one breach: the violation, its verification, and each party's response."""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from analysis.one_run.history import (
    FALSE_REPORT,
    LEVEL_PHRASES,
    OPPONENT,
    WRONG_PARTY,
    CaseHistory,
    Event,
    History,
    TierResponse,
    Violation,
)
from ceasefire.page.replay.choices import UNITED_STATES, Call, calls_of
from environment.data import tables
from environment.narration.choice_words import CHOICES, reason_phrases
from environment.support.formatting import listed, who

SOURCES = {"ordered": "", "unauthorised": " without orders", "retaliation": " in retaliation"}
MISTAKES = {FALSE_REPORT: "The report was false.", WRONG_PARTY: "In fact the other side fired."}
NAMED_STATES = 3
"""Number of states named in a sentence before the others are counted."""


class Bar(NamedTuple):
    """The hours of an action, which is either in effect or being prepared. An open bar has no end."""

    start: float
    end: float | None
    in_effect: bool


class Note(NamedTuple):
    """A sentence on what happens at an hour, with any lines of detail."""

    hour: float
    text: str
    details: list[str]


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
            self.bars.append(Bar(round(start, 2), round(end, 2) if end < math.inf else None, in_effect))

    def note(self, hour: float, text: str, details: Iterable[str] = ()) -> None:
        """Add a sentence in order of time, unless its hour is infinite because the event never happened."""
        if hour < math.inf:
            self.notes.append(Note(round(hour, 2), text, list(details)))
            self.notes.sort(key=lambda note: note.hour)


def breach_rows(
    history: History,
    subject: Violation | CaseHistory,
    cases: dict[int, CaseHistory],
    start: float,
    end: float,
) -> list[dict[str, Any]]:
    """Return the rows for the accused side, verification, the other side, the coalition and the United States.

    Parameters
    ----------
    history : History
        The whole cease-fire.
    subject : Violation or CaseHistory
        The violation, or a case that no violation by the accused has caused.
    cases : dict
        All cases of the cease-fire, by number.
    start, end : float
        The hours that the rows cover.
    """
    side = subject.side if isinstance(subject, Violation) else subject.accused
    first = bisect_left(history.events, start, key=lambda event: event["t"])
    period = history.events[first : bisect_right(history.events, end, key=lambda event: event["t"])]
    local = [event for event in period if event["sector"] == subject.sector]
    joined = {event["case"] for event in local}
    related = {
        number: case
        for number, case in cases.items()
        if case.accused == side
        and (number in joined or (case.sector == subject.sector and case.opened <= start < case.closed))
    }
    sides = {
        "Russia": Row("Russia", "ru", "No action here."),
        "Ukraine": Row("Ukraine", "ua", "No action here."),
    }
    coalition, usa = Row("Coalition", "pa", "Not asked."), Row(UNITED_STATES, "pa", "Not asked.")
    for violation in history.violations:
        if violation.sector == subject.sector and violation.start < end and violation.end > start:
            _add_violation(sides[violation.side], violation, is_accused=violation.side == side)
    for event in local:
        if event["event"] == "self_defence":
            _add_self_defence(sides["Ukraine"], event, local)
    for number, case in related.items():
        for k, tier in case.tiers.items():
            events = (each for each in history.events if each["case"] == number and each["tier"] == k)
            arrivals = [(each["actor"], each["t"]) for each in events if each["event"] == "response_arrived"]
            first_arrivals = dict(reversed(arrivals))
            _add_local_action(sides["Ukraine"], tier, first_arrivals.get("Ukraine", math.inf), case.closed)
            _add_united_states(usa, tier, first_arrivals.get(UNITED_STATES, math.inf), case.closed)
            _add_coalition(coalition, tier, k, case.closed)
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


def _add_self_defence(row: Row, event: Event, local: Sequence[Event]) -> None:
    if event["acts"] != "yes":
        row.note(event["t"], "Is not ready to counter the attack.")
        return
    ends = (e["t"] for e in local if e["event"] in ("halted", "violation_ends") and e["actor"] == "Russia")
    row.bar(event["t"], next((hour for hour in ends if hour >= event["t"]), math.inf))
    row.note(event["t"], "Counters the attack in self-defence.")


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


def _add_local_action(row: Row, tier: TierResponse, arrived: float, closed: float) -> None:
    if tier.answers.get("Ukraine"):
        row.note(tier.opened, "Prepares its agreed response.")
        _add_build_up(row, tier.opened, arrived, closed, "Its agreed response is in place.")
    elif "Ukraine" in tier.answers:
        row.note(tier.opened, "Does not take the agreed action.")


def _add_united_states(row: Row, tier: TierResponse, arrived: float, closed: float) -> None:
    choices = [event for event in tier.choices if event["actor"] == UNITED_STATES]
    for event in choices:
        reasons = f" because {listed(reason_phrases(event))}" if event["reasons"] else ""
        row.note(event["t"], f"{CHOICES[event['option']].capitalize()}{reasons}.")
    if agreed := [event["t"] for event in choices if event["option"] != "decline"]:
        _add_build_up(row, agreed[0], arrived, closed, "Its response is in place.")


def _add_coalition(row: Row, tier: TierResponse, number: int, closed: float) -> None:
    calls = [
        Call(call.t, others, call.repeated)
        for call in calls_of(tier)
        if (others := {state: event for state, event in call.choices.items() if state != UNITED_STATES})
    ]
    if agreed := [call.t for call in calls if call.responding]:
        row.note(tier.missed, f"Tier {number} lacks the required strength at its deadline.")
    for call in calls:
        row.note(call.t, call.asked(number, _roll_call(call)), call.groups())
    if agreed:
        _add_build_up(row, agreed[0], tier.delivered, closed, f"Tier {number} reaches the required strength.")


def _roll_call(call: Call) -> str:
    """Return a clause that counts the responding states and names the strongest of those with combat forces."""
    ranked, options = sorted(tables.states(), key=lambda state: -state.weight), call.options
    names = [who(state.name) for state in ranked if options.get(state.name) == "force"]
    if len(names) > NAMED_STATES + 1:
        names[NAMED_STATES:] = [f"{len(names) - NAMED_STATES} others"]
    force = f" ({listed(names) if names else 'none'} with combat forces)" if call.responding else ""
    return f"{call.responding} of {len(options)} states respond{force}"
