"""Choose the levels of one factor that an answer quotes, judge the changes between them, and name their cases.

A *scale* is a numeric factor. The *pivot* is the level with which the others are compared.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Sequence
from functools import cached_property
from itertools import groupby

from analysis.answers.words.level_words import (
    SLIGHT,
    LevelWords,
    ascending,
    degree,
    fraction_words,
    is_firm,
    reverse,
)
from analysis.effects.factorial import Effect, Factor, Factorial, Place, moved
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.wording.case_phrases import either, in_place_of
from environment.support.formatting import listed
from experiments.settings.labels import label_of

MOST_LEVELS = 6
"""The most levels of a factor that are all quoted."""
LITTLE, MOST, ALL = 0.2, 0.6, 0.95
"""The fraction below which a part is little, and those from which it is most or all."""
STEADY = 0.02
"""The relative spread up to which the levels with Ukraine alone are given as one."""
ALONE = f"with {UKRAINE_ALONE}"


def introduction(factor: Factor, level: int) -> str:
    """Return the phrase for a level at the first mention of its factor: "if Germany stays out"."""
    return factor.introductions[level] if factor.introductions else factor.condition(level)


def reminder(factor: Factor, level: int) -> str:
    """Return the phrase for a level of a factor that has been named: "if it takes part"."""
    return factor.reminders[level] if factor.reminders else factor.condition(level)


def as_circumstance(factor: Factor, level: int) -> str:
    """Return the phrase for a level at which a factor is held. It has "when", to leave "if" to the one that varies."""
    return re.sub("^if ", "when ", introduction(factor, level))


def contrast(factor: Factor, old: int, new: int) -> str:
    """Return the phrase for a level in place of another: "with 10,000 rather than 25,000 troops"."""
    return in_place_of(introduction(factor, new), introduction(factor, old), reminder(factor, old))


class FactorLevels(LevelWords):
    """The levels of the factor of some `effects`, the leading one first. Other factors are held as at a `place`.

    `alone` has the quantity with Ukraine alone, if that is to be given. With `is_plan`, the pivot is the plan.
    """

    def __init__(
        self,
        factorial: Factorial,
        scope: str,
        effects: Sequence[Effect],
        place: Place,
        alone: Factorial | None = None,
        is_plan: bool = False,
    ) -> None:
        super().__init__(factorial, scope)
        self._effects = effects
        self._alone = alone
        self._is_plan = is_plan
        self._index = index = effects[0].factor
        self.factor = factorial.layout.factors[index]
        self._label = label_of(self.factor.key)
        places = {level: moved(place, {index: level}) for level in self.factor.levels}
        self._places = {level: place for level, place in places.items() if place in factorial.known}
        self._means = {level: self.shown(factorial.known[place]) for level, place in self._places.items()}
        self._pivot = self.factor.reported if self.factor.reported in self._places else min(self._places)
        is_plan_and_another = self._pivot == self.factor.reported and len(self._places) == 2
        self.is_scale = bool(self.factor.axis) and not (self.factor.has_reference or is_plan_and_another)
        self.is_pair = not self.is_scale and len(self._places) == 2

    def _effect(self, start: int, end: int) -> Effect:
        """Return the change between two levels, with the verdict of the table if that has it and the levels agree."""
        for effect in self._effects:
            is_pair = {effect.start, effect.end} == {start, end}
            shown = self.as_shown(effect)._replace(means=self._means)
            if is_pair and shown.change.value * (self._means[effect.end] - self._means[effect.start]) >= 0:
                return shown if effect.start == start else reverse(shown)
        leading = self._effects[0]
        change = self._factorial.contrast([self._places[end]], [self._places[start]])
        change = change.corrected(leading.comparisons).times(self._sign)
        return leading._replace(means=self._means, start=start, end=end, change=change, turn=None)

    @cached_property
    def judged(self) -> list[Effect]:
        """The change along a scale, or those from the pivot to the other quoted cases, the best first."""
        if self.is_scale:
            leading = self._effects[0] if self._descends else ascending(self._effects[0], self.factor)
            return [self._effect(leading.start, leading.end)]
        levels = [level for level in self._places if level != self._pivot]
        if len(levels) >= MOST_LEVELS:
            firsts = [first for first, *_ in self._factorial.stated if first.factor == self._index]
            stated = {level for first in firsts for level in (first.start, first.end)}
            levels = [level for level in levels if level in stated]
        return sorted((self._effect(self._pivot, level) for level in levels), key=self._gain, reverse=True)

    @property
    def _descends(self) -> bool:
        """Whether a scale is read downwards, because its highest value is that of the plan as reported."""
        return bool(self._label.decline) and self._pivot == max(self._places)

    @property
    def has_effect(self) -> bool:
        """Whether the quantity rises, falls or turns."""
        return any(each.is_change or each.turn is not None for each in self.judged)

    def _gain(self, effect: Effect) -> float:
        """Return a change so that the best case has the highest value or, in a ranking of losses, the worst."""
        gain = self._sign * self._direction * effect.change.value
        return -gain if self.factor.ranking == "losses" else gain

    @cached_property
    def _leads(self) -> list[Effect]:
        """The changes from each other case to one that is well ahead of them all; empty if there is no such case."""
        if self.is_scale or self.is_pair or len(self._places) > MOST_LEVELS:
            return []
        best, *others = sorted(self._places, key=lambda level: -self._gain(self._effect(self._pivot, level)))
        leads = [self._effect(other, best) for other in others]
        return leads if all(is_firm(lead) and degree(lead) != "slightly" for lead in leads) else []

    @cached_property
    def levels(self) -> list[int]:
        """The quoted levels in their order. Any case that the claim names comes first."""
        effect = self.judged[0]
        if self.is_pair:
            return [effect.end, effect.start]
        if self._leads:
            return [self._leads[0].end, *(lead.start for lead in self._leads)]
        if not self.is_scale:
            return [self._pivot, *(each.end for each in self.judged)]
        levels = sorted(self._places, reverse=self._descends)
        notable = {levels[0], levels[-1], effect.start, effect.end, effect.turn, self.factor.reported}
        return [level for level in levels if len(levels) <= MOST_LEVELS or level in notable]

    @property
    def _spans_scale(self) -> bool:
        """Whether the judged change is that between the ends of a scale."""
        effect = self.judged[0]
        return self.is_scale and (effect.start, effect.end) == (self.levels[0], self.levels[-1])

    @property
    def _is_one_course(self) -> bool:
        """Whether one change, between two cases or without a turn along a whole scale, sums up all levels."""
        return self.is_pair or (self._spans_scale and self.judged[0].turn is None)

    def listing(self, levels: Sequence[int]) -> str:
        """Return a clause with the quantity at some levels, without a claim."""
        return _series(self._entries(levels, False, self._unit, self.stating))

    def _figure(self, level: int) -> str:
        return self.level(self._means[level])

    def figures(self, levels: Sequence[int], source: Factorial | None = None) -> list[str]:
        """Return the quantity, or another arm of it, at some levels; nothing unless it is known at all of them."""
        values = [(source or self._factorial).known.get(self._places[level]) for level in levels]
        known = [self.level(self.shown(value)) for value in values if value is not None]
        return known if len(known) == len(values) else []

    @property
    def figures_alone(self) -> list[str]:
        """The figure with Ukraine alone at each quoted level, if it moves with the factor."""
        return self.figures(self.levels, self._alone) if self._alone and not self.comparators else []

    @property
    def _span(self) -> str:
        return self.span([self._means[level] for level in self.levels], with_unit=True)

    def _from_and_to(self, effect: Effect) -> str:
        return f"from {self._figure(effect.start)} to {self._figure(effect.end)}{self._unit}"

    def _entries(
        self, levels: Sequence[int], is_named: bool, unit: str = "", stating: Callable[[str], str] = str
    ) -> list[str]:
        """Return the figure and the phrase of some levels. Neighbours with one figure and like phrases share one.

        Unless the factor `is_named`, it is introduced with each level up to the first that shows its scale.
        """
        cases = []
        for figure, (*equal_levels,) in groupby(levels, key=self._figure):
            for level in equal_levels:
                cases.append((figure, self._phrase(level, is_named)))
                is_named = is_named or self._label.is_abstract
            is_named = is_named or any(self.factor.values[level] for level in equal_levels)
        entries: list[str] = []
        for (figure, _), group in groupby(cases, key=lambda case: (case[0], case[1].split()[0])):
            phrases = either([phrase for _, phrase in group])
            entries.append(f"{figure if entries else stating(figure + unit)} {phrases}")
        return entries

    def _phrase(self, level: int, is_named: bool) -> str:
        """Return the phrase for a level. One of several unlike cases says nothing about the others."""
        if is_named and self.is_scale and self.factor.is_share and self._measure.scale == 1:
            return f"at {self.factor.labels[level]}"
        is_noun = not self.is_scale and not introduction(self.factor, level).startswith("if ")
        are_unlike = (self.factor.key in ("framework", "case") or is_noun) and not self.is_pair
        return (reminder if is_named and not are_unlike else introduction)(self.factor, level)

    def _loss(self, start: int, end: int) -> float:
        """Return the fall between two levels as a fraction of the first one's gain over Ukraine alone."""
        return -self._fraction(self._means[start], self._means[end], base=self.level_alone or 0)

    def _lost_part(self, effect: Effect) -> str:
        """Return the part of the plan's gain over Ukraine alone that a change costs, in words; otherwise nothing."""
        is_from_plan = self._is_plan and (self.factor.has_reference or effect.start == self.factor.reported)
        is_loss = self._is_one_course and effect.is_change and effect.change.value < 0
        if not (is_from_plan and is_loss and self._counts_ceasefires and self.comparators):
            return ""
        old_gain = self._factorial.selecting(baseline=UKRAINE_ALONE).estimate(self._places[effect.start])
        loss = self._loss(effect.start, effect.end)
        if math.isnan(loss) or not old_gain.low > SLIGHT * effect.small.size:
            return ""
        if loss < LITTLE and self.factor.key == "framework":  # it need not be a weakened plan
            return ""
        return "little" if loss < LITTLE else "all" if loss >= ALL else fraction_words(loss) or "nearly all"

    @cached_property
    def level_alone(self) -> float | None:
        """The quantity with Ukraine alone; None if it has none, or if it moves with a setting."""
        known = self._alone.known if self._alone else {}
        places = (self._places[self._pivot], *self._places.values())
        values = [known[place] for place in places if place in known]
        return values[0] if values and (self.are_alike(values) or self.factor.key == "framework") else None

    def are_alike(self, values: Sequence[float]) -> bool:
        """Return whether some levels with Ukraine alone can be given as one."""
        is_steady = max(values) - min(values) < min(self.judged[0].small.size, STEADY * max(values))
        return is_steady or len({*map(self.level, values)}) == 1

    @property
    def comparators(self) -> list[str]:
        """The entry for Ukraine alone, in a list that is empty without a `level_alone`."""
        return [] if self.level_alone is None else [f"{self.level(self.level_alone)} {ALONE}"]


def against(entries: Sequence[str], others: Sequence[str]) -> str:
    """Return some levels with those that they are compared with, if any."""
    return f"{_series(entries)}, against {_series(others)}" if others else _series(entries)


def _series(entries: Sequence[str]) -> str:
    """Join levels with their cases. A comma ends a long clause that the last level would seem to continue."""
    *earlier, last = entries
    is_long = earlier and len(earlier[-1].partition(" if ")[2].split()) > 6
    return f"{', '.join(earlier)}, and {last}" if is_long else listed(entries)
