"""Warn of assignments and removals that cannot change a Mesa model's run, and name the route that can."""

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

import numpy as np

from environment.mesa_support.user_code import is_ours
from environment.parameters import COMBINED
from environment.support.plain_values import plain

ARGUMENTS = frozenset(
    {*COMBINED, "framework", "scenario", "seed", "replication", "days", "model_version"}
    | {"russia", "ukraine", "coalition", "usa", "heartbeat", "keep_log", "fixed_parameters"}
)
"""Keyword arguments of the model that configure a run but are not parameter keys."""
STATE_SETTINGS = ("strength", "takes_part", "withdrawal_day")
STATE_TRAITS = ("will", "weight", "exposure")
"""Columns of the table of states that have no setting."""
AGENT_SETTINGS = frozenset({*STATE_SETTINGS, "reliability", "stance"})
STANCE_NAMES = ("stance", "us_stance", "us.stance")
WHAT_CAN_CHANGE = (
    "During a run, you can set the reliability of the model or of a partner's agent, set the stance of the "
    "UnitedStates agent, or remove a partner's agent."
)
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
OTHER_NAME = "If the attribute is your own, give it another name."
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


def check_agent_assignment(agent: Any, name: str, value: object, caller: FrameType) -> bool:
    """Warn if the event loop ignores an assignment to an agent. Return whether to store the attribute anyway.

    The warning does not depend on the caller. Storing does, because a class may read such an attribute itself: it keeps
    those that it declares, or first sets in a method other than ``step``.
    """
    if (
        caller.f_code.co_name == "__init__"
        and _is_built_in_class(type(agent))
        and is_ours(caller.f_code.co_filename)
    ):
        return True  # saves time in every run
    if not _is_field(agent, name):
        warn_of_agent_attribute(agent, name, value)
        return True
    declared = getattr(type(agent), name, None)
    if isinstance(declared, property) and declared.fset:
        return True
    is_own = name in vars(agent) or (hasattr(type(agent), name) and not isinstance(declared, property))
    is_stored = is_own or (caller.f_code.co_name != "step" and is_own_method(agent, caller))
    warn_of_agent_attribute(agent, name, value, is_stored)
    return is_stored


def _is_field(agent: Any, name: str) -> bool:
    """Return whether a name is that of a field of an agent's record, or of one of its traits."""
    is_trait = name in AGENT_SETTINGS or (name in STATE_TRAITS and agent.role == "states")
    return is_trait or name in agent.model.live.states.dtype[agent.table].base.fields


def warn_of_agent_attribute(agent: Any, name: str, value: object, is_stored: bool = True) -> None:
    """Warn if an agent's attribute is named after a field or a setting that has another value."""
    key = agent.model.setting_named(name) or agent.model.setting_named(f"{name}_{agent.role}")
    if not (key or _is_field(agent, name)):
        return
    is_recorded = name in agent.record.dtype.fields
    in_use = agent.record[name] if is_recorded else agent.world.values.get(key)
    if np.isscalar(value) and plain(value) == plain(in_use):
        return
    if name in STATE_SETTINGS and getattr(agent, "iso3", "UKR") != "UKR":
        route = setting_route(f"state.{agent.iso3}.{name}", value, is_stored)
    elif name in ("reliability", "stance") and agent.role == "states" and is_stored:
        route = f"Set self.{name} in __init__, without declaring it in the class. {WHAT_CAN_CHANGE}"
    elif key or name in STANCE_NAMES:
        route = setting_route(key or name, value, is_stored)
    elif is_recorded:
        route = (
            f"The built-in decisions read the agent's record: assign to self.record[{name!r}], or override them in a "
            "subclass."
        )
    else:
        route = "Pass a setting to CeasefireModel, or override the agent's decisions in a subclass."
    warn_of_assignment(name, route, is_stored)


def setting_route(key: str, value: object, is_stored: bool) -> str:
    """Return the sentences that say how to change a setting. A stored attribute gets the same ones for any value."""
    if key in STANCE_NAMES:
        return WHAT_CAN_CHANGE
    shown = repr(value) if isinstance(value, int | float | str) and not is_stored else "..."
    argument = f"{key}={shown}" if key.isidentifier() else f"**{{{key!r}: {shown}}}"
    during_run = f"To reseed this model, call reset_rng({shown})." if key == "seed" else WHAT_CAN_CHANGE
    return f"Create CeasefireModel({argument}) instead. {during_run}"


def warn_of_assignment(name: str, route: str, is_stored: bool) -> None:
    """Warn that the simulation ignores an assignment to the attribute `name`, and give the `route` that works."""
    if is_stored:
        warn(f"Assigning to {name!r} does not change the simulation's own value. {route} {OTHER_NAME}")
    else:
        warn(f"Assigning to {name!r} does not change the simulation. {route}")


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


class ByTier(np.ndarray[Any, Any]):
    """A copy of a state's reliability by tier, which warns if an entry is set. Read-only arrays refuse ``*=``."""

    def __setitem__(self, tier: Any, value: Any) -> None:
        if self.flags.owndata:  # the user's own copy
            super().__setitem__(tier, value)
        else:
            warn(
                "Assigning to an entry of 'reliability' does not change the simulation. Assign one number for all "
                "tiers, or pass a setting such as **{'reliability.tier_2': 0.5} to CeasefireModel."
            )

    def __array_wrap__(self, array: Any, context: Any = None, return_scalar: bool = False, /) -> Any:
        """Return the result of a calculation as an ordinary array or number."""
        return np.asarray(array)[()]

    def __repr__(self) -> str:
        return repr(np.asarray(self))
