"""Say what one factor does to a quantity, and give the level in each case that was asked about.

A *scale* is a numeric factor. The *pivot* is the level with which the others are compared.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import groupby
from statistics import fmean

from analysis.answers.words.effect_words import weightiest
from analysis.answers.words.level_words import (
    SLIGHT,
    LevelWords,
    ascending,
    degree,
    doubt_sentence,
    fraction_words,
    increase,
    is_close,
    movement,
    no_difference,
    reverse,
    survival_period,
    topic,
)
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factor, Factorial, Place
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.verdicts import is_change
from analysis.estimation.vocabulary import POINTS
from analysis.wording.case_phrases import STANDARD, either
from analysis.wording.phrases import flagged
from environment.support.formatting import listed

MOST_LEVELS = 6
"""The most levels of a factor that are all quoted."""
LITTLE, ALL = 0.2, 0.95
"""The fractions of the plan's benefit below which a change is little, and from which a loss is all of it."""


def introduction(factor: Factor, level: int) -> str:
    """Return the phrase for a level at the first mention of its factor: "if Germany stays out"."""
    return factor.introductions[level] if factor.introductions else factor.condition(level)


def reminder(factor: Factor, level: int) -> str:
    """Return the phrase for a level of a factor that has been named: "if it takes part"."""
    return factor.reminders[level] if factor.reminders else factor.condition(level)


