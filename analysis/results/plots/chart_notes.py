"""How to read the chart of one quantity. Its other notes are those of the exhibit (`figure_notes`)."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

from analysis.answers.exhibit_notes import WIDENED
from analysis.charts.factor_chart import FactorChart
from analysis.estimation.factorial import Place
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import describe_horizon
from analysis.results.plots.quantity_chart import ChartKind
from analysis.results.quantity_subject import QuantitySubject
from analysis.wording.notes import WHY_WITHHELD
from analysis.wording.phrases import OVER_SETS, capital, monte_carlo


def notes_below_chart(subject: QuantitySubject, key: Sequence[str]) -> list[str]:
    """Return the definitions, followed by a key such as the `chart_notes`."""
    facts = subject.facts
    return [subject.measure.quantity.definition, *facts.unit_definitions, *facts.framework_definitions, *key]


def chart_notes(subject: QuantitySubject, chart: FactorChart, kind: ChartKind) -> list[str]:
    """Return the key to the intervals, and the runs."""
    if kind == "heatmap":
        return [_heat_map_key(subject, chart), runs_note(subject)]
    if chart.omits_intervals:
        key = _example_interval(chart)
    else:
        marks = "Shading" if chart.has_band else "Coloured bars"
        key = interval_key(subject, chart.estimates, marks, chart.over_sets)
    return [key, runs_note(subject), *chart.notes()]


def caption_notes(subject: QuantitySubject) -> list[str]:
    """Return the notes for which a caption has room, but a chart has not."""
    factorial = subject.factorial
    notes: list[str] = []
    if any(effect.change.comparisons > 1 for effect in factorial.in_own_units.listed):
        notes.append(WIDENED)
    if any(level.is_withheld for level in factorial.estimates.values()):
        notes.append(WHY_WITHHELD)
    return notes


def interval_key(
    subject: QuantitySubject, levels: Mapping[Place, Estimate], marks: str, over_sets: bool
) -> str:
    """Return what the `marks` of the intervals of some levels, such as "Shading", mean."""
    if over_sets:
        sets = "parameter sets and the given ranges" if subject.facts.ranges else "parameter sets"
        return f"{marks}: {OVER_SETS}s over {sets}."
    estimates = levels.values()
    if all(math.isnan(estimate.low) for estimate in estimates):
        return "There are too few runs for intervals."
    return f"{marks}: {monte_carlo(*estimates)}s (simulation error only)."


def _heat_map_key(subject: QuantitySubject, chart: FactorChart) -> str:
    from analysis.charts.heat_map import has_numbers  # printing needs no Matplotlib

    if has_numbers(chart):
        return interval_key(subject, chart.estimates, "Small numbers", chart.over_sets)
    return "The table has the intervals."


def _example_interval(chart: FactorChart) -> str:
    """Return a sentence on the interval of the highest level at the end of the axis, for a chart without any."""
    axis_index = chart.order[0]
    estimates = chart.estimates
    places_with_intervals = [place for place, estimate in estimates.items() if estimate.p05 < estimate.p95]
    last_place = max(places_with_intervals, key=lambda place: (place[axis_index], estimates[place].value))
    example = estimates[last_place]
    value, low, high = map(chart.describe, (example.value, example.p05, example.p95))
    return f"Levels are uncertain: {value} could be {low} to {high} ({OVER_SETS} over parameter sets)."


def runs_note(subject: QuantitySubject) -> str:
    """Return a sentence on the cases and the number of runs, and on their basis unless they are calibrated."""
    facts = subject.facts
    basis = "" if facts.calibrated else facts.basis_words
    parts = [part for part in (subject.scope, facts.size, basis) if part]
    horizons = subject.measure.horizons
    if len(horizons) > 1 and not subject.measure.is_survival:
        parts.append(
            f"horizons from {describe_horizon([min(horizons)])} to {describe_horizon([max(horizons)])}"
        )
    return f"{capital(', '.join(parts))}."
