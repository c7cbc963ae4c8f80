"""Say which of the user's ranges matters most."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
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
from analysis.estimation.quantities import WAR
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
MOST_DESCRIBED = 2
"""The largest number of ranges whose change gets a sentence of its own."""
MOST_SENTENCES = 3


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
        ranges_by_point = ranged_points(facts)
        if not ranges_by_point:
            raise BadInput(
                "settings", facts.study.settings, "at least one range, such as reliability=between(0.15, 0.6)"
            )
        if point is None:
            point = facts.named if facts.axis and facts.named in ranges_by_point else min(ranges_by_point)
        self.point = whole_number("point", point)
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
        rows = [self._table_row(effect) for effect in self.effects]
        good_faith_note = "" if self.facts.given_bad_faith[self.point] else GOOD_FAITH
        notes = [*self.notes(), *self.facts.limit_notes, good_faith_note, NO_FORECAST]
        notes += self._advice()
        return Answer(
            question,
            sentences=self.sentences(),
            heads=heads,
            rows=rows,
            notes=notes,
            settings=self.settings,
            numbers=self.numbers,
        )

    def _table_row(self, effect: RangeEffect) -> list[str]:
        span = " to ".join(self.ends(effect))
        at_low, at_high = self.levels(effect)
        return [f"{setting_label(effect.key)} ({span})", at_low, at_high, self.change(effect)]

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the quantity at both ends of each range, and the change between them."""
        for effect in sorted(self.effects, key=lambda effect: effect.key):
            low, high = (f"{setting_label(effect.key)}: {end}" for end in self.ends(effect))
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
        rows = []
        for effect in self.effects:
            levels = effect.at_low, effect.at_high
            change = effect.change.columns("change").values()
            rows.append((*self.end_values(effect), *levels, *change, effect.change.error, effect.is_clear))
        index = pd.Index([effect.key for effect in self.effects], name="setting")
        return pd.DataFrame(rows, index=index, columns=list(COLUMNS))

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
        '30-day survival of the cease-fire'
        """
        from analysis.figures.case_chart import plot_cases

        cases = list(self.cases.cases.values())
        notes = [*self.notes(), *assuming_briefly(self._fixed_settings)]
        measure = self.measure.for_chart
        name = (measure.noun if measure.is_survival else self._noun).removeprefix("the ")
        axis_labels = {"share": name, "change": f"{name}, percentage points", "amount": self.measure.axis}
        return plot_cases(
            ax,
            cases,
            finding=self.finding(),
            axis_label=axis_labels[self.measure.kind],
            notes=notes,
            heads=[capital(self._change_head)],
            scale=self.measure.kind,
            bounds=self.measure.bounds,
            includes_zero=measure.starts_at_zero,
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

    @property
    def wording(self) -> StudyNotes:
        """The `facts` of the study, under their released name."""
        return self.facts

    @cached_property
    def cases(self) -> Cases[int]:
        """The ranges by their place in `effects`, compared by the size of their change."""
        return Cases(
            cases={rank: self._case(effect) for rank, effect in enumerate(self.effects)},
            difference=self._between_effects,
            order="largest",
            small=self._small,
        )

    @cached_property
    def _small(self) -> SmallAmount:
        """The size below which a change over a range counts as small."""
        _, baseline, arm = self.measure.selection
        level = self.facts.table.get(self.measure.quantity.key, self.point, arm=baseline or arm)
        return self.measure.small_amount(level.value)

    def _is_change(self, effect: RangeEffect) -> bool:
        return is_change(effect.change, self._small)

    def _advice(self) -> list[Note]:
        """Return any advice on the runs needed to decide the largest change or, if it is clear, whether it leads."""
        difference = self.effects[0].change
        if self._is_change(self.effects[0]) and self.cases.rivals:
            difference = self.cases.lead(0, self.cases.rivals[0])
        return advice_notes(Experiment.of(self.facts), difference, self._small, self.measure)

    def _between_effects(self, first: int, second: int) -> Estimate:
        return self.effects[first].minus(self.effects[second])

    def _case(self, effect: RangeEffect) -> Case:
        at_low, at_high = self.levels(effect)
        low_end, high_end = self.ends(effect)
        colour = Colour.HARM if self.measure.selection.key == WAR else Colour.PLAN
        return Case(
            setting_label(effect.key),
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
        study = self.facts.study
        settings = {**as_simulated(study).settings, **self.ranges}
        return describe_setup(settings, study.scenario)

    @property
    def _fixed_settings(self) -> str:
        study = self.facts.study
        fixed = {
            key: value
            for key, value in as_simulated(study).settings.items()
            if key not in self.ranges or key.startswith("schedule.")
        }
        return describe_setup(fixed, study.scenario)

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
        levels: list[float] = []
        for effect in self.effects:
            levels += [effect.at_low, effect.at_high]
        return max(self.measure.digits(levels) - 1, 0)

    def _subject(self) -> str:
        """Return the quantity in words, followed by the design point unless the quantity is a baseline's."""
        point_phrase = self.facts.at(self.point)
        if "framework" not in self.facts.table.parameters:
            point_phrase = f"under {self.facts.subject(self.point)} ({point_phrase})"
        if self.measure.selection.arm:
            return self._noun
        return f"{self._noun} {point_phrase}"

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if len(self.ranges) > MOST_RANGES:
            return f"at most {MOST_RANGES} ranges can be ranked"
        if not self.effects:
            return f"at least {FEWEST_RUNS} runs are needed to tell which range matters"
        subject = self._subject()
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
        if len(others) > 1:
            return f"{subject} depends most on {both}; {tie}"
        return f"{subject} depends on both {both}; {tie}"

    @property
    def _is_decided(self) -> bool:
        """Whether there is no rival range, or the runs show one or two that matter most."""
        if len(self.effects) < 2:
            return True
        first, second, *_ = self.effects
        if not self._is_change(first):
            return False
        if not self.cases.rivals:
            return True
        only_second_is_tied = self.cases.rivals == [1]
        return self._is_change(second) and only_second_is_tied

    def sentences(self) -> list[str]:
        """Return the finding, and the two largest changes that are clear."""
        sentences = [self._finding_sentence()]
        clear_effects = [effect for effect in self.effects if self._is_change(effect)]
        other_effects = [effect for effect in self.effects if not self._is_change(effect)]
        subject = "Survival" if self._is_survival else capital(self._noun)
        for effect in clear_effects[:MOST_DESCRIBED]:
            low, high = self.ends(effect)
            clause = self._change_clause(subject, effect)
            sentences.append(f"{clause} as {setting_name(effect.key)} goes from {low} to {high}.")
            subject = "It"
        if other_effects and clear_effects:
            sentences.append(self._other_ranges_sentence(other_effects))
        elif other_effects:  # the finding already says that no change is clear
            sentences.append(self._levels_sentence(other_effects[0]))
        return sentences[:MOST_SENTENCES]

    def _finding_sentence(self) -> str:
        finding = self.finding()
        if not self._is_decided:
            return f"{capital(finding)}."
        if len(self.effects) > 1:
            return f"In the model and over the given ranges, {finding}."
        return f"In the model, {finding}."

    def _other_ranges_sentence(self, effects: list[RangeEffect]) -> str:
        """Return a sentence on the ranges whose effects are small or undecided."""
        if len(effects) == 1:
            trend = phrases.trend("it", effects[0].change, self._small)
            return f"{capital(trend)} over the range of {setting_name(effects[0].key)}."
        changes = [effect.change for effect in effects]
        clause = phrases.none_of(changes, "other range", "changes it", self._small)
        return f"{capital(clause)}."

    def _levels_sentence(self, effect: RangeEffect) -> str:
        at_low, at_high = self.levels(effect)
        levels = phrases.both_levels(at_low, at_high, self.measure.unit.removesuffix("%"))
        return f"At the two ends of the range of {setting_name(effect.key)}, the estimates are {levels}."

    def _change_clause(self, subject: str, effect: RangeEffect) -> str:
        """Return a clause on a clear change between the ends of a range."""
        if self._is_survival:
            return phrases.change(subject, effect.at_low, effect.at_high, effect.change)
        start, end = self.levels(effect)
        unit = self.measure.unit.removesuffix("%")  # the levels already have any per cent sign
        if start == end:
            return f"{subject} stays near {start}{unit}"
        return f"{subject} {phrases.direction(effect.change)} from {start} to {end}{unit}"

    def notes(self) -> list[str]:
        """Return the notes on the method, and the caveats of the frameworks."""
        return [*self.method_notes(), *quantity_notes(self.measure), *self.facts.caveats]

    def method_notes(self) -> list[Note]:
        """Return the notes on the values and on their intervals."""
        values = self.measure.axis if self.measure.kind == "amount" else self._noun
        runs = len(self.facts.table.points[self.point].arms[OWN])
        return definitions(
            [
                f"Values: {values}, fitted to {runs:,} runs (seed {self.facts.study.seed}) and averaged over "
                "all else that is uncertain.",
                "Brackets: simultaneous 95% Monte Carlo intervals.",
            ]
        )

    def end_values(self, effect: RangeEffect) -> Sequence[float]:
        """Return both ends of a range."""
        return ends_of(self.ranges[effect.key]) or ()

    def ends(self, effect: RangeEffect) -> list[str]:
        """Return both ends of a range with their unit."""
        return [value_words(effect.key, end) for end in self.end_values(effect)]

    def levels(self, effect: RangeEffect) -> tuple[str, str]:
        """Return the quantity at both ends of a range as text."""
        style = format_percent if self.measure.kind == "share" else self.measure.number
        return told_apart(effect.at_low, effect.at_high, self._digits, style)

    def change(self, effect: RangeEffect) -> str:
        """Return the change over a range with its interval; for a share, in percentage points."""
        change = effect.change
        digits = self._digits + 1
        size = self.measure.number(change.value, digits, signed=True)
        if not change.error:
            return size
        interval = between(change.low, change.high, digits, BARE, self.measure.number)
        return f"{size} ({interval})" if interval else size


