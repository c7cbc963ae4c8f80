"""Say that a varied setting also moves Ukraine alone, which an answer about a framework would otherwise hide."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

from analysis.answers.words.factor_levels import ALONE, introduction, reminder
from analysis.answers.words.level_words import LevelWords, topic
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.wording.case_phrases import without_known_unit


class MovedBaseline(NamedTuple):
    """A rise or fall of a quantity with Ukraine `alone`."""

    alone: Factorial
    effect: Effect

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
        return cls(alone, max(changes, key=Effect.strength)) if changes else None

    def sentence(self, stated: Effect) -> str:
        """Return the levels at the ends of a `stated` effect of the only factor, or else the range and its cause."""
        words, known = LevelWords(self.alone), self.alone.known
        factor = self.alone.layout.factors[self.effect.factor]
        old, new = (known.get((level,)) for level in (stated.start, stated.end))
        if old is None or new is None or words.level(old) == words.level(new):
            figures = f"is {words.span([*known.values()], with_unit=True)}, depending on {topic(factor)}"
        elif factor.key == "case":
            change = f"this change {'raises' if new > old else 'lowers'} {words.short_subject}"
            return sentence(ALONE, f"{change} from {words.level(old)} to {words.level(new)}")
        else:
            start, end = introduction(factor, stated.start), reminder(factor, stated.end)
            figures = f"is {words.level(old)} {start} and {words.level(new)} {without_known_unit(end, start)}"
        return sentence(ALONE, f"{words.short_subject} {figures}")
