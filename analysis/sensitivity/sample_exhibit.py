"""Complete the exhibit of a study whose sampled points form no grid of cases."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from analysis.answers.caveats import study_assumptions, study_warnings
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import OMISSIONS, Bracket
from analysis.answers.without_effect import as_simulated, study_notes
from analysis.estimation.arms import YEAR
from analysis.estimation.vocabulary import describe_horizon
from analysis.wording.labels import framework_subject
from analysis.wording.limits import failure_notes
from analysis.wording.notes import ADVICE, Note, Rank
from analysis.wording.setting_words import setting_label, value_name, without_folder
from environment.support.formatting import counted
from experiments.designs.study import Study
from experiments.settings.keys import DAYS

FIXED = Note("Parameters that are not sampled are fixed at their defaults.", Rank.BASIS)
LARGER_SAMPLE = Note(
    "A larger sample, with more runs at each point, would narrow the intervals.", topic=ADVICE
)


def sample_exhibit(
    study: Study,
    failed: int,
    *,
    question: str,
    results: Sequence[str],
    heads: Sequence[str],
    rows: Sequence[Sequence[str]],
) -> Exhibit:
    """Return an exhibit with the settings, the source and the notes of a sampled study in which some runs `failed`."""
    assert study.sample is not None
    subject, *others = {framework_subject(study.settings_at(row)[0], study) for row in study.grid()}
    simulation = "Simulation" if others else f"Simulation of {subject}"
    size = f"{study.sample.points():,} sampled points, {counted(study.runs, 'run')} each, seed {study.seed}"
    exhibit = Exhibit(
        question=question,
        results=results,
        heads=heads,
        rows=rows,
        given=_given_lines(as_simulated(study)),
        source=f"{simulation} ({size}), not a forecast. {OMISSIONS[Bracket.NOISE]}",
    )
    warnings = [*failure_notes(failed), *study_warnings(study), *study_notes(study), *study.caveats()]
    return exhibit.with_notes([*warnings, *study_assumptions(study), FIXED])


def _given_lines(study: Study) -> list[str]:
    """Return any period other than a year, the scenario and the user's settings, each as "label: value"."""
    lines = []
    days = study.settings.get(DAYS, study.days)
    if days is not None and float(days) != YEAR:
        lines.append(f"period: {describe_horizon([float(days)])}")
    if study.scenario != "baseline":
        lines.append(f"scenario: {without_folder(study.scenario).removesuffix('.toml')}")
    settings = {key: value for key, value in study.settings.items() if key != DAYS}
    return [*lines, *(f"{setting_label(key)}: {value_name(key, value)}" for key, value in settings.items())]


def grid_values(study: Study, values: Mapping[str, Any]) -> dict[str, str]:
    """Return some values of a study's grid in words, by the labels of their settings."""
    return {
        setting_label(key): framework_subject(str(value), study)
        if key == "framework"
        else value_name(key, value)
        for key, value in values.items()
    }


def chart_notes(exhibit: Exhibit) -> list[str]:
    """Return the key to the chart of an exhibit, and its source."""
    return [f"Bars: {Bracket.NOISE.value}s.", exhibit.source]
