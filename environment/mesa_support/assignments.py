"""Turn assignments to a running Mesa model into scheduled changes.

Recomputing the parties' expectations takes as long as dozens of runs, so assignments wait in a queue until the run
advances.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from environment.data import tables
from environment.engine.compiled_scenario import MAX_TIERS, World, reliability_table
from environment.engine.live import LiveRun
from environment.engine.what_ifs import (
    GROUPS,
    RELIABILITY,
    STANCE,
    WITHDRAWAL,
    Change,
    Period,
    first_period,
    periods,
    periods_after,
    read_what_ifs,
)
from environment.errors import BadInput
from environment.log import STANCES
from environment.mesa_support.assignment_warnings import warn
from environment.parameters import Value, check, schema
from environment.rules.draws import DAY
from environment.support.plain_values import plain


class Assignments:
    """The partners' reliability, stance and membership in one run, including the changes that are still queued.

    Attributes
    ----------
    queued, scheduled : list of Change
        The assignments that wait for the run to advance, and those that the event loop has received.
    promised : dict
        Delivery probabilities against each side, by the number of each period that an assignment has changed.
    """

    def __init__(self, world: World, live: LiveRun) -> None:
        self._world, self._live = world, live
        self.queued: list[Change] = []
        self.scheduled: list[Change] = []
        self.promised: dict[int, Any] = {}

    @cached_property
    def _periods(self) -> dict[int, Period]:
        """The periods between changes, by the number that ``state.period`` has during each."""
        return dict(enumerate([first_period(self._world.values), *periods(self._world.values)]))

    def takes_part(self, state: int) -> bool:
        """Return whether a state has not withdrawn."""
        is_leaving = Change(0, WITHDRAWAL, (state,)) in self.queued
        return bool(self._live.state["members"][state]["takes_part"]) and not is_leaving

    def stance(self) -> str:
        """Return the stance of the United States."""
        if not self.takes_part(self._world.usa):
            return "disengaged"
        queued = (str(change.value) for change in self.queued if change.kind == STANCE)
        return next(queued, STANCES[int(self._live.state["stance"])])

    def reliability_by_tier(self, state: int) -> NDArray[np.float64]:
        """Return the reliability that a state's record has once the queue is applied."""
        if not any(state in change.states for change in self.queued):
            return np.array(self._live.state["members"][state]["reliability"])
        return self._reliabilities(self._world.tiers.preagreed)[:, state] * self.takes_part(state)

    def mean_reliability(self) -> float:
        """Return the mean stated reliability of the remaining partners, or 0 if there is none."""
        stated = self._stated(tables.members(GROUPS[RELIABILITY]))
        if not stated:
            return 0.0
        return stated[0] if len(set(stated)) == 1 else float(np.mean(stated))

    def _reliabilities(self, preagreed: tuple[bool, ...]) -> NDArray[np.float64]:
        """Return the reliabilities by tier and state."""
        values = self._periods[int(self._live.state["period"])].actual
        single = dict(read_what_ifs(values).reliabilities)
        for change in self.queued:
            if change.kind == RELIABILITY:
                single |= dict.fromkeys(change.states, float(change.value))
        return np.array(reliability_table(values, preagreed, self._world.ukraine_state, single))

    def _stated(self, states: tuple[int, ...]) -> list[float]:
        """Return the reliability of each remaining state at each tier that asks it, as if all were pre-agreed."""
        table, tiers = self._reliabilities((True,) * MAX_TIERS), self._world.tiers
        stated = []
        for state in filter(self.takes_part, states):
            asking = [k for k in range(tiers.size) if any(state in side[k] for side in tiers.called)]
            stated += table[asking or [0], state].tolist()
        return stated

    def set_reliability(self, value: object, state: int | None = None) -> None:
        """Queue a new reliability for one partner, or by default for all."""
        given, tiers = plain(value), self._world.tiers
        if given == (self.mean_reliability() if state is None else self.reliability_by_tier(state).tolist()):
            return
        if isinstance(given, list) and len(given) == MAX_TIERS:  # as after `state.reliability *= 0.5`
            if not all(given[k] == given[0] and tiers.preagreed[k] for k in range(tiers.size)):
                raise BadInput(RELIABILITY, given, "one number from 0 to 1, which applies to all tiers")
            given = given[0]
        number = _checked(RELIABILITY, given, "reliability.coalition")
        states = tuple(sorted(tables.members(GROUPS[RELIABILITY]))) if state is None else (state,)
        self.add(Change(0, RELIABILITY, states, number))

    def set_stance(self, value: object) -> None:
        """Queue a lasting stance for the United States, given by its name or by its code in a `Call`."""
        given = plain(value)
        if type(given) is int and 0 <= given < len(STANCES):
            given = STANCES[given]
        stance = _checked("stance", given, "us.initial_stance")
        self.add(Change(0, STANCE, (self._world.usa,), stance))

    def add(self, change: Change) -> None:
        """Queue a change in place of those that it overrides, unless it is in effect. `schedule` sets its day."""
        if not any(map(self.takes_part, change.states)):
            if change.kind != WITHDRAWAL and change.value not in (0.0, "disengaged"):
                warn("A withdrawal is final, so assigning to that partner does not change the simulation.")
            return
        self.queued = [
            earlier
            for earlier in self.queued
            if earlier.kind != change.kind or not set(earlier.states) <= set(change.states)
        ]
        if change.kind == STANCE and change.value == self.stance():
            return
        if change.kind == RELIABILITY and set(self._stated(change.states)) == {change.value}:
            return
        self.queued.append(change)

    def schedule(self, promised_in: Callable[[World], Any]) -> None:
        """Pass the queued changes to the event loop, ahead of the changes that are still scheduled.

        `promised_in` returns a scenario's delivery probabilities against each side.
        """
        number = int(self._live.state["period"])
        changes = [change._replace(day=self._live.next_instant / DAY) for change in self.queued]
        for later in range(number + 1, max(self._periods) + 1):
            changes += [
                each for each in self._periods[later].changes if any(map(self.takes_part, each.states))
            ]
        coming = periods_after(self._periods[number], changes)
        promised = [promised_in(World(self._world.framework, period.public)) for period in coming]
        self._live.reschedule(self._world, coming, promised)
        self._periods = dict(enumerate([self._periods[number], *coming], number))
        self.promised = dict(enumerate(promised, number + 1))
        self.scheduled += self.queued
        self.queued = []


def _checked(name: str, value: object, parameter: str) -> Value:
    """Return a value that a parameter allows, or raise a `BadInput` about the attribute `name`."""
    return check(name, value, None, {name: replace(schema()[parameter], key=name)})
