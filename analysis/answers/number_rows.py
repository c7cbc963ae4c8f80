"""List the numbers behind an answer, as ``answer.csv`` has them. The study decides the rows, never its results."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from analysis.estimation.arms import YEAR
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.factorial import Effect, Factorial
from analysis.estimation.quantities import ONE_YEAR_SURVIVAL, RELATIVE_QUANTITIES, SURVIVAL_TO_HORIZON
from analysis.estimation.quantity_names import name_of
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import BASELINES, Measure, vocabulary
from experiments.settings.plain_names import plain_framework

PERCENT = "%"
POINTS = "percentage points"
_EXPORTED_UNITS = {"": "number", "a year": "per year"}
"""The units that a table words differently from a sentence."""


type Case = Mapping[str, Any]


class NumberRow(NamedTuple):
    """One number of an answer. Its `estimate` is a share if the unit is `PERCENT` or `POINTS`.

    A report names the number after the last three fields, which hold no wording.

    Attributes
    ----------
    key
        The documented name of the quantity; see `quantity_key`.
    at
        The values that identify the case, if the columns of `case` are words.
    versus
        For a difference, the values that identify the case from which it starts.
    """

    case: Case
    quantity: str
    unit: str
    estimate: Estimate
    compared_with: str = ""
    relative_change: float | None = None
    is_change: bool = False
    key: str = ""
    at: Case | None = None
    versus: Case | None = None

    @classmethod
    def level(cls, case: Case, measure: Measure, estimate: Estimate) -> NumberRow:
        """Return the row of a quantity as it was asked for."""
        unit = measure.unit.strip()
        return cls(
            case=case,
            quantity=measure.noun.removeprefix("the "),
            unit=_EXPORTED_UNITS.get(unit, unit),
            estimate=estimate,
            compared_with=measure.selection.baseline,
            key=quantity_key(measure),
        )

    @classmethod
    def change(
        cls, case: Case, measure: Measure, estimate: Estimate, start: str, versus: Case | None = None
    ) -> NumberRow:
        """Return the row of a quantity's paired change from the case `versus`, which is called `start`."""
        unit = POINTS if measure.unit == PERCENT else cls.level(case, measure, estimate).unit
        shown = replace(estimate.monte_carlo, p05=estimate.p05, p95=estimate.p95)
        return cls(
            case=case,
            quantity=f"change in {measure.noun}",
            unit=unit,
            estimate=shown,
            compared_with=start,
            is_change=True,
            key=quantity_key(measure),
            versus=versus,
        )

    @classmethod
    def gap(cls, case: Case, measure: Measure, estimate: Estimate, start: str, versus: Case) -> NumberRow:
        """Return the row of a quantity's difference from `start`, the reference row of an exhibit."""
        row = cls.change(case, measure, estimate, start, versus)
        return row._replace(quantity=f"{measure.noun.removeprefix('the ')} minus the reference")


def quantity_key(measure: Measure) -> str:
    """Return the one name of a quantity, however it was asked for, such as ``major_attacks_vs_ukraine_alone``."""
    key, baseline, arm = measure.selection
    lasts_to_horizon = key == SURVIVAL_TO_HORIZON or (
        key == ONE_YEAR_SURVIVAL and max(measure.horizons) <= YEAR
    )
    if lasts_to_horizon and baseline in BASELINES and not arm:
        return "contribution" if baseline == UKRAINE_ALONE else name_of("gain")
    words = ["survival" if lasts_to_horizon else name_of(key), arm]
    if baseline and baseline != (vocabulary()[key].baseline if key in RELATIVE_QUANTITIES else ""):
        words += ["vs", baseline]
    return "_".join(filter(None, words)).lower().replace(" ", "_")


def level_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield a quantity at every design point and, if it is a level, in both baselines.

    If all points share a baseline, its rows are identical and name no factors.
    """
    cells = factorial.layout.exported_cells
    measure = factorial.measure
    if not factorial.known:
        return
    for place, cell in cells.items():
        yield NumberRow.level(cell.columns, measure, factorial.estimates[place])
    if measure.selection.baseline or measure.selection.arm:
        return
    frameworks = {cell.columns["framework"] for cell in cells.values()}
    for arm in (UKRAINE_ALONE, MONITORING_ONLY):
        estimates = factorial.selecting(arm=arm).estimates
        is_shared = factorial.shares_baseline(arm)
        for place, cell in cells.items():
            estimate = estimates[place]
            case = {} if is_shared else dict(cell.columns)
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
        start, end = (_case_at(factorial, effect, level) for level in (effect.start, effect.end))
        factor = layout.factors[effect.factor]
        start_label = f"{factor.head}: {factor.labels[effect.start]}"
        row = NumberRow.change(end, measure, effect.change, start_label, start)
        if is_nonnegative_amount and effect.change.is_clear:
            start_mean = effect.means[effect.start]
            if start_mean:
                row = row._replace(relative_change=effect.change.value / start_mean)
        yield row


def change_rows(factorial: Factorial, by_case: bool = False) -> Iterator[NumberRow]:
    """Yield a quantity's changes from the reference of each factor or, without factors, from each baseline."""
    selection = factorial.measure.selection
    if factorial.layout.factors:
        yield from effect_rows(factorial, factorial.from_references(by_case))
    elif not (selection.baseline or selection.arm):
        for arm in BASELINES:
            yield from level_rows(factorial.selecting(baseline=arm))


def ukraine_alone_rows(factorial: Factorial) -> Iterator[NumberRow]:
    """Yield the changes in a quantity with Ukraine alone, if the design points have their own runs of that baseline."""
    if not (factorial.measure.selection.arm or factorial.shares_baseline(UKRAINE_ALONE)):
        key = factorial.measure.quantity.key
        yield from change_rows(factorial.selecting(key=key, baseline="", arm=UKRAINE_ALONE))


def _case_at(factorial: Factorial, effect: Effect, level: int) -> dict[str, Any]:
    """Return the columns that identify one end of an effect, without the factors over which it is averaged."""
    places = factorial.places_at({**effect.within, effect.factor: level})
    first_case, *other_cases = [factorial.layout.cells[place].columns for place in places]
    common_columns: dict[str, Any] = {}
    for key, value in first_case.items():
        if all(case[key] == value for case in other_cases):
            common_columns[key] = value
    return common_columns
