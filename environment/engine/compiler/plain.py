"""Run the event loop as ordinary Python, emulating Numba's records and arithmetic.

Records are read and written in place, in the memory of their NumPy arrays. Mesa agents, the web app and debuggers
therefore see the same values as with the compiled loop.
"""

from __future__ import annotations
import __future__

import ast
import ctypes
import math
from collections.abc import Callable
from functools import cache, wraps
from pathlib import Path
from types import FunctionType, SimpleNamespace
from typing import Any

import numpy as np

FORMATS = {"i8": "q", "f8": "d", "b1": "?"}
"""Maps NumPy type codes to `memoryview` format characters."""


class Grid:
    """A multidimensional view of numbers. A full index gives one number, and a partial index gives a sub-array."""

    __slots__ = ("_cells", "_rows", "shape")

    def __init__(self, cells: memoryview) -> None:
        self._cells = cells
        self.shape: tuple[int, ...] = cells.shape or ()
        self._rows: list[Any] | None = None

    def __len__(self) -> int:
        return self.shape[0]

    def __getitem__(self, place: Any) -> Any:
        if type(place) is tuple and len(place) == len(self.shape):
            return self._cells[place]
        return self._part(place)

    def __setitem__(self, place: Any, value: Any) -> None:
        self._cells[place] = value

    def _part(self, place: Any) -> Any:
        if type(place) is tuple:
            return self[place[0]][place[1] if len(place) == 2 else place[1:]]
        if self._rows is None:
            shape, flat = self.shape[1:], self._cells.cast("B")
            size = flat.nbytes // self.shape[0]
            parts = (flat[i * size : (i + 1) * size] for i in range(self.shape[0]))
            self._rows = [numbers(part, self._cells.format, shape) for part in parts]
        return self._rows[place]


class Records:
    """A view of a buffer as an array of records. Assigning a record to an element copies its bytes."""

    __slots__ = ("_found", "_kind", "_raw", "_size", "shape")

    def __init__(self, raw: memoryview, kind: np.dtype[Any], shape: tuple[int, ...]) -> None:
        self._raw, self._kind, self._size, self.shape = raw, record_type(kind), kind.itemsize, shape
        self._found: dict[int, Record] = {}

    def __len__(self) -> int:
        return self.shape[0]

    def __getitem__(self, place: Any) -> Any:
        if type(place) is tuple or len(self.shape) > 1:
            return self._part(place if type(place) is tuple else (place,))
        record = self._found.get(place)
        if record is None:
            if not 0 <= place < self.shape[0]:
                raise IndexError(f"record {place} of {self.shape[0]}")
            start = place * self._size
            record = self._found[place] = self._kind(self._raw[start : start + self._size])
        return record

    def _part(self, place: tuple[int, ...]) -> Any:
        inner = math.prod(self.shape[len(place) :])
        flat = 0
        for index, length in zip(place, self.shape, strict=False):
            if not 0 <= index < length:
                raise IndexError(f"place {place} of records of shape {self.shape}")
            flat = flat * length + index
        line = Records.__new__(Records)
        start = flat * inner * self._size
        line._raw, line._kind, line._size = (
            self._raw[start : start + inner * self._size],
            self._kind,
            self._size,
        )
        line.shape, line._found = self.shape[len(place) :] or (1,), {}
        return line if len(place) < len(self.shape) else line[0]

    def __setitem__(self, place: int, record: Record) -> None:
        if not 0 <= place < self.shape[0]:
            raise IndexError(f"record {place} of {self.shape[0]}")
        start = place * self._size
        self._raw[start : start + self._size] = record._raw


class Record:
    """A view of one structured record, whose attributes read and write the underlying memory."""

    __slots__ = ("_d", "_place", "_q", "_raw")
    _arrays: dict[str, tuple[np.dtype[Any], int]]

    def __init__(self, raw: memoryview) -> None:
        self._raw, self._q, self._d = raw, raw.cast("q"), raw.cast("d")

    @property
    def address(self) -> int:
        """The memory address of the record."""
        try:
            return self._place
        except AttributeError:
            self._place: int = ctypes.addressof(ctypes.c_char.from_buffer(self._raw))
            return self._place

    def __getattr__(self, name: str) -> Any:
        """Create a view of a nested array or record on first access, and cache it as an attribute."""
        try:
            kind, start = type(self)._arrays[name]
        except KeyError:
            raise AttributeError(name) from None
        base, shape = kind.subdtype or (kind, ())
        part = self._raw[start : start + kind.itemsize]
        if not base.names:
            values = numbers(part, FORMATS[base.str[1:]], shape)
        else:
            values = Records(part, base, shape) if shape else record_type(base)(part)
        setattr(self, name, values)
        return values

    def __getitem__(self, name: str) -> Any:
        return getattr(self, name)

    def __setitem__(self, name: str, value: Any) -> None:
        setattr(self, name, value)

    def __repr__(self) -> str:
        """List the record's scalar fields and their values."""
        plain = (name for name in dir(type(self)) if isinstance(getattr(type(self), name), property))
        return f"Record({', '.join(f'{name}={getattr(self, name)!r}' for name in plain)})"


