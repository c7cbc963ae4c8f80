"""The registry through which the event loop finds the agents' decisions without importing their classes.

`register_parties` stores each class's compiled functions under its role: `russia`, `ukraine` or `states`. Numba looks
them up there when it compiles the loop.
"""

from __future__ import annotations

from collections.abc import Callable
from types import ModuleType
from typing import Any, Protocol, cast
from zlib import crc32

from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import (
    CallRecord,
    LeaderRecord,
    MemberRecord,
    OutlookRecord,
    ReplyRecord,
    SituationRecord,
    StateRecord,
    WorldRecord,
)
from environment.engine.run_draws import draw
from environment.parameters import declare
from environment.parties import PartyBase
from environment.rules import draws
from environment.rules.draws import DAY, SUB_BITS


class CompiledLeadership(Protocol):
    """The compiled decision functions of Russia or Ukraine. Each side has only those that apply to it."""

    at_opportunity: Callable[[LeaderRecord, SituationRecord], int]
    at_review: Callable[[LeaderRecord, SituationRecord], int]
    gives_up: Callable[[LeaderRecord, OutlookRecord], bool]
    replies: Callable[[LeaderRecord, ReplyRecord], bool]
    learns: Callable[[LeaderRecord, int, bool, float], None]
    watches: Callable[[LeaderRecord, int, bool, float], None]
    learns_delay: Callable[[LeaderRecord, int, float, float], None]
    learn_force: Callable[[LeaderRecord, int, int, float, float], None]
    response_due: Callable[[LeaderRecord, int], float]
    see_doctrine_broken: Callable[[LeaderRecord, float, float], None]
    revise: Callable[[LeaderRecord, float], None]
    solved_order: Callable[[WorldRecord, StateRecord, int, float], int]
    solved_answer: Callable[[WorldRecord, StateRecord, int, float], int]


class CompiledResponder(Protocol):
    """The compiled decision functions of the states that respond to breaches."""

    honours: Callable[[MemberRecord, CallRecord], bool]
    fights: Callable[[MemberRecord, CallRecord], bool]
    chance: Callable[[MemberRecord, CallRecord], float]
    reasons: Callable[[MemberRecord, CallRecord, int], int]
    owes: Callable[[MemberRecord, CallRecord, int, bool], int]
    effort: Callable[[MemberRecord, float], float]
    tires: Callable[[MemberRecord, float, float], None]
    mood_changes: Callable[[MemberRecord, float, float], None]


type Hook = Callable[[WorldRecord, StateRecord], None]
type PartyHook = Callable[[Any, WorldRecord, StateRecord], None]


class CompiledHooks(Protocol):
    """Compiled functions that call ``at_start`` and ``each_day`` on every party that defines these methods."""

    at_start: Hook
    each_day: Hook


CAST: dict[str, type[PartyBase]] = {}
"""The registered agent classes, by role."""
DECISIONS: dict[type, tuple[str, ...]] = {}
"""For each built-in agent class, the methods that run compiled unless an agent overrides one of them."""
# These are modules because Numba reads a module's attributes only when it compiles the caller, after registration.
russia = cast(CompiledLeadership, ModuleType("russia"))
ukraine = cast(CompiledLeadership, ModuleType("ukraine"))
states = cast(CompiledResponder, ModuleType("states"))
everyone = cast(CompiledHooks, ModuleType("everyone"))


def register_parties(kinds: list[type[PartyBase]]) -> None:
    """Register agent classes with the event loop, in acting order."""
    for kind in kinds:
        CAST[kind.role], DECISIONS[kind] = kind, kind.asked
        declare(kind.declared())
    for role, decisions in (("russia", russia), ("ukraine", ukraine), ("states", states)):
        vars(decisions).update(CAST[role].in_loop())
    everyone.at_start = everyone.each_day = _do_nothing
    starts = ((kind.table, kind.at_start) for kind in kinds if hasattr(kind, "at_start"))
    for table, method in dict.fromkeys(starts):
        everyone.at_start = _chain(everyone.at_start, table, compiled(method))
    for kind in (kind for kind in kinds if hasattr(kind, "each_day")):
        for name in kind.draws:
            everyone.each_day = _chain(everyone.each_day, kind.table, _drawing(kind.role, name))
        everyone.each_day = _chain(everyone.each_day, kind.table, _if_present(compiled(kind.each_day)))


def first_index(role: str, name: str) -> int:
    """Return the index of a third party's random number on day 0 (R01).

    The index is a hash of the two names, so adding another party does not change it.
    """
    return crc32(f"{role}.{name}".encode()) << SUB_BITS


@compiled
def _do_nothing(world: WorldRecord, state: StateRecord) -> None:
    pass


def _chain(before: Hook, table: str, method: PartyHook) -> Hook:
    """Return a compiled function that calls `before`, then `method` on each record of a party table.

    Calls are chained in this way because compiled code cannot loop over records of different types.
    """

    def both(world: WorldRecord, state: StateRecord) -> None:
        before(world, state)
        parties = state[table]  # type: ignore[index]  # the field's name is known only at run time
        for i in range(len(parties)):
            method(parties[i], world, state)

    return compiled(both)


def _drawing(role: str, name: str) -> PartyHook:
    first = first_index(role, name)

    def fill(party: Any, world: WorldRecord, state: StateRecord) -> None:
        party[name] = draw(state, draws.THIRD_PARTY, 0, first + state.now // DAY)[0]

    return compiled(fill)


def _if_present(method: PartyHook) -> PartyHook:
    def acts(party: Any, world: WorldRecord, state: StateRecord) -> None:
        if party.there:
            method(party, world, state)

    return compiled(acts)
