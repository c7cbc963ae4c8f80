"""Enumerate the reachable states and decision points of the violator's decision process within one case."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from ceasefire.solvers.exact.chain import HIGHEST, Branch, Review, SectorState, Unit, UnitState
from environment.errors import CeasefireError
from environment.parties import ESCALATE, PERSIST, STOP


class StateSpace(NamedTuple):
    """The reachable states and decision points of one case, with the transitions between them."""

    states: list[UnitState]
    nodes: list[Review]
    state_of: dict[int, int]
    node_of: dict[int, int]
    ticks: list[tuple[list[Branch[int]], list[Branch[int]]]]  # by state: not halted, halted
    answers: list[tuple[list[Branch[int]], ...]]  # by review and decision; empty if it is impossible
    begins: list[
        tuple[tuple[float, float, int], ...]
    ]  # by state without violation, sector x level: utility, survival, state


def explore(unit: Unit) -> StateSpace:
    """Return all states and decision points that are reachable from the quiet state, by breadth-first search."""
    space = StateSpace([], [], {}, {}, [], [], [])

    def state_id(state: UnitState) -> int:
        key = unit.key(state)
        if key not in space.state_of:
            space.state_of[key] = len(space.states)
            space.states.append(state)
        elif _bare(space.states[space.state_of[key]]) != _bare(state):
            raise CeasefireError(f"two different states have the same policy key {key}")
        return space.state_of[key]

    def node_id(node: Review) -> int:
        key = unit.key(node.state, node.fresh)
        if key not in space.node_of:
            space.node_of[key] = len(space.nodes)
            space.nodes.append(node)
        elif _bare(space.nodes[space.node_of[key]].state) != _bare(node.state):
            raise CeasefireError(f"two different decision points have the same policy key {key}")
        return space.node_of[key]

    state_id(UnitState(tuple(SectorState() for _ in unit.places)))
    while len(space.ticks) < len(space.states) or len(space.answers) < len(space.nodes):
        while len(space.ticks) < len(space.states):
            state = space.states[len(space.ticks)]
            space.ticks.append(_ticked(unit, state, state_id, node_id))
            space.begins.append(_begun(unit, state, state_id))
        while len(space.answers) < len(space.nodes):
            space.answers.append(_answered(unit, space.nodes[len(space.answers)], state_id))
    return space


def _bare(state: UnitState) -> tuple[Any, ...]:
    """Return the fields that must agree between states with the same key, to detect key collisions."""
    tiers = state.case.tiers if state.case else ()
    return (
        tuple((s.level, s.status) for s in state.sectors),
        state.case.quiet if state.case else None,
        tuple((tier.stage, tier.outcome, tier.withheld) for tier in tiers),
    )


def _ticked(
    unit: Unit, state: UnitState, state_id: Callable[[UnitState], int], node_id: Callable[[Review], int]
) -> tuple[list[Branch[int]], list[Branch[int]]]:
    """Return a state's one-day transitions as two lists: without and with a violation being halted.

    Each leads to decision point `to` if ``to >= 0``, and otherwise to the quiet state ``-1 - to``.
    """
    result: list[list[Branch[int]]] = []
    for branches in unit.tick(state):
        numbered: list[Branch[int]] = []
        for b in branches:
            quiet = b.to.state.active < 0
            to = -1 - state_id(unit.closed(b.to.state)) if quiet else node_id(b.to)
            numbered.append(Branch(*b[:-1], to))
        result.append(numbered)
    return result[0], result[1]


def _answered(
    unit: Unit, node: Review, state_id: Callable[[UnitState], int]
) -> tuple[list[Branch[int]], ...]:
    """Return each action's transitions; each leads to state `to`, or to a collapse in sector ``-1 - to``."""
    result: list[list[Branch[int]]] = []
    s = node.state.sectors[node.state.active]
    for answer in (STOP, PERSIST, ESCALATE):
        if answer == ESCALATE and s.level == HIGHEST:
            result.append([])
            continue
        numbered: list[Branch[int]] = []
        for b in unit.decide(node, answer):
            over = [i for i, t in enumerate(b.to.sectors) if t.attack >= unit.collapse]
            numbered.append(Branch(*b[:-1], -1 - over[0] if over else state_id(b.to)))
        result.append(numbered)
    return tuple(result)


def _begun(
    unit: Unit, state: UnitState, state_id: Callable[[UnitState], int]
) -> tuple[tuple[float, float, int], ...]:
    if state.active >= 0:
        return ()
    starts = []
    for i in range(len(unit.places)):
        for level in range(1, HIGHEST + 1):
            utility, survives, begun = unit.begin(state, i, level)
            starts.append((utility, survives, state_id(begun)))
    return tuple(starts)
