"""One visitor's model in the Mesa dashboard, whose reliability and US stance can be changed at any time."""

from __future__ import annotations

import copy
import logging
from collections.abc import Callable, Mapping
from typing import Any, ClassVar
from weakref import WeakKeyDictionary

from ceasefire.page.dashboard.curves import kept_stance_settings
from ceasefire.page.dashboard.model import MODEL_LOCK, DashboardModel
from ceasefire.page.dashboard.timeline import Timeline, run_to_timeline
from environment.engine import what_ifs
from environment.frameworks.names import PLAN
from environment.log import STANCES
from environment.model import CeasefireModel
from environment.parameters import defaults
from experiments.settings.plain_names import CALIBRATED, plain_framework
from experiments.uncertainty.parameter_sets import ordered_draws

RELIABILITY, KEPT_STANCE = "reliability", "kept_stance"
"""The two arguments of a `VisitorModel` that a visitor changes above the timelines."""
INITIAL_STANCE = "us.initial_stance"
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

    Parameters
    ----------
    kept_stance : str, optional
        A stance that the United States keeps from day 0. Without one, its initial stance changes at random.
    **given
        The arguments of a `CeasefireModel`.

    Attributes
    ----------
    opening : dict
        The arguments of the visitor's first model, which `visitor_class` sets.
    chosen : dict
        The latest reliability and kept stance that the visitor has chosen since this run began, by their keys.
    failure : str
        The error of a user's agent that has stopped this run, if any.
    """

    opening: ClassVar[dict[str, Any]]
    _opening_timelines: ClassVar[dict[tuple[int, int], Timeline]]  # by seed and replication
    _is_changed_after_ending = False
    failure = ""

    def __init__(self, kept_stance: str | None = None, **given: Any) -> None:
        arguments: dict[str, Any] = given | kept_stance_settings(kept_stance)
        super().__init__(**arguments)
        self.given, self._first_kept_stance = given, kept_stance
        self.chosen: dict[str, Any] = {}

    def after_choice(self, key: str, value: Any) -> VisitorModel:
        """Return the model with another reliability or kept stance from now on. Before the first step, it is a new one.

        A kept stance of None lets the initial stance change at random or, unless `can_change_stance`, keeps it.
        """
        with MODEL_LOCK:
            if not self.time:
                return self._restarted({key: value})
            if not self.running:
                self._is_changed_after_ending = True
            elif key == RELIABILITY:
                self.reliability = value
            else:
                value = value or (None if self.can_change_stance() else self.initial_stance)
                self._keep_stance(value)
            self.chosen[key] = value
            return self

    def _restarted(self, choices: Mapping[str, Any]) -> VisitorModel:
        return type(self)(**{**self.choices(), **choices})

    def choices(self) -> dict[str, Any]:
        """Return the arguments of a new run that starts with the visitor's latest choices."""
        return {**self.given, KEPT_STANCE: self._first_kept_stance, **self.chosen}

    def _keep_stance(self, stance: str | None) -> None:
        """Queue a lasting stance, even one that the United States has by chance, which an assignment would ignore."""
        assignments = self.assignments
        assignments.set_stance(stance or self.initial_stance)  # refuses a state that has withdrawn
        assignments.queued = [each for each in assignments.queued if each.kind != what_ifs.STANCE]
        if stance and stance != self._fixed_stance():
            assignments.queued.append(what_ifs.Change(0, what_ifs.STANCE, (self.world.usa,), stance))

    def _fixed_stance(self) -> object:
        """Return the stance that the visitor's choices have fixed so far, or None if it still changes at random."""
        fixed = [each.value for each in self.assignments.scheduled if each.kind == what_ifs.STANCE]
        return fixed[-1] if fixed else self._first_kept_stance

    @property
    def initial_stance(self) -> str:
        """The stance of the United States before any choice of the visitor."""
        return str(self.world.values[INITIAL_STANCE])

    @property
    def kept_stance(self) -> str | None:
        """The stance that the visitor has chosen to keep, if any."""
        stance: str | None = self.choices()[KEPT_STANCE]
        return stance

    def can_change_stance(self) -> bool:
        """Return whether random changes of stance can be chosen. A run with a kept stance cannot go back."""
        return not (self.time and self.running and self._fixed_stance())

    def stance_options(self) -> list[tuple[str, str | None]]:
        """Return the label and the kept stance of each choice that the visitor has now."""
        options: list[tuple[str, str | None]] = []
        for stance in STANCES:
            is_initial = stance == self.initial_stance
            if is_initial and self.can_change_stance():
                options.append((f"US starts {stance}", None))
            if not is_initial or not self.can_change_stance() or stance == self.kept_stance:
                options.append((f"US stays {stance}", stance))
        return options

    def shown_reliability(self) -> float:
        """Return the reliability that the visitor has set, whatever has happened in the run since."""
        reliability = self.choices().get(RELIABILITY)
        return float(reliability if isinstance(reliability, int | float) else self.reliability)

    def shown_stance(self) -> str:
        """Return the US stance that the visitor has set, whatever has happened in the run since."""
        return str(self.kept_stance or self.initial_stance)

    def attempt(self, advance: Callable[[], object]) -> None:
        """Call a function that advances the run. If a user's agent raises, stop the run and note the `failure`."""
        try:
            advance()
        except Exception as error:  # Solara would discard the page
            logging.getLogger(__name__).exception("the run failed")
            self.failure, self.running = f"{type(error).__name__}: {error}", False

    def _next_step(self) -> None:
        if self.running:
            self.attempt(super()._next_step)

    def departures(self) -> dict[str, Any]:
        """Return the arguments of this model under which the plan's curves do not apply."""
        return departures_from_plan(self.given)

    def has_curves(self) -> bool:
        """Return whether the plan's curves apply. None is precomputed for an initial stance that is kept."""
        return not self.departures() and self.kept_stance != self.initial_stance

    def opening_timeline(self) -> Timeline:
        """Return the timeline of the opening settings with this model's random numbers."""
        seed, replication = numbers = self.live.seed, self.live.replication
        if numbers not in self._opening_timelines:
            model = CeasefireModel(**self.opening | {"seed": seed, "replication": replication})
            self._opening_timelines[numbers] = run_to_timeline(model)
        return self._opening_timelines[numbers]

    def own_arguments(self) -> dict[str, Any]:
        """Return the arguments with which the run of `own_timeline` starts."""
        return self.given | self.chosen if self._is_changed_after_ending else self.given

    def own_timeline(self) -> Timeline:
        """Return the timeline that this run will have or, after a change that came too late, the next run."""
        changes = [*self.assignments.scheduled, *self.assignments.queued], dict(self.chosen)
        is_next = self._is_changed_after_ending
        if self not in _OWN_TIMELINES or _OWN_TIMELINES[self][0] != (changes, is_next):
            ahead = self._restarted({}) if is_next else copy.deepcopy(self)
            _OWN_TIMELINES[self] = (changes, is_next), run_to_timeline(ahead)
        return _OWN_TIMELINES[self][1]


def visitor_class(opening: Mapping[str, Any]) -> type[VisitorModel]:
    """Return the class of a new visitor's models, given the arguments of the first one."""
    return type("DashboardModel", (VisitorModel,), {"opening": dict(opening), "_opening_timelines": {}})
