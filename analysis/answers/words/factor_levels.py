"""Choose the levels of one factor that an answer quotes, judge the changes between them, and name their cases.

A *scale* is a numeric factor. The *pivot* is the level with which the others are compared.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import cached_property
from itertools import groupby, pairwise, product
from operator import itemgetter

from analysis.answers.words.effect_words import weight
from analysis.answers.words.level_words import (
    SLIGHT,
    LevelWords,
    ascending,
    degree,
    is_firm,
    reverse,
)
from analysis.effects.factorial import Effect, Factor, Factorial, Place, moved
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.verdicts import is_change
from analysis.wording.case_phrases import either, in_place_of, without_known_unit
from environment.support.formatting import listed
from experiments.settings.labels import label_of

MOST_LEVELS = 6
"""The most levels of a factor that are all quoted."""
LITTLE, ALL = 0.2, 0.95
"""The fraction below which a part is little, and that from which it is all."""
UNENFORCED = ("none", "observe-only")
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
    if old == factor.reported and not (factor.axis and factor.values[old]):  # the plan needs no words
        return introduction(factor, new)
    phrase = in_place_of(introduction(factor, new), introduction(factor, old), reminder(factor, old))
    return re.sub(r"(?<=rather than )(?=\d)", "the assumed ", phrase) if old == factor.reported else phrase


class FactorLevels(LevelWords):
    """The levels of the factor of some `effects`, the leading one first. Other factors are held as at a `place`.

    `alone` has the quantity with Ukraine alone, if that is to be given. With `is_plan`, the pivot is the plan.
    """

    def __init__(
        self,
        factorial: Factorial,
        effects: Sequence[Effect],
        place: Place,
        alone: Factorial | None = None,
        is_plan: bool = False,
    ) -> None:
        super().__init__(factorial)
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
        unenforced = [self.factor.values.index(name) for name in UNENFORCED if name in self.factor.values]
        if unenforced and len(self._places) == len(places) == 2 and self.factor.key == "framework":
            self._pivot = unenforced[0]
        is_plan_and_another = self._pivot == self.factor.reported and len(self._places) == 2
        self.is_scale = bool(self.factor.axis) and not (self.factor.has_reference or is_plan_and_another)
        if self._is_uneven if self.is_scale else self._differs_only_elsewhere:
            self.is_scale, self._pivot = False, effects[0].start
        self.is_pair = not self.is_scale and len(self._places) == 2

    @property
    def _differs_only_elsewhere(self) -> bool:
        """Whether the leading change is clear, although no case clearly differs from the pivot."""
        from_pivot = (self._effect(self._pivot, level) for level in self._places if level != self._pivot)
        return (
            self._effects[0].is_change and len(self._places) > 2 and not any(x.is_change for x in from_pivot)
        )

    @property
    def _is_uneven(self) -> bool:
        """Whether a clear change without a turn lies within a scale, or a step goes markedly the other way."""
        effect = self._effects[0]
        steps = [new - old for old, new in pairwise(self._means.values())]
        noise = effect.small.size if len(steps) < MOST_LEVELS else LITTLE * abs(effect.change.value)
        goes_both_ways = steps and min(max(steps), -min(steps)) > noise
        is_within = {effect.start, effect.end} != {min(self._places), max(self._places)}
        return effect.is_change and effect.turn is None and bool(goes_both_ways or is_within)

    def _effect(self, start: int, end: int) -> Effect:
        """Return the change between two levels, with the verdict of the table if that has it and the levels agree."""
        for effect in self._effects:
            is_pair = {effect.start, effect.end} == {start, end}
            shown = self.as_shown(effect)._replace(means=self._means)
            if is_pair and shown.change.value * (self._means[effect.end] - self._means[effect.start]) >= 0:
                return shown if effect.start == start else reverse(shown)
        leading = self._effects[0]
        change = self._factorial.simultaneous([self._places[end]], [self._places[start]], leading.comparisons)
        change = change.times(self._sign)
        return leading._replace(means=self._means, start=start, end=end, change=change, turn=None)

    @cached_property
    def judged(self) -> list[Effect]:
        """The change along a scale, or those from the pivot to the other quoted cases, the most telling first."""
        if self.is_scale:
            rise = ascending(self._effects[0], self.factor)
            leading = reverse(rise) if self._descends else rise
            return [self._effect(leading.start, leading.end)]
        levels = [level for level in self._places if level != self._pivot]
        if len(levels) >= MOST_LEVELS:
            firsts = [first for first, *_ in (self._effects, *self._factorial.stated)]
            stated = {level for x in firsts if x.factor == self._index for level in (x.start, x.end)}
            levels = [level for level in levels if level in stated]
        effects = sorted((self._effect(self._pivot, level) for level in levels), key=weight, reverse=True)
        sought = self._ranking[: self._ranking.index(self._pivot)] if self.factor.ranking else []
        return sorted(effects, key=lambda effect: not (effect.is_change and effect.end in sought))

    @property
    def _descends(self) -> bool:
        """Whether a scale is read downwards: from the plan as reported or, if only a decline has a name, past it."""
        is_past = self._pivot > min(self._places) and not (self._label.remedy or self._label.setback)
        is_from_top = self._pivot == max(self._places)
        return bool(self.factor.fall) and (is_from_top or is_past or not self.factor.rise)

    @property
    def effect(self) -> Effect:
        """The weightiest of the `judged` changes."""
        return self.judged[0]

    @property
    def has_effect(self) -> bool:
        """Whether the quantity rises, falls or turns."""
        return self.effect.is_change or self.effect.turn is not None

    @cached_property
    def _ranking(self) -> list[int]:
        """The levels from the best to the worst or, in a ranking of losses, the reverse."""
        sign = self._sign * self._direction * (1 if self.factor.ranking == "losses" else -1)
        return sorted(self._places, key=lambda level: sign * self._means[level])

    @cached_property
    def _leaders(self) -> list[int]:
        """The first few of several cases, if they are alike, well ahead of all others, and not the unchanged plan."""
        if self.factor.axis or self.is_pair or len(self._places) > MOST_LEVELS:
            return []
        rest = [level for level in self._ranking[1:] if self._is_behind(level, self._ranking[0])]
        leaders = [level for level in self._ranking if level not in rest]
        is_news = self.factor.reported not in leaders or self.factor.key == "framework"
        are_ahead = rest and all(self._is_behind(*pair) for pair in product(rest, leaders))
        are_alike = all(degree(self._effect(level, leaders[0])) == "slightly" for level in leaders[1:])
        return leaders if is_news and are_ahead and are_alike else []

    def _is_behind(self, level: int, leader: int) -> bool:
        lead = self._effect(level, leader)
        return is_firm(lead) and degree(lead) != "slightly"

    @cached_property
    def levels(self) -> list[int]:
        """The quoted levels in their order. Any cases that the claim names come first."""
        if self._leaders:
            return [*dict.fromkeys([*sorted(self._leaders), *self._ranking])]
        if not self.is_scale:
            return [self.effect.end, self._pivot, *(each.end for each in self.judged[1:])]
        levels = sorted(self._places, reverse=self._descends)
        notable = {levels[0], levels[-1], self.effect.turn, self.factor.reported}
        return [level for level in levels if len(levels) <= MOST_LEVELS or level in notable]

    @property
    def ends(self) -> list[int]:
        """The two levels of a change that sums up all levels: a pair, or a scale without a turn; otherwise none."""
        is_one_course = self.is_pair or (self.is_scale and self.effect.turn is None)
        return [self.effect.start, self.effect.end] if is_one_course else []

    def _figure(self, level: int) -> str:
        return self.level(self._means[level])

    def figures(self, levels: Sequence[int], source: Factorial | None = None) -> list[str]:
        """Return the quantity, or another arm of it, at some levels; nothing unless it is known at all of them."""
        values = [(source or self._factorial).known.get(self._places[level]) for level in levels]
        known = [self.level(self.shown(value)) for value in values if value is not None]
        return known if len(known) == len(values) else []

    def _span(self, levels: Sequence[int]) -> str:
        return self.span([self._means[level] for level in levels], with_unit=True)

    @property
    def _from_and_to(self) -> str:
        return f"from {self._figure(self.effect.start)} to {self._figure(self.effect.end)}{self._unit}"

    def _entries(
        self, levels: Sequence[int], is_named: bool, unit: str = "", stating: Callable[[str], str] = str
    ) -> list[str]:
        """Return the figure and the phrase of some levels. Neighbours with one figure and like phrases share one.

        Unless the factor `is_named`, it is introduced with each level up to the first that shows its scale.
        """
        cases = []
        for level in levels:
            phrase = self._phrase(level, is_named)
            cases.append(((self._figure(level), self._mark(level, phrase), phrase.split()[0]), phrase))
            is_named = is_named or bool(self.factor.values[level])
        entries: list[str] = []
        previous = ""
        for (figure, mark, _), group in groupby(cases, key=itemgetter(0)):
            phrases = either([phrase for _, phrase in group])
            figure = figure if entries else stating(figure + unit)
            entries.append(f"{figure} {without_known_unit(phrases, previous)}{mark}")
            previous = phrases
        return entries

    def _mark(self, level: int, phrase: str) -> str:
        """Return the words that mark a level of the only factor as the plan's, if it is a chance or within a scale."""
        is_within = self.is_scale and level not in self.ends
        is_reported = level == self.factor.reported and (is_within or "%" in phrase)
        is_needed = self.has_effect and len(self._factors) == 1 and not re.search("assum|plan", phrase)
        mark = " (as in the plan)" if self.factor.key.startswith("framework.") else " (as assumed)"
        return mark if is_reported and is_needed else ""

    def _phrase(self, level: int, is_named: bool) -> str:
        """Return the phrase for a level. It cannot refer to unlike cases, or be a multiple of zero."""
        is_noun = not self.factor.axis and not introduction(self.factor, level).startswith("if ")
        are_unlike = (self.factor.key in ("framework", "case") or is_noun) and not self.is_pair
        lacks_base = self._label.is_abstract and self.is_pair and not all(self.factor.values)
        return (reminder if is_named and not (are_unlike or lacks_base) else introduction)(self.factor, level)

    def _loss(self, level: int) -> float:
        """Return the fall to a level as a fraction of the plan's gain over Ukraine alone."""
        return -self._fraction(self._means[self._pivot], self._means[level], base=self.level_alone or 0)

    @property
    def _is_loss_of_benefit(self) -> bool:
        """Whether the `effect` costs part of a clear gain of the plan over Ukraine alone."""
        effect = self.effect
        is_from_plan = self.factor.has_reference or self.factor.reported == effect.start
        is_fall = self.ends and effect.is_change and effect.change.value < 0
        if not (self._is_plan and is_from_plan and is_fall and self._counts_ceasefires and self.comparators):
            return False
        old_gain = self._factorial.selecting(baseline=UKRAINE_ALONE).estimate(self._places[self._pivot])
        least_loss = LITTLE if self.factor.key == "framework" else 0  # a rival need not be a weakened plan
        return self._loss(effect.end) >= least_loss and old_gain.low > SLIGHT * effect.small.size

    @cached_property
    def level_alone(self) -> float | None:
        """The quantity with Ukraine alone; None if it has none, or if it moves with a setting."""
        known = self._alone.known if self._alone else {}
        places = [place for place in (self._places[self._pivot], *self._places.values()) if place in known]
        if not (self._alone and places and self._alone.measure.selection.arm == UKRAINE_ALONE):
            return None
        lowest, highest = min(places, key=known.__getitem__), max(places, key=known.__getitem__)
        spread = self._alone.contrast([highest], [lowest]).corrected(self.effect.comparisons)
        are_distinct = self.level(known[lowest]) != self.level(known[highest])
        moves = are_distinct and is_change(spread, self.effect.small)
        return None if moves and self.factor.key != "framework" else known[places[0]]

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
