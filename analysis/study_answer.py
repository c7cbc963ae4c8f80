"""Write the short answer of a sweep or a comparison: at most three sentences, one table and three notes."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

import pandas as pd

from analysis.answer import Answer, Clauses
from analysis.estimate_table import (
    CALIBRATED,
    CONTRIBUTION,
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    WAR,
    WITHOUT_RESPONSE,
    EstimateTable,
)
from analysis.estimates import Estimate
from analysis.estimators import FEWEST_RUNS, FEWEST_SETS
from analysis.labels import RELIABILITY, describe_key, framework_title, is_reliability
from analysis.quantities import BLOCK_COLUMN, HOLDS, LASTS, UNMEANT, VALUES_PEACE, YEAR
from analysis.setting_words import (
    describe_settings,
    describe_study,
    setting_name,
    value_words,
)
from analysis.without_effect import study_notes
from environment.formatting import (
    BARE,
    between,
    format_percent,
    format_points,
    listed,
    significant,
    told_apart,
)
from environment.framework_names import PLAN
from environment.parameters import defaults, expanded
from environment.plain_values import plain
from experiments.parameter_sets import COLUMN
from experiments.ranges import ends_of
from experiments.study import Study, default_question

MOST_ROWS = 12
"""Maximum number of design points in the table. Larger studies show those with the highest and lowest survival."""
CLEAR = 2.0
"""Number of Monte Carlo standard errors that a difference must exceed to be stated as a rise or a fall."""
CALIBRATED_SETS = "calibrated parameter sets"


class Line(NamedTuple):
    """A line of the main table: its label, and the design point and arm whose estimates it shows."""

    label: str
    point: int
    arm: str = OWN


@dataclass(frozen=True)
class StudyAnswer:
    """The main table of a study and the sentences about it.

    Parameters
    ----------
    study : Study
        The study as it was run.
    table : EstimateTable
        Its estimates.
    defaults : mapping, optional
        The parameter values of its first scenario, as the results folder records them.
    sets : str, optional
        What its parameter sets are called.
    """

    study: Study
    table: EstimateTable
    defaults: Mapping[str, Any] | None = None
    sets: str = CALIBRATED_SETS

    def answer(self) -> Answer:
        """Return the question, the answer in sentences, the main table and the notes."""
        if not self.table.points:
            return Answer(self.study.question, ["Too few runs were completed for an answer."])
        heads = [self.first_heading, *(head for head, *_ in self.columns)]
        rows = [
            [line.label, *(self._cell(line, *column[1:]) for column in self.columns)] for line in self.lines
        ]
        return Answer(self.question, self.sentences(), heads, rows, self.notes(), self.settings)

    @property
    def question(self) -> str:
        """The study's question. One that was generated from keys is put into words."""
        keys = self.table.parameters
        if self.study.question != default_question({"parameters": dict.fromkeys(keys)}):
            return self.study.question
        return f"How does cease-fire survival depend on {listed([*map(self._noun, keys)])}?"

    @property
    def settings(self) -> Clauses:
        """The scenario and the settings that apply at every design point, in words."""
        return describe_study(self.study)

    @cached_property
    def ranges(self) -> dict[int, dict[str, str]]:
        """The settings that are ranges, for each design point that has some."""
        return self.study.ranges()

    def summary(self) -> pd.DataFrame:
        """Return the numbers of the main table, with a row for each of its lines and for every other design point."""
        ends = ("p05", "p95") if self.calibrated else ("low", "high")
        lines = [
            *(line for line in self.lines if line.arm),
            *(Line(self.label(k), k) for k in self.table.points),
        ]
        rows = []
        for line in lines:
            survival = self.row(line, self.table.survival)
            rows.append(
                {"survival": survival.value, **dict(zip(ends, self.interval(survival), strict=True))}
                | {"contribution": self.row(line, self.table.survival, UKRAINE_ALONE).value}
                | {"war": self.row(line, WAR).value}
            )
        index = [line.arm or self._key(line.point) for line in lines]
        return pd.DataFrame(rows, pd.Index(index, name=", ".join(self.table.parameters), dtype=object))

    @property
    def calibrated(self) -> bool:
        """Whether the runs drew calibrated parameter sets."""
        return self.table.basis == CALIBRATED

    @property
    def basis_words(self) -> str:
        """A phrase that says how parameters were chosen, such as "at fixed parameters"."""
        return f"over {self.sets}" if self.calibrated else "at fixed parameters"

    def row(self, line: Line, quantity: str, baseline: str = "") -> Estimate:
        """Select the estimate of a line of the table. Baselines, and frameworks without a response, show no gain."""
        if baseline and (line.arm or (baseline == UKRAINE_ALONE and not self._has_contribution(line.point))):
            return Estimate()
        return self.table.get(quantity, line.point, baseline, line.arm)

    def interval(self, row: Estimate) -> tuple[float, float]:
        """Return the one interval that is shown: over parameter sets or, at fixed parameters, the Monte Carlo one."""
        return (row.p05, row.p95) if self.calibrated else (row.low, row.high)

    @property
    def interval_name(self) -> str:
        """The name of the interval that is shown."""
        return "90% interval" if self.calibrated else "95% Monte Carlo interval"

    @cached_property
    def shared_baselines(self) -> list[str]:
        """The baselines that have the same runs at all design points."""
        points = self.table.points.values()
        return [
            arm
            for arm in (MONITORING_ONLY, UKRAINE_ALONE)
            if all(arm in point.arms for point in points)
            and len({id(point.arms[arm].runs) for point in points}) == 1
        ]

    @cached_property
    def lines(self) -> list[Line]:
        """The lines of the table: the baselines that all design points share, then the design points."""
        points = [*self.table.points]
        if len(points) > MOST_ROWS:
            ranked = sorted(points, key=self._survival)
            points = sorted([*ranked[: MOST_ROWS // 2], *ranked[-(MOST_ROWS // 2) :]])
        baselines = [Line(arm, points[0], arm) for arm in self.shared_baselines]
        return [*baselines, *(Line(self.label(point), point) for point in points)]

    @property
    def first_heading(self) -> str:
        """The heading of the column that names the design points."""
        return ",\n".join(map(self.parameter_name, self.table.parameters))

    def parameter_name(self, key: str) -> str:
        """Return a swept parameter in words."""
        return self._noun(key).removeprefix("the ")

    def _noun(self, key: str) -> str:
        return describe_key(key) if self._is_label(key) else setting_name(key)

    def _is_label(self, key: str) -> bool:
        """Return whether a swept parameter is the user's own label for several settings."""
        return key in self.study.named or key in self.study.together

    def _value(self, key: str, value: object) -> str:
        return format_value(key, value) if self._is_label(key) else value_words(key, value)

    def title(self, line: Line) -> str:
        """Return the label of a line for figures and memos, where a framework has its title instead of its name."""
        if line.arm:
            return line.label
        framework = self.subject(line.point).removeprefix("“").removesuffix("”")
        if framework in (capital(MONITORING_ONLY), UKRAINE_ALONE):
            framework += f" ({self.table.points[line.point].framework})"
        values = self.table.points[line.point].values
        return (
            ", ".join(framework if key == "framework" else self._value(key, x) for key, x in values.items())
            or framework
        )

    def label(self, point: int) -> str:
        """Return the values of a design point as the table shows them."""
        values = self.table.points[point].values
        return ", ".join(self._value(key, value) for key, value in values.items()) or self.subject(point)

    def _key(self, point: int) -> Any:
        values = self.table.points[point].values
        if len(values) == 1:
            return plain(*values.values())
        return ", ".join(format_value(key, value) for key, value in values.items()) or self.subject(point)

    @cached_property
    def period(self) -> str:
        """The time that survival refers to: "a year", "60 days", or "to the horizon" if the points differ in it."""
        days, *others = {point.days for point in self.table.points.values()}
        return (
            "to the horizon" if others else "a year" if days == YEAR else f"{days:,g} day{'s' * (days != 1)}"
        )

    @property
    def survival_name(self) -> str:
        """Survival over `period` as a noun: "one-year survival"."""
        special = {"a year": "one-year survival", "to the horizon": "survival to the horizon"}
        return special.get(self.period) or f"{self.period.split()[0]}-day survival"

    @cached_property
    def columns(self) -> list[tuple[str, str, str, str]]:
        """The heading, quantity, baseline and arm of each column of numbers."""
        key = self.table.survival
        columns = [(f"lasts\n{self.period}", key, "", OWN)]
        if key == LASTS:
            columns.insert(0, ("lasts\na year", HOLDS, "", OWN))
        elif MONITORING_ONLY not in self.shared_baselines:
            columns.append(("lasts with\nmonitoring only", key, "", MONITORING_ONLY))
        if self._has_contribution(self.named):
            columns.append((f"{CONTRIBUTION},\npercentage points", key, UKRAINE_ALONE, OWN))
        else:
            columns.append(("gain over monitoring only,\npercentage points", key, MONITORING_ONLY, OWN))
        return [*columns, ("risk of direct war\nper year", WAR, "", OWN)]

    def _cell(self, line: Line, quantity: str, baseline: str, arm: str) -> str:
        row = self.row(line._replace(arm=arm or line.arm), quantity, baseline)
        if not row.is_known or (quantity == WAR and line.arm and row.value == 0):
            return "-"
        digits = self._digits(quantity, row, baseline)
        value = (
            format_points(row.value, digits, signed=True) if baseline else format_percent(row.value, digits)
        )
        return value + self.brackets(row, digits)

    def _digits(self, quantity: str, row: Estimate, baseline: str = "") -> int:
        return int(quantity == WAR or (bool(baseline) and 0 < abs(row.value) < 0.015))

    def brackets(self, row: Estimate, digits: int = 0, named: bool = False) -> str:
        """Return the interval of an estimate in brackets, in percentage points; empty if it has none."""
        low, high = self.interval(row)
        if math.isnan(low) or low == high:
            return ""
        name = f"{self.interval_name} " * named
        return f" ({name}{between(low, high, digits, BARE, format_points)})"

    @cached_property
    def axis(self) -> str | None:
        """The swept parameter, if there is only one and it has at least two numeric values; otherwise None."""
        values = [[*point.values.values()] for point in self.table.points.values()]
        numeric = all(
            len(own) == 1 and not isinstance(own[0], str) and not pd.api.types.is_bool(own[0])
            for own in values
        )
        return self.table.parameters[0] if numeric and len(values) > 1 else None

    @cached_property
    def named(self) -> int:
        """The design point that the sentences describe: the one nearest the default value, or else the best one."""
        points = self.table.points
        keys = [*expanded({self.axis: 0})] if self.axis and is_reliability(self.axis) else [self.axis]
        usual = defaults().get(str(keys[0]))
        if self.axis and isinstance(usual, int | float) and usual >= 0:
            values = {number: float(point.values[self.axis]) for number, point in points.items()}
            nobody = self.axis == RELIABILITY
            return min(values, key=lambda k: (nobody and values[k] == 0, abs(values[k] - usual)))
        return max(points, key=self._survival)

    def subject(self, point: int) -> str:
        """Return the framework of a design point as a sentence names it."""
        return self._subjects[self.study.settings_at(self._grid[point])[0]]

    @cached_property
    def _subjects(self) -> dict[str, str]:
        plan, subjects = framework_title(PLAN), {}
        for name in {self.study.settings_at(row)[0] for row in self._grid}:
            title = framework_title(name, self.study)
            is_variant = name not in self.study.files and title.startswith(plan)
            subjects[name] = f"the plan{title.removeprefix(plan)}" if is_variant else f"“{title}”"
        if "ad-hoc" in subjects:  # its title, "The same measures, ...", makes no sense alone
            subjects["ad-hoc"] = "ad hoc responses"
        return subjects

    @cached_property
    def _grid(self) -> list[dict[str, Any]]:
        return self.study.grid()

    def _survival(self, point: int, arm: str = OWN) -> float:
        return self.table.row(self.table.survival, point, arm=arm).value

    def _share(self, point: int, arm: str = OWN) -> str:
        return format_percent(self._survival(point, arm))

    def _has_contribution(self, point: int) -> bool:
        at = self.table.points[point]
        return UKRAINE_ALONE in at.arms and at.framework not in WITHOUT_RESPONSE

    def sentences(self) -> list[str]:
        """Return the answer in at most three sentences."""
        points = [*self.table.points]
        opening = "In the model" if self.calibrated else "In the model at fixed parameters"
        if self.table.parameters == ("framework",) and len(points) == 2:
            return [
                f"{opening}, {self.finding()}{self._baselines(points[0])}.",
                *self._two_frameworks(*points),
            ]
        if len(points) == 1 or self.table.parameters == ("framework",):
            first = f"{opening}, {self.finding()}{self._baselines(self.named)}{self._runner_up()}."
            place = "" if len(points) == 1 else "under that framework, "
        else:
            first = f"{opening}, {self.finding()}."
            case = self.at(self.named)
            case = "in the best case" if not self.axis and first.endswith(f" {case}.") else case
            place = f"{case}, {self._share(self.named)} of cease-fires last {self.period}"
            place += f"{self._baselines(self.named, (MONITORING_ONLY,))}, and "
        return [
            first,
            *(capital(text) for text in (self._gain(self.named, place), self._risk(self.named)) if text),
        ]

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the main figure."""
        points = [*self.table.points]
        lasting = (
            f"{self._share(self.named)} of cease-fires last {self.period} under {self.subject(self.named)}"
        )
        if len(points) == 1:
            return lasting
        if self.table.parameters == ("framework",):
            others = [point for point in points if point != self.named]
            if len(others) == 1:
                return f"{lasting} and {self._share(others[0])} under {self.subject(others[0])}"
            return f"{lasting}, the best of {len(points)} frameworks"
        worst, best = min(points, key=self._survival), max(points, key=self._survival)
        lowest, highest = told_apart(self._survival(worst), self._survival(best))
        if self.axis:
            first, *_, last = sorted(
                points, key=lambda point: self.table.points[point].values[str(self.axis)]
            )
            along = f"as {self._noun(self.axis)} goes from {self.label(first)} to {self.label(last)}"
            low, high = sorted((first, last), key=self._survival)
            start, end = told_apart(self._survival(first), self._survival(last))
            if (
                start != end
                and self._is_clear(high, low)
                and not self._is_clear(best, high)
                and not self._is_clear(low, worst)
            ):
                verb = "rises" if high == last else "falls"
                return f"{self.survival_name} {verb} from {start} to {end} {along}"
        if not self._is_clear(best, worst):
            span = " to ".join(dict.fromkeys((self._share(worst), self._share(best))))
            return f"{self.survival_name} is {span}, and these runs show no clear difference between the settings"
        if lowest == highest:
            return f"{self.survival_name} is {lowest} at all settings"
        return f"{self.survival_name} ranges from {lowest} {self.at(worst)} to {highest} {self.at(best)}"

    def _is_clear(self, higher: int, lower: int) -> bool:
        """Return whether survival at one design point exceeds that at another by more than Monte Carlo error."""
        row = self.table.between(self.table.survival, higher, lower)
        return higher != lower and row.value > CLEAR * row.error

    def at(self, point: int) -> str:
        """Return a design point as a phrase: "at 50% reliability"."""
        phrases: list[str] = []
        settings: dict[str, Any] = {}
        for key, value in self.table.points[point].values.items():
            if key == "framework":
                phrases.append(f"under {self.subject(point)}")
            elif key in self.study.named:
                follows_label = bool(phrases) and phrases[-1].startswith(("for ", "and "))
                phrases.append(f"{'and' if follows_label else 'for'} “{value}”")
            elif key == RELIABILITY and not ends_of(value):
                phrases.append(f"at {self._value(key, value)} reliability")
            else:
                settings |= self.study.meant(key, self._grid[point][key])
        return " ".join([*phrases, *([f"if {describe_settings(settings)}"] if settings else [])])

    def _baselines(self, point: int, arms: tuple[str, ...] = (UKRAINE_ALONE, MONITORING_ONLY)) -> str:
        known = [
            f"{self._share(point, arm)} with {arm}"
            for arm in arms
            if not math.isnan(self._survival(point, arm))
        ]
        return f", compared with {' and '.join(known)}" if known else ""

    def _runner_up(self) -> str:
        others = [point for point in self.table.points if point != self.named]
        if not others or self._is_clear(self.named, second := max(others, key=self._survival)):
            return ""
        return f"; its lead over {self.subject(second)} is within Monte Carlo error"

    def _gain(self, point: int, place: str) -> str:
        baseline = UKRAINE_ALONE if self._has_contribution(point) else MONITORING_ONLY
        row = self.table.row(self.table.survival, point, baseline)
        name = f"the {CONTRIBUTION}" if baseline == UKRAINE_ALONE else "the gain over monitoring only"
        return f"{place}{name} is {self.in_points(row)}." if row.is_known else ""

    def in_points(self, row: Estimate) -> str:
        """Return a difference in survival with its unit and its interval."""
        digits = self._digits(HOLDS, row, UKRAINE_ALONE)
        return f"{format_points(row.value, digits)} percentage points{self.brackets(row, digits, named=True)}"

    def _risk(self, point: int) -> str:
        row = self.table.get(WAR, point)
        if not row.value > 0:
            return ""
        return f"the risk of direct war between Russia and the partners is {self._yearly(row)}."

    def _yearly(self, row: Estimate) -> str:
        return f"{format_percent(row.value, 1)} per year{self.brackets(row, 1)}"

    def _two_frameworks(self, *points: int) -> list[str]:
        other = next(point for point in points if point != self.named)
        row = self.table.between(self.table.survival, self.named, other)
        unclear = "" if self._is_clear(self.named, other) else ", which is within Monte Carlo error"
        sentences = [f"The difference between the two is {self.in_points(row)}{unclear}."] * row.is_known
        first, second = (self.table.get(WAR, point) for point in (self.named, other))
        if first.value > 0 or second.value > 0:
            sentences.append(
                f"The risk of direct war is {self._yearly(first)} under the first and {self._yearly(second)} "
                "under the second."
            )
        return sentences

    def notes(self) -> list[str]:
        """Return the notes below the table: intervals, Monte Carlo error, assumptions and framework caveats."""
        notes = (self.basis_note(), self._error_note(), self.assumption_note())
        return [*filter(None, notes), *self.limit_notes, *self.study.caveats()]

    @cached_property
    def limit_notes(self) -> list[str]:
        """The notes on settings that cannot have an effect, and on a period that is too short for a renunciation."""
        return [*study_notes(self.study), *self.early_period_notes()]

    def early_period_notes(self) -> list[str]:
        """Return a note on the first design point that ends before a side can renounce the cease-fire, if any does."""
        for number, point in self.table.points.items():
            values = {**(self.defaults or {}), **self.study.settings_at(self._grid[number])[1]}
            if notes := early_period_notes(point.days, values):
                return notes
        return []

    def basis_note(self) -> str:
        """Return a sentence on the kind and the number of runs, and on what the brackets mean."""
        arms = [point.arms[OWN] for point in self.table.points.values()]
        least, most = min(map(len, arms)), max(map(len, arms))
        runs = f"{least:,}" if least == most else f"{least:,} to {most:,}"
        size = f"{runs} runs, seed {self.study.seed}"
        if len(arms) > MOST_ROWS:
            size += f"; the table has the {MOST_ROWS // 2} best and worst of {len(arms):,} design points"
        brackets = "Brackets" if self._has_all_intervals else "Brackets, where runs suffice"
        if not self.calibrated:
            return f"{brackets}: 95% Monte Carlo intervals at fixed parameters ({size})."
        sets = min(len({*arm.runs[COLUMN]}) for arm in arms)
        if sets < FEWEST_SETS:
            needed = f"{FEWEST_SETS} sets" if BLOCK_COLUMN in arms[0].runs else FEWEST_RUNS
            return f"Too few runs for an interval over {self.sets} ({size}); it takes {needed}."
        ranges = " and the given 90% ranges" * bool(self.ranges)
        return f"{brackets}: 90% intervals over {sets} {self.sets}{ranges} ({size})."

    @cached_property
    def _has_all_intervals(self) -> bool:
        rows = (
            self.row(line._replace(arm=arm or line.arm), quantity, baseline)
            for line in self.lines
            for _, quantity, baseline, arm in self.columns
        )
        return not any(row.is_known and row.value != 0 and math.isnan(self.interval(row)[0]) for row in rows)

    def _error_note(self) -> str:
        """Return the largest Monte Carlo errors of the table. At fixed parameters its brackets show them."""
        key = self.table.survival
        parts: list[str] = []
        for name, baseline in (("survival", ""), (f"the {CONTRIBUTION}", UKRAINE_ALONE)):
            errors = [error for line in self.lines if (error := self.row(line, key, baseline).error) > 0]
            if errors and self.calibrated:
                parts.append(f"{format_points(max(errors), 1)} {'points ' * (not parts)}in {name}")
        return f"Monte Carlo standard error: up to {' and '.join(parts)}." if parts else ""

    @property
    def _incentive_moves_renunciations(self) -> bool:
        """Whether the user sets the incentive in runs that draw Russia's value of war, which can reverse its effect."""
        is_set = any("violator" in self.study.settings_at(row)[1] for row in self._grid)
        return is_set and self.calibrated and (self.defaults or {}).get("abrogation.war_value") == -1

    def assumption_note(self) -> str:
        """Return the note on what is assumed about Russia."""
        usual = (self.defaults or {}).get(UNMEANT, 0)
        given = [self.study.settings_at(row)[1].get(UNMEANT, usual) for row in self._grid]
        chances = {float(end) for chance in given for end in ends_of(chance) or [chance]}
        faith = VALUES_PEACE
        if chances != {0}:
            faith = "Russia signs in bad faith." if chances == {1} else "Russia may sign in bad faith."
        elif self._incentive_moves_renunciations:
            faith = "As calibrated, a Russia that attacks less renounces more."
        if RELIABILITY in self.table.parameters:
            return f"Reliability: the chance of a response. {faith}"
        if any(point.days < YEAR for point in self.table.points.values()):
            return f"{faith} Risks per year are scaled up from shorter runs."
        return f"{faith} This is not a forecast."


def early_period_notes(last_day: float, values: Mapping[str, Any]) -> list[str]:
    """Return a note that the model allows no renunciation in a period, in a list that is empty if it allows one.

    `values` are the parameters of the runs, which last until `last_day`.
    """
    first_review, bad_faith = values.get("endings.review_days"), values.get(UNMEANT)
    if not isinstance(first_review, int | float) or last_day > first_review or bad_faith not in (None, 0):
        return []
    return [f"The model rules out a renunciation until day {first_review:g}, so later periods look riskier."]


def format_value(key: str, value: object) -> str:
    """Return the value of a swept parameter as text, with reliabilities in per cent."""
    if pd.api.types.is_bool(value):
        return str(value).lower()
    if isinstance(value, int | float):
        return (
            f"{significant(100 * value, 4)}%" if is_reliability(key) and value >= 0 else significant(value, 6)
        )
    return str(value)


def capital(text: str) -> str:
    """Return a text with its first letter in upper case, unless its first word has capitals of its own (eFP)."""
    if any(letter.isupper() for letter in re.split(r"[\s-]", text)[0]):
        return text
    return text[:1].upper() + text[1:]
