"""Say at which value of a swept setting a study's target is met."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Iterator
from functools import cached_property

import numpy as np
import pandas as pd

from analysis.answers.advice import advice_notes
from analysis.answers.answer import Answer
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.old_values import has_current_default
from analysis.answers.exports.number_rows import PERCENT, NumberRow, compared_rows, level_rows
from analysis.answers.exports.tidy import MAIN
from analysis.answers.study_facts import TableLine
from analysis.answers.usual_answer import table_numbers
from analysis.answers.without_effect import why_unused
from analysis.answers.words.main_table import MainTable, QuantityColumn
from analysis.effects.reach import ALWAYS, NEVER, REACHED, TOO_FEW, TWICE, UNCLEAR, Threshold, find_threshold
from analysis.estimation.estimate_table import OWN, WAR
from analysis.estimation.quantities import RISKS
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SmallAmount, Verdict, verdict_of
from analysis.estimation.vocabulary import Measure
from analysis.wording.labels import RELIABILITY
from analysis.wording.notes import ONLY_ERROR, Note, Rank, quantity_notes
from analysis.wording.phrases import capital
from analysis.wording.setting_words import is_share, value_words
from environment.support.formatting import (
    PARENTHESES,
    estimated,
    format_percent,
    format_points,
    listed,
    significant,
)
from experiments.designs.study import default_question
from experiments.designs.study_model import DEFAULT, Target
from experiments.settings.headcounts import HEADCOUNTS
from experiments.settings.labels import label_of
from experiments.settings.plain_names import ARRIVAL, expanded
from experiments.settings.table import is_unset, spec_of
from experiments.settings.what_ifs import is_what_if

HEAD_LETTERS = 24
EXACT_DIGITS = 6
"""The digits of a number that has no Monte Carlo error."""
INTERPOLATED = Note("Values between those tested are interpolated.", Rank.DEFINITION)
ARRIVAL_NOTE = Note("Arrival time counts from the decision to respond.", Rank.DEFINITION)
SHORT_NOUNS = {"survival": "Survival", "contribution": "The contribution", "war_risk": "The risk"}
"""What a second sentence calls the main quantities."""


class ThresholdAnswer(MainTable):
    """The answer of a study with a ``[target]``. Its intervals are Monte Carlo intervals, as the threshold's is."""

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

    def answer(self) -> Answer:
        """Return the answer. Its table gains a column for a quantity that it does not usually show."""
        columns = self.printed_columns
        is_yearly_mean = self.measure.selection.key == WAR and bool(self.risk_period)
        is_usual = self.quantity in MAIN and not (self.study.baseline or is_yearly_mean)
        if not is_usual:
            risk_column = columns[-1]
            columns = [self._survival_column]
            baseline = self.measure.selection.baseline
            if baseline and self.measure.is_survival:
                columns += self._baseline_columns(baseline)
            columns.append(risk_column)
        heads, rows = self.tabulated(columns)
        notes = [*self._advice(), *self.table_notes(columns), *self.method_notes, *self.shared_notes]
        if not is_usual:
            heads.insert(1, textwrap.fill(self.measure.axis, HEAD_LETTERS))
            for line, row in zip(self.lines, rows, strict=True):
                row.insert(1, self._quantity_cell(line))
            notes += quantity_notes(self.measure)
        if is_yearly_mean:
            notes += self.yearly_risk_notes
        return Answer(
            self.question,
            sentences=self.sentences(),
            heads=heads,
            rows=rows,
            notes=notes,
            settings=self.settings,
            numbers=self._numbers,
        )

    @property
    def outcome_columns(self) -> list[QuantityColumn]:
        """The risk of direct war, which alone accompanies survival."""
        return [QuantityColumn(self.war_head, self.risk_key)]

    def _numbers(self) -> Iterator[NumberRow]:
        experiment = Experiment.of(self)
        label = label_of(self.setting)
        unit = PERCENT if label.is_percentage else label.unit
        yield NumberRow({}, f"threshold of {label.text}", unit or "number", self.threshold.estimate)
        yield from compared_rows(experiment.factorial(self.quantity, self.study.baseline))
        yield from level_rows(experiment.factorial("survival"))
        yield from table_numbers(self, experiment)

    def _quantity_cell(self, line: TableLine) -> str:
        """Return the quantity in a line of the table, with its interval."""
        key, baseline, arm = self.measure.selection
        if line.arm and (baseline or arm):
            return "-"
        level = self.table.get(key, line.point, arm=line.arm) if line.arm else self._level(line.point)
        return estimated(level.value, level.low, level.high, self._decimals, PARENTHESES, self.measure.number)

    @cached_property
    def _decimals(self) -> int:
        return self.measure.digits(self._level(point).value for point in self.tested)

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

    def _level(self, point: int) -> Estimate:
        return self.measure.estimate(self.table, point)

    @cached_property
    def gaps(self) -> list[Estimate]:
        """The quantity minus the `goal` at each tested value."""
        return [self._gap(point) for point in self.tested]

    def _gap(self, point: int) -> Estimate:
        if self.rival is not None:
            difference = self.table.between(self.table.survival, point, self.rival)
            return Estimate(difference.value, difference.low, difference.high)
        level = self._level(point)
        goal = self.goal
        return Estimate(level.value - goal, level.low - goal, level.high - goal)

    @cached_property
    def _surpluses(self) -> list[Estimate]:
        """The `gaps`, with signs such that the target is met where they are not negative."""
        return [gap.times(-1) for gap in self.gaps] if self._target.is_ceiling else self.gaps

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

    @property
    def _topic(self) -> str:
        """The quantity in words, followed by the framework unless the quantity is a baseline's."""
        if self.measure.selection.arm:
            return self.measure.noun
        return f"{self.measure.noun} under {self.subject(0)}"

    def _condition(self, is_met: bool = True) -> str:
        """Return what the quantity is if the target is met, or if it is missed."""
        if self.rival is not None:
            comparison = "at least as high as" if is_met else "lower than"
            return f"{comparison} {self.at(self.rival)}"
        if self._target.is_ceiling:
            comparison = "at most" if is_met else "above"
        else:
            comparison = "at least" if is_met else "below"
        return f"{comparison} {self.goal_words}"

    @property
    def question(self) -> str:
        """The study's own question, or else one that states the target."""
        if self.study.question != default_question({"parameters": {self.setting: None}}):
            return self.study.question
        return f"For which values of {self.factor_noun(self.setting)} is {self._topic} {self._condition()}?"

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

    def _tested_words(self, positions: list[int]) -> list[str]:
        """Return the values at some positions in `tested`, with their unit."""
        values = list(self.tested.values())
        return [value_words(self.setting, values[position]) for position in positions]

    @property
    def _tested_ends(self) -> list[str]:
        """The lowest and the highest tested value, with their unit."""
        return self._tested_words([0, -1])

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

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if self._why_unused:
            return (
                f"no threshold can be found for {self.factor_noun(self.setting)}, because {self._why_unused}"
            )
        return self._finding(interval="")

    @cached_property
    def _why_unused(self) -> str | None:
        return why_unused(self.study).get(self.setting)

    def _finding(self, interval: str) -> str:
        """Return the finding for a setting that the runs use. The text `interval` follows any threshold."""
        status, estimate, rising = self.threshold
        name = self.factor_noun(self.setting)
        span = " to ".join(self._tested_ends)
        rival_value = ""
        if self.rival is not None:
            rival_value = f", against {self._default or 'the default'} {self.at(self.rival)}"
        if status == REACHED:
            side = "more" if rising else "less"
            limit = f"{self.rounded(estimate.value)} or {side}"
            if self.rival is None:
                return f"{self._topic} is {self._condition()} if {name} is {limit}{interval}"
            match = f"{self.subject(0)} can match {self.subject(self.rival)} on {self.survival_name}"
            return f"{match} if {name} is {limit}{interval}{rival_value}"
        if status in (ALWAYS, NEVER):
            state = self._condition(is_met=status == ALWAYS)
            verdict = f"the target is {status}"
            if not all(self._sides_are_known):
                verdict += " in these runs, though not clearly"
            return f"{verdict}: {self._topic} is {state} as {name} goes from {span}{rival_value}"
        if status == TWICE:
            return f"{self._topic} crosses the target of {self.goal_words} more than once as {name} goes from {span}"
        for point, value in self.tested.items():
            if reason := self.measure.why_unknown(self.table, point):
                return f"no threshold can be found, because if {name} is {value_words(self.setting, value)}, {reason}"
        open_question = f"where {self._topic} is {self._condition()}, as {name} goes from {span}"
        if status == TOO_FEW:
            return f"there are too few runs to tell {open_question}"
        return f"these runs cannot tell {open_question}"

    def sentences(self) -> list[str]:
        """Return the finding, the levels around it, and either the risk at the threshold or a qualification."""
        status = self.threshold.status
        finding = self.finding()
        if status == TOO_FEW or self._why_unused:
            return [f"{capital(finding)}."]
        if status == REACHED:
            finding = self._finding(f" ({self.interval_name} {self.threshold_interval})")
        first_sentence = f"{capital(finding)}." if status == UNCLEAR else f"{self.opening}, {finding}."
        last_sentence = self._at_threshold() if status == REACHED else self._qualification()
        return [text for text in (first_sentence, self._levels_sentence(), last_sentence) if text]

    def _levels_sentence(self) -> str:
        """Return a sentence on the quantity at both ends of the tested range, and under any rival."""
        lowest_point, *_, highest_point = self.tested
        low, high = self._tested_ends
        if self.setting == RELIABILITY:
            low, high = f"{low} reliability", f"{high} reliability"
        noun = "It" if self.study.baseline else SHORT_NOUNS.get(self.quantity, "It")
        ends = f"{self._level_words(lowest_point)} at {low} and {self._level_words(highest_point)} at {high}"
        if self.rival is None:
            return f"{noun} is {ends}."
        rival = f"{self._level_words(self.rival)} {self.at(self.rival)}"
        return f"{noun} under {self.subject(0)} is {ends}, compared with {rival}."

    def _level_words(self, point: int) -> str:
        level = self._level(point).value
        if self.measure.kind == "amount":
            return self.measure.number(level, self._decimals) + self.measure.unit
        digits = self.measure.quantity.digits if self.measure.quantity.percent else 0
        if self.measure.kind == "change":
            return f"{format_points(level, max(digits, 1))} points"
        return format_percent(level, digits)

    def interpolated(self, quantity: str) -> Estimate:
        """Estimate a quantity with the setting fixed at the threshold's estimate."""
        rows = [self.table.get(quantity, point) for point in self.tested]
        threshold = self.threshold.estimate.value
        tested_values = list(self.tested.values())

        def at_threshold(levels: list[float]) -> float:
            return float(np.interp(threshold, tested_values, levels))

        return Estimate(
            value=at_threshold([row.value for row in rows]),
            low=at_threshold([row.low for row in rows]),
            high=at_threshold([row.high for row in rows]),
        )

    def _at_threshold(self) -> str:
        """Return a sentence on the other side of the trade-off between survival and the risk of direct war."""
        if self.measure.selection.key in RISKS:
            survival = self.interpolated(self.table.survival)
            share = format_percent(survival.value) + self.brackets(survival)
            return f"At the threshold, {self.survival_name} is {share}."
        risk = self.risk_words(self.interpolated(self.risk_key), point=0)
        clause = f"At the threshold, the risk of direct war{self.risk_period} is {risk}"
        if self.rival is None:
            return f"{clause}."
        rival_risk = self.risk_words(self.table.get(self.risk_key, self.rival), self.rival)
        return f"{clause}, compared with {rival_risk} {self.at(self.rival)}."

    def _qualification(self) -> str:
        """Return a sentence on the values at which the target is met, or at which that is not clear."""
        if self.threshold.status == TWICE:
            positions = [position for position, surplus in enumerate(self._surpluses) if surplus.value >= 0]
            values = listed(self._tested_words(positions))
            return f"There is no single threshold: of the values tested, the target is met only at {values}."
        unclear_positions = [
            position for position, is_known in enumerate(self._sides_are_known) if not is_known
        ]
        if not unclear_positions:
            return ""
        values = listed(self._tested_words(unclear_positions))
        if all(
            verdict_of(self.gaps[position], self._small) is Verdict.SMALL for position in unclear_positions
        ):
            return f"At {values}, it differs from the target by less than {self._small.words}."
        return f"At {values}, these runs cannot tell whether the target is met."

    @property
    def _small(self) -> SmallAmount:
        return self.measure.small_amount(self.goal)

    @property
    def _sides_are_known(self) -> list[bool]:
        """For each tested value, whether the quantity is clearly above or below the target, even if only slightly."""
        return [gap.is_clear for gap in self.gaps]

    def _advice(self) -> list[Note]:
        """Return a note on the runs that would decide the widest gap, if no threshold could be placed."""
        if self.threshold.status not in (UNCLEAR, TOO_FEW) or self._why_unused:
            return []
        widest_gap = max(self.gaps, key=lambda gap: abs(gap.value))
        return advice_notes(Experiment.of(self), widest_gap, self._small, self.measure)

    def basis_note(self, marks: str = "Brackets") -> Note:
        """Return the note on the runs and the intervals."""
        runs = min(len(point.arms[OWN]) for point in self.table.points.values())
        size = f"{runs:,} runs {self.basis_words}, seed {self.study.seed}"
        return Note(f"{marks}: {self.interval_name}s ({size}).", Rank.STANDING)

    @property
    def method_notes(self) -> list[Note]:
        """The notes on what the intervals cover, and on how the threshold is found."""
        notes = [ONLY_ERROR, INTERPOLATED]
        return [*notes, ARRIVAL_NOTE] if self.setting == ARRIVAL else notes
