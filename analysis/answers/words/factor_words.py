"""Say what one factor does to a quantity: a claim in words, and then the level in each case that was asked about."""

from __future__ import annotations

from itertools import groupby

from analysis.answers.words.effect_words import weightiest
from analysis.answers.words.factor_levels import (
    ALL,
    ALONE,
    MOST,
    FactorLevels,
    against,
    contrast,
    introduction,
    reminder,
)
from analysis.answers.words.level_words import (
    FRACTIONS,
    course_along,
    doubt_sentence,
    is_close,
    movement,
    no_difference,
    topic,
)
from analysis.effects.factorial import Effect
from analysis.estimation.vocabulary import POINTS
from analysis.wording.case_phrases import either
from analysis.wording.phrases import flagged
from environment.support.formatting import listed

OWN_UNITS = ("deliveries",)
"""The units that mean nothing to a reader, so that a change has only its relative size."""


class FactorWords(FactorLevels):
    """The clauses on one factor. The arguments are those of `FactorLevels`."""

    @property
    def course(self) -> str:
        """The words for a move along the scale: "as Ukraine's army shrinks"."""
        return f"as {self._label.decline}" if self._descends else course_along(self.factor)

    @property
    def claim(self) -> str:
        """The answer in words. It is empty for cases that differ, but of which none leads."""
        effect = weightiest(self.judged)
        if self.is_pair:
            return f"{self._trend(effect)} {introduction(self.factor, effect.end)}"
        if self._leads:
            best_case = introduction(self.factor, self.levels[0])
            return f"{self.comparing(self._leads[0], is_extreme=True)} {best_case}"
        if not (self.has_effect or self._effects[0].is_change):
            return f"{topic(self.factor)} makes {no_difference(effect)} to {self.subject}"
        if not self.is_scale:
            return ""
        if effect.turn is not None:
            is_peak = effect.means[effect.turn] > effect.means[effect.start]
            return f"{self.subject} {'rises and then falls' if is_peak else 'falls and then rises'} {self.course}"
        if not self._spans_scale:
            return f"{self.subject} varies unevenly with {topic(self.factor)}"
        in_order = sorted(self.levels, key=self._means.__getitem__, reverse=effect.change.value < 0)
        is_steady = self.figures(in_order) == self.figures(self.levels)
        return f"{self._trend(effect)} {self.course}" + ("" if is_steady else ", though not steadily")

    @property
    def _is_rival(self) -> bool:
        """Whether the case of a pair is a framework in its own right, rather than a condition on the plan."""
        case = introduction(self.factor, self.levels[0])
        return self.is_pair and self.factor.key == "framework" and not case.startswith("if ")

    @property
    def _names_both(self) -> bool:
        """Whether both cases of a pair must be named even if their figures are equal."""
        has_evident_pivot = self.factor.has_reference or self._pivot == self.factor.reported
        return self._is_rival or (self.is_pair and not has_evident_pivot)

    def _trend(self, effect: Effect) -> str:
        """Return a clause on an effect, which the words for its case follow. Only a pair has a size in words."""
        if self._is_rival or (effect.is_change and self._counts_ceasefires):
            return self.comparing(effect)
        return f"{self.subject} {self.predicate(effect, has_fraction=self.is_pair)}"

    def finding(self) -> str:
        """Return the claim with the levels between which it holds, for a title."""
        effect = weightiest(self.judged)
        first, *others = self.levels
        if not self.claim:
            return self._flagged(self._beside_pivot())
        if self._names_both or (len({*self.figures(self.levels)}) > 1 and (self._leads or self.is_pair)):
            rest = self.span([self._means[level] for level in others])
            case = f" {reminder(self.factor, effect.start)}" if self.is_pair else " otherwise"
            return self._flagged(f"{self.claim}: {self._figure(first)}{self._unit}, against {rest}{case}")
        levels = self._from_and_to(effect) if effect.is_change and effect.turn is None else self._span
        return self._flagged(f"{self.claim} ({levels})")

    def clauses(self) -> list[str]:
        """Return the clauses of the answer: the claim and its levels, together or apart."""
        if self._is_relative:
            effect = self.judged[0]
            return [f"{self.in_brief()} {contrast(self.factor, effect.start, effect.end)}"]
        if not self.claim:
            return self._on_unranked_cases()
        return self._on_one_case() if self.is_pair or self._leads else self._on_all_cases()

    @property
    def _is_relative(self) -> bool:
        """Whether the levels are left to the table, because their unit is the model's own and a change has a size."""
        effect = self.judged[0]
        has_size = effect.is_change and self._size(effect) in FRACTIONS.values()
        return self._is_one_course and has_size and self._measure.quantity.unit in OWN_UNITS

    def _on_one_case(self) -> list[str]:
        """Return the clause on the case that the claim names, against the others."""
        effect = self.judged[0]
        first = self._figure(self.levels[0]) + self._unit
        others = [*self._entries(self.levels[1:], is_named=True), *self.comparators]
        if part := self._lost_part(effect):
            loss = (
                "the plan's benefit is wiped out"
                if part == "all"
                else f"{part} of the plan's benefit is lost"
            )
            return [
                f"{loss} {introduction(self.factor, effect.end)}: {against([self.stating(first)], others)}"
            ]
        figures = [*dict.fromkeys(self.figures(self.levels))]
        if self._is_rival and not effect.is_change:
            old_case = f"{'as' if is_close(effect) else 'than'} {reminder(self.factor, effect.start)}"
            return [against([f"{self.claim} {old_case}: {listed(figures)}{self._unit}"], self.comparators)]
        if len(figures) == 1 and not self._names_both:
            return [against([f"{self.claim}: it is {first} either way"], self.comparators)]
        if self.is_pair and effect.is_change and (alone := self.figures_alone):
            claim = (
                f"{self.subject} {self.predicate(effect)} {contrast(self.factor, effect.start, effect.end)}"
            )
            own = f"{self._from_and_to(effect)} {'with the partners' if self._scope else 'under the plan'}"
            return [self._flagged(f"{claim}: {own}, and from {alone[1]} to {alone[0]} {ALONE}")]
        level = self.stating(first) if self._is_contribution else first
        return [self._flagged(f"{self.claim}: {against([level], others)}")]

    def _on_all_cases(self) -> list[str]:
        """Return the clauses on a scale, or on cases that do not differ."""
        if part := self._lost_part(self.judged[0]):
            return self._on_loss(part)
        if self._is_contribution:
            return [self.claim, self.listing(self.levels)]
        cases = [introduction(self.factor, level) for level in self.levels]
        most_figures = 2 if all(map(is_close, self.judged)) else 1
        is_flat = not self.has_effect and len({*self.figures(self.levels)}) <= most_figures
        entries = self._entries(self.levels, False, self._unit)
        if is_flat and all(case.startswith("if ") for case in cases):
            conditions = either([case.removeprefix("if ") for case in cases], shared_words=2)
            entries = [f"it is {self._span} whether {conditions}"]
        return [self._flagged(f"{self.claim}: {against(entries, self.comparators)}")]

    def _on_loss(self, part: str) -> list[str]:
        """Return the clauses on a `part` of the plan's gain that is lost along a scale, and on how soon it is lost."""
        [effect] = self.judged
        lost_levels = (level for level in self.levels if self._loss(effect.start, level) >= ALL)
        case = introduction(self.factor, next(lost_levels, effect.end))
        levels = against(self._entries(self.levels, True, self._unit), self.comparators)
        gain = f"the plan's gain in {self._measure.noun}"
        loss = f"{gain} is wiped out" if part == "all" else f"{part} of {gain} is lost"
        first = self._effect(effect.start, self.levels[1])
        if (
            part != "all"
            and len(self.levels) > 3
            and first.is_change
            and first.change.value < MOST * effect.change.value
        ):
            case += f", and most of that even {reminder(self.factor, first.end)}"
        return [f"{loss} {case}", f"{self.subject} is {levels}"]

    def _on_unranked_cases(self) -> list[str]:
        """Return the clauses on cases that differ, but of which none leads."""
        clauses = [self._flagged(self._beside_pivot())]
        if len(self.levels) < len(self._places):
            clauses.append(f"of {len(self._places) - 1} changes, no other has a larger effect")
        if self.level_alone is not None:
            clauses.append(f"{ALONE}, the figure is {self.level(self.level_alone)}")
        return clauses

    def _beside_pivot(self) -> str:
        """Return the level at the pivot, and how each other case compares with it."""
        clauses = self._entries([self._pivot], False, self._unit, self.stating)
        for comparative, effects in groupby(self.judged, key=self.comparative):
            cases = [f"{self._phrase(each.end, True)} ({self._figure(each.end)})" for each in effects]
            clauses.append(f"{comparative} {listed(cases, 'or')}")
        return f"{', '.join(clauses[:-1])}, and {clauses[-1]}"

    def _flagged(self, clause: str) -> str:
        return flagged(clause, [each.change for each in self.judged if each.is_change or each.turn])

    @property
    def doubt(self) -> str:
        """The sentence on how large an undetected difference could be, or on a clear one over the user's ranges."""
        effect = weightiest(self.judged)
        ends = self._words.over_ranges(effect.change).replace(" to ", " and ")
        if effect.is_change and ends and len(self.judged) == 1:
            unit = POINTS if self._measure.scale > 1 else self._measure.unit
            return f"Over the given ranges, the change probably lies between {ends}{unit}."
        changes = [] if self.has_effect else [each.change for each in self.judged]
        return doubt_sentence(changes, effect.small, self._measure, 10**-self._digits)

    def in_brief(self) -> str:
        """Return a clause on a further quantity, in the cases that an earlier sentence has named."""
        effect = weightiest(self.judged)
        if self._is_relative:
            return self._flagged(f"{self.subject} {self.predicate(effect)}")
        case = "over the same range" if self.is_scale else reminder(self.factor, effect.end)
        has_case = self.has_effect and self._is_one_course and (self.is_scale or self._is_rival)
        return f"{case}, {self.in_short(self.subject)}" if has_case else self.in_short(self.subject)

    def as_further_row(self) -> str:
        """Return what the same change does at other levels of the other factors."""
        effect = self.judged[0]
        if len(self.levels) == 2 and effect.is_change:
            return self._flagged(f"the same change takes the figure {self._from_and_to(effect)}")
        if self.is_scale and self.has_effect:
            return self._flagged(f"the corresponding figures are {listed(self.figures(self.levels))}")
        return self.in_short("the figure")

    def in_short(self, subject: str) -> str:
        """Return what a `subject` does in the cases that an earlier sentence has named."""
        effect = weightiest(self.judged)
        if not self.has_effect:
            return f"{subject} {self.predicate(effect)}, at {self._span}"
        if self._is_one_course:
            return self._flagged(f"{subject} {movement(effect)} {self._from_and_to(effect)}")
        return self._flagged(f"{subject} is {listed(self._entries(self.levels, True, self._unit))}")
