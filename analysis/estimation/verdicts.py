"""Give a difference one of three verdicts, from the interval that is shown beside it.

Every sentence and chart takes its verb from `verdict_of`. What is small is declared by the quantity
(`Quantity.small_amount`, or `Measure.small_amount` for one that a user named). A correction for several comparisons
widens the interval before it is judged.

Importing this module loads neither NumPy nor SciPy, because the web app words its first page before they are loaded.
"""

from __future__ import annotations

from enum import Enum
from typing import NamedTuple

from analysis.estimation.reported import ONE_POINT, Estimate


class Verdict(Enum):
    """What the runs say about a difference."""

    CHANGE = "it rises or falls"
    SMALL = "it changes by less than the small amount"
    UNDECIDED = "these runs cannot tell"


class SmallAmount(NamedTuple):
    """The `size` below which a change in a quantity does not matter, with the `words` that follow "less than"."""

    size: float
    words: str


class SmallFraction(NamedTuple):
    """A small amount that is a `fraction` of the level from which a change starts."""

    fraction: float

    def of(self, level: float) -> SmallAmount:
        """Return the small amount at a level."""
        return SmallAmount(self.fraction * abs(level), f"{self.fraction:.0%}")


SMALL_SHARE = SmallAmount(ONE_POINT, "one percentage point")
"""What is small for survival and other percentages."""
SMALL_RISK = SmallAmount(0.001, "0.1 percentage points")
"""What is small for the risk of direct war, whose whole level is usually below one point."""
SMALL_RATE = SmallFraction(0.05)
"""What is small for rates, costs and other amounts."""
SMALL_RELATIVE = SmallAmount(SMALL_RATE.fraction, "five percentage points")
"""The same for a quantity that is already a percentage of its baseline, such as the share of attacks prevented."""


def verdict_of(difference: Estimate, small: SmallAmount) -> Verdict:
    """Return the verdict on a difference, which depends only on its interval.

    A change is small if its whole interval lies within the small amount, whether or not it includes zero. Otherwise the
    quantity rises or falls if the interval excludes zero. Any other interval, or a missing one, decides nothing.

    Examples
    --------
    >>> verdict_of(Estimate(0.005, 0.003, 0.008), SMALL_SHARE).name
    'SMALL'
    >>> verdict_of(Estimate(-0.9, -0.96, -0.82), SMALL_SHARE).name
    'CHANGE'
    >>> verdict_of(Estimate(0.07, -0.03, 0.18), SMALL_SHARE).name
    'UNDECIDED'
    """
    if -small.size <= difference.low and difference.high <= small.size:
        return Verdict.SMALL
    if difference.low > 0 or difference.high < 0:
        return Verdict.CHANGE
    return Verdict.UNDECIDED


def is_change(difference: Estimate, small: SmallAmount = SMALL_SHARE) -> bool:
    """Return whether the verdict is that a quantity rises or falls. The default suits survival."""
    return verdict_of(difference, small) is Verdict.CHANGE


class Difference(NamedTuple):
    """The `estimate` of a difference, with the size below which it is `small`."""

    estimate: Estimate
    small: SmallAmount = SMALL_SHARE

    @property
    def verdict(self) -> Verdict:
        """Whether the quantity rises or falls, changes by less than the small amount, or may do either."""
        return verdict_of(self.estimate, self.small)

    @property
    def is_change(self) -> bool:
        """Whether the quantity rises or falls."""
        return self.verdict is Verdict.CHANGE
