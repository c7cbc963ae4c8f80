"""Answer a sweep over two factors with a cross table, and with the main effect of each factor."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property
from statistics import fmean
from typing import NamedTuple

import numpy as np

from analysis.answers import phrases
from analysis.answers.answer import Answer
from analysis.answers.cases import Case
from analysis.answers.phrases import capital
from analysis.answers.study_answer import MOST_ROWS, Line, StudyAnswer
from analysis.estimation.estimate_table import OWN, EstimateTable
from analysis.estimation.estimators import linear_combination
from analysis.estimation.reported import Estimate
from environment.formatting import filled, format_points, listed
from experiments.designs.study import Study

MOST_COLUMNS = 4
HEAD_LETTERS = 20
SHORT_NOUNS = {"bad_faith": "the chance of bad faith"}
"""Shorter names of settings, for titles and labels that have to name two factors."""
AVERAGED = "Each effect is averaged over the other factor."

type Level = list[int]
"""The design points that share one value of a factor, in the order of the other factor's values."""


class MainEffect(NamedTuple):
    """Survival at one level of a factor minus that at a reference level, averaged over the other factor."""

    key: str
    level: Level
    reference: Level
    difference: Estimate


def is_crossed(study: Study, table: EstimateTable) -> bool:
    """Return whether a study has runs for every combination of two factors, each with several values."""
    sizes = [len(values) for values in study.parameters.values()]
    return len(sizes) == 2 and min(sizes) > 1 and len(table.points) == study.size()


