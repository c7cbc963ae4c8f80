"""Run the stages of `ceasefire.design`. Each is an ordinary sweep with its own seed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd

from analysis.estimation.choice import (
    MOST_CLOSE,
    MOST_STEPS,
    Places,
    Selection,
    Stage,
    most_search_runs,
    search,
)
from analysis.estimation.estimate_table import OWN, EstimateTable
from analysis.estimation.goal import BLOCK, OPTION, Goal
from analysis.results.design_results import DesignResult
from analysis.results.exports.answer_files import store_answer
from analysis.results.study_results import Results
from analysis.storage.assumption_runs import step_table
from analysis.storage.results_folder import ResultsFolder, open_unchecked
from analysis.storage.stored_tables import first_failure
from ceasefire.api.assumptions import announce_time
from ceasefire.api.running import Execution, Sweep
from environment.errors import BadInput, RunFailed
from environment.support.formatting import counted, listed
from environment.support.user_files import user_path
from experiments.designs.assumption_studies import PAIRS_PER_SET, with_baselines
from experiments.designs.option_studies import REFERENCE, Options, with_attempts_for
from experiments.designs.study import Study
from experiments.designs.study_commands import DESIGN
from experiments.designs.study_model import NO_BASELINE
from experiments.running.progress import showing_progress
from experiments.running.warmup import warm
from experiments.storage.folder import check_folder, has_search, is_design, is_ours, last_folder, store_files
from experiments.storage.kept_runs import count_kept_runs, noting_kept_runs
from experiments.storage.lock import FolderLock
from experiments.storage.search_folder import Outcome, Request, SearchFolder, assumptions_stage
from experiments.sweep import checked_workers, claimed_folder
from experiments.versioning.identity import SEMANTICS

FEW_OPTIONS = 12
"""Up to this many options, all are run afresh and shown."""
MOST_RIVALS = 6
"""The options that are run under other assumptions, besides the choice and the reference."""


class Design:
    """A choice among the options of a study that has been checked and is ready to run. Nothing has been written yet.

    `quantity` and `limits` are as the user gave them, and `draws` is the number of sets of other assumptions.
    """

    def __init__(
        self, study: Study, quantity: str, limits: Mapping[str, object], draws: int, execution: Execution
    ) -> None:
        self._execution, self._stages, self._search_runs = execution, 0, 0
        with showing_progress(execution.progress):
            self._prepare(study, quantity, limits, draws)
            study = self._options.study
            if execution.resume:
                folder = user_path(execution.out, "--out") if execution.out else self._default_to_resume()
                self._execution = replace(execution, out=folder)
                if (resumed := SearchFolder(folder).resumed(study)) != study:
                    self._prepare(resumed, quantity, limits, draws)

    def _prepare(self, study: Study, quantity: str, limits: Mapping[str, object], draws: int) -> None:
        self._options = Options(study)
        design, kind = self._options.design, study.declaration
        days, *other_periods = sorted({float(scenario.values[kind.horizon]) for scenario in design.scenarios})
        if other_periods:
            periods = listed([f"{each:g}" for each in (days, *other_periods)])
            raise BadInput(
                "days", periods, "one period for all options, because a shorter one would win by itself"
            )
        self._goal = Goal.read(quantity, limits, days, design.own_outcomes, kind)
        asked = with_attempts_for(study, [measure.name for measure in self._goal.measures])
        if asked != study:
            self._options = Options(asked)
        self._request = Request(
            quantity=quantity,
            limits={name: limit.value for name, limit in zip(limits, self._goal.limits, strict=True)},
            draws=0 if study.ranges() else draws,  # a set of assumptions has single values
            model_version=design.points[0].recipe.model_version or SEMANTICS,
            classes=sorted(own.digest for own in design.own_classes.values()),
        )

    def _default_to_resume(self) -> Path:
        """Return the latest default folder that holds this request, or else the one that differs least."""
        study = self._options.study

        def distance(folder: Path) -> float:
            return (
                len(SearchFolder(folder).differences(study, self._request)) if has_search(folder) else np.inf
            )

        return last_folder(study.model_copy(update={"name": DESIGN}), study.seed or 0, distance=distance)

    @contextmanager
    def claiming_folder(self) -> Iterator[Path]:
        """Yield the results folder, after checking that it is new or, when resuming, that of a design."""
        named = self._options.study.model_copy(update={"name": DESIGN})
        with claimed_folder(self._execution.out, named, resume=False) as folder:
            check_folder(folder, self._execution.resume)
            if folder.exists() and is_ours(folder) and not is_design(folder):
                raise BadInput(
                    "--out", str(folder), "a new folder or that of a design; this one holds a sweep"
                )
            yield folder

    def run(self, folder: Path) -> DesignResult:
        """Search, run the reported options afresh, and finish the folder with the answer."""
        self._folder = SearchFolder(folder)
        with (
            showing_progress(self._execution.progress),
            FolderLock(self._folder.path),
            noting_kept_runs(folder),
        ):
            self._folder.begin(self._options.study, self._request)
            self._announce(folder)
            selection = search(np.array(self._options.numbers), self._simulate, self._options.study.runs)
            reported, outcome = self._to_report(selection)
            study = self._options.study_of(reported, **self._baselines)
            with self._sweep(study, folder).simulating() as fresh:
                _refuse_failed(folder, fresh.failed)
                if self._request.draws and outcome.choice is not None:
                    outcome = self._under_other_assumptions(outcome, reported, fresh)
                self._folder.finish(outcome)
                result = DesignResult.from_folder(fresh.source)
                store_files(folder, result.choice_files())
                store_answer(folder, result, self._execution.figures)
        return result

    @property
    def _baselines(self) -> dict[str, bool | None]:
        """The fields that give the reported options their baselines. Talks run none, as the answer uses none."""
        if not self._options.study.declaration.runs_both_baselines:
            return {"ukraine_alone": False, "monitoring_only": False}
        return {"ukraine_alone": any(measure.needs_ukraine_alone for measure in self._goal.measures) or None}

    def _announce(self, folder: Path) -> None:
        """Say how many runs are left at most, and how long they take, and do any slow work that they need."""
        study, count = self._options.study, len(self._options.numbers)
        reported = min(count, max(FEW_OPTIONS, 2 + MOST_STEPS + len(study.varied()) + MOST_CLOSE))
        under_assumptions = min(count, 2 + MOST_RIVALS) * self._request.draws * PAIRS_PER_SET
        baselines = 2 if study.declaration.runs_both_baselines else 0
        most = most_search_runs(count, study.runs) + (reported + baselines) * study.runs + under_assumptions
        left, design, execution = most - count_kept_runs(folder), self._options.design, self._execution
        if self._folder.has_outcome():
            left = reported * study.runs
        elif execution.progress:
            note = f"choosing among {counted(count, 'option')} takes up to {left:,} runs"
            if not execution.cluster:
                warm()  # the forecast times the compiled model
            in_python = bool(design.own_classes) or not design.points[0].recipe.is_of_model
            announce_time(note, [*design.shards()], left, execution, in_python)
        study.declaration.prepare(
            design.scenarios, left, checked_workers(execution.workers, execution.cluster)
        )

    def _to_report(self, selection: Selection) -> tuple[list[int], Outcome]:
        """Return the options that are run afresh, and the outcome of the search in terms of their places."""
        choice, finalists = selection
        gains = finalists.gain.value[np.isfinite(finalists.gain.value)]
        small = self._goal.measure.small_amount(float(np.median(gains)) if len(gains) else 0.0).size
        steps = finalists.steps(small)
        undone = {} if choice is None else self._options.undone(choice)
        chosen = [] if choice is None else [choice]
        reported = [*dict.fromkeys([REFERENCE, *chosen, *undone.values(), *steps])]
        if choice is not None:
            reported += [each for each in finalists.close_to(choice, small) if each not in reported][
                :MOST_CLOSE
            ]
        if len(self._options.numbers) <= FEW_OPTIONS:
            reported += [each for each in self._options.numbers if each not in reported]
        return reported, Outcome(
            options=len(self._options.numbers),
            runs=self._search_runs,
            choice=None if choice is None else reported.index(choice),
            steps=[reported.index(step) for step in steps],
            undone={factor: reported.index(option) for factor, option in undone.items()},
        )

    def _under_other_assumptions(self, outcome: Outcome, reported: Sequence[int], fresh: Results) -> Outcome:
        """Run the choice, the reference and the first rivals that seem within the limits on the same sets."""
        assert outcome.choice is not None
        points = range(len(reported))
        seem_within = self._goal.stage(self._rows(fresh.estimate_table, points)).seem_within()
        compared = [*dict.fromkeys([outcome.choice, REFERENCE])]
        rivals = [point for point in points if point in seem_within and point not in compared]
        tested = [*compared, *rivals[:MOST_RIVALS]]
        studies = self._options.over_sets([reported[point] for point in tested], self._request.draws)
        for point, study in zip(tested, studies, strict=True):
            self._stage(assumptions_stage(point), study, [reported[point]] * study.size())
        assert studies[0].sample
        return replace(outcome, tested=tested, assumptions=len(studies[0].sample.keys))

    def _simulate(self, name: str, options: Places, runs: int) -> Stage:
        self._stages += 1
        self._search_runs += len(options) * runs
        study = self._options.study_of(options, runs=runs, seed=self._options.stage_seed(self._stages))
        return self._goal.stage(self._stage(name, study, [*options]))

    def _stage(self, name: str, study: Study, options: Sequence[int]) -> pd.DataFrame:
        """Return the rows of a stage, which is simulated unless it is stored. `options` has each point's."""
        if not self._folder.has_stage(name):
            step = study.model_copy(update={"name": name, "comparison": NO_BASELINE})
            step = with_baselines(step) if self._goal.needs_baselines else step
            stored = open_unchecked(self._sweep(step, self._folder.path / name).simulate())
            _refuse_failed(stored.folder, stored.failed)
            table = self._step_table(stored)
            self._folder.store_stage(name, self._rows(table, options, by_point=bool(study.sample)))
        self._folder.remove_sweep(name)
        return self._folder.stage(name)

    def _sweep(self, study: Study, folder: Path) -> Sweep:
        sweep = Sweep(study, replace(self._execution, out=folder, resume=True, is_default=False))
        sweep.is_prepared = True  # all options were prepared at the start
        return sweep

    def _step_table(self, stored: ResultsFolder) -> EstimateTable:
        """Return the estimates of a stage's sweep, reading as few columns as its kind allows."""
        if stored.study.declaration.reads_all_columns:
            return Results.from_folder(stored).estimate_table
        return step_table(stored, self._goal.measures, self._options.design.own_outcomes)

    def _rows(self, table: EstimateTable, options: Sequence[int], by_point: bool = False) -> pd.DataFrame:
        """Return a row for each run, with its option, its block and its contributions. A set is a block `by_point`."""
        parts = []
        for point, option in enumerate(options):
            arm = table.points[point].arms[OWN]
            blocks = np.arange(len(arm)) if arm.blocks is None else arm.blocks
            place = {OPTION: option, BLOCK: point if by_point else blocks}
            parts.append(pd.DataFrame(place | self._goal.contributions(table, point)))
        return pd.concat(parts, ignore_index=True)


def _refuse_failed(folder: Path, failed: int) -> None:
    """Raise `RunFailed` if runs have failed, because leaving them out could favour an option."""
    if failed:
        runs = counted(failed, "run")
        raise RunFailed(f"{runs} failed in {folder}, so no option is chosen. {first_failure(folder)}")
