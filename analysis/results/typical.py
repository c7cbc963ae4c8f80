"""Choose a typical failure among the stored runs of a design point, replay it, and tell its story."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from functools import cached_property
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import setting_lines
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_notes import StudyNotes
from analysis.charts.axes import ChartAxes, axes_or_new
from analysis.estimation.arms import blocks_of
from analysis.estimation.estimate_table import OWN
from analysis.estimation.estimates import Estimate, share_estimate
from analysis.formats.terminal import story_text
from analysis.one_run.explanation import explain_ending
from analysis.one_run.history import CeasefireHistory, simulate_comparison, simulate_history
from analysis.one_run.summary import ending_sentence, story_lines
from analysis.results.result import EstimateRow, Result
from analysis.wording.notes import ADJUSTED, NO_FORECAST, Note
from environment.errors import BadInput, CeasefireError
from environment.support.formatting import BARE, between, counted, format_percent, format_points
from environment.support.spellings import CLASS_REFERENCE
from experiments.designs.design import replay_in_python, run_again
from experiments.designs.study import Study
from experiments.engines import custom_parties
from experiments.running.warmup import warm
from experiments.sweep import scenario_at
from experiments.uncertainty.parameter_sets import replication_scenario

if TYPE_CHECKING:
    from matplotlib.axes import Axes

ENDINGS = {
    "abrogation": "a renunciation by {side}",
    "collapse": "a collapse after a major attack",
    "direct_war": "direct war between Russia and the partners",
}

CAVEAT = Note(
    "Only the ending and the duration are typical; the other events belong to this one run.",
    brief="Only the ending and the duration are typical.",
)


class TypicalFailure(Result):
    """A stored run with the commonest kind of early ending, and the median duration of that kind.

    `Results.typical` returns it. Its tables have the share of each kind of ending among all failures.

    Attributes
    ----------
    seed, replication : int
        They identify the run, also in `ceasefire.run`.
    outcomes : mapping
        Every outcome of the run by name, such as ``days_survived`` and ``ending``.
    command : str
        The shell command that replays the run.

    Examples
    --------
    >>> import ceasefire
    >>> failure = ceasefire.compare(bad_faith=1, runs=8, days=30, workers=1).typical("failure")
    >>> failure.outcomes["ending"]
    'abrogation'
    """

    file_stem = "typical-failure"
    has_bounds = True

    def __init__(
        self,
        facts: StudyNotes,
        point: int,
        reproduction: Callable[[], Reproduction],
        study: Study | None = None,
    ) -> None:
        self._facts, self._point, self._repeat_study = facts, point, reproduction
        study, runs = study or facts.study, facts.table.points[point].arms[OWN].frame
        self._count, failures = len(runs), runs[runs["ending"] != "survived"]
        if failures.empty:
            raise CeasefireError(
                f"there is no failure to describe: every cease-fire lasted {facts.period} {self._place} "
                f"({counted(len(runs), 'run')})"
            )
        endings = zip(failures["ending"], failures["abrogated_by"], strict=True)
        self._failures = failures.assign(kind=[ENDINGS[ending].format(side=side) for ending, side in endings])
        commonest = self._failures[self._failures["kind"] == next(iter(self._shares))]
        stored = commonest.sort_values("days_survived", kind="stable").iloc[(len(commonest) - 1) // 2]
        self.seed, self.replication = study.seed or 0, int(stored["replication"])
        command = run_again(study, *study.settings_at(study.grid()[point]), self.seed)
        self.command = f"{command} --replication {self.replication}"
        self._history = self._replay(study, stored["ending"], stored["days_survived"])
        self.outcomes = self._history.outcomes

    def _replay(self, study: Study, ending: str, days: float) -> CeasefireHistory:
        """Simulate the run again, and raise `CeasefireError` unless it ends as it did."""
        refusal = "the typical failure cannot be replayed"
        try:
            scenario = scenario_at(study, self._point)
        except BadInput as fault:
            raise CeasefireError(f"{refusal}: {fault}") from None
        if custom_parties(scenario.values):  # reading a results folder must not run its author's code
            again = self.command
            if CLASS_REFERENCE.search(again):
                again = replay_in_python(
                    study, *study.settings_at(study.grid()[self._point]), self.replication
                )
            raise CeasefireError(f"{refusal} here, because it has a user-defined party; run {again}")
        if not study.fixed_parameters:
            scenario = replication_scenario(scenario, self.seed, self.replication)
        warm()
        history = simulate_history(scenario, self.seed, self.replication)
        if history.ending != ending or not math.isclose(history.days, days, rel_tol=1e-6):
            raise CeasefireError(f"{refusal}: replication {self.replication} no longer ends as it was stored")
        return history

    @property
    def _place(self) -> str:
        facts, point = self._facts, self._point
        if "framework" in facts.table.parameters:
            return facts.at(point)
        return f"under {facts.subject(point)} {facts.at(point)}".rstrip()

    @cached_property
    def _shares(self) -> dict[str, Estimate]:
        """The share of each kind of ending among the failures, the commonest first."""
        kinds, blocks = self._failures["kind"], blocks_of(self._failures)
        return {
            kind: share_estimate(np.asarray(kinds == kind), blocks) for kind in kinds.value_counts().index
        }

    @cached_property
    def _story(self) -> list[str]:
        history = self._history
        return story_lines(history, simulate_comparison(history), explain_ending(history))

    @property
    def story(self) -> str:
        """The account of the run that ``ceasefire run`` prints."""
        return story_text(self._story)

    @property
    def log(self) -> pd.DataFrame:
        """The event log with one row per event, as for `ceasefire.run`."""
        return pd.DataFrame(self._history.events)

    def answer(self) -> Exhibit:
        """Return how common this kind of failure is, and the story of the run."""
        facts = self._facts
        survival = facts.table.row(facts.table.survival, self._point).value
        sentences = [
            *self._commonest(),
            f"Of all cease-fires, {format_percent(survival)} last {facts.period}.",
        ]
        return Exhibit(
            question="How does a cease-fire typically fail?",
            results=sentences,
            heads=["ending", "share of failures\n(95% interval)"],
            rows=[(name, _percent(each)) for name, each in self._shares.items()],
            given=setting_lines(facts),
            caveats=[ADJUSTED, CAVEAT],
            source=f"{counted(len(self._failures), 'failure')} in {counted(self._count, 'run')} "
            f"{facts.basis_words}, seed {self.seed}. {NO_FORECAST} Brackets show only simulation noise.",
            story=self._story,
        ).with_notes(facts.assumed)

    def _commonest(self) -> list[str]:
        """Return the sentences on how common this kind of failure is, and when it comes."""
        kind, day = next(iter(self._shares)), int(self._history.days)
        if len(self._failures) == 1:
            return [
                f"Only one run failed {self._place}, so it may not be typical: it ended in {kind} on day {day}."
            ]
        count, *others = self._failures["kind"].value_counts()
        rank = "one of the commonest failures" if count in others else "the commonest failure"
        return [
            f"{self._facts.opening}, {rank} {self._place} is {kind}, "
            f"which ends {count:,} of the {len(self._failures):,} runs that fail.",
            f"The median failure of this kind comes on day {day}, as in the run described below.",
        ]

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield the share of each kind of ending among the failures."""
        for kind, share in self._shares.items():
            yield EstimateRow({"ending": kind}, "share_of_failures", share)

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot both sides' violations and the responses in this run over time, and return the Matplotlib axes."""
        from analysis.one_run.chart import plot_violations

        title = f"In a typical failure {self._place}, the {ending_sentence(self._history)}"
        return plot_violations(axes_or_new(ax), self._history, title, 1.1 * self._history.days + 1, [CAVEAT])

    def _reproduction(self) -> Reproduction:
        reproduction = self._repeat_study()
        reproduction.remark = f'Call typical("failure", point={self._point}) on the results of the following:'
        return reproduction


def _percent(share: Estimate) -> str:
    interval = between(share.low, share.high, 0, BARE, format_points)
    return f"{format_percent(share.value)} ({interval})" if interval else format_percent(share.value)
