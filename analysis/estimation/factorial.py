"""Estimate the paired main effects and interactions of a design's factors on any quantity."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import accumulate, chain, combinations, compress, product
from statistics import fmean
from typing import Any, NamedTuple

import numpy as np

from analysis.estimation.estimate_table import FIRST_CASE, EstimateTable
from analysis.estimation.estimates import NOTHING, Estimate
from analysis.estimation.quantities import QUANTITIES, RELATIVE_QUANTITIES
from analysis.estimation.verdicts import SMALL_SHARE, Difference, SmallAmount, Verdict, verdict_of
from analysis.estimation.vocabulary import BASELINES, Measure, Selection

type Place = tuple[int, ...]
"""A position in the design: the index of each factor's level."""
type Levels = Mapping[int, int]
"""A mapping from the indices of some factors to the indices of their levels."""
ONLY_PLACE: Place = ()
"""The position of the single point of a design without factors."""
MOST_CASES = 3
"""The largest number of cases that a summary names."""


@dataclass(frozen=True)
class Factor:
    """Something that a design varies.

    Attributes
    ----------
    key, values
        Its name and its levels in data.
    noun, phrases
        Its name in a sentence, and the words that place a finding at each level: "under the plan".
    head, labels
        Its name and its levels in tables and legends.
    axis, is_share, marks
        If its levels lie on a scale: the label of that axis, whether it is in per cent, and labelled values on it.
    has_reference
        Whether its first level is the unchanged case, with which each other one is compared.
    why_unused
        A sentence that says why the runs do not depend on it, if the settings rule that out.
    keeps_order
        Whether its effects from the reference follow the order of the other factors' levels, instead of their size.
    reported
        The level that the plan as reported has, if any. Changes are measured from it.
    has_own_labels
        Whether the user wrote its labels, which sentences then quote without a clause around them.
    ranking
        "gains" or "losses", if its levels are ranked by their change from the reference, the best or the worst first.
    points
        The design point of each level, if its values are only labels, which need not differ.
    names
        Its levels as values of the `noun`, if the `labels` are not: "600,000 soldiers" for the label "after".
    short_noun
        Its `heading`, if the `noun` does not suit.
    """

    key: str
    values: Sequence[Any]
    noun: str
    phrases: Sequence[str]
    head: str
    labels: Sequence[str]
    axis: str = ""
    is_share: bool = False
    marks: Mapping[float, str] = field(default_factory=dict)
    has_reference: bool = False
    why_unused: str = ""
    keeps_order: bool = False
    reported: int | None = None
    points: Sequence[int] = ()
    has_own_labels: bool = False
    ranking: str = ""
    names: Sequence[str] = ()
    short_noun: str = ""

    @property
    def identities(self) -> Sequence[Any]:
        """An identifier for each level, which does not depend on its label or position."""
        return self.points or self.values

    def condition(self, level: int) -> str:
        """Return the phrase for a level, with the factor's name if the phrase alone lacks it."""
        label = self.labels[level]
        phrase = self.phrases[level]
        if phrase == f"for “{label}”" and not self.has_own_labels:
            return f"if {self.noun} is “{label}”"
        return phrase

    @property
    def heading(self) -> str:
        """Its name above the column of its levels in an exhibit."""
        return self.short_noun or self.noun.removeprefix("the ").strip("“”")

    def name(self, level: int) -> str:
        """Return a level as the table of an exhibit names it."""
        return (self.names or self.labels)[level]

    def quoted_name(self, level: int) -> str:
        """Return the `name` of a level for a result line, in quotation marks if it is free text."""
        name = self.name(level)
        is_free_text = self.has_own_labels or self.points or f"“{name}”" in self.phrases[level]
        return f"“{name}”" if is_free_text else name

    @classmethod
    def of_cases(cls, key: str, labels: Sequence[str], phrases: Sequence[str] = ()) -> Factor:
        """Return a factor whose levels are known only by their labels."""
        return cls(
            key=key, values=labels, noun=f"the {key}", phrases=phrases or labels, head=key, labels=labels
        )

    def with_levels(self, levels: Sequence[int]) -> Factor:
        """Return the factor with only some of its levels, in the given order."""
        identities = [self.identities[level] for level in levels]
        reported = None
        if self.reported is not None and self.reported in levels:
            reported = list(levels).index(self.reported)
        return replace(
            self,
            values=[self.values[level] for level in levels],
            phrases=[self.phrases[level] for level in levels],
            labels=[self.labels[level] for level in levels],
            names=[self.names[level] for level in levels if self.names],
            has_reference=self.has_reference and levels[0] == 0,
            reported=reported,
            points=identities if self.points else (),
        )

    @property
    def levels(self) -> range:
        """The indices of its levels."""
        return range(len(self.labels))


