"""Write the tables and figures of a finished study of talks."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from analysis.effects.deterrence import effect_file, effect_rows, replications
from analysis.formats.point_columns import with_cells
from analysis.storage.stored_tables import first_failure, store_table, stored_runs
from analysis.talks.agreement import talks_rows
from environment.errors import RunFailed
from environment.frameworks.framework import caveats
from environment.talks.parameters import schema
from experiments.designs.design import OBSERVE_ONLY
from experiments.designs.study import Study, stored_study
from experiments.storage.folder import store_file
from experiments.talks.setting import guarantees_of

if TYPE_CHECKING:
    import pandas as pd


def stored_talks(folder: Path) -> tuple[pd.DataFrame, int]:
    """Return the stored negotiations and the number that failed; raise `RunFailed` if none with guarantees ran."""
    runs, failed = stored_runs(folder, None)
    if not (runs.loc[runs["arm"] != OBSERVE_ONLY, "status"] == "done").any():
        raise RunFailed(f"every negotiation with guarantees failed. {first_failure(folder)}")
    return runs, failed


def conclude_talks(folder: Path, figures: bool = True) -> tuple[Study, pd.DataFrame, int]:
    """Write talks.csv and effect.csv from a folder's negotiations, and the figures unless `figures` is false.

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
        _store_figures(folder, study, effect, table)
    return study, with_cells(table), failed


def _store_figures(folder: Path, study: Study, effect: pd.DataFrame, table: pd.DataFrame) -> None:
    from analysis.figures.sweep import marks_of
    from analysis.talks.charts import draw_talks

    caption = (
        f"{study.title}. {replications(study, effect)} negotiations per point on the same random numbers; "
        f"95% intervals; seed {study.seed}. A party accepts a package that it prefers to war. Package values are "
        f"simulated once per point ({_worth_runs(study)} runs per cease-fire); the intervals omit their error."
    )
    caption = " ".join([caption, *caveats(guarantees_of(study))])
    for name, data in draw_talks(table, caption, study.figure.x_label, marks_of(study)).items():
        store_file(folder, f"figures/{name}", data)


def _worth_runs(study: Study) -> str:
    if "worth.runs" in study.varied():
        return "a varied number of"
    return str(study.settings.get("worth.runs", schema()["worth.runs"].value))
