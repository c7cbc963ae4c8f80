"""Build the exhibit of a quantity that is divided into parts: periods, or the values of a field of its events."""

from __future__ import annotations

import math
from collections.abc import Sequence
from functools import cached_property
from itertools import combinations

import numpy as np

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import Column, ExhibitTable, Row
from analysis.answers.patterns import Pattern, change_line, in_brackets, parts_line
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.factorial import Effect, Factorial, Place, evenly_chosen
from analysis.estimation.reported import NOTHING, Estimate
from analysis.estimation.verdicts import Difference
from analysis.wording.notes import ADVICE, Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import capital
from environment.support.formatting import listed

MOST_CASES = 3
"""The cases and baselines that have a column."""
MOST_ROWS = 60
VISIBLE_SHARE = 0.001
"""The share of the largest part from which another is not rounded to zero."""
UNADJUSTED = Note("These are plain counts, without the noise reduction of the usual total.", Rank.DEFINITION)
STATES = Note("Differences between states are assumed, and states are not asked equally often.", Rank.BASIS)


class BreakdownExhibit:
    """The parts of the exhibit of a quantity whose last factor divides it.

    A *case* has a level of each other factor, so the *place* of an estimate is ``(*case, part)``. Parts are compared
    within a case, and never averaged. The first of the `cases` is the main one, which has the table's differences.
    """

    def __init__(self, experiment: Experiment, factorial: Factorial, cases: Sequence[Place]) -> None:
        self._experiment = experiment
        self._factorial = factorial
        self._measure = factorial.measure
        *self._factors, self._by = factorial.layout.factors
        self._main, *self._other_cases = cases[:MOST_CASES]
        self.cases = sorted(cases[:MOST_CASES])
        self.main_name = self.case_name(self._main)

    @cached_property
    def parts(self) -> list[int]:
        """The parts in the order of the rows. Actors are ranked by their value in the main case."""
        if self._by.key != "actor":
            return list(self._by.levels)
        values = {part: self._factorial.known.get((*self._main, part), -math.inf) for part in self._by.levels}
        return sorted(values, key=lambda part: -values[part])

    @cached_property
    def baselines(self) -> dict[str, dict[int, Estimate]]:
        """The estimates by part of each baseline that is the same in all cases, beginning with Ukraine alone."""
        baselines = self._factorial.baselines
        shared = {}
        for arm in sorted(baselines, key=lambda arm: arm != UKRAINE_ALONE):
            first, *others = [
                {part: baselines[arm][*case, part] for part in self.parts} for case in self.cases
            ]
            if all(other == first for other in others):
                shared[arm] = first
        return shared

    def _level(self, case: Place, part: int) -> float:
        return self._factorial.estimates[*case, part].value

    def case_name(self, case: Place) -> str:
        """Return the values of the other factors or, if there are none, the framework."""
        names = [factor.name(level) for factor, level in zip(self._factors, case, strict=True)]
        if len(names) == 1 and self._factors[0].axis:
            return f"at {names[0]}"
        return ", ".join(names) or self._measure.selection.arm or self._experiment.facts.only_subject

    def _values_at(self, case: Place) -> dict[str, str]:
        return {factor.heading: factor.name(level) for factor, level in zip(self._factors, case, strict=True)}

    @cached_property
    def _effect(self) -> Effect | None:
        """In the main case, the change from the first to the last period, or from the lowest to the highest part."""
        effects = (
            effect for effect in self._factorial.effects if tuple(effect.within.values()) == self._main
        )
        return next(effects, None)

    @cached_property
    def _changes(self) -> dict[int, Effect]:
        """The change from the first part that has a value to each other part, in the main case."""
        if not (effect := self._effect):
            return {}
        start, *ends = effect.means
        return {end: self._factorial.between([effect], start, end)[0] for end in ends}

    @cached_property
    def _peak(self) -> int | None:
        """The highest period, if its interval lies above both ends, or it has none and is twice as high."""
        effect = self._effect
        if not (effect and self._by.axis):
            return None
        highest = max(effect.means, key=lambda period: effect.means[period])
        peak = self._factorial.estimates[*self._main, highest]
        lower_bound = peak.value - abs(peak.value) / 2 if math.isnan(peak.low) else peak.low
        return highest if lower_bound > max(effect.levels) else None

    @cached_property
    def _gap(self) -> tuple[Place, Place, Difference] | None:
        """The largest clear difference between two cases in one part or, without any, the largest; None for one case.

        Its interval allows for the search.
        """
        values = self._factorial.known
        pairs = [
            ((*old, part), (*new, part)) for old, new in combinations(self.cases, 2) for part in self.parts
        ]
        pairs = [(start, end) for start, end in pairs if start in values and end in values]
        pairs.sort(key=lambda pair: -abs(values[pair[1]] - values[pair[0]]))
        largest = None
        for start, end in pairs:
            change = self._factorial.contrast([end], [start]).corrected(len(pairs))
            gap = start, end, Difference(change, self._factorial.small_amount([start]))
            if gap[-1].is_change:
                return gap
            largest = largest or gap
        return largest

    @cached_property
    def numbers(self) -> NumberFormat:
        """The format of the levels, which tells apart any two that the result calls different."""
        known = self._factorial.known
        levels = [level for place, level in known.items() if place[:-1] in self.cases]
        largest = max(map(abs, levels))
        apart = [
            (0.0, level) for level in levels if not self._by.axis and abs(level) > VISIBLE_SHARE * largest
        ]
        if self._effect and self._effect.is_change:
            apart.append(self._effect.levels)
        if self._effect and self._peak is not None:
            apart += [(self._effect.means[self._peak], level) for level in self._effect.levels]
        if self._gap:
            start, end, difference = self._gap
            apart += [(known[start], known[end])] if difference.is_change else []
        return NumberFormat.of(self._measure.unit, levels, apart)

    @property
    def finding(self) -> str:
        """The line on the parts of the main case, which is also the title of the chart."""
        others = self._values_at(self._main)
        if not (effect := self._effect):
            part = self._only_part
            return Pattern.LEVEL.line(
                case=self._experiment.facts.subject(self._factorial.layout.cells[*self._main, part].point)
                + in_brackets({**others, self._by.head: self._by.labels[part]}),
                quantity=self._measure.noun,
                level=self.numbers.with_unit(self._level(self._main, part)),
            )
        _preposition, start = self._by.phrases[effect.start].split(maxsplit=1)
        return parts_line(
            quantity=self._measure.noun,
            start=start,
            end=self._by.phrases[effect.end],
            levels=effect.levels,
            difference=effect.difference,
            numbers=self.numbers,
            others=others,
        )

    @property
    def _only_part(self) -> int:
        return next(part for part in self.parts if (*self._main, part) in self._factorial.known)

    def _peak_line(self) -> str:
        if self._peak is None:
            return ""
        level = self.numbers.with_unit(self._level(self._main, self._peak))
        return Pattern.PEAKS.line(value=f"{self._by.head} {self._by.labels[self._peak]}", level=level)

    def _gap_line(self) -> str:
        if not self._gap:
            return ""
        start, end, difference = self._gap
        changed = [index for index, _ in enumerate(self._factors) if start[index] != end[index]]
        factors = [self._factors[index] for index in changed]
        old, new = (
            listed([self._factors[index].quoted_name(place[index]) for index in changed])
            for place in (start, end)
        )
        fixed = self._values_at(start[:-1])
        for factor in factors:
            del fixed[factor.heading]
        return change_line(
            setting=listed([factor.noun for factor in factors]),
            values=(old, new),
            quantity=self._measure.noun,
            levels=(self._factorial.known[start], self._factorial.known[end]),
            difference=difference,
            numbers=self.numbers,
            others={**fixed, self._by.head: self._by.labels[start[-1]]},
        )

    @cached_property
    def _shown_parts(self) -> list[int]:
        """The parts of the table. Of too many, it keeps those that the result names."""
        named = {self._peak, self._gap[0][-1] if self._gap else None}
        if self._effect:
            named |= {self._effect.start, self._effect.end, *[*self._effect.means][:1]}
        if len(self.parts) <= MOST_ROWS:
            return self.parts
        chosen = named.union(evenly_chosen(self.parts, MOST_ROWS - len(named)))
        return [part for part in self.parts if part in chosen]

    def _row(self, part: int) -> Row:
        level = self._level(self._main, part)
        difference = None
        if part in self._changes:
            difference = self._changes[part].difference
        elif math.isnan(level):
            difference = Difference(NOTHING)
        return Row(self._by.labels[part], level, difference)

    @cached_property
    def table(self) -> ExhibitTable:
        """The table, whose last columns have the other cases and, as far as there is room, the baselines."""
        parts, level = self._shown_parts, self.numbers.level
        further = [
            Column(self.case_name(case), [level(self._level(case, part)) for part in parts])
            for case in sorted(self._other_cases)
        ]
        for arm, estimates in self.baselines.items():
            further.append(Column(arm, [level(estimates[part].value) for part in parts]))
        label = self._measure.label if self._measure.unit == "%" else self._measure.axis
        return ExhibitTable(
            case_head=self._by.head,
            level_head=f"{label}: {self.main_name}",
            numbers=self.numbers,
            cases=[self._row(part) for part in parts],
            further=further[: MOST_CASES - 1],
            has_ranges=False,
        )

    def notes(self) -> list[str]:
        """Return what a reader must know about the parts, and about the cases that have no column."""
        notes: list[str] = [self._survivors_warning(), *self._choice_notes()]
        if len(self.parts) > MOST_ROWS:
            notes.append(
                f"The table has {len(self._shown_parts)} of {len(self.parts):,} rows; answer.csv has all."
            )
        if self._by.head == "state":
            notes.append(STATES)
        if self._measure.quantity.drawn:
            notes.append(UNADJUSTED)
        return [note for note in notes if note]

    def _survivors_warning(self) -> str:
        """Return a warning on how few cease-fires of the main case reach the last period; empty if all do."""
        if not (self._by.axis and self._effect):
            return ""
        period = self._effect.end
        cell = self._factorial.layout.cells[*self._main, period]
        years_in_force = cell.table.points[cell.point].arms[self._measure.selection.arm].years
        if years_in_force.all():
            return ""
        reached = f"{np.count_nonzero(years_in_force):,} of {len(years_in_force):,} cease-fires"
        text = (
            f"Only {reached} reach {self._by.head} {self._by.labels[period]}. "
            "Fragile ones end first, so a trend need not be a change in behaviour."
        )
        return Note(text, Rank.WARNING)

    def _choice_notes(self) -> list[Note]:
        """Return a note on the cases that have no column, and how to choose them; none if all have one."""
        columns = {
            place[:-1]: cell.columns for place, cell in self._factorial.layout.cells.items() if not place[-1]
        }
        hidden = [case for case in columns if case not in self.cases]
        if not hidden:
            return []
        example = {  # the columns that vary, with their values in the first hidden case
            key: value
            for key, value in columns[hidden[0]].items()
            if any(other[key] != value for other in columns.values())
        }
        return [
            Note(f"This shows {len(self.cases)} of {len(columns):,} cases."),
            Note(f"Choose other cases as in where={example}.", topic=ADVICE),
        ]

    def exhibit(self) -> Exhibit:
        """Return the exhibit, without its numbers."""
        factors = listed([self._by.head, *(factor.noun for factor in self._factors)])
        exhibit = exhibit_of(
            self._experiment,
            self._factorial,
            question=capital(f"{self._measure.for_chart.noun}, by {factors}"),
            results=[self.finding, self._peak_line(), self._gap_line()],
            table=self.table,
        )
        return exhibit.with_notes(self.notes())