def numbers(raw: memoryview, kind: str, shape: tuple[int, ...]) -> Any:
    """Return an indexable view of a buffer with the given number format and shape."""
    if len(shape) == 1:
        return raw.cast("B").cast(kind)  # type: ignore[call-overload]
    return Grid(raw.cast("B").cast(kind, shape=shape))  # type: ignore[call-overload]


@cache
def record_type(kind: np.dtype[Any]) -> type[Record]:
    """Return a `Record` subclass with one attribute per field of a structured dtype."""
    members: dict[str, Any] = {}
    arrays: dict[str, tuple[np.dtype[Any], int]] = {}
    for name, (field, start, *_) in (kind.fields or {}).items():
        if field.subdtype or field.names:
            arrays[name] = (field, start)
        else:
            members[name] = {"i8": _whole_number, "f8": _number, "b1": _flag}[field.str[1:]](start)
    return type("Record", (Record,), {"__slots__": tuple(arrays), "_arrays": arrays, **members})


def _whole_number(start: int) -> property:
    place = start // 8

    def read(record: Record) -> Any:
        return record._q[place]

    def write(record: Record, value: Any) -> None:
        record._q[place] = int(value)

    return property(read, write)


def _number(start: int) -> property:
    place = start // 8

    def read(record: Record) -> Any:
        return record._d[place]

    def write(record: Record, value: Any) -> None:
        record._d[place] = value

    return property(read, write)


def _flag(start: int) -> property:
    def read(record: Record) -> bool:
        return record._raw[start] != 0

    def write(record: Record, value: Any) -> None:
        record._raw[start] = bool(value)

    return property(read, write)


def memory(address: int, size: int) -> memoryview:
    """Return a byte view of the memory at an address. The caller must keep its owner alive."""
    return memoryview((ctypes.c_char * size).from_address(address)).cast("B")


def seen(x: Any) -> Any:
    """Wrap a NumPy array or record in a view that behaves as it does in Numba; return other values unchanged."""
    if isinstance(x, np.ndarray):
        if x.dtype.names:
            return Records(memoryview(x.reshape(-1).view(np.uint8)), x.dtype, x.shape)
        return memoryview(x) if x.ndim == 1 else Grid(memoryview(x))
    if isinstance(x, np.void):  # one record of an array, whose memory it shares
        return record_type(x.dtype)(memory(np.frombuffer(x.data, np.uint8).ctypes.data, x.dtype.itemsize))
    return x


_ARRAYS: dict[tuple[int, int, int], tuple[Any, Any]] = {}
"""Cache of recent views by address, length and type. A run uses the same ones thousands of times."""


def plain_array(address: int, shape: tuple[int], dtype: Any) -> Any:
    """Return a view of the array at a memory address, like `numba.carray`."""
    key = address, shape[0], id(dtype)
    if key not in _ARRAYS:
        if len(_ARRAYS) > 64:
            _ARRAYS.clear()
        kind = np.dtype(dtype)
        raw = memory(address, shape[0] * kind.itemsize)
        _ARRAYS[key] = Records(raw, kind, shape) if kind.names else raw.cast(kind.char), dtype
    return _ARRAYS[key][0]


def plain_function[F: Callable[..., Any]](function: F, numpy: Any = None) -> F:
    """Patch a Python function in place so that its arithmetic matches Numba's, and return it."""
    assert isinstance(function, FunctionType)
    names = function.__globals__
    for name, ours in (("math", MATH), ("np", numpy or NUMPY)):
        if name in names:
            names[name] = ours
    _let_divide(function)
    return function


class _Divisions(ast.NodeTransformer):
    """Replaces each division that could be by zero with a call to `divide`, preserving line numbers."""

    def __init__(self) -> None:
        self.found = 0

    def visit_BinOp(self, node: ast.BinOp) -> ast.expr:
        """Rewrite a division unless its divisor is a constant."""
        self.generic_visit(node)
        by = node.right
        if not isinstance(node.op, ast.Div) or isinstance(by, ast.Constant):
            return node
        if isinstance(by, ast.Name) and by.id.isupper():  # a constant of the module
            return node
        self.found += 1
        call = ast.Call(ast.Name("divide", ast.Load()), [node.left, by], [])
        return ast.fix_missing_locations(ast.copy_location(call, node))


