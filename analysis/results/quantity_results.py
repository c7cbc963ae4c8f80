"""One answer about any quantity, for a design with any number of factors.

`QuantityResults` assembles it. `QuantitySubject` holds the estimates, `Comparison` builds the exhibit, `QuantityChart`
decides what is plotted, and `analysis.results.exports.quantity_rows` lists what is exported.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.comparison import Comparison
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import boxed_notes, definition_notes
from analysis.answers.exhibit_table import ExhibitTable
from analysis.answers.number_rows import NumberRow
from analysis.answers.reproduction import Reproduction
from analysis.charts.axes import ChartAxes, is_divisible
from analysis.charts.case_rows import Differences
from analysis.charts.factor_chart import FactorChart
from analysis.estimation.vocabulary import Selection
from analysis.formats.table_files import csv_text
from analysis.formats.tables import Table, caption_text
from analysis.results.exports.quantity_rows import effects_frame, number_rows
from analysis.results.plots.chart_notes import (
    caption_notes,
    chart_notes,
    interval_key,
    notes_below_chart,
    runs_note,
)
from analysis.results.plots.factor_tables import have_set_intervals
from analysis.results.plots.quantity_chart import ChartKind, QuantityChart
from analysis.results.quantity_subject import QuantitySubject
from analysis.results.result import EstimateRow, Result
from analysis.wording.notes import COST_NOTE
from environment.errors import BadInput
from environment.support.formatting import listed

if TYPE_CHECKING:
    from matplotlib.axes import Axes


class QuantityResults(Result):
    """How one quantity depends on what a comparison, a what-if or a sweep varied. `Results.about` returns it.

    Its exhibit states each factor's paired effect, a clear one first. An effect is the change between the ends of a
    numeric factor, or from the first level of another. It is averaged over the other factors,
    except over frameworks and across a clear interaction.

    Examples
    --------
    >>> import ceasefire
    >>> results = ceasefire.sweep({"reliability": [0.2, 0.8]}, runs=8, days=30, workers=1)
    >>> cost = results.about("cost")
    >>> cost.tidy()["reliability"].tolist()
    [0.2, 0.8]
    """

    file_stem = "quantity"
    has_bounds = True

    def __init__(
        self, experiment: Experiment, quantity: str, baseline: str = "", also: Sequence[str] = ()
    ) -> None:
        self._subject = QuantitySubject(experiment, quantity, baseline)
        self._charts = QuantityChart(self._subject)
        self._experiment = experiment
        self._facts = experiment.facts
        self._factors = experiment.layout.factors
        self._measure = self._subject.measure
        self._topic = f"{self._measure.noun} {self._subject.scope}".rstrip()
        self.factorial = self._subject.factorial
        # Further quantities appear only in `numbers` and `selection`.
        further = [experiment.factorial(name) for name in dict.fromkeys(also)]
        self._further = [
            factorial for factorial in further if factorial.measure.selection != self._measure.selection
        ]

    def answer(self) -> Exhibit:
        """Return the exhibit of the quantity or, if nothing else varies, of the user's ranges."""
        if ranking := self._subject.ranges_alone:
            on_response = " ".join([self.comparison.finding, *self.comparison.others.lines()])
            return replace(ranking.answer().with_notes([on_response, *self.caveats()]), numbers=self.numbers)
        return self.exhibit_of_cases()

    def exhibit_of_cases(self) -> Exhibit:
        """Return the exhibit that compares the cases, with a note on the leading one of any ranges."""
        ranking = self._subject.ranking
        exhibit = self.comparison.exhibit().with_notes([ranking.remark] if ranking else [])
        return replace(exhibit, numbers=self.numbers)

    @property
    def comparison(self) -> Comparison:
        """The parts of the exhibit."""
        return self._subject.comparison

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self.comparison.finding

    def caveats(self) -> list[str]:
        """Return the warnings, assumptions and caveats that every output repeats."""
        return boxed_notes(self._experiment, self.factorial)

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the rows of ``answer.csv``."""
        return number_rows(self._subject, self._further)

    @property
    def selection(self) -> dict[str, Selection]:
        """What the quantity and any further ones select from a table of estimates, by name."""
        name = self._measure.name
        if self._subject.baseline:  # the bare name would be taken for the level
            name = f"{name}_vs_{self._subject.baseline.lower().replace(' ', '_')}"
        selections = {name: self._measure.selection}
        for factorial in self._further:
            selections[factorial.measure.name] = factorial.measure.selection
        return selections

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the quantity at each design point. A comparison names its baseline."""
        baseline = self._measure.selection.baseline
        for place, cell in self.factorial.layout.exported_cells.items():
            columns = {**cell.columns, "baseline": baseline} if baseline else cell.columns
            yield EstimateRow(columns, self._measure.name, self.factorial.estimates[place])

    def main_effects(self, by_case: bool = False) -> pd.DataFrame:
        """Return the effect of each factor, followed by those of any ranges.

        Parameters
        ----------
        by_case : bool, default False
            Whether to return the effects that an answer lists. They are never averaged over frameworks or across a
            clear interaction.

        Returns
        -------
        pandas.DataFrame
            One row per effect: the ``factor``, the levels that are compared (``start``, ``end``), the quantity there
            (``at_start``, ``at_end``) and the paired ``change``. It is averaged over the other factors, unless
            ``where`` names a case. ``low`` and ``high`` are 95% Monte Carlo limits, which are widened for a number of
            ``comparisons`` and decide whether it is ``clear``; ``p05`` and ``p95`` are its 90% interval over
            parameter sets.

        Examples
        --------
        >>> cost.main_effects().loc[0, ["factor", "start", "end"]].to_dict()
        {'factor': 'reliability', 'start': 0.2, 'end': 0.8}
        """
        return effects_frame(self._subject, by_case)

    def export_files(self) -> dict[str, bytes]:
        """Return the tidy table and both forms of `main_effects` as CSV, and the files of the chart, by name."""
        return super().export_files() | {
            "main-effects.csv": csv_text(self.main_effects()).encode(),
            "effects-by-case.csv": csv_text(self.main_effects(by_case=True)).encode(),
        }

    def paper_table(self) -> Table:
        """Return every design point, with a column for each factor."""
        return super().paper_table() if self._subject.ranges_alone else self._subject.tables.by_point()

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot the level at every design point, and beside them the differences of the exhibit's table.

        A given `ax` gets only the levels, unless it is alone in a figure with a constrained layout.

        Parameters
        ----------
        ax, plain, paired, kind
            As for `Results.plot`.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the levels. Any panels are its ``child_axes``, and the differences are ``figure.axes[1]``.

        Examples
        --------
        >>> cost.plot(plain=True).figure.get_figwidth().item()
        3.4
        """
        self._check_kind(kind)
        if self._subject.ranges_alone and not (plain or paired):
            return self._subject.ranges_alone.plot(ax)
        return self.draw(ax, "" if plain else self._chart_title(), paired, kind)

    def draw(self, ax: Axes | None, title: str, paired: bool = False, kind: ChartKind = "auto") -> ChartAxes:
        """Plot the quantity under a title. Without one, the chart is plain."""
        from analysis.charts.factor_drawing import plot_chart  # printing needs no Matplotlib
        from analysis.charts.heat_map import plot_heat_map

        if title and kind == "auto" and not paired and self._has_rows:
            return self.draw_table(ax, title, self.comparison.table)
        chart = self._chart(paired) if kind == "auto" else self._charts.chart(paired)
        if not (ax is None or is_divisible(ax)):
            chart = replace(chart, differences=Differences())
        elif title and not paired and self._charts.is_survival_curve:
            chart = replace(chart, labels_marks=True)
        draw = plot_heat_map if kind == "heatmap" else plot_chart
        if not title:
            return draw(chart, ax)
        return draw(
            chart, ax, title, notes_below_chart(self._subject, chart_notes(self._subject, chart, kind))
        )

    @property
    def _has_rows(self) -> bool:
        """Whether the cases lie on no scale, and are a simple list."""
        if self._experiment.layout.wanted or any(factor.axis for factor in self._factors):
            return False
        return len(self._factors) <= 1 or bool(self._facts.changes)

    def draw_table(
        self, ax: Axes | None, title: str, table: ExhibitTable, remarks: Sequence[str] = ()
    ) -> ChartAxes:
        """Plot a row for each case of the exhibit's table. A ranking or a long list has no panel of levels."""
        from analysis.results.plots.table_chart import MOST_WITH_LEVELS, plot_ranked, plot_table

        subject = self._subject
        notes = [*remarks, runs_note(subject)]
        is_long = len(table.cases) > MOST_WITH_LEVELS or any(factor.ranking for factor in self._factors)
        if is_long and table.plotted.cases:
            notes += [COST_NOTE] if self.comparison.others.shows_cost else []
            return plot_ranked(ax, table, title, notes_below_chart(subject, notes), self._measure.is_survival)
        levels = self.comparison.factorial.estimates
        key = interval_key(subject, levels, "Coloured bars", have_set_intervals(levels))
        return plot_table(ax, self.comparison, table, title, notes_below_chart(subject, [key, *notes]))

    def caption(self, *, paired: bool = False, latex: bool = False, kind: ChartKind = "auto") -> str:
        """Return the text that a plain figure leaves out.

        Parameters
        ----------
        paired : bool, default False
            Whether the figure shows differences.
        latex : bool, default False
            Whether to escape the text for LaTeX, where a per cent sign would begin a comment.
        kind : {"auto", "heatmap"}, default "auto"
            The kind of figure.

        Returns
        -------
        str
            What is plotted, the finding, the user's settings, the kind of interval, the runs and the assumptions.

        Examples
        --------
        >>> "8 runs, seed 1" in cost.caption()
        True
        """
        self._check_kind(kind)
        chart = self._chart(paired) if kind == "auto" else self._charts.chart(paired)
        if self._subject.ranges_alone or self._subject.has_differences(paired):
            topic = f"change in {self._topic}"
        else:
            topic = self._topic.removeprefix("the ")
        factor_names = listed([factor.head for factor in chart.factors])
        parts = [
            f"Simulated {topic}, by {factor_names}.",
            self._chart_title(),
            *self.comparison.also,
            *definition_notes(self._experiment, self.factorial),
            *chart_notes(self._subject, chart, kind),
            *caption_notes(self._subject),
        ]
        return caption_text(dict.fromkeys(parts), latex)

    def _check_kind(self, kind: ChartKind) -> None:
        if kind not in ("auto", "heatmap"):
            raise BadInput("kind", kind, '"auto" or "heatmap"')
        if kind == "heatmap" and len(self._factors) != 2:
            raise BadInput("kind", kind, '"auto", because a heat map needs a grid of exactly two factors')

    def _chart(self, paired: bool) -> FactorChart:
        """Return the chart of the levels with the differences of the exhibit's table, unless it is `paired`."""
        chart = self._charts.chart(paired)
        if self._subject.has_differences(paired) or self._subject.ranges_alone:
            return chart
        table = self.comparison.table
        differences = table.plotted.leading()
        if self.factorial.in_own_units is self.factorial:
            return replace(chart, differences=differences, describe=table.numbers.level)
        return replace(
            chart, differences=differences._replace(head=f"{table.level_head}: {differences.head}")
        )

    def _chart_title(self) -> str:
        return (self._subject.ranges_alone or self).finding()

    def _reproduction(self) -> Reproduction:
        needs_python = bool(self._experiment.asked)
        command_quantity = "" if needs_python else self._measure.name
        reproduction = self._experiment.reproduction(command_quantity)
        study_baseline = self._facts.study.baseline or ""
        if self._subject.baseline != study_baseline or needs_python:
            reproduction.remark = self._python_remark(self._measure.name)
        return reproduction

    def _python_remark(self, quantity: str | list[str]) -> str:
        baseline = f", baseline={self._subject.baseline!r}" if self._subject.baseline else ""
        asked = self._experiment.asked or repr(quantity)
        call = f"In Python, call about({asked}{baseline}) on the results of the following command."
        functions = [f"the function “{name}”" for name in dict.fromkeys(self._experiment.functions)]
        return f"Ask the author for {listed(functions)}. {call}" if functions else call

    @property
    def _origin_note(self) -> str:
        return self._experiment.origin
