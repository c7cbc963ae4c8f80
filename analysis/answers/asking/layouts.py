"""Describe a comparison, a what-if or a sweep in one form: named factors, and a cell for each design point."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from analysis.answers.asking.old_values import old_value_name
from analysis.answers.study_facts import StudyFacts, TableLine
from analysis.answers.tidy import factors as tidy_columns
from analysis.answers.without_effect import unused_change, unused_factors
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.factorial import DesignCell, Factor, Layout
from analysis.wording.assumptions import long_list
from analysis.wording.setting_words import (
    axis_label,
    describe_settings,
    is_after_period,
    is_share,
    place_words,
    value_name,
    value_words,
)
from environment.support.formatting import counted, who

RANKING_REFERENCE = 0
"""The design point with which a ranking compares the others."""
MOST_NAMED = 3
"""The most clauses with which a what-if names its change."""


def study_layout(facts: StudyFacts) -> Layout:
    """Lay out a study. The points of a ranking, and points that form no grid, become the levels of a single factor."""
    study = facts.study
    grid = study.grid()
    level_counts = {key: len({row[key] for row in grid}) for key in study.varied()}
    factors = _swept_factors(facts, [key for key, count in level_counts.items() if count > 1])
    levels = {factor.key: dict(zip(factor.values, factor.levels, strict=True)) for factor in factors}
    cells = {}
    for point, columns in tidy_columns(study, facts.table).items():
        place = tuple(level_of[grid[point][key]] for key, level_of in levels.items())
        labels = [factor.labels[level] for factor, level in zip(factors, place, strict=True)]
        cells[place] = DesignCell(facts.table, point, columns, labels, order=place)
    has_reference_point = RANKING_REFERENCE in facts.table.points
    is_ranking = bool(study.figure.ranking and factors and has_reference_point)
    if is_ranking or not facts.is_grid:
        return _single_factor_layout(facts, factors, list(cells.values()), is_ranking)
    heads = [factor.head for factor in factors]
    layout = Layout(factors, dict(sorted(cells.items())), heads)
    if study.answer and study.answer.reference:
        return layout.with_factors([_with_own_labels(facts, factor) for factor in factors])
    is_only_factor = len(factors) == 1
    return layout.with_factors([_worded_factor(facts, factor, is_only_factor) for factor in factors])


def _swept_factors(facts: StudyFacts, keys: Sequence[str]) -> list[Factor]:
    """Return a factor for each key. The first numeric one gets the axis label and the marks of the study's figure."""
    figure = facts.study.figure
    reasons_unused = unused_factors(facts.study)
    factors = [replace(_factor(facts, key), why_unused=reasons_unused.get(key, "")) for key in keys]
    for index, factor in enumerate(factors):
        if factor.axis:
            marks = {mark.value: mark.label for mark in figure.marks}
            factors[index] = replace(factor, axis=figure.x_label or factor.axis, marks=marks)
            break
    return factors


def _single_factor_layout(
    facts: StudyFacts, factors: Sequence[Factor], cells: Sequence[DesignCell], is_ranking: bool
) -> Layout:
    """Return a layout whose only factor, "case", has a level for each design point."""
    points = list(facts.table.points)
    lines = [TableLine(label="", point=point) for point in points]
    labels = [facts.title(line) for line in lines]
    phrases = [facts.at(point) for point in points]
    heads = [factor.head for factor in factors]
    reasons = [factor.why_unused for factor in factors]
    case = replace(
        Factor.of_cases("case", labels, phrases),
        noun=factors[0].noun if len(factors) == 1 and not facts.is_label(factors[0].key) else "the case",
        head=", ".join(heads),
        short_noun="" if is_ranking else ", ".join(factor.heading for factor in factors),
        names=[_ranked_name(facts, point) for point in points] if is_ranking else (),
        has_reference=is_ranking,
        why_unused=" ".join(reasons) if all(reasons) else "",
        points=points,
        has_own_labels=all(factor.key in facts.study.named for factor in factors),
        ranking=(facts.study.figure.ranking or "") if is_ranking else "",
    )
    cells_by_place: dict[tuple[int, ...], DesignCell] = {
        (level,): cell._replace(order=(level,)) for level, cell in enumerate(cells)
    }
    # `with_factors` passes the labels on to the cells.
    return Layout([case], cells_by_place, heads).with_factors([case])


