"""Say whether one of two factors, the *remedy*, can make up for a *setback* in the other."""

from __future__ import annotations

from analysis.answers.words.effect_words import weightiest
from analysis.answers.words.factor_words import ALONE, introduction
from analysis.answers.words.level_words import LevelWords, is_close, reverse
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial, Place, one_for_each_factor
from analysis.wording.case_phrases import in_place_of
from analysis.wording.phrases import direction
from experiments.settings.labels import label_of


class RemedyWords(LevelWords):
    """The sentences on a `setback` from the plan as reported, in a full grid whose other factor is a scale."""

    def __init__(self, factorial: Factorial, scope: str, setback: Effect) -> None:
        super().__init__(factorial, scope)
        self.setback = setback
        self._factor, self._remedy = (
            factorial.layout.factors[x] for x in (setback.factor, 1 - setback.factor)
        )
        self._start = self._remedy.reported or 0
        self._sign = 1 if self._measure.better == "higher" else -1

    @classmethod
    def of(cls, factorial: Factorial, scope: str) -> RemedyWords | None:
        """Return the words for a grid in which one factor clearly does harm, and more of the other is a remedy."""
        factors = factorial.layout.factors
        if len(factors) != 2 or not factorial.measure.better or factorial.measure.selection.baseline:
            return None
        for effect in map(weightiest, one_for_each_factor(factorial.stated)):
            factor, remedy = factors[effect.factor], factors[1 - effect.factor]
            words = cls(factorial, scope, effect if effect.start == factor.reported else reverse(effect))
            is_harm = (
                effect.is_change and effect.turn is None and words._sign * words.setback.change.value < 0
            )
            is_setback = is_harm and words.setback.start == factor.reported and label_of(factor.key).setback
            if (
                is_setback
                and remedy.axis
                and label_of(remedy.key).remedy
                and words._start < remedy.levels[-1]
            ):
                return words
        return None

    def _place(self, level: int, remedy_level: int) -> Place:
        return (remedy_level, level) if self.setback.factor else (level, remedy_level)

    def _shortfall(self, remedy_level: int) -> Effect:
        """Return the change from the plan as reported to the setback with a level of the remedy."""
        setback = self.setback
        places = [self._place(setback.end, remedy_level)], [self._place(setback.start, self._start)]
        return setback._replace(change=self._factorial.contrast(*places).corrected(setback.comparisons))

    def sentences(self, opening: str, alone: Factorial | None) -> list[str]:
        """Return the verdict, the levels at the least remedy that suffices or else at the most, and Ukraine alone."""
        levels = self._remedy.levels[self._start + 1 :]
        sufficient_levels = [
            level for level in levels if self._sign * self._shortfall(level).change.value >= 0
        ]
        level = sufficient_levels[0] if sufficient_levels else levels[-1]
        shortfall = self._shortfall(level)
        verdict = "cannot" if shortfall.is_change else "can nearly" if is_close(shortfall) else "may not"
        claim = f"{label_of(self._remedy.key).remedy} {'can' if sufficient_levels else verdict} make up for"
        start, end = self.setback.start, self.setback.end
        places = self._place(start, self._start), self._place(end, self._start), self._place(end, level)
        old, new, remedied = (self.level(self._factorial.known[place]) for place in places)
        harm = in_place_of(introduction(self._factor, end), introduction(self._factor, start))
        cure = in_place_of(introduction(self._remedy, level), introduction(self._remedy, self._start))
        change = f"{self.subject} {direction(self.setback.change)} from {old} to {new}{self._unit} {harm}"
        outcome = (
            "recovers to" if sufficient_levels else "is still" if remedied == new else "recovers only to"
        )
        levels_alone = [alone.known[place] for place in places if place in alone.known] if alone else []
        return [
            sentence(opening, f"{claim} {label_of(self._factor.key).setback}"),
            sentence(change),
            sentence(f"it {outcome} {remedied} {cure}"),
            sentence(ALONE, f"it is {self.span(levels_alone)}") if levels_alone else "",
        ]
