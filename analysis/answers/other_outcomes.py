"""The outcomes that accompany the quantity of an exhibit: two columns of its table, and the lines of "Also"."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from statistics import fmean
from typing import NamedTuple, Protocol

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exhibit_table import Column, ExhibitTable
from analysis.answers.number_rows import NumberRow, change_rows, level_rows
from analysis.estimation.factorial import Effect, Factorial, Place
from analysis.estimation.quantities import RISKS
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import Difference
from analysis.estimation.vocabulary import Measure
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import few_runs

SURVIVAL, ATTACKS, VIOLENCE, COST = "survival", "major_attacks", "fighting_intensity", "cost"
YEARLY_RISK, WHOLE_RISK = "war_risk", "war_risk_to_horizon"
LESSER_VIOLATIONS = "lesser_violations"
KINDS = {
    "incursions": "local incursions",
    "deep_strikes": "long-range strikes",
    "shelling": "shelling incidents",
}
"""The kinds of violation that can take the place of major attacks, the most severe first, with their labels."""
LABELS = {ATTACKS: "major attacks", **KINDS, VIOLENCE: "violence as a share of open war"}
MOST_LINES = 3
MOST_COLUMNS = 2


class HasLevel(Protocol):
    """A row of a table, in which any quantity can be looked up."""

    def level(self, factorial: Factorial) -> Estimate:
        """Return a quantity in this row."""


class CasePair(NamedTuple):
    """Two cases that an answer compares: the means over some design points, or one point and its `baseline`.

    `where` names the second case, and may be empty. `comparisons` is the number for which intervals are widened.
    """

    start: Sequence[Place]
    end: Sequence[Place]
    where: str = ""
    comparisons: int = 1
    baseline: str = ""

    @classmethod
    def of(cls, effect: Effect, where: str = "") -> CasePair:
        """Return the two ends of an effect."""
        return cls(effect.points[effect.start], effect.points[effect.end], where, effect.comparisons)

    def levels(self, factorial: Factorial) -> tuple[float, float]:
        """Return a quantity in both cases."""
        before = factorial.selecting(arm=self.baseline) if self.baseline else factorial
        start = fmean(before.estimate(place).value for place in self.start)
        return start, fmean(factorial.estimate(place).value for place in self.end)

    def difference(self, factorial: Factorial) -> Difference:
        """Return the paired change in a quantity."""
        if self.baseline:
            change = (
                factorial.selecting(baseline=self.baseline).estimate(self.end[0]).corrected(self.comparisons)
            )
        else:
            change = factorial.simultaneous(self.end, self.start, self.comparisons)
        before, _ = self.levels(factorial)
        return Difference(change, factorial.measure.small_amount(before))


class Movement(NamedTuple):
    """A clear change of an outcome between two cases."""

    measure: Measure
    pair: CasePair
    levels: tuple[float, float]
    difference: Difference

    @property
    def is_better(self) -> bool:
        """Whether the change is for the better. A rise counts as worse unless more is better."""
        return (self.difference.estimate.value > 0) == (self.measure.better == "higher")

    def words(self, label: str) -> str:
        """Return the outcome's label with both levels: "local incursions, from 3.5 to 5.4 a year (at 100%)"."""
        before, after = self.levels
        numbers = NumberFormat.of(self.measure.unit, self.levels, apart=[self.levels])
        text = f"{label}, from {numbers.level(before)} to {numbers.with_unit(after)}"
        remarks = "; ".join(filter(None, [self.pair.where, few_runs([self.difference.estimate])]))
        return f"{text} ({remarks})" if remarks else text


