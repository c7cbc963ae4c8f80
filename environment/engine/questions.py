"""Calls from the event loop to the agents: fill in an observation, then request a decision.

Built-in agents decide in compiled code, found through `environment.engine.registry`. Agents of a user's class, flagged
in ``state.own``, are called back in Python for the methods that they override.
"""

from __future__ import annotations

import math
import threading
from typing import Any, get_type_hints

import numpy as np

from environment.engine.compiled_scenario import MAX_TIERS, RUSSIA, UKRAINE
from environment.engine.compiler.kernel import PLAIN, compiled, decision
from environment.engine.record_types import StateRecord, WorldRecord
from environment.engine.registry import DECISIONS, everyone, russia, states, ukraine
from environment.parties import (
    CALLED,
    CAME,
    COMING,
    DECLINE,
    FORCE,
    WILL_NOT,
    Call,
    Outlook,
    Reply,
    Situation,
)
from environment.rules.draws import HOUR
from environment.rules.monitoring import is_repeated
from environment.rules.slow import crisis_after_day
from environment.state import (
    CONFIRMED,
    FREE,
    SEEN,
    WAITING,
    acts_apart,
    backing_at_risk,
    case_slot,
    days_left,
    deployed,
    force_arrived,
    in_force,
    monitoring_share,
    perceived_stance,
    standing,
    truce_attention,
)


def _observation_dtype(contract: type) -> np.dtype[np.void]:
    """Return the record data type that has the same fields as an observation's named tuple."""
    kinds = {int: "i8", float: "f8", bool: "?"}
    fields = get_type_hints(contract).items()
    return np.dtype([(k, kinds[t]) if t in kinds else (k, "i8", (MAX_TIERS,)) for k, t in fields], align=True)


CALL = _observation_dtype(Call)
QUESTION: tuple[tuple[Any, ...], ...] = (
    ("own", "i8", (4,)),  # who is asked in Python: Russia, Ukraine, the states, third parties
    ("situation", _observation_dtype(Situation), (1,)),
    ("outlook", _observation_dtype(Outlook), (1,)),
    ("reply", _observation_dtype(Reply), (1,)),
    ("call", CALL, (1,)),
)


AT_OPPORTUNITY, AT_REVIEW, GIVES_UP, REPLIES, LEARNS, WATCHES, LEARNS_DELAY = (0, 1, 2, 3, 4, 5, -1)
HONOURS, EFFORT, TIRES, MOOD_CHANGES, EACH_DAY, FIGHTS = range(6, 12)
QUESTIONS = {
    "at_opportunity": AT_OPPORTUNITY, "at_review": AT_REVIEW, "gives_up": GIVES_UP, "replies": REPLIES,
    "learns": LEARNS, "watches": WATCHES, "learns_delay": LEARNS_DELAY, "honours": HONOURS, "effort": EFFORT,
    "tires": TIRES, "mood_changes": MOOD_CHANGES, "fights": FIGHTS,
}  # fmt: skip
"""The code of the question that each method answers. `LEARNS_DELAY` is the lowest."""
STATES, THIRD_PARTIES = 2, 3
"""Indices in ``state.own``, which flags the agents that decide in Python. Russia and Ukraine are 0 and 1."""
IN_PYTHON, SEATED, COMPLIES = 1, 2, 3
"""Flags in ``state.own``: a Python agent gets every call; a game gets only decisions; a side never violates."""
BUILT_IN, ASK = 3, 4
"""Entries of ``state.seated`` and ``state.answers`` besides the options of a call: who decides for a state."""


def seat_fields(count: int) -> tuple[tuple[Any, ...], ...]:
    """Return the fields that say who answers for `count` states. All but ``inherited`` are read only if `SEATED`."""
    return (
        ("seated", "i8", (count,)),  # how each state answers every call
        ("answers", "i8", (count,)),  # how it answers the current call
        ("inherited", "i8", (STATES + count,)),  # by side, then state: see `inherited_questions`
        ("uniforms", "f8", (count,)),  # if positive, replaces its random number in the current call
    )


def overrides_decisions(party: object, shipped: type) -> bool:
    """Return whether an agent overrides a decision of its built-in class, and so must be called in Python."""
    kind, mine = type(party), getattr(party, "__dict__", ())
    return any(
        name in mine or getattr(kind, name, None) is not getattr(shipped, name) for name in DECISIONS[shipped]
    )