@cache
def _functions(file: str) -> dict[int, ast.FunctionDef]:
    """Return the syntax trees of a file's functions, keyed by their first line including decorators."""
    tree = ast.parse(Path(file).read_text(encoding="utf-8"))
    parts: list[Any] = [tree, *(node for node in tree.body if isinstance(node, ast.ClassDef))]
    functions = (node for part in parts for node in part.body if isinstance(node, ast.FunctionDef))
    return {min([node.lineno, *(d.lineno for d in node.decorator_list)]): node for node in functions}


def _let_divide(function: FunctionType) -> None:
    """Recompile a function so that division by zero gives infinity or NaN, as in compiled code."""
    code = function.__code__
    node = _functions(code.co_filename).get(code.co_firstlineno)
    divisions = _Divisions()
    if node is None:
        return
    changed = divisions.visit(node)
    if divisions.found:
        changed.decorator_list = []
        scope: dict[str, Any] = {}
        flags = code.co_flags & __future__.annotations.compiler_flag
        exec(compile(ast.Module([changed], []), code.co_filename, "exec", flags, True), scope)
        function.__code__ = scope[function.__name__].__code__
        function.__globals__["divide"] = divide


def divide(a: float, b: float) -> float:
    """Return ``a / b``, with infinity or NaN instead of an exception if `b` is 0."""
    try:
        return a / b
    except ZeroDivisionError:
        return math.nan if a == 0.0 or a != a else math.copysign(math.inf, a) * math.copysign(1.0, b)


def plain_rule[F: Callable[..., Any]](function: F) -> F:
    """Prepare a ``@rule`` function to run as plain Python, wrapping its array arguments if it has any."""
    if {"int", "float", "bool"}.issuperset(v for k, v in function.__annotations__.items() if k != "return"):
        return plain_function(function, RULES_NUMPY)
    return plain_entrance(function, RULES_NUMPY)


def plain_entrance[F: Callable[..., Any]](function: F, numpy: Any = None) -> F:
    """Wrap a function of the loop so that outside code can call it with NumPy arrays and records."""
    inner = plain_function(function, numpy)

    @wraps(function)
    def entrance(*args: Any) -> Any:
        result = inner(*(seen(x) if type(x) in FOREIGN else x for x in args))
        return np.asarray(result) if type(result) is memoryview else result

    return entrance  # type: ignore[return-value]


FOREIGN = (np.ndarray, np.void)


class Large(int):
    """An integer whose sums and products wrap around at 64 bits, as in compiled code."""

    def __mul__(self, other: int) -> int:
        return Whole(int(self) * int(other))

    def __add__(self, other: int) -> int:
        return Whole(int(self) + int(other))

    __rmul__, __radd__ = __mul__, __add__


SMALL = 1 << 40
"""Integers below this size need no overflow handling, because the model's products of them fit in 64 bits."""


class Whole:
    """A replacement for ``np.int64`` that creates Python integers and can also be used as a dtype."""

    dtype = np.dtype(np.int64)

    def __new__(cls, x: Any) -> int:  # type: ignore[misc]
        """Convert a value to an integer, wrapped to the signed 64-bit range."""
        number = int(x)
        if -SMALL < number < SMALL:
            return number
        return Large((number + (1 << 63)) % (1 << 64) - (1 << 63))


class _Numpy:
    """A proxy for NumPy whose integer types give Python integers, which are faster in scalar code."""

    int64, uint64 = Whole, int

    def __getattr__(self, name: str) -> Any:
        return getattr(np, name)


class _RulesNumpy(_Numpy):
    """The NumPy proxy for rule functions, which also allocate scratch arrays."""

    @staticmethod
    def zeros(shape: Any, dtype: Any = None) -> Any:
        """Return an array of zeros or, if no dtype is given, a memoryview, which is faster to index."""
        array = np.zeros(shape, dtype or np.float64)
        return array if dtype else memoryview(array)


NUMPY, RULES_NUMPY = _Numpy(), _RulesNumpy()


def _lenient(function: Callable[[float], float], at_pole: float) -> Callable[[float], float]:
    """Wrap a `math` function so that it returns infinity or NaN instead of raising an exception."""

    def lenient(x: float) -> float:
        try:
            return function(x)
        except OverflowError:
            return math.inf
        except ValueError:
            return at_pole if x in (0.0, -1.0) else math.nan

    return lenient


MATH = SimpleNamespace(
    **{name: getattr(math, name) for name in dir(math) if not name.startswith("_")}
    | {name: _lenient(getattr(math, name), -math.inf) for name in ("exp", "expm1", "log", "log1p", "sqrt")}
)
