"""The model behind the Mesa dashboard, which can skip ahead to the next notable event."""

from __future__ import annotations

import copy
import threading

from environment.log import Event, Row
from environment.model import CeasefireModel
from environment.rules.draws import HOUR

NOTABLE = {
    Event.VIOLATION_BEGINS,
    Event.VIOLATION_ESCALATES,
    Event.VIOLATION_ENDS,
    Event.HALTED,
    Event.VERIFIED,
    Event.TIER_OPENED,
    Event.TIER_CALLED_AGAIN,
    Event.TIER_DELIVERED,
    Event.DEADLINE_MISSED,
    Event.EXCHANGE,
    Event.STANCE_CHANGES,
    Event.STATE_WITHDRAWS,
    Event.ENDING,
}
"""The events at which the "Next event" button stops."""
_ADVANCING = threading.RLock()
"""Lock against advancing a model from two threads: Mesa plays in one, and buttons are handled in another."""


class DashboardModel(CeasefireModel):
    """A `CeasefireModel` that can run to its next notable event, even while the dashboard is playing it."""

    def run_until(self, end_time: float) -> None:
        """Advance to an hour, unless another thread has already passed it."""
        with _ADVANCING:
            if end_time > self.time:
                super().run_until(end_time)

    def run_before(self, until: int, order: int = 0) -> None:
        """Process the events before millisecond `until`, in one thread at a time."""
        with _ADVANCING:
            super().run_before(until, order)

    def run_to_next_event(self) -> None:
        """Advance to the next notable event, which is found by running a copy ahead."""
        with _ADVANCING:
            ahead, known = copy.deepcopy(self), len(self.log)
            while not ahead.over:
                ahead.run_for(72)
                if found := next((row for row in ahead.log[known:] if row.event in NOTABLE), None):
                    self.run_until(found.time / HOUR)
                    return


def latest_events(model: CeasefireModel) -> list[Row]:
    """Return the notable events of the latest instant that had any."""
    rows = [row for row in model.log if row.event in NOTABLE]
    return [row for row in rows if row.time == rows[-1].time]
