"""Give a user's agents their own parameters and random numbers, and read their own outcomes.

The class attribute ``patience`` of a user's Russia is the setting ``russia.patience``. If the class lists ``probes`` in
``reported_outcomes``, that attribute is the outcome ``russia_probes``.
"""

from __future__ import annotations

import hashlib
import math
from collections.abc import Callable, Mapping
from numbers import Real
from typing import Any

from environment.engine.registry import CAST
from environment.errors import BadInput, RunFailed, nearest
from environment.mesa_support.user_code import describe_error
from environment.parties import PartyBase
from environment.support.plain_values import plain
from environment.support.spellings import OWN_KEY, as_kind

KINDS = {bool: "true or false", int: "a number", float: "a number", str: "a text"}
"""The types of attribute that can be settings, and what each accepts."""


def own_parameters(own: type, role: str) -> dict[str, Any]:
    """Return the defaults of a class's own settings by key. Its outcomes and built-in attributes are not settings."""
    built_in, outcomes = CAST.get(role, CAST["states"]), own_outcomes(own, role).values()
    return {
        f"{role}.{name}": plain(default)
        for name in dir(own)
        if not (name.startswith("_") or hasattr(built_in, name) or name in outcomes)
        and isinstance(default := getattr(own, name), Real | str)
        and type(plain(default)) in KINDS
    }


def own_settings(own: type, role: str, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that a scenario gives to the attributes of a class, by attribute.

    Raises
    ------
    BadInput
        If the class has no such parameter, or a value is not of the same kind as its default.
    """
    prefix = f"{role}."
    given = {key: values[key] for key in values if key.startswith(prefix) and OWN_KEY.fullmatch(key)}
    defaults = own_parameters(own, role) if given else {}
    attributes = {}
    for key, value in given.items():
        if key not in defaults:
            allowed = (
                f"a parameter of {own.__name__} ({', '.join(defaults) or 'it has none'}), which is a number, a switch "
                "or a text that is assigned in the body of the class"
            )
            raise BadInput(key, value, allowed, nearest=nearest(key, defaults))
        attributes[key.removeprefix(prefix)] = _converted(key, value, type(defaults[key]))
    return attributes


def _converted(key: str, given: Any, kind: type) -> Any:
    """Return a value as the type of its default. A parameter whose default is a whole number also takes fractions."""
    value = as_kind(kind, given)
    if type(value) is kind:
        return value
    number = as_kind(float, value)
    if kind is bool and number in (0, 1):
        return bool(number)
    if kind in (int, float) and type(number) in (int, float):
        return float(number)
    raise BadInput(key, given, KINDS[kind])


def own_outcomes(own: type, role: str) -> dict[str, str]:
    """Return the attributes that a class lists in ``reported_outcomes``, by the name of their outcome."""
    listed = getattr(own, "reported_outcomes", PartyBase.reported_outcomes)
    names = [listed] if isinstance(listed, str) else listed
    if not isinstance(names, list | tuple) or not all(str(name).isidentifier() for name in names):
        raise BadInput(
            f"{own.__name__}.reported_outcomes", listed, "names of attributes, such as ('probes',)"
        )
    return {f"{role}_{name}": name for name in names}


def paired_uniform(agent: Any, occasion: Any, purpose: str) -> float:
    """Return a uniform number that depends only on the run, the agent, the occasion and the purpose.

    An observation is identified by its ``u``, which is the same in all cases even if the decision's hour differs.
    """
    number = getattr(occasion, "u", occasion)
    if not isinstance(number, (float, Real)):  # the first check is far faster
        allowed = "the argument of a decision or a number, as in self.paired_random(situation, 'veto')"
        raise BadInput("occasion", occasion, allowed)
    run = agent.model.live
    address = f"{run.seed} {run.replication} {agent.role} {agent.place} {float(number).hex()} {purpose}"
    bits = int.from_bytes(hashlib.blake2b(address.encode(), digest_size=8).digest())
    return math.ldexp(bits >> 11, -53)


class OwnAgents:
    """The agents of one model that are of a user's classes.

    Parameters
    ----------
    values
        The scenario's values by key.

    Attributes
    ----------
    at_end : list of callable
        The model calls each of these once, when the run has ended.
    kept : dict or None
        The outcomes at the end of the run, once Mesa's clock has passed it.
    """

    def __init__(self, values: Mapping[str, Any]) -> None:
        self.at_end: list[Callable[[], None]] = []
        self.kept: dict[str, float] | None = None
        self._values = values
        self._settings: dict[str, dict[str, Any]] = {}
        self._reporters: dict[str, list[tuple[Any, str]]] = {}
        self._is_reading = False

    def create(self, own: Any, role: str, *arguments: Any) -> Any:
        """Return a new agent of a class. Its settings are in place before its constructor runs."""
        if role not in self._settings:
            self._settings[role] = own_settings(own, role, self._values)
        if settings := self._settings[role]:
            agent = own.__new__(own, *arguments)
            vars(agent).update(settings)
            agent.__init__(*arguments)
        else:
            agent = own(*arguments)
        if isinstance(agent, PartyBase) and "model" not in vars(agent):
            raise TypeError("super().__init__() was not called")
        for name, value in settings.items():
            if getattr(agent, name) != value:
                allowed = f"a parameter that {own.__name__}.__init__ does not overwrite; use a second attribute there"
                raise BadInput(f"{role}.{name}", value, allowed)
        for outcome, attribute in own_outcomes(own, role).items():
            self._reporters.setdefault(outcome, []).append((agent, attribute))
        return agent

    def outcomes(self, is_final: bool) -> dict[str, float]:
        """Return each own outcome, summed over the agents that report it. Before the end, an unreadable one is NaN."""
        if self._is_reading:  # an outcome may be a property that uses the model's other outcomes
            return {}
        if self.kept and not any(map(math.isnan, self.kept.values())):
            return self.kept
        self._is_reading = True
        try:
            return {
                outcome: math.fsum(_read(agent, attribute, is_final) for agent, attribute in reporters)
                for outcome, reporters in self._reporters.items()
            }
        finally:
            self._is_reading = False


def _read(agent: Any, attribute: str, is_final: bool) -> float:
    try:
        value = plain(getattr(agent, attribute))
    except Exception as error:  # noqa: BLE001 - the code is the user's
        fault = f"reading it raised {describe_error(error)}"
    else:
        if isinstance(value, Real) and math.isfinite(value):
            return float(value)
        fault = f"it is {value!r:.60} at the end of the run, instead of a finite number"
    if is_final:
        raise RunFailed(f"{type(agent).__name__}.{attribute} is listed in reported_outcomes, but {fault}")
    return math.nan
