"""Turn any results folder into the result that it was made for. Python and the commands share this."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from analysis.results.changes import open_answer
from analysis.results.design_results import DesignResult
from environment.errors import CeasefireError
from environment.support.user_files import user_path
from experiments.designs.study import stored_study
from experiments.storage.finished_copy import announced_state
from experiments.storage.folder import is_design

if TYPE_CHECKING:
    from analysis.results.changes import ChangeResults
    from analysis.results.sampled_results import SampledResults
    from analysis.results.study_results import Results


def open_result(folder: str | Path) -> Results | ChangeResults | SampledResults:
    """Verify a results folder and return its result, without writing to it or running its author's code."""
    place = announced_state(user_path(folder, "folder"))
    if is_design(place):
        return DesignResult(place)
    try:
        study = stored_study(place)
    except (OSError, ValueError, CeasefireError):  # verifying the folder says what is wrong, and what to do
        study = None
    if study and study.sample:
        from analysis.results.sampled_results import SampledResults  # loads Matplotlib

        return SampledResults(place)
    return open_answer(place, study.declaration.results_class()) if study else open_answer(place)
