"""Rank the cases of a study by how much each changes survival compared with the first case."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property

import pandas as pd

from analysis.estimate_table import FIRST_CASE, OWN, WAR
from analysis.estimates import Estimate
from analysis.study_answer import Line, StudyAnswer
from environment.formatting import (
    between,
    counted,
    estimated,
    fixed,
    format_percent,
    format_points,
    told_apart,
    who,
)

COST = "cost"
MOST_RANKED = 14
"""The number of cases that the table and the chart show, besides the first."""
WORTHWHILE = 0.05
"""The gain in survival for which the answer names the cheapest case."""
UNSEEN = 3
"""A clear change amounts to more than this many runs, since a sample can miss rarer events (the rule of three)."""
NOISE = "*"
"""Marks a change that is within Monte Carlo noise."""


class Ranking(StudyAnswer):
    """The answer of a study with ``figure.ranking``. Its intervals are Monte Carlo intervals, which decide the order.

    With "gains", each label completes "if ...", and the best case comes first. With "losses", each label completes
    "without ...", and the worst case comes first.
    """

    @property
    def of_losses(self) -> bool:
        """Whether the largest loss ranks first, instead of the largest gain."""
        return self.study.figure.ranking == "losses"

    def change(self, point: int) -> Estimate:
        """Return survival in a case minus that in the first case."""
        return self.table.get(self.table.survival, point, FIRST_CASE)

    @cached_property
    def ranked(self) -> list[int]:
        """All design points but the first, in the order of the ranking."""
        others = [point for point in self.table.points if point]
        return sorted(
            others, key=lambda point: round(self.change(point).value, 8), reverse=not self.of_losses
        )

    def is_clear(self, point: int) -> bool:
        """Return whether a change in survival exceeds Monte Carlo noise, with Bonferroni's correction for all cases."""
        change = self.change(point)
        return change.low * change.high > 0 and abs(change.value) * change.runs > UNSEEN

    @cached_property
    def worthwhile(self) -> list[int]:
        """The cases with a clear gain that is estimated at `WORTHWHILE` or more, the cheapest first."""
        enough = (k for k in self.ranked if self.is_clear(k) and self.change(k).value >= WORTHWHILE)
        return sorted(enough, key=lambda point: self.table.get(COST, point).value)

    @cached_property
    def _leaders(self) -> list[int]:
        """The cases with a clear change in the direction of the ranking."""
        return [k for k in self.ranked if self.is_clear(k) and (self.change(k).value < 0) == self.of_losses]

    def summary(self) -> pd.DataFrame:
        """Return the usual summary in ranked order, without baselines, and with each case's change and cost."""
        points = [*self.table.points]
        levels = StudyAnswer(self.study, self.table).summary().tail(len(points))
        changes = [*map(self.change, points)]
        return (
            levels.assign(
                change=[each.value for each in changes],
                change_low=[each.low for each in changes],
                change_high=[each.high for each in changes],
                clear=[*map(self.is_clear, points)],
                cost=[self.table.get(COST, point).value for point in points],
            )
            .iloc[[*map(points.index, (0, *self.ranked))]]
            .rename_axis("case")
        )

    @cached_property
    def named(self) -> int:
        """The first case, with which all others are compared."""
        return 0

    @cached_property
    def lines(self) -> list[Line]:
        """The first case, then the cases that rank highest."""
        return [Line(self.label(point), point) for point in (0, *self.ranked[:MOST_RANKED])]

    @cached_property
    def columns(self) -> list[tuple[str, str, str, str]]:
        """The heading, quantity, baseline and arm of each column of numbers."""
        return [
            (f"lasts\n{self.period}", self.table.survival, "", OWN),
            ("change,\npercentage points", self.table.survival, FIRST_CASE, OWN),
            ("direct war\nper year", WAR, "", OWN),
            ("cost\nper year", COST, "", OWN),
        ]

    def interval(self, row: Estimate) -> tuple[float, float]:
        """Return the Monte Carlo interval."""
        return row.low, row.high

    @property
    def interval_name(self) -> str:
        """The name of the interval that is shown."""
        return "95% Monte Carlo interval"

    def _cell(self, line: Line, quantity: str, baseline: str, arm: str) -> str:
        row = self.row(line, quantity, baseline)
        if not row.is_known or (baseline and not line.point):
            return "-"
        if quantity == COST:
            return estimated(row.value, row.low, row.high, 0)
        digits = int(quantity == WAR or bool(baseline))
        value = format_points(row.value, 1, signed=True) if baseline else format_percent(row.value, digits)
        mark = NOISE if baseline and not self.is_clear(line.point) else ""
        return " ".join(filter(None, (value, between(row.low, row.high, digits, style=format_points), mark)))

    def at(self, point: int) -> str:
        """Return a case as a phrase: "without the Netherlands"."""
        if not point or len(self.table.parameters) > 1 or self.table.parameters[0] not in self.study.named:
            return super().at(point)
        return f"without {who(self.label(point))}" if self.of_losses else f"if {self.label(point)}"

    def finding(self) -> str:
        """Return the main finding as a clause; it is also the title of the chart."""
        if not self._leaders:
            return f"no case clearly {'lowers' if self.of_losses else 'raises'} {self.survival_name} in these runs"
        first = self._leaders[0]
        verb = ("falls" if self.of_losses else "rises") + " most" * (
            first == self.ranked[0] != self.ranked[-1]
        )
        before, after = told_apart(self._survival(0), self._survival(first))
        return f"{self.survival_name} {verb} {self.at(first)}: from {before} to {after}"

    def sentences(self) -> list[str]:
        """Return the case that ranks first, the next one and, for gains, the cheapest one that is worthwhile."""
        opening = "In the model" if self.calibrated else "In the model at fixed parameters"
        if not self._leaders:
            return [f"{opening}, {self.finding()}.", "More runs would show smaller changes."]
        size = self.in_points(self.change(self._leaders[0]).times(-1 if self.of_losses else 1))
        return [f"{opening}, {self.finding()}, or by {size}.", *self._second(), *self._cheapest()]

    def _second(self) -> Iterator[str]:
        first, *others = self._leaders
        noun = "loss" if self.of_losses else "gain"
        if others:
            apart = self._is_clear(first, others[0]) or self._is_clear(others[0], first)
            yield (
                f"The next clear {noun} is {self._size(others[0])} points, "
                f"{self.at(others[0])}{'' if apart else '; these runs cannot tell which of the two is larger'}."
            )
        elif len(self.ranked) > 1:
            yield f"No other {noun} exceeds Monte Carlo noise."

    def _size(self, point: int) -> str:
        size = abs(self.change(point).value)
        return format_points(size, int(size < 0.015))

    def _cheapest(self) -> Iterator[str]:
        if self.of_losses:
            return
        enough = f"at least {format_points(WORTHWHILE)} points"
        if not self.worthwhile:
            yield f"No change clearly gains {enough}."
            return
        first, *others = self.worthwhile
        after, before = (fixed(self.table.get(COST, point).value, 0) for point in (first, 0))
        cost = f"responses then cost as much as {after} deliveries of military support a year, instead of {before}"
        if not others:
            yield f"The only clear gain of {enough}, and so the cheapest, comes {self.at(first)}; {cost}."
            return
        tie = (
            ""
            if self.table.between(COST, others[0], first).low > 0
            else " (the next cheapest is within noise)"
        )
        yield (
            f"Of the {len(self.worthwhile)} gains of {enough}, the cheapest comes {self.at(first)}; "
            f"{cost}{tie}."
        )

    def basis_note(self) -> str:
        """Return the sentences on the runs, the brackets, the mark for noise and the cases that are not shown."""
        runs = min(len(point.arms[OWN]) for point in self.table.points.values())
        widened = f", simultaneous for the {len(self.ranked)} changes" * (len(self.ranked) > 1)
        note = (
            f"Brackets: {self.interval_name}s{widened} ({runs:,} runs {self.basis_words}, seed {self.study.seed}). "
            f"{NOISE} Within noise, or based on too few runs."
        )
        if rest := self.ranked[MOST_RANKED:]:
            clear = sum(map(self.is_clear, rest)) or "none"
            note += f" Not shown: {counted(len(rest), 'further case')}, {clear} with a clear change."
        return note

    def _error_note(self) -> str:
        return (
            "Cost counts all responses, including Ukraine's, in deliveries of military support. "
            "It leaves out what a change costs to arrange."
        )
