"""Plot the table of an exhibit whose cases lie on no scale: a row for each, with its level and its difference."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from analysis.answers.comparison import Comparison
from analysis.answers.exhibit_table import Column, ExhibitTable
from analysis.charts.axes import start_at_zero
from analysis.charts.case_chart import LONG_LABEL_LETTERS, plot_cases
from analysis.charts.case_rows import COLOURS, MOST_DIFFERENCES, Case, change_colour
from analysis.estimation.reported import NOTHING
from analysis.results.plots.factor_tables import have_set_intervals
from analysis.wording.phrases import capital
from environment.support.formatting import filled

if TYPE_CHECKING:
    from matplotlib.axes import Axes

MOST_WITH_LEVELS = 10
"""The most rows that have room for a panel of levels. More have their levels in a column."""
MOST_WRAPPED = 16
"""The most rows if some labels take several lines."""
HEAD_LETTERS = 12


def plot_table(
    ax: Axes | None, comparison: Comparison, table: ExhibitTable, finding: str, notes: Sequence[str]
) -> Axes:
    """Plot the levels of a comparison beside the differences of its `table`, and its last further outcome."""
    factorial = comparison.factorial
    measure = factorial.measure.for_chart
    over_sets = have_set_intervals(factorial.estimates)
    columns = table.further[-1:]
    cases = []
    for position, row in enumerate(table.cases):
        case = Case(row.label, NOTHING, beside=[column.cells[position] for column in columns])
        if row.case:
            level = row.case.level(factorial)
            text, colour = table.numbers.level(row.level), COLOURS[row.case.arm]
            case = replace(case, estimate=level, interval=level.bounds(over_sets), text=text, colour=colour)
        cases.append(case)
    axes = plot_cases(
        ax,
        cases,
        finding=finding,
        axis_label=measure.label if measure.unit == "%" else measure.axis,
        notes=notes,
        heads=_heads(columns),
        scale="share" if measure.unit == "%" else "change" if measure.scale > 1 else "amount",
        differences=table.plotted,
    )
    if not measure.is_survival:
        axes.autoscale(axis="x")
    if measure.starts_at_zero and not measure.is_survival:
        start_at_zero(axes, "x")
    return axes


def plot_ranked(
    ax: Axes | None, table: ExhibitTable, finding: str, notes: Sequence[str], is_survival: bool = True
) -> Axes:
    """Plot the differences of a table's first rows, with their levels and other outcomes in columns.

    Baselines are left out, since they would dwarf the rest. A gain in survival has another colour than a loss.
    """
    levels = Column(table.level_head, [table.level_cell(row) for row in table.cases])
    columns = [levels, *table.further]
    cases = []
    for position, (row, case) in enumerate(zip(table.cases, table.plotted.cases, strict=True)):
        if is_survival and row.difference:
            case = replace(case, colour=change_colour(case.estimate, row.difference.is_change))
        if not row.is_baseline or row.difference is None:
            cells = [column.cells[position] for column in columns]
            cases.append(replace(case, text="", beside=[case.text or "", *cells]))
    wraps = any(len(case.label) > LONG_LABEL_LETTERS for case in cases)
    differences = table.plotted._replace(cases=cases).leading(MOST_WRAPPED if wraps else MOST_DIFFERENCES)
    return plot_cases(
        ax,
        differences.cases,
        finding=finding,
        axis_label=differences.head,
        notes=[*differences.notes, *notes],
        heads=[capital(differences.head.replace(" (", "\n(")), *_heads(columns)],
        scale=differences.scale,
    )


def _heads(columns: Sequence[Column]) -> list[str]:
    return [filled(capital(column.head), HEAD_LETTERS) for column in columns]
