"""Give an experiment one more factor: the period, or a field, of the events that a quantity counts."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import (
    Arms,
    Sources,
    events_behind,
    with_counts,
    with_totals,
    without_outcomes,
)
from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.event_counts import Count, check_choice
from analysis.estimation.event_kinds import LABELS, PARTNERS, PERIODS
from analysis.estimation.factorial import DesignCell, Factor, Layout, Place
from analysis.estimation.own_quantity import OwnQuantity
from analysis.wording.labels import VIOLATION_NAMES
from environment.log import OUTCOMES
from environment.support.formatting import who
from experiments.running.pool import Workers
from experiments.settings.labels import part_words

HOURS_PER_DAY = 24
SHORT_REMAINDER = 0.15
"""A remainder up to this share of a period joins the last whole period, as the 365th day joins week 52."""


class CodeRange(NamedTuple):
    """The event codes that belong to one part: from `first` (inclusive) to `end` (exclusive)."""

    first: int
    end: float


def with_parts(
    experiment: Experiment,
    sources: Sources,
    arms: Arms,
    quantity: str | OwnQuantity,
    by: str,
    workers: Workers,
) -> Experiment:
    """Replay the runs, and return one copy of them for each part, with only that part's events and time."""
    counts = events_behind(experiment, [quantity])
    if by == "state":
        by = "actor"
    undivided = _undivided(experiment, quantity, by)
    counts = {column: count for column, count in counts.items() if column not in undivided}
    check_choice("by", by, [*PERIODS, *_shared_fields(counts.values())])
    arms = with_totals(sources, arms, undivided, workers)
    tallies = {table: sources[table].tallies(cases, counts, by, workers) for table, cases in arms.items()}
    whole_arms: list[Arm] = []
    for table, cases in arms.items():
        whole_arms += [with_counts(arm, tallies[table][case]) for case, arm in cases.items()]
    defined = [quantity.declared(whole_arms)] if isinstance(quantity, OwnQuantity) else []
    if by in PERIODS:
        factor, spans = _period_factor(by, max(arm.days for arm in whole_arms))
    else:
        observed_codes: set[int] = set()
        for tallies_by_case in tallies.values():
            for tally in tallies_by_case.values():
                observed_codes.update(tally.index.unique("code"))
        codes = sorted(observed_codes | _possible_codes(by, counts.values(), arms))
        factor, spans = _field_factor(by, codes)
        factor = replace(factor, phrases=[*map(experiment.facts.with_actors, factor.phrases)])
    part_tables = {}
    for table, cases in arms.items():
        parts = {case: _parts(arm, tallies[table][case], by, spans, undivided) for case, arm in cases.items()}
        for level in factor.levels:
            part_tables[table, level] = table.with_arms({case: parts[case][level] for case in cases}, defined)
    layout = _divided_layout(experiment.layout, factor, part_tables)
    return experiment._replace(layout=layout, condition="")


def _shared_fields(counts: Collection[Count]) -> list[str]:
    """Return the fields that all the counted kinds of event have."""
    return [name for name in LABELS if all(name in count.kind.fields for count in counts)]


def _divided_layout(
    layout: Layout, factor: Factor, part_tables: dict[tuple[EstimateTable, int], EstimateTable]
) -> Layout:
    """Return a layout with one more factor. `part_tables` has the part of each whole table at each level."""
    is_swept = any(factor.key in cell.columns for cell in layout.cells.values())
    column = f"{factor.key}_of_event" if is_swept else factor.key
    cells: dict[Place, DesignCell] = {}
    for level in factor.levels:
        for place, cell in layout.cells.items():
            cells[*place, level] = DesignCell(
                table=part_tables[cell.table, level],
                point=cell.point,
                columns={**cell.columns, column: factor.values[level]},
                labels=[*cell.labels, factor.labels[level]],
                order=(*cell.order, level),
            )
    return Layout(
        factors=[*layout.factors, factor],
        cells=dict(sorted(cells.items())),
        heads=[*layout.heads, factor.head],
    )


def _undivided(experiment: Experiment, quantity: str | OwnQuantity, by: str) -> dict[str, Count]:
    """Return the counts in a quantity's denominator that cannot be divided `by` a field, so that all parts share them.

    For example, violations have no tier.
    """
    if by in PERIODS or not isinstance(quantity, OwnQuantity):
        return {}
    terms = dict.fromkeys(quantity.terms)
    _numerator, *denominators = (events_behind(experiment, [OwnQuantity("", term)]) for term in terms)
    undivided: dict[str, Count] = {}
    for counts in denominators:
        undivided |= {column: count for column, count in counts.items() if by not in count.kind.fields}
    return undivided


