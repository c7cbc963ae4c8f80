"""List the numbers of a printed answer in one table, in the printed units, for every kind of study."""

from __future__ import annotations

from typing import Any

import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import PERCENT, POINTS, NumberRow
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import BASELINES
from analysis.wording.labels import describe_value
from analysis.wording.phrases import OVER_SETS, monte_carlo
from analysis.wording.setting_words import axis_label, is_share
from experiments.settings.labels import label_of
from experiments.settings.plain_names import plain_framework
from experiments.settings.table import is_unset

WORDS = ("quantity", "compared_with", "unit")
NUMBERS = {
    "estimate": "value",
    "low_90": "p05",
    "high_90": "p95",
    "monte_carlo_low_95": "low",
    "monte_carlo_high_95": "high",
    "monte_carlo_error": "error",
}
"""The columns of numbers, each with the part of an `Estimate` that it holds."""
RELATIVE = "relative_change_percent"
COMPARISONS = "comparisons"
"""The column with the number of comparisons for which the Monte Carlo interval is widened."""


def answer_table(answer: Exhibit) -> pd.DataFrame:
    """Return the table of answer.csv: the columns that identify a case, and then those that are declared above."""
    return rows_and_table(answer)[1]


def rows_and_table(answer: Exhibit) -> tuple[list[NumberRow], pd.DataFrame]:
    """Return the numbers of an answer without repetitions, and the `answer_table`, which has a row for each."""
    own_columns, records = [*WORDS, *NUMBERS, RELATIVE, COMPARISONS], []
    rows = [*answer.numbers()]
    for row in rows:
        record = {f"{key}_value" if key in own_columns else key: value for key, value in row.case.items()}
        record = {key: value for key, value in record.items() if value is not None}
        if "framework" in record:
            record["framework"] = plain_framework(record["framework"])
        shown = _in_printed_units(row)
        record[COMPARISONS] = shown.comparisons
        record |= {column: getattr(row, column) for column in WORDS}
        if row.relative_change is not None:
            record[RELATIVE] = 100 * row.relative_change
        records.append(record | {column: getattr(shown, part) for column, part in NUMBERS.items()})
    cases = dict.fromkeys(column for record in records for column in record if column not in own_columns)
    table = pd.DataFrame(records, columns=[*cases, *own_columns]).drop_duplicates()
    return [rows[position] for position in table.index], table.reset_index(drop=True)


def case_table(answer: Exhibit) -> pd.DataFrame:
    """Return one row for each case, with a column for each quantity and for its interval. Headings have the units.

    Changes between cases are left to `answer_table`, unless the answer has nothing else.
    """
    every = [row for row in answer.numbers() if row.estimate.is_known]
    rows = [row for row in every if not row.is_change] or every
    over_sets = {_heading(row) for row in rows if row.estimate.p05 < row.estimate.p95}
    over_sets -= {_heading(row) for row in rows if row.estimate.is_withheld}
    estimates: dict[str, list[Estimate]] = {}
    for row in rows:
        estimates.setdefault(_heading(row), []).append(row.estimate)
    names = {
        head: OVER_SETS if head in over_sets else monte_carlo(*column) for head, column in estimates.items()
    }
    records: dict[tuple[tuple[str, Any], ...], dict[str, Any]] = {}
    for row in rows:
        case = tuple(_for_readers(key, value) for key, value in row.case.items() if value is not None)
        head, shown = _heading(row), _in_printed_units(row)
        interval, ends = names[head], shown.bounds(head in over_sets)
        records.setdefault(case, dict(case)).update(
            {head: shown.value, f"{head}: {interval}, low": ends[0], f"{head}: {interval}, high": ends[1]}
        )
    for shared in [case for case in records if case and case[0][1] in BASELINES and len(case) == 1]:
        if own := [
            case for case in records if case[:1] == shared and case != shared
        ]:  # only some quantities vary
            values = records.pop(shared)
            records |= {case: records[case] | values for case in own}
    frame = pd.DataFrame(records.values()).dropna(axis="columns", how="all")
    cases = dict.fromkeys(head for case in records for head, _ in case)
    return frame[[*cases, *(head for head in frame if head not in cases)]]


def _in_printed_units(row: NumberRow) -> Estimate:
    return row.estimate.exported.times(100 if row.unit in (PERCENT, POINTS) else 1)


def _heading(row: NumberRow) -> str:
    against = f", against {row.compared_with}" if row.compared_with else ""
    return f"{row.quantity}{against} ({row.unit})"


def _for_readers(key: str, value: Any) -> tuple[str, Any]:
    """Return the heading and the cell for a value of a factor, in the unit in which answers show it."""
    if key == "framework":
        return key, describe_value(key, value)
    if not isinstance(value, int | float) or isinstance(value, bool):
        return label_of(key).text, value
    head = axis_label(key)
    if is_unset(key, value):
        return f"{head}, %" if is_share(key) else head, describe_value(key, value)
    return (f"{head}, %", round(100 * value, 8)) if is_share(key) else (head, value)
