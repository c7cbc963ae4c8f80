"""Store what an explanation takes from the runs that it explains, so that its own folder suffices to rebuild it."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from analysis.answers.exhibit import LISTS, Exhibit
from analysis.answers.why_exhibit import SwitchedEffects
from analysis.estimation.estimate_table import OWN, EstimateTable
from analysis.estimation.mechanisms import MeasuredEffect, attribute
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import Measure
from analysis.results.study_results import Results
from analysis.results.why_results import WhyResults
from analysis.wording.named_numbers import finite
from environment.support.file_limits import parse_json
from environment.support.plain_values import plain
from experiments.storage.layout import EXPLANATION

type PointsBySwitch = Mapping[str, Sequence[Sequence[int]]]
"""For each switch, the design points of the case before and of the case after: its own, and that of any baseline."""

ESTIMATE_FIELDS = (
    "value",
    "low",
    "high",
    "error",
    "p05",
    "p95",
    "runs",
    "counts_runs",
    "comparisons",
    "event",
)


def attributed(effect: WhyResults, points: PointsBySwitch, results: Results) -> WhyResults:
    """Return an effect with its attribution to the mechanisms, from the `results` of the further runs."""
    measure = effect.effects.measure
    runs = {
        key: [[_runs(results.table, measure, point) for point in case] for case in cases]
        for key, cases in points.items()
    }
    attribution = attribute(measure, runs, effect.effects.is_relative)
    effects = replace(effect.effects, attribution=attribution, runs=results.study.runs)
    return replace(effect, effects=effects, folder=results.folder)


def _runs(table: EstimateTable, measure: Measure, point: int) -> Any:
    return table.recorded(measure.quantity.key, point, "", OWN)[OWN]


def explanation_file(explanation: WhyResults, points: PointsBySwitch) -> bytes:
    """Return the content of ``explanation.json``."""
    effects, exhibit = explanation.effects, explanation.effect_exhibit
    record = {
        "quantity": effects.measure.name,
        "baseline": effects.measure.selection.baseline,
        "is_relative": effects.is_relative,
        "original": [
            {name: finite(plain(getattr(estimate, name))) for name in ESTIMATE_FIELDS}
            for estimate in effects.original
        ],
        "exhibit": {name: getattr(exhibit, name) for name in ("source", *LISTS)},
        "question": explanation.displayed().question,
        "points": points,
    }
    return (json.dumps(record, indent=1) + "\n").encode()


def stored_explanation(results: Results) -> WhyResults | None:
    """Return the explanation that some runs were made for; None unless their folder records one and is complete."""
    stored = results.source
    if EXPLANATION not in stored.entries or EXPLANATION in stored.changed or stored.missing:
        return None
    record = parse_json(stored.read(EXPLANATION), EXPLANATION)
    horizons = frozenset(point.days for point in results.table.points.values())
    measure = Measure.named(record["quantity"], record["baseline"], max(horizons), results.table.own_outcomes)
    original = (
        Estimate(**{name: value for name, value in fields.items() if value is not None})
        for fields in record["original"]
    )
    effect = WhyResults(
        effects=SwitchedEffects(
            replace(measure, horizons=horizons), record["is_relative"], MeasuredEffect(*original)
        ),
        effect_exhibit=Exhibit(question=record["question"], **record["exhibit"]),
        reproduction=results.reproduction(),
        origin=results._origin_note,
    )
    return attributed(effect, record["points"], results)
