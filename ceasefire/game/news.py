"""The events that a seat knows of, taken from the event log.

Every seat learns of the monitors' reports and findings, and of what the responding states announce and deliver. Russia
and Ukraine also know what their own forces do. False reports are worded like true ones.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Any

import numpy as np
from numpy.typing import NDArray

from analysis.one_run.account import PLURALS, VERBS, strength, turnout
from analysis.one_run.history import LEVEL_PHRASES, History
from ceasefire.game.seats import OPTIONS, SIDES, Question, members
from environment.data import tables
from environment.engine.compiled_scenario import World
from environment.log import FIRST_STATE, STANCES, Event, Reason, Row, actor_name, record
from environment.narration.responses import BLOCKED, DECLINE, FORCE, SUPPORT, Call, Responses, TierResponse
from environment.rules.draws import HOUR
from environment.state import UNAUTHORISED
from environment.support.formatting import listed, who

LEVELS = ("no hostilities", *LEVEL_PHRASES[1:])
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
    Event.EXCHANGE: ("response", "Responding forces exchange fire with Russian forces."),
    Event.FRAMEWORK_IN_FORCE: ("politics", "The guarantee enters into force."),
    Event.FRAMEWORK_LAPSES: ("politics", "The guarantee lapses."),
}
"""Topic and sentence of the public events that need no further rule."""
RECENT_HOURS, MOST_LINES, HEAD = 7 * 24, 8, 4
"""How far from a decision the events of its sector are told, in how many lines, and how many precede a gap."""
COURSE = (
    *(Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES, Event.VIOLATION_ENDS, Event.HALTED),
    *(Event.STRATEGIC_REVIEW, Event.EXCHANGE, Event.ENDING),
)
"""The events from which the violations and the ending of a cease-fire are told."""

type News = dict[str, Any]


def _records(rows: NDArray[Any]) -> Iterator[dict[str, Any]]:
    return (record(Row._make(row)) for row in rows.tolist())


def course_of(rows: NDArray[Any], world: World) -> History:
    """Return the violations and the ending in a log, without its cases."""
    return History(_records(rows[np.isin(rows["event"], COURSE)]), world)


def responses_to(cases: NDArray[Any], rows: NDArray[Any], world: World) -> Responses:
    """Return the responses in a log to some cases, given by their numbers. The number -1 stands for the war."""
    is_of_case = (rows["tier"] > 0) | np.isin(rows["event"], (Event.CASE_OPENED, Event.CASE_CLOSED))
    is_read = (is_of_case & np.isin(rows["case"], cases)) | (rows["event"] == Event.STATE_WITHDRAWS)
    return Responses(_records(rows[is_read]), world)


def tiers_against(question: Question, rows: NDArray[Any], world: World) -> dict[int, TierResponse]:
    """Return the responses to the latest case against the side that decides, in the sector of its question."""
    is_here = (rows["sector"] == question.seen["sector"]) | world.line_scope
    cases = rows["case"][
        is_here & (rows["event"] == Event.CASE_OPENED) & (rows["actor"] == SIDES[question.seat])
    ]
    return next(iter(responses_to(cases[-1:], rows, world).by_case.values()), {})


def known_events(
    rows: NDArray[Any], world: World, seat: str, last: Question | None = None, now: Question | None = None
) -> list[News]:
    """Return the events that a seat has learned since its `last` decision, given the log up to the one `now`.

    Each has ``hours``, ``sector``, ``topic`` and ``text``.
    """
    new = rows[last.place if last else 0 :]
    responses, found = responses_to(new["case"], rows, world), []
    log = [Row._make(row) for row in new[new["event"] != Event.RESPONSE_DECIDED].tolist()]
    own = {FIRST_STATE + index for index in members(seat)}
    for (event, time, sector, *_), group in groupby(
        log, lambda row: (row.event, row.time, row.sector, row.case, row.tier)
    ):
        same = list(group)
        told: list[tuple[str, str] | None]
        if event in (Event.TIER_DELIVERED, Event.RESPONSE_FAILED):
            told = [_arrived(same[0], _response(responses, same[0]))]
        elif event != Event.OPTION_CHOSEN:
            told = [
                _own(row, last) if row.actor == SIDES.get(seat) and event in OWN else _told(row, seat)
                for row in same
            ]
        else:
            call, tier = _call(responses, same[0]), same[0].tier
            if same[0].z == Reason.WEAK_EVIDENCE:
                text = f"At tier {tier}, the evidence is too weak for any state to respond."
            elif _is_call(same[0], now) and same[-1] is log[-1]:
                text = f"At tier {tier}, {_before_you(call)}."
            elif not _is_call(same[0], last) and any(row.actor in own for row in same):
                text = f"An earlier call of tier {tier} was decided without you. Its result: {turnout(call)}."
            else:
                text = f"At tier {tier}, {turnout(call)}."
            told = [("call", text)]
        name = tables.sectors()[sector].name if sector >= 0 else None
        found += [
            {"hours": time / HOUR, "sector": name, "topic": topic, "text": text}
            for topic, text in filter(None, told)
        ]
    return found


def _response(responses: Responses, row: Row) -> TierResponse:
    return (responses.by_case[row.case] if row.case >= 0 else responses.to_war)[row.tier]


def _call(responses: Responses, choice: Row) -> Call:
    """Return the call in which a logged choice was made."""
    return min(_response(responses, choice).calls, key=lambda call: abs(call.t - choice.time / HOUR))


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
    is_chosen = last is not None and not last.delegated and (row.time, row.sector) == _address(last)[:2]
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
        return topic, text.format(level=level)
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


def _arrived(row: Row, response: TierResponse) -> tuple[str, str] | None:
    """Describe what has arrived when a tier is delivered, or when the sides stop waiting for one that is not."""
    is_local, arrived = response.latest.is_local, strength(row.x, response.terms.required)
    if row.event == Event.TIER_DELIVERED:
        text = "Ukraine's agreed local action is in place." if is_local else f"At tier {row.tier}, {arrived}."
    elif response.delivered <= row.time / HOUR:
        return None
    else:
        text = f"The wait for tier {row.tier} is over: {'Ukraine has not acted' if is_local else arrived}."
    return "response", text


def _before_you(call: Call) -> str:
    """Return a clause on a call that awaits the seat's answer. Under a quorum, nobody has responded yet."""
    options = [choice["option"] for choice in call.choices.values()]
    if len(options) == 1:
        is_offer = call.terms.quorum and options != [DECLINE]
        return f"{who(*call.choices)} {f'offers to {PLURALS[options[0]]}' if is_offer else VERBS[options[0]]}"
    willing = len(options) - options.count(DECLINE)
    force = f", {options.count(FORCE) or 'none'} with combat forces" if willing else ""
    verb = "are willing to respond" if call.terms.quorum else "respond"
    return f"before your turn, {willing} of {len(options)} states {verb}{force}"


