"""Describe the events of a log in plain English."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from itertools import groupby
from operator import itemgetter

from environment.engine.compiled_scenario import World
from environment.log import Row, record
from environment.narration.choice_words import CHOICES, reason_phrases
from environment.narration.responses import BLOCKED, DECLINE, FORCE, STATUSES, SUPPORT, Call, Responses
from environment.parameters import level_names
from environment.support.formatting import format_percent, format_points, who
from environment.talks.sentences import (
    TALKS_DESCRIPTIONS,
    EventRecord,
    Retelling,
)


def _level(number: int | None) -> str:
    if not number:
        return "nothing"
    name = level_names()[number - 1].replace("expanded", "major").replace("_", " ")
    return f"a {name}" if number in (3, 4, 5) else name


def _accused(e: EventRecord) -> str:
    return f"a breach by {e['actor']}"


def _verified(e: EventRecord) -> str:
    return (
        f"{_accused(e)} is confirmed in the {e['sector']} sector with probability {e['posterior']:.2f} "
        f"(probability that Russia ordered it {e['ordered']:.2f}; incident {e['evidence']}, attempt {e['attempt']})"
    )


def _decided(e: EventRecord) -> str:
    verb = "honours its commitment" if e["honoured"] == "yes" else "does not honour its commitment"
    return f"{who(e['actor'])} {verb} at tier {e['tier']}"


def _chosen(e: EventRecord) -> str:
    reasons = f": {'; '.join(reason_phrases(e))}" if e["reasons"] else ""
    return f"{who(e['actor'])} {CHOICES[e['option']]} at tier {e['tier']}{reasons}"


def _self_defence(e: EventRecord) -> str:
    verb = (
        "counter the attack at once, in self-defence"
        if e["acts"] == "yes"
        else "are not ready to counter the attack"
    )
    return f"Ukraine's forces in the {e['sector']} sector {verb}"


def _revalued(e: EventRecord) -> str:
    rises = e["value"] > e["before"]
    if e["level"] == len(level_names()):
        what = (
            f"attack in the {e['sector']} sector is going {'better' if rises else 'worse'} than it expected"
        )
    else:
        what = f"incursion in the {e['sector']} sector {'has opened a gap' if rises else 'now faces the partners'}"
    return f"Russia's {what} (value {e['before']:.2f} to {e['value']:.2f})"


def _delivered(e: EventRecord) -> str:
    late = ", after its deadline" if e["late"] == "yes" else ""
    detail = f"{format_points(e['strength'])}% of the requested strength has arrived"
    return f"tier {e['tier']} is delivered: {detail}{late}"


def _review(e: EventRecord) -> str:
    answer = {"stop": "stops", "persist": "persists", "escalate": "decides to escalate"}[str(e["answer"])]
    return f"{e['actor']} reviews {_level(e['level'])} in the {e['sector']} sector and {answer}"


def _opened(e: EventRecord) -> str:
    late = ", later than its deadline" if e["late"] == "yes" else ""
    return f"tier {e['tier']} opens{late}"


def _begins(e: EventRecord) -> str:
    return f"{e['actor']} begins {_level(e['level'])} in the {e['sector']} sector ({e['source']})"


def _opportunity(e: EventRecord) -> str:
    what = f"orders {_level(e['level'])}" if e["level"] else "complies"
    return f"{e['actor']} sees an opportunity in the {e['sector']} sector (value {e['value']:.2f}) and {what}"


def _verification(e: EventRecord) -> str:
    disputed = ", disputed" if e["disputed"] == "yes" else ""
    due = e["due"] + e.get("began", 0.0)
    return f"verification of incident {e['evidence']} begins, due at hour {due:.1f}{disputed}"


def _observed(e: EventRecord) -> str:
    state = f"now at the level of {_level(e['level'])}" if e["active"] == "yes" else "over"
    return f"monitors see that incident {e['evidence']} in the {e['sector']} sector is {state}"


def _ending(e: EventRecord) -> str:
    began = e.get("began", 0.0)
    days = round((e["t"] - began) / 24) if began else e["t"] / 24  # talks end at any hour of the day
    return {
        "survived": f"the cease-fire has lasted all {days:g} days",
        "collapse": "the cease-fire has collapsed: a major attack was not halted in time",
        "abrogation": "one side renounces the cease-fire",
        "direct_war": "an exchange of fire has become direct war",
    }[str(e["ending"])]


def _reply(e: EventRecord) -> str:
    answer = (
        "retaliates beyond return fire"
        if e["retaliates"] == "yes"
        else "does not retaliate and reports the violation"
    )
    return f"Ukraine {answer} in the {e['sector']} sector"


def _missed(e: EventRecord) -> str:
    strength = format_points(e["strength"])
    return f"tier {e['tier']} has missed its deadline, with {strength}% of requested strength in place"


def _strategic(e: EventRecord) -> str:
    answer = "renounces it" if e["abrogates"] == "yes" else "continues to observe it"
    return f"{e['actor']} reviews the cease-fire and {answer}"


def _withdraws(e: EventRecord) -> str:
    if e["actor"] == "United States":
        return "the United States withdraws: it no longer responds, leads, backs the coalition or supports the monitors"
    return f"{who(e['actor'])} withdraws and no longer responds"


def _reliability_changes(e: EventRecord) -> str:
    whose = who(e["actor"]) if e["actor"] else "every coalition state"
    hidden = "" if e["public"] == "yes" else ", unknown to Russia and Ukraine"
    return f"the reliability of {whose} changes to {format_points(e['reliability'])}%{hidden}"


def _result_of_exchange(e: EventRecord) -> str:
    chance = format_percent(e["chance"], 1)
    return "and it becomes direct war" if e["war"] == "yes" else f"(risk of direct war {chance})"


def _exchange(e: EventRecord) -> str:
    return f"partners exchange fire with Russian forces in the {e['sector']} sector {_result_of_exchange(e)}"


def _tripwire_hit(e: EventRecord) -> str:
    force = f"the partners' force on the contact line, {format_points(e['deployed'])}% deployed,"
    return f"{force} exchanges fire with Russian forces {_result_of_exchange(e)}"


def _failed(e: EventRecord) -> str:
    if not e["strength"]:
        return f"no force has arrived at tier {e['tier']}, and none is expected now"
    strength = f"{format_points(e['strength'])}% of the requested strength"
    return f"the wait for tier {e['tier']} is over: {strength} has arrived, which is less than a substantial force"


def _war_answered(e: EventRecord) -> str:
    response = f"{format_points(e['strength'])}% of the requested strength responds"
    if not e["strength"]:
        response = "no help arrives"
    elif e["comes"] != "yes":
        response += ", which is less than a substantial force"
    war = ", and it becomes direct war" if e["war"] == "yes" else ""
    return f"{e['actor']} has returned to war, and tier {e['tier']} is activated: {response}{war}"


DESCRIPTIONS: dict[str, Callable[[EventRecord], str]] = {
    "ceasefire_begins": lambda e: "the cease-fire takes effect",
    "opportunity": _opportunity,
    "violation_begins": _begins,
    "violation_escalates": lambda e: (
        f"{e['actor']} escalates to {_level(e['level'])} in the {e['sector']} sector"
    ),
    "violation_ends": lambda e: f"{e['actor']} stops {_level(e['level'])} in the {e['sector']} sector",
    "halted": lambda e: f"{_level(e['level'])} by {e['actor']} in the {e['sector']} sector is halted",
    "detected": lambda e: (
        f"monitors report {_level(e['level'])} in the {e['sector']} sector (incident {e['evidence']})"
    ),
    "observed": _observed,
    "recorded": lambda e: (
        f"incident {e['evidence']} is recorded but does not count as a breach (severity {e['severity']:.2f})"
    ),
    "verification_begins": _verification,
    "verified": _verified,
    "inconclusive": lambda e: f"incident {e['evidence']} cannot be attributed yet (attempt {e['attempt']})",
    "dismissed": lambda e: f"incident {e['evidence']} in the {e['sector']} sector is dismissed",
    "case_opened": lambda e: f"case {e['case']} against {e['actor']} opens in the {e['sector']} sector",
    "case_joined": lambda e: f"incident {e['evidence']} joins case {e['case']} against {e['actor']}",
    "tier_opened": _opened,
    "tier_called_again": lambda e: (
        f"tier {e['tier']} is activated again, because the breach is now a major attack"
    ),
    "response_decided": _decided,
    "option_chosen": _chosen,
    "self_defence": _self_defence,
    "revalued": _revalued,
    "response_arrived": lambda e: f"the response of {who(e['actor'])} arrives at tier {e['tier']}",
    "warning_delivered": lambda e: f"the warning is delivered (tier {e['tier']})",
    "tier_delivered": _delivered,
    "deadline_missed": _missed,
    "deadline_cancelled": lambda e: f"the deadline of tier {e['tier']} is cancelled",
    "response_failed": _failed,
    "review": _review,
    "reply": _reply,
    "case_closed": lambda e: f"case {e['case']} closes after a quiet period",
    "exchange": _exchange,
    "tripwire_hit": _tripwire_hit,
    "war_answered": _war_answered,
    "strike": lambda e: f"deep strike on {e['target']}: {e['outage_hours']} hours of outage",
    "background": lambda e: f"{e['recorded']} violations were recorded today (tension {e['tension']:.2f})",
    "false_alarm": lambda e: (
        f"sensors report {_level(e['level'])} in the {e['sector']} sector (incident {e['evidence']})"
    ),
    "accusation": lambda e: (
        f"{e['actor']} accuses the other side in the {e['sector']} sector (incident {e['evidence']})"
    ),
    "recommitment": lambda e: (
        f"the parties recommit to the cease-fire ({e['former']} violations in the last week)"
    ),
    "relapse": lambda e: f"recorded violations are back near their former level after {e['days']:.0f} days",
    "stance_changes": lambda e: f"the United States is now {e['stance']}",
    "stance_fixed": lambda e: f"the United States takes a lasting stance: {e['stance']}",
    "state_withdraws": _withdraws,
    "reliability_changes": _reliability_changes,
    "framework_in_force": lambda e: "the guarantee enters into force",
    "framework_lapses": lambda e: "the guarantee expires at the end of its term",
    "strategic_review": _strategic,
    "ending": _ending,
    **TALKS_DESCRIPTIONS,
}
"""Maps the name of every event to the function that describes it."""
NEWS: dict[str, Callable[[EventRecord], str]] = DESCRIPTIONS | {
    "verified": lambda e: (
        f"{_accused(e)} in the {e['sector']} sector is verified, with {format_percent(e['posterior'])} certainty"
    ),
    "tier_opened": lambda e: (
        f"tier {e['tier']} is called{' after its deadline' if e['late'] == 'yes' else ''}"
    ),
    "tier_called_again": lambda e: (
        f"tier {e['tier']} is called again, because the breach is now a major attack"
    ),
}
"""The same for a screen, in the words of its cards and without the numbers that trace an incident through a log."""


def _line(event: EventRecord, text: str) -> str:
    """Format a log line with the day and hour, the case's clock, the description and the relevant clause."""
    clock = (
        f"[case {event['case']}, hour {event['clock']:.1f}] "
        if event["case"] and event["clock"] is not None
        else ""
    )
    clause = f"  ({event['clause']})" if event["clause"] else ""
    return f"day {int(event['t'] // 24):>3}  {event['t']:>8.1f} h  {clock}{text}{clause}"


