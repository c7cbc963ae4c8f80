"""The events that a seat knows of, taken from the event log.

Every seat learns of the monitors' reports and findings, and of what the responding states announce and deliver. Russia
and Ukraine also know what their own forces do. False reports are worded like true ones.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Any

from numpy.typing import NDArray

from environment import tables
from environment.choice_words import CHOICES
from environment.formatting import who
from environment.log import STANCES, Event, Row, actor_name
from environment.parties import DECLINE, FORCE
from environment.rules.draws import HOUR
from environment.state import UNAUTHORISED
from game.seats import NAMED, OPTIONS, SIDES, Question

LEVELS = (
    "no hostilities",
    "harassing fire",
    "sustained shelling",
    "deep strikes",
    "a local incursion",
    "a major attack",
)
OWN = {
    Event.OPPORTUNITY: "Your order is not carried out: the terms of the truce still restrain your units.",
    Event.VIOLATION_BEGINS: "Your forces begin {level}.",
    Event.VIOLATION_ESCALATES: "Your forces escalate to {level}.",
    Event.VIOLATION_ENDS: "Your forces stop.",
    Event.HALTED: "Your forces are halted.",
}
PUBLIC = {
    Event.DETECTED: ("monitors", "Monitors receive a report of {level}."),
    Event.FALSE_ALARM: ("monitors", "Monitors receive a report of {level}."),
    Event.ACCUSATION: ("monitors", "Monitors receive a report of {level}."),
    Event.DISMISSED: ("monitors", "The inquiry ends without a finding."),
    Event.TIER_DELIVERED: ("response", "The required strength of tier {tier} has arrived."),
    Event.RESPONSE_FAILED: ("response", "No substantial force has arrived at tier {tier}."),
    Event.EXCHANGE: ("response", "Responding forces exchange fire with Russian forces."),
    Event.FRAMEWORK_IN_FORCE: ("politics", "The framework enters into force."),
    Event.FRAMEWORK_LAPSES: ("politics", "The framework lapses."),
}
"""Topic and sentence of the public events that need no further rule."""
RECENT_HOURS, MOST_LINES, HEAD = 7 * 24, 8, 4
"""How far from a decision the events of its sector are told, in how many lines, and how many precede a gap."""

type News = dict[str, Any]


def known_events(
    rows: NDArray[Any], seat: str, last: Question | None = None, now: Question | None = None
) -> list[News]:
    """Return the events that a seat knows among the log rows between its `last` decision and the one `now`.

    Each has ``hours``, ``sector``, ``topic`` and ``text``.
    """
    log = [row for row in map(Row._make, rows.tolist()) if row.event != Event.RESPONSE_DECIDED]
    found = []
    for (event, time, sector, _), group in groupby(
        log, lambda row: (row.event, row.time, row.sector, row.tier)
    ):
        same = list(group)
        told: list[tuple[str, str] | None]
        if event != Event.OPTION_CHOSEN:
            told = [
                _own(row, last) if row.actor == SIDES.get(seat) and event in OWN else _told(row, seat)
                for row in same
            ]
        elif now and now.kind == "call" and same[-1] is log[-1]:
            told = [_roll_call(same, "the {} states asked before you")]
        else:  # a single state's decision splits the call in two
            is_rest = last is not None and seat not in NAMED and same[0] is log[0]
            told = [_roll_call(same, "the remaining {} states" if is_rest else "the {} states asked")]
        name = tables.sectors()[sector].name if sector >= 0 else None
        found += [
            {"hours": time / HOUR, "sector": name, "topic": topic, "text": text}
            for topic, text in filter(None, told)
        ]
    return found


def _own(row: Row, last: Question | None) -> tuple[str, str] | None:
    """Describe what a side's own forces do, and say so if it was not the player's decision."""
    is_chosen = last is not None and (row.time, row.sector) == (last.time, last.seen.get("sector"))
    text = OWN[Event(row.event)]
    if row.event == Event.OPPORTUNITY:
        is_held = (
            is_chosen and last is not None and last.choice in OPTIONS["opportunity"][1:] and row.level == 0
        )
        return ("own", text) if is_held else None
    if row.event == Event.VIOLATION_BEGINS and row.x == UNAUTHORISED:
        text = "Your units begin {level} without orders."
    elif row.event in (Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES) and not is_chosen:
        text = f"{text[:-1]} (a delegated decision)."
    return "own", text.format(level=LEVELS[row.level])


def _told(row: Row, seat: str) -> tuple[str, str] | None:
    level, event = LEVELS[max(row.level, 0)], Event(row.event)
    if event in PUBLIC:
        topic, text = PUBLIC[event]
        return topic, text.format(level=level, tier=row.tier)
    match event:
        case Event.OBSERVED:
            return "monitors", f"Monitors now see {level}." if row.x else "Monitors report that it has ended."
        case Event.VERIFIED:
            accused = actor_name(row.actor)
            return (
                f"breach by {accused}",
                f"The inquiry confirms a breach by {accused} (probability {row.x:.0%}).",
            )
        case Event.SELF_DEFENCE if row.x:
            return "response", "Ukraine's forces counter the attack in self-defence."
        case Event.REVALUED if seat == "russia":
            return "own", f"The operation is going {'better' if row.x > row.y else 'worse'} than before."
        case Event.STATE_WITHDRAWS:
            name = who(actor_name(row.actor))
            return "politics", f"{name[0].upper()}{name[1:]} withdraws and no longer responds."
        case Event.RELIABILITY_CHANGES if row.y:  # only a public one
            whose = who(actor_name(row.actor)) if row.actor >= 0 else "the coalition states"
            return "politics", f"The reliability of {whose} is now {row.x:.0%}."
        case Event.STANCE_CHANGES:
            return "politics", f"The stance of the United States is now {STANCES[int(row.x)]}."
    return None


def _roll_call(rows: Sequence[Row], among: str) -> tuple[str, str]:
    """Describe the states' choices without the logged reasons, which are those of the built-in rule."""
    if len(rows) == 1:
        choice = CHOICES[OPTIONS["call"][int(rows[0].x)]]
        return "response", f"At tier {rows[0].tier}, {who(actor_name(rows[0].actor))} {choice}."
    responding, fighting = sum(row.x != DECLINE for row in rows), sum(row.x == FORCE for row in rows)
    force = f", {fighting} of them with force" if responding else ""
    return "response", f"At tier {rows[0].tier}, {responding} of {among.format(len(rows))} respond{force}."


