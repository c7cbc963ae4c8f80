"""Estimate deterrence effects, their parts and the added risk of direct war from stored runs.

Outcomes are adjusted for variance reduction (`analysis.estimation.residuals`). All estimates are paired: a replication
counts only if it is complete in every arm of its design point.

The arms are nested. A0 has monitoring only. In A1, Russia weighs the response when an opportunity arises, and in A2
also when it reviews a violation. A3 is the full framework. The falls from each arm to the next are general deterrence,
immediate deterrence and denial, which add up to the effect.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd
from scipy import special

from analysis.estimation.arms import blocks_of, common_replications
from analysis.estimation.estimates import (
    CONFIDENCE,
    FEW,
    NO_CLUSTERED_INTERVAL,
    NO_INTERVAL,
    NOTHING,
    Blocks,
    Estimate,
    Floats,
    Paired,
    block_sums,
    clustered_estimate,
    rare_event_interval,
)
from analysis.estimation.paired_runs import arms_by_point, effect_on
from analysis.estimation.residuals import MOST_PER_EXCHANGE, WarRisk, adjusted_outcome, war_risk
from analysis.formats.point_columns import joined, place_cells
from analysis.formats.table_files import csv_text
from analysis.wording.labels import improvement_sign
from environment.errors import BadInput, nearest
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.designs.study import NESTED
from experiments.running.progress import if_long

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from analysis.estimation.arms import Runs
    from experiments.designs.study import Study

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
    return Paired.ratio(upper - lower, control).by_block(blocks).to_estimate(confidence, few)


def added_risk(
    treated: NDArray[np.bool_],
    control: NDArray[np.bool_],
    confidence: float = CONFIDENCE,
    blocks: Blocks = None,
) -> Estimate:
    """Estimate the paired difference between two proportions, with the adjusted Wald interval.

    One run is added to each of the two discordant cells, as Bonett and Price advise (2012, Journal of Educational and
    Behavioral Statistics 37: 479-488), so the interval keeps its coverage with few or no events. With blocks, it is
    widened by the design effect.

    Parameters
    ----------
    treated, control
        Whether the event occurred in each replication, under the framework and with monitoring only.
    """
    size = len(control)
    if not size:
        return NOTHING
    only_treated = int(np.count_nonzero(treated & ~control))
    only_control = int(np.count_nonzero(control & ~treated))
    treated_share = (only_treated + 1) / (size + 2)
    control_share = (only_control + 1) / (size + 2)
    centre = treated_share - control_share
    error = math.sqrt((treated_share + control_share - centre**2) / (size + 2))
    pairs = Paired.mean(treated.astype(float) - control)
    units = pairs.by_block(blocks)
    widening = max(1.0, float(units.error / pairs.error)) if pairs.error > 0 else 1.0
    half_width = float(special.ndtri(0.5 + confidence / 2)) * error * widening
    difference = (only_treated - only_control) / size
    low = max(-1.0, centre - half_width)
    high = min(1.0, centre + half_width)
    return clustered_estimate(Estimate(difference, low, high, error), units)


def added_war_risk(
    treated: WarRisk, control: WarRisk, confidence: float = CONFIDENCE, blocks: Blocks = None
) -> Estimate:
    """Estimate the risk of direct war under a framework minus that under its baseline, from paired runs.

    For summed probabilities this is a difference of means with a skewness-corrected t interval. With fewer than `FEW`
    effective pairs, a rare-event interval is used if one arm has no risk at all, and otherwise there is no interval.
    For 0/1 indicators of war, it is `added_risk`.
    """
    treated_risks = treated.values
    control_risks = control.values
    if not treated.chances:
        return added_risk(treated_risks > 0, control_risks > 0, confidence, blocks)
    if len(treated_risks) < 2:
        return NOTHING
    if np.array_equal(treated_risks, control_risks) and treated_risks.any():
        return Estimate(0.0, 0.0, 0.0, 0.0)
    units = Paired.mean(treated_risks - control_risks).by_block(blocks)
    difference = units.to_estimate(confidence)
    has_riskless_arm = not control_risks.any() or not treated_risks.any()
    lacks_interval = math.isnan(difference.low) or difference.error == 0
    if lacks_interval or (has_riskless_arm and units.deciding < FEW):
        low = high = math.nan
        if has_riskless_arm and not units.too_few_blocks:
            block_risks = block_sums(treated_risks + control_risks, blocks)
            ends = rare_event_interval(block_risks, MOST_PER_EXCHANGE, confidence)
            low, high = (end / len(treated_risks) for end in ends)
        if control_risks.any():  # the risk is the baseline's, so the framework lowers it
            low, high = -high, -low
        difference = replace(difference, low=low, high=high)
    return difference.within(-1.0, 1.0)


def mean_difference(
    treated: Floats, control: Floats, few: int = 0, confidence: float = CONFIDENCE, blocks: Blocks = None
) -> Estimate:
    """Estimate the paired difference of two means, with a skewness-corrected t interval."""
    if len(control) < 2:
        return NOTHING
    return Paired.mean(treated - control).by_block(blocks).to_estimate(confidence, few)


def effect_rows(runs: pd.DataFrame, parameters: Sequence[str], outcomes: Sequence[str]) -> pd.DataFrame:
    """Estimate the effect at every design point, and return one row per outcome and point.

    Parameters
    ----------
    runs
        Runs as `experiments.storage.store.load` gives them.
    parameters
        The parameters varied; each has a column (`analysis.formats.point_columns.place_cells`).
    outcomes
        The primary one first. An effect above 0 is a fall.

    Returns
    -------
    DataFrame
        What `effect_file` takes, and also: `point`; intervals of the parts of the effect (``general_low`` ...);
        `error` (Monte Carlo standard error of the effect); risks of direct war (`war`, `war_before`) and restricted
        mean survival in days (`days`, `days_before`) under the framework and monitoring only; `days_gained` with
        its interval. An estimate with fewer than `FEW` effective pairs has no interval.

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
    nested = [arm for arm in NESTED if arm in set(runs["arm"])]
    paired_arms = {}
    for point, arms in arms_by_point(runs, nested).items():
        paired_runs = common_replications(list(arms.values()))
        paired_arms[point] = dict(zip(arms, paired_runs, strict=True))
    design = runs.drop_duplicates("point").set_index("point")
    labels = {}
    for point in paired_arms:
        framework = str(design.at[point, "framework"])
        settings = {key: design.at[point, key] for key in parameters}
        labels[point] = {"framework": framework, **place_cells(settings)}
    rows = []
    for outcome in outcomes:
        for point, arms in if_long(paired_arms.items(), f"estimating effects on {outcome}", "point"):
            rows.append({**labels[point], "outcome": outcome, **_effect_row(arms, outcome), "point": point})
    return pd.DataFrame(rows)