QUIET = {"background", "strategic_review", "opportunity", "recorded", "response_arrived", "front_moves"}
"""Events that the description leaves out by default; the log contains them."""
WILLING = {
    FORCE: "sending combat forces",
    SUPPORT: "supporting without combat",
    BLOCKED: "willing, but too few for the quorum",
}


def _roll_call(answers: list[EventRecord], call: Call) -> str:
    """Summarise the states' decisions at one tier in a line, with the most frequent reasons for declining."""
    chosen = [e for e in answers if e["event"] == "option_chosen"]
    states = {
        status: [who(e["actor"]) for e in chosen if call.statuses[e["actor"]] == status]
        for status in STATUSES
    }
    if len(chosen) <= 1 and not states[BLOCKED]:
        return _line(answers[0], _chosen(chosen[0]) if chosen else _decided(answers[0]))
    parts = [
        f"{len(states[FORCE] + states[SUPPORT])} of {len(chosen)} partners respond at tier {answers[0]['tier']}"
    ]
    parts += [f"{words}: {', '.join(states[status])}" for status, words in WILLING.items() if states[status]]
    declined = [e for e in chosen if e["option"] == DECLINE]
    if common := Counter(reason for e in declined for reason in reason_phrases(e)).most_common(2):
        parts.append("main reasons for declining: " + ", ".join(f'"{reason}" ({n})' for reason, n in common))
    return _line(answers[0], "; ".join(parts))


