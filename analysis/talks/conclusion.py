"""Write the tables and figures of a finished study of talks."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from analysis.effects.deterrence import effect_file, effect_rows
from analysis.formats.point_columns import with_cells
from analysis.storage.stored_tables import first_failure, store_table, stored_runs
from analysis.talks.agreement import talks_rows
from analysis.talks.experiment import talks_experiment, zone_figure
from environment.errors import RunFailed
from experiments.designs.design import OBSERVE_ONLY
from experiments.designs.study import Study, stored_study
from experiments.storage.folder import store_files

if TYPE_CHECKING:
    import pandas as pd


def stored_talks(folder: Path) -> tuple[pd.DataFrame, int]:
    """Return the stored negotiations and the number that failed; raise `RunFailed` if none with guarantees ran."""
    runs, failed = stored_runs(folder, None)
    if not (runs.loc[runs["arm"] != OBSERVE_ONLY, "status"] == "done").any():
        raise RunFailed(f"every negotiation with guarantees failed. {first_failure(folder)}")
    return runs, failed


def conclude_talks(folder: Path, figures: bool = True) -> tuple[Study, pd.DataFrame, int]:
    """Write talks.csv and effect.csv from a folder's negotiations, and the figure ``zone`` unless `figures` is false.

    Returns
    -------
    tuple
        The study, its rows (`analysis.talks.agreement.talks_rows`) and the number of failed runs.
    """
    study = stored_study(folder)
    runs, failed = stored_talks(folder)
    effect = effect_rows(runs, study.varied(), study.outcomes)
    store_table(folder, "effect.csv", effect_file(effect), study)
    table = talks_rows(runs, study.varied())
    store_table(folder, "talks.csv", table, study)
    if figures:
        files = zone_figure(talks_experiment(study, runs, failed))
        store_files(folder, {f"figures/{name}": data for name, data in files.items()})
    return study, with_cells(table), failed
