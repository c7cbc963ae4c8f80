"""Describe what each agent is currently doing and why, without changing the model.

This module is plain Python and is not used by the compiled loop.
"""

from __future__ import annotations

from bisect import bisect_left
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

from environment.data import tables
from environment.engine.agenda import EventKind
from environment.engine.compiled_scenario import MAX_TIERS, SIDES
from environment.engine.questions import overrides_decisions
from environment.engine.registry import CAST
from environment.errors import BadInput
from environment.log import FIRST_STATE, Event, Row, record
from environment.narration.choice_words import CHOICES, reason_phrases
from environment.narration.responses import UKRAINE, Responses, TierResponse
from environment.rules.draws import DAY, HOUR
from environment.state import ORDERED, RETALIATION

if TYPE_CHECKING:
    from environment.model import CeasefireModel

COMPLIES, VIOLATES, RENOUNCES = "complies", "violates", "renounces"
"""The possible activities of Russia's or Ukraine's leadership."""
SENDS, DELIVERED, DECLINES, BLOCKED, IDLE = "sends", "has delivered", "declines", "is blocked", "not called"
RESPONSES = SENDS, DELIVERED, DECLINES, BLOCKED, IDLE
"""The possible activities of a responding state, in the order in which they are listed."""
TAKES_PART = "takes part"
"""The activity that is reported for any third party."""
CALLS = Event.TIER_OPENED, Event.TIER_CALLED_AGAIN
NO_QUORUM = "It is blocked: it was willing, but too few others agreed to reach the tier's quorum."


class Activity(NamedTuple):
    """One current activity of an agent, with its reason. Times are in hours, and inapplicable fields are None."""

    who: str
    what: str
    why: str
    sector: str | None = None
    since: float | None = None
    until: float | None = None  # expected arrival of a response, or the next daily review of a violation
    level: int | None = None  # of a violation, 1 to 5
    tier: int | None = None  # 1 for the first
    strength: float | None = None  # strength delivered, in points (R15)
    option: str | None = None  # a partner's choice: decline, support or force (R13)


