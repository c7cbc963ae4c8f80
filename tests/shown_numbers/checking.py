"""Compare the numbers that were read from a route with those that are worked out by hand."""

import re

import numpy as np

from tests.shown_numbers.by_hand import BASELINES, QUANTITIES, Rough, matching, quantity_in
from tests.shown_numbers.reading import NUMBER, SHARE, flat

LEEWAY = 0.13
"""The share by which a margin may differ from the normal one, for Student's t and the noise of percentiles."""
EVENTS = 4
"""A Monte Carlo margin may allow for this many events that no run has shown, and more if it is simultaneous."""
RISES, FALLS = ("rise", "more", "higher"), ("fall", "fewer", "lower")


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


def sentence_faults(kind, sentences, stored):
    """Yield the numbers of some sentences that belong to another quantity, case, direction or kind of interval."""
    for sentence in map(flat, sentences):
        if sentence.startswith(
            "At the threshold"
        ):  # it lies between the cases, and is among the stated numbers
            continue
        for clause in re.split(r", while |, although |, and (?=the)|; (?=responses)", sentence):
            quantity = quantity_in(clause) or kind.quantities[0]
            yield from (f"{fault}: {clause}" for fault in _clause_faults(kind, clause, quantity, stored))


def _changes(clause):
    """Yield each word for a direction, with the old and the new level that follow it."""
    word = rf"\b({'|'.join([*RISES, *FALLS, 'move'])})s?\b"
    yield from re.findall(rf"{word}(?:(?: by \S+)? |.* \()from ({NUMBER})%? to ({NUMBER})", clause)
    for verb, new, old in re.findall(
        rf"{word}.*: ({NUMBER})(?:%| deliveries)?(?: a year)?, against ({NUMBER})", clause
    ):
        yield verb, old, new


def _clause_faults(kind, clause, quantity, stored):
    rows = [row for row in stored if quantity_in(row.heading) in (quantity, "threshold", "")]
    for verb, *ends in _changes(clause.lower()):
        if quantity in QUANTITIES and "on average" not in clause:
            levels = kind.levels(quantity)
            if "reduction in" in clause:
                alone = kind.number("Ukraine alone", quantity)
                levels = [alone.scale * alone.value - level for level in levels]
            if not all(any(agrees(end, each, kind.tolerance) for each in levels) for end in ends):
                yield f"no case has {ends}"
        if verb in (FALLS if size(ends[1]) > size(ends[0]) else RISES):
            yield "has the wrong direction"
    for verb, percentage in re.findall(rf"(rise|fall)s? by ({NUMBER})%", clause):
        sign = 1 if verb == "rise" else -1
        if not any(agrees(percentage, sign * row.value) for row in rows if "change" in row.heading):
            yield f"nothing changes by {percentage}%"
    pattern = (
        rf"(?:\((?:about )?({NUMBER})[a-z ]*; )?(?:simultaneous )?"
        rf"(9[05])% (?:Monte Carlo )?interval ({NUMBER})%? to ({NUMBER})"
    )
    for value, interval, *ends in re.findall(pattern, clause):
        bars = [row.intervals.get(int(interval)) for row in rows if not value or agrees(value, row.value)]
        bars = [bar for bar in bars if bar]
        if not value:  # the words may have the sign
            bars += [(-high, -low) for low, high in bars]
        if not any(all(map(agrees, ends, bar)) for bar in bars):
            yield f"answer.csv has no {interval}% interval {ends}"
    cases = r"Ukraine alone|monitoring only|the plan|snapback|\d+% reliability"
    placed = re.findall(
        rf"(?<!against )(?<!by )({NUMBER})%?(?: of cease-fires last)?(?: a year)? (?:under|with|at) ({cases})",
        clause,
    )
    placed += [
        (value, case) for case, value in re.findall(rf"(?:with|under) ({cases}) is ({NUMBER})", clause)
    ]
    for value, case in placed:
        if "the case is" not in clause and (matching(BASELINES, case) or len(kind.strengths(case)) == 1):
            number = kind.number(case, quantity)
            if not agrees(value, number.scale * number.value, kind.tolerance):
                yield f"{value} is not the number of {case}"


def unstated(kind, sentences):
    """Return the numbers that the sentences should give, and do not give in that order."""
    numbers = iter(re.findall(NUMBER, flat(" ".join(sentences))))
    return [
        x for x in kind.stated if not any(agrees(number, x, max(kind.tolerance, 1e-4)) for number in numbers)
    ]
