"""The seats and settings of a game, and the JSON record from which a game is replayed."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from agents.policy import SUFFIX
from environment import frameworks
from environment.errors import BadInput
from environment.plain_values import plain_settings
from environment.toml_files import user_path
from experiments import scenario as scenarios
from experiments.identity import SEMANTICS
from experiments.keywords import split_keywords
from experiments.parameter_sets import replication_scenario
from game.seats import checked_seats

FORMAT = "ceasefire-game"
SWITCHES = ("standing_orders", "crisis", "fixed_parameters")
FIELDS: dict[str, type | tuple[type, ...]] = {
    "seats": list,
    "seed": int,
    "replication": int,
    "framework": (str, dict),
    "scenario": (str, dict),
    "settings": dict,
    **dict.fromkeys(SWITCHES, bool),
    "choices": list,
    "checksum": str,
}
"""The keys of a record besides ``format`` and ``model_version``, with their types."""
LARGEST_RECORD = 2**22
"""Maximum size of a saved game, in bytes."""


@dataclass(frozen=True)
class Setup:
    """Everything that a game depends on apart from its seed, replication and choices.

    Attributes
    ----------
    arguments : dict
        The part of a record that gives this setup. Files are included by their content.
    """

    seats: tuple[str, ...]
    scenario: scenarios.Scenario
    standing_orders: bool
    crisis: bool
    fixed_parameters: bool
    arguments: dict[str, Any]

    def scenario_of(self, seed: int, replication: int) -> scenarios.Scenario:
        """Return the scenario with the parameters that ``ceasefire run`` uses for a replication."""
        return (
            self.scenario if self.fixed_parameters else replication_scenario(self.scenario, seed, replication)
        )


def make_setup(
    seats: str | Sequence[str],
    framework: Any = "multi-tier",
    scenario: Any = "baseline",
    settings: Mapping[str, Any] | None = None,
    *,
    standing_orders: bool = False,
    crisis: bool = False,
    fixed_parameters: bool = False,
    **keywords: Any,
) -> Setup:
    """Check the arguments of a `Game` and resolve its scenario."""
    switches = dict(zip(SWITCHES, (standing_orders, crisis, fixed_parameters), strict=True))
    for name, value in switches.items():
        if not isinstance(value, bool):
            raise BadInput(name, value, "True or False")
    given, classes = split_keywords(plain_settings(settings) | plain_settings(keywords))
    name, patch, _ = scenarios.read_patch(scenario)
    _refuse_own_agents(
        {f"rules.{role}": f"{kind.__name__}.py:" for role, kind in classes.items()} | patch | given
    )
    days = given.pop("days", None)
    resolved = scenarios.resolve(framework, scenario, given, days)
    if not (isinstance(framework, str) and framework in frameworks.shipped()):
        framework = frameworks.to_mapping(resolved.framework)
    if not (isinstance(scenario, str) and scenario in scenarios.shipped()):
        scenario = {"name": name, "set": patch}
    names = checked_seats(seats, resolved.world)
    arguments = {
        "seats": names,
        "framework": framework,
        "scenario": scenario,
        "settings": dict(resolved.settings),
    }
    return Setup(names, resolved, standing_orders, crisis, fixed_parameters, arguments | switches)


def _refuse_own_agents(settings: Mapping[str, Any]) -> None:
    """Refuse agents from files and classes: a game replays events, and its record must be complete."""
    for key, rule in settings.items():
        if key.startswith("rules.") and (".py:" in str(rule) or str(rule).endswith(SUFFIX)):
            allowed = "a built-in decision rule; to use your own agent in a game, give it a seat"
            raise BadInput(key, str(rule).removesuffix(".py:"), allowed)


def read_record(source: Mapping[str, Any] | str | Path) -> dict[str, Any]:
    """Return the checked fields of a game's record, given as a mapping or as the path of a JSON file.

    Raises
    ------
    BadInput
        If it is not a complete record of this model version.
    """
    record: Any = _read_json(source) if isinstance(source, str | Path) else source
    if not isinstance(record, Mapping) or record.get("format") != FORMAT:
        raise BadInput("record", source, "a game as saved by Game.save or `ceasefire play`")
    if record.get("model_version") != SEMANTICS:
        allowed = f"{SEMANTICS}; only the model version that recorded a game replays it"
        raise BadInput("model_version", record.get("model_version"), allowed, where="record")
    for key, kind in FIELDS.items():
        if not isinstance(record.get(key), kind):
            raise BadInput(
                key, record.get(key), "the value that was saved; the record is damaged", where="record"
            )
    for key, built_in in (("framework", frameworks.shipped()), ("scenario", scenarios.shipped())):
        if isinstance(record[key], str) and record[key] not in built_in:  # a record never refers to a file
            raise BadInput(key, record[key], f"one of {', '.join(built_in)}, or a table", where="record")
    return {key: record[key] for key in FIELDS}


def _read_json(source: str | Path) -> Any:
    try:
        with user_path(str(source)).open("rb") as file:
            return json.loads(file.read(LARGEST_RECORD))
    except OSError as error:
        raise BadInput("record", str(source), f"a file that can be read ({error.strerror})") from None
    except (ValueError, RecursionError):
        raise BadInput("record", str(source), "a saved game; this file is not complete JSON") from None
