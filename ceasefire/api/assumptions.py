"""Repeat a what-if under other assumptions, as studies within its results folder."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from analysis.estimation.over_assumptions import OverAssumptions
from analysis.storage.assumption_runs import leading_ranges, paired_effects, read_assumptions
from ceasefire.api.running import Execution, Sweep
from ceasefire.api.timing import expected_seconds
from environment.errors import BadInput, notice
from environment.support.formatting import counted, format_duration
from experiments.designs.assumption_studies import MOST_TRIED, Stages, end_runs, end_studies, set_studies
from experiments.running.progress import say
from experiments.storage.layout import END_FOLDERS, SET_FOLDERS, VARIED_FOLDERS, run_file
from experiments.storage.lock import FolderLock
from experiments.storage.quarantine import quarantine
from experiments.sweep import checked_workers

STORAGE_RUNS = 15
"""Storing a shard takes about as long as this many runs."""


def vary_assumptions(what_if: Stages, folder: Path, execution: Execution) -> OverAssumptions:
    """Run a what-if with sets of assumptions, then at the ends of the leading ones, and return its effects.

    `folder` has the runs after the change. Any runs in it that belong to other sets are moved to its quarantine.
    """
    with FolderLock(folder):
        try:
            return _run_steps(what_if, folder, execution)
        except BadInput as fault:
            if fault.where != "--resume":
                raise
        for name in VARIED_FOLDERS:
            if place := quarantine(folder, name):
                notice(f"{folder / name} held runs with other assumptions, which are now in {place}")
        return _run_steps(what_if, folder, execution)


def _run_steps(what_if: Stages, folder: Path, execution: Execution) -> OverAssumptions:
    sets = set_studies(what_if)
    jobs = _jobs(sets, folder, SET_FOLDERS, execution)
    if execution.progress:
        _announce(jobs, what_if.before.runs, execution)
    for job in jobs:
        job.simulate()
    set_effects = paired_effects(folder, SET_FOLDERS)
    ends = end_studies(what_if, leading_ranges(sets.before, set_effects))
    for job in _jobs(ends, folder, END_FOLDERS, execution) if ends else ():
        job.simulate()
    return read_assumptions(folder, set_effects, has_ends=ends is not None)


def _jobs(stages: Stages, folder: Path, names: Sequence[str], execution: Execution) -> list[Sweep]:
    return [
        Sweep(study, replace(execution, out=folder / name)) for study, name in zip(stages, names, strict=True)
    ]


def _announce(set_jobs: Sequence[Sweep], runs: int, execution: Execution) -> None:
    """Say how many runs are to come if none is copied, and how long they take if the compiled model runs here."""
    shards = [
        shard
        for job in set_jobs
        for shard in job.design.shards()
        if not (job.folder / run_file(shard.name)).is_file()
    ]
    if not shards:
        return
    runs_of_a_stage = 2 * MOST_TRIED * end_runs(runs)
    size = sum(shard.count for shard in shards) + len(END_FOLDERS) * runs_of_a_stage
    note = f"varying the assumptions takes up to {size:,} more runs"
    if execution.cluster or any(job.engine == "mesa" for job in set_jobs):
        say(note)  # the runs cannot be timed here; their progress bar forecasts the time
        return
    workers = checked_workers(execution.workers, cluster=None)
    seconds = expected_seconds(shards, size + STORAGE_RUNS * len(shards), seed=0) / workers
    say(f"{note}, or about {format_duration(seconds)} on {counted(workers, 'core')}")
