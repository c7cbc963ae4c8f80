"""Tables of effects and levels from runs, with one ``parameter`` and one ``value`` column."""

from __future__ import annotations

from typing import Any

import pandas as pd

from analysis.estimation.deterrence import effect_file, effect_rows
from analysis.estimation.estimate_table import EstimateTable
from analysis.estimation.outcome_estimates import OutcomeEstimates
from analysis.estimation.point_columns import joined
from analysis.estimation.quantities import HEADLINE, QUANTITIES
from analysis.estimation.quantity_estimates import estimate
from analysis.estimation.study_tables import headline_view, incentives_of
from analysis.formats.table_files import csv_text
from analysis.results.sections.effect_sections import build_sections


def estimate_effects(*given: Any, **named: Any) -> pd.DataFrame:
    return joined(effect_rows(*given, **named))


def headline_table(runs, parameters):
    own, *others = incentives_of(runs, None)
    tables = {name: EstimateTable(runs, parameters, violator=name) for name in others}
    return joined(headline_view({own: EstimateTable(runs, parameters), **tables}))


def headline_of(results):
    """Return the section ``headline`` of some results."""
    [section] = build_sections(results, ["headline"])
    return section.frame


def measures(arm):
    """Estimate the main quantities and the share of commitments kept, as far as an arm has their columns."""
    quantities = (*HEADLINE, QUANTITIES["kept"])
    return {each.key: estimate(each, arm) for each in quantities if not each.lacking(arm)}


def estimates_of(panel, outcome="violence"):
    """Return the estimates of the runs that a panel at fixed parameters holds."""
    frames = []
    for place, point in enumerate(panel.points):
        arms = [("full", panel.treated, panel.added_risk[:, place]), ("observe-only", panel.control, 0.0)]
        for arm, values, risk in arms:
            runs = {"days_survived": 365.0, outcome: values[:, place], "war_risk": risk}
            ending = (
                "collapse" if outcome == "days_survived" else "survived"
            )  # survivors would set the horizon
            runs |= {"replication": range(panel.size), "ending": ending}
            frames.append(pd.DataFrame(runs).assign(arm=arm, point=point, baseline=point))
    runs = pd.concat(frames).assign(framework="f", status="done")
    return OutcomeEstimates(EstimateTable(runs, ()), outcome)


def effect_csv(table: pd.DataFrame) -> str:
    """Return the leading columns of a table of effects as CSV."""
    return csv_text(effect_file(table))
