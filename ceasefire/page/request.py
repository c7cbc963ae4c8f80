"""Validate a visitor's request for one cease-fire, and return its replay or the explanation of its ending.

A request never names a file on the server.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from itertools import combinations
from typing import Any

from analysis.one_run.explanation import Rerun, chance_of_holding, counterfactuals, explain_ending
from analysis.one_run.history import simulate_history
from analysis.one_run.summary import ending_sentence
from analysis.wording.limits import scenario_caveats
from analysis.wording.notes import Note
from analysis.wording.setting_words import describe_settings, describe_setup
from ceasefire.api.sweeps import comparison
from ceasefire.page.replay.playback import Playback
from environment.data import tables
from environment.errors import BadInput, nearest
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework, short_title
from environment.frameworks.names import PLAN
from environment.log import record
from environment.parameters import Value
from environment.support.formatting import listed
from experiments.compiled import run, simulate_many, simulate_over_sets
from experiments.designs.study import Study
from experiments.settings.combining import refuse_two_names
from experiments.settings.plain_names import stored_framework
from experiments.settings.scenario import Scenario, resolve, shipped
from experiments.settings.table import key_of, spec_of
from experiments.sweep import design_of
from experiments.uncertainty.parameter_sets import (
    conditional_draws,
    ordered_draws,
    replication_scenario,
)
from experiments.versioning.earlier_versions import KEY as MODEL_VERSION

BASELINE = "baseline"
MOST_DAYS = 3653.0
"""The longest horizon, in days, that the web app simulates."""
LIMITS = {"seed": 2**64, "replication": 2**32, "version": len(ordered_draws())}
TRIES, STEP = 2000, 50
"""Number of replications searched for a given ending, and the size of each batch."""


@dataclass(frozen=True)
class CeasefireRequest:
    """The framework, settings and random seed of a cease-fire that a visitor of the web app asks for.

    Parameters
    ----------
    framework
        A built-in framework's name.
    text
        TOML of a framework of the visitor's own, which takes the place of the built-in one; empty for none.
    scenario
        A built-in scenario's name.
    settings
        Values by dotted key, as after ``--set``.
    seed, replication
        They choose the random numbers and the calibrated parameter set.
    version
        Index of a parameter set to use in place of the replication's own. Links of release 0.3.0 have one.
    fixed_parameters
        Whether to run at the default parameter values, as the rows of some results folders did.
    """

    framework: str
    text: str
    scenario: str
    settings: Mapping[str, Value]
    seed: int
    replication: int
    version: int | None = None
    fixed_parameters: bool = False

    @classmethod
    def parse(cls, data: Mapping[str, Any]) -> CeasefireRequest:
        """Validate the JSON of a request and return it. Missing fields default to the plan with its default settings.

        Raises
        ------
        BadInput
            For a name, key or number that cannot be used.
        """
        framework, scenario = (
            stored_framework(data.get("framework")) or PLAN,
            data.get("scenario") or BASELINE,
        )
        for field, value, names in (
            ("framework", framework, frameworks.shipped()),
            ("scenario", scenario, shipped()),
        ):
            if value not in names:
                raise BadInput(field, value, ", ".join(names), nearest=nearest(str(value), names))
        settings, text = data.get("settings", {}), data.get("text", "")
        if not isinstance(settings, dict) or not isinstance(text, str):
            raise BadInput("settings", settings, "an object that maps setting names to values")
        refuse_two_names(settings)
        for key, value in settings.items():
            spec = spec_of(key_of(key))
            choices = spec.choices if spec else ()
            if choices and value not in choices:  # a rule could also be the name of a file
                raise BadInput(key, value, ", ".join(choices))
        numbers = [
            _whole_number(name, data.get(name, default))
            for name, default in (("seed", 1), ("replication", 0))
        ]
        version = None if data.get("version") is None else _whole_number("version", data["version"])
        fixed = data.get("fixed_parameters", False)
        if not isinstance(fixed, bool):
            raise BadInput("fixed_parameters", fixed, "true or false")
        return cls(framework, text, scenario, settings, numbers[0], numbers[1], version, fixed)

    def as_json(self) -> dict[str, Any]:
        """Return the request for the browser. Seed and replication are strings, as JavaScript rounds large integers."""
        numbers = {"seed": str(self.seed), "replication": str(self.replication)}
        return {**vars(self), "settings": dict(self.settings), **numbers}

    @property
    def fitted(self) -> dict[str, float]:
        """The calibrated values of parameter set number `version`, or an empty dict if the request names no set."""
        return {} if self.version is None else conditional_draws(self.undrawn)[self.version]

    @property
    def model_setting(self) -> dict[str, Value]:
        """The setting that selects a version of the model, or an empty dict if the request has none."""
        return {key: value for key, value in self.settings.items() if key == MODEL_VERSION}

    @property
    def draws(self) -> bool:
        """Whether seed and replication choose the parameter set."""
        return self.version is None and not self.fixed_parameters

    @property
    def undrawn(self) -> Scenario:
        """The scenario before a parameter set is drawn.

        Raises
        ------
        BadInput
            If the settings do not fit together, or the horizon exceeds `MOST_DAYS`.
        """
        return _resolved(self.framework, self.text, self.scenario, json.dumps(dict(self.settings)))

    @property
    def resolved(self) -> Scenario:
        """The scenario that this cease-fire runs, with its parameter set."""
        scenario = self.undrawn
        if self.draws:
            return replication_scenario(scenario, self.seed, self.replication)
        return replace(scenario, values={**scenario.values, **self.fitted}, parameter_set=self.version)

    def study(self) -> Study:
        """Return the study of ``ceasefire compare`` for these settings."""
        _ = self.undrawn  # checks the horizon
        framework = own_framework(self.text) if self.text else self.framework
        return comparison((framework,), {**self.fitted, **self.settings}, self.scenario)


def _whole_number(name: str, value: Any) -> int:
    try:
        number = int(str(value))
    except ValueError:
        number = -1
    if not 0 <= number < LIMITS[name]:
        raise BadInput(name, value, f"a whole number from 0 to {LIMITS[name] - 1}")
    return number


@lru_cache(maxsize=64)
def _resolved(framework: str, text: str, scenario: str, settings: str) -> Scenario:
    resolved = resolve(own_framework(text) if text else framework, scenario, json.loads(settings))
    days = float(resolved.values["scenario.days"])
    if days > MOST_DAYS:
        raise BadInput(
            "scenario.days",
            days,
            f"at most {MOST_DAYS:g} in the web app (`ceasefire run` allows longer horizons)",
        )
    return resolved


def own_framework(text: str) -> Framework:
    """Parse and validate the TOML text of a visitor's framework, and return the framework.

    Raises
    ------
    BadInput
        If the text is not a valid framework.
    """
    framework = frameworks.from_text(
        text, "your framework", known_states=[state.iso3 for state in tables.states()]
    )
    if framework.name in frameworks.shipped():
        raise BadInput(
            "name", framework.name, "a name that no built-in framework has", where="your framework"
        )
    return framework


def baseline_request(request: CeasefireRequest, arm: str) -> CeasefireRequest:
    """Return the request for the same cease-fire under a baseline `arm`, such as monitoring only or Ukraine alone."""
    group = next(each for each in design_of(replace(request, version=None).study()).groups if each.arm == arm)
    return replace(request, framework=group.framework, text="", settings=group.settings)


def playback(request: CeasefireRequest) -> dict[str, Any]:
    """Simulate the requested cease-fire, and return its settings, its ending and its events for the replay."""
    scenario = request.resolved
    rows, outcomes = run(scenario, request.seed, request.replication)
    tiers = scenario.framework.tiers
    return {
        **request.as_json(),
        "fitted": request.fitted,
        "parameter_set": scenario.parameter_set,
        "title": short_title(scenario.framework),
        "caveats": [Note.of(note).brief for note in scenario_caveats(scenario)],
        "changed": _counterfactual(request),
        "tiers": [
            {"name": tier.name, "opens": tier.opens_hours.value, "due": tier.deadline_hours.value}
            for tier in tiers
        ],
        "horizon": float(scenario.values["scenario.days"]),
        "ending": outcomes["ending"],
        "days": round(float(outcomes["days_survived"]), 2),
        **Playback(map(record, rows), scenario.world).as_json(),
    }


def described_playback(request: CeasefireRequest) -> dict[str, Any]:
    """Return `playback` with the visitor's scenario and settings, if any, as clauses (``assumed``)."""
    clauses = [*describe_setup({}, request.scenario).items, *describe_settings(request.settings).items]
    return playback(request) | ({"assumed": listed(clauses)} if clauses else {})


