"""Say which of the user's ranges matters most."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.advice import advice_notes
from analysis.answers.answer import Answer
from analysis.answers.asking.experiment import Experiment
from analysis.answers.cases import Cases
from analysis.answers.exports.number_rows import NumberRow
from analysis.answers.exports.tidy import MAIN, factors, selections
from analysis.answers.reproduction import Reproduction
from analysis.answers.result import EstimateRow, Result
from analysis.answers.study_notes import StudyNotes
from analysis.answers.without_effect import as_simulated
from analysis.estimation.estimate_table import CONTRIBUTION, OWN, UKRAINE_ALONE, NotRecorded
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantities import UNMEANT, WAR
from analysis.estimation.range_effects import FEWEST_RUNS, MOST_RANGES, RangeEffect, range_effects
from analysis.estimation.verdicts import SmallAmount, Verdict, is_change, verdict_of
from analysis.estimation.vocabulary import Measure
from analysis.figures.case_rows import Case, End
from analysis.figures.colours import GREY, Colour
from analysis.storage.results_folder import ResultsFolder
from analysis.wording import phrases
from analysis.wording.assumptions import assuming_briefly
from analysis.wording.notes import GOOD_FAITH, NO_FORECAST, Note, definitions, quantity_notes
from analysis.wording.phrases import capital
from analysis.wording.setting_words import describe_setup, setting_label, setting_name, value_words
from environment.errors import BadInput
from environment.support.formatting import BARE, between, format_percent, told_apart
from environment.support.plain_values import whole_number
from experiments.settings.plain_names import expanded
from experiments.settings.ranges import ends_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.figures.axes import ChartAxes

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
    wording : StudyNotes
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
    >>> ranking.answer().sentences
    ['At least 400 runs are needed to tell which range matters.']
    """

    file_stem = NAME

    def __init__(
        self,
        wording: StudyNotes,
        quantity: str = "survival",
        point: int | None = None,
        source: Callable[[], ResultsFolder] | None = None,
        baseline: str = "",
    ) -> None:
        facts = wording  # the keyword has its released name
        ranged, study = ranged_points(facts), facts.study
        if not ranged:
            raise BadInput(
                "settings", study.settings, "at least one range, such as reliability=between(0.15, 0.6)"
            )
        if point is None:
            point = facts.named if facts.axis and facts.named in ranged else min(ranged)
        self.point = whole_number("point", point)
        if self.point not in ranged:
            raise BadInput(
                "point", point, f"a design point with a range, from {min(ranged)} to {max(ranged)}"
            )
        self.measure = Measure.of(facts.table, quantity, baseline)
        if reason := self.measure.why_unknown(facts.table, self.point):
            raise BadInput("quantity", quantity, f"a quantity that these runs allow; {reason}")
        self.facts, self.quantity, self.ranges = facts, quantity, ranged[self.point]
        self._source = source

    @cached_property
    def effects(self) -> list[RangeEffect]:
        """The effect of each range, the largest first; empty if the ranges cannot be ranked."""
        from experiments.settings.scenario import may_affect_ukraine_alone

        table, study = self.facts.table, self.facts.study
        key, baseline, arm = self.measure.selection
        arms = table.recorded(key, self.point, baseline, arm)
        with suppress(NotRecorded):  # Ukraine alone only reduces the noise
            arms |= table.recorded(key, self.point, UKRAINE_ALONE, arm)
        return range_effects(
            arms,
            self.measure.estimand,
            [*self.ranges],
            [*filter(may_affect_ukraine_alone, self.ranges)],
            study.seed or 0,
            study.model_version(),
            baseline,
            arm,
        )

    def answer(self) -> Answer:
        """Return the finding, a table with one row per range, and its notes."""
        question = "Which of the uncertain assumptions matters most?"
        if not self.effects:
            return Answer(question, [f"{capital(self.finding())}."], settings=self.settings)
        heads = [
            "assumption (90% range)",
            "at its\nlow end",
            "at its\nhigh end",
            self._change_head,
        ]
        rows = [
            [f"{self.label(each)} ({' to '.join(self.ends(each))})", *self.levels(each), self.change(each)]
            for each in self.effects
        ]
        settings = self.facts.study.settings_at(self.facts.study.grid()[self.point])[1]
        has_good_faith = not expanded(settings).get(UNMEANT, (self.facts.defaults or {}).get(UNMEANT))
        notes = [*self.notes(), *self.facts.limit_notes, GOOD_FAITH if has_good_faith else "", NO_FORECAST]
        notes += self._advice()
        return Answer(question, self.sentences(), heads, rows, notes, self.settings, numbers=self.numbers)

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the quantity at both ends of each range, and the change between them."""
        for effect in self.effects:
            low, high = (f"{self.label(effect)}: {end}" for end in self.ends(effect))
            yield NumberRow.level({"end_of_range": low}, self.measure, Estimate(effect.at_low))
            yield NumberRow.level({"end_of_range": high}, self.measure, Estimate(effect.at_high))
            yield NumberRow.change({"end_of_range": high}, self.measure, effect.change, low)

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
        rows = [
            (
                *(ends_of(self.ranges[each.key]) or ()),
                each.at_low,
                each.at_high,
                *each.change.columns("change").values(),
                each.change.error,
                each.is_clear,
            )
            for each in self.effects
        ]
        return pd.DataFrame(rows, pd.Index([each.key for each in self.effects], name="setting"), [*COLUMNS])

    def plot(self, ax: Axes | None = None) -> ChartAxes:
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
        from analysis.figures.case_chart import plot_cases

        cases, notes = [*self.cases.cases.values()], [*self.notes(), *assuming_briefly(self._fixed_settings)]
        name, kind = self._noun.removeprefix("the "), self.measure.kind
        label = {"share": name, "change": f"{name}, percentage points", "amount": self.measure.axis}[kind]
        heads = [capital(self._change_head)]
        return plot_cases(ax, cases, self.finding(), label, notes, heads, kind, bounds=self.measure.bounds)

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the quantity at both ends of each range, and its change. Only the change has an error."""
        for effect in self.effects:
            ends = ends_of(self.ranges[effect.key])
            assert ends is not None
            low_end, high_end = ends
            place = {"setting": effect.key, "low_end": low_end, "high_end": high_end}
            stages = {
                "at_low": Estimate(effect.at_low),
                "at_high": Estimate(effect.at_high),
                "change": effect.change,
            }
            for case, estimate in stages.items():
                yield EstimateRow({**place, "case": case}, self.quantity, estimate)

    def _reproduction(self) -> Reproduction:
        assert self._source is not None
        reproduction = Reproduction.of_folder(self._source())
        if self.quantity in MAIN:
            where = f"{NAME}.csv (point {self.point}, quantity {self.quantity})"
            reproduction.remark = f"The command writes this table to {where}."
        else:
            call = f"ceasefire.Results(FOLDER).what_matters({self.quantity!r}, {self.point})"
            reproduction.remark = f"{call} then gives this table."
        return reproduction

    @property
    def wording(self) -> StudyNotes:
        """The `facts` of the study, under their released name."""
        return self.facts

    @cached_property
    def cases(self) -> Cases[int]:
        """The ranges by their place in `effects`, compared by the size of their change."""
        return Cases(
            dict(enumerate(map(self._case, self.effects))),
            self._between_effects,
            order="largest",
            small=self._small,
        )

    @cached_property
    def _small(self) -> SmallAmount:
        """What is small for a change over any of the ranges."""
        _, baseline, arm = self.measure.selection
        level = self.facts.table.get(self.measure.quantity.key, self.point, arm=baseline or arm)
        return self.measure.small_amount(level.value)

    def _is_change(self, effect: RangeEffect) -> bool:
        return is_change(effect.change, self._small)

    def _advice(self) -> list[Note]:
        """Return a note on how to decide the largest change or else its lead, in a list that may be empty."""
        difference = self.effects[0].change
        if self._is_change(self.effects[0]) and self.cases.rivals:
            difference = self.cases.lead(0, self.cases.rivals[0])
        return advice_notes(Experiment.of(self.facts), difference, self._small, self.measure)

    def _between_effects(self, first: int, second: int) -> Estimate:
        return self.effects[first].minus(self.effects[second])

    def _case(self, effect: RangeEffect) -> Case:
        (at_low, at_high), (low_end, high_end) = self.levels(effect), self.ends(effect)
        colour = Colour.HARM if self.measure.selection.key == WAR else Colour.PLAN
        return Case(
            self.label(effect),
            effect.change,
            beside=[self.change(effect)],
            colour=colour if self._is_change(effect) else GREY,
            hollow=verdict_of(effect.change, self._small) is Verdict.UNDECIDED,
            arrow=(
                End(effect.at_low, at_low, f"at {low_end}"),
                End(effect.at_high, at_high, f"at {high_end}"),
            ),
        )

    @property
    def settings(self) -> str:
        """The study's settings and the ranges, in words."""
        return describe_setup(
            {**as_simulated(self.facts.study).settings, **self.ranges}, self.facts.study.scenario
        )

    @property
    def _fixed_settings(self) -> str:
        study = self.facts.study
        fixed = {
            key: x
            for key, x in as_simulated(study).settings.items()
            if key not in self.ranges or key.startswith("schedule.")
        }
        return describe_setup(fixed, study.scenario)

    @property
    def _runs(self) -> int:
        return len(self.facts.table.points[self.point].arms[OWN])

    @property
    def _noun(self) -> str:
        is_contribution = self.measure.selection == (self.facts.table.survival, UKRAINE_ALONE, OWN)
        return f"the {CONTRIBUTION}" if is_contribution else self.measure.noun

    @property
    def _is_survival(self) -> bool:
        return self.measure.selection == (self.facts.table.survival, "", OWN)

    @property
    def _change_head(self) -> str:
        return "change" if self.measure.kind == "amount" else "change,\npercentage points"

    @cached_property
    def _digits(self) -> int:
        """The decimals of the quantity at the ends of the ranges. A change has one more."""
        if self.measure.kind != "amount":
            return min(self.measure.quantity.digits, 1) if self.measure.quantity.percent else 0
        levels = [level for each in self.effects for level in (each.at_low, each.at_high)]
        return max(self.measure.digits(levels) - 1, 0)

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if len(self.ranges) > MOST_RANGES:
            return f"at most {MOST_RANGES} ranges can be ranked"
        if not self.effects:
            return f"at least {FEWEST_RUNS} runs are needed to tell which range matters"
        place = self.facts.at(self.point)
        if "framework" not in self.facts.table.parameters:
            place = f"under {self.facts.subject(self.point)} ({place})"
        subject = self._noun if self.measure.selection.arm else f"{self._noun} {place}"
        first, *others = self.effects
        if not others and self._is_change(first):
            return f"{subject} depends on {setting_name(first.key)}"
        if not others:
            return f"{phrases.trend(subject, first.change, self._small)} with {setting_name(first.key)}"
        if not any(map(self._is_change, self.effects)):
            changes = [effect.change for effect in self.effects]
            return phrases.none_of(changes, "range", f"changes {subject}", self._small)
        if not self._is_decided:
            return f"these runs cannot tell which range matters most for {subject}"
        if not self.cases.rivals:
            return f"{subject} depends most on {setting_name(first.key)}"
        both = f"{setting_name(first.key)} and {setting_name(others[0].key)}"
        tie = self.cases.tie(0, 1, "the two effects")
        return f"{subject} depends {'most on' if others[1:] else 'on both'} {both}; {tie}"

    @property
    def _is_decided(self) -> bool:
        """Whether there is no rival range, or the runs show one or two that matter most."""
        if len(self.effects) < 2:
            return True
        first, second, *_ = self.effects
        return self._is_change(first) and (
            not self.cases.rivals or (self._is_change(second) and self.cases.rivals == [1])
        )

    def sentences(self) -> list[str]:
        """Return the finding, and the two largest changes that are clear."""
        finding = self.finding()
        opening = "In the model and over the given ranges" if len(self.effects) > 1 else "In the model"
        sentences = [f"{opening}, {finding}." if self._is_decided else f"{capital(finding)}."]
        subject = "Survival" if self._is_survival else capital(self._noun)
        for each in [each for each in self.effects if self._is_change(each)][:2]:
            low, high = self.ends(each)
            sentences.append(
                f"{self._course(subject, each)} as {setting_name(each.key)} goes from {low} to {high}."
            )
            subject = "It"
        rest = [effect for effect in self.effects if not self._is_change(effect)]
        if len(rest) == len(self.effects):  # the finding has the verdict
            return [*sentences, *map(self._levels_sentence, rest[:1])]
        if len(rest) == 1:
            trend = phrases.trend("it", rest[0].change, self._small)
            sentences.append(f"{capital(trend)} over the range of {setting_name(rest[0].key)}.")
        elif rest:
            clause = phrases.none_of(
                [effect.change for effect in rest], "other range", "changes it", self._small
            )
            sentences.append(f"{capital(clause)}.")
        return sentences[:3]

    def _levels_sentence(self, effect: RangeEffect) -> str:
        at_low, at_high = self.levels(effect)
        levels = phrases.both_levels(at_low, at_high, self.measure.unit.removesuffix("%"))
        return f"At the two ends of the range of {setting_name(effect.key)}, the estimates are {levels}."

    def _course(self, subject: str, effect: RangeEffect) -> str:
        """Return a clause on a clear change between the ends of a range."""
        if self._is_survival:
            return phrases.change(subject, effect.at_low, effect.at_high, effect.change)
        start, end = self.levels(effect)
        course = (
            f"stays near {start}"
            if start == end
            else f"{phrases.direction(effect.change)} from {start} to {end}"
        )
        return f"{subject} {course}{self.measure.unit.removesuffix('%')}"

    def notes(self) -> list[str]:
        """Return the notes on the method, and the caveats of the frameworks."""
        return [*self.method_notes(), *quantity_notes(self.measure), *self.facts.caveats]

    def method_notes(self) -> list[Note]:
        """Return the notes on the values and on their intervals."""
        values = self.measure.axis if self.measure.kind == "amount" else self._noun
        return definitions(
            [
                f"Values: {values}, fitted to {self._runs:,} runs (seed {self.facts.study.seed}) and averaged over "
                "all else that is uncertain.",
                "Brackets: simultaneous 95% Monte Carlo intervals.",
            ]
        )

    def label(self, effect: RangeEffect) -> str:
        """Return the setting of a range in words."""
        return setting_label(effect.key)

    def ends(self, effect: RangeEffect) -> list[str]:
        """Return both ends of a range with their unit."""
        return [value_words(effect.key, end) for end in ends_of(self.ranges[effect.key]) or ()]

    def levels(self, effect: RangeEffect) -> tuple[str, str]:
        """Return the quantity at both ends of a range as text."""
        style = format_percent if self.measure.kind == "share" else self.measure.number
        return told_apart(effect.at_low, effect.at_high, self._digits, style)

    def change(self, effect: RangeEffect) -> str:
        """Return the change over a range with its interval; for a share, in percentage points."""
        change, digits = effect.change, self._digits + 1
        size = self.measure.number(change.value, digits, signed=True)
        interval = between(change.low, change.high, digits, BARE, self.measure.number) if change.error else ""
        return f"{size} ({interval})" if interval else size


