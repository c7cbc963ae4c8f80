"""Answer the requests of the exercise's page. The server keeps no game: a request names a part by its path."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from game.exercise import precomputed
from game.exercise.parts import Exercise
from game.exercise.screens import Part

MOST_KEPT = 4000
"""Simulated facts that are kept for other visitors, beside the precomputed ones."""


class Parts:
    """The exercise's parts for any seed, shared by all visitors. The stored numbers are read at the first request."""

    @cached_property
    def _stored(self) -> dict[str, Any]:
        return precomputed.known()

    @cached_property
    def _exercise(self) -> Exercise:
        return Exercise(dict(self._stored))

    def quick(self, data: Mapping[str, Any]) -> Part | None:
        """Return the part at a request's ``path``, or None if its estimates must first wait in the queue."""
        return None if self._exercise.is_slow(str(data["path"])) else self.simulated(data)

    def simulated(self, data: Mapping[str, Any]) -> Part:
        """Return the part at a request's ``path``, simulating whatever it needs."""
        if len(self._exercise.facts.known) > len(self._stored) + MOST_KEPT:
            self._exercise = Exercise(dict(self._stored))
        return self._exercise.part(str(data["path"]))
