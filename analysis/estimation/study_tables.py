"""Build the tables of a study as views of its estimates (`analysis.estimation.estimate_table`).

Older results folders give only the quantities that their columns allow.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import combinations, pairwise
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.estimation.deterrence import as_improvements
from analysis.estimation.estimate_table import (
    MONITORING_ONLY,
    OWN,
    UKRAINE_ALONE,
    EstimateTable,
)
from analysis.estimation.estimates import Estimate
from analysis.estimation.estimators import has_quantity
from analysis.estimation.outcome_estimates import OutcomeEstimates, improvement_sign
from analysis.estimation.point_columns import case_cells, place_cells
from analysis.estimation.quantities import (
    ATTACKS,
    COMMITMENTS_KEPT,
    HEADLINE,
    ONE_YEAR_SURVIVAL,
    WAR,
    WAR_RISK_TO_HORIZON,
)
from analysis.estimation.quantity_names import KEYS
from analysis.estimation.quantity_text import UNMEANT, describe_ceasefires
from environment.parameters import VIOLATORS
from experiments.designs.design import FULL, OBSERVE_ONLY, typed_arm
from experiments.running.progress import if_long
from experiments.settings.plain_names import PLAIN_LEVELS, expanded
from experiments.settings.violators import LOSS, violator_at

if TYPE_CHECKING:
    from experiments.designs.study import Study


def headline_view(tables: Mapping[str, EstimateTable]) -> pd.DataFrame:
    """Return the main quantities at every design point and with monitoring only, by Russia's incentive to attack.

    Parameters
    ----------
    tables
        A table of estimates for each incentive.

    Returns
    -------
    DataFrame
        One row per arm: ``violator, point, baseline, days, arm, framework``, each parameter, ``runs``, and each
        quantity with ``_low`` and ``_high``. A baseline precedes the design points that are paired with it.
    """
    rows: list[dict[str, Any]] = []
    for violator, estimates in tables.items():
        listed_baselines: set[int] = set()
        blank_settings = place_cells(dict.fromkeys(estimates.parameters, ""))
        task = f"estimating outcomes ({PLAIN_LEVELS[violator]} incentive)"
        for point, design_point in if_long(estimates.points.items(), task, "point"):
            point_columns = {
                "violator": _violator_of(design_point.values, default=violator),
                "point": point,
                "baseline": design_point.baseline,
                "days": design_point.days,
            }
            if design_point.baseline not in listed_baselines and len(design_point.arms[MONITORING_ONLY]):
                listed_baselines.add(design_point.baseline)
                arm_columns = {"arm": OBSERVE_ONLY, "framework": OBSERVE_ONLY, **blank_settings}
                rows.append(point_columns | arm_columns | _levels(estimates, point, MONITORING_ONLY))
            arm_columns = {
                "arm": FULL,
                "framework": design_point.framework,
                **place_cells(design_point.values),
            }
            rows.append(point_columns | arm_columns | _levels(estimates, point, OWN))
    table = pd.DataFrame(rows)
    if table.empty:
        return table
    order = {name: number for number, name in enumerate(VIOLATORS)}
    table = table.sort_values("violator", key=lambda names: names.map(order), kind="stable")
    return table.reset_index(drop=True)


def _violator_of(settings: Mapping[str, Any], default: str) -> str:
    """Return the key of the incentive to attack that a design point's settings select, or else the default."""
    violator = violator_at(float(settings[LOSS])) if LOSS in settings else default
    return str(settings.get("violator", violator))


def ceasefires_of(study: Study, first: Mapping[str, Any]) -> str:
    """Return a phrase that says whether a study's cease-fires are signed in bad faith."""
    bad_faith_values = set()
    for row in study.rows():
        _, settings = study.settings_at(row)
        bad_faith_values.add(expanded(settings).get(UNMEANT))
    if len(bad_faith_values) == 1:
        return describe_ceasefires(first)
    return "cease-fires signed in good or bad faith"


def own_violator(loss: float | None) -> str:
    """Return the key of a study's main incentive to attack, given the value of `Study.loss`."""
    return violator_at(VIOLATORS["marginally"] if loss is None else loss)


