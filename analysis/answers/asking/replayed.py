"""Give an experiment's runs the columns and the replayed counts that a user's quantities need."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.estimation.estimate_table import SPLIT, Case, EstimateTable
from analysis.estimation.event_counts import COUNTED_COLUMNS, Count, check_choice
from analysis.estimation.own_quantity import OwnQuantity, Term
from analysis.estimation.quantities import BLOCK_COLUMN, Arm, select_runs
from analysis.storage.replays import Replays
from environment.errors import BadInput
from environment.support.plain_values import whole_number
from experiments.running.pool import Workers
from experiments.uncertainty.parameter_sets import COLUMN

type Sources = Mapping[EstimateTable, Replays]
"""The runs behind each table of an experiment."""
type Arms = dict[EstimateTable, dict[Case, Arm]]
"""The arms of each table whose events are counted, with the days that count as their ``days_survived``."""


def with_all_columns(
    experiment: Experiment, sources: Sources, runs: int | None
) -> tuple[Experiment, Sources]:
    """Return an experiment whose tables have every stored outcome of the first `runs`, and their sources."""
    first = slice(None if runs is None else whole_number("runs", runs, least=1))
    tables = {}
    for table, source in sources.items():
        arms = source.table.distinct_arms()
        shortened = {case: replace(arm, runs=select_runs(arm.runs, first)) for case, arm in arms.items()}
        tables[table] = source.table.with_arms(shortened, [])
    return _with_tables(experiment, tables), {tables[table]: source for table, source in sources.items()}


def _with_tables(experiment: Experiment, tables: Mapping[EstimateTable, EstimateTable]) -> Experiment:
    layout, facts = experiment.layout, experiment.facts
    cells = {place: cell._replace(table=tables[cell.table]) for place, cell in layout.cells.items()}
    if facts.table in tables and not experiment.same_days:  # the wording needs whole runs
        facts = replace(facts, table=tables[facts.table])
    return experiment._replace(layout=layout._replace(cells=cells), facts=facts)


def arms_of(experiment: Experiment, names: Collection[str]) -> Arms:
    """Return some arms of an experiment's design points. A baseline that they share is listed once."""
    arms: Arms = {cell.table: {} for cell in experiment.layout.cells.values()}
    for table, point, *_ in experiment.layout.cells.values():
        for name in names:
            if first := table.first_cases.get((point, name)):
                arms[table][first] = table.points[point].arms[name]
    return arms


def with_quantities(
    experiment: Experiment, sources: Sources, arms: Arms, asked: Sequence[str | OwnQuantity], workers: Workers
) -> Experiment:
    """Return an experiment whose tables have the given arms, and all that some quantities need to know of them."""
    own = [each for each in asked if isinstance(each, OwnQuantity)]
    counts = events_behind(experiment, asked) if experiment.same_days else _own_counts(own, arms)
    arms = with_totals(sources, arms, counts, workers)
    every = [arm for cases in arms.values() for arm in cases.values()]
    defined = [each.declared(every) for each in own]
    return _with_tables(experiment, {table: table.with_arms(cases, defined) for table, cases in arms.items()})


def with_totals(sources: Sources, arms: Arms, counts: Mapping[str, Count], workers: Workers) -> Arms:
    """Return some arms with a column for each count, which holds each run's number of those events."""
    if not counts:
        return arms
    counted: Arms = {}
    for table, cases in arms.items():
        tallies = sources[table].tallies(cases, counts, "", workers)
        counted[table] = {case: with_counts(arm, tallies[case]) for case, arm in cases.items()}
    return counted


def _own_counts(own: Sequence[OwnQuantity], arms: Arms) -> dict[str, Count]:
    """Return the events that some quantities count; raise `BadInput` if they name an unknown column."""
    terms = [term for each in own for term in each.terms]
    frames = (arm.frame for cases in arms.values() for arm in cases.values())
    numeric = dict.fromkeys(name for frame in frames for name in frame.select_dtypes("number"))
    for term in terms:
        if isinstance(term, str):
            check_choice("column of the runs", term, numeric)
    return {repr(term): term for term in terms if isinstance(term, Count)}


def events_behind(experiment: Experiment, asked: Sequence[str | OwnQuantity]) -> dict[str, Count]:
    """Return the events behind each column that some quantities need; raise `BadInput` if one needs anything else."""
    counts: dict[str, Count] = {}
    for quantity in asked:
        if not (terms := _counted_terms(experiment, quantity)):
            allowed = (
                "for a breakdown or the same days, one that counts events, such as violations, tiers_on_time_share "
                "or any that `ceasefire list events` shows; plot_survival() shows survival over time"
            )
            raise BadInput("quantity", str(quantity), allowed)
        counts |= {repr(term): term for term in terms if isinstance(term, Count)}
        counts |= {term: COUNTED_COLUMNS[term] for term in terms if isinstance(term, str)}
    return counts


def _counted_terms(experiment: Experiment, quantity: str | OwnQuantity) -> list[Term]:
    """Return the counts of events that a quantity consists of; empty if it needs anything else."""
    terms: list[Term] = []
    if isinstance(quantity, OwnQuantity):
        terms = quantity.terms
    elif (measure := experiment.factorial(quantity).measure).selection.key not in SPLIT:
        terms = [name for name in measure.quantity.columns if name != "days_survived"]
    return terms if all(isinstance(term, Count) or term in COUNTED_COLUMNS for term in terms) else []


def offering_same_days(experiment: Experiment, asked: Sequence[str | OwnQuantity]) -> Experiment:
    """Return an experiment that knows for which quantities its warning about rates should name the same days."""
    if experiment.origin:  # an earlier model version may not replay
        return experiment
    return experiment._replace(
        same_days_for=[str(each) for each in asked if _counted_terms(experiment, each)]
    )


def without_outcomes(arm: Arm) -> Arm:
    """Return an arm with only its runs' design and duration. Outcomes and residuals are those of whole runs."""
    kept = "replication", COLUMN, BLOCK_COLUMN, "days_survived"
    return replace(arm, runs={name: arm.runs[name] for name in kept if name in arm.runs})


def with_counts(arm: Arm, tally: pd.DataFrame) -> Arm:
    """Return an arm with each run's total of each column of a tally."""
    totals = tally.groupby("replication").sum().reindex(arm.runs["replication"], fill_value=0)
    return replace(arm, runs={**arm.runs, **select_runs(totals, slice(None))})
