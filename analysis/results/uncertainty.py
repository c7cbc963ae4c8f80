"""The result of a study in which all assumptions are varied: its spread, and where the partners do harm.

Half of the runs select the harmful sets, and the other half count their endings.
"""

from __future__ import annotations

import math
import textwrap
from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.comparison import Comparison
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import Bracket
from analysis.answers.number_rows import PERCENT, NumberRow
from analysis.answers.other_outcomes import outcome_rows
from analysis.answers.patterns import Pattern
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_notes import StudyNotes
from analysis.charts.axes import ChartAxes, axes_or_new
from analysis.charts.colours import GREY, Colour
from analysis.charts.frame import mark_as_model, plain
from analysis.estimation.arms import common_arms
from analysis.estimation.estimate_table import CONTRIBUTION, MONITORING_ONLY, OWN, UKRAINE_ALONE, WAR
from analysis.estimation.estimates import Estimate, rate
from analysis.estimation.estimators import FEWEST_SETS, difference, level, set_draws
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL
from analysis.estimation.vocabulary import Measure
from analysis.results.result import EstimateRow, Result
from analysis.sensitivity.harm import (
    ENDINGS,
    MARGIN,
    RENOUNCED,
    contribution_draws,
    harm_endings,
    harm_markers,
)
from analysis.wording.notes import Note, Rank
from analysis.wording.phrases import capital
from analysis.wording.setting_words import setting_label
from environment.support.formatting import format_percent, format_points, told_apart
from experiments.uncertainty.parameter_sets import COLUMN

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.storage.results_folder import ResultsFolder

NAME = "uncertainty"
SIZE = (7.4, 4.4)


class _Row(NamedTuple):
    label: str
    quantity: str
    arm: str
    baseline: str


ROWS = {
    "contribution": _Row(f"{CONTRIBUTION}, points", ONE_YEAR_SURVIVAL, OWN, UKRAINE_ALONE),
    "gain": _Row("gain over monitoring only, points", ONE_YEAR_SURVIVAL, OWN, MONITORING_ONLY),
    "war": _Row("risk of direct war per year", WAR, OWN, ""),
    "holds": _Row("survival under the framework", ONE_YEAR_SURVIVAL, OWN, ""),
    "holds-ukraine-alone": _Row("survival with Ukraine alone", ONE_YEAR_SURVIVAL, UKRAINE_ALONE, ""),
    "holds-monitoring-only": _Row("survival with monitoring only", ONE_YEAR_SURVIVAL, MONITORING_ONLY, ""),
}
"""The rows that have a spread over parameter sets."""
MOST_MARKERS = 3
"""Maximum number of parameters that the short answer names as typical of harmful sets."""

SHARES_OF_SETS = {
    "harm": "parameter sets in which the partners lower survival by over 5 points",
    "help": "parameter sets in which the partners raise survival by over 5 points",
}


