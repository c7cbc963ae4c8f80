"""Estimate and state the odds of a cease-fire that has already lasted for some time."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd

from analysis.answers.caveats import scenario_assumptions
from analysis.answers.exhibit import Exhibit
from analysis.answers.reproduction import Reproduction
from analysis.answers.study_notes import as_basis, early_period_notes
from analysis.answers.without_effect import scenario_notes, simulated_settings
from analysis.charts.case_rows import Case
from analysis.estimation.arms import BLOCK_COLUMN, YEAR, Arm
from analysis.estimation.estimates import FEWEST_CHANGED_RUNS, Estimate, Paired
from analysis.estimation.estimators import FEWEST_SETS, conditional_level
from analysis.estimation.quantities import SURVIVAL_TO_HORIZON, WAR_RISK_TO_HORIZON
from analysis.estimation.quantity_text import UNMEANT
from analysis.estimation.residuals import adjusted_survival
from analysis.estimation.verdicts import SMALL_SHARE, Verdict, verdict_of
from analysis.results.result import EstimateRow, Result
from analysis.wording import phrases
from analysis.wording.labels import describe_framework
from analysis.wording.limits import scenario_caveats
from analysis.wording.notes import GOOD_FAITH, NO_FORECAST, Note
from analysis.wording.setting_words import setup_lines
from environment.errors import CeasefireError
from environment.support.formatting import BARE, between, counted, format_percent, format_points
from experiments.uncertainty.parameter_sets import COLUMN

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from analysis.charts.axes import ChartAxes
    from experiments.settings.scenario import Scenario

FEWEST_MATCHES = 100
NAME = "outlook"
START = "at the start"
IN_FORCE = "in force"
MATCHING = "matching"
"""The cases: all cease-fires on day 0, those in force on the day, and those with the given number of major attacks."""
SURVIVED_ATTACK = Note(
    "An attack can improve the odds because it is assumed to wear down Russia's army, and because a Russia that "
    "attacks more renounces less in the calibrated parameter sets. This is no evidence about real attacks.",
    brief="That an attack improves the odds follows from assumptions, and is no evidence about real attacks.",
)
SELECTED = "Only cease-fires that are still in force count, so the rows do not show what an attack causes."


class News(NamedTuple):
    """The days for which a cease-fire has lasted, and Russia's major attacks so far; None if these are unknown."""

    day: int
    major_attacks: int | None

    @property
    def attacks(self) -> str:
        """The number of major attacks in words."""
        if self.major_attacks == 0:
            return "no major attack"
        if self.major_attacks == 1:
            return "one major attack"
        return f"{self.major_attacks} major attacks"

    def __str__(self) -> str:
        duration = counted(self.day, "day")
        if self.major_attacks is None:
            return duration
        return f"{duration} with {self.attacks}"


class Odds(NamedTuple):
    """Survival and the risk of direct war over the period ahead."""

    survival: Estimate
    war_risk: Estimate


def check_matches(news: News, matches: pd.DataFrame, histories: int) -> None:
    """Raise `CeasefireError` if too few histories match the news, or if too few parameter sets produce them."""
    if len(matches) < FEWEST_MATCHES:
        reason = f"and an estimate needs {FEWEST_MATCHES}"
    elif _effective_sets(matches) < FEWEST_SETS:
        reason = f"but they come from effectively fewer than {FEWEST_SETS} parameter sets"
    else:
        return
    remedy = "an earlier day" if news.major_attacks is None else "leaving out the number of attacks"
    raise CeasefireError(
        f"too few histories match: {len(matches):,} of {histories:,} simulated cease-fires lasted {news}, {reason}. "
        f"Try more runs, other settings or {remedy}."
    )


def _effective_sets(runs: pd.DataFrame) -> float:
    """Return Kish's effective number of parameter sets behind some runs."""
    runs_per_set = runs[COLUMN].value_counts()
    return float(len(runs) ** 2 / (runs_per_set**2).sum())


