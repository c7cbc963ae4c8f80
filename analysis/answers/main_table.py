"""The main table of a study: a line for each case, with survival and what accompanies it."""

from __future__ import annotations

import math
from collections.abc import Sequence
from functools import cached_property
from typing import Any, NamedTuple

import pandas as pd

from analysis.answers.study_facts import TableLine, format_value
from analysis.answers.study_notes import StudyNotes
from analysis.charts.case_rows import COLOURS, Case
from analysis.estimation.estimate_table import (
    ATTACKS,
    CONTRIBUTION,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    WAR,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantities import HOLDS, LASTS, RISKS
from analysis.wording.notes import BEFORE_ROUNDING, WHY_WITHHELD, Note, Rank
from analysis.wording.phrases import MONTE_CARLO
from analysis.wording.rounding import gain_digits, rate_digits
from environment.support.formatting import (
    BARE,
    MISSING,
    between,
    filled,
    fixed,
    format_percent,
    format_points,
)
from environment.support.plain_values import plain

MOST_ROWS = 12
"""The most design points that are printed. A larger study shows its best and its worst."""
SQUARE_BRACKETS = Note(f"Square brackets: {MONTE_CARLO}s.", Rank.DEFINITION)


class QuantityColumn(NamedTuple):
    """A column of numbers: its heading, and the quantity, baseline and arm that select its estimates."""

    head: str
    quantity: str
    baseline: str = ""
    arm: str = OWN


class MainTable(StudyNotes):
    """A study with its main table, which reports, charts and `summary` share."""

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
    def war_head(self) -> str:
        """The heading of the column with the risk of direct war."""
        return f"risk of direct war\n{self.risk_period.lstrip() or 'per year'}"

    @property
    def subtracted(self) -> str:
        """The baseline from which gains are measured."""
        return UKRAINE_ALONE if self.has_contribution(self.named) else MONITORING_ONLY

    @property
    def _survival_column(self) -> QuantityColumn:
        width = len(MONITORING_ONLY)  # as wide as the column of that baseline
        return QuantityColumn(filled(self.survival_name, width), self.table.survival)

    @property
    def _first_year_columns(self) -> list[QuantityColumn]:
        return [QuantityColumn("one-year\nsurvival", HOLDS)] if self.table.survival == LASTS else []

    def _baseline_columns(self, *arms: str) -> list[QuantityColumn]:
        """Return a column for survival in each of some baselines that has no line of its own."""
        varying = (arm for arm in dict.fromkeys(arms) if arm not in self.shared_baselines)
        return [QuantityColumn(f"survival with\n{arm}", self.table.survival, arm=arm) for arm in varying]

    @property
    def gain_column(self) -> QuantityColumn:
        """The column of the gain over the baseline that is `subtracted`."""
        name = CONTRIBUTION if self.subtracted == UKRAINE_ALONE else f"gain over {MONITORING_ONLY}"
        unit = f"points{self.over_period}" if self.over_period else "percentage points"
        return QuantityColumn(f"{name},\n{unit}", self.table.survival, self.subtracted)

    @property
    def outcome_columns(self) -> list[QuantityColumn]:
        """The columns of the outcomes that accompany survival."""
        return [
            QuantityColumn("major attacks\na year", ATTACKS),
            QuantityColumn(self.war_head, self.risk_key),
        ]

    @property
    def _yearly_risk_columns(self) -> list[QuantityColumn]:
        """The yearly rate of a risk that is printed for a longer period. Only reports and files have it."""
        return [QuantityColumn("direct war\nper year in force", WAR)] if self.risk_period else []

    @cached_property
    def columns(self) -> list[QuantityColumn]:
        """The columns of a report."""
        baselines = self._baseline_columns(MONITORING_ONLY, self.subtracted)
        return [
            *self._first_year_columns,
            self._survival_column,
            *baselines,
            self.gain_column,
            *self._yearly_risk_columns,
            *self.outcome_columns,
        ]

    def tabulated(self, columns: Sequence[QuantityColumn]) -> tuple[list[str], list[list[str]]]:
        """Return the headings and the rows of a table with some columns."""
        name = self.first_heading
        if "\n" not in name:  # two lines leave room for the numbers
            width = max(len(MONITORING_ONLY), 2 * len(name) // 3)
            name = filled(name, width)
        rows = []
        for line in self.lines:
            cells = [self.cell(line, column) for column in columns]
            rows.append([self.title(line), *cells])
        return [name, *(column.head for column in columns)], rows

    def estimate(self, line: TableLine, column: QuantityColumn) -> Estimate:
        """Select the estimate of a cell."""
        if column.arm:
            line = line._replace(arm=column.arm)
        return self.row(line, column.quantity, column.baseline)

    def cell(self, line: TableLine, column: QuantityColumn) -> str:
        """Return the estimate of a cell with its interval."""
        estimate = self.estimate(line, column)
        quantity = column.quantity
        is_zero_risk = quantity in RISKS and estimate.value == 0
        if not estimate.is_known or (is_zero_risk and line.arm):
            return MISSING
        if quantity == ATTACKS:
            low, high = self.interval(estimate)
            digits = rate_digits(estimate.value)
            interval = f" ({between(low, high, digits, BARE)})" if low < high else ""
            return fixed(estimate.value, digits) + interval
        if column.baseline:
            digits = gain_digits(estimate)
            return format_points(estimate.value, digits, signed=True) + self.brackets(estimate, digits)
        digits = 1 if quantity in RISKS else 0
        if is_zero_risk and self.excludes_combat(line.point):
            return format_percent(estimate.value, digits)
        return format_percent(estimate.value, digits) + self.brackets(estimate, digits)

    def case(self, line: TableLine) -> Case:
        """Return a line of the table as a row of a chart."""
        survival = self.row(line, self.table.survival)
        war = self.row(line, self.risk_key)
        if line.arm:
            return Case(line.label, survival, interval=self.interval(survival), colour=COLOURS[line.arm])
        baseline_columns = self._baseline_columns(MONITORING_ONLY, UKRAINE_ALONE)
        risk_text = ""
        if war.is_known:
            risk_text = format_percent(war.value, 1) + self.brackets(war, 1)
        return Case(
            label=self.title(line),
            estimate=survival,
            interval=self.interval(survival),
            beside=[risk_text],
            baselines={column.arm: self.estimate(line, column).value for column in baseline_columns},
        )

    def interval_notes(self, columns: Sequence[QuantityColumn], marks: str = "Brackets") -> list[str]:
        """Return the `basis_note` of a table with some columns, and then any other notes on their numbers."""
        estimates = [self.estimate(line, column) for line in self.lines for column in columns]
        if any(self._lacks_interval(estimate) for estimate in estimates):
            marks = f"{marks}, where runs suffice"
        notes: list[str] = [self.basis_note(marks)]
        if self.shows_sets and any(estimate.is_withheld for estimate in estimates):
            notes += [SQUARE_BRACKETS, WHY_WITHHELD]
        if any(column.baseline for column in columns):
            notes.append(BEFORE_ROUNDING)
        if any(column.quantity == WAR for column in columns):
            notes += self.yearly_risk_notes
        return notes

    def _lacks_interval(self, estimate: Estimate) -> bool:
        """Return whether an estimate other than zero has too few runs for an interval."""
        if not estimate.is_known or estimate.value == 0:
            return False
        low, _ = self.interval(estimate)
        return math.isnan(low)

    def table_notes(self, columns: Sequence[QuantityColumn]) -> list[str]:
        """Return the notes on the intervals and the lines of a table with some columns."""
        notes = self.interval_notes(columns)
        count = len(self.table.points)
        if count > MOST_ROWS:
            notes.append(f"The table has the {MOST_ROWS // 2} best and worst of {count:,} design points.")
        return [*notes, self._error_note()]

    def _error_note(self) -> Note:
        """Return the largest Monte Carlo errors of the table. At fixed parameters its brackets show them."""
        parts: list[str] = []
        baselines_by_name = {"survival": "", f"the {CONTRIBUTION}": UKRAINE_ALONE}
        for name, baseline in baselines_by_name.items():
            estimates = [self.row(line, self.table.survival, baseline) for line in self.lines]
            errors = [estimate.error for estimate in estimates if estimate.error > 0]
            if errors and self.shows_sets:
                largest = format_points(max(errors), 1)
                unit = "" if parts else " points"  # only the first number has the unit
                parts.append(f"{largest}{unit} in {name}")
        if not parts:
            return Note("", Rank.DETAIL)
        return Note(f"Monte Carlo standard error: up to {' and '.join(parts)}.", Rank.DETAIL)

    @property
    def shared_notes(self) -> list[str]:
        """The notes that an answer about survival and the risk of direct war has, whatever its table."""
        return [
            *self.caveats,
            *self.limit_notes,
            *self.factor_definitions,
            *self.risk_notes,
            *self.survival_notes,
            *self.assumptions,
        ]
