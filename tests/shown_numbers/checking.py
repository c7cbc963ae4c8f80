"""Compare the numbers that were read from a route with those that are worked out by hand."""

import re

import numpy as np

from analysis.answers.patterns import Pattern
from tests.shown_numbers.by_hand import QUANTITIES, Rough, quantity_in
from tests.shown_numbers.reading import NUMBER, SHARE, flat
from tests.support.exhibits import statements

LEEWAY = 0.13
"""The share by which a margin may differ from the normal one, for Student's t and the noise of percentiles."""
EVENTS = 4
"""A Monte Carlo margin may allow for this many events that no run has shown, and more if it is simultaneous."""


def size(number):
    return float(str(number).replace(",", ""))


def rounding(number):
    return 0.5001 * 10.0 ** -len(number.partition(".")[2]) if isinstance(number, str) else 1e-7


def agrees(number, exact, tolerance=1e-6):
    return abs(size(number) - exact) <= rounding(number) + tolerance * abs(exact)


def faults(kind, numbers, stored=()):
    """Yield what is wrong or missing. The intervals must also equal those of the `stored` numbers to the last digit."""
    identities = set()
    for shown in numbers:
        number = kind.number(shown.case, shown.heading, shown.start)
        identities.add(number.identity)
        yield from (f"{fault}: {shown}" for fault in _faults_of(kind, shown, number, stored))
    if not identities or kind.required() - identities:
        yield f"lacks {kind.required() - identities}"


def _faults_of(kind, shown, number, stored):
    scale = 1 if shown.unit == SHARE else number.scale
    value = scale * number.value
    if shown.value is not None and not agrees(
        shown.value, value, 0.02 if isinstance(number, Rough) else kind.tolerance
    ):
        yield f"should be {value:.6g}"
    if shown.unit not in ("", SHARE, number.unit):
        yield f"should be in {number.unit}"
    if (
        number.deviation
        and shown.error > 0
        and not agrees(shown.error, scale * number.deviation / np.sqrt(kind.units), LEEWAY)
    ):
        yield "has another error"
    for interval, ends in shown.intervals.items():
        if interval is None:
            yield "has an unnamed interval"
            continue
        if number.deviation is not None:
            margin = scale * kind.margin(number, interval)
            events = EVENTS + (np.log(kind.comparisons) if number.is_change else 0)
            unseen = scale * events / max(kind.runs, 80) if interval == 95 else 0
            for end, side in zip(ends, (-1, 1), strict=True):
                excess = side * (size(end) - value) - margin
                slack = LEEWAY * margin + rounding(end)
                if not -slack <= excess <= slack + unseen:
                    yield f"should have a {interval}% margin of {margin:.4g}"
        factor = number.scale / scale
        same = [
            row
            for row in stored
            if agrees(row.value, factor * value, kind.tolerance) and interval in row.intervals
        ]
        if same and not any(
            all(map(agrees, ends, np.divide(row.intervals[interval], factor))) for row in same
        ):
            yield f"has another {interval}% interval than answer.csv"


def result_faults(kind, lines):
    """Yield the levels in some result lines that belong to another quantity or case, or contradict the verb."""
    quantity = kind.quantities[0]
    for pattern, gaps in (statement for line in lines for statement in statements(line)):
        quantity = quantity_in(gaps.get("quantity", "")) or quantity
        if pattern is Pattern.BASELINE:
            number = kind.number(gaps["case"], quantity)
            if not agrees(re.match(NUMBER, gaps["level"])[0], number.scale * number.value, kind.tolerance):
                yield f"{gaps['level']} is not the number of {gaps['case']}"
        if pattern not in (Pattern.RAISES, Pattern.LOWERS):
            continue
        before, after = (re.match(NUMBER, gaps[name])[0] for name in ("before", "after"))
        if (size(after) > size(before)) != (pattern is Pattern.RAISES):
            yield f"has the wrong direction: {gaps}"
        if quantity in QUANTITIES and "averaged" not in gaps["others"]:
            levels = kind.levels(quantity)
            if re.search("compared with Ukraine alone|contribution", gaps["quantity"]):
                alone = kind.number("Ukraine alone", quantity)
                levels = [level - alone.scale * alone.value for level in levels]
            if not all(any(agrees(end, each, kind.tolerance) for each in levels) for end in (before, after)):
                yield f"no case has {before} and {after}: {gaps}"


def unstated(kind, sentences):
    """Return the numbers that the sentences should give, and do not give in that order."""
    numbers = iter(re.findall(NUMBER, flat(" ".join(sentences))))
    return [
        x for x in kind.stated if not any(agrees(number, x, max(kind.tolerance, 1e-4)) for number in numbers)
    ]
