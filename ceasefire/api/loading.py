"""Open stored results again."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from analysis.results.opening import open_result
from analysis.results.study_results import Results
from ceasefire.api.errors import names_arguments


@names_arguments
def load(folder: str | Path, *, question: str | None = None) -> Results | Any:
    """Open a results folder, and return what the call that made it returned.

    Every estimate is computed from the stored runs, whichever release made them. Opening a folder neither changes it
    nor runs its author's code, so you do not need their agent classes.

    Parameters
    ----------
    folder : str or Path
        A folder that `compare`, `sweep`, `threshold` or `design` wrote, from Python or the command line.
    question : str, optional
        Another title for the answer. The folder keeps its own.

    Returns
    -------
    Results, ChangeResults, SampledResults, TalksResults or DesignResult
        For a comparison, a grid or a threshold; a what-if; a sampled study; talks; and a choice. Editors assume the
        first, unless you check with ``isinstance``.

    Raises
    ------
    BadInput
        If it is not a results folder.
    FolderInUse
        If a sweep is writing into it.
    CeasefireError
        If its runs or its study are damaged, or the sweep is unfinished.

    Examples
    --------
    >>> import ceasefire
    >>> made = ceasefire.compare(runs=8, days=30, out="results/plan", workers=1, figures=False)
    >>> ceasefire.load("results/plan").tidy().equals(made.tidy())
    True
    """
    return open_result(folder).titled(question)
