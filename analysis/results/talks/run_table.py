"""The table of runs.csv for talks: one row for each negotiation, under the names that the answer uses."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import pandas as pd

from analysis.answers.study_facts import StudyFacts
from analysis.estimation.arms import Arm
from analysis.estimation.chosen_quantity import asked_quantities
from analysis.estimation.talks_quantities import (
    AGREED,
    ISSUES,
    LASTING,
    LEAVES_DONETSK,
    TALKS_QUANTITIES,
    TALKS_WAR_RISK,
    talks_quantity,
)
from analysis.results.exports.run_table import FAILED, POINT, REPLICATION, ValueNames, in_cases, stored_runs
from analysis.results.talks.experiment import TalksWording
from analysis.storage.results_folder import ResultsFolder
from experiments.designs.design import FULL
from experiments.talks.outcomes import course_outcome_types

QUANTITIES = (AGREED, LASTING, LEAVES_DONETSK, TALKS_WAR_RISK, "talks_ground_lost", "days_at_war")
GUARANTEE = "agreed_guarantee"
DECIMALS = 8


def talks_run_table(
    stored: ResultsFolder,
    facts: StudyFacts,
    value_names: ValueNames | None = None,
    quantities: Sequence[str] = (),
) -> pd.DataFrame:
    """Return the table of runs.csv; see `TalksResults.run_table`."""
    runs = stored_runs(stored, list(course_outcome_types()))
    is_done = runs["status"] == "done"
    done = runs[is_done]
    asked = map(talks_quantity, [*asked_quantities(stored.study), *quantities])
    names = dict.fromkeys([*QUANTITIES, *(name for name in asked if name not in ISSUES)])
    amounts = pd.DataFrame({name: _amounts(done, name) for name in names}, index=done.index)
    ending = runs["talks_ending"].astype(object).where(is_done, FAILED).rename("ending")
    terms = runs[list(ISSUES)].mask(lambda options: options == "")  # no agreement
    assert isinstance(facts, TalksWording)
    own_names = runs[POINT].map(facts.own_guarantees).where(runs["arm"] == FULL)
    terms[GUARANTEE] = terms[GUARANTEE].mask(terms[GUARANTEE].notna() & own_names.notna(), own_names)
    return in_cases(
        runs,
        stored,
        facts,
        pd.concat([runs[[REPLICATION]], ending, amounts, terms], axis="columns"),
        value_names,
    )


def _amounts(runs: pd.DataFrame, name: str) -> pd.Series:
    """Return each run's amount of a quantity; NaN where the run does not count, or did not record it."""
    quantity = TALKS_QUANTITIES[name]
    amounts = pd.Series(np.nan, index=runs.index)
    for _, group in runs.groupby(["arm", "point", "baseline"], dropna=False, sort=False):
        arm = Arm({str(column): group[column].to_numpy() for column in group})
        if name != TALKS_WAR_RISK or group[name].notna().all():
            amounts[group.index] = np.where(quantity.over(arm) > 0, quantity.amount(arm), np.nan)
    return amounts.astype("Int64") if quantity.share else amounts.round(DECIMALS)
