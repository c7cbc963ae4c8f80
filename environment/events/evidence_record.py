"""Add incidents to the evidence record, read them and remove them.

Responders decide from this record alone. Only `monitoring` and `verification` pass information about true events to it.
"""

from __future__ import annotations

from environment.engine.compiled_scenario import CLAUSES
from environment.engine.compiler.kernel import compiled
from environment.engine.log_rows import log_incident
from environment.engine.record_types import StateRecord, WorldRecord
from environment.events.attribution import set_prior
from environment.rules.monitoring import assessed_severity
from environment.state import (
    BY_UKRAINE,
    CONFIRMED,
    DROPPED,
    EXCESS,
    FREE,
    INCIDENT_KINDS,
    RING,
    SEEN,
    VERIFYING,
    case_sectors,
)

MONITORING = CLAUSES.index("monitoring")


@compiled
def add_incident(
    world: WorldRecord, state: StateRecord, slot: int, truth: int, origin: int, began: int
) -> None:
    """Add a new incident to the evidence record, and remember its time in case the sector's incidents are repeated."""
    state.incidents_opened += 1
    state.i_serial[slot] = state.incidents_opened
    state.i_status[slot] = SEEN
    state.i_truth[slot] = truth
    state.i_origin[slot] = origin
    state.i_began[slot] = began
    state.i_attempts[slot] = 0
    state.i_signals[slot] = 0
    state.i_allowed[slot] = world.verification_attempts
    state.i_mark[slot] += 1
    state.i_case[slot] = -1
    set_prior(world, state, slot)

    sector = slot % world.sectors
    for age in range(RING - 1, 0, -1):
        state.ring[sector, age] = state.ring[sector, age - 1]
    state.ring[sector, 0] = state.now


@compiled
def is_ongoing(state: StateRecord, slot: int) -> bool:
    """Return whether a slot has an incident that the monitors believe to be going on."""
    return bool(state.i_status[slot] != FREE and state.i_active[slot])


@compiled
def is_violation(world: WorldRecord, slot: int) -> bool:
    """Return whether a slot is for a side's violation, rather than for background fire or a false report."""
    return slot // world.sectors <= BY_UKRAINE


@compiled
def severity_of(world: WorldRecord, state: StateRecord, slot: int) -> float:
    """Return an incident's assessed severity over 24 hours, including the background fire observed in its sector."""
    own_severity = 0.0
    if slot // world.sectors != EXCESS:
        own_severity = world.level_severity[state.i_level[slot]]
    background_severity = state.observed[slot % world.sectors]
    return assessed_severity(own_severity, background_severity)


@compiled
def case_evidence(world: WorldRecord, state: StateRecord, case: int) -> tuple[bool, int, bool]:
    """Return whether a case's hostilities continue, their assessed level, and whether a verification is pending."""
    first_sector, end_sector = case_sectors(world, case)
    is_active = False
    level = 0
    is_pending = False
    for kind in range(INCIDENT_KINDS):
        for sector in range(first_sector, end_sector):
            slot = kind * world.sectors + sector
            if state.i_status[slot] == VERIFYING:
                is_pending = True
            elif is_breach_of(state, slot, case) and state.i_active[slot]:
                is_active = True
                level = max(level, state.i_level[slot])
    return is_active, level, is_pending


@compiled
def is_breach_of(state: StateRecord, slot: int, case: int) -> bool:
    """Return whether a slot has a confirmed breach that belongs to a case."""
    return state.i_status[slot] == CONFIRMED and state.i_case[slot] == case


@compiled
def log_report(world: WorldRecord, state: StateRecord, slot: int, event: int, actor: int) -> None:
    """Log the first report of an incident, with its assessed severity."""
    if state.logs:
        severity = severity_of(world, state, slot)
        log_incident(world, state, event, slot, actor, MONITORING, x=severity)


@compiled
def can_remove(state: StateRecord, slot: int) -> bool:
    """Return whether an incident that has ended can be removed: it is neither being verified nor part of a case."""
    status = state.i_status[slot]
    if status == CONFIRMED:
        return state.i_case[slot] < 0
    return status == SEEN or status == DROPPED


@compiled
def remove_incident(state: StateRecord, slot: int) -> None:
    """Remove an incident from the evidence record and cancel its pending verification."""
    state.i_status[slot] = FREE
    state.i_mark[slot] += 1


@compiled
def set_aside(state: StateRecord, slot: int) -> None:
    """Leave a confirmed breach without a case, because the framework does not apply to its perpetrator."""
    state.i_case[slot] = -1
    if not state.i_active[slot]:
        remove_incident(state, slot)
