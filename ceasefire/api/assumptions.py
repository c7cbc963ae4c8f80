"""Repeat a what-if under other assumptions, as studies within its results folder."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path

from analysis.estimation.over_assumptions import OverAssumptions
from analysis.storage.assumption_runs import VariedQuantity, leading_ranges, paired_effects, read_assumptions
from ceasefire.api.running import Execution, Sweep
from ceasefire.api.timing import expected_seconds
from environment.errors import BadInput, notice
from environment.support.formatting import counted, format_duration
from experiments.designs.assumption_studies import (
    MOST_TRIED,
    Stages,
    end_runs,
    end_studies,
    set_studies,
    with_baselines,
)
from experiments.designs.design import Shard
from experiments.running.progress import say
from experiments.storage.finishing import mark_finished
from experiments.storage.layout import END_FOLDERS, SET_FOLDERS, VARIED_FOLDERS, run_file
from experiments.storage.lock import FolderLock
from experiments.storage.quarantine import quarantine
from experiments.sweep import checked_workers

STORAGE_RUNS = 15
"""Storing a shard takes about as long as this many runs."""


def vary_assumptions(
    what_if: Stages, quantity: VariedQuantity, folders: tuple[Path, Path], execution: Execution
) -> OverAssumptions | None:
    """Run a what-if with sets of assumptions, then at the ends of the leading ones, and return its effects.

    `folders` have the runs before and after the change, which an end that is the usual value copies. The new runs go
    into the second, and those of other sets or ends to its quarantine. Return None if too few sets have the quantity.
    """
    folder = folders[1]

    def jobs(stages: Stages, names: Sequence[str]) -> list[Sweep]:
        studies = map(with_baselines, stages) if quantity.measure.needs_baselines else stages
        places = (replace(execution, out=folder / name) for name in names)
        planned = zip(studies, places, folders, strict=True)
        return [Sweep(study, place, reuse=usual) for study, place, usual in planned]

    def run_sets() -> None:
        set_jobs = jobs(sets, SET_FOLDERS)
        if execution.progress:
            _announce(set_jobs, what_if.before.runs, execution)
        _finish(set_jobs)

    sets = set_studies(what_if)
    with FolderLock(folder):
        _replacing_others(run_sets, folder, VARIED_FOLDERS)
        set_effects = paired_effects(folder, SET_FOLDERS, quantity)
        if ends := end_studies(what_if, leading_ranges(sets.before, set_effects)):
            _replacing_others(lambda: _finish(jobs(ends, END_FOLDERS)), folder, END_FOLDERS)
        return read_assumptions(folder, quantity, set_effects, has_ends=ends is not None)


def _finish(jobs: Sequence[Sweep]) -> None:
    for job in jobs:
        job.warm()
        with job.locked() as folder:
            mark_finished(folder)


def _replacing_others(run: Callable[[], None], folder: Path, names: Sequence[str]) -> None:
    """Run a step. If it cannot resume the subfolders that are there, move these to quarantine and run it again."""
    try:
        run()
    except BadInput as fault:
        if fault.where != "--resume":
            raise
        for name in names:
            if place := quarantine(folder, name):
                notice(f"{folder / name} held runs with other assumptions, which are now in {place}")
        run()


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
    in_python = any(job.engine == "mesa" for job in set_jobs)
    announce_time(note, shards, size + STORAGE_RUNS * len(shards), execution, in_python)


def announce_time(note: str, shards: list[Shard], size: int, execution: Execution, in_python: bool) -> None:
    """Say a note on some work, with the time that `size` runs like those of some shards take here."""
    if execution.cluster or in_python:
        say(note)  # the runs cannot be timed here; their progress bar forecasts the time
        return
    workers = checked_workers(execution.workers, cluster=None)
    seconds = expected_seconds(shards, size, seed=0) / workers
    say(f"{note}, or about {format_duration(seconds)} on {counted(workers, 'core')}")
