"""List the events of an experiment's runs as a data frame."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Arms, Sources, arms_of
from analysis.estimation.estimate_table import OWN, Case, EstimateTable
from analysis.estimation.event_counts import Count
from analysis.estimation.event_rows import labelled
from analysis.estimation.vocabulary import BASELINES
from analysis.storage.replays import Job
from environment.errors import CeasefireError
from experiments.running.pool import Workers

MOST_EVENTS = 5_000_000
PILOT_RUNS = 100
"""The number of runs from which the size of the frame is estimated before all runs are replayed."""
LEAST_PILOT_STEP = 10
"""The pilot replays every n-th run. If n would be less than this, the experiment is too small to need a pilot."""


def event_frame(
    experiment: Experiment, sources: Sources, events: Count, baselines: bool, workers: Workers
) -> pd.DataFrame:
    """Return the rows of `ExperimentResults.events`."""
    arms = arms_of(experiment, [OWN, *BASELINES] if baselines else [OWN])
    _check_expected_size(sources, arms, events)
    parts = []
    size = 0
    for table, case, rows in _replayed(sources, arms, events, step=1, workers=workers):
        size += len(rows)
        _check_size(size, events)
        runs_of_case = arms[table][case].runs
        days = pd.Series(
            runs_of_case["days_survived"], index=runs_of_case["replication"], name="days_survived"
        )
        factors = pd.DataFrame(_factors(experiment, table, case), index=rows.index)
        distinct_names = {name: f"{name}_of_event" for name in factors}  # a field may be named like a factor
        fields = rows.join(days, on="replication").rename(columns=distinct_names)
        parts.append(factors.join(fields))
    frame = pd.concat(parts, ignore_index=True)
    for name in frame.select_dtypes("category"):
        field = str(name).removesuffix("_of_event")  # undoes the renaming above
        requested_values = dict(events.conditions).get(field)
        # Without a condition on the field, every possible value is a category.
        categories = requested_values or events.kind.values(field)
        frame[name] = frame[name].cat.set_categories(categories)
    return frame


def _check_expected_size(sources: Sources, arms: Arms, events: Count) -> None:
    """Replay a sample of a large experiment, and raise `CeasefireError` if all runs would have too many events."""
    total_runs = sum(len(arm) for cases in arms.values() for arm in cases.values())
    step = total_runs // PILOT_RUNS
    if step < LEAST_PILOT_STEP:
        return
    expected_size = 0.0
    for table, case, rows in _replayed(sources, arms, events, step=step, workers=1):
        runs = len(arms[table][case])
        sampled_runs = len(range(0, runs, step))
        expected_size += len(rows) * runs / sampled_runs
    _check_size(expected_size, events)


def _replayed(
    sources: Sources, arms: Arms, events: Count, step: int, workers: Workers
) -> Iterator[tuple[EstimateTable, Case, pd.DataFrame]]:
    """Yield the events of every `step`-th run, a part of one case at a time."""
    for table, cases in arms.items():
        jobs = {case: Job(arm.frame.iloc[::step], partial(labelled, events)) for case, arm in cases.items()}
        for case, rows in sources[table].summaries(jobs, [events], workers):
            yield table, case, rows


def _check_size(size: float, events: Count) -> None:
    if size > MOST_EVENTS:
        raise CeasefireError(
            f"the data frame would have more than {MOST_EVENTS:,} events; add a condition, choose fewer runs or cases "
            f"with runs= or where=, or count the events with about({events!r})"
        )


def _factors(experiment: Experiment, table: EstimateTable, case: Case) -> dict[Any, Any]:
    """Return the values that identify a case, with NaN where design points share a baseline."""
    _, arm = case
    cells = (cell for cell in experiment.layout.cells.values() if cell.table is table)
    sharing_cells = [cell for cell in cells if table.first_cases.get((cell.point, arm)) == case]
    values = pd.DataFrame([cell.columns for cell in sharing_cells], dtype=object)
    is_constant = values.nunique() == 1
    factors = values.iloc[0].where(is_constant).to_dict()
    framework = factors["framework"] if arm == OWN else arm  # a baseline is listed under its own name
    return factors | {"framework": framework}
