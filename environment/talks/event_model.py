"""A Mesa base model that is driven by an ordered event queue.

Mesa keeps the agents and the clock, in hours. A separate queue keeps the events, because the order of simultaneous
events is part of the model, whereas Mesa runs them first in, first out. One Mesa event triggers the next event time,
and the following ones too, as long as Mesa has nothing else to do before them.
"""

from __future__ import annotations

import math
from abc import abstractmethod

import mesa

from environment.engine.agenda import Agenda, Entry
from environment.log import Event, Row
from environment.mesa_support.clock import cancel_default_steps, next_event_time
from environment.rules.draws import DAY, HOUR, uniforms
from environment.support.plain_values import whole_number


class EventQueueModel(mesa.Model):  # type: ignore[misc]  # Mesa ships no types
    """Base class for a Mesa model with an ordered event queue, counter-based random numbers and an event log.

    Parameters
    ----------
    seed
        0 to 2**64 - 1.
    replication
        0 to 2**32 - 1.
    keep_log
        Whether to keep the event log.
    heartbeat
        Whether Mesa's hourly step runs. It is slower than the model itself, so use it only for visualisation.
    """

    def __init__(self, seed: int, replication: int, keep_log: bool, heartbeat: bool) -> None:
        seed = whole_number("seed", seed, 64)
        super().__init__(rng=seed)
        self.key0, self.key1 = seed & 0xFFFFFFFF, seed >> 32
        self.replication = whole_number("replication", replication)
        self.agenda = Agenda()
        self.log: list[Row] = []
        self.keep_log = keep_log
        self.now = 0
        self.time: float
        self._running_until = -math.inf  # hours
        if not heartbeat:
            cancel_default_steps(self)

    @property
    @abstractmethod
    def over(self) -> bool:
        """Whether the simulation has ended."""

    @abstractmethod
    def happen(self, entry: Entry) -> None:
        """Handle one event from the queue."""

    def draw(self, stream: int, actor: int, index: int) -> tuple[float, float]:
        """Return two uniform numbers in [0, 1), determined by the seed, replication and arguments (R01)."""
        return uniforms(self.key0, self.key1, self.replication, stream, actor, index)

    def note(
        self,
        event: Event,
        actor: int = -1,
        sector: int = -1,
        level: int = -1,
        case: int = -1,
        clock: int = -1,
        tier: int = -1,
        clause: int = -1,
        evidence: int = -1,
        x: float = 0.0,
        y: float = 0.0,
        z: float = 0.0,
    ) -> None:
        """Append an event to the log, if a log is kept."""
        if self.keep_log:
            self.log.append(
                Row(self.now, event, actor, sector, level, case, clock, tier, clause, evidence, x, y, z)
            )

    def step(self) -> None:
        """Do nothing. The hourly step exists only so that a dashboard can sample the model."""

    def run_until(self, end_time: float) -> None:
        """Advance the simulation to a time in hours."""
        self._running_until = end_time
        try:
            super().run_until(end_time)
        finally:
            self._running_until = -math.inf

    def _schedule_next(self) -> None:
        time = self.agenda.next_time()
        if time is not None:
            self.schedule_event(self._on_instant, at=time / HOUR)

    def _on_instant(self) -> None:
        """Handle the events of the next event time in priority order, and later ones that precede all of Mesa's."""
        while not self.over and (time := self.agenda.next_time()) is not None:
            hour = time / HOUR
            is_due = hour <= self.time or (hour <= self._running_until and hour < next_event_time(self))
            if not is_due:
                self._schedule_next()
                return
            self.now, self.time = time, hour
            self.happen(self.agenda.pop())
        self.agenda.clear()

    @property
    def day(self) -> int:
        """Number of whole days since the beginning."""
        return self.now // DAY
