"""The table of an exhibit: each case with its level, its difference from one reference row, and other outcomes."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import Enum
from functools import cached_property
from typing import NamedTuple

from analysis.answers.case_table import TableCase
from analysis.charts.case_rows import REFERENCE, Case, Differences, Scale
from analysis.charts.colours import BLACK, GREY
from analysis.estimation.reported import NOTHING, Estimate
from analysis.estimation.verdicts import Difference, Verdict
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import monte_carlo
from environment.support.formatting import MISSING, filled

SAME, UNCLEAR = "about the same", "unclear"
VERDICT_WORDS = {Verdict.SMALL: SAME, Verdict.UNDECIDED: UNCLEAR}
CASE_LETTERS, HEAD_LETTERS = 28, 14
"""The widths at which the heading of the cases, and any other heading, wrap."""


class Bracket(Enum):
    """The kind of interval that follows every difference in a table, by the words in its heading."""

    RANGE = "90% range"
    NOISE = "95% interval"
    NONE = ""


OMISSIONS = {
    Bracket.RANGE: "The ranges hold most assumptions fixed.",
    Bracket.NOISE: "The intervals cover only simulation noise.",
}


class Row(NamedTuple):
    """A case with its `level`, which is NaN if it has none, and its `difference`, which is None for the reference.

    `is_baseline` marks Ukraine alone and monitoring only. The `case` of a
    design gives a chart the interval of the level.
    """

    label: str
    level: float
    difference: Difference | None
    is_baseline: bool = False
    case: TableCase | None = None


class Column(NamedTuple):
    """A further column, with a formatted cell for each row."""

    head: str
    cells: Sequence[str]

    @classmethod
    def of_levels(cls, head: str, unit: str, levels: Sequence[float]) -> Column:
        """Return a column with the levels of another outcome."""
        numbers = NumberFormat.of(unit, levels)
        return cls(head, [numbers.level(level) for level in levels])


@dataclass(frozen=True, kw_only=True)
class ExhibitTable:
    """Plain estimates, from which the headings and the cells follow.

    Parameters
    ----------
    case_head, level_head
        The headings of the first two columns. Without the second, the table has no levels.
    numbers
        The format of the levels, which the result lines share.
    cases
        The rows.
    further
        The columns after the differences: at most two, or three for talks.
    leading
        Any columns before the levels, which only talks have.
    has_ranges
        Whether the runs have enough parameter sets for 90% ranges.
    difference_head
        The heading of the differences, if they are not in the unit of the levels.
    only_level
        The level of a table that has no differences. Its interval takes their place.
    """

    case_head: str
    level_head: str
    numbers: NumberFormat
    cases: Sequence[Row]
    further: Sequence[Column] = ()
    leading: Sequence[Column] = ()
    has_ranges: bool = True
    difference_head: str = ""
    only_level: Estimate | None = None

    @cached_property
    def _differences(self) -> list[Difference]:
        return [row.difference for row in self.cases if row.difference and row.difference.estimate.is_known]

    @cached_property
    def bracket(self) -> Bracket:
        """The 90% range if a row has one and so has every clear difference; otherwise simulation noise."""
        if level := self.only_level:
            if self.has_ranges and level.p05 < level.p95:
                return Bracket.RANGE
            return Bracket.NOISE if level.low < level.high else Bracket.NONE
        all_clear_have_range = all(_has_range(each) for each in self._differences if each.is_change)
        if self.has_ranges and any(map(_has_range, self._differences)) and all_clear_have_range:
            return Bracket.RANGE
        if any(each.estimate.low < each.estimate.high for each in self._differences):
            return Bracket.NOISE
        return Bracket.NONE

    @property
    def noise_note(self) -> str:
        """The simulation noise of the cases, if only the baselines have a 90% range; otherwise empty."""
        differences = [row.difference for row in self.cases if row.difference and not row.is_baseline]
        noisy = [each.estimate for each in differences if each.estimate.low < each.estimate.high]
        if self.bracket is not Bracket.RANGE or not noisy or any(map(_has_range, differences)):
            return ""
        numbers = self.difference_numbers
        span = numbers.span(min(each.low for each in noisy), max(each.high for each in noisy))
        unit = " points" if numbers.is_in_points else ""
        if len(noisy) == 1:
            return f"One difference has no 90% range. Its 95% interval of simulation noise is {span}{unit}."
        return (
            "The differences between the cases have no 90% range. "
            f"Their 95% intervals of simulation noise lie within {span}{unit}."
        )

    @cached_property
    def difference_numbers(self) -> NumberFormat:
        """The format of the differences, in which none that is clear reads as zero, and no interval has no width."""
        clear = [each.estimate for each in self._differences if each.is_change]
        from_zero = [(0.0, estimate.value) for estimate in clear]
        ends = [estimate.bounds(self.bracket is Bracket.RANGE) for estimate in clear]
        shown = (
            each.estimate.bounds(self.bracket is Bracket.RANGE)
            for each in self._differences
            if each.verdict is Verdict.UNDECIDED
        )
        numbers = self.numbers.telling_apart(
            [*from_zero, *ends, *(pair for pair in shown if pair[0] < pair[1])]
        )
        inner_ends = [min(abs(low), abs(high)) for low, high in ends] if self.bracket is Bracket.NOISE else []
        if any(
            numbers.number(end) == numbers.number(0) for end in inner_ends
        ):  # it would seem to include zero
            return numbers._replace(digits=numbers.digits + 1)
        return numbers

    @property
    def heads(self) -> list[str]:
        """The headings, with line breaks."""
        heads = [
            filled(self.case_head, CASE_LETTERS),
            *(filled(each.head, HEAD_LETTERS) for each in self.leading),
        ]
        if self.level_head:
            head = filled(self.level_head, HEAD_LETTERS)
            has_bracket = self.only_level and self.bracket is not Bracket.NONE
            heads.append(f"{head}\n({self.bracket.value})" if has_bracket else head)
        if self._differences:
            heads.append(self._difference_head)
        return [*heads, *(filled(column.head, HEAD_LETTERS) for column in self.further)]

    @property
    def _difference_head(self) -> str:
        name = self.difference_head or ("difference, points" if self.numbers.is_in_points else "difference")
        return name if self.bracket is Bracket.NONE else f"{name}\n({self.bracket.value})"

    @cached_property
    def plotted(self) -> Differences:
        """The differences as a chart draws them, with a row for each case; without rows if there are none."""
        if not self._differences:
            return Differences()
        cases = [self._plotted_case(row) for row in self.cases]
        notes = [OMISSIONS.get(self.bracket, "There are too few runs for intervals.")]
        if self.bracket is Bracket.NOISE:
            intervals = monte_carlo(*(each.estimate for each in self._differences))
            notes = [f"Differences have {intervals}s (simulation noise only)."]
        notes += filter(None, [self.noise_note])
        if any(case.hollow for case in cases):
            notes.append(f"A hollow point is {UNCLEAR}.")
        scale: Scale = "change" if self.numbers.is_in_points else "amount"
        return Differences(cases, self._difference_head.replace("\n", " "), self.case_head, scale, notes)

    def _plotted_case(self, row: Row) -> Case:
        difference = row.difference or Difference(NOTHING)
        cell = self.difference_cell(row.difference).removesuffix(f", {UNCLEAR}").removesuffix(f", {SAME}")
        return Case(
            row.label,
            difference.estimate,
            interval=difference.estimate.bounds(self.bracket is Bracket.RANGE),
            text="" if cell == MISSING else cell,
            colour=BLACK if difference.is_change else GREY,
            hollow=difference.estimate.is_known and difference.verdict is Verdict.UNDECIDED,
        )

    @property
    def rows(self) -> list[list[str]]:
        """The cells of each row."""
        rows = []
        for position, row in enumerate(self.cases):
            cells = [row.label, *(column.cells[position] for column in self.leading)]
            if self.level_head:
                cells.append(self.level_cell(row))
            if self._differences:
                cells.append(self.difference_cell(row.difference))
            rows.append([*cells, *(column.cells[position] for column in self.further)])
        return rows

    def level_cell(self, row: Row) -> str:
        """Return the level of a row, with its interval if it is the `only_level`."""
        level = self.numbers.level(row.level)
        if not self.only_level or self.bracket is Bracket.NONE or math.isnan(row.level):
            return level
        return f"{level} ({self.numbers.span(*self.only_level.bounds(self.bracket is Bracket.RANGE))})"

    def difference_cell(self, difference: Difference | None, names_points: bool = False) -> str:
        """Return a difference with its bracket, and with a word if it is not clear."""
        if difference is None:
            return REFERENCE
        estimate, word = difference.estimate, VERDICT_WORDS.get(difference.verdict)
        if not estimate.is_known:
            return MISSING
        if estimate.value == 0 and word == SAME:
            return SAME
        numbers = self.difference_numbers
        has_unit = names_points and numbers.is_in_points
        cell = numbers.difference_with_unit(estimate.value) if has_unit else numbers.signed(estimate.value)
        low, high = estimate.bounds(self.bracket is Bracket.RANGE)
        if low < high and math.isfinite(high - low):
            cell = f"{cell} ({numbers.span(low, high)})"
        return f"{cell}, {word}" if word else cell

    def source(self, subject: str, size: str, varies_all: bool = False) -> str:
        """Return the line "Source" for a `subject` ("the plan", or empty) and a `size` ("2,000 runs, seed 1")."""
        simulation = f"Simulation of {subject}" if subject else "Simulation"
        sentences = [f"{simulation} ({size}), not a forecast."]
        if varies_all and self.bracket is Bracket.RANGE:
            sentences.append("The ranges are over all assumptions.")
        elif self.bracket in OMISSIONS:
            sentences.append(OMISSIONS[self.bracket])
        if self._differences and self.level_head:
            sentences.append("Differences are taken before rounding.")
        return " ".join(sentences)


class StackedTable:
    """The tables of several quantities, one below the other. Each has its own reference row."""

    def __init__(self, tables: Sequence[ExhibitTable]) -> None:
        has_ranges = not any(table.bracket is Bracket.NOISE for table in tables)
        self.tables = [replace(table, has_ranges=has_ranges and table.has_ranges) for table in tables]
        self._leading = next(
            (table for table in self.tables if table.bracket is not Bracket.NONE), self.tables[0]
        )
        self.bracket = self._leading.bracket
        self.has_ranges = any(table.has_ranges for table in tables)
        self.cases = [row for table in self.tables for row in table.cases]

    @property
    def heads(self) -> list[str]:
        """The headings, with line breaks."""
        difference = "difference" if self.bracket is Bracket.NONE else f"difference\n({self.bracket.value})"
        return ["quantity", filled(self._leading.case_head, CASE_LETTERS), "level", difference]

    @property
    def rows(self) -> list[list[str]]:
        """The cells of each row. The first row of a quantity names it."""
        rows = []
        for table in self.tables:
            for position, row in enumerate(table.cases):
                quantity = table.level_head if position == 0 else ""
                difference = (
                    MISSING if table.only_level else table.difference_cell(row.difference, names_points=True)
                )
                rows.append([quantity, row.label, table.level_cell(row), difference])
        return rows

    def source(self, subject: str, size: str, varies_all: bool = False) -> str:
        """Return the line "Source"; see `ExhibitTable.source`."""
        return self._leading.source(subject, size, varies_all)


def _has_range(difference: Difference) -> bool:
    return difference.estimate.p05 < difference.estimate.p95
