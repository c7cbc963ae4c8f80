"""Pass NumPy records from Python to compiled functions quickly."""

from __future__ import annotations

from typing import Any

import numba
import numpy as np

MOST_TYPES = 64
_TYPES: dict[int, tuple[Any, np.dtype[Any]]] = {}
"""Numba's type by the identity of a data type, which is kept alive here. Comparing data types is slow."""


class RawRecord:
    """A record as Numba reads it. A NumPy record's own ``data`` describes all its fields anew at every call."""

    __slots__ = ("_numba_type_", "data")

    def __init__(self, record: np.void) -> None:
        known = _TYPES.get(id(record.dtype))
        if known is None:
            if len(_TYPES) >= MOST_TYPES:  # every unpickled model brings its own
                _TYPES.clear()
            known = _TYPES[id(record.dtype)] = numba.typeof(record), record.dtype  # type: ignore[no-untyped-call]
        self._numba_type_, self.data = known[0], record
