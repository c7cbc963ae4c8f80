"""Put the yearly rate beside an outcome that is a total per run."""

from __future__ import annotations

from collections.abc import Iterable

import pandas as pd

from analysis.answers.study_facts import StudyFacts
from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import Measure, quantity_of_column
from analysis.wording.labels import ZERO_BASELINE, total_warning
from environment.support.formatting import estimated


def yearly_rate(outcome: str) -> Measure | None:
    """Return the quantity that is an outcome per year in force; None if there is none."""
    quantity = quantity_of_column(outcome)
    return Measure.named(quantity.name) if quantity and quantity.yearly else None


def format_rate(rate: Measure, estimate: Estimate) -> str:
    """Format a yearly rate with its 95% Monte Carlo interval."""
    return estimated(estimate.value, estimate.low, estimate.high, rate.quantity.digits)


def explain_total(facts: StudyFacts, outcome: str) -> str:
    """Return the warning about a total per run, followed by any yearly rate; empty for other outcomes.

    The rate is given at the design points where it is lowest and highest.
    """
    rate = yearly_rate(outcome)
    table = facts.table
    if rate is None:
        return total_warning(outcome)
    points = [candidate for candidate in table.points if rate.estimate(table, candidate).is_known]
    if not points:
        return total_warning(outcome)
    points.sort(key=lambda candidate: rate.estimate(table, candidate).value)
    extreme_points = sorted({points[0], points[-1]})
    return f"{total_warning(outcome)} {_rate_sentence(facts, rate, extreme_points)}"


def outcome_note(facts: StudyFacts, effects: pd.DataFrame) -> str:
    """Return what a reader must know beside the effects on one outcome; empty if there is nothing to add."""
    if effects.empty:
        return ""
    outcome = str(effects["outcome"].iloc[0])
    has_no_estimate = effects["effect"].isna().all()
    # If there are runs but no estimate, the baseline was zero.
    is_undefined = has_no_estimate and effects["runs"].any()
    undefined = f"The outcome has no relative effect, because {ZERO_BASELINE}." if is_undefined else ""
    return f"{undefined} {explain_total(facts, outcome)}".strip()


def _rate_sentence(facts: StudyFacts, rate: Measure, points: Iterable[int]) -> str:
    table = facts.table
    unit = f" {rate.quantity.unit}".rstrip()
    levels = []
    baselines = []
    for point in points:
        place = facts.at(point) if len(table.points) > 1 else f"under {facts.subject(point)}"
        level = format_rate(rate, rate.estimate(table, point))
        levels.append(f"{level}{unit} {place}")
        baseline = table.get(rate.selection.key, point, arm=MONITORING_ONLY)
        baselines.append(format_rate(rate, baseline) if baseline.value else "none")
    baseline_text = " and ".join(dict.fromkeys(baselines))
    return f"Per year in force, {rate.noun} is {' and '.join(levels)}, against {baseline_text} with {MONITORING_ONLY}."