def inherited_questions(kind: type, shipped: type) -> int:
    """Return a bit for each question that a class leaves to the compiled method of its built-in class."""
    return sum(
        1 << (QUESTIONS[name] - LEARNS_DELAY)
        for name in DECISIONS[shipped]
        if isinstance(method := getattr(kind, name, None), decision) and method is getattr(shipped, name)
    )


@compiled
def _overridden(state: StateRecord, who: int, question: int) -> bool:
    """Return whether an agent that is flagged in ``state.own`` has its own method for a question."""
    return (state.inherited[who] >> (question - LEARNS_DELAY)) & 1 == 0


class _RunningModels(threading.local):
    """Per-thread stack of running models. It is a stack because an agent may run a simulation while it decides."""

    def __init__(self) -> None:
        self.models: list[Any] = []


ASKED = _RunningModels()


def answer_of(question: int, who: int, x: float, y: float) -> float:
    """Forward a call from the event loop to a Python agent and return its result. Exceptions propagate unchanged."""
    return float(ASKED.models[-1].answer(question, who, x, y))


if PLAIN:
    ask = answer_of
else:
    import numba

    @compiled
    def ask(question: int, who: int, x: float, y: float) -> float:
        """Call a Python agent from compiled code with two numeric arguments, and return its result."""
        with numba.objmode(answer="f8"):
            answer = answer_of(question, who, x, y)
        return answer  # noqa: RET504 - Numba wants a name


@compiled
def _side_decides(state: StateRecord, question: int, side: int) -> int:
    """Return the answer of a side that is flagged in ``state.own``. Option 0 always keeps the cease-fire."""
    return 0 if state.own[side] == COMPLIES else int(ask(question, side, 0.0, 0.0))


@compiled
def start_parties(world: WorldRecord, state: StateRecord) -> None:
    """Reset all agents for a new run by calling their ``at_start`` methods."""
    everyone.at_start(world, state)


@compiled
def revise_expectations(state: StateRecord) -> None:
    """Update both leaderships' beliefs about responses after a scheduled change."""
    russia.revise(state.leaders[RUSSIA], state.now / HOUR)
    ukraine.revise(state.leaders[UKRAINE], state.now / HOUR)


@compiled
def run_third_parties(world: WorldRecord, state: StateRecord) -> None:
    """Run the daily action of every third party, such as a mediator."""
    everyone.each_day(world, state)
    if state.own[THIRD_PARTIES]:
        ask(EACH_DAY, 0, 0.0, 0.0)


@compiled
def update_crisis(world: WorldRecord, state: StateRecord) -> None:
    """Update the states' accumulated time in crisis by one day. A day counts if partners have been called (R25)."""
    called = False
    for case in range(2 * (world.sectors + 1)):
        for k in range(world.tiers):
            if state.c_serial[case] > 0 and world.k_partners[k] and state.c_status[case, k] != WAITING:
                called = True
    half_life = world.cohesion_fatigue_half_life_days
    months = crisis_after_day(state.members[0].crisis, half_life, called)
    for i in range(len(state.members)):
        state.members[i].crisis = months


@compiled
def tier_status(world: WorldRecord, state: StateRecord, case: int, k: int) -> int:
    """Return a tier's status as the violator sees it: ``COMING``, ``CALLED``, ``CAME`` or ``WILL_NOT``."""
    if force_arrived(world, state, case, k):
        return CAME
    if state.c_failed[case, k]:
        return WILL_NOT
    return COMING if state.c_status[case, k] == WAITING else CALLED


@compiled
def share_sent_to_fight(world: WorldRecord, state: StateRecord, case: int, k: int) -> float:
    """Return the share of the weight sent at a tier that was sent to fight. Some state must have responded."""
    sent, fighting = 0.0, 0.0
    for i in range(len(world.weight)):
        if acts_apart(world, k, i):
            continue
        sent += world.weight[i] * (state.sent[case, k, i] != DECLINE)
        fighting += world.weight[i] * (state.sent[case, k, i] == FORCE)
    return fighting / sent


