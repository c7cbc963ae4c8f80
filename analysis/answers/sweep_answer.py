"""The usual answer of a sweep, which is the general answer about survival."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property

from analysis.answers.answer import Answer
from analysis.answers.effect_words import ONLY_ERROR, EffectWords
from analysis.answers.layouts import study_layout
from analysis.answers.quantity_results import Experiment, QuantityResults
from analysis.answers.study_answer import StudyAnswer
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.wording.phrases import capital


def study_experiment(wording: StudyAnswer) -> Experiment:
    """Return a study with its layout, its settings and the notes on them."""
    notes = [wording.assumption_note(), *wording.limit_notes]
    return Experiment(wording, study_layout(wording), wording.settings, notes)


class SweepAnswer(StudyAnswer):
    """The answer of a study that varies settings. A single factor leaves room to describe one point in full."""

    @cached_property
    def general(self) -> QuantityResults:
        """The answer about survival."""
        return QuantityResults(study_experiment(self), "survival")

    @property
    def is_crossed(self) -> bool:
        """Whether the study has several factors."""
        return len(self.general.factorial.layout.factors) > 1

    def answer(self) -> Answer:
        """Return the general answer or, for a single factor, its finding with the table of a comparison."""
        if self.is_crossed:
            general = self.general.answer_with(varying_baselines=False)
            return replace(general, question=self.question, sentences=self.sentences())
        answer = super().answer()
        notes = [note for note in answer.notes if note not in answer.sentences]
        if self.general.factorial.effects and not (self._is_gain or self.table.why_withheld):
            basis = self.basis_note()
            notes = [f"{basis} {ONLY_ERROR}" if note == basis else note for note in notes]
        return replace(answer, notes=notes)

    @property
    def _is_gain(self) -> bool:
        """Whether a single factor starts at a baseline. Its effect is then a gain, whose interval is in the table."""
        factorial = self.general.factorial
        start = factorial.starting_point
        own = factorial.baselines.get(UKRAINE_ALONE)
        return bool(
            own and UKRAINE_ALONE in self.shared_baselines and own[start].value == factorial.known[start]
        )

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the main figure."""
        return self.general.finding()

    def sentences(self) -> list[str]:
        """Return the effect of each factor or, for a single one, also the partners' contribution at one point."""
        factorial, point = self.general.factorial, self.named
        if self.is_crossed or not factorial.effects:
            return self.general.sentences()
        level = f"{self._share(point)} of cease-fires last {self.period}"
        gain = self._gain(
            point, f"{self.at(point)}, {level}{self._baselines(point, (MONITORING_ONLY,))}, and "
        )
        [effect], risk = factorial.effects, self._risk(point)
        has_trend = self.axis and effect.change.is_substantial and effect.turn is None
        if not has_trend and (war := self.cases.war_clause()):
            risk = f"among the cases that are tied for the highest survival, {war}."
        finding = EffectWords(factorial).finding(with_interval=not self._is_gain)
        return [f"{self.opening}, {finding}.", *map(capital, filter(None, [gain, risk]))]