class Uncertainty(Result):
    """The results of ``ceasefire sweep all-assumptions``. Print the object for the short answer.

    `Results.uncertainty` returns one.

    Parameters
    ----------
    facts : StudyNotes
        The estimates of a single design point whose parameter sets are the sampled points.
    parameters : pandas.DataFrame
        The varied parameters, indexed by the number of the set.
    deployment_days : float, optional
        Days until half of the partners' force is deployed, for the sentence on renunciation.
    origin : str, optional
        A note on the model version, if this version does not reproduce the runs.
    source : ResultsFolder, optional
        The folder of the runs, from which a memo says how to repeat them.

    Attributes
    ----------
    table, endings, markers : pandas.DataFrame
        The estimates; how cease-fires end in the sets where partners do harm; and the parameters of those sets.

    Examples
    --------
    This sample is far too small for percentiles. The built-in study has 400 parameter sets.

    >>> import ceasefire
    >>> study = {"sample": {"method": "assumptions", "size": 4}}
    >>> uncertainty = ceasefire.sweep(study, runs=2, days=30, workers=1).uncertainty
    >>> uncertainty.summary().index[:3].tolist()
    ['contribution', 'gain', 'war']
    """

    file_stem = NAME
    has_bounds = True

    def __init__(
        self,
        facts: StudyNotes,
        parameters: pd.DataFrame,
        deployment_days: float = 0.0,
        origin: str = "",
        source: ResultsFolder | None = None,
    ) -> None:
        self._origin, self._source = origin, source
        self._facts, self._parameters, self._deployment_days = facts, parameters, deployment_days
        arms = facts.table.points[0].arms
        self._arms = dict(zip(arms, common_arms(arms.values()), strict=True))

    @property
    def _origin_note(self) -> str:
        return self._origin

    @cached_property
    def _draws(self) -> pd.DataFrame:
        return contribution_draws(self._arms[OWN], self._arms[UKRAINE_ALONE])

    @cached_property
    def table(self) -> pd.DataFrame:
        """The mean of each quantity with its 95% Monte Carlo interval, and its percentiles over parameter sets.

        The percentiles are those of the sets' true values, without the noise of their runs. The rows ``harm`` and
        ``help`` are the shares of sets in which the partners lower or raise survival by more than `MARGIN`.
        """
        rows = []
        for name, (_, key, arm, baseline) in ROWS.items():
            own, others = self._arms[arm], [self._arms[baseline]] if baseline else []
            row = difference(key, own, *others) if others else level(key, own)
            draws = set_draws(key, [own], others)
            median = np.nanmedian(draws) if draws.size else math.nan
            if not row.is_withheld:
                median = np.clip(median, row.p05, row.p95)
            rows.append((name, row.value, row.low, row.high, median, *row.exported.bounds(over_sets=True)))
        for name, beyond in (("harm", self._draws < -MARGIN), ("help", self._draws > MARGIN)):
            chances = beyond.mean().to_numpy(float)
            share = rate(chances, np.ones(len(chances))).within(0.0, 1.0)
            rows.append((name, share.value, share.low, share.high, math.nan, math.nan, math.nan))
        table = pd.DataFrame(rows, columns=["quantity", "mean", "low", "high", "median", "p05", "p95"])
        return table.assign(sets=len({*self._arms[OWN].runs[COLUMN]}), runs=len(self._arms[OWN]))

    @cached_property
    def endings(self) -> pd.DataFrame:
        """How cease-fires end in the harmful sets (`analysis.sensitivity.harm.harm_endings`)."""
        return harm_endings(self._arms[OWN], self._arms[UKRAINE_ALONE])

    @cached_property
    def markers(self) -> pd.DataFrame:
        """The parameters that mark the harmful sets, strongest first (`analysis.sensitivity.harm.harm_markers`)."""
        harm = (self._draws < -MARGIN).mean()
        return harm_markers(harm.to_numpy(float), self._parameters.loc[harm.index])

    def summary(self) -> pd.DataFrame:
        """Return the mean of each quantity and its distribution over the parameter sets.

        Returns
        -------
        pandas.DataFrame
            Indexed by quantity: the ``mean`` with its 95% Monte Carlo interval (``low``, ``high``), and the
            ``median``, ``p05`` and ``p95`` over parameter sets. The rows ``harm`` and ``help`` are the shares of
            sets in which the partners lower or raise survival by more than 5 percentage points.
        """
        return self.table.set_index("quantity").drop(columns=["sets", "runs"])

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the mean of each quantity of `summary`, with both of its intervals."""
        for row in self.table.to_dict("records"):
            yield EstimateRow({}, row["quantity"], Estimate.from_row({**row, "estimate": row["mean"]}))

    def _reproduction(self) -> Reproduction:
        return Reproduction.of_folder(self._source) if self._source else super()._reproduction()

    def tables(self) -> dict[str, pd.DataFrame]:
        """Return `table`, `endings` and `markers` by the names that reports give them."""
        return {NAME: self.table, "harm-endings": self.endings, "harm-parameters": self.markers}

    @cached_property
    def _comparison(self) -> Comparison:
        experiment = Experiment.of(self._facts)
        return Comparison(experiment, experiment.factorial(ONE_YEAR_SURVIVAL))

    def answer(self) -> Exhibit:
        """Return the partners' contribution with its spread over all assumptions, and where they do harm."""
        exhibit = self._comparison.exhibit()
        sets, varied = self.table["sets"][0], self._parameters.shape[1]
        scope = (
            f"{varied} parameters vary over {sets:,} sets: calibrated ones by the posterior, others evenly over their "
            "assumed ranges."
        )
        notes = [Note(scope), Note("The framework's clauses and the model's rules do not vary.", Rank.BASIS)]
        if self._draws.empty:
            needed = f"These runs are too few for a spread: it takes {FEWEST_SETS} parameter sets with 2 runs each."
            notes.append(Note(needed, Rank.WARNING))
        else:
            notes += map(Note, [self._harm_interval_note(), self._ending_note(), self._markers_note()])
        exhibit = replace(
            exhibit,
            question=f"{exhibit.question}, with all assumptions varied",
            results=[self._comparison.finding, self._spread_line(), self._shares_line()],
            numbers=self._numbers,
        )
        return exhibit.with_notes(notes)

    def _numbers(self) -> Iterator[NumberRow]:
        """Yield each quantity's mean and median over all assumptions, the shares of harm and help, and the cases."""
        medians, table = self.summary()["median"], self._facts.table
        for _, name, estimate in self.estimate_rows():
            if name in SHARES_OF_SETS:
                words = SHARES_OF_SETS[name]
                yield NumberRow({"statistic": "share"}, words, PERCENT, estimate, key=f"{name}_share", at={})
                continue
            label, key, arm, baseline = ROWS[name]
            measure = Measure.of(table, key, baseline)
            at = {"framework": arm or table.points[0].framework}
            mean = NumberRow.level({"statistic": "mean"}, measure, estimate)
            mean = mean._replace(quantity=label.removesuffix(", points"), at=at)
            yield mean
            median = Estimate(medians[name])
            yield mean._replace(case={"statistic": "median"}, estimate=median, key=f"{mean.key}_median")
        yield from outcome_rows(Experiment.of(self._facts))
        yield from self._comparison.cases.numbers()

    def _row(self, name: str) -> dict[str, float]:
        return {str(column): float(values[name]) for column, values in self.summary().items()}

    def _spread_line(self) -> str:
        """Return the line on the 90% range of the contribution; empty if the runs give none."""
        row, numbers = self._row("contribution"), self._comparison.table.difference_numbers
        if not row["p05"] < row["p95"]:
            return ""
        return Pattern.ASSUMPTIONS.line(
            count=str(self._parameters.shape[1]),
            difference=numbers.difference_with_unit(row["mean"]),
            span=numbers.span(row["p05"], row["p95"]),
        )

    def _shares_line(self) -> str:
        """Return the line on the shares of sets in which the partners help and do harm; empty without a spread."""
        if self._draws.empty:
            return ""
        helped, harmed = (format_percent(self._row(name)["mean"]) for name in ("help", "harm"))
        margin = format_points(MARGIN)
        return Pattern.SHARES_OF_SETS.line(margin=margin, helped=helped, limit=margin, harmed=harmed)

    def _harm_interval_note(self) -> str:
        harm = self._row("harm")
        if not harm["low"] < harm["high"]:
            return ""
        span = f"{format_percent(harm['low'])} to {format_percent(harm['high'])}"
        return f"The share of sets with harm has a {Bracket.NOISE.value} of {span}."

    def _ending_note(self) -> str:
        """Return a sentence on the ending that the partners make most clearly more frequent where they do harm."""
        worse = self.endings.query("ending != 'survived' and low > 0")
        if worse.empty:
            return ""
        row = worse.sort_values("difference").iloc[-1]
        before, after = told_apart(row["ukraine_alone"], row["plan"])
        ending = ENDINGS[row["ending"]]
        text = f"Where the partners do harm, {ending} rises most, from {before} to {after} of cease-fires"
        if row["ending"] == RENOUNCED and row["median_day"] < self._deployment_days:
            return f"{text}, typically on day {row['median_day']:.0f}, before half of the force has arrived."
        return f"{text}."

    def _markers_note(self) -> str:
        """Return a sentence on the parameters that mark the sets with harm; empty if there are no such sets."""
        clear = self.markers[self.markers["clear"].astype(bool)].head(MOST_MARKERS)
        names = [
            f"{setting_label(key)} ({'high' if z > 0 else 'low'})"
            for key, z in zip(clear["parameter"], clear["z"], strict=True)
        ]
        if names:
            return f"The sets with harm are marked by: {'; '.join(names)}."
        return "No single parameter clearly marks the sets with harm." if self._ending_note() else ""

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the partners' contribution by percentile of the parameter sets.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        axes = mark_as_model(axes_or_new(ax, SIZE))
        axes.set(xlabel="Percentile of the parameter sets, Monte Carlo noise removed", xlim=(0, 100))
        axes.set_ylabel(f"{capital(CONTRIBUTION)} to survival\nof the cease-fire, percentage points")
        axes.spines[["top", "right"]].set_visible(False)
        axes.axhline(0, color=GREY, lw=0.8)
        if self._draws.empty:
            return axes
        summary, x = self.summary(), np.linspace(1, 99, 393)
        y = 100 * np.percentile(self._draws.to_numpy(), x).clip(-1, 1)
        axes.plot(x, y, color=Colour.PLAN, lw=2)
        for name, beyond, colour, words, place in (
            ("harm", y < -100 * MARGIN, Colour.HARM, "lower", {"x": 0.14, "y": 0.03}),
            ("help", y > 100 * MARGIN, Colour.PLAN, "higher", {"x": 0.88, "y": 0.9, "ha": "right"}),
        ):
            axes.fill_between(x, 0, y, where=beyond.tolist(), color=colour, alpha=0.2, lw=0)
            share = format_percent(summary["mean"][name])
            text = f"Survival more than {format_points(MARGIN)} points {words}: {share} of sets"
            axes.text(s=text, color=colour, transform=axes.transAxes, **place)
        for percentile, column in ((5, "p05"), (50, "median"), (95, "p95")):
            value = summary[column]["contribution"]
            axes.plot(percentile, 100 * value, "o", color=Colour.PLAN)
            label = format_points(value, signed=True)
            offset = (12, -12) if percentile == 5 else (-12, 6)
            axes.annotate(label, (percentile, 100 * value), offset, textcoords="offset points", ha="center")
        title = textwrap.fill(plain(self._comparison.finding), 72)
        axes.set_title(title, loc="left", fontweight="bold", fontsize=11)
        return axes
