"""The seats that can be played, the kinds of decision, and their options."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from environment.data import tables
from environment.engine.compiled_scenario import RUSSIA, UKRAINE, World
from environment.errors import BadInput, nearest
from environment.parameters import level_names
from environment.rules.draws import HOUR

SIDES = {"russia": RUSSIA, "ukraine": UKRAINE}
NAMED = (*SIDES, "usa", "coalition")
"""Seats other than single coalition states, which are named by their ISO 3166 code."""
EACH = "each"
"""The coalition's option of letting every state decide for itself."""
OPTIONS = {
    "opportunity": ("comply", *level_names()),
    "review": ("stop", "persist", "escalate"),
    "reply": ("hold", "retaliate"),
    "strategic_review": ("keep", "renounce"),
    "call": ("decline", "support", "force", EACH),
}
"""All options of each kind of decision. An option's position is the engine's code for it and the action's number."""


@dataclass
class Question:
    """A decision as the engine poses it. Players get a `Decision`, which lacks the built-in agent's choice.

    Attributes
    ----------
    seen : dict
        What the party is shown (`environment.parties`), without the built-in agent's random number.
    default : str
        The built-in agent's choice. For a single state it is final only once the event is over.
    time : int
        Milliseconds since the cease-fire took effect.
    place : int
        Number of rows in the event log so far. It identifies the question within a run.
    payoffs : list of float
        Russia's and Ukraine's payoffs so far.
    choice : str or None
        The player's answer, once there is one.
    delegated : bool
        Whether the player left that answer to the built-in agent.
    hours_left : float or None
        During a major attack, the hours for which it must still go on to end the cease-fire.
    order : str or None
        The standing order that answered the seat's routine questions up to this one, if there was one.
    """

    seat: str
    kind: str
    seen: dict[str, Any]
    options: tuple[str, ...]
    default: str
    time: int
    place: int
    payoffs: list[float]
    choice: str | None = None
    delegated: bool = False
    hours_left: float | None = None
    order: str | None = None

    @property
    def began(self) -> int:
        """In a review, the time at which the violation began."""
        return self.time - round(float(self.seen["age"]) * HOUR)


def members(seat: str) -> tuple[int, ...]:
    """Return the indices of the responding states that a seat decides for; none for Russia and Ukraine."""
    return () if seat in SIDES else tables.members((seat,))


def checked_seats(seats: object, world: World) -> tuple[str, ...]:
    """Return the canonical names of seats.

    Raises
    ------
    BadInput
        If a seat is unknown, overlaps with another, or is never asked under the framework.
    """
    given = [seats] if isinstance(seats, str) else seats
    if not isinstance(given, Sequence) or not given:
        raise BadInput("seats", seats, 'one or more seats, such as ["usa"]')
    names = tuple(map(canonical_seat, given))
    states = [index for name in names for index in members(name)]
    if len(set(names)) < len(names) or len(set(states)) < len(states):
        raise BadInput("seats", seats, "each party once; the coalition includes its states")
    called = {
        i for side in SIDES.values() if world.binds[side] for tier in world.tiers.called[side] for i in tier
    }
    for name in names:
        if name not in SIDES and not any(i in called and world.weight[i] for i in members(name)):
            raise BadInput(
                "seat", name, f"a party that takes part and that {world.framework.name} asks to respond"
            )
    return names


def canonical_seat(seat: object) -> str:
    """Return one of `NAMED` or a state's code, given a name in any case; raise `BadInput` for an unknown one."""
    if isinstance(seat, str):
        if seat.lower() in NAMED:
            return seat.lower()
        codes = {state.iso3 for state in tables.states()}
        if code := seat.upper() if seat.upper() in codes else tables.state_called(seat):
            return {"USA": "usa", "UKR": "ukraine"}.get(code, code)
    allowed = f"{', '.join(NAMED)}, or a coalition state by name or code, such as Germany or DEU"
    raise BadInput("seat", seat, allowed, nearest=nearest(str(seat).lower(), NAMED))
