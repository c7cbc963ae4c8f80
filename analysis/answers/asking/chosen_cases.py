"""Restrict an experiment to the design points that a user has chosen with ``where``."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from analysis.answers.asking.experiment import Experiment
from analysis.effects.factorial import DesignCell, Layout, Place
from analysis.estimation.event_counts import as_list, check_choice
from analysis.wording.assumptions import with_clauses
from environment.errors import BadInput
from experiments.settings.plain_names import stored_key, stored_value


def with_cases(experiment: Experiment, where: Mapping[str, Any] | None) -> Experiment:
    """Return an experiment with only some design points.

    A factor that is left with one level becomes its scope or, if it takes a whole clause to state, one of its settings.
    """
    if where is None:
        return experiment
    factors, heads = experiment.layout.factors, experiment.layout.heads
    cells = _matching(experiment.layout.cells, where)
    levels = [sorted({place[number] for place in cells}) for number in range(len(factors))]
    varied = [number for number, own in enumerate(levels) if len(own) > 1]
    fixed = [factor.condition(own[0]) for factor, own in zip(factors, levels, strict=True) if len(own) == 1]
    scope = [phrase for phrase in fixed if not phrase.startswith("if ")]
    clauses = [phrase.removeprefix("if ") for phrase in fixed if phrase not in scope]
    columns = [k for k in range(len(heads)) if len({cell.labels[k] for cell in cells.values()}) > 1]
    renumbered = {}
    for place, cell in cells.items():
        new_place = tuple(levels[number].index(place[number]) for number in varied)
        renumbered[new_place] = cell._replace(labels=[cell.labels[k] for k in columns])
    kept = [factors[number].with_levels(levels[number]) for number in varied]
    return experiment._replace(
        layout=Layout(kept, renumbered, [heads[k] for k in columns]),
        scope=" ".join(scope),
        settings=with_clauses(experiment.settings, clauses),
        condition=experiment.condition if len(factors) - 1 in varied else "",
    )


def _matching(cells: Mapping[Place, DesignCell], where: Mapping[str, Any]) -> Mapping[Place, DesignCell]:
    if not isinstance(where, Mapping):
        raise BadInput("where", where, 'a dictionary such as {"reliability": 0.5}')
    columns = dict.fromkeys(name for cell in cells.values() for name in cell.columns)
    for name, given in where.items():
        key = name if name in columns else stored_key(name)
        check_choice("where", key, columns)
        allowed = list(dict.fromkeys(cell.columns.get(key) for cell in cells.values()))
        chosen = [_swept_value(key, value, allowed) for value in as_list(given) or [[]]]
        cells = {place: cell for place, cell in cells.items() if cell.columns.get(key) in chosen}
    return cells


def _swept_value(key: str, given: Any, allowed: Sequence[Any]) -> Any:
    """Return the swept value that a user means, who may have typed it as text or calculated it."""
    text = stored_value(key, str(given))
    for value in allowed:
        if str(value) in (text, str(given)):
            return value
        with suppress(TypeError, ValueError):
            if math.isclose(float(given), value):
                return value
    check_choice(f"where: {key}", given, allowed)
    return given
