"""The answer of a study of talks about the terms that are agreed on one or more issues."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import NumberRow, effect_rows, level_rows
from analysis.answers.reproduction import Reproduction
from analysis.estimation.factorial import Factorial, Place
from analysis.estimation.reported import Estimate
from analysis.estimation.talks_quantities import AGREED, ISSUES
from analysis.estimation.vocabulary import Selection
from analysis.formats.tables import Table, caption_text, text_table
from analysis.results.exports.quantity_rows import EFFECT_COLUMNS, effect_record
from analysis.results.plots.chart_notes import runs_note
from analysis.results.plots.quantity_chart import ChartKind
from analysis.results.quantity_results import QuantityResults
from analysis.results.result import EstimateRow
from analysis.results.several_quantities import answer_about
from analysis.results.talks.experiment import TalksWording
from analysis.talks.terms import Terms
from analysis.talks.terms_exhibit import TermsExhibit
from analysis.wording.phrases import MONTE_CARLO
from environment.errors import BadInput
from environment.support.formatting import format_points
from environment.talks.packages import Issue

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes

MOST_PANELS = 3
"""The number of issues up to which a chart adds those that also move."""
MOST_BARS = 12
"""The most cases that a chart shows."""


def is_about_terms(names: Sequence[str], baseline: str) -> bool:
    """Return whether `TermsResults` answers a question. In any other, each option is an ordinary quantity."""
    others = set(names) - {AGREED}  # the answer begins with agreement in any case
    return bool(others) and others <= ISSUES.keys() and not baseline


class TermsResults(QuantityResults):
    """How often the talks agree on each option of some issues, beside "no deal", and which other issues move too.

    Inherited attributes describe the share of talks that settle the first issue.
    """

    def __init__(self, experiment: Experiment, names: Sequence[str]) -> None:
        self._names = list(dict.fromkeys(names))
        issue_names = [name for name in self._names if name != AGREED]
        super().__init__(experiment, issue_names[0])
        facts = experiment.facts
        assert isinstance(facts, TalksWording)
        cells = experiment.layout.cells.items()
        talks = {place: found for place, cell in cells if (found := facts.talks_at(cell))}
        self._terms = Terms(experiment, [ISSUES[name] for name in issue_names], talks)
        self._exhibit = TermsExhibit(experiment, self._terms)

    @cached_property
    def _asked_shares(self) -> dict[str, Factorial]:
        """The share of each option of the asked issues, of "no deal", and of agreement if it was asked for, by name."""
        shares = [share for issue in self._terms.asked for share in self._terms.shares(issue)]
        agreement = {AGREED: self._terms.agreement} if AGREED in self._names else {}
        return agreement | {share.factorial.measure.name: share.factorial for share in shares}

    @property
    def _charted_issues(self) -> list[Issue]:
        asked = self._terms.asked
        return [*asked, *self._terms.traded_issues][: max(MOST_PANELS, len(asked))]

    def answer(self) -> Exhibit:
        """Return the changes in agreement and in its terms, with a table of each option's share in each case."""
        return replace(self._exhibit.exhibit(), numbers=self.numbers)

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self._exhibit.results[0]

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the rows of ``answer.csv``: the share of every option, and every change."""
        terms = self._terms
        asked_shares = [terms.agreement, *self._asked_shares.values()]
        other_shares = [
            share.factorial for issue in terms.other_issues for share in terms.shares(issue) if share.option
        ]
        for factorial in (*asked_shares, *other_shares):
            yield from level_rows(factorial)
        for factorial in asked_shares:
            yield from effect_rows(factorial, [terms.effect(factorial, pair) for pair in terms.pairs])
        for pair in terms.pairs:
            shared = terms.shared(pair)
            [row] = effect_rows(terms.agreement, [terms.effect(terms.agreement, pair)])
            counts = (
                ("both_agree", "talks that agree in both cases", shared.count),
                ("other_terms", "talks that agree in both cases, on other terms", shared.with_other_terms),
            )
            for key, name, count in counts:
                yield row._replace(quantity=name, unit="number", estimate=Estimate(count), key=key)
            for factorial in other_shares:
                yield shared.change_row(factorial, terms.trade_comparisons)

    @property
    def selection(self) -> dict[str, Selection]:
        """What the options and "no deal" select from a table of estimates, by name."""
        return {name: factorial.measure.selection for name, factorial in self._asked_shares.items()}

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the share of each option, and of "no deal", at each design point."""
        for name, factorial in self._asked_shares.items():
            for place, cell in factorial.layout.exported_cells.items():
                yield EstimateRow(cell.columns, name, factorial.estimates[place])

    def main_effects(self, by_case: bool = False) -> pd.DataFrame:
        """Return the rows of `QuantityResults.main_effects` for each option as a ``quantity``, never averaged."""
        rows = [
            [name, *effect_record(factorial.layout.factors, self._terms.effect(factorial, pair))]
            for name, factorial in self._asked_shares.items()
            for pair in self._terms.pairs
        ]
        return pd.DataFrame(rows, columns=["quantity", *EFFECT_COLUMNS])

    def paper_table(self) -> Table:
        """Return each option's share and its change at every design point."""
        heads, rows = self._exhibit.cells(list(self._terms.agreement.known))
        return text_table(heads, "llr", rows)

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot a stacked bar for each case, also for other issues that move; see `QuantityResults.plot`."""
        from analysis.talks.terms_chart import ChartWords, plot_terms  # printing needs no Matplotlib

        self._check_kind(kind)
        if paired:
            return self._each_option().plot(ax, plain=plain, paired=True)
        places = self._exhibit.places(MOST_BARS)
        notes = self._bar_notes(places)
        if plain:
            return plot_terms(ax, self._terms, self._charted_issues, places, ChartWords())
        words = ChartWords(self.finding(), self._exhibit.movements, notes, self._exhibit.differences)
        return plot_terms(ax, self._terms, self._charted_issues, places, words)

    def _each_option(self) -> QuantityResults:
        shares = [share for issue in self._terms.asked for share in self._terms.shown_shares(issue)]
        return answer_about(self._experiment, [share.factorial.measure.name for share in shares], "")

    def _check_kind(self, kind: ChartKind) -> None:
        if kind != "auto":
            raise BadInput("kind", kind, '"auto" for the options of an issue')

    def _bar_notes(self, places: Sequence[Place]) -> list[str]:
        shares = [share for issue in self._charted_issues for share in self._terms.shown_shares(issue)]
        levels = [share.factorial.estimates[place] for share in shares for place in places]
        margins = [
            max(level.value - level.low, level.high - level.value)
            for level in levels
            if level.low < level.high
        ]
        key = "There are too few runs for intervals."
        if margins:
            key = f"{MONTE_CARLO}s of the shares reach up to {format_points(max(margins))} points either way."
        return [
            key,
            runs_note(self._subject),
            *self._exhibit.omission_notes(places),
        ]

    def caption(self, *, paired: bool = False, latex: bool = False, kind: ChartKind = "auto") -> str:
        """Return the text that a plain figure leaves out; see `QuantityResults.caption`."""
        self._check_kind(kind)
        if paired:
            return self._each_option().caption(paired=True, latex=latex)
        parts = [
            "Shares of all simulated talks that agree on each option.",
            *self._exhibit.results,
            *self._exhibit.movements.values(),
            *self._bar_notes(self._exhibit.places(MOST_BARS)),
        ]
        return caption_text(parts, latex)

    def _reproduction(self) -> Reproduction:
        reproduction = super()._reproduction()
        if len(self._names) > 1:
            reproduction.remark = self._python_remark(self._names)
        return reproduction
