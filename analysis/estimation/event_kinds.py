"""Declare the events that users can ask a sweep about, with their fields and the values of each field."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from environment.data import tables
from environment.engine.compiled_scenario import MAX_TIERS
from environment.log import EXTRAS, OUTCOMES, Event

SIDES, MONITORS = ("Russia", "Ukraine"), ("monitors",)
STATES = tuple(state.name for state in tables.states())
PARTNERS = tuple(name for name in STATES if name not in SIDES)
TIER_RESULTS = ("delivered", "on_time", "missed")
"""The fields that say what became of a tier after it had opened."""
LABELS: dict[str, Sequence[Any]] = {
    "actor": (*SIDES, *MONITORS, *PARTNERS),
    "against": SIDES,
    "sector": tuple(sector.name for sector in tables.sectors()),
    "target": tuple(target.name for target in tables.targets()),
    "level": range(6),
    "first_level": range(6),
    "tier": range(MAX_TIERS + 1),
    **dict.fromkeys(TIER_RESULTS, OUTCOMES),
    **{name: words for extras in EXTRAS.values() for name, words in extras if words},
}
"""The fields by which events can be selected or divided, each with the label of every code."""
PERIODS = {"week": 168, "month": 730, "quarter": 2190, "year": 8760}
"""The length of each period in hours."""
INCIDENT = ("sector", "level")
RESPONSE = ("tier", "against", *INCIDENT)


@dataclass(frozen=True)
class EventKind:
    """A kind of event.

    Attributes
    ----------
    logged
        The rows of the log from which it is read.
    noun
        What several of them are called. ``{tier}`` stands for "a tier" or "tier 2".
    actors, context
        The possible values of ``actor``, and its other fields apart from the log's `extras`.
    remark
        What a user must know to count it.
    link
        The word that joins the actor to the noun.
    on_request
        Pairs of a field and a value. The log has such rows, but the noun does not describe them, so they count only
        if a condition names them.
    """

    logged: Event
    noun: str
    actors: Sequence[str] = ()
    context: Sequence[str] = ()
    remark: str = ""
    link: str = "by"
    on_request: Sequence[tuple[str, str]] = ()

    @property
    def title(self) -> str:
        """The noun for events of any tier."""
        return self.noun.format(tier="a tier")

    @property
    def extras(self) -> list[str]:
        """The names of the log's columns ``x``, ``y`` and ``z``."""
        return [name for name, _ in EXTRAS.get(self.logged, ())]

    @property
    def fields(self) -> list[str]:
        """The fields by which these events can be selected or divided."""
        actor = ["actor"] if self.actors else []
        return [*actor, *self.context, *(name for name in self.extras if name in LABELS)]

    @property
    def details(self) -> list[str]:
        """The further columns in a data frame of these events."""
        return [name for name in self.extras if name not in LABELS]

    def values(self, field: str) -> Sequence[Any]:
        """Return the values that a field can have."""
        if field == "actor":
            return self.actors
        return LABELS[field][1:] if field in ("tier", "first_level") else LABELS[field]

    def describe_fields(self) -> str:
        """Return the fields, with the values of those that are particular to this event."""
        return ", ".join(
            name
            if name in ("actor", "first_level", "target", *RESPONSE)
            else f"{name} ({'/'.join(LABELS[name])})"
            for name in self.fields
        )


def _named(*kinds: EventKind) -> dict[str, EventKind]:
    return {kind.logged.name.lower(): kind for kind in kinds}


