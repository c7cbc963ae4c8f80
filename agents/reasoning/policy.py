"""Store Russia's optimal policy, as computed by the exact solver, and look up its decisions during a run (R33).

A state is identified by an integer hash, which the solver and the simulation compute in the same way. Times are
counted in time steps (ticks). Details that cannot affect the future are set to zero, so equivalent states share a key.

The size of a policy's arrays varies, so the scenario's record stores their memory addresses.
"""

from __future__ import annotations

import zipfile
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.engine.compiled_scenario import RUSSIA, World
from environment.engine.compiler.kernel import carray, compiled, entry_point, pointer, rule
from environment.errors import BadInput
from environment.parties import STOP
from environment.rules.draws import lasting
from environment.rules.monitoring import is_material
from environment.state import CONFIRMED, FREE, VERIFYING, WAITING, case_slot

if TYPE_CHECKING:
    from environment.engine.array_types import Array1
    from environment.engine.record_types import StateRecord, WorldRecord

type Ints = NDArray[np.int64]
type Choices = NDArray[np.int8]

SUFFIX = ".npz"
FIELDS = ("units", "pairs", "orders", "values")
PAIRS = ("state_keys", "state_ids", "node_keys", "node_ids", "seen", "answers")
NUMBERS = ("first", "fatigues", "readinesses")

MIX = 1_000_003
UNKNOWN = -1
"""Result of looking up a state that the solved policy does not cover."""
COMING, THERE = 1, 2
"""Stages of a response tier after it has been called: on its way, and arrived."""

ARRAYS = (
    "state_keys_0", "state_keys_1", "state_ids_0", "state_ids_1", "node_keys_0", "node_keys_1", "node_ids_0",
    "node_ids_1", "seen_0", "seen_1", "answers_0", "answers_1", "index", "orders", "values",
)  # fmt: skip
"""Names of the policy arrays whose addresses are stored in ``world.solved``, followed there by the `SIZES`."""
SIZES = (
    "states_0", "states_1", "nodes_0", "nodes_1", "all_0", "all_1", "points", "slow", "opportunities", "first",
    "fatigues", "readinesses", "latest", "unit_0", "unit_1", "arrives_1", "arrives_2", "arrives_3", "arrives_4",
)  # fmt: skip
PLACES = len(ARRAYS) + len(SIZES)
(
    STATE_KEYS, _, STATE_IDS, _, NODE_KEYS, _, NODE_IDS, _, SEEN, _, ANSWERS, _, INDEX, ORDERS, VALUES,
    STATES, _, NODES, _, ALL, _, POINTS, SLOW, OPPORTUNITIES, FIRST, FATIGUES, READINESSES, LATEST, UNIT, _,
    ARRIVES, _, _, _,
) = range(PLACES)  # fmt: skip


class SolvedPolicy(NamedTuple):
    """Russia's optimal policy as lookup tables. It covers two units, each a sector or the whole line."""

    units: Ints  # (line,): 0 where one case covers both sectors, else the unit of each of the two sectors
    state_keys: tuple[Ints, Ints]  # sorted, of states without violation
    state_ids: tuple[Ints, Ints]
    node_keys: tuple[Ints, Ints]  # sorted, of reviews
    node_ids: tuple[Ints, Ints]
    seen: tuple[Ints, Ints]  # (reviews, states of the other): row of answers
    pairs: Ints  # (states, states): row of orders, where neither is in violation
    answers: tuple[Choices, Choices]  # (rows, M, Z)
    orders: Choices  # (rows, opportunity, M, Z)
    values: NDArray[np.float64]  # (opportunity, M): values of an opportunity, in the sector's own scale
    first: int  # first of the sectors
    fatigues: int
    readinesses: int


def save(policy: SolvedPolicy, path: Path) -> None:
    """Write a solved policy to an ``.npz`` file, which can be given as the setting ``rules.russia``."""
    arrays = {name: getattr(policy, name) for name in FIELDS}
    arrays |= {f"{name}_{i}": getattr(policy, name)[i] for name in PAIRS for i in (0, 1)}
    arrays["numbers"] = np.array([getattr(policy, name) for name in NUMBERS], np.int64)
    np.savez_compressed(path, **arrays)


