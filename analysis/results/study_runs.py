"""Open the runs of a study, and arrange them as tables of estimates."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Sources
from analysis.answers.main_table import MainTable
from analysis.answers.ranking import Ranking
from analysis.answers.reproduction import Reproduction, recorded_parameters
from analysis.answers.study_facts import ASSUMPTION_SETS, CALIBRATED_SETS
from analysis.estimation.chosen_quantity import undeclared_outcomes
from analysis.estimation.estimate_table import (
    CALIBRATED,
    FIXED,
    EstimateTable,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.own_quantity import stored_outcomes
from analysis.estimation.quantities import QUANTITIES, columns_needed
from analysis.estimation.residuals import has_residuals
from analysis.estimation.study_tables import (
    incentives_of,
)
from analysis.results.experiment_results import ExperimentResults
from analysis.storage.pooling import pool_sample
from analysis.storage.range_values import with_range_values
from analysis.storage.replays import Replays
from analysis.storage.results_folder import ResultsFolder, open_results, run_columns, tiers_of_partners
from analysis.wording.labels import (
    RELIABILITY,
)
from analysis.wording.notes import WHO_EARLIER
from environment.errors import BadInput, CeasefireError, RunFailed, notice
from environment.support.user_files import user_path
from experiments.designs.sampling import ASSUMPTIONS
from experiments.designs.study import Study, as_run
from experiments.storage.finished_copy import announced_state
from experiments.storage.integrity import has_changes
from experiments.storage.old_formats import origin_of
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET
from experiments.versioning.identity import (
    version_provenance,
)

if TYPE_CHECKING:
    pass

HYPERCUBE = "latin-hypercube"
SAMPLED_SETS = {
    ASSUMPTIONS: ASSUMPTION_SETS,
    HYPERCUBE: "sampled parameter sets",
}
"""What the points of a sample are called, unless they are calibrated parameter sets."""
WHAT_IF = (
    "These are the results before the change of a what-if. To see the change, open their folder with "
    "`ceasefire report` or ceasefire.load."
)


class StudyRuns(ExperimentResults):
    """The part of `Results` that reads the runs, from a folder or from memory, and says how they were made."""

    study: Study
    what_if_note = ""
    """A sentence that says that the opened folder also holds a what-if; empty if it holds none."""
    _reread: Callable[..., tuple[pd.DataFrame, pd.DataFrame | None]] | None
    """Reads the runs and those of Ukraine alone again, with the given further columns; None for runs in memory."""

    def __init__(self, folder: str | Path) -> None:
        stored = open_results(announced_state(user_path(folder, "folder")), runs_alone=True)
        if stored.study.sample is not None and stored.study.sample.method != ASSUMPTIONS:
            raise BadInput(
                "folder",
                str(folder),
                "a sweep over a grid of values. This study has sampled points: ceasefire.load opens it, and "
                f"`ceasefire report {folder}` shows its tables",
            )
        if stored.sampled:
            self._pool(stored)
        else:
            self._begin(stored.study, stored)
        if has_changes(stored.folder):
            self.what_if_note = WHAT_IF
            notice(f"{folder} holds a what-if. {WHAT_IF}")

    def _begin(self, study: Study, stored: ResultsFolder | None) -> None:
        self.study, self._stored = study, stored
        self._provenance: Mapping[str, Any] = (
            stored.provenance if stored else version_provenance(study.model_version())
        )
        self.made_by = origin_of(self._provenance).made_by
        self._outcomes: dict[str, OutcomeEstimates] = {}
        has_unread_columns = stored and not study.declaration.reads_all_columns
        self._reread = partial(_stored_runs, stored) if stored and has_unread_columns else None

    def _pool(self, stored: ResultsFolder) -> None:
        grid, runs, without_partners = pool_sample(stored)
        self._begin(grid, stored)
        self.runs = self.core_runs = runs
        self.without_partners, self._reread = without_partners, partial(_pooled_runs, stored)

    @classmethod
    def from_folder(cls, stored: ResultsFolder) -> Self:
        """Return the results of a folder that is already open."""
        results = cls.__new__(cls)
        results._begin(stored.study, stored)
        return results

    @classmethod
    def from_sample(cls, stored: ResultsFolder) -> Self:
        """Return the results of a sampled study's grid, with each sampled point as a parameter set."""
        results = cls.__new__(cls)
        results._pool(stored)
        return results

    @classmethod
    def from_runs(
        cls,
        study: Study,
        runs: pd.DataFrame,
        without_partners: pd.DataFrame | None = None,
        stored: ResultsFolder | None = None,
        provenance: Mapping[str, Any] | None = None,
    ) -> Self:
        """Return the results of runs that are in memory.

        `stored` is the folder that they were read from. Runs without a folder need a `provenance` for their memo.
        """
        results = cls.__new__(cls)
        results._begin(study, stored)
        results._provenance = provenance or results._provenance
        results.runs = results.core_runs = runs
        results.without_partners, results._reread = without_partners, None
        return results

    @property
    def folder(self) -> Path:
        """The path of the results folder. It is absolute if the path that was typed now leads elsewhere."""
        return self._stored.folder if self._stored else Path()

    @property
    def source(self) -> ResultsFolder:
        """The results folder that holds the runs behind the answer."""
        return self._opened

    @property
    def _opened(self) -> ResultsFolder:
        if self._stored is None:
            raise CeasefireError(
                "these results have no results folder; use ceasefire.sweep to store the runs"
            )
        return self._stored

    @cached_property
    def runs(self) -> pd.DataFrame:
        """Every run, one row each, with all columns. Failed runs have a ``status`` other than ``done``.

        A setting that is a range has a column with its value in each run. If it is also swept, that is ``KEY_drawn``.
        """
        return with_range_values(self._opened.load(categories=True), self.study)

    @cached_property
    def core_runs(self) -> pd.DataFrame:
        """The runs with only the columns that the study's printed tables need."""
        return self._reader.core_runs(self._opened)

    @cached_property
    def without_partners(self) -> pd.DataFrame | None:
        """The completed runs of Ukraine alone; None if the study has none."""
        return self._stored.without_partners() if self._stored else None

    def _runs_with(self, *columns: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
        """Return the runs and those of Ukraine alone, with these columns if they are stored."""
        if self._reread and not {*columns} <= {*self.core_runs}:
            return self._reread(*columns)
        return self.core_runs, self.without_partners

    @cached_property
    def estimate_table(self) -> EstimateTable:
        """The rows of `estimates`, for selecting one at a time."""
        return self._table(self.without_partners)

    @property
    def table(self) -> EstimateTable:
        """The `estimate_table`. Code that may get a `TalksResults`, where this is a data frame, uses that name."""
        return self.estimate_table

    def _table(
        self,
        without_partners: pd.DataFrame | None = None,
        violator: str = "",
        runs: pd.DataFrame | None = None,
    ) -> EstimateTable:
        reread = (
            partial(self._reread, *columns_needed(QUANTITIES), *self.own_outcomes) if self._reread else None
        )
        table = self._reader.table_class(
            self.core_runs if runs is None else runs,
            self.parameters,
            without_partners,
            self._days,
            violator,
            reread=reread,
            partner_tiers=partial(tiers_of_partners, self.study, self._provenance),
            own_outcomes=self.own_outcomes,
        )
        self._reader.complete(table, self.study, self._first_values)
        return table

    def _complete_table(self) -> EstimateTable:
        if not self.estimate_table.points:
            raise RunFailed("no run was completed; the column error of runs says why")
        if not self._reread:
            return self.estimate_table
        runs, without_partners = self._reread(*stored_outcomes(), *self.own_outcomes)
        return self._table(without_partners, runs=runs)

    @cached_property
    def _replays(self) -> Replays:
        study = self.source.study if self._sampling_method else self.study  # pooling drops the sample
        return Replays(self._complete_table, as_run(study, self._provenance))

    @cached_property
    def tables(self) -> dict[str, EstimateTable]:
        """The table of estimates for each level of Russia's incentive to attack that was run, the main one first."""
        own, *further = incentives_of(self.core_runs, self.study.loss())
        return {own: self.estimate_table} | {name: self._table(violator=name) for name in further}

    @property
    def basis(self) -> str:
        """Whether the runs drew parameter sets from the posterior ("calibrated") or used the defaults ("fixed")."""
        return CALIBRATED if PARAMETER_SET in self.core_runs else FIXED

    @property
    def parameters(self) -> tuple[str, ...]:
        """The keys of the swept parameters."""
        return self.study.varied()

    @property
    def outcomes(self) -> tuple[str, ...]:
        """The study's outcomes, the primary one first."""
        return self.study.outcomes

    @property
    def own_outcomes(self) -> tuple[str, ...]:
        """The outcomes that the user's own agents reported, and any other column that the study is about."""
        return (*self.reported_outcomes, *undeclared_outcomes(self.study))

    @property
    def reported_outcomes(self) -> tuple[str, ...]:
        """The outcomes that the user's own agents reported. They have no better direction."""
        return tuple(self._provenance.get("own_outcomes") or ())

    @cached_property
    def horizon(self) -> float:
        """The longest time in days for which any cease-fire was observed."""
        return float(self.core_runs["days_survived"].max())

    @property
    def failed(self) -> int:
        """The number of runs that failed. Comparisons leave their replications out."""
        baselines = self._stored.failed_baselines if self._stored else 0
        return int((self.core_runs["status"] == "failed").sum()) + baselines

    @property
    def compensated(self) -> bool:
        """Whether the estimates use variance reduction by residuals (`analysis.estimation.residuals`)."""
        return has_residuals(self.core_runs)

    @property
    def _varies_all(self) -> bool:
        return self._sampling_method == ASSUMPTIONS

    @property
    def _sampling_method(self) -> str:
        sample = self._stored.study.sample if self._stored else None
        return sample.method if sample else ""

    @property
    def _first_values(self) -> Mapping[str, Any]:
        return recorded_parameters(self._provenance)

    @property
    def _days(self) -> float | None:
        days = (
            self.study.days
            or self.study.settings.get("scenario.days")
            or self._first_values.get("scenario.days")
        )
        return None if days is None else float(days)

    @property
    def _origin_note(self) -> str:
        origin = origin_of(self._provenance)
        if RELIABILITY in self.parameters and origin.reliability_includes_ukraine:
            return f"{origin.note} {WHO_EARLIER}"
        return origin.note

    @cached_property
    def facts(self) -> MainTable:
        """The facts of the study that its answers use: the names of the cases, the notes and the main table."""
        sets_noun = SAMPLED_SETS.get(self._sampling_method, CALIBRATED_SETS)
        study = self.study
        table = self.estimate_table
        if study.target and len(table.points) == study.size():
            return self._reader.threshold_class(
                study, table, self._first_values, sets_noun, failed=self.failed
            )
        if study.figure.ranking and 0 in table.points and len(table.points) > 1:
            return Ranking(study, table, self._first_values, sets_noun, failed=self.failed)
        sampled = self.source.study if self._sampling_method == HYPERCUBE else None
        return self._reader.facts_class(
            study,
            table,
            self._first_values,
            sets_noun,
            failed=self.failed,
            sampled=sampled,
            is_pooled=bool(self._sampling_method),
        )

    @cached_property
    def _cases(self) -> Experiment:
        return Experiment.of(self.facts)

    def _experiment(self) -> Experiment:
        notes = [self.what_if_note] if self.what_if_note else []
        return self._cases._replace(notes=notes, reproduction=self.reproduction, origin=self._origin_note)

    def _sources(self) -> Sources:
        return {self.estimate_table: self._replays}

    def _reproduction(self) -> Reproduction:
        return self.reproduction()

    def reproduction(
        self, quantity: str = "", change: Mapping[str, Any] | None = None, options: Sequence[str] = ()
    ) -> Reproduction:
        """Return how to repeat the runs, for an answer about another `quantity` or with a what-if's `change`."""
        if self._stored is None and "versions" in self._provenance:
            # There is no folder, but the results record how their runs were made.
            study = self.study
            provenance = self._provenance
        else:
            study = self.source.study
            provenance = self.source.provenance
        study = study.model_copy(update={"quantity": quantity or study.quantity})
        return Reproduction.of_study(study, provenance, change, options)


def _stored_runs(stored: ResultsFolder, *more: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Read a folder's runs, and those of Ukraine alone, with the usual columns and `more`."""
    runs = stored.load(run_columns(stored.study, "scenario", *more), categories=True)
    return runs, stored.without_partners(*more)


def _pooled_runs(stored: ResultsFolder, *more: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Pool a sampled study's runs, and those of Ukraine alone, with the usual columns and `more`."""
    return pool_sample(stored, *more)[1:]
