"""Say which of the user's ranges matters most."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.named_case import position
from analysis.answers.exhibit import Exhibit
from analysis.answers.number_rows import NumberRow
from analysis.answers.range_exhibit import RangeExhibit
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_notes import StudyNotes
from analysis.charts.case_rows import Case, End
from analysis.charts.colours import GREY, Colour
from analysis.estimation.estimate_table import UKRAINE_ALONE, NotRecorded
from analysis.estimation.estimates import Estimate
from analysis.estimation.factorial import Factorial
from analysis.estimation.quantities import WAR
from analysis.estimation.range_effects import RangeEffect, range_effects
from analysis.estimation.verdicts import Verdict
from analysis.estimation.vocabulary import Measure
from analysis.results.result import EstimateRow, Result
from analysis.storage.results_folder import ResultsFolder
from analysis.wording.setting_words import setting_label, value_words
from environment.errors import BadInput
from experiments.settings.ranges import ends_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes

NAME = "ranges"
"""The stem of the table and of the figure in a results folder."""
COLUMNS = (
    "low_end",
    "high_end",
    "at_low",
    "at_high",
    "change",
    "change_low",
    "change_high",
    "mc_error",
    "clear",
)


class RangeResults(Result):
    """How one quantity changes between the ends of each of the user's ranges. `Results.what_matters` returns it.

    Parameters
    ----------
    facts : StudyNotes
        The study and its estimates.
    quantity, point
        As for `Results.what_matters`.
    source : callable, optional
        Returns the results folder, which `memo` needs.
    baseline : str, optional
        A baseline with which the quantity is compared.

    Examples
    --------
    >>> import ceasefire
    >>> results = ceasefire.compare(reliability=ceasefire.between(0.15, 0.6), runs=8, days=30, workers=1)
    >>> ranking = results.what_matters()
    >>> ranking.answer().warnings
    ['At least 400 runs are needed to tell which range matters.']
    """

    file_stem = NAME

    def __init__(
        self,
        facts: StudyNotes,
        quantity: str = "survival",
        point: int | None = None,
        source: Callable[[], ResultsFolder] | None = None,
        baseline: str = "",
    ) -> None:
        ranges_by_point = ranged_points(facts)
        if not ranges_by_point:
            raise BadInput(
                "settings", facts.study.settings, "at least one range, such as reliability=between(0.15, 0.6)"
            )
        if point is None:
            point = (
                facts.described_point
                if facts.axis and facts.described_point in ranges_by_point
                else min(ranges_by_point)
            )
        self.point = position("point", point)
        if self.point not in ranges_by_point:
            raise BadInput(
                "point",
                point,
                f"a design point with a range, from {min(ranges_by_point)} to {max(ranges_by_point)}",
            )
        self.measure = Measure.of(facts.table, quantity, baseline)
        if reason := self.measure.why_unknown(facts.table, self.point):
            raise BadInput("quantity", quantity, f"a quantity that these runs allow; {reason}")
        self.facts = facts
        self.quantity = quantity
        self.ranges = ranges_by_point[self.point]
        self._source = source

    @cached_property
    def effects(self) -> list[RangeEffect]:
        """The effect of each range, the largest first; empty if the ranges cannot be ranked."""
        from experiments.settings.scenario import may_affect_ukraine_alone

        table = self.facts.table
        study = self.facts.study
        key, baseline, arm = self.measure.selection
        arms = table.recorded(key, self.point, baseline, arm)
        with suppress(NotRecorded):  # Ukraine alone only reduces the noise
            arms |= table.recorded(key, self.point, UKRAINE_ALONE, arm)
        return range_effects(
            arms,
            quantity=self.measure.estimand,
            keys=list(self.ranges),
            shared=[setting for setting in self.ranges if may_affect_ukraine_alone(setting)],
            seed=study.seed or 0,
            model_version=study.model_version(),
            baseline=baseline,
            arm=arm,
        )

    @property
    def _exhibit(self) -> RangeExhibit:
        experiment = Experiment.of(self.facts)
        factorial = Factorial(experiment.layout, self.measure)
        return RangeExhibit(experiment, factorial, self.point, self.ranges, self.effects)

    def answer(self) -> Exhibit:
        """Return the range that matters most, with a table of the quantity at both ends of each."""
        return replace(self._exhibit.exhibit(), numbers=self.numbers)

    @property
    def remark(self) -> str:
        """What another exhibit says about the ranges: which one leads, or why they cannot be ranked."""
        return self.finding() if self.effects else self.answer().warnings[-1]

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self._exhibit.results[0]

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the quantity at both ends of each range, and the change between them."""
        for effect in sorted(self.effects, key=lambda effect: effect.key):
            low, high = (f"{setting_label(effect.key)}: {end}" for end in self.ends(effect))
            at_low, at_high = ({"range": effect.key, "end": end} for end in ("low", "high"))
            for words, at, level in ((low, at_low, effect.at_low), (high, at_high, effect.at_high)):
                yield NumberRow.level({"end_of_range": words}, self.measure, Estimate(level))._replace(at=at)
            change = NumberRow.change({"end_of_range": high}, self.measure, effect.change, low, at_low)
            yield change._replace(at=at_high)

    def summary(self) -> pd.DataFrame:
        """Return one row per range, the most important first.

        Returns
        -------
        pandas.DataFrame
            By setting: the ends of its range (``low_end``, ``high_end``), the quantity there (``at_low``,
            ``at_high``), the ``change`` with its simultaneous 95% Monte Carlo interval and ``mc_error``, and whether
            it is ``clear``. The frame is empty with fewer than 400 runs.

        Examples
        --------
        >>> ranking.summary().columns[:5].tolist()
        ['low_end', 'high_end', 'at_low', 'at_high', 'change']
        """
        rows = []
        for effect in self.effects:
            levels = effect.at_low, effect.at_high
            change = effect.change.columns("change").values()
            rows.append((*self.end_values(effect), *levels, *change, effect.change.error, effect.is_clear))
        index = pd.Index([effect.key for effect in self.effects], name="setting")
        return pd.DataFrame(rows, index=index, columns=list(COLUMNS))

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot the quantity at both ends of each range, as a tornado chart, and the differences beside it.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.

        Examples
        --------
        >>> ranking.plot().get_xlabel()
        '30-day survival of the cease-fire'
        """
        from analysis.charts.case_chart import plot_cases

        exhibit = self._exhibit
        answer = exhibit.exhibit()
        differences = exhibit.table.plotted
        measure = self.measure.for_chart
        name = measure.noun.removeprefix("the ")
        axis_labels = {"share": name, "change": f"{name}, percentage points", "amount": self.measure.axis}
        return plot_cases(
            ax,
            [self._case(effect, exhibit) for effect in self.effects],
            finding=answer.results[0],
            axis_label=axis_labels[self.measure.kind],
            scale=self.measure.kind,
            bounds=self.measure.bounds,
            includes_zero=measure.starts_at_zero,
            differences=differences._replace(cases=differences.cases[1::2]),  # the high ends
        )

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the quantity at both ends of each range, and its change. Only the change has an error."""
        for effect in self.effects:
            low_end, high_end = self.end_values(effect)
            range_columns = {"setting": effect.key, "low_end": low_end, "high_end": high_end}
            estimates = {
                "at_low": Estimate(effect.at_low),
                "at_high": Estimate(effect.at_high),
                "change": effect.change,
            }
            for case, estimate in estimates.items():
                yield EstimateRow({**range_columns, "case": case}, self.quantity, estimate)

    def _reproduction(self) -> Reproduction:
        assert self._source is not None
        reproduction = Reproduction.of_folder(self._source())
        call = f"ceasefire.load(FOLDER).what_matters({self.quantity!r}, {self.point})"
        reproduction.remark = f"{call} then gives this table."
        return reproduction

    def _case(self, effect: RangeEffect, exhibit: RangeExhibit) -> Case:
        """Return a range as a row of the chart."""
        difference = exhibit.difference(effect)
        low_end, high_end = self.ends(effect)
        colour = Colour.HARM if self.measure.selection.key == WAR else Colour.PLAN
        return Case(
            setting_label(effect.key),
            effect.change,
            colour=colour if difference.is_change else GREY,
            hollow=difference.verdict is Verdict.UNDECIDED,
            arrow=(
                End(effect.at_low, exhibit.numbers.level(effect.at_low), f"at {low_end}"),
                End(effect.at_high, exhibit.numbers.level(effect.at_high), f"at {high_end}"),
            ),
        )

    def end_values(self, effect: RangeEffect) -> Sequence[float]:
        """Return both ends of a range."""
        return ends_of(self.ranges[effect.key]) or ()

    def ends(self, effect: RangeEffect) -> list[str]:
        """Return both ends of a range with their unit."""
        return [value_words(effect.key, end) for end in self.end_values(effect)]


def ranged_points(facts: StudyNotes) -> Mapping[int, dict[str, str]]:
    """Return the ranges of each completed design point that has some."""
    return {point: ranges for point, ranges in facts.ranges.items() if point in facts.table.points}


def main_ranking(facts: StudyNotes) -> RangeResults | None:
    """Return the ranking for survival that a study shows, or None if it has no ranges or they cannot be ranked."""
    if not ranged_points(facts):
        return None
    ranking = RangeResults(facts)
    return ranking if ranking.effects else None
