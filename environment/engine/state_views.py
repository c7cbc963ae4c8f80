"""Read and write the parts of a run's state that pass between the event loop and the agents in Python.

A run asks a user's agent hundreds of questions. Finding a field of the state takes NumPy longer than the decision
itself, so each view is made once.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from struct import Struct
from typing import Any

import numpy as np
from numpy.typing import NDArray

from environment.engine.compiled_scenario import MAX_TIERS
from environment.engine.compiler.kernel import as_argument
from environment.parties import Call, Outlook, Reply, Situation

OBSERVED = {Situation: "situation", Outlook: "outlook", Reply: "reply", Call: "call"}
"""The field of a run's state that stores each type of observation."""
TIERS = slice(Situation._fields.index("tiers"), Situation._fields.index("tiers") + MAX_TIERS)
"""The places of the tiers' statuses among the numbers of a `Situation`."""


@cache
def _struct(dtype: np.dtype[np.void]) -> Struct:
    """Return the layout of an aligned record of numbers, which `struct` reads several times faster than NumPy."""
    fields = (dtype[name] for name in dtype.names or ())
    return Struct("".join(field.base.char * (field.itemsize // field.base.itemsize) for field in fields))


class StateViews:
    """Views that share memory with a run's state, which is given as an array of one record.

    Attributes
    ----------
    observation
        The observation of the decision that is being taken, as long as the state holds it; otherwise None.
    """

    def __init__(self, states: NDArray[Any]) -> None:
        self._states = states
        self._records: dict[tuple[str, int], Any] = {}
        self._arguments: dict[tuple[str, int], Any] = {}
        self._readers: dict[type, Callable[[], tuple[Any, ...]]] = {}
        self.observation: object = None

    def __reduce__(self) -> tuple[Any, ...]:
        """Copy only the state, because copies of its views would not share its memory."""
        return StateViews, (self._states,)

    def record(self, table: str, place: int = 0) -> Any:
        """Return the NumPy record at a place of one of the state's tables."""
        record = self._records.get((table, place))
        if record is None:
            record = self._records[table, place] = self._states[table][0, place]
        return record

    def argument(self, table: str, place: int = 0) -> Any:
        """Return the same record in the form in which a compiled function takes it."""
        argument = self._arguments.get((table, place))
        if argument is None:
            argument = self._arguments[table, place] = as_argument(self.record(table, place))
        return argument

    def observe(self, kind: Any) -> Any:
        """Return the observation of some type that the event loop has just written."""
        if kind not in self._readers:
            record = self._states[OBSERVED[kind]][0]
            self._readers[kind] = partial(_struct(record.dtype).unpack_from, record.view(np.uint8).data)
        values = self._readers[kind]()
        if kind is Situation:
            values = (*values[: TIERS.start], values[TIERS], *values[TIERS.stop :])
        self.observation = tuple.__new__(kind, values)
        return self.observation

    def show(self, observation: Any) -> Any:
        """Write an observation to the state, and return its record as an `argument`."""
        field = OBSERVED[type(observation)]
        self.observation = None
        self._states[field][0, 0] = tuple(observation)
        return self.argument(field)
