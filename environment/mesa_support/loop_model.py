"""The base class that keeps the compiled event loop in time with Mesa's clock."""

from __future__ import annotations

import math
from typing import Any

import mesa

from environment.engine.agenda import Entry
from environment.engine.compiled_scenario import World
from environment.engine.live import LiveRun
from environment.engine.questions import ASKED
from environment.mesa_support.assignments import Assignments
from environment.mesa_support.clock import next_event_time
from environment.mesa_support.model_warnings import READS_STEPS, STOPS_RUNNING, warn
from environment.mesa_support.own_agents import OwnAgents
from environment.mesa_support.python_agents import ask_python_agent, mark_python_agents
from environment.parties import Parties
from environment.rules.draws import HOUR
from packaging_support.names import load_module

SETUP = "experiments.compose"
"""Module that turns a model's arguments into a `Setup`. It is loaded by name to avoid a circular import."""


class PendingEvents:
    """A read-only view of a run's scheduled events."""

    def __init__(self, live: LiveRun) -> None:
        self._live = live

    def next_time(self) -> int | None:
        """Return the time of the next event in milliseconds, or None if there is none."""
        return min((entry.time for entry in self._live.coming()), default=None)

    def waiting(self, kind: int) -> list[Entry]:
        """Return the scheduled events of one kind, in order."""
        return [entry for entry in self._live.coming() if entry.kind == kind]


class LoopModel(mesa.Model):  # type: ignore[misc]  # Mesa ships no types
    """A Mesa model whose events are handled by the event loop, which calls back for decisions that are made in Python.

    `environment.model.CeasefireModel` creates the attributes that are declared here.
    """

    world: World
    live: LiveRun
    parties: Parties
    third_parties: list[Any]
    assignments: Assignments
    own_agents: OwnAgents
    hours_per_step: float
    running: bool
    _heartbeat: bool | None  # None until something needs it
    _arguments: dict[str, object]  # of the constructor
    _agent_error: BaseException | None
    _asking = False  # whether the event loop is running
    _loop_goal = -math.inf  # the hour to which `_simulate_ahead` is advancing

    def _simulate_ahead(self, end_time: float) -> float:
        """Advance the event loop to Mesa's next event or to `end_time`, whichever comes first, and return that hour."""
        try:
            while (goal := min(next_event_time(self), end_time)) != self._loop_goal and goal > 0:
                self.__dict__["_loop_goal"] = goal  # faster than `__setattr__`
                self._catch_up(goal)  # stops early if a decision schedules an earlier event
        finally:
            self.__dict__["_loop_goal"] = -math.inf
        if not self.running and self.own_agents.kept is None:
            self._keep_own_outcomes(goal)
        if not self._heartbeat:  # Mesa's events precede the count of their step
            self.__dict__["steps"] = max(0, math.ceil(goal / self.hours_per_step) - 1)
        return goal

    def _keep_own_outcomes(self, goal: float) -> None:
        """Read the users' outcomes at the hour of the ending, if Mesa's clock and events are about to pass it."""
        if self.live.state["ending"] >= 0 and goal > self.event_hour:
            self._asking = True
            try:
                self.own_agents.kept = self.own_agents.outcomes(is_final=False)
            finally:
                self._asking = False

    def _catch_up(self, hours: float | None = None) -> LiveRun:
        """Advance the event loop to an hour or to Mesa's clock, unless it is handling an event, and return the run."""
        if self._asking or "parties" not in self.__dict__:  # an agent's constructor may read the model too
            return self.live
        hours = self.time if hours is None else hours
        instant = math.floor(hours * HOUR)
        instant += (instant + 1) / HOUR <= hours  # the last one whose hour has come
        if instant >= self.live.reached:
            self.run_before(instant + 1)
        return self.live

    def run_before(self, until: int, order: int = 0) -> None:
        """Handle all events before a given time, without moving Mesa's clock.

        Parameters
        ----------
        until : int
            Milliseconds since the cease-fire took effect.
        order : int, default 0
            Events at exactly `until` are also handled if their sort key (``agenda.order_of``) is below this value.
        """
        if self._agent_error is not None:  # an agent raised during an event, so the state is inconsistent
            raise self._agent_error
        if self.assignments.queued or not self.live.is_idle(until):  # saves time in most hourly steps
            mark_python_agents(self)
        ASKED.models.append(self)
        was_running, self.__dict__["_asking"] = self.running, True  # faster than `__setattr__`
        try:
            self._advance(until, order)
        except BaseException as error:
            self._agent_error = error
            raise
        finally:
            self.__dict__["_asking"] = False
            ASKED.models.pop()
        if was_running and not self.running:
            warn(STOPS_RUNNING)
        self.running = not self.over
        while self.own_agents.at_end and not self.running:
            self.own_agents.at_end.pop()()

    def _advance(self, until: int, order: int) -> None:
        """Run the event loop with the queued assignments, and resume it whenever a decision has queued more."""
        while True:
            is_due = (self.live.next_instant, 0) < (until, order) and self.live.state["ending"] < 0
            if self.assignments.queued and is_due:
                self.assignments.schedule(load_module(SETUP).promised_during)
            if self.live.go(until, order) or next_event_time(self) < self._loop_goal:
                return

    def answer(self, question: int, who: int, x: float, y: float) -> float:
        """Call a method of a Python agent on behalf of the compiled event loop.

        Parameters
        ----------
        question : int
            Code of the method, from ``environment.engine.questions``.
        who : int
            Index of the side or state.
        x, y : float
            Arguments of the method, if it needs any.

        Returns
        -------
        float
            The agent's decision, or 0 if the call only informs the agent.
        """
        if self.live.is_log_read:  # an agent may have kept the list
            self.live.update_log()
        decision = ask_python_agent(self, question, who, x, y)
        self.live.views.observation = None  # the loop will overwrite it
        if self.assignments.queued or next_event_time(self) < self._loop_goal:
            self.live.pause()
        return decision

    def current_assignments(self) -> Assignments:
        """Return the queue of assignments, after handling the events up to Mesa's clock if that has started."""
        if self.time > 0:
            self._catch_up()
        return self.assignments

    @property
    def ending(self) -> int:
        """How the run ended, as an index into ``environment.log.ENDINGS``; -1 while it is in progress."""
        return int(self._catch_up().state["ending"])

    @property
    def over(self) -> bool:
        """Whether the run has ended."""
        return self.ending >= 0

    @property
    def _is_deciding(self) -> bool:
        """Whether the caller is an agent's decision, rather than another thread that watches the run."""
        return self._asking and self in ASKED.models

    @property
    def event_hour(self) -> float:
        """The hour of the latest event that the loop has handled or is handling."""
        return int(self.live.state["now"]) / HOUR

    @property
    def _time(self) -> Any:
        """The value behind Mesa's observable ``time``. During a decision it is the hour of that decision."""
        return self.event_hour if self._asking else self.__dict__.get("_time", 0.0)

    @_time.setter
    def _time(self, hours: float) -> None:
        self.__dict__["_time"] = hours

    @property
    def steps(self) -> int:
        """Mesa's count of steps. A decision reads the same number whether the model is stepped or run."""
        if self._is_deciding and (self.hours_per_step != 1 or self._arguments["heartbeat"] is True):
            warn(READS_STEPS)
        if self._asking and not self._heartbeat:
            return math.ceil(float(self.time) / self.hours_per_step)
        return int(self.__dict__.get("steps", 0))

    @steps.setter
    def steps(self, count: int) -> None:
        self.__dict__["steps"] = count