class Snapshot:
    """An index of a model's current state and open cases, from which the activities of all agents are read.

    Raises
    ------
    BadInput
        If the model keeps no event log.
    """

    def __init__(self, model: CeasefireModel) -> None:
        self.model, self.world, self.log, self.state = model, model.world, model.log, model.state
        if not model.place:
            raise BadInput("keep_log", False, "True, because an agent's activity is read from the event log")
        cases = self.state.cases
        self._slots = {serial: slot for slot, serial in enumerate(cases.serial) if serial}

    @cached_property
    def _responses(self) -> Responses:
        """The responses since the oldest open case began, with unrounded times."""
        first = min((self.state.cases.clock[slot] for slot in self._slots.values()), default=self.model.now)
        rows = self.log[bisect_left(self.log, first, key=lambda row: row.time) :]
        return Responses((record(row) | {"t": row.time / HOUR} for row in rows), self.world)

    @cached_property
    def _due(self) -> dict[tuple[int, int, int], float]:
        """The hours at which responses arrive, by case, tier and state."""
        coming = [] if self.model.over else self.model.agenda.waiting(EventKind.ARRIVE)
        return {
            (entry.mark, entry.detail % MAX_TIERS + 1, entry.actor): entry.time / HOUR for entry in coming
        }

    def of(self, party: Any) -> list[Activity]:
        """Return an agent's current activities, the most important first."""
        if party.table == "members":
            return self.responder(party.place)
        if party.table == "leaders":
            return self.leadership(party.place)
        return [Activity(type(party).__name__, TAKES_PART, "It is a third party, and acts once a day.")]

    def leadership(self, side: int) -> list[Activity]:
        """Return the ongoing violations of Russia (0) or Ukraine (1), most severe first, or else its compliance."""
        sectors = self.world.sectors
        going = [k for k in range(sectors) if self.state.violations.level[side * sectors + k]]
        found = [self._violation(side, sector) for sector in going]
        found.sort(key=lambda each: (-(each.level or 0), each.since))
        review = self._last(side, Event.STRATEGIC_REVIEW) if self.model.over else None
        if review and review.x:
            why = "At its strategic review it chose open war."
            found.insert(0, Activity(SIDES[side], RENOUNCES, why, since=review.time / HOUR))
        return found or [self._compliance(side)]

    def _violation(self, side: int, sector: int) -> Activity:
        violations, slot = self.state.violations, side * self.world.sectors + sector
        began, level, source = violations.began[slot], violations.level[slot], violations.source[slot]
        order = self._last(side, Event.OPPORTUNITY, sector=sector, since=began)
        if source == RETALIATION:
            why = "It chose to retaliate for a Russian violation there."
        elif source != ORDERED:
            why = "Its units opened fire without an order."
        elif order and order.time == began:
            why = f"It gave the order at an opportunity worth {order.x:.1f} times a typical one."
        else:
            why = "The scenario prescribes it."
        if review := self._last(side, Event.REVIEW, sector=sector, since=began + 1):
            choice = "go on" if review.level == level else "escalate"
            why += f" On {_day(review)} it chose to {choice}."
        until = None if self.model.over else (violations.reviewed[slot] + DAY) / HOUR
        return Activity(SIDES[side], VIOLATES, why, _sector_name(sector), began / HOUR, until, level)

    def _compliance(self, side: int) -> Activity:
        ended = self._last(side, Event.VIOLATION_ENDS, Event.HALTED)
        last = self._last(side, Event.VIOLATION_ENDS, Event.HALTED, Event.OPPORTUNITY, Event.REPLY)
        if last is None:
            why = "It has had no opportunity for a violation yet."
        elif last.event == Event.REPLY:
            why = f"On {_day(last)} it reported a Russian violation and did not retaliate."
        elif last.event == Event.OPPORTUNITY:
            why = f"It ordered no violation at its last opportunity, on {_day(last)}."
        elif last.event == Event.HALTED:
            why = f"Its last violation was halted on {_day(last)}."
        else:
            why = f"It chose to stop its last violation on {_day(last)}."
        return Activity(SIDES[side], COMPLIES, why, since=ended.time / HOUR if ended else 0.0)

    def _last(self, actor: int, *events: Event, sector: int | None = None, since: int = 0) -> Row | None:
        """Return an actor's latest log row of one of the given event types, or None."""
        for row in reversed(self.log):
            if row.time < since:
                break
            if row.actor == actor and row.event in events and sector in (None, row.sector):
                return row
        return None

    def responder(self, index: int) -> list[Activity]:
        """Return a state's response to each active tier that has asked it, or one entry saying why it is idle.

        Responses to the war that has ended the cease-fire come first, and have no sector.
        """
        row, tiers = tables.states()[index], self.world.tiers
        who = "Ukraine's forces" if index == self.world.ukraine_state else row.name
        if not self.model.live.state["members"][index]["takes_part"]:
            left = self._last(FIRST_STATE + index, Event.STATE_WITHDRAWS)
            why = f"It withdrew on {_day(left)}." if left else "It takes no part in this scenario."
            return [Activity(who, IDLE, why, since=left.time / HOUR if left else 0.0)]
        asked: list[tuple[int | None, int, TierResponse]]
        asked = [(case, *each) for case in self._slots for each in self._responses.by_case[case].items()]
        asked += [(None, *each) for each in self._responses.to_war.items() if row.name != UKRAINE]
        found = [
            self._response(who, index, case, tier, response)
            for case, tier, response in asked
            if response.calls and row.name in response.terms.weights
        ]
        found.sort(
            key=lambda each: (
                each.sector is not None,
                RESPONSES.index(each.what),
                -(each.tier or 0),
                -(each.since or 0.0),
            )
        )
        if not any(index in called for side in tiers.called for called in side[: tiers.size]):
            return [Activity(who, IDLE, "No tier of this framework asks it to respond.")]
        needs_guarantee = index != self.world.ukraine_state or not self.world.p.entry_partners_only
        if needs_guarantee and not self.model.in_force:
            return found or [Activity(who, IDLE, "The guarantee is not in force.")]
        return found or [Activity(who, IDLE, "It has not been asked to respond to any open case.")]

    def _response(
        self, who: str, index: int, case: int | None, tier: int, response: TierResponse
    ) -> Activity:
        """Return a state's response to one tier of an open case, or of the war if `case` is None."""
        state, call = tables.states()[index].name, response.calls[-1]
        sector = None if case is None else _sector_name(self.state.cases.sector[self._slots[case]])
        option = call.choices[state]["option"] if state in call.choices else None
        called = Activity(who, BLOCKED, "", sector, call.t, tier=tier, option=option)
        if state not in call.answers:
            did = "declined" if call.answers else "takes no part"
            return called._replace(
                why=f"It is blocked, because the state that leads the tier ({call.terms.lead}) {did}."
            )
        why = self._explanation(index, case, tier, response)
        if arrival := response.arrivals.get(state):
            if case is not None and self.state.cases.withheld[self._slots[case]][tier - 1]:
                why += " The violation is over, so local action is withheld."
            return called._replace(what=DELIVERED, why=why, since=arrival.t, strength=arrival.strength)
        if not call.answers[state]:
            return called._replace(what=DECLINES, why=why)
        if call.is_blocked(state):
            return called._replace(why=NO_QUORUM)
        return called._replace(what=SENDS, why=why, until=self._due.get((case or 0, tier, index)))

    def _explanation(self, index: int, case: int | None, tier: int, response: TierResponse) -> str:
        """Describe how a state decided when it was asked to respond, with its logged reasons."""
        state, call = tables.states()[index].name, response.calls[-1]
        event = call.choices.get(state)
        if event is None:  # Ukraine's own forces
            if state in response.arrivals:
                return "It took local action."
            if call.answers[state]:
                return "It takes local action."
            return (
                f"It did not act this time. Its reliability is {self.world.reliability[tier - 1][index]:.0%}."
            )
        if "weak_evidence" in event["reasons"]:
            needed = self.world.p.response_posterior_to_act
            calls = (row for row in reversed(self.log) if row.event in CALLS)
            certainty = next(row.y for row in calls if (row.case, row.tier) == (case, tier))
            return f"It finds the evidence too weak: {certainty:.0%} certainty, where states require {needed:.0%}."
        choice = f"It {CHOICES[event['option']]}"
        if overrides_decisions(self.model.parties.responders[index], CAST["states"]):
            return f"{choice}. It follows a user-defined decision rule."
        reasons = f": {'; '.join(reason_phrases(event))}" if event["reasons"] else ""
        return f"{choice}{reasons}. Its probability of responding was {event['probability']:.0%}."


def _day(row: Row) -> str:
    return f"day {row.time // DAY}"


def _sector_name(sector: int) -> str:
    return tables.sectors()[sector].name
