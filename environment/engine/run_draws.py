"""Random numbers for the event handlers, taken from the current run's seed and replication (R01)."""

from __future__ import annotations

from environment.engine.compiler.kernel import compiled
from environment.engine.record_types import StateRecord
from environment.rules.draws import uniforms

SIDE_ACTOR = 64
"""Stride in the address of a random number: its actor is ``side * 64 + sector``, or ``incident kind * 64 + sector``."""


@compiled
def draw(state: StateRecord, stream: int, actor: int, index: int) -> tuple[float, float]:
    """Return this run's two uniform random numbers in [0, 1) for a stream, actor and index (R01)."""
    return uniforms(state.key0, state.key1, state.replication, stream, actor, index)
