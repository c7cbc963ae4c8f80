"""The results of a study: its answer, estimates and figures. Further analyses are inherited from ``study/``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Sources
from analysis.answers.exhibit import Exhibit
from analysis.answers.main_table import MainTable
from analysis.answers.ranking import Ranking
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_facts import ASSUMPTION_SETS, CALIBRATED_SETS, TableLine
from analysis.answers.threshold_search import ThresholdSearch
from analysis.answers.tidy import factors, selections, unpacked
from analysis.answers.totals import explain_total
from analysis.charts.picture import Picture as Picture
from analysis.estimation.deterrence import as_improvements
from analysis.estimation.estimate_table import CHANGES, FIRST_CASE, UKRAINE_ALONE
from analysis.estimation.estimates import CONFIDENCE, Estimate
from analysis.estimation.panel import MOST_JOINT
from analysis.estimation.quantities import RELATIVE_QUANTITIES
from analysis.estimation.survival.curves import (
    incidence_by_arm,
    survival_by_arm,
)
from analysis.estimation.vocabulary import Selection, look_up, vocabulary
from analysis.formats.tables import caption_text
from analysis.results.experiment_results import ExperimentResults
from analysis.results.exports.chosen_columns import with_estimates
from analysis.results.exports.run_table import run_table
from analysis.results.range_results import RangeResults
from analysis.results.result import EstimateRow
from analysis.results.study.effects import EffectAnalyses
from analysis.results.study.survival import SurvivalAnalyses
from analysis.results.threshold_answer import ThresholdAnswer
from analysis.results.usual_answer import RankingAnswer, UsualAnswer
from analysis.storage.results_folder import open_results
from analysis.wording.limits import failure_notes
from analysis.wording.notes import NO_FORECAST
from environment.errors import BadInput, CeasefireError, nearest, notice
from environment.support.plain_values import plain_arguments, whole_number
from environment.support.user_files import user_path
from experiments.designs.sampling import ASSUMPTIONS, within
from experiments.designs.study import as_run, baseline_named
from experiments.settings.plain_names import expanded
from experiments.storage.integrity import has_changes
from experiments.storage.points import HEAD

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


class Results(EffectAnalyses, SurvivalAnalyses, ExperimentResults):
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
        If the folder is not a results folder, or holds talks or a sampled study other than ``all-assumptions``.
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
    what_if_note = ""
    """A sentence that says that the opened folder also holds a what-if; empty if it holds none."""

    def __init__(self, folder: str | Path) -> None:
        stored = open_results(user_path(folder, "folder"), runs_alone=True)
        if stored.study.kind != "ceasefire":
            raise BadInput(
                "folder", str(folder), "a sweep of cease-fires, not of talks; ceasefire.load opens both"
            )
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
        frame = self.table.frame.copy()
        return frame.assign(basis="all assumptions") if self._varies_all else frame

    def run_table(self) -> pd.DataFrame:
        """Return the table of runs.csv: one row for each run, including Ukraine alone and monitoring only.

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
        return run_table(self.source, self.wording)

    @plain_arguments
    def estimate(
        self, quantity: str, point: int = 0, baseline: str = "", *, versus: int | None = None
    ) -> Estimate:
        """Return one estimate for a design point, or raise an error that says why there is none.

        Parameters
        ----------
        quantity : str
            A name that `tidy` accepts, such as a key of the column ``quantity`` in `estimates`.
        point : int, default 0
            The number of the design point, counted from 0.
        baseline : {"", "monitoring only", "Ukraine alone"}, default ""
            The baseline to compare with. The default gives what `tidy` lists.
        versus : int, optional
            Another design point, for the paired difference from it. A relative change, such as "attacks-change", is
            then measured from that point.

        Returns
        -------
        analysis.estimation.estimates.Estimate
            Its ``value``, the 95% Monte Carlo interval (``low``, ``high``), the standard ``error`` and the 90%
            interval over parameter sets (``p05``, ``p95``).

        Raises
        ------
        BadInput
            If an argument is unknown, or the runs do not allow the estimate.

        Examples
        --------
        >>> results.estimate("strikes", point=2).runs
        20
        """
        points = {"point": point}
        if versus is not None:
            points["versus"] = versus
        for argument, number in points.items():
            if whole_number(argument, number) not in range(self.study.size()):
                raise BadInput(argument, number, f"0 to {self.study.size() - 1}")
        valid_names = vocabulary(
            self.table.survival, self.table.own_outcomes, ranked=bool(self.study.figure.ranking)
        )
        key, usual_baseline, arm = look_up(quantity, valid_names)
        if baseline != FIRST_CASE:
            baseline = baseline_named(baseline)
        if versus is not None and key in CHANGES and not baseline:
            required_key = CHANGES[key]  # a relative change between two points needs the level at each
        else:
            required_key = key
            baseline = baseline or usual_baseline
        is_relative = required_key in RELATIVE_QUANTITIES or baseline == FIRST_CASE
        if versus is not None and is_relative:
            raise BadInput("versus", versus, f"none, because {quantity} is already relative to {baseline}")
        for number in points.values():
            if reason := self.table.why_unknown(required_key, number, baseline, arm):
                origin = f". {self._origin_note}" if self._origin_note else ""
                raise BadInput("quantity", quantity, f"a quantity that these runs allow; {reason}{origin}")
        if versus is None:
            return self.table.row(key, point, baseline, arm)
        return self.table.between(key, point, versus, baseline, arm)

    @cached_property
    def uncertainty(self) -> Uncertainty | None:
        """The spread over all assumptions, and where the partners do harm; None unless the study varied them all."""
        if not self._varies_all or not self.table.points:
            return None
        if UKRAINE_ALONE not in self.table.points[0].arms:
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
            self.wording,
            parameters[varied_keys],
            half_life_days,
            origin=self._origin_note,
            source=self._stored,
        )

    def _experiment(self) -> Experiment:
        notes = [self.what_if_note] if self.what_if_note else []
        return Experiment.of(self.wording)._replace(
            notes=notes, reproduction=self.reproduction, origin=self._origin_note
        )

    def _sources(self) -> Sources:
        return {self.table: self._replays}

    def usual_answer(self) -> Exhibit:
        """Return the answer about survival."""
        if not self.table.points:
            warning = "Too few runs were completed for an answer."
            exhibit = Exhibit(question=self.study.question, results=[], warnings=[warning])
            return exhibit.with_notes(failure_notes(self.failed))
        writer = self.uncertainty or self._usual
        return writer.answer().with_notes([self.what_if_note])

    @cached_property
    def _usual(self) -> UsualAnswer | ThresholdAnswer:
        """The writer of the answer about survival."""
        facts = self.wording
        if isinstance(facts, ThresholdSearch):
            return ThresholdAnswer(self._experiment(), facts)
        if isinstance(facts, Ranking):
            return RankingAnswer(self._experiment(), facts)
        return UsualAnswer(self._experiment(), facts)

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
        return RangeResults(self.wording, quantity, point, source=get_source).titled(question)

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
        writer = self.uncertainty or self.wording
        table = writer.summary()
        if not self.chosen or isinstance(self.wording, ThresholdSearch):
            return table
        for name, selection in self.chosen.selection.items():
            if not self.uncertainty:
                estimates = [self._summary_estimate(selection, line) for line in self.wording.summary_lines]
                table = with_estimates(table, {name: estimates})
            elif name not in table.index:
                estimate = selection.estimate(self.table, point=0)
                table.loc[name] = pd.Series(estimate.exported.as_row()).rename({"estimate": "mean"})
        return table

    def _summary_estimate(self, selection: Selection, line: TableLine) -> Estimate:
        """Return a quantity in a row of the summary. The row of a baseline has only that baseline's levels."""
        if line.arm:
            selects_other_arm = selection.arm not in ("", line.arm)
            if selection.baseline or selects_other_arm:
                return Estimate()
            selection = selection._replace(arm=line.arm)
        return selection.estimate(self.table, line.point)

    @property
    def has_bounds(self) -> bool:  # type: ignore[override]
        """Whether the tidy table has ``low`` and ``high``, which a threshold needs for its asymmetric interval."""
        return self.study.target is not None

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the usual quantities of every design point."""
        return self.selected()

    def selected(self, *quantities: str) -> Iterator[EstimateRow]:
        """Yield the rows of `tidy`. A study with a target begins with the quantity ``threshold``."""
        factors_by_point = factors(self.study, self.table)
        baseline_comparisons = {}
        facts = self.wording
        if isinstance(facts, ThresholdSearch):
            quantities = unpacked(quantities)
            if self.study.baseline and not quantities:
                with suppress(BadInput):  # the answer says why the runs allow no estimate
                    baseline_comparisons = self._for_paper.selection
            if not quantities or "threshold" in quantities:
                # The threshold belongs to no single value of the setting that was searched.
                threshold_factors = factors_by_point[0] | {facts.setting: None}
                yield EstimateRow(threshold_factors, "threshold", facts.threshold.estimate)
            if quantities == ("threshold",):
                return
            quantities = tuple(name for name in quantities if name != "threshold")
            if not quantities:
                usual_names = selections(names=(), survival=self.table.survival)
                quantities = (*usual_names, facts.quantity)
        selections_by_name = selections(
            quantities,
            self.table.survival,
            ranked=bool(self.study.figure.ranking),
            own_outcomes=self.own_outcomes,
        )
        if self.chosen and not quantities:
            selections_by_name |= self.chosen.selection
        selections_by_name |= baseline_comparisons
        for point, factor_values in factors_by_point.items():
            for name, selection in selections_by_name.items():
                yield EstimateRow(factor_values, name, selection.estimate(self.table, point))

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

        self._check_plottable()
        return plot_over_time(self.wording, "" if plain else self.finding(), ax)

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
        if kind != "failure":
            raise BadInput("kind", kind, '"failure"')
        if point is None:
            # On a numeric axis, take the point that the answer describes.
            point = self.wording.named if self.wording.axis else 0
        point = whole_number("point", point)
        if point not in self.table.points:
            raise BadInput(
                "point", point, f"a design point with completed runs, from 0 to {self.study.size() - 1}"
            )
        study = as_run(self.study, self._provenance)
        if study is None:
            raise CeasefireError(f"the typical failure cannot be replayed. {self.made_by}")
        if self.wording.sets != CALIBRATED_SETS:
            raise CeasefireError(
                "the typical failure cannot be replayed from a sampled study; use ceasefire.compare"
            )
        from analysis.results.typical import TypicalFailure  # loads the engine

        return TypicalFailure(self.wording, point, self._reproduction, study)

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
    def wording(self) -> MainTable:
        """The facts of the study that its answers use: the names of the cases, the notes and the main table."""
        sets_noun = SAMPLED_SETS.get(self._sampling_method, CALIBRATED_SETS)
        study = self.study
        table = self.table
        if study.target and len(table.points) == study.size():
            return ThresholdSearch(study, table, self._first_values, sets_noun, failed=self.failed)
        if study.figure.ranking and 0 in table.points and len(table.points) > 1:
            return Ranking(study, table, self._first_values, sets_noun, failed=self.failed)
        sampled = self.source.study if self._sampling_method == HYPERCUBE else None
        return MainTable(study, table, self._first_values, sets_noun, failed=self.failed, sampled=sampled)

    def figure(self, name: str, outcome: str | None = None) -> Picture:
        """Render one of the study's figures as SVG, PNG and PDF.

        Parameters
        ----------
        name : {"estimates", "endings", "survival", "hazards", "front"}
            The figure to render.
        outcome : str, optional
            The outcome of the figure "front". The default is the study's primary outcome.

        Returns
        -------
        analysis.charts.picture.Picture
            A notebook displays it, and ``save(folder)`` writes its files. It has no files if there are too many
            arms to plot.

        Raises
        ------
        BadInput
            If there is no figure of that name.

        Examples
        --------
        >>> results.figure("front")
        Picture(front.svg, front.png, front.pdf)
        """
        from analysis.charts.survival import (
            MOST_CURVES,
            MOST_PANELS,
            MOST_RATIOS,
            draw_endings,
            draw_hazards,
            draw_survival,
        )

        if name not in FIGURES:
            raise BadInput("figure", name, ", ".join(FIGURES), nearest=nearest(name, FIGURES))
        caption = self.caption(self._outcome(outcome if name == "front" else None))
        if name == "estimates":
            return Picture(self.figure_files())
        most_points = {
            "endings": MOST_PANELS,
            "survival": MOST_CURVES,
            "hazards": MOST_RATIOS,
            "front": MOST_JOINT,
        }
        if len(self.panel()) > most_points[name]:
            return Picture({})
        if name == "front":
            return Picture(self._draw_front(self._outcome(outcome), caption))
        caption = self._arms_note + caption
        if name == "hazards":
            return Picture(draw_hazards(self._titled(self._hazards), caption))
        runs = self._titled(self._arms)
        if name == "endings":
            return Picture(draw_endings(incidence_by_arm(runs, self.horizon), caption))
        return Picture(draw_survival(survival_by_arm(runs), caption))

    def _draw_front(self, outcome: str, caption: str) -> dict[str, bytes]:
        from analysis.charts.front import draw_front

        swept_values = self.panel(outcome).values
        titles = [self._title(row) for row in swept_values.itertuples(index=False)]
        table = as_improvements(self.front(outcome).assign(outcome=outcome))
        if outcome in self.reported_outcomes:
            caption += " This outcome has no better direction; the figure assumes that less of it is wanted."
        if not self.parameters or list(self.parameters) == ["framework"]:
            return draw_front(table, caption, ", ".join(self.parameters), self.study)
        return draw_front(table.assign(label=titles), self._arms_note + caption, "design point")

    def caption(self, outcome: str | None = None, *, paired: bool = False, latex: bool = False) -> str:
        """Return the caption of ``plot(plain=True)`` or, for an outcome, of a figure of its effects.

        Parameters
        ----------
        outcome : str, optional
            A numeric column of `runs`.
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
        notes = [explain_total(self.wording, self._outcome(outcome)), *self.wording.caveats, NO_FORECAST]
        description = (
            f"{self.study.title}. {self.panel().size} runs per point {self.wording.basis_words}, "
            f"{CONFIDENCE:.0%} Monte Carlo intervals, seed {self.study.seed}; outcome: {self._outcome(outcome)}."
        )
        return caption_text([description, *notes], latex)
