"""Estimate how changed assumptions alter the result of a comparison."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd
from matplotlib.figure import Figure

from analysis.answer import Answer, Clauses, Result, assuming_briefly, axes_or_new, long_list
from analysis.colours import GREY, Colour
from analysis.estimate_table import (
    ATTACKS,
    CONTRIBUTION,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    WAR,
    EstimateTable,
)
from analysis.estimates import NOTHING, Estimate
from analysis.estimators import linear_combination
from analysis.figures.estimates import (
    NOTE_LETTERS,
    TITLE_LETTERS,
    WIDTH,
    Bar,
    add_heading,
    height_for,
    plot_bars,
    wrapped_label,
)
from analysis.figures.frame import house_style, rendered
from analysis.quantities import HOLDS, LASTS, QUANTITIES, UNMEANT, Arm
from analysis.released_keys import CONTRIBUTION_KEY, LIKELY_ROWS
from analysis.results import Results
from analysis.results_folder import open_results
from analysis.setting_words import describe_settings, value_words
from analysis.stored_tables import first_failure
from analysis.study_answer import CLEAR, Line, capital, format_value
from analysis.tidy import MAIN, Selection, selections, tidy_frame
from analysis.without_effect import study_notes
from environment.errors import BadInput, RunFailed, notice
from environment.formatting import format_percent, format_points, told_apart
from environment.parameters import expanded
from environment.user_files import user_path
from experiments.keys import setting_of
from experiments.parameter_sets import BLOCK
from experiments.plain_names import CALIBRATED, INCENTIVE, VIOLATOR, stored_settings
from experiments.ranges import ends_of
from experiments.storage.integrity import has_changes, inspect_folder
from experiments.storage.layout import CHANGED
from experiments.study_commands import as_options, compare_again, without_folders

if TYPE_CHECKING:
    from matplotlib.axes import Axes

CHANGE = "change"
"""Name of the chart, and of the swept parameter that numbers several changes. It varies fastest."""
BEFORE, AFTER, DIFFERENCE = CASES = ("before", "after", "difference")
MOST_SHOWN = 5
CANDIDATES: Mapping[str, tuple[str, Sequence[Any]]] = {
    "reliability": ("partners' reliability", (0.22, 0.745)),
    "measures.denial": ("how well forces halt an attack", (0.3, 3.0)),
    "measures.punishment": ("what the response costs Russia", (0.3, 3.0)),
    "halting.local_in_attack": ("Ukraine's effect on a major attack", ()),
    "payoff.direct_war": ("Russia's fear of direct war", ()),
    "payoff.beside_incursion": ("value of seizing land", ()),
    "war.per_exchange": ("chance of war per exchange of fire", ()),
    "response.preagreed_mean_hours": ("hours until partners arrive", ()),
    "response.war_fear": ("partners' fear of war", ()),
    "verification.success": ("chance of verification", ()),
    "verification.delay_hours": ("hours until verification", ()),
    "endings.collapse_hours": ("hours of attack until collapse", ()),
    "opportunities.value_sigma": ("spread of opportunities' values", ()),
    "us.initial_stance": ("initial stance of the United States", ("disengaged", "committed")),
}
"""The uncalibrated parameters that ``--assumptions`` tries, each with a description and the values to try.

