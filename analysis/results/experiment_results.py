"""What all experiments share: an answer about any quantity, and the forms for a paper."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from analysis.answers.asking.chosen_cases import with_cases
from analysis.answers.asking.event_frame import event_frame
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.replayed import Sources, offering_same_days, with_all_columns
from analysis.answers.exhibit import Exhibit
from analysis.estimation.chosen_quantity import chosen_quantity
from analysis.estimation.event_counts import count
from analysis.formats.tables import Table
from analysis.results.plots.quantity_chart import ChartKind
from analysis.results.quantity_results import QuantityResults
from analysis.results.question import Asked, QuantityQuestion
from analysis.results.reader import Reader
from analysis.results.result import Result
from analysis.results.several_quantities import answer_about
from analysis.results.study_quantities import study_answer
from analysis.wording.figure_notes import illustrating
from environment.errors import BadInput, CeasefireError
from experiments.designs.asked_question import checked_question
from experiments.designs.study import (
    Study,
    answer_title,
    baseline_named,
)
from experiments.running.pool import Workers
from experiments.storage.explanation import is_explanation
from packaging_support.names import load_module

if TYPE_CHECKING:
    from pathlib import Path

    import pandas as pd
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.formats.memo import MemoEntry
    from analysis.results.why_results import WhyResults

WHY_NEEDS = "it needs a comparison, a what-if or a sweep of cease-fires over listed values"
BEHIND_AN_EXPLANATION = (
    "These are the runs behind an explanation: two cases with all mechanisms on, and then without each in turn.",
    "The explanation itself is answer.md in the folder that why created.",
)
REPEAT_WHY = "To repeat it, run ceasefire effects --why on the results that it explains."


class ExperimentResults(Result):
    """What the results of comparisons, what-ifs, sweeps, sampled studies and studies of talks share.

    They answer about the quantity that their study names, if any, and `about` answers about any other.

    Attributes
    ----------
    folder : Path
        The results folder, which `ceasefire.load` opens again.
    study : Study
        The study as it was run. For a what-if, this is the comparison before the change.
    runs : pandas.DataFrame
        Every run under a framework or under monitoring only, one per row.

    Examples
    --------
    >>> import ceasefire
    >>> results = ceasefire.compare(runs=8, days=30, workers=1, progress=False)
    >>> isinstance(results, ceasefire.ExperimentResults), results.study.runs
    (True, 8)
    """

    if TYPE_CHECKING:  # at run time, a property would stop subclasses from storing them as attributes

        @property
        def folder(self) -> Path:
            """The results folder."""

        @property
        def study(self) -> Study:
            """The study as it was run."""

        @property
        def runs(self) -> pd.DataFrame:
            """Every run, one per row."""

    @abstractmethod
    def _experiment(self) -> Experiment:
        """Return the design with its runs."""

    @abstractmethod
    def _sources(self) -> Sources:
        """Return the runs behind each table of the `_experiment`."""

    @abstractmethod
    def usual_answer(self) -> Exhibit:
        """Return the answer of a study that names no quantity."""

    @abstractmethod
    def _usual_plot(self, ax: Axes | None) -> Axes:
        """Plot the `usual_answer`."""

    @property
    def _reader(self) -> Reader:
        """What differs between the results of cease-fires and of talks."""
        reader: Reader = self.study.declaration.reader()
        return reader

    def further_answers(self) -> list[str]:
        """Return the texts on further quantities that ``--all`` adds, for the same cases as the answer."""
        return self._reader.further_answers(self._experiment())

    def memo_entry(self) -> MemoEntry:
        """Return what a memo takes from this result, with the limits of its kind of study."""
        return super().memo_entry()._replace(limits=self._reader.limits or self.limits)

    def about(
        self,
        quantity: Asked | Sequence[Asked],
        baseline: str = "",
        *,
        by: str = "",
        same_days: bool = False,
        where: Mapping[str, Any] | None = None,
        runs: int | None = None,
        question: str | None = None,
        workers: Workers = None,
    ) -> QuantityResults:
        """Answer about any quantity from the stored runs. Only a count of events, `by` and `same_days` replay them.

        Parameters
        ----------
        quantity : str, Count, OwnQuantity or list
            A name that ``ceasefire list`` shows, such as "violations" or "cost", a stored count such as
            "tier_2_called", a `ceasefire.count`, one count divided by another, or a `ceasefire.quantity`.
            A list gives one answer, with a column and a panel for each quantity.
        baseline : {"", "Ukraine alone", "monitoring only"}, default ""
            A baseline to subtract. "Ukraine alone" gives the difference that the partners make. The command's
            spellings, such as "ukraine-alone", work too.
        by : str, optional
            Divides a quantity that counts events by "week", "month", "quarter" or "year", or by a field of its
            events, such as "actor", "tier", "sector" or "level".
        same_days : bool, default False
            Whether events and time count only while the compared runs of a replication are all in force, so that a
            case is not charged for keeping violent cease-fires alive. With a baseline, also one that the quantity
            implies, these are the runs of a case and of its baseline. Otherwise they are those of every case and of
            both baselines. The quantity must count events.
        where : dict, optional
            The cases to answer about: a value, or a list of values, for columns of `tidy`, as in
            ``{"reliability": 0.5}``. The default is all.
        runs : int, optional
            The number of runs of each case to use, for a quick look. The default is all.
        question : str, optional
            Your own title for the answer.
        workers : int, optional
            The number of processes for a replay. The default is one per core, unless the runs are few.

        Returns
        -------
        QuantityResults
            It prints an exhibit, and has ``plot``, ``main_effects``, ``tidy``, ``memo`` and ``to_latex``.

        Raises
        ------
        BadInput
            If the quantity or the baseline is unknown, or the runs allow no estimate.
        CeasefireError
            If a replay is impossible, or does not give the stored outcomes.

        Examples
        --------
        >>> import ceasefire
        >>> plan = ceasefire.compare(runs=8, days=30, workers=1)
        >>> plan.about("incursions", baseline="Ukraine alone").tidy().iloc[0, :3].tolist()
        ['multi-tier', 'Ukraine alone', 'incursions']
        """
        checked_question(question)  # before any replay
        asked = QuantityQuestion(
            quantity=quantity,
            baseline=baseline_named(baseline),
            by=by,
            same_days=same_days,
            where=where,
            runs=runs,
        )
        experiment = self._experiment()
        answering = partial(self._reader.answer_by, answer_about)
        result = self._reader.checked(asked, experiment).answer(experiment, self._sources, workers, answering)
        return result.titled(question)

    def why(
        self,
        quantity: str | None = None,
        baseline: str | None = None,
        *,
        where: Mapping[str, Any] | None = None,
        runs: int | None = None,
        question: str | None = None,
        workers: int | None = None,
        progress: bool = True,
    ) -> WhyResults:
        """Explain an effect, by simulating it again without each of the model's mechanisms.

        The effect is the one that `about` states first or, if nothing is varied, the difference from Ukraine alone.
        If it is small or undecided, nothing is simulated.
        Otherwise about 28 cases are run into a new folder in ``results/``,
        from which later calls copy them. The folder of these results does not change.

        Parameters
        ----------
        quantity : str, optional
            A name that ``ceasefire list quantities`` shows. The default is that of the printed answer.
        baseline, where, question
            As for `about`.
        runs : int, optional
            The number of further runs of each case. The default is from 400 to 2,000, and is larger for an effect that
            is small compared with its Monte Carlo error.
        workers : int, optional
            The number of processes. The default is one per core.
        progress : bool, default True
            Whether to announce the work and show its progress on standard error.

        Returns
        -------
        WhyResults
            It prints how much of the effect is deterrence and which mechanism it rests on, and has ``plot``, ``tidy``
            and ``memo``.

        Raises
        ------
        CeasefireError
            If the quantity is unknown, or the runs have sampled points, your own agents or a model version before 9.

        Examples
        --------
        >>> import ceasefire
        >>> why = ceasefire.compare(runs=8, days=30, workers=1).why("major_attacks")
        >>> "makes no clear difference to the number of major attacks" in why.finding()
        True
        """
        self.study.declaration.check("why")
        if self.study.sample:
            raise CeasefireError(f"why cannot explain a sampled study; {WHY_NEEDS}")
        explain = load_module("api.why").explain  # loaded late, because that module depends on this one
        answer: WhyResults = explain(
            self,
            quantity=quantity,
            baseline=baseline,
            where=where,
            runs=runs,
            question=question,
            workers=workers,
            progress=progress,
        )
        return answer

    def events(
        self,
        event: str,
        /,
        *,
        where: Mapping[str, Any] | None = None,
        baselines: bool = True,
        runs: int | None = None,
        workers: Workers = None,
        **conditions: Any,
    ) -> pd.DataFrame:
        """Replay the completed runs of every design point and baseline, and return the matching events.

        Parameters
        ----------
        event, **conditions
            As for `ceasefire.count`, except that "ending" has a row for every run, also if it lasts to the horizon.
        where, runs, workers
            As for `about`.
        baselines : bool, default True
            Whether to include the runs of monitoring only and Ukraine alone.

        Returns
        -------
        pandas.DataFrame
            One row per event: the ``framework`` or baseline, the factors (NaN where design points share a baseline),
            ``replication``, ``day``, the event's fields, and the run's ``days_survived``. A run without such an event
            has no row, so use `about` for rates.

        Raises
        ------
        CeasefireError
            If over five million events match, or as for `about`.

        Examples
        --------
        >>> import ceasefire
        >>> ceasefire.compare(runs=8, days=30, workers=1).events("ending")["framework"].unique().tolist()
        ['multi-tier', 'Ukraine alone', 'monitoring only']
        """
        self.study.declaration.check("events")
        events = count(event, **conditions)
        experiment = with_cases(self._experiment(), where)
        experiment, sources = with_all_columns(experiment, self._sources(), runs)
        return event_frame(experiment, sources, events, baselines, workers)

    @cached_property
    def _quantity_answer_or_fault(self) -> QuantityResults | BadInput | None:
        """The answer about the study's quantity, or the reason why the runs allow none; None if it names none."""
        quantity = chosen_quantity(self.study)
        if not quantity:
            return None
        quantities = [quantity]
        if self.study.answer:
            quantities.extend(self.study.answer.also)
        try:
            experiment = offering_same_days(self._experiment(), quantities)
            return self._reader.answer_by(study_answer, experiment, quantities, self.study.baseline)
        except BadInput as fault:
            return fault

    @property
    def quantity_answer(self) -> QuantityResults | None:
        """The answer about the quantity that the study names; None if it names none that its runs allow."""
        return (
            self._quantity_answer_or_fault
            if isinstance(self._quantity_answer_or_fault, QuantityResults)
            else None
        )

    @cached_property
    def _paper_answer(self) -> QuantityResults:
        """The answer behind plain figures, captions and exported tables."""
        return self.quantity_answer or self.about(self._default_quantity, self.study.baseline)

    @property
    def _default_quantity(self) -> str:
        """The quantity of a study that has not chosen one: that of its target, if it has one."""
        return self.study.target.measured if self.study.target else self._reader.usual_quantity

    def answer(self) -> Exhibit:
        """Return the short answer that the results print: about the study's ``quantity``, or else about survival.

        Returns
        -------
        Exhibit
            The result, its table, and the labelled lines that qualify it.

        Examples
        --------
        >>> import ceasefire
        >>> [row[0] for row in ceasefire.compare(runs=8, days=30, workers=1).answer().rows]
        ['the plan', 'Ukraine alone', 'monitoring only']
        """
        answer = self._study_answer()
        if not is_explanation(self.study):
            return answer
        advice = REPEAT_WHY
        if self.study.answer and self.study.answer.note:
            advice = self.study.answer.note
        warnings = [*BEHIND_AN_EXPLANATION, *answer.warnings]
        return replace(answer, results=[], warnings=warnings, advice=[advice], to_explain="")

    @property
    def _study_title(self) -> str:
        return answer_title(self.study)

    def _study_answer(self) -> Exhibit:
        if self.quantity_answer:
            return self.quantity_answer.answer()
        answer = self.usual_answer()
        if isinstance(self._quantity_answer_or_fault, BadInput):
            fault = self._quantity_answer_or_fault
            remark = f"This answer is not about “{fault.received}”, which is not {fault.allowed}."
            return replace(answer, warnings=[remark, *answer.warnings])
        return answer

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot the quantity of the answer with its intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.
        plain : bool, default False
            Whether to leave the headline and the notes to `caption`. A new figure is then 3.4 inches wide.
        paired : bool, default False
            Whether to plot paired differences: from the first value on the axis or, if nothing is varied, from the
            baselines.
        kind : {"auto", "heatmap"}, default "auto"
            "heatmap" gives each design point of a grid of two factors a coloured cell.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot. Any panels are its ``child_axes``.

        Examples
        --------
        >>> import ceasefire
        >>> ceasefire.compare(runs=8, days=30, workers=1).plot(plain=True).get_xlabel()
        '30-day survival of the cease-fire'
        """
        if plain or paired or kind != "auto":
            return self._paper_answer.plot(ax, plain=plain, paired=paired, kind=kind)
        return self._study_plot(ax)

    def _study_plot(self, ax: Axes | None) -> Axes:
        """Plot the study's ``quantity``, or else the usual one."""
        axes: Axes = self.quantity_answer.plot(ax) if self.quantity_answer else self._usual_plot(ax)
        return axes

    def _illustrating_usual_answer(self) -> AbstractContextManager[None]:
        """Return a context in which charts have the notes of the `usual_answer`, whatever the study's quantity."""
        return illustrating(lambda: self._with_title_and_origin(self.usual_answer()).figure_notes)

    def caption(self, *, paired: bool = False, latex: bool = False) -> str:
        """Return the caption of ``plot(plain=True)``; see `QuantityResults.caption`."""
        return self._paper_answer.caption(paired=paired, latex=latex)

    def paper_table(self) -> Table:
        """Return the quantity of the answer at every design point, with a column for each factor."""
        return self._paper_answer.paper_table()
