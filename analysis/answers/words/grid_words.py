"""Word a design with any number of factors. The *inner* factor leads, and a *row* has its levels at those of others."""

from __future__ import annotations

import math

from analysis.answers.words.choice_words import ChoiceWords, is_circumstance
from analysis.answers.words.effect_words import EffectWords, weightiest
from analysis.answers.words.factor_levels import ALONE, against, as_circumstance
from analysis.answers.words.factor_words import FactorWords
from analysis.answers.words.level_words import ascending, doubt_sentence, movement
from analysis.answers.words.moved_baseline import MovedBaseline
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial, Place, evenly_chosen, moved, one_for_each_factor
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.wording.phrases import flagged_in_brackets
from environment.support.formatting import listed

MOST_ROWS = 3
BASELINES = {UKRAINE_ALONE: ALONE, MONITORING_ONLY: "without a guarantee"}


class GridWords:
    """The sentences on a quantity: any `weighing` of two factors, the first `row`, and the other rows or factors.

    The `scope` opens the first sentence. The other arguments are those of `FactorWords`.
    """

    def __init__(self, factorial: Factorial, scope: str, alone: Factorial | None, is_plan: bool) -> None:
        self._factorial = factorial
        self._factors = factorial.layout.factors
        self._scope = scope
        self._alone = alone
        self._is_plan = is_plan and all(factor.key != "framework" for factor in self._factors[:-1])
        is_full = len(factorial.known) == math.prod(len(factor.levels) for factor in self._factors)
        self._is_grid = len(self._factors) == 2 and is_full and not factorial.layout.wanted
        self.has_rows = self._is_grid or len(self._factors) == 1
        self.weighing = ChoiceWords(factorial).clauses() if self._is_grid else []
        self._comparisons = sorted(one_for_each_factor(factorial.stated), key=self._priority)
        self._inner_effects = self._comparisons[0]
        self._inner = self._inner_effects[0].factor
        self._place = self._first_place()
        self.row = self._row(self._place)
        varies_alone = self.weighing and alone and len({*map(self.row.level, alone.known.values())}) > 1
        self._comparators = self.row.comparators if self.has_rows and not varies_alone else []

    def _priority(self, effects: list[Effect]) -> tuple[bool, ...]:
        """Return a key that puts the inner factor of a grid first. It is one that matters and can be chosen."""
        factor = self._factors[effects[0].factor]
        if not self._is_grid:
            return ()
        matters = factor.has_reference or any(each.is_change or each.turn for each in effects)
        return not matters, is_circumstance(factor), is_circumstance(factor) and not factor.has_own_labels

    def _first_place(self) -> Place:
        """Return a point of the first row, which is nearest to the plan as reported or else has the largest effect."""
        leading = weightiest(self._inner_effects)

        def score(place: Place) -> tuple[int, bool]:
            reported_count = sum(level == x.reported for x, level in zip(self._factors, place, strict=True))
            return reported_count, place in leading.points[leading.start]

        return max((place for each in self._inner_effects for place in each.points[each.start]), key=score)

    def _row(self, place: Place) -> FactorWords:
        """Return the words for the inner factor, with the other factors as at a design point."""
        effects = [
            effect
            for effect in [*self._inner_effects, *self._factorial.listed]
            if effect.factor == self._inner and all(place[i] == level for i, level in effect.within.items())
        ]
        if len(self._factors) == 1:
            effects.insert(0, EffectWords(self._factorial).leading_effect)
        effects = effects or self._inner_effects
        return FactorWords(self._factorial, effects, place, self._alone, self._is_plan)

    def _case(self, place: Place) -> str:
        """Return the phrase for a row of a grid; empty in any other design."""
        if not self._is_grid or self._factors[1 - self._inner].why_unused:
            return ""
        return as_circumstance(self._factors[1 - self._inner], place[1 - self._inner])

    def sentences(self, opening: str) -> list[str]:
        """Return the sentences on any weighing and on the first row, or on all factors of a design without rows."""
        opening = ", ".join(filter(None, [opening, self._scope]))
        if not self.has_rows:
            trends = listed([*map(self._trend, self._comparisons)])
            levels = self.row.span([*map(self.row.shown, self._factorial.known.values())], with_unit=True)
            clauses = [f"{self.row.subject} {trends}", f"across all cases, it is {levels}"]
        elif self.weighing:
            *clauses, evidence = self.weighing
            clauses.append(against([evidence], self._comparators))
        else:
            clauses = self.row.clauses()
            opening = ", ".join(filter(None, [opening, self._case(self._place)]))
        return [sentence(opening, clauses[0]), *map(sentence, clauses[1:])]

    def finding(self) -> str:
        """Return the answer as a clause, for a title."""
        if not self.has_rows:
            clauses = [f"{self.row.subject} {self._trend(self._inner_effects)}"]
        elif self.weighing:
            clauses = [
                "" if self.row.subject in self.weighing[0] else f"for {self.row.subject}",
                self.weighing[0],
            ]
        else:
            clauses = [self._case(self._place), self.row.finding()]
        return ", ".join(filter(None, [self._scope, *clauses]))

    def _trend(self, comparison: list[Effect]) -> str:
        """Return what the quantity does in all cases of a comparison, as a predicate."""
        factor = self._factors[comparison[0].factor]
        effects = [ascending(self.row.as_shown(effect), factor) for effect in comparison]
        effect = weightiest(effects)
        verbs = {movement(each) for each in effects if each.is_change}
        verb = "can rise or fall" if len(verbs) > 1 else movement(effect)
        if len(verbs) == 1 and not all(each.is_change for each in effects):
            verb += " in some cases"
        if effect.turn is not None:
            verb = "varies unevenly"
        return flagged_in_brackets(f"{verb} {EffectWords(self._factorial).course(effect)}", [effect.change])

    @property
    def comparator(self) -> str:
        """The sentence on the baseline, unless the first sentences have that level."""
        if self._comparators or not (self._alone and self._alone.known):
            return ""
        if baseline := MovedBaseline.of(self._factorial, [factor.key for factor in self._factors]):
            return baseline.sentence(self.row.effect)
        clause = f"{self.row.short_subject} is {self.row.span([*self._alone.known.values()])}"
        return sentence(BASELINES[self._alone.measure.selection.arm], clause)

    @property
    def doubt(self) -> str:
        """The sentence on how large an undetected difference could be, if the opening finds none."""
        if self.has_rows and not self.weighing:
            return self.row.doubt
        effects = [*map(weightiest, self._comparisons)]
        changes = [effect.change for effect in effects if not effect.is_change]
        return doubt_sentence(changes, effects[0].small, self._factorial.measure)

    @property
    def further_rows(self) -> list[str]:
        """A sentence on each further row of a grid, the nearest first."""
        if not self._case(self._place) or self.weighing:
            return []
        outer = 1 - self._inner
        levels = {*evenly_chosen(self._factors[outer].levels, MOST_ROWS)} - {self._place[outer]}
        nearest = sorted(levels, key=lambda level: abs(level - self._place[outer]))
        sentences = {}
        for level in nearest[1 - MOST_ROWS :]:
            place = moved(self._place, {outer: level})
            case, row = self._case(place), self._row(place)
            alone = [] if row.comparators == self.row.comparators else row.comparators
            sentences[case] = sentence(case, row.as_row(alone))
        return [*sentences.values()]
