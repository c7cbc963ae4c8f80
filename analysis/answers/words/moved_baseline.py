"""Say that a varied setting also moves Ukraine alone, which an answer about a framework would otherwise hide."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from analysis.answers.exports.number_rows import NumberRow, effect_rows
from analysis.answers.words.level_words import LevelWords, topic
from analysis.effects.factorial import Effect, Factorial
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from environment.support.formatting import listed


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

    def sentence(self, levels: Sequence[int] = ()) -> str:
        """Return the level with Ukraine alone at some `levels` of the only factor, or else its range and its cause."""
        words, known = LevelWords(self.alone), self.alone.known
        opening = (
            f"With {UKRAINE_ALONE}, {'that share' if self.alone.measure.is_survival else 'the level'} is"
        )
        if levels and all((level,) in known for level in levels):
            return f"{opening} {listed([words.level(known[level,]) for level in levels])}, respectively."
        cause = topic(self.alone.layout.factors[self.effect.factor])
        return f"{opening} {words.span([*known.values()], with_unit=True)}, depending on {cause}."

    def numbers(self) -> Iterator[NumberRow]:
        """Yield the change. The levels are among those of the baselines."""
        yield from effect_rows(self.alone, [self.effect])