def largest_movements(factorial: Factorial, pairs: Sequence[CasePair]) -> list[Movement]:
    """Return the largest clear rise and the largest clear fall of a quantity, if they exceed its small amount."""
    sized = []
    for pair in pairs:
        before, after = pair.levels(factorial)
        if abs(after - before) >= factorial.measure.small_amount(before).size and after != before:
            sized.append((abs(after - before), pair, (before, after)))
    by_direction: dict[bool, Movement] = {}
    for _, pair, levels in sorted(sized, key=lambda item: item[0], reverse=True):
        rises = levels[1] > levels[0]
        if rises not in by_direction and (difference := pair.difference(factorial)).is_change:
            by_direction[rises] = Movement(factorial.measure, pair, levels, difference)
    return list(by_direction.values())


class OtherOutcomes:
    """The main outcomes of cease-fires, apart from the `asked` ones, between some `pairs` of cases.

    There are none for a part of the runs, or for a quantity of a baseline. `other_outcomes` chooses between this class
    and that of talks.
    """

    def __init__(
        self,
        experiment: Experiment,
        asked: Sequence[Measure],
        pairs: Sequence[CasePair],
        has_columns: bool = True,
    ) -> None:
        self._experiment = experiment
        self._pairs = pairs
        self._has_columns = has_columns
        self._risk = _risk_name(experiment)
        self._applies = has_other_outcomes(experiment) and not all(each.selection.arm for each in asked)
        self._asked_levels = [each for each in asked if not (each.selection.baseline or each.selection.arm)]
        self._asked_keys = {each.quantity.key for each in self._asked_levels}
        self._compared_keys = {each.quantity.key for each in asked if each.selection.baseline}
        if self._asked_keys.intersection(RISKS):
            self._asked_keys.update(RISKS)

    def _names(self) -> Sequence[str]:
        return (SURVIVAL, self._risk, ATTACKS, *KINDS, VIOLENCE)

    @classmethod
    def exported(cls, experiment: Experiment) -> Sequence[str]:
        """Return the names of the outcomes that ``answer.csv`` lists."""
        return (SURVIVAL, ATTACKS, LESSER_VIOLATIONS, VIOLENCE, _risk_name(experiment), *KINDS)

    @cached_property
    def _outcomes(self) -> dict[str, Factorial]:
        """Each outcome that the runs have, the gravest first."""
        names = self._names() if self._applies else ()
        factorials = {name: self._experiment.factorial(name) for name in names}
        return {
            name: each
            for name, each in factorials.items()
            if each.estimate(next(iter(each.layout.cells))).is_known
        }

    def _is_other(self, name: str) -> bool:
        return name in self._outcomes and self._outcomes[name].measure.quantity.key not in self._asked_keys

    def _label(self, name: str) -> str:
        if name == SURVIVAL:
            return self._outcomes[name].measure.noun
        if name == self._risk:
            period = self._experiment.facts.risk_period
            return f"risk of direct war{period}" if period else "yearly risk of direct war"
        return LABELS[name]

    @cached_property
    def column_names(self) -> list[str]:
        """Two of survival, major attacks and the risk. A ranking has the cost in place of major attacks."""
        if not self._has_columns:
            return []
        names = [name for name in (SURVIVAL, ATTACKS, self._risk) if self._is_other(name)]
        is_ranking = any(factor.ranking for factor in self._experiment.layout.factors)
        if (
            is_ranking
            and self._risk in names
            and SURVIVAL not in names
            and self._experiment.factorial(COST).known
        ):
            return [self._risk, COST]
        if len(names) > MOST_COLUMNS:
            names.remove(ATTACKS)
        return names

    def columns(self, cases: Sequence[HasLevel]) -> list[Column]:
        """Return the levels of at most two outcomes in some cases."""
        columns = []
        for name in self.column_names:
            factorial = self._outcomes.get(name) or self._experiment.factorial(name)
            head = {ATTACKS: "major attacks a year", COST: "cost, deliveries a year"}.get(
                name
            ) or self._label(name)
            levels = [case.level(factorial).value for case in cases]
            columns.append(Column.of_levels(head, factorial.measure.unit, levels))
        return columns

    def added_to(self, table: ExhibitTable, cases: Sequence[HasLevel]) -> ExhibitTable:
        """Return the table of the asked quantity in some cases, with the `columns`."""
        return replace(table, further=self.columns(cases))

    @property
    def shows_cost(self) -> bool:
        """Whether one of the `columns` is the cost."""
        return COST in self.column_names

    @cached_property
    def _movements(self) -> dict[str, list[Movement]]:
        return {name: largest_movements(factorial, self._pairs) for name, factorial in self._outcomes.items()}

    @cached_property
    def listed(self) -> list[tuple[str, Movement]]:
        """The outcomes for "Also", the worse first. If there are too many, those that have a column give way."""
        candidates = [
            (name, movement)
            for name, movements in self._movements.items()
            for movement in movements
            if self._is_other(name) and self._adds_something(name, movement)
        ]
        kinds = [each for each in candidates if each[0] in KINDS]
        candidates = [each for each in candidates if each not in kinds[1:]]  # only the gravest
        candidates.sort(key=lambda each: each[1].is_better)
        by_need = sorted(candidates, key=lambda each: (each[1].is_better, each[0] in self.column_names))
        return [each for each in candidates if each in by_need[:MOST_LINES]]

    def _adds_something(self, name: str, movement: Movement) -> bool:
        """Return whether a movement is more than a further gain that a column shows, or an echo of major attacks."""
        if (
            movement.measure.quantity.key in self._compared_keys
        ):  # the result has its difference from a baseline
            return False
        if name in (SURVIVAL, self._risk, ATTACKS):
            is_plain_gain = movement.is_better and not self._is_asked_worse(movement.pair)
            return not (is_plain_gain and name in self.column_names)
        if name in KINDS and movement.is_better:
            return False
        if ATTACKS not in self._outcomes:
            return True
        attacks = movement.pair.difference(self._outcomes[ATTACKS])
        return not attacks.is_change or (attacks.estimate.value < 0) != movement.is_better

    def _is_asked_worse(self, pair: CasePair) -> bool:
        """Return whether any of the asked levels clearly worsens between two cases."""
        factorials = [Factorial(self._experiment.layout, each) for each in self._asked_levels]
        movements = [movement for each in factorials for movement in largest_movements(each, [pair])]
        return not all(movement.is_better for movement in movements)

    def lines(self) -> list[str]:
        """Return the lines of "Also"."""
        return [
            f"{'Better' if movement.is_better else 'Worse'}: {movement.words(self._label(name))}."
            for name, movement in self.listed
        ]

    @property
    def to_explain(self) -> str:
        """The name of survival or major attacks, if that moves against violence; otherwise empty."""
        for violence in self._movements.get(VIOLENCE, ()):
            for name in (SURVIVAL, ATTACKS):
                movements = largest_movements(self._outcomes[name], [violence.pair])
                if any(movement.is_better != violence.is_better for movement in movements):
                    return name
        return ""


def other_outcomes(
    experiment: Experiment, asked: Sequence[Measure], pairs: Sequence[CasePair], has_columns: bool = True
) -> OtherOutcomes:
    """Return the `OtherOutcomes` of an experiment's kind of study."""
    outcomes: OtherOutcomes = experiment.facts.study.declaration.other_outcomes()(
        experiment, asked, pairs, has_columns
    )
    return outcomes


def has_other_outcomes(experiment: Experiment) -> bool:
    """Return whether an experiment is about whole runs."""
    return not (experiment.same_days or experiment.layout.wanted)


def _risk_name(experiment: Experiment) -> str:
    """Return the risk of direct war that an experiment's answers state: that of the whole period, beyond a year."""
    return WHOLE_RISK if experiment.facts.risk_period else YEARLY_RISK


def outcome_rows(experiment: Experiment) -> Iterator[NumberRow]:
    """Yield the levels and the changes of every outcome that can accompany an answer."""
    for name in experiment.facts.study.declaration.other_outcomes().exported(experiment):
        factorial = experiment.factorial(name)
        yield from level_rows(factorial)
        yield from change_rows(factorial)
