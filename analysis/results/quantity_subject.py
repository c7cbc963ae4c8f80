"""What an answer about one quantity describes. Its exhibit, tables and chart all read it."""

from __future__ import annotations

from functools import cached_property

from analysis.answers.asking.experiment import Experiment
from analysis.answers.comparison import Comparison
from analysis.results.plots.effect_numbers import EffectNumbers
from analysis.results.plots.factor_tables import FactorTables
from analysis.results.range_results import RangeResults, ranged_points
from environment.errors import BadInput


class QuantitySubject:
    """One quantity over the design of an experiment. It raises `BadInput` if no design point has a value.

    Attributes
    ----------
    baseline
        The baseline that was asked for, if any.
    factorial, measure
        The estimates and effects of the quantity, and what it measures.
    framework
        The framework of all design points in words; empty if they differ or the quantity is a baseline's.
    scope
        That framework and the cases to which the question is restricted, as a phrase.
    words, tables
        The numbers of a paper as text, and its tables.
    """

    def __init__(self, experiment: Experiment, quantity: str, baseline: str) -> None:
        self.experiment = experiment
        self.facts = experiment.facts
        self.factors = experiment.layout.factors
        self.baseline = baseline
        self.factorial = experiment.factorial(quantity, baseline)
        self.measure = self.factorial.measure
        if not self.factorial.known:
            reason = self.factorial.why_undefined
            raise BadInput("quantity", quantity, f"a quantity that these runs allow; {reason}")
        self.framework = "" if self.measure.selection.arm else self.facts.only_subject
        framework_phrase = f"under {self.framework}" if self.framework else ""
        self.scope = " ".join(filter(None, [framework_phrase, experiment.scope]))
        self.words = EffectNumbers(self.factorial)
        only_case = self.measure.selection.arm or self.framework or experiment.scope
        self.tables = FactorTables(self.factorial, self.words, only_case)

    @cached_property
    def comparison(self) -> Comparison:
        """The parts of the exhibit."""
        return Comparison(self.experiment, self.factorial)

    @cached_property
    def ranking(self) -> RangeResults | None:
        """The ranking of the user's ranges at one design point; None if no point has both ranges and a value."""
        facts = self.facts
        cells_with_values = [self.experiment.layout.cells[place] for place in self.factorial.known]
        points_with_values = {cell.point for cell in cells_with_values if cell.table is facts.table}
        points = sorted(ranged_points(facts).keys() & points_with_values)
        if not points:
            return None
        point = facts.described_point if facts.axis and facts.described_point in points else points[0]
        return RangeResults(facts, self.measure.name, point, baseline=self.baseline)

    @property
    def ranges_alone(self) -> RangeResults | None:
        """The ranking of the ranges if nothing else varies, in which case the table and the chart show it."""
        if not self.factors and self.ranking and self.ranking.effects:
            return self.ranking
        return None

    def has_differences(self, paired: bool) -> bool:
        """Return whether a chart shows differences: they are asked for, and there is something to compare."""
        return paired and bool(self.factors or self.factorial.baselines)
