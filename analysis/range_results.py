"""Say which of the user's ranges matters most."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answer import Answer, Result, assuming_briefly, axes_or_new
from analysis.estimate_table import CONTRIBUTION, OWN, UKRAINE_ALONE, WITHOUT_RESPONSE
from analysis.quantities import UNMEANT, VALUES_PEACE, WAR
from analysis.range_effects import FEWEST_RUNS, MOST_RANGES, RangeEffect, range_effects
from analysis.results_folder import ResultsFolder
from analysis.setting_words import describe_setup, setting_name, value_words
from analysis.study_answer import StudyAnswer, capital
from analysis.tidy import MAIN, factors
from environment.errors import BadInput, nearest
from environment.formatting import BARE, between, format_percent, format_points, told_apart
from environment.plain_values import whole_number
from experiments.ranges import RUNS, ends_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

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
    wording : StudyAnswer
        The study and its estimates.
    quantity, point
        As for `Results.what_matters`.
    source : callable, optional
        Returns the results folder, which `memo` needs.

    Examples
    --------
    >>> import ceasefire
    >>> results = ceasefire.compare(reliability=ceasefire.between(0.15, 0.6), runs=8, days=30, workers=1)
    >>> ranking = results.what_matters()
    >>> ranking.answer().sentences
    ['At least 400 runs are needed to tell which range matters.']
    """

    def __init__(
        self,
        wording: StudyAnswer,
        quantity: str = "survival",
        point: int | None = None,
        source: Callable[[], ResultsFolder] | None = None,
    ) -> None:
        ranged, study = ranged_points(wording), wording.study
        if not ranged:
            raise BadInput(
                "settings", study.settings, "at least one range, such as reliability=between(0.15, 0.6)"
            )
        if point is None:
            point = wording.named if wording.axis and wording.named in ranged else min(ranged)
        self.point = whole_number("point", point)
        if self.point not in ranged:
            raise BadInput(
                "point", point, f"a design point with a range, from {min(ranged)} to {max(ranged)}"
            )
        if quantity not in (known := _quantities(wording, self.point)):
            raise BadInput("quantity", quantity, ", ".join(known), nearest=nearest(str(quantity), known))
        self.wording, self.quantity, self.ranges = wording, quantity, ranged[self.point]
        self._source = source

    @cached_property
    def effects(self) -> list[RangeEffect]:
        """The effect of each range, the largest first; empty if the ranges cannot be ranked."""
        from experiments.scenario import may_affect_ukraine_alone

        table, study = self.wording.table, self.wording.study
        return range_effects(
            table.points[self.point].arms, WAR if self.quantity == "war_risk" else table.survival, [*self.ranges],
            [*filter(may_affect_ukraine_alone, self.ranges)], study.seed or 0, study.model_version(),
            self.quantity == "contribution",
        )  # fmt: skip

    def answer(self) -> Answer:
        """Return the finding, a table with one row per range, and its notes."""
        question = "Which of the uncertain assumptions matters most?"
        if not self.effects:
            return Answer(question, [f"{capital(self.finding())}."], settings=self.settings)
        heads = [
            "assumption (90% range)",
            "at its\nlow end",
            "at its\nhigh end",
            "change,\npercentage points",
        ]
        rows = [
            [f"{self.label(each)} ({' to '.join(self.ends(each))})", *self.levels(each), self.change(each)]
            for each in self.effects
        ]
        settings = self.wording.study.settings_at(self.wording.study.grid()[self.point])[1]
        faith = (
            "" if settings.get(UNMEANT, (self.wording.defaults or {}).get(UNMEANT)) else f"{VALUES_PEACE} "
        )
        notes = [*self.notes(), *self.wording.limit_notes, f"{faith}This is not a forecast."]
        if not self.effects[0].is_clear or self._rivals():
            notes[-1] += f" More runs may decide: try {max(RUNS, 4 * self._runs):,}."
        return Answer(question, self.sentences(), heads, rows, notes, self.settings)

    def summary(self) -> pd.DataFrame:
        """Return one row per range, the most important first.

        Returns
        -------
        pandas.DataFrame
            By setting: the ends of its range (``low_end``, ``high_end``), the quantity there as a share (``at_low``,
            ``at_high``), the ``change`` with its simultaneous 95% Monte Carlo interval and ``mc_error``, and whether
            it is ``clear``. The frame is empty with fewer than 400 runs.

        Examples
        --------
        >>> ranking.summary().columns[:5].tolist()
        ['low_end', 'high_end', 'at_low', 'at_high', 'change']
        """
        rows = [
            (*(ends_of(self.ranges[each.key]) or ()), each.at_low, each.at_high,
             *each.change.columns("change").values(), each.change.error, each.is_clear)
            for each in self.effects
        ]  # fmt: skip
        return pd.DataFrame(rows, pd.Index([each.key for each in self.effects], name="setting"), [*COLUMNS])

    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot the quantity at both ends of each range, as a tornado chart.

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
        '30-day survival'
        """
        from analysis.figures.beliefs import plot_tornado, rows_size

        bars = [
            (self.label(each), (each.at_low, each.at_high), self.levels(each), self.ends(each), self.change(each),
             each.is_clear)
            for each in self.effects
        ]  # fmt: skip
        notes = [*self.notes(), *assuming_briefly(self._fixed_settings)]
        axes = axes_or_new(ax, rows_size([bar[0] for bar in bars], notes))
        return plot_tornado(axes, bars, self.finding(), self._noun, notes, self.quantity)

    def memo(self, path: str | Path | None = None) -> Path:
        """Write a one-page Word memo of this answer, as `Results.memo` does.

        Parameters
        ----------
        path : str or Path, optional
            The file to write or replace. The default is ``memo.docx`` or, if that exists, ``memo-2.docx`` and so on.

        Returns
        -------
        pathlib.Path
            The path of the file.
        """
        from analysis.memo import write_memo
        from analysis.reproduction import Reproduction

        assert self._source is not None
        reproduction = Reproduction.of_folder(self._source())
        reproduction.remark = (
            f"The command writes this table to {NAME}.csv (point {self.point}, quantity {self.quantity})."
        )
        return write_memo(path, self.answer(), self.plot, reproduction)

    def figure_files(self) -> dict[str, bytes]:
        """Render the chart, and return its SVG, PNG and PDF files by name."""
        from matplotlib.figure import Figure

        from analysis.figures.beliefs import rows_size
        from analysis.figures.frame import house_style, rendered

        with house_style():
            size = rows_size(
                [*map(self.label, self.effects)], [*self.notes(), *assuming_briefly(self._fixed_settings)]
            )
            figure = Figure(size, layout="constrained")
            self.plot(figure.subplots())
            return rendered(figure, NAME, capital(self.finding()), " ".join(self.sentences()))

    @property
    def settings(self) -> str:
        """The study's settings and the ranges, in words."""
        return describe_setup({**self.wording.study.settings, **self.ranges}, self.wording.study.scenario)

    @property
    def _fixed_settings(self) -> str:
        study = self.wording.study
        fixed = {
            key: x
            for key, x in study.settings.items()
            if key not in self.ranges or key.startswith("schedule.")
        }
        return describe_setup(fixed, study.scenario)

    @property
    def _runs(self) -> int:
        return len(self.wording.table.points[self.point].arms[OWN])

    @property
    def _noun(self) -> str:
        others = {"contribution": f"the {CONTRIBUTION}", "war_risk": "the yearly risk of direct war"}
        return others.get(self.quantity, self.wording.survival_name)

    def _rivals(self) -> list[RangeEffect]:
        first, *others = self.effects
        return [other for other in others if not first.exceeds(other)]

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if len(self.ranges) > MOST_RANGES:
            return f"at most {MOST_RANGES} ranges can be ranked"
        if not self.effects:
            return f"at least {FEWEST_RUNS} runs are needed to tell which range matters"
        place = self.wording.at(self.point)
        if "framework" not in self.wording.table.parameters:
            place = f"under {self.wording.subject(self.point)} ({place})"
        subject, (first, *others) = f"{self._noun} {place}", self.effects
        if not others:
            verb = "depends" if first.is_clear else "does not clearly depend"
            return f"{subject} {verb} on {setting_name(first.key)}"
        if first.is_clear and not self._rivals():
            return f"{subject} depends most on {setting_name(first.key)}"
        if first.is_clear and others[0].is_clear and [each.key for each in self._rivals()] == [others[0].key]:
            both = f"{setting_name(first.key)} and {setting_name(others[0].key)}"
            return f"{subject} depends {'most on' if others[1:] else 'on both'} {both}; these runs cannot rank the two"
        return f"these runs cannot tell which range matters most for {subject}"

    def sentences(self) -> list[str]:
        """Return the finding, and the two largest changes that exceed Monte Carlo error."""
        finding = self.finding()
        opening = "In the model" + " and over the given ranges" * (len(self.effects) > 1)
        sentences = [f"{capital(finding)}." if finding.startswith("these") else f"{opening}, {finding}."]
        for each in [each for each in self.effects if each.is_clear][:2]:
            (start, end), (low, high) = self.levels(each), self.ends(each)
            verb = "rises" if each.change.value > 0 else "falls"
            move = f"stays near {start}" if start == end else f"{verb} from {start} to {end}"
            move += " percentage points" * (self.quantity == "contribution")
            subject = (
                "It" if sentences[1:] else "Survival" if self.quantity == "survival" else capital(self._noun)
            )
            sentences.append(f"{subject} {move} as {setting_name(each.key)} goes from {low} to {high}.")
        if unclear := [setting_name(each.key) for each in self.effects if not each.is_clear]:
            which = f"each {'other ' * bool(sentences[1:])}range" if unclear[1:] else unclear[0]
            sentences.append(f"The effect of {which} is within Monte Carlo error.")
        return sentences[:3]

    def notes(self) -> list[str]:
        """Return the notes on the method, and the caveats of the frameworks."""
        return [
            f"Values: {self._noun}, fitted to {self._runs:,} runs (seed {self.wording.study.seed}) and averaged over "
            "all else that is uncertain.",
            "Brackets: simultaneous 95% Monte Carlo intervals. A change whose interval includes 0 may be noise.",
            *self.wording.study.caveats(),
        ]

    def label(self, effect: RangeEffect) -> str:
        """Return the setting of a range in words."""
        return setting_name(effect.key).removeprefix("the ")

    def ends(self, effect: RangeEffect) -> list[str]:
        """Return both ends of a range with their unit."""
        return [value_words(effect.key, end) for end in ends_of(self.ranges[effect.key]) or ()]

    def levels(self, effect: RangeEffect) -> tuple[str, str]:
        """Return the quantity at both ends of a range as text."""
        style = format_points if self.quantity == "contribution" else format_percent
        return told_apart(effect.at_low, effect.at_high, int(self.quantity == "war_risk"), style)

    def change(self, effect: RangeEffect) -> str:
        """Return the change over a range, with its interval, in percentage points."""
        change, digits = effect.change, 1 + (self.quantity == "war_risk")
        interval = between(change.low, change.high, digits, BARE, format_points) if change.error else ""
        return format_points(change.value, digits, signed=True) + f" ({interval})" * bool(interval)


