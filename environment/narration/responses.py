"""Read from an event log whom each tier has asked, who responds or is blocked, and what has arrived.

Every text and screen that describes a response takes it from here. Hours count from the beginning of the cease-fire.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from environment.data import tables
from environment.engine.compiled_scenario import QUORUM, RUSSIA, SIDES, World
from environment.rules.tiers import TOLERANCE

type Event = Mapping[str, Any]
"""An event as `environment.log.record` gives it."""

FORCE, SUPPORT, DECLINE, BLOCKED = STATUSES = "force", "support", "decline", "blocked"
"""What a partner does after a call, the strongest first. It is blocked by a missed quorum, or by the lead state."""
UKRAINE = "Ukraine"


class Terms(NamedTuple):
    """Whom a tier asks, and what it needs of them.

    Attributes
    ----------
    weights
        The strength of each state that is called and takes part.
    lead
        The state without which nobody responds, if there is one.
    quorum, required
        The shares of the strength that must be willing, and that must arrive.
    promised
        The strength to which `required` refers, if it is not that of the states that take part; otherwise 0.
    """

    weights: Mapping[str, float]
    lead: str | None
    quorum: float
    required: float
    promised: float

    @property
    def requested(self) -> float:
        """The strength to which the tier's promise refers (R15)."""
        return self.promised or sum(self.weights.values())

    def without(self, *states: str) -> Terms:
        """Return the terms after some states have withdrawn."""
        return self._replace(
            weights={name: each for name, each in self.weights.items() if name not in states}
        )


def terms_of(world: World, side: int, k: int) -> Terms:
    """Return the terms of the tier with index `k` against a side, before any withdrawal."""
    tiers, states = world.tiers, tables.states()
    return Terms(
        weights={states[i].name: world.weight[i] for i in tiers.called[side][k] if world.weight[i]},
        lead=states[tiers.lead[k]].name if tiers.is_led(side, k) else None,
        quorum=tiers.quorum[k] if tiers.decision[k] == QUORUM else 0.0,
        required=tiers.required[k],
        promised=tiers.weight[side][k] if tiers.promises_full_weight[k] else 0.0,
    )


@dataclass(eq=False)
class Call:
    """One call of a tier, with its result. A state that has responded to an earlier call keeps its choice.

    Attributes
    ----------
    level
        The level of the violation, as the monitors assess it.
    repeated
        Whether the tier had been called before in the same case.
    answers
        By state asked, whether it is willing. Ukraine is among them if the tier calls it.
    choices
        By partner asked, its ``option_chosen`` event.
    sent
        The states that nothing can block any more.
    left_out
        The partners that `statuses` omits.
    """

    t: float
    terms: Terms
    level: int = 0
    repeated: bool = False
    answers: dict[str, bool] = field(default_factory=dict)
    choices: dict[str, Event] = field(default_factory=dict)
    sent: tuple[str, ...] = ()
    left_out: tuple[str, ...] = ()

    @property
    def is_local(self) -> bool:
        """Whether it asks Ukraine alone."""
        return [*self.terms.weights] == [UKRAINE]

    @property
    def willing_share(self) -> float:
        """The share of the strength asked that is willing."""
        asked = {state: self.terms.weights.get(state, 0.0) for state in self.answers}
        return sum(asked[state] for state in asked if self.answers[state]) / (sum(asked.values()) or 1.0)

    @property
    def misses_quorum(self) -> bool:
        """Whether some states are willing, but too few for the tier to act."""
        return self.terms.quorum > 0.0 and 0.0 < self.willing_share < self.terms.quorum - TOLERANCE

    @property
    def lacks_lead(self) -> bool:
        """Whether the lead state declines or takes no part, so that nobody else is asked."""
        return self.terms.lead is not None and not any(self.answers.values()) and len(self.answers) <= 1

    def is_blocked(self, state: str) -> bool:
        """Return whether a state that is called cannot respond, although it has not declined."""
        if state not in self.answers:
            return self.lacks_lead
        return self.answers[state] and state not in self.sent and self.misses_quorum

    @property
    def statuses(self) -> dict[str, str]:
        """One of `STATUSES` for each partner that is called."""
        found = {state: choice["option"] for state, choice in self.choices.items()}
        if self.lacks_lead or self.misses_quorum:
            found |= {
                state: BLOCKED for state in self.terms.weights if state != UKRAINE and self.is_blocked(state)
            }
        return {state: status for state, status in found.items() if state not in self.left_out}

    def having(self, *statuses: str) -> list[str]:
        """Return the partners that have one of the given statuses."""
        return [state for state, status in self.statuses.items() if status in statuses]

    @property
    def responding(self) -> list[str]:
        """The partners that support or send combat forces."""
        return self.having(FORCE, SUPPORT)

    def without(self, *states: str) -> Call:
        """Return the same call with some partners left out of its `statuses`."""
        return replace(self, left_out=(*self.left_out, *states))


class Arrival(NamedTuple):
    """A state's response in place: its hour, its strength, and the share of the tier's that has arrived with it."""

    t: float
    strength: float
    share: float