def _period_factor(by: str, days: float) -> tuple[Factor, list[CodeRange]]:
    """Return a factor whose levels are the periods up to a horizon, and the codes of each period."""
    periods = HOURS_PER_DAY * days / PERIODS[by]
    last = max(math.ceil(periods - SHORT_REMAINDER), 1)
    numbers = range(1, last + 1)
    factor = Factor(
        key=by,
        values=numbers,
        noun=f"the {by}",
        phrases=[f"in {by} {number}" for number in numbers],
        head=by,
        labels=[str(number) for number in numbers],
        axis=f"{by} of the cease-fire",
    )
    spans = [CodeRange(number - 1, number) for number in range(1, last)]
    spans.append(CodeRange(last - 1, math.inf))  # the last period includes any remainder
    return factor, spans


def _possible_codes(by: str, counts: Collection[Count], arms: Arms) -> set[int]:
    """Return the codes that get a row even without events, so that a state that never acts is shown too."""
    codes: set[int] = set()
    for count in counts:
        codes.update(LABELS[by].index(value) for value in count.values(by))
    omitted: set[int] = set()
    if by == "tier":
        stored_arms = [arm for table in arms for arm in table.distinct_arms().values()]
        omitted = {tier for tier in codes if all(_lacks_tier(arm, tier) for arm in stored_arms)}
    elif by == "level":
        omitted = {0}  # no current violation
    remaining = codes - omitted
    return remaining or codes


def _lacks_tier(arm: Arm, tier: int) -> bool:
    calls = arm.runs.get(f"tier_{tier}_called")
    return bool(np.all(pd.isna(calls)))


def _field_factor(by: str, codes: Sequence[int]) -> tuple[Factor, list[CodeRange]]:
    """Return a factor whose levels are some values of an event's field, and the code of each value."""
    values = [LABELS[by][code] if code >= 0 else "none" for code in codes]
    head = by.replace("_", " ")
    labels = [_label(by, value) for value in values]
    if any(value in PARTNERS for value in values):
        head = "state"
    if by == "tier":
        phrases = [f"for {part_words(by, label.replace(' ', '_')) or label}" for label in labels]
    elif by in ("actor", "sector", "level", "first_level"):
        phrases = [f"for {who(label)}" for label in labels]
    else:
        phrases = [f"for “{label}”" for label in labels]
    factor = Factor(key=by, values=values, noun=f"the {head}", phrases=phrases, head=head, labels=labels)
    spans = [CodeRange(code, code + 1) for code in codes]
    return factor, spans


def _label(by: str, value: Any) -> str:
    name = by.replace("_", " ")
    if value == "none":
        return f"no {name}"
    if by in ("level", "first_level"):
        level_names = ("no current violation", *VIOLATION_NAMES)
        return str(level_names[value])
    if by == "tier":
        return f"tier {value}"
    if value in OUTCOMES:
        return f"{name}: {value}"
    return str(value).replace("_", " ")


def _parts(
    arm: Arm, tally: pd.DataFrame, by: str, spans: Sequence[CodeRange], undivided: Collection[str]
) -> list[Arm]:
    """Return an arm for each part, with only its events and, for a period, its time. `undivided` columns stay whole."""
    undivided_columns = {column: arm.runs[column] for column in undivided}
    shared_columns = {**without_outcomes(arm).runs, **undivided_columns}
    is_in_arm = tally.index.isin(shared_columns["replication"], "replication")
    tally = tally[is_in_arm].fillna(0).sort_index(level="code")
    codes = tally.index.get_level_values("code").to_numpy(float)
    counts = tally.to_numpy(float)
    replications = tally.index.get_level_values("replication")
    run_positions = pd.Index(shared_columns["replication"]).get_indexer(replications)
    parts = []
    for span in spans:
        first_row, end_row = codes.searchsorted(span)
        rows = slice(first_row, end_row)
        totals = np.zeros((len(arm), len(tally.columns)))
        np.add.at(totals, run_positions[rows], counts[rows])  # add each row's counts to its run
        runs = shared_columns | dict(zip(tally.columns, totals.T, strict=True))
        if by in PERIODS:
            start = span.first * PERIODS[by] / HOURS_PER_DAY
            stop = span.end * PERIODS[by] / HOURS_PER_DAY
            runs["days_survived"] = np.clip(runs["days_survived"], start, stop) - start
        # A parameter set has too few of a part's events for an interval over sets.
        parts.append(replace(arm, runs=runs, set_intervals=False))
    return parts
