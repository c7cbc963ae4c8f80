"""Pack a scenario and the state of a run into the NumPy records that the compiled event loop uses.

The layout is derived from the declarations of the state, the outcomes and the parties. `environment.events` explains
the fields' prefixes, and `environment.engine.record_types` lists every field with its type.
"""

from __future__ import annotations

import struct
from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import MISSING, Field, fields
from functools import cache, lru_cache
from itertools import compress
from operator import is_not
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.engine.compiled_scenario import ANSWERS, MAX_TIERS, RUSSIA, UKRAINE, Packed, World
from environment.engine.monitored import seen_sums
from environment.engine.questions import QUESTION, seat_fields
from environment.engine.registry import CAST
from environment.engine.reuse import Memo, reused
from environment.engine.what_ifs import NOT_SET, STANCE, WITHDRAWAL, Change, Period, first_period, periods
from environment.events.changes import FIX_STANCE, LOG, NO_CHANGES, REVISE, STEP, WRITE
from environment.log import FIRST_STATE, STANCES, Event
from environment.outcomes import Totals
from environment.parameters import schema
from environment.rules.draws import DAY
from environment.state import BLANKS, RING, Cases, Incidents, State, Violations

ENTRY = np.dtype([("time", "i8"), ("order", "i8"), ("mark", "i8"), ("detail", "i8"), ("next", "i8")])
"""Data type of a queued event: time, packed sort key, version, extra value, and index of the next event of its day."""
ROW = np.dtype(
    [(name, "i8") for name in ("time", "event", "actor", "sector", "level", "case", "clock", "tier")]
    + [("clause", "i8"), ("evidence", "i8"), ("x", "f8"), ("y", "f8"), ("z", "f8")]
)
"""Data type of a row of the event log, with the fields of `environment.log.Row`."""


WORDS: dict[str, tuple[str, ...]] = {
    "us_initial_stance": ("disengaged", "conditional", "committed"),
    "ladder_arm": ("opportunities", "reviews", "full"),
    **dict.fromkeys(("doctrine_lesser", "doctrine_major"), (*ANSWERS, "none")),
    **dict.fromkeys(("conduct_lesser", "conduct_major"), (*ANSWERS, "each", "promised")),
}
"""Allowed values of the text parameters. A record stores the index of the value."""
NOT_NUMBERS = frozenset(
    {"p", "values", "framework", "memo", "tiers", "reliability", "ladder", "level", "what_ifs"}
)


type Rows = Sequence[Mapping[str, Any]]

INT, FLOAT = np.dtype("i8"), np.dtype("f8")
STORED_AS = {"b": INT, "i": INT, "f": FLOAT}
"""Data type of a record field, by the NumPy kind code of its values. Booleans are stored as integers."""


def records(rows: Rows, memo: Memo | None = None, name: Hashable = None) -> NDArray[np.void]:
    """Convert dictionaries to a structured array, inferring the type and shape of each field from its values.

    Parameters
    ----------
    rows
        One dictionary for each record, all with the same keys.
    memo, name
        Optional cache and cache key. Later calls copy the cached array and overwrite only the changed values.
    """
    if memo is not None and (records, name) in memo:
        patched = _patched(memo[records, name], rows)
        if patched is not None:
            return patched
    columns = {field: _stacked([row[field] for row in rows]) for field in rows[0]}
    layout = [(field, STORED_AS.get(c.dtype.kind, c.dtype), c.shape[1:]) for field, c in columns.items()]
    array = np.zeros(len(rows), _record_dtype(tuple(layout)))
    for field, column in columns.items():
        array[field] = column
    if memo is not None:
        assert array.dtype.fields is not None
        places = [(array.dtype.fields[field][1], kind, shape) for field, kind, shape in layout]
        memo[records, name] = _Template(rows, array.tobytes(), array.dtype, places)
    return array


def _stacked(values: list[Any]) -> NDArray[Any]:
    """Stack values into one array. Records keep their dtype object, because comparing copies of a dtype is slow."""
    kind = getattr(values[0], "dtype", None)
    return np.asarray(values, kind if kind is not None and kind.names else None)


@lru_cache(maxsize=64)
def _record_dtype(layout: tuple[tuple[Any, ...], ...]) -> np.dtype[np.void]:
    return np.dtype(list(layout), align=True)


class _Template(NamedTuple):
    """A cached structured array: its source rows, its bytes, and the offset, type and shape of each field."""

    rows: Rows
    data: bytes
    dtype: np.dtype[np.void]
    places: list[tuple[Any, ...]]


