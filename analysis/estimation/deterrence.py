"""Tabulate the deterrence effects of a table of estimates, and split them into their parts.

The arms are nested. A0 has monitoring only. In A1, Russia weighs the response when an opportunity arises, and in A2
also when it reviews a violation. A3 is the full framework. The falls from each arm to the next are general deterrence,
immediate deterrence and denial, which add up to the effect. They use the replications that are complete in all four.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.estimation.arms import blocks_of, common_replications
from analysis.estimation.estimate_table import MONITORING_ONLY, EstimateTable
from analysis.estimation.estimates import (
    CONFIDENCE,
    FEW,
    NOTHING,
    Blocks,
    Estimate,
    Floats,
    Paired,
)
from analysis.estimation.outcome_estimates import OutcomeEstimates, improvement_sign, outcome_of_column
from analysis.estimation.paired_runs import arms_by_point
from analysis.estimation.point_columns import joined, place_cells
from environment.errors import BadInput, nearest
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.designs.study import NESTED
from experiments.running.progress import if_long

if TYPE_CHECKING:
    from analysis.estimation.arms import Runs

COLUMNS = (
    "framework",
    "parameter",
    "value",
    "outcome",
    "effect",
    "low",
    "high",
    "runs",
    "general",
    "immediate",
    "denial",
    "direct_war_risk",
    "direct_war_low",
    "direct_war_high",
)
PARTS = ("general", "immediate", "denial")
"""The parts of the effect: general deterrence, immediate deterrence and denial."""
DIRECT_WAR = "direct_war"


def effect_part(
    upper: Floats,
    lower: Floats,
    control: Floats,
    few: int = 0,
    confidence: float = CONFIDENCE,
    blocks: Blocks = None,
) -> Estimate:
    """Estimate a part of the effect, (mean(upper) - mean(lower)) / mean(control), from paired runs.

    Parameters
    ----------
    upper, lower
        Outcomes of the same replications in two neighbouring arms.
    control
        Their outcomes with monitoring only.
    few
        The number of effective pairs below which there is no interval.
    """
    if len(control) and bool(np.array_equal(upper, lower)):
        return Estimate(0.0, 0.0, 0.0, 0.0)
    return Paired.ratio(upper - lower, control).as_difference().by_block(blocks).to_estimate(confidence, few)


def effect_rows(runs: pd.DataFrame, parameters: Sequence[str], outcomes: Sequence[str]) -> pd.DataFrame:
    """Return `effects_in` for runs that have no table of estimates yet."""
    return effects_in(EstimateTable(runs, parameters), runs, outcomes)


def effects_in(table: EstimateTable, runs: pd.DataFrame, outcomes: Sequence[str]) -> pd.DataFrame:
    """Return the effects in a table of estimates, with one row per outcome and design point.

    Parameters
    ----------
    runs
        The runs of the table, including any nested arms.
    outcomes
        Columns of the runs, the primary one first. An effect above 0 is a fall.

    Returns
    -------
    DataFrame
        A column for each swept parameter (`analysis.estimation.point_columns.place_cells`), and ``point``; ``effect``
        with ``low``, ``high`` and its standard ``error``; its parts with their intervals (``general_low`` ...); risks
        of direct war (``war``, ``war_before``) and mean days in force (``days``, ``days_before``) under the framework
        and monitoring only; and the differences ``direct_war_risk`` and ``days_gained`` with their intervals.

    Raises
    ------
    BadInput
        For an outcome that no run has.
    """
    for number, outcome in enumerate(outcomes):
        if outcome not in runs.columns or not _is_numeric(runs[outcome]):
            allowed = [str(name) for name in runs.select_dtypes("number").columns]
            suggestion = nearest(outcome, allowed)
            raise BadInput(
                f"outcomes.{number}", outcome, ", ".join(allowed), where="study", nearest=suggestion
            )
    return effects_on(
        {outcome: OutcomeEstimates(table, outcome_of_column(outcome)) for outcome in outcomes}, runs
    )


def effects_on(outcomes: Mapping[str, OutcomeEstimates], runs: pd.DataFrame) -> pd.DataFrame:
    """Return the table of `effects_in` for the estimates of any outcomes, which are given by their names."""
    table = next(iter(outcomes.values())).table
    nested = [arm for arm in NESTED if arm in set(runs["arm"])]
    arms = arms_by_point(runs, nested)
    design = runs.drop_duplicates("point").set_index("point")
    days = OutcomeEstimates(table, "days_survived")
    shared_columns = {point: _time_and_risk(days, point) for point in arms}
    rows = []
    for outcome, estimates in outcomes.items():
        for point in if_long(arms, f"estimating effects on {outcome}", "point"):
            settings = {key: design.at[point, key] for key in table.parameters}
            row = {
                "framework": str(design.at[point, "framework"]),
                **place_cells(settings),
                "outcome": outcome,
            }
            row |= _effect_columns(estimates, point, arms[point])
            rows.append(row | shared_columns[point] | {"point": point})
    return pd.DataFrame(rows)


def _is_numeric(column: pd.Series) -> bool:
    """Return whether a column holds no text. An empty column, left when every run fails, counts as numeric."""
    return pd.api.types.infer_dtype(column) not in ("string", "categorical")


def has_parts(table: pd.DataFrame) -> bool:
    """Return whether a table of effects is split into general deterrence, immediate deterrence and denial."""
    return bool(table[list(PARTS)].notna().any(axis=None))


def as_improvements(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table of effects with signs changed so that a positive effect is always an improvement.

    `effect_rows` gives relative falls, in which a cease-fire that lasts longer has a negative effect.
    """
    flipped = table.copy()
    higher_is_better = table["outcome"].map(improvement_sign) < 0
    for name in ("effect", *PARTS):
        prefix = "" if name == "effect" else f"{name}_"
        low, high = f"{prefix}low", f"{prefix}high"
        if name in table:
            flipped.loc[higher_is_better, name] = -table.loc[higher_is_better, name]
        if low in table:
            flipped.loc[higher_is_better, low] = -table.loc[higher_is_better, high]
            flipped.loc[higher_is_better, high] = -table.loc[higher_is_better, low]
    return flipped


