"""Build the exhibit of a choice: the frontier, and what each term adds."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from functools import cached_property
from typing import Any

from analysis.answers.choice_options import ReportedOptions, Standing
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import Column, ExhibitTable, Row
from analysis.answers.number_rows import PERCENT, Case, NumberRow
from analysis.answers.other_outcomes import CasePair, other_outcomes
from analysis.answers.patterns import Pattern, change_line
from analysis.estimation.choice import FINALISTS
from analysis.estimation.choice_over_sets import ChoiceOverSets
from analysis.estimation.estimates import Estimate
from analysis.estimation.goal import Limit
from analysis.estimation.verdicts import Difference
from analysis.estimation.vocabulary import Measure
from analysis.wording.notes import Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.setting_words import setting_name
from environment.support.formatting import MISSING, counted, filled, format_percent, listed
from experiments.designs.option_studies import REFERENCE

QUESTION = "What should we choose?"
HEAD_LETTERS = 22
NOTABLE_BREACH = 0.05
"""The share of sets of assumptions from which breaking a limit is a warning."""
BELIEF = Note("Russia believes the terms, and any gain from them rests on that.", Rank.BASIS)
CONSENT = "Whether Russia would consent to these terms is not modelled."
VARIED = {"assumptions": "varied"}
NOT_TRIED = "The choice holds at the default assumptions. Under others it may break the limit."
AT_DEFAULTS = (
    "The choice holds at the default assumptions. Each other set would need the packages valued again."
)


@dataclass(frozen=True, kw_only=True)
class ChoiceExhibit(Exhibit):
    """An exhibit with a second table, of the `terms` of the choice. Its first row has the headings."""

    terms: Sequence[Sequence[str]] = ()

    @property
    def tables(self) -> list[Sequence[Sequence[str]]]:
        """The options, and then the terms."""
        return [*super().tables, *filter(None, [self.terms])]


class ChoiceAnswer:
    """The parts of the exhibit about some `options` at the default assumptions.

    The study has `listed` options, of which some may be alike.
    """

    most_columns = 2
    """The limited quantities that have a column."""
    where = ""
    """Names the runs behind the other outcomes, if they are not those of the table."""

    def __init__(self, options: ReportedOptions, listed: int) -> None:
        self.options, self._listed = options, listed
        self._goal, self._outcome, self._choice = options.goal, options.outcome, options.choice
        self._measure = options.gains.measure

    def _from_reference(self, point: int) -> Difference:
        return self.options.difference(point, REFERENCE, comparisons=len(self.options.shown) - 1)

    @cached_property
    def numbers(self) -> NumberFormat:
        """The format of the quantity to improve."""
        levels = {point: self.options.gain(point).value for point in self.options.shown}
        apart = []
        if self._choice and self._from_reference(self._choice).is_change:
            apart.append((levels[REFERENCE], levels[self._choice]))
        return NumberFormat.of(self._measure.unit, levels.values(), apart)

    @property
    def results(self) -> list[str]:
        """The lines of the result."""
        options, choice = self.options, self._choice
        count = counted(self._outcome.options, "option")
        reference_level = Pattern.LEVEL.line(
            case=options.reference_name,
            quantity=self._measure.noun,
            level=self.numbers.with_unit(options.gain(REFERENCE).value),
        )
        if choice is None:
            return [Pattern.NO_CHOICE.line(options=count, limits=options.limits_in_words), reference_level]
        choice_line = Pattern.CHOICE.line(
            limits=options.limits_in_words,
            options=count,
            choice=f"{options.letters[choice]} ({options.description(choice)})",
        )
        if choice == REFERENCE:
            return [choice_line, reference_level]
        setting, values = options.change_to(choice)
        change = change_line(
            setting=setting,
            values=values,
            quantity=self._measure.noun,
            levels=(options.gain(REFERENCE).value, options.gain(choice).value),
            difference=self._from_reference(choice),
            numbers=self.numbers,
            others={self._limit_head(limit): options.bound(limit) for limit in self._goal.limits},
        )
        return [change, choice_line]

    def _limit_head(self, limit: Limit) -> str:
        measure = self.options.risks(limit).measure
        return measure.label if measure.unit == PERCENT else measure.axis

    def _risk_column(self, limit: Limit, points: Sequence[int], suffix: str = "") -> Column:
        cells = self.options.risk_cells(limit, points, self.options.risk_numbers(limit))
        return Column(self._limit_head(limit) + suffix, cells)

    @cached_property
    def table(self) -> ExhibitTable:
        """The options that are shown."""
        options, rows = self.options, []
        for point in options.shown:
            remark = options.remark(point)
            label = f"{options.label(point)} ({remark})" if remark else options.label(point)
            difference = None if point == REFERENCE else self._from_reference(point)
            rows.append(Row(label, options.gain(point).value, difference))
        return ExhibitTable(
            case_head="option",
            level_head=self._measure.label if self._measure.unit == PERCENT else self._measure.axis,
            numbers=self.numbers,
            cases=rows,
            further=[
                self._risk_column(limit, options.shown) for limit in self._goal.limits[: self.most_columns]
            ],
            has_ranges=options.experiment.facts.shows_sets,
        )

    @cached_property
    def _term_gains(self) -> dict[str, Difference]:
        """What each term adds to the rest of the choice, by factor."""
        undone = self._outcome.undone
        return {key: self.options.difference(self._choice or 0, undone[key], len(undone)) for key in undone}

    @property
    def _term_gains_elsewhere(self) -> dict[str, Difference]:
        """The same under other assumptions, which only the folders of earlier releases have."""
        return {}

    def _term(self, factor: str) -> str:
        return self.options.term(self._choice or 0, factor)

    def _terms_table(self) -> list[list[str]]:
        """Return the headings and the rows of the table of terms; empty if the choice has none."""
        undone = self._outcome.undone
        if not undone:
            return []
        here, elsewhere = self._term_gains, self._term_gains_elsewhere
        rows = [Row("", 0.0, difference) for difference in (*here.values(), *elsewhere.values())]
        both = ExhibitTable(
            case_head="", level_head="", numbers=self._term_numbers, cases=rows, has_ranges=False
        )
        cells = iter(row[-1] or MISSING for row in both.rows)
        unit = ", points" if self.numbers.is_in_points else ""
        columns = [Column(f"it adds{unit}\n(95% interval)", [next(cells) for _ in here])]
        if elsewhere:
            other_cells = [next(cells) if key in elsewhere else "not run" for key in undone]
            columns.append(Column("under other\nassumptions", other_cells))
        risks = self._risk_column(self._goal.limits[0], [*undone.values()], " without it")
        columns.append(risks._replace(head=filled(risks.head, HEAD_LETTERS)))
        names = Column("term of the choice", [self._term(key) for key in undone])
        return [
            list(row) for row in zip(*([each.head, *each.cells] for each in (names, *columns)), strict=True)
        ]

    @property
    def _term_numbers(self) -> NumberFormat:
        return NumberFormat.of(
            self._measure.unit, [each.estimate.value for each in self._term_gains.values()]
        )

    @cached_property
    def _leads(self) -> dict[int, Difference]:
        """By how much the choice is better than each other option, as a gain."""
        others = [point for point in self.options.points if point != self._choice]
        leads = {point: self.options.difference(self._choice or 0, point, len(others)) for point in others}
        return {
            point: lead._replace(estimate=lead.estimate.times(self._goal.sign))
            for point, lead in leads.items()
        }

    def _is_better(self, point: int) -> bool:
        return self._leads[point].is_change and self._leads[point].estimate.value < 0

    @property
    def about_as_good(self) -> list[int]:
        """The options that seem within the limits, and over which the choice's lead may be too small to matter."""
        if self._choice is None:
            return []
        close = (point for point, lead in self._leads.items() if lead.estimate.low <= lead.small.size)
        return [point for point in close if self.options.seems_within(point) and not self._is_better(point)]

    def _as_change(self, point: int) -> str:
        """Return an option as a change to the choice, or by its letter if it has one."""
        if point in self.options.letters:
            return self.options.letters[point]
        return f"the choice with {listed([f'“{term}”' for term in self.options.terms(point, self._choice)])}"

    def _omission_notes(self) -> Iterator[str]:
        """Yield which options the table leaves out."""
        options = self.options
        if len(options.shown) < self._outcome.options:
            limited = options.risks(self._goal.limits[0]).measure.noun
            choice = "" if self._choice is None else " the choice,"
            yield (
                f"The table shows {len(options.shown)} of the {self._outcome.options:,} options: the first,{choice} "
                f"and those that did best in the search for their level of {limited}."
            )
        if repeated := self._listed - self._outcome.options:
            yield f"Options that are the same as an earlier one are left out ({repeated:,} of {self._listed:,})."

    def _rival_notes(self) -> Iterator[str]:
        """Yield what the other options say about the choice, or about the lack of one."""
        options = self.options
        if self._choice is None:
            open_points = [point for point in options.shown if options.standing(point) is not Standing.OVER]
            if open_points:
                names = listed([*map(self._as_change, open_points)], "or")
                yield f"More runs may show that {names} is within the limit."
            return
        if close := self.about_as_good:
            yield f"These may be about as good: {'; '.join(map(self._as_change, close))}."
        better = [point for point in self._leads if self._is_better(point)]
        if doubtful := [point for point in better if options.standing(point) is not Standing.OVER]:
            names = "; ".join(map(self._as_change, doubtful))
            yield f"These do better, but the search did not show that they are within the limit: {names}."
        if not better and self._outcome.options > 1 and len(self._goal.limits) == 1:
            yield "A looser limit would add nothing clear."

    def _limit_notes(self) -> Iterator[Note]:
        """Yield any doubt that the choice is within its limits, in the fresh runs."""
        choice, options = self._choice, self.options
        if choice is None:
            return
        if options.standing(choice) is Standing.OVER or not options.seems_within(choice):
            yield Note(
                "The choice was within the limit in the search, but the fresh runs put it over.", Rank.WARNING
            )
        elif options.standing(choice) is Standing.UNCLEAR:
            yield Note(
                "The fresh runs alone do not confirm that the choice is within the limit.",
                Rank.CAVEAT,
            )

    def _assumption_notes(self) -> Iterator[str]:
        """Yield what is known about the choice under other assumptions."""
        if self._choice is not None:
            yield AT_DEFAULTS if self.options.are_negotiated else NOT_TRIED

    def _method_notes(self) -> Iterator[Note]:
        yield Note(
            f"A search of {self._outcome.runs:,} runs narrowed the options to at most {FINALISTS}, and chose the best "
            "whose simultaneous 97.5% bound is within the limit. Only fresh runs are reported. After the first, "
            "options are ordered by the limited quantity. A term adds the difference between the choice and the "
            "choice without it.",
            Rank.METHOD,
        )

    def _also(self) -> list[str]:
        """Return the limited quantities that have no column, and other outcomes that the choice clearly changes."""
        if self._choice is None:
            return []
        options, lines = self.options, []
        for limit in self._goal.limits[self.most_columns :]:
            level = options.risk_numbers(limit).with_unit(options.risk(limit, self._choice).value)
            lines.append(
                Pattern.LEVEL.line(case="the choice", quantity=options.risks(limit).measure.noun, level=level)
            )
        if self._choice == REFERENCE:
            return lines
        pair = CasePair([options.places[REFERENCE]], [options.places[self._choice]], self.where)
        return [*lines, *other_outcomes(options.experiment, self._goal.measures, [pair]).lines()]

    def number_rows(self) -> Iterator[NumberRow]:
        """Yield the numbers of ``answer.csv``."""
        options = self.options
        for point in options.points:
            yield from self._level_rows(options, [point])
            if point in options.shown and point != REFERENCE:
                change = self._from_reference(point).estimate
                yield self._change_row(point, REFERENCE, change)._replace(estimate=change)
        yield from self._term_rows(self._term_gains)

    def _level_rows(self, options: ReportedOptions, points: Sequence[int] = ()) -> Iterator[NumberRow]:
        for point in points or options.points:
            yield self._level_row(point, self._measure, options.gain(point))
            for limit in self._goal.limits:
                yield self._level_row(point, options.risks(limit).measure, options.risk(limit, point))

    def _term_rows(self, gains: Mapping[str, Difference]) -> Iterator[NumberRow]:
        for key, gain in gains.items():
            row = self._change_row(self._choice or REFERENCE, self._outcome.undone[key], gain.estimate)
            yield row._replace(case={**row.case, "term": self._term(key)})

    def _share_rows(self, over_sets: ChoiceOverSets) -> Iterator[NumberRow]:
        """Yield the share of sets in which the choice, and the reference, break each limit."""
        for point in dict.fromkeys([self._choice or REFERENCE, REFERENCE]):
            for limit in self._goal.limits:
                limited = self.options.risks(limit).measure
                row = self._level_row(point, limited, over_sets.share_over(limit, point))
                words, key = f"share of sets over the limit on {limited.noun}", f"{row.key}_over_limit_share"
                yield under(row._replace(quantity=words, unit=PERCENT, compared_with="", key=key), VARIED)

    def facts(self) -> Mapping[str, Any]:
        """Return what JSON has about this kind of choice only."""
        return {}

    def _case(self, point: int) -> dict[str, object]:
        return {"option": self.options.description(point), "chosen": point == self._choice}

    def _level_row(self, point: int, measure: Measure, estimate: Estimate) -> NumberRow:
        return NumberRow.level(self._case(point), measure, estimate)._replace(at=self.options.columns(point))

    def _change_row(self, point: int, start: int, change: Estimate) -> NumberRow:
        options = self.options
        row = NumberRow.change(
            self._case(point), self._measure, change, options.description(start), options.columns(start)
        )
        return row._replace(at=options.columns(point))

    @property
    def chart_source(self) -> str:
        """What a chart says about its bars and its runs."""
        return f"Bars are 95% intervals of simulation noise ({self._size})."

    @property
    def _size(self) -> str:
        return self.options.experiment.facts.size

    def exhibit(self) -> ChoiceExhibit:
        """Return the whole exhibit."""
        options = self.options
        factorials = [options.gains, *map(options.risks, self._goal.limits)]
        usual = exhibit_of(
            options.experiment,
            *factorials,
            question=QUESTION,
            results=self.results,
            table=self.table,
            also=self._also(),
        )
        own_notes = [
            belief_warning(options),
            *self._limit_notes(),
            *self._omission_notes(),
            *self._rival_notes(),
            *self._assumption_notes(),
            *term_notes(options),
        ]
        own = Exhibit(question=QUESTION, results=self.results).with_notes([*own_notes, *self._method_notes()])
        exhibit = ChoiceExhibit(**{each.name: getattr(usual, each.name) for each in fields(usual)})
        return replace(
            exhibit,
            warnings=[*own.warnings, *usual.warnings],
            rests_on=[*own.rests_on, *usual.rests_on],
            caveats=[*own.caveats, *usual.caveats],
            method=[*own.method, *usual.method],
            numbers=self.number_rows,
            terms=self._terms_table(),
        )


