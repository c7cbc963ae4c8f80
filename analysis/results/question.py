"""Check the arguments of ``about``, and take the shortest way from the runs to its answer.

A run is replayed only if its stored counts (`COUNTED_COLUMNS`) do not suffice. For ``by`` or ``same_days``, the table
of estimates is copied with other counts and days, so the estimators need to know nothing of events.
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
from analysis.estimation.estimate_table import OWN
from analysis.estimation.event_counts import COUNTED_COLUMNS, Count, Ratio
from analysis.estimation.event_kinds import EVENTS
from analysis.estimation.own_quantity import OwnQuantity, quantity, stored_outcomes
from analysis.estimation.vocabulary import BASELINES, Measure, look_up, quantity_of_column, vocabulary
from analysis.results.breakdown import Breakdown
from analysis.results.quantity_results import QuantityResults
from analysis.wording.labels import TOTALS, outcome_words
from environment.errors import BadInput, nearest
from environment.support.plain_values import plain
from experiments.running.pool import Workers

type Answering = Callable[[Experiment, Sequence[str], str], QuantityResults]
"""A function that answers about some quantities of an experiment, compared with a baseline."""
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
        self,
        experiment: Experiment,
        read: Callable[[], Sources],
        workers: Workers,
        answering: Answering,
    ) -> QuantityResults:
        """Return the answer of `answering`. Further columns are `read`, and runs replayed, only if it needs them."""
        quantities = self._quantities(experiment)
        names = [str(request) for request in quantities]
        experiment = with_cases(experiment, self.where)
        experiment = offering_same_days(experiment, quantities)
        has_user_quantity = any(isinstance(request, OwnQuantity) for request in quantities)
        needs_runs = has_user_quantity or self.by or self.same_days or self.runs is not None
        if needs_runs or self.where:
            functions = [
                name for each in quantities if isinstance(each, OwnQuantity) for name in each.functions
            ]
            experiment = experiment._replace(asked=self._arguments(), functions=functions)
        if not (needs_runs and quantities):
            return answering(experiment, names, self.baseline)
        pair = self._pair(names)
        experiment, sources = with_all_columns(experiment, read(), self.runs)
        arms = arms_of(experiment, pair or [OWN, *BASELINES])
        if self.same_days:
            experiment, arms = on_same_days(experiment, arms, pair)
        if self.by:
            divided = with_parts(
                experiment, sources, arms, quantity=quantities[0], by=self.by, workers=workers
            )
            return Breakdown(divided, names[0], self.baseline)
        experiment = with_quantities(experiment, sources, arms, asked=quantities, workers=workers)
        return answering(experiment, names, self.baseline)

    def _quantities(self, experiment: Experiment) -> list[str | OwnQuantity]:
        """Return the distinct quantities that are asked for; raise `BadInput` if they cannot share an answer."""
        requests: Sequence[Any] = (
            self.quantity if isinstance(self.quantity, list | tuple) else [self.quantity]
        )
        own_outcomes: set[str] = set()
        for cell in experiment.layout.cells.values():
            own_outcomes.update(cell.table.own_outcomes)
        quantities = (_as_quantity(request, sorted(own_outcomes)) for request in requests)
        asked = list(dict.fromkeys(quantities))
        labels = list(map(str, asked))
        if len(set(labels)) < len(labels):
            raise BadInput("quantity", labels, "quantities with different labels")
        if self.by and len(asked) > 1:
            raise BadInput("quantity", self.quantity, "a single quantity for a breakdown")
        return asked

    def _pair(self, names: Sequence[str]) -> tuple[str, ...]:
        """Return the arm and the baseline that all quantities compare; empty if there is no such pair."""
        own_outcomes = [name for name in names if name not in vocabulary()]
        pairs: set[tuple[str, ...]] = set()
        for name in names:
            selection = Measure.named(name, self.baseline, own_outcomes=own_outcomes).selection
            if selection.baseline:
                pairs.add((selection.arm, selection.baseline))
            else:
                pairs.add(())
        pair, *other_pairs = pairs
        if other_pairs and self.same_days:
            raise BadInput("quantity", names, "for the same days, quantities with the same baseline")
        return () if other_pairs else pair

    def _arguments(self) -> str:
        """Return the arguments, apart from the baseline, as Python code."""
        options = {"by": self.by, "same_days": self.same_days, "where": self.where, "runs": self.runs}
        keywords = (f"{name}={plain(value)!r}" for name, value in options.items() if value)
        return ", ".join([repr(self.quantity), *keywords])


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
    quantities = vocabulary(own_outcomes=own_outcomes)
    if name in quantities:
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
        count
        for count in (*COUNTED_COLUMNS, *EVENTS)
        if count not in quantities and not quantity_of_column(count)
    ]
    guess = nearest(name, [*quantities, *counts])
    if guess in counts:
        allowed = "a quantity that `ceasefire list` shows, an event or a stored count"
        raise BadInput("quantity", name, allowed, nearest=guess)
    return look_up(name, quantities).key
