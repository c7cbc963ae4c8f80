"""Verify a reported incident, in one attempt or several, and confirm or dismiss it (R08, R10, R11)."""

from __future__ import annotations

from environment.engine.agenda import EventKind, schedule
from environment.engine.compiled_scenario import CLAUSES, RUSSIA, UKRAINE
from environment.engine.compiler.kernel import compiled
from environment.engine.log_rows import log_incident
from environment.engine.record_types import StateRecord, WorldRecord
from environment.engine.run_draws import SIDE_ACTOR, draw
from environment.events.attribution import (
    guilt_chance,
    is_caused_by,
    is_disproven,
    is_proven,
    name_attacker,
    order_chance,
    update_base_rates,
    update_posterior,
)
from environment.events.cases import evidence_changed, record_breach, update_open_case
from environment.events.evidence_record import is_violation, remove_incident, severity_of
from environment.log import MONITORS, Event
from environment.rules import draws
from environment.rules.draws import HOUR, address, lasting
from environment.rules.monitoring import (
    SHORTEST_RELOOK_HOURS,
    is_material,
    is_repeated,
    look_succeeds,
    verification_delay,
)
from environment.state import ATTACK, BY_UKRAINE, CONFIRMED, DROPPED, INCIDENT_KINDS, SEEN, VERIFYING

VERIFY = int(EventKind.VERIFY)
RECORDED = int(Event.RECORDED)
VERIFICATION_BEGINS = int(Event.VERIFICATION_BEGINS)
VERIFIED = int(Event.VERIFIED)
INCONCLUSIVE = int(Event.INCONCLUSIVE)
DISMISSED = int(Event.DISMISSED)
ATTRIBUTION = CLAUSES.index("attribution")
BREACH = CLAUSES.index("breach")
NOBODY = -1
INCURSION = 4
"""Violation level of an incursion. From this level up, an incident need not be repeated to count as a breach."""


@compiled
def assess(world: WorldRecord, state: StateRecord, slot: int) -> None:
    """Start verifying an incident if it is severe enough and, where the framework requires it, repeated (R10)."""
    if state.i_status[slot] == VERIFYING and _is_evident(world, state, slot):
        state.i_mark[slot] += 1  # the incident has become a major attack, so the slower attempt is abandoned
        _begin_attempt(world, state, slot, 0)
    if state.i_status[slot] != SEEN:
        return

    severity = severity_of(world, state, slot)
    if _is_frequent_enough(world, state, slot) and is_material(severity, world.materiality):
        state.i_status[slot] = VERIFYING
        state.i_began[slot] = _breach_start(world, state, slot)
        _begin_attempt(world, state, slot, 0)
    else:
        log_incident(world, state, RECORDED, slot, MONITORS, BREACH, x=severity)


@compiled
def reassess(world: WorldRecord, state: StateRecord, sector: int) -> None:
    """Check at the end of a day whether a sector's minor ongoing incidents now qualify for verification."""
    for kind in range(INCIDENT_KINDS):
        slot = kind * world.sectors + sector
        if state.i_status[slot] == SEEN and state.i_active[slot]:
            assess(world, state, slot)
            interrupt_quiet(world, state, slot)


@compiled
def interrupt_quiet(world: WorldRecord, state: StateRecord, slot: int) -> None:
    """Interrupt the quiet hours of the cases that cover an incident, if an inquiry into it has begun (R34)."""
    if world.verification_updates_cases and state.i_status[slot] == VERIFYING:
        evidence_changed(world, state, slot % world.sectors)


@compiled
def reconsider(world: WorldRecord, state: StateRecord, slot: int) -> None:
    """Assess a violation whose level has changed, even if it was dismissed or blamed on the defender."""
    if state.i_status[slot] == DROPPED or _has_untenable_finding(world, state, slot):
        state.i_status[slot] = SEEN
        state.i_case[slot] = -1
        state.i_allowed[slot] = state.i_attempts[slot] + world.verification_attempts
    assess(world, state, slot)


@compiled
def _has_untenable_finding(world: WorldRecord, state: StateRecord, slot: int) -> bool:
    """Return whether a violation that was blamed on the other side has become an incursion or a major attack."""
    if not world.verification_continues or state.i_level[slot] < INCURSION:
        return False
    return state.i_status[slot] == CONFIRMED and not is_proven(world, state, slot, _attacker(world, slot))


