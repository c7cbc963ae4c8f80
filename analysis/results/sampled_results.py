"""The results of a study whose design points are sampled."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Sources
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import Bracket
from analysis.answers.number_rows import NumberRow
from analysis.answers.patterns import Pattern, in_brackets, ranking_line
from analysis.answers.reproduction import Reproduction
from analysis.answers.tidy import unpacked
from analysis.charts.factor_chart import FactorChart
from analysis.charts.factor_drawing import plot_chart
from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.estimation.estimates import FEWEST_CHANGED_RUNS, Estimate
from analysis.estimation.event_counts import Count, Ratio
from analysis.estimation.factorial import Factor
from analysis.estimation.own_quantity import OwnQuantity
from analysis.estimation.point_columns import places
from analysis.formats.tables import Table, caption_text
from analysis.results.experiment_results import ExperimentResults
from analysis.results.plots.quantity_chart import ChartKind
from analysis.results.quantity_results import QuantityResults
from analysis.results.question import Asked
from analysis.results.result import EstimateRow, Result
from analysis.results.sample_analysis import Concluded, analyse_sample, sampled_answer
from analysis.results.sensitivity_results import SensitivityResults
from analysis.results.study_results import Results
from analysis.sensitivity.drivers import is_lost_in_noise, main_quantity
from analysis.sensitivity.outputs import EFFECT, FALL, WAR
from analysis.sensitivity.sample_exhibit import (
    LARGER_SAMPLE,
    chart_notes,
    grid_values,
    sample_exhibit,
)
from analysis.storage.results_folder import ResultsFolder, open_results
from analysis.wording.labels import (
    ZERO_BASELINE,
    describe_value,
    outcome_name,
    outcome_subject,
    total_warning,
)
from analysis.wording.notes import Note, Rank
from analysis.wording.number_format import PERCENT, NumberFormat
from analysis.wording.phrases import capital
from analysis.wording.setting_words import setting_label, setting_name
from environment.errors import BadInput
from environment.support.user_files import user_path
from experiments.designs.sampling import OVER_SETS
from experiments.designs.study import Study, baseline_named
from experiments.storage.finished_copy import announced_state
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.results.uncertainty import Uncertainty

MOST_ROWS = 10
INDICES, SHARES = NumberFormat("", digits=2), NumberFormat(PERCENT, digits=0)
MEASURES = {
    "sobol": ("total", "total Sobol' index"),
    "morris": ("strength", "strength of elementary effects"),
}
"""For each sensitivity design, the column of `SampledResults.sensitivity` that ranks the parameters, and its name."""


class SampledResults(ExperimentResults):
    """The results of a sampled study. Print the object for the short answer.

    `ceasefire.sweep` and `ceasefire.load` return one.

    Parameters
    ----------
    folder : str or Path
        The results folder of a sampled study.

    Attributes
    ----------
    folder : Path
        The results folder.
    study : Study
        The study as it was run.
    runs : pandas.DataFrame
        Every run, one per row, with the values of its sampled point.
    failed : int
        The number of runs that failed.
    concluded : Concluded
        The effects pooled over the sample (``table``) and their spread (``over``).

    Examples
    --------
    >>> import ceasefire
    >>> sample = {"method": "latin-hypercube", "size": 4, "keys": {"reliability": [0.2, 0.9]}}
    >>> results = ceasefire.sweep({"sample": sample}, runs=4, days=30, workers=1)
    >>> results.summary().columns.tolist()
    ['estimate', 'low', 'high']
    """

    file_stem = "sample"
    has_bounds = True
    study: Study

    def __init__(self, folder: str | Path) -> None:
        self._open(open_results(announced_state(user_path(folder, "folder")), runs_alone=True))

    @classmethod
    def from_folder(cls, stored: ResultsFolder) -> SampledResults:
        """Return the results of a folder that is already open; raise `RunFailed` if all of its runs failed."""
        results = cls.__new__(cls)
        results._open(stored)
        results.concluded = analyse_sample(stored)
        return results

    def _open(self, stored: ResultsFolder) -> None:
        if stored.study.sample is None:
            allowed = "the results of a sampled study; ceasefire.load opens any"
            raise BadInput("folder", str(stored.folder), allowed)
        self._stored, self.study, self._sample = stored, stored.study, stored.study.sample

    @property
    def folder(self) -> Path:
        """The path of the results folder. It is absolute if the path that was typed now leads elsewhere."""
        return self._stored.folder

    @property
    def source(self) -> ResultsFolder:
        """The results folder that holds the runs behind the answer."""
        return self._stored

    @cached_property
    def concluded(self) -> Concluded:
        """The effects pooled over the sample (``table``) and their spread (``over``)."""
        return analyse_sample(self._stored)

    @property
    def failed(self) -> int:
        """The number of runs that failed."""
        return self.concluded.failed

    @cached_property
    def runs(self) -> pd.DataFrame:
        """Every run, one per row, with the values of its sampled point."""
        return Results.from_folder(self._stored).runs

    def run_table(self) -> pd.DataFrame:
        """Return the table of runs.csv, in which a case covers all sampled points.

        Returns
        -------
        pandas.DataFrame
            The columns of `Results.run_table`, and the ``point``, whose settings are in points.csv.

        Examples
        --------
        >>> results.run_table()["case"].unique().tolist()
        ['monitoring only', 'the plan']
        """
        return (self.pooled or Results.from_sample(self._stored)).run_table()

    @cached_property
    def sensitivity(self) -> pd.DataFrame:
        """The sensitivity measures of every parameter; empty unless the design is Sobol' or Morris."""
        return self.concluded.tables.get("sensitivity", pd.DataFrame())

    def tables(self) -> dict[str, pd.DataFrame]:
        """Return the table of every analysis of the sample, by name. Reports and the working paper print them."""
        tables = dict(self.concluded.tables)
        if chosen := self.concluded.quantity_answer:
            tables[chosen.file_stem] = chosen.tidy()
        if self.uncertainty:
            tables |= self.uncertainty.tables()
        return tables

    @cached_property
    def pooled(self) -> Results | None:
        """For a sample of complete parameter sets, the results of the study's grid over those sets."""
        return Results.from_sample(self._stored) if self._sample.method in OVER_SETS else None

    @property
    def quantity_answer(self) -> SensitivityResults | QuantityResults | None:  # type: ignore[override]
        """The answer about the quantity that the study names; None if it names none that its runs allow."""
        return self.pooled.quantity_answer if self.pooled else self.concluded.quantity_answer

    def _replayable(self) -> Results:
        """Return the `pooled` results, or raise `BadInput` for a sample whose runs cannot be replayed."""
        if self.pooled is None:
            allowed = f"{' or '.join(OVER_SETS)}; other samples answer only about a quantity's name"
            raise BadInput("sample.method", self._sample.method, f"for events and own quantities, {allowed}")
        return self.pooled

    def _experiment(self) -> Experiment:
        return self._replayable()._experiment()

    def _sources(self) -> Sources:
        return self._replayable()._sources()

    @property
    def _origin_note(self) -> str:
        return origin_of(self._stored.provenance).note

    @property
    def uncertainty(self) -> Uncertainty | None:
        """The spread over all assumptions, and where the partners do harm; None unless the study varied them all."""
        return self.pooled.uncertainty if self.pooled else None

    def about(  # type: ignore[override]
        self, quantity: Asked | Sequence[Asked], baseline: str = "", **options: Any
    ) -> SensitivityResults | QuantityResults:
        """Answer about any quantity from the stored runs.

        Parameters
        ----------
        quantity : str or list of str
            A name that ``ceasefire list`` shows, such as "survival" or "violations", or an outcome of your own agent.
            A Sobol' or Morris design takes one name at a time.
        baseline : {"", "Ukraine alone", "monitoring only"}, default ""
            A baseline to subtract. Sensitivity designs run Ukraine alone only if their own ``quantity`` needs it, as
            "contribution" does. Resuming a folder with that quantity adds the runs.
        **options
            As for `Results.about`. Like a `ceasefire.count` or a `ceasefire.quantity`, they need a sample of complete
            parameter sets, such as that of ``all-assumptions``.

        Returns
        -------
        SensitivityResults or QuantityResults
            For a Sobol' or Morris design, the parameters on which the quantity depends most. For any other sample,
            the quantity over all sampled points.

        Raises
        ------
        BadInput
            If the quantity or the baseline is unknown, or the folder lacks the runs that it needs.

        Examples
        --------
        >>> results.about("violations").tidy()["quantity"].tolist()
        ['violations']
        """
        asked: Sequence[Any] = quantity if isinstance(quantity, list | tuple) else [quantity]
        asks_about_events = any(value for name, value in options.items() if name != "workers")
        if self.pooled or asks_about_events or any(isinstance(x, Count | Ratio | OwnQuantity) for x in asked):
            return super().about(quantity, baseline, **options)
        names = [*map(str, quantity)] if isinstance(quantity, list | tuple) else str(quantity)
        return sampled_answer(self._stored, names, baseline_named(baseline))

    @property
    def _shown(self) -> Results | SensitivityResults | QuantityResults | None:
        """The result that is printed and plotted in place of the effect on the primary outcome."""
        return self.pooled or self.concluded.quantity_answer

    @property
    def _tabulated(self) -> Result | None:
        """The result whose tables are returned. A study that only names an outcome keeps those of its effect."""
        return self._shown if self.study.quantity else self.pooled

    def summary(self) -> pd.DataFrame:
        """Return the main table of the sampled study.

        Returns
        -------
        pandas.DataFrame
            An ``estimate`` with its 95% Monte Carlo interval (``low``, ``high``): each parameter's sensitivity
            for a Sobol' or Morris design, or the pooled effect for a Latin hypercube. For a sample of complete
            parameter sets, the table of `Results.summary`. Any other study with a ``quantity`` has that of `about`.
        """
        if self._tabulated:
            return self._tabulated.summary()
        if self._quantity:
            key = MEASURES[self._sample.method][0]
            ranked: pd.DataFrame = self._ranking[[key, f"{key}_low", f"{key}_high"]]
            return _estimate_table(ranked)
        over = self.concluded.over
        labels = [", ".join(places(row).values()) or "all points" for row in over.to_dict("records")]
        index = pd.Index(labels, name=", ".join(self.study.parameters) or "sample")
        return _estimate_table(over[["effect", "low", "high"]].set_axis(index))

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each parameter's ``sensitivity``, the pooled ``effect``, or the rows of the pooled results."""
        if self._tabulated:
            yield from self._tabulated.estimate_rows()
            return
        table, quantity = self.summary(), "sensitivity" if self._quantity else "effect"
        for name, row in zip(table.index, table.to_dict("records"), strict=True):
            yield EstimateRow({str(table.index.name): name}, quantity, Estimate.from_row(row))

    def selected(self, *quantities: str) -> Iterable[EstimateRow]:
        """Return the rows of `tidy`. Any quantity of a sweep gives the rows of `about`."""
        if self.pooled:
            return self.pooled.selected(*quantities)
        usual, rows = [*self.estimate_rows()], []
        for name in unpacked(quantities):
            rows += [row for row in usual if row.quantity == name] or [*self.about(name).estimate_rows()]
        return rows or usual

    def paper_table(self) -> Table:
        """Return the table that `to_latex` and `to_markdown` render."""
        return self._shown.paper_table() if self._shown else Result.paper_table(self)

    def _labelled_summary(self) -> pd.DataFrame:
        """Return `summary`, or its strongest parameters, with words in place of keys and stored values."""
        table = self.summary()
        if self._quantity:
            table = table.rename(index=setting_label)
        elif self.study.parameters:
            labels = [
                ", ".join(describe_value(key, value) for key, value in places(row).items())
                for row in self.concluded.over.to_dict("records")
            ]
            table = table.set_axis(
                pd.Index(labels, name=", ".join(map(setting_label, self.study.parameters)))
            )
        return table.head(MOST_ROWS) if self._quantity else table

    def _reproduction(self) -> Reproduction:
        return Reproduction.of_folder(self._stored)

    @cached_property
    def _quantity(self) -> str:
        """The quantity whose sensitivity is shown; empty if no parameters were ranked."""
        return "" if self.sensitivity.empty else main_quantity(self.sensitivity)

    @property
    def _ranking(self) -> pd.DataFrame:
        """The rows of `sensitivity` that are shown, by parameter, with the strongest first."""
        table = self.sensitivity
        shown = (table["outcome"] == self._quantity) & (table["at"] == table["at"].iloc[0])
        rows: pd.DataFrame = table[shown].set_index("parameter")
        return rows

    @property
    def _ranked_quantity(self) -> str:
        """The quantity whose sensitivity is shown, as a sentence names it."""
        outcome = outcome_name(self.study.outcomes[0])
        nouns = {
            FALL: f"the fall in {outcome}",
            EFFECT: f"the relative fall in {outcome}",
            WAR: "the rise in war risk",
        }
        return f"{nouns[self._quantity]} from {MONITORING_ONLY}"

    def _ranking_result(self) -> tuple[str, list[Note]]:
        """Return the line on the strongest parameter, and a note on why none clearly leads.

        The intervals of the ranks come from resampling all parameters together, so they allow for the pairing and for
        the number of parameters.
        """
        quantity, first = self._ranked_quantity, self._ranking.iloc[0]
        leader = setting_name(str(first.name))
        strength = Estimate.from_row(self.summary().iloc[0].to_dict())
        notes = []
        if pd.isna(first["rank"]) and not is_lost_in_noise(self._ranking):
            notes.append(Note(f"{capital(quantity)} does not vary in these runs."))
        elif not (strength.is_clear and strength.value > 0 and first["rows"] > FEWEST_CHANGED_RUNS):
            notes += [Note("There are too few runs to rank the parameters.", Rank.WARNING), LARGER_SAMPLE]
        elif first["rank_high"] != 1:
            notes.append(
                Note(f"The effect of {leader} is clear, but not clearly larger than that of the next.")
            )
        values = grid_values(self.study, self.study.grid()[0])
        return ranking_line(quantity, "" if notes else leader, values), notes

    @property
    def _measure(self) -> str:
        if self._quantity:
            return MEASURES[self._sample.method][1]
        return f"relative fall in {outcome_name(self.study.outcomes[0])}"

    def _pooled_result(self) -> tuple[list[str], list[Note]]:
        """Return the lines on the lowest and the highest pooled effect, and a warning on what is missing."""
        effects = self.summary()["estimate"].reset_index(drop=True).dropna()
        if effects.empty and self._sample.size > 1:
            outcome = outcome_subject(self.study.outcomes[0])
            return [], [
                Note(f"There is no relative effect on {outcome}, because {ZERO_BASELINE}.", Rank.WARNING)
            ]
        if effects.empty:
            return [], [Note("These runs are too few for an answer.", Rank.WARNING)]
        cases = [
            places(row) if self.study.parameters else {} for row in self.concluded.over.to_dict("records")
        ]
        lines = [
            Pattern.LEVEL.line(
                case=f"all sampled points pooled{in_brackets(grid_values(self.study, cases[row]))}",
                quantity=f"the {self._measure} from monitoring only",
                level=SHARES.level(effects[row]),
            )
            for row in sorted({effects.index[int(effects.argmin())], effects.index[int(effects.argmax())]})
        ]
        lacks_interval = self.summary()["low"].isna().any()
        return lines, [
            Note("There are too few runs to give each effect an interval.", Rank.WARNING)
        ] if lacks_interval else []

    def answer(self) -> Exhibit:
        """Return the exhibit that the results print."""
        return self._shown.answer() if self._shown else self.usual_answer()

    def usual_answer(self) -> Exhibit:
        """Return the exhibit of the effect on the primary outcome."""
        outcome = self.study.outcomes[0]
        if self._quantity:
            line, notes = self._ranking_result()
            lines, title = [line], f"{self._ranked_quantity}, by the sampled parameters"
        else:
            lines, notes = self._pooled_result()
            title = f"{self._measure}, over the sampled parameters"
        table, count = self._labelled_summary(), len(self.summary())
        if count > len(table):
            notes.append(Note(f"This shows the first {len(table)} of {count} rows; answer.csv has all."))
        numbers = INDICES if self._quantity else SHARES
        cells = [numbers.with_interval(Estimate.from_row(row)) for row in table.to_dict("records")]
        exhibit = sample_exhibit(
            self.study,
            self.failed,
            question=capital(title),
            results=lines,
            heads=[str(table.index.name), f"{self._measure}\n({Bracket.NOISE.value})"],
            rows=[[str(name), cell] for name, cell in zip(table.index, cells, strict=True)],
        )
        return replace(exhibit.with_notes([*notes, total_warning(outcome) or ""]), numbers=self._numbers)

    def _numbers(self) -> Iterator[NumberRow]:
        """Yield the pooled effect on the primary outcome, or its sensitivity to each parameter."""
        for case, name, estimate in self.estimate_rows():
            unit = PERCENT if name == "effect" else "index"
            yield NumberRow(case, self._measure, unit, estimate, MONITORING_ONLY, key=name)

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot the table of the answer with its intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.
        plain : bool, default False
            Whether to leave the headline and the notes to `caption`. A new figure is then 3.4 inches wide.
        paired : bool, default False
            Whether to plot paired differences. Effects and sensitivity indices rest on them in any case.
        kind : {"auto"}, default "auto"
            Sampled points form no grid, so they have no heat map.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        if kind != "auto":
            raise BadInput("kind", kind, '"auto" for a sampled study')
        if self._shown:
            return self._shown.plot(ax, plain=plain, paired=paired)
        return self._usual_plot(ax, plain)

    def _usual_plot(self, ax: Axes | None, plain: bool = False) -> Axes:
        table = self._labelled_summary()
        estimates: dict[tuple[int, ...], Estimate] = {
            (number,): Estimate.from_row(row) for number, row in enumerate(table.to_dict("records"))
        }
        factor = Factor.of_cases(str(table.index.name), [*table.index])
        chart = FactorChart(
            [factor], [0], estimates, self._measure, None, over_sets=False, is_difference=True
        )
        if not self._quantity:
            chart = replace(chart, unit=PERCENT, describe=SHARES.level)
        if plain:
            return plot_chart(chart, ax)
        exhibit = self.usual_answer()
        title, *_ = exhibit.results or [exhibit.question]
        return plot_chart(chart, ax, title, chart_notes(exhibit))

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
            The finding, the assumptions, the number of runs and the seed.
        """
        if self._shown:
            return self._shown.caption(paired=paired, latex=latex)
        exhibit = self.usual_answer()
        return caption_text([*exhibit.results, *chart_notes(exhibit)], latex)


def _estimate_table(numbers: pd.DataFrame) -> pd.DataFrame:
    """Return the columns ``estimate``, ``low`` and ``high``, given three with the same meaning from a sample."""
    rows = [Estimate(*row).from_sample().as_row() for row in numbers.itertuples(index=False)]
    return pd.DataFrame(rows, numbers.index, columns=["estimate", "low", "high"])
