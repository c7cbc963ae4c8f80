"""Timing and reporting helpers shared by all benchmarks."""

from __future__ import annotations

import json
import math
import os
import statistics
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

type Figures = dict[str, Any]
type Part = Callable[[], object]

DIGITS = 5
"""Significant digits in the last line."""


@dataclass(frozen=True)
class Took:
    """A duration in seconds of wall-clock time and of processor time."""

    wall: float
    cpu: float


def timed(part: Part) -> Took:
    """Call a function and return how long it took."""
    wall, cpu = time.perf_counter(), time.process_time()
    part()
    return Took(time.perf_counter() - wall, time.process_time() - cpu)


def alternate(parts: Sequence[Part], repetitions: int) -> list[list[Took]]:
    """Time several functions in alternating order, so that background load affects them equally.

    Returns one list of `repetitions` durations for each function.
    """
    found: list[list[Took]] = [[] for _ in parts]
    for number in range(repetitions):
        order = range(len(parts))
        for place in reversed(order) if number % 2 else order:
            found[place].append(timed(parts[place]))
    return found


def middle(times: Sequence[Took], clock: str = "wall") -> float:
    """Return the median duration by the clock ``"wall"`` or ``"cpu"``."""
    return float(statistics.median(getattr(took, clock) for took in times))


def ratio(above: Sequence[Took], below: Sequence[Took], clock: str = "wall") -> float:
    """Return the median ratio of two functions' durations over the rounds."""
    return float(
        statistics.median(
            getattr(a, clock) / max(getattr(b, clock), 1e-9) for a, b in zip(above, below, strict=True)
        )
    )


def load() -> list[float]:
    """Return the load averages over 1, 5 and 15 minutes, or an empty list if the system has none."""
    return [round(value, 2) for value in os.getloadavg()] if hasattr(os, "getloadavg") else []


def say_machine() -> None:
    """Print the number of cores and the load, which affect every timing."""
    text = ", ".join(f"{value:g}" for value in load()) or "not known"
    print(f"machine: {os.cpu_count()} cores; load over 1, 5 and 15 minutes {text}")


def finish(figures: Mapping[str, Any]) -> Figures:
    """Print the figures as the last line, with the machine's cores and load, and return them."""
    whole = {**figures, "cores": os.cpu_count(), "load": load()}
    plain: Figures = {name: _plain(value) for name, value in whole.items()}
    print(json.dumps(plain, allow_nan=False), flush=True)
    return plain


def _plain(value: Any) -> Any:
    """Round a value for JSON, replacing numbers that are not finite with None."""
    if isinstance(value, Mapping):
        return {str(name): _plain(inner) for name, inner in value.items()}
    if isinstance(value, list | tuple):
        return [_plain(inner) for inner in value]
    if isinstance(value, bool | str) or value is None:
        return value
    if isinstance(value, int):
        return value
    number = float(value)
    return float(f"{number:.{DIGITS}g}") if math.isfinite(number) else None
