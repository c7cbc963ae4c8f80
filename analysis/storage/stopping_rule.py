"""Decide when a sweep with a target precision has enough runs."""

from __future__ import annotations

from collections.abc import Sequence

import pandas as pd

from analysis.estimation.deterrence import effect_rows
from analysis.storage.results_folder import run_columns
from experiments.designs.study import Study


class PrecisionRule:
    """A stopping rule that adds runs until each interval of the primary effect is within the study's precision."""

    def __init__(self, study: Study) -> None:
        self._study = study
        self.columns: Sequence[str] = run_columns(study)
        self.reached = ""

    def __call__(self, runs: pd.DataFrame) -> set[int]:
        """Return the design points that need more runs, except those at which every run failed."""
        if (runs["status"] == "failed").all():
            return set()
        table = effect_rows(runs, self._study.varied(), self._study.outcomes[:1])
        width = table["high"] - table["low"]  # unknown widths are not narrow
        widest = "unknown" if width.isna().any() else f"{width.max():.3f}"
        wide = ~(width <= self._study.precision) & (table["runs"] > 0)
        narrow = f"{len(table) - int(wide.sum())} of {len(table)} design points done"
        self.reached = f"widest interval {widest}, target {self._study.precision:g}, {narrow}"
        return {int(point) for point in table.loc[wide, "point"]}
