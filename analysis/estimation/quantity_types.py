"""What a declaration of a quantity says. `analysis.estimation.quantities` has the declarations themselves."""

from __future__ import annotations

import math
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

import numpy as np

from analysis.estimation.arms import TIERS, YEAR, Arm, tier_columns
from analysis.estimation.quantity_names import name_of
from analysis.estimation.verdicts import SMALL_RATE, SMALL_SHARE, SmallAmount, SmallFraction
from environment.support.formatting import counted

if TYPE_CHECKING:
    from analysis.estimation.arms import Floats

type Direction = Literal["higher", "lower"]

MORE_IS_BETTER = ("days_survived", "relapse_days", "deadlines_met", "response_strength")
"""Outcomes for which an increase is an improvement. For all others, a decrease is."""


def _one_per_run(arm: Arm) -> Floats:
    return arm.each


@dataclass(frozen=True)
class Quantity:
    """A reported measure, defined as a numerator divided by a denominator, both summed over the runs of an arm.

    Parameters
    ----------
    key
        Its identifier in column names and number names.
    words
        Its description as the subject of a sentence; ``{year}`` is replaced by the period.
    head
        Its column heading and axis label.
    amount, over
        Functions that return the numerator and the denominator of each run of an arm.
    columns
        The columns of the runs that it needs, apart from residuals. It is unavailable for runs that lack one.
    unit
        ``%``, the name of the unit, or empty for a plain number.
    digits
        Decimals that are shown.
    drawn
        A function that returns the raw numerator, if `amount` subtracts a residual.
    share
        Whether the amount of a run is 0 or 1, so that the value is a share of the runs that `over` counts.
    most
        The largest amount that one rare event can contribute.
    of_partners
        Whether it is known to be exactly 0 in an arm without partners.
    by_tier
        Whether it counts requests to partners, and so needs `Arm.partners`.
    noun
        The subject of a sentence that states its value with the unit, if that is not `words`. It may contain
        ``{horizon}`` ("five years") or ``{within}`` ("within five years").
    yearly
        Whether it is an amount per year in force. `noun` and `unit` then describe the amount.
    better
        Whether a "higher" or a "lower" value is better; None if neither is.
    note
        What a reader must know to interpret it, in whole sentences.
    signed
        Whether it can be negative.
    within_horizon
        Whether it is a number of days that cannot exceed the horizon.
    axis
        Its label in an answer about it alone, if `head` makes sense only beside other columns.
    definition
        A sentence that explains its name or its unit. Unlike the `note`, it also appears in charts.
    time_average
        Whether it is a level that is averaged over the time in force.
    survival_role
        "measure" if it says how long cease-fires last, and "cause" if it counts events that end them. Either needs
        the limits on survival, as does every `share`.
    undefined
        Why it has no value if its denominator is 0 in every run, as a clause.
    small
        The change that is too small to matter. The default is one point of a percentage, and otherwise 5% of the level.
    counted_as
        For a mean or a share over only some of the runs, what one of them is called, such as "agreement".
    selected_by
        The name of the share of runs that count, if a setting can change which runs these are.
    events
        A function that returns the number of events in each run, if neither `drawn` nor `amount` counts them.
    is_risk
        Whether the amount of a run is a sum of probabilities, and its denominator is fixed.
    zero_in
        The `Arm.scenario` of the arms in which it is zero by assumption.
    needs_later_attempts
        Whether it depends on more than the first attempt at talks. Otherwise a study simulates no later one.
    """

    key: str
    words: str
    head: str
    amount: Callable[[Arm], Floats]
    over: Callable[[Arm], Floats] = _one_per_run
    columns: tuple[str, ...] = ()
    unit: str = ""
    digits: int = 2
    drawn: Callable[[Arm], Floats] | None = None
    share: bool = False
    most: float = 1.0
    of_partners: bool = False
    by_tier: bool = False
    noun: str = ""
    yearly: bool = False
    better: Direction | None = None
    note: str = ""
    signed: bool = False
    within_horizon: bool = False
    axis: str = ""
    definition: str = ""
    time_average: bool = False
    survival_role: Literal["measure", "cause"] | None = None
    undefined: str = ""
    small: SmallAmount | SmallFraction | None = None
    counted_as: str = ""
    selected_by: str = ""
    events: Callable[[Arm], Floats] | None = None
    is_risk: bool = False
    zero_in: frozenset[Hashable] = frozenset()
    needs_later_attempts: bool = False

    @property
    def name(self) -> str:
        """The name under which the quantity is offered to users. Its key is accepted too."""
        return name_of(self.key)

    @property
    def bounds(self) -> tuple[float, float]:
        """The smallest and the largest possible value."""
        lower_bound = -math.inf if self.signed else 0.0
        upper_bound = 1.0 if self.percent else math.inf
        return lower_bound, upper_bound

    @property
    def is_ratio(self) -> bool:
        """Whether it is a yearly rate or a share of something other than runs, so that its denominator is random."""
        is_per_run = self.share or self.is_risk
        return self.yearly or (self.percent and not is_per_run)

    @property
    def percent(self) -> bool:
        """Whether the quantity is shown in per cent."""
        return self.unit == "%"

    def period(self, days: float) -> float | None:
        """Return the days that a level covers in runs of some length; None if it does not grow or shrink with them."""
        words = self.noun or self.words
        if "{year}" in words:
            return min(days, YEAR)
        return days if "{within}" in words or "{horizon}" in words or "to the horizon" in words else None

    def periods(self, arms: Iterable[Arm]) -> list[float]:
        """Return the `period` in each of some arms, in ascending order; an empty list if the quantity has none."""
        return sorted(filter(None, (self.period(arm.days) for arm in arms)))

    def small_amount(self, level: float) -> SmallAmount:
        """Return what is small for a change that starts from some level."""
        default = SMALL_SHARE if self.percent else SMALL_RATE
        small = self.small or default
        if isinstance(small, SmallFraction):
            return small.of(level)
        return small

    def sums(self, arm: Arm) -> tuple[Floats, Floats]:
        """Return the numerator and the denominator of the quantity for each run of an arm."""
        return self.amount(arm), self.over(arm)

    def count(self, arm: Arm) -> int:
        """Return the number of an arm's runs that enter the denominator."""
        return int(np.count_nonzero(self.over(arm)))

    def is_over_some_runs(self, arm: Arm) -> bool:
        """Return whether it is a mean or a share over selected runs, such as the talks that agree."""
        if self.counted_as:
            return True
        return not self.is_ratio and self.count(arm) < len(arm)

    def describe_count(self, arm: Arm) -> str:
        """Return the `count` with its noun, as in "29 agreements"; empty unless it `is_over_some_runs`."""
        if not self.is_over_some_runs(arm):
            return ""
        noun = self.counted_as or "run"
        return counted(self.count(arm), noun)

    def is_ruled_out(self, arm: Arm) -> bool:
        """Return whether the quantity is exactly 0 in an arm, by assumption or because it has no partners."""
        lacks_partners = arm.partners is not None and not len(arm.partners)
        is_impossible = (self.of_partners and lacks_partners) or arm.scenario in self.zero_in
        return is_impossible and not self.amount(arm).any()

    def lacking(self, arm: Arm) -> list[str]:
        """Return the columns that the quantity needs and an arm lacks. Of the tiers, only the partners' are needed."""
        absent_columns = [name for name in self.columns if name not in arm.runs]
        if not self.by_tier:
            return absent_columns
        other_tiers = set(TIERS) - set(arm.partners or ())
        unneeded_columns = tier_columns(other_tiers)
        return [name for name in absent_columns if name not in unneeded_columns]


@dataclass(frozen=True)
class RelativeQuantity:
    """A reported measure that compares a `Quantity` in an arm with the same quantity in a baseline.

    Parameters
    ----------
    key, words, head, unit, noun
        As for `Quantity`. In the `noun`, ``{baseline}`` is replaced by the name of the baseline.
    of
        The key of the quantity that is compared, whose columns it needs.
    kind
        "prevented" for the share by which it falls, "change" for the share by which it rises, and "split" for a part of
        the gain in survival (`analysis.estimation.estimators.split_gain`).
    """

    key: str
    words: str
    head: str
    of: str
    kind: Literal["prevented", "change", "split"]
    unit: str = "%"
    noun: str = ""
