"""Russia as a solved violator: it does what a policy says that was computed elsewhere and is read as data (R33).

The policy names what its party sees by whole numbers, the same wherever the state comes from. Times are whole ticks
since what they count from. What no longer matters to what follows counts as zero, so that states that are equal for
the decision have one key; the solver tells states apart by these keys alone.

Its arrays are as large as its scenario, so the record of a scenario holds where they lie in memory.
"""

from __future__ import annotations

import zipfile
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.compiled_scenario import RUSSIA, World
from environment.compiler.kernel import carray, compiled, pointer, rule, whole
from environment.errors import BadInput
from environment.parties import STOP
from environment.rules.draws import lasting
from environment.rules.monitoring import is_material
from environment.state import CONFIRMED, FREE, VERIFYING, WAITING, slot_of
from packaging_support.names import former_names

if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)

type Ints = NDArray[np.int64]
type Choices = NDArray[np.int8]

SUFFIX = ".npz"
FIELDS = ("units", "pairs", "orders", "values")
PAIRS = ("state_keys", "state_ids", "node_keys", "node_ids", "seen", "answers")
NUMBERS = ("first", "fatigues", "readinesses")

MIX = 1_000_003
UNKNOWN = -1
"""Answer of a policy that does not know the state."""
COMING, THERE = 1, 2
"""Stages of a tier that was called: on its way, and arrived with whatever comes (`WAITING` comes before)."""

ARRAYS = (
    "state_keys_0", "state_keys_1", "state_ids_0", "state_ids_1", "node_keys_0", "node_keys_1", "node_ids_0",
    "node_ids_1", "seen_0", "seen_1", "answers_0", "answers_1", "index", "orders", "values",
)  # fmt: skip
"""The policy's arrays in the order of their places; then come the numbers of `SIZES`."""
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
    """A policy over two units, each a sector or the line, as arrays."""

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
    """Write a policy to a file that `rules.russia` can name."""
    arrays = {name: getattr(policy, name) for name in FIELDS}
    arrays |= {f"{name}_{i}": getattr(policy, name)[i] for name in PAIRS for i in (0, 1)}
    arrays["numbers"] = np.array([getattr(policy, name) for name in NUMBERS], np.int64)
    np.savez_compressed(path, **arrays)


@lru_cache(maxsize=4)
def load(path: str) -> SolvedPolicy:
    """Read a policy.

    Raises
    ------
    BadInput
        No such file, or one that holds no policy.
    """
    try:
        with np.load(path, allow_pickle=False) as found:
            doubles: dict[str, Any] = {name: (found[f"{name}_0"], found[f"{name}_1"]) for name in PAIRS}
            fields: dict[str, Any] = {name: found[name] for name in FIELDS}
            numbers: dict[str, Any] = dict(zip(NUMBERS, found["numbers"].tolist(), strict=True))
    except (OSError, KeyError, ValueError, zipfile.BadZipFile) as error:
        raise BadInput(
            "rules.russia", path, f"a policy written by ceasefire solve --out DIR ({type(error).__name__})"
        ) from None
    return SolvedPolicy(**fields, **doubles, **numbers)


