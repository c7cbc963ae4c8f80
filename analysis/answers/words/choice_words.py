"""Weigh two factors against each other: say whether one makes up for the other, or which of them matters."""

from __future__ import annotations

from itertools import product

from analysis.answers.words.factor_levels import LITTLE, as_circumstance, contrast, introduction, reminder
from analysis.answers.words.level_words import (
    CLOSE,
    LevelWords,
    degree,
    fraction_words,
    no_difference,
    reverse,
    topic,
)
from analysis.effects.factorial import Effect, Factor, Place
from analysis.estimation.quantities import RISKS
from experiments.settings.labels import label_of

ENOUGH = "can make up for"
MOST = 0.6
"""The fraction of a setback from which a remedy might make up for it."""


def is_circumstance(factor: Factor) -> bool:
    """Return whether a factor describes the world or whole cases, rather than a choice."""
    is_set_of_cases = factor.has_own_labels or factor.key == "framework"
    return not factor.has_reference and (is_set_of_cases or label_of(factor.key).is_circumstance)


class ChoiceWords(LevelWords):
    """The words that weigh the two factors of a full grid."""

    def clauses(self) -> list[str]:
        """Return the claim on both factors, and then its evidence; nothing unless they can be weighed."""
        has_turn = any(effect.turn is not None for effect in self._factorial.listed)
        if len(self.main_effects) != 2 or has_turn or any(factor.key == "case" for factor in self._factors):
            return []
        if any(map(is_circumstance, self._factors)) or self._measure.selection.baseline:
            return []
        setbacks = [*filter(None, map(self._setback, self.main_effects))] if self._measure.better else []
        return self._on_remedy(setbacks[0]) if setbacks else self._on_weights()

    def _on_gains(self, first: Effect, second: Effect) -> list[str]:
        """Return the clauses on the worst case, and on two gains from it, apart and together."""
        factor, other = self._factors[first.factor], self._factors[second.factor]
        corners = product((second.start, second.end), (first.start, first.end))
        worst, major, minor, best = (self._figure(_place(first, x, y)) for y, x in corners)
        origin = f"{self.subject} is {worst}{self._unit} {introduction(factor, first.start)}"
        return [
            f"{as_circumstance(other, second.start)}, {origin}",
            f"it becomes {major} {reminder(factor, first.end)}, or {minor} {introduction(other, second.end)}",
            f"with both changes, it is {best}",
        ]

    def _setback(self, effect: Effect) -> Effect | None:
        """Return an effect that does harm, if it has a name and more of the other factor is a remedy.

        It starts from the plan as reported or, if the remedy was tried at more levels, from the best level.
        """
        factor, remedy = self._factors[effect.factor], self._factors[1 - effect.factor]
        setback = reverse(self._improvement(effect))
        if factor.reported not in (None, setback.end):
            setback = setback._replace(start=factor.reported or 0)
        is_from_plan = setback.start == factor.reported and remedy.reported is not None
        is_start = is_from_plan or len(remedy.levels) > len(factor.levels)
        is_named = self._is_adverse(setback) if factor.axis else label_of(factor.key).setback
        places = (_place(effect, level, remedy.reported or 0) for level in (setback.start, setback.end))
        unremedied = self.between(setback, *places)
        is_harm = (
            effect.is_change and unremedied.change.is_clear and self._direction * unremedied.change.value < 0
        )
        has_remedy = remedy.axis and label_of(remedy.key).remedy and remedy.reported != remedy.levels[-1]
        return unremedied if is_start and is_named and is_harm and has_remedy else None

    def _is_adverse(self, effect: Effect) -> bool:
        """Return whether a move along a scale is a named setback: less of a remedy, or more of anything else."""
        factor = self._factors[effect.factor]
        label = label_of(factor.key)
        return bool(factor.axis and label.setback) and (effect.end < effect.start) == bool(label.remedy)

    def _between(self, effect: Effect, old: Place, new: Place) -> Effect:
        return effect._replace(change=self._factorial.simultaneous([new], [old], effect.comparisons))

    def _recovery(self, setback: Effect, origin: Place, harmed: Place, remedied: Place) -> str:
        """Return how far a remedy makes up for a setback from the `origin`, as a verb."""
        shortfall = self.between(setback, origin, remedied)
        old, new, recovered = map(self._score, (origin, harmed, remedied))
        fraction = (recovered - new) / (old - new)
        worst_end = min(self._direction * shortfall.change.low, self._direction * shortfall.change.high)
        if fraction >= 1 and worst_end > -CLOSE * shortfall.small.size:
            return ENOUGH
        if fraction >= 1 or not shortfall.is_change:
            return "might make up for" if fraction > MOST else "would probably not make up fully for"
        if fraction < LITTLE:
            return "would not make up for"
        return f"would make up for {fraction_words(fraction) or 'most'} of the harm from"

    def _on_remedy(self, setback: Effect) -> list[str]:
        """Return the clauses on what a remedy does with a setback, and without it."""
        factor, remedy = self._factors[setback.factor], self._factors[1 - setback.factor]
        levels = remedy.levels[remedy.reported or 0 :]
        origin = _place(setback, setback.start, levels[0])
        harmed, *remedied = (_place(setback, setback.end, level) for level in levels)
        verbs = {place: self._recovery(setback, origin, harmed, place) for place in remedied}
        best = next((place for place in remedied if verbs[place] == ENOUGH), max(remedied, key=self._score))
        circumstance = "" if remedy.reported is not None else f"{as_circumstance(remedy, levels[0])}, "
        old, new, relieved = map(self._figure, (origin, harmed, best))
        loss = f"{self.subject} {'falls' if self._direction > 0 else 'rises'} from {old} to {new}{self._unit}"
        harm = label_of(factor.key).setback
        return [
            f"{label_of(remedy.key).remedy} {verbs[best]} {harm}",
            f"{circumstance}{loss} {contrast(factor, setback.start, setback.end)}",
            f"despite {harm}, it is {relieved} {contrast(remedy, levels[0], best[1 - setback.factor])}",
        ]

    def _figure(self, place: Place) -> str:
        return self.level(self._factorial.known[place])

    def _score(self, place: Place) -> float:
        return self._direction * self._factorial.known[place]

    def _improvement(self, effect: Effect) -> Effect:
        """Return an effect from the worst level of its factor to the best."""
        worst, *_, best = sorted(effect.means, key=lambda level: self._direction * effect.means[level])
        return effect._replace(start=worst, end=best)

    def _tried(self, effect: Effect) -> str:
        """Return the factor of an effect with the range of any scale that has everyday units."""
        factor = self._factors[effect.factor]
        whole = effect._replace(start=0, end=factor.levels[-1])
        has_range = factor.axis and not label_of(factor.key).is_abstract
        return f"{topic(factor)} ({self._words.span(whole)})" if has_range else topic(factor)

    def _on_weights(self) -> list[str]:
        """Return the clauses on what each factor gains from the worst case; nothing if one is absent or a setback."""
        first, second = map(self._improvement, self.main_effects)
        origin, both = _place(first, first.start, second.start), _place(first, first.end, second.end)
        gains = {
            _place(first, first.end, second.start): first,
            _place(first, first.start, second.end): second,
        }
        smaller, larger = sorted(gains, key=self._score)
        major, minor = gains[larger], gains[smaller]
        factor, other = self._factors[major.factor], self._factors[minor.factor]
        small_gain, large_gain, joint_gain = (
            self._score(x) - self._score(origin) for x in (smaller, larger, both)
        )
        are_additive = small_gain > 0 and 0 < joint_gain < 2 * (small_gain + large_gain)
        are_both_gains = major.is_change and minor.is_change and are_additive
        is_price = self._measure.quantity.key in ("cost", *RISKS)  # which a stronger response should raise
        is_perverse = not is_price and any(x.is_change and self._is_adverse(x) for x in (major, minor))
        if is_perverse or (not are_both_gains and (minor.is_change or self._factorial.interaction)):
            return []
        if not major.is_change or degree(major) == "slightly":
            size = "much" if major.is_change else "a clear"
            claim = f"neither {self._tried(major)} nor {self._tried(minor)} makes {size} difference to {self.subject}"
            figure = f"{self.short_subject} is {self.span([*self._factorial.known.values()], with_unit=True)}"
            return [claim, f"{figure} in every combination"]
        if not minor.is_change:
            claim = f"{topic(factor)} matters, but {topic(other)} makes {no_difference(minor)}"
        elif not self.between(major, smaller, larger).is_change:
            claim = f"both {topic(factor)} and {topic(other)} matter, and neither clearly matters more"
        else:
            claim = f"{topic(factor)} matters more than {topic(other)}"
        return [claim, *self._on_gains(major, minor)]


def _place(effect: Effect, level: int, other_level: int) -> Place:
    """Return the design point with a level of an effect's factor, and one of the other factor."""
    return (other_level, level) if effect.factor else (level, other_level)
