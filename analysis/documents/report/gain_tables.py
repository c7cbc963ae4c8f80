"""Who earns the gain: cease-fires that hold with monitors alone, where Ukraine acts, and at each design point."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pandas as pd

from analysis.documents.report.report_data import ReportData, stored_text
from analysis.documents.report.report_tables import (
    BEFORE,
    DECLARED,
    OWN,
    beside_observe_only,
    columns_of,
    measured_table,
)
from analysis.documents.tables import MOST_ROWS, Cell, Table, own_name, place_cells
from analysis.effects import study_tables
from analysis.effects.study_tables import rows_of_own_violator
from analysis.figures.sweep import MONITORS_ALONE, UKRAINE_ALONE
from analysis.likely import ACTS, ADDED, ALONE, GAINED
from analysis.quantities import ENDS, HOLDS, describe_period
from experiments.design import OBSERVE_ONLY
from experiments.folder import LIKELY, UKRAINE_ACTS_RUNS
from experiments.scenario import UKRAINE_ACTS

GUESSED, GAIN = "likely", "gain"
"""Names of the tables of best guesses and of the stored runs."""
RESTS_ON = {f"{OWN}{GUESSED}.csv": LIKELY, f"{OWN}{GAIN}.csv": UKRAINE_ACTS_RUNS}
"""By the file of a table, the file of the results folder that it needs."""
REFERENCES = {HOLDS + BEFORE: MONITORS_ALONE, HOLDS + study_tables.ACTS: UKRAINE_ALONE}
"""Columns that become the first two rows where all design points share them."""
GUESSES = {
    HOLDS + BEFORE: HOLDS + ALONE, HOLDS + study_tables.ACTS: HOLDS + ACTS, HOLDS: HOLDS,
    HOLDS + study_tables.ADDED: ADDED, GAINED: GAINED, "war": "war",
}  # fmt: skip
"""By column, its key in `analysis.likely.Gain.guesses`."""


def likely_tables(data: ReportData) -> list[Table]:
    """The best guesses of the design points that have them; none where the folder has none."""
    study, rows = data.study, []
    values = study.rows() if data.gains else []
    for point, gain in sorted(data.gains.items()):
        draws = gain.draws()
        framework = own_name(study.settings_at(values[point])[0], study)
        place = values[point] | {"framework": framework}
        row: dict[str, Any] = {
            "framework": framework,
            **place_cells({key: stored_text(place[key]) for key in study.varied()}),
            "point": point,
            "runs": len(gain),
        }
        for column, key in GUESSES.items():
            row |= {
                column + end: x for end, x in zip(ENDS, (draws.best(key), *draws.range(key)), strict=True)
            }
        rows.append(row)
    if not rows:
        return []
    caption = DECLARED["tables"][GUESSED]["caption"].format(draws=rows[0]["runs"], study=study.name)
    return [_table(data, GUESSED, pd.DataFrame(rows), caption)]


def gain_tables(data: ReportData) -> list[Table]:
    """The same from the stored runs; none where the folder has no runs in which Ukraine acts alone."""
    if data.without_partners is None or data.who_earns.empty:
        return []
    rows = beside_observe_only(
        rows_of_own_violator(data.who_earns, data.study),
        (HOLDS + study_tables.ACTS, HOLDS + study_tables.ADDED),
    )
    return [_table(data, GAIN, rows, data.caption(DECLARED["tables"][GAIN]["caption"]))]


def _table(data: ReportData, name: str, frame: pd.DataFrame, caption: str) -> Table:
    periods = {describe_period(data.horizons[point]) for point in frame["point"]}
    period = periods.pop() if len(periods) == 1 else "to the horizon"
    about = DECLARED["tables"][name]
    columns = [
        replace(each, what=f"{each.what}; {about['basis']}", interval=[each.key + end for end in ENDS[1:]])
        for each in columns_of(GAIN, percent=True, likely=name == GUESSED, digits=2 if name == GUESSED else 3)
        if each.key in frame and (name == GUESSED or each.key != "war")
    ]
    table = measured_table(
        data, frame, columns, prefix=f"{name}-", single_runs=False, name=name,
        title=about["title"].format(period=period), caption=caption,
    )  # fmt: skip
    shared = all(frame[key].notna().all() and frame[key].nunique() == 1 for key in REFERENCES)
    if not shared or len(frame) > MOST_ROWS:
        return table
    references = (OBSERVE_ONLY, UKRAINE_ACTS) if data.study.varied() == ("framework",) else ()
    return _with_reference_rows(table, [value in references for value in frame["framework"]])


def _with_reference_rows(table: Table, repeated: list[bool]) -> Table:
    """The columns of `REFERENCES` as the first rows, without the design points that repeat them."""
    labels, own = table.texts, table.texts + len(REFERENCES)
    first = [
        (Cell(label), *[Cell("")] * (labels - 1), cell, *[Cell("")] * (len(table.heads) - own - 1))
        for label, cell in zip(REFERENCES.values(), table.rows[0][labels:own], strict=True)
    ]
    kept = [row for row, same in zip(table.rows, repeated, strict=False) if not same] or table.rows
    rows = (*first, *((*row[:labels], *row[own:]) for row in kept))
    shown = {cell.number for row in rows for cell in row}
    return replace(
        table,
        heads=(*table.heads[:labels], table.heads[own].partition(",")[0], *table.heads[own + 1 :]),
        rows=rows,
        align=table.align[: -len(REFERENCES)],
        groups=(),
        numbers=tuple(number for number in table.numbers if number.name in shown),
    )
