"""Give an experiment's runs the columns and the replayed counts that a user's quantities need."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from itertools import chain

import pandas as pd

from analysis.answers.asking.assumed_zeros import why_zero, zero_note
from analysis.answers.asking.experiment import Experiment
from analysis.estimation.arms import BLOCK_COLUMN, Arm, select_runs
from analysis.estimation.estimate_table import OWN, SPLIT, Case, EstimateTable
from analysis.estimation.event_counts import COUNTED_COLUMNS, Count, check_choice
from analysis.estimation.own_quantity import OwnQuantity, Term
from analysis.estimation.quantity_types import Quantity
from analysis.storage.replays import Replays
from environment.errors import BadInput
from environment.support.plain_values import whole_number
from experiments.running.pool import Workers
from experiments.uncertainty.parameter_sets import COLUMN

type Sources = Mapping[EstimateTable, Replays]
"""The runs behind each table of an experiment."""
type Arms = dict[EstimateTable, dict[Case, Arm]]
"""The arms whose events are counted, by table and case. Events count up to each run's ``days_survived``."""


def with_all_columns(
    experiment: Experiment, sources: Sources, runs: int | None
) -> tuple[Experiment, Sources]:
    """Return an experiment whose tables have every stored outcome of the first `runs`, and their sources."""
    run_count = None if runs is None else whole_number("runs", runs, least=1)
    first_runs = slice(run_count)
    new_tables = {}
    new_sources = {}
    for old_table, source in sources.items():
        new_table = _with_selected_runs(source.table, first_runs)
        new_tables[old_table] = new_table
        new_sources[new_table] = source
    return _with_tables(experiment, new_tables), new_sources


def _with_selected_runs(table: EstimateTable, selection: slice) -> EstimateTable:
    """Return a copy of a table in which each arm has only the selected runs."""
    arms = {}
    for case, arm in table.distinct_arms().items():
        arms[case] = replace(arm, runs=select_runs(arm.runs, selection))
    return table.with_arms(arms, defined=[])


def _with_tables(experiment: Experiment, tables: Mapping[EstimateTable, EstimateTable]) -> Experiment:
    """Return an experiment in which each table is replaced by the one that `tables` maps it to."""
    layout = experiment.layout
    facts = experiment.facts
    cells = {place: cell._replace(table=tables[cell.table]) for place, cell in layout.cells.items()}
    if facts.table in tables and not experiment.same_days:  # the wording needs whole runs
        facts = replace(facts, table=tables[facts.table])
    return experiment._replace(layout=layout._replace(cells=cells), facts=facts)


def arms_of(experiment: Experiment, names: Collection[str]) -> Arms:
    """Return some arms of an experiment's design points. A baseline that they share is listed once."""
    arms: Arms = {cell.table: {} for cell in experiment.layout.cells.values()}
    for cell in experiment.layout.cells.values():
        table = cell.table
        for name in names:
            if first_case := table.first_cases.get((cell.point, name)):
                arms[table][first_case] = table.points[cell.point].arms[name]
    return arms


def with_quantities(
    experiment: Experiment, sources: Sources, arms: Arms, asked: Sequence[str | OwnQuantity], workers: Workers
) -> Experiment:
    """Return an experiment whose tables have these arms, with the counts and definitions of the `asked` quantities."""
    user_quantities = [quantity for quantity in asked if isinstance(quantity, OwnQuantity)]
    # Stored counts cover whole runs, so on the same days they must be counted again too.
    counts = events_behind(experiment, asked) if experiment.same_days else _user_counts(user_quantities, arms)
    arms = with_totals(sources, arms, counts, workers)
    definitions = [_declared(quantity, sources, arms) for quantity in user_quantities]
    tables = {table: table.with_arms(cases, definitions) for table, cases in arms.items()}
    return _with_tables(experiment, tables)


