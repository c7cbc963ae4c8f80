"""Read the numbers in a sentence, whatever its wording."""

import re
from itertools import combinations

NUMBER = r"\d+(?:\.\d+)?"
INTERVALS = re.compile(
    rf"\d+% (Monte Carlo )?interval|[-+−]?{NUMBER} (to|and) [-+−]?{NUMBER} (percentage )?points|±{NUMBER}|\[.*?\]"
)


def percentages(text: str) -> list[float]:
    """Return the percentages that a text states, in their order: [50, 60.5] for "from 50% to 60.5%"."""
    return [float(number) for number in re.findall(r"(-?\d+(?:\.\d+)?)%", text)]


def counts(text: str) -> list[int]:
    """Return the whole numbers that stand alone in a text, in their order: [20, 22] for "in 20 of 22 tests"."""
    return [int(word) for word in (word.strip("().,;:") for word in text.split()) if word.isdigit()]


def contradictions(text: str) -> list[str]:
    """Return the differences in a text that no two of its levels have, if it has two levels.

    Every percentage counts as a level, so the text must not name a setting in per cent.
    """
    text = " ".join(INTERVALS.sub("", text).split())
    levels = [float(level) for level in re.findall(rf"(?<!by )\b({NUMBER})(?:%| in 100| by default)", text)]
    gaps = {round(abs(first - second), 6) for first, second in combinations(levels, 2)}
    found = []
    for stated in re.finditer(rf"(less than )?[-+−]?\b({NUMBER}|one) (?:percentage )?points?", text):
        size = 1 if stated[2] == "one" else float(stated[2])
        is_rounded_apart = stated[1] and size in gaps and "after rounding" in text
        if gaps and not is_rounded_apart and not (min(gaps) < size if stated[1] else size in gaps):
            found.append(stated[0])
    stated, ends = re.search(rf"by ({NUMBER})%", text), re.search(rf"from ({NUMBER})%? to ({NUMBER})", text)
    if stated and ends and not text[ends.end() :].startswith(" hours"):
        old, new = map(float, ends.groups())
        if abs(100 * abs(new - old) / old - float(stated[1])) > 0.5:
            found.append(stated[0])
    return found
