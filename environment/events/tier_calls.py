"""Open the tiers of a case when they are due, and set and cancel their deadlines (R12, R36)."""

from __future__ import annotations

from environment.engine.agenda import EventKind, schedule
from environment.engine.compiled_scenario import MAX_TIERS, RUSSIA
from environment.engine.compiler.kernel import compiled
from environment.engine.log_rows import log_tier
from environment.engine.record_types import StateRecord, WorldRecord
from environment.events.commitments import posterior_of
from environment.events.evidence_record import case_evidence
from environment.events.responses import JUDGED, call_tier, miss_deadline, reschedule_halt
from environment.log import Event
from environment.parties import DECLINE
from environment.rules.tiers import awaits_repetition, is_severe_enough, tier_time, trigger_holds
from environment.state import ATTACK, OPENED, WAITING, force_arrived, tier_in_force

TIER = int(EventKind.TIER)
DEADLINE = int(EventKind.DEADLINE)
TIER_OPENED = int(Event.TIER_OPENED)
TIER_CALLED_AGAIN = int(Event.TIER_CALLED_AGAIN)
DEADLINE_CANCELLED = int(Event.DEADLINE_CANCELLED)


@compiled
def start_tiers(world: WorldRecord, state: StateRecord, case: int) -> None:
    """Reset the tiers of a new case, and schedule the opening times that are still to come."""
    for k in range(MAX_TIERS):
        state.c_status[case, k] = WAITING
        state.c_missed[case, k] = 0
        state.c_failed[case, k] = 0
        state.c_armed[case, k] = 0
        state.c_awaited[case, k] = 0
        state.c_withheld[case, k] = 0
        state.c_arrived[case, k] = 0.0
        state.c_apart[case, k] = 0.0
        state.c_force[case, k] = 0.0
        state.c_held[case, k] = 0.0
        state.c_committed[case, k] = 0.0
    for k in range(world.tiers):
        opening_time = tier_time(state.c_clock[case], world.k_opens[k])
        if opening_time > state.now:
            _schedule_for_case(state, opening_time, TIER, case, k)


@compiled
def on_tier(world: WorldRecord, state: StateRecord, case: int, serial: int) -> None:
    """Check a case's triggers when the opening time of one of its tiers is reached (R12)."""
    if state.c_serial[case] == serial:
        is_active, level, _ = case_evidence(world, state, case)
        open_due_tiers(world, state, case, is_active, level, True)


@compiled
def open_due_tiers(
    world: WorldRecord, state: StateRecord, case: int, is_active: bool, level: int, is_tier_event: bool
) -> None:
    """Open the tiers of a case that are due and whose trigger is met.

    A tier that is due exactly now waits for its own event (`is_tier_event`), so that the violator can stop first.
    """
    for k in range(world.tiers):
        if not tier_in_force(world, state, case, k):
            continue
        if level >= ATTACK and _is_asked_again(world, state, case, k):
            _call_again(world, state, case, k, level)
        opening_time = tier_time(state.c_clock[case], world.k_opens[k])
        if state.c_status[case, k] != WAITING or state.now < opening_time:
            continue
        if not _is_triggered(world, state, case, k, is_active, level):
            continue
        if state.now == opening_time and not is_tier_event:
            _schedule_for_case(state, state.now, TIER, case, k)
        else:
            _open_tier(world, state, case, k, is_active, level)


@compiled
def _is_triggered(
    world: WorldRecord, state: StateRecord, case: int, k: int, is_active: bool, level: int
) -> bool:
    """Return whether the hostilities in a case meet a tier's trigger, and reach its lowest level."""
    trigger = world.k_trigger[k]
    if not trigger_holds(trigger, is_active, level):
        return False
    if awaits_repetition(
        world.k_needs_repetition[k] != 0, state.c_repeated[case] != 0, state.c_worst_level[case]
    ):
        return False
    return is_severe_enough(trigger, world.k_lowest_level[k], level, state.c_worst_level[case])


@compiled
def _open_tier(
    world: WorldRecord, state: StateRecord, case: int, k: int, is_active: bool, level: int
) -> None:
    """Open a tier, ask its states to respond and schedule its deadline. A deadline in the past counts as missed."""
    state.c_status[case, k] = OPENED
    state.c_opened_at[case, k] = state.now
    state.c_withheld[case, k] = bool(world.if_needed and world.k_local[k] and not is_active)
    state.t_tiers_called[k] += 1

    deadline = tier_time(state.c_clock[case], world.k_deadline[k])
    is_late = state.now > deadline
    posterior = posterior_of(world, state, case, k)
    log_tier(state, TIER_OPENED, case, k, level=level, x=1.0 if is_late else 0.0, y=posterior)
    state.c_armed[case, k] = 1
    if is_late:
        state.t_late += 1
        miss_deadline(world, state, case, k)
    else:
        _schedule_for_case(state, deadline, DEADLINE, case, k)

    state.c_calls[case, k] = 0
    for i in range(len(world.weight)):
        state.sent[case, k, i] = DECLINE
    _call_and_wait(world, state, case, k, level)


@compiled
def _is_asked_again(world: WorldRecord, state: StateRecord, case: int, k: int) -> bool:
    """Return whether partners failed to come at a tier that was last called before the present major attack (R12)."""
    if not world.response_asks_again or not world.k_partners[k]:
        return False
    if not state.c_failed[case, k] or force_arrived(world, state, case, k):
        return False
    return state.c_opened_at[case, k] < state.c_attack_at[case]


@compiled
def _call_again(world: WorldRecord, state: StateRecord, case: int, k: int, level: int) -> None:
    """Ask the states that have not responded at a tier once more. The tier gets no new deadline."""
    state.c_failed[case, k] = 0
    state.c_opened_at[case, k] = state.now
    state.c_calls[case, k] += 1
    posterior = posterior_of(world, state, case, k)
    log_tier(state, TIER_CALLED_AGAIN, case, k, level=level, y=posterior)
    _call_and_wait(world, state, case, k, level)


@compiled
def _call_and_wait(world: WorldRecord, state: StateRecord, case: int, k: int, level: int) -> None:
    """Ask a tier's states, and schedule the time at which the sides judge whether a substantial force has come."""
    state.c_awaited[case, k] = 1
    judgement_time = state.now + world.k_allowed[k]
    _schedule_for_case(state, judgement_time, DEADLINE, case, JUDGED + k)
    call_tier(world, state, case, k, level)


@compiled
def _schedule_for_case(state: StateRecord, time: int, kind: int, case: int, detail: int) -> None:
    """Schedule an event that lapses if the case closes first."""
    schedule(state, time, kind, state.c_sector[case], case, -1, state.c_serial[case], detail)


@compiled
def cancel_deadline(state: StateRecord, case: int, k: int) -> None:
    """Cancel the pending deadline of a case's tier."""
    state.c_awaited[case, k] = 0
    if state.c_armed[case, k]:
        state.c_armed[case, k] = 0
        log_tier(state, DEADLINE_CANCELLED, case, k)


@compiled
def lapse(world: WorldRecord, state: StateRecord) -> None:
    """Cancel the deadlines of the tiers that expire, and remove any force from the contact line."""
    for case in range(len(state.c_serial)):
        if state.c_serial[case] == 0:
            continue
        for k in range(world.tiers):
            if not tier_in_force(world, state, case, k):
                cancel_deadline(state, case, k)
    for sector in range(world.sectors):
        reschedule_halt(world, state, RUSSIA, sector)
