"""Find the case that a user names by its position, its label or its settings, and select its estimate."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from analysis.answers.asking.chosen_cases import matching_cells
from analysis.answers.asking.experiment import Experiment
from analysis.answers.main_table import MainTable
from analysis.answers.study_facts import TableLine
from analysis.answers.threshold_search import ThresholdSearch
from analysis.estimation.estimate_table import CHANGES, FIRST_CASE, OWN
from analysis.estimation.estimates import Estimate
from analysis.estimation.event_counts import check_choice
from analysis.estimation.factorial import DesignCell
from analysis.estimation.panel import DifferentPeriods
from analysis.estimation.quantities import RELATIVE_QUANTITIES
from analysis.estimation.vocabulary import BASELINES
from environment.errors import BadInput
from environment.support.formatting import listed
from environment.support.plain_values import whole_number
from experiments.designs.study import baseline_named
from experiments.settings.plain_names import stored_value

type Case = int | str | Mapping[str, Any]
"""A design point's position, its label, or the values of its factors."""

BASELINE_LABEL = re.compile(rf"(?P<arm>{'|'.join(BASELINES)})(?: \((?P<case>.+)\))?")
REMARKS = re.compile(
    r"(?: \(assumed\))?(?:, [\d,]+ (?:run|agreement|uninterrupted negotiation|agreed cease-fire)s?)?$"
)
"""Matches what a table adds to the label of a case."""


class NamedCase(NamedTuple):
    """A design point with its own framework, or with one of its baselines as the `arm`."""

    point: int
    arm: str = OWN


def estimate_of(
    experiment: Experiment, quantity: str, case: Case, baseline: str, versus: Case | None
) -> Estimate:
    """Return the estimate that `Results.estimate` describes, or raise `BadInput` with the reason why there is none."""
    facts = experiment.facts
    assert isinstance(facts, MainTable)
    table = facts.table
    cases = [_case_named(experiment, "point", case)]
    if versus is not None:
        cases.append(_case_named(experiment, "versus", versus, like=cases[0].point))
    key, usual_baseline, own_arm = facts.selection(quantity)
    if baseline != FIRST_CASE:
        baseline = baseline_named(baseline)
    if versus is not None and key in CHANGES and not baseline:
        required_key = CHANGES[key]  # a relative change between two points needs the level at each
    else:
        required_key = key
        baseline = baseline or usual_baseline
    if versus is not None and (required_key in RELATIVE_QUANTITIES or baseline == FIRST_CASE):
        raise BadInput("versus", versus, f"none, because {quantity} is already relative to {baseline}")
    for point, arm in cases:
        if arm and (own_arm or baseline in (arm, FIRST_CASE)):
            raise BadInput(
                "quantity", quantity, f"a quantity that {arm} has; this one names its own baseline"
            )
        if reason := table.why_unknown(required_key, point, baseline, arm or own_arm):
            allowed = f"a quantity that these runs allow; {reason}"
            raise BadInput(
                "quantity", quantity, f"{allowed}. {experiment.origin}" if experiment.origin else allowed
            )
    first, *others = (NamedCase(point, arm or own_arm) for point, arm in cases)
    if not others:
        return table.row(key, first.point, baseline, first.arm)
    periods = {table.measured(key).period(table.points[point].days) for point, _ in cases}
    if len(periods) > 1:
        raise DifferentPeriods.of(periods, f"a difference in {quantity}")
    return table.between_cases(key, first, others[0], baseline)


def position(argument: str, number: Any) -> int:
    """Return the position of a design point; raise `BadInput` for a float, which may be meant as a setting's value."""
    if isinstance(number, float):
        raise BadInput(
            argument, number, "the position of a case as an integer, and not the value of a setting"
        )
    return whole_number(argument, number)


def _case_named(experiment: Experiment, argument: str, case: Case, like: int | None = None) -> NamedCase:
    """Return the case that a user names; raise `BadInput` unless there is exactly one.

    Parameters
    ----------
    argument
        The name of the user's argument, for messages.
    like
        A design point that completes the name: with the values of any factors that settings leave out, or as the case
        of a baseline.
    """
    if isinstance(case, str):
        return _by_label(experiment, argument, case, like)
    if isinstance(case, Mapping):
        return NamedCase(_by_settings(experiment, argument, case, like))
    size = experiment.facts.study.size()
    if type(case) is not int or case not in range(size):
        allowed = f"a case's label, its settings as a dictionary, or its position as an integer from 0 to {size - 1}"
        raise BadInput(argument, case, allowed)
    return NamedCase(case)


def _by_label(experiment: Experiment, argument: str, label: str, like: int | None) -> NamedCase:
    plain_label = REMARKS.sub("", " ".join(label.split()), count=1)
    found = _points_labelled(experiment, label) or _points_labelled(experiment, plain_label)
    arm = OWN
    if not found and (parts := BASELINE_LABEL.fullmatch(plain_label)):
        arm = parts["arm"]
        if not parts["case"]:
            return NamedCase(_point_of_baseline(experiment, argument, arm) if like is None else like, arm)
        found = _points_labelled(experiment, parts["case"])
    if not found:
        check_choice(argument, label, [*_titles(experiment).values(), *BASELINES])
    if len(found) > 1:
        numbers = listed([str(point) for point in found], "or")
        raise BadInput(argument, label, f"the number {numbers}, because these cases share a label")
    return NamedCase(found[0], arm)


def _titles(experiment: Experiment) -> dict[int, str]:
    facts = experiment.facts
    return {point: facts.title(TableLine(label="", point=point)) for point in facts.table.points}


def _points_labelled(experiment: Experiment, label: str) -> list[int]:
    """Return the design points that have a label in the table of the answer, as their title or as their typed value."""
    facts, factors, cells = experiment.facts, experiment.layout.factors, experiment.layout.cells

    def printed(place: tuple[int, ...]) -> str:
        pairs = zip(factors, place, strict=True)
        return ", ".join(facts.case_name(factor.key, factor.name(level)) for factor, level in pairs)

    tested = facts.labels if isinstance(facts, ThresholdSearch) else {}
    return (
        [point for point, name in tested.items() if name == label]
        or [cell.point for place, cell in cells.items() if factors and printed(place) == label]
        or [point for point, title in _titles(experiment).items() if title == label]
        or [cell.point for cell in cells.values() if _has_value(experiment, cell, label)]
    )


def _point_of_baseline(experiment: Experiment, argument: str, arm: str) -> int:
    """Return a design point for a baseline that names none; raise `BadInput` if it differs between them."""
    titles, points = _titles(experiment), experiment.facts.table.points
    baselines = {number: point.arms[arm] for number, point in points.items() if arm in point.arms}
    first = min(baselines, default=0)
    if len({(each.scenario, each.days) for each in baselines.values()}) > 1:
        example = f"{arm} ({titles[first]})"
        raise BadInput(
            argument, arm, f"the baseline of one case, such as {example!r}, because it differs between them"
        )
    return first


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