class FactorWords(LevelWords):
    """The sentences on the factor of some `effects`, the leading one first.

    Other factors are held at the levels `within`. Over any that is not, a level is given as a range.
    `alone` has the quantity with Ukraine alone, if that is to be given. With `is_plan`, the pivot is the plan.
    """

    def __init__(
        self,
        factorial: Factorial,
        scope: str,
        effects: Sequence[Effect],
        within: Mapping[int, int] | None = None,
        alone: Factorial | None = None,
        is_plan: bool = False,
    ) -> None:
        super().__init__(factorial, scope)
        self._effects = effects
        self._alone = alone
        self._is_plan = is_plan
        self._index = effects[0].factor
        self.factor = factorial.layout.factors[self._index]
        self.is_scale = bool(self.factor.axis) and not self.factor.has_reference
        self._places: dict[int, list[Place]] = {}
        for place in factorial.known:
            if all(place[index] == level for index, level in (within or {}).items()):
                self._places.setdefault(place[self._index], []).append(place)

    def _effect(self, start: int, end: int) -> Effect:
        """Return the change between two levels, with the verdict of the table if that has it."""
        means = {level: fmean(self._values(level)) for level in self._places}
        for effect in self._effects:
            if {effect.start, effect.end} == {start, end}:
                return (effect if effect.start == start else reverse(effect))._replace(means=means)
        leading = self._effects[0]
        change = self._factorial.contrast(self._places[end], self._places[start]).corrected(
            leading.comparisons
        )
        return leading._replace(means=means, start=start, end=end, change=change, turn=None)

    @cached_property
    def _starts_as_reported(self) -> bool:
        """Whether the pivot is the unchanged case, or the plan as reported."""
        leading = self._effects[0]
        levels = (leading.start, leading.end) if self.is_scale else self._places
        return self.factor.has_reference or self.factor.reported in levels

    @cached_property
    def judged(self) -> list[Effect]:
        """The change along a scale, or those from the pivot to the other quoted cases, the highest first."""
        leading = ascending(self._effects[0], self.factor)
        if self.is_scale:
            effect = reverse(leading) if self.factor.reported == leading.end else leading
            return [self._effect(effect.start, effect.end)]
        pivot = self.factor.reported if self.factor.reported in self._places else min(self._places)
        levels = [level for level in self._places if level != pivot]
        if len(levels) >= MOST_LEVELS:
            stated = [
                level for effects in self._factorial.stated for level in (effects[0].end, effects[0].start)
            ]
            levels = [level for level in dict.fromkeys(stated) if level in levels]
        effects = [self._effect(pivot, level) for level in levels]
        sign = -1 if self._measure.better == "lower" else 1
        return sorted(effects, key=lambda effect: -sign * effect.change.value)

    @property
    def has_one_step(self) -> bool:
        """Whether the sentences describe a single change: along a scale, or between two cases."""
        return self.is_scale or len(self._places) == 2

    @cached_property
    def _levels(self) -> list[int]:
        """The quoted levels. Those of a scale are in the order of its change, and others follow the pivot."""
        effect = self.judged[0]
        if not self.is_scale:
            return [effect.start, *(each.end for each in self.judged)]
        levels = sorted(self._places, reverse=effect.start > effect.end)
        notable = {levels[0], levels[-1], effect.start, effect.end, effect.turn, self.factor.reported}
        return [level for level in levels if len(levels) <= MOST_LEVELS or level in notable]

    def _values(self, *levels: int, source: Factorial | None = None) -> list[float]:
        known = (source or self._factorial).known
        return [known[place] for level in levels for place in self._places[level] if place in known]

    def _figure(self, level: int) -> str:
        return self.span(self._values(level))

    def _entries(self, levels: Sequence[int], is_named: bool) -> list[str]:
        """Return the figure and the phrase of some levels. Neighbours that read the same share one entry.

        Unless the factor `is_named`, it is introduced with each level up to the first that shows its scale.
        """
        entries = []
        for figure, group in groupby(levels, key=self._figure):
            equal_levels = [*group]
            naming = reminder if is_named else introduction
            phrases = [naming(self.factor, level) for level in equal_levels]
            entries.append(f"{figure}{'' if entries else self._unit} {either(phrases)}")
            is_named = is_named or any(self.factor.values[x] and x != self._standard for x in equal_levels)
        return entries

    @property
    def _standard(self) -> int | None:
        return next((level for level in self._places if reminder(self.factor, level) == STANDARD), None)

    def sentences(self, opening: str) -> list[str]:
        """Return the claim with its levels, and then the sentences on any other levels and on Ukraine alone."""
        if self._measure.quantity.key == "cost" and (costs := self._relative_levels(is_named=False)):
            return [sentence(opening, costs)]
        if not self.has_one_step:
            return [sentence(opening, self._cases(is_named=False)), self._selection, self._sentence_alone]
        effect = self.judged[0]
        comparators = [f"{self.figure_alone} with {UKRAINE_ALONE}"] if self.figure_alone else []
        benefit = self._benefit(effect)
        inner_levels = []
        if self._names_end:
            new, old = self._figure(effect.end), self._figure(effect.start)
            level = self.stating(new + self._unit) if benefit or self._is_contribution else new + self._unit
            others = [f"{old} {reminder(self.factor, effect.start)}"] if old != new else []
            figures = _against([level if others else f"{level} either way"], others + comparators)
            inner_levels = [level for level in self._levels if level not in (effect.start, effect.end)]
        elif self._is_flat:
            first, *inner, last = self._levels
            levels = [first, *(level for level in inner if level != self._standard), last]
            cases = either([introduction(self.factor, level) for level in levels])
            figures = _against([f"{self.span(self._values(*self._levels))}{self._unit} {cases}"], comparators)
        else:
            figures = _against(self._entries(self._levels, is_named=False), comparators)
        claim = f"{benefit} {introduction(self.factor, effect.end)}" if benefit else self._claim(effect)
        changes = [effect.change] if effect.is_change or effect.turn else []
        inner_entries = self._entries(inner_levels, is_named=True)
        return [
            sentence(opening, flagged(f"{claim}: {figures}", changes)),
            sentence(f"{self.pronoun} is {_series(inner_entries)}") if inner_entries else "",
            "" if comparators else self._sentence_alone,
        ]

    @property
    def pronoun(self) -> str:
        """The quantity once it has been named."""
        return "the share" if self.subject.startswith("the share") else "the figure"

    @property
    def _is_flat(self) -> bool:
        """Whether the quantity is about the same at all levels."""
        return all(not each.is_change and each.turn is None and is_close(each) for each in self.judged)

    @property
    def _names_end(self) -> bool:
        """Whether the claim is about the far end of the factor, rather than about a trend."""
        effect = self.judged[0]
        is_one_change = effect.is_change and effect.turn is None
        return not self.is_scale or (self._starts_as_reported and is_one_change and self._standard is None)

    def _claim(self, effect: Effect) -> str:
        """Return the verdict on the single change, as a clause that names the quantity and what is varied."""
        course = introduction(self.factor, effect.end) if self._names_end else increase(self.factor)
        if effect.turn is not None:
            is_peak = effect.means[effect.turn] > effect.means[effect.start]
            return f"{self.subject} {'rises and then falls' if is_peak else 'falls and then rises'} {course}"
        if self.is_scale and not effect.is_change:
            return f"{topic(self.factor)} makes {no_difference(effect)} to {self.subject}"
        if not self._names_end and self._wavers:
            course += ", though not steadily"
        if self._counts_ceasefires and (effect.is_change or is_close(effect)):
            period = survival_period(self._measure)
            return f"{self.comparative(effect)} cease-fires last {period}{self._scope} {course}"
        if self.factor.key == "framework" and (self._measure.unit == "%" or not effect.is_change):
            return f"{self.subject} is {self.comparative(effect)} {course}"
        return f"{self.subject} {self.predicate(effect)} {course}"

    @property
    def _wavers(self) -> bool:
        """Whether the quoted levels of a scale do not all move one way."""
        effect = self.judged[0]
        in_order = sorted(self._levels, key=effect.means.__getitem__, reverse=effect.change.value < 0)
        return [*map(self._figure, in_order)] != [*map(self._figure, self._levels)]

    def _benefit(self, effect: Effect) -> str:
        """Return a clause on the part of the plan's gain over Ukraine alone that a change costs; otherwise nothing."""
        is_loss = effect.is_change and effect.change.value < 0 and self._names_end
        if not (is_loss and self._counts_ceasefires and self._is_plan and self._starts_as_reported):
            return ""
        gains = self._factorial.selecting(baseline=UKRAINE_ALONE)
        old_gain, new_gain = (gains.estimate(self._places[level][0]) for level in (effect.start, effect.end))
        if not (self._alone and self.figure_alone and is_change(old_gain)):
            return ""
        alone = fmean(self._values(effect.start, source=self._alone))
        loss = -self._fraction(effect.means[effect.start], effect.means[effect.end], alone)
        if math.isnan(loss) or old_gain.low < SLIGHT * effect.small.size:
            return ""
        if is_change(new_gain) and new_gain.value < 0:
            return f"the plan does worse than {UKRAINE_ALONE}"
        part = "little" if loss < LITTLE else "all" if loss >= ALL else fraction_words(loss) or "nearly all"
        return f"{part} of the plan's benefit is lost"

    def _cases(self, is_named: bool) -> str:
        """Return a clause with the level at the pivot, and how each other case compares with it."""
        pivot = self.judged[0].start
        phrase = (reminder if is_named else introduction)(self.factor, pivot)
        clauses = [f"{self.stating(self._figure(pivot) + self._unit)} {phrase}"]
        are_distinct = self.factor.has_reference or self.factor.key == "framework"
        naming = introduction if are_distinct and not is_named else reminder
        for comparative, effects in groupby(self.judged, key=self.comparative):
            cases = [f"{naming(self.factor, each.end)} ({self._figure(each.end)})" for each in effects]
            clauses.append(f"{comparative} {listed(cases, 'or')}")
        changes = [effect.change for effect in self.judged if effect.is_change]
        return flagged(f"{', '.join(clauses[:-1])}, and {clauses[-1]}", changes)

    @property
    def _selection(self) -> str:
        """The sentence that only some of many cases are quoted; otherwise nothing."""
        count = len(self._places) - 1
        return f"These are the largest of {count} changes." if len(self.judged) < count else ""

    def _relative_levels(self, is_named: bool) -> str:
        """Return a clause with each level in per cent of the pivot's, for a unit that is the model's own."""
        pivot, *others = self._levels
        entries = []
        for effect in sorted(
            (self._effect(pivot, level) for level in others), key=lambda x: abs(x.change.value)
        ):
            percentage = self._words.percentage(effect)
            if effect.is_change and not percentage:
                return ""
            comparative = "higher" if effect.change.value > 0 else "lower"
            phrase = (reminder if entries or is_named else introduction)(self.factor, effect.end)
            entries.append(f"{percentage or 'not clearly'} {comparative} {phrase}")
        if is_named and len(entries) == 1 and percentage:
            return f"{self.subject} {movement(effect)} by {percentage}"
        return f"{self.subject} is {listed(entries)} than {reminder(self.factor, pivot)}"

    @cached_property
    def _ends_alone(self) -> list[str]:
        """The figures with Ukraine alone at the two ends of the single change, if they clearly differ."""
        effect = self.judged[0]
        ends = [self._values(level, source=self._alone) for level in (effect.start, effect.end)]
        if not (self._alone and self.has_one_step and all(ends)) or len(ends[0]) != len(ends[1]):
            return []
        change = self._alone.contrast(self._places[effect.end], self._places[effect.start])
        figures = [self.level(fmean(values)) for values in ends]
        is_moved = is_change(change.corrected(effect.comparisons), effect.small) and len({*figures}) > 1
        return figures if is_moved else []

    @cached_property
    def figure_alone(self) -> str:
        """The level with Ukraine alone; empty if it has none, or if the factor clearly moves it."""
        values = self._values(*self._levels, source=self._alone) if self._alone else []
        if not values or self._ends_alone:
            return ""
        is_steady = max(values) - min(values) < self.judged[0].small.size
        return self.level(values[0]) if is_steady else self.span(values)

    @property
    def _sentence_alone(self) -> str:
        opening = f"with {UKRAINE_ALONE}"
        noun = self.pronoun
        if self._ends_alone:
            old, new = self._ends_alone
            is_rise = float(new.rstrip("%").replace(",", "")) > float(old.rstrip("%").replace(",", ""))
            course = "" if self._names_end else " over the same range"
            return sentence(opening, f"{noun} {'rises' if is_rise else 'falls'} from {old} to {new}{course}")
        return sentence(opening, f"{noun} is {self.figure_alone}") if self.figure_alone else ""

    @property
    def doubt(self) -> str:
        """The sentence on how large an undetected difference could be, or on a clear one over the user's ranges."""
        effect = weightiest(self.judged)
        ends = self._words.over_ranges(effect.change).replace(" to ", " and ")
        if effect.is_change and ends and self.has_one_step:
            unit = POINTS if self._measure.scale > 1 else self._measure.unit
            return f"Over the given ranges, the change probably lies between {ends}{unit}."
        if effect.is_change or effect.turn is not None:
            return ""
        return doubt_sentence([each.change for each in self.judged], effect.small, self._measure)

    def in_brief(self, is_row: bool = False, has_comparator: bool = True) -> str:
        """Return a clause on cases that an earlier sentence has named. That on a further row names no quantity."""
        if self._measure.quantity.key == "cost" and (costs := self._relative_levels(is_named=True)):
            return costs
        subject = self.pronoun if is_row else self.subject
        effect = weightiest(self.judged)
        comparators = (
            [f"{self.figure_alone} with {UKRAINE_ALONE}"] if has_comparator and self.figure_alone else []
        )
        if self._is_flat:
            extent = "in either case" if len(self._places) == 2 else "in all these cases"
            return _against(
                [f"{subject} is {self.span(self._values(*self._levels))}{self._unit} {extent}"], comparators
            )
        if not self.has_one_step:
            return self._cases(is_named=True).replace(self.subject, subject, 1)
        if effect.turn is not None or not effect.is_change:
            verdict = "" if effect.turn else f" {movement(effect)}: it"
            return (
                f"{subject}{verdict} is {_against(self._entries(self._levels, is_named=True), comparators)}"
            )
        levels = f"from {self._figure(effect.start)} to {self._figure(effect.end)}{self._unit}"
        clause = f"{subject} {movement(effect)} {levels}"
        if is_row:
            clause = f"the same change {'raises' if effect.change.value > 0 else 'lowers'} {subject} {levels}"
        return flagged(_against([clause], comparators), [effect.change])

    def course(self, effect: Effect) -> str:
        """Return the words with which a later sentence refers to one of the `judged` changes; they may be empty."""
        if not self._names_end:
            return "over that range"
        return reminder(self.factor, effect.end) if len(self._places) > 2 else ""


def _against(entries: Sequence[str], others: Sequence[str]) -> str:
    return f"{_series(entries)}, against {_series(others)}" if others else _series(entries)


def _series(entries: Sequence[str]) -> str:
    """Join levels with their cases. A comma ends a long clause that the last level would seem to continue."""
    *earlier, last = entries
    is_long = earlier and len(earlier[-1].partition(" if ")[2].split()) > 6
    return f"{', '.join(earlier)}, and {last}" if is_long else listed(entries)