@compiled
def _is_frequent_enough(world: WorldRecord, state: StateRecord, slot: int) -> bool:
    """Return whether an incident's sector has had as many incidents as a breach requires at its level."""
    if state.i_level[slot] >= INCURSION:
        return True
    sector = slot % world.sectors
    earliest_time = state.ring[sector, world.repeated_count - 1]
    return is_repeated(world.repeated_count, earliest_time, state.now, world.repeated_window)


@compiled
def _breach_start(world: WorldRecord, state: StateRecord, slot: int) -> int:
    """Return the time at which an incident first reached a level that is a breach by itself, or else the present."""
    if not is_violation(world, slot):
        return state.i_began[slot]
    for level in range(1, state.v_level[slot] + 1):
        reached_at = state.v_reached[slot, level]
        if reached_at >= 0 and is_material(world.level_severity[level], world.materiality):
            return reached_at
    return state.now


@compiled
def _begin_attempt(world: WorldRecord, state: StateRecord, slot: int, pause: int) -> None:
    """Begin an attempt at verification after a pause in milliseconds, and schedule its end (R08)."""
    state.i_attempts[slot] += 1
    hours, is_disputed = _sample_attempt(world, state, slot)
    due = state.now + pause
    if hours > 0.0:
        due += lasting(hours, world.tick)

    if state.logs:
        log_incident(
            world,
            state,
            VERIFICATION_BEGINS,
            slot,
            MONITORS,
            ATTRIBUTION,
            x=severity_of(world, state, slot),
            y=due / HOUR,
            z=1.0 if is_disputed else 0.0,
        )
    kind = slot // world.sectors
    sector = slot % world.sectors
    schedule(state, due, VERIFY, sector, -1, kind, state.i_mark[slot], 0)


@compiled
def _sample_attempt(world: WorldRecord, state: StateRecord, slot: int) -> tuple[float, bool]:
    """Return the hours that the present attempt takes, and whether it is disputed."""
    if _is_evident(world, state, slot):
        return world.attack_delay, False
    delay_draw, dispute_draw = _attempt_draws(world, state, slot, draws.VERIFICATION)
    is_disputed = dispute_draw < world.dispute
    mean_hours = world.verification_delay_hours
    spread = world.verification_delay_spread
    hours = verification_delay(mean_hours, spread, delay_draw, is_disputed, world.dispute_hours)
    return hours, is_disputed


@compiled
def _attempt_draws(world: WorldRecord, state: StateRecord, slot: int, stream: int) -> tuple[float, float]:
    """Return the two uniform numbers that a stream has for an incident's present attempt."""
    kind = slot // world.sectors
    sector = slot % world.sectors
    index = address(state.i_origin[slot], state.i_attempts[slot])
    return draw(state, stream, kind * SIDE_ACTOR + sector, index)


@compiled
def on_verify(world: WorldRecord, state: StateRecord, slot: int, mark: int) -> None:
    """Complete a verification attempt: update the posterior, then confirm, dismiss or try again (R08, R09, R11)."""
    if state.i_mark[slot] != mark or state.i_status[slot] != VERIFYING:
        return
    _gather_evidence(world, state, slot)

    is_attacker_found = is_proven(world, state, slot, _attacker(world, slot))
    if not is_attacker_found and _is_pursued(world, state, slot):
        _try_again(world, state, slot, SHORTEST_RELOOK_HOURS)
    elif not is_attacker_found and _is_past_incursion(world, state, slot):
        _dismiss(world, state, slot)  # the defender is never blamed for an incursion
    elif is_proven(world, state, slot, RUSSIA):
        _confirm(world, state, slot, RUSSIA)
    elif is_proven(world, state, slot, UKRAINE):
        _confirm(world, state, slot, UKRAINE)
    elif _has_attempts_left(state, slot) and not is_disproven(world, state, slot):
        _try_again(world, state, slot, world.verification_relook_hours)
    else:
        _dismiss(world, state, slot)


