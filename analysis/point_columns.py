"""Module."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.table_files import JOIN, cell

if TYPE_CHECKING:
    from experiments.study import Study

OTHER = "other."
"""Begins the columns of the second point of a comparison."""
AT = "at:"
"""Begins the column of a parameter in an inner table; a parameter may have the name of another column."""
type Row = Mapping[Any, Any]


def place_cells(values: Mapping[str, Any]) -> dict[str, str]:
    """The cells of a row, from a value for each parameter; an empty one without a key where nothing is varied."""
    return {AT + key: cell(value) for key, value in values.items()} or {AT: ""}


def place_columns(names: Iterable[Any]) -> list[str]:
    """Those among the columns of a table or a row that say which design point it is about."""
    return [name for name in map(str, names) if name.startswith(AT)]


def places(row: Row) -> dict[str, str]:
    """By parameter, its value as text in a row of an inner table, or of a released one."""
    if own := place_columns(row):
        return {name.removeprefix(AT): row[name] for name in own}
    keys = str(row["parameter"]).split(JOIN)
    values = str(row["value"]).split(JOIN) if keys[1:] else [str(row["value"])]
    if len(values) > len(keys):  # a value contains the separator: `with_parameters` has it whole
        values = [cell(row[key]) for key in keys]
    return dict(zip(keys, values, strict=True))


def varied(rows: pd.DataFrame) -> pd.DataFrame:
    """A column of texts for each parameter, by key; empty in a row that is about no point, as observe-only is."""
    if own := place_columns(rows):
        return rows[own].rename(columns=lambda name: name.removeprefix(AT)).reset_index(drop=True)
    values = [*map(places, rows.to_dict("records"))]
    names = next((each for each in values if "" not in each), values[0])
    return pd.DataFrame(values, columns=[*names]).fillna("")


def place_text(row: Row) -> str:
    """The values of a row in a sentence or on an axis; empty where it is about no point."""
    return ", ".join(filter(None, places(row).values()))


def with_cells(table: pd.DataFrame) -> pd.DataFrame:
    """An inner table with ``parameter`` and ``value`` too, before the columns that they repeat."""
    own = place_columns(table)
    if not own or "value" in table:
        return table
    keys, first = JOIN.join(varied(table).columns), [*table].index(own[0])
    values = [JOIN.join(row) if any(row) else "" for row in table[own].to_numpy()]
    cells = pd.DataFrame(
        {"parameter": [keys if each else "" for each in values], "value": values}, table.index
    )
    return pd.concat([table.iloc[:, :first], cells, table.iloc[:, first:]], axis=1)


def joined(table: pd.DataFrame) -> pd.DataFrame:
    """A table as it is released: ``parameter`` and ``value`` in place of the columns of the parameters."""
    return with_cells(table).drop(columns=place_columns(table))


def own_name(framework: str, study: Study) -> str:
    """What runs and tables call a framework that a study names by its file."""
    return str(study.files.get(framework, {}).get("name") or framework)


def with_parameters(table: pd.DataFrame, study: Study) -> pd.DataFrame:
    """The table as `joined` releases it, then a column for each parameter that the study varies, named by its key.

    Numbers are numbers; a cell is empty where a row is about no point.

    Parameters
    ----------
    table
        Says which point a row is about by its values, by ``point`` (and ``other``), or by ``arm``.
    """
    table, columns = joined(table), study.columns()
    texts = (
        [cell(own_name(str(value), study) if key == "framework" else value) for key, value in row.items()]
        for row, _ in columns
    )
    names = {join.join(row): point for point, row in enumerate(texts) for join in (JOIN, ", ")}
    if "point" in table and not {"parameter", "value"} <= {*table}:
        points = {begin: table[key] for begin, key in (("", "point"), (OTHER, "other")) if key in table}
    else:
        points = {"": table["value" if "value" in table else "arm"].map(names)}
    values = pd.DataFrame([full for _, full in columns])
    more = [
        values.reindex(numbers).set_axis(table.index).add_prefix(begin)
        for begin, numbers in points.items()
        if numbers.isin(values.index).any()
    ]
    return pd.concat(
        [table, *(frame[frame.columns.difference(table.columns, sort=False)] for frame in more)], axis=1
    )
