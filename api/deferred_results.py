"""Answer a comparison from the runs that it prints, and simulate the rest when they are read."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from analysis.results import Results
from analysis.results_folder import ResultsFolder
from api.running import Execution, Sweep, check_complete
from environment.errors import BadInput
from experiments.storage.manifest import REPORT
from experiments.study import Study

if TYPE_CHECKING:
    import pandas as pd


class DeferredResults(Results):
    """`Results` whose folder still lacks its figures and the runs for Russia's other incentives to attack.

    The answer, its table and its plot need neither. Reading anything else, including ``folder``, first completes the
    folder, which is then the same as that of ``ceasefire compare``.

    Parameters
    ----------
    main
        The results of `study` without its other incentives.
    """

    def __init__(self, main: Results, study: Study, execution: Execution) -> None:
        self._main, self._execution, self._started_in = main, execution, Path.cwd()
        self.study, self.table, self.wording, self.uncertainty = study, main.table, main.wording, None
        self._provenance, self.made_by = main._provenance, main.made_by

    @property
    def estimates(self) -> pd.DataFrame:
        return self._main.estimates

    @property
    def basis(self) -> str:
        return self._main.basis

    @property
    def source(self) -> ResultsFolder:
        return self._main.source

    def failure_notes(self) -> list[str]:
        return self._main.failure_notes()

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            """Complete the results if `name` is an attribute through which they read their folder."""
            if name not in getattr(vars(self).get("_main"), "__dict__", ()):
                raise AttributeError(f"'Results' object has no attribute {name!r}")
            self._complete()
            return vars(self)[name]

    def _complete(self) -> None:
        folder = self._main.folder if Path.cwd() == self._started_in else self._started_in / self._main.folder
        whole = None
        if not (folder / REPORT).exists():  # more runs would contradict a report on the folder
            with suppress(BadInput):  # the folder has come to hold another sweep
                whole = Sweep(self.study, replace(self._execution, out=folder, resume=True)).run()
        if whole is None:
            with self._execution.with_folder(self.study) as placed:
                whole = Sweep(self.study, placed).run()
        vars(self).update(vars(whole), _main=whole)
        check_complete(whole.folder, whole.failed)
