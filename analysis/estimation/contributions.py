"""Give each run an amount of any quantity, so that a mean of these amounts has the quantity's estimate and error."""

from __future__ import annotations

import numpy as np

from analysis.estimation.estimate_table import CHANGES, SHARES, SPLIT, EstimateTable
from analysis.estimation.estimates import Floats, Paired
from analysis.estimation.vocabulary import Measure
from environment.errors import BadInput


def check_has_contributions(field: str, measure: Measure) -> None:
    """Raise `BadInput` for a part of the gain in survival, which is no function of two means."""
    if measure.selection.key in SPLIT:
        raise BadInput(
            field, measure.name, "a whole quantity, such as contribution, instead of a part of one"
        )


def contributions(measure: Measure, table: EstimateTable, point: int) -> Floats:
    """Return the amount of each run at a design point; NaN if the quantity is undefined there.

    A rate or a ratio is linearised (the delta method).
    """
    key, baseline, arm = measure.selection
    sums = [measure.quantity.sums(each) for each in table.recorded(key, point, baseline, arm).values()]
    if not baseline and (sums[0][1] == 1).all():  # a mean per run, whose equal amounts rounding must not part
        return sums[0][0]
    if not measure.selection.applies(table, point):
        return np.full(len(sums[0][0]), np.nan)
    own, *baselines = (Paired.ratio(*each) for each in sums)
    if key in SHARES:
        own = 1 - own / baselines[0]
    elif key in CHANGES:
        own = (own - baselines[0]) / baselines[0]
    elif baseline:
        own = own - baselines[0]
    amounts: Floats = own.value + own.influence
    return amounts
