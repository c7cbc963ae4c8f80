"""Adapters for the classes and functions that held a study's estimates before `analysis.results.Results` did."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.conclusions.grid import Draft
from analysis.effects.study_tables import differences_view
from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, EstimateTable
from analysis.results import Results
from analysis.storage.likely import stored_difference
from analysis.storage.results_folder import ukraine_alone_frame
from environment.frameworks.names import UKRAINE_ACTS
from experiments.designs.design import OBSERVE_ONLY
from experiments.running.in_memory import group_records, simulate_groups
from experiments.settings.scenario import Scenario, has_same_baselines
from experiments.sweep import design_of

if TYPE_CHECKING:
    from analysis.closed_forms import ClosedForms
    from analysis.estimation.arms import Runs
    from analysis.storage.likely import Gain
    from experiments.designs.study import Study

RENAMED = {"effects": "all_effects", "headline": "levels", "runs": "core_runs"}
"""The attributes that `Results` has under another name."""


class StudyTables:
    """The tables of a study's runs, as attributes; use `Results.from_runs` instead."""

    def __init__(
        self, study: Study, runs: pd.DataFrame, without_partners: pd.DataFrame | None = None
    ) -> None:
        self.results = Results.from_runs(study, runs, without_partners)

    def __getattr__(self, name: str) -> Any:
        if name == "results":
            raise AttributeError(name)
        return getattr(self.results, RENAMED.get(name, name))

    @cached_property
    def arms(self) -> dict[str, dict[int, list[Runs]]]:
        """The completed runs under the framework and under monitoring only, by type of violator and design point."""
        return {
            violator: {
                point: [at.arms[OWN].runs, at.arms[MONITORING_ONLY].runs]
                for point, at in table.points.items()
            }
            for violator, table in self.results.tables.items()
        }

    def differences(self, gains: Mapping[int, Gain] | None = None) -> pd.DataFrame:
        """Return the differences between every two design points."""
        return differences_view(
            self.results.table, self.results.study, partial(stored_difference, gains or {})
        )


class Estimates(Draft, StudyTables):
    """The tables and figures of the stored runs of a sweep; use `analysis.conclusions.grid.Draft` instead."""

    def __init__(
        self,
        folder: Path,
        shards: Collection[str] | None = None,
        closed_form: Callable[[], ClosedForms | None] = lambda: None,
    ) -> None:
        Draft.__init__(self, folder, shards, closed_form)


def has_own_clauses(study: Study, scenarios: Sequence[Scenario]) -> bool:
    """Return whether the baselines of a study follow each framework's clauses rather than the plan's."""
    return study.comparison not in (OBSERVE_ONLY, "shared") or (
        bool(scenarios) and has_same_baselines(scenarios)
    )


def runs_without_partners(study: Study, runs: pd.DataFrame) -> pd.DataFrame | None:
    """Simulate Ukraine alone for the replications in `runs`; a sweep now stores these runs itself."""
    design = design_of(
        study.model_copy(update={"runs": int(runs["replication"].max()) + 1, "precision": None})
    )
    groups = [group for group in design.groups if group.arm == UKRAINE_ACTS]
    if not groups:
        return None
    made = simulate_groups(design, groups)
    return ukraine_alone_frame(made[made.columns.intersection(runs.columns)], study, group_records(design))


def difference_table(
    runs: pd.DataFrame, study: Study, headline: pd.DataFrame, gains: Mapping[int, Gain]
) -> pd.DataFrame:
    """Return the differences between every two design points of a study, with intervals. `headline` is not used."""
    table = EstimateTable(runs, study.varied(), None, study.days)
    return differences_view(table, study, partial(stored_difference, gains))
