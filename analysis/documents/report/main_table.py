"""The main table of a report: the printed table with all its columns, and a name for each of its numbers."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.documents.report.measured_numbers import DECLARED, OWN
from analysis.documents.report.report_data import ReportContext, groups_of, ukraine_alone_groups
from analysis.estimation.arms import YEAR
from analysis.estimation.estimate_table import FIRST_CASE, MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.point_columns import joined, place_cells
from analysis.estimation.quantities import HOLDS, QUANTITIES
from analysis.formats.tables import Cell, Table
from analysis.wording.named_numbers import NamedEstimate, Selector, round_significant
from analysis.wording.notes import ranked

if TYPE_CHECKING:
    from analysis.results.study_results import Results

ESTIMATES = "estimates"
"""The name of the main table."""
ESTIMATES_FILE = f"{OWN}{ESTIMATES}.csv"
KEY = ("point", "arm", "quantity", "baseline")
"""The columns that identify a row of ``estimates.csv``. ``arm`` is empty unless the row describes a baseline."""


def main_tables(data: ReportContext) -> list[Table]:
    """Return the main table in a list, which is empty for talks and for sampled studies."""
    if not data.has_estimates:
        return []
    wording = data.results.wording
    heads, body = wording.tabulated(wording.columns)
    rows, records, numbers = [], [], []
    for line, (label, *texts) in zip(wording.lines, body, strict=True):
        cells = [Cell(label)]
        for text, (_, quantity, baseline, arm) in zip(texts, wording.columns, strict=True):
            if text == "-":
                cells.append(Cell(text))
                continue
            records.append(_record(data.results, line.point, arm or line.arm, quantity, baseline))
            decimals = int("." in text.split()[0])
            numbers.append(
                _number(data, records[-1], bool(line.arm), 2 * QUANTITIES[quantity].percent + decimals)
            )
            cells.append(Cell(text, numbers[-1].name))
        rows.append(tuple(cells))
    of_answer = data.results.about("survival").caveats()
    advice = data.results.usual_answer().advice
    notes = " ".join(
        ranked([*advice, *wording.table_notes(wording.columns), *of_answer, *wording.shared_notes])
    )
    return [
        Table(
            tuple(" ".join(head.split()) for head in heads),
            tuple(rows),
            "l".ljust(len(heads), "r"),
            ESTIMATES,
            data.results.finding().removesuffix("."),
            notes,
            joined(pd.DataFrame(records)),
            tuple(numbers),
        )
    ]


def recalculate(results: Results, number: NamedEstimate) -> NamedEstimate:
    """Recompute a number of the main table, with its interval, from `results` and return it."""
    key = dict(Selector.parse(number.source).row)
    row = results.table.get(key["quantity"], int(key["point"]), key["baseline"], key["arm"])
    value, low, high = map(round_significant, (row.value, *results.wording.interval(row)))
    return replace(number, value=value, low=low, high=high)


def _record(results: Results, point: int, arm: str, quantity: str, baseline: str) -> dict[str, Any]:
    """Return one row of the table of estimates."""
    at = results.table.points[point]
    return {
        "framework": arm or at.framework,
        **place_cells(at.values),
        "quantity": quantity,
        "baseline": baseline,
        **results.table.get(quantity, point, baseline, arm).as_row(),
        "basis": results.basis,
        "days": min(at.days, YEAR) if quantity == HOLDS else at.days,
        "point": point,
        "arm": arm,
    }


def _number(data: ReportContext, record: dict[str, Any], shared: bool, digits: int) -> NamedEstimate:
    """Name a row of the table of estimates; `shared` marks a baseline that is the same at all design points."""
    point, arm, quantity, baseline = (record[name] for name in KEY)
    naming, wording = data.naming, data.results.wording
    row = wording.table.get(quantity, point, baseline, arm)
    name = "_".join(filter(None, (quantity, arm, baseline and f"over {baseline}"))).replace(" ", "_")
    what = DECLARED[ESTIMATES][quantity if quantity in DECLARED[ESTIMATES] else "survival"].format(
        days=record["days"]
    )
    what += f" with {arm}" if arm else f" under “{naming.title_at(point)}”"
    what += f", minus that with {baseline}" if baseline else ""
    what += "" if shared else f" ({naming.place_words(record)})"
    control, *own = groups_of(data, point)
    groups = {MONITORING_ONLY: [control], UKRAINE_ALONE: ukraine_alone_groups(data.stored, point), "": own}
    if baseline == FIRST_CASE:
        groups[baseline] = groups_of(data, 0)[1:]
    low, high = wording.interval(row)
    return data.number(
        [f"estimate-{name}", *([] if shared else naming.place(record))],
        row.value,
        Selector(ESTIMATES_FILE, tuple((key, str(record[key])) for key in KEY), "estimate"),
        low=low,
        high=high,
        digits=digits,
        in_percent=QUANTITIES[quantity].percent,
        runs=row.runs,
        what=f"{what}; runs {wording.basis_words}, with the {wording.name_of_interval(row)}",
        replay=data.commands.single_runs((groups[baseline] if baseline else []) + groups[arm]),
    )
