"""Convert an event log into a replay: violations, the response to each breach, and captions for notable events."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any, NamedTuple

from analysis.one_run.history import (
    DEEP_STRIKES,
    EXPANDED_ATTACK,
    FALSE_REPORT,
    INCURSION,
    LEVEL_PHRASES,
    OPPONENT,
    WRONG_PARTY,
    CaseHistory,
    Event,
    History,
    TierResponse,
    Violation,
)
from analysis.wording.phrases import capital
from ceasefire.page.replay.choices import UNITED_STATES, calls_of
from ceasefire.page.replay.map import at
from ceasefire.page.replay.rows import breach_rows
from environment.frameworks.framework import Tier
from environment.frameworks.triggers import AT_LEAST, MILDEST
from environment.narration.sentences import DESCRIPTIONS

LEVELS = LEVEL_PHRASES
BEGINS = ("", *(f"begins {level}" for level in LEVELS[1:]))
STANCES = {
    "committed": ("now backs Ukraine firmly", "US commits"),
    "conditional": ("now backs Ukraine on conditions", "US wavers"),
    "disengaged": ("withdraws its backing", "US out"),
}
US_LABELS = {"decline": "US declines", "support": "US supports", "force": "US sends forces"}
ENDINGS = {
    "survived": (
        "The cease-fire is still in force when the simulation ends, after {days:.0f} days.",
        "it lasts",
    ),
    "collapse": ("The cease-fire collapses: a major attack was not halted in time.", "collapse"),
    "abrogation": ("{side} renounces the cease-fire.", "renounced"),
    "direct_war": ("The cease-fire ends in direct war.", "direct war"),
}
GRAVE, SHOWN, MOST = 7.0, 5.0, 12
"""Minimum weights of a severe event and of one mentioned beside it, and the maximum number of timeline marks."""


def where(violation: Violation) -> str:
    """Return " at <sector>" for a violation, or an empty string for deep strikes, which land far from the line."""
    return "" if violation.level == DEEP_STRIKES else f" {at(violation.sector)}"


def self_defence_sentence(event: Event) -> str:
    """Return a sentence that says whether Ukraine's forces counter a major attack, given its ``self_defence`` event."""
    forces = f"Ukraine's forces {at(event['sector'])}"
    if event["acts"] == "yes":
        return f"{forces} counter the attack at once, in self-defence."
    return f"{forces} are not ready to counter the attack."


@dataclass
class Moment:
    """A caption in the replay: its hour, importance (``weight``), text, timeline label and acting side."""

    t: float
    weight: float
    text: str
    label: str = ""
    side: str = ""