@dataclass
class TierResponse:
    """The response of one tier to a case, or to the war that has ended the cease-fire.

    Attributes
    ----------
    terms
        As they are now, or were when the case closed.
    late
        Whether the tier opened after its deadline.
    calls
        In order. A tier that only continues its response to a case in the war has none.
    arrivals
        By state, in order.
    delivered, missed
        When the required strength had arrived, and when the deadline passed without it.
    share_in_war, joins_war
        In a response to the war, the share of the requested strength that arrives, and whether that is substantial.
    """

    opened: float
    terms: Terms
    late: bool = False
    calls: list[Call] = field(default_factory=list)
    arrivals: dict[str, Arrival] = field(default_factory=dict)
    delivered: float = math.inf
    missed: float = math.inf
    share_in_war: float = 0.0
    joins_war: bool = False

    @property
    def latest(self) -> Call:
        """The latest call, without the partners that have since withdrawn."""
        call = self.calls[-1] if self.calls else Call(self.opened, self.terms._replace(lead=None))
        return call.without(*(state for state in call.statuses if state not in self.terms.weights))

    @property
    def answers(self) -> dict[str, bool]:
        """By state asked, whether it was willing at the latest call."""
        return self.calls[-1].answers if self.calls else {}

    @property
    def honoured(self) -> list[str]:
        """The states that were willing at the latest call, including any that are blocked."""
        return [state for state, is_willing in self.answers.items() if is_willing]

    def share(self, hour: float = math.inf) -> float:
        """Return the share of the requested strength that had arrived by an hour."""
        return next((each.share for each in reversed(self.arrivals.values()) if each.t <= hour), 0.0)

    def add(self, event: Event) -> None:
        """Update the response with one of its events."""
        hour, state = event["t"], event["actor"]
        match event["event"]:
            case "tier_opened":
                self.late = event["late"] == "yes"
                self.calls.append(Call(hour, self.terms, event["level"] or 0))
            case "tier_called_again":
                last, present = self._asking(), self.terms.weights
                answers = {name: answer for name, answer in last.answers.items() if name in present}
                choices = {name: choice for name, choice in last.choices.items() if name in present}
                sent = tuple(name for name in answers if answers[name] and not last.is_blocked(name))
                self.calls.append(Call(hour, self.terms, event["level"] or 0, True, answers, choices, sent))
            case "response_decided":
                self._asking().answers[state] = event["honoured"] == "yes"
            case "option_chosen":
                self._asking().answers[state] = event["option"] != DECLINE
                self._asking().choices[state] = event
            case "response_arrived":
                self.arrivals[state] = Arrival(
                    hour, event["strength"], event["arrived"] / self.terms.requested
                )
            case "tier_delivered":
                self.delivered = hour
            case "deadline_missed":
                self.missed = hour
            case "war_answered":
                self.share_in_war, self.joins_war = event["strength"], event["comes"] == "yes"
                if not event["strength"]:  # if the lead state takes no part, the call has no other event
                    self._asking()
                elif self.calls:  # Ukraine's answer is not logged in war, and may have completed a quorum
                    self.calls[-1].sent = tuple(self.calls[-1].answers)

    def _asking(self) -> Call:
        """Return the call that is being answered. One about the war has no opening event."""
        if not self.calls:
            self.calls.append(Call(self.opened, self.terms))
        return self.calls[-1]


class Responses:
    """The responses of all tiers in an event log.

    Parameters
    ----------
    events
        The log, or a part of it. Cases whose opening it lacks are left out.
    world
        The scenario that was simulated.

    Attributes
    ----------
    by_case
        The responses to each case, by the numbers of the case and of the tier.
    to_war
        The responses to the war that has ended the cease-fire, by tier.
    """

    def __init__(self, events: Iterable[Event], world: World) -> None:
        self.world = world
        self.by_case: dict[int, dict[int, TierResponse]] = {}
        self.to_war: dict[int, TierResponse] = {}
        self._accused: dict[int, int] = {}  # in each open case
        self._withdrawn: list[str] = []
        for event in events:
            self.add(event)

    def add(self, event: Event) -> TierResponse | None:
        """Read the next event, and return the response to which it belongs, if any."""
        case, tier = event["case"], event["tier"]
        match event["event"]:
            case "case_opened":
                self.by_case[case], self._accused[case] = {}, SIDES.index(event["actor"])
            case "case_closed":
                self._accused.pop(case, None)
            case "state_withdraws":
                self._withdrawn.append(event["actor"])
                for response in (each for number in self._accused for each in self.by_case[number].values()):
                    response.terms = response.terms.without(event["actor"])
        if not tier or not (case is None or case in self._accused):
            return None
        tiers = self.to_war if case is None else self.by_case[case]
        if tier not in tiers:
            terms = terms_of(self.world, self._accused.get(case, RUSSIA), tier - 1)
            tiers[tier] = TierResponse(event["t"], terms.without(*self._withdrawn))
        tiers[tier].add(event)
        return tiers[tier]