def ranged_points(facts: StudyNotes) -> Mapping[int, dict[str, str]]:
    """Return the ranges of each completed design point that has some."""
    return {point: ranges for point, ranges in facts.ranges.items() if point in facts.table.points}


def _quantities(facts: StudyNotes, point: int) -> list[str]:
    chosen = selections(MAIN, facts.table.survival)
    return [name for name, selection in chosen.items() if selection.estimate(facts.table, point).is_known]


def main_ranking(facts: StudyNotes) -> RangeResults | None:
    """Return the ranking for survival that a study shows, or None if it has no ranges or they cannot be ranked."""
    ranking = RangeResults(facts) if ranged_points(facts) else None
    return ranking if ranking and ranking.effects else None


def ranges_table(facts: StudyNotes) -> pd.DataFrame:
    """Return `RangeResults.summary` for every design point and quantity, for ``ranges.csv`` and JSON."""
    places = factors(facts.study, facts.table) if facts.ranges else {}
    rows = []
    for point in ranged_points(facts):
        place = {
            f"{key}_value" if key in ("setting", *COLUMNS) else key: x for key, x in places[point].items()
        }
        for quantity in _quantities(facts, point):
            records = RangeResults(facts, quantity, point).summary().reset_index().to_dict("records")
            rows += [{"point": point, **place, "quantity": quantity} | record for record in records]
    return pd.DataFrame(rows)