class CrossTable(StudyAnswer):
    """The answer of a study that `is_crossed`."""

    @cached_property
    def _levels(self) -> dict[str, list[Level]]:
        first, second = self.study.parameters
        points = np.arange(self.study.size()).reshape(len(self.study.parameters[first]), -1)
        return {first: points.tolist(), second: points.T.tolist()}

    def answer(self) -> Answer:
        """Return the answer with a table of survival, whose columns are the factor with fewer values."""
        down, across = sorted(self._levels, key=lambda key: -len(self._levels[key]))
        rows, columns = self._levels[down], self._levels[across]
        shown = _evenly_chosen(len(columns), MOST_COLUMNS)
        heads = [filled(self._named_label(across, columns[k]), HEAD_LETTERS) for k in shown]
        body = [
            [
                self._label(down, row),
                *(self._cell(Line("", row[k]), self.table.survival, "", OWN) for k in shown),
            ]
            for row in (rows[k] for k in _evenly_chosen(len(rows), MOST_ROWS))
        ]
        content, cells = f"Cells: {self.survival_name}", len(body) * len(shown)
        if cells < self.study.size():
            content += f" for {cells} of {self.study.size():,} design points"
        content += self._baselines(0, tuple(self.shared_baselines[::-1]))
        _, *notes = self.notes()
        notes.insert(0, f"{content}. {AVERAGED} {self._runs_note('Brackets', shows_extremes=False)}")
        return Answer(
            self.question, self.sentences(), [self.parameter_name(down), *heads], body, notes, self.settings
        )

    def _error_note(self) -> str:
        return self._largest_errors({"survival": ""})

    def _label(self, key: str, level: Level) -> str:
        if key == "framework":
            return self.subject(level[0]).strip("“”")
        return self._value(key, self._grid[level[0]][key])

    def _named_label(self, key: str, level: Level) -> str:
        label = self._label(key, level)
        labels = self.study.named.get(key, ())
        is_plain = key == "framework" or any(self.parameter_name(key) in each for each in labels)
        return label if is_plain else f"{self._short_noun(key).removeprefix('the ')}: {label}"

    def _short_noun(self, key: str) -> str:
        return SHORT_NOUNS.get(key) or self._noun(key)

    def title(self, line: Line) -> str:
        """Return the label of a line for figures, which names both factors."""
        return line.arm or "; ".join(self._named_label(key, [line.point]) for key in self._levels)

    def grouped_cases(self) -> list[Case]:
        """Return the rows of the chart: a heading without an estimate for each value of one factor, then its cases."""
        outer, inner = sorted(self._levels, key=lambda key: len(self._levels[key]))
        rows = [self.case(line) for line in self.lines if line.arm]
        for level in self._levels[outer]:
            if shown := [point for point in level if point in self.cases.cases]:
                rows.append(Case(self._named_label(outer, level), Estimate()))
                rows += [replace(self.cases.cases[k], label=self._named_label(inner, [k])) for k in shown]
        return rows

    @cached_property
    def effects(self) -> list[MainEffect]:
        """The main effect of each factor."""
        return [*map(self._main_effect, self._levels)]

    def _main_effect(self, key: str) -> MainEffect:
        """Compare the two leading frameworks or, for another factor, its best and its worst level."""
        levels = self._levels[key]
        ranked = sorted(levels, key=lambda level: -round(fmean(map(self._survival, level)), 8))
        level, reference = ranked[:2] if key == "framework" else sorted([ranked[0], ranked[-1]], reverse=True)
        difference = self._contrast(level, reference).times(1 / len(level)).corrected(len(levels) - 1)
        return MainEffect(key, level, reference, difference)

    def _contrast(self, added: list[int], subtracted: list[int]) -> Estimate:
        plus, minus = ([self.table.points[point].arms[OWN] for point in side] for side in (added, subtracted))
        return linear_combination(self.table.survival, plus, minus)

    def _clause(self, effect: MainEffect, is_title: bool) -> str:
        """Return what survival does with one factor, to follow its name. A title leaves the reference to a note."""
        key, level, reference, difference = effect
        own, other = self.at(level[0], key), self.at(reference[0], key)
        count = len(self._levels[key])
        if key != "framework" and not self._is_label(key):
            noun = self._short_noun(key) if is_title else self._noun(key)
            own = f"if {noun} is {self._label(key, level)}"
            other = f"if it is {self._label(key, reference)}"
        if not difference.is_clear:
            if key == "framework":
                both = f"{self.subject(level[0])} and {self.subject(reference[0])}"
                if count > 2:
                    both = f"the leading frameworks, {both}"
                return f"{phrases.trend(difference)} between {both}"
            if key in self.study.named and count == 2:
                both = f"“{self._label(key, reference)}” and “{self._label(key, level)}”"
                return f"{phrases.trend(difference)} between {both}"
            return f"{phrases.trend(difference)} across the values of {self._noun(key)}"
        if key == "framework" and count > 2:
            other = f"under the next best framework, {self.subject(reference[0])}"
        size = difference.times(1 if difference.value > 0 else -1)
        digits = int(size.value < 0.015)
        direction = "higher" if difference.value > 0 else "lower"
        if is_title and key == "framework":
            return f"is {format_points(size.value, digits)} points {direction} {own} than {self.at(reference[0], key)}"
        if is_title:
            return f"is {format_points(size.value, digits)} points {direction} {own}"
        interval = self.brackets(size, digits, named=True)
        return f"is {format_points(size.value, digits)} percentage points {direction}{interval} {own} than {other}"

    @property
    def reference_note(self) -> str:
        """The sentences that say what the effects in the `finding` are compared with."""
        references = [self._reference(each) for each in self.effects if each.difference.is_clear]
        return f"Effects are relative to {listed(references)}. {AVERAGED}" if references else AVERAGED

    def _reference(self, effect: MainEffect) -> str:
        key, label = effect.key, self._label(effect.key, effect.reference)
        if key == "framework":
            return self.subject(effect.reference[0])
        return f"“{label}”" if key in self.study.named else f"{self._short_noun(key)} at {label}"

    @property
    def _topic(self) -> str:
        if len(self._subjects) > 1:
            return self.survival_name
        return f"{self.survival_name} under {self.subject(0)}"

    def finding(self) -> str:
        """Return both main effects as a clause; it is also the title of the main figure."""
        first, second = (self._clause(effect, is_title=True) for effect in self.effects)
        return f"{self._topic} {first}, and {second}"

    def sentences(self) -> list[str]:
        """Return a sentence on each main effect, and one on the risk of direct war."""
        first, second = (self._clause(each, is_title=False) + self._variation(each) for each in self.effects)
        return [
            f"{self.opening}, {self._topic} {first}.",
            f"It {second}.",
            *filter(None, [capital(self._trade_off())]),
        ]

    def _variation(self, effect: MainEffect) -> str:
        """Return a clause on how an effect depends on the other factor; empty unless that interaction is clear."""
        sign = -1 if effect.difference.value < 0 else 1
        gaps = {
            (own, other): sign * (self._survival(own) - self._survival(other))
            for own, other in zip(effect.level, effect.reference, strict=True)
        }
        least, *_, most = sorted(gaps, key=gaps.__getitem__)
        interaction = self._contrast([most[0], least[1]], [most[1], least[0]]).corrected(len(gaps) - 1)
        if not interaction.is_substantial:
            return ""
        [other] = self._levels.keys() - {effect.key}
        span = f"{format_points(gaps[least])} to {format_points(gaps[most])} points"
        return f"; the difference is {span}, depending on {self._noun(other)}"

    def _trade_off(self) -> str:
        """Return a sentence on the risk of direct war under the two leading frameworks, or else in the best case."""
        for effect, other in zip(self.effects, self.effects[::-1], strict=True):
            if effect.key == "framework":
                pair = max(
                    zip(effect.level, effect.reference, strict=True), key=lambda pair: self._survival(pair[0])
                )
                risks = self._risks(pair)
                return f"{self.at(pair[0], other.key)}, {risks}" if risks else ""
        if war := self.cases.war_clause():
            return f"among the cases that are tied for the highest survival, {war}."
        risk = self._risk(self.named)
        return f"where survival is highest ({self._share(self.named)}), {risk}" if risk else ""


def _evenly_chosen(count: int, most: int) -> list[int]:
    """Return at most `most` of `count` places, evenly spread from the first to the last."""
    return [round(place) for place in np.linspace(0, count - 1, min(count, most))]
