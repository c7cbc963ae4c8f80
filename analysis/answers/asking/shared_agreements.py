"""Compare two cases of a study of talks, on all their talks or on those that agree in both."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

import numpy as np

from analysis.answers.number_rows import NumberRow, effect_rows
from analysis.estimation.arms import Arm, common_replications, select_runs
from analysis.estimation.estimate_table import OWN
from analysis.estimation.factorial import Effect, Factorial, Layout, Place
from analysis.estimation.talks_quantities import AGREED, ISSUES
from environment.support.formatting import counted


class PointPair(NamedTuple):
    """Two design points that differ only in the factor with a given index."""

    factor: int
    start: Place
    end: Place

    @property
    def within(self) -> dict[int, int]:
        """The levels of the other factors."""
        return {index: level for index, level in enumerate(self.start) if index != self.factor}

    def effect(self, factorial: Factorial, comparisons: int) -> Effect:
        """Estimate the paired change in a quantity, with an interval that holds for several comparisons at once."""
        places = {place[self.factor]: place for place in (self.start, self.end)}
        return Effect(
            factor=self.factor,
            within=self.within,
            means={level: factorial.estimate(place).value for level, place in places.items()},
            start=self.start[self.factor],
            end=self.end[self.factor],
            change=factorial.contrast([self.end], [self.start]).corrected(comparisons),
            comparisons=comparisons,
            points={level: [place] for level, place in places.items()},
            small=factorial.small_amount([self.start]),
        )


class SharedAgreements:
    """The talks that agree at both of two design points. Paired talks have the same stakes and random numbers.

    Attributes
    ----------
    count : int
        Their number.
    are_all : bool
        Whether neither point has any other agreement.
    """

    def __init__(self, layout: Layout, pair: PointPair) -> None:
        self.pair = pair
        cells = {place: layout.cells[place] for place in (pair.start, pair.end)}
        table = cells[pair.start].table
        arms = [table.points[cell.point].arms[OWN] for cell in cells.values()]
        paired_runs = common_replications([arm.runs for arm in arms])
        agrees_before, agrees_after = (Arm(runs).column(AGREED) > 0 for runs in paired_runs)
        is_shared = agrees_before & agrees_after
        self.count = int(is_shared.sum())
        self.are_all = bool(np.array_equal(agrees_before, agrees_after))

        self._runs = [select_runs(runs, is_shared) for runs in paired_runs]
        shared_arms = {
            (cell.point, OWN): replace(arm, runs=runs)
            for cell, arm, runs in zip(cells.values(), arms, self._runs, strict=True)
        }
        shared_table = table.with_arms(shared_arms, defined=[])
        self._layout = layout._replace(
            cells={place: cell._replace(table=shared_table) for place, cell in cells.items()},
            wanted=[(pair.factor, pair.within)],
        )

    @classmethod
    def behind(cls, factorial: Factorial, effect: Effect) -> SharedAgreements | None:
        """Return those of an effect on a mean over agreements, if its cases have different agreements; otherwise None.

        Of an average effect, they are those of the pair of design points whose difference is nearest to it.
        """
        if not _is_mean_over_agreements(factorial):
            return None
        start, end = factorial.typical_pair(effect)
        shared = cls(factorial.layout, PointPair(effect.factor, start, end))
        return None if shared.are_all else shared

    @property
    def words(self) -> str:
        """These talks as a noun phrase."""
        if self.count == 1:
            return "the one negotiation that agrees in both cases"
        return f"the {counted(self.count, 'talk')} that agree in both cases"

    @property
    def sentence(self) -> str:
        """A sentence on how many of these talks agree on other terms."""
        if not self.count:
            return "No talks agree in both cases."
        if not self.with_other_terms:
            return f"The terms are the same in {self.words}."
        if self.count == 1:
            return f"The terms differ in {self.words}."
        return f"The terms differ in {self.with_other_terms:,} of {self.words}."

    def restricted(self, factorial: Factorial) -> Factorial:
        """Return a quantity at the two design points, in these talks alone."""
        return Factorial(self._layout, factorial.measure)

    def change_row(self, factorial: Factorial, comparisons: int) -> NumberRow:
        """Return the row of ``answer.csv`` for a quantity's change in these talks."""
        restricted = self.restricted(factorial)
        [row] = effect_rows(restricted, [self.pair.effect(restricted, comparisons)])
        quantity = f"{row.quantity}, in the talks that agree in both cases"
        return row._replace(quantity=quantity, key=f"{row.key}_if_both_agree")

    def count_changed(self, *columns: str) -> int:
        """Count the talks in which any of some columns differs between the two cases."""
        before, after = self._runs
        is_changed = np.zeros(self.count, np.bool_)
        for column in columns:
            is_changed |= before[column] != after[column]
        return int(is_changed.sum())

    @property
    def with_other_terms(self) -> int:
        """The number of talks whose agreements differ on any issue."""
        return self.count_changed(*(column for column in ISSUES if column in self._runs[0]))


def _is_mean_over_agreements(factorial: Factorial) -> bool:
    measure = factorial.measure
    is_level = not (measure.selection.baseline or measure.selection.arm)
    return measure.quantity.selected_by == AGREED and is_level


def shared_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield each change in a mean over agreements between two design points, in the talks that agree at both."""
    if not _is_mean_over_agreements(factorial):
        return
    for effect in factorial.from_references(by_case=True):
        if not factorial.is_averaged(effect):
            [start], [end] = effect.points[effect.start], effect.points[effect.end]
            shared = SharedAgreements(factorial.layout, PointPair(effect.factor, start, end))
            yield shared.change_row(factorial, effect.comparisons)
