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
from analysis.effects.factorial import DesignCell, Factor, Layout, Place
from analysis.estimation.event_counts import Count, check_choice
from analysis.estimation.event_kinds import LABELS, PARTNERS, PERIODS
from analysis.estimation.own_quantity import OwnQuantity
from analysis.estimation.quantities import Arm
from analysis.wording.labels import VIOLATION_NAMES
from environment.log import OUTCOMES
from environment.support.formatting import who
from experiments.running.pool import Workers

SHORT_REMAINDER = 0.15
"""The share of a period that is added to the last whole one, as the 365th day is to week 52."""


class CodeRange(NamedTuple):
    """The codes of one part: from `first` up to, but without, `end`."""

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
    by = "actor" if by == "state" else by
    undivided = _undivided(experiment, quantity, by)
    counts = {column: each for column, each in counts.items() if column not in undivided}
    fields = [name for name in LABELS if all(name in each.kind.fields for each in counts.values())]
    check_choice("by", by, [*PERIODS, *fields])
    arms = with_totals(sources, arms, undivided, workers)
    tallies = {table: sources[table].tallies(cases, counts, by, workers) for table, cases in arms.items()}
    whole = [with_counts(arm, tallies[table][case]) for table in arms for case, arm in arms[table].items()]
    defined = [quantity.declared(whole)] if isinstance(quantity, OwnQuantity) else []
    if by in PERIODS:
        factor, spans = _periods(by, max(arm.days for arm in whole))
    else:
        found = {
            code for own in tallies.values() for tally in own.values() for code in tally.index.unique("code")
        }
        factor, spans = _values(by, sorted(found | _possible_codes(by, counts.values(), arms)))
    layout = experiment.layout
    is_swept = any(by in cell.columns for cell in layout.cells.values())
    column = f"{by}_of_event" if is_swept else by
    parts = {
        (table, case): _parts(arm, tallies[table][case], by, spans, undivided)
        for table, cases in arms.items()
        for case, arm in cases.items()
    }
    cells: dict[Place, DesignCell] = {}
    for level in factor.levels:
        tables = {
            table: table.with_arms({case: parts[table, case][level] for case in cases}, defined)
            for table, cases in arms.items()
        }
        for place, (table, point, columns, labels) in layout.cells.items():
            columns = {**columns, column: factor.values[level]}
            cells[*place, level] = DesignCell(tables[table], point, columns, [*labels, factor.labels[level]])
    divided = Layout([*layout.factors, factor], dict(sorted(cells.items())), [*layout.heads, factor.head])
    return experiment._replace(layout=divided, condition="")


def _undivided(experiment: Experiment, quantity: str | OwnQuantity, by: str) -> dict[str, Count]:
    """Return a denominator whose events lack the field, as violations lack a tier. All parts share it."""
    if by in PERIODS or not isinstance(quantity, OwnQuantity):
        return {}
    _, *denominators = (
        events_behind(experiment, [OwnQuantity("", term)]) for term in dict.fromkeys(quantity.terms)
    )
    return {
        column: each for own in denominators for column, each in own.items() if by not in each.kind.fields
    }


def _periods(by: str, days: float) -> tuple[Factor, list[CodeRange]]:
    """Return the periods up to a horizon, with their codes."""
    last = max(math.ceil(24 * days / PERIODS[by] - SHORT_REMAINDER), 1)
    numbers = range(1, last + 1)
    phrases, labels = [f"in {by} {number}" for number in numbers], [str(number) for number in numbers]
    factor = Factor(by, numbers, f"the {by}", phrases, by, labels, f"{by} of the cease-fire")
    return factor, [CodeRange(number - 1, number if number < last else math.inf) for number in numbers]


def _possible_codes(by: str, counts: Collection[Count], arms: Arms) -> set[int]:
    """Return the codes that get a row even without events, so that a state that never acts is shown too."""
    codes = {LABELS[by].index(value) for each in counts for value in each.values(by)}
    if by == "tier":
        stored = [arm.runs for table in arms for arm in table.distinct_arms().values()]
        absent = {
            tier for tier in codes if all(np.all(pd.isna(x.get(f"tier_{tier}_called"))) for x in stored)
        }
        return codes - absent or codes
    if by == "level":
        return codes - {0} or codes
    return codes


def _values(by: str, codes: Sequence[int]) -> tuple[Factor, list[CodeRange]]:
    """Return some values of a field, with their codes."""
    values = [LABELS[by][code] if code >= 0 else "none" for code in codes]
    head, labels = by.replace("_", " "), [_label(by, value) for value in values]
    if any(value in PARTNERS for value in values):
        head = "state"
    if by in ("actor", "sector", "level", "first_level", "tier"):
        phrases = [f"for {who(label)}" for label in labels]
    else:
        phrases = [f"for “{label}”" for label in labels]
    return Factor(by, values, f"the {head}", phrases, head, labels), [
        CodeRange(code, code + 1) for code in codes
    ]


def _label(by: str, value: Any) -> str:
    name = by.replace("_", " ")
    if value == "none":
        return f"no {name}"
    if by in ("level", "first_level"):
        return str(("no current violation", *VIOLATION_NAMES)[value])
    if by == "tier":
        return f"tier {value}"
    return f"{name}: {value}" if value in OUTCOMES else str(value).replace("_", " ")


def _parts(
    arm: Arm, tally: pd.DataFrame, by: str, spans: Sequence[CodeRange], undivided: Collection[str]
) -> list[Arm]:
    """Return an arm for each part, with only its events and, for a period, its time. `undivided` columns stay whole."""
    shared = {**without_outcomes(arm).runs, **{column: arm.runs[column] for column in undivided}}
    tally = tally[tally.index.isin(shared["replication"], "replication")].fillna(0).sort_index(level="code")
    codes, counts = tally.index.get_level_values("code").to_numpy(float), tally.to_numpy(float)
    places = pd.Index(shared["replication"]).get_indexer(tally.index.get_level_values("replication"))
    parts = []
    for span in spans:
        own, totals = slice(*codes.searchsorted(span)), np.zeros((len(arm), tally.shape[1]))
        np.add.at(totals, places[own], counts[own])
        runs = shared | dict(zip(tally.columns, totals.T, strict=True))
        if by in PERIODS:
            start, stop = (code * PERIODS[by] / 24 for code in span)
            runs["days_survived"] = np.clip(runs["days_survived"], start, stop) - start
        # A parameter set has too few of a part's events for an interval over sets.
        parts.append(replace(arm, runs=runs, set_intervals=False))
    return parts
