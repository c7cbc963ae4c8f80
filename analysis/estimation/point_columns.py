"""Convert between the two ways in which a table identifies the design point of a row.

Internal tables have one text column per swept parameter, named `AT` plus its key. Public files and data frames have the
two columns ``parameter`` and ``value``, however many parameters a study sweeps. `joined` converts to the public form,
and `places` reads both.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

if TYPE_CHECKING:
    from experiments.designs.study import Study

OTHER = "other."
"""Prefix of the columns that describe the second design point of a comparison."""
AT = "at:"
"""Prefix of parameter columns in internal tables, which prevents clashes with other column names."""
NEEDS_QUOTES = re.compile(r'["\n]|,(?![ \d])')
"""Matches a quotation mark, a line break, or a comma that is neither punctuation nor part of a number."""
DIGITS = 10
"""Number of significant digits in CSV files: more than any estimate needs, and few enough to be reproducible."""
JOIN = ";"
"""Separator between several parameters, or their values, in the columns ``parameter`` and ``value``."""
type Row = Mapping[Any, Any]


def cell(value: object) -> str:
    """Format one value as it appears in a table, and as it identifies a design point there; empty for NaN.

    A list such as ``GBR,FRA`` is quoted, so that it reads as one value. The commas of a label are left alone.
    """
    text = plain_text(value)
    return '"' + text.replace('"', '""') + '"' if NEEDS_QUOTES.search(text) else text


def plain_text(value: object) -> str:
    """Format one value without quotes; empty for NaN."""
    if isinstance(value, bool | np.bool_):
        return "true" if value else "false"
    if isinstance(value, float | np.floating):
        number = float(value)
        return "" if math.isnan(number) else format(number + 0.0, f".{DIGITS}g")  # + 0.0: no -0
    return str(value)


def case_cells(study: Study, values: Mapping[str, Any]) -> list[str]:
    """Return the values of a design point as cells. A framework has its name, and never the path of its file."""
    return [
        cell(study.own_name(str(value)) if key == "framework" else value) for key, value in values.items()
    ]


def place_cells(values: Mapping[str, Any]) -> dict[str, str]:
    """Return the internal parameter columns of a row, given its parameter values; one empty cell if there are none."""
    return {AT + key: cell(value) for key, value in values.items()} or {AT: ""}


def place_columns(names: Iterable[Any]) -> list[str]:
    """Return those column names that hold swept parameters in an internal table."""
    return [name for name in map(str, names) if name.startswith(AT)]


def places(row: Row) -> dict[str, str]:
    """Return the swept parameter values of a row as text, by key."""
    if own := place_columns(row):
        return {name.removeprefix(AT): row[name] for name in own}
    keys = str(row["parameter"]).split(JOIN)
    values = str(row["value"]).split(JOIN) if keys[1:] else [str(row["value"])]
    if len(values) > len(keys):  # a value contains the separator: `with_parameters` has it whole
        values = [cell(row[key]) for key in keys]
    return dict(zip(keys, values, strict=True))


def varied(rows: pd.DataFrame) -> pd.DataFrame:
    """Return a data frame with each row's swept parameter values as text. Baseline rows have empty cells."""
    if own := place_columns(rows):
        return rows[own].rename(columns=lambda name: name.removeprefix(AT)).reset_index(drop=True)
    values = [*map(places, rows.to_dict("records"))]
    names = next((each for each in values if "" not in each), values[0])
    return pd.DataFrame(values, columns=[*names]).fillna("")


def with_cells(table: pd.DataFrame) -> pd.DataFrame:
    """Return an internal table with the public columns ``parameter`` and ``value`` added."""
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
    """Return a table with its internal parameter columns replaced by ``parameter`` and ``value``."""
    return with_cells(table).drop(columns=place_columns(table))


def with_parameters(table: pd.DataFrame, study: Study) -> pd.DataFrame:
    """Return a table in its public form, with an additional column for each swept parameter.

    The new columns are named by key and keep numbers numeric. They are empty in baseline rows. A framework has its
    name, and never the path of its file.

    Parameters
    ----------
    table
        Identifies design points by parameter values, by ``point`` (and ``other``), or by ``arm``.
    """
    table, columns = joined(table), study.columns()
    texts = (case_cells(study, row) for row, _ in columns)
    names = {join.join(row): point for point, row in enumerate(texts) for join in (JOIN, ", ")}
    if "point" in table and not {"parameter", "value"} <= {*table}:
        points = {begin: table[key] for begin, key in (("", "point"), (OTHER, "other")) if key in table}
    else:
        points = {"": table["value" if "value" in table else "arm"].map(names)}
    values = pd.DataFrame([full for _, full in columns])
    if study.files and "framework" in values:
        values["framework"] = values["framework"].map(study.own_name)
    more = [
        values.reindex(numbers).set_axis(table.index).add_prefix(begin)
        for begin, numbers in points.items()
        if numbers.isin(values.index).any()
    ]
    return pd.concat(
        [table, *(frame[frame.columns.difference(table.columns, sort=False)] for frame in more)], axis=1
    )