def _counterfactual(request: CeasefireRequest) -> str:
    """Return a description of the request's settings if they equal one or two standard counterfactuals, else ""."""
    usual = replace(request, settings={}).undrawn
    singles = counterfactuals(usual)
    pairs = (first.together_with(second) for first, second in combinations(singles, 2))
    return next((each.words for each in (*singles, *pairs) if each.settings == request.settings), "")


def explanation(request: CeasefireRequest) -> dict[str, Any]:
    """Explain why a cease-fire ended early and which changes would have saved it; return {} if it lasted.

    Returns
    -------
    dict
        The ``ending``, ``reason``, ``remedy`` and ``chance`` as sentences; the ``reruns`` with one change, the ``pair``
        of changes that saves it where none of them does, and the key of the change that the remedy names (``saved``).
        The plan with its usual settings has no ``chance``: the web app precomputes one from more cease-fires.
    """
    ceasefire = simulate_history(request.resolved, request.seed, request.replication)
    explained = explain_ending(ceasefire)
    if explained is None:
        return {}
    usual = (request.framework, request.scenario) == (PLAN, BASELINE) and request.draws
    usual = usual and not (request.text or request.settings)
    return {
        "ending": f"The {ending_sentence(ceasefire)}",
        "reason": explained.reason,
        "remedy": explained.remedy,
        "chance": "" if usual else chance_of_holding(ceasefire, explained),
        "reruns": [_rerun_as_json(rerun) for rerun in explained.reruns],
        "pair": _rerun_as_json(explained.pair) if explained.pair else None,
        "saved": explained.saved.change.key if explained.saved else None,
    }


def _rerun_as_json(rerun: Rerun) -> dict[str, Any]:
    outcome = {"held": rerun.held, "ending": rerun.ending, "day": int(rerun.days), "fate": rerun.fate}
    return rerun.change._asdict() | outcome


def next_replication(request: CeasefireRequest, ending: str) -> dict[str, str]:
    """Find the next replication that has a given ending.

    `ending` may also be ``"lost"`` for any early end, or empty to accept every replication.

    Returns
    -------
    dict
        The ``replication``, or an empty dict if none of the next `TRIES` has that ending.
    """
    first = request.replication + 1
    simulate = (
        partial(simulate_over_sets, request.undrawn)
        if request.draws
        else partial(simulate_many, request.resolved)
    )
    for start in range(first, first + TRIES, STEP) if ending else ():
        endings = simulate(request.seed, range(start, start + STEP))["ending"]
        for replication, each in enumerate(endings, start):
            if each == ending or (ending == "lost" and each != "survived"):
                return {"replication": str(replication)}
    return {} if ending else {"replication": str(first)}
