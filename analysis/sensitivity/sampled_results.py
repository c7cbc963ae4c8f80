"""The results of a study whose design points are sampled."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.answer import Answer, axes_or_new
from analysis.answers.labels import describe_key
from analysis.answers.phrases import NO_CLEAR_DIFFERENCE
from analysis.answers.reproduction import Reproduction
from analysis.answers.result import EstimateRow, Result
from analysis.answers.setting_words import describe_study, setting_name
from analysis.estimation.estimates import FEWEST_CHANGED_RUNS, Estimate
from analysis.figures.colours import GREY, Colour
from analysis.figures.frame import mark_as_model, plain
from analysis.formats.point_columns import places
from analysis.results import Results
from analysis.sensitivity.conclusion import Concluded
from analysis.sensitivity.drivers import main_quantity
from analysis.sensitivity.outputs import QUANTITIES
from analysis.storage.results_folder import open_unchecked
from environment.formatting import fixed
from experiments.designs.sampling import OVER_SETS

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.sensitivity.uncertainty import Uncertainty

MOST_ROWS = 10
MEASURES = {
    "sobol": ("total", "total Sobol' index"),
    "morris": ("strength", "strength of elementary effects"),
}
"""For each sensitivity design, the column of sensitivity.csv that ranks the parameters, and its name."""


class SampledResults(Result):
    """The results of a sampled study, as `ceasefire.sweep` returns them. Print the object for the short answer.

    Attributes
    ----------
    folder : Path
        The results folder, which holds every table as a CSV file.
    study : Study
        The study as it was run.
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

    def __init__(self, folder: Path, concluded: Concluded) -> None:
        assert concluded.study.sample is not None
        self.folder, self.concluded = folder, concluded
        self.study, self.failed, self._sample = concluded.study, concluded.failed, concluded.study.sample

    @cached_property
    def sensitivity(self) -> pd.DataFrame:
        """The sensitivity measures of every parameter; empty unless the design is Sobol' or Morris."""
        file = self.folder / "sensitivity.csv"
        return pd.read_csv(file, dtype={"at": str}).fillna({"at": ""}) if file.is_file() else pd.DataFrame()

    @cached_property
    def pooled(self) -> Results | None:
        """For a sample of complete parameter sets, the results of the study's grid over those sets."""
        if self._sample.method not in OVER_SETS:
            return None
        return self.concluded.pooled or Results.from_sample(open_unchecked(self.folder))

    @property
    def uncertainty(self) -> Uncertainty | None:
        """The spread over all assumptions, and where the partners do harm; None unless the study varied them all."""
        return self.pooled.uncertainty if self.pooled else None

    def summary(self) -> pd.DataFrame:
        """Return the main table of the sampled study.

        Returns
        -------
        pandas.DataFrame
            An ``estimate`` with its 95% Monte Carlo interval (``low``, ``high``): each parameter's sensitivity
            for a Sobol' or Morris design, or the pooled effect for a Latin hypercube. For a sample of complete
            parameter sets, the table of `Results.summary`.
        """
        if self.pooled:
            return self.pooled.summary()
        if self._quantity:
            key = MEASURES[self._sample.method][0]
            ranked: pd.DataFrame = self._ranking[[key, f"{key}_low", f"{key}_high"]]
            return ranked.set_axis(["estimate", "low", "high"], axis=1)
        over = self.concluded.over
        labels = [", ".join(places(row).values()) or "all points" for row in over.to_dict("records")]
        index = pd.Index(labels, name=", ".join(self.study.parameters) or "sample")
        return over[["effect", "low", "high"]].set_axis(index).rename(columns={"effect": "estimate"})

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield each parameter's ``sensitivity``, the pooled ``effect``, or the rows of the pooled results."""
        if self.pooled:
            yield from self.pooled.estimate_rows()
            return
        table, quantity = self.summary(), "sensitivity" if self._quantity else "effect"
        for name, row in zip(table.index, table.to_dict("records"), strict=True):
            yield EstimateRow({str(table.index.name): name}, quantity, Estimate.from_row(row))

    def selected(self, *quantities: str) -> Iterable[EstimateRow]:
        """Return the rows of `tidy`. Pooled results offer the quantities of any sweep."""
        return self.pooled.selected(*quantities) if self.pooled else super().selected(*quantities)

    def _memo_answer(self) -> Answer:
        if self.pooled:
            return self.pooled._memo_answer()
        answer = self.answer()
        if not self._quantity:
            return answer
        return replace(answer, rows=[[f"{setting_name(key)} ({key})", *cells] for key, *cells in answer.rows])

    def _reproduction(self) -> Reproduction:
        return Reproduction.of_folder(open_unchecked(self.folder))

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

    def _leader(self) -> str:
        """Return a clause that names the strongest parameter if its lead is clear.

        The intervals of the ranks come from resampling all parameters together, so they allow for the pairing and for
        the number of parameters.
        """
        subject, first = f"The {QUANTITIES[self._quantity]}", self._ranking.iloc[0]
        if pd.isna(first["rank"]):
            return f"{subject} does not vary in these runs"
        strength = Estimate.from_row(self.summary().iloc[0].to_dict())
        if not (strength.is_clear and strength.value > 0 and first["rows"] > FEWEST_CHANGED_RUNS):
            return f"These runs are too few to show what the {QUANTITIES[self._quantity]} depends on most"
        if first["rank_high"] == 1:
            return f"{subject} depends most on {first.name}"
        return f"{subject} depends on {first.name}, with {NO_CLEAR_DIFFERENCE} from the next parameters"

    @property
    def _measure(self) -> str:
        if self._quantity:
            return MEASURES[self._sample.method][1]
        return f"relative fall in {describe_key(self.study.outcomes[0])}"

    def _finding(self) -> str:
        table = self.summary().dropna(subset="estimate")
        if table.empty:
            return "These runs are too few for an answer"
        if self._quantity:
            return self._leader()
        span = " to ".join(
            dict.fromkeys(f"{x:.0%}" for x in (table["estimate"].min(), table["estimate"].max()))
        )
        return f"Over all sampled points, the {self._measure} from monitoring only is {span}"

    def answer(self) -> Answer:
        """Return the short answer that the results print."""
        if self.pooled:
            return self.pooled.answer()
        table = self.summary()
        rows = [
            [str(name), *("-" if pd.isna(x) else fixed(x, 2) for x in row)]
            for name, row in table.head(MOST_ROWS).iterrows()
        ]
        scope = "Parameters that are not sampled are fixed at their defaults."
        if len(table) > MOST_ROWS:
            scope += f" The table has the first {MOST_ROWS} of {len(table)} rows."
        notes = [
            f"{self._sample.points():,} sampled points ({self._sample.method}), {self.study.runs} runs each, "
            f"seed {self.study.seed}. Low and high: 95% Monte Carlo interval.",
            scope,
            *self.study.caveats(),
        ]
        heads = [str(table.index.name), self._measure, "low", "high"]
        settings = describe_study(self.study)
        return Answer(self.study.question, [f"{self._finding()}."], heads, rows, notes, settings)

    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot the rows of `summary` with their intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        if self.pooled:
            return self.pooled.plot(ax)
        table = self.summary().head(MOST_ROWS)
        axes, y = mark_as_model(axes_or_new(ax, (7.4, 1.8 + 0.36 * len(table)))), range(len(table))
        axes.hlines(y, table["low"], table["high"], color=Colour.PLAN, lw=5, alpha=0.3)
        axes.plot(table["estimate"], y, "o", color=Colour.PLAN)
        axes.axvline(0, color=GREY, lw=0.8)
        axes.set_yticks(y, [plain(str(name)) for name in table.index])
        axes.set(ylim=(len(table) - 0.5, -0.5), xlabel=f"{self._measure} (95% Monte Carlo interval)")
        axes.set_title(textwrap.fill(plain(self._finding()), 56), loc="left", fontweight="bold", fontsize=11)
        axes.spines[["top", "right"]].set_visible(False)
        return axes