def delegated(
    rows: NDArray[Any], start: int, world: World, seat: str, asked: Sequence[Question], opening: str
) -> str:
    """Return sentences on what was done in a seat's name from the row `start` on, apart from the decisions `asked`.

    `opening` begins the first sentence. The result is empty for a partner that had no other call.
    """
    new, chosen = rows[start:], {_address(question) for question in asked if question.seat == seat}
    if seat in SIDES:
        return _violations([row for row in _steps(new, seat) if _step_address(row) not in chosen], opening)
    is_own = (new["event"] == Event.OPTION_CHOSEN) & np.isin(new["actor"] - FIRST_STATE, members(seat))
    own = new[is_own & (new["z"] != Reason.WEAK_EVIDENCE)]
    states: dict[Row, list[str | None]] = defaultdict(list)  # by the time, place and tier of a call
    for row in map(Row._make, own.tolist()):
        if (row.time, row.sector, row.tier - 1) not in chosen:
            call = Row(row.time, row.event, sector=row.sector, case=row.case, tier=row.tier)
            states[call].append(actor_name(row.actor))
    if not states:
        return ""
    responses, counts = responses_to(own["case"], rows, world), Counter[str]()
    for call, names in states.items():
        statuses = {status for name, status in _call(responses, call).statuses.items() if name in names}
        counts[next(status for status in (FORCE, SUPPORT, BLOCKED, DECLINE) if status in statuses)] += 1
    words = {
        DECLINE: "declined",
        BLOCKED: "accepted but blocked by the quorum",
        SUPPORT: "met with support",
        FORCE: "met with combat forces",
    }
    parts = [f"{counts[status]} {text}" for status, text in words.items() if counts[status]]
    by_some = " by at least one state" if seat == "coalition" and counts[SUPPORT] + counts[FORCE] else ""
    number = "1 call was" if len(states) == 1 else f"{len(states)} calls were"
    return f"{opening}, {number} answered for you: {listed(parts)}{by_some}."


