"""The rows that an answer about one quantity exports: its numbers, and its table of effects."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.shared_agreements import shared_rows
from analysis.answers.number_rows import (
    NumberRow,
    change_rows,
    compared_rows,
    level_rows,
    ukraine_alone_rows,
)
from analysis.answers.other_outcomes import WHOLE_RISK, has_other_outcomes, outcome_rows
from analysis.estimation.factorial import Effect, Factor, Factorial
from analysis.estimation.reported import Estimate
from analysis.results.quantity_subject import QuantitySubject

EFFECT_COLUMNS = (
    "factor", "where", "start", "end", "at_start", "at_end", "change", "low", "high", "mc_error", "p05", "p95", "clear",
    "comparisons",
)  # fmt: skip


def number_rows(subject: QuantitySubject, further: Sequence[Factorial]) -> Iterator[NumberRow]:
    """Yield the rows of ``answer.csv``, with those of any `further` quantities."""
    main_factorial = subject.factorial
    factorials = [main_factorial, *further]
    if main_factorial.measure.is_relative:  # the exhibit may give the difference in the quantity's own units
        factorials.append(main_factorial.selecting(key=main_factorial.measure.quantity.key))
    for factorial in factorials:
        yield from compared_rows(factorial)
        yield from change_rows(factorial, by_case=True)
    if subject.measure.is_survival:
        yield from _risk_rows(subject.experiment)
    if subject.ranking:
        yield from subject.ranking.numbers()
    yield from _accompanying_rows(subject)
    if not main_factorial.layout.wanted:  # the table of a breakdown has only changes that are listed above
        yield from subject.comparison.cases.numbers()


def _accompanying_rows(subject: QuantitySubject) -> Iterator[NumberRow]:
    """Yield the other outcomes, the changes with Ukraine alone, and those in the talks that agree in both cases."""
    experiment, factorial = subject.experiment, subject.factorial.in_own_units
    if has_other_outcomes(experiment) and not factorial.measure.selection.arm:
        yield from outcome_rows(experiment)
    if not experiment.same_days:
        yield from ukraine_alone_rows(factorial)
    yield from shared_rows(factorial)


def _risk_rows(experiment: Experiment) -> Iterator[NumberRow]:
    """Yield the yearly risk of direct war and, for a long period, the risk within all of it."""
    yield from level_rows(experiment.factorial("war_risk"))
    if experiment.facts.risk_period:
        yield from level_rows(experiment.factorial(WHOLE_RISK))


def effects_frame(subject: QuantitySubject, by_case: bool) -> pd.DataFrame:
    """Return the effect of each factor, followed by those of any ranges; see `QuantityResults.main_effects`."""
    factorial = subject.factorial
    effects = factorial.listed if by_case else factorial.effects
    records = [effect_record(factorial.layout.factors, effect) for effect in effects]
    records += _range_records(subject)
    return pd.DataFrame(records, columns=list(EFFECT_COLUMNS))


def effect_record(factors: Sequence[Factor], effect: Effect) -> list[Any]:
    """Return the entries of `EFFECT_COLUMNS` for the effect of one of a design's factors."""
    factor = factors[effect.factor]
    where = " ".join(factors[index].phrases[level] for index, level in effect.within.items())
    levels = factor.values[effect.start], factor.values[effect.end]
    means = effect.means[effect.start], effect.means[effect.end]
    return [factor.key, where, *levels, *means, *_change_cells(effect.change)]


def _range_records(subject: QuantitySubject) -> Iterator[list[Any]]:
    """Yield the entries of `EFFECT_COLUMNS` for each of the user's ranges."""
    ranking = subject.ranking
    if not ranking:
        return
    for effect in ranking.effects:
        where = subject.facts.at(ranking.point)
        means = effect.at_low, effect.at_high
        yield [effect.key, where, *ranking.end_values(effect), *means, *_change_cells(effect.change)]


def _change_cells(change: Estimate) -> list[float | bool]:
    """Return the entries of `EFFECT_COLUMNS` from "change" on."""
    change = change.exported
    numbers = [change.value, change.low, change.high, change.error, change.p05, change.p95]
    return [*numbers, change.is_clear, change.comparisons]
