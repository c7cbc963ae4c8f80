"""Arrange one quantity for a chart, with the factors of its design on the axis, in colours and in panels."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import product

import numpy as np

from analysis.charts.case_rows import Differences
from analysis.charts.colours import BLACK
from analysis.estimation.factorial import Factor, Levels, Place, evenly_chosen
from analysis.estimation.reported import NOTHING, Estimate
from analysis.wording.labels import RELIABILITY
from environment.support.formatting import unrounded

MARKERS = "os^Dv"
MOST_ROWS, MOST_PANELS = 60, 24
MOST_VALUES = 16
MOST_BARS = 9
"""The number of 90% intervals that a panel of several curves can show beside their changes."""
FLATTENING = 2
"""The factor by which 90% intervals may stretch the axis of curves whose clear changes are plotted beside them."""
CASE_LETTERS = 24
"""The length of the longest phrase that names a case beside a curve."""


def split_source(label: str) -> tuple[str, str]:
    """Return the words of a reference line, and any source that follows them in brackets.

    >>> split_source("alliances honoured (Leeds et al.)")
    ('alliances honoured', 'Leeds et al.')
    """
    if match := re.fullmatch(r"(.+) \(([^()]+)\)", label):
        return match[1], match[2]
    return label, ""


@dataclass(frozen=True)
class FactorChart:
    """Estimates by the levels of some factors, arranged for a chart.

    Attributes
    ----------
    order
        The numbers of the factors: the one on the axis, and then the others by their importance.
    label, unit
        The quantity, and the symbol after its values in per cent. The unit is None if they are not shares.
    over_sets
        Whether the intervals are those over parameter sets.
    is_difference
        Whether zero is marked.
    name, describe
        What a single curve is called, and how the value at its end is written.
    differences
        Those of the exhibit's table, which are plotted with the levels.
    labels_marks
        Whether the marks on the axis have their words beside them, instead of a number that the notes explain.
    starts_at_zero
        Whether the axis of the levels starts at zero.
    """

    factors: Sequence[Factor]
    order: Sequence[int]
    estimates: Mapping[Place, Estimate]
    label: str
    unit: str | None
    over_sets: bool
    is_difference: bool
    baselines: Mapping[str, Mapping[Place, Estimate]] = field(default_factory=dict)
    name: str = ""
    describe: Callable[[float], str] = "{:.3g}".format
    differences: Differences = Differences()  # noqa: RUF009 - it is immutable
    labels_marks: bool = False
    starts_at_zero: bool = False

    @property
    def along(self) -> Factor:
        """The factor on the axis."""
        return self.factors[self.order[0]]

    @cached_property
    def levels(self) -> Sequence[int]:
        """The levels that are shown on the axis."""
        return self.along.levels if self.along.axis else evenly_chosen(self.along.levels, MOST_ROWS)

    @cached_property
    def colour(self) -> int | None:
        """The factor in colours: the first further one that has few levels or, for curves, is a scale."""
        for number in self.order[1:]:
            factor = self.factors[number]
            if len(factor.levels) <= len(MARKERS) or (factor.axis and self.along.axis):
                return number
        return None

    @cached_property
    def panels(self) -> list[Levels]:
        """The levels of the remaining factors in each panel."""
        others = [number for number in self.order[1:] if number != self.colour]
        every = [*product(*(self.factors[number].levels for number in others))]
        return [dict(zip(others, levels, strict=True)) for levels in evenly_chosen(every, MOST_PANELS)]

    def series(self, panel: Levels) -> list[list[Place]]:
        """Return the design points of each colour in a panel."""
        colours = (
            [{}] if self.colour is None else [{self.colour: k} for k in self.factors[self.colour].levels]
        )
        cases = [[{**panel, **colour, self.order[0]: level} for level in self.levels] for colour in colours]
        return [[tuple(case[number] for number in sorted(case)) for case in own] for own in cases]

    @property
    def has_band(self) -> bool:
        """Whether intervals are drawn as a band instead of bars."""
        return bool(self.along.axis) and (
            self.colour is None or not (self.over_sets or self.differences.cases)
        )

    @property
    def has_values(self) -> bool:
        """Whether the value of each point in a row is written above it."""
        return len(self.estimates) <= MOST_VALUES

    @cached_property
    def omits_intervals(self) -> bool:
        """Whether the intervals of the levels are left to the notes, because they would hide a clear change."""
        has_change = any(case.colour == BLACK for case in self.differences.cases)
        if self.labels_marks or not (has_change and self.over_sets and self.along.axis):
            return False
        if self.colour is not None and len(self.estimates) > MOST_BARS * len(self.panels):
            return True
        values = [
            x.value for own in (self.estimates, *self.baselines.values()) for x in own.values() if x.is_known
        ]
        ends = [end for x in self.estimates.values() if x.p05 < x.p95 for end in (x.p05, x.p95)]
        return bool(np.ptp([*values, *ends]) > FLATTENING * np.ptp(values))

    @property
    def marks(self) -> dict[float, str]:
        """The labelled values that lie on the axis, in order."""
        values = self.along.values
        return {x: label for x, label in sorted(self.along.marks.items()) if values[0] <= x <= values[-1]}

    def case_words(self, level: int) -> str:
        """Return a short phrase for a level on the axis, such as "at 41% reliability"."""
        phrase = self.along.phrases[level]
        return phrase if len(phrase) <= CASE_LETTERS else f"at {self.along.labels[level]}"

    def end_label(self, name: str, places: Sequence[Place]) -> str:
        """Return the case at which a framework's curve ends, so that its value is not taken for the usual result."""
        levels = [place[self.order[0]] for place in places if self.estimates.get(place, NOTHING).is_known]
        if not levels:
            return name
        if self.colour is None and self.along.key == RELIABILITY and self.along.values[levels[-1]] == 1:
            return "fully reliable"
        return f"{name} {self.case_words(levels[-1])}".strip()

    def _marks_notes(self) -> list[str]:
        """Return the key to numbered marks, or the sources of labelled ones, in a list that may be empty."""
        if not self.labels_marks:
            key = "; ".join(f"({number}) {label}" for number, label in enumerate(self.marks.values(), 1))
            return [f"Dotted lines mark reference values: {key.removesuffix('.')}."] if key else []
        values_by_source: dict[str, list[str]] = {}
        for value, label in self.marks.items():
            if source := split_source(label)[1]:
                values_by_source.setdefault(source, []).append(unrounded(value, self.along.is_share))
        key = "; ".join(f"{source} ({', '.join(values)})" for source, values in values_by_source.items())
        return [f"Dotted lines: {key}."] if key else []

    def notes(self) -> list[str]:
        """Return the key to the marks, and the number of design points for which there is no room."""
        notes = [*self.differences.notes, *self._marks_notes()]
        shown = sum(
            place in self.estimates for panel in self.panels for own in self.series(panel) for place in own
        )
        if shown < len(self.estimates):
            notes.append(f"The chart has room for {shown:,} of {len(self.estimates):,} design points.")
        return notes
