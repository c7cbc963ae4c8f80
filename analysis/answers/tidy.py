"""Arrange estimates as a tidy table: one column per factor, and one row per case and quantity."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.estimates import ROW_COLUMNS, Estimate
from analysis.estimation.quantities import SURVIVAL_TO_HORIZON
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
_NUMBER_COLUMNS = ("estimate", "p05", "p95", "mc_error")
COLUMNS = ("quantity", *_NUMBER_COLUMNS)
DECIMALS = 10
"""Numbers are rounded to this many decimals, so that pandas reads them back from CSV unchanged."""


def selections(
    names: Sequence[Any], survival: str, ranked: bool = False, own_outcomes: Sequence[str] = ()
) -> dict[str, Selection]:
    """Return the named quantities, or else the usual ones.

    `survival` is the key of survival to the horizon. A `ranked` study also has the difference from its first case.
    """
    valid_names = vocabulary(survival, own_outcomes, ranked)
    usual_names = list(USUAL)
    if survival == SURVIVAL_TO_HORIZON:
        usual_names.append("one_year_survival")
    if ranked:
        usual_names.append("survival_change")
    chosen_names = unpacked(names) or usual_names
    return {name: look_up(name, valid_names) for name in chosen_names}


def unpacked(names: Sequence[Any]) -> tuple[Any, ...]:
    """Return the names that were given one by one, or in a single list."""
    if len(names) == 1 and isinstance(names[0], list | tuple):
        return tuple(names[0])
    return tuple(names)


def chosen_quantities(names: Sequence[Any], valid_names: Collection[str]) -> list[str]:
    """Return the quantities that were asked for, one by one or in a list; raise `BadInput` for an unknown one."""
    names = unpacked(names)
    for name in names:
        if not isinstance(name, str) or name not in valid_names:
            raise BadInput("quantity", name, ", ".join(valid_names), nearest=nearest(str(name), valid_names))
    return list(names)


def factors(study: Study, table: EstimateTable) -> dict[int, dict[str, Any]]:
    """Return the framework and the swept values of each completed design point, by column name."""
    swept_values = [values for _, values in study.columns()]
    columns_by_point = framework_columns(study, table)
    for number, columns in columns_by_point.items():
        for key, value in swept_values[number].items():
            if key != "framework":
                column, entry = factor_entry(study, key, value, COLUMNS)
                columns[column] = entry
    return columns_by_point


def framework_columns(study: Study, table: EstimateTable) -> dict[int, dict[str, Any]]:
    """Return the ``framework`` of each design point and, if two files have one name, its number among those files."""
    files = {number: row.get("framework") for number, row in enumerate(study.grid())}
    files_by_name: dict[str, list[Any]] = {}
    columns: dict[int, dict[str, Any]] = {}
    for number, point in table.points.items():
        columns[number] = {"framework": point.framework}
        files_with_name = files_by_name.setdefault(point.framework, [])
        if files[number] not in files_with_name:
            files_with_name.append(files[number])
    if study.files and any(len(files_with_name) > 1 for files_with_name in files_by_name.values()):
        for number, point in table.points.items():
            files_with_name = files_by_name[point.framework]
            columns[number]["framework_number"] = files_with_name.index(files[number]) + 1
    return columns


def factor_entry(study: Study, key: str, value: Any, taken_names: Collection[str]) -> tuple[str, Any]:
    """Return the column name and the entry for a swept value, in a table whose own columns are `taken_names`."""
    if key in INCENTIVE_KEYS and key not in study.named:
        return INCENTIVE, PLAIN_LEVELS.get(value, value)
    if study.target and value == DEFAULT:  # keeps the column numeric
        return key, None
    if key in taken_names:
        return f"{key}_value", value
    return key, value


def wide_frame(rows: Iterable[tuple[Mapping[str, Any], str, Estimate]]) -> pd.DataFrame:
    """Return the values of some (factors, quantity, estimate) rows, with one row per case and column per quantity."""
    cases: dict[tuple[Any, ...], dict[str, Any]] = {}
    factor_names: list[str] = []
    for factor_values, quantity, estimate in rows:
        case_key = tuple(factor_values.items())
        record = cases.setdefault(case_key, dict(factor_values))
        record[quantity] = estimate.value
        factor_names += [name for name in factor_values if name not in factor_names]
    frame = pd.DataFrame(cases.values())
    return frame.set_index(factor_names) if factor_names else frame


def tidy_frame(
    rows: Iterable[tuple[Mapping[str, Any], str, Estimate]], with_bounds: bool = False
) -> pd.DataFrame:
    """Return the tidy table of some (factors, quantity, estimate) rows. An unknown estimate is NaN.

    `with_bounds` adds the columns ``low`` and ``high``.
    """
    number_columns = list(_NUMBER_COLUMNS)
    if with_bounds:
        number_columns += ["low", "high"]
    records: list[dict[str, Any]] = []
    for factor_values, quantity, estimate in rows:
        numbers = {column: getattr(estimate.exported, ROW_COLUMNS[column]) for column in number_columns}
        records.append({**factor_values, "quantity": quantity, **numbers})
    columns_if_empty = ["framework", "quantity", *number_columns]
    frame = pd.DataFrame(records, columns=None if records else columns_if_empty)
    return frame.round(dict.fromkeys(number_columns, DECIMALS))
