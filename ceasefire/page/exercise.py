"""Answer the requests of the exercise's page. The server keeps no game: a request names a part by its path."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from itertools import count
from typing import Any

from ceasefire.game.exercise import precomputed
from ceasefire.game.exercise.parts import Exercise
from ceasefire.game.exercise.screens import Part
from experiments.versioning.earlier_versions import checked_version
from experiments.versioning.identity import SEMANTICS

MOST_FACTS = 4000
"""Simulated facts of each model version that are kept for other visitors, beside the precomputed ones."""


class Parts:
    """The exercise's parts for any seed, shared by all visitors. The stored numbers are read at the first request.

    A request has a ``path`` and, optionally, the ``model_version`` of its link. `progress` receives the number of
    each step of a simulation, and 0 for their total, which is not known in advance.
    """

    def __init__(self, progress: Callable[[int, int], None] = lambda step, total: None) -> None:
        self._progress = progress
        self._exercises: dict[int, Exercise] = {}
        self._limits: dict[int, int] = {}

    def _exercise(self, data: Mapping[str, Any]) -> Exercise:
        """Return the exercise of a request's model version. One that holds too many facts is started afresh."""
        version = checked_version(data.get("model_version", SEMANTICS))
        exercise = self._exercises.get(version)
        if exercise is None or len(exercise.facts.known) > self._limits[version]:
            known = precomputed.stored_facts(model_version=version)
            self._limits[version] = len(known) + MOST_FACTS
            exercise = self._exercises[version] = Exercise(known, model_version=version)
        return exercise

    def quick(self, data: Mapping[str, Any]) -> Part | None:
        """Return the part that a request names, or None if its estimates must first wait in the queue."""
        exercise, path = self._exercise(data), str(data["path"])
        return None if exercise.is_slow(path) else exercise.part(path)

    def simulated(self, data: Mapping[str, Any]) -> Part:
        """Return the part that a request names, simulating whatever it needs."""
        steps = count(1)
        try:
            return self._exercise(data).part(str(data["path"]), lambda name: self._progress(next(steps), 0))
        finally:
            self._progress(0, 0)
