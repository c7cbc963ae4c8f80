"""The results of a what-if: a comparison, and the same runs with changed assumptions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answers.asking.change_estimates import AFTER, BEFORE, CASES, ChangeEstimates
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.layouts import is_named, what_if_layout
from analysis.answers.asking.old_values import beside_old_values, old_value_name, old_values
from analysis.answers.asking.replayed import Sources
from analysis.answers.assumption_ranking import AssumptionRanking
from analysis.answers.exhibit import Exhibit
from analysis.answers.reproduction import Reproduction, parameter_keys
from analysis.answers.tidy import framework_columns
from analysis.estimation.chosen_quantity import asked_quantities
from analysis.estimation.distinct_labels import distinct_labels
from analysis.estimation.estimate_table import (
    OWN,
    EstimateTable,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.results.experiment_results import ExperimentResults
from analysis.results.exports.chosen_columns import with_estimates
from analysis.results.exports.run_table import before_and_after
from analysis.results.result import EstimateRow
from analysis.results.study_results import Results
from analysis.results.what_if_answer import WhatIfAnswer, answer_over_assumptions, plot_what_if
from analysis.storage.assumption_runs import stored_assumptions
from analysis.storage.results_folder import open_results
from analysis.storage.stored_tables import first_failure
from analysis.wording.assumptions import Clauses, long_list
from analysis.wording.setting_words import (
    describe_settings,
    exact_value_note,
    setting_label,
    value_name,
)
from environment.errors import RunFailed, notice
from environment.support.user_files import user_path
from experiments.designs.assumption_studies import Stages
from experiments.designs.study import Study
from experiments.designs.study_commands import as_options, compare_again, without_folders
from experiments.designs.study_model import CHANGE
from experiments.designs.what_if_changes import changes_of
from experiments.running.plan import CLASSES
from experiments.storage.integrity import has_changes, inspect_folder
from experiments.storage.layout import CHANGED
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from analysis.results.typical import TypicalFailure

CANDIDATES: Mapping[str, Sequence[Any]] = {
    "reliability": (0.22, 0.745),
    "measures.denial": (0.3, 3.0),
    "measures.punishment": (0.3, 3.0),
    "halting.local_in_attack": (),
    "payoff.direct_war": (),
    "payoff.beside_incursion": (),
    "war.per_exchange": (),
    "response.preagreed_mean_hours": (),
    "response.war_fear": (),
    "verification.success": (),
    "verification.delay_hours": (),
    "endings.collapse_hours": (),
    "opportunities.value_sigma": (),
    "us.initial_stance": ("disengaged", "committed"),
}
"""The uncalibrated parameters that ``--assumptions`` tries, each with the values to try.