def term_notes(options: ReportedOptions) -> list[str]:
    """Return what the model assumes about a treaty's terms, if the options differ in any."""
    keys = {key for point in options.points for key in options.settings(point)}
    has_terms = any(key.partition(".")[0] in ("framework", "troops") for key in keys)
    if not has_terms or options.choice is None:
        return []
    return [BELIEF] if options.are_negotiated else [BELIEF, CONSENT]


def belief_warning(options: ReportedOptions) -> str:
    """Return a warning if the options differ in assumptions; otherwise an empty text."""
    if not options.varied_beliefs:
        return ""
    names = listed([*map(setting_name, options.varied_beliefs)])
    return Note(
        f"The options differ in beliefs, which are no terms and which nobody can choose: {names}. "
        "To choose terms for people who disagree, use --views.",
        Rank.WARNING,
    )


def breach_note(
    options: ReportedOptions, limit: Limit, subject: str, sets: str, share: float, before: float
) -> Note:
    """Return the note on the `share` of some `sets` in which a `subject` breaks a limit, and that of the reference."""
    name = f"the limit on {options.risks(limit).measure.noun}" if options.goal.limits[1:] else "the limit"
    against = f" ({options.reference_name}: {format_percent(before, 0)})" if options.choice else ""
    text = f"{subject} breaks {name} in about {format_percent(share, 0)} of {sets}{against}."
    return Note(text, Rank.WARNING if share >= NOTABLE_BREACH else Rank.CAVEAT)


def under(row: NumberRow, assumptions: Case) -> NumberRow:
    """Return a row with the column that says under which `assumptions` it was estimated."""
    return row._replace(case={**row.case, **assumptions}, at={**(row.at or {}), **assumptions})
