"""The result of `ceasefire.design`: a sweep of the reported options, with the search that chose among them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

import tomli_w

from analysis.answers.asking.experiment import Experiment
from analysis.answers.choice_exhibit import VARIED as OVER_SETS
from analysis.answers.choice_exhibit import ChoiceAnswer, ChoiceExhibit
from analysis.answers.choice_options import ReportedOptions
from analysis.answers.choice_over_sets import DEFAULTS, AnswerOverSets, OptionsOverSets
from analysis.answers.choice_tried import TriedAnswer
from analysis.answers.choice_under_views import AnswerUnderViews
from analysis.answers.reproduction import STUDY_FILE, Reproduction
from analysis.estimation.choice_over_sets import ChoiceOverSets
from analysis.estimation.goal import OPTION, Goal
from analysis.formats.tables import Table, caption_text
from analysis.results.result import EstimateRow, Result
from analysis.results.study_results import Results
from analysis.storage.assumption_runs import FEWEST_SETS
from analysis.storage.results_folder import ResultsFolder
from analysis.wording.notes import ADVICE, LocalAdvice, Note, Rank
from environment.errors import BadInput
from environment.frameworks.framework import Framework, to_mapping
from environment.support.platforms import shell_join
from experiments.designs.option_studies import design_again, framework_of, single_option
from experiments.designs.study import Study
from experiments.designs.toml_text import study_toml
from experiments.designs.views import VIEW, VIEWS_FILE, views_csv, without_views
from experiments.storage.export_folder import ExportKind, export_to
from experiments.storage.layout import SEARCH
from experiments.storage.search_folder import ENDS, OPTIONS, VARIED, SearchFolder, assumptions_stage

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.results.plots.quantity_chart import ChartKind

CHOICE_STUDY, BEST_FRAMEWORK = "choice.toml", "best.toml"
ASK_THE_TALKS = ("--quantity", "lasting_agreement")


class DesignResult(Results):
    """The best of some options within limits. It is also the `Results` of the options that it reports.

    These were run afresh, so their estimates owe nothing to having been picked. The answer, the chart, `tidy` and
    `summary` have any averages over sets of assumptions. All other methods describe the default assumptions.

    Parameters
    ----------
    folder : str or Path
        A folder that `design` wrote.

    Examples
    --------
    >>> import ceasefire
    >>> small = dict(runs=40, days=30, draws=0, workers=1, figures=False)
    >>> result = ceasefire.design({"troops": [10_000, 40_000]}, limit={"war_risk": 0.5}, **small)
    >>> result.summary().columns.tolist()
    ['survival', 'war_risk']
    >>> list(result.settings), len(result.proposed.tiers)
    (['troops'], 3)
    """

    file_stem = "design"

    def __init__(self, folder: str | Path) -> None:
        super().__init__(folder)
        self._read_search()

    @classmethod
    def from_folder(cls, stored: ResultsFolder) -> Self:
        """Return the result of a folder that is already open."""
        result = super().from_folder(stored)
        result._read_search()
        return result

    def _read_search(self) -> None:
        """Read what the search in the results folder was asked, and what it found."""
        search = SearchFolder(self.folder)
        self._request, self._found, self._all_options = search.request(), search.outcome(), search.study()
        names = [*map(assumptions_stage, self._found.tested)]
        if self._request.is_averaged:
            names = [VARIED, ENDS] if self._found.ends else [VARIED]
        self._stage_runs = {name: search.stage(name) for name in names}
        self._reported = without_views(self.study) if self._request.views else self.study

    @cached_property
    def _answer(self) -> ChoiceAnswer | AnswerUnderViews:
        days = max(point.days for point in self.estimate_table.points.values())
        goal = Goal.read(
            self._request.quantity, self._request.limits, days, self.own_outcomes, self.study.declaration
        )
        experiment, found, listed = super()._experiment(), self._found, self._all_options.size()
        if views := self._request.views:
            by_view = {view: ReportedOptions(experiment, goal, found, view) for view in views}
            return AnswerUnderViews(by_view, views, listed)
        options = ReportedOptions(experiment, goal, found)
        if self._request.is_averaged:
            by_option = self._stage_runs[VARIED].groupby(OPTION, sort=False)
            over_sets = ChoiceOverSets(
                goal, dict(enumerate(runs for _, runs in by_option)), found.assumptions
            )
            return AnswerOverSets(OptionsOverSets(options, over_sets), self._stage_runs.get(ENDS), listed)
        if found.tested:
            over_sets = ChoiceOverSets(
                goal, dict(zip(found.tested, self._stage_runs.values(), strict=True)), found.assumptions
            )
            if over_sets.sets >= FEWEST_SETS:
                return TriedAnswer(options, over_sets, listed)
        return ChoiceAnswer(options, listed)

    def _experiment(self) -> Experiment:
        """Return the reported options as a sweep, whose answers say that they ignore the limits."""
        where = " at the default assumptions, and" if self._request.is_averaged else ""
        limits = self._answer.options.limits_in_words
        warning = f"This compares the options{where} without the design's limit: {limits}."
        return super()._experiment()._replace(notes=[Note(warning, Rank.WARNING)])

    @property
    def settings(self) -> dict[str, Any] | None:
        """The settings of the chosen option, such as clauses and troops; None if no option is within the limits."""
        choice = self._found.choice
        return None if choice is None else self._answer.options.settings(choice)

    @cached_property
    def _chosen_study(self) -> Study:
        """The choice as a study. That of talks asks about the quantity that was improved."""
        assert self._found.choice is not None
        options = self._answer.options
        study = single_option(self._reported, self._found.choice)
        return (
            study.model_copy(update={"quantity": options.goal.measure.name})
            if options.are_negotiated
            else study
        )

    @property
    def proposed(self) -> Framework | None:
        """The clauses of the chosen option, without its other `settings`; None without a choice or a guarantee."""
        if self._found.choice is None:
            return None
        chosen = framework_of(self._chosen_study)
        if chosen is None:
            return None
        summary = f"The clauses that ceasefire design chose, starting from {chosen.name}."
        return chosen.replace(name="best", title="The chosen clauses", summary=summary)

    @cached_property
    def _exhibit(self) -> ChoiceExhibit:
        exhibit = self._answer.exhibit()
        advice: list[Note] = []
        if self._found.choice is not None:
            again = shell_join(["ceasefire", "sweep", str(self.folder / CHOICE_STUDY)])
            advice.append(
                LocalAdvice(
                    f"To study the choice, add --vary or --set to: {again}", topic=ADVICE, command=again
                )
            )
            if not self._answer.options.are_negotiated:
                advice += self._talks_advice(again)
        return replace(exhibit, advice=advice)

    def _talks_advice(self, again: str) -> list[Note]:
        """Return the command that takes the choice to the talks; none if they do not accept its settings."""
        from experiments.talks.setting import refuse_package_settings
        from experiments.talks.study_cases import settings_of

        assert self._found.choice is not None
        try:
            [setting] = settings_of(
                single_option(self._reported, self._found.choice).model_copy(update={"days": None})
            )
            refuse_package_settings(setting)
        except BadInput:
            return []
        command = f"{again} {shell_join(ASK_THE_TALKS)}"
        return [
            LocalAdvice(
                f"To see whether it would be signed and last, run: {command}", topic=ADVICE, command=command
            )
        ]

    def answer(self) -> ChoiceExhibit:
        """Return the choice, the frontier, and what each term adds."""
        return self._exhibit

    def finding(self) -> str:
        """Return the first line of the result."""
        return self._exhibit.results[0]

    def plot(
        self, ax: Axes | None = None, *, plain: bool = False, paired: bool = False, kind: ChartKind = "auto"
    ) -> ChartAxes:
        """Plot the frontier, with the first option, the choice and the first limit; or each option under each view.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to draw on. The default is a new figure.
        plain : bool, default False
            Whether to leave out the title and the notes, which `caption` gives.
        paired, kind : optional
            Plot the reported options as a sweep instead, as `Results.plot` does.

        Returns
        -------
        matplotlib.axes.Axes
            The axes.
        """
        from analysis.results.plots.choice_chart import plot_choice
        from analysis.results.plots.views_chart import plot_views

        if paired or kind != "auto":
            return super().plot(ax, plain=plain, paired=paired, kind=kind)
        finding = "" if plain else self.finding()
        if isinstance(self._answer, AnswerUnderViews):
            return plot_views(self._answer, finding, self._chart_notes, ax)
        return plot_choice(self._answer.options, finding, self._chart_notes, ax)

    def caption(self, outcome: str | None = None, *, paired: bool = False, latex: bool = False) -> str:
        """Return the text that ``plot(plain=True)`` leaves out. The arguments are those of `Results.caption`."""
        if outcome or paired:
            return super().caption(outcome, paired=paired, latex=latex)
        return caption_text([*self._exhibit.results, *self._chart_notes], latex)

    @property
    def _chart_notes(self) -> list[str]:
        options = self._answer.options
        key = [] if self._request.views else [f"{options.label(point)}." for point in options.shown]
        return [*key, self._answer.chart_source]

    def selected(self, *quantities: str) -> Iterator[EstimateRow]:
        """Yield the rows of `tidy`, by default for the quantity to improve and the limited ones.

        After a search over sets of assumptions, their averages come first.
        """
        options = self._answer.options
        measures = {measure.name: measure for measure in options.goal.measures}
        rows = [*super().selected(*(quantities or measures))]
        rows_of_an_option = len(rows) // self._reported.size()
        marked = []
        for position, row in enumerate(rows):
            option = position // rows_of_an_option
            marked.append(
                (option, row._replace(factors={**row.factors, "chosen": option == self._found.choice}))
            )
        if not isinstance(options, OptionsOverSets):
            yield from (row for _, row in marked)
            return
        for option, (factors, name, _) in marked:
            if name in measures:
                yield EstimateRow(
                    {**factors, **OVER_SETS}, name, options.over_sets.mean(measures[name], option)
                )
        yield from (row._replace(factors={**row.factors, **DEFAULTS}) for _, row in marked)

    def summary(self) -> pd.DataFrame:
        """Return the quantity to improve and the limited ones, with a row for each option that was run afresh.

        Returns
        -------
        pandas.DataFrame
            The index has the factors and ``chosen``, and any ``view``. A search over sets of assumptions adds
            ``assumptions``, which is "varied" for the averages and then "default". The first row is the reference.
        """
        return Result.summary(self)

    def paper_table(self) -> Table:
        """Return the table of the options, as the answer has it."""
        return Result.paper_table(self)

    def choice_files(self) -> dict[str, bytes]:
        """Return the choice as a study and as a framework, by file name; empty if there is none."""
        if self._found.choice is None:
            return {}
        files = {CHOICE_STUDY: study_toml(self._chosen_study).encode()}
        if self.proposed:
            files[BEST_FRAMEWORK] = tomli_w.dumps(to_mapping(self.proposed)).encode()
        return files

    def save(self, folder: str | Path) -> None:
        """Write ``choice.toml``, ``best.toml``, the tidy table ``design.csv`` and the chart into a folder.

        Parameters
        ----------
        folder : str or Path
            The folder, which is created if necessary. Files in the way move to its ``quarantine/``.
        """
        export_to(folder, self.choice_files() | self.export_files(), kind=ExportKind("design"))

    def _further_facts(self) -> dict[str, Any]:
        close = [self._answer.options.settings(point) for point in self._answer.about_as_good]
        asked = {"quantity": self._request.quantity, "limits": self._request.limits}
        found = {"options": self._found.options, "settings": self.settings, "about_as_good": close}
        return {**asked, **found, **self._answer.facts()}

    @property
    def command(self) -> str:
        """The shell command that repeats the search, in the results folder."""
        return self._command(self._all_options, f"{SEARCH}/{OPTIONS}", f"{SEARCH}/{VIEWS_FILE}")[0]

    def _command(self, study: Study, study_file: str, views_file: str) -> tuple[str, bool]:
        """Return the command that repeats the search, and whether it reads the file of the study."""
        request = self._request
        draws = request.draws if request.is_averaged else 0
        views = views_file if request.views else ""
        return design_again(study, request.quantity, request.limits, draws, study_file, views)

    def _reproduction(self) -> Reproduction:
        reproduction = Reproduction(self.source.provenance)
        study = reproduction.shared_study(self._all_options)
        reproduction.command, needs_file = self._command(study, STUDY_FILE, VIEWS_FILE)
        if self._request.views:
            reproduction.files[VIEWS_FILE] = views_csv(reproduction.shared_study(self.study).named[VIEW])
        if needs_file:
            reproduction.files = {STUDY_FILE: study_toml(study), **reproduction.files}
        return reproduction
