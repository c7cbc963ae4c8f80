"""Build the exhibit of an explanation: an effect with all of the model's mechanisms, and without each."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from analysis.answers.advice import advice_notes
from analysis.answers.asking.experiment import Experiment
from analysis.answers.asking.leading_effect import LeadingEffect
from analysis.answers.comparison import with_other_outcomes
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_notes import exhibit_of
from analysis.answers.exhibit_table import UNCLEAR, Bracket, Column, ExhibitTable, Row
from analysis.answers.other_outcomes import OtherOutcomes
from analysis.answers.patterns import Pattern, change_line
from analysis.charts.case_rows import REFERENCE
from analysis.estimation.mechanisms import (
    DETERRENCE,
    MORE_RUNS,
    NONE,
    SUBSTANTIAL,
    Attribution,
    MeasuredEffect,
    mechanisms,
)
from analysis.estimation.verdicts import SMALL_RATE, Difference
from analysis.estimation.vocabulary import Measure
from analysis.wording.notes import ADVICE, Note, Rank
from analysis.wording.number_format import PERCENT, NumberFormat
from analysis.wording.phrases import capital
from environment.support.formatting import MISSING, counted
from experiments.storage.explanation import ALL_MECHANISMS

ORIGINAL = "original"
"""The key of the effect in the runs that are explained."""
LABELS = {ORIGINAL: "original runs", NONE: ALL_MECHANISMS}
SHARES = NumberFormat(PERCENT, digits=0)
HALF = 0.5
OF_THE_MODEL = (
    "This explains the model, not the world, and tests only the listed mechanisms. They overlap, so their shares do "
    "not add up."
)
DETERRENCE_NOTE = "The share that is removed if nobody expects a response is the part that is deterrence."


def label_of_switch(key: str) -> str:
    """Return the label of a row, given the key of the mechanism that is switched off."""
    return LABELS.get(key) or mechanisms()[key].label


@dataclass(frozen=True)
class SwitchedEffects:
    """The `original` effect on a quantity, and its `attribution` from a number of further `runs`, if there are any.

    If it `is_relative`, each effect is a share of the level from which it starts.
    """

    measure: Measure
    is_relative: bool
    original: MeasuredEffect
    attribution: Attribution = Attribution({})  # noqa: RUF009 - it is frozen
    runs: int = 0

    @cached_property
    def changes(self) -> dict[str, MeasuredEffect]:
        """The effect in each row: the original, with all mechanisms, without deterrence, and then by share removed."""
        effects = {ORIGINAL: self.original, **self.attribution.changes}

        def largest_share_first(key: str) -> float:
            share = effects[key].share
            return -share.value if share.is_known else math.inf

        first_keys = [key for key in (ORIGINAL, NONE, DETERRENCE) if key in effects]
        other_keys = [key for key in effects if key not in first_keys]
        other_keys.sort(key=largest_share_first)
        return {key: effects[key] for key in first_keys + other_keys}

    @property
    def shown(self) -> Mapping[str, MeasuredEffect]:
        """The rows of the table and the chart. The original is left out if the further runs repeat it."""
        changes = self.changes
        if NONE in changes and math.isclose(changes[NONE].effect.value, self.original.effect.value):
            return {key: change for key, change in changes.items() if key != ORIGINAL}
        return changes

    def _difference(self, change: MeasuredEffect) -> Difference:
        small = SMALL_RATE.of(1.0) if self.is_relative else self.measure.small_amount(change.before.value)
        return Difference(change.effect, small)

    @cached_property
    def level_numbers(self) -> NumberFormat:
        """The format of the levels, which tells apart the two of a clear original effect."""
        levels = self.original.before.value, self.original.after.value
        apart = [levels] if self._difference(self.original).is_change else []
        return NumberFormat.of(self.measure.unit, levels, apart)

    @cached_property
    def table(self) -> ExhibitTable:
        """The table, in which each row has its own difference between the same two cases."""
        changes, level = self.shown, self.level_numbers.level
        further = []
        if self.runs:
            cells = [REFERENCE if key == NONE else _share_cell(change) for key, change in changes.items()]
            has_interval = any(change.share.low < change.share.high for change in changes.values())
            interval = f" ({Bracket.NOISE.value})" if has_interval else ""
            further.append(Column(f"share removed{interval}", cells))
        levels = [
            f"{level(change.before.value)} to {level(change.after.value)}" for change in changes.values()
        ]
        label = self.measure.label if self.measure.unit == PERCENT else self.measure.axis
        further.append(Column(f"{label}, before and after", levels))
        relative_numbers = NumberFormat.of(PERCENT, [self.original.effect.value])
        return ExhibitTable(
            case_head="model",
            level_head="",
            difference_head="difference, %" if self.is_relative else "",
            numbers=relative_numbers if self.is_relative else self.level_numbers,
            cases=[
                Row(label_of_switch(key), math.nan, self._difference(each)) for key, each in changes.items()
            ],
            further=further,
            has_ranges=False,
        )

    def effect_words(self, key: str) -> str:
        """Return the effect in a row with its unit."""
        numbers, value = self.table.difference_numbers, self.changes[key].effect.value
        return f"{numbers.signed(value)}%" if self.is_relative else numbers.difference_with_unit(value)

    def _line(self, key: str) -> str:
        """Return the result line on one switch."""
        share = self.changes[key].share
        pattern = Pattern.SWITCH if share.is_clear else Pattern.SWITCH_UNCLEAR
        return pattern.line(
            switch=label_of_switch(key),
            before=self.effect_words(NONE),
            after=self.effect_words(key),
            share=f"{SHARES.number(share.value)}%",
        )

    def _verdict_note(self) -> Note:
        """Return the assumption that is named, or else why none is."""
        if named := self.attribution.named:
            is_main = self.changes[named].share.value > HALF
            extent = "most" if is_main else "part"
            return Note(
                f"{capital(mechanisms()[named].phrase)} (measured: {extent} of the difference).", Rank.BASIS
            )
        if not self.changes[NONE].effect.is_clear:
            return Note(
                "The further runs are too few to show the difference, let alone explain it.", Rank.WARNING
            )
        if self.attribution.needed == 1:
            return Note("None of the tested assumptions clearly accounts for a third of the difference.")
        if self._count_substantial_mechanisms() > 1:
            return Note(
                "The difference rests on several assumptions, and these runs cannot tell which matters most."
            )
        return Note("These runs cannot single out an assumption behind the difference.")

    def _count_substantial_mechanisms(self) -> int:
        """Count the mechanisms, apart from deterrence, whose share of the effect is substantial and clear."""
        changes = self.attribution.changes
        shares = [change.share for key, change in changes.items() if key not in (NONE, DETERRENCE)]
        substantial_shares = [share for share in shares if share.value >= SUBSTANTIAL]
        return sum(share.corrected(len(shares)).is_clear for share in substantial_shares)

    def _advice(self) -> str:
        """Return how many runs would single out an assumption; empty if the present ones suffice."""
        multiple = self.attribution.needed
        if multiple == 1:
            return ""
        if math.isinf(multiple):
            return f"Even {MORE_RUNS[-1] * self.runs:,} runs might not single out an assumption."
        return f"About {int(multiple) * self.runs:,} runs would probably decide which assumption leads."

    def added_to(self, effect: Exhibit) -> Exhibit:
        """Return the exhibit of the original `effect` with what the further runs show."""
        if not self.runs:
            return effect
        switches = [
            key for key in (DETERRENCE, self.attribution.named) if key and self.changes[key].share.is_known
        ]
        exhibit = replace(
            effect,
            results=[*effect.results, *map(self._line, switches)],
            heads=self.table.heads,
            rows=self.table.rows,
            rests_on=(),
            source=f"{effect.source} Each case with a switch has {counted(self.runs, 'run')}.",
        )
        assumed = [Note(line, Rank.BASIS) for line in effect.rests_on]  # the measured one comes first
        advice = Note(self._advice(), topic=ADVICE)
        return exhibit.with_notes([self._verdict_note(), *assumed, DETERRENCE_NOTE, OF_THE_MODEL, advice])


def effect_exhibit(experiment: Experiment, effect: LeadingEffect) -> Exhibit:
    """Return the exhibit of the effect that is to be explained, before any mechanism is switched off."""
    measure, change = effect.measure, effect.change
    effects = SwitchedEffects(measure, effect.is_relative, change)
    line = change_line(
        setting=effect.setting,
        values=effect.values,
        quantity=measure.noun,
        levels=(change.before.value, change.after.value),
        difference=effect.difference,
        numbers=effects.level_numbers,
        others=effect.others,
    )
    # The outcomes of a framework say nothing about a change in one of its baselines.
    pairs = [] if any(case[0].arm for case in effect.cases[1:]) else [effect.pair]
    others = OtherOutcomes(experiment, [measure], pairs, has_columns=False)
    exhibit = exhibit_of(
        experiment,
        effect.factorial,
        question=f"What explains the difference in {measure.for_chart.noun}?",
        results=[line],
        table=effects.table,
        also=others.lines(),
    )
    exhibit = replace(with_other_outcomes(exhibit, others, measure.is_rate), to_explain="")
    if effect.difference.is_change:
        return exhibit
    advice = advice_notes(experiment, *effect.difference, measure)
    return exhibit.with_notes(
        ["There is no clear difference to explain, so no mechanism is tested.", *advice]
    )


def _share_cell(change: MeasuredEffect) -> str:
    share = change.share
    if not share.is_known:
        return MISSING
    cell = f"{SHARES.number(share.value)}%"
    if share.low < share.high:
        cell = f"{cell} ({SHARES.span(share.low, share.high)})"
    return cell if share.is_clear else f"{cell}, {UNCLEAR}"
