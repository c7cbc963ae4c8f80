"""Format numbers, intervals and lists for text and tables."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING

from packaging_support.names import former_names

if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)


def listed(items: Sequence[str], word: str = "and") -> str:
    """Join items into an English list.

    >>> listed(["a warning", "sanctions", "strikes"])
    'a warning, sanctions and strikes'
    """
    return f"{', '.join(items[:-1])} {word} {items[-1]}" if len(items) > 1 else "".join(items)


def fixed(value: float, digits: int) -> str:
    """Format a number with fixed decimals. Zero has no sign, and a non-finite value becomes a dash.

    >>> fixed(-0.0004, 3), fixed(math.nan, 2)
    ('0.000', '-')
    """
    return f"{round(value, digits) + 0.0:.{digits}f}" if math.isfinite(value) else "-"


def short(value: float) -> str:
    """Format a number with three significant digits, or as a whole number from 100 upwards.

    >>> short(0.70312), short(1450.2)
    ('0.703', '1,450')
    """
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def between(low: float, high: float, digits: int) -> str:
    """Format an interval as ``[low, high]``, or return an empty string if either end is NaN."""
    return "" if math.isnan(low) or math.isnan(high) else f"[{fixed(low, digits)}, {fixed(high, digits)}]"


def estimated(value: float, low: float, high: float, digits: int) -> str:
    """Format an estimate followed by its interval.

    >>> estimated(0.618, 0.535, 0.686, 2)
    '0.62 [0.54, 0.69]'
    """
    return f"{fixed(value, digits)} {between(low, high, digits)}".rstrip()


ARTICLE = {"United Kingdom", "United States", "Netherlands"}


def who(name: str | None) -> str:
    """Return a state's name with the definite article if it needs one, as in "the Netherlands"."""
    return f"the {name}" if name in ARTICLE else str(name)
