"""Find the design point that a user names by its number, its label or its settings."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from analysis.answers.asking.chosen_cases import matching_cells
from analysis.answers.asking.experiment import Experiment
from analysis.answers.study_facts import TableLine
from analysis.estimation.event_counts import check_choice
from analysis.estimation.factorial import DesignCell
from environment.errors import BadInput
from environment.support.formatting import listed
from environment.support.plain_values import whole_number
from experiments.settings.plain_names import stored_value

type Case = int | str | Mapping[str, Any]
"""A design point's number, its label, or the values of its factors."""


def point_named(experiment: Experiment, argument: str, case: Case, like: int | None = None) -> int:
    """Return the number of the design point that a case names; raise `BadInput` unless there is exactly one.

    Parameters
    ----------
    argument
        The name of the user's argument, for messages.
    like
        A design point from which settings take the values of any factors that they leave out.
    """
    if isinstance(case, str):
        return _by_label(experiment, argument, case)
    if isinstance(case, Mapping):
        return _by_settings(experiment, argument, case, like)
    size = experiment.facts.study.size()
    if case not in range(size):
        allowed = f"a case's label, its settings as a dictionary, or its number from 0 to {size - 1}"
        raise BadInput(argument, case, allowed)
    return whole_number(argument, case)


def _by_label(experiment: Experiment, argument: str, label: str) -> int:
    facts = experiment.facts
    titles = {point: facts.title(TableLine(label="", point=point)) for point in facts.table.points}
    found = [point for point, title in titles.items() if title == label]
    if not found:
        found = [
            cell.point for cell in experiment.layout.cells.values() if _has_value(experiment, cell, label)
        ]
    if not found:
        check_choice(argument, label, list(titles.values()))
    if len(found) > 1:
        numbers = listed([str(point) for point in found], "or")
        raise BadInput(argument, label, f"the number {numbers}, because these cases share a label")
    return found[0]


def _has_value(experiment: Experiment, cell: DesignCell, text: str) -> bool:
    """Return whether a cell of a study with one factor has a value that the user typed, such as "plan"."""
    values = experiment.facts.table.points[cell.point].values or cell.columns
    return len(values) == 1 and all(value == stored_value(key, text) for key, value in values.items())


def _by_settings(experiment: Experiment, argument: str, settings: Mapping[str, Any], like: int | None) -> int:
    cells = experiment.layout.cells
    found = list(matching_cells(cells, settings, argument).values())
    if not found:
        raise BadInput(argument, settings, "a combination of values that the study has")
    open_keys = [key for key in found[0].columns if len({repr(cell.columns.get(key)) for cell in found}) > 1]
    for other in (cell for cell in cells.values() if cell.point == like):
        alike = [
            cell
            for cell in found
            if all(cell.columns.get(key) == other.columns.get(key) for key in open_keys)
        ]
        found = alike or found
    if len(found) > 1:
        raise BadInput(
            argument, settings, f"the settings of one case; also give {listed(open_keys or ['its number'])}"
        )
    return found[0].point