def latest_hour(world: World) -> int:
    """Ticks after which no tier's hour is still to come."""
    return max([0, *(hours // world.tick for hours in world.tiers.opens[: world.tiers.size])])


# -- how it names what its party sees (R33) -------------------------------------------------------------


@rule("R33")
def mixed(key: int, part: int) -> int:
    """A key with one more whole number in it (a hash; a table of keys is checked for any two that fall together)."""
    found = np.int64(key) * np.int64(MIX) + np.int64(part) + np.int64(1)
    return found ^ (found >> np.int64(29))  # type: ignore[return-value]


@rule("R33")
def sector_key(
    key: int, level: int, attack: int, breach: int, status: int, active: bool, left: int, known: int,
    material: bool, from_breach: bool, in_case: bool, cap: int,
) -> int:  # fmt: skip
    """A key with a sector in it.

    Parameters
    ----------
    key : int
        So far.
    level, attack, breach : int
        Of the violation, 0 for none; ticks since the attack began, and since a level was reached that is a breach.
    status, active, left, known : int
        Of its incident in the ledger; attempts at verification left; ticks since the breach under verification.
    material, from_breach, in_case : bool
        Whether the level is a breach by itself; whether cases count from the breach; whether a case is open.
    cap : int
        Ticks after which no tier's hour is still to come.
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
    """A key with a tier in it: stage, ticks until what was called arrives, points of weight that come, withheld."""
    key = mixed(key, stage)
    key = mixed(key, left if stage == COMING else 0)
    key = mixed(key, committed if stage != WAITING else 0)
    return mixed(key, 1 if withheld else 0)


@rule("R33")
def case_key(key: int, clock: int, awaited: int, quiet: int) -> int:
    """A key with a case in it: its clock, up to the last hour that a tier waits for; ticks until it closes, or -1."""
    return mixed(mixed(key, min(clock, awaited)), quiet + 1)


@rule("R33")
def place_of(keys: Ints, key: int) -> int:
    """Where a key stands in a sorted table, or -1."""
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
    """Index of the value that is nearest."""
    best = 0
    for i in range(1, len(values)):
        if abs(values[i] - value) < abs(values[best] - value):
            best = i
    return best


# -- how it is looked up in the loop ---------------------------------------------------------------------


def places(policy: SolvedPolicy, world: World) -> list[int]:
    """Where a policy's arrays lie, and their sizes; they must be kept alive while the record is used."""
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
def _whole(world: Any, place: int, size: int) -> Any:
    return carray(pointer(world.solved[place]), (size,), dtype=np.int64)


@compiled
def _choice(world: Any, place: int, offset: int) -> int:
    """One of the policy's choices."""
    return np.int64(carray(pointer(world.solved[place]), (offset + 1,), dtype=np.int8)[offset])  # type: ignore[return-value]


@compiled
def _slow(world: Any, state: Any) -> int:
    """Number of the slow state."""
    fatigues, readinesses = world.solved[FATIGUES], world.solved[READINESSES]
    fatigue, ready = 0, 0
    if world.cohesion_fatigue_grain > 0.0:
        fatigue = min(int(round(state.fatigue / world.cohesion_fatigue_grain)), fatigues - 1)
    if world.readiness_grain > 0.0:
        ready = min(int(round(state.readiness[RUSSIA] / world.readiness_grain)), readinesses - 1)
    return (state.stance * fatigues + fatigue) * readinesses + ready


@compiled
def _with_sector(world: Any, state: Any, key: int, sector: int, is_open: bool) -> int:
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
def _with_case(world: Any, state: Any, key: int, case: int, review: bool) -> int:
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
def _key(world: Any, state: Any, unit: int, review: bool) -> int:
    """The number by which the policy knows a unit as it stands (R33)."""
    first = world.solved[FIRST]
    key, found, is_open, case = 0, False, False, 0
    for place in range(2):
        if world.solved[UNIT + place] == unit:
            case = slot_of(world, RUSSIA, first + place)
            found = True
            closes = state.c_quiet[case] != 0 and state.c_quiet_at[case] + world.quiet <= state.now
            is_open = state.c_serial[case] > 0 and (review or not closes)
            key = _with_sector(world, state, key, first + place, is_open)
    if not found:  # where one case covers the line, one unit is without sectors
        return sector_key(0, 0, 0, 0, 0, False, 0, 0, False, False, False, 0)
    return _with_case(world, state, key, case, review) if is_open else key


@compiled
def _state(world: Any, state: Any, unit: int) -> int:
    """Number of the state of a unit without violation, or -1."""
    keys = _whole(world, STATE_KEYS + unit, world.solved[STATES + unit])
    place = place_of(keys, _key(world, state, unit, False))
    return place if place == UNKNOWN else _whole(world, STATE_IDS + unit, world.solved[STATES + unit])[place]


@compiled
def _value(world: Any, place: int, value: float) -> int:
    points = world.solved[POINTS]
    table = carray(pointer(world.solved[VALUES]), (world.solved[OPPORTUNITIES] * points,), dtype=np.float64)
    return nearest(table[place * points : (place + 1) * points], value)


@compiled
def _unknown(state: Any, answer: int) -> int:
    """The answer in a state that the policy does not know."""
    state.unknown += 1
    return answer


@compiled
def solved_order(world: Any, state: Any, sector: int, value: float) -> int:
    """Level to order at an opportunity (R33)."""
    place = sector - world.solved[FIRST]
    a, b = _state(world, state, 0), _state(world, state, 1)
    if a == UNKNOWN or b == UNKNOWN or place < 0 or place >= world.solved[OPPORTUNITIES]:
        return _unknown(state, 0)
    row = _whole(world, INDEX, world.solved[ALL] * world.solved[ALL + 1])[a * world.solved[ALL + 1] + b]
    if row < 0:
        return _unknown(state, 0)
    points, slow = world.solved[POINTS], world.solved[SLOW]
    where = (row * world.solved[OPPORTUNITIES] + place) * points + _value(world, place, value)
    return _choice(world, ORDERS, where * slow + _slow(world, state))


@compiled
def solved_answer(world: Any, state: Any, sector: int, value: float) -> int:
    """Answer at a review (R33)."""
    place = sector - world.solved[FIRST]
    if place < 0 or place >= world.solved[OPPORTUNITIES]:
        return _unknown(state, STOP)
    unit = world.solved[UNIT + place]
    still = _state(world, state, 1 - unit)
    keys = _whole(world, NODE_KEYS + unit, world.solved[NODES + unit])
    node = place_of(keys, _key(world, state, unit, True))
    if node == UNKNOWN or still == UNKNOWN:
        return _unknown(state, STOP)
    review = _whole(world, NODE_IDS + unit, world.solved[NODES + unit])[node]
    width = world.solved[ALL + 1 - unit]
    row = _whole(world, SEEN + unit, (world.solved[NODES + unit]) * width)[review * width + still]
    if row < 0:
        return _unknown(state, STOP)
    points, slow = world.solved[POINTS], world.solved[SLOW]
    return _choice(
        world, ANSWERS + unit, (row * points + _value(world, place, value)) * slow + _slow(world, state)
    )


@whole
def looks_up(worlds: Any, states: Any, review: bool) -> int:
    """What the policy says where things stand as they do, of the opportunity or review that is shown."""
    world, state = worlds[0], states[0]
    seen = state.situation[0]
    if review:
        return solved_answer(world, state, seen.sector, seen.value)
    return solved_order(world, state, seen.sector, seen.value)
