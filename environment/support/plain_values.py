"""Conversion of NumPy, pandas and pathlib arguments to built-in Python values.

Public entry points convert their arguments here, so that checks, digests and stored files only ever see built-in
types. Neither NumPy nor pandas is imported: a value can only come from a library that is already loaded.
"""

from __future__ import annotations

import io
import math
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import wraps
from itertools import islice
from typing import Any

from environment.errors import BadInput
from environment.support.spellings import as_kind

BUILT_IN = frozenset({bool, int, float, str, type(None)})
MOST_VALUES = 1_000_000
"""Longest sequence that is converted. It exceeds every design, and keeps a mistyped range from filling the memory."""
EXACT_FLOATS = 2**53
"""From this size on, a float may be the rounded form of more than one integer."""


def plain(value: Any, name: str = "argument") -> Any:
    """Return a value with its NumPy, pandas and path objects replaced by built-in ones.

    Parameters
    ----------
    value
        Any object. Mappings, lists and tuples are converted item by item.
    name
        Name of the value, for error messages.

    Returns
    -------
    object
        A scalar for a NumPy scalar or 0-d array; a list for an array, index, range or iterator; a dict for a record
        or a Series with text labels (a row), and a list for any other Series (a column); a list of dicts for a
        DataFrame; a string for a path. A float32 becomes the number that it prints as. Missing values become NaN
        rather than None, which would select a default. Other objects are returned unchanged.

    Raises
    ------
    BadInput
        If a row has the same label twice, or a range, array or iterator has more than `MOST_VALUES` values.

    Examples
    --------
    >>> import numpy as np, pandas as pd
    >>> plain(pd.Series({"reliability": 0.1}, dtype="float32"))
    {'reliability': 0.1}
    >>> plain({"seeds": np.arange(3)})
    {'seeds': [0, 1, 2]}
    """
    if type(value) in BUILT_IN:
        return value
    if isinstance(value, Mapping):
        return {plain(key): plain(item, str(key)) for key, item in value.items()}
    if type(value) in (list, tuple):
        if BUILT_IN.issuperset(map(type, value)):  # far faster for a long list
            return value[:]
        return type(value)(plain(item, name) for item in value)
    if isinstance(value, range | Iterator) and not isinstance(value, io.IOBase):
        items = list(islice(value, MOST_VALUES + 1))
        _check_length(name, value, len(items))
        return plain(items, name)
    if isinstance(value, os.PathLike):
        return os.fsdecode(value)
    np, pd = sys.modules.get("numpy"), sys.modules.get("pandas")
    if np and isinstance(value, np.generic | np.ndarray):
        _check_length(name, value, value.size)
        return _from_numpy(value, np)
    return _from_pandas(value, pd) if pd else value


def plain_arguments[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a function so that it receives every argument converted by `plain`."""

    @wraps(function)
    def converted(*args: P.args, **kwargs: P.kwargs) -> R:
        return function(*plain(args), **plain(kwargs))

    return converted


def plain_settings(settings: Any, name: str = "settings") -> dict[str, Any]:
    """Return settings as a new dict of built-in values; None gives an empty one. Errors name the argument `name`.

    Raises
    ------
    BadInput
        If the settings are not a mapping, a row or a sequence of pairs, with text as keys.
    """
    allowed = "values by key, such as {'reliability': 0.9} or one row of a DataFrame (frame.iloc[0])"
    given = {} if settings is None else plain(settings, name)
    if isinstance(given, list) and any(isinstance(item, dict) for item in given):
        raise BadInput(name, given, allowed)  # dict() would read a row's two keys as a key and a value
    try:
        converted = given if isinstance(given, dict) else plain(dict(given))
    except (TypeError, ValueError):
        raise BadInput(name, given, allowed) from None
    if not all(isinstance(key, str) for key in converted):
        raise BadInput(name, converted, allowed)
    return converted


def whole_number(name: str, value: Any, bits: int = 32, least: int = 0) -> int:
    """Return a seed, count or index as an int.

    Parameters
    ----------
    name
        Name of the argument, for the error message.
    value
        An integer, its digits as text, or a float without a fraction, as in a DataFrame row with mixed types.
    bits, least
        The number must lie from `least` to ``2**bits - 1``.

    Raises
    ------
    BadInput
        For any other value, and for a float so large that it may have lost digits.

    Examples
    --------
    >>> whole_number("runs", 20.0)
    20
    """
    given = plain(value, name)
    number = as_kind(int, given)
    allowed = f"a whole number from {least} to 2**{bits} - 1"
    if isinstance(number, bool) or not isinstance(number, int) or not least <= number < 2**bits:
        raise BadInput(name, given, allowed)
    if isinstance(given, float) and number >= EXACT_FLOATS:
        raise BadInput(
            name, given, f"{allowed}, given as an integer: a float this large may have lost digits"
        )
    return number


def _check_length(name: str, value: Any, length: int) -> None:
    if length > MOST_VALUES:
        raise BadInput(name, value, f"at most {MOST_VALUES:,} values")


def _from_numpy(value: Any, np: Any) -> Any:
    if value is np.ma.masked:
        return math.nan
    if isinstance(value, np.ndarray):
        array = np.asarray(value) if isinstance(value, np.matrix) else value  # rows of a matrix stay 2-d
        if type(array) is np.ndarray and array.dtype in (np.int64, np.float64):
            return array.tolist()
        return [plain(item) for item in array] if array.ndim else plain(array[()])
    if value.dtype.names:
        return {name: plain(value[name]) for name in value.dtype.names}
    if value.dtype.kind == "f":
        return float(np.format_float_scientific(value) if value.itemsize < 8 else value)
    if value.dtype.kind in "mM":
        if np.isnat(value):
            return math.nan
        if isinstance(value.item(), int):  # nanoseconds, which would pass for a number
            return value.astype(f"{value.dtype.kind}8[us]").item()
    return value.item()


def _from_pandas(value: Any, pd: Any) -> Any:
    if value is pd.NA or value is pd.NaT:
        return math.nan
    if isinstance(value, pd.DataFrame):  # column by column, so that each keeps its type
        columns = [plain(column.to_numpy()) for _, column in value.items()]
        return [_row(value.columns, cells) for cells in zip(*columns, strict=True)]
    if isinstance(value, pd.Series | pd.Index | pd.api.extensions.ExtensionArray):
        items = plain(value.to_numpy())
        is_row = isinstance(value, pd.Series) and all(isinstance(label, str) for label in value.index)
        return _row(value.index, items) if is_row else items
    return value


def _row(labels: Iterable[Any], cells: Iterable[Any]) -> dict[Any, Any]:
    row: dict[Any, Any] = {}
    for label, cell in zip(map(plain, labels), cells, strict=True):
        if label in row:
            raise BadInput(str(label), [row[label], cell], "one value for each label")
        row[label] = cell
    return row
