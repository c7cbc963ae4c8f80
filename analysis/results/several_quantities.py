"""One answer about several quantities, assembled from the answers about each."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.comparison import joint_exhibit
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import definition_notes
from analysis.answers.exhibit_table import StackedTable
from analysis.answers.number_rows import NumberRow
from analysis.answers.reproduction import Reproduction
from analysis.estimation.vocabulary import Selection
from analysis.formats.tables import Table, caption_text
from analysis.results.plots.chart_notes import caption_notes, interval_key, runs_note
from analysis.results.plots.factor_tables import (
    side_by_side,
)
from analysis.results.plots.quantity_chart import ChartKind
from analysis.results.quantity_results import QuantityResults
from analysis.results.result import EstimateRow
from analysis.wording.notes import unit_notes
from analysis.wording.phrases import OVER_SETS
from environment.errors import BadInput
from environment.support.formatting import listed

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.charts.factor_chart import FactorChart


def answer_about(experiment: Experiment, quantity: str | Sequence[str], baseline: str) -> QuantityResults:
    """Return the answer about a quantity, or about each of a list of quantities."""
    quantities = quantity if isinstance(quantity, list | tuple) else [quantity]
    names = list(dict.fromkeys(str(name) for name in quantities))
    if not names:
        raise BadInput("quantity", quantity, "at least one quantity that `ceasefire list` shows")
    experiment = experiment.ranked_by(names[0], baseline)
    if len(names) == 1:
        return QuantityResults(experiment, names[0], baseline)
    experiment = experiment._replace(quantities=names)
    return SeveralQuantities([QuantityResults(experiment, name, baseline) for name in names])


class SeveralQuantities(QuantityResults):
    """Several quantities of the same runs, each with a line of the result, rows of the table and a panel of the chart.

    A *part* is the answer about one of the quantities. The first part leads, and inherited attributes describe it.
    """

    def __init__(self, parts: Sequence[QuantityResults]) -> None:
        leading_part = parts[0]
        experiment = leading_part._experiment
        super().__init__(experiment, leading_part._measure.name, leading_part._subject.baseline)
        self._parts = parts
        for part in self._parts:
            part._charts.arranged_by = self.factorial
        self._topic = listed([part._measure.noun for part in self._parts])
        share_framework = all(part._subject.framework for part in self._parts)
        scope = self._subject.scope if share_framework else experiment.scope
        if scope:
            self._topic += f" {scope}"

    def answer(self) -> Exhibit:
        """Return the exhibit, with a line and some rows for each quantity."""
        exhibit = joint_exhibit(self._experiment, [part.comparison for part in self._parts])
        rankings = [ranking for part in self._parts if (ranking := part._subject.ranking)]
        return replace(exhibit.with_notes(ranking.remark for ranking in rankings), numbers=self.numbers)

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the rows of ``answer.csv`` for each quantity."""
        for part in self._parts:
            yield from part.numbers()

    @property
    def selection(self) -> dict[str, Selection]:
        """What the quantities select from a table of estimates, by name."""
        return {part._measure.name: part._measure.selection for part in self._parts}

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each quantity at each design point. Only a baseline that was asked for has a column."""
        baseline = {"baseline": self._subject.baseline} if self._subject.baseline else {}
        for part in self._parts:
            estimates = part.factorial.estimates
            for place, cell in part.factorial.layout.exported_cells.items():
                yield EstimateRow({**cell.columns, **baseline}, part._measure.name, estimates[place])

    def main_effects(self, by_case: bool = False) -> pd.DataFrame:
        """Return the rows of `QuantityResults.main_effects` for each ``quantity``."""
        effects = {part._measure.name: part.main_effects(by_case) for part in self._parts}
        return pd.concat(effects, names=["quantity"]).reset_index("quantity").reset_index(drop=True)

    def paper_table(self) -> Table:
        """Return every design point, with a column for each factor and for each quantity."""
        return side_by_side([part._subject.tables for part in self._parts])

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot the quantities in a grid, each below some of its differences; see `QuantityResults.plot`."""
        from analysis.charts.factor_drawing import plot_grid  # printing needs no Matplotlib

        self._check_kind(kind)
        notes = [
            *unit_notes(part._measure.quantity.unit for part in self._parts),
            *self._facts.unit_definitions,
            *self._panel_notes(paired),
        ]
        return plot_grid(ax, self._panels(paired), "" if plain else self.finding(), notes)

    def _check_kind(self, kind: ChartKind) -> None:
        if kind != "auto":
            raise BadInput("kind", kind, '"auto" for several quantities')

    def _panels(self, paired: bool) -> list[FactorChart]:
        """Return a chart of each quantity, with the differences of its design points. All have the same axis."""
        tables = StackedTable([part.comparison.table for part in self._parts]).tables
        charts = []
        for part, table in zip(self._parts, tables, strict=True):
            chart = part._chart(paired)
            if chart.differences.cases:
                rows = zip(table.cases, table.plotted.cases, strict=True)
                cases = [case for row, case in rows if not row.is_baseline]
                reference = next(row.label for row in table.cases if row.difference is None)
                head = f"against {reference}: {table.plotted.head}"
                chart = replace(chart, differences=table.plotted._replace(cases=cases, head=head, notes=()))
            charts.append(chart)
        return charts

    def caption(self, *, paired: bool = False, latex: bool = False, kind: ChartKind = "auto") -> str:
        """Return the text that a plain figure leaves out; see `QuantityResults.caption`."""
        self._check_kind(kind)
        shows_changes = self._subject.ranges_alone or self._subject.has_differences(paired)
        subject = f"changes in {self._topic}" if shows_changes else f"values of {self._topic}"
        definitions = definition_notes(self._experiment, *(part.factorial for part in self._parts))
        notes = [*definitions, *self._panel_notes(paired)]
        for part in self._parts:
            notes += [*part.comparison.moved_baseline_lines(), *caption_notes(part._subject)]
        opening = [f"From top to bottom, simulated {subject}.", self.finding()]
        return caption_text([*opening, *dict.fromkeys(notes)], latex)

    def _panel_notes(self, paired: bool) -> list[str]:
        charts = dict(zip(self._parts, self._panels(paired), strict=True))
        charts_with_intervals = {part: chart for part, chart in charts.items() if not chart.omits_intervals}
        interval_kinds = {chart.over_sets for chart in charts_with_intervals.values()}
        notes = []
        for part, chart in charts_with_intervals.items():
            marks = "Shading" if chart.has_band else "Bars"
            if len(interval_kinds) > 1:
                marks = f"{marks} for {part._measure.noun}"
            notes.append(interval_key(part._subject, chart.estimates, marks, chart.over_sets))
        if len(charts_with_intervals) < len(charts):
            notes.append(f"Curves are drawn without {OVER_SETS}s where these would dwarf the changes.")
        notes.append(runs_note(self._subject))
        for chart in charts.values():
            notes += chart.notes()
        return list(dict.fromkeys(notes))

    def _reproduction(self) -> Reproduction:
        reproduction = super()._reproduction()
        reproduction.remark = self._python_remark(list(self.selection))
        return reproduction
