"""Say what an effect on an outcome is, and what a reader must know about it."""

from __future__ import annotations

import pandas as pd

from analysis.estimation.outcome_estimates import MEANS_PER_RUN, OutcomeEstimates, improvement_sign
from analysis.wording.labels import TOTALS, ZERO_BASELINE, outcome_name, outcome_subject, total_warning


def effect_label(estimates: OutcomeEstimates) -> str:
    """Say what the column ``effect`` means, including its sign if an increase is an improvement."""
    if estimates.is_comparison:
        return subject_of(estimates)
    is_column = estimates.column == estimates.outcome
    subject = outcome_name(estimates.column) if is_column else subject_of(estimates)
    sign = " (negative is an increase, which is better)" if improvement_sign(estimates.outcome) < 0 else ""
    return f"relative reduction in {subject}{sign}"


def subject_of(estimates: OutcomeEstimates) -> str:
    """Return an outcome as the singular subject of a sentence."""
    measure, column = estimates.measure, estimates.column
    if column and column not in MEANS_PER_RUN:
        return (
            outcome_subject(column) if TOTALS.fullmatch(column) else f"the mean of {outcome_subject(column)}"
        )
    is_count_a_year = estimates.quantity.yearly and measure.kind == "amount"
    return f"{measure.noun} a year" if is_count_a_year else measure.noun


def outcome_note(effects: pd.DataFrame, column: str) -> str:
    """Return what a reader must know beside the effects on one outcome, which may be the mean of a `column`."""
    is_undefined = effects["effect"].isna().all() and effects["runs"].any()
    undefined = f"The outcome has no relative effect, because {ZERO_BASELINE}." if is_undefined else ""
    return f"{undefined} {total_warning(column)}".strip()
