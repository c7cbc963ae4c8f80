"""Describe in sentences the parameter values at which outcomes reach a target."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

import pandas as pd

from analysis.effects.reach import ATTACKS, EVERYWHERE, NO_BASELINE, NOWHERE, TOO_FEW
from analysis.estimation.quantities import COMMITMENTS_KEPT, ENDS
from analysis.wording.labels import RELIABILITY, describe_incentive, improvement_sign, outcome_subject
from analysis.wording.phrases import capital
from analysis.wording.setting_words import is_share, setting_name, tick_words
from environment.support.formatting import estimated, format_points
from experiments.settings.labels import label_of

HALF = 0.5
NAMES = {
    ATTACKS: "major attacks a year",
    "violence": "violence summed to the horizon",
    "days_survived": "days survived",
}
PLURAL = ("major attacks", "days", "violations", "deadlines")
"""Prefixes of the outcome names that take a plural verb."""


def reach_sentence(row: Mapping[Any, Any]) -> str:
    """Return a sentence that describes one row of `analysis.effects.reach.reach_table`."""
    outcome, parameter = str(row["outcome"]), str(row["parameter"])
    name = NAMES.get(outcome, outcome_subject(outcome))
    many = name.startswith(PLURAL)
    change = "rise" if outcome != ATTACKS and improvement_sign(outcome) < 0 else "fall"
    changes = change if many else f"{change}s"
    subject, by = capital(name), describe_target(float(row["target"]))
    at = f" ({row['at']})" if row["at"] else ""
    status = row["status"]
    if status == NO_BASELINE:
        return f"{subject} cannot {change} {by}{at}: these runs have none with monitoring only."
    if status == TOO_FEW:
        return f"These runs are too few to say at which value of {setting_name(parameter)} {name} {changes} {by}{at}."
    if status == EVERYWHERE:
        tested = f"{_value(parameter, row['first'])} to {_value(parameter, row['last'])}"
        tested += _unit(parameter)
        return f"{subject} {changes} {by} or more at every tested value of {setting_name(parameter)}, {tested}{at}."
    if status == NOWHERE:
        end = row["last"] if row["rising"] else row["first"]
        return (
            f"{subject} {'do' if many else 'does'} not {change} {by} within the range tested: the {change} at its end, "
            f"{_place(parameter, end)}, is {_best(row)}{at}."
        )
    bound = "at least" if row["rising"] else "at most"
    value = _value(parameter, row["value"])
    span = f"[{_end(parameter, row['low'], row)}, {_end(parameter, row['high'], row)}]"
    setting = f"{value} {span}{_unit(parameter)}"
    kept, *ends = (100 * row.get(COMMITMENTS_KEPT + end, math.nan) for end in ENDS)
    if parameter == RELIABILITY and not math.isnan(kept):
        known = "" if math.isnan(sum(ends)) else f" [{ends[0]:.0f}, {ends[1]:.0f}]"
        once = f"partners keep {bound} {kept:.0f} of 100 commitments{known}"
        return f"{subject} {changes} {by} once {once}, at a reliability of {setting}{at}."
    return f"{subject} {changes} {by} once {setting_name(parameter)} is {bound} {setting}{at}."


def describe_target(target: float) -> str:
    """Format a target share as ``by half`` or ``by 30%``."""
    return "by half" if math.isclose(target, HALF) else f"by {100 * target:g}%"


def reach_lines(table: pd.DataFrame, drawn: bool = False) -> list[str]:
    """Return each row as a line, with its incentive to attack; `drawn` if the main arm's is calibrated."""
    rows = table.to_dict("records")
    return [f"- {describe_incentive(row['violator'], drawn)}: {reach_sentence(row)}" for row in rows]


def _value(parameter: str, value: float) -> str:
    return tick_words(parameter, value, 2 if is_share(parameter) else 3)


def _place(parameter: str, value: float) -> str:
    return f"where {setting_name(parameter)} is {_value(parameter, value)}{_unit(parameter)}"


def _end(parameter: str, value: float, row: Mapping[Any, Any]) -> str:
    """Format a confidence limit, as "below" or "above" the tested range if it lies outside."""
    if math.isfinite(value):
        return _value(parameter, value)
    return (
        f"below {_value(parameter, row['first'])}" if value < 0 else f"above {_value(parameter, row['last'])}"
    )


def _unit(parameter: str) -> str:
    unit = label_of(parameter).unit.removeprefix("%").strip()
    return f" {unit}" if unit else ""


def _best(row: Mapping[Any, Any]) -> str:
    return estimated(
        row["best"], row["best_low"], min(row["best_high"], 1.0), 0, style=format_points, unit="%"
    )
