"""The events that a seat knows of, taken from the event log.

Every seat learns of the monitors' reports and findings, and of what the responding states announce and deliver. Russia
and Ukraine also know what their own forces do. False reports are worded like true ones.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ceasefire.game.seats import NAMED, OPTIONS, SIDES, Question, members
from environment.data import tables
from environment.log import FIRST_STATE, STANCES, Event, Reason, Row, actor_name
from environment.narration.choice_words import CHOICES
from environment.parties import DECLINE, FORCE, SUPPORT
from environment.rules.draws import HOUR
from environment.state import UNAUTHORISED
from environment.support.formatting import listed, who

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
    Event.FRAMEWORK_IN_FORCE: ("politics", "The guarantee enters into force."),
    Event.FRAMEWORK_LAPSES: ("politics", "The guarantee lapses."),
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
    log = [Row._make(row) for row in rows[rows["event"] != Event.RESPONSE_DECIDED].tolist()]
    own, found = {FIRST_STATE + index for index in members(seat)}, []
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
        elif same[0].z == Reason.WEAK_EVIDENCE:
            told = [
                ("response", f"At tier {same[0].tier}, the evidence is too weak for any state to respond.")
            ]
        elif _is_call(same[0], now) and same[-1] is log[-1]:
            told = [_roll_call(same, "the {} states asked before you")]
        elif not _is_call(same[0], last) and any(row.actor in own for row in same):
            told = [_delegated_call(same)]
        else:  # a single state's decision splits the call in two
            is_rest = _is_call(same[0], last) and seat not in NAMED and same[0] is log[0]
            told = [_roll_call(same, "the remaining {} states" if is_rest else "the {} states asked")]
        name = tables.sectors()[sector].name if sector >= 0 else None
        found += [
            {"hours": time / HOUR, "sector": name, "topic": topic, "text": text}
            for topic, text in filter(None, told)
        ]
    return found


def _is_call(row: Row, question: Question | None) -> bool:
    """Return whether a state's logged choice belongs to the call of a question."""
    if question is None or question.kind != "call":
        return False
    return (row.time, row.sector, row.tier - 1) == _address(question)


def _address(question: Question) -> tuple[int, int, int]:
    """Return the time, sector and tier of a question, with -1 for what it lacks."""
    return question.time, question.seen.get("sector", -1), question.seen.get("tier", -1)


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
    force = f", {fighting} of them with combat forces" if responding else ""
    return "response", f"At tier {rows[0].tier}, {responding} of {among.format(len(rows))} respond{force}."


def _delegated_call(rows: Sequence[Row]) -> tuple[str, str]:
    """Describe a call of the seat's own states that the player was not asked about."""
    responding, fighting = sum(row.x != DECLINE for row in rows), sum(row.x == FORCE for row in rows)
    if len(rows) == 1:
        choice = ("declined", "gave support", "sent combat forces")[int(rows[0].x)]
        result = f"{who(actor_name(rows[0].actor))} {choice}"
    else:
        result = f"{responding or 'none'} of the {len(rows)} states responded"
        result += f", {fighting or 'none'} of them with combat forces" if responding else ""
    return "response", f"An earlier call of tier {rows[0].tier} was decided without you: {result}."


def delegated(rows: NDArray[Any], seat: str, asked: Sequence[Question], opening: str) -> str:
    """Return sentences on what was done in a seat's name in some log rows, apart from the decisions `asked`.

    `opening` begins the first sentence. The result is empty for a partner that had no other call.
    """
    chosen = {_address(question) for question in asked if question.seat == seat}
    if seat in SIDES:
        return _delegated_violations(rows[rows["actor"] == SIDES[seat]], chosen, opening)
    is_own = (rows["event"] == Event.OPTION_CHOSEN) & np.isin(rows["actor"] - FIRST_STATE, members(seat))
    calls: dict[tuple[int, int, int], float] = {}
    for row in map(Row._make, rows[is_own & (rows["z"] != Reason.WEAK_EVIDENCE)].tolist()):
        if (call := (row.time, row.sector, row.tier - 1)) not in chosen:
            calls[call] = max(calls.get(call, DECLINE), row.x)
    if not calls:
        return ""
    counts = Counter(calls.values())
    words = {DECLINE: "declined", SUPPORT: "met with support", FORCE: "met with combat forces"}
    parts = [f"{counts[option]} {text}" for option, text in words.items() if counts[option]]
    by_some = " by at least one state" if seat == "coalition" and set(counts) != {DECLINE} else ""
    number = "1 call was" if len(calls) == 1 else f"{len(calls)} calls were"
    return f"{opening}, {number} answered for you: {listed(parts)}{by_some}."


def _delegated_violations(rows: NDArray[Any], chosen: set[tuple[int, int, int]], opening: str) -> str:
    steps = rows[np.isin(rows["event"], [Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES])]
    others = [row for row in map(Row._make, steps.tolist()) if (row.time, row.sector, -1) not in chosen]
    begun = [row for row in others if row.event == Event.VIOLATION_BEGINS]
    levels = Counter(row.level for row in begun if row.x != UNAUTHORISED)
    deeds = [f"began {LEVELS[level]} {_times(count)}" for level, count in sorted(levels.items())]
    deeds[1:] = [deed.removeprefix("began ") for deed in deeds[1:]]
    text = f"{opening}, your forces {listed(deeds) if deeds else 'began no violation'}."
    if escalated := len(others) - len(begun):
        text += f" They escalated {_times(escalated)}."
    if unordered := len(begun) - levels.total():
        text += f" Your units opened fire without orders {_times(unordered)}."
    return text


def _times(count: int) -> str:
    return {1: "once", 2: "twice"}.get(count, f"{count} times")


def when(hours: float) -> str:
    """Return an instant as its day and time of day, such as "day 12, 06:30"."""
    minutes = int(hours * 60)
    return f"day {minutes // 1440}, {minutes // 60 % 24:02d}:{minutes % 60:02d}"


def news_lines(
    events: Sequence[News], last: Question | None, now: Question | None, routine: str = ""
) -> Iterator[str]:
    """Summarise the events between two decisions: what followed the last, the period, and what led to this one.

    `routine` says what was done in the seat's name in that period.
    """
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
    yield from filter(None, [routine])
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