If no values are given, the ends of the parameter's range are tried.
"""


@dataclass(frozen=True, repr=False)
class ChangeResults(Result):
    """A comparison, and how its answer moves when assumptions change.

    The *answer* is the partners' contribution or, if two frameworks are compared, the difference in their survival.

    `ceasefire.compare` returns this class when it is given `changes` or `assumptions`. The changed runs are stored in
    ``changed/`` in the results folder, and `load` opens them again.

    Attributes
    ----------
    results : Results
        The comparison without any change.
    after : EstimateTable
        The estimates of every framework under every change.
    changes : sequence of mappings
        The settings of each change.

    Examples
    --------
    >>> import ceasefire
    >>> changed = ceasefire.compare(changes={"reliability": 0.9}, runs=8, days=30, workers=1)
    >>> changed.summary().index.tolist()
    ['reliability = 0.9']
    """

    results: Results
    after: EstimateTable
    changes: Sequence[Mapping[str, Any]]

    @classmethod
    def load(cls, folder: str | Path) -> ChangeResults:
        """Open the results folder of a what-if.

        Parameters
        ----------
        folder : str or Path
            A folder that ``compare`` wrote with changes or assumptions.

        Returns
        -------
        ChangeResults
            The same results that ``compare`` returned.

        Raises
        ------
        BadInput
            If the folder holds no what-if.
        """
        if isinstance(changed := open_answer(folder), ChangeResults):
            return changed
        raise BadInput(
            "folder", str(folder), "the results of a comparison with changes; Results opens any other"
        )

    def tidy(self, *quantities: str) -> pd.DataFrame:
        """Return the estimates before and after the change, and their paired difference, as a tidy table.

        Parameters
        ----------
        *quantities : str
            As for `Results.tidy`. Relative quantities, such as ``prevented``, have no difference.

        Returns
        -------
        pandas.DataFrame
            The columns of `Results.tidy`, and ``case``: "before", "after" or "difference". If assumptions are ranked,
            ``change`` names each of them, and "after" and "difference" use at most 240 runs.

        Examples
        --------
        >>> changed.tidy("survival")["case"].tolist()
        ['before', 'after', 'difference']
        """
        return tidy_frame(self.selected(*quantities))

    def selected(self, *quantities: str) -> Iterator[tuple[dict[str, str], str, Estimate]]:
        """Yield the factors, the quantity and the estimate of each row of `tidy`."""
        chosen = selections(quantities, self._survival)
        for change, settings in enumerate(self.changes):
            named = {} if self._is_single else {CHANGE: _describe(settings)}
            for point, own in self.results.table.points.items():
                for name, selection in chosen.items():
                    for case, row in zip(CASES, self._cases(selection, point, change), strict=True):
                        yield {"framework": own.framework, **named, "case": case}, name, row

    def memo(self, path: str | Path | None = None) -> Path:
        """Write a one-page Word memo of the what-if, as `Results.memo` does.

        Parameters
        ----------
        path : str or Path, optional
            The file to write or replace. The default is ``memo.docx`` or, if that exists, ``memo-2.docx`` and so on.

        Returns
        -------
        pathlib.Path
            The path of the file.
        """
        from analysis.memo import write_memo
        from analysis.reproduction import Reproduction

        answer = self._single(titled=True) if self._is_single else self._ranking()
        answer = replace(answer, notes=[*answer.notes, *self.results.failure_notes()])
        if self._is_single:
            reproduction = Reproduction.of_folder(self.results.source, self.changes[0])
        else:
            reproduction = Reproduction.of_folder(self.results.source, options=["--assumptions"])
        return write_memo(path, answer, self.plot, reproduction)

    @property
    def command(self) -> str:
        """The shell command that repeats the runs before and after the change."""
        more = as_options("--change", self.changes[0]) if self._is_single else ["--assumptions"]
        return without_folders(compare_again(self.results.study, *more), self.results.study)

    def summary(self) -> pd.DataFrame:
        """Return the effect of each changed assumption on the result, largest first.

        Returns
        -------
        pandas.DataFrame
            One row per change: the ``estimate`` as a difference of shares, its 90% interval over parameter
            sets (``p05``, ``p95``) and its Monte Carlo standard error (``mc_error``).
        """
        rows = [self._moves[k].as_row() for k in self._ranked]
        index = pd.Index([_describe(self.changes[k]) for k in self._ranked], name=CHANGE)
        return pd.DataFrame(rows, index)[["estimate", "p05", "p95", "mc_error"]]

    def answer(self) -> Answer:
        """Return the short answer: the effect of a single change, or the assumptions that matter most."""
        return self._single() if self._is_single else self._ranking()

    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot survival before and after a change, or the effect of each assumption, with the printed intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        axes, wording = axes_or_new(ax, self._size()), self.results.wording
        (self._plot_single if self._is_single else self._plot_ranking)(axes)
        notes = [self._difference_sentence(), *self._unused_settings] if self._is_single else []
        notes += [
            *assuming_briefly(self._settings),
            self.basis_note().replace("Brackets", "Bars"),
            *wording.study.caveats(),
        ]
        return add_heading(axes, self.finding(), notes)

    def chart(self) -> dict[str, bytes]:
        """Render `plot` and return its SVG, PNG and PDF files by name."""
        with house_style():
            figure = Figure(self._size(), layout="constrained")
            self.plot(figure.subplots())
            return rendered(figure, CHANGE, capital(self.finding()), self.answer().paragraph)

    def _labels(self) -> list[str]:
        if self._is_single:
            return [
                self._label(point, case) for point in self.results.table.points for case in (BEFORE, AFTER)
            ]
        return [
            f"{CANDIDATES[key][0]}: {value_words(key, value)}"
            for k in self._ranked[: 2 * MOST_SHOWN]
            for key, value in self.changes[k].items()
        ]

    def _size(self) -> tuple[float, float]:
        heading = (
            len(self.finding()) // TITLE_LETTERS
            + len("".join(assuming_briefly(self._settings))) // NOTE_LETTERS
        )
        return WIDTH, height_for([*map(wrapped_label, self._labels())]) + 0.2 * heading

    def _plot_single(self, axes: Axes) -> None:
        wording, bars = self.results.wording, []
        for point in self.results.table.points:
            for case, table, at in (
                (BEFORE, self.results.table, point),
                (AFTER, self.after, self._changed(point, 0)),
            ):
                row, war = table.row(self._survival, at), table.get(WAR, at)
                baselines = {
                    arm: table.row(self._survival, at, arm=arm).value
                    for arm in (MONITORING_ONLY, UKRAINE_ALONE)
                }
                label, risk = self._label(point, case), self._level(war, 1)
                bars.append(
                    Bar(label, row.value, wording.interval(row), risk, Colour.PLAN, baselines, case == BEFORE)
                )
        plot_bars(axes, bars, self._survival_name)

    def _plot_ranking(self, axes: Axes) -> None:
        labels = self._labels()
        for y, row in enumerate(self._moves[k] for k in self._ranked[: len(labels)]):
            axes.hlines(
                y, 100 * (row.value - row.error), 100 * (row.value + row.error), Colour.PLAN, lw=5, alpha=0.3
            )
            axes.plot(100 * row.value, y, "o", color=Colour.PLAN)
        axes.axvline(0, color=GREY, lw=0.8)
        axes.set_yticks(range(len(labels)), [*map(wrapped_label, labels)], fontsize=9)
        axes.set(ylim=(len(labels) - 0.5, -0.5), xlabel="Change in percentage points")
        axes.spines[["top", "right"]].set_visible(False)

    def rows(self) -> list[dict[str, Any]]:
        """Return every quantity of every framework before and after each change, as ``--format json`` lists them."""
        rows = []
        for change in self._ranked:
            for point in self.results.table.points:
                for name in (HOLDS, ATTACKS, WAR, CONTRIBUTION_KEY):
                    key, baseline, _ = LIKELY_ROWS[name]
                    after = self.after.row(key, self._changed(point, change), baseline)
                    moved = self._move(key, change, [(point, OWN), *[(point, baseline)] * bool(baseline)])
                    before = self.results.table.row(key, point, baseline)
                    paired = before.value if before.runs == moved.runs else after.value - moved.value
                    rows.append(
                        {"settings": dict(self.changes[change]), "point": point, "quantity": name}
                        | {"draws": moved.runs // BLOCK, "before": paired}
                        | {"after": after.value, **moved.columns("change")}
                        | {"likely_low": moved.p05, "likely_high": moved.p95}
                    )
        return rows

    def _changed(self, point: int, change: int) -> int:
        return point * len(self.changes) + change

    def _move(self, key: str, change: int, arms: Sequence[tuple[int, str]]) -> Estimate:
        """Estimate how a change moves the level of one arm, or the difference between two."""
        before: list[Arm] = [self.results.table.points[point].arms[arm] for point, arm in arms]
        after = [self.after.points[self._changed(point, change)].arms[arm] for point, arm in arms]
        return linear_combination(key, [after[0], *before[1:]], [before[0], *after[1:]])

    @cached_property
    def _answer_arms(self) -> list[tuple[int, str]]:
        """The (design point, arm) pairs whose difference in survival is the main result."""
        points, named = [*self.results.table.points], self.results.wording.named
        return (
            [(points[1], OWN), (points[0], OWN)]
            if len(points) == 2
            else [(named, OWN), (named, UKRAINE_ALONE)]
        )

    @property
    def _name(self) -> str:
        (first, _), (second, baseline) = self._answer_arms
        subject = self.results.wording.subject
        return (
            f"the {CONTRIBUTION}" if baseline else f"survival under {subject(first)} minus {subject(second)}"
        )

    @cached_property
    def _before(self) -> Estimate:
        first, second = (self.results.table.points[point].arms[arm] for point, arm in self._answer_arms)
        return linear_combination(self._survival, [first], [second])

    @cached_property
    def _moves(self) -> list[Estimate]:
        return [self._move(self._survival, k, self._answer_arms) for k in range(len(self.changes))]

    @cached_property
    def _ranked(self) -> list[int]:
        return sorted(range(len(self.changes)), key=lambda change: -abs(self._moves[change].value))

    def _signed(self, change: int) -> str:
        return format_points(self._moves[change].value, 1, signed=True)

    @property
    def _is_single(self) -> bool:
        return len(self.changes) == 1

    @property
    def _origin_note(self) -> str:
        return self.results._origin_note

    @property
    def _survival(self) -> str:
        return LASTS if LASTS in (self.results.table.survival, self.after.survival) else HOLDS

    @property
    def _survival_name(self) -> str:
        days = {point.days for table in (self.results.table, self.after) for point in table.points.values()}
        return self.results.wording.survival_name if len(days) == 1 else "survival to the horizon"

    @property
    def _settings(self) -> str:
        """The settings of the comparison in words, with a remark if the change replaces any of them."""
        words = self.results.wording.settings
        own, new = (
            {*map(setting_of, (*each, *expanded(stored_settings(each))))}
            for each in (self.results.study.settings, self.changes[0])
        )
        changed = long_list(describe_settings(self.changes[0]))
        if changed or (long_list(words) and own & new):
            before = [f"before the change, {clause}" for clause in words.items]
            return Clauses.of([*before, *(f"after the change, {clause}" for clause in changed)])
        return f"{words} before the change" if words and self._is_single and own & new else words

    @cached_property
    def _unused_settings(self) -> list[str]:
        """The notes on those settings of a single change, or of the comparison, that cannot have an effect."""
        return study_notes(self.results.study, self.changes[0])

    def _cases(
        self, selection: Selection, point: int, change: int = 0
    ) -> tuple[Estimate, Estimate, Estimate]:
        """Return a quantity before and after a change, and the paired difference."""
        tables = (self.results.table, point), (self.after, self._changed(point, change))
        before, after = (selection.estimate(*each) for each in tables)
        if not (before.is_known and after.is_known and selection.key in QUANTITIES):
            return before, after, NOTHING
        old, new = (
            [*table.recorded(selection.key, at, selection.baseline, selection.arm).values()]
            for table, at in tables
        )
        return before, after, linear_combination(selection.key, [new[0], *old[1:]], [old[0], *new[1:]])

    @cached_property
    def _main(self) -> tuple[Estimate, Estimate, Estimate]:
        """Survival before and after the change, and the difference, under the framework that the sentences describe."""
        return self._cases(Selection(self._survival), self._answer_arms[1][0])

    def _condition(self, change: int = 0) -> str:
        words = describe_settings(self.changes[change])
        if clauses := long_list(words):
            return f"{len(clauses)} settings change"
        return words or "nothing changes"

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if not self._is_single:
            largest = self._ranked[0]
            return f"{self._name} changes by {self._signed(largest)} points if {self._condition(largest)}"
        before, after, moved = self._main
        old, new = told_apart(before.value, after.value)
        subject = f"{self._survival_name} under {self.results.wording.subject(self._answer_arms[1][0])}"
        if old == new:
            return f"{subject} stays at {old} if {self._condition()}"
        if not abs(moved.value) > CLEAR * moved.error:
            return f"{subject} shows no clear change ({old} before, {new} after) if {self._condition()}"
        return (
            f"{subject} {'rises' if moved.value > 0 else 'falls'} from {old} to {new} if {self._condition()}"
        )

    def basis_note(self) -> str:
        """Return a sentence on the runs and on the intervals that are shown."""
        wording = self.results.wording
        if self._is_single:
            ranged = any(map(ends_of, self.changes[0].values()))
            return wording.basis_note() + " After the change, they include the given ranges." * (
                ranged and wording.calibrated
            )
        runs = f"{self._moves[self._ranked[0]].runs} runs {wording.basis_words}"
        return f"Changes are in percentage points ± their Monte Carlo standard error ({runs})."

    def _difference_sentence(self) -> str:
        moved = self._main[2]
        interval = self.results.wording.brackets(moved, 1, named=True)
        return f"The difference is {format_points(moved.value, 1, signed=True)} percentage points{interval}."

    def _single(self, titled: bool = False) -> Answer:
        wording = self.results.wording
        old, new = (format_points(self._before.value + shift, 1) for shift in (0, self._moves[0].value))
        course = f"stays at about {old}" if old == new else f"goes from {old} to {new}"
        sentences = [
            f"In the model{'' if wording.calibrated else ' at fixed parameters'}, {self.finding()}.",
            self._difference_sentence(),
            f"{capital(self._name)} {course} percentage points, a change of {self._signed(0)}"
            f"{wording.brackets(self._moves[0], 1)}.",
        ]
        rows = []
        for point in self.results.table.points:
            columns = (self._cases(each, point) for each in selections(MAIN, self._survival).values())
            for case, lasts, gain, war in zip(CASES, *columns, strict=True):
                cells = (
                    [self._points(lasts, " points"), self._points(gain), self._points(war, " points")]
                    if case == DIFFERENCE
                    else [self._level(lasts), self._points(gain), self._level(war, 1)]
                )
                rows.append([self._label(point, case, titled), *cells])
        heads = [
            "case",
            self._survival_name,
            f"{CONTRIBUTION},\npercentage points",
            "risk of direct war\nper year",
        ]
        error = self._main[2].error
        notes = [
            *self._unused_settings,
            self.basis_note(),
            *[
                f"Monte Carlo standard error of the difference in survival: {format_points(error, 1)} points. "
                "Differences are taken before rounding."
            ]
            * bool(error >= 0),
            f"The {CONTRIBUTION} is the gain over {UKRAINE_ALONE}. "
            + ("This is not a forecast." if UNMEANT in self.changes[0] else wording.assumption_note()),
            *wording.early_period_notes(),
            *self.results.study.caveats(),
        ]
        return Answer(f"What if {self._condition()}?", sentences, heads, rows, notes, self._settings)

    def _label(self, point: int, case: str, titled: bool = True) -> str:
        if len(self.results.table.points) == 1:
            return case if case == DIFFERENCE else f"{case} the change"
        wording = self.results.wording
        name = wording.title(Line("", point)) if titled else wording.label(point)
        return case if case == DIFFERENCE else f"{name}, {case}"

    def _level(self, row: Estimate, digits: int = 0) -> str:
        return (
            format_percent(row.value, digits) + self.results.wording.brackets(row, digits)
            if row.is_known
            else "-"
        )

    def _points(self, row: Estimate, unit: str = "") -> str:
        interval = self.results.wording.brackets(row, 1)
        return f"{format_points(row.value, 1, signed=True)}{unit}{interval}" if row.is_known else "-"

    def _ranking(self) -> Answer:
        by_key: dict[str, list[int]] = {}
        for change in self._ranked:
            by_key.setdefault(next(iter(self.changes[change])), []).append(change)
        rows = []
        for key, own in [*by_key.items()][:MOST_SHOWN]:
            cells = [self._cell(key, change) for change in sorted(own)]
            rows.append([CANDIDATES[key][0], key, *cells, *[""] * (2 - len(cells))])
        largest = self._ranked[0]
        [(key, value)] = self.changes[largest].items()
        wording = self.results.wording
        sentences = [
            f"In the model, {self._name} is {wording.in_points(self._before)}.",
            f"The assumption that moves it most is “{CANDIDATES[key][0]}”: at {format_value(key, value)} it changes by "
            f"{self._signed(largest)} points."
            if float(self._signed(largest))
            else "None of the assumptions moves it by as much as 0.1 points.",
        ]
        notes = [
            f"{len(by_key)} uncalibrated assumptions were each set to a low and a high value.",
            self.basis_note(),
            *wording.limit_notes,
            *self.results.study.caveats(),
        ]
        heads = ["assumption", "key", "change at one value", "at the other"]
        return Answer(
            "Which assumptions move the answer most?", sentences, heads, rows, notes, wording.settings
        )

    def _cell(self, key: str, change: int) -> str:
        value, error = self.changes[change][key], self._moves[change].error
        return f"{format_value(key, value)}: {self._signed(change)}" + f" ± {format_points(error, 1)}" * (
            error >= 0
        )


def open_answer(folder: str | Path) -> Results | ChangeResults:
    """Open the results that a folder was made for: its what-if if it has one, and otherwise its comparison or sweep."""
    place = user_path(folder, "folder")
    if not has_changes(place):
        return Results(folder)
    results = Results.from_folder(open_results(place, runs_alone=True))
    return stored_changes(results) or results


def stored_changes(results: Results, partial: bool = False) -> ChangeResults | None:
    """Return the what-if in the folder of a comparison, or None if it has none that belongs to its runs.

    An unfinished what-if raises `CeasefireError`, as a damaged one does, unless `partial` allows leaving it out.
    """
    folder, study = results.source.folder, results.study
    if not has_changes(folder):
        return None
    if partial and not inspect_folder(folder / CHANGED).finished:
        notice(f"{folder / CHANGED} is unfinished, so the what-if is left out")
        return None
    after = Results(folder / CHANGED)
    if after.failed:
        raise RunFailed(
            f"{after.failed} runs with the changed settings failed. {first_failure(after.folder)}"
        )
    bundles = after.study.named.get(CHANGE)
    same = all(
        getattr(study, name) == getattr(after.study, name)
        for name in ("seed", "scenario", "fixed_parameters")
    )
    same &= study.parameters == {"framework": after.study.parameters.get("framework")}
    if not (same and (bundles or after.study.runs >= most_runs(results))):
        notice(
            f"{folder / CHANGED} is left out, because the comparison has changed; repeat the what-if with --resume"
        )
        return None
    changes = [
        {key: value for key, value in settings.items() if study.settings.get(key) != value}
        for settings in (bundles.values() if bundles else [after.study.settings])
    ]
    if not bundles and VIOLATOR in study.settings.keys() - after.study.settings.keys():
        changes[0][INCENTIVE] = CALIBRATED
    after.table.read_all_columns()
    return ChangeResults(results, after.table, changes)


def most_runs(results: Results) -> int:
    """Return the largest number of runs of any framework. A target precision may have stopped them early."""
    return max(len(point.arms[OWN]) for point in results.table.points.values())


def _describe(settings: Mapping[str, Any]) -> str:
    return " and ".join(f"{key} = {value}" for key, value in settings.items())