def every_event(rows: Iterable[Row], guarantee_title: str = "") -> Iterator[tuple[EventRecord, str]]:
    """Yield each event of a log as a dictionary, together with its line of text. Talks may name their guarantee."""
    retelling = Retelling()
    began = 0.0  # hour at which the current cease-fire took effect; later than 0 after talks
    for event in map(record, rows):
        if event["event"] == "ceasefire_begins":
            began = event["t"]
        if guarantee_title and "package" in event:
            event["guarantee_title"] = guarantee_title
        if "round" in event and event["event"] != "agreement":
            event = retelling.changed(event)
        yield event, _line(event, DESCRIPTIONS[event["event"]](event | {"began": began}))


def main_events(rows: Iterable[Row], world: World) -> Iterator[tuple[EventRecord, str]]:
    """Yield the events of one cease-fire like `every_event`, but none that is `QUIET`, and one line for each call."""
    responses = Responses((), world)
    read = []  # all of the log comes first, because a later event can show that a quorum was met
    for event, line in every_event(rows):
        response = responses.add(event)
        is_answer = event["event"] in ("response_decided", "option_chosen")
        read.append((event, line, response.calls[-1] if response and is_answer else None))
    for call, group in groupby(read, key=itemgetter(2)):
        lines = [(event, line) for event, line, _ in group]
        if call:
            yield lines[0][0], _roll_call([event for event, _ in lines], call)
        else:
            yield from (
                (e, line) for e, line in lines if e["event"] not in QUIET or e.get("abrogates") == "yes"
            )
