"""Format a quantity's value, and name the period and the cease-fires to which it refers."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from analysis.estimation.arms import YEAR
from analysis.estimation.quantity_types import Quantity
from analysis.estimation.reported import ENDS
from environment.support.formatting import estimated, format_points, percent_digits

if TYPE_CHECKING:
    import pandas as pd

UNMEANT = "truce.unmeant"
"""The setting for the chance that Russia signs in bad faith."""
TAKEN_HOLD = "cease-fires that Russia does not sign merely to gain a pause"
"""The cease-fires that results describe by default. All but one of those used in calibration lasted a month."""
YEAR_OR_LESS = "a year or the whole of a shorter period"


def describe_ceasefires(*scenarios: Mapping[str, Any]) -> str:
    """Return a phrase that says whether Russia signs in bad faith; neutral if the scenarios differ in that."""
    chances = {float(values.get(UNMEANT, 0.0)) for values in scenarios}
    if len(chances) > 1:
        return "cease-fires"
    (chance,) = chances
    if chance == 0:
        return TAKEN_HOLD
    if chance == 1:
        return "cease-fires that Russia signs in bad faith"
    return f"cease-fires of which Russia signs {100 * chance:.3g}% in bad faith"


def describe_period(days: float) -> str:
    """Return the period that survival refers to: "a year", or the horizon in days if that is shorter."""
    return "a year" if days >= YEAR else f"{days:g} days"


def describe_periods(horizons: Iterable[float]) -> str:
    """Return the period that one-year survival refers to in cases with some horizons, which may differ.

    >>> describe_periods([365, 730]), describe_periods([90, 730])
    ('a year', 'a year or the whole of a shorter period')
    """
    period, *others = {describe_period(days) for days in horizons}
    return YEAR_OR_LESS if others else period


def format_quantity(quantity: Quantity, value: float, low: float = math.nan, high: float = math.nan) -> str:
    """Format a value with its interval, as in ``94% [92, 95]``; a dash for NaN.

    A share close to 0% or 100% gets more decimals, to avoid rounding it to either.
    """
    if math.isnan(value):
        return "-"
    if not quantity.percent:
        return estimated(value, low, high, quantity.digits)
    digits = percent_digits(value, least=quantity.digits)
    return estimated(value, low, high, digits, style=format_points, unit="%")


def format_measure(quantity: Quantity, row: Mapping[Any, Any] | pd.Series[Any], column: str = "") -> str:
    """Format a quantity and its interval from a table row; a dash if the row lacks it.

    Parameters
    ----------
    column
        The column with the value. The default is the quantity's key.
    """
    key = column or quantity.key
    if key not in row:
        return "-"
    value, low, high = (float(row[key + suffix]) for suffix in ENDS)
    return format_quantity(quantity, value, low, high)