def _patched(template: _Template, rows: Rows) -> NDArray[np.void] | None:
    """Return a copy of a cached structured array with new values, or None if they need a different layout."""
    if len(rows) != len(template.rows):
        return None
    data = bytearray(template.data)
    view = memoryview(data)
    for number, (row, old) in enumerate(zip(rows, template.rows, strict=True)):
        if row is old:
            continue
        if not tuple(row) == tuple(old) == template.dtype.names:
            return None
        start, changed = number * template.dtype.itemsize, map(is_not, row.values(), old.values())
        for value, (offset, kind, shape) in compress(
            zip(row.values(), template.places, strict=True), changed
        ):
            if type(value) is float and kind is FLOAT and not shape:
                struct.pack_into("d", data, start + offset, value)
                continue
            array = np.asarray(value)
            if STORED_AS.get(array.dtype.kind, array.dtype) is not kind or array.shape != shape:
                return None
            new = np.frombuffer(np.ascontiguousarray(array, kind), np.uint8).data
            view[start + offset : start + offset + len(new)] = new
    return np.frombuffer(data, template.dtype)


def pack(world: World, promised: Any) -> Packed:
    """Return a scenario as the records that the compiled loop reads.

    `promised` holds the tiers' delivery probabilities against Russia and against Ukraine.
    """
    numbers = vars(world.p).copy()
    for name in _rule_names(world):
        del numbers[name]
    numbers |= {name: words.index(numbers[name]) for name, words in WORDS.items()}
    numbers |= {name: value for name, value in vars(world).items() if name not in NOT_NUMBERS}
    numbers |= {f"level_{name}": column for name, column in world.ladder.items()}
    numbers |= _tiers(world)
    numbers |= _seen(world)
    for kind in CAST.values():
        numbers |= kind.shared(world)
    parties = _parties(world, believed_world(world), promised)
    packed = Packed(records([numbers], world.memo), parties)
    return packed._replace(changes=_steps(world, promised, packed)) if world.what_ifs.changes else packed


def believed_world(world: World) -> World:
    """Return a scenario as Russia and Ukraine see it at the start; the scenario itself if they know the truth."""
    if world.p.beliefs_reliability == NOT_SET:
        return world
    memo = None if world.memo is None else world.memo.setdefault(believed_world, {})
    return World(world.framework, first_period(world.values).public, memo)


def _parties(actual: World, public: World, promised: Any) -> dict[str, NDArray[np.void]]:
    """Return the records of the parties by table. Only the states know of changes that are not public."""
    tables: dict[str, list[dict[str, Any]]] = {}
    for role, kind in CAST.items():
        known = kind.known(actual if role == "states" else public, promised)
        tables.setdefault(kind.table, []).extend(known)
    return {table: records(rows, public.memo, table) for table, rows in tables.items()}


def _steps(world: World, promised: Any, packed: Packed) -> NDArray[np.void]:
    """Return the steps that apply the scheduled changes: log entries, and 8-byte writes into the parties' records."""
    parts: list[NDArray[np.void]] = []
    before = packed.parties
    for number, period in enumerate(periods(world.values)):
        fresh: tuple[Any, Memo, Memo] = tuple(side.later[number] for side in promised), {}, {}
        kept = fresh if world.memo is None else world.memo.setdefault((_steps, id(promised), number), fresh)
        odds, public_memo, actual_memo = kept
        public = World(world.framework, period.public, None if world.memo is None else public_memo)
        actual = public
        if period.actual is not period.public:
            actual = World(world.framework, period.actual, None if world.memo is None else actual_memo)
        after = _parties(actual, public, odds)
        parts += _period_steps(world, packed, period, before, after)
        before = after
    return np.concatenate([*parts, NO_CHANGES])


def continued_steps(
    world: World, packed: Packed, done: NDArray[np.void], coming: Sequence[Period], promised: Sequence[Any]
) -> NDArray[np.void]:
    """Return the steps that a run has `done`, followed by those of new periods with their delivery probabilities."""
    state, writes = blank_state(packed), done[done["action"] == WRITE][::-1]
    places, latest = np.unique(writes["place"], return_index=True)
    state.view(np.int64)[places] = writes["word"][latest]
    parts, before = [done], {table: state[table][0] for table in packed.parties}
    for period, odds in zip(coming, promised, strict=True):
        after = _parties(World(world.framework, period.actual), World(world.framework, period.public), odds)
        parts += _period_steps(world, packed, period, before, after)
        before = after
    return np.concatenate([*parts, NO_CHANGES])


def _period_steps(
    world: World, packed: Packed, period: Period, before: Mapping[str, Any], after: Mapping[str, Any]
) -> Iterator[NDArray[np.void]]:
    """Yield the steps that begin a period, given the parties' initial records without and with its changes."""
    places: Any = _state_layout(packed)[0].fields
    time = round(period.day * DAY)
    for table, known in after.items():
        words, old = np.frombuffer(known, np.int64), np.frombuffer(before[table], np.int64)
        changed = np.flatnonzero(words != old)
        writes = np.zeros(len(changed), STEP)
        writes["time"], writes["action"], writes["word"] = time, WRITE, words[changed]
        writes["place"], writes["before"] = places[table][1] // 8 + changed, old[changed]
        yield writes
    others = [step for change in period.changes for step in _log_steps(world, change)]
    others.append((REVISE, 0, 0, 0.0, 0.0))
    yield np.array([(time, *step[:3], 0, *step[3:]) for step in others], STEP)


