"""Decide what the chart of one quantity shows. `analysis.charts.factor_drawing` draws it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Literal, NamedTuple

from analysis.charts.factor_chart import FactorChart
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.factorial import MOST_CASES, ONLY_PLACE, Factor, Place
from analysis.estimation.reported import Estimate
from analysis.results.plots.factor_tables import have_set_intervals
from analysis.results.quantity_subject import QuantitySubject
from analysis.results.range_results import RangeResults
from analysis.wording.setting_words import axis_label, setting_label, whole_years

type ChartKind = Literal["auto", "heatmap"]

CURVE_POINTS = 5
"""The fewest values of a factor for which survival is plotted as a curve with labelled marks."""


class _Content(NamedTuple):
    """What a chart plots.

    Attributes
    ----------
    factors, order
        The factors, and their indices with that of the axis first.
    change_name
        What kind of change the estimates are; empty for levels.
    """

    factors: Sequence[Factor]
    order: list[int]
    estimates: Mapping[Place, Estimate]
    change_name: str = ""


def _as_rows(head: str, estimates: Mapping[str, Estimate], change_name: str = "") -> _Content:
    """Return the content of a chart with a row for each labelled estimate, under a heading."""
    factor = Factor.of_cases(head, list(estimates))
    estimates_by_place: dict[Place, Estimate] = {
        (row,): estimate for row, estimate in enumerate(estimates.values())
    }
    return _Content([factor], [0], estimates_by_place, change_name)


def _in_years(factor: Factor) -> Factor:
    """Return a factor for drawing, with periods of whole years in years. A study's own axis label keeps its days."""
    years = whole_years(factor.key, factor.values) if factor.axis == axis_label(factor.key) else []
    if not years:
        return factor
    year_length = factor.values[-1] / years[-1]
    marks = {day / year_length: label for day, label in factor.marks.items()}
    return replace(factor, values=years, axis=f"{setting_label(factor.key)}, years", marks=marks)


class QuantityChart:
    """The charts of a `QuantitySubject`.

    The effects of the quantity `arranged_by` decide the axis and the colours. Panels of several quantities share it.
    """

    def __init__(self, subject: QuantitySubject) -> None:
        self.subject = subject
        self.arranged_by = subject.factorial
        self._factorial = subject.factorial
        self._factors = subject.factors
        self._measure = subject.measure

    def chart(self, paired: bool) -> FactorChart:
        """Return the chart of the levels or, if `paired` and there is something to compare, of their differences."""
        measure = self._measure
        words = self.subject.words
        is_paired = self.subject.has_differences(paired)
        content = self._content(is_paired)
        shows_changes = bool(content.change_name)
        shows_baselines = bool(self._factors) and not is_paired
        is_percentage = measure.scale > 1
        tick_unit = "%" if measure.unit == "%" and not shows_changes else ""  # percentage points have no sign
        return FactorChart(
            factors=[_in_years(factor) for factor in content.factors],
            order=content.order,
            estimates=content.estimates,
            label=self._axis_label(content.change_name),
            unit=tick_unit if is_percentage else None,
            over_sets=have_set_intervals(content.estimates) and not measure.is_relative,
            is_difference=shows_changes or bool(measure.selection.baseline),
            baselines=self._factorial.baselines if shows_baselines else {},
            name=self.subject.tables.name if self._factors else "",
            describe=words.difference if shows_changes else words.level,
            starts_at_zero=measure.starts_at_zero and not shows_changes,
        )

    def _content(self, is_paired: bool) -> _Content:
        if self._factors and is_paired:
            return self._changes_along_axis()
        if self._factors:
            return _Content(self._factors, self._order, self._factorial.estimates)
        if ranking := self.subject.ranges_alone:
            return self._changes_over_ranges(ranking)
        if is_paired:
            return self._changes_from_baselines()
        return self._levels_of_cases()

    def _changes_along_axis(self) -> _Content:
        """Return the change from the first level of the factor on the axis."""
        order = self._order
        axis_index = order[0]
        axis_factor = self._factors[axis_index]
        first_level = self._factorial.first_known(axis_index)
        changes = self._factorial.changes(axis_index, first_level)
        estimates = {place: change.monte_carlo for place, change in changes.items()}
        first_label = axis_factor.labels[first_level]
        change_name = "paired change" if axis_factor.has_reference else f"change from {first_label}"
        return _Content(self._factors, order, estimates, change_name)

    def _changes_over_ranges(self, ranking: RangeResults) -> _Content:
        changes = {}
        for effect in ranking.effects:
            span = " to ".join(ranking.ends(effect))
            changes[f"{setting_label(effect.key)}, {span}"] = effect.change
        return _as_rows("assumption", changes, change_name="change over the range")

    def _changes_from_baselines(self) -> _Content:
        changes = {}
        for baseline in self._factorial.baselines:
            differences = self._factorial.selecting(baseline=baseline)
            changes[baseline] = differences.estimates[ONLY_PLACE]
        return _as_rows("baseline", changes, change_name="change from the baseline")

    def _levels_of_cases(self) -> _Content:
        estimates_by_case = {self.subject.tables.name: self._factorial.estimates, **self._factorial.baselines}
        levels = {name: estimates[ONLY_PLACE] for name, estimates in estimates_by_case.items()}
        return _as_rows("case", levels)

    def gain_chart(self, levels: FactorChart) -> FactorChart:
        """Return the chart of the partners' contribution, to stand beside a curve of survival."""
        gain = self._factorial.selecting(baseline=UKRAINE_ALONE)
        return FactorChart(
            factors=levels.factors,
            order=levels.order,
            estimates=gain.estimates,
            label=gain.measure.axis,
            unit="",
            over_sets=levels.over_sets,
            is_difference=True,
            describe=self.subject.words.difference,
        )

    @property
    def is_survival_curve(self) -> bool:
        """Whether the levels are one curve of survival, which has room for the labels of its marks."""
        if not self._measure.is_survival or len(self._factors) != 1:
            return False
        factor = self._factors[0]
        return bool(factor.axis) and len(factor.levels) >= CURVE_POINTS

    def _axis_label(self, change_name: str) -> str:
        """Return the label of the quantity's axis. `change_name` is empty for a chart of levels."""
        measure = self._measure.for_chart
        label = measure.label if measure.unit == "%" else measure.axis
        if measure.is_relative:
            label = f"{label}, compared with {measure.selection.baseline}"
        if not change_name:
            return label
        if measure.unit == "%":
            return f"{label}: {change_name}, points"
        return f"{label}: {change_name}"

    @property
    def _order(self) -> list[int]:
        """The indices of the factors for a chart: the one on the axis, then the others in order of their effects."""
        if len(self._factors) == 1:  # avoid reading effects, which published tables may lack
            return [0]
        stated_indices = [effects[0].factor for effects in self.arranged_by.stated]
        all_indices = list(range(len(self._factors)))
        ranked_indices = list(dict.fromkeys(stated_indices + all_indices))
        axis_index = max(ranked_indices, key=self._axis_suitability)
        other_indices = [index for index in ranked_indices if index != axis_index]
        return [axis_index, *other_indices]

    def _axis_suitability(self, factor_index: int) -> tuple[bool, bool, int]:
        """Return a sort key that prefers a factor with a reference, then a scale that matters, then many levels."""
        factor = self._factors[factor_index]
        is_scale = bool(factor.axis)
        is_influential_scale = is_scale and not self.arranged_by.has_only_small_effects(factor_index)
        level_count = max(len(factor.levels), MOST_CASES)  # all factors with few levels tie
        return factor.has_reference, is_influential_scale, level_count
