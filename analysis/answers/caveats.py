"""The warnings and the assumptions that every answer, chart and file about a study repeats."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from analysis.answers.short_period import short_period_notes
from analysis.answers.without_effect import effective_keys, scenarios_of, unused_factors, with_changes
from analysis.wording.lead_states import lead_notes
from analysis.wording.limits import POSTPONED_WAR, deployment_assumptions, scenario_warnings
from analysis.wording.notes import Note
from analysis.wording.rests_on import CaseSettings, cases_rest_on, labelled
from environment.engine.what_ifs import SCHEDULE
from environment.errors import BadInput
from environment.parameters import defaults
from experiments.designs.sampling import OVER_SETS
from experiments.designs.study import Study
from experiments.settings.scenario import Scenario
from experiments.settings.table import CLAUSE, key_of
from experiments.settings.what_if_keys import label_in, schedule_key, unscheduled
from experiments.versioning.earlier_versions import version_defaults


def study_warnings(study: Study, *changes: Mapping[str, Any]) -> list[str]:
    """Return the warnings about the scenarios of a study of cease-fires, before and after any changes."""
    scenarios = _scenarios(study, changes)
    if not scenarios:
        return []
    warnings = scenario_warnings(*scenarios)
    if too_short := short_period_notes(study, changes, scenarios):
        return [*(note for note in warnings if note != POSTPONED_WAR), *too_short]
    return warnings


def study_caveats(study: Study, *changes: Mapping[str, Any]) -> list[str]:
    """Return `study_warnings` for a text without labels, followed by the notes on the study's frameworks."""
    return [*labelled(study_warnings(study, *changes)), *study.caveats()]


def study_assumptions(study: Study, *changes: Mapping[str, Any]) -> list[Note]:
    """Return the assumptions behind the settings that a study, or any changes to it, set or vary."""
    if study.kind == "talks":
        keys = {key for row in study.grid() for key in study.settings_at(row)[1]} - unused_factors(
            study
        ).keys()
        values = version_defaults(study.model_version(), defaults())
        return cases_rest_on([CaseSettings({*map(key_of, keys)}, values)])
    drawn = study.sampled_points()[0].keys() if study.sample and study.sample.method in OVER_SETS else ()
    return scenario_assumptions(*_scenarios(study, changes), ignored=drawn)


def scenario_assumptions(*scenarios: Scenario, ignored: Collection[str] = ()) -> list[Note]:
    """Return the assumptions behind the user's settings in some scenarios, and behind their differing clauses."""
    given: set[str] = set()
    clauses = _differing_clauses(scenarios)
    cases = []
    for scenario in scenarios:
        keys = effective_keys(scenario).difference(ignored)
        given |= keys
        known_keys = {_as_known(key_of(key), scenario) for key in keys}
        cases.append(CaseSettings(known_keys | clauses, scenario.values))
    on_leads = lead_notes(given, [scenario.framework for scenario in scenarios])
    return [*on_leads, *cases_rest_on(cases), *deployment_assumptions(*scenarios)]


def _as_known(key: str, scenario: Scenario) -> str:
    """Return the setting that an announced change concerns; return any other key unchanged."""
    is_announced = key.startswith(SCHEDULE) and scenario.values.get(schedule_key(label_in(key), "public"), 1)
    return unscheduled(key) if is_announced else key


def _differing_clauses(scenarios: Sequence[Scenario]) -> set[str]:
    """Return the keys of the clauses in which the frameworks with a response differ."""
    frameworks = [scenario.canonical()["framework"] for scenario in scenarios if scenario.framework.tiers]
    keys: set[str] = set()
    for clauses in frameworks:
        keys.update(CLAUSE + key for key in clauses if clauses[key] != frameworks[0].get(key))
    return keys


def _scenarios(study: Study, changes: Sequence[Mapping[str, Any]]) -> list[Scenario]:
    """Return the scenarios of a study of cease-fires, before and after any changes; none for talks."""
    if study.kind != "ceasefire":
        return []
    studies = [study, *(with_changes(study, change) for change in changes)]
    try:
        return [scenario for each in studies for scenario in scenarios_of(each)]
    except (BadInput, OSError):  # a stored study may have settings that this release no longer knows
        return []