@compiled
def _would_count(world: WorldRecord, state: StateRecord, slot: int, sector: int) -> bool:
    """Return whether an incident of fire in a sector would be repeated often enough to count as a breach (R10)."""
    if world.repeated_count <= 1:
        return True
    recorded = state.i_status[slot] != FREE and state.i_active[slot]
    if recorded and state.i_status[slot] != SEEN:
        return True
    earlier = state.ring[sector, world.repeated_count - (1 if recorded else 2)]
    return is_repeated(world.repeated_count, earlier, state.now, world.repeated_window)


@compiled
def _last_hour_to_repeat(world: WorldRecord, state: StateRecord, side: int, slot: int) -> float:
    """Return the hour up to which confirming the violation in a slot would make a side's breaches repeated (R12).

    It is negative if too few came before, or if the violation has been counted already.
    """
    earliest_time = state.breach_times[side, world.repeated_breaches - 2]
    is_counted = state.v_level[slot] > 0 and state.i_status[slot] == CONFIRMED and state.i_active[slot]
    if earliest_time < 0 or is_counted:
        return -1.0
    return (earliest_time + world.repeated_window) / HOUR


@compiled
def _fill_situation(
    world: WorldRecord, state: StateRecord, side: int, sector: int, level: int, value: float, u: float
) -> None:
    """Write a leadership's observation of a sector, its violation there and any open case to ``state.situation``."""
    slot, case = side * world.sectors + sector, case_slot(world, side, sector)
    is_open = state.c_serial[case] > 0
    seen = state.situation[0]
    seen.hours = state.now / HOUR
    seen.sector = sector
    seen.level = level
    seen.value = value
    seen.age = (state.now - state.v_began[slot]) / HOUR if level else 0.0
    seen.clock = (state.now - state.c_clock[case]) / HOUR if is_open else seen.age
    seen.confirmed = is_open
    state.leaders[side].worst_level = state.c_worst_level[case] if is_open else 0
    state.leaders[side].is_repeated_case = is_open and state.c_repeated[case] != 0
    state.leaders[side].repeats_until = _last_hour_to_repeat(world, state, side, slot)
    for k in range(MAX_TIERS):
        seen.tiers[k] = tier_status(world, state, case, k) if is_open else COMING
        if state.leaders[side].has_doctrine and seen.tiers[k] == CAME:
            state.leaders[side].facing[k] = share_sent_to_fight(world, state, case, k)
    seen.ramp = deployed(world, state)
    seen.in_force = in_force(state)
    seen.attention = truce_attention(world, state)
    seen.readiness = state.readiness[side]
    seen.u = u
    seen.attack = (state.now - state.v_reached[slot, 5]) / HOUR if level == 5 else 0.0
    seen.stance = perceived_stance(world, state)
    seen.watched = monitoring_share(world, state)
    seen.at_stake = backing_at_risk(world, state)
    seen.left = days_left(world, state)
    seen.counts = _would_count(world, state, slot, sector)


@compiled
def at_opportunity(
    world: WorldRecord, state: StateRecord, side: int, sector: int, value: float, u: float
) -> int:
    """Ask a leadership whether to use an opportunity. Return the level of violation, or 0 if it complies."""
    _fill_situation(world, state, side, sector, 0, value, u)
    state.leaders[side].tempted_from = math.inf
    state.leaders[side].beside = 0.0
    if state.own[side] and _overridden(state, side, AT_OPPORTUNITY):
        return _side_decides(state, AT_OPPORTUNITY, side)
    if world.by_policy[side]:
        return russia.solved_order(world, state, sector, value)
    if side == RUSSIA:
        return russia.at_opportunity(state.leaders[side], state.situation[0])
    return ukraine.at_opportunity(state.leaders[side], state.situation[0])


@compiled
def at_review(world: WorldRecord, state: StateRecord, side: int, sector: int, value: float, u: float) -> int:
    """Ask a leadership how to continue its violation. Return ``STOP``, ``PERSIST`` or ``ESCALATE``."""
    level = state.v_level[side * world.sectors + sector]
    _fill_situation(world, state, side, sector, level, value, u)
    if state.own[side] and _overridden(state, side, AT_REVIEW):
        return _side_decides(state, AT_REVIEW, side)
    if world.by_policy[side]:
        return russia.solved_answer(world, state, sector, value)
    if side == RUSSIA:
        return russia.at_review(state.leaders[side], state.situation[0])
    return ukraine.at_review(state.leaders[side], state.situation[0])


