"""Choose the sentences on a design with one or two factors. Of two, the *inner* one leads, and the other is *outer*."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cached_property

from analysis.answers.words.effect_words import EffectWords, weightiest
from analysis.answers.words.factor_words import FactorWords, introduction, is_circumstance, reminder
from analysis.answers.words.level_words import ascending, no_difference, topic
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial, one_for_each_factor

MOST_ROWS = 3
"""The most levels of the outer factor that are all quoted."""


class GridWords:
    """The sentences on a quantity. Of the factors with an effect, the inner one can be chosen, or else has more.

    An outer factor that does nothing gets one sentence. Any other gets a row of figures for each of its levels.
    The arguments are those of `FactorWords`.
    """

    def __init__(self, factorial: Factorial, scope: str, alone: Factorial | None, is_plan: bool) -> None:
        self._factorial = factorial
        self._factors = factorial.layout.factors
        self._scope = scope
        self._alone = alone
        self._is_plan = is_plan
        inner, *outer = sorted(one_for_each_factor(factorial.stated), key=self._priority)
        self._inner_effects = inner
        self._outer_effects = outer[0] if outer else []
        self._outer_index = 1 - inner[0].factor

    def _priority(self, effects: list[Effect]) -> tuple[bool, ...]:
        factor = self._factors[effects[0].factor]
        matters = factor.has_reference or any(each.is_change or each.turn for each in effects)
        return not matters, is_circumstance(factor), is_circumstance(factor) and not factor.has_own_labels

    def _row(self, within: Mapping[int, int]) -> FactorWords:
        """Return the words for the inner factor at a level of the outer one, or over all its levels."""
        factorial = self._factorial
        effects = [
            effect
            for effect in [*self._inner_effects, *factorial.listed]
            if effect.factor == self._inner_effects[0].factor
            and all(effect.within.get(index, level) == level for index, level in within.items())
        ]
        if len(self._factors) == 1:
            effects.insert(0, EffectWords(factorial).leading_effect)
        elif not within:
            effects.insert(0, weightiest(self._inner_effects))
        has_frameworks = any(factor.key == "framework" for factor in self._factors[:-1])
        return FactorWords(
            factorial, self._scope, effects, within, self._alone, self._is_plan and not has_frameworks
        )

    @cached_property
    def _outer_levels(self) -> list[int]:
        """The levels of the outer factor that have a row, beginning with that of the plan as reported."""
        if len(self._factors) == 1 or self.idle_effect:
            return []
        outer = self._factors[self._outer_index]
        levels = [*outer.levels]
        if len(levels) > MOST_ROWS:
            effects = self._outer_effects
            levels = sorted({effects[0].start, effects[0].end}) if effects else levels[:MOST_ROWS]
        weightiest_level = weightiest(self._inner_effects).within.get(self._outer_index)
        leading_level = outer.reported if outer.reported in levels else weightiest_level
        return sorted(levels, key=lambda level: (level != leading_level, abs(level - (leading_level or 0))))

    @cached_property
    def rows(self) -> list[FactorWords]:
        """The words for the inner factor at each quoted level of the outer one, or for all of them together."""
        return [self._row({self._outer_index: level}) for level in self._outer_levels] or [self._row({})]

    @cached_property
    def idle_effect(self) -> Effect | None:
        """The effect of the outer factor, if it has no clear one and leaves that of the inner factor as it is."""
        outer = self._outer_effects
        is_one_case = self._factors[self._inner_effects[0].factor].has_reference
        is_idle = not any(effect.is_change or effect.turn for effect in outer)
        if not (outer and is_idle) or is_one_case or self._factorial.interaction:
            return None
        verdicts = {
            (effect.is_change and effect.change.value > 0, effect.is_change) for effect in self._inner_effects
        }
        return ascending(weightiest(outer), self._factors[self._outer_index]) if len(verdicts) == 1 else None

    def sentences(self, opening: str) -> list[str]:
        """Return the sentences on the first row."""
        if self._outer_levels:
            case = introduction(self._factors[self._outer_index], self._outer_levels[0])
            opening = f"{opening}, {re.sub('^if', 'when', case)}"
        return self.rows[0].sentences(opening)

    def additions(self) -> list[str]:
        """Return the sentence on an idle outer factor, or one for each row but the first."""
        if len(self._factors) == 1:
            return []
        outer = self._factors[self._outer_index]
        if effect := self.idle_effect:
            extent = f" ({EffectWords(self._factorial).span(effect)})" if outer.axis else ""
            return [sentence(f"{topic(outer)}{extent} makes {no_difference(effect)} to these figures")]
        first, *others = self.rows
        sentences: list[str] = []
        for level, row in zip(self._outer_levels[1:], others, strict=True):
            clause = row.in_brief(is_row=True, has_comparator=row.figure_alone != first.figure_alone)
            sentences.append(sentence(self._outer_case(level), clause))
        return sentences

    def _outer_case(self, level: int) -> str:
        """Return the phrase for a row, in full if the short ones of both factors end alike: "with a 20% chance"."""
        first, second = ({re.split(r"[ \d]", x)[-1] for x in factor.reminders} for factor in self._factors)
        return (introduction if first & second else reminder)(self._factors[self._outer_index], level)

    @property
    def first_case(self) -> str:
        """The phrase for the outer factor's level in the first row, if there are several rows."""
        return self._outer_case(self._outer_levels[0]) if self._outer_levels else ""
