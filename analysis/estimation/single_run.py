"""The main quantities of a single run, which have no interval and so need no SciPy."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

import numpy as np

from analysis.estimation.arms import Arm
from analysis.estimation.quantities import HEADLINE, HEADLINE_COLUMNS
from analysis.estimation.quantity_types import Quantity


def single_run_values(outcomes: Mapping[str, Any], horizon: float) -> dict[str, float]:
    """Return the main quantities (`HEADLINE`) of one run from its raw outcomes and its horizon in days."""
    columns = {name: np.asarray([outcomes[name]]) for name in HEADLINE_COLUMNS}
    arm = Arm(columns, horizon)
    return {quantity.key: _raw_value(quantity, arm) for quantity in HEADLINE}


def _raw_value(quantity: Quantity, arm: Arm) -> float:
    """Return a quantity in an arm of one run, without subtracting its residual; NaN if its denominator is 0."""
    raw_amount = quantity.drawn or quantity.amount
    numerator = float(raw_amount(arm)[0])
    denominator = float(quantity.over(arm)[0])
    return numerator / denominator if denominator > 0 else math.nan