@compiled
def gives_up(world: WorldRecord, state: StateRecord, side: int, u: float) -> bool:
    """Ask a leadership whether it abandons the cease-fire, and return its decision."""
    seen = state.outlook[0]
    seen.hours = state.now / HOUR
    seen.readiness = state.readiness[side]
    seen.unanswered = state.unanswered if side == UKRAINE else 0.0
    seen.ramp = deployed(world, state)
    seen.in_force = in_force(state)
    seen.u = u
    seen.stance = perceived_stance(world, state)
    seen.left = days_left(world, state)
    if state.own[side] and _overridden(state, side, GIVES_UP):
        return _side_decides(state, GIVES_UP, side) != 0
    if world.by_policy[side]:
        return False
    if side == RUSSIA:
        return russia.gives_up(state.leaders[side], seen)
    return ukraine.gives_up(state.leaders[side], seen)


@compiled
def replies(world: WorldRecord, state: StateRecord, sector: int, severity: float, u: float) -> bool:
    """Ask Ukraine whether it retaliates beyond ordinary return fire, and return its decision."""
    seen = state.reply[0]
    seen.hours = state.now / HOUR
    seen.sector = sector
    seen.assessed_level = state.i_level[sector]
    seen.severity = severity
    seen.own_level = state.v_level[world.sectors + sector]
    seen.standing = standing(world, state)
    seen.ramp = deployed(world, state)
    seen.in_force = in_force(state)
    seen.u = u
    seen.stance = perceived_stance(world, state)
    seen.at_stake = backing_at_risk(world, state)
    if state.own[UKRAINE] and _overridden(state, UKRAINE, REPLIES):
        return _side_decides(state, REPLIES, UKRAINE) != 0
    return ukraine.replies(state.leaders[UKRAINE], seen)


@compiled
def begin_call(state: StateRecord) -> None:
    """Forget what a game set for the previous call of a tier."""
    if state.own[STATES] == SEATED:
        for i in range(len(state.answers)):
            state.answers[i], state.uniforms[i] = state.seated[i], 0.0


@compiled
def _who_answers(state: StateRecord, i: int, question: int) -> int:
    """Return `ASK`, `BUILT_IN`, or the option that a game has set for state `i` in the current call."""
    if state.own[STATES] == SEATED:
        return state.answers[i]
    return ASK if state.own[STATES] and _overridden(state, STATES + i, question) else BUILT_IN


@compiled
def honours(
    world: WorldRecord,
    state: StateRecord,
    i: int,
    tier: int,
    automatic: bool,
    posterior: float,
    severity: float,
    record: float,
    share: float,
    expected_share: float,
    backing: float,
    u: float,
    at_war: bool,
    risk: float,
    force: bool,
) -> bool:
    """Ask state `i` whether it responds, and return its decision. `Call` describes the other arguments."""
    seen = state.call[0]
    seen.hours = state.now / HOUR
    seen.tier = tier
    seen.automatic = automatic
    seen.posterior = posterior
    seen.severity = severity
    seen.record = record
    seen.share = share
    seen.expected_share = expected_share
    seen.backing = backing
    seen.stance = state.stance
    seen.fatigue = state.fatigue
    seen.u = u
    seen.at_war = at_war
    seen.risk = risk
    seen.force = force
    answer = _who_answers(state, i, HONOURS)
    if answer == ASK:
        return ask(HONOURS, i, 0.0, 0.0) != 0.0
    if answer != BUILT_IN:
        return answer != DECLINE
    if state.own[STATES] and state.uniforms[i] > 0.0:
        seen.u = state.uniforms[i]
    return states.honours(state.members[i], seen)


@compiled
def fights(world: WorldRecord, state: StateRecord, i: int, u: float) -> bool:
    """Ask a state that has just agreed to respond whether it sends combat forces. It sees the same call."""
    seen = state.call[0]
    seen.u = u
    answer = _who_answers(state, i, FIGHTS)
    if answer == ASK:
        return ask(FIGHTS, i, 0.0, 0.0) != 0.0
    if answer != BUILT_IN:
        return answer == FORCE and state.members[i].base_leaning > 0.0
    return states.fights(state.members[i], seen)


@compiled
def explain_choice(state: StateRecord, i: int, option: int) -> tuple[float, int]:
    """Return the built-in rule's probability of responding to the last call, and its reasons for an option."""
    return states.chance(state.members[i], state.call[0]), states.reasons(
        state.members[i], state.call[0], option
    )


