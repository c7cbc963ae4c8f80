"""Run and store the stages of a search. Each is an ordinary sweep with its own seed, of which a table remains."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd

from analysis.estimation.estimate_table import OWN, EstimateTable
from analysis.estimation.goal import BLOCK, OPTION, Goal
from analysis.results.study_results import Results
from analysis.storage.assumption_runs import step_table
from analysis.storage.results_folder import ResultsFolder, open_unchecked
from analysis.storage.stored_tables import first_failure
from ceasefire.api.running import Execution, Sweep
from environment.errors import RunFailed
from environment.support.formatting import counted
from experiments.designs.assumption_studies import with_baselines
from experiments.designs.option_studies import Options
from experiments.designs.study import Study
from experiments.designs.study_model import NO_BASELINE
from experiments.storage.search_folder import SearchFolder
from experiments.uncertainty import parameter_sets
from experiments.uncertainty.assumption_sets import AssumptionSets


class StageRunner:
    """Runs the stages of a search among `options` for a `goal`, in a locked `folder`. `runs` counts their runs."""

    def __init__(self, options: Options, goal: Goal, folder: SearchFolder, execution: Execution) -> None:
        self._options, self._goal, self._folder, self._execution = options, goal, folder, execution
        self._stages = self.runs = 0

    def next_seed(self) -> int:
        """Return the seed of a further stage."""
        self._stages += 1
        return self._options.stage_seed(self._stages)

    def rows(
        self, name: str, study: Study, options: Sequence[int], sets: AssumptionSets = ()
    ) -> pd.DataFrame:
        """Return a row for each run of a stage, which is simulated unless it is stored.

        `options` has the option of each design point, and `sets` the assumptions of each block of runs.
        """
        self.runs += len(options) * study.runs
        if not self._folder.has_stage(name):
            step = study.model_copy(update={"name": name, "comparison": NO_BASELINE})
            sweep = self.sweep(
                with_baselines(step) if self._goal.needs_baselines else step, self._folder.path / name
            )
            sweep.assumptions = sets
            stored = open_unchecked(sweep.simulate())
            refuse_failed(stored.folder, stored.failed)
            self._folder.store_stage(name, self._rows(self._table(stored), options, has_sets=bool(sets)))
        self._folder.remove_sweep(name)
        return self._folder.stage(name)

    def sweep(self, study: Study, folder: Path) -> Sweep:
        """Return the sweep of some options, which resumes any that a folder holds."""
        sweep = Sweep(study, replace(self._execution, out=folder, resume=True, is_default=False))
        sweep.is_prepared = True  # all options were prepared at the start
        return sweep

    def _table(self, stored: ResultsFolder) -> EstimateTable:
        """Return the estimates of a stage's sweep, reading as few columns as its kind allows."""
        if stored.study.declaration.reads_all_columns:
            return Results.from_folder(stored).estimate_table
        return step_table(stored, self._goal.measures, self._options.design.own_outcomes)

    def _rows(self, table: EstimateTable, options: Sequence[int], has_sets: bool) -> pd.DataFrame:
        """Return a row for each run, with its option, its block and its contributions."""
        parts = []
        for point, option in enumerate(options):
            arm = table.points[point].arms[OWN]
            blocks = np.arange(len(arm)) if arm.blocks is None else arm.blocks
            if has_sets:
                blocks = np.arange(len(arm)) // parameter_sets.BLOCK
            parts.append(
                pd.DataFrame({OPTION: option, BLOCK: blocks} | self._goal.contributions(table, point))
            )
        return pd.concat(parts, ignore_index=True)


def refuse_failed(folder: Path, failed: int) -> None:
    """Raise `RunFailed` if runs have failed, because leaving them out could favour an option."""
    if failed:
        runs = counted(failed, "run")
        raise RunFailed(f"{runs} failed in {folder}, so no option is chosen. {first_failure(folder)}")
