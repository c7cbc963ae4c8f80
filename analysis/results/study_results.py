"""The results of a study: its answer, its estimates and its chart."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property, partial
from typing import TYPE_CHECKING

import pandas as pd

from analysis.answers.asking.named_case import Case, estimate_of, position
from analysis.answers.exhibit import Exhibit
from analysis.answers.ranking import Ranking
from analysis.answers.study_facts import CALIBRATED_SETS, TableLine
from analysis.answers.threshold_search import ThresholdSearch
from analysis.answers.tidy import factors, unpacked
from analysis.estimation.estimate_table import (
    UKRAINE_ALONE,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.vocabulary import (
    Selection,
)
from analysis.results.exports.chosen_columns import with_estimates
from analysis.results.range_results import RangeResults
from analysis.results.result import EstimateRow
from analysis.results.study_figures import StudyFigures
from analysis.results.threshold_answer import ThresholdAnswer
from analysis.results.usual_answer import RankingAnswer, UsualAnswer
from analysis.wording.limits import failure_notes
from environment.errors import BadInput, CeasefireError, RunFailed
from environment.support.plain_values import plain_arguments
from experiments.designs.sampling import within
from experiments.designs.study import as_run
from experiments.settings.plain_names import expanded
from experiments.storage.points import HEAD

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.results.typical import TypicalFailure
    from analysis.results.uncertainty import Uncertainty


class Results(StudyFigures):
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

    file_stem = "estimates"

    def _check_plottable(self) -> None:
        if not self.estimate_table.points:
            raise RunFailed(
                "there is nothing to plot, because every design point's runs failed; the column error of runs says why"
            )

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
