"""List the numbers behind an answer, as ``answer.csv`` has them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from analysis.effects.factorial import Effect, Factor, Factorial, Layout
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import Measure
from analysis.wording.setting_words import setting_label, value_words
from experiments.settings.labels import label_of
from experiments.settings.plain_names import plain_framework

PERCENT = "%"
POINTS = "percentage points"
_EXPORTED_UNITS = {"": "number", "a year": "per year"}
"""The units that a table words differently from a sentence."""


class NumberRow(NamedTuple):
    """One number of an answer. Its `estimate` is a share if the unit is `PERCENT` or `POINTS`."""

    case: Mapping[str, Any]
    quantity: str
    unit: str
    estimate: Estimate
    compared_with: str = ""
    relative_change: float | None = None
    is_change: bool = False

    @classmethod
    def level(cls, case: Mapping[str, Any], measure: Measure, estimate: Estimate) -> NumberRow:
        """Return the row of a quantity as it was asked for."""
        noun = replace(measure, as_stored=True).noun
        unit = measure.unit.strip()
        return cls(
            case=case,
            quantity=noun.removeprefix("the "),
            unit=_EXPORTED_UNITS.get(unit, unit),
            estimate=estimate,
            compared_with=measure.selection.baseline,
        )

    @classmethod
    def change(cls, case: Mapping[str, Any], measure: Measure, estimate: Estimate, start: str) -> NumberRow:
        """Return the row of a quantity's paired change from the case `start`."""
        unit = POINTS if measure.unit == PERCENT else cls.level(case, measure, estimate).unit
        noun = replace(measure, as_stored=True).noun
        shown = estimate.monte_carlo
        if measure.has_ranges:
            shown = replace(shown, p05=estimate.p05, p95=estimate.p95)
        return cls(
            case=case,
            quantity=f"change in {noun}",
            unit=unit,
            estimate=shown,
            compared_with=start,
            is_change=True,
        )


def level_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield a quantity at every design point and, if it is a level, in both baselines.

    If all points share a baseline, its rows are identical and name no factors.
    """
    factorial = factorial.as_stored
    cells = factorial.layout.cells
    measure = factorial.measure
    if not factorial.known:
        return
    for place, estimate in factorial.estimates.items():
        yield NumberRow.level(cells[place].columns, measure, estimate)
    if measure.selection.baseline or measure.selection.arm:
        return
    frameworks = {cell.columns["framework"] for cell in cells.values()}
    for arm in (UKRAINE_ALONE, MONITORING_ONLY):
        estimates = factorial.selecting(arm=arm).estimates
        is_shared = len(set(estimates.values())) == 1
        for place, estimate in estimates.items():
            case = {} if is_shared else dict(cells[place].columns)
            if len(frameworks) > 1 and not is_shared:
                case["baseline_of"] = plain_framework(case["framework"])
            if estimate.is_known:
                yield NumberRow.level(case | {"framework": arm}, measure, estimate)


def compared_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield the `level_rows` of a quantity and, if it is a comparison, the levels that it compares."""
    yield from level_rows(factorial)
    if factorial.measure.selection.baseline:
        levels = factorial.selecting(key=factorial.measure.quantity.key, baseline="", arm="")
        yield from level_rows(levels)


def effect_rows(factorial: Factorial, effects: Iterable[Effect]) -> Iterator[NumberRow]:
    """Yield a row for each effect. A clear change in an amount that cannot be negative also gets its relative size."""
    measure = factorial.measure
    layout = factorial.layout
    is_nonnegative_amount = measure.kind == "amount" and measure.bounds[0] >= 0
    for effect in effects:
        case = _end_case(layout, effect)
        start_label = _released_label(layout.factors[effect.factor], effect.start)
        row = NumberRow.change(case, measure, effect.change, start_label)
        if is_nonnegative_amount and effect.change.is_clear:
            start_mean = effect.means[effect.start]
            if start_mean:
                row = row._replace(relative_change=effect.change.value / start_mean)
        yield row


def _released_label(factor: Factor, level: int) -> str:
    """Return the name of a level for the column ``compared_with``, whose words do not change."""
    head, name = factor.head, factor.labels[level]
    label = label_of(factor.key)
    if head == setting_label(factor.key):
        head = label.text
        if label.is_abstract:
            name = value_words(factor.key, factor.values[level])
    return f"{head}: {name}"


def _end_case(layout: Layout, effect: Effect) -> dict[str, Any]:
    """Return the columns that identify where an effect ends, without the factors over which it is averaged."""
    fixed_levels = {**effect.within, effect.factor: effect.end}.items()
    places = [place for place in layout.cells if all(place[index] == level for index, level in fixed_levels)]
    first_case, *other_cases = [layout.cells[place].columns for place in places]
    common_columns: dict[str, Any] = {}
    for key, value in first_case.items():
        if all(case[key] == value for case in other_cases):
            common_columns[key] = value
    return common_columns
