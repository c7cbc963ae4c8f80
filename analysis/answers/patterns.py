"""The closed list of sentences with which an exhibit states its result.

A gap takes only a label, a value with its unit, or a number. If a line reads badly, mend the label, and add no pattern.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum

from analysis.estimation.verdicts import Difference, Verdict
from analysis.wording.number_format import NumberFormat
from analysis.wording.setting_words import Amount

AVERAGED = "averaged"
"""The value of another factor over which a change is averaged."""


class Pattern(Enum):
    """A sentence with named gaps. `others` is empty, or has the other factors in brackets after a space."""

    RAISES = "Changing {setting} from {start} to {end}{others} raises {quantity} from {before} to {after}."
    LOWERS = "Changing {setting} from {start} to {end}{others} lowers {quantity} from {before} to {after}."
    SAME = "Changing {setting} from {start} to {end}{others} leaves {quantity} about the same ({level})."
    UNCLEAR = (
        "Changing {setting} from {start} to {end}{others} makes no clear difference to {quantity} "
        "({before} and {after})."
    )
    ASSUMED = "At {value}, as assumed, it is {level}."
    PEAKS = "It peaks at {value}, with {level}."
    DIPS = "It dips at {value}, with {level}."
    BASELINE = "With {case}, it is {level}."
    LEVEL = "With {case}, {quantity} is {level}."
    ASSUMPTIONS = (
        "With all {count} assumptions varied, the difference averages {difference} (90% range {span})."
    )
    THRESHOLD = "If {setting} is {value} (95% interval: {interval}), {quantity} is {goal}."
    TARGET_MET = "At {count} tested values of {setting} ({start} to {end}), {quantity} is {goal}."
    SWITCH = "If {switch}, the difference is {after} instead of {before} (share removed: {share})."
    SWITCH_UNCLEAR = "If {switch}, the difference does not clearly change ({before} and {after})."
    LEADER = "Over the given ranges{others}, {quantity} depends most on {setting}."
    NO_LEADER = "Over the given ranges{others}, no single setting clearly matters most for {quantity}."
    SHARES_OF_SETS = (
        "It is above +{margin} points in {helped} of the parameter sets, and below -{limit} in {harmed}."
    )
    HIGHER = "Compared with {start}{others}, {quantity} is higher {end} ({after} against {before})."
    LOWER = "Compared with {start}{others}, {quantity} is lower {end} ({after} against {before})."
    ALIKE = "Compared with {start}{others}, {quantity} is about the same {end} ({level})."
    UNDECIDED = (
        "Compared with {start}{others}, {quantity} is not clearly different {end} ({after} against {before})."
    )
    CHOICE = "With {limits}, the best of {options} is {choice}."
    NO_CHOICE = "With {limits}, none of {options} is shown to qualify."
    EVERY_DEAL = (
        "In {deals}, Ukraine gives up the rest of Donetsk oblast, by ceding it or by withdrawing from it."
    )
    REGRET = "It is never more than {regret} behind the best option in {quantity}."
    NO_DIFFERENCE = "For {views}, no option makes a clear difference."

    def line(self, **gaps: str) -> str:
        """Return the sentence with its gaps filled.

        >>> Pattern.BASELINE.line(case="Ukraine alone", level="60%")
        'With Ukraine alone, it is 60%.'
        """
        return self.value.format(**gaps)


def change_line(
    *,
    setting: str,
    values: tuple[str, str],
    quantity: str,
    levels: tuple[float, float],
    difference: Difference,
    numbers: NumberFormat,
    others: Mapping[str, str] | None = None,
) -> str:
    """Return the line on a change of a `setting` between two `values`, whose verb follows from the verdict.

    `levels` are those of the `quantity` at these values, and `others` has the value of each other factor by its label.
    """
    start, end = values
    if isinstance(start, Amount) and isinstance(end, Amount) and start.unit == end.unit:
        start = start.figure  # "from 6 to 72 hours"
    before, after = levels
    return _pattern_for(difference).line(
        setting=setting,
        start=start,
        end=end,
        others=in_brackets(others or {}),
        quantity=quantity,
        before=numbers.level(before),
        after=numbers.with_unit(after),
        level=numbers.with_unit(before),
    )


def parts_line(
    *,
    quantity: str,
    start: str,
    end: str,
    levels: tuple[float, float],
    difference: Difference,
    numbers: NumberFormat,
    others: Mapping[str, str],
) -> str:
    """Return the line on two parts of a quantity, such as the `start` "month 1" and the `end` "in month 12"."""
    patterns = {
        Pattern.RAISES: Pattern.HIGHER,
        Pattern.LOWERS: Pattern.LOWER,
        Pattern.SAME: Pattern.ALIKE,
        Pattern.UNCLEAR: Pattern.UNDECIDED,
    }
    before, after = levels
    return patterns[_pattern_for(difference)].line(
        start=start,
        end=end,
        others=in_brackets(others),
        quantity=quantity,
        before=numbers.with_unit(before),
        after=numbers.level(after),
        level=numbers.with_unit(before),
    )


def ranking_line(quantity: str, leader: str, others: Mapping[str, str]) -> str:
    """Return the line on the setting that matters most for a quantity. The `leader` is empty if none clearly does."""
    pattern = Pattern.LEADER if leader else Pattern.NO_LEADER
    return pattern.line(quantity=quantity, setting=leader, others=in_brackets(others))


def in_brackets(others: Mapping[str, str]) -> str:
    """Return the gap `others`, given the value of each other factor by its label."""
    listed_others = "; ".join(f"{label}: {value}" for label, value in others.items())
    return f" ({listed_others})" if others else ""


def _pattern_for(difference: Difference) -> Pattern:
    if difference.verdict is Verdict.SMALL:
        return Pattern.SAME
    if difference.verdict is Verdict.UNDECIDED:
        return Pattern.UNCLEAR
    return Pattern.RAISES if difference.estimate.value > 0 else Pattern.LOWERS
