"""The result of `ceasefire.learn`: how each arm fares against the built-in Russia and two that learn."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.answer import Answer, Result
from analysis.colours import Colour
from analysis.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimates import Estimate
from analysis.quantities import HOLDS, QUIET, describe_period
from analysis.solvers.learning.pipeline import (
    ARMS,
    BUILT_IN,
    FRAMEWORK,
    LEARNED,
    OBJECTIVES,
    UTILITY,
    WAR_PAYS,
    WITH_WAR,
    has_succeeded,
)
from analysis.table_files import csv_text
from analysis.tables import json_rows
from environment.errors import BadInput
from environment.formatting import estimated, listed
from environment.framework_names import PLAN
from environment.frameworks import caveats
from environment.user_files import user_path, write_files

if TYPE_CHECKING:
    from matplotlib.axes import Axes

ESTIMATES, POLICIES = "learning.csv", "policies.csv"
RUSSIAS = {BUILT_IN: "built-in", LEARNED: "learned", WAR_PAYS: "learned, war pays"}
"""Display labels for the built-in Russia and the two learned policies."""
SHOWN = {
    HOLDS: ("Lasts {period}", 100, 0, "%"),
    QUIET: ("Lasts and is quiet", 100, 0, "%"),
    "attacks": ("Major attacks a year", 1, 2, ""),
    "war": ("Risk of direct war", 100, 2, "%"),
    UTILITY: ("Russia's utility", 1, 0, ""),
}
"""The quantities of the printed table: label, scale, decimals and unit."""


@dataclass(frozen=True, repr=False)
class LearningResult(Result):
    """A framework and its two baselines against the built-in Russia and against learned policies.

    Attributes
    ----------
    framework : str
        Name of the framework.
    days : float
        The horizon.
    estimates : pandas.DataFrame
        One row for each `russia` (``built-in``, ``learned`` or ``war-pays``), `arm`, `quantity` and `baseline`. The
        baseline is empty for a level. Otherwise the row is a paired difference from another Russia in the same arm,
        from another arm with the same kind of Russia, or from both (a difference in differences). `low` and `high` are
        the 95% Monte Carlo interval, and `p05` and `p95` the 90% interval over parameter sets. Neither covers the
        randomness of the search.
    policies : pandas.DataFrame
        One row for each search: whether it `succeeded`, its `gain` over the built-in agent in its own objective with
        the 95% interval, the `war_value` of that objective, and the numbers of its `Policy`.

    See Also
    --------
    ceasefire.learn : Runs the searches, with an example.
    """

    framework: str
    days: float
    estimates: pd.DataFrame
    policies: pd.DataFrame

    @classmethod
    def load(cls, folder: str | Path) -> LearningResult:
        """Read a result that `save` has written.

        Parameters
        ----------
        folder : str or path
            A folder with ``learning.csv`` and ``policies.csv``.

        Returns
        -------
        LearningResult
            The saved result.

        Raises
        ------
        OSError
            If a file cannot be read.
        """
        place = user_path(folder, "folder")
        if not all((place / name).is_file() for name in (ESTIMATES, POLICIES)):
            raise BadInput("folder", str(place), f"a folder with {ESTIMATES} and {POLICIES}")
        estimates = pd.read_csv(place / ESTIMATES, dtype={"framework": str, "baseline": str})
        framework, days = estimates.pop("framework").iloc[0], estimates.pop("days").iloc[0]
        policies = pd.read_csv(place / POLICIES)
        return cls(framework, float(days), estimates.fillna({"baseline": ""}), policies)

    def save(self, folder: str | Path) -> None:
        """Write ``learning.csv`` (the estimates) and ``policies.csv`` into a folder.

        Parameters
        ----------
        folder : str or path
            The folder, which is created if necessary. Files with the same names are overwritten.

        Raises
        ------
        OSError
            If the folder cannot be written.
        """
        estimates = self.estimates.assign(framework=self.framework, days=self.days)
        write_files(folder, {POLICIES: csv_text(self.policies), ESTIMATES: csv_text(estimates)})

    def as_json(self) -> dict[str, Any]:
        """Return both tables as plain values.

        Returns
        -------
        dict
            The data that ``ceasefire learn`` prints with ``--format json``.
        """
        tables = {"estimates": json_rows(self.estimates), "policies": json_rows(self.policies)}
        return {"framework": self.framework, "days": self.days, **tables}

    def row(self, quantity: str, russia: str, arm: str = FRAMEWORK, baseline: str = "") -> Estimate:
        """Return one row of `estimates`.

        Parameters
        ----------
        quantity : str
            The outcome, such as ``"holds"`` (survival) or ``"utility"``.
        russia : {"built-in", "learned", "war-pays"}
            Russia's policy.
        arm : {"framework", "Ukraine alone", "monitoring only"}
            What Russia plays against.
        baseline : str
            Empty for a level; otherwise the policy or arm that is subtracted.

        Returns
        -------
        Estimate
            The estimate with its intervals.
        """
        keys = self.estimates[["quantity", "russia", "arm", "baseline"]]
        found = self.estimates[(keys == [quantity, russia, arm, baseline]).all(axis=1)]
        return Estimate.from_row(found.to_dict("records")[0])

    def failed(self, russia: str) -> list[str]:
        """Return the arms in which the search for one kind of Russia did not beat the built-in agent.

        Parameters
        ----------
        russia : {"learned", "war-pays"}
            The learned policy.

        Returns
        -------
        list of str
            The names of the arms.
        """
        searches = self.policies[self.policies["russia"] == russia]
        return list(searches["arm"][~searches["succeeded"]])

    def tied(self) -> list[str]:
        """Return the arms in which the policy for which war pays does not clearly beat the other learned policy.

        Both are judged by the objective in which war pays. That objective then does not decide between them, although
        their survival may differ widely.

        Returns
        -------
        list of str
            The names of the arms.
        """
        return [arm for arm in ARMS if not has_succeeded(self.row(WITH_WAR, WAR_PAYS, arm, LEARNED))]

    def summary(self) -> pd.DataFrame:
        """Return the levels of the printed table with their 95% Monte Carlo intervals.

        Returns
        -------
        pandas.DataFrame
            One row per quantity, Russian policy and arm.
        """
        shown = self.estimates[(self.estimates["baseline"] == "") & self.estimates["quantity"].isin(SHOWN)]
        return shown[["quantity", "russia", "arm", "estimate", "low", "high"]].reset_index(drop=True)

    def answer(self) -> Answer:
        """Return the partners' contribution against each Russia, whether the searches succeeded, and the table.

        Returns
        -------
        Answer
            The question, sentences, table and notes that ``print(result)`` shows.
        """
        search = self.policies.iloc[-1]
        runs = self.row(HOLDS, BUILT_IN).runs
        notes = [
            "A policy is learned against each arm. The learned Russia maximises its utility, which stops when the "
            f"cease-fire ends. Where war pays, it also gets {search['war_value']:,.0f} a year after the end, as "
            "much as the built-in Russia gains with monitoring only.",
            f"Brackets are 95% Monte Carlo intervals from {runs:,} fresh runs over calibrated parameter sets, seed "
            f"{search['seed']}. Each search used {search['search_runs']:,} other runs. "
            "Another search may find a better policy, or an equally good one with other outcomes.",
        ]
        return Answer(
            f"Does {self._label(FRAMEWORK)} deter a Russia that learns?",
            [f"{self._finding()}.", self._verdict(), *self._fragility()],
            *self.table(),
            [*notes, *caveats([self.framework])],
        )

    def table(self) -> tuple[list[str], list[list[str]]]:
        """Return the headings and cells of the printed table: outcomes and kinds of Russia down, arms across.

        Returns
        -------
        headings : list of str
            The column headings.
        rows : list of list of str
            The formatted cells.
        """
        rows = []
        for quantity, (label, scale, digits, unit) in SHOWN.items():
            for russia, words in RUSSIAS.items():
                first = label.format(period=describe_period(self.days)) if russia == BUILT_IN else ""
                cells = (_text(self.row(quantity, russia, arm), scale, digits, unit) for arm in ARMS)
                rows.append([first, words, *cells])
        for russia, objective in OBJECTIVES.items():
            gains = (
                _text(self.row(objective, russia, arm, BUILT_IN), 1, 0, "")
                + " failed" * (arm in self.failed(russia))
                for arm in ARMS
            )
            rows.append(["Gain from learning" * (russia == LEARNED), RUSSIAS[russia], *gains])
        return ["", "Russia", *(self._label(arm) for arm in ARMS)], rows

    def plot(self, ax: Axes | None = None) -> Axes:
        """Plot survival in each arm against each Russia, and return the axes.

        Parameters
        ----------
        ax : matplotlib.axes.Axes, optional
            The axes to plot on. By default a new figure is created.

        Returns
        -------
        matplotlib.axes.Axes
            The axes with the plot.
        """
        from analysis.figures.estimates import COLOURS
        from analysis.figures.result_axes import finish, label_row, row_axes

        cases = [(russia, arm) for russia in RUSSIAS for arm in ARMS]
        axes = row_axes(ax, [f"{RUSSIAS[russia]}: {self._label(arm)}" for russia, arm in cases])
        for y, (russia, arm) in enumerate(cases):
            row, colour = self.row(HOLDS, russia, arm), COLOURS.get(arm, Colour.PLAN)
            axes.hlines(y, 100 * row.low, 100 * row.high, color=colour, lw=5, alpha=0.3)
            axes.plot(100 * row.value, y, "o", color=colour, clip_on=False)
            label_row(
                axes, y, _text(row, 100, 0, "%") + " search failed" * (arm in self.failed(russia)), colour
            )
        axes.set_xlim(0, 100)
        label = f"Cease-fires that last {describe_period(self.days)} (%), with 95% Monte Carlo intervals"
        notes = [f"{label}.", *self._fragility(), *caveats([self.framework])]
        return finish(axes, self._finding(), " ".join(notes))

    def _label(self, arm: str) -> str:
        if arm != FRAMEWORK:
            return arm
        return "the plan" if self.framework == PLAN else self.framework

    def _finding(self) -> str:
        """Return the partners' contribution against each Russia whose searches succeeded in both arms."""
        against = {
            BUILT_IN: "the built-in Russia",
            LEARNED: "the learned one",
            WAR_PAYS: "a learned one for which war pays",
        }
        parts = [
            f"{_text(self.row(HOLDS, russia, baseline=UKRAINE_ALONE), 100, 1, '')} "
            f"{'percentage points ' * (russia == BUILT_IN)}against {words}"
            for russia, words in against.items()
            if {*self.failed(russia)} <= {MONITORING_ONLY}
        ]
        return f"The partners' contribution to survival is {listed(parts)}"

    def _fragility(self) -> list[str]:
        arms = [self._label(arm) for arm in self.tied() if arm not in self.failed(WAR_PAYS)]
        if not arms:
            return []
        return [
            f"Where war pays, survival is poorly determined: against {listed(arms)}, the other learned policy is not "
            "clearly worse for Russia."
        ]

    def _verdict(self) -> str:
        failures = [
            f"{listed([self._label(arm) for arm in arms])} ({RUSSIAS[russia]})"
            for russia in OBJECTIVES
            if (arms := self.failed(russia))
        ]
        if not failures:
            return "Every learned policy gains significantly more than the built-in agent."
        return (
            f"The search failed against {'; '.join(failures)}: it did not clearly beat the built-in agent, so those "
            "rows say nothing about a Russia that learns."
        )


def _text(row: Estimate, scale: float, digits: int, unit: str) -> str:
    return estimated(scale * row.value, scale * row.low, scale * row.high, digits, unit=unit)
