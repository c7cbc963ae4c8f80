"""Check the arguments of ``about``, and take the shortest way from the runs to its answer.

Stored counts declare their events (`COUNTED_COLUMNS`), so a run is replayed only if they do not suffice. A breakdown or
the same days copy the table of estimates with other counts and days, so the estimators know nothing of events.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from analysis.answers.asking.chosen_cases import with_cases
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.parts import with_parts
from analysis.answers.asking.replayed import (
    Sources,
    arms_of,
    offering_same_days,
    with_all_columns,
    with_quantities,
)
from analysis.answers.asking.same_days import on_same_days
from analysis.answers.breakdown import Breakdown
from analysis.answers.quantity_results import QuantityResults
from analysis.answers.several_quantities import answer_about
from analysis.estimation.estimate_table import OWN
from analysis.estimation.event_counts import COUNTED_COLUMNS, Count, Ratio
from analysis.estimation.event_kinds import EVENTS
from analysis.estimation.own_quantity import OwnQuantity, quantity, stored_outcomes
from analysis.estimation.vocabulary import BASELINES, Measure, look_up, quantity_of_column, vocabulary
from analysis.wording.labels import TOTALS, outcome_words
from environment.errors import BadInput, nearest
from environment.support.plain_values import plain
from experiments.running.pool import Workers

type Asked = str | Count | Ratio | OwnQuantity


@dataclass(frozen=True)
class QuantityQuestion:
    """The arguments of `ExperimentResults.about` that decide its answer."""

    quantity: Asked | Sequence[Asked]
    baseline: str
    by: str
    same_days: bool
    where: Mapping[str, Any] | None
    runs: int | None

    def answer(
        self, experiment: Experiment, read: Callable[[], Sources], workers: Workers
    ) -> QuantityResults:
        """Return the answer. Further columns are `read`, and runs replayed, only if it needs them."""
        asked = self._quantities(experiment)
        names = [str(each) for each in asked]
        experiment = offering_same_days(with_cases(experiment, self.where), asked)
        is_own = any(isinstance(each, OwnQuantity) for each in asked)
        needs_runs = is_own or self.by or self.same_days or self.runs is not None
        if needs_runs or self.where:
            experiment = experiment._replace(asked=self._arguments())
        if not (needs_runs and asked):
            return answer_about(experiment, names, self.baseline)
        pair = self._pair(names)
        experiment, sources = with_all_columns(experiment, read(), self.runs)
        arms = arms_of(experiment, pair or [OWN, *BASELINES])
        if self.same_days:
            experiment, arms = on_same_days(experiment, arms, pair)
        if self.by:
            divided = with_parts(experiment, sources, arms, asked[0], self.by, workers)
            return Breakdown(divided, names[0], self.baseline)
        return answer_about(with_quantities(experiment, sources, arms, asked, workers), names, self.baseline)

    def _quantities(self, experiment: Experiment) -> list[str | OwnQuantity]:
        given: Sequence[Any] = self.quantity if isinstance(self.quantity, list | tuple) else [self.quantity]
        own_outcomes = {name for cell in experiment.layout.cells.values() for name in cell.table.own_outcomes}
        asked = list(dict.fromkeys(_as_quantity(each, sorted(own_outcomes)) for each in given))
        if len({str(each) for each in asked}) < len(asked):
            raise BadInput("quantity", [str(each) for each in asked], "quantities with different labels")
        if self.by and len(asked) > 1:
            raise BadInput("quantity", self.quantity, "a single quantity for a breakdown")
        return asked

    def _pair(self, names: Sequence[str]) -> tuple[str, ...]:
        """Return the arm and the baseline that all quantities compare; empty if there is no such pair."""
        own = [name for name in names if name not in vocabulary()]
        selections = (Measure.named(name, self.baseline, own_outcomes=own).selection for name in names)
        pair, *others = {(each.arm, each.baseline) if each.baseline else () for each in selections}
        if others and self.same_days:
            raise BadInput("quantity", names, "for the same days, quantities with the same baseline")
        return () if others else pair

    def _arguments(self) -> str:
        """Return the arguments, apart from the baseline, as Python code."""
        options = {"by": self.by, "same_days": self.same_days, "where": self.where, "runs": self.runs}
        given = (f"{name}={plain(value)!r}" for name, value in options.items() if value)
        return ", ".join([repr(self.quantity), *given])


def _as_quantity(asked: Asked, own_outcomes: Sequence[str]) -> str | OwnQuantity:
    """Return the name of a quantity that the tables know, or else the definition of a new one."""
    if isinstance(asked, OwnQuantity):
        return asked
    if isinstance(asked, Count):
        return OwnQuantity(f"the number of {asked}", asked)
    if isinstance(asked, Ratio):
        return quantity(str(asked), asked)
    if callable(asked):
        raise BadInput("quantity", "a function", 'ceasefire.quantity(LABEL, FUNCTION, per="run")')
    return _named(str(asked), own_outcomes)


def _named(name: str, own_outcomes: Sequence[str]) -> str | OwnQuantity:
    """Look a name up among the quantities, the events and the stored columns."""
    known = vocabulary(own_outcomes=own_outcomes)
    if name in known:
        return name
    if name in EVENTS and name not in COUNTED_COLUMNS:
        return OwnQuantity(f"the number of {Count(name)}", Count(name), name=name)
    if built_in := quantity_of_column(name):
        return built_in.name
    if name in COUNTED_COLUMNS:
        return OwnQuantity(f"the number of {COUNTED_COLUMNS[name]}", name, name=name)
    columns = [column for column, kind in stored_outcomes().items() if kind is not str]
    if name in columns:
        per = "year" if TOTALS.fullmatch(name) else "run"
        return OwnQuantity(f"the outcome “{outcome_words(name)}”", name, per, name=name)
    counts = [
        each for each in (*COUNTED_COLUMNS, *EVENTS) if each not in known and not quantity_of_column(each)
    ]
    if (guess := nearest(name, [*known, *counts])) in counts:
        allowed = "a quantity that `ceasefire list` shows, an event or a stored count"
        raise BadInput("quantity", name, allowed, nearest=guess)
    return look_up(name, known).key