def effect_file(table: pd.DataFrame) -> pd.DataFrame:
    """Select the leading columns of a table of effects."""
    return joined(table)[list(COLUMNS)]


def _effect_columns(estimates: OutcomeEstimates, point: int, arms: Mapping[str, Runs]) -> dict[str, Any]:
    """Return the columns of an effect and of its parts."""
    effect = estimates.effect(point)
    paired, _ = common_replications([arms[FULL], arms[OBSERVE_ONLY]])
    row = {"effect": effect.value, "low": effect.low, "high": effect.high}
    row |= {"runs": len(paired["replication"]), "error": effect.error}
    parts = dict.fromkeys(PARTS, NOTHING)
    is_divisible = not (estimates.measure.needs_baselines or estimates.is_replayed)
    if effect.is_known and is_divisible and all(arm in arms for arm in NESTED):
        framework, _ = estimates.arms(point)
        nested_runs = common_replications([arms[arm] for arm in (OBSERVE_ONLY, *NESTED)])
        levels = [estimates.by_run(replace(framework, runs=runs)) for runs in nested_runs]
        blocks = blocks_of(nested_runs[0])
        for part, (upper, lower) in zip(PARTS, pairwise(levels), strict=True):
            parts[part] = effect_part(upper, lower, control=levels[0], few=FEW, blocks=blocks)
    for part, estimate in parts.items():
        row |= estimate.columns(part)
    return row


def _time_and_risk(days: OutcomeEstimates, point: int) -> dict[str, float]:
    """Return the columns on the days in force and the risk of direct war, which all outcomes share."""
    risk = days.added_war_risk(point)
    gain = days.difference(point)
    return {
        "war": days.war_risk(point).value,
        "war_before": days.war_risk(point, MONITORING_ONLY).value,
        "days": days.level(point).value,
        "days_before": days.level(point, MONITORING_ONLY).value,
        "direct_war_risk": risk.value,
        "direct_war_low": risk.low,
        "direct_war_high": risk.high,
        "days_gained": gain.value,
        "days_low": gain.low,
        "days_high": gain.high,
    }
