"""Read the result lines of an exhibit back, for tests of what they say."""

import re
from string import Formatter
from typing import NamedTuple

from analysis.answers.patterns import Pattern

NUMBER = r"[<>]?[-+]?\d[\d,]*(?:\.\d+)?"
WITH_UNIT = rf"{NUMBER}%?(?: [\w²'/ -]+?)?"
GAPS = dict.fromkeys(("before", "after", "level", "difference"), WITH_UNIT) | {
    "others": r"(?: \(.+?: .+?\))?"
}
"""What a gap may hold, unless that is any text."""


class Statement(NamedTuple):
    pattern: Pattern
    gaps: dict[str, str]


def _expression(pattern):
    pieces = []
    for text, gap, _, _ in Formatter().parse(pattern.value):
        pieces.append(re.escape(text))
        if gap:
            pieces.append(f"(?P<{gap}>{GAPS.get(gap, '.+?')})")
    return re.compile("".join(pieces) + "(?: |$)")


EXPRESSIONS = {pattern: _expression(pattern) for pattern in Pattern}


def statements(line):
    """Return the sentences of a result line. Raise `AssertionError` if one has no pattern."""
    found = []
    rest = line
    while rest:
        matches = [(pattern, match) for pattern, each in EXPRESSIONS.items() if (match := each.match(rest))]
        assert matches, f"no pattern gives {rest!r}"
        pattern, match = min(matches, key=lambda item: item[1].end())
        found.append(Statement(pattern, match.groupdict()))
        rest = rest[match.end() :]
    return found


def number_in(text):
    """Return the first number of a gap or a cell."""
    return float(re.search(NUMBER, text)[0].lstrip("<>").replace(",", ""))
