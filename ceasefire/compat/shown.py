"""The number formats and sentences of release 0.3.0; see `analysis.answers.words.main_table`."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass

from analysis.effects.reach import ATTACKS
from analysis.estimation.quantities import HOLDS, QUANTITIES
from analysis.estimation.quantity_text import format_quantity
from analysis.storage.likely import Gain
from ceasefire.compat.posterior import ADDED, ALONE, GAINED, PosteriorDraws, PosteriorEstimate
from environment.support.formatting import between, fixed
from experiments.settings.scenario import Scenario, ukraine_acts_first

NOT_KNOWN = "-"
WAR, LIKELY = "war", "likely range "
ANYWAY = "where Ukraine halts violations itself in any case"
OFTEN = "; if an attack often pays for Russia, "
WITHOUT_US = "the United States stay out and European states answer the last tier"
"""What "without the United States" means, everywhere."""
SMALL = 0.015
DIGITS = {ATTACKS: 1, WAR: 1}
"""Decimal places by quantity. Other quantities are printed as whole percentages."""


def number(key: str, value: float, finer: bool = False) -> str:
    """Format a value without its unit; shares are multiplied by 100."""
    return fixed(value if key == ATTACKS else 100 * value, DIGITS.get(key, 0) + finer)


def between_ends(key: str, low: float, high: float) -> str:
    """Format a 90% interval as "low to high", or return an empty string if it is unknown."""
    return "" if math.isnan(low) else f"{number(key, low)} to {number(key, high)}"


def signed(key: str, value: float, low: float = math.nan, high: float = math.nan) -> str:
    """Format a difference with its sign, its interval and one extra decimal place."""
    if math.isnan(value):
        return NOT_KNOWN
    text, scale = number(key, value, finer=True), 1 if key == ATTACKS else 100
    sign = "+" if float(text) > 0 else ""
    return f"{sign}{text} {between(scale * low, scale * high, DIGITS.get(key, 0) + 1)}".rstrip()


@dataclass(frozen=True)
class Shown:
    """An estimate for display, with its Monte Carlo interval (`interval`) and its 90% interval (`likely`)."""

    value: float = math.nan
    interval: tuple[float, float] = (math.nan, math.nan)
    likely: tuple[float, float] = (math.nan, math.nan)

    @classmethod
    def difference(cls, guess: PosteriorEstimate) -> Shown:
        """Convert a difference between posterior estimates for display."""
        return cls(guess.best, (guess.interval.low, guess.interval.high), guess.range())

    @property
    def is_known(self) -> bool:
        """Whether the estimate is available (not NaN)."""
        return not math.isnan(self.value)

    @property
    def is_small(self) -> bool:
        """Whether a difference in survival is small enough to need a decimal place."""
        return 0 < abs(self.value) < SMALL

    def doubt(self, key: str = HOLDS, name: str = "", finer: bool = False) -> str:
        """Format both intervals, as in "[1, 3] (0 to 6)"; `name` labels the second."""
        low, high, least, most = (number(key, end, finer) for end in (*self.interval, *self.likely))
        text = "" if math.isnan(self.interval[0]) else f" [{low}, {high}]"
        return text + ("" if math.isnan(self.likely[0]) else f" ({name}{least} to {most})")

    def more(self, of: str = "", name: str = "") -> str:
        """Format a difference in survival with its intervals, as in "2 fewer of 100 [1, 3]"."""
        if self.value == 0:
            return f"no more{of}"
        (low, high), (least, most) = self.interval, self.likely
        size = self if self.value > 0 else Shown(-self.value, (-high, -low), (-most, -least))
        count = f"{number(HOLDS, size.value, self.is_small)} {'more' if self.value > 0 else 'fewer'}"
        if size.likely[0] < 0 and number(HOLDS, size.likely[0], self.is_small).strip("-0."):
            ends = (
                f"{number(HOLDS, -least, self.is_small)} fewer to {number(HOLDS, most, self.is_small)} more"
            )
            return f"{count}{of}{Shown(interval=size.interval).doubt(finer=self.is_small)} ({name}{ends})"
        return f"{count}{of}{size.doubt(HOLDS, name, self.is_small)}"

    def cell(self, key: str) -> str:
        """Format the estimate as a table cell."""
        if not self.is_known:
            return NOT_KNOWN
        if key in QUANTITIES and math.isnan(self.likely[0]):
            return format_quantity(QUANTITIES[key], self.value, *self.interval)
        text = number(key, self.value) + ("" if key in (ATTACKS, ADDED) else "%")
        return text if self.likely == (0, 0) else text + self.doubt(key)


type Numbers = Mapping[str, Shown]
"""The numbers of a design point, by the keys of `analysis.storage.likely.Gain.guesses`."""


def guessed(gain: Gain) -> dict[str, Shown]:
    """Return the posterior means and 90% intervals of a framework and its baselines, by quantity."""
    return shown_draws(gain.draws())


def shown_draws(draws: PosteriorDraws) -> dict[str, Shown]:
    """Summarise posterior draws as means and 90% intervals, by quantity."""
    return {key: Shown(draws.best(key), likely=draws.range(key)) for key in draws.values}


def of_100(share: float) -> str:
    """Format a share as a count out of 100, without rounding it to 0 or 100."""
    if math.isnan(share):
        return "an unknown number"
    count = round(100 * share)
    if count == 100 and share < 1:
        return "more than 99"
    return "fewer than 1" if count == 0 and share > 0 else str(count)


def instead(after: Shown, before: Shown) -> str:
    """Format two shares as in "84 instead of 86", with their Monte Carlo intervals if known."""
    return " instead of ".join(
        of_100(each.value) + Shown(interval=each.interval).doubt() for each in (after, before)
    )


def from_to(before: float, after: float) -> tuple[str, str]:
    """Format two shares as counts out of 100, with a decimal place if they are close."""
    finer = Shown(after - before).is_small
    return number(HOLDS, before, finer), number(HOLDS, after, finer)


def capital(text: str) -> str:
    """Capitalise the first letter of a text and leave the rest unchanged."""
    return text[0].upper() + text[1:]


def added_sentence(
    scenario: Scenario, numbers: Numbers, of: str, subject: str, who: str, strongly: Gain | None = None
) -> str:
    """Return the sentence on the partners' contribution, starting in lower case.

    Parameters
    ----------
    of, subject, who
        Phrases for the cease-fires and their duration, for the framework and for its partners.
    strongly
        The results with a high incentive to attack.
    """
    if ukraine_acts_first(scenario.framework):
        said = f"{ANYWAY}, {who} make {numbers[ADDED].more(of, LIKELY)}"
    else:
        said = numbers[ADDED].more(f"{of} with {subject} than where Ukraine alone halts violations", LIKELY)
    return f"{said}{OFTEN}{guessed(strongly)[ADDED].more()}." if strongly else f"{said}."


def whole_sentence(numbers: Numbers, subject: str, further: str = "") -> str:
    """Return the sentence on a framework's gain over monitoring only, starting in lower case."""
    whole = "plan" if subject == "the plan" else "framework"
    both = instead(numbers[HOLDS], numbers[HOLDS + ALONE])
    return f"against monitors alone the whole {whole} keeps {numbers[GAINED].more()}: {both}{further}."


def price_sentence(numbers: Numbers) -> str:
    """Return the sentence on the risk of direct war, starting in lower case."""
    return f"the price is a risk of direct war with those who respond: {numbers[WAR].cell(WAR)} a year."
