"""Arrange estimates as a tidy table: one column per factor, and one row per case and quantity."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.estimation.estimate_table import (
    EstimateTable,
)
from analysis.estimation.estimates import ROW_COLUMNS, Estimate
from analysis.estimation.quantities import LASTS
from analysis.estimation.vocabulary import Selection as Selection
from analysis.estimation.vocabulary import look_up, vocabulary
from environment.errors import BadInput, nearest
from experiments.designs.study_model import DEFAULT
from experiments.settings.plain_names import INCENTIVE, INCENTIVE_KEYS, PLAIN_LEVELS

if TYPE_CHECKING:
    from experiments.designs.study import Study

MAIN = ("survival", "contribution", "war_risk")
"""The quantities of the printed table."""
USUAL = (*MAIN, "cost", "major_attacks", "survival_ukraine_alone", "survival_monitoring_only")
COLUMNS = ("quantity", "estimate", "p05", "p95", "mc_error")
DECIMALS = 10
"""Numbers are rounded to this many decimals, so that pandas reads them back from CSV unchanged."""


def selections(
    names: Sequence[Any], survival: str, ranked: bool = False, own_outcomes: Sequence[str] = ()
) -> dict[str, Selection]:
    """Return the named quantities, or else the usual ones.

    `survival` is the key of survival to the horizon. A `ranked` study also has the difference from its first case.
    """
    known = vocabulary(survival, own_outcomes, ranked)
    usual = [*USUAL]
    if survival == LASTS:
        usual.append("one_year_survival")
    if ranked:
        usual.append("survival_change")
    chosen = [(name, look_up(name, known)) for name in unpacked(names) or usual]
    return dict(chosen)


def unpacked(names: Sequence[Any]) -> tuple[Any, ...]:
    """Return the names that were given one by one, or in a single list."""
    return tuple(names[0] if len(names) == 1 and isinstance(names[0], list | tuple) else names)


def chosen_quantities(names: Sequence[Any], known: Collection[str]) -> list[str]:
    """Return the quantities that were asked for, one by one or in a list; raise `BadInput` for an unknown one."""
    names = unpacked(names)
    for name in names:
        if not isinstance(name, str) or name not in known:
            raise BadInput("quantity", name, ", ".join(known), nearest=nearest(str(name), known))
    return [*names]


def factors(study: Study, table: EstimateTable) -> dict[int, dict[str, Any]]:
    """Return the framework and the swept values of each completed design point, by column name."""
    swept = [values for _, values in study.columns()]
    frameworks = framework_columns(study, table)
    return {
        number: frameworks[number]
        | dict(_factor(study, key, value) for key, value in swept[number].items() if key != "framework")
        for number in table.points
    }


def framework_columns(study: Study, table: EstimateTable) -> dict[int, dict[str, Any]]:
    """Return the ``framework`` of each design point and, if two files have one name, its number among those files."""
    files = {number: row.get("framework") for number, row in enumerate(study.grid())}
    namesakes: dict[str, list[Any]] = {}
    columns: dict[int, dict[str, Any]] = {}
    for number, point in table.points.items():
        columns[number] = {"framework": point.framework}
        same_name = namesakes.setdefault(point.framework, [])
        if files[number] not in same_name:
            same_name.append(files[number])
    if study.files and any(len(same_name) > 1 for same_name in namesakes.values()):
        for number, point in table.points.items():
            columns[number]["framework_number"] = namesakes[point.framework].index(files[number]) + 1
    return columns


def _factor(study: Study, key: str, value: Any) -> tuple[str, Any]:
    if key in INCENTIVE_KEYS and key not in study.named:
        return INCENTIVE, PLAIN_LEVELS.get(value, value)
    if study.target and value == DEFAULT:  # keeps the column numeric
        return key, None
    return f"{key}_value" if key in COLUMNS else key, value


def wide_frame(rows: Iterable[tuple[Mapping[str, Any], str, Estimate]]) -> pd.DataFrame:
    """Return the values of some (factors, quantity, estimate) rows, with one row per case and column per quantity."""
    cases: dict[tuple[Any, ...], dict[str, Any]] = {}
    names: dict[str, None] = {}
    for place, quantity, estimate in rows:
        cases.setdefault(tuple(place.items()), dict(place))[quantity] = estimate.value
        names |= dict.fromkeys(place)
    frame = pd.DataFrame(cases.values())
    return frame.set_index([*names]) if names else frame


def tidy_frame(
    rows: Iterable[tuple[Mapping[str, Any], str, Estimate]], with_bounds: bool = False
) -> pd.DataFrame:
    """Return the tidy table of some (factors, quantity, estimate) rows. An unknown estimate is NaN.

    `with_bounds` adds the columns ``low`` and ``high``.
    """
    numbers = [*COLUMNS[1:], "low", "high"] if with_bounds else [*COLUMNS[1:]]
    records = [
        {**place, "quantity": name, **{column: getattr(row, ROW_COLUMNS[column]) for column in numbers}}
        for place, name, row in rows
    ]
    frame = pd.DataFrame(records, columns=None if records else ["framework", "quantity", *numbers])
    return frame.round(dict.fromkeys(numbers, DECIMALS))
