"""Choose the rows of an exhibit's table, and estimate the difference of each from one reference row."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple

from analysis.answers.asking.experiment import Experiment
from analysis.answers.number_rows import Case, NumberRow, effect_rows
from analysis.answers.stated_effects import rival_pairs
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.factorial import Effect, Factorial, Place, moved
from analysis.estimation.reported import NOTHING, Estimate
from analysis.estimation.verdicts import Difference

MOST_ROWS = 40
"""The most design points in a table. A note says how to get the others."""


class TableCase(NamedTuple):
    """A design point or, if it has an `arm`, one of its baselines."""

    place: Place
    arm: str = ""

    def level(self, factorial: Factorial) -> Estimate:
        """Return a quantity in this case."""
        return (factorial.selecting(arm=self.arm) if self.arm else factorial).estimate(self.place)


class CaseTable:
    """The cases in which a quantity is shown. The design decides the reference row, and never the results.

    Without factors, the reference is the baseline that is asked for, or else the nearest. Guarantees in talks are
    compared with Ukraine alone. Cases that move Ukraine alone each have their own reference among frameworks.
    """

    def __init__(self, experiment: Experiment, factorial: Factorial, baseline: str = "") -> None:
        self._facts = experiment.facts
        self._factors = factorial.layout.factors
        self._asked_baseline = baseline
        self.factorial = factorial
        self.points = [TableCase(place) for place in factorial.layout.cells]
        if self.within_cases is not None:
            self.points.sort(key=lambda case: self.start_of(case.place))

    @cached_property
    def start(self) -> Place:
        """The first design point. A scale that ends at the plan as reported starts there instead."""
        levels = []
        for factor in self._factors:
            ends_as_reported = factor.axis and factor.reported == factor.levels[-1]
            levels.append(factor.levels[-1] if ends_as_reported else 0)
        known = self.factorial.known
        return tuple(levels) if tuple(levels) in known else next(iter(known))

    @cached_property
    def within_cases(self) -> int | None:
        """The factor of the frameworks, if they are crossed with cases that move Ukraine alone; otherwise None."""
        keys = [factor.key for factor in self._factors]
        is_crossed = "framework" in keys and len(keys) > 1 and len(self.factorial.layout.cells) <= MOST_ROWS
        selection = self.factorial.measure.selection
        is_level = bool(self.factorial.known) and not (selection.baseline or selection.arm)
        if not (is_crossed and is_level) or any(factor.has_reference for factor in self._factors):
            return None
        factor = keys.index("framework")
        alone = self.factorial.selecting(arm=UKRAINE_ALONE).known
        levels = {level for place, level in alone.items() if place[factor] == self.start[factor]}
        return factor if len(levels) > 1 and len(self._factors[factor].levels) > 1 else None

    def start_of(self, place: Place) -> Place:
        """Return the design point with which another is compared: the `start`, or the same framework in its case."""
        if self.within_cases is None:
            return self.start
        return moved(place, {self.within_cases: self.start[self.within_cases]})

    def arms_at(self, place: Place) -> list[str]:
        """Return the baselines with which a design point can be compared, the nearest first."""
        if self._asked_baseline:
            return [self._asked_baseline]
        if not self._facts.shows_all_baselines:
            return self._nearest_arm_at(place)
        arms = [arm for arm, levels in self.factorial.baselines.items() if levels[place].is_known]
        if MONITORING_ONLY in arms and not self._has_partners(place):
            return [arm for arm in arms if arm != UKRAINE_ALONE]
        return arms

    def _nearest_arm_at(self, place: Place) -> list[str]:
        """Return the nearest baseline that was run, in a list. Unlike a count, a chance of 0 is worth showing."""
        selection = self.factorial.measure.selection
        if selection.baseline or selection.arm:
            return []
        arms = (UKRAINE_ALONE, MONITORING_ONLY)
        return [arm for arm in arms if TableCase(place, arm).level(self.factorial).is_known][:1]

    @cached_property
    def compares_guarantees(self) -> bool:
        """Whether these are talks that differ only in their guarantee, and so share their runs of Ukraine alone."""
        if len(self._factors) != 1:
            return False
        [factor], study = self._factors, self._facts.study
        keys = {key for bundle in study.named.get(factor.key, {}).values() for key in bundle} or {factor.key}
        if not keys & self._facts.guarantee_keys or factor.has_reference:
            return False
        return self.arms_at(self.start) == [UKRAINE_ALONE] and self.factorial.shares_baseline(UKRAINE_ALONE)

    def _has_partners(self, place: Place) -> bool:
        cell = self.factorial.layout.cells[place]
        return cell.table is not self._facts.table or self._facts.has_contribution(cell.point)

    @cached_property
    def baselines(self) -> list[TableCase]:
        """The baselines of the `start`, with Ukraine alone in every case that has its own reference."""
        first = [TableCase(self.start, arm) for arm in self.arms_at(self.start)]
        starts = dict.fromkeys(self.start_of(case.place) for case in self.points)
        others = [TableCase(place, UKRAINE_ALONE) for place in starts if place != self.start]
        others = [case for case in others if case.place in self.factorial.known]
        return [*first[:1], *others, *first[1:]]

    @cached_property
    def reference(self) -> TableCase:
        """The case from which all differences are measured."""
        if (len(self.factorial.known) == 1 or self.compares_guarantees) and self.baselines:
            return self.baselines[0]
        return TableCase(self.start)

    def label(self, case: TableCase) -> str:
        """Return the name of a case. A baseline names its design point if it is not the same at all of them."""
        if case.arm:
            levels = self.factorial.selecting(arm=case.arm).known.values()
            return f"{case.arm} ({self.label(TableCase(case.place))})" if len(set(levels)) > 1 else case.arm
        if not self._factors:
            return self.factorial.measure.selection.arm or self.subject(case.place).strip("“”")
        pairs = zip(self._factors, case.place, strict=True)
        return ", ".join(self._facts.case_name(factor.key, factor.name(level)) for factor, level in pairs)

    def quoted_subject(self, place: Place) -> str:
        """Return the `subject` or, among guarantees, the name that the table has."""
        return self._factors[0].quoted_name(place[0]) if self.compares_guarantees else self.subject(place)

    def subject(self, place: Place) -> str:
        """Return the framework of a design point."""
        return self._facts.only_subject or self._facts.subject(self._unchanged_point(place))

    def _unchanged_point(self, place: Place) -> int:
        """Return the number of a design point in the study. A what-if has one changed point for each change."""
        cell = self.factorial.layout.cells[place]
        return cell.point if cell.table is self._facts.table else cell.point // len(self._facts.changes)

    def difference(self, case: TableCase) -> Difference | None:
        """Return the paired difference of a case from the `reference`; None for that itself."""
        reference, factorial = self.reference, self.factorial
        start = self.start_of(case.place)
        if case == reference or (not reference.arm and case == TableCase(start)):
            return None
        if case.place not in factorial.known or (not reference.arm and start not in factorial.known):
            return Difference(NOTHING)
        if reference.arm:
            return self.over_baseline(case, reference.arm)
        if case.arm:
            gain = self.over_baseline(TableCase(case.place), case.arm)
            return gain._replace(estimate=gain.estimate.times(-1))
        change = factorial.simultaneous([case.place], [start], self.comparisons(case.place))
        return Difference(change, factorial.small_amount([start]))

    def over_baseline(self, case: TableCase, arm: str) -> Difference:
        """Return a case minus a baseline at the same design point, as one of the `baseline_comparisons`."""
        gain = self.factorial.selecting(arm=case.arm or self.factorial.measure.selection.arm, baseline=arm)
        change = gain.estimate(case.place).corrected(self.baseline_comparisons)
        return Difference(change, gain.small_amount([case.place]))

    @property
    def baseline_comparisons(self) -> int:
        """The number of design points that the table compares with a baseline: all, if that is the `reference`."""
        return len(self.factorial.known) if self.reference.arm else 1

    def comparisons(self, place: Place) -> int:
        """Return the number of comparisons for which the difference of a design point from the `start` is widened.

        If only one factor differs, it is that of the factor's effect, so that the comparison has one verdict.
        """
        changed = [index for index, level in enumerate(place) if level != self.start_of(place)[index]]
        if len(changed) == 1 and changed[0] in self._effects_at_start:
            return self._effects_at_start[changed[0]].comparisons
        return len(self.points) - 1

    @cached_property
    def _effects_at_start(self) -> dict[int, Effect]:
        """The effect of each factor while all others are at the `start`."""
        effects = {}
        for effect in self.factorial.effects:
            for case in self.factorial.split(effect, by_case=True):
                if all(self.start[index] == level for index, level in case.within.items()):
                    effects[case.factor] = case
        return effects

    def numbers(self) -> Iterator[NumberRow]:
        """Yield those differences for ``answer.csv`` that are no change from the reference of a single factor."""
        factorial, reference = self.factorial, self.reference
        heads = ", ".join(factor.head for factor in self._factors)
        points = [TableCase(place) for place in factorial.layout.exported_cells if not self._is_listed(place)]
        for case in (*points, *self.baselines):
            if difference := self.difference(case):
                place = self.start_of(case.place)
                labels = ", ".join(
                    factor.labels[level] for factor, level in zip(self._factors, place, strict=True)
                )
                start = reference.arm or f"{heads}: {labels}"
                columns, versus = self._columns(case), self._columns(TableCase(place, reference.arm))
                yield NumberRow.gap(columns, factorial.measure, difference.estimate, start, versus)
        for pair in () if reference.arm else rival_pairs(factorial):
            yield from effect_rows(factorial, factorial.between(factorial.effects[:1], *pair))

    def _columns(self, case: TableCase) -> Case:
        columns = self.factorial.layout.cells[case.place].columns
        if not case.arm:
            return columns
        return {**({} if self.within_cases is None else columns), "framework": case.arm}

    def _is_listed(self, place: Place) -> bool:
        """Return whether `change_rows` has the difference of a design point from the reference."""
        if self.reference.arm:
            return not self.compares_guarantees
        changed = [index for index, level in enumerate(place) if level != self.start[index]]
        if len(changed) != 1 or changed[0] not in self._effects_at_start:
            return False
        return self.factorial.reference(changed[0]) == self.start[changed[0]]
