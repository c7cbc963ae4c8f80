"""Say what one factor does to a quantity, and give the level in each case that was asked about.

A *scale* is a numeric factor. The *pivot* is the level with which the others are compared.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping, Sequence
from functools import cached_property, partial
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
    is_firm,
    movement,
    no_difference,
    reverse,
    topic,
)
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factor, Factorial, Place
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.verdicts import is_change
from analysis.estimation.vocabulary import POINTS
from analysis.wording.case_phrases import either, in_place_of
from analysis.wording.phrases import flagged
from environment.support.formatting import listed
from experiments.settings.labels import label_of

MOST_LEVELS = 6
"""The most levels of a factor that are all quoted."""
LITTLE, MOST, ALL = 0.2, 0.6, 0.95
"""The fraction below which a part is little, and those from which it is most or all."""
BASELINE = re.compile("no delay|at once|plan|assumed|good faith")
"""Matches the phrases that need no mark as the plan as reported."""
STEADY = 0.02
"""The relative spread up to which the levels with Ukraine alone are given as one."""
ALONE = f"with {UKRAINE_ALONE}"
CIRCUMSTANCES = ("bad_faith", "incentive", "believed_reliability")
"""The settings that nobody can choose, besides those on the model's own scales."""


def is_circumstance(factor: Factor) -> bool:
    """Return whether a factor describes the world or whole cases, rather than a choice."""
    label = label_of(factor.key)
    is_set_of_cases = factor.has_own_labels or factor.key == "framework"
    return not factor.has_reference and (is_set_of_cases or label.is_abstract or label.form in CIRCUMSTANCES)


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
        self._places: dict[int, list[Place]] = {}
        for place in factorial.known:
            if all(place[index] == level for index, level in (within or {}).items()):
                self._places.setdefault(place[self._index], []).append(place)
        self._pivot = self.factor.reported if self.factor.reported in self._places else min(self._places)
        is_plan_and_another = self._pivot == self.factor.reported and len(self._places) == 2
        self.is_scale = bool(self.factor.axis) and not (self.factor.has_reference or is_plan_and_another)
        self.is_pair = not self.is_scale and len(self._places) == 2

    def _effect(self, start: int, end: int) -> Effect:
        """Return the change between two levels, with the verdict of the table if that has it and the levels agree."""
        means = {level: fmean(self._values(level)) for level in self._places}
        for effect in self._effects:
            is_pair = {effect.start, effect.end} == {start, end}
            if is_pair and effect.change.value * (means[effect.end] - means[effect.start]) >= 0:
                return (effect if effect.start == start else reverse(effect))._replace(means=means)
        leading = self._effects[0]
        change = self._factorial.contrast(self._places[end], self._places[start])
        change = change.corrected(leading.comparisons)
        return leading._replace(means=means, start=start, end=end, change=change, turn=None)

    @cached_property
    def judged(self) -> list[Effect]:
        """The change up a scale, or those from the pivot to the other quoted cases, the best first."""
        if self.is_scale:
            leading = ascending(self._effects[0], self.factor)
            return [self._effect(leading.start, leading.end)]
        levels = [level for level in self._places if level != self._pivot]
        if len(levels) >= MOST_LEVELS:
            firsts = [first for first, *_ in self._factorial.stated if first.factor == self._index]
            stated = {level for first in firsts for level in (first.start, first.end)}
            levels = [level for level in levels if level in stated]
        effects = [self._effect(self._pivot, level) for level in levels]
        return sorted(effects, key=self._gain, reverse=True)

    def _gain(self, effect: Effect) -> float:
        """Return a change so that the best case has the highest value or, in a ranking of losses, the worst."""
        is_reversed = (self._measure.better == "lower") != (self.factor.ranking == "losses")
        return -effect.change.value if is_reversed else effect.change.value

    @cached_property
    def levels(self) -> list[int]:
        """The quoted levels: along a scale, or else the pivot and then the others."""
        effect = self.judged[0]
        if not self.is_scale:
            return [self._pivot, *(each.end for each in self.judged)]
        levels = sorted(self._places)
        notable = {levels[0], levels[-1], effect.start, effect.end, effect.turn, self.factor.reported}
        return [level for level in levels if len(levels) <= MOST_LEVELS or level in notable]

    def _values(self, *levels: int, source: Factorial | None = None) -> list[float]:
        known = (source or self._factorial).known
        return [known[place] for level in levels for place in self._places[level] if place in known]

    def _figure(self, level: int) -> str:
        return self.span(self._values(level))

    def _entries(self, levels: Sequence[int], is_named: bool, unit: str) -> list[str]:
        """Return the figure and the phrase of some levels. Neighbours that read the same share one entry.

        Unless the factor `is_named`, it is introduced with each level up to the first that shows its scale.
        """
        entries: list[str] = []
        for figure, group in groupby(levels, key=self._figure):
            equal_levels = [*group]
            phrases = [self._phrase(level, is_named) for level in equal_levels]
            is_reported = self.is_scale and equal_levels == [self.factor.reported]
            mark = " (the baseline)" if is_reported and not BASELINE.search(phrases[0]) else ""
            entries.append(f"{figure}{'' if entries else unit} {either(phrases)}{mark}")
            is_named = is_named or any(self.factor.values[x] for x in equal_levels)
        return entries

    def _phrase(self, level: int, is_named: bool) -> str:
        """Return the phrase for a level. One of several unlike cases says nothing about the others."""
        are_unlike = self.factor.key in ("framework", "case") and not self.is_pair
        return (reminder if is_named and not are_unlike else introduction)(self.factor, level)

    def sentences(self, opening: str) -> list[str]:
        """Return the claim with its levels, and any further sentences that these need."""
        if costs := self._relative_levels(is_named=False):
            return [sentence(opening, costs)]
        first, *others = (
            self._on_scale() if self.is_scale else [self._on_pair()] if self.is_pair else self._on_cases()
        )
        changes = [effect.change for effect in self.judged if effect.is_change or effect.turn]
        return [
            sentence(opening, flagged(first, changes)),
            *(sentence(clause) for clause in others if clause),
        ]

    def _on_pair(self) -> str:
        """Return the clause on two cases."""
        [effect] = self.judged
        new, old = self._figure(effect.end), self._figure(effect.start)
        case, old_case = introduction(self.factor, effect.end), reminder(self.factor, effect.start)
        if not effect.is_change and not case.startswith("if "):
            link = f"as {re.sub('^if', 'when', old_case)}" if is_close(effect) else f"than {old_case}"
            levels = f"{link}: {new}{self._unit}" if new == old else f"({new}{self._unit}) {link} ({old})"
            return _against([f"{self.comparing(effect)} {case} {levels}"], self._comparators)
        if benefit := self._benefit(effect):
            others = [f"{old} {old_case}", *self._comparators]
            return f"{benefit} {case}: {_against([self.stating(new + self._unit)], others)}"
        cases = in_place_of(case, introduction(self.factor, effect.start))
        if self._moves_alone:
            old_alone, new_alone = (self.span(self._values(x, source=self._alone)) for x in self.levels)
            own = f"from {old} to {new}{self._unit} {self._with_partners}"
            alone = f"from {old_alone} to {new_alone} {ALONE}"
            return f"{self.subject} {self.predicate(effect)} {cases}: {own}, and {alone}"
        if new == old:
            return f"{self._claim(effect)} {cases}: {_against([f'{new}{self._unit} either way'], self._comparators)}"
        level = self.stating(new + self._unit) if self._is_contribution else new + self._unit
        return f"{self._claim(effect)} {case}: {_against([level], [f'{old} {old_case}', *self._comparators])}"

    def _on_scale(self) -> list[str]:
        """Return the clauses on a scale: the claim, the levels unless it has them, and any on Ukraine alone."""
        [effect] = self.judged
        from_reported = reverse(effect) if effect.end == self.factor.reported else effect
        is_whole = (effect.start, effect.end) == (self.levels[0], self.levels[-1])
        benefit = self._benefit(from_reported) if is_whole else ""
        is_named = bool(benefit) or any("assumed level" in phrase for phrase in self.factor.reminders)
        entries = self._entries(self.levels, is_named, self._unit)
        if not effect.is_change and effect.turn is None:
            claim = f"{topic(self.factor)} makes {no_difference(effect)} to {self.subject}"
            ends = either([introduction(self.factor, level) for level in (self.levels[0], self.levels[-1])])
            if len({*map(self._figure, self.levels)}) == 1:
                entries = [f"{self._span} {re.sub('^if', 'whether', ends).replace(' or if ', ' or ')}"]
        elif not is_whole and effect.turn is None:
            claim = f"{self.subject} varies unevenly with {topic(self.factor)}"
        elif benefit:
            claim = self._loss_along(from_reported)
        else:
            claim = f"{self._claim(effect)} {increase(self.factor)}{', though not steadily' * self._wavers}"
        alone = ""
        if self._moves_alone:
            old, new = (self.span(self._values(x, source=self._alone)) for x in (effect.start, effect.end))
            alone = f"those figures apply {self._with_partners}; {ALONE}, {self._pronoun} goes from {old} to {new}"
        levels = _against(entries, self._comparators)
        if benefit:
            return [claim, f"{self.subject} is {levels}", alone]
        if self._is_contribution:
            return [
                claim,
                self.stating(self._figure(self.levels[0]) + self._unit) + levels.partition(self._unit)[2],
            ]
        return [f"{claim}: {levels}", alone]

    def _on_cases(self) -> list[str]:
        """Return the clauses on more than two cases, beginning with any that is well ahead of all the others."""
        best, *others = sorted(self.levels, key=lambda level: -self._gain(self._effect(self._pivot, level)))
        leads = [self._effect(other, best) for other in others]
        alone = f"{ALONE}, {self._pronoun} is {self.figure_alone}" if self.figure_alone else ""
        if len(self.levels) < len(self._places):
            quoted = "these are" if len(self.judged) > 1 else "this is"
            return [self._beside_pivot(), f"{quoted} the largest of {len(self._places) - 1} changes", alone]
        if not any(effect.is_change for effect in self.judged) and not self.is_flat:
            levels = _against(self._entries(self.levels, is_named=False, unit=self._unit), self._comparators)
            return [f"{topic(self.factor)} makes no clear difference to {self.subject}: {levels}"]
        if not all(is_firm(lead) and degree(lead) != "slightly" for lead in leads):
            return [self._beside_pivot(), self._undecided_cases, alone]
        entries = [*self._entries(others, is_named=True, unit=""), *self._comparators]
        levels = _against([self._figure(best) + self._unit], entries)
        return [f"{self.comparing(leads[0], is_extreme=True)} {introduction(self.factor, best)}: {levels}"]

    def _beside_pivot(self, subject: str = "") -> str:
        """Return the level at the pivot, and how each other case compares with it. A `subject` follows named cases."""
        level = self._figure(self._pivot) + self._unit
        first = f"{subject} is {level}" if subject else self.stating(level)
        clauses = [f"{first} {(reminder if subject else introduction)(self.factor, self._pivot)}"]
        decided = [effect for effect in self.judged if subject or effect not in self._undecided]
        for comparative, effects in groupby(
            decided or self.judged, key=partial(self.comparative, may_count=not subject)
        ):
            cases = [
                f"{reminder(self.factor, x.end) if subject else self._phrase(x.end, True)} ({self._figure(x.end)})"
                for x in effects
            ]
            clauses.append(f"{comparative} {listed(cases, 'or')}")
        return f"{', '.join(clauses[:-1])}, and {clauses[-1]}"

    @property
    def _undecided(self) -> list[Effect]:
        """The cases that are neither clearly different from the pivot nor close to it, if all cases are quoted."""
        effects = self.judged if len(self.levels) == len(self._places) else []
        return [effect for effect in effects if not (effect.is_change or is_close(effect))]

    @property
    def _undecided_cases(self) -> str:
        cases = [f"{self._phrase(each.end, True)} ({self._figure(each.end)})" for each in self._undecided]
        return f"there is no clear gain or loss {listed(cases, 'or')}" if cases else ""

    def _claim(self, effect: Effect) -> str:
        """Return a clause on an effect, which the words for its case follow."""
        if effect.turn is not None:
            is_peak = effect.means[effect.turn] > effect.means[effect.start]
            return f"{self.subject} {'rises and then falls' if is_peak else 'falls and then rises'}"
        if not effect.is_change:
            return f"{self.subject} {'barely changes' if is_close(effect) else movement(effect)}"
        is_comparison = self._counts_ceasefires or self.factor.key == "framework"
        return self.comparing(effect) if is_comparison else f"{self.subject} {self.predicate(effect)}"

    @property
    def _pronoun(self) -> str:
        return "the share" if self.subject.startswith("the share") else "the figure"

    @property
    def _with_partners(self) -> str:
        return "under the plan" if self._is_plan else "with the partners"

    @property
    def _span(self) -> str:
        return self.span(self._values(*self.levels)) + self._unit

    @property
    def _wavers(self) -> bool:
        """Whether the quoted levels of a scale that rises or falls do not all move that way."""
        [effect] = self.judged
        in_order = sorted(self.levels, key=effect.means.__getitem__, reverse=effect.change.value < 0)
        return effect.turn is None and [*map(self._figure, in_order)] != [*map(self._figure, self.levels)]

    def _benefit(self, effect: Effect) -> str:
        """Return a clause on the part of the plan's gain over Ukraine alone that a change costs; otherwise nothing."""
        is_from_plan = self._is_plan and (self.factor.has_reference or effect.start == self.factor.reported)
        is_loss = effect.is_change and effect.change.value < 0 and effect.turn is None
        if not (is_from_plan and is_loss and self._counts_ceasefires and self.figure_alone):
            return ""
        old_gain = self._factorial.selecting(baseline=UKRAINE_ALONE).estimate(self._places[effect.start][0])
        alone = fmean(self._values(effect.start, source=self._alone))
        loss = -self._fraction(effect.means[effect.start], effect.means[effect.end], alone)
        if math.isnan(loss) or not old_gain.low > SLIGHT * effect.small.size:
            return ""
        if loss < LITTLE and self.factor.key == "framework":  # it need not be a weakened plan
            return ""
        part = "little" if loss < LITTLE else "all" if loss >= ALL else fraction_words(loss) or "nearly all"
        return f"{part} of the plan's benefit is lost"

    def _loss_along(self, effect: Effect) -> str:
        """Return the `_benefit` that is lost along a scale, and where most or all of it is already gone."""
        values = self.factor.values
        inner_levels = sorted(self.levels, key=lambda level: abs(level - effect.start))[1:-1]
        claim = f"{self._benefit(effect)} {introduction(self.factor, effect.end)}"
        for level in inner_levels:
            step = self._effect(effect.start, level)
            if self._benefit(step).startswith("all"):
                return f"{self._benefit(step)} {introduction(self.factor, level)}"
            is_early = abs(values[level] - values[effect.start]) <= abs(values[effect.end] - values[level])
            is_most = step.is_change and not degree(step) and step.change.value < MOST * effect.change.value
            if is_early and is_most and len(self._factorial.layout.factors) == 1:
                return f"{claim}, and most of that loss occurs even {reminder(self.factor, level)}"
        return claim

    def _relative_levels(self, is_named: bool) -> str:
        """Return a clause with costs as percentages of one another, since their unit is the model's own."""
        if self._measure.quantity.key != "cost" or any(effect.turn for effect in self.judged):
            return ""
        effects = sorted(self.judged, key=Effect.strength)
        sizes = [self._words.percentage(effect) for effect in effects]
        if any(effect.is_change and not size for effect, size in zip(effects, sizes, strict=True)):
            return ""
        is_evident = is_named and self.is_pair
        entries: list[str] = []
        for effect, size in zip(effects, sizes, strict=True):
            fraction = fraction_words(abs(effect.change.value) / effect.means[effect.start]) if size else ""
            amount = fraction if fraction and self.factor.is_share else size  # two percentages would confuse
            change = f"{movement(effect)} by {amount}" if effect.is_change else movement(effect)
            case = self._phrase(effect.end, is_named or bool(entries))
            entries.append(change if is_evident else f"{change} {case}")
        start = effects[0].start
        is_usual_start = start == self.factor.reported or self.factor.has_reference or is_evident
        origin = "" if is_usual_start else f", compared with its level {reminder(self.factor, start)}"
        return f"{self.subject} {listed(entries)}{origin}"

    @cached_property
    def _moves_alone(self) -> bool:
        """Whether the change along a scale, or between two cases, clearly moves Ukraine alone too."""
        effect = self.judged[0]
        old, new = (self._values(level, source=self._alone) for level in (effect.start, effect.end))
        is_one_change = (self.is_scale or self.is_pair) and effect.is_change
        is_visible = 0 < len(old) == len(new) and self.span(old) != self.span(new)
        if not (self._alone and is_one_change and is_visible):
            return False
        change = self._alone.contrast(self._places[effect.end], self._places[effect.start])
        return is_change(change.corrected(effect.comparisons), effect.small)

    @cached_property
    def figure_alone(self) -> str:
        """The level with Ukraine alone; empty if it has none, or if it `_moves_alone`."""
        values = self._values(*self.levels, source=self._alone) if self._alone else []
        if not values or self._moves_alone:
            return ""
        is_steady = max(values) - min(values) < min(self.judged[0].small.size, STEADY * max(values))
        return self.level(values[0]) if is_steady else self.span(values)

    @property
    def _comparators(self) -> list[str]:
        return [f"{self.figure_alone} {ALONE}"] if self.figure_alone else []

    @property
    def is_flat(self) -> bool:
        """Whether the quantity is about the same at all levels."""
        return all(not each.is_change and each.turn is None and is_close(each) for each in self.judged)

    @property
    def doubt(self) -> str:
        """The sentence on how large an undetected difference could be, or on a clear one over the user's ranges."""
        effect = weightiest(self.judged)
        ends = self._words.over_ranges(effect.change).replace(" to ", " and ")
        if effect.is_change and ends and len(self.judged) == 1:
            unit = POINTS if self._measure.scale > 1 else self._measure.unit
            return f"Over the given ranges, the change probably lies between {ends}{unit}."
        if effect.is_change or effect.turn is not None:
            return ""
        return doubt_sentence([each.change for each in self.judged], effect.small, self._measure)

    def in_brief(self, is_row: bool = False, has_comparator: bool = True) -> str:
        """Return a clause on cases that an earlier sentence has named. That on a further row names no quantity."""
        if costs := self._relative_levels(is_named=True):
            return costs
        subject = self._pronoun if is_row else self.subject
        effect = weightiest(self.judged)
        comparators = self._comparators if has_comparator else []
        if self.is_flat:
            extent = "in either case" if len(self._places) == 2 else "in all these cases"
            verb = "is" if is_row else "barely changes: it is"
            return _against([f"{subject} {verb} {self._span} {extent}"], comparators)
        if len(self.judged) > 1:
            return self._beside_pivot(subject)
        if not effect.is_change and effect.turn is None:
            return _against([f"{subject} {movement(effect)}, at {self._span}"], comparators)
        if is_row or effect.turn is not None:
            levels = self.levels if effect.turn is not None else [effect.start, effect.end]
            clause = f"{subject} is {_against(self._entries(levels, True, self._unit), comparators)}"
        elif self.factor.key == "framework":
            others = [f"{self._figure(effect.start)} {reminder(self.factor, effect.start)}", *comparators]
            new = f"{self._figure(effect.end)}{self._unit}"
            clause = (
                f"{self.comparing(effect)} {reminder(self.factor, effect.end)}: {_against([new], others)}"
            )
        else:
            change = f"from {self._figure(effect.start)} to {self._figure(effect.end)}{self._unit}"
            course = " over the same range" if self.is_scale else ""
            clause = _against(
                [f"{subject} {'' if course else 'then '}{movement(effect)} {change}{course}"], comparators
            )
        return flagged(clause, [effect.change])


def _against(entries: Sequence[str], others: Sequence[str]) -> str:
    return f"{_series(entries)}, against {_series(others)}" if others else _series(entries)


def _series(entries: Sequence[str]) -> str:
    """Join levels with their cases. A comma ends a long clause that the last level would seem to continue."""
    *earlier, last = entries
    is_long = earlier and len(earlier[-1].partition(" if ")[2].split()) > 6
    return f"{', '.join(earlier)}, and {last}" if is_long else listed(entries)
