"""Check whether findings keep their sign under alternative assumptions.

Such a study sweeps two named parameters, an assumption and a case, and the first value of each is the reference. A
case's *change* is its effect minus that of the reference case under the same assumption. A finding stands under an
assumption if this change has the same sign as under the reference assumption.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.estimation.contrasts import p_values
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.outcome_estimates import OutcomeEstimates, outcome_of_column
from analysis.estimation.panel import Panel, build_panel, estimate_columns, matched
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RELATIVE, is_change
from analysis.wording.labels import ZERO_BASELINE
from analysis.wording.phrases import qualifier
from environment.support.formatting import fixed

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from experiments.designs.study import Study


STANDS, REVERSED, OPEN, NOTHING = "stands", "reversed", "cannot be told", ""
"""Verdicts on a finding: same sign, opposite sign, interval includes 0, and no finding under the reference."""


def named_pair(study: Study) -> tuple[str, str] | None:
    """Return the two named parameters (assumption and case) of a study of alternatives; None for other studies."""
    names = study.varied()
    if len(names) == 2 and all(name in study.named for name in names):
        return names[0], names[1]
    return None


def compare_alternatives(table: Panel, estimates: OutcomeEstimates) -> pd.DataFrame:
    """Estimate the effect of every case under every assumption, and judge whether each finding keeps its sign.

    Parameters
    ----------
    table
        The runs of a study of two named parameters, complete in every combination, in the order of the design.
    estimates
        The estimates of an outcome in the panel.

    Returns
    -------
    DataFrame
        One row per combination: the two names; `effect` with `low` and `high`; `change` against the reference
        case under the same assumption, with ``change_low`` and ``change_high``; `moved`, the effect's difference
        from that under the reference assumption, with its interval, and `p_holm` of it over all rows;
        `finding`: `STANDS`, `REVERSED`, `OPEN` or `NOTHING`.
    """
    assumption_column, case_column = (str(name) for name in table.values.columns)
    assumptions = list(dict.fromkeys(table.values[assumption_column].astype(str)))
    cases = list(dict.fromkeys(table.values[case_column].astype(str)))
    grid = _point_grid(table.values, assumptions, cases)
    places = grid.ravel()
    reference_cases = np.repeat(grid[:, 0], len(cases))
    reference_assumptions = np.tile(grid[0], len(assumptions))

    def differences_from(references: NDArray[np.int64]) -> list[Estimate]:
        pairs = zip(places, references, strict=True)
        return [estimates.effect_between([table.points[one]], [table.points[other]]) for one, other in pairs]

    effects = [estimates.effect(table.points[place]) for place in places]
    moved = differences_from(reference_assumptions)
    influences = table.effects.difference(places, reference_assumptions)
    data = {
        assumption_column: np.repeat(assumptions, len(cases)),
        case_column: np.tile(cases, len(assumptions)),
        "pairs": table.size,
        "effect": [effect.value for effect in effects],
        "low": [effect.low for effect in effects],
        "high": [effect.high for effect in effects],
        **estimate_columns("change", differences_from(reference_cases)),
        **estimate_columns("moved", moved),
        "p_holm": p_values(matched(influences, moved))["p_holm"],
    }
    comparisons = pd.DataFrame(data)
    comparisons["finding"] = _verdicts(comparisons, grid.shape)
    return comparisons


def _point_grid(values: pd.DataFrame, assumptions: list[str], cases: list[str]) -> NDArray[np.int64]:
    """Return the indices of the design points, with one row per assumption and one column per case."""
    points = {}
    for index, (assumption, case) in enumerate(values.itertuples(index=False, name=None)):
        points[str(assumption), str(case)] = index
    grid = []
    for assumption in assumptions:
        grid.append([points[assumption, case] for case in cases])
    return np.array(grid)


def _verdicts(table: pd.DataFrame, shape: tuple[int, ...]) -> NDArray[np.str_]:
    """Return the verdict (`STANDS`, `REVERSED`, `OPEN` or `NOTHING`) for each case under each assumption."""
    low = table["change_low"].to_numpy(float).reshape(shape)
    high = table["change_high"].to_numpy(float).reshape(shape)
    sign = np.select([low > 0, high < 0], [1, -1], default=0)
    reference_sign = np.broadcast_to(sign[:1], shape)
    verdicts = np.where(sign == reference_sign, STANDS, REVERSED)
    verdicts = np.where(sign == 0, OPEN, verdicts)
    return np.where(reference_sign == 0, NOTHING, verdicts).ravel()


def _change_of(row: pd.Series[Any]) -> Estimate:
    return Estimate(row["change"], row["change_low"], row["change_high"])


def describe_findings(table: pd.DataFrame, outcome: str = "violence") -> list[str]:
    """Return one sentence per case, on the assumptions under which its finding does and does not keep its sign."""
    assumption_column, case_column = (str(name) for name in table.columns[:2])
    reference_assumption = table[assumption_column].iloc[0]
    reference_case = table[case_column].iloc[0]

    def describe_change(row: pd.Series[Any]) -> str:
        return f"{row[assumption_column]} ({fixed(row['change'], 2, signed=True)})"

    lines = []
    for case, rows in table[table[case_column] != reference_case].groupby(case_column, sort=False):
        reference_row = rows[rows[assumption_column] == reference_assumption].iloc[0]
        other_rows = rows[rows[assumption_column] != reference_assumption]
        if pd.isna(reference_row["change"]):
            lines.append(f"{case}: there is no relative effect on {outcome}, because {ZERO_BASELINE}.")
            continue
        if pd.isna(reference_row["change_low"]):
            lines.append(f"{case}: too few runs for an interval of the effect on {outcome}.")
            continue
        interval = f"[{reference_row['change_low']:+.2f}, {reference_row['change_high']:+.2f}]"
        finding = f"{case}: effect on {outcome} {reference_row['change']:+.2f} {interval} against {reference_case!r}"
        change = _change_of(reference_row)
        if not is_change(change, SMALL_RELATIVE):
            exceptions = [
                describe_change(row)
                for _, row in other_rows.iterrows()
                if is_change(_change_of(row), SMALL_RELATIVE)
            ]
            exception_clause = f"; they clearly differ under {', '.join(exceptions)}" if exceptions else ""
            lines.append(f"{finding}{qualifier(change, SMALL_RELATIVE)}{exception_clause}.")
            continue
        standing_count = int((other_rows["finding"] == STANDS).sum())
        clauses = [finding, f"stands under {standing_count} of {len(other_rows)} other assumptions"]
        for verdict, word in ((REVERSED, "reversed"), (OPEN, "inconclusive")):
            verdict_rows = other_rows[other_rows["finding"] == verdict]
            if not verdict_rows.empty:
                changes = ", ".join(describe_change(row) for _, row in verdict_rows.iterrows())
                clauses.append(f"{word} under {changes}")
        lines.append("; ".join(clauses) + ".")
    return lines


def alternatives_table(study: Study, table: EstimateTable) -> pd.DataFrame | None:
    """Return `compare_alternatives` for a study's primary outcome; None unless it has alternative assumptions."""
    if named_pair(study) is None:
        return None
    estimates = OutcomeEstimates(table, outcome_of_column(study.outcomes[0]))
    return compare_alternatives(build_panel(estimates), estimates)