VIOLATION, CHOICE, CHOICE_IN_WAR = "violation", "option_chosen", "option_chosen_in_war"
EVENTS = {
    VIOLATION: EventKind(Event.VIOLATION_BEGINS, "violations", SIDES, (*INCIDENT, "first_level"),
                         "The level is the highest that a violation reaches."),
    **_named(
        EventKind(Event.TIER_OPENED, "openings of {tier}", (), (*RESPONSE, *TIER_RESULTS),
                  "A tier is late if it opens after its deadline, and on time if it is delivered by its deadline."),
        EventKind(Event.TIER_DELIVERED, "deliveries of {tier}", (), (*RESPONSE, "on_time"),
                  "The required strength has arrived. After a cancelled deadline, it is neither late nor on time."),
        EventKind(Event.OPTION_CHOSEN, "decisions", PARTNERS, RESPONSE,
                  "A partner that is asked during the cease-fire declines, gives support or sends combat forces."),
        EventKind(Event.RESPONSE_DECIDED, "answers to a request", STATES, RESPONSE,
                  "Ukraine's answers are included.", "given by"),
        EventKind(Event.RESPONSE_ARRIVED, "responses that arrive", STATES, RESPONSE, link="from"),
        EventKind(Event.RESPONSE_FAILED, "failures of {tier}", (), RESPONSE,
                  "No substantial force arrived while the violator waited."),
        EventKind(Event.TIER_CALLED_AGAIN, "repeated calls of {tier}", (), RESPONSE),
        EventKind(Event.WARNING_DELIVERED, "warnings", (), RESPONSE),
        EventKind(Event.DEADLINE_MISSED, "missed deadlines", (), RESPONSE),
        EventKind(Event.DEADLINE_CANCELLED, "cancelled deadlines", (), RESPONSE),
        EventKind(Event.EXCHANGE, "exchanges of fire", SIDES, ("tier", *INCIDENT), link="with"),
        EventKind(Event.SELF_DEFENCE, "decisions on self-defence", ("Ukraine",), INCIDENT),
        EventKind(Event.OPPORTUNITY, "opportunities to violate", SIDES, INCIDENT,
                  "The level is the one that is ordered, or 0 for restraint.", "for"),
        EventKind(Event.VIOLATION_BEGINS, "new violations", SIDES, INCIDENT, "The level is the first one."),
        EventKind(Event.VIOLATION_ESCALATES, "escalations", SIDES, INCIDENT),
        EventKind(Event.VIOLATION_ENDS, "ended violations", SIDES, INCIDENT, "Halted ones are not included."),
        EventKind(Event.REVIEW, "reviews of a violation", SIDES, INCIDENT),
        EventKind(Event.REVALUED, "changes in the value of a violation", ("Russia",), INCIDENT),
        EventKind(Event.REPLY, "decisions on retaliation", ("Ukraine",), INCIDENT),
        EventKind(Event.STRIKE, "strikes on infrastructure", SIDES, INCIDENT),
        EventKind(Event.BACKGROUND, "daily counts of fire"),
        EventKind(Event.DETECTED, "incidents detected", MONITORS, INCIDENT),
        EventKind(Event.OBSERVED, "further observations", MONITORS, INCIDENT),
        EventKind(Event.RECORDED, "minor incidents recorded", MONITORS, INCIDENT),
        EventKind(Event.FALSE_ALARM, "false alarms", MONITORS, INCIDENT),
        EventKind(Event.ACCUSATION, "accusations", SIDES, INCIDENT),
        EventKind(Event.VERIFICATION_BEGINS, "attempts at verification", MONITORS, INCIDENT),
        EventKind(Event.VERIFIED, "verified breaches", SIDES, INCIDENT, link="attributed to"),
        EventKind(Event.INCONCLUSIVE, "inconclusive findings", (), INCIDENT),
        EventKind(Event.DISMISSED, "dismissed incidents", (), INCIDENT),
        EventKind(Event.CASE_OPENED, "cases opened", SIDES, INCIDENT, link="against"),
        EventKind(Event.CASE_JOINED, "breaches added to a case", SIDES, INCIDENT, link="against"),
        EventKind(Event.CASE_CLOSED, "cases closed", SIDES, ("sector",), link="against"),
        EventKind(Event.STANCE_CHANGES, "changes of stance", ("United States",)),
        EventKind(Event.STANCE_FIXED, "scheduled changes of stance", ("United States",)),
        EventKind(Event.STATE_WITHDRAWS, "withdrawals", STATES),
        EventKind(Event.RELIABILITY_CHANGES, "scheduled changes of reliability", STATES, link="for"),
        EventKind(Event.CEASEFIRE_BEGINS, "starts of a cease-fire"),
        EventKind(Event.FRAMEWORK_IN_FORCE, "entries into force of the framework"),
        EventKind(Event.FRAMEWORK_LAPSES, "lapses of the framework"),
        EventKind(Event.RECOMMITMENT, "renewals of the truce"),
        EventKind(Event.RELAPSE, "relapses into the earlier level of fire"),
        EventKind(Event.STRATEGIC_REVIEW, "strategic reviews", SIDES),
        EventKind(Event.ENDING, "endings", on_request=[("ending", "survived")],
                  remark="A cease-fire that lasts to the horizon counts only if you ask for “survived”."),
        EventKind(Event.TRIPWIRE_HIT, "clashes with the force on the line in a renewed war"),
        EventKind(Event.WAR_ANSWERED, "calls of {tier} in a renewed war", SIDES, ("tier",), link="against"),
    ),
    "violation_halted": EventKind(Event.HALTED, "halted violations", SIDES, INCIDENT, "The log calls this “halted”."),
    CHOICE_IN_WAR: EventKind(Event.OPTION_CHOSEN, "wartime decisions", PARTNERS, ("tier",),
                             "A partner is asked after the cease-fire has ended."),
}  # fmt: skip
"""The events by name, with the everyday ones first."""