class DesignCell(NamedTuple):
    """A design point, with the `columns` that identify it in the tidy table and the `labels` that do so in print.

    `order` sorts the rows of exported tables. It stays the same if an answer ranks the points or moves one to the top.
    """

    table: EstimateTable
    point: int
    columns: Mapping[str, Any]
    labels: Sequence[str]
    order: Place = ()


class Layout(NamedTuple):
    """The factors of a design, its completed points, and the headings of their labels.

    `wanted` lists the effects to estimate instead of the usual ones, in order. Each entry has the index of a factor,
    and the levels at which other factors are held.
    """

    factors: Sequence[Factor]
    cells: Mapping[Place, DesignCell]
    heads: Sequence[str]
    wanted: Sequence[tuple[int, Levels]] = ()

    @property
    def exported_cells(self) -> dict[Place, DesignCell]:
        """The cells in the order of exported tables."""
        return dict(sorted(self.cells.items(), key=lambda item: item[1].order))

    def with_factors(self, factors: Sequence[Factor]) -> Layout:
        """Return the layout for factors that have the same levels, with other labels or in another order."""
        cells = {}
        renumberings = []
        for old, new in zip(self.factors, factors, strict=True):
            new_levels = {identity: level for level, identity in enumerate(new.identities)}
            renumberings.append([new_levels[identity] for identity in old.identities])
        for place, cell in self.cells.items():
            new_place = tuple(numbers[level] for numbers, level in zip(renumberings, place, strict=True))
            if len(self.heads) == len(factors):  # in a list of points, one factor has several columns
                labels = [factor.labels[level] for factor, level in zip(factors, new_place, strict=True)]
                cell = cell._replace(labels=labels)
            cells[new_place] = cell
        return self._replace(factors=factors, cells=dict(sorted(cells.items())))


class Effect(NamedTuple):
    """The change in a quantity between two levels of a factor.

    Attributes
    ----------
    factor
        The index of the factor.
    within
        The levels at which some other factors are held. The effect is averaged over the remaining factors.
    means, points
        The quantity's mean at each level of the factor, and the design points behind each mean.
    start, end, change
        The two levels, and the estimated change from the first to the second.
    comparisons
        The number of comparisons for which the interval is corrected: the other effects, and any choice of levels.
    turn
        A level between the ends of a scale at which the quantity is clearly above both, or clearly below both.
    small
        The size of a change that would not matter.
    """

    factor: int
    within: Levels
    means: Mapping[int, float]
    start: int
    end: int
    change: Estimate
    comparisons: int
    turn: int | None = None
    points: Mapping[int, Sequence[Place]] = {}
    small: SmallAmount = SMALL_SHARE

    @property
    def verdict(self) -> Verdict:
        """Whether the quantity rises or falls, changes by less than the small amount, or may do either."""
        return verdict_of(self.change, self.small)

    @property
    def is_change(self) -> bool:
        """Whether the verdict is that the quantity rises or falls."""
        return self.verdict is Verdict.CHANGE

    @property
    def difference(self) -> Difference:
        """The change with its small amount."""
        return Difference(self.change, self.small)

    @property
    def levels(self) -> tuple[float, float]:
        """The quantity at the start and at the end."""
        return self.means[self.start], self.means[self.end]

    def strength(self) -> tuple[bool, float]:
        """Return a key that orders effects by whether they are clear, and then by size."""
        return self.change.is_clear, abs(self.change.value)


class Interaction(NamedTuple):
    """The dependence of one factor's effect on the level of another factor, where it differs most."""

    factor: int
    other: int
    difference: Estimate