def _declared(quantity: OwnQuantity, sources: Sources, arms: Arms) -> Quantity:
    """Return the declaration of a user's quantity, which says where it is zero by assumption."""
    declared = quantity.declared(_all_arms(arms))
    if not isinstance(quantity.amount, Count):
        return declared
    zero_in = set()
    own_reasons = []  # of each case but the baselines
    for table, cases in arms.items():
        for case, arm in cases.items():
            scenarios = [] if declared.amount(arm).any() else sources[table].built_in_scenarios(case)
            reasons = why_zero(quantity.amount, scenarios)
            if reasons:
                zero_in.add(arm.scenario)
            if case[1] == OWN:
                own_reasons.append(reasons)
    notes = [declared.note]
    if any(own_reasons):
        notes.insert(0, zero_note(chain(*own_reasons), is_everywhere=all(own_reasons)))
    return replace(declared, note=" ".join(filter(None, notes)), zero_in=frozenset(zero_in))


def _all_arms(arms: Arms) -> list[Arm]:
    return [arm for cases in arms.values() for arm in cases.values()]


def with_totals(sources: Sources, arms: Arms, counts: Mapping[str, Count], workers: Workers) -> Arms:
    """Return some arms with a column for each count, which holds each run's number of those events."""
    if not counts:
        return arms
    counted: Arms = {}
    for table, cases in arms.items():
        tallies = sources[table].tallies(cases, counts, "", workers)
        counted[table] = {case: with_counts(arm, tallies[case]) for case, arm in cases.items()}
    return counted


def _user_counts(quantities: Sequence[OwnQuantity], arms: Arms) -> dict[str, Count]:
    """Return the events that some quantities count; raise `BadInput` if they name an unknown column."""
    terms = [term for quantity in quantities for term in quantity.terms]
    frames = (arm.frame for arm in _all_arms(arms))
    numeric_columns = dict.fromkeys(name for frame in frames for name in frame.select_dtypes("number"))
    for term in terms:
        if isinstance(term, str):
            check_choice("column of the runs", term, numeric_columns)
    return {repr(term): term for term in terms if isinstance(term, Count)}


def events_behind(experiment: Experiment, asked: Sequence[str | OwnQuantity]) -> dict[str, Count]:
    """Return the events behind each column that some quantities need; raise `BadInput` if one needs anything else."""
    counts: dict[str, Count] = {}
    for quantity in asked:
        terms = _counted_terms(experiment, quantity)
        if not terms:
            # Completes the error message by saying which quantities are allowed.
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
    if isinstance(quantity, OwnQuantity):
        terms = quantity.terms
    else:
        measure = experiment.factorial(quantity).measure
        if measure.selection.key in SPLIT:  # a part of a split effect cannot be counted in one arm
            return []
        # The duration of a run is known without counting events.
        terms = [name for name in measure.quantity.columns if name != "days_survived"]
    are_all_counts = all(isinstance(term, Count) or term in COUNTED_COLUMNS for term in terms)
    return terms if are_all_counts else []


def offering_same_days(experiment: Experiment, asked: Sequence[str | OwnQuantity]) -> Experiment:
    """Return an experiment that lists the quantities for which a warning about rates may suggest ``same_days``."""
    if not experiment.is_repeatable:
        return experiment
    names = [str(quantity) for quantity in asked if _counted_terms(experiment, quantity)]
    return experiment._replace(same_days_for=names)


def without_outcomes(arm: Arm) -> Arm:
    """Return an arm with only its runs' design and duration, since its other columns describe whole runs."""
    columns = "replication", COLUMN, BLOCK_COLUMN, "days_survived"
    return replace(arm, runs={name: arm.runs[name] for name in columns if name in arm.runs})


def with_counts(arm: Arm, tally: pd.DataFrame) -> Arm:
    """Return an arm with each run's total of each column of a tally."""
    totals = tally.groupby("replication").sum().reindex(arm.runs["replication"], fill_value=0)
    count_columns = {str(name): column.to_numpy() for name, column in totals.items()}
    return replace(arm, runs={**arm.runs, **count_columns})