class Playback(History):
    """The history of a cease-fire, with a caption for each notable event.

    Parameters
    ----------
    events
        The event log, or its beginning.
    """

    def __init__(self, events: Iterable[Event]) -> None:
        self.moments: list[Moment] = []
        self.strikes: list[dict[str, Any]] = []
        self.numbered_cases: dict[int, CaseHistory] = {}
        self._renouncer = "One side"
        self.note(0, 6, "The cease-fire takes effect.", "cease-fire")
        super().__init__(events)
        for case in self.cases:
            self._note_response(case)

    def add(self, event: Event) -> Violation | CaseHistory | None:
        """Read the next event, add its caption if it has one, and return the violation or case that it concerns."""
        subject = super().add(event)
        if note := getattr(self, f"_{event['event']}", None):
            note(event, subject)
        return subject

    def as_json(self, tiers: Sequence[Tier]) -> dict[str, Any]:
        """Return the violations (``spells``), breaches, deep strikes and captions (``moments``) as data for JSON."""
        moments = merge_moments(self.moments)
        marked = select_moments(moments)
        return {
            "end": self.end,
            "spells": [
                {
                    "side": violation.side,
                    "sector": violation.sector,
                    "steps": [[round(t, 2), level] for t, level in violation.steps],
                    "to": _hour(violation.end),
                }
                for violation in self.violations
            ],
            "breaches": list(breaches_of(self, tiers)),
            "strikes": self.strikes,
            "moments": [{**vars(each), "t": round(each.t, 2), "key": each in marked} for each in moments],
        }

    def note(self, t: float, weight: float, text: str, label: str = "", side: str = "") -> None:
        """Add a caption at hour `t`."""
        self.moments.append(Moment(t, weight, text, label, side))

    def _attacks(self) -> list[Violation]:
        """Return the incursions and major attacks that are under way."""
        return [violation for violation in self.under_way.values() if violation.level >= INCURSION]

    def _violation_begins(self, e: Event, violation: Violation) -> None:
        side, level, place = violation.side, violation.level, where(violation)
        if violation.source == "retaliation":
            attacked = any(attack.side != side for attack in self._attacks())
            text = f"{side} strikes back{place} with {LEVELS[level]}."
            self.note(e["t"], 6 if attacked else 4, text, f"{side} strikes back", side)
            return
        first = len(self.violations) == 1
        weight = 5 + level if level >= INCURSION else 5.5 if level == DEEP_STRIKES else 5 if first else level
        label = {
            EXPANDED_ATTACK: "major attack",
            INCURSION: "incursion",
            DEEP_STRIKES: f"{side} strikes",
        }.get(level, "first shots" if first else "")
        self.note(e["t"], weight, f"{side} {BEGINS[level]}{place}.", label, side)

    def _violation_escalates(self, e: Event, violation: Violation | None) -> None:
        if violation is not None:
            level = violation.level
            text = f"{violation.side} escalates{where(violation)} to {LEVELS[level]}."
            weight = 5 + level if level >= INCURSION else level
            self.note(
                e["t"], weight, text, "major attack" if level == EXPANDED_ATTACK else "", violation.side
            )

    def _violation_ends(self, e: Event, violation: Violation | None) -> None:
        if violation is None:
            return
        how, level = "halted" if violation.halted else "over", violation.level
        if level >= INCURSION:
            hours = e["t"] - next(t for t, reached in violation.steps if reached >= INCURSION)
            text = f"The attack {at(violation.sector)} is {how} after {hours:.0f} hours."
            self.note(e["t"], 8, text, "attack over")
        else:
            what = capital(LEVELS[level])
            are = "are" if level == DEEP_STRIKES else "is"
            self.note(e["t"], 1, f"{what} by {violation.side}{where(violation)} {are} {how}.")

    _halted = _violation_ends

    def _self_defence(self, e: Event, _: None) -> None:
        self.note(e["t"], GRAVE, self_defence_sentence(e), side="Ukraine")

    def _strike(self, e: Event, _: None) -> None:
        self.strikes.append({"t": round(e["t"], 2), "target": e["target"]})
        text = f"A Russian strike puts {e['target']} out of action for {e['outage_hours']:.0f} hours."
        self.note(e["t"], 3, text, "", "Russia")

    def _exchange(self, e: Event, _: CaseHistory | None) -> None:
        if e["war"] == "yes":
            text = "Responding forces and Russian forces fire at each other. It becomes a direct war."
            self.note(e["t"], 10, text, "direct war")

    def _inconclusive(self, e: Event, _: None) -> None:
        if self._attacks():
            text = f"An inquiry cannot yet say who broke the cease-fire {at(e['sector'])}."
            self.note(e["t"], 5, text, "not verified")

    def _verified(self, e: Event, _: CaseHistory | None) -> None:
        others = (v for v in self.under_way.values() if v.side != e["actor"] and v.sector == e["sector"])
        attack = next(others, None)
        if attack is not None and attack.level >= INCURSION and e["level"] == attack.level:
            text = f"An inquiry blames {e['actor']} for the attack by {attack.side} {at(e['sector'])}."
            self.note(e["t"], 8.5, text, "wrong finding")
        elif e["actor"] == "Ukraine":
            self.note(e["t"], 4, f"An inquiry finds that Ukraine broke the cease-fire {at(e['sector'])}.")

    def _case_opened(self, e: Event, case: CaseHistory) -> None:
        self.numbered_cases[e["case"]] = case
        side, place = case.accused, at(case.sector)
        if case.basis == FALSE_REPORT:
            text = f"An inquiry blames {side} for a breach {place} that did not take place."
            self.note(e["t"], 3.5, text, "false report")
        elif case.basis == WRONG_PARTY:
            text = f"An inquiry blames {side} for fire by {OPPONENT[side]} {place}."
            self.note(e["t"], 3.5, text, "wrong finding")
        else:
            place = where(case.cause) if case.cause else f" {place}"
            text = f"An inquiry finds that {side} broke the cease-fire{place}."
            self.note(e["t"], 8.5 if _is_severe(case) else 2, text, "verified" if _is_severe(case) else "")

    def _stance_changes(self, e: Event, _: None) -> None:
        words, label = STANCES[e["stance"]]
        self.note(e["t"], 5, f"The United States {words}.", label)

    def _state_withdraws(self, e: Event, _: None) -> None:
        self._note_scheduled(e, "withdrawal")

    def _stance_fixed(self, e: Event, _: None) -> None:
        self._note_scheduled(e, "")

    _reliability_changes = _stance_fixed

    def _note_scheduled(self, e: Event, label: str) -> None:
        text = DESCRIPTIONS[e["event"]](dict(e))
        self.note(e["t"], 6, f"{capital(text)}.", label)

    def _note_response(self, case: CaseHistory) -> None:
        weight = 8 if _is_severe(case) else 2
        for number, tier in case.tiers.items():
            if list(tier.answers) == ["Ukraine"]:
                if not tier.honoured:
                    self.note(tier.opened, weight - 1, "Ukraine does not take the agreed local action.")
                continue
            for call in calls_of(tier):
                option = call.options.get(UNITED_STATES)
                label = US_LABELS[option] if option else "partners asked"
                self.note(call.t, weight + bool(option), call.headline(number), label)
            if tier.delivered < math.inf:
                self.note(
                    tier.delivered, weight, "The partners' promised strength has arrived.", "response arrives"
                )

    def _strategic_review(self, e: Event, _: None) -> None:
        if e["abrogates"] == "yes":
            self._renouncer = e["actor"]

    def _ending(self, e: Event, _: None) -> None:
        text, label = ENDINGS[e["ending"]]
        self.note(e["t"], 11, text.format(days=e["t"] / 24, side=self._renouncer), label)


