"""The notes that every answer, chart and file about a study repeats."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from analysis.answers.short_period import short_period_notes
from analysis.answers.without_effect import scenarios_of, with_changes
from analysis.wording.limits import POSTPONED_WAR, scenario_warnings
from environment.errors import BadInput
from experiments.designs.study import Study


def study_warnings(study: Study, *changes: Mapping[str, Any]) -> list[str]:
    """Return the warnings about the scenarios of a study of cease-fires, before and after any changes."""
    if study.kind != "ceasefire":
        return []
    studies = [study, *(with_changes(study, change) for change in changes)]
    try:
        scenarios = [scenario for each in studies for scenario in scenarios_of(each)]
        warnings = scenario_warnings(*scenarios)
    except (BadInput, OSError):  # a stored study may have settings that this release no longer knows
        return []
    if too_short := short_period_notes(study, changes, scenarios):
        return [*(note for note in warnings if note != POSTPONED_WAR), *too_short]
    return warnings


def study_caveats(study: Study, *changes: Mapping[str, Any]) -> list[str]:
    """Return `study_warnings`, followed by the notes on the study's frameworks."""
    return [*study_warnings(study, *changes), *study.caveats()]