If no values are given, the ends of the parameter's range are tried.
"""


@dataclass(frozen=True, repr=False)
class ChangeResults(ExperimentResults):
    """A comparison, and how its answer moves when assumptions change.

    The *answer* is the partners' contribution or, if two frameworks are compared, the difference in their survival.
    In talks, the study's quantity takes the place of survival.

    `ceasefire.compare` returns this class when it is given `changes` or `assumptions`. The changed runs are stored in
    ``changed/`` in the results folder, and `ceasefire.load` opens them again.

    Attributes
    ----------
    results : Results
        The comparison without any change.
    after : EstimateTable
        The estimates of every framework under every change.
    changes : sequence of mappings
        The settings of each change.
    changed : Results, optional
        The study and the runs behind `after`.
    over_assumptions : OverAssumptions, optional
        If the assumptions of a single change were varied: its ``effect`` on the quantity with the 90% range, the
        ``share(1)`` of sets with a rise and ``share(-1)`` with a fall, and the ``deciding`` assumptions.

    Examples
    --------
    >>> import ceasefire
    >>> changed = ceasefire.compare(changes={"reliability": 0.9}, runs=8, days=30, workers=1)
    >>> changed.summary().index.tolist()
    ['reliability = 0.9']
    """

    file_stem = CHANGE

    results: Results
    after: EstimateTable
    changes: Sequence[Mapping[str, Any]]
    changed: Results | None = None
    over_assumptions: OverAssumptions | None = None

    @property
    def folder(self) -> Path:
        """The results folder, which holds the runs before and after the change."""
        return self._changed_results.source.folder.parent

    @cached_property
    def study(self) -> Study:
        """The comparison before the change."""
        return self.results.study

    @cached_property
    def runs(self) -> pd.DataFrame:
        """Every run, as in `Results.runs`. Its ``case`` is "before" or "after" the change."""
        cases = {BEFORE: self.results.runs, AFTER: self._changed_results.runs}
        runs = pd.concat(cases, names=["case"]).copy()
        return runs.reset_index("case").reset_index(drop=True)

    def run_table(self, *quantities: str) -> pd.DataFrame:
        """Return the table of runs.csv, with the runs before and after the change.

        Parameters
        ----------
        *quantities : str
            As for `Results.run_table`.

        Returns
        -------
        pandas.DataFrame
            The columns of `Results.run_table`, and ``change``, which is "before" or "after". In a ranking of
            assumptions, it names the change instead of "after".

        Examples
        --------
        >>> changed.run_table()["case"].iloc[-1]
        'the plan, after the change'
        """
        before, after = self.stages
        names = {str(number): f"if {describe_settings(each)}" for number, each in enumerate(self.changes)}
        asked = [*asked_quantities(self.study), *quantities]
        changed = self._reader.run_table(after.source, after.facts, {CHANGE: names}, asked)
        return before_and_after(before.run_table(*asked), changed)

    @property
    def stages(self) -> tuple[Results, Results]:
        """The results before and after the change."""
        return self.results, self._changed_results

    @cached_property
    def _changed_results(self) -> Results:
        return self.changed or type(self.results)(self.results.source.folder / CHANGED)

    def typical(self, kind: str = "failure", point: int | None = None) -> TypicalFailure:
        """Replay a typical failure after the change. The attribute ``results`` has those before it.

        Parameters
        ----------
        kind, point
            As for `Results.typical`.

        Returns
        -------
        TypicalFailure
            It names the settings of its run. A ranking of assumptions has no single change, so its run is unchanged.
        """
        if not self._is_single:
            return self.results.typical(kind, point)
        return self._changed_results.typical(kind, point)

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the usual quantities before and after each change, and their paired differences.

        Relative quantities, such as ``prevented``, have no difference. If assumptions are ranked, the factor ``change``
        names each of them, and "after" and "difference" use at most 240 runs.

        Examples
        --------
        >>> changed.tidy("survival")["case"].tolist()
        ['before', 'after', 'difference']
        """
        return self.selected()

    def selected(self, *quantities: str) -> Iterator[EstimateRow]:
        """Yield the rows of `tidy`."""
        estimates = self._estimates
        selection_by_name = self.results.facts.selections(quantities, self.after)
        if self.quantity_answer and not quantities:
            selection_by_name |= self.quantity_answer.selection
        for change, settings in enumerate(self.changes):
            change_column = {} if self._is_single else {CHANGE: _describe(settings)}
            for point, columns in framework_columns(self.study, self.results.estimate_table).items():
                for name, selection in selection_by_name.items():
                    stages = estimates.stages(selection, point, change)
                    for case, estimate in zip(CASES, stages, strict=True):
                        yield EstimateRow({**columns, **change_column, "case": case}, name, estimate)

    @cached_property
    def _old_values(self) -> dict[str, Any]:
        """The values that a single change replaces. They are unknown if this release lacks the model version."""
        if not (self._is_single and origin_of(self.results._provenance).is_repeatable):
            return {}
        return old_values(self.results.study, self.changes[0])

    @cached_property
    def _comparisons(self) -> dict[str, str]:
        """The clauses that compare a new value with the old one, by setting."""
        return beside_old_values(self.changes[0], self._old_values) | self._against_defaults

    def _reproduction(self, quantity: str = "") -> Reproduction:
        if not self._is_single:
            return self.results.reproduction(quantity, options=self._options)
        reproduction = self.results.reproduction(quantity, self.changes[0], [] if quantity else self._options)
        added_classes = self.changed.source.provenance.get(CLASSES) if self.changed else None
        if added_classes:
            classes = {**reproduction.provenance.get(CLASSES, {}), **added_classes}
            reproduction.provenance = {**reproduction.provenance, CLASSES: classes}
        return reproduction

    @property
    def _options(self) -> list[str]:
        """The options besides ``--change`` with which the runs were made."""
        return ["--assumptions"] if self.over_assumptions or not self._is_single else []

    @cached_property
    def _estimates(self) -> ChangeEstimates:
        facts = replace(self.results.facts, changes=self.changes)
        return ChangeEstimates(facts, self.after)

    @cached_property
    def _usual(self) -> WhatIfAnswer | AssumptionRanking:
        """The writer of the answer and the chart for a study that names no quantity."""
        if self._is_single:
            return WhatIfAnswer(self._estimates, self._experiment(), self.over_assumptions)
        conditions = [self._condition(change) for change in range(len(self.changes))]
        return AssumptionRanking(self._estimates, conditions)

    def _experiment(self) -> Experiment:
        facts = self._estimates.facts
        changes_by_label = {_describe(settings): settings for settings in self.changes}
        return Experiment(
            facts=facts,
            layout=what_if_layout(facts, self.after, changes_by_label, self._comparisons, self._old_values),
            settings=self._settings,
            reproduction=self._reproduction,
            origin=self._origin_note,
            condition=self._condition() if self._is_single else "",
            given=self._changed_values,
            notes=[exact_value_note(key, [self.changes[0][key]]) for key in self._against_defaults],
        )

    @property
    def _changed_values(self) -> list[str]:
        """The new and the old value of each setting of a change that has several. The result names a single one."""
        if not self._is_single or len(self.changes[0]) == 1:
            return []
        facts, lines = self.results.facts, []
        for key, value in self.changes[0].items():
            line = f"{facts.with_actors(setting_label(key))}, new value: {value_name(key, value)}"
            is_known = key in self._old_values
            lines.append(f"{line} (old: {old_value_name(key, self._old_values)})" if is_known else line)
        return lines

    def _sources(self) -> Sources:
        return {
            self.results.estimate_table: self.results._replays,
            self.after: self._changed_results._replays,
        }

    @property
    def command(self) -> str:
        """The shell command that repeats the runs before and after the change."""
        options = as_options("--change", self.changes[0]) if self._is_single else []
        command = compare_again(self.results.study, *options, *self._options)
        return without_folders(command, self.results.study)

    def summary(self) -> pd.DataFrame:
        """Return the effect of each changed assumption on the result, largest first.

        Returns
        -------
        pandas.DataFrame
            One row per change: the ``estimate`` as a difference of shares, its 90% interval over parameter
            sets (``p05``, ``p95``) and its Monte Carlo standard error (``mc_error``).

            A chosen ``quantity`` adds ``NAME_before``, ``NAME_after`` and ``NAME_difference``, with their intervals as
            in `Results.summary`. If several frameworks are compared, these columns begin with the framework's name.
        """
        ranked = self._estimates.ranked
        rows = [self._estimates.moves[change].exported.as_row() for change in ranked]
        index = pd.Index([_describe(self.changes[change]) for change in ranked], name=CHANGE)
        table = pd.DataFrame(rows, index)[["estimate", "p05", "p95", "mc_error"]]
        return with_estimates(table, dict(self._chosen_columns()))

    def _chosen_columns(self) -> Iterator[tuple[str, Sequence[Estimate]]]:
        """Yield the name of each column that a chosen quantity adds to the summary, with an estimate for each row."""
        points = self.results.estimate_table.points
        frameworks = distinct_labels(point.framework for point in points.values())
        if not self.quantity_answer:
            return
        for name, selection in self.quantity_answer.selection.items():
            for point, framework in zip(points, frameworks, strict=True):
                stem = f"{framework}_{name}" if len(points) > 1 else name
                rows = [self._estimates.stages(selection, point, change) for change in self._estimates.ranked]
                columns = zip(*rows, strict=True)
                for case, estimates in zip(CASES, columns, strict=True):
                    yield f"{stem}_{case}", estimates

    def usual_answer(self) -> Exhibit:
        """Return the short answer: the effect of a single change, or the assumptions that matter most."""
        return self._usual.answer()

    def _study_answer(self) -> Exhibit:
        if not self.over_assumptions:
            return super()._study_answer()
        if not self.quantity_answer or (self.study.quantity == "survival" and not self.study.baseline):
            return self.usual_answer()
        return answer_over_assumptions(self.quantity_answer, self.over_assumptions)

    def _study_plot(self, ax: Axes | None) -> Axes:
        if self.quantity_answer and self.over_assumptions:
            return plot_what_if(ax, self.quantity_answer, self.over_assumptions)
        return super()._study_plot(ax)

    def _usual_plot(self, ax: Axes | None) -> Axes:
        from analysis.results.plots.table_chart import plot_ranked  # printing needs no Matplotlib

        if isinstance(self._usual, AssumptionRanking):
            return plot_ranked(ax, self._usual.table, self.finding(), [self._usual.basis_note("Bars")])
        return self._usual.plot(ax)

    def plot_survival(self, ax: Axes | None = None, *, plain: bool = False) -> ChartAxes:
        """Plot survival over time under each framework, with and without the change.

        Parameters
        ----------
        ax, plain
            As for `Results.plot_survival`, which also says which days are marked.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot. A ranking of assumptions has no single change, so its curves are unchanged.

        Examples
        --------
        >>> changed.plot_survival().get_legend_handles_labels()[1]
        ['without the change', 'with the change']
        """
        self.study.declaration.check("survival")
        if isinstance(self._usual, WhatIfAnswer):
            with self._illustrating_usual_answer():
                return self._usual.plot_survival(ax, plain)
        return self.results.plot_survival(ax, plain=plain)

    def _further_facts(self) -> dict[str, Any]:
        return {"over_assumptions": self.over_assumptions.to_dict()} if self.over_assumptions else {}

    @property
    def _is_single(self) -> bool:
        return len(self.changes) == 1

    @property
    def _origin_note(self) -> str:
        return self.results._origin_note

    @property
    def _settings(self) -> str:
        """The settings of the comparison in words, for charts, with what the result does not say about the change."""
        words = self.results.facts.settings
        replaced_keys = parameter_keys(self.results.study.settings) & parameter_keys(self.changes[0])
        listed_changes = long_list(describe_settings(self.changes[0]))
        if listed_changes or (long_list(words) and replaced_keys):
            before = [f"before the change, {clause}" for clause in words.items]
            after = [f"after the change, {clause}" for clause in listed_changes]
            return Clauses.of(before + after)
        if self._is_single and not is_named(self.changes[0]):
            before = [f"{words} before the change"] if words and replaced_keys else list(words.items)
            return Clauses.of([*before, f"after the change, {describe_settings(self.changes[0])}"])
        is_only_setting = self._is_single and len(words.items) == len(self.changes[0]) == 1
        if is_only_setting and self.changes[0].keys() <= self.study.settings.keys():
            return ""  # the result names both values
        if words and self._is_single and replaced_keys:
            return f"{words} before the change"
        return words

    @property
    def _against_defaults(self) -> dict[str, str]:
        """The clauses that compare the abstract settings of a single change with their usual values."""
        is_usual_start = self._is_single and self.study.scenario == "baseline"
        return self.results.facts.compared(self.changes[0]) if is_usual_start else {}

    def _condition(self, change: int = 0) -> str:
        """Return a change as a clause that can follow "if"."""
        words = describe_settings(self.changes[change], self._comparisons)
        if clauses := long_list(words):
            return f"{len(clauses)} settings change"
        return words or "nothing changes"

    def finding(self) -> str:
        """Return the first line of the result, which is also the title of the chart."""
        return self._usual.finding()

    def basis_note(self, marks: str = "Brackets") -> str:
        """Return a sentence on the runs, and on what the `marks` of the intervals mean."""
        return self._usual.basis_note(marks)


