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
    Signature,
    first_period,
    periods,
    periods_after,
    read_what_ifs,
)
from environment.errors import BadInput
from environment.log import STANCES
from environment.mesa_support.assignment_checks import refusal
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
        self._signature = world.what_ifs.signature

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

    def _reliabilities(self, preagreed: tuple[bool, ...], public: bool = False) -> NDArray[np.float64]:
        """Return the reliabilities by tier and state: the true ones, or those that the sides take for true."""
        period = self._periods[int(self._live.state["period"])]
        values = period.public if public else period.actual
        single = dict(read_what_ifs(values).reliabilities)
        for change in _held_back(self.queued, self._later_changes()):
            if change.kind == RELIABILITY:
                single |= dict.fromkeys(change.states, float(change.value))
        return np.array(reliability_table(values, preagreed, self._world.ukraine_state, single))

    def _stated(self, states: tuple[int, ...], public: bool = False) -> list[float]:
        """Return the reliability of each remaining state at each tier that asks it, as if all were pre-agreed."""
        table, tiers = self._reliabilities((True,) * MAX_TIERS, public), self._world.tiers
        stated = []
        for state in filter(self.takes_part, states):
            asking = [k for k in range(tiers.size) if any(state in side[k] for side in tiers.called)]
            stated += table[asking or [0], state].tolist()
        return stated

    def set_reliability(self, value: object, state: int | None = None) -> None:
        """Queue a new reliability for one partner, or by default for all."""
        given, tiers = plain(value), self._world.tiers
        if self._is_read_back(given, state):
            return
        if isinstance(given, list) and len(given) == MAX_TIERS:  # as after `state.reliability *= 0.5`
            if not all(given[k] == given[0] and tiers.preagreed[k] for k in range(tiers.size)):
                raise BadInput(RELIABILITY, given, "one number from 0 to 1, which applies to all tiers")
            given = given[0]
        number = _checked(RELIABILITY, given, "reliability.coalition")
        states = tuple(sorted(tables.members(GROUPS[RELIABILITY]))) if state is None else (state,)
        self.add(Change(0, RELIABILITY, states, number))

    def _is_read_back(self, given: object, state: int | None) -> bool:
        """Return whether an assigned value is the present summary of several reliabilities, which must stay apart."""
        if state is not None:
            return bool(given == self.reliability_by_tier(state).tolist())
        stated = self._stated(tables.members(GROUPS[RELIABILITY]))
        return len(set(stated)) > 1 and given == self.mean_reliability()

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
                raise refusal(change.kind, change.value, "A withdrawal is final.")
            return
        self.queued = [
            earlier
            for earlier in self.queued
            if earlier.kind != change.kind or not set(earlier.states) <= set(change.states)
        ]
        if change.kind == STANCE and change.value == self.stance():
            return
        if change.kind == RELIABILITY and self._is_in_effect(change):
            return
        self.queued.append(change)

    def _is_in_effect(self, change: Change) -> bool:
        """Return whether the sides know that some states have a reliability, or will have it from their signature."""
        if self._changes_pledge(change):
            return False
        later = self._later_changes()
        if _with_new_signature(later, [*self.queued, change]) != _with_new_signature(later, self.queued):
            return False
        unsigned = {state for each in later if each.is_signature for state in each.states}
        states = tuple(set(change.states) - unsigned)
        return {*self._stated(states), *self._stated(states, public=True)} <= {change.value}

    def _changes_pledge(self, change: Change) -> bool:
        """Return whether a new reliability changes what the sides expect of a US signature that they foresee."""
        signature, today = self._signature, self._live.next_instant / DAY
        if signature is None or signature.day <= today or not self._world.foresees_later_start:
            return False
        pledge = signature.with_announcements(self._dated_queue()).pledge_on(today)
        return _sets_reliability(change, pledge.states) and change.value != pledge.value

    def _dated_queue(self) -> list[Change]:
        """Return the queued changes with the moment at which they take effect."""
        return [change._replace(day=self._live.next_instant / DAY) for change in self.queued]

    def _later_changes(self) -> list[Change]:
        """Return the scheduled changes that are still to come for the remaining states, even after the horizon."""
        number = int(self._live.state["period"])
        changes = [
            change for later in self._periods if later > number for change in self._periods[later].changes
        ]
        changes += [change for change in self._world.what_ifs.changes if change.day >= self._horizon]
        return [change for change in changes if any(map(self.takes_part, change.states))]

    @property
    def _horizon(self) -> float:
        return float(self._world.values["scenario.days"])

    def schedule(self, promised_during: Callable[[World, Period, Signature | None], Any]) -> None:
        """Pass the queued changes to the event loop, ahead of the changes that are still scheduled.

        `promised_during` returns a period's delivery probabilities against each side.
        """
        number = int(self._live.state["period"])
        assigned = self._dated_queue()
        later = self._later_changes()
        changes = _held_back(assigned, later)
        changes += [change for change in _with_new_signature(later, assigned) if change.day < self._horizon]
        self._signature = self._signature and self._signature.with_announcements(assigned)
        coming = periods_after(self._periods[number], changes)
        promised = [promised_during(self._world, period, self._signature) for period in coming]
        self._live.reschedule(self._world, coming, promised)
        self._periods = dict(enumerate([self._periods[number], *coming], number))
        self.promised = dict(enumerate(promised, number + 1))
        self.scheduled += self.queued
        self.queued = []


def _held_back(assigned: list[Change], later: list[Change]) -> list[Change]:
    """Return assignments that give the United States no reliability before a signature among the `later` changes."""
    signature = next((change for change in later if change.is_signature), None)
    if signature is None:
        return assigned
    changes = []
    for change in assigned:
        is_premature = _sets_reliability(change, signature.states) and change.day < signature.day
        if not is_premature or change.states != signature.states:
            changes.append(change)
        if is_premature:
            changes.append(change._replace(states=signature.states, value=0.0))
    return changes


def _with_new_signature(later: list[Change], assigned: list[Change]) -> list[Change]:
    """Return later changes in which any US signature brings the reliability that would apply without its delay."""
    signatures = [change for change in later if change.is_signature]
    if not signatures:
        return later
    announced, actual = signatures[0], signatures[-1]
    values = [change.value for change in assigned if _sets_reliability(change, announced.states)]
    if not values:
        return later
    others = [change for change in later if not change.is_signature]
    overriding = [
        change
        for change in others
        if _sets_reliability(change, announced.states) and change.day <= announced.day
    ]
    if not any(change.public for change in overriding):
        announced = announced._replace(value=values[-1])
    new_signatures = [announced]
    if overriding and actual.value != announced.value:
        new_signatures.append(actual._replace(public=False))
    place = later.index(signatures[0])
    return [*others[:place], *new_signatures, *others[place:]]


def _sets_reliability(change: Change, states: tuple[int, ...]) -> bool:
    return change.kind == RELIABILITY and set(states) <= set(change.states)


def _checked(name: str, value: object, parameter: str) -> Value:
    """Return a value that a parameter allows, or raise a `BadInput` about the attribute `name`."""
    return check(name, value, None, {name: replace(schema()[parameter], key=name)})
