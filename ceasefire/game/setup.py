"""The seats and settings of a game."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from agents.reasoning.policy import SUFFIX
from ceasefire.game.orders import Order, checked_orders
from ceasefire.game.records import LATEST, MODELS, SWITCHES, VERSION
from ceasefire.game.seats import checked_seats
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_settings
from environment.support.spellings import class_name
from experiments.settings import scenario as scenarios
from experiments.settings.clauses import announce_adjustments
from experiments.settings.combining import call_settings
from experiments.settings.keywords import split_keywords
from experiments.settings.plain_names import stored_framework
from experiments.uncertainty.parameter_sets import replication_scenario
from experiments.versioning.earlier_versions import KEY as MODEL_VERSION
from experiments.versioning.identity import SEMANTICS


@dataclass(frozen=True)
class Setup:
    """Everything that a game depends on apart from its seed, replication and choices.

    Attributes
    ----------
    arguments : dict
        The part of a record that gives this setup. Files are included by their content.
    orders : tuple of Order
        The standing orders given so far.
    version : int
        The version of the game, which fixes the questions that are asked and the model (`game.records.MODELS`).
    """

    seats: tuple[str, ...]
    scenario: scenarios.Scenario
    standing_orders: bool
    crisis: bool
    fixed_parameters: bool
    arguments: dict[str, Any]
    orders: tuple[Order, ...] = ()
    version: int = VERSION

    def scenario_of(self, seed: int, replication: int) -> scenarios.Scenario:
        """Return the scenario with the parameters that ``ceasefire run`` uses for a replication."""
        return (
            self.scenario if self.fixed_parameters else replication_scenario(self.scenario, seed, replication)
        )


def make_setup(
    seats: str | Sequence[str],
    framework: Any = PLAN,
    scenario: Any = "baseline",
    settings: Mapping[str, Any] | None = None,
    *,
    standing_orders: bool | str | Mapping[str, str] = False,
    crisis: bool = False,
    fixed_parameters: bool = False,
    **keywords: Any,
) -> Setup:
    """Check the arguments of a `Game` and resolve its scenario."""
    named = standing_orders if isinstance(standing_orders, str | Mapping) else None
    has_orders = standing_orders if named is None else True
    switches = dict(zip(SWITCHES, (has_orders, crisis, fixed_parameters), strict=True))
    for name, value in switches.items():
        if not isinstance(value, bool):
            raise BadInput(name, value, "True or False")
    given, classes = split_keywords(call_settings(settings, plain_settings(keywords)))
    name, patch, _ = scenarios.read_patch(scenario)
    _refuse_own_agents(
        {f"rules.{role}": f"{kind.__name__}.py:" for role, kind in classes.items()} | patch | given
    )
    days, framework = given.pop("days", None), stored_framework(framework)
    resolved = scenarios.resolve(framework, scenario, given, days)
    announce_adjustments(resolved.adjustments)
    if not (isinstance(framework, str) and framework in frameworks.shipped()):
        framework = frameworks.to_mapping(scenarios.resolve(framework).framework)  # before the settings
    if not (isinstance(scenario, str) and scenario in scenarios.shipped()):
        scenario = {"name": name, "set": patch}
    names = checked_seats(seats, resolved.world)
    arguments = {
        "seats": names,
        "framework": framework,
        "scenario": scenario,
        "settings": {key: value for key, value in resolved.settings.items() if key != MODEL_VERSION},
    }
    orders = () if named is None else checked_orders(named, names, 0, "standing_orders")
    version = LATEST[resolved.model_version or SEMANTICS]
    return Setup(
        names, resolved, bool(has_orders), crisis, fixed_parameters, arguments | switches, orders, version
    )


def versioned_setup(version: int, settings: Mapping[str, Any], **arguments: Any) -> Setup:
    """Return the setup of a saved game or link, under the model of its version unless its settings name a model."""
    earlier = {} if MODELS[version] == SEMANTICS else {MODEL_VERSION: MODELS[version]}
    setup = make_setup(settings={**earlier, **settings}, **arguments)
    return replace(setup, version=version) if MODELS[setup.version] == MODELS[version] else setup


def _refuse_own_agents(settings: Mapping[str, Any]) -> None:
    """Refuse agents from files and classes: a game replays events, and its record must be complete."""
    for key, rule in settings.items():
        if key.startswith("rules.") and (class_name(rule) or str(rule).endswith(SUFFIX)):
            allowed = "a built-in decision rule; to use your own agent in a game, give it a seat"
            raise BadInput(key, str(rule).removesuffix(".py:"), allowed)