def open_answer(folder: str | Path, results_class: type[Results] = Results) -> Results | ChangeResults:
    """Open the results that a folder was made for: its what-if if it has one, and otherwise its comparison or sweep."""
    place = user_path(folder, "folder")
    if not has_changes(place):
        return results_class(folder)
    results = results_class.from_folder(open_results(place, runs_alone=True))
    return stored_changes(results) or results


def stored_changes(results: Results, partial: bool = False) -> ChangeResults | None:
    """Return the what-if in the folder of a comparison, or None if it has none that belongs to its runs.

    An unfinished what-if raises `CeasefireError`, as a damaged one does, unless `partial` allows leaving it out.
    """
    folder = results.source.folder
    if not has_changes(folder):
        return None
    if partial and not inspect_folder(folder / CHANGED).finished:
        notice(f"{folder / CHANGED} is unfinished, so the what-if is left out")
        return None
    after = type(results)(folder / CHANGED)
    if after.failed:
        raise RunFailed(
            f"{after.failed} runs with the changed settings failed. {first_failure(after.folder)}"
        )
    if not _belongs_to(after.study, results):
        notice(
            f"{folder / CHANGED} is left out, because the comparison has changed; repeat the what-if with --resume"
        )
        return None
    changes = changes_of(results.study, after.study)
    after.estimate_table.read_all_columns()
    varied = stored_assumptions(after.folder, Stages(results.study, after.study), results.estimate_table)
    return ChangeResults(results, after.estimate_table, changes, changed=after, over_assumptions=varied)


def _belongs_to(changed_study: Study, results: Results) -> bool:
    """Return whether a stored what-if still matches the comparison in its folder."""
    study = results.study
    has_same_design = (
        study.seed == changed_study.seed
        and study.scenario == changed_study.scenario
        and study.fixed_parameters == changed_study.fixed_parameters
        and study.parameters == {"framework": changed_study.parameters.get("framework")}
    )
    has_same_quantity = (study.quantity or "survival") == (changed_study.quantity or "survival")
    if not (has_same_design and has_same_quantity):
        return False
    ranks_assumptions = bool(changed_study.named.get(CHANGE))  # a ranking may use fewer runs
    return ranks_assumptions or changed_study.runs >= most_runs(results)


def most_runs(results: Results) -> int:
    """Return the largest number of runs of any framework. A target precision may have stopped them early."""
    return max(len(point.arms[OWN]) for point in results.estimate_table.points.values())


def _describe(settings: Mapping[str, Any]) -> str:
    return " and ".join(f"{key} = {value}" for key, value in settings.items())
