"""Restrict an experiment to the design points that a user has chosen with ``where``."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from analysis.answers.asking.experiment import Experiment
from analysis.estimation.event_counts import as_list, check_choice
from analysis.estimation.factorial import DesignCell, Layout, Place
from analysis.wording.assumptions import with_clauses
from environment.errors import BadInput
from experiments.settings.plain_names import stored_key, stored_value


def with_cases(experiment: Experiment, where: Mapping[str, Any] | None) -> Experiment:
    """Return an experiment with only some design points.

    A factor that is left with one level is removed. That level joins the experiment's scope ("at 50% reliability") or,
    if it takes a whole clause to state, the experiment's settings.
    """
    if where is None:
        return experiment
    factors = experiment.layout.factors
    cells = matching_cells(experiment.layout.cells, where, "where")
    varied_levels: dict[int, list[int]] = {}
    scope_phrases = []
    clauses = []
    given = list(experiment.given)
    for index, factor in enumerate(factors):
        levels = sorted({place[index] for place in cells})
        if len(levels) > 1:
            varied_levels[index] = levels
        elif levels:
            given.append(f"{factor.heading}: {factor.name(levels[0])}")
            phrase = factor.condition(levels[0])
            if phrase.startswith("if "):
                clauses.append(phrase.removeprefix("if "))
            else:
                scope_phrases.append(phrase)
    last_factor = len(factors) - 1  # in a what-if, this is the change
    return experiment._replace(
        layout=_restricted_layout(experiment.layout, cells, varied_levels),
        scope=" ".join(scope_phrases),
        settings=with_clauses(experiment.settings, clauses),
        given=given,
        condition=experiment.condition if last_factor in varied_levels else "",
    )


def _restricted_layout(
    layout: Layout, cells: Mapping[Place, DesignCell], varied_levels: Mapping[int, list[int]]
) -> Layout:
    """Return the layout of some cells. `varied_levels` has the remaining levels of each factor that still varies."""
    varied_columns = []
    for column in range(len(layout.heads)):
        labels = {cell.labels[column] for cell in cells.values()}
        if len(labels) > 1:
            varied_columns.append(column)
    renumbered = {}
    for place, cell in cells.items():
        new_place = tuple(levels.index(place[factor]) for factor, levels in varied_levels.items())
        renumbered[new_place] = cell._replace(labels=[cell.labels[column] for column in varied_columns])
    factors = [layout.factors[factor].with_levels(levels) for factor, levels in varied_levels.items()]
    heads = [layout.heads[column] for column in varied_columns]
    return Layout(factors, renumbered, heads)


def matching_cells(
    cells: Mapping[Place, DesignCell], where: Mapping[str, Any], argument: str
) -> Mapping[Place, DesignCell]:
    """Return the cells that have some values of their factors; raise `BadInput` about `argument` for an unknown one."""
    if not isinstance(where, Mapping):
        raise BadInput(argument, where, 'a dictionary such as {"reliability": 0.5}')
    columns = dict.fromkeys(name for cell in cells.values() for name in cell.columns)
    for name, request in where.items():
        key = name if name in columns else stored_key(name)
        check_choice(argument, key, columns)
        allowed = list(dict.fromkeys(cell.columns.get(key) for cell in cells.values()))
        requested_values = as_list(request) or [[]]  # an empty list is refused like any other unknown value
        chosen = [_swept_value(argument, key, value, allowed) for value in requested_values]
        cells = {place: cell for place, cell in cells.items() if cell.columns.get(key) in chosen}
    return cells


def _swept_value(argument: str, key: str, request: Any, allowed: Sequence[Any]) -> Any:
    """Return the swept value that a user means, who may have typed it as text or calculated it."""
    text = str(stored_value(key, str(request)))
    for value in allowed:
        if str(value) in (text, str(request)):
            return value
        with suppress(TypeError, ValueError):
            if math.isclose(float(request), value):
                return value
    check_choice(f"{argument}: {key}", request, allowed)
    return request