def incentives_of(runs: pd.DataFrame, loss: float | None) -> list[str]:
    """Return the key of each simulated incentive to attack, the main one first."""
    arms = set(runs["arm"].unique())
    return [own_violator(loss), *(name for name in VIOLATORS if typed_arm(FULL, name) in arms)]


def _levels(table: EstimateTable, point: int, arm: str) -> dict[str, float]:
    runs = table.points[point].arms[arm]
    row: dict[str, float] = {"runs": len(runs)}
    headline_keys = [quantity.key for quantity in HEADLINE]
    for key in (*headline_keys, COMMITMENTS_KEPT):
        if has_quantity(key, runs):
            row |= table.get(key, point, arm=arm).columns(key)
    return row


def effect_columns(
    effects: pd.DataFrame, outcomes: Mapping[str, OutcomeEstimates], neutral: Collection[str] = ()
) -> pd.DataFrame:
    """Return columns that divide each effect between Ukraine and its partners. Positive values are improvements.

    ``improvement`` compares the framework with monitoring only, ``partners`` compares it with Ukraine alone, and
    ``ukraine_acts`` compares Ukraine alone with monitoring only. Each has ``_low`` and ``_high``.
    The `neutral` outcomes have no better direction: they get no ``improvement``, and the other two are reductions.
    An outcome that already involves a baseline is not divided.
    """
    rows = []
    for point, outcome in zip(effects["point"], effects["outcome"], strict=True):
        estimates, sign = outcomes[outcome], improvement_sign(outcome)
        partners = ukraine_alone = Estimate()
        if not estimates.measure.needs_baselines:
            partners = estimates.reduction(point, UKRAINE_ALONE)
            ukraine_alone = estimates.reduction(point, MONITORING_ONLY, UKRAINE_ALONE)
        rows.append(
            partners.times(sign).columns("partners") | ukraine_alone.times(sign).columns("ukraine_acts")
        )
    names = {"effect": "improvement", "low": "improvement_low", "high": "improvement_high"}
    improvements = as_improvements(effects)[list(names)].rename(columns=names)
    improvements.loc[effects["outcome"].isin(neutral)] = float("nan")
    columns = improvements.join(pd.DataFrame(rows, index=effects.index))
    return columns + 0.0  # adding zero turns -0.0 into 0.0


def ending_estimates(table: EstimateTable, point: int, arm: str = OWN) -> dict[str, Estimate]:
    """Return the share of cease-fires that have survived at the horizon, and the share with each ending."""
    keys = {
        "survived": table.survival,
        "collapse": KEYS["collapse_risk"],
        "abrogation": KEYS["renunciation_risk"],
        "direct_war": WAR_RISK_TO_HORIZON,
    }
    return {ending: table.get(key, point, arm=arm) for ending, key in keys.items()}


def append_columns(table: pd.DataFrame, more: pd.DataFrame) -> pd.DataFrame:
    """Return `table` with those columns of `more` appended whose names it does not already have."""
    new_names = more.columns.difference(table.columns, sort=False)
    new_columns = more[new_names].set_axis(table.index)
    return pd.concat([table, new_columns], axis=1)


DIFFERENCES = (ONE_YEAR_SURVIVAL, ATTACKS, WAR)
"""The quantities whose differences between design points are listed by default."""
MOST_COMPARED = 12
"""Maximum number of design points for which all pairs are compared. Above it, only consecutive points are."""
COLUMNS = (
    "first", "second", "point", "other", "quantity", "difference", "difference_low", "difference_high",
    "likely_low", "likely_high",
)  # fmt: skip


def differences_view(outcomes: Sequence[OutcomeEstimates], study: Study) -> pd.DataFrame:
    """Return one row for each pair of design points and each outcome: the first point minus the second."""
    labels = [", ".join(case_cells(study, row)) for row in study.rows()]
    points = outcomes[0].table.points
    pairs = pairwise(points) if len(points) > MOST_COMPARED else combinations(points, 2)
    rows = []
    for point, other in pairs:
        for each in outcomes:
            estimate = each.measure.contrast([(each.table, point)], [(each.table, other)]).exported
            row = {"first": labels[point], "second": labels[other], "point": point, "other": other}
            row |= {"quantity": each.outcome, **estimate.columns("difference")}
            rows.append(row | {"likely_low": estimate.p05, "likely_high": estimate.p95})
    return pd.DataFrame(rows, columns=COLUMNS)