def ranged_points(facts: StudyNotes) -> Mapping[int, dict[str, str]]:
    """Return the ranges of each completed design point that has some."""
    return {point: ranges for point, ranges in facts.ranges.items() if point in facts.table.points}


def main_ranking(facts: StudyNotes) -> RangeResults | None:
    """Return the ranking for survival that a study shows, or None if it has no ranges or they cannot be ranked."""
    if not ranged_points(facts):
        return None
    ranking = RangeResults(facts)
    return ranking if ranking.effects else None


def _factor_column(key: str) -> str:
    """Return the name of a factor's column, with a suffix if the summary has a column of that name."""
    return f"{key}_value" if key in ("setting", *COLUMNS) else key


def ranges_table(facts: StudyNotes) -> pd.DataFrame:
    """Return `RangeResults.summary` for every design point and quantity."""
    factors_by_point = factors(facts.study, facts.table) if facts.ranges else {}
    rows = []
    for point in ranged_points(facts):
        factor_columns = {_factor_column(key): value for key, value in factors_by_point[point].items()}
        for quantity, selection in selections(MAIN, facts.table.survival).items():
            if not selection.estimate(facts.table, point).is_known:
                continue
            summary = RangeResults(facts, quantity, point).summary()
            case_columns = {"point": point, **factor_columns, "quantity": quantity}
            records = summary.reset_index().to_dict("records")
            rows += [case_columns | record for record in records]
    return pd.DataFrame(rows)
