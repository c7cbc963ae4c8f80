"""Format the levels and differences of one quantity alike, in an exhibit's lines and in its table."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import NamedTuple

from analysis.estimation.reported import Estimate
from analysis.estimation.vocabulary import MOST_DIGITS, POINTS
from environment.support.formatting import MISSING, fixed, format_percent

PERCENT = "%"
MOST_PERCENT_DIGITS = 1
MOST_FURTHER_DIGITS = 4
"""The decimals that may be added to tell two levels apart."""


class NumberFormat(NamedTuple):
    """The `unit` of a quantity, as `Measure.unit` gives it, and its number of decimals.

    Examples
    --------
    >>> rate = NumberFormat.of(" a year", [1.52, 0.88])
    >>> rate.level(1.52), rate.with_unit(0.88), rate.signed(-0.64)
    ('1.5', '0.9 a year', '-0.6')
    >>> NumberFormat.of("%", [0.721, 0.724], apart=[(0.721, 0.724)]).level(0.721)
    '72.1%'
    """

    unit: str
    digits: int

    @classmethod
    def of(
        cls, unit: str, values: Iterable[float], apart: Iterable[tuple[float, float]] = ()
    ) -> NumberFormat:
        """Return the fewest decimals that show two digits of the largest value, and that tell some pairs `apart`."""
        whole = cls(unit, 0)
        largest = whole.scale * max((abs(value) for value in values if math.isfinite(value)), default=0.0)
        most = MOST_PERCENT_DIGITS if whole.is_in_points else MOST_DIGITS
        digits = min(max(1 - math.floor(math.log10(largest)), 0), most) if largest else 0
        return cls(unit, digits).telling_apart(apart)

    def telling_apart(self, pairs: Iterable[tuple[float, float]]) -> NumberFormat:
        """Return the format with as many more decimals as the two values of each pair need to read differently."""
        unequal = [(first, second) for first, second in pairs if first != second]
        for digits in range(self.digits, self.digits + MOST_FURTHER_DIGITS + 1):
            finer = self._replace(digits=digits)
            if all(finer.number(first) != finer.number(second) for first, second in unequal):
                return finer
        return self

    @property
    def is_in_points(self) -> bool:
        """Whether differences are in percentage points."""
        return self.unit in (PERCENT, POINTS)

    @property
    def scale(self) -> float:
        """The factor by which values are multiplied for display."""
        return 100.0 if self.is_in_points else 1.0

    def number(self, value: float) -> str:
        """Return a value without any unit."""
        return fixed(self.scale * value, self.digits)

    def signed(self, value: float) -> str:
        """Return a difference without any unit."""
        return fixed(self.scale * value, self.digits, signed=True)

    def level(self, value: float) -> str:
        """Return a level for a table: with a per cent sign if it has one, but with no other unit."""
        if not math.isfinite(value):
            return MISSING
        return format_percent(value, self.digits) if self.unit == PERCENT else self.number(value)

    def with_unit(self, value: float) -> str:
        """Return a level with its unit."""
        return self.level(value) if self.unit == PERCENT else f"{self.level(value)}{self.unit}"

    def with_interval(self, estimate: Estimate) -> str:
        """Return a level for a table, followed by its interval of simulation noise if it has one."""
        cell = self.level(estimate.value)
        return f"{cell} ({self.span(estimate.low, estimate.high)})" if estimate.low < estimate.high else cell

    def difference_with_unit(self, value: float) -> str:
        """Return a difference with its unit."""
        number = self.signed(value)
        if not self.is_in_points:
            return f"{number}{self.unit}"
        return f"{number} point" if number in ("+1", "-1") else f"{number} points"

    def span(self, low: float, high: float) -> str:
        """Return the ends of an interval of a difference. A plus sign shows that they lie on both sides of zero."""
        if self.number(low).startswith("-"):
            return f"{self.number(low)} to {self.signed(high)}"
        return f"{self.number(low)} to {self.number(high)}"
