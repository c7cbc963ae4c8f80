"""The results of a study: its runs, answer, analyses and figures."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.named_case import Case, estimate_of, position
from analysis.answers.asking.replayed import Sources
from analysis.answers.exhibit import Exhibit
from analysis.answers.main_table import MainTable
from analysis.answers.ranking import Ranking
from analysis.answers.reproduction import Reproduction, recorded_parameters
from analysis.answers.study_facts import ASSUMPTION_SETS, CALIBRATED_SETS, TableLine
from analysis.answers.threshold_search import ThresholdSearch
from analysis.answers.tidy import factors, unpacked
from analysis.charts.picture import Picture as Picture
from analysis.estimation.chosen_quantity import undeclared_outcomes
from analysis.estimation.contrasts import CONTROL, KINDS, contrasts
from analysis.estimation.deterrence import as_improvements, effects_in, effects_on
from analysis.estimation.estimate_table import (
    CALIBRATED,
    FIXED,
    MONITORING_ONLY,
    UKRAINE_ALONE,
    EstimateTable,
)
from analysis.estimation.estimates import CONFIDENCE, Estimate
from analysis.estimation.event_counts import Count, Ratio
from analysis.estimation.event_kinds import EVENTS
from analysis.estimation.front import pareto_front
from analysis.estimation.heterogeneity import (
    HypothesisTest,
    effect_slopes,
    homogeneity_test,
    interactions,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates, outcome_of_column
from analysis.estimation.own_quantity import OwnQuantity, stored_outcomes
from analysis.estimation.panel import MOST_JOINT, Panel, build_panel, outcomes_in
from analysis.estimation.point_columns import with_parameters
from analysis.estimation.precision import precision_table
from analysis.estimation.quantities import ATTACKS, QUANTITIES, columns_needed
from analysis.estimation.quantity_names import NAMES
from analysis.estimation.reach import reach_table, response_curves
from analysis.estimation.residuals import has_residuals
from analysis.estimation.study_tables import (
    append_columns,
    differences_view,
    effect_columns,
    incentives_of,
)
from analysis.estimation.vocabulary import (
    Measure,
    Selection,
    vocabulary,
)
from analysis.formats.tables import caption_text
from analysis.results.experiment_results import ExperimentResults
from analysis.results.exports.chosen_columns import with_estimates
from analysis.results.question import Asked
from analysis.results.range_results import RangeResults
from analysis.results.result import EstimateRow
from analysis.results.study_survival import StudySurvival
from analysis.results.threshold_answer import ThresholdAnswer
from analysis.results.usual_answer import RankingAnswer, UsualAnswer
from analysis.storage.pooling import pool_sample
from analysis.storage.range_values import with_range_values
from analysis.storage.replays import Replays
from analysis.storage.results_folder import ResultsFolder, open_results, run_columns, tiers_of_partners
from analysis.wording.effect_words import effect_label
from analysis.wording.labels import (
    RELIABILITY,
    total_warning,
)
from analysis.wording.limits import failure_notes
from analysis.wording.notes import WHO_EARLIER
from environment.errors import BadInput, CeasefireError, RunFailed, nearest, notice
from environment.support.plain_values import plain_arguments
from environment.support.user_files import user_path
from experiments.designs.design import FULL
from experiments.designs.sampling import ASSUMPTIONS, within
from experiments.designs.study import Study, as_run
from experiments.settings.plain_names import expanded
from experiments.storage.finished_copy import announced_state
from experiments.storage.integrity import has_changes
from experiments.storage.old_formats import origin_of
from experiments.storage.points import HEAD
from experiments.uncertainty.parameter_sets import COLUMN as PARAMETER_SET
from experiments.versioning.identity import (
    version_provenance,
)

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.results.typical import TypicalFailure
    from analysis.results.uncertainty import Uncertainty

FIGURES = ("estimates", "endings", "survival", "hazards", "front")
"""The names that `Results.figure` accepts."""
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


class Results(ExperimentResults):
    """The results of a sweep or a comparison. Print the object for the short answer.

    `ceasefire.compare`, `ceasefire.sweep` and `ceasefire.load` return one. Everything is
    computed from the stored runs, so all tables and figures agree.

    An *effect* is the relative reduction in an outcome compared with monitoring only: 0.4 means 40% less. A *design
    point* is one combination of the swept values. Unless stated otherwise, ``low`` and ``high`` are the limits of a 95%
    Monte Carlo interval. They are NaN if there are too few runs.

    Parameters
    ----------
    folder : str or Path
        A folder written by ``ceasefire sweep`` or ``ceasefire compare``.

    Attributes
    ----------
    estimates : pandas.DataFrame
        Every estimate, one per row.
    runs : pandas.DataFrame
        Every stored column of the runs, without those of Ukraine alone. Start with `run_table` instead.
    basis : {"calibrated", "fixed"}
        Whether the runs drew calibrated parameter sets or used fixed parameters.
    study : Study
        The study as it was run.
    made_by : str
        Which model version made the runs, and whether this version reproduces them.

    Raises
    ------
    BadInput
        If the folder is not a results folder, or holds a sampled study other than ``all-assumptions``.
    FolderInUse
        If a sweep is writing into it.
    CeasefireError
        If the runs or the study are damaged, or the sweep has not ended. A changed table or figure is only noted on
        standard error.

    Examples
    --------
    Run a small sweep and open its folder. The examples of the methods below use these results.

    >>> import ceasefire
    >>> study = ceasefire.Study(parameters={"reliability": [0.0, 0.5, 1.0]}, runs=20, days=60)
    >>> _ = ceasefire.sweep(study, out="results/example", workers=1)
    >>> results = ceasefire.Results("results/example")
    >>> results.parameters, results.basis
    (('reliability',), 'calibrated')
    """

    study: Study
    file_stem = "estimates"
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

    def _check_plottable(self) -> None:
        if not self.estimate_table.points:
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

    @property
    def estimates(self) -> pd.DataFrame:
        """Every estimate of the study, one per row.

        Every quantity that the runs allow is listed. `estimate` says why another one is missing.

        ===================  ==========================================================================================
        ``framework``        The framework, or one of the baselines "monitoring only" and "Ukraine alone".
        swept parameters     One column each, named by its key.
        ``quantity``         Its key, such as ``holds`` (one-year survival, or survival to a shorter horizon), ``lasts``
                             (survival to the horizon), ``attacks`` (major attacks per year) or ``war`` (risk of direct
                             war per year). The reference on files lists all of them, with their units.
        ``baseline``         Empty for a level; otherwise the baseline that it is compared with.
        ``estimate``         The mean over all runs.
        ``p05``, ``p95``     The 90% interval over parameter sets; NaN at fixed parameters and with too few runs.
        ``mc_error``         The Monte Carlo standard error.
        ``basis``            "calibrated" or "fixed"; "all assumptions" for that study.
        ``low``, ``high``    The 95% Monte Carlo interval.
        ``runs``, ``days``   The number of replications, and the time that the estimate refers to.
        ``point``            The number of the design point.
        ===================  ==========================================================================================

        Examples
        --------
        >>> rows = results.estimates.query("quantity == 'holds' and baseline == 'Ukraine alone'")
        >>> rows[["framework", "reliability"]].iloc[-1].to_dict()
        {'framework': 'multi-tier', 'reliability': 1.0}
        """
        frame = self.estimate_table.frame.copy()
        return frame.assign(basis="all assumptions") if self._varies_all else frame

    def run_table(self, *quantities: str) -> pd.DataFrame:
        """Return the table of runs.csv: one row for each run, including Ukraine alone and monitoring only.

        Parameters
        ----------
        *quantities : str
            Further quantities whose totals per run are added. Those that the study names are always included.

        Returns
        -------
        pandas.DataFrame
            The ``case`` as the answer names it, the factors, the ``replication`` and ``parameter_set``, and the
            outcomes: ``lasted`` (1 or 0, to the horizon), ``days``, ``ending``, Russia's ``major_attacks`` and
            ``lesser_violations``, ``war_risk`` and ``cost``. The printed estimates use ``lasted_adjusted`` and
            ``major_attacks_adjusted``, which have less noise. A run that could not be completed has the ending
            "simulation error" and no outcomes.

        Examples
        --------
        >>> results.run_table()["case"].unique().tolist()
        ['monitoring only', 'Ukraine alone', '0%', '50%', '100%']
        """
        return self._reader.run_table(self.source, self.facts, quantities=quantities)

    @plain_arguments
    def estimate(
        self, quantity: str, point: Case = 0, baseline: str = "", *, versus: Case | None = None
    ) -> Estimate:
        """Return one estimate for a case, or raise an error that says why there is none.

        Parameters
        ----------
        quantity : str
            A name that `tidy` accepts, such as a key of the column ``quantity`` in `estimates`.
        point : str, dict or int, default 0
            The case: its label as the answer prints it, which may be a baseline's; the values of its factors; or
            its position, an integer counted from 0. A bare number is never the value of a setting.
        baseline : {"", "monitoring only", "Ukraine alone"}, default ""
            The baseline to compare with. The default gives what `tidy` lists.
        versus : str, dict or int, optional
            Another case, for the paired difference from it. A dictionary needs only the factors in which it differs
            from the first case. A relative change, such as "major_attacks_change", is then measured from this case.

        Returns
        -------
        analysis.estimation.estimates.Estimate
            Its ``value``, the 95% Monte Carlo interval (``low``, ``high``), the standard ``error`` and the 90%
            interval over parameter sets (``p05``, ``p95``).

        Raises
        ------
        BadInput
            If an argument is unknown, the runs do not allow the estimate, or the two cases have different periods.

        Examples
        --------
        >>> results.estimate("deep_strikes", "100%").runs
        20
        >>> results.estimate("survival", {"reliability": 1}, versus={"reliability": 0}).runs
        20
        """
        return estimate_of(self._cases._replace(origin=self._origin_note), quantity, point, baseline, versus)

    @cached_property
    def uncertainty(self) -> Uncertainty | None:
        """The spread over all assumptions, and where the partners do harm; None unless the study varied them all."""
        if not self._varies_all or not self.estimate_table.points:
            return None
        if UKRAINE_ALONE not in self.estimate_table.points[0].arms:
            return None
        from analysis.results.uncertainty import Uncertainty

        points = self.source.points().set_index("point")
        first_parameter_column = len(HEAD) - 1  # one of the leading columns has become the index
        parameters = points.iloc[:, first_parameter_column:]
        fixed_keys = (*self.study.settings, *expanded(self.study.settings))
        varied_keys = [key for key in parameters if not within(str(key), fixed_keys)]
        scenario = self._provenance.get("first_scenario") or {}
        framework = scenario.get("framework") or {}
        half_life_days = float(framework.get("deployment.half_life_days", 0.0))
        return Uncertainty(
            self.facts,
            parameters[varied_keys],
            half_life_days,
            origin=self._origin_note,
            source=self._stored,
        )

    @cached_property
    def _cases(self) -> Experiment:
        return Experiment.of(self.facts)

    def _experiment(self) -> Experiment:
        notes = [self.what_if_note] if self.what_if_note else []
        return self._cases._replace(notes=notes, reproduction=self.reproduction, origin=self._origin_note)

    def _sources(self) -> Sources:
        return {self.estimate_table: self._replays}

    def usual_answer(self) -> Exhibit:
        """Return the answer about the threshold or, without a target, about the usual quantity."""
        if not self.estimate_table.points:
            warning = "Too few runs were completed for an answer."
            exhibit = Exhibit(question=self.study.question, results=[], warnings=[warning])
            return exhibit.with_notes(failure_notes(self.failed))
        writer = self.uncertainty or self._usual
        return writer.answer().with_notes([self.what_if_note])

    @cached_property
    def _usual(self) -> UsualAnswer | ThresholdAnswer:
        """The writer of the answer about survival."""
        facts = self.facts
        if isinstance(facts, ThresholdSearch):
            return ThresholdAnswer(self._experiment(), facts)
        if isinstance(facts, Ranking):
            return RankingAnswer(self._experiment(), facts)
        return UsualAnswer(self._experiment(), facts, self._reader.usual_quantity)

    def further_tables(self) -> str:
        """Return the text tables with which ``--all`` begins."""
        return "\n\n".join(self._reader.further_tables(self.facts, self.core_runs))

    def finding(self) -> str:
        """Return the first line of the result on survival, which is also the title of the usual chart."""
        return self._usual.finding()

    @plain_arguments
    def what_matters(
        self, quantity: str = "survival", point: int | None = None, *, question: str | None = None
    ) -> RangeResults:
        """Rank the settings that were given as ranges (`ceasefire.between`), without further runs.

        Parameters
        ----------
        quantity : str, default "survival"
            The quantity whose change between the ends of each range is estimated, as `tidy` names it.
        point : int, optional
            The framework or design point, counted from 0. The default is the first or, in a sweep of one number, the
            one that the answer describes.
        question : str, optional
            Your own title for the answer.

        Returns
        -------
        RangeResults
            It prints which range matters most, or that the runs cannot tell, and has ``summary`` and ``plot``.

        Raises
        ------
        BadInput
            If the study has no range, or the quantity or point is unknown.

        Examples
        --------
        >>> import ceasefire
        >>> mine = ceasefire.compare(reliability=ceasefire.between(0.15, 0.6), runs=8, days=30, workers=1)
        >>> mine.what_matters().answer().warnings
        ['At least 400 runs are needed to tell which range matters.']
        """
        # Pass the folder lazily, because reading `source` raises an error if the runs are not stored.
        get_source = partial(getattr, self, "source")
        return RangeResults(self.facts, quantity, point, source=get_source).titled(question)

    def summary(self) -> pd.DataFrame:
        """Return the main table: survival with its interval, the partners' contribution and the risk of direct war.

        Returns
        -------
        pandas.DataFrame
            One row per baseline and design point, with values as shares: ``survival``, its 90% interval
            (``p05``, ``p95``; ``low`` and ``high`` at fixed parameters), ``contribution`` (survival minus
            survival with Ukraine alone) and ``war`` (risk of direct war per year). A ranking, such as the study
            ``levers``, has no baselines. It adds the ``change`` in survival from the first case (``change_low``,
            ``change_high``), whether that is ``clear`` of Monte Carlo noise, and the yearly ``cost`` of responses.

            A chosen ``quantity`` adds a column of its name, with its 90% interval (``NAME_p05``, ``NAME_p95``) and its
            Monte Carlo interval (``NAME_low``, ``NAME_high``). In a study of all assumptions, it adds a row.

            A study with a target (`ceasefire.threshold`) has one row instead: the threshold's ``estimate``, its 95%
            Monte Carlo interval (``low``, ``high``; infinite beyond the range searched), and whether the target is
            ``met`` "above" or "below" it. The estimate is NaN if the ``status`` is not "reached" but "always met",
            "never met", "crossed twice", "unclear" or "too few runs".

        Examples
        --------
        >>> results.summary().index.tolist()
        ['monitoring only', 'Ukraine alone', 0.0, 0.5, 1.0]
        >>> results.summary().columns.tolist()
        ['survival', 'p05', 'p95', 'contribution', 'war']
        """
        writer = self.uncertainty or self.facts
        table = writer.summary()
        if not self.quantity_answer or isinstance(self.facts, ThresholdSearch):
            return table
        for name, selection in self.quantity_answer.selection.items():
            if not self.uncertainty:
                estimates = [self._summary_estimate(selection, line) for line in self.facts.summary_lines]
                table = with_estimates(table, {name: estimates})
            elif name not in table.index:
                estimate = selection.estimate(self.estimate_table, point=0)
                table.loc[name] = pd.Series(estimate.exported.as_row()).rename({"estimate": "mean"})
        return table

    def _summary_estimate(self, selection: Selection, line: TableLine) -> Estimate:
        """Return a quantity in a row of the summary. The row of a baseline has only that baseline's levels."""
        if line.arm:
            selects_other_arm = selection.arm not in ("", line.arm)
            if selection.baseline or selects_other_arm:
                return Estimate()
            selection = selection._replace(arm=line.arm)
        return selection.estimate(self.estimate_table, line.point)

    @property
    def has_bounds(self) -> bool:  # type: ignore[override]
        """Whether the tidy table has ``low`` and ``high``, which a threshold needs for its asymmetric interval."""
        return self.study.target is not None

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the usual quantities of every design point."""
        return self.selected()

    def selected(self, *quantities: str) -> Iterator[EstimateRow]:
        """Yield the rows of `tidy`. A study with a target begins with the quantity ``threshold``."""
        factors_by_point = factors(self.study, self.estimate_table)
        baseline_comparisons = {}
        facts = self.facts
        if isinstance(facts, ThresholdSearch):
            quantities = unpacked(quantities)
            if self.study.baseline and not quantities:
                with suppress(BadInput):  # the answer says why the runs allow no estimate
                    baseline_comparisons = self._paper_answer.selection
            if not quantities or "threshold" in quantities:
                # The threshold belongs to no single value of the setting that was searched.
                threshold_factors = factors_by_point[0] | {facts.setting: None}
                yield EstimateRow(threshold_factors, "threshold", facts.threshold.estimate)
            if quantities == ("threshold",):
                return
            quantities = tuple(name for name in quantities if name != "threshold")
            if not quantities:
                quantities = (*facts.selections(), facts.quantity)
        selections_by_name = facts.selections(quantities)
        if self.quantity_answer and not quantities:
            selections_by_name |= self.quantity_answer.selection
        selections_by_name |= baseline_comparisons
        for point, factor_values in factors_by_point.items():
            for name, selection in selections_by_name.items():
                yield EstimateRow(factor_values, name, selection.estimate(self.estimate_table, point))

    def _usual_plot(self, ax: Axes | None) -> Axes:
        from analysis.results.plots.threshold_chart import plot_threshold  # printing needs no Matplotlib

        self._check_plottable()
        if self.uncertainty:
            return self.uncertainty.plot(ax)
        if isinstance(self._usual, ThresholdAnswer):
            return plot_threshold(self._usual.search, ax)
        return self._usual.plot(ax)

    def plot_survival(self, ax: Axes | None = None, *, plain: bool = False) -> ChartAxes:
        """Plot survival over time, with a curve for each line of the main table and its risk of direct war.

        Vertical lines mark withdrawals, scheduled changes, a late signature and the end of the guarantee's term.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.
        plain : bool, default False
            Whether to leave out the headline, the notes and the risks. A new figure is then 3.4 inches wide.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.

        Examples
        --------
        >>> results.plot_survival().get_xlabel()
        'Days since the cease-fire took effect'
        """
        from analysis.results.plots.survival_chart import plot_over_time

        self.study.declaration.check("survival")
        self._check_plottable()
        with self._illustrating_usual_answer():
            return plot_over_time(self.facts, "" if plain else self.finding(), ax)

    @plain_arguments
    def typical(self, kind: str = "failure", point: int | None = None) -> TypicalFailure:
        """Replay a stored run that has the commonest kind of early ending, and the median duration of that kind.

        Parameters
        ----------
        kind : {"failure"}, default "failure"
            What the run is to be typical of.
        point : int, optional
            The framework or design point, counted from 0. The default is the first or, in a sweep of one number, the
            one nearest its default.

        Returns
        -------
        TypicalFailure
            It prints how common that ending is, and the story that ``ceasefire run`` tells.

        Raises
        ------
        BadInput
            If the kind or the point is unknown.
        CeasefireError
            If no cease-fire failed, or the run cannot be replayed.

        Examples
        --------
        >>> import ceasefire
        >>> doomed = ceasefire.compare(bad_faith=1, runs=8, days=30, workers=1)
        >>> doomed.typical("failure").summary().index[0]
        'a renunciation by Russia'
        """
        self.study.declaration.check("survival")
        if kind != "failure":
            raise BadInput("kind", kind, '"failure"')
        if point is None:
            # On a numeric axis, take the point that the answer describes.
            point = self.facts.described_point if self.facts.axis else 0
        point = position("point", point)
        if point not in self.estimate_table.points:
            raise BadInput(
                "point", point, f"a design point with completed runs, from 0 to {self.study.size() - 1}"
            )
        study = as_run(self.study, self._provenance)
        if study is None:
            raise CeasefireError(f"the typical failure cannot be replayed. {self.made_by}")
        if self.facts.sets != CALIBRATED_SETS:
            raise CeasefireError(
                "the typical failure cannot be replayed from a sampled study; use ceasefire.compare"
            )
        from analysis.results.typical import TypicalFailure  # loads the engine

        return TypicalFailure(self.facts, point, self._reproduction, study)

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
    def primary(self) -> pd.DataFrame:
        """The effects on the primary outcome, one row per design point."""
        return effects_in(self.estimate_table, self.core_runs, self.outcomes[:1])

    def effects(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate the relative reduction in each outcome compared with monitoring only.

        All arms use the same random numbers, so the estimates are paired. A quantity that is already a comparison with
        a baseline, such as "contribution", is its own effect.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            A quantity as for `about`, such as "survival" or "incursions" (per year in force). Any other numeric column
            of `runs`, such as ``violations_4``, stands for its mean per run.
            The default is all of the study's outcomes.

        Returns
        -------
        pandas.DataFrame
            One row per outcome and design point. ``effect`` is 1 minus the ratio of the means, with ``low`` and
            ``high``, and ``effect_label`` says so in words.
            ``general``, ``immediate`` and ``denial`` are its parts if the sweep used ``split``.
            ``direct_war_risk`` is the added risk of direct war. Three columns are signed so that positive is
            always better: ``improvement`` (framework against monitoring only), ``partners`` (framework against
            Ukraine alone) and ``ukraine_acts`` (Ukraine alone against monitoring only). If neither direction is better,
            as for an outcome of your own agent, ``improvement`` is NaN and the other two are reductions.

        Raises
        ------
        BadInput
            If the runs have no such outcome.

        Examples
        --------
        Any quantity can be analysed without new runs.

        >>> effects = results.effects("days_survived").set_index("reliability")
        >>> effects.loc[0.5, ["outcome", "runs"]].to_dict()
        {'outcome': 'days_survived', 'runs': 20}

        Longer survival is a negative reduction, so read ``improvement`` for this outcome.

        >>> effects.loc[0.5, "effect_label"]
        'relative reduction in days survived (negative is an increase, which is better)'
        >>> bool((effects["improvement"] == -effects["effect"]).all())
        True
        """
        asked = [*map(outcome_of_column, self.outcomes)] if outcome is None else [outcome]
        outcomes = {each.outcome: each for each in map(self.outcome_estimates, asked)}
        runs, _ = self._runs_with(*(name for each in outcomes.values() for name in each.quantity.columns))
        table = effects_on(outcomes, runs)
        neutral = [name for name, each in outcomes.items() if not self._has_direction(each)]
        more = effect_columns(table, outcomes, neutral)
        labels = table["outcome"].map({name: effect_label(each) for name, each in outcomes.items()})
        return append_columns(with_parameters(table, self.study), more).assign(effect_label=labels)

    def differences(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate the differences between design points.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is one-year survival, major attacks and the risk of direct war.

        Returns
        -------
        pandas.DataFrame
            One row per pair of points and quantity. ``difference`` is ``first`` minus ``second``, with
            ``difference_low`` and ``difference_high``. ``likely_low`` and ``likely_high`` are its 90% interval
            over parameter sets. With more than 12 points, only consecutive ones are compared.
            Levels over different periods, such as survival to different horizons, have no difference.

        Examples
        --------
        >>> results.differences()[["first", "second", "quantity"]].iloc[0].tolist()
        ['0', '0.5', 'holds']
        """
        asked = self._reader.compared_quantities if outcome is None else [outcome]
        outcomes = [OutcomeEstimates(*self._table_for(each), set_intervals=True) for each in asked]
        return with_parameters(differences_view(outcomes, self.study), self.study)

    def contrasts(self, kind: str = CONTROL, outcome: Asked | None = None) -> pd.DataFrame:
        """Test the effects, or their differences, with corrections for multiple comparisons.

        Parameters
        ----------
        kind : {"observe-only", "pairs"}, default "observe-only"
            Whether to compare each design point with monitoring only or with the other points.
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per comparison: ``difference``, ``ratio`` and ``effect``, each with ``_low`` and ``_high``;
            ``effect_label``, which says that the effect is a reduction;
            a simultaneous interval (``all_low``, ``all_high``); and p-values that are uncorrected (``p``) or
            corrected by Holm (``p_holm``), Benjamini-Hochberg (``p_bh``) and Westfall-Young (``p_all``).

        Raises
        ------
        BadInput
            If `kind` or `outcome` is unknown.

        Examples
        --------
        >>> results.contrasts("pairs")[["first", "second"]].iloc[0].tolist()
        ['0', '0.5']
        """
        if kind not in KINDS:
            raise BadInput("kind", kind, " or ".join(KINDS), nearest=nearest(kind, KINDS))
        panel, estimates = self._panel(outcome)
        return with_parameters(contrasts(panel, estimates, kind), self.study).assign(
            effect_label=effect_label(estimates)
        )

    def homogeneity_test(self, outcome: Asked | None = None) -> HypothesisTest:
        """Test whether the effect is equal at all design points.

        This is a permutation test, or a Wald test above 2,000 independent units.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        analysis.estimation.heterogeneity.HypothesisTest
            The ``null`` hypothesis in words, the Wald ``statistic``, its number of ``restrictions`` and the
            p-value ``p``, which is NaN with too few runs.

        Raises
        ------
        BadInput
            If there are more than 500 design points, or the outcome covers different periods at them.

        Examples
        --------
        >>> results.homogeneity_test().null
        'the effect on violence is the same at all 3 points'
        """
        panel, estimates = self._panel(outcome)
        return homogeneity_test(panel, estimates.outcome)

    def slopes(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Regress the effect (a relative reduction) on each swept numeric parameter, holding the others fixed.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per ``parameter``: the ``slope`` per unit with ``low`` and ``high``, and p-values for the
            hypotheses that the effect is constant (``p_same``) and that it is linear (``p_line``).
            A parameter that changes the period of an outcome such as survival has no row.

        Raises
        ------
        BadInput
            If there are more than 500 design points.

        Examples
        --------
        >>> results.slopes()["parameter"].tolist()
        ['reliability']
        """
        panel, _ = self._panel(outcome)
        slopes = effect_slopes(panel)
        return slopes[slopes["parameter"].isin(self.study.scales())].reset_index(drop=True)

    def interactions(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate interactions between swept parameters as differences in differences of the effect.

        The effect is a relative reduction, also for an outcome such as survival.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per pair of parameters and cell of their grid: ``interaction``, ``low``, ``high``, ``p``,
            ``p_holm`` and ``p_bh``. Empty if only one parameter was swept.

        Examples
        --------
        >>> len(results.interactions())  # one parameter has nothing to interact with
        0
        """
        return interactions(*self._panel(outcome))

    @plain_arguments
    def reach(self, target: float = 0.5, outcome: Asked | None = None) -> pd.DataFrame:
        """Find the value of each swept numeric parameter at which an outcome improves by a target share.

        The value is interpolated linearly between design points, and its interval comes from a bootstrap.

        Parameters
        ----------
        target : float, default 0.5
            The improvement over monitoring only, above 0 and at most 1.
        outcome : str, Count or OwnQuantity, optional
            As for `effects`, but no comparison with a baseline, for which `ceasefire.threshold` solves.
            The default is both major attacks and the primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per parameter, outcome and incentive to attack. ``status`` is "reached", "everywhere",
            "nowhere", "zero baseline" or "too few runs". If it is "reached", ``value``, ``low`` and ``high`` give the
            threshold.

        Raises
        ------
        BadInput
            If `target` is out of range or the runs have no such outcome.

        Examples
        --------
        >>> results.reach(0.3, "violence").loc[0, ["outcome", "parameter", "target"]].to_dict()
        {'outcome': 'violence', 'parameter': 'reliability', 'target': 0.3}
        """
        if not (isinstance(target, int | float) and 0 < target <= 1):
            raise BadInput("target", target, "a share above 0 and up to 1")
        estimates = self.outcome_estimates(outcome)
        if estimates.is_comparison:
            call = f'ceasefire.threshold(SETTING, quantity="{estimates.outcome}", at_least=...)'
            raise BadInput("outcome", outcome, f"a level, such as survival; for a comparison, use {call}")
        outcomes = [self.outcome_estimates(ATTACKS), estimates] if outcome is None else [estimates]
        main, *further = self.tables
        by_incentive = {main: outcomes}
        for incentive in () if estimates.is_replayed else further:
            by_incentive[incentive] = [
                OutcomeEstimates(*self._table_for(each.outcome, incentive)) for each in outcomes
            ]
        scales = [key for key in self.parameters if key in self.study.scales()]
        return reach_table(response_curves(by_incentive, scales), target)

    @plain_arguments
    def precision(self, width: float = 0.05, outcome: Asked | None = None) -> pd.DataFrame:
        """Estimate how many runs each design point needs for a given precision.

        Parameters
        ----------
        width : float, default 0.05
            The desired full width of the effect's 95% Monte Carlo interval.
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per design point: the current ``width``, the runs ``needed`` (with ``needed_low`` and
            ``needed_high``) and the smallest difference from the next point that is ``detectable`` now.

        Examples
        --------
        >>> rough, fine = (results.precision(width)["needed"].max() for width in (0.1, 0.001))
        >>> bool(fine > rough)
        True
        """
        return with_parameters(precision_table(*self._panel(outcome), width), self.study)

    def front(self, outcome: Asked | None = None) -> pd.DataFrame:
        """Find the Pareto front of the effect and the added risk of direct war.

        Parameters
        ----------
        outcome : str, Count or OwnQuantity, optional
            As for `effects`. The default is the study's primary outcome.

        Returns
        -------
        pandas.DataFrame
            One row per design point: ``effect`` and ``risk`` with intervals, whether it is ``on_front``, the
            bootstrap ``chance`` of that, and the points that clearly dominate it (``beaten_by``). The effect is a
            reduction, as ``effect_label`` says, so a lower one is better for an outcome such as survival.
            An outcome of your own agent has no better direction; the front is that of its reduction.

        Raises
        ------
        BadInput
            If there are more than 500 design points, or they have different periods.

        Examples
        --------
        >>> results.front()["on_front"].any().item()
        True
        """
        panel, estimates = self._panel(outcome)
        return with_parameters(pareto_front(panel, estimates), self.study).assign(
            effect_label=effect_label(estimates)
        )

    def outcome_estimates(self, outcome: Asked | None = None) -> OutcomeEstimates:
        """Return the estimates behind `effects` for one outcome, by default the primary one."""
        self.study.declaration.check("effects")
        if outcome is None:
            outcome = outcome_of_column(self.outcomes[0])
        if not isinstance(outcome, str):
            return OutcomeEstimates(*self._table_for(outcome))
        if outcome not in self._outcomes:
            self._outcomes[outcome] = OutcomeEstimates(*self._table_for(outcome))
        return self._outcomes[outcome]

    def _table_for(self, outcome: Asked, incentive: str = "") -> tuple[EstimateTable, str]:
        """Return a table whose runs have what an outcome needs, and the outcome's name; or raise `BadInput`."""
        table = self.tables[incentive] if incentive else self.estimate_table
        outcome = self._reader.checked_quantity(outcome)
        if isinstance(outcome, Count | Ratio | OwnQuantity):
            return self._replayed_table(outcome)
        if not isinstance(outcome, str):
            raise BadInput("outcome", outcome, "a single quantity, or a column of the runs")
        if outcome in vocabulary():
            if table.points and not incentive and Measure.of(table, outcome).selection.arm == MONITORING_ONLY:
                raise BadInput(
                    "outcome", outcome, "a quantity of a framework; effects are relative to monitoring only"
                )
            return table, outcome
        if outcome in (*self.outcomes, *table.defined) or outcome in outcomes_in(
            self.core_runs, self.parameters
        ):
            return table, outcome
        columns = outcomes_in(self.runs, self.parameters)
        if outcome in columns:
            runs, without_partners = self._runs_with(outcome)
            return self._table(without_partners, incentive, runs), outcome
        if outcome in EVENTS:
            return self._replayed_table(outcome)
        names = [*dict.fromkeys([*NAMES.values(), *columns])]
        allowed = (
            "a quantity that `ceasefire list` shows, or a numeric column of the runs such as days_survived"
        )
        raise BadInput("outcome", outcome, allowed, nearest=nearest(outcome, names))

    def _replayed_table(self, outcome: Asked) -> tuple[EstimateTable, str]:
        factorial = self.about(outcome).factorial
        cell, *_ = factorial.layout.cells.values()
        return cell.table, factorial.measure.name

    def _runs_with(self, *columns: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
        """Return the runs and those of Ukraine alone, with these columns if they are stored."""
        if self._reread and not {*columns} <= {*self.core_runs}:
            return self._reread(*columns)
        return self.core_runs, self.without_partners

    def _has_direction(self, estimates: OutcomeEstimates) -> bool:
        """Return whether more or less of an outcome is better."""
        if estimates.column:
            return estimates.column not in self.reported_outcomes
        return estimates.measure.better is not None

    def _panel(self, outcome: Asked | None = None) -> tuple[Panel, OutcomeEstimates]:
        """Return an outcome's paired runs and its estimates; raise `RunFailed` if no replication is complete."""
        estimates = self.outcome_estimates(outcome)
        if (
            len(self.estimate_table.points)
            == self.core_runs.loc[self.core_runs["arm"] == FULL, "point"].nunique()
        ):
            panel = build_panel(estimates)
            if panel.size:
                return panel, estimates
        raise RunFailed(
            f"{self.folder}: {self.failed} of {len(self.core_runs)} runs failed, so no replication is complete at "
            "every point and points cannot be compared; effects() has each point's own effect, and the rows of "
            "failed runs hold the error and the command that replays it"
        )

    def survival(self) -> pd.DataFrame:
        """Summarise how long cease-fires last in each arm, and how they end.

        Returns
        -------
        pandas.DataFrame
            One row per arm: the shares ``alive``, ``collapse``, ``abrogation`` and ``direct_war`` at the
            horizon, restricted mean survival (``days``), median survival (``half``) and the Weibull ``shape``,
            each with ``_low`` and ``_high``. The shares are rows of `estimates`, and add up to 1 only within Monte
            Carlo error.

        Examples
        --------
        >>> results.survival()["arm"].iloc[0]
        'comparison: observe-only'
        """
        return with_parameters(self._survival.summary(), self.study)

    def incidence(self) -> pd.DataFrame:
        """Estimate the cumulative incidence of collapse, abrogation and direct war over time.

        Returns
        -------
        pandas.DataFrame
            One row per ``arm``, ``ending`` and time in ``days``, with ``share``, ``low`` and ``high``.

        Examples
        --------
        >>> sorted(results.incidence()["ending"].unique())
        ['abrogation', 'collapse', 'direct_war']
        """
        return with_parameters(self._survival.incidence(), self.study)

    def hazards(self) -> pd.DataFrame:
        """Estimate hazard ratios against monitoring only by Cox regression with clustered errors.

        Returns
        -------
        pandas.DataFrame
            One row per ``arm``, ``cause`` of ending and ``kind`` (cause-specific or subdistribution): ``ratio``,
            ``low``, ``high``, ``p``, and the p-value of a test of proportional hazards (``p_proportional``).

        Examples
        --------
        >>> results.hazards()["reference"].iloc[0]
        'comparison: observe-only'
        """
        return with_parameters(self._survival.hazards, self.study)

    @cached_property
    def _survival(self) -> StudySurvival:
        self.study.declaration.check("survival")
        panel, _ = self._panel()
        return StudySurvival(self.study, self.core_runs, self.estimate_table, panel)

    def figure(self, name: str, outcome: str | None = None) -> Picture:
        """Render one of the study's figures as SVG, PNG and PDF.

        Parameters
        ----------
        name : {"estimates", "endings", "survival", "hazards", "front"}
            The figure to render.
        outcome : str, optional
            The outcome of the figure "front", as for `effects`. The default is the study's primary outcome.

        Returns
        -------
        analysis.charts.picture.Picture
            A notebook displays it, and ``save(folder)`` writes its files. It has no files if there are too many
            arms to plot, nor has the front of cases with different periods.

        Raises
        ------
        BadInput
            If there is no figure of that name.

        Examples
        --------
        >>> results.figure("front")
        Picture(front.svg, front.png, front.pdf)
        """
        if name not in FIGURES:
            raise BadInput("figure", name, ", ".join(FIGURES), nearest=nearest(name, FIGURES))
        if name == "estimates":
            return Picture(self.figure_files())
        if name == "front":
            points = self.estimate_table.points.values()
            has_front = len(points) <= MOST_JOINT and len({point.days for point in points}) < 2
            return Picture(self._draw_front(outcome) if has_front else {})
        return Picture(self._survival.figure(name, self._effects_caption(self.outcome_estimates())))

    def _draw_front(self, outcome: str | None) -> dict[str, bytes]:
        from analysis.charts.front import draw_front

        estimates = self.outcome_estimates(outcome)
        table = as_improvements(self.front(outcome).assign(outcome=estimates.outcome))
        caption = self._effects_caption(estimates)
        if not self._has_direction(estimates):
            caption += " This outcome has no better direction; the figure assumes that less of it is wanted."
        if not self.parameters or list(self.parameters) == ["framework"]:
            return draw_front(table, caption, ", ".join(self.parameters), self.study)
        return draw_front(
            table.assign(label=self._survival.titles), self._survival.factors_note + caption, "design point"
        )

    def _effects_caption(self, estimates: OutcomeEstimates, latex: bool = False) -> str:
        panel, _ = self._panel(estimates.outcome)
        description = (
            f"{self.study.title}. {panel.size} runs per point {self.facts.basis_words}, "
            f"{CONFIDENCE:.0%} Monte Carlo intervals, seed {self.study.seed}; outcome: {estimates.outcome}."
        )
        with self._illustrating_usual_answer():
            return caption_text([description, total_warning(estimates.column)], latex)

    def caption(self, outcome: str | None = None, *, paired: bool = False, latex: bool = False) -> str:
        """Return the caption of ``plot(plain=True)`` or, for an outcome, of a figure of its effects.

        Parameters
        ----------
        outcome : str, optional
            As for `effects`.
        paired : bool, default False
            Whether the plot shows differences.
        latex : bool, default False
            Whether to escape the text for LaTeX, where a per cent sign would begin a comment.

        Returns
        -------
        str
            What is plotted, the number of runs, the kind of interval, the seed and any caveats.

        Examples
        --------
        >>> results.caption().split(". ")[0]
        "Simulated 60-day survival under the plan, by partners' reliability"
        """
        if outcome is None:
            return super().caption(paired=paired, latex=latex)
        return self._effects_caption(self.outcome_estimates(outcome), latex)


def _stored_runs(stored: ResultsFolder, *more: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Read a folder's runs, and those of Ukraine alone, with the usual columns and `more`."""
    runs = stored.load(run_columns(stored.study, "scenario", *more), categories=True)
    return runs, stored.without_partners(*more)


def _pooled_runs(stored: ResultsFolder, *more: str) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Pool a sampled study's runs, and those of Ukraine alone, with the usual columns and `more`."""
    return pool_sample(stored, *more)[1:]