def _ranked_name(facts: StudyFacts, point: int) -> str:
    """Return a case of a ranking. The labels of a ranking of losses name what is left out."""
    label = facts.title(TableLine(label="", point=point))
    if facts.study.figure.ranking != "losses" or not set(facts.table.parameters) <= set(facts.study.named):
        return label
    return "unchanged" if point == RANKING_REFERENCE else f"without {who(label)}"


def what_if_layout(
    facts: StudyFacts,
    after: EstimateTable,
    changes: Mapping[str, Mapping[str, Any]],
    reworded: Mapping[str, str],
    old_values: Mapping[str, Any],
) -> Layout:
    """Lay out a comparison with one more factor, whose levels are the unchanged case and each of the `changes`.

    The keys of `changes` are their names in exported data. `reworded` is passed to `describe_settings`.
    `old_values` are those that a single change replaces.
    """
    before = study_layout(facts)
    factors = before.factors
    if facts.study.answer:  # the unchanged case replaces the study's own reference
        factors = [replace(factor, has_reference=False, keeps_order=False) for factor in factors]
    change = _change_factor(facts, changes, reworded)
    if len(changes) == 1:
        [settings] = changes.values()
        if len(settings) == 1:
            change = _with_old_and_new(facts, change, settings, old_values)
        else:
            change = _with_clauses(facts, change, settings, reworded)
        change = replace(change, reported=None if settings.keys() & facts.study.settings.keys() else 0)
    cells = {}
    for place, cell in before.cells.items():
        # For each unchanged design point, `after` has consecutive points: one per change.
        first_changed_point = cell.point * len(changes)
        unchanged_case = (cell.table, cell.point)
        changed_cases = [(after, first_changed_point + index) for index in range(len(changes))]
        for level, (table, point) in enumerate([unchanged_case, *changed_cases]):
            columns = {**cell.columns, change.key: change.values[level]}
            labels = [*cell.labels, change.labels[level]]
            cells[*place, level] = DesignCell(table, point, columns, labels, order=(*cell.order, level))
    return Layout([*factors, change], cells, [*before.heads, change.head])


def _with_old_and_new(
    facts: StudyFacts, change: Factor, settings: Mapping[str, Any], old_values: Mapping[str, Any]
) -> Factor:
    """Return the factor of a single change as the setting that it changes, with the old and the new value."""
    [(key, value)] = settings.items()
    names = [old_value_name(key, old_values), value_name(key, value)]
    if key in old_values and facts.compared(settings):  # the scale means little by itself
        places = [place_words(key, old_values[key]), place_words(key, value)]
        names = places if all(places) and len(set(places)) == 2 else names
    return replace(change, noun=facts.factor_noun(key), names=names)


def is_named(settings: Mapping[str, Any]) -> bool:
    """Return whether the result line and the rows of a what-if have room to name all that it changes."""
    return 0 < len(describe_settings(settings).items) <= MOST_NAMED


def _with_clauses(
    facts: StudyFacts, change: Factor, settings: Mapping[str, Any], reworded: Mapping[str, str]
) -> Factor:
    """Return the factor of a change of several settings, whose second level says what changes."""
    if not is_named(settings):
        noun = counted(len(settings), "setting")
        return replace(change, noun=noun, short_noun="settings", names=["the old values", "the new values"])
    clauses = facts.with_actors(describe_settings(settings, reworded))
    return replace(change, noun="the case", names=["unchanged", clauses], has_own_labels=True)


def _change_factor(
    facts: StudyFacts, changes: Mapping[str, Mapping[str, Any]], reworded: Mapping[str, str]
) -> Factor:
    """Return the factor that a what-if adds. Its first level, the unchanged case, is the reference."""
    clauses = [describe_settings(settings, reworded) for settings in changes.values()]
    phrases = ["before the change"]
    for clause in clauses:
        if clause and not long_list(clause):
            phrases.append(f"if {facts.with_actors(clause)}")
        else:
            phrases.append("after the change")
    why_unused = ""
    if len(changes) == 1:
        labels = ["before", "after"]
        values = labels
        (settings,) = changes.values()
        if reason := unused_change(facts.study, settings):
            why_unused = f"These runs do not test the change, because {reason}."
    else:
        labels = ["unchanged", *clauses]
        values = ["before", *changes]
    return Factor(
        key="case",
        values=values,
        noun="the change",
        phrases=phrases,
        head="case",
        labels=labels,
        has_reference=True,
        why_unused=why_unused,
    )


