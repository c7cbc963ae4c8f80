"""Say that a varied setting also moves Ukraine alone, which an answer about a framework would otherwise hide."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from analysis.answers.exports.number_rows import NumberRow, effect_rows
from analysis.answers.words.level_words import LevelWords, topic
from analysis.effects.factorial import Effect, Factorial
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE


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

    def sentence(self, ends: Sequence[int] = ()) -> str:
        """Return the change with Ukraine alone between any `ends` of the only factor, or else its range and cause."""
        words, known = LevelWords(self.alone), self.alone.known
        subject = "that share" if self.alone.measure.is_survival else "the figure"
        if ends and all((end,) in known for end in ends):
            old, new = (known[end,] for end in ends)
            levels = f"from {words.level(old)} to {words.level(new, with_unit=True)}"
            return f"With {UKRAINE_ALONE}, the same change {'raises' if new > old else 'lowers'} {subject} {levels}."
        levels = words.span([*known.values()], with_unit=True)
        cause = topic(self.alone.layout.factors[self.effect.factor])
        return f"With {UKRAINE_ALONE}, {subject} is {levels}, depending on {cause}."

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the change. The levels are among those of the baselines."""
        yield from effect_rows(self.alone, [self.effect])
