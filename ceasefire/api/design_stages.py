"""Take a choice of `ceasefire.design` from its request to its finished results folder."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import numpy as np

from analysis.estimation.goal import Goal
from analysis.results.design_results import DesignResult
from analysis.results.exports.answer_files import store_answer
from ceasefire.api.assumptions import announce_time
from ceasefire.api.design_runs import StageRunner, refuse_failed
from ceasefire.api.design_searches import Search, SearchOverSets, SearchUnderViews
from ceasefire.api.running import Execution
from environment.errors import BadInput, notice
from environment.support.formatting import counted, listed
from environment.support.user_files import user_path
from experiments.designs.option_studies import Options, with_attempts_for, without_held_terms
from experiments.designs.study import Study
from experiments.designs.study_commands import DESIGN
from experiments.designs.views import Views
from experiments.running.progress import showing_progress
from experiments.running.warmup import warm
from experiments.storage.folder import check_folder, has_search, is_design, is_ours, last_folder, store_files
from experiments.storage.kept_runs import count_kept_runs, noting_kept_runs
from experiments.storage.lock import FolderLock
from experiments.storage.search_folder import Request, SearchFolder
from experiments.sweep import checked_workers, claimed_folder, design_of
from experiments.versioning.identity import SEMANTICS

SET_RUNS = 12
"""Preparing a set of assumptions for an option takes about as long as this many runs."""


class Design:
    """A choice among the options of a study that has been checked and is ready to run. Nothing has been written yet.

    `quantity` and `limits` are as the user gave them. It is made over `draws` sets of assumptions, or under `views`.
    """

    _request: Request

    def __init__(
        self,
        study: Study,
        quantity: str,
        limits: Mapping[str, object],
        draws: int,
        views: Views,
        execution: Execution,
    ) -> None:
        self._execution, self._views = execution, views
        with showing_progress(execution.progress):
            self._prepare(study, quantity, limits, draws)
            if execution.resume:
                folder = user_path(execution.out, "--out") if execution.out else self._default_to_resume()
                self._execution = replace(execution, out=folder)
                self._adopt(SearchFolder(folder), quantity, limits)

    def _adopt(self, folder: SearchFolder, quantity: str, limits: Mapping[str, object]) -> None:
        """Take over the model version and the title of a stored search, and the method of an earlier release."""
        study, request = self._options.study, folder.resumed_request(self._request)
        resumed = folder.resumed(study)
        if request.is_averaged != self._request.is_averaged and self._request.draws:
            notice(
                f"{folder.path.parent} was begun by an earlier release, so it searches at the default assumptions"
            )
        if resumed != study or request != self._request:
            self._prepare(resumed, quantity, limits, request.draws if request.is_averaged else 0)
            self._request = folder.resumed_request(self._request)

    def _prepare(self, study: Study, quantity: str, limits: Mapping[str, object], draws: int) -> None:
        study = study if draws else without_held_terms(study)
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
            draws=draws,
            model_version=design.points[0].recipe.model_version or SEMANTICS,
            classes=sorted(own.digest for own in design.own_classes.values()),
            is_averaged=bool(draws),
            views=self._views,
        )

    def _default_to_resume(self) -> Path:
        """Return the latest default folder that holds this request, or else the one that differs least."""
        study = self._options.study

        def distance(folder: Path) -> float:
            if not has_search(folder):
                return np.inf
            stored = SearchFolder(folder)
            request = stored.resumed_request(self._request)
            return len(
                stored.differences(study if request.is_averaged else without_held_terms(study), request)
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
        stored = SearchFolder(folder)
        runner = StageRunner(self._options, self._goal, stored, self._execution)
        search = self._search(runner)
        with showing_progress(self._execution.progress), FolderLock(stored.path), noting_kept_runs(folder):
            stored.begin(self._options.study, self._request)
            self._get_ready(search, folder)
            reported, outcome = search.run()
            with runner.sweep(search.report_study(reported), folder).simulating() as fresh:
                refuse_failed(folder, fresh.failed)
                stored.finish(outcome)
                result = DesignResult.from_folder(fresh.source)
                store_files(folder, result.choice_files())
                store_answer(folder, result, self._execution.figures)
        return result

    def _search(self, runner: StageRunner) -> Search:
        if self._views:
            return SearchUnderViews(self._options, self._goal, runner, self._views)
        if self._request.is_averaged:
            return SearchOverSets(self._options, self._goal, runner, self._request.draws)
        return Search(self._options, self._goal, runner)

    def _get_ready(self, search: Search, folder: Path) -> None:
        """Say how many runs are left at most and how long they take, and do any slow work that they need."""
        options, execution, kind = self._options, self._execution, self._options.study.declaration
        is_finished = SearchFolder(folder).has_outcome()
        left = 0 if is_finished else search.most_runs() - count_kept_runs(folder)
        if execution.progress and not is_finished:
            note = f"choosing among {counted(len(options.numbers), 'option')} takes up to {left:,} runs"
            if not execution.cluster:
                warm()  # the forecast times the compiled model
            in_python = bool(options.design.own_classes) or not options.design.points[0].recipe.is_of_model
            work = left * (1 + SET_RUNS * search.most_sets() / search.most_runs())
            announce_time(note, [*options.design.shards()], round(work), execution, in_python)
        if kind.needs_preparation:
            groups = design_of(search.report_study(options.numbers)).groups
            workers = checked_workers(execution.workers, execution.cluster)
            kind.prepare([group.scenario for group in groups], left, workers)
