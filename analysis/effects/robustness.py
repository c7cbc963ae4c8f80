"""Check whether findings keep their sign under alternative assumptions.

Such a study sweeps two named parameters, an assumption and a case, and the first value of each is the reference. A
case's *change* is its effect minus that of the reference case under the same assumption. A finding stands under an
assumption if this change has the same sign as under the reference assumption.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from analysis.effects.contrasts import p_values
from analysis.effects.panel import Panel, paired_estimates
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RELATIVE, is_change
from analysis.wording.labels import ZERO_BASELINE
from analysis.wording.phrases import qualifier

if TYPE_CHECKING:
    from numpy.typing import NDArray

    from experiments.designs.study import Study


STANDS, REVERSED, OPEN, NOTHING = "stands", "reversed", "cannot be told", ""
"""Verdicts on a finding: same sign, opposite sign, interval includes 0, and no finding under the reference."""


def named_pair(study: Study) -> tuple[str, str] | None:
    """Return the two named parameters (assumption and case) of a study of alternatives; None for other studies."""
    names = study.varied()
    return (names[0], names[1]) if len(names) == 2 and all(name in study.named for name in names) else None


def compare_alternatives(table: Panel, outcome: str) -> pd.DataFrame:
    """Estimate the effect of every case under every assumption, and judge whether each finding keeps its sign.

    Parameters
    ----------
    table
        The runs of a study of two named parameters, complete in every combination, in the order of the design.
    outcome
        The name of an outcome in the panel.

    Returns
    -------
    DataFrame
        One row per combination: the two names; `effect` with `low` and `high`; `change` against the reference
        case under the same assumption, with ``change_low`` and ``change_high``; `moved`, the effect's difference
        from that under the reference assumption, with its interval, and `p_holm` of it over all rows;
        `finding`: `STANDS`, `REVERSED`, `OPEN` or `NOTHING`.
    """
    first, second = (str(name) for name in table.values.columns)
    rows, columns = (list(dict.fromkeys(table.values[name].astype(str))) for name in (first, second))
    place = {(str(a), str(b)): k for k, (a, b) in enumerate(table.values.itertuples(index=False, name=None))}
    order = np.array([[place[row, column] for column in columns] for row in rows])
    effect = paired_estimates(table, outcome)
    low, high = effect.interval()
    places = order.ravel()
    change = effect.difference(places, np.repeat(order[:, 0], len(columns)))
    moved = effect.difference(places, np.tile(order[0], len(rows)))
    data = {
        first: np.repeat(rows, len(columns)),
        second: np.tile(columns, len(rows)),
        "pairs": table.size,
        "effect": effect.value[places],
        "low": low[places],
        "high": high[places],
        **change.columns("change"),
        **moved.columns("moved"),
        "p_holm": p_values(moved)["p_holm"],
    }
    table_of = pd.DataFrame(data)
    table_of["finding"] = _verdicts(table_of, order.shape)
    return table_of


def _verdicts(table: pd.DataFrame, shape: tuple[int, ...]) -> NDArray[np.str_]:
    """Return the verdict (`STANDS`, `REVERSED`, `OPEN` or `NOTHING`) for each case under each assumption."""
    low, high = (table[name].to_numpy(float).reshape(shape) for name in ("change_low", "change_high"))
    sign = np.where(low > 0, 1, np.where(high < 0, -1, 0))
    here = np.broadcast_to(sign[:1], shape)
    words = np.where(sign == 0, OPEN, np.where(sign == here, STANDS, REVERSED))
    return np.where(here == 0, NOTHING, words).ravel()


def _change_of(row: pd.Series[Any]) -> Estimate:
    return Estimate(row["change"], row["change_low"], row["change_high"])


def describe_findings(table: pd.DataFrame, outcome: str = "violence") -> list[str]:
    """Return one sentence per case, on the assumptions under which its finding does and does not keep its sign."""
    first, second = (str(name) for name in table.columns[:2])
    reference, plain = table[first].iloc[0], table[second].iloc[0]
    lines = []
    for case, rows in table[table[second] != plain].groupby(second, sort=False):
        here, others = rows[rows[first] == reference].iloc[0], rows[rows[first] != reference]
        if pd.isna(here["change"]):
            lines.append(f"{case}: there is no relative effect on {outcome}, because {ZERO_BASELINE}.")
            continue
        if pd.isna(here["change_low"]):
            lines.append(f"{case}: too few runs for an interval of the effect on {outcome}.")
            continue
        interval = f"[{here['change_low']:+.2f}, {here['change_high']:+.2f}]"
        finding = f"{case}: effect on {outcome} {here['change']:+.2f} {interval}"
        change = _change_of(here)
        if not is_change(change, SMALL_RELATIVE):
            exceptions = [
                f"{row[first]} ({row['change']:+.2f})"
                for _, row in others.iterrows()
                if is_change(_change_of(row), SMALL_RELATIVE)
            ]
            more = f"; they clearly differ under {', '.join(exceptions)}" if exceptions else ""
            lines.append(f"{finding} against {plain!r}{qualifier(change, SMALL_RELATIVE)}{more}.")
            continue
        stands = int((others["finding"] == STANDS).sum())
        doubt = [
            f"{'inconclusive' if word == OPEN else word} under "
            + ", ".join(f"{row[first]} ({row['change']:+.2f})" for _, row in part.iterrows())
            for word in (REVERSED, OPEN)
            if not (part := others[others["finding"] == word]).empty
        ]
        end = "; " + "; ".join(doubt) if doubt else ""
        lines.append(
            f"{finding} against {plain!r}; stands under {stands} of {len(others)} other assumptions{end}."
        )
    return lines