@dataclass(frozen=True)
class Factorial:
    """One quantity over a design. Means give equal weight to the levels of the other factors."""

    layout: Layout
    measure: Measure
    _contrasts: dict[tuple[Place, ...], Estimate] = field(default_factory=dict, init=False, compare=False)
    _groups: dict[Place, dict[Place, list[Place]]] = field(default_factory=dict, init=False, compare=False)

    def places_at(self, levels: Levels) -> list[Place]:
        """Return the design points at which some factors have the given levels."""
        factors = tuple(levels)
        if factors not in self._groups:
            groups = self._groups[factors] = {}
            for place in self.layout.cells:
                groups.setdefault(tuple(place[factor] for factor in factors), []).append(place)
        return self._groups[factors].get(tuple(levels.values()), [])

    @cached_property
    def estimates(self) -> dict[Place, Estimate]:
        """The quantity at each design point."""
        return {place: self.estimate(place) for place in self.layout.cells}

    def estimate(self, place: Place) -> Estimate:
        """Return the quantity at one design point."""
        table, point = self._table_and_point(place)
        return self.measure.estimate(table, point) if self.is_reported(table) else NOTHING

    def _table_and_point(self, place: Place) -> tuple[EstimateTable, int]:
        cell = self.layout.cells[place]
        return cell.table, cell.point

    @cached_property
    def periods(self) -> dict[Place, float | None]:
        """The days that the quantity covers at each design point. Levels over different periods are not compared."""
        cells = self.layout.cells.items()
        return {place: self.measure.period(cell.table.points[cell.point].days) for place, cell in cells}

    def _share_periods(self, places: Sequence[Place], others: Sequence[Place]) -> bool:
        return Counter(map(self.periods.get, places)) == Counter(map(self.periods.get, others))

    def is_reported(self, table: EstimateTable) -> bool:
        """Return whether a table has the quantity. A user-defined outcome needs the agent that reports it."""
        return self.measure.quantity.key in (*QUANTITIES, *table.own_outcomes)

    @cached_property
    def known(self) -> dict[Place, float]:
        """The value at each design point at which the quantity is defined."""
        return {place: estimate.value for place, estimate in self.estimates.items() if estimate.is_known}

    @property
    def why_undefined(self) -> str:
        """Why the quantity has no value at the last design point that lacks one."""
        for place, cell in reversed(list(self.layout.cells.items())):
            if not self.is_reported(cell.table):
                return "no agent reports it"
            if place not in self.known:
                return self.measure.why_unknown(cell.table, cell.point)
        return "no run was completed"

    def selecting(self, **parts: str) -> Factorial:
        """Return the same quantity in another ``arm``, or against another ``baseline``."""
        selection = self.measure.selection._replace(**parts)
        return Factorial(self.layout, replace(self.measure, selection=selection))

    @cached_property
    def baselines(self) -> dict[str, dict[Place, Estimate]]:
        """The quantity in each baseline, except those in which it is always zero or undefined.

        This is empty if the quantity already selects a baseline or an arm.
        """
        if self.measure.selection.baseline or self.measure.selection.arm:
            return {}
        arms = {arm: self.selecting(arm=arm) for arm in BASELINES}
        return {arm: baseline.estimates for arm, baseline in arms.items() if any(baseline.known.values())}

    def shares_baseline(self, arm: str) -> bool:
        """Return whether all design points are compared with the same runs of a baseline."""
        cells = self.layout.cells.values()
        baselines = [cell.table.points[cell.point].arms.get(arm) for cell in cells]
        distinct = {(each.scenario, each.days, len(each)) for each in baselines if each is not None}
        return len(distinct) == 1

    def contrast(self, added: Sequence[Place], subtracted: Sequence[Place]) -> Estimate:
        """Estimate the mean over some design points minus the mean over as many others, from paired runs."""
        key = (*added, *subtracted)
        if key not in self._contrasts:
            self._contrasts[key] = self._contrast(added, subtracted)
        return self._contrasts[key]

    def simultaneous(self, added: Sequence[Place], subtracted: Sequence[Place], comparisons: int) -> Estimate:
        """Estimate a `contrast` whose Monte Carlo interval holds for several comparisons at once.

        In a ranking, a change from the first case has the interval of the table of estimates (`FIRST_CASE`), from which
        the ranking itself takes its verdicts.
        """
        change = self.contrast(added, subtracted).corrected(comparisons)
        if not (self._is_ranking and change.is_known) or self.measure.selection.key in RELATIVE_QUANTITIES:
            return change
        (table, point), (_, start) = map(self._table_and_point, (*added, *subtracted))
        key, baseline, arm = self.measure.selection
        if start != 0 or arm or (baseline and not table.share_baseline(point, start, baseline)):
            return change
        ranked = table.row(key, point, FIRST_CASE)
        return replace(change, low=ranked.low, high=ranked.high, comparisons=ranked.comparisons)

    @property
    def _is_ranking(self) -> bool:
        factors = self.layout.factors
        return len(factors) == 1 and bool(factors[0].ranking) and factors[0].has_reference

    def _contrast(self, added: Sequence[Place], subtracted: Sequence[Place]) -> Estimate:
        if not self._share_periods(added, subtracted):
            return NOTHING
        added_points = [self._table_and_point(place) for place in added]
        subtracted_points = [self._table_and_point(place) for place in subtracted]
        table, point = added_points[0]
        other_table, other_point = subtracted_points[0]
        is_pair_in_one_table = len(added_points) == 1 and table is other_table
        if is_pair_in_one_table and self.measure.selection == Selection(table.survival):
            # Published tables store this difference, but have no runs from which to compute it.
            return table.between(table.survival, point, other_point)
        return self.measure.contrast(added_points, subtracted_points)

    def small_amount(self, start: Sequence[Place]) -> SmallAmount:
        """Return the size below which a change from some design points, or from their baseline, does not matter."""
        selection = self.measure.selection
        if selection.baseline in BASELINES and selection.key not in RELATIVE_QUANTITIES:
            return self.selecting(baseline="", arm=selection.baseline).small_amount(start)
        level = fmean(self.estimate(place).value for place in start)
        return self.measure.small_amount(level)

    @property
    def compared_factors(self) -> list[int]:
        """The factors whose levels are each compared with a reference: one that has a reference, or the only one."""
        if self.layout.wanted:
            return []
        factors = self.layout.factors
        return [index for index, factor in enumerate(factors) if factor.has_reference or len(factors) == 1]

    def first_known(self, factor: int) -> int:
        """Return the first level of a factor at which the quantity is defined."""
        return min(place[factor] for place in self.known)

    def changes(self, factor: int, level: int) -> dict[Place, Estimate]:
        """Estimate each design point's difference from one level of a factor.

        The intervals are corrected for as many comparisons as those of the factor's `stated` effects.
        """
        comparisons = max((effect.comparisons for effect in self._stated_effects(factor)), default=1)
        changes = dict.fromkeys(self.estimates, NOTHING)
        for place in self.known:
            start = moved(place, {factor: level})
            if start in self.known:
                changes[place] = self.simultaneous([place], [start], comparisons)
        return changes

    def _stated_effects(self, factor: int) -> list[Effect]:
        """Return the first case of each `stated` comparison of a factor."""
        return [cases[0] for cases in self.stated if cases[0].factor == factor]

    @cached_property
    def gain(self) -> Estimate:
        """The difference from the nearest baseline; unknown if the design has factors."""
        if self.layout.factors or not self.baselines:
            return NOTHING
        nearest_baseline = next(iter(self.baselines))
        return self.selecting(baseline=nearest_baseline).estimates[ONLY_PLACE]

    def reference(self, factor: int) -> int:
        """Return the level of a factor from which changes are listed.

        It is the plan as reported, if that lies on the scale of a single factor or at the end of a scale in a grid.
        Otherwise it is the first level.
        """
        return self._references[factor]

    @cached_property
    def _references(self) -> list[int]:
        return [self._reference(factor) for factor in range(len(self.layout.factors))]

    def _reference(self, factor: int) -> int:
        declared = self.layout.factors[factor]
        levels = {place[factor] for place in self.known}
        candidates = levels if factor in self.compared_factors else {max(levels)}
        if declared.axis and declared.reported is not None and declared.reported in candidates:
            return declared.reported
        return min(levels)

    def from_references(self, by_case: bool = False) -> list[Effect]:
        """Return the change from each factor's `reference` to its other levels. No result decides which are listed.

        The changes are averaged over the other factors, except frameworks. With `by_case`, the changes at each
        combination of the other factors' levels follow.
        """
        changes = []
        levels = [dict.fromkeys(column) for column in zip(*self.layout.exported_cells, strict=True)]
        for effect in sorted(self.effects, key=lambda effect: (effect.factor, [*effect.within.values()])):
            splits = [self.split(effect)]
            if by_case and any(map(self.is_averaged, splits[0])) and not self.layout.wanted:
                splits.append(self.split(effect, by_case=True))
            start = self.reference(effect.factor)
            for cases in splits:
                for end in levels[effect.factor]:
                    if end != start:
                        changes += self.between(cases, start, end)
        return changes

    def split(self, effect: Effect, by_case: bool = False) -> list[Effect]:
        """Estimate one of the `effects` under each framework or, `by_case`, at all levels of the other factors."""
        averaged = [] if self.layout.wanted else self._averaged_factors(effect)
        frameworks = [index for index in averaged if self.layout.factors[index].key == "framework"]
        return self._split(effect, averaged if by_case else frameworks)

    @cached_property
    def effects(self) -> list[Effect]:
        """The effect of each factor: the clear ones first, and then by size.

        A factor with a reference comes first. Averaging would dilute its effect, so it has one effect for each
        combination of the other factors' levels. The other factors' effects are estimated at its reference level.
        """
        if self.layout.wanted:
            return self._estimate_effects(self.layout.wanted, effect_count=len(self.layout.wanted))
        factors = self.layout.factors
        reference_levels = {index: 0 for index, factor in enumerate(factors) if factor.has_reference}
        other_factors = [index for index in range(len(factors)) if index not in reference_levels]
        requests = [(index, reference_levels) for index in other_factors]
        for index in reference_levels:
            requests += [(index, levels) for levels in self._level_combinations(other_factors)]
        used_requests = [(index, within) for index, within in requests if not factors[index].why_unused]
        effects = self._estimate_effects(used_requests, effect_count=len(requests))

        def order(effect: Effect) -> tuple[bool, list[int], bool, float]:
            factor = factors[effect.factor]
            levels = list(effect.within.values()) if factor.keeps_order else []
            size = abs(effect.change.value)
            return not factor.has_reference, levels, not effect.change.is_clear, -size

        return sorted(effects, key=order)

    def _level_combinations(self, factors: Sequence[int]) -> list[dict[int, int]]:
        """Return every combination of the levels of some factors."""
        ranges = [self.layout.factors[factor].levels for factor in factors]
        return [dict(zip(factors, levels, strict=True)) for levels in product(*ranges)]

    def _estimate_effects(self, requests: Sequence[tuple[int, Levels]], effect_count: int) -> list[Effect]:
        """Estimate the effect of each requested factor at given levels of others, leaving out undefined effects."""
        effects = [self._effect(factor, within, effect_count) for factor, within in requests]
        return [effect for effect in effects if effect is not None]

    def _effects_of(self, factor: int) -> list[Effect]:
        return [effect for effect in self.effects if effect.factor == factor]

    @cached_property
    def stated(self) -> list[list[Effect]]:
        """The comparisons that an answer states. Each is the change between two levels of a factor, in all its cases.

        Comparisons with a reference come first, then the clear ones. Among these a factor on a scale leads, since it is
        the axis of the chart, unless another effect is more than twice as large.
        """
        comparisons = self._unsorted_comparisons()
        clear_sizes = [abs(effect.change.value) for effect in chain(*comparisons) if effect.change.is_clear]
        largest = max(clear_sizes, default=0)
        leading_comparisons = one_for_each_factor(comparisons)

        def order(cases: Sequence[Effect]) -> tuple[bool, ...]:
            factor = self.layout.factors[cases[0].factor]
            if factor.has_reference:
                return ()  # sorts before every other key
            leads_its_factor = any(cases is leading for leading in leading_comparisons)
            is_minor = max(abs(effect.change.value) for effect in cases) < largest / 2
            return not _any_clear(cases), not leads_its_factor, is_minor, not factor.axis

        return sorted(comparisons, key=order)

    def _unsorted_comparisons(self) -> list[list[Effect]]:
        """Return the effects to state, grouped by their factor and the two levels that they compare."""
        groups: dict[tuple[int, int, int], list[Effect]] = {}
        for effect in self.effects:
            key = (effect.factor, effect.start, effect.end)
            if self.layout.wanted:
                groups.setdefault(key, []).append(effect)
            elif self.ranking:
                for ranked_effect in self._notable_effects():
                    groups[effect.factor, ranked_effect.start, ranked_effect.end] = [ranked_effect]
            elif self.layout.factors[effect.factor].has_reference:
                if key not in groups:
                    groups[key] = self.between(self._effects_of(effect.factor), effect.start, effect.end)
            else:
                cases = self._by_case(effect)
                comparisons = self._from_first_level(cases) or [cases]
                for comparison in comparisons:
                    first_case = comparison[0]
                    groups[effect.factor, first_case.start, first_case.end] = comparison
        return list(groups.values())

    @cached_property
    def ranking(self) -> list[Effect]:
        """The change from the reference to each other case, by rank; empty unless the design is a ranking.

        A quantity that has no better direction is ranked by the size of its changes.
        """
        if not self._is_ranking:
            return []
        effects = []
        for level in self.layout.factors[0].levels[1:]:
            effects += self.between(self.effects, start=0, end=level)
        return sorted(effects, key=self.rank_score, reverse=True)

    def rank_score(self, effect: Effect) -> float:
        """Return the size of a change in the direction of the `ranking`, which is negative for the opposite one."""
        change = effect.change.value
        if not self.measure.better:
            return abs(change)
        gain = change if self.measure.better == "higher" else -change
        return gain if self.layout.factors[effect.factor].ranking == "gains" else -gain

    def _notable_effects(self) -> list[Effect]:
        """Return the first two rises or falls in the direction of the `ranking`, and the largest in the other.

        Without any in that direction, the case that ranks first takes their place.
        """
        changes = [effect for effect in self.ranking if effect.is_change]
        leaders = [effect for effect in changes if self.rank_score(effect) > 0]
        opposites = [effect for effect in changes if self.rank_score(effect) < 0]
        return (leaders[:2] or self.ranking[:1]) + opposites[-1:]

    @cached_property
    def listed(self) -> list[Effect]:
        """The effects that tables show: the `stated` ones, then the remaining levels of the `compared_factors`."""
        effects = list(chain.from_iterable(self.stated))
        for factor in self.compared_factors:
            cases = self._effects_of(factor)
            start = self.reference(factor)
            listed_ends = {
                effect.end for effect in effects if effect.factor == factor and effect.start == start
            }
            for level in self.layout.factors[factor].levels:
                if level != start and level not in listed_ends:
                    effects += self.between(cases, start, level)
        return effects

    def _by_case(self, average: Effect) -> list[Effect]:
        """Split an average effect into one effect for each case of the factors on which it may depend."""
        factors = self._splitting_factors(average)
        if not factors:
            return [average]
        effects = self._split(average, factors)
        strongest = max(effects, key=Effect.strength)
        return self.between(effects, strongest.start, strongest.end)

    def _split(self, average: Effect, factors: Sequence[int]) -> list[Effect]:
        """Estimate an average effect again, at each combination of the levels of some factors."""
        if not factors:
            return [average]
        cases = [{**average.within, **levels} for levels in self._level_combinations(factors)]
        requests = [(average.factor, case) for case in cases]
        return self._estimate_effects(requests, effect_count=len(self.effects) * len(cases))

    def _averaged_factors(self, effect: Effect) -> list[int]:
        """Return the factors over which an effect is averaged."""
        indices = range(len(self.layout.factors))
        return [index for index in indices if index != effect.factor and index not in effect.within]

    def _from_first_level(self, cases: Sequence[Effect]) -> list[list[Effect]]:
        """Return the two strongest comparisons with a factor's first level, or one if no change is clear.

        The list is empty if the factor is a scale, or if only another pair of its levels clearly differs.
        """
        if self.layout.factors[cases[0].factor].axis:
            return []
        first_level, *other_levels = cases[0].means.keys()
        comparisons = [self.between(cases, first_level, level) for level in other_levels]
        comparisons.sort(key=lambda effects: max(effect.strength() for effect in effects), reverse=True)
        if _any_clear(comparisons[0]):
            return comparisons[:2]
        if _any_clear(cases):
            return []
        return comparisons[:1]

    def between(self, cases: Sequence[Effect], start: int, end: int) -> list[Effect]:
        """Re-estimate each case's effect from level `start` to level `end`, and return them in the design's order."""
        effects = []
        for effect in sorted(cases, key=lambda case: list(case.within.values())):
            if (effect.start, effect.end) == (start, end):
                effects.append(effect)
            elif start in effect.means and end in effect.means:
                change = self.simultaneous(effect.points[end], effect.points[start], effect.comparisons)
                small = self.small_amount(effect.points[start])
                effects.append(effect._replace(start=start, end=end, change=change, turn=None, small=small))
        return effects

    def has_only_small_effects(self, factor: int) -> bool:
        """Return whether every listed effect of a factor is smaller than the small amount."""
        verdicts = {effect.verdict for effect in self.listed if effect.factor == factor}
        return verdicts == {Verdict.SMALL}

    @cached_property
    def in_own_units(self) -> Factorial:
        """The quantity itself or, for a percentage of a poorly known baseline, the difference from that baseline."""
        is_poorly_known = any(each.few_runs and math.isnan(each.low) for each in self.estimates.values())
        if self.measure.is_relative and is_poorly_known:
            return self.selecting(key=self.measure.quantity.key)
        return self

    def typical_pair(self, effect: Effect) -> tuple[Place, Place]:
        """Return the design points, before and after, whose difference is nearest to an effect's average change."""
        pairs = zip(effect.points[effect.start], effect.points[effect.end], strict=True)
        return min(
            pairs, key=lambda pair: abs(self.known[pair[1]] - self.known[pair[0]] - effect.change.value)
        )

    def is_averaged(self, effect: Effect) -> bool:
        """Return whether an effect is averaged over other factors."""
        return len(effect.within) + 1 < len(self.layout.factors)

    def _splitting_factors(self, effect: Effect) -> list[int]:
        """Return the framework and all clearly interacting factors, among those over which an effect is averaged."""
        interacting_pairs = [{interaction.factor, interaction.other} for interaction in self.interactions]
        indices = []
        for index in self._averaged_factors(effect):
            if self.layout.factors[index].key == "framework" or {index, effect.factor} in interacting_pairs:
                indices.append(index)
        return indices

    def _defined_places(self, levels: Levels) -> list[Place]:
        """Return the design points with the given levels at which the quantity is defined."""
        return [place for place in self.places_at(levels) if place in self.known]

    def _matched(self, cases: Sequence[Levels]) -> list[list[Place]]:
        """Return the points of each case, at those levels of the other factors at which all cases are defined."""
        groups: list[list[Place]] = [[] for _ in cases]
        for place in self._defined_places(cases[0]):
            counterparts = [moved(place, case) for case in cases]
            if all(counterpart in self.known for counterpart in counterparts):
                for group, counterpart in zip(groups, counterparts, strict=True):
                    group.append(counterpart)
        return groups

    def _mean(self, places: Sequence[Place]) -> float:
        return fmean(self.known[place] for place in places)

    def _comparable(self, factor: int, within: Levels) -> dict[int, list[Place]]:
        """Return the design points at each level of a factor, matched on the levels of the other factors.

        Levels are added from the one with the most defined points, for as long as a match remains.
        """
        others_at: dict[int, set[Place]] = {}
        for place in self._defined_places(within):
            others_at.setdefault(place[factor], set()).add(moved(place, {factor: 0}))
        levels = sorted(others_at, key=lambda level: (len(others_at[level]), level), reverse=True)
        matches = accumulate((others_at[level] for level in levels), lambda shared, own: shared & own)
        kept = sorted(compress(levels, matches))
        if len(kept) < 2:
            return {}
        groups = dict(zip(kept, self._matched([{**within, factor: level} for level in kept]), strict=True))
        first = groups[kept[0]]
        groups = {level: places for level, places in groups.items() if self._share_periods(places, first)}
        return groups if len(groups) > 1 else {}

    def _effect(self, factor_index: int, within: Levels, effect_count: int) -> Effect | None:
        """Estimate a factor's effect, as one of `effect_count` effects; None if it has no two comparable levels.

        A reference is compared with the level that differs most from it. A scale, or a factor with two levels, is
        compared from end to end. Otherwise the levels with the lowest and the highest mean are compared.
        """
        factor = self.layout.factors[factor_index]
        groups = self._comparable(factor_index, within)
        if not groups or (factor.has_reference and 0 not in groups):
            return None
        means = {level: self._mean(places) for level, places in groups.items()}

        def between(start: int, end: int, choices: int) -> Effect:
            change = self.simultaneous(groups[end], groups[start], choices * effect_count)
            return Effect(
                factor=factor_index,
                within=within,
                means=means,
                start=start,
                end=end,
                change=change,
                comparisons=choices * effect_count,
                points=groups,
                small=self.small_amount(groups[start]),
            )

        first, *inner, last = means.keys()
        lowest, highest = _lowest_and_highest(means)
        if factor.has_reference:
            candidates = [between(first, level, choices=len(means) - 1) for level in (*inner, last)]
            return max(candidates, key=Effect.strength)
        if inner and not factor.axis:
            return between(lowest, highest, choices=math.comb(len(means), 2))

        def differs_from_both_ends(level: int) -> bool:
            return all(between(end, level, choices=len(inner)).is_change for end in (first, last))

        start, end = first, last
        if factor.reported == last:  # changes are measured from the plan as reported
            start, end = last, first
        effect = between(start, end, choices=1)
        for level in (highest, lowest):
            if level in inner and differs_from_both_ends(level):
                return effect._replace(turn=level)
        return effect

    @cached_property
    def interactions(self) -> list[Interaction]:
        """The differences in differences that are clear after correcting for the number examined."""
        leading: dict[int, Effect] = {}
        for effect in self.effects:
            leading.setdefault(effect.factor, effect)
        pairs = list(combinations(leading.values(), 2))
        # An effect compares only two levels. Reversing the pair examines its factor's other levels too.
        pairs += [(other, effect) for effect, other in pairs if len(effect.means) > 2]
        candidates = [self._interaction(effect, other, len(pairs)) for effect, other in pairs]
        return [interaction for interaction in candidates if interaction is not None]

    def _interaction(self, effect: Effect, other: Effect, pair_count: int) -> Interaction | None:
        """Return how `effect` depends on the factor of `other`; None if it does not clearly depend on it."""

        def start_and_end(level: int) -> list[Levels]:
            return [{effect.factor: end, other.factor: level} for end in (effect.start, effect.end)]

        levels = [level for level in other.means if all(self._matched(start_and_end(level)))]
        if len(levels) < 2:
            return None
        cases: list[Levels] = []
        for level in levels:
            cases += start_and_end(level)
        groups = self._matched(cases)  # starts and ends alternate
        if not all(groups):
            return None
        before = dict(zip(levels, groups[0::2], strict=True))
        after = dict(zip(levels, groups[1::2], strict=True))
        changes = {level: self._mean(after[level]) - self._mean(before[level]) for level in levels}
        first, second = sorted(_lowest_and_highest(changes))
        choices = pair_count * math.comb(len(levels), 2)
        # Each side averages two groups, so the contrast is half of the difference in differences.
        halved = self.contrast(after[second] + before[first], before[second] + after[first])
        difference = halved.times(2).corrected(choices)
        if not difference.is_clear or math.isclose(changes[first], changes[second]):
            return None
        return Interaction(effect.factor, other.factor, difference)


