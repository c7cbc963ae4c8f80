"""Weigh two factors that can both be chosen: say whether one makes up for the other, or which matters more.

Both comparisons begin at one case, the *origin*, and change one factor and then both.
"""

from __future__ import annotations

from analysis.answers.words.effect_words import weightiest
from analysis.answers.words.factor_words import ALONE, introduction, is_circumstance, reminder
from analysis.answers.words.level_words import CLOSE, LevelWords, is_close, reverse, topic
from analysis.answers.words.moved_baseline import MovedBaseline
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial, Place, one_for_each_factor
from analysis.wording.case_phrases import in_place_of
from analysis.wording.phrases import direction
from experiments.settings.labels import label_of


class ChoiceWords(LevelWords):
    """The sentences on a full grid of two factors. `alone` has the quantity with Ukraine alone, if that is given."""

    def __init__(self, factorial: Factorial, scope: str, alone: Factorial | None) -> None:
        super().__init__(factorial, scope)
        self._factors = factorial.layout.factors
        self._alone = alone
        self._sign = -1 if self._measure.better == "lower" else 1
        self._effects = [*map(weightiest, one_for_each_factor(factorial.stated))]

    def sentences(self, opening: str) -> list[str]:
        """Return the verdict, the levels and Ukraine alone; nothing unless the factors can be weighed."""
        are_choices = not any(is_circumstance(factor) or factor.key == "case" for factor in self._factors)
        if not are_choices or len(self._effects) != 2 or self._measure.selection.baseline:
            return []
        if any(effect.turn is not None for effect in self._effects):
            return []
        if self._measure.better and (setback := next(filter(None, map(self._setback, self._effects)), None)):
            return self._on_remedy(opening, setback)
        return self._on_weights(opening) if all(effect.is_change for effect in self._effects) else []

    def _setback(self, effect: Effect) -> Effect | None:
        """Return an effect from the plan as reported, if it does harm and more of the other factor is a remedy.

        On a scale, a setback is less of what can be a remedy, or more of anything else.
        """
        factor, remedy = self._factors[effect.factor], self._factors[1 - effect.factor]
        label = label_of(factor.key)
        setback = effect if effect.start == factor.reported else reverse(effect)
        is_named = label.setback and (not factor.axis or (setback.end < setback.start) == bool(label.remedy))
        if setback.start != factor.reported or not is_named:
            return None
        places = (self._place(effect, level, remedy.reported or 0) for level in (setback.start, setback.end))
        unremedied = self._between(setback, *places)
        is_harm = effect.is_change and unremedied.change.is_clear and self._sign * unremedied.change.value < 0
        has_remedy = remedy.axis and label_of(remedy.key).remedy and remedy.reported != remedy.levels[-1]
        return unremedied if is_harm and has_remedy else None

    def _place(self, effect: Effect, level: int, other_level: int) -> Place:
        return (other_level, level) if effect.factor else (level, other_level)

    def _between(self, effect: Effect, old: Place, new: Place) -> Effect:
        return effect._replace(change=self._factorial.contrast([new], [old]).corrected(effect.comparisons))

    def _case(self, index: int, old: int, new: int) -> str:
        factor = self._factors[index]
        case = in_place_of(introduction(factor, new), introduction(factor, old))
        return case if "rather than" in case else f"{case} rather than {reminder(factor, old)}"

    def _with_alone(self, clauses: list[str], places: list[Place]) -> list[str]:
        """Return the sentences of some clauses, and one on Ukraine alone that names any factor that moves it."""
        known = self._alone.known if self._alone else {}
        values = [known[place] for place in places if place in known]
        moved = MovedBaseline.of(self._factorial, [factor.key for factor in self._factors])
        if values:
            cause = f", depending on {topic(self._factors[moved.effect.factor])}" if moved else ""
            clauses = [*clauses, f"{ALONE}, it is {self.span(values)}{cause}"]
        return [*map(sentence, clauses)]

    def _on_remedy(self, opening: str, setback: Effect) -> list[str]:
        """Return the sentences on the least remedy that makes up for a setback, or else on the most."""
        factor, remedy = self._factors[setback.factor], self._factors[1 - setback.factor]
        start = remedy.reported or 0
        origin = self._place(setback, setback.start, start)
        for level in remedy.levels[start + 1 :]:
            remedied_place = self._place(setback, setback.end, level)
            shortfall = self._between(setback, origin, remedied_place)
            if suffices := self._sign * shortfall.change.value >= 0:
                break
        if suffices:
            worst_end = min(self._sign * shortfall.change.low, self._sign * shortfall.change.high)
            verb = "can" if worst_end > -CLOSE * shortfall.small.size else "may"
        else:
            verb = "cannot" if shortfall.is_change else "can nearly" if is_close(shortfall) else "may not"
        places = [origin, self._place(setback, setback.end, start), remedied_place]
        old, new, remedied = (self.level(self._factorial.known[place]) for place in places)
        recovery = (
            "is still" if remedied == new else "then reaches only" if verb == "cannot" else "then reaches"
        )
        harm = self._case(setback.factor, setback.start, setback.end)
        clauses = [
            f"{opening}, {label_of(remedy.key).remedy} {verb} make up for {label_of(factor.key).setback}",
            f"{self.subject} {direction(setback.change)} from {old} to {new}{self._unit} {harm}",
            f"it {recovery} {remedied} {self._case(1 - setback.factor, start, level)}",
        ]
        return self._with_alone(clauses, places)

    def _ends(self, effect: Effect) -> tuple[int, int]:
        """Return the worst and the best level of a factor."""
        worst, *_, best = sorted(effect.means, key=lambda level: self._sign * effect.means[level])
        return worst, best

    def _on_weights(self, opening: str) -> list[str]:
        """Return the sentences on what each factor gains from the worst case; nothing unless each change gains."""
        first, second = self._effects
        (worst, best), (other_worst, other_best) = self._ends(first), self._ends(second)
        origin, both = self._place(first, worst, other_worst), self._place(first, best, other_best)
        gains = [
            (self._place(first, best, other_worst), first.factor, worst, best),
            (self._place(first, worst, other_best), second.factor, other_worst, other_best),
        ]
        known = self._factorial.known
        gains.sort(key=lambda gain: -self._sign * known[gain[0]])
        least = min(known[gains[1][0]], known[both], key=lambda value: self._sign * value)
        if self._sign * (least - known[origin]) < 0 or self.level(least) == self.level(known[origin]):
            return []
        larger, smaller = (topic(self._factors[index]) for _, index, *_ in gains)
        is_ranked = self._between(first, gains[1][0], gains[0][0]).is_change
        claim = "{} matters more than {}" if is_ranked else "both {} and {} matter"
        best_gain, other_gain = (
            f"to {self.level(known[place])} {self._case(*change)}" for place, *change in gains
        )
        verb = "rises" if self._sign > 0 else "falls"
        clauses = [
            f"{opening}, {claim.format(larger, smaller)}",
            f"{self.subject} {verb} from {self.level(known[origin], with_unit=True)} {best_gain}",
            f"it {verb} {'only ' * is_ranked}{other_gain}, and to {self.level(known[both])} with both changes",
        ]
        return self._with_alone(clauses, [origin, both])
