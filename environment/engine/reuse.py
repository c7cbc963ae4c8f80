"""Reuse the parts of a compiled scenario that a new parameter set leaves unchanged.

Consecutive parameter sets of one scenario differ in a few values. A function decorated with `reused` records what it
reads from the `World`, and runs again only if one of those objects was replaced. No list of dependencies is kept by
hand. Objects are compared by identity, which is fast and never confuses 1 with 1.0, or 0.0 with -0.0.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping
from functools import wraps
from operator import is_, itemgetter
from types import MethodType, SimpleNamespace
from typing import Any, NamedTuple, cast

type Memo = dict[Hashable, Any]
"""A cache shared by the `World` objects of one scenario's parameter sets. Start with an empty dictionary."""
type Reads = dict[str, dict[str, Any]]
"""Values that were read, by the world's attribute that contains them ("" for the world itself) and by name."""


class _Call(NamedTuple):
    """The inputs of a call, the attributes that it set and its result."""

    args: tuple[Any, ...]  # kept alive, so that their ids stay unique
    reads: list[tuple[str, Any, tuple[Any, ...]]]  # table, getter and values
    writes: dict[str, Any]
    result: Any


def reused[F: Callable[..., Any]](function: F) -> F:
    """Decorate a function of a world so that it runs again only when something that it read has changed.

    The function must depend only on its arguments and on constants, and nobody may modify its result. It may set
    attributes of the world. The last call is kept for each combination of further arguments, which must be long-lived
    objects such as a side or a name. If the world's ``memo`` is None, the function always runs.
    """

    @wraps(function)
    def reuse(world: Any, *args: Any) -> Any:
        if world.memo is None:
            return function(world, *args)
        key = (function, *map(id, args))
        call: _Call | None = world.memo.get(key)
        if call is not None and _unchanged(vars(world), call):
            vars(world).update(call.writes)
            return call.result
        reads: Reads = {}
        writes: dict[str, Any] = {}
        result = function(_WorldRecorder(world, reads, writes), *args)
        # A getter of a single name would not return a tuple, so the first name is repeated at the end.
        checks = [
            (name, itemgetter(*seen, next(iter(seen))), tuple(seen.values()))
            for name, seen in reads.items()
            if seen
        ]
        world.memo[key] = _Call(args, checks, writes, result)
        return result

    return cast(F, reuse)


def _unchanged(attributes: Mapping[str, Any], call: _Call) -> bool:
    for name, getter, values in call.reads:
        table = attributes[name] if name else attributes
        if type(table) is SimpleNamespace:
            table = vars(table)
        if not all(map(is_, getter(table), values)):
            return False
    return True


class _TableRecorder:
    """A mapping or a namespace that records the entries that are read. It cannot be iterated."""

    __slots__ = ("_seen", "_table")
    __iter__ = None

    def __init__(self, table: Mapping[str, Any], seen: dict[str, Any]) -> None:
        self._table, self._seen = table, seen

    def __getitem__(self, name: str) -> Any:
        value = self._seen[name] = self._table[name]
        return value

    __getattr__ = __getitem__


class _WorldRecorder:
    """A proxy for a `World` that records which attributes are read and set."""

    __slots__ = ("_parts",)
    memo = None  # nested calls run in full, so that their reads are recorded too

    def __init__(self, world: Any, reads: Reads, writes: dict[str, Any]) -> None:
        object.__setattr__(self, "_parts", (world, reads, writes))

    def __setattr__(self, name: str, value: Any) -> None:
        world, _, writes = self._parts
        vars(world)[name] = writes[name] = value

    def __getattr__(self, name: str) -> Any:
        world, reads, writes = self._parts
        if name in writes:
            return writes[name]
        if name not in vars(world):
            return MethodType(getattr(type(world), name), self)
        value = vars(world)[name]
        table = vars(value) if type(value) is SimpleNamespace else value
        if isinstance(table, dict):
            return _TableRecorder(table, reads.setdefault(name, {}))
        reads.setdefault("", {})[name] = value
        return value
