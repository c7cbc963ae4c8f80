"""Round the levels of a quantity and the changes between them, for charts and for the tables of a paper."""

from __future__ import annotations

import math
from collections.abc import Iterable
from functools import cached_property
from itertools import chain

from analysis.estimation.factorial import Factorial, extremes
from analysis.estimation.quantities import RISKS
from analysis.estimation.reported import Estimate
from environment.support.formatting import MISSING, fixed, format_percent

MOST_DIGITS = 6
MOST_SIGNIFICANT = 4
"""The significant digits of a level beyond which no decimal is added to tell numbers apart, or to make them agree."""
NOISY_ERROR = 0.1
"""The standard error, in percentage points, from which survival gets at most one decimal."""
NEGLIGIBLE = 1e-12
"""The size up to which a number is taken for floating-point error."""
FEWEST_CHANGE_UNITS = 3
"""Changes get another decimal if the largest is less than this many units of the last decimal."""


class EffectNumbers:
    """The estimates of a `Factorial` as text."""

    def __init__(self, factorial: Factorial) -> None:
        self._factorial = factorial
        self._measure = factorial.measure

    @cached_property
    def _digits(self) -> int:
        """The decimals that tell each level from the ends of its interval, and let a reader retrace the leading effect.

        Survival has at most one decimal, unless its error is smaller than that.
        """
        digits = self._least_digits
        if self._measure.is_survival:
            is_noisy = self._is_any_noisy(self._factorial.estimates.values())
            return min(digits, 1) if is_noisy else digits
        if self._measure.quantity.key in RISKS:
            return digits
        while self._has_room(digits, MOST_SIGNIFICANT) and self._blurs_a_level(digits):
            digits += 1
        if self._blurs_leading_effect(digits) and self._has_room(digits, MOST_SIGNIFICANT - 1):
            digits += 1
        return digits

    def _is_any_noisy(self, estimates: Iterable[Estimate]) -> bool:
        return any(estimate.error * self._measure.scale >= NOISY_ERROR for estimate in estimates)

    def _has_room(self, digits: int, most_significant: int) -> bool:
        """Return whether one more decimal is allowed, and keeps all levels within some significant digits."""
        largest = self._measure.scale * max(map(abs, self._factorial.known.values()), default=0)
        return bool(digits < MOST_DIGITS and largest * 10 ** (digits + 1) < 10**most_significant)

    def _blurs_a_level(self, digits: int) -> bool:
        """Return whether rounding makes any level read the same as an end of its interval."""
        scale = self._measure.scale
        for level in self._factorial.estimates.values():
            for end in level.bounds(over_sets=level.p05 < level.p95):
                differs = abs(level.value - end) > NEGLIGIBLE
                if differs and fixed(scale * level.value, digits) == fixed(scale * end, digits):
                    return True
        return False

    def _blurs_leading_effect(self, digits: int) -> bool:
        """Return whether rounding leaves a leading change with a single digit."""
        effects = extremes(self._factorial.stated[0]) if self._factorial.stated else []
        sizes = [abs(effect.change.value) for effect in effects if effect.change.is_clear]
        return any(self._measure.scale * size * 10**digits < 10 for size in sizes)

    @property
    def _least_digits(self) -> int:
        """The decimals that show two digits of the largest level, and one of each factor's largest clear effect.

        A rate gets one more if its smallest level needs that for two digits.
        """
        levels = [abs(level) for level in self._factorial.known.values() if level]
        largest = max(levels, default=0)
        sizes = [largest / 10]  # to show one digit of a tenth is to show two digits of the whole
        if levels and self._measure.is_rate and not self._measure.selection.baseline:
            smallest = max(min(levels), largest / 10)
            sizes.append(smallest / 10)
        for effects in self._factorial.stated:
            clear_sizes = [abs(effect.change.value) for effect in effects if effect.change.is_clear]
            sizes.append(max(clear_sizes, default=0))
        digits = 0
        for size in sizes:
            if size > NEGLIGIBLE:
                first_digit_place = -math.floor(math.log10(size * self._measure.scale))
                digits = max(digits, first_digit_place)
        return min(digits, MOST_DIGITS)

    @cached_property
    def _change_digits(self) -> int:
        """The decimals of a change: one more than those of a level if these would blur a change or its interval."""
        changes = [effect.change for effect in chain.from_iterable(self._factorial.stated)]
        largest = max((abs(change.value) for change in changes), default=0) * self._measure.scale
        is_blurred = any(self._rounds_to_an_end(change) for change in changes if change.low < change.high)
        digits = self._digits
        if is_blurred or 0 < largest * 10**digits < FEWEST_CHANGE_UNITS:
            digits += 1
        if self._measure.is_survival and self._is_any_noisy(changes):
            return min(digits, 1)
        return digits

    def _rounds_to_an_end(self, change: Estimate) -> bool:
        """Return whether a change, rounded like a level, reads the same as an end of its interval."""
        return self._number(change.value) in (self._number(change.low), self._number(change.high))

    def _number(self, value: float) -> str:
        return self._measure.number(value, self._digits)

    def level(self, value: float, with_unit: bool = False) -> str:
        """Return a value of the quantity. A percentage always has its unit."""
        if self._measure.unit == "%" and not self._measure.selection.baseline:
            return format_percent(value, self._digits)  # never rounded to certainty
        if with_unit or self._measure.unit == "%":
            return self._number(value) + self._measure.unit
        return self._number(value)

    def entry(self, level: Estimate, over_sets: bool) -> str:
        """Return a level with its interval and any count of its runs for a table, whose heading has the unit."""
        if not level.is_known:
            return MISSING
        value = self.level(level.value).removesuffix("%")
        low, high = level.bounds(over_sets)
        interval = f" ({self._number(low)} to {self._number(high)})" if low < high else ""
        basis = f", {level.basis}" if level.basis else ""
        return value + interval + basis

    def change_entry(self, change: Estimate) -> str:
        """Return a change and its Monte Carlo interval for a table or a chart, whose heading has the unit."""
        value, low, high = self._rounded(change)
        return f"{value} ({low} to {high})" if change.low < change.high else value

    def over_ranges(self, change: Estimate) -> str:
        """Return the ends of a change's 90% interval; empty unless it has one that covers ranges of the user's."""
        if not (self._measure.has_ranges and change.p05 < change.p95):
            return ""
        low = self._measure.number(change.p05, self._change_digits, signed=True)
        high = self._measure.number(change.p95, self._change_digits, signed=True)
        return f"{low} to {high}"

    def _rounded(self, change: Estimate, signed: bool = True) -> list[str]:
        """Return a change and the ends of its interval. Those of a clear change are never rounded to zero."""
        usual_digits = self._change_digits
        if change.low < 0 < change.high:  # a wide interval needs no more than three digits
            usual_digits = min(usual_digits, self._measure.digits([change.low, change.high]))
        texts = []
        for part in (change.value, change.low, change.high):
            digits = usual_digits
            scaled = self._measure.scale * part
            while change.is_clear and digits < MOST_DIGITS and round(scaled, digits) == 0:
                digits += 1
            texts.append(self._measure.number(part, digits, signed))
        return texts

    def difference(self, change: float) -> str:
        """Return a change in the quantity, with its sign."""
        number = self._measure.number(change, self._change_digits, signed=True)
        return f"{number} points" if self._measure.scale > 1 else number