@dataclass(frozen=True, repr=False, eq=False)
class OutlookResults(Result):
    """The odds of a cease-fire from a given day on, with and without the news. `ceasefire.outlook` returns it.

    Attributes
    ----------
    histories : int
        The number of cease-fires that were searched for matches.
    days : int
        The length of the period ahead.

    Examples
    --------
    >>> import ceasefire
    >>> odds = ceasefire.outlook(day=10, major_attacks=0, days=30, runs=160, workers=1)
    >>> odds.answer().question
    'A cease-fire has lasted 10 days with no major attack. What are its odds now?'
    """

    file_stem = NAME

    news: News
    days: int
    scenario: Scenario
    settings: Mapping[str, Any]
    seed: int
    histories: int
    futures: Mapping[str, pd.DataFrame]
    _command: str = "ceasefire outlook"
    reproduction: Reproduction | None = None

    @cached_property
    def _odds(self) -> dict[str, Odds]:
        odds = {}
        for case, runs in self.futures.items():
            runs_in_blocks = runs.assign(**{BLOCK_COLUMN: runs[COLUMN]})  # one block per parameter set
            arm = Arm(runs_in_blocks, self.days)
            odds[case] = Odds(
                survival=conditional_level(SURVIVAL_TO_HORIZON, arm),
                war_risk=conditional_level(WAR_RISK_TO_HORIZON, arm),
            )
        return odds

    def answer(self) -> Exhibit:
        """Return the odds in three sentences, a table with and without the news, and its notes."""
        heads = [
            "what is known",
            f"lasts {self._period}\nfrom then on",
            f"risk of direct war\nwithin {self._period}",
        ]
        rows = [[case.label, _cell(case.estimate), *case.beside] for case in self._cases.values()]
        question = f"A cease-fire has lasted {self.news}. What are its odds now?"
        intervals, matches = self._run_notes("Brackets")
        return Exhibit(
            question=question,
            results=self._sentences(),
            heads=heads,
            rows=rows,
            given=setup_lines(self._simulated_settings, self.scenario.name),
            source=f"{matches.brief} {NO_FORECAST} {intervals.brief}",
            method=[matches, intervals],
        ).with_notes(map(as_basis, self._notes()), with_remedies=True)

    def summary(self) -> pd.DataFrame:
        """Return the numbers of the printed table.

        Returns
        -------
        pandas.DataFrame
            ``survival`` with its 90% interval (``p05``, ``p95``), the risk of direct ``war`` and the number of
            ``runs``. The rows are all cease-fires at the start, those in force on the day and, if the number of major
            attacks was given, those matching it.

        Examples
        --------
        >>> odds.summary().index.tolist()
        ['at the start', 'in force', 'matching']
        """
        rows = [
            (survival.value, *survival.exported.bounds(over_sets=True), war_risk.value, survival.runs)
            for survival, war_risk in self._odds.values()
        ]
        index = pd.Index(list(self._odds), name="case")
        return pd.DataFrame(rows, index=index, columns=["survival", "p05", "p95", "war", "runs"])

    def estimate_rows(self) -> Iterator[EstimateRow]:
        """Yield ``survival`` and ``war_risk`` over the period ahead, with the rows of `summary` as the factor ``case``.

        Examples
        --------
        >>> odds.tidy().columns.tolist()
        ['framework', 'case', 'quantity', 'estimate', 'p05', 'p95', 'mc_error']
        """
        for case, odds in self._odds.items():
            for quantity, estimate in odds._asdict().items():
                yield EstimateRow(
                    {"framework": self.scenario.framework.name, "case": case}, quantity, estimate
                )

    def plot(self, ax: Axes | None = None) -> ChartAxes:
        """Plot survival with and without the news, beside the risk of direct war.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.

        Examples
        --------
        >>> odds.plot().get_xlabel()
        'Cease-fires that last 30 days from then on'
        """
        from analysis.charts.case_chart import plot_cases

        notes = [SELECTED if self.news.major_attacks else "", *self._run_notes("Bars")]
        return plot_cases(
            ax,
            cases=list(self._cases.values()),
            finding=self._title,
            axis_label=f"cease-fires that last {self._period} from then on",
            notes=notes,
            heads=[f"Risk of direct war\nwithin {self._period}"],
        )

    def _reproduction(self) -> Reproduction:
        if self.reproduction:
            return self.reproduction
        return replace(Reproduction.of_new_runs(self.scenario.model_version), command=self._command)

    @property
    def _odds_with_news(self) -> Odds:
        """The odds of the cease-fires that match all that is known."""
        return self._odds.get(MATCHING, self._odds[IN_FORCE])

    @property
    def _simulated_settings(self) -> dict[str, Any]:
        return simulated_settings(self.scenario, {**self.scenario.ranges, **self.settings})

    @property
    def _period(self) -> str:
        return "a year" if self.days == YEAR else counted(self.days, "day")

    @property
    def _span(self) -> str:
        """The period as it follows "another" or "first"."""
        return self._period.removeprefix("a ").removeprefix("1 ")

    @property
    def _finding(self) -> str:
        framework = self.scenario.framework
        subject = describe_framework(framework)
        share = format_percent(self._odds_with_news.survival.value)
        return f"after {self.news}, {share} of cease-fires under {subject} last another {self._span}"

    @property
    def _title(self) -> str:
        """The finding. After attacks, it begins with all cease-fires of that age, so that no attack seems to help."""
        if not self.news.major_attacks:
            return self._finding
        reached, matching = (format_percent(self._odds[case].survival.value) for case in (IN_FORCE, MATCHING))
        subject = describe_framework(self.scenario.framework)
        return (
            f"under {subject}, {reached} of cease-fires that reach day {self.news.day:,} last another {self._span}, "
            f"as do {matching} of those that have withstood {self.news.attacks}"
        )

    @cached_property
    def _cases(self) -> dict[str, Case]:
        labels = {
            START: "day 0: just begun",
            IN_FORCE: f"day {self.news.day:,}: still in force",
            MATCHING: f"day {self.news.day:,}: still in force, {self.news.attacks} so far",
        }
        return {
            case: Case(
                labels[case],
                odds.survival,
                interval=(odds.survival.p05, odds.survival.p95),
                beside=[_cell(odds.war_risk, digits=1)],
                hollow=odds is not self._odds_with_news,
            )
            for case, odds in self._odds.items()
        }

    def _sentences(self) -> list[str]:
        odds = self._odds_with_news
        start = self._odds[START]
        reached = self._odds[IN_FORCE]
        new_survival = (
            f"{format_percent(start.survival.value)} of new cease-fires last their first {self._span}"
        )
        if MATCHING in self._odds:
            difference = self._difference(MATCHING, IN_FORCE)
            is_small = verdict_of(difference, SMALL_SHARE) is Verdict.SMALL
            qualifier = ", which is about the same" if is_small else phrases.qualifier(difference)
            that_reach_day = f"that reach day {self.news.day:,}"
            share = format_percent(reached.survival.value)
            other_survival = f"{share} of all cease-fires {that_reach_day} do so{qualifier}; {new_survival}"
            other_risk = f"{format_percent(reached.war_risk.value, 1)} for all {that_reach_day}"
        else:
            other_survival = new_survival
            other_risk = f"{format_percent(start.war_risk.value, 1)} for a new cease-fire"
        interval = _brackets(odds.survival, digits=0, name="90% interval ")
        sentences = [f"In the model, {self._finding}{interval}.", f"By comparison, {other_survival}."]
        if odds.war_risk.value > 0:
            risk = _cell(odds.war_risk, digits=1)
            sentences.append(
                f"The risk of direct war between Russia and the partners in the next {self._span} is {risk}, "
                f"compared with {other_risk}."
            )
        return sentences

    def _difference(self, first: str, second: str) -> Estimate:
        """Estimate survival in one case minus that in another. The cases share their parameter sets."""
        runs = pd.concat([self.futures[first], self.futures[second]])
        first_count = len(self.futures[first])
        is_first = (np.arange(len(runs)) < first_count).astype(np.float64)
        is_second = 1 - is_first
        survival = adjusted_survival(runs)
        first_mean = Paired.ratio(survival * is_first, is_first)
        second_mean = Paired.ratio(survival * is_second, is_second)
        parameter_sets = runs[COLUMN].to_numpy()
        difference = (first_mean - second_mean).by_block(parameter_sets).to_estimate()
        least_margin = FEWEST_CHANGED_RUNS / first_count
        return replace(difference.with_least_margin(least_margin), runs=first_count)

    @property
    def _is_improved_by_attack(self) -> bool:
        """Whether survival is higher after the given attacks than among all cease-fires that reach the day."""
        if not self.news.major_attacks:
            return False
        return self._odds_with_news.survival.value > self._odds[IN_FORCE].survival.value

    def _run_notes(self, marks: str) -> list[Note]:
        """Return what the `marks` of the intervals show, and how many runs match the news."""
        sets = "calibrated parameter sets"
        if self.scenario.ranges:
            sets += " and the given ranges"
        largest_error = max(odds.survival.error for odds in self._odds.values())
        error = format_points(largest_error, 1)
        match_count = self._odds_with_news.survival.runs
        matches = f"{match_count:,} of {self.histories:,} simulated histories match (seed {self.seed})."
        intervals = f"{marks}: 90% intervals over {sets}"
        return [
            Note(f"{intervals}, weighted by how well they fit the news.", brief=f"{intervals}."),
            Note(f"{matches} Monte Carlo standard error of survival: up to {error} points.", brief=matches),
        ]

    def _notes(self) -> list[Note]:
        notes = [
            f"No major attack is under way on day {self.news.day:,}.",
            "" if self.scenario.values[UNMEANT] else GOOD_FAITH,
            *scenario_notes(self.scenario),
            *scenario_assumptions(self.scenario),
            SURVIVED_ATTACK if self._is_improved_by_attack else "",
            *early_period_notes(self.days, self.scenario.values),
            *scenario_caveats(self.scenario),
        ]
        return [Note.of(note) for note in notes if note]


def _cell(estimate: Estimate, digits: int = 0) -> str:
    return format_percent(estimate.value, digits) + _brackets(estimate, digits)


def _brackets(estimate: Estimate, digits: int, name: str = "") -> str:
    interval = between(estimate.p05, estimate.p95, digits, BARE, format_points)
    return f" ({name}{interval})" if estimate.p05 < estimate.p95 else ""