@lru_cache(maxsize=4)
def load(path: str) -> SolvedPolicy:
    """Read a solved policy from an ``.npz`` file.

    Raises
    ------
    BadInput
        If the file is missing or does not contain a policy.
    """
    try:
        with np.load(path, allow_pickle=False) as archive:
            doubles: dict[str, Any] = {name: (archive[f"{name}_0"], archive[f"{name}_1"]) for name in PAIRS}
            fields: dict[str, Any] = {name: archive[name] for name in FIELDS}
            numbers: dict[str, Any] = dict(zip(NUMBERS, archive["numbers"].tolist(), strict=True))
    except (OSError, KeyError, ValueError, zipfile.BadZipFile) as error:
        raise BadInput(
            "rules.russia", path, f"a policy written by ceasefire solve --out DIR ({type(error).__name__})"
        ) from None
    return SolvedPolicy(**fields, **doubles, **numbers)


def latest_hour(world: World) -> int:
    """Return the latest opening time of any response tier, in time steps since the breach."""
    return max([0, *(hours // world.tick for hours in world.tiers.opens[: world.tiers.size])])


@rule("R33")
def mixed(key: int, part: int) -> int:
    """Mix an integer into a hash key and return the new key. The solver checks its keys for collisions."""
    hashed = np.int64(key) * np.int64(MIX) + np.int64(part) + np.int64(1)
    return hashed ^ (hashed >> np.int64(29))  # type: ignore[return-value]


@rule("R33")
def sector_key(
    key: int, level: int, attack: int, breach: int, status: int, active: bool, left: int, known: int,
    material: bool, from_breach: bool, in_case: bool, cap: int,
) -> int:  # fmt: skip
    """Mix the state of one sector into a policy's hash key, and return the new key.

    Parameters
    ----------
    key : int
        The key so far.
    level, attack, breach : int
        The violation's level (0 for none), and the ticks since it became a major attack and since it became a breach.
    status, active, left, known : int
        The incident's status in the evidence record, whether it continues, the verification attempts left, and the
        ticks since the breach under verification began.
    material, from_breach, in_case : bool
        Whether the level is a breach by itself, whether deadlines count from the breach, and whether a case is open.
    cap : int
        Latest opening time of any tier, in ticks. Longer durations are equivalent.
    """
    if status == CONFIRMED and not active and not in_case:
        status = FREE
    if status == FREE:
        active = False
    answered = status == CONFIRMED and active
    counts = level > 0 and material and from_breach and not answered
    verifying = status == VERIFYING
    key = mixed(key, level)
    key = mixed(key, attack if level == 5 else 0)
    key = mixed(key, min(breach, cap) if counts else 0)
    key = mixed(key, status * 2 + (1 if active else 0))
    key = mixed(key, left if verifying else 0)
    return mixed(key, min(known, cap) if verifying and from_breach and not in_case else 0)


@rule("R33")
def tier_key(key: int, stage: int, left: int, committed: int, withheld: bool) -> int:
    """Mix a tier's stage, time to arrival, committed weight and withheld action into a policy's hash key."""
    key = mixed(key, stage)
    key = mixed(key, left if stage == COMING else 0)
    key = mixed(key, committed if stage != WAITING else 0)
    return mixed(key, 1 if withheld else 0)


@rule("R33")
def case_key(key: int, clock: int, awaited: int, quiet: int) -> int:
    """Mix a case's clock, capped at `awaited`, and the time until it closes (or -1) into a policy's hash key."""
    return mixed(mixed(key, min(clock, awaited)), quiet + 1)


@rule("R33")
def place_of(keys: Array1[int], key: int) -> int:
    """Return the index of a key in a sorted array by binary search, or -1 if it is missing."""
    low, high = 0, len(keys)
    while low < high:
        middle = (low + high) // 2
        if keys[middle] < key:
            low = middle + 1
        else:
            high = middle
    if low < len(keys) and keys[low] == key:
        return low
    return UNKNOWN


@rule("R33")
def nearest(values: NDArray[np.float64], value: float) -> int:
    """Return the index of the array element that is closest to `value`."""
    best = 0
    for i in range(1, len(values)):
        if abs(values[i] - value) < abs(values[best] - value):
            best = i
    return best


def places(policy: SolvedPolicy, world: World) -> list[int]:
    """Return the memory addresses and sizes of a policy's arrays. The caller must keep the arrays alive."""
    arrays: list[Any] = [
        *policy.state_keys, *policy.state_ids, *policy.node_keys, *policy.node_ids, *policy.seen, *policy.answers,
        policy.pairs, policy.orders, policy.values,
    ]  # fmt: skip
    states, nodes = policy.state_keys, policy.node_keys
    _, opportunities, points, slow = policy.orders.shape
    least = [
        world.delay(k, world.tiers.called[RUSSIA][k][0])[0] if k < world.tiers.size else 0.0 for k in range(4)
    ]
    sizes = [
        len(states[0]), len(states[1]), len(nodes[0]), len(nodes[1]), *policy.pairs.shape, points, slow, opportunities,
        policy.first, policy.fatigues, policy.readinesses, latest_hour(world), *policy.units.tolist(),
        *(lasting(hours, world.tick) for hours in least),
    ]  # fmt: skip
    return [array.ctypes.data for array in arrays] + [int(n) for n in sizes]


@compiled
def _integers(world: WorldRecord, place: int, size: int) -> Array1[int]:
    """Return a view of one of the solved policy's integer arrays."""
    array: Array1[int] = carray(pointer(world.solved[place]), (size,), dtype=np.int64)
    return array


@compiled
def _choice(world: WorldRecord, place: int, offset: int) -> int:
    """Return the decision at a flat index in one of the solved policy's decision tables."""
    return np.int64(carray(pointer(world.solved[place]), (offset + 1,), dtype=np.int8)[offset])  # type: ignore[return-value]


@compiled
def _slow_state(world: WorldRecord, state: StateRecord) -> int:
    """Return the solved policy's index for the current US stance, coalition fatigue and Russian readiness."""
    fatigues, readinesses = world.solved[FATIGUES], world.solved[READINESSES]
    fatigue, ready = 0, 0
    if world.cohesion_fatigue_grain > 0.0:
        fatigue = min(int(round(state.fatigue / world.cohesion_fatigue_grain)), fatigues - 1)
    if world.readiness_grain > 0.0:
        ready = min(int(round(state.readiness[RUSSIA] / world.readiness_grain)), readinesses - 1)
    return (state.stance * fatigues + fatigue) * readinesses + ready


@compiled
def _with_sector(world: WorldRecord, state: StateRecord, key: int, sector: int, is_open: bool) -> int:
    level, began, material = state.v_level[sector], -1, False
    for k in range(1, level + 1):
        material = is_material(world.level_severity[k], world.materiality)
        if material and began < 0 and state.v_reached[sector, k] >= 0:
            began = state.v_reached[sector, k]
    attack = (state.now - state.v_reached[sector, 5]) // world.tick if level == 5 else 0
    breach = (state.now - began) // world.tick if began >= 0 else 0
    return sector_key(
        key, level, attack, breach, state.i_status[sector], state.i_active[sector] != 0,
        state.i_allowed[sector] - state.i_attempts[sector], (state.now - state.i_began[sector]) // world.tick, material,
        world.clock_from_breach != 0, is_open, world.solved[LATEST],
    )  # fmt: skip


@compiled
def _with_case(world: WorldRecord, state: StateRecord, key: int, case: int, review: bool) -> int:
    awaited = 0
    for k in range(world.tiers):
        waits = state.c_status[case, k] == WAITING
        arrives = state.c_opened_at[case, k] + world.solved[ARRIVES + k]
        left = 0 if waits else max(0, (arrives - state.now) // world.tick)
        stage = WAITING
        if not waits:
            stage = COMING if left > 0 and state.c_committed[case, k] > 0.0 else THERE
        key = tier_key(key, stage, left, int(state.c_committed[case, k]), state.c_withheld[case, k] != 0)
        if waits:
            awaited = max(awaited, world.k_opens[k] // world.tick)
    quiet = (state.c_quiet_at[case] + world.quiet - state.now) // world.tick if state.c_quiet[case] else -1
    key = case_key(key, (state.now - state.c_clock[case]) // world.tick, awaited, quiet)
    if review:
        for k in range(world.tiers):
            if state.c_delivered_at[case, k] == state.now:
                key = mixed(key, k)
    return key


@compiled
def _key(world: WorldRecord, state: StateRecord, unit: int, review: bool) -> int:
    """Return the hash key of the current state of a unit, which is a sector or the whole line (R33)."""
    first = world.solved[FIRST]
    key, has_sector, is_open, case = 0, False, False, 0
    for place in range(2):
        if world.solved[UNIT + place] == unit:
            case = case_slot(world, RUSSIA, first + place)
            has_sector = True
            closes = state.c_quiet[case] != 0 and state.c_quiet_at[case] + world.quiet <= state.now
            is_open = state.c_serial[case] > 0 and (review or not closes)
            key = _with_sector(world, state, key, first + place, is_open)
    if not has_sector:  # where one case covers the line, one unit is without sectors
        return sector_key(0, 0, 0, 0, 0, False, 0, 0, False, False, False, 0)
    return _with_case(world, state, key, case, review) if is_open else key


@compiled
def _state(world: WorldRecord, state: StateRecord, unit: int) -> int:
    """Return the solved policy's index for the state of a unit with no violation, or -1 if it is not covered."""
    keys = _integers(world, STATE_KEYS + unit, world.solved[STATES + unit])
    place = place_of(keys, _key(world, state, unit, False))
    return (
        place if place == UNKNOWN else _integers(world, STATE_IDS + unit, world.solved[STATES + unit])[place]
    )


@compiled
def _value(world: WorldRecord, place: int, value: float) -> int:
    points = world.solved[POINTS]
    table = carray(pointer(world.solved[VALUES]), (world.solved[OPPORTUNITIES] * points,), dtype=np.float64)
    return nearest(table[place * points : (place + 1) * points], value)


@compiled
def _unknown(state: StateRecord, answer: int) -> int:
    """Count a state that the solved policy does not cover, and return the fallback decision `answer`."""
    state.unknown += 1
    return answer


@compiled
def solved_order(world: WorldRecord, state: StateRecord, sector: int, value: float) -> int:
    """Return the violation level that the solved policy orders at an opportunity, or 0 to comply (R33)."""
    place = sector - world.solved[FIRST]
    a, b = _state(world, state, 0), _state(world, state, 1)
    if a == UNKNOWN or b == UNKNOWN or place < 0 or place >= world.solved[OPPORTUNITIES]:
        return _unknown(state, 0)
    row = _integers(world, INDEX, world.solved[ALL] * world.solved[ALL + 1])[a * world.solved[ALL + 1] + b]
    if row < 0:
        return _unknown(state, 0)
    points, slow = world.solved[POINTS], world.solved[SLOW]
    where = (row * world.solved[OPPORTUNITIES] + place) * points + _value(world, place, value)
    return _choice(world, ORDERS, where * slow + _slow_state(world, state))


@compiled
def solved_answer(world: WorldRecord, state: StateRecord, sector: int, value: float) -> int:
    """Return whether the solved policy stops, continues or escalates an ongoing violation (R33)."""
    place = sector - world.solved[FIRST]
    if place < 0 or place >= world.solved[OPPORTUNITIES]:
        return _unknown(state, STOP)
    unit = world.solved[UNIT + place]
    still = _state(world, state, 1 - unit)
    keys = _integers(world, NODE_KEYS + unit, world.solved[NODES + unit])
    node = place_of(keys, _key(world, state, unit, True))
    if node == UNKNOWN or still == UNKNOWN:
        return _unknown(state, STOP)
    review = _integers(world, NODE_IDS + unit, world.solved[NODES + unit])[node]
    width = world.solved[ALL + 1 - unit]
    row = _integers(world, SEEN + unit, (world.solved[NODES + unit]) * width)[review * width + still]
    if row < 0:
        return _unknown(state, STOP)
    points, slow = world.solved[POINTS], world.solved[SLOW]
    return _choice(
        world, ANSWERS + unit, (row * points + _value(world, place, value)) * slow + _slow_state(world, state)
    )


@entry_point
def look_up_decision(worlds: Array1[WorldRecord], states: Array1[StateRecord], review: bool) -> int:
    """Return the solved policy's decision for the opportunity or review in ``state.situation``."""
    world, state = worlds[0], states[0]
    seen = state.situation[0]
    if review:
        return solved_answer(world, state, seen.sector, seen.value)
    return solved_order(world, state, seen.sector, seen.value)