@compiled
def effort(world: WorldRecord, state: StateRecord, i: int) -> float:
    """Ask a responding state for the share of its full strength that it sends, and return that share."""
    if state.own[STATES] == IN_PYTHON and _overridden(state, STATES + i, EFFORT):
        return ask(EFFORT, i, 0.0, 0.0)
    return states.effort(state.members[i], state.now / HOUR)


@compiled
def learns(world: WorldRecord, state: StateRecord, side: int, k: int, delivered: bool) -> None:
    """Tell a side whether the response of tier `k` arrived in time."""
    if state.own[side] == IN_PYTHON and _overridden(state, side, LEARNS):
        ask(LEARNS, side, k, delivered)
    elif side == RUSSIA:
        russia.learns(state.leaders[side], k, delivered, state.now / HOUR)
    else:
        ukraine.learns(state.leaders[side], k, delivered, state.now / HOUR)


@compiled
def response_due(state: StateRecord, k: int) -> float:
    """Return the chance that Russia's forecast gave to the response of tier `k` that is being judged (R21)."""
    return float(russia.response_due(state.leaders[RUSSIA], k))


@compiled
def learns_force(world: WorldRecord, state: StateRecord, case: int, k: int) -> None:
    """Tell Russia what share of the response that has just arrived at tier `k` was sent to fight (R38)."""
    share = share_sent_to_fight(world, state, case, k)
    russia.learn_force(state.leaders[RUSSIA], state.c_called_for[case, k], k, share, state.now / HOUR)


@compiled
def promised_option(world: WorldRecord, state: StateRecord, i: int, k: int, side: int, kind: int) -> int:
    """Return the option that a doctrine promises of state `i` in the call that it has just answered (R38)."""
    if side != RUSSIA or not state.leaders[RUSSIA].bound_by_doctrine[k, i]:
        return DECLINE
    return states.owes(state.members[i], state.call[0], world.promise[kind], world.k_kinetic[side, k] > 0.0)


@compiled
def sees_shortfall(state: StateRecord, case: int, k: int) -> None:
    """Show Russia, once, which share of the response promised at tier `k` was refused (R38)."""
    if state.c_shortfall[case, k] > 0.0:
        russia.see_doctrine_broken(state.leaders[RUSSIA], state.c_shortfall[case, k], state.now / HOUR)
        state.c_shortfall[case, k] = 0.0


@compiled
def learns_delay(world: WorldRecord, state: StateRecord, side: int, k: int, delay: float) -> None:
    """Tell a side how many hours after the call a force against it arrived; infinite if none came."""
    if state.own[side] == IN_PYTHON and _overridden(state, side, LEARNS_DELAY):
        ask(LEARNS_DELAY, side, k, delay)
    elif side == RUSSIA:
        russia.learns_delay(state.leaders[side], k, delay, state.now / HOUR)
    else:
        ukraine.learns_delay(state.leaders[side], k, delay, state.now / HOUR)


@compiled
def watches(world: WorldRecord, state: StateRecord, k: int, delivered: bool) -> None:
    """Tell Ukraine whether the response of tier `k` against Russia arrived in time."""
    if state.own[UKRAINE] == IN_PYTHON and _overridden(state, UKRAINE, WATCHES):
        ask(WATCHES, UKRAINE, k, delivered)
    else:
        ukraine.watches(state.leaders[UKRAINE], k, delivered, state.now / HOUR)


@compiled
def tires(world: WorldRecord, state: StateRecord, i: int, amount: float) -> None:
    """Increase a state's fatigue after it has sent the share `amount` of its strength."""
    if state.own[STATES] == IN_PYTHON and _overridden(state, STATES + i, TIRES):
        ask(TIRES, i, amount, 0.0)
    else:
        states.tires(state.members[i], amount, state.now / HOUR)


@compiled
def mood_changes(world: WorldRecord, state: StateRecord, i: int, z_common: float, z_own: float) -> None:
    """Pass the weekly random shocks to its political will to state `i`."""
    if state.own[STATES] == IN_PYTHON and _overridden(state, STATES + i, MOOD_CHANGES):
        ask(MOOD_CHANGES, i, z_common, z_own)
    else:
        states.mood_changes(state.members[i], z_common, z_own)