def ranged_points(wording: StudyAnswer) -> Mapping[int, dict[str, str]]:
    """Return the ranges of each completed design point that has some."""
    return {point: ranges for point, ranges in wording.ranges.items() if point in wording.table.points}


def _quantities(wording: StudyAnswer, point: int) -> list[str]:
    at = wording.table.points[point]
    has_contribution = UKRAINE_ALONE in at.arms and at.framework not in WITHOUT_RESPONSE
    return [name for name in MAIN if name != "contribution" or has_contribution]


def main_ranking(wording: StudyAnswer) -> RangeResults | None:
    """Return the ranking for survival that a study shows, or None if it has no ranges or they cannot be ranked."""
    ranking = RangeResults(wording) if ranged_points(wording) else None
    return ranking if ranking and ranking.effects else None


def ranges_table(wording: StudyAnswer) -> pd.DataFrame:
    """Return `RangeResults.summary` for every design point and quantity, for ``ranges.csv`` and JSON."""
    places = factors(wording.study, wording.table) if wording.ranges else {}
    rows = []
    for point in ranged_points(wording):
        place = {
            f"{key}_value" if key in ("setting", *COLUMNS) else key: x for key, x in places[point].items()
        }
        for quantity in _quantities(wording, point):
            records = RangeResults(wording, quantity, point).summary().reset_index().to_dict("records")
            rows += [{"point": point, **place, "quantity": quantity} | record for record in records]
    return pd.DataFrame(rows)