def _is_severe(case: CaseHistory) -> bool:
    """Return whether a case concerns an incursion or a major attack."""
    return case.cause is not None and case.cause.level >= INCURSION


def _hour(t: float) -> float | None:
    """Round an hour for JSON, and return None if it is infinite."""
    return round(t, 2) if t < math.inf else None


def breaches_of(history: Playback, tiers: Sequence[Tier], since: float = 0.0) -> Iterable[dict[str, Any]]:
    """Yield each breach that is open at hour `since` or later, with its tiers' statuses and each party's row."""
    cases = {id(case.cause): case for case in history.cases if case.cause}
    breaches: list[tuple[Violation | None, CaseHistory | None]] = [
        (violation, cases.get(id(violation)))
        for violation in history.violations
        if id(violation) in cases or (violation.side == "Russia" and violation.level > 1)
    ]
    breaches += [(None, case) for case in history.cases if case.cause is None]
    numbers = {case: number for number, case in history.numbered_cases.items()}
    for violation, case in breaches:
        subject = violation or case
        assert subject is not None
        start = case.breach if case else violation.start if violation else 0.0
        ends = [violation.end if violation else 0.0, case.closed if case else 0.0]
        if max(ends) < since:
            continue
        yield {
            "sector": subject.sector,
            "level": violation.level if violation else None,
            "case": numbers[case] if case else None,
            "from": round(start, 2),
            "to": _hour(max(ends)),
            "ceased": _hour(ends[0] or start),
            "rows": breach_rows(history, subject, history.numbered_cases, start, max(ends)),
            "weight": 10 * (violation.level if violation else 1) + (0 if case is None else 5),
            "tiers": [
                {"states": _states(start, violation, case, number, tier), **_turnout(case, number)}
                for number, tier in enumerate(tiers, 1)
            ],
        }


def _turnout(case: CaseHistory | None, number: int) -> dict[str, Any]:
    """Return when a tier was called, how many states it asked, which responded, and the hours of their arrivals.

    The result is empty unless several states were asked.
    """
    tier = case.tiers.get(number) if case else None
    if tier is None or len(tier.answers) < 2:
        return {}
    arrived = [round(t, 1) for t in tier.arrivals]
    return {"at": tier.opened, "called": len(tier.answers), "came": tier.honoured, "arrived": arrived}


def idle(tier: Tier) -> str:
    """Return a sentence on when a tier is called, to be shown while no breach is open."""
    sentence = tier.trigger_type.waiting.format(opens=f"{tier.opens_hours.value:g} hours")
    return f"{sentence} {_only_for(tier)}" if tier.is_selective else sentence


