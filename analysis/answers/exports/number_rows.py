"""List the numbers behind an answer, as ``answer.csv`` has them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import product
from typing import Any, NamedTuple

from analysis.effects.factorial import Effect, Factorial
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import Measure
from experiments.settings.plain_names import plain_framework

PERCENT, POINTS = "%", "percentage points"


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
        quantity, unit = replace(measure, as_stored=True).noun.removeprefix("the "), measure.unit.strip()
        unit = {"": "number", "a year": "per year"}.get(unit, unit)
        return cls(case, quantity, unit, estimate, measure.selection.baseline)

    @classmethod
    def change(cls, case: Mapping[str, Any], measure: Measure, estimate: Estimate, start: str) -> NumberRow:
        """Return the row of a quantity's paired change from the case `start`."""
        unit = POINTS if measure.unit == PERCENT else cls.level(case, measure, estimate).unit
        quantity = f"change in {replace(measure, as_stored=True).noun}"
        return cls(case, quantity, unit, estimate.monte_carlo, start, is_change=True)


def level_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield a quantity at every design point and, if it is a level, in both baselines. A shared one has one row."""
    factorial = factorial.as_stored
    cells, measure = factorial.layout.cells, factorial.measure
    if not factorial.known:
        return
    for place, estimate in factorial.estimates.items():
        yield NumberRow.level(cells[place].columns, measure, estimate)
    if measure.selection.baseline or measure.selection.arm:
        return
    has_rivals = len({cell.columns["framework"] for cell in cells.values()}) > 1
    for arm in (UKRAINE_ALONE, MONITORING_ONLY):
        estimates = factorial.selecting(arm=arm).estimates
        is_shared = len({*estimates.values()}) == 1
        for place, estimate in estimates.items():
            case = {} if is_shared else {**cells[place].columns}
            if has_rivals and not is_shared:
                case["baseline_of"] = plain_framework(case["framework"])
            if estimate.is_known:
                yield NumberRow.level(case | {"framework": arm}, measure, estimate)


def compared_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield the `level_rows` of a quantity and, if it is a comparison, the levels that it compares."""
    yield from level_rows(factorial)
    if factorial.measure.selection.baseline:
        yield from level_rows(factorial.selecting(key=factorial.measure.quantity.key, baseline="", arm=""))


def effect_rows(factorial: Factorial, effects: Iterable[Effect]) -> Iterator[NumberRow]:
    """Yield some effects. A factor over which one is averaged has no value in its row."""
    measure, layout = factorial.measure, factorial.layout
    is_amount = measure.kind == "amount" and measure.bounds[0] >= 0
    for effect in effects:
        factor, levels = layout.factors[effect.factor], {**effect.within, effect.factor: effect.end}
        places = product(
            *([levels[k]] if k in levels else each.levels for k, each in enumerate(layout.factors))
        )
        first, *others = (layout.cells[place].columns for place in places if place in layout.cells)
        case = {key: value for key, value in first.items() if all(each[key] == value for each in others)}
        row = NumberRow.change(case, measure, effect.change, f"{factor.head}: {factor.labels[effect.start]}")
        if is_amount and effect.change.is_clear and (start := effect.means[effect.start]):
            row = row._replace(relative_change=effect.change.value / start)
        yield row