@compiled
def _gather_evidence(world: WorldRecord, state: StateRecord, slot: int) -> None:
    """Update an incident's posterior with the signal of the present attempt, if it gives one."""
    if _is_evident(world, state, slot):
        name_attacker(state, slot, _attacker(world, slot))
        return
    success_chance = world.success
    if _is_pursued(world, state, slot):
        success_chance = look_succeeds(world.success, state.i_attempts[slot])
    success_draw, signal_draw = _attempt_draws(world, state, slot, draws.SIGNAL)
    if success_draw < success_chance:
        update_posterior(world, state, slot, signal_draw)


@compiled
def _attacker(world: WorldRecord, slot: int) -> int:
    """Return the side that conducts the violation in a slot."""
    return UKRAINE if slot // world.sectors == BY_UKRAINE else RUSSIA


@compiled
def _is_pursued(world: WorldRecord, state: StateRecord, slot: int) -> bool:
    """Return whether an inquiry goes on until it finds the attacker: any major attack, or an ongoing incursion."""
    if not world.verification_continues or not is_violation(world, slot):
        return False
    level = state.i_level[slot]
    signal_quality = world.level_attributability[level] * world.verification_quality
    if world.success <= 0.0 or signal_quality <= 0.0:
        return False  # attempts reveal nothing, so the inquiry would never end
    if level >= ATTACK:
        return True
    return bool(state.i_active[slot] and state.v_level[slot] >= INCURSION)


@compiled
def _is_evident(world: WorldRecord, state: StateRecord, slot: int) -> bool:
    """Return whether an incident is a major attack, which one short and undisputed attempt attributes (R08)."""
    if not world.verification_attack_evident or state.i_level[slot] < ATTACK:
        return False
    return _is_pursued(world, state, slot)


@compiled
def _is_past_incursion(world: WorldRecord, state: StateRecord, slot: int) -> bool:
    """Return whether an incident was an incursion that is over."""
    if not world.verification_continues or not is_violation(world, slot):
        return False
    if state.i_level[slot] < INCURSION:
        return False
    # A violation that is one level lower may be a misjudged strike that still goes on.
    return not state.i_active[slot] or state.v_level[slot] < INCURSION - 1


@compiled
def _has_attempts_left(state: StateRecord, slot: int) -> bool:
    """Return whether an incident continues, and has had fewer attempts than are allowed."""
    return bool(state.i_active[slot] and state.i_attempts[slot] < state.i_allowed[slot])


@compiled
def _try_again(world: WorldRecord, state: StateRecord, slot: int, pause_hours: float) -> None:
    """Log an attempt as inconclusive, and begin another after a pause."""
    _log_finding(world, state, slot, INCONCLUSIVE, NOBODY)
    pause = lasting(pause_hours, world.tick) if pause_hours > 0.0 else 0
    _begin_attempt(world, state, slot, pause)


@compiled
def _confirm(world: WorldRecord, state: StateRecord, slot: int, accused: int) -> None:
    """Confirm an incident as a breach by the accused side, log the finding and pass it on to a case."""
    state.i_status[slot] = CONFIRMED
    update_base_rates(state, slot)
    state.t_verified += 1
    if not is_caused_by(state.i_truth[slot], accused):
        state.t_wrong += 1
    _log_finding(world, state, slot, VERIFIED, accused)
    record_breach(world, state, slot, accused, guilt_chance(state, slot, accused))
    if world.verification_updates_cases:  # a case against the other side may have waited for this finding
        update_open_case(world, state, 1 - accused, slot % world.sectors)


@compiled
def _dismiss(world: WorldRecord, state: StateRecord, slot: int) -> None:
    """Dismiss an incident because verification found no violation or could not identify the perpetrator."""
    update_base_rates(state, slot)
    state.t_dismissed += 1
    _log_finding(world, state, slot, DISMISSED, NOBODY)
    if state.i_active[slot]:
        state.i_status[slot] = DROPPED
    else:
        remove_incident(state, slot)
    evidence_changed(world, state, slot % world.sectors)


@compiled
def _log_finding(world: WorldRecord, state: StateRecord, slot: int, event: int, accused: int) -> None:
    """Log the result of an attempt, with the probability that the accused side, or else Russia, is guilty."""
    if state.logs:
        suspect = RUSSIA if accused == NOBODY else accused
        log_incident(
            world,
            state,
            event,
            slot,
            accused,
            ATTRIBUTION,
            x=guilt_chance(state, slot, suspect),
            y=order_chance(state, slot, RUSSIA),
            z=float(state.i_attempts[slot]),
        )
