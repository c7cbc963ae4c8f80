"""Say what one factor does to a quantity: a claim in words, and then the level in each case that was asked about."""

from __future__ import annotations

from collections.abc import Sequence

from analysis.answers.words.factor_levels import (
    ALL,
    FactorLevels,
    against,
    contrast,
    introduction,
    reminder,
)
from analysis.answers.words.level_words import (
    SLIGHT_FRACTION,
    course_along,
    degree,
    doubt_sentence,
    fraction_words,
    is_close,
    movement,
    no_difference,
    topic,
)
from analysis.effects.factorial import MOST_CASES, Effect
from analysis.estimation.vocabulary import POINTS
from analysis.wording.case_phrases import either
from analysis.wording.phrases import capital, flagged
from environment.support.formatting import listed

MOST_CLAUSES = 4
"""The most levels that each get a clause of their own."""
GRAVE = 0.8
"""The fraction of the plan's benefit whose loss a claim names at the first level that causes it."""


class FactorWords(FactorLevels):
    """The clauses on one factor. The arguments are those of `FactorLevels`."""

    @property
    def course(self) -> str:
        """The words for a move along the scale: "as Ukraine's army shrinks"."""
        return f"as {self.factor.fall}" if self._descends else course_along(self.factor)

    @property
    def _named_levels(self) -> list[int]:
        """The levels that the claim names. There are none on a scale, or among several cases that do not differ."""
        is_one_case = self.is_pair or (self.has_effect and not self.is_scale)
        return sorted(self._leaders) or (self.levels[:1] if is_one_case else [])

    @property
    def _is_flat(self) -> bool:
        """Whether the quantity changes marginally or not at all."""
        return not self.has_effect or (bool(self.ends) and self._size(self.effect) == "marginally")

    @property
    def _sized_levels(self) -> list[int]:
        """The last level of a scale, if the change to it has a size in words and does not pass the plan as reported."""
        is_one_way = self.ends and self.effect.is_change and self.factor.reported not in self.levels[1:]
        is_amount = not self.is_gap and (self._measure.kind == "amount" or self._multiple(self.effect))
        has_size = self._size(self.effect) not in ("", "slightly", "marginally")
        return self.levels[-1:] if is_one_way and is_amount and has_size else []

    def _claim(self, named: Sequence[int]) -> str:
        """Return the answer in words, about some `named` levels or else about all."""
        effect = self.effect
        introductions = [introduction(self.factor, level) for level in named]
        cases = either(introductions) if len(named) > 1 else "".join(introductions)
        cases = contrast(self.factor, *self.ends) if named and self.is_scale else cases
        if self._leaders:
            lead = self._effect(self.levels[-1], self.levels[0])
            return f"{self.comparing(lead, is_extreme=True)} {cases}"
        if effect.turn is not None and self.is_scale:
            is_peak = effect.means[effect.turn] > effect.means[effect.start]
            return f"{self.subject} {'rises and then falls' if is_peak else 'falls and then rises'} {self.course}"
        if self._is_flat and not cases:
            return f"{topic(self.factor)} makes {no_difference(effect)} to {self.subject}"
        is_comparison = self._counts_ceasefires or (cases and self._multiple(effect))
        if self._is_rival or not self.ends or (effect.is_change and is_comparison):
            clause = self.comparing(effect)
            return f"{clause} {cases}" if cases else f"{clause.replace('far ', '')} {self.course}"
        return f"{self.subject} {self.predicate(effect, is_one_step=bool(cases))} {cases or self.course}"

    @property
    def _loss_claim(self) -> str:
        """The clause on the part of the plan's benefit that a case costs, or on the first that costs nearly all."""
        if not self._is_loss_of_benefit:
            return ""
        grave_levels = (level for level in self.levels if self._loss(level) > GRAVE)
        level = next(grave_levels, self.effect.end)
        loss, case = self._loss(level), contrast(self.factor, self._pivot, level)
        case = case if self.is_scale else introduction(self.factor, level)
        if part := "little" if loss < SLIGHT_FRACTION else fraction_words(loss):
            return f"{part} of the plan's benefit is lost {case}"
        return f"the plan {'no longer' if loss >= ALL else 'hardly'} helps cease-fires to last {case}"

    @property
    def _is_rival(self) -> bool:
        """Whether the case of a pair is a framework in its own right, rather than a condition on the plan."""
        case = introduction(self.factor, self.levels[0])
        return self.is_pair and self.factor.key == "framework" and not case.startswith("if ")

    def finding(self) -> str:
        """Return the claim with the levels between which it holds, for a title."""
        if named := self._named_levels:
            return self._flagged(f"{self._claim(named)}: {self._against_others(named, is_brief=True)}")
        levels = self._from_and_to if self.ends and self.has_effect else self._span(self.levels)
        return self._flagged(f"{self._claim([])} ({levels})")

    def clauses(self) -> list[str]:
        """Return the clauses of the answer: the claim and its levels, together or apart."""
        if self._is_relative:
            start, *ends = self.ends if self.is_pair or len(self.levels) > MOST_CASES else self.levels
            cases = [contrast(self.factor, start, ends[0]), *(reminder(self.factor, end) for end in ends[1:])]
            verdicts = [self._relative_change(self._effect(start, end)) for end in ends]
            changes = [" ".join(pair) for pair in zip(verdicts, cases, strict=True)]
            return [self._flagged(f"{self.subject} {listed(changes)}")]
        if not (named := self._named_levels):
            return self._on_all_cases()
        clauses = [self._flagged(f"{self._loss_claim or self._claim(named)}: {self._against_others(named)}")]
        if len(self.levels) < len(self._places) and not self.factor.axis:
            clauses.append(f"of {len(self._places) - 1} changes, no other has a larger effect")
        return clauses

    @property
    def _is_relative(self) -> bool:
        """Whether the levels are left to the table, because the unit of cost means little to a reader."""
        has_size = self._multiple(self.effect) or self._size(self.effect) not in ("", "far")
        is_cost = self._measure.quantity.key == "cost"
        return bool(is_cost and self.ends and (has_size or not self.effect.is_change))

    def _relative_change(self, effect: Effect) -> str:
        multiple = effect.is_change and self._multiple(effect)
        return f"is {multiple}" if multiple else self.predicate(effect)

    def _against_others(self, named: Sequence[int], is_brief: bool = False) -> str:
        """Return the figure in the `named` cases, against the others, which share a range if it `is_brief`."""
        figure, others = self._span(named), self.levels[len(named) :]
        comparators = [] if is_brief else self.comparators
        if self.is_pair and figure == self._span(others):
            is_evident = self._pivot == self.factor.reported and not self._is_rival
            twin = f"{figure}, the same as {reminder(self.factor, self._pivot)}"
            return against([f"it is {figure} either way" if is_evident else twin], comparators)
        if is_brief and len(rest := [mean for level, mean in self._means.items() if level not in named]) > 1:
            return f"{figure}, against {self.span(rest)} otherwise"
        if not is_brief and (self._loss_claim or self._is_contribution):
            figure = self.stating(figure)
        return against([figure], [*self._entries(others, is_named=True), *comparators])

    def _on_all_cases(self) -> list[str]:
        """Return the claim with a sentence of figures, for a scale or for cases that do not differ."""
        subject = self.subject if self._loss_claim else self.short_subject
        if self._is_plan and self._alone and not self.comparators:  # a second series follows
            subject = f"under the plan, {subject}"
        stating = self.stating if self._is_contribution else lambda level: f"{subject} is {level}"
        is_flat = self._is_flat and not self._loss_claim
        levels = self.ends if is_flat and self.ends and len(self.levels) > MOST_CASES else self.levels
        cases = [introduction(self.factor, level) for level in levels]
        joint_case = either(cases, "and")
        repeats_clause = not self._label.places or (len(levels) > MOST_CLAUSES and cases[0].startswith("if "))
        if is_flat and (alternatives := self._alternatives(levels)):
            entries = [f"{stating(self._span(self.levels))} whether {alternatives}"]
        elif self.is_scale and repeats_clause and not (self._label.is_abstract or cases[0] in joint_case):
            entries = [f"{stating(listed(self.figures(levels)) + self._unit)}, respectively, {joint_case}"]
        else:
            lacks_antecedent = is_flat and reminder(self.factor, levels[-1]).startswith("if ")
            has_trend = self.is_scale and (self.factor.rise or self.factor.fall) and "*" in self._label.places
            is_named = bool(self._loss_claim or (has_trend and not lacks_antecedent))
            entries = self._entries(levels, is_named, self._unit, stating)
        claim = self._loss_claim or self._claim(self._sized_levels)
        return [self._flagged(f"{claim}. {capital(against(entries, self.comparators))}")]

    def _alternatives(self, levels: Sequence[int]) -> str:
        """Return what follows "whether" for a few conditions whose figures can share a range; otherwise nothing."""
        usual = self.factor.reported if self._label.is_abstract else None  # the others refer to it
        if usual in (levels[0], levels[-1]):
            return ""
        cases = [introduction(self.factor, level) for level in levels if level != usual]
        are_conditions = 1 < len(cases) <= MOST_CASES and all(case.startswith("if ") for case in cases)
        rounding_steps = abs(self.effect.change.value) * self._measure.scale * 10**self._digits
        if not (are_conditions and rounding_steps < 1.5 and is_close(self.effect)):
            return ""
        return either([case.removeprefix("if ") for case in cases], shared_words=1)

    def _flagged(self, clause: str) -> str:
        return flagged(clause, [each.change for each in self.judged if each.is_change or each.turn])

    @property
    def doubt(self) -> str:
        """The sentence on a difference that is not clear, or on a clear one over the user's ranges."""
        ends = self._words.over_ranges(self.effect.change).replace(" to ", " and ")
        if self.effect.is_change and ends and len(self.judged) == 1:
            unit = POINTS if self._measure.scale > 1 else self._measure.unit
            return f"Over the given ranges, the change probably lies between {ends}{unit}."
        if not (self.has_effect or self._leaders):
            changes = [each.change for each in self.judged]
            return doubt_sentence(changes, self.effect.small, self._measure, 10**-self._digits)
        others = [] if self._leaders else self.judged[1:]
        unclear = [effect for effect in others if not effect.is_change and degree(effect) != "slightly"]
        figures = dict.fromkeys(self._figure(effect.end) for effect in unclear)
        figures.pop(self._figure(self._pivot), None)
        gap = f"from {self._figure(self._pivot)} to {listed([*figures], 'or')}"
        return f"The change {gap} is too small to be sure of." if figures else ""

    def in_brief(self, subject: str = "", order: Sequence[int] = (), comparators: Sequence[str] = ()) -> str:
        """Return a clause on a further quantity, between the same ends, or in each case of an earlier `order`."""
        subject, effect = subject or self.subject, self.effect
        if self._is_relative:
            return self._flagged(f"{subject} {self._relative_change(effect)}")
        if self.is_pair and not self.has_effect and len({*self.figures(self.levels)}) > 1:
            others = [*self._entries([self._pivot], is_named=True), *comparators]
            return f"{subject} {self.predicate(effect)}: {against([self._span([effect.end])], others)}"
        if not self.has_effect:
            clause = f"{subject} {self.predicate(effect)} ({self._span(self.levels)})"
        elif self.ends and len(order) <= 2:
            clause = f"{subject} {movement(effect)} {self._from_and_to}"
        else:
            levels = order if {*order} == {*self.levels} else self.levels
            levels = sorted(levels) if self.factor.axis else levels
            clause = f"{subject} is {listed(self._entries(levels, True, self._unit))}"
        return self._flagged(against([clause], comparators))

    def again(self, effect: Effect) -> str:
        """Return the words with which a later sentence refers to an effect."""
        old, new = (reminder(self.factor, level) for level in (effect.start, effect.end))
        if not self.is_scale or len(self.levels) == 2 or effect.start == self.factor.reported:
            return new
        pair = either([new, old], "rather than")
        return self.course if pair.endswith(f" {old}") else pair

    def as_further_quantity(self, order: Sequence[int] = ()) -> str:
        """Return `in_brief` with the words that lead on to it, and with any level of Ukraine alone."""
        has_case = self.has_effect and self.ends and len(order) <= 2 and (self.is_scale or self._is_rival)
        clause = self.in_brief("", order, self.comparators if self.has_effect else ())
        return f"{self.again(self.effect)}, {clause}" if has_case else clause

    def as_row(self, comparators: Sequence[str]) -> str:
        """Return the clause on a further row of a grid."""
        if not (self.has_effect and self.ends):
            return self.in_brief(self.short_subject, comparators=comparators)
        verb = "raises" if self.effect.change.value > 0 else "lowers"
        clause = f"the same change {verb} {self.short_subject} {self._from_and_to}"
        return self._flagged(against([clause], comparators))
