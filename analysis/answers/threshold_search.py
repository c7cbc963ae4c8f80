"""Find at which value of a swept setting a study's target is met."""

from __future__ import annotations

import math
from functools import cached_property

import pandas as pd

from analysis.answers.asking.old_values import has_current_default
from analysis.answers.main_table import MainTable
from analysis.answers.study_facts import TableLine
from analysis.answers.without_effect import why_unused
from analysis.estimation.estimate_table import OWN
from analysis.estimation.quantities import ATTACKS
from analysis.estimation.reach import REACHED, Threshold, find_threshold
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import Measure, Selection
from analysis.wording.notes import Note, Rank
from analysis.wording.setting_words import is_share, value_name, value_words
from environment.support.formatting import (
    format_percent,
    significant,
)
from experiments.designs.study_model import DEFAULT, Target
from experiments.settings.headcounts import HEADCOUNTS
from experiments.settings.plain_names import expanded
from experiments.settings.table import is_unset, spec_of
from experiments.settings.what_ifs import is_what_if

EXACT_DIGITS = 6
"""The digits of a number that has no Monte Carlo error."""


class ThresholdSearch(MainTable):
    """The facts of a study with a ``[target]``. Its intervals are Monte Carlo intervals, as the threshold's is."""

    @cached_property
    def _target(self) -> Target:
        assert self.study.target is not None
        return self.study.target

    @property
    def quantity(self) -> str:
        """The quantity that has a target, as the tidy table names it."""
        return self._target.measured

    @cached_property
    def measure(self) -> Measure:
        """The wording and the unit of `quantity`."""
        return Measure.of(self.table, self.quantity, self.study.baseline)

    @property
    def is_ceiling(self) -> bool:
        """Whether the target is the largest acceptable value, and not the smallest."""
        return self._target.is_ceiling

    @property
    def listed_quantities(self) -> list[Selection]:
        """The usual quantities without major attacks."""
        return [each for each in super().listed_quantities if each.key != ATTACKS]

    @property
    def setting(self) -> str:
        """The key of the setting that is varied."""
        return self.table.parameters[-1]

    @property
    def rival(self) -> int | None:
        """The design point of the framework that is to be matched, if there is one."""
        return len(self._grid) - 1 if self._target.matches else None

    @cached_property
    def tested(self) -> dict[int, float]:
        """The value of the setting at each design point other than `rival`, in ascending order."""
        rows = self._grid if self.rival is None else self._grid[: self.rival]
        values = {point: float(row[self.setting]) for point, row in enumerate(rows)}
        values = {point: value for point, value in values.items() if not is_unset(self.setting, value)}
        ascending_points = sorted(values, key=lambda point: values[point])
        return {point: values[point] for point in ascending_points}

    @property
    def goal(self) -> float:
        """The level of the quantity that is the target."""
        [level] = self._target.goals.values()
        return float(level) if self.rival is None else self.survival_at(self.rival)

    @cached_property
    def gaps(self) -> list[Estimate]:
        """The quantity minus the `goal` at each tested value."""
        return [self._gap(point) for point in self.tested]

    def _gap(self, point: int) -> Estimate:
        if self.rival is not None:
            difference = self.table.between(self.table.survival, point, self.rival)
            return Estimate(difference.value, difference.low, difference.high)
        return self.gap_of(self.measure.estimate(self.table, point))

    def gap_of(self, level: Estimate) -> Estimate:
        """Return a level minus a `goal` that is a fixed number."""
        goal = self.goal
        return Estimate(level.value - goal, level.low - goal, level.high - goal, few_runs=level.few_runs)

    @cached_property
    def _surpluses(self) -> list[Estimate]:
        """The `gaps`, with signs such that the target is met where they are not negative."""
        return [gap.times(-1) for gap in self.gaps] if self._target.is_ceiling else self.gaps

    @property
    def meeting_points(self) -> list[int]:
        """The tested design points whose estimate meets the target."""
        surpluses = zip(self.tested, self._surpluses, strict=True)
        return [point for point, surplus in surpluses if surplus.value >= 0]

    @cached_property
    def threshold(self) -> Threshold:
        """Where the target is met."""
        return find_threshold([*self.tested.values()], self._surpluses)

    def summary(self) -> pd.DataFrame:
        """Return one row with the threshold, its interval and its status."""
        status, estimate, rising = self.threshold
        side = ""
        if status == REACHED:
            side = "above" if rising else "below"
        row = {
            "estimate": estimate.value,
            "low": estimate.low,
            "high": estimate.high,
            "status": status,
            "met": side,
        }
        return pd.DataFrame([row], index=pd.Index([self.setting], name="setting"))

    @property
    def shows_sets(self) -> bool:
        """False: the table shows Monte Carlo intervals, from which the interval of the threshold is derived."""
        return False

    def _value(self, key: str, value: object) -> str:
        if value == DEFAULT:
            return self._default or DEFAULT
        return super()._value(key, value)

    @property
    def _default(self) -> str:
        """The default of the setting in words; empty if it is calibrated or may depend on other choices."""
        spec = spec_of(self.setting)
        if self.study.scenario != "baseline" or is_what_if(self.setting):
            return ""
        if not has_current_default(self.study, self.setting):
            return ""
        if spec is None or spec.status == "fitted" or spec.value == spec.unset:
            return ""
        value = expanded(self.study.settings).get(self.setting, spec.value)
        return value_words(self.setting, value)

    @property
    def rival_value(self) -> str:
        """The value that the setting has under the `rival`, in words."""
        return self._default or "usual value"

    @cached_property
    def labels(self) -> dict[int, str]:
        """The label of each design point in the table: a tested value, or the `rival` with its own."""
        labels = {point: value_name(self.setting, value) for point, value in self.tested.items()}
        if self.rival is not None:
            labels[self.rival] = f"{self.framework_title(self.rival)}, {self.rival_value}"
        return labels

    @property
    def first_heading(self) -> str:
        """The heading of the column with the values of the setting."""
        return self.parameter_name(self.setting)

    def label(self, point: int) -> str:
        """Return the value of the setting at a design point. Only the rival's line names its framework."""
        value = self._value(self.setting, self._grid[point][self.setting])
        return f"{value} {self.at(point)}" if point == self.rival else value

    def title(self, line: TableLine) -> str:
        """Return the label of a line, or else a name that tells its design point from all others."""
        if line.label:
            return line.label
        if self.rival is None or line.point == self.rival:
            return self.label(line.point)
        return f"{self.label(line.point)} under {self.subject(line.point)}"

    def at(self, point: int, only: str = "") -> str:
        """Return a design point as a phrase."""
        return f"under {self.subject(point)}" if point == self.rival else super().at(point, only)

    @property
    def goal_words(self) -> str:
        """The `goal` with its unit."""
        if self.rival is not None:
            return format_percent(self.goal)
        number = significant(self.measure.scale * self.goal, EXACT_DIGITS)
        if number == "1" and self.measure.kind == "change":
            return "1 percentage point"
        return number + self.measure.unit

    def rounded(self, value: float) -> str:
        """Return a value near the threshold with its unit, and with the digits that the interval supports."""
        values = list(self.tested.values())
        estimate = self.threshold.estimate
        width = min(estimate.high - estimate.low, values[-1] - values[0])
        digits = EXACT_DIGITS
        if width > 0:
            digits = -math.floor(math.log10(width / 2))  # up to the first digit of the margin of error
        fewest_digits = 2 if is_share(self.setting) else 0
        if self.setting in HEADCOUNTS:
            fewest_digits = -3
        return value_words(self.setting, round(value, max(digits, fewest_digits)))

    @property
    def threshold_interval(self) -> str:
        """The interval of the threshold in words. It may reach an end of the tested range."""
        estimate = self.threshold.estimate
        if math.isinf(estimate.low) and math.isinf(estimate.high):
            return "wider than the tested range"
        if math.isinf(estimate.low):
            return f"from below the tested range to {self.rounded(estimate.high)}"
        if math.isinf(estimate.high):
            return f"from {self.rounded(estimate.low)} to beyond the tested range"
        low, high = self.rounded(estimate.low), self.rounded(estimate.high)
        low_number, _, unit = low.partition(" ")
        if unit and high.endswith(unit):
            return f"{low_number} to {high}"
        return f"{low} to {high}"

    @cached_property
    def why_unused(self) -> str | None:
        """Why the runs do not depend on the setting, if the other settings rule that out."""
        return why_unused(self.study).get(self.setting)

    def basis_note(self, marks: str = "Brackets") -> Note:
        """Return the note on the runs and the intervals."""
        runs = min(len(point.arms[OWN]) for point in self.table.points.values())
        size = f"{runs:,} runs {self.basis_words}, seed {self.study.seed}"
        return Note(f"{marks}: {self.interval_name}s ({size}).", Rank.STANDING)
