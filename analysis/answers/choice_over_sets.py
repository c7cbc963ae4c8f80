"""Build the exhibit of a choice whose quantities are averaged over sets of assumptions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

import pandas as pd

from analysis.answers.choice_exhibit import VARIED, ChoiceAnswer, ChoiceExhibit, breach_note, under
from analysis.answers.choice_options import ReportedOptions
from analysis.answers.exhibit_table import Column, ExhibitTable
from analysis.answers.number_rows import NumberRow
from analysis.estimation.choice_over_sets import ChoiceOverSets, at_ends
from analysis.estimation.estimates import Estimate
from analysis.estimation.goal import Limit
from analysis.estimation.over_assumptions import AtEnds
from analysis.estimation.search_over_sets import ENOUGH_SETS, FINALISTS
from analysis.estimation.verdicts import Difference, is_change
from analysis.wording.notes import Note, Rank, basis
from analysis.wording.number_format import NumberFormat
from analysis.wording.setting_words import setting_name, value_name
from environment.support.formatting import listed
from experiments.designs.option_studies import ENGAGEMENT, REFERENCE

DEFAULTS = {"assumptions": "default"}
AT_DEFAULTS = "at default assumptions"
MOST_DECIDING = 3
EVENLY = basis("All values in an assumption's range are equally likely.")
HELD_ENGAGEMENT = basis("The rules of engagement are held fixed, since negotiators can write them.")
NONE_DECIDES = "No single assumption clearly decides whether the choice breaks the limit."


class OptionsOverSets(ReportedOptions):
    """The options `at_defaults`, with their estimates from `over_sets` instead."""

    def __init__(self, at_defaults: ReportedOptions, over_sets: ChoiceOverSets) -> None:
        super().__init__(at_defaults.experiment, at_defaults.goal, at_defaults.outcome)
        self.at_defaults, self.over_sets = at_defaults, over_sets

    def gain(self, point: int) -> Estimate:
        """Return the quantity to improve."""
        return self.over_sets.mean(self.goal.measure, point)

    def risk(self, limit: Limit, point: int) -> Estimate:
        """Return the quantity of a limit."""
        return self.over_sets.mean(limit.measure, point)

    def difference(self, point: int, other: int, comparisons: int) -> Difference:
        """Return the quantity to improve under one option minus that under another, as one of several comparisons."""
        small = self.goal.measure.small_amount(self.gain(other).value)
        return Difference(self.over_sets.difference(point, other).corrected(comparisons), small)

    def bound(self, limit: Limit) -> str:
        """Return a limit without its quantity."""
        return f"{super().bound(limit)} on average"


class AnswerOverSets(ChoiceAnswer):
    """The parts of the exhibit about some `options`. `end_runs` has the choice at the ends of some assumptions."""

    most_columns = 1
    where = AT_DEFAULTS

    def __init__(self, options: OptionsOverSets, end_runs: pd.DataFrame | None, listed: int) -> None:
        super().__init__(options, listed)
        self._over_sets, self._at_defaults, self._end_runs = options.over_sets, options.at_defaults, end_runs

    @cached_property
    def table(self) -> ExhibitTable:
        """The options that are shown, with a column for the default case."""
        defaults, limit, table = self._at_defaults, self._goal.limits[0], super().table
        risks = defaults.risk_cells(limit, self.options.shown, self.options.risk_numbers(limit))
        cells = [
            f"{self.numbers.level(defaults.gain(point).value)}; {risk.partition(',')[0]}"
            for point, risk in zip(self.options.shown, risks, strict=True)
        ]
        return replace(table, further=[*table.further, Column(AT_DEFAULTS, cells)], has_ranges=False)

    @cached_property
    def _tried(self) -> list[AtEnds]:
        """The first limited quantity of the choice at the ends of some assumptions, the largest difference first."""
        if self._end_runs is None or self._choice is None:
            return []
        limit = self._goal.limits[0]
        small = limit.measure.small_amount(self.options.risk(limit, self._choice).value)
        return at_ends(self._end_runs, limit.measure, [*self._outcome.ends], small)

    @property
    def deciding(self) -> list[AtEnds]:
        """The few assumptions whose ends clearly differ."""
        return [ends for ends in self._tried if is_change(ends.difference, ends.small)][:MOST_DECIDING]

    def _deciding_line(self, ends: AtEnds) -> Note:
        limit = self._goal.limits[0]
        low, high = (value_name(ends.key, value) for value in self._outcome.ends[ends.key])
        levels = ends.at_low.value, ends.at_high.value
        numbers = NumberFormat.of(
            limit.measure.unit, levels, [levels, *((each, limit.value) for each in levels)]
        )
        at_low, at_high = map(numbers.with_unit, levels)
        return basis(
            f"Measured to matter: {setting_name(ends.key)} "
            f"(the choice's {self._limit_head(limit)}: {at_low} at {low}; {at_high} at {high})."
        )

    def _assumption_notes(self) -> Iterator[str]:
        """Yield how often the choice breaks its limits, what decides that, and what was varied."""
        sets, choice = self._over_sets.sets, self._choice
        if choice is not None:
            for limit in self._goal.limits:
                shares = (self._over_sets.share_over(limit, point).value for point in (choice, REFERENCE))
                subject = "The limit applies to an average. The choice"
                yield breach_note(self.options, limit, subject, "the sets of assumptions", *shares)
            yield from map(self._deciding_line, self.deciding)
            if not self.deciding:
                yield NONE_DECIDES
        if sets < ENOUGH_SETS:
            text = f"With only {sets} sets of assumptions, the few with the highest risk are easily missed."
            yield Note(text, Rank.WARNING)
        if left_out := self._over_sets.undefined_sets:
            yield Note(f"{left_out:,} sets of assumptions give no value, and are left out.", Rank.WARNING)
        if ENGAGEMENT.keys() <= self.options.experiment.facts.study.settings.keys():
            yield HELD_ENGAGEMENT
        yield EVENLY

    def _method_notes(self) -> Iterator[Note]:
        yield Note(
            f"A search of {self._outcome.runs:,} runs gave every four runs their own set of assumptions, narrowed "
            f"the options to about {FINALISTS}, and chose the best whose simultaneous 97.5% bound is within the limit. "
            "A yearly risk is pooled over all sets. Only fresh sets are reported. After the first, options are "
            "ordered by the limited quantity.",
            Rank.METHOD,
        )
        if self._tried:
            names = listed([setting_name(ends.key) for ends in self._tried])
            yield Note(
                f"Only these assumptions were run at both ends, on further sets: {names}.", Rank.METHOD
            )
        for term, gain, risk in super()._terms_table()[1:]:
            unit = " (in points)" if self.numbers.is_in_points else ""
            head = self._limit_head(self._goal.limits[0])
            yield Note(
                f"What “{term}” adds to the choice{unit}: {gain}. The {head} without it: {risk}.", Rank.METHOD
            )

    def _terms_table(self) -> list[list[str]]:
        return []  # the method has them

    def number_rows(self) -> Iterator[NumberRow]:
        """Yield the numbers of ``answer.csv``: the averages, and then the default case."""
        yield from (under(row, VARIED) for row in super().number_rows())
        if self._choice is not None:
            yield from self._share_rows(self._over_sets)
            yield from self._end_rows(self._choice)
        yield from (under(row, DEFAULTS) for row in self._level_rows(self._at_defaults))

    def _end_rows(self, choice: int) -> Iterator[NumberRow]:
        measure = self.options.risks(self._goal.limits[0]).measure
        for ends in self._tried:
            levels = zip(
                ("low", "high"), self._outcome.ends[ends.key], (ends.at_low, ends.at_high), strict=True
            )
            for end, value, estimate in levels:
                row = under(self._level_row(choice, measure, estimate), VARIED)
                case = {
                    "assumption": setting_name(ends.key),
                    "assumed_value": value,
                    "deciding": ends in self.deciding,
                }
                yield row._replace(
                    case={**row.case, **case},
                    quantity=f"{row.quantity}, at one end of an assumption",
                    at={**(row.at or {}), "assumption": ends.key, "end": end},
                )

    def facts(self) -> Mapping[str, Sequence[str] | int]:
        """Return the number of sets and the keys of the `deciding` assumptions, for JSON."""
        return {"sets": self._over_sets.sets, "deciding": [ends.key for ends in self.deciding]}

    @property
    def _size(self) -> str:
        seed = self.options.experiment.facts.study.seed
        return f"{self._over_sets.sets:,} sets of {self._outcome.assumptions:,} assumptions, seed {seed}"

    def exhibit(self) -> ChoiceExhibit:
        """Return the whole exhibit."""
        return replace(super().exhibit(), source=self.table.source("", self._size))
