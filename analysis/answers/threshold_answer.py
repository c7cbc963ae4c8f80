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
from analysis.answers.exports.number_rows import PERCENT, NumberRow, compared_rows, level_rows
from analysis.answers.exports.tidy import MAIN
from analysis.answers.study_facts import TableLine
from analysis.answers.usual_answer import table_numbers
from analysis.answers.without_effect import why_unused
from analysis.answers.words.main_table import MainTable, QuantityColumn
from analysis.effects.reach import ALWAYS, NEVER, REACHED, TOO_FEW, TWICE, UNCLEAR, Threshold, find_threshold
from analysis.estimation.estimate_table import OWN, WAR
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SmallAmount, Verdict, verdict_of
from analysis.estimation.vocabulary import Measure
from analysis.wording.labels import RELIABILITY
from analysis.wording.notes import ONLY_ERROR, Note, Rank, quantity_notes
from analysis.wording.phrases import capital
from analysis.wording.setting_words import is_share, setting_label, value_words
from environment.support.formatting import (
    PARENTHESES,
    between,
    format_percent,
    format_points,
    listed,
    significant,
)
from experiments.designs.study import default_question
from experiments.designs.study_model import DEFAULT, Target
from experiments.settings.labels import label_of
from experiments.settings.plain_names import ARRIVAL, expanded
from experiments.settings.table import spec_of
from experiments.settings.what_ifs import is_what_if

