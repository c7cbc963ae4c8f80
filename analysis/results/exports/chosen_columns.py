"""Add the quantity that a study names to its summary, which keeps its usual columns."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import pandas as pd

from analysis.estimation.estimates import Estimate

INTERVAL_ENDS = ("p05", "p95", "low", "high")


def with_estimates(summary: pd.DataFrame, estimates: Mapping[str, Sequence[Estimate]]) -> pd.DataFrame:
    """Return a summary with a column for each name that it lacks, and its intervals, as in ``NAME_low``."""
    columns: dict[str, list[float]] = {}
    for name, rows in estimates.items():
        if name not in summary:
            columns[name] = [row.value for row in rows]
            for end in INTERVAL_ENDS:
                columns[f"{name}_{end}"] = [getattr(row.exported, end) for row in rows]
    return summary.assign(**columns)
