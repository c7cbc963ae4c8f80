"""Say that a varied setting also moves Ukraine alone, which an answer about a framework would otherwise hide."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import NamedTuple

from analysis.answers.exports.number_rows import NumberRow, effect_rows
from analysis.answers.words.effect_words import EffectWords
from analysis.answers.words.level_words import LevelWords, ascending, increase
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.vocabulary import Selection
from analysis.wording import phrases


class MovedBaseline(NamedTuple):
    """A rise or fall of a quantity with Ukraine `alone`, and the `noun` by which the paragraph refers to it."""

    alone: Factorial
    effect: Effect
    noun: str

    @classmethod
    def of(cls, factorial: Factorial, varied_keys: Collection[str]) -> MovedBaseline | None:
        """Return the largest rise or fall with Ukraine alone that a varied setting causes, if any.

        `varied_keys` tell the study's factors from those that only divide a quantity, such as the month.
        A quantity that is itself about a baseline, or compared with monitoring only, has none.
        """
        selection = factorial.measure.selection
        if selection.arm or selection.baseline == MONITORING_ONLY or factorial.layout.wanted:
            return None
        alone = factorial.selecting(key=factorial.measure.quantity.key, baseline="", arm=UKRAINE_ALONE)
        if len(set(alone.known.values())) < 2:
            return None
        factors = factorial.layout.factors
        setting_keys = {*varied_keys, "case"} - {"framework"}  # "case" is a what-if, or a list of points
        changes = [
            effect
            for effect in alone.listed
            if effect.is_change and factors[effect.factor].key in setting_keys
        ]
        noun = replace(alone.measure, selection=Selection(alone.measure.selection.key)).noun
        if not selection.baseline:
            noun = "the share" if alone.measure.is_survival else "this figure"
        return cls(alone, max(changes, key=Effect.strength), noun) if changes else None

    @property
    def sentence(self) -> str:
        """The sentence with both levels."""
        factors = self.alone.layout.factors
        effect = ascending(self.effect, factors[self.effect.factor])
        words = EffectWords(self.alone)
        levels = LevelWords(self.alone)
        old, new = (
            levels.level(effect.means[effect.start]),
            levels.level(effect.means[effect.end], with_unit=True),
        )
        claim = f"with {UKRAINE_ALONE}, {self.noun} {phrases.direction(effect.change)} from {old} to {new}"
        average = "on average" if self._is_averaged else ""
        factor = factors[effect.factor]
        course = words.course(effect)
        if len(factor.levels) == 2 and (factor.has_reference or len(factors) == 1):
            course = ""
        elif factor.axis and effect.end - effect.start == len(factor.levels) - 1:
            course = "over that range" if len(factors) == 1 else increase(factor)
        parts = [claim, average, course, self._case(words)]
        return sentence(phrases.flagged(" ".join(filter(None, parts)), [effect.change]))

    @property
    def _is_averaged(self) -> bool:
        """Whether a level is a mean over cases that differ. Most other factors leave Ukraine alone as it is."""
        levels = self.alone.known
        ends = (self.effect.points[self.effect.start], self.effect.points[self.effect.end])
        return any(len({levels[place] for place in places}) > 1 for places in ends)

    def _case(self, words: EffectWords) -> str:
        """Return the words for the levels of other factors, unless the change is the same in all cases."""
        effect = self.effect
        same_comparisons = [
            other
            for other in self.alone.listed
            if (other.factor, other.start, other.end) == (effect.factor, effect.start, effect.end)
        ]
        is_general = all(other.change.value == effect.change.value for other in same_comparisons)
        return "" if is_general and len(same_comparisons) > 1 else words.case(effect)

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the change. The levels are among those of the baselines."""
        yield from effect_rows(self.alone, [self.effect])
