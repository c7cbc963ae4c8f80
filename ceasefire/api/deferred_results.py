"""Answer a comparison from the runs that it prints, and simulate the rest when they are read."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from analysis.answers.changes import stored_changes
from analysis.results import Results
from analysis.storage.results_folder import ResultsFolder
from ceasefire.api.running import Execution, Sweep, check_complete
from environment.errors import BadInput, CeasefireError
from experiments.designs.study import Study
from experiments.storage.checksums import scan_ledger
from experiments.storage.layout import LEDGER, is_shard
from experiments.storage.manifest import REPORT

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    import pandas as pd

    from analysis.answers.words.main_table import MainTable
    from analysis.estimation.estimate_table import EstimateTable


class DeferredResults(Results):
    """`Results` whose folder still lacks its figures and the runs for Russia's other incentives to attack.

    The answer, its table and its plot need neither. Every other analysis reaches the runs through ``_stored``
    or ``_reread``, which first call `complete`.

    Parameters
    ----------
    main
        The results of `study` without its other incentives.
    """

    def __init__(self, main: Results, study: Study, execution: Execution) -> None:
        self._available, self._is_complete = main, False
        self._execution = execution
        self.study, self.made_by, self.uncertainty = study, main.made_by, None
        self._shards, self._panels = None, {}

    def complete(self) -> Results:
        """Simulate the remaining runs, once, and return the results that ``ceasefire compare`` would have stored."""
        if not self._is_complete:
            whole = self._simulate_rest()
            if not self._has_first_runs(whole.folder):
                raise CeasefireError(
                    f"the runs in {self.source.folder} have changed, and simulating them again gave other results. "
                    f"Open the new runs in {whole.folder} with ceasefire.load"
                )
            self._available, self._is_complete = whole, True
            check_complete(self._available.folder, self._available.failed)
        return self._available

    def _simulate_rest(self) -> Results:
        """Extend the folder of the first runs if possible, and otherwise run the whole study into a new one."""
        folder = self._available.folder
        # More runs would contradict a report on the folder.
        if self._has_first_runs(folder) and not (folder / REPORT).exists():
            with suppress(BadInput):  # the folder has been extended in another way
                job = Sweep(self.study, replace(self._execution, out=folder, resume=True))
                return job.run(answered_by=lambda whole: stored_changes(whole, partial=True) or whole)
        with self._execution.with_folder(self.study) as placed:
            return Sweep(self.study, placed).run()

    def _has_first_runs(self, folder: Path) -> bool:
        """Return whether a folder lists every shard behind the answer, under any name."""
        entries = scan_ledger(folder).entries if (folder / LEDGER).is_file() else {}
        listed = {entry["sha256"] for entry in entries.values()}
        return all(entry["sha256"] in listed for name, entry in self.source.entries.items() if is_shard(name))

    # What needs the complete folder.

    @cached_property
    def _stored(self) -> ResultsFolder | None:  # type: ignore[override]
        return self.complete()._stored

    @cached_property
    def _reread(self) -> Callable[..., Any] | None:  # type: ignore[override]
        return self.complete()._reread

    # What the first runs are enough for.

    @property
    def table(self) -> EstimateTable:
        return self._available.table

    @property
    def wording(self) -> MainTable:
        return self._available.wording

    @property
    def _provenance(self) -> Mapping[str, Any]:  # type: ignore[override]
        return self._available._provenance

    @property
    def estimates(self) -> pd.DataFrame:
        return self._available.estimates

    @property
    def basis(self) -> str:
        return self._available.basis

    @property
    def source(self) -> ResultsFolder:
        return self._available.source
