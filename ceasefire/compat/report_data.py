"""Adapters for the class that held a report's estimates before `analysis.results.Results` did."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from analysis.documents.report.replay import ReplayCommands
from analysis.documents.report.report_data import ReportContext, report_context
from analysis.formats.point_columns import with_cells
from ceasefire.compat.study_tables import StudyTables

if TYPE_CHECKING:
    import pandas as pd

    from analysis.storage.results_folder import ResultsFolder


class ReportData(ReportContext, StudyTables):  # type: ignore[override]
    """The context of a report with its tables as attributes; use `ReportContext.results` instead."""

    def __init__(
        self, stored: ResultsFolder, runs: pd.DataFrame, commands: ReplayCommands, licence: str = ""
    ) -> None:
        ReportContext.__init__(self, stored, runs, commands, licence)

    @property
    def distinct_names(self) -> Mapping[tuple[str, str], str]:
        """The numbered forms of values that would be equal in the names of numbers, by parameter and value."""
        return self.naming.distinct

    @property
    def primary(self) -> pd.DataFrame:
        """The effects on the primary outcome, with the columns ``parameter`` and ``value``."""
        return with_cells(self.results.primary)

    @property
    def effects(self) -> pd.DataFrame:
        """The effects on all outcomes, with the columns ``parameter`` and ``value``."""
        return with_cells(self.results.all_effects)

    @property
    def headline(self) -> pd.DataFrame:
        """Survival, attacks, war and violence, with the columns ``parameter`` and ``value``."""
        return with_cells(self.results.levels)


def report_data(stored: ResultsFolder, point: int | None = None, licence: str = "") -> ReportData:
    """Load the stored runs, or those of one design point; use `report_context` instead."""
    context = report_context(stored, point, licence)
    return ReportData(stored, context.runs, context.commands, licence)
