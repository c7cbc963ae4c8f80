"""Show a choice of release 3.0 or earlier, which was made at the default assumptions and then tried under others."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property

from analysis.answers.choice_exhibit import VARIED, ChoiceAnswer, breach_note, under
from analysis.answers.choice_options import ReportedOptions
from analysis.answers.number_rows import NumberRow
from analysis.answers.patterns import Pattern
from analysis.estimation.choice_over_sets import ChoiceOverSets
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.estimation.verdicts import Difference
from analysis.wording.number_format import NumberFormat
from environment.support.formatting import counted, listed
from experiments.designs.option_studies import REFERENCE


class TriedAnswer(ChoiceAnswer):
    """The parts of the exhibit about some `options`, of which `over_sets` has the choice and a few others."""

    def __init__(self, options: ReportedOptions, over_sets: ChoiceOverSets, listed: int) -> None:
        super().__init__(options, listed)
        self._over_sets, self._chosen = over_sets, options.choice or REFERENCE

    def _against(self, point: int) -> OverAssumptions:
        return self._over_sets.against(self._chosen, point)

    @property
    def results(self) -> list[str]:
        """The lines of the result."""
        if self._chosen == REFERENCE:
            return super().results
        effect = self._against(REFERENCE).effect
        numbers = self.numbers.telling_apart([(effect.p05, effect.p95)])
        line = Pattern.ASSUMPTIONS.line(
            count=f"{self._outcome.assumptions:,}",
            difference=numbers.difference_with_unit(effect.value),
            span=numbers.span(effect.p05, effect.p95),
        )
        return [*super().results, line]

    @cached_property
    def _term_gains_elsewhere(self) -> dict[str, Difference]:
        tested = {key: point for key, point in self._outcome.undone.items() if point in self._outcome.tested}
        effects = {key: self._against(point).effect.monte_carlo for key, point in tested.items()}
        return {
            key: Difference(effects[key].corrected(len(tested)), self._term_gains[key].small)
            for key in tested
        }

    def _assumption_notes(self) -> Iterator[str]:
        """Yield how often a limit is broken, the terms that add nothing clear, and what foresight would be worth."""
        subject = f"Judged from {self._over_sets.sets:,} sets of other assumptions, the choice"
        for limit in self._goal.limits:
            shares = (self._over_sets.share_over(limit, point).value for point in (self._chosen, REFERENCE))
            yield breach_note(self.options, limit, subject, "such sets", *shares)
        idle = [
            f"“{self._term(key)}”"
            for key, gain in self._term_gains_elsewhere.items()
            if not (gain.is_change and self._goal.sign * gain.estimate.value > 0)
        ]
        if idle:
            yield f"Under other assumptions, nothing clear is added by {listed(idle, 'or')}."
        if rivals := len(self._outcome.tested) - 1:
            low, high = self._over_sets.regret()
            numbers = NumberFormat.of(self._measure.unit, [high])
            unit = " points" if numbers.is_in_points else numbers.unit
            yield (
                f"Switching in each set to the best of {counted(rivals, 'rival')} would gain "
                f"{numbers.number(low)} to {numbers.number(high)}{unit} on average."
            )

    def number_rows(self) -> Iterator[NumberRow]:
        """Yield the numbers of ``answer.csv``."""
        yield from super().number_rows()
        yield from (under(row, VARIED) for row in self._term_rows(self._term_gains_elsewhere))
        effect = self._against(REFERENCE).effect
        yield under(self._change_row(self._chosen, REFERENCE, effect)._replace(estimate=effect), VARIED)
        yield from self._share_rows(self._over_sets)
