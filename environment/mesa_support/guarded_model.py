"""The base class that passes assignments and removals on to a run, or says that they cannot change it."""

from __future__ import annotations

import inspect
import sys
from functools import lru_cache
from types import FrameType
from typing import Any

import mesa
import numpy as np
from mesa.agent import AgentSet
from mesa.experimental.scenarios import Scenario

from environment.engine.registry import CAST
from environment.engine.what_ifs import WITHDRAWAL, Change
from environment.mesa_support.assignment_checks import (
    ARGUMENTS,
    OTHER_NAME,
    ROLES,
    STANCE_NAMES,
    refusal,
    setting_route,
)
from environment.mesa_support.loop_model import SETUP, LoopModel
from environment.mesa_support.model_warnings import (
    ALL_REMOVED,
    CHANGED_SCENARIO,
    EXTRA_LEADERSHIP,
    EXTRA_STATE,
    LEFT_THE_SET,
    is_own_method,
    removal_advice,
    warn,
)
from environment.mesa_support.python_agents import unwrapped
from environment.support.plain_values import plain
from packaging_support.names import load_module


def kept_argument(argument: object) -> object:
    """Return what a model keeps to recognise an argument. Of an object, which may not be picklable, it is the id."""
    return plain(argument) if argument is None or np.isscalar(argument) else id(argument)


class GuardedModel(LoopModel):
    """A model that applies the changes which a run allows, and refuses assignments that the event loop would ignore."""

    _emptied = False  # whether `remove_all_agents` was called
    _warned_of_removal = False
    _later_parties: tuple[Any, ...] = ()  # created after the parties, and not checked yet
    _given_reliability: Any = None  # the constructor's argument
    _mesa_scenario: tuple[dict[str, Any], dict[str, Any]] | None = None  # its values now, and as read

    @property
    def reliability(self) -> Any:
        """The partners' reliability, or its mean if they differ. Assign a number to change it for all from now on."""
        if "assignments" not in self.__dict__:
            return self._given_reliability
        return self.current_assignments().mean_reliability()

    @reliability.setter
    def reliability(self, value: Any) -> None:
        if "assignments" not in self.__dict__:  # a subclass has not called this constructor yet
            self._given_reliability = value
        else:
            self.current_assignments().set_reliability(value)

    def __setattr__(self, name: str, value: Any) -> None:
        """Set an attribute. Raise `BadInput` if it would change a setting that is fixed during a run."""
        if name == "reliability":
            if self._stores_argument(value, sys._getframe(1)):
                return
            if isinstance(type(self).reliability, property):
                super().__setattr__(name, value)
                return
        if "live" in self.__dict__:
            self._check_attribute(name, value)
        super().__setattr__(name, value)

    @staticmethod
    @lru_cache(maxsize=4096)
    def setting_named(name: str) -> str | None:
        """Return the key of the setting that an attribute's name spells, or None if it spells none."""
        return name if name in STANCE_NAMES else load_module(SETUP).setting_named(name)

    def _check_attribute(self, name: str, value: Any) -> None:
        """Raise `BadInput` if an attribute is named after a setting, unless it only stores what is in use."""
        key = name if name in ARGUMENTS else self.setting_named(name)
        if key is not None and not self._is_in_use(key, value):
            raise refusal(name, value, f"{setting_route(key, value)} {OTHER_NAME}")

    def _is_in_use(self, key: str, value: Any) -> bool:
        """Return whether the run has this value of a setting. The name of a role may also hold the model's agents."""
        if isinstance(value, Scenario) and self._mesa_scenario:
            return vars(value) is self._mesa_scenario[0]
        if key in ROLES and (value is None or self._are_parties(value)):
            return True
        in_use = self._arguments.get(key), self.world.values.get("scenario.days" if key == "days" else key)
        return kept_argument(value) in in_use

    def _are_parties(self, value: Any) -> bool:
        """Return whether a value is an agent that the event loop asks, or a list or set of such agents."""
        agents = value if isinstance(value, AgentSet | list | tuple) else [value]
        return all(
            isinstance(agent, mesa.Agent) and agent.model is self and agent not in self._later_parties
            for agent in map(unwrapped, agents)
        )

    def _stores_argument(self, reliability: Any, frame: FrameType) -> bool:
        """Return whether a subclass's constructor only stores its argument, which must not undo narrower settings."""
        is_inherited = inspect.getattr_static(type(self), "reliability") is vars(GuardedModel)["reliability"]
        in_constructor = frame.f_code.co_name == "__init__" and is_own_method(self, frame)
        return is_inherited and in_constructor and plain(reliability) == self._given_reliability

    def register_agent(self, agent: Any) -> None:
        """Add an agent to Mesa's agent sets, and note a further party, which the event loop will not ask."""
        super().register_agent(agent)
        if "parties" in self.__dict__ and isinstance(
            agent, CAST["states"] | CAST["russia"] | CAST["ukraine"]
        ):
            self._later_parties += (agent,)

    def deregister_agent(self, agent: Any) -> None:
        """Remove an agent from Mesa's agent sets. A partner withdraws; removing a side only gives a warning."""
        super().deregister_agent(agent)
        if self._emptied:
            return
        if "parties" not in self.__dict__:  # a partner may leave in its constructor
            if isinstance(agent, CAST["states"]) and agent.index != self.world.ukraine_state:
                self.assignments.add(Change(0, WITHDRAWAL, (agent.index,)))
            return
        states = [unwrapped(each) for each in self.parties.responders]
        if agent in states and agent is not states[self.world.ukraine_state]:
            self.current_assignments().add(Change(0, WITHDRAWAL, (states.index(agent),)))
        elif agent in (*states, *map(unwrapped, self.parties.leaderships)):
            self._warn_of_removal(removal_advice(agent))

    def remove_all_agents(self) -> None:
        """Remove all agents from Mesa's agent sets. Continuing the run afterwards gives a warning."""
        self._emptied = True
        super().remove_all_agents()

    def _check_agents(self) -> None:
        """Warn if Mesa's set of agents has changed in a way that the event loop ignores."""
        if self._emptied:
            self._warn_of_removal(ALL_REMOVED)
        elif len(self.agents) < sum(map(len, self.agents_by_type.values())):
            self._warn_of_removal(LEFT_THE_SET)
        if self._later_parties:
            asked = [*map(unwrapped, (*self.parties.leaderships, *self.parties.responders))]
            for party in self._later_parties:
                if party not in asked:
                    warn(EXTRA_STATE if party.role == "states" else EXTRA_LEADERSHIP)
            self._later_parties = ()

    def _check_scenario(self) -> None:
        """Warn, once, if the Mesa scenario from which the model was created has changed."""
        if self._mesa_scenario and plain(self._mesa_scenario[0]) != plain(self._mesa_scenario[1]):
            self._mesa_scenario = None
            warn(CHANGED_SCENARIO)

    def _warn_of_removal(self, advice: str) -> None:
        if not self._warned_of_removal and self.live.state["ending"] < 0:
            self._warned_of_removal = True
            warn(advice)
