"""The main table of a study: a line for each case, with survival and what accompanies it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Any

import pandas as pd

from analysis.answers.study_facts import TableLine, format_value
from analysis.answers.study_notes import StudyNotes
from analysis.answers.tidy import selections
from analysis.estimation.estimate_table import (
    ATTACKS,
    MONITORING_ONLY,
    UKRAINE_ALONE,
    WAR,
    EstimateTable,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, SURVIVAL_TO_HORIZON
from analysis.estimation.vocabulary import Selection, look_up, vocabulary
from environment.support.plain_values import plain

MOST_ROWS = 12
"""The most design points that are printed. A larger study shows its best and its worst."""


class MainTable(StudyNotes):
    """A study with its main table, which charts, the tables of ``--all`` and `summary` share."""

    @cached_property
    def lines(self) -> list[TableLine]:
        """The lines of the table: the baselines that all design points share, then the design points."""
        points = [*self.table.points]
        if len(points) > MOST_ROWS:
            ranked = sorted(points, key=self.survival_at)
            half = MOST_ROWS // 2
            points = sorted(ranked[:half] + ranked[-half:])
        baseline_lines = [TableLine(label=arm, point=points[0], arm=arm) for arm in self.shared_baselines]
        point_lines = [self._line_of(point) for point in points]
        return baseline_lines + point_lines

    def _line_of(self, point: int) -> TableLine:
        return TableLine(self.label(point), point)

    def selection(self, name: object) -> Selection:
        """Return what the name of a quantity selects; raise `BadInput` if it is unknown."""
        is_ranked = bool(self.study.figure.ranking)
        return look_up(name, vocabulary(self.table.survival, self.table.own_outcomes, is_ranked))

    def selections(
        self, names: Sequence[Any] = (), after: EstimateTable | None = None
    ) -> dict[str, Selection]:
        """Return the `selection` of some names, or else those of the usual quantities of the tidy table.

        The table `after` the change of a what-if may have a longer horizon, or further outcomes.
        """
        after = after or self.table
        survival = after.survival if after.survival == SURVIVAL_TO_HORIZON else self.table.survival
        own_outcomes = (*self.table.own_outcomes, *after.own_outcomes)
        return selections(names, survival, bool(self.study.figure.ranking), own_outcomes)

    def row(self, line: TableLine, quantity: str, baseline: str = "") -> Estimate:
        """Select the estimate of a line of the table. Baselines, and frameworks without a response, show no gain."""
        if baseline and line.arm:
            return Estimate()
        if baseline == UKRAINE_ALONE and not self.has_contribution(line.point):
            return Estimate()
        return self.table.get(quantity, line.point, baseline, line.arm)

    @property
    def summary_lines(self) -> list[TableLine]:
        """The case in each row of `summary`."""
        baseline_lines = [line for line in self.lines if line.arm]
        point_lines = [self._line_of(point) for point in self.table.points]
        return baseline_lines + point_lines

    def summary(self) -> pd.DataFrame:
        """Return the numbers of the main table, with a row for each of its lines and for every other design point."""
        low_name, high_name = ("p05", "p95") if self.calibrated else ("low", "high")
        lines = self.summary_lines
        rows = []
        for line in lines:
            survival = self.row(line, self.table.survival)
            low, high = self.interval(survival.exported)
            rows.append(
                {
                    "survival": survival.value,
                    low_name: low,
                    high_name: high,
                    "contribution": self.row(line, self.table.survival, UKRAINE_ALONE).value,
                    "war": self.row(line, WAR).value,
                }
            )
        keys = [line.arm or self._key(line.point) for line in lines]
        index = pd.Index(keys, name=", ".join(self.table.parameters), dtype=object)
        return pd.DataFrame(rows, index)

    def _key(self, point: int) -> Any:
        """Return the index entry of a design point in `summary`: its only swept value, or else a label."""
        values = self.table.points[point].values
        if len(values) == 1:
            (only_value,) = values.values()
            return plain(only_value)
        label = ", ".join(format_value(key, value) for key, value in values.items())
        return label or self.subject(point)

    @property
    def listed_quantities(self) -> list[Selection]:
        """The quantities that ``answer.csv`` lists for every case, besides those of the exhibit."""
        survival = self.table.survival
        baseline = UKRAINE_ALONE if self.has_contribution(self.described_point) else MONITORING_ONLY
        first_year = [Selection(ONE_YEAR_SURVIVAL)] if survival == SURVIVAL_TO_HORIZON else []
        yearly_risk = [Selection(WAR)] if self.risk_period else []
        gain = Selection(survival, baseline)
        return [
            *first_year,
            Selection(survival),
            gain,
            *yearly_risk,
            Selection(ATTACKS),
            Selection(self.risk_key),
        ]
