"""Tables of effects and levels from runs, with one ``parameter`` and one ``value`` column."""

from __future__ import annotations

from typing import Any

import pandas as pd

from analysis.effects.deterrence import effect_file, effect_rows
from analysis.effects.study_tables import headline_rows
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.formats.point_columns import joined
from analysis.formats.table_files import csv_text


def estimate_effects(*given: Any, **named: Any) -> pd.DataFrame:
    return joined(effect_rows(*given, **named))


def headline_table(*given: Any, **named: Any) -> pd.DataFrame:
    return joined(headline_rows(*given, **named))


def estimates_of(panel, outcome="violence"):
    """Return the estimates of the runs that a panel at fixed parameters holds."""
    frames = []
    for place, point in enumerate(panel.points):
        for arm, columns in (("full", panel.treated), ("observe-only", panel.control)):
            runs = {"days_survived": 365.0} | {name: values[:, place] for name, values in columns.items()}
            runs |= {"replication": panel.replications, "war_risk": runs["direct_war"], "ending": "survived"}
            frames.append(pd.DataFrame(runs).assign(arm=arm, point=point, baseline=point))
    runs = pd.concat(frames).assign(framework="f", status="done")
    return OutcomeEstimates(EstimateTable(runs, ()), outcome)


def effect_csv(table: pd.DataFrame) -> str:
    """Return the leading columns of a table of effects as CSV."""
    return csv_text(effect_file(table))
