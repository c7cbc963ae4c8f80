"""The three searches of `ceasefire.design`: at the default assumptions, over sets of assumptions, and under views."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np
import pandas as pd

from analysis.estimation.choice import (
    DOUBT_FACTOR,
    MOST_CLOSE,
    MOST_DOUBTFUL,
    MOST_STEPS,
    Places,
    Selection,
    Stage,
    most_search_runs,
    search,
    search_stages,
)
from analysis.estimation.choice_over_sets import by_effect_on_mean
from analysis.estimation.estimates import FEWEST_BLOCKS
from analysis.estimation.goal import OPTION, Goal
from analysis.estimation.regret import leaders, worst_regret
from analysis.estimation.search_over_sets import most_search_sets, search_over_sets
from ceasefire.api.design_runs import StageRunner
from experiments.designs.assumption_studies import MOST_TRIED, tried_ranges
from experiments.designs.option_studies import REFERENCE, Options
from experiments.designs.study import Study
from experiments.designs.views import Views, under_views
from experiments.storage.search_folder import ENDS, VARIED, Outcome
from experiments.uncertainty.assumption_sets import AssumptionSets
from experiments.uncertainty.parameter_sets import BLOCK

FEW_OPTIONS = 12
"""Up to this many options, all are run afresh and shown."""
SETS_FOR_AN_END = 4
"""The sets of a finalist for each of which one is run at each end of an assumption's range."""


class Search:
    """The search at the default assumptions. It reports the options that `report_study` then runs afresh."""

    most_steps, most_close = MOST_STEPS, MOST_CLOSE
    """The steps of the frontier, and the close rivals of the choice, that are reported."""

    def __init__(self, options: Options, goal: Goal, runner: StageRunner) -> None:
        self._options, self._goal, self._runner = options, goal, runner
        self._study, self._count = options.study, len(options.numbers)

    @property
    def most_reported(self) -> int:
        """The most options that are reported."""
        return min(
            self._count, max(FEW_OPTIONS, 2 + self.most_steps + len(self._study.varied()) + self.most_close)
        )

    def most_runs(self) -> int:
        """Return the most runs of the search and of its report."""
        baselines = 2 if self._study.declaration.runs_both_baselines else 0
        return (
            most_search_runs(self._count, self._study.runs)
            + (self.most_reported + baselines) * self._study.runs
        )

    def most_sets(self) -> int:
        """Return how often a set of assumptions is prepared for an option, at most."""
        return 0

    def run(self) -> tuple[list[int], Outcome]:
        """Search, and return the options to report and the outcome in terms of their places."""
        return self._to_report(search(np.array(self._options.numbers), self._simulate, self._study.runs))

    def report_study(self, reported: Sequence[int]) -> Study:
        """Return the study of the reported options. Talks run no baseline, as the answer uses none."""
        if not self._study.declaration.runs_both_baselines:
            return self._options.study_of(reported, ukraine_alone=False, monitoring_only=False)
        needs_alone = any(measure.needs_ukraine_alone for measure in self._goal.measures)
        return self._options.study_of(reported, ukraine_alone=needs_alone or None)

    def _simulate(self, name: str, options: Places, runs: int) -> Stage:
        study = self._options.study_of(options, runs=runs, seed=self._runner.next_seed())
        return self._goal.stage(self._runner.rows(name, study, [*options]))

    def _to_report(self, selection: Selection) -> tuple[list[int], Outcome]:
        choice, finalists, frontier = selection
        small = self._small_amount(finalists)
        steps = frontier.steps(small, self.most_steps)
        undone = {} if choice is None else self._options.undone(choice)
        close = [] if choice is None else finalists.close_to(choice, small)
        reported, outcome = self._listed(choice, steps, [*undone.values()], close)
        return reported, replace(
            outcome, undone={factor: reported.index(each) for factor, each in undone.items()}
        )

    def _small_amount(self, stage: Stage) -> float:
        gains = stage.gain.value[np.isfinite(stage.gain.value)]
        return self._goal.measure.small_amount(float(np.median(gains)) if len(gains) else 0.0).size

    def _listed(
        self, choice: int | None, shown: Sequence[int], others: Sequence[int], close: Sequence[int]
    ) -> tuple[list[int], Outcome]:
        """Return the options to report, and an outcome whose table has the `shown` ones."""
        chosen = [] if choice is None else [choice]
        reported = [*dict.fromkeys([REFERENCE, *chosen, *others, *shown])]
        reported += [each for each in close if each not in reported][: self.most_close]
        if self._count <= FEW_OPTIONS:
            reported += [each for each in self._options.numbers if each not in reported]
        return reported, Outcome(
            options=self._count,
            runs=self._runner.runs,
            choice=None if choice is None else reported.index(choice),
            steps=[reported.index(step) for step in shown],
            undone={},
        )


