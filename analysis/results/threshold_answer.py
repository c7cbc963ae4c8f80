"""Build the exhibit of a threshold: the tested values of a setting, and how far each is from the target."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import NamedTuple

import numpy as np

from analysis.answers.advice import advice_notes
from analysis.answers.asking.experiment import Experiment
from analysis.answers.case_table import CaseTable, TableCase
from analysis.answers.comparison import with_other_outcomes
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import ExhibitTable, Row
from analysis.answers.number_rows import PERCENT, NumberRow, compared_rows, level_rows
from analysis.answers.other_outcomes import CasePair, HasLevel, OtherOutcomes, other_outcomes, outcome_rows
from analysis.answers.patterns import Pattern
from analysis.answers.threshold_search import ThresholdSearch
from analysis.estimation.factorial import Factorial, Place
from analysis.estimation.reach import REACHED, TOO_FEW, TWICE, UNCLEAR
from analysis.estimation.reported import NOTHING, Estimate
from analysis.estimation.verdicts import Difference, Verdict
from analysis.results.usual_answer import table_numbers
from analysis.wording.notes import Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import capital
from environment.support.formatting import listed
from experiments.settings.labels import label_of
from experiments.settings.plain_names import ARRIVAL

INTERPOLATED = Note("The threshold is interpolated between the tested values.")
ARRIVAL_NOTE = Note("Arrival time counts from the decision to respond.", Rank.DEFINITION)
WITHOUT_THRESHOLD = {
    TWICE: "The target is crossed more than once, so there is no single threshold.",
    UNCLEAR: "These runs cannot place a threshold.",
    TOO_FEW: "There are too few runs with a value to place a threshold.",
}
"""The warning for each status of a search that needs one."""


class _Between(NamedTuple):
    """A `value` of the setting that lies among the `tested` ones, which are given by their places; NaN if none."""

    value: float
    tested: dict[Place, float]

    def level(self, factorial: Factorial) -> Estimate:
        """Interpolate a quantity at this value."""
        levels = [factorial.estimate(place).value for place in self.tested]
        return Estimate(float(np.interp(self.value, list(self.tested.values()), levels)))


type _CaseRow = tuple[HasLevel, Row]


class ThresholdAnswer:
    """The exhibit of an experiment whose facts are a `ThresholdSearch`.

    The reference row has the level of the target. The brackets are those of simulation noise, because the interval of
    the threshold is where they cover the target.
    """

    def __init__(self, experiment: Experiment, search: ThresholdSearch) -> None:
        self.search = search
        self._experiment = experiment
        self._factorial = self._experiment.factorial(search.quantity, search.study.baseline)
        self._places = {cell.point: place for place, cell in self._experiment.layout.cells.items()}
        self._names = {point: search.labels[point] for point in search.tested}
        self._small = search.measure.small_amount(search.goal)
        gaps = zip(search.tested, search.gaps, strict=True)
        self._gaps = {point: Difference(gap, self._small) for point, gap in gaps}
        tested = {self._places[point]: value for point, value in search.tested.items()}
        self._threshold = _Between(search.threshold.estimate.value, tested)

    def _level(self, point: int) -> float:
        return self._factorial.estimate(self._places[point]).value

    @cached_property
    def _numbers(self) -> NumberFormat:
        """The format of the levels, in which the target is not rounded to another, or to a level that differs."""
        search = self.search
        levels = [self._level(point) for point in search.tested]
        apart = [(search.goal, self._level(point)) for point, gap in self._gaps.items() if gap.is_change]
        numbers = NumberFormat.of(search.measure.unit, [search.goal, *levels], apart)
        if search.rival is not None:
            return numbers
        rounded_goal = round(numbers.scale * search.goal, numbers.digits) / numbers.scale
        return numbers.telling_apart([(search.goal, rounded_goal)])

    def finding(self) -> str:
        """Return the line on the threshold or, without one, on the number of values that meet the target."""
        search = self.search
        quantity = search.measure.noun
        goal = f"{'at most' if search.is_ceiling else 'at least'} {search.goal_words}"
        if search.rival is not None:
            quantity = f"{quantity} under {search.subject(0)}"
            goal = f"at least that of {search.subject(search.rival)} ({self._numbers.level(search.goal)})"
        gaps = {"setting": search.factor_noun(search.setting), "quantity": quantity, "goal": goal}
        status, estimate, is_rising = search.threshold
        if status == REACHED:
            value = f"{search.rounded(estimate.value)} or {'more' if is_rising else 'less'}"
            return Pattern.THRESHOLD.line(value=value, interval=search.threshold_interval, **gaps)
        start, *_, end = self._names.values()
        count = f"{len(search.meeting_points) or 'none'} of the {len(search.tested)}"
        return Pattern.TARGET_MET.line(count=count, start=start, end=end, **gaps)

    def _tested_rows(self) -> list[_CaseRow]:
        """Return a row for each tested value and for any threshold, in ascending order."""
        search = self.search
        rows: list[_CaseRow] = []
        for point, name in self._names.items():
            is_assumed = search.is_as_reported(search.setting, search.tested[point])
            row = Row(f"{name} (assumed)" if is_assumed else name, self._level(point), self._gaps[point])
            rows.append((TableCase(self._places[point]), row))
        if search.threshold.status == REACHED:
            threshold = self._threshold.value
            difference = None if search.rival is None else Difference(NOTHING)
            row = Row(f"{search.rounded(threshold)} (threshold)", search.goal, difference)
            position = sum(value < threshold for value in search.tested.values())
            rows.insert(position, (self._threshold, row))
        return rows

    def _target_rows(self) -> list[_CaseRow]:
        """Return the reference row, in a list that is empty if the threshold is the reference."""
        search = self.search
        if search.rival is not None:
            label = search.labels[search.rival]
            return [(TableCase(self._places[search.rival]), Row(label, search.goal, None))]
        if search.threshold.status == REACHED:
            return []
        return [(self._threshold, Row("target", search.goal, None))]

    def _baseline_rows(self) -> list[_CaseRow]:
        """Return a row for each baseline or, if it moves with the setting, one for each end of the range."""
        search = self.search
        first, *_, last = search.tested
        rows: list[_CaseRow] = []
        for arm in CaseTable(self._experiment, self._factorial).arms_at(self._places[first]):
            cases = {point: TableCase(self._places[point], arm) for point in (first, last)}
            levels = {point: case.level(self._factorial) for point, case in cases.items()}
            moves = levels[first].value != levels[last].value
            for point in (first, last) if moves else (first,):
                gap = search.gap_of(levels[point]) if search.rival is None else NOTHING
                label = f"{arm} ({self._names[point]})" if moves else arm
                rows.append(
                    (cases[point], Row(label, levels[point].value, Difference(gap, self._small), True))
                )
        return rows

    def _pairs(self) -> list[CasePair]:
        """Return the lowest value with each other one, or the rival with each value that matches it."""
        search = self.search
        if search.rival is None:
            start, *ends = search.tested
            against = ""
        else:
            start, ends = search.rival, search.meeting_points
            against = f", against {search.subject(start)}"
        return [
            CasePair(
                start=[self._places[start]],
                end=[self._places[end]],
                where=f"at {self._names[end]}{against}",
                comparisons=len(ends),
            )
            for end in ends
        ]

    def _notes(self) -> list[str]:
        """Return what qualifies the threshold, or why there is none."""
        search = self.search
        status = search.threshold.status
        definitions = [ARRIVAL_NOTE] if search.setting == ARRIVAL else []
        if search.why_unused:
            warning = f"No threshold can be found, because {search.why_unused}."
            return [Note(warning, Rank.WARNING), *definitions]
        if status == REACHED:
            return [INTERPOLATED, *definitions]
        warning = WITHOUT_THRESHOLD.get(status) or self._doubt()
        advice: Sequence[Note] = []
        if status in (UNCLEAR, TOO_FEW):
            widest_gap = max(search.gaps, key=lambda gap: abs(gap.value))
            advice = advice_notes(self._experiment, widest_gap, self._small, search.measure)
        return [Note(warning, Rank.WARNING), *advice, *definitions]

    def _doubt(self) -> str:
        """Return a sentence on the values at which the runs leave it open whether the target is met, if any."""
        names = [self._names[point] for point, gap in self._gaps.items() if gap.verdict is Verdict.UNDECIDED]
        return f"At {listed(names)}, these runs cannot tell whether the target is met." if names else ""

    def answer(self) -> Exhibit:
        """Return the exhibit."""
        search, measure = self.search, self.search.measure
        rows = [*self._tested_rows(), *self._target_rows(), *self._baseline_rows()]
        others = other_outcomes(self._experiment, [measure], self._pairs())
        table = ExhibitTable(
            case_head=search.first_heading,
            level_head=measure.label if measure.unit == "%" else measure.axis,
            numbers=self._numbers,
            cases=[row for _, row in rows],
            has_ranges=False,
        )
        table = others.added_to(table, [case for case, _ in rows])
        exhibit = exhibit_of(
            self._experiment,
            self._factorial,
            question=capital(f"{measure.for_chart.noun}, by {search.factor_noun(search.setting)}"),
            results=[self.finding()],
            table=table,
            also=others.lines(),
        )
        exhibit = with_other_outcomes(exhibit.with_notes(self._notes()), others, measure.is_rate)
        return replace(exhibit, numbers=partial(self._number_rows, others))

    def _number_rows(self, others: OtherOutcomes) -> Iterator[NumberRow]:
        label = label_of(self.search.setting)
        unit = PERCENT if label.is_percentage else label.unit
        threshold = self.search.threshold.estimate
        yield NumberRow({}, f"threshold of {label.text}", unit or "number", threshold, key="threshold")
        yield from compared_rows(self._factorial)
        yield from table_numbers(self.search, self._experiment)
        yield from outcome_rows(self._experiment)
        yield from self._gap_rows()
        for factorial in map(self._experiment.factorial, others.column_names):
            row = NumberRow.level({}, factorial.measure, self._threshold.level(factorial))
            yield row._replace(
                quantity=f"{row.quantity}, interpolated at the threshold", at={"case": "threshold"}
            )

    def _gap_rows(self) -> Iterator[NumberRow]:
        """Yield the target, and how far each case is from it. A baseline is not compared with a rival."""
        search, measure = self.search, self._factorial.measure
        target = NumberRow.level({}, measure, Estimate(search.goal))
        yield target._replace(quantity=f"target for {measure.noun}", key="target")
        versus = {"case": "target"}
        if search.rival is None:
            for row in level_rows(self._factorial):
                yield NumberRow.gap(row.case, measure, search.gap_of(row.estimate), "the target", versus)
        else:
            for place, gap in zip(self._threshold.tested, search.gaps, strict=True):
                case = self._factorial.layout.cells[place].columns
                yield NumberRow.gap(case, measure, gap, search.subject(search.rival), versus)
