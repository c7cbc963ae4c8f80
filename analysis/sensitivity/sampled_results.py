"""The results of a study whose design points are sampled."""

from __future__ import annotations

import textwrap
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.answer import Answer, axes_or_new
from analysis.answers.labels import describe_key
from analysis.answers.result import Result
from analysis.answers.setting_words import describe_study
from analysis.figures.colours import GREY, Colour
from analysis.figures.frame import plain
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
            table, key = self.sensitivity, MEASURES[self._sample.method][0]
            rows = table[(table["outcome"] == self._quantity) & (table["at"] == table["at"].iloc[0])]
            ranked: pd.DataFrame = rows.set_index("parameter")[[key, f"{key}_low", f"{key}_high"]]
            return ranked.set_axis(["estimate", "low", "high"], axis=1)
        over = self.concluded.over
        labels = [", ".join(places(row).values()) or "all points" for row in over.to_dict("records")]
        index = pd.Index(labels, name=", ".join(self.study.parameters) or "sample")
        return over[["effect", "low", "high"]].set_axis(index).rename(columns={"effect": "estimate"})

    @cached_property
    def _quantity(self) -> str:
        """The quantity whose sensitivity is shown; empty if no parameters were ranked."""
        return "" if self.sensitivity.empty else main_quantity(self.sensitivity)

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
            return f"The {QUANTITIES[self._quantity]} depends most on {table.index[0]}"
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
        axes, y = axes_or_new(ax, (7.4, 1.8 + 0.36 * len(table))), range(len(table))
        axes.hlines(y, table["low"], table["high"], color=Colour.PLAN, lw=5, alpha=0.3)
        axes.plot(table["estimate"], y, "o", color=Colour.PLAN)
        axes.axvline(0, color=GREY, lw=0.8)
        axes.set_yticks(y, [plain(str(name)) for name in table.index])
        axes.set(ylim=(len(table) - 0.5, -0.5), xlabel=f"{self._measure} (95% Monte Carlo interval)")
        axes.set_title(textwrap.fill(plain(self._finding()), 56), loc="left", fontweight="bold", fontsize=11)
        axes.spines[["top", "right"]].set_visible(False)
        return axes
