"""Define the study behind a briefing: the framework as agreed, a range of reliabilities, and single changes."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.parameters import LATER_WAR
from experiments.designs.study import FRAMEWORK_SETTINGS, Study, name_of, parse_study
from experiments.designs.study_files import with_files
from experiments.designs.study_model import DEFAULT_RUNS, HEADLINE_RUNS
from experiments.settings.combining import merged
from experiments.settings.scenario import load_framework, partner_tiers
from experiments.settings.table import parameters_of
from experiments.versioning.earlier_versions import selected_version
from experiments.versioning.identity import SEMANTICS

CASE = "case"
"""The name of the swept parameter whose values are the briefing's cases."""
AGREED = "as agreed"
RELIABILITIES = (0.05, 0.15, 0.3, 0.45, 0.6, 0.8, 1.0)
FURTHER = ("hardly", "strongly")
"""The low and high incentives to attack, which are simulated in addition to the calibrated one."""
HORIZON = "scenario.days"
ONLY_RESPONDERS = ("measures", "us", "war", "beliefs.credibility", LATER_WAR)
"""Settings that have no effect with monitoring only, so cases that differ in them can share that baseline."""
VARIATIONS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
"""The contents of cases.toml, which lists the alternative assumptions and clauses to simulate."""

type Cases = dict[str, dict[str, Any]]
"""Maps the name of each simulated case to its settings."""


@dataclass(frozen=True)
class Change:
    """A plausible alternative to one assumption or clause, which a briefing simulates.

    Attributes
    ----------
    words
        A description that completes a sentence beginning with "If".
    settings
        The parameter values to set, by key.
    frameworks
        Where the change applies: ``with tiers`` (frameworks with partners), ``without tiers`` or ``all``.
    since
        The first model version that has the settings.
    """

    words: str
    settings: Mapping[str, Any]
    frameworks: str
    since: int = 0


CHANGES = {name: Change(**change) for name, change in VARIATIONS["changes"].items()}


def reliable(value: float) -> str:
    """Return the name of the case in which partners have the given reliability."""
    return f"reliability {value:g}"


RELIABLE = {reliable(value): value for value in RELIABILITIES}
"""The partners' reliability in each case of the briefing's reliability sweep."""


def changes_of(framework: Framework) -> Mapping[str, Change]:
    """Return the alternative assumptions and clauses that apply to a framework, by name."""
    kinds = ("all", "with tiers" if partner_tiers(framework) else "without tiers")
    return {name: change for name, change in CHANGES.items() if change.frameworks in kinds}


def measures_of(framework: Framework) -> list[str]:
    """Return the distinct response measures that a framework uses against Russia."""
    return list(dict.fromkeys(name for tier in framework.tiers for name in tier.measures.Russia.value))


def brief_study(
    framework: str, settings: Mapping[str, Any], runs: int | None, seed: int, fixed_parameters: bool = False
) -> Study:
    """Return the study behind a briefing. Its first case has the runs and the baselines of ``ceasefire compare``.

    Parameters
    ----------
    framework
        A built-in name or a TOML file.
    settings
        Parameter values by key. They apply in every case that does not override them.
    runs
        The runs of every arm. None gives the defaults of ``ceasefire compare``.

    Raises
    ------
    BadInput
        For a framework or a setting that cannot be used.
    """
    if HORIZON in settings:
        allowed = "only the default, because a briefing always describes a year"
        raise BadInput(HORIZON, settings[HORIZON], allowed)
    version = selected_version(settings, "--set")
    loaded = load_framework(framework, version)
    cases: Cases = {AGREED: {}}
    if partner_tiers(loaded):
        cases |= {case: {"reliability": value} for case, value in RELIABLE.items()}
    for name, change in changes_of(loaded).items():
        if change.since <= (version or SEMANTICS):
            cases[name] = dict(change.settings)
    study = study_of(
        "", loaded.title, framework, cases, settings, runs or HEADLINE_RUNS, seed, FURTHER, fixed_parameters
    )
    return study if runs else study.model_copy(update={"incentive_runs": DEFAULT_RUNS})


def study_of(
    part: str,
    title: str,
    framework: str,
    cases: Cases,
    settings: Mapping[str, Any],
    runs: int,
    seed: int,
    violators: Sequence[str] = FURTHER,
    fixed_parameters: bool = False,
) -> Study:
    """Return a study of a framework's named cases, called ``brief-FRAMEWORK`` or ``brief-FRAMEWORK-PART``.

    A study cannot both fix and vary a key, so a setting that any case overrides is copied into the other cases.
    """
    name = framework if framework in frameworks.shipped() else name_of(Path(framework))
    changed = {key for case in cases.values() for name in case for key in parameters_of(name)}
    moved = {key: value for key, value in settings.items() if parameters_of(key) & changed}
    named = {name: merged(moved, case) for name, case in cases.items()}
    raw = {
        "name": "-".join(filter(None, ("brief", name[:50].rstrip("-"), part))),
        "title": title,
        "question": "What does the agreement achieve, what does it risk, and what does that rest on?",
        "framework": framework,
        "runs": runs,
        "seed": seed,
        "fixed_parameters": fixed_parameters,
        # As in `compare`, a framework without tiers is compared with the plan's monitoring.
        "comparison": "same-monitoring" if frameworks.load(framework).tiers else "shared",
        "violators": list(violators),
        "framework_settings": [*FRAMEWORK_SETTINGS, *ONLY_RESPONDERS],
        "settings": {key: value for key, value in settings.items() if key not in moved},
        "named": {CASE: named},
    }
    return with_files(parse_study(raw, "command line"), Path())
