"""Build the exhibit of one quantity over any design: choose the comparisons to state, and lay out the cases."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import chain

from analysis.answers.advice import advice_notes
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.shared_agreements import SharedAgreements
from analysis.answers.case_table import MOST_ROWS, CaseTable, TableCase
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import ExhibitTable, Row, StackedTable
from analysis.answers.other_outcomes import (
    CasePair,
    OtherOutcomes,
    has_other_outcomes,
    largest_movements,
    other_outcomes,
)
from analysis.answers.patterns import AVERAGED, Pattern, change_line
from analysis.answers.stated_effects import MOST_LINES, effects_of_best, stated_effects
from analysis.estimation.factorial import Effect, Factor, Factorial, Place, evenly_chosen
from analysis.estimation.quantities import RELATIVE_QUANTITIES
from analysis.estimation.talks_quantities import LASTING
from analysis.estimation.verdicts import Difference
from analysis.wording.notes import COST_NOTE, Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.phrases import capital
from environment.support.formatting import listed

WITHIN_CASES = "Each framework is compared within its case, because the cases also differ with Ukraine alone."
WHICH_GUARANTEE = "Which guarantee gives a peace that is signed and lasts?"
RATES = "Rates count only while a cease-fire lasts."


class Comparison:
    """The parts of the exhibit about a quantity that has a value in at least one case.

    A difference from a baseline is shown as its two levels if nothing is varied. A percentage of a poorly known
    baseline is shown in the quantity's own units.
    """

    def __init__(self, experiment: Experiment, asked: Factorial) -> None:
        self._experiment = experiment
        self._facts = experiment.facts
        self._factors = asked.layout.factors
        self.asked = asked
        factorial = asked.in_own_units
        baseline = ""
        if not (self._factors or factorial.measure.selection.key in RELATIVE_QUANTITIES):
            baseline = factorial.measure.selection.baseline
        self.factorial = factorial.selecting(baseline="") if baseline else factorial
        self._measure = self.factorial.measure
        self.cases = CaseTable(experiment, self.factorial, baseline)

    @cached_property
    def effects(self) -> list[Effect]:
        """The comparisons that the result states, the leading one first."""
        if self._has_many_guarantees and self.factorial.effects:
            return effects_of_best(self.factorial, 0, self.factorial.effects[:1])[:1]
        effects = stated_effects(self.factorial)
        return effects[:1] if self.cases.reference.arm else effects

    @property
    def _has_many_guarantees(self) -> bool:
        return self.cases.compares_guarantees and len(self.factorial.known) > 2

    @cached_property
    def leading_difference(self) -> Difference | None:
        """The difference that the first line judges; None if it gives only a level."""
        if self.cases.reference.arm:
            return self.cases.difference(TableCase(self._stated_places[0]))
        if self.shared_effect:
            return self.shared_effect.difference
        if self.effects:
            return self.effects[0].difference
        return self.cases.difference(TableCase(self.cases.start))

    @cached_property
    def numbers(self) -> NumberFormat:
        """The format of the levels, which tells apart any two that the result calls different."""
        apart = [effect.levels for effect in self.effects if effect.is_change]
        for effect in self.effects:
            if effect.turn is not None:
                apart += [(effect.means[effect.turn], level) for level in effect.levels]
        reference = self.cases.reference
        for place in self._stated_places if reference.arm else ():
            if self.cases.over_baseline(TableCase(place), reference.arm).is_change:
                apart.append((reference.level(self.factorial).value, self.factorial.known[place]))
        return NumberFormat.of(self._measure.unit, self.factorial.known.values(), apart)

    @property
    def finding(self) -> str:
        """The first line of the result, which is also the title of the chart."""
        return self._change_lines[0]

    @property
    def results(self) -> list[str]:
        """The lines of the result."""
        first, *others = self._change_lines
        if len(self.effects) > 1 and not self.shared_effect:
            # A turn follows its effect, but the first line is also a title.
            turns = [self._turn_sentence(effect) for effect in self.effects]
            others = [f"{line} {turn}".rstrip() for line, turn in zip(others, turns[1:], strict=True)]
            others[0] = f"{turns[0]} {others[0]}".lstrip()
        lines = [first, *others, " ".join(self._level_sentences())]
        return [line for line in lines if line][:MOST_LINES]

    @cached_property
    def _change_lines(self) -> list[str]:
        if self.cases.reference.arm:
            lines = [self.response_line(place, self.numbers) for place in self._stated_places]
            return [*lines, *(self._effect_line(effect, self.numbers) for effect in self.effects)]
        if not self.effects:
            return [self._level_line()]
        lines = [self._effect_line(effect, self.numbers) for effect in self.effects]
        if self._shared and (effect := self.shared_effect):
            numbers = self.numbers.telling_apart([effect.levels] if effect.is_change else [])
            talks = {"talks": f"the {self._shared.count:,} that agree in both cases"}
            return [self._effect_line(effect, numbers, talks), *lines]
        return lines

    @cached_property
    def _stated_places(self) -> list[Place]:
        """The cases that the result compares with a baseline: the best guarantee and, of two, the other."""
        known = self.factorial.known
        ranked = sorted(known, key=known.__getitem__, reverse=self._measure.better != "lower")
        return ranked[:1] if self._has_many_guarantees else ranked

    def _effect_line(
        self, effect: Effect, numbers: NumberFormat, further: Mapping[str, str] | None = None
    ) -> str:
        factor = self._factors[effect.factor]
        return change_line(
            setting=factor.noun,
            values=(factor.quoted_name(effect.start), factor.quoted_name(effect.end)),
            quantity=self._measure.noun,
            levels=effect.levels,
            difference=effect.difference,
            numbers=numbers,
            others={**self._other_factors(effect), **(further or {})},
        )

    def _other_factors(self, effect: Effect) -> dict[str, str]:
        """Return the value of each other factor in an effect, by its label."""
        return {
            factor.heading: factor.name(effect.within[index]) if index in effect.within else AVERAGED
            for index, factor in enumerate(self._factors)
            if index != effect.factor
        }

    def _values_at(self, place: Place) -> dict[str, str]:
        """Return the value of each factor but the framework at a design point, by its label."""
        pairs = zip(self._factors, place, strict=True)
        return {factor.heading: factor.name(level) for factor, level in pairs if not self._is_subject(factor)}

    def _is_subject(self, factor: Factor) -> bool:
        return factor.key == "framework" or self.cases.compares_guarantees

    def response_line(self, place: Place, numbers: NumberFormat) -> str:
        """Return the line on the change from the nearest baseline to the framework, at one design point."""
        arm = self.cases.arms_at(place)[0]
        return change_line(
            setting=self._facts.response_noun,
            values=(arm, self._measure.selection.arm or self.cases.quoted_subject(place)),
            quantity=self.factorial.selecting(arm="").measure.noun,
            levels=(TableCase(place, arm).level(self.factorial).value, self.factorial.known[place]),
            difference=self.cases.over_baseline(TableCase(place), arm),
            numbers=numbers,
            others=self._values_at(place),
        )

    def _level_line(self) -> str:
        """Return the line on the first case, for a design in which nothing can be compared."""
        place = self.cases.start
        values = "; ".join(f"{label}: {value}" for label, value in self._values_at(place).items())
        subject = self._measure.selection.arm or self.cases.subject(place)
        return Pattern.LEVEL.line(
            case=f"{subject} ({values})" if values else subject,
            quantity=self.factorial.selecting(arm="").measure.noun,
            level=self.numbers.with_unit(self.factorial.known[place]),
        )

    def _level_sentences(self) -> list[str]:
        """Return the sentences on the assumed value, on a peak or dip, and on the nearest baseline."""
        sentences = []
        level = self.numbers.with_unit
        if len(self.effects) == 1:
            [effect] = self.effects
            factor = self._factors[effect.factor]
            inner_levels = effect.means.keys() - {effect.start, effect.end}
            if factor.axis and factor.reported is not None and factor.reported in inner_levels:
                assumed = level(effect.means[factor.reported])
                sentences.append(Pattern.ASSUMED.line(value=factor.name(factor.reported), level=assumed))
            sentences.append(self._turn_sentence(effect))
        if self._is_baseline_worth_stating:
            [baseline, *_] = self.factorial.selecting(arm=self._facts.nearest_baseline).known.values()
            sentences.append(Pattern.BASELINE.line(case=self._facts.nearest_baseline, level=level(baseline)))
        return [sentence for sentence in sentences if sentence]

    def _turn_sentence(self, effect: Effect) -> str:
        """Return the sentence on a peak or dip between the ends of an effect; empty if it has none."""
        if effect.turn is None:
            return ""
        extreme = effect.means[effect.turn]
        pattern = Pattern.PEAKS if extreme > effect.means[effect.start] else Pattern.DIPS
        value = self._factors[effect.factor].name(effect.turn)
        return pattern.line(value=value, level=self.numbers.with_unit(extreme))

    @property
    def _is_baseline_worth_stating(self) -> bool:
        """Whether the nearest baseline has one level for all cases, which means the same as theirs."""
        arm, quantity = self._facts.nearest_baseline, self._measure.quantity
        if self.cases.reference.arm or arm not in self.cases.arms_at(self.cases.start):
            return False
        is_comparable = self._facts.is_comparable(self._measure)
        levels = {self.numbers.level(level) for level in self.factorial.selecting(arm=arm).known.values()}
        return is_comparable and not quantity.selected_by and len(levels) == 1

    @cached_property
    def _shared(self) -> SharedAgreements | None:
        """The talks that agree in both leading cases, if the quantity is a mean over agreements and these differ."""
        return SharedAgreements.behind(self.factorial, self.effects[0]) if self.effects else None

    @cached_property
    def shared_effect(self) -> Effect | None:
        """The leading effect in those talks alone; None if there are none."""
        if not (self._shared and self._shared.count):
            return None
        return self._shared.pair.effect(self._shared.restricted(self.factorial), self.effects[0].comparisons)

    @cached_property
    def _shown_points(self) -> list[TableCase]:
        """The design points of the table. Of too many, it keeps those that the result names."""
        points = self.cases.points
        if len(points) <= MOST_ROWS:
            return points
        named = {self.cases.start}
        for effect in self.effects:
            if not self.factorial.is_averaged(effect):
                named.update(chain(effect.points[effect.start], effect.points[effect.end]))
        others = evenly_chosen([case for case in points if case.place not in named], MOST_ROWS - len(named))
        return [case for case in points if case.place in named or case in others]

    def _row(self, case: TableCase) -> Row:
        label = self.cases.label(case)
        is_assumed = all(
            level == factor.reported and factor.key not in ("framework", "case")
            for factor, level in zip(self._factors, case.place, strict=True)
        )
        if self._factors and is_assumed and not case.arm:
            label = f"{label} (assumed)"
        level = case.level(self.factorial)
        if level.basis:
            label = f"{label}, {level.basis}"
        return Row(label, level.value, self.cases.difference(case), bool(case.arm), case)

    @cached_property
    def table(self) -> ExhibitTable:
        """The table. If it has no differences, its levels have an interval instead."""
        cases = [*self._shown_points, *self.cases.baselines]
        if not self._facts.shows_all_baselines and self.cases.reference.arm:
            cases.sort(key=lambda case: case != self.cases.reference)
        table = ExhibitTable(
            case_head=", ".join(factor.heading for factor in self._factors) or "case",
            level_head=self._measure.label if self._measure.unit == "%" else self._measure.axis,
            numbers=self.numbers,
            cases=[self._row(case) for case in cases],
            has_ranges=self._facts.shows_sets,
        )
        table = self.others.added_to(table, cases)
        if len(self.factorial.known) > 1 or self.cases.baselines:
            return table
        return replace(table, only_level=self.factorial.estimates[self.cases.start])

    @cached_property
    def pairs(self) -> list[CasePair]:
        """The pairs of cases that the result compares and, with one factor, each other row with the reference."""
        if arm := self.cases.reference.arm:
            comparisons = self.cases.baseline_comparisons
            names = {
                case.place: self.cases.label(case) if self._factors else "" for case in self.cases.points
            }
            return [
                CasePair([place], [place], names[place], comparisons, arm) for place in self.factorial.known
            ]
        pairs = [CasePair.of(effect, self._where(effect)) for effect in self.effects]
        if len(self._factors) == 1 and self.effects:
            effect = self.effects[0]
            ends = effect.means.keys() - {effect.start, *(each.end for each in self.effects)}
            comparisons = max(effect.comparisons, len(ends))
            others = [effect._replace(end=end, comparisons=comparisons) for end in sorted(ends)]
            pairs += [CasePair.of(other, self._where(other)) for other in others]
        return pairs

    def _where(self, effect: Effect) -> str:
        """Return the case at which an effect ends."""
        factor = self._factors[effect.factor]
        name = factor.name(effect.end)
        if len(self._factors) == 1:
            return f"at {name}" if factor.axis else name
        values = {factor.heading: name, **self._other_factors(effect)}
        parts = [f"{label}: {value}" for label, value in values.items() if value != AVERAGED]
        return "; ".join([*parts, "on average"] if self.factorial.is_averaged(effect) else parts)

    @property
    def baseline_pairs(self) -> list[CasePair]:
        """Each design point with its baseline, if the quantity compares the two."""
        baseline = self._measure.selection.baseline
        if not baseline or self._measure.selection.arm:
            return []
        pairs = []
        for place in self.factorial.known:
            where = f"{self.cases.label(TableCase(place))}, against {baseline}"
            pairs.append(CasePair([place], [place], where, len(self.factorial.known), baseline))
        return pairs

    @cached_property
    def others(self) -> OtherOutcomes:
        """The other outcomes."""
        return other_outcomes(self._experiment, [self._measure], [*self.pairs, *self.baseline_pairs])

    @cached_property
    def also(self) -> list[str]:
        """The lines of "Also": how the nearest baseline moves, and the other outcomes."""
        return [*self.moved_baseline_lines(), *self.others.lines()]

    def notes(self) -> list[str]:
        """Return the notes that follow from the comparisons."""
        notes = [*self._selection_warnings(), *self._riskless_notes()]
        if self.cases.within_cases is not None:
            notes.append(WITHIN_CASES)
        if len(self.cases.points) > MOST_ROWS:
            notes.append(
                f"The table has {MOST_ROWS} of {len(self.cases.points):,} cases; answer.csv has all."
            )
        return notes

    def advice(self) -> list[Note]:
        """Return how to decide the leading difference, in a list that is empty if it is decided."""
        difference = self.leading_difference
        return advice_notes(self._experiment, *difference, self.asked.measure) if difference else []

    def _selection_warnings(self) -> list[str]:
        """Return a warning if a mean over only some runs counts others in each case."""
        quantity = self._measure.quantity
        if not quantity.selected_by:
            return []
        share = self._experiment.factorial(quantity.selected_by)
        movements = largest_movements(share, self.pairs)
        if not (movements or self._shared):
            return []
        text = f"The cases do not have the same {quantity.counted_as}s, so this mean can move although none changes."
        changes = [f"{capital(movement.words(share.measure.label))}." for movement in movements]
        on_terms = self._shared.sentence if self._shared else ""
        return [Note(" ".join([text, *changes]), Rank.WARNING), on_terms]

    def _riskless_notes(self) -> list[str]:
        """Return a note on a framework whose risk of direct war is not estimated, because nobody is asked to fight."""
        facts = self._facts
        if facts.changes:
            return []
        points = [cell.point for cell in self.factorial.layout.cells.values()]
        subjects = dict.fromkeys(facts.subject(point) for point in points if facts.excludes_combat(point))
        return [f"Under {subject}, the risk of direct war is zero by assumption." for subject in subjects]

    def moved_baseline_lines(self) -> list[str]:
        """Return a line on each clear change that the varied settings make in the nearest baseline too."""
        selection = self._measure.selection
        if selection.arm or self.cases.reference.arm or not has_other_outcomes(self._experiment):
            return []
        arm = selection.baseline or self._facts.nearest_baseline
        levels = self.factorial.selecting(key=self._measure.quantity.key, baseline="", arm="")
        baseline = levels.selecting(arm=arm)
        varies_settings = any(factor.key != "framework" for factor in self._factors)
        if not varies_settings or len(set(baseline.known.values())) < 2:
            return []
        movements = largest_movements(baseline, self.pairs)
        return [
            f"With {arm}: {movement.words(levels.measure.noun.removeprefix('the '))}."
            for movement in movements
        ]

    @property
    def by_factors(self) -> str:
        """The end of the title: ", by" and the settings that vary, and the several changes of a what-if."""
        if self.cases.reference.arm:
            return f", by {self._facts.response_noun}"
        nouns, condition = [factor.noun for factor in self._factors], ""
        if (
            self._factors
            and self._factors[-1].names
            and self._factors[-1].has_own_labels
            and self._facts.changes
        ):
            nouns, condition = nouns[:-1], f", if {self._factors[-1].name(-1)}"
        return (f", by {listed(nouns)}" if nouns else "") + condition

    def exhibit(self, table: ExhibitTable | None = None) -> Exhibit:
        """Return the exhibit, whose title names the quantity and the settings. A `table` replaces its own."""
        question = capital(f"{self.asked.measure.noun}{self.by_factors}")
        if self.cases.compares_guarantees and self._measure.selection.key == LASTING:
            question = WHICH_GUARANTEE
        exhibit = exhibit_of(
            self._experiment,
            self.asked,
            question=question,
            results=self.results,
            table=table or self.table,
            also=self.also,
        )
        exhibit = exhibit.with_notes([*self.notes(), *self.advice()])
        return with_other_outcomes(exhibit, self.others, self._measure.is_rate)


def with_other_outcomes(exhibit: Exhibit, others: OtherOutcomes, is_about_rate: bool) -> Exhibit:
    """Return an exhibit with what a reader must know about the other outcomes that it shows."""
    lists_rate = any(movement.measure.is_rate for _, movement in others.listed)
    source = f"{exhibit.source} {RATES}" if lists_rate and not is_about_rate else exhibit.source
    exhibit = replace(exhibit, source=source, to_explain=others.to_explain)
    return exhibit.with_notes([COST_NOTE] if others.shows_cost else [])


def joint_exhibit(experiment: Experiment, parts: Sequence[Comparison]) -> Exhibit:
    """Return one exhibit about several quantities: the first line on each, and the rows of each in turn."""
    measures = [part.factorial.measure for part in parts]
    pairs = [pair for part in parts for pair in (*part.pairs, *part.baseline_pairs)]
    others = other_outcomes(experiment, measures, pairs, has_columns=False)
    nouns = listed([part.asked.measure.noun for part in parts])
    exhibit = exhibit_of(
        experiment,
        *(part.asked for part in parts),
        question=capital(f"{nouns}{parts[0].by_factors}"),
        results=[part.finding for part in parts[:MOST_LINES]],
        table=StackedTable([part.table for part in parts]),
        also=[*chain.from_iterable(part.moved_baseline_lines() for part in parts), *others.lines()],
    )
    exhibit = exhibit.with_notes([note for part in parts for note in part.notes()])
    exhibit = exhibit.with_notes(parts[0].advice())
    return with_other_outcomes(exhibit, others, any(measure.is_rate for measure in measures))
