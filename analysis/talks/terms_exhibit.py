"""Build the exhibit of the terms that the talks of a study agree on."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property

from analysis.answers.advice import advice_notes
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.shared_agreements import PointPair
from analysis.answers.case_table import MOST_ROWS
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import ExhibitTable, Row
from analysis.answers.other_outcomes import MOST_LINES
from analysis.answers.patterns import Pattern, change_line, in_brackets
from analysis.charts.case_rows import REFERENCE, Differences
from analysis.estimation.factorial import Effect, Factorial, Place, evenly_chosen
from analysis.estimation.reported import NOTHING
from analysis.estimation.talks_quantities import issue_key
from analysis.estimation.verdicts import Difference
from analysis.talks.terms import OptionChange, OptionShare, Terms
from analysis.wording.number_format import PERCENT, NumberFormat
from analysis.wording.phrases import capital
from environment.support.formatting import filled, listed
from experiments.settings.labels import part_words

MOST_NAMED = 2
"""The number of options whose changes the result states."""
TERM_LETTERS = 26
"""The width at which the name of an option is wrapped in the table."""
ANY_DEAL = "any deal"


class TermsExhibit:
    """The parts of the exhibit of some `Terms`. Each option has its own reference row."""

    def __init__(self, experiment: Experiment, terms: Terms) -> None:
        self._experiment = experiment
        self._terms = terms
        self._factors = terms.layout.factors
        self._pair = terms.leading_pair
        self._options = [share for issue in terms.asked for share in terms.agreed_options(issue)]

    def _term(self, share: OptionShare) -> str:
        """Return an option, with its issue unless that is the only one asked about."""
        is_only_issue = [share.issue] == list(self._terms.asked)
        return share.label if is_only_issue else f"{share.issue.title}: {share.label}"

    def _noun(self, share: OptionShare) -> str:
        """Return the share of all talks that agree on an option, as a sentence names it."""
        option = None if share.is_renamed else share.option
        name = option and part_words("option", f"{share.issue.name}.{option.name}")
        return f"the chance of {name}" if name else f"the chance of a deal with “{self._term(share)}”"

    @cached_property
    def _named_changes(self) -> list[OptionChange]:
        """The largest clear changes, or else the largest. A fall leads, since it shows what is given up."""
        changes = self._terms.changes(self._pair) if self._pair else []
        clear_changes = [change for change in changes if change.effect.is_change][:MOST_NAMED]
        return sorted(clear_changes, key=lambda change: change.effect.change.value > 0) or changes[:1]

    @cached_property
    def _stated(self) -> dict[str, Effect]:
        """The changes that the result states, by the name of their quantity. The last is that of agreement."""
        if not self._pair:
            return {}
        agreement = self._terms.agreement
        stated = {self._noun(change.share): change.effect for change in self._named_changes}
        return stated | {agreement.measure.noun: self._terms.effect(agreement, self._pair)}

    @cached_property
    def _numbers(self) -> NumberFormat:
        apart = [effect.levels for effect in self._stated.values() if effect.is_change]
        return NumberFormat(PERCENT, digits=0).telling_apart(apart)

    def _change_line(self, quantity: str, effect: Effect) -> str:
        factor = self._factors[effect.factor]
        others = {
            self._factors[index].heading: self._factors[index].name(level)
            for index, level in effect.within.items()
        }
        return change_line(
            setting=factor.noun,
            values=(factor.quoted_name(effect.start), factor.quoted_name(effect.end)),
            quantity=quantity,
            levels=effect.levels,
            difference=effect.difference,
            numbers=self._numbers,
            others=others,
        )

    def _level_lines(self) -> list[str]:
        """Return the lines on the commonest option and on agreement, for a study with nothing to compare."""
        agreement = self._terms.agreement
        place = next(iter(agreement.known))
        by_share = sorted(self._options, key=lambda share: -share.factorial.known[place])
        shares = {self._noun(share): share.factorial for share in by_share[:1]} | {
            agreement.measure.noun: agreement
        }
        values = {
            factor.heading: factor.name(level) for factor, level in zip(self._factors, place, strict=True)
        }
        case = self._experiment.facts.subject(self._terms.layout.cells[place].point) + in_brackets(values)
        return [
            Pattern.LEVEL.line(case=case, quantity=noun, level=self._numbers.level(share.known[place]))
            for noun, share in shares.items()
        ]

    @cached_property
    def results(self) -> list[str]:
        """The lines on the options that change most, and then on agreement."""
        return [
            self._change_line(noun, effect) for noun, effect in self._stated.items()
        ] or self._level_lines()

    def case(self, place: Place) -> str:
        """Return the name of a design point."""
        names = [factor.name(level) for factor, level in zip(self._factors, place, strict=True)]
        return ", ".join(names) or self._experiment.facts.subject(self._terms.layout.cells[place].point)

    def _movement(self, pair: PointPair, trade: OptionChange) -> str:
        """Return a line on the move of another issue, among the talks that agree in both cases of a pair."""
        numbers = NumberFormat(PERCENT, digits=0).telling_apart([trade.effect.levels])
        before, after = map(numbers.level, trade.effect.levels)
        cases = f"{self.case(pair.end)}, against {self.case(pair.start)}"
        return f"“{self._term(trade.share)}”, from {before} to {after} of {self._terms.shared(pair).words} ({cases})."

    @cached_property
    def movements(self) -> dict[str, str]:
        """A line on each other issue that clearly moves, by its name, beginning with those of the leading pair."""
        lines: dict[str, str] = {}
        for pair in sorted(self._terms.pairs, key=lambda pair: pair != self._pair):
            for trade in self._terms.trades[pair]:
                lines.setdefault(trade.share.issue.name, self._movement(pair, trade))
        return lines

    def places(self, most: int) -> list[Place]:
        """Return at most some design points, which include those that the result compares."""
        places, pair = list(self._terms.agreement.known), self._pair
        if len(places) <= most or pair is None:
            return places[:most]
        in_line = [place for place in places if all(place[k] == level for k, level in pair.within.items())]
        return sorted({pair.start, pair.end, *evenly_chosen(in_line, max(most - 1, 1))})

    def omission_notes(self, places: Sequence[Place]) -> list[str]:
        """Return a note that only some design points are shown, in a list that is empty if all are."""
        count = len(self._terms.agreement.known)
        return (
            [f"This shows {len(places)} of {count:,} cases; answer.csv has all."]
            if len(places) < count
            else []
        )

    @property
    def _blocks(self) -> dict[str, Factorial]:
        """The shares that the table lists, by their label."""
        return {self._term(share): share.factorial for share in self._options} | {
            ANY_DEAL: self._terms.agreement
        }

    def _table(self, places: Sequence[Place]) -> ExhibitTable:
        """Return the rows of each share in some cases, without the column that names the shares."""
        leading_factor = self._pair.factor if self._pair else None
        pairs = {pair.end: pair for pair in self._terms.pairs if pair.factor == leading_factor}
        references = {pair.start for pair in pairs.values()}
        rows = []
        for share in self._blocks.values():
            for place in places:
                difference = None if place in references else Difference(NOTHING)
                if place in pairs:
                    difference = self._terms.effect(share, pairs[place]).difference
                rows.append(Row(self.case(place), share.known[place], difference))
        return ExhibitTable(
            case_head=", ".join(factor.heading for factor in self._factors) or "case",
            level_head="share of all talks",
            numbers=self._numbers,
            cases=rows,
            has_ranges=False,
        )

    def cells(self, places: Sequence[Place]) -> tuple[list[str], list[list[str]]]:
        """Return the headings, and a row for each share in each of some cases. Only its first row names a share."""
        table = self._table(places)
        names = [name if place == places[0] else "" for name in self._blocks for place in places]
        rows = [[name, *row] for name, row in zip(names, table.rows, strict=True)]
        return ["terms", *table.heads], rows

    @property
    def differences(self) -> Differences:
        """The differences of the table for a chart, each under the name of its share."""
        places = self.places(MOST_ROWS // len(self._blocks))
        differences = self._table(places).plotted
        names = [name for name in self._blocks for _ in places]
        rows = [row for row in zip(names, differences.cases, strict=False) if row[1].estimate.is_known]
        if not rows:
            return Differences()
        references = dict.fromkeys(case.label for case in differences.cases if case.text == REFERENCE)
        cases = [
            replace(case, label=name if len(places) == 2 else f"{name}, {case.label}") for name, case in rows
        ]
        note = f"The reference is {listed([f'“{label}”' for label in references], 'or')}."
        return differences._replace(cases=cases, case_head="", notes=[note, *differences.notes]).leading()

    def _notes(self) -> list[str]:
        """Return the notes on options that always or never occur, on further issues that move, and any advice."""
        terms = self._terms
        notes = [terms.shared(self._pair).sentence] if self._pair and self._named_changes else []
        constant = [options[0] for issue in terms.asked if len(options := terms.agreed_options(issue)) == 1]
        if constant:
            notes.append(f"Every deal has {listed([f'“{self._term(share)}”' for share in constant])}.")
        absent = [
            share
            for issue in terms.asked
            for share in terms.shares(issue)
            if share.option and not share.occurs
        ]
        if absent:
            names = listed([f"“{self._term(share)}”" for share in absent], "or")
            notes.append(f"No talks in these runs agree on {names}.")
        if further := terms.traded_issues[MOST_LINES:]:
            notes.append(
                f"The same talks also move clearly on {listed([f'“{issue.title}”' for issue in further])}."
            )
        if self._named_changes:
            strongest = max(self._named_changes, key=OptionChange.strength).effect
            notes += advice_notes(self._experiment, strongest.change, strongest.small, self._asked.measure)
        return notes

    @property
    def _asked(self) -> Factorial:
        """The share of talks that settle the first issue, whose notes the exhibit has."""
        return self._experiment.factorial(issue_key(self._terms.asked[0]))

    def exhibit(self) -> Exhibit:
        """Return the exhibit, without its numbers."""
        places = self.places(MOST_ROWS // len(self._blocks))
        issues = listed([f"“{issue.title}”" for issue in self._terms.asked])
        by_factors = f", by {listed([factor.noun for factor in self._factors])}" if self._factors else ""
        exhibit = exhibit_of(
            self._experiment,
            self._asked,
            question=capital(f"the agreed terms on {issues}{by_factors}"),
            results=self.results,
            table=self._table(places),
            also=list(self.movements.values())[:MOST_LINES],
            shows_terms=True,
        )
        heads, rows = self.cells(places)
        rows = [[filled(name, TERM_LETTERS), *cells] for name, *cells in rows]
        return replace(exhibit, heads=heads, rows=rows).with_notes(
            [*self._notes(), *self.omission_notes(places)]
        )
