"""Describe in sentences the parameter values at which outcomes reach a target."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

from analysis.estimation.outcome_estimates import improvement_sign
from analysis.estimation.quantities import COMMITMENTS_KEPT
from analysis.estimation.reach import EVERYWHERE, NO_BASELINE, NOWHERE, TOO_FEW
from analysis.estimation.reported import ENDS
from analysis.wording.labels import RELIABILITY
from analysis.wording.phrases import capital
from analysis.wording.setting_words import is_share, setting_name, tick_words
from environment.support.formatting import estimated, format_points
from experiments.settings.labels import label_of

HALF = 0.5


def reach_sentence(subjects: Mapping[str, str], row: Mapping[Any, Any]) -> str:
    """Return a sentence on one row of `analysis.estimation.reach.reach_table`. `subjects` names the outcomes."""
    parameter = str(row["parameter"])
    name = subjects[row["outcome"]]
    change = "rise" if improvement_sign(row["outcome"]) < 0 else "fall"
    verb = f"{change}s"
    subject = capital(name)
    by_target = describe_target(float(row["target"]))
    claim = f"{subject} {verb} {by_target}"
    context = f" ({row['at']})" if row["at"] else ""
    status = row["status"]
    if status == NO_BASELINE:
        return f"{subject} cannot {change} {by_target}{context}: these runs have none with monitoring only."
    if status == TOO_FEW:
        return (
            f"These runs are too few to say at which value of {setting_name(parameter)} "
            f"{name} {verb} {by_target}{context}."
        )
    if status == EVERYWHERE:
        tested = f"{_format_value(parameter, row['first'])} to {_format_value(parameter, row['last'])}"
        tested += _unit(parameter)
        return f"{claim} or more at every tested value of {setting_name(parameter)}, {tested}{context}."
    if status == NOWHERE:
        end = row["last"] if row["rising"] else row["first"]
        end_words = _format_value(parameter, end) + _unit(parameter)
        return (
            f"{subject} does not {change} {by_target} within the range tested: the {change} at its end, "
            f"where {setting_name(parameter)} is {end_words}, is {_best_improvement(row)}{context}."
        )
    return f"{claim} once {_threshold_clause(parameter, row)}{context}."


def _threshold_clause(parameter: str, row: Mapping[Any, Any]) -> str:
    """Return the condition under which the target is reached, as a clause that fits after "once"."""
    bound = "at least" if row["rising"] else "at most"
    value = _format_value(parameter, row["value"])
    low = _format_limit(parameter, row["low"], row)
    high = _format_limit(parameter, row["high"], row)
    setting = f"{value} [{low}, {high}]{_unit(parameter)}"
    kept, kept_low, kept_high = (100 * row.get(COMMITMENTS_KEPT + suffix, math.nan) for suffix in ENDS)
    if parameter == RELIABILITY and not math.isnan(kept):
        has_interval = not math.isnan(kept_low + kept_high)
        interval = f" [{kept_low:.0f}, {kept_high:.0f}]" if has_interval else ""
        return f"partners keep {bound} {kept:.0f} of 100 commitments{interval}, at a reliability of {setting}"
    return f"{setting_name(parameter)} is {bound} {setting}"


def describe_target(target: float) -> str:
    """Format a target share as ``by half`` or ``by 30%``."""
    return "by half" if math.isclose(target, HALF) else f"by {100 * target:g}%"


def _format_value(parameter: str, value: float) -> str:
    digits = 2 if is_share(parameter) else 3
    return tick_words(parameter, value, digits)


def _format_limit(parameter: str, value: float, row: Mapping[Any, Any]) -> str:
    """Format a confidence limit, as "below" or "above" the tested range if it lies outside."""
    if math.isfinite(value):
        return _format_value(parameter, value)
    if value < 0:
        return f"below {_format_value(parameter, row['first'])}"
    return f"above {_format_value(parameter, row['last'])}"


def _unit(parameter: str) -> str:
    unit = label_of(parameter).unit.removeprefix("%").strip()
    return f" {unit}" if unit else ""


def _best_improvement(row: Mapping[Any, Any]) -> str:
    """Format the improvement at the end of the range. Only a fall is limited to 100%."""
    high = row["best_high"] if improvement_sign(row["outcome"]) < 0 else min(row["best_high"], 1.0)
    return estimated(row["best"], row["best_low"], high, 0, style=format_points, unit="%")
