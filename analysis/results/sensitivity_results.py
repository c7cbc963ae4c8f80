"""Say which of the sampled parameters a quantity depends on most."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import Bracket
from analysis.answers.number_rows import NumberRow
from analysis.answers.patterns import in_brackets, ranking_line
from analysis.answers.reproduction import Reproduction
from analysis.answers.stated_effects import MOST_LINES
from analysis.charts.factor_chart import FactorChart
from analysis.estimation.estimates import Estimate
from analysis.estimation.factorial import Factor
from analysis.estimation.vocabulary import Measure
from analysis.formats.tables import Table, caption_text, text_table
from analysis.results.result import EstimateRow, Result
from analysis.sensitivity.any_quantity import ParameterRanking, Status, stored_rankings
from analysis.sensitivity.drivers import WIDEST_INTERVAL
from analysis.sensitivity.sample_exhibit import (
    LARGER_SAMPLE,
    chart_notes,
    grid_values,
    sample_exhibit,
)
from analysis.storage.results_folder import ResultsFolder
from analysis.wording.notes import Note, Rank, quantity_notes
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import capital
from analysis.wording.rests_on import rests_on
from analysis.wording.setting_words import setting_label, setting_name
from environment.support.formatting import listed
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes

MOST_PARAMETERS = 10
"""The parameters that are printed and plotted."""
STACKED_LETTERS = 18
INDICES = {
    "sobol": {"total": "total index", "first": "first order"},
    "morris": {"strength": "strength", "mu": "mean effect"},
}
"""The columns that each method reports, with their names. The first ranks the parameters."""
DEFINITIONS = {
    "sobol": "A first-order Sobol' index is the share of the variance that a parameter explains alone, and a total "
    "index includes its interactions.",
    "morris": "An elementary effect (Morris) is the change over a parameter's whole range, and strength is the root "
    "mean square of these effects.",
}


class SensitivityResults(Result):
    """Sobol' indices or Morris measures of one quantity. `SampledResults.about` returns it.

    Parameters
    ----------
    stored : ResultsFolder
        The open folder of a Sobol' or Morris study.
    quantity, baseline : str
        As for `SampledResults.about`.

    Examples
    --------
    >>> import ceasefire
    >>> sample = {"method": "sobol", "size": 4, "keys": {"reliability": [0.2, 0.9], "verification.success": [0.5, 1.0]}}
    >>> results = ceasefire.sweep({"sample": sample}, runs=4, days=30, workers=1)
    >>> results.about("cost").statuses
    ['too few runs']
    """

    file_stem = "indices"
    has_bounds = True

    def __init__(self, stored: ResultsFolder, quantity: str, baseline: str = "") -> None:
        assert stored.study.sample is not None
        self._stored, self._study, self._sample = stored, stored.study, stored.study.sample
        self._measure, self._rankings = stored_rankings(stored, quantity, baseline)
        self._baseline, self._grid = baseline, stored.study.grid()
        self._is_sobol, self._indices = self._sample.method == "sobol", INDICES[self._sample.method]
        self._main = next(iter(self._indices))

    @property
    def statuses(self) -> list[Status]:
        """For each value of the study's grid: "clear", "tied", "too few runs", "constant" or "undefined"."""
        return [ranking.status for ranking in self._rankings]

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each ``index`` of every parameter at each value of the grid, the strongest parameter first."""
        baseline = self._measure.selection.baseline
        for values, ranking in zip(self._grid, self._rankings, strict=True):
            case = {**values, "baseline": baseline} if baseline else values
            for key in self._keys:
                for index in self._indices:
                    factors = {**case, "parameter": key, "index": index}
                    yield EstimateRow(factors, self._measure.name, ranking.estimate(key, index))
            for first, second, *share in ranking.pairs.itertuples(index=False):
                factors = {**case, "parameter": f"{first} with {second}", "index": "second"}
                yield EstimateRow(factors, self._measure.name, Estimate(*share).from_sample())

    def summary(self) -> pd.DataFrame:
        """Return each parameter's total Sobol' index, or the strength of its elementary effects.

        Returns
        -------
        pandas.DataFrame
            The ``estimate`` and its 95% Monte Carlo interval (``low``, ``high``), by the values of any grid and by
            parameter. `tidy` also has the indices of "first" and any "second" order, or the mean effect ("mu").
        """
        rows = self.tidy().set_index([*self._study.parameters, "parameter"])
        return rows.loc[rows["index"] == self._main, ["estimate", "low", "high"]]

    def answer(self) -> Exhibit:
        """Return the strongest parameter at each value of the grid, or why the runs cannot name it."""
        cases = range(len(self._grid))
        heads, rows = self._cells(self._keys[:MOST_PARAMETERS])
        exhibit = sample_exhibit(
            self._study,
            self._stored.failed,
            question=capital(f"{self._measure.for_chart.noun}, by the sampled parameters"),
            results=[self._finding(case) for case in cases[:MOST_LINES]],
            heads=heads,
            rows=rows,
        )
        notes = [*map(self._status_note, cases), *self._notes()]
        return replace(exhibit.with_notes(notes), numbers=self._numbers)

    def _numbers(self) -> Iterator[NumberRow]:
        """Yield every index of each parameter."""
        measure, names = self._measure, {"second": "second order", **self._indices}
        for factors, _, estimate in self.estimate_rows():
            case = {key: value for key, value in factors.items() if key != "baseline"}
            row = NumberRow.change(
                case | {"index": names[case["index"]]}, measure, estimate, measure.selection.baseline
            )
            unit = "share of variance" if self._is_sobol else row.unit
            quantity = f"sensitivity of {measure.noun}"
            yield row._replace(quantity=quantity, unit=unit, key=f"{row.key}_sensitivity", at=case)

    def plot(self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False) -> ChartAxes:
        """Plot the indices of the strongest parameters with their intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.
        plain : bool, default False
            Whether to leave the headline and the notes to `caption`. A new figure is then 3.4 inches wide.
        paired : bool, default False
            It changes nothing here, because every index already rests on paired differences.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        from analysis.charts.factor_drawing import plot_chart  # printing needs no Matplotlib

        if plain:
            return plot_chart(self._chart, ax)
        notes = [DEFINITIONS[self._sample.method], *chart_notes(self.answer()), *self._chart.notes()]
        return plot_chart(self._chart, ax, self._finding(0), notes)

    def caption(self, *, paired: bool = False, latex: bool = False) -> str:
        """Return the caption of ``plot(plain=True)``.

        Parameters
        ----------
        paired : bool, default False
            As for `plot`.
        latex : bool, default False
            Whether to escape the text for LaTeX.

        Returns
        -------
        str
            The finding, the assumptions, the meaning of the indices, the number of runs and the seed.
        """
        opening = [f"Simulated sensitivity of {self._measure.noun}.", self._finding(0)]
        notes = [DEFINITIONS[self._sample.method], *chart_notes(self.answer()), *self._chart.notes()]
        return caption_text(opening + notes, latex)

    def paper_table(self) -> Table:
        """Return the indices of every parameter, with a column for each factor of the grid."""
        heads = [*self._labels(0), "parameter"]
        rows = [
            [
                *self._labels(case).values(),
                textwrap.fill(setting_label(key), STACKED_LETTERS),
                *(cell.replace(" (", "\n(") for cell in self._index_cells(ranking, key)),
            ]
            for case, ranking in enumerate(self._rankings)
            for key in self._keys
        ]
        return text_table([*heads, *self._indices.values()], "l" * len(heads) + "r", rows)

    @cached_property
    def _keys(self) -> list[str]:
        """The sampled parameters, ordered by their best rank at any value of the grid."""
        orders = [[*each.table.index] for each in self._rankings if not each.table.empty]
        return sorted(self._sample.keys, key=lambda key: sorted(order.index(key) for order in orders))

    def _labels(self, case: int) -> dict[str, str]:
        """Return the values of the grid in words, by the labels of their settings."""
        return grid_values(self._study, self._grid[case])

    def _finding(self, case: int) -> str:
        """Return the result line for one value of the grid."""
        ranking = self._rankings[case]
        leader = setting_name(ranking.table.index[0]) if ranking.status == "clear" else ""
        return ranking_line(self._measure.noun, leader, self._labels(case))

    def _status_note(self, case: int) -> Note:
        """Return why no parameter clearly leads at one value of the grid; an empty note if one does."""
        ranking, where = self._rankings[case], in_brackets(self._labels(case))
        if ranking.status == "undefined":
            rows = f"{ranking.rows} of the sample's {self._sample.size} rows"
            return Note(f"The parameters cannot be ranked{where}: only {rows} have a value.", Rank.WARNING)
        if ranking.status == "too few runs":
            return Note(f"There are too few runs to rank the parameters{where}.", Rank.WARNING)
        if ranking.status == "constant":
            return Note(f"No sampled parameter changes {self._measure.noun} in these runs{where}.")
        if ranking.status == "clear":
            return Note("")
        first, *others = ranking.table.index
        rivals = [setting_name(key) for key in others if ranking.table["rank_low"][key] == 1]
        named = listed(rivals, "or") if 0 < len(rivals) <= 2 else "the next parameters"
        return Note(
            f"The effect of {setting_name(first)} is clear{where}, but not clearly larger than that of {named}."
        )

    @property
    def _is_rough(self) -> bool:
        """Whether a Sobol' index of a leading parameter has an interval that says little."""
        named = [each for each in self._rankings if each.status in ("clear", "tied")]
        leaders = [each.estimate(each.table.index[0], self._main) for each in named]
        return self._is_sobol and any(each.high - each.low > WIDEST_INTERVAL for each in leaders)

    def _shown(self, found: Estimate) -> Estimate:
        """Return an index in the displayed unit."""
        return found if self._is_sobol else found.times(self._measure.scale)

    @cached_property
    def _format(self) -> NumberFormat:
        """The format of the indices in the displayed unit."""
        if self._is_sobol:
            return NumberFormat("", digits=2)
        return NumberFormat("", self._measure.digits(row.estimate.value for row in self.estimate_rows()))

    def _index_cells(self, ranking: ParameterRanking, key: str) -> list[str]:
        return [
            self._format.with_interval(self._shown(ranking.estimate(key, index))) for index in self._indices
        ]

    def _cells(self, keys: Sequence[str]) -> tuple[list[str], list[list[str]]]:
        """Return the headings and the rows of the exhibit. Any values of the grid share the first column."""
        grid_heads = [", ".join(self._labels(0))] if self._study.parameters else []
        rows = []
        for case, ranking in enumerate(self._rankings):
            grid_cells = [", ".join(self._labels(case).values())] if grid_heads else []
            rows += [[*grid_cells, setting_label(key), *self._index_cells(ranking, key)] for key in keys]
        index_heads = [f"{name}\n({Bracket.NOISE.value})" for name in self._indices.values()]
        return [*grid_heads, "parameter", *index_heads], rows

    def _axis(self, measure: Measure) -> str:
        if self._is_sobol:
            return f"share of the variance in {measure.noun}"
        if measure.kind == "amount":
            return f"change in {measure.axis}"
        return f"change in {measure.noun}, percentage points"

    @cached_property
    def _chart(self) -> FactorChart:
        keys, cases = self._keys[:MOST_PARAMETERS], range(len(self._grid))
        factors = [
            Factor.of_cases("parameter", [*map(setting_label, keys)]),
            Factor.of_cases("measure", [*self._indices.values()]),
            Factor.of_cases(
                ", ".join(map(setting_label, self._study.parameters)),
                [", ".join(self._labels(case).values()) for case in cases],
            ),
        ]
        estimates: dict[tuple[int, ...], Estimate] = {
            (row, colour, case): self._shown(self._rankings[case].estimate(key, index))
            for row, key in enumerate(keys)
            for colour, index in enumerate(self._indices)
            for case in cases
        }
        return FactorChart(
            factors,
            (0, 1, 2),
            estimates,
            self._axis(self._measure.for_chart),
            None,
            over_sets=False,
            is_difference=True,
        )

    def _notes(self) -> list[str]:
        """Return what qualifies the indices, and what they mean."""
        sample, quantity = self._sample, self._measure.quantity
        notes: list[str] = [f"Values: {self._axis(self._measure)}.", quantity.note]
        if self._study.runs == 1:
            notes.append(Note("One run at each point cannot tell an effect from noise.", Rank.WARNING))
        else:
            notes.append(Note("Simulation noise is removed from the indices.", Rank.METHOD))
        if self._is_rough:
            notes.append(Note("The runs are too few for precise indices.", Rank.WARNING))
        if self._is_rough or "too few runs" in self.statuses:
            notes.append(LARGER_SAMPLE)
        if len(self._keys) > MOST_PARAMETERS:
            notes.append(f"The strongest {MOST_PARAMETERS} of {len(self._keys)} parameters are shown.")
        fewest = min((each.rows for each in self._rankings if not each.table.empty), default=sample.size)
        if fewest < sample.size:
            warning = (
                f"Some indices rest on only {fewest} of the sample's {sample.size} rows, and may be biased: "
                "in the other rows a run failed or the quantity is undefined."
            )
            notes.append(Note(warning, Rank.WARNING))
        definitions = [Note(DEFINITIONS[sample.method], Rank.DEFINITION), *quantity_notes(self._measure)]
        return [*notes, *rests_on(quantities=[quantity.key]), *definitions]

    def _reproduction(self) -> Reproduction:
        quantity = (
            "contribution" if self._baseline and self._measure.needs_ukraine_alone else self._measure.name
        )
        study = self._study.model_copy(update={"quantity": quantity})
        reproduction = Reproduction.of_study(study, self._stored.provenance)
        if self._baseline:
            call = f"about({self._measure.name!r}, baseline={self._baseline!r})"
            reproduction.remark = f"In Python, call {call} on the results of this sweep."
        return reproduction

    @property
    def _origin_note(self) -> str:
        return origin_of(self._stored.provenance).note