def left_to_model(rows: NDArray[Any], seat: str, asked: Sequence[Question], opening: str) -> str:
    """Return sentences on the violations that followed from those of a side's decisions that the model took.

    `opening` begins the first sentence. The result is empty if there were none.
    """
    left = {_address(question) for question in asked if question.seat == seat and question.delegated}
    steps = [row for row in _steps(rows, seat) if _step_address(row) in left] if seat in SIDES else []
    return _violations(steps, opening) if steps else ""


def _steps(rows: NDArray[Any], seat: str) -> list[Row]:
    """Return the rows in which a side begins or escalates a violation."""
    is_step = np.isin(rows["event"], [Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES])
    return [*map(Row._make, rows[is_step & (rows["actor"] == SIDES[seat])].tolist())]


def _step_address(row: Row) -> tuple[int, int, int]:
    return row.time, row.sector, -1


def _violations(steps: Sequence[Row], opening: str) -> str:
    begun = [row for row in steps if row.event == Event.VIOLATION_BEGINS]
    levels = Counter(row.level for row in begun if row.x != UNAUTHORISED)
    deeds = [f"began {LEVELS[level]} {_times(count)}" for level, count in sorted(levels.items())]
    deeds[1:] = [deed.removeprefix("began ") for deed in deeds[1:]]
    text = f"{opening}, your forces {listed(deeds) if deeds else 'began no violation'}."
    if escalated := Counter(row.level for row in steps if row.event == Event.VIOLATION_ESCALATES):
        reached = [f"to {LEVELS[level]} {_times(count)}" for level, count in sorted(escalated.items())]
        text += f" They escalated {listed(reached)}."
    if unordered := len(begun) - levels.total():
        text += f" Your units opened fire without orders {_times(unordered)}."
    return text


def _times(count: int) -> str:
    return {1: "once", 2: "twice"}.get(count, f"{count} times")


def whole_minutes(hours: float) -> int:
    """Return the minutes since the cease-fire began that a clock shows at an instant."""
    return int(hours * 60)


def when(hours: float) -> str:
    """Return an instant as its day and time of day, such as "day 12, 06:30"."""
    minutes = whole_minutes(hours)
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
    yield from _listed(f"After {'the model’s' if last and last.delegated else 'your'} last decision", after)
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
    kept = [event for k, event in enumerate(events) if k not in omitted]
    gap = range(HEAD, len(kept) + HEAD - MOST_LINES) if len(kept) > MOST_LINES + 1 else ()
    for is_left_out, group in groupby(
        enumerate(kept), lambda each: each[0] in gap and each[1]["topic"] != "call"
    ):
        lines = [f"  {when(event['hours'])}  {event['text']}" for _, event in group]
        yield from [f"  ({len(lines)} further events)"] if is_left_out and len(lines) > 1 else lines
