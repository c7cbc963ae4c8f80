"""The warnings and the assumptions that every answer, chart and file about a study repeats."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from analysis.answers.short_period import short_period_notes
from analysis.answers.without_effect import (
    effective_cases,
    effective_keys,
    scenarios_of,
    with_changes,
)
from analysis.wording.lead_states import lead_notes
from analysis.wording.limits import POSTPONED_WAR, deployment_assumptions, scenario_warnings
from analysis.wording.notes import Note
from analysis.wording.rests_on import CaseSettings, cases_rest_on, labelled
from environment.engine.what_ifs import SCHEDULE
from environment.errors import BadInput
from experiments.designs.sampling import OVER_SETS
from experiments.designs.study import Study
from experiments.settings.scenario import Scenario
from experiments.settings.table import CLAUSE, key_of
from experiments.settings.what_if_keys import label_in, schedule_key, unscheduled


def study_warnings(study: Study, *changes: Mapping[str, Any]) -> list[str]:
    """Return the warnings about the scenarios of a study, before and after any changes."""
    scenarios = _before_and_after(scenarios_of, study, changes)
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
    drawn = study.sampled_points()[0].keys() if study.sample and study.sample.method in OVER_SETS else ()
    cases = _before_and_after(effective_cases, study, changes)
    return _assumptions([(scenario, keys.difference(drawn)) for scenario, keys in cases])


def scenario_assumptions(*scenarios: Scenario) -> list[Note]:
    """Return the assumptions behind the user's settings in some scenarios, and behind their differing clauses."""
    return _assumptions([(scenario, effective_keys(scenario)) for scenario in scenarios])


def _assumptions(scenarios_with_keys: Sequence[tuple[Scenario, set[str]]]) -> list[Note]:
    scenarios = [scenario for scenario, _ in scenarios_with_keys]
    given: set[str] = set()
    clauses = _differing_clauses(scenarios)
    cases = []
    for scenario, keys in scenarios_with_keys:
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


def _before_and_after[Case](
    cases_of: Callable[[Study], Iterable[Case]], study: Study, changes: Sequence[Mapping[str, Any]]
) -> list[Case]:
    """Return the cases of a study, and those after each of some changes."""
    studies = [study, *(with_changes(study, change) for change in changes)]
    try:
        return [case for each in studies for case in cases_of(each)]
    except (BadInput, OSError):  # a stored study may have settings that this release no longer knows
        return []
