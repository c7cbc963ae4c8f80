"""Work out the number that belongs under a case and a heading, from the formula of the invented runs alone."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from itertools import product
from statistics import NormalDist

import numpy as np
import pandas as pd

from tests.shown_numbers.invented_runs import BLOCK, LINES, LUCKS, agreement, level, strength, terms
from tests.shown_numbers.reading import MINUS_REFERENCE

QUANTITIES = {  # the words and keys of each quantity; the first that matches counts
    "threshold": "^threshold",
    "gain_ukraine": "expected.gain",
    "leaves_donetsk": "leaves_donetsk|ukraine leaves",
    "agreed_line_withdrawal": "agreed_line_withdrawal|cedes_donetsk|ukraine cedes|cession|ceded outright",
    "agreed_line_zone": "agreed_line_zone|demilitarised",
    "agreed_line_current": "agreed_line_current|line of contact|contact line",
    "agreed_army_600": "600,000",
    "agreed_army_800": "800,000",
    "no_agreement": "no_agreement|no deal",
    "accepts_russia_with_response": "accepts_russia|russia accepts",
    "accepts_ukraine_with_response": "accepts_ukraine|ukraine accepts",
    "agreed": r"^agreed|^signed$|that agree|an agreement|chance of a deal|any deal|due to guarantees",
    "talks_days": "talks_days|length of the talks",
    "war_risk": "direct war|war_risk",
    "major_attacks": "major.attacks",
    "lesser_violations": "lesser.violations",
    "fighting_intensity": "intensity",
    "shelling": "shelling",
    "deep_strikes": "strikes",
    "incursions": "incursions",
    "cost": "cost|volume of responses",
    "survival": "survival|contribution|gain over|last a year|cease-fires that last",
}
UNITS = {
    "major_attacks": "per year",
    "lesser_violations": "per year",
    **dict.fromkeys(("shelling", "deep_strikes", "incursions"), "per year"),
    "cost": "deliveries a year",
    "talks_days": "days",
    "gain_ukraine": "war-years",
}
"""The units of amounts. Every other quantity is a share."""
OPTIONS = {
    **{f"agreed_line_{name}": ("agreed_line", name) for name in ("withdrawal", "zone", "current")},
    **{f"agreed_army_{name}": ("agreed_army", name) for name in ("600", "800")},
    "no_agreement": ("agreed_line", ""),
    "leaves_donetsk": ("agreed_line", ["withdrawal", "zone"]),
}
"""The column and the value that each share of the terms counts."""
BASELINES = {"monitoring.only": 0.0, "ukraine.alone": 1.0}
SUBTRACTED = {
    "contribution|(compared with|against|vs).ukraine.alone": 1.0,
    "(gain over|compared with|against|vs).monitoring.only|agreed_more|due to guarantees": 0.0,
}
LUCK = np.array([0.0, -0.01, 0.01])
"""Each number is worked out at these lucks, which give its mean and its slope."""


def matching(patterns, text):
    """Return the values whose patterns occur in a text."""
    return [value for pattern, value in patterns.items() if re.search(pattern, text, re.IGNORECASE)]


def quantity_in(text):
    return next(iter(matching({words: name for name, words in QUANTITIES.items()}, text)), "")


@dataclass(frozen=True)
class Number:
    """A true value with its standard deviation over blocks, which is None if no formula gives its interval."""

    value: float
    unit: str
    deviation: float | None = None
    identity: tuple = ()
    is_change: bool = False

    @classmethod
    def over_luck(cls, values, unit, identity=(), is_change=False):
        slope = abs(values[2] - values[1]) / (LUCK[2] - LUCK[1])
        return cls(values[0], unit, slope / np.sqrt(3), identity, is_change)

    @property
    def scale(self):
        return 100 if self.unit in ("%", "percentage points") else 1


@dataclass(frozen=True)
class Kind:
    """A kind of result.

    Attributes
    ----------
    make
        Calls a public function, given the options of a sweep.
    writer
        The class that lists the numbers of its answer.
    factors
        For each factor, the arguments of `strength` by a pattern for the labels of a level. The reference comes first.
    quantities
        Those that every route must have in every case. Headings that name none mean the first.
    about
        A further quantity to ask about.
    comparisons
        The number of changes for which their intervals allow.
    stated
        The values of the first quantity that the sentences give, in that order and in the printed unit.
    """

    make: Callable
    writer: str
    factors: tuple = ()
    quantities: tuple = ("survival",)
    about: str = "cost"
    comparisons: int = 1
    stated: tuple = ()
    runs: int = 400
    units: int = 400 // BLOCK
    tolerance: float = 1e-6
    others: dict = field(default_factory=dict)
    folder: object = None

    def margin(self, number, interval):
        """Return half the width of a 90% interval over parameter sets, or of a 95% Monte Carlo interval."""
        if interval == 90:
            return 0.9 * np.sqrt(3) * number.deviation
        comparisons = self.comparisons if number.is_change else 1
        return NormalDist().inv_cdf(1 - 0.025 / comparisons) * number.deviation / np.sqrt(self.units)

    def strengths(self, *labels):
        """Return the strengths of the cases that some labels allow. For each factor, the first label counts."""
        choices = []
        for factor in self.factors:
            named = [settings for label in labels for settings in matching(factor, label)]
            choices.append(named[:1] or [*factor.values()])
        return [strength(**_merged(levels)) for levels in product(*choices)]

    def levels(self, quantity):
        """Return a quantity in every case and baseline, in its printed unit."""
        scale = 1 if quantity in UNITS else 100
        return [scale * _mean(quantity, [case])[0] for case in (*self.strengths(), *BASELINES.values())]

    def required(self):
        """Return the identities of the numbers that no route may lack."""
        return {(quantity, case) for quantity in self.quantities for case in self.strengths()}

    def number(self, case, heading, start=""):
        """Return the number of a case under a heading. A change is from the case `start`, or from the reference."""
        if others := matching(self.others, heading):
            return others[0]
        quantity = quantity_in(heading) or self.quantities[0]
        if MINUS_REFERENCE in heading:
            return self._minus_reference(quantity, case, start)
        subtracted = matching(SUBTRACTED, f"{heading} vs {start}")
        is_change = bool(re.search(r"change(?! due)", heading, re.IGNORECASE)) or "difference" in case.lower()
        arms = [] if subtracted else matching(BASELINES, f"{case} {heading}")
        cases = arms or self.strengths(case)
        assert is_change or len(cases) == 1, f"{case!r} names no single case"
        if is_change:
            subtracted = arms or self._starts(case, start)
        values = _mean(quantity, cases) - (_mean(quantity, subtracted) if subtracted else 0)
        unit = UNITS.get(quantity, "percentage points" if subtracted else "%")
        identity = quantity, cases[0]
        if "relative" in heading:
            return Number.over_luck(values / _mean(quantity, subtracted), "%", identity)
        if quantity == "agreed":
            return Number(values[0], unit, np.sqrt(values[0] * (1 - values[0])), identity, is_change)
        if quantity in OPTIONS:
            start = _has_option(quantity, subtracted[0]) if subtracted else 0
            return Number(
                values[0], unit, np.std(_has_option(quantity, cases[0]) - start), identity, is_change
            )
        if is_change and arms:  # a baseline's runs are equal, so its interval only allows for unseen events
            return Number(values[0], unit, None, identity, is_change)
        return Number.over_luck(values, unit, identity, is_change)

    def _minus_reference(self, quantity, case, start):
        """Return the difference between two rows of an exhibit, of which either may be a baseline."""
        arms = [matching(BASELINES, label) for label in (case, start)]
        [new], [old] = (arm or self.strengths(label) for arm, label in zip(arms, (case, start), strict=True))
        values = _mean(quantity, [new]) - _mean(quantity, [old])
        unit, identity, is_change = UNITS.get(quantity, "percentage points"), (quantity, new), not any(arms)
        if quantity == "agreed" or quantity in OPTIONS:
            return Number(values[0], unit, None, identity, is_change)
        return Number.over_luck(values, unit, identity, is_change)

    def _starts(self, case, start):
        if start:
            return self.strengths(start, case)
        reference = next(iter(self.factors[-1])).split("|")[0]
        return self.strengths(reference, case)


def _merged(levels):
    return {key: value for settings in levels for key, value in settings.items()}


def _has_option(quantity, case_strength):
    """Return 1 for each luck with which talks end on an option."""
    column, option = OPTIONS[quantity]
    lucks = (2 * np.arange(LUCKS) + 1) / LUCKS - 1
    return 1.0 * np.isin(terms(case_strength, lucks)[column], option)


def _mean(quantity, strengths):
    if quantity in OPTIONS:
        return _has_option(quantity, np.mean(strengths)).mean() + 0 * LUCK
    if quantity == "agreed":
        return agreement(np.mean(strengths)) + 0 * LUCK
    if quantity == "war_risk" and strengths == [1.0]:
        return 0 * LUCK
    return level(quantity, np.mean(strengths), LUCK)


class Explanation(Kind):
    """The answer of ``why``, whose changes are relative."""

    def required(self):
        return {(self.quantities[0], case) for case in self.strengths("after")}

    def number(self, case, heading, start=""):
        if "removed" in heading:
            return Number.over_luck(1 - self._fall(case) / self._fall("none"), "%")
        if re.search("change|difference", heading.lower()):
            return super().number(f"{case} after", "relative change", "before")
        return super().number(f"{case} {heading}", heading)

    def _fall(self, case):
        before, after = (
            _mean(self.quantities[0], self.strengths(stage, case)) for stage in ("before", "after")
        )
        return 1 - after / before


class Ranking(Kind):
    """A ranking of options, whose chart has only the changes from the first."""

    def required(self):
        return {(self.quantities[0], case) for case in self.strengths()[1:]}


@dataclass(frozen=True)
class Threshold(Kind):
    """A search, whose table has a row with the settings `at_threshold`. A target is exact, so it adds no error."""

    at_threshold: dict = field(default_factory=dict)

    def strengths(self, *labels):
        if labels and "(threshold)" in labels[0]:
            return [strength(**self.at_threshold)]
        return super().strengths(*labels)

    def number(self, case, heading, start=""):
        return super().number("(threshold)" if "at the threshold" in heading else case, heading, start)

    def _minus_reference(self, quantity, case, start):
        start = start.replace("the target", "(threshold)")
        difference = super()._minus_reference(quantity, case, start)
        if "(threshold)" not in start:
            return difference
        return replace(difference, deviation=self.number(case, quantity).deviation)


class Terms(Kind):
    """The terms of talks, whose exhibit counts the talks with a deal instead of those without."""

    def required(self):
        return {identity for identity in super().required() if identity[0] != "no_agreement"}

    def number(self, case, heading, start=""):
        is_other_issue = "a deal with" in heading and quantity_in(heading) == "agreed"
        if is_other_issue and not matching(
            self.others, heading
        ):  # the invented talks never choose these options
            return Number(0, "percentage points" if "change" in heading else "%")
        return super().number(case, heading, start)


class Ranges(Kind):
    """A ranking of ranges, whose numbers come from a regression. Its levels are the two ends and the whole range."""

    def required(self):
        return set()

    def number(self, case, heading, start=""):
        if "high end" in heading or "change" in heading.lower():
            case = "80%"
        number = super().number(case or "plan", heading, start)
        return Number(number.value, number.unit)


class Sample(Kind):
    """A sample of reliability from 0.2 to 0.9, and of the extra delay from 6 to 60 hours."""

    def required(self):
        return {("reliability",), ("response.preagreed_mean_hours",)}

    def points(self):
        points = pd.read_csv(self.folder / "points.csv")
        hours = points["response.preagreed_mean_hours"] + 6
        return points.assign(strength=strength(points["reliability"], hours))

    def key(self, case):
        [key] = matching({"reliability": "reliability", "delay|hours": "response.preagreed_mean_hours"}, case)
        return key


class Morris(Sample):
    def number(self, case, heading, start=""):
        key = self.key(case)
        effect = LINES[self.quantities[0]][1] * (5 * 0.7 if key == "reliability" else -54 / 90)
        is_strength = not re.search(r"\bmu\b|mean effect", f"{case} {heading}", re.IGNORECASE)
        return Number(
            abs(effect) if is_strength else effect, UNITS.get(self.quantities[0], "index"), None, (key,)
        )


class Sobol(Sample):
    def number(self, case, heading, start=""):
        """Return Jansen's index, which is the same for all quantities because they are linear in the strength."""
        key = self.key(case)
        rows = self.points().pivot(index="row", columns="moved", values="strength")
        variance = ((rows["A"] - rows["B"]) ** 2).sum()
        if "first" in f"{case} {heading}".lower():
            index = 1 - ((rows["B"] - rows[f"AB:{key}"]) ** 2).sum() / variance
        else:
            index = ((rows["A"] - rows[f"AB:{key}"]) ** 2).sum() / variance
        return Number(min(max(index, 0.0), 1.0), "share of variance", None, (key,))


class Hypercube(Sample):
    def required(self):
        return {("all points",)}

    def strengths(self, *labels):
        return [self.points()["strength"].mean()]

    def number(self, case, heading, start=""):
        if self.quantities == ("violence",):
            fall = 1 - level("violence", self.strengths()[0]) / level("violence", 0)
            return Number(fall, "%", None, ("all points",))
        number = super().number(case, heading, start)
        return Number(number.value, number.unit, None, ("all points",))


class AllAssumptions(Kind):
    """The spread over parameter sets. Its rows name the quantities, and its medians lie between two of the sets."""

    def number(self, case, heading, start=""):
        number = super().number(case, f"{heading} {case}", start)
        if re.search("median|percentile", f"{case} {heading}", re.IGNORECASE):
            percentiles = re.findall(r"percentile.* (\d+)$", case, re.IGNORECASE) or [50]
            shift = np.sqrt(3) * number.deviation * (int(percentiles[0]) / 50 - 1)
            return Rough(number.value + shift, number.unit, number.deviation, number.identity)
        return number


class Rough(Number):
    """A percentile, which is known only to within the step between two lucks."""