class SearchOverSets(Search):
    """The search in which each block of runs has its own set of assumptions. A finalist gets `sets` of them."""

    most_steps, most_close = 4, 1

    def __init__(self, options: Options, goal: Goal, runner: StageRunner, sets: int) -> None:
        super().__init__(options, goal, runner)
        self._sets = sets
        self._end_sets = max(FEWEST_BLOCKS, sets // SETS_FOR_AN_END)
        self._stages: list[tuple[AssumptionSets, pd.DataFrame]] = []

    def most_runs(self) -> int:
        """Return the most runs of the search and of its report."""
        return BLOCK * self.most_sets() + (self.most_reported + 2) * self._study.runs

    def most_sets(self) -> int:
        """Return how often a set of assumptions is prepared for an option, at most."""
        reporting = self.most_reported * self._sets + 2 * MOST_TRIED * self._end_sets
        return most_search_sets(self._count, self._sets) + reporting

    def run(self) -> tuple[list[int], Outcome]:
        """Search, run the options to report on fresh sets, and try the assumptions that seem to decide the risk."""
        selection = search_over_sets(np.array(self._options.numbers), self._simulate, self._sets)
        reported, outcome = self._to_report(selection)
        self._simulate(VARIED, np.array(reported), BLOCK * self._sets)
        outcome = replace(outcome, assumptions=len(self._options.open_ranges))
        if selection.choice is None:
            return reported, outcome
        ends = self._options.study_at_ends(selection.choice, self._by_influence(selection.choice))
        if ends is None:
            return reported, outcome
        self._run_over_sets(ENDS, ends, range(ends.size()), self._end_sets)
        return reported, replace(outcome, ends=tried_ranges(ends))

    def _simulate(self, name: str, options: Places, runs: int) -> Stage:
        sets, rows = self._run_over_sets(name, self._options.study_of(options), [*options], runs // BLOCK)
        self._stages.append((sets, rows))
        return self._goal.stage(rows)

    def _run_over_sets(
        self, name: str, study: Study, options: Sequence[int], count: int
    ) -> tuple[AssumptionSets, pd.DataFrame]:
        seed = self._runner.next_seed()
        sets = self._options.assumption_sets(count, seed)
        stage = study.model_copy(update={"runs": BLOCK * count, "seed": seed})
        return sets, self._runner.rows(name, stage, options, sets)

    def _by_influence(self, choice: int) -> list[str]:
        """Return the assumptions in the order of their apparent influence on the first limited quantity."""
        limited = self._goal.limits[0].measure.name
        stages = [(sets, rows.loc[rows[OPTION] == choice, limited]) for sets, rows in self._stages]
        points = pd.DataFrame([each for sets, amounts in stages if len(amounts) for each in sets])
        return by_effect_on_mean(
            points, np.concatenate([amounts for _, amounts in stages]).reshape(-1, BLOCK)
        )


class SearchUnderViews(Search):
    """The search for the least worst regret, in which every option is run under each of some `views`."""

    def __init__(self, options: Options, goal: Goal, runner: StageRunner, views: Views) -> None:
        super().__init__(options, goal, runner)
        self._views = views
        self._leaders: list[int] = []
        self._small = 0.0

    @property
    def most_reported(self) -> int:
        """The most options that are reported."""
        return min(self._count, max(FEW_OPTIONS, 2 + len(self._views) + self.most_close))

    def most_runs(self) -> int:
        """Return the most runs of the search and of its report. Later stages may add the leader of each view."""
        runs, most_leaders = self._study.runs, min(len(self._views), self._count - 1)
        later_runs = sum(each for _, each, _ in search_stages(self._count, runs)) + (1 + DOUBT_FACTOR) * runs
        searching = most_search_runs(self._count, runs)
        if self._count > MOST_DOUBTFUL:  # otherwise every stage is already counted with all options
            searching += most_leaders * later_runs
        baselines = 2 if self._study.declaration.runs_both_baselines else 1
        return len(self._views) * (searching + (self.most_reported + baselines) * runs)

    def run(self) -> tuple[list[int], Outcome]:
        """Search, and return the options to report and the outcome in terms of their places."""
        choice, finalists, _ = search(np.array(self._options.numbers), self._simulate, self._study.runs)
        close = [] if choice is None else finalists.close_to(choice, self._small)[: self.most_close]
        return self._listed(choice, [*self._leaders, *close], others=(), close=())

    def report_study(self, reported: Sequence[int]) -> Study:
        """Return the study of the reported options under every view, with the baselines of a comparison."""
        study = self._crossed(reported).model_copy(update={"comparison": "shared", "ukraine_alone": True})
        if self._study.declaration.runs_both_baselines:
            return study
        return study.model_copy(update={"monitoring_only": False})

    def _crossed(self, options: Sequence[int]) -> Study:
        study = self._options.study_of(options)
        return under_views(study, study.rows(), self._views)

    def _simulate(self, name: str, options: Places, runs: int) -> Stage:
        """Return the worst regrets of some options. The best option so far under each view runs with them."""
        compared, views = [*dict.fromkeys([*map(int, options), *self._leaders])], len(self._views)
        study = self._crossed(compared).model_copy(update={"runs": runs, "seed": self._runner.next_seed()})
        rows = self._runner.rows(name, study, np.repeat(compared, views).tolist())
        view_of_run = np.arange(len(rows)) // runs % views
        by_view = [self._goal.stage(rows[view_of_run == view]) for view in range(views)]
        self._leaders, self._small = leaders(by_view), self._small_amount(by_view[0])
        return worst_regret(by_view).of(np.arange(len(options)))
