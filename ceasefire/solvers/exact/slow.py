"""The slowly changing variables of a reduced scenario (US stance, fatigue, readiness) and their transitions."""

from __future__ import annotations

import itertools
import math
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from environment.engine.compiled_scenario import World
from environment.rules.slow import decayed, next_stance, readiness_after_day, wearing

type Floats = NDArray[np.float64]

STANCES = 3


class SlowStates(NamedTuple):
    """All reachable combinations of US stance, fatigue and readiness, with their transition probabilities.

    A combination is numbered ``(stance * fatigues + fatigue) * readinesses + readiness``, using grid indices.
    """

    stances: list[int]
    fatigues: list[float]
    readinesses: list[float]
    numbers: list[int]  # of the states that can be reached from the start, in order
    first: int  # index of the initial state in `numbers`
    day_to: NDArray[np.int32]  # (level, Z, K): successors after a day at each violation level (0 for none)
    day_chance: Floats  # (level, Z, K): their probabilities
    wear: Floats  # (deliveries, Z, Z): transitions caused by fatigue from responses

    @property
    def size(self) -> int:
        """The number of reachable combinations of US stance, fatigue and readiness."""
        return len(self.numbers)

    def states(self) -> list[tuple[int, float, float]]:
        """Return the US stance, fatigue and readiness of each reachable state."""
        every = list(itertools.product(self.stances, self.fatigues, self.readinesses))
        return [every[number] for number in self.numbers]

    def place(self, stance: int, fatigue: int, readiness: int) -> int | None:
        """Return the index of the state with the given grid indices, or None if it is unreachable."""
        number = (stance * len(self.fatigues) + fatigue) * len(self.readinesses) + readiness
        return self.numbers.index(number) if number in self.numbers else None


def slow_states(world: World, deliveries: int) -> SlowStates:
    """Enumerate the combinations of US stance, fatigue and readiness, and return them with their transitions.

    Parameters
    ----------
    world
        A reduced scenario.
    deliveries
        Maximum number of responses that can arrive at the same time.
    """
    p = world.p
    fatigues = _grains(p.cohesion_fatigue_grain, p.cohesion_fatigue_highest)
    readinesses = _grains(p.readiness_grain, 1.0)
    stances = list(range(STANCES))
    severity = world.level["severity"]
    stance = _stance_transitions(world)
    rest = _transitions(fatigues, lambda f: decayed(f, p.cohesion_fatigue_half_life_days, 1.0))
    grown = _transitions(
        fatigues, lambda f: min(f + p.cohesion_fatigue_per_delivery, p.cohesion_fatigue_highest)
    )
    day = []
    for level in range(6):
        activity = wearing(level, severity[level])
        ready = _transitions(
            readinesses,
            lambda r, a=activity: readiness_after_day(r, p.readiness_recovery_days, p.readiness_wear, a),
        )
        day.append(np.kron(np.kron(stance, rest), ready))
    one = np.kron(np.kron(np.eye(STANCES), grown), np.eye(len(readinesses)))
    wear = [np.linalg.matrix_power(one, n) for n in range(deliveries + 1)]
    start: int = ("disengaged", "conditional", "committed").index(p.us_initial_stance)
    first = start * len(fatigues) * len(readinesses) + _nearest(readinesses, p.readiness_initial)
    every, worn = np.array(day), np.array(wear)
    reachable = _reachable(every.max(axis=0) + worn.max(axis=0), first)
    inner = np.ix_(range(len(every)), reachable, reachable)
    return SlowStates(
        stances,
        fatigues,
        readinesses,
        reachable,
        reachable.index(first),
        *_sparse(every[inner]),
        worn[np.ix_(range(len(worn)), reachable, reachable)],
    )


def _reachable(steps: Floats, first: int) -> list[int]:
    reached, todo = {first}, [first]
    while todo:
        new = set(np.nonzero(steps[todo.pop()] > 0.0)[0].tolist()) - reached
        reached |= new
        todo += new
    return sorted(reached)


def _sparse(day: Floats) -> tuple[NDArray[np.int32], Floats]:
    """Convert transition matrices to equally long lists of successors and probabilities, padded with zeros."""
    width = int((day > 0.0).sum(axis=2).max())
    to = np.argsort(-day, axis=2, kind="stable")[:, :, :width].astype(np.int32)
    return to, np.take_along_axis(day, to.astype(np.int64), axis=2)


def _grains(grain: float, highest: float) -> list[float]:
    return [grain * i for i in range(round(highest / grain) + 1)]


def _nearest(values: list[float], value: float) -> int:
    return min(range(len(values)), key=lambda i: abs(values[i] - value))


def _transitions(values: list[float], after: object) -> Floats:
    """Return the transition matrix of a function on a grid, rounding at random so as to preserve the mean (R01)."""
    chances = np.zeros((len(values), len(values)))
    grain = values[1] - values[0] if len(values) > 1 else 1.0
    for i, value in enumerate(values):
        place = after(value) / grain  # type: ignore[operator]
        below = min(math.floor(place + 1e-9), len(values) - 1)
        up = place - below if place - below > 1e-9 and below + 1 < len(values) else 0.0
        chances[i, below] += 1.0 - up
        if up > 0.0:
            chances[i, below + 1] += up
    return chances


def _stance_transitions(world: World) -> Floats:
    """Return the daily transition matrix of the US stance (R27)."""
    p = world.p
    chances = np.zeros((STANCES, STANCES))
    for stance in range(STANCES):
        rate = p.us_changes_per_year if stance == 1 else p.us_returns_per_year
        changes = -math.expm1(-rate / 365.0)
        chances[stance, stance] += 1.0 - changes
        committed = next_stance(stance, p.us_lean, 0.0)
        other = next_stance(stance, p.us_lean, 1.0)
        lean = p.us_lean if stance == 1 else 1.0
        chances[stance, committed] += changes * lean
        chances[stance, other] += changes * (1.0 - lean)
    return chances
