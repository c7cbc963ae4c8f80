"""Convert an event log into a replay: violations, the response to each breach, and captions for notable events."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from analysis.one_run.account import (
    UNITED_STATES,
    VERBS,
    cause_of_ending,
    self_defence,
    strength,
    turnout,
)
from analysis.one_run.history import (
    DEEP_STRIKES,
    EXPANDED_ATTACK,
    FALSE_REPORT,
    INCURSION,
    LEVEL_PHRASES,
    OPPONENT,
    WRONG_PARTY,
    CaseHistory,
    History,
    Violation,
)
from analysis.wording.phrases import capital
from analysis.wording.places import at
from ceasefire.page.replay.rows import breach_rows, rounded_hour
from environment.engine.compiled_scenario import World
from environment.narration.responses import BLOCKED, UKRAINE, Call, Event
from environment.narration.sentences import DESCRIPTIONS
from environment.support.formatting import counted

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
    "collapse": ("The cease-fire collapses.", "collapse"),
    "abrogation": ("{side} renounces the cease-fire.", "renounced"),
    "direct_war": ("The cease-fire ends in direct war.", "direct war"),
}
GRAVE, ENDING, MOST = 7.0, 11.0, 12
"""The minimum weight of a severe event, the weight of the ending, and the maximum number of timeline marks."""


def where(violation: Violation) -> str:
    """Return " at <sector>" for a violation, or an empty string for deep strikes, which land far from the line."""
    return "" if violation.level == DEEP_STRIKES else f" {at(violation.sector)}"


@dataclass
class Moment:
    """A caption in the replay: its hour, importance (``weight``), text, timeline label and acting side."""

    t: float
    weight: float
    text: str
    label: str = ""
    side: str = ""


class Playback(History):
    """The history of a cease-fire, with a caption for each notable event. It takes the arguments of `History`."""

    def __init__(self, events: Iterable[Event], world: World) -> None:
        self.moments: list[Moment] = []
        self.strikes: list[dict[str, Any]] = []
        self.note(0, 6, "The cease-fire takes effect.", "cease-fire")
        super().__init__(events, world)
        for case in self.cases:
            self._note_response(case)

    def add(self, event: Event) -> Violation | CaseHistory | None:
        """Read the next event, add its caption if it has one, and return the violation or case that it concerns."""
        subject = super().add(event)
        if note := getattr(self, f"_{event['event']}", None):
            note(event, subject)
        return subject

    def as_json(self) -> dict[str, Any]:
        """Return the violations (``spells``), breaches, deep strikes and captions (``moments``) as data for JSON."""
        moments = merge_moments(self.moments)
        marked = select_moments(moments)
        return {
            "end": self.end,
            "spells": [
                {
                    "side": violation.side,
                    "sector": violation.sector,
                    "steps": [[rounded_hour(t), level] for t, level in violation.steps],
                    "to": _hour(violation.end),
                }
                for violation in self.violations
            ],
            "breaches": list(breaches_of(self)),
            "strikes": self.strikes,
            "moments": [{**vars(each), "t": rounded_hour(each.t), "key": each in marked} for each in moments],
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
            self.note(e["t"], 8, _end_of_attack(violation), "attack over")
        else:
            what = capital(LEVELS[level])
            are = "are" if level == DEEP_STRIKES else "is"
            self.note(e["t"], 1, f"{what} by {violation.side}{where(violation)} {are} {how}.")

    _halted = _violation_ends

    def _self_defence(self, e: Event, _: None) -> None:
        self.note(e["t"], GRAVE, self_defence(self.under_way["Russia", e["sector"]]), side="Ukraine")

    def _strike(self, e: Event, _: None) -> None:
        self.strikes.append({"t": rounded_hour(e["t"]), "target": e["target"]})
        text = f"A Russian strike puts {e['target']} out of action for {e['outage_hours']:.0f} hours."
        self.note(e["t"], 3, text, "", "Russia")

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

    def _scheduled_change(self, e: Event, _: None) -> None:
        label = "withdrawal" if e["event"] == "state_withdraws" else ""
        self.note(e["t"], 6, f"{capital(DESCRIPTIONS[e['event']](dict(e)))}.", label)

    _state_withdraws = _stance_fixed = _reliability_changes = _scheduled_change

    def _note_response(self, case: CaseHistory) -> None:
        """Add a caption for each call in a case, and for the arrival of the partners' required strength."""
        for number, tier in case.tiers.items():
            weight = 2
            for call in tier.calls:
                weight = 8 if _is_severe(case) or call.level >= INCURSION else 2
                called = f"Tier {number} is called {'again ' if call.repeated else ''}{at(case.sector)}"
                if call.is_local:
                    does = "prepares" if call.answers.get(UKRAINE) else "does not take"
                    self.note(call.t, weight - 1, f"{called}: Ukraine {does} the agreed local action.")
                    continue
                label = US_LABELS.get(call.statuses.get(UNITED_STATES, ""))
                self.note(
                    call.t, weight + bool(label), f"{called}: {_result(call)}.", label or "partners asked"
                )
            if tier.delivered < math.inf and not tier.latest.is_local:
                arrived = strength(tier.share(tier.delivered), tier.terms.required)
                self.note(
                    tier.delivered,
                    weight,
                    f"For tier {number} {at(case.sector)}, {arrived}.",
                    "response arrives",
                )

    def _ending(self, e: Event, _: None) -> None:
        text, label = ENDINGS[e["ending"]]
        sentences = [text.format(days=e["t"] / 24, side=self.renouncer)]
        if not self.renouncer:
            sentences.append(cause_of_ending(self))
        sentences += [
            f"Tier {number} is called in the war: {_result(call)}."
            for number, tier in self.responses.to_war.items()
            for call in tier.calls
        ]
        self.note(e["t"], ENDING, " ".join(filter(None, sentences)), label)


