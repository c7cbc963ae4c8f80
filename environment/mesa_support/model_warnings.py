"""Warn of removals, copies and habits that a Mesa model's run ignores, and name the route that works."""

from __future__ import annotations

import copy
import inspect
import sys
import warnings
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path
from types import FrameType
from typing import Any

from environment.mesa_support.assignment_checks import WHAT_CAN_CHANGE
from environment.mesa_support.user_code import is_ours

LEFT_THE_SET = (
    "Taking an agent out of model.agents does not change the simulation. To let a partner withdraw, call its "
    "agent's remove()."
)
EXTRA_STATE = (
    "A further State agent is never asked to respond, because the list of states is fixed. To change how they "
    "decide, create CeasefireModel(coalition=YourClass). To strengthen one, pass **{'state.DEU.strength': 40}."
)
EXTRA_LEADERSHIP = (
    "A further agent for Russia or Ukraine is never asked to decide. To replace a leadership, create "
    "CeasefireModel(russia=YourClass) or CeasefireModel(ukraine=YourClass)."
)
CHANGED_SCENARIO = (
    "Changing a Scenario does not change a model that was created from it. Create a new model from the scenario. "
    f"{WHAT_CAN_CHANGE}"
)
OTHER_STEPS = (
    "An agent's step is called once a step, and steps last one hour in ceasefire.run and in sweeps, so their results "
    "will differ from this model's. Use hours_per_step=1, or rename the method and schedule it in __init__: "
    "self.model.schedule_recurring(self.update, mesa.time.Schedule(interval=24))."
)
READS_STEPS = (
    "In a decision, model.steps depends on hours_per_step and heartbeat. Read model.time, in hours, instead."
)
READS_COLLECTOR = (
    "In a decision, the rows of model.datacollector depend on how the model is run. Read model.outcomes() or "
    "model.log instead."
)
STOPS_RUNNING = "An agent cannot end a run by setting model.running. Return True from gives_up instead."
ALL_REMOVED = (
    "Removing all agents does not change the simulation. To let a partner withdraw, call its agent's remove(). "
    "To leave it out from the start, pass a setting such as **{'state.DEU.takes_part': 0}."
)


def warn(message: str) -> None:
    """Issue a warning that points to the user's code, past the frames of Mesa, of the model and of copying."""
    frame = sys._getframe(1)
    while frame.f_back and (_is_built_in(frame.f_code.co_filename) or frame.f_globals is vars(copy)):
        frame = frame.f_back
    file, module = frame.f_code.co_filename, frame.f_globals.get("__name__", "")
    warnings.warn_explicit(message, UserWarning, file, frame.f_lineno, module, _warnings_shown(file))


@cache
def _warnings_shown(file: str) -> dict[Any, Any]:
    """Return a file's registry of warnings. Python keeps it among the globals, which a sweep renews for each run."""
    return {}


@cache
def _is_built_in(file: str) -> bool:
    mesa = sys.modules.get("mesa")  # the main process of a sweep does not import it
    return is_ours(file) or (mesa is not None and Path(file).is_relative_to(mesa.__path__[0]))


def _is_built_in_class(kind: type) -> bool:
    return _is_built_in(getattr(sys.modules.get(kind.__module__), "__file__", None) or kind.__module__)


def is_own_method(owner: object, frame: FrameType) -> bool:
    """Return whether a frame runs code from the body of an object's class or of one of its base classes."""
    module, name = frame.f_globals.get("__name__"), frame.f_code.co_qualname
    return any(
        kind.__module__ == module and name.startswith(f"{kind.__qualname__}.") for kind in type(owner).__mro__
    )


def declared_values(kind: type) -> Iterator[tuple[str, Any]]:
    """Yield the numbers and texts that the user's part of a class assigns in its body, with their names."""
    for name, value in declared_members(kind):
        if not name.startswith("_") and isinstance(value, int | float | str):
            yield name, value


def declared_members(kind: type) -> Iterator[tuple[str, Any]]:
    """Yield the names and values of all that the user's part of a class defines."""
    for base in kind.__mro__[:-1]:
        if not _is_built_in_class(base):
            yield from vars(base).items()


def warn_of_shared_callbacks(callbacks: Iterable[Callable[..., Any]]) -> None:
    """Warn of each callback that a copy of a model shares with its original: Python copies no functions or classes."""
    for callback in callbacks:
        owner = callback.__self__ if inspect.ismethod(callback) else callback
        if inspect.isroutine(owner) or inspect.isclass(owner):
            warn(
                f"The function {callback.__name__!r} is not copied with the model. If it uses the original model, "
                "running the copy will change or read the original. Use a method of the model, of an agent or of "
                "another object instead."
            )


def removal_advice(party: object) -> str:
    """Return the warning for the removal of a leadership or of Ukraine's forces, which the event loop still asks."""
    advice = f"Removing the agent of {getattr(party, 'name', 'a party')} does not change the simulation."
    if hasattr(party, "iso3"):
        return f"{advice} To keep Ukraine's forces from acting, pass **{{'reliability.ukraine': 0}}."
    return (
        f"{advice} To replace a leadership, create CeasefireModel(russia=...) or CeasefireModel(ukraine=...)."
    )