def _factor(facts: StudyFacts, key: str) -> Factor:
    """Return the factor of a swept key, with a level for each value at which runs were completed."""
    study = facts.study
    grid = study.grid()
    points: dict[Any, int] = {grid[point][key]: point for point in facts.table.points}
    setting = key
    if key in study.together:  # settings that vary together are represented by the first of them
        setting = next(iter(study.together[key]))
    reference = study.answer.reference if study.answer else None
    has_reference = key == reference
    values = list(points)
    are_worded_as_numbers = all(_has_digit(value_words(setting, value)) for value in values)  # unlike "none"
    is_scale = key in study.scales() and are_worded_as_numbers
    if is_scale and not has_reference:
        values.sort()
    if key == "framework":
        labels = [facts.framework_title(points[value]) for value in values]
    elif key in study.named:
        labels = list(values)
    else:
        labels = [value_words(setting, facts.told_apart(key, value)) for value in values]
    if is_scale or key == "framework":
        phrases = [facts.at(points[value], key) for value in values]
    elif reference and len(study.varied()) > 1:  # a sentence then has levels of several factors
        name = facts.parameter_name(key)
        if has_reference:
            phrases = [f"if “{name}” is “{label}”" for label in labels]
        else:
            phrases = [f"with {name} “{label}”" for label in labels]
    else:
        phrases = [f"for “{label}”" for label in labels]
    noun = facts.factor_noun(key)
    if key == "case":
        noun = "the case"
    elif facts.is_label(key):  # a user's own name may be a plural, or need an article
        noun = f"“{noun}”"
    factor = Factor(
        key=key, values=values, noun=noun, phrases=phrases, head=facts.parameter_name(key), labels=labels
    )
    if has_reference:
        return replace(factor, has_reference=True, keeps_order=True)
    if not is_scale:
        return factor
    factor = replace(factor, is_share=is_share(setting))
    if key != setting:
        return replace(factor, axis=f"{factor.head} ({axis_label(setting)})")
    return replace(factor, axis=facts.with_actors(axis_label(key)))


def _worded_factor(facts: StudyFacts, plain: Factor, is_only_factor: bool) -> Factor:
    """Return a factor with the labels that answers use. The plan as reported comes first, except on a scale."""
    key = plain.key
    values = plain.values
    grid = facts.study.grid()
    if facts.is_label(key):
        return _with_own_labels(facts, plain)
    points = {grid[point][key]: point for point in facts.table.points}
    reported_levels = (level for level, value in enumerate(values) if facts.is_as_reported(key, value))
    reported = next(reported_levels, None)
    has_clauses = any(facts.meaning(key, value) for value in values)
    labels = plain.labels
    if key != "framework":
        labels = [facts.name_of_value(key, value) for value in values]
    factor = replace(
        plain,
        labels=labels,
        phrases=[facts.at(points[value], key) for value in values],
        axis="" if has_clauses else plain.axis,
        reported=reported,
        names=_value_names(facts, key, values) if has_clauses else (),
    )
    if factor.axis or reported is None:  # a scale keeps its numerical order
        return factor
    other_levels = [level for level in factor.levels if level != reported]
    reordered = factor.with_levels([reported, *other_levels])
    return replace(reordered, has_reference=has_clauses and is_only_factor)


def _value_names(facts: StudyFacts, key: str, values: Sequence[Any]) -> list[str]:
    """Return some values in words. The only day after the end of the period is "never"."""
    late_days = [value for value in values if is_after_period(key, value, facts.last_day)]
    return ["never" if late_days == [value] else value_name(key, value) for value in values]


def _with_own_labels(facts: StudyFacts, plain: Factor) -> Factor:
    """Return a factor of named cases with phrases that quote their labels; return any other factor unchanged.

    If several factors have named cases, a phrase also says which of them it means.
    """
    named_keys = facts.study.named.keys() & facts.study.varied()
    if plain.key not in named_keys:
        return plain
    opening = "for" if len(named_keys) == 1 else f"with {plain.head}"
    phrases = [f"{opening} “{label}”" for label in plain.labels]
    return replace(plain, phrases=phrases, has_own_labels=True)


def _has_digit(text: str) -> bool:
    return any(character.isdigit() for character in text)