def _end_of_attack(attack: Violation) -> str:
    """Return the caption for the end of an attack. A major attack's hours, which can end a cease-fire, stand alone."""
    began, level = attack.steps[-1]
    name = "major attack" if level == EXPANDED_ATTACK else "local incursion"
    how = "halted" if attack.halted else "called off" if attack.called_off else "over"
    text = f"The {name} {at(attack.sector)} is {how} after {counted(round(attack.end - began), 'hour')}."
    incursion = next((t for t, reached in attack.steps[:-1] if reached == INCURSION), None)
    if incursion is None:
        return text
    return f"{text} Before that, it was a local incursion for {counted(round(began - incursion), 'hour')}."


def _result(call: Call) -> str:
    """Return a clause on the result of a call that names what the United States does, if others respond too."""
    status = call.statuses.get(UNITED_STATES, BLOCKED)
    if status == BLOCKED or not call.without(UNITED_STATES).responding:
        return turnout(call)
    return f"the {UNITED_STATES} {VERBS[status]}; in all, {turnout(call)}"


def _is_severe(case: CaseHistory) -> bool:
    """Return whether a case concerns an incursion or a major attack."""
    return case.cause is not None and case.cause.level >= INCURSION


def _hour(t: float) -> float | None:
    """Round an hour for JSON, and return None if it is infinite."""
    return rounded_hour(t) if t < math.inf else None


def breaches_of(history: History) -> Iterator[dict[str, Any]]:
    """Yield each case, and each Russian violation above harassing fire that has opened none, with each party's row."""
    opened = {case.cause: case for case in history.cases}
    breaches: list[tuple[Violation | None, CaseHistory | None]] = [
        (violation, opened.get(violation))
        for violation in history.violations
        if violation in opened or (violation.side == "Russia" and violation.level > 1)
    ]
    breaches += [(None, case) for case in history.cases if case.cause is None]
    for violation, case in breaches:
        subject = violation or case
        assert subject is not None
        start = case.breach if case else violation.start if violation else 0.0
        ends = [violation.end if violation else 0.0, case.closed if case else 0.0]
        covering = violation.case if violation else case
        yield {
            "sector": subject.sector,
            "from": rounded_hour(start),
            "to": _hour(max(ends)),
            "ceased": _hour(ends[0] or start),
            "rows": breach_rows(history, subject, start, max(ends)),
            "weight": 10 * (violation.level if violation else 1) + (5 if covering else 0),
            "responding": sum(bool(tier.latest.responding) for tier in covering.tiers.values())
            if covering
            else 0,
        }


def merge_moments(notes: Iterable[Moment]) -> list[Moment]:
    """Return the captions in order of time. Simultaneous ones are joined, under the label of the most important."""
    ordered, merged = sorted(notes, key=lambda each: (each.t, each.weight == ENDING)), []
    for _, simultaneous in groupby(ordered, key=lambda each: rounded_hour(each.t)):
        group = list(simultaneous)
        first = max(group, key=lambda each: each.weight)
        text = " ".join(note.text for note in group)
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
