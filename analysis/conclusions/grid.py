"""Write the tables and figures of a sweep over a grid into its results folder."""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.caveats import study_caveats
from analysis.answers.range_results import main_ranking, ranges_table
from analysis.answers.words.totals import outcome_note
from analysis.effects.deterrence import effect_file, replications_text
from analysis.effects.panel import build_panel
from analysis.effects.robustness import compare_alternatives, named_pair
from analysis.estimation.estimate_table import CALIBRATED
from analysis.estimation.estimates import CONFIDENCE
from analysis.formats.point_columns import with_cells
from analysis.formats.table_files import csv_text
from analysis.results import Results
from analysis.storage.results_folder import open_unchecked
from analysis.storage.stored_tables import refuse_all_failed, store_table
from analysis.wording.labels import outcome_caption
from analysis.wording.notes import NO_FORECAST
from experiments.storage.folder import store_file, store_files

if TYPE_CHECKING:
    from analysis.closed_forms import ClosedForms
    from experiments.designs.study import Study

ALTERNATIVES = "alternatives.csv"
"""Name of the CSV file that compares effects under alternative assumptions."""


class Draft:
    """The results of the runs stored so far, and the figures made from them.

    The answer, the effects and the figures need only the runs at the study's main incentive to attack, so they can be
    made while the other incentives are still being simulated.

    Parameters
    ----------
    shards
        Names of the shards to read; all by default.
    closed_form
        Returns the closed forms to draw beside runs at fixed parameters.
    figures
        Whether to draw the figures; otherwise `files` is empty.
    """

    def __init__(
        self,
        folder: Path,
        shards: Collection[str] | None = None,
        closed_form: Callable[[], ClosedForms | None] = lambda: None,
        figures: bool = True,
    ) -> None:
        self.results = Results.from_folder(open_unchecked(folder), shards)
        self.is_whole, self._closed_form, self._figures = shards is None, closed_form, figures

    @cached_property
    def files(self) -> dict[str, bytes]:
        """The contents of the figures and their data files, by path in the results folder."""
        if not self._figures:
            return {}
        results, study = self.results, self.results.study
        calibrated = results.basis == CALIBRATED
        theory = self._closed_form() if len(study.varied()) == 2 or not calibrated else None
        basis = (
            f"{replications_text(study, results.primary)} runs per point "
            f"{results.wording.basis_words}, "
            f"{CONFIDENCE:.0%} Monte Carlo intervals, seed {study.seed}."
        ) + "".join(f" {caveat}" for caveat in (*study_caveats(study), NO_FORECAST))
        basis = f"{outcome_note(results.wording, results.primary)} {basis}".lstrip()
        caption = f"{outcome_caption(study.outcomes[0])} {basis}"
        figures = results.main_figure() if results.table.points else {}
        if ranking := main_ranking(results.wording):
            figures |= ranking.figure_files()
        files = {f"figures/{name}": data for name, data in figures.items()}
        files |= theory.files() if theory else {}
        return files | alternatives_files(study, results.core_runs, caption)


def write_outputs(
    folder: Path,
    closed_form: Callable[[], ClosedForms | None] = lambda: None,
    report: Callable[[Study, pd.DataFrame, int], object] = lambda study, table, failed: None,
    early: Draft | None = None,
) -> tuple[Study, pd.DataFrame, int]:
    """Write effect.csv, the other tables and the figures of a results folder from its stored runs.

    Parameters
    ----------
    closed_form
        As for `Draft`; it is called after `report`.
    report
        Called with the return value once the tables are written and before the figures are drawn. If it fails, the
        figures are still drawn.
    early
        A draft of the same folder. What it has computed is not computed again.

    Returns
    -------
    tuple
        The study, its effect rows and the number of failed runs.
    """
    draft = early if early and early.is_whole else Draft(folder, None, closed_form)
    whole, study = draft.results, draft.results.study
    refuse_all_failed(folder, int((whole.core_runs["status"] == "failed").sum()), len(whole.core_runs))
    if early and not early.results.failed:
        draft = early
        whole.table = early.results.table
    own = draft.results
    if len(ranges := ranges_table(own.wording)):
        store_file(folder, "ranges.csv", csv_text(ranges.drop(columns=["point", "clear"])).encode())
    more = own.partner_effects(own.all_effects)
    store_table(folder, "effect.csv", effect_file(own.all_effects), study, more)
    try:
        report(study, own.all_effects, whole.failed)
    except Exception:
        store_files(folder, draft.files)
        raise
    store_files(folder, draft.files)
    return study, with_cells(own.all_effects), whole.failed


def alternatives_files(study: Study, runs: pd.DataFrame, caption: str) -> dict[str, bytes]:
    """Return the table and figure of a study of alternative assumptions, by path; empty for other studies."""
    from analysis.figures.alternatives import draw_alternatives

    if named_pair(study) is None:
        return {}
    table = compare_alternatives(build_panel(runs, study.varied(), study.outcomes), study.outcomes[0])
    figures = draw_alternatives(table, caption)
    return {ALTERNATIVES: csv_text(table).encode()} | {f"figures/{k}": data for k, data in figures.items()}
