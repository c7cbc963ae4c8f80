"""Build the exhibit of the user's ranges: a quantity at both ends of each, and the range that matters most."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from analysis.answers.advice import advice_notes
from analysis.answers.asking.experiment import Experiment
from analysis.answers.cases import Cases
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import ExhibitTable, Row
from analysis.answers.patterns import change_line, ranking_line
from analysis.answers.stated_effects import MOST_LINES
from analysis.charts.case_rows import Case
from analysis.estimation.estimate_table import OWN
from analysis.estimation.factorial import Factorial
from analysis.estimation.range_effects import FEWEST_RUNS, MOST_RANGES, RangeEffect
from analysis.estimation.verdicts import Difference
from analysis.wording.notes import Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import capital
from analysis.wording.setting_words import setting_label, setting_name, value_words
from experiments.settings.ranges import ends_of


class RangeExhibit:
    """The parts of the exhibit of the `effects` of some `ranges` on a quantity at one design `point`.

    The effects are in the order of their size. There are none if the ranges cannot be ranked.
    """

    def __init__(
        self,
        experiment: Experiment,
        factorial: Factorial,
        point: int,
        ranges: Mapping[str, str],
        effects: Sequence[RangeEffect],
    ) -> None:
        self._experiment = experiment
        self._factorial = factorial
        self._measure = factorial.measure
        self._point = point
        self._ranges = ranges
        self._effects = effects
        _, baseline, arm = self._measure.selection
        level = experiment.facts.table.get(self._measure.quantity.key, point, arm=baseline or arm)
        self._small = self._measure.small_amount(level.value)

    def difference(self, effect: RangeEffect) -> Difference:
        """Return the change over a range, with the size below which it is small."""
        return Difference(effect.change, self._small)

    def ends(self, effect: RangeEffect) -> tuple[str, str]:
        """Return both ends of a range with their unit."""
        low, high = (value_words(effect.key, end) for end in ends_of(self._ranges[effect.key]) or ())
        return low, high

    @cached_property
    def _sizes(self) -> Cases[int]:
        """The ranges by their place among the effects, compared by the size of their change."""
        return Cases(
            cases={rank: Case(effect.key, effect.change) for rank, effect in enumerate(self._effects)},
            difference=lambda first, second: self._effects[first].minus(self._effects[second]),
            order="largest",
            small=self._small,
        )

    @property
    def leader(self) -> str:
        """The key of the range whose change is clear, and clearly larger than any other; empty if there is none."""
        if self._effects and self.difference(self._effects[0]).is_change and not self._sizes.rivals:
            return self._effects[0].key
        return ""

    @cached_property
    def numbers(self) -> NumberFormat:
        """The format of the levels, which tells apart the two ends of a clear change."""
        levels = [level for effect in self._effects for level in (effect.at_low, effect.at_high)]
        clear = [effect for effect in self._effects if self.difference(effect).is_change]
        return NumberFormat.of(self._measure.unit, levels, [(each.at_low, each.at_high) for each in clear])

    @cached_property
    def _others(self) -> dict[str, str]:
        """The value of each factor of the study at the design point, by its label."""
        layout = self._experiment.layout
        [place] = [place for place, cell in layout.cells.items() if cell.point == self._point]
        return {
            factor.heading: factor.name(level) for factor, level in zip(layout.factors, place, strict=True)
        }

    def _change_line(self, effect: RangeEffect) -> str:
        return change_line(
            setting=setting_name(effect.key),
            values=self.ends(effect),
            quantity=self._measure.noun,
            levels=(effect.at_low, effect.at_high),
            difference=self.difference(effect),
            numbers=self.numbers,
            others=self._others,
        )

    @property
    def results(self) -> list[str]:
        """The line on the leading range, unless there is only one, and those on the largest changes."""
        clear = [effect for effect in self._effects if self.difference(effect).is_change]
        lines = [self._change_line(effect) for effect in clear or self._effects[:1]]
        if len(self._effects) == 1:
            return lines
        leader = self.leader and setting_name(self.leader)
        return [ranking_line(self._measure.noun, leader, self._others), *lines][:MOST_LINES]

    @cached_property
    def table(self) -> ExhibitTable:
        """The table, in which the low end of each range is the reference of its high end."""
        rows = []
        for effect in self._effects:
            low, high = (f"{setting_label(effect.key)}: {end}" for end in self.ends(effect))
            rows += [Row(low, effect.at_low, None), Row(high, effect.at_high, self.difference(effect))]
        return ExhibitTable(
            case_head="end of a range",
            level_head=self._measure.label if self._measure.unit == "%" else self._measure.axis,
            numbers=self.numbers,
            cases=rows,
            has_ranges=False,
        )

    def _notes(self) -> list[Note]:
        """Return why the ranges cannot be ranked, or else how the levels are found and any advice."""
        if len(self._ranges) > MOST_RANGES:
            return [Note(f"At most {MOST_RANGES} ranges can be ranked.", Rank.WARNING)]
        if not self._effects:
            return [
                Note(f"At least {FEWEST_RUNS} runs are needed to tell which range matters.", Rank.WARNING)
            ]
        difference = self._effects[0].change
        if self.difference(self._effects[0]).is_change and self._sizes.rivals:
            difference = self._sizes.lead(0, self._sizes.rivals[0])
        runs = len(self._experiment.facts.table.points[self._point].arms[OWN])
        fit = Note(f"The levels are fitted to {runs:,} runs, and averaged over all else that is uncertain.")
        ends = Note("The ends of a range are its 5th and 95th percentiles.", Rank.DEFINITION)
        return [fit, ends, *advice_notes(self._experiment, difference, self._small, self._measure)]

    def exhibit(self) -> Exhibit:
        """Return the exhibit, without its numbers."""
        exhibit = exhibit_of(
            self._experiment,
            self._factorial,
            question=capital(f"{self._measure.for_chart.noun}, by the given ranges"),
            results=self.results,
            table=self.table,
        )
        if not self._effects:
            exhibit = replace(exhibit, heads=())
        return exhibit.with_notes(self._notes())
