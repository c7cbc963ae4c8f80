"""Write rows of the event log from compiled code. `environment.log` defines their format."""

from __future__ import annotations

from environment.engine.agenda import FULL
from environment.engine.compiled_scenario import FIRST_TIER_CLAUSE
from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import StateRecord, WorldRecord
from environment.state import case_slot


@compiled
def write_row(
    state: StateRecord,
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
    """Append a row with every field given to the event log, if the run keeps a log."""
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


@compiled
def log_event(
    state: StateRecord,
    event: int,
    actor: int = -1,
    sector: int = -1,
    level: int = -1,
    case: int = -1,
    clock: int = -1,
    tier: int = -1,
    clause: int = -1,
    evidence: int = -1,
    x: float = 0.0,
    y: float = 0.0,
    z: float = 0.0,
) -> None:
    """Log an event at the current time, with the fields that apply to it given by keyword.

    The fields are those of `environment.log.Row`. `environment.log.EXTRAS` names `x`, `y` and `z` for each event.
    """
    # Numba compiles this function once for each combination of keywords, so the work is done elsewhere.
    write_row(state, event, actor, sector, level, case, clock, tier, clause, evidence, x, y, z)


@compiled
def log_tier(
    state: StateRecord,
    event: int,
    case: int,
    k: int,
    actor: int = -1,
    level: int = -1,
    x: float = 0.0,
    y: float = 0.0,
    z: float = 0.0,
) -> None:
    """Log an event of response tier `k`, with its case's sector, clock and evidence and the tier's clause."""
    if state.logs:
        log_event(
            state,
            event,
            actor=actor,
            sector=state.c_sector[case],
            level=level,
            case=state.c_serial[case],
            clock=state.now - state.c_clock[case],
            tier=k + 1,
            clause=FIRST_TIER_CLAUSE + k,
            evidence=state.c_evidence[case],
            x=x,
            y=y,
            z=z,
        )


@compiled
def log_case(
    state: StateRecord, event: int, case: int, side: int, sector: int, clause: int, level: int, evidence: int
) -> None:
    """Log that a case against a side opens, gains a further breach or closes, with its number and clock."""
    log_event(
        state,
        event,
        actor=side,
        sector=sector,
        level=level,
        case=state.c_serial[case],
        clock=state.now - state.c_clock[case],
        clause=clause,
        evidence=evidence,
    )


@compiled
def log_incident(
    world: WorldRecord,
    state: StateRecord,
    event: int,
    slot: int,
    actor: int,
    clause: int,
    x: float,
    y: float = 0.0,
    z: float = 0.0,
) -> None:
    """Log a report or finding about an incident, with its sector, assessed level and evidence number."""
    log_event(
        state,
        event,
        actor=actor,
        sector=slot % world.sectors,
        level=state.i_level[slot],
        clause=clause,
        evidence=state.i_serial[slot],
        x=x,
        y=y,
        z=z,
    )


@compiled
def log_violation(
    world: WorldRecord,
    state: StateRecord,
    event: int,
    side: int,
    sector: int,
    level: int,
    x: float = 0.0,
    y: float = 0.0,
) -> None:
    """Log an event of a violation, with the number and clock of its case, or with its age if it has no case."""
    case = case_slot(world, side, sector)
    serial, began = -1, state.v_began[side * world.sectors + sector]
    if state.c_serial[case] > 0:
        serial, began = state.c_serial[case], state.c_clock[case]
    clock = state.now - began
    log_event(state, event, actor=side, sector=sector, level=level, case=serial, clock=clock, x=x, y=y)
