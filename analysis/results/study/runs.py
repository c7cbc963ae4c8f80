"""Read a study's runs on demand, and arrange them for estimation."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cached_property, partial
from pathlib import Path
from typing import Any, Self

import pandas as pd

from analysis.estimation.chosen_quantity import undeclared_outcomes
from analysis.estimation.estimate_table import CALIBRATED, FIXED, EstimateTable
from analysis.estimation.own_quantity import stored_outcomes
from analysis.estimation.panel import Panel, build_panel, outcomes_in
from analysis.estimation.quantities import QUANTITIES, columns_needed
from analysis.estimation.quantity_text import UNMEANT
from analysis.estimation.residuals import has_residuals
from analysis.estimation.study_tables import (
    typed_arms,
)
from analysis.estimation.vocabulary import column_of, refuse_quantity_as_outcome
from analysis.storage.pooling import pool_sample
from analysis.storage.range_values import with_range_values
from analysis.storage.replays import Replays
from analysis.storage.results_folder import ResultsFolder, run_columns, tiers_of_partners
from analysis.wording.labels import RELIABILITY
from analysis.wording.limits import is_faith_uncertain
from analysis.wording.notes import WHO_EARLIER
from environment.errors import BadInput, CeasefireError, RunFailed, nearest
from experiments.designs.sampling import ASSUMPTIONS
from experiments.designs.study import Study, as_run
from experiments.settings.plain_names import expanded
from experiments.storage.old_formats import origin_of
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET
from experiments.versioning.identity import (
    version_provenance,
)


class StudyRuns:
    """A study with its runs and their table of estimates, on which every analysis rests."""

    _reread: Callable[..., tuple[pd.DataFrame, pd.DataFrame | None]] | None
    """Reads the runs and those of Ukraine alone again, with the given further columns; None for runs in memory."""

    def _begin(self, study: Study, stored: ResultsFolder | None) -> None:
        self.study, self._stored = study, stored
        self._provenance: Mapping[str, Any] = (
            stored.provenance if stored else version_provenance(study.model_version())
        )
        self.made_by = origin_of(self._provenance).made_by
        self._panels: dict[tuple[str, ...], Panel] = {}
        self._reread = partial(_stored_runs, stored) if stored else None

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
        return self._opened.load(run_columns(self.study, "scenario"), categories=True)

    @cached_property
    def without_partners(self) -> pd.DataFrame | None:
        """The completed runs of Ukraine alone; None if the study has none."""
        return self._stored.without_partners() if self._stored else None

    @cached_property
    def table(self) -> EstimateTable:
        """The rows of `estimates`, for selecting one at a time."""
        return self._table(self.without_partners)

    def _table(
        self,
        without_partners: pd.DataFrame | None = None,
        violator: str = "",
        runs: pd.DataFrame | None = None,
    ) -> EstimateTable:
        reread = (
            partial(self._reread, *columns_needed(QUANTITIES), *self.own_outcomes) if self._reread else None
        )
        table = EstimateTable(
            self.core_runs if runs is None else runs,
            self.parameters,
            without_partners,
            self._days,
            violator,
            reread=reread,
            partner_tiers=partial(tiers_of_partners, self.study, self._provenance),
            own_outcomes=self.own_outcomes,
        )
        table.mark_uncertain_faith(self._points_with_uncertain_faith)
        return table

    @cached_property
    def _points_with_uncertain_faith(self) -> list[int]:
        point_settings = [expanded(self.study.settings_at(row)[1]) for row in self.study.grid()]
        default = (
            0 if UNMEANT in point_settings[0] else self._first_values.get(UNMEANT, 0)
        )  # of a scenario file
        chances = (settings.get(UNMEANT, default) for settings in point_settings)
        return [point for point, chance in enumerate(chances) if is_faith_uncertain(chance)]

    def _runs_with(self, outcome: str) -> tuple[pd.DataFrame, EstimateTable]:
        """Return runs that have the column `outcome` if any has it, and their table of estimates."""
        if outcome in self.core_runs or not self._reread:
            return self.core_runs, self.table
        runs, without_partners = self._reread(outcome)
        return runs, self._table(without_partners, runs=runs)

    def _complete_table(self) -> EstimateTable:
        if not self.table.points:
            raise RunFailed("no run was completed; the column error of runs says why")
        if not self._reread:
            return self.table
        runs, without_partners = self._reread(*stored_outcomes(), *self.own_outcomes)
        return self._table(without_partners, runs=runs)

    @cached_property
    def _replays(self) -> Replays:
        study = self.source.study if self._sampling_method else self.study  # pooling drops the sample
        return Replays(self._complete_table, as_run(study, self._provenance))

    @cached_property
    def tables(self) -> dict[str, EstimateTable]:
        """The table of estimates for each level of Russia's incentive to attack that was run, the main one first."""
        own, *further = (violator for violator, *_ in typed_arms(self.core_runs, self.study.loss()))
        return {own: self.table} | {name: self._table(violator=name) for name in further}

    def panel(self, outcome: str | None = None) -> Panel:
        """Return outcomes as arrays of replications by design points, for your own paired analyses.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`. The default is the study's primary outcome.

        Returns
        -------
        analysis.estimation.panel.Panel
            Its ``treated`` and ``control`` map each outcome to its values under the framework and with
            monitoring only, adjusted for variance reduction.

        Raises
        ------
        RunFailed
            If so many runs failed that no replication is complete at every point.

        Examples
        --------
        >>> results.panel().treated["violence"].shape
        (20, 3)
        """
        name = self._outcome(outcome)
        runs = self.core_runs if name in self.outcomes else self.runs
        outcomes = tuple(dict.fromkeys((*self.outcomes, name)))
        if outcomes not in self._panels:
            self._panels[outcomes] = build_panel(runs, self.parameters, outcomes)
        panel = self._panels[outcomes]
        if not panel.size:
            raise RunFailed(
                f"{self.folder}: {self.failed} of {len(runs)} runs failed, so no replication is complete at every "
                "point and points cannot be compared; effects() has each point's own effect, and the rows of failed "
                "runs hold the error and the command that replays it"
            )
        return panel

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

    def _check_plottable(self) -> None:
        if not self.table.points:
            raise RunFailed(
                "there is nothing to plot, because every design point's runs failed; the column error of runs says why"
            )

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
        return (self._provenance.get("first_scenario") or {}).get("parameters") or {}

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

    def _outcome(self, outcome: str | None) -> str:
        if outcome is not None and outcome not in self.outcomes:
            outcome = outcome if outcome in self.runs.columns else column_of(outcome)
            refuse_quantity_as_outcome("outcome", outcome, self.runs.columns)
            allowed = outcomes_in(self.runs, self.parameters)
            if outcome not in allowed:
                raise BadInput("outcome", outcome, ", ".join(allowed), nearest=nearest(outcome, allowed))
        return self.outcomes[0] if outcome is None else outcome


def _stored_runs(stored: ResultsFolder, *more: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Read a folder's runs, and those of Ukraine alone, with the usual columns and `more`."""
    runs = stored.load(run_columns(stored.study, "scenario", *more), categories=True)
    return runs, stored.without_partners(*more)


def _pooled_runs(stored: ResultsFolder, *more: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Pool a sampled study's runs, and those of Ukraine alone, with the usual columns and `more`."""
    return pool_sample(stored, *more)[1:]
