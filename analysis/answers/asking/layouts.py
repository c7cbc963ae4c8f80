"""Describe a comparison, a what-if or a sweep in one form: named factors, and a cell for each design point."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from analysis.answers.exports.tidy import factors as tidy_columns
from analysis.answers.study_facts import StudyFacts, TableLine
from analysis.answers.without_effect import unused_change, unused_factors
from analysis.effects.factorial import DesignCell, Factor, Layout
from analysis.estimation.estimate_table import EstimateTable
from analysis.wording.assumptions import long_list
from analysis.wording.setting_words import axis_label, describe_settings, is_share, value_words


def study_layout(facts: StudyFacts) -> Layout:
    """Lay out a study. The points of a ranking, and points that form no grid, become the levels of a single factor."""
    study, table, grid = facts.study, facts.table, facts.study.grid()
    counts = {key: len({row[key] for row in grid}) for key in study.varied()}
    unused = unused_factors(study)
    factors = [
        replace(_factor(facts, key), why_unused=unused.get(key, "")) for key in counts if counts[key] > 1
    ]
    for number, factor in enumerate(factors):
        if factor.axis:  # a study's options for its figure concern its first scale
            marks = {mark.value: mark.label for mark in study.figure.marks}
            factors[number] = replace(factor, axis=study.figure.x_label or factor.axis, marks=marks)
            break
    cells = {}
    for point, columns in tidy_columns(study, table).items():
        place = tuple(factor.values.index(grid[point][factor.key]) for factor in factors)
        labels = [factor.labels[level] for factor, level in zip(factors, place, strict=True)]
        cells[place] = DesignCell(table, point, columns, labels)
    heads = [factor.head for factor in factors]
    is_ranking = bool(study.figure.ranking and factors) and 0 in table.points
    if len(grid) == math.prod(counts.values()) and not is_ranking:
        layout = Layout(factors, dict(sorted(cells.items())), heads)
        if study.answer and study.answer.reference:
            return layout
        return layout.with_factors([_in_words(facts, each, is_alone=len(factors) == 1) for each in factors])
    lines = [TableLine("", point) for point in table.points]
    case = Factor.of_cases(
        "case", [facts.title(x, as_stored=True) for x in lines], [*map(facts.at, table.points)]
    )
    reasons = [factor.why_unused for factor in factors]
    why_unused = " ".join(reasons) if all(reasons) else ""
    case = replace(
        case, head=", ".join(heads), has_reference=is_ranking, why_unused=why_unused, points=[*table.points]
    )
    layout = Layout([case], {(level,): cell for level, cell in enumerate(cells.values())}, heads)
    return layout.with_factors([replace(case, labels=[*map(facts.title, lines)], stored=case)])


def what_if_layout(
    facts: StudyFacts,
    after: EstimateTable,
    changes: Mapping[str, Mapping[str, Any]],
    reworded: Mapping[str, str] | None = None,
) -> Layout:
    """Lay out a comparison with one more factor: the unchanged case, and then some `changes` by their names in data.

    `reworded` is passed to `describe_settings`.
    """
    factors, before, heads, _ = study_layout(facts)
    if facts.study.answer:  # the unchanged case replaces the study's own reference
        factors = [replace(factor, has_reference=False, keeps_order=False) for factor in factors]
    clauses, is_single = [describe_settings(each, reworded) for each in changes.values()], len(changes) == 1
    labels = ["before", "after"] if is_single else ["unchanged", *clauses]
    phrases = [
        f"if {facts.with_actors(each)}" if each and not long_list(each) else "after the change"
        for each in clauses
    ]
    values = labels if is_single else ["before", *changes]
    change = Factor(
        "case", values, "the change", ["before the change", *phrases], "case", labels, has_reference=True
    )
    if is_single and (reason := unused_change(facts.study, *changes.values())):
        change = replace(change, why_unused=f"These runs do not test the change, because {reason}.")
    cells = {}
    for place, cell in before.items():
        changed = [(after, cell.point * len(changes) + number) for number in range(len(changes))]
        for level, (table, point) in enumerate([cell[:2], *changed]):
            columns = {**cell.columns, change.key: values[level]}
            cells[*place, level] = DesignCell(table, point, columns, [*cell.labels, labels[level]])
    return Layout([*factors, change], cells, [*heads, change.head])


def _factor(facts: StudyFacts, key: str) -> Factor:
    """Return a swept key with the values at which runs were completed."""
    study, grid = facts.study, facts.study.grid()
    points: dict[Any, int] = {grid[point][key]: point for point in facts.table.points}
    setting = next(iter(study.together.get(key, [key])))  # a group takes the values of its first setting
    reference = study.answer.reference if study.answer else None
    has_reference = key == reference
    is_scale = _is_scale(setting, [*points])
    values = sorted(points) if is_scale and not has_reference else [*points]
    if key == "framework":
        labels = [facts.framework_title(points[value]) for value in values]
    else:
        labels = [value if key in study.named else value_words(setting, value) for value in values]
    if is_scale or key == "framework":
        phrases = [facts.at(points[value], key) for value in values]
    elif reference and len(study.varied()) > 1:  # a sentence then has levels of several factors
        name = facts.parameter_name(key)
        phrases = [f"if “{name}” is “{x}”" if has_reference else f"with {name} “{x}”" for x in labels]
    else:
        phrases = [f"for “{label}”" for label in labels]
    noun = facts.factor_noun(key)
    if key in study.named or key in study.together:  # a user's own name may be a plural, or need an article
        noun = f"“{noun}”"
    factor = Factor(key, values, noun, phrases, facts.parameter_name(key), labels)
    if has_reference:
        return replace(factor, has_reference=True, keeps_order=True)
    if not is_scale:
        return factor
    axis = facts.with_actors(axis_label(key)) if key == setting else f"{factor.head} ({axis_label(setting)})"
    return replace(factor, axis=axis, is_share=is_share(setting))


def _in_words(facts: StudyFacts, stored: Factor, is_alone: bool) -> Factor:
    """Return a factor as answers have it. The plan as reported comes first, unless the factor is a scale."""
    key, values, grid = stored.key, stored.values, facts.study.grid()
    if facts.is_label(key):
        return stored
    points = {grid[point][key]: point for point in facts.table.points}
    reported = next((k for k, value in enumerate(values) if facts.is_as_reported(key, value)), None)
    has_clauses = any(facts.meaning(key, value) for value in values)
    factor = replace(
        stored,
        labels=stored.labels if key == "framework" else [facts.name_of_value(key, value) for value in values],
        phrases=[facts.at(points[value], key) for value in values],
        axis="" if has_clauses else stored.axis,
        reported=reported,
        has_clauses=has_clauses,
        stored=stored,
    )
    if factor.axis or reported is None:
        return factor
    factor = factor.with_levels([reported, *(level for level in factor.levels if level != reported)])
    return replace(factor, has_reference=has_clauses and is_alone)


def _is_scale(setting: str, values: Sequence[Any]) -> bool:
    """Return whether values are amounts. A number that stands for a word, such as "never", is not."""
    return all(type(x) in (int, float) and any(map(str.isdigit, value_words(setting, x))) for x in values)