def when(hours: float) -> str:
    """Return an instant as its day and time of day, such as "day 12, 06:30"."""
    minutes = int(hours * 60)
    return f"day {minutes // 1440}, {minutes // 60 % 24:02d}:{minutes % 60:02d}"


def news_lines(events: Sequence[News], last: Question | None, now: Question | None) -> Iterator[str]:
    """Summarise the events between two decisions: what followed the last, the period, and what led to this one."""
    before, after = _near(events, now), _near(events, last)
    if any(event in before for event in after):
        before, after = [event for event in events if event in before or event in after], []
    yield from _listed("After your last decision", after)
    start = last.time / HOUR if last else 0.0
    if now and now.time / HOUR - start > RECENT_HOURS:
        russia, ukraine = (
            sum(e["topic"] == f"breach by {side}" for e in events) for side in ("Russia", "Ukraine")
        )
        yield f"Breaches confirmed since day {int(start // 24)}: {russia} by Russia, {ukraine} by Ukraine."
    yield from (f"On day {int(e['hours'] // 24)}: {e['text']}" for e in events if e["topic"] == "politics")
    yield from _listed("Recently", before)


def _near(events: Sequence[News], question: Question | None) -> list[News]:
    if question is None or question.seen.get("sector", -1) < 0:
        return []
    sector, hours = tables.sectors()[question.seen["sector"]].name, question.time / HOUR
    return [e for e in events if e["sector"] == sector and abs(e["hours"] - hours) <= RECENT_HOURS]


def _listed(heading: str, events: Sequence[News]) -> Iterator[str]:
    if not events:
        return
    yield f"{heading}, in the {events[0]['sector']} sector:"
    routine = [k for k, event in enumerate(events) if event["topic"] == "monitors"][1:-1]
    omitted = routine[: max(len(events) - MOST_LINES, 0)]
    lines = [
        f"  {when(event['hours'])}  {event['text']}" for k, event in enumerate(events) if k not in omitted
    ]
    if len(lines) > MOST_LINES + 1:
        lines[HEAD : HEAD - MOST_LINES] = [f"  ({len(lines) - MOST_LINES} further events)"]
    yield from lines
