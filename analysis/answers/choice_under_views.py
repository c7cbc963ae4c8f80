"""Build the exhibit of a choice for people who disagree: each option under each view, and its worst regret."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields, replace
from functools import cached_property
from itertools import combinations
from typing import Any

from analysis.answers.choice_exhibit import HEAD_LETTERS, ChoiceExhibit, belief_warning, term_notes
from analysis.answers.choice_options import ReportedOptions, Standing, is_risk_of_war
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import HEAD_LETTERS as COLUMN_LETTERS
from analysis.answers.exhibit_table import ExhibitTable
from analysis.answers.number_rows import PERCENT, NumberRow
from analysis.answers.patterns import Pattern
from analysis.answers.talks_outcomes import NO_RISK
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.estimates import NOTHING, Estimate
from analysis.estimation.factorial import Factorial
from analysis.estimation.goal import Limit
from analysis.wording.notes import Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.setting_words import setting_label, value_name
from environment.support.formatting import MISSING, counted, filled, listed
from experiments.designs.option_studies import REFERENCE
from experiments.designs.views import VIEW, Views

MOST_COLUMNS = 4
"""With more views, the table has a row for each view instead of a column."""
ALL_VIEWS = {2: "both views", 3: "all three views", 4: "all four views"}
ALONE = -1
"""Stands for Ukraine alone among the options."""
REGRET = Note(
    "An option's regret is its shortfall from the best option under the same view, even if that is over the limit.",
    Rank.CAVEAT,
)
EXACT = Estimate(0.0, 0.0, 0.0, 0.0)


class AnswerUnderViews:
    """The parts of the exhibit about the same options `by_view`. The study has `listed` options."""

    def __init__(self, by_view: Mapping[str, ReportedOptions], views: Views, listed: int) -> None:
        self.by_view, self._views, self._listed = by_view, views, listed
        self.options = next(iter(by_view.values()))
        self._goal, self._outcome, self._choice = self.options.goal, self.options.outcome, self.options.choice
        self._measure = self.options.gains.measure

    @cached_property
    def cases(self) -> list[int]:
        """The options, and then `ALONE` if the quantity has a value with Ukraine alone."""
        selection = self._measure.selection
        is_level = not (selection.baseline or selection.arm)
        has_alone = is_level and any(self.gain(view, ALONE).is_known for view in self.by_view)
        return [*self.options.points, *([ALONE] if has_alone else [])]

    def _level(self, factorial: Factorial, view: str, case: int) -> Estimate:
        places = self.by_view[view].places
        if case == ALONE:
            return factorial.selecting(arm=UKRAINE_ALONE).estimate(places[REFERENCE])
        return factorial.estimate(places[case])

    def gain(self, view: str, case: int) -> Estimate:
        """Return the quantity to improve under a view."""
        return self._level(self.options.gains, view, case)

    def _risk(self, limit: Limit, view: str, case: int) -> Estimate:
        return self._level(self.options.risks(limit), view, case)

    def _shortfall(self, view: str, case: int, rival: int) -> Estimate:
        """Return by how much a case falls short of an option, with an interval that holds for all such rivals."""
        options, comparisons = self.by_view[view], len(self.by_view) * max(len(self.options.points) - 1, 1)
        if case == rival:
            return EXACT
        if case != ALONE:
            return options.difference(rival, case, comparisons).estimate.times(self._goal.sign)
        lead = options.gains.selecting(baseline=UKRAINE_ALONE).estimate(options.places[rival])
        value = options.gain(rival).value - self.gain(view, ALONE).value
        is_paired = math.isclose(lead.value, value, abs_tol=1e-9)  # a rival may have a baseline of its own
        return (lead.corrected(comparisons) if is_paired else Estimate(value)).times(self._goal.sign)

    def _regret(self, case: int, views: Sequence[str]) -> Estimate:
        """Return the worst regret under some views. Its limits are the largest of those of all shortfalls."""
        if not all(self.gain(view, case).is_known for view in views):
            return NOTHING
        shortfalls = [self._shortfall(view, case, rival) for view in views for rival in self.options.points]
        known = [each for each in shortfalls if each.is_known]
        worst = max(known, key=lambda each: each.value, default=NOTHING)
        if any(math.isnan(each.low) for each in known) or not known:
            return Estimate(worst.value)
        return Estimate(
            worst.value, max(each.low for each in known), max(each.high for each in known), worst.error
        )

    @cached_property
    def regrets(self) -> dict[int, Estimate]:
        """The worst regret of each case."""
        return {case: self._regret(case, [*self.by_view]) for case in self.cases}

    def standing(self, option: int) -> Standing:
        """Return whether an option is clearly within all limits under every view, or clearly over one under some."""
        standings = {options.standing(option) for options in self.by_view.values()}
        return next(each for each in (Standing.OVER, Standing.UNCLEAR, Standing.WITHIN) if each in standings)

    def _seems_within(self, option: int) -> bool:
        return all(options.seems_within(option) for options in self.by_view.values())

    def name(self, case: int) -> str:
        """Return an option, or Ukraine alone, in words."""
        return UKRAINE_ALONE if case == ALONE else self.options.description(case)

    def label(self, case: int) -> str:
        """Return the `name` of a case, and whether it is chosen."""
        return f"{self.name(case)} (chosen)" if case == self._choice else self.name(case)

    @cached_property
    def numbers(self) -> NumberFormat:
        """The format of the quantity to improve and of the regrets."""
        levels = [self.gain(view, case).value for view in self.by_view for case in self.cases]
        return NumberFormat.of(self._measure.unit, levels)

    def _amount(self, value: float) -> str:
        return self.numbers.difference_with_unit(value).removeprefix("+")

    @cached_property
    def _indifferent(self) -> list[str]:
        """The views under which no two options clearly differ."""
        pairs = [*combinations(self.options.points, 2)]
        return [
            view
            for view, options in self.by_view.items()
            if pairs and not any(options.difference(*pair, len(pairs)).is_change for pair in pairs)
        ]

    @property
    def results(self) -> list[str]:
        """The lines of the result."""
        limits = f"{self.options.limits_in_words} under every view"
        count = counted(self._outcome.options, "option")
        alike = Pattern.NO_DIFFERENCE.line(views=listed(self._indifferent)) if self._indifferent else ""
        if self._choice is None:
            return [Pattern.NO_CHOICE.line(limits=limits, options=count), alike]
        regret = self.regrets[self._choice]
        behind = Pattern.REGRET.line(regret=self._amount(regret.value), quantity=self._measure.noun)
        choice = Pattern.CHOICE.line(limits=limits, options=count, choice=self.name(self._choice))
        return [choice, behind if regret.is_known else "", alike]

    def _risk_cell(self, limit: Limit, case: int, views: Sequence[str]) -> str:
        """Return the worst level of a limited quantity under some views, and whether it is over the limit."""
        view = max(views, key=lambda view: limit.excess(self._risk(limit, view, case).value))
        level = self._risk(limit, view, case).value
        if case == ALONE:
            return (
                NO_RISK
                if level == 0 and is_risk_of_war(limit.measure)
                else self._risk_numbers(limit).level(level)
            )
        [cell] = self.by_view[view].risk_cells(limit, [case], self._risk_numbers(limit))
        standings = {self.by_view[each].standing(case, [limit]) for each in views}
        remark = next((each.value for each in (Standing.OVER, Standing.UNCLEAR) if each in standings), "")
        return f"{cell}, {remark}" if remark and cell != NO_RISK else cell

    def _risk_numbers(self, limit: Limit) -> NumberFormat:
        formats = (options.risk_numbers(limit) for options in self.by_view.values())
        return max(formats, key=lambda numbers: numbers.digits)

    def _head(self, factorial: Factorial) -> str:
        return factorial.measure.label if factorial.measure.unit == PERCENT else factorial.measure.axis

    def _regret_cell(self, regret: Estimate) -> str:
        return self.numbers.number(regret.value) if regret.is_known else MISSING

    def _table(self) -> list[list[str]]:
        """Return the headings and the rows: one for each case or, with many views, one for each view."""
        unit, views, limits = (
            ", points" if self.numbers.is_in_points else "",
            [*self.by_view],
            self._goal.limits,
        )
        quantity, risks = (
            self._head(self.options.gains),
            [self._head(self.options.risks(each)) for each in limits],
        )
        if len(views) > MOST_COLUMNS:
            case = self._choice or REFERENCE
            heads = [VIEW, f"{quantity} with {self.name(case)}", "best option", f"regret{unit}", *risks]
            rows = [
                [
                    view,
                    self.numbers.level(self.gain(view, case).value),
                    self._best_cell(view),
                    self._regret_cell(self._regret(case, [view])),
                    *(self._risk_cell(limit, case, [view]) for limit in limits),
                ]
                for view in views
            ]
            return [[filled(head, HEAD_LETTERS) for head in heads], *rows]
        extremes = [
            f"{'highest' if each.sign > 0 else 'lowest'} {risk}"
            for each, risk in zip(limits, risks, strict=True)
        ]
        heads = [
            *(filled(head, COLUMN_LETTERS) for head in (*views, f"worst regret{unit}")),
            *(filled(head, HEAD_LETTERS) for head in extremes),
        ]
        rows = [
            [
                self.label(case),
                *(self.numbers.level(self.gain(view, case).value) for view in views),
                self._regret_cell(self.regrets[case]),
                *(self._risk_cell(limit, case, views) for limit in limits),
            ]
            for case in self.cases
        ]
        return [[filled(quantity, HEAD_LETTERS), *heads], *rows]

    def _best_cell(self, view: str) -> str:
        known = [option for option in self.options.points if self.gain(view, option).is_known]
        if not known:
            return MISSING
        best = max(known, key=lambda option: self._goal.sign * self.gain(view, option).value)
        return f"{self.name(best)}: {self.numbers.level(self.gain(view, best).value)}"

    def _may_match(self, option: int) -> bool:
        """Return whether an option's worst regret may exceed that of the choice by too little to matter."""
        assert self._choice is not None
        small = self._measure.small_amount(self.options.gain(self._choice).value).size
        return (
            self.regrets[option].is_known
            and not self.regrets[option].low > self.regrets[self._choice].high + small
        )

    def _is_better(self, option: int) -> bool:
        assert self._choice is not None
        return self.regrets[option].high < self.regrets[self._choice].low

    @property
    def about_as_good(self) -> list[int]:
        """The options that seem within the limits, and whose worst regret may be about that of the choice."""
        if self._choice is None:
            return []
        others = (
            option for option in self.options.points if option != self._choice and self._seems_within(option)
        )
        return [option for option in others if self._may_match(option) and not self._is_better(option)]

    def _notes(self) -> Iterator[str]:
        choice, points = self._choice, self.options.points
        yield belief_warning(self.options)
        open_options = [option for option in points if self.standing(option) is not Standing.OVER]
        if choice is None:
            if open_options:
                yield f"More runs may show that {listed([*map(self.name, open_options)], 'or')} is within the limit."
        else:
            yield from self._choice_notes(choice, open_options)
        if len(points) < self._outcome.options:
            yield (
                f"Only {len(points)} of the {self._outcome.options:,} options were run afresh: the first, any choice, "
                "its close rivals and the best under each view."
            )
        if repeated := self._listed - self._outcome.options:
            yield f"Options that are the same as an earlier one are left out ({repeated:,} of {self._listed:,})."
        yield REGRET
        yield from term_notes(self.options)
        yield Note(
            f"A search of {self._outcome.runs:,} runs chose the option with the least worst regret, among those whose "
            "simultaneous 97.5% bound is within every limit under every view. Only fresh runs are reported.",
            Rank.METHOD,
        )

    def _choice_notes(self, choice: int, open_options: Sequence[int]) -> Iterator[str]:
        if not self._seems_within(choice):
            yield Note(
                "The choice was within the limit in the search, but the fresh runs put it over.", Rank.WARNING
            )
        elif self.standing(choice) is Standing.UNCLEAR:
            yield "The fresh runs alone do not confirm that the choice is within the limit."
        if (regret := self.regrets[choice]).low < regret.high:
            span = f"{self.numbers.number(regret.low)} to {self._amount(regret.high)}"
            yield f"The choice's worst regret has a 95% interval of {span}, from simulation noise."
        if close := self.about_as_good:
            yield f"These may be about as good: {listed([f'“{self.name(each)}”' for each in close])}."
        if better := [option for option in open_options if self._is_better(option)]:
            names = listed([f"“{self.name(each)}”" for each in better])
            yield f"These do better, but the search did not show that they are within the limit: {names}."

    def _given(self) -> Iterator[str]:
        for name, settings in self._views.items():
            beliefs = [f"{setting_label(key)}: {value_name(key, value)}" for key, value in settings.items()]
            yield f"{name}: {'; '.join(beliefs) or 'the default assumptions'}"

    def number_rows(self) -> Iterator[NumberRow]:
        """Yield the numbers of ``answer.csv``."""
        factorials = [self.options.gains, *map(self.options.risks, self._goal.limits)]
        for case in self.cases:
            words = {"option": self.name(case), "chosen": case == self._choice}
            columns = {"framework": UKRAINE_ALONE} if case == ALONE else self.options.columns(case)
            at = {key: value for key, value in columns.items() if key != VIEW}
            for view in self.by_view:
                for each in factorials:
                    row = NumberRow.level({**words, VIEW: view}, each.measure, self._level(each, view, case))
                    yield row._replace(at={**at, VIEW: view})
            row = NumberRow.change(
                words, self._measure, self.regrets[case], "the best option under each view"
            )
            yield row._replace(
                quantity=f"worst regret in {self._measure.noun}", key=f"{row.key}_worst_regret", at=at
            )

    def facts(self) -> Mapping[str, Any]:
        """Return the settings of each view, for JSON."""
        return {"views": self._views}

    @property
    def chart_source(self) -> str:
        """What a chart says about its bars and its runs."""
        return f"Bars are 95% intervals of simulation noise ({self.options.experiment.facts.size})."

    def exhibit(self) -> ChoiceExhibit:
        """Return the whole exhibit."""
        options, count = self.options, len(self.by_view)
        question = f"What should we choose, under {ALL_VIEWS.get(count, f'all {count} views')}?"
        no_table = ExhibitTable(case_head="", level_head="", numbers=self.numbers, cases=[])
        factorials = [options.gains, *map(options.risks, self._goal.limits)]
        usual = exhibit_of(
            options.experiment, *factorials, question=question, results=self.results, table=no_table
        )
        own = Exhibit(question=question, results=self.results).with_notes(self._notes())
        heads, *rows = self._table()
        return replace(
            ChoiceExhibit(**{each.name: getattr(usual, each.name) for each in fields(usual)}),
            heads=heads,
            rows=rows,
            warnings=[*own.warnings, *usual.warnings],
            rests_on=[*own.rests_on, *usual.rests_on],
            given=[*usual.given, *self._given()],
            caveats=[*own.caveats, *usual.caveats],
            method=[*own.method, *usual.method],
            numbers=self.number_rows,
        )
