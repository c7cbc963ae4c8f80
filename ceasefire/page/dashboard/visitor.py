"""One visitor's model in the Mesa dashboard, whose reliability and US stance outlast Mesa's Reset."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from typing import Any, ClassVar
from weakref import WeakKeyDictionary

from ceasefire.page.dashboard.model import MODEL_LOCK, DashboardModel
from ceasefire.page.dashboard.timeline import Timeline, run_to_timeline
from environment.frameworks.names import PLAN
from environment.model import CeasefireModel
from environment.parameters import defaults
from experiments.settings.plain_names import CALIBRATED, plain_framework
from experiments.uncertainty.parameter_sets import ordered_draws

RELIABILITY, STANCE = "reliability", "us.initial_stance"
"""The keys of the two settings that a visitor changes above the timelines."""
RUN_ARGUMENTS = {"seed", "rng", "replication", "hours_per_step", "keep_log", "heartbeat"}
"""The arguments that select or pace a run, and leave its odds as they are."""
PLAN_ARGUMENTS = {
    "framework": (PLAN, plain_framework(PLAN)),
    "scenario": ("baseline",),
    "violator": (CALIBRATED,),
    "fixed_parameters": (False,),
}
"""The values with which further arguments describe the plan."""
_OWN_TIMELINES: WeakKeyDictionary[CeasefireModel, tuple[object, Timeline]] = WeakKeyDictionary()
"""Each model's latest timeline, after the changes with which it was run."""


def departures_from_plan(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return those of a model's arguments, apart from reliability, under which the plan's curves do not apply."""
    return {key: value for key, value in arguments.items() if not _keeps_curves(key, value)}


def _keeps_curves(key: str, value: object) -> bool:
    if key == RELIABILITY or key in RUN_ARGUMENTS:
        return True
    if key in PLAN_ARGUMENTS:
        return value in PLAN_ARGUMENTS[key]
    if key in ordered_draws()[0]:  # any value stops a calibrated parameter from being drawn
        return False
    return key in defaults() and value == defaults()[key]


class VisitorModel(DashboardModel):
    """A model that knows the timelines of the opening settings and of its own run.

    Reset calls a model's class with the values of Mesa's controls. `visitor_model` therefore gives each visitor a
    subclass, which keeps everything else.

    Attributes
    ----------
    opening : dict
        The arguments of the visitor's first model.
    unlisted : dict
        The arguments that Reset does not pass.
    chosen : dict
        The visitor's latest reliability and US stance, if any, by their keys.
    given : dict
        The arguments of this model.
    """

    opening: ClassVar[dict[str, Any]]
    unlisted: ClassVar[dict[str, Any]]
    chosen: ClassVar[dict[str, Any]]
    _opening_timelines: ClassVar[dict[tuple[int, int], Timeline]]  # by seed and replication

    def __init__(self, **arguments: Any) -> None:
        given = self.unlisted | arguments
        super().__init__(**given)
        self.given = given
        self._chosen_after_ending: dict[str, Any] = {}
        for key, value in self.chosen.items():
            self._assign(key, value)

    @property
    def united_states(self) -> Any:
        """The agent of the United States."""
        return self.parties.responders[self.world.usa]

    def choose(self, key: str, value: object) -> None:
        """Change the reliability or the US stance from now on, and for the runs that Reset starts."""
        with MODEL_LOCK:
            self.chosen[key] = value
            if self.over:
                self._chosen_after_ending[key] = value
            else:
                self._assign(key, value)

    def _assign(self, key: str, value: object) -> None:
        if key == RELIABILITY:
            self.reliability = value
        else:
            self.united_states.stance = value

    @property
    def initial_stance(self) -> str:
        """The stance of the United States before any choice of the visitor."""
        return str(self.world.values[STANCE])

    def shown_settings(self) -> dict[str, Any]:
        """Return the reliability and the US stance that the visitor has set, whatever has happened in the run since."""
        reliability = self.given.get(RELIABILITY)
        if not isinstance(reliability, int | float):
            reliability = self.reliability
        return {RELIABILITY: reliability, STANCE: self.initial_stance} | self.chosen

    def departures(self) -> dict[str, Any]:
        """Return the arguments of this model under which the plan's curves do not apply."""
        return departures_from_plan(self.given)

    def opening_timeline(self) -> Timeline:
        """Return the timeline of the opening settings with this model's random numbers."""
        seed, replication = numbers = self.live.seed, self.live.replication
        if numbers not in self._opening_timelines:
            model = CeasefireModel(**self.opening | {"seed": seed, "replication": replication})
            self._opening_timelines[numbers] = run_to_timeline(model)
        return self._opening_timelines[numbers]

    def own_timeline(self) -> Timeline:
        """Return the timeline that this run will have or, after a change that came too late, the next run."""
        changes = [*self.assignments.scheduled, *self.assignments.queued], dict(self._chosen_after_ending)
        if self not in _OWN_TIMELINES or _OWN_TIMELINES[self][0] != changes:
            ahead = type(self)(**self.given) if self._chosen_after_ending else copy.deepcopy(self)
            _OWN_TIMELINES[self] = changes, run_to_timeline(ahead)
        return _OWN_TIMELINES[self][1]


def visitor_model(opening: Mapping[str, Any], unlisted: Mapping[str, Any]) -> VisitorModel:
    """Return a new visitor's first model. `unlisted` has the arguments that Mesa's controls do not pass."""
    kept = {
        "opening": {**unlisted, **opening},
        "unlisted": dict(unlisted),
        "chosen": {},
        "_opening_timelines": {},
    }
    model: VisitorModel = type("DashboardModel", (VisitorModel,), kept)(**opening)
    return model