def _is_numeric(column: pd.Series) -> bool:
    """Return whether a column holds no text. An empty column, left when every run fails, counts as numeric."""
    return pd.api.types.infer_dtype(column) not in ("string", "categorical")


def missing_interval_note(table: pd.DataFrame, calibrated: bool = False) -> str:
    """Return a note for the reader if some effect in the table has no interval; otherwise an empty string."""
    note = NO_CLUSTERED_INTERVAL if calibrated else NO_INTERVAL
    return note if (table["effect"].notna() & table["low"].isna()).any() else ""


def has_parts(table: pd.DataFrame) -> bool:
    """Return whether a table of effects is split into general deterrence, immediate deterrence and denial."""
    return bool(table[list(PARTS)].notna().any(axis=None))


def as_improvements(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table of effects with signs changed so that a positive effect is always an improvement.

    `effect.csv` keeps relative falls, in which a cease-fire that lasts longer has a negative effect.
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
    """Select the leading columns of effect.csv from a table of effects."""
    return joined(table)[list(COLUMNS)]


def effect_csv(table: pd.DataFrame) -> str:
    """Return a table of effects as the CSV text of effect.csv."""
    return csv_text(effect_file(table))


def days_gained(full: Runs, control: Runs) -> Estimate:
    """Estimate the days that a framework adds to mean survival within the horizon."""
    days, control_days = (adjusted_outcome(runs, "days_survived") for runs in (full, control))
    return mean_difference(days, control_days, FEW, blocks=blocks_of(full))


def _effect_row(arms: dict[str, Runs], outcome: str) -> dict[str, float]:
    control = arms[OBSERVE_ONLY]
    full = arms[FULL]
    effect = effect_on(outcome, full, control)
    wars = war_risk(full)
    wars_before = war_risk(control)
    blocks = blocks_of(full)
    parts = dict.fromkeys(PARTS, NOTHING)
    if not math.isnan(effect.value) and all(arm in arms for arm in NESTED):
        levels = [adjusted_outcome(arms[arm], outcome) for arm in (OBSERVE_ONLY, *NESTED)]
        for part, (upper, lower) in zip(PARTS, pairwise(levels), strict=True):
            parts[part] = effect_part(upper, lower, control=levels[0], few=FEW, blocks=blocks)
    days = adjusted_outcome(full, "days_survived")
    days_before = adjusted_outcome(control, "days_survived")
    gain = days_gained(full, control)
    risk = added_war_risk(wars, wars_before, blocks=blocks)
    samples = {"war": wars.values, "war_before": wars_before.values, "days": days, "days_before": days_before}
    row = {"effect": effect.value, "low": effect.low, "high": effect.high}
    row |= {"runs": len(days), "error": effect.error}
    for part, estimate in parts.items():
        row |= estimate.columns(part)
    for name, values in samples.items():
        row[name] = float(np.mean(values)) if len(values) else math.nan
    row |= {"direct_war_risk": risk.value, "direct_war_low": risk.low, "direct_war_high": risk.high}
    return row | {"days_gained": gain.value, "days_low": gain.low, "days_high": gain.high}


def replications(study: Study, table: pd.DataFrame) -> int:
    """Return the number of runs per design point, or the largest number if the study stopped by precision."""
    return study.runs if study.precision is None else int(table["runs"].max())


def replications_text(study: Study, table: pd.DataFrame) -> str:
    """Format the number of runs per design point, as a range if the points differ in it."""
    least = int(table["runs"].min())
    most = replications(study, table)
    if study.precision is None or least == most:
        return str(most)
    return f"{least} to {most}"
