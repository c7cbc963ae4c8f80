"""List the numbers in the answer of a comparison, a what-if or a sweep over a grid."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import product
from typing import Any, NamedTuple

from analysis.answers.changes import BEFORE, DIFFERENCE, ChangeResults
from analysis.answers.quantity_results import QuantityResults
from analysis.answers.range_results import RangeResults, main_ranking
from analysis.answers.ranking import Ranking
from analysis.answers.study_answer import LESSER
from analysis.answers.sweep_answer import SweepAnswer
from analysis.answers.threshold_answer import ThresholdAnswer
from analysis.answers.tidy import MAIN
from analysis.answers.why_results import WhyResults, label_of_switch
from analysis.effects.factorial import Effect, Factorial
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import Measure
from analysis.results import Results
from analysis.wording.setting_words import is_share, setting_label
from experiments.settings.labels import label_of
from experiments.settings.plain_names import plain_framework

PERCENT, POINTS = "%", "percentage points"


class Row(NamedTuple):
    """One number of an answer. Its `estimate` is a share if the unit is `PERCENT` or `POINTS`."""

    case: Mapping[str, Any]
    quantity: str
    unit: str
    estimate: Estimate
    compared_with: str = ""
    relative_change: float | None = None

    @classmethod
    def level(cls, case: Mapping[str, Any], measure: Measure, estimate: Estimate) -> Row:
        """Return the row of a quantity as it was asked for."""
        quantity, unit = measure.noun.removeprefix("the "), measure.unit.strip()
        unit = {"": "number", "a year": "per year"}.get(unit, unit)
        return cls(case, quantity, unit, estimate, measure.selection.baseline)

    @classmethod
    def change(cls, case: Mapping[str, Any], measure: Measure, estimate: Estimate, start: str) -> Row:
        """Return the row of a quantity's paired change from the case `start`."""
        unit = POINTS if measure.unit == PERCENT else cls.level(case, measure, estimate).unit
        return cls(case, f"change in {measure.noun}", unit, estimate.monte_carlo, start)


def _levels(factorial: Factorial) -> Iterator[Row]:
    """Yield a quantity at every design point and, if it is a level, in both baselines. A shared one has one row."""
    cells, measure = factorial.layout.cells, factorial.measure
    if not factorial.known:
        return
    for place, estimate in factorial.estimates.items():
        yield Row.level(cells[place].columns, measure, estimate)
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
                yield Row.level(case | {"framework": arm}, measure, estimate)


def _with_compared_levels(factorial: Factorial) -> Iterator[Row]:
    """Yield the `_levels` of a quantity and, if it is a comparison, the levels that it compares."""
    yield from _levels(factorial)
    if factorial.measure.selection.baseline:
        yield from _levels(factorial.selecting(key=factorial.measure.quantity.key, baseline="", arm=""))


def _effects(factorial: Factorial, effects: Iterable[Effect]) -> Iterator[Row]:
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
        row = Row.change(case, measure, effect.change, f"{factor.head}: {factor.labels[effect.start]}")
        if is_amount and effect.change.is_clear and (start := effect.means[effect.start]):
            row = row._replace(relative_change=effect.change.value / start)
        yield row


def _ranges(ranking: RangeResults) -> Iterator[Row]:
    """Yield a quantity at both ends of each of the user's ranges, and the change between them."""
    for effect in ranking.effects:
        low, high = (f"{ranking.label(effect)}: {end}" for end in ranking.ends(effect))
        yield Row.level({"end_of_range": low}, ranking.measure, Estimate(effect.at_low))
        yield Row.level({"end_of_range": high}, ranking.measure, Estimate(effect.at_high))
        yield Row.change({"end_of_range": high}, ranking.measure, effect.change, low)


def quantity_rows(result: QuantityResults) -> Iterator[Row]:
    """Yield the numbers of the answer about any quantity."""
    for factorial in (result.factorial, *result._further):
        yield from _with_compared_levels(factorial)
        yield from _effects(factorial, factorial.listed)
    if result.factorial.measure.is_survival:
        yield from _levels(result._experiment.factorial("war_risk"))
    if result._ranking:
        yield from _ranges(result._ranking)


def study_rows(results: Results) -> Iterator[Row]:
    """Yield the numbers of the answer about survival, a ranking or a threshold."""
    if not results.table.points:
        return
    wording = results.wording
    if isinstance(wording, SweepAnswer) and wording.is_crossed:
        yield from quantity_rows(wording.general)
        return
    factorial = results._experiment().factorial
    if isinstance(wording, ThresholdAnswer):
        unit = PERCENT if is_share(wording.setting) else label_of(wording.setting).unit or "number"
        yield Row({}, f"threshold of {setting_label(wording.setting)}", unit, wording.threshold.estimate)
        yield from _with_compared_levels(factorial(wording.quantity, results.study.baseline))
    survival = factorial("survival")
    yield from _levels(survival)
    if isinstance(wording, Ranking):
        for cell in [*survival.layout.cells.values()][1:]:
            yield Row.change(cell.columns, survival.measure, wording.change(cell.point), wording.label(0))
    elif isinstance(wording, SweepAnswer):
        yield from _effects(survival, wording.general.factorial.listed)
    elif not isinstance(wording, ThresholdAnswer):
        first, *rivals = wording.cases.ranked
        case = next(cell.columns for cell in survival.layout.cells.values() if cell.point == first)
        for rival in rivals:
            yield Row.change(case, survival.measure, wording.cases.lead(first, rival), wording.label(rival))
    for _, key, baseline, _ in wording.columns:
        yield from _levels(factorial(key, baseline if baseline in (UKRAINE_ALONE, MONITORING_ONLY) else ""))
    if wording.shows_violations:
        yield from _levels(factorial("major_attacks"))
        yield from _levels(factorial(LESSER))
    if ranking := main_ranking(wording):
        yield from _ranges(ranking)


def what_if_rows(what_if: ChangeResults) -> Iterator[Row]:
    """Yield the numbers before and after a change, or the effect of each ranked assumption."""
    if what_if._is_single:
        experiment = what_if._experiment()
        for name in MAIN:
            factorial = experiment.factorial(name)
            yield from _levels(factorial)
            for case, _, estimate in what_if.selected(name):
                if case["case"] == DIFFERENCE:
                    yield Row.change(case, factorial.measure, estimate, BEFORE)
    else:
        yield from _levels(what_if.results._experiment().factorial("survival"))
    if not what_if._is_single or len(what_if.results.table.points) == 2:
        yield Row({"case": BEFORE}, what_if._name.removeprefix("the "), POINTS, what_if._before)
        for number in what_if._ranked:
            case, move = {"case": what_if._condition(number)}, what_if._moves[number].monte_carlo
            yield Row(case, f"change in {what_if._name}", POINTS, move, BEFORE)


def why_rows(result: WhyResults) -> Iterator[Row]:
    """Yield both levels, their change and the share of the effect that is removed, for each row of an explanation."""
    measure = result.measure
    for key, (before, after, effect, share) in result.changes.items():
        switch = {"mechanisms": label_of_switch(key)}
        yield Row.level(switch | {"case": "before"}, measure, before)
        yield Row.level(case := switch | {"case": "after"}, measure, after)
        change = Row.change(case, measure, effect, "before")
        yield change._replace(unit=PERCENT) if result.is_relative else change
        if share.is_known:
            yield Row(switch, "share of the effect that is removed", PERCENT, share)