HEAD_LETTERS = 24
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
        columns, is_usual = self.printed_columns, self.quantity in MAIN and not self.study.baseline
        if not is_usual:
            subtracted = self._baseline_columns(*filter(None, [self.measure.selection.baseline]))
            columns = [self._survival_column, *(subtracted if self.measure.is_survival else []), columns[-1]]
        heads, rows = self.tabulated(columns)
        notes = [*self._advice(), *self.table_notes(columns), *self.method_notes, *self.shared_notes]
        if not is_usual:
            heads.insert(1, textwrap.fill(self.measure.axis, HEAD_LETTERS))
            rows = [
                [label, self._entry(line), *cells]
                for line, (label, *cells) in zip(self.lines, rows, strict=True)
            ]
            notes += quantity_notes(self.measure)
        return Answer(
            self.question, self.sentences(), heads, rows, notes, self.settings, numbers=self._numbers
        )

    @property
    def outcome_columns(self) -> list[QuantityColumn]:
        """The risk of direct war, which alone accompanies survival."""
        return [QuantityColumn(self.war_head, WAR)]

    def _numbers(self) -> Iterator[NumberRow]:
        experiment = Experiment.of(self)
        unit = PERCENT if is_share(self.setting) else label_of(self.setting).unit or "number"
        yield NumberRow({}, f"threshold of {setting_label(self.setting)}", unit, self.threshold.estimate)
        yield from compared_rows(experiment.factorial(self.quantity, self.study.baseline))
        yield from level_rows(experiment.factorial("survival"))
        yield from table_numbers(self, experiment)

    def _entry(self, line: TableLine) -> str:
        """Return the quantity in a line of the table, with its interval."""
        key, baseline, arm = self.measure.selection
        if line.arm and (baseline or arm):
            return "-"
        found = self.table.get(key, line.point, arm=line.arm) if line.arm else self._level(line.point)
        interval = between(found.low, found.high, self._decimals, PARENTHESES, self.measure.number)
        return f"{self.measure.number(found.value, self._decimals)} {interval}".rstrip()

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
        values = {point: float(row[self.setting]) for point, row in enumerate(self._grid[: self.rival])}
        return dict(sorted(values.items(), key=lambda item: item[1]))

    @property
    def goal(self) -> float:
        """The level of the quantity that is the target."""
        [given] = self._target.goals.values()
        return float(given) if self.rival is None else self.survival_at(self.rival)

    def _level(self, point: int) -> Estimate:
        return self.measure.estimate(self.table, point)

    @cached_property
    def gaps(self) -> list[Estimate]:
        """The quantity minus the `goal` at each tested value."""
        return [*map(self._gap, self.tested)]

    def _gap(self, point: int) -> Estimate:
        if self.rival is None:
            found, goal = self._level(point), self.goal
        else:
            found, goal = self.table.between(self.table.survival, point, self.rival), 0.0
        return Estimate(found.value - goal, found.low - goal, found.high - goal)

    @cached_property
    def _surpluses(self) -> list[Estimate]:
        return [gap.times(-1) for gap in self.gaps] if self._target.is_ceiling else self.gaps

    @cached_property
    def threshold(self) -> Threshold:
        """Where the target is met."""
        return find_threshold([*self.tested.values()], self._surpluses)

    def summary(self) -> pd.DataFrame:
        """Return one row with the threshold, its interval and its status."""
        status, found, rising = self.threshold
        row = {"estimate": found.value, "low": found.low, "high": found.high, "status": status}
        side = "above" if rising else "below"
        return pd.DataFrame(
            [row | {"met": side if status == REACHED else ""}], pd.Index([self.setting], name="setting")
        )

    @property
    def shows_sets(self) -> bool:
        """False, because the table has the intervals from which the threshold's is read."""
        return False

    def _value(self, key: str, value: object) -> str:
        return (self._default or DEFAULT) if value == DEFAULT else super()._value(key, value)

    @property
    def _default(self) -> str:
        """The default of the setting in words; empty if it is calibrated or may depend on other choices."""
        spec, study = spec_of(self.setting), self.study
        is_usual = study.scenario == "baseline" and not study.model_version() and not is_what_if(self.setting)
        if spec is None or not is_usual or spec.status == "fitted" or spec.value == spec.unset:
            return ""
        return value_words(self.setting, expanded(study.settings).get(self.setting, spec.value))

    @property
    def first_heading(self) -> str:
        """The heading of the column with the values of the setting."""
        return self.parameter_name(self.setting)

    def label(self, point: int) -> str:
        """Return the value of the setting at a design point. Only the rival's line names its framework."""
        value = self._value(self.setting, self._grid[point][self.setting])
        return f"{value} {self.at(point)}" if point == self.rival else value

    def title(self, line: TableLine, as_stored: bool = False) -> str:
        """Return the label of a line, or else a name that tells its design point from all others."""
        if line.label:
            return line.label
        if self.rival in (None, line.point):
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
        number = significant(self.measure.scale * self.goal, 6)
        return (
            "1 percentage point"
            if (number, self.measure.kind) == ("1", "change")
            else number + self.measure.unit
        )

    @property
    def _topic(self) -> str:
        return (
            self.measure.noun
            if self.measure.selection.arm
            else f"{self.measure.noun} under {self.subject(0)}"
        )

    def _condition(self, is_met: bool = True) -> str:
        """Return what the quantity is if the target is met, or if it is missed."""
        if self.rival is not None:
            return f"{'at least as high as' if is_met else 'lower than'} {self.at(self.rival)}"
        met, missed = ("at most", "above") if self._target.is_ceiling else ("at least", "below")
        return f"{met if is_met else missed} {self.goal_words}"

    @property
    def question(self) -> str:
        """The study's own question, or else one that states the target."""
        if self.study.question != default_question({"parameters": {self.setting: None}}):
            return self.study.question
        return f"For which values of {self.factor_noun(self.setting)} is {self._topic} {self._condition()}?"

    def rounded(self, value: float) -> str:
        """Return a value near the threshold with its unit, and with the digits that the interval supports."""
        values, found = [*self.tested.values()], self.threshold.estimate
        width = min(found.high - found.low, values[-1] - values[0])
        digits = -math.floor(math.log10(width / 2)) if width > 0 else 6
        return value_words(self.setting, round(value, max(digits, 2 if is_share(self.setting) else 0)))

    def _tested_words(self, *places: int) -> list[str]:
        return [value_words(self.setting, [*self.tested.values()][place]) for place in places]

    @property
    def threshold_interval(self) -> str:
        """The interval of the threshold in words. It may reach an end of the tested range."""
        found = self.threshold.estimate
        if math.isinf(found.low) and math.isinf(found.high):
            return "wider than the tested range"
        if math.isinf(found.low):
            return f"from below the tested range to {self.rounded(found.high)}"
        if math.isinf(found.high):
            return f"from {self.rounded(found.low)} to beyond the tested range"
        low, high = self.rounded(found.low), self.rounded(found.high)
        number, _, unit = low.partition(" ")
        return f"{number if unit and high.endswith(unit) else low} to {high}"

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if self._why_unused:
            return (
                f"no threshold can be found for {self.factor_noun(self.setting)}, because {self._why_unused}"
            )
        return self._finding("")

    @cached_property
    def _why_unused(self) -> str | None:
        return why_unused(self.study).get(self.setting)

    def _finding(self, interval: str) -> str:
        (status, found, rising), name = self.threshold, self.factor_noun(self.setting)
        span = " to ".join(self._tested_words(0, -1))
        held = ""
        if self.rival is not None:
            held = f", against {self._default or 'the default'} {self.at(self.rival)}"
        if status == REACHED:
            limit = f"{self.rounded(found.value)} or {'more' if rising else 'less'}"
            if self.rival is None:
                return f"{self._topic} is {self._condition()} if {name} is {limit}{interval}"
            match = f"{self.subject(0)} can match {self.subject(self.rival)} on {self.survival_name}"
            return f"{match} if {name} is {limit}{interval}{held}"
        if status in (ALWAYS, NEVER):
            state = self._condition(status == ALWAYS)
            verdict = f"the target is {status}"
            if not all(self._sides_are_known):
                verdict += " in these runs, though not clearly"
            return f"{verdict}: {self._topic} is {state} as {name} goes from {span}{held}"
        if status == TWICE:
            return f"{self._topic} crosses the target of {self.goal_words} more than once as {name} goes from {span}"
        for point, value in self.tested.items():
            if reason := self.measure.why_unknown(self.table, point):
                return f"no threshold can be found, because if {name} is {value_words(self.setting, value)}, {reason}"
        runs = "there are too few runs to" if status == TOO_FEW else "these runs cannot"
        return f"{runs} tell where {self._topic} is {self._condition()}, as {name} goes from {span}"

    def sentences(self) -> list[str]:
        """Return the finding, the levels around it, and either the risk at the threshold or a qualification."""
        status, finding = self.threshold.status, self.finding()
        if status == TOO_FEW or self._why_unused:
            return [f"{capital(finding)}."]
        if status == REACHED:
            finding = self._finding(f" ({self.interval_name} {self.threshold_interval})")
        first = capital(finding) if status == UNCLEAR else f"{self.opening}, {finding}"
        last = self._at_threshold() if status == REACHED else self._qualification()
        return [f"{first}.", self._levels(), *filter(None, [last])]

    def _levels(self) -> str:
        """Return a sentence on the quantity at both ends of the tested range, and under any rival."""
        (first, *_, last), (low, high) = self.tested, self._tested_words(0, -1)
        if self.setting == RELIABILITY:
            low, high = f"{low} reliability", f"{high} reliability"
        noun = "It" if self.study.baseline else SHORT_NOUNS.get(self.quantity, "It")
        ends = f"{self._amount(first)} at {low} and {self._amount(last)} at {high}"
        if self.rival is None:
            return f"{noun} is {ends}."
        rival = f"{self._amount(self.rival)} {self.at(self.rival)}"
        return f"{noun} under {self.subject(0)} is {ends}, compared with {rival}."

    def _amount(self, point: int) -> str:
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
        parts = np.array([(row.value, row.low, row.high) for row in rows]).T
        value, values = self.threshold.estimate.value, [*self.tested.values()]
        return Estimate(*(float(np.interp(value, values, part)) for part in parts))

    def _at_threshold(self) -> str:
        """Return a sentence on the other side of the trade-off between survival and the risk of direct war."""
        if self.measure.selection.key in (WAR, "war-by"):
            survival = self.interpolated(self.table.survival)
            share = format_percent(survival.value) + self.brackets(survival)
            return f"At the threshold, {self.survival_name} is {share}."
        risk = f"At the threshold, {self.risk_name} is {self.yearly_risk(self.interpolated(WAR), 0)}"
        if self.rival is None:
            return f"{risk}."
        rival_risk = self.yearly_risk(self.table.get(WAR, self.rival), self.rival)
        return f"{risk}, compared with {rival_risk} {self.at(self.rival)}."

    def _qualification(self) -> str:
        """Return a sentence on the values at which the target is met, or at which that is not clear."""
        if self.threshold.status == TWICE:
            met = self._tested_words(*(k for k, each in enumerate(self._surpluses) if each.value >= 0))
            return f"There is no single threshold: of the values tested, the target is met only at {listed(met)}."
        doubtful = [place for place, is_known in enumerate(self._sides_are_known) if not is_known]
        if not doubtful:
            return ""
        values = listed(self._tested_words(*doubtful))
        if all(verdict_of(self.gaps[place], self._small) is Verdict.SMALL for place in doubtful):
            return f"At {values}, it differs from the target by less than {self._small.words}."
        return f"At {values}, these runs cannot tell whether the target is met."

    @property
    def _small(self) -> SmallAmount:
        return self.measure.small_amount(self.goal)

    @property
    def _sides_are_known(self) -> list[bool]:
        """Whether the quantity is above or below the target at each tested value. A small gap still has a side."""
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
