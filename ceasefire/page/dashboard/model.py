"""The model behind the Mesa dashboard, and the history of its run."""

from __future__ import annotations

import copy
import math
import threading
from bisect import bisect_left
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple
from weakref import WeakKeyDictionary

from analysis.one_run.history import History, Violation
from analysis.one_run.summary import ends
from environment.engine.compiled_scenario import RUSSIA
from environment.events.endings import SURVIVED
from environment.log import Event, Row, record
from environment.model import CeasefireModel
from environment.rules.draws import DAY, HOUR
from environment.state import ATTACK

RISES = Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES
ENDS = Event.VIOLATION_ENDS, Event.HALTED
CALLS = Event.TIER_OPENED, Event.TIER_CALLED_AGAIN
NOTABLE = {
    *RISES,
    *ENDS,
    *CALLS,
    Event.VERIFIED,
    Event.TIER_DELIVERED,
    Event.DEADLINE_MISSED,
    Event.EXCHANGE,
    Event.STANCE_CHANGES,
    Event.STATE_WITHDRAWS,
    Event.ENDING,
}
"""The events at which the "Next event" button stops."""
MODEL_LOCK = threading.RLock()
"""Held while a model is changed or drawn: Mesa plays in one thread, and buttons are handled in another."""


class AttackCall(NamedTuple):
    """The last call of a tier during a Russian major attack, or its beginning if no tier is called. Times are in ms."""

    time: int
    end: int  # of the attack


def attack_calls(log: Sequence[Row]) -> list[AttackCall]:
    """Return an `AttackCall` for each Russian major attack in the log of a finished run, in order of time."""
    calls, under_way = [], dict[int, int]()  # by sector: the time of the call
    for row in log:
        is_attack = row.actor == RUSSIA and row.event in RISES and row.level == ATTACK
        if is_attack or (row.event in CALLS and row.sector in under_way):
            under_way[row.sector] = row.time
        elif row.actor == RUSSIA and row.event in ENDS and row.sector in under_way:
            calls.append(AttackCall(under_way.pop(row.sector), row.time))
    return sorted(calls + [AttackCall(time, log[-1].time) for time in under_way.values()])


class DashboardModel(CeasefireModel):
    """A `CeasefireModel` that can run to its next major attack, notable event or ending, even while it is playing."""

    _slow_until = 0.0  # the hour at which the watched attack ends

    @property
    def is_slowed(self) -> bool:
        """Whether a step takes at most an hour, because the attack of `run_to_next_attack` is still under way."""
        return bool(self.time < self._slow_until)

    @property
    def _end_of_step(self) -> float:
        return float(self.time + (min(1, self.hours_per_step) if self.is_slowed else self.hours_per_step))

    def _next_step(self) -> None:
        self.run_until(self._end_of_step)

    def _step_until(self, hour: float) -> None:
        """Take the steps up to an hour or the ending, so that each collects its data. The last one may be shorter."""
        while True:
            with MODEL_LOCK:
                self.run_until(min(self._end_of_step, hour))
                if self.over or self.time >= hour:
                    return

    def run_to_next_attack(self) -> bool:
        """Advance to the next `AttackCall`, and return whether there is one. If not, the model stays where it is."""
        with MODEL_LOCK:
            ahead = copy.deepcopy(self)
            with suppress(Exception):  # a user's agent may fail later, which the timeline reports
                ahead.run()
            call = next((each for each in attack_calls(ahead.live.log) if each.time > self.now), None)
            if call:
                self._step_until(call.time / HOUR)
                self._slow_until = call.end / HOUR
            return call is not None

    def run_to_next_event(self) -> None:
        """Advance to the next notable event, which is found by running a copy ahead."""
        with MODEL_LOCK:
            ahead, known = copy.deepcopy(self), len(self.log)
            while not ahead.over:
                ahead.run_for(72)
                if found := next((row for row in ahead.log[known:] if row.event in NOTABLE), None):
                    self._step_until(found.time / HOUR)
                    return

    def run_to_ending(self) -> None:
        """Take all remaining steps without drawing them."""
        if not self.over:
            self._step_until(math.inf)


def has_failed(model: CeasefireModel) -> bool:
    """Return whether the cease-fire has ended in war."""
    return model.over and model.ending != SURVIVED


def ending_words(model: CeasefireModel) -> str:
    """Return a short sentence on how and when a finished run ended."""
    history = history_of(model)
    if history.renouncer:
        return f"{history.renouncer} renounces the cease-fire on day {model.now // DAY}."
    return f"The cease-fire {ends(history.ending, model.now / DAY)}."


def fatal_violation(model: CeasefireModel) -> Violation | None:
    """Return the violation that ended the cease-fire, if one has."""
    history = history_of(model)
    return None if history.renouncer else history.fatal


def latest_events(model: CeasefireModel) -> list[Row]:
    """Return the notable events of the latest instant that had any."""
    time = next((row.time for row in reversed(model.log) if row.event in NOTABLE), model.now)
    return [row for row in rows_since(model, time) if row.event in NOTABLE]


def current_hour(model: CeasefireModel) -> float:
    """Return the model's current hour, or the hour of the ending if Mesa's clock has run past it."""
    return model.now / HOUR if model.over else float(model.time)


def rows_since(model: CeasefireModel, time: int) -> list[Row]:
    """Return the rows of the event log from a time in milliseconds on."""
    return model.log[bisect_left(model.log, time, key=lambda row: row.time) :]


_HISTORIES: WeakKeyDictionary[CeasefireModel, tuple[list[Row], History]] = WeakKeyDictionary()


def history_of(model: CeasefireModel) -> History:
    """Return the history of a model's run so far. Each call reads only the new rows of its log."""
    if model not in _HISTORIES or _HISTORIES[model][0] is not model.log:
        _HISTORIES[model] = model.log, History((), model.world)
    log, history = _HISTORIES[model]
    for row in log[len(history.events) :]:
        history.add(record(row))
    return history
