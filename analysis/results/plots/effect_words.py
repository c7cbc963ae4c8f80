"""Name the effects of any factors on a quantity, for the headings of a chart.

A *comparison* is a list of effects between the same two levels of a factor, one for each *case* of the other factors.
Its *course* is the phrase for what is varied. A *scale* is a numeric factor.
"""

from __future__ import annotations

from analysis.estimation.effects.factorial import Effect
from analysis.results.plots.effect_numbers import EffectNumbers


class EffectWords(EffectNumbers):
    """The words for the estimates of a `Factorial`."""

    def span(self, effect: Effect) -> str:
        """Return the two levels of a factor that an effect compares: "6 to 48 hours"."""
        factor = self._factors[effect.factor]
        first, last = factor.quoted(effect.start), factor.quoted(effect.end)
        first_number, _, first_unit = first.partition(" ")
        _, _, last_unit = last.partition(" ")
        if factor.axis and first_unit == last_unit:
            return f"{first_number} to {last}"
        return f"{first} to {last}"

    def course(self, effect: Effect) -> str:
        """Return the words for what is varied: "as partners' reliability goes from 20% to 80%"."""
        factor = self._factors[effect.factor]
        if factor.has_reference or (factor.has_clauses and effect.start == factor.reported):
            return factor.phrases[effect.end]
        if factor.axis:
            return f"as {factor.noun} goes from {self.span(effect)}"
        first, last = factor.quoted(effect.start), factor.quoted(effect.end)
        if factor.key == "framework":
            return f"with {last} in place of {first}"
        if factor.has_own_labels:
            return f"{factor.phrases[effect.end]} rather than {first}"
        return f"if {factor.noun} is {last} rather than {first}"

    def _clear_changes(self, effect: Effect) -> list[Effect]:
        """Return the clear changes that an effect's factor makes between any listed levels."""
        return [
            other for other in self._factorial.listed if other.factor == effect.factor and other.is_change
        ]

    def covers_all_levels(self, effect: Effect) -> bool:
        """Return whether an unclear effect is the largest among the levels of an unordered factor."""
        return (
            len(effect.means) > 2
            and not self._factors[effect.factor].axis
            and not self._clear_changes(effect)
        )
