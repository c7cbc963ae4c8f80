"""What every part of the loop needs: the order of events, the agenda of what is to come, drawing, the log."""

from __future__ import annotations

import heapq
from enum import IntEnum
from typing import Any, NamedTuple

from environment.compiler.kernel import compiled
from environment.rules.draws import uniforms

# -- The ordered set of events: one table of classes decides every tie, in both engines --------
#
# Ties resolve by (time, class, sector, case, actor, sequence). Time is whole milliseconds.


class Class(IntEnum):
    """Classes of events in the order in which they happen at one instant (quoted in ODD.md)."""

    STANCE = 0  # the United States changes its stance
    HALT = 1  # a violation is halted
    DAY = 2  # daily books: counts, background, slow state
    DETECT = 3  # a violation is seen
    OBSERVE = 4  # a change in a seen violation is seen
    VERIFY = 5  # an attempt at verification ends
    ARRIVE = 6  # a state's response arrives
    DEADLINE = 7  # a tier's deadline passes
    REVIEW = 8  # the violator decides; then Ukraine replies
    TIER = 9  # a tier's clock strikes, just after a review: he may still stop before it
    QUIET = 10  # the quiet hours end
    OPPORTUNITY = 11  # a leadership sees an opening
    FALSE_ALARM = 12  # something is reported that did not happen
    RECOMMIT = 13  # a new truce inside the cease-fire
    STRATEGIC = 14  # a party may give the cease-fire up
    COLLAPSE = 15  # an expanded attack has gone on too long
    HORIZON = 16  # the run ends


class Entry(NamedTuple):
    """One event to come: the key of its order, then what it needs."""

    time: int
    kind: int
    sector: int
    case: int
    actor: int
    sequence: int
    mark: int = 0
    detail: int = 0


class Agenda:
    """Events to come, in order."""

    def __init__(self) -> None:
        self._heap: list[Entry] = []
        self._sequence = 0

    def add(
        self,
        time: int,
        kind: int,
        sector: int = -1,
        case: int = -1,
        actor: int = -1,
        mark: int = 0,
        detail: int = 0,
    ) -> None:
        """Add an event.

        Parameters
        ----------
        time
            Milliseconds since the cease-fire took effect.
        kind
            Class of the event.
        sector, case, actor
            Parts of its order; -1 where there is none.
        mark
            Generation that must still be current when it comes, else it is void.
        detail
            What else it needs.
        """
        self._sequence += 1
        heapq.heappush(self._heap, Entry(time, kind, sector, case, actor, self._sequence, mark, detail))

    def next_time(self) -> int | None:
        """Instant of the next event, or None."""
        return self._heap[0].time if self._heap else None

    def pop(self) -> Entry:
        """Take the next event."""
        return heapq.heappop(self._heap)

    def clear(self) -> None:
        """Forget everything to come."""
        self._heap.clear()

    def waiting(self, kind: int) -> list[Entry]:
        """The events of a class that are still to come, in order; for those who only watch."""
        return sorted(entry for entry in self._heap if entry.kind == kind)

    def __len__(self) -> int:
        return len(self._heap)


# -- What every part of the loop needs: drawing, the agenda of what is to come, the log --------

FULL = 1
"""Fault: more was to be entered at one instant than the record has room for."""
SIDE_ACTOR = 64
"""A draw for a sector and a side, or for a sector and a kind of incident, has the actor side * 64 + sector."""


@compiled
def draw(state: Any, stream: int, actor: int, index: int) -> tuple[float, float]:
    """Two uniforms in [0, 1) at an address (R01)."""
    return uniforms(state.key0, state.key1, state.replication, stream, actor, index)


@compiled
def order_of(kind: int, sector: int, case: int, actor: int) -> int:
    """The key of an event's order, all but the instant, as one number; its last bits are the sequence."""
    return (((kind << 7 | (sector + 1)) << 8 | (case + 1)) << 8 | (actor + 1)) << 34


@compiled
def add(state: Any, time: int, kind: int, sector: int, case: int, actor: int, mark: int, detail: int) -> None:
    """Enter an event to come; the loop takes it into the agenda after the present one."""
    state.sequence += 1
    n = state.new
    if n >= len(state.adds):
        state.fault = FULL
        return
    entry = state.adds[n]
    entry.time = time
    entry.order = order_of(kind, sector, case, actor) | state.sequence
    entry.mark = mark
    entry.detail = detail
    state.new = n + 1


@compiled
def kind_of(order: int) -> int:
    """Class of an event."""
    return order >> 57


@compiled
def sector_of(order: int) -> int:
    """Sector of an event."""
    return ((order >> 50) & 127) - 1


@compiled
def case_of(order: int) -> int:
    """Case of an event."""
    return ((order >> 42) & 255) - 1


@compiled
def actor_of(order: int) -> int:
    """Actor of an event."""
    return ((order >> 34) & 255) - 1


@compiled
def note(
    state: Any,
    event: int,
    actor: int,
    sector: int,
    level: int,
    case: int,
    clock: int,
    tier: int,
    clause: int,
    evidence: int,
    x: float,
    y: float,
    z: float,
) -> None:
    """Enter an event in the log."""
    if state.logs == 0:
        return
    n = state.noted
    if n >= len(state.rows):
        state.fault = FULL
        return
    row = state.rows[n]
    row.time = state.now
    row.event = event
    row.actor = actor
    row.sector = sector
    row.level = level
    row.case = case
    row.clock = clock
    row.tier = tier
    row.clause = clause
    row.evidence = evidence
    row.x = x
    row.y = y
    row.z = z
    state.noted = n + 1
