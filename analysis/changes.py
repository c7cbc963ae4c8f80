"""Estimate how changed assumptions alter the result of a comparison."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answer import Answer, Result, axes_or_new
from analysis.colours import GREY, Colour
from analysis.estimate_table import ATTACKS, CONTRIBUTION, OWN, UKRAINE_ALONE, WAR, EstimateTable
from analysis.estimates import Estimate
from analysis.estimators import linear_combination
from analysis.figures.frame import plain
from analysis.quantities import HOLDS, Arm
from analysis.released_keys import CONTRIBUTION_KEY, LIKELY_ROWS
from analysis.results import Results
from analysis.study_answer import capital, format_value
from environment.formatting import format_percent, format_points, told_apart
from experiments.parameter_sets import BLOCK

if TYPE_CHECKING:
    from matplotlib.axes import Axes

CHANGE = "change"
"""Name of the swept parameter that numbers the changes. It varies fastest among the design points."""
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

    `ceasefire.compare` returns this class when it is given `changes` or `assumptions`.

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
        return self._single() if len(self.changes) == 1 else self._ranking()

    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot the effect of each change on the result, with 95% Monte Carlo intervals.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. The default is a new figure.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        shown = self._ranked[: 2 * MOST_SHOWN]
        axes = axes_or_new(ax, (7.4, 1.8 + 0.4 * len(shown)))
        for y, row in enumerate(self._moves[k] for k in shown):
            axes.hlines(y, 100 * row.low, 100 * row.high, color=Colour.PLAN, lw=5, alpha=0.3)
            axes.plot(100 * row.value, y, "o", color=Colour.PLAN)
        axes.axvline(0, color=GREY, lw=0.8)
        axes.set_yticks(range(len(shown)), [plain(_describe(self.changes[k])) for k in shown])
        axes.set(
            ylim=(len(shown) - 0.5, -0.5), xlabel="Change in percentage points (95% Monte Carlo interval)"
        )
        title = f"{_describe(self.changes[shown[0]])} moves {self._name} by {self._signed(shown[0])} points"
        axes.set_title(textwrap.fill(plain(title), 56), loc="left", fontweight="bold", fontsize=11)
        axes.spines[["top", "right"]].set_visible(False)
        return axes

    def rows(self) -> list[dict[str, Any]]:
        """Return every quantity of every framework before and after each change, as ``--format json`` lists them."""
        rows = []
        for change in self._ranked:
            for point in self.results.table.points:
                for name in (HOLDS, ATTACKS, WAR, CONTRIBUTION_KEY):
                    key, baseline, _ = LIKELY_ROWS[name]
                    after = self.after.row(key, self._changed(point, change), baseline)
                    moved = self._move(key, change, [(point, OWN), *[(point, baseline)] * bool(baseline)])
                    rows.append(
                        {"settings": dict(self.changes[change]), "point": point, "quantity": name}
                        | {"draws": moved.runs // BLOCK, "before": after.value - moved.value}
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
        return linear_combination(self.results.table.survival, [first], [second])

    @cached_property
    def _moves(self) -> list[Estimate]:
        return [
            self._move(self.results.table.survival, k, self._answer_arms) for k in range(len(self.changes))
        ]

    @cached_property
    def _ranked(self) -> list[int]:
        return sorted(range(len(self.changes)), key=lambda change: -abs(self._moves[change].value))

    def _signed(self, change: int) -> str:
        return format_points(self._moves[change].value, 1, signed=True)

    def _single(self) -> Answer:
        wording, table = self.results.wording, self.results.table
        key, point, moved = table.survival, self._answer_arms[1][0], self._moves[0]
        levels = self._levels(key, point)
        before, after = told_apart(levels[0].value, levels[1].value)
        days = {table.points[point].days, self.after.points[self._changed(point, 0)].days}
        name = wording.survival_name if len(days) == 1 else "survival to the horizon"
        old, new = (format_points(self._before.value + shift, 1) for shift in (0, moved.value))
        subject = f"{name} under {wording.subject(point)}"
        effect = (
            f"leaves {subject} at {before}"
            if before == after
            else f"changes {subject} from {before} to {after}"
        )
        course = f"stays at about {old}" if old == new else f"goes from {old} to {new}"
        sentences = [
            f"In the model{'' if wording.calibrated else ' at fixed parameters'}, this {effect}.",
            f"{capital(self._name)} {course} percentage points, a change of {self._signed(0)}"
            f"{wording.brackets(moved, 1, named=True)}.",
        ]
        rows = [
            [
                wording.label(k) + label,
                format_percent(lasts.value) + wording.brackets(lasts),
                format_points(gain.value, signed=True) + wording.brackets(gain),
                format_percent(war.value, 1) + wording.brackets(war, 1),
            ]
            for k in table.points
            for label, lasts, gain, war in zip(
                ("", ", changed"), self._levels(key, k), self._levels(key, k, UKRAINE_ALONE), self._levels(WAR, k),
                strict=True,
            )
        ]  # fmt: skip
        heads = ["framework", name, f"{CONTRIBUTION},\npercentage points", "risk of direct war\nper year"]
        error = f"Monte Carlo standard error of the change: {format_points(moved.error, 1)} points."
        notes = [wording.basis_note(), *[error] * (moved.error >= 0), *self.results.study.caveats()]
        return Answer(f"What if {_describe(self.changes[0])}?", sentences, heads, rows, notes)

    def _levels(self, key: str, point: int, baseline: str = "") -> tuple[Estimate, Estimate]:
        return self.results.table.row(key, point, baseline), self.after.row(
            key, self._changed(point, 0), baseline
        )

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
            f"Changes are in percentage points ± their Monte Carlo standard error ({self._moves[largest].runs} runs "
            f"{wording.basis_words}).",
            *self.results.study.caveats(),
        ]
        heads = ["assumption", "key", "change at one value", "at the other"]
        return Answer("Which assumptions move the answer most?", sentences, heads, rows, notes)

    def _cell(self, key: str, change: int) -> str:
        value, error = self.changes[change][key], self._moves[change].error
        return f"{format_value(key, value)}: {self._signed(change)}" + f" ± {format_points(error, 1)}" * (
            error >= 0
        )


def _describe(settings: Mapping[str, Any]) -> str:
    return " and ".join(f"{key} = {value}" for key, value in settings.items())