def _log_steps(world: World, change: Change) -> Iterator[tuple[int, int, int, float, float]]:
    """Yield the steps that log a scheduled change and fix the US stance, each as (action, place, word, x, y)."""
    first = FIRST_STATE + change.states[0]
    if change.kind == STANCE:
        stance = STANCES.index(str(change.value))
        yield LOG, first, Event.STANCE_FIXED, stance, 0.0
        yield FIX_STANCE, 0, stance, 0.0, 0.0
    elif change.kind == WITHDRAWAL:
        yield LOG, first, Event.STATE_WITHDRAWS, 0.0, 0.0
        if world.usa in change.states:
            yield FIX_STANCE, 0, STANCES.index("disengaged"), 0.0, 0.0
    else:
        actors = [first if len(change.states) == 1 else -1]  # -1: the whole coalition
        if len(change.states) > 1 and world.usa in change.states:
            actors.append(FIRST_STATE + world.usa)
        for actor in actors:
            yield LOG, actor, Event.RELIABILITY_CHANGES, float(change.value), change.public


def rebind(record: NDArray[np.void], world: World) -> None:
    """Refresh the memory addresses that parties store in the scenario's record, after a model is unpickled."""
    for kind in CAST.values():
        for name, value in kind.shared(world).items():
            record[name] = value


@reused
def _rule_names(world: World) -> list[str]:
    """Return the names in `World.p` of the parameters that choose decision rules, which no record holds."""
    return [key.replace(".", "_") for key in schema() if key.startswith("rules.")]


@reused
def _seen(world: World) -> dict[str, Any]:
    missed, sums = zip(*(seen_sums(min(1.0, coverage)) for coverage in world.coverage), strict=True)
    return {"seen_by_missed": missed, "seen_sums": sums}


@reused
def _tiers(world: World) -> dict[str, Any]:
    tiers, states, every = world.tiers, range(len(world.weight)), range(MAX_TIERS)
    columns = {
        f"k_{name}": value
        for name, value in vars(tiers).items()
        if name not in ("size", "called", "preagreed")
    }
    called = np.zeros((2, MAX_TIERS, len(states)), np.int64)
    size = np.zeros((2, MAX_TIERS), np.int64)
    for side in (RUSSIA, UKRAINE):
        for k in range(tiers.size):
            who = tiers.called[side][k]
            size[side, k], called[side, k, : len(who)] = len(who), who
    delays = np.array([[world.delay(k, i) for i in states] for k in every])
    columns |= {"k_called": called, "k_size": size, "tiers": tiers.size}
    return columns | {"delay_least": delays[:, :, 0], "delay_mean": delays[:, :, 1]}


def _slots(prefix: str, kind: type, count: int) -> Iterator[tuple[Any, ...]]:
    for field in fields(kind):
        blank = BLANKS[str(field.type)]()
        inner = (len(blank),) if isinstance(blank, list) else ()
        first = blank[0] if isinstance(blank, list) else blank
        yield f"{prefix}{field.name}", "f8" if isinstance(first, float) else "i8", (count, *inner)


def _fields_with_defaults(kind: type) -> Iterator[Field[Any]]:
    """Yield the fields of a dataclass that have a default value or a default factory."""
    for field in fields(kind):
        if field.default is not MISSING or field.default_factory is not MISSING:
            yield field


def _default(field: Field[Any]) -> Any:
    return field.default if field.default_factory is MISSING else field.default_factory()


def _scalars(prefix: str, kind: type) -> Iterator[tuple[Any, ...]]:
    for field in _fields_with_defaults(kind):
        yield f"{prefix}{field.name}", "f8" if "float" in str(field.type) else "i8", np.shape(_default(field))


def _result() -> Iterator[tuple[Any, ...]]:
    yield from ((name, "i8") for name in ("now", "ending", "fault", "events"))
    yield from _scalars("t_", Totals)


@cache
def result_dtype() -> np.dtype[np.void]:
    """Return the data type of a run's result: its ending and totals, which are the first fields of its state."""
    return np.dtype(list(_result()), align=True)


type Tables = tuple[tuple[str, np.dtype[np.void], tuple[int, ...]], ...]
"""Name, data type and shape of each array of party records in the state."""