def _only_for(tier: Tier) -> str:
    return f"Only for {AT_LEAST[tier.responds_from]}."


class State(NamedTuple):
    """A tier's status from an hour on. The browser fills ``{hours}`` in its text with the time left."""

    start: float
    css_class: str
    text: str
    counts_down_to: float | None


def _states(
    start: float, violation: Violation | None, case: CaseHistory | None, number: int, tier: Tier
) -> list[list[Any]]:
    """Return the successive statuses of one tier during a breach, in order of time."""
    opens, due = start + tier.opens_hours.value, start + tier.deadline_hours.value
    response = case.tiers.get(number) if case else None
    steps = violation.steps if violation else []
    large = next((t for t, level in steps if level >= tier.responds_from), math.inf)
    states: list[State] = []
    if tier.responds_from > MILDEST and large > opens:
        states.append(State(start, "", _only_for(tier), None))
        opens = large
    elif opens > start:
        text = "Can be called in {hours} hours if the fighting goes on and the breach is verified."
        states.append(State(start, "", text, opens))
    if opens < math.inf:
        states.append(State(opens, "waits", "Waits for verification. {hours} hours left.", due))
        states.append(
            State(
                max(due, opens),
                "failed",
                "The breach is not verified yet, and the deadline has passed.",
                None,
            )
        )
    limit = response.opened if response else case.opened if case else math.inf
    states = [state for state in states if state.start < limit]
    if response is not None:
        states += sorted(_states_once_called(response, due), key=lambda state: state.start)
    elif case is not None:
        states.append(State(case.opened, "", "Not called so far.", None))
    return [[round(t, 2), state, text, until and round(until, 2)] for t, state, text, until in states]


def _states_once_called(tier: TierResponse, due: float) -> Iterable[State]:
    """Yield the statuses of a tier from the hour at which it is called."""
    late = " Called late, because verification took too long." if tier.late else ""
    if list(tier.answers) == ["Ukraine"]:
        if not tier.honoured:
            yield State(tier.opened, "failed", f"Ukraine does not take the agreed local action.{late}", None)
            return
        yield State(tier.opened, "waits", f"Ukraine prepares to act.{late}", None)
        delivered = "The warning is given and Ukraine acts."
    else:
        calls = calls_of(tier)
        for call, following in zip_longest(calls, calls[1:]):
            text = call.summary()
            yield State(call.t, "waits" if call.responding else "failed", text + late, None)
            if call.responding and call.t <= tier.missed < min(
                tier.delivered, following.t if following else math.inf
            ):
                yield State(tier.missed, "failed", f"{text} Too few arrive by the deadline.{late}", None)
        delivered = f"{calls[-1].summary() if calls else ''} The promised strength has arrived.".lstrip()
    if tier.delivered < math.inf:
        yield State(tier.delivered, "waits" if tier.delivered > due else "done", delivered + late, None)


def merge_moments(notes: Iterable[Moment]) -> list[Moment]:
    """Return the captions in order of time, with simultaneous ones merged into their most important sentences."""
    groups: list[list[Moment]] = []
    for note in sorted(notes, key=lambda each: each.t):
        if groups and round(note.t, 2) == round(groups[-1][0].t, 2):
            groups[-1].append(note)
        else:
            groups.append([note])
    merged = []
    for group in groups:
        first = max(group, key=lambda each: each.weight)
        least = 10 if first.weight > 10 else SHOWN if first.weight >= GRAVE else 0
        foremost = sorted(group, key=lambda each: -each.weight)[: 2 if first.weight >= GRAVE else 1]
        text = " ".join(note.text for note in group if note in foremost and note.weight >= least)
        merged.append(Moment(group[0].t, first.weight, text, first.label, first.side))
    return merged


def select_moments(moments: Sequence[Moment]) -> list[Moment]:
    """Return the most important captions to mark on the timeline, spaced so that their marks do not overlap."""
    end = moments[-1].t
    selected = [moments[-1], moments[0]]
    for each in sorted(moments, key=lambda one: (-one.weight, one.t)):
        apart = end / (200 if each.weight >= GRAVE else 25)
        if len(selected) < MOST and each.weight >= 3 and all(abs(one.t - each.t) > apart for one in selected):
            selected.append(each)
    return selected
