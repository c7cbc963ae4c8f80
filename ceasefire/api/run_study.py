"""Run any study: the one route that the commands and the Python functions take."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Any, Protocol

from ceasefire.api.margin import check_margin, run_to_margin
from ceasefire.api.running import WITHOUT_WHAT_IF, Execution, SampledSweep, Sweep
from environment.errors import BadInput, CeasefireError
from experiments.designs.study import Study, stored_request, with_stored_question
from experiments.running.progress import announce, showing_progress


class Job[R](Protocol):
    """A checked study of any kind, whose results are of type `R`."""

    def simulating(self) -> AbstractContextManager[R]:
        """Return a context manager that stores the missing runs, and gives their results while the folder is locked."""

    def store(self, result: R, /) -> None:
        """Finish the locked folder with the answer."""


@contextmanager
def run_study(
    study: Study,
    execution: Execution,
    *,
    runs: int | None = None,
    precision: float | None = None,
    margin: float | None = None,
) -> Iterator[Any]:
    """Simulate a study and yield its results, so that they can be shown at once; then store its answer and chart.

    Failed runs are counted in the results, and `check_complete` turns them into an error.

    Parameters
    ----------
    study
        A study that `configured` has checked.
    runs, precision, margin
        As the user gave them. The first two take precedence over those of a resumed folder.
    """
    with showing_progress(execution.progress), execution.with_folder(study) as placed:
        # 1. Start: settle what is to be run, and check it.
        _refuse_design(placed)
        study = _as_resumed(study, placed)
        if margin is not None:
            check_margin(margin, study, precision=precision, assumptions=study.assumptions)
            study, placed = run_to_margin(study, placed, margin, most_runs=runs)
        job = _job(study, placed, limited=runs is not None or precision is not None)

        # 2. Simulate the missing runs.
        with job.simulating() as result:
            # 3. Show. The answer is stored even if that fails, as on a closed pipe, but not after Ctrl-C.
            try:
                yield result
            except Exception:
                job.store(result)
                raise

            # 4. Store the answer, which finishes the folder.
            job.store(result)


def run_part(study: Study, execution: Execution, part: tuple[int, int], limited: bool) -> Path:
    """Store the runs of part K of N of a job array, and return their folder. `run_study` joins the parts."""
    if study.is_what_if:
        raise BadInput("--part", "given", WITHOUT_WHAT_IF)
    _refuse_design(execution)
    return Sweep(study, execution, limited).simulate(part)


def _refuse_design(execution: Execution) -> None:
    """Raise `BadInput` if the folder is that of a design, whose answer a sweep would replace."""
    from experiments.storage.folder import is_design

    if is_design(Path(str(execution.out))):
        allowed = "a new folder or that of a sweep; this one holds a design, which `ceasefire design` resumes"
        raise BadInput("--out", str(execution.out), allowed)


def _as_resumed(study: Study, execution: Execution) -> Study:
    """Return a study with the what-if and the title of the folder that it resumes, unless it has its own."""
    if not (execution.resume or execution.recheck):
        return study
    folder = Path(str(execution.out))
    try:
        stored = stored_request(folder)
    except (OSError, CeasefireError):  # resuming starts a missing folder, and reports a damaged one
        return study
    if stored.is_what_if and study.compares_frameworks() and not study.is_what_if:
        announce(f"{folder}: resuming with the what-if that this folder holds")
        study = study.model_copy(update={"changes": stored.changes, "assumptions": stored.assumptions})
    return with_stored_question(study, stored)


def _job(study: Study, execution: Execution, limited: bool) -> Job[Any]:
    if study.is_what_if:
        from ceasefire.api.changes import WhatIf

        return WhatIf(study, execution, limited)
    if study.sample:
        return SampledSweep(study, execution, limited)
    return Sweep(study, execution, limited)