def _state_dtype(sectors: int, states: int, tables: Tables, reset: frozenset[str]) -> np.dtype[np.void]:
    """Return the data type of a run's state. The party tables in `reset` reinitialise themselves in each run."""
    cases = 2 * (sectors + 1)
    rows = 256 + cases * MAX_TIERS * (states + 7)
    layout: list[tuple[Any, ...]] = [
        *_result(),
        *((name, "i8") for name in ("settled", "key0", "key1", "replication", "logs")),
        *((name, "i8") for name in ("sequence", "new", "noted")),
        *((name, "i8") for name in ("size", "free", "waiting", "day", "logged")),
        *_slots("v_", Violations, 2 * sectors),
        *_slots("i_", Incidents, 4 * sectors),
        *_slots("c_", Cases, cases),
        *_scalars("", State),
        ("background", "f8", (sectors,)),
        ("observed", "f8", (sectors,)),
        ("fire_words", "i8", (4, sectors)),
        ("fire_count", "i8", (2 * sectors,)),
        *((f"fire_{name}", "f8", (2 * sectors,)) for name in ("mean", "uniform", "term", "total")),
        *((name, "f8", (states + states % 2,)) for name in ("shock_uniforms", "shocks")),
        ("seen_events", "i8", (2, sectors)),
        ("true_events", "i8", (2, sectors)),
        ("jammed", "i8", (sectors,)),
        ("week", "i8", (7,)),
        ("ring", "i8", (sectors, RING)),
        ("breach_times", "i8", (2, RING)),
        ("willing", "i8", (states,)),
        ("fighters", "i8", (states,)),  # parallel to `willing`: 1 if the state sends combat forces
        ("unknown", "i8"),
        *(table for table in tables if table[0] not in reset),
        ("adds", ENTRY, (rows,)),  # this field and all later ones are not reset between the runs of a batch
        # The option of each state that responded; cleared when a tier opens.
        ("sent", "i8", (cases, MAX_TIERS, states)),
        # For the states in `sent`: ms at which the response was sent, or -1 once it has arrived.
        ("on_way_since", "i8", (cases, MAX_TIERS, states)),
        ("rows", ROW, (rows + cases * MAX_TIERS * states,)),  # each state's decision takes two rows
        *(table for table in tables if table[0] in reset),
        *QUESTION,
        *seat_fields(states),
    ]
    return np.dtype(layout, align=True)


def blank_state(packed: Packed, copies: int = 1, clear_log: bool = True) -> NDArray[np.void]:
    """Return an array of run states with all fields and party records at their initial values.

    Without `clear_log`, the buffer ``rows`` has arbitrary content. It is half of the state, and runs write each row
    before they read it.
    """
    dtype, start = _state_layout(packed)
    places: Any = dtype.fields
    log_start = places["rows"][1]
    question_start = places[QUESTION[0][0]][1]  # only the log and party records lie between the two
    raw = np.empty((copies, dtype.itemsize), np.uint8)  # bytes are copied much faster than fields
    raw[:, : question_start if clear_log else log_start] = 0
    raw[:, question_start:] = 0
    raw[:, : len(start)] = start
    for table, known in packed.parties.items():
        offset = places[table][1]
        raw[:, offset : offset + known.nbytes] = np.frombuffer(known, np.uint8)
    return np.frombuffer(raw, dtype)


def _state_layout(packed: Packed) -> tuple[np.dtype[np.void], NDArray[np.uint8]]:
    tables = tuple((table, known.dtype, known.shape) for table, known in packed.parties.items())
    reset = frozenset(kind.table for kind in CAST.values() if hasattr(kind, "at_start"))
    return _declared_state(int(packed.world["sectors"][0]), len(packed.members), tables, reset)


@lru_cache(maxsize=8)
def _declared_state(
    sectors: int, states: int, tables: Tables, reset: frozenset[str]
) -> tuple[np.dtype[np.void], NDArray[np.uint8]]:
    """Return the data type of a run's state and its initial bytes, without party records or trailing zeros."""
    blank = np.zeros(1, _state_dtype(sectors, states, tables, reset))
    slotted: tuple[tuple[str, type], ...] = (("v_", Violations), ("i_", Incidents), ("c_", Cases))
    for prefix, kind in slotted:
        for field in fields(kind):
            blank[f"{prefix}{field.name}"] = BLANKS[str(field.type)]()
    started: tuple[tuple[str, type], ...] = (("t_", Totals), ("", State))
    for prefix, kind in started:
        for field in _fields_with_defaults(kind):
            blank[f"{prefix}{field.name}"] = _default(field)
    blank["ring"] = blank["breach_times"] = blank["ending"] = -1
    return blank.dtype, np.frombuffer(blank.tobytes().rstrip(b"\0"), np.uint8)


def totals(state: Any) -> Totals:
    """Return the running totals in a state or result record as a `Totals` object."""
    return Totals(**{name[2:]: state[name].tolist() for name in state.dtype.names if name.startswith("t_")})
