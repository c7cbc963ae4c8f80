"""Read the runs of a finished sweep and describe its failures, for every kind of study."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

import pandas as pd

from environment.errors import RunFailed
from environment.support.spellings import CLASS_REFERENCE
from experiments.designs.design import OBSERVE_ONLY, replay, replay_in_python
from experiments.designs.study import stored_study
from experiments.storage.layout import BASELINES
from experiments.storage.store import OpenedFiles, load
from experiments.sweep import design_of


def stored_runs(files: OpenedFiles, columns: Iterable[str] | None) -> tuple[pd.DataFrame, int]:
    """Return the runs of a results folder and the number that failed. Raise `RunFailed` if all did."""
    runs = files.load(None if columns is None else tuple(dict.fromkeys(columns)), categories=True)
    failed = int((runs["status"] == "failed").sum())
    refuse_all_failed(files.folder, failed, len(runs))
    return runs, failed


def stored_talks(files: OpenedFiles) -> tuple[pd.DataFrame, int]:
    """Return the stored negotiations and the number that failed; raise `RunFailed` if none with guarantees ran."""
    runs, failed = stored_runs(files, None)
    if not (runs.loc[runs["arm"] != OBSERVE_ONLY, "status"] == "done").any():
        raise RunFailed(f"every negotiation with guarantees failed. {first_failure(files.folder)}")
    return runs, failed


def refuse_all_failed(folder: Path, failed: int, runs: int) -> None:
    """Raise `RunFailed`, with the first error, if all runs of a folder have failed."""
    if failed == runs:
        raise RunFailed(f"all {failed} runs failed, so there is nothing to compare. {first_failure(folder)}")


def first_failure(folder: Path) -> str:
    """Return a message with the error of the first failed run and the command that replays it."""
    runs = load(folder, ("status", "error", "command"))
    if not (runs["status"] == "failed").any():
        runs = load(folder, ("status", "error", "command"), within=BASELINES)
    row = runs[runs["status"] == "failed"].iloc[0]
    return f"First failed run: {row['error']}\n  {_replay(folder, row['command'])}"


def _replay(folder: Path, command: str) -> str:
    """Return the command that replays a run, or the call in Python if the run needs a class object."""
    if CLASS_REFERENCE.search(command):
        study, (start, _, replication) = stored_study(folder), command.rpartition(" --replication ")
        for group in design_of(study).groups:
            if replay(study, group, study.seed or 0) == start:
                return replay_in_python(study, group.framework, group.settings, int(replication))
    return command
