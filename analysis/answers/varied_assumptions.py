"""Add to the exhibit of a what-if how its effect varies under other assumptions."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from analysis.answers.comparison import Comparison
from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import ExhibitTable, Row
from analysis.answers.number_rows import PERCENT, NumberRow
from analysis.answers.patterns import Pattern
from analysis.estimation.over_assumptions import AtEnds, OverAssumptions
from analysis.estimation.verdicts import Difference
from analysis.estimation.vocabulary import Measure
from analysis.wording.notes import Note, Rank
from analysis.wording.number_format import NumberFormat
from analysis.wording.setting_words import setting_name, value_name
from environment.support.formatting import MISSING, listed

NOUNS, SURVIVAL_NOUNS = {1: "rise", -1: "fall"}, {1: "gain", -1: "loss"}
ENOUGH_SETS = 200
"""With half as many, the leading assumption was often missed."""
ROW = "with all assumptions varied"


def varied_table(comparison: Comparison, varied: OverAssumptions) -> ExhibitTable:
    """Return the table of a single change, with a row for its runs under other assumptions."""
    table = comparison.table
    position = len(comparison.cases.points)
    row = Row(ROW, math.nan, Difference(varied.effect, varied.small), is_baseline=True)
    further = [
        column._replace(cells=[*column.cells[:position], MISSING, *column.cells[position:]])
        for column in table.further
    ]
    return replace(table, cases=[*table.cases[:position], row, *table.cases[position:]], further=further)


def with_varied_assumptions(comparison: Comparison, varied: OverAssumptions) -> Exhibit:
    """Return the exhibit of a single change, with a line and a row for its runs under other assumptions."""
    table, effect = varied_table(comparison, varied), varied.effect
    numbers = table.difference_numbers
    line = Pattern.ASSUMPTIONS.line(
        count=f"{varied.assumptions:,}",
        difference=numbers.difference_with_unit(effect.value),
        span=numbers.span(effect.p05, effect.p95),
    )
    exhibit = comparison.exhibit(table)
    first, *others = exhibit.results
    measured = [_deciding_line(varied, ends, numbers) for ends in varied.deciding]
    exhibit = replace(exhibit, results=[first, line, *others], rests_on=[*measured, *exhibit.rests_on])
    return exhibit.with_notes(_notes(varied))


def _deciding_line(varied: OverAssumptions, ends: AtEnds, numbers: NumberFormat) -> str:
    """Return the difference at both ends of an assumption that decides it."""
    low, high = (value_name(ends.key, value) for value in varied.ranges[ends.key])
    numbers = numbers.telling_apart([(ends.at_low.value, ends.at_high.value)])
    at_low, at_high = (numbers.difference_with_unit(end.value) for end in (ends.at_low, ends.at_high))
    return f"Measured to matter: {setting_name(ends.key)} ({at_low} at {low}; {at_high} at {high})."


def _notes(varied: OverAssumptions) -> Iterator[Note]:
    """Yield any warning that the sets are few, and what was varied."""
    if varied.sets < ENOUGH_SETS:
        yield Note(
            f"With only {varied.sets} sets of assumptions, a deciding one is easily missed.", Rank.WARNING
        )
    if varied.undefined_sets:
        all_sets = varied.sets + varied.undefined_sets
        text = (
            f"{varied.undefined_sets:,} of {all_sets:,} sets of assumptions give no value, and are left out."
        )
        yield Note(text, Rank.WARNING)
    if varied.tried:
        names = listed([setting_name(ends.key) for ends in varied.tried])
        yield Note(f"Other assumptions may matter too. Only these were run at both ends: {names}.")
    method = (
        f"Each set draws {varied.assumptions} assumptions evenly, from ranges not centred on the defaults. "
        "The rules, the period and the given settings stay the same, and the model is not calibrated again. "
        "Simulation noise can move the ends of the range, and can hide small reversals."
    )
    yield Note(method, Rank.METHOD)


def varied_rows(varied: OverAssumptions, case: Mapping[str, Any], measure: Measure) -> Iterator[NumberRow]:
    """Yield the rows of ``answer.csv``. `case` identifies the difference."""
    noun, change = measure.noun, NumberRow.change(case, measure, varied.effect, start="")
    words, name = change.quantity, f"{change.key}_over_assumptions"
    yield change._replace(quantity=f"{words}, over sets of assumptions", estimate=varied.effect, key=name)
    for sign, direction in (SURVIVAL_NOUNS if measure.is_survival else NOUNS).items():
        quantity = f"share of sets of assumptions with a {direction} in {noun}"
        key = f"{change.key}_{'rises' if sign > 0 else 'falls'}_share"
        yield NumberRow(case, quantity, PERCENT, varied.share(sign), is_change=True, key=key)
    for ends in varied.tried:
        low, high = varied.ranges[ends.key]
        assumption = {**case, "assumption": ends.key, "deciding": ends in varied.deciding}
        at = {**case, "assumption": ends.key}
        for end, value, estimate in (("low", low, ends.at_low), ("high", high, ends.at_high)):
            yield change._replace(
                case={**assumption, "assumed_value": value},
                quantity=f"{words}, at one end of an assumption",
                estimate=estimate,
                key=name,
                at={**at, "end": end},
            )
        yield change._replace(
            case=assumption,
            quantity=f"{words}, at the high end minus at the low end",
            estimate=ends.difference,
            key=name,
            at={**at, "end": "high"},
            versus={"end": "low"},
        )