def extremes(effects: Sequence[Effect], most: int = 2) -> list[Effect]:
    """Return at most `most` effects in their given order, spread from the lowest change to the highest."""
    ranked = sorted(range(len(effects)), key=lambda index: effects[index].change.value)
    return [effects[index] for index in sorted(evenly_chosen(ranked, most))]


def one_for_each_factor(comparisons: Sequence[list[Effect]]) -> list[list[Effect]]:
    """Return the first comparison of each factor, in the given order."""
    first: dict[int, list[Effect]] = {}
    for effects in comparisons:
        first.setdefault(effects[0].factor, effects)
    return list(first.values())


def evenly_chosen[Item](items: Sequence[Item], most: int) -> list[Item]:
    """Return at most `most` items, evenly spread from the first to the last."""
    positions = np.linspace(0, len(items) - 1, min(len(items), most))
    return [items[round(position)] for position in positions]


def _any_clear(effects: Sequence[Effect]) -> bool:
    return any(effect.change.is_clear for effect in effects)


def _lowest_and_highest(values: Mapping[int, float]) -> tuple[int, int]:
    """Return the levels with the lowest and the highest value."""
    ranked = sorted(values, key=lambda level: values[level])
    return ranked[0], ranked[-1]


def moved(place: Place, levels: Levels) -> Place:
    """Return a position in the design with some factors set to the given levels."""
    return tuple(levels.get(factor, level) for factor, level in enumerate(place))
